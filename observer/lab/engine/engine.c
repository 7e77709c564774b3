#include "lab/engine/engine_internal.h"

#include "base/check.h"
#include "base/hash.h"
#include "base/must.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void engine_over(struct lab_engine *e, enum lab_outcome outcome, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(e->sentence, sizeof e->sentence, format, args);
    va_end(args);
    e->outcome = outcome;
    e->step = WALK_OVER;
    e->dirty = true;
}

static bool flaw_is_on(const struct lab_engine *e, const char *flaw)
{
    for (size_t i = 0; i < e->options.n_flaws; i++)
        if (strcmp(e->options.flaws[i], flaw) == 0)
            return true;
    return false;
}

/* The lab's next flaw that is on, from `i` on; n_flaws: none. */
static size_t next_flaw(const struct lab_engine *e, size_t i)
{
    while (i < e->lab->n_flaws && !flaw_is_on(e, e->lab->flaws[i]->flaw))
        i++;
    return i;
}

void engine_begin(struct lab_engine *e, enum walk_step step)
{
    e->step = step;
    e->acted = e->left = false;
    e->read_ns = 0;
    e->began_ns = engine_now(e);
    e->dirty = true;
    judge_track_step(e);
}

const Orrery__Beat *lab_beat(const Orrery__Lab *lab, size_t i)
{
    const Orrery__Invitation *offered = lab->ending ? lab->ending->try_ : NULL;
    return i < lab->n_beats ? lab->beats[i] : i == lab->n_beats && offered ? offered->beat : NULL;
}

struct lab_engine *lab_engine_new(const struct lab_engine_options *options)
{
    struct lab_engine *e = calloc(1, sizeof *e);
    CHECK(e);
    e->options = *options;
    e->lab = options->lab;
    e->readings = (struct readings){.bindings = &e->bindings, .timeline = options->timeline};
    e->goals = calloc(e->lab->n_goals + 1, sizeof *e->goals);
    e->goal_met = calloc(e->lab->n_goals + 1, sizeof *e->goal_met);
    e->beats = calloc(e->lab->n_beats + 1, sizeof *e->beats);
    e->exercises = calloc(e->lab->n_exercises + 1, sizeof *e->exercises);
    e->checks = calloc(e->lab->n_invariants + 1, sizeof *e->checks);
    CHECK(e->goals && e->goal_met && e->beats && e->exercises && e->checks);
    for (size_t i = 0; i <= e->lab->n_beats; i++) {
        e->beats[i] = must_alloc(1, sizeof *e->beats[i]);
        orrery__beat_state__init(e->beats[i]);
    }
    for (size_t i = 0; i < e->lab->n_exercises; i++) {
        Orrery__ExerciseState *said = must_alloc(1, sizeof *said);
        orrery__exercise_state__init(said);
        said->mine = said->measured = -1;
        e->exercises[i].said = said;
    }
    e->check = check_new();
    engine_begin(e, WALK_BEAT);
    e->flaw = next_flaw(e, 0);
    if (options->headless && e->flaw < e->lab->n_flaws)
        engine_begin(e, WALK_FLAW);
    sandbox_begin(e);
    return e;
}

void lab_engine_free(struct lab_engine *e)
{
    if (!e)
        return;
    expected_events_free(&e->clues);
    for (size_t i = 0; i < e->lab->n_goals; i++)
        expected_events_free(&e->goals[i]);
    for (size_t i = 0; i < e->lab->n_exercises; i++) {
        expected_events_free(&e->exercises[i].clues);
        orrery__exercise_state__free_unpacked(e->exercises[i].said, NULL);
    }
    for (size_t i = 0; i <= e->lab->n_beats; i++)
        orrery__beat_state__free_unpacked(e->beats[i], NULL);
    sandbox_free(e->sandbox);
    readings_free(&e->readings);
    free(e->goals);
    free(e->goal_met);
    free(e->beats);
    free(e->exercises);
    free(e->checks);
    check_free(e->check);
    buf_free(&e->staged);
    if (e->state)
        orrery__lab_state__free_unpacked(e->state, NULL);
    free(e);
}

/* --- entries --- */

struct expected_events *engine_clues(struct lab_engine *e)
{
    bool asked = e->step == WALK_LOCKED || e->step == WALK_PASSED || e->step == WALK_ANSWERED;
    return asked ? &e->exercises[e->exercise].clues : &e->clues;
}

