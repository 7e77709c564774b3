/* Explains two-phase commit incidents to the user, such as committed and aborted transactions, and
 * participants that are left in doubt. */
#include "subjects/twopc/incidents.h"
#include "subjects/twopc/twopc.h"

#include "base/wire.h"
#include "teller.pb-c.h"

#include <string.h>

/* Protobuf field numbers. The transaction ID is the first field of every message. */
enum { SEND_BODY = 4, FIELD_TRANSACTION = 1, LINK_PEER = 1, LINK_UP = 2 };

static struct transaction *find_transaction(const struct tracker *t, uint32_t id)
{
    struct story *story = t->state;
    for (uint32_t age = 1; id && age <= TRANSACTIONS_MAX; age++) {
        struct transaction *txn = &story->transactions[(story->next_slot - age) % TRANSACTIONS_MAX];
        if (txn->id == id)
            return txn;
    }
    return NULL;
}

/* Returns a phrase such as "16 from b to a", or an empty one if this is not a simple transfer. */
static struct phrase format_transfer(const struct transaction *txn)
{
    const struct change *to = &txn->changes[txn->changes[1].by > 0],
                        *from = &txn->changes[txn->changes[1].by <= 0];
    if (txn->n_changes != 2 || to->by <= 0 || from->by != -to->by)
        return (struct phrase){""};
    return phrase_of("%" PRId64 " from %s to %s", to->by, from->account, to->account);
}

static void draw_in_doubt_band(struct incident *x, const struct transaction *txn, uint32_t node,
                               uint64_t since_ns)
{
    const struct change *c = &txn->changes[txn->changes[1].node == node];
    band_set(x, node, BAND(WAITING), since_ns, 0,
             c->node == node ? PHRASE("in doubt, %s is locked", c->account) : "in doubt");
}

static void describe_prepare(struct tracker *t, struct incident *x, const struct transaction *txn)
{
    struct incident_step *s = step_add_event(x, "prepare", txn->prepared);
    struct phrase moves = format_transfer(txn);
    s->total = txn->id;
    step_say(s, "n%u asked %s to prepare T%u%s%s.", txn->coordinator, NAMES(t, txn->participants),
             txn->id, *moves.text ? ", which moves " : "", moves.text);
}

static void describe_votes(struct tracker *t, struct incident *x, const struct transaction *txn)
{
    struct incident_step *s = step_replace(x, "votes", txn->first_vote);
    s->nodes = txn->voted_yes;
    step_say(s, "%s voted yes, which is a promise not to abort on %s own.", NAMES(t, s->nodes),
             agree(s->nodes, "its", "their"));
}

static void draw_vote(struct tracker *t, struct incident *x, uint64_t event, const Twopc__Vote *m)
{
    bool no = m->vote == TWOPC__CHOICE__NO;
    ARROW(t, x, event, .step = no ? "veto" : "votes",
          .emphasis = no ? EMPHASIS(NEGATIVE) : EMPHASIS(POSITIVE),
          .label = no                              ? "no"
                   : m->vote == TWOPC__CHOICE__YES ? "yes"
                                                   : "read-only");
}

/* Makes `txn` the example that the incident describes in detail, unless it already has one. Returns
 * whether `txn` is the example. */
static bool select_as_example(struct tracker *t, struct incident *x, const struct transaction *txn)
{
    const struct incident_step *known = step_find(x, "prepare");
    if (known || !txn->prepared.ordinal)
        return known && known->total == txn->id;
    x->own_steps = true;
    describe_prepare(t, x, txn);
    if (txn->voted_yes)
        describe_votes(t, x, txn);
    struct past_send s = past_sends_begin(t, txn->prepared.ns, &twopc__message__descriptor);
    while (past_sends_next(t, &s)) {
        const Twopc__Message *m = s.message;
        if (m->kind_case == TWOPC__MESSAGE__KIND_PREPARE && m->prepare->transaction == txn->id)
            ARROW(t, x, s.event.ordinal, .step = "prepare");
        if (m->kind_case != TWOPC__MESSAGE__KIND_VOTE || m->vote->transaction != txn->id)
            continue;
        draw_vote(t, x, s.event.ordinal, m->vote);
        if (set_has(txn->in_doubt & ~t->down, s.event.node))
            draw_in_doubt_band(x, txn, s.event.node, s.event.ns);
    }
    return true;
}

