/* What replicas say to their coordinator, and what follows from it. */
#include "protocols/quorum/state.h"

#include "base/check.h"

static uint32_t at_least(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

static uint32_t at_most(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

/* So many must answer. Where nobody knows of the key, as many as are sure to include one who would,
 * had it been written: a write need not be so sure. */
static uint32_t answers_needed(const struct quorum *q, const struct call *c,
                               const struct dvv *found)
{
    const struct sizes *s = &c->sizes;
    if (q->rules.no_overlap)
        return at_least(1, s->n - s->w);
    bool sure = c->verb == QUORUM__VERB__READ && found->n == 0;
    return sure ? at_least(s->r, s->n - s->w + 1) : s->r;
}

/* So many must have what is answered: then R others cannot miss it. Where R is small it would take
 * more than R to make sure, and nobody waits for these. */
static uint32_t holders_needed(const struct call *c)
{
    return at_most(c->sizes.r, c->sizes.n - c->sizes.r + 1);
}

static bool repairs(const struct quorum *q)
{
    return q->rules.read_repair && !q->rules.no_read_repair;
}

/* A deletion that all replicas have can be forgotten, once nothing older can come. */
static void forget(const struct call *c, const struct dvv *d, struct out *out)
{
    Quorum__Forget forget = QUORUM__FORGET__INIT;
    Quorum__Message m = QUORUM__MESSAGE__INIT;
    node_id to[TARGETS_MAX];
    uint32_t n = 0;
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++)
        if (t->sets)
            to[n++] = t->node;
    if (n == 0)
        return;
    forget.key = quorum_binary(c->key);
    forget.n_versions = versions_write(d, &forget.versions, out);
    m.kind_case = QUORUM__MESSAGE__KIND_FORGET;
    m.forget = &forget;
    out_send_many_now(out, to, n, TRANSPORT_STREAM, &m.base);
}

/* Whoever asked was told; replicas that lack it still get it. */
static void settle(struct quorum *q, struct call *c, const struct dvv *d, struct out *out)
{
    bool reads = c->phase != PHASE_WRITE;
    if (reads && repairs(q))
        call_store(c, QUORUM__PURPOSE__REPAIR, out);
    if (!call_all(c, reads && !repairs(q) ? target_answered : target_has))
        return;
    if (d->n > 0 && !versions_alive(d) && call_all(c, target_has))
        forget(c, d, out);
    call_end(q, c);
}

static void answer(struct quorum *q, struct call *c, const struct dvv *d, struct out *out)
{
    told_answered(q, c, d, false, out);
    port_answer(q, c, d, out);
    call_told(q, c, out);
}

static void look_read(struct quorum *q, struct call *c, const struct dvv *d, struct out *out)
{
    if (!call_enough(q, c, answers_needed(q, c, d), target_answered))
        return;
    if (c->verb != QUORUM__VERB__READ) {
        told_answered(q, c, d, true, out);
        if (c->verb == QUORUM__VERB__DELETE && !versions_alive(d)) {
            port_confirm(q, c, 0, out);
            call_told(q, c, out);
        } else {
            call_write(q, c, d, out);
        }
        return;
    }
    if (repairs(q) && !call_enough(q, c, holders_needed(c), target_has)) {
        c->phase = PHASE_REPAIR;
        call_store(c, QUORUM__PURPOSE__REPAIR, out);
        return;
    }
    answer(q, c, d, out);
}

void answers_look(struct quorum *q, struct call *c, struct out *out)
{
    struct dvv d = versions_unpack(c->versions, out);
    if (!c->over && c->phase == PHASE_WRITE) {
        if (!call_enough(q, c, q->rules.confirm_early ? 1 : c->sizes.w, target_has))
            return;
        told_confirmed(q, c, out);
        port_confirm(q, c, 1, out);
        call_told(q, c, out);
    } else if (!c->over) {
        look_read(q, c, &d, out);
    }
    if (c->over)
        settle(q, c, &d, out);
}

static struct target *asked(struct quorum *q, uint64_t call, uint32_t life, node_id from,
                            node_id owner, struct call **c)
{
    *c = call_numbered(q, call);
    if (!*c || (*c)->life != life)
        return NULL;
    return call_target(*c, from, owner ? owner : from);
}

void answers_found(struct quorum *q, const Quorum__Found *m, node_id from, struct out *out)
{
    struct call *c;
    struct target *t = asked(q, m->call, m->life, from, m->owner, &c);
    struct dvv found;
    if (!t || t->answered || c->phase == PHASE_WRITE)
        return;
    if (!versions_read(m->versions, m->n_versions, &found, out)) {
        out_violation(out, from, "malformed version vector", c->key);
        return;
    }
    struct dvv was = versions_unpack(c->versions, out), is = versions_sync(&was, &found, out);
    t->answered = true;
    t->empty = found.n == 0;
    t->writes = dvv_writes(&found);
    struct bytes has = versions_pack(&found, out);
    call_set(q, c, &is, out);
    t->state = bytes_equal(has, c->versions) ? c->state : versions_hash(has);
    answers_look(q, c, out);
}

void answers_done(struct quorum *q, const Quorum__Done *m, node_id from, struct out *out)
{
    struct call *c;
    if (m->key.len > 0) {
        hint_done(q, m, from, out);
        return;
    }
    struct target *t = asked(q, m->call, m->life, from, m->owner, &c);
    /* What it says of an earlier round does not tell whether it has what was found since. */
    if (!t || t->sent != m->round || m->round != c->round || m->refused[0])
        return;
    t->state = c->state;
    answers_look(q, c, out);
}
