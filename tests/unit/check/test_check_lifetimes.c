/* Tests the checker that compares reads with each key's time to live (TTL). */
#include "unit/support/check_tale.h"

#define MS UINT64_C(1000000)

static void set_with_ttl(struct tale *t, uint64_t request, const char *key, int64_t ms)
{
    History__Op ops[] = {make_op("set", key, "1", 0), make_op("expire", key, NULL, ms)};
    invoke(t, request, ops, 2);
    t->now += 10 * MS;
    ops[1].number = 0;
    complete(t, request, ops, 2);
}

static void a_key_must_expire_neither_early_nor_late(void **state)
{
    static const struct {
        uint64_t after_ms;
        const char *found;
        enum verdict kv, raft; /* Raft may expire keys later. */
    } tales[] = {
        {1500, "1", VERDICT_PROVEN, VERDICT_PROVEN},
        {1500, NULL, VERDICT_REFUTED, VERDICT_REFUTED},
        {2050, "1", VERDICT_PROVEN, VERDICT_PROVEN},
        {1950, NULL, VERDICT_PROVEN, VERDICT_PROVEN},
        {3000, "1", VERDICT_REFUTED, VERDICT_PROVEN},
        {9000, "1", VERDICT_REFUTED, VERDICT_REFUTED},
        {9000, NULL, VERDICT_PROVEN, VERDICT_PROVEN},
    };
    (void)state;
    for (size_t i = 0; i < sizeof tales / sizeof tales[0]; i++)
        for (int shared = 0; shared < 2; shared++) {
            struct tale t = begin();
            spawn(&t, 1, shared ? "raft" : "kv", NULL, NULL);
            set_with_ttl(&t, 1, "a", 2000);
            t.now += tales[i].after_ms * MS;
            get(&t, 2, "a", tales[i].found);
            end(&t, "lifetimes", shared ? tales[i].raft : tales[i].kv);
        }
}

static void a_read_that_overlaps_a_write_is_not_checked(void **state)
{
    (void)state;
    for (int i = 0; i < 5; i++) {
        struct tale t = begin_kv();
        History__Op ask = make_op("get", "a", NULL, 0), del = make_op("del", "a", NULL, 1);
        set_with_ttl(&t, 1, "a", 2000);
        if (i == 0)
            invoke(&t, 3, &del, 1); /* This DEL never completes. */
        invoke(&t, 4, &ask, 1);
        if (i == 1) {
            invoke(&t, 3, &del, 1);
            complete(&t, 3, &del, 1);
        }
        if (i == 2)
            set(&t, 5, "a", "2", true);
        if (i == 3)
            set_with_ttl(&t, 5, "a", 1);
        if (i == 4) {
            History__Op flush = make_op("flush", NULL, NULL, 0);
            invoke(&t, 5, &flush, 1);
            complete(&t, 5, &flush, 1);
        }
        complete(&t, 4, &ask, 1);
        end(&t, "lifetimes", VERDICT_NOTHING);
    }
}

static void a_crash_must_not_shorten_a_ttl(void **state)
{
    (void)state;
    for (int gone = 0; gone < 2; gone++) {
        struct tale t = begin_kv();
        set_with_ttl(&t, 1, "a", 2000);
        set(&t, 2, "b", "1", false);
        crash(&t);
        get(&t, 1, "a", gone ? NULL : "1");
        end(&t, "lifetimes", gone ? VERDICT_REFUTED : VERDICT_PROVEN);
    }
}

static void a_key_is_durable_until_it_expires(void **state)
{
    (void)state;
    for (int expired = 0; expired < 2; expired++) {
        struct tale t = begin_kv();
        set_with_ttl(&t, 1, "a", 2000);
        crash(&t);
        t.now += expired ? 2000 * MS : 0;
        get(&t, 1, "a", NULL);
        end(&t, "durability", expired ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

/* In a replicated store, the dropped events may have included a write to the key. */
static void dropped_events_limit_the_verdict(void **state)
{
    (void)state;
    for (int shared = 0; shared < 2; shared++)
        for (int first = 0; first < 2; first++) {
            struct tale t = begin();
            spawn(&t, 1, shared ? "raft" : "kv", NULL, NULL);
            set_with_ttl(&t, 1, "a", 2000);
            if (first)
                hole(&t, 1);
            get(&t, 2, "a", NULL);
            if (!first)
                hole(&t, 1);
            get(&t, 3, "a", NULL);
            end(&t, "lifetimes",
                first    ? VERDICT_NOTHING
                : shared ? VERDICT_UNKNOWN
                         : VERDICT_REFUTED);
        }
}

static void checking_resumes_after_flushall(void **state)
{
    (void)state;
    struct tale t = begin_kv();
    History__Op flush = make_op("flush", NULL, NULL, 0);
    invoke(&t, 1, &flush, 1);
    complete(&t, 1, &flush, 1);
    set_with_ttl(&t, 2, "a", 2000);
    get(&t, 3, "a", NULL);
    end(&t, "lifetimes", VERDICT_REFUTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_must_expire_neither_early_nor_late),
        cmocka_unit_test(a_read_that_overlaps_a_write_is_not_checked),
        cmocka_unit_test(a_key_is_durable_until_it_expires),
        cmocka_unit_test(a_crash_must_not_shorten_a_ttl),
        cmocka_unit_test(dropped_events_limit_the_verdict),
        cmocka_unit_test(checking_resumes_after_flushall),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
