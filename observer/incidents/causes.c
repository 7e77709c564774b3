#include "incidents/causes.h"

#include "base/comma_list.h"
#include "incidents/internal.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Faults must account for this share of a wait, unless they can break it by losing one message. */
static const double significant_share = 0.25;
/* A fault is unnecessary if the others account for this much of what all of them do. */
static const double sufficient_share = 0.9;
/* If a wait has no duration, delays are compared with this typical timeout. */
static const double typical_wait_ns = 1e9;
/* A timeout would have been safe if it exceeds the estimated wait by this factor. */
static const double safety_factor = 1.25;
/* On a lossy link, a longer timeout would have been safe if it leaves at most this share of the
 * failures. */
static const double unlucky_share = 0.3;

/* The part that one period played in the silence of one peer. */
struct charge {
    const struct period *period;
    uint32_t waiter, peer, from, to;
    double share;
    bool blocks; /* No message could pass at the end of the wait. */
    bool examined, removed;
};

struct charges {
    struct charge *all; /* Ordered by waiter, and then by peer. */
    size_t n;
};

/* --- sets of causes --- */

static void add_cause(struct causes *set, struct cause cause)
{
    uint32_t at = 0;
    while (at < set->n && set->all[at].event < cause.event)
        at++;
    struct cause *slot = set->all + at;
    if (at < set->n && slot->event == cause.event) {
        slot->nodes |= cause.nodes;
        if (cause.setting != slot->setting)
            slot->other_setting = cause.setting;
        slot->widespread |= cause.widespread || slot->from != cause.from || slot->to != cause.to;
    } else if (set->n == CAUSES_MAX) {
        set->incomplete = true;
    } else {
        memmove(slot + 1, slot, (set->n++ - at) * sizeof *slot);
        *slot = cause;
    }
}

static void add_redundant(struct causes *set, uint32_t incident)
{
    for (uint32_t i = 0; i < set->n_redundant; i++)
        if (set->redundant[i] == incident)
            return;
    if (set->n_redundant < CAUSES_MAX)
        set->redundant[set->n_redundant++] = incident;
}

void causes_merge(struct causes *into, struct causes more)
{
    for (uint32_t i = 0; i < more.n; i++)
        add_cause(into, more.all[i]);
    for (uint32_t i = 0; i < more.n_redundant; i++)
        add_redundant(into, more.redundant[i]);
    into->incomplete |= more.incomplete;
}

struct causes causes_of_action(const struct incident *x)
{
    struct causes set = {0};
    if (x)
        add_cause(&set, (struct cause){.event = x->root.ordinal, .incident = x->id});
    return set;
}

struct causes causes_of_skew(const struct tracker *t, uint32_t node, bool ahead, uint64_t ns)
{
    if (!set_has(t->all, node))
        return (struct causes){0};
    const struct tracked_node *n = &t->nodes[node];
    bool fits = n->clock.from_ns <= ns && n->clock_was_ahead == ahead;
    return causes_of_action(fits ? incident_get(t, n->clock.fault) : NULL);
}

struct causes causes_of_drop(const struct tracker *t, uint32_t from, uint32_t to, const char *type,
                             uint64_t drop)
{
    const struct periods *link = ledger_periods(t, from, to);
    const struct period *found = NULL;
    struct causes set = {0};
    for (const struct period *p = link->all; p < link->all + link->n; p++) {
        const bool applies = p->kind <= LINK_LOSES && p->fault < drop &&
                             (!p->repair || p->repair > drop) &&
                             (!type || !*p->scope || strcmp(p->scope, type) == 0);
        /* A hold drops a message only on request, so every other fault is more likely. */
        if (applies && (!found || found->kind == LINK_HOLDS ||
                        (p->kind != LINK_HOLDS && p->size > found->size)))
            found = p;
    }
    if (found)
        add_cause(&set, (struct cause){.event = found->fault,
                                       .incident = found->incident,
                                       .from = (uint8_t)from,
                                       .to = (uint8_t)to});
    return set;
}

bool causes_contain(const struct causes *set, uint32_t incident)
{
    for (uint32_t i = 0; i < set->n; i++)
        if (set->all[i].incident == incident)
            return true;
    return false;
}

bool causes_cover(const struct causes *set, const struct causes *subset)
{
    const struct cause *own = set->all, *end = set->all + set->n;
    for (const struct cause *c = subset->all; c < subset->all + subset->n; c++) {
        while (own < end && own->event != c->event)
            own++;
        if (own == end || (c->nodes & ~own->nodes))
            return false;
    }
    return true;
}

