/* Checks a replicated register for availability and convergence. Linearizability is checked
 * separately, from the history.
 *
 * Availability means that every running replica serves every request, so a rejection is a violation
 * (Gilbert and Lynch, 2002). Only the AP mode guarantees it. Convergence means that the replicas
 * soon agree once they can all communicate. */
#include "check/checker.h"

#include "base/hash.h"
#include "base/must.h"
#include "cap.pb-c.h"
#include "subjects/cap/cap.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REPLICAS_TRACKED = 256 };
/* A request counts as unanswered after this long. */
static const uint64_t reply_timeout_ns = 10 * NS_PER_S;
/* A network link counts as faulty if its delay exceeds this limit. */
static const uint64_t slow_ns = NS_PER_S;

struct stored_version {
    uint64_t key; /* The hash of the key. */
    uint64_t number;
    uint32_t node;
    uint64_t event;
    uint64_t at_ns; /* When the replica stored this version. */
};

struct pending_request {
    uint64_t call;
    uint64_t event;
    uint64_t at_ns;
};

struct replica {
    bool started;    /* True once the replica's Start event has been seen. */
    uint32_t store;  /* Identifies the replica's cluster by the ID of the cluster's first node. */
    bool always;     /* True if the replica guarantees availability. */
    double retry_ms; /* The interval between replication attempts. */
    struct stored_version *held;
    uint32_t n_held;
    struct pending_request *open;
    uint32_t n_open;
};

struct cap_check {
    struct check *check;
    /* The state of each replica, indexed by node number. */
    struct replica replicas[REPLICAS_TRACKED + 1];
    uint64_t quiet_at;        /* The time of the latest fault or command. */
    bool convergence_checked; /* True if convergence has been checked since the time `quiet_at`. */
    bool seen;
};

static void *create_checker(struct check *check)
{
    struct cap_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    return c;
}

static void free_checker(void *checker)
{
    struct cap_check *c = checker;
    for (uint32_t i = 0; i <= REPLICAS_TRACKED; i++) {
        free(c->replicas[i].held);
        free(c->replicas[i].open);
    }
    free(c);
}

static void restart_quiet_period(struct cap_check *c)
{
    c->quiet_at = c->check->now;
    c->convergence_checked = false;
}

static void on_node_start(struct cap_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const Orrery__Instance *i = witness_instance(w, "cap");
    struct replica *r = &c->replicas[node];
    restart_quiet_period(c);
    if (!i)
        return;
    const char *mode = instance_setting(i, "way");
    size_t n = i->n_members ? i->n_members : w->start->n_members;
    const uint32_t *members = i->n_members ? i->members : w->start->members;
    c->seen = r->started = true;
    r->store = n ? members[0] : node;
    r->always = mode && strcmp(mode, "always") == 0;
    r->retry_ms = instance_number(i, "again_ms", 500);
    r->n_held = r->n_open = 0;
}

/* --- Availability --- */

static void on_request(struct cap_check *c, const struct entry *e, const Cap__Asked *m)
{
    struct replica *r = &c->replicas[e->node];
    r->open = must_grow(r->open, r->n_open, r->n_open + 1, sizeof *r->open);
    r->open[r->n_open++] = (struct pending_request){m->call, e->ordinal, c->check->now};
}

static void check_reply_availability(struct cap_check *c, const struct entry *e, uint64_t call,
                                     bool refused)
{
    struct replica *r = &c->replicas[e->node];
    uint32_t i = 0;
    while (i < r->n_open && r->open[i].call != call)
        i++;
    if (i == r->n_open)
        return;
    struct pending_request asked = r->open[i];
    r->open[i] = r->open[--r->n_open];
    if (!r->always && !refused)
        return;
    struct finding *f = check_find(c->check, "cap", "available");
    if (!r->always) {
        static const struct excuse consistent = {"request was rejected", "requests were rejected",
                                                 "the replica was set to prefer consistency"};
        finding_excuse(f, &consistent, 1);
        return;
    }
    f->judged++;
    if (refused)
        finding_refute(f, (uint64_t[]){asked.event, e->ordinal}, 2,
                       "n%u was running but rejected a request", e->node);
}

static void check_unanswered_requests(struct cap_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const struct replica *r = &c->replicas[node];
    bool fit = w && w->alive && !w->paused && !w->disk_faulty && !w->holes && r->always;
    for (uint32_t i = 0; fit && i < r->n_open; i++) {
        const struct pending_request *q = &r->open[i];
        if (c->check->now < q->at_ns + reply_timeout_ns || w->disturbed_at >= q->at_ns)
            continue;
        struct finding *f = check_find(c->check, "cap", "available");
        f->judged++;
        finding_refute(f, &q->event, 1, "n%u was running but never answered a request", node);
    }
}

/* --- Convergence --- */

static void on_value_stored(struct cap_check *c, const struct entry *e, const Cap__Kept *m)
{
    struct replica *r = &c->replicas[e->node];
    uint64_t key = hash_text(bytes_of(m->key.data, m->key.len));
    uint32_t i = 0;
    while (i < r->n_held && r->held[i].key != key)
        i++;
    if (i == r->n_held) {
        r->held = must_grow(r->held, i, i + 1, sizeof *r->held);
        r->n_held++;
    }
    r->held[i] = (struct stored_version){key, m->number, m->saver, e->ordinal, c->check->now};
}

static bool all_can_communicate(const struct cap_check *c)
{
    for (uint32_t i = 1; i <= c->check->n && i <= REPLICAS_TRACKED; i++) {
        const struct witness *w = check_witness(c->check, i);
        if (c->replicas[i].started && !w->removed && (!w->alive || w->paused || w->disk_faulty))
            return false;
    }
    return faults_carry(&c->check->faults, slow_ns);
}

