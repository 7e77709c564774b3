/* The rules that `orrery why` uses for gossip. See timeline/why/reason.h. */
#include "subjects/gossip/gossip.h"

#include <stddef.h>

const struct reason gossip_reasons[] = {
    {.of = "move machine=member", .because = "gossip.Belief node=$node about=$of"},
    {.of = "gossip.Told", .mark = "update", .say = "{node} published an update"},
    {.of = "gossip.Heard",
     .because = "gossip.Heard node=$from origin=$origin generation=$generation number=$number"
                " | gossip.Told node=$from generation=$generation number=$number",
     .mark = "received",
     .say = "{node} got the update from {from as node}",
     .detail = "it spread from node to node: {path}"},

    {.of = "receive Call | receive Ping",
     .mark = "received",
     .say = "{node} got a message from {from as node}"},
    {.of = "receive Ack about>0",
     .because = "send PingRequest node=$node to=$from",
     .mark = "relayed",
     .say = "{from as node} relayed an Ack to {node}"},
    {.of = "send PingRequest",
     .mark = "indirect probe",
     .say = "{node} asked for an indirect probe",
     .detail = "its own ping had not been answered"},
    {.of = "receive Ack",
     .because = "send Ping node=$node to=$from",
     .mark = "ack",
     .say = "{node} got an Ack from {from as node}"},
    {.of = "send Call",
     .because = "gossip.Heard node=$node | gossip.Told node=$node",
     .mark = "gossip",
     .say = "{node} gossiped to {to as node}",
     .detail = "a node with an update sends it to randomly chosen peers"},
    {.of = "send Ping",
     .mark = "ping",
     .say = "{node} pinged {to as node}",
     .detail = "each node periodically probes another member"},

    /* The following rules explain how an unanswered ping leads to a member being declared dead. */
    {.of = "gossip.Unanswered",
     .awaited = "about",
     .mark = "no reply",
     .say = "{node} pinged {about as node}",
     .detail = "there was no reply for {waited_ns}"},
    {.of = "gossip.Belief rank=SUSPECTED why=HEARSAY",
     .because = "gossip.Belief node=$from about=$about rank=SUSPECTED generation=$generation"
                " incarnation=$incarnation",
     .mark = "received",
     .say = "{node} learned from {from as node} that {about as node} is suspected",
     .detail = "it spread from node to node: {path}"},
    {.of = "gossip.Belief rank=SUSPECTED",
     .awaited = "about",
     .mark = "suspected",
     .say = "{node} pinged {about as node} and got no reply",
     .detail = "so it suspected that node and spread the suspicion"},
    {.of = "gossip.Belief rank=DEAD why=EXPIRED",
     .because = "gossip.Belief node=$node about=$about rank=SUSPECTED",
     .mark = "dead",
     .say = "{node} declared {about as node} dead",
     .detail = "the suspicion was not refuted for {silent_ns}"},
    {.of = "gossip.Belief rank=DEAD why=UNANSWERED",
     .awaited = "about",
     .mark = "dead",
     .say = "{node} pinged {about as node}, got no reply, and declared it dead"},
    {.of = "gossip.Belief rank=DEAD",
     .because = "gossip.Belief node=$from about=$about rank=DEAD generation=$generation"
                " incarnation=$incarnation",
     .mark = "received",
     .say = "{node} learned from {from as node} that {about as node} is dead",
     .detail = "it spread from node to node: {path}"},

    {.of = "gossip.Said cause=GONE", .mark = "left", .say = "{node} announced that it is leaving"},
    {.of = "gossip.Belief rank=LEFT",
     .because = "gossip.Said node=$about cause=GONE",
     .mark = "received",
     .say = "{node} learned that {about as node} has left"},

    /* The following rules trace the news that a member is alive back to that member's own
     * announcement. */
    {.of = "gossip.Said cause=REFUTED",
     .because = "gossip.Belief node=$told_by about=$node rank=SUSPECTED",
     .mark = "refuted",
     .say = "{node} learned that it was suspected and refuted the suspicion",
     .detail = "it raised its incarnation number to {incarnation}"},
    {.of = "gossip.Said", .mark = "announced", .say = "{node} announced that it is alive"},
    {.of = "gossip.Belief rank=ALIVE",
     .because = "gossip.Belief node=$from about=$about rank=ALIVE generation=$generation"
                " incarnation=$incarnation"
                " | gossip.Said node=$about generation=$generation incarnation=$incarnation",
     .mark = "alive",
     .say = "{node} learned from {from as node} that {about as node} is alive",
     .detail = "it spread from node to node: {path}"},
    {.of = NULL},
};
