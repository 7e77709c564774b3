/* Applies chosen faults, and checks what the incidents say about them. */
#include "sim/narrated_sandbox.h"

#include "lab.h"

/* Each command is followed by six seconds. The texts must appear in the last one's incident. */
static const struct {
    const char *protocol, *commands[3], *texts[3];
} stories[] = {
    {"heartbeat",
     {"pause n3", "kill n2"},
     {"n2 was suspected after", "n1 and n4 heard nothing from n2 for a whole timeout of 1 s"}},
    {"heartbeat", {"isolate n2", "kill n2"}, {"already isolated, so no other node could see"}},
    {"heartbeat", {"pause n2", "isolate n2"}, {"n2 was already paused"}},
    {"heartbeat", {"clock n1 --skew 5s"}, {"tolerated", "No node has reacted"}},
    {"raft", {"kill leader"}, {"became the leader after", "had a majority", "4 of the 5 nodes"}},
    {"raft", {"kill n1,n2", "kill n3"}, {"blocked", "need 3 of the 5 voters"}},
    {"raft", {"isolate leader", "heal"}, {"recovered"}},
    {"heartbeat",
     {"link n1 all --cut"},
     {"Network partition", "You isolated n1.", "n1 was declared dead, although"}},
    {"heartbeat", {"kill n4", "cut n1/n2,n3"}, {"Network partition", "n1 is still running"}},
    {"heartbeat", {"kill n1", "link n3 n4 --delay 100ms"}, {"tolerated", "another fault"}},
    {"raft", {"link all all --delay 500ms", "heal"}, {"became the leader after"}},
    {"raft", {"pause leader", "kill leader"}, {", the leader."}},
    {"raft",
     {"kill n1,n2,n3", "ask n4 SET x 1"},
     {"SET x 1 failed", "could not reach a leader", "need 3 of the 5 voters"}},
    {"gossip", {"link n1 all --cut", "kill n2"}, {"detected", "n1 has no peer left"}},
    {"gossip", {"pause n2", "isolate n3"}, {"n3 was declared dead, although"}},
    {"gossip", {"pause n2", "do n3 tell news"}, {"blocked", "n2 is paused and has not"}},
    {"gossip",
     {"set all exchange_ms=0 retransmits=1", "do n3 tell news"},
     {"not received the update", "stays stale"}},
    {"heartbeat", {"link n1 n2 --delay 500ms"}, {"n1 waited", "within its timeout"}},
    {"heartbeat",
     {"link n1 n2 --delay 2s"},
     {"wrongly suspected", "trusted each other again", "only one gap"}},
    {"heartbeat", {"pause n2"}, {"a false positive, because n2 had not crashed"}},
    {"gossip", {"kill n2", "do n3 tell news", "restart n2"}, {"n2 caught up on the update"}},
    {"heartbeat", {"kill n2,n3"}, {"heard from n2 and n3 for the last time"}},
    {"gossip", {"pause n2", "kill n2"}, {"already considered n2 dead"}},
    {"gossip", {"kill n1", "link n1 n5 --cut"}, {"tolerated", "n1 was already down"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'"},
     {"can neither commit nor abort", "voted yes", "until n1 returns"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'", "restart n1"},
     {"presumed that", "released their locks"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'", "isolate n1"},
     {"until n1 returns and the network heals"}},
    {"twopc", {"break n1 --at 'twopc.Logging record=COMMIT'"}, {"their connections to n1 close"}},
    {"twopc", {"kill n2", "kill n3"}, {"cannot commit, because n2 and n3 are down"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'", "link n1 n2 --cut"},
     {"until n1 returns. n2 must also wait for the network to heal"}},
    {"twopc", {"kill n4", "restart n4"}, {"n1 was connected to n4 again"}},
    {"twopc", {"do n3 veto"}, {"n3 voted no, so", "received a no vote from n3"}},
    {"twopc", {"pause n3"}, {"got no reply to an operation on n3"}},
    {"twopc", {"kill n3"}, {"connection to n3, so it aborted"}},
    {"gossip", {"isolate n3", "do n3 tell news"}, {"blocked", "n8 are partitioned"}},
    {"quorum", {"ask n4 SET y 70", "ask n5 GET y"}, {"GET y returned 70", "found version v1"}},
    {"quorum", {"isolate n1", "ask n1 GET x"}, {"needed two replies but had only its own"}},
    {"kafka",
     {"kill n1", "isolate n3"},
     {"so it started an election", "stepped down as the controller"}},
    {"gossip", {"kill n2"}, {"pinged n2 and got no reply", "declared it dead"}},
    {"gossip", {"pause n2"}, {"heard through gossip that n2 was suspected"}},
    {"quorum", {"kill n2", "kill n3"}, {"blocked", "heard from only n1"}},
    {"quorum", {"kill n2", "restart n2"}, {"hinted handoff", "n2 received a write"}},
    {"quorum", {"pause n3", "resume n3"}, {"The first queued write reached n3"}},
    {"quorum", {"kill n1,n2", "ask n4 SET x 1"}, {"the new value was never sent"}},
    {"quorum", {"isolate n1"}, {"tolerated", "through n1 cannot succeed"}},
    {"quorum",
     {"link n1 all --delay 2s", "kill n2"},
     {"degraded", "writes through n4 have failed"}},
    {"kafka", {"kill n1", "restart n1"}, {"n1 was back in sync after"}},
    {"kafka", {"kill n1"}, {"took over partition 0", "the controller, got no heartbeat from n1"}},
    {"kafka", {"kill n1", "kill n2"}, {"The brokers lost their majority"}},
    {"kafka", {"pause n6"}, {"n6 is not reading", "no broker expects heartbeats, and no other"}},
    {"kafka", {"link n4 n5 --cut"}, {"clients talk only to brokers"}},
    {"kafka", {"isolate n1", "heal"}, {"learned of a higher Raft term from n1"}},
    {"kafka",
     {"kill n3", "kill n1", "restart n3"},
     {"had received no heartbeat from n1", "moved to n2"}},
    {"kafka", {"link n4 all --delay 900ms"}, {"n4 is still retrying"}},
    {"kafka", {"pause n6", "resume n6"}, {"n6 continued reading partition 0"}},
    {"kv", {"power n1", "restart n1"}, {"The log was complete"}},
    {"eventual", {"isolate n3", "heal"}, {"The replicas converged after"}},
    {"hashing", {"do n3 leave"}, {"of 24 keys"}},
    {"limiter", {"do n1 burst 14"}, {"The token bucket on n2 admitted"}},
};

static void the_main_faults_are_explained(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof stories / sizeof *stories; i++) {
        struct scene s;
        begin(&s, (struct cluster_instance){.protocol = stories[i].protocol}, 0,
              (struct session_options){.seed = 1, .watchable = true});
        run(&s, 4000);
        for (size_t k = 0; k < 3 && stories[i].commands[k]; k++) {
            assert_true(act(&s, stories[i].commands[k]));
            run(&s, 6000);
        }
        for (size_t k = 0; k < 3 && stories[i].texts[k]; k++)
            assert_displayed(&s.view, stories[i].texts[k]);
        const Orrery__Incident *focus = focus_of(s.view.incidents);
        for (size_t k = 0; k < focus->n_actions; k++)
            assert_true(act(&s, focus->actions[k]->command));
        end_run(&s);
        view_free(&s.view);
    }
}

static void begin_watchable(struct scene *s, const char *protocol, uint64_t seed)
{
    print_message("%s, seed %" PRIu64 "\n", protocol, seed);
    begin(s, (struct cluster_instance){.protocol = protocol}, 0,
          (struct session_options){.seed = seed, .watchable = true});
    run(s, 4000);
}

/* Returns the incident that has the focus `ms` after the command. */
static const Orrery__Incident *after(struct scene *s, const char *command, uint64_t ms)
{
    assert_true(act(s, command));
    run(s, ms);
    return focus_of(s->view.incidents);
}

static const Orrery__IncidentStep *step_with(const Orrery__Incident *x, const char *text)
{
    for (size_t i = 0; i < x->n_steps; i++)
        if (strstr(x->steps[i]->sentence, text))
            return x->steps[i];
    return NULL;
}

static void a_closed_connection_is_not_called_a_timeout(void **state)
{
    bool lost = false, absent = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct scene s;
        begin_watchable(&s, "twopc", seed);
        run(&s, seed * 200);
        const Orrery__Incident *x = after(&s, "kill n3", 6000);
        assert_null(step_with(x, "no reply to an operation"));
        lost |= step_with(x, "lost its connection to n3") != NULL;
        absent |= step_with(x, "had no connection to n3") != NULL;
        for (size_t i = 0; i < x->n_bands && !step_with(x, "did not get a vote"); i++)
            assert_string_not_equal(x->bands[i]->label, "waiting for n3");
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(lost && absent);
}

static void a_client_is_drawn_with_its_unanswered_request(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "twopc", 1);
    const Orrery__Incident *x = after(&s, "pause n1", 6000);
    const Orrery__IncidentStep *gave_up = step_with(x, "gave up");
    bool drawn = false;
    for (size_t i = 0; gave_up && i < x->n_messages; i++)
        drawn |= x->messages[i]->from == gave_up->nodes[0] &&
                 x->messages[i]->sent_ns < gave_up->at_ns - 1e9;
    assert_true(drawn);
    end_run(&s);
    view_free(&s.view);
}

static void a_partial_repair_says_that_work_is_still_blocked(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "twopc", 1);
    (void)after(&s, "kill n1,n2", 1000);
    (void)after(&s, "restart n1", 30000);
    assert_displayed(&s.view, "after the repair, but some work is still blocked");
    /* The restarted coordinator never had a connection to lose. */
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++)
        assert_null(step_with(s.view.incidents->incidents[i], "lost its connection to n2"));
    end_run(&s);
    view_free(&s.view);
}

