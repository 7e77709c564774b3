/* Tells the model of suspicions what the heartbeat protocol's events mean. */
#include "subjects/heartbeat/heartbeat.h"

#include "base/wire.h"
#include "check/checker.h"
#include "check/suspicions.h"
#include "incidents/event_fields.h"
#include "timeline/state_meaning.h"

#include <math.h>

enum { USUAL_INTERVAL_MS = 250, INTERVAL_MS_MAX = 86400000 };

static void read_move(struct suspicions *m, const struct entry *e, const Orrery__Instance *instance)
{
    const uint64_t machine = wire_number(e->head.payload, MOVE_MACHINE);
    const Orrery__Means means =
        state_meaning(machine < instance->n_machines ? instance->machines[machine] : NULL,
                      (uint32_t)wire_number(e->head.payload, MOVE_TO));
    if (meaning_is_about_peer(means))
        suspicions_believe(m, e, (uint32_t)wire_number(e->head.payload, MOVE_OF),
                           means == ORRERY__MEANS__MEANS_ALIVE       ? OPINION_ALIVE
                           : means == ORRERY__MEANS__MEANS_SUSPECTED ? OPINION_SUSPECTED
                           : means == ORRERY__MEANS__MEANS_GONE      ? OPINION_DEAD
                                                                     : OPINION_NONE,
                           0);
}

static void read_event(struct suspicions *m, const struct entry *e, const Orrery__Start *start,
                       const Orrery__Instance *instance)
{
    (void)start;
    if (e->head.body == ORRERY__EVENT__BODY_MOVE) {
        read_move(m, e, instance);
    } else if (e->head.body == ORRERY__EVENT__BODY_RECEIVE) {
        /* A node handles its expired timeouts before it looks at the heartbeat. */
        suspicions_learn(m, e->node, e->head.peer, e->head.peer_boot, e->head.mono_ns + 1);
    } else if (e->head.body == ORRERY__EVENT__BODY_START) {
        double interval_ms = instance_number(instance, "interval_ms", USUAL_INTERVAL_MS);
        interval_ms = fmin(fmax(interval_ms, 0), INTERVAL_MS_MAX);
        suspicions_announce(m, e, e->boot, (uint64_t)interval_ms * NS_PER_MS);
    }
}

const struct detector heartbeat_detector = {read_event, UNTIL_SUSPECTED};
