#include "lab/tasks/task_play.h"

#include "base/must.h"
#include "base/now.h"
#include "lab/file/message.h"
#include "lab/tasks/task_trial.h"
#include "session/shared.h"

#include <stdio.h>
#include <stdlib.h>

/* Background tests run for `slice_ns` at a time and then yield for `pause_ns`, so that the page
 * stays responsive. */
static const uint64_t slice_ns = 20000000, pause_ns = 4000000;

struct task_play {
    struct task_play_options options;
    struct session *session;
    uint32_t hints;
    Orrery__Lab *shown;
    struct task_run *run;
    /* The background runs that test the learner's settings, or NULL if the task is not about tuning
     * settings. */
    struct task_trial *tests;
    bool tested;
    uint64_t next_slice_ns;
    uint64_t reported_turn, reported_ns;
    bool success_noted;
    bool hurries; /* Show me has sped up the run. */
    Orrery__LabState *state;
};

struct task_play *task_play_new(const struct task_play_options *options, struct session *s)
{
    struct task_play *p = must_alloc(1, sizeof *p);
    size_t hints = options->lab->task->n_hints;
    p->options = *options;
    p->hints = options->learner.hints < hints ? options->learner.hints : (uint32_t)hints;
    p->session = s;
    p->shown = task_for_learner(options->lab);
    p->run = task_run_new(options->lab, s,
                          options->learner.show_me ? options->lab->task->solution : NULL);
    p->run->attempt->ruled_out = options->learner.ruled_out;
    p->run->attempt->wrong_diagnoses = (uint32_t)__builtin_popcount(options->learner.ruled_out);
    p->reported_turn = UINT64_MAX;
    /* The attempt gives the tests the same edition as the run on screen. */
    if (task_is(options->lab, "tune"))
        p->tests = task_trial_new(
            &(struct task_trial_options){.lab = options->lab, .replay = p->run->attempt});
    return p;
}

void task_play_free(struct task_play *p)
{
    if (!p)
        return;
    if (p->tests)
        task_trial_free(p->tests);
    task_run_free(p->run);
    orrery__lab__free_unpacked(p->shown, NULL);
    orrery__lab_state__free_unpacked(p->state, NULL);
    free(p);
}

const Orrery__Lab *task_play_visible_lab(const struct task_play *p)
{
    return p->shown;
}

/* --- the state --- */

static void clear_evidence(Orrery__TaskState *state)
{
    state->failing_event = 0;
    for (size_t i = 0; i < state->n_conditions; i++)
        state->conditions[i]->n_events = 0;
}

/* Returns the result of the background tests. The result links to events only if the run on screen
 * used the same workload and seed, because event numbers would otherwise differ. */
static Orrery__TaskState *build_test_result_state(const struct task_play *p)
{
    const struct task_run *decided = p->tested ? task_trial_run(p->tests) : NULL;
    Orrery__TaskState *state = task_run_state(decided ? decided : p->run);
    if (!decided) {
        state->phase =
            p->tested ? ORRERY__TASK_PHASE__TASK_FAILED : ORRERY__TASK_PHASE__TASK_TESTING;
        message_set_text(&state->message, p->tested ? task_trial_error(p->tests) : "");
        message_set_text(&state->lesson, "");
        return state;
    }
    uint64_t seed = session_seed(task_trial_session(p->tests));
    bool on_display = seed == session_seed(p->session);
    clear_evidence(state);
    state->failed_seed = on_display || decided->attempt->passed ? 0 : seed;
    if (on_display && p->run->phase == decided->phase) {
        orrery__task_state__free_unpacked(state, NULL);
        return task_run_state(p->run);
    }
    return state;
}

static Orrery__LabState *rebuild_state(struct task_play *p)
{
    const Orrery__Task *task = p->options.lab->task;
    orrery__lab_state__free_unpacked(p->state, NULL);
    p->state = must_alloc(1, sizeof *p->state);
    orrery__lab_state__init(p->state);
    p->state->lab = must_copy(p->options.lab->name);
    Orrery__TaskState *state = p->state->task =
        p->tests ? build_test_result_state(p) : task_run_state(p->run);
    state->show_me = p->options.learner.show_me;
    if (state->show_me)
        return p->state;
    state->hints = must_alloc(p->hints, sizeof(char *));
    for (; state->n_hints < p->hints; state->n_hints++)
        state->hints[state->n_hints] = must_copy(task->hints[state->n_hints]);
    state->hints_left = (uint32_t)task->n_hints - p->hints;
    return p->state;
}

const Orrery__LabState *task_play_state(struct task_play *p)
{
    Orrery__LabState *state = rebuild_state(p);
    Orrery__TaskAttempt attempt = *p->run->attempt;
    attempt.student = p->options.learner.student;
    attempt.end_ns = attempt.end_ns ? attempt.end_ns : p->reported_ns;
    state->task->attempt = message_copy(&attempt.base);
    return state;
}

/* --- the notebook --- */

