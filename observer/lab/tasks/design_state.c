#include "lab/tasks/design_state.h"

#include "lab/catalog/task_file.h"
#include "lab/file/message.h"
#include "lab/tasks/design_evidence.h"
#include "lab/text/formula.h"
#include "session/session.h"

#include <stdio.h>
#include <string.h>

char *design_summarize_settings(const Orrery__Task *task)
{
    struct buf text = {0};
    for (size_t i = 0; i < task->n_dials; i++) {
        const Orrery__TaskDial *dial = task->dials[i];
        const char *value = dial->start;
        for (size_t k = 0; k < dial->n_labels && k < dial->n_choices; k++)
            value = strcmp(dial->choices[k], dial->start) == 0 ? dial->labels[k] : value;
        if (formula_holds(dial->if_))
            buf_printf(&text, "%s%s: %s%s%s", text.len ? ", " : "", dial->title, value,
                       *dial->unit ? " " : "", dial->unit);
    }
    buf_append(&text, bytes_of("", 1));
    return (char *)text.base;
}

static Orrery__DesignState *new_statement(const Orrery__Lab *lab, uint32_t situation)
{
    const Orrery__Task *task = lab->task;
    Orrery__DesignState *state = must_alloc(1, sizeof *state);
    orrery__design_state__init(state);
    state->lab = task_for_learner(lab);
    message_set_text(&state->lab->guide, "");
    state->situation = situation;
    state->story = must_copy(task->design->situations[situation - 1]->story);
    for (size_t i = 0; i < task->design->n_facts; i++)
        MESSAGE_APPEND(state, facts, must_copy(task->design->facts[i]->say));
    for (size_t i = 0; i < task->n_dials; i++)
        if (!formula_holds(task->dials[i]->if_))
            MESSAGE_APPEND(state, unused_dials, must_copy(task->dials[i]->name));
    return state;
}

static void add_panels(const Orrery__Task *task, const struct task_run *run, bool tested,
                       Orrery__DesignState *state)
{
    for (uint32_t i = 0; i < task->n_conditions; i++)
        for (size_t k = 0; k < task->conditions[i]->n_evidence; k++) {
            Orrery__PanelData *data =
                evidence_collect(tested ? run : NULL, task->conditions[i]->evidence[k]);
            /* Until there is a test, a picture shows the prepared cluster. */
            if (!tested && strcmp(data->panel->kind, "picture") == 0) {
                data->measured = true;
                data->note = must_copy("(not tested yet)");
                data->from_ns = data->to_ns = (double)run->workload_ns;
            }
            data->requirement = i;
            MESSAGE_APPEND(state, evidence, data);
        }
}

/* A test that stops early may leave no requirement failed, but some undecided. */
static size_t find_first_unmet(const Orrery__TaskState *result)
{
    size_t undecided = 0;
    for (size_t i = 0; i < result->n_conditions; i++) {
        if (result->conditions[i]->result == ORRERY__CHECK_RESULT__CHECK_REFUTED)
            return i;
        if (result->conditions[undecided]->result == ORRERY__CHECK_RESULT__CHECK_PROVEN)
            undecided = i;
    }
    return undecided;
}

static void add_verdict(const struct task_trial *trial, Orrery__DesignState *state)
{
    const struct task_run *run = task_trial_run(trial);
    const Orrery__ShareAsk whole = ORRERY__SHARE_ASK__INIT;
    struct buf link = {0};
    char why[300];
    state->tested = true;
    if (session_make_share_link(task_trial_session(trial), &whole, &link, why, sizeof why))
        state->link = must_copy((const char *)link.base);
    buf_free(&link);
    if (run->attempt->passed) {
        state->headline = must_copy("This design meets every requirement.");
        return;
    }
    const Orrery__TaskCondition *unmet =
        run->lab->task->conditions[find_first_unmet(state->result)];
    state->hint = task_run_caption(run, unmet->hint);
    state->taught_by = must_copy(unmet->taught_by);
    state->headline = task_run_caption(run, unmet->headline);
    if (!task_run_is_over(run))
        message_set_text(&state->headline, "The test was stopped, because it had too many events.");
    else if (*run->message)
        message_set_text(&state->headline, run->message);
    else if (!*state->headline)
        message_set_text(&state->headline, "This design does not meet every requirement.");
}

static bool is_preparing(const struct task_trial *trial)
{
    const struct task_run *run = task_trial_run(trial);
    return !run || run->phase == ORRERY__TASK_PHASE__TASK_PREPARING;
}

Orrery__DesignState *design_describe(const struct task_trial_options *options, uint32_t situation,
                                     bool tests, const Orrery__DesignAsk *ask, char *why,
                                     size_t why_size)
{
    const Orrery__Task *task = options->lab->task;
    Orrery__DesignState *state = new_statement(options->lab, situation);
    struct task_trial *trial = task_trial_new(options);
    while (is_preparing(trial) && task_trial_advance(trial)) {
    }
    for (size_t i = 0; i < task->design->n_given; i++)
        MESSAGE_APPEND(state, given,
                       evidence_collect(task_trial_run(trial), task->design->given[i]));
    if (tests)
        task_trial_finish(trial);
    const struct task_run *run = task_trial_run(trial);
    if (run) {
        state->result = task_run_state(run);
        state->result->attempt = message_copy(&run->attempt->base);
        add_panels(task, run, tests, state);
        evidence_add_events(run, ask, state);
        if (tests)
            add_verdict(trial, state);
    } else {
        (void)snprintf(why, why_size, "%s", task_trial_error(trial));
        orrery__design_state__free_unpacked(state, NULL);
        state = NULL;
    }
    task_trial_free(trial);
    return state;
}
