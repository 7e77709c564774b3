/* The checkers of a user's program, each with a correct run and with the bugs that it must catch.
 */
#include "unit/support/program_run.h"

#include "history/formats/history_read.h"
#include "history/transactions/isolation.h"
#include "incident.pb-c.h"

#define TEST(name) static void name(void **state __attribute__((unused)))

TEST(echo)
{
    begin("workload=echo");
    call(1, "echo", "{'echo':'a'}", "{'echo':'\\u0061'}");
    passes();
    begin("workload=echo");
    call(1, "echo", "{'echo':'a'}", "{'echo':'b'}");
    fails("echo", "The client sent \"a\", but the reply's echo field was \"b\".");
    begin("workload=echo");
    call(1, "echo", "{'echo':'a'}", "{'echo':'a'}");
    call(2, "echo", "{'echo':'a'}", NULL);
    fails("echo", "n2 received the request and sent nothing");
}

TEST(unique_ids)
{
    begin("workload=unique-ids");
    call(1, "generate", "{}", "{'id':9007199254740992}");
    call(1, "generate", "{}", "{'id':9007199254740993}");
    passes();
    begin("workload=unique-ids names=n0");
    call(1, "generate", "{}", "{'id':{'a':1,'b':2}}");
    call(3, "generate", "{}", "{'id':{'b':2, 'a':1}}");
    fails("unique", "and n0 returned it again");
    begin("workload=unique-ids");
    call(2, "generate", "{}", "{'id':'n2-1'}");
    restart(2);
    call(2, "generate", "{}", "{'id':'n2-1'}");
    fails("unique", "In between, n2 went down");
}

static void broadcast_17(const char *settings, enum delivery_fate to_n3)
{
    begin(settings);
    call(1, "broadcast", "{'message':17}", "{}");
    message(1, 3, "ping", "{'msg_id':17,'n':170}", ARRIVES);
    message(1, 2, "gossip", "{'values':[17]}", ARRIVES);
    message(1, 3, "gossip", "{'values':[17]}", to_n3);
}

static const char has_17[] = "{'messages':[17]}", empty[] = "{'messages':null}";

TEST(lost_values_are_traced)
{
    broadcast_17("workload=broadcast", ARRIVES);
    final_reads(has_17, has_17, has_17);
    passes();
    broadcast_17("workload=broadcast strict=false", CUT);
    final_reads(has_17, has_17, empty);
    fails("delivery",
          "n1 sent 17 to n3 once. The partition dropped it, and no node sent it again.");
    assert_int_equal(check_report(run.check)->properties[0].n_events, 4);
    for (int copies = 1; copies <= 2; copies++) {
        broadcast_17("workload=broadcast", CUT);
        for (int i = 0; i < copies; i++)
            message(2, 3, "gossip", "{'values':[17]}", CUT);
        final_reads(has_17, has_17, empty);
        fails("delivery", copies == 1 ? "n1 and n2 sent 17 to n3 once each"
                                      : "n1 and n2 sent 17 to n3 3 times in total");
    }
    broadcast_17("workload=broadcast", ARRIVES);
    restart(2);
    final_reads(has_17, empty, has_17); /* Maelstrom looks only at the last read. */
    fails("delivery", "lost 17, because it kept the value only in memory");
    broadcast_17("workload=broadcast", ARRIVES);
    call(2, "read", "{}", has_17);
    final_reads(has_17, empty, has_17);
    fails("delivery", "so it later removed the value");
    begin("workload=g-set");
    call(1, "add", "{'element':4}", "{}");
    final_reads("{'value':[4]}", "{'value':[]}", "{'value':[]}");
    fails("delivery", "n1 never sent a message that contains 4 to another node.");
}

static void gives_no_cause(void)
{
    const struct report_property *p = finish()->properties;
    while (strcmp(p->name, "delivery") != 0)
        p++;
    assert_int_equal(p->verdict, VERDICT_REFUTED);
    assert_string_equal(strchr(p->explanation, '\n'), "\n");
}

