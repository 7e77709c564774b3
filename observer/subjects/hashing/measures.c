/* Measures key movement, load and stale reads during rebalancing. */
#include "check/measure_inner.h"

#include "cluster/units.h"
#include "hashing.pb-c.h"
#include "subjects/hashing/check_reads.h"
#include "subjects/hashing/hashing.h"

#include <stdlib.h>

enum { NODES_MEASURED = 1024 };

static bool is_selected_node(const struct node_list *list, uint32_t node)
{
    for (size_t i = 0; i < list->n; i++)
        if (list->nodes[i] == node || list->nodes[i] == 0)
            return node < NODES_MEASURED;
    return list->n == 0 && node < NODES_MEASURED;
}

static struct node_list parse_node_list(const char *text)
{
    struct node_list list = {0};
    if (text && !node_list_parse(text, &list))
        node_list_free(&list);
    return list;
}

/* Decodes the event if its type is `name`, and returns NULL otherwise. Free the result with
 * protobuf_c_message_free_unpacked(). */
static ProtobufCMessage *unpack_trace_if_type(const struct taking *t, const struct entry *e,
                                              const char *name,
                                              const ProtobufCMessageDescriptor *type)
{
    if (!taking_trace_is(t, e, name))
        return NULL;
    struct bytes body = trace_body(e->head.payload);
    return protobuf_c_message_unpack(type, NULL, body.len, body.base);
}

/* --- Moves --- */

/* Counts the keys that moved to the selected nodes. The argument between=others excludes keys that
 * moved to a newly joined node. */
static void measure_moved_keys(struct taking *t)
{
    struct node_list list = parse_node_list(t->args[0]);
    bool joined[NODES_MEASURED] = {false}, others = t->args[1] != NULL;
    uint32_t n = 0;
    uint64_t last = 0;
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        ProtobufCMessage *m;
        if (!is_selected_node(&list, e.node))
            continue;
        if ((m = unpack_trace_if_type(t, &e, "hashing.Follows", &hashing__follows__descriptor))) {
            joined[e.node] |= ((Hashing__Follows *)m)->joins;
        } else if ((m = unpack_trace_if_type(t, &e, "hashing.Kept", &hashing__kept__descriptor))) {
            const Hashing__Kept *kept = (const Hashing__Kept *)m;
            if (kept->why == HASHING__WHY__MOVED && !(others && joined[e.node])) {
                n += (uint32_t)kept->n_held;
                last = e.ordinal;
            }
        }
        if (m)
            protobuf_c_message_free_unpacked(m, NULL);
    }
    if (last)
        taking_shows(t, last);
    taking_is(t, n, "%u keys moved%s", n, others ? " between existing nodes" : "");
    node_list_free(&list);
}

static void measure_receiving_nodes(struct taking *t)
{
    uint32_t of = taking_node(t->args[0]), n = 0;
    bool heir[NODES_MEASURED] = {false};
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        ProtobufCMessage *m =
            unpack_trace_if_type(t, &e, "hashing.Kept", &hashing__kept__descriptor);
        const Hashing__Kept *kept = (const Hashing__Kept *)m;
        if (m && kept->why == HASHING__WHY__MOVED && kept->from == of && e.node < NODES_MEASURED &&
            !heir[e.node]) {
            heir[e.node] = true;
            n++;
            taking_shows(t, e.ordinal);
        }
        if (m)
            protobuf_c_message_free_unpacked(m, NULL);
    }
    taking_is(t, n, "n%u's keys moved to %u %s", of, n, n == 1 ? "node" : "nodes");
}

/* --- Loads --- */

struct loads {
    bool in[NODES_MEASURED]; /* For each node, whether it is a member of the hash ring. */
    uint32_t keys[NODES_MEASURED];
    uint64_t told[NODES_MEASURED];
};

static void update_load(const struct taking *t, struct loads *l, const struct entry *e)
{
    ProtobufCMessage *m;
    if ((m = unpack_trace_if_type(t, e, "hashing.Kept", &hashing__kept__descriptor))) {
        l->keys[e->node] = ((Hashing__Kept *)m)->keys;
        l->told[e->node] = e->ordinal;
    } else if ((m = unpack_trace_if_type(t, e, "hashing.Dropped", &hashing__dropped__descriptor))) {
        l->keys[e->node] = ((Hashing__Dropped *)m)->keys;
        l->told[e->node] = e->ordinal;
    } else if ((m = unpack_trace_if_type(t, e, "hashing.Follows", &hashing__follows__descriptor))) {
        const Hashing__Follows *f = (const Hashing__Follows *)m;
        l->in[e->node] = false;
        for (size_t i = 0; f->ring && f->ring->now && i < f->ring->now->n_nodes; i++)
            l->in[e->node] |= f->ring->now->nodes[i] == e->node;
    }
    if (m)
        protobuf_c_message_free_unpacked(m, NULL);
}

/* Finds the ring member with the most or fewest keys at the end of the measured interval. */
static void measure_extreme_load(struct taking *t, bool most)
{
    struct node_list list = parse_node_list(t->args[0]);
    struct loads *l = calloc(1, sizeof *l);
    uint32_t best = 0;
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); l && taking_step(t, &at, &e);)
        if (is_selected_node(&list, e.node))
            update_load(t, l, &e);
    for (uint32_t i = 1; l && i < NODES_MEASURED; i++)
        if (l->in[i] && (!best || (most ? l->keys[i] > l->keys[best] : l->keys[i] < l->keys[best])))
            best = i;
    if (!best) {
        taking_unknown(t, "no node is on the ring");
    } else {
        if (l->told[best])
            taking_shows(t, l->told[best]);
        taking_is(t, l->keys[best], "n%u stores %u keys, the %s", best, l->keys[best],
                  most ? "most" : "fewest");
    }
    free(l);
    node_list_free(&list);
}

