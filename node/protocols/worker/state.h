/* What the files of the worker share.
 *
 *   worker.c     the step: which input goes where
 *   rules.c      settings, orders
 *   steps.c      what it does, one thing after another
 *   questions.c  what it asks brokers for that, and what they answer */
#ifndef ORRERY_WORKER_STATE_H
#define ORRERY_WORKER_STATE_H

#include "kafka/client.h"
#include "kafka/text.h"
#include "kafka/writer.h"
#include "worker.pb-c.h"

enum { TAKEN_MAX = 500, NAME_MAX_LETTERS = 200 };

enum step {
    STEP_NAME, /* It gets an id, by which its repeats are known. */
    STEP_LOOK, /* Where its bookmark is. */
    STEP_FETCH,
    STEP_WORK,
    STEP_OPEN, /* A transaction. */
    STEP_WRITE,
    STEP_MARK,        /* It sets its bookmark, */
    STEP_MARK_INSIDE, /* or has the transaction do that. */
    STEP_COMMIT,
    STEP_END, /* From here it goes on with the next records. */
};

struct taken { /* A record that it works at. */
    int64_t offset;
    struct text value;
};

struct worker {
    const Worker__Settings *settings;
    struct kafka_client client;
    struct kafka_writer writer; /* With exactly-once. */
    char name[NAME_MAX_LETTERS + 16];
    uint32_t partition;
    nsec now;
    int64_t wall_ms;

    const enum step *at; /* In one of the lists of steps.c. */
    bool did;            /* That step is done. */
    uint64_t asked;
    uint64_t asks;  /* The question under way; 0: none. */
    nsec again;     /* When it may ask once more. */
    nsec due;       /* When there is something to do. */
    uint32_t to_do; /* Records, by order. */

    node_id coordinator; /* Of its group; NODE_NONE: not known, as */
    node_id leader;      /* of the partition of results. */
    uint32_t to;
    int64_t offset;   /* Of the next record; -1: not known, */
    bool has_no_mark; /* as there is no bookmark. */
    int64_t behind;   /* Where to go on after those that it took. */
    struct taken taken[TAKEN_MAX];
    uint32_t n_taken;
    nsec until; /* It works. */

    int64_t producer; /* -1: its results have no numbers. */
    int16_t epoch;
    int32_t sequence;
    int64_t sequence_of; /* The transactional producer id that `sequence` counts for. */
    uint32_t attempts;
    int64_t at_ms; /* When the results were made: the same with each attempt. */
    uint32_t done;
};

static inline bool worker_transacts(const struct worker *w)
{
    return w->settings->processing_guarantee == WORKER__GUARANTEE__EXACTLY_ONCE;
}

/* rules.c */
void worker_defaults(ProtobufCMessage *settings);
bool worker_accept(const ProtobufCMessage *settings, char *why, size_t size);
void worker_order(struct worker *w, const struct input *in, struct out *out);

/* steps.c */
void steps_begin(struct worker *w, struct out *out); /* Anew, at its bookmark. */
void steps_go_on(struct worker *w, struct out *out);
const char *step_name(enum step step);

/* questions.c: each is asked until it is answered well, which sets `did`. */
void ask_name(struct worker *w, struct out *out);
void ask_bookmark(struct worker *w, struct out *out);
void ask_records(struct worker *w, struct out *out);
void ask_write(struct worker *w, struct out *out);
void ask_mark(struct worker *w, struct out *out);
void tell_marked(const struct worker *w, struct out *out);
void questions_told(struct worker *w, const struct kafka_told *t, struct out *out);

#endif
