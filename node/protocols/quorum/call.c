/* One read or write, as its coordinator sees it: who is asked, and who counts. What its replicas
 * say is taken in answers.c. */
#include "protocols/quorum/state.h"

#include <string.h>

static const nsec together = 10 * NSEC_PER_MS;

static struct call **bucket(struct quorum *q, uint64_t number)
{
    return &q->calls[number % CALL_BUCKETS];
}

struct call *call_numbered(const struct quorum *q, uint64_t number)
{
    struct call *c = q->calls[number % CALL_BUCKETS];
    while (c && c->number != number)
        c = c->next;
    return c;
}

static void link_call(struct quorum *q, struct call *c)
{
    c->newer = NULL;
    c->older = q->lists[c->over].newest;
    *(c->older ? &c->older->newer : &q->lists[c->over].oldest) = c;
    q->lists[c->over].newest = c;
}

static void unlink_call(struct quorum *q, const struct call *c)
{
    *(c->older ? &c->older->newer : &q->lists[c->over].oldest) = c->newer;
    *(c->newer ? &c->newer->older : &q->lists[c->over].newest) = c->older;
}

static struct bytes copied(uint8_t *to, struct bytes b)
{
    if (b.len > 0)
        memcpy(to, b.base, b.len);
    return bytes_of(to, b.len);
}

struct call *call_new(struct quorum *q, Quorum__Verb verb, struct bytes key, struct bytes value)
{
    struct call *c = quorum_alloc(q, sizeof *c + key.len + value.len);
    c->number = ++q->number;
    c->life = q->life;
    c->verb = verb;
    c->key = copied(c->own, key);
    c->value = copied(c->own + key.len, value);
    c->sizes = q->rules.sizes;
    c->began = q->now;
    c->missing_at = c->until = NSEC_NEVER;
    c->next = *bucket(q, c->number);
    *bucket(q, c->number) = c;
    link_call(q, c);
    q->n_calls++;
    return c;
}

void call_end(struct quorum *q, struct call *c)
{
    struct call **at = bucket(q, c->number);
    while (*at != c)
        at = &(*at)->next;
    *at = c->next;
    unlink_call(q, c);
    race_stored(q, c);
    q->n_calls--;
    q->n_turns -= c->phase == PHASE_TURN;
    memory_drop(q->memory, &c->context);
    memory_drop(q->memory, &c->versions);
    memory_free(q->memory, c->targets);
    memory_free(q->memory, c);
}

void calls_due_by(struct quorum *q, nsec at)
{
    q->calls_due = at < q->calls_due ? at : q->calls_due;
}

/* --- whom it asks --- */

static void add_target(struct call *c, node_id node, node_id owner, uint8_t sets)
{
    c->targets[c->n_targets++] = (struct target){.node = node, .owner = owner, .sets = sets};
}

struct target *call_target(struct call *c, node_id node, node_id owner)
{
    for (uint32_t i = 0; i < c->n_targets; i++)
        if (c->targets[i].node == node && c->targets[i].owner == owner)
            return &c->targets[i];
    return NULL;
}

/* A phase begins: all replicas are asked, whether they seem to be there or not. */
static void begin_phase(struct quorum *q, struct call *c, enum phase phase)
{
    c->phase = phase;
    c->n_targets = 0;
    c->asked_at = q->now;
    c->missing_at = q->now + q->rules.missing_ns;
    c->until = q->now + q->rules.timeout_ns;
    uint32_t replicas = 0;
    for (uint32_t i = 0; i < q->n_members; i++)
        replicas += quorum_sets(q, q->members[i], c->sizes.n) != 0;
    memory_free(q->memory, c->targets);
    c->targets = quorum_alloc(q, (2 * replicas + 1) * sizeof *c->targets);
    for (uint32_t i = 0; i < q->n_members; i++) {
        uint8_t sets = quorum_sets(q, q->members[i], c->sizes.n);
        if (sets)
            add_target(c, q->members[i], q->members[i], sets);
    }
    calls_due_by(q, c->missing_at);
}

bool target_answered(const struct call *c, const struct target *t)
{
    /* A substitute that keeps nothing knows nothing. A write goes on all the same: what it did not
     * see stays beside it. */
    return t->answered && (t->sets || !t->empty || c->verb != QUORUM__VERB__READ);
}

bool target_has(const struct call *c, const struct target *t)
{
    return t->state && t->state == c->state;
}

/* One node counts once: a replica for itself, a substitute for the first that it stands for. */
bool call_counted(const struct quorum *q, const struct call *c, const struct target *t)
{
    const struct target *first = c->targets;
    while (first->node != t->node)
        first++;
    return t->sets || (first == t && (q->rules.sloppy || q->rules.count_substitutes));
}

