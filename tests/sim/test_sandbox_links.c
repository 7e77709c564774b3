/* Tests that a share link restores a sandbox in which the learner has interrupted attempts. */
#include "unit/support/unit.h"

#include "sim/led_page.h"

#include <stdio.h>
#include <stdlib.h>

static const Orrery__SandboxState *sandbox_of(const struct page *p)
{
    return p->lab->lab->sandbox;
}

static void wait_for_phase(const struct page *p, Orrery__SandboxState__Phase phase)
{
    wait_for_lab_state(p);
    while (sandbox_of(p)->queued || sandbox_of(p)->phase != phase)
        uv_run(&loop, UV_RUN_ONCE);
}

static void move_dial(struct page *p, const char *setting)
{
    Orrery__LabDo verb = ORRERY__LAB_DO__INIT;
    char text[200];
    (void)snprintf(text, sizeof text, "%s", setting);
    verb.verb_case = ORRERY__LAB_DO__VERB_DIAL;
    verb.dial = text;
    replace_message(&p->lab, NULL); /* The observer sends the new state a little later. */
    lab_do(p, &verb);
    assert_int_not_equal(p->answer->kind_case, ORRERY__TELL__KIND_REFUSED);
}

/* Opening a link adds a note if the events differ. */
static void expect_same_results_from_link(struct page *first)
{
    struct page second;
    wait_for_phase(first, ORRERY__SANDBOX_STATE__PHASE__READY);
    char *link = request_link(first);
    open_page(&second, "", link);
    wait_for_lab_state(&second);
    assert_string_equal(second.opened->opened->note, "");
    const Orrery__SandboxState *a = sandbox_of(first), *b = sandbox_of(&second);
    assert_int_not_equal(a->n_attempts, 0);
    assert_int_equal(a->n_attempts, b->n_attempts);
    assert_int_equal(a->n_faults, b->n_faults);
    for (size_t i = 0; i < a->n_attempts; i++) {
        assert_string_equal(a->attempts[i]->label, b->attempts[i]->label);
        assert_string_equal(a->attempts[i]->headline, b->attempts[i]->headline);
        assert_int_equal(a->attempts[i]->met, b->attempts[i]->met);
    }
    end_run(first);
    end_run(&second);
    leave(first);
    leave(&second);
    free(link);
}

static void test_switches_and_commands_in_a_live_sandbox(void **state)
{
    (void)state;
    struct page p;
    open_page(&p, "heartbeat/sandbox", "");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    move_dial(&p, "timeout=2000");
    move_dial(&p, "timeout=200");
    act(&p, "kill n4");
    while (!p.lab || !sandbox_of(&p)->met[0])
        uv_run(&loop, UV_RUN_ONCE);
    move_dial(&p, "a=paused");
    act(&p, "kill n3");
    while (!p.lab || strcmp(sandbox_of(&p)->dials[1], "paused") != 0)
        uv_run(&loop, UV_RUN_ONCE);
    expect_same_results_from_link(&p);
}

static void test_rapid_clicks_leave_no_queue(void **state)
{
    (void)state;
    struct page p;
    open_page(&p, "quorum/sandbox", "");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    for (int i = 0; i < 5000; i++)
        move_dial(&p, i % 2 ? "w=1" : "w=3");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    assert_int_equal(sandbox_of(&p)->n_attempts, 1);
    assert_string_equal(sandbox_of(&p)->attempts[0]->dials[0], "1");
    expect_same_results_from_link(&p);
}

static void test_a_fault_starts_no_race(void **state)
{
    (void)state;
    struct page p;
    open_page(&p, "lamport-clock/sandbox", "");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    act(&p, "kill n2");
    while (!p.lab || !sandbox_of(&p)->n_faults)
        uv_run(&loop, UV_RUN_ONCE);
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    assert_int_equal(sandbox_of(&p)->n_attempts, 0);
    move_dial(&p, "skew=200");
    expect_same_results_from_link(&p);
}

static void test_a_dial_alone_earns_no_goal_that_asks_for_an_action(void **state)
{
    (void)state;
    struct page p;
    open_page(&p, "consumer-groups/sandbox", "");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    move_dial(&p, "timeout=1000");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    assert_int_equal(sandbox_of(&p)->n_attempts, 1);
    assert_non_null(strstr(sandbox_of(&p)->attempts[0]->headline, "paused 3 of the 3"));
    assert_int_equal(sandbox_of(&p)->attempts[0]->met, 0);
    expect_same_results_from_link(&p);
}

static void test_long_typing(void **state)
{
    (void)state;
    struct page p;
    char setting[200];
    open_page(&p, "tokenization-embeddings/sandbox", "");
    wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    for (int i = 0; i < 300 / SLOWNESS; i++) {
        (void)snprintf(setting, sizeof setting, "text=This is version %d of a text.", i);
        move_dial(&p, setting);
        wait_for_phase(&p, ORRERY__SANDBOX_STATE__PHASE__READY);
    }
    expect_same_results_from_link(&p);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_switches_and_commands_in_a_live_sandbox),
        cmocka_unit_test(test_rapid_clicks_leave_no_queue),
        cmocka_unit_test(test_a_fault_starts_no_race),
        cmocka_unit_test(test_a_dial_alone_earns_no_goal_that_asks_for_an_action),
        cmocka_unit_test(test_long_typing),
    };
    return cmocka_run_group_tests(tests, begin_runs, end_runs);
}
