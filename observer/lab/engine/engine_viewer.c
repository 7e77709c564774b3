/* What the viewer wants: to another beat, to stop, to answer. */
#include "lab/engine/engine_internal.h"

#include <stdio.h>

static bool failed_answer(const struct lab_engine *e)
{
    return e->step == WALK_ANSWERED &&
           e->exercises[e->exercise].said->state == ORRERY__ANSWER_STATE__ANSWER_FAILED;
}

/* Past what went wrong, or (to the same beat) once more at it: an answer stands as it was given. */
static void free_from(struct lab_engine *e, uint32_t beat)
{
    const Orrery__ExerciseState *answer = e->exercises[e->exercise].said;
    if (beat - 1 != e->beat)
        engine_go_on(e);
    else if (failed_answer(e))
        engine_lock(e, answer->mine, answer->mine_number);
    else
        engine_begin(e, WALK_BEAT);
}

/* What the ending offers. */
static bool take_offer(struct lab_engine *e)
{
    if (e->step != WALK_SETTLE || e->beat >= e->lab->n_beats)
        return false;
    e->beat = e->lab->n_beats;
    e->paused = false;
    engine_begin(e, WALK_BEAT);
    e->dirty = true;
    return true;
}

static bool go(struct lab_engine *e, uint32_t beat, char *why, size_t why_size)
{
    if (beat == e->lab->n_beats + 1 && lab_beat(e->lab, e->lab->n_beats) && take_offer(e))
        return true;
    if (beat < 1 || beat > e->lab->n_beats + 1) { /* The ending follows the last step. */
        snprintf(why, why_size, "there is no step %u: the steps are numbered 1 to %zu", beat,
                 e->lab->n_beats);
        return false;
    }
    bool stuck = (e->step == WALK_STUCK || failed_answer(e)) && beat - 1 >= e->beat;
    e->review = 0;
    if (beat - 1 < e->beat || (beat - 1 == e->beat && e->step > WALK_BEAT && !stuck)) {
        e->review = beat;
    } else {
        e->rush_to = beat - 1;
        e->paused = false; /* Who goes on wants to see it go on. */
    }
    if (stuck)
        free_from(e, beat);
    if (!e->review && e->step == WALK_ASK && e->rush_to > e->beat) { /* Left unanswered. */
        e->exercises[e->exercise].said->state = ORRERY__ANSWER_STATE__ANSWER_NOT_YET;
        e->exercises[e->exercise].passed = true;
        engine_begin(e, WALK_PASSED);
    }
    e->dirty = true;
    return true;
}

/* What was shown of a beat, or was measured behind it, is left: the next one comes. Of another
 * beat, and where nothing is to be seen yet, it is nothing. */
static void seen(struct lab_engine *e, uint32_t beat)
{
    bool done = e->step == WALK_STUCK || e->step == WALK_ANSWERED ||
                (e->step == WALK_BEAT && e->beats[e->beat]->done);
    if (e->review || beat != e->beat + 1 || !done)
        return;
    e->paused = false;
    if (hands_on_is_active(e))
        e->hands_on.leaving = e->dirty = true;
    else
        engine_go_on(e);
}

static bool answer(struct lab_engine *e, const Orrery__Answer *a, char *why, size_t why_size)
{
    if (e->step != WALK_ASK || a->exercise != e->exercise) {
        snprintf(why, why_size, "this question is not open at the moment");
        return false;
    }
    const Orrery__Exercise *x = e->lab->exercises[e->exercise];
    if (x->n_choices && (a->choice < 0 || (size_t)a->choice >= x->n_choices)) {
        snprintf(why, why_size, "there is no such choice: the choices are numbered 0 to %zu",
                 x->n_choices - 1);
        return false;
    }
    if (x->number && !(a->number >= x->number->min && a->number <= x->number->max)) {
        snprintf(why, why_size, "the number must be between %g and %g", x->number->min,
                 x->number->max);
        return false;
    }
    engine_lock(e, x->n_choices ? a->choice : -1, a->number);
    return true;
}

bool lab_engine_do(struct lab_engine *e, const Orrery__LabDo *what, char *why, size_t why_size)
{
    e->idle_ns = 0;
    if (e->sandbox)
        return sandbox_request(e, what, why, why_size);
    switch (what->verb_case) {
    case ORRERY__LAB_DO__VERB_GO:
        return go(e, what->go, why, why_size);
    case ORRERY__LAB_DO__VERB_PAUSE:
        e->paused = what->pause;
        e->review = what->pause ? e->review : 0;
        if (!what->pause && (e->step == WALK_STUCK || failed_answer(e)))
            engine_go_on(e);
        e->dirty = true;
        return true;
    case ORRERY__LAB_DO__VERB_LEAD:
        e->led = what->lead;
        if (!e->led) /* Nobody is left to make another attempt. */
            e->hands_on.by_reader = false;
        return true;
    case ORRERY__LAB_DO__VERB_INSTEAD:
        if (e->left)
            engine_instead(e);
        return true;
    case ORRERY__LAB_DO__VERB_SEEN:
        seen(e, what->seen);
        return true;
    case ORRERY__LAB_DO__VERB_ANSWER:
        return answer(e, what->answer, why, why_size);
    case ORRERY__LAB_DO__VERB_ATTEMPT:
        return hands_on_request(e, what->attempt, why, why_size);
    case ORRERY__LAB_DO__VERB_SHOW_ME:
        return hands_on_request(e, NULL, why, why_size);
    default:
        snprintf(why, why_size, "the lab cannot do that at this point");
        return false;
    }
}
