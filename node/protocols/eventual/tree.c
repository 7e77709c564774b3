/* What differs between two large copies, found by their hash trees: level by level only below nodes
 * whose sums are not the same, and then the keys of the leaves that are left. Each replica asks one
 * other at a time, and takes what it lacks; what the other lacks, that one asks for itself. */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <stdlib.h>
#include <string.h>

enum { LEAVES_TOGETHER = 64 };

static const nsec patience = 2 * NSEC_PER_S;

static void send(struct eventual *e, node_id to, const Eventual__Message *m, struct out *out)
{
    e->round.bytes += protobuf_c_message_get_packed_size(&m->base);
    out_send(out, to, TRANSPORT_STREAM, &m->base);
}

static void keep_nodes(struct eventual *e, const uint32_t *nodes, uint32_t n)
{
    uint32_t *own = eventual_alloc(e, (n + 1) * sizeof *own);
    if (n > 0)
        memcpy(own, nodes, n * sizeof *own);
    memory_free(e->memory, e->round.nodes);
    e->round.nodes = own;
    e->round.n_nodes = n;
}

static void look(struct eventual *e, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Look m = EVENTUAL__LOOK__INIT;
    m.round = e->round.number;
    m.level = e->round.level;
    m.nodes = e->round.nodes;
    m.n_nodes = e->round.n_nodes;
    m.root = merkle_sum(&e->tree, 0, 0);
    message.kind_case = EVENTUAL__MESSAGE__KIND_LOOK;
    message.look = &m;
    send(e, e->round.peer, &message, out);
}

/* With the next one that can be reached. */
void tree_begin(struct eventual *e, struct out *out)
{
    static const uint32_t root[] = {0};
    struct round *r = &e->round;
    if (r->peer && e->now < r->until)
        return;
    r->peer = NODE_NONE;
    for (uint32_t i = 0; i < e->n_peers && !r->peer; i++) {
        const struct peer *p = &e->peers[e->next_peer++ % e->n_peers];
        r->peer = p->down || p->removed ? NODE_NONE : p->node;
    }
    if (!r->peer)
        return;
    r->number++;
    r->until = e->now + patience;
    r->level = 0;
    r->crossed = false;
    r->hashes = r->bytes = 0;
    keep_nodes(e, root, 1);
    look(e, out);
}

void tree_look(struct eventual *e, const Eventual__Look *m, node_id from, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Sums s = EVENTUAL__SUMS__INIT;
    bool ok = m->level < HEIGHT && m->n_nodes > 0 && m->n_nodes <= merkle_leaves(m->level);
    for (size_t i = 0; i < m->n_nodes && ok; i++)
        ok = m->nodes[i] < merkle_leaves(m->level);
    if (!ok) {
        out_violation(out, from, "a request for Merkle tree nodes that do not exist",
                      bytes_of(NULL, 0));
        return;
    }
    s.round = m->round;
    s.level = m->level;
    s.nodes = m->nodes;
    s.n_nodes = m->n_nodes;
    s.seen = m->level == 0 ? wire_seen(&e->seen, out) : NULL;
    s.sums = step_alloc(out, m->n_nodes * MERKLE_FANOUT * sizeof *s.sums);
    if (m->level > 0 || m->root != merkle_sum(&e->tree, 0, 0))
        for (size_t i = 0; i < m->n_nodes; i++)
            for (uint32_t k = 0; k < MERKLE_FANOUT; k++)
                s.sums[s.n_sums++] =
                    merkle_sum(&e->tree, m->level + 1, m->nodes[i] * MERKLE_FANOUT + k);
    message.kind_case = EVENTUAL__MESSAGE__KIND_SUMS;
    message.sums = &s;
    out_send(out, from, TRANSPORT_STREAM, &message.base);
}

/* The next leaves that are left; an answer may leave some of them out. */
static void fetch(struct eventual *e, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Fetch m = EVENTUAL__FETCH__INIT;
    struct bytes *keys;
    m.round = e->round.number;
    m.leaves = e->round.nodes;
    m.n_leaves = e->round.n_nodes < LEAVES_TOGETHER ? e->round.n_nodes : LEAVES_TOGETHER;
    uint32_t n = store_keys(e, m.leaves, m.n_leaves, &keys, out);
    m.have = step_alloc(out, n * sizeof *m.have);
    for (uint32_t i = 0; i < n; i++)
        m.have[m.n_have++] = store_digest(e, keys[i]);
    e->round.hashes += n;
    message.kind_case = EVENTUAL__MESSAGE__KIND_FETCH;
    message.fetch = &m;
    send(e, e->round.peer, &message, out);
}

static void tell(const struct eventual *e, Eventual__Compared *m, struct out *out)
{
    m->peer = e->round.peer;
    m->round = e->round.number;
    m->hashes = e->round.hashes;
    m->bytes = e->round.bytes;
    out_trace(out, &m->base);
}

/* All that the other had when the round began is here now. */
static void end(struct eventual *e, struct out *out)
{
    struct merging nothing = {.from = e->round.peer};
    if (!e->round.crossed)
        merge_end(e, &nothing, &e->round.seen, out);
    e->round.peer = NODE_NONE;
}

static bool is_answer(struct eventual *e, node_id from, uint64_t round, size_t bytes)
{
    bool is = from == e->round.peer && round == e->round.number;
    e->round.bytes += is ? bytes : 0;
    e->round.until = is ? e->now + patience : e->round.until;
    return is;
}

