/* The steps of a walk. Each says whether it went on. */
#include "lab/engine/engine_internal.h"

#include "cluster/units.h"
#include "lab/engine/shot.h"
#include "registry/wording.h"
#include "timeline/view/view.h"

#include <stdio.h>
#include <string.h>

bool engine_is_hurried(const struct lab_engine *e)
{
    return e->options.headless || e->beat < e->rush_to;
}

static bool read_for(const struct lab_engine *e, uint64_t ms)
{
    return engine_is_hurried(e) || e->read_ns >= ms * LAB_MS;
}

/* What happened was seen. Who leads says so; for others it is a matter of time. */
static bool was_seen(const struct lab_engine *e, uint64_t ms)
{
    return e->led ? engine_is_hurried(e) : read_for(e, ms);
}

/* That its caption has: as its lab says, or three words a second. */
static uint64_t caption_ms(const struct lab_engine *e)
{
    const Orrery__Beat *beat = lab_beat(e->lab, e->beat);
    const Orrery__Shown *shown = e->beats[e->beat]->shown;
    uint64_t ms = shown && beat->n_tell ? shot_count_words(shown) * UINT64_C(1000) / 3 : 0;
    return beat->seconds ? beat->seconds * UINT64_C(1000) : ms;
}

bool engine_caption_was_read(const struct lab_engine *e)
{
    return was_seen(e, caption_ms(e));
}

/* That the title has before anything is done. */
static uint64_t lead_ms(const struct lab_engine *e, const Orrery__Beat *beat)
{
    uint64_t lead = beat->seconds || !e->led ? beat->seconds * UINT64_C(1000) / 4 : TITLE_MS;
    if (beat->n_do_ == 0 || engine_is_quiet(beat))
        return 0;
    return lead < LEAD_MS ? lead : LEAD_MS;
}

static bool late(const struct lab_engine *e, uint32_t within_ms)
{
    uint64_t within = (within_ms ? within_ms : WITHIN_MS) * LAB_MS;
    uint64_t at = engine_now(e);
    return at > e->began_ns && at - e->began_ns > within;
}

/* What went wrong, exactly, for a headless run, which ends; and plainly for a viewer, who can try
 * again or go on. */
struct trouble {
    char exact[500];
    char plain[300];
};

static void trip(struct lab_engine *e, const struct trouble *t)
{
    if (e->options.headless) {
        engine_over(e, LAB_FAILED, "%s", t->exact);
    } else if (hands_on_is_active(e) && e->hands_on.stage == HANDS_ON_TRYING) {
        hands_on_fail_attempt(e, t->plain);
    } else if (e->step == WALK_LOCKED) {
        struct exercise_run *run = &e->exercises[e->exercise];
        run->said->state = ORRERY__ANSWER_STATE__ANSWER_FAILED;
        snprintf(run->failed, sizeof run->failed, "%s", t->plain);
        engine_begin(e, WALK_ANSWERED);
    } else {
        snprintf(e->sentence, sizeof e->sentence, "%s", t->plain);
        e->step = WALK_STUCK;
    }
    e->dirty = true;
}

/* --- commands and clues --- */

bool engine_run_commands(struct lab_engine *e, char *const *lines, size_t n, const char *what)
{
    struct buf line = {0};
    struct trouble t;
    char why[300] = "";
    bool done = true;
    for (size_t i = 0; i < n && done; i++) {
        done = bindings_fill(&e->bindings, lines[i], &line, why, sizeof why) &&
               e->options.act(e->options.ctx, (const char *)line.base, why, sizeof why) == 0;
        if (done) {
            e->acts++;
            continue;
        }
        snprintf(t.exact, sizeof t.exact, "%s: '%.100s' was refused: %s", what, lines[i], why);
        snprintf(t.plain, sizeof t.plain, "The command failed: %.200s. Try again, or continue.",
                 why);
        trip(e, &t);
    }
    buf_free(&line);
    return done;
}

