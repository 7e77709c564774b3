/* Says which transactions can commit, what the participants are waiting for, and why a fault or
 * repair has gone unnoticed. */
#include "subjects/twopc/incidents.h"

#include <string.h>

static bool uses_raft(const struct tracker *t)
{
    uint32_t node = coordinator_of(t);
    const Orrery__Start *start = timeline_start_of(t->timeline, node, t->nodes[node].boot);
    return start && start->n_instances > 1;
}

struct scope twopc_scope(const struct tracker *t, const struct incident *x)
{
    uint32_t coordinator = coordinator_of(t);
    struct scope scope = {0};
    FOR_NODES (peer, t->all & ~node_bit(coordinator)) {
        const struct tracked_node *a = &t->nodes[coordinator], *b = &t->nodes[peer];
        const struct tracked_link *out = &t->links[coordinator][peer],
                                  *in = &t->links[peer][coordinator];
        const struct outage *all[] = {&a->down,   &a->paused, &b->down,
                                      &b->paused, &out->cut,  &in->cut};
        bool affected = outage_changed_by(&out->degraded, x) || outage_changed_by(&in->degraded, x),
             masked = false;
        for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
            affected |= outage_changed_by(all[i], x);
            masked |= all[i]->active && !outage_changed_by(all[i], x);
        }
        scope.affected |= affected ? node_bit(peer) : 0;
        scope.unmasked |= affected && !masked ? node_bit(peer) : 0;
    }
    return scope;
}

/* Lists the faults that keep `nodes` from working with the coordinator. */
static struct clause list_faults(const struct tracker *t, node_set nodes)
{
    uint32_t coordinator = coordinator_of(t);
    node_set linked = set_has(t->all, coordinator) ? t->all : 0;
    node_set from = linked & t->nodes[coordinator].cut_from,
             to = linked & t->nodes[coordinator].cut_to;
    const struct {
        node_set nodes;
        struct phrase state;
    } causes[] = {
        {nodes & t->down & t->all, {"down"}},
        {nodes & ~t->all, {"no longer in the cluster"}},
        {nodes & t->paused, {"paused"}},
        {nodes & from & to, phrase_of("cut off from n%u", coordinator)},
        {nodes & (from ^ to), phrase_of("cut off from n%u in one direction", coordinator)},
    };
    struct clause list = {""};
    size_t n = sizeof causes / sizeof *causes;
    while (n > 0 && !causes[n - 1].nodes)
        n--;
    for (size_t i = 0; i < n; i++)
        if (causes[i].nodes)
            list = clause_of("%s%s%s %s %s", list.text,
                             !*list.text ? ""
                             : i + 1 < n ? ", "
                                         : ", and ",
                             NAMES(t, causes[i].nodes), agree(causes[i].nodes, "is", "are"),
                             causes[i].state.text);
    return list;
}

/* Returns whether a transaction holds locks on `working` while it waits for another participant. */
static bool has_stalled_locks(const struct tracker *t, node_set working)
{
    FOR_TRANSACTIONS (txn, t)
        if (!txn->decided.ordinal && (txn->workers & ~txn->finished & working) &&
            (txn->workers & ~tracker_reachable(t, txn->coordinator)))
            return true;
    return false;
}

/* A claim's nodes are the participants that a transaction involves. */
static void describe_availability(const struct tracker *t, const struct incident *x,
                                  struct outlook *o)
{
    uint32_t coordinator = coordinator_of(t);
    node_set usable = tracker_reachable(t, coordinator);
    node_set servers = story_of(t)->servers;
    node_set all = servers & ~node_bit(coordinator), clients = t->all & ~t->members & ~usable;
    bool can_decide = !uses_raft(t) || 2 * set_size(usable & servers) > set_size(servers);
    node_set working =
        can_decide && (set_size(all & usable) >= 2 || !(all & ~usable)) ? all & usable : 0;
    CLAIM(t, x, o, OP(TRANSACTION), VERDICT(BLOCKED), all & ~working, list_faults(t, servers).text,
          .verb = "commit", .noun = working ? "new transaction" : "distributed transaction",
          .scope = working ? PHRASE("that involve %s", NAMES(t, all & ~working)) : "");
    if (t->in_lab_sandbox && working != all)
        return; /* The lab's payment involves every participant. */
    CLAIM(t, x, o, OP(TRANSACTION), VERDICT(WORKS), working,
          working == all ? "the coordinator can reach every participant"
                         : "the coordinator can reach the other participants",
          .verb = "commit", .declined = story_of(t)->declined,
          .doubt = uses_raft(t) && working != all ? "the Raft group is missing a member" : NULL,
          .scope = working == all ? "" : PHRASE("between %s", NAMES(t, working)));
    if (has_stalled_locks(t, working)) {
        outlook_append(o, "They may first have to wait for the locks of a stalled transaction.");
        o->claims_length = strlen(o->waiting);
    }
    if (!clients || !working)
        return;
    outlook_append(o, "%s cannot make payments, because %s.", NAMES(t, clients),
                   list_faults(t, clients).text);
    if (x->kind == KIND(REPAIR)
            ? (twopc_scope(t, x).affected & clients) && !twopc_scope(t, x).unmasked
            : (clients & tracker_running(t)) && step_find(x, "clients"))
        o->state = STATE(BLOCKED);
}

