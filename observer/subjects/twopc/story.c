/* Draws two-phase commit as payments between banks: each node's state, the locks, the forced
 * writes, the clients' answers and the balances. `shows` may list locks, records, which adds the
 * end record, and blocking, which lets the verdict use that word. */
#include "subjects/twopc/story_internal.h"

#include "codec/resp.h"
#include "subjects/twopc/twopc.h"

#include <string.h>

/* --- transactions --- */

static struct txn *find_txn(const struct ledger *l, uint32_t id)
{
    for (size_t i = l->n_txns; i-- > 0;)
        if (l->txns[i]->id == id)
            return l->txns[i];
    return NULL;
}

/* Returns the ID in the field that most messages and events share, or 0. */
static uint32_t transaction_of(const ProtobufCMessage *body)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(body->descriptor, "transaction");
    return field ? *(const uint32_t *)(const void *)((const char *)body + field->offset) : 0;
}

/* A node serves the requests of a figure one at a time, in order. */
static const History__Invoke *take_request(struct ledger *l, struct txn *txn,
                                           const struct story_event *began)
{
    const History__Invoke *next = NULL;
    struct bank *bank = &l->banks[began->node];
    for (const struct story_event *e = began; e >= l->run->events; e--) {
        const History__Invoke *invoke = STORY_AS(e, history__invoke);
        if (e->node == began->node && STORY_AS(e, twopc__recovered))
            break;
        if (e->node != began->node || !invoke || invoke->request <= bank->last_request)
            continue;
        const Edit__Request *made = story_request_at(l->run, e->node, e->at);
        txn->client = made && *made->client ? made->client : txn->client;
        next = invoke;
    }
    bank->last_request = next ? next->request : bank->last_request;
    return next && !next->since ? next : NULL;
}

static const char *choose_noun(const History__Invoke *request)
{
    bool pays = false, receives = false, is_other = !request;
    for (size_t i = 0; request && i < request->n_ops; i++) {
        const History__Op *op = request->ops[i];
        const bool adds = strcmp(op->f, "incr") == 0;
        pays |= adds && op->number < 0;
        receives |= adds && op->number >= 0;
        is_other |= !adds && strcmp(op->f, "get") != 0;
    }
    if (is_other)
        return "transaction";
    if (pays)
        return receives ? "payment" : "withdrawal";
    return receives ? "deposit" : "read";
}

static bool ends_in_lead_in(const struct story_run *run, const struct story_event *began)
{
    for (const struct story_event *e = began; e < run->events + run->n_events && e->at < 0; e++)
        if (STORY_AS(e, twopc__ended) && transaction_of(e->body) == transaction_of(began->body))
            return true;
    return false;
}

static void begin_txn(struct ledger *l, const struct story_event *e)
{
    struct txn *txn = pool_alloc(l->run->pool, sizeof *txn);
    *txn = (struct txn){transaction_of(e->body), e->node,
                        .client = "the client",  .is_local = l->banks[e->node].has_accounts,
                        .timer_from = e->at,     .first_commit_left = INFINITY};
    txn->request = take_request(l, txn, e);
    txn->noun = choose_noun(txn->request);
    if (!ends_in_lead_in(l->run, e))
        POOL_APPEND(l->run->pool, l, txns, txn);
}

static void note_disagreement(struct txn *txn)
{
    uint32_t committed = twopc_nodes_in(txn, PART_COMMITTED), undone = 0;
    for (uint32_t node = 1; node < NODES; node++)
        undone |= (uint32_t)(txn->parts[node].writes && txn->parts[node].state & PART_UNDONE)
                  << node;
    if (txn->decision)
        *(txn->decision->outcome == TWOPC__OUTCOME__COMMITTED ? &committed : &undone) |=
            1U << txn->coordinator;
    txn->is_split |= committed && undone && !txn->one_phase && !txn->is_local;
    txn->ever_committed |= committed;
    txn->ever_undone |= undone | twopc_nodes_in(txn, PART_ABORTED);
}

/* --- balances --- */

static bool is_locked(const struct ledger *l, uint32_t node)
{
    for (size_t i = 0; i < l->n_txns; i++)
        if (l->txns[i]->parts[node].writes && l->txns[i]->parts[node].state & PART_OPEN)
            return true;
    return false;
}

