#include "registry/preset.h"
#include "subjects/lamport/lamport.h"

/* The sandbox's defaults. At startup, n1 places one order in the example bookstore, so that the
 * logical clocks have some events to count. */
const struct preset lamport_preset = {
    .nodes_max = 16,
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 100,
    .setup = {{100, "do n1 order"}},
    .actions = {{ACTION_FIRST_STEP, "Let n1 and n2 request the lock", "", "do n1,n2 request"},
                {ACTION_TOOLBAR, "Place an order", "", "do {node} order"},
                {ACTION_NODE_MENU, "Request the lock", "", "do {node} request"}},
};
