/* Harm must be named with its cause, and a fault that did none must not be blamed. */
#include "sim/played_sandbox.h"

#include "check/check.h"
#include "history/consistency.h"
#include "incidents/explanations.h"

#include <fnmatch.h>

struct account {
    const char *protocol, *settings[2], *bug;
    struct {
        const char *line;
        uint64_t wait_ms;
    } commands[PLAY_COMMANDS_MAX];
    const char *why;   /* A shell pattern for the answer of `why`. */
    const char *state; /* The state of the first fault, or NULL. */
};

static void append_answer(struct scene *s, struct buf *into)
{
    Orrery__Why *why = explanation_of_present(s->tracker, 0);
    buf_printf(into, "%s\n", why->lead);
    for (size_t i = 0; i < why->n_turns; i++)
        buf_printf(into, "%s\n", why->turns[i]->head);
    for (size_t i = 0; i < why->n_notes; i++)
        buf_printf(into, "%s\n", why->notes[i]);
    buf_append(into, bytes_of("", 1));
    orrery__why__free_unpacked(why, NULL);
}

static const char *state_of_first_fault(const Orrery__Incidents *all)
{
    for (size_t i = 0; i < all->n_incidents; i++)
        if (all->incidents[i]->kind == ORRERY__INCIDENT__KIND__FAULT)
            return all->incidents[i]->state_label;
    return "no fault";
}

static void expect(struct account a)
{
    struct scene s;
    struct buf answer = {0};
    const size_t n_settings = a.settings[1] ? 2 : a.settings[0] != NULL;
    print_message("%s, seed 1\n", a.protocol);
    begin(&s, (struct cluster_instance){a.protocol, a.settings, n_settings, &a.bug, a.bug != NULL},
          0, (struct session_options){.seed = 1});
    simulate(&s, 2000);
    for (size_t i = 0; i < PLAY_COMMANDS_MAX && a.commands[i].line; i++)
        (void)inject(&s, a.commands[i].line, a.commands[i].wait_ms);
    update(&s);
    append_answer(&s, &answer);
    if (fnmatch(a.why, (const char *)answer.base, 0) != 0)
        fail_msg("this does not match '%s':%s", a.why, (const char *)answer.base);
    if (a.state)
        assert_string_equal(state_of_first_fault(s.view.incidents), a.state);
    buf_free(&answer);
    end_run(&s);
    view_free(&s.view);
}

static void two_holders_fail_the_check_at_once(void **state)
{
    (void)state;
    expect((struct account){
        "clocks",
        {"lease_ms=2000"},
        "wall-clock",
        {{"do n2 acquire", 200}, {"clock n2 --skew -1h", 0}, {"do n3 acquire", 2000}},
        "*Two clients held the lease*n2 and n3 both hold the lease*",
        "still in effect"});
    expect((struct account){
        "clocks",
        {"lease_ms=9000"},
        "forget-lease",
        {{"do n2 acquire", 200}, {"pause n2", 0}, {"restart n1", 200}, {"do n3 acquire", 200}},
        "*Two clients held the lease*"});
    /* The lease of a paused or dead client ends although the client does not report that. */
    expect((struct account){
        "clocks",
        {"lease_ms=2000"},
        NULL,
        {{"do n2 acquire", 200}, {"pause n2", 0}, {"do n3 acquire", 2500}, {"resume n2", 200}},
        "Nothing is wrong*",
        "tolerated"});
    expect((struct account){
        "clocks",
        {"lease_ms=2000"},
        NULL,
        {{"do n2 acquire", 200}, {"kill n2", 0}, {"do n3 acquire", 2500}, {"restart n2", 200}},
        "Nothing is wrong*",
        "tolerated"});
}

static void excused_harm_is_named_with_its_cause(void **state)
{
    (void)state;
    expect((struct account){
        "clocks",
        {"lease_ms=3000", "max_drift_ppm=100"},
        NULL,
        {{"clock n3 --drift -100000", 0}, {"do n3 acquire", 200}, {"do n2 acquire", 9000}},
        "*n3 run slow*One lease overlapped another*",
        "inconsistent"});
    expect((struct account){"clocks",
                            {"fencing=false"},
                            NULL,
                            {{"break n2 --at clocks.Checked --then pause", 0},
                             {"do n2 write", 2000},
                             {"do n3 write", 700},
                             {"resume n2", 700}},
                            "*although it had seen token 2*lost because n2 was paused*",
                            "data lost"});
    expect((struct account){"clocks",
                            {"fencing=true"},
                            NULL,
                            {{"break n2 --at clocks.Checked --then pause", 0},
                             {"do n2 write", 2000},
                             {"do n3 write", 700},
                             {"resume n2", 700}},
                            "*paused n2*rejected a write from n2*",
                            "ended"});
    expect((struct account){
        "clocks",
        {"lease_ms=10000", "timeout_ms=1500"},
        NULL,
        {{"do n3 acquire", 200}, {"power n1", 0}, {"restart n1", 300}, {"do n2 write", 2200}},
        "*waiting after its restart, because n1 was powered off*",
        "ended"});
    expect((struct account){"limiter",
                            {NULL},
                            NULL,
                            {{"restart n2", 3000}},
                            "*started over, because a gateway loses its counts*",
                            "inconsistent"});
}

