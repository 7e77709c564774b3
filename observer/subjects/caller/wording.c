#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Asks saves", "Write request", 0, "{node} asked {replicas as node} to set {key} to {value}"},
    {"Asks", "Read request", 0, "{node} asked {replicas as node} for the value of {key}"},
    {"Told outcome=REFUSED", "Request failed", 0,
     "{node} got an error from {replica as node} for its request on {key}"},
    {"Told outcome=SILENT", "Timeout", SHOWN_NEGATIVE,
     "{node} got no response from {replica as node} within {took_ns}"},
    {"Told saves", "Write acknowledged", 0,
     "{node} got {replica as node}'s acknowledgment of {key} = {value}[ after {took_ns}]"},
    {"Told !value", "Read result", 0,
     "{node} learned from {replica as node} that {key} has no value"},
    {"Told", "Read result", 0, "{node} read {key} = {value} from {replica as node} in {took_ns}"},
    {0},
};

static const struct term terms[] = {
    {"expected nodes and a command, such as: ask n3,n8 SET x 2",
     "it needs a replica and a GET or SET, with a key and a value of at most 63 bytes each, "
     "such as: ask n1 SET x 2"},
    {0},
};

static const struct command_wording commands[] = {
    {"ask NODES COMMAND [after MS]",
     "sends a GET or SET to these nodes, as in `ask n3,n8 SET x 2`"},
    {0},
};

const struct wording caller_wording = {.events = events, .terms = terms, .commands = commands};
