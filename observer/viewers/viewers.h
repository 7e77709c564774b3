/* The browsers and terminals that watch one run. Their queries are answered from the timeline, and
 * their commands go to the run's session through a table of callbacks. */
#ifndef ORRERY_VIEWERS_VIEWERS_H
#define ORRERY_VIEWERS_VIEWERS_H

#include "cluster/cluster.h"
#include "lab.pb-c.h"
#include "session.pb-c.h"
#include "storage/paths.h"
#include "timeline/timeline.h"

struct timeline_view;
struct lab_inputs;
struct uv_loop_s;
struct viewer;

struct run_ops {
    /* Returns the run's status. Free it with orrery__status__free_unpacked(). */
    Orrery__Status *(*status)(void *run);
    /* Executes a command. On success, returns 0 with the command line in `why` and its event's
     * sequence number in `seq`. Otherwise returns a negative code with the reason in `why`. */
    int (*act)(void *run, const Orrery__Act *act, uint64_t *seq, char *why, size_t why_size);
    void (*end)(void *run);
    /* Appends a share link. On failure, returns false and explains in `why`. */
    bool (*share)(void *run, const Orrery__ShareAsk *ask, struct buf *text, char *why,
                  size_t why_size);
};

/* The lab that is playing on a run. All of the run's viewers see it. */
struct lab_played {
    const Orrery__Lab *lab; /* The lab's definition, or NULL if the run has no lab. */
    /* Returns the lab's current state, which is valid until the next call. */
    const Orrery__LabState *(*state)(void *play);
    bool (*act)(void *play, const Orrery__LabDo *verb, char *why, size_t why_size);
    void *play;
    const struct lab_inputs *told; /* The lab's recorded inputs, or NULL. */
};

enum { ACTS_WAITING_MAX = 64 };

/* A command whose reply is waiting for its event to reach the timeline, or for a node's
 * response. */
struct act_waiting {
    /* The sequence number of the command's event among the observer's own events (node 0). */
    uint64_t seq;
    struct viewer *viewer; /* The viewer that sent the command, or NULL if it has disconnected. */
    uint64_t ask;
    uint64_t since_ns;
    uint64_t ordinal; /* The event's number, or 0 until it is on the timeline. */
    bool asks;        /* True if the reply must wait for a node's response. */
    char line[256];
};

/* Decides when live checking catches up. The times are from now_awake(). */
struct check_schedule {
    uint64_t window_ns, window_newest; /* The start of the current measurement of the load. */
    bool busy;
    uint64_t busy_until_ns, next_catch_up_ns, reviewed_ns, review_took_ns;
};

struct viewers { /* The session sets the following fields. */
    struct uv_loop_s *loop;
    const struct run_ops *ops;
    void *run;
    struct timeline *timeline;
    struct timeline_view *view;
    struct cluster *cluster;
    bool recorded; /* True if the run was loaded from a recording instead of running live. */
    bool up;       /* True once the run has started and can be shown. */
    bool ending;
    struct lab_played lab;
    uint64_t lab_turn; /* Incremented whenever the lab's state changes. */
    /* A notice that viewers receive when they open the run (Opened.note), or NULL. */
    const char *note;

    /* This module maintains the remaining fields. */
    struct viewer *first;
    struct server *server;
    /* The run's incident tracker. narration.c manages this field and the next six. */
    struct tracker *incidents;
    bool narrates;
    uint64_t narrated_newest, narrated_steps, next_narration_ns;
    struct check_schedule checks;
    struct tracker *on_demand; /* Explains single events until `incidents` exists. */
    struct act_waiting waiting[ACTS_WAITING_MAX];
    size_t n_waiting;
    uint64_t operated_seq;     /* The sequence number of the latest command on the timeline. */
    uint64_t operated_ordinal; /* The event number of the latest command on the timeline. */
};

/* Opens the run's socket. Sets `taken` if another run already has this name. */
bool viewers_listen(struct viewers *all, const struct paths *paths, const char *name, char *why,
                    size_t why_size, bool *taken);
/* Stops accepting connections, and calls `closed` when the existing ones have drained. */
void viewers_stop_listening(struct viewers *all, void (*closed)(void *run));

/* Called for each entry that is added to the timeline. */
void viewers_complete_commands_on_event(struct viewers *all, const struct entry *e);
void viewers_pump(struct viewers *all); /* Sends pending updates to every viewer. */
void viewers_send_node_log(struct viewers *all, uint32_t node);
/* Sends the last entries and frees all viewers. */
void viewers_flush_and_close_all(struct viewers *all);
bool viewers_any_open(const struct viewers *all); /* Returns true if any viewer has the run open. */

#endif