/* What the clues that came ask for. */
static bool act_on_clues(struct lab_engine *e, struct expected_events *c, const char *what)
{
    for (size_t i = 0; i < c->n; i++) {
        if (!c->came[i] || c->acted[i])
            continue;
        c->acted[i] = true;
        if (!engine_run_commands(e, c->all[i]->then, c->all[i]->n_then, what))
            return false;
    }
    return true;
}

void engine_expect(struct lab_engine *e, struct expected_events *clues, Orrery__Clue *const *until,
                   size_t n)
{
    e->acted = true;
    e->dirty = true;
    e->began_ns = engine_now(e);
    expected_events_init(clues, until, n, e->began_ns);
}

/* --- what a viewer's own program may do --- */

/* Who has none yet is asked to take part with one, and later for what only that one can do. */
static bool is_left(const struct lab_engine *e, const Orrery__Yours *yours)
{
    return yours && e->led && e->options.reached && !engine_is_hurried(e) &&
           e->joined == (*yours->instead == 0);
}

/* Its first clue came: it was done. He may take his time, but not for what only his program can do:
 * that could never come. */
static bool is_his_turn(struct lab_engine *e, const struct expected_events *c)
{
    if (e->left && c->came[0]) {
        e->left = false;
        e->joined = e->dirty = true;
    }
    if (e->left && !e->led)
        engine_instead(e); /* He is gone. */
    if (!e->left || e->joined)
        return false;
    e->began_ns = engine_now(e);
    return true;
}

void engine_instead(struct lab_engine *e)
{
    const Orrery__Beat *beat = lab_beat(e->lab, e->beat);
    const Orrery__Exercise *x = e->step == WALK_LOCKED ? e->lab->exercises[e->exercise] : NULL;
    e->left = false;
    e->dirty = true;
    if (x)
        engine_run_commands(e, x->do_, x->n_do_, x->name);
    else
        engine_run_commands(e, beat->do_, beat->n_do_, beat->title);
}

bool engine_read_rejection(const struct lab_engine *e, const struct entry *entry,
                           char why[REJECTION_MAX])
{
    struct timeline *t = e->options.timeline;
    const struct schema_type *type = timeline_trace_type(t, entry);
    const char *kind = type ? strrchr(schema_name(type), '.') : NULL;
    struct buf text = {0};
    const bool found =
        kind && strcmp(kind, ".OrderRefused") == 0 && measure_text(t, entry, "why", &text);
    if (found) {
        const Orrery__Instance *instance = timeline_instance(t, entry);
        text_clean(why, REJECTION_MAX,
                   bytes_str(wording_display_term(instance ? instance->protocol : NULL,
                                                  (const char *)text.base)));
    }
    buf_free(&text);
    return found;
}

/* A node rejects a `do` command in an event, after the observer has accepted the command. */
static void mention_rejection(const struct lab_engine *e, struct trouble *trouble)
{
    struct timeline *t = e->options.timeline;
    struct entry entry;
    char why[REJECTION_MAX];
    for (uint64_t at = timeline_newest(t);
         timeline_get(t, at, &entry) && entry.head.mono_ns >= e->began_ns; at--) {
        if (!engine_read_rejection(e, &entry, why))
            continue;
        const size_t length = strlen(trouble->exact);
        (void)snprintf(trouble->exact + length, sizeof trouble->exact - length,
                       "; n%u rejected a command: %s", entry.node, why);
        (void)snprintf(trouble->plain, sizeof trouble->plain,
                       "A command was rejected: %.200s. Try again, or continue.", why);
        return;
    }
}

/* A step that waited in vain, and for what. */
static void ran_out(struct lab_engine *e, const char *what, const struct expected_events *c)
{
    struct trouble t = {.plain = "This did not happen in time. Try again, or continue."};
    uint32_t seen;
    const Orrery__Clue *clue = expected_events_pending(c, &seen);
    if (*c->why || !clue)
        snprintf(t.exact, sizeof t.exact, "%s: %s", what, c->why);
    else
        snprintf(t.exact, sizeof t.exact, "%s: timed out waiting for '%.200s'%s%.100s", what,
                 clue->event, *clue->unless ? " with no event in between that matches " : "",
                 clue->unless);
    mention_rejection(e, &t);
    trip(e, &t);
}