static void on_client_txn_started(struct tracker *t, const void *trace)
{
    struct incident *x = current_request_incident(t);
    (void)trace;
    ((struct story *)t->state)->commands[t->now.node] = x && x->verb ? x->id : 0;
    if (x && x->verb)
        incident_result(x, STATE(UNFOLDING), "n%u is waiting for the coordinator", t->now.node);
}

static void on_transaction_started(struct tracker *t, const void *trace)
{
    const Twopc__Began *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node, client = t->nodes[node].input_from;
    struct transaction *txn = &story->transactions[story->next_slot++ % TRANSACTIONS_MAX];
    /* Skip the slots of transactions that are still in doubt. */
    for (int i = 0; txn->in_doubt && i < TRANSACTIONS_MAX; i++)
        txn = &story->transactions[story->next_slot++ % TRANSACTIONS_MAX];
    client = set_has(t->members, client) ? 0 : client;
    struct incident *x = incident_get(t, story->commands[client]);
    x = x ? x : request_open_incident(t, "Transaction");
    *txn = (struct transaction){.id = m->transaction,
                                .coordinator = node,
                                .client = client,
                                .request = incident_id(x),
                                .began = t->now,
                                .active_ns = t->now.ns};
    if (!x)
        return;
    x->label = "Transaction";
    x->request = phrase_of("T%u", txn->id);
    step_say(step_add_event(x, "began", t->now), "n%u began T%u for %s.", node, txn->id,
             client          ? NAMES(t, node_bit(client))
             : x->background ? "a client"
                             : "your request");
    incident_result(x, STATE(UNFOLDING), "T%u is in progress", txn->id);
}

static void on_balance_changed(struct tracker *t, const void *trace)
{
    const Twopc__Changed *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (!txn || txn->n_changes++ >= CHANGES_MAX)
        return;
    struct change *c = &txn->changes[txn->n_changes - 1];
    *c = (struct change){.node = t->now.node, .by = m->by};
    for (size_t i = 0; i < m->key.len && i + 1 < sizeof c->account; i++)
        c->account[i] = (char)m->key.data[i];
}

static void on_lock_wait(struct tracker *t, const void *trace)
{
    const Twopc__Waits *m = trace;
    const struct transaction *txn = find_transaction(t, m->transaction);
    struct incident *x = txn && m->n_holders ? incident_get(t, txn->request) : NULL;
    if (x)
        step_say(step_replace(x, "waits", t->now),
                 "On n%u, it had to wait for T%u to release the lock on account %s.", t->now.node,
                 m->holders[0], DATA(m->key));
}

static void on_prepare_started(struct tracker *t, const void *trace)
{
    const Twopc__Collecting *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (!txn)
        return;
    struct incident *x = incident_get(t, txn->request);
    txn->participants = set_of(m->participants, m->n_participants);
    txn->prepared = t->now;
    if (x && m->one_phase)
        step_say(step_add_event(x, "prepare", t->now),
                 "%s was the only participant, so no vote was needed.",
                 NAMES(t, txn->participants));
    else if (x)
        describe_prepare(t, x, txn);
    if (txn->client && t->nodes[t->now.node].input_from == txn->client)
        ARROW(t, x, tracker_input(t), .step = "prepare", .label = "COMMIT");
}

static void on_voted(struct tracker *t, const void *trace)
{
    const Twopc__Voted *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (!txn || m->vote != TWOPC__CHOICE__YES)
        return;
    if (!txn->voted_yes)
        txn->first_vote = t->now;
    txn->voted_yes |= node_bit(t->now.node);
    txn->in_doubt |= node_bit(t->now.node);
    struct incident *both[] = {incident_get(t, txn->request), incident_get(t, txn->blocked)};
    for (size_t i = 0; i < 2; i++)
        if (both[i] && (i == 0 || select_as_example(t, both[i], txn))) {
            describe_votes(t, both[i], txn);
            draw_in_doubt_band(both[i], txn, t->now.node, t->now.ns);
        }
}

/* Returns a phrase that says whether the client sent ROLLBACK or disconnected. The event has the
 * same reason code in both cases, so this checks whether the coordinator is handling a message. */
static struct phrase rollback_reason(const struct tracker *t, uint32_t client)
{
    if (!client)
        return phrase_of("saw that the client had abandoned the transaction");
    if (t->nodes[t->now.node].input_from)
        return phrase_of("received ROLLBACK from the client n%u", client);
    return phrase_of("lost its connection to the client n%u", client);
}

