/* Changes a run in ways whose effect on the explanation is known: it splits a command, swaps one
 * fault for another, or appends an action. The seed chooses the nodes, the faults and the timing.
 */
#include "sim/played_sandbox.h"

#include "incidents/explanations.h"

#include <stdio.h>

enum { SETTLE_MS = 9000, LINES_MAX = 24 };

static const struct cluster_case {
    const char *protocol;
    const char *harmless[2]; /* A setting and a command, or NULL. */
    bool remembers_silence;  /* The other nodes hold a belief about a silent node. */
} clusters[] = {
    {"heartbeat", {"set n1 timeout_ms=900"}, true},
    {"gossip", {"set n1 indirect_probes=2", "do n1 tell hello"}, true},
    {"kafka", {"set n1 session_ms=1900"}, true},
    {"raft", {"set n1 request_timeout_ms=4000", "do n1 snapshot"}},
    {"twopc", {"set n1 vote_timeout_ms=900", "do n4 veto"}},
    {"quorum", {"set n4 timeout_ms=900"}},
    {"cap", {"set n1 timeout_ms=450"}},
};

static uint64_t seed;
static bool watchable = true;

static void start(struct scene *s, const char *protocol)
{
    bool needs_majority = strcmp(protocol, "raft") == 0 || strcmp(protocol, "cap") == 0;
    print_message("%s%s, seed %" PRIu64 "\n", protocol, watchable ? " --slow" : "", seed);
    begin(s, (struct cluster_instance){.protocol = protocol}, needs_majority ? 3 : 0,
          (struct session_options){.watchable = watchable, .seed = 1});
    simulate(s, PLAY_WARM_UP_MS + seed * 137 % 1000);
}

static void finish(struct scene *s)
{
    end_run(s);
    view_free(&s->view);
}

struct text {
    char all[8192];
};

static void append_line(struct text *text, const char *line)
{
    size_t used = strlen(text->all);
    (void)snprintf(text->all + used, sizeof text->all - used, "%s\n", line);
}

static void expect_mention(struct text text, const char *part, bool expected)
{
    if ((strstr(text.all, part) != NULL) != expected)
        fail_msg("'%s' is %s:\n%s", part, expected ? "missing" : "unexpected", text.all);
}

static struct text open_outcomes(struct scene *s)
{
    struct text text = {""};
    update(s);
    Orrery__Incidents *now = incidents_condition(s->tracker);
    for (size_t i = 0; i < now->n_outcomes; i++)
        append_line(&text, now->outcomes[i]->sentence);
    orrery__incidents__free_unpacked(now, NULL);
    return text;
}

/* Returns the answer of plain `why`, which must be short, repeat no line, and blame the command or
 * else merely mention it. The command may be 0. */
static struct text explain(struct scene *s, uint64_t command, bool is_cause)
{
    struct text text = {"\n"};
    update(s);
    Orrery__Why *why = explanation_of_present(s->tracker, 0);
    assert_true(why->n_turns + why->n_notes < LINES_MAX);
    for (size_t i = 0; i < why->n_turns + why->n_notes; i++) {
        const char *line = i < why->n_turns ? why->turns[i]->head : why->notes[i - why->n_turns];
        expect_mention(text, CLAUSE("\n%s\n", line), false);
        append_line(&text, line);
    }
    expect_mention(text, PHRASE("Latest action (e%" PRIu64 ",", command), command && !is_cause);
    if (command && cites(s, why, command) != is_cause)
        fail_msg("e%" PRIu64 " is %s:%s", command, is_cause ? "not blamed" : "blamed", text.all);
    orrery__why__free_unpacked(why, NULL);
    return text;
}

static const char *random_stop(size_t cluster)
{
    static const char *const verbs[] = {"kill", "pause", "power"};
    return verbs[(seed + cluster) % COUNT_OF(verbs)];
}

static void splitting_a_command_changes_no_culprit(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT_OF(clusters); i++) {
        struct text found[2];
        for (size_t split = 0; split < 2; split++) {
            struct scene s;
            start(&s, clusters[i].protocol);
            assert_true(!split || act(&s, PHRASE("%s n2", random_stop(i))));
            (void)inject(&s, PHRASE("%s %s", random_stop(i), split ? "n3" : "n2,n3"), SETTLE_MS);
            found[split] = open_outcomes(&s);
            finish(&s);
        }
        expect_mention(found[0], "because n", true);
        assert_string_equal(found[0].all, found[1].all);
    }
}

