#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Follows !ring.number", "Ring change", 0,
     "{node} is waiting for the first version of the ring"},
    {"Follows ring.now.way=REMAINDER", "Placement change", 0,
     "{node} switched to version {ring.number} of the key placement, which uses hash mod N with "
     "{ring.now.nodes node/nodes}"},
    {"Follows", "Ring change", 0,
     "{node} switched to version {ring.number} of the ring, which has {ring.now.nodes node/nodes}"},
    {"Settled", "Migration complete", 0,
     "{node} stores {keys key/keys} now that the migration to version {number} is complete"},
    {"Kept why=MOVED", "Keys moved", 0, "{node} took over {held key/keys} from {from as node}"},
    {"Kept why=COPIED", "Keys replicated", 0,
     "{node} replicated {held key/keys} from {from as node}"},
    {"Kept why=FOUND", "Keys recovered", 0, "{node} recovered {held key/keys} from its disk"},
    {"Kept held.1", "Keys stored", 0, "{node} stored {held new key/new keys}"},
    {"Kept", "Key stored", 0, "{node} stored the new key {held.0.key}"},
    {"Dropped deleted", "Keys deleted", 0, "{node} deleted {held key/keys} at a client's request"},
    {"Dropped", "Keys dropped", 0, "{node} dropped {held key/keys} that it no longer owns"},
    {"Where", "Key lookup", 0, "{node} found that {key} belongs to {owners as node}"},
    {"Asked", "Request", 0,
     "{node} received a request to {verb} {key}[, which belongs to {owners as node}]"},
    {"Answered verb=GET absent", "Read result", 0,
     "{node} replied that {key} has no value[ on {by as node}]"},
    {"Answered verb=GET", "Read result", 0, "{node} returned {key} = {value}[ from {by as node}]"},
    {"Answered", "Write acknowledged", 0,
     "{node} acknowledged the request to {verb} {key}[, which {by as node} had carried out]"},
    {"Refused", "Request failed", SHOWN_NEGATIVE,
     "{node} gave up on the request to {verb} {key}[ because {silent as node} did not respond]"},
    {0},
};

static const struct message_wording messages[] = {
    {"Ring", "Placement update", CATEGORY_CONTROL, 0, " (version {number})"},
    {"Here", "Node status", CATEGORY_CONTROL, SHOWN_REPLY, NULL},
    {"Pull", "Handoff request", CATEGORY_REQUEST, 0, NULL},
    {"Part", "Key handoff", CATEGORY_DATA, 0, " with {values key/keys}"},
    {"Ask verb=GET", "Read", CATEGORY_REQUEST, 0, " for {key}"},
    {"Ask verb=SET", "Write", CATEGORY_REQUEST, 0, " for {key}"},
    {"Ask", "Forwarded request", CATEGORY_REQUEST, 0, " for {key}"},
    {"Answer outcome", "Rejection", CATEGORY_REQUEST, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"Answer", "Reply", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"Fetch", "Key request", CATEGORY_REQUEST, 0, " for {key}"},
    {"Found", "Key reply", CATEGORY_DATA, SHOWN_REPLY, " for {key}"},
    {"Store", "Replicate", CATEGORY_DATA, 0, " for {value.key}"},
    {"Stored", "Ack", CATEGORY_DATA, SHOWN_REPLY, " for {key}"},
    {0},
};

static const struct term terms[] = {
    {"Verb.GET", "read"},
    {"Verb.SET", "write"},
    {"Verb.DEL", "delete"},
    /* The node's error messages mention a ring even under an algorithm that has none. */
    {"it is on the ring already", "it is already a member, or has already asked to join"},
    {"it is not on the ring", "it is not a member, or has already asked to leave"},
    {"it is the last one on the ring", "the last member cannot leave"},
    {0},
};

static const struct command_wording commands[] = {
    {"join", "joins the cluster and takes over keys"},
    {"leave", "hands over this node's keys"},
    {"ask COMMAND", "sends this node a Redis command, as in `ask SET x 7`"},
    {"where KEY", "reports the key's owners"},
    {"fill PREFIX COUNT [BYTES]", "writes the keys PREFIX:1 to PREFIX:COUNT"},
    {"reads PREFIX KEYS MS COUNT", "reads those keys at this interval, COUNT times in all"},
    {0},
};

const struct wording hashing_wording = {
    .events = events, .messages = messages, .terms = terms, .commands = commands};
