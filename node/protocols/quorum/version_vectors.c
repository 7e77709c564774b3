/* Converts dotted version vectors to and from messages, stored bytes and the context strings that
 * clients hold. An actor is one incarnation of a node, because a restarted node has lost its
 * counters. */
#include "protocols/quorum/state.h"

#include "base/check.h"
#include "base/crc32c.h"
#include "base/hash.h"
#include "core/old_bugs.h"
#include "machine/context_tag.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ENTRIES_MAX = 4096, VALUES_MAX = 1024, ENTRY_TEXT = 48 };

uint64_t current_actor_id(const struct quorum *node)
{
    return (uint64_t)node->self << 32 | node->incarnation;
}

static void *allocate_array(struct out *out, size_t n, size_t size)
{
    void *at = out_alloc(out, n * size);
    CHECK(at);
    return at;
}

static bool entry_from_message(const Quorum__Entry *e, struct dvv_entry *into, struct out *out)
{
    if (e->n_values > e->counter || e->n_values > VALUES_MAX)
        return false;
    struct dvv_value *values = allocate_array(out, e->n_values, sizeof *values);
    *into = (struct dvv_entry){(uint64_t)e->node << 32 | e->life, e->counter, (uint32_t)e->n_values,
                               values};
    for (size_t i = 0; i < e->n_values; i++)
        values[i] = (struct dvv_value){bytes_of(e->values[i]->value.data, e->values[i]->value.len),
                                       e->values[i]->deleted};
    return true;
}

/* Decodes a version vector from a message. Returns false if the entries are malformed or too
 * many. */
bool versions_from_message(Quorum__Entry *const *entries, size_t n, struct dvv *into,
                           struct out *out)
{
    if (n > ENTRIES_MAX)
        return false;
    struct dvv_entry *all = allocate_array(out, n, sizeof *all);
    *into = (struct dvv){all, (uint32_t)n};
    for (size_t i = 0; i < n; i++)
        if (!entry_from_message(entries[i], &all[i], out) ||
            (i > 0 && all[i].actor <= all[i - 1].actor))
            return false;
    return true;
}

size_t versions_to_message(const struct dvv *dvv, Quorum__Entry ***into, struct out *out)
{
    Quorum__Entry *all = allocate_array(out, dvv->n, sizeof *all);
    *into = allocate_array(out, dvv->n, sizeof **into);
    for (uint32_t i = 0; i < dvv->n; i++) {
        const struct dvv_entry *from = &dvv->entries[i];
        Quorum__Value *values = allocate_array(out, from->n, sizeof *values);
        quorum__entry__init(&all[i]);
        all[i].node = (uint32_t)(from->actor >> 32);
        all[i].life = (uint32_t)from->actor;
        all[i].counter = from->counter;
        all[i].values = allocate_array(out, from->n, sizeof *all[i].values);
        for (uint32_t k = 0; k < from->n; k++) {
            quorum__value__init(&values[k]);
            values[k].value = to_protobuf_bytes(from->values[k].bytes);
            values[k].deleted = from->values[k].deleted;
            all[i].values[all[i].n_values++] = &values[k];
        }
        (*into)[i] = &all[i];
    }
    return dvv->n;
}

/* Lists the siblings for display. Tombstones are included only if there is no live value. */
size_t versions_list_siblings(const struct dvv *dvv, Quorum__Version ***into, struct out *out)
{
    uint32_t n = 0, capacity = dvv_sibling_count(dvv);
    bool alive = versions_have_live_value(dvv);
    Quorum__Version *all = allocate_array(out, capacity, sizeof *all);
    *into = allocate_array(out, capacity, sizeof **into);
    for (uint32_t i = 0; i < dvv->n; i++)
        for (uint32_t k = 0; k < dvv->entries[i].n; k++) {
            const struct dvv_value *v = &dvv->entries[i].values[k];
            if (alive && v->deleted)
                continue;
            quorum__version__init(&all[n]);
            all[n].node = (uint32_t)(dvv->entries[i].actor >> 32);
            all[n].life = (uint32_t)dvv->entries[i].actor;
            all[n].counter = dvv_dot(&dvv->entries[i], k);
            all[n].value = to_protobuf_bytes(v->bytes);
            all[n].deleted = v->deleted;
            (*into)[n] = &all[n];
            n++;
        }
    return n;
}