static bool aborted_by_disconnect(const struct tracker *t, const Twopc__Decided *m)
{
    const struct story *story = t->state;
    return m->why == TWOPC__REASON__WORK_FAILED && !t->nodes[t->now.node].input_from &&
           (story->disconnected[t->now.node] & set_of(m->nodes, m->n_nodes));
}

static struct phrase format_decision_reason(const struct tracker *t, const Twopc__Decided *m)
{
    struct phrase nodes = phrase_names(t->timeline, set_of(m->nodes, m->n_nodes));
    switch (m->why) {
    case TWOPC__REASON__ALL_YES:
        return phrase_of("had every vote");
    case TWOPC__REASON__VOTED_NO:
        return phrase_of("received a no vote from %s", nodes.text);
    case TWOPC__REASON__NO_VOTE:
        return phrase_of("did not get a vote from %s in time", nodes.text);
    case TWOPC__REASON__WORK_FAILED:
        if (aborted_by_disconnect(t, m))
            return set_has(find_transaction(t, m->transaction)->disconnected, m->nodes[0])
                       ? phrase_of("had no connection to %s", nodes.text)
                       : phrase_of("lost its connection to %s", nodes.text);
        if (m->n_nodes && !t->nodes[t->now.node].input_from)
            return phrase_of("got no reply to an operation on %s", nodes.text);
        return phrase_of("could not complete an operation%s%s", m->n_nodes ? " on " : "",
                         m->n_nodes ? nodes.text : "");
    case TWOPC__REASON__ROLLED_BACK:
        return rollback_reason(t, find_transaction(t, m->transaction)->client);
    case TWOPC__REASON__DEADLOCKED:
        return phrase_of("found a deadlock");
    case TWOPC__REASON__IDLE:
        return phrase_of("heard nothing more from the client");
    case TWOPC__REASON__NO_RECORD:
        if (t->nodes[t->now.node].input_from)
            return phrase_of("got a decision request from n%u, but had no record of a decision",
                             t->nodes[t->now.node].input_from);
        return phrase_of("had no record of a decision");
    case TWOPC__REASON__IN_LOG:
        return phrase_of("found the decision in its log");
    case TWOPC__REASON__KEPT:
        return phrase_of("read the decision from the Raft group");
    default:
        return phrase_of("reached a decision");
    }
}

static void describe_decision(struct tracker *t, struct incident *x, const char *key,
                              const Twopc__Decided *m)
{
    const char *outcome = m->outcome == TWOPC__OUTCOME__COMMITTED ? "committed" : "aborted";
    if (!x || step_find(x, key))
        return;
    step_say(step_add_event(x, key, t->now), "n%u %s, so it %s.", t->now.node,
             format_decision_reason(t, m).text,
             m->why == TWOPC__REASON__NO_RECORD
                 ? PHRASE("presumed that T%u had %s", m->transaction, outcome)
             : m->why == TWOPC__REASON__IN_LOG
                 ? PHRASE("announced that T%u had %s", m->transaction, outcome)
                 : PHRASE("%s T%u", outcome, m->transaction));
}

/* Draws a committed transaction's Prepare and Vote messages now, and its Commit messages later. */
static void draw_commit(struct tracker *t, struct incident *x, struct transaction *txn)
{
    struct past_send s = past_sends_begin(t, txn->prepared.ns, &twopc__message__descriptor);
    txn->example_in = x->id;
    txn->example_step = "works";
    while (past_sends_next(t, &s)) {
        const Twopc__Message *m = s.message;
        if ((m->kind_case == TWOPC__MESSAGE__KIND_PREPARE && m->prepare->transaction == txn->id) ||
            (m->kind_case == TWOPC__MESSAGE__KIND_VOTE && m->vote->transaction == txn->id))
            ARROW(t, x, s.event.ordinal, .step = "works");
    }
}

