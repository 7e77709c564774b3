/* Sums up lost data, and reports the losses that a checker has excused unless the protocol's
 * narrator has done so. */
#include "incidents/internal.h"

#include "check/check.h"

/* Returns the removal of the node, or else its latest crash. */
static struct incident *find_departure(const struct tracker *t, uint32_t node)
{
    for (size_t i = t->n_incidents; i-- > 0;)
        if (t->incidents[i]->verb == VERB(REMOVE) && set_has(t->incidents[i]->nodes, node))
            return t->incidents[i];
    return node_bit(node) ? incident_get(t, t->nodes[node].down.fault) : NULL;
}

static bool has_loss_on_node(const struct incident *x, uint32_t node, uint64_t since_ns)
{
    for (const struct incident_step *s = x->steps; s < x->steps + x->n_steps; s++)
        if (s->fact == FACT(LOST) && s->last_ns >= since_ns &&
            set_has(x->nodes | s->nodes | s->subjects, node))
            return true;
    return false;
}

static bool is_narrated(const struct tracker *t, const struct excused_loss *lost, uint64_t since_ns)
{
    for (size_t i = 0; i < t->n_incidents; i++)
        if (!step_find(t->incidents[i], lost->loss->excuse.one) &&
            has_loss_on_node(t->incidents[i], lost->node, since_ns))
            return true;
    return false;
}

static void report_loss(struct tracker *t, const struct excused_loss *lost)
{
    const struct loss *loss = lost->loss;
    struct incident *x = find_departure(t, lost->node);
    if (x && x->root.ordinal > t->now.ordinal) /* The checks are behind, and it came later. */
        x = NULL;
    if (is_narrated(t, lost, x ? x->root.ns : t->now.ns))
        return;
    x = x ? x : incident_open(t, KIND(PROTOCOL), "Lost data");
    struct incident_step *s =
        step_add_harm(t, x, loss->excuse.one, FACT(LOST), node_bit(lost->node));
    s->nodes = s->subjects;
    s->total += lost->count;
    step_say(s, "%s, because %s.",
             clause_capitalized(COUNT(s->total, loss->excuse.one, loss->excuse.many)).text,
             loss->excuse.why);
    incident_harm_headline(x, s, "%s lost %s%s",
                           x->verb == VERB(REMOVE) ? CLAUSE("Removing %s", NAMES(t, x->nodes))
                                                   : "The cluster",
                           loss->part, COUNT(s->total, loss->unit, PHRASE("%ss", loss->unit)));
}

void losses_report(struct tracker *t, struct check *check)
{
    struct excused_loss lost;
    while (check_take_loss(check, &lost))
        if (!t->shutting_down || t->finished) /* The exits at the end of a run lose nothing. */
            report_loss(t, &lost);
}

static uint64_t latest_loss_ns(const struct incident *x)
{
    uint64_t ns = 0;
    for (const struct incident_step *s = x->steps; s < x->steps + x->n_steps; s++)
        if (s->fact == FACT(LOST) && s->last_ns > ns)
            ns = s->last_ns;
    return ns;
}

const struct incident *losses_find_newest(const struct tracker *t)
{
    const struct incident *found = NULL;
    for (size_t i = 0; i < t->n_incidents; i++) {
        const struct incident *x = t->incidents[i];
        if (x->hidden || x->harm != FACT(LOST))
            continue;
        if (!found || (found->kind == KIND(REQUEST) && x->kind != KIND(REQUEST)) ||
            (latest_loss_ns(x) > latest_loss_ns(found) &&
             (x->kind != KIND(REQUEST) || found->kind == KIND(REQUEST))))
            found = x;
    }
    return found;
}

void losses_describe_causes(const struct tracker *t, const struct incident *x, struct buf *into)
{
    if (!x->loss_causes)
        return;
    buf_printf(into, "The data was lost because ");
    causes_describe_past(t, x->loss_causes, into);
    buf_printf(into, ".");
}
