/* The checks of a busy run fall behind, say so, and then find what `orrery check` finds. */
#include "narrated_sandbox.h"

#include "check/review.h"
#include "incidents/checking.h"
#include "incidents/explanations.h"

#include <stdio.h>

static const struct cluster_load crowd = {
    .clients = 16, .keys = 1, .value_bytes = 8, .mix = {[LOAD_GET] = 1, [LOAD_SET] = 9}};

static void begin_busy_run(struct scene *s, const char *bug)
{
    char why[600];
    const struct cluster_instance raft = {"raft", .flaws = &bug, .n_flaws = bug != NULL};
    const struct cluster_group group = {.nodes = 3, .instances = &raft, .n_instances = 1};
    const struct session_options options = {
        .groups = &group, .n_groups = 1, .seed = 1, .load = &crowd, .ready = ignore_ready};
    *s = (struct scene){.session = session_detached(&options, why, sizeof why)};
    assert_non_null(s->session);
    struct timeline *t = session_timeline(s->session);
    view_init(&s->view, &(struct terminal_options){.source = terminal_source_timeline(t)});
    s->tracker = incidents_new(t, INCIDENTS_CHECKED | INCIDENTS_LIVE);
    incidents_set_busy(s->tracker, true);
    while (timeline_newest(t) < UINT64_C(2) * BUSY_EVENTS_PER_SECOND)
        simulate(s, 10);
}

static void finish(struct scene *s)
{
    end_run(s);
    view_free(&s->view);
}

static size_t count_violations(struct scene *s)
{
    uint64_t revision = 0;
    size_t n = 0;
    Orrery__Incidents *all = incidents_changes_since(s->tracker, &revision);
    for (size_t i = 0; i < all->n_incidents; i++)
        n += all->incidents[i]->kind == ORRERY__INCIDENT__KIND__VIOLATION;
    orrery__incidents__free_unpacked(all, NULL);
    return n;
}

static size_t count_failed_checks(struct scene *s)
{
    const struct finding *all;
    uint64_t entries;
    size_t failed = 0;
    struct check *c = check_timeline(session_timeline(s->session), 0, 0, NULL, &entries);
    for (uint32_t i = 0, n = check_findings(c, &all); i < n; i++)
        failed += all[i].verdict == VERDICT_REFUTED;
    check_free(c);
    return failed;
}

static void catch_up(struct scene *s)
{
    assert_true(incidents_catch_up(s->tracker, UINT64_MAX));
    incidents_review(s->tracker);
    assert_string_equal(incidents_unchecked(s->tracker).notice, "");
}

static bool says_that_nothing_is_wrong(struct scene *s)
{
    Orrery__Why *why = explanation_of_present(s->tracker, 0);
    bool says = strstr(why->lead, "Nothing is wrong") != NULL;
    orrery__why__free_unpacked(why, NULL);
    return says;
}

static void a_healthy_run_is_called_healthy_only_once_it_is_checked(void **state)
{
    struct scene s;
    (void)state;
    begin_busy_run(&s, NULL);
    update(&s);
    uint64_t from = incidents_unchecked(s.tracker).from;
    assert_in_range(from, 1, timeline_newest(session_timeline(s.session)));
    assert_non_null(strstr(incidents_unchecked(s.tracker).notice, "catching up"));
    assert_false(says_that_nothing_is_wrong(&s));
    catch_up(&s); /* Some requests are open, and the review must leave them so. */
    assert_true(says_that_nothing_is_wrong(&s));
    run(&s, 50);
    catch_up(&s);
    assert_int_equal(count_violations(&s), 0);
    finish(&s);
}

static void a_violation_in_a_busy_second_is_found_later(void **state)
{
    struct scene s;
    (void)state;
    begin_busy_run(&s, "log-not-synced");
    assert_true(act(&s, "power all") && act(&s, "restart all"));
    size_t failed = 0;
    for (int i = 0; i < 20 && !failed; i++) {
        run(&s, 100);
        failed = count_failed_checks(&s);
    }
    assert_int_not_equal(failed, 0);
    assert_int_equal(count_violations(&s), 0);
    catch_up(&s);
    assert_int_not_equal(count_violations(&s), 0);
    incidents_finish(s.tracker);
    assert_int_equal(count_violations(&s), failed);
    finish(&s);
}

static void events_that_are_gone_are_named(void **state)
{
    char why[200], span[80];
    (void)state;
    struct timeline_options options = {.window_bytes = 1};
    orrery__run_info__init(&options.info);
    struct timeline *t = timeline_new(&options, why, sizeof why);
    struct tracker *tracker = incidents_new(t, INCIDENTS_CHECKED | INCIDENTS_LIVE);
    incidents_set_busy(tracker, true);
    while (timeline_oldest(t) <= BUSY_EVENTS_PER_SECOND + 1) {
        Orrery__Operator command = ORRERY__OPERATOR__INIT;
        Orrery__Event event = ORRERY__EVENT__INIT;
        event.body_case = ORRERY__EVENT__BODY_OPERATOR;
        event.operator_ = &command;
        (void)timeline_operator(t, 1, 1, &event);
        timeline_flush(t);
        assert_true(incidents_read(tracker, UINT64_MAX));
    }
    assert_true(incidents_catch_up(tracker, UINT64_MAX));
    (void)snprintf(span, sizeof span, "from e%d to e%" PRIu64 " were not checked",
                   BUSY_EVENTS_PER_SECOND + 1, timeline_newest(t));
    assert_non_null(strstr(incidents_unchecked(tracker).notice, span));
    incidents_free(tracker);
    timeline_free(t);
}

/* The search that runs as replies arrive costs a hundred times as much as a review. */
static void many_concurrent_writes_are_left_to_a_review(void **state)
{
    struct scene s;
    struct entry e;
    (void)state;
    begin_busy_run(&s, NULL);
    struct check *c = check_new();
    check_allow_reviews(c);
    for (uint64_t i = 1; timeline_get(session_timeline(s.session), i, &e); i++)
        check_entry(c, &e);
    assert_true(check_review_backlog(c).is_due);
    check_end(c, 0);
    assert_int_equal(check_review_backlog(c).from, 0);
    assert_int_equal(check_verdict(c), VERDICT_PROVEN);
    check_free(c);
    finish(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_healthy_run_is_called_healthy_only_once_it_is_checked),
        cmocka_unit_test(a_violation_in_a_busy_second_is_found_later),
        cmocka_unit_test(events_that_are_gone_are_named),
        cmocka_unit_test(many_concurrent_writes_are_left_to_a_review)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