static void record_outcome(struct tracker *t, struct transaction *txn, Twopc__Outcome outcome)
{
    struct incident *x = incident_get(t, txn->request), *latest = incident_get(t, t->latest);
    bool committed = outcome == TWOPC__OUTCOME__COMMITTED;
    if (txn->outcome != TWOPC__OUTCOME__OPEN)
        return;
    txn->outcome = outcome;
    txn->decided = t->now;
    request_count_outcome(t, x, committed);
    if (x && committed && *format_transfer(txn).text)
        incident_result(x, STATE(DONE), "T%u moved %s in %s", txn->id, format_transfer(txn).text,
                        DURATION(incident_age(t, x)));
    else if (x)
        incident_result(x, committed ? STATE(DONE) : STATE(FAILED), "T%u %s after %s", txn->id,
                        committed ? "committed" : "aborted", DURATION(incident_age(t, x)));
    if (!committed || !latest ||
        (txn->began.ordinal < latest->root.ordinal &&
         (latest->kind != KIND(REPAIR) || txn->blocked)) ||
        step_find(latest, "works") || !txn->participants ||
        (latest->kind == KIND(REPAIR) &&
         !(latest->nodes &
           (txn->participants | node_bit(txn->coordinator) | node_bit(txn->client)))))
        return;
    struct incident_step *s = step_add_event(latest, "works", t->now);
    s->minor = true;
    step_say(s, "n%u committed T%u, which involved %s.", t->now.node, txn->id,
             NAMES(t, txn->participants));
    if (!step_find(latest, "prepare"))
        draw_commit(t, latest, txn);
    if (!latest->has_result && latest->kind == KIND(REPAIR))
        incident_result(latest, STATE(RECOVERED),
                        "A transaction on %s committed %s after the repair",
                        NAMES(t, txn->participants), DURATION(incident_age(t, latest)));
}

/* Returns the incident that should describe how a blocked transaction ends. This is the repair if
 * there was one, and otherwise the fault that blocked the transaction. */
static struct incident *find_resolving_incident(const struct tracker *t,
                                                const struct transaction *txn)
{
    struct incident *fault = incident_get(t, txn->blocked);
    struct incident *repair =
        fault ? find_reconnecting_repair(t, txn->coordinator, txn->in_doubt, fault->root.ns) : NULL;
    const struct incident_step *featured = fault ? step_find(fault, "prepare") : NULL;
    return repair ? repair : featured && featured->total != txn->id ? NULL : fault;
}

static void describe_abort(struct tracker *t, struct incident *x, struct transaction *txn,
                           const Twopc__Decided *m)
{
    (void)select_as_example(t, x, txn);
    describe_decision(t, x, "aborted", m);
    txn->example_in = x->id;
    txn->example_step = "aborted";
    if (aborted_by_disconnect(t, m))
        return; /* The coordinator did not wait for a reply. */
    if (m->why == TWOPC__REASON__WORK_FAILED)
        ARROW(t, x, txn->operation, .step = "aborted");
    if (m->why == TWOPC__REASON__WORK_FAILED || m->why == TWOPC__REASON__NO_VOTE)
        band_set(x, t->now.node, BAND(WAITING), txn->active_ns, t->now.ns,
                 PHRASE("waiting for %s", NAMES(t, set_of(m->nodes, m->n_nodes))));
}

static void attribute_abort_to_veto(struct tracker *t, struct transaction *txn,
                                    const Twopc__Decided *m)
{
    struct story *story = t->state;
    uint32_t voter = set_next(set_of(m->nodes, m->n_nodes), 0);
    struct incident *x = incident_get(t, story->vetoes[voter]);
    if (!x || m->why != TWOPC__REASON__VOTED_NO)
        return;
    story->vetoes[voter] = 0;
    describe_abort(t, x, txn, m);
    incident_result(x, STATE(DONE), "n%u voted no, so T%u aborted", voter, txn->id);
    outlook_say(&x->outlook, STATE(DONE), "The command applied to this one vote.");
}

static void attribute_abort_to_fault(struct tracker *t, struct transaction *txn,
                                     const Twopc__Decided *m)
{
    bool client_left = m->why == TWOPC__REASON__IDLE || m->why == TWOPC__REASON__ROLLED_BACK;
    if (!client_left && m->why != TWOPC__REASON__NO_VOTE && m->why != TWOPC__REASON__WORK_FAILED)
        return;
    node_set silent = client_left ? node_bit(txn->client) : set_of(m->nodes, m->n_nodes);
    struct incident *x = cause_of_no_reply(t, txn->coordinator, silent, txn->active_ns);
    if (!x || set_has(silent, t->nodes[t->now.node].input_from))
        return; /* Do not blame a fault if none was found or if the node did reply. */
    if (step_find(x, "aborted")) {
        struct incident_step *s = step_add_event(x, "more aborts", t->now);
        s->minor = true;
        step_say(s, "n%u aborted %s because of this fault.", t->now.node,
                 COUNT(s->count, "more transaction", "more transactions"));
        return;
    }
    describe_abort(t, x, txn, m);
    if (!x->has_result || x->outlook.state == STATE(RECOVERED))
        incident_result(x, STATE(DETECTED), "n%u aborted a transaction %s after the fault",
                        t->now.node, DURATION(incident_age(t, x)));
}