static void an_outcome_survives_a_swap_and_ends_after_a_recovery(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT_OF(clusters); i++) {
        struct scene s;
        bool remembers = clusters[i].remembers_silence;
        const char *nodes = !remembers ? "n2,n3" : (seed + i) % 2 ? "n2" : "n3";
        start(&s, clusters[i].protocol);
        (void)inject(&s, PHRASE("partition %s others", nodes), SETTLE_MS);
        (void)inject(&s, PHRASE("kill %s", nodes), 1);
        struct text before = open_outcomes(&s);
        (void)inject(&s, "heal", 1);
        expect_mention(before, ", because", true);
        *strstr(before.all, ", because") = 0;
        expect_mention(
            open_outcomes(&s),
            remembers ? CLAUSE("%s, because %s is down.", before.all, nodes) : before.all, true);
        uint64_t restart = inject(&s, PHRASE("restart %s", nodes), 2 * (uint64_t)SETTLE_MS);
        assert_string_equal(open_outcomes(&s).all, "");
        (void)explain(&s, restart, true);
        finish(&s);
    }
}

static void a_stale_read_stays_open_until_a_fresh_one(void **state)
{
    (void)state;
    static const char *const settings[] = {"r=1", "w=1", "hinted_handoff=false"};
    static const char *const lines[] = {"ask n1 SET k 1", "kill n3",      "ask n1 SET k 2",
                                        "restart n3",     "ask n3 GET k", "ask n3 GET other"};
    struct scene s;
    begin(&s, (struct cluster_instance){"quorum", settings, COUNT_OF(settings)}, 0,
          (struct session_options){.seed = 1});
    simulate(&s, PLAY_WARM_UP_MS);
    for (size_t i = 0; i < COUNT_OF(lines); i++)
        (void)inject(&s, lines[i], 1500);
    expect_mention(open_outcomes(&s), "n3 served a stale read, because n3 was down.", true);
    (void)inject(&s, "ask n3 GET k", 500);
    assert_string_equal(open_outcomes(&s).all, "");
    finish(&s);
}

static void a_harmless_action_is_told_but_not_blamed(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT_OF(clusters); i++) {
        const char *const actions[] = {"clock n1 --skew 1s", "link n1 all --jitter 1ms", "heal",
                                       clusters[i].harmless[0], clusters[i].harmless[1]};
        struct scene s;
        start(&s, clusters[i].protocol);
        uint64_t fault = inject(&s, PHRASE("%s n2,n3", random_stop(i)), SETTLE_MS);
        for (size_t k = 0; k < COUNT_OF(actions); k++) {
            const char *action = actions[(seed + k) % COUNT_OF(actions)];
            if (!action)
                continue;
            expect_mention(explain(&s, inject(&s, action, 1500), false), ", because n", true);
            (void)explain(&s, fault, true);
        }
        finish(&s);
    }
}

/* Returns whether `why` reports the outcome. If it does, it must blame the setting as expected. */
static bool has_outcome(const char *protocol, const char *fault, const char *setting,
                        const char *outcome, bool is_cause)
{
    struct scene s;
    start(&s, protocol);
    uint64_t command = inject(&s, fault, 500);
    command = setting ? inject(&s, setting, 1) : command;
    simulate(&s, SETTLE_MS);
    timeline_flush(session_timeline(s.session));
    bool found = strstr(explain(&s, command, is_cause).all, outcome) != NULL;
    finish(&s);
    return found;
}

