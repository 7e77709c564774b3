/* A host with a user's program: names, latency, logging, labels and re-execution. */
#include "unit/support/unit.h"

#include "base/roster.h"
#include "base/wire.h"
#include "cluster/program.h"
#include "core/kind.h"
#include "core/registry.h"
#include "core/rerun.h"
#include "runtime/filter.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { EVENTS_MAX = 4096 };

struct run {
    struct host *host;
    struct buf events[EVENTS_MAX];
    size_t n;
    uint64_t sent; /* A digest of each message's logical time and latency. */
    nsec least, most, sum;
    const char *kind;
};

static const struct moment at = {NSEC_PER_S, 0};
static const char gossip[] = "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"type\":\"gossip\"}}";

static void on_event(void *ctx, struct bytes event)
{
    struct run *r = ctx;
    assert_true(r->n < EVENTS_MAX);
    buf_append(&r->events[r->n++], event);
}

static void on_send(void *ctx, node_id to, enum transport t, struct bytes frame, uint64_t event)
{
    struct run *r = ctx;
    nsec latency = host_latency(r->host);
    (void)to;
    (void)t;
    r->sent = (r->sent * 31 + latency) * 31 + wire_number(buf_bytes(&r->events[event - 1]), 4);
    r->least = latency < r->least ? latency : r->least;
    r->most = latency > r->most ? latency : r->most;
    r->sum += latency;
    r->kind = frame_kind(r->host, frame);
}

static void on_feed(void *ctx, struct bytes line)
{
    (void)ctx;
    (void)line;
}

static struct run *run_new(const char *distribution)
{
    static const struct host_io io = {.event = on_event, .send = on_send, .feed = on_feed};
    Orrery__KeyValue mean = ORRERY__KEY_VALUE__INIT, shape = ORRERY__KEY_VALUE__INIT;
    mean.key = "latency_ms";
    mean.value = "100";
    shape.key = "latency_distribution";
    shape.value = (char *)distribution;
    struct host_instance instance = {.number = 1,
                                     .ops = registry_find("external"),
                                     .settings = (const Orrery__KeyValue *[]){&mean, &shape},
                                     .n_settings = 2};
    struct host_config config = {.self = 1,
                                 .name = "n1",
                                 .boot = 1,
                                 .seed = 7,
                                 .members = (const node_id[]){1, 2},
                                 .n_members = 2,
                                 .instances = &instance,
                                 .n_instances = 1};
    char why[200];
    struct run *r = test_calloc(1, sizeof *r);
    r->least = NSEC_NEVER;
    r->host = host_new(&config, &io, r, why, sizeof why);
    host_begin(r->host, at);
    host_start(r->host, at);
    return r;
}

static void run_free(struct run *r)
{
    host_free(r->host);
    for (size_t i = 0; i < r->n; i++)
        buf_free(&r->events[i]);
    test_free(r);
}

static void write_line(struct run *r, const char *line)
{
    host_program(r->host, at, &(struct program_output){.text = bytes_str(line)});
}

static void names_map_to_lanes_and_back(void **state)
{
    const char *const settings[] = {"", "n0", "a,n1,cat"};
    char name[ROSTER_NAME_SIZE], why[200];
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        struct roster r = roster_parse(3, settings[i]);
        assert_true(roster_accept(settings[i], why, sizeof why));
        for (uint32_t lane = 1; lane <= 3; lane++)
            assert_int_equal(roster_lane(&r, bytes_str(roster_name(&r, lane, name))), lane);
        assert_int_equal(roster_lane(&r, bytes_str("c12")), 4);
        assert_int_equal(roster_lane(&r, bytes_str("seq-kv")), 5);
        assert_int_equal(roster_lane(&r, bytes_str("n3")), i == 0 ? 3 : 0);
        assert_int_equal(roster_lane(&r, bytes_str("n01")), 0);
    }
    const char *const bad[] = {"a,a", "a,,b", "c1", "disk", "lin-kv", "a\"b", "../x"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_false(roster_accept(bad[i], why, sizeof why));
}

static void latency_follows_its_distribution(void **state)
{
    static const struct {
        const char *name;
        nsec least_below, most_from, most_to;
    } cases[] = {
        {"constant", 101, 100, 100}, {"uniform", 5, 195, 199}, {"exponential", 5, 400, 2000}};
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        struct run *r = run_new(cases[i].name);
        for (int k = 0; k < 1000; k++)
            write_line(r, gossip);
        assert_in_range(r->sum / 1000 / NSEC_PER_MS, 90, 110);
        assert_true(r->least / NSEC_PER_MS < cases[i].least_below);
        assert_in_range(r->most / NSEC_PER_MS, cases[i].most_from, cases[i].most_to);
        assert_string_equal(r->kind, "gossip");
        write_line(r, "{\"src\":\"n1\",\"dest\":\"c1\",\"body\":{}}");
        assert_int_equal(r->least, 0); /* Clients have no latency. */
        run_free(r);
    }
}