static void a_message_that_waited_for_a_repair_counts_as_contact(void **state)
{
    bool waited = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 8 && !waited; seed++) {
        struct scene s;
        begin_watchable(&s, "twopc", seed);
        (void)after(&s, "isolate n2", 2000);
        const Orrery__Incident *x = after(&s, "heal", 4000);
        const Orrery__IncidentStep *contact = step_with(x, "got through");
        waited =
            contact && event_at(session_timeline(s.session), contact->event, contact->at_ns).cause <
                           (uint64_t)x->event;
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(waited);
}

/* The resumed node completes a majority, often by answering a request that was already waiting. */
static void an_election_names_the_winning_term(void **state)
{
    bool earlier = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct scene s;
        begin_watchable(&s, "raft", seed);
        uint32_t killed = after(&s, "kill leader", 2000)->nodes[0];
        uint32_t isolated = after(&s, "isolate leader", 50)->nodes[0], paused = 1;
        while (paused == killed || paused == isolated)
            paused++;
        (void)after(&s, PHRASE("pause n%u", paused), 1500);
        const Orrery__Incident *x = after(&s, "resume all", 3000);
        for (size_t i = 0; i < x->n_bands; i++)
            if (x->bands[i]->style == ORRERY__INCIDENT_BAND__STYLE__LEADING)
                assert_non_null(step_with(x, x->bands[i]->label + strlen("leader of ")));
        if (step_with(x, "had begun earlier")) {
            earlier = true;
            assert_null(step_with(x, "ran out first"));
        }
        assert_non_null(step_with(after(&s, "heal", 4000), "learned of a higher term, "));
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(earlier);
}

