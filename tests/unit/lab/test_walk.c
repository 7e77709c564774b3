/* Tests a walkthrough's captions, questions and pacing. */
#include "unit/support/unit.h"

#include "unit/support/lab_scene.h"

#include "lab/engine/shot.h"

static const char text[] =
    "name: toy\n"
    "title: A toy\n"
    "group: distributed-systems\n"
    "promise: Shows what is told.\n"
    "groups:\n"
    "  - {protocol: heartbeat, count: 3, settings: [timeout_ms=500]}\n"
    "terms:\n"
    "  - {name: time-out, say: The longest silence that is accepted.}\n"
    "  - {name: suspected, say: It is taken for dead., words: [suspects]}\n"
    "beats:\n"
    "  - title: Silence, then a verdict\n"
    "    seconds: 8\n"
    "    watch: Watch n1.\n"
    "    do: kill n3\n"
    "    until:\n"
    "      - {event: exit node=3, as: killed}\n"
    "      - {event: heartbeat.Opinion node=n1 peer=3 detector=fixed suspected=true, as: verdict}\n"
    "    readings:\n"
    "      - {as: silence, measure: between a=killed b=verdict}\n"
    "    tell:\n"
    "      - {of: killed, say: n3 is killed.}\n"
    "      - {of: verdict, mark: late, at: belief, say: \"**After {silence}** n1 [Suspects] "
    "it.\"}\n"
    "      - {say: It cannot know.}\n"
    "    shot: {pace: 0.1, ruler: {from: killed, to: verdict, say: \"{silence} unnoticed\"}}\n"
    "    why: Why does n1 doubt it, {silence} later?\n"
    "  - title: Again\n"
    "    do: restart n3\n"
    "    until:\n"
    "      - {event: start node=3}\n"
    "      - {event: move node=n1 of=3 to=trusted}\n"
    "  - title: Said as ever\n"
    "    seconds: 2\n"
    "    say: n3 was killed at {first}. Nobody said so, e.g. to n1. **It was doubted at {doubt}. "
    "So it is.**\n"
    "    do: kill n3\n"
    "    until:\n"
    "      - {event: exit node=3, as: first}\n"
    "      - {event: move node=n1 of=3 to=suspected, as: doubt}\n"
    "exercises:\n"
    "  - name: how-long\n"
    "    after_beat: 2\n"
    "    situation: It took {silence}.\n"
    "    ask: How long now, of {silence}?\n"
    "    choices: [Below 10 ms, \"About {silence}\"]\n"
    "    do: kill n3\n"
    "    until:\n"
    "      - {event: exit node=3, as: again}\n"
    "      - {event: move node=n1 of=3 to=suspected, as: noticed, then: restart n3}\n"
    "      - {event: start node=3}\n"
    "      - {event: move node=n1 of=3 to=trusted}\n"
    "    measure: between a=again b=noticed\n"
    "    when: [\"< 10 ms\", \">= 10 ms\"]\n"
    "    found: \"{noticed - again}, as before\"\n"
    "    wrong: [\"It took {silence}.\", \"\"]\n"
    "    tell:\n"
    "      - {of: again, say: It is gone.}\n"
    "      - {of: noticed, say: It is missed.}\n"
    "    shot: {ruler: {from: again, to: noticed, say: alone}}\n"
    "  - name: looking-back\n"
    "    after_beat: 3\n"
    "    ask: How long was the first one?\n"
    "    choices: [Short, Long]\n"
    "    measure: reading of=silence\n"
    "    when: [\"< 10 ms\", \">= 10 ms\"]\n"
    "    tell: [{of: verdict, say: Longer than one thinks.}]\n"
    "invariants:\n"
    "  - {text: None is doubted that lives, checker: heartbeat, invariant: accuracy}\n";

static int set_up(void **state)
{
    *state = scene_begin(text, false);
    return 0;
}

static int tear_down(void **state)
{
    scene_end(*state);
    return 0;
}

static const char *join_parts(Orrery__Part *const *parts, size_t n)
{
    static char line[600];
    struct buf all = {0};
    caption_text(parts, n, &all);
    snprintf(line, sizeof line, "%.*s", (int)all.len, all.base ? (const char *)all.base : "");
    buf_free(&all);
    return line;
}

static const char *sentence_text(const Orrery__Shown *s, size_t i)
{
    return join_parts(s->told[i]->parts, s->told[i]->n_parts);
}

/* --- captions --- */