static bool did_by(const struct quorum *q, const struct call *c, node_id owner, target_rule *did)
{
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++)
        if (t->owner == owner && call_counted(q, c, t) && did(c, t))
            return true;
    return false;
}

bool call_enough(const struct quorum *q, const struct call *c, uint32_t needed, target_rule *did)
{
    for (unsigned set = SET_NOW; set <= SET_FORMER; set <<= 1) {
        uint32_t n = 0, all = 0;
        for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++) {
            all += (t->sets & set) != 0;
            n += (t->sets & set) && did_by(q, c, t->node, did);
        }
        if (all > 0 && n < needed)
            return false;
    }
    return true;
}

bool call_all(const struct call *c, target_rule *did)
{
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++)
        if (t->sets && !did(c, t))
            return false;
    return true;
}

/* --- what it sends --- */

void call_set(struct quorum *q, struct call *c, const struct dvv *versions, struct out *out)
{
    struct bytes packed = versions_pack(versions, out);
    if (c->state && bytes_equal(packed, c->versions))
        return;
    memory_drop(q->memory, &c->versions);
    c->versions = memory_keep(q->memory, packed);
    uint64_t state = versions_hash(packed);
    c->round += state != c->state;
    c->state = state;
}

static Quorum__Store store_of(const struct call *c, Quorum__Purpose purpose)
{
    Quorum__Store m = QUORUM__STORE__INIT;
    m.call = c->number;
    m.life = c->life;
    m.key = quorum_binary(c->key);
    m.purpose = purpose;
    m.round = c->round;
    /* What is repaired was read since the call began, and may be as old as that. */
    m.since_ns = purpose == QUORUM__PURPOSE__WRITE ? c->asked_at : c->began;
    return m;
}

void call_store(struct call *c, Quorum__Purpose purpose, struct out *out)
{
    Quorum__Store store = store_of(c, purpose);
    struct dvv d = versions_unpack(c->versions, out);
    node_id to[TARGETS_MAX];
    uint32_t n = 0;
    for (struct target *t = c->targets; t < c->targets + c->n_targets; t++) {
        bool lacks = !target_has(c, t) && t->sent != c->round;
        if (!lacks || (purpose == QUORUM__PURPOSE__REPAIR && (!t->sets || !t->answered)))
            continue;
        t->sent = c->round;
        if (t->sets) {
            to[n++] = t->node;
            continue;
        }
        store.owner = t->owner;
        out_send_packed(out, &t->node, 1, packed_store(&store, &d, out), false);
        store.owner = 0;
    }
    if (n > 0)
        out_send_packed(out, to, n, packed_store(&store, &d, out), false);
}

static void fetch(struct call *c, uint32_t first, struct out *out)
{
    Quorum__Fetch fetch = QUORUM__FETCH__INIT;
    node_id to[TARGETS_MAX];
    uint32_t n = 0;
    fetch.call = c->number;
    fetch.life = c->life;
    fetch.key = quorum_binary(c->key);
    for (uint32_t i = first; i < c->n_targets; i++) {
        const struct target *t = &c->targets[i];
        if (t->sets) {
            to[n++] = t->node;
            continue;
        }
        fetch.owner = t->owner;
        out_send_packed(out, &t->node, 1, packed_fetch(&fetch, out), false);
        fetch.owner = 0;
    }
    if (n > 0)
        out_send_packed(out, to, n, packed_fetch(&fetch, out), false);
}

/* --- substitutes --- */

/* The next member behind the replicas that seems to be there, and that has no part in this call; or
 * else this node. */
static node_id substitute(const struct quorum *q, struct call *c, node_id owner)
{
    uint32_t from = quorum_place(q, owner);
    for (uint32_t i = 1; i < q->n_members; i++) {
        uint32_t at = (from + i) % q->n_members;
        bool taken = quorum_sets(q, q->members[at], c->sizes.n);
        for (uint32_t k = 0; k < c->n_targets; k++)
            taken |= c->targets[k].node == q->members[at];
        if (!taken && !q->cut[at])
            return q->members[at];
    }
    return q->self;
}

static bool has_substitute(const struct call *c, node_id owner)
{
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++)
        if (!t->sets && t->owner == owner)
            return true;
    return false;
}

/* Those whose link is down are missing from the start, others once they took too long. */
static void replace_missing(struct quorum *q, struct call *c, bool only_cut, struct out *out)
{
    uint32_t before = c->n_targets;
    bool writes = c->phase == PHASE_WRITE;
    if (writes ? !q->rules.hinted_handoff : !q->rules.sloppy)
        return;
    for (uint32_t i = 0; i < before; i++) {
        node_id node = c->targets[i].node;
        bool there = writes ? target_has(c, &c->targets[i]) : c->targets[i].answered;
        if (!c->targets[i].sets || there || has_substitute(c, node) ||
            (only_cut && !q->cut[quorum_place(q, node)]))
            continue;
        node_id to = substitute(q, c, node);
        if (to != node && (writes || !quorum_sets(q, to, c->sizes.n)))
            add_target(c, to, node, 0);
    }
    if (c->n_targets == before)
        return;
    if (writes)
        call_store(c, QUORUM__PURPOSE__WRITE, out);
    else
        fetch(c, before, out);
}

