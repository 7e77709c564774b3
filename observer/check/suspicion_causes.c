#include "check/suspicion_causes.h"

/* A silence that a fault began can run into a timeout this long after the repair. */
#define AFTEREFFECT_NS UINT64_C(5000000000)

bool suspicion_may_follow(Orrery__Command__VerbCase verb)
{
    return verb == ORRERY__COMMAND__VERB_CUT || verb == ORRERY__COMMAND__VERB_HEAL ||
           verb == ORRERY__COMMAND__VERB_LINK || verb == ORRERY__COMMAND__VERB_HOLD ||
           verb == ORRERY__COMMAND__VERB_CLOCK || verb == ORRERY__COMMAND__VERB_DISK ||
           verb == ORRERY__COMMAND__VERB_SET;
}

static bool contains(const uint32_t *nodes, size_t n, uint32_t node)
{
    for (size_t i = 0; i < n; i++)
        if (nodes[i] == node || nodes[i] == 0)
            return true;
    return false;
}

static bool concerns_link(const Orrery__Command *c, uint32_t from, uint32_t to)
{
    switch (c->verb_case) {
    case ORRERY__COMMAND__VERB_CUT:
        return contains(c->cut->a, c->cut->n_a, from) && contains(c->cut->b, c->cut->n_b, to);
    case ORRERY__COMMAND__VERB_HEAL:
        return c->heal->n_nodes == 0 || contains(c->heal->nodes, c->heal->n_nodes, from);
    case ORRERY__COMMAND__VERB_LINK:
        return contains(&c->link->from, 1, from) && contains(&c->link->to, 1, to);
    default:
        return false;
    }
}

static bool impairs_link(const Orrery__Command *c)
{
    const Orrery__LinkFault *l = c->verb_case == ORRERY__COMMAND__VERB_LINK ? c->link : NULL;
    return l ? l->cut || l->delay_ns || l->jitter_ns || l->loss > 0 || l->bandwidth
             : c->verb_case == ORRERY__COMMAND__VERB_CUT;
}

uint32_t suspicion_estimate_cause(const struct suspicions *m, uint32_t observer, uint32_t peer)
{
    bool is_healed = false;
    for (size_t i = m->n_faults; i-- > 1 && m->n_faults - i <= RECENT_FAULTS;) {
        const struct detected_fault *f = &m->faults[i];
        const Orrery__Command *c = f->command ? f->command->command : NULL;
        if (f->kind == DETECTED_PAUSE && (f->node == observer || f->node == peer) &&
            f->ended.ns + AFTEREFFECT_NS > m->now_ns)
            return (uint32_t)i;
        if (!c || is_healed ||
            !(concerns_link(c, peer, observer) || concerns_link(c, observer, peer)))
            continue;
        if (impairs_link(c))
            return (uint32_t)i;
        is_healed = f->began.ns + AFTEREFFECT_NS < m->now_ns;
    }
    return 0;
}
