/* Checks quorum reads and writes. A read must see an earlier acknowledged write only if both used
 * strict quorums and R + W > N. Reads must be monotonic only if they also perform read repair. The
 * `invariants` table lists the properties. */
#include "check/checker.h"

#include "base/must.h"
#include "history/registers/regular.h"
#include "quorum.pb-c.h"
#include "subjects/quorum/check_dots.h"
#include "subjects/quorum/quorum.h"

#include <stdlib.h>
#include <string.h>

enum { COORDINATORS_MAX = 1024, VALUES_TRACKED = 64 };

struct dot {
    uint32_t node;
    uint32_t life;
    uint64_t counter;
};

struct request_model {
    uint64_t number;
    uint64_t key; /* The hash of the key. */
    Quorum__Verb verb;
    uint32_t needed;
    bool strict;
    bool repairs;
    uint64_t class;
    uint64_t asked; /* The event that started the request. */
    uint32_t write;
    struct pending_read reading;
    struct pending_read reading_any; /* The same read in `any_quorums`. */
    uint64_t began;
    /* The replicas that stored the write. With hinted handoff, this lists the intended replica
     * instead of its substitute. */
    uint32_t stored[16];
    uint32_t n_stored;
    /* The write's causal context, which lists the versions that the write replaces. */
    struct dot *seen;
    uint32_t n_seen;
};

struct coordinator {
    bool started;
    struct request_model *all; /* The requests in progress. */
    uint32_t n;
};

/* Records that an acknowledged write replaced all versions of a key that one writer had created, up
 * to `dot.counter`. */
struct replaced {
    uint64_t key;
    struct dot dot;
    uint64_t class;
    uint64_t since;
    uint64_t event;
};

struct quorum_check {
    struct check *check;
    struct regular *regular;
    /* The same operations as if all quorums overlapped, which shows the stale reads that weaker
     * quorums allow. Writes have the same numbers in both. */
    struct regular *any_quorums;
    struct written_dots *written;
    /* The requests that each node is coordinating, indexed by node number. */
    struct coordinator *nodes;
    struct replaced *replaced;
    uint32_t n_replaced;
    uint32_t replaced_cap;
};

/* --- Quorum overlap --- */

static const char small_quorums[] = "R + W did not exceed N";
static const char sloppy_quorums[] = "the quorums were sloppy";

/* Packs a request's quorum settings into one integer, which quorums_intersect() compares with
 * another request's. */
static uint64_t pack_quorum_class(uint32_t n, uint32_t size, bool strict, bool repairs)
{
    return (uint64_t)n | (uint64_t)size << 8 | (uint64_t)strict << 16 | (uint64_t)repairs << 17;
}

static bool quorums_exceed_n(uint64_t a, uint64_t b)
{
    uint64_t n = (a & 255) > (b & 255) ? a & 255 : b & 255;
    return (a >> 8 & 255) + (b >> 8 & 255) > n;
}

static bool quorums_intersect(uint64_t a, uint64_t b)
{
    return (a >> 16 & 1) && (b >> 16 & 1) && quorums_exceed_n(a, b);
}

static bool always_intersect(uint64_t a, uint64_t b)
{
    (void)a;
    (void)b;
    return true;
}

/* --- Requests --- */

static void *create_checker(struct check *check)
{
    struct quorum_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    c->regular = regular_new(quorums_intersect);
    c->any_quorums = regular_new(always_intersect);
    c->written = written_dots_new();
    c->nodes = must_alloc(COORDINATORS_MAX + 1, sizeof *c->nodes);
    return c;
}

static void forget_requests(struct coordinator *n)
{
    for (uint32_t i = 0; i < n->n; i++)
        free(n->all[i].seen);
    n->n = 0;
}

static void free_checker(void *checker)
{
    struct quorum_check *c = checker;
    for (uint32_t i = 0; i <= COORDINATORS_MAX; i++) {
        forget_requests(&c->nodes[i]);
        free(c->nodes[i].all);
    }
    regular_free(c->regular);
    regular_free(c->any_quorums);
    written_dots_free(c->written);
    free(c->nodes);
    free(c->replaced);
    free(c);
}

static struct finding *count_check(struct quorum_check *c, const char *invariant)
{
    struct finding *f = check_find(c->check, "quorum", invariant);
    f->judged++;
    return f;
}

static struct request_model *find_request(struct quorum_check *c, uint32_t node, uint64_t number)
{
    struct coordinator *n = &c->nodes[node];
    for (uint32_t i = n->n; i-- > 0;)
        if (n->all[i].number == number)
            return &n->all[i];
    return NULL;
}

