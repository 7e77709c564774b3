#include "history/serial.h"

#include "base/hash.h"
#include "base/must.h"
#include "base/sort.h"

#include <stdlib.h>
#include <string.h>

enum {
    TRIES = 64, /* For each transaction, before it is given up. */
    TRIES_MAX = 20000000,
    CROWD = 256,
    TIMES = 20, /* So often one lesson is learned. */
    IN_VAIN = 300,
};

/* Who was placed too early: somebody else comes before him. */
struct lesson {
    uint32_t before;
    uint32_t next; /* Of the same operation, + 1. */
    bool wrong;    /* That led nowhere, but may be learned again, */
    uint8_t times; /* since that may have been because of another: not for ever. */
};

struct placing {
    const struct versions *v;
    struct operation *const *all;
    enum serial kind;
    uint32_t *now;        /* By key: its version. */
    uint32_t *waiting;    /* By version: who has yet to read it. */
    uint32_t *held;       /* By key: who has read already, and will write it. */
    uint32_t *order;      /* Versions, by key and by when the first that knows them was over. */
    uint32_t *first;      /* By key: its place in `order`, */
    uint32_t *first_left; /* and that of the first whose writer is not placed. */
    uint32_t *rank;       /* By version: its place there. */
    uint32_t *was;        /* By version: what it was written over, once it is placed. */
    bool *placed;         /* By operation. */
    uint32_t *done;       /* In the order in which they were placed. */
    uint32_t n_done;
    struct lesson *lessons;
    uint32_t n_lessons;
    uint32_t *lesson; /* By operation: its first one, + 1. */
    uint64_t *due;    /* By operation: when the first was over that needs it. */
    uint64_t *since;  /* By operation: when it may happen first. */
    uint32_t *queue;  /* All, in that order. */
    uint32_t *window; /* Who may be placed, the most urgent first. */
    bool *begun;      /* By operation: it has read. */
    uint32_t n, next;
    bool hasty;        /* What comes late by real time may come. */
    uint32_t shakes;   /* So often it began anew from a while before; */
    uint32_t in_vain;  /* since it came further the last time. */
    uint32_t furthest; /* So many were placed then. */
    uint64_t tries;
};

static void count_writes(struct placing *p, uint32_t who, uint32_t *by_key, int by)
{
    const struct operation *o = p->all[who];
    for (uint32_t i = 0; i < o->n; i++)
        if (o->actions[i].role == ROLE_WRITES)
            by_key[o->actions[i].key] += (uint32_t)by;
}

/* When the first of those is over who may be placed: whoever began later comes later. */
static uint64_t first_over(struct placing *p)
{
    uint64_t over = NEVER;
    p->tries += p->n / 64;
    for (uint32_t i = 0; i < p->n; i++)
        over = p->all[p->window[i]]->completed < over ? p->all[p->window[i]]->completed : over;
    return over;
}

/* When somebody should come: as he is due, or after a shake some time before. */
static uint64_t turn(const struct placing *p, uint32_t who)
{
    uint64_t most = p->due[who] - p->all[who]->invoked;
    if (!p->shakes || p->due[who] == NEVER || p->due[who] < p->all[who]->invoked)
        return p->due[who];
    return p->due[who] - hash_word(p->shakes, who) % (most + 1);
}

static void wait(struct placing *p, uint32_t who)
{
    uint32_t at = p->n++;
    for (; at > 0 && turn(p, p->window[at - 1]) > turn(p, who); at--)
        p->window[at] = p->window[at - 1];
    p->window[at] = who;
}

/* Whoever can be next by real time; `anyway`: where that need not be kept also who comes later, and
 * else a crowd of them. */
static bool admit(struct placing *p, bool anyway)
{
    uint32_t n = p->v->history->operations.n;
    while (p->next < n && !p->v->committed[p->queue[p->next]])
        p->next++;
    bool later = p->next < n && p->since[p->queue[p->next]] > first_over(p);
    if (p->next == n || (anyway ? later && p->kind == SERIAL_REALTIME : later || p->n >= CROWD))
        return false;
    wait(p, p->queue[p->next++]);
    return true;
}

/* --- reading --- */

static bool can_read(const struct placing *p, const struct operation *o)
{
    for (uint32_t i = 0; i < o->n; i++) {
        const struct action *a = &o->actions[i];
        if (a->role == ROLE_READS && a->version != p->now[a->key])
            return false;
    }
    return true;
}

static void read_all(struct placing *p, const struct operation *o, uint32_t by)
{
    for (uint32_t i = 0; i < o->n; i++)
        if (o->actions[i].role == ROLE_READS)
            p->waiting[o->actions[i].version] += by;
}

/* --- writing --- */

/* Another version of the key was there before this one can have been: when a reader or the writer
 * of this one began, one of that was over already. */
