/* The monitor is n1, and every other node is a server that it watches. story.c draws what the
 * monitor heard and believed, and story_verdict.c compares that with what really happened. */
#ifndef ORRERY_SUBJECTS_HEARTBEAT_STORY_H
#define ORRERY_SUBJECTS_HEARTBEAT_STORY_H

#include "sim/edit/story.h"

enum { MONITOR = 1, FIRST_SERVER = 2 };

struct heard { /* A heartbeat that the monitor accepted. */
    double at, sent;
    double interval;
    double timeout;      /* It is 0 without the setting report_timeout. */
    bool claims_restart; /* The monitor concluded that the server had restarted, and */
    bool is_restart;     /* it had not heard from this incarnation before. */
};

struct suspicion {
    double from, to; /* A crash of the monitor ends it too. */
    double crash;    /* The earliest crash that it detects, or INFINITY if it is false. */
};

struct watch { /* What the monitor saw of one server. */
    uint32_t server, newest_boot;
    struct heard *beats;
    struct suspicion *suspicions;
    size_t n_beats, n_suspicions;
};

/* Returns when a node that is crashed at this time runs again, or INFINITY. */
double heartbeat_restart_after(const Edit__Plan *plan, uint32_t node, double at);
/* `watches` is indexed by node. */
void heartbeat_conclude(struct story_run *run, const struct watch *watches);

#endif
