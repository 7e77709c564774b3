/* Checks that each key stays in one partition and that all consumers read the same records. */
#include "subjects/kafka/check_internal.h"

#include "base/hash.h"
#include "base/must.h"
#include "base/protobuf_bytes.h"
#include "subjects/kafka/check_trace.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- Partitioning --- */

static struct keyed_topic *find_or_add_topic(struct kafka_check *c, const char *name)
{
    struct keyed_topic *t = c->topics;
    while (t && strcmp(t->name, name) != 0)
        t = t->next;
    if (t)
        return t;
    t = must_alloc(1, sizeof *t);
    *t = (struct keyed_topic){.next = c->topics, .name = must_copy(name)};
    return c->topics = t;
}

void kafka_update_topic_metadata(struct kafka_check *c, const Kafka__Topic *m)
{
    struct keyed_topic *t = find_or_add_topic(c, m->name);
    t->partitions = m->gone ? 0 : m->partitions;
    t->deletions += m->gone ? 1 : 0;
}

bool kafka_was_topic_deleted(struct kafka_check *c, const char *topic)
{
    return find_or_add_topic(c, topic)->deletions > 0;
}

void kafka_free_topics(struct kafka_check *c)
{
    for (struct keyed_topic *t = c->topics, *next; t; t = next) {
        next = t->next;
        free(t->name);
        free(t);
    }
}

/* Returns the entry that says which partition a record key was first sent to. For a new key, stores
 * `now` as that entry and returns NULL. */
static const struct key *find_or_record_first_key_use(struct kafka_check *c, const struct key *now)
{
    if (!c->keys)
        c->keys = must_alloc(KEYS_MAX, sizeof *c->keys);
    uint32_t at = (uint32_t)(now->hash % KEYS_MAX);
    while (c->keys[at].ordinal && c->keys[at].hash != now->hash)
        at = (at + 1) % KEYS_MAX;
    struct key *first = &c->keys[at];
    /* Discard the entry if the topic was recreated, since a client may still use the old partition
     * count. */
    bool outdated = first->deletions != now->deletions ||
                    (now->deletions > 0 && first->partitions != now->partitions);
    if (first->ordinal && !outdated)
        return first;
    if (first->ordinal || c->n_keys < KEYS_MAX / 2) {
        c->n_keys += !first->ordinal;
        *first = *now;
    }
    return NULL;
}

static void check_key_partition(struct kafka_check *c, const struct entry *e,
                                struct keyed_topic *topic, ProtobufCBinaryData key, struct key now)
{
    now.hash = hash_bytes(hash_text(bytes_str(topic->name)), from_protobuf_bytes(key));
    now.ordinal = e->ordinal;
    now.deletions = topic->deletions;
    const struct key *first = find_or_record_first_key_use(c, &now);
    if (!first)
        return;
    struct finding *f = kafka_count_check(c, "keys");
    int shown = key.len < 40 ? (int)key.len : 40;
    if (first->partition == now.partition)
        return;
    if (first->external || now.external)
        (void)snprintf(topic->moved, sizeof topic->moved,
                       "the key %.*s went to partitions %u and %u", shown, (const char *)key.data,
                       first->partition, now.partition);
    else if (now.partitions != first->partitions)
        finding_refute(f, (uint64_t[]){first->ordinal, e->ordinal}, 2,
                       "the key %.*s went to partition %u when the topic had %u partitions, but to "
                       "partition %u when it had %u",
                       shown, (const char *)key.data, first->partition, first->partitions,
                       now.partition, now.partitions);
    else
        finding_refute(f, (uint64_t[]){first->ordinal, e->ordinal}, 2,
                       "one producer sent the key %.*s to partition %u, and another sent it to "
                       "partition %u",
                       shown, (const char *)key.data, first->partition, now.partition);
}

void kafka_check_partition_choice(struct kafka_check *c, const struct entry *e,
                                  const Producer__Chose *m)
{
    bool by_key =
        m->how == PRODUCER__CHOSE__HOW__BY_MURMUR2 || m->how == PRODUCER__CHOSE__HOW__BY_CRC32;
    if (by_key && e->node < c->n_clients && c->clients[e->node].topic)
        check_key_partition(c, e, find_or_add_topic(c, c->clients[e->node].topic), m->key,
                            (struct key){.partition = m->partition, .partitions = m->partitions});
}

/* Checks the partition that an external client chose for a record. Clients may also pick partitions
 * by hand, so the check applies only if the partition matches the key's murmur2 or CRC32 hash. */
void kafka_check_external_record(struct kafka_check *c, const struct entry *e,
                                 const Kafka__Record *m)
{
    bool ours = !m->client[0] || m->no_key || is_internal(m->topic);
    for (uint32_t i = 0; i < c->n_clients && !ours; i++)
        ours = c->clients[i].name && strcmp(c->clients[i].name, m->client) == 0;
    if (ours)
        return;
    struct keyed_topic *topic = find_or_add_topic(c, m->topic);
    struct key now = {
        .partition = (uint32_t)m->partition, .partitions = topic->partitions, .external = true};
    if (now.partitions == 0)
        return;
    if (m->murmur2 % now.partitions == now.partition || m->crc32 % now.partitions == now.partition)
        check_key_partition(c, e, topic, m->key, now);
    else
        topic->manual = true;
}

void kafka_check_external_keys(struct kafka_check *c)
{
    for (const struct keyed_topic *t = c->topics; t; t = t->next)
        if (t->moved[0] && !t->manual)
            finding_unknown(kafka_count_check(c, "keys"),
                            "%s of %s; either the partitioner or the partition count changed, or "
                            "an external client chose the partition itself",
                            t->moved, t->name);
}

/* --- Agreement between consumers --- */

void kafka_check_consumers_agree(struct kafka_check *c, const struct entry *e,
                                 const Consumer__Read *m)
{
    if (e->node >= c->n_clients || !c->clients[e->node].topic || m->offset < 0 ||
        m->offset >= READS_MAX)
        return;
    struct partition_model *s =
        kafka_find_or_add_partition(c, c->clients[e->node].topic, m->partition);
    /* A consumer may still be processing the records of a deleted topic with the same name. */
    if (kafka_was_topic_deleted(c, s->topic) || kafka_skips_check(c, "readers", s->power_loss))
        return;
    uint64_t hash = hash_bytes(hash_bytes(m->no_key ? 1 : 0, from_protobuf_bytes(m->key)),
                               from_protobuf_bytes(m->value));
    uint32_t offset = (uint32_t)m->offset;
    if (offset >= s->n_found) {
        s->found = must_grow(s->found, s->n_found, 2 * offset + 64, sizeof *s->found);
        s->n_found = 2 * offset + 64;
    }
    struct first_read *first = &s->found[offset];
    if (!first->ordinal) {
        *first = (struct first_read){hash, e->ordinal, e->node};
        return;
    }
    struct finding *f = kafka_count_check(c, "readers");
    if (first->hash != hash)
        finding_refute(
            f, (uint64_t[]){first->ordinal, e->ordinal}, 2,
            "n%u read a record at offset %u of %s/%u, but n%u read a different one there",
            first->node, offset, s->topic, s->index, e->node);
}
