/* The sentences and labels for the events and messages of global snapshots. */
#include "subjects/snapshots/snapshots.h"

#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Opened", "Bank opened", 0, "{node} opened with a balance of ${balance}"},
    {"Sent", "Transfer sent", 0, "{node} sent ${amount} to {to as node} and now has ${balance}"},
    {"Received arrival=BEFORE_MARKER", "Transfer recorded", 0,
     "{node} received ${amount} from {from as node} and added it to the channel's state"},
    {"Received", "Transfer received", 0,
     "{node} received ${amount} from {from as node} and now has ${balance}"},
    {"Recorded", "Balance recorded", 0,
     "{node} recorded a balance of ${balance} for snapshot {snapshot}"},
    {"ChannelRecorded", "Channel recorded", 0,
     "{node} received the marker from {from as node}, with ${amount} recorded in that channel"},
    {"Completed", "Snapshot completed", 0,
     "{node} completed snapshot {snapshot}, which found ${balances} in the banks and ${in_flight} "
     "in flight"},
    {"Polled", "Balance read", 0, "{node} read its balance of ${balance} for a poll"},
    {"PollCompleted", "Poll completed", 0, "{node} added up the polled balances and got ${total}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Transfer", "Transfer", CATEGORY_DATA, 0, " of ${amount}"},
    {"Marker", "Marker", CATEGORY_CONTROL, 0, " for snapshot {snapshot}"},
    {"Report", "Report", CATEGORY_CONTROL, SHOWN_REPLY, " for snapshot {snapshot}"},
    {"Ack", "Acknowledgment", CATEGORY_BEAT, SHOWN_REPLY | SHOWN_ROUTINE, NULL},
    {"Query", "Balance query", CATEGORY_REQUEST, 0, NULL},
    {"Answer", "Balance", CATEGORY_REQUEST, SHOWN_REPLY, " of ${balance}"},
    {0},
};

static const struct command_wording commands[] = {
    {"pay NODE AMOUNT [after MS]", "transfers money to another bank"},
    {"poll [after MS]", "asks every bank for its balance"},
    {"snapshot [after MS]", "starts a consistent snapshot"},
    {0},
};

const struct wording snapshots_wording = {
    .events = events, .messages = messages, .commands = commands};