TEST(other_numbers_are_not_taken_for_values)
{
    static const char *const counters[][2] = {{"{'seq':16}", "{'seq':17}"},
                                              {"{'clock':{'n2':3}}", "{'clock':{'n1':17}}"},
                                              {"{'acks':{'2':true}}", "{'acks':{'17':true}}"}};
    for (size_t i = 0; i < sizeof counters / sizeof *counters; i++) {
        broadcast_17("workload=broadcast", CUT);
        message(1, 3, "gossip", counters[i][0], ARRIVES);
        message(1, 3, "gossip", counters[i][1], ARRIVES);
        final_reads(has_17, has_17, empty);
        fails("delivery", "n1 sent 17 to n3 once. The partition dropped it");
    }
}

TEST(an_unclear_trail_gives_no_cause)
{
    static const char *const encodings[] = {"{'bits':131072}", "{'csv':'17,'}", "{'log':[[1,17]]}"};
    for (size_t i = 0; i < 2 * sizeof encodings / sizeof *encodings; i++) {
        begin("workload=broadcast");
        call(1, "broadcast", "{'message':17}", "{}");
        message(1, 2, "gossip", encodings[i / 2], i % 2 ? ARRIVES : CUT);
        final_reads(has_17, i % 2 ? has_17 : empty, empty);
        gives_no_cause();
    }
    broadcast_17("workload=broadcast", ARRIVES);
    final_reads(has_17, has_17, "{'messages':['17']}");
    gives_no_cause();
}

TEST(overload_excuses_slowness_but_not_wrong_answers)
{
    for (int wrong = 0; wrong < 2; wrong++) {
        broadcast_17("workload=broadcast", ARRIVES);
        run.transit_ns = 1500 * MS;
        final_reads(has_17, has_17, wrong ? "{'messages':[17,99]}" : empty);
        if (wrong)
            fails("integrity", "99");
        else
            expect(VERDICT_UNKNOWN, "machine", "overloaded");
    }
}

TEST(a_slow_reply_shows_overload_only_amid_heavy_traffic)
{
    for (int flooded = 0; flooded < 2; flooded++) {
        struct request slow;
        broadcast_17("workload=broadcast", ARRIVES);
        invoke(&slow, 1, "read", "{}");
        run.now += 1200 * MS;
        for (int i = 0; flooded && i < 1000; i++) {
            run.now -= 2 * MS;
            message(1, 2, "retry", "{}", ARRIVES);
        }
        complete(&slow, has_17);
        final_reads(has_17, has_17, empty);
        if (flooded)
            expect(VERDICT_UNKNOWN, "machine", "lacked processor time");
        else
            fails("delivery", "missing");
    }
}

TEST(a_read_is_called_stale_only_if_no_other_write_explains_it)
{
    const char *const replies[] = {"{'value':1}", "{'value':9}"};
    for (size_t i = 0; i < 2; i++) {
        begin("workload=lin-kv");
        call(1, "write", "{'key':0,'value':1}", "{}");
        call(2, "write", "{'key':0,'value':2}", "{}");
        call(1, "read", "{'key':0}", replies[i]);
        const struct report_property *p = finish()->properties;
        assert_int_equal(p->n_accounts, 1);
        assert_string_equal(p->accounts[0]->label, i == 0 ? "Stale read" : "");
        assert_true(i > 0 || p->accounts[0]->n_steps == 3);
    }
}

TEST(reports_name_storms_errors_and_default_values)
{
    begin("workload=unique-ids");
    call(1, "generate", "{}", "{'id':1}");
    call(1, "generate", "{}", "11");
    call(1, "generate", "{}", NULL);
    for (int i = 0; i < 1500; i++) {
        run.now -= 2 * MS;
        message(1, 2, "ack", "{}", ARRIVES);
    }
    warns("messages-per-op", "per operation: ack");
    assert_string_equal(check_report(run.check)->errors,
                        "1 got error 11 (temporarily unavailable), 1 got no reply in time");
    begin("workload=txn-rw-register");
    call(1, "txn", "{'txn':[['r',1,null]]}", "{'txn':[['r',1,0]]}");
    fails("isolation", "a read must return null");
}

