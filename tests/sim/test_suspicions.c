/* Every view of a failure detector counts the same mistakes, and times the same detections. */
#include "narrated_sandbox.h"

#include "base/random.h"
#include "check/check.h"
#include "check/measure.h"
#include "lab.h"

#include <math.h>
#include <stdio.h>

enum { NODES = 5, FAULTS = 8, SEEDS = 24 };

static void start(struct scene *s, const char *protocol, uint32_t nodes, uint64_t seed)
{
    begin(s, (struct cluster_instance){.protocol = protocol}, nodes,
          (struct session_options){.seed = seed, .watchable = true});
    simulate(s, 4000);
}

static void act_and_wait(struct scene *s, const char *line, uint64_t ms)
{
    assert_true(act(s, line));
    simulate(s, ms);
}

/* Returns what `status` and the page receive. */
static Orrery__Incidents *read_incidents(struct scene *s)
{
    uint64_t revision = 0;
    timeline_flush(session_timeline(s->session));
    assert_true(incidents_read(s->tracker, UINT64_MAX));
    Orrery__Incidents *page = incidents_changes_since(s->tracker, &revision);
    Orrery__Incidents *status = incidents_condition(s->tracker);
    assert_string_equal(page->suspicions->summary, status->suspicions->summary);
    orrery__incidents__free_unpacked(status, NULL);
    return page;
}

struct samples {
    size_t finite, infinite;
};

static void count_sample(void *ctx, double value, uint64_t ordinal)
{
    struct samples *samples = ctx;
    assert_true(ordinal > 0 && value >= 0);
    samples->finite += !isinf(value);
    samples->infinite += !!isinf(value);
}

static struct measured take(struct scene *s, const char *text, struct samples *samples)
{
    struct measured m;
    const struct measure_source source = {session_timeline(s->session), 1, UINT64_MAX,
                                          .sample = samples ? count_sample : NULL, .ctx = samples};
    measure_take(text, &source, &m);
    return m;
}

static void assert_samples(struct scene *s, const char *text, size_t finite, size_t infinite)
{
    struct samples samples = {0};
    (void)take(s, text, &samples);
    assert_int_equal(samples.finite, finite);
    assert_int_equal(samples.infinite, infinite);
}

/* Returns how many cases the independent checker has excused with these words. */
static uint64_t count_checked(struct scene *s, const char *words)
{
    uint64_t entries, count = 0;
    struct check *c = check_timeline(session_timeline(s->session), 0, 0, NULL, &entries);
    const struct finding *all;
    const uint32_t n = check_findings(c, &all);
    for (const struct finding *f = all; f < all + n; f++)
        for (uint32_t i = 0; i < f->n_excused; i++)
            count += strstr(f->excused[i].excuse->many, words) ? f->excused[i].count : 0;
    check_free(c);
    return count;
}

static void inject_random_fault(struct scene *s, struct random *r)
{
    static const char *const commands[][2] = {
        {"kill", ""},   {"pause", ""},   {"restart", ""}, {"restart", ""},
        {"resume", ""}, {"isolate", ""}, {"heal", ""},    {"link", " all --loss 60%"}};
    static const uint64_t waits_ms[] = {50, 300, 800, 900, 2000, 6000};
    const char *const *command = commands[random_below(r, sizeof commands / sizeof *commands)];
    const uint64_t node = 1 + random_below(r, NODES);
    /* The cluster rejects some of these, such as resuming a node that is not paused. */
    (void)act(s, PHRASE("%s n%" PRIu64 "%s", command[0], node, command[1]));
    simulate(s, waits_ms[random_below(r, sizeof waits_ms / sizeof *waits_ms)]);
}

