/* What replicas promise that write alone, judged from events:
 *
 * - converged: who have heard of all changes say the same; and soon after the last fault, all have
 * - counted: a counter says how many likes were confirmed
 * - replaced: who has heard a value, and then writes, replaces it for good
 * - removed: what is removed is gone, and what the remove had not seen stays
 * - the four guarantees of sessions, for clients that have one
 *
 * What must stand is worked out from the changes alone, each with what its replica says that it
 * took away; nothing of the protocol's merge is used. */
#include "subjects/eventual/check_internal.h"

#include "base/hash.h"
#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void *begin(struct check *check)
{
    struct eventual_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    return c;
}

static void end_all(void *judge)
{
    struct eventual_check *c = judge;
    for (uint32_t i = 1; i <= c->n_keys; i++) {
        free(c->keys[i].filled);
        free(c->keys[i].deleted.upto);
        for (uint32_t n = 0; n < c->keys[i].n_says; n++)
            free(c->keys[i].says[n].places);
        free(c->keys[i].says);
    }
    for (uint32_t i = 0; i <= REPLICAS_JUDGED; i++)
        free(c->replicas[i].seen);
    eventual_free_sessions(c);
    free(c->writers);
    free(c->keys);
    free(c->changed);
    free(c->pending);
    free(c);
}

struct finding *eventual_find(struct eventual_check *c, const char *invariant)
{
    struct finding *f = check_find(c->check, "eventual", invariant);
    f->judged++;
    return f;
}

uint32_t eventual_writer(struct eventual_check *c, uint32_t node, uint32_t life)
{
    uint32_t i = c->n_writers;
    while (i-- > 0)
        if (c->writers[i].node == node && c->writers[i].life == life)
            return i;
    c->writers = must_grow(c->writers, c->n_writers, c->n_writers + 1, sizeof *c->writers);
    c->writers[c->n_writers] = (struct writer){.node = node, .life = life};
    return c->n_writers++;
}

static struct named named(struct eventual_check *c, const Eventual__Place *p)
{
    return (struct named){eventual_writer(c, p->node, p->life), p->count};
}

static bool same(struct named a, struct named b)
{
    return a.actor == b.actor && a.count == b.count;
}

/* Behind the last one that is judged, all others are one. */
static uint32_t key_of(struct eventual_check *c, ProtobufCBinaryData key)
{
    uint64_t name = hash_text(bytes_of(key.data, key.len));
    uint32_t *first = &c->slots[name % KEY_SLOTS];
    for (uint32_t i = *first; i; i = c->keys[i].next)
        if (c->keys[i].name == name)
            return i;
    if (c->n_keys == KEYS_JUDGED) {
        check_blind(c->check, &eventual_checker, "the run has more keys than the checker supports");
        return KEYS_JUDGED;
    }
    if (c->n_keys + 1 >= c->keys_room) {
        uint32_t room = 2 * c->keys_room + 64;
        c->keys = must_grow(c->keys, c->keys_room, room, sizeof *c->keys);
        c->keys_room = room;
    }
    struct key_judged *k = &c->keys[++c->n_keys];
    *k = (struct key_judged){.name = name, .next = *first, .only_counted = true};
    *first = c->n_keys;
    (void)snprintf(k->text, sizeof k->text, "%.*s", (int)(key.len < 40 ? key.len : 40),
                   (const char *)key.data);
    return c->n_keys;
}

static struct says *says_of(struct key_judged *k, uint32_t node)
{
    if (node >= k->n_says) {
        k->says = must_grow(k->says, k->n_says, node + 1, sizeof *k->says);
        for (; k->n_says <= node; k->n_says++)
            k->says[k->n_says].absent = true;
    }
    return &k->says[node];
}

static void mark_changed(struct eventual_check *c, uint32_t key)
{
    if (c->keys[key].changed)
        return;
    c->keys[key].changed = true;
    c->changed = must_grow(c->changed, c->n_changed, c->n_changed + 1, sizeof *c->changed);
    c->changed[c->n_changed++] = key;
}

