/* Says what the coordinator decided about a transaction, and why. */
#include "subjects/twopc/incidents.h"

#include <string.h>

struct incident *twopc_just_resumed(const struct tracker *t)
{
    const struct outage *pause = &t->nodes[t->now.node].paused;
    return tracker_since(t, pause->to_ns) < MILLISECONDS(20) ? incident_get(t, pause->repair)
                                                             : NULL;
}

/* Returns a phrase that says whether the client sent ROLLBACK or disconnected. The event has the
 * same reason code in both cases, so this checks whether the coordinator is handling a message. */
static struct phrase rollback_reason(const struct tracker *t, uint32_t client)
{
    const struct story *story = t->state;
    if (client && t->nodes[t->now.node].input_from == client)
        return phrase_of("received ROLLBACK from its client, n%u", client);
    if (set_has(story->disconnected[t->now.node], client))
        return phrase_of("lost its connection to its client, n%u", client);
    return phrase_of("saw that the client had abandoned the transaction");
}

bool twopc_aborted_by_disconnect(const struct tracker *t, const Twopc__Decided *m)
{
    const struct story *story = t->state;
    return m->why == TWOPC__REASON__WORK_FAILED &&
           (story->disconnected[t->now.node] & set_of(m->nodes, m->n_nodes) &
            ~node_bit(t->nodes[t->now.node].input_from));
}

static struct phrase format_decision_reason(const struct tracker *t, const struct transaction *txn,
                                            const Twopc__Decided *m)
{
    const struct story *story = t->state;
    struct phrase nodes = phrase_names(t->timeline, set_of(m->nodes, m->n_nodes));
    struct phrase waited = phrase_duration(tracker_since(t, txn->active_ns));
    bool unanswered = m->why == TWOPC__REASON__WORK_FAILED && m->n_nodes &&
                      !twopc_aborted_by_disconnect(t, m) &&
                      m->nodes[0] != t->nodes[t->now.node].input_from;
    if (twopc_just_resumed(t) &&
        (unanswered || m->why == TWOPC__REASON__NO_VOTE || m->why == TWOPC__REASON__IDLE))
        return phrase_of("found that a timeout had expired during its pause");
    switch (m->why) {
    case TWOPC__REASON__ALL_YES:
        return phrase_of("had every vote");
    case TWOPC__REASON__VOTED_NO:
        return phrase_of("received a no vote from %s", nodes.text);
    case TWOPC__REASON__NO_VOTE:
        return phrase_of("did not get a vote from %s within %s", nodes.text, waited.text);
    case TWOPC__REASON__WORK_FAILED:
        if (twopc_aborted_by_disconnect(t, m))
            return set_has(txn->disconnected | story->refused[t->now.node], m->nodes[0])
                       ? phrase_of("had no connection to %s", nodes.text)
                       : phrase_of("lost its connection to %s", nodes.text);
        if (unanswered)
            return phrase_of("got no reply to an operation on %s within %s", nodes.text,
                             waited.text);
        return phrase_of("could not complete an operation%s%s", m->n_nodes ? " on " : "",
                         m->n_nodes ? nodes.text : "");
    case TWOPC__REASON__ROLLED_BACK:
        return rollback_reason(t, txn->client);
    case TWOPC__REASON__DEADLOCKED:
        return phrase_of("found a deadlock");
    case TWOPC__REASON__IDLE:
        return phrase_of("heard nothing from its client%s for %s",
                         txn->client ? PHRASE(", n%u,", txn->client) : "", waited.text);
    case TWOPC__REASON__NO_RECORD:
        if (txn->inquirer)
            return phrase_of("got a decision request from n%u, but %s", txn->inquirer,
                             txn->outcome == TWOPC__OUTCOME__OPEN
                                 ? "had no record of a decision"
                                 : "no longer tracked the transaction");
        return phrase_of("had no record of a decision");
    case TWOPC__REASON__IN_LOG:
        return phrase_of("found the decision in its log");
    case TWOPC__REASON__KEPT:
        return phrase_of("read the decision from the Raft group");
    default:
        return phrase_of("reached a decision");
    }
}

/* Returns whether a slow link or disk accounts for at least a tenth of the wait for the votes. */
static bool delayed_votes(const struct tracker *t, const struct outage *o,
                          const struct transaction *txn)
{
    return o->active && o->from_ns < txn->prepared.ns && o->delay_ns != UINT64_MAX &&
           o->delay_ns > tracker_since(t, txn->prepared.ns) / 10;
}

/* Names the slow disks and links that delayed the votes of these participants. */
static void append_delays(const struct tracker *t, struct incident_step *s,
                          const struct transaction *txn, node_set voters)
{
    node_set disks = 0, links = 0;
    FOR_NODES (node, voters & tracker_reachable(t, t->now.node)) {
        const struct outage *link = &t->links[node][t->now.node].degraded;
        const struct incident *fault = incident_get(t, link->fault);
        if (delayed_votes(t, &t->nodes[node].disk, txn))
            disks |= node_bit(node);
        /* A hidden fault is the usual delay of a sandbox. */
        if (fault && !fault->hidden && delayed_votes(t, link, txn))
            links |= node_bit(node);
    }
    if (disks && links)
        step_append(s, "A slow link had delayed %s, and a slow disk had delayed %s.",
                    NAMES(t, links), NAMES(t, disks));
    else if (disks || links)
        step_append(s, "A slow %s had delayed %s.", disks ? "disk" : "link",
                    NAMES(t, disks | links));
    const struct outage *own = &t->nodes[t->now.node].disk;
    if (s->fact == FACT(COMMITTED) && delayed_votes(t, own, txn) &&
        tracker_since(t, txn->last_vote_ns) >= own->delay_ns)
        step_append(s, "n%u had to write the decision to its slow disk.", t->now.node);
}

