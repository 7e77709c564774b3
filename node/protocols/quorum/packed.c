#include "protocols/quorum/packed.h"

#include "base/check.h"
#include "core/back.h"

/* Upper bounds, in bytes: of all numbers, tags and lengths of a message; of an entry; of a value;
 * of a node in a list. */
enum { NUMBERS_ROOM = 160, ENTRY_ROOM = 32, VALUE_ROOM = 16, NODE_ROOM = 5 };

static struct back room(struct out *out, size_t bulk)
{
    uint8_t *at = out_alloc(out, NUMBERS_ROOM + bulk);
    CHECK(at); /* Our own message must fit our own arena. */
    return (struct back){at + NUMBERS_ROOM + bulk};
}

static struct bytes written(const struct back *w, const uint8_t *end)
{
    return bytes_of(w->at, (size_t)(end - w->at));
}

static void back_binary(struct back *w, uint32_t field, ProtobufCBinaryData b)
{
    back_bytes(w, field, bytes_of(b.data, b.len));
}

static void back_nodes(struct back *w, uint32_t field, const uint32_t *nodes, size_t n)
{
    const uint8_t *end = w->at;
    for (size_t i = n; i-- > 0;)
        back_varint(w, nodes[i]);
    if (n > 0)
        back_around(w, field, end);
}

static size_t entries_room(const struct dvv *d)
{
    size_t size = (size_t)d->n * ENTRY_ROOM;
    for (uint32_t i = 0; i < d->n; i++)
        for (uint32_t k = 0; k < d->entries[i].n; k++)
            size += VALUE_ROOM + d->entries[i].values[k].bytes.len;
    return size;
}

static void back_entries(struct back *w, uint32_t field, const struct dvv *d)
{
    for (uint32_t i = d->n; i-- > 0;) {
        const struct dvv_entry *e = &d->entries[i];
        const uint8_t *end = w->at;
        for (uint32_t k = e->n; k-- > 0;) {
            const uint8_t *value_end = w->at;
            back_uint(w, 2, e->values[k].deleted);
            back_bytes(w, 1, e->values[k].bytes);
            back_around(w, 4, value_end);
        }
        back_uint(w, 3, e->counter);
        back_uint(w, 2, (uint32_t)e->actor);
        back_uint(w, 1, e->actor >> 32);
        back_around(w, field, end);
    }
}

/* --- messages --- */

/* Each begins with the call, and the life of its coordinator. */
static struct bytes message(struct back *w, const uint8_t *end, Quorum__Message__KindCase kind,
                            uint64_t call, uint32_t life)
{
    back_uint(w, 2, life);
    back_uint(w, 1, call);
    back_around(w, kind, end);
    return written(w, end);
}

struct bytes packed_store(const Quorum__Store *m, const struct dvv *versions, struct out *out)
{
    struct back w = room(out, m->key.len + entries_room(versions));
    const uint8_t *end = w.at;
    back_uint(&w, 8, m->round);
    back_uint(&w, 7, m->since_ns);
    back_uint(&w, 6, m->owner);
    back_uint(&w, 5, m->purpose);
    back_entries(&w, 4, versions);
    back_binary(&w, 3, m->key);
    return message(&w, end, QUORUM__MESSAGE__KIND_STORE, m->call, m->life);
}

struct bytes packed_done(const Quorum__Done *m, struct out *out)
{
    struct bytes refused = bytes_str(m->refused);
    struct back w = room(out, m->key.len + refused.len);
    const uint8_t *end = w.at;
    back_uint(&w, 6, m->round);
    back_binary(&w, 5, m->key);
    back_bytes(&w, 4, refused);
    back_uint(&w, 3, m->owner);
    return message(&w, end, QUORUM__MESSAGE__KIND_DONE, m->call, m->life);
}

struct bytes packed_fetch(const Quorum__Fetch *m, struct out *out)
{
    struct back w = room(out, m->key.len);
    const uint8_t *end = w.at;
    back_uint(&w, 4, m->owner);
    back_binary(&w, 3, m->key);
    return message(&w, end, QUORUM__MESSAGE__KIND_FETCH, m->call, m->life);
}

struct bytes packed_found(const Quorum__Found *m, const struct dvv *versions, struct out *out)
{
    struct back w = room(out, entries_room(versions));
    const uint8_t *end = w.at;
    back_entries(&w, 4, versions);
    back_uint(&w, 3, m->owner);
    return message(&w, end, QUORUM__MESSAGE__KIND_FOUND, m->call, m->life);
}

