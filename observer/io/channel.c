#include "io/channel.h"

#include "base/check.h"
#include "base/must.h"
#include "cluster/frame.h"
#include "io/reading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>
#include <uv.h>

struct channel {
    uv_pipe_t pipe;
    uv_timer_t patience; /* With one that does not read, at the end. */
    int handles;
    const struct channel_ops *ops; /* NULL: nobody listens any more. */
    void *ctx;
    void (*closed)(void *ctx);
    size_t max;
    struct buf in;
    bool listening;
    bool handing_on;
};

static void handle_closed(uv_handle_t *handle)
{
    struct channel *c = handle->data;
    if (--c->handles > 0)
        return;
    if (c->closed)
        c->closed(c->ctx);
    buf_free(&c->in);
    free(c);
}

static void close_handle(uv_handle_t *handle)
{
    if (!uv_is_closing(handle))
        uv_close(handle, handle_closed);
}

static void close_all(struct channel *c)
{
    close_handle((uv_handle_t *)&c->pipe);
    if (c->handles == 2)
        close_handle((uv_handle_t *)&c->patience);
}

void channel_close(struct channel *c, void (*closed)(void *ctx))
{
    c->ops = NULL;
    c->closed = closed;
    close_all(c);
}

static void patience_over(uv_timer_t *timer)
{
    close_all(timer->data);
}

static void shut(uv_shutdown_t *request, int status)
{
    (void)status;
    close_all(request->data);
    free(request);
}

void channel_finish(struct channel *c, uint64_t within_ms, void (*closed)(void *ctx))
{
    uv_shutdown_t *request = must_alloc(1, sizeof *request);
    c->ops = NULL;
    c->closed = closed;
    CHECK(uv_timer_init(c->pipe.loop, &c->patience) == 0);
    c->patience.data = c;
    c->handles++;
    CHECK(uv_timer_start(&c->patience, patience_over, within_ms, 0) == 0);
    request->data = c;
    if (uv_shutdown(request, (uv_stream_t *)&c->pipe, shut) != 0) {
        free(request);
        close_all(c);
    }
}

/* --- from the other side --- */

/* Whole messages, as long as somebody listens. False: it does not speak in frames. */
static bool hand_on(struct channel *c)
{
    struct bytes message;
    size_t size, used = 0;
    int got = 0;
    if (c->handing_on || c->in.len == 0)
        return true; /* From inside the one below goes on. */
    c->handing_on = true;
    while (c->ops && c->listening &&
           (got = frame_next(bytes_of(c->in.base + used, c->in.len - used), c->max, &message,
                             &size)) > 0) {
        used += size;
        c->ops->heard(c->ctx, message);
    }
    c->handing_on = false;
    buf_consume(&c->in, used);
    return got >= 0;
}

static void heard(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
    struct channel *c = stream->data;
    if (n > 0)
        buf_append(&c->in, bytes_of(buf->base, (size_t)n));
    if ((!hand_on(c) || n < 0) && c->ops)
        c->ops->over(c->ctx);
}

void channel_listen(struct channel *c, bool on)
{
    if (on == c->listening || !c->ops)
        return;
    c->listening = on;
    if (!on) {
        uv_read_stop((uv_stream_t *)&c->pipe);
        return;
    }
    CHECK(uv_read_start((uv_stream_t *)&c->pipe, reading_buffer, heard) == 0);
    if (!hand_on(c) && c->ops)
        c->ops->over(c->ctx);
}

void channel_use(struct channel *c, size_t max, const struct channel_ops *ops, void *ctx)
{
    c->max = max;
    c->ops = ops;
    c->ctx = ctx;
    channel_listen(c, true);
}

/* --- to the other side --- */

struct sent {
    uv_write_t request;
    struct buf message;
    uint8_t header[FRAME_HEADER];
};

/* Where it fails, the other side has hung up: that is heard, too. */
static void wrote(uv_write_t *request, int status)
{
    struct sent *sent = (struct sent *)request;
    struct channel *c = request->data;
    buf_free(&sent->message);
    free(sent);
    if (status == 0 && c->ops && c->ops->taken)
        c->ops->taken(c->ctx);
}

