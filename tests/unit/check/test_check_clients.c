/* Tests the linearizability check of a replicated store, both during a run and at its end. */
#include "unit/support/check_tale.h"

/* Starts two replicas of one store. If `whole` is set, the check runs only at the end. */
static struct tale start_shared_store(bool whole)
{
    struct tale t = begin();
    if (whole)
        check_at_the_end(t.check);
    spawn(&t, 1, "raft", NULL, NULL);
    spawn(&t, 2, "raft", NULL, NULL);
    return t;
}

static void write_at(struct tale *t, uint32_t node, uint64_t request, const char *value)
{
    History__Op op = make_op("set", "k", value, 0);
    invoke_at(t, node, request, &op, 1);
    complete_at(t, node, request, &op, 1);
}

static void read_at(struct tale *t, uint32_t node, uint64_t request, const char *value)
{
    History__Op ask = make_op("get", "k", NULL, 0);
    History__Op told = make_op("get", "k", value, 0);
    invoke_at(t, node, request, &ask, 1);
    complete_at(t, node, request, &told, 1);
}

static void a_stale_read_violates_linearizability(void **state)
{
    (void)state;
    for (int whole = 0; whole < 2; whole++) {
        struct tale t = start_shared_store(whole);
        write_at(&t, 1, 1, "a");
        read_at(&t, 2, 1, "a");
        write_at(&t, 2, 2, "b");
        read_at(&t, 1, 2, "b");
        end(&t, "linearizable", VERDICT_PROVEN);

        t = start_shared_store(whole); /* n2 will return a stale value. */
        write_at(&t, 1, 1, "a");
        write_at(&t, 1, 2, "b");
        read_at(&t, 2, 1, "a");
        const struct finding *all;
        bool seen = false;
        for (uint32_t i = 0, n = check_peek(t.check, &all); i < n; i++)
            seen |=
                strcmp(all[i].invariant, "linearizable") == 0 && all[i].verdict == VERDICT_REFUTED;
        assert_int_equal(seen, !whole);
        end(&t, "linearizable", VERDICT_REFUTED);
    }
}

static void read_two_stale_keys(bool whole)
{
    struct tale t = start_shared_store(whole);
    for (uint64_t i = 0; i < 2; i++) {
        History__Op writes[] = {make_op("set", "k", i ? "b" : "a", 0), make_op("set", "j", "a", 0)};
        invoke_at(&t, 1, i + 1, writes, 2);
        complete_at(&t, 1, i + 1, writes, 2);
    }
    History__Op reads[] = {make_op("get", "k", "a", 0), make_op("get", "j", "a", 0)};
    invoke_at(&t, 2, 1, reads, 2);
    complete_at(&t, 2, 1, reads, 2);
    const struct finding *f;
    check_end(t.check, t.now);
    for (uint32_t n = check_findings(t.check, &f); n > 1 && f->verdict != VERDICT_REFUTED; n--)
        f++;
    assert_non_null(strstr(f->sentence, "had left k with 'b'"));
    assert_int_equal(f->n_events, 2);
    check_free(t.check);
}

static void a_stale_read_of_several_keys_cites_the_newer_write(void **state)
{
    (void)state;
    read_two_stale_keys(false);
    read_two_stale_keys(true);
}

static void an_interrupted_write_takes_effect_at_most_once(void **state)
{
    (void)state;
    for (int both = 0; both < 2; both++) {
        struct tale t = start_shared_store(false);
        History__Op op = make_op("set", "k", "a", 0);
        write_at(&t, 2, 1, "before");
        invoke_at(&t, 1, 1, &op, 1);
        leave(&t, 1, 9, 0, 1);
        read_at(&t, 2, 2, "before");
        read_at(&t, 2, 3, "a");
        if (both)
            read_at(&t, 2, 4, "before");
        end(&t, "linearizable", both ? VERDICT_REFUTED : VERDICT_PROVEN);
    }
}

static void pipelined_requests_must_apply_in_order(void **state)
{
    (void)state;
    for (int swapped = 0; swapped < 2; swapped++) {
        struct tale t = start_shared_store(false);
        History__Op a = make_op("set", "k", "a", 0);
        History__Op b = make_op("set", "k", "b", 0);
        invoke_at(&t, 1, 1, &a, 1);
        invoke_at(&t, 1, 2, &b, 1);
        complete_at(&t, 1, 1, &a, 1);
        complete_at(&t, 1, 2, &b, 1);
        read_at(&t, 2, 1, swapped ? "a" : "b");
        end(&t, "linearizable", swapped ? VERDICT_REFUTED : VERDICT_PROVEN);
    }
}

static void write_with_expiry(struct tale *t, uint32_t node, uint64_t request, const char *value)
{
    History__Op ops[] = {make_op("set", "k", value, 0), make_op("expire", "k", NULL, 0)};
    invoke_at(t, node, request, ops, 2);
    complete_at(t, node, request, ops, 2);
}

