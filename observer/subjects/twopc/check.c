/* What two-phase commit promises, judged from events:
 *
 * - alike: whoever took part in a transaction ended it as all others did
 * - promise: who had said yes neither forgot it nor ended it before it was decided
 * - sum: all accounts hold together what was there at first, and what committed transactions
 *   brought or took; so a payment changes nothing
 * - locks: none outlives its transaction once everybody is back */
#include "subjects/twopc/check_internal.h"

#include "base/must.h"

#include <stdlib.h>
#include <string.h>

static void *begin(struct check *check)
{
    struct twopc_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    c->nodes = must_alloc(DATABASES_MAX + 1, sizeof *c->nodes);
    return c;
}

static void end_all(void *judge)
{
    struct twopc_check *c = judge;
    for (uint32_t i = 0; i <= DATABASES_MAX; i++) {
        free(c->nodes[i].alone);
        free(c->nodes[i].locks);
        free(c->nodes[i].blocks);
    }
    for (uint32_t i = 0; i < c->n_banks; i++) {
        for (uint32_t k = 0; k < c->banks[i].n; k++)
            free(c->banks[i].deals[k].takers);
        free(c->banks[i].deals);
    }
    free(c->banks);
    free(c->nodes);
    free(c);
}

struct bank *twopc_bank(struct twopc_check *c, uint32_t group)
{
    for (uint32_t i = 0; i < c->n_banks; i++)
        if (c->banks[i].group == group)
            return &c->banks[i];
    c->banks = must_grow(c->banks, c->n_banks, c->n_banks + 1, sizeof *c->banks);
    c->banks[c->n_banks].group = group;
    return &c->banks[c->n_banks++];
}

struct deal *twopc_deal(struct twopc_check *c, uint32_t group, uint32_t transaction)
{
    struct bank *b = twopc_bank(c, group);
    if (transaction >= SHARED_BELOW)
        return NULL;
    if (transaction >= DEALS_MAX) {
        check_blind(c->check, &twopc_checker, "the run has too many transactions to check");
        return NULL;
    }
    if (transaction >= b->n) {
        uint32_t n = transaction + transaction / 2 + 16;
        b->deals = must_grow(b->deals, b->n, n, sizeof *b->deals);
        b->n = n;
    }
    return &b->deals[transaction];
}

struct taker *twopc_taker(struct deal *d, uint32_t node)
{
    for (uint32_t i = 0; i < d->n; i++)
        if (d->takers[i].node == node)
            return &d->takers[i];
    d->takers = must_grow(d->takers, d->n, d->n + 1, sizeof *d->takers);
    d->takers[d->n].node = node;
    return &d->takers[d->n++];
}

static uint64_t grace(const Orrery__Instance *i)
{
    double ms = instance_number(i, "idle_ms", 10000) + instance_number(i, "vote_timeout_ms", 1000) +
                4 * (instance_number(i, "question_ms", 500) + instance_number(i, "repeat_ms", 500));
    return (uint64_t)((ms + 2000) * 1e6);
}

static void take_start(struct twopc_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const Orrery__Instance *i = witness_instance(w, "twopc");
    struct database *n = &c->nodes[node];
    if (!i || w->start->n_members == 0)
        return;
    const char *standalone = instance_setting(i, "standalone");
    n->told = true;
    n->instance = i->number;
    n->standalone = standalone && strcmp(standalone, "true") == 0;
    n->group = i->n_members > 0 ? i->members[0] : w->start->members[0];
    n->grace = grace(i);
    n->n_locks = n->n_blocks = 0;
}

static void take_began(struct twopc_check *c, const struct entry *e, const Twopc__Began *m)
{
    struct deal *d = twopc_deal(c, c->nodes[e->node].group, m->transaction);
    if (d)
        d->boot = e->boot;
}

static void take_ended(struct twopc_check *c, const struct entry *e, const Twopc__Ended *m)
{
    struct deal *d = twopc_deal(c, c->nodes[e->node].group, m->transaction);
    if (d)
        d->over = true;
}

static void take_locked(struct twopc_check *c, const struct entry *e, const Twopc__Locked *m)
{
    struct database *n = &c->nodes[e->node];
    for (uint32_t i = 0; i < n->n_locks; i++)
        if (n->locks[i].transaction == m->transaction)
            return; /* They open together. */
    n->locks = must_grow(n->locks, n->n_locks, n->n_locks + 1, sizeof *n->locks);
    n->locks[n->n_locks++] = (struct holding){m->transaction, c->check->now, e->ordinal};
}

