/* Says what the coordinator decided about a transaction, and why. */
#include "subjects/twopc/incidents.h"

node_set twopc_silent_nodes(const struct transaction *txn, const Twopc__Decided *m)
{
    node_set named = set_of(m->nodes, m->n_nodes), client = node_bit(txn->client);
    return m->why == TWOPC__REASON__NO_VOTE       ? named
           : m->why == TWOPC__REASON__WORK_FAILED ? named & ~txn->trigger.sender
           : m->why == TWOPC__REASON__IDLE        ? client
           : m->why == TWOPC__REASON__ROLLED_BACK ? client & ~txn->trigger.connected
                                                  : 0;
}

/* Completes words such as "did not get a vote from n2" with the timeout that expired. */
static struct clause format_timeout(const struct tracker *t, const struct transaction *txn,
                                    const char *what)
{
    const char *key = txn->voting ? "vote_timeout_ms" : "idle_ms";
    const struct incident *change = cause_of_setting(t, t->now.node, key);
    uint64_t timeout_ns = MILLISECONDS(tracker_setting(t, t->now.node, key));
    const struct outage *pause = &t->nodes[t->now.node].paused;
    if (change && change->root.ordinal > txn->began.ordinal)
        return clause_of("%s in time", what);
    if (pause->from_ns < txn->active_ns + timeout_ns && txn->active_ns + timeout_ns < pause->to_ns)
        return clause_of("found that a timeout had expired during its pause");
    return clause_of("%s within %s", what, DURATION(timeout_ns));
}

static struct clause format_decision_reason(const struct tracker *t, const struct transaction *txn,
                                            const Twopc__Decided *m)
{
    node_set silent = twopc_silent_nodes(txn, m);
    switch (m->why) {
    case TWOPC__REASON__ALL_YES:
        return clause_of("had every vote");
    case TWOPC__REASON__VOTED_NO:
        return clause_of("received a no vote from %s", NAMES(t, set_of(m->nodes, m->n_nodes)));
    case TWOPC__REASON__NO_VOTE:
        return format_timeout(t, txn,
                              CLAUSE("did not get %s from %s", agree(silent, "a vote", "the votes"),
                                     NAMES(t, silent)));
    case TWOPC__REASON__WORK_FAILED:
        if (!silent)
            return clause_of("could not complete an operation");
        if (silent & txn->trigger.connected)
            return format_timeout(t, txn,
                                  CLAUSE("got no reply to an operation on %s", NAMES(t, silent)));
        return clause_of("%s connection to %s", silent & txn->trigger.lost ? "lost its" : "had no",
                         NAMES(t, silent));
    case TWOPC__REASON__ROLLED_BACK:
        return silent ? clause_of("lost its connection to its client, n%u", txn->client)
                      : clause_of("saw that its client had abandoned the transaction");
    case TWOPC__REASON__DEADLOCKED:
        return clause_of("found a deadlock");
    case TWOPC__REASON__IDLE:
        return format_timeout(t, txn, "did not get its client's next command");
    case TWOPC__REASON__NO_RECORD:
        if (!txn->inquirer)
            return clause_of("found the list of participants in its log, but no decision");
        return clause_of("got a decision request from n%u, but %s", txn->inquirer,
                         txn->decided.ordinal || m->outcome == TWOPC__OUTCOME__COMMITTED
                             ? "no longer tracked the transaction"
                             : "had no record of a decision");
    case TWOPC__REASON__IN_LOG:
        return clause_of("found the decision in its log");
    default:
        if (t->now.node == txn->coordinator && m->outcome == TWOPC__OUTCOME__COMMITTED)
            return clause_of("had every vote and had stored its decision in the Raft group");
        return clause_of("read the decision from the Raft group");
    }
}

