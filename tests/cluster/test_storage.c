/* A store under kills and power cuts: what was acknowledged is there again, and what was not
 * attempted is not. */
#include "unit/support/unit.h"

#include "lab.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { WRITES_MAX = 400 };

static void begin(struct lab *l, const char *extra, const char *value)
{
    const char *words[] = {"kv", extra, value, NULL};
    *l = (struct lab){0};
    lab_begin(l, words);
}

static uint64_t come_back(struct lab *l)
{
    uint64_t restart = LAB_DO(l, "restart", "n1");
    return lab_wait(l, restart, "kv.RecoveryDone", NULL, 0);
}

/* Connects, also while the port is not open yet. */
static int client_of(struct lab *l)
{
    int client = lab_client(l->ports[0]);
    assert_true(client >= 0);
    return client;
}

static void set(int client, const char *key, const char *value)
{
    char command[200], reply[200];
    snprintf(command, sizeof command, "SET %s %s\r\n", key, value);
    assert_true(lab_ask(client, command, reply, sizeof reply));
    assert_string_equal(reply, "+OK");
}

static bool has(int client, const char *key, const char *value)
{
    char command[200], reply[200];
    snprintf(command, sizeof command, "GET %s\r\n", key);
    assert_true(lab_ask(client, command, reply, sizeof reply));
    if (strcmp(reply, "$-1") == 0)
        return false;
    assert_string_equal(reply, value);
    return true;
}

static void a_restart_keeps_the_disk_and_the_port(void **state)
{
    (void)state;
    struct lab l;
    char text[8192];
    begin(&l, NULL, NULL);
    int client = client_of(&l);
    set(client, "a", "1");
    close(client);
    come_back(&l);
    client = client_of(&l);
    assert_true(has(client, "a", "1"));
    close(client);
    assert_int_equal(LAB_RUN(&l, text, "check", l.recording), 0);
    assert_int_equal(lab_end(&l), 0);
}

/* It lives in real time: the run does, as long as it is there. */
static void a_client_sets_the_pace(void **state)
{
    (void)state;
    struct lab l;
    char text[8192];
    begin(&l, NULL, NULL);
    uint64_t slow = LAB_DO(&l, "pace", "0.5");
    int client = client_of(&l);
    set(client, "a", "1");
    lab_wait(&l, slow + 1, "operator line=\"pace 1, because a client is connected to n1\"", NULL,
             0);
    assert_int_equal(LAB_RUN(&l, text, "pace", "0.1"), 1);
    assert_string_equal(text, "orrery: a client is connected to n1 and runs in real time, so the "
                              "pace must stay at 1 until it disconnects\n");
    assert_int_equal(LAB_RUN(&l, text, "do", "n1", "chekpoint"), 1);
    assert_string_equal(
        text, "orrery: kv has no command 'chekpoint'; its commands are: checkpoint, ask, sync\n");
    LAB_DO(&l, "do", "n1", "checkpoint");
    lab_wait(&l, slow + 1, "kv.Checkpoint", NULL, 0);
    close(client);
    lab_wait(&l, slow + 1, "disconnect", NULL, 0);
    uint64_t again = LAB_DO(&l, "pace", "0.5");
    client = client_of(&l);
    set(client, "a", "2");
    lab_wait(&l, again + 1, "operator", NULL, 0);
    LAB_DO(&l, "kill", "n1"); /* No disconnect is told of a client whose node is dead. */
    lab_wait(&l, again + 1, "exit", NULL, 0);
    LAB_DO(&l, "pace", "0.5");
    close(client);
    assert_int_equal(lab_end(&l), 0);
}

/* Writes without a pause until the power goes; says how many were acknowledged. */
static int write_until_cut(struct lab *l, int round, int cut_at)
{
    char command[120], reply[120];
    int client = client_of(l), acknowledged = 0;
    for (int i = 0; i < WRITES_MAX; i++) {
        snprintf(command, sizeof command, "SET r%d-%d v%d\r\n", round, i, i);
        if (i == cut_at)
            LAB_DO(l, "power", "n1", "--lose", "random");
        if (!lab_ask(client, command, reply, sizeof reply))
            break;
        assert_string_equal(reply, "+OK");
        acknowledged = i + 1;
    }
    close(client);
    return acknowledged;
}

