/* The ring that this node uses, and the lookup of a key's owners. Every message carries a ring
 * version, so nodes notice when one of them is out of date. */
#include "protocols/hashing/state.h"

#include "base/check.h"

#include <stdio.h>
#include <string.h>

enum { NAME_SIZE = 16, LOAD_MIN = 100 };

/* Returns a peer's entry, adding it if necessary. Returns NULL if the peer table is full. */
struct peer *peer_find_or_add(struct hashing *node, node_id id)
{
    uint32_t i = 0;
    while (i < node->n_peers && node->peers[i].node != id)
        i++;
    if (i == NODES_MAX)
        return NULL;
    if (i == node->n_peers) {
        node->peers[i] = (struct peer){.node = id, .in = {.done = true}};
        node->n_peers++;
    }
    return &node->peers[i];
}

/* --- Layouts --- */

/* Places each node's virtual nodes by hashing its name, so adding one node does not move the
 * others. Names are numbered from the cluster's first node, which gives side-by-side clusters the
 * same ring. */
static bool build_placement(struct hashing *node, struct ring_layout *layout)
{
    struct placement_node nodes[NODES_MAX];
    char names[NODES_MAX][NAME_SIZE];
    for (uint32_t i = 0; i < layout->n; i++) {
        (void)snprintf(names[i], NAME_SIZE, "n%u", layout->nodes[i] - layout->first + 1);
        nodes[i] = (struct placement_node){bytes_str(names[i]), layout->weights[i]};
    }
    const struct placement_rule rule = {
        .way = node->modulo ? PLACEMENT_REMAINDER : (enum placement_algorithm)layout->algorithm,
        .points = node->one_point ? 1 : layout->virtual_nodes,
        .percent = layout->load,
        .nodes = nodes,
        .n = layout->n};
    return placement_build(&layout->placement, &rule, node->memory);
}

static void copy_removed_nodes(struct ring_layout *into, const uint32_t *removed, size_t n)
{
    into->n_removed = (uint32_t)(n < NODES_MAX ? n : NODES_MAX);
    for (uint32_t i = 0; i < into->n_removed; i++)
        into->removed[i] = removed[i];
}

static bool layout_from_message(struct hashing *node, const Hashing__Layout *m,
                                struct ring_layout *into)
{
    *into = (struct ring_layout){.algorithm = m->way,
                                 .virtual_nodes = m->points,
                                 .replicas = m->copies,
                                 .load = m->load,
                                 .first = m->first,
                                 .n = (uint32_t)m->n_nodes};
    if ((unsigned)m->way >= PLACEMENT_WAYS || m->points == 0 || m->points > VIRTUAL_NODES_MAX ||
        m->copies == 0 || m->copies > REPLICAS_MAX || m->load < LOAD_MIN || m->n_nodes == 0 ||
        m->n_nodes > NODES_MAX || m->n_weights != m->n_nodes)
        return false;
    for (uint32_t i = 0; i < into->n; i++) {
        into->nodes[i] = m->nodes[i];
        into->weights[i] = m->weights[i];
        if (m->nodes[i] < m->first || (i > 0 && m->nodes[i] <= m->nodes[i - 1]) ||
            m->weights[i] == 0 || m->weights[i] > WEIGHT_MAX)
            return false;
    }
    copy_removed_nodes(into, m->removed, m->n_removed);
    return build_placement(node, into);
}

static Hashing__Layout *layout_to_message(const struct ring_layout *layout, struct out *out)
{
    Hashing__Layout *m = step_alloc(out, sizeof *m);
    hashing__layout__init(m);
    m->way = layout->algorithm;
    m->points = layout->virtual_nodes;
    m->copies = layout->replicas;
    m->load = layout->load;
    m->first = layout->first;
    m->n_nodes = m->n_weights = layout->n;
    m->nodes = (uint32_t *)(uintptr_t)layout->nodes;
    m->weights = (uint32_t *)(uintptr_t)layout->weights;
    m->n_removed = layout->n_removed;
    m->removed = (uint32_t *)(uintptr_t)layout->removed;
    return m;
}

bool layout_contains(const struct ring_layout *layout, node_id id)
{
    for (uint32_t i = 0; i < layout->n; i++)
        if (layout->nodes[i] == id)
            return true;
    return false;
}

/* Returns the key's preference list. On a ring, these are the first distinct nodes clockwise from
 * the key's hash. */
struct preference_list layout_owners(const struct ring_layout *layout, struct hashed_key key)
{
    struct preference_list owners;
    uint32_t indexes[REPLICAS_MAX];
    owners.n = placement_find(&layout->placement, key, layout->replicas, indexes);
    for (uint32_t i = 0; i < owners.n; i++)
        owners.nodes[i] = layout->nodes[indexes[i]];
    return owners;
}

