/* Tests backpressure and disconnections on a client port. */
#include "unit/support/unit.h"

#include "clients/turns.h"
#include "codec/big_endian.h"
#include "codec/kafka.h"
#include "runtime/clients.h"

#include <arpa/inet.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { ASKED = 100, ROUNDS = 20, REQUEST = 12, ANSWER = KAFKA_FETCHED_MAX };

struct port {
    struct loop loop;
    struct clients clients;
    pthread_t thread;
    uint32_t taken[3]; /* The number of requests handled, indexed by client. */
};

/* Holds the first client's fetches until the second client sends a request. */
static void handle_request(void *ctx, client_id client, uint64_t request, struct bytes frame)
{
    static uint8_t answer[ANSWER];
    struct port *p = ctx;
    (void)frame;
    p->taken[client]++;
    if (client == 1)
        return;
    for (uint64_t i = 1; p->taken[2] == 1 && i <= p->taken[1]; i++)
        clients_reply(&p->clients, 1, i, bytes_of(answer, sizeof answer), false);
    clients_reply(&p->clients, client, request, bytes_of(answer, sizeof answer), false);
}

static void ignore_client(void *ctx, client_id client)
{
    (void)ctx, (void)client;
}

static uint32_t max_clients(void *ctx)
{
    (void)ctx;
    return CLIENTS_DEFAULT_MAX;
}

static void flush(void *ctx)
{
    clients_flush(&((struct port *)ctx)->clients);
}

static void *run_loop(void *ctx)
{
    loop_run(&((struct port *)ctx)->loop);
    return NULL;
}

static int connect_client(const struct port *p)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(p->clients.port)};
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    struct timeval patience = {.tv_sec = 60};
    assert_true(fd >= 0);
    assert_int_equal(connect(fd, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience), 0);
    return fd;
}

static void send_fetches(int fd, int times)
{
    uint8_t fetch[REQUEST] = {0};
    put_big_endian(fetch, 4, REQUEST - 4);
    put_big_endian(fetch + 4, 2, KAFKA_FETCH);
    for (int i = 0; i < times; i++)
        assert_int_equal(send(fd, fetch, sizeof fetch, MSG_NOSIGNAL), sizeof fetch);
}

static void a_client_that_never_reads_does_not_block_others(void **state)
{
    static const struct clients_io io = {handle_request, ignore_client, ignore_client, max_clients};
    static struct port p;
    static uint8_t heard[ANSWER];
    (void)state;
    assert_int_equal(loop_init(&p.loop, flush, &p), 0);
    p.clients.loop = &p.loop;
    p.clients.language = language_lookup(CLIENTS_KAFKA);
    p.clients.io = &io;
    p.clients.ctx = &p;
    assert_int_equal(clients_open(&p.clients, "127.0.0.1", 0), 0);
    clients_start(&p.clients);
    int silent = connect_client(&p);
    send_fetches(silent, ASKED); /* All requests arrive before the loop starts. */
    assert_int_equal(pthread_create(&p.thread, NULL, run_loop, &p), 0);
    int other = connect_client(&p);
    for (int i = 0; i < ROUNDS; i++) {
        send_fetches(other, 1);
        assert_int_equal(recv(other, heard, ANSWER, MSG_WAITALL), ANSWER);
    }
    loop_enter(&p.loop);
    loop_stop(&p.loop);
    loop_leave(&p.loop);
    assert_int_equal(pthread_join(p.thread, NULL), 0);
    assert_int_equal(p.taken[2], ROUNDS);
    /* The socket buffer absorbs some replies, which lets a few more requests through. */
    assert_in_range(p.taken[1], 1, 2 * TURNS_OWED_MAX / ANSWER);
    clients_close(&p.clients);
    loop_close(&p.loop);
    close(silent);
    close(other);
}

static void hold_request(void *ctx, client_id client, uint64_t request, struct bytes frame)
{
    (void)ctx, (void)client, (void)request, (void)frame;
}

static void stop_after_second_client(void *ctx, client_id client)
{
    struct port *p = ctx;
    if (client != 2)
        return;
    clients_reply(&p->clients, 1, 1, bytes_str("reply"), false);
    clients_push(&p->clients);
    loop_stop(&p->loop);
}

static void a_waiting_client_is_gone_only_if_it_has_closed_both_directions(void **state)
{
    static const struct clients_io io = {hold_request, ignore_client, stop_after_second_client,
                                         max_clients};
    static struct port p;
    char heard[8] = "";
    (void)state;
    assert_int_equal(loop_init(&p.loop, flush, &p), 0);
    p.clients = (struct clients){
        .loop = &p.loop, .language = language_lookup(CLIENTS_KAFKA), .io = &io, .ctx = &p};
    assert_int_equal(clients_open(&p.clients, "127.0.0.1", 0), 0);
    clients_start(&p.clients);
    int listening = connect_client(&p), gone = connect_client(&p);
    send_fetches(listening, 1);
    send_fetches(gone, 1);
    assert_int_equal(shutdown(listening, SHUT_WR), 0);
    close(gone);
    assert_int_equal(pthread_create(&p.thread, NULL, run_loop, &p), 0);
    assert_int_equal(recv(listening, heard, sizeof heard - 1, 0), strlen("reply"));
    assert_string_equal(heard, "reply");
    assert_int_equal(pthread_join(p.thread, NULL), 0);
    clients_close(&p.clients);
    loop_close(&p.loop);
    close(listening);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_client_that_never_reads_does_not_block_others),
        cmocka_unit_test(a_waiting_client_is_gone_only_if_it_has_closed_both_directions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