/* Returns the number of false suspicions. */
static uint64_t compare_counts(const char *protocol, uint64_t seed)
{
    static struct scene s;
    struct random r = random_split(seed, 1);
    printf("%s, seed %" PRIu64 "\n", protocol, seed);
    start(&s, protocol, NODES, seed);
    for (int i = 0; i < FAULTS; i++)
        inject_random_fault(&s, &r);
    Orrery__Incidents *all = read_incidents(&s);
    const uint64_t suspicions = (uint64_t)all->suspicions->false_suspicions,
                   deaths = (uint64_t)all->suspicions->false_deaths;
    uint64_t drawn[2] = {0};
    for (size_t i = 0; i < all->suspicions->n_groups; i++) {
        const Orrery__SuspicionGroup *g = all->suspicions->groups[i];
        for (size_t k = 0; k < g->n_suspicions; k++) {
            const bool is_own = g->suspicions[k]->event > g->event;
            drawn[0] += is_own && g->suspicions[k]->is_false;
            drawn[1] += is_own && g->suspicions[k]->is_false_death;
        }
    }
    bool is_reported = false;
    for (size_t i = 0; i < all->n_incidents; i++)
        is_reported |= strstr(all->incidents[i]->headline, "dead, although") != NULL;
    assert_int_equal(drawn[0], suspicions);
    assert_int_equal(drawn[1], deaths);
    assert_int_equal(is_reported, deaths > 0);
    assert_int_equal((uint64_t)take(&s, "mistakes stage=suspected", NULL).value, suspicions);
    assert_int_equal((uint64_t)take(&s, "mistakes stage=dead", NULL).value, deaths);
    assert_int_equal(count_checked(&s, "false suspicions"), suspicions);
    if (strcmp(protocol, "gossip") == 0) /* The heartbeat checker does not look at deaths. */
        assert_int_equal(count_checked(&s, "false declarations"), deaths);
    orrery__incidents__free_unpacked(all, NULL);
    end_run(&s);
    return suspicions;
}

static void all_views_count_alike(void **state)
{
    (void)state;
    uint64_t heartbeat = 0, gossip = 0;
    for (uint64_t seed = 1; seed <= SEEDS / SLOWNESS; seed++) {
        heartbeat += compare_counts("heartbeat", seed);
        gossip += compare_counts("gossip", seed);
    }
    assert_true(heartbeat > 0 && gossip > 0);
}

static void assert_begins(const char *text, const char *beginning)
{
    if (strncmp(text, beginning, strlen(beginning)) != 0)
        fail_msg("'%s' does not begin with '%s'", text, beginning);
}

static void a_pause_is_no_crash(void **state)
{
    (void)state;
    static struct scene s;
    static const char *const protocols[] = {"heartbeat", "gossip"};
    for (size_t i = 0; i < 2; i++) {
        start(&s, protocols[i], 4, 1);
        act_and_wait(&s, "kill n2", 10);
        act_and_wait(&s, "pause n4", 30000);
        Orrery__Incidents *all = read_incidents(&s);
        Orrery__SuspicionGroup *const *groups = all->suspicions->groups;
        assert_int_equal(all->suspicions->n_groups, 2);
        assert_begins(groups[0]->sentence, "2 of 2 nodes suspected it after");
        assert_string_equal(groups[1]->sentence,
                            "It has caused 2 false suspicions and 2 false declarations of death.");
        assert_string_equal(focus_of(all)->headline,
                            "n4 was declared dead, although it was only paused");
        assert_samples(&s, "detection", 2, 0);
        assert_samples(&s, "detection by=first", 1, 0);
        assert_begins(take(&s, "detection of=n3", NULL).sentence, "n3 did not crash");
        assert_int_equal(take(&s, "mistakes detector=fixed", NULL).known, i == 0);
        assert_true(fabs(take(&s, "mistakes-per-minute", NULL).value - 2 * 60 / 34.0) < 0.05);
        orrery__incidents__free_unpacked(all, NULL);
        end_run(&s);
    }
}

