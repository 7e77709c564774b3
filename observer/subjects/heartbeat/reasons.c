/* The rules that `orrery why` uses for heartbeats. See timeline/why/reason.h. */
#include "subjects/heartbeat/heartbeat.h"

#include <stddef.h>

const struct reason heartbeat_reasons[] = {
    {.of = "send Beat",
     .mark = "sent",
     .say = "{node} sent a heartbeat",
     .detail = "it sends heartbeats periodically and expects no reply"},
    {.of = "heartbeat.Gap gap_ns=0",
     .because = "send Beat node=$peer",
     .mark = "heard",
     .say = "{node} got a heartbeat from {peer as node}"},
    {.of = "heartbeat.Gap",
     .awaited = "peer",
     .because = "send Beat node=$peer",
     .mark = "heard",
     .say = "{node} got a heartbeat from {peer as node}",
     .detail = "{gap_ns} after the previous heartbeat"},
    {.of = "move machine=peer to=dead",
     .because = "heartbeat.Opinion node=$node peer=$of suspected=true",
     .mark = "dead",
     .say = "{node} declared {of as node} dead",
     .detail = "the suspicion had lasted too long"},
    {.of = NULL},
};
