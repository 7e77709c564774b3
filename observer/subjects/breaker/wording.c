#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Seated", "Pool slot acquired", 0,
     "{node} admitted {kind} {number} and now has {taken pool slot/pool slots} in use"},
    {"Left", "Pool slot released", 0,
     "{node} released a pool slot after {held_ns} because {kind} {number} {outcome}"},
    {"TurnedAway outcome=LATE", "Request rejected", 0,
     "{node} rejected {kind} {number} because its deadline had passed"},
    {"TurnedAway", "Pool full", 0, "{node} rejected {kind} {number} because its pool was full"},
    {"TriesAgain", "Retry", 0,
     "{node} will make attempt {attempt} of request {number}[ after a backoff of {wait_ns}]"},
    {"Permitted trial", "Trial call", 0,
     "{node}'s half-open circuit breaker let request {number} through as a trial call"},
    {"Permitted", "Call permitted", 0, "{node}'s circuit breaker let request {number} through"},
    {"Stopped", "Call rejected", 0, "{node}'s circuit breaker rejected request {number}"},
    {"Counted", "Outcome recorded", 0,
     "{node}'s circuit breaker recorded that request {number} {outcome}, and now counts {failures "
     "failure/failures} in {calls call/calls}"},
    {"Released", "Outcome ignored", 0,
     "{node}'s circuit breaker did not count request {number}, which {outcome}"},
    {"Turned why=RATE state=OPEN", "Breaker opened", SHOWN_NEGATIVE,
     "{node}'s circuit breaker opened because too many calls had failed or were slow"},
    {"Turned why=RATE state=CLOSED", "Breaker closed", 0,
     "{node}'s circuit breaker closed because enough calls had succeeded"},
    {"Turned why=WAITED", "Breaker state change", 0,
     "{node}'s circuit breaker is now {state} because its waiting period ended"},
    {"Turned", "Breaker state change", 0, "{node}'s circuit breaker was set to {state}"},
    {"Asked", "Request", 0, "{node} sent {kind} {number}"},
    {"Ended", "Request ended", 0,
     "{node}'s {kind} {number} at {edge as node} {outcome}[ after {took_ns}]"},
    {0},
};

static const struct message_wording messages[] = {
    {"Call kind=BUY", "Purchase", CATEGORY_REQUEST, 0, " {number}"},
    {"Call kind=LOOK", "Page view", CATEGORY_DATA, 0, " {number}"},
    {"Call", "Request", CATEGORY_REQUEST, 0, NULL},
    {"Result outcome", "Error", CATEGORY_REQUEST, SHOWN_REPLY | SHOWN_NEGATIVE,
     " (the call {outcome})"},
    {"Result", "Response", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"Knock", "Reconnect", CATEGORY_BEAT, SHOWN_ROUTINE, NULL},
    {0},
};

static const struct state_wording states[] = {
    {"breaker", NULL, "closed", NULL, "{node}'s circuit breaker is now closed"},
    {"breaker", NULL, "open", NULL, "{node}'s circuit breaker is now open"},
    {"breaker", NULL, "half-open", NULL, "{node}'s circuit breaker is now half-open"},
    {"breaker", NULL, "disabled", NULL, "{node}'s circuit breaker is now disabled"},
    {"breaker", NULL, "metrics-only", NULL, "{node}'s circuit breaker now only records metrics"},
    {"breaker", NULL, "forced-open", NULL, "{node}'s circuit breaker was forced open"},
    {0},
};

static const struct term terms[] = {
    {"Kind.BUY", "purchase"},
    {"Kind.LOOK", "page view"},
    {"State.HALF_OPEN", "half-open"},
    {"Outcome.ANSWERED", "succeeded"},
    {"Outcome.LATE", "timed out"},
    {"Outcome.NO_SEAT", "was rejected by a full pool"},
    {"Outcome.STOPPED", "was rejected by a circuit breaker"},
    {0},
};

static const struct command_wording commands[] = {
    {"buy [COUNT]", "sends up to 50 purchases"},
    {"look [COUNT]", "sends up to 50 page views"},
    {"breaker STATE",
     "sets the breaker to closed, open, half-open, disabled, metrics-only or forced-open"},
    {0},
};

const struct wording breaker_wording = {
    .events = events, .messages = messages, .states = states, .terms = terms, .commands = commands};