const struct period *cause_period_at(const struct tracker *t, const struct cause *cause,
                                     uint32_t from, uint32_t to)
{
    const struct periods *place = ledger_periods(t, from, to);
    const struct period *found = NULL;
    for (const struct period *p = place->all; p < place->all + place->n; p++)
        if (p->fault == cause->event && (!found || found->repair || !p->repair))
            found = p;
    return found;
}

const struct period *cause_period(const struct tracker *t, const struct cause *cause)
{
    const struct period *p = cause_period_at(t, cause, cause->from, cause->to);
    return p && !p->repair ? p : NULL;
}

static node_set unrepaired_nodes(const struct tracker *t, const struct cause *c)
{
    node_set found = 0;
    FOR_NODES (node, c->nodes) {
        const struct period *p = cause_period_at(t, c, node, node);
        found |= p && !p->repair ? node_bit(node) : 0;
    }
    return found;
}

/* Returns whether any part of the cause is in effect. */
static bool cause_lasts(const struct tracker *t, const struct cause *c)
{
    if (c->setting)
        return setting_cause_lasts(t, c);
    if (c->from)
        return cause_period(t, c) || unrepaired_nodes(t, c);
    const struct incident *x = incident_get(t, c->incident);
    return x && (x->outages || x->in_force);
}

bool causes_in_effect(const struct tracker *t, const struct causes *set)
{
    for (const struct cause *c = set->all; c < set->all + set->n; c++)
        if (!cause_lasts(t, c) || unrepaired_nodes(t, c) != c->nodes)
            return false;
    return set->n > 0;
}

bool causes_repaired(const struct tracker *t, const struct causes *set)
{
    for (const struct cause *c = set->all; c < set->all + set->n; c++)
        if (cause_lasts(t, c))
            return false;
    return true;
}

struct causes causes_remaining_of(const struct tracker *t, const struct incident *x)
{
    bool removed = x->nodes && !(x->nodes & t->all);
    bool lasts = x->kind == KIND(FAULT) ? x->outages || x->periods : settings_remain_of(t, x);
    struct causes set = causes_of_action(lasts && !removed ? x : NULL);
    set.all->nodes = x->nodes & t->all;
    set.all->nodes = unrepaired_nodes(t, set.all);
    return set;
}

bool causes_end_with(const struct causes *set, uint32_t incident)
{
    return set->n > 0 && set->all[set->n - 1].incident == incident;
}

struct incident *causes_newest(const struct tracker *t, struct causes set)
{
    while (set.n && set.all[set.n - 1].setting)
        set.n--;
    return set.n ? incident_get(t, set.all[set.n - 1].incident) : NULL;
}

/* --- shares --- */

/* A short wait can end before TCP retransmits, so a message that is overdue by then counts too. */
static bool lost_a_message(const struct period *loss, const struct wait *w)
{
    double grace_ns =
        fmin(1e6 * RETRANSMISSION_MS, significant_share * (double)(w->until_ns - w->since_ns));
    return loss->witnessed_ns >= w->since_ns ||
           (loss->due_ns && loss->due_ns + (uint64_t)grace_ns < w->until_ns);
}

static double share_of_wait(const struct tracker *t, const struct period *p, const struct wait *w)
{
    bool instant = w->since_ns == w->until_ns, unseen = !t->ledger.has_messages;
    if (p->from_ns > w->until_ns || p->to_ns <= w->since_ns ||
        (w->endless && p->kind > LINK_IS_CUT) ||
        (*p->scope && !comma_list_matches(w->types, p->scope)))
        return 0;
    double wait_ns = instant ? typical_wait_ns : (double)(w->until_ns - w->since_ns);
    double overlap_ns =
        fmin((double)p->to_ns, (double)w->until_ns) - fmax((double)p->from_ns, (double)w->since_ns);
    double covered = instant ? 1 : overlap_ns / wait_ns;
    switch (p->kind) {
    case NODE_IS_DOWN: /* Even a brief crash loses the request, and the node's role. */
        return fmax(covered, significant_share);
    case NODE_IS_PAUSED:
    case LINK_IS_CUT:
        return covered;
    case LINK_HOLDS:
        return p->witnessed_ns || unseen || instant ? covered : 0;
    case LINK_LOSES_TYPES:
        return p->witnessed_ns >= w->since_ns || unseen ? p->size * covered : 0;
    case LINK_DELAYS_TYPES:
        return p->witnessed_ns >= w->since_ns || unseen ? fmin(covered, p->size / wait_ns) : 0;
    case LINK_LOSES:
        return p->size >= significant_share || lost_a_message(p, w) ? fmin(p->size, 1) * covered
                                                                    : 0;
    case LINK_DELAYS:
        return fmin(covered, p->size / wait_ns);
    case LINK_JITTERS: /* The size is a standard deviation. */
        return fmin(covered, 2 * p->size / wait_ns);
    case LINK_THROTTLES: /* Without message events, assume that a kilobyte is waiting. */
        return fmin(covered,
                    (unseen ? 1e12 / p->size : (double)(p->due_ns - p->witnessed_ns)) / wait_ns);
    case DISK_IS_SLOW:
        return !w->no_sync && (p->witnessed_ns || unseen) ? fmin(covered, p->size / wait_ns) : 0;
    default: /* A failing disk matters once its node has exited. */
        return 0;
    }
}

