/* A participant's side of both phases. Until its yes is on the disk it may abort by itself; from
 * then on only the coordinator's word ends the transaction here, whoever restarts or waits. */
#include "protocols/twopc/state.h"

#include "base/check.h"
#include "codec/resp.h"

#include <stdio.h>

enum { OVER_FIRST = 64 };

static const struct fsm_state states[] = {
    [PART_OVER] = {"over", 1u << PART_ACTIVE | 1u << PART_PREPARED, STATE_PLAIN},
    [PART_ACTIVE] = {"active", 1u << PART_PREPARED | 1u << PART_OVER, STATE_PLAIN},
    [PART_PREPARED] = {"in doubt", 1u << PART_OVER, STATE_PLAIN},
};
const struct fsm_table twopc_part_machine = {"participant", states, 3};

struct part *part_find(const struct twopc *n, uint32_t transaction)
{
    struct part *p = n->parts;
    while (p && p->transaction != transaction)
        p = p->next;
    return p;
}

uint32_t parts_count(const struct twopc *n)
{
    uint32_t count = 0;
    for (const struct part *p = n->parts; p; p = p->next)
        count++;
    return count;
}

static void send_vote(struct twopc *n, uint32_t transaction, Twopc__Choice choice, const char *why,
                      struct out *out)
{
    Twopc__Message m = twopc_message(n);
    Twopc__Vote vote = TWOPC__VOTE__INIT;
    vote.transaction = transaction;
    vote.vote = choice;
    vote.why = (char *)(uintptr_t)why;
    m.kind_case = TWOPC__MESSAGE__KIND_VOTE;
    m.vote = &vote;
    out_send(out, twopc_coordinator(n, transaction), TRANSPORT_STREAM, &m.base);
}

static void send_ack(struct twopc *n, uint32_t transaction, Twopc__Outcome outcome, struct out *out)
{
    Twopc__Message m = twopc_message(n);
    Twopc__Ack ack = TWOPC__ACK__INIT;
    ack.transaction = transaction;
    ack.outcome = outcome;
    m.kind_case = TWOPC__MESSAGE__KIND_ACK;
    m.ack = &ack;
    out_send(out, twopc_coordinator(n, transaction), TRANSPORT_STREAM, &m.base);
}

static void write_record(struct twopc *n, const struct part *p, Twopc__Record__Kind kind,
                         bool forced, struct out *out)
{
    Twopc__Record r = TWOPC__RECORD__INIT;
    r.kind = kind;
    r.transaction = p->transaction;
    r.way = p->way;
    /* What was prepared stands in the log already. */
    bool there = p->state == PART_PREPARED && !n->rules.forget_vote;
    if (kind != TWOPC__RECORD__KIND__ABORTED && !there)
        r.n_accounts = changes_all(n, p, &r.accounts, out);
    journal_write(n, &r, forced, out);
}

/* --- what was done, for who asks again --- */

static void remember(struct twopc *n, uint32_t transaction, bool committed)
{
    if (n->n_over == n->over_room) {
        n->over_room = n->over_room ? 2 * n->over_room : OVER_FIRST;
        n->over = memory_resize(n->memory, n->over, n->over_room * sizeof *n->over);
        CHECK(n->over);
    }
    n->over[n->n_over++] = (struct over){.transaction = transaction, .committed = committed};
}

static Twopc__Outcome outcome(bool commit)
{
    return commit ? TWOPC__OUTCOME__COMMITTED : TWOPC__OUTCOME__ABORTED;
}

/* NULL: it never knew of it, or nobody has asked for it for long. */
static struct over *find_over(const struct twopc *n, uint32_t transaction)
{
    for (uint32_t i = n->n_over; i-- > 0;)
        if (n->over[i].transaction == transaction)
            return &n->over[i];
    return NULL;
}

/* The coordinator forgets it then. Until then it tells its decision again, so that a crash loses
 * nothing; of what is not on the disk, there would be nobody to ask. */
static void acknowledge(struct twopc *n, uint32_t transaction, struct out *out)
{
    struct over *o = find_over(n, transaction);
    if (o && o->lazy > n->durable)
        o->owes = true;
    else /* Of what it never knew it must not say that it is done. */
        send_ack(n, transaction, o ? outcome(o->committed) : TWOPC__OUTCOME__OPEN, out);
}

