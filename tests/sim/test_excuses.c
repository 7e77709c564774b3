/* A verdict that passes must say what its checker has excused, and lost data is an incident. */
#include "sim/played_sandbox.h"

#include "check/check.h"

#include <fnmatch.h>

static void assert_losses_are_incidents(struct timeline *t, struct check *c)
{
    struct excused_loss lost;
    if (!check_take_loss(c, &lost))
        return;
    Orrery__Incidents *all = incidents_of(t, INCIDENTS_CHECKED, 0);
    bool reported = false;
    for (size_t i = 0; i < all->n_incidents; i++)
        for (size_t k = 0; k < all->incidents[i]->n_steps; k++)
            reported |= all->incidents[i]->steps[k]->fact == ORRERY__INCIDENT_STEP__FACT__LOST &&
                        strstr(all->incidents[i]->headline, " lost ");
    assert_true(reported);
    orrery__incidents__free_unpacked(all, NULL);
}

/* `sentence` is a shell pattern for the finding about `invariant`. */
static void expect(struct play p, const char *invariant, const char *sentence)
{
    struct scene s;
    const struct finding *all;
    uint64_t entries;
    play(&s, &p);
    struct check *c = check_timeline(session_timeline(s.session), 0, 0, NULL, &entries);
    const char *found = "no such finding";
    for (uint32_t i = 0, n = check_findings(c, &all); i < n; i++)
        if (finding_is_about(&all[i], invariant)) {
            found = all[i].sentence;
            assert_string_not_equal(finding_word(&all[i]), "not tested");
        }
    if (fnmatch(sentence, found, 0) != 0)
        fail_msg("%s: '%s' does not match '%s'", invariant, found, sentence);
    assert_int_equal(check_verdict(c), VERDICT_PROVEN);
    assert_losses_are_incidents(session_timeline(s.session), c);
    check_free(c);
    end_run(&s);
}

static void a_power_failure_loses_acknowledged_data(void **state)
{
    (void)state;
    expect((struct play){"kafka", {{"power n1,n2,n3", 1000}, {"restart n1,n2,n3", 10000}}},
           "kafka/confirmed", "[1-9]* acknowledged with acks=all were lost, which is allowed *");
    expect((struct play){"kafka", {{"kill n1,n2,n3", 1000}, {"restart n1,n2,n3", 10000}}},
           "kafka/confirmed", "no record acknowledged with acks=all was lost");
    expect((struct play){"kv",
                         {{"ask n1 SET z 1", 1000},
                          {"power n1", 100},
                          {"restart n1", 1000},
                          {"ask n1 GET z", 1000}},
                         "sync=never"},
           "history/durability", "1 restart may have lost *; 1 key had lost its acknowledged *");
}

static void an_allowed_unclean_election_loses_acknowledged_data(void **state)
{
    (void)state;
    static const char *const permissions[] = {
        "set n1-n3 unclean_leader_election_enable=true",
        "do n1 config lamps unclean.leader.election.enable=true", NULL};
    for (size_t i = 0; i < sizeof permissions / sizeof *permissions; i++)
        expect((struct play){"kafka",
                             {{"set n1-n3 replica_lag_time_max_ms=1000 min_insync_replicas=1", 100},
                              {"set n2,n3 replica_fetcher_enable=false", 5000},
                              {permissions[i] ? permissions[i] : "heal", 1000},
                              {"kill n1", 10000}},
                             permissions[i] ? NULL : "unclean_leader_election_enable=true"},
               "kafka/confirmed", "[1-9]* were lost, which is allowed *unclean election*");
}

static void a_removal_loses_data(void **state)
{
    (void)state;
    const struct play removal = {
        "hashing", {{"add", 2000}, {"remove n6", 3000}, {"ask n1 GET photo:1", 1000}}};
    expect(removal, "hashing/lost", "7 keys were lost, which is allowed *");
    expect(removal, "hashing/reads", "1 read missed an earlier write, which is allowed *");
    expect((struct play){"kafka", {{"remove n1-n3", 1000}}}, "kafka/confirmed",
           "* lost every in-sync replica, which is allowed *");
    expect((struct play){"eventual",
                         {{"cut n1/others", 100},
                          {"ask n1 SET z 1", 500},
                          {"remove n1", 100},
                          {"stop n2,n3", 1000}}},
           "eventual/heard", "* missing from every running replica, which is allowed *");
}

static void removing_a_receiver_loses_no_key(void **state)
{
    (void)state;
    for (uint64_t ms = 50; ms <= 450; ms += 100) {
        const struct play removal = {
            "hashing", {{"add", ms}, {"remove n6", 5000}, {"ask n1 GET photo:1", 1000}}};
        expect(removal, "hashing/lost", "no key was lost");
        expect(removal, "hashing/reads", "no read missed a write *");
    }
}

static void removing_a_receiver_loses_its_writes(void **state)
{
    (void)state;
    const struct play removal = {"hashing",
                                 {{"set all part_keys=1 part_ms=3000", 100},
                                  {"add", 1000},
                                  {"ask n1 SET photo:1 newer", 800},
                                  {"remove n6", 9000},
                                  {"ask n1 GET photo:1", 1000}}};
    expect(removal, "hashing/lost", "1 key lost its latest write, which is allowed *value");
    expect(removal, "hashing/reads", "1 read missed an earlier write, which is allowed *");
}

static void weaker_settings_allow_anomalies(void **state)
{
    (void)state;
    expect((struct play){"quorum",
                         {{"set all r=1 w=1", 100},
                          {"ask n4 SET z 1", 1000},
                          {"cut n1,n4/n2,n3,n5", 100},
                          {"ask n4 SET z 2", 3000},
                          {"ask n5 GET z", 2000}}},
           "quorum/regular", "* stale, which is allowed because R + W did not exceed N");
    expect((struct play){"cap", {{"cut n1/n2-n5", 2000}, {"ask n1 SET z 1", 5000}}},
           "cap/available", "* rejected, which is allowed *");
}

static void faults_excuse_their_effects(void **state)
{
    (void)state;
    expect((struct play){"kv", {{"disk n1 --full", 100}, {"ask n1 SET z 1", 1000}}},
           "lives/survival", "1 process exited, which is allowed because a disk fault *");
    expect((struct play){"heartbeat", {{"pause n2", 5000}, {"resume n2", 3000}}},
           "heartbeat/accuracy", "* false suspicions occurred, which is allowed *");
    expect((struct play){"eventual",
                         {{"cut n1/others", 100}, {"ask n1 SET z 1", 500}, {"remove n1", 2000}}},
           "eventual/heard", "* missing from every running replica, which is allowed *");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_power_failure_loses_acknowledged_data),
        cmocka_unit_test(an_allowed_unclean_election_loses_acknowledged_data),
        cmocka_unit_test(a_removal_loses_data),
        cmocka_unit_test(removing_a_receiver_loses_no_key),
        cmocka_unit_test(removing_a_receiver_loses_its_writes),
        cmocka_unit_test(weaker_settings_allow_anomalies),
        cmocka_unit_test(faults_excuse_their_effects),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
