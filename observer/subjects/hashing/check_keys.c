/* Checks which keys move during rebalancing, and where they are stored afterward. */
#include "subjects/hashing/check_internal.h"

#include "base/must.h"

#include <math.h>
#include <string.h>

enum { KEYS_FEW = 200, POINTS_FEW = 8 };
/* The time allowed for a write to reach all replicas. */
static const uint64_t grace_ns = 2 * NS_PER_S;
/* How far a node's load may exceed the mean, in standard deviations. */
static const double load_tolerance = 6;

nodes hashing_node_bit(const struct hashing_check *c, uint32_t node)
{
    uint32_t place = node - c->stores[c->nodes[node].store].first;
    return place < HASHING_STORE_NODES ? (nodes)1 << place : 0;
}

static uint32_t count_nodes(nodes some)
{
    uint32_t n = 0;
    for (; some; some &= some - 1)
        n++;
    return n;
}

static nodes removed_nodes(const struct hashing_check *c, uint32_t store)
{
    nodes all = 0;
    for (uint32_t i = 1; i <= c->check->n && i <= HASHING_NODES_TRACKED; i++)
        if (c->nodes[i].started && c->nodes[i].store == store &&
            check_witness(c->check, i)->removed)
            all |= hashing_node_bit(c, i);
    return all;
}

/* --- Rings --- */

static nodes mask_of(const struct store_model *s, const uint32_t *ids, size_t n)
{
    nodes all = 0;
    for (size_t i = 0; i < n; i++)
        if (ids[i] - s->first < HASHING_STORE_NODES)
            all |= (nodes)1 << (ids[i] - s->first);
    return all;
}

static nodes layout_node_mask(const struct store_model *s, const Hashing__Layout *l)
{
    return l ? mask_of(s, l->nodes, l->n_nodes) : 0;
}

static bool has_equal_weights(const Hashing__Layout *l)
{
    for (size_t i = 1; i < l->n_weights; i++)
        if (l->weights[i] != l->weights[0])
            return false;
    return true;
}

static bool guarantees_minimal_movement(const Hashing__Layout *now, const Hashing__Layout *before)
{
    return before && !before->n_removed && now->way == before->way &&
           now->points == before->points && now->copies == before->copies &&
           (now->way == HASHING__WAY__RING || now->way == HASHING__WAY__RENDEZVOUS) &&
           has_equal_weights(now) && has_equal_weights(before) &&
           now->weights[0] == before->weights[0];
}

/* The loss belongs to the last of the owners to go down. */
static void excuse_lost_key(struct hashing_check *c, const struct store_model *s,
                            const struct loss *loss, nodes owners)
{
    uint32_t node = 0;
    for (uint32_t place = 0; place < HASHING_STORE_NODES; place++) {
        const struct witness *w =
            owners >> place & 1 ? check_witness(c->check, s->first + place) : NULL;
        if (w && (!node || w->down_at > check_witness(c->check, node)->down_at))
            node = s->first + place;
    }
    check_excuse_loss(c->check, check_find(c->check, "hashing", "lost"),
                      (struct excused_loss){loss, 1, node});
}

/* Notes the keys whose latest writes may have reached only the removed nodes of a layout. */
static void note_abandoned_migration(struct hashing_check *c, struct store_model *s,
                                     const Hashing__Layout *l)
{
    static const struct loss lost_write = {
        {"key lost its latest write", "keys lost their latest writes",
         "the new owners were removed during a migration, which left the older value"},
        "the latest write to ",
        "key"};
    nodes removed = mask_of(s, l->removed, l->n_removed);
    if (!(removed & ~s->abandoned) || (l->n_removed < l->copies && l->n_removed < l->n_nodes))
        return;
    s->abandoned |= removed;
    for (uint32_t i = 1; i < s->names.n && i < s->keys_cap; i++) {
        struct key_model *k = &s->keys[i];
        if (k->servers & removed)
            k->reverted = c->check->ordinal;
        if (k->writers && !(k->writers & ~removed) && (k->had & ~s->abandoned))
            excuse_lost_key(c, s, &lost_write, k->writers);
    }
}

