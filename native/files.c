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

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

struct file files_all[FILES_MAX];
static struct file *files[FILES_MAX];
static int end_of_files;

struct file *files_get(int fd)
{
    static struct file none;
    if (fd >= 0 && fd < FILES_MAX && files[fd])
        return files[fd];
    none = (struct file){0};
    return &none;
}

int files_end(void)
{
    return end_of_files;
}

bool files_is_log(int fd)
{
    return files_get(fd)->kind == FILE_LOG;
}

static void release(long fd)
{
    threads_wake_lock_waiters();
    if (files[fd] && --files[fd]->descriptors == 0)
        *files[fd] = (struct file){0};
    files[fd] = NULL;
}

long files_add(long fd, struct file file)
{
    if (fd >= FILES_MAX)
        steps_refuse("it has more than %d open files", FILES_MAX);
    if (fd < 0)
        return fd;
    release(fd);
    files[fd] = files_all;
    while (files[fd]->descriptors > 0)
        files[fd]++;
    *files[fd] = file;
    files[fd]->descriptors = 1;
    end_of_files = fd < end_of_files ? end_of_files : (int)fd + 1;
    return fd;
}

static long add_duplicate(long fd, int original)
{
    if (files_add(fd, *files_get(original)) >= 0 && files[original]) {
        release(fd);
        files[fd] = files[original];
        files[fd]->descriptors++;
    }
    return fd;
}

long files_add_stream(long fd, int flags)
{
    const int packet_mode = flags & O_DIRECT ? O_DIRECT : 0;
    if (fd >= 0)
        (void)fcntl((int)fd, F_SETFL, O_NONBLOCK | packet_mode);
    return files_add(fd, (struct file){.kind = FILE_STREAM, .blocks = !(flags & O_NONBLOCK)});
}

/* The kernel keeps descriptors in order, so a received one is the oldest that was sent with the
 * same inode and mode. */
enum { SENT_MAX = 256 };
static struct sent_file {
    ino_t inode;
    int mode;
    struct file file;
} sent_files[SENT_MAX];
static size_t n_sent_files;

static struct sent_file identify(int fd)
{
    struct stat status = {0};
    (void)fstat(fd, &status);
    return (struct sent_file){status.st_ino, fcntl(fd, F_GETFL) & O_ACCMODE, *files_get(fd)};
}

void files_note_sent(int fd)
{
    if (files_get(fd)->kind == FILE_PLAIN)
        return;
    if (n_sent_files == SENT_MAX)
        steps_refuse("it has sent more than %d descriptors that it has not received", SENT_MAX);
    sent_files[n_sent_files++] = identify(fd);
}

void files_add_received(int fd)
{
    const struct sent_file received = identify(fd);
    struct sent_file *sent = sent_files, *end = sent_files + n_sent_files;
    while (sent < end && (sent->inode != received.inode || sent->mode != received.mode))
        sent++;
    (void)files_add(fd, sent < end ? sent->file : (struct file){0});
    if (sent < end) {
        memmove(sent, sent + 1, (size_t)(end - sent - 1) * sizeof *sent);
        n_sent_files--;
    }
}

void files_open_temporary_folder(void)
{
    const char *path = getenv(LAUNCHER_TMPDIR);
    const int fd = path ? open(path, O_RDONLY | O_DIRECTORY) : -1;
    if (fd >= 0) {
        (void)dup2(fd, TEMPORARY_FD);
        close(fd);
    }
}

bool files_has_temporary_folder(void)
{
    return fcntl(TEMPORARY_FD, F_GETFD) >= 0;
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
        (void)snprintf(text, sizeof text, "0-%d\n", NATIVE_PROCESSORS - 1);
    else
        return -ENOENT;
    return open_text(text);
}

/* Returns the number between the prefix and the suffix, or -1 if the path has another form. */
static int match_number(const char *path, const char *prefix, const char *suffix)
{
    const size_t length = strlen(prefix);
    char *end = NULL;
    if (strncmp(path, prefix, length) != 0 || !isdigit(path[length]))
        return -1;
    const long number = strtol(path + length, &end, 10);
    return strcmp(end, suffix) == 0 && number <= INT_MAX ? (int)number : -1;
}

