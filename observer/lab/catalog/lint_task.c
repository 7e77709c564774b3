/* Lints a task's steps, conditions, dials, causes and scripts. */
#include "lab/catalog/lint_internal.h"

#include "check/measure_inner.h"
#include "lab/catalog/task_file.h"

#include <string.h>

enum { CAUSES_MAX = 8 };

static bool has_cause(const Orrery__Task *task, const char *name)
{
    for (size_t i = 0; i < task->n_causes; i++)
        if (strcmp(task->causes[i]->name, name) == 0)
            return true;
    return false;
}

static void lint_cause_name(struct lint *l, const char *name)
{
    if (*name && !has_cause(l->lab->task, name))
        lab_fault(l->file, name, "'%.40s' is not the name of one of the causes", name);
}

static void lint_if(struct lint *l, const char *formula)
{
    if (*formula && !l->lab->task->design)
        lab_fault(l->file, formula, "if works only in a design problem: remove it");
}

static void lint_steps(struct lint *l, Orrery__TaskStep *const *steps, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const Orrery__TaskStep *step = steps[i];
        lint_cause_name(l, step->only);
        lint_if(l, step->if_);
        lint_lines(l, step->do_, step->n_do_);
        lint_caption(l, step->failed);
        lint_expected_events(l, step, step->until, step->n_until);
        lint_readings(l, step->readings, step->n_readings);
    }
}

static void lint_condition_shape(struct lint *l, const Orrery__TaskCondition *c)
{
    bool follows_events = c->n_until || (c->n_unless && *c->unless[0]);
    int forms = follows_events + (*c->violated != 0) + (c->n_any_of > 0) + (c->n_running > 0);
    if (task_is(l->lab, "tune")) {
        if (forms || c->needs_previous || (!*c->check && !*c->holds))
            lab_fault(
                l->file, c,
                "a condition of a tuning task is decided after the workload: give it check "
                "or holds, but no until, unless, violated, any_of, running or needs_previous");
    } else if (forms != 1 || *c->holds) {
        lab_fault(l->file, c,
                  "a condition needs until, unless or both, or else just one of violated, any_of "
                  "and running; holds is only "
                  "for tuning tasks");
    } else if (!c->n_until && !*c->violated && (*c->check || c->n_readings)) {
        lab_fault(
            l->file, c,
            "check and readings need until or violated, which determine when they are evaluated");
    } else if ((c->n_until || *c->violated || c->n_any_of) && !c->n_missing) {
        lab_fault(l->file, c, "missing is required: tell the learner what has not happened yet");
    }
    for (size_t i = 0; i < c->n_until; i++)
        if (c->until[i]->n_then || *c->until[i]->after)
            lab_fault(l->file, c->until[i],
                      "a condition's events cannot have then or after: list them in order, or "
                      "write another condition");
}

static void lint_patterns(struct lint *l, char *const *patterns, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (*patterns[i])
            lint_pattern(l, patterns[i], patterns[i]);
}

static void lint_condition(struct lint *l, const Orrery__TaskCondition *c)
{
    lint_require(l, c, c->text, "text");
    lint_if(l, c->if_);
    lint_condition_shape(l, c);
    lint_patterns(l, c->unless, c->n_unless);
    lint_patterns(l, c->any_of, c->n_any_of);
    for (size_t i = 0; i < c->n_running; i++)
        if (!taking_node(c->running[i]) || taking_node(c->running[i]) > l->nodes)
            lab_fault(l->file, c, "running lists '%.40s': expected a node from n1 to n%u",
                      c->running[i], l->nodes);
    if (c->since > l->lab->task->revision)
        lab_fault(l->file, c, "since is %u, but the task's revision is only %u", c->since,
                  l->lab->task->revision);
    lint_expected_events(l, c, c->until, c->n_until);
    lint_readings(l, c->readings, c->n_readings);
    lint_comparison(l, c->check);
    if (*c->violated)
        lint_checked(l, c->violated, c->violated);
    if (*c->holds)
        lint_checked(l, c->holds, c->holds);
    for (size_t i = 0; i < c->n_missing; i++)
        lint_caption(l, c->missing[i]);
    lint_caption(l, c->failed);
    lint_caption(l, c->found);
}

