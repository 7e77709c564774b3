/* Checks that rebalancing loses no keys, causes no stale reads, moves only the necessary keys and
 * spreads the load evenly. The `invariants` table lists the properties. */
#include "subjects/hashing/check_internal.h"

#include "base/must.h"
#include "core/old_bugs.h"
#include "subjects/hashing/hashing.h"

#include <stdio.h>
#include <stdlib.h>

static void *create_checker(struct check *check)
{
    struct hashing_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    return c;
}

static void free_checker(void *checker)
{
    struct hashing_check *c = checker;
    for (uint32_t i = 0; i < c->n_stores; i++) {
        words_free(&c->stores[i].names);
        free(c->stores[i].keys);
        hashing_reads_free(&c->stores[i].reads);
    }
    free(c->stores);
    free(c);
}

static struct hashing_reads *read_history_for_node(struct hashing_check *c, uint32_t node)
{
    return &c->stores[c->nodes[node].store].reads;
}

static void check_for_stale_read(struct hashing_check *c, const struct entry *e,
                                 const Hashing__Answered *m)
{
    static const struct excuse lost_write = {"read missed an earlier write",
                                             "reads missed earlier writes",
                                             "every owner had been removed permanently"};
    const struct node_model *n = &c->nodes[e->node];
    /* Until the migration ends, a replica from the previous ring may still serve reads. */
    bool single = n->copies == 1 && !(n->was_replicated && n->settled != n->number);
    struct hashing_verdict v = hashing_reads_on_reply(read_history_for_node(c, e->node), e->node, m,
                                                      single, c->check->now, e->ordinal);
    if (!v.checked)
        return;
    struct finding *f = check_find(c->check, "hashing", "reads");
    f->judged++;
    if (!v.missed)
        return;
    if (hashing_was_reverted(c, e->node, m->key, v.event) ||
        (m->absent && hashing_all_holders_removed(c, e->node, m->key, v.event)))
        finding_excuse(f, &lost_write, 1);
    else
        finding_refute(f, (uint64_t[]){v.event, e->ordinal}, 2,
                       "n%u read %s for %.*s, although a newer value had already been %s", e->node,
                       m->absent ? "nothing" : "a value", (int)(m->key.len < 40 ? m->key.len : 40),
                       (const char *)m->key.data, v.missed);
}

/* --- Event dispatch --- */

enum { FOLLOWS, SETTLED, KEPT, DROPPED, ASKED, ANSWERED, REFUSED };

static const char *const traces[] = {[FOLLOWS] = "hashing.Follows", [SETTLED] = "hashing.Settled",
                                     [KEPT] = "hashing.Kept",       [DROPPED] = "hashing.Dropped",
                                     [ASKED] = "hashing.Asked",     [ANSWERED] = "hashing.Answered",
                                     [REFUSED] = "hashing.Refused", NULL};

static void dispatch_trace(struct hashing_check *c, const struct entry *e, int trace,
                           const ProtobufCMessage *m)
{
    if (trace == FOLLOWS) {
        hashing_on_ring_change(c, e->node, (const Hashing__Follows *)m);
    } else if (trace == SETTLED) {
        c->nodes[e->node].settled = ((const Hashing__Settled *)m)->number;
        c->nodes[e->node].settled_event = e->ordinal;
        hashing_check_placement(c, c->nodes[e->node].store);
    } else if (trace == KEPT) {
        hashing_on_keys_stored(c, e, (const Hashing__Kept *)m);
    } else if (trace == DROPPED) {
        hashing_on_keys_dropped(c, e, (const Hashing__Dropped *)m);
    } else if (trace == ASKED) {
        hashing_on_request(c, e->node, (const Hashing__Asked *)m);
        hashing_reads_on_request(read_history_for_node(c, e->node), e->node,
                                 (const Hashing__Asked *)m, c->check->now);
    } else if (trace == ANSWERED) {
        hashing_on_reply(c, e, (const Hashing__Answered *)m);
        check_for_stale_read(c, e, (const Hashing__Answered *)m);
    } else {
        hashing_reads_on_failure(read_history_for_node(c, e->node), e->node,
                                 ((const Hashing__Refused *)m)->call);
    }
}

