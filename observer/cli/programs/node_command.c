#include "cli/programs/node_command.h"

#include "base/check.h"
#include "base/comma_list.h"
#include "base/must.h"
#include "cluster/installed.h"
#include "cluster/program.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <spawn.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

/* The exit codes of starters/launchers/build_go.sh. */
enum go_build { GO_BUILT, GO_BROKEN, GO_TOO_OLD = 10, GO_NOT_PORTABLE };

static size_t count_words(const char *const *words)
{
    size_t n = 0;
    while (words[n])
        n++;
    return n;
}

/* Returns copies of all words of `head` and the first `n` words of `tail`. */
static char **concat_argv(const char *const *head, const char *const *tail, size_t n)
{
    size_t n_head = count_words(head);
    char **all = must_alloc(n_head + n + 1, sizeof *all);
    for (size_t i = 0; i < n_head + n; i++)
        all[i] = must_copy(i < n_head ? head[i] : tail[i - n_head]);
    return all;
}

static void launcher_path(const char *name, char path[PATH_MAX])
{
    installed_folder("starters", path, PATH_MAX);
    size_t len = strlen(path);
    (void)snprintf(path + len, PATH_MAX - len, "/launchers/%s", name);
}

static bool ends_with(const char *text, const char *suffix)
{
    size_t len = strlen(text), n = strlen(suffix);
    return len >= n && strcmp(text + len - n, suffix) == 0;
}

static bool is_webassembly(const char *path)
{
    char magic[4];
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0)
        return false;
    bool found = pread(fd, magic, 4, 0) == 4 && memcmp(magic, "\0asm", 4) == 0;
    close(fd);
    return found;
}

static char **build_wasi_host_command(const char *const *argv, char *why, size_t why_size)
{
    char host[PATH_MAX];
    launcher_path("wasi.cjs", host);
    char **node = program_resolve((const char *[]){"node", host, argv[0], NULL}, why, why_size);
    if (!node) {
        (void)snprintf(why, why_size,
                       "the simulator runs Go and WebAssembly programs in Node.js, but 'node' was "
                       "not found in PATH. Install Node.js 18 or later");
        return NULL;
    }
    char **all = concat_argv((const char *const *)node, argv + 1, count_words(argv + 1));
    program_argv_free(node);
    return all;
}

/* A plain word may have been meant as a subcommand, so the user is told once if it became a path.
 */
static char **report_changed_words(const char *const *argv, char **resolved)
{
    static bool reported;
    if (!resolved || reported || count_words(argv) != count_words((const char *const *)resolved))
        return resolved;
    reported = true;
    for (size_t i = 1; argv[i]; i++)
        if (!strpbrk(argv[i], "./") && strcmp(argv[i], resolved[i]) != 0)
            (void)fprintf(
                stderr, "The argument '%s' is the name of a file, so the program gets it as %s.\n",
                argv[i], resolved[i]);
    return resolved;
}

static char **resolve_command(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    bool module = (strchr(argv[0], '/') || ends_with(argv[0], ".wasm")) && is_webassembly(argv[0]);
    if (module && simulated)
        return build_wasi_host_command(argv, why, why_size);
    if (module)
        (void)snprintf(why, why_size,
                       "'%.200s' is a WebAssembly module, which runs only in the simulator. Use "
                       "'orrery try' with --sim or --seeds N",
                       argv[0]);
    else if (ends_with(argv[0], ".wasm"))
        (void)snprintf(why, why_size, "'%.200s' %s. Check its path, or build it", argv[0],
                       access(argv[0], F_OK) ? "does not exist" : "is not a WebAssembly module");
    else
        return report_changed_words(argv, program_resolve(argv, why, why_size));
    return NULL;
}

static bool go_flag_has_value(const char *flag)
{
    static const char *const names[] = {"C",       "p",       "asmflags", "buildmode", "compiler",
                                        "gcflags", "ldflags", "mod",      "modfile",   "overlay",
                                        "pgo",     "pkgdir",  "tags",     "toolexec"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(flag + strspn(flag, "-"), names[i]) == 0)
            return true;
    return false;
}

/* Counts the arguments of `go run` that belong to the build: the flags, and then a package or a
 * list of files. The remaining arguments belong to the program. */
static size_t count_go_build_arguments(const char *const *words)
{
    size_t flags = 0, files = 0;
    while (words[flags] && words[flags][0] == '-')
        flags += words[flags + 1] && go_flag_has_value(words[flags]) ? 2 : 1;
    while (words[flags + files] && ends_with(words[flags + files], ".go"))
        files++;
    return flags + (files == 0 && words[flags] ? 1 : files);
}

/* Runs a command with its stdout redirected to `output`. Returns the exit code, or a negative errno
 * value if the command could not be started. */
static int run_with_output(char **argv, int output)
{
    posix_spawn_file_actions_t actions;
    pid_t pid;
    int status = 0;
    CHECK(posix_spawn_file_actions_init(&actions) == 0);
    CHECK(posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO) == 0);
    int error = posix_spawnp(&pid, argv[0], &actions, NULL, argv, environ);
    (void)posix_spawn_file_actions_destroy(&actions);
    while (!error && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    return error ? -error : WIFEXITED(status) ? WEXITSTATUS(status) : GO_BROKEN;
}