static void on_decided(struct tracker *t, const void *trace)
{
    const Twopc__Decided *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (!txn)
        return;
    describe_decision(t, incident_get(t, txn->request), "decided", m);
    attribute_abort_to_veto(t, txn, m);
    attribute_abort_to_fault(t, txn, m);
    struct incident *x = txn->in_doubt ? find_resolving_incident(t, txn) : NULL;
    if (x && m->why == TWOPC__REASON__NO_RECORD)
        ARROW(t, x, tracker_input(t), .step = "decided");
    if (incident_id(x) != txn->example_in)
        describe_decision(t, x, "decided", m);
    record_outcome(t, txn, m->outcome);
}

static void on_transaction_ended(struct tracker *t, const void *trace)
{
    const Twopc__Ended *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (txn)
        record_outcome(t, txn, m->outcome);
}

static struct incident_step *describe_participant_outcome(struct tracker *t, struct incident *x,
                                                          const Twopc__Finished *m)
{
    bool committed = m->outcome == TWOPC__OUTCOME__COMMITTED;
    bool alone =
        (m->why == TWOPC__REASON__SILENCE && !t->in_task) || m->why == TWOPC__REASON__OPERATOR;
    const char *key = alone ? "alone" : committed ? "committed" : "rolled back";
    const struct incident_step *known = step_find(x, key);
    if (known && known->total != m->transaction)
        return NULL;
    struct incident_step *s = step_add_event(x, key, t->now);
    s->total = m->transaction;
    step_say(s, "%s %s%s T%u%s and released %s locks.", NAMES(t, s->nodes),
             x->kind == KIND(REPAIR) && m->why == TWOPC__REASON__TOLD ? "received the decision, "
                                                                      : "",
             committed ? "committed" : "rolled back", m->transaction,
             alone ? " without hearing the decision," : "", agree(s->nodes, "its", "their"));
    if (m->why == TWOPC__REASON__TOLD)
        ARROW(t, x,
              t->links[find_transaction(t, m->transaction)->coordinator][t->now.node].heard.ordinal,
              .step = key);
    return s;
}

static void on_participant_finished(struct tracker *t, const void *trace)
{
    const Twopc__Finished *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    uint32_t node = t->now.node;
    if (!txn || m->why == TWOPC__REASON__ONLY_READ || m->outcome == TWOPC__OUTCOME__OPEN)
        return;
    struct incident *request = incident_get(t, txn->request),
                    *fault = incident_get(t, txn->blocked);
    struct incident *x = m->in_doubt ? find_resolving_incident(t, txn) : NULL;
    txn->in_doubt &= ~node_bit(node);
    band_end(request, node, BAND(WAITING), t->now.ns);
    band_end(fault, node, BAND(WAITING), t->now.ns);
    band_end(incident_get(t, txn->example_in), node, BAND(WAITING), t->now.ns);
    if (request && m->why != TWOPC__REASON__VOTED_NO)
        (void)describe_participant_outcome(t, request, m);
    if (!m->in_doubt && m->outcome == TWOPC__OUTCOME__ABORTED && m->why != TWOPC__REASON__TOLD &&
        m->why != TWOPC__REASON__VOTED_NO)
        x = cause_of_silence(t, txn->coordinator, node, t->links[txn->coordinator][node].heard.ns);
    struct incident_step *s = x ? describe_participant_outcome(t, x, m) : NULL;
    if (s && !m->in_doubt)
        step_append(s, "That was safe, because %s had not voted.", agree(s->nodes, "it", "they"));
    if (s && m->in_doubt && x != fault)
        band_set(x, node, BAND(WAITING), x->root.ns, t->now.ns, "in doubt");
    if (!s || !m->in_doubt || txn->in_doubt)
        return;
    band_end(fault, 0, BAND(MEASURE), t->now.ns);
    incident_result(x, STATE(RECOVERED), "%s finished T%u after %s in doubt", NAMES(t, s->nodes),
                    txn->id, DURATION(tracker_since(t, txn->first_vote.ns)));
}