/* With two followers cut off from each other, only the third one can win. */
static void candidates_without_a_majority_are_not_left_out(void **state)
{
    bool minority = false, healed = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct scene s;
        begin_watchable(&s, "raft", seed);
        (void)after(&s, "isolate n5", 2000);
        (void)after(&s, "link n1 n2 --cut", 2000);
        const Orrery__Incident *x = after(&s, "pause leader", 550);
        if (step_with(x, "could not reach a majority")) {
            minority = true;
            assert_null(step_with(x, "ran out first"));
        }
        if (x->state == ORRERY__INCIDENT__STATE__UNFOLDING) {
            healed = true;
            assert_non_null(strstr(after(&s, "heal", 4000)->headline, "became the leader"));
        }
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(minority && healed);
}

static void failed_campaigns_are_split_when_a_majority_returns(void **state)
{
    struct scene s;
    bool split = false;
    (void)state;
    begin_watchable(&s, "raft", 1);
    (void)after(&s, "pause n1,n2", 2000);
    (void)after(&s, "isolate n3", 3000);
    (void)after(&s, "resume n1", 3000);
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++)
        split |=
            step_with(s.view.incidents->incidents[i], "Later, n3 campaigned, could not") != NULL;
    assert_true(split);
    end_run(&s);
    view_free(&s.view);
}

