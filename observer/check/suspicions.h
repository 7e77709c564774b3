/* The one judgment of every suspicion, which narrators, measures, stories and the page all read.
 * The checkers count by the same definition, but with code of their own.
 *
 * A suspicion is correct if its peer has crashed, and false otherwise. A paused peer has not
 * crashed. After a restart, the crash still counts until the observer has heard of the new
 * incarnation, or until that news is overdue. A declaration of death is judged in the same way, at
 * its own time.
 *
 * The work is linear in the number of events, which may come from an untrusted recording. */
#ifndef ORRERY_CHECK_SUSPICIONS_H
#define ORRERY_CHECK_SUSPICIONS_H

#include "timeline/timeline.h"

/* Before this edition, each story judged suspicions by rules of its own. */
enum { EDITION_WITH_ONE_JUDGMENT = 12 };

struct suspicions;

enum opinion { OPINION_NONE, OPINION_ALIVE, OPINION_SUSPECTED, OPINION_DEAD };
enum detection_stage { UNTIL_SUSPECTED, UNTIL_DEAD, DETECTION_STAGES };

/* What the model needs to know about a protocol. */
struct detector {
    /* Passes on what one of the protocol's events says, with the last three functions below. */
    void (*read)(struct suspicions *m, const struct entry *e, const Orrery__Start *start,
                 const Orrery__Instance *instance);
    enum detection_stage verdict; /* The stage at which the protocol acts on a failure. */
};

struct moment {
    uint64_t ordinal; /* 0 if the moment has not come. */
    uint64_t ns;
};

/* One node's suspicion of one peer, from its start to its end. */
struct episode {
    uint32_t observer, peer;
    struct moment reached[DETECTION_STAGES];
    bool is_false[DETECTION_STAGES];
    struct moment ended; /* The observer trusted or forgot the peer, or went down itself. */
    uint32_t fault;      /* The crash that it detects, or the fault that explains it, or 0. */
    uint64_t crashed_ns; /* For a correct suspicion, the earliest crash that it detects. */
};

/* When one node noticed a crash. If it changed its mind, its last suspicion counts. */
struct notice {
    uint32_t observer;
    struct moment reached[DETECTION_STAGES]; /* It precedes the crash if the node was early. */
    /* When the observer first was down, paused or stalled, or stopped monitoring the peer. */
    uint64_t excused_ns;
};

struct detected_fault {
    enum { DETECTED_NOTHING, DETECTED_CRASH, DETECTED_PAUSE, DETECTED_COMMAND } kind;
    uint32_t node; /* The node that crashed or was paused. */
    struct moment began, ended;
    uint64_t changed_ns; /* When its notices or mistakes last changed. */
    uint64_t mistakes[DETECTION_STAGES];
    uint64_t own_mistakes;  /* The false suspicions that `node` itself had of others. */
    struct notice *notices; /* Only a crash has them. They are ordered by observer. */
    size_t n_notices;
    Orrery__Operator *command; /* Only DETECTED_COMMAND has one. */
    /* For a crash: the node's previous crash, the incarnation that ended, and the time by which
     * every observer should have heard of the next one. */
    uint32_t previous, incarnation;
    uint64_t overdue_ns;
};

struct monitored_node;

struct suspicions {
    const struct detector *detector; /* That of the first node that has one, or NULL. */
    struct episode *episodes;        /* In the order in which they began. */
    size_t n_episodes;
    /* Indexed by episode.fault. The first one holds the mistakes that no fault explains. */
    struct detected_fault *faults;
    size_t n_faults;
    uint64_t mistakes[DETECTION_STAGES];
    uint64_t last_mistake_ns;
    const struct episode *advanced; /* The one that reached a stage in the latest event, or NULL. */
    uint64_t now_ns; /* The latest event's time, not counting the shutdown of the run. */

    /* The caller may set these three before the first event. */
    bool forgets;                    /* Drop old, finished episodes, so that memory is bounded. */
    uint64_t latency_ns;             /* The usual latency, if the events do not report it. */
    const struct detector *override; /* Replaces each protocol's own detector. */

    /* The rest is internal. */
    struct monitored_node *nodes;
    size_t n_nodes, episodes_room;
    bool has_ended;
};

struct suspicions *suspicions_new(void);
void suspicions_free(struct suspicions *m); /* Does nothing if `m` is NULL. */
/* Reads the next event. `start` is the Start of the event's incarnation, or NULL. */
void suspicions_read(struct suspicions *m, const struct entry *e, const Orrery__Start *start);
/* Returns a new model that has read the events up to `until`. `override` may be NULL. */
struct suspicions *suspicions_of_timeline(struct timeline *t, uint64_t until,
                                          const struct detector *override);

/* Returns the observer's current suspicion of the peer, or NULL. It is valid until the next event.
 */
const struct episode *suspicions_find(const struct suspicions *m, uint32_t observer, uint32_t peer);
/* Returns the episode that reached this stage in the event, or NULL. This searches all episodes. */
const struct episode *suspicions_at(const struct suspicions *m, uint64_t ordinal,
                                    enum detection_stage stage);
/* Returns the fault that the event began, or 0. If it began several, this prefers that of `node`.
 */
uint32_t suspicions_fault_at(const struct suspicions *m, uint64_t ordinal, uint32_t node);
/* Replaces the model's estimate of the fault behind a current, false suspicion. */
void suspicions_blame(struct suspicions *m, uint32_t observer, uint32_t peer, uint32_t fault);
/* Returns false if the observer was excused before it reached this stage. */
bool notice_counts(const struct notice *n, enum detection_stage stage);
/* Returns the time from the crash to this stage, or INFINITY. */
double notice_delay_ns(const struct detected_fault *crash, const struct notice *n,
                       enum detection_stage stage);

/* The node of `e` now has this opinion of `peer`. `source` told it so, or is 0. */
void suspicions_believe(struct suspicions *m, const struct entry *e, uint32_t peer,
                        enum opinion opinion, uint32_t source);
/* The node of `e` has begun this incarnation, and its peers should know so within `within_ns`, plus
 * the latency. Pass UINT64_MAX if there is no such limit. */
void suspicions_announce(struct suspicions *m, const struct entry *e, uint32_t incarnation,
                         uint64_t within_ns);
/* From `ns` on, the observer knows of this incarnation of the peer. */
void suspicions_learn(struct suspicions *m, uint32_t observer, uint32_t peer, uint32_t incarnation,
                      uint64_t ns);

#endif