TEST(reads_of_sets)
{
    broadcast_17("workload=broadcast", ARRIVES);
    call(2, "read", "{}", "{'messages':['17']}");
    final_reads(has_17, has_17, has_17);
    fails("integrity", "this element is a string");
    broadcast_17("workload=broadcast", ARRIVES);
    call(1, "broadcast", "{'message':18}", NULL);
    final_reads(has_17, has_17, "{'messages':[17,17]}");
    warns("integrity", "17 more than once");
    broadcast_17("workload=broadcast", ARRIVES);
    call(2, "broadcast", "{'message':18}", "11");
    final_reads(has_17, has_17, "{'messages':[18,17]}");
    fails("integrity", "Error 11 is definite");
    broadcast_17("workload=broadcast", ARRIVES);
    final_reads(has_17, NULL, has_17);
    fails("final-reads", "n2 did not answer the read request");
    broadcast_17("workload=broadcast strict=false", ARRIVES);
    final_reads(has_17, NULL, has_17);
    fails("final-reads", "n2");
}

TEST(unfair_runs_are_inconclusive)
{
    broadcast_17("workload=broadcast", CUT);
    (void)interrupt();
    expect(VERDICT_UNKNOWN, "delivery", "ended before the final reads");
    broadcast_17("workload=broadcast", CUT);
    kill_node(2);
    final_reads(has_17, NULL, empty);
    expect(VERDICT_UNKNOWN, "delivery", "a fault was still in effect");
    broadcast_17("workload=broadcast expect_faults=true", ARRIVES);
    final_reads(has_17, has_17, has_17);
    expect(VERDICT_UNKNOWN, "faults", "no fault coincided with a request");
    broadcast_17("workload=broadcast", CUT);
    run.seq[CLIENTS]++;
    final_reads(has_17, has_17, empty);
    assert_int_equal(finish()->verdict, VERDICT_UNKNOWN);
    broadcast_17("workload=broadcast", ARRIVES);
    run.seq[2]++; /* The verdict does not depend on a node's own events. */
    final_reads(has_17, has_17, has_17);
    passes();
}

static void slow_broadcast(const char *settings)
{
    broadcast_17(settings, CUT);
    run.now += 500 * MS;
    call(3, "read", "{}", empty);
    message(2, 3, "gossip", "{'values':[17]}", ARRIVES);
    final_reads(has_17, has_17, has_17);
}

TEST(statistics_and_targets)
{
    slow_broadcast("workload=broadcast max_msgs_per_op=1 max_latency_ms=600");
    passes();
    const struct report *r = check_report(run.check);
    assert_int_equal(r->total.ok, 5);
    assert_int_equal(r->servers.sent, 4);
    assert_int_equal(r->servers.received, 3);
    assert_int_equal(r->clients.sent, 10);
    assert_int_equal(r->stable_latencies.max_ms, 507);
    struct buf results = {0};
    check_write_results(run.check, &results);
    buf_append(&results, bytes_of("", 1));
    assert_non_null(strstr((char *)results.base, ":msgs-per-op 0.8"));
    assert_non_null(strstr((char *)results.base, ":stable-latencies {0 507, 0.5 507,"));
    buf_free(&results);
    slow_broadcast("workload=broadcast max_median_latency_ms=400");
    fails("stable-latency", "n1 -> n2 -> n3");
    slow_broadcast("workload=broadcast max_msgs_per_op=0.8");
    fails("messages-per-op", "0.60 per operation: gossip");
    slow_broadcast("workload=broadcast max_msgs_per_op=0.8 strict=false");
    warns("messages-per-op", "fewer than 0.8");
}