void hashing_on_ring_change(struct hashing_check *c, uint32_t node, const Hashing__Follows *m)
{
    struct node_model *n = &c->nodes[node];
    struct store_model *s = &c->stores[n->store];
    const Hashing__Layout *now = m->ring ? m->ring->now : NULL;
    if (!now || now->n_weights != now->n_nodes || now->n_nodes == 0)
        return;
    const Hashing__Layout *before = m->ring->before;
    if (before)
        note_abandoned_migration(c, s, before);
    n->number = m->ring->number;
    n->settled = before ? n->settled : n->number;
    n->now = layout_node_mask(s, now);
    n->before = layout_node_mask(s, before);
    n->was_replicated = before && count_nodes(n->before) > 1 && before->copies > 1;
    n->same_rule = guarantees_minimal_movement(now, before);
    n->copies = now->copies < now->n_nodes ? now->copies : (uint32_t)now->n_nodes;
    n->points = now->way == HASHING__WAY__RING && has_equal_weights(now) ? now->points : 0;
}

/* --- Keys --- */

static struct key_model *find_or_add_key(struct hashing_check *c, uint32_t node,
                                         ProtobufCBinaryData key)
{
    struct store_model *s = &c->stores[c->nodes[node].store];
    uint32_t i = words_add(&s->names, bytes_of(key.data, key.len));
    if (i >= s->keys_cap) {
        uint32_t cap = 2 * i + 64;
        s->keys = must_grow(s->keys, s->keys_cap, cap, sizeof *s->keys);
        s->keys_cap = cap;
    }
    return &s->keys[i];
}

/* Checks that a key did not move needlessly. A key may move to an existing member only if a node
 * that held the key has left, or if one of its previous owners was removed before receiving it. */
static void check_minimal_movement(struct hashing_check *c, const struct entry *e,
                                   const struct key_model *k, const Hashing__Held *held)
{
    const struct node_model *n = &c->nodes[e->node];
    if (!n->same_rule || c->blind[0])
        return;
    struct finding *f = check_find(c->check, "hashing", "moves");
    f->judged++;
    nodes left = n->before & ~n->now;
    nodes other_holders = k->had & n->before & ~hashing_node_bit(c, e->node);
    bool lacks_replica = (k->had & (left | removed_nodes(c, n->store))) ||
                         (left && count_nodes(other_holders) < n->copies);
    if ((hashing_node_bit(c, e->node) & n->before) && !lacks_replica)
        finding_refute(f, &e->ordinal, 1,
                       "the key %.*s moved to n%u, although neither that node nor the key's "
                       "previous owner joined or left",
                       (int)(held->key.len < 40 ? held->key.len : 40), (const char *)held->key.data,
                       e->node);
}

/* Notes whether the user has removed every replica of the key. A previous owner that has not yet
 * dropped the key is not a replica, because it receives no writes. */
static void note_removals(struct key_model *k, nodes removed, uint32_t copies)
{
    nodes gone = k->had & removed;
    uint32_t replicas = k->copies < copies ? k->copies : copies;
    k->forfeited |= gone && (!(k->holders & ~removed) || count_nodes(gone) >= replicas);
}

static void count_if_lost(struct hashing_check *c, const struct store_model *s, struct key_model *k,
                          nodes removed)
{
    static const struct loss removed_owners = {
        {"key was lost", "keys were lost", "every owner had been removed permanently"}, "", "key"};
    if (k->counted_lost || k->deleted || (k->had & ~removed) || !(k->had || k->forfeited))
        return;
    k->counted_lost = true;
    excuse_lost_key(c, s, &removed_owners, k->had ? k->had : removed);
}

void hashing_count_lost_keys(struct hashing_check *c, uint32_t store)
{
    struct store_model *s = &c->stores[store];
    nodes removed = removed_nodes(c, store);
    for (uint32_t i = 1; i < s->names.n && i < s->keys_cap; i++)
        count_if_lost(c, s, &s->keys[i], removed);
}

void hashing_on_keys_stored(struct hashing_check *c, const struct entry *e, const Hashing__Kept *m)
{
    nodes removed = removed_nodes(c, c->nodes[e->node].store);
    for (size_t i = 0; i < m->n_held; i++) {
        struct key_model *k = find_or_add_key(c, e->node, m->held[i]->key);
        if (m->why == HASHING__WHY__WRITTEN) {
            count_if_lost(c, &c->stores[c->nodes[e->node].store], k, removed);
            note_removals(k, removed, c->nodes[e->node].copies);
            k->rewritten = k->forfeited;
            k->written_ring = c->nodes[e->node].number;
        }
        if (m->why != HASHING__WHY__FOUND || !k->copies)
            k->copies = c->nodes[e->node].copies;
        if (m->why == HASHING__WHY__MOVED) {
            check_minimal_movement(c, e, k, m->held[i]);
            k->writers = 0;
        }
        k->unacknowledged =
            m->why == HASHING__WHY__WRITTEN && (k->unacknowledged || k->deleted || !k->event);
        k->counted_lost = false;
        k->holders |= hashing_node_bit(c, e->node);
        k->had |= hashing_node_bit(c, e->node);
        /* A stored key no longer counts as deleted. The exception is a key recovered from disk,
         * which may have been written before the deletion. */
        k->deleted &= m->why == HASHING__WHY__FOUND;
        k->event = e->ordinal;
        k->at = c->check->now;
    }
}

