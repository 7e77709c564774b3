/* Turns a script's header into a cluster, and checks the script before any node starts. */
#ifndef ORRERY_SESSION_SCRIPT_PLAN_H
#define ORRERY_SESSION_SCRIPT_PLAN_H

#include "session/sandbox.h"
#include "session/script/script.h"

/* The memory that the options of a scripted run point to. It must not move. */
struct run_script_plan {
    const char **settings, **bugs;
    struct sandbox_plan sandbox;
    struct past *setup; /* NULL unless the script has a setup. */
};

/* Fills in the cluster and the seed of `options`, whose `simulated` must be set. The script must
 * name a protocol and outlive the plan. Call run_script_plan_free() even after a failure. */
bool run_script_plan(struct run_script_plan *plan, const struct run_script *script,
                     struct session_options *options, char *why, size_t why_size);
void run_script_plan_free(struct run_script_plan *plan);

/* Finds the mistakes that do not depend on the state of the nodes. */
bool run_script_check(const struct run_script *script, char *why, size_t why_size);
/* Does the same for a user's program on this many nodes, without starting the program. */
bool run_script_check_for_program(const struct run_script *script, uint32_t nodes, char *why,
                                  size_t why_size);

bool run_script_is_program(const struct cluster_group *groups);
/* Returns the protocol instance whose settings and bugs the header lists if there is a setup. With
 * a user's program, that is the clients' workload. */
Orrery__ClusterInstance *run_script_main_instance(const Orrery__SimulatedCluster *cluster);

#endif