void lab_engine_entry(struct lab_engine *e, const struct entry *entry)
{
    struct timeline *t = e->options.timeline;
    e->told++;
    check_entry(e->check, entry);
    if (e->sandbox)
        sandbox_entry(e, entry);
    /* A sandbox's state does not say which event it is waiting for. */
    e->dirty |= expected_events_match(engine_clues(e), &e->bindings, t, entry) && !e->sandbox;
    for (size_t i = 0; e->goals_open && i < e->lab->n_goals; i++)
        if (!e->goal_met[i] && expected_events_match(&e->goals[i], &e->bindings, t, entry) &&
            expected_events_done(&e->goals[i]))
            e->goal_met[i] = e->dirty = true;
}

/* For clues that may have come before they were asked for. */
static void look_back(struct lab_engine *e)
{
    struct timeline *t = e->options.timeline;
    e->dirty |= expected_events_scan_past(engine_clues(e), &e->bindings, t);
    for (size_t i = 0; e->goals_open && i < e->lab->n_goals; i++)
        if (!e->goal_met[i] && expected_events_scan_past(&e->goals[i], &e->bindings, t) &&
            expected_events_done(&e->goals[i]))
            e->goal_met[i] = e->dirty = true;
}

/* --- time --- */

/* Goals are for the user: what the walk itself does to the cluster counts for none. */
static void open_goals(struct lab_engine *e)
{
    bool open = !e->options.headless && (e->paused || e->step == WALK_SETTLE);
    for (size_t i = 0; open && !e->goals_open && i < e->lab->n_goals; i++)
        if (!e->goal_met[i])
            expected_events_init(&e->goals[i], e->lab->goals[i]->until, e->lab->goals[i]->n_until,
                                 engine_now(e));
    e->goals_open = open;
}

/* Nothing is to happen before the viewer says so. */
static bool idle(const struct lab_engine *e)
{
    bool done = hands_on_is_active(e) ? hands_on_is_idle(e) : e->beats[e->beat]->done != 0;
    return e->led && !e->paused && !e->options.headless &&
           (e->step == WALK_ASK || e->step == WALK_ANSWERED || (e->step == WALK_BEAT && done));
}

static void hold(struct lab_engine *e)
{
    bool still = idle(e) && !e->joined && e->idle_ns >= HOLD_AFTER_MS * LAB_MS;
    if (still == e->held || !e->options.hold)
        return;
    e->held = still;
    e->options.hold(e->options.ctx, still);
}

void lab_engine_tick(struct lab_engine *e, uint64_t wall_ns)
{
    const uint64_t elapsed_ns = wall_ns > e->wall_ns ? wall_ns - e->wall_ns : 0;
    if (e->ticked && !e->paused && !e->review)
        e->read_ns += elapsed_ns;
    e->idle_ns = idle(e) ? e->idle_ns + elapsed_ns : 0;
    hold(e); /* Before the next deed. */
    e->wall_ns = wall_ns;
    e->ticked = true;
    look_back(e);
    while (!e->paused && !e->review && engine_step(e))
        ;
    open_goals(e);
    judge_live(e);
    if (e->dirty && e->options.changed)
        e->options.changed(e->options.ctx, lab_engine_state(e));
}

bool lab_engine_is_led(const struct lab_engine *e)
{
    return e->led;
}

uint64_t lab_engine_stand(const struct lab_engine *e)
{
    const uint64_t parts[] = {
        (uint64_t)e->step, e->beat, e->exercise, e->flaw,   e->tries,
        e->began_ns,       e->acts, e->rush_to,  e->review, e->sandbox_turns,
    };
    const bool flags[] = {
        e->beats[e->beat]->done != 0, e->acted, e->held, e->left, e->joined, e->paused, e->led};
    uint64_t stand = hash_word(hash_word(0, e->hands_on.requests), (uint64_t)e->hands_on.stage);
    stand = hash_word(stand, e->hands_on.leaving);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        stand = hash_word(stand, parts[i]);
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++)
        stand = hash_word(stand, flags[i]);
    return stand;
}

const Orrery__LabState *lab_engine_state(struct lab_engine *e)
{
    if (e->dirty || !e->state)
        state_build(e);
    e->dirty = false;
    return e->state;
}

uint64_t lab_engine_events(const struct lab_engine *e)
{
    return e->told;
}

enum lab_outcome lab_engine_outcome(const struct lab_engine *e)
{
    return e->outcome;
}

const char *lab_engine_sentence(const struct lab_engine *e)
{
    return e->sentence;
}