static int find_named_descriptor(const char *path)
{
    static const char *const standard[] = {"/dev/stdin", "/dev/stdout", "/dev/stderr"};
    for (int fd = 0; fd <= STDERR_FILENO; fd++)
        if (strcmp(path, standard[fd]) == 0)
            return fd;
    const int fd = match_number(path, "/dev/fd/", "");
    return fd >= 0 ? fd : match_number(path, "/proc/self/fd/", "");
}

/* A path such as /dev/fd/1 gives a new description of the same file, with a mode of its own. */
static long reopen(int fd, const struct call *c)
{
    struct file file = *files_get(fd);
    const int flags = c->arg[2].integer;
    if (fd >= FILES_MAX)
        return -ENOENT;
    if (file.kind == FILE_PLAIN || file.kind == FILE_RANDOM)
        return files_add(calls_forward(c), file);
    struct call nonblocking = *c;
    nonblocking.arg[2].integer |= O_NONBLOCK;
    if (file.kind == FILE_STREAM)
        return files_add_stream(calls_forward(&nonblocking), flags);
    file.blocks = file.kind == FILE_INPUT && !(flags & O_NONBLOCK);
    return files_add(kernel_result(fcntl(fd, flags & O_CLOEXEC ? F_DUPFD_CLOEXEC : F_DUPFD, 0)),
                     file);
}

static long open_thread_name(int id, int flags)
{
    const struct thread *t = thread_find(id);
    char text[sizeof t->name + 1];
    if (!t)
        return -ENOENT;
    (void)snprintf(text, sizeof text, "%s\n", t->name);
    long fd = open_text(text);
    if ((flags & O_ACCMODE) == O_RDONLY)
        return fd;
    return files_add(fd, (struct file){.kind = FILE_THREAD_NAME, .thread_id = id});
}

static long open_file(const struct call *c)
{
    const char *path = c->arg[1].pointer;
    if (!path)
        return -EFAULT;
    if (strncmp(path, TEMPORARY_FOLDER, strlen(TEMPORARY_FOLDER)) == 0)
        return files_add(calls_forward(c), (struct file){0});
    const int fd = find_named_descriptor(path),
              id = match_number(path, "/proc/self/task/", "/comm");
    if (fd >= 0)
        return reopen(fd, c);
    if (id >= 0)
        return open_thread_name(id, c->arg[2].integer);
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

static bool is_stream(const struct file *f)
{
    return f->kind == FILE_INPUT || f->kind == FILE_STREAM;
}

static long control_descriptor(struct file *f, const struct call *c)
{
    const int command = c->arg[1].integer;
    if (command == F_SETFL && is_stream(f)) {
        f->blocks = !(c->arg[2].integer & O_NONBLOCK);
        (void)fcntl(c->arg[0].integer, F_SETFL,
                    O_NONBLOCK | (c->arg[2].integer & (O_DIRECT | O_ASYNC)));
        return 0;
    }
    long result = calls_forward(c);
    if (command == F_DUPFD || command == F_DUPFD_CLOEXEC)
        return add_duplicate(result, c->arg[0].integer);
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
    return calls_forward(c);
}

static long set_socket_option(struct file *f, const struct call *c)
{
    const int level = c->arg[1].integer, option = c->arg[2].integer;
    const struct timeval *time = c->arg[3].pointer;
    if (f->kind == FILE_SOCKET)
        return 0;
    const bool is_timeout = level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO);
    long result = calls_forward(c);
    if (result == 0 && is_timeout)
        *(option == SO_RCVTIMEO ? &f->receive_timeout : &f->send_timeout) =
            clocks_duration(&(struct timespec){time->tv_sec, time->tv_usec * MICROSECOND});
    return result;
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
    if (is_stream(files_get(fd)))
        threads_wake_file_waiters();
    release(fd);
    return kernel_result(close(fd));
}

long files_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    (void)t;
    switch (c->number) {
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
        return add_duplicate(calls_forward(c), a[0].integer);
    case SYS_dup:
        return add_duplicate(calls_forward(c), a[0].integer);
    case SYS_fcntl:
        return control_descriptor(files_get(a[0].integer), c);
    case SYS_ioctl:
        return control_device(files_get(a[0].integer), c);
    case SYS_setsockopt:
        return set_socket_option(files_get(a[0].integer), c);
    case SYS_shutdown:
        threads_wake_file_waiters();
        return calls_forward(c);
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
