/* Checks two-phase commit from its events. All participants must reach the same outcome, a yes vote
 * must hold until the decision, money must be conserved, and locks must eventually be released. The
 * `invariants` table lists the properties. */
#include "subjects/twopc/check_internal.h"

#include "base/must.h"

#include <stdlib.h>
#include <string.h>

static void *create_checker(struct check *check)
{
    struct twopc_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    c->nodes = must_alloc(DATABASES_MAX + 1, sizeof *c->nodes);
    return c;
}

static void free_checker(void *checker)
{
    struct twopc_check *c = checker;
    for (uint32_t i = 0; i <= c->check->n && i <= DATABASES_MAX; i++) {
        free(c->nodes[i].local_commits);
        free(c->nodes[i].locks);
        free(c->nodes[i].blocks);
    }
    for (uint32_t i = 0; i < c->n_banks; i++) {
        for (uint32_t k = 0; k < c->banks[i].n; k++)
            free(c->banks[i].txns[k].participants);
        free(c->banks[i].txns);
    }
    twopc_forget_requests(&c->requests, 0);
    free(c->requests.changes);
    free(c->requests.txns);
    free(c->banks);
    free(c->nodes);
    free(c);
}

struct bank *twopc_find_or_add_bank(struct twopc_check *c, uint32_t group)
{
    for (uint32_t i = 0; i < c->n_banks; i++)
        if (c->banks[i].group == group)
            return &c->banks[i];
    c->banks = must_grow(c->banks, c->n_banks, c->n_banks + 1, sizeof *c->banks);
    c->banks[c->n_banks].group = group;
    return &c->banks[c->n_banks++];
}

struct txn_record *twopc_find_or_add_txn(struct twopc_check *c, uint32_t group,
                                         uint32_t transaction)
{
    struct bank *b = twopc_find_or_add_bank(c, group);
    if (transaction >= SHARED_BELOW)
        return NULL;
    if (transaction >= TXNS_MAX) {
        check_give_up(c->check, &twopc_checker, "the run has too many transactions to check");
        return NULL;
    }
    if (transaction >= b->n) {
        uint32_t n = transaction + transaction / 2 + 16;
        b->txns = must_grow(b->txns, b->n, n, sizeof *b->txns);
        b->n = n;
    }
    return &b->txns[transaction];
}

struct participant_record *twopc_find_or_add_participant(struct txn_record *d, uint32_t node)
{
    for (uint32_t i = 0; i < d->n; i++)
        if (d->participants[i].node == node)
            return &d->participants[i];
    d->participants = must_grow(d->participants, d->n, d->n + 1, sizeof *d->participants);
    d->participants[d->n].node = node;
    return &d->participants[d->n++];
}

static uint64_t lock_release_timeout(const Orrery__Instance *i)
{
    double ms = instance_number(i, "idle_ms", 10000) + instance_number(i, "vote_timeout_ms", 1000) +
                4 * (instance_number(i, "question_ms", 500) + instance_number(i, "repeat_ms", 500));
    return (uint64_t)((ms + 2000) * 1e6);
}

static void on_node_start(struct twopc_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const Orrery__Instance *i = witness_instance(w, "twopc");
    struct database *n = &c->nodes[node];
    if (!i || w->start->n_members == 0)
        return;
    const char *standalone = instance_setting(i, "standalone");
    n->started = true;
    n->instance = i->number;
    n->standalone = standalone && strcmp(standalone, "true") == 0;
    n->group = i->n_members > 0 ? i->members[0] : w->start->members[0];
    n->grace = lock_release_timeout(i);
    n->n_locks = n->n_blocks = 0;
    twopc_forget_requests(&c->requests, node);
}

static void on_txn_started(struct twopc_check *c, const struct entry *e, const Twopc__Began *m)
{
    struct txn_record *d = twopc_find_or_add_txn(c, c->nodes[e->node].group, m->transaction);
    if (d)
        d->boot = e->boot;
    twopc_track_txn(&c->requests, e, m);
}

static void on_txn_ended(struct twopc_check *c, const struct entry *e, const Twopc__Ended *m)
{
    struct txn_record *d = twopc_find_or_add_txn(c, c->nodes[e->node].group, m->transaction);
    if (d)
        d->over = true;
}

static void on_lock_acquired(struct twopc_check *c, const struct entry *e, const Twopc__Locked *m)
{
    struct database *n = &c->nodes[e->node];
    for (uint32_t i = 0; i < n->n_locks; i++)
        if (n->locks[i].transaction == m->transaction)
            return; /* A transaction releases all its locks together, so one entry is enough. */
    n->locks = must_grow(n->locks, n->n_locks, n->n_locks + 1, sizeof *n->locks);
    n->locks[n->n_locks++] = (struct held_lock){m->transaction, c->check->now, e->ordinal};
}

/* Removes a one-phase commit from the pending list once it is durable. All earlier commits are
 * removed too, because the log is written in order. */
static void on_record_durable(struct twopc_check *c, const struct entry *e, const Twopc__Logged *m)
{
    struct database *n = &c->nodes[e->node];
    const bool has_changes =
        m->record == TWOPC__RECORD__KIND__PREPARED || m->record == TWOPC__RECORD__KIND__COMMITTED;
    struct txn_record *d = has_changes ? twopc_find_or_add_txn(c, n->group, m->transaction) : NULL;
    for (uint32_t i = 0; d && i < d->n; i++)
        d->participants[i].durable |= d->participants[i].node == e->node;
    for (uint32_t i = 0; i < n->n_local_commits; i++) {
        if (n->local_commits[i].transaction != m->transaction)
            continue;
        n->n_local_commits -= i + 1;
        memmove(n->local_commits, n->local_commits + i + 1,
                n->n_local_commits * sizeof *n->local_commits);
        return;
    }
}