static void draw_balance(struct ledger *l, uint32_t node, double at)
{
    const struct bank *bank = &l->banks[node];
    if (!bank->has_accounts)
        return;
    if (bank->is_down || is_locked(l, node))
        story_mark(l->run, EDIT__MARK__KIND__RESULT, node, at,
                   bank->is_down ? TONE_IDLE : TONE_VOTE, "$?|%s",
                   bank->is_down ? "down" : "locked");
    else
        story_mark(l->run, EDIT__MARK__KIND__RESULT, node, at, TONE_IDLE, "%s|%s",
                   twopc_dollars(l->run, bank->balance), bank->owner);
    int64_t total = 0;
    bool is_known = true;
    for (uint32_t other = 1; other < NODES; other++) {
        const struct bank *b = &l->banks[other];
        is_known &= !b->has_accounts || (!b->is_down && !is_locked(l, other));
        is_known &= !__builtin_add_overflow(total, b->balance, &total);
    }
    l->total = story_mark(l->run, EDIT__MARK__KIND__TOTAL, 0, at, TONE_IDLE, "%s|in total",
                          is_known ? twopc_dollars(l->run, total) : "$?");
}

static void add_to(int64_t *sum, int64_t amount)
{
    *sum = (int64_t)((uint64_t)*sum + (uint64_t)amount);
}

static struct bytes bytes_in(ProtobufCBinaryData data)
{
    return bytes_of(data.data, data.len);
}

static int64_t amount_in(ProtobufCBinaryData value)
{
    int64_t number;
    return resp_number(bytes_in(value), &number) ? number : 0;
}

static void read_accounts(struct ledger *l, uint32_t node, const Twopc__Recovered *m)
{
    struct bank *bank = &l->banks[node];
    bank->balance = 0;
    bank->has_accounts |= m->n_accounts > 0;
    bank->owner = "balance";
    for (size_t i = 0; i < m->n_accounts; i++) {
        const Twopc__Account *a = m->accounts[i];
        add_to(&bank->balance, amount_in(a->value));
        if (m->n_accounts == 1)
            bank->owner = story_text(l->run, "%.*s", (int)a->key.len, (const char *)a->key.data);
    }
}

/* A crash is not an event, so this draws those that have happened by now. */
static void draw_crashes(struct ledger *l, double now)
{
    for (uint32_t node = 1; node < NODES; node++) {
        struct bank *bank = &l->banks[node];
        if (bank->has_accounts && !bank->is_down && bank->crashes_at < now) {
            bank->is_down = true;
            draw_balance(l, node, bank->crashes_at);
        }
    }
}

/* --- the coordinator --- */

static bool is_latest(const struct ledger *l, const struct txn *txn)
{
    for (size_t i = l->n_txns; l->txns[--i] != txn;)
        if (l->txns[i]->coordinator == txn->coordinator && !l->txns[i]->has_ended &&
            !l->txns[i]->is_forgotten)
            return false;
    return true;
}

static bool has_phases(const struct story_run *run)
{
    return !plan_has_flaw(run->figure, run->plan, "skip-vote");
}

/* Returns the coordinator's new state, or NULL if the decision does not change it. */
static const char *describe_decision(struct ledger *l, struct txn *txn, const struct story_event *e)
{
    const Twopc__Decided *m = STORY_AS(e, twopc__decided);
    const char *verb = m->outcome == TWOPC__OUTCOME__COMMITTED ? "commit" : "abort";
    if (!txn->decision) {
        txn->decision = m;
        txn->decided_at = e->at;
    }
    const bool is_undecided = txn->is_resumed && m->why == TWOPC__REASON__NO_RECORD;
    txn->is_resumed = false;
    txn->was_undecided |= is_undecided;
    if (is_undecided)
        return "finds its list of banks but no decision: abort|no decision: abort|abort";
    txn->was_found_in_log |= m->why == TWOPC__REASON__IN_LOG;
    if (m->why == TWOPC__REASON__IN_LOG)
        return story_text(l->run, "finds its %s record|finds %s|%s", verb, verb, verb);
    if (m->why == TWOPC__REASON__NO_RECORD)
        return txn->is_forgotten || !txn->has_ended
                   ? story_text(l->run, "no record, so it answers %s|no record: %s|%s", verb, verb,
                                verb)
                   : NULL;
    if (m->why == TWOPC__REASON__NO_VOTE || (m->why == TWOPC__REASON__WORK_FAILED && m->n_nodes)) {
        story_timer(l->run, e->node, txn->timer_from, e->at, e->at - txn->timer_from);
        return "times out and aborts|timeout: abort|abort";
    }
    return has_phases(l->run) && m->why != TWOPC__REASON__DEADLOCKED
               ? story_text(l->run, "phase 2: %s|phase 2|%s", verb, verb)
               : story_text(l->run, "decides to %s|%s", verb, verb);
}

