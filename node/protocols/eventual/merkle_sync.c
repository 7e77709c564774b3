/* Anti-entropy with Merkle trees, as in Dynamo (section 4.7). A replica compares hashes with one
 * peer, level by level, and fetches only the keys that differ. A round only pulls data, so the peer
 * runs its own rounds. */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <stdlib.h>
#include <string.h>

enum { LEAVES_PER_FETCH = 64 };

static const nsec round_timeout = 2 * NSEC_PER_S;

static void send_round_message(struct eventual *replica, node_id to, const Eventual__Message *m,
                               struct out *out)
{
    replica->round.bytes += protobuf_c_message_get_packed_size(&m->base);
    out_send(out, to, TRANSPORT_STREAM, &m->base);
}

static void set_pending_tree_nodes(struct eventual *replica, const uint32_t *nodes, uint32_t n)
{
    uint32_t *own = eventual_alloc(replica, (n + 1) * sizeof *own);
    if (n > 0)
        memcpy(own, nodes, n * sizeof *own);
    memory_free(replica->memory, replica->round.nodes);
    replica->round.nodes = own;
    replica->round.n_nodes = n;
}

/* Asks for the child hashes of the tree nodes that differ. The request includes the root hash, so
 * identical replicas finish in one round trip. */
static void request_child_hashes(struct eventual *replica, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Look m = EVENTUAL__LOOK__INIT;
    m.round = replica->round.number;
    m.level = replica->round.level;
    m.nodes = replica->round.nodes;
    m.n_nodes = replica->round.n_nodes;
    m.root = merkle_sum(&replica->tree, 0, 0);
    message.kind_case = EVENTUAL__MESSAGE__KIND_LOOK;
    message.look = &m;
    send_round_message(replica, replica->round.peer, &message, out);
}

/* Starts a round of Merkle tree comparison with the next reachable peer, unless a round is still in
 * progress. */
void sync_start_round(struct eventual *replica, struct out *out)
{
    static const uint32_t root[] = {0};
    struct merkle_round *round = &replica->round;
    if (round->peer && replica->now < round->deadline)
        return;
    round->peer = NODE_NONE;
    for (uint32_t i = 0; i < replica->n_peers && !round->peer; i++) {
        const struct peer *peer = &replica->peers[replica->next_peer++ % replica->n_peers];
        round->peer = peer->down || peer->removed ? NODE_NONE : peer->node;
    }
    if (!round->peer)
        return;
    round->number++;
    round->deadline = replica->now + round_timeout;
    round->level = 0;
    round->overlapped_update = false;
    round->hashes = round->bytes = 0;
    set_pending_tree_nodes(replica, root, 1);
    request_child_hashes(replica, out);
}

/* Responds with the hashes of the requested nodes' children. If the roots are equal, the stores are
 * the same and no hashes are sent. */
void sync_handle_hash_request(struct eventual *replica, const Eventual__Look *m, node_id from,
                              struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Sums response = EVENTUAL__SUMS__INIT;
    bool ok = m->level < TREE_HEIGHT && m->n_nodes > 0 && m->n_nodes <= merkle_leaf_count(m->level);
    for (size_t i = 0; i < m->n_nodes && ok; i++)
        ok = m->nodes[i] < merkle_leaf_count(m->level);
    if (!ok) {
        out_violation(out, from, "a request for Merkle tree nodes that do not exist",
                      bytes_of(NULL, 0));
        return;
    }
    response.round = m->round;
    response.level = m->level;
    response.nodes = m->nodes;
    response.n_nodes = m->n_nodes;
    response.seen = m->level == 0 ? encode_context(&replica->seen, out) : NULL;
    response.sums = step_alloc(out, m->n_nodes * MERKLE_FANOUT * sizeof *response.sums);
    if (m->level > 0 || m->root != merkle_sum(&replica->tree, 0, 0))
        for (size_t i = 0; i < m->n_nodes; i++)
            for (uint32_t k = 0; k < MERKLE_FANOUT; k++)
                response.sums[response.n_sums++] =
                    merkle_sum(&replica->tree, m->level + 1, m->nodes[i] * MERKLE_FANOUT + k);
    message.kind_case = EVENTUAL__MESSAGE__KIND_SUMS;
    message.sums = &response;
    out_send(out, from, TRANSPORT_STREAM, &message.base);
}

/* Requests the next batch of differing leaves. The request lists the hashes of the local keys, so
 * the peer can omit those that are identical. */
