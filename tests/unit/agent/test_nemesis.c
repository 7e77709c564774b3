#include "sim/campaign/adversary.h"
#include "sim/campaign/nemesis.h"
#include "sim/campaign/reelection.h"

#include "cluster/command.h"
#include "cluster/units.h"
#include "unit/support/unit.h"

#include <stdlib.h>
#include <string.h>

enum { NODES_MAX = 101, ALL_KINDS = 255 };

/* What the commands so far have done to a cluster. */
struct damage {
    bool cut[NODES_MAX + 1][NODES_MAX + 1];
    bool down[NODES_MAX + 1];
    uint32_t cuts_in_force;
};

static void apply(struct damage *d, const char *line, uint32_t nodes)
{
    char why[200];
    const char *words[16];
    struct buf memory = {0};
    int n_words = words_split(line, &memory, words, 16);
    Orrery__Command *c = command_parse(words, (size_t)n_words, why, sizeof why);
    if (!c)
        fail_msg("%s: %s", line, why);
    bool stops = strstr("kill pause power", words[0]), starts = strstr("restart resume", words[0]);
    size_t n = 0;
    const uint32_t *named = command_nodes(c, &n);
    for (size_t i = 0; (stops || starts) && i < n; i++) {
        assert_in_range(named[i], 1, nodes);
        assert_int_equal(d->down[named[i]], starts);
        d->down[named[i]] = stops;
    }
    for (size_t i = 0; c->verb_case == ORRERY__COMMAND__VERB_CUT && i < c->cut->n_a; i++)
        for (size_t k = 0; k < c->cut->n_b; k++) {
            assert_in_range(c->cut->a[i], 1, nodes);
            assert_in_range(c->cut->b[k], 1, nodes);
            d->cut[c->cut->a[i]][c->cut->b[k]] = d->cut[c->cut->b[k]][c->cut->a[i]] = true;
            d->cuts_in_force++;
        }
    if (c->verb_case == ORRERY__COMMAND__VERB_LINK && c->link->has_cut) {
        memset(d->cut, 0, sizeof d->cut);
        d->cuts_in_force = 0;
    }
    orrery__command__free_unpacked(c, NULL);
    buf_free(&memory);
}

static void every_fault_is_valid_and_repaired_in_time(void **state)
{
    (void)state;
    static const uint32_t sizes[] = {1, 2, 3, 4, 5, 25, 26, NODES_MAX};
    for (uint64_t seed = 0; seed < 400 / SLOWNESS; seed++) {
        const struct nemesis_options basic = {ALL_KINDS, seed % 3 * NSEC_PER_S, seed % 5 == 0};
        const struct nemesis_options rapid = {.faults = NEMESIS_FLAPPING | NEMESIS_BRIEF_POWER,
                                              .interval = 300 * NSEC_PER_MS};
        const struct nemesis_options staged = {NEMESIS_INTERRUPTED_WRITE,
                                               (1 + seed % 3) * NSEC_PER_S};
        const struct nemesis_options o = seed % 7 == 6 ? rapid : seed % 7 == 5 ? staged : basic;
        const uint32_t nodes = sizes[seed % 8];
        struct trial t = {0};
        struct damage d = {0};
        size_t n;
        nemesis_plan(&t, &o, nodes, 20 * NSEC_PER_S, seed);
        struct trial_line *lines = trial_lines(&t, 0, NSEC_NEVER, &n);
        for (size_t i = 0; i < n; i++) {
            assert_true(lines[i].at <= 20 * NSEC_PER_S && lines[i].at % NSEC_PER_MS == 0);
            apply(&d, lines[i].line, nodes);
        }
        assert_int_equal(d.cuts_in_force, 0);
        assert_null(memchr(d.down, true, sizeof d.down));
        free(lines);
        trial_free(&t);
    }
}

/* Every node keeps sending. Returns the number of commands, and checks that all faults end. */
static size_t play_aimed_plan(const struct trial *t)
{
    struct adversary *a = adversary_new(t);
    struct damage d = {0};
    size_t commands = 0;
    adversary_start(a, (struct adversary_options){.programs = true});
    for (nsec now = NSEC_PER_MS; now <= t->calm; now += NSEC_PER_MS) {
        const struct event_head send = {.mono_ns = now - 2, .body = ORRERY__EVENT__BODY_SEND};
        adversary_observe(a, 1 + (uint32_t)(now / NSEC_PER_MS % t->nodes), &send);
        assert_null(adversary_next_command(a, now - 1));
        for (const char *line; (line = adversary_next_command(a, now)); commands++)
            apply(&d, line, t->nodes);
    }
    assert_int_equal(d.cuts_in_force, 0);
    assert_null(memchr(d.down, true, sizeof d.down));
    adversary_free(a);
    return commands;
}

static void test_adversary_acts_only_in_its_episodes_and_repairs_its_faults(void **state)
{
    (void)state;
    static const uint32_t sizes[] = {1, 2, 4, 5, 25, NODES_MAX};
    const struct nemesis_options o = {.faults = NEMESIS_AIMED, .interval = NSEC_PER_S};
    for (uint64_t seed = 0; seed < 24; seed++) {
        struct trial t = {0};
        nemesis_plan(&t, &o, sizes[seed % 6], 5 * NSEC_PER_S, seed);
        assert_true(play_aimed_plan(&t) > 0);
        for (size_t i = 0; i < t.n_faults; i++)
            t.faults[i].out = true;
        assert_int_equal(play_aimed_plan(&t), 0);
        trial_free(&t);
    }
}

static void apply_to_largest_cluster(void *damage, const char *command)
{
    apply(damage, command, NODES_MAX);
}

