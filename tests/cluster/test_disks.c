/* A --disk folder reopens as the cluster that it holds, and no other cluster may touch it. */
#include "unit/support/unit.h"

#include "lab.h"
#include "registry/subject.h"
#include "store/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static char text[32768], disk[128];

#define BEGIN(l, ...) lab_begin(l, (const char *const[]){__VA_ARGS__, "--disk", disk, NULL})
#define EXPECT_REFUSAL(l, reason, ...)                                                             \
    expect_refusal(LAB_RUN(l, text, "sandbox", __VA_ARGS__, "--disk", disk, "--headless",          \
                           "--no-record", "--for", "30s"),                                         \
                   reason)

/* Each protocol with a disk, one of its logs, and a command that makes it write a record. */
static const struct {
    const char *protocol, *log, *command[6];
} stores[] = {
    {"cap", "log", {"ask", "n1", "SET", "x", "kept"}},
    {"clocks", "tokens", {"do", "n2", "acquire"}},
    {"eventual", "log", {"ask", "n1", "SET", "x", "kept"}},
    {"gossip", "life", {NULL}},
    {"hashing", "log", {"ask", "n1", "SET", "x", "kept"}},
    {"kafka", "metadata", {NULL}},
    {"kv", "wal", {"ask", "n1", "SET", "x", "kept"}},
    {"lamport", "numbers", {"do", "n1", "note", "hello"}},
    {"paxos", "log", {NULL}},
    {"pbft", "votes", {"do", "n1", "request"}},
    {"quorum", "log", {"ask", "n1", "SET", "x", "kept"}},
    {"raft", "log", {"ask", "n1", "SET", "x", "kept"}},
    {"snapshots", "ledger", {"do", "n1", "pay", "n3", "10"}},
    {"twopc", "log", {"ask", "n1", "SET", "x", "kept"}},
};
enum { STORES = sizeof stores / sizeof *stores };

static void choose_folder(const struct lab *l, const char *name)
{
    (void)snprintf(disk, sizeof disk, "%s/%s", l->home, name);
}

static int set_up(void **state)
{
    static struct lab lab;
    lab = (struct lab){0};
    lab_home(&lab);
    choose_folder(&lab, "disks");
    *state = &lab;
    return 0;
}

static int tear_down(void **state)
{
    struct lab *l = *state;
    if (l->pid)
        lab_killed(l);
    lab_leave(l);
    return 0;
}

/* The nodes hold locks on their folders until they are gone. */
static void end_run(struct lab *l)
{
    assert_int_equal(LAB_RUN(l, text, "end"), 0);
    assert_true(gone_in_time(l->pid));
    lab_killed(l);
}

static void expect_refusal(int code, const char *reason)
{
    if (code != 2 || !strstr(text, reason) || strstr(text, "check failed"))
        fail_msg("expected exit code 2 and '%s', but got %d and: %s", reason, code, text);
}

static void expect_kept(struct lab *l, const char *node)
{
    assert_int_equal(LAB_RUN(l, text, "ask", node, "GET", "x"), 0);
    assert_non_null(strstr(text, "kept"));
}

static const char *in_folder(const char *name)
{
    static char path[256];
    (void)snprintf(path, sizeof path, "%s/%s", disk, name);
    return path;
}

static void a_folder_keeps_its_founders_apart_from_added_nodes(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "raft", "--nodes", "2");
    LAB_DO(l, "ask", "n1", "SET", "x", "kept");
    lab_wait(l, LAB_DO(l, "add", "3"), "start node=n5", NULL, 0);
    end_run(l);
    for (int older = 0; older < 2; older++) {
        if (older)
            assert_int_equal(unlink(in_folder("cluster.txt")), 0);
        EXPECT_REFUSAL(l, "cluster of 5 nodes, not 7", "raft", "--nodes", "7");
        assert_int_equal(access(in_folder("n6"), F_OK), -1);
        BEGIN(l, "raft");
        assert_int_equal(l->nodes, 5);
        lab_wait(l, 1, "start node=n5 last_founder=2", NULL, 0);
        expect_kept(l, "n2");
        end_run(l);
    }
}

static void a_ring_grows_and_a_removed_node_stays_away(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "hashing", "--nodes", "3", "--set", "copies=3");
    LAB_DO(l, "ask", "n1", "SET", "x", "kept");
    LAB_DO(l, "remove", "n3");
    end_run(l);
    EXPECT_REFUSAL(l, "cluster of 3 nodes, not 2", "hashing", "--nodes", "2");
    BEGIN(l, "hashing", "--nodes", "4", "--set", "copies=3");
    assert_int_equal(l->pids[2], 0);
    expect_kept(l, "n1");
    end_run(l);
    BEGIN(l, "hashing", "--set", "copies=3");
    assert_int_equal(l->nodes, 4);
}

static void a_folder_keeps_the_settings_that_place_data(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "quorum", "--nodes", "4", "--set", "n=1", "--set", "r=1", "--set", "w=1");
    LAB_DO(l, "set", "all", "replicas=n4");
    lab_wait(l, 1, "setting node=n1", NULL, 0);
    LAB_DO(l, "ask", "n1", "SET", "x", "kept");
    end_run(l);
    EXPECT_REFUSAL(l, "stored with n=1", "quorum", "--set", "n=3");
    BEGIN(l, "quorum", "--set", "r=1", "--set", "w=1");
    expect_kept(l, "n1");
}