static void a_power_cut_takes_only_what_was_not_acknowledged(void **state)
{
    (void)state;
    struct lab l;
    char key[40], value[40], text[8192];
    int acknowledged[4];
    begin(&l, NULL, NULL);
    for (int round = 0; round < 4; round++) {
        acknowledged[round] = write_until_cut(&l, round, 20 + 30 * round);
        assert_true(acknowledged[round] < WRITES_MAX);
        come_back(&l);
    }
    int client = client_of(&l);
    for (int round = 0; round < 4; round++)
        for (int i = 0; i < WRITES_MAX; i++) {
            snprintf(key, sizeof key, "r%d-%d", round, i);
            snprintf(value, sizeof value, "v%d", i);
            bool there = has(client, key, value);
            assert_true(there || i >= acknowledged[round]);
            assert_false(there && i > acknowledged[round]);
        }
    close(client);
    assert_int_equal(LAB_RUN(&l, text, "check", l.recording), 0);
    assert_int_equal(lab_end(&l), 0);
}

/* One write with a breakpoint set; afterwards the node is gone, and then back. True: the write was
 * acknowledged. */
static bool write_into_break(struct lab *l, const char *at, const char *then, const char *key,
                             bool hasty)
{
    char command[100], reply[200], line[8192];
    int client = client_of(l);
    set(client, "before", "1");
    if (hasty) /* Else the break may meet that write. */
        lab_wait(l, 1, "durable log=wal", NULL, 0);
    uint64_t armed = LAB_DO(l, "break", "n1", "--at", at, "--then", then);
    snprintf(command, sizeof command, "SET %s 1\r\n", key);
    bool acknowledged = lab_ask(client, command, reply, sizeof reply);
    close(client);
    uint64_t halt = lab_wait(l, armed, "halt", NULL, 0);
    uint64_t exit = lab_wait(l, armed, "exit", line, sizeof line);
    assert_true(exit > halt);
    assert_int_equal(json_number(line, "cause"), armed);
    come_back(l);
    return acknowledged;
}

struct step {
    const char *at;
    const char *then;
    int there; /* 1: the write must have come back; 0: it must not; -1: either is honest. */
};

static void a_break_stops_at_each_step_of_a_write(void **state)
{
    (void)state;
    static const struct step steps[] = {
        {"append log=wal", "kill", 0},    {"append log=wal", "power", 0},
        {"written log=wal", "kill", 1},   {"written log=wal", "power", 0},
        {"durable log=wal", "kill", 1},   {"durable log=wal", "power", 1},
        {"history.Complete", "power", 1},
    };
    struct lab l;
    char key[20], text[8192];
    begin(&l, NULL, NULL);
    for (int i = 0; i < (int)(sizeof steps / sizeof steps[0]); i++) {
        snprintf(key, sizeof key, "k%d", i);
        bool acknowledged = write_into_break(&l, steps[i].at, steps[i].then, key, false);
        int client = client_of(&l);
        assert_true(has(client, "before", "1"));
        bool there = has(client, key, "1");
        close(client);
        assert_true(there || !acknowledged);
        if (steps[i].there >= 0 && there != (steps[i].there == 1))
            fail_msg("%s then %s: the write %s", steps[i].at, steps[i].then,
                     there ? "came back" : "is gone");
    }
    if (LAB_RUN(&l, text, "check", l.recording) != 0)
        fail_msg("%s", text);
    assert_int_equal(lab_end(&l), 0);
}

