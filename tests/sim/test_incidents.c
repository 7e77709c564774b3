/* Applies random faults to every protocol, and compares each incident with the events. */
#include "sim/narrated_sandbox.h"

#include "base/random.h"
#include "lab.h"
#include "registry/subject.h"
#include "sim/world/modules.h"
#include "timeline/sentence.h"

#include <ctype.h>
#include <malloc.h>
#include <stdlib.h>
#include <unistd.h>

enum { FAULTS = 12, CLIENT_LANE = 65536 };

static char path[200];

static struct phrase random_command(struct random *r, uint32_t nodes)
{
    static const char *const commands[][2] = {{"kill", ""},
                                              {"kill", ""},
                                              {"restart", ""},
                                              {"restart", ""},
                                              {"pause", ""},
                                              {"resume", ""},
                                              {"power", ""},
                                              {"stop", ""},
                                              {"isolate", ""},
                                              {"heal", ""},
                                              {"cut n1", ""},
                                              {"link all", "--cut"},
                                              {"link all", "--no-cut"},
                                              {"cut n2", "--one-way"},
                                              {"link all", "--loss 60%"},
                                              {"link all", "--delay 900ms"},
                                              {"link all", "--duplicate 50%"},
                                              {"disk", "--slow 400ms"},
                                              {"disk", "--full"},
                                              {"disk", "--well"},
                                              {"clock", "--skew 5s"}};
    static const char *const general[] = {"heal", "heal", "resume all", "restart all", "add"};
    if (random_below(r, 4) == 0)
        return phrase_of("%s", general[random_below(r, sizeof general / sizeof *general)]);
    const char *const *c = commands[random_below(r, sizeof commands / sizeof *commands)];
    return phrase_of("%s n%u %s", c[0], 1 + (uint32_t)random_below(r, nodes), c[1]);
}

/* Only these may precede a fault, because they describe what the fault interrupted. */
static bool is_background(struct timeline *t, const struct entry *e)
{
    const struct schema_type *type = timeline_trace_type(t, e);
    const char *name = type ? schema_name(type) : "";
    struct display_style style = {0};
    if (e->head.body == ORRERY__EVENT__BODY_SEND)
        timeline_message_style(t, e, &style);
    return e->head.body == ORRERY__EVENT__BODY_RECEIVE ||
           (style.category == CATEGORY_VOTE &&
            strcmp(timeline_instance(t, e)->protocol, "twopc") == 0) ||
           strcmp(name, "twopc.Voted") == 0;
}

static node_set named_nodes(struct timeline *t, const char *sentence)
{
    node_set named = 0;
    for (const char *at = sentence; *at; at++) {
        if (*at != 'n' || !isdigit((unsigned char)at[1]) || (at > sentence && at[-1] != ' '))
            continue;
        unsigned long node = strtoul(at + 1, NULL, 10);
        if (at - sentence >= 4 &&
            (isupper((unsigned char)at[-2]) || strncmp(at - 4, "key", 3) == 0))
            continue; /* It is a key, as in "GET n8". */
        if (node < 1 || node >= timeline_lanes(t))
            fail_msg("there is no n%lu: %s", node, sentence);
        named |= node_bit(node);
    }
    return named;
}

/* The nodes whose numbers occur in an event's fields. */
static node_set mentioned_nodes(struct timeline *t, const struct entry *e)
{
    struct buf text = {0};
    node_set mentioned = 0;
    timeline_describe(t, e, &text);
    buf_append(&text, bytes_of("", 1));
    for (char *at = (char *)text.base; (at = strpbrk(at, "123456789"));)
        mentioned |= node_bit(strtoul(at, &at, 10));
    buf_free(&text);
    return mentioned;
}

static void check_step(struct timeline *t, const Orrery__Incident *x, const Orrery__IncidentStep *s)
{
    struct entry e = event_at(t, s->event, s->at_ns);
    node_set lanes = set_of(s->nodes, s->n_nodes), named = named_nodes(t, s->sentence);
    bool before = s->at_ns < x->at_ns;
    struct phrase offset =
        phrase_of("%c%s", before ? '-' : '+',
                  DURATION((uint64_t)(before ? x->at_ns - s->at_ns : s->at_ns - x->at_ns)));
    if (e.ordinal != (uint64_t)x->event)
        assert_memory_equal(s->offset, offset.text, strlen(offset.text));
    if (s->event < x->event && !is_background(t, &e))
        fail_msg("'%s' comes before its cause, e%.0f", s->sentence, x->event);
    if (e.node && !set_has(lanes, e.node))
        fail_msg("'%s' is not on the lane of its event", s->sentence);
    if (named && !(named & (lanes | set_of(x->nodes, x->n_nodes) | mentioned_nodes(t, &e))) &&
        !strstr(s->sentence, "removed from the in-sync") && !strstr(s->sentence, "other nodes"))
        fail_msg("'%s' names no node of its event, e%.0f", s->sentence, s->event);
    if (s->sentence[strlen(s->sentence) - 1] != '.' || strncmp(s->sentence, "no node", 7) == 0)
        fail_msg("'%s' is not a proper sentence", s->sentence);
}

static void check_message(struct timeline *t, const Orrery__IncidentMessage *m)
{
    struct entry send = event_at(t, m->send_event, m->sent_ns);
    if (m->from == CLIENT_LANE || m->to == CLIENT_LANE)
        return;
    assert_int_equal(send.head.body, ORRERY__EVENT__BODY_SEND);
    assert_int_equal(send.node, m->from);
    if (m->fate != ORRERY__INCIDENT_MESSAGE__FATE__DELIVERED)
        return;
    struct entry receive = event_at(t, m->receive_event, m->received_ns);
    assert_int_equal(receive.cause, send.ordinal);
    assert_int_equal(receive.node, m->to);
}