static void on_recovered(struct tracker *t, const void *trace)
{
    const Twopc__Recovered *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, t->nodes[node].down.repair);
    for (size_t i = 0; i < TRANSACTIONS_MAX; i++)
        story->transactions[i].in_doubt &= ~node_bit(node);
    for (size_t i = 0; i < m->n_in_doubt; i++) {
        struct transaction *txn = find_transaction(t, m->in_doubt[i]);
        if (!txn)
            continue;
        txn->in_doubt |= node_bit(node);
        txn->first_vote = txn->voted_yes ? txn->first_vote : t->now;
        txn->blocked = txn->blocked ? txn->blocked : t->nodes[node].down.fault;
    }
    if (x && m->n_in_doubt)
        step_say(step_replace(x, "relocked", t->now),
                 "n%u found its yes vote for T%u in its log, so it took the locks again.", node,
                 m->in_doubt[0]);
}

static void on_decision_request(struct tracker *t, struct transaction *txn)
{
    uint32_t node = t->now.node;
    if (!txn->blocked)
        txn->blocked =
            incident_id(cause_of_no_reply(t, node, node_bit(txn->coordinator), txn->first_vote.ns));
    struct incident *x = incident_get(t, txn->blocked);
    if (!x || !x->outages || !select_as_example(t, x, txn))
        return;
    struct incident_step *s = step_add_event(x, "in doubt", t->now);
    step_say(s, "%s %s in doubt, and asked n%u for the decision %s%s.", NAMES(t, s->nodes),
             agree(s->nodes, "was", "were"), txn->coordinator, TIMES(s->count),
             agree(s->nodes, "", " in all"));
    ARROW(t, x, t->now.ordinal, .step = "in doubt", .count_repeats = true);
    band_set(x, 0, BAND(MEASURE), txn->first_vote.ns, 0, "in doubt");
    incident_result(x, STATE(DETECTED), "%s %s left in doubt about T%u", NAMES(t, s->nodes),
                    agree(s->nodes, "was", "were"), txn->id);
}

static void on_veto_command(struct tracker *t)
{
    struct incident *x = current_request_incident(t);
    if (!x || strcmp(x->order.text, "veto") != 0)
        return;
    ((struct story *)t->state)->vetoes[t->now.node] = x->id;
    incident_result(x, STATE(UNFOLDING), "n%u will vote no next time", t->now.node);
    outlook_say(&x->outlook, STATE(UNFOLDING),
                "Nothing changes until a transaction needs the vote of n%u.", t->now.node);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    uint32_t kind = e->head.kind;
    if (!set_has(t->members, e->node)) {
        if (e->head.body == BODY(SEND)) {
            story->requests[e->node][1] = story->requests[e->node][0];
            story->requests[e->node][0] = t->now;
        }
        return;
    }
    if (e->head.body == BODY(START))
        story->disconnected[e->node] = t->all & ~tracker_reachable(t, e->node);
    else if (e->head.body == BODY(LINK) && wire_number(e->head.payload, LINK_UP))
        story->disconnected[e->node] &= ~node_bit(wire_number(e->head.payload, LINK_PEER));
    else if (e->head.body == BODY(LINK))
        story->disconnected[e->node] |= node_bit(wire_number(e->head.payload, LINK_PEER));
    if (e->head.body == BODY(ORDER))
        on_veto_command(t);
    if (e->head.body != BODY(SEND) || e->head.instance != 1 ||
        kind >= TWOPC__MESSAGE__KIND_WAITING || kind == TWOPC__MESSAGE__KIND_DONE)
        return;
    struct bytes message = wire_bytes(wire_bytes(e->head.payload, SEND_BODY), kind);
    struct transaction *txn =
        find_transaction(t, (uint32_t)wire_number(message, FIELD_TRANSACTION));
    if (!txn)
        return;
    struct incident *x = incident_get(t, txn->request), *fault = incident_get(t, txn->blocked);
    if (kind == TWOPC__MESSAGE__KIND_WORK || kind == TWOPC__MESSAGE__KIND_PREPARE)
        txn->active_ns = t->now.ns;
    if (kind == TWOPC__MESSAGE__KIND_WORK) {
        txn->operation = e->ordinal;
        txn->disconnected = story->disconnected[e->node];
    }
    if (kind == TWOPC__MESSAGE__KIND_COMMIT || kind == TWOPC__MESSAGE__KIND_ABORT)
        ARROW(t, incident_get(t, txn->example_in), e->ordinal, .step = txn->example_step,
              .count_repeats = true);
    if (kind == TWOPC__MESSAGE__KIND_QUESTION) {
        on_decision_request(t, txn);
    } else if (kind == TWOPC__MESSAGE__KIND_VOTE && (x || fault)) {
        const Twopc__Vote *vote = tracker_unpack(t, &twopc__vote__descriptor, message);
        if (vote)
            draw_vote(t, x, e->ordinal, vote);
        if (vote && fault && select_as_example(t, fault, txn))
            draw_vote(t, fault, e->ordinal, vote);
    } else {
        bool routine = kind == TWOPC__MESSAGE__KIND_WORK || kind == TWOPC__MESSAGE__KIND_ACK;
        ARROW(t, x, e->ordinal,
              .step = routine                                ? NULL
                      : kind == TWOPC__MESSAGE__KIND_PREPARE ? "prepare"
                                                             : "decided",
              .emphasis = routine ? EMPHASIS(FAINT) : EMPHASIS(NORMAL), .count_repeats = true);
    }
}