bool engine_await(struct lab_engine *e, struct expected_events *clues, uint32_t within_ms,
                  const char *what)
{
    if (!act_on_clues(e, clues, what))
        return false;
    if (expected_events_done(clues))
        return true;
    if (*clues->why || late(e, within_ms))
        ran_out(e, what, clues);
    return false;
}

static void name_beat(const struct lab_engine *e, char *into, size_t size)
{
    snprintf(into, size, "step %zu, \"%s\"", e->beat + 1, lab_beat(e->lab, e->beat)->title);
}

void engine_said(struct lab_engine *e, const char *what, const char *missing)
{
    if (missing && e->options.headless)
        engine_over(e, LAB_FAILED, "%s: some names in '%.300s' never got a value", what, missing);
}

/* The next exercise that is to be asked now; n_exercises: none. */
static size_t next_exercise(const struct lab_engine *e)
{
    size_t i = 0;
    while (i < e->lab->n_exercises &&
           (e->exercises[i].said->state != ORRERY__ANSWER_STATE__ANSWER_NOT_YET ||
            e->exercises[i].passed || e->lab->exercises[i]->after_beat != e->beat + 1))
        i++;
    return i;
}

/* Returns the moment to draw beside the next question, or 0 if no event defines one. The cluster
 * keeps running while the reader thinks, so the present may already show the outcome. */
static uint64_t find_premise_ns(struct lab_engine *e, const Orrery__Exercise *x)
{
    const struct binding *named = *x->at ? bindings_find(&e->bindings, x->at) : NULL;
    if (named)
        return named->mono_ns;
    if (hands_on_is_active(e))
        return e->began_ns; /* The cluster was restored at this time. */
    const Orrery__Beat *beat = lab_beat(e->lab, e->beat);
    const Orrery__Shown *shown = e->beats[e->beat]->shown;
    if (e->step == WALK_BEAT && shown && beat->n_do_ == 0 && beat->n_until == 0)
        return (uint64_t)shown->to_ns; /* The step only described earlier events. */
    const struct expected_events *awaited = engine_clues(e);
    uint64_t latest_ns = 0;
    struct entry entry;
    for (size_t i = 0; i < awaited->n; i++)
        if (awaited->came[i] && timeline_get(e->options.timeline, awaited->events[i], &entry) &&
            entry.head.mono_ns > latest_ns)
            latest_ns = entry.head.mono_ns;
    return latest_ns;
}

void engine_go_on(struct lab_engine *e)
{
    Orrery__HandsOnState *hands_on = e->beats[e->beat]->hands_on;
    if (hands_on)
        hands_on->open = hands_on->busy = false;
    size_t next = next_exercise(e);
    if (next < e->lab->n_exercises)
        e->exercises[next].said->premise_ns = (double)find_premise_ns(e, e->lab->exercises[next]);
    e->exercise = next;
    if (e->exercise < e->lab->n_exercises) {
        bool ask =
            (e->options.headless || e->beat >= e->rush_to) && render_question(e, e->exercise);
        struct exercise_run *run = &e->exercises[e->exercise];
        run->said->state = ask ? ORRERY__ANSWER_STATE__ANSWER_OPEN : run->said->state;
        run->passed = !ask;
        engine_begin(e, ask ? WALK_ASK : WALK_PASSED);
        if (!ask)
            engine_said(e, "a question", e->lab->exercises[e->exercise]->ask);
        return;
    }
    if (e->beat + 1 < e->lab->n_beats || (e->options.headless && lab_beat(e->lab, e->beat + 1))) {
        e->beat++;
        engine_begin(e, WALK_BEAT);
    } else {
        engine_begin(e, WALK_SETTLE);
    }
}