static void lint_dials(struct lint *l, const Orrery__Task *task)
{
    char why[300];
    if (task_is(l->lab, "tune") ? !task->n_dials || !task->n_workload
                                : task->n_dials || task->n_workload || task->runs)
        lab_fault(l->file, task,
                  "a tuning task needs dials and a workload, and no other task can have dials, a "
                  "workload or runs");
    if (task->runs > TASK_RUNS_MAX)
        lab_fault(l->file, &task->runs, "runs is %u: the limit is %d", task->runs, TASK_RUNS_MAX);
    for (size_t i = 0; i < task->n_dials; i++) {
        const Orrery__TaskDial *dial = task->dials[i];
        lint_require(l, dial, dial->title, "title");
        if (!binding_name_ok(dial->name))
            lab_fault(l->file, dial, "a dial needs a name made of letters, digits and _");
        else if (!task_dial_accepts(dial, dial->start, why, sizeof why))
            lab_fault(l->file, dial, "start is invalid: %s", why);
    }
}

static void lint_causes(struct lint *l, const Orrery__Task *task)
{
    if (task_is(l->lab, "diagnose")
            ? task->n_causes < 2 || task->n_causes > CAUSES_MAX || !*task->answer
            : task->n_causes > 0)
        lab_fault(
            l->file, task,
            "a diagnosis needs an answer and 2 to %d causes, and no other task can have causes",
            CAUSES_MAX);
    lint_cause_name(l, task->answer);
    for (size_t i = 0; i < task->n_causes; i++) {
        lint_require(l, task->causes[i], task->causes[i]->name, "name");
        lint_require(l, task->causes[i], task->causes[i]->text, "text");
        lint_require(l, task->causes[i], task->causes[i]->symptom, "symptom");
    }
}

static void lint_script(struct lint *l, const Orrery__TaskScript *script)
{
    lint_cause_name(l, script->cause);
    lint_steps(l, script->steps, script->n_steps);
}

void lint_task(struct lint *l)
{
    const Orrery__Lab *lab = l->lab;
    const Orrery__Task *task = lab->task;
    if (!l->file->is_chapter || lab->n_beats || lab->n_exercises || lab->n_goals)
        lab_fault(l->file, task,
                  "a task belongs in a file of its own, tasks/NAME.yaml, without beats, exercises "
                  "or goals");
    if (!task_is(lab, "cause") && !task_is(lab, "tune") && !task_is(lab, "diagnose"))
        lab_fault(l->file, task, "kind is '%.40s': expected cause, tune or diagnose", task->kind);
    lint_require(l, task, task->goal, "goal");
    lint_require(l, task, task->lesson, "lesson");
    if (!task->n_conditions || (!task->n_hints && !task->design) || !task->solution ||
        !task->n_mistakes)
        lab_fault(l->file, task,
                  "a task needs conditions, %sa solution and at least one entry in mistakes",
                  task->design ? "" : "hints, ");
    lint_dials(l, task);
    lint_causes(l, task);
    lint_steps(l, task->prepare, task->n_prepare);
    lint_steps(l, task->workload, task->n_workload);
    lint_design_plots(l);
    for (size_t i = 0; i < task->n_conditions; i++)
        lint_condition(l, task->conditions[i]);
    if (task->design)
        lint_design(l);
    if (task->n_conditions && task->conditions[0]->needs_previous)
        lab_fault(l->file, task->conditions[0], "the first condition has no previous one");
    if (task->solution)
        lint_script(l, task->solution);
    for (size_t i = 0; i < task->n_mistakes; i++) {
        lint_require(l, task->mistakes[i], task->mistakes[i]->title, "title");
        lint_script(l, task->mistakes[i]);
    }
}
