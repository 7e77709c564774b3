#include "subjects/gossip/gossip.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"gossip",
     "rounds to spread an update and to detect a crash, and the fraction of probes that fail",
     figure_gossip},
    {0}};

static const struct setting_alias aliases[] = {
    {"mode", "way"},
    {"retransmits", "calls"},
    {"indirect_probes", "helpers"},
    {0},
};

const struct subject subject_gossip = {
    .name = "gossip",
    .title = "Gossip",
    .wording = &gossip_wording,
    .preset = &gossip_preset,
    .narrator = &gossip_narrator,
    .checker = &gossip_checker,
    .measures = gossip_measures,
    .figures = NATIVE_ONLY(figures),
    .reasons = gossip_reasons,
    .draw = gossip_generate_trial,
    .role = "member",
    .aliases = aliases,
    .first_step =
        "Try 'do n1 tell hello' to spread an update, then 'kill n2' to see a failure detected.",
    .read_at_start = "seeds",
};
