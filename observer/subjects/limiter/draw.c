#include "sim/campaign/probe.h"
#include "subjects/limiter/limiter.h"

#include "limiter.pb-c.h"

static bool gateways_admit(struct probe *p)
{
    /* n1 sends the traffic to one gateway per algorithm, and to the gateways that share a limit. */
    enum { FIRST_SHARER = 7 };
    if (!probe_is_healthy(p, 1))
        return probe_exempt(p);
    bool sharers_healthy = true;
    for (uint32_t node = FIRST_SHARER; node <= p->last_node; node++)
        sharers_healthy &= probe_is_healthy(p, node);
    /* The sharers count as one gateway, because any of them may use up their limit. */
    for (uint32_t node = 2; node <= FIRST_SHARER && node <= p->trial->nodes; node++) {
        bool needs_sharers = node == FIRST_SHARER && trial_has(p->trial, "share=exact");
        if (needs_sharers ? !sharers_healthy : !probe_is_healthy(p, node))
            continue;
        bool admitted = false;
        FOR_EVENTS (e, p, &limiter__decision__descriptor, 0, p->trial->probe)
            admitted |=
                (e->node < FIRST_SHARER ? e->node : FIRST_SHARER) == node &&
                ((const Limiter__Decision *)e->message)->outcome != LIMITER__OUTCOME__REFUSED;
        if (!admitted)
            return probe_fail(p, "the gateway n%u had admitted no request", node);
    }
    return true;
}

static const struct progress_rules progress = {
    .test = gateways_admit,
    .types = {&limiter__decision__descriptor},
    .tolerated = tolerates_one,
    .delay_ms = 100,
};

/* Generates a random trial with all five algorithms, a shared limit and frequent overload. */
void limiter_generate_trial(struct trial *t, struct random *r)
{
    static const char *const shapes[] = {"uneven", "uneven", "bursts", "boundary", "tenants"};
    static const char *const shares[] = {"exact", "exact", "local", "alone"};
    t->nodes = (uint32_t)trial_between(r, 7, 9);
    t->world.clients = 0;
    trial_set(t, "limit=%u", (unsigned)trial_between(r, 1, 20));
    trial_set(t, "window_ms=%u", (unsigned)trial_between(r, 50, 2000));
    trial_set(t, "burst=%u", (unsigned)trial_between(r, 1, 12));
    trial_set(t, "queue=%u", (unsigned)(random_chance(r, 0.5) ? 0 : trial_between(r, 1, 8)));
    trial_set(t, "meter=%s", random_chance(r, 0.5) ? "true" : "false");
    trial_set(t, "sharers=%u", (unsigned)trial_between(r, 1, 3));
    trial_set(t, "share=%s", shares[random_below(r, 4)]);
    trial_set(t, "exchange_ms=%u", (unsigned)trial_between(r, 10, 500));
    trial_set(t, "ask_timeout_ms=%u", (unsigned)trial_between(r, 20, 1000));
    trial_set(t, "fail_open=%s", random_chance(r, 0.3) ? "true" : "false");
    trial_set(t, "shape=%s", shapes[random_below(r, 5)]);
    double rate = trial_number(t, "limit", 8) / trial_number(t, "window_ms", 1000) * 1000;
    trial_set(t, "load=%.1f", rate * (double)trial_between(r, 5, 30) / 10 + 0.1);
    trial_set(t, "volley=%u", (unsigned)trial_between(r, 2, 40));
    trial_set(t, "every_ms=%u", (unsigned)trial_between(r, 100, 3000));
    trial_set(t, "gap_ms=%u", (unsigned)trial_between(r, 0, 10));
    t->rules = &progress;
    t->calm = trial_between(r, 3, 6) * NSEC_PER_S;
    t->end = t->calm + 2 * NSEC_PER_S;
}