static void sentences_are_attached_to_their_events(void **state)
{
    struct scene *s = *state;
    struct entry killed, verdict;
    char expected[200];
    lead(s, true);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    const Orrery__LabState *lab = state_of(s);
    const Orrery__Shown *shown = lab->beats[0]->shown;
    assert_non_null(shown);
    assert_int_equal(shown->n_told, 3);
    assert_true(timeline_get(s->timeline, shown->told[0]->event, &killed));
    assert_int_equal(killed.head.body, ORRERY__EVENT__BODY_EXIT);
    assert_true(timeline_get(s->timeline, shown->told[1]->event, &verdict));
    assert_int_equal(verdict.node, 1);
    /* A sentence without `of` inherits the previous event. */
    assert_int_equal(shown->told[2]->event, verdict.ordinal);
    assert_int_equal(shown->told[0]->node, 3); /* The observer emits this event about n3. */
    assert_int_equal(shown->told[1]->node, 1);
    assert_string_equal(shown->told[0]->mark, "killed");
    assert_string_equal(shown->told[1]->mark, "late");
    assert_string_equal(shown->told[2]->mark, "");
    assert_string_equal(shown->told[1]->at, "belief");
    double ms = (double)(verdict.head.mono_ns - killed.head.mono_ns) / 1e6;
    snprintf(expected, sizeof expected, "After %.0f ms n1 Suspects it.", ms);
    assert_string_equal(sentence_text(shown, 1), expected);
    snprintf(expected, sizeof expected,
             "n3 is killed. After %.0f ms n1 Suspects it. It cannot know.", ms);
    assert_string_equal(join_parts(lab->caption, lab->n_caption), expected);
}

static void a_shot_and_its_ruler_span_the_events(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    const Orrery__Shown *shown = state_of(s)->beats[0]->shown;
    assert_true(shown->began_ns > 0 && shown->began_ns <= shown->from_ns);
    assert_true(shown->from_ns >= shown->told[0]->at_ns && shown->from_ns <= shown->told[0]->at_ns);
    assert_true(shown->to_ns >= shown->told[1]->at_ns && shown->to_ns <= shown->told[1]->at_ns);
    assert_true(shown->pace > 0.099 && shown->pace < 0.101);
    assert_non_null(shown->ruler);
    assert_int_equal(shown->ruler->from, shown->told[0]->event);
    assert_int_equal(shown->ruler->to, shown->told[1]->event);
    assert_int_equal(shown->ruler->from_node, 3);
    assert_int_equal(shown->ruler->to_node, 1);
    assert_non_null(strstr(shown->ruler->say, " ms unnoticed"));
}

static void glossary_terms_are_marked_in_sentences(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    const Orrery__Told *sentence = state_of(s)->beats[0]->shown->told[1];
    const Orrery__Part *term = NULL;
    for (size_t i = 0; i < sentence->n_parts; i++)
        if (*sentence->parts[i]->term)
            term = sentence->parts[i];
    assert_non_null(term);
    assert_string_equal(term->text, "Suspects");
    assert_string_equal(term->term, "suspected");
    assert_false(term->strong);
    assert_true(sentence->parts[0]->strong);
}

static void no_caption_appears_before_its_events(void **state)
{
    struct scene *s = *state;
    for (int i = 0; i < 2000 && !state_of(s)->beats[0]->done; i++) {
        assert_int_equal(state_of(s)->n_caption, 0);
        assert_null(state_of(s)->beats[0]->shown);
        run(s, 5);
    }
    assert_true(state_of(s)->n_caption > 0);
}

static void a_text_is_split_at_its_events(void **state)
{
    struct scene *s = *state;
    assert_true(go(s, 3));
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_READING));
    const Orrery__Shown *shown = state_of(s)->beats[2]->shown;
    assert_int_equal(shown->n_told, 2);
    assert_non_null(strstr(sentence_text(shown, 0), ". Nobody said so, e.g. to n1."));
    assert_non_null(strstr(sentence_text(shown, 1), ". So it is."));
    assert_string_equal(shown->told[0]->mark, "killed");
    assert_string_equal(shown->told[1]->mark, "suspected");
    for (size_t i = 0; i < shown->told[1]->n_parts; i++)
        assert_true(shown->told[1]->parts[i]->strong || shown->told[1]->parts[i]->text[0] == ' ');
    assert_true(shown->to_ns > shown->from_ns);
    assert_true((shown->to_ns - shown->from_ns) / shown->pace <= 10e9);
}