static void remove_request(struct quorum_check *c, uint32_t node, struct request_model *r)
{
    struct coordinator *n = &c->nodes[node];
    free(r->seen);
    *r = n->all[--n->n];
}

static uint64_t hash_key(ProtobufCBinaryData key)
{
    return regular_hash_value(bytes_of(key.data, key.len));
}

static void on_request(struct quorum_check *c, const struct entry *e, const Quorum__Asked *m)
{
    struct coordinator *n = &c->nodes[e->node];
    struct bytes key = bytes_of(m->key.data, m->key.len);
    n->all = must_grow(n->all, n->n, n->n + 1, sizeof *n->all);
    struct request_model *r = &n->all[n->n++];
    *r = (struct request_model){.number = m->call,
                                .key = hash_key(m->key),
                                .verb = m->verb,
                                .needed = m->needed,
                                .strict = m->strict,
                                .repairs = m->repairs,
                                .asked = e->ordinal,
                                .began = c->check->now};
    r->class = pack_quorum_class(m->n, m->needed, m->strict, m->repairs);
    if (m->verb == QUORUM__VERB__READ) {
        r->reading = regular_begin_read(c->regular, key, r->class);
        r->reading_any = regular_begin_read(c->any_quorums, key, 0);
        return;
    }
    uint64_t value = m->verb == QUORUM__VERB__DELETE
                         ? (uint64_t)REGULAR_ABSENT
                         : regular_hash_value(bytes_of(m->value.data, m->value.len));
    r->write = regular_begin_write(c->regular, key, value, c->check->now);
    (void)regular_begin_write(c->any_quorums, key, value, c->check->now);
}

static void check_causal_context(struct quorum_check *c, const struct entry *e,
                                 const Quorum__Writes *m)
{
    uint64_t key = hash_key(m->key);
    for (size_t i = 0; i < m->n_seen && !check_has_given_up(c->check, &quorum_checker); i++) {
        struct finding *f = count_check(c, "context");
        if (is_unwritten_version(c->written, key, m->seen[i]))
            finding_refute(
                f, &e->ordinal, 1,
                "n%u wrote with a context that names a write by n%u which this key never had",
                e->node, m->seen[i]->node);
    }
    if (m->version)
        written_dots_add(c->written, key, m->version);
}

static void on_write_started(struct quorum_check *c, const struct entry *e, const Quorum__Writes *m)
{
    struct request_model *r = find_request(c, e->node, m->call);
    check_causal_context(c, e, m);
    if (!r || r->seen)
        return;
    r->seen = must_alloc(m->n_seen, sizeof *r->seen);
    for (size_t i = 0; i < m->n_seen; i++)
        r->seen[r->n_seen++] =
            (struct dot){m->seen[i]->node, m->seen[i]->life, m->seen[i]->counter};
}

static void on_replica_stored(struct quorum_check *c, const struct entry *e,
                              const Quorum__Stored *m)
{
    struct request_model *r = m->coordinator <= COORDINATORS_MAX && m->purpose == 0
                                  ? find_request(c, m->coordinator, m->call)
                                  : NULL;
    uint32_t by = m->owner ? m->owner : e->node;
    if (!r || r->key != hash_key(m->key) || (m->owner && r->strict))
        return;
    for (uint32_t i = 0; i < r->n_stored; i++)
        if (r->stored[i] == by)
            return;
    if (r->n_stored < sizeof r->stored / sizeof r->stored[0])
        r->stored[r->n_stored++] = by;
}

/* --- Replaced versions --- */

static bool matches_context_entry(const struct replaced *at, const struct request_model *r,
                                  uint32_t seen)
{
    return at->key == r->key && at->class == r->class && at->dot.node == r->seen[seen].node &&
           at->dot.life == r->seen[seen].life;
}

static void record_replaced_versions(struct quorum_check *c, const struct request_model *r,
                                     uint64_t event)
{
    for (uint32_t i = 0; i < r->n_seen; i++) {
        uint32_t n = 0;
        while (n < c->n_replaced && !matches_context_entry(&c->replaced[n], r, i))
            n++;
        if (n < c->n_replaced && c->replaced[n].dot.counter >= r->seen[i].counter)
            continue;
        if (n == c->n_replaced) {
            if (c->n_replaced == c->replaced_cap) {
                uint32_t cap = 2 * c->replaced_cap + 64;
                c->replaced = must_grow(c->replaced, c->replaced_cap, cap, sizeof *c->replaced);
                c->replaced_cap = cap;
            }
            c->n_replaced++;
        }
        c->replaced[n] = (struct replaced){r->key, r->seen[i], r->class, c->check->now, event};
    }
}