/* Saves the attempt. Its commands are stored only if it passed, because failures are never
 * replayed. */
static void record_in_notebook(struct task_play *p, bool passed)
{
    Orrery__NotebookEntry entry = ORRERY__NOTEBOOK_ENTRY__INIT;
    Orrery__TaskAttempt attempt = *p->run->attempt;
    attempt.student = p->options.learner.student;
    attempt.hints = p->hints;
    attempt.passed = passed;
    attempt.n_commands = passed ? attempt.n_commands : 0;
    entry.lab = p->options.lab->name;
    entry.ask = p->options.lab->title;
    entry.met = passed;
    entry.wall_ns = now_wall();
    entry.run = (char *)(uintptr_t)session_name(p->session);
    entry.recording = (char *)(uintptr_t)session_recording(p->session);
    entry.attempt = &attempt;
    p->options.noted(p->options.ctx, &entry);
}

static void publish_state(struct task_play *p)
{
    bool passed = p->tests ? p->tested && task_trial_passed(p->tests) : p->run->attempt->passed;
    if (passed && !p->success_noted && !p->options.learner.show_me)
        record_in_notebook(p, true);
    p->success_noted = passed;
    p->reported_turn = p->run->turn;
    p->reported_ns = cluster_now(session_cluster(p->session));
    p->options.changed(p->options.ctx, rebuild_state(p));
}

static bool advance_background_tests(struct task_play *p)
{
    if (!p->tests || p->tested || now_awake() < p->next_slice_ns)
        return false;
    for (uint64_t until = now_awake() + slice_ns; !p->tested && now_awake() < until;)
        p->tested = !task_trial_advance(p->tests);
    p->next_slice_ns = now_awake() + pause_ns;
    return p->tested;
}

/* Some solutions wait for a minute, so Show me speeds through the middle of a long wait. */
static void hurry_through_wait(struct task_play *p)
{
    enum { WATCHED_MS = 2500 }; /* At each end of the wait. */
    const struct task_steps *steps = &p->run->steps;
    struct cluster *c = session_cluster(p->session);
    uint64_t waited_ms = (cluster_now(c) - steps->began_ns) / 1000000;
    bool hurries = p->run->phase == ORRERY__TASK_PHASE__TASK_OPEN && !p->run->reproduced &&
                   steps->begun && waited_ms > WATCHED_MS &&
                   waited_ms + WATCHED_MS < steps->all[steps->at]->wait_ms;
    char why[200];
    if (hurries == p->hurries || !(c->ops->pace(c) > 0))
        return;
    p->hurries = hurries;
    (void)session_act_automatically(p->session, hurries ? "pace 20" : "pace 1", why, sizeof why);
}

void task_play_tick(struct task_play *p)
{
    task_run_tick(p->run);
    if (p->options.learner.show_me)
        hurry_through_wait(p);
    if (advance_background_tests(p) || p->run->turn != p->reported_turn)
        publish_state(p);
}

void task_play_catch_up(struct task_play *p)
{
    const struct task_learner *learner = &p->options.learner;
    Orrery__TaskAttempt whole_test = ORRERY__TASK_ATTEMPT__INIT;
    whole_test.end_ns = UINT64_MAX;
    const Orrery__TaskAttempt *attempt = !p->tests         ? learner->resumed
                                         : learner->review ? &whole_test
                                                           : NULL;
    if (!attempt)
        return;
    char why[200];
    size_t given = 0;
    uint64_t seq;
    task_play_tick(p);
    while (!task_run_is_over(p->run) && !p->run->reproduced &&
           timeline_newest(session_timeline(p->session)) <= SHARED_EVENTS_MAX &&
           task_replay_step(p->session, attempt, &given)) {
    }
    if (learner->review) {
        (void)task_run_diagnose(p->run, attempt->cause, why, sizeof why);
        (void)session_act(p->session, "pace 0", NULL, &seq, why, sizeof why);
    }
}

bool task_play_handle_action(struct task_play *p, const Orrery__LabDo *verb, char *why,
                             size_t why_size)
{
    const Orrery__Task *task = p->options.lab->task;
    if (p->options.learner.show_me) {
        (void)snprintf(why, why_size, "Show me is playing this exercise: start your own attempt");
        return false;
    }
    if (verb->verb_case == ORRERY__LAB_DO__VERB_DIAGNOSE) {
        const char *cause =
            verb->diagnose < task->n_causes ? task->causes[verb->diagnose]->name : "";
        if (!task_run_diagnose(p->run, cause, why, why_size))
            return false;
    } else if (verb->verb_case != ORRERY__LAB_DO__VERB_HINT) {
        (void)snprintf(why, why_size, "this exercise has no steps or questions");
        return false;
    } else if (p->hints == task->n_hints) {
        (void)snprintf(why, why_size, "there are no more hints");
        return false;
    } else {
        p->hints++;
    }
    if (!p->success_noted && (p->tests || !p->run->attempt->passed))
        record_in_notebook(p, false);
    publish_state(p);
    return true;
}
