#include "subjects/clocks/check_assumptions.h"

#include "base/must.h"

void assumptions_handle_command(struct assumptions *a, const Orrery__ClockFault *fault)
{
    const uint64_t now = a->check->now + 1; /* It must not be 0. */
    struct rates rates = a->n ? a->history[a->n - 1] : (struct rates){0};
    for (size_t i = 0; i < fault->n_nodes; i++) {
        const uint32_t node = fault->nodes[i];
        if (node >= CLOCKS_SLOTS)
            continue;
        if (fault->has_skew_ns)
            a->jumped_ns[node] = now;
        if (fault->has_drift_ppm) {
            a->rate_changed_ns[node] = now;
            rates.ppm[node] = fault->drift_ppm;
        }
    }
    if (!fault->has_drift_ppm)
        return;
    rates.from_ns = now;
    a->history = must_grow(a->history, a->n, a->n + 1, sizeof *a->history);
    a->history[a->n++] = rates;
}

double assumptions_drift_ppm(const struct assumptions *a, uint32_t node)
{
    return a->n ? a->history[a->n - 1].ppm[node] : 0;
}

/* A real process may still have any earlier rate, because it receives a command with a delay. */
double assumptions_fastest_ppm(const struct assumptions *a, uint32_t node, uint64_t since_ns)
{
    double fastest = assumptions_drift_ppm(a, node);
    for (size_t i = a->n; i-- > 0;) {
        fastest = a->history[i].ppm[node] > fastest ? a->history[i].ppm[node] : fastest;
        if (a->check->simulated && a->history[i].from_ns <= since_ns)
            return fastest;
    }
    return fastest > 0 ? fastest : 0;
}

/* A real process receives a command a little later, or once it is resumed or restarted. */
bool assumptions_changed_since(const struct assumptions *a, uint32_t node, uint64_t changed_ns,
                               uint64_t since_ns)
{
    const uint64_t delivery_ns = 300 * NS_PER_MS;
    if (!changed_ns || a->check->simulated)
        return changed_ns > since_ns;
    const struct witness *w = check_witness(a->check, node);
    return changed_ns + delivery_ns > since_ns || !w || w->paused || w->up_at > since_ns ||
           w->disturbed_at + delivery_ns > since_ns;
}

bool assumptions_drift_broken(const struct assumptions *a, struct reliance r)
{
    /* Until a real process has received a change, it may have any of its earlier rates. */
    const bool unsettled =
        !a->check->simulated &&
        (assumptions_changed_since(a, r.client, a->rate_changed_ns[r.client], r.since_ns) ||
         assumptions_changed_since(a, r.server, a->rate_changed_ns[r.server], r.since_ns));
    for (size_t i = a->n; i-- > 0;) {
        const double client = a->history[i].ppm[r.client], server = a->history[i].ppm[r.server];
        if (drift_exceeds(client, server, r.bound_ppm) ||
            (unsettled && drift_exceeds(client, 0, r.bound_ppm / 2)) ||
            (unsettled && drift_exceeds(0, server, r.bound_ppm / 2)))
            return true;
        if (!unsettled && a->history[i].from_ns <= r.since_ns)
            break;
    }
    return false;
}
