/* Reading and writing. The kernel never blocks on a stream, so it may move only a part of what a
 * blocking call would move. The thread remembers how much that was, and its later attempts move
 * the rest. */
#include "calls.h"
#include "files.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

/* The arguments of any call that reads or writes. */
struct transfer {
    int fd, flags;
    bool reads, needs_socket;
    struct iovec single;
    const struct iovec *parts;
    size_t n_parts;
};

static void describe(const struct call *c, struct transfer *x)
{
    const long n = c->number;
    *x = (struct transfer){
        .fd = c->arg[0].integer,
        .reads = n == SYS_read || n == SYS_readv || n == SYS_recvfrom || n == SYS_recvmsg,
        .needs_socket = n != SYS_read && n != SYS_readv && n != SYS_write && n != SYS_writev,
        .single = {c->arg[1].pointer, c->arg[2].size},
        .parts = &x->single,
        .n_parts = 1};
    if (n == SYS_readv || n == SYS_writev) {
        x->parts = c->arg[1].pointer;
        x->n_parts = c->arg[2].integer > 0 ? (size_t)c->arg[2].integer : 0;
    } else if (n == SYS_recvmsg || n == SYS_sendmsg) {
        const struct msghdr *message = c->arg[1].pointer;
        x->parts = message->msg_iov;
        x->n_parts = message->msg_iovlen;
        x->flags = c->arg[2].integer;
    } else if (x->needs_socket) {
        x->flags = c->arg[3].integer;
    }
}

static void write_emulated(const struct file *f, struct iovec part)
{
    struct thread *named = f->kind == FILE_THREAD_NAME ? thread_find(f->thread_id) : NULL;
    if (named)
        (void)snprintf(named->name, sizeof named->name, "%.*s", (int)part.iov_len,
                       (char *)part.iov_base);
    else if (f->kind == FILE_LOG || f->kind == FILE_OUTPUT)
        steps_write(f->kind == FILE_LOG ? STDERR_FILENO : STDOUT_FILENO, part.iov_base,
                    part.iov_len);
}

/* Reads or writes one of the files that the launcher implements itself. */
static long transfer_emulated(struct thread *t, const struct file *f, const struct transfer *x)
{
    size_t total = 0;
    if (x->needs_socket)
        return -ENOTSOCK;
    if (x->reads && f->kind != FILE_RANDOM)
        return -EBADF;
    for (size_t i = 0; i < x->n_parts; total += x->parts[i++].iov_len) {
        if (x->reads)
            world_fill_random(x->parts[i].iov_base, x->parts[i].iov_len);
        else
            write_emulated(f, x->parts[i]);
    }
    if (f->kind == FILE_OUTPUT)
        t->polls = 0;
    return (long)total;
}

/* Forwards the call, and follows the descriptors that its message carries. */
static long move_once(const struct call *c)
{
    const long result = calls_forward(c);
    if (result < 0 || (c->number != SYS_sendmsg && c->number != SYS_recvmsg))
        return result;
    struct msghdr *message = c->arg[1].pointer;
    for (struct cmsghdr *h = CMSG_FIRSTHDR(message); h; h = CMSG_NXTHDR(message, h)) {
        const bool has_descriptors = h->cmsg_level == SOL_SOCKET && h->cmsg_type == SCM_RIGHTS;
        for (size_t at = 0; has_descriptors && CMSG_LEN(at) < h->cmsg_len; at += sizeof(int)) {
            int fd;
            memcpy(&fd, CMSG_DATA(h) + at, sizeof fd);
            (c->number == SYS_sendmsg ? files_note_sent : files_add_received)(fd);
        }
    }
    return result;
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

/* Returns the rest of the part that holds the byte at `offset`. It is empty after the last part. */
static struct iovec find_rest(const struct transfer *x, size_t offset)
{
    for (size_t i = 0; i < x->n_parts; offset -= x->parts[i++].iov_len)
        if (offset < x->parts[i].iov_len)
            return (struct iovec){(char *)x->parts[i].iov_base + offset,
                                  x->parts[i].iov_len - offset};
    return (struct iovec){0};
}

static bool must_move_everything(const struct transfer *x)
{
    int type = 0;
    if (!x->reads)
        return true;
    return x->flags & MSG_WAITALL && !(x->flags & MSG_PEEK) &&
           getsockopt(x->fd, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type}) == 0 &&
           type == SOCK_STREAM;
}

