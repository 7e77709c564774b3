/* Explains two-phase commit incidents to the user, such as committed and aborted transactions, and
 * participants that are left in doubt. */
#include "subjects/twopc/incidents.h"
#include "subjects/twopc/twopc.h"

#include "base/wire.h"
#include "history.pb-c.h"
#include "teller.pb-c.h"

/* Protobuf field numbers. The transaction ID is the first field of every message. */
enum { SEND_BODY = 4, RECEIVE_BODY = 6, FIELD_TRANSACTION = 1 };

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
    const struct change *c = txn->changes;
    while (c->node != node && c + 1 < txn->changes + CHANGES_MAX)
        c++;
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
    s->last_ns = txn->last_vote_ns;
    step_say(s, "%s voted yes, which is a promise not to abort on %s own.",
             subject_of(t, s->nodes).text, agree(s->nodes, "its", "their"));
}

static void draw_vote(struct tracker *t, struct incident *x, uint64_t event, const Twopc__Vote *m)
{
    bool no = m->vote == TWOPC__CHOICE__NO;
    ARROW(t, x, event, .step = no ? "veto" : "votes",
          .emphasis = no ? EMPHASIS(NEGATIVE) : EMPHASIS(POSITIVE));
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

static void explain_skipped_ids(struct tracker *t, uint32_t id)
{
    struct story *story = t->state;
    if (t->now.node != coordinator_of(t))
        return;
    struct incident *x = id > story->newest_id + 1 && t->nodes[t->now.node].down.repair
                             ? find_reconnecting_repair(t, t->now.node, t->all, 0)
                             : NULL;
    if (x)
        step_say(
            step_add_event(x, "skipped", t->now),
            "n%u began T%u. To avoid reusing an ID, it skipped those that it had reserved earlier.",
            t->now.node, id);
    story->newest_id = id;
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
    struct incident *x = incident_get(t, story->clients[client].command);
    /* A BEGIN from before the command belongs to a payment that the client has abandoned. */
    if (!x || story->clients[client].delivered < x->root.ordinal)
        x = request_open_incident(t, "Transaction");
    explain_skipped_ids(t, m->transaction);
    *txn = (struct transaction){.id = m->transaction,
                                .coordinator = node,
                                .client = client,
                                .request = incident_id(x),
                                .began = t->now,
                                .active_ns = t->now.ns};
    if (!x)
        return;
    if (!x->background && !x->verb && !client && *story->read_text.text) {
        story->read = x->id;
        story->reader = m->client;
        request_describe_start(t, x, story->read_text.text, true);
        step_append(x->steps, "It ran as transaction T%u.", txn->id);
        /* A read that waited out a pause must not replace the account of the resume on screen. */
        struct incident *resume = twopc_just_resumed(t);
        x->background = resume != NULL;
        if (resume)
            step_say(step_replace(resume, "read", t->now),
                     "n%u received your queued request %s, and ran it as T%u.", node,
                     x->request.text, txn->id);
        return;
    }
    x->label = "Transaction";
    x->operations = OP(TRANSACTION);
    x->request = phrase_of("T%u", txn->id);
    struct incident_step *s = step_add_event(x, "began", t->now);
    s->minor = x->verb != 0;
    step_say(s, "n%u began T%u for %s.", node, txn->id,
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
    struct transaction *txn = find_transaction(t, m->transaction);
    if (txn && m->n_holders)
        txn->lock_holder = m->holders[0];
    struct incident *x =
        txn && m->n_holders && !txn->decided.ordinal ? incident_get(t, txn->request) : NULL;
    if (x)
        step_say(step_replace(x, "waits", t->now),
                 "On n%u, T%u had to wait for T%u to release the lock on account %s.", t->now.node,
                 txn->id, m->holders[0], DATA(m->key));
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
        ARROW(t, x, tracker_input(t), .step = "prepare", .label = "commit request");
}

static void on_voted_no(struct tracker *t, struct transaction *txn, const Twopc__Voted *m)
{
    struct story *story = t->state;
    struct incident *x = incident_get(t, story->vetoes[t->now.node]);
    story->vetoes[t->now.node] = 0;
    twopc_describe_no_vote(t, incident_get(t, txn->request), m);
    if (!x)
        return;
    txn->veto = x->id;
    twopc_describe_no_vote(t, x, m);
    incident_result(x, STATE(DONE), "n%u voted no, so T%u could not commit", t->now.node, txn->id);
    outlook_say(&x->outlook, STATE(DONE), "The command applied to this one vote.");
}

static bool is_example(const struct incident *x, const struct transaction *txn)
{
    const struct incident_step *s = x ? step_find(x, "prepare") : NULL;
    return s && s->total == txn->id;
}

static void on_voted(struct tracker *t, const void *trace)
{
    const Twopc__Voted *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (txn && m->vote == TWOPC__CHOICE__NO)
        on_voted_no(t, txn, m);
    if (!txn || m->vote != TWOPC__CHOICE__YES || set_has(txn->finished, t->now.node))
        return;
    if (!txn->voted_yes)
        txn->first_vote = t->now;
    txn->voted_yes |= node_bit(t->now.node);
    txn->in_doubt |= node_bit(t->now.node);
    txn->last_vote_ns = txn->voted_ns[t->now.node] = t->now.ns;
    const uint32_t ids[] = {txn->request, txn->blocked, txn->example_in};
    for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
        struct incident *x = incident_get(t, ids[i]);
        if (!is_example(x, txn))
            continue;
        if (txn->decided.ordinal) {
            struct incident_step *s = step_add_event(x, "late vote", t->now);
            s->minor = true;
            step_say(s, "%s voted yes for T%u, but only after the decision.", NAMES(t, s->nodes),
                     txn->id);
        } else {
            describe_votes(t, x, txn);
        }
        draw_in_doubt_band(x, txn, t->now.node, t->now.ns);
    }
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
    bool untold = x && x->outcome == OUTCOME(UNKNOWN), answered = x && x->reads && x->outcome;
    Orrery__IncidentRequest__Outcome result = committed ? OUTCOME(SUCCEEDED) : OUTCOME(FAILED);
    request_record(t, x, 0, 0, 0, answered ? x->outcome : result);
    if (x && !x->reads)
        x->effect = committed ? EFFECT(APPLIED) : EFFECT(NOT_APPLIED);
    if (untold)
        twopc_report_unknown_outcome(x);
    else if (x && committed && *format_transfer(txn).text)
        incident_result(x, STATE(DONE), "T%u moved %s in %s", txn->id, format_transfer(txn).text,
                        DURATION(incident_age(t, x)));
    else if (x && !answered)
        incident_result(x, committed ? STATE(DONE) : STATE(FAILED), "T%u %s after %s", txn->id,
                        committed ? "committed" : "aborted", DURATION(incident_age(t, x)));
    if (!committed || !latest ||
        (txn->began.ordinal < latest->root.ordinal &&
         (latest->kind != KIND(REPAIR) || txn->blocked)) ||
        step_find(latest, "works") || set_size(txn->participants) < 2)
        return;
    bool restored = twopc_latest_repair(t, txn->participants | node_bit(txn->client)) != NULL;
    if (latest->kind == KIND(REPAIR) && !restored && twopc_scope(t, latest).unmasked)
        return;
    struct incident_step *s = step_add_event(latest, "works", t->now);
    s->minor = !restored;
    s->index = txn->id;
    step_say(step_assert(s, FACT(COMMITTED), s->nodes), "n%u committed T%u, which involved %s.",
             t->now.node, txn->id, NAMES(t, txn->participants));
    if (!step_find(latest, "prepare"))
        draw_commit(t, latest, txn);
    if (!latest->has_result && restored)
        incident_result(latest, STATE(RECOVERED),
                        "A transaction on %s committed %s after the repair",
                        NAMES(t, txn->participants), DURATION(incident_age(t, latest)));
}

/* Returns the incident that should describe how a blocked transaction ends. This is the repair if
 * there was one, and otherwise the fault that blocked the transaction. */
static struct incident *find_resolving_incident(const struct tracker *t,
                                                const struct transaction *txn, node_set waiting)
{
    struct incident *fault = incident_get(t, txn->blocked);
    uint64_t since_ns = fault && fault->root.ns > txn->began.ns ? fault->root.ns : txn->began.ns;
    struct incident *repair =
        fault ? find_reconnecting_repair(t, txn->coordinator, waiting, since_ns) : NULL;
    const struct incident_step *featured = fault ? step_find(fault, "prepare") : NULL;
    if (!repair && fault && !(twopc_scope(t, fault).affected & waiting))
        return NULL;
    return repair ? repair : featured && featured->total != txn->id ? NULL : fault;
}

static void describe_abort(struct tracker *t, struct incident *x, struct transaction *txn,
                           const Twopc__Decided *m)
{
    (void)select_as_example(t, x, txn);
    twopc_describe_decision(t, x, "aborted", txn, m);
    txn->example_in = x->id;
    txn->example_step = "aborted";
    if (twopc_aborted_by_disconnect(t, m))
        return; /* The coordinator did not wait for a reply. */
    if (m->why == TWOPC__REASON__WORK_FAILED)
        ARROW(t, x, txn->operation, .step = "aborted");
    if (m->why == TWOPC__REASON__WORK_FAILED || m->why == TWOPC__REASON__NO_VOTE)
        band_set(x, t->now.node, BAND(WAITING), txn->active_ns, t->now.ns,
                 PHRASE("waiting for %s", NAMES(t, set_of(m->nodes, m->n_nodes))));
}

static void attribute_abort_to_fault(struct tracker *t, struct transaction *txn,
                                     const Twopc__Decided *m)
{
    bool client_left = m->why == TWOPC__REASON__IDLE || m->why == TWOPC__REASON__ROLLED_BACK;
    if (!client_left && m->why != TWOPC__REASON__NO_VOTE && m->why != TWOPC__REASON__WORK_FAILED)
        return;
    node_set silent = client_left ? node_bit(txn->client) : set_of(m->nodes, m->n_nodes);
    struct incident *x = twopc_aborted_by_disconnect(t, m) || m->why == TWOPC__REASON__ROLLED_BACK
                             ? twopc_cause_of_disconnect(t, silent)
                             : cause_of_no_reply(t, txn->coordinator, silent, txn->active_ns);
    if (!x && m->why != TWOPC__REASON__ROLLED_BACK)
        x = cause_of_setting(t, txn->coordinator, client_left ? "idle_ms" : "vote_timeout_ms");
    /* A fault can still cost a transaction after its repair. */
    struct incident *repair = twopc_latest_repair(t, silent);
    if (repair && !repair->own_steps && !(x && x->outages))
        twopc_describe_decision(t, repair, "late abort", txn, m);
    if (!x || set_has(silent, t->nodes[t->now.node].input_from))
        return; /* Do not blame a fault if none was found or if the node did reply. */
    if (step_find(x, "aborted")) {
        struct incident_step *s = step_add_event(x, "more aborts", t->now);
        s->minor = true;
        step_say(s, "n%u aborted %s for similar reasons.", t->now.node,
                 COUNT(s->count, "more transaction", "more transactions"));
        return;
    }
    describe_abort(t, x, txn, m);
    if (!x->has_result || x->delays || x->outlook.state == STATE(RECOVERED))
        incident_result(x, STATE(DETECTED), "A transaction %s %s aborted %s after the %s",
                        client_left ? "from" : "that needed", NAMES(t, silent),
                        DURATION(incident_age(t, x)), x->kind == KIND(CHANGE) ? "change" : "fault");
}

static void on_decided(struct tracker *t, const void *trace)
{
    const Twopc__Decided *m = trace;
    struct transaction *txn = find_transaction(t, m->transaction);
    if (!txn)
        return;
    twopc_describe_decision(t, incident_get(t, txn->request), "decided", txn, m);
    if (m->why == TWOPC__REASON__WORK_FAILED)
        ARROW(t, incident_get(t, txn->request), txn->operation, .step = "decided");
    struct incident *veto = incident_get(t, txn->veto);
    if (veto)
        describe_abort(t, veto, txn, m);
    txn->veto = 0;
    txn->notified = 0;
    twopc_record_evidence(t, txn, m);
    attribute_abort_to_fault(t, txn, m);
    node_set asker = m->why == TWOPC__REASON__NO_RECORD ? node_bit(txn->inquirer) : 0;
    struct incident *x =
        txn->in_doubt ? find_resolving_incident(t, txn, asker ? asker : txn->in_doubt) : NULL;
    if (m->why == TWOPC__REASON__IN_LOG)
        x = incident_get(t, t->nodes[t->now.node].down.repair);
    if (x && x->outages && txn->decided.ordinal)
        x = NULL; /* A repeated answer to another participant is not an effect of this fault. */
    if (asker)
        ARROW(t, x, txn->inquiry, .step = "decided", .count_repeats = true);
    if (incident_id(x) != txn->example_in)
        twopc_describe_decision(t, x, "decided", txn, m);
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
    s->total = s->index = m->transaction;
    s->reaction = true;
    if (committed)
        (void)step_assert(s, FACT(COMMITTED), s->nodes);
    step_say(s, "%s %s%s T%u%s and released %s locks.", subject_of(t, s->nodes).text,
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

/* Returns the earliest yes vote of `nodes`. The node's own `doubt_ns` would not do, because it
 * includes the time to write the vote and starts again after a restart. */
static uint64_t doubt_began_ns(const struct transaction *txn, node_set nodes)
{
    uint64_t ns = UINT64_MAX;
    FOR_NODES (node, nodes)
        if (txn->voted_ns[node] && txn->voted_ns[node] < ns)
            ns = txn->voted_ns[node];
    return ns == UINT64_MAX ? txn->first_vote.ns : ns;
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
    struct incident *x = m->in_doubt ? find_resolving_incident(t, txn, node_bit(node)) : NULL;
    txn->in_doubt &= ~node_bit(node);
    txn->finished |= node_bit(node);
    band_end(request, node, BAND(WAITING), t->now.ns);
    if (fault && m->in_doubt) /* Several faults may have blocked the transaction in turn. */
        band_end_everywhere(t, node, BAND(WAITING));
    if (!txn->in_doubt)
        band_end(fault, 0, BAND(MEASURE), t->now.ns);
    band_end(incident_get(t, txn->example_in), node, BAND(WAITING), t->now.ns);
    if (request && m->why != TWOPC__REASON__VOTED_NO)
        (void)describe_participant_outcome(t, request, m);
    if (!m->in_doubt && m->outcome == TWOPC__OUTCOME__ABORTED && m->why != TWOPC__REASON__TOLD &&
        m->why != TWOPC__REASON__VOTED_NO)
        x = twopc_cause_of_disconnect(t, node_bit(txn->coordinator));
    struct incident_step *s = x ? describe_participant_outcome(t, x, m) : NULL;
    if (s && !m->in_doubt)
        step_append(s, "That was safe, because %s had not voted.", agree(s->nodes, "it", "they"));
    if (s && m->in_doubt && x != fault)
        band_set(x, node, BAND(WAITING), doubt_began_ns(txn, node_bit(node)), t->now.ns,
                 "in doubt");
    /* One transaction that gets through a faulty link is not a recovery. */
    if (!s || !m->in_doubt || (txn->in_doubt & tracker_reachable(t, txn->coordinator)) ||
        (x->outages && m->why == TWOPC__REASON__TOLD))
        return;
    incident_result(
        x, STATE(RECOVERED), "%s %s T%u after %s%s in doubt", subject_of(t, s->nodes).text,
        m->outcome == TWOPC__OUTCOME__COMMITTED ? "committed" : "rolled back", txn->id,
        agree(s->nodes, "", "up to "), DURATION(tracker_since(t, doubt_began_ns(txn, s->nodes))));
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
        if (!txn->voted_ns[node]) /* The node went down before it could report its vote. */
            txn->voted_ns[node] = t->nodes[node].down.from_ns;
        txn->blocked = txn->blocked ? txn->blocked : t->nodes[node].down.fault;
    }
    if (x && m->n_in_doubt)
        step_say(step_replace(x, "relocked", t->now),
                 "n%u found its yes vote for T%u in its log, so it took the locks again.", node,
                 m->in_doubt[0]);
}

/* Records that `fault` blocks the transaction, unless an earlier fault still does. */
static void set_blocking_fault(struct tracker *t, struct transaction *txn,
                               const struct incident *fault)
{
    struct incident *earlier = incident_get(t, txn->blocked);
    if (!fault || (earlier && (fault->delays || (earlier->outages && !earlier->delays))))
        return;
    band_end(earlier, 0, BAND(MEASURE), t->now.ns);
    txn->blocked = fault->id;
}

static void on_decision_request(struct tracker *t, struct transaction *txn)
{
    uint32_t node = t->now.node;
    set_blocking_fault(t, txn, cause_of_no_reply(t, node, node_bit(txn->coordinator), t->now.ns));
    if (!txn->blocked)
        txn->blocked =
            incident_id(cause_of_no_reply(t, node, node_bit(txn->coordinator), txn->first_vote.ns));
    struct incident *x = incident_get(t, txn->blocked);
    if (!x || !x->outages || !select_as_example(t, x, txn))
        return;
    struct incident_step *s = step_add_reaction(x, "in doubt", t->now);
    step_say(s, "%s %s in doubt, and asked n%u for the decision %s%s.",
             subject_of(t, s->nodes).text, agree(s->nodes, "was", "were"), txn->coordinator,
             TIMES(s->count), agree(s->nodes, "", " in all"));
    /* A decision from before the fault is stated once, with the fault. */
    bool early = txn->decided.ordinal < x->root.ordinal;
    if (txn->decided.ordinal && txn->decided.ordinal < s->first.ordinal &&
        txn->example_in != x->id && !step_find(x, "decided") && (!early || s->count == 1))
        step_append(early ? x->steps : s, "n%u had already decided to %s.", txn->coordinator,
                    txn->outcome == TWOPC__OUTCOME__COMMITTED ? "commit" : "abort");
    ARROW(t, x, t->now.ordinal, .step = "in doubt", .count_repeats = true);
    band_set(x, 0, BAND(MEASURE), txn->first_vote.ns, 0, "in doubt");
    if (!x->delays || !step_find(x, "aborted"))
        incident_result(
            x, STATE(DETECTED), "%s %s T%u", subject_of(t, s->nodes).text,
            x->delays ? "had to ask for the decision on"
                      : agree(s->nodes, "was left in doubt about", "were left in doubt about"),
            txn->id);
}

static void on_receive(struct tracker *t, const struct entry *e)
{
    uint32_t sender = t->nodes[e->node].input_from;
    ((struct story *)t->state)->clients[sender].delivered = e->cause;
    twopc_describe_backlog(t, e);
    if (e->head.instance != 1 || e->head.kind != TWOPC__MESSAGE__KIND_QUESTION)
        return;
    struct bytes message = wire_bytes(wire_bytes(e->head.payload, RECEIVE_BODY), e->head.kind);
    struct transaction *txn =
        find_transaction(t, (uint32_t)wire_number(message, FIELD_TRANSACTION));
    if (txn) {
        txn->inquiry = e->ordinal;
        txn->inquirer = sender;
    }
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    uint32_t kind = e->head.kind;
    if (e->head.body == BODY(RECEIVE))
        on_receive(t, e);
    if (e->head.body == BODY(LINK))
        twopc_on_connection_changed(t, e);
    if (!set_has(t->members, e->node)) {
        twopc_on_client_event(t, e);
        return;
    }
    if (e->head.body == BODY(START)) {
        story->disconnected[e->node] = t->all & t->down;
        story->vetoes[e->node] = 0;
        story->servers |= t->nodes[e->node].down.repair ? 0 : node_bit(e->node);
    }
    if (e->head.body == BODY(ORDER))
        twopc_on_veto_command(t);
    if (e->head.body != BODY(SEND) || e->head.instance != 1 || kind >= TWOPC__MESSAGE__KIND_WAITING)
        return;
    struct bytes message = wire_bytes(wire_bytes(e->head.payload, SEND_BODY), kind);
    struct transaction *txn =
        find_transaction(t, (uint32_t)wire_number(message, FIELD_TRANSACTION));
    if (!txn)
        return;
    if (kind == TWOPC__MESSAGE__KIND_DONE) {
        txn->lock_holder = 0;
        ARROW(t, incident_get(t, txn->request), e->ordinal, .emphasis = EMPHASIS(FAINT),
              .count_repeats = true);
        return;
    }
    struct incident *x = incident_get(t, txn->request), *fault = incident_get(t, txn->blocked);
    struct incident *example = incident_get(t, txn->example_in);
    if (kind == TWOPC__MESSAGE__KIND_WORK || kind == TWOPC__MESSAGE__KIND_PREPARE)
        txn->active_ns = t->now.ns;
    if (kind == TWOPC__MESSAGE__KIND_WORK) {
        txn->operation = e->ordinal;
        txn->disconnected = story->disconnected[e->node];
    }
    if (kind == TWOPC__MESSAGE__KIND_COMMIT || kind == TWOPC__MESSAGE__KIND_ABORT) {
        if (!(txn->notified & send_recipients(e)))
            ARROW(t, example, e->ordinal, .step = txn->example_step,
                  .count_repeats = kind == TWOPC__MESSAGE__KIND_ABORT);
        twopc_describe_retransmission(t, txn, e);
    }
    if (kind == TWOPC__MESSAGE__KIND_QUESTION) {
        /* A request that waited for a slow disk may leave after the doubt has ended. */
        if (set_has(txn->in_doubt, e->node))
            on_decision_request(t, txn);
    } else if (kind == TWOPC__MESSAGE__KIND_VOTE && (x || fault || example)) {
        const Twopc__Vote *vote = tracker_unpack(t, &twopc__vote__descriptor, message);
        if (vote)
            draw_vote(t, x, e->ordinal, vote);
        if (vote && is_example(example, txn))
            draw_vote(t, example, e->ordinal, vote);
        if (vote && is_example(fault, txn))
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

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    if (x->id != t->latest)
        return;
    /* The saved headline may be in the present tense, so it could outlast what it describes. */
    struct incident *previous = incident_get(t, story->previous_action);
    if (previous)
        outlook_set_headline(&previous->last_outlook, "%s", previous->outlook.headline);
    story->previous_action = x->id;
    x->blocked_before = false; /* The status names every fault that is in the way. */
    node_set restored = x->kind == KIND(REPAIR) ? twopc_scope(t, x).unmasked : 0;
    for (struct transaction *txn = story->transactions;
         txn < story->transactions + TRANSACTIONS_MAX; txn++) {
        x->own_steps |= txn->blocked && (txn->in_doubt & restored);
        bool stopped = t->nodes[txn->coordinator].down.fault == x->id ||
                       t->nodes[txn->coordinator].paused.fault == x->id;
        if (!stopped || !txn->in_doubt || txn->decided.ordinal)
            continue;
        set_blocking_fault(t, txn, x);
        if (txn->blocked == x->id && select_as_example(t, x, txn) && x->verb != VERB(DISK))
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
    {&teller__begins__descriptor, twopc_on_client_started, NULL},
    {&teller__ends__descriptor, twopc_on_client_ended, NULL},
    {&history__invoke__descriptor, twopc_on_request_invoked, twopc_user_has_connected},
    {&history__complete__descriptor, twopc_on_request_completed, twopc_awaits_read},
    {0},
};

const struct narrator twopc_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"way", "read_only", "one_phase", "every_ms", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = twopc_describe_status,
    .own_requests = true,
    .own_arrows = true,
    .watches_connections = true,
};