static void a_checkpoint_can_be_cut_anywhere(void **state)
{
    (void)state;
    static const char *const steps[] = {"kv.Checkpoint done=false", "append log=pages",
                                        "written log=pages", "durable log=pages",
                                        "kv.Checkpoint done=true"};
    struct lab l;
    char text[8192], key[40], value[40];
    int written = 0;
    begin(&l, "--set", "checkpoint_bytes=2000");
    for (size_t s = 0; s < sizeof steps / sizeof steps[0]; s++) {
        char command[120], reply[120];
        int client = client_of(&l); /* First: a checkpoint may be under way, and meet the break. */
        uint64_t armed =
            LAB_DO(&l, "break", "n1", "--at", steps[s], "--then", "power", "--lose", "random");
        do {
            snprintf(command, sizeof command, "SET c%d v%d\r\n", written, written);
            if (!lab_ask(client, command, reply, sizeof reply))
                break;
            assert_string_equal(reply, "+OK");
        } while (++written < 5000);
        assert_true(written < 5000);
        close(client);
        lab_wait(&l, armed, "exit", NULL, 0);
        come_back(&l);
        client = client_of(&l);
        for (int i = 0; i < written; i++) {
            snprintf(key, sizeof key, "c%d", i);
            snprintf(value, sizeof value, "v%d", i);
            assert_true(has(client, key, value));
        }
        close(client);
        written++; /* That one may be there or not, and is not asked for again. */
        client = client_of(&l);
        snprintf(key, sizeof key, "c%d", written - 1);
        snprintf(value, sizeof value, "v%d", written - 1);
        set(client, key, value);
        close(client);
    }
    assert_int_equal(LAB_RUN(&l, text, "check", l.recording), 0);
    assert_int_equal(lab_end(&l), 0);
}

/* A record of which the front half reached the disk: the exit says which bytes are gone, and the
 * next life finds it by its checksum. */
static void a_torn_record_is_found_and_dropped(void **state)
{
    (void)state;
    static char command[3100], reply[200], line[8192];
    struct lab l;
    begin(&l, NULL, NULL);
    int client = client_of(&l);
    set(client, "a", "1");
    uint64_t armed =
        LAB_DO(&l, "break", "n1", "--at", "written log=wal", "--then", "power", "--lose", "half");
    int n = snprintf(command, sizeof command, "SET b %03000d\r\n", 7);
    assert_int_equal(n, 3008);
    assert_false(lab_ask(client, command, reply, sizeof reply));
    close(client);
    lab_wait(&l, armed, "exit lost_bytes>1400 lost_bytes<1800", line, sizeof line);
    assert_non_null(strstr(line, "\"file\":\"1-wal.0000000000000001.log\""));
    come_back(&l);
    lab_wait(&l, armed, "torn log=wal lsn=2 size>3000", NULL, 0);
    client = client_of(&l);
    assert_true(has(client, "a", "1"));
    assert_false(has(client, "b", "7"));
    close(client);
    assert_int_equal(LAB_RUN(&l, line, "check", l.recording), 0);
    assert_int_equal(lab_end(&l), 0);
}

/* Runs a command that ends the process, restarts the node and returns a new client. */
static int reconnect_after(struct lab *l, int client, const char *command)
{
    lab_wait(l, LAB_DO(l, command, "n1"), "exit", NULL, 0);
    close(client);
    come_back(l);
    return client_of(l);
}

/* However the earlier processes ended, a power failure discards exactly the unsynced writes. */
static void a_restart_does_not_change_what_is_synced(void **state)
{
    (void)state;
    static const char *const endings[] = {"kill", "stop", "power"};
    struct lab l;
    begin(&l, NULL, NULL);
    int client = client_of(&l);
    set(client, "synced", "1");
    lab_wait(&l, LAB_DO(&l, "set", "n1", "sync=never"), "setting", NULL, 0);
    client = reconnect_after(&l, client, "kill");
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        set(client, "unsynced", "1");
        client = reconnect_after(&l, client, endings[i]);
        client = reconnect_after(&l, client, "kill");
        assert_int_equal(has(client, "unsynced", "1"), strcmp(endings[i], "power") != 0);
        client = reconnect_after(&l, client, "power");
        assert_true(has(client, "synced", "1"));
        assert_false(has(client, "unsynced", "1"));
    }
    close(client);
    assert_int_equal(lab_end(&l), 0);
}

/* The mutant: replies that do not wait for the disk. The same power cut now takes what was
 * acknowledged, and the checker, which knows nothing of the flaw, sees it. */