TEST(availability_and_progress)
{
    begin("workload=unique-ids availability=1 expect_faults=true");
    kill_node(1);
    call(1, "generate", "{}", NULL);
    start(1, "external", "");
    call(1, "generate", "{}", "{'id':1}");
    passes();
    begin("workload=unique-ids expect_faults=true");
    restart(1);
    call(2, "generate", "{}", "{'id':1}");
    expect(VERDICT_UNKNOWN, "faults", "recovery was not tested");
    begin("workload=unique-ids availability=1");
    call(1, "generate", "{}", "{'id':1}");
    struct request q;
    invoke(&q, 1, "generate", "{}");
    message(1, 2, "reserve", "{}", CUT);
    complete(&q, NULL);
    fails("availability", "A partition dropped a message from n1 to n2");
    begin("workload=unique-ids");
    call(1, "generate", "{}", "10");
    fails("progress", "with error 10 (not supported)");
}

TEST(mistakes)
{
    begin("workload=echo strict=false");
    External__Mistake m = EXTERNAL__MISTAKE__INIT;
    m.kind = EXTERNAL__MISTAKE_KIND__EXITED;
    m.text = TEXT("The program exited with code 1.");
    m.line = TEXT("Traceback\nKeyError: \x1b");
    emit_trace(2, &m.base);
    fails("protocol", "code 1.\n  Traceback\n  KeyError: ");
    assert_null(strchr(check_report(run.check)->properties[0].explanation, '\x1b'));
}

static void add_with_timeouts(const char *settings)
{
    begin(settings);
    call(2, "add", "{'delta':4}", "{}");
    call(2, "add", "{'delta':-5}", NULL);
    call(2, "add", "{'delta':3}", NULL);
    call(2, "add", "{'delta':3}", NULL);
}

TEST(counters)
{
    for (int value = -3; value <= 12; value++) {
        char read[32];
        (void)snprintf(read, sizeof read, "{'value':%d}", value);
        add_with_timeouts("workload=pn-counter");
        final_reads(read, read, read);
        if (value == -1 || value == 2 || value == 4 || value == 5 || value == 7 || value == 10)
            passes();
        else
            fails("sum", "additions sum to 4");
    }
    add_with_timeouts("workload=pn-counter");
    final_reads("{'value':4}", "{'value':7}", "{'value':4}");
    fails("convergence", "n1 returned 4, but n2 returned 7");

    add_with_timeouts("workload=pn-counter");
    begin_final_phase();
    struct request q;
    invoke(&q, 2, "read", "{}");
    Service__StaleRead stale = SERVICE__STALE_READ__INIT;
    stale.store = TEXT("seq-kv");
    stale.sender = TEXT("n2");
    emit_trace(SERVICES, &stale.base);
    complete(&q, "{'value':0}");
    fails("sum", "seq-kv answered a request from n2 with stale data");
}

static void write_twice(const char *settings)
{
    begin(settings);
    call(3, "read", "{'key':0}", "20");
    call(1, "write", "{'key':0,'value':1}", "{}");
    call(1, "cas", "{'key':0,'from':1,'to':2}", "{}");
}

TEST(registers)
{
    write_twice("workload=lin-kv");
    call(2, "cas", "{'key':0,'from':1,'to':3}", "22");
    call(2, "write", "{'key':0,'value':4}", NULL);
    call(3, "read", "{'key':0}", "{'value':4}");
    passes();
    write_twice("workload=lin-kv");
    call(2, "read", "{'key':0}", "{'value':1}");
    fails("linearizable", "read key 0 (returned 1)");
    fails("linearizable", "from its own state");
    write_twice("workload=lin-kv");
    call(2, "cas", "{'key':0,'from':2,'to':3}", "22");
    fails("error-codes", "cas key 0 from 2 to 3 (error 22)");
    write_twice("workload=lin-kv strict=false");
    call(2, "read", "{'key':0}", "20");
    warns("error-codes", "read key 0 (error 20)");
}

