/* Tests the encoding of share links, and the rejection of corrupt or oversized links. */
#include "session/shared.h"

#include "cluster/command.h"
#include "unit/support/unit.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DEEDS = SHARED_ACTIONS_MAX + 1 };

static Orrery__SharedRun run;
static Orrery__SharedDeed deeds[DEEDS], *list[DEEDS];
static Orrery__Command *kill_n2;

static int set_up(void **state)
{
    (void)state;
    static Orrery__ClusterInstance instance, *instances[] = {&instance};
    static Orrery__ClusterGroup group, *groups[] = {&group};
    static Orrery__SimulatedCluster cluster;
    static const char *const words[] = {"kill", "n2"};
    char why[100];
    orrery__cluster_instance__init(&instance);
    orrery__cluster_group__init(&group);
    orrery__simulated_cluster__init(&cluster);
    orrery__shared_run__init(&run);
    instance.protocol = (char *)(uintptr_t) "heartbeat";
    group.nodes = 5;
    group.instances = instances;
    group.n_instances = 1;
    cluster.groups = groups;
    cluster.n_groups = 1;
    run.version = (char *)(uintptr_t) "0.1.0";
    run.cluster = &cluster;
    run.seed = 7;
    run.deeds = list;
    run.events = 1323;
    run.hash = UINT64_C(0x16aacd92e60ede06);
    kill_n2 = kill_n2 ? kill_n2 : command_parse(words, 2, why, sizeof why);
    assert_non_null(kill_n2);
    for (size_t i = 0; i < DEEDS; i++) {
        list[i] = &deeds[i];
        orrery__shared_deed__init(&deeds[i]);
        deeds[i].after_ns = 1000 + i;
        deeds[i].command = kill_n2;
    }
    run.n_deeds = 3;
    return 0;
}

static char *encode_link(void)
{
    struct buf text = {0};
    char why[400];
    if (!shared_encode_link(&run, &text, why, sizeof why))
        fail_msg("%s", why);
    assert_int_equal(text.len, strlen((char *)text.base));
    return (char *)text.base;
}

static void expect_rejected(const char *text, const char *because)
{
    char why[400] = "";
    if (shared_decode_link(text, why, sizeof why))
        fail_msg("'%s' was taken", text);
    if (!strstr(why, because))
        fail_msg("'%s' is refused for '%s', not '%s'", text, why, because);
}

static void a_run_round_trips_through_a_link(void **state)
{
    (void)state;
    static const char *const around[] = {"%s", "https://example.org/orrery/#/link/%s",
                                         "#/link/%s?at=2.5&event=1323", "%s\n"};
    char *text = encode_link(), address[600], why[400];
    struct buf was = {0}, is = {0};
    orrery__shared_run__pack(&run, buf_extend(&was, orrery__shared_run__get_packed_size(&run)));
    for (size_t i = 0; i < 4; i++) {
        const char *hole = strstr(around[i], "%s");
        (void)snprintf(address, sizeof address, "%.*s%s%s", (int)(hole - around[i]), around[i],
                       text, hole + 2);
        Orrery__SharedRun *m = shared_decode_link(address, why, sizeof why);
        if (!m)
            fail_msg("%s", why);
        buf_clear(&is);
        orrery__shared_run__pack(m, buf_extend(&is, orrery__shared_run__get_packed_size(m)));
        assert_true(bytes_equal(buf_bytes(&was), buf_bytes(&is)));
        orrery__shared_run__free_unpacked(m, NULL);
    }
    buf_free(&was);
    buf_free(&is);
    free(text);
}

static void expect_opens(const char *text)
{
    char why[400];
    Orrery__SharedRun *read = shared_decode_link(text, why, sizeof why);
    if (!read)
        fail_msg("%s: %s", text, why);
    assert_true(read->hash == run.hash);
    orrery__shared_run__free_unpacked(read, NULL);
}

