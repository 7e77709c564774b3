#include "registry/preset.h"
#include "subjects/twopc/twopc.h"

/* The first client makes one payment after another, and the second is left for the user.
 * Participants are in doubt only briefly, so a breakpoint is needed to kill the coordinator at that
 * moment. The timeouts are shorter than usual, so that a silent node is noticed soon. */
const struct preset twopc_preset = {
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 200,
    .settings = {"teller.every_ms=0", "teller.read_percent=0", "teller.patience_ms=3000",
                 "idle_ms=2500"},
    .busy_settings = {"snapshot_bytes=1048576"},
    .setup = {{200, "set client every_ms=500"}},
    .stop_clients = "set clients every_ms=0",
    .start_clients = "set clients every_ms=300",
    .actions = {{ACTION_FIRST_STEP, "Kill the coordinator after the votes", "",
                 "break coordinator --at 'twopc.Logging record=COMMIT'"},
                {ACTION_TOOLBAR, "Send a payment", "", "do {last} pay a b=5"},
                {ACTION_TOOLBAR, "Read", "coordinator", "ask {node} GET a"},
                {ACTION_NODE_MENU, "Kill after the votes", "coordinator",
                 "break {node} --at 'twopc.Logging record=COMMIT'"},
                {ACTION_NODE_MENU, "Vote no next time", "participant", "do {node} veto"}},
};
