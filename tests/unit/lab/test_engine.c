/* A lab as a viewer walks it, over a simulated cluster: beats, answers, goals and invariants. */
#include "unit/support/unit.h"

#include "unit/support/lab_scene.h"

static const char text[] = "name: toy\n"
                           "title: A toy\n"
                           "group: distributed-systems\n"
                           "promise: Shows the engine.\n"
                           "groups:\n"
                           "  - protocol: heartbeat\n"
                           "    count: 3\n"
                           "beats:\n"
                           "  - title: Heard\n"
                           "    seconds: 2\n"
                           "    say: It heard n2 at {heard}.\n"
                           "    until:\n"
                           "      - {event: receive node=n1 from=2, as: heard}\n"
                           "  - title: Killed\n"
                           "    seconds: 2\n"
                           "    say: It is gone, at {gone}.\n"
                           "    do: kill n3\n"
                           "    until:\n"
                           "      - {event: exit node=3, as: gone, then: restart n3}\n"
                           "      - {event: start node=n3}\n"
                           "  - title: Never\n"
                           "    say: It does not come.\n"
                           "    until:\n"
                           "      - {event: exit node=1}\n"
                           "    within_ms: 2000\n"
                           "  - title: Last\n"
                           "    seconds: 2\n"
                           "    say: So it ends.\n"
                           "    until:\n"
                           "      - {event: receive node=n2}\n"
                           "exercises:\n"
                           "  - name: chosen\n"
                           "    after_beat: 1\n"
                           "    ask: Does it come back?\n"
                           "    choices: [It dies, It lives]\n"
                           "    do: kill n2\n"
                           "    until:\n"
                           "      - {event: exit node=2, as: killed, then: restart n2}\n"
                           "      - {event: start node=n2 boot=2}\n"
                           "    measure: field of=killed name=signal\n"
                           "    when: [\"= 9\", \"= 0\"]\n"
                           "    because: It was killed at {killed}.\n"
                           "  - name: numbered\n"
                           "    after_beat: 1\n"
                           "    ask: By which signal?\n"
                           "    number: {min: 0, max: 64, tolerance: 0.5}\n"
                           "    until:\n"
                           "      - {event: receive node=n1}\n"
                           "    measure: field of=killed name=signal\n"
                           "    wrong: [\"Below {killed}.\", Above it.]\n"
                           "goals:\n"
                           "  - ask: Pause n1, and n2 doubts it.\n"
                           "    until:\n"
                           "      - {event: operator command.pause.nodes=1}\n"
                           "      - {event: move node=n2 of=1 to=suspected}\n"
                           "  - ask: Stop n1, without its being healed.\n"
                           "    until:\n"
                           "      - {event: operator command.pause.nodes=2}\n"
                           "      - event: move node=n1 of=2 to=suspected\n"
                           "        unless: operator command.resume.nodes=2\n"
                           "invariants:\n"
                           "  - text: None is doubted that lives\n"
                           "    checker: heartbeat\n"
                           "    invariant: accuracy\n";

static int begin(void **state)
{
    *state = scene_begin(text, false);
    return 0;
}

static int end(void **state)
{
    scene_end(*state);
    return 0;
}

static bool caption_links(const Orrery__LabState *s)
{
    for (size_t i = 0; i < s->n_caption; i++)
        if (s->caption[i]->event)
            return true;
    return false;
}

static void a_beat_waits_for_its_event_and_then_for_its_reader(void **state)
{
    struct scene *s = *state;
    lab_engine_tick(s->engine, s->now);
    assert_int_equal(state_of(s)->beat, 1);
    assert_false(caption_links(state_of(s)));
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_true(caption_links(state_of(s)));
    assert_true(state_of(s)->beats[0]->done);
    assert_true(state_of(s)->beats[0]->last >= state_of(s)->beats[0]->first);
    run(s, 1000);
    assert_int_equal(state_of(s)->phase, ORRERY__BEAT_PHASE__BEAT_READING);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
}

static void a_paused_walk_stands_still(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    pause_walk(s, true);
    run(s, 10000);
    assert_int_equal(state_of(s)->phase, ORRERY__BEAT_PHASE__BEAT_PAUSED);
    assert_int_equal(state_of(s)->beat, 1);
    assert_int_equal(s->acts, 0);
    pause_walk(s, false);
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
}