static void check_no_replaced_versions(struct quorum_check *c, const struct entry *e,
                                       const struct request_model *r, const Quorum__Answered *m)
{
    if (m->n_versions == 0)
        return;
    static const struct excuse outdated[] = {
        {"read returned a replaced value", "reads returned replaced values", small_quorums},
        {"read returned a replaced value", "reads returned replaced values", sloppy_quorums}};
    struct finding *f = count_check(c, "siblings");
    const struct replaced *excused = NULL;
    for (size_t i = 0; i < m->n_versions; i++)
        for (uint32_t k = 0; k < c->n_replaced; k++) {
            const struct replaced *was = &c->replaced[k];
            const Quorum__Version *v = m->versions[i];
            bool replaced = !v->deleted && was->key == r->key && was->dot.node == v->node &&
                            was->dot.life == v->life && was->dot.counter >= v->counter &&
                            was->since < r->began;
            if (replaced && !quorums_intersect(r->class, was->class))
                excused = was;
            if (replaced && quorums_intersect(r->class, was->class))
                finding_refute(
                    f, (uint64_t[]){was->event, e->ordinal}, 2,
                    "n%u read the value %.*s, which an acknowledged write had replaced or deleted",
                    e->node, (int)(v->value.len < 40 ? v->value.len : 40),
                    (const char *)v->value.data);
        }
    if (excused)
        check_excuse_harm(c->check, f, &outdated[quorums_exceed_n(r->class, excused->class)],
                          excused->event, e->ordinal);
}

/* --- Verdicts --- */

static void on_write_acknowledged(struct quorum_check *c, const struct entry *e,
                                  const Quorum__Confirmed *m)
{
    struct request_model *r = find_request(c, e->node, m->call);
    if (!r)
        return;
    if (!check_has_given_up(c->check, &quorum_checker)) {
        struct finding *f = count_check(c, "confirmed");
        if (r->n_stored < r->needed)
            finding_refute(f, (uint64_t[]){r->asked, e->ordinal}, 2,
                           "n%u acknowledged a write that only %u of the required %u %s had stored",
                           e->node, r->n_stored, r->needed, r->strict ? "replicas" : "nodes");
    }
    regular_acknowledge_write(c->regular, r->write, r->class, c->check->now, e->ordinal);
    regular_acknowledge_write(c->any_quorums, r->write, r->class, c->check->now, e->ordinal);
    record_replaced_versions(c, r, e->ordinal);
    remove_request(c, e->node, r);
}

static struct regular_verdict complete_read(struct regular *history,
                                            const struct pending_read *reading,
                                            const Quorum__Answered *m, bool keeps, uint64_t event)
{
    uint64_t values[VALUES_TRACKED] = {0};
    uint32_t n = 0;
    for (size_t i = 0; i < m->n_versions && n < VALUES_TRACKED; i++)
        values[n++] = m->versions[i]->deleted
                          ? (uint64_t)REGULAR_ABSENT
                          : regular_hash_value(
                                bytes_of(m->versions[i]->value.data, m->versions[i]->value.len));
    struct regular_verdict v = regular_complete_read(history, reading, values, n, keeps, event);
    if ((v.stale || v.regressed) && n > 0 && n < VALUES_TRACKED) {
        /* The read looks stale, but the write that it missed may have been deleted since. Reads can
         * omit tombstones, so add one to the result and check again. */
        values[n++] = REGULAR_ABSENT;
        v = regular_complete_read(history, reading, values, n, false, event);
    }
    return v;
}

