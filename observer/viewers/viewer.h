/* One who looks at a run, and what he has asked for: the command line over the run's socket, pages
 * over theirs. The same questions and answers for all. */
#ifndef ORRERY_VIEWERS_VIEWER_H
#define ORRERY_VIEWERS_VIEWER_H

#include "viewers/viewers.h"

enum {
    JOBS_MAX = 8,
    ASK_MAX = 1 << 20,     /* Bytes of one question. */
    QUEUE_MAX = 4 << 20,   /* Bytes that wait for a viewer before it gets no more. */
    BATCH_MAX = 256 << 10, /* Bytes of entries in one answer. */
    BATCHES_A_TICK = 8,
    BEHIND_MAX = 1000000, /* Entries that a follower may be behind before it misses some. */
};

/* A walk over entries that goes on as the viewer takes them. */
struct job {
    uint64_t ask;
    uint64_t at;     /* Next ordinal to look at. */
    uint64_t to;     /* The last; UINT64_MAX: follows. */
    uint64_t left;   /* Entries that may still be given. */
    uint64_t missed; /* Not yet told. */
    bool past_done;  /* It has caught up once: from then on it may fall behind too far. */
    bool sentences;
    struct filter *filter;
    struct watch *watch;
};

struct log_watch {
    bool on;
    uint64_t ask;
    uint32_t node;
    char *seen;
};

struct incident_watch {
    bool on, follows;
    bool is_report; /* The answer is sent when the run ends. */
    uint64_t ask;
    uint64_t revision; /* Of the last update that was sent. */
};

struct life_known {
    uint32_t node;
    uint32_t boot;
};

/* How its answers get to it: over a run's socket, or a page's connection. */
struct viewer_ops {
    void (*send)(void *ctx, struct buf *message); /* A packed Tell; takes the buffer. */
    size_t (*waiting)(void *ctx);                 /* Bytes that it has not taken yet. */
    void (*over)(void *ctx);                      /* The run is over, and the viewer gone. */
};

struct viewer {
    struct viewers *of;
    struct viewer *next;
    const struct viewer_ops *ops;
    void *ctx;
    struct job jobs[JOBS_MAX];
    size_t n_jobs;
    struct log_watch log;
    struct incident_watch incidents;
    struct life_known *lives;
    size_t n_lives;
    size_t n_schemas; /* So many of the timeline's it has, */
    size_t n_clocks;  /* and so many tellings of clocks. */
    bool opens;       /* It has the run open, or waits until that is up: a page, somewhere. */
    bool opened;
    bool leads; /* The lab waits for it. */
    uint64_t open_ask;
    uint64_t lab_turn; /* Of the lab's state that it was told last. */
};

struct viewer *viewer_new(struct viewers *of, const struct viewer_ops *ops, void *ctx);
void viewer_free(struct viewer *v);

/* Tells of the run by this number, once it is up: Opened, then how its lab stands, and again
 * whenever that changes. */
void viewer_open(struct viewer *v, uint64_t ask);
void viewer_release_lab_control(struct viewer *v); /* A lab that waited for it goes on by itself. */

/* The run may be over when this returns: then over() was called, and there is no viewer. */
void viewer_asks(struct viewer *v, const Orrery__Ask *ask);
void viewer_pump(struct viewer *v); /* Gives it more of what it waits for, when it takes it. */
void viewer_send_updates(struct viewer *v); /* Of the run that it has open, and of its lab. */

void job_end(struct viewer *v, size_t i);
void viewer_log(struct viewer *v);
void viewer_send_reply(struct viewer *v, uint64_t ask, Orrery__Tell *tell);
void viewer_send_error(struct viewer *v, uint64_t ask, const char *sentence);
void viewer_send_done(struct viewer *v, uint64_t ask, const char *sentence, uint64_t ordinal);

#endif