static void describe_doubt(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    uint32_t coordinator = coordinator_of(t);
    bool running = set_has(tracker_running(t), coordinator);
    node_set waiting = 0, own = 0, notified = 0, cut_off = t->nodes[coordinator].cut_to;
    FOR_TRANSACTIONS (txn, t) {
        waiting |= txn->blocked ? txn->in_doubt & ~t->down : 0;
        FOR_NODES (node, txn->in_doubt & txn->notified)
            if (!set_has(cut_off, node) ||
                txn->decided.ns < t->links[coordinator][node].cut.from_ns)
                notified |= node_bit(node);
        own |= txn->blocked == x->id ? txn->in_doubt : 0;
    }
    node_set stuck = uses_raft(t) ? 0 : running ? waiting & cut_off : waiting;
    if (!set_has(t->down, coordinator))
        stuck &= ~notified; /* The decision may still be on its way. */
    waiting &= ~t->paused;
    if (stuck) {
        outlook_append(o, "%s %s in doubt and must keep %s accounts locked until n%u %s.",
                       subject_of(t, stuck).text, agree(stuck, "is", "are"),
                       agree(stuck, "its", "their"), coordinator,
                       running               ? "is reachable again"
                       : !(stuck & ~cut_off) ? "returns and the network heals"
                                             : "returns");
        if ((stuck & cut_off) && (stuck & ~cut_off))
            outlook_append(o, "%s must also wait for the network to heal.",
                           NAMES(t, stuck & cut_off));
        if (stuck & own)
            outlook_set_headline(o, "%s can neither commit nor abort",
                                 subject_of(t, stuck & own).text);
    } else if (waiting && !x->delays) {
        outlook_append(o, "%s %s still waiting for the decision.", NAMES(t, waiting),
                       agree(waiting, "is", "are"));
        o->state = outlook_works(o) ? STATE(UNFOLDING) : o->state;
    }
}

/* Returns the reason why no node has reacted to `x`, or NULL if there is nothing to explain. */
static const char *why_unnoticed(const struct tracker *t, const struct incident *x)
{
    struct scope scope = twopc_scope(t, x);
    /* A lab restores its own delays after a repair, which hides what the repair changed. */
    if (uses_raft(t) || !set_has(t->all, coordinator_of(t)) ||
        (x->kind == KIND(FAULT) ? !x->outages : t->in_lab_sandbox))
        return NULL;
    FOR_NODES (from, scope.affected ? 0 : t->all)
        FOR_NODES (to, t->all)
            if (outage_changed_by(&t->links[from][to].cut, x))
                return "participants and clients talk only to the coordinator during a payment";
    if (!scope.unmasked)
        return scope.affected ? "another fault keeps the affected nodes from communicating" : NULL;
    if (x->kind == KIND(REPAIR) || story_of(t)->trouble > x->root.ordinal)
        return NULL;
    if (x->nodes & t->down)
        return "it has not closed an open connection or caused a timeout";
    if (x->loses_packets && x->delays)
        return "TCP resends lost packets and the loss has not caused a timeout yet";
    return x->delays ? "it has not caused a timeout yet"
                     : "it has not caused a timeout. This protocol has no heartbeats";
}

void twopc_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    if (tracker_setting(t, coordinator_of(t), "standalone")) {
        outlook_say(o, STATE(DONE),
                    "There is no coordinator, so each database commits on its own.");
        return;
    }
    describe_availability(t, x, o);
    describe_doubt(t, x, o);
    const char *why = x->id == t->latest && !x->hidden ? why_unnoticed(t, x) : NULL;
    if (why)
        outlook_explain_silence(t, x, o, why);
}
