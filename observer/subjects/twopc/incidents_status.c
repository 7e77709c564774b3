/* Says which transactions can commit, what the participants are waiting for, and why a fault or
 * repair has gone unnoticed. */
#include "subjects/twopc/incidents.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { NOTE_SIZE = 52 };

static bool uses_raft(const struct tracker *t)
{
    return strcasecmp(t->nodes[coordinator_of(t)].settings[KEEPER], "raft") == 0;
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

/* Returns the participants whose links are so slow that no vote can arrive before the timeout. */
static node_set too_slow_to_vote(const struct tracker *t)
{
    uint32_t coordinator = coordinator_of(t);
    uint64_t timeout_ns = MILLISECONDS(tracker_numeric_setting(t, coordinator, VOTE_TIMEOUT));
    node_set slow = 0;
    FOR_NODES (node, t->members & tracker_reachable(t, coordinator)) {
        const struct tracked_link *out = &t->links[coordinator][node],
                                  *in = &t->links[node][coordinator];
        if (out->delay_ns + in->delay_ns >= timeout_ns && !out->jitter_ns && !in->jitter_ns)
            slow |= node_bit(node);
    }
    return slow;
}

/* Appends a sentence that begins with `effect` and lists the faults that affect `nodes`. */
static void append_with_causes(const struct tracker *t, struct outlook *o, const char *effect,
                               node_set nodes)
{
    uint32_t coordinator = coordinator_of(t);
    node_set from = t->nodes[coordinator].cut_from, to = t->nodes[coordinator].cut_to;
    const struct {
        node_set nodes;
        struct phrase state;
    } causes[] = {
        {nodes & t->down, {"down"}},
        {nodes & t->paused, {"paused"}},
        {nodes & from & to, phrase_of("cut off from n%u", coordinator)},
        {nodes & (from ^ to), phrase_of("cut off from n%u in one direction", coordinator)},
        {nodes & too_slow_to_vote(t),
         phrase_of("behind a link whose round trip exceeds the vote timeout of %s",
                   DURATION(MILLISECONDS(tracker_numeric_setting(t, coordinator, VOTE_TIMEOUT))))},
    };
    char list[INCIDENT_SENTENCE_SIZE] = "";
    size_t n = sizeof causes / sizeof *causes;
    while (n > 0 && !causes[n - 1].nodes)
        n--;
    for (size_t i = 0; i < n; i++)
        if (causes[i].nodes)
            (void)snprintf(list + strlen(list), sizeof list - strlen(list), "%s%s %s %s",
                           !*list      ? ""
                           : i + 1 < n ? ", "
                                       : ", and ",
                           NAMES(t, causes[i].nodes), agree(causes[i].nodes, "is", "are"),
                           causes[i].state.text);
    outlook_append(o, "%s, because %s.", effect, list);
}

static void describe_availability(const struct tracker *t, const struct incident *x,
                                  struct outlook *o)
{
    uint32_t coordinator = coordinator_of(t);
    node_set usable = tracker_reachable(t, coordinator) & ~too_slow_to_vote(t);
    node_set participants = usable & t->members & ~node_bit(coordinator);
    node_set clients = t->all & ~t->members & ~usable;
    if (t->members & ~usable) {
        outlook_say(o, STATE(BLOCKED), "%s", "");
        append_with_causes(
            t, o,
            set_size(participants) < 2
                ? "No distributed transaction can commit"
                : PHRASE("Only %s can commit distributed transactions", NAMES(t, participants)),
            t->members);
    } else {
        outlook_say(o, x->outages && x->has_result ? o->state : state_when_working(x),
                    "The coordinator can reach every participant, so transactions can commit.");
    }
    if (!clients || set_size(participants) < 2)
        return;
    append_with_causes(t, o,
                       clients == (t->all & ~t->members)
                           ? "No client node can make a payment"
                           : agree(clients, "One client cannot make payments",
                                   "Some clients cannot make payments"),
                       clients);
    if (x->kind == KIND(REPAIR)
            ? (twopc_scope(t, x).affected & clients) && !twopc_scope(t, x).unmasked
            : (clients & tracker_running(t)) && step_find(x, "clients"))
        o->state = STATE(BLOCKED);
}

static void describe_doubt(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t coordinator = coordinator_of(t);
    bool running = set_has(tracker_running(t), coordinator);
    node_set waiting = 0, own = 0, cut_off = t->nodes[coordinator].cut_to;
    for (const struct transaction *txn = story->transactions;
         txn < story->transactions + TRANSACTIONS_MAX; txn++) {
        waiting |= txn->blocked ? txn->in_doubt & ~t->down : 0;
        own |= txn->blocked == x->id ? txn->in_doubt : 0;
    }
    node_set stuck = uses_raft(t) ? 0 : running ? waiting & cut_off : waiting;
    waiting &= ~t->paused;
    if (stuck) {
        bool brief = !running && (stuck & own); /* The steps already explain the cause. */
        if (brief)
            outlook_say(o, STATE(BLOCKED), "Payments fail, and");
        outlook_append(o, "%s %smust keep %s accounts locked until n%u %s.", NAMES(t, stuck),
                       brief ? "" : agree(stuck, "is in doubt and ", "are in doubt and "),
                       agree(stuck, "its", "their"), coordinator,
                       running               ? "is reachable again"
                       : !(stuck & ~cut_off) ? "returns and the network heals"
                                             : "returns");
        if ((stuck & cut_off) && (stuck & ~cut_off))
            outlook_append(o, "%s must also wait for the network to heal.",
                           NAMES(t, stuck & cut_off));
        if (stuck & own)
            outlook_set_headline(o, "%s can neither commit nor abort", NAMES(t, stuck & own));
    } else if (waiting && !x->delays) {
        outlook_append(o, "%s %s still waiting for the decision.", NAMES(t, waiting),
                       agree(waiting, "is", "are"));
        o->state = o->state == STATE(BLOCKED) ? o->state : STATE(UNFOLDING);
    }
}

static bool was_noticed(const struct tracker *t, const struct incident *x, node_set affected)
{
    static const char *const reactions[] = {"closed", "timed out", "aborted", "in doubt",
                                            "alone",  "clients",   "resent",  "connected"};
    for (size_t i = 0; i < sizeof reactions / sizeof *reactions; i++)
        if (step_find(x, reactions[i]))
            return true;
    FOR_NODES (peer, x->kind == KIND(REPAIR) ? affected : 0)
        if (t->links[peer][coordinator_of(t)].heard.ordinal > x->root.ordinal ||
            t->links[coordinator_of(t)][peer].heard.ordinal > x->root.ordinal)
            return true;
    return false;
}

static bool changed_a_link(const struct tracker *t, const struct incident *x)
{
    FOR_NODES (from, t->all)
        FOR_NODES (to, t->all)
            if (link_changed_by(&t->links[from][to], x))
                return true;
    return false;
}

/* Returns the reason why no node has reacted to `x`, or NULL if there is nothing to explain. */
static const char *why_unnoticed(const struct tracker *t, const struct incident *x)
{
    struct scope scope = twopc_scope(t, x);
    if (uses_raft(t) || x->kind == KIND(CHANGE) || (x->kind == KIND(FAULT) && !x->outages) ||
        was_noticed(t, x, scope.affected))
        return NULL;
    if (!scope.affected)
        return changed_a_link(t, x) ? "participants and clients talk only to the coordinator"
                                    : NULL;
    if (!scope.unmasked)
        return "another fault keeps the affected nodes from communicating";
    if (x->kind == KIND(REPAIR))
        return "no message has arrived over the affected links yet";
    if (x->verb == VERB(KILL))
        return "it has not closed an open connection or caused a timeout";
    if (x->loses_packets && x->delays)
        return "TCP resends lost packets and the loss has not caused a timeout yet";
    return x->delays ? "the delay has not caused a timeout yet"
                     : "it has not caused a timeout. This protocol has no heartbeats";
}

/* Drops the last sentences if many faults have left no room for the tracker's own notes. */
static void shorten(struct outlook *o)
{
    o->waiting[INCIDENT_SENTENCE_SIZE - NOTE_SIZE] = 0;
    char *period = strrchr(o->waiting, '.');
    if (period)
        period[1] = 0;
}

void twopc_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    describe_availability(t, x, o);
    describe_doubt(t, x, o);
    if (x->id != t->latest)
        return;
    const char *why = why_unnoticed(t, x), *action = x->kind == KIND(FAULT)    ? "fault"
                                                     : x->kind == KIND(REPAIR) ? "repair"
                                                                               : "change";
    uint64_t committed = t->requests.succeeded - x->requests_before.succeeded;
    uint64_t aborted = t->requests.failed - x->requests_before.failed;
    if (why)
        outlook_append(o, "No %snode has noticed the latest %s, because %s.",
                       x->verb == VERB(RESTART) || x->verb == VERB(RESUME) ? "other " : "", action,
                       why);
    if (o->state != STATE(BLOCKED) && (committed || aborted))
        outlook_append(o, "Since the %s, the coordinator has committed %s and aborted %s.", action,
                       COUNT(committed, "transaction", "transactions"),
                       aborted ? COUNT(aborted, "transaction", "transactions") : "none");
    shorten(o);
}
