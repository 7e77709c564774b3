#include "lab/tasks/task_trial.h"

#include "base/must.h"
#include "lab/catalog/task_file.h"
#include "lab/file/groups.h"
#include "session/session.h"
#include "session/shared.h"
#include "viewers/story.h"

#include <stdio.h>
#include <stdlib.h>

/* How long the simulation continues after a script ends, so that its commands can take effect. */
static const uint64_t aftermath_ns = UINT64_C(20000000000);

struct task_trial {
    struct task_trial_options options;
    struct lab_groups groups;
    struct session *session;
    struct task_run *run; /* The current run of the task, or NULL until the session has started. */
    uint32_t runs_left;
    size_t replayed; /* The number of commands replayed so far. */
    bool done;
    char error[600];
};

static void start_task_when_ready(void *ctx, bool up, const char *sentence)
{
    struct task_trial *t = ctx;
    if (up)
        t->run = task_run_new(t->options.lab, t->session, t->options.script);
    else
        (void)snprintf(t->error, sizeof t->error, "%s", sentence);
    t->done = !up;
}

static void on_tick(void *ctx)
{
    struct task_trial *t = ctx;
    if (t->run)
        task_run_tick(t->run);
}

static void end_run(struct task_trial *t)
{
    if (t->run)
        task_run_free(t->run);
    if (t->session)
        session_discard(t->session);
    t->run = NULL;
    t->session = NULL;
}

/* Starts the next test run. Seeds count down, so that the last run has the seed that the learner
 * sees. */
static void begin_run(struct task_trial *t)
{
    end_run(t);
    const struct session_options options = {.groups = t->groups.all,
                                            .n_groups = t->groups.n,
                                            .load = &t->groups.load,
                                            .level = ORRERY__LEVEL__LEVEL_FULL,
                                            .seed = t->options.lab->seed + --t->runs_left,
                                            .edition = task_edition(t->options.replay),
                                            .recording = t->options.recording,
                                            .ready = start_task_when_ready,
                                            .ticked = on_tick,
                                            .ctx = t};
    t->session = session_detached(&options, t->error, sizeof t->error);
    t->done = !t->session;
    if (t->session && options.recording) {
        /* Store the task in the recording, so that a replay knows not to reveal the hidden bug. */
        Orrery__Lab *visible = task_for_learner(t->options.lab);
        story_keep_lab(session_timeline(t->session), visible);
        orrery__lab__free_unpacked(visible, NULL);
    }
}

struct task_trial *task_trial_new(const struct task_trial_options *options)
{
    struct task_trial *t = must_alloc(1, sizeof *t);
    t->options = *options;
    t->runs_left = options->lab->task->runs ? options->lab->task->runs : 1;
    t->done = !lab_groups_make(&t->groups, options->lab, &(struct lab_wish){0}, t->error,
                               sizeof t->error);
    if (!t->done)
        begin_run(t);
    return t;
}

void task_trial_free(struct task_trial *t)
{
    end_run(t);
    lab_groups_free(&t->groups);
    free(t);
}

static void submit_diagnosis(struct task_trial *t)
{
    const struct task_trial_options *o = &t->options;
    const char *cause = o->replay                        ? o->replay->cause
                        : o->script && *o->script->cause ? o->script->cause
                        : o->script                      ? o->lab->task->answer
                                                         : "";
    char why[200];
    (void)task_run_diagnose(t->run, cause, why, sizeof why);
}

/* Replays the attempt's next command if it is due, and otherwise advances the simulation. Returns
 * false if neither is possible. A rejected command is skipped, because it was also rejected in the
 * original attempt. */
bool task_replay_step(struct session *s, const Orrery__TaskAttempt *attempt, size_t *given)
{
    const Orrery__TimedCommand *next = *given < attempt->n_commands && *given < TASK_COMMANDS_MAX
                                           ? attempt->commands[*given]
                                           : NULL;
    char why[200];
    uint64_t seq, now_ns = cluster_now(session_cluster(s));
    if (next && next->at_ns <= now_ns) {
        (void)session_act(s, next->line, NULL, &seq, why, sizeof why);
        ++*given;
        return true;
    }
    session_advance(s, next ? next->at_ns : attempt->end_ns);
    return cluster_now(session_cluster(s)) > now_ns;
}

static bool advance_run(struct task_trial *t)
{
    uint64_t now_ns = cluster_now(session_cluster(t->session));
    if (timeline_newest(session_timeline(t->session)) > SHARED_EVENTS_MAX)
        return false;
    if (t->options.replay && !task_is(t->options.lab, "tune"))
        return task_replay_step(t->session, t->options.replay, &t->replayed);
    session_advance(t->session, UINT64_MAX);
    bool idle = t->run && t->run->idle_ns && now_ns > t->run->idle_ns + aftermath_ns;
    return !idle && cluster_now(session_cluster(t->session)) > now_ns;
}

bool task_trial_advance(struct task_trial *t)
{
    if (t->done)
        return false;
    bool advanced = advance_run(t) && !t->done;
    if (t->run && t->run->reproduced)
        submit_diagnosis(t);
    if (advanced && !(t->run && (task_run_is_over(t->run) || t->run->reproduced)))
        return true;
    if (task_trial_passed(t) && t->runs_left > 0)
        begin_run(t);
    else
        t->done = true;
    return !t->done;
}

void task_trial_finish(struct task_trial *t)
{
    while (task_trial_advance(t)) {
    }
}

const char *task_trial_error(const struct task_trial *t)
{
    return !t->run ? t->error : t->run->broken ? t->run->message : NULL;
}

const struct task_run *task_trial_run(const struct task_trial *t)
{
    return t->run;
}

struct session *task_trial_session(const struct task_trial *t)
{
    return t->session;
}

bool task_trial_passed(const struct task_trial *t)
{
    return t->run && t->run->attempt->passed;
}
