/* A sandbox's network has two layers: the delays and partitions that the sandbox has set up, and
 * the learner's faults on top of them. The sandbox never repairs a learner's fault, and a learner's
 * repair uncovers the sandbox's delay. */
#ifndef ORRERY_LAB_LINK_LAYERS_H
#define ORRERY_LAB_LINK_LAYERS_H

#include "command.pb-c.h"

#include <stdbool.h>

enum link_property {
    PROPERTY_CUT,
    PROPERTY_DELAY,
    PROPERTY_JITTER,
    PROPERTY_LOSS,
    PROPERTY_DUPLICATE,
    PROPERTY_REORDER,
    PROPERTY_BANDWIDTH,
    LINK_PROPERTIES
};

/* The link from `a` to `b`. Node 0 stands for the clients, and the link from 0 to 0 holds what was
 * last set for all links at once. */
struct layered_link {
    uint32_t a, b;
    double usual[LINK_PROPERTIES], own[LINK_PROPERTIES], actual[LINK_PROPERTIES];
};

struct link_layers {
    uint32_t nodes;
    struct layered_link *all; /* The caller frees this. */
    size_t n;
};

void link_layers_init(struct link_layers *l, uint32_t nodes);

static inline struct layered_link *link_layers_at(const struct link_layers *l, uint32_t a,
                                                  uint32_t b)
{
    return &l->all[a * (l->nodes + 1) + b];
}

bool link_layers_changes_cut(const struct link_layers *l, const Orrery__Command *c);
bool link_layers_lifts_usual_cut(const struct link_layers *l, const Orrery__Command *c);
/* Records a command that the learner has run. */
void link_layers_record_own(struct link_layers *l, const Orrery__Command *c);
/* Records a command of the sandbox. Returns false if it would overwrite a learner's fault, in which
 * case the caller must run the corrections instead. */
bool link_layers_record_usual(struct link_layers *l, const Orrery__Command *c);
/* Finds a command that brings the network closer to the layers, and records it as done. */
bool link_layers_next_correction(struct link_layers *l, Orrery__LinkFault *into);
Orrery__LinkFault link_fault_of(uint32_t from, uint32_t to, enum link_property property,
                                double value);

#endif
