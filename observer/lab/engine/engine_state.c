/* Where a run stands, as its message says it. */
#include "lab/engine/engine_internal.h"

#include "base/must.h"
#include "lab/engine/shot.h"
#include "lab/file/message.h"
#include "lab/text/event_labels.h"

#include <stdio.h>
#include <string.h>

static void put_events(uint64_t **into, size_t *n, const uint64_t *events, size_t n_events)
{
    *into = must_alloc(n_events, sizeof **into);
    memcpy(*into, events, n_events * sizeof *events);
    *n = n_events;
}

static Orrery__BeatPhase phase_of(struct lab_engine *e)
{
    bool wrong = e->outcome == LAB_FAILED || e->outcome == LAB_REFUTED || e->step == WALK_STUCK;
    if (wrong && !e->review)
        return ORRERY__BEAT_PHASE__BEAT_FAILED;
    if (e->step == WALK_SETTLE || e->step == WALK_OVER)
        return e->review ? ORRERY__BEAT_PHASE__BEAT_PAUSED : ORRERY__BEAT_PHASE__BEAT_ENDED;
    if (e->paused || e->review)
        return ORRERY__BEAT_PHASE__BEAT_PAUSED;
    if (e->step == WALK_ASK)
        return ORRERY__BEAT_PHASE__BEAT_ASKING;
    if (e->step == WALK_ANSWERED)
        return ORRERY__BEAT_PHASE__BEAT_READING;
    if (hands_on_is_active(e))
        return hands_on_phase(e);
    if (!e->acted)
        return ORRERY__BEAT_PHASE__BEAT_PLAYING;
    return expected_events_done(engine_clues(e)) ? ORRERY__BEAT_PHASE__BEAT_READING
                                                 : ORRERY__BEAT_PHASE__BEAT_WAITING;
}

/* In words; a headless run has the pattern itself in its sentence, should it fail. */
static void put_waiting(struct lab_engine *e, Orrery__LabState *s)
{
    uint32_t seen;
    const struct expected_events *c = engine_clues(e);
    const Orrery__Clue *clue = c->on ? expected_events_pending(c, &seen) : NULL;
    bool waits = s->phase == ORRERY__BEAT_PHASE__BEAT_WAITING || e->step == WALK_STUCK ||
                 e->step == WALK_ANSWERED;
    if (!waits || !clue)
        return;
    struct buf text = {0}, pattern = {0};
    char why[200];
    bool filled = bindings_fill(&e->bindings, clue->event, &pattern, why, sizeof why);
    pattern_describe(filled ? (const char *)pattern.base : clue->event, &text);
    if (clue->count > 1)
        buf_printf(&text, " (%u of %u)", seen, clue->count);
    buf_append(&text, bytes_of("", 1));
    s->waiting = must_copy((const char *)text.base);
    buf_free(&text);
    buf_free(&pattern);
}

static Orrery__Part *plain_part(const char *text)
{
    Orrery__Part *p = must_alloc(1, sizeof *p);
    orrery__part__init(p);
    p->text = must_copy(text);
    return p;
}

static Orrery__ExerciseState *exercise_state(struct lab_engine *e, size_t i)
{
    const struct exercise_run *run = &e->exercises[i];
    Orrery__ExerciseState *s = message_copy(&run->said->base);
    if (run->said->state == ORRERY__ANSWER_STATE__ANSWER_MEASURED) {
        put_events(&s->events, &s->n_events, run->value.events, run->value.n_events);
    } else if (run->said->state == ORRERY__ANSWER_STATE__ANSWER_FAILED) {
        s->text = must_alloc(1, sizeof *s->text);
        s->text[s->n_text++] = plain_part(run->failed);
    }
    return s;
}