static void take_holds(struct eventual_check *c, uint32_t node, const Eventual__Holds *h,
                       uint64_t event)
{
    uint32_t key = key_of(c, h->key);
    struct key_judged *k = &c->keys[key];
    struct says *s = says_of(k, node);
    *s = (struct says){.event = event,
                       .digest = h->digest,
                       .number = h->number,
                       .absent = h->absent,
                       .partly = h->n_places >= PLACES_TOLD,
                       .places = s->places,
                       .room = s->room};
    if (h->n_places > s->room) {
        s->places = must_grow(s->places, s->room, h->n_places, sizeof *s->places);
        s->room = (uint32_t)h->n_places;
    }
    for (size_t i = 0; i < h->n_places && !s->partly; i++)
        if (!h->places[i]->deleted)
            s->places[s->n_places++] =
                (struct said){named(c, h->places[i]), eventual_is_latest(h->places[i]->kind)};
    mark_changed(c, key);
}

static void see(struct eventual_check *c, uint32_t node, uint32_t writer, uint64_t count)
{
    struct replica *r = &c->replicas[node];
    if (writer >= r->n_seen) {
        r->seen = must_grow(r->seen, r->n_seen, writer + 1, sizeof *r->seen);
        r->n_seen = writer + 1;
    }
    r->seen[writer] = count > r->seen[writer] ? count : r->seen[writer];
}

static void see_all(struct eventual_check *c, uint32_t node, const Eventual__Seen *seen)
{
    for (size_t i = 0; seen && i < seen->n_upto; i++)
        see(c, node, eventual_writer(c, seen->upto[i]->node, seen->upto[i]->life),
            seen->upto[i]->count);
}

/* --- changes --- */

static struct filled *find_filled(struct key_judged *k, struct named dot)
{
    for (uint32_t i = k->n_filled; i-- > 0;)
        if (same(k->filled[i].dot, dot))
            return &k->filled[i];
    return NULL;
}

static void fill(struct eventual_check *c, struct key_judged *k, const Eventual__Place *p,
                 uint64_t event)
{
    if (p->deleted)
        return;
    k->filled = must_grow(k->filled, k->n_filled, k->n_filled + 1, sizeof *k->filled);
    k->filled[k->n_filled++] = (struct filled){.dot = named(c, p), .event = event, .kind = p->kind};
}

static void drop_gone(struct key_judged *k)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < k->n_filled; i++)
        if (!k->filled[i].gone)
            k->filled[n++] = k->filled[i];
    k->n_filled = n;
}

/* Two who delete a counter, and have not heard of each other, both take away what it said: then
 * nobody can say how much that is. */
static void take_deleted(const struct eventual_check *c, uint32_t node, struct key_judged *k,
                         struct named by)
{
    const struct replica *r = &c->replicas[node];
    const struct reach seen = {r->seen, r->n_seen};
    k->only_counted &= eventual_covers(&seen, &k->deleted);
    eventual_reach(&k->deleted, by.actor, by.count);
}

/* Who writes what is older than what it holds has not replaced it. */
static void judge_lost(struct eventual_check *c, const struct entry *e, const Eventual__Changed *m,
                       const struct key_judged *k)
{
    if (m->n_added + m->n_lost == 0 || !eventual_is_latest(m->now->kind))
        return;
    struct finding *f = eventual_find(c, "replaced");
    if (m->n_lost > 0)
        finding_refute(
            f, (uint64_t[]){eventual_says(k, e->node)->event, e->ordinal}, 2,
            "n%u held a value of %s and then wrote a new one, but the new value was dropped",
            e->node, k->text);
}

static void take_changed(struct eventual_check *c, const struct entry *e,
                         const Eventual__Changed *m)
{
    if (!m->dot || !m->now)
        return;
    uint32_t key = key_of(c, m->now->key);
    struct key_judged *k = &c->keys[key];
    uint32_t writer = eventual_writer(c, m->dot->node, m->dot->life);
    judge_lost(c, e, m, k);
    eventual_judge_write(c, e, m->client, (struct named){writer, m->dot->count});
    c->pending = must_grow(c->pending, c->n_pending, c->n_pending + 1, sizeof *c->pending);
    struct pending *p = &c->pending[c->n_pending++];
    *p = (struct pending){.dot = {writer, m->dot->count}, .key = key, .by = m->by};
    for (size_t i = 0; i < m->n_taken && i < PLACES_TOLD; i++) {
        struct filled *f = find_filled(k, named(c, m->taken[i]));
        if (f) {
            f->takers++;
            p->taken[p->n_taken++] = f->dot;
        }
    }
    for (size_t i = 0; i < m->n_added; i++)
        fill(c, k, m->added[i], e->ordinal);
    k->sum += m->by;
    k->only_counted &= m->counts;
    if (m->counts && m->now->absent)
        take_deleted(c, e->node, k, (struct named){writer, m->dot->count});
    k->counts[k->n_counts++ % SHOWN] = e->ordinal;
    if (m->dot->count > c->writers[writer].made)
        c->writers[writer].made = m->dot->count;
    take_holds(c, e->node, m->now, e->ordinal);
    see(c, e->node, writer, m->dot->count);
    c->quiet_at = c->check->now;
}