static void white_space_is_skipped_anywhere(void **state)
{
    static const char *const gaps[] = {" ", "\r\n  ", "\t", "\xc2\xa0", "%20", "%0a"};
    char *link = encode_link(), address[400], pasted[500];
    (void)state;
    (void)snprintf(address, sizeof address, "https://example.org/#/link/%s?at=2", link);
    for (size_t g = 0; g < sizeof gaps / sizeof gaps[0]; g++)
        for (size_t at = 0; at <= strlen(address); at++) {
            (void)snprintf(pasted, sizeof pasted, "%.*s%s%s", (int)at, address, gaps[g],
                           address + at);
            expect_opens(pasted);
        }
    (void)snprintf(pasted, sizeof pasted, " %.9s\n%s and some words", link, link + 9);
    expect_opens(pasted);
    free(link);
}

static void commands_keep_their_line_breaks(void **state)
{
    static const char *const words[] = {"do", "n1", "encode", "a\n\tb"};
    char why[400];
    (void)state;
    deeds[0].command = command_parse(words, 4, why, sizeof why);
    char *link = encode_link();
    Orrery__SharedRun *read = shared_decode_link(link, why, sizeof why);
    assert_non_null(read);
    assert_string_equal(read->deeds[0]->command->do_->words[0], words[3]);
    orrery__shared_run__free_unpacked(read, NULL);
    orrery__command__free_unpacked(deeds[0].command, NULL);
    free(link);
}

static void any_changed_character_or_truncation_is_detected(void **state)
{
    (void)state;
    static const char letters[] = "Az0-_ \x80";
    /* Test a plain link and a compressed one. */
    for (run.n_deeds = 0; run.n_deeds <= 200; run.n_deeds += 200) {
        char *text = encode_link();
        size_t n = strlen(text);
        assert_int_equal(text[0], run.n_deeds ? '2' : '1');
        for (size_t i = 0; i < n; i++) {
            char was = text[i];
            for (const char *other = letters; *other; other++) {
                text[i] = *other;
                if (*other != was)
                    expect_rejected(text, "this is not a complete link to a run");
            }
            text[i] = 0;
            expect_rejected(text, "this is not a complete link to a run");
            text[i] = was;
        }
        free(text);
    }
}