/* Returns whether all of the key's owners were removed during the migration to this layout. */
bool layout_orphans_key(const struct ring_layout *layout, struct hashed_key key)
{
    if (layout->n_removed == 0)
        return false;
    const struct preference_list owners = layout_owners(layout, key);
    uint32_t removed = 0;
    for (uint32_t i = 0; i < layout->n_removed; i++)
        removed += owners_contain(&owners, layout->removed[i]);
    return removed >= owners.n;
}

struct preference_list current_owners(const struct hashing *node, struct hashed_key key)
{
    return node->ring.version ? layout_owners(&node->ring.current, key)
                              : (struct preference_list){.n = 0};
}

bool peer_is_removed(const struct hashing *node, node_id id)
{
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (node->peers[i].node == id)
            return node->peers[i].removed;
    return false;
}

bool layout_has_removed_node(const struct hashing *node, const struct ring_layout *layout)
{
    for (uint32_t i = 0; i < layout->n; i++)
        if (peer_is_removed(node, layout->nodes[i]))
            return true;
    return false;
}

/* Returns the key's owners in the previous ring, except removed nodes. The list is empty unless a
 * migration is in progress. */
struct preference_list previous_owners(const struct hashing *node, struct hashed_key key)
{
    struct preference_list remaining = {.n = 0};
    if (!node->ring.migrating)
        return remaining;
    const struct preference_list all = layout_owners(&node->ring.previous, key);
    for (uint32_t i = 0; i < all.n; i++)
        if (!peer_is_removed(node, all.nodes[i]))
            remaining.nodes[remaining.n++] = all.nodes[i];
    return remaining;
}

bool owners_contain(const struct preference_list *owners, node_id id)
{
    for (uint32_t i = 0; i < owners->n; i++)
        if (owners->nodes[i] == id)
            return true;
    return false;
}

/* --- Ring versions --- */

/* Converts the ring to a message. Returns false if there is no ring yet. */
bool ring_to_message(const struct ring *r, Hashing__Ring *into, struct out *out)
{
    hashing__ring__init(into);
    into->number = r->version;
    into->keeper = r->coordinator;
    into->now = r->version ? layout_to_message(&r->current, out) : NULL;
    into->before = r->migrating ? layout_to_message(&r->previous, out) : NULL;
    return r->version > 0;
}

static void free_layouts(struct hashing *node, struct ring *r)
{
    placement_free(&r->current.placement, node->memory);
    placement_free(&r->previous.placement, node->memory);
}

static bool ring_from_message(struct hashing *node, const Hashing__Ring *m, struct ring *into)
{
    *into = (struct ring){
        .version = m->number, .coordinator = m->keeper, .migrating = m->before != NULL};
    if (m->number > 0 && m->now && layout_from_message(node, m->now, &into->current) &&
        (!m->before || layout_from_message(node, m->before, &into->previous)))
        return true;
    free_layouts(node, into);
    return false;
}

static void add_layout_peers(struct hashing *node, const struct ring_layout *layout)
{
    for (uint32_t i = 0; i < layout->n; i++)
        (void)peer_find_or_add(node, layout->nodes[i]);
    for (uint32_t i = 0; i < layout->n_removed; i++)
        ring_mark_removed(node, layout->removed[i]);
}

static void persist_ring(struct hashing *node, struct out *out)
{
    Hashing__Record r = HASHING__RECORD__INIT;
    Hashing__Ring ring;
    (void)ring_to_message(&node->ring, &ring, out);
    r.ring = &ring;
    store_append_record(node, &r, false, out);
}

/* Drops the keys that now belong to other nodes. This is safe only after the coordinator has
 * confirmed that every new owner has its keys or is among the `removed` nodes. */
static void finish_migration(struct hashing *node, const uint32_t *removed, size_t n_removed,
                             struct out *out)
{
    Hashing__Settled event = HASHING__SETTLED__INIT;
    copy_removed_nodes(&node->ring.current, removed, n_removed);
    store_drop_unowned_keys(node, &node->ring.current, out);
    node->ring.migrating = false;
    placement_free(&node->ring.previous.placement, node->memory);
    /* The tombstones are gone, so a batch that is still on its way could restore a deleted key. */
    if (node->edition >= 5)
        handoff_reset_incoming(node);
    persist_ring(node, out);
    event.number = node->ring.version;
    event.keys = node->n_live_keys;
    out_trace_held(out, &event.base);
}

/* Switches to a newer ring and prepares to pull this node's new keys. The ring is logged, so a
 * restarted node cannot serve keys that it has given up. A new ring implies that the previous
 * migration is complete. */
