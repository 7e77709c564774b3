#include "registry/preset.h"
#include "subjects/hashing/hashing.h"

/* The sandbox's defaults. The setup stores 24 keys, so that some keys move when a node joins or
 * leaves. */
const struct preset hashing_preset = {
    .nodes_max = 64,
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 1500,
    /* Reaching a restarted owner takes two retries, which must fit into a request's timeout. */
    .settings = {"retry_ms=250"},
    .setup = {{800, "do n1 fill photo 24"}},
    .busy_settings = {"snapshot_bytes=1048576"},
    .traffic = {"do {node} ask SET photo:{n} v{n}", "do {node} ask GET photo:{n}"},
    .traffic_interval_ms = 750,
    .actions = {{ACTION_FIRST_STEP, "Take n3 off the ring", "", "do n3 leave"},
                {ACTION_TOOLBAR, "Write", "", "ask {node} SET x {n}"},
                {ACTION_TOOLBAR, "Read", "", "ask {node} GET x"},
                {ACTION_NODE_MENU, "Leave the ring", "", "do {node} leave"},
                {ACTION_NODE_MENU, "Join the ring", "", "do {node} join"}},
};
