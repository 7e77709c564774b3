#include "sim/program/program_process.h"

#include "base/check.h"
#include "base/must.h"
#include "base/process_stat.h"
#include "cluster/installed.h"
#include "cluster/native_launcher.h"
#include "watch/folder.h"
#include "watch/watch.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static bool is_overridden_variable(const char *variable, char *const *own, size_t n_own)
{
    for (size_t i = 0; i < n_own; i++)
        if (strncmp(variable, own[i], strcspn(own[i], "=") + 1) == 0)
            return true;
    return false;
}

char **program_environment(bool replay)
{
    char starters[PATH_MAX];
    const char *node = getenv("NODE_OPTIONS"), *python = getenv("PYTHONPATH");
    const char *temporary = getenv("TMPDIR");
    size_t inherited = 0, own = 0;
    while (environ[inherited])
        inherited++;
    char **all = must_alloc(inherited + 10, sizeof *all);
    installed_folder("starters", starters, sizeof starters);
    all[own++] = must_copy("ORRERY_STEP=1");
    all[own++] = must_copy(replay ? "ORRERY_REPLAY=1" : "ORRERY_REPLAY=");
    all[own++] = must_copy("PYTHONHASHSEED=0");
    /* The dot sets this value apart from the same folder in the user's command. */
    for (size_t i = 0; temporary && *temporary && i < 2; i++)
        CHECK(asprintf(&all[own++], "%s=%s/.", i ? "TMPDIR" : LAUNCHER_INHERITED_TMPDIR,
                       temporary) >= 0);
    /* Keep Node.js from loading extra certificates, which is slow and useless without a network. */
    all[own++] = must_copy("NODE_EXTRA_CA_CERTS=");
    /* Give Node.js one I/O thread, so that file operations finish in order. This also helps in
     * containers that limit threads. */
    all[own++] = must_copy("UV_THREADPOOL_SIZE=1");
    CHECK(asprintf(&all[own++],
                   "NODE_OPTIONS=--v8-pool-size=1 --require \"%s/launchers/preload.cjs\" %s",
                   starters, node ? node : "") >= 0);
    CHECK(asprintf(&all[own++], "PYTHONPATH=%s/launchers%s%s", starters, python ? ":" : "",
                   python ? python : "") >= 0);
    for (size_t i = 0, n = own; i < inherited; i++)
        if (!is_overridden_variable(environ[i], all, own))
            all[n++] = must_copy(environ[i]);
    return all;
}

/* Starts a watchdog in a new process group, which it kills when `lifeline` closes. PR_SET_PDEATHSIG
 * would kill only the program, and not its children. Returns 0 or an errno value. */
static int spawn_watchdog(pid_t *pid, int lifeline, const char *folder, const char *run_folder)
{
    static const char script[] =
        "read line; rm -rf -- \"$1\" \"$1" SYNCED_SUFFIX "\" \"$2\"; kill -s KILL 0";
    const char *const argv[] = {"/bin/sh", "-c", script, "keeper", folder, run_folder, NULL};
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    sigset_t all, none;
    sigfillset(&all);
    sigemptyset(&none);
    CHECK(posix_spawn_file_actions_init(&actions) == 0 && posix_spawnattr_init(&attributes) == 0);
    for (int i = 0; i < 3; i++)
        CHECK(posix_spawn_file_actions_adddup2(&actions, lifeline, i) == 0);
    CHECK(posix_spawn_file_actions_addclosefrom_np(&actions, 3) == 0);
    CHECK(posix_spawn_file_actions_addchdir_np(&actions, "/") == 0);
    (void)posix_spawnattr_setpgroup(&attributes, 0);
    (void)posix_spawnattr_setsigdefault(&attributes, &all);
    (void)posix_spawnattr_setsigmask(&attributes, &none);
    (void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF |
                                                    POSIX_SPAWN_SETSIGMASK);
    int error = posix_spawn(pid, argv[0], &actions, &attributes, (char **)(uintptr_t)argv, environ);
    (void)posix_spawn_file_actions_destroy(&actions);
    (void)posix_spawnattr_destroy(&attributes);
    if (error)
        *pid = 0;
    return error;
}

static int reap(pid_t pid)
{
    int status = 0;
    while (pid && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

/* Runs in a forked child, because posix_spawn() cannot install a filter. `fds` become stdin,
 * stdout, stderr and the channel of watch_exec(). */
static _Noreturn void become_program(pid_t group, char *const *argv, char **environment,
                                     const char *folder, const int fds[4],
                                     const struct file_use *files)
{
    enum { CHANNEL = 3 };
    sigset_t none;
    sigemptyset(&none);
    for (int number = 1; number < NSIG; number++)
        (void)signal(number, SIG_DFL);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);
    for (int i = 0; i <= CHANNEL; i++)
        if (dup2(fds[i], i) < 0 || fcntl(i, F_SETFD, i == CHANNEL ? FD_CLOEXEC : 0) != 0)
            watch_give_up(fds[CHANNEL]);
    closefrom(CHANNEL + 1);
    if (setpgid(0, group) != 0 || chdir(folder) != 0)
        watch_give_up(CHANNEL);
    watch_exec(CHANNEL, argv, environment, files);
}

static int spawn_program(struct program_process *p, const char *const *argv, char **environment,
                         const char *folder, const int fds[3], struct file_use *files)
{
    char *const *command = (char *const *)(uintptr_t)argv;
    int channel[2];
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, channel) != 0)
        return errno;
    const pid_t pid = fork();
    if (pid == 0)
        become_program(p->keeper, command, environment, folder,
                       (int[]){fds[0], fds[1], fds[2], channel[1]}, files);
    int error = errno;
    close(channel[1]);
    if (pid > 0) {
        p->pid = pid;
        error = watch_await_start(channel[0], files, &p->listener);
    }
    close(channel[0]);
    return error;
}

