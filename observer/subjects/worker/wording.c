#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Took", "Processing", 0,
     "{node} started processing {offsets record/records} of partition {partition} at offset "
     "{offsets.0}"},
    {"Sent attempt=1", "Results sent", 0,
     "{node} sent {offsets result/results} to output partition {to}"},
    {"Sent", "Retry", 0,
     "{node} resent {offsets result/results} to output partition {to} (attempt {attempt})"},
    {"Wrote", "Results acknowledged", 0,
     "{node} got the acknowledgment for {offsets result/results} in output partition {to}"},
    {"Marked", "Offset commit", 0,
     "{node} stored offset {offset} of partition {partition} with its group coordinator"},
    {"Began bookmark", "Position set", 0,
     "{node} resumed partition {partition} at its group's committed offset, {offset}"},
    {"Began", "Position set", 0, "{node} started reading partition {partition} at offset {offset}"},
    {"Stepped", "Step finished", 0, "{node} finished a step and is waiting for the next command"},
    {"Failed", "Request failed", SHOWN_NEGATIVE, "{node}'s {what} request failed[: {why}]"},
    {0},
};

static const struct command_wording commands[] = {
    {"work COUNT", "processes this many more records"},
    {"step", "runs the worker's next step"},
    {0},
};

const struct wording worker_wording = {
    .events = events, .extends = "producer", .commands = commands};
