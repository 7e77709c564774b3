/* A plan is a list of faults for a scenario. Each fault is an ordinary command, usually followed by
 * its repair. The events of a plan's run show where one more fault could change that run. */
#ifndef ORRERY_SIM_EXPLORE_PLAN_H
#define ORRERY_SIM_EXPLORE_PLAN_H

#include "registry/scenario.h"
#include "sim/campaign/trial.h"

enum { PLAN_FAULTS_MAX = 5, MESSAGES_REMEMBERED = 256 };

/* A search prefers the earlier kinds, because they are easier to understand. */
enum plan_fault_kind {
    PLAN_ISOLATE,
    PLAN_POWER,
    PLAN_CUT,
    PLAN_SLOW_LINK,
    PLAN_SLOW_DISK,
    PLAN_COMMAND,
};

struct plan_fault {
    nsec at;
    enum plan_fault_kind kind;
    uint32_t node;
    uint32_t other; /* The other end of a link, or an index into the scenario's commands. */
};

/* The faults are sorted, so that each set of faults has only one plan. */
struct fault_plan {
    uint32_t n;
    struct plan_fault faults[PLAN_FAULTS_MAX];
};

/* Adds the scenario's requests and the plan's commands to `t`, one per entry and in order of time,
 * and sets its end. */
void plan_schedule(const struct fault_plan *plan, const struct scenario *scenario, struct trial *t);

/* The faults that can be appended to a plan. */
struct candidates {
    const struct scenario *scenario;
    struct plan_fault *all;
    size_t n, capacity;
    /* The kinds of messages that have passed since a node last changed its state. */
    uint64_t recent[MESSAGES_REMEMBERED];
    size_t n_recent;
};

/* Call this for each event of the plan's run, and then call candidates_finish(). */
void candidates_observe(struct candidates *c, const struct entry *e);
/* `siblings` are the candidates from which the plan's last fault came, or NULL if it has none. */
void candidates_finish(struct candidates *c, const struct fault_plan *plan,
                       const struct candidates *siblings);
void candidates_free(struct candidates *c);

#endif
