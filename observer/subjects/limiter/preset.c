#include "registry/preset.h"
#include "subjects/limiter/limiter.h"

/* The sandbox's defaults. There is one traffic generator, and one gateway for each of the five rate
 * limiting algorithms. */
const struct preset limiter_preset = {
    .nodes = 6,
    .latency_ms = 100,
    .pace = 0.25,
    .formed_ms = 100,
    .settings = {"load=2"},
    .actions = {{ACTION_FIRST_STEP, "Send a burst of 14 requests", "", "do n1 burst 14"},
                {ACTION_TOOLBAR, "Send a burst", "", "do n1 burst 14"}},
};