/* An expired key must not come back, and overwriting a key cancels its expiry. */
static void an_expiring_key_may_disappear_once(void **state)
{
    static const struct {
        const char *reads[3]; /* NULL means that the key is absent. */
        bool anew;
        enum verdict verdict;
    } tales[] = {
        {{"a", NULL, NULL}, false, VERDICT_PROVEN}, {{"a", NULL, "a"}, false, VERDICT_REFUTED},
        {{"a", "a", "b"}, false, VERDICT_REFUTED},  {{"b", "b", "b"}, true, VERDICT_PROVEN},
        {{"b", NULL, NULL}, true, VERDICT_REFUTED},
    };
    (void)state;
    for (size_t i = 0; i < sizeof tales / sizeof tales[0]; i++) {
        struct tale t = start_shared_store(i % 2);
        write_with_expiry(&t, 1, 1, "a");
        if (tales[i].anew)
            write_at(&t, 1, 2, "b");
        for (uint64_t k = 0; k < 3; k++)
            read_at(&t, 2, k + 1, tales[i].reads[k]);
        end(&t, "linearizable", tales[i].verdict);
    }
}

/* FLUSHALL deletes existing keys and may delete concurrent writes, but never later ones. */
static void flushall_deletes_each_key(void **state)
{
    History__Op flush = make_op("flush", "", NULL, 0);
    (void)state;
    for (int whole = 0; whole < 2; whole++)
        for (int i = 0; i < 4; i++) {
            struct tale t = start_shared_store(whole);
            History__Op other = make_op("set", "other", "b", 0);
            write_at(&t, 1, 1, "a");
            invoke_at(&t, 1, 2, &flush, 1);
            invoke_at(&t, 2, 1, &other, 1);
            complete_at(&t, 2, 1, &other, 1);
            if (i < 3)
                complete_at(&t, 1, 2, &flush, 1);
            else
                leave(&t, 1, 9, 0, 1); /* The crash leaves the outcome unknown. */
            if (i == 1)
                write_at(&t, 2, 2, "c");
            read_at(&t, 2, 3, i == 0 ? NULL : i == 1 ? "c" : "a");
            History__Op ask = make_op("get", "other", NULL, 0);
            invoke_at(&t, 2, 4, &ask, 1);
            complete_at(&t, 2, 4, &ask, 1); /* The key is absent. */
            end(&t, "linearizable", i == 2 ? VERDICT_REFUTED : VERDICT_PROVEN);
        }
}

