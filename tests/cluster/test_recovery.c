/* What real nodes do with commands while they recover, and with a cluster of the wrong size. */
#include "unit/support/unit.h"

#include "lab.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

static char text[32768];

#define BEGIN(l, ...) lab_begin(l, (const char *const[]){__VA_ARGS__, NULL})

static int set_up(void **state)
{
    static struct lab lab;
    lab = (struct lab){0};
    lab_home(&lab);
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

/* The slow disk prolongs the recovery. Each command is tried on an incarnation of its own. */
static void a_recovering_node_carries_out_commands(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "kv", "--nodes", "1");
    LAB_DO(l, "ask", "n1", "SET", "x", "kept");
    LAB_DO(l, "disk", "n1", "--slow", "100ms");
    uint64_t restart = LAB_DO(l, "restart", "n1");
    lab_wait(l, restart, "spawn", NULL, 0);
    lab_wait(l, LAB_DO(l, "set", "n1", "clients_max=77"), "setting", NULL, 0);

    lab_wait(l, LAB_DO(l, "restart", "n1"), "spawn", NULL, 0);
    lab_wait(l, LAB_DO(l, "do", "n1", "checkpoint"), "order", NULL, 0);

    lab_wait(l, LAB_DO(l, "restart", "n1"), "spawn", NULL, 0);
    assert_int_equal(LAB_RUN(l, text, "ask", "n1", "GET", "x"), 0);
    assert_non_null(strstr(text, "kept"));
}

static void a_command_names_the_node_that_is_down(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "lamport", "--nodes", "2");
    lab_wait(l, LAB_DO(l, "kill", "n2"), "exit", NULL, 0);
    assert_int_equal(LAB_RUN(l, text, "do", "n1,n2", "note", "hello"), 1);
    assert_non_null(strstr(text, "n2 is down"));
}

static void a_cluster_cannot_exceed_the_memory(void **state)
{
    struct lab *l = *state;
    struct rlimit usual;
    /* Every pair of nodes costs memory, so no machine has enough for this many. */
    assert_int_equal(LAB_RUN(l, text, "sandbox", "heartbeat", "--sim", "--nodes", "65535"), 2);
    assert_non_null(strstr(text, "; use at most "));
    if (SLOWNESS > 1) /* A sanitizer needs terabytes of address space. */
        return;
    assert_int_equal(getrlimit(RLIMIT_AS, &usual), 0);
    assert_int_equal(setrlimit(RLIMIT_AS, &(struct rlimit){1500000000, usual.rlim_max}), 0);
    BEGIN(l, "heartbeat", "--sim", "--nodes", "2");
    assert_int_equal(setrlimit(RLIMIT_AS, &usual), 0);
    assert_int_equal(LAB_RUN(l, text, "add", "1000"), 1);
    assert_non_null(strstr(text, "do not fit in the 1.5 GB of address space"));
}

static void a_quorum_cannot_exceed_the_cluster(void **state)
{
    struct lab *l = *state;
    assert_int_equal(LAB_RUN(l, text, "sandbox", "paxos", "--headless", "--for", "1s", "--set",
                             "accept_quorum=4"),
                     2);
    assert_non_null(strstr(text, "exceeds the number of acceptors"));
}

int main(void)
{
#define AT_HOME(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        AT_HOME(a_recovering_node_carries_out_commands),
        AT_HOME(a_command_names_the_node_that_is_down),
        AT_HOME(a_cluster_cannot_exceed_the_memory),
        AT_HOME(a_quorum_cannot_exceed_the_cluster),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