static void a_repair_mentions_an_update_until_it_has_spread(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "gossip", 1);
    (void)after(&s, "isolate n3", 500);
    (void)after(&s, "do n3 tell news", 4000);
    assert_non_null(strstr(after(&s, "heal", 50)->waiting, "not received the update \"news\""));
    run(&s, 30000);
    assert_null(strstr(focus_of(s.view.incidents)->waiting, "news"));
    end_run(&s);
    view_free(&s.view);
}

static void a_consumer_crash_leaves_out_the_producers(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "kafka", 1);
    assert_null(step_with(after(&s, "kill n6", 4000), "new write"));
    end_run(&s);
    view_free(&s.view);
}

/* Any broker may be the first to apply the record, depending on who the controller is. */
static void a_broker_is_marked_offline_before_its_partitions_move(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 24; seed++) {
        struct scene s;
        bool offline = false, moved = false;
        print_message("kafka failover, seed %" PRIu64 "\n", seed);
        begin(&s, (struct cluster_instance){.protocol = "kafka"}, 0,
              (struct session_options){.seed = seed, .watchable = true});
        run(&s, 6000);
        assert_true(act(&s, seed % 2 ? "kill n1" : "isolate n2"));
        if (seed % 4 == 1) { /* The failover has to wait until a restart restores the majority. */
            (void)after(&s, "kill n3", 6000);
            assert_true(act(&s, "restart n3"));
        }
        run(&s, 8000);
        const Orrery__Incident *x = focus_of(s.view.incidents);
        for (size_t i = 0; i < x->n_steps && !moved; i++) {
            offline |= strstr(x->steps[i]->sentence, "offline") != NULL;
            moved = strstr(x->steps[i]->sentence, "leadership") != NULL;
        }
        assert_true(offline);
        end_run(&s);
        view_free(&s.view);
    }
}

