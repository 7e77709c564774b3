#include "unit/support/unit.h"

#include "runtime/streams.h"

#include <arpa/inet.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { DEADLINE_TURNS = 30000 };

struct world {
    struct loop loop;
    struct streams streams;
    nsec now; /* The test advances this clock by hand. */
    unsigned up, silent, reset, dropped;
};

static nsec get_time(void *ctx)
{
    return ((struct world *)ctx)->now;
}

static void ignore_frame(void *ctx, node_id from, struct bytes frame)
{
    (void)ctx;
    (void)from;
    (void)frame;
}

static void on_link_change(void *ctx, node_id peer, bool up, enum link_reason reason)
{
    struct world *w = ctx;
    assert_int_equal(peer, 2);
    w->up += up;
    w->silent += !up && reason == LINK_SILENT;
    w->reset += !up && reason == LINK_RESET;
}

static void on_drop(void *ctx, node_id from, node_id to, uint64_t event, size_t size,
                    Orrery__DropReason reason)
{
    (void)from;
    (void)to;
    (void)event;
    (void)size;
    assert_true(reason == ORRERY__DROP_REASON__DROP_NO_LINK ||
                reason == ORRERY__DROP_REASON__DROP_QUEUE);
    ((struct world *)ctx)->dropped++;
}

static const struct streams_io io = {get_time, ignore_frame, on_link_change, on_drop};

static void flush(void *ctx)
{
    (void)ctx;
}

static int connect_socket(uint16_t port)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(port)};
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(connect(fd, (struct sockaddr *)&at, sizeof at), 0);
    return fd;
}

/* When the accept queue is full, new connections hang as if their packets were lost. */
static int listen_with_full_backlog(uint16_t *port, int *only)
{
    struct sockaddr_in at = {.sin_family = AF_INET};
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(fd, 0), 0);
    *port = address_port_of(fd);
    *only = connect_socket(*port);
    return fd;
}

static void open_streams(struct world *w)
{
    assert_int_equal(loop_init(&w->loop, flush, w), 0);
    w->streams.loop = &w->loop;
    w->streams.self = 1;
    w->streams.boot = 1;
    w->streams.io = &io;
    w->streams.ctx = w;
    assert_int_equal(streams_open(&w->streams, "127.0.0.1", 0), 0);
}

static void wait_until_up(struct world *w, unsigned times)
{
    for (int i = 0; w->up < times && i < DEADLINE_TURNS; i++) {
        uv_run(&w->loop.uv, UV_RUN_NOWAIT);
        poll(NULL, 0, 1);
    }
    assert_int_equal(w->up, times);
}

static void connecting_to_a_silent_peer_is_retried(void **state)
{
    (void)state;
    struct world w = {.now = NSEC_PER_S};
    open_streams(&w);
    uint16_t port;
    int only;
    int deaf = listen_with_full_backlog(&port, &only);
    union address peer;
    assert_true(address_parse(&peer, "127.0.0.1", port));

    streams_send(&w.streams, 2, &peer, bytes_str("hello"), 1);
    streams_flush(&w.streams);
    for (int tries = 1; tries <= 10; tries++) {
        uv_run(&w.loop.uv, UV_RUN_NOWAIT);
        assert_int_equal(w.up, 0);
        assert_true(streams_deadline(&w.streams) <= w.now + STREAM_RETRY_MAX);
        w.now = streams_deadline(&w.streams);
        if (tries == 10) /* The peer starts accepting connections again. */
            close(accept(deaf, NULL, NULL));
        streams_due(&w.streams, w.now);
    }
    wait_until_up(&w, 1);
    assert_int_equal(w.silent, 1); /* The outage is reported only once. */
    assert_int_equal(w.dropped, 1);
    close(only);
    close(deaf);
    streams_close(&w.streams);
    loop_close(&w.loop);
}

/* A restarted Raft follower deposes the leader unless it hears from it within 150 ms. */
static void a_peer_that_was_down_for_long_is_retried_quickly(void **state)
{
    (void)state;
    struct world w = {.now = NSEC_PER_S};
    open_streams(&w);
    union address peer;
    socklen_t size = sizeof(struct sockaddr_in);
    int refusing = socket(AF_INET, SOCK_STREAM, 0); /* It is bound, but does not listen. */
    assert_true(address_parse(&peer, "127.0.0.1", 0));
    assert_int_equal(bind(refusing, (struct sockaddr *)&peer, size), 0);
    assert_int_equal(getsockname(refusing, (struct sockaddr *)&peer, &size), 0);

    for (unsigned tries = 1; tries <= 10; tries++) {
        streams_send(&w.streams, 2, &peer, bytes_str("hello"), 1);
        streams_flush(&w.streams);
        streams_due(&w.streams, w.now);
        while (w.dropped < tries)
            uv_run(&w.loop.uv, UV_RUN_ONCE);
        assert_true(streams_deadline(&w.streams) <= w.now + 100 * NSEC_PER_MS);
        w.now = streams_deadline(&w.streams);
    }
    close(refusing);
    streams_close(&w.streams);
    loop_close(&w.loop);
}

