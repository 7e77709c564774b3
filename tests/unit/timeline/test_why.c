/* Tests the causal chains that explain an event, on simulated clusters and on unusual
 * recordings. */
#include "unit/support/speed.h"
#include "unit/support/unit.h"

#include "unit/support/story.h"
#include "unit/support/why_scene.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* --- heartbeat --- */

static void a_suspicion_is_traced_to_the_fault(void **state)
{
    (void)state;
    struct scene *s = begin("heartbeat", 3, NULL);
    run(s, 2000);
    uint64_t at = act(s, "kill n3");
    run(s, 2000);
    struct why why = explain_event(s, find(s, at, "n1: peer n3 trusted -> suspected", NULL));
    expect_chain(&why, "killed, silence, suspected");
    expect_turn_text(&why, 0, "n3 was killed");
    assert_int_equal(why.turns[0].node, 3);
    expect_turn_text(&why, 1, "n1 heard nothing from n3 for 1");
    expect_turn_text(&why, 1, "its timeout expired");
    expect_turn_text(&why, 2, "after n3 was killed");

    at = act(s, "restart n3");
    run(s, 1000);
    why = explain_event(s, find(s, at, "n1: peer n3 suspected -> trusted", NULL));
    expect_chain(&why, "started, heard, trusted");
    expect_turn_text(&why, 2, "n1 trusts n3 again");

    at = act(s, "pause n2");
    run(s, 2000);
    why = explain_event(s, find(s, at, "n1: peer n2 trusted -> suspected", NULL));
    expect_chain(&why, "paused, silence, suspected");
    at = act(s, "resume n2");
    run(s, 1000);
    why = explain_event(s, find(s, at, "n1: peer n2 suspected -> trusted", NULL));
    expect_chain(&why, "resumed, heard, trusted");

    at = act(s, "cut n1/n2,n3");
    run(s, 2000);
    why = explain_event(s, find(s, at, "n3: peer n1 trusted -> suspected", NULL));
    expect_chain(&why, "cut, silence, suspected");
    expect_turn_text(&why, 0, "n1 was disconnected");
    at = act(s, "heal");
    run(s, 1000);
    why = explain_event(s, find(s, at, "n3: peer n1 suspected -> trusted", NULL));
    expect_chain(&why, "healed, heard, trusted");

    at = act(s, "link n3 n1 --loss 100%");
    run(s, 2000);
    why = explain_event(s, find(s, at, "n1: peer n3 trusted -> suspected", NULL));
    expect_chain(&why, "bad link, silence, suspected");
    expect_turn_text(&why, 2, "after the link between n3 and n1 lost messages");
    why = explain_event(s, find(s, at, "was dropped", NULL));
    expect_chain(&why, "bad link, lost");
    end(s);
}

static void an_unrecorded_cause_is_not_guessed(void **state)
{
    (void)state;
    struct scene *s = begin("heartbeat", 3, NULL);
    run(s, 2000);
    s->hushed = true;
    uint64_t at = act(s, "pause n2");
    run(s, 2000);
    struct why why = explain_event(s, find(s, at, "n1: peer n2 trusted -> suspected", NULL));
    expect_chain(&why, "silence, suspected");
    expect_turn_text(&why, 0, "no recorded fault explains this");
    end(s);
}

static void dropped_events_end_the_chain(void **state)
{
    (void)state;
    struct story s;
    struct why why;
    story_begin(&s);
    node_view(&s, 2, 10 * MS);
    s.seq[2] += 7; /* The cause of the send is among the dropped events. */
    uint64_t seq = beat(&s, 2, 1, 20 * MS);
    received(&s, 2, seq, 1, 21 * MS);
    timeline_flush(s.timeline);
    uint64_t newest = timeline_newest(s.timeline);
    assert_true(find_chain(s.timeline, newest, &why));
    expect_chain(&why, "hole, receive");
    expect_turn_text(&why, 0, "Events of n2 are missing here");
    expect_turn_text(&why, 0, "7 of them");
    assert_true(find_chain(s.timeline, why.turns[0].event, &why));
    assert_int_equal(why.n, 1);
    story_end(&s);
}

/* --- raft --- */

static void the_first_election_is_traced_to_the_start(void **state)
{
    (void)state;
    struct scene *s = begin("raft", 5, NULL);
    run(s, 200);
    struct why why = explain_event(s, find(s, 1, "candidate -> leader", NULL));
    expect_chain(&why, "started, asks, votes, leader");
    end(s);
}

