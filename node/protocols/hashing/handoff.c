/* Migrates keys after a ring change. Each node pulls its new keys from their previous owners in
 * batches. It requests another batch only after writing one to disk, so a fast sender cannot
 * overwhelm it. */
#include "protocols/hashing/state.h"

#include "base/check.h"

#include <stdlib.h>

enum { STALL_RETRY_INTERVALS = 5, BATCHES_PER_STEP = 8 };

/* --- The new owner --- */

/* Lets a previous owner send `credits` more batches. The request includes the last position
 * received, so a restarted stream continues from there. */
static void send_pull(struct hashing *node, struct peer *peer, uint32_t credits, struct out *out)
{
    Hashing__Pull pull = HASHING__PULL__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    uint32_t removed[NODES_MAX];
    pull.number = node->ring.version;
    pull.flow = peer->in.id;
    pull.page = peer->in.page;
    pull.hash = peer->in.hash;
    pull.parts = credits;
    pull.gone = removed;
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (node->peers[i].removed)
            removed[pull.n_gone++] = node->peers[i].node;
    m.kind_case = HASHING__MESSAGE__KIND_PULL;
    m.pull = &pull;
    send_to_peer(peer->node, &m, out);
}

/* Starts or resumes pulling keys from a peer. It uses a new stream ID, so that batches from an
 * earlier attempt are ignored. */
static void start_incoming_stream(struct hashing *node, struct peer *peer, struct out *out)
{
    peer->in.id = ++node->last_stream_id ? node->last_stream_id : ++node->last_stream_id;
    peer->in.last_progress = node->now;
    peer->in.count = 0;
    send_pull(node, peer, BATCH_WINDOW, out);
}

/* Prepares to pull keys from every other node of the previous ring. If one of them has been
 * removed, it may have handed a key to only some of its new owners, so they are asked too. If it
 * left orphans, every node is asked. */
void handoff_reset_incoming(struct hashing *node)
{
    const struct ring *ring = &node->ring;
    bool receives = ring->migrating && layout_contains(&ring->current, node->self);
    bool asks_new_owners = node->edition >= 5 && layout_has_removed_node(node, &ring->previous);
    for (uint32_t i = 0; i < node->n_peers; i++) {
        struct peer *peer = &node->peers[i];
        bool is_source = ring->previous.n_removed > 0 ||
                         layout_contains(&ring->previous, peer->node) ||
                         (asks_new_owners && layout_contains(&ring->current, peer->node));
        peer->in = (struct handoff_stream){.done = !receives || peer->removed ||
                                                   peer->node == node->self || !is_source};
    }
}

void handoff_mark_stream_for_restart(struct hashing *node, node_id from)
{
    struct peer *peer = peer_find_or_add(node, from);
    if (peer)
        peer->in.id = 0;
}

/* Returns a peer that has not yet sent all of this node's keys, or NODE_NONE. */
node_id handoff_find_unfinished_source(const struct hashing *node)
{
    for (uint32_t i = 0; node->ring.migrating && i < node->n_peers; i++)
        if (!node->peers[i].in.done)
            return node->peers[i].node;
    return NODE_NONE;
}

bool handoff_is_complete(const struct hashing *node)
{
    return handoff_find_unfinished_source(node) == NODE_NONE;
}

/* Returns whether the local state of a key can be trusted. Until its previous owner has sent
 * everything, a missing key may simply not have arrived yet. */
bool handoff_key_has_arrived(const struct hashing *node, struct bytes key, struct hashed_key placed)
{
    const struct preference_list previous = previous_owners(node, placed);
    if (previous.n == 0 || node->ring_before_data || owners_contain(&previous, node->self) ||
        store_find(node, key).found)
        return true;
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (node->peers[i].node == previous.nodes[0])
            return node->peers[i].in.done;
    return false;
}

static bool values_are_valid(Hashing__Value *const *all, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (all[i]->key.len > KEY_MAX || all[i]->value.len > VALUE_MAX)
            return false;
    return true;
}

/* Stores the next batch and requests another. A batch that is out of sequence is ignored, so no
 * keys are skipped. If the store is full, the stream stalls and the keys stay with their previous
 * owner. */
