#include "registry/subject.h"

#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Heard", "Height read", 0, "{node} read a height of {height}"},
    {0},
};

static const struct wording wording = {.events = events};

const struct subject subject_swimmer = {
    .name = "swimmer", .title = "Tide Client", .wording = &wording};