static enum tone tone_of(Twopc__Outcome outcome)
{
    return outcome == TWOPC__OUTCOME__COMMITTED ? TONE_DATA : TONE_CONTROL;
}

static void draw_coordinator(struct ledger *l, struct txn *txn, const struct story_event *e)
{
    const Twopc__Collecting *collecting = STORY_AS(e, twopc__collecting);
    const Twopc__Decided *decided = STORY_AS(e, twopc__decided);
    const Twopc__Ended *ended = STORY_AS(e, twopc__ended);
    const char *state = NULL;
    enum tone tone = TONE_BEAT;
    if (STORY_AS(e, twopc__began)) {
        state = strcmp(txn->noun, "read") ? "sending updates|updates" : "reading";
    } else if (collecting) {
        txn->one_phase = collecting->one_phase;
        txn->timer_from = e->at;
        tone = TONE_REQUEST;
        if (has_phases(l->run))
            state = txn->one_phase ? "one phase"
                                   : "phase 1: collecting votes|phase 1: votes|phase 1|votes";
    } else if (decided) {
        state = describe_decision(l, txn, e);
        tone = tone_of(decided->outcome);
    } else if (ended) {
        txn->has_ended = true;
        tone = tone_of(ended->outcome);
        if (txn->has_end_record && story_shows(l->run, "records"))
            state = "logs an end record|end record|end";
        else if (txn->one_phase && !txn->decision)
            state = "committed|✓";
    }
    if (state && !txn->is_local && is_latest(l, txn))
        story_enter(l->run, e->node, e->at, tone, "%s", state);
}

static void draw_answer(struct ledger *l, const struct story_event *e, const History__Complete *m)
{
    struct bank *bank = &l->banks[e->node];
    bank->last_request = m->request > bank->last_request ? m->request : bank->last_request;
    for (size_t i = l->n_txns; i-- > 0 && m->n_ops > 0;) {
        struct txn *txn = l->txns[i];
        if (txn->coordinator != e->node || !txn->request || txn->request->request != m->request)
            continue;
        const bool is_read = strcmp(txn->noun, "read") == 0, failed = m->ops[0]->failed;
        txn->answer = failed ? "failed" : strcmp(txn->noun, "payment") ? "OK" : "paid";
        for (size_t k = 0; is_read && !failed && k < m->n_ops; k++)
            txn->answer =
                story_text(l->run, "%s%s$%.*s", k ? txn->answer : "", k ? " and " : "",
                           (int)m->ops[k]->value.len, (const char *)m->ops[k]->value.data);
        story_mark(l->run, EDIT__MARK__KIND__ANSWER, e->node, e->at,
                   failed ? TONE_CONTROL : TONE_DATA, "“%s”", txn->answer);
        return;
    }
}

/* --- the banks --- */

/* A lane shows the states of distributed transactions, which a local one would paint over. */
static void enter(struct ledger *l, const struct txn *txn, const struct story_event *e,
                  enum tone tone, const char *labels)
{
    if (!txn->is_local)
        story_enter(l->run, e->node, e->at, tone, "%s", labels);
}

static void stop_waiting(struct part *part, double at)
{
    part->wait_ms += part->wait_from > 0 ? at - part->wait_from : 0;
    part->wait_from = 0;
}

static void draw_lock(struct ledger *l, struct txn *txn, const struct story_event *e)
{
    const Twopc__Locked *m = STORY_AS(e, twopc__locked);
    struct part *part = &txn->parts[e->node];
    part->state = part->state == PART_IN_DOUBT ? PART_IN_DOUBT : PART_ACTIVE;
    part->timer_from = e->at;
    stop_waiting(part, e->at);
    if (!m->exclusive && !is_locked(l, e->node))
        enter(l, txn, e, TONE_BEAT, "reading");
    part->has_locked = true;
    if (!story_shows(l->run, "locks") || (part->lock && part->lock->to_ms > e->at))
        return;
    part->lock = story_mark(l->run, EDIT__MARK__KIND__STRIPE, e->node, e->at, TONE_VOTE, "locked");
    part->lock->to_ms = plan_next_crash(l->run->plan, e->node, e->at);
}

