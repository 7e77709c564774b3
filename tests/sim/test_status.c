/* `status` must show the roles, the members and the settings that the nodes really have. */
#include "sim/played_sandbox.h"

#include <fnmatch.h>

/* `pattern` is matched against "ROLES|BELIEFS|SETTINGS" of the node. */
static bool shows(struct play p, uint32_t node, const char *pattern)
{
    struct scene s;
    struct buf text = {0};
    play(&s, &p);
    Orrery__Status *status = session_status(s.session);
    const Orrery__NodeStatus *n = status->nodes[node - 1];
    for (size_t i = 0; i < n->n_roles; i++)
        buf_printf(&text, "%s", n->roles[i]);
    buf_printf(&text, "|");
    for (size_t i = 0; i < n->n_beliefs; i++)
        buf_printf(&text, "%s", n->beliefs[i]);
    buf_printf(&text, "|");
    for (size_t i = 0; i < n->n_settings; i++)
        buf_printf(&text, " %s ", n->settings[i]);
    buf_append(&text, bytes_of("", 1));
    print_message("n%u: %s\n", node, (const char *)text.base);
    bool matches = fnmatch(pattern, (const char *)text.base, 0) == 0;
    buf_free(&text);
    orrery__status__free_unpacked(status, NULL);
    end_run(&s);
    return matches;
}

static void roles_follow_the_membership(void **state)
{
    (void)state;
    assert_true(shows((struct play){"quorum", {{"add", 1000}}}, 3, "replica|*"));
    assert_true(shows((struct play){"quorum", {{"add", 1000}}}, 4, "non-replica|*"));
    assert_true(shows((struct play){"quorum", {{"set all n=4", 2000}}}, 4, "replica|*"));
    assert_true(shows((struct play){"twopc", {{"add", 1000}}}, 7, "spare|*"));
    assert_true(shows((struct play){"hashing", {{"do n3 leave", 2000}}}, 3, "non-member|*"));
    assert_true(shows((struct play){"hashing", {{"do n3 leave", 2000}, {"do n3 join", 2000}}}, 3,
                      "server|*"));
    assert_true(shows((struct play){"gossip", {{"do n1 leave", 2000}}}, 1, "non-member|*"));
    assert_true(shows((struct play){"gossip", {{"do n1 leave", 2000}}}, 2, "*alive by n3-n8|*"));
}

static void a_removed_node_has_no_role_and_is_not_monitored(void **state)
{
    (void)state;
    assert_true(shows((struct play){"gossip", {{"remove n4", 1000}}}, 4, "||*"));
    assert_true(shows((struct play){"heartbeat", {{"remove n2", 1000}}}, 2, "||*"));
}

static void an_added_node_inherits_the_shared_settings(void **state)
{
    (void)state;
    assert_true(
        shows((struct play){"quorum", {{"set all w=3", 100}, {"add", 1000}}}, 6, "* w=3 *"));
    assert_true(shows((struct play){"quorum",
                                    {{"remove n5", 100},
                                     {"set all w=3", 100},
                                     {"set n1 w=1", 100},
                                     {"add", 1000},
                                     {"restart n6", 1000}}},
                      6, "* w=3 *"));
    assert_false(
        shows((struct play){"quorum", {{"set n1 w=3", 100}, {"add", 1000}}}, 6, "* w=3 *"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(roles_follow_the_membership),
        cmocka_unit_test(a_removed_node_has_no_role_and_is_not_monitored),
        cmocka_unit_test(an_added_node_inherits_the_shared_settings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
