/* A simulated cluster that a test gives commands to, and then asks why an event happened. */
#ifndef ORRERY_TESTS_WHY_SCENE_H
#define ORRERY_TESTS_WHY_SCENE_H

#include "unit/support/unit.h"

#include "story.h"

#include "cluster/cluster.h"
#include "cluster/command.h"
#include "cluster/into_timeline.h"
#include "cluster/units.h"
#include "incidents/explanations.h"
#include "timeline/schema/text.h"

#include <stdio.h>
#include <string.h>

struct scene {
    struct timeline *timeline;
    struct cluster *cluster;
    uint64_t now;
    bool hushed; /* Nobody writes down what is done. */
};

static inline struct scene *begin_groups(const struct cluster_group *groups, size_t n,
                                         uint32_t value_bytes)
{
    static struct scene s;
    struct timeline_options options = {0};
    struct cluster_load load = {.clients = 1, .rate = 50, .keys = 4, .value_bytes = value_bytes};
    struct cluster_spec spec = {.groups = groups, .n_groups = n, .seed = 5, .load = &load};
    char why[300];
    s = (struct scene){0};
    orrery__run_info__init(&options.info);
    s.timeline = timeline_new(&options, why, sizeof why);
    s.cluster = cluster_sim_new(&spec, &into_timeline, s.timeline, why, sizeof why);
    assert_true(s.timeline && s.cluster);
    return &s;
}

static inline struct scene *begin(const char *protocol, uint32_t nodes, const char *setting)
{
    struct cluster_instance instance = {
        .protocol = protocol, .settings = &setting, .n_settings = setting ? 1 : 0};
    struct cluster_group group = {.nodes = nodes, .instances = &instance, .n_instances = 1};
    return begin_groups(&group, 1, 20);
}

static inline void end(struct scene *s)
{
    s->cluster->ops->end(s->cluster, NULL, NULL);
    s->cluster->ops->free(s->cluster);
    timeline_free(s->timeline);
}

static inline void run(struct scene *s, uint64_t ms)
{
    s->now += ms * MS;
    cluster_sim_run(s->cluster, s->now);
    timeline_flush(s->timeline);
}

/* As a session does it: told to the timeline, then done. */
static inline uint64_t act(struct scene *s, const char *line)
{
    struct buf memory = {0};
    const char *words[16];
    char why[300] = "";
    int n = words_split(line, &memory, words, 16);
    Orrery__Command *c = command_parse(words, (size_t)n, why, sizeof why);
    if (!c)
        fail_msg("%s: %s", line, why);
    cluster_expand(s->cluster, c);
    uint64_t seq = 0, at = timeline_newest(s->timeline) + 1;
    Orrery__Operator operator= ORRERY__OPERATOR__INIT;
    Orrery__Event event = ORRERY__EVENT__INIT;
    operator.line =(char *)(uintptr_t) line;
    operator.command = c;
    event.body_case = ORRERY__EVENT__BODY_OPERATOR;
    event.operator_ = &operator;
    if (!s->hushed)
        seq = timeline_operator(s->timeline, s->now, 0, &event);
    if (s->cluster->ops->command(s->cluster, c, seq, why, sizeof why) != 0)
        fail_msg("%s: %s", line, why);
    orrery__command__free_unpacked(c, NULL);
    buf_free(&memory);
    return at;
}

/* The first entry from there on that is told with these words; its node. */
static inline uint64_t find(struct scene *s, uint64_t from, const char *words, uint32_t *node)
{
    struct entry e;
    for (uint64_t at = from; at <= timeline_newest(s->timeline); at++) {
        struct buf text = {0};
        assert_true(timeline_get(s->timeline, at, &e));
        uint32_t lane = e.node;
        timeline_describe(s->timeline, &e, &text);
        buf_append(&text, bytes_of("", 1));
        bool found = strstr((const char *)text.base, words);
        buf_free(&text);
        if (found) {
            if (node)
                *node = lane;
            return at;
        }
    }
    fail_msg("nothing is told with '%s'", words);
    return 0;
}

static inline bool find_chain(struct timeline *timeline, uint64_t event, struct why *why)
{
    struct tracker *tracker = incidents_new(timeline, 0);
    struct why_source source = explanation_source(tracker);
    (void)explanation_prepare(tracker, event, UINT64_MAX);
    bool found = timeline_why(timeline, &source, event, why);
    incidents_free(tracker);
    return found;
}

static inline struct why explain_event(struct scene *s, uint64_t event)
{
    struct why why;
    assert_true(find_chain(s->timeline, event, &why));
    assert_string_equal(why.invalid_rule, "");
    assert_in_range(why.n, 1, WHY_TURNS_MAX);
    assert_int_equal(why.turns[why.n - 1].event, event);
    for (size_t i = 1; i < why.n; i++) /* Each is an event of its own, and before the next. */
        assert_true(why.turns[i - 1].event < why.turns[i].event);
    return why;
}

/* "killed, silence, suspected" */
static inline void expect_chain(const struct why *why, const char *marks)
{
    char all[200] = "";
    for (size_t i = 0; i < why->n; i++) {
        size_t n = strlen(all);
        snprintf(all + n, sizeof all - n, "%s%s", i ? ", " : "", why->turns[i].mark);
    }
    for (size_t i = 0; i < why->n && strcmp(all, marks) != 0; i++)
        print_message("%s (%s)\n", why->turns[i].head, why->turns[i].detail);
    assert_string_equal(all, marks);
}

static inline void expect_turn_text(const struct why *why, size_t turn, const char *words)
{
    const struct why_turn *t = &why->turns[turn];
    if (!strstr(t->head, words) && !strstr(t->detail, words))
        fail_msg("'%s' is not in '%s (%s)'", words, t->head, t->detail);
}

#endif