static const struct stored_version *find_version(const struct replica *r, uint64_t key)
{
    for (uint32_t i = 0; i < r->n_held; i++)
        if (r->held[i].key == key)
            return &r->held[i];
    return NULL;
}

static bool is_newer(const struct stored_version *a, const struct stored_version *b)
{
    return !b || a->number > b->number || (a->number == b->number && a->node > b->node);
}

/* Returns a replica in `node`'s cluster that lacks the key or has an older version than `held`.
 * Returns 0 if there is none. */
static uint32_t find_lagging_replica(const struct cap_check *c, uint32_t node,
                                     const struct stored_version *held)
{
    for (uint32_t i = 1; i <= REPLICAS_TRACKED; i++) {
        const struct replica *r = &c->replicas[i];
        const struct witness *w = r->started ? check_witness(c->check, i) : NULL;
        if (w && !w->removed && r->store == c->replicas[node].store &&
            is_newer(held, find_version(r, held->key)))
            return i;
    }
    return 0;
}

/* Returns how long the replicas may take to converge. This allows for five replication attempts,
 * slow disks and one round trip. */
static uint64_t convergence_timeout_ns(const struct cap_check *c)
{
    double again_ms = 0;
    for (uint32_t i = 1; i <= REPLICAS_TRACKED; i++)
        if (c->replicas[i].started && c->replicas[i].retry_ms > again_ms)
            again_ms = c->replicas[i].retry_ms;
    uint64_t transit = c->check->base_latency_ns + faults_longest_delay(&c->check->faults);
    return (uint64_t)(5 * again_ms * NS_PER_MS) + 2 * NS_PER_S + 2 * transit +
           c->check->slowest_disk_ns;
}

static void report_divergence(struct cap_check *c, uint32_t node, uint32_t other, uint64_t event)
{
    struct finding *f = check_find(c->check, "cap", "equal");
    f->judged++;
    c->convergence_checked = true;
    if (check_witness(c->check, node)->holes || check_witness(c->check, other)->holes)
        finding_unknown(f, "events of n%u or n%u are missing", node, other);
    else
        finding_refute(f, &event, 1,
                       "n%u never received the data of n%u, although no fault prevented it", other,
                       node);
}

static void check_convergence(struct cap_check *c)
{
    if (!c->seen || c->convergence_checked || !all_can_communicate(c))
        return;
    uint32_t compared = 0, differ = 0;
    for (uint32_t i = 1; i <= REPLICAS_TRACKED; i++)
        for (uint32_t k = 0; k < c->replicas[i].n_held && !check_witness(c->check, i)->removed;
             k++, compared++) {
            const struct stored_version *held = &c->replicas[i].held[k];
            uint32_t other = find_lagging_replica(c, i, held);
            uint64_t since = held->at_ns > c->quiet_at ? held->at_ns : c->quiet_at;
            differ += other != 0;
            if (other && c->check->now >= since + convergence_timeout_ns(c)) {
                report_divergence(c, i, other, held->event);
                return;
            }
        }
    c->convergence_checked = compared > 0 && differ == 0;
    if (c->convergence_checked)
        check_find(c->check, "cap", "equal")->judged++;
}

/* --- Event dispatch --- */

enum { ASKED, ANSWERED, REFUSED, KEPT };

static const char *const traces[] = {[ASKED] = "cap.Asked",
                                     [ANSWERED] = "cap.Answered",
                                     [REFUSED] = "cap.Refused",
                                     [KEPT] = "cap.Kept",
                                     NULL};

static void on_trace(struct cap_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        &cap__asked__descriptor, &cap__answered__descriptor, &cap__refused__descriptor,
        &cap__kept__descriptor};
    struct bytes body = trace_body(e->head.payload);
    ProtobufCMessage *m = protobuf_c_message_unpack(types[trace], NULL, body.len, body.base);
    if (!m)
        return;
    if (trace == ASKED)
        on_request(c, e, (const Cap__Asked *)m);
    else if (trace == ANSWERED)
        check_reply_availability(c, e, ((const Cap__Answered *)m)->call, false);
    else if (trace == REFUSED)
        check_reply_availability(c, e, ((const Cap__Refused *)m)->call, true);
    else
        on_value_stored(c, e, (const Cap__Kept *)m);
    protobuf_c_message_free_unpacked(m, NULL);
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct cap_check *c = checker;
    if (e->node > REPLICAS_TRACKED)
        return;
    if (e->node == 0)
        restart_quiet_period(c); /* A process started or exited, or the user gave a command. */
    else if (e->head.body == ORRERY__EVENT__BODY_START)
        on_node_start(c, e->node);
    else if (trace >= 0 && c->replicas[e->node].started)
        on_trace(c, e, trace);
    if (trace == KEPT)
        check_convergence(c);
}

static void on_link_change(void *checker, uint32_t from, uint32_t to)
{
    (void)from;
    (void)to;
    restart_quiet_period(checker);
}

static void finish_checks(void *checker)
{
    struct cap_check *c = checker;
    check_convergence(c);
    for (uint32_t i = 1; i <= REPLICAS_TRACKED; i++)
        if (c->replicas[i].started)
            check_unanswered_requests(c, i);
}

static const struct invariant invariants[] = {
    {.name = "available",
     .holds = "every running replica served every client request",
     .by_absence = true},
    {.name = "equal",
     .holds = "all replicas converged once they could communicate again",
     .by_absence = true},
    {0},
};

const struct checker cap_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .path = on_link_change,
    .end = finish_checks,
    .free = free_checker,
};
