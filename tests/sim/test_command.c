/* `orrery sim`, `explore` and `check` as they are typed: what they print, leave and return. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/registry.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { OUTPUT_MAX = 1 << 18, LINK_MAX_LENGTH = 1 << 14 };

static char folder[64];
static char output[OUTPUT_MAX];

/* Runs a line by the shell, in a state folder of its own; its output is in `output`. */
static int run(const char *line)
{
    char command[2048];
    (void)snprintf(command, sizeof command, "XDG_STATE_HOME=%s %s %s 2>&1", folder, ORRERY, line);
    FILE *f = popen(command, "r");
    assert_non_null(f);
    size_t n = fread(output, 1, sizeof output - 1, f);
    output[n] = 0;
    int status = pclose(f);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static bool ends_with(const char *end)
{
    size_t n = strlen(output);
    return n >= strlen(end) && strcmp(output + n - strlen(end), end) == 0;
}

static void word_after(const char *mark, char *into, size_t size)
{
    const char *at = strstr(output, mark);
    assert_non_null(at);
    at += strlen(mark);
    size_t n = strcspn(at, "\n");
    assert_true(n < size);
    memcpy(into, at, n);
    into[n] = 0;
}

static void seeds_pass(void **state)
{
    (void)state;
    assert_int_equal(run("sim heartbeat --seeds 20 --from 7 --jobs 2"), 0);
    assert_string_equal(output, "20 seeds, 0 failed\n");
    assert_int_equal(run("sim heartbeat --seeds 1"), 0);
    assert_string_equal(output, "1 seed, 0 failed\n");
    assert_int_equal(run("sim kv --seeds 5 --json"), 0);
    assert_non_null(strstr(output, "\"seeds\":5,\"failed\":0"));
}

static void every_protocol_runs_the_latest_edition_by_default(void **state)
{
    char line[100], edition[32];
    (void)state;
    (void)snprintf(edition, sizeof edition, "\"edition\":%d,", EDITION);
    for (uint32_t p = 0; registry_at(p); p++) {
        (void)snprintf(line, sizeof line, "sim %s --seed 2 --json", registry_at(p)->name);
        assert_int_equal(run(line), 0);
        assert_non_null(strstr(output, edition));
    }
    assert_int_equal(run("sim quorum --seed 1 --set timeout_ms=1 --set store_ms=5000"), 1);
    assert_non_null(strstr(output, "cluster progress"));
}

static void one_seed_has_a_hash(void **state)
{
    char first[64];
    char again[64];
    (void)state;
    assert_int_equal(run("sim heartbeat --seed 42"), 0);
    word_after("hash ", first, sizeof first);
    assert_int_equal(strlen(first), 16);
    assert_int_equal(run("sim heartbeat --seed 42"), 0);
    word_after("hash ", again, sizeof again);
    assert_string_equal(first, again);
}

/* The C library's functions give other last bits then. */
static void extensions_of_the_processor_change_nothing(void **state)
{
    static const char *const lines[] = {
        "sim heartbeat --seeds 40 --verbose --jobs 1", "sim raft --seeds 3 --verbose --jobs 1",
        "sim kv --seeds 3 --verbose --jobs 1", "sim limiter --seeds 5 --verbose --jobs 1"};
    static char with[OUTPUT_MAX];
    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        assert_int_equal(run(lines[i]), 0);
        memcpy(with, output, sizeof with);
        setenv("GLIBC_TUNABLES", "glibc.cpu.hwcaps=-FMA,-FMA4,-AVX2", 1);
        int code = run(lines[i]);
        unsetenv("GLIBC_TUNABLES");
        assert_int_equal(code, 0);
        assert_non_null(strstr(output, "passed hash "));
        assert_string_equal(with, output);
    }
}