static void begin_transactions(const char *workload, const char *model)
{
    char settings[TEXT_SIZE];
    (void)snprintf(settings, sizeof settings, "workload=%s consistency_models=%s", workload, model);
    begin(settings);
}

static void lost_update(const char *model)
{
    begin_transactions("txn-rw-register", model);
    call(1, "txn", "{'txn':[['r',1,null],['w',1,1]]}", "{'txn':[['r',1,null],['w',1,1]]}");
    call(2, "txn", "{'txn':[['r',1,null],['w',1,2]]}", "{'txn':[['r',1,null],['w',1,2]]}");
}

static void append_out_of_order(const char *model)
{
    begin_transactions("txn-list-append", model);
    call(1, "txn", "{'txn':[['append',1,1]]}", "{'txn':[['append',1,1]]}");
    call(1, "txn", "{'txn':[['append',1,2]]}", "{'txn':[['append',1,2]]}");
    call(2, "txn", "{'txn':[['r',1,null]]}", "{'txn':[['r',1,[2,1]]]}");
}

TEST(durable_store)
{
    static const char key[] = "{'key':1}", first[] = "{'value':10}", missing[] = "{'value':null}";
    begin("workload=durable-kv");
    call(1, "read", key, missing);
    call(1, "write", "{'key':1,'value':10}", "{}");
    call(1, "write", "{'key':1,'value':11}", NULL);
    call(1, "read", key, first);
    call(1, "read", key, "{'value':11}");
    passes();
    begin("workload=durable-kv");
    call(1, "write", "{'key':1,'value':10}", "{}");
    call(1, "read", key, missing);
    fails("linearizable", "returned null");
}

TEST(consistency_models)
{
    assert_true(isolation_known("PL-2+") && isolation_known("repeatable-read"));
    assert_false(isolation_known("converged") || isolation_known("fast"));
    lost_update("read-committed");
    passes();
    lost_update("read-atomic,cursor-stability");
    fails("isolation", "lost update");
    append_out_of_order("serializable");
    passes();
    append_out_of_order("strong-session-read-uncommitted");
    fails("isolation", "G0-process");
    append_out_of_order("strong-read-committed");
    fails("isolation", "G0-realtime");
}

TEST(transactions)
{
    begin_transactions("txn-rw-register", "read-uncommitted");
    call(1, "txn", "{'txn':[['w',1,1],['r',2,null],['w',2,2]]}",
         "{'txn':[['w',1,1],['r',2,1],['w',2,2]]}");
    call(2, "txn", "{'txn':[['w',2,1],['r',1,null],['w',1,2]]}",
         "{'txn':[['w',2,1],['r',1,1],['w',1,2]]}");
    fails("isolation", "G0");
    begin_transactions("txn-rw-register", "read-committed");
    call(1, "txn", "{'txn':[['w',1,1]]}", "30");
    call(2, "txn", "{'txn':[['r',1,null]]}", "{'txn':[['r',1,1]]}");
    fails("isolation", "aborted read (G1a)");
    begin_transactions("txn-list-append", "serializable");
    call(1, "txn", "{'txn':[['r',1,null],['append',1,1]]}", "{'txn':[['r',1,[]]]}");
    fails("replies", "must repeat the request's operations");
}

static void send_twice(const char *settings, const char *second_reply)
{
    begin(settings);
    call(1, "send", "{'key':'k','msg':7}", "{'offset':1}");
    call(2, "send", "{'key':'k','msg':8}", second_reply);
}

static const char from_0[] = "{'offsets':{'k':0}}", both[] = "{'msgs':{'k':[[1,7],[5,8]]}}";

static void commit_and_list(const char *settings, const char *committed, const char *listed)
{
    send_twice(settings, "{'offset':5}");
    call(1, "poll", from_0, both);
    call(1, "commit_offsets", committed, "{}");
    call(1, "assign", "{'keys':['k']}", listed);
    begin_final_phase();
    call(1, "poll", from_0, both);
}

