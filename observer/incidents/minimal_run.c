/* Tells the story of a minimal counterexample. Its violation needs every command of the run, so
 * each command becomes a step beside the events that the checker cites. */
#include "incidents/internal.h"

#include "check/account.h"

#include <string.h>

enum { REQUEST_LENGTH_MAX = 72 };

/* Returns whether the account already has the request as one of its operations. */
static bool shows_request(const Orrery__Incident *account, const struct incident *request)
{
    for (size_t i = 0; i < account->n_bands; i++)
        if (account->bands[i]->style >= ACCOUNT_BAND(OPERATION) &&
            (uint64_t)account->bands[i]->from_ns == request->root.ns)
            return true;
    return false;
}

/* Quotes the request from its command, because a narrator may have renamed it, as in "T1". */
static void add_request(struct account *a, struct tracker *t, const struct incident *x)
{
    struct entry e;
    if (shows_request(a->incident, x) || !timeline_get(t->timeline, x->root.ordinal, &e) ||
        e.head.body != BODY(OPERATOR))
        return;
    const Orrery__Operator *o = tracker_unpack(t, &orrery__operator__descriptor, e.head.payload);
    const char *ask = o ? strstr(o->line, " ask ") : NULL;
    if (ask)
        account_add_step(
            a, e.ordinal, set_next(x->nodes, 0), "A client sent %s to %s.",
            phrase_untrusted(bytes_str(ask + strlen(" ask ")), REQUEST_LENGTH_MAX).text,
            NAMES(t, x->nodes));
}

static void add_command(struct account *a, struct tracker *t, const struct incident *x)
{
    const struct incident_step *root = step_find(x, "root");
    if (x->asks)
        add_request(a, t, x);
    else if (root && *root->sentence)
        account_add_step(a, x->root.ordinal, set_next(x->nodes, 0), "%s", root->sentence);
}

Orrery__Incident *account_of_minimal_run(struct tracker *t, const struct finding *f,
                                         Orrery__Incident *evidence)
{
    struct account a = evidence ? (struct account){.timeline = t->timeline, .incident = evidence}
                                : account_begin(t->timeline, f);
    for (uint32_t i = 0; !evidence && i < f->n_events; i++)
        account_add_event(&a, f->events[i]);
    for (size_t i = 0; i < t->n_incidents; i++)
        if (t->incidents[i]->verb)
            add_command(&a, t, t->incidents[i]);
    return account_finish(&a);
}