static void a_failure_can_be_replayed(void **state)
{
    char replay[256];
    char recording[256];
    char line[600];
    (void)state;
    assert_int_equal(run("sim kv --seeds 6 --jobs 1 --bug ack-before-sync --shrink"), 1);
    assert_true(ends_with(" failed\n"));
    assert_non_null(strstr(output, "faults that remain after shrinking:"));
    word_after("replay: orrery ", replay, sizeof replay);
    word_after("recording: ", recording, sizeof recording);
    assert_int_equal(run(replay), 1);
    (void)snprintf(line, sizeof line, "check %s", recording);
    assert_int_equal(run(line), 1);
    assert_non_null(strstr(output, "failed       history durability"));
    assert_non_null(strstr(output, "shown by"));
    (void)snprintf(line, sizeof line, "replay %s --rerun n1", recording);
    assert_int_equal(run(line), 0);
    assert_non_null(strstr(output, "all as recorded"));
}

static void protocols_survive_aimed_faults(void **state)
{
    static const char *const lines[] = {
        "sim heartbeat --aimed --seeds 3", "sim gossip --aimed --seeds 3",
        "sim raft --aimed --seeds 3",      "sim twopc --aimed --seeds 3",
        "sim quorum --aimed --seeds 3",    "sim kafka --aimed --seeds 3",
    };
    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        if (run(lines[i]) != 0)
            fail_msg("%s:\n%s", lines[i], output);
}

/* Each of these correct runs once failed a check, and few seeds come near them. */
static void rare_situations_pass_their_checks(void **state)
{
    char line[256], link[LINK_MAX_LENGTH];
    FILE *links = fopen(ORRERY_SOURCE "/tests/sim/rare-situations.txt", "r");
    (void)state;
    assert_non_null(links);
    while (fgets(link, sizeof link, links)) {
        if (link[0] == '#') {
            print_message("%s", link);
            continue;
        }
        link[strcspn(link, "\n")] = 0;
        assert_int_equal(setenv("LINK", link, 1), 0);
        (void)snprintf(line, sizeof line, "open $LINK --headless --record %s/rare.orr", folder);
        assert_int_equal(run(line), 0);
        (void)snprintf(line, sizeof line, "check %s/rare.orr", folder);
        if (run(line) != 0)
            fail_msg("%s", output);
    }
    (void)fclose(links);
}

static void an_aimed_failure_shrinks_and_repeats(void **state)
{
    char replay[256], hash[64];
    (void)state;
    assert_int_equal(
        run("sim twopc --aimed --seeds 20 --jobs 1 --first --bug prepare-before-log --shrink"), 1);
    const char *remaining = strstr(output, "faults that remain after shrinking:");
    assert_non_null(remaining);
    assert_non_null(strstr(remaining, "power failures are aimed at unsynced writes"));
    word_after("replay: orrery ", replay, sizeof replay);
    assert_non_null(strstr(replay, "--aimed"));
    assert_int_equal(run(replay), 1);
    word_after("hash ", hash, sizeof hash);
    assert_int_equal(run(replay), 1);
    assert_non_null(strstr(output, hash));
}

/* Without --edition, the same command would be a different run in a later version. */
static void a_replay_command_names_its_edition(void **state)
{
    char replay[256];
    (void)state;
    assert_int_equal(run("sim kv --seeds 10 --jobs 1 --first --bug ack-before-sync"), 1);
    word_after("replay: orrery ", replay, sizeof replay);
    assert_non_null(strstr(replay, "--edition"));
    assert_int_equal(run(replay), 1);
}

/* Made by the first version that people had. */
static void recordings_of_old_live_on(void **state)
{
    static const char *const names[] = {"heartbeat", "kv", "raft", "limiter", "backpropagation"};
    char line[600];
    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        const char *folder_of_old = ORRERY_SOURCE "/tests/recordings";
        (void)snprintf(line, sizeof line, "check %s/%s.orr", folder_of_old, names[i]);
        assert_int_equal(run(line), 0);
        (void)snprintf(line, sizeof line, "replay %s/%s.orr --rerun n1", folder_of_old, names[i]);
        assert_int_equal(run(line), 0);
        assert_non_null(strstr(output, "all as recorded"));
        assert_int_equal(strstr(output, "last digits") != NULL, i == 4);
        (void)snprintf(line, sizeof line, "fork %s/%s.orr --at 900ms --headless --no-record",
                       folder_of_old, names[i]);
        assert_int_equal(run(line), 0);
        assert_non_null(strstr(output, "is identical to"));
    }
}