enum {
    BEGAN,
    CHANGED,
    DECIDED,
    ENDED,
    FINISHED,
    LOCKED,
    LOGGED,
    RECOVERED,
    VOTED,
    INVOKE,
    COMPLETE
};

static const char *const traces[] = {
    [BEGAN] = "twopc.Began",     [CHANGED] = "twopc.Changed",     [DECIDED] = "twopc.Decided",
    [ENDED] = "twopc.Ended",     [FINISHED] = "twopc.Finished",   [LOCKED] = "twopc.Locked",
    [LOGGED] = "twopc.Logged",   [RECOVERED] = "twopc.Recovered", [VOTED] = "twopc.Voted",
    [INVOKE] = "history.Invoke", [COMPLETE] = "history.Complete", NULL};

static void on_trace(struct twopc_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [BEGAN] = &twopc__began__descriptor,         [CHANGED] = &twopc__changed__descriptor,
        [DECIDED] = &twopc__decided__descriptor,     [ENDED] = &twopc__ended__descriptor,
        [FINISHED] = &twopc__finished__descriptor,   [LOCKED] = &twopc__locked__descriptor,
        [LOGGED] = &twopc__logged__descriptor,       [VOTED] = &twopc__voted__descriptor,
        [RECOVERED] = &twopc__recovered__descriptor, [INVOKE] = &history__invoke__descriptor,
        [COMPLETE] = &history__complete__descriptor,
    };
    const ProtobufCMessage *m = check_unpack_trace(c->check, e, types[trace]);
    if (!m)
        return;
    if (trace == BEGAN)
        on_txn_started(c, e, (const Twopc__Began *)m);
    else if (trace == CHANGED)
        twopc_record_change(c, e, (const Twopc__Changed *)m);
    else if (trace == DECIDED)
        twopc_check_decision(c, e, (const Twopc__Decided *)m);
    else if (trace == ENDED)
        on_txn_ended(c, e, (const Twopc__Ended *)m);
    else if (trace == FINISHED)
        twopc_check_outcome(c, e, (const Twopc__Finished *)m);
    else if (trace == LOCKED)
        on_lock_acquired(c, e, (const Twopc__Locked *)m);
    else if (trace == LOGGED)
        on_record_durable(c, e, (const Twopc__Logged *)m);
    else if (trace == VOTED)
        twopc_record_vote(c, e, (const Twopc__Voted *)m);
    else if (trace == INVOKE)
        twopc_on_invoke(c, e, (const History__Invoke *)m);
    else if (trace == COMPLETE)
        twopc_on_complete(c, e, (const History__Complete *)m);
    else
        twopc_check_recovery(c, e, (const Twopc__Recovered *)m);
}

static bool are_disks_and_links_healthy(const struct faults *f)
{
    for (uint32_t i = 0; i < f->nodes; i++)
        if (f->disks[i].slow_ns)
            return false;
    return faults_carry(f, NS_PER_S / 2);
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct twopc_check *c = checker;
    /* Check for leaked locks before every user command. The end of the run may be too late, because
     * a sandbox's last command stops all nodes. */
    if (e->node == 0 && e->head.body == ORRERY__EVENT__BODY_OPERATOR &&
        are_disks_and_links_healthy(&c->check->faults))
        twopc_check_leaked_locks(c);
    if (e->node > DATABASES_MAX)
        check_give_up(c->check, &twopc_checker, "the run has too many nodes to check");
    else if (e->node == 0 && e->head.body != ORRERY__EVENT__BODY_OPERATOR)
        c->quiet_at = c->check->now; /* A process started or exited. */
    else if (e->head.body == ORRERY__EVENT__BODY_START)
        on_node_start(c, e->node);
    else if (!c->nodes[e->node].started || e->head.instance != c->nodes[e->node].instance)
        return;
    else if (trace >= 0)
        on_trace(c, e, trace);
    else if (e->head.body == ORRERY__EVENT__BODY_REPLY)
        twopc_on_reply(c, e);
}

static void on_link_change(void *checker, uint32_t from, uint32_t to)
{
    struct twopc_check *c = checker;
    (void)from;
    (void)to;
    c->quiet_at = c->check->now;
}

static const struct invariant invariants[] = {
    {.name = "alike",
     .holds = "all participants of a transaction reached the same outcome",
     .harm = "A transaction was both committed and aborted"},
    {.name = "promise",
     .holds = "a participant that voted yes stayed prepared until the decision",
     .harm = "A prepared transaction ended without a durable decision"},
    {.name = "sum",
     .holds = "the account balances added up to the expected total",
     .harm = "The account balances did not add up"},
    {.name = "requested",
     .holds = "every acknowledged transaction changed the accounts as its client had asked",
     .harm = "A transaction did not do what its client had asked for"},
    {.name = "atomic",
     .holds = "no transaction committed after one of its commands had failed",
     .harm = "A transaction committed although one of its commands had failed"},
    {.name = "reset",
     .holds = "RESET ended the open transaction of its connection",
     .harm = "A transaction stayed open after RESET"},
    {.name = "locks",
     .holds = "no lock outlived its transaction",
     .by_absence = true,
     .harm = "A lock outlived its transaction"},
    {0},
};

static void finish_checks(void *checker)
{
    twopc_check_leaked_locks(checker);
}

const struct checker twopc_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .path = on_link_change,
    .needs_all = true,
    .end = finish_checks,
    .free = free_checker,
};
