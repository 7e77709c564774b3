#include "subjects/raft/check_internal.h"

#include "base/crc32c.h"
#include "base/wire.h"

#include <inttypes.h>

void raft_log_reset(struct raft_check *r, struct raft_node *n, uint64_t base)
{
    chain_reset(&n->chain, base, (struct chain_link){0}, base > 0 ? ++r->origins : 0);
}

void raft_log_reset_to_snapshot(struct raft_check *r, struct raft_node *n, uint64_t index)
{
    const struct chain *committed = &r->clusters[n->cluster]->committed;
    const struct chain_link *known = chain_at(committed, index);
    if (known)
        chain_reset(&n->chain, index, *known, committed->origin);
    else
        raft_log_reset(r, n, index);
}

static void rebase_hash_chain(struct chain *c, uint32_t from, uint64_t by, uint32_t to)
{
    if (c->origin == from)
        chain_move(c, by, to);
}

bool raft_logs_differ(struct raft_check *r, uint32_t cluster, const struct chain *a,
                      const struct chain *b, uint64_t index)
{
    const struct chain_link x = *chain_at(a, index), y = *chain_at(b, index);
    if (x.term && y.term && x.term != y.term)
        return true;
    if (a->origin == b->origin)
        return x.value != y.value;
    if (!x.term || !y.term)
        return false;
    bool ours = a->origin < b->origin;
    uint32_t to = ours ? a->origin : b->origin, from = ours ? b->origin : a->origin;
    uint64_t by = ours ? x.value - y.value : y.value - x.value;
    for (uint32_t i = 0; i < r->n; i++)
        if (r->nodes[i].ours && r->nodes[i].cluster == cluster)
            rebase_hash_chain(&r->nodes[i].chain, from, by, to);
    rebase_hash_chain(&r->clusters[cluster]->committed, from, by, to);
    return false;
}

void raft_on_missing_events(void *checker, uint32_t node)
{
    struct raft_check *r = checker;
    struct raft_node *n = raft_node_of(r, node);
    if (!n)
        return;
    n->lost = n->unsynced = n->unled = true;
    n->durable = 0; /* Forget the durable index, because the log may have been truncated. */
    n->term = 0;    /* Stop treating the node as a leader, because it may have stepped down. */
    raft_log_reset(r, n, chain_last(&n->chain) + 1);
}

/* Checks the log matching property. If two logs have an entry with the same index and term, they
 * must be identical up to that entry. The logs that already have the entry were compared when they
 * got it, so one of them stands for all. */
static void check_log_matching(struct raft_check *r, const struct raft_node *n,
                               const struct entry *e, uint64_t index)
{
    struct finding *f = raft_finding(r, "log-matching");
    uint64_t term = chain_at(&n->chain, index)->term;
    for (uint32_t i = 0; term && i < r->n; i++) {
        const struct raft_node *other = &r->nodes[i];
        if (!other->ours || other == n || other->cluster != n->cluster)
            continue;
        const struct chain_link *theirs = chain_at(&other->chain, index);
        if (!theirs || theirs->term != term)
            continue;
        f->judged++;
        if (raft_logs_differ(r, n->cluster, &n->chain, &other->chain, index))
            finding_refute(f, &e->ordinal, 1,
                           "n%u and n%u both have entry %" PRIu64 " with term %" PRIu64
                           ", but their logs differ at or before that entry",
                           e->node, i + 1, index, term);
        return;
    }
}

/* The protobuf field numbers that hold a log record in an Append or Recovered event. For a large
 * record, the event has only the first bytes (`head`) and a checksum instead of the body. */
struct body_fields {
    uint32_t body, head, checksum;
};

/* Extends the checker's model of a node's Raft log with an entry that was written to disk or
 * recovered from it. */
static void add_log_entry(struct raft_check *r, struct raft_node *n, struct bytes m,
                          struct body_fields at)
{
    uint64_t index = wire_number(m, 2);
    struct bytes body = wire_bytes(m, at.body);
    struct bytes head = body.len > 0 ? bytes_of(NULL, 0) : wire_bytes(m, at.head);
    if (index == 0)
        return;
    if (n->lost || index != chain_last(&n->chain) + 1)
        raft_log_reset(r, n, index - 1);
    n->lost = false;
    if (body.len > 0) {
        chain_push(&n->chain, wire_number(body, 1), crc32c(0, body.base, body.len));
    } else if (head.len > 0) {
        chain_push(&n->chain, wire_number(head, 1), (uint32_t)wire_number(m, at.checksum));
    } else {
        raft_log_reset(r, n, index);
        r->untold = true;
    }
}

void raft_log_append(struct raft_check *r, struct raft_node *n, const struct entry *e)
{
    add_log_entry(r, n, e->head.payload, (struct body_fields){7, 8, 9});
    check_log_matching(r, n, e, chain_last(&n->chain));
    if (n->term)
        raft_finding(r, "leader-append-only")->judged++;
}

void raft_log_truncate(struct raft_check *r, struct raft_node *n, const struct entry *e)
{
    uint64_t from = wire_number(e->head.payload, 2);
    if (!wire_number(e->head.payload, 3) || from == 0)
        return;
    if (n->term && !n->lost && from <= chain_last(&n->chain))
        finding_refute(raft_finding(r, "leader-append-only"), (uint64_t[]){n->elected, e->ordinal},
                       2,
                       "n%u, the leader of term %" PRIu64
                       ", truncated its own log from entry %" PRIu64 " onward",
                       e->node, n->term, from);
    if (n->lost || from <= n->chain.base)
        raft_log_reset(r, n, from - 1);
    else
        chain_cut(&n->chain, from);
    n->lost = false;
    if (n->durable >= from)
        n->durable = from - 1;
}

void raft_log_recovered(struct raft_check *r, struct raft_node *n, const struct entry *e)
{
    struct bytes m = e->head.payload;
    if (wire_number(m, RECOVERED_LAST)) {
        struct finding *f = raft_finding(r, "durable-log");
        f->judged += n->durable > 0;
        if (raft_log_known(n) && chain_last(&n->chain) < n->durable)
            finding_refute(f, (uint64_t[]){n->durable_told, e->ordinal}, 2,
                           "n%u had reported its log as durable up to entry %" PRIu64
                           ", but recovered it only up to entry %" PRIu64 " after a restart",
                           e->node, n->durable, chain_last(&n->chain));
        n->durable = n->lost ? 0 : chain_last(&n->chain);
    } else if (wire_number(m, 1) == n->log && wire_number(m, 5)) {
        raft_log_reset_to_snapshot(r, n, wire_number(m, 2));
    } else if (wire_number(m, 1) == n->log) {
        add_log_entry(r, n, m, (struct body_fields){4, 10, 11});
    }
}
