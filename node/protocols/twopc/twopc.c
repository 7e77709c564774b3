#include "protocols/twopc/twopc.h"

#include "base/check.h"
#include "codec/resp.h"
#include "protocols/twopc/state.h"
#include "schema_twopc.h"

enum { CLIENTS_MAX = 10000, ACCOUNTS_BYTES_MAX = 16 << 20 };

Twopc__Message twopc_message(const struct twopc *n)
{
    Twopc__Message m = TWOPC__MESSAGE__INIT;
    m.ended = transactions_ended(n);
    return m;
}

void *twopc_alloc(struct twopc *n, size_t size)
{
    void *at = memory_alloc(n->memory, size);
    CHECK(at); /* twopc_has_room() keeps half of it free. */
    return at;
}

bool twopc_has_room(const struct twopc *n)
{
    return n->memory->used < n->memory->limit / 2 && n->accounts.bytes < ACCOUNTS_BYTES_MAX;
}

/* By the sum of its letters, so that a, b and c are with one after the other. */
node_id twopc_keeper(const struct twopc *n, struct bytes key)
{
    uint32_t first = n->n_members > 1 && !n->rules.standalone; /* Who only coordinates. */
    uint32_t keepers = n->n_members - first, sum = (keepers - 1) * 'a';
    for (size_t i = 0; i < key.len; i++)
        sum += key.base[i];
    return n->members[first + sum % keepers];
}

node_id twopc_coordinator(const struct twopc *n, uint32_t transaction)
{
    uint32_t place = transaction / NUMBERS_EACH;
    return n->members[place < n->n_members ? place : 0];
}

static void init(void *core, const struct core_config *config)
{
    struct twopc *n = core;
    n->memory = config->memory;
    n->self = config->self;
    n->n_instances = config->n_instances;
    n->members = config->members;
    n->n_members = config->n_members < MEMBERS_MAX ? config->n_members : MEMBERS_MAX;
    while (n->place + 1 < n->n_members && n->members[n->place] != n->self)
        n->place++;
    n->connections = (struct connections){
        .memory = config->memory,
        .limit = CLIENTS_MAX,
        .calls = twopc_calls,
        .hint = "this store supports GET, SET, MGET, MSET, INCRBY, DECRBY, DEL, EXISTS, "
                "MULTI, EXEC, BEGIN, COMMIT and ROLLBACK"};
    table_init(&n->accounts, config->memory, 1);
    twopc_rules_read(&n->rules, config->settings);
}

static void trace_recovered(const struct twopc *n, struct out *out)
{
    Twopc__Recovered m = TWOPC__RECOVERED__INIT;
    m.in_doubt = out_alloc(out, parts_count(n) * sizeof *m.in_doubt);
    m.decided = out_alloc(out, n->n_transactions * sizeof *m.decided);
    CHECK(m.in_doubt && m.decided);
    for (const struct part *p = n->parts; p; p = p->next)
        m.in_doubt[m.n_in_doubt++] = p->transaction;
    for (const struct transaction *t = n->transactions; t; t = t->next)
        m.decided[m.n_decided++] = t->number;
    m.n_accounts = accounts_all(n, ACCOUNTS_OPENED_MAX, &m.accounts, out);
    out_trace(out, &m.base);
}

static void start(struct twopc *n, struct out *out)
{
    n->started = true;
    if (n->last == LSN_NONE)
        journal_open(n, out);
    trace_recovered(n, out);
    parts_start(n, out);
}

static void on_message(struct twopc *n, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Twopc__Message *m =
        (const Twopc__Message *)out_unpack(out, &twopc__message__descriptor, in->message.body);
    if (!m || m->kind_case == TWOPC__MESSAGE__KIND__NOT_SET) {
        out_violation(out, from, "malformed message", in->message.body);
        return;
    }
    parts_ended(n, from, m->ended);
    switch ((int)m->kind_case) {
    case TWOPC__MESSAGE__KIND_WORK:
        work_take(n, m->work, from, in->message.body, out);
        break;
    case TWOPC__MESSAGE__KIND_DONE:
        transaction_done(n, m->done, from, in->message.body, out);
        break;
    case TWOPC__MESSAGE__KIND_PREPARE:
        part_prepare(n, m->prepare, out);
        break;
    case TWOPC__MESSAGE__KIND_VOTE:
        transaction_vote(n, m->vote, from, out);
        break;
    case TWOPC__MESSAGE__KIND_COMMIT:
        part_decision(n, m->commit->transaction, true, m->commit->acknowledge, out);
        break;
    case TWOPC__MESSAGE__KIND_ABORT:
        part_decision(n, m->abort->transaction, false, m->abort->acknowledge, out);
        break;
    case TWOPC__MESSAGE__KIND_ACK:
        transaction_ack(n, m->ack, from, out);
        break;
    case TWOPC__MESSAGE__KIND_QUESTION:
        transaction_question(n, m->question, from, out);
        break;
    case TWOPC__MESSAGE__KIND_WAITING:
        deadlock_waiting(n, m->waiting, from, out);
        break;
    }
}

