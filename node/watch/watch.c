#include "watch/watch.h"

#include "watch/calls.h"

#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __aarch64__
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#define ARCHITECTURE AUDIT_ARCH_X86_64
#endif

#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV /* It was added in Linux 5.19. */
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

/* The standard streams carry every message, so suspending their calls would be slow. The same holds
 * for the reserved descriptors, which the native launcher and the C library in starters/ use. */
enum { FIRST_WATCHED_FD = 3, FIRST_RESERVED_FD = 1000, RESERVED_FDS_END = 1004 };
enum { INSTRUCTIONS_PER_CALL = 7, EXIT_NOT_STARTED = 127 };

/* --- The filter --- */

#define LOAD(field) (struct sock_filter) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, field)
#define JUMP(test, value, yes, no)                                                                 \
    (struct sock_filter) BPF_JUMP(BPF_JMP | (test) | BPF_K, value, yes, no)
#define RETURN(action) (struct sock_filter) BPF_STMT(BPF_RET | BPF_K, action)

static uint32_t argument_offset(int position)
{
    return (uint32_t)(offsetof(struct seccomp_data, args) +
                      (size_t)(position - 1) * sizeof(uint64_t));
}

static struct sock_filter *put_test(const struct watched_call *c, struct sock_filter *at)
{
    struct sock_filter *start = at++;
    if (c->required) {
        *at++ = LOAD(argument_offset(c->flags));
        *at++ = JUMP(BPF_JSET, c->required, 0, 1);
    } else if (c->is_frequent) {
        *at++ = LOAD(argument_offset(c->fd));
        *at++ = JUMP(BPF_JGE, FIRST_WATCHED_FD, 0, 3);
        *at++ = JUMP(BPF_JGE, RESERVED_FDS_END, 1, 0);
        *at++ = JUMP(BPF_JGE, FIRST_RESERVED_FD, 1, 0);
    }
    *at++ = RETURN(c->describe ? SECCOMP_RET_USER_NOTIF : SECCOMP_RET_ERRNO | ENOSYS);
    *at++ = RETURN(SECCOMP_RET_ALLOW);
    *start = JUMP(BPF_JEQ, (uint32_t)c->number, 0, (uint8_t)(at - start - 1));
    return at;
}

/* Returns the listener, or -1 with errno set. The flag TSYNC_ESRCH has no effect here, but it makes
 * those kernels refuse that could not resume a suspended call. WAIT_KILLABLE_RECV shortens the time
 * in which a signal can make a suspended call fail with EINTR. */
static int install_filter(void)
{
    const unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW |
                                SECCOMP_FILTER_FLAG_TSYNC_ESRCH;
    struct sock_filter code[5 + WATCHED_CALLS_MAX * INSTRUCTIONS_PER_CALL], *at = code;
    *at++ = LOAD(offsetof(struct seccomp_data, arch));
    *at++ = JUMP(BPF_JEQ, ARCHITECTURE, 1, 0);
    *at++ = RETURN(SECCOMP_RET_ALLOW);
    *at++ = LOAD(offsetof(struct seccomp_data, nr));
    for (size_t i = 0; calls_get(i); i++)
        at = put_test(calls_get(i), at);
    *at++ = RETURN(SECCOMP_RET_ALLOW);
    const struct sock_fprog filter = {(unsigned short)(at - code), code};
    (void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    long listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                            flags | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &filter);
    if (listener < 0 && errno == EINVAL)
        listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter);
    return (int)listener;
}

/* A filter cannot be removed, so a child process tries it. */
static int try_filter(void)
{
    int status = 0;
    const pid_t child = fork();
    if (child == 0)
        _exit(install_filter() < 0 ? errno : 0);
    while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (child < 0)
        return -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : ENOSYS;
}

const char *watch_find_obstacle(void)
{
    static int error = -1; /* It stays negative until a child process could be started. */
    if (error < 0)
        error = try_filter();
    if (error == EBUSY)
        return "it cannot watch files inside another seccomp supervisor, such as WSL's mirrored "
               "networking";
    return error > 0 ? "it cannot watch files without seccomp notifications, which need Linux 5.7 "
                       "and no emulator"
                     : NULL;
}

/* --- Starting the program --- */

/* A message on the channel has an errno value, or else 0 and the listener. */
struct start_message {
    int error;
    struct iovec part;
    _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
    struct msghdr header;
};

static void start_message_init(struct start_message *m)
{
    *m = (struct start_message){.part = {&m->error, sizeof m->error},
                                .header = {.msg_iov = &m->part,
                                           .msg_iovlen = 1,
                                           .msg_control = m->control,
                                           .msg_controllen = sizeof m->control}};
}

static bool send_listener(int channel, int listener)
{
    struct start_message m;
    start_message_init(&m);
    struct cmsghdr *rights = CMSG_FIRSTHDR(&m.header);
    *rights = (struct cmsghdr){
        .cmsg_len = CMSG_LEN(sizeof listener), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
    memcpy(CMSG_DATA(rights), &listener, sizeof listener);
    return listener >= 0 && sendmsg(channel, &m.header, MSG_NOSIGNAL) >= 0;
}

void watch_exec(int channel, char *const *argv, char **environment, const struct file_use *u)
{
    environ = environment;
    if (u->obstacle) /* Python's own files could not be told apart from the program's. */
        (void)setenv("PYTHONDONTWRITEBYTECODE", "1", 1);
    if (u->obstacle || send_listener(channel, install_filter()))
        (void)execvp(argv[0], argv);
    watch_give_up(channel);
}

void watch_give_up(int channel)
{
    const int error = errno;
    (void)send(channel, &error, sizeof error, MSG_NOSIGNAL);
    _exit(EXIT_NOT_STARTED);
}

int watch_await_start(int channel, struct file_use *u, int *listener)
{
    *listener = -1;
    while (*listener < 0 || !*u->why) {
        struct start_message m;
        struct pollfd fds[] = {{channel, POLLIN, 0}, {*listener, POLLIN, 0}};
        (void)poll(fds, 2, -1);
        if (fds[1].revents & POLLIN) /* The filter also suspends the first execve(). */
            watch_handle_call(*listener, u, false);
        if (!fds[0].revents)
            continue;
        start_message_init(&m);
        if (recvmsg(channel, &m.header, MSG_CMSG_CLOEXEC) <= 0 || m.error)
            return m.error;
        if (m.header.msg_flags & MSG_CTRUNC)
            return EMFILE;
        memcpy(listener, m.control + CMSG_LEN(0), sizeof *listener);
    }
    return 0;
}

/* --- Handling its calls --- */

void watch_handle_call(int listener, struct file_use *u, bool simulated)
{
    struct seccomp_notif call = {0};
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0)
        return; /* A signal has interrupted the call. */
    const bool synced = calls_describe(&call, u);
    struct seccomp_notif_resp response = {.id = call.id};
    if (!synced || !simulated)
        response.flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
    if (!*u->why)
        (void)ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
}
