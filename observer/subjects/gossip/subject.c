#include "subjects/gossip/gossip.h"

#include "figure/inner.h"
#include "gossip.pb-c.h"

#include <string.h>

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

static void read_membership(const char *type, struct bytes body, uint32_t node, bool *outside)
{
    (void)node;
    if (strcmp(type, "gossip.Said") != 0)
        return;
    Gossip__Said *m = gossip__said__unpack(NULL, body.len, body.base);
    *outside = m && m->rank == GOSSIP__RANK__LEFT;
    gossip__said__free_unpacked(m, NULL);
}

const struct subject subject_gossip = {
    .name = "gossip",
    .title = "Gossip",
    .wording = &gossip_wording,
    .preset = &gossip_preset,
    .narrator = &gossip_narrator,
    .checker = &gossip_checker,
    .story = &gossip_story,
    .detector = &gossip_detector,
    .measures = gossip_measures,
    .figures = NATIVE_ONLY(figures),
    .reasons = gossip_reasons,
    .draw = gossip_generate_trial,
    .membership = read_membership,
    .role = "member",
    .aliases = aliases,
    .first_step =
        "Try 'do n1 tell hello' to spread an update, then 'kill n2' to see a failure detected.",
    .read_at_start = "seeds",
    .grows = true,
    .pair_bytes = 160,
    .sparse_if = "membership=false",
};
