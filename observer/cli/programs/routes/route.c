#include "cli/programs/routes/route.h"

#include "base/check.h"
#include "base/must.h"
#include "cluster/installed.h"
#include "cluster/program.h"

#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

size_t argv_count(const char *const *words)
{
    size_t n = 0;
    while (words[n])
        n++;
    return n;
}

char **argv_concat(const char *const *head, const char *const *tail, size_t n)
{
    size_t n_head = argv_count(head);
    char **all = must_alloc(n_head + n + 1, sizeof *all);
    for (size_t i = 0; i < n_head + n; i++)
        all[i] = must_copy(i < n_head ? head[i] : tail[i - n_head]);
    return all;
}

size_t argv_count_env(const char *const *argv)
{
    size_t end = 1;
    if (strcmp(basename(argv[0]), "env") != 0)
        return 0;
    while (argv[end] && argv[end][0] != '-' && strchr(argv[end], '='))
        end++;
    return argv[end] ? end : 0;
}

bool word_ends_with(const char *text, const char *suffix)
{
    size_t len = strlen(text), n = strlen(suffix);
    return len >= n && strcmp(text + len - n, suffix) == 0;
}

void route_launcher_path(const char *name, char path[PATH_MAX])
{
    installed_folder("starters", path, PATH_MAX);
    size_t len = strlen(path);
    (void)snprintf(path + len, PATH_MAX - len, "/launchers/%s", name);
}

bool route_has_tool(const char *name)
{
    char why[400];
    char **tool = program_resolve((const char *[]){name, NULL}, why, sizeof why);
    bool found = tool != NULL;
    program_argv_free(tool);
    return found;
}

static int run_with_output(char **argv, int output)
{
    posix_spawn_file_actions_t actions;
    pid_t pid;
    int status = 0;
    CHECK(posix_spawn_file_actions_init(&actions) == 0);
    CHECK(posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO) == 0);
    CHECK(posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0) == 0);
    int error = posix_spawnp(&pid, argv[0], &actions, NULL, argv, environ);
    (void)posix_spawn_file_actions_destroy(&actions);
    while (!error && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    return error ? -error : WIFEXITED(status) ? WEXITSTATUS(status) : 1;
}

int route_run_builder(char **argv, int *output)
{
    int fd = memfd_create("node", MFD_CLOEXEC);
    if (fd < 0)
        return -errno;
    int code = run_with_output(argv, fd);
    if (code == 0)
        *output = fd;
    else
        close(fd);
    return code;
}
