#include "lab/tasks/design_play.h"

#include "base/crc32c.h"
#include "base/now.h"
#include "lab/catalog/design_file.h"
#include "lab/catalog/design_progress.h"
#include "lab/catalog/labs.h"
#include "lab/file/message.h"
#include "lab/tasks/design_state.h"
#include "storage/unsaved.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct play {
    const Orrery__DesignAsk *ask;
    const char *notebook_path; /* Empty in a review. */
    Orrery__Notebook *notebook;
    const char *student;
    struct design_progress progress;
    struct labs labs;
    struct lab_file file;
    uint32_t situation;
    const Orrery__TaskAttempt *replay; /* The attempt of a hand-in, or NULL. */
    char why[1600];
};

static bool refuse(struct play *p, const char *why)
{
    (void)snprintf(p->why, sizeof p->why, "%s", why);
    return false;
}

/* The settings may belong to the file that this replaces. */
static bool load(struct play *p, char *const *settings, size_t n)
{
    const struct task_selection selection = {.variant = p->situation,
                                             .settings = (const char *const *)settings,
                                             .n_settings = n,
                                             .replay = p->replay};
    struct lab_file previous = p->file;
    bool loaded = task_load(&p->labs, p->ask->task, &selection, &p->file, p->why, sizeof p->why);
    lab_file_free(&previous);
    if (!loaded)
        return false;
    if (!p->file.lab->task->design)
        return refuse(p, "this exercise has no situations to design for");
    p->situation = design_situation_of(p->file.lab->task->design, p->situation);
    return true;
}

static bool is_test_here(const struct play *p, const Orrery__NotebookEntry *entry)
{
    return design_is_work_on(entry, p->ask->task) && entry->attempt->n_settings &&
           entry->attempt->design->situation == p->situation && student_owns(p->student, entry);
}

static const Orrery__TaskAttempt *find_latest_test(const struct play *p)
{
    for (size_t i = p->notebook->n_attempts; i-- > 0;)
        if (is_test_here(p, p->notebook->attempts[i]))
            return p->notebook->attempts[i]->attempt;
    return p->replay;
}

static uint32_t find_next(const struct play *p, bool only_unseen)
{
    uint32_t offset = crc32c(0, (const uint8_t *)p->student, strlen(p->student));
    return design_next_situation(&p->progress, p->file.lab->task->design, p->situation, offset,
                                 only_unseen);
}

static bool hides_solution(const struct play *p)
{
    const struct situation_progress *here = &p->progress.situations[p->situation];
    return !p->ask->review && !here->solved && !here->forfeited &&
           !design_can_forfeit(&p->progress, p->file.lab->task->design, p->situation);
}

static bool is_allowed(struct play *p)
{
    const struct situation_progress *here = &p->progress.situations[p->situation];
    switch (p->ask->action) {
    case DESIGN_ACTION(HINT):
        if (here->checking)
            return refuse(p, "There are no hints while you check yourself.");
        return !find_latest_test(p) || !find_latest_test(p)->passed ||
               refuse(p, "Your latest design meets every requirement, so you need no hint.");
    case DESIGN_ACTION(REVEAL):
        return !hides_solution(p) ||
               refuse(p, "You need this situation to finish, so its solution stays hidden. Test a "
                         "design and ask for a hint.");
    case DESIGN_ACTION(CHECK):
        if (!design_is_complete(&p->progress))
            return refuse(p, "Solve two situations before you check yourself.");
        return find_next(p, true) || refuse(p, "You have already seen every situation.");
    default:
        return true;
    }
}

/* Loads the situation and the settings that the action calls for. */
static bool load_for_action(struct play *p, bool *tests)
{
    Orrery__DesignAsk__Action action = p->ask->action;
    *tests = true;
    if (action == DESIGN_ACTION(PREVIEW) || action == DESIGN_ACTION(TEST)) {
        if (!load(p, p->ask->settings, p->ask->n_settings))
            return false;
        /* Once a situation has been tested, a preview shows the result too. */
        *tests = action == DESIGN_ACTION(TEST) || find_latest_test(p) ||
                 p->progress.situations[p->situation].forfeited;
        return true;
    }
    if (!load(p, NULL, 0) || !is_allowed(p))
        return false;
    const Orrery__TaskScript *solution = p->file.lab->task->solution;
    if (action == DESIGN_ACTION(REVEAL))
        return load(p, solution->settings, solution->n_settings);
    if (action == DESIGN_ACTION(NEXT) || action == DESIGN_ACTION(CHECK))
        p->situation = find_next(p, action == DESIGN_ACTION(CHECK));
    /* If the teacher has changed the dials since the latest test, the learner starts afresh. */
    const Orrery__TaskAttempt *latest = find_latest_test(p);
    *tests = latest && load(p, latest->settings, latest->n_settings);
    return *tests || load(p, NULL, 0);
}

/* A new action must sort last, even if earlier ones came from a computer whose clock is ahead. */
static int64_t next_timestamp(const struct play *p)
{
    int64_t ns = now_wall();
    for (size_t i = 0; i < p->notebook->n_attempts; i++) {
        const Orrery__NotebookEntry *entry = p->notebook->attempts[i];
        if (design_is_work_on(entry, p->ask->task) && entry->wall_ns >= ns)
            ns = entry->wall_ns + (entry->wall_ns < INT64_MAX);
    }
    return ns;
}

