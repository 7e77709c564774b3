/* What the files of the producer share.
 *
 *   producer.c  the step: which input goes where
 *   rules.c     settings
 *   source.c    which records there are, and when
 *   orders.c    those that a user wants
 *   acts.c      where transactions begin and end between them
 *   choose.c    in which partition each goes
 *   sender.c    batches: sent, confirmed, sent again, given up */
#ifndef ORRERY_PRODUCER_STATE_H
#define ORRERY_PRODUCER_STATE_H

#include "kafka/client.h"
#include "kafka/text.h"
#include "kafka/writer.h"
#include "producer.pb-c.h"

enum { WAITING_MAX = 100000, ACKS_ALL = -1, TRANSACTIONAL_ID_MAX = 63 };

/* What an application has its producer do. */
enum act { ACT_SEND, ACT_BEGIN, ACT_COMMIT, ACT_ABORT, ACT_REST /* It has to wait. */ };

struct item {
    struct item *next;
    enum act act;
    uint32_t to_draw; /* So many records are drawn; 0: it is one itself. */
    uint32_t number;
    int32_t partition; /* -1: nobody has chosen yet. */
    int64_t at_ms;     /* By the wall clock. */
    bool no_key;
    bool tombstone;
    struct text key, value;
};

struct batch {
    struct batch *next;
    struct item *first, *last;
    uint32_t n;
    uint32_t bytes;
    nsec since;
    uint32_t attempts;
    bool sent;        /* An answer is awaited. */
    nsec again;       /* When it may be sent once more. */
    int32_t sequence; /* Of its first record; -1: it has none. */
    uint64_t tag;
    uint32_t ordinal; /* Among the batches of its partition that were given sequence numbers. */
    const char *why;  /* It failed; NULL: it did not. */
};

struct lane {            /* A partition. */
    struct batch *first; /* Those that were sent come before those that were not. */
    struct batch *last;
    int32_t sequence;     /* Of the next record. */
    uint32_t numbered;    /* How many batches were given sequence numbers. */
    int64_t acknowledged; /* The offset after the latest acknowledged record. */
};

struct producer {
    const Producer__Settings *settings;
    struct memory *memory;
    struct kafka_client client;
    nsec now;
    int64_t wall_ms;
    int16_t acks;
    uint32_t place; /* Among the producers. */

    nsec next; /* When the next record is made. */
    uint32_t made;
    uint32_t drawn;
    uint32_t key;         /* Which one was drawn. */
    struct item *ordered; /* In their order. */

    struct lane lanes[CLIENT_PARTITIONS_MAX];
    uint32_t turn;  /* Round robin, and */
    uint32_t stuck; /* sticky. */
    uint64_t tags;
    nsec due;                              /* When the sender has something to do. */
    uint32_t waiting, confirmed, given_up; /* Records. */

    /* Of an idempotent one: */
    int64_t id; /* -1: it has none. */
    int16_t epoch;
    bool renews;      /* Its numbers have a gap: it wants another id. */
    bool identifies;  /* It asks for one, */
    nsec identify_at; /* or will then. */

    /* With a transactional_id: */
    struct kafka_writer writer;
    char name[TRANSACTIONAL_ID_MAX + 16];
    uint32_t in_it; /* Records of the open transaction. */
    bool hasty;     /* The open transaction will be aborted without waiting for its batches. */

    nsec delete_at; /* When the next DeleteRecords requests are due. */
};

static inline bool producer_transacts(const struct producer *p)
{
    return p->name[0];
}

/* rules.c */
void producer_defaults(ProtobufCMessage *settings);
bool producer_accept(const ProtobufCMessage *settings, char *why, size_t size);
int16_t producer_acks(const Producer__Settings *s);
bool producer_has_flaw(const struct producer *p, Producer__Flaw flaw);
uint32_t words_count(const char *words);
struct bytes word_at(const char *words, uint32_t i);

/* source.c */
void source_go_on(struct producer *p, struct out *out);
void source_wake(struct producer *p); /* There is something to do now. */
nsec source_deadline(const struct producer *p);

/* orders.c */
void take_order(struct producer *p, const struct input *in, struct out *out);

/* acts.c */
enum act next_act(const struct producer *p); /* That it can do now; ACT_REST: nothing. */
bool is_open_then(const struct producer *p); /* A transaction, once all orders are done. */
void do_act(struct producer *p, enum act act, struct out *out); /* Any but to send. */
struct item *take_ordered(struct producer *p); /* The first; NULL: there is none. */

/* choose.c */
uint32_t choose_partition(struct producer *p, const struct item *item, struct out *out);

/* sender.c */
void sender_take(struct producer *p, struct item *item, struct out *out);
void sender_told(struct producer *p, const struct kafka_told *t, struct out *out);
void sender_go_on(struct producer *p, struct out *out);
bool sender_has_sent_all(const struct producer *p);       /* Every waiting batch is in flight. */
void sender_abandon(struct producer *p, struct out *out); /* Stops waiting for them. */
bool sender_gathers(const struct producer *p, uint32_t partition); /* A batch takes more records. */

#endif
