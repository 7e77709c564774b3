#include "registry/preset.h"
#include "subjects/eventual/eventual.h"

/* The sandbox's defaults. Background synchronization (anti-entropy) runs less often than usual, so
 * that individual updates are easy to see. */
const struct preset eventual_preset = {
    .nodes_max = 65,
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 100,
    .settings = {"anti_entropy_ms=1000"},
    .busy_settings = {"snapshot_bytes=1048576"},
    .traffic = {"do {node} ask INCR views", "do {node} ask INCR views"},
    .traffic_interval_ms = 1250,
    .starts_with_traffic = true,
    .actions = {{ACTION_FIRST_STEP, "Isolate {last}", "", "isolate {last}"},
                {ACTION_TOOLBAR, "Write", "", "ask {node} INCR likes"},
                {ACTION_TOOLBAR, "Read", "", "ask {node} GET likes"}},
};
