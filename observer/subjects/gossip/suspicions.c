/* Tells the model of suspicions what SWIM's events mean. A generation names a run of a member's
 * process, so it serves as the model's incarnation. */
#include "subjects/gossip/gossip.h"

#include "check/checker.h"
#include "check/suspicions.h"
#include "gossip.pb-c.h"

#include <string.h>

static void read_belief(struct suspicions *m, const struct entry *e, struct bytes body)
{
    Gossip__Belief *b = gossip__belief__unpack(NULL, body.len, body.base);
    if (!b)
        return;
    suspicions_learn(m, e->node, b->about, b->generation, e->head.mono_ns);
    suspicions_believe(m, e, b->about,
                       b->rank == GOSSIP__RANK__ALIVE       ? OPINION_ALIVE
                       : b->rank == GOSSIP__RANK__SUSPECTED ? OPINION_SUSPECTED
                       : b->rank == GOSSIP__RANK__DEAD      ? OPINION_DEAD
                                                            : OPINION_NONE,
                       b->why == GOSSIP__REASON__HEARSAY ? b->from : 0);
    gossip__belief__free_unpacked(b, NULL);
}

static void read_announcement(struct suspicions *m, const struct entry *e, struct bytes body)
{
    Gossip__Said *said = gossip__said__unpack(NULL, body.len, body.base);
    if (said)
        suspicions_announce(m, e, said->generation, UINT64_MAX);
    gossip__said__free_unpacked(said, NULL);
}

/* With seeds=0, a node starts with every member marked as alive, and no event says so. */
static void read_start(struct suspicions *m, const struct entry *e, const Orrery__Start *start,
                       const Orrery__Instance *instance)
{
    const char *membership = instance_setting(instance, "membership");
    if (instance_number(instance, "seeds", 1) > 0 ||
        (membership && strcmp(membership, "true") != 0))
        return;
    for (size_t i = 0; i < start->n_members; i++)
        suspicions_believe(m, e, start->members[i], OPINION_ALIVE, 0);
}

static void read_event(struct suspicions *m, const struct entry *e, const Orrery__Start *start,
                       const Orrery__Instance *instance)
{
    if (e->head.body == ORRERY__EVENT__BODY_START)
        read_start(m, e, start, instance);
    if (e->head.body != ORRERY__EVENT__BODY_TRACE || e->head.kind - 1 >= start->n_types)
        return;
    const char *type = start->types[e->head.kind - 1];
    if (strcmp(type, "gossip.Belief") == 0)
        read_belief(m, e, trace_body(e->head.payload));
    else if (strcmp(type, "gossip.Said") == 0)
        read_announcement(m, e, trace_body(e->head.payload));
}

const struct detector gossip_detector = {read_event, UNTIL_DEAD};