/* Those for whom there is no room are acknowledged when they are told again. */
void parts_durable(struct twopc *n, lsn upto, struct out *out)
{
    if (upto > n->durable) /* A snapshot alone names no record. */
        n->durable = upto;
    for (uint32_t i = 0; i < n->n_over && out_has_room(out); i++) {
        struct over *o = &n->over[i];
        if (!o->owes || o->lazy > n->durable)
            continue;
        o->owes = false;
        send_ack(n, o->transaction, outcome(o->committed), out);
    }
}

void parts_ended(struct twopc *n, node_id coordinator, uint32_t below)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < n->n_over; i++)
        if (n->over[i].transaction >= below ||
            twopc_coordinator(n, n->over[i].transaction) != coordinator)
            n->over[kept++] = n->over[i];
    n->n_over = kept;
    for (struct part *p = n->parts; p; p = p->next)
        p->orphan |= p->transaction < below && twopc_coordinator(n, p->transaction) == coordinator;
}

/* --- the end --- */

static void remove_part(struct twopc *n, struct part *p)
{
    struct part **at = &n->parts, **ready = &n->ready;
    while (*at != p)
        at = &(*at)->next;
    *at = p->next;
    while (p->ready && *ready != p)
        ready = &(*ready)->next_ready;
    if (p->ready)
        *ready = p->next_ready;
    changes_free(n, p);
    memory_free(n->memory, p->work);
    memory_free(n->memory, p);
}

/* Its changes take effect, or go; then its locks open. */
static void finish(struct twopc *n, struct part *p, Twopc__Outcome outcome, Twopc__Reason why,
                   struct out *out)
{
    Twopc__Finished m = TWOPC__FINISHED__INIT;
    m.transaction = p->transaction;
    m.outcome = outcome;
    m.why = why;
    m.in_doubt = p->state == PART_PREPARED;
    m.locked_ns = n->now - p->since;
    m.doubt_ns = m.in_doubt ? n->now - p->yes_at : 0;
    if (outcome == TWOPC__OUTCOME__COMMITTED) {
        m.n_accounts = changes_all(n, p, &m.accounts, out);
        changes_apply(n, p);
    }
    out_trace(out, &m.base);
    if (m.in_doubt || outcome == TWOPC__OUTCOME__COMMITTED)
        remember(n, p->transaction, outcome == TWOPC__OUTCOME__COMMITTED);
    fsm_move(&p->state, PART_OVER, &twopc_part_machine, p->transaction, out);
    locks_open(n, p, out);
    remove_part(n, p);
}

static void end_in_doubt(struct twopc *n, struct part *p, bool commit, bool forced,
                         Twopc__Reason why, struct out *out)
{
    write_record(n, p, commit ? TWOPC__RECORD__KIND__COMMITTED : TWOPC__RECORD__KIND__ABORTED,
                 forced, out);
    finish(n, p, outcome(commit), why, out);
    n->over[n->n_over - 1].lazy = forced ? LSN_NONE : n->last;
}

/* --- the first phase --- */

/* Why it must vote no; NULL: it can commit. */
static const char *objection(const struct twopc *n, const struct part *p, const Twopc__Prepare *m,
                             struct out *out)
{
    if (p->pieces != m->pieces || p->work)
        return "some of its work is missing here";
    if (n->veto)
        return "somebody wants it so";
    for (const struct write *c = p->changes; c && !n->rules.overdraft; c = c->next) {
        int64_t number;
        if (c->absent || !resp_number(change_value(c), &number) || number >= 0)
            continue;
        char *why = out_alloc(out, WHY_MAX);
        CHECK(why);
        (void)snprintf(why, WHY_MAX, "%.*s would hold %.*s", (int)c->key_len,
                       (const char *)change_key(c).base, (int)c->value_len,
                       (const char *)change_value(c).base);
        return why;
    }
    return NULL;
}

static void trace_vote(const struct twopc *n, const struct part *p, Twopc__Choice choice,
                       const char *why, struct out *out)
{
    Twopc__Voted m = TWOPC__VOTED__INIT;
    m.transaction = p->transaction;
    m.vote = choice;
    m.why = (char *)(uintptr_t)why;
    if (choice == TWOPC__CHOICE__YES) {
        m.n_accounts = changes_all(n, p, &m.accounts, out);
        out_trace_held(out, &m.base);
    } else {
        out_trace(out, &m.base);
    }
}