static void adopt_ring(struct hashing *node, struct ring *r, struct out *out)
{
    bool was_on_ring = node->ring.version && layout_contains(&node->ring.current, node->self);
    const struct ring_layout *settled = r->migrating ? &r->previous : &r->current;
    if (node->ring.migrating)
        finish_migration(node, settled->removed, settled->n_removed, out);
    store_drop_unowned_keys(node, settled, out);
    free_layouts(node, &node->ring);
    node->ring = *r;
    add_layout_peers(node, &node->ring.current);
    add_layout_peers(node, &node->ring.previous);
    for (uint32_t i = 0; i < node->n_peers; i++)
        node->peers[i].out = (struct handoff_stream){.id = 0};
    persist_ring(node, out);
    emit_ring_adopted(node, was_on_ring, out);
    store_revive_stale_keys(node, out);
    handoff_reset_incoming(node);
    replication_restart_all(node);
}

/* Adopts a newer ring and ignores an older one. If the message repeats the current ring but omits
 * the previous layout, the migration has ended. Returns false if the message is malformed. */
bool ring_handle_announcement(struct hashing *node, const Hashing__Ring *m, struct out *out)
{
    struct ring r;
    bool same = m->number == node->ring.version && m->keeper == node->ring.coordinator;
    if (same && node->ring.migrating && m->now && !m->before)
        finish_migration(node, m->now->removed, m->now->n_removed, out);
    if (m->number < node->ring.version ||
        (m->number == node->ring.version && m->keeper <= node->ring.coordinator))
        return true;
    if (!ring_from_message(node, m, &r))
        return false;
    adopt_ring(node, &r, out);
    return true;
}

void ring_recover(struct hashing *node, const Hashing__Ring *m, struct out *out)
{
    struct ring r;
    CHECK(ring_from_message(node, m, &r)); /* This node validated the ring before logging it. */
    store_drop_unowned_keys(node, r.migrating ? &r.previous : &r.current, out);
    free_layouts(node, &node->ring);
    node->ring = r;
    add_layout_peers(node, &node->ring.current);
    add_layout_peers(node, &node->ring.previous);
}

/* Sends the current ring. During a migration it includes the previous layout, which tells new
 * owners where to find their keys. */
void ring_send(struct hashing *node, node_id to, struct out *out)
{
    Hashing__Message m = HASHING__MESSAGE__INIT;
    Hashing__Ring ring;
    if (!ring_to_message(&node->ring, &ring, out))
        return;
    m.kind_case = HASHING__MESSAGE__KIND_RING;
    m.ring = &ring;
    send_to_peer(to, &m, out);
}

/* Returns whether the peer uses this node's ring version. If not, this starts bringing the outdated
 * node up to date. */
bool ring_check_peer_version(struct hashing *node, node_id from, uint32_t version, struct out *out)
{
    struct peer *peer = peer_find_or_add(node, from);
    if (peer && version > peer->ring_version)
        peer->ring_version = version;
    if (version < node->ring.version) {
        ring_send(node, from, out);
        /* Request the keys again, because a peer with an older ring ignores Pull messages. */
        handoff_mark_stream_for_restart(node, from);
    } else if (version > node->ring.version) {
        status_send(node, from, out);
    }
    return peer && version > 0 && version == node->ring.version;
}

/* Returns a previous owner of the key that is not known to have adopted the current ring, or
 * NODE_NONE. */
node_id ring_find_outdated_owner(const struct hashing *node, struct hashed_key key)
{
    const struct preference_list previous = previous_owners(node, key);
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (node->peers[i].ring_version < node->ring.version && node->peers[i].node != node->self &&
            owners_contain(&previous, node->peers[i].node))
            return node->peers[i].node;
    return NODE_NONE;
}

/* Returns whether the coordinator that created the current ring has been removed. */
bool ring_needs_takeover(const struct hashing *node)
{
    return node->edition >= 5 && peer_is_removed(node, node->ring.coordinator);
}

/* Stops waiting for a permanently removed node. Other replicas hand off its keys, and any key that
 * had no other replica is lost. */
void ring_mark_removed(struct hashing *node, node_id id)
{
    struct peer *peer = peer_find_or_add(node, id);
    if (!peer || peer->removed || id == node->self)
        return;
    peer->removed = true;
    /* The removed node may have passed on a newer ring since the peers last reported. */
    for (uint32_t i = 0; ring_needs_takeover(node) && i < node->n_peers; i++)
        node->peers[i].reported = false;
    node->ring_check_needed = true;
    if (node->ring.migrating)
        handoff_reset_incoming(node);
}