/* n2 never fails, so {noticed} gets no value. */
static void a_sentence_with_a_missing_value_is_omitted(void **state)
{
    (void)state;
    static const char hole[] = "name: toy\n"
                               "title: A toy\n"
                               "group: ai\n"
                               "promise: A hole.\n"
                               "groups: [{protocol: heartbeat, count: 3}]\n"
                               "beats:\n"
                               "  - title: One\n"
                               "    seconds: 2\n"
                               "    do: kill n3\n"
                               "    until: [{event: exit node=3, as: killed}]\n"
                               "    readings: [{as: noticed, measure: detection of=n2}]\n"
                               "    tell:\n"
                               "      - {of: killed, say: n3 is killed.}\n"
                               "      - {say: \"{noticed} later it is missed.\"}\n"
                               "invariants:\n"
                               "  - {text: Ok, checker: heartbeat, invariant: accuracy}\n";
    struct scene *s = scene_begin(hole, false);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_string_equal(join_parts(state_of(s)->caption, state_of(s)->n_caption), "n3 is killed.");
    scene_end(s);
    s = scene_begin(hole, true);
    for (int i = 0; i < 4000 && lab_engine_outcome(s->engine) == LAB_RUNNING; i++)
        run(s, 5);
    assert_int_equal(lab_engine_outcome(s->engine), LAB_FAILED);
    assert_string_equal(
        lab_engine_sentence(s->engine),
        "step 1, \"One\": some names in '{noticed} later it is missed.' never got a value");
    scene_end(s);
}

/* --- the bonus step after the ending --- */

static const char offers[] =
    "name: toy\n"
    "title: A toy\n"
    "group: ai\n"
    "promise: One more.\n"
    "groups: [{protocol: heartbeat, count: 3, settings: [timeout_ms=500]}]\n"
    "ending:\n"
    "  what: It is over.\n"
    "  try:\n"
    "    say: Start it again\n"
    "    beat:\n"
    "      title: Back\n"
    "      do: restart n3\n"
    "      until: [{event: start node=3, as: back}, {event: move of=3 to=trusted}]\n"
    "      within_ms: 5000\n"
    "      tell: [{of: back, say: n3 is back.}]\n"
    "beats:\n"
    "  - title: Gone\n"
    "    seconds: 1\n"
    "    say: n3 is killed at {killed}.\n"
    "    do: kill n3\n"
    "    until: [{event: exit node=3, as: killed}, {event: move of=3 to=suspected}]\n"
    "invariants:\n"
    "  - {text: Ok, checker: heartbeat, invariant: accuracy}\n";

static void the_bonus_step_runs_only_on_request(void **state)
{
    (void)state;
    struct scene *s = scene_begin(offers, false);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_false(go(s, 3));
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ENDED));
    run(s, 5000);
    assert_int_equal(state_of(s)->n_beats, 1);
    assert_int_equal(s->acts, 1);
    assert_true(go(s, 2));
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_int_equal(state_of(s)->n_beats, 2);
    assert_string_equal(sentence_text(state_of(s)->beats[1]->shown, 0), "n3 is back.");
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_ENDED));
    scene_end(s);
}

static void the_bonus_step_can_be_retried(void **state)
{
    (void)state;
    struct scene *s = scene_begin(offers, false);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ENDED));
    user(s, "pause n1,n2"); /* No node will notice that n3 is back. */
    assert_true(go(s, 2));
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_FAILED));
    assert_false(go(s, 3));
    assert_true(go(s, 2));
    run(s, 100);
    user(s, "resume n1,n2");
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_READING));
    scene_end(s);
}

static void checking_a_lab_includes_the_bonus_step(void **state)
{
    (void)state;
    struct scene *s = scene_begin(offers, true);
    for (int i = 0; i < 4000 && lab_engine_outcome(s->engine) == LAB_RUNNING; i++)
        run(s, 5);
    assert_int_equal(lab_engine_outcome(s->engine), LAB_PROVEN);
    assert_int_equal(s->acts, 2);
    scene_end(s);
}

/* --- questions --- */