static void charge_place(const struct tracker *t, const struct wait *w, uint32_t peer,
                         const uint32_t ends[2], struct charges *into)
{
    const struct periods *place = ledger_periods(t, ends[0], ends[1]);
    for (const struct period *p = place->all; p < place->all + place->n; p++) {
        double share = share_of_wait(t, p, w);
        bool lasts = p->to_ns > w->until_ns;
        /* A waiter that has been restarted began its wait afterward. */
        if (share > 0 && (lasts || p->kind != NODE_IS_DOWN || ends[0] == peer))
            into->all[into->n++] = (struct charge){.period = p,
                                                   .waiter = w->waiter,
                                                   .peer = peer,
                                                   .from = ends[0],
                                                   .to = ends[1],
                                                   .share = share,
                                                   .blocks = lasts && p->kind <= LINK_HOLDS};
    }
}

/* Adds up the charges of one fault, or of all faults if `fault` is 0. Delays accumulate, but a
 * message can be blocked only once. */
static double total_share(struct charges list, uint64_t fault)
{
    double blocked = 0, delayed = 0;
    for (const struct charge *c = list.all; c < list.all + list.n; c++) {
        if (c->removed || (fault && c->period->fault != fault))
            continue;
        if (c->blocks)
            blocked = fmax(blocked, c->share);
        else
            delayed += c->share;
    }
    return fmin(1, blocked + delayed);
}

/* Appends the charges that matter for the silence of one peer. */
static void charge_peer(const struct tracker *t, const struct wait *w, uint32_t peer,
                        struct buf *into)
{
    const uint32_t places[][2] = {
        {peer, peer}, {w->waiter, w->waiter}, {peer, w->waiter}, {w->waiter, peer}};
    struct charge room[4 * PERIODS_MAX];
    struct charges found = {room, 0};
    size_t n_places = peer == w->waiter ? 1 : w->one_way ? 3 : 4;
    for (size_t i = 0; i < n_places; i++)
        charge_place(t, w, peer, places[i], &found);
    double largest = 0;
    bool stopped = false;
    for (const struct charge *c = room; c < room + found.n; c++) {
        largest = fmax(largest, total_share(found, c->period->fault));
        stopped |= c->blocks && c->from == c->to && c->share >= 1;
    }
    bool significant = total_share(found, 0) >= significant_share;
    for (const struct charge *c = room; c < room + found.n; c++) {
        /* The links and the disk of a node that was stopped all along are irrelevant. */
        bool matters = stopped       ? c->blocks && c->from == c->to
                       : significant ? total_share(found, c->period->fault) >= largest / 2
                                     : c->period->kind <= LINK_LOSES;
        if (matters)
            buf_append(into, bytes_of(c, sizeof *c));
    }
}

/* --- the necessary faults --- */

static int compare_descending(const void *a, const void *b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return (x < y) - (x > y);
}

/* Returns how well the faults explain that every waiter missed more peers than it could spare. */
static double explained_share(struct charges list, node_set waiters, uint32_t spare)
{
    double weakest = 1;
    size_t at = 0;
    FOR_NODES (waiter, waiters) {
        double shares[NODE_SET_SIZE];
        size_t n = 0;
        while (at < list.n && list.all[at].waiter == waiter) {
            struct charges peer = {list.all + at, 0};
            for (; at < list.n && list.all[at].waiter == waiter &&
                   list.all[at].peer == peer.all->peer;
                 at++)
                peer.n++;
            shares[n++] = total_share(peer, 0);
        }
        qsort(shares, n, sizeof *shares, compare_descending);
        weakest = fmin(weakest, spare < n ? shares[spare] : 0);
    }
    return weakest;
}