static void an_answer_is_locked_before_anything_is_done(void **state)
{
    struct scene *s = *state;
    char why[300];
    assert_false(answer(s, 0, 0, 0, why)); /* Not asked yet. */
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
    run(s, 30000); /* However long one thinks. */
    assert_int_equal(s->acts, 0);
    assert_false(answer(s, 0, 2, 0, why));
    assert_string_equal(why, "there is no such choice: the choices are numbered 0 to 1");
    assert_false(answer(s, 1, 0, 0, why)); /* It is another one's turn. */
    uint64_t newest = timeline_newest(s->timeline);
    assert_true(answer(s, 0, 1, 0, why));
    assert_int_equal(state_of(s)->exercises[0]->state, ORRERY__ANSWER_STATE__ANSWER_LOCKED);
    assert_int_equal(state_of(s)->exercises[0]->locked_at, newest);
    assert_int_equal(s->acts, 0);          /* Locked first; the command comes with the next tick. */
    assert_false(answer(s, 0, 0, 0, why)); /* There is no second answer. */
    assert_string_equal(why, "this question is not open at the moment");
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
    const Orrery__ExerciseState *x = state_of(s)->exercises[0];
    assert_int_equal(x->mine, 1);
    assert_int_equal(x->measured, 0);
    assert_true(x->n_events > 0);
    for (size_t i = 0; i < x->n_events; i++)
        assert_true(x->events[i] > newest); /* What answers it came after it was locked. */
    assert_int_equal(s->noted, 1);
    assert_false(s->met);
    assert_string_equal(s->mine, "It lives");
    assert_string_equal(s->measured, "It dies");
    assert_false(answer(s, 0, 0, 0, why));
}

static void numbers_are_met_within_their_tolerance(void **state)
{
    struct scene *s = *state;
    static const struct {
        double number;
        bool met;
        const char *wrong;
    } tries[] = {{13, true, ""}, {14, false, "Above it."}, {5, true, ""}, {4, false, "Below "}};
    char why[300];
    for (size_t i = 0; i < sizeof tries / sizeof tries[0]; i++) {
        if (i > 0) {
            end(state);
            begin(state);
            s = *state;
        }
        assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_OPEN));
        assert_true(answer(s, 0, 0, 0, why));
        assert_true(answer_is(s, 1, ORRERY__ANSWER_STATE__ANSWER_OPEN));
        assert_false(answer(s, 1, 0, 65, why));
        assert_string_equal(why, "the number must be between 0 and 64");
        assert_true(answer(s, 1, 0, tries[i].number, why));
        assert_true(answer_is(s, 1, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
        assert_int_equal(state_of(s)->exercises[1]->measured_number, 9);
        assert_int_equal(s->noted, 2);
        assert_int_equal(s->met, tries[i].met); /* Half of nine to each side. */
        assert_int_equal(strncmp(s->wrong, tries[i].wrong, strlen(tries[i].wrong)), 0);
        assert_int_equal(*s->wrong == 0, tries[i].met);
    }
}

static int begin_decision(void **state)
{
    static const char when[] = "when: [\"= 9\", \"= 0\"]";
    const char *at = strstr(text, when);
    char changed[sizeof text + 32];
    assert_non_null(at);
    snprintf(changed, sizeof changed, "%.*scosts: [A life, A name]%s", (int)(at - text), text,
             at + strlen(when));
    *state = scene_begin(changed, false);
    return 0;
}

static void a_decision_has_no_right_answer_but_a_price(void **state)
{
    struct scene *s = *state;
    char why[300];
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
    assert_true(answer(s, 0, 1, 0, why));
    assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
    assert_int_equal(state_of(s)->exercises[0]->measured, -1);
    assert_true(s->met);
    assert_string_equal(s->wrong, "");
    assert_string_equal(s->measured, "A name");
}

static int begin_yours(void **state)
{
    static const char deed[] = "    do: kill n2\n";
    const char *at = strstr(text, deed);
    char changed[sizeof text + 100];
    assert_non_null(at);
    snprintf(changed, sizeof changed, "%.*s    yours: {say: Kill it., instead: Do it for me}\n%s",
             (int)(at - text), text, at);
    *state = scene_begin(changed, false);
    return 0;
}

static void what_a_viewer_can_do_himself_is_left_to_him(void **state)
{
    for (int way = 0; way < 3; way++) {
        struct scene *s = *state;
        char why[300];
        Orrery__LabDo instead = ORRERY__LAB_DO__INIT;
        instead.verb_case = ORRERY__LAB_DO__VERB_INSTEAD;
        lead(s, true);
        assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
        seen(s, 1);
        assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_OPEN));
        assert_true(answer(s, 0, 0, 0, why));
        run(s, 60000); /* However long that takes. */
        assert_true(state_of(s)->yours);
        assert_int_equal(s->acts, 0);
        if (way == 0)
            user(s, "kill n2");
        else if (way == 1)
            assert_true(want(s, instead, why));
        else
            lead(s, false); /* He has left. */
        assert_true(answer_is(s, 0, ORRERY__ANSWER_STATE__ANSWER_MEASURED));
        assert_false(state_of(s)->yours);
        assert_int_equal(s->acts, way == 0 ? 1 : 2); /* The restart, and the deed. */
        run(s, 5000);
        assert_int_equal(s->held, way == 1); /* His own program goes on, and so does time. */
        end(state);
        begin_yours(state);
    }
}