static void an_older_folder_asks_for_the_settings_that_it_cannot_infer(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "quorum", "--nodes", "5", "--set", "n=2", "--set", "replicas=n4,n5");
    LAB_DO(l, "ask", "n1", "SET", "x", "kept");
    end_run(l);
    assert_int_equal(unlink(in_folder("cluster.txt")), 0);
    EXPECT_REFUSAL(l, "--set n=2 --set replicas=n4,n5", "quorum");
    EXPECT_REFUSAL(l, "--set n=2 --set replicas=n4,n5", "quorum", "--set", "n=2");
    EXPECT_REFUSAL(l, "would hide", "quorum", "--set", "n=2", "--set", "replicas=n1,n2");
    BEGIN(l, "quorum", "--set", "n=2", "--set", "replicas=n4,n5");
    expect_kept(l, "n1");
    end_run(l);
    BEGIN(l, "quorum");
    expect_kept(l, "n1");
}

static void an_older_folder_shows_whether_its_banks_had_a_coordinator(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "twopc", "--nodes", "3", "--set", "standalone=true");
    LAB_DO(l, "ask", "n1", "SET", "a", "kept");
    end_run(l);
    assert_int_equal(unlink(in_folder("cluster.txt")), 0);
    BEGIN(l, "twopc");
    assert_int_equal(LAB_RUN(l, text, "ask", "n1", "GET", "a"), 0);
    assert_non_null(strstr(text, "kept"));
}

static void the_listed_defaults_are_the_real_ones(void **state)
{
    struct lab *l = *state;
    for (const struct subject *const *s = subjects; *s; s++)
        for (const char *const *usual = (*s)->layout; usual && *usual; usual++) {
            const char *dot = strchr(*usual, '.'), *setting = dot ? dot + 1 : *usual;
            const char *value = strchr(setting, '=') + 1;
            int key = (int)(value - setting - 1);
            char plain[80], aliased[80];
            assert_int_equal(LAB_RUN(l, text, "sandbox", dot ? "raft" : (*s)->name, "--help"), 0);
            (void)snprintf(plain, sizeof plain, "  %s%s:", setting, *value ? "" : "\"\"");
            (void)snprintf(aliased, sizeof aliased, "=%s (alias: %.*s)", value, key, setting);
            if (!strstr(text, plain) && !strstr(text, aliased))
                fail_msg("%s is not the default of %s", *usual, (*s)->name);
        }
}

/* Without cluster.txt, a folder is what the releases before 1.9.0 left. */
static void only_its_own_protocol_opens_a_folder(void **state)
{
    struct lab *l = *state;
    for (size_t i = 0; i < STORES; i++) {
        const char *protocol = stores[i].protocol;
        char owner[64];
        print_message("%s\n", protocol);
        (void)snprintf(owner, sizeof owner, "that runs %s,", protocol);
        choose_folder(l, protocol);
        BEGIN(l, protocol, "--nodes", "4");
        uint32_t nodes = l->nodes;
        if (stores[i].command[0])
            lab_do(l, stores[i].command);
        lab_wait(l, 1, strcmp(protocol, "kafka") == 0 ? "kafka.Topic" : "durable", NULL, 0);
        end_run(l);
        EXPECT_REFUSAL(l, owner, stores[(i + 1) % STORES].protocol);
        assert_int_equal(unlink(in_folder("cluster.txt")), 0);
        EXPECT_REFUSAL(l, owner, "heartbeat");
        for (size_t k = 0; k < STORES; k++)
            if (k != i)
                EXPECT_REFUSAL(l, owner, stores[k].protocol);
        assert_int_equal(access(in_folder("cluster.txt"), F_OK), -1);
        BEGIN(l, protocol);
        assert_int_equal(l->nodes, nodes);
        end_run(l);
    }
}

static void expect_undecodable_record_refused(struct lab *l, const char *protocol, const char *log)
{
    char name[64];
    struct buf segment = {0};
    (void)snprintf(name, sizeof name, "%s-%s", protocol, log);
    choose_folder(l, name);
    assert_int_equal(mkdir(disk, 0700), 0);
    assert_int_equal(mkdir(in_folder("n1"), 0700), 0);
    assert_int_equal(mkdir(in_folder("n4"), 0700), 0);
    record_encode(&segment, &(struct record){.at = 1, .type = 1, .body = bytes_str("\xff\xff")});
    (void)snprintf(name, sizeof name, "n1/1-%s.0000000000000001.log", log);
    FILE *file = fopen(in_folder(name), "we");
    assert_non_null(file);
    assert_int_equal(fwrite(segment.base, 1, segment.len, file), segment.len);
    assert_int_equal(fclose(file), 0);
    buf_free(&segment);
    print_message("%s\n", in_folder(name));
    EXPECT_REFUSAL(l, "cannot be decoded", protocol);
}

static void a_record_that_cannot_be_decoded_is_an_error(void **state)
{
    for (size_t i = 0; i < STORES; i++)
        expect_undecodable_record_refused(*state, stores[i].protocol, stores[i].log);
    expect_undecodable_record_refused(*state, "raft", "vote");
    expect_undecodable_record_refused(*state, "kafka", "partition0");
}

static void a_simulation_cannot_keep_its_disks(void **state)
{
    EXPECT_REFUSAL(*state, "simulated disks", "kv", "--sim");
    assert_int_equal(access(disk, F_OK), -1);
}

int main(void)
{
#define AT_HOME(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        AT_HOME(a_folder_keeps_its_founders_apart_from_added_nodes),
        AT_HOME(a_ring_grows_and_a_removed_node_stays_away),
        AT_HOME(a_folder_keeps_the_settings_that_place_data),
        AT_HOME(an_older_folder_asks_for_the_settings_that_it_cannot_infer),
        AT_HOME(an_older_folder_shows_whether_its_banks_had_a_coordinator),
        AT_HOME(the_listed_defaults_are_the_real_ones),
        AT_HOME(only_its_own_protocol_opens_a_folder),
        AT_HOME(a_record_that_cannot_be_decoded_is_an_error),
        AT_HOME(a_simulation_cannot_keep_its_disks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