static Orrery__CheckState *invariant_state(const struct lab_engine *e, size_t i)
{
    const struct check_run *run = &e->checks[i];
    Orrery__CheckState *s = must_alloc(1, sizeof *s);
    orrery__check_state__init(s);
    struct buf text = {0};
    buf_printf(&text, "%s%s%s%c", e->lab->invariants[i]->text,
               run->has_exception ? ". Exception: " : "", run->has_exception ? run->sentence : "",
               0);
    s->text = (char *)text.base;
    s->result = run->result;
    s->only_excused = run->has_exception && run->result == ORRERY__CHECK_RESULT__CHECK_OPEN;
    s->sentence = must_copy(run->has_exception ? "" : run->sentence);
    put_events(&s->events, &s->n_events, run->events, run->n_events);
    return s;
}

static Orrery__CheckState *goal_state(const struct lab_engine *e, size_t i)
{
    const struct expected_events *c = &e->goals[i];
    Orrery__CheckState *s = must_alloc(1, sizeof *s);
    orrery__check_state__init(s);
    s->goal = true;
    s->text = must_copy(e->lab->goals[i]->ask);
    s->sentence = must_copy(e->goal_met[i] ? "" : e->lab->goals[i]->hint);
    if (e->goal_met[i]) {
        s->result = ORRERY__CHECK_RESULT__CHECK_PROVEN;
        put_events(&s->events, &s->n_events, c->events, c->n);
    }
    return s;
}

static void put_lists(struct lab_engine *e, Orrery__LabState *s)
{
    const Orrery__Lab *lab = e->lab;
    s->n_exercises = lab->n_exercises;
    s->exercises = must_alloc(lab->n_exercises, sizeof(Orrery__ExerciseState *));
    for (size_t i = 0; i < lab->n_exercises; i++)
        s->exercises[i] = exercise_state(e, i);
    s->n_checks = lab->n_invariants + lab->n_goals;
    s->checks = must_alloc(s->n_checks, sizeof(Orrery__CheckState *));
    for (size_t i = 0; i < lab->n_invariants; i++)
        s->checks[i] = invariant_state(e, i);
    for (size_t i = 0; i < lab->n_goals; i++)
        s->checks[lab->n_invariants + i] = goal_state(e, i);
    /* What is offered, once it was taken. */
    s->n_beats = lab->n_beats + (e->beat == lab->n_beats && !e->sandbox);
    s->beats = must_alloc(s->n_beats, sizeof(Orrery__BeatState *));
    for (size_t i = 0; i < s->n_beats; i++)
        s->beats[i] = message_copy(&e->beats[i]->base);
    s->n_flaws = e->options.n_flaws;
    s->flaws = must_alloc(s->n_flaws, sizeof(char *));
    for (size_t i = 0; i < s->n_flaws; i++)
        s->flaws[i] = must_copy(e->options.flaws[i]);
}

void state_build(struct lab_engine *e)
{
    Orrery__LabState *s = must_alloc(1, sizeof *s);
    orrery__lab_state__init(s);
    size_t beat = e->review ? e->review - 1 : e->beat;
    s->lab = must_copy(e->lab->name);
    s->beat = e->lab->n_beats ? (uint32_t)beat + 1 : 0;
    s->phase = phase_of(e);
    s->headless = e->options.headless;
    s->sandbox = sandbox_copy_state(e->sandbox);
    s->yours = e->left;
    const struct binding *summary =
        e->lab->ending ? bindings_find(&e->bindings, e->lab->ending->at) : NULL;
    s->summary_ns = summary ? (double)summary->mono_ns : 0;
    if (e->lab->n_beats && e->beats[beat]->shown)
        shot_text(e->beats[beat]->shown, &s->caption, &s->n_caption);
    put_waiting(e, s);
    if (s->phase == ORRERY__BEAT_PHASE__BEAT_FAILED)
        s->failed = must_copy(e->sentence);
    put_lists(e, s);
    if (e->state)
        orrery__lab_state__free_unpacked(e->state, NULL);
    e->state = s;
}
