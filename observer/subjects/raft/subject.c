#include "subjects/raft/raft.h"

#include "figure/inner.h"
#include "subjects/raft/measures.h"

static const struct figure figures[] = {
    {"raft", "the time to replace a crashed leader, for different ranges of election timeouts",
     figure_raft},
    {0}};

static const struct setting_alias aliases[] = {
    {"request_timeout_ms", "patience_ms"},
    {"timeout_ms", "patience_ms"},
    {"initial_voters", "founders"},
    {0},
};

static const struct setting_risk risks[] = {
    {.keys = "founders",
     .warning = "nodes that restart with different voters can elect two leaders in one term and"
                " lose committed entries; use the members command instead"},
    {.keys = "reads,election_ms_min,check_quorum",
     .warning = "a lease is safe only if every node uses reads=lease and the same "
                "election_ms_min, so reads can be stale until they all do and older leases have"
                " expired",
     .only_if = "reads=lease"},
    {0},
};

static const char *const layout[] = {"founders=0", NULL};

const struct subject subject_raft = {
    .name = "raft",
    .title = "Raft",
    .wording = &raft_wording,
    .preset = &raft_preset,
    .promise = PROMISE_LINEARIZABLE,
    .narrator = &raft_narrator,
    .checker = &raft_checker,
    .story = &raft_story,
    .measures = raft_measures,
    .figures = NATIVE_ONLY(figures),
    .reasons = raft_reasons,
    .draw = raft_generate_trial,
    .scenarios = raft_scenarios,
    .voters = raft_parse_voters,
    .aliases = aliases,
    .first_step = "Try 'kill leader' and watch the other nodes elect a new leader.",
    .read_at_start = "segment_bytes,founders,pages",
    .risks = risks,
    .layout = layout,
    .pair_bytes = 900,
};