static void check_incident(struct timeline *t, const Orrery__Incident *x)
{
    (void)event_at(t, x->event, x->at_ns);
    (void)named_nodes(t, x->headline);
    (void)named_nodes(t, x->waiting);
    if (x->n_steps < 1 || x->n_steps > 6)
        fail_msg("'%s' has %zu steps", x->headline, x->n_steps);
    for (size_t i = 0; i < x->n_steps; i++) {
        check_step(t, x, x->steps[i]);
        assert_true(i == 0 || x->steps[i - 1]->at_ns <= x->steps[i]->at_ns);
    }
    for (size_t i = 0; i < x->n_messages; i++)
        check_message(t, x->messages[i]);
}

static void assert_same(const Orrery__Incident *live, const Orrery__Incident *recorded)
{
    struct buf a = {0}, b = {0};
    assert_string_equal(live->headline, recorded->headline);
    assert_string_equal(live->waiting, recorded->waiting);
    (void)orrery__incident__pack(live, buf_extend(&a, orrery__incident__get_packed_size(live)));
    (void)orrery__incident__pack(recorded,
                                 buf_extend(&b, orrery__incident__get_packed_size(recorded)));
    if (!bytes_equal(buf_bytes(&a), buf_bytes(&b)))
        fail_msg("the live and recorded versions of '%s' (e%.0f) differ", live->headline,
                 live->event);
    buf_free(&a);
    buf_free(&b);
}

static void check_recording(const struct view *live, size_t commands)
{
    char why[300];
    struct timeline *t = timeline_open(path, why, sizeof why);
    assert_non_null(t);
    Orrery__Incidents *all = incidents_of(t, INCIDENTS_CHECKED, 0);
    assert_int_equal(all->n_incidents, live->incidents->n_incidents);
    for (size_t i = 0; i < all->n_incidents; i++) {
        const Orrery__Incident *x = all->incidents[i];
        check_incident(t, x);
        assert_same(live->incidents->incidents[i], x);
        commands -= x->kind != ORRERY__INCIDENT__KIND__REQUEST &&
                    event_at(t, x->event, x->at_ns).head.body == ORRERY__EVENT__BODY_OPERATOR;
    }
    assert_int_equal(commands, 0);
    const Orrery__Incident *focus = focus_of(all);
    assert_displayed(live, focus->headline);
    assert_displayed(live, focus->waiting);
    for (size_t i = 0; i < focus->n_steps; i++)
        assert_displayed(live, focus->steps[i]->sentence);
    orrery__incidents__free_unpacked(all, NULL);
    timeline_free(t);
}

static void try_random_faults(const char *protocol, uint64_t seed)
{
    struct scene s;
    struct random r;
    size_t commands = 0;
    print_message("%s, seed %" PRIu64 "\n", protocol, seed);
    random_seed(&r, seed);
    (void)unlink(path);
    begin(&s, (struct cluster_instance){.protocol = protocol}, 0,
          (struct session_options){.seed = seed, .watchable = seed % 2, .recording = path});
    run(&s, 100 + random_below(&r, 3000));
    for (int i = 0; i < FAULTS; i++) {
        commands +=
            act(&s, random_command(&r, timeline_info(session_timeline(s.session))->nodes).text);
        run(&s, random_below(&r, 3) ? random_below(&r, 3000) : random_below(&r, 100));
    }
    end_run(&s);
    check_recording(&s.view, commands);
    view_free(&s.view);
}

static uint64_t from_environment(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name);
    return text ? strtoull(text, NULL, 10) : otherwise;
}

static void incidents_match_the_events_and_the_recording(void **state)
{
    (void)state;
    uint64_t first = from_environment("ORRERY_SEED", 1),
             seeds = from_environment("ORRERY_INCIDENT_SEEDS", 2);
    for (size_t i = 0; subjects[i]; i++)
        for (uint64_t k = 0; subjects[i]->preset && !sim_module(subjects[i]->name) && k < seeds;
             k++)
            try_random_faults(subjects[i]->name, first + k);
}

static size_t allocated_bytes(void)
{
    struct mallinfo2 info = mallinfo2();
    return info.uordblks + info.hblkhd;
}

/* Slow heartbeats keep the test short. The faults, not the heartbeats, are what takes memory. */
static void an_hour_with_fifty_nodes_needs_little_memory(void **state)
{
    static const char *const settings[] = {"watch=ring", "interval_ms=3000", "timeout_ms=4000"};
    struct scene s;
    (void)state;
    begin(&s,
          (struct cluster_instance){.protocol = "heartbeat", .settings = settings, .n_settings = 3},
          50, (struct session_options){.seed = 1});
    for (int i = 0; i < 600 / SLOWNESS; i++) {
        simulate(&s, 6000);
        update(&s);
        assert_true(act(&s, PHRASE("%s n%d", i % 2 ? "restart" : "kill", 1 + i / 2 % 50)));
    }
    assert_in_range(s.view.incidents->n_incidents, 50, 200);
    size_t before = allocated_bytes();
    incidents_free(s.tracker);
    assert_in_range(before - allocated_bytes(), 0, 16 << 20);
    session_discard(s.session);
    sandbox_plan_free(&s.plan);
    view_free(&s.view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(incidents_match_the_events_and_the_recording),
        cmocka_unit_test(an_hour_with_fifty_nodes_needs_little_memory),
    };
    struct lab lab = {0};
    lab_home(&lab);
    (void)snprintf(path, sizeof path, "%.160s/incidents.orr", lab.home);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
