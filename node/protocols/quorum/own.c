/* The versions that this node wrote as a coordinator.
 *
 * An entry of a dotted version vector says that all of an actor's earlier writes are replaced,
 * unless it carries them. So each write resends the values of this node that the writer has not
 * seen. That is only safe while a tombstone for them would still exist: after `resend_ns` the node
 * writes the key as a new actor, which says nothing about the old values. Replicas keep a tombstone
 * for `resend_ns` longer than they accept a write, so a resent value never outlives it. */
#include "protocols/quorum/state.h"

#include "base/check.h"
#include "core/step_memory.h"

static struct dvv without(const struct dvv *d, uint64_t actor, struct out *out)
{
    struct dvv_entry *all = step_alloc(out, (d->n + 1) * sizeof *all);
    uint32_t n = 0;
    for (uint32_t i = 0; i < d->n; i++)
        if (d->entries[i].actor != actor)
            all[n++] = d->entries[i];
    return (struct dvv){all, n};
}

static struct dvv seen_by_writer(const struct quorum *q, const struct version *v,
                                 const struct dvv *own, struct out *out)
{
    uint64_t counted = dvv_counter(own, v->actor), saw = dvv_counter(&v->given, v->actor);
    if ((q->rules.plain_vectors && saw < counted) || (q->rules.reuse_actor && saw > counted))
        return without(&v->given, v->actor, out);
    return v->given;
}

struct version own_write(struct quorum *q, const struct call *c, const struct dvv *context,
                         struct out *out)
{
    const struct entry *e = table_find(&q->own, c->key);
    struct dvv own = e ? versions_unpack(entry_value(e), out) : (struct dvv){NULL, 0};
    struct version v = {.actor = own.n > 0 ? own.entries[0].actor : actor_of(q),
                        .given = context ? *context : own,
                        .oldest = q->now};
    if (q->rules.shared_context && q->last_written.base) {
        struct dvv last = versions_unpack(q->last_written, out);
        CHECK(dvv_context(&last, out->arena, &last));
        v.given = versions_sync(&v.given, &last, out);
    }
    struct dvv seen = seen_by_writer(q, &v, &own, out);
    if (e && !dvv_covers(&seen, &own)) {
        if (q->now - e->at < q->resend_ns || q->rules.resend_old_values) {
            v.oldest = e->at;
        } else {
            v.actor = (uint64_t)q->self << 32 | quorum_draw_life(q, (int64_t)q->now, out);
            own = (struct dvv){NULL, 0};
        }
    }
    struct dvv_value value = {c->value, c->verb == QUORUM__VERB__DELETE};
    CHECK(dvv_put(&own, &seen, v.actor, value, out->arena, &v.written));
    return v;
}

void own_keep(struct quorum *q, struct bytes key, const struct version *v, struct out *out)
{
    struct dvv own = v->written;
    for (uint32_t i = 0; i < v->written.n; i++)
        if (v->written.entries[i].actor == v->actor)
            own = (struct dvv){&v->written.entries[i], 1};
    struct bytes packed = versions_pack(&own, out);
    if (q->rules.shared_context) {
        memory_drop(q->memory, &q->last_written);
        q->last_written = memory_keep(q->memory, packed);
    }
    if (q->own.bytes + key.len + packed.len <= OWN_BYTES_MAX) {
        CHECK(table_put(&q->own, table_hash(key), key, packed, 0, v->oldest));
        return;
    }
    /* An actor that forgets its counters must not write again. */
    for (uint32_t i = 0; i < q->own.n; i++)
        table_empty_page(&q->own, &q->own.pages[i]);
    q->life = quorum_draw_life(q, (int64_t)q->now, out);
}