static void test_a_reelection_is_repaired_whenever_it_ends(void **state)
{
    (void)state;
    enum { TICK_MS = 100, TICKS_MAX = 50 };
    for (uint64_t ticks = 0; ticks < TICKS_MAX; ticks++) {
        struct damage d = {0};
        struct random r = random_split(ticks, 0);
        struct reelection e = {.step = REELECTION_STARTING,
                               .nodes = ticks % 2 ? 5 : NODES_MAX,
                               .run = apply_to_largest_cluster,
                               .context = &d};
        for (uint64_t tick = 0; tick < ticks; tick++) {
            const bool deposed = e.step == REELECTION_DEPOSING || e.step == REELECTION_OVERWRITING;
            reelection_advance(&e, tick * TICK_MS, !deposed ? 1 : e.follower == 2 ? 3 : 2, &r);
        }
        assert_true(ticks < TICKS_MAX - 1 || e.step == REELECTION_IDLE);
        reelection_end(&e);
        assert_int_equal(d.cuts_in_force, 0);
        assert_null(memchr(d.down, true, sizeof d.down));
    }
}

static void test_a_delay_shifts_every_fault_within_the_run(void **state)
{
    (void)state;
    const struct nemesis_options o = {.faults = NEMESIS_KILL | NEMESIS_ROTATION | NEMESIS_BLACKOUT,
                                      .interval = NSEC_PER_S,
                                      .delay = 5 * NSEC_PER_S};
    for (nsec duration = NSEC_PER_S; duration < 12 * NSEC_PER_S; duration += NSEC_PER_S) {
        size_t n;
        struct nemesis_episode *faults = nemesis_draw(&o, duration, 1, &n);
        assert_int_equal(n > 0, duration > o.delay);
        for (size_t i = 0; i < n; i++)
            assert_true(faults[i].at >= o.delay && faults[i].until <= duration);
        free(faults);
    }
}

static uint32_t reachable(const struct damage *d, uint32_t from, uint32_t nodes)
{
    uint32_t n = 0;
    for (uint32_t to = 1; to <= nodes; to++)
        n += !d->cut[from][to];
    return n;
}

static void partitions_have_four_shapes(void **state)
{
    (void)state;
    bool smallest_view[10] = {0};
    for (uint64_t seed = 0; seed < 40; seed++) {
        const struct nemesis_episode f = {NEMESIS_PARTITION, 1, 2, seed, false, false};
        struct trial t = {0};
        struct damage d = {0};
        uint32_t smallest = 9;
        nemesis_add(&t, &f, 9);
        for (size_t i = 0; i < t.n_faults; i++)
            apply(&d, t.faults[i].begin, 9);
        for (uint32_t node = 1; node <= 9; node++) {
            uint32_t n = reachable(&d, node, 9);
            smallest = n < smallest ? n : smallest;
            assert_true(t.n_faults == 1 || n == 5); /* In a ring, each node has a bare majority. */
        }
        smallest_view[smallest] = true;
        trial_free(&t);
    }
    const bool expected[10] = {[1] = true, [2] = true, [4] = true, [5] = true};
    assert_memory_equal(smallest_view, expected, sizeof expected);
}

static void a_short_run_has_an_early_fault(void **state)
{
    (void)state;
    const struct nemesis_options o = {NEMESIS_PARTITION, 10 * NSEC_PER_S, false};
    for (uint64_t seed = 0; seed < 100; seed++) {
        size_t n;
        struct nemesis_episode *faults = nemesis_draw(&o, 9 * NSEC_PER_S, seed, &n);
        assert_true(n > 0 && faults[0].at < 4 * NSEC_PER_S);
        assert_true(faults[0].until - faults[0].at > 2 * NSEC_PER_S);
        free(faults);
    }
}

static void lists_of_faults_are_parsed_and_printed(void **state)
{
    (void)state;
    char why[200];
    uint32_t kinds = 0;
    struct buf list = {0};
    assert_true(nemesis_parse("crash,partition,none", &kinds, why, sizeof why));
    nemesis_print(kinds, &list);
    assert_true(bytes_equal(buf_bytes(&list), bytes_str("partition,kill")));
    assert_false(nemesis_parse("kill,flood", &kinds, why, sizeof why));
    assert_non_null(strstr(why, "'flood'"));
    buf_free(&list);
}

static void mild_faults_are_bounded(void **state)
{
    (void)state;
    char why[200];
    struct nemesis_options o = {.interval = 2 * NSEC_PER_S};
    struct buf list = {0};
    struct trial t = {0};
    assert_true(nemesis_parse("light-loss,short-pause", &o.faults, why, sizeof why));
    nemesis_print(o.faults, &list);
    assert_true(bytes_equal(buf_bytes(&list), bytes_str("short-pause,light-loss")));
    nemesis_plan(&t, &o, 3, 100 * NSEC_PER_S, 1);
    assert_true(t.n_faults > 20);
    for (size_t i = 0; i < t.n_faults; i++)
        if (strncmp(t.faults[i].begin, "pause ", 6) == 0)
            assert_true(t.faults[i].until - t.faults[i].at <= 300 * NSEC_PER_MS);
        else
            assert_string_equal(t.faults[i].begin, "link all all --loss 10%");
    trial_free(&t);
    buf_free(&list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_reelection_is_repaired_whenever_it_ends),
        cmocka_unit_test(test_a_delay_shifts_every_fault_within_the_run),
        cmocka_unit_test(test_adversary_acts_only_in_its_episodes_and_repairs_its_faults),
        cmocka_unit_test(every_fault_is_valid_and_repaired_in_time),
        cmocka_unit_test(partitions_have_four_shapes),
        cmocka_unit_test(a_short_run_has_an_early_fault),
        cmocka_unit_test(mild_faults_are_bounded),
        cmocka_unit_test(lists_of_faults_are_parsed_and_printed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
