/* Says which transactions can commit, and what the participants are waiting for. */
#include "subjects/twopc/incidents.h"

#include <strings.h>

void twopc_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t coordinator = set_next(t->members, 0);
    node_set present = tracker_reachable(t, coordinator), absent = t->members & ~present, stuck = 0,
             waiting = 0;
    node_set clients = t->all & ~t->members & ~present;
    node_set participants = present & t->members & ~node_bit(coordinator);
    node_set cut_off = t->nodes[coordinator].cut_from | t->nodes[coordinator].cut_to;
    for (const struct transaction *txn = story->transactions;
         txn < story->transactions + TRANSACTIONS_MAX; txn++) {
        node_set in_doubt = txn->blocked ? txn->in_doubt & tracker_running(t) : 0;
        waiting |= in_doubt;
        stuck |= in_doubt ? in_doubt & ~tracker_reachable(t, txn->coordinator) : 0;
    }
    if (stuck && strcasecmp(t->nodes[coordinator].settings[KEEPER], "raft") != 0) {
        outlook_say(o, STATE(BLOCKED), "%s must keep %s accounts locked until n%u %s.",
                    NAMES(t, stuck), agree(stuck, "its", "their"), coordinator,
                    present           ? "is reachable again"
                    : stuck & cut_off ? "returns and the network heals"
                                      : "returns");
        if (step_find(x, "prepare"))
            outlook_set_headline(o, "%s can neither commit nor abort", NAMES(t, stuck));
    } else if (waiting) {
        outlook_say(o, STATE(UNFOLDING), "%s %s still waiting for the decision.", NAMES(t, waiting),
                    agree(waiting, "is", "are"));
    } else if (!participants && absent) {
        outlook_say(o, STATE(BLOCKED), "No distributed transaction can commit until n%u %s.",
                    coordinator, present ? "can reach its participants" : "returns");
    } else if (absent && set_size(participants) == 1) {
        outlook_say(o, STATE(BLOCKED),
                    "No distributed transaction can commit, because %s is the only participant "
                    "that n%u can reach.",
                    NAMES(t, participants), coordinator);
    } else if (absent) {
        outlook_say(o, STATE(BLOCKED),
                    "Until n%u can reach %s again, only transactions on %s can commit.",
                    coordinator, NAMES(t, absent), NAMES(t, participants));
    } else {
        outlook_say(o, x->outages && x->has_result ? o->state : state_when_working(x),
                    "The coordinator can reach every participant, so transactions can commit.");
        if (clients)
            outlook_append(o, "It just gets no requests from %s%s.", NAMES(t, clients),
                           x->has_result || (clients & t->down)
                               ? ""
                               : ", which looks the same as an idle client");
        if ((clients & tracker_running(t)) && step_find(x, "clients"))
            o->state = STATE(BLOCKED);
        outlook_append_requests(t, x, o);
    }
}
