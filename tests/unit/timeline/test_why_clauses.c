/* Users' protocols may have any clause of `because` that a release has documented. */
#include "unit/support/unit.h"

#include "unit/support/why_scene.h"

#include "registry/subject.h"
#include "timeline/why/reason.h"

/* The subject has no narrator, so only its rule can find a fault. */
static struct reason reasons[] = {
    {.of = "heartbeat.Opinion", .mark = "opinion", .say = "{node} has an opinion"}, {0}};
static const struct subject subject = {.name = "heartbeat", .reasons = reasons};
const struct subject *const subjects[] = {&subject, NULL};

/* Gives a command, and returns the next change of opinion. */
static uint64_t opinion_after(struct scene *s, const char *line)
{
    run(s, 2000);
    uint64_t at = act(s, line);
    run(s, 5000);
    return find(s, at, "heartbeat.Opinion", NULL);
}

static void each_clause_finds_the_fault_or_the_repair(void **state)
{
    static const char *const clauses[] = {"silence of $peer",
                                          "silence of anybody",
                                          "silence since receive Beat node=$node",
                                          "no answer of $peer",
                                          "no answer of peers",
                                          "no answer of servers",
                                          "no answer along send Beat",
                                          "no answer of $peer along send"};
    (void)state;
    struct scene *s = begin("heartbeat", 2, NULL);
    uint64_t suspicion = opinion_after(s, "pause n2");
    for (size_t i = 0; i < sizeof clauses / sizeof *clauses; i++) {
        char rule[100]; /* If the clause finds nothing, the chain ends at a heartbeat instead. */
        (void)snprintf(rule, sizeof rule, "%s | send Beat node=$node", clauses[i]);
        print_message("%s\n", rule);
        reasons[0].because = rule;
        struct why why = explain_event(s, suspicion);
        expect_chain(&why, "paused, opinion");
    }
    reasons[0].because = "return of anybody";
    struct why why = explain_event(s, opinion_after(s, "resume n2"));
    expect_chain(&why, "resumed, opinion");
    end(s);
}

static void an_invalid_rule_is_reported(void **state)
{
    static const char *const rules[] = {"absence of $peer",         "silence of everybody",
                                        "silence of $pear",         "heartbeat.Opinoin",
                                        "heartbeat.Gap pear=$peer", "heartbeat.Gap peer=$pear"};
    (void)state;
    struct scene *s = begin("heartbeat", 2, NULL);
    uint64_t suspicion = opinion_after(s, "pause n2");
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        struct why why;
        reasons[0].because = rules[i];
        assert_true(find_chain(s->timeline, suspicion, &why));
        assert_string_equal(why.invalid_rule, rules[i]);
    }
    end(s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_clause_finds_the_fault_or_the_repair),
        cmocka_unit_test(an_invalid_rule_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