static void on_client_txn_ended(struct tracker *t, const void *trace)
{
    const Teller__Ends *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node, coordinator = set_next(t->members, 0);
    struct incident *command = incident_get(t, story->commands[node]);
    story->commands[node] = 0;
    if (m->outcome == TELLER__OUTCOME__COMMITTED || t->nodes[node].input_from)
        return;
    if (command && command->outlook.state == STATE(UNFOLDING))
        incident_result(command, STATE(FAILED), "n%u got no answer from the coordinator", node);
    struct incident *x =
        cause_of_no_reply(t, node, node_bit(coordinator), tracker_ago(t, m->took_ns));
    struct incident_step *s = x ? step_add_event(x, "clients", t->now) : NULL;
    if (s && s->count == 1) {
        /* Skip the ROLLBACK that a client sends as it gives up. */
        const struct event_ref *sent = story->requests[node];
        struct event_ref unanswered = sent[sent[0].ordinal > tracker_input(t)];
        ARROW(t, x, unanswered.ordinal, .step = "clients");
        band_set(x, node, BAND(WAITING), unanswered.ns, t->now.ns, "waiting for a reply");
    }
    if (s)
        step_say(s, "The %s %s got no answer from n%u and gave up on %s.",
                 agree(s->nodes, "client", "clients"), NAMES(t, s->nodes), coordinator,
                 COUNT(s->count, "transaction", "transactions"));
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    for (struct transaction *txn = story->transactions;
         txn < story->transactions + TRANSACTIONS_MAX; txn++) {
        x->own_steps |= x->kind == KIND(REPAIR) && txn->blocked && txn->in_doubt;
        bool stopped = set_has(x->nodes & ~tracker_running(t), txn->coordinator);
        if (x->kind != KIND(FAULT) || !stopped || !txn->in_doubt || txn->blocked ||
            txn->decided.ordinal)
            continue;
        txn->blocked = x->id;
        if (select_as_example(t, x, txn))
            step_append(x->steps, "It had not announced a decision.");
    }
}

static const struct trace_handler traces[] = {
    {&twopc__began__descriptor, on_transaction_started, NULL},
    {&twopc__changed__descriptor, on_balance_changed, NULL},
    {&twopc__waits__descriptor, on_lock_wait, NULL},
    {&twopc__collecting__descriptor, on_prepare_started, NULL},
    {&twopc__voted__descriptor, on_voted, NULL},
    {&twopc__decided__descriptor, on_decided, NULL},
    {&twopc__ended__descriptor, on_transaction_ended, NULL},
    {&twopc__finished__descriptor, on_participant_finished, NULL},
    {&twopc__recovered__descriptor, on_recovered, NULL},
    {&teller__begins__descriptor, on_client_txn_started, NULL},
    {&teller__ends__descriptor, on_client_txn_ended, NULL},
    {0},
};

const struct narrator twopc_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .settings = {{"keeper", "own-log"}},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = twopc_describe_status,
    .own_requests = true,
    .own_arrows = true,
    .watches_connections = true,
};
