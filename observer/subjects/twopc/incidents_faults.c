/* Files aborts, commits and waiting participants under the faults and repairs that explain them. */
#include "subjects/twopc/incidents.h"

enum { BACKLOG_ARROWS_MAX = 6 };

struct incident *twopc_cause_of_disconnect(const struct tracker *t, node_set peers)
{
    struct incident *x = cause_of_no_reply(t, t->now.node, peers, t->now.ns);
    if (x && (!x->delays || x->loses_packets))
        return x;
    /* A node that is restarted while it runs may be back before its peers see the crash. */
    x = incident_get(t, t->latest);
    return x && x->kind == KIND(FAULT) && x->verb == VERB(RESTART) && (x->nodes & peers) ? x : NULL;
}

static void describe_abort(struct tracker *t, struct incident *x, struct transaction *txn,
                           const Twopc__Decided *m)
{
    (void)twopc_select_example(t, x, txn);
    twopc_describe_decision(t, x, "aborted", txn, m);
    txn->example_in = x->id;
    txn->example_step = "aborted";
}

void twopc_attribute_abort(struct tracker *t, struct transaction *txn, const Twopc__Decided *m)
{
    struct incident *x = incident_get(t, txn->veto);
    if (x && m->why == TWOPC__REASON__VOTED_NO)
        describe_abort(t, x, txn, m);
    node_set silent = twopc_silent_nodes(txn, m);
    if (!silent)
        return;
    bool timed_out = txn->voting || (silent & txn->trigger.connected);
    x = timed_out ? cause_of_no_reply(t, txn->coordinator, silent, txn->active_ns)
                  : twopc_cause_of_disconnect(t, silent);
    if (!x && timed_out)
        x = cause_of_setting(t, txn->coordinator, txn->voting ? "vote_timeout_ms" : "idle_ms");
    /* A new timeout does not apply to a wait that has already begun. */
    if (!x || x->root.ns > (x->verb == VERB(SET) ? txn->active_ns : txn->trigger.ns))
        return;
    if (step_find(x, "aborted")) {
        struct incident_step *s = step_add_event(x, "more aborts", t->now);
        s->minor = true;
        step_say(s, "%s aborted %s for similar reasons.", NAMES(t, s->nodes),
                 COUNT(s->count, "more transaction", "more transactions"));
        return;
    }
    describe_abort(t, x, txn, m);
    if (timed_out)
        band_set(x, t->now.node, BAND(WAITING), txn->active_ns, txn->trigger.ns,
                 PHRASE("waiting for %s", NAMES(t, silent)));
    struct phrase which =
        phrase_of("%s %s ", m->n_nodes ? "that needed" : "from", NAMES(t, silent));
    if (!x->has_result || x->delays || x->outlook.state == STATE(RECOVERED))
        incident_result(x, STATE(DETECTED), "A transaction %saborted %s after the %s",
                        x->id == t->nodes[t->now.node].paused.fault ? "" : which.text,
                        DURATION(incident_age(t, x)), x->kind == KIND(CHANGE) ? "change" : "fault");
}

void twopc_describe_first_commit(struct tracker *t, struct transaction *txn)
{
    struct incident *x = incident_get(t, t->latest);
    if (!x || step_find(x, "works") || set_size(txn->participants) < 2 ||
        (txn->began.ordinal < x->root.ordinal && (x->kind != KIND(REPAIR) || txn->blocked)))
        return;
    node_set restored = x->kind == KIND(REPAIR) ? twopc_scope(t, x).unmasked : 0;
    if (restored && !(restored & (txn->participants | node_bit(txn->client))))
        return;
    struct incident_step *s = step_add_event(x, "works", t->now);
    s->minor = !restored;
    s->index = txn->id;
    step_say(step_assert(s, FACT(COMMITTED), s->nodes), "n%u committed T%u, which involved %s.",
             t->now.node, txn->id, NAMES(t, txn->participants));
    if (!step_find(x, "prepare")) {
        txn->example_in = x->id;
        txn->example_step = "works";
        twopc_draw_voting(t, x, txn, "works");
    }
    if (!x->has_result && restored)
        incident_result(x, STATE(RECOVERED), "A transaction on %s committed %s after the repair",
                        NAMES(t, txn->participants), DURATION(incident_age(t, x)));
}