static uint32_t differing(struct eventual *e, const Eventual__Sums *m, uint32_t *into)
{
    uint32_t n = 0;
    for (size_t i = 0; i < m->n_nodes; i++) {
        uint32_t bits = merkle_differ(&e->tree, m->level, m->nodes[i], m->sums + i * MERKLE_FANOUT);
        for (uint32_t k = 0; k < MERKLE_FANOUT; k++)
            if (bits >> k & 1)
                into[n++] = m->nodes[i] * MERKLE_FANOUT + k;
    }
    return n;
}

void tree_sums(struct eventual *e, const Eventual__Sums *m, node_id from, size_t bytes,
               struct out *out)
{
    struct round *r = &e->round;
    Eventual__Compared t = EVENTUAL__COMPARED__INIT;
    struct dots seen;
    if (!is_answer(e, from, m->round, bytes) || m->level != r->level)
        return;
    bool same = m->level == 0 && m->n_sums == 0;
    if (m->n_nodes != r->n_nodes ||
        memcmp(m->nodes, r->nodes, r->n_nodes * sizeof *r->nodes) != 0 ||
        (!same && m->n_sums != m->n_nodes * MERKLE_FANOUT) || !read_seen(m->seen, &seen, out)) {
        out_violation(out, from, "sums that nobody asked for", bytes_of(NULL, 0));
        return;
    }
    if (m->level == 0) {
        store_own_dots(e, &r->seen, &seen);
        merges_known(e, from, &seen);
    }
    r->hashes += same ? 1 : m->n_sums;
    t.level = m->level;
    t.nodes = m->nodes;
    t.n_nodes = same ? 0 : m->n_nodes;
    t.differ = step_alloc(out, (m->n_sums + 1) * sizeof *t.differ);
    t.n_differ = same ? 0 : differing(e, m, t.differ);
    t.done = t.n_differ == 0;
    tell(e, &t, out);
    if (t.done) {
        end(e, out);
        return;
    }
    r->level++;
    keep_nodes(e, t.differ, (uint32_t)t.n_differ);
    if (r->level < HEIGHT)
        look(e, out);
    else
        fetch(e, out);
}

static int by_number(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

bool tree_is_listed(const uint64_t *sorted, size_t n, uint64_t hash)
{
    return n > 0 && bsearch(&hash, sorted, n, sizeof hash, by_number);
}

/* What the other has in a leaf, and this one has not, or otherwise. */
static size_t add_leaf(const struct eventual *e, uint32_t leaf, const Eventual__Fetch *m,
                       Eventual__Board *b, uint64_t *equal, uint32_t *n_equal, struct out *out)
{
    struct bytes *keys;
    size_t size = 0;
    uint32_t n = store_keys(e, &leaf, 1, &keys, out);
    Eventual__State **states = step_alloc(out, (b->n_states + n) * sizeof *states);
    if (b->n_states > 0)
        memcpy(states, b->states, b->n_states * sizeof *states);
    b->states = states;
    for (uint32_t i = 0; i < n; i++) {
        uint64_t hash = store_digest(e, keys[i]);
        if (tree_is_listed(m->have, m->n_have, hash)) {
            equal[(*n_equal)++] = hash;
            continue;
        }
        const struct held h = {keys[i], store_look(e, keys[i], out)};
        b->states[b->n_states++] = wire_state(&h, out);
        size += protobuf_c_message_get_packed_size(&b->states[b->n_states - 1]->base);
    }
    return size;
}

void tree_fetch(struct eventual *e, const Eventual__Fetch *m, node_id from, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Board b = EVENTUAL__BOARD__INIT;
    size_t size = 0;
    uint32_t n_equal = 0;
    bool ok = m->n_leaves > 0 && m->n_leaves <= LEAVES_TOGETHER;
    for (size_t i = 0; i < m->n_leaves && ok; i++)
        ok = m->leaves[i] < merkle_leaves(HEIGHT);
    if (!ok) {
        out_violation(out, from, "a request for Merkle tree leaves that do not exist",
                      bytes_of(NULL, 0));
        return;
    }
    if (m->n_have > 0)
        qsort(m->have, m->n_have, sizeof *m->have, by_number);
    uint64_t *equal = step_alloc(out, m->n_have * sizeof *equal);
    b.number = ++e->boards;
    b.round = m->round;
    b.leaves = m->leaves;
    while (b.n_leaves < m->n_leaves && size < BOARD_BYTES_MAX)
        size += add_leaf(e, m->leaves[b.n_leaves++], m, &b, equal, &n_equal, out);
    if (n_equal > 0)
        qsort(equal, n_equal, sizeof *equal, by_number);
    b.unlike = step_alloc(out, m->n_have * sizeof *b.unlike);
    for (size_t i = 0; i < m->n_have; i++)
        if (!tree_is_listed(equal, n_equal, m->have[i]))
            b.unlike[b.n_unlike++] = m->have[i];
    b.seen = wire_seen(&e->seen, out);
    message.kind_case = EVENTUAL__MESSAGE__KIND_BOARD;
    message.board = &b;
    out_send(out, from, TRANSPORT_STREAM, &message.base);
}

/* The board of some leaves was merged. */
void tree_went_on(struct eventual *e, const Eventual__Board *m, node_id from, size_t bytes,
                  struct out *out)
{
    struct round *r = &e->round;
    Eventual__Compared t = EVENTUAL__COMPARED__INIT;
    if (!is_answer(e, from, m->round, bytes) || r->level != HEIGHT || m->n_leaves > r->n_nodes)
        return;
    t.level = HEIGHT;
    t.nodes = m->leaves;
    t.n_nodes = m->n_leaves;
    t.keys = (uint32_t)m->n_states;
    t.done = m->n_leaves == r->n_nodes;
    tell(e, &t, out);
    keep_nodes(e, r->nodes + m->n_leaves, r->n_nodes - (uint32_t)m->n_leaves);
    if (t.done)
        end(e, out);
    else
        fetch(e, out);
}