static void questions_contain_measured_values(void **state)
{
    struct scene *s = *state;
    char why[300], silence[40];
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_OPEN));
    assert_null(state_of(s)->beats[1]->shown); /* That step only prepares the question. */
    const Orrery__ExerciseState *x = state_of(s)->exercises[0];
    assert_int_equal(sscanf(join_parts(x->situation, x->n_situation), "It took %39[^.].", silence),
                     1);
    assert_non_null(strstr(silence, " ms"));
    assert_non_null(strstr(join_parts(x->ask, x->n_ask), silence));
    assert_int_equal(x->n_choices, 2);
    assert_non_null(strstr(x->choices[1], silence));
    assert_int_equal(x->n_found, 0);
    assert_true(answer(s, 0, 1, 0, why));
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
    x = state_of(s)->exercises[0];
    assert_non_null(strstr(join_parts(x->found, x->n_found), " ms, as before"));
    assert_string_equal(join_parts(x->text, x->n_text), "It is gone. It is missed.");
    assert_int_equal(x->shown->n_told, 2);
    assert_true(x->shown->told[0]->event > x->locked_at);
    assert_int_equal(x->shown->ruler->from, x->shown->told[0]->event);
    assert_non_null(strstr(s->ask, silence)); /* The notebook stores the filled-in text. */
    assert_non_null(strstr(s->mine, silence));
    assert_true(s->met);
}

static void a_wrong_answer_gets_an_explanation(void **state)
{
    struct scene *s = *state;
    char why[300];
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_OPEN));
    assert_true(answer(s, 0, 0, 0, why));
    /* Explanations would reveal the answer. */
    assert_int_equal(state_of(s)->exercises[0]->n_wrong, 0);
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
    const Orrery__ExerciseState *x = state_of(s)->exercises[0];
    assert_int_equal(x->n_wrong, 2);
    assert_non_null(strstr(x->wrong[0], " ms."));
    assert_string_equal(x->wrong[1], "");
    assert_false(s->met);
    assert_string_equal(s->wrong, x->wrong[0]);
}

static void a_question_can_use_an_earlier_measurement(void **state)
{
    struct scene *s = *state;
    char why[300];
    assert_true(go(s, 3));
    assert_true(answer_is(s, 1, ORRERY__ANSWER_STATE__ANSWER_OPEN));
    uint64_t before = s->now;
    unsigned acts = s->acts;
    assert_true(answer(s, 1, 1, 0, why));
    run(s, 5);
    const Orrery__ExerciseState *x = state_of(s)->exercises[1];
    assert_int_equal(x->state, ORRERY__ANSWER_STATE__ANSWER_MEASURED);
    assert_int_equal(s->now - before, 5 * MS);
    assert_int_equal(s->acts, acts);
    assert_int_equal(x->measured, 1);
    assert_int_equal(x->shown->told[0]->event, state_of(s)->beats[0]->shown->told[1]->event);
}

/* --- the leading viewer --- */

static void the_leading_viewer_decides_when_to_continue(void **state)
{
    struct scene *s = *state;
    char why[300];
    lead(s, true);
    run(s, 1000);
    assert_int_equal(s->acts, 0); /* The title is read first. */
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    run(s, 60000);
    assert_int_equal(state_of(s)->beat, 1);
    seen(s, 2); /* Acknowledging a different step has no effect. */
    run(s, 1000);
    assert_int_equal(state_of(s)->beat, 1);
    seen(s, 1);
    /* Step 2 has no caption, so it goes straight to its question. */
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_ASKING));
    seen(s, 2);
    assert_int_equal(state_of(s)->phase, ORRERY__BEAT_PHASE__BEAT_ASKING);
    assert_true(answer(s, 0, 0, 0, why));
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
    run(s, 60000);
    assert_int_equal(state_of(s)->beat, 2);
    seen(s, 2);
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_READING));
}

/* Pausing the walkthrough lets the cluster run, so that the viewer's own commands take effect. */
static void the_cluster_pauses_while_the_viewer_reads(void **state)
{
    struct scene *s = *state;
    char why[300];
    Orrery__LabDo pause = ORRERY__LAB_DO__INIT;
    pause.verb_case = ORRERY__LAB_DO__VERB_PAUSE;
    lead(s, true);
    assert_false(s->held);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_false(s->held); /* The replayed span has not ended yet. */
    run(s, 5000);
    assert_true(s->held);
    lab_engine_tick(s->engine, s->now); /* A held simulation's clock does not advance. */
    assert_true(s->held);
    seen(s, 1);
    run(s, 100);
    assert_false(s->held);
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_ASKING));
    run(s, 5000);
    assert_true(s->held);
    pause.pause = true;
    assert_true(lab_engine_do(s->engine, &pause, why, sizeof why));
    run(s, 100);
    assert_false(s->held);
    pause.pause = false;
    assert_true(lab_engine_do(s->engine, &pause, why, sizeof why));
    run(s, 5000);
    assert_true(s->held);
    assert_true(answer(s, 0, 0, 0, why));
    run(s, 100);
    assert_false(s->held);
}

