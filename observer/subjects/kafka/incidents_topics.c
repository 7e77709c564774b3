/* Tracks the partitions of every topic. One topic is narrated step by step. For the others, the
 * incidents report lost records and the partitions that cannot accept writes. */
#include "subjects/kafka/check_trace.h"
#include "subjects/kafka/incidents.h"

#include "kafka.pb-c.h"

#include <stdio.h>
#include <string.h>

enum { NOT_ENOUGH_REPLICAS = 19 };

bool kafka_follows_topic(struct kafka_story *k, const char *topic)
{
    if (!*k->topic.text && !is_internal(topic))
        k->topic = phrase_of("%s", topic);
    k->has_other_topics |= !is_internal(topic) && strcmp(topic, k->topic.text) != 0;
    return strcmp(topic, k->topic.text) == 0;
}

struct partition_story *kafka_find_partition(struct tracker *t, const char *topic,
                                             int32_t partition)
{
    struct kafka_story *k = t->state;
    bool followed = kafka_follows_topic(k, topic) && !set_has(k->outdated, t->now.node);
    return followed && partition_bit((uint32_t)partition) ? &k->partitions[partition] : NULL;
}

struct partition_story *kafka_track_partition(struct tracker *t, const char *topic,
                                              int32_t partition)
{
    struct kafka_story *k = t->state;
    if (kafka_follows_topic(k, topic) && partition_bit((uint32_t)partition))
        return kafka_find_partition(t, topic, partition);
    if (is_internal(topic) || strlen(topic) >= TOPIC_NAME_SIZE)
        return NULL;
    size_t i = 0;
    while (i < k->n_others &&
           (k->others[i].number != partition || strcmp(k->others[i].topic, topic) != 0))
        i++;
    if (i == OTHER_PARTITIONS)
        return NULL;
    struct other_partition *other = &k->others[i];
    if (i == k->n_others) {
        k->n_others++;
        other->number = partition;
        (void)snprintf(other->topic, sizeof other->topic, "%s", topic);
    }
    return set_has(other->outdated, t->now.node) ? NULL : &k->partitions[NARRATED_PARTITIONS + i];
}

const char *kafka_topic_of(const struct kafka_story *k, const struct partition_story *p)
{
    return is_narrated(k, p) ? k->topic.text
                             : k->others[p - k->partitions - NARRATED_PARTITIONS].topic;
}

void kafka_forget_other_partitions(struct tracker *t, const char *topic)
{
    struct kafka_story *k = t->state;
    for (size_t i = 0; i < k->n_others; i++) {
        struct partition_story *p = &k->partitions[NARRATED_PARTITIONS + i];
        if (p->replicas && strcmp(k->others[i].topic, topic) == 0) {
            k->others[i].outdated = t->members;
            memset(p, 0, sizeof *p);
        }
    }
}

void kafka_track_known_deletion(struct kafka_story *k, uint32_t broker, const char *topic)
{
    if (!topic || strcmp(topic, k->topic.text) == 0)
        k->outdated &= ~node_bit(broker);
    for (size_t i = 0; i < k->n_others; i++)
        if (!topic || strcmp(topic, k->others[i].topic) == 0)
            k->others[i].outdated &= ~node_bit(broker);
}

void kafka_track_rejection(struct tracker *t, const void *trace)
{
    const Kafka__Refused *m = trace;
    struct partition_story *p =
        m->error == NOT_ENOUGH_REPLICAS ? kafka_track_partition(t, m->topic, m->partition) : NULL;
    if (p)
        p->too_few = set_size(p->in_sync);
}

void kafka_describe_other_topics(const struct tracker *t, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    for (size_t i = 0; i < k->n_others; i++) {
        const struct partition_story *p = &k->partitions[NARRATED_PARTITIONS + i];
        bool offline = !(p->in_sync & tracker_running(t));
        if (!p->in_sync || (!offline && set_size(p->in_sync) > p->too_few))
            continue;
        o->state = STATE(BLOCKED);
        outlook_append(o, "Partition %d of the topic %s has %s.", k->others[i].number,
                       TOPIC_NAME(k->others[i].topic),
                       offline ? "no running in-sync replica"
                               : "rejected writes, because too few replicas are in sync");
        o->claims_length = strlen(o->waiting);
        return;
    }
}