/* n3 and n4 form a second store, which has a key of the same name and is not flushed. */
static void separate_stores_are_checked_separately(void **state)
{
    History__Op flush = make_op("flush", "", NULL, 0);
    (void)state;
    for (int i = 0; i < 4; i++) {
        struct tale t = start_shared_store(i % 2);
        spawn(&t, 3, "raft", NULL, NULL);
        spawn(&t, 4, "raft", NULL, NULL);
        write_at(&t, 1, 1, "a");
        write_at(&t, 3, 1, "b");
        invoke_at(&t, 1, 2, &flush, 1);
        complete_at(&t, 1, 2, &flush, 1);
        read_at(&t, 2, 1, NULL);
        read_at(&t, 4, 1, i < 2 ? "b" : NULL);
        end(&t, "linearizable", i < 2 ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

static void flushall_is_ordered_within_a_transaction(void **state)
{
    (void)state;
    for (int found = 0; found < 2; found++) {
        struct tale t = start_shared_store(found);
        History__Op ops[] = {make_op("get", "k", NULL, 0), make_op("flush", "", NULL, 0),
                             make_op("get", "k", NULL, 0)};
        History__Op told[] = {make_op("get", "k", "a", 0), make_op("flush", "", NULL, 0),
                              make_op("get", "k", found ? "a" : NULL, 0)};
        write_at(&t, 1, 1, "a");
        invoke_at(&t, 1, 2, ops, 3);
        complete_at(&t, 1, 2, told, 3);
        read_at(&t, 2, 1, NULL);
        end(&t, "linearizable", found ? VERDICT_REFUTED : VERDICT_PROVEN);
    }
}

static void a_truncated_operation_may_have_written_any_key(void **state)
{
    (void)state;
    for (int i = 0; i < 4; i++) {
        struct tale t = start_shared_store(i % 2);
        History__Op op = make_op("set", "other", "b", 0);
        History__Op *ops[] = {&op};
        History__Invoke m = HISTORY__INVOKE__INIT;
        m.client = 1;
        m.request = 1;
        m.ops = ops;
        m.n_ops = 1;
        m.partial = true;
        trace(&t, 1, INVOKE, &m.base);
        complete_at(&t, 1, 1, &op, 1);
        write_at(&t, 1, 2, "a");
        read_at(&t, 2, 1, "untold");
        read_at(&t, 2, 2, i < 2 ? "untold" : "a");
        end(&t, "linearizable", i < 2 ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

/* The history event lists only 64 of the MSET's keys, but the request contains all of them. */
static void a_truncated_operation_is_completed_from_its_request(void **state)
{
    enum { KEYS = 100, TOLD = 64 };
    (void)state;
    for (int i = 0; i < 4; i++) {
        struct tale t = start_shared_store(i % 2);
        struct buf frame = {0};
        char keys[KEYS][8];
        History__Op ops[TOLD], *list[TOLD];
        buf_printf(&frame, "*%d\r\n$4\r\nMSET\r\n", 1 + 2 * KEYS);
        for (int k = 0; k < KEYS; k++) {
            (void)snprintf(keys[k], sizeof keys[k], k == KEYS - 1 ? "k" : "key%02d", k);
            buf_printf(&frame, "$%zu\r\n%s\r\n$1\r\n%c\r\n", strlen(keys[k]), keys[k], 'a' + k % 9);
            if (k < TOLD) {
                static const char *const values[] = {"a", "b", "c", "d", "e", "f", "g", "h", "i"};
                ops[k] = make_op("set", keys[k], values[k % 9], 0);
                list[k] = &ops[k];
            }
        }
        Orrery__Event e = ORRERY__EVENT__INIT;
        Orrery__Request request = ORRERY__REQUEST__INIT;
        request.client = request.request = 1;
        request.body = (ProtobufCBinaryData){frame.len, frame.base};
        e.instance = 1;
        e.body_case = ORRERY__EVENT__BODY_REQUEST;
        e.request = &request;
        tell(&t, 1, &e);
        History__Invoke m = HISTORY__INVOKE__INIT;
        History__Complete done = HISTORY__COMPLETE__INIT;
        m.client = m.request = done.client = done.request = 1;
        m.ops = done.ops = list;
        m.n_ops = done.n_ops = TOLD;
        m.partial = done.partial = true;
        trace(&t, 1, INVOKE, &m.base);
        trace(&t, 1, COMPLETE, &done.base);
        read_at(&t, 2, 1, i < 2 ? "a" : "b"); /* (KEYS - 1) % 9 is 0. */
        buf_free(&frame);
        end(&t, "linearizable", i < 2 ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

/* A value left by an earlier run may expire, but it must not change or come back. */
static void a_recovered_store_may_start_with_any_value(void **state)
{
    static const struct {
        const char *reads[3];
        enum verdict verdict;
    } tales[] = {
        {{"old", "old", NULL}, VERDICT_PROVEN},
        {{NULL, NULL, NULL}, VERDICT_PROVEN},
        {{"old", NULL, "old"}, VERDICT_REFUTED},
        {{"old", "older", "older"}, VERDICT_REFUTED},
    };
    (void)state;
    for (size_t i = 0; i < 2 * sizeof tales / sizeof tales[0]; i++) {
        struct tale t = start_shared_store(i % 2);
        recovered_from_disk(&t, 2);
        for (uint64_t k = 0; k < 3; k++)
            read_at(&t, 2, k + 1, tales[i / 2].reads[k]);
        end(&t, "linearizable", tales[i / 2].verdict);
    }
}

static void dropped_events_make_the_verdict_unknown(void **state)
{
    (void)state;
    struct tale t = start_shared_store(false);
    write_at(&t, 1, 1, "a");
    hole(&t, 2);
    read_at(&t, 1, 2, "b");
    end(&t, "linearizable", VERDICT_UNKNOWN);
}

/* A stale read is a violation unless the dropped events could have rewritten the old value. */
static void a_violation_before_dropped_events_is_still_reported(void **state)
{
    (void)state;
    for (int i = 0; i < 4; i++) {
        bool whole = i % 2, behind = i / 2;
        struct tale t = start_shared_store(whole);
        t.now = SECOND;
        write_at(&t, 1, 1, "a");
        write_at(&t, 1, 2, "b");
        t.now = 2 * SECOND;
        if (!behind)
            read_at(&t, 2, 1, "a");
        t.now = 3 * SECOND;
        write_at(&t, 1, 3, "c");
        write_at(&t, 2, 2, "d");
        t.now = 4 * SECOND;
        if (behind) /* n2's last event was at 3 s. */
            read_at(&t, 1, 4, "a");
        hole(&t, 2);
        read_at(&t, 1, 5, "x");
        end(&t, "linearizable", behind ? VERDICT_UNKNOWN : VERDICT_REFUTED);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_stale_read_violates_linearizability),
        cmocka_unit_test(a_stale_read_of_several_keys_cites_the_newer_write),
        cmocka_unit_test(an_interrupted_write_takes_effect_at_most_once),
        cmocka_unit_test(pipelined_requests_must_apply_in_order),
        cmocka_unit_test(an_expiring_key_may_disappear_once),
        cmocka_unit_test(flushall_deletes_each_key),
        cmocka_unit_test(separate_stores_are_checked_separately),
        cmocka_unit_test(flushall_is_ordered_within_a_transaction),
        cmocka_unit_test(a_truncated_operation_may_have_written_any_key),
        cmocka_unit_test(a_truncated_operation_is_completed_from_its_request),
        cmocka_unit_test(a_recovered_store_may_start_with_any_value),
        cmocka_unit_test(dropped_events_make_the_verdict_unknown),
        cmocka_unit_test(a_violation_before_dropped_events_is_still_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
