/* Brokers periodically replace old metadata records with a snapshot. The history must list every
 * key of those commands, or their linearizability cannot be checked. */
#include "unit/support/unit.h"

#include "history.pb-c.h"
#include "sim/campaign/trial.h"

#include <stdio.h>
#include <string.h>

enum { CHANGES = 130 }; /* A snapshot is taken after 100 records. */

struct seen {
    uint32_t invoke; /* The trace type of history.Invoke plus one, or 0 if not yet known. */
    uint32_t commands;
    uint32_t on_many_keys;
};

static void on_entry(void *ctx, const struct entry *entry)
{
    struct seen *s = ctx;
    Orrery__Event *e = orrery__event__unpack(NULL, entry->event.len, entry->event.base);
    assert_non_null(e);
    for (uint32_t i = 0; e->body_case == ORRERY__EVENT__BODY_START && i < e->start->n_types; i++)
        if (strcmp(e->start->types[i], "history.Invoke") == 0)
            s->invoke = i + 1;
    if (e->body_case == ORRERY__EVENT__BODY_TRACE && e->trace->type + 1 == s->invoke) {
        History__Invoke *m = history__invoke__unpack(NULL, e->trace->body.len, e->trace->body.data);
        assert_non_null(m);
        assert_false(m->partial);
        s->commands++;
        s->on_many_keys += m->n_ops > 1 && strcmp(m->ops[0]->f, "set") == 0;
        history__invoke__free_unpacked(m, NULL);
    }
    orrery__event__free_unpacked(e, NULL);
}

static void metadata_compaction_is_recorded_in_full(void **state)
{
    const struct trial_wish wish = {.protocol = "kafka", .nodes = 3, .edition = EDITION};
    struct seen seen = {0};
    const struct trial_watch watch = {.entry = on_entry, .ctx = &seen};
    struct trial t;
    struct outcome o;
    char why[300];
    (void)state;
    assert_true(trial_draw(&t, 1, &wish, why, sizeof why));
    t.n_faults = 0;
    for (uint64_t i = 0; i < CHANGES; i++) {
        nsec at = NSEC_PER_S + i * 5 * NSEC_PER_MS;
        (void)snprintf(trial_plan(&t, at, at)->begin, TRIAL_LINE_MAX,
                       "do n1 config lamps retention.ms=%u", 1000000 + (unsigned)i);
    }
    if (trial_run(&t, &watch, &o, why, sizeof why) != 0 || o.failed)
        fail_msg("%s", o.failed ? o.why : why);
    trial_free(&t);
    assert_true(seen.commands > CHANGES);
    assert_true(seen.on_many_keys > 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(metadata_compaction_is_recorded_in_full)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
