/* Executes requests at a key's owner. During a migration, a request may have to wait for the key's
 * previous owners. */
#include "protocols/hashing/state.h"

#include "base/check.h"

/* Responds to the forwarding node once this node's log is durable. */
static void send_response(struct owner_request *request, Hashing__Answer *response,
                          struct hashing *node, struct out *out)
{
    Hashing__Message m = HASHING__MESSAGE__INIT;
    response->number = node->ring.version;
    response->call = request->number;
    response->from = request->fetched_from;
    m.kind_case = HASHING__MESSAGE__KIND_ANSWER;
    m.answer = response;
    send_to_peer(request->from, &m, out);
}

/* Responds with an outcome and no value. It always returns true, meaning that the request has been
 * answered. */
static bool respond_with_outcome(struct owner_request *request, Hashing__Outcome outcome,
                                 node_id unresponsive, struct hashing *node, struct out *out)
{
    Hashing__Answer response = HASHING__ANSWER__INIT;
    response.outcome = outcome;
    response.silent = unresponsive;
    response.absent = request->verb == HASHING__VERB__DEL && !request->existed;
    send_response(request, &response, node, out);
    return true;
}

/* Returns a previous owner that must respond first, or NODE_NONE. GET and DEL need the key's latest
 * value. A write also waits until all previous owners have adopted the new ring, because they could
 * otherwise serve stale reads. */
static node_id blocking_previous_owner(const struct hashing *node,
                                       const struct owner_request *request,
                                       struct hashed_key placed)
{
    const struct preference_list previous = previous_owners(node, placed);
    /* No ring says which nodes hold an orphan, so its value is known only once all have sent. */
    if (request->verb != HASHING__VERB__SET && node->ring.migrating &&
        layout_orphans_key(&node->ring.previous, placed))
        return handoff_find_unfinished_source(node);
    if (request->verb != HASHING__VERB__SET && !request->fetch_answered &&
        !handoff_key_has_arrived(node, request->key, placed))
        return previous.nodes[request->fetch_attempts % previous.n];
    bool writes = request->verb != HASHING__VERB__GET && !node->ring_before_data;
    return writes ? ring_find_outdated_owner(node, placed) : NODE_NONE;
}

static void fetch_if_due(struct hashing *node, struct owner_request *request, node_id from,
                         struct out *out)
{
    if (request->fetch_sent_at > 0 &&
        node->now < request->fetch_sent_at + node->settings->again_ms * NSEC_PER_MS)
        return;
    handoff_fetch_key(node, request->key, from, out);
    request->fetch_sent_at = node->now + 1;
    request->fetch_attempts++;
}

/* Answers a read from the local store. The caller has checked that the key is not still in
 * transit. */
static bool respond_to_read(struct hashing *node, struct owner_request *request, struct out *out)
{
    const struct stored_value stored = store_find(node, request->key);
    Hashing__Answer response = HASHING__ANSWER__INIT;
    response.absent = !stored.found || stored.flags & STORED_TOMBSTONE;
    response.value = to_protobuf_bytes(response.absent ? bytes_of(NULL, 0) : stored.value);
    send_response(request, &response, node, out);
    return true;
}

/* Applies a write, and returns false if it must still wait for the other replicas. The ring version
 * forms the upper half of the value's version, so a migrating value cannot overwrite a newer
 * write. */
static bool apply_write_request(struct hashing *node, struct owner_request *request,
                                const struct preference_list *current, struct out *out)
{
    const struct stored_value stored = store_find(node, request->key);
    uint64_t ring_base = (uint64_t)node->ring.version << 32;
    Hashing__Value v = HASHING__VALUE__INIT, *value = &v;
    request->existed = stored.found && !(stored.flags & STORED_TOMBSTONE);
    if (request->verb == HASHING__VERB__DEL && !request->existed) {
        /* There is nothing to delete, but if an earlier deletion is still replicating, wait for it
         * before responding. */
        request->written_version = stored.flags & STORED_REPLICATING ? stored.version : 0;
        return !request->written_version &&
               respond_with_outcome(request, HASHING__OUTCOME__DONE, NODE_NONE, node, out);
    }
    v.key = to_protobuf_bytes(request->key);
    v.value = to_protobuf_bytes(request->value);
    v.version = (node->max_version > ring_base ? node->max_version : ring_base) + 1;
    v.deleted = request->verb == HASHING__VERB__DEL;
    if (store_put(node, &value, 1, current->n > 1, HASHING__WHY__WRITTEN, NODE_NONE, out) < 0)
        return respond_with_outcome(request, HASHING__OUTCOME__FULL, NODE_NONE, node, out);
    if (current->n == 1)
        return respond_with_outcome(request, HASHING__OUTCOME__DONE, NODE_NONE, node, out);
    replication_start(node, request->key, v.version);
    request->written_version = v.version;
    return false;
}

