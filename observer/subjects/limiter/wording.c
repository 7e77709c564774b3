#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Decision reason=OWNER_SILENT", "Decision", SHOWN_NEGATIVE,
     "{node} {outcome} request {number} because the owner of key {key} did not respond"},
    {"Decision reason=NO_ROOM", "Request rejected", 0,
     "{node} rejected request {number} because it cannot track another key"},
    {"Decision outcome=DELAYED", "Request delayed", 0,
     "{node}'s {algorithm} delayed request {number} for key {key} by {wait_ns}"},
    {"Decision outcome=REFUSED", "Request rejected", 0,
     "{node}'s {algorithm} rejected request {number} for key {key}"},
    {"Decision", "Request admitted", 0,
     "{node}'s {algorithm} admitted request {number} for key {key}[ and would admit {remaining} "
     "more]"},
    {"Release", "Request forwarded", 0,
     "{node} forwarded request {number} after a delay of {waited_ns}"},
    {"Volley", "Burst", 0, "{node} started a burst of {requests request/requests} for key {key}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Request", "Request", CATEGORY_REQUEST, 0, " {number}"},
    {"Answer outcome=REFUSED", "Rejected", CATEGORY_REQUEST, SHOWN_REPLY | SHOWN_NEGATIVE,
     " (request {number})"},
    {"Answer outcome=ADMITTED", "Admitted", CATEGORY_REQUEST, SHOWN_REPLY, " (request {number})"},
    {"Answer", "Response", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"Ask", "Quota request", CATEGORY_VOTE, 0, " for {key}"},
    {"Grant outcome=REFUSED", "Quota denied", CATEGORY_VOTE, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"Grant", "Quota reply", CATEGORY_VOTE, SHOWN_REPLY, NULL},
    {"Put", "Counter write", CATEGORY_DATA, 0, " for {key}"},
    {"Counts", "Counter sync", CATEGORY_DATA, SHOWN_ROUTINE, NULL},
    {0},
};

static const struct term terms[] = {
    {"Outcome.REFUSED", "rejected"},
    {"Algorithm.SLIDING_LOG", "sliding window log"},
    {"Algorithm.SLIDING_COUNTER", "sliding window counter"},
    {"Algorithm.FIXED_WINDOW", "fixed window counter"},
    {0},
};

static const struct command_wording commands[] = {
    {"burst [COUNT [KEY]]", "sends requests all at once; a key is one letter"},
    {"straddle [COUNT [KEY]]", "sends half of them before a window's boundary, and half after it"},
    {"behind [COUNT [KEY]]", "sends all of them just after a window's boundary"},
    {0},
};

const struct wording limiter_wording = {
    .events = events, .messages = messages, .terms = terms, .commands = commands};