static void a_good_run_is_proven(void **state)
{
    char line[256];
    (void)state;
    (void)snprintf(line, sizeof line, "sim heartbeat --seed 3 --record %s/run.orr", folder);
    assert_int_equal(run(line), 0);
    (void)snprintf(line, sizeof line, "check %s/run.orr --json", folder);
    assert_int_equal(run(line), 0);
    assert_non_null(strstr(output, "\"verdict\":\"proven\""));
}

static void a_pass_says_which_requests_it_left_out(void **state)
{
    char line[256];
    (void)state;
    (void)snprintf(line, sizeof line,
                   "run consistency-models --sim --headless --seed 1 --record %s/stores.orr",
                   folder);
    assert_int_equal(run(line), 0);
    for (int chosen = 0; chosen <= 1; chosen++) {
        (void)snprintf(line, sizeof line, "check %s/stores.orr %s", folder,
                       chosen ? "--consistency sequential" : "");
        assert_int_equal(run(line), 0);
        assert_non_null(strstr(output, "leaves out"));
    }
}

static void nonsense_is_refused(void **state)
{
    (void)state;
    assert_int_equal(run("sim nothing --seeds 3"), 2);
    assert_non_null(strstr(output, "heartbeat"));
    assert_int_equal(run("sim heartbeat"), 2);
    assert_int_equal(run("sim heartbeat --seeds 0"), 2);
    assert_int_equal(run("sim heartbeat --seeds 3 --seed 3"), 2);
    assert_int_equal(run("sim heartbeat --seed 3 --set no_such=1"), 2);
    assert_int_equal(run("sim heartbeat --seeds 3 --bug no-such"), 2);
    assert_int_equal(run("check /nowhere/at-all.orr"), 2);
    assert_int_equal(run("check"), 2);
    assert_int_equal(run("sim kv --seed 1 --edition 0"), 2);
    assert_int_equal(run("sim kv --seed 1 --edition 1000"), 2);
    assert_int_equal(run("sim kv --seed 1 --edition newest"), 2);
    assert_int_equal(run("sim snapshots --seed 1 --edition 8"), 2);
    assert_non_null(strstr(output, "snapshots was added in edition 9"));
    assert_int_equal(run("figure nothing"), 2);
    assert_int_equal(run("figure raft --trials 0"), 2);
    assert_int_equal(run("figure raft --trials many"), 2);
    assert_int_equal(run("figure rate-limiting --json"), 0);
    assert_int_equal(run("sim --help"), 0);
    assert_non_null(strstr(output, "Examples:"));
}

static int make_folder(void **state)
{
    (void)state;
    (void)snprintf(folder, sizeof folder, "/tmp/orrery-test-XXXXXX");
    return mkdtemp(folder) ? 0 : -1;
}

static int remove_folder(void **state)
{
    char line[128];
    (void)state;
    (void)snprintf(line, sizeof line, "rm -rf %s", folder);
    return system(line);
}

/* A recording's history, and what was exported of it, are judged alike; and a judge that knows
 * nothing of disks sees that writes are gone. */
