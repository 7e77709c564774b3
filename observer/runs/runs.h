/* The runs of one observer, and the connections of pages that look at them. A run is begun or
 * joined by a connection's Open; labs come in through a table of calls, so that neither needs the
 * other to be built.
 *
 * A run that nobody has open any more ends after a while, so that closed tabs leave nothing
 * behind. */
#ifndef ORRERY_RUNS_RUNS_H
#define ORRERY_RUNS_RUNS_H

#include "session/session.h"

struct runs;
struct run;

/* What the lab engine does for the runs. A play is one run of a lab. */
struct lab_service {
    /* The catalogue; freed with orrery__labs__free_unpacked(). */
    Orrery__Labs *(*labs)(void *ctx);
    /* Begins a play: fills in what its cluster is to be (groups, seed, pace, simulated,
     * line). Pace and recording may be filled in already. What that points to lives until end().
     * NULL and a sentence. */
    void *(*begin)(void *ctx, struct run *run, const Orrery__Open *open,
                   struct session_options *options, char *why, size_t why_size);
    void (*up)(void *play); /* The cluster is there: run_session() of its run. */
    /* Before: it was told this, in a past that is lived once more. */
    void (*told)(void *play, const Orrery__LabTold *what);
    void (*tick)(void *play); /* The run is up, and some time has passed. */
    void (*end)(void *play);  /* The cluster is gone, its session not yet: frees the play. Also
                               * called when the cluster never came up. */
    void *ctx;
};

struct runs *runs_new(struct uv_loop_s *loop);
void runs_use_agents(struct runs *runs, struct pool *agents);            /* NULL: nodes are here. */
void runs_serve_labs(struct runs *runs, const struct lab_service *labs); /* Copied. */
void runs_simulate_only(
    struct runs *runs); /* Here are no processes: whatever is begun is simulated. */
/* Ends every run, then calls done(ctx); runs_free() comes after that. A second time: at once. */
void runs_end(struct runs *runs, void (*done)(void *ctx), void *ctx);
void runs_free(struct runs *runs);

/* What only the one who started the observer can say of a run: a page names no paths. */
struct run_options {
    double pace;           /* 0: native. */
    const char *recording; /* As in session_options. */
    bool no_recording;
    const char *replay; /* A recording to look at, as a run without a cluster; NULL. */
    const char *fork;   /* A recording to be forked, as Open says; NULL: it says of which, too. */
    struct sim_programs *programs; /* The program for that fork, or NULL. Borrowed. */
    /* NULL, or the complete description of the run, in which case the Open is empty. This is the
     * only way to give a run a program. It is borrowed until its `ended` is called, and all of its
     * callbacks but `told` must be set. */
    const struct session_options *session;
};

/* Begins a run. With `own` it is kept although nobody looks at it: for `orrery run NAME`. NULL and
 * a sentence. */
struct run *runs_open(struct runs *runs, const Orrery__Open *open, const struct run_options *own,
                      char *why, size_t why_size);
/* The same lab once more, on a fresh cluster: those who have the run open are taken along, and told
 * Opened by the number of their Open. 0, or negative and a sentence. */
int run_again(struct run *run, char *why, size_t why_size);
/* Also one that is not up yet; none that is ending. */
struct run *runs_find(struct runs *runs, const char *name);
struct session *run_session(struct run *run);
bool runs_have_pages(const struct runs *runs); /* Whether any page is connected. */

/* Where what one predicted is kept: see storage/notebook.h. "" when there is no such place. */
const char *runs_notebook(const struct runs *runs);

/* Where the recordings are: see storage/recordings.h. "" when there is no such place. */
const char *runs_recordings(const struct runs *runs);

/* A connection's way to be answered. */
struct connection_ops {
    void (*send)(void *ctx, struct buf *message); /* A packed Tell; takes the buffer. */
    size_t (*waiting)(void *ctx);                 /* Bytes that it has not taken yet. */
};
struct connection;

struct connection *connection_new(struct runs *runs, const struct connection_ops *ops, void *ctx);
void connection_free(struct connection *c);
void connection_looks_only(
    struct connection *c); /* From now on all is refused that changes something. */
/* Answers all but Hail, which is the transport's. */
void connection_asks(struct connection *c, const Orrery__Ask *ask);
void connection_pump(struct connection *c); /* It has taken something: there is room for more. */
/* Answers Hail for one that may come in, and joins it to the run it names. */
void connection_hail(struct connection *c, uint64_t ask, const char *run);
void connection_refuse(struct connection *c, uint64_t ask, const char *sentence);

#endif