static void enter_doubt(struct ledger *l, struct txn *txn, const struct story_event *e,
                        const char *labels)
{
    struct part *part = &txn->parts[e->node];
    part->state = PART_IN_DOUBT;
    part->doubt_from = part->doubt_from > 0 ? part->doubt_from : e->at;
    enter(l, txn, e, TONE_VOTE, labels);
}

static const char *describe_ending(const struct txn *txn, uint32_t node)
{
    const bool guessed = txn->guessed >> node & 1;
    if (txn->parts[node].state == PART_COMMITTED)
        return guessed ? "commits on its own|committed|✓" : "committed|✓";
    if (guessed)
        return "aborts on its own|aborted|✗";
    if (txn->gave_up >> node & 1)
        return "times out and aborts|timeout: abort|aborted|✗";
    return txn->overdrawn >> node & 1 ? "insufficient funds: aborted|no funds|✗" : "aborted|✗";
}

static void finish_part(struct ledger *l, struct txn *txn, const struct story_event *e)
{
    const Twopc__Finished *m = STORY_AS(e, twopc__finished);
    struct part *part = &txn->parts[e->node];
    const uint32_t self = 1U << e->node;
    const bool refuses = m->why == TWOPC__REASON__VOTED_NO ||
                         (txn->decision && txn->decision->outcome == TWOPC__OUTCOME__COMMITTED);
    if (m->why == TWOPC__REASON__SILENCE || m->why == TWOPC__REASON__OPERATOR)
        *(m->in_doubt ? &txn->guessed : &txn->gave_up) |= self;
    if (!txn->decision)
        txn->gave_up_first = txn->gave_up;
    if (m->why == TWOPC__REASON__SILENCE)
        story_timer(l->run, e->node, part->timer_from, e->at, e->at - part->timer_from);
    if (part->is_negative && refuses && m->outcome == TWOPC__OUTCOME__ABORTED && !m->in_doubt &&
        m->why != TWOPC__REASON__SILENCE)
        txn->overdrawn |= self;
    part->doubt_to = e->at;
    stop_waiting(part, e->at);
    if (part->lock)
        part->lock->to_ms = fmin(part->lock->to_ms, e->at);
    part->state = m->outcome == TWOPC__OUTCOME__OPEN        ? PART_NONE
                  : m->outcome == TWOPC__OUTCOME__COMMITTED ? PART_COMMITTED
                                                            : PART_ABORTED;
    if (is_locked(l, e->node) || !part->has_locked)
        return; /* The lane keeps showing the transaction that has held the lock. */
    if (part->state == PART_NONE)
        enter(l, txn, e, TONE_IDLE, "");
    else
        enter(l, txn, e, tone_of(m->outcome), describe_ending(txn, e->node));
}

static void draw_change(struct ledger *l, struct txn *txn, const struct story_event *e,
                        const Twopc__Changed *m)
{
    struct part *part = &txn->parts[e->node];
    size_t at = 0;
    while (at < part->n_changes && !bytes_equal(bytes_in(part->changes[at]->key), bytes_in(m->key)))
        at++;
    if (at < part->n_changes)
        part->changes[at] = m;
    else
        POOL_APPEND(l->run->pool, part, changes, m);
    part->writes = true;
    part->is_negative = false;
    part->by = 0;
    for (size_t i = 0; i < part->n_changes; i++) {
        part->is_negative |= amount_in(part->changes[i]->value) < 0;
        add_to(&part->by, part->changes[i]->by);
    }
    const char *change =
        story_text(l->run, "%s%s", part->by > 0 ? "+" : "", twopc_dollars(l->run, part->by));
    enter(l, txn, e, TONE_BEAT,
          story_text(l->run, "%s, only in memory|%s in memory|%s", change, change, change));
    draw_balance(l, e->node, e->at);
}

