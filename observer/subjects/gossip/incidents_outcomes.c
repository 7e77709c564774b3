/* Reports the outcomes of SWIM: suspicions, deaths, and nodes that cannot join. */
#include "subjects/gossip/incidents.h"

/* A probe fails only if the direct ping and every helper's ping do. Helpers are chosen at random,
 * so whatever separates the member from all of its peers is the better explanation. */
static struct causes causes_of_failed_probe(const struct tracker *t, uint32_t member,
                                            uint64_t since_ns)
{
    node_set others = t->members & tracker_running(t) & ~node_bit(member);
    struct causes causes = causes_of_wait(t, WAIT(t->now.node, node_bit(member), since_ns));
    struct causes isolation =
        causes_of_wait(t, WAIT(member, others, since_ns, .spare = set_size(others) - 1));
    if (causes_cover(&isolation, &causes) ||
        (isolation.n && set_size(tracker_reachable(t, member)) < 2))
        return isolation;
    const struct probe *p = &((const struct story *)t->state)->probes[t->now.node];
    FOR_NODES (helper, p->target == member ? p->helpers & tracker_reachable(t, t->now.node) : 0)
        causes_merge(&causes, causes_of_wait(t, WAIT(helper, node_bit(member), since_ns)));
    return causes;
}

/* A probe would have succeeded with enough time, or with a helper that has a healthy path. */
static struct causes causes_among_probe_settings(const struct tracker *t, uint32_t member,
                                                 uint64_t since_ns)
{
    uint32_t node = t->now.node;
    struct causes causes =
        causes_of_timing(t, WAIT(node, node_bit(member), since_ns, .timeout = "ping_ms"));
    struct causes unaided = causes_of_setting(t, node, "helpers", 1, UINT64_MAX);
    node_set ends = node_bit(node) | node_bit(member);
    FOR_NODES (helper, unaided.n ? t->members & ~ends : 0)
        if (!causes_of_wait(t, WAIT(helper, ends, since_ns)).n)
            causes_merge(&causes, unaided);
    return causes;
}

static const struct outcome_type cannot_join = {
    SEVERITY_OF(BLOCKED), "{nodes} cannot reach a seed node to join the group",
    .nature = OUTCOME_STATE};

/* A node that starts knows only the seeds, which are the first members. */
void gossip_report_unreachable_seeds(struct tracker *t)
{
    uint32_t node = t->now.node;
    node_set seeds = 0;
    FOR_NODES (member, t->nodes[node].members & t->all)
        seeds |= set_size(seeds) < tracker_setting(t, node, "seeds") ? node_bit(member) : 0;
    struct causes causes = causes_of_wait(
        t, WAIT(node, seeds, t->now.ns, .spare = set_size(seeds) - 1, .endless = true));
    if (causes.n)
        outcome_report(t, &cannot_join, 0, causes);
}

bool gossip_cannot_join(const struct tracker *t, node_set nodes)
{
    struct causes causes = outcome_causes(t, &cannot_join, nodes, 0);
    return causes_in_effect(t, &causes);
}

/* A belief has the causes of the probe or the report that it came from. */
void gossip_report_belief(struct tracker *t, const Gossip__Belief *m)
{
    uint32_t node = t->now.node;
    node_set source = node_bit(m->why == GOSSIP__REASON__HEARSAY ? m->from : node);
    bool doubts = m->rank == RANK(SUSPECTED) || m->rank == RANK(DEAD);
    struct causes causes = outcome_causes(t, &outcome_declared_dead, source, m->about);
    if (!causes.n)
        causes = outcome_causes(t, &outcome_suspected, source, m->about);
    if (m->why == GOSSIP__REASON__UNANSWERED) {
        uint64_t sent_ns = ((const struct story *)t->state)->pings[node][m->about].ns;
        causes = causes_of_failed_probe(t, m->about, sent_ns);
        causes_merge(&causes, causes_among_probe_settings(t, m->about, sent_ns));
    }
    if (t->nodes[node].input_from)
        outcome_close(t, &cannot_join, node_bit(node), 0);
    /* A suspicion expires because no refutation has arrived, which may have other causes. */
    struct causes silence = m->why == GOSSIP__REASON__EXPIRED
                                ? causes_of_failed_probe(t, m->about, tracker_ago(t, m->silent_ns))
                                : causes;
    outcome_close(t, NULL, node_bit(node), m->about);
    if (doubts)
        outcome_report(t, m->rank == RANK(DEAD) ? &outcome_declared_dead : &outcome_suspected,
                       m->about, silence.n ? silence : causes);
}
