/* Reports the harms that a checker has excused, unless the protocol's narrator has done so. */
#include "incidents/internal.h"

#include "check/check.h"

static bool is_narrated(const struct tracker *t, const struct excuse *excuse)
{
    for (size_t i = 0; i < t->n_incidents; i++) {
        const struct incident *x = t->incidents[i];
        for (const struct incident_step *s = x->steps; s < x->steps + x->n_steps; s++)
            if (s->harm && s->key != excuse->one && s->last_ns == t->now.ns &&
                set_has(s->nodes, t->now.node))
                return true;
    }
    return false;
}

/* Harms of one kind that no fault explains share an incident until the user acts again. */
static struct incident *find_or_open_incident(struct tracker *t, const struct excuse *excuse)
{
    for (size_t i = t->n_incidents; i-- > 0 && t->incidents[i]->id > t->latest;)
        if (step_find(t->incidents[i], excuse->one))
            return t->incidents[i];
    struct incident *x = incident_open(t, KIND(PROTOCOL), "Permitted harm");
    x->outlook.state = STATE(ENDED);
    x->background = true; /* It must not displace the request or the fault that is on display. */
    return x;
}

static void describe_harm(struct tracker *t, struct incident *x, const struct excuse *excuse)
{
    struct incident_step *s = step_add_harm(t, x, excuse->one, FACT(DIVERGED), 0);
    const struct clause what = clause_capitalized(COUNT(s->count, excuse->one, excuse->many));
    step_say(s, "%s, because %s.", what.text, excuse->why);
    incident_harm_headline(x, s, "%s", what.text);
}

static void report_harm(struct tracker *t, const struct excused_harm *harm)
{
    for (size_t i = 0; i < t->n_incidents; i++)
        if (incident_is_current(t, t->incidents[i]))
            t->incidents[i]->saw_harm = true;
    if (is_narrated(t, harm->excuse))
        return;
    const struct causes causes =
        t->narrator->causes_of_harm ? t->narrator->causes_of_harm(t, harm) : (struct causes){0};
    bool described = false;
    for (uint32_t i = 0; i < causes.n; i++) {
        struct incident *x = incident_get(t, causes.all[i].incident);
        if (x)
            describe_harm(t, x, harm->excuse);
        described |= x != NULL;
    }
    if (described)
        outcome_explain_event(t, causes);
    else
        describe_harm(t, find_or_open_incident(t, harm->excuse), harm->excuse);
}

void excused_harms_report(struct tracker *t, struct check *check)
{
    struct excused_harm harm;
    while (check_take_harm(check, &harm))
        report_harm(t, &harm);
}
