#include "terminal/summary.h"

enum { STORY_STEPS = 3 }; /* A cause, a reaction and a result make a story without minor steps. */

static bool is_minor(const Orrery__Incident *x, const Orrery__IncidentStep *step)
{
    return step->severity == ORRERY__INCIDENT_STEP__SEVERITY__MINOR && step->event != x->event;
}

/* Sets `numbers[n]` to the new number of step n, unless that step is left out. */
static void choose_steps(struct summary *s, const Orrery__Incident *whole, uint32_t *numbers)
{
    size_t main_steps = 0;
    for (size_t i = 0; i < whole->n_steps; i++)
        main_steps += !is_minor(whole, whole->steps[i]);
    s->incident.steps = s->steps;
    s->incident.n_steps = 0;
    for (size_t i = 0; i < whole->n_steps; i++) {
        if (main_steps >= STORY_STEPS && is_minor(whole, whole->steps[i]))
            continue;
        s->steps[s->incident.n_steps++] = whole->steps[i];
        numbers[i + 1] = (uint32_t)s->incident.n_steps;
    }
}

/* If the narrator has assigned no message to a step, any of them may be mentioned. */
static void choose_messages(struct summary *s, const Orrery__Incident *whole,
                            const uint32_t *numbers)
{
    bool are_assigned = false;
    for (size_t i = 0; i < whole->n_messages; i++)
        are_assigned |= whole->messages[i]->step != 0;
    s->incident.messages = s->messages;
    s->incident.n_messages = 0;
    for (size_t i = 0; i < whole->n_messages; i++) {
        Orrery__IncidentMessage *m = &s->renumbered[i];
        *m = *whole->messages[i];
        m->step = m->step <= whole->n_steps ? numbers[m->step] : 0;
        if (m->emphasis != ORRERY__INCIDENT_MESSAGE__EMPHASIS__FAINT && (m->step || !are_assigned))
            s->messages[s->incident.n_messages++] = m;
    }
}

bool summary_init(struct summary *s, const Orrery__Incident *whole)
{
    uint32_t numbers[SUMMARY_STEPS_MAX + 1] = {0};
    /* The messages are the point of a request, and the evidence of a violation. */
    if (whole->kind == ORRERY__INCIDENT__KIND__REQUEST ||
        whole->kind == ORRERY__INCIDENT__KIND__VIOLATION || whole->n_steps > SUMMARY_STEPS_MAX ||
        whole->n_messages > SUMMARY_MESSAGES_MAX)
        return false;
    s->incident = *whole;
    choose_steps(s, whole, numbers);
    choose_messages(s, whole, numbers);
    return s->incident.n_steps < whole->n_steps || s->incident.n_messages < whole->n_messages;
}