static bool beat_step(struct lab_engine *e)
{
    const Orrery__Beat *beat = lab_beat(e->lab, e->beat);
    Orrery__BeatState *run = e->beats[e->beat];
    char name[200];
    name_beat(e, name, sizeof name);
    if (beat->hands_on)
        return hands_on_step(e, name);
    if (!e->acted) {
        if (!run->first)
            run->first = timeline_newest(e->options.timeline) + 1;
        if (!read_for(e, lead_ms(e, beat)))
            return false;
        engine_expect(e, &e->clues, beat->until, beat->n_until);
        e->left = is_left(e, beat->yours);
        return e->left || engine_run_commands(e, beat->do_, beat->n_do_, name);
    }
    if (is_his_turn(e, &e->clues) || !engine_await(e, &e->clues, beat->within_ms, name))
        return false;
    if (!run->done) {
        run->done = true;
        run->last = timeline_newest(e->options.timeline);
        engine_said(e, name, render_beat(e));
        check_claims(e, name, beat->tell, beat->n_tell);
        e->dirty = true;
    }
    if (e->step == WALK_OVER)
        return false;
    if (!engine_is_quiet(beat) && !engine_caption_was_read(e))
        return false;
    engine_go_on(e);
    return true;
}

void engine_lock(struct lab_engine *e, int32_t choice, double number)
{
    Orrery__ExerciseState *x = e->exercises[e->exercise].said;
    x->mine = choice;
    x->mine_number = number;
    x->state = ORRERY__ANSWER_STATE__ANSWER_LOCKED;
    x->locked_at = timeline_newest(e->options.timeline);
    engine_begin(e, WALK_LOCKED);
}

static bool ask_step(struct lab_engine *e)
{
    const Orrery__Exercise *x = e->lab->exercises[e->exercise];
    if (!e->options.headless)
        return false;
    /* Whatever is answered, the measurement is the same. */
    engine_lock(e, x->n_choices ? 0 : -1, x->number ? (x->number->min + x->number->max) / 2 : 0);
    return true;
}

static bool locked_step(struct lab_engine *e)
{
    const Orrery__Exercise *x = e->lab->exercises[e->exercise];
    struct exercise_run *run = &e->exercises[e->exercise];
    char name[200];
    snprintf(name, sizeof name, "question %zu, \"%s\"", e->exercise + 1, x->name);
    if (!e->acted) {
        engine_expect(e, &run->clues, x->until, x->n_until);
        e->left = is_left(e, x->yours);
        return e->left || engine_run_commands(e, x->do_, x->n_do_, name);
    }
    if (is_his_turn(e, &run->clues) || !engine_await(e, &run->clues, x->within_ms, name))
        return false;
    measure_exercise(e, e->exercise);
    if (run->said->state == ORRERY__ANSWER_STATE__ANSWER_FAILED && e->options.headless)
        engine_over(e, LAB_FAILED, "%s: %s", name, run->failed);
    if (e->step != WALK_OVER)
        engine_begin(e, WALK_ANSWERED);
    return true;
}

/* Later beats stand on what it does: a node that is paused until then, say. */
static bool passed_step(struct lab_engine *e)
{
    const Orrery__Exercise *x = e->lab->exercises[e->exercise];
    struct expected_events *clues = &e->exercises[e->exercise].clues;
    if (!e->acted) {
        engine_expect(e, clues, x->until, x->n_until);
        return engine_run_commands(e, x->do_, x->n_do_, x->name);
    }
    if (!act_on_clues(e, clues, x->name))
        return false;
    if (!expected_events_done(clues) && !*clues->why && !late(e, x->within_ms))
        return false;
    engine_go_on(e);
    return true;
}

static bool answered_step(struct lab_engine *e)
{
    if (!was_seen(e, READ_ANSWER_MS))
        return false;
    engine_go_on(e);
    return true;
}

