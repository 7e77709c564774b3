/* Links the commands and settings of an AI module to their results. A module works in slices
 * between timers and may train in the background, so a result is recognized by its type. */
#include "incidents/internal.h"

#include <string.h>

static void add_result(struct tracker *t, struct incident *x, const struct entry *e,
                       const struct model_result *r)
{
    static const char *const keys[] = {"first", "second", "third", "fourth", "fifth"};
    size_t i = 0, last = r->kind == RESULT_LIST ? sizeof keys / sizeof *keys - 1 : 1;
    while (i < last && step_find(x, keys[i]))
        i++;
    if (r->kind == RESULT_WARNING)
        step_describe_event(t, step_replace(x, "warning", t->now), e);
    else if (r->kind == RESULT_FAILURE || x->verb == VERB(DO))
        incident_conclude_with_event(t, x, keys[i],
                                     r->kind == RESULT_FAILURE ? STATE(FAILED) : STATE(DONE));
    else
        step_describe_event(t, step_replace(x, keys[i], t->now), e);
}

void model_narrate_trace(struct tracker *t, const struct entry *e)
{
    struct incident *x = incident_later(incident_get(t, t->nodes[e->node].last_command),
                                        cause_of_setting(t, e->node, NULL));
    const struct schema_type *type = x ? timeline_trace_type(t->timeline, e) : NULL;
    if (!type || x->id < t->latest || x->hidden || x->outlook.state == STATE(FAILED))
        return;
    const char *verb = x->verb == VERB(DO) ? x->order.text : "set";
    for (const struct model_result *r = t->narrator->results; r->verb; r++)
        if ((*r->verb == '*' || strcmp(r->verb, verb) == 0) &&
            strcmp(r->type, schema_name(type)) == 0) {
            add_result(t, x, e, r);
            return;
        }
}