static void with_replies_before_the_sync_the_loss_is_seen(void **state)
{
    (void)state;
    struct lab l;
    char text[8192];
    begin(&l, "--bug", "ack-before-sync");
    assert_true(write_into_break(&l, "written log=wal", "power", "k", true));
    int client = client_of(&l);
    assert_false(has(client, "k", "1"));
    close(client);
    assert_int_equal(LAB_RUN(&l, text, "end"), 0);
    assert_int_equal(LAB_RUN(&l, text, "check", l.recording), 1);
    assert_non_null(strstr(text, "failed  "));
    assert_int_equal(lab_end(&l), 0);
}

static void a_full_disk_stops_the_node_with_a_word(void **state)
{
    (void)state;
    struct lab l;
    char reply[200], line[8192];
    begin(&l, NULL, NULL);
    int client = client_of(&l);
    set(client, "a", "1");
    uint64_t full = LAB_DO(&l, "disk", "n1", "--full");
    assert_false(lab_ask(client, "SET b 2\r\n", reply, sizeof reply) && reply[0] == '+');
    close(client);
    lab_wait(&l, full, "exit", line, sizeof line);
    assert_non_null(strstr(line, "full"));
    LAB_DO(&l, "disk", "n1", "--well");
    come_back(&l);
    client = client_of(&l);
    assert_true(has(client, "a", "1"));
    close(client);
    assert_int_equal(lab_end(&l), 0);
}

static void ask_and_traffic_reach_real_nodes_with_a_base_latency(void **state)
{
    static char line[LAB_LINE_MAX];
    struct lab l = {0};
    (void)state;
    lab_begin(&l, (const char *const[]){"eventual", "--slow", "--pace", "0.9", NULL});
    LAB_DO(&l, "traffic", "off");
    LAB_DO(&l, "heal");
    lab_wait(&l, LAB_DO(&l, "restart", "n1"), "eventual.Began node=n1", NULL, 0);
    uint64_t asked = LAB_DO(&l, "ask", "n1", "INCRBY", "mine", "41");
    lab_wait(&l, asked, "reply node=n1", line, sizeof line);
    assert_non_null(strstr(line, "\"sentence\":\"n1 replied to client 1000000: 41\""));
    lab_wait(&l, asked, "send Change node=n1", line, sizeof line);
    double sent_ns = strtod(strstr(line, "\"mono_ns\":") + strlen("\"mono_ns\":"), NULL);
    lab_wait(&l, asked, "receive Change from=1", line, sizeof line);
    assert_true(strtod(strstr(line, "\"mono_ns\":") + strlen("\"mono_ns\":"), NULL) - sent_ns >
                99e6);
    lab_wait(&l, LAB_DO(&l, "traffic", "on"), "eventual.Changed", line, sizeof line);
    assert_non_null(strstr(line, "changed the counter views"));
    assert_int_equal(lab_end(&l), 0);
}

static void traffic_controls_client_nodes(void **state)
{
    static const char *const clusters[][2] = {{"twopc", "teller.Ends"},
                                              {"kafka", "kafka.Appended"}};
    (void)state;
    for (size_t i = 0; i < sizeof clusters / sizeof clusters[0]; i++) {
        struct lab l = {0};
        lab_begin(&l, (const char *const[]){clusters[i][0], "--sim", NULL});
        lab_wait(&l, LAB_DO(&l, "traffic", "off"), "setting", NULL, 0);
        lab_wait(&l, LAB_DO(&l, "traffic", "on"), clusters[i][1], NULL, 0);
        assert_int_equal(lab_end(&l), 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_restart_keeps_the_disk_and_the_port),
        cmocka_unit_test(a_client_sets_the_pace),
        cmocka_unit_test(traffic_controls_client_nodes),
        cmocka_unit_test(ask_and_traffic_reach_real_nodes_with_a_base_latency),
        cmocka_unit_test(a_power_cut_takes_only_what_was_not_acknowledged),
        cmocka_unit_test(a_break_stops_at_each_step_of_a_write),
        cmocka_unit_test(a_checkpoint_can_be_cut_anywhere),
        cmocka_unit_test(a_torn_record_is_found_and_dropped),
        cmocka_unit_test(a_restart_does_not_change_what_is_synced),
        cmocka_unit_test(with_replies_before_the_sync_the_loss_is_seen),
        cmocka_unit_test(a_full_disk_stops_the_node_with_a_word),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
