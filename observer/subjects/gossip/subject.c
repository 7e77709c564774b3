#include "subjects/gossip/gossip.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"gossip",
     "rounds to spread an update and to detect a crash, and the fraction of probes that fail",
     figure_gossip},
    {0}};

const struct subject subject_gossip = {
    .name = "gossip",
    .checker = &gossip_checker,
    .measures = gossip_measures,
    .figures = figures,
    .reasons = gossip_reasons,
    .draw = gossip_draw,
};
