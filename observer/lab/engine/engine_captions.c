/* Renders the texts of steps, questions and answers with the values from the run. */
#include "lab/engine/engine_internal.h"

#include "base/must.h"
#include "lab/engine/shot.h"
#include "lab/text/comparison.h"

#include <stdlib.h>
#include <string.h>

struct caption caption_context(const struct lab_engine *e)
{
    return (struct caption){
        .bindings = &e->bindings, .timeline = e->options.timeline, .lab = e->lab};
}

static void free_texts(char ***texts, size_t *n)
{
    for (size_t i = 0; i < *n; i++)
        free((*texts)[i]);
    free(*texts);
    *texts = NULL;
    *n = 0;
}

static void clear_question(Orrery__ExerciseState *state)
{
    caption_free(&state->situation, &state->n_situation);
    caption_free(&state->ask, &state->n_ask);
    free_texts(&state->choices, &state->n_choices);
}

bool render_question(struct lab_engine *e, size_t i)
{
    const Orrery__Exercise *x = e->lab->exercises[i];
    Orrery__ExerciseState *state = e->exercises[i].said;
    struct caption c = caption_context(e);
    clear_question(state);
    /* A missing value in the question's introduction is an error only in a headless run. */
    bool whole = caption_write(&c, x->situation, &state->situation, &state->n_situation) ||
                 !e->options.headless;
    whole = caption_write(&c, x->ask, &state->ask, &state->n_ask) && whole;
    state->choices = must_alloc(x->n_choices, sizeof *state->choices);
    for (size_t k = 0; k < x->n_choices && whole; k++) {
        char *choice = caption_plain(&c, x->choices[k]);
        whole = choice != NULL;
        if (whole)
            state->choices[state->n_choices++] = choice;
    }
    if (!whole)
        clear_question(state);
    return whole;
}

bool engine_is_quiet(const Orrery__Beat *beat)
{
    return beat->n_tell == 0 && !*beat->say;
}

void check_claims(struct lab_engine *e, const char *what, Orrery__Sentence *const *tell, size_t n)
{
    struct caption c = caption_context(e);
    for (size_t i = 0; i < n && e->options.headless && e->step != WALK_OVER; i++) {
        if (!comparison_holds(&c, tell[i]->if_) || comparison_holds(&c, tell[i]->check))
            continue;
        char *measured = caption_plain(&c, tell[i]->check);
        engine_over(e, LAB_FAILED, "%s: the caption claims that %.200s, but %.200s is false%s",
                    what, tell[i]->check, measured ? measured : "a value is missing, so this",
                    e->options.reached
                        ? "; a slow disk or a busy machine can change a real run, so try --sim"
                        : "");
        free(measured);
    }
}

const char *render_beat(struct lab_engine *e)
{
    const Orrery__Beat *beat = lab_beat(e->lab, e->beat);
    Orrery__BeatState *state = e->beats[e->beat];
    struct caption c = caption_context(e);
    const char *missing = NULL;
    /* If the step has no commands or expected events, let its captions refer to the whole run,
     * starting at event 1. */
    uint64_t first = beat->n_do_ || beat->n_until || beat->hands_on ? state->first : 1;
    const struct shot_scene scene = {.tell = beat->tell,
                                     .n_tell = beat->n_tell,
                                     .say = beat->say,
                                     .shot = beat->shot,
                                     .clues = e->clues.events,
                                     .n_clues = e->clues.n,
                                     .began_ns = e->began_ns,
                                     .first = first};
    readings_record(&e->readings, beat->readings, beat->n_readings, first, state->last);
    if (!engine_is_quiet(beat) || beat->shot)
        state->shown = shot_make(&c, &scene, &missing);
    if (!caption_write(&c, beat->why, &state->why, &state->n_why))
        missing = beat->why;
    return missing;
}

/* Renders the feedback for every wrong answer, because a viewer of the recording may answer
 * differently. Returns the first text with a missing value, or NULL. */
static const char *render_feedback(const struct caption *c, const Orrery__Exercise *x,
                                   Orrery__ExerciseState *state)
{
    const char *missing = NULL;
    free_texts(&state->wrong, &state->n_wrong);
    state->wrong = must_alloc(x->n_wrong, sizeof *state->wrong);
    while (state->n_wrong < x->n_wrong) {
        const char *text = x->wrong[state->n_wrong];
        char *whole = caption_plain(c, text);
        missing = whole || missing ? missing : text;
        state->wrong[state->n_wrong++] = whole ? whole : must_copy("");
    }
    return missing;
}

const char *render_answer(struct lab_engine *e, size_t i)
{
    const Orrery__Exercise *x = e->lab->exercises[i];
    struct exercise_run *run = &e->exercises[i];
    Orrery__ExerciseState *state = run->said;
    struct caption c = caption_context(e);
    const char *missing = NULL;
    bool did = x->n_do_ || x->n_until;
    struct shot_scene scene = {.tell = x->tell,
                               .n_tell = x->n_tell,
                               .say = *x->because ? x->because : run->value.sentence,
                               .shot = x->shot,
                               .clues = did ? run->clues.events : run->value.events,
                               .n_clues = did ? run->clues.n : run->value.n_events,
                               .began_ns = e->began_ns,
                               .first = did ? state->locked_at + 1 : 1};
    state->shown = shot_make(&c, &scene, &missing);
    if (!caption_write(&c, x->found, &state->found, &state->n_found))
        missing = x->found;
    const char *wrong = render_feedback(&c, x, state);
    missing = missing ? missing : wrong;
    shot_text(state->shown, &state->text, &state->n_text);
    return missing;
}
