#include "registry/preset.h"
#include "subjects/kv/kv.h"

/* The sandbox's defaults. No network latency is set, because there is only one server. */
const struct preset kv_preset = {
    .pace = 1,
    .formed_ms = 100,
    .busy_settings = {"checkpoint_bytes=1048576", "segment_bytes=1048576"},
    .traffic = {"do {node} ask SET bg v{n}", "do {node} ask GET bg"},
    .traffic_interval_ms = 1500,
    .starts_with_traffic = true,
    .actions = {{ACTION_FIRST_STEP, "Cut the power", "", "power n1"},
                {ACTION_TOOLBAR, "Write", "", "ask {node} SET x {n}"},
                {ACTION_TOOLBAR, "Read", "", "ask {node} GET x"},
                {ACTION_NODE_MENU, "Take a checkpoint", "", "do {node} checkpoint"}},
};