void handoff_handle_batch(struct hashing *node, const Hashing__Part *m, node_id from,
                          struct out *out)
{
    struct peer *peer = peer_find_or_add(node, from);
    if (!ring_check_peer_version(node, from, m->number, out) || peer->in.done ||
        peer->in.id != m->flow || m->count != peer->in.count + 1)
        return;
    if (!values_are_valid(m->values, m->n_values)) {
        out_violation(out, from, "values that are too long", bytes_of(NULL, 0));
        return;
    }
    if (store_put(node, m->values, m->n_values, false, HASHING__WHY__MOVED, from, out) < 0) {
        peer->in.id = ++node->last_stream_id;
        return;
    }
    peer->in.page = m->page;
    peer->in.hash = m->hash;
    peer->in.last_progress = node->now;
    peer->in.count = m->count;
    peer->in.done = m->last;
    if (!m->last)
        send_pull(node, peer, 1, out);
    else if (handoff_is_complete(node))
        status_report_to_coordinator(node, out);
}

void handoff_retry_stalled(struct hashing *node, struct out *out)
{
    nsec timeout = (nsec)STALL_RETRY_INTERVALS * node->settings->again_ms * NSEC_PER_MS;
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (!node->peers[i].in.done && node->now >= node->peers[i].in.last_progress + timeout)
            start_incoming_stream(node, &node->peers[i], out);
}

/* --- The previous owner --- */

/* Handles a new owner's request for more batches of keys, but only if both nodes use the same ring.
 * This node has then stopped accepting writes for the keys that it is giving up. */
void handoff_handle_pull(struct hashing *node, const Hashing__Pull *m, node_id from,
                         struct out *out)
{
    struct peer *peer = peer_find_or_add(node, from);
    if (!ring_check_peer_version(node, from, m->number, out))
        return;
    /* After a crash, the new owner may not know that the migration has ended. */
    if (node->edition >= 5 && !node->ring.migrating)
        ring_send(node, from, out);
    for (size_t i = 0; i < m->n_gone; i++)
        ring_mark_removed(node, m->gone[i]);
    if (peer->out.id != m->flow)
        peer->out = (struct handoff_stream){.id = m->flow, .page = m->page, .hash = m->hash};
    peer->out.credits =
        peer->out.credits + m->parts > BATCH_WINDOW ? BATCH_WINDOW : peer->out.credits + m->parts;
}

/* Returns whether this node must send a key to node `to`. A key moves only to an owner that did not
 * store it before, and only its first remaining previous owner sends it. With consistent hashing, a
 * join moves about 1/n of the keys.
 *
 * A removed owner may have left a write or a handoff half done, so every node that has such a key
 * sends it to all of its owners. */
static bool should_hand_off(const struct hashing *node, const struct stored_value *stored,
                            node_id to)
{
    const struct preference_list previous = previous_owners(node, stored->placed),
                                 current = current_owners(node, stored->placed);
    if (!stored->found || !owners_contain(&current, to))
        return false;
    if (node->edition >= 5 && previous.n < layout_owners(&node->ring.previous, stored->placed).n)
        return true;
    return !(stored->flags & STORED_TOMBSTONE) && previous.n > 0 &&
           previous.nodes[0] == node->self && !owners_contain(&previous, to);
}

static int compare_by_hash(const void *a, const void *b)
{
    const struct entry *const *e = a, *const *f = b;
    return ((*e)->hash > (*f)->hash) - ((*e)->hash < (*f)->hash);
}

/* Lists the keys in the current hash table page that must still be sent to the peer. They are in
 * hash order, which is stable while other keys are added and removed. */
static uint32_t list_keys_to_hand_off(const struct hashing *node, const struct peer *peer,
                                      const struct entry ***into, struct out *out)
{
    const struct page *page = &node->store.pages[peer->out.page];
    const struct entry **all = step_alloc(out, page->keys * sizeof *all);
    uint32_t n = 0;
    for (const struct entry *e = table_next(page, NULL); e; e = table_next(page, e)) {
        const struct stored_value stored = stored_value_from_entry(e);
        if (e->hash > peer->out.hash && should_hand_off(node, &stored, peer->node))
            all[n++] = e;
    }
    qsort(all, n, sizeof *all, compare_by_hash);
    *into = all;
    return n;
}

