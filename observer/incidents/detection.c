#include "incidents/detection.h"

bool detection_is_false(const struct tracker *t, uint32_t peer, enum detection_stage stage)
{
    const struct episode *episode = suspicions_find(t->suspicions, t->now.node, peer);
    return episode && episode->is_false[stage];
}

void detection_blame(struct tracker *t, uint32_t peer, const struct incident *x)
{
    if (!x)
        return;
    const uint32_t node = set_has(x->nodes, peer) ? peer : t->now.node;
    const uint32_t fault = suspicions_fault_at(t->suspicions, x->root.ordinal, node);
    if (x->kind == KIND(PROTOCOL) || x->hidden)
        suspicions_blame(t->suspicions, t->now.node, peer, 0);
    else if (fault)
        suspicions_blame(t->suspicions, t->now.node, peer, fault);
}

uint64_t detection_count_mistakes(const struct tracker *t, const struct incident *x)
{
    const struct suspicions *m = t->suspicions;
    uint64_t n = 0;
    for (size_t i = m->n_faults; i-- > 1 && m->faults[i].began.ordinal >= x->root.ordinal;)
        if (m->faults[i].began.ordinal == x->root.ordinal)
            n += m->faults[i].mistakes[UNTIL_SUSPECTED];
    return n;
}

const char *detection_although(const struct tracker *t, struct incident *x, node_set peers)
{
    struct incident_step *states = step_add_event(x, "states of the dead", t->now);
    const node_set latest = t->suspicions->advanced ? node_bit(t->suspicions->advanced->peer) : 0;
    states->about |= latest & t->paused;
    states->subjects |= latest & ~t->paused;
    if (!(states->about & peers))
        return agree(peers, ", although it was running", ", although they were running");
    if (!(states->subjects & peers))
        return agree(peers, ", although it was only paused", ", although they were only paused");
    return agree(peers, ", although it had not crashed", ", although they had not crashed");
}

static void narrate_stage(struct tracker *t, struct incident *x, const struct episode *episode,
                          enum detection_stage stage)
{
    static const char *const keys[DETECTION_STAGES][2] = {{"suspected", "wrongly suspected"},
                                                          {"dead", "not dead"}};
    const bool is_dead = stage == UNTIL_DEAD, is_false = episode->is_false[stage];
    const char *key = keys[stage][is_false], *verb = is_dead ? "declared" : "suspected";
    const node_set peer = node_bit(episode->peer);
    struct incident_step *s =
        is_dead && is_false ? step_add_harm(t, x, key, FACT(DECLARED_DEAD), peer)
                            : step_assert(step_add_reaction(x, key, t->now),
                                          is_dead ? FACT(DECLARED_DEAD) : FACT(SUSPECTED), peer);
    s->about |= peer;
    const struct clause deed = clause_of("%s%s %s%s", is_false ? "wrongly " : "", verb,
                                         step_format_peers(t, s).text, is_dead ? " dead" : "");
    step_say(s, "%s %s.", NAMES(t, s->nodes), deed.text);
    if (is_dead && is_false)
        incident_harm_headline(x, s, "%s %s declared dead%s", NAMES(t, s->about),
                               agree(s->about, "was", "were"), detection_although(t, x, s->about));
    else if (s->count == 1)
        incident_result(x, STATE(DETECTED), "n%u %s after %s", t->now.node, deed.text,
                        DURATION(incident_age(t, x)));
}

void detection_narrate(struct tracker *t)
{
    const struct episode *episode = t->suspicions->advanced;
    if (!episode || !episode->fault || !node_bit(episode->peer))
        return;
    const uint64_t root = t->suspicions->faults[episode->fault].began.ordinal;
    const bool is_dead = episode->reached[UNTIL_DEAD].ordinal == t->now.ordinal;
    for (size_t i = 0; i < t->n_incidents; i++)
        if (t->incidents[i]->root.ordinal == root)
            narrate_stage(t, t->incidents[i], episode, is_dead ? UNTIL_DEAD : UNTIL_SUSPECTED);
}
