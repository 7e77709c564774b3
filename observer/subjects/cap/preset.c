#include "registry/preset.h"
#include "subjects/cap/cap.h"

/* The sandbox's defaults. The timeout must exceed two round trips, because a request can take that
 * long. */
const struct preset cap_preset = {
    .nodes_max = 61, /* The two clients count toward the limit of 63. */
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 100,
    .settings = {"timeout_ms=800", "caller.every_ms=2000", "caller.key=bg"},
    .traffic = {"do {node} ask SET bg v{n}", "do {node} ask GET bg"},
    .traffic_interval_ms = 1000,
    .actions = {{ACTION_FIRST_STEP, "Partition the network", "", "cut n1,n2 n3,n4,n5"},
                {ACTION_TOOLBAR, "Write", "replica", "ask {node} SET x {n}"},
                {ACTION_TOOLBAR, "Read", "replica", "ask {node} GET x"}},
};
