/* Measures how rumors spread and which members are suspected. */
#include "check/measure_inner.h"

#include "base/must.h"
#include "check/suspicions.h"
#include "cluster/units.h"
#include "gossip.pb-c.h"
#include "subjects/gossip/gossip.h"
#include "timeline/processes.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { NODES_MAX = 1024 };

/* --- Rumors --- */

struct rumor {
    uint32_t origin;
    uint32_t generation;
    uint32_t number;
    uint32_t receivers; /* The number of nodes that have received this rumor from a peer. */
    uint64_t published_at;
    uint64_t publish_event;
    uint64_t last_at;
    uint64_t last;
    bool by[NODES_MAX];
};

struct rumors {
    struct rumor *all;
    size_t n;
};

static bool is_selected_node(const struct node_list *list, uint32_t node)
{
    for (size_t i = 0; i < list->n; i++)
        if (list->nodes[i] == node || list->nodes[i] == 0)
            return true;
    return list->n == 0;
}

static void on_rumor_published(struct rumors *p, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Gossip__Told *m = gossip__told__unpack(NULL, body.len, body.base);
    if (m) {
        p->all = must_grow(p->all, p->n, p->n + 1, sizeof *p->all);
        p->all[p->n++] = (struct rumor){.origin = e->node,
                                        .generation = m->generation,
                                        .number = m->number,
                                        .published_at = e->head.mono_ns,
                                        .publish_event = e->ordinal};
        gossip__told__free_unpacked(m, NULL);
    }
}

static void on_rumor_received(struct rumors *p, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Gossip__Heard *m = gossip__heard__unpack(NULL, body.len, body.base);
    for (size_t i = p->n; m && i > 0; i--) {
        struct rumor *w = &p->all[i - 1];
        if (w->origin != m->origin || w->generation != m->generation || w->number != m->number)
            continue;
        if (e->node < NODES_MAX && !w->by[e->node]) {
            w->by[e->node] = true;
            w->receivers++;
            w->last_at = e->head.mono_ns;
            w->last = e->ordinal;
        }
        break;
    }
    if (m)
        gossip__heard__free_unpacked(m, NULL);
}

/* Returns the rumors that `nodes` published during the measured interval, and the nodes that
 * received each rumor. The caller frees the result's `all` array. */
static struct rumors collect_rumors(const struct taking *t, const char *nodes)
{
    struct rumors p = {0};
    struct node_list list = {0};
    struct entry e;
    if (nodes && !node_list_parse(nodes, &list))
        return p;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        if (taking_trace_is(t, &e, "gossip.Told") && is_selected_node(&list, e.node))
            on_rumor_published(&p, &e);
        else if (taking_trace_is(t, &e, "gossip.Heard"))
            on_rumor_received(&p, &e);
    }
    node_list_free(&list);
    return p;
}

static void measure_spread_time(struct taking *t)
{
    struct rumors p = collect_rumors(t, t->args[0]);
    const struct rumor *longest = NULL;
    double sum = 0;
    uint32_t n = 0;
    for (size_t i = 0; i < p.n; i++) {
        const struct rumor *w = &p.all[i];
        if (w->receivers == 0)
            continue;
        sum += (double)(w->last_at - w->published_at) / 1e6;
        n++;
        if (!longest || w->last_at - w->published_at > longest->last_at - longest->published_at)
            longest = w;
    }
    if (!longest) {
        taking_unknown(t, "no update was published and received");
    } else {
        taking_shows(t, longest->publish_event);
        taking_shows(t, longest->last);
        taking_is(t, sum / n, "the last node received the update after %.0f ms%s", sum / n,
                  n > 1 ? " on average" : "");
    }
    free(p.all);
}

struct process_states {
    enum process of[NODES_MAX];
};

static void update_process_state(void *ctx, uint32_t node, enum process_change change)
{
    struct process_states *l = ctx;
    if (node < NODES_MAX)
        l->of[node] = process_next_state(l->of[node], change);
}

static struct process_states read_process_states(const struct taking *t)
{
    struct process_states l = {{0}};
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);)
        process_each_change(&e, update_process_state, &l);
    return l;
}