/* Returns -EAGAIN until everything has been moved, or until the stream has ended. */
static long move_everything(struct thread *t, const struct transfer *x, const struct call *c)
{
    for (;;) {
        struct iovec rest = find_rest(x, t->transferred);
        if (t->transferred > 0 && rest.iov_len == 0)
            return (long)t->transferred;
        long moved = t->transferred == 0 ? move_once(c)
                                         : kernel_result(x->reads ? readv(x->fd, &rest, 1)
                                                                  : writev(x->fd, &rest, 1));
        if (moved <= 0)
            return moved == -EAGAIN || t->transferred == 0 ? moved : (long)t->transferred;
        t->transferred += (size_t)moved;
        threads_wake_file_waiters();
    }
}

/* The launcher ignores SIGPIPE, so only the kernel's result shows that the program would get it.
 * A datagram socket sends no signal. */
static void signal_broken_pipe(struct thread *t, const struct transfer *x)
{
    int type = SOCK_STREAM;
    (void)getsockopt(x->fd, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type});
    if (type == SOCK_STREAM && !(x->flags & MSG_NOSIGNAL))
        (void)signals_send(t, SIGPIPE, SI_USER);
}

/* After shutdown(), a datagram socket reports its end only to a blocking call. */
static bool is_shut_down(int fd)
{
    struct pollfd socket = {.fd = fd, .events = POLLRDHUP};
    return poll(&socket, 1, 0) > 0 && socket.revents & POLLRDHUP;
}

static long transfer(struct thread *t, const struct call *c)
{
    struct transfer x;
    describe(c, &x);
    const struct file *f = files_get(x.fd);
    if (f->begins_lines)
        steps_end_log_line();
    if (f->kind == FILE_OUTPUT || f->kind == FILE_LOG || f->kind == FILE_RANDOM ||
        f->kind == FILE_THREAD_NAME)
        return transfer_emulated(t, f, &x);
    if (f->kind == FILE_SOCKET)
        steps_refuse("it opens a socket");
    if (f->is_timer && !x.reads && !x.needs_socket)
        return -EINVAL;
    const bool is_input = f->kind == FILE_INPUT, blocks = f->blocks && !(x.flags & MSG_DONTWAIT);
    const bool whole = f->kind == FILE_STREAM && blocks && must_move_everything(&x);
    long result = is_input ? read_input(c) : whole ? move_everything(t, &x, c) : move_once(c);
    if (result == -EAGAIN && x.reads && blocks && f->kind == FILE_STREAM && is_shut_down(x.fd))
        return (long)t->transferred;
    if (result == -EAGAIN) {
        const int64_t timeout = x.reads ? f->receive_timeout : f->send_timeout;
        t->in_transfer = true;
        return thread_wait(t, is_input ? WAIT_INPUT : WAIT_FILE,
                           !blocks   ? 0
                           : timeout ? timeout
                                     : NEVER,
                           t->transferred ? (long)t->transferred : -EAGAIN);
    }
    if (result == -EPIPE)
        signal_broken_pipe(t, &x);
    /* An empty datagram changes a stream too. */
    const bool changed = result > 0 || (result == 0 && !is_input);
    if (changed && (is_input ? steps_input_was_read((size_t)result) : f->kind == FILE_STREAM))
        threads_wake_file_waiters();
    return result;
}

long transfers_call(struct thread *t, const struct call *c)
{
    static const short numbers[] = {SYS_read,     SYS_write,  SYS_readv,   SYS_writev,
                                    SYS_recvfrom, SYS_sendto, SYS_recvmsg, SYS_sendmsg};
    return calls_list_has(numbers, sizeof numbers / sizeof *numbers, c) ? transfer(t, c)
                                                                        : CALL_UNKNOWN;
}
