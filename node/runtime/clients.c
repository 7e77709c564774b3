#include "runtime/clients.h"

#include "base/check.h"
#include "base/must.h"
#include "base/now.h"
#include "clients/turns.h"
#include "runtime/address.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { READ_SIZE = 256 << 10, ACCEPTS_MAX = 64, PROBE_AFTER_MS = 500 };

struct client {
    struct clients *all;
    client_id id;
    int fd;
    uv_poll_t poll;
    int events; /* That we wait for. */
    bool half;  /* Its end of input came while we did not read. */
    bool ended; /* It will say no more. */
    bool gone;  /* Closed; freed when libuv says so. */
    bool reset; /* Is to end so, in the next flush. */
    bool dirty;
    bool probed;       /* See probe_ended_clients(). */
    uint64_t ended_at; /* The value of now_awake() when `ended` was set. */
    struct client *next_dirty;
    struct client *next; /* In its bucket. */
    struct turns turns;
};

static struct client **place_of(struct clients *all, client_id id)
{
    struct client **at = &all->buckets[id % CLIENTS_BUCKETS];
    while (*at && (*at)->id != id)
        at = &(*at)->next;
    return at;
}

static void mark(struct client *c)
{
    if (c->dirty)
        return;
    c->dirty = true;
    c->next_dirty = c->all->dirty;
    c->all->dirty = c;
}

static void on_closed(uv_handle_t *handle)
{
    struct client *c = handle->data;
    turns_free(&c->turns);
    free(c);
}

static void end_client(struct client *c)
{
    struct clients *all = c->all;
    struct client **at = place_of(all, c->id);
    CHECK(*at == c && !c->gone);
    *at = c->next;
    all->n--;
    c->gone = true;
    loop_noticed(all->loop);
    uv_poll_stop(&c->poll);
    close(c->fd);
    if (!c->dirty)
        uv_close((uv_handle_t *)&c->poll, on_closed);
    all->io->disconnect(all->ctx, c->id);
}

static void on_event(uv_poll_t *poll, int status, int events);

/* Who is refused in the middle of a request is told why, and heard to its end: where a socket is
 * closed with something unread, the other end may never see what was said last. */
static bool lingers(const struct client *c)
{
    return c->turns.refused && !c->ended;
}

/* Waits for what the connection needs next. */
static void watch(struct client *c)
{
    int events = turns_wants_input(&c->turns) || lingers(c) ? UV_READABLE : UV_DISCONNECT;
    if (c->ended || (c->half && events == UV_DISCONNECT))
        events = c->probed ? UV_PRIORITIZED : 0; /* Any mask but 0 reports a reset. */
    if (turns_output(&c->turns).len > 0)
        events |= UV_WRITABLE;
    if (events == c->events)
        return;
    c->events = events;
    loop_noticed(c->all->loop);
    CHECK(uv_poll_start(&c->poll, events, on_event) == 0);
}

static void pass_with_address(struct client *c, uint64_t request, struct bytes frame)
{
    struct sockaddr_storage peer;
    socklen_t size = sizeof peer;
    char address[INET6_ADDRSTRLEN];
    struct buf whole = {0};
    buf_append(&whole, frame);
    if (getpeername(c->fd, (struct sockaddr *)&peer, &size) == 0 &&
        uv_ip_name((struct sockaddr *)&peer, address, sizeof address) == 0)
        buf_append(&whole, bytes_str(address));
    c->all->io->request(c->all->ctx, c->id, request, buf_bytes(&whole));
    buf_free(&whole);
}

/* True when something came of it: requests, or an error reply of the connection's own. */
static bool take_requests(struct client *c)
{
    struct clients *all = c->all;
    uint64_t first = c->turns.next;
    size_t output = turns_output(&c->turns).len;
    uint64_t request;
    struct bytes frame;
    while (turns_next_request(&c->turns, &request, &frame))
        if (all->language->needs_address && all->language->needs_address(frame))
            pass_with_address(c, request, frame);
        else
            all->io->request(all->ctx, c->id, request, frame);
    return c->turns.next != first || turns_output(&c->turns).len != output;
}