static struct bytes recorded(void *ctx, uint64_t seq)
{
    const struct run *r = ctx;
    return seq <= r->n ? buf_bytes(&r->events[seq - 1]) : bytes_of(NULL, 0);
}

static void logging_changes_nothing_and_a_rerun_needs_no_program(void **state)
{
    struct run *quiet = run_new("uniform"), *chatty = run_new("uniform");
    (void)state;
    for (int i = 0; i < 20; i++) {
        host_program_log(chatty->host, at, bytes_str("text\n@state [1]\n@event {}\n@event ?\nha"));
        write_line(quiet, gossip);
        write_line(chatty, gossip);
    }
    assert_int_equal(quiet->sent, chatty->sent);
    assert_true(chatty->n > quiet->n + 100);
    host_program(chatty->host, at, &(struct program_output){.kind = OUTPUT_EXIT, .code = 1});
    char why[200] = "";
    struct rerun *again =
        rerun_new(&(struct rerun_life){.event = recorded, .ctx = chatty}, why, sizeof why);
    assert_int_equal(rerun_run(again, 0, why, sizeof why), 0);
    assert_int_equal(rerun_at(again), chatty->n);
    rerun_free(again);
    run_free(quiet);
    run_free(chatty);
}

static void on_pass(void *ctx, node_id to, enum transport t, struct bytes frame, uint64_t event)
{
    (void)t;
    (void)frame;
    (void)event;
    ((unsigned *)ctx)[to]++;
}

static void latency_survives_healing_and_faults_spare_the_clients(void **state)
{
    static const struct filter_io io = {.pass = on_pass};
    unsigned passed[5] = {0};
    struct filter f;
    (void)state;
    filter_init(&f, 1, 1, &io, passed);
    f.spared_from = 3;
    Orrery__LinkFault everywhere = ORRERY__LINK_FAULT__INIT;
    everywhere.has_delay_ns = true;
    everywhere.delay_ns = 5000;
    filter_fault(&f, 0, &everywhere);
    filter_send_slowly(&f, 0, 100, 2, TRANSPORT_DATAGRAM, bytes_str("x"), 1);
    filter_send(&f, 0, 3, TRANSPORT_DATAGRAM, bytes_str("x"), 2);
    assert_int_equal(passed[3], 1);
    assert_int_equal(filter_deadline(&f), 5100);
    everywhere.delay_ns = 0;
    filter_fault(&f, 10, &everywhere);
    assert_int_equal(filter_deadline(&f), 100);
    filter_due(&f, 100);
    assert_int_equal(passed[2], 1);
    filter_release(&f);
}

static void a_command_line_works_from_any_directory(void **state)
{
    char why[300];
    (void)state;
    assert_int_equal(chdir(ORRERY_SOURCE), 0);
    char **argv = program_resolve((const char *[]){"sh", "README.md", "docs", "./docs", "-x", NULL},
                                  why, sizeof why);
    assert_true(argv[0][0] == '/' && argv[1][0] == '/' && argv[3][0] == '/');
    assert_string_equal(argv[2], "docs");
    assert_string_equal(argv[4], "-x");
    program_argv_free(argv);
    const char *const cases[][2] = {{"./README.md", "chmod +x"},
                                    {"README.md", "write ./README.md"},
                                    {"./missing", "does not exist"},
                                    {"./docs", "not a file"},
                                    {".", "is a folder"},
                                    {"go run .", "without quotes"},
                                    {"starters/go/orrery.go", "go run starters/go/*.go"},
                                    {"starters/python/orrery.py", "write: python3 starters/"},
                                    {"starters/c/orrery.h", "Build the program"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_null(program_resolve((const char *[]){cases[i][0], NULL}, why, sizeof why));
        assert_non_null(strstr(why, cases[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_map_to_lanes_and_back),
        cmocka_unit_test(latency_follows_its_distribution),
        cmocka_unit_test(logging_changes_nothing_and_a_rerun_needs_no_program),
        cmocka_unit_test(latency_survives_healing_and_faults_spare_the_clients),
        cmocka_unit_test(a_command_line_works_from_any_directory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
