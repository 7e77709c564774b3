/* What runs in a simulated world: protocols, and the modules of the observer. A module is at home
 * there and nowhere else: it has a step function and virtual time like the others, but nothing that
 * could be a process, so that a cluster of modules refuses what only processes suffer. */
#ifndef ORRERY_SIM_MODULES_H
#define ORRERY_SIM_MODULES_H

#include "cluster/cluster.h"
#include "core/core.h"

const struct core_ops *sim_find(const char *name);              /* A protocol or a module; NULL: */
void sim_unknown(const char *name, char *why, size_t why_size); /* which there are. */
bool sim_module(const char *name); /* Whether a module is called that. */
/* Whether any node of these groups runs a module. */
bool sim_has_modules(const struct cluster_group *groups, size_t n);
/* Modules beside protocols are refused with a sentence. */
bool sim_unmixed(const struct cluster_group *groups, size_t n, char *why, size_t why_size);
/* Whether a data file of these groups' modules is missing. If so, `why` says how to get it. */
bool sim_lacks_data(const struct cluster_group *groups, size_t n, char *why, size_t why_size);
void sim_modules_print(void); /* One line for each module, on stdout. */
/* 0, or negative and a sentence for a command that has no meaning there. */
int sim_module_refuses(const Orrery__Command *command, char *why, size_t why_size);
/* Whether the protocol runs only with a user's program. If so, `why` gets a sentence. */
bool sim_needs_program(const char *name, char *why, size_t why_size);

#endif