static uint32_t comes_after(struct placing *p, uint32_t who, const struct action *a, uint32_t last)
{
    const struct version *all = p->v->all;
    uint32_t end = p->v->ordered ? 0 : p->first[a->key + 1], at; /* The order of lists is known. */
    while (p->first_left[a->key] < end && p->placed[all[p->order[p->first_left[a->key]]].writer])
        p->first_left[a->key]++;
    for (at = p->first_left[a->key]; at < end; at++) {
        uint32_t writer = all[p->order[at]].writer;
        if (writer != who && !p->placed[writer])
            return all[p->order[at]].over < all[last].begun && !p->hasty ? writer : NOBODY;
    }
    return NOBODY;
}

static uint32_t last_own(const struct placing *p, uint32_t version)
{
    const struct version *all = p->v->all;
    while (all[version].next && all[all[version].next].writer == all[version].writer)
        version = all[version].next;
    return version;
}

static bool can_write(struct placing *p, uint32_t who)
{
    const struct operation *o = p->all[who];
    const struct version *all = p->v->all;
    for (uint32_t i = 0; i < o->n; i++) {
        const struct action *a = &o->actions[i];
        uint32_t now = p->now[a->key];
        if (a->role != ROLE_WRITES)
            continue;
        uint32_t before = all[a->version].before, next = version_after(p->v, now);
        if (p->waiting[now] || (before && before != now) || (next && next != a->version) ||
            p->held[a->key] > p->begun[who] ||
            comes_after(p, who, a, last_own(p, a->version)) != NOBODY)
            return false;
    }
    return true;
}

static void write_all(struct placing *p, const struct operation *o)
{
    for (uint32_t i = 0; i < o->n; i++) {
        const struct action *a = &o->actions[i];
        if (a->role == ROLE_WRITES)
            p->was[a->version] = p->now[a->key];
        if (a->role == ROLE_WRITES || a->role == ROLE_WRITES_ON)
            p->now[a->key] = a->version;
    }
}

/* --- one after another --- */

/* One that it has to heed still, + 1; 0: none. */
static uint32_t lesson_of(const struct placing *p, uint32_t who)
{
    uint32_t i = p->lesson[who];
    while (i && (p->lessons[i - 1].wrong || p->placed[p->lessons[i - 1].before]))
        i = p->lessons[i - 1].next;
    return i;
}

static bool place(struct placing *p, uint32_t who)
{
    const struct operation *o = p->all[who];
    p->tries++;
    if (lesson_of(p, who))
        return false;
    if (!p->begun[who]) {
        if (!can_read(p, o))
            return false;
        read_all(p, o, UINT32_MAX); /* One less. */
    }
    if (!can_write(p, who)) {
        if (!p->begun[who])
            read_all(p, o, 1);
        return false;
    }
    write_all(p, o);
    p->placed[who] = true;
    p->done[p->n_done++] = who;
    if (p->begun[who])
        count_writes(p, who, p->held, -1);
    return true;
}

/* Of snapshots one that cannot write yet may read at least. */
static bool begin(struct placing *p)
{
    for (uint32_t i = 0; i < p->n && p->kind == SERIAL_SNAPSHOTS; i++) {
        uint32_t who = p->window[i];
        const struct operation *o = p->all[who];
        bool free = !p->begun[who] && can_read(p, o);
        for (uint32_t k = 0; k < o->n && free; k++)
            free = o->actions[k].role != ROLE_WRITES || !p->held[o->actions[k].key];
        if (!free)
            continue;
        p->begun[who] = true;
        read_all(p, o, UINT32_MAX);
        count_writes(p, who, p->held, 1);
        return true;
    }
    return false;
}

static bool place_one(struct placing *p)
{
    for (uint32_t i = 0; i < p->n; i++) {
        if (!place(p, p->window[i]))
            continue;
        p->n--;
        memmove(p->window + i, p->window + i + 1, (p->n - i) * sizeof *p->window);
        return true;
    }
    return false;
}

/* --- back, and another way --- */

static void take_back(struct placing *p)
{
    uint32_t who = p->done[--p->n_done];
    const struct operation *o = p->all[who];
    for (uint32_t i = 0; i < o->n; i++) {
        const struct action *a = &o->actions[i];
        if (a->role == ROLE_WRITES)
            p->now[a->key] = p->was[a->version];
        if (a->role != ROLE_WRITES && a->role != ROLE_WRITES_ON)
            continue;
        uint32_t rank = p->rank[a->version];
        if (p->v->all[a->version].last && rank < p->first_left[a->key])
            p->first_left[a->key] = rank;
    }
    if (!p->begun[who])
        read_all(p, o, 1);
    p->placed[who] = false;
    p->tries++;
    wait(p, who);
}