static void on_order(struct twopc *n, const struct input *in, struct out *out)
{
    const char *why =
        resp_word_is(in->order.verb, "ask") ? port_order(n, in, out) : part_order(n, in, out);
    if (!why)
        return;
    Twopc__OrderRefused m = TWOPC__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void take(struct twopc *n, const struct input *in, struct out *out)
{
    switch (in->kind) {
    case INPUT_START:
        start(n, out);
        break;
    case INPUT_MESSAGE:
        on_message(n, in, out);
        break;
    case INPUT_LINK:
        transactions_link(n, in->link.peer, in->link.up);
        if (!in->link.up)
            parts_link_down(n, in->link.peer);
        break;
    case INPUT_DURABLE:
        parts_durable(n, in->durable.at, out);
        break;
    case INPUT_ANSWER:
        keeper_answer(n, in, out);
        break;
    case INPUT_REQUEST:
        port_request(n, in, out);
        break;
    case INPUT_DISCONNECT:
        port_disconnect(n, in->client.client, out);
        break;
    case INPUT_SETTINGS:
        twopc_rules_read(&n->rules, in->settings);
        break;
    case INPUT_ORDER:
        on_order(n, in, out);
        break;
    default:
        break;
    }
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct twopc *n = core;
    n->now = in->now;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        journal_recover(n, in, out);
        return;
    }
    connections_free_retired(&n->connections);
    take(n, in, out);
    parts_wake(n, out);
    work_go_on(n, out);
    transactions_wake(n, out);
    port_go_on(n, out);
    journal_tidy(n, out);
}

static nsec deadline(const void *core)
{
    const struct twopc *n = core;
    nsec parts = parts_deadline(n), transactions = transactions_deadline(n);
    if (!n->started)
        return NSEC_NEVER;
    if (n->turns)
        return n->now;
    return parts < transactions ? parts : transactions;
}

static void check(const void *core)
{
    const struct twopc *n = core;
    uint32_t transactions = 0;
    for (const struct transaction *t = n->transactions; t; t = t->next, transactions++)
        CHECK(!t->next || t->number < t->next->number);
    CHECK(transactions == n->n_transactions);
    for (const struct client *s = n->clients; s; s = s->next) {
        CHECK(!s->busy || s->first);
        CHECK(!s->transaction || s->transaction->client == s);
    }
    for (uint32_t i = 0; i < LOCK_BUCKETS; i++)
        for (const struct lock *l = n->locks[i]; l; l = l->next) {
            CHECK(l->holds);
            for (const struct hold *h = l->holds; h; h = h->next)
                CHECK(!h->exclusive || (h == l->holds && !h->next));
        }
    table_check(&n->accounts);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &twopc__began__descriptor,     &twopc__collecting__descriptor,    &twopc__logging__descriptor,
    &twopc__logged__descriptor,    &twopc__decided__descriptor,       &twopc__ended__descriptor,
    &twopc__deadlock__descriptor,  &twopc__locked__descriptor,        &twopc__waits__descriptor,
    &twopc__changed__descriptor,   &twopc__voted__descriptor,         &twopc__finished__descriptor,
    &twopc__recovered__descriptor, &twopc__order_refused__descriptor, NULL,
};

static const char *const logs[] = {"log", NULL};
static const char *const orders[] = {"ask", "veto", "decide", NULL};
static const struct fsm_table *const machines[] = {&twopc_transaction_machine, &twopc_part_machine,
                                                   NULL};

const struct core_ops twopc_ops = {
    .name = "twopc",
    .summary = "two-phase commit: atomic transactions across several databases",
    .usual_nodes = 4,
    .size = sizeof(struct twopc),
    .message = &twopc__message__descriptor,
    .settings = &twopc__settings__descriptor,
    .view_type = &twopc__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .machines = machines,
    .orders = orders,
    .schema = schema_twopc,
    .clients = true,
    .defaults = twopc_defaults,
    .accept = twopc_accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = twopc_view,
    .check = check,
};