static void draw_participant(struct ledger *l, struct txn *txn, const struct story_event *e)
{
    const Twopc__Changed *changed = STORY_AS(e, twopc__changed);
    const Twopc__Vote *vote = e->sent ? STORY_AS(e, twopc__vote) : NULL;
    struct part *part = &txn->parts[e->node];
    if (STORY_AS(e, twopc__locked)) {
        draw_lock(l, txn, e);
    } else if (STORY_AS(e, twopc__waits) && part->wait_from == 0) {
        part->state = PART_ACTIVE;
        part->wait_from = e->at;
        txn->waited |= 1U << e->node;
        story_mark(l->run, EDIT__MARK__KIND__NOTE, e->node, e->at, TONE_VOTE, "waits");
    } else if (changed) {
        draw_change(l, txn, e, changed);
    } else if (e->received && STORY_AS(e, twopc__prepare)) {
        part->timer_from = e->at;
    } else if (vote && vote->vote == TWOPC__CHOICE__YES && part->state == PART_ACTIVE) {
        enter_doubt(l, txn, e, "in doubt|doubt|?");
    } else if (e->sent && STORY_AS(e, twopc__question) && part->state == PART_IN_DOUBT) {
        txn->asked |= 1U << e->node;
    } else if (STORY_AS(e, twopc__logged)) {
        part->is_durable = true;
    } else if (STORY_AS(e, twopc__finished)) {
        finish_part(l, txn, e);
    }
}

/* --- restarts --- */

static bool lists(const uint32_t *ids, size_t n, uint32_t id)
{
    while (n > 0 && ids[n - 1] != id)
        n--;
    return n > 0;
}

static void draw_recovery(struct ledger *l, const struct story_event *e, const Twopc__Recovered *m)
{
    struct bank *bank = &l->banks[e->node];
    const int64_t balance = bank->balance;
    read_accounts(l, e->node, m);
    bank->is_down = false;
    bank->last_request = 0;
    bank->crashes_at = plan_next_crash(l->run->plan, e->node, e->at);
    const char *state = "";
    enum tone tone = TONE_IDLE;
    for (size_t i = 0; i < l->n_txns; i++) {
        struct txn *txn = l->txns[i];
        struct part *part = &txn->parts[e->node];
        if (txn->coordinator == e->node)
            txn->is_resumed = lists(m->decided, m->n_decided, txn->id);
        if (txn->coordinator == e->node && !txn->has_ended) {
            txn->is_forgotten = !txn->is_resumed;
            if (txn->is_forgotten && !txn->is_local)
                state = story_text(l->run, "has no record of the %s|no record", txn->noun);
        }
        stop_waiting(part, e->at);
        part->is_durable |= part->state == PART_COMMITTED && balance == bank->balance;
        if (lists(m->in_doubt, m->n_in_doubt, txn->id)) {
            part->is_durable = true;
            txn->recovered |= 1U << e->node;
            txn->guessed &= ~(1U << e->node);
            enter_doubt(l, txn, e, "finds its prepare record: in doubt|in doubt|doubt|?");
        } else if (part->state & PART_OPEN ||
                   (part->state == PART_COMMITTED && !part->is_durable)) {
            part->state = part->writes ? PART_LOST : PART_NONE;
        }
        if (part->state == PART_LOST && !txn->is_local) {
            state = "has lost the update|update lost|lost";
            tone = TONE_IDLE;
        } else if (part->writes && part->state & (PART_COMMITTED | PART_ABORTED) &&
                   !txn->is_local) {
            state = part->state == PART_COMMITTED ? "committed|✓" : "aborted|✗";
            tone = part->state == PART_COMMITTED ? TONE_DATA : TONE_CONTROL;
        }
        note_disagreement(txn);
    }
    if (m->n_in_doubt == 0 && m->n_decided == 0)
        story_enter(l->run, e->node, e->at, tone, "%s", state);
    draw_balance(l, e->node, e->at);
}

/* --- messages and writes --- */

static void draw_message(struct txn *txn, struct story_message *m)
{
    const bool is_read = strcmp(txn->noun, "read") == 0;
    const Twopc__Vote *vote = STORY_AS(m, twopc__vote);
    const struct {
        bool applies;
        const char *label;
        enum tone tone;
    } looks[] = {
        {STORY_AS(m, twopc__work), is_read ? "read" : "update", TONE_BEAT},
        {STORY_AS(m, twopc__done), is_read ? "value" : "done", TONE_BEAT},
        {STORY_AS(m, twopc__prepare), "PREPARE", TONE_REQUEST},
        {vote && vote->vote == TWOPC__CHOICE__YES, "YES", TONE_VOTE},
        {vote && vote->vote == TWOPC__CHOICE__NO, "NO", TONE_CONTROL},
        {vote && vote->vote == TWOPC__CHOICE__READ, "READ-ONLY", TONE_BEAT},
        {STORY_AS(m, twopc__commit), "COMMIT", TONE_DATA},
        {STORY_AS(m, twopc__abort), "ABORT", TONE_CONTROL},
        {STORY_AS(m, twopc__ack), "ACK", TONE_BEAT},
        {STORY_AS(m, twopc__question), "outcome?", TONE_VOTE},
        {STORY_AS(m, twopc__waiting), "lock wait", TONE_BEAT},
    };
    for (size_t i = 0; i < sizeof looks / sizeof looks[0]; i++)
        if (looks[i].applies && m->arrow->from != m->arrow->to)
            story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, looks[i].tone, looks[i].label);
    if (STORY_AS(m, twopc__commit))
        txn->first_commit_left = fmin(txn->first_commit_left, m->arrow->left_ms);
}

