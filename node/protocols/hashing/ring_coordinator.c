/* One node, the ring coordinator, creates each version of the ring from the other nodes' status
 * reports. While it is down, the others keep serving requests with the ring that they have. */
#include "protocols/hashing/state.h"

#include "core/old_bugs.h"

#include <string.h>

/* Returns the ring coordinator, which is the node with the lowest ID that has not been removed.
 * There is no election. */
static node_id find_coordinator(const struct hashing *node)
{
    node_id coordinator = node->self;
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (!node->peers[i].removed && node->peers[i].node < coordinator)
            coordinator = node->peers[i].node;
    return coordinator;
}

static bool starts_on_ring(const struct hashing *node)
{
    uint32_t position = 0;
    while (position < node->n_members && node->members[position] != node->self)
        position++;
    return node->settings->first == 0 || position < node->settings->first;
}

bool node_wants_on_ring(const struct hashing *node)
{
    return node->membership_overridden ? node->wants_on_ring : starts_on_ring(node);
}

static bool local_migration_is_done(const struct hashing *node)
{
    return node->ring.version > 0 && handoff_is_complete(node) &&
           !replication_pending_from_old_ring(node);
}

/* Reports this node's ring version, desired membership and migration progress. A recipient with a
 * newer ring responds with that ring. */
void status_send(struct hashing *node, node_id to, struct out *out)
{
    Hashing__Here status = HASHING__HERE__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    status.number = node->ring.version;
    status.inside = node_wants_on_ring(node);
    status.weight = node->settings->weight;
    status.through = local_migration_is_done(node);
    status.settled = !node->ring.migrating;
    m.kind_case = HASHING__MESSAGE__KIND_HERE;
    m.here = &status;
    send_to_peer(to, &m, out);
}

void status_report_to_coordinator(struct hashing *node, struct out *out)
{
    struct peer *own = peer_find_or_add(node, node->self);
    own->reported = true;
    own->wants_on_ring = node_wants_on_ring(node);
    own->weight = node->settings->weight;
    own->ring_version = node->ring.version;
    own->migrated_version = local_migration_is_done(node) ? node->ring.version : 0;
    node->ring_check_needed = true;
    if (find_coordinator(node) != node->self)
        status_send(node, find_coordinator(node), out);
}

/* Logs that this node is joining or leaving the ring, and reports it to the ring coordinator. */
void node_set_wants_on_ring(struct hashing *node, bool on_ring, struct out *out)
{
    Hashing__Record r = HASHING__RECORD__INIT;
    Hashing__Wish w = HASHING__WISH__INIT;
    node->membership_overridden = true;
    node->wants_on_ring = on_ring;
    w.inside = on_ring;
    r.wish = &w;
    store_append_record(node, &r, false, out);
    status_report_to_coordinator(node, out);
}

/* Records a peer's status, and sends it the ring if it has missed a new version or the end of a
 * migration. */
void status_receive(struct hashing *node, const Hashing__Here *m, node_id from, struct out *out)
{
    struct peer *peer = peer_find_or_add(node, from);
    if (!peer || m->weight == 0 || m->weight > WEIGHT_MAX)
        return;
    peer->reported = true;
    peer->wants_on_ring = m->inside;
    peer->weight = m->weight;
    if (ring_check_peer_version(node, from, m->number, out) && !m->settled && !node->ring.migrating)
        ring_send(node, from, out);
    if (m->through)
        peer->migrated_version = m->number;
    node->ring_check_needed = true;
}

/* --- Changing the ring --- */

/* Returns whether every remaining node of both rings has adopted the new ring and received its
 * keys. If there are orphans, any node may hold them, so every node is involved. */
static bool cluster_migration_is_done(const struct hashing *node)
{
    for (uint32_t i = 0; i < node->n_peers; i++) {
        const struct peer *peer = &node->peers[i];
        bool involved = node->ring.previous.n_removed > 0 ||
                        layout_contains(&node->ring.current, peer->node) ||
                        layout_contains(&node->ring.previous, peer->node);
        if (involved && !peer->removed && peer->migrated_version != node->ring.version)
            return false;
    }
    return true;
}

/* Names the removed receivers at the end of a migration, so that no node drops their keys. */
static void list_removed_receivers(const struct hashing *node, Hashing__Layout *into,
                                   uint32_t *removed)
{
    if (replays_bug(node->edition, BUG_DELETES_LAST_COPY))
        return;
    into->removed = removed;
    into->n_removed = 0;
    for (size_t i = 0; i < into->n_nodes; i++)
        if (peer_is_removed(node, into->nodes[i]))
            removed[into->n_removed++] = into->nodes[i];
}

/* Builds the ring layout that the settings and the nodes' status reports call for. A node that has
 * not reported yet keeps its current membership and weight. */