/* Fills a batch, advances the stream's position, and returns the batch's size in bytes. */
static size_t fill_batch(struct hashing *node, struct peer *peer, Hashing__Part *batch,
                         struct out *out)
{
    uint32_t limit = node->settings->part_keys ? node->settings->part_keys : BATCH_BYTES;
    size_t bytes = 0, capacity = 0;
    for (; peer->out.page < node->store.n; peer->out.page++, peer->out.hash = 0) {
        const struct entry **all;
        uint32_t n = list_keys_to_hand_off(node, peer, &all, out);
        for (uint32_t i = 0; i < n; i++) {
            const struct stored_value stored = stored_value_from_entry(all[i]);
            if (batch->n_values == limit || bytes >= BATCH_BYTES)
                return bytes;
            if (batch->n_values == capacity) {
                Hashing__Value **more = step_alloc(out, (2 * capacity + n) * sizeof *more);
                for (size_t v = 0; v < batch->n_values; v++)
                    more[v] = batch->values[v];
                batch->values = more;
                capacity = 2 * capacity + n;
            }
            batch->values[batch->n_values++] =
                stored_value_to_message(entry_key(all[i]), &stored, out);
            bytes += all[i]->key_len + stored.value.len;
            peer->out.hash = all[i]->hash;
        }
    }
    batch->last = true;
    return bytes;
}

/* Sends the next batch. The sender keeps the keys until the whole migration is complete, so a lost
 * batch can be sent again. */
static void send_batch(struct hashing *node, struct peer *peer, struct out *out)
{
    Hashing__Part batch = HASHING__PART__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    (void)fill_batch(node, peer, &batch, out);
    batch.number = node->ring.version;
    batch.flow = peer->out.id;
    batch.count = ++peer->out.count;
    batch.page = peer->out.page;
    batch.hash = peer->out.hash;
    m.kind_case = HASHING__MESSAGE__KIND_PART;
    m.part = &batch;
    send_to_peer(peer->node, &m, out);
    peer->out.credits = batch.last ? 0 : peer->out.credits - 1;
    if (batch.n_values > 0)
        node->next_batch_at = node->now + node->settings->part_ms * NSEC_PER_MS;
}

static struct peer *next_peer_with_credit(struct hashing *node)
{
    for (uint32_t i = 0; i < node->n_peers; i++) {
        node->last_served_peer = (node->last_served_peer + 1) % node->n_peers;
        if (node->peers[node->last_served_peer].out.credits > 0)
            return &node->peers[node->last_served_peer];
    }
    return NULL;
}

/* Starts the incoming streams, and sends batches in turn to the peers that have requested more. */
void handoff_advance(struct hashing *node, struct out *out)
{
    struct peer *peer;
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (!node->peers[i].in.done && node->peers[i].in.id == 0)
            start_incoming_stream(node, &node->peers[i], out);
    for (int i = 0; i < BATCHES_PER_STEP && node->now >= node->next_batch_at &&
                    (peer = next_peer_with_credit(node));
         i++)
        if (node->ring.migrating)
            send_batch(node, peer, out);
        else
            peer->out.credits = 0;
}

nsec handoff_deadline(const struct hashing *node)
{
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (node->peers[i].out.credits > 0)
            return node->next_batch_at > node->now ? node->next_batch_at : node->now;
    return NSEC_NEVER;
}

/* Requests one key ahead of the bulk transfer, because a request is waiting for it. The response
 * also proves that the previous owner has adopted the new ring. */
void handoff_fetch_key(struct hashing *node, struct bytes key, node_id from, struct out *out)
{
    Hashing__Fetch fetch = HASHING__FETCH__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    fetch.number = node->ring.version;
    fetch.key = to_protobuf_bytes(key);
    m.kind_case = HASHING__MESSAGE__KIND_FETCH;
    m.fetch = &fetch;
    send_to_peer(from, &m, out);
}

/* Returns one key to its new owner, but only if both nodes use the same ring. Otherwise, this node
 * could still accept a write that the new owner would miss. */
void handoff_handle_fetch(struct hashing *node, const Hashing__Fetch *m, node_id from,
                          struct out *out)
{
    struct bytes key = from_protobuf_bytes(m->key);
    Hashing__Found found = HASHING__FOUND__INIT;
    Hashing__Message answer = HASHING__MESSAGE__INIT;
    if (!ring_check_peer_version(node, from, m->number, out))
        return;
    const struct stored_value stored = store_find(node, key);
    found.number = m->number;
    found.key = m->key;
    found.value = stored.found ? stored_value_to_message(key, &stored, out) : NULL;
    answer.kind_case = HASHING__MESSAGE__KIND_FOUND;
    answer.found = &found;
    send_to_peer(from, &answer, out);
}