/* Returns whether a previous owner may drop a key although its new owners have all been removed.
 * That is correct only if they had received the key, and were removed after the migration. */
static bool may_drop_last_copy(const struct node_model *n, const struct key_model *k, nodes removed)
{
    return n->now && count_nodes(n->now & removed) >= n->copies &&
           (n->drops_last_copies || (k->had & n->now & removed));
}

void hashing_on_keys_dropped(struct hashing_check *c, const struct entry *e,
                             const Hashing__Dropped *m)
{
    const struct node_model *n = &c->nodes[e->node];
    nodes removed = removed_nodes(c, n->store);
    for (size_t i = 0; i < m->n_held; i++) {
        struct key_model *k = find_or_add_key(c, e->node, m->held[i]->key);
        k->holders &= ~hashing_node_bit(c, e->node);
        k->had &= ~hashing_node_bit(c, e->node);
        k->deleted |= m->deleted;
        k->forfeited |= !m->deleted && may_drop_last_copy(n, k, removed) && !(k->had & n->now) &&
                        k->written_ring != n->number;
        k->event = e->ordinal;
        k->at = m->deleted ? c->check->now : k->at;
    }
}

void hashing_on_request(struct hashing_check *c, uint32_t node, const Hashing__Asked *m)
{
    find_or_add_key(c, node, m->key)->asked =
        mask_of(&c->stores[c->nodes[node].store], m->owners, m->n_owners);
}

void hashing_on_reply(struct hashing_check *c, const struct entry *e, const Hashing__Answered *m)
{
    struct key_model *k = find_or_add_key(c, e->node, m->key);
    nodes server = mask_of(&c->stores[c->nodes[e->node].store], &m->by, 1);
    k->servers |= server;
    if (server & c->stores[c->nodes[e->node].store].abandoned)
        k->reverted = e->ordinal; /* The answer was still on its way. */
    if (m->absent)
        return;
    if (m->verb != HASHING__VERB__GET)
        k->writers = k->asked & server ? k->asked : server;
    k->unacknowledged = false;
    if (!k->rewritten || m->verb != HASHING__VERB__SET || !m->by || m->by > c->check->n ||
        check_witness(c->check, m->by)->removed)
        return;
    /* An earlier removal does not excuse the loss of this write. */
    k->had &= ~removed_nodes(c, c->nodes[e->node].store);
    k->forfeited = k->rewritten = false;
    k->restored = e->ordinal;
}

/* Clears a restarted node's keys. The node then reports the keys that it recovers from disk. */
void hashing_forget_node_keys(struct hashing_check *c, uint32_t node)
{
    struct store_model *s = &c->stores[c->nodes[node].store];
    for (uint32_t i = 0; i < s->names.n && i < s->keys_cap; i++)
        s->keys[i].holders &= ~hashing_node_bit(c, node);
}

bool hashing_all_holders_removed(struct hashing_check *c, uint32_t node, ProtobufCBinaryData key,
                                 uint64_t written)
{
    struct key_model *k = find_or_add_key(c, node, key);
    nodes removed = removed_nodes(c, c->nodes[node].store);
    note_removals(k, removed, c->nodes[node].copies);
    /* A previous owner that has left the ring may not have dropped such a key yet. */
    for (uint32_t i = 1; i <= c->check->n && i <= HASHING_NODES_TRACKED; i++) {
        const struct node_model *holder = &c->nodes[i];
        if (holder->started && holder->store == c->nodes[node].store &&
            (k->had & hashing_node_bit(c, i)) && !(k->had & holder->now))
            k->forfeited |= may_drop_last_copy(holder, k, removed);
    }
    return k->forfeited || written < k->restored;
}

bool hashing_was_reverted(struct hashing_check *c, uint32_t node, ProtobufCBinaryData key,
                          uint64_t event)
{
    return event <= find_or_add_key(c, node, key)->reverted;
}

/* --- After rebalancing --- */