/* A client that has left looks like one that has only finished sending, until something is sent to
 * it. Its reply may be far off, and meanwhile its transaction keeps its locks. So it gets one byte
 * of urgent data, which a listening client never reads and a closed socket answers with a reset. */
static void probe_ended_clients(uv_timer_t *timer)
{
    struct clients *all = timer->data;
    bool any_later = false;
    for (int i = 0; i < CLIENTS_BUCKETS; i++)
        for (struct client *c = all->buckets[i]; c; c = c->next) {
            if (!c->ended || c->probed)
                continue;
            c->probed = now_awake() >= c->ended_at + PROBE_AFTER_MS * NSEC_PER_MS;
            any_later |= !c->probed;
            /* Unsent output has the same effect, and may be the rest of a reply. */
            if (c->probed && turns_output(&c->turns).len == 0) {
                (void)send(c->fd, "\n", 1, MSG_OOB | MSG_DONTWAIT | MSG_NOSIGNAL);
                watch(c);
            }
        }
    if (any_later)
        CHECK(uv_timer_start(timer, probe_ended_clients, PROBE_AFTER_MS, 0) == 0);
}

/* No more will come; what was asked is still answered. */
static void on_end_of_input(struct client *c)
{
    uv_timer_t *timer = &c->all->probe;
    c->ended_at = now_awake();
    if (!uv_is_active((uv_handle_t *)timer)) {
        CHECK(uv_timer_start(timer, probe_ended_clients, PROBE_AFTER_MS, 0) == 0);
        loop_noticed(c->all->loop);
    }
    c->turns.ending = true;
    c->ended = true;
    mark(c);
}

static void read_some(struct client *c)
{
    struct clients *all = c->all;
    if (!all->read_buffer)
        all->read_buffer = malloc(READ_SIZE);
    CHECK(all->read_buffer);
    uint8_t *room = turns_reserve_input(&c->turns, READ_SIZE);
    ssize_t n = recv(c->fd, room ? room : all->read_buffer, READ_SIZE, MSG_DONTWAIT);
    if (n < 0 && (errno == EAGAIN || errno == EINTR))
        return;
    if (n < 0) {
        end_client(c);
    } else if (n == 0) {
        on_end_of_input(c);
    } else {
        if (room)
            turns_commit_input(&c->turns, (size_t)n);
        else
            turns_feed(&c->turns, bytes_of(all->read_buffer, (size_t)n));
        take_requests(c);
        mark(c);
    }
}

static void on_event(uv_poll_t *poll, int status, int events)
{
    struct client *c = poll->data;
    if (status < 0) {
        end_client(c);
        return;
    }
    if (events & UV_DISCONNECT) {
        /* It will say no more, but may still listen: what it asked for is read once there is room
         * for the answers. If it is gone for good, sending will tell. */
        c->half = true;
        mark(c);
    }
    if (events & UV_WRITABLE)
        mark(c);
    if (events & UV_READABLE)
        read_some(c);
}

/* Sends what the socket takes. False: the connection is broken. */
static bool write_some(struct client *c)
{
    struct bytes out;
    while ((out = turns_output(&c->turns)).len > 0) {
        ssize_t n = send(c->fd, out.base, out.len, MSG_DONTWAIT | MSG_NOSIGNAL);
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            return errno == EAGAIN;
        turns_mark_sent(&c->turns, (size_t)n);
    }
    return true;
}

/* The other end hears of it at once, and gets nothing more. */
static void reset_when_closed(int fd)
{
    struct linger now = {.l_onoff = 1};
    setsockopt(fd, SOL_SOCKET, SO_LINGER, &now, sizeof now);
}

static void flush_client(struct client *c)
{
    if (c->reset) {
        reset_when_closed(c->fd);
        end_client(c);
        return;
    }
    bool done = !write_some(c) || turns_finished(&c->turns);
    if (done && (!lingers(c) || shutdown(c->fd, SHUT_WR) < 0)) {
        end_client(c);
        return;
    }
    if (turns_consume_credit(&c->turns))
        c->all->io->credit(c->all->ctx, c->id);
    if (take_requests(c)) /* Sending made room for them. */
        mark(c);
    else
        watch(c);
}