/* Decodes versions that versions_pack() encoded. */
struct dvv versions_unpack(struct bytes packed, struct out *out)
{
    struct dvv dvv;
    CHECK(dvv_unpack(packed, out->arena, &dvv));
    return dvv;
}

struct bytes versions_pack(const struct dvv *dvv, struct out *out)
{
    struct bytes b = dvv_pack(dvv, out->arena);
    CHECK(b.base);
    return b;
}

/* Hashes encoded versions. The result is never 0, which stands for unknown versions. */
uint64_t versions_hash(struct bytes packed)
{
    return hash_bytes(0, packed) | 1;
}

/* Merges two sets of versions, keeping each value unless the other set has seen and replaced it.
 * Dynamo calls this syntactic reconciliation. */
struct dvv versions_merge(const struct dvv *a, const struct dvv *b, struct out *out)
{
    struct dvv merged;
    CHECK(dvv_sync(a, b, out->arena, &merged));
    return merged;
}

bool versions_have_live_value(const struct dvv *dvv)
{
    for (uint32_t i = 0; i < dvv->n; i++)
        for (uint32_t k = 0; k < dvv->entries[i].n; k++)
            if (!dvv->entries[i].values[k].deleted)
                return true;
    return false;
}

/* Formats a context such as "4.1f3a.2,5.77.1~3c2e9a01". It lists each actor's node, incarnation and
 * counter, followed by a checksum that ties the context to its key. */
struct bytes context_format(struct bytes key, const struct dvv *dvv, struct out *out)
{
    size_t size = (size_t)dvv->n * ENTRY_TEXT + 1, at = 0;
    char *text = allocate_array(out, size, 1);
    if (dvv->n == 0)
        return bytes_str("0");
    for (uint32_t i = 0; i < dvv->n; i++)
        at += (size_t)snprintf(text + at, size - at, "%s%u.%x.%" PRIu64, i ? "," : "",
                               (uint32_t)(dvv->entries[i].actor >> 32),
                               (uint32_t)dvv->entries[i].actor, dvv->entries[i].counter);
    return context_append_tag(key, bytes_of(text, at), out);
}

static bool parse_context_entry(char **at, struct dvv_entry *into)
{
    char *end;
    uint64_t id = strtoul(*at, &end, 10);
    if (*end != '.' || id == 0 || id > UINT32_MAX)
        return false;
    uint64_t incarnation = strtoul(end + 1, &end, 16);
    if (*end != '.' || incarnation > UINT32_MAX)
        return false;
    *into =
        (struct dvv_entry){.actor = id << 32 | incarnation, .counter = strtoull(end + 1, &end, 10)};
    *at = end + (*end == ',');
    return into->counter > 0;
}

/* Parses a client's context string, where "0" is the empty context. Returns false if it is
 * malformed or belongs to another key. */
bool context_parse(uint32_t edition, struct bytes key, struct bytes text, struct dvv *into,
                   struct out *out)
{
    *into = (struct dvv){NULL, 0};
    if (bytes_equal(text, bytes_str("0")))
        return true;
    if (text.len <= CONTEXT_TAG_SIZE || text.len > (size_t)ENTRIES_MAX * ENTRY_TEXT)
        return false;
    char *copy = allocate_array(out, text.len + 1, 1);
    memcpy(copy, text.base, text.len);
    copy[text.len] = '\0';
    size_t len = text.len - CONTEXT_TAG_SIZE;
    const bool is_keyless = replays_bug(edition, BUG_ACCEPTS_KEYLESS_CONTEXT) && copy[len] == '~' &&
                            strtoul(copy + len + 1, NULL, 16) == crc32c(0, copy, len);
    if (!is_keyless && !context_verify_and_strip_tag(key, &text))
        return false;
    copy[len] = '\0';
    struct dvv_entry *all = allocate_array(out, len / 5 + 1, sizeof *all);
    while (*copy)
        if (!parse_context_entry(&copy, &all[into->n++]) ||
            (into->n > 1 && all[into->n - 1].actor <= all[into->n - 2].actor))
            return false;
    into->entries = all;
    return true;
}
