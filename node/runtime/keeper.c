#include "runtime/keeper.h"

#include "base/process_stat.h"
#include "base/unsynced_note.h"
#include "watch/folder.h"
#include "watch/watch.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* The file descriptors of the keeper, the process that supervises the user's program. The first
 * three become the program's standard streams, and stay open in case it must be started again. */
enum { FD_NODE = 3, FDS = 4 };
enum { UNWATCHED_SAMPLE_MS = 20 };

static void send_to_node(const void *message, size_t size)
{
    (void)send(FD_NODE, message, size, MSG_NOSIGNAL);
}

/* Resets the signal handling and scheduling policy that the program would inherit from the node. */
static void reset_inherited_state(void)
{
    sigset_t none;
    sigemptyset(&none);
    for (int number = 1; number < NSIG; number++)
        signal(number, SIG_DFL);
    sigprocmask(SIG_SETMASK, &none, NULL);
    sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){0});
}

/* Makes Linux's out-of-memory killer choose the user's program before Orrery. */
static void raise_oom_score(void)
{
    int fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
    if (fd < 0)
        return;
    ssize_t ignored = write(fd, "500", 3);
    (void)ignored;
    close(fd);
}

/* The program's files, and what is needed to watch them. */
struct watched {
    char folder[PATH_MAX], writers[PATH_MAX];
    struct file_use use;
    int listener;
    bool has_input; /* The node has written to the program's stdin. */
};

/* Creates the folders beside the node's own, and carries out a power failure that has been
 * reported. The lock waits for the keeper of the previous incarnation. */
static bool prepare_files(struct watched *w, const char *directory)
{
    (void)snprintf(w->folder, sizeof w->folder, "%s" PROGRAM_FOLDER_SUFFIX, directory);
    (void)snprintf(w->writers, sizeof w->writers, "%s/../.writers", directory);
    (void)mkdir(w->folder, 0700);
    (void)mkdir(w->writers, 0700);
    w->use.writers = (struct writers){w->writers, w->folder};
    w->use.obstacle = watch_find_obstacle();
    if (!synced_files_open(&w->use.synced, w->folder) ||
        flock(w->use.synced.undo.folder, LOCK_EX) != 0)
        return false;
    if (synced_files_has_power_failed(&w->use.synced)) {
        const bool had_files = folder_has_files(w->folder);
        file_use_lose_power(&w->use, true);
        if (had_files && !*w->use.why)
            (void)dprintf(STDERR_FILENO, PROGRAM_LOST_UNSYNCED "\n");
    }
    return true;
}

static _Noreturn void run_program(char *const *argv, const struct watched *w, pid_t group,
                                  int channel)
{
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    reset_inherited_state();
    raise_oom_score();
    if (setpgid(0, group) != 0 || chdir(w->folder) != 0)
        watch_give_up(channel);
    unsetenv("PWD");
    watch_exec(channel, argv, environ, &w->use);
}

/* Returns the program's process ID, or -1. Sets `*error` to 0 or an errno value. */
static pid_t start_program(char *const *argv, struct watched *w, pid_t group, int *error)
{
    int channel[2] = {-1, -1};
    if (w->use.obstacle)
        file_use_start_unwatched(&w->use);
    /* fork() would run libuv's handler, which closes descriptors that the keeper has reused. */
    const pid_t program =
        socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, channel) == 0 ? _Fork() : -1;
    if (program == 0)
        run_program(argv, w, group, channel[1]);
    *error = errno;
    close(channel[1]);
    if (program > 0)
        *error = watch_await_start(channel[0], &w->use, &w->listener);
    close(channel[0]);
    return program;
}

/* The keeper shares the program's stdin, so it can see when the first input has been read. */
static bool has_started(const struct watched *w)
{
    int unread = 0;
    return w->use.started ||
           (w->has_input && ioctl(STDIN_FILENO, FIONREAD, &unread) == 0 && unread == 0);
}