static void build_desired_layout(const struct hashing *node, Hashing__Layout *into, uint32_t *nodes,
                                 uint32_t *weights)
{
    const struct ring_layout *current = &node->ring.current;
    into->way = node->settings->way;
    into->points = node->settings->points;
    into->copies = node->settings->copies;
    into->load = node->settings->load;
    into->first = node->ring.version ? current->first : node->members[0];
    into->nodes = nodes;
    into->weights = weights;
    for (uint32_t i = 0; i < node->n_peers; i++) {
        const struct peer *peer = &node->peers[i];
        uint32_t weight = peer->weight;
        for (uint32_t k = 0; !peer->reported && k < current->n; k++)
            weight = current->nodes[k] == peer->node ? current->weights[k] : weight;
        if (peer->removed || peer->node < into->first ||
            (peer->reported ? !peer->wants_on_ring : weight == 0))
            continue;
        uint32_t at = (uint32_t)into->n_nodes++;
        for (; at > 0 && nodes[at - 1] > peer->node; at--) {
            nodes[at] = nodes[at - 1];
            weights[at] = weights[at - 1];
        }
        nodes[at] = peer->node;
        weights[at] = weight;
    }
    into->n_weights = into->n_nodes;
}

static bool layout_differs(const struct ring_layout *current, const Hashing__Layout *m)
{
    return m->way != current->algorithm || m->points != current->virtual_nodes ||
           m->copies != current->replicas || m->load != current->load || m->n_nodes != current->n ||
           memcmp(m->nodes, current->nodes, current->n * sizeof *m->nodes) != 0 ||
           memcmp(m->weights, current->weights, current->n * sizeof *m->weights) != 0;
}

/* Returns whether every remaining node has reported, and none of them has a newer ring. */
static bool all_peers_reported(const struct hashing *node)
{
    for (uint32_t i = 0; i < node->n_peers; i++) {
        const struct peer *peer = &node->peers[i];
        bool ahead = node->edition >= 5 && peer->ring_version > node->ring.version;
        if (!peer->removed && (!peer->reported || ahead))
            return false;
    }
    return true;
}

/* Returns whether there is a ring, and none of its nodes has been removed. */
static bool ring_is_intact(const struct hashing *node)
{
    return node->ring.version > 0 && !layout_has_removed_node(node, &node->ring.current);
}

static void announce_ring(struct hashing *node, const Hashing__Ring *ring, struct out *out)
{
    (void)ring_handle_announcement(node, ring, out);
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (!node->peers[i].removed && node->peers[i].node != node->self)
            ring_send(node, node->peers[i].node, out);
    status_report_to_coordinator(node, out);
}

/* Ends the current migration, or starts a new one if the desired layout has changed. Only one
 * migration runs at a time, so a key is always at its current or its previous owners. A
 * coordinator's first ring waits for a report from every member, because its predecessor may have
 * announced a ring that it has not seen. */
void coordinator_update_ring(struct hashing *node, struct out *out)
{
    Hashing__Ring ring;
    Hashing__Layout layout = HASHING__LAYOUT__INIT;
    uint32_t nodes[NODES_MAX], weights[NODES_MAX], removed[NODES_MAX];
    bool is_first = node->ring.version == 0 || ring_needs_takeover(node);
    if (find_coordinator(node) != node->self || (is_first && !all_peers_reported(node)))
        return;
    (void)ring_to_message(&node->ring, &ring, out);
    if (node->ring.migrating) {
        ring.before = NULL;
        list_removed_receivers(node, ring.now, removed);
        if (cluster_migration_is_done(node))
            announce_ring(node, &ring, out);
        return;
    }
    build_desired_layout(node, &layout, nodes, weights);
    /* A ring cannot be empty, so the coordinator joins if no other node can take over the keys. */
    if (node->edition >= 5 && layout.n_nodes == 0 && !ring_is_intact(node) &&
        !node_wants_on_ring(node))
        node_set_wants_on_ring(node, true, out);
    if (layout.n_nodes == 0 || (!is_first && !layout_differs(&node->ring.current, &layout)))
        return;
    ring.before = ring.now;
    ring.now = &layout;
    ring.number++;
    ring.keeper = node->self;
    announce_ring(node, &ring, out);
}

/* --- Retries --- */

bool ring_change_is_pending(const struct hashing *node)
{
    return node->ring.version == 0 || node->ring.migrating || ring_needs_takeover(node) ||
           layout_contains(&node->ring.current, node->self) != node_wants_on_ring(node);
}

void ring_change_retry(struct hashing *node, struct out *out)
{
    if (!ring_change_is_pending(node))
        return;
    status_report_to_coordinator(node, out);
    for (uint32_t i = 0; find_coordinator(node) == node->self && i < node->n_peers; i++)
        if (!node->peers[i].removed && node->peers[i].node != node->self &&
            node->peers[i].migrated_version != node->ring.version)
            ring_send(node, node->peers[i].node, out);
}
