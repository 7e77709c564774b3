/* Dotted version vectors as messages, as bytes, and as a word that clients hold. Actors are nodes
 * in one of their lives: what a life had counted is forgotten with it. */
#include "protocols/quorum/state.h"

#include "base/check.h"
#include "base/crc32c.h"
#include "base/hash.h"
#include "machine/context_tag.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ENTRIES_MAX = 4096, VALUES_MAX = 1024, ENTRY_TEXT = 48 };

uint64_t actor_of(const struct quorum *q)
{
    return (uint64_t)q->self << 32 | q->life;
}

static void *room(struct out *out, size_t n, size_t size)
{
    void *at = out_alloc(out, n * size);
    CHECK(at);
    return at;
}

static bool read_entry(const Quorum__Entry *e, struct dvv_entry *into, struct out *out)
{
    if (e->n_values > e->counter || e->n_values > VALUES_MAX)
        return false;
    struct dvv_value *values = room(out, e->n_values, sizeof *values);
    *into = (struct dvv_entry){(uint64_t)e->node << 32 | e->life, e->counter, (uint32_t)e->n_values,
                               values};
    for (size_t i = 0; i < e->n_values; i++)
        values[i] = (struct dvv_value){bytes_of(e->values[i]->value.data, e->values[i]->value.len),
                                       e->values[i]->deleted};
    return true;
}

bool versions_read(Quorum__Entry *const *entries, size_t n, struct dvv *into, struct out *out)
{
    if (n > ENTRIES_MAX)
        return false;
    struct dvv_entry *all = room(out, n, sizeof *all);
    *into = (struct dvv){all, (uint32_t)n};
    for (size_t i = 0; i < n; i++)
        if (!read_entry(entries[i], &all[i], out) || (i > 0 && all[i].actor <= all[i - 1].actor))
            return false;
    return true;
}

size_t versions_write(const struct dvv *d, Quorum__Entry ***into, struct out *out)
{
    Quorum__Entry *all = room(out, d->n, sizeof *all);
    *into = room(out, d->n, sizeof **into);
    for (uint32_t i = 0; i < d->n; i++) {
        const struct dvv_entry *from = &d->entries[i];
        Quorum__Value *values = room(out, from->n, sizeof *values);
        quorum__entry__init(&all[i]);
        all[i].node = (uint32_t)(from->actor >> 32);
        all[i].life = (uint32_t)from->actor;
        all[i].counter = from->counter;
        all[i].values = room(out, from->n, sizeof *all[i].values);
        for (uint32_t k = 0; k < from->n; k++) {
            quorum__value__init(&values[k]);
            values[k].value = quorum_binary(from->values[k].bytes);
            values[k].deleted = from->values[k].deleted;
            all[i].values[all[i].n_values++] = &values[k];
        }
        (*into)[i] = &all[i];
    }
    return d->n;
}

/* The values that stand, for who looks: of deletions only, where there is nothing else. */
size_t versions_list(const struct dvv *d, Quorum__Version ***into, struct out *out)
{
    uint32_t n = 0, most = dvv_siblings(d);
    bool alive = versions_alive(d);
    Quorum__Version *all = room(out, most, sizeof *all);
    *into = room(out, most, sizeof **into);
    for (uint32_t i = 0; i < d->n; i++)
        for (uint32_t k = 0; k < d->entries[i].n; k++) {
            const struct dvv_value *v = &d->entries[i].values[k];
            if (alive && v->deleted)
                continue;
            quorum__version__init(&all[n]);
            all[n].node = (uint32_t)(d->entries[i].actor >> 32);
            all[n].life = (uint32_t)d->entries[i].actor;
            all[n].counter = dvv_dot(&d->entries[i], k);
            all[n].value = quorum_binary(v->bytes);
            all[n].deleted = v->deleted;
            (*into)[n] = &all[n];
            n++;
        }
    return n;
}

struct dvv versions_unpack(struct bytes packed, struct out *out)
{
    struct dvv d;
    CHECK(dvv_unpack(packed, out->arena, &d));
    return d;
}

struct bytes versions_pack(const struct dvv *d, struct out *out)
{
    struct bytes b = dvv_pack(d, out->arena);
    CHECK(b.base);
    return b;
}

uint64_t versions_hash(struct bytes packed)
{
    return hash_bytes(0, packed) | 1;
}

struct dvv versions_sync(const struct dvv *a, const struct dvv *b, struct out *out)
{
    struct dvv both;
    CHECK(dvv_sync(a, b, out->arena, &both));
    return both;
}

bool versions_alive(const struct dvv *d)
{
    for (uint32_t i = 0; i < d->n; i++)
        for (uint32_t k = 0; k < d->entries[i].n; k++)
            if (!d->entries[i].values[k].deleted)
                return true;
    return false;
}

/* "4.1f3a.2,5.77.1~3c2e9a01": node, life and counter of each actor, and the tag of the key. */
struct bytes context_text(struct bytes key, const struct dvv *d, struct out *out)
{
    size_t size = (size_t)d->n * ENTRY_TEXT + 1, at = 0;
    char *text = room(out, size, 1);
    if (d->n == 0)
        return bytes_str("0");
    for (uint32_t i = 0; i < d->n; i++)
        at += (size_t)snprintf(text + at, size - at, "%s%u.%x.%" PRIu64, i ? "," : "",
                               (uint32_t)(d->entries[i].actor >> 32), (uint32_t)d->entries[i].actor,
                               d->entries[i].counter);
    return context_tagged(key, bytes_of(text, at), out);
}

static bool read_part(char **at, struct dvv_entry *into)
{
    char *end;
    uint64_t node = strtoul(*at, &end, 10);
    if (*end != '.' || node == 0 || node > UINT32_MAX)
        return false;
    uint64_t life = strtoul(end + 1, &end, 16);
    if (*end != '.' || life > UINT32_MAX)
        return false;
    *into = (struct dvv_entry){.actor = node << 32 | life, .counter = strtoull(end + 1, &end, 10)};
    *at = end + (*end == ',');
    return into->counter > 0;
}

bool context_read(struct bytes key, struct bytes text, struct dvv *into, struct out *out)
{
    *into = (struct dvv){NULL, 0};
    if (bytes_equal(text, bytes_str("0")))
        return true;
    if (text.len <= CONTEXT_TAG_SIZE || text.len > (size_t)ENTRIES_MAX * ENTRY_TEXT)
        return false;
    char *copy = room(out, text.len + 1, 1);
    memcpy(copy, text.base, text.len);
    copy[text.len] = '\0';
    size_t len = text.len - CONTEXT_TAG_SIZE;
    /* Clients may still hold contexts from older versions, whose checksum ignores the key. */
    bool older = copy[len] == '~' && strtoul(copy + len + 1, NULL, 16) == crc32c(0, copy, len);
    if (!older && !context_untag(key, &text))
        return false;
    copy[len] = '\0';
    struct dvv_entry *all = room(out, len / 5 + 1, sizeof *all);
    while (*copy)
        if (!read_part(&copy, &all[into->n++]) ||
            (into->n > 1 && all[into->n - 1].actor <= all[into->n - 2].actor))
            return false;
    into->entries = all;
    return true;
}