static void draw_write(struct ledger *l, struct txn *txn, const struct story_event *e)
{
    static const char *const names[] = {
        [TWOPC__RECORD__KIND__NUMBERS] = "IDs",      [TWOPC__RECORD__KIND__COLLECTING] = "banks",
        [TWOPC__RECORD__KIND__COMMIT] = "commit",    [TWOPC__RECORD__KIND__ABORT] = "abort",
        [TWOPC__RECORD__KIND__END] = "end",          [TWOPC__RECORD__KIND__PREPARED] = "prepare",
        [TWOPC__RECORD__KIND__COMMITTED] = "commit", [TWOPC__RECORD__KIND__ABORTED] = "abort",
        [TWOPC__RECORD__KIND__OPENED] = "accounts"};
    const Twopc__Logging *m = STORY_AS(e, twopc__logging);
    if (txn && m->record == TWOPC__RECORD__KIND__END)
        txn->has_end_record = true;
    if (m->forced && e->at >= 0)
        story_write(l->run, e, names[m->record]);
}

static void draw_event(struct ledger *l, const struct story_event *e)
{
    const Twopc__Recovered *recovered = STORY_AS(e, twopc__recovered);
    const Twopc__Finished *finished = STORY_AS(e, twopc__finished);
    const Twopc__Logged *logged = STORY_AS(e, twopc__logged);
    const History__Complete *complete = STORY_AS(e, history__complete);
    if (logged && logged->record == TWOPC__RECORD__KIND__NUMBERS)
        return; /* Its number is not that of a transaction. */
    if (STORY_AS(e, twopc__began))
        begin_txn(l, e);
    struct txn *txn = find_txn(l, transaction_of(e->body));
    if (recovered)
        draw_recovery(l, e, recovered);
    else if (complete)
        draw_answer(l, e, complete);
    else if (STORY_AS(e, twopc__logging))
        draw_write(l, txn, e);
    if (txn) {
        if (e->sent)
            draw_message(txn, e->sent);
        if (e->node == txn->coordinator)
            draw_coordinator(l, txn, e);
        draw_participant(l, txn, e);
        note_disagreement(txn);
    }
    for (size_t i = 0; finished && i < finished->n_accounts; i++)
        add_to(&l->banks[e->node].balance, finished->accounts[i]->by);
    if (finished && (txn || finished->n_accounts))
        draw_balance(l, e->node, e->at);
}

/* A fault that the reader placed on a YES must not move to a NO. */
static const char *identify(const struct story_message *m, struct arena *pool)
{
    (void)pool;
    const Twopc__Vote *vote = STORY_AS(m, twopc__vote);
    return vote && vote->vote == TWOPC__CHOICE__NO ? ",vote=NO" : NULL;
}

static void tell(struct story_run *run)
{
    struct ledger l = {.run = run};
    STORY_EACH(run, e)
    {
        draw_crashes(&l, e->at);
        draw_event(&l, e);
    }
    draw_crashes(&l, run->now);
    twopc_conclude(&l);
}

static const char *const harms[] = {"twopc/alike", NULL};

static const char *const parts[] = {"locks", "records", "blocking", NULL};
static const char *const facts[] = {"commits",
                                    "aborts",
                                    "disagree",
                                    "vanishes",
                                    "appears",
                                    "guessed-commit",
                                    "guessed-abort",
                                    "several-blocked",
                                    "blocked-although-repaired",
                                    "insufficient-funds",
                                    "aborts-despite-yes",
                                    "participant-timeout",
                                    "lock-wait",
                                    "logged-not-sent",
                                    NULL};

const struct story twopc_story = {
    .harms = harms, .identify = identify, .parts = parts, .facts = facts, .tell = tell};