static void text_that_is_not_a_link_is_rejected(void **state)
{
    (void)state;
    static const char *const others[] = {"",           "z",
                                         "1z",         "2z",
                                         "calm-otter", "1AAAAAAz",
                                         "../../etc",  "https://example.org/",
                                         "#/link/",    "#/lab/heartbeat"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        expect_rejected(others[i], "this is not a complete link to a run");
    char *text = encode_link();
    text[0] = '3';
    expect_rejected(text, "newer version of Orrery");
    free(text);
}

static void newer_fields_are_refused(void **state)
{
    (void)state;
    struct buf text = {0};
    char why[400];
    uint8_t one = 1;
    ProtobufCMessageUnknownField field = {
        .tag = 900, .wire_type = PROTOBUF_C_WIRE_TYPE_VARINT, .len = 1, .data = &one};
    ProtobufCMessage *const in[] = {&run.base, &run.cluster->groups[0]->base, &deeds[1].base};
    for (size_t i = 0; i < 3; i++) {
        in[i]->n_unknown_fields = 1;
        in[i]->unknown_fields = &field;
        assert_false(shared_encode_link(&run, &text, why, sizeof why));
        assert_non_null(strstr(why, "newer version of Orrery (0.1.0)"));
        in[i]->n_unknown_fields = 0;
        in[i]->unknown_fields = NULL;
    }
    assert_int_equal(text.len, 0);
}

static void expect_over_limit(const char *of_what)
{
    struct buf text = {0};
    char why[400] = "";
    assert_false(shared_encode_link(&run, &text, why, sizeof why));
    if (!strstr(why, of_what) || !strstr(why, "a link can hold"))
        fail_msg("%s: %s", of_what, why);
    assert_int_equal(text.len, 0);
}

static void limits_are_enforced(void **state)
{
    Orrery__Add add = ORRERY__ADD__INIT;
    Orrery__Command more = ORRERY__COMMAND__INIT;
    more.verb_case = ORRERY__COMMAND__VERB_ADD;
    more.add = &add;
    add.has_count = 1;
    run.cluster->groups[0]->nodes = SHARED_NODES_MAX;
    free(encode_link());
    run.cluster->groups[0]->nodes++;
    expect_over_limit("1000 nodes");
    set_up(state);
    deeds[1].command = &more;
    add.count = SHARED_NODES_MAX - 5;
    free(encode_link());
    add.count = UINT32_MAX;
    expect_over_limit("1000 nodes");
    set_up(state);
    run.n_deeds = SHARED_ACTIONS_MAX;
    free(encode_link());
    run.n_deeds++;
    expect_over_limit("30000 commands");
    set_up(state);
    run.rest_ns = UINT64_C(3599) * 1000000000;
    free(encode_link());
    deeds[0].after_ns = UINT64_C(1) * 1000000000;
    expect_over_limit("3600 simulated seconds");
    deeds[0].after_ns = deeds[1].after_ns = UINT64_MAX / 2 + 1;
    expect_over_limit("3600 simulated seconds");
    set_up(state);
    run.events = SHARED_EVENTS_MAX;
    free(encode_link());
    run.events++;
    expect_over_limit("4000000 events");
}

/* Random data does not compress, so it produces a long link. */
static void overlong_links_are_rejected(void **state)
{
    (void)state;
    static char noise[DEEDS][20];
    uint64_t n = 1;
    run.n_deeds = SHARED_ACTIONS_MAX;
    for (size_t i = 0; i < DEEDS; i++) {
        n = n * 6364136223846793005u + 1442695040888963407u;
        (void)snprintf(noise[i], sizeof noise[i], "%016llx", (unsigned long long)n);
        deeds[i].line = noise[i];
    }
    expect_over_limit("120000 letters");
    static char text[SHARED_TEXT_MAX + 3];
    memset(text, '1', sizeof text - 1);
    expect_rejected(text, "120000 letters");
}

static void invalid_commands_are_rejected(void **state)
{
    (void)state;
    Orrery__Command strange = ORRERY__COMMAND__INIT;
    Orrery__Pace pace = ORRERY__PACE__INIT;
    Orrery__Nodes nobody = ORRERY__NODES__INIT;
    struct buf text = {0};
    deeds[1].command = &strange;
    for (int kind = 0; kind < 5; kind++) {
        char why[400] = "";
        pace.has_factor = 1;
        pace.factor = kind == 1 ? (double)NAN : kind == 2 ? -1 : 1e300;
        strange.verb_case = kind == 0   ? ORRERY__COMMAND__VERB__NOT_SET
                            : kind == 4 ? ORRERY__COMMAND__VERB_KILL
                                        : ORRERY__COMMAND__VERB_PACE;
        if (kind == 4)
            strange.kill = &nobody;
        else
            strange.pace = kind ? &pace : NULL;
        assert_false(shared_encode_link(&run, &text, why, sizeof why));
        assert_non_null(strstr(why, "not valid in a simulated run"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_run_round_trips_through_a_link, set_up),
        cmocka_unit_test_setup(white_space_is_skipped_anywhere, set_up),
        cmocka_unit_test_setup(commands_keep_their_line_breaks, set_up),
        cmocka_unit_test_setup(any_changed_character_or_truncation_is_detected, set_up),
        cmocka_unit_test_setup(text_that_is_not_a_link_is_rejected, set_up),
        cmocka_unit_test_setup(newer_fields_are_refused, set_up),
        cmocka_unit_test_setup(limits_are_enforced, set_up),
        cmocka_unit_test_setup(overlong_links_are_rejected, set_up),
        cmocka_unit_test_setup(invalid_commands_are_rejected, set_up),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
