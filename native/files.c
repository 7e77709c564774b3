/* Files and pipes stay in the kernel, which behaves repeatably because only one thread calls it.
 * The launcher replaces just the files that would reveal the real machine.
 *
 * No call may block in the kernel, because that would stop all threads. Every stream is therefore
 * nonblocking there, and a thread that expects to block waits in the scheduler instead. Whatever
 * changes a stream must wake those threads. */
#include "files.h"

#include "calls.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>

static struct file files[FILES_MAX];

struct file *files_get(int fd)
{
    static struct file none;
    none = (struct file){0};
    return fd >= 0 && fd < FILES_MAX ? &files[fd] : &none;
}

bool files_is_log(int fd)
{
    return files_get(fd)->kind == FILE_LOG;
}

long files_add(long fd, struct file file)
{
    if (fd >= FILES_MAX)
        steps_refuse("it has more than %d open files", FILES_MAX);
    if (fd >= 0)
        files[fd] = file;
    return fd;
}

long files_add_stream(long fd, int flags)
{
    if (fd >= 0)
        (void)fcntl((int)fd, F_SETFL, O_NONBLOCK);
    return files_add(fd, (struct file){.kind = FILE_STREAM, .blocks = !(flags & O_NONBLOCK)});
}

int files_open_standard(void)
{
    /* Nothing is written to the second pipe. It only makes stdout look the same in every run. */
    enum { UNUSED_END_FD = FILES_MAX + 10 };
    int in[2], out[2];
    if (pipe2(in, O_NONBLOCK) != 0 || pipe(out) != 0)
        steps_die(SIGKILL);
    (void)files_add(dup2(in[0], STDIN_FILENO), (struct file){.kind = FILE_INPUT, .blocks = true});
    (void)files_add(dup2(out[1], STDOUT_FILENO), (struct file){.kind = FILE_OUTPUT});
    (void)files_add(dup2(out[1], STDERR_FILENO), (struct file){.kind = FILE_LOG});
    (void)dup2(out[0], UNUSED_END_FD);
    close(in[0]);
    close(out[0]);
    close(out[1]);
    return in[1];
}

static long open_text(const char *text)
{
    int fd = memfd_create("text", 0);
    if (fd < 0 || pwrite(fd, text, strlen(text), 0) < 0)
        return -errno;
    return files_add(fd, (struct file){0});
}

/* Opens the few files in /proc and /sys that runtimes need. The others describe the real machine.
 */
static long open_system_file(const char *path)
{
    char text[100];
    if (strcmp(path, "/proc/self/exe") == 0)
        return files_add(kernel_result(open(world.executable, O_RDONLY)), (struct file){0});
    if (strcmp(path, "/proc/self/maps") == 0) /* The C library looks for the stack here. */
        (void)snprintf(text, sizeof text, "%lx-%lx rw-p 00000000 00:00 0 [stack]\n",
                       (uintptr_t)world.main_stack, (uintptr_t)world.main_stack + MAIN_STACK_SIZE);
    else if (strcmp(path, "/sys/devices/system/cpu/online") == 0 ||
             strcmp(path, "/sys/devices/system/cpu/possible") == 0)
        (void)snprintf(text, sizeof text, "0-%d\n", PROCESSORS - 1);
    else
        return -ENOENT;
    return open_text(text);
}

static long open_file(const struct call *c)
{
    static const char *const standard[] = {"/dev/stdin", "/dev/stdout", "/dev/stderr"};
    const char *path = c->arg[1].pointer;
    if (!path)
        return -EFAULT;
    for (int fd = 0; fd <= STDERR_FILENO; fd++)
        if (strcmp(path, standard[fd]) == 0)
            return files_add(kernel_result(dup(fd)), files[fd]);
    if (strcmp(path, "/dev/annotations") == 0)
        return files_add(kernel_result(dup(STDERR_FILENO)),
                         (struct file){.kind = FILE_LOG, .begins_lines = true});
    if (strncmp(path, "/proc/", strlen("/proc/")) == 0 ||
        strncmp(path, "/sys/", strlen("/sys/")) == 0)
        return open_system_file(path);
    bool random = strcmp(path, "/dev/urandom") == 0 || strcmp(path, "/dev/random") == 0;
    return files_add(calls_forward(c), (struct file){.kind = random ? FILE_RANDOM : FILE_PLAIN});
}

static long read_link(const struct call *c)
{
    if (strcmp(c->arg[1].pointer, "/proc/self/exe") != 0)
        return calls_forward(c);
    size_t size = strnlen(world.executable, c->arg[3].size);
    memcpy(c->arg[2].pointer, world.executable, size);
    return (long)size;
}

/* Reads or writes one of the files that the launcher implements itself. */
static long transfer_emulated(struct thread *t, enum file_kind kind, const struct call *c)
{
    const bool reads = c->number == SYS_read || c->number == SYS_readv;
    const bool is_vector = c->number == SYS_readv || c->number == SYS_writev;
    const struct iovec single = {c->arg[1].pointer, c->arg[2].size};
    const struct iovec *parts = is_vector ? c->arg[1].pointer : &single;
    size_t total = 0;
    if (!reads && !is_vector && c->number != SYS_write)
        return -ENOTSOCK;
    if (reads && kind != FILE_RANDOM)
        return -EBADF;
    for (int i = 0; i < (is_vector ? c->arg[2].integer : 1); total += parts[i++].iov_len) {
        if (reads)
            world_fill_random(parts[i].iov_base, parts[i].iov_len);
        else if (kind != FILE_RANDOM)
            steps_write(kind == FILE_LOG ? STDERR_FILENO : STDOUT_FILENO, parts[i].iov_base,
                        parts[i].iov_len);
    }
    if (kind == FILE_OUTPUT)
        t->polls = 0;
    return (long)total;
}