/* The change stays: what it took is gone. */
static void settle(struct eventual_check *c, uint32_t writer, uint64_t upto)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n_pending; i++) {
        const struct pending *p = &c->pending[i];
        struct key_judged *k = &c->keys[p->key];
        if (p->dot.actor != writer || p->dot.count > upto) {
            c->pending[n++] = *p;
            continue;
        }
        for (uint32_t t = 0; t < p->n_taken; t++) {
            struct filled *f = find_filled(k, p->taken[t]);
            if (f)
                f->gone = true;
        }
        drop_gone(k);
    }
    c->n_pending = n;
}

/* Changes behind `upto` went with the life that made them. */
static void undo(struct eventual_check *c, uint32_t writer, uint64_t upto)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n_pending; i++) {
        const struct pending *p = &c->pending[i];
        struct key_judged *k = &c->keys[p->key];
        if (p->dot.actor != writer || p->dot.count <= upto) {
            c->pending[n++] = *p;
            continue;
        }
        for (uint32_t t = 0; t < p->n_taken; t++) {
            struct filled *f = find_filled(k, p->taken[t]);
            if (f)
                f->takers--;
        }
        k->sum -= p->by;
        mark_changed(c, p->key);
    }
    c->n_pending = n;
    for (uint32_t i = 1; i <= c->n_keys; i++) {
        struct key_judged *k = &c->keys[i];
        for (uint32_t f = 0; f < k->n_filled; f++)
            k->filled[f].gone |= k->filled[f].dot.actor == writer && k->filled[f].dot.count > upto;
        drop_gone(k);
    }
}

static void take_confirmed(struct eventual_check *c, const struct entry *e,
                           const Eventual__Confirmed *m)
{
    if (!m->dot)
        return;
    uint32_t writer = eventual_writer(c, m->dot->node, m->dot->life);
    c->writers[writer].confirmed = m->dot->count;
    c->writers[writer].event = e->ordinal;
    settle(c, writer, m->dot->count);
}

/* --- lives --- */

static uint64_t known_of(const struct eventual_check *c, uint32_t writer)
{
    uint64_t most = 0;
    for (uint32_t i = 1; i <= REPLICAS_JUDGED; i++) {
        const struct replica *r = &c->replicas[i];
        if (writer < r->n_seen && r->seen[writer] > most)
            most = r->seen[writer];
    }
    return most;
}

/* What the life before had changed is what is left of it on the disk, or what others have heard. */
static void take_began(struct eventual_check *c, const struct entry *e, const Eventual__Began *m)
{
    struct replica *r = &c->replicas[e->node];
    bool first = c->check->witnesses[e->node - 1].first;
    for (uint32_t i = 0; i < r->n_seen; i++)
        r->seen[i] = 0;
    for (uint32_t i = 1; i <= c->n_keys; i++)
        if (e->node < c->keys[i].n_says) {
            struct says *s = &c->keys[i].says[e->node];
            *s = (struct says){
                .event = e->ordinal, .absent = true, .places = s->places, .room = s->room};
        }
    eventual_end_sessions(c, e->node);
    see_all(c, e->node, m->seen);
    for (size_t i = 0; i < m->n_holds; i++) {
        take_holds(c, e->node, m->holds[i], e->ordinal);
        c->keys[key_of(c, m->holds[i]->key)].older |= first;
    }
    if (m->n_holds >= PLACES_TOLD)
        check_blind(c->check, &eventual_checker,
                    "a replica started with more keys than it can report");
    for (uint32_t i = 0; i < c->n_writers; i++) {
        struct writer *w = &c->writers[i];
        if (w->node != e->node || w->life == m->life)
            continue;
        uint64_t left = known_of(c, i);
        if (w->confirmed > 0 && !first) {
            struct finding *f = eventual_find(c, "counted");
            if (left < w->confirmed)
                finding_refute(f, (uint64_t[]){w->event, e->ordinal}, 2,
                               "n%u acknowledged an update but lost it in a restart", e->node);
        }
        settle(c, i, left);
        undo(c, i, left);
        w->made = left;
    }
    c->quiet_at = c->check->now;
}

/* --- entries --- */