static const char *describe_go_error(int code)
{
    if (code == GO_TOO_OLD)
        return "this version of Go cannot build for WASI, which the simulator needs unless the "
               "program uses Orrery's library. Install Go 1.21 or later, or run the test with "
               "--real and without --seeds or --sim";
    if (code == GO_NOT_PORTABLE)
        return "the program cannot be simulated, because it does not build for WASI (GOOS=wasip1). "
               "Remove what the errors above name, or run the test with --real and without --seeds "
               "or --sim";
    return "Go could not build the program. Fix the errors above";
}

/* Compiles into an in-memory file, so that nothing is left behind after a crash. Returns the file
 * descriptor, or -1. */
static int build_go(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    char script[PATH_MAX];
    char **go = program_resolve((const char *[]){argv[0], NULL}, why, why_size);
    if (!go)
        return -1;
    launcher_path("build_go.sh", script);
    const char *const head[] = {"bash", script, simulated ? "simulated" : "real", go[0], NULL};
    char **command = concat_argv(head, argv + 2, count_go_build_arguments(argv + 2));
    if (isatty(STDERR_FILENO))
        (void)fputs("Building the Go program...\n", stderr);
    int fd = memfd_create("node", MFD_CLOEXEC);
    int code = fd < 0 ? -errno : run_with_output(command, fd);
    program_argv_free(command);
    program_argv_free(go);
    if (code == GO_BUILT)
        return fd;
    if (code < 0)
        (void)snprintf(why, why_size, "cannot start bash to build the program: %s",
                       strerror(-code));
    else
        (void)snprintf(why, why_size, "%s", describe_go_error(code));
    if (fd >= 0)
        close(fd);
    return -1;
}

/* Returns the word that would make every node wait for a debugger, or NULL. */
static const char *find_debugger(const char *const *argv)
{
    const char *name = basename(argv[0]);
    if (comma_list_matches("gdb,gdbserver,lldb,dlv,pdb,pdb3", name))
        return name;
    bool node = comma_list_matches("node,nodejs", name);
    for (size_t i = 1; argv[i] && (i == 1 || argv[i - 1][0] == '-'); i++)
        if (node ? strcmp(argv[i], "inspect") == 0 || strncmp(argv[i], "--inspect-brk", 13) == 0 ||
                       strncmp(argv[i], "--inspect-wait", 14) == 0
                 : strcmp(argv[i - 1], "-m") == 0 &&
                       comma_list_matches("pdb,ipdb,pudb,debugpy", argv[i]))
            return argv[i];
    return NULL;
}

/* `python3 -m NAME` searches the current folder, but each node runs in a folder of its own. */
static void expose_python_modules(const char *const *argv)
{
    static bool exposed;
    char here[PATH_MAX], *path;
    size_t i = 1;
    while (argv[i] && strncmp(argv[i], "-m", 2) != 0 && strcmp(argv[i], "-um") != 0)
        i++;
    if (exposed || !argv[i] || strncmp(basename(argv[0]), "py", 2) != 0 ||
        !getcwd(here, sizeof here))
        return;
    const char *others = getenv("PYTHONPATH");
    CHECK(asprintf(&path, "%s%s%s", here, others ? ":" : "", others ? others : "") >= 0);
    exposed = setenv("PYTHONPATH", path, 1) == 0;
    free(path);
}

/* `uv run python` looks for its project in the current folder too. */
static void expose_uv_project(const char *const *argv)
{
    char here[PATH_MAX];
    if (strcmp(basename(argv[0]), "uv") != 0 || !getcwd(here, sizeof here))
        return;
    size_t i = 1;
    while (argv[i] && strncmp(argv[i], "python", 6) != 0 && !ends_with(argv[i], ".py"))
        i++;
    if (!argv[i] || !ends_with(argv[i], ".py")) /* Otherwise, uv starts from the script's folder. */
        (void)setenv("UV_PROJECT", here, 0);
}

char **node_command_prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    static int built = -1;
    char path[64];
    const char *debugger = simulated ? find_debugger(argv) : NULL;
    if (debugger) {
        (void)snprintf(
            why, why_size,
            "the simulator cannot wait for a debugger, so run the program without '%.60s'. "
            "After a test, 'orrery debug FILE EVENT -- COMMAND' replays one node %s",
            debugger,
            strcmp(debugger, "dlv") == 0
                ? "and shows what it prints. Orrery has no debugger for Go"
                : "in pdb, Node's inspector or gdb, if it is a Python or JavaScript program or "
                  "uses Orrery's C library");
        return NULL;
    }
    expose_python_modules(argv);
    expose_uv_project(argv);
    bool is_go = strcmp(argv[0], "go") == 0 || ends_with(argv[0], "/go");
    if (!is_go || !argv[1] || strcmp(argv[1], "run") != 0)
        return resolve_command(argv, simulated, why, why_size);
    if (built < 0)
        built = build_go(argv, simulated, why, why_size);
    if (built < 0)
        return NULL;
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), built);
    const char *const *arguments = argv + 2 + count_go_build_arguments(argv + 2);
    char **command = concat_argv((const char *[]){path, NULL}, arguments, count_words(arguments));
    char **resolved = resolve_command((const char *const *)command, simulated, why, why_size);
    program_argv_free(command);
    return resolved;
}
