#include "registry/preset.h"
#include "subjects/quorum/quorum.h"

/* The sandbox's defaults. Requests go to the two nodes that are not replicas, so every request
 * crosses the network. */
const struct preset quorum_preset = {
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 100,
    .busy_settings = {"snapshot_bytes=1048576"},
    .traffic = {"do {node} ask SET bg {n}", "do {node} ask GET bg"},
    .traffic_interval_ms = 750,
    .starts_with_traffic = true,
    .actions = {{ACTION_FIRST_STEP, "Kill replica n2", "", "kill n2"},
                {ACTION_TOOLBAR, "Write", "", "ask {node} SET x {n}"},
                {ACTION_TOOLBAR, "Read", "", "ask {node} GET x"}},
};