static void one_can_go_to_any_beat(void **state)
{
    struct scene *s = *state;
    assert_false(go(s, 0));
    assert_false(go(s, 6));
    assert_true(go(s, 3)); /* Through what is before it, without its captions and questions. */
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_WAITING));
    assert_true(state_of(s)->beats[0]->done);
    assert_true(state_of(s)->beats[1]->done);
    assert_string_equal(s->last, "restart n3");
    assert_int_equal(s->acts, 4); /* The question was not asked, and yet n2 was killed. */
    assert_int_equal(state_of(s)->exercises[0]->state, ORRERY__ANSWER_STATE__ANSWER_NOT_YET);
    assert_true(go(s, 1)); /* Back: it is looked at again, and nothing is done. */
    unsigned acts = s->acts;
    assert_int_equal(state_of(s)->beat, 1);
    assert_true(caption_links(state_of(s)));
    run(s, 5000);
    assert_int_equal(state_of(s)->beat, 1);
    assert_int_equal(s->acts, acts);
    pause_walk(s, false);
    assert_int_equal(state_of(s)->beat, 3);
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_FAILED));
    assert_true(go(s, 5)); /* The ending follows the last step. */
    assert_true(until_phase(s, 4, ORRERY__BEAT_PHASE__BEAT_ENDED));
}

static void an_open_question_can_be_left(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
    assert_true(go(s, 2));
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_WAITING));
    assert_int_equal(state_of(s)->exercises[0]->state, ORRERY__ANSWER_STATE__ANSWER_NOT_YET);
    assert_int_equal(s->noted, 0);
}

static void a_beat_that_runs_out_says_so_and_is_gone_on_from(void **state)
{
    struct scene *s = *state;
    assert_true(go(s, 3));
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_FAILED));
    assert_string_equal(state_of(s)->failed,
                        "This did not happen in time. Try again, or continue.");
    assert_string_equal(state_of(s)->waiting, "n1 to stop");
    assert_false(state_of(s)->beats[2]->done);
    assert_true(go(s, 3)); /* Once more. */
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_WAITING));
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_FAILED));
    user(s, "kill n1"); /* By other hands, and late: it counts. */
    assert_true(until_phase(s, 4, ORRERY__BEAT_PHASE__BEAT_ENDED) ||
                until_phase(s, 4, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_true(state_of(s)->beats[2]->done);
}

static void what_is_not_to_be_is_passed_over(void **state)
{
    struct scene *s = *state;
    assert_true(go(s, 3));
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_FAILED));
    pause_walk(s, false); /* "Go on." */
    assert_true(until_phase(s, 4, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_string_equal(state_of(s)->failed, "");
    assert_false(state_of(s)->beats[2]->done);
    assert_true(until_phase(s, 4, ORRERY__BEAT_PHASE__BEAT_ENDED));
}

static void a_refused_command_does_not_end_the_walk(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
    user(s, "kill n3"); /* What the next beat was to do. */
    run(s, 5);
    assert_true(go(s, 2));
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_FAILED));
    assert_string_equal(state_of(s)->failed, "The command failed: n3 is down, so this command "
                                             "does not apply to it. Try again, or continue.");
    user(s, "restart n3");
    run(s, 100);
    assert_true(go(s, 2)); /* Now it can. */
    assert_true(until_phase(s, 2, ORRERY__BEAT_PHASE__BEAT_READING));
}

static Orrery__CheckResult check_of(struct scene *s, size_t i)
{
    return state_of(s)->checks[i]->result;
}

static void goals_are_the_users(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    pause_walk(s, true);
    run(s, 5);
    assert_true(state_of(s)->checks[1]->goal);
    user(s, "pause n1");
    assert_int_equal(check_of(s, 1), ORRERY__CHECK_RESULT__CHECK_OPEN);
    run(s, 5000);
    assert_int_equal(check_of(s, 1), ORRERY__CHECK_RESULT__CHECK_PROVEN);
    assert_int_equal(state_of(s)->checks[1]->n_events, 2);
    assert_int_equal(check_of(s, 2), ORRERY__CHECK_RESULT__CHECK_OPEN);
}

static void what_must_not_come_between_takes_a_goal_back(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    pause_walk(s, true);
    run(s, 5);
    user(s, "pause n2");
    run(s, 50);
    user(s, "resume n2");
    run(s, 3000);
    user(s, "kill n2"); /* It is doubted now, but the order was another. */
    run(s, 5000);
    assert_int_equal(check_of(s, 2), ORRERY__CHECK_RESULT__CHECK_OPEN);
    user(s, "restart n2");
    run(s, 3000);
    user(s, "pause n2");
    run(s, 5000);
    assert_int_equal(check_of(s, 2), ORRERY__CHECK_RESULT__CHECK_PROVEN);
}

