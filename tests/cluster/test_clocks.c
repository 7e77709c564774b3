/* Tests key expiry on real nodes with skewed clocks. A simulated suspend moves CLOCK_BOOTTIME far
 * from CLOCK_MONOTONIC, so code that mixes them up would miss its timers. */
#include "unit/support/unit.h"

#include "lab.h"

#include <fcntl.h>
#include <linux/sched.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* Affects processes that start later. Returns false if time namespaces are not permitted. */
static bool simulate_suspend(void)
{
    static const char offsets[] = "boottime 100000 0\n";
    if (unshare(CLONE_NEWTIME) != 0)
        return false;
    int fd = open("/proc/self/timens_offsets", O_WRONLY | O_CLOEXEC);
    bool set = fd >= 0 && write(fd, offsets, sizeof offsets - 1) == (ssize_t)sizeof offsets - 1;
    if (fd >= 0)
        close(fd);
    return set;
}

static bool key_exists(int client, const char *key)
{
    char command[64], reply[200];
    (void)snprintf(command, sizeof command, "GET %s\r\n", key);
    assert_true(lab_ask(client, command, reply, sizeof reply));
    return strcmp(reply, "$-1") != 0;
}

static void expect_ok(int client, const char *line)
{
    char command[200], reply[200];
    (void)snprintf(command, sizeof command, "%s\r\n", line);
    assert_true(lab_ask(client, command, reply, sizeof reply));
    assert_string_equal(reply, "+OK");
}

static double now_seconds(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static void check_expiry_under_skew(const char *protocol, const char *nodes)
{
    struct lab l = {0};
    char command[64];
    lab_begin(&l, (const char *const[]){protocol, "--nodes", nodes, NULL});
    int client = lab_client(l.ports[0]);
    assert_true(client >= 0);
    expect_ok(client, "SET long 1 EX 1000");
    LAB_DO(&l, "clock", "all", "--skew", "1h");
    expect_ok(client, "SET during 1 PX 400");
    assert_true(key_exists(client, "long"));
    LAB_DO(&l, "clock", "all", "--skew", "-1h");
    double set = now_seconds();
    expect_ok(client, "SET after 1 PX 1500");
    assert_true(key_exists(client, "long"));
    assert_true(key_exists(client, "after") || now_seconds() > set + 1.5);
    while (key_exists(client, "during") || key_exists(client, "after")) {
        assert_true(now_seconds() < set + 20);
        poll(NULL, 0, 10); /* It polls. */
    }
    assert_true(now_seconds() >= set + 1.5);
    (void)snprintf(command, sizeof command, "SET date 1 EXAT %lld", (long long)time(NULL) + 60);
    expect_ok(client, command);
    assert_true(key_exists(client, "date"));
    LAB_DO(&l, "clock", "all", "--skew", "1h");
    expect_ok(client, "SET other 1"); /* A write records the new time in the log. */
    assert_false(key_exists(client, "date"));
    assert_true(key_exists(client, "long"));
    close(client);
    char text[8192];
    assert_int_equal(LAB_RUN(&l, text, "check", l.recording), 0);
    assert_non_null(strstr(text, "lifetimes"));
    assert_int_equal(lab_end(&l), 0);
}

static void kv_ttls_ignore_clock_skew(void **state)
{
    (void)state;
    check_expiry_under_skew("kv", "1");
}

static void raft_ttls_ignore_clock_skew(void **state)
{
    (void)state;
    check_expiry_under_skew("raft", "3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(kv_ttls_ignore_clock_skew),
        cmocka_unit_test(raft_ttls_ignore_clock_skew),
    };
    if (!simulate_suspend())
        print_message("no time of their own for the nodes here: the machine has not slept\n");
    return cmocka_run_group_tests(tests, NULL, NULL);
}