/* Whatever else fails, the coordinator itself keeps what a replica misses. */
static void keep_rest(struct quorum *q, struct call *c, struct out *out)
{
    struct dvv d = versions_unpack(c->versions, out);
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++) {
        bool kept = false;
        for (const struct target *s = c->targets; s < c->targets + c->n_targets; s++)
            kept |= s->owner == t->node && target_has(c, s);
        if (t->sets && !kept && t->node != q->self && quorum_has_room(q))
            hint_keep(q, t->node, c->key, &d, c->asked_at, out);
    }
}

/* --- reads and writes --- */

static void fail(struct quorum *q, struct call *c, const char *why, struct out *out)
{
    told_failed(q, c, why, out);
    port_fail(q, c, why, out);
    call_told(q, c, out);
}

void call_write(struct quorum *q, struct call *c, const struct dvv *context, struct out *out)
{
    const struct version v = own_write(q, c, context, out);
    call_set(q, c, &v.written, out);
    begin_phase(q, c, PHASE_WRITE);
    if (c->versions.len > STATE_MAX) {
        fail(q, c, "the siblings are too large: write with the context from SIBLINGS", out);
        c->n_targets = 0;
        return;
    }
    told_writes(c, v.actor, &v.written, &v.given, out);
    own_keep(q, c->key, &v, out);
    call_store(c, QUORUM__PURPOSE__WRITE, out);
    replace_missing(q, c, true, out);
}

static void start(struct quorum *q, struct call *c, struct out *out)
{
    told_asked(q, c, out);
    if (c->verb == QUORUM__VERB__READ || (q->rules.read_first && !c->has_context && !c->pair)) {
        static const struct dvv nothing;
        call_set(q, c, &nothing, out);
        begin_phase(q, c, PHASE_READ);
        fetch(c, 0, out);
        replace_missing(q, c, true, out);
        return;
    }
    struct dvv context = c->has_context ? versions_unpack(c->context, out) : (struct dvv){NULL, 0};
    call_write(q, c, c->has_context ? &context : NULL, out);
}

/* An earlier request of this client for this key, without its answer. What a user orders waits for
 * nothing. */
static bool waits_for_turn(const struct call *c)
{
    if (c->pair || c->client == CLIENT_USER)
        return false;
    for (const struct call *b = c->older; b; b = b->older)
        if (!b->pair && b->client == c->client && bytes_equal(b->key, c->key))
            return true;
    return false;
}

void call_start(struct quorum *q, struct call *c, struct out *out)
{
    if (waits_for_turn(c)) {
        c->phase = PHASE_TURN;
        q->n_turns++;
        return;
    }
    start(q, c, out);
}

void call_told(struct quorum *q, struct call *c, struct out *out)
{
    struct call *next = c->newer;
    unlink_call(q, c);
    c->over = true;
    link_call(q, c);
    for (; q->n_turns > 0 && !c->pair && next; next = next->newer)
        if (next->phase == PHASE_TURN && next->client == c->client &&
            bytes_equal(next->key, c->key)) {
            q->n_turns--;
            start(q, next, out);
            return;
        }
}

static void expire(struct quorum *q, struct call *c, struct out *out)
{
    bool writes = c->phase == PHASE_WRITE;
    if (!c->over) {
        const char *why = writes ? "too few replicas stored it in time; it may appear later"
                                 : "too few replicas answered in time";
        fail(q, c, why, out);
    }
    if (writes && q->rules.hinted_handoff)
        keep_rest(q, c, out);
    call_end(q, c);
}

static void wake(struct quorum *q, struct call *c, struct out *out)
{
    if (q->now >= c->missing_at) {
        c->missing_at = NSEC_NEVER;
        replace_missing(q, c, false, out);
    }
    if (q->now >= c->until) {
        expire(q, c, out);
        return;
    }
    nsec due = c->missing_at < c->until ? c->missing_at : c->until;
    /* Nobody waits for those that are over: many of them are looked at together. */
    calls_due_by(q, c->over && due != NSEC_NEVER ? (due / together + 1) * together : due);
}

void calls_wake(struct quorum *q, struct out *out)
{
    if (q->now < q->calls_due)
        return;
    q->calls_due = NSEC_NEVER;
    for (int over = 0; over < 2; over++)
        for (struct call *c = q->lists[over].oldest, *next; c; c = next) {
            next = c->newer;
            if (!out_has_room(out)) {
                q->calls_due = q->now;
                return;
            }
            wake(q, c, out);
        }
}