/* Kills this process's direct children and returns how many were killed. This cannot hit an
 * unrelated process, because a child's PID is not reused until the child is reaped. */
static unsigned kill_children(void)
{
    DIR *all = opendir("/proc");
    pid_t self = getpid();
    unsigned killed = 0;
    for (const struct dirent *entry; all && (entry = readdir(all));) {
        pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);
        struct process_stat stat;
        if (pid <= 0 || !process_stat_read(pid, &stat) || stat.parent != self)
            continue;
        /* If the child leads a process group, kill the whole group, so that no member can escape by
         * forking. */
        bool leads = getpgid(pid) == pid;
        killed += kill(leads ? -pid : pid, SIGKILL) == 0;
    }
    if (all)
        closedir(all);
    return killed;
}

/* Kills children repeatedly until none remain, because this process adopts the orphans of each
 * child that dies. */
static void kill_descendants(void)
{
    for (;;) {
        pid_t reaped = waitpid(-1, NULL, WNOHANG);
        if (reaped > 0)
            continue;
        unsigned killed = reaped == 0 ? kill_children() : 0;
        if (killed == 0)
            return;
        while (killed-- > 0)
            waitpid(-1, NULL, 0);
    }
}

static bool reap_children(pid_t program, int children, int *status)
{
    struct signalfd_siginfo info;
    while (read(children, &info, sizeof info) > 0)
        ;
    int other;
    for (pid_t pid; (pid = waitpid(-1, &other, WNOHANG)) > 0;)
        if (pid == program) {
            *status = other;
            return true;
        }
    return false;
}

/* Waits until the program exits or must be stopped, and then returns true. Returns false if the
 * node's socket closes first. */
static bool wait_for_exit(pid_t program, int children, struct watched *w, int *status)
{
    struct pollfd fds[] = {{children, POLLIN, 0}, {FD_NODE, POLLIN, 0}, {w->listener, POLLIN, 0}};
    while (!*w->use.why) {
        poll(fds, 3, w->use.obstacle ? UNWATCHED_SAMPLE_MS : -1);
        if (fds[0].revents && reap_children(program, children, status))
            return true;
        if (fds[1].revents && read(FD_NODE, &w->has_input, sizeof w->has_input) <= 0)
            return false;
        w->use.started = has_started(w);
        if (w->use.obstacle && w->use.started)
            file_use_check_unwatched(&w->use, program);
        if (fds[2].revents & POLLIN)
            watch_handle_call(w->listener, &w->use, false);
        else if (fds[2].revents)
            fds[2].fd = -1;
    }
    return true;
}

/* Like wait_for_exit(), but starts a program again if it cannot run under the filter. */
static bool supervise(char *const *argv, struct watched *w, pid_t group, int children,
                      struct keeper_report *report)
{
    pid_t program = start_program(argv, w, group, &report->error);
    send_to_node(&program, sizeof program);
    if (program > 0 && !wait_for_exit(program, children, w, &report->status))
        return false;
    if (w->listener < 0 || !w->use.obstacle)
        return true;
    kill_descendants();
    close(w->listener);
    w->use.why[0] = 0;
    program = start_program(argv, w, group, &report->error);
    return program < 0 || wait_for_exit(program, children, w, &report->status);
}

static void keep_only_descriptors(const int fds[FDS])
{
    int copies[FDS];
    for (int i = 0; i < FDS; i++)
        copies[i] = fcntl(fds[i], F_DUPFD, FDS);
    for (int i = 0; i < FDS; i++)
        dup2(copies[i], i);
    closefrom(FDS);
    fcntl(FD_NODE, F_SETFD, FD_CLOEXEC);
}