static void fetch_differing_leaves(struct eventual *replica, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Fetch m = EVENTUAL__FETCH__INIT;
    struct bytes *keys;
    m.round = replica->round.number;
    m.leaves = replica->round.nodes;
    m.n_leaves =
        replica->round.n_nodes < LEAVES_PER_FETCH ? replica->round.n_nodes : LEAVES_PER_FETCH;
    uint32_t n = store_list_keys(replica, m.leaves, m.n_leaves, &keys, out);
    m.have = step_alloc(out, n * sizeof *m.have);
    for (uint32_t i = 0; i < n; i++)
        m.have[m.n_have++] = store_key_state_hash(replica, keys[i]);
    replica->round.hashes += n;
    message.kind_case = EVENTUAL__MESSAGE__KIND_FETCH;
    message.fetch = &m;
    send_round_message(replica, replica->round.peer, &message, out);
}

static void emit_merkle_comparison(const struct eventual *replica, Eventual__Compared *m,
                                   struct out *out)
{
    m->peer = replica->round.peer;
    m->round = replica->round.number;
    m->hashes = replica->round.hashes;
    m->bytes = replica->round.bytes;
    out_trace(out, &m->base);
}

/* Ends the round. All differences are merged, so this replica marks as seen every update that the
 * peer had at the start. It does not do so if one of those updates may have arrived separately
 * during the round, since that update may have added an entry that the peer has removed. */
static void finish_round(struct eventual *replica, struct out *out)
{
    struct merge_batch nothing = {.from = replica->round.peer};
    if (!replica->round.overlapped_update)
        merge_commit(replica, &nothing, &replica->round.seen, out);
    replica->round.peer = NODE_NONE;
}

/* Returns whether a response belongs to the current round. If so, it counts the bytes and extends
 * the deadline. */
static bool accept_round_response(struct eventual *replica, node_id from, uint64_t round,
                                  size_t bytes)
{
    bool matches = from == replica->round.peer && round == replica->round.number;
    replica->round.bytes += matches ? bytes : 0;
    replica->round.deadline = matches ? replica->now + round_timeout : replica->round.deadline;
    return matches;
}

static uint32_t list_differing_children(struct eventual *replica, const Eventual__Sums *m,
                                        uint32_t *into)
{
    uint32_t n = 0;
    for (size_t i = 0; i < m->n_nodes; i++) {
        uint32_t bits = merkle_diff_children(&replica->tree, m->level, m->nodes[i],
                                             m->sums + i * MERKLE_FANOUT);
        for (uint32_t k = 0; k < MERKLE_FANOUT; k++)
            if (bits >> k & 1)
                into[n++] = m->nodes[i] * MERKLE_FANOUT + k;
    }
    return n;
}

/* Compares the peer's Merkle tree hashes with the local ones. It descends only into the children
 * whose hashes differ, since equal hashes mean equal subtrees. The cost thus depends mainly on the
 * number of differences, not on the size of the store. */
void sync_handle_hashes(struct eventual *replica, const Eventual__Sums *m, node_id from,
                        size_t bytes, struct out *out)
{
    struct merkle_round *round = &replica->round;
    Eventual__Compared event = EVENTUAL__COMPARED__INIT;
    struct dots seen;
    if (!accept_round_response(replica, from, m->round, bytes) || m->level != round->level)
        return;
    bool same = m->level == 0 && m->n_sums == 0;
    if (m->n_nodes != round->n_nodes ||
        memcmp(m->nodes, round->nodes, round->n_nodes * sizeof *round->nodes) != 0 ||
        (!same && m->n_sums != m->n_nodes * MERKLE_FANOUT) ||
        !decode_context(m->seen, &seen, out)) {
        out_violation(out, from, "sums that nobody asked for", bytes_of(NULL, 0));
        return;
    }
    if (m->level == 0) {
        store_copy_context(replica, &round->seen, &seen);
        record_peer_context(replica, from, &seen);
    }
    round->hashes += same ? 1 : m->n_sums;
    event.level = m->level;
    event.nodes = m->nodes;
    event.n_nodes = same ? 0 : m->n_nodes;
    event.differ = step_alloc(out, (m->n_sums + 1) * sizeof *event.differ);
    event.n_differ = same ? 0 : list_differing_children(replica, m, event.differ);
    event.done = event.n_differ == 0;
    emit_merkle_comparison(replica, &event, out);
    if (event.done) {
        finish_round(replica, out);
        return;
    }
    round->level++;
    set_pending_tree_nodes(replica, event.differ, (uint32_t)event.n_differ);
    if (round->level < TREE_HEIGHT)
        request_child_hashes(replica, out);
    else
        fetch_differing_leaves(replica, out);
}