static bool learn(struct placing *p, uint32_t before, uint32_t who)
{
    if (who == NOBODY || who == before || p->all[who]->completed < p->all[before]->invoked)
        return false;
    for (uint32_t i = p->lesson[who]; i; i = p->lessons[i - 1].next)
        if (p->lessons[i - 1].before == before) {
            struct lesson *known = &p->lessons[i - 1];
            bool again = known->wrong && known->times < TIMES;
            known->wrong = known->wrong && !again;
            known->times += again;
            return again;
        }
    p->lessons = must_grow(p->lessons, p->n_lessons, p->n_lessons + 1, sizeof *p->lessons);
    p->lessons[p->n_lessons++] = (struct lesson){before, p->lesson[who], false, 1};
    p->lesson[who] = p->n_lessons;
    return true;
}

/* Whom somebody waits for. */
struct wait {
    uint32_t whom;  /* NOBODY: no one. */
    uint32_t early; /* Only because this one was placed before him; NOBODY: in any case. */
};

static bool reads(const struct operation *o, uint32_t version)
{
    for (uint32_t i = 0; i < o->n; i++)
        if (o->actions[i].role == ROLE_READS && o->actions[i].version == version)
            return true;
    return false;
}

/* Who is not in the window yet waits for whoever is over first. */
static uint32_t in_window(const struct placing *p, uint32_t who)
{
    uint32_t first = p->window[0];
    for (uint32_t i = 0; i < p->n; i++) {
        if (p->window[i] == who)
            return who;
        if (p->all[p->window[i]]->completed < p->all[first]->completed)
            first = p->window[i];
    }
    return first;
}

static uint32_t reader_of(const struct placing *p, uint32_t version, uint32_t but)
{
    for (uint32_t i = 0; i < p->n; i++)
        if (p->window[i] != but && reads(p->all[p->window[i]], version))
            return p->window[i];
    return NOBODY;
}

static struct wait wait_of(struct placing *p, uint32_t who)
{
    const struct operation *o = p->all[who];
    const struct version *all = p->v->all;
    uint32_t lesson = lesson_of(p, who);
    if (lesson)
        return (struct wait){in_window(p, p->lessons[lesson - 1].before), NOBODY};
    for (uint32_t i = 0; i < o->n; i++) {
        const struct action *a = &o->actions[i];
        uint32_t now = p->now[a->key];
        if (a->role == ROLE_READS && a->version != now)
            return (struct wait){in_window(p, all[a->version].writer), NOBODY};
        if (a->role != ROLE_WRITES)
            continue;
        if (p->waiting[now] > reads(o, now))
            return (struct wait){in_window(p, reader_of(p, now, who)), all[now].writer};
        uint32_t other = comes_after(p, who, a, last_own(p, a->version));
        if (other != NOBODY)
            return (struct wait){in_window(p, other), NOBODY};
    }
    return (struct wait){NOBODY, NOBODY};
}

/* They wait for each other in a circle. Where somebody in it must not write a key, since others
 * have yet to read what is there, he may instead come before whoever wrote that. Else something
 * that was learned before is wrong. */
static bool go_back(struct placing *p)
{
    uint32_t who = NOBODY, lesson = 0;
    if (p->n && !p->v->ordered && p->kind != SERIAL_SNAPSHOTS)
        who = p->window[p->tries % p->n]; /* Not always the same way. */
    for (uint32_t i = 0; i < 2 * p->n && who != NOBODY; i++) {
        struct wait w = wait_of(p, who);
        if (i >= p->n && learn(p, who, w.early)) {
            while (p->placed[w.early])
                take_back(p);
            return true;
        }
        lesson = i >= p->n && lesson_of(p, who) ? lesson_of(p, who) : lesson;
        who = w.whom;
    }
    if (lesson)
        p->lessons[lesson - 1].wrong = true;
    return lesson > 0;
}

/* Nothing more can be learned: some of the last are placed in other turns, each time more of them.
 */
static bool shake(struct placing *p)
{
    uint32_t back = 8U << (p->shakes % 8);
    p->in_vain = p->n_done > p->furthest ? 0 : p->in_vain + 1;
    p->furthest = p->n_done > p->furthest ? p->n_done : p->furthest;
    if (p->v->ordered || p->kind == SERIAL_SNAPSHOTS || p->in_vain == IN_VAIN)
        return false;
    p->shakes++;
    for (; back > 0 && p->n_done > 0; back--)
        take_back(p);
    for (uint32_t i = 0; i < p->n_lessons; i++) {
        p->lessons[i].wrong = true;
        p->lessons[i].times = 0;
    }
    return true;
}

/* False: all are placed, or nobody can be next. */
static bool go_on(struct placing *p)
{
    while (admit(p, false))
        ;
    if (p->n == 0 && p->next == p->v->history->operations.n)
        return false;
    if (place_one(p) || begin(p) || go_back(p))
        return true;
    p->hasty = p->kind != SERIAL_REALTIME;
    bool any = p->hasty && place_one(p);
    p->hasty = false;
    return any || admit(p, true) || shake(p);
}

