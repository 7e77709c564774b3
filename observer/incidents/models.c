/* Links the commands and settings of an AI module to their results. A module works in slices
 * between timers and may train in the background, so a result is recognized by its type. */
#include "incidents/internal.h"

#include <string.h>

/* A task may give one command to several models, and each of them gets its own step. */
static void add_compared_result(struct tracker *t, struct incident *x, const struct entry *e)
{
    struct incident_step *s = step_replace(x, step_key_of_node(e->node), t->now);
    step_describe_event(t, s, e);
    step_append(s, "That was in n%u.", e->node);
    incident_result(x, STATE(DONE), "The results of %s", NAMES(t, x->nodes));
}

static void add_result(struct tracker *t, struct incident *x, const struct entry *e,
                       const struct model_result *r)
{
    static const char *const keys[] = {"first", "second", "third", "fourth", "fifth"};
    size_t i = 0, last = r->kind == RESULT_LIST ? sizeof keys / sizeof *keys - 1 : 1;
    while (i < last && step_find(x, keys[i]))
        i++;
    if (r->when == RESULT_AT_END && set_size(x->nodes) <= 1)
        (void)step_add_event(x, "end", t->now); /* A step without a sentence is not displayed. */
    if (r->kind == RESULT_WARNING)
        step_describe_event(t, step_replace(x, "warning", t->now), e);
    else if (r->kind != RESULT_FAILURE && t->in_task && set_size(x->nodes) > 1)
        add_compared_result(t, x, e);
    else if (r->kind == RESULT_FAILURE || x->verb == VERB(DO))
        incident_conclude_with_event(t, x, keys[i],
                                     r->kind == RESULT_FAILURE ? STATE(FAILED) : STATE(DONE));
    else
        step_describe_event(t, step_replace(x, keys[i], t->now), e);
}

/* Returns what an event of this type means for the command or setting `x`, or NULL. */
static const struct model_result *find_result(const struct tracker *t, const struct incident *x,
                                              const char *type)
{
    const char *verb = x->verb == VERB(DO) ? x->order.text : "set";
    for (const struct model_result *r = t->narrator->results; r->verb; r++)
        if ((*r->verb == '*' || strcmp(r->verb, verb) == 0) && strcmp(r->type, type) == 0 &&
            (r->when != RESULT_AT_ONCE || x == current_request_incident(t)))
            return r;
    return NULL;
}

/* Returns the command whose work ends with an event of this type, or NULL. */
static struct incident *find_unfinished_command(const struct tracker *t, const char *type)
{
    const struct model_result *r = t->narrator->results;
    while (r->verb && (r->when != RESULT_AT_END || strcmp(r->type, type) != 0))
        r++;
    for (size_t i = r->verb ? t->n_incidents : 0; i-- > 0;) {
        struct incident *x = t->incidents[i];
        if (x->root.ns < t->nodes[t->now.node].started_ns)
            break;
        if (set_has(x->nodes, t->now.node) && step_find(x, "received") &&
            !step_find(x, "refused") && find_result(t, x, type))
            return find_result(t, x, type) == r && !step_find(x, "end") ? x : NULL;
    }
    return NULL;
}

void model_narrate_trace(struct tracker *t, const struct entry *e)
{
    const struct tracked_node *n = &t->nodes[e->node];
    struct incident *x =
        incident_later(incident_get(t, n->last_command), cause_of_setting(t, e->node, NULL));
    const struct schema_type *type = x ? timeline_trace_type(t->timeline, e) : NULL;
    if (!type)
        return;
    struct incident *command = current_request_incident(t);
    command = command ? command : find_unfinished_command(t, schema_name(type));
    x = command ? command : x;
    const struct model_result *r = find_result(t, x, schema_name(type));
    if (r && x->id > n->down.repair && !x->hidden && x->outlook.state != STATE(FAILED) &&
        !step_find(x, "end"))
        add_result(t, x, e, r);
}
