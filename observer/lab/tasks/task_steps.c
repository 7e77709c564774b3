#include "lab/tasks/task_steps.h"

#include "session/session.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DEFAULT_WITHIN_MS = 20000, NS_PER_MS = 1000000 };

void task_steps_begin(struct task_steps *s, Orrery__TaskStep *const *all, size_t n)
{
    expected_events_free(&s->clues);
    s->all = all;
    s->n = n;
    s->at = 0;
    s->begun = false;
}

void task_steps_end(struct task_steps *s)
{
    expected_events_free(&s->clues);
}

void task_steps_entry(struct task_steps *s, const struct entry *e)
{
    (void)expected_events_match(&s->clues, s->readings->bindings, s->readings->timeline, e);
}

static bool run_commands(struct task_steps *s, char *const *lines, size_t n)
{
    struct buf line = {0};
    char why[400];
    uint64_t seq;
    bool done = true;
    for (size_t i = 0; i < n && done; i++) {
        done = bindings_fill(s->readings->bindings, lines[i], &line, why, sizeof why) &&
               (s->as_learner
                    ? session_act(s->session, (const char *)line.base, NULL, &seq, why, sizeof why)
                    : session_act_automatically(s->session, (const char *)line.base, why,
                                                sizeof why)) == 0;
        if (!done)
            (void)snprintf(s->why, sizeof s->why, "'%.100s' was refused: %s", lines[i], why);
    }
    buf_free(&line);
    return done;
}

/* Runs the follow-up commands (`then` in the task file) of each expected event that has just
 * occurred. */
static bool run_then_commands(struct task_steps *s)
{
    struct expected_events *c = &s->clues;
    for (size_t i = 0; i < c->n; i++) {
        if (!c->came[i] || c->acted[i])
            continue;
        c->acted[i] = true;
        if (!run_commands(s, c->all[i]->then, c->all[i]->n_then))
            return false;
    }
    (void)snprintf(s->why, sizeof s->why, "%s", c->why);
    return !*c->why;
}

static enum steps_status begin_step(struct task_steps *s, uint64_t now_ns)
{
    while (s->at < s->n && *s->all[s->at]->only && strcmp(s->all[s->at]->only, s->answer) != 0)
        s->at++;
    if (s->at == s->n)
        return STEPS_DONE;
    const Orrery__TaskStep *step = s->all[s->at];
    s->begun = true;
    s->began_ns = now_ns;
    s->first_ordinal = timeline_newest(s->readings->timeline) + 1;
    expected_events_init(&s->clues, step->until, step->n_until, now_ns);
    return run_commands(s, step->do_, step->n_do_) ? STEPS_RUNNING : STEPS_BROKEN;
}

enum steps_status task_steps_tick(struct task_steps *s, uint64_t now_ns)
{
    if (!s->begun)
        return begin_step(s, now_ns);
    const Orrery__TaskStep *step = s->all[s->at];
    struct timeline *t = s->readings->timeline;
    uint64_t passed_ms = (now_ns - s->began_ns) / NS_PER_MS;
    uint32_t seen;
    (void)expected_events_scan_past(&s->clues, s->readings->bindings, t);
    if (!run_then_commands(s))
        return STEPS_BROKEN;
    const Orrery__Clue *awaited = expected_events_pending(&s->clues, &seen);
    if (awaited && passed_ms > (step->within_ms ? step->within_ms : DEFAULT_WITHIN_MS)) {
        (void)snprintf(s->why, sizeof s->why, "step %zu timed out waiting for '%.200s'", s->at + 1,
                       awaited->event);
        return STEPS_LATE;
    }
    if (awaited || passed_ms < step->wait_ms)
        return STEPS_RUNNING;
    readings_record(s->readings, step->readings, step->n_readings, s->first_ordinal,
                    timeline_newest(t));
    s->begun = false;
    s->at++;
    return STEPS_RUNNING;
}