/* Numbers the faults from oldest to newest. The links of one command are a single fault. */
static uint64_t fault_number(const struct charge *c)
{
    return c->period->fault * NODE_SET_SIZE + (c->from == c->to ? c->from : 0);
}

/* Returns the next fault to try to do without, or 0. Repaired faults go first, then the newest. */
static uint64_t next_to_examine(struct charges list, uint64_t until_ns)
{
    uint64_t newest = 0, newest_repaired = 0;
    for (const struct charge *c = list.all; c < list.all + list.n; c++) {
        uint64_t *best = c->period->to_ns <= until_ns ? &newest_repaired : &newest;
        if (!c->examined && fault_number(c) > *best)
            *best = fault_number(c);
    }
    return newest_repaired ? newest_repaired : newest;
}

static void set_removed(struct charges list, uint64_t fault, bool removed)
{
    for (struct charge *c = list.all; c < list.all + list.n; c++)
        if (fault_number(c) == fault) {
            c->examined = true;
            c->removed = removed;
        }
}

/* The faults of two message types cannot stand in for each other, because the wait may have needed
 * only one of those types. */
static bool is_only_fault_of_its_type(struct charges list, uint64_t fault)
{
    bool typed = false;
    for (const struct charge *c = list.all; c < list.all + list.n; c++)
        typed |= fault_number(c) == fault && *c->period->scope;
    for (const struct charge *c = list.all; typed && c < list.all + list.n; c++) {
        if (c->removed)
            continue;
        if (!*c->period->scope)
            return false;
        for (const struct charge *own = list.all; own < list.all + list.n; own++)
            if (fault_number(own) == fault && strcmp(own->period->scope, c->period->scope) == 0)
                return false;
    }
    return typed;
}

static struct causes select_necessary(struct charges list, node_set waiters, const struct wait *w)
{
    struct causes set = {0};
    double explained = explained_share(list, waiters, w->spare);
    /* One lost message can break one wait, but it does not stop a whole group. */
    if (explained <= 0 || (set_size(waiters) > 1 && explained < significant_share))
        return set;
    for (uint64_t fault; (fault = next_to_examine(list, w->until_ns));) {
        set_removed(list, fault, true);
        if (explained_share(list, waiters, w->spare) < sufficient_share * explained ||
            is_only_fault_of_its_type(list, fault))
            set_removed(list, fault, false);
    }
    for (const struct charge *c = list.all; c < list.all + list.n; c++)
        if (!c->removed)
            add_cause(&set, (struct cause){.nodes = c->from == c->to ? node_bit(c->from) : 0,
                                           .event = c->period->fault,
                                           .incident = c->period->incident,
                                           .from = (uint8_t)c->from,
                                           .to = (uint8_t)c->to});
        else if (c->share >= sufficient_share * explained)
            add_redundant(&set, c->period->incident);
    return set;
}

/* --- the settings that govern a wait --- */

/* Estimates how long the faults of one link or node have held up a message, apart from packet loss.
 * Raises `*loss` to the link's loss rate. */
static double delay_at(const struct tracker *t, const struct wait *w, uint32_t from, uint32_t to,
                       double *loss)
{
    const struct periods *place = ledger_periods(t, from, to);
    double ns = from == to ? 0 : (double)timeline_info(t->timeline)->base_latency_ns;
    for (const struct period *p = place->all; p < place->all + place->n; p++) {
        if (share_of_wait(t, p, w) <= 0)
            continue;
        if (p->kind == LINK_DELAYS || p->kind == LINK_DELAYS_TYPES || p->kind == DISK_IS_SLOW)
            ns += p->size;
        else if (p->kind == LINK_JITTERS)
            ns += 2 * p->size;
        else if ((p->kind == LINK_LOSES || p->kind == LINK_LOSES_TYPES) && p->size < 1)
            *loss = fmax(*loss, p->size);
        else
            return HUGE_VAL;
    }
    return ns;
}

