/* Each flaw is caught by a checker that does not know of it, within so many seeds; and what is left
 * of the first that catches it, when shrunk, still does. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/registry.h"
#include "sim/campaign/trial.h"
#include "sim/pinned.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool fails(struct trial *t, struct outcome *o)
{
    char why[300];
    if (trial_run(t, NULL, o, why, sizeof why) != 0)
        fail_msg("%s", why);
    return o->failed;
}

/* At least two seeds find it, so that it does not hang on one. */
static void caught(const char *protocol, const char *flaw, const char *by, uint64_t seeds)
{
    struct trial_wish wish = {
        .protocol = protocol, .flaws = &flaw, .n_flaws = 1, .edition = EDITION};
    int found = 0;
    for (uint64_t seed = 1; seed <= seeds && found < 2; seed++) {
        struct trial t;
        struct outcome o;
        char why[300];
        assert_true(trial_draw(&t, seed, &wish, why, sizeof why));
        /* A bug may also leave the cluster stuck, but its own checker must still catch it. */
        if (fails(&t, &o) && strcmp(o.invariant, "cluster progress") != 0) {
            *strchr(o.invariant, ' ') = '/';
            if (!strstr(by, o.invariant))
                fail_msg("%s was caught by %s: %s", flaw, o.invariant, o.why);
            found++;
        }
        trial_free(&t);
    }
    if (found < 2)
        fail_msg("%s of %s was not caught within %" PRIu64 " seeds", flaw, protocol, seeds);
}

static void flaws_are_caught(void **state)
{
    int flaws = 0;
    (void)state;
    for (uint32_t p = 0; registry_at(p); p++) {
        char line[PINNED_LINE_MAX], flaw[PINNED_LINE_MAX];
        FILE *f = fopen(pinned_path(registry_at(p)->name), "r");
        while (f && fgets(line, sizeof line, f)) {
            if (sscanf(line, "flaw %s", flaw) != 1)
                continue;
            caught(registry_at(p)->name, flaw, line, strtoull(strrchr(line, ' '), NULL, 10));
            flaws++;
        }
        if (f)
            (void)fclose(f);
    }
    assert_true(flaws > 0);
}

static void shrinking_keeps_what_matters(void **state)
{
    const char *flaw = "ack-before-sync";
    struct trial_wish wish = {.protocol = "kv", .flaws = &flaw, .n_flaws = 1, .edition = EDITION};
    struct trial t;
    struct outcome o;
    char why[300];
    uint64_t seed = 1;
    (void)state;
    for (;; seed++) {
        assert_true(trial_draw(&t, seed, &wish, why, sizeof why));
        /* One that restarts all at the end loses writes without any fault. */
        if (fails(&t, &o) && t.n_faults > 4 && !t.restart_all)
            break;
        trial_free(&t);
    }
    size_t left = 0;
    assert_true(trial_shrink(&t, &o) > 0);
    for (size_t i = 0; i < t.n_faults; i++)
        left += t.faults[i].out ? 0 : 1;
    /* One loss is enough. */
    assert_in_range(left, 1, 2);
    struct buf lines = {0};
    trial_print(&t, &lines);
    assert_non_null(memmem(lines.base, lines.len, "orrery ", 7));
    buf_free(&lines);
    struct outcome again;
    assert_true(fails(&t, &again));
    assert_int_equal(o.hash, again.hash);
    trial_free(&t);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(flaws_are_caught),
        cmocka_unit_test(shrinking_keeps_what_matters),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