TEST(logs)
{
    send_twice("workload=kafka", "{'offset':1}");
    fails("log", "inconsistent offsets");
    send_twice("workload=kafka", "{'offset':5}");
    call(1, "poll", from_0, both);
    call(2, "poll", from_0, "{'msgs':{'k':[[5,8]]}}");
    fails("polls", "The key has a record at offset 1");
    send_twice("workload=kafka strict=false", "{'offset':5}");
    begin_final_phase();
    call(1, "poll", from_0, "{'msgs':{'k':[[1,7]]}}");
    call(1, "poll", "{'offsets':{'k':2}}", "{'msgs':{}}");
    fails("delivery", "from offset 2 still returned nothing");

    commit_and_list("workload=kafka", "{'offsets':{'k':1}}", "{'offsets':{'k':2}}");
    passes();
    commit_and_list("workload=kafka", "{'offsets':{'k':1}}", "{'offsets':{'k':6}}");
    fails("committed-offsets", "never processes the record at offset 5");
    commit_and_list("workload=kafka", "{'offsets':{'k':5}}", "{'offsets':{}}");
    fails("committed-offsets", "returned nothing for that key");
    commit_and_list("workload=kafka strict=false", "{'offsets':{'k':5}}", "{'offsets':{'k':1}}");
    warns("committed-offsets", "returned 1 for that key");

    send_twice("workload=kafka", "{'offset':5}");
    call(1, "commit_offsets", "{'offsets':{'k':5}}", "{}");
    begin_final_phase();
    call(2, "assign", "{'keys':['k']}", "{'offsets':{}}");
    call(2, "poll", from_0, both);
    fails("committed-offsets", "Another client had made the commit");
}

static void expect_history(enum history_model expected, uint32_t operations)
{
    struct history h;
    char why[200] = "";
    enum history_model model = MODEL_UNKNOWN;
    (void)finish();
    history_init(&h, false);
    (void)history_read(&h, buf_bytes(&run.history), &model, why, sizeof why);
    assert_string_equal(why, "");
    assert_int_equal(model, expected);
    assert_int_equal(h.operations.n, operations);
    history_free(&h);
}

TEST(histories_can_be_read_back)
{
    write_twice("workload=lin-kv");
    expect_history(MODEL_CAS, 3);
    append_out_of_order("serializable");
    expect_history(MODEL_LIST_APPEND, 3);
    commit_and_list("workload=kafka", "{'offsets':{'k':1}}", "{'offsets':{'k':1}}");
    expect_history(MODEL_LOG, 6);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(echo),
        cmocka_unit_test(unique_ids),
        cmocka_unit_test(lost_values_are_traced),
        cmocka_unit_test(other_numbers_are_not_taken_for_values),
        cmocka_unit_test(an_unclear_trail_gives_no_cause),
        cmocka_unit_test(overload_excuses_slowness_but_not_wrong_answers),
        cmocka_unit_test(a_slow_reply_shows_overload_only_amid_heavy_traffic),
        cmocka_unit_test(a_read_is_called_stale_only_if_no_other_write_explains_it),
        cmocka_unit_test(reports_name_storms_errors_and_default_values),
        cmocka_unit_test(reads_of_sets),
        cmocka_unit_test(unfair_runs_are_inconclusive),
        cmocka_unit_test(statistics_and_targets),
        cmocka_unit_test(availability_and_progress),
        cmocka_unit_test(mistakes),
        cmocka_unit_test(counters),
        cmocka_unit_test(registers),
        cmocka_unit_test(durable_store),
        cmocka_unit_test(consistency_models),
        cmocka_unit_test(transactions),
        cmocka_unit_test(logs),
        cmocka_unit_test(histories_can_be_read_back),
    };
    return cmocka_run_group_tests(tests, NULL, forget);
}