/* Adds what the coordinator could not know about the wait for its decision. */
static void explain_wait(const struct tracker *t, const struct incident *x, struct incident_step *s,
                         const struct transaction *txn, const Twopc__Decided *m)
{
    node_set silent = twopc_silent_nodes(txn, m), late = silent & txn->voted_yes;
    node_set slow = txn->slow & (m->why == TWOPC__REASON__ALL_YES ? txn->voted_yes : silent) &
                    tracker_reachable(t, t->now.node);
    const struct outage *disk = &t->nodes[t->now.node].disk;
    if (late && txn->last_vote_ns < txn->trigger.ns)
        step_append(s, "%s had voted, but %s had not been delivered.", NAMES(t, late),
                    agree(late, "its vote", "their votes"));
    else if (txn->voting && x->verb == VERB(PAUSE) && (x->nodes & silent))
        step_append(s, "It cannot tell a paused participant from a slow one.");
    if (m->why == TWOPC__REASON__KEPT && m->outcome == TWOPC__OUTCOME__ABORTED)
        step_append(s,
                    "A participant in doubt had proposed an abort, and the first proposal wins.");
    if (x->id != txn->request || t->in_task)
        return;
    if (t->in_lab_sandbox && m->why == TWOPC__REASON__WORK_FAILED && silent)
        step_append(s, "The vote timeout did not apply, because voting had not begun.");
    if (m->why == TWOPC__REASON__IDLE && disk->active && disk->delay_ns &&
        txn->trigger.ns < t->now.ns)
        slow = node_bit(t->now.node);
    if (slow)
        step_append(s, "A slow disk had delayed %s.", NAMES(t, slow));
    if (m->why == TWOPC__REASON__ALL_YES && txn->voted_yes && disk->active && disk->delay_ns &&
        tracker_since(t, txn->trigger.ns) >= disk->delay_ns)
        step_append(s, "n%u had to write the decision to its slow disk.", t->now.node);
}

void twopc_describe_decision(struct tracker *t, struct incident *x, const char *key,
                             const struct transaction *txn, const Twopc__Decided *m)
{
    const char *outcome = m->outcome == TWOPC__OUTCOME__COMMITTED ? "committed" : "aborted";
    if (!x || step_find(x, key))
        return;
    struct clause reason = clause_of("n%u %s", t->now.node, format_decision_reason(t, txn, m).text);
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->index = txn->id;
    s->major = true;
    if (m->outcome == TWOPC__OUTCOME__COMMITTED)
        (void)step_assert(s, FACT(COMMITTED), s->nodes);
    else if (x->id == txn->request && !x->outcome)
        request_explain(x, txn->single_command ? PHRASE("T%u had aborted", txn->id) : reason.text);
    if (m->why == TWOPC__REASON__NO_RECORD && txn->inquirer) {
        step_say(s, "%s, so it presumed that T%u had %s.", reason.text, txn->id, outcome);
        ARROW(t, x, txn->inquiry, .step = key, .count_repeats = true);
    } else if (m->why == TWOPC__REASON__IN_LOG) {
        step_say(s, "%s, so it announced that T%u had %s.", reason.text, txn->id, outcome);
    } else {
        step_say(s, "%s, so it %s T%u.", reason.text, outcome, txn->id);
    }
    if (m->why == TWOPC__REASON__WORK_FAILED && !txn->trigger.lost)
        ARROW(t, x, txn->operation, .step = key);
    explain_wait(t, x, s, txn, m);
}

void twopc_describe_no_vote(struct tracker *t, struct incident *x, const struct transaction *txn)
{
    struct entry e;
    if (!x || step_find(x, "veto") || !timeline_get(t->timeline, t->now.ordinal, &e))
        return;
    struct incident_step *s = step_add_event(x, "veto", t->now);
    step_describe_event(t, s, &e);
    for (const struct change *c = txn->changes; c < txn->changes + txn->n_changes; c++) {
        if (c->node != t->now.node || *c->balance != '-' || story_of(t)->nodes[c->node].veto)
            continue;
        x->declined = true;
        step_say(s, "n%u voted no on T%u, because the balance of account %s would fall to %s.",
                 c->node, txn->id, c->account, c->balance);
    }
}

void twopc_record_evidence(struct tracker *t, const struct transaction *txn,
                           const Twopc__Decided *m)
{
    bool committed = m->outcome == TWOPC__OUTCOME__COMMITTED;
    /* A no vote, a deadlock or a rollback does not show that a participant is unavailable. */
    bool voted = committed || m->why == TWOPC__REASON__KEPT;
    node_set tested = voted && set_size(txn->voted_yes) >= 2 ? txn->voted_yes
                      : m->why == TWOPC__REASON__IDLE && txn->client
                          ? t->members
                          : twopc_silent_nodes(txn, m) & t->members;
    if (tested || !committed)
        story_of(t)->declined = !tested;
    if (!committed)
        story_of(t)->trouble = t->now.ordinal;
    FOR_NODES (node, tested)
        evidence_record(t, OP(TRANSACTION), node, txn->began.ns, committed);
}
