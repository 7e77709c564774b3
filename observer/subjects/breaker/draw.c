#include "sim/campaign/probe.h"
#include "subjects/breaker/breaker.h"

#include "breaker.pb-c.h"

#include <stdio.h>

static void randomize_breaker_settings(struct trial *t, struct random *r)
{
    static const char *const places[] = {"by-chain", "in-edge", "in-orders", "in-stock",
                                         "everywhere"};
    static const char *const ignored[] = {"answered", "answered", "no-seat", "late", "failed"};
    trial_set(t, "breaker=%s", places[random_below(r, 5)]);
    trial_set(t, "sliding_window_type=%s", random_chance(r, 0.3) ? "time-based" : "count-based");
    trial_set(t, "sliding_window_size=%u", (unsigned)trial_between(r, 2, 20));
    trial_set(t, "minimum_number_of_calls=%u", (unsigned)trial_between(r, 1, 20));
    trial_set(t, "failure_rate_threshold=%u", (unsigned)trial_between(r, 10, 100));
    trial_set(t, "slow_call_rate_threshold=%u", (unsigned)trial_between(r, 10, 100));
    trial_set(t, "slow_call_duration_threshold_ms=%u", (unsigned)trial_between(r, 10, 300));
    trial_set(t, "wait_duration_in_open_state_ms=%u", (unsigned)trial_between(r, 100, 2000));
    trial_set(t, "wait_growth=%u", (unsigned)(random_chance(r, 0.7) ? 0 : 50));
    trial_set(t, "automatic_transition_from_open_to_half_open_enabled=%s",
              random_chance(r, 0.3) ? "true" : "false");
    trial_set(t, "permitted_number_of_calls_in_half_open_state=%u",
              (unsigned)trial_between(r, 1, 5));
    trial_set(t, "max_wait_duration_in_half_open_state_ms=%u",
              (unsigned)(random_chance(r, 0.5) ? 0 : trial_between(r, 50, 1000)));
    trial_set(t, "only_trials=%s", random_chance(r, 0.3) ? "true" : "false");
    trial_set(t, "ignored=%s", ignored[random_below(r, 5)]);
}

static void randomize_retry_settings(struct trial *t, struct random *r)
{
    trial_set(t, "attempt_timeout_ms=%u",
              (unsigned)(random_chance(r, 0.5) ? 0 : trial_between(r, 50, 300)));
    trial_set(t, "max_attempts=%u", (unsigned)trial_between(r, 1, 4));
    trial_set(t, "retry_wait_ms=%u", (unsigned)trial_between(r, 0, 100));
    trial_set(t, "retry_budget=%u", (unsigned)trial_between(r, 0, 50));
    trial_set(t, "retries_inside=%s", random_chance(r, 0.3) ? "true" : "false");
}

/* Makes a database stall, crash, slow down or return errors. */
static void plan_database_faults(struct trial *t, struct random *r)
{
    static const char *const kinds[] = {"pause", "slow", "errors", "kill"};
    for (nsec at = NSEC_PER_S; at + NSEC_PER_S < t->calm;) {
        nsec until = at + trial_between(r, 300, 3000) * NSEC_PER_MS;
        unsigned node = random_chance(r, 0.7) ? 9 : 5;
        uint64_t kind = random_below(r, 4);
        struct planned *p = trial_plan(t, at, until < t->calm ? until : t->calm);
        if (kind == 1) {
            (void)snprintf(p->begin, sizeof p->begin, "set n%u database_ms=%u", node,
                           (unsigned)trial_between(r, 50, 800));
            (void)snprintf(p->end[0], sizeof p->end[0], "set n%u database_ms=5", node);
        } else if (kind == 2) {
            (void)snprintf(p->begin, sizeof p->begin, "set n%u database_errors=%u", node,
                           (unsigned)trial_between(r, 20, 100));
            (void)snprintf(p->end[0], sizeof p->end[0], "set n%u database_errors=0", node);
        } else {
            (void)snprintf(p->begin, sizeof p->begin, "%s n%u", kinds[kind], node);
            (void)snprintf(p->end[0], sizeof p->end[0], "%s n%u", kind ? "restart" : "resume",
                           node);
        }
        at = until + trial_between(r, 200, 2000) * NSEC_PER_MS;
    }
}

/* Nested breakers that enter and leave the half-open state on timers can starve each other, as the
 * protocol's README explains. */
static bool nested_breakers_may_starve(const struct trial *t)
{
    return trial_has(t, "breaker=everywhere") &&
           trial_has(t, "automatic_transition_from_open_to_half_open_enabled=true") &&
           trial_number(t, "max_wait_duration_in_half_open_state_ms", 0) > 0;
}

static bool purchases_succeed(struct probe *p)
{
    enum { FIRST_EDGE = 2, CHAIN_LENGTH = 4, ATTEMPTS_FIRST = 4 };
    if (!probe_is_healthy(p, 1))
        return probe_exempt(p); /* n1 sends the requests. */
    for (uint32_t edge = FIRST_EDGE; edge + CHAIN_LENGTH - 1 <= p->trial->nodes;
         edge += CHAIN_LENGTH) {
        bool intact = true, served = false;
        for (uint32_t node = edge; node < edge + CHAIN_LENGTH; node++)
            intact &= probe_is_healthy(p, node);
        FOR_EVENTS (e, p, &breaker__ended__descriptor, 0, p->since) {
            const Breaker__Ended *call = (const Breaker__Ended *)e->message;
            served |= call->edge == edge && call->kind == BREAKER__KIND__BUY &&
                      call->outcome == BREAKER__OUTCOME__ANSWERED;
        }
        if (intact && !served && p->attempt > ATTEMPTS_FIRST &&
            nested_breakers_may_starve(p->trial))
            return probe_exempt(p);
        if (intact && !served)
            return probe_fail(p, "no purchase succeeded through n%u", edge);
    }
    return true;
}

static void let_nested_breakers_wait_for_trials(struct trial *t, struct random *r)
{
    (void)r;
    if (nested_breakers_may_starve(t))
        trial_override(t, "max_wait_duration_in_half_open_state_ms=0");
}

static const struct progress_rules progress = {
    .test = purchases_succeed,
    .types = {&breaker__ended__descriptor},
    .tolerated = tolerates_one,
    .delay_ms = 50,
    .adapt = let_nested_breakers_wait_for_trials,
};

void breaker_generate_trial(struct trial *t, struct random *r)
{
    t->nodes = 9;
    t->world.clients = 0;
    trial_set(t, "buys=%u", (unsigned)trial_between(r, 5, 60));
    trial_set(t, "looks=%u", (unsigned)trial_between(r, 0, 60));
    trial_set(t, "timeout_ms=%u", (unsigned)trial_between(r, 100, 800));
    trial_set(t, "seats=%u", (unsigned)trial_between(r, 2, 16));
    trial_set(t, "max_concurrent_calls=%u",
              (unsigned)(random_chance(r, 0.6) ? 0 : trial_between(r, 1, 8)));
    randomize_breaker_settings(t, r);
    randomize_retry_settings(t, r);
    t->rules = &progress;
    t->calm = trial_between(r, 6, 12) * NSEC_PER_S;
    t->end = t->calm + 6 * NSEC_PER_S;
    plan_database_faults(t, r);
}