void twopc_describe_decision(struct tracker *t, struct incident *x, const char *key,
                             const struct transaction *txn, const Twopc__Decided *m)
{
    const char *outcome = m->outcome == TWOPC__OUTCOME__COMMITTED ? "committed" : "aborted";
    if (!x || step_find(x, key))
        return;
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->index = m->transaction;
    if (m->outcome == TWOPC__OUTCOME__COMMITTED)
        (void)step_assert(s, FACT(COMMITTED), s->nodes);
    else if (x->id == txn->request && !x->outcome)
        request_explain(x, CLAUSE("n%u %s", t->now.node, format_decision_reason(t, txn, m).text));
    step_say(s, "n%u %s, so it %s.", t->now.node, format_decision_reason(t, txn, m).text,
             m->why == TWOPC__REASON__NO_RECORD
                 ? PHRASE("presumed that T%u had %s", m->transaction, outcome)
             : m->why == TWOPC__REASON__IN_LOG
                 ? PHRASE("announced that T%u had %s", m->transaction, outcome)
                 : PHRASE("%s T%u", outcome, m->transaction));
    node_set late = txn->voted_yes & set_of(m->nodes, m->n_nodes);
    if (late && m->why == TWOPC__REASON__NO_VOTE)
        step_append(s, "%s had voted, but %s had not been delivered.", NAMES(t, late),
                    agree(late, "its vote", "their votes"));
    else if (m->why == TWOPC__REASON__NO_VOTE && x->verb == VERB(PAUSE) &&
             (x->nodes & set_of(m->nodes, m->n_nodes)))
        step_append(s, "It cannot tell a paused participant from a slow one.");
    if (x->id == txn->request && m->why == TWOPC__REASON__WORK_FAILED && t->in_lab_sandbox &&
        !t->nodes[t->now.node].input_from)
        step_append(s, "The vote timeout did not apply, because voting had not begun.");
    if (x->id == txn->request && !t->in_task &&
        (m->why == TWOPC__REASON__NO_VOTE || m->why == TWOPC__REASON__ALL_YES))
        append_delays(t, s, txn,
                      m->why == TWOPC__REASON__NO_VOTE ? set_of(m->nodes, m->n_nodes)
                                                       : txn->voted_yes);
    if (txn->lock_holder && x->id != txn->request)
        step_append(s, "T%u had been waiting for a lock that T%u held.", txn->id, txn->lock_holder);
}

void twopc_describe_no_vote(struct tracker *t, struct incident *x, const Twopc__Voted *m)
{
    static const char overdraft[] = " would hold ";
    const char *balance = strstr(m->why, overdraft);
    struct entry e;
    if (!x || step_find(x, "veto") || !timeline_get(t->timeline, t->now.ordinal, &e))
        return;
    struct incident_step *s = step_add_event(x, "veto", t->now);
    x->declined = balance != NULL;
    if (balance)
        step_say(s, "n%u voted no on T%u, because the balance of account %.*s would fall to %s.",
                 t->now.node, m->transaction, (int)(balance - m->why), m->why,
                 balance + strlen(overdraft));
    else
        step_describe_event(t, s, &e);
}

void twopc_record_evidence(struct tracker *t, const struct transaction *txn,
                           const Twopc__Decided *m)
{
    node_set silent = set_of(m->nodes, m->n_nodes) & ~node_bit(t->nodes[t->now.node].input_from);
    bool committed = m->outcome == TWOPC__OUTCOME__COMMITTED;
    /* A no vote, a deadlock or a rollback does not show that a participant is unavailable. */
    bool voted = committed || m->why == TWOPC__REASON__KEPT;
    node_set tested = voted && set_size(txn->voted_yes) >= 2 ? txn->voted_yes
                      : m->why == TWOPC__REASON__NO_VOTE || m->why == TWOPC__REASON__WORK_FAILED
                          ? silent
                      : m->why == TWOPC__REASON__IDLE && txn->client ? t->members
                                                                     : 0;
    if (!txn->decided.ordinal && (tested || !committed))
        ((struct story *)t->state)->declined = !tested;
    FOR_NODES (node, txn->decided.ordinal ? 0 : tested)
        evidence_record(t, OP(TRANSACTION), node, txn->began.ns, committed);
}

void twopc_report_unknown_outcome(struct incident *x)
{
    x->outcome = OUTCOME(UNKNOWN);
    if (x->effect)
        incident_result(x, STATE(FAILED), "%s %s, but the client was not told", x->request.text,
                        x->effect == EFFECT(APPLIED) ? "committed" : "aborted");
}