enum { CHANGED, CONFIRMED, MERGED, HEARD, BEGAN, TOLD };

static const char *const traces[] = {[CHANGED] = "eventual.Changed",
                                     [CONFIRMED] = "eventual.Confirmed",
                                     [MERGED] = "eventual.Merged",
                                     [HEARD] = "eventual.Heard",
                                     [BEGAN] = "eventual.Began",
                                     [TOLD] = "eventual.Told",
                                     NULL};

static void take_heard(struct eventual_check *c, const struct entry *e, const Eventual__Heard *m)
{
    see_all(c, e->node, m->seen);
    if (m->untold > 0)
        check_blind(c->check, &eventual_checker,
                    "more keys changed at once than a replica can report");
}

static void take_trace(struct eventual_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [CHANGED] = &eventual__changed__descriptor, [CONFIRMED] = &eventual__confirmed__descriptor,
        [MERGED] = &eventual__merged__descriptor,   [HEARD] = &eventual__heard__descriptor,
        [BEGAN] = &eventual__began__descriptor,     [TOLD] = &eventual__told__descriptor,
    };
    struct bytes body = trace_body(e->head.payload);
    ProtobufCMessage *m = protobuf_c_message_unpack(types[trace], NULL, body.len, body.base);
    if (!m)
        return;
    if (trace == CHANGED)
        take_changed(c, e, (const Eventual__Changed *)m);
    else if (trace == CONFIRMED)
        take_confirmed(c, e, (const Eventual__Confirmed *)m);
    else if (trace == BEGAN)
        take_began(c, e, (const Eventual__Began *)m);
    else if (trace == TOLD)
        eventual_take_told(c, e, (const Eventual__Told *)m);
    else if (trace == HEARD)
        take_heard(c, e, (const Eventual__Heard *)m);
    else if (((const Eventual__Merged *)m)->now)
        take_holds(c, e->node, ((const Eventual__Merged *)m)->now, e->ordinal);
    protobuf_c_message_free_unpacked(m, NULL);
    if (trace == HEARD)
        eventual_judge(c, e->node);
}

static void take_start(struct eventual_check *c, uint32_t node)
{
    const Orrery__Instance *i = witness_instance(check_witness(c->check, node), "eventual");
    c->replicas[node].told = i != NULL;
    c->seen |= i != NULL;
    if (i)
        c->board = instance_number(i, "board_ms", 200) / 1e3;
}

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct eventual_check *c = judge;
    if (c->seen && c->judged_at != c->quiet_at)
        eventual_judge_quiet(c);
    if (e->node > REPLICAS_JUDGED)
        check_blind(c->check, &eventual_checker,
                    "the run has more replicas than the checker supports");
    else if (e->node && e->head.body == ORRERY__EVENT__BODY_START)
        take_start(c, e->node);
    else if (e->node && trace >= 0 && c->replicas[e->node].told &&
             !check_is_blind(c->check, &eventual_checker))
        take_trace(c, e, trace);
    else if (e->node == 0)
        c->quiet_at = c->check->now; /* The user did something, or a process came or went. */
}

static void take_path(void *judge, uint32_t from, uint32_t to)
{
    struct eventual_check *c = judge;
    (void)from;
    (void)to;
    c->quiet_at = c->check->now;
}

static const struct invariant invariants[] = {
    {.name = "converged",
     .holds = "replicas that had received all updates held the same state (convergence)"},
    {.name = "counted", .holds = "every counter equaled the sum of its acknowledged updates"},
    {.name = "replaced",
     .holds = "every write replaced the values that its replica had already seen"},
    {.name = "removed", .holds = "every remove deleted exactly the elements that it had observed"},
    {.name = "read-your-writes", .holds = "every session read its own writes, at any replica"},
    {.name = "monotonic-reads",
     .holds = "no session read a value older than one it had already read"},
    {.name = "monotonic-writes", .holds = "the writes of each session were applied in order"},
    {.name = "writes-follow-reads",
     .holds = "the writes of each session were ordered after the values it had read"},
    {.name = "heard",
     .holds = "every replica received every update soon after the last fault",
     .of_silence = true},
    {0},
};

static void judge_rest(void *judge)
{
    struct eventual_check *c = judge;
    if (c->seen)
        eventual_judge_quiet(c);
}

const struct checker eventual_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = begin,
    .entry = take_entry,
    .path = take_path,
    .needs_all = true,
    .end = judge_rest,
    .free = end_all,
};
