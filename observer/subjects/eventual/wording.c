#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Changed now.absent", "Local update", 0, "{node} updated {now.key}, which now has no value"},
    {"Changed now.kind=COUNTER", "Local update", 0,
     "{node} changed the counter {now.key} by {by}, so it now reads {now.number}"},
    {"Changed lost !added", "Local update", 0,
     "{node} accepted a write to {now.key}, but the existing value has a later timestamp and wins"},
    {"Changed now.kind=LATEST", "Local update", 0, "{node} set {now.key} to {now.value}"},
    {"Changed", "Local update", 0,
     "{node} updated {now.key}, which now has {now.number value/values}"},
    {"Confirmed", "Write acknowledged", 0,
     "{node} made its update {dot.count} durable and acknowledged it"},
    {"Told goes_on", "Session resumed", 0, "{node} resumed a client's session"},
    {"Told !now.key", "Session token", 0, "{node} gave a client its session token"},
    {"Told now.absent", "Read result", 0, "{node} replied that {now.key} has no value"},
    {"Told now.kind=COUNTER", "Read result", 0, "{node} returned {now.key} = {now.number}"},
    {"Told now.kind=LATEST", "Read result", 0, "{node} returned {now.key} = {now.value}"},
    {"Told", "Read result", 0,
     "{node} answered a read of {now.key}, which has {now.number value/values}"},
    {"Merged now.absent", "Merge", 0,
     "{node} merged {now.key} from {from as node}, and the key now has no value"},
    {"Merged now.kind=COUNTER", "Merge", 0,
     "{node} merged the counter {now.key} from {from as node}, and it now reads {now.number}"},
    {"Merged now.kind=LATEST", "Merge", 0,
     "{node} merged {now.key} from {from as node}, and the winning value is {now.value}"},
    {"Merged", "Merge", 0,
     "{node} merged {now.key} from {from as node}, and the key now has {now.number value/values}"},
    {"Heard", "Merge finished", 0, "{node} finished merging the updates from {from as node}"},
    {"Began", "Recovery", 0, "{node} loaded its replica from its disk"},
    {"Forgotten", "Tombstone dropped", 0,
     "{node} dropped the tombstone of [field {field} of ]{key}"},
    {"Waits waited_ns", "Session timeout", SHOWN_NEGATIVE,
     "{node} rejected a request after waiting {waited_ns} for an update from {lacks.node as node}"},
    {"Waits", "Session wait", 0,
     "{node} delayed a request because it lacks an update from {lacks.node as node} that the "
     "client has seen"},
    {"Dealt", "Merge order test", 0,
     "{node} merged the updates of {key} in {orders order/orders} and got {outcomes distinct "
     "result/distinct results}"},
    {"Compared done", "Merkle tree comparison", 0,
     "{node} finished comparing Merkle trees with {peer as node} and received {keys differing "
     "key/differing keys}"},
    {"Compared", "Merkle tree comparison", 0,
     "{node} compared level {level} of its Merkle tree with {peer as node} and found {differ "
     "differing hash/differing hashes}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Change", "Update", CATEGORY_DATA, 0, "[ for {states.0.key}]"},
    {"Board leaves", "Differing keys", CATEGORY_DATA, SHOWN_REPLY, NULL},
    {"Board", "Anti-entropy", CATEGORY_DATA, SHOWN_ROUTINE, " with {states key/keys}"},
    {"Look !level", "Hash request", CATEGORY_REQUEST, SHOWN_ROUTINE, NULL},
    {"Look", "Hash request", CATEGORY_REQUEST, 0, " for level {level}"},
    {"Sums !sums", "Merkle hashes", CATEGORY_REQUEST, SHOWN_REPLY | SHOWN_ROUTINE, NULL},
    {"Sums", "Merkle hashes", CATEGORY_REQUEST, SHOWN_REPLY, " for level {level}"},
    {"Fetch", "Key request", CATEGORY_REQUEST, 0, NULL},
    {0},
};

static const struct command_wording commands[] = {
    {"ask COMMAND", "sends this node a Redis command, as in `ask SET x 7`"},
    {"deal KEY COUNT", "merges the key's updates in this many random orders"},
    {"series COMMAND KEYS COUNT MS",
     "repeats a command at this interval, as in `series INCR likes 3 400`"},
    {"sync [NODE]", "sends the whole state to one replica, or to all"},
    {0},
};

const struct wording eventual_wording = {
    .events = events, .messages = messages, .commands = commands};