/* Returns the delay of the slowest peer that the waiter needed. It may be infinite. */
static double delay_of_wait(const struct tracker *t, const struct wait *w, double resend_ns)
{
    double delays[NODE_SET_SIZE];
    size_t n = 0;
    FOR_NODES (peer, w->peers) {
        double loss = 0, ns = delay_at(t, w, w->waiter, w->waiter, &loss);
        if (peer != w->waiter)
            ns += delay_at(t, w, peer, peer, &loss) + delay_at(t, w, peer, w->waiter, &loss) +
                  (w->one_way ? 0 : delay_at(t, w, w->waiter, peer, &loss));
        double resends = loss > 0 ? ceil(log(unlucky_share) / log(loss)) : 0;
        delays[n++] = (w->two_rounds ? 2 * ns : ns) + resends * resend_ns;
    }
    qsort(delays, n, sizeof *delays, compare_descending);
    return w->spare < n ? delays[w->spare] : HUGE_VAL;
}

double wait_estimate_ns(const struct tracker *t, struct wait wait)
{
    wait.until_ns = wait.until_ns ? wait.until_ns : t->now.ns;
    return delay_of_wait(t, &wait, 1e6 * RETRANSMISSION_MS);
}

struct causes causes_of_timing(const struct tracker *t, struct wait wait)
{
    if (!wait.timeout || !t->settings_changed)
        return (struct causes){0};
    wait.until_ns = wait.until_ns ? wait.until_ns : t->now.ns;
    uint32_t sender = set_next(wait.peers, 0);
    double interval_ms = wait.interval ? (double)tracker_setting(t, sender, wait.interval) : 0;
    double timeout_ms = (double)tracker_setting(t, wait.waiter, wait.timeout);
    double delay_ms =
        delay_of_wait(t, &wait, 1e6 * (wait.interval ? interval_ms : RETRANSMISSION_MS)) / 1e6;
    double needed_ms = wait.interval ? interval_ms + delay_ms : fmax(delay_ms, timeout_ms);
    if (!(needed_ms < UINT32_MAX))
        return (struct causes){0};
    struct causes set = causes_of_setting(t, wait.waiter, wait.timeout,
                                          (uint64_t)ceil(safety_factor * needed_ms), UINT64_MAX);
    double safe_interval_ms = timeout_ms / safety_factor - delay_ms;
    if (wait.interval && safe_interval_ms >= 1)
        causes_merge(&set,
                     causes_of_setting(t, sender, wait.interval, 1, (uint64_t)safe_interval_ms));
    return set;
}

/* --- waits --- */

static struct causes find_causes(const struct tracker *t, node_set waiters, struct wait w)
{
    struct buf charges = {0};
    struct causes set = {0};
    w.until_ns = w.until_ns ? w.until_ns : t->now.ns;
    w.since_ns = w.since_ns < w.until_ns ? w.since_ns : w.until_ns;
    FOR_NODES (waiter, waiters) {
        w.waiter = waiter;
        FOR_NODES (peer, w.peers)
            charge_peer(t, &w, peer, &charges);
    }
    if (charges.len)
        set = select_necessary(
            (struct charges){(void *)charges.base, charges.len / sizeof(struct charge)}, waiters,
            &w);
    buf_free(&charges);
    FOR_NODES (waiter, w.timeout ? waiters : 0) {
        w.waiter = waiter;
        causes_merge(&set, causes_of_timing(t, w));
    }
    return set;
}

struct causes causes_of_wait(const struct tracker *t, struct wait wait)
{
    return find_causes(t, node_bit(wait.waiter), wait);
}

struct causes causes_of_each_wait(const struct tracker *t, struct wait wait)
{
    struct causes set = {0};
    node_set peers = wait.peers;
    FOR_NODES (peer, peers) {
        wait.peers = node_bit(peer);
        causes_merge(&set, causes_of_wait(t, wait));
    }
    return set;
}

struct causes causes_of_lost_majority(const struct tracker *t, struct wait wait)
{
    wait.spare = (set_size(wait.peers) - 1) / 2;
    return find_causes(t, wait.peers, wait);
}

struct incident *cause_of_silence(const struct tracker *t, uint32_t from, uint32_t to,
                                  uint64_t since_ns)
{
    return causes_newest(t, causes_of_wait(t, WAIT(to, node_bit(from), since_ns, .one_way = true)));
}

struct incident *cause_of_no_reply(const struct tracker *t, uint32_t asker, node_set peers,
                                   uint64_t since_ns)
{
    return causes_newest(t, causes_of_each_wait(t, WAIT(asker, peers, since_ns)));
}