/* Who is read by somebody must come before him. Readers mostly began later, so the newest tell
 * first. */
static uint64_t *find_due(const struct versions *v)
{
    const struct operations *l = &v->history->operations;
    uint64_t *due = must_alloc(l->n, sizeof *due);
    for (uint32_t i = 0; i < l->n; i++)
        due[i] = l->all[i]->completed;
    for (uint32_t i = l->n; i-- > 0;)
        for (uint32_t k = 0; k < l->all[i]->n; k++) {
            const struct action *a = &l->all[i]->actions[k];
            uint32_t writer = a->role == ROLE_READS ? v->all[a->version].writer : NOBODY;
            if (writer != NOBODY && due[i] < due[writer])
                due[writer] = due[i];
        }
    return due;
}

static int by_since(const void *a, const void *b, void *ctx)
{
    const uint64_t *since = ctx, x = since[*(const uint32_t *)a], y = since[*(const uint32_t *)b];
    return x < y ? -1 : x > y;
}

/* Who only reads may come as soon as what he reads is there, if real time need not be kept: he may
 * have read what was long gone. */
static void find_queue(struct placing *p)
{
    const struct versions *v = p->v;
    uint32_t n = v->history->operations.n;
    p->since = must_alloc(n, sizeof *p->since);
    p->queue = must_alloc(n, sizeof *p->queue);
    for (uint32_t i = 0; i < n; i++) {
        const struct operation *o = p->all[i];
        uint64_t there = 0;
        for (uint32_t k = 0; k < o->n; k++) {
            const struct action *a = &o->actions[k];
            uint32_t writer = a->role == ROLE_READS ? v->all[a->version].writer : NOBODY;
            uint64_t since = writer != NOBODY ? p->all[writer]->invoked : 0;
            since = a->role == ROLE_WRITES ? o->invoked : since;
            there = since > there ? since : there;
        }
        p->queue[i] = i;
        p->since[i] = p->kind == SERIAL_REALTIME || there > o->invoked ? o->invoked : there;
    }
    if (p->kind != SERIAL_REALTIME)
        sort_stable(p->queue, n, sizeof *p->queue, by_since, p->since);
}

static void find_versions(struct placing *p)
{
    const struct versions *v = p->v;
    uint32_t keys = v->history->keys.n, n = 0;
    p->first = must_alloc((size_t)keys + 1, sizeof *p->first);
    p->first_left = must_alloc(keys, sizeof *p->first_left);
    p->order = v->ordered ? NULL : versions_in_time(v, &n);
    p->rank = must_alloc(v->n, sizeof *p->rank);
    for (uint32_t i = 0; i < n; i++) {
        p->rank[p->order[i]] = i;
        p->first[v->all[p->order[i]].key + 1]++;
    }
    for (uint32_t key = 0; key < keys; key++) {
        p->first[key + 1] += p->first[key];
        p->first_left[key] = p->first[key];
    }
}

bool serial_find(const struct versions *v, enum serial kind)
{
    const struct operations *l = &v->history->operations;
    struct placing p = {.v = v, .all = l->all, .kind = kind};
    uint32_t keys = v->history->keys.n;
    p.now = must_alloc(keys, sizeof *p.now);
    p.placed = must_alloc(l->n, sizeof *p.placed);
    p.done = must_alloc(l->n, sizeof *p.done);
    p.lesson = must_alloc(l->n, sizeof *p.lesson);
    p.was = must_alloc(v->n, sizeof *p.was);
    p.held = must_alloc(keys, sizeof *p.held);
    p.waiting = must_alloc(v->n, sizeof *p.waiting);
    p.window = must_alloc(l->n, sizeof *p.window);
    p.begun = must_alloc(l->n, sizeof *p.begun);
    p.due = find_due(v);
    find_versions(&p);
    find_queue(&p);
    for (uint32_t key = 0; key < keys; key++)
        p.now[key] = key;
    for (uint32_t i = 0; i < v->n; i++)
        p.waiting[i] = v->all[i].readers;
    uint64_t tries = TRIES * (uint64_t)l->n + 100000;
    while (p.tries < (tries < TRIES_MAX ? tries : TRIES_MAX) && go_on(&p))
        ;
    bool all = p.n == 0 && p.next == l->n;
    free(p.now);
    free(p.placed);
    free(p.done);
    free(p.lesson);
    free(p.lessons);
    free(p.was);
    free(p.rank);
    free(p.order);
    free(p.first);
    free(p.first_left);
    free(p.held);
    free(p.waiting);
    free(p.window);
    free(p.begun);
    free(p.due);
    free(p.since);
    free(p.queue);
    return all;
}
