/* What brokers keep in topics of their own, as Kafka does: who leads a partition of one coordinates
 * the groups, or the transactions, whose names lead there. All that it knows of them follows from
 * the records of that partition, so whoever leads it next reads them, and goes on.
 *
 * A coordinator appends a record, and learns it like everybody: once all in sync have it. */
#ifndef ORRERY_KAFKA_INTERNAL_H
#define ORRERY_KAFKA_INTERNAL_H

#include "codec/kafka_errors.h"
#include "codec/record_batch.h"
#include "core/core.h"
#include "kafka_metadata.pb-c.h"

struct kafka;

/* Whose partitions of this topic are led here learns what is in them. */
struct internal_topic {
    const char *name;
    /* A batch, oldest first; those of a transaction once it is committed. `old`: it was there
     * before this broker led the partition. */
    void (*learn)(struct kafka *n, int32_t partition, const struct record_batch *b,
                  const struct record *records, bool old, struct out *out);
    /* This broker leads the partition no more, or anew: what it knows from there goes. */
    void (*forget)(struct kafka *n, int32_t partition, struct out *out);
};
extern const struct internal_topic *const internal_topics[]; /* Up to NULL. */

/* A partition that is led here. */
struct internal {
    struct internal *next;
    const struct internal_topic *topic;
    uint64_t id; /* Of the topic. */
    int32_t partition;
    uint32_t number; /* Of its log. */
    int32_t epoch;   /* Of the leader: that of the coordinator, too. */
    int64_t began;   /* What is before this offset is old. */
    int64_t learnt;  /* It knows what is before this one. */
    uint64_t tag;    /* Of the batches that it waits for; 0: of none. */
    /* For group_expiry.c: */
    uint64_t swept;  /* The metadata record at the last search for offsets of deleted topics. */
    nsec checked_at; /* The last search for expired offsets. */
};

struct internals {
    struct internal *all;
    uint64_t seen;                       /* The metadata that they go by. */
    const struct internal_topic *wished; /* This one was missing, and */
    nsec again;                          /* is not wished for again before. */
};

/* The partition where `key` belongs, and who leads it; NODE_NONE: nobody does yet. The topic is
 * made when somebody asks for the first time. */
node_id internal_leader(struct kafka *n, const struct internal_topic *t, struct bytes key,
                        int32_t *partition, struct out *out);
/* Whether this broker coordinates `key`, and knows all that the one before it did; else the error
 * that clients are told, who then ask again, or elsewhere. */
enum kafka_error internal_judge(struct kafka *n, const struct internal_topic *t, struct bytes key,
                                int32_t *partition, struct out *out);

/* Whether this broker is still loading one of the partitions that it leads. */
bool internal_is_loading(const struct kafka *n, const struct internal_topic *t);
/* Whether every record that was appended to the partition has been learned. */
bool internal_is_caught_up(const struct kafka *n, const struct internal *i);

/* Until when a batch is not yet, or never, on all that are in sync. */
struct internal_mark {
    uint32_t number;
    int32_t epoch;
    int64_t end;
};
/* Appends `count` records, of which key and value are said; `as` says attributes and producer, NULL
 * that there is none. Otherwise COORDINATOR_NOT_AVAILABLE. */
enum kafka_error internal_append(struct kafka *n, const struct internal_topic *t, int32_t partition,
                                 const struct record_batch *as, struct record *records,
                                 uint32_t count, struct internal_mark *mark, struct out *out);
/* True: it is settled. Either it was learnt, or *error says that nobody knows what becomes of it,
 * since another broker leads there now. */
bool internal_settled(const struct kafka *n, const struct internal_mark *mark, int16_t *error);
/* For a call that waits no longer than until `due`: then *error says so. */
bool internal_settled_by(const struct kafka *n, const struct internal_mark *mark, nsec due,
                         int16_t *error);

bool internal_is(struct bytes topic); /* Clients may read it, and not write to it. */

void internal_go_on(struct kafka *n, struct out *out);
void internal_data(struct kafka *n, const struct input *in, struct out *out);
nsec internal_deadline(const struct kafka *n);

#endif