static void on_trace(struct hashing_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [FOLLOWS] = &hashing__follows__descriptor, [SETTLED] = &hashing__settled__descriptor,
        [KEPT] = &hashing__kept__descriptor,       [DROPPED] = &hashing__dropped__descriptor,
        [ASKED] = &hashing__asked__descriptor,     [ANSWERED] = &hashing__answered__descriptor,
        [REFUSED] = &hashing__refused__descriptor,
    };
    struct bytes body = trace_body(e->head.payload);
    ProtobufCMessage *m = protobuf_c_message_unpack(types[trace], NULL, body.len, body.base);
    if (!m)
        return;
    dispatch_trace(c, e, trace, m);
    protobuf_c_message_free_unpacked(m, NULL);
}

static uint32_t find_or_add_store(struct hashing_check *c, uint32_t first)
{
    uint32_t i = 0;
    while (i < c->n_stores && c->stores[i].first != first)
        i++;
    if (i == c->n_stores) {
        c->stores = must_grow(c->stores, i, i + 1, sizeof *c->stores);
        c->n_stores++;
        c->stores[i].first = first;
        words_init(&c->stores[i].names);
        hashing_reads_init(&c->stores[i].reads);
    }
    return i;
}

static void on_node_start(struct hashing_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const Orrery__Instance *i = witness_instance(w, "hashing");
    struct node_model *n = &c->nodes[node];
    if (!i)
        return;
    size_t members = i->n_members ? i->n_members : w->start->n_members;
    const uint32_t *all = i->n_members ? i->members : w->start->members;
    if (!n->started) /* Look up the node's cluster only once, because its member list can change. */
        n->store = find_or_add_store(c, members ? all[0] : node);
    n->started = true;
    n->drops_last_copies = replays_bug(w->start->edition, BUG_DELETES_LAST_COPY);
    n->number = n->settled = 0;
    hashing_reads_drop_pending(read_history_for_node(c, node), node);
    hashing_forget_node_keys(c, node);
}

static void mark_inconclusive(struct hashing_check *c, const char *why)
{
    if (!c->blind[0])
        (void)snprintf(c->blind, sizeof c->blind, "%s", why);
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct hashing_check *c = checker;
    bool ends =
        e->head.body == ORRERY__EVENT__BODY_EXIT || e->head.body == ORRERY__EVENT__BODY_SPAWN;
    if (e->node > HASHING_NODES_TRACKED)
        mark_inconclusive(c, "the run has more nodes than the checker supports");
    else if (e->node == 0)
        c->quiet_at = ends ? c->check->now : c->quiet_at;
    else if (e->head.body == ORRERY__EVENT__BODY_START)
        on_node_start(c, e->node);
    else if (trace >= 0 && c->nodes[e->node].started)
        on_trace(c, e, trace);
}

static void on_link_change(void *checker, uint32_t from, uint32_t to)
{
    struct hashing_check *c = checker;
    (void)from;
    (void)to;
    c->quiet_at = c->check->now;
}

static void on_missing_events(void *checker, uint32_t node)
{
    char why[64];
    (void)snprintf(why, sizeof why, "events of n%u are missing", node);
    mark_inconclusive(checker, why);
}

static const struct invariant invariants[] = {
    {.name = "reads", .holds = "no read missed a write that was acknowledged before it"},
    {.name = "copies",
     .holds = "after rebalancing, every key had the configured number of replicas"},
    {.name = "lost", .holds = "no key was lost"},
    {.name = "moves",
     .holds = "a join or leave moved only the keys that the joining or leaving node owns"},
    {.name = "even", .holds = "no node held far more than its share of the keys"},
    {0},
};

static void finish_checks(void *checker)
{
    struct hashing_check *c = checker;
    for (uint32_t i = 0; i < c->n_stores; i++) {
        hashing_check_placement(c, i);
        if (!c->blind[0])
            hashing_count_lost_keys(c, i);
    }
    for (uint32_t i = 0; c->n_stores > 0 && c->blind[0] && invariants[i].name; i++)
        finding_unknown(check_find(c->check, "hashing", invariants[i].name), "%s", c->blind);
}

const struct checker hashing_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .path = on_link_change,
    .missing = on_missing_events,
    .end = finish_checks,
    .free = free_checker,
};