static bool asks_not_to_wait(const struct call *c)
{
    if (c->number == SYS_recvfrom || c->number == SYS_sendto)
        return c->arg[3].integer & MSG_DONTWAIT;
    return (c->number == SYS_recvmsg || c->number == SYS_sendmsg) &&
           c->arg[2].integer & MSG_DONTWAIT;
}

static long read_input(const struct call *c)
{
    if (steps_unread_input() == 0 && c->arg[2].size > 0)
        return -EAGAIN;
    size_t copied = c->number == SYS_read ? steps_copy_input(c->arg[1].pointer, c->arg[2].size) : 0;
    if (copied > 0)
        return (long)copied;
    steps_use_pipe();
    return calls_forward(c);
}

static long transfer(struct thread *t, const struct call *c)
{
    const struct file *f = files_get(c->arg[0].integer);
    if (f->begins_lines)
        steps_end_log_line();
    if (f->kind == FILE_OUTPUT || f->kind == FILE_LOG || f->kind == FILE_RANDOM)
        return transfer_emulated(t, f->kind, c);
    if (f->kind == FILE_SOCKET)
        steps_refuse("it opens a socket");
    const bool is_input = f->kind == FILE_INPUT;
    long result = is_input ? read_input(c) : calls_forward(c);
    if (result == -EAGAIN)
        return thread_wait(t, is_input ? WAIT_INPUT : WAIT_FILE,
                           f->blocks && !asks_not_to_wait(c) ? NEVER : 0, -EAGAIN);
    if (result > 0 && (is_input ? steps_input_was_read((size_t)result) : f->kind == FILE_STREAM))
        threads_wake_file_waiters();
    return result;
}

static bool is_stream(const struct file *f)
{
    return f->kind == FILE_INPUT || f->kind == FILE_STREAM;
}

static long control_descriptor(struct file *f, const struct call *c)
{
    const int command = c->arg[1].integer;
    if (command == F_SETFL && is_stream(f)) {
        f->blocks = !(c->arg[2].integer & O_NONBLOCK);
        return 0;
    }
    long result = calls_forward(c);
    if (command == F_DUPFD || command == F_DUPFD_CLOEXEC)
        return files_add(result, *f);
    return command == F_GETFL && f->blocks ? result & ~O_NONBLOCK : result;
}

static long control_device(struct file *f, const struct call *c)
{
    const int command = c->arg[1].integer;
    if (command == FIONBIO && is_stream(f)) {
        f->blocks = !*(int *)c->arg[2].pointer;
        return 0;
    }
    if (command == FIONREAD && f->kind == FILE_INPUT)
        steps_use_pipe();
    return command == FIONBIO || command == FIONREAD || command == FIOCLEX ? calls_forward(c)
                                                                           : -ENOTTY;
}

static long open_pair(const struct call *c, const int *ends)
{
    long result = calls_forward(c);
    for (int i = 0; i < 2 && result == 0; i++)
        (void)files_add_stream(ends[i], c->arg[1].integer);
    return result;
}

/* The C library asks local services before it reads /etc/passwd, and manages without them. */
static long connect_socket(const struct sockaddr_un *address)
{
    if (address->sun_family == AF_UNIX &&
        (strstr(address->sun_path, "/nscd/") || strstr(address->sun_path, "/systemd/userdb/") ||
         strstr(address->sun_path, "/sss/")))
        return -ENOENT;
    steps_refuse("it opens a socket");
}

static long close_file(int fd)
{
    if (fd < 0 || fd >= FILES_MAX)
        return -EBADF;
    if (is_stream(&files[fd]))
        threads_wake_file_waiters();
    files[fd] = (struct file){0};
    return kernel_result(close(fd));
}

long files_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_write:
    case SYS_writev:
    case SYS_sendto:
    case SYS_sendmsg:
        return transfer(t, c);
    case SYS_openat:
        return open_file(c);
    case SYS_readlinkat:
        return read_link(c);
    case SYS_close:
        return close_file(a[0].integer);
    case SYS_dup3:
        if (a[1].integer >= FILES_MAX)
            return -EBADF;
        threads_wake_file_waiters(); /* The call may close a stream. */
        return files_add(calls_forward(c), *files_get(a[0].integer));
    case SYS_dup:
        return files_add(calls_forward(c), *files_get(a[0].integer));
    case SYS_fcntl:
        return control_descriptor(files_get(a[0].integer), c);
    case SYS_ioctl:
        return control_device(files_get(a[0].integer), c);
    case SYS_memfd_create:
        return files_add(calls_forward(c), (struct file){0});
    case SYS_pipe2:
        return open_pair(c, a[0].pointer);
    case SYS_socketpair:
        return open_pair(c, a[3].pointer);
    case SYS_eventfd2:
        return files_add_stream(calls_forward(c), a[1].integer);
    case SYS_socket: /* Java creates sockets just to see which protocols exist. */
        return files_add(kernel_result(socket(AF_UNIX, SOCK_DGRAM, 0)),
                         (struct file){.kind = FILE_SOCKET});
    case SYS_connect:
        return connect_socket(a[1].pointer);
    case SYS_bind:
    case SYS_listen:
        steps_refuse("it opens a socket");
    default:
        return CALL_UNKNOWN;
    }
}