static void record_action(struct play *p, Orrery__DesignState *state)
{
    const Orrery__Lab *lab = p->file.lab;
    Orrery__DesignAsk__Action action = p->ask->action;
    Orrery__NotebookEntry entry = ORRERY__NOTEBOOK_ENTRY__INIT;
    Orrery__TaskAttempt attempt = ORRERY__TASK_ATTEMPT__INIT;
    Orrery__DesignWork work = ORRERY__DESIGN_WORK__INIT;
    char *summary = design_summarize_settings(lab->task);
    if (action == DESIGN_ACTION(TEST) || action == DESIGN_ACTION(PREVIEW)) {
        attempt = *state->result->attempt;
        entry.mine = summary;
        entry.measured = state->headline;
        entry.met = attempt.passed;
    }
    if (attempt.passed)
        work.answer = lab->task->design->situations[p->situation - 1]->answer;
    work.situation = p->situation;
    work.revealed = action == DESIGN_ACTION(REVEAL);
    work.check = action == DESIGN_ACTION(CHECK);
    attempt.design = &work;
    attempt.student = (char *)(uintptr_t)p->student;
    attempt.hints = p->progress.hints + (action == DESIGN_ACTION(HINT));
    entry.attempt = &attempt;
    entry.lab = lab->name;
    entry.ask = lab->title;
    entry.wall_ns = next_timestamp(p);
    if (*p->notebook_path && !student_record(p->notebook_path, &entry, p->why, sizeof p->why))
        state->why_unsaved = must_copy(p->why);
    notebook_keep_copy(p->notebook, &entry);
    p->progress = design_progress_read(p->notebook, lab->name, p->student);
    free(summary);
}

static void add_progress(const struct play *p, Orrery__DesignState *state)
{
    const Orrery__Design *design = p->file.lab->task->design;
    const struct situation_progress *here = &p->progress.situations[p->situation];
    Orrery__DesignProgress *progress = state->progress = must_alloc(1, sizeof *progress);
    orrery__design_progress__init(progress);
    progress->answers = p->progress.n_answers;
    progress->complete = design_is_complete(&p->progress);
    progress->can_check = progress->complete && find_next(p, true);
    progress->solved = here->solved && !p->ask->review;
    progress->forfeited = here->forfeited && !p->ask->review;
    progress->checking = here->checking;
    progress->first_try = here->first_try;
    progress->hides_solution = hides_solution(p);
    for (size_t i = 0; i < p->notebook->n_attempts; i++)
        if (is_test_here(p, p->notebook->attempts[i]))
            MESSAGE_APPEND(progress, tests, message_copy(&p->notebook->attempts[i]->base));
    for (size_t i = 0; (here->solved || here->forfeited) && i < design->n_worked_solution; i++)
        MESSAGE_APPEND(state, worked_solution, must_copy(design->worked_solution[i]->say));
}

/* A preview earns no credit, because the learner may be on the way to different settings. */
static bool is_recorded(const struct play *p, const Orrery__DesignState *state)
{
    const struct situation_progress *here = &p->progress.situations[p->situation];
    if (p->ask->action != DESIGN_ACTION(PREVIEW))
        return p->ask->action != DESIGN_ACTION(OPEN);
    return state->tested && (!state->result->attempt->passed || here->solved || here->forfeited);
}

/* Before the first test, the hint is about the requirement that the starting settings miss. */
static void add_first_hint(struct play *p, const struct task_trial_options *options,
                           Orrery__DesignState *state)
{
    Orrery__DesignState *tested =
        design_describe(options, p->situation, true, p->ask, p->why, sizeof p->why);
    if (!tested)
        return;
    message_set_text(&state->hint, tested->hint);
    message_set_text(&state->taught_by, tested->taught_by);
    orrery__design_state__free_unpacked(tested, NULL);
}

static Orrery__DesignState *act(struct play *p, const char *recording)
{
    bool tests;
    if (!labs_open(&p->labs, p->why, sizeof p->why) || !load_for_action(p, &tests))
        return NULL;
    const struct task_trial_options options = {
        .lab = p->file.lab, .replay = p->replay, .recording = tests ? recording : NULL};
    Orrery__DesignState *state =
        design_describe(&options, p->situation, tests, p->ask, p->why, sizeof p->why);
    if (!state)
        return NULL;
    if (p->ask->action != DESIGN_ACTION(HINT))
        message_set_text(&state->hint, "");
    else if (!tests)
        add_first_hint(p, &options, state);
    if (is_recorded(p, state))
        record_action(p, state);
    add_progress(p, state);
    return state;
}

Orrery__DesignState *design_play(const char *notebook_path, const Orrery__DesignAsk *ask,
                                 const char *recording, char *why, size_t why_size)
{
    struct play *p = must_alloc(1, sizeof *p);
    p->ask = ask;
    p->notebook_path = ask->review ? "" : notebook_path;
    p->notebook = notebook_read(p->notebook_path);
    if (!ask->review)
        unsaved_copy_into(p->notebook);
    p->student = student_of(p->notebook);
    p->progress = design_progress_read(p->notebook, ask->task, p->student);
    p->situation = ask->situation ? ask->situation : p->progress.latest;
    if (ask->review && ask->review->design) {
        p->replay = ask->review;
        p->situation = ask->review->design->situation;
    }
    Orrery__DesignState *state = act(p, recording);
    (void)snprintf(why, why_size, "%s", p->why);
    lab_file_free(&p->file);
    orrery__notebook__free_unpacked(p->notebook, NULL);
    free(p);
    return state;
}