/* Returns whether the system allows PROBES more processes. It finds out by forking children, which
 * count toward the limit until they are reaped. */
bool program_process_has_room(void)
{
    enum { PROBES = 12 };
    pid_t children[PROBES];
    size_t n = 0;
    for (; n < PROBES && (children[n] = fork()) >= 0; n++)
        if (children[n] == 0)
            _exit(0);
    for (size_t i = 0; i < n; i++)
        (void)reap(children[i]);
    return n == PROBES;
}

/* Returns a list that starts with `variable`, and borrows the strings of `environment`. */
static char **with_variable(char *variable, char **environment)
{
    size_t n = 0;
    while (environment[n])
        n++;
    char **all = must_alloc(n + 2, sizeof *all);
    all[0] = variable;
    memcpy(all + 1, environment, n * sizeof *all);
    return all;
}

int program_process_start(struct program_process *p, const char *const *argv, char **environment,
                          const char *folder, struct file_use *files)
{
    int in[2] = {-1, -1}, out[2] = {-1, -1}, err[2] = {-1, -1}, life[2] = {-1, -1};
    bool failed = pipe2(in, O_CLOEXEC) || pipe2(out, O_CLOEXEC) || pipe2(err, O_CLOEXEC) ||
                  pipe2(life, O_CLOEXEC);
    int error = failed ? errno : 0;
    *p = (struct program_process){
        .lifeline = life[1], .in = in[1], .out = out[0], .err = err[0], .listener = -1};
    /* Give the watchdog only its own pipe, so that it cannot keep the program's pipes open. */
    if (!error)
        error = spawn_watchdog(&p->keeper, life[0], folder, files->writers.folder);
    char temporary[sizeof LAUNCHER_TMPDIR + PATH_MAX];
    (void)snprintf(temporary, sizeof temporary, LAUNCHER_TMPDIR "=%s", folder);
    char **variables = with_variable(temporary, environment);
    if (!error)
        error = spawn_program(p, argv, variables, folder, (int[]){in[0], out[1], err[1]}, files);
    free(variables);
    const int theirs[] = {in[0], out[1], err[1], life[0]}, ours[] = {p->in, p->out, p->err};
    for (size_t i = 0; i < 4; i++)
        close(theirs[i]);
    for (size_t i = 0; i < 3; i++)
        (void)fcntl(ours[i], F_SETFL, O_NONBLOCK);
    if (error)
        (void)program_process_end(p);
    return error;
}

const char *program_process_watch_obstacle(void)
{
    return watch_find_obstacle();
}

bool program_process_has_exited(const struct program_process *p)
{
    siginfo_t info = {0};
    return waitid(P_PID, (id_t)p->pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid;
}

int program_process_end(struct program_process *p)
{
    if (p->keeper)
        (void)kill(-p->keeper, SIGKILL);
    if (p->pid) /* Also kill the program directly, in case it has left the process group. */
        (void)kill(p->pid, SIGKILL);
    int status = reap(p->pid);
    (void)reap(p->keeper);
    const int fds[] = {p->in, p->out, p->err, p->lifeline, p->listener};
    for (size_t i = 0; i < sizeof fds / sizeof *fds; i++)
        close(fds[i]);
    *p = (struct program_process){0};
    return status;
}

/* Returns whether any thread of the process is runnable or waiting for the disk. Checking only the
 * main thread is not enough, because it may be waiting for another thread. */
static bool has_runnable_thread(pid_t pid)
{
    char path[40];
    struct process_stat stat;
    bool runnable = false;
    (void)snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
    DIR *threads = opendir(path);
    for (const struct dirent *e; threads && !runnable && (e = readdir(threads));)
        runnable = process_stat_read((pid_t)strtol(e->d_name, NULL, 10), &stat) &&
                   (stat.state == 'R' || stat.state == 'D');
    if (threads)
        closedir(threads);
    return runnable;
}

static void add_usage(const struct program_process *p, pid_t pid, struct program_usage *usage)
{
    struct process_stat stat;
    if ((pid != p->pid && getpgid(pid) != p->keeper) || !process_stat_read(pid, &stat))
        return;
    usage->runnable = usage->runnable || has_runnable_thread(pid);
    usage->processor_ms += stat.processor_ms;
}

struct program_usage program_process_usage(const struct program_process *p)
{
    struct program_usage usage = {0};
    DIR *processes = opendir("/proc");
    for (const struct dirent *e; processes && (e = readdir(processes));)
        if (e->d_name[0] >= '1' && e->d_name[0] <= '9')
            add_usage(p, (pid_t)strtol(e->d_name, NULL, 10), &usage);
    if (processes)
        closedir(processes);
    return usage;
}

void program_folder_empty(const char *folder)
{
    folder_empty(folder);
}
