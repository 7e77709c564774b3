#include "course/try_search.h"

#include "check/try_traits.h"
#include "cluster/progress.h"

#include <string.h>

static const nsec time_for_replies = 300 * NSEC_PER_MS;
/* A shorter fault would rarely outlast an election timeout. */
static const nsec shortest_interval = 600 * NSEC_PER_MS;
/* The adapter starts to keep a stuck call's servers busy after 6 to 8 s, so this must be longer. */
static const char short_timeout[] = "timeout_ms=9000";
enum { FEW_NODES = 3 }; /* In each replica group. */
/* A program that hangs uses seconds in a single step, so such a run counts as this many steps. */
enum { STEPS_PER_HANG = 25000 };
/* The simulator has work to do even if the program takes few steps. */
enum { STEPS_PER_RUN_MIN = 200 };
enum { STEPS_PER_TURN = 4000 };

/* The sizes of the short runs. The last one keeps all nodes, because some bugs need more than
 * three. */
static const struct size {
    nsec duration;
    double share_of_rate;
    bool keeps_nodes;
} sizes[] = {
    {1500 * NSEC_PER_MS, 0.25, false},
    {3000 * NSEC_PER_MS, 0.5, false},
    {3000 * NSEC_PER_MS, 0.5, true},
};
enum { SIZES = sizeof sizes / sizeof *sizes };

bool try_attempt(struct try_attempts *a, const struct try_options *o, nsec length,
                 bool skips_recovery, struct try_case *c)
{
    progress("Shrinking the failure: attempt %u", ++a->runs);
    struct try_options test = *o;
    struct try_case_options limits = {.steps_max = a->steps_left};
    if (skips_recovery && !a->waits_for_stuck_call)
        limits.until = length + time_for_replies;
    if (try_has_clerks(o->workload) && (skips_recovery || !a->waits_for_stuck_call) &&
        test.n_settings < TRY_SETTINGS_MAX)
        test.settings[test.n_settings++] = short_timeout;
    try_case_run(c, &test, a->programs, &limits);
    const uint64_t steps = (c->steps > STEPS_PER_RUN_MIN ? c->steps : STEPS_PER_RUN_MIN) +
                           (c->worst >= STEP_STOPPED ? STEPS_PER_HANG : 0);
    a->steps_left -= steps < a->steps_left ? steps : a->steps_left;
    return c->verdict == VERDICT_REFUTED &&
           bytes_equal(buf_bytes(&c->signature), buf_bytes(&a->failure->signature));
}

/* Most bugs of a key/value lab need a server that misses a whole snapshot during a fault. The
 * faults therefore start sooner but keep their length, and snapshots become more frequent. */
static struct try_options condense(const struct try_options *o, bool is_shortest)
{
    struct try_options small = *o;
    const nsec duration = (is_shortest ? 3000 : 4500) * NSEC_PER_MS;
    small.nemesis.delay = 0;
    small.duration = duration < o->duration ? duration : o->duration;
    small.rate = is_shortest ? o->rate : o->rate / 2;
    if (try_options_have_setting(o, "lab_part=compaction") && o->n_settings + 3 <= TRY_SETTINGS_MAX)
        small.settings[small.n_settings++] = "max_raft_state=250";
    return small;
}

static struct try_options reduce_to(const struct try_options *o, const struct size *size)
{
    struct try_options small = *o;
    const uint32_t few = FEW_NODES * (o->nemesis.groups ? o->nemesis.groups : 1);
    if (!size->keeps_nodes && !o->names && o->nodes > few)
        small.nodes = few;
    if (o->nemesis.delay + size->duration < o->duration)
        small.duration = o->nemesis.delay + size->duration;
    small.rate = o->rate * size->share_of_rate;
    /* A short run gets about as many faults as the original. */
    const nsec interval = o->nemesis.interval / NSEC_PER_MS * (small.duration / NSEC_PER_MS) /
                          (o->duration / NSEC_PER_MS) * NSEC_PER_MS;
    if (o->nemesis.faults && o->nemesis.interval > shortest_interval)
        small.nemesis.interval = interval > shortest_interval ? interval : shortest_interval;
    return small;
}

/* Tries further seeds of one size until only `reserved` steps are left. */
static bool search_size(struct try_attempts *a, struct try_options *test, uint64_t reserved,
                        bool skips_recovery, struct try_case *c)
{
    while (a->steps_left > reserved) {
        test->seed++;
        if (try_attempt(a, test, test->duration, skips_recovery, c))
            return true;
        try_case_free(c);
    }
    return false;
}

bool try_search(struct try_attempts *a, const struct try_options *o, bool skips_recovery,
                struct try_options *found, struct try_case *c)
{
    struct try_options tests[SIZES];
    for (size_t i = 0; i < SIZES; i++) {
        tests[i] = try_has_clerks(o->workload) ? condense(o, i == 0) : reduce_to(o, &sizes[i]);
        tests[i].seed = 0;
    }
    /* The sizes with few nodes take turns, because many bugs appear at only one of them. All nodes
     * are the last resort. */
    const uint64_t last_resort = tests[0].nodes < o->nodes ? a->steps_left / 4 : 0;
    *c = (struct try_case){0};
    for (size_t turn = 0; a->steps_left > 0; turn++) {
        struct try_options *test =
            &tests[a->steps_left > last_resort ? turn % (SIZES - 1) : SIZES - 1];
        const uint64_t reserved =
            a->steps_left > STEPS_PER_TURN ? a->steps_left - STEPS_PER_TURN : 0;
        if (search_size(a, test, reserved, skips_recovery, c)) {
            *found = *test;
            return true;
        }
    }
    return false;
}