static void steps_advance_on_a_timer_without_a_leading_viewer(void **state)
{
    struct scene *s = *state;
    char why[300];
    lead(s, true);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    lead(s, false);
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_ASKING));
    assert_true(answer(s, 0, 0, 0, why));
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_ASKING));
}

static void a_failed_step_can_be_retried(void **state)
{
    struct scene *s = *state;
    lead(s, true);
    user(s, "kill n3"); /* The step will fail, because n3 is already dead. */
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_FAILED));
    run(s, 60000);
    assert_int_equal(state_of(s)->phase, ORRERY__BEAT_PHASE__BEAT_FAILED);
    user(s, "restart n3");
    run(s, 2000);
    assert_true(go(s, 1));
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_int_equal(state_of(s)->beats[0]->shown->n_told, 3);
}

static void a_failed_measurement_can_be_retried(void **state)
{
    struct scene *s = *state;
    char why[300];
    lead(s, true);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    seen(s, 1);
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_OPEN));
    user(s, "kill n3");
    assert_true(answer(s, 0, 1, 0, why));
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_FAILED));
    const Orrery__ExerciseState *x = state_of(s)->exercises[0];
    assert_non_null(strstr(join_parts(x->text, x->n_text), "Try again, or continue."));
    run(s, 60000);
    assert_int_equal(state_of(s)->beat, 2);
    user(s, "restart n3");
    run(s, 2000);
    assert_true(go(s, 2));
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
    assert_int_equal(state_of(s)->exercises[0]->mine, 1);
    pause_walk(s, false); /* Resuming must not skip the result. */
    run(s, 1000);
    assert_int_equal(state_of(s)->beat, 2);
}

/* --- playback speed --- */

static void playback_speed_depends_on_the_gaps_between_events(void **state)
{
    (void)state;
    static const struct {
        double ms[4];
        size_t n;
        double length_ms, pace;
    } all[] = {
        {{0, 316}, 2, 316, 0.1},             /* The gap is stretched to three seconds. */
        {{0, 2000}, 2, 2000, 1},             /* The gap is already long enough. */
        {{0, 1, 5}, 3, 5, 0.0005},           /* Very short gaps are stretched too. */
        {{0, 300, 300.1, 900}, 4, 900, 0.1}, /* The two in the middle are one step. */
        {{0, 10000, 20000}, 3, 20000, 1},    /* Playback is never sped up. */
        {{0}, 1, 0, 1},
    };
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        double at[4];
        for (size_t k = 0; k < 4; k++)
            at[k] = all[i].ms[k] * 1e6;
        double pace = shot_pace(at, all[i].n, all[i].length_ms * 1e6);
        if (pace < all[i].pace * 0.999 || pace > all[i].pace * 1.001)
            fail_msg("%zu: the pace is %g, expected %g", i, pace, all[i].pace);
    }
}

int main(void)
{
#define WITH_SCENE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        WITH_SCENE(sentences_are_attached_to_their_events),
        WITH_SCENE(a_shot_and_its_ruler_span_the_events),
        WITH_SCENE(glossary_terms_are_marked_in_sentences),
        WITH_SCENE(no_caption_appears_before_its_events),
        WITH_SCENE(a_text_is_split_at_its_events),
        cmocka_unit_test(a_sentence_with_a_missing_value_is_omitted),
        WITH_SCENE(questions_contain_measured_values),
        cmocka_unit_test(the_bonus_step_runs_only_on_request),
        cmocka_unit_test(the_bonus_step_can_be_retried),
        cmocka_unit_test(checking_a_lab_includes_the_bonus_step),
        WITH_SCENE(a_wrong_answer_gets_an_explanation),
        WITH_SCENE(a_question_can_use_an_earlier_measurement),
        WITH_SCENE(the_leading_viewer_decides_when_to_continue),
        WITH_SCENE(the_cluster_pauses_while_the_viewer_reads),
        WITH_SCENE(steps_advance_on_a_timer_without_a_leading_viewer),
        WITH_SCENE(a_failed_step_can_be_retried),
        WITH_SCENE(a_failed_measurement_can_be_retried),
        cmocka_unit_test(playback_speed_depends_on_the_gaps_between_events),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