static void histories_of_runs_are_judged(void **state)
{
    static const struct {
        const char *flaw;
        int code;
    } runs[] = {{"", 0}, {"--bug ack-before-sync", 1}};
    char line[600];
    (void)state;
    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        (void)snprintf(line, sizeof line, "sim kv --seed 3 %s --record %s/history.orr",
                       runs[i].flaw, folder);
        (void)run(line);
        (void)snprintf(line, sizeof line, "check %s/history.orr --consistency linearizable",
                       folder);
        assert_int_equal(run(line), runs[i].code);
        assert_non_null(strstr(output, runs[i].code
                                           ? "failed       history linearizable: no order"
                                           : "passed       history linearizable: an order"));
        assert_int_equal(strstr(output, "  client  ") != NULL, runs[i].code);
        (void)snprintf(line, sizeof line, "export %s/history.orr --to jepsen -o %s/history.edn",
                       folder, folder);
        assert_int_equal(run(line), 0);
        assert_non_null(strstr(output, "operations for 'orrery check'"));
        (void)snprintf(line, sizeof line, "check %s/history.edn --json", folder);
        assert_int_equal(run(line), runs[i].code);
        assert_non_null(
            strstr(output, runs[i].code ? "\"verdict\":\"refuted\"}" : "\"verdict\":\"proven\"}"));
    }
    (void)snprintf(line, sizeof line, "check %s/history.edn --model queue", folder);
    assert_int_equal(run(line), 2);
    assert_non_null(strstr(output, "the queue model does not support these operations"));
    (void)snprintf(line, sizeof line, "check %s/history.orr --model kv", folder);
    assert_int_equal(run(line), 2);
    assert_non_null(strstr(output, "this is a recording"));
}

static void write_file(const char *name, const char *text)
{
    char path[300];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    assert_int_equal(fputs(text, f) < 0, 0);
    assert_int_equal(fclose(f), 0);
}

/* Sanitizers reserve far more address space than this limit. */
static void running_out_of_memory_is_inconclusive(void **state)
{
    char line[600];
    (void)state;
    if (SLOWNESS > 1)
        skip();
    (void)snprintf(line, sizeof line,
                   "ulimit -v 200000; '%s' check /dev/zero 2>%s/said; test $? = 3 && "
                   "grep -q 'ran out of memory' %s/said",
                   ORRERY, folder, folder);
    assert_int_equal(system(line), 0);
}

#define TIMED(process, f, value, from, to)                                                         \
    "{:process " process " :type :invoke :f :" f " :value " value " :time " from "}\n"             \
    "{:process " process " :type :ok :f :" f " :value " value " :time " to "}\n"
/* A write of 2 is logged after a read that it preceded. */
#define LOGGED_LATE(first_read, second_read)                                                       \
    (TIMED("0", "write", "1", "10", "20") TIMED("1", "read", first_read, "50", "60")               \
         TIMED("0", "write", "2", "30", "40") TIMED("1", "read", second_read, "70", "80"))

static void histories_of_others_are_judged(void **state)
{
    static const struct {
        const char *name, *text, *flags;
        int code;
        const char *says;
    } files[] = {
        {"history.txt", "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t5\n", "", 3,
         "assumed      the register initially held '5'\n"},
        {"history.txt", "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t5\n", " --first 0", 1,
         "no operation had written\n  before these operations, the register held '0'\n"},
        {"lock.edn", "{:process 0, :type :invoke, :f :acquire}", " --model mutex --json", 3,
         "{\"model\":\"mutex\",\"operations\":1,"},
        {"cut.txt", "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :cas [1", "", 3,
         "truncated at line 3"},
        {"cut.txt", "0 :invoke :read nil\n0 :ok :read 1\n0 :invoke :cas [1", " --first 0", 1,
         "failed"},
        {"cut.edn", "{:type :ok :value [[:r 1 5]]}\n{:type :ok :value [[:w 1", "", 3,
         "the missing part could explain"},
        {"late.edn", LOGGED_LATE("1", "2"), "", 3, "passes in the order of its lines, but fails"},
        {"late.edn", NULL, " --consistency sequential", 0, "checked in both orders"},
        {"late.edn", LOGGED_LATE("2", "2"), "", 3, "fails in the order of its lines, but passes"},
        {"late.edn", LOGGED_LATE("1", "1"), "", 1, "failed       history linearizable"},
        {"log.edn",
         TIMED("0", "send", "[[:send 1 [0 5]]]", "10", "20")
             TIMED("1", "poll", "[[:poll {1 [[0 5] [1 6]]}]]", "50", "60")
                 TIMED("0", "send", "[[:send 1 [1 6]]]", "30", "40"),
         "", 3, "fails in the order of its lines, but passes"},
        {"bank.txt", "0 :invoke :read nil\n0 :ok :read {0 7, 1 -2}", "", 3,
         "a balance is negative on line 2"},
        {"bank.txt", NULL, " --no-overdraft", 1, "negative balance for account 1"},
        {"bank.txt", NULL, " --total 6", 1, "add up to 5 instead of 6"},
        {"bank.txt", NULL, " --total 5 --allow-overdraft", 0, "passed"},
        {"bank.txt", NULL, " --total many", 2, "--total needs an integer, not 'many'"},
        {"bank.txt", NULL, " --consistency eventual", 2, "consistency model, not 'eventual'"},
        {"picture.edn", "\x89PNG\r\n", "", 2, "not a history or a recording: it is an image"},
        {"", NULL, "", 2, "this is a folder; name the history inside it"},
    };
    char line[600];
    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        if (files[i].text)
            write_file(files[i].name, files[i].text);
        (void)snprintf(line, sizeof line, "check %s/%s%s", folder, files[i].name, files[i].flags);
        int code = run(line);
        if (code != files[i].code || !strstr(output, files[i].says))
            fail_msg("%s: exit %d, not %d, and:\n%s", line, code, files[i].code, output);
    }
}