void clients_push(struct clients *all)
{
    for (struct client *c = all->dirty; c; c = c->next_dirty)
        if (!c->gone)
            write_some(c);
}

void clients_flush(struct clients *all)
{
    while (all->dirty) {
        struct client *c = all->dirty;
        all->dirty = c->next_dirty;
        c->dirty = false;
        if (c->gone) {
            loop_noticed(all->loop);
            uv_close((uv_handle_t *)&c->poll, on_closed);
            continue;
        }
        flush_client(c);
    }
}

static void turn_away(const struct clients *all, int fd)
{
    const char *why = all->language->too_many;
    ssize_t ignored = send(fd, why, strlen(why), MSG_DONTWAIT | MSG_NOSIGNAL);
    (void)ignored;
    close(fd);
}

static void welcome(struct clients *all, int fd)
{
    if (all->cut) {
        reset_when_closed(fd);
        close(fd);
        return;
    }
    if (all->n >= all->io->limit(all->ctx)) {
        turn_away(all, fd);
        return;
    }
    int on = 1;
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    struct client *c = must_alloc(1, sizeof *c);
    c->all = all;
    if (++all->newest == CLIENT_OF_OBSERVER)
        all->newest++;
    c->id = all->newest;
    c->fd = fd;
    c->poll.data = c;
    turns_init(&c->turns, all->language);
    CHECK(uv_poll_init(&all->loop->uv, &c->poll, fd) == 0);
    *place_of(all, c->id) = c;
    all->n++;
    watch(c);
}

/* Without a free descriptor the client would wait for ever, and the listener ring for ever. */
static void turn_away_with_spare(struct clients *all)
{
    close(all->spare_fd);
    int fd = accept4(all->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd >= 0)
        turn_away(all, fd);
    all->spare_fd = open("/dev/null", O_RDONLY | O_CLOEXEC);
}

static void on_connection(uv_poll_t *poll, int status, int events)
{
    (void)status;
    (void)events;
    struct clients *all = poll->data;
    loop_noticed(all->loop);
    for (int i = 0; i < ACCEPTS_MAX; i++) {
        int fd = accept4(all->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (fd < 0) {
            if (errno == EMFILE || errno == ENFILE)
                turn_away_with_spare(all);
            return;
        }
        welcome(all, fd);
    }
}

int clients_open(struct clients *all, const char *address, uint16_t port)
{
    all->fd = address_listen(address, port, &all->port);
    if (all->fd < 0)
        return all->fd;
    all->spare_fd = open("/dev/null", O_RDONLY | O_CLOEXEC);
    all->listener.data = all->probe.data = all;
    CHECK(uv_timer_init(&all->loop->uv, &all->probe) == 0);
    return uv_poll_init(&all->loop->uv, &all->listener, all->fd);
}

void clients_start(struct clients *all)
{
    CHECK(uv_poll_start(&all->listener, UV_READABLE, on_connection) == 0);
}

void clients_close(struct clients *all)
{
    for (int i = 0; i < CLIENTS_BUCKETS; i++)
        while (all->buckets[i])
            end_client(all->buckets[i]);
    clients_flush(all);
    uv_close((uv_handle_t *)&all->listener, NULL);
    uv_close((uv_handle_t *)&all->probe, NULL);
    close(all->fd);
    close(all->spare_fd);
    free(all->read_buffer);
}

void clients_reply(struct clients *all, client_id client, uint64_t request, struct bytes part,
                   bool more)
{
    struct client *c = *place_of(all, client);
    if (!c)
        return; /* Gone before its reply. */
    turns_reply(&c->turns, request, part, more);
    mark(c);
}

void clients_hang_up(struct clients *all, client_id client, uint64_t request)
{
    struct client *c = *place_of(all, client);
    if (c)
        turns_close_after(&c->turns, request);
}

void clients_reset(struct clients *all, uint64_t rest, uint64_t of)
{
    for (int i = 0; i < CLIENTS_BUCKETS; i++)
        for (struct client *c = all->buckets[i]; c; c = c->next)
            if (c->id % of == rest) {
                c->reset = true;
                mark(c);
            }
}

void clients_cut(struct clients *all, bool cut)
{
    all->cut = cut;
    if (cut)
        clients_reset(all, 0, 1);
}
