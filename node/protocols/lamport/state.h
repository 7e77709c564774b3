/* What the files of the counting processes share.
 *
 *   happened.c      each event, and its numbers
 *   deeds.c         what a process does because somebody told it to
 *   lock.c          one thing that only one can have at a time; and who goes first, by
 *   lock_lamport.c  the paper's rule, or
 *   lock_ricart.c   a cheaper one
 *   lamport.c       the step: which input goes where */
#ifndef ORRERY_LAMPORT_STATE_H
#define ORRERY_LAMPORT_STATE_H

#include "core/core.h"
#include "lamport.pb-c.h"
#include "modules/logical.h"

enum { PROCESSES_MAX = VECTOR_MAX, WORD_MAX = 32, DEEDS_MAX = 64 };

struct stamp {
    uint64_t number;
    struct vector vector;
    struct hybrid hybrid;
};

enum verb { VERB_NOTE, VERB_SEND, VERB_CALL, VERB_ORDER, VERB_REQUEST, VERB_RELEASE };

struct deed {
    nsec due;
    enum verb verb;
    char word[WORD_MAX + 1];
    uint32_t nodes; /* Whom it sends to, or whose news it is told: a bit for each process. */
    uint32_t by;    /* Of an order, as in its message: */
    uint32_t round;
    uint32_t step;
    uint64_t ordered; /* The number of the user's order; 0: it has none. */
};

struct process { /* What is known of another one. */
    bool known;
    uint64_t asks;     /* The number of its request; 0: it asks for nothing. */
    uint64_t heard;    /* The greatest number that it told of the lock. */
    uint64_t answered; /* Which request of ours. */
    bool waits;        /* For our answer. */
    nsec again;        /* When it is asked again. */
};

struct lamport {
    const Lamport__Settings *settings;
    bool without_max, reordering, stale_hybrid; /* Flaws. */
    const struct way *way;
    node_id self;
    node_id first; /* Of its group: process 0. */
    nsec now;
    int64_t wall_ns;
    int64_t epoch_ns; /* Its wall clock at cluster time 0, were it right. */

    struct stamp stamp; /* Of the newest event. */
    uint64_t reserved;  /* On its way to the disk: no event has a greater number. */
    int64_t lead_ns;    /* Likewise: see events_reserve(). 0 means the usual lead. */
    bool recovered;
    uint32_t rounds; /* Orders that began here. */
    struct deed deeds[DEEDS_MAX];
    uint32_t n_deeds;
    nsec talks; /* When it does something by itself. */

    struct process processes[PROCESSES_MAX];
    uint64_t asks; /* Its own request; 0: none. */
    bool inside;
    nsec since;   /* When it asked. */
    nsec leaves;  /* When it leaves. */
    struct told { /* Of its queue, most recently. */
        uint32_t n, lacks;
        node_id nodes[PROCESSES_MAX];
        uint64_t numbers[PROCESSES_MAX];
    } told;
};

/* The processes of its group, from 0 on; PROCESSES_MAX: it is none. */
static inline uint32_t place_of(const struct lamport *l, node_id node)
{
    return node >= l->first && node - l->first < PROCESSES_MAX ? node - l->first : PROCESSES_MAX;
}

static inline uint32_t bit_of(const struct lamport *l, node_id node)
{
    uint32_t place = place_of(l, node);
    return place < PROCESSES_MAX ? 1u << place : 0;
}

/* happened.c. Each of these is one event. */
void event_here(struct lamport *l, Lamport__What what, const char *word, node_id from,
                struct out *out);
/* To those in `to`, a bit for each. The message's stamp is filled in. */
void event_send(struct lamport *l, uint32_t to, const char *word, Lamport__Message *m,
                struct out *out);
/* False: it makes no sense. */
bool event_receive(struct lamport *l, const struct input *in, const char *word,
                   const Lamport__Message *m, struct out *out);
void event_stamp(const struct lamport *l, Lamport__Stamp *into); /* Points into the state. */
void events_recover(struct lamport *l, struct bytes record, struct out *out);
void events_start(struct lamport *l, struct out *out);
void events_reserve(struct lamport *l, struct out *out);

/* deeds.c */
void deeds_order(struct lamport *l, const struct input *in, struct out *out); /* By the user. */
bool deeds_fit(const struct lamport *l, const Lamport__Order *m); /* False: it makes no sense. */
void deeds_round(struct lamport *l, const Lamport__Order *m, struct out *out); /* It came. */
void deeds_go_on(struct lamport *l, struct out *out);
void deeds_refuse(const char *why, uint64_t order,
                  struct out *out); /* The user's, by its number. */
nsec deeds_deadline(const struct lamport *l);

/* lock.c */
struct way {
    bool (*blocks)(const struct lamport *l, uint32_t place); /* We may not enter, since it ... */
    void (*asked)(struct lamport *l, uint32_t place, struct out *out); /* It asks us. */
    void (*left)(struct lamport *l, struct out *out);                  /* We left. */
};
extern const struct way way_lamport, way_ricart;

const char *lock_request(struct lamport *l, struct out *out); /* NULL; or why not. */
const char *lock_release(struct lamport *l, struct out *out);
void lock_heard(struct lamport *l, node_id from, const Lamport__Message *m, struct out *out);
void lock_go_on(struct lamport *l, struct out *out);
nsec lock_deadline(const struct lamport *l);
void lock_queue(const struct lamport *l, struct told *into);
struct queue_message { /* With all that it points to. */
    Lamport__Queue queue;
    Lamport__Claim claims[PROCESSES_MAX], *list[PROCESSES_MAX];
    uint32_t lacks[PROCESSES_MAX];
};
void lock_tell(const struct lamport *l, const struct told *queue, struct queue_message *into);
uint32_t lock_others(const struct lamport *l); /* A bit for each. */
void lock_answer(struct lamport *l, uint32_t place, struct out *out);
/* Its request comes before ours: by number, and where numbers are equal, by node. */
bool lock_before(const struct lamport *l, uint32_t place);

#endif
