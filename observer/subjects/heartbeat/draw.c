#include "sim/campaign/probe.h"
#include "subjects/heartbeat/heartbeat.h"

static nsec ms_to_ns(double v)
{
    return v > 0 && v < 1e9 ? (nsec)(v * (double)NSEC_PER_MS) : 0;
}

static uint32_t predecessor(const struct probe *p, uint32_t node)
{
    do
        node = node > 1 ? node - 1 : p->last_node;
    while (p->nodes[node].removed);
    return node;
}

static bool healthy_nodes_are_trusted(struct probe *p)
{
    enum { UNKNOWN, TRUSTED };
    bool ring = trial_has(p->trial, "watch=ring"); /* A node then monitors only its neighbors. */
    FOR_SERVERS (node, p)
        FOR_SERVERS (peer, p) {
            uint32_t state = probe_peer_state(p, node, peer);
            bool monitored = !ring || state != UNKNOWN || peer == predecessor(p, node);
            if (peer != node && monitored && state != TRUSTED)
                return probe_fail(p, "n%u did not trust the healthy node n%u", node, peer);
        }
    return true;
}

static const struct progress_rules progress = {
    .test = healthy_nodes_are_trusted,
    .types = {&orrery__move__descriptor},
    .tolerated = tolerates_minority,
    .reconfigures = true,
    .delay_ms = 500,
};

void heartbeat_generate_trial(struct trial *t, struct random *r)
{
    static const uint32_t intervals_ms[] = {50, 100, 100, 200, 400};
    static const char *const detectors[] = {"fixed", "phi-accrual", "adaptive"};
    bool tcp = random_chance(r, 0.2);
    uint64_t detector = random_below(r, 3);
    trial_set(t, "interval_ms=%u", intervals_ms[random_below(r, 5)]);
    double interval = trial_number(t, "interval_ms", 100);
    trial_set(t, "timeout_ms=%.0f", interval * (double)trial_between(r, 25, 60) / 10);
    trial_set(t, "phi=%.1f", (double)trial_between(r, 40, 120) / 10);
    trial_set(t, "margin_ms=%.0f", interval * (double)trial_between(r, 10, 40) / 10);
    trial_set(t, "min_deviation_ms=%.0f", interval * (double)trial_between(r, 2, 5) / 10);
    trial_set(t, "window=%u", (unsigned)trial_between(r, 5, 25));
    trial_set(t, "dead_after_ms=%.0f", interval * (double)trial_between(r, 8, 25));
    trial_set(t, "transport=%s", tcp ? "tcp" : "udp");
    trial_set(t, "detector=%s", tcp && random_chance(r, 0.3) ? "link" : detectors[detector]);
    if (random_chance(r, 0.25)) {
        trial_set(t, "watch=ring");
        trial_set(t, "neighbours=%u", (unsigned)trial_between(r, 1, 3));
    }
    if (random_chance(r, 0.3))
        t->world.wake_late = trial_between(r, 10, 1000) * 1000;
    t->rules = &progress;
    t->calm = trial_between(r, 12, 25) * NSEC_PER_S;
    /* After the last fault, leave time for the detectors to forget old heartbeat intervals and to
     * detect a failure. */
    nsec settle = ms_to_ns(trial_number(t, "timeout_ms", 1000) + trial_number(t, "margin_ms", 350));
    settle += ms_to_ns((trial_number(t, "window", 100) + 20) * interval);
    t->end = t->calm + 2 * settle + 6 * NSEC_PER_S;
}