static void to_the_end(struct scene *s)
{
    assert_true(go(s, 3));
    assert_true(until_phase(s, 3, ORRERY__BEAT_PHASE__BEAT_FAILED));
    assert_true(go(s, 4));
    assert_true(until_phase(s, 4, ORRERY__BEAT_PHASE__BEAT_ENDED));
    run(s, 100);
}

static void invariants_are_judged_at_the_end(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    assert_int_equal(check_of(s, 0), ORRERY__CHECK_RESULT__CHECK_OPEN);
    to_the_end(s);
    assert_int_equal(check_of(s, 0), ORRERY__CHECK_RESULT__CHECK_PROVEN);
}

static void hears(struct scene *s, uint32_t node, Orrery__Event *event)
{
    struct buf packed = {0};
    event->seq = 1000000;
    event->mono_ns = s->now;
    event->instance = node ? 1 : 0;
    orrery__event__pack(event, buf_extend(&packed, orrery__event__get_packed_size(event)));
    struct entry e = {.ordinal = timeline_newest(s->timeline) + 1,
                      .node = node,
                      .boot = node ? 2 : 0,
                      .event = buf_bytes(&packed)};
    assert_int_equal(event_head_read(e.event, &e.head), 0);
    lab_engine_entry(s->engine, &e);
    lab_engine_tick(s->engine, s->now);
    buf_free(&packed);
}

/* n1 suspects n2, and nothing is wrong. Then it turns out that events of n2 are missing. */
static void what_was_refuted_is_open_again(void **state)
{
    struct scene *s = *state;
    Orrery__Event moved = ORRERY__EVENT__INIT, missing = ORRERY__EVENT__INIT;
    Orrery__Move move = ORRERY__MOVE__INIT;
    Orrery__Hole hole = ORRERY__HOLE__INIT;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_ASKING));
    user(s, "restart n1,n2"); /* The engine was not there when they began. */
    run(s, 60000);
    move.of = hole.node = 2;
    move.to = 2;
    moved.body_case = ORRERY__EVENT__BODY_MOVE;
    moved.move = &move;
    hears(s, 1, &moved);
    assert_int_equal(check_of(s, 0), ORRERY__CHECK_RESULT__CHECK_REFUTED);
    hole.boot = 2;
    hole.from = hole.to = 1;
    missing.body_case = ORRERY__EVENT__BODY_HOLE;
    missing.hole = &hole;
    hears(s, 0, &missing);
    assert_int_equal(check_of(s, 0), ORRERY__CHECK_RESULT__CHECK_UNKNOWN);
}

static void across_a_hole_nothing_is_proven(void **state)
{
    struct scene *s = *state;
    assert_true(until_phase(s, 1, ORRERY__BEAT_PHASE__BEAT_READING));
    s->losing = 40;
    run(s, 2000);
    assert_int_equal(s->losing, 0);
    to_the_end(s);
    assert_int_equal(check_of(s, 0), ORRERY__CHECK_RESULT__CHECK_UNKNOWN);
}

int main(void)
{
#define WITH_SCENE(test) cmocka_unit_test_setup_teardown(test, begin, end)
    const struct CMUnitTest tests[] = {
        WITH_SCENE(a_beat_waits_for_its_event_and_then_for_its_reader),
        WITH_SCENE(a_paused_walk_stands_still),
        WITH_SCENE(an_answer_is_locked_before_anything_is_done),
        WITH_SCENE(numbers_are_met_within_their_tolerance),
        cmocka_unit_test_setup_teardown(a_decision_has_no_right_answer_but_a_price, begin_decision,
                                        end),
        cmocka_unit_test_setup_teardown(what_a_viewer_can_do_himself_is_left_to_him, begin_yours,
                                        end),
        WITH_SCENE(one_can_go_to_any_beat),
        WITH_SCENE(an_open_question_can_be_left),
        WITH_SCENE(a_beat_that_runs_out_says_so_and_is_gone_on_from),
        WITH_SCENE(what_is_not_to_be_is_passed_over),
        WITH_SCENE(a_refused_command_does_not_end_the_walk),
        WITH_SCENE(goals_are_the_users),
        WITH_SCENE(what_must_not_come_between_takes_a_goal_back),
        WITH_SCENE(invariants_are_judged_at_the_end),
        WITH_SCENE(what_was_refuted_is_open_again),
        WITH_SCENE(across_a_hole_nothing_is_proven),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