static bool is_alive(const struct process_states *l, uint32_t node)
{
    return l->of[node] != PROCESS_ABSENT && l->of[node] != PROCESS_OVER;
}

static void measure_unreached_nodes(struct taking *t)
{
    struct rumors p = collect_rumors(t, t->args[0]);
    struct process_states l = read_process_states(t);
    uint32_t n = 0;
    if (p.n == 0) {
        taking_unknown(t, "no update was published");
        return;
    }
    const struct rumor *w = &p.all[p.n - 1];
    for (uint32_t i = 1; i < NODES_MAX; i++)
        n += is_alive(&l, i) && i != w->origin && !w->by[i];
    taking_shows(t, w->publish_event);
    taking_shows(t, w->last);
    taking_is(t, n, "%u running nodes have not received the update from n%u, and %u have", n,
              w->origin, w->receivers);
    free(p.all);
}

static size_t count_rumors_in_message(const struct entry *e)
{
    Orrery__Receive *r = orrery__receive__unpack(NULL, e->head.payload.len, e->head.payload.base);
    Gossip__Message *m = r ? gossip__message__unpack(NULL, r->body.len, r->body.data) : NULL;
    size_t n = 0;
    if (m && m->kind_case == GOSSIP__MESSAGE__KIND_CALL)
        n = m->call->n_news;
    else if (m && m->kind_case == GOSSIP__MESSAGE__KIND_ANSWER)
        n = m->answer->n_news;
    if (m)
        gossip__message__free_unpacked(m, NULL);
    if (r)
        orrery__receive__free_unpacked(r, NULL);
    return n;
}

static void measure_redundant_transmissions(struct taking *t)
{
    uint64_t told = 0, heard = 0;
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        const Orrery__Instance *i = e.node && e.head.body == ORRERY__EVENT__BODY_RECEIVE
                                        ? timeline_instance(t->source->timeline, &e)
                                        : NULL;
        if (i && strcmp(i->protocol, "gossip") == 0)
            told += count_rumors_in_message(&e);
        heard += taking_trace_is(t, &e, "gossip.Heard");
    }
    if (told == 0)
        taking_unknown(t, "no update was sent to any node");
    else
        taking_is(t, 100 * (1 - (double)(heard < told ? heard : told) / (double)told),
                  "%" PRIu64 " of %" PRIu64
                  " transmissions reached a node that already had the update",
                  told - (heard < told ? heard : told), told);
}

/* --- Suspicions --- */

static void measure_suspicions(struct taking *t)
{
    uint32_t of = taking_node(t->args[0]), by = taking_node(t->args[1]), n = 0;
    struct suspicions *m = suspicions_of_timeline(t->source->timeline, t->source->to, NULL);
    for (size_t i = 0; i < m->n_episodes; i++) {
        const struct episode *episode = &m->episodes[i];
        if (episode->ended.ordinal || (by && by != episode->observer) ||
            (of && of != episode->peer))
            continue;
        n++;
        taking_shows(t, episode->reached[UNTIL_SUSPECTED].ordinal);
    }
    suspicions_free(m);
    taking_is(t, n, "%u suspected or dead verdicts remain at the end", n);
}

const struct measure gossip_measures[] = {
    {"spread",
     "ms",
     {{"from", 'l', false, NULL}},
     measure_spread_time,
     OF_THE_SPAN,
     "the time until an update reaches the last node, averaged over all updates from these nodes"},
    {"unheard",
     "",
     {{"from", 'l', false, NULL}},
     measure_unreached_nodes,
     OF_THE_SPAN,
     "the number of running nodes that have not received the latest update from these nodes"},
    {"redundant",
     "%",
     {{0}},
     measure_redundant_transmissions,
     OF_THE_SPAN,
     "the percentage of transmissions that reached a node that already had the update"},
    {"doubts",
     "",
     {{"of", 'n', false, NULL}, {"by", 'n', false, NULL}},
     measure_suspicions,
     OF_WHAT_IS,
     "the number of suspected or dead verdicts that running nodes hold at the end"},
    {0},
};
