#include "watch/watch.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#ifdef __aarch64__
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#define ARCHITECTURE AUDIT_ARCH_X86_64
#endif

/* The other descriptors are the standard streams and those of the native launcher and the C library
 * in starters/. They carry every message, so suspending their calls would be slow. */
enum { FIRST_WATCHED_FD = 3, WATCHED_FDS_END = 1000 };
enum { NONE = -1, EXIT_NOT_STARTED = 127 };

enum action { READ, WRITE, COPY, MAP, LIST, CREATE, SYNC, SYNC_ALL, BIND, CONNECT, REFUSE };

static const struct watched_call {
    int number;
    enum action action;
    /* The positions of arguments. `object` is a descriptor, a path or an address, and `other` is
     * the source of a copy, the directory of a path or the size of an address. */
    int object, other, flags;
    uint32_t required; /* If this is not 0, the call matters only with one of these flags. */
} calls[] = {
    {SYS_read, READ, 0, NONE, NONE, 0},
    {SYS_readv, READ, 0, NONE, NONE, 0},
    {SYS_pread64, READ, 0, NONE, NONE, 0},
    {SYS_preadv, READ, 0, NONE, NONE, 0},
    {SYS_preadv2, READ, 0, NONE, NONE, 0},
    {SYS_write, WRITE, 0, NONE, NONE, 0},
    {SYS_writev, WRITE, 0, NONE, NONE, 0},
    {SYS_pwrite64, WRITE, 0, NONE, NONE, 0},
    {SYS_pwritev, WRITE, 0, NONE, NONE, 0},
    {SYS_pwritev2, WRITE, 0, NONE, 5, 0},
    {SYS_sendfile, COPY, 0, 1, NONE, 0},
    {SYS_copy_file_range, COPY, 2, 0, NONE, 0},
    {SYS_mmap, MAP, 4, NONE, 3, MAP_SHARED},
    {SYS_getdents64, LIST, 0, NONE, NONE, 0},
    {SYS_openat, CREATE, 1, 0, 2, O_CREAT},
    {SYS_mkdirat, CREATE, 1, 0, NONE, 0},
    {SYS_renameat, CREATE, 3, 2, NONE, 0},
    {SYS_renameat2, CREATE, 3, 2, NONE, 0},
#ifdef SYS_open
    {SYS_open, CREATE, 0, NONE, 1, O_CREAT},
    {SYS_creat, CREATE, 0, NONE, NONE, 0},
    {SYS_mkdir, CREATE, 0, NONE, NONE, 0},
    {SYS_rename, CREATE, 1, NONE, NONE, 0},
#endif
    {SYS_fsync, SYNC, 0, NONE, NONE, 0},
    {SYS_fdatasync, SYNC, 0, NONE, NONE, 0},
    {SYS_msync, SYNC_ALL, NONE, NONE, 2, MS_SYNC},
    {SYS_syncfs, SYNC_ALL, NONE, NONE, NONE, 0},
    {SYS_sync, SYNC_ALL, NONE, NONE, NONE, 0},
    {SYS_bind, BIND, 1, 2, NONE, 0},
    {SYS_connect, CONNECT, 1, 2, NONE, 0},
    {SYS_sendto, CONNECT, 4, 5, 5, UINT32_MAX},
    /* A ring would hide the program's syncs. Containers forbid it too, so runtimes do without. */
    {SYS_io_uring_setup, REFUSE, NONE, NONE, NONE, 0},
};
enum { CALLS = sizeof calls / sizeof *calls, INSTRUCTIONS_PER_CALL = 6 };

/* --- Starting the program --- */

#define LOAD(field) (struct sock_filter) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, field)
#define JUMP(test, value, yes, no)                                                                 \
    (struct sock_filter) BPF_JUMP(BPF_JMP | (test) | BPF_K, value, yes, no)
#define RETURN(action) (struct sock_filter) BPF_STMT(BPF_RET | BPF_K, action)

static uint32_t argument_offset(int position)
{
    return (uint32_t)(offsetof(struct seccomp_data, args) + (size_t)position * sizeof(uint64_t));
}

static struct sock_filter *put_test(const struct watched_call *c, struct sock_filter *at)
{
    struct sock_filter *start = at++;
    if (c->required) {
        *at++ = LOAD(argument_offset(c->flags));
        *at++ = JUMP(BPF_JSET, c->required, 0, 1);
    } else if (c->action == READ || c->action == WRITE) {
        *at++ = LOAD(argument_offset(c->object));
        *at++ = JUMP(BPF_JGE, FIRST_WATCHED_FD, 0, 2);
        *at++ = JUMP(BPF_JGE, WATCHED_FDS_END, 1, 0);
    }
    *at++ = RETURN(c->action == REFUSE ? SECCOMP_RET_ERRNO | ENOSYS : SECCOMP_RET_USER_NOTIF);
    *at++ = RETURN(SECCOMP_RET_ALLOW);
    *start = JUMP(BPF_JEQ, (uint32_t)c->number, 0, (uint8_t)(at - start - 1));
    return at;
}

/* Returns the listener, or -1. The flag TSYNC_ESRCH has no effect here, but it makes those kernels
 * refuse that could not resume a suspended call. */
