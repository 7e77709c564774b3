#include "subjects/tide/tide.h"

#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Risen", "New height", 0, "{node} reached a height of {height}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Message", "Height", CATEGORY_BEAT, SHOWN_ROUTINE, " {height}"},
    {0},
};

static const struct state_wording states[] = {
    {"water", NULL, "brimful", NULL, "{node} became the leader"},
    {"water", NULL, "shallow", NULL, "{node} stepped down"},
    {0},
};

static const struct wording wording = {.events = events, .messages = messages, .states = states};
static const char *const clients[] = {"swimmer", NULL};

const struct subject subject_tide = {
    .name = "tide",
    .title = "Tide",
    .wording = &wording,
    .clients = clients,
    .checker = &tide_checker,
    .narrator = &tide_narrator,
};