static void check_read_freshness(struct quorum_check *c, const struct entry *e,
                                 const struct request_model *r, const Quorum__Answered *m)
{
    static const struct excuse regressed = {
        "read returned an older value than an earlier read",
        "reads returned older values than earlier reads",
        "only overlapping read quorums with read repair prevent that"};
    static const struct excuse stale[] = {{"read was stale", "reads were stale", small_quorums},
                                          {"read was stale", "reads were stale", sloppy_quorums}};
    struct regular_verdict v = complete_read(c->regular, &r->reading, m, r->repairs, e->ordinal);
    struct regular_verdict any =
        complete_read(c->any_quorums, &r->reading_any, m, true, e->ordinal);
    if (any.stale && !v.stale)
        check_excuse_harm(c->check, check_find(c->check, "quorum", "regular"),
                          &stale[quorums_exceed_n(r->class, r->reading_any.written.class)],
                          r->reading_any.written.event, e->ordinal);
    if (any.regressed && !v.regressed)
        check_excuse_harm(c->check, check_find(c->check, "quorum", "forward"), &regressed,
                          r->reading_any.read.event, e->ordinal);
    struct finding *f = r->reading.written.write ? count_check(c, "regular") : NULL;
    if (v.stale)
        finding_refute(f, (uint64_t[]){r->reading.written.event, e->ordinal}, 2,
                       "n%u returned a stale read: a newer write had already been acknowledged",
                       e->node);
    f = r->reading.read.write ? count_check(c, "forward") : NULL;
    if (v.regressed)
        finding_refute(f, (uint64_t[]){r->reading.read.event, e->ordinal}, 2,
                       "n%u returned an older value than an earlier read had returned", e->node);
}

static void on_read_completed(struct quorum_check *c, const struct entry *e,
                              const Quorum__Answered *m)
{
    struct request_model *r = find_request(c, e->node, m->call);
    if (!r || m->for_write)
        return;
    check_read_freshness(c, e, r, m);
    check_no_replaced_versions(c, e, r, m);
    remove_request(c, e->node, r);
}

static void on_request_failed(struct quorum_check *c, const struct entry *e,
                              const Quorum__Failed *m)
{
    struct request_model *r = find_request(c, e->node, m->call);
    if (r)
        remove_request(c, e->node, r);
}

enum { ASKED, WRITES, STORED, CONFIRMED, ANSWERED, FAILED };

static const char *const traces[] = {[ASKED] = "quorum.Asked",
                                     [WRITES] = "quorum.Writes",
                                     [STORED] = "quorum.Stored",
                                     [CONFIRMED] = "quorum.Confirmed",
                                     [ANSWERED] = "quorum.Answered",
                                     [FAILED] = "quorum.Failed",
                                     NULL};

static void on_trace(struct quorum_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [ASKED] = &quorum__asked__descriptor,       [WRITES] = &quorum__writes__descriptor,
        [STORED] = &quorum__stored__descriptor,     [CONFIRMED] = &quorum__confirmed__descriptor,
        [ANSWERED] = &quorum__answered__descriptor, [FAILED] = &quorum__failed__descriptor,
    };
    const ProtobufCMessage *m = check_unpack_trace(c->check, e, types[trace]);
    if (!m)
        return;
    if (trace == ASKED)
        on_request(c, e, (const Quorum__Asked *)m);
    else if (trace == WRITES)
        on_write_started(c, e, (const Quorum__Writes *)m);
    else if (trace == STORED)
        on_replica_stored(c, e, (const Quorum__Stored *)m);
    else if (trace == CONFIRMED)
        on_write_acknowledged(c, e, (const Quorum__Confirmed *)m);
    else if (trace == ANSWERED)
        on_read_completed(c, e, (const Quorum__Answered *)m);
    else
        on_request_failed(c, e, (const Quorum__Failed *)m);
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct quorum_check *c = checker;
    if (e->node > COORDINATORS_MAX) {
        check_give_up(c->check, &quorum_checker, "the run has too many nodes to check");
    } else if (e->node && e->head.body == ORRERY__EVENT__BODY_START) {
        struct coordinator *n = &c->nodes[e->node];
        forget_requests(n);
        n->started = witness_instance(check_witness(c->check, e->node), "quorum") != NULL;
    } else if (e->node && trace >= 0 && c->nodes[e->node].started) {
        on_trace(c, e, trace);
    }
}

static const struct invariant invariants[] = {
    {.name = "regular",
     .holds = "no read was older than the last write acknowledged before it",
     .harm = "A read missed an acknowledged write"},
    {.name = "forward",
     .holds = "no read returned an older value than an earlier read",
     .harm = "A read went back in time"},
    {.name = "confirmed",
     .holds = "every acknowledged write was stored on enough replicas",
     .harm = "A write was acknowledged before a quorum had stored it"},
    {.name = "siblings",
     .holds = "no read returned a value that had been replaced or deleted",
     .harm = "A replaced or deleted value came back"},
    {.name = "context",
     .holds = "every write used a context of its own key",
     .harm = "A write used the causal context of another key"},
    {0},
};

const struct checker quorum_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    /* Give up if events are lost, because a read may then return an unknown write. */
    .needs_all = true,
    .free = free_checker,
};