/* The peer never reads, so the send queue grows until the stream resets and reconnects. */
static void a_full_queue_resets_the_stream(void **state)
{
    (void)state;
    static uint8_t large[1 << 20];
    struct world w = {.now = NSEC_PER_S};
    open_streams(&w);
    struct sockaddr_in at = {.sin_family = AF_INET};
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int slow = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(slow, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(slow, 8), 0);
    union address peer;
    assert_true(address_parse(&peer, "127.0.0.1", address_port_of(slow)));
    streams_send(&w.streams, 2, &peer, bytes_str("hello"), 1);
    streams_flush(&w.streams);
    wait_until_up(&w, 1);
    for (int i = 0; w.reset == 0 && i < 64; i++) {
        streams_send(&w.streams, 2, &peer, bytes_of(large, sizeof large), 2);
        streams_flush(&w.streams);
    }
    assert_int_equal(w.reset, 1);
    assert_true(w.dropped > 0);
    w.now = streams_deadline(&w.streams);
    streams_due(&w.streams, w.now);
    wait_until_up(&w, 2);
    close(slow);
    streams_close(&w.streams);
    loop_close(&w.loop);
}

struct hearer {
    struct streams streams;
    uint32_t frames;
};

static size_t expected_frame_size(uint32_t frame)
{
    return 4 + (frame * 7919) % 300000;
}

static void check_frame(void *ctx, node_id from, struct bytes frame)
{
    struct hearer *h = ctx;
    assert_int_equal(from, 1);
    assert_int_equal(frame.len, expected_frame_size(h->frames));
    assert_int_equal(get_u32(frame.base), h->frames);
    assert_int_equal(get_u32(frame.base + frame.len - 4), frame.len > 8 ? ~h->frames : h->frames);
    h->frames++;
}

static void ignore_link_change(void *ctx, node_id peer, bool up, enum link_reason reason)
{
    (void)ctx;
    (void)peer;
    (void)up;
    (void)reason;
}

static void wait_for_frames(struct world *w, const struct hearer *h, uint32_t frames)
{
    for (int i = 0; h->frames < frames && i < DEADLINE_TURNS; i++) {
        uv_run(&w->loop.uv, UV_RUN_NOWAIT);
        poll(NULL, 0, h->frames < frames ? 1 : 0);
    }
    assert_true(h->frames >= frames);
}

/* Frames may be written immediately, written in part, or queued. */
static void small_and_large_frames_arrive_in_order(void **state)
{
    /* A larger backlog could exceed STREAM_QUEUE_MAX, which resets the stream by design. */
    enum { FRAMES = 400, BACKLOG_MAX = 10 };
    (void)state;
    static uint8_t bytes[300004];
    struct world w = {.now = NSEC_PER_S};
    static const struct streams_io hears = {get_time, check_frame, ignore_link_change, on_drop};
    struct hearer other = {.streams = {.loop = &w.loop, .self = 2, .boot = 1, .io = &hears}};
    other.streams.ctx = &other;
    open_streams(&w);
    assert_int_equal(streams_open(&other.streams, "127.0.0.1", 0), 0);
    streams_start(&other.streams);
    union address peer;
    assert_true(address_parse(&peer, "127.0.0.1", other.streams.port));
    for (uint32_t i = 0; i < FRAMES; i++) {
        size_t n = expected_frame_size(i);
        put_u32(bytes + n - 4, n > 8 ? ~i : i);
        put_u32(bytes, i);
        streams_send(&w.streams, 2, &peer, bytes_of(bytes, n), i);
        if (i == 0 || i % 3 > 0)
            streams_flush(&w.streams);
        if (i == 0)
            wait_until_up(&w, 1);
        if (i % 5 == 0)
            uv_run(&w.loop.uv, UV_RUN_NOWAIT);
        if (i >= BACKLOG_MAX)
            wait_for_frames(&w, &other, i - BACKLOG_MAX);
    }
    streams_flush(&w.streams);
    wait_for_frames(&w, &other, FRAMES);
    assert_int_equal(other.frames, FRAMES);
    assert_int_equal(w.dropped + w.reset, 0);
    streams_close(&w.streams);
    streams_close(&other.streams);
    loop_close(&w.loop);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(connecting_to_a_silent_peer_is_retried),
        cmocka_unit_test(a_peer_that_was_down_for_long_is_retried_quickly),
        cmocka_unit_test(a_full_queue_resets_the_stream),
        cmocka_unit_test(small_and_large_frames_arrive_in_order),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
