#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Asked saves", "Write request", 0, "{node} received a request to set {key} to {value}"},
    {"Asked", "Read request", 0, "{node} received a request to read {key}"},
    {"Answered saves", "Write acknowledged", 0,
     "{node} acknowledged the write of {key} = {value}[ after {took_ns}]"},
    {"Answered absent", "Read result", 0, "{node} replied that {key} has no value"},
    {"Answered", "Read result", 0, "{node} returned {key} = {value}[ after {took_ns}]"},
    {"Refused !answered", "Request failed", SHOWN_NEGATIVE,
     "{node} gave up on a request for {key} because the primary did not respond"},
    {"Refused perhaps", "Request failed", SHOWN_NEGATIVE,
     "{node} reached only {answered} of the {needed} required replicas, so the write of {key} may "
     "or may not take effect"},
    {"Refused", "Request failed", SHOWN_NEGATIVE,
     "{node} rejected a request for {key} because it reached only {answered} of the {needed} "
     "required replicas"},
    {"Kept !from", "Value recovered", 0, "{node} recovered {key} = {value} from its disk"},
    {"Kept", "Value stored", 0,
     "{node} stored {key} = {value}, which was written at {saver as node}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Ask", "Query", CATEGORY_REQUEST, 0, " for {key}"},
    {"Found", "Query reply", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"News", "Replicate", CATEGORY_DATA, 0, " ({copy.key} = {copy.value})"},
    {"Have", "Ack", CATEGORY_DATA, SHOWN_REPLY, " for {copy.key}"},
    {"Pass", "Forwarded write", CATEGORY_REQUEST, 0, " ({key} = {value})"},
    {"Passed", "Write ack", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {0},
};

static const struct command_wording commands[] = {
    {"ask COMMAND", "sends this node a Redis command, as in `ask SET x 7`"},
    {"timeout", "rejects the waiting requests"},
    {"sync", "resends the values that other replicas may lack"},
    {0},
};

const struct wording cap_wording = {.events = events, .messages = messages, .commands = commands};