void channel_send(struct channel *c, struct buf *message)
{
    struct sent *sent = must_alloc(1, sizeof *sent);
    CHECK(message->len <= UINT32_MAX);
    sent->message = *message;
    sent->request.data = c;
    put_u32(sent->header, (uint32_t)message->len);
    const uv_buf_t out[2] = {uv_buf_init((char *)sent->header, sizeof sent->header),
                             uv_buf_init((char *)message->base, (unsigned)message->len)};
    if (uv_write(&sent->request, (uv_stream_t *)&c->pipe, out, 2, wrote) != 0) {
        buf_free(&sent->message);
        free(sent);
    }
}

size_t channel_waiting(const struct channel *c)
{
    return uv_stream_get_write_queue_size((const uv_stream_t *)&c->pipe);
}

/* --- beginning one --- */

static struct channel *channel_new(uv_loop_t *loop)
{
    struct channel *c = must_alloc(1, sizeof *c);
    CHECK(uv_pipe_init(loop, &c->pipe, 0) == 0);
    c->pipe.data = c;
    c->handles = 1;
    return c;
}

struct channel *channel_open(uv_loop_t *loop, int fd)
{
    struct channel *c = channel_new(loop);
    CHECK(uv_pipe_open(&c->pipe, fd) == 0);
    return c;
}

/* --- who may come --- */

struct listener {
    uv_pipe_t pipe;
    char *path;
    void (*came)(void *ctx, struct channel *c);
    void (*closed)(void *ctx);
    void *ctx;
};

static bool is_friend(const uv_pipe_t *pipe)
{
    uv_os_fd_t fd;
    struct ucred peer;
    socklen_t size = sizeof peer;
    return uv_fileno((const uv_handle_t *)pipe, &fd) == 0 &&
           getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 &&
           (peer.uid == geteuid() || peer.uid == 0);
}

static void somebody(uv_stream_t *stream, int status)
{
    struct listener *l = stream->data;
    if (status < 0)
        return;
    struct channel *c = channel_new(stream->loop);
    if (uv_accept(stream, (uv_stream_t *)&c->pipe) == 0 && is_friend(&c->pipe))
        l->came(l->ctx, c);
    else
        channel_close(c, NULL);
}

static void listener_closed(uv_handle_t *handle)
{
    struct listener *l = handle->data;
    if (l->closed)
        l->closed(l->ctx);
    free(l->path);
    free(l);
}

/* Bound under a passing name first: a socket that is there and does not listen yet looks like that
 * of a dead process. */
static bool begin_listening(struct listener *l, bool *taken, char *why, size_t why_size)
{
    char passing[sizeof((struct sockaddr_un *)0)->sun_path];
    const char *slash = strrchr(l->path, '/');
    snprintf(passing, sizeof passing, "%.*s/.%d", (int)(slash - l->path), l->path, (int)getpid());
    unlink(passing);
    mode_t before = umask(077);
    int error = uv_pipe_bind(&l->pipe, passing);
    umask(before);
    if (error == 0)
        error = uv_listen((uv_stream_t *)&l->pipe, 32, somebody);
    bool there = error == 0 && link(passing, l->path) == 0;
    unlink(passing);
    *taken = error == 0 && !there;
    if (!there)
        snprintf(why, why_size, "cannot listen at %s: %s", l->path,
                 error ? uv_strerror(error) : "the name is already in use");
    return there;
}

struct listener *listener_open(uv_loop_t *loop, const char *path,
                               void (*came)(void *ctx, struct channel *c), void *ctx, char *why,
                               size_t why_size, bool *taken)
{
    struct listener *l = must_alloc(1, sizeof *l);
    l->path = must_copy(path);
    l->came = came;
    l->ctx = ctx;
    CHECK(uv_pipe_init(loop, &l->pipe, 0) == 0);
    l->pipe.data = l;
    if (begin_listening(l, taken, why, why_size))
        return l;
    uv_close((uv_handle_t *)&l->pipe, listener_closed);
    return NULL;
}

void listener_close(struct listener *l, void (*closed)(void *ctx))
{
    l->closed = closed;
    unlink(l->path);
    uv_close((uv_handle_t *)&l->pipe, listener_closed);
}
