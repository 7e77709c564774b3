#include "runtime/control.h"

#include "base/check.h"

#include <errno.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { LENGTH_SIZE = 4, READ_SIZE = 16 << 10 };

/* Passes on each complete frame from offset *at, which moves past a frame before the call. Returns
 * false if a frame is malformed. */
static bool each_frame(const struct buf *in, size_t *at, control_handler *handle, void *ctx)
{
    while (in->len - *at >= LENGTH_SIZE) {
        size_t len = get_u32(in->base + *at);
        if (len > CONTROL_FRAME_MAX)
            return false;
        if (in->len - *at - LENGTH_SIZE < len)
            break;
        Orrery__ToNode *message = orrery__to_node__unpack(NULL, len, in->base + *at + LENGTH_SIZE);
        *at += LENGTH_SIZE + len;
        if (!message)
            return false;
        handle(ctx, message);
        orrery__to_node__free_unpacked(message, NULL);
    }
    return true;
}

/* True while the connection is worth keeping. */
static bool take_frames(struct control *c)
{
    bool fine = each_frame(&c->in, &c->taken, c->got, c->ctx);
    if (c->taken == c->in.len)
        buf_free(&c->in); /* Messages are rare. */
    else
        buf_consume(&c->in, c->taken);
    c->taken = 0;
    return fine;
}

void control_peek(const struct control *c, control_handler *handle, void *ctx)
{
    struct buf waiting = {0};
    if (c->in.len > c->taken)
        buf_append(&waiting, bytes_of(c->in.base + c->taken, c->in.len - c->taken));
    buf_reserve(&waiting, READ_SIZE);
    ssize_t n = recv(c->fd, waiting.base + waiting.len, READ_SIZE, MSG_DONTWAIT | MSG_PEEK);
    if (n > 0)
        waiting.len += (size_t)n;
    size_t at = 0;
    each_frame(&waiting, &at, handle, ctx); /* A malformed frame is reported when it is read. */
    buf_free(&waiting);
}

static void hear(struct control *c, int status)
{
    buf_reserve(&c->in, READ_SIZE);
    ssize_t n = status < 0 ? 0 : recv(c->fd, c->in.base + c->in.len, READ_SIZE, MSG_DONTWAIT);
    if (n < 0 && (errno == EAGAIN || errno == EINTR))
        return;
    loop_noticed(c->loop);
    if (n > 0)
        c->in.len += (size_t)n;
    const char *why = n <= 0 ? "its agent is gone" : "its agent sent a malformed message";
    if (n <= 0 || !take_frames(c)) {
        uv_poll_stop(&c->poll);
        c->gone(c->ctx, why);
    }
}

static void on_readable(uv_poll_t *poll, int status, int events)
{
    (void)events;
    hear(poll->data, status);
}

void control_hear(struct control *c)
{
    hear(c, 0);
}

int control_open(struct control *c)
{
    c->poll.data = c;
    int error = uv_poll_init(&c->loop->uv, &c->poll, c->fd);
    if (!error)
        error = uv_poll_start(&c->poll, UV_READABLE, on_readable);
    return error;
}

void control_close(struct control *c)
{
    uv_close((uv_handle_t *)&c->poll, NULL);
    close(c->fd);
    buf_free(&c->in);
}

void control_send(struct control *c, const Orrery__FromNode *message)
{
    struct buf frame = {0};
    size_t size = orrery__from_node__get_packed_size(message);
    put_u32(buf_extend(&frame, LENGTH_SIZE), (uint32_t)size);
    orrery__from_node__pack(message, buf_extend(&frame, size));
    size_t at = 0;
    while (at < frame.len) {
        ssize_t n = send(c->fd, frame.base + at, frame.len - at, MSG_NOSIGNAL);
        if (n > 0) {
            at += (size_t)n;
            continue;
        }
        if (n < 0 && errno != EAGAIN && errno != EINTR)
            break; /* The agent is gone, as reading will show. */
        struct pollfd p = {.fd = c->fd, .events = POLLOUT};
        poll(&p, 1, -1);
    }
    buf_free(&frame);
}