/* A replay without the setting decides whether it was necessary. */
static void a_setting_is_blamed_only_if_it_was_necessary(void **state)
{
    (void)state;
    static const struct {
        const char *protocol, *setting, *outcome;
        const char
            *faults[2]; /* The first needs the setting to do harm, and the second does not. */
    } cases[] = {
        {"heartbeat",
         "set n2 interval_ms=3000 timeout_ms=9000",
         ", because",
         {"link n2 all --delay 30ms", "cut n2/others --one-way"}},
        {"twopc",
         "set n1 vote_timeout_ms=250",
         "aborted, because",
         {"link n1 n3 --delay 150ms", "kill n3"}},
        {"quorum", "set all w=3", "failed, because", {"kill n1", "kill n1,n2"}},
        {"quorum",
         "set all timeout_ms=150",
         "failed, because",
         {"link n4 all --delay 100ms", "link n4 all --delay 3s"}},
        {"kafka",
         "set n1-n3 min_insync_replicas=3",
         "have failed, because",
         {"kill n3", "kill n2,n3"}},
        {"breaker",
         "set all database_errors=100",
         "have failed, because",
         {"clock n2 --skew 1s", "kill n4,n8"}},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        for (size_t k = 0; k < 2; k++) {
            bool necessary =
                !has_outcome(cases[i].protocol, cases[i].faults[k], NULL, cases[i].outcome, true);
            assert_int_equal(necessary, k == 0);
            assert_true(has_outcome(cases[i].protocol, cases[i].faults[k], cases[i].setting,
                                    cases[i].outcome, necessary));
        }
}

static void undoing_one_of_two_causes_leaves_both_in_the_explanation(void **state)
{
    (void)state;
    static const struct {
        const char *protocol, *fault, *setting, *remedies[2];
    } cases[] = {
        {"heartbeat",
         "link n2 all --loss 10%",
         "set all timeout_ms=300",
         {"heal", "set all timeout_ms=3000"}},
        {"quorum", "kill n1", "set all w=3", {"restart n1", "set all w=2"}},
        {"twopc",
         "link n1 n3 --delay 150ms",
         "set n1 vote_timeout_ms=250",
         {"heal", "set n1 vote_timeout_ms=2000"}},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        for (size_t k = 0; k < COUNT_OF(cases[i].remedies); k++) {
            struct scene s;
            start(&s, cases[i].protocol);
            uint64_t fault = inject(&s, cases[i].fault, 500);
            uint64_t setting = inject(&s, cases[i].setting, SETTLE_MS);
            (void)inject(&s, cases[i].remedies[k], SETTLE_MS);
            assert_string_equal(open_outcomes(&s).all, "");
            expect_mention(explain(&s, fault, true), "Earlier, ", true);
            (void)explain(&s, setting, true);
            finish(&s);
        }
}

/* The timeout alone causes no outcome, and the default timeout would outlast a lost packet. */
static void packet_loss_and_a_short_timeout_are_both_blamed(void **state)
{
    (void)state;
    static const struct {
        const char *protocol, *link, *setting, *outcome;
        unsigned timeout_ms[2]; /* Without and with the watchable preset. */
    } cases[] = {
        {"heartbeat", "n2 all", "all timeout_ms", "suspect", {300, 300}},
        {"twopc", "n1 n3", "n1 vote_timeout_ms", "aborted, because", {150, 300}},
        {"quorum", "all all", "all timeout_ms", "failed, because", {100, 450}},
        {"breaker", "n3 n4", "n1 timeout_ms", "failed, because", {150, 950}},
    };
    for (size_t i = 0; i < 2 * COUNT_OF(cases); i++) {
        struct scene s;
        watchable = i % 2;
        struct phrase fault = phrase_of("link %s --loss %u%%", cases[i / 2].link,
                                        10 + 5 * (unsigned)((seed + i / 2) % 3));
        struct phrase setting =
            phrase_of("set %s=%u", cases[i / 2].setting, cases[i / 2].timeout_ms[watchable]);
        start(&s, cases[i / 2].protocol);
        uint64_t change = inject(&s, setting.text, SETTLE_MS / 3);
        assert_string_equal(open_outcomes(&s).all, "");
        uint64_t loss = inject(&s, fault.text, 1);
        for (unsigned ms = 0; !strstr(open_outcomes(&s).all, cases[i / 2].outcome); ms += 20) {
            assert_true(ms < 20 * SETTLE_MS);
            simulate(&s, 20);
            timeline_flush(session_timeline(s.session));
        }
        (void)explain(&s, loss, true);
        (void)explain(&s, change, true);
        finish(&s);
    }
    watchable = true;
}

/* In each story, `why` must blame the commands that begin with "!", and must say the given words.
 */
static const struct story {
    const char *protocol, *lines[8], *answer, *status;
} stories[] = {
    {"eventual",
     {"traffic off", "!clock n1 --skew 3600s", "!partition n1", "ask n1 SET y old",
      "ask n2 SET y new", "heal"},
     "lost because the wall clock of n1 jumped",
     "Data loss"},
    {"eventual",
     {"traffic off", "!clock n2 --skew -3600s", "!partition n2", "ask n1 SET y old",
      "ask n2 SET y new", "heal"},
     "lost because the wall clock of n2 jumped",
     "Data loss"},
    {"kv",
     {"traffic off", "!set n1 sync=never", "restart n1", "ask n1 SET x 1", "!power n1",
      "restart n1"},
     "lost because sync was set to never",
     "Data loss"},
    {"kafka",
     {"set n1-n3 replica_lag_time_max_ms=1000 min_insync_replicas=1",
      "!set n1-n3 unclean_leader_election_enable=true", "!set n2,n3 replica_fetcher_enable=false",
      "!kill n1"},
     "unclean_leader_election_enable was turned on",
     "Data loss"},
    {"kafka", {"!set producers acks=1", "!cut n1/n2,n3"}, "because acks was set to 1", "Data loss"},
    {"kafka", {"!set producers acks=0", "!cut n1/n2,n3"}, "because acks was set to 0", "Data loss"},
    {"hashing", {"do n1 fill photo 100", "!remove n3"}, "existed only on n3", "Removing n3 lost"},
    {"raft",
     {"do n1 transfer n1", "set all pre_vote=true", "!set all pre_vote=false", "!partition n2",
      "heal"},
     "because pre_vote was turned off",
     ""},
    {"raft",
     {"do n1 transfer n1", "set all pre_vote=true check_quorum=true", "!cut n1/n2", "!cut n1/n3"},
     "n2 was cut, and the link between n1 and n3 was cut",
     ""},
    {"raft",
     {"traffic off", "add", "ask n4 GET x", "ask n4 GET y"},
     "not a member",
     "not a member"},
    {"breaker",
     {"!set n8 failure_rate_threshold=10", "!set n9 database_errors=15"},
     "failure_rate_threshold was lowered",
     ""},
    {"limiter", {"!set n1 load=40"}, "The limit is 8 every second", "load was raised"},
    {"twopc", {"!set clients max_amount=5000"}, "max_amount was raised", ""},
    {"raft",
     {"do n1 transfer n1", "!disk n2 --full", "ask n1 SET x 1", "!restart n2", "ask n1 SET x 2"},
     "n2 failed to stay up after its restart",
     "was filled"},
    {"kv",
     {"ask n1 SET x 1", "ask n1 SET y 2", "!disk n1 --corrupt", "!restart n1"},
     "wrong checksum",
     "was damaged"},
    {"kv",
     {"ask n1 SET x 1", "ask n1 SET y 2", "disk n1 --corrupt", "restart n1", "disk n1 --repair",
      "!restart n1"},
     "The log was complete",
     ""},
    {"raft",
     {"do n1 transfer n1", "!link n1 all --cut --only AppendEntries"},
     "AppendEntries messages between n1 and the other nodes were blocked",
     ""},
    {"heartbeat",
     {"!link n1 n2 --loss 100% --only beat --one-way"},
     "n2 considers n1 dead, because Beat messages from n1 to n2 were dropped",
     "n2 considers n1 dead"},
};

static void every_kind_of_cause_is_blamed(void **state)
{
    (void)state;
    for (const struct story *story = stories; story < stories + COUNT_OF(stories); story++) {
        struct scene s;
        uint64_t causes[COUNT_OF(story->lines)];
        size_t n = 0;
        start(&s, story->protocol);
        for (const char *const *line = story->lines; *line; line++) {
            bool is_cause = **line == '!';
            causes[n] = inject(&s, *line + is_cause, line[1] ? SETTLE_MS / 2 : SETTLE_MS);
            n += is_cause;
        }
        expect_mention(explain(&s, 0, false), story->answer, true);
        expect_mention(open_outcomes(&s), story->status, true);
        expect_mention(open_outcomes(&s), "No recorded fault", false);
        while (n > 0)
            (void)explain(&s, causes[--n], true);
        finish(&s);
    }
}

static bool is_called_healthy(struct scene *s)
{
    update(s);
    Orrery__Why *why = explanation_of_present(s->tracker, 0);
    bool healthy = strstr(why->lead, "no fault is in effect");
    orrery__why__free_unpacked(why, NULL);
    return healthy;
}

static void only_a_healthy_cluster_is_called_healthy(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT_OF(clusters); i++) {
        struct scene s;
        start(&s, clusters[i].protocol);
        timeline_flush(session_timeline(s.session));
        assert_true(is_called_healthy(&s));
        (void)inject(&s, (seed + i) % 2 ? "pause n2" : "link n1 n2 --delay 10ms", 1);
        assert_false(is_called_healthy(&s));
        finish(&s);
    }
}

int main(void)
{
    const char *given = getenv("ORRERY_SEED");
    seed = given ? strtoull(given, NULL, 10) : 1;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(splitting_a_command_changes_no_culprit),
        cmocka_unit_test(an_outcome_survives_a_swap_and_ends_after_a_recovery),
        cmocka_unit_test(a_stale_read_stays_open_until_a_fresh_one),
        cmocka_unit_test(a_harmless_action_is_told_but_not_blamed),
        cmocka_unit_test(a_setting_is_blamed_only_if_it_was_necessary),
        cmocka_unit_test(undoing_one_of_two_causes_leaves_both_in_the_explanation),
        cmocka_unit_test(packet_loss_and_a_short_timeout_are_both_blamed),
        cmocka_unit_test(every_kind_of_cause_is_blamed),
        cmocka_unit_test(only_a_healthy_cluster_is_called_healthy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