static void measure_max_key_count(struct taking *t)
{
    measure_extreme_load(t, true);
}

static void measure_min_key_count(struct taking *t)
{
    measure_extreme_load(t, false);
}

/* Returns the first event that reports the newest ring, or NULL. The caller frees it. */
static Hashing__Follows *find_newest_ring(const struct taking *t)
{
    Hashing__Follows *newest = NULL;
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        Hashing__Follows *m = (Hashing__Follows *)unpack_trace_if_type(
            t, &e, "hashing.Follows", &hashing__follows__descriptor);
        bool newer =
            m && m->ring && m->ring->now && m->ring->number > (newest ? newest->ring->number : 0);
        hashing__follows__free_unpacked(newer ? newest : m, NULL);
        newest = newer ? m : newest;
    }
    return newest;
}

/* Counts the entries of the table that a lookup searches, according to the newest ring. */
static void measure_ring_entries(struct taking *t)
{
    Hashing__Follows *m = find_newest_ring(t);
    const Hashing__Layout *layout = m ? m->ring->now : NULL;
    bool has_ring =
        layout && (layout->way == HASHING__WAY__RING || layout->way == HASHING__WAY__BOUNDED);
    uint32_t entries = 0;
    for (size_t i = 0; has_ring && i < layout->n_weights; i++)
        entries += layout->points * layout->weights[i];
    taking_is(t, entries, "the ring has %u virtual nodes", entries);
    hashing__follows__free_unpacked(m, NULL);
}

static void measure_membership(struct taking *t)
{
    Hashing__Follows *m = find_newest_ring(t);
    uint32_t node = taking_node(t->args[0]);
    bool member = false;
    for (size_t i = 0; m && i < m->ring->now->n_nodes; i++)
        member |= m->ring->now->nodes[i] == node;
    taking_is(t, member, "n%u is %sa member", node, member ? "" : "not ");
    hashing__follows__free_unpacked(m, NULL);
}

/* --- Reads --- */

/* Counts the reads in the measured interval, or only the stale ones if `wrong` is set. It scans the
 * whole run to learn about earlier writes. */
static void count_reads(struct taking *t, bool wrong)
{
    struct node_list list = parse_node_list(t->args[0]);
    uint64_t first = taking_first(t);
    struct hashing_reads reads;
    uint32_t n = 0;
    struct entry e;
    hashing_reads_init(&reads);
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        ProtobufCMessage *m;
        if (!is_selected_node(&list, e.node))
            continue;
        if ((m = unpack_trace_if_type(t, &e, "hashing.Asked", &hashing__asked__descriptor))) {
            hashing_reads_on_request(&reads, e.node, (Hashing__Asked *)m, e.head.mono_ns);
        } else if ((m = unpack_trace_if_type(t, &e, "hashing.Answered",
                                             &hashing__answered__descriptor))) {
            struct hashing_verdict v = hashing_reads_on_reply(
                &reads, e.node, (Hashing__Answered *)m, false, e.head.mono_ns, e.ordinal);
            bool counts = e.ordinal >= first && v.checked && (!wrong || v.missed);
            n += counts;
            if (counts && wrong)
                taking_shows(t, e.ordinal);
        }
        if (m)
            protobuf_c_message_free_unpacked(m, NULL);
    }
    taking_is(t, n, wrong ? "%u reads were stale" : "%u reads were answered", n);
    hashing_reads_free(&reads);
    node_list_free(&list);
}

static void measure_all_reads(struct taking *t)
{
    count_reads(t, false);
}

static void measure_stale_reads(struct taking *t)
{
    count_reads(t, true);
}

static const char *const between[] = {"others", NULL};

const struct measure hashing_measures[] = {
    {"moved",
     "",
     {{"nodes", 'l', false, NULL}, {"between", 'o', false, between}},
     measure_moved_keys,
     OF_THE_SPAN,
     "the number of keys that moved to these nodes; with between=others, only to nodes that were "
     "already on the ring"},
    {"heirs",
     "",
     {{"of", 'n', true, NULL}},
     measure_receiving_nodes,
     OF_THE_SPAN,
     "the number of nodes that took over a node's keys"},
    {"fullest",
     "",
     {{"nodes", 'l', false, NULL}},
     measure_max_key_count,
     OF_THE_LIFE,
     "the largest number of keys on any of these nodes"},
    {"emptiest",
     "",
     {{"nodes", 'l', false, NULL}},
     measure_min_key_count,
     OF_THE_LIFE,
     "the smallest number of keys on any of these nodes"},
    {"ring-entries",
     "",
     {{0}},
     measure_ring_entries,
     OF_THE_LIFE,
     "the number of virtual nodes on the ring, or 0 if the algorithm has no ring"},
    {"member",
     "",
     {{"of", 'n', true, NULL}},
     measure_membership,
     OF_THE_LIFE,
     "1 if the node is a member of the cluster, and otherwise 0"},
    {"reads",
     "",
     {{"nodes", 'l', false, NULL}},
     measure_all_reads,
     OF_THE_SPAN,
     "the number of reads that were answered"},
    {"wrong-reads",
     "",
     {{"nodes", 'l', false, NULL}},
     measure_stale_reads,
     OF_THE_LIFE,
     "the number of reads that missed a write acknowledged before them"},
    {0},
};