static int install_filter(void)
{
    struct sock_filter code[5 + CALLS * INSTRUCTIONS_PER_CALL], *at = code;
    *at++ = LOAD(offsetof(struct seccomp_data, arch));
    *at++ = JUMP(BPF_JEQ, ARCHITECTURE, 1, 0);
    *at++ = RETURN(SECCOMP_RET_ALLOW);
    *at++ = LOAD(offsetof(struct seccomp_data, nr));
    for (size_t i = 0; i < CALLS; i++)
        at = put_test(&calls[i], at);
    *at++ = RETURN(SECCOMP_RET_ALLOW);
    (void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    return (int)syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                        SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW |
                            SECCOMP_FILTER_FLAG_TSYNC_ESRCH,
                        &(struct sock_fprog){(unsigned short)(at - code), code});
}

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

void watch_exec(int channel, char *const *argv, char *const *environment, bool watched)
{
    const int listener = watched ? install_filter() : -1;
    if (listener >= 0) {
        struct start_message m;
        start_message_init(&m);
        struct cmsghdr *rights = CMSG_FIRSTHDR(&m.header);
        *rights = (struct cmsghdr){.cmsg_len = CMSG_LEN(sizeof listener),
                                   .cmsg_level = SOL_SOCKET,
                                   .cmsg_type = SCM_RIGHTS};
        memcpy(CMSG_DATA(rights), &listener, sizeof listener);
        if (sendmsg(channel, &m.header, MSG_NOSIGNAL) < 0)
            watch_give_up(channel);
    }
    (void)execvpe(argv[0], argv, environment);
    watch_give_up(channel);
}

void watch_give_up(int channel)
{
    const int error = errno;
    (void)send(channel, &error, sizeof error, MSG_NOSIGNAL);
    _exit(EXIT_NOT_STARTED);
}

/* A snap starts through a privileged helper, and a process with a filter cannot gain privileges. */
bool watch_is_possible(char *const *argv)
{
    char script[4096] = "";
    bool uses_snap = strncmp(argv[0], "/snap/", strlen("/snap/")) == 0;
    const int fd = open(argv[0], O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    const bool is_script = read(fd, script, sizeof script - 1) > 0 && script[0] != '\177';
    close(fd);
    DIR *snaps = opendir("/snap/bin");
    for (const struct dirent *e; snaps && (e = readdir(snaps));) {
        uses_snap |= e->d_name[0] != '.' && is_script && strstr(script, e->d_name);
        for (char *const *word = argv + 1; e->d_name[0] != '.' && *word; word++)
            uses_snap |= strcmp(basename(*word), e->d_name) == 0;
    }
    if (snaps)
        closedir(snaps);
    return !uses_snap;
}

int watch_await_start(int channel, int *listener)
{
    *listener = -1;
    for (;;) {
        struct start_message m;
        start_message_init(&m);
        const ssize_t n = recvmsg(channel, &m.header, MSG_CMSG_CLOEXEC);
        if (n < 0 && errno == EINTR)
            continue;
        if (n <= 0 || m.error)
            return m.error;
        if (m.header.msg_flags & MSG_CTRUNC)
            return EMFILE;
        memcpy(listener, m.control + CMSG_LEN(0), sizeof *listener);
    }
}

/* --- Handling its calls --- */

/* The result may be shorter, if the program's memory ends. */
static bool read_memory(pid_t pid, uint64_t address, void *into, size_t size)
{
    char path[40];
    (void)snprintf(path, sizeof path, "/proc/%d/mem", pid);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const ssize_t n = pread(fd, into, size, (off_t)address);
    close(fd);
    return n > 0;
}

/* Returns whether the call is a sync that has now taken effect. */
static bool describe_call(const struct watched_call *c, const struct seccomp_notif *call,
                          struct file_use *u)
{
    const __u64 *arguments = call->data.args;
    const uint64_t object = c->object == NONE ? 0 : arguments[c->object],
                   flags = c->flags == NONE ? 0 : arguments[c->flags];
    const int other = c->other == NONE ? AT_FDCWD : (int)arguments[c->other];
    const pid_t pid = (pid_t)call->pid;
    if (c->action == READ || c->action == COPY)
        file_use_read(u, pid, c->action == COPY ? other : (int)object);
    if (c->action == WRITE || c->action == COPY)
        file_use_write(u, pid, (int)object, flags & (RWF_DSYNC | RWF_SYNC));
    if (c->action == MAP && !(flags & MAP_ANONYMOUS))
        file_use_map(u, pid, (int)object, arguments[2] & PROT_WRITE);
    if (c->action == LIST)
        file_use_list(u, pid, (int)object);
    if (c->action == CREATE) {
        char name[PATH_MAX] = "";
        if (read_memory(pid, object, name, sizeof name - 1))
            file_use_create(u, pid, other, name, flags & O_EXCL);
    }
    if (c->action == BIND || c->action == CONNECT) {
        struct sockaddr_storage address = {0};
        if ((size_t)other < sizeof address && read_memory(pid, object, &address, (size_t)other))
            file_use_address(u, &address, c->action == BIND);
    }
    if (c->action == SYNC_ALL)
        file_use_sync_all(u);
    return c->action == SYNC_ALL || (c->action == SYNC && file_use_sync(u, pid, (int)object));
}

void watch_handle_call(int listener, struct file_use *u, bool simulated)
{
    struct seccomp_notif call = {0};
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0)
        return; /* A signal has interrupted the call. */
    const struct watched_call *c = calls;
    while (c->number != call.data.nr)
        c++;
    const bool synced = describe_call(c, &call, u);
    struct seccomp_notif_resp response = {.id = call.id};
    if (!synced || !simulated)
        response.flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
    if (!*u->why)
        (void)ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
}
