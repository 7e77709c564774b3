/* Says exactly what a search without a failure has covered. */
#include "sim/explore/explore.h"

#include <inttypes.h>

static const char *plural(uint64_t n)
{
    return n == 1 ? "" : "s";
}

static void describe_scenario(const struct exploration *x, uint32_t i, struct buf *into)
{
    const struct scenario *s = &x->scenarios[i];
    const uint32_t bound = x->bounds[i];
    buf_printf(into, "- %s: %u servers, ", s->name, s->servers);
    if (bound)
        buf_printf(into, "up to %u fault%s", bound, plural(bound));
    else
        buf_printf(into, "no faults");
    buf_printf(into, ", %" PRIu64 " run%s.", x->total.runs[i], plural(x->total.runs[i]));
    if (bound)
        buf_printf(into, " Partitions last %u ms, and delays are %u ms.", s->partition_ms,
                   s->delay_ms);
    for (size_t k = 0; bound && k < SCENARIO_COMMANDS_MAX && s->commands[k].verb; k++)
        buf_printf(into, " '%s NODE %s' also counts as a fault.", s->commands[k].verb,
                   s->commands[k].arguments);
    buf_printf(into, "\n");
}

void explore_summarize(const struct exploration *x, struct buf *into)
{
    const struct explore_progress p = explore_progress(x);
    buf_printf(into, "No violation was found in %" PRIu64 " run%s of these scenarios:\n", p.runs,
               plural(p.runs));
    for (uint32_t i = 0; i < x->n_scenarios; i++)
        describe_scenario(x, i, into);
    if (p.faults)
        buf_printf(into,
                   "A fault is a power failure with a restart, an isolated server, a cut link, a "
                   "slow link or a slow disk sync. Faults were tried at each message, disk write "
                   "and reply, except for repeated messages such as heartbeats.\n");
    buf_printf(into, "Every run used the same seed and latencies, so other timings may still "
                     "fail.\n");
    if (x->total.inconclusive)
        buf_printf(into,
                   "The checks were inconclusive in %" PRIu64
                   " run%s, usually because the settings caused too many events.\n",
                   x->total.inconclusive, plural(x->total.inconclusive));
    size_t n = 0;
    for (const struct explore_check *c = x->total.checks; c < x->total.checks + x->total.n_checks;
         c++)
        if (!c->exercised)
            buf_printf(into, "%s%s/%s",
                       n++ ? ", " : "These checks were never exercised: ", c->checker,
                       c->invariant);
    buf_printf(into, "%s.\n", n ? "" : "Every check was exercised");
}