static _Noreturn void run_keeper(char *const *argv, const char *directory, const int fds[FDS])
{
    sigset_t all, child;
    sigfillset(&all);
    /* Block all signals, so that the keeper runs until the program exits or the node's socket
     * closes. */
    sigprocmask(SIG_SETMASK, &all, NULL);
    sigemptyset(&child);
    sigaddset(&child, SIGCHLD);
    pid_t group = getpgrp();
    setpgid(0, 0);
    prctl(PR_SET_NAME, "orrery-keeper");
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    keep_only_descriptors(fds);
    struct watched w = {.listener = -1};
    struct keeper_report report = {0};
    const int children = signalfd(-1, &child, SFD_NONBLOCK | SFD_CLOEXEC);
    if (children < 0 || !prepare_files(&w, directory)) {
        report.error = errno;
        send_to_node(&(pid_t){-1}, sizeof(pid_t));
    } else if (!supervise(argv, &w, group, children, &report) && getppid() != group) {
        kill(-group, SIGKILL);
    }
    kill_descendants();
    report.was_watched = w.listener >= 0;
    memcpy(report.why, w.use.why, sizeof report.why);
    report.is_mistake = w.use.is_mistake;
    send_to_node(&report, sizeof report);
    _exit(0);
}

static void close_all(const int *fds, int n)
{
    for (int i = 0; i < n; i++)
        if (fds[i] >= 0)
            close(fds[i]);
}

int keeper_start(struct keeper *k, char *const *argv, const char *directory)
{
    int in[2] = {-1, -1}, out[2] = {-1, -1}, err[2] = {-1, -1}, pair[2] = {-1, -1};
    /* Make sure that the node leads its own process group, which the program will join. */
    setpgid(0, 0);
    bool open = pipe2(in, O_CLOEXEC) == 0 && pipe2(out, O_CLOEXEC) == 0 &&
                pipe2(err, O_CLOEXEC) == 0 &&
                socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) == 0;
    const int theirs[FDS] = {in[0], out[1], err[1], pair[1]};
    const int ours[FDS] = {in[1], out[0], err[0], pair[0]};
    pid_t pid = open ? fork() : -1;
    if (pid == 0)
        run_keeper(argv, directory, theirs);
    int error = errno;
    close_all(theirs, FDS);
    if (pid < 0) {
        close_all(ours, FDS);
        return error;
    }
    *k = (struct keeper){.pid = pid, .socket = pair[0], .in = in[1], .out = out[0], .err = err[0]};
    /* Wait until the program has joined the node's process group, so that pausing or killing the
     * node also reaches the program. */
    while (read(k->socket, &k->program, sizeof k->program) < 0 && errno == EINTR)
        ;
    for (int i = 0; i < FDS; i++)
        fcntl(ours[i], F_SETFL, O_NONBLOCK);
    return 0;
}

void keeper_note_input(struct keeper *k)
{
    if (!k->has_input)
        k->has_input = send(k->socket, &(bool){true}, sizeof(bool), MSG_NOSIGNAL) > 0;
}

struct keeper_report keeper_report(const struct keeper *k)
{
    struct keeper_report report;
    ssize_t n = read(k->socket, &report, sizeof report);
    if (n < 0 && errno == ECONNRESET) /* The keeper has left keeper_note_input() unread. */
        n = read(k->socket, &report, sizeof report);
    if (n == (ssize_t)sizeof report)
        return report;
    /* No report means that the supervising keeper process died, which also kills the program. */
    return (struct keeper_report){.status = SIGKILL};
}

void keeper_request_exit(struct keeper *k)
{
    /* Keep the wait short, because a node is killed if it takes a second to stop. */
    enum { GRACE_MS = 300 };
    struct pollfd ended = {k->socket, POLLIN, 0};
    close(k->in);
    k->in = -1;
    /* Check the process group before sending a signal, in case the PID has been reused. */
    if (poll(&ended, 1, GRACE_MS) == 0 && k->program > 0 && getpgid(k->program) == getpgrp()) {
        kill(k->program, SIGTERM);
        poll(&ended, 1, GRACE_MS);
    }
}

void keeper_stop(struct keeper *k)
{
    close(k->socket);
    while (waitpid(k->pid, NULL, 0) < 0 && errno == EINTR)
        ;
    close_all((const int[]){k->in, k->out, k->err}, 3);
}