static void a_new_leader_matters_more_than_a_failed_election(void **state)
{
    (void)state;
    struct scene *s = begin("raft", 3, NULL);
    uint32_t old = 0, next = 0;
    char line[60];
    run(s, 3000);
    (void)find(s, 1, "candidate -> leader", &old);
    (void)snprintf(line, sizeof line, "cut n%u/n%u,n%u", old, old % 3 + 1, (old + 1) % 3 + 1);
    uint64_t at = act(s, line);
    run(s, 5000);
    (void)find(s, find(s, at, "candidate -> leader", &next), "-> pre-candidate", NULL);
    struct why why = explain_event(s, timeline_latest_notable_event(s->timeline, 0));
    expect_turn_text(&why, why.n - 1, "became the leader");
    assert_int_equal(why.turns[why.n - 1].node, next);

    /* An election from before the latest fault is not preferred. */
    (void)snprintf(line, sizeof line, "pause n%u", next);
    at = act(s, line);
    run(s, 3000);
    assert_true(timeline_latest_notable_event(s->timeline, 0) > at);
    end(s);
}

static void an_election_is_traced_to_the_loss_of_the_leader(void **state)
{
    (void)state;
    struct scene *s = begin("raft", 5, "pre_vote=false"); /* The first election needs a timeout. */
    uint32_t leader = 0, next = 0;
    char line[40];
    run(s, 3000);
    uint64_t elected = find(s, 1, "candidate -> leader", &leader);
    struct why why = explain_event(s, elected);
    expect_chain(&why, "started, silence, asks, votes, leader");
    expect_turn_text(&why, 1, "did not hear from any leader for");

    snprintf(line, sizeof line, "kill n%u", (unsigned)leader);
    uint64_t at = act(s, line);
    run(s, 3000);
    why = explain_event(s, find(s, at, "candidate -> leader", &next));
    expect_chain(&why, "killed, silence, asks, votes, leader");
    expect_turn_text(&why, 0, "it was the leader in term 1");
    expect_turn_text(&why, 2, "requested votes");
    expect_turn_text(&why, 3, "voted yes");
    expect_turn_text(&why, 4, "became the leader");
    assert_int_equal(why.turns[4].node, next);
    /* A trace event from the same step has the same chain. */
    why = explain_event(s, find(s, at, "raft.Elected", NULL));
    expect_chain(&why, "killed, silence, asks, votes, leader");
    end(s);
}

static void a_reply_is_traced_to_its_request(void **state)
{
    (void)state;
    struct scene *s = begin("raft", 3, NULL);
    run(s, 3000);
    struct entry e;
    uint64_t asked = find(s, timeline_newest(s->timeline) / 2, "f=set", NULL);
    assert_true(timeline_get(s->timeline, asked, &e));
    run(s, 1000);
    uint64_t answered = find(s, asked, "outcome=OK ops=[{f=set", NULL);
    struct why why = explain_event(s, answered);
    expect_turn_text(&why, 0, "Client ");
    expect_turn_text(&why, 0, ": set ");
    expect_turn_text(&why, why.n - 1, "answered client");
    end(s);
}

static void log_truncation_is_traced_to_the_original_write(void **state)
{
    (void)state;
    struct scene *s = begin("raft", 3, NULL);
    uint32_t leader = 0;
    char line[40];
    run(s, 3000);
    find(s, 1, "candidate -> leader", &leader);
    snprintf(line, sizeof line, "link n%u all --cut", (unsigned)leader);
    uint64_t at = act(s, line);
    run(s, 3000);
    act(s, "heal");
    run(s, 1000);
    struct why why = explain_event(s, find(s, at, "cut log log from record", NULL));
    expect_chain(&why, "cut, wrote, leader, deleted");
    expect_turn_text(&why, 1, "it was the leader in term 1");
    expect_turn_text(&why, 3, "from its log");
    end(s);
}

/* --- kv --- */

static void a_recovery_is_traced_to_the_lost_write(void **state)
{
    (void)state;
    struct scene *s = begin("kv", 1, NULL);
    run(s, 1000);
    act(s, "disk n1 --slow 200ms"); /* This keeps some writes unsynced at all times. */
    run(s, 1000);
    uint64_t at = act(s, "power n1");
    run(s, 100);
    uint64_t gone = find(s, at, "n1 exited", NULL);
    struct why why = explain_event(s, gone);
    expect_chain(&why, "asked, wrote, command, power cut");
    act(s, "restart n1");
    run(s, 200);
    why = explain_event(s, find(s, gone, "kv.RecoveryDone", NULL));
    expect_chain(&why, "asked, wrote, power cut, started, recovery done");
    expect_turn_text(&why, 1, "it was not on disk yet");
    expect_turn_text(&why, 2, "of unsynced data were lost");
    expect_turn_text(&why, 3, "it recovered its log up to record ");

    why = explain_event(s, find(s, 1, "outcome=OK ops=[{f=set", NULL));
    expect_chain(&why, "asked, wrote, synced, answered");
    end(s);
}

