/* Tracks the faults that the learner has injected into a sandbox and has not repaired. The sandbox
 * must leave these faults in place, and its captions do not apply while they last. */
#ifndef ORRERY_LAB_OWN_FAULTS_H
#define ORRERY_LAB_OWN_FAULTS_H

#include "command.pb-c.h"
#include "lab/catalog/lint.h"

enum { NETWORK_LINES_MAX = 32 };

struct own_faults {
    /* Each element is a set of fault kinds. Index 0 stands for the clients. */
    uint8_t nodes[LAB_NODES_MAX + 1];
    uint8_t links[LAB_NODES_MAX + 1][LAB_NODES_MAX + 1];
    uint64_t usual_delay_ns; /* The delay that the sandbox gives every link, which is no fault. */
    bool holding;            /* Messages are being held. */
    bool reconfigured;       /* Only a reset undoes this. */
    /* The latest commands that led to `links`, oldest first. */
    char *network_lines[NETWORK_LINES_MAX];
    size_t n_network_lines;
};

void own_faults_record(struct own_faults *f, const Orrery__Lab *lab, const Orrery__Command *c);
bool own_faults_any(const struct own_faults *f);
/* Removes the nodes whose faults the sandbox's command would undo. Returns false if none is left.
 */
bool own_faults_spare(const struct own_faults *f, const Orrery__Lab *lab, Orrery__Command *c);
void own_faults_free(struct own_faults *f);

#endif
