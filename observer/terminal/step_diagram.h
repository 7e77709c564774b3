/* The sequence diagram of a lab's finished step. It has the step's captions, and below each caption
 * the messages that led to its event. It is built once, so it stays while the cluster runs on. */
#ifndef ORRERY_TERMINAL_STEP_DIAGRAM_H
#define ORRERY_TERMINAL_STEP_DIAGRAM_H

#include "terminal/sequence.h"

struct step_diagram {
    struct sequence sequence;  /* It points to the two members below. */
    Orrery__Incident incident; /* Its steps are the captions, and its bands cover the whole run. */
    Orrery__Incidents all;
    Orrery__Incident *incidents[1];
    uint64_t last_read;                        /* The newest event that the bands reflect. */
    Orrery__IncidentBand *open[NODE_SET_SIZE]; /* Set while a node is down or paused. */
    node_set blocked[NODE_SET_SIZE];           /* The nodes to which a node's links are cut. */
    node_set side, other_side;                 /* Both are empty unless there is a partition. */
    node_set divided;                          /* The nodes on both sides of the last partition. */
    double won_term[NODE_SET_SIZE];            /* The last term that a node has won, or 0. */
    char roles[SEQUENCE_LANES_MAX][SEQUENCE_LABEL_SIZE];
    char traffic_roles[SEQUENCE_LANES_MAX][SEQUENCE_LABEL_SIZE];
};

struct step_diagram *step_diagram_new(void);
void step_diagram_free(struct step_diagram *d); /* NULL is allowed. */
/* Replaces the diagram, unless it already shows this replay. The replay must have a caption. */
void step_diagram_update(struct step_diagram *d, const struct model *m,
                         const struct terminal_replay *replay, size_t lanes_max);
/* Builds `s`, the routine traffic of a step that has no replay, with the lab's partition and terms.
 * It borrows from `d`. */
void step_diagram_build_traffic(struct step_diagram *d, const struct model *m, node_set watchers,
                                struct sequence *s, size_t lanes_max);

#endif