void twopc_describe_inquiry(struct tracker *t, struct transaction *txn)
{
    uint32_t node = t->now.node;
    story_of(t)->trouble = t->now.ordinal;
    if (!set_has(txn->in_doubt, node))
        return; /* The request waited for a slow disk until after the doubt had ended. */
    twopc_report_doubt(t, txn);
    struct incident *x = cause_of_no_reply(t, node, node_bit(txn->coordinator), t->now.ns);
    if (x && x->verb == VERB(DISK) && !set_has(x->nodes, txn->coordinator))
        return; /* A participant's disk delays its vote, but does not withhold the decision. */
    struct incident *earlier = incident_get(t, txn->blocked);
    /* The first fault that blocks the transaction stays responsible until it is repaired. */
    if (x && !(earlier && (x->delays || (earlier->outages && !earlier->delays)))) {
        band_end(earlier, 0, BAND(MEASURE), t->now.ns);
        txn->blocked = x->id;
    }
    if (!txn->blocked)
        txn->blocked = incident_id(
            cause_of_no_reply(t, node, node_bit(txn->coordinator), txn->voted_ns[node]));
    if (!x || x->id != txn->blocked || !x->outages || !twopc_select_example(t, x, txn))
        return;
    struct incident_step *s = step_add_reaction(x, "in doubt", t->now);
    step_say(s, "%s %s in doubt, and %s n%u for the decision.", subject_of(t, s->nodes).text,
             agree(s->nodes, "was", "were"),
             s->count >= 2 * set_size(s->nodes) ? "kept asking" : "asked", txn->coordinator);
    if (txn->decided.ordinal && txn->decided.ordinal < s->first.ordinal &&
        txn->example_in != x->id && !step_find(x, "decided"))
        step_append(s, "n%u had already decided to %s.", txn->coordinator,
                    txn->outcome == TWOPC__OUTCOME__COMMITTED ? "commit" : "abort");
    ARROW(t, x, t->now.ordinal, .step = "in doubt", .count_repeats = true);
    band_set(x, 0, BAND(MEASURE), txn->voted_ns[s->first.node], 0, "in doubt");
    if (!x->delays)
        incident_result(x, STATE(DETECTED), "%s %s left in doubt about T%u",
                        subject_of(t, s->nodes).text, agree(s->nodes, "was", "were"), txn->id);
}

void twopc_describe_backlog(struct tracker *t, const struct entry *receive)
{
    const struct tracked_node *n = &t->nodes[receive->node];
    struct incident *x = n->paused.repair == t->latest ? incident_get(t, t->latest) : NULL;
    if (!x || !n->input_from || !receive->cause || receive->cause > x->root.ordinal)
        return;
    struct incident_step *s = step_add_event(x, "backlog", t->now);
    s->about |= node_bit(n->input_from);
    step_say(s, "%s caught up on %s that %s had sent before the pause ended.", NAMES(t, s->nodes),
             COUNT(s->count, "message", "messages"), NAMES(t, s->about));
    if (s->count <= BACKLOG_ARROWS_MAX)
        ARROW(t, x, receive->ordinal, .step = "backlog");
}

void twopc_describe_retransmission(struct tracker *t, const struct transaction *txn, node_set to)
{
    story_of(t)->trouble = t->now.ordinal;
    if (set_has(to, t->nodes[t->now.node].input_from) || txn->decided.ordinal > tracker_input(t))
        return; /* The message answers a decision request, or left together with the first one. */
    struct incident *x = cause_of_no_reply(t, t->now.node, to, t->now.ns);
    const struct incident_step *known = x ? step_find(x, "resent") : NULL;
    if (!x || (known && known->total != txn->id))
        return;
    struct incident_step *s = step_add_reaction(x, "resent", t->now);
    s->total = txn->id;
    s->about |= to;
    s->minor = x->own_steps;
    step_say(s, "n%u had no acknowledgment from %s, so it resent its decision to %s T%u.",
             t->now.node, ANY_OF(t, s->about),
             txn->outcome == TWOPC__OUTCOME__COMMITTED ? "commit" : "abort", txn->id);
    ARROW(t, x, t->now.ordinal, .step = "resent", .count_repeats = s->count > set_size(s->about));
}
