/* How PBFT's events and messages are displayed. */
#include "subjects/pbft/pbft.h"

#include "registry/wording.h"

#define REPLICA "{node}[ (twin {twin})]"

static const struct event_wording events[] = {
    {"Configured", "Configuration", 0,
     "{node} will use {replicas replica/replicas} and a quorum of {quorum} in new slots"},
    {"Split sees_bob", "Twins", 0, "{node} began to show its Bob twin to {sees_bob as node}"},
    {"Split", "Twins", 0, "{node} began to show its Alice twin to every peer"},
    {"Silenced silent", "Silence", 0, "{node} fell silent"},
    {"Silenced", "End of silence", 0, "{node} began to respond again"},
    {"Began", "New slot", 0, "{node} began slot {slot} with a quorum of {quorum}"},
    {"Proposed", "Proposal", 0, REPLICA " proposed {value}[ to {to as node}] in view {view}"},
    {"Voted", "Vote", 0, REPLICA " voted for {value} in view {view}"},
    {"Prepared", "Prepared", 0, REPLICA " prepared {value} with votes from {quorum as node}"},
    {"Committed caught_up", "Caught up", 0,
     REPLICA " learned from {quorum as node} that {value} had been committed"},
    {"Committed", "Committed", 0, REPLICA " committed {value} in view {view}"},
    {"TimedOut", "Timeout", SHOWN_NEGATIVE, REPLICA " timed out in view {view} after {waited_ns}"},
    {"ViewChanged", "View change", 0,
     REPLICA " moved to view {view}, whose primary is {primary as node}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Request", "REQUEST", CATEGORY_REQUEST, 0, NULL},
    {"PrePrepare", "PRE-PREPARE", CATEGORY_DATA, 0, " for {value}"},
    {"Prepare", "PREPARE", CATEGORY_VOTE, 0, " for {value} in view {view}"},
    {"Commit", "COMMIT", CATEGORY_VOTE, 0, " for {value} in view {view}"},
    {"ViewChange", "VIEW-CHANGE", CATEGORY_CONTROL, 0, " for view {view}"},
    {"NewView", "NEW-VIEW", CATEGORY_DATA, 0, " for {value} in view {view}"},
    {"Decision", "DECISION", CATEGORY_DATA, SHOWN_REPLY, " for {value}"},
    {0},
};

static const struct term terms[] = {
    {"Value.ALICE", "\"pay Alice\""},
    {"Value.BOB", "\"pay Bob\""},
    {0},
};

static const struct command_wording commands[] = {
    {"request", "starts a new slot, for which two requests compete"},
    {"split NODES", "shows this faulty node's second twin to these peers, or to `none`"},
    {"switch NODES", "shows the other twin to these peers"},
    {"silence on|off", "makes this faulty node ignore everything"},
    {0},
};

const struct wording pbft_wording = {
    .events = events, .messages = messages, .terms = terms, .commands = commands};