static void vote_no(struct twopc *n, struct part *p, const char *why, struct out *out)
{
    uint32_t transaction = p->transaction;
    n->veto = false;
    trace_vote(n, p, TWOPC__CHOICE__NO, why, out);
    if (p->way == TWOPC__WAY__BASIC)
        write_record(n, p, TWOPC__RECORD__KIND__ABORTED, false, out);
    finish(n, p, TWOPC__OUTCOME__ABORTED, TWOPC__REASON__VOTED_NO, out);
    send_vote(n, transaction, TWOPC__CHOICE__NO, why, out);
}

static void vote_yes(struct twopc *n, struct part *p, struct out *out)
{
    if (!n->rules.forget_vote)
        write_record(n, p, TWOPC__RECORD__KIND__PREPARED, true, out);
    fsm_move(&p->state, PART_PREPARED, &twopc_part_machine, p->transaction, out);
    p->yes_at = n->now;
    p->ask_at = n->now + n->rules.question_ns;
    trace_vote(n, p, TWOPC__CHOICE__YES, "", out);
    send_vote(n, p->transaction, TWOPC__CHOICE__YES, "", out);
}

/* Whatever is decided, it does not matter here. */
static void vote_read(struct twopc *n, struct part *p, struct out *out)
{
    uint32_t transaction = p->transaction;
    trace_vote(n, p, TWOPC__CHOICE__READ, "", out);
    finish(n, p, TWOPC__OUTCOME__OPEN, TWOPC__REASON__ONLY_READ, out);
    send_vote(n, transaction, TWOPC__CHOICE__READ, "", out);
}

/* Nobody else takes part: what it does is the decision. */
static void commit_alone(struct twopc *n, struct part *p, struct out *out)
{
    uint32_t transaction = p->transaction;
    if (p->n_changes > 0)
        write_record(n, p, TWOPC__RECORD__KIND__COMMITTED, true, out);
    finish(n, p, TWOPC__OUTCOME__COMMITTED, TWOPC__REASON__ALONE, out);
    send_ack(n, transaction, TWOPC__OUTCOME__COMMITTED, out);
}

static void prepare_again(struct twopc *n, const Twopc__Prepare *m, const struct part *p,
                          struct out *out)
{
    const struct over *o = find_over(n, m->transaction);
    if (p)
        send_vote(n, m->transaction, TWOPC__CHOICE__YES, "", out);
    else if (m->one_phase && o && o->committed)
        send_ack(n, m->transaction, TWOPC__OUTCOME__COMMITTED, out);
    else
        send_vote(n, m->transaction, TWOPC__CHOICE__NO, "it knows nothing of it any more", out);
}

void part_prepare(struct twopc *n, const Twopc__Prepare *m, struct out *out)
{
    struct part *p = part_find(n, m->transaction);
    if (!p || p->state == PART_PREPARED) {
        prepare_again(n, m, p, out);
        return;
    }
    p->way = m->way;
    const char *why = objection(n, p, m, out);
    if (why)
        vote_no(n, p, why, out);
    else if (m->one_phase)
        commit_alone(n, p, out);
    else if (p->n_changes == 0 && n->rules.read_only)
        vote_read(n, p, out);
    else
        vote_yes(n, p, out);
}

/* --- the second phase --- */

void part_decision(struct twopc *n, uint32_t transaction, bool commit, bool owed, struct out *out)
{
    struct part *p = part_find(n, transaction);
    if (p && p->state == PART_PREPARED)
        end_in_doubt(n, p, commit, owed && !n->rules.lazy_ack, TWOPC__REASON__TOLD, out);
    else if (p) /* It has promised nothing, so nothing can have been decided but to abort. */
        finish(n, p, TWOPC__OUTCOME__ABORTED, TWOPC__REASON__TOLD, out);
    if (owed)
        acknowledge(n, transaction, out);
}

/* --- what time brings --- */

static void ask(struct twopc *n, struct part *p, struct out *out)
{
    p->ask_at = n->now + n->rules.question_ns;
    if (keeper_there(n)) {
        p->question = keeper_propose(n, p->transaction, false, out);
        return;
    }
    Twopc__Message m = twopc_message(n);
    Twopc__Question question = TWOPC__QUESTION__INIT;
    question.transaction = p->transaction;
    question.way = p->way;
    m.kind_case = TWOPC__MESSAGE__KIND_QUESTION;
    m.question = &question;
    out_send(out, twopc_coordinator(n, p->transaction), TRANSPORT_STREAM, &m.base);
}