static bool has_link_faults(const struct faults *f)
{
    for (uint32_t i = 0; i < f->nodes; i++)
        for (size_t k = 0; k < f->links[i].n; k++)
            if (f->links[i].rules[k].cut || f->links[i].rules[k].loss > 0 ||
                f->links[i].rules[k].bandwidth)
                return true;
    return f->n_holds > 0;
}

/* Returns one of the cluster's members if every member is healthy and has finished rebalancing to
 * the same ring. Otherwise returns NULL. */
static const struct node_model *any_member_if_rebalanced(const struct hashing_check *c,
                                                         uint32_t store)
{
    const struct node_model *any = NULL;
    if (c->check->now < c->quiet_at + grace_ns + 2 * c->check->base_latency_ns ||
        has_link_faults(&c->check->faults))
        return NULL;
    for (uint32_t i = 1; i <= HASHING_NODES_TRACKED; i++) {
        const struct node_model *n = &c->nodes[i];
        if (!n->started || n->store != store)
            continue;
        const struct witness *w = check_witness(c->check, i);
        if (w->removed)
            continue;
        if (!w->alive || w->paused || w->disk_faulty || n->settled != n->number ||
            (any && any->number != n->number))
            return NULL;
        any = n;
    }
    return any && any->number > 0 ? any : NULL;
}

static void check_replica_count(struct hashing_check *c, const struct store_model *s, uint32_t i,
                                uint32_t copies, nodes gone)
{
    const struct key_model *k = &s->keys[i];
    struct bytes name = s->names.all[i];
    int len = (int)(name.len < 40 ? name.len : 40);
    uint32_t n = count_nodes(k->holders & ~gone);
    /* A crash may lose a write that has not been acknowledged. */
    if (n == 0 && (k->deleted || k->forfeited || (k->had & gone) || (k->unacknowledged && k->had)))
        return;
    struct finding *f = check_find(c->check, "hashing", "lost");
    f->judged++;
    if (n == 0) {
        finding_refute(f, &k->event, 1,
                       "no node stores %.*s anymore, although it was never deleted", len,
                       (const char *)name.base);
        return;
    }
    f = check_find(c->check, "hashing", "copies");
    f->judged++;
    if (n != copies)
        finding_refute(f, &k->event, 1, "%u nodes store %.*s instead of %u", n, len,
                       (const char *)name.base, copies);
}

/* Checks that the fullest node does not hold far more than its share of the keys. With n nodes, V
 * virtual nodes each and K keys, a node's relative load has the variance (n - 1) / (n V + 1) + (n -
 * 1) / K. */
static void check_load_balance(struct hashing_check *c, const struct store_model *s,
                               const struct node_model *n)
{
    uint32_t loads[HASHING_STORE_NODES] = {0}, keys = 0, fullest = 0, on = count_nodes(n->now);
    for (uint32_t i = 1; i < s->names.n && i < s->keys_cap; i++) {
        nodes holders = s->keys[i].holders & n->now; /* A removed node never drops its keys. */
        keys += holders != 0;
        for (uint32_t k = 0; k < HASHING_STORE_NODES; k++)
            loads[k] += holders >> k & 1;
    }
    if (n->points < POINTS_FEW || keys < KEYS_FEW || n->copies != 1 || on < 2)
        return;
    for (uint32_t k = 0; k < HASHING_STORE_NODES; k++)
        fullest = loads[k] > loads[fullest] ? k : fullest;
    double others = on - 1, mean = (double)keys / on;
    double deviation = sqrt(others / ((double)on * n->points + 1) + others / keys);
    struct finding *f = check_find(c->check, "hashing", "even");
    f->judged++;
    if (loads[fullest] > mean * (1 + load_tolerance * deviation))
        finding_refute(f, &c->nodes[s->first + fullest].settled_event, 1,
                       "n%u stores %u of %u keys, far more than its share", s->first + fullest,
                       loads[fullest], keys);
}

void hashing_check_placement(struct hashing_check *c, uint32_t store)
{
    const struct store_model *s = &c->stores[store];
    const struct node_model *any = any_member_if_rebalanced(c, store);
    if (!any || c->blind[0])
        return;
    nodes gone = removed_nodes(c, store);
    for (uint32_t i = 1; i < s->names.n && i < s->keys_cap; i++)
        if (s->keys[i].event &&
            c->check->now >= s->keys[i].at + grace_ns + 2 * c->check->base_latency_ns)
            check_replica_count(c, s, i, any->copies, gone);
    check_load_balance(c, s, any);
}
