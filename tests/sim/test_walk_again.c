/* Tests share links to walkthroughs, which must open at the same step and be able to continue. */
#include "unit/support/unit.h"

#include "session/shared.h"
#include "sim/led_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Omits the check results, which are updated only periodically. */
static struct buf pack_lab_state(const struct page *p)
{
    struct buf packed = {0};
    Orrery__LabState s = *p->lab->lab;
    s.n_checks = 0;
    orrery__lab_state__pack(&s, buf_extend(&packed, orrery__lab_state__get_packed_size(&s)));
    return packed;
}

static void expect_same_lab_state(const struct page *a, const struct page *b)
{
    struct buf x = pack_lab_state(a), y = pack_lab_state(b);
    assert_true(bytes_equal(buf_bytes(&x), buf_bytes(&y)));
    buf_free(&x);
    buf_free(&y);
}

static void test_a_link_resumes_at_the_same_step(void **state)
{
    (void)state;
    struct page first, second;
    open_page(&first, "heartbeat", "");
    act(&first, "pace 20");
    lead_to(&first, 2);
    char *link = request_link(&first);
    assert_in_range(strlen(link), 100, 1000);
    open_page(&second, "", link);
    wait_for_lab_state(&second);
    assert_string_equal(second.opened->opened->lab->name, "heartbeat");
    assert_string_equal(second.opened->opened->note, "");
    assert_true(second.lab->lab->beats[1]->done);
    expect_same_lab_state(&first, &second);
    leave(&first);
    lead_to(&second, 3);
    leave(&second);
    free(link);
}

enum { HANDS_ON_STEP = 2 }; /* The position of the hands-on step in the rate-limiting lab. */

static const Orrery__HandsOnState *hands_on(const struct page *p)
{
    return p->lab->lab->beats[HANDS_ON_STEP - 1]->hands_on;
}

static void request_attempt(struct page *p, const char *value)
{
    Orrery__LabDo verb = ORRERY__LAB_DO__INIT;
    verb.verb_case = ORRERY__LAB_DO__VERB_ATTEMPT;
    verb.attempt = (char *)(uintptr_t)value;
    lab_do(p, &verb);
}

static void attempt(struct page *p, const char *value)
{
    uint32_t before = hands_on(p)->attempts;
    request_attempt(p, value);
    while (hands_on(p)->attempts == before || hands_on(p)->busy)
        uv_run(&loop, UV_RUN_ONCE);
    assert_string_equal(hands_on(p)->value, value);
}

static void test_a_link_keeps_the_attempts_of_a_hands_on_step(void **state)
{
    (void)state;
    struct page first, second;
    open_page(&first, "rate-limiting", "");
    act(&first, "pace 100");
    lead_to(&first, HANDS_ON_STEP);
    request_attempt(&first, "99");
    assert_int_equal(first.answer->kind_case, ORRERY__TELL__KIND_REFUSED);

    /* An attempt that times out has no result, and the step stays open. */
    act(&first, "pause n2");
    attempt(&first, "9");
    assert_true(*hands_on(&first)->failed && !hands_on(&first)->reached);
    assert_null(first.lab->lab->beats[HANDS_ON_STEP - 1]->shown);
    act(&first, "resume n2");

    request_attempt(&first, "3");
    attempt(&first, "14");
    char *link = request_link(&first);
    open_page(&second, "", link);
    wait_for_lab_state(&second);
    assert_string_equal(second.opened->opened->note, "");
    expect_same_lab_state(&first, &second);
    leave(&first);
    attempt(&second, "9");
    assert_true(hands_on(&second)->reached);
    lead_to(&second, HANDS_ON_STEP + 1);
    assert_false(hands_on(&second)->open);
    leave(&second);
    free(link);
}

static void test_a_link_to_an_unknown_lab_opens_with_a_note(void **state)
{
    (void)state;
    struct page first, second;
    char why[400];
    struct buf text = {0};
    static char name[] = "no-such-lab";
    open_page(&first, "heartbeat", "");
    char *link = request_link(&first);
    Orrery__SharedRun *run = shared_decode_link(link, why, sizeof why);
    assert_non_null(run);
    char *was = run->lab->lab;
    run->lab->lab = name;
    assert_true(shared_encode_link(run, &text, why, sizeof why));
    run->lab->lab = was;
    orrery__shared_run__free_unpacked(run, NULL);
    open_page(&second, "", (char *)text.base);
    assert_null(second.opened->opened->lab);
    assert_non_null(strstr(second.opened->opened->note, "without its lab, no-such-lab"));
    leave(&first);
    leave(&second);
    buf_free(&text);
    free(link);
}

/* These links were made with the first revision of each lab and sandbox. Opening a link fails if
 * the events differ. */
static void test_older_links_replay_without_their_steps(void **state)
{
    (void)state;
    static char line[SHARED_TEXT_MAX];
    FILE *links = fopen(ORRERY_SOURCE "/tests/sim/first-revision-links.txt", "r");
    int n = 0;
    assert_non_null(links);
    for (; fgets(line, sizeof line, links); n++) {
        struct page p;
        print_message("%.*s\n", (int)strcspn(line, " "), line);
        open_page(&p, "", strchr(line, ' ') + 1);
        assert_null(p.opened->opened->lab);
        assert_non_null(strstr(p.opened->opened->note, "another revision of the walkthrough"));
        end_run(&p);
        leave(&p);
    }
    assert_true(n > 0);
    assert_int_equal(fclose(links), 0);
}

static void test_an_attempt_from_a_newer_edition_is_refused(void **state)
{
    (void)state;
    static const struct connection_ops ops = {on_message, none_waiting};
    Orrery__TaskAttempt attempt = ORRERY__TASK_ATTEMPT__INIT, *attempts[] = {&attempt};
    Orrery__Open open = ORRERY__OPEN__INIT;
    Orrery__Ask a = ORRERY__ASK__INIT;
    char task[] = "heartbeat/mutual-suspicion";
    attempt.edition = 1000;
    open.lab = task;
    open.attempts = attempts;
    open.n_attempts = 1;
    a.kind_case = ORRERY__ASK__KIND_OPEN;
    a.open = &open;
    for (open.review = 0; open.review <= 1; open.review++) {
        struct page p = {.connection = connection_new(runs, &ops, &p)};
        ask(&p, &a);
        assert_true(p.answer && p.answer->kind_case == ORRERY__TELL__KIND_REFUSED &&
                    strstr(p.answer->refused->sentence, "edition 1000"));
        leave(&p);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_link_resumes_at_the_same_step),
        cmocka_unit_test(test_a_link_keeps_the_attempts_of_a_hands_on_step),
        cmocka_unit_test(test_a_link_to_an_unknown_lab_opens_with_a_note),
        cmocka_unit_test(test_older_links_replay_without_their_steps),
        cmocka_unit_test(test_an_attempt_from_a_newer_edition_is_refused),
    };
    return cmocka_run_group_tests(tests, begin_runs, end_runs);
}