/* --- traces --- */

struct bytes packed_asked(const Quorum__Asked *m, struct out *out)
{
    struct back w = room(out, m->key.len + m->value.len);
    const uint8_t *end = w.at;
    back_uint(&w, 10, m->waited_ns);
    back_uint(&w, 9, m->pair);
    back_uint(&w, 8, m->repairs != 0);
    back_uint(&w, 7, m->strict != 0);
    back_uint(&w, 6, m->needed);
    back_uint(&w, 5, m->n);
    back_binary(&w, 4, m->value);
    back_binary(&w, 3, m->key);
    back_uint(&w, 2, m->verb);
    back_uint(&w, 1, m->call);
    return written(&w, end);
}

static void back_version(struct back *w, uint32_t field, const Quorum__Version *v)
{
    const uint8_t *end = w->at;
    back_uint(w, 5, v->deleted != 0);
    back_binary(w, 4, v->value);
    back_uint(w, 3, v->counter);
    back_uint(w, 2, v->life);
    back_uint(w, 1, v->node);
    back_around(w, field, end);
}

struct bytes packed_writes(const Quorum__Writes *m, const struct dvv *seen, struct out *out)
{
    struct back w = room(out, m->key.len + m->version->value.len + entries_room(seen) +
                                  m->n_replicas * NODE_ROOM);
    const uint8_t *end = w.at;
    back_nodes(&w, 6, m->replicas, m->n_replicas);
    back_entries(&w, 5, seen);
    back_uint(&w, 4, m->writes);
    back_version(&w, 3, m->version);
    back_binary(&w, 2, m->key);
    back_uint(&w, 1, m->call);
    return written(&w, end);
}

struct bytes packed_stored(const Quorum__Stored *m, struct out *out)
{
    struct back w = room(out, m->key.len);
    const uint8_t *end = w.at;
    back_uint(&w, 7, m->took_ns);
    back_uint(&w, 6, m->owner);
    back_uint(&w, 5, (uint64_t)(int64_t)(int32_t)m->purpose); /* As a peer said it: any number. */
    back_uint(&w, 4, m->writes);
    back_binary(&w, 3, m->key);
    back_uint(&w, 2, m->call);
    back_uint(&w, 1, m->coordinator);
    return written(&w, end);
}

struct bytes packed_confirmed(const Quorum__Confirmed *m, struct out *out)
{
    struct back w = room(out, m->key.len + (m->n_nodes + m->n_substitutes) * NODE_ROOM);
    const uint8_t *end = w.at;
    back_uint(&w, 6, m->took_ns);
    back_nodes(&w, 5, m->substitutes, m->n_substitutes);
    back_nodes(&w, 4, m->nodes, m->n_nodes);
    back_uint(&w, 3, m->writes);
    back_binary(&w, 2, m->key);
    back_uint(&w, 1, m->call);
    return written(&w, end);
}

struct bytes packed_answered(const Quorum__Answered *m, struct out *out)
{
    size_t bulk = m->key.len + m->n_had * WIRE_VARINT_MAX +
                  (m->n_nodes + m->n_substitutes + m->n_repaired) * NODE_ROOM;
    for (size_t i = 0; i < m->n_versions; i++)
        bulk += ENTRY_ROOM + VALUE_ROOM + m->versions[i]->value.len;
    struct back w = room(out, bulk);
    const uint8_t *end = w.at;
    back_uint(&w, 12, m->by);
    back_uint(&w, 11, m->differ != 0);
    back_uint(&w, 10, m->for_write != 0);
    back_uint(&w, 9, m->took_ns);
    back_nodes(&w, 8, m->repaired, m->n_repaired);
    back_nodes(&w, 7, m->substitutes, m->n_substitutes);
    const uint8_t *had_end = w.at;
    for (size_t i = m->n_had; i-- > 0;)
        back_varint(&w, m->had[i]);
    if (m->n_had > 0)
        back_around(&w, 6, had_end);
    back_nodes(&w, 5, m->nodes, m->n_nodes);
    back_uint(&w, 4, m->writes);
    for (size_t i = m->n_versions; i-- > 0;)
        back_version(&w, 3, m->versions[i]);
    back_binary(&w, 2, m->key);
    back_uint(&w, 1, m->call);
    return written(&w, end);
}