void part_kept(struct twopc *n, struct part *p, bool commit, struct out *out)
{
    Twopc__Decided m = TWOPC__DECIDED__INIT;
    m.transaction = p->transaction;
    m.outcome = outcome(commit);
    m.why = TWOPC__REASON__KEPT;
    out_trace(out, &m.base);
    end_in_doubt(n, p, commit, true, TWOPC__REASON__KEPT, out);
}

static nsec due(const struct twopc *n, const struct part *p)
{
    if (p->state == PART_PREPARED)
        return n->rules.never_ask ? NSEC_NEVER : p->ask_at;
    return p->orphan ? n->now : NSEC_NEVER;
}

static void wake(struct twopc *n, struct part *p, struct out *out)
{
    if (p->state == PART_ACTIVE)
        finish(n, p, TWOPC__OUTCOME__ABORTED, TWOPC__REASON__SILENCE, out);
    else if (n->rules.abort_alone || n->rules.commit_alone) /* Flaws: silence is an answer. */
        end_in_doubt(n, p, n->rules.commit_alone, true, TWOPC__REASON__SILENCE, out);
    else
        ask(n, p, out);
}

void parts_wake(struct twopc *n, struct out *out)
{
    for (struct part *p = n->parts, *next; p && out_has_room(out); p = next) {
        next = p->next;
        if (due(n, p) <= n->now)
            wake(n, p, out);
    }
}

nsec parts_deadline(const struct twopc *n)
{
    nsec at = n->ready ? n->now : NSEC_NEVER;
    for (const struct part *p = n->parts; p; p = p->next)
        at = due(n, p) < at ? due(n, p) : at;
    return at;
}

void parts_link_down(struct twopc *n, node_id peer)
{
    for (struct part *p = n->parts; p; p = p->next)
        p->orphan |= twopc_coordinator(n, p->transaction) == peer;
}

/* --- a life begins --- */

static struct part *recover_part(struct twopc *n, const Twopc__Record *r)
{
    struct part *p = part_find(n, r->transaction);
    if (!p) {
        p = twopc_alloc(n, sizeof *p);
        p->next = n->parts;
        n->parts = p;
        p->transaction = r->transaction;
        p->way = r->way;
    }
    for (size_t i = 0; i < r->n_accounts; i++)
        change_put(n, p, r->accounts[i]);
    return p;
}

void part_recover(struct twopc *n, const Twopc__Record *r)
{
    struct part *p = recover_part(n, r);
    if (r->kind == TWOPC__RECORD__KIND__PREPARED)
        return;
    bool committed = r->kind == TWOPC__RECORD__KIND__COMMITTED;
    if (committed)
        changes_apply(n, p);
    remember(n, r->transaction, committed);
    remove_part(n, p);
}

/* What was promised is locked again before anybody is served. */
void parts_start(struct twopc *n, struct out *out)
{
    for (struct part *p = n->parts; p; p = p->next) {
        p->since = p->yes_at = p->ask_at = n->now;
        fsm_move(&p->state, PART_PREPARED, &twopc_part_machine, p->transaction, out);
        for (const struct write *c = p->changes; c; c = c->next)
            CHECK(lock_take(n, p, change_key(c), true, out));
    }
}

/* --- by hand --- */

static const char *decide_by_hand(struct twopc *n, const struct input *in, struct out *out)
{
    int64_t transaction;
    const struct bytes *words = in->order.words;
    if (in->order.n != 2 || !resp_number(words[0], &transaction) ||
        transaction != (uint32_t)transaction ||
        (!resp_word_is(words[1], "commit") && !resp_word_is(words[1], "abort")))
        return "decide takes a transaction number and an outcome, for example: decide 3 abort";
    struct part *p = part_find(n, (uint32_t)transaction);
    if (!p || p->state != PART_PREPARED)
        return "this node is not in doubt about that transaction";
    end_in_doubt(n, p, resp_word_is(words[1], "commit"), true, TWOPC__REASON__OPERATOR, out);
    return NULL;
}

const char *part_order(struct twopc *n, const struct input *in, struct out *out)
{
    if (resp_word_is(in->order.verb, "decide"))
        return decide_by_hand(n, in, out);
    if (in->order.n > 0)
        return "veto takes no arguments";
    n->veto = true;
    return NULL;
}
