#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Asked verb=SET", "Write request", 0,
     "{node} began to coordinate the write of {key} = {value}, which needs {needed} of {n} "
     "replicas"},
    {"Asked verb=DELETE", "Delete request", 0,
     "{node} began to coordinate the deletion of {key}, which needs {needed} of {n} replicas"},
    {"Asked", "Read request", 0,
     "{node} began to coordinate a read of {key}, which needs {needed} of {n} replicas"},
    {"Writes version.deleted", "Write sent", 0,
     "{node} sent a tombstone for {key} to {replicas as node}"},
    {"Writes", "Write sent", 0, "{node} sent {key} = {version.value} to {replicas as node}"},
    {"Stored owner", "Hint stored", 0, "{node} stored {key} as a hint for {owner as node}"},
    {"Stored purpose=REPAIR", "Read repair", 0,
     "{node} stored version {writes} of {key} through read repair"},
    {"Stored purpose=HINT", "Hint received", 0,
     "{node} stored version {writes} of {key}, which {coordinator as node} had kept as a hint"},
    {"Stored", "Value stored", 0, "{node} stored version {writes} of {key}"},
    {"Confirmed", "Write acknowledged", 0,
     "{node} acknowledged the write of {key}[ once {nodes as node} had stored it][, counting the "
     "hints on {substitutes as node}]"},
    {"Answered for_write", "Version read", 0,
     "{node} read the current version of {key}[ from {nodes as node}] in order to overwrite it"},
    {"Answered versions.1", "Read result", 0,
     "{node} read {versions sibling/siblings} of {key}[ from {nodes as node}][ and repaired "
     "{repaired as node}]"},
    {"Answered versions !versions.0.deleted", "Read result", 0,
     "{node} read {key} = {versions.0.value}[ from {nodes as node}][ and repaired {repaired as "
     "node}]"},
    {"Answered", "Read result", 0, "{node} found no value for {key}[ on {nodes as node}]"},
    {"Failed", "Request failed", SHOWN_NEGATIVE,
     "{node} could not complete the {verb} of {key}: {why}"},
    {"HandedOff", "Hinted handoff", 0,
     "{node} delivered its hint for {key} to {owner as node} after keeping it for {kept_ns}"},
    {"Forgotten owner", "Hint expired", 0,
     "{node} dropped the expired hint for {key} that it kept for {owner as node}"},
    {"Forgotten", "Tombstone dropped", 0, "{node} dropped the tombstone of {key}"},
    {"Raced old", "Stale read", 0,
     "{node} got a stale value for {key} from a read that began {waited_ns} after the write was "
     "acknowledged"},
    {"Raced", "Fresh read", 0,
     "{node} got the latest value of {key} from a read that began {waited_ns} after the write was "
     "acknowledged"},
    {0},
};

static const struct message_wording messages[] = {
    {"Store purpose=REPAIR", "Read repair", CATEGORY_DATA, 0, " for {key}"},
    {"Store purpose=HINT", "Hinted handoff", CATEGORY_DATA, 0, " for {key}"},
    {"Store owner", "Hint", CATEGORY_DATA, 0, " ({key}, for {owner as node})"},
    {"Store", "Write", CATEGORY_DATA, 0, " for {key}"},
    {"Done refused", "Write rejection", CATEGORY_DATA, SHOWN_REPLY | SHOWN_NEGATIVE,
     " ({refused})"},
    {"Done", "Write ack", CATEGORY_DATA, SHOWN_REPLY, NULL},
    {"Fetch", "Read", CATEGORY_REQUEST, 0, " for {key}"},
    {"Found", "Read reply", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"Forget", "Drop tombstone", CATEGORY_CONTROL, 0, " for {key}"},
    {"Turn", "Start reading", CATEGORY_CONTROL, 0, " for {key}"},
    {0},
};

static const struct term terms[] = {
    {"Verb.SET", "write"},
    {"Verb.DELETE", "deletion"},
    {"it is too old", "the value is older than the hint window"},
    {"there is no room", "the replica is out of space"},
    {"too few replicas stored it in time; it may appear later",
     "too few replicas acknowledged it in time, but it may still take effect"},
    {0},
};

static const struct command_wording commands[] = {
    {"ask COMMAND", "sends this node a Redis command, as in `ask SET x 7`"},
    {"race COUNT READER [MS...]", "writes here and reads at READER after each delay, COUNT times"},
    {"series KEY COUNT READER", "writes the key here and then reads it at READER, COUNT times"},
    {"timeout", "fails the oldest request that is waiting for a quorum"},
    {0},
};

const struct wording quorum_wording = {
    .events = events, .messages = messages, .terms = terms, .commands = commands};