static void a_harmless_fault_is_not_blamed(void **state)
{
    (void)state;
    expect((struct account){"raft",
                            {"reads=lease"},
                            NULL,
                            {{"clock n1 --drift -100000", 3000}},
                            "*does not affect any timeout or lease*",
                            "tolerated"});
    expect((struct account){"raft",
                            {NULL},
                            NULL,
                            {{"ask n1 SET t text", 100},
                             {"clock n2 --skew 1ms", 100},
                             {"ask n1 INCR t", 100},
                             {"ask n1 SETNX t 1", 100}},
                            "*",
                            "tolerated"});
    expect((struct account){"isolation",
                            {NULL},
                            NULL,
                            {{"disk n1 --full", 100}, {"ask n1 SET x 1", 100}},
                            "*n1 never uses its disk*",
                            "done"});
}

static void every_discarded_message_is_counted(void **state)
{
    (void)state;
    expect((struct account){
        "heartbeat",
        {NULL},
        NULL,
        {{"hold n2 n1", 3000}, {"deliver n2 --drop", 10}, {"deliver n2 --drop", 10}},
        "*Two held messages from n2 to n1 were discarded*"});
}

static void expect_schedule(const char *mode, const char *command, const char *why)
{
    expect((struct account){"isolation", {mode}, NULL, {{command, 1000}}, why});
}

static void a_schedule_gets_its_values_and_verdicts(void **state)
{
    (void)state;
    expect_schedule(NULL, "do n1 run r1(x) r2(x) w2(x-25) c2 w1(x-30) c1",
                    "\n*not conflict serializable*T1 → T2 → T1*x = 70*were not serializable*");
    expect_schedule(
        NULL, "do n1 run r2(x) w2(x-25) c2 r1(x) w1(x-30) c1",
        "*conflict serializable in the order T2, T1*x = 45*were serializable in the order T2, T1*");
    expect_schedule(
        NULL, "do n1 run r1(x) w2(x=2) w1(x=1) w3(x=3)",
        "*view serializable in the order T1, T2, T3*would end with x = 3*final value is x = 100*");
    expect_schedule("mode=locking", "do n1 run r1(x) r2(x) r3(x) w2(x) w3(x) c1 c2 c3",
                    "*T2 had to wait for T1 and T3*cycle of waits T3 → T2 → T3*were serializable*");
}

static enum verdict check_serializable(const char *first, const char *second)
{
    struct scene s;
    struct judgement j;
    char why[320];
    uint64_t entries;
    play(&s, &(struct play){"isolation", {{first, 5000}, {second, 5000}, {"ask n1 SET x 1", 100}}});
    struct check *c = check_new();
    check_keep_history(c);
    assert_true(check_feed_timeline(c, session_timeline(s.session), 0, 0, NULL, &entries));
    struct history *h = check_history(c, why, sizeof why);
    assert_non_null(h);
    consistency_judge(h, CONSISTENCY_SERIALIZABLE, NULL, &j);
    const enum verdict verdict = j.verdict;
    judgement_free(&j);
    check_free(c);
    end_run(&s);
    view_free(&s.view);
    return verdict;
}

static void schedules_have_a_history(void **state)
{
    (void)state;
    const char *serial = "do n1 run x=5 r1(x) w1(x+1) c1 r2(x) w2(x+1) c2";
    assert_int_equal(check_serializable(serial, "do n1 run r2(x) w2(x) c2 r1(x) c1"),
                     VERDICT_PROVEN);
    assert_int_equal(check_serializable(serial, "do n1 run r1(y) r2(x) w1(x) c1 w2(y) c2"),
                     VERDICT_REFUTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_holders_fail_the_check_at_once),
        cmocka_unit_test(excused_harm_is_named_with_its_cause),
        cmocka_unit_test(a_harmless_fault_is_not_blamed),
        cmocka_unit_test(every_discarded_message_is_counted),
        cmocka_unit_test(a_schedule_gets_its_values_and_verdicts),
        cmocka_unit_test(schedules_have_a_history),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
