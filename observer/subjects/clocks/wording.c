/* The sentences and labels for the events and messages of clocks and leases. */
#include "subjects/clocks/clocks.h"

#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Joined wait_ms", "Server waiting", 0,
     "{node} will grant no lease for {wait_ms} ms, because an earlier one may still be valid"},
    {"Joined token", "Token recovered", 0, "{node} recovered token {token} from its log"},
    {"Joined role=SERVER", "Server started", 0, "{node} started as the server"},
    {"Joined", "Node started", 0, "{node} started as a {role} node"},
    {"Started", "Operation started", 0, "{node} started the operation {operation}"},
    {"Served", "Time sent", 0, "{node} sent its time to {client as node}"},
    {"Measured", "Offset measured", 0,
     "{node} estimated the offset of {peer as node} as {offset_ms} ms, with a round-trip delay of "
     "{delay_ms} ms"},
    {"Estimated", "Time estimated", 0,
     "{node} placed the server's time in a range of {width_ms} ms"},
    {"Adjusted", "Clock adjusted", 0,
     "{node} set the total correction of its wall clock to {correction_ms} ms"},
    {"Granted renewal", "Lease renewed", 0,
     "{node} renewed the lease of {client as node} with token {token}"},
    {"Granted", "Lease granted", 0,
     "{node} granted the lease to {client as node} with token {token}"},
    {"Denied holder", "Lease denied", SHOWN_NEGATIVE,
     "{node} denied the lease to {client as node}, because it was reserved for {holder as node}"},
    {"Denied", "Lease denied", SHOWN_NEGATIVE,
     "{node} denied the lease to {client as node}, because it was waiting after a restart"},
    {"Freed holder", "Lease freed", 0, "{node} ended the lease of {holder as node}"},
    {"Freed", "Lease freed", 0, "{node} finished waiting after its restart"},
    {"Acquired", "Lease acquired", 0,
     "{node} acquired the lease with token {token} and {remaining_ms} ms left"},
    {"GrantExpired", "Grant too late", SHOWN_NEGATIVE,
     "{node} received token {token} after its own timer had ended"},
    {"Expired", "Lease expired", 0, "{node} noticed that its lease with token {token} had expired"},
    {"Checked", "Lease checked", 0, "{node} checked its lease and had {remaining_ms} ms left"},
    {"Stored stale", "Newer value overwritten", SHOWN_NEGATIVE,
     "{node} accepted a write from {client as node} with token {token}, although it had seen token "
     "{highest}"},
    {"Stored", "Write accepted", 0,
     "{node} accepted a write from {client as node} with token {token}"},
    {"Rejected", "Write rejected", SHOWN_NEGATIVE,
     "{node} rejected a write from {client as node} with token {token}, because it had seen token "
     "{highest}"},
    {"Written rejected", "Write failed", SHOWN_NEGATIVE,
     "{node} learned that {rejected storage node/storage nodes} had rejected its write"},
    {"Written", "Write acknowledged", 0,
     "{node} learned that every storage node had accepted its write"},
    {"Stamped", "Timestamp chosen", 0, "{node} chose the commit timestamp {timestamp_ms}"},
    {"Acknowledged", "Commit acknowledged", 0,
     "{node} acknowledged the commit with timestamp {timestamp_ms} after waiting {waited_ms} ms"},
    {"GaveUp obstacle=LEASE_TAKEN", "Gave up", SHOWN_NEGATIVE,
     "{node} gave up, because {peer as node} had denied it the lease"},
    {"GaveUp obstacle=LATE_GRANT", "Gave up", SHOWN_NEGATIVE,
     "{node} gave up, because the grant from {peer as node} had arrived too late"},
    {"GaveUp", "Gave up", SHOWN_NEGATIVE,
     "{node} gave up, because its request to {peer as node} had gone unanswered"},
    {0},
};

static const struct message_wording messages[] = {
    {"TimeRequest", "Time request", CATEGORY_REQUEST, 0, NULL},
    {"TimeReply", "Time reply", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"Acquire", "Acquire", CATEGORY_CONTROL, 0, NULL},
    {"Grant", "Grant", CATEGORY_CONTROL, SHOWN_REPLY, " with token {token}"},
    {"Deny", "Deny", CATEGORY_CONTROL, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"Write", "Write", CATEGORY_DATA, 0, " with token {token}"},
    {"WriteReply accepted", "Write accepted", CATEGORY_DATA, SHOWN_REPLY, NULL},
    {"WriteReply", "Write rejected", CATEGORY_DATA, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {0},
};

static const struct command_wording commands[] = {
    {"sync [NODE] [after MS | align MS]",
     "measures the offset of that node's clock, or of the server's. Only the clients, n2 and n3, "
     "take commands. `after 30` delays any of them by 30 ms, and `align 500` until the client's "
     "wall clock shows a multiple of 500 ms"},
    {"estimate [after MS | align MS]", "reports the range in which the server's time lies"},
    {"adjust MS [after MS | align MS]",
     "sets the total correction of the client's wall clock, as in `adjust -700`"},
    {"acquire [after MS | align MS]", "acquires or renews the lease"},
    {"write [after MS | align MS]",
     "acquires the lease if necessary, and writes to every storage node"},
    {"commit [wait MS] [after MS | align MS]",
     "chooses a timestamp and waits until it has passed; `commit wait 50` waits 50 ms instead"},
    {0},
};

const struct wording clocks_wording = {
    .events = events, .messages = messages, .commands = commands};