/* Returns true if the request was answered, or false if it must wait. A node serves only the keys
 * that it owns in its current ring. A write succeeds only when every replica has it, because any
 * replica may serve the next read. */
static bool try_serve_request(struct hashing *node, struct owner_request *request, struct out *out)
{
    struct hashed_key placed = placement_hash_key(request->key);
    const struct preference_list current = current_owners(node, placed);
    if (request->written_version) {
        node_id lagging =
            replication_find_lagging_node(node, request->key, request->written_version);
        if (lagging && node->now < request->deadline)
            return false;
        return respond_with_outcome(request,
                                    lagging ? HASHING__OUTCOME__PERHAPS : HASHING__OUTCOME__DONE,
                                    lagging, node, out);
    }
    if (request->verb == HASHING__VERB__GET ? !owners_contain(&current, node->self)
                                            : current.n == 0 || current.nodes[0] != node->self)
        return respond_with_outcome(request, HASHING__OUTCOME__ELSEWHERE, NODE_NONE, node, out);
    node_id blocker = blocking_previous_owner(node, request, placed);
    if (blocker) {
        if (node->now >= request->deadline)
            return respond_with_outcome(request, HASHING__OUTCOME__NOT_NOW, blocker, node, out);
        fetch_if_due(node, request, blocker, out);
        return false;
    }
    return request->verb == HASHING__VERB__GET ? respond_to_read(node, request, out)
                                               : apply_write_request(node, request, &current, out);
}

/* Returns true if no earlier request for the same key is waiting. This keeps a key's requests in
 * arrival order. */
static bool is_oldest_for_key(const struct hashing *node, const struct owner_request *request)
{
    const struct owner_request *other = node->deferred;
    while (other && other != request && !bytes_equal(other->key, request->key))
        other = other->next;
    return !other || other == request;
}

/* Runs or defers a forwarded request. A request that was routed with another ring version is
 * rejected, because the two nodes may disagree about the owner. */
void owner_handle_request(struct hashing *node, const Hashing__Ask *m, node_id from,
                          struct out *out)
{
    struct owner_request request = {.from = from,
                                    .number = m->call,
                                    .verb = m->verb,
                                    .key = from_protobuf_bytes(m->key),
                                    .value = from_protobuf_bytes(m->value),
                                    .deadline =
                                        node->now + node->settings->timeout_ms * NSEC_PER_MS / 2};
    if (m->key.len > KEY_MAX || m->value.len > VALUE_MAX ||
        (unsigned)m->verb > HASHING__VERB__DEL) {
        out_violation(out, from, "a malformed request", bytes_of(NULL, 0));
        return;
    }
    if (!ring_check_peer_version(node, from, m->number, out)) {
        (void)respond_with_outcome(&request, HASHING__OUTCOME__ELSEWHERE, NODE_NONE, node, out);
        return;
    }
    if (is_oldest_for_key(node, &request) && try_serve_request(node, &request, out))
        return;
    struct owner_request *deferred = hashing_alloc(node, sizeof *deferred),
                         **last = &node->deferred;
    *deferred = request;
    deferred->key = memory_keep(node->memory, request.key);
    deferred->value = memory_keep(node->memory, request.value);
    while (*last)
        last = &(*last)->next;
    *last = deferred;
}

/* Stores a fetched key and unblocks its requests, even if the key does not exist. A response that
 * arrives after the migration is ignored, because it could resurrect a deleted key. */
void owner_handle_fetched_key(struct hashing *node, const Hashing__Found *m, node_id from,
                              struct out *out)
{
    Hashing__Value *v = m->value;
    if (!ring_check_peer_version(node, from, m->number, out) || !node->ring.migrating)
        return;
    if (v && (v->key.len > KEY_MAX || v->value.len > VALUE_MAX)) {
        out_violation(out, from, "a malformed value", bytes_of(NULL, 0));
        return;
    }
    /* If this node already owned the key, the value counts as replicated rather than moved. */
    const struct preference_list previous =
        previous_owners(node, placement_hash_key(from_protobuf_bytes(m->key)));
    Hashing__Why why =
        owners_contain(&previous, node->self) ? HASHING__WHY__COPIED : HASHING__WHY__MOVED;
    if (v && store_put(node, &v, 1, false, why, from, out) < 0)
        return;
    for (struct owner_request *request = node->deferred; request; request = request->next)
        if (bytes_equal(request->key, from_protobuf_bytes(m->key)) && !request->fetch_answered) {
            request->fetch_answered = true;
            request->fetched_from = from;
        }
}

void owner_retry_deferred(struct hashing *node, struct out *out)
{
    for (struct owner_request **at = &node->deferred; *at && out_has_room(out);) {
        struct owner_request *request = *at;
        if (!is_oldest_for_key(node, request) || !try_serve_request(node, request, out)) {
            at = &request->next;
            continue;
        }
        *at = request->next;
        memory_drop(node->memory, &request->key);
        memory_drop(node->memory, &request->value);
        memory_free(node->memory, request);
    }
}