/* What it committed alone up to there is on its disk. */
static void take_logged(struct twopc_check *c, const struct entry *e, const Twopc__Logged *m)
{
    struct database *n = &c->nodes[e->node];
    for (uint32_t i = 0; i < n->n_alone; i++) {
        if (n->alone[i].transaction != m->transaction)
            continue;
        n->n_alone -= i + 1;
        memmove(n->alone, n->alone + i + 1, n->n_alone * sizeof *n->alone);
        return;
    }
}

enum { BEGAN, DECIDED, ENDED, FINISHED, LOCKED, LOGGED, RECOVERED, VOTED, INVOKE, COMPLETE };

static const char *const traces[] = {[BEGAN] = "twopc.Began",
                                     [DECIDED] = "twopc.Decided",
                                     [ENDED] = "twopc.Ended",
                                     [FINISHED] = "twopc.Finished",
                                     [LOCKED] = "twopc.Locked",
                                     [LOGGED] = "twopc.Logged",
                                     [RECOVERED] = "twopc.Recovered",
                                     [VOTED] = "twopc.Voted",
                                     [INVOKE] = "history.Invoke",
                                     [COMPLETE] = "history.Complete",
                                     NULL};

static void take_trace(struct twopc_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [BEGAN] = &twopc__began__descriptor,     [DECIDED] = &twopc__decided__descriptor,
        [ENDED] = &twopc__ended__descriptor,     [FINISHED] = &twopc__finished__descriptor,
        [LOCKED] = &twopc__locked__descriptor,   [LOGGED] = &twopc__logged__descriptor,
        [VOTED] = &twopc__voted__descriptor,     [RECOVERED] = &twopc__recovered__descriptor,
        [INVOKE] = &history__invoke__descriptor, [COMPLETE] = &history__complete__descriptor,
    };
    struct bytes body = trace_body(e->head.payload);
    ProtobufCMessage *m = protobuf_c_message_unpack(types[trace], NULL, body.len, body.base);
    if (!m)
        return;
    if (trace == BEGAN)
        take_began(c, e, (const Twopc__Began *)m);
    else if (trace == DECIDED)
        twopc_judge_decided(c, e, (const Twopc__Decided *)m);
    else if (trace == ENDED)
        take_ended(c, e, (const Twopc__Ended *)m);
    else if (trace == FINISHED)
        twopc_judge_finished(c, e, (const Twopc__Finished *)m);
    else if (trace == LOCKED)
        take_locked(c, e, (const Twopc__Locked *)m);
    else if (trace == LOGGED)
        take_logged(c, e, (const Twopc__Logged *)m);
    else if (trace == VOTED)
        twopc_judge_voted(c, e, (const Twopc__Voted *)m);
    else if (trace == INVOKE)
        twopc_take_invoke(c, e, (const History__Invoke *)m);
    else if (trace == COMPLETE)
        twopc_take_complete(c, e, (const History__Complete *)m);
    else
        twopc_judge_recovered(c, e, (const Twopc__Recovered *)m);
    protobuf_c_message_free_unpacked(m, NULL);
}

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct twopc_check *c = judge;
    if (e->node > DATABASES_MAX)
        check_blind(c->check, &twopc_checker, "the run has too many nodes to check");
    else if (e->node == 0 && e->head.body != ORRERY__EVENT__BODY_OPERATOR)
        c->quiet_at = c->check->now; /* Somebody ended, or began. */
    else if (e->head.body == ORRERY__EVENT__BODY_START)
        take_start(c, e->node);
    else if (!c->nodes[e->node].told || e->head.instance != c->nodes[e->node].instance)
        return;
    else if (trace >= 0)
        take_trace(c, e, trace);
    else if (e->head.body == ORRERY__EVENT__BODY_REPLY)
        twopc_take_reply(c, e);
}

static void take_path(void *judge, uint32_t from, uint32_t to)
{
    struct twopc_check *c = judge;
    (void)from;
    (void)to;
    c->quiet_at = c->check->now;
}

static const struct invariant invariants[] = {
    {.name = "alike", .holds = "all participants of a transaction reached the same outcome"},
    {.name = "promise", .holds = "a participant that voted yes stayed prepared until the decision"},
    {.name = "sum", .holds = "the account balances added up to the expected total"},
    {.name = "atomic", .holds = "no transaction committed after one of its commands had failed"},
    {.name = "reset", .holds = "RESET ended the open transaction of its connection"},
    {.name = "locks", .holds = "no lock outlived its transaction", .of_silence = true},
    {0},
};

static void judge_rest(void *judge)
{
    twopc_judge_locks(judge);
}

const struct checker twopc_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = begin,
    .entry = take_entry,
    .path = take_path,
    .needs_all = true,
    .end = judge_rest,
    .free = end_all,
};