static void a_resumed_node_is_named_as_the_source_of_its_suspicions(void **state)
{
    (void)state;
    static struct scene s;
    start(&s, "heartbeat", 4, 1);
    act_and_wait(&s, "pause n4", 3000);
    act_and_wait(&s, "resume n4", 1000);
    Orrery__Incidents *all = read_incidents(&s);
    assert_string_equal(all->suspicions->groups[0]->sentence,
                        "It has caused 6 false suspicions. The paused node itself made 3 of the "
                        "suspicions.");
    orrery__incidents__free_unpacked(all, NULL);
    end_run(&s);
}

static void a_quick_restart_is_an_undetected_crash(void **state)
{
    (void)state;
    static struct scene s;
    start(&s, "heartbeat", 4, 1);
    act_and_wait(&s, "restart n2", 3000);
    assert_samples(&s, "detection", 0, 3);
    assert_false(take(&s, "detection", NULL).known);
    end_run(&s);
}

static void ending_a_run_is_no_fault(void **state)
{
    (void)state;
    static struct scene s;
    start(&s, "gossip", 4, 1);
    act_and_wait(&s, "do n1 tell hello", 3000);
    char line[] = "end";
    Orrery__Operator end = ORRERY__OPERATOR__INIT;
    Orrery__Event event = ORRERY__EVENT__INIT;
    end.line = line;
    event.body_case = ORRERY__EVENT__BODY_OPERATOR;
    event.operator_ = &end;
    (void)timeline_operator(session_timeline(s.session), cluster_now(session_cluster(s.session)), 0,
                            &event);
    act_and_wait(&s, "stop all", 100);
    assert_int_equal(count_checked(&s, "missing"), 0);
    assert_samples(&s, "detection", 0, 0);
    end_run(&s);
}

static void a_cluster_too_large_to_narrate_is_judged(void **state)
{
    (void)state;
    static struct scene s;
    static const char *const ring[] = {"watch=ring"};
    begin(&s, (struct cluster_instance){"heartbeat", ring, 1}, 200, (struct session_options){0});
    simulate(&s, 600);
    act_and_wait(&s, "kill n150", 10);
    act_and_wait(&s, "link n170 n171 --loss 100%", 1200);
    Orrery__Incidents *all = read_incidents(&s);
    assert_int_equal(all->suspicions->n_groups, 2);
    assert_begins(all->suspicions->groups[0]->sentence, "2 of 2 nodes suspected it after");
    assert_string_equal(all->suspicions->groups[1]->sentence, "It has caused 1 false suspicion.");
    orrery__incidents__free_unpacked(all, NULL);
    end_run(&s);
}

static void a_second_protocol_does_not_silence_the_first(void **state)
{
    (void)state;
    static const struct cluster_instance gossip = {.protocol = "gossip"},
                                         heartbeat = {.protocol = "heartbeat"};
    static const struct cluster_group groups[] = {
        {.name = "members", .nodes = 4, .instances = &gossip, .n_instances = 1},
        {.name = "clock", .nodes = 2, .instances = &heartbeat, .n_instances = 1}};
    char why[600];
    const struct session_options options = {
        .groups = groups, .n_groups = 2, .simulated = true, .seed = 1, .ready = ignore_ready};
    static struct scene s;
    s.session = session_detached(&options, why, sizeof why);
    assert_non_null(s.session);
    simulate(&s, 4000);
    act_and_wait(&s, "kill n2", 20000);
    Orrery__Incidents *all = incidents_of(session_timeline(s.session), 0, 0);
    assert_true(mentions(focus_of(all), "n1, n3 and n4 suspected n2."));
    assert_true(mentions(focus_of(all), "n1, n3 and n4 declared n2 dead."));
    orrery__incidents__free_unpacked(all, NULL);
    session_discard(s.session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_views_count_alike),
        cmocka_unit_test(a_pause_is_no_crash),
        cmocka_unit_test(a_resumed_node_is_named_as_the_source_of_its_suspicions),
        cmocka_unit_test(a_quick_restart_is_an_undetected_crash),
        cmocka_unit_test(ending_a_run_is_no_fault),
        cmocka_unit_test(a_cluster_too_large_to_narrate_is_judged),
        cmocka_unit_test(a_second_protocol_does_not_silence_the_first),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
