/* Tracks the faults that the learner has injected into a sandbox and has not repaired. The sandbox
 * must leave these faults in place. */
#ifndef ORRERY_LAB_OWN_FAULTS_H
#define ORRERY_LAB_OWN_FAULTS_H

#include "lab/catalog/lint.h"
#include "lab/sandbox/link_layers.h"

enum own_node_fault {
    OWN_DOWN = 1,
    OWN_PAUSED = 2,
    OWN_BREAKPOINT = 4,
    OWN_BAD_DISK = 8,
    OWN_SLOW_DISK = 16,
    OWN_SKEW = 32,
    OWN_DRIFT = 64
};

struct own_faults {
    uint8_t nodes[LAB_NODES_MAX + 1]; /* Each element is a set of own_node_fault values. */
    struct link_layers links;
    struct {
        uint64_t usual_slow_ns; /* The delay that the sandbox has set up. */
        bool repaired;          /* The learner's repair has just removed that delay too. */
    } disks[LAB_NODES_MAX + 1];
    bool holding;         /* Messages are being held. */
    bool reconfigured;    /* Only a reset undoes this. */
    char (*settings)[32]; /* For each of the lab's controls, the value that the learner has set. */
};

void own_faults_init(struct own_faults *f, const Orrery__Lab *lab);
void own_faults_record(struct own_faults *f, const Orrery__Lab *lab, const Orrery__Command *c);
/* Forgets the faults that the sandbox's own command has ended, as a kill ends a pause. Returns
 * whether there were any. */
bool own_faults_record_superseded(struct own_faults *f, const Orrery__Command *c);
/* If the breakpoint is the learner's, records that it has paused or killed its node. */
bool own_faults_record_halt(struct own_faults *f, uint32_t node, bool pauses);
void own_faults_record_usual_disk(struct own_faults *f, const Orrery__DiskFault *disk);
/* Removes the nodes whose faults the sandbox's command would undo. Returns false if none is left.
 */
bool own_faults_spare(const struct own_faults *f, const Orrery__Lab *lab, Orrery__Command *c);
void own_faults_free(struct own_faults *f);

#endif