static void tell_worst(struct lab_engine *e, const struct finding *f)
{
    char events[200] = "";
    int n = 0;
    for (uint32_t i = 0; i < f->n_events && (size_t)n < sizeof events; i++)
        n += snprintf(events + n, sizeof events - (size_t)n, "%s e%llu", i ? "," : "",
                      (unsigned long long)f->events[i]);
    engine_over(e, LAB_REFUTED, "%s %s was violated: %s; shown by%s", f->checker, f->invariant,
                f->sentence, events);
}

/* Judging looks at the whole run: not at each tick. */
static bool time_to_judge(struct lab_engine *e)
{
    uint64_t at = engine_now(e);
    if (e->judged_ns && at - e->judged_ns < JUDGE_EVERY_MS * LAB_MS)
        return false;
    e->judged_ns = at;
    return true;
}

/* The walk is over; a promise about the end needs some quiet before it can be judged. */
static bool settle_step(struct lab_engine *e)
{
    struct finding worst;
    if (!e->options.headless && !e->acted) {
        judge_all(e, &worst, NULL);
        e->acted = true;
        e->dirty = true;
        return false;
    }
    if (!e->options.headless || !time_to_judge(e))
        return false;
    enum verdict verdict = judge_all(e, &worst, NULL);
    if (verdict == VERDICT_REFUTED)
        tell_worst(e, &worst);
    else if (e->acts == 0)
        engine_over(e, LAB_FAILED, "the lab ran no command on the cluster, so nothing was tested");
    else if (judge_proven(e))
        engine_over(e, LAB_PROVEN, "every %s and invariant passed",
                    e->sandbox ? "experiment" : "step, answer");
    else if (late(e, SETTLE_MS))
        engine_over(e, LAB_FAILED, "the check of an invariant was inconclusive: %s",
                    worst.sentence);
    return false;
}

static bool flaw_step(struct lab_engine *e)
{
    const Orrery__LabFlaw *flaw = e->lab->flaws[e->flaw];
    struct finding worst;
    char name[120];
    snprintf(name, sizeof name, "flaw %.80s", flaw->flaw);
    if (!e->acted) {
        engine_expect(e, &e->clues, flaw->until, flaw->n_until);
        return engine_run_commands(e, flaw->do_, flaw->n_do_, name);
    }
    if (!act_on_clues(e, &e->clues, name))
        return false;
    if (!expected_events_done(&e->clues) && (*e->clues.why || late(e, 0))) {
        ran_out(e, name, &e->clues);
        return false;
    }
    if (!expected_events_done(&e->clues) || !time_to_judge(e))
        return false;
    if (judge_all(e, &worst, flaw->refutes) == VERDICT_REFUTED)
        tell_worst(e, &worst);
    else if (++e->tries < flaw->tries)
        engine_begin(e, WALK_FLAW);
    else if (late(e, 0))
        engine_over(e, LAB_FAILED, "%s: the injected bug caused no violation of %s", name,
                    flaw->refutes);
    return false;
}

/* What was waited for may come yet. */
static bool stuck_step(struct lab_engine *e)
{
    if (!expected_events_done(&e->clues) || e->beats[e->beat]->done)
        return false;
    e->step = WALK_BEAT;
    e->dirty = true;
    return true;
}

bool engine_step(struct lab_engine *e)
{
    switch (e->step) {
    case WALK_BEAT:
        return beat_step(e);
    case WALK_ASK:
        return ask_step(e);
    case WALK_PASSED:
        return passed_step(e);
    case WALK_LOCKED:
        return locked_step(e);
    case WALK_ANSWERED:
        return answered_step(e);
    case WALK_SETTLE:
        return settle_step(e);
    case WALK_FLAW:
        return flaw_step(e);
    case WALK_SANDBOX:
        return sandbox_step(e);
    case WALK_STUCK:
        return stuck_step(e);
    case WALK_OVER:
    default:
        return false;
    }
}
