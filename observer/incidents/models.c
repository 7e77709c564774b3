/* Links the commands and settings of an AI module to their results. A module works in slices
 * between timers and may train in the background, so a result is recognized by its type. */
#include "incidents/internal.h"

#include <string.h>

static bool is_result(const struct tracker *t, const char *verb, const char *type)
{
    for (const struct model_result *r = t->narrator->results; r->verb; r++)
        if ((*r->verb == '*' || strcmp(r->verb, verb) == 0) && strcmp(r->type, type) == 0)
            return true;
    return false;
}

/* Keeps the first and the latest result, which together show a trend. */
static void add_result(struct tracker *t, struct incident *x, const struct entry *e)
{
    struct incident_step *s = step_replace(x, step_find(x, "first") ? "latest" : "first", t->now);
    step_describe_event(t, s, e);
    if (x->verb == VERB(DO) && *s->sentence)
        incident_result(x, STATE(DONE), "%.*s", (int)strlen(s->sentence) - 1, s->sentence);
}

void model_narrate_trace(struct tracker *t, const struct entry *e)
{
    struct incident *command = incident_get(t, t->nodes[e->node].last_command);
    struct incident *change = cause_of_setting(t, e->node, NULL);
    struct incident *x = incident_id(command) > incident_id(change) ? command : change;
    const struct schema_type *type = x ? timeline_trace_type(t->timeline, e) : NULL;
    if (type && x->id >= t->latest && !x->hidden && x->outlook.state != STATE(FAILED) &&
        is_result(t, x == change ? "set" : x->order.text, schema_name(type)))
        add_result(t, x, e);
}