/* --- limiter --- */

static void a_rejection_is_traced_to_the_last_admitted_request(void **state)
{
    (void)state;
    struct scene *s = begin("limiter", 3, "shape=silent");
    run(s, 1000);
    uint64_t at = act(s, "do n1 burst 20");
    run(s, 500);
    struct why why = explain_event(s, find(s, at, "outcome=REFUSED", NULL));
    expect_chain(&why, "command, burst, last slot, rejected");
    expect_turn_text(&why, 0, "n1 was told to run \"burst 20\"");
    expect_turn_text(&why, 1, "20 requests arrived at once");
    expect_turn_text(&why, 3, "The token bucket in n2 rejected a request");
    expect_turn_text(&why, 3, "it can admit the next request in ");
    end(s);
}

/* --- untrusted input --- */

static void expect_printable(const char *text, size_t size)
{
    size_t n = strnlen(text, size);
    assert_true(n < size);
    assert_true(n == 0 || text_printable(bytes_of(text, n)));
}

static void explanations_are_bounded_and_printable(void **state)
{
    (void)state;
    struct story s;
    struct why why;
    char *line = malloc(40000);
    assert_non_null(line);
    for (size_t i = 0; i + 3 < 40000; i += 3) /* Mix three-byte characters with terminal escapes. */
        memcpy(line + i, i % 300 ? "\xe2\x82\xac" : "\x1b[2", 3);
    line[39999] = line[39998] = line[39997] = 0;
    story_begin(&s);
    command(&s, line, NULL, 2, 10 * MS);
    /* Two nodes reply to each other in one very long chain. */
    uint64_t seq = beat(&s, 1, 2, 20 * MS);
    for (uint64_t i = 1; i < 20000; i++) {
        uint32_t from = i % 2 ? 1 : 2, to = 3 - from;
        received(&s, from, seq, to, (20 + i) * MS);
        seq = beat(&s, to, from, (20 + i) * MS);
    }
    timeline_flush(s.timeline);
    clock_t began = clock();
    uint64_t newest = timeline_newest(s.timeline);
    for (uint64_t at = 1; at <= newest; at += at < 100 ? 1 : 997) {
        assert_true(find_chain(s.timeline, at, &why));
        for (size_t i = 0; i < why.n; i++) {
            expect_printable(why.turns[i].head, WHY_HEAD_MAX);
            expect_printable(why.turns[i].detail, WHY_DETAIL_MAX);
            expect_printable(why.turns[i].mark, WHY_MARK_MAX);
        }
    }
    report_speed("140 answers to why in a chain of 40,000 events",
                 (double)(clock() - began) * 1e3 / CLOCKS_PER_SEC, 7000);
    assert_false(find_chain(s.timeline, newest + 1, &why));
    assert_false(find_chain(s.timeline, 0, &why));
    story_end(&s);
    free(line);
}

static void a_user_command_has_no_cause(void **state)
{
    (void)state;
    struct scene *s = begin("heartbeat", 2, NULL);
    run(s, 100);
    uint64_t at = act(s, "kill n2");
    run(s, 100);
    struct why why = explain_event(s, find(s, at, "you: kill n2", NULL));
    assert_int_equal(why.n, 1);
    why = explain_event(s, find(s, at, "n2 exited", NULL));
    assert_int_equal(why.n, 2);
    end(s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_suspicion_is_traced_to_the_fault),
        cmocka_unit_test(an_unrecorded_cause_is_not_guessed),
        cmocka_unit_test(dropped_events_end_the_chain),
        cmocka_unit_test(the_first_election_is_traced_to_the_start),
        cmocka_unit_test(an_election_is_traced_to_the_loss_of_the_leader),
        cmocka_unit_test(a_new_leader_matters_more_than_a_failed_election),
        cmocka_unit_test(a_reply_is_traced_to_its_request),
        cmocka_unit_test(log_truncation_is_traced_to_the_original_write),
        cmocka_unit_test(a_recovery_is_traced_to_the_lost_write),
        cmocka_unit_test(a_rejection_is_traced_to_the_last_admitted_request),
        cmocka_unit_test(explanations_are_bounded_and_printable),
        cmocka_unit_test(a_user_command_has_no_cause),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
