/* `orrery why` must report a mistake in the rules of a user's protocol. */
#include "unit/support/unit.h"

#include "unit/support/why_scene.h"

#include "registry/subject.h"
#include "timeline/why/reason.h"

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

static void an_invalid_rule_is_reported(void **state)
{
    static const char *const rules[] = {"absence of $peer", "silence of $peer", "heartbeat.Opinoin",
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
        cmocka_unit_test(an_invalid_rule_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