static int compare_hashes(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

bool hash_list_contains(const uint64_t *sorted, size_t n, uint64_t hash)
{
    return n > 0 && bsearch(&hash, sorted, n, sizeof hash, compare_hashes);
}

/* Adds the keys of one leaf that the requester lacks or has in another state, and returns their
 * size. The hashes of identical keys go to `equal`. */
static size_t add_differing_keys(const struct eventual *replica, uint32_t leaf,
                                 const Eventual__Fetch *m, Eventual__Board *response,
                                 uint64_t *equal, uint32_t *n_equal, struct out *out)
{
    struct bytes *keys;
    size_t size = 0;
    uint32_t n = store_list_keys(replica, &leaf, 1, &keys, out);
    Eventual__State **states = step_alloc(out, (response->n_states + n) * sizeof *states);
    if (response->n_states > 0)
        memcpy(states, response->states, response->n_states * sizeof *states);
    response->states = states;
    for (uint32_t i = 0; i < n; i++) {
        uint64_t hash = store_key_state_hash(replica, keys[i]);
        if (hash_list_contains(m->have, m->n_have, hash)) {
            equal[(*n_equal)++] = hash;
            continue;
        }
        const struct key_state state = {keys[i], store_get(replica, keys[i], out)};
        response->states[response->n_states++] = encode_key_state(&state, out);
        size += protobuf_c_message_get_packed_size(&response->states[response->n_states - 1]->base);
    }
    return size;
}

/* Sends the differing keys of as many requested leaves as fit. The response also lists the
 * requester's hashes that matched nothing, which lets it detect removed keys. */
void sync_handle_fetch(struct eventual *replica, const Eventual__Fetch *m, node_id from,
                       struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Board response = EVENTUAL__BOARD__INIT;
    size_t size = 0;
    uint32_t n_equal = 0;
    bool ok = m->n_leaves > 0 && m->n_leaves <= LEAVES_PER_FETCH;
    for (size_t i = 0; i < m->n_leaves && ok; i++)
        ok = m->leaves[i] < merkle_leaf_count(TREE_HEIGHT);
    if (!ok) {
        out_violation(out, from, "a request for Merkle tree leaves that do not exist",
                      bytes_of(NULL, 0));
        return;
    }
    if (m->n_have > 0)
        qsort(m->have, m->n_have, sizeof *m->have, compare_hashes);
    uint64_t *equal = step_alloc(out, m->n_have * sizeof *equal);
    response.number = ++replica->states_sent;
    response.round = m->round;
    response.leaves = m->leaves;
    while (response.n_leaves < m->n_leaves && size < FETCH_BYTES_MAX)
        size += add_differing_keys(replica, m->leaves[response.n_leaves++], m, &response, equal,
                                   &n_equal, out);
    if (n_equal > 0)
        qsort(equal, n_equal, sizeof *equal, compare_hashes);
    response.unlike = step_alloc(out, m->n_have * sizeof *response.unlike);
    for (size_t i = 0; i < m->n_have; i++)
        if (!hash_list_contains(equal, n_equal, m->have[i]))
            response.unlike[response.n_unlike++] = m->have[i];
    response.seen = encode_context(&replica->seen, out);
    message.kind_case = EVENTUAL__MESSAGE__KIND_BOARD;
    message.board = &response;
    out_send(out, from, TRANSPORT_STREAM, &message.base);
}

/* Runs after the fetched keys have been merged. It requests the remaining leaves or finishes the
 * round. */
void sync_continue_after_fetch(struct eventual *replica, const Eventual__Board *m, node_id from,
                               size_t bytes, struct out *out)
{
    struct merkle_round *round = &replica->round;
    Eventual__Compared event = EVENTUAL__COMPARED__INIT;
    if (!accept_round_response(replica, from, m->round, bytes) || round->level != TREE_HEIGHT ||
        m->n_leaves > round->n_nodes)
        return;
    event.level = TREE_HEIGHT;
    event.nodes = m->leaves;
    event.n_nodes = m->n_leaves;
    event.keys = (uint32_t)m->n_states;
    event.done = m->n_leaves == round->n_nodes;
    emit_merkle_comparison(replica, &event, out);
    set_pending_tree_nodes(replica, round->nodes + m->n_leaves,
                           round->n_nodes - (uint32_t)m->n_leaves);
    if (event.done)
        finish_round(replica, out);
    else
        fetch_differing_leaves(replica, out);
}