static void exploring_gives_one_result_for_any_number_of_jobs(void **state)
{
    static char first[OUTPUT_MAX];
    (void)state;
    assert_int_equal(run("explore twopc --bug abort-alone --json --jobs 1"), 1);
    memcpy(first, output, sizeof first);
    assert_non_null(strstr(first, "\"check\":\"twopc/promise\""));
    assert_int_equal(run("explore 2pc --bug abort-alone --json --jobs 3"), 1);
    assert_string_equal(output, first);
    assert_int_equal(run("explore paxos --bug own-value"), 1);
    assert_non_null(strstr(output, "A client asked n2 to propose the value Lima for slot 1."));
    assert_non_null(strstr(output, "Injected bug: A proposer proposes its own value even if"));
    assert_int_equal(run("explore twopc --bug abort-alone --faults 0"), 0);
    assert_non_null(strstr(output, "No violation was found"));
    assert_null(strstr(output, "proven"));
}

static void exploring_refuses_bad_input(void **state)
{
    static const char *const cases[][2] = {
        {"explore", "needs a protocol"},
        {"explore heartbeat", "quorum, raft, snapshots, twopc"},
        {"explore raft --bug nonsense", "nonsense"},
        {"explore raft --set nonsense=1", "nonsense"},
        {"explore twopc --set keeper=raft --set raft.heartbeat_ms=1", "too many to search"},
        {"explore raft --faults 6", "from 0 to 5"},
        {"explore raft --jobs 0", "from 1 to 64"},
        {"explore quorum --bug confirm-early --record /nonexistent/x.orr", "/nonexistent/x.orr"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(run(cases[i][0]), 2);
        assert_non_null(strstr(output, cases[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(seeds_pass),
        cmocka_unit_test(every_protocol_runs_the_latest_edition_by_default),
        cmocka_unit_test(one_seed_has_a_hash),
        cmocka_unit_test(exploring_gives_one_result_for_any_number_of_jobs),
        cmocka_unit_test(exploring_refuses_bad_input),
        cmocka_unit_test(extensions_of_the_processor_change_nothing),
        cmocka_unit_test(a_failure_can_be_replayed),
        cmocka_unit_test(protocols_survive_aimed_faults),
        cmocka_unit_test(rare_situations_pass_their_checks),
        cmocka_unit_test(an_aimed_failure_shrinks_and_repeats),
        cmocka_unit_test(a_good_run_is_proven),
        cmocka_unit_test(a_replay_command_names_its_edition),
        cmocka_unit_test(recordings_of_old_live_on),
        cmocka_unit_test(histories_of_runs_are_judged),
        cmocka_unit_test(histories_of_others_are_judged),
        cmocka_unit_test(running_out_of_memory_is_inconclusive),
        cmocka_unit_test(a_pass_says_which_requests_it_left_out),
        cmocka_unit_test(nonsense_is_refused),
    };
    return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
