/* The primary owner sends each write to the key's other replicas until all have acknowledged it. It
 * keeps trying after the client's request has timed out, and after a restart. */
#include "protocols/hashing/state.h"

#include "base/check.h"

void replication_start(struct hashing *node, struct bytes key, uint64_t version)
{
    struct pending_replication *pending = hashing_alloc(node, sizeof *pending);
    *pending = (struct pending_replication){
        .next = node->replicating, .key = memory_keep(node->memory, key), .version = version};
    node->replicating = pending;
}

/* Returns a node that could still serve the old value, or NODE_NONE. This is either a replica that
 * has not acknowledged the write or a previous owner that still uses the old ring. */
static node_id first_lagging_node(const struct hashing *node,
                                  const struct pending_replication *pending,
                                  struct hashed_key placed)
{
    const struct preference_list current = current_owners(node, placed);
    for (uint32_t i = 0; i < current.n; i++)
        if (current.nodes[i] != node->self &&
            !owners_contain(&pending->acknowledged, current.nodes[i]))
            return current.nodes[i];
    return ring_find_outdated_owner(node, placed);
}

/* Returns a node that this write is waiting for, or NODE_NONE if it is fully replicated. */
node_id replication_find_lagging_node(const struct hashing *node, struct bytes key,
                                      uint64_t version)
{
    const struct pending_replication *pending = node->replicating;
    while (pending && (pending->version != version || !bytes_equal(pending->key, key)))
        pending = pending->next;
    return pending ? first_lagging_node(node, pending, placement_hash_key(key)) : NODE_NONE;
}

/* Restarts the replication of all pending writes, because a new ring may assign them to different
 * replicas. */
void replication_restart_all(struct hashing *node)
{
    for (struct pending_replication *pending = node->replicating; pending;
         pending = pending->next) {
        pending->acknowledged.n = 0;
        pending->sent_at = 0;
    }
}

/* Such a write can finish only under the next ring, so it must not hold up this migration. */
static bool awaits_only_removed_nodes(const struct hashing *node,
                                      const struct pending_replication *pending)
{
    struct hashed_key placed = placement_hash_key(pending->key);
    const struct preference_list current = current_owners(node, placed);
    bool awaits = false;
    for (uint32_t i = 0; i < current.n; i++) {
        if (current.nodes[i] == node->self ||
            owners_contain(&pending->acknowledged, current.nodes[i]))
            continue;
        if (!peer_is_removed(node, current.nodes[i]))
            return false;
        awaits = true;
    }
    return awaits && !ring_find_outdated_owner(node, placed);
}

bool replication_pending_from_old_ring(const struct hashing *node)
{
    for (const struct pending_replication *pending = node->replicating; pending;
         pending = pending->next)
        if (pending->version >> 32 < node->ring.version &&
            !(node->edition >= 5 && awaits_only_removed_nodes(node, pending)))
            return true;
    return false;
}

/* Stores a replicated write and acknowledges it once it is durable. A write sent under another ring
 * version is ignored, and the sender retries it. */
void replication_handle_store(struct hashing *node, const Hashing__Store *m, node_id from,
                              struct out *out)
{
    Hashing__Stored stored = HASHING__STORED__INIT;
    Hashing__Message answer = HASHING__MESSAGE__INIT;
    Hashing__Value *v = m->value;
    if (!v || v->key.len > KEY_MAX || v->value.len > VALUE_MAX) {
        out_violation(out, from, "a malformed value", bytes_of(NULL, 0));
        return;
    }
    if (!ring_check_peer_version(node, from, m->number, out) ||
        store_put(node, &v, 1, false, HASHING__WHY__COPIED, from, out) < 0)
        return;
    stored.number = m->number;
    stored.key = v->key;
    stored.version = v->version;
    answer.kind_case = HASHING__MESSAGE__KIND_STORED;
    answer.stored = &stored;
    send_to_peer(from, &answer, out);
}

/* Counts an acknowledgment under the current ring. It also covers earlier versions of the same
 * key. */
void replication_handle_ack(struct hashing *node, const Hashing__Stored *m, node_id from)
{
    for (struct pending_replication *pending = node->replicating;
         m->number == node->ring.version && pending; pending = pending->next)
        if (m->version >= pending->version &&
            bytes_equal(pending->key, from_protobuf_bytes(m->key)) &&
            !owners_contain(&pending->acknowledged, from) && pending->acknowledged.n < REPLICAS_MAX)
            pending->acknowledged.nodes[pending->acknowledged.n++] = from;
}

/* Sends the key's latest value to the replicas that have not acknowledged it, at most once per
 * retry interval. */
static void send_to_lagging_replicas(struct hashing *node, struct pending_replication *pending,
                                     const struct stored_value *stored, struct out *out)
{
    const struct preference_list current = current_owners(node, stored->placed);
    node_id behind = ring_find_outdated_owner(node, stored->placed);
    Hashing__Store store = HASHING__STORE__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    if (pending->sent_at > 0 &&
        node->now < pending->sent_at + node->settings->again_ms * NSEC_PER_MS)
        return;
    m.kind_case = HASHING__MESSAGE__KIND_STORE;
    m.store = &store;
    store.number = node->ring.version;
    store.value = stored_value_to_message(pending->key, stored, out);
    for (uint32_t i = 0; i < current.n; i++)
        if (current.nodes[i] != node->self &&
            !owners_contain(&pending->acknowledged, current.nodes[i]))
            send_to_peer(current.nodes[i], &m, out);
    if (behind)
        handoff_fetch_key(node, pending->key, behind, out);
    pending->sent_at = node->now + 1;
}

/* Resends the writes that some replica still lacks, and stops tracking the others. */
void replication_advance(struct hashing *node, struct out *out)
{
    for (struct pending_replication **at = &node->replicating; *at && out_has_room(out);) {
        struct pending_replication *pending = *at;
        const struct stored_value stored = store_find(node, pending->key);
        if (stored.found && first_lagging_node(node, pending, stored.placed)) {
            send_to_lagging_replicas(node, pending, &stored, out);
            at = &pending->next;
            continue;
        }
        if (stored.found)
            store_mark_replicated(node, pending->key, pending->version, out);
        *at = pending->next;
        memory_drop(node->memory, &pending->key);
        memory_free(node->memory, pending);
    }
}