/* n1 suffers the first fault, and its troubles must stay out of the account of the second. */
static void overlapping_faults_are_kept_apart(void **state)
{
    static const char *const cases[][3] = {{"heartbeat", "kill n1", "pause n2"},
                                           {"raft", "isolate n1", "kill n2,n3"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        begin(&s, (struct cluster_instance){.protocol = cases[i][0]}, 0,
              (struct session_options){.seed = 1, .watchable = true});
        run(&s, 4000);
        assert_true(act(&s, cases[i][1]));
        run(&s, 3000);
        uint32_t first = s.view.incidents->focus;
        assert_true(act(&s, cases[i][2]));
        run(&s, 2000);
        end_run(&s);
        const Orrery__Incident *second = focus_of(s.view.incidents);
        assert_true(second->n_steps > 1 && second->from_ns > second->at_ns - 1e9);
        for (size_t k = 0; k < second->n_steps; k++)
            assert_null(strstr(second->steps[k]->sentence, "n1"));
        for (size_t k = 0; k < second->n_bands; k++)
            assert_true(second->bands[k]->node != 1 || second->bands[k]->from_ns < second->from_ns);
        for (size_t k = 0; k < s.view.incidents->n_incidents; k++)
            if (s.view.incidents->incidents[k]->id == first)
                assert_string_equal(s.view.incidents->incidents[k]->waiting,
                                    "This fault is still in effect.");
        view_free(&s.view);
    }
}

static void a_later_fault_does_not_change_an_outcome(void **state)
{
    static const char *const cases[][5] = {
        {"raft", "kill leader", "kill leader", "kill leader"},
        {"raft", "pause leader", "isolate leader", "kill leader"},
        {"raft", "kill n1,n2", "kill n3", "restart n1,n2"},
        {"quorum", "kill n2", "kill n3", "restart n2"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        begin(&s, (struct cluster_instance){.protocol = cases[i][0]}, 0,
              (struct session_options){.seed = 1, .watchable = true});
        run(&s, 4000);
        assert_true(act(&s, cases[i][1]));
        run(&s, 6000);
        const uint32_t first = s.view.incidents->focus;
        const Orrery__Incident__State outcome = focus_of(s.view.incidents)->state;
        bool has_blocked = false;
        for (const char *const *command = cases[i] + 2; *command; command++) {
            assert_true(act(&s, *command));
            run(&s, 6000);
            for (size_t k = 0; k < s.view.incidents->n_incidents; k++) {
                const Orrery__Incident *x = s.view.incidents->incidents[k];
                has_blocked |= x->state == ORRERY__INCIDENT__STATE__BLOCKED;
                assert_true(x->id != first || x->state == outcome);
            }
        }
        assert_true(has_blocked);
        end_run(&s);
        view_free(&s.view);
    }
}

static void a_bug_is_not_blamed_on_a_harmless_fault(void **state)
{
    static const char *const bug = "short-timeout";
    struct scene s;
    bool violation = false, false_suspicion = false;
    (void)state;
    begin(&s, (struct cluster_instance){.protocol = "heartbeat", .flaws = &bug, .n_flaws = 1}, 4,
          (struct session_options){.seed = 1});
    run(&s, 100);
    assert_true(act(&s, "link n1 n2 --delay 1ms") && act(&s, "disk n3 --slow 1s"));
    run(&s, 20000);
    end_run(&s);
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++) {
        const Orrery__Incident *x = s.view.incidents->incidents[i];
        violation |= x->kind == ORRERY__INCIDENT__KIND__VIOLATION;
        false_suspicion |= strcmp(x->label, "False suspicion") == 0;
        for (size_t k = 0; x->kind == ORRERY__INCIDENT__KIND__FAULT && k < x->n_steps; k++)
            assert_null(strstr(x->steps[k]->sentence, "suspected"));
    }
    assert_true(violation && false_suspicion);
    view_free(&s.view);
}

static void a_clock_jump_explains_an_early_timeout(void **state)
{
    const char *bug = "wall-clock";
    struct scene s;
    (void)state;
    begin(&s, (struct cluster_instance){.protocol = "heartbeat", .flaws = &bug, .n_flaws = 1}, 4,
          (struct session_options){.seed = 1});
    run(&s, 4000);
    assert_true(act(&s, "clock n1 --skew 2s"));
    run(&s, 400);
    end_run(&s);
    assert_non_null(
        step_with(s.view.incidents->incidents[1], "n2, n3 and n4, although a heartbeat"));
    view_free(&s.view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_main_faults_are_explained),
        cmocka_unit_test(a_clock_jump_explains_an_early_timeout),
        cmocka_unit_test(a_closed_connection_is_not_called_a_timeout),
        cmocka_unit_test(a_client_is_drawn_with_its_unanswered_request),
        cmocka_unit_test(a_partial_repair_says_that_work_is_still_blocked),
        cmocka_unit_test(a_message_that_waited_for_a_repair_counts_as_contact),
        cmocka_unit_test(an_election_names_the_winning_term),
        cmocka_unit_test(candidates_without_a_majority_are_not_left_out),
        cmocka_unit_test(failed_campaigns_are_split_when_a_majority_returns),
        cmocka_unit_test(a_repair_mentions_an_update_until_it_has_spread),
        cmocka_unit_test(a_consumer_crash_leaves_out_the_producers),
        cmocka_unit_test(a_broker_is_marked_offline_before_its_partitions_move),
        cmocka_unit_test(overlapping_faults_are_kept_apart),
        cmocka_unit_test(a_later_fault_does_not_change_an_outcome),
        cmocka_unit_test(a_bug_is_not_blamed_on_a_harmless_fault),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
