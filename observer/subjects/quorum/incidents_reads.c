/* Says what a read returned. */
#include "subjects/quorum/incidents.h"

/* Of several siblings, GET returns the first one with the highest counter. */
static struct phrase format_value(const Quorum__Answered *m)
{
    const Quorum__Version *chosen = NULL;
    for (size_t i = 0; i < m->n_versions; i++)
        if (!m->versions[i]->deleted && (!chosen || m->versions[i]->counter > chosen->counter))
            chosen = m->versions[i];
    return phrase_of("%s", chosen ? DATA(chosen->value) : "no value");
}

static bool has_siblings(const Quorum__Answered *m)
{
    return m->n_versions > 1 && !m->versions[0]->deleted;
}

struct phrase quorum_format_result(const Quorum__Answered *m)
{
    struct phrase value = format_value(m);
    if (has_siblings(m))
        return phrase_of("%s (one of %s)", value.text, COUNT(m->n_versions, "", "siblings"));
    /* The picture labels replicas with versions, so name the version as well as the value. */
    return m->writes ? phrase_of("%s (version v%" PRIu64 ")", value.text, m->writes) : value;
}

static bool spans_restart(const Quorum__Answered *m)
{
    for (size_t i = 1; i < m->n_versions; i++)
        if (m->versions[i]->node != m->versions[0]->node ||
            m->versions[i]->life == m->versions[i - 1]->life)
            return false;
    return true;
}

void quorum_describe_read(struct tracker *t, struct incident *x, const Quorum__Answered *m,
                          node_set answered, bool from_failed_write)
{
    struct incident_step *s = step_add_event(x, "reply", t->now);
    struct phrase took = phrase_duration(incident_age(t, x));
    /* The event does not say whether the client sent GET or SIBLINGS, which returns every value. */
    struct phrase result = has_siblings(m)
                               ? phrase_of("found %s", COUNT(m->n_versions, "", "siblings"))
                               : phrase_of("returned %s", quorum_format_result(m).text);
    step_say(s, "%s replied%s, and n%u %s.", NAMES(t, answered),
             m->differ ? " with different versions" : "", t->now.node, result.text);
    if (has_siblings(m))
        step_append(
            s, "%s, so every value survived. GET returns only %s, which need not be the newest.",
            t->in_lab_sandbox && spans_restart(m)
                ? PHRASE("n%u forgot the key's version when it restarted", m->versions[0]->node)
                : "The writes did not know of each other",
            format_value(m).text);
    else if (from_failed_write)
        step_append(s, "That write had failed, but a failed write is not rolled back.");
    incident_result(x, STATE(DONE), "%s %s in %s", x->request.text, result.text, took.text);
    request_draw_reply(t, x, has_siblings(m) ? "siblings" : format_value(m).text);
}
