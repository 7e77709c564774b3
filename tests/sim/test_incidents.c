/* Applies random faults to every protocol, and compares each incident with the events. */
#include "unit/support/unit.h"

#include "base/random.h"
#include "incidents/incidents.h"
#include "incidents/phrase.h"
#include "lab.h"
#include "registry/subject.h"
#include "session/sandbox.h"
#include "sim/world/modules.h"
#include "terminal/view.h"

#include <ctype.h>
#include <inttypes.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MS UINT64_C(1000000)

enum { FAULTS = 12, CLIENT_LANE = 65536 };

static char path[200];

/* A simulated sandbox, and a terminal that receives its incidents as they change. */
struct scene {
    struct sandbox_plan plan;
    struct session *session;
    struct tracker *tracker;
    struct view view;
    uint64_t revision;
};

static void ignore_ready(void *ctx, bool up, const char *sentence)
{
    (void)ctx;
    if (!up)
        fail_msg("%s", sentence);
}

static void begin(struct scene *s, struct cluster_instance instance, uint32_t nodes,
                  struct session_options o)
{
    char why[600];
    *s = (struct scene){0};
    o.simulated = true;
    o.ready = ignore_ready;
    (void)unlink(path);
    sandbox_plan(&s->plan, &instance, nodes, &o);
    s->session = session_detached(&o, why, sizeof why);
    if (!s->session)
        fail_msg("%s", why);
    struct timeline *t = session_timeline(s->session);
    s->tracker = incidents_new(t, instance.n_flaws ? INCIDENTS_CHECKED : 0);
    view_init(&s->view, &(struct terminal_options){.source = terminal_source_timeline(t)});
}

static void simulate(struct scene *s, uint64_t ms)
{
    const uint64_t until = cluster_now(session_cluster(s->session)) + ms * MS;
    while (cluster_now(session_cluster(s->session)) < until)
        session_advance(s->session, until);
}

static void update(struct scene *s)
{
    assert_true(incidents_read(s->tracker, UINT64_MAX));
    view_merge_incidents(&s->view, incidents_changes_since(s->tracker, &s->revision));
}

static void run(struct scene *s, uint64_t ms)
{
    for (uint64_t done = 0; done < ms; done += 50) {
        simulate(s, 50);
        update(s);
    }
}

static bool act(struct scene *s, const char *line)
{
    char why[400];
    uint64_t seq;
    return session_act(s->session, line, NULL, &seq, why, sizeof why) == 0;
}

static void end_run(struct scene *s)
{
    timeline_flush(session_timeline(s->session));
    update(s);
    incidents_free(s->tracker);
    session_discard(s->session);
    sandbox_plan_free(&s->plan);
}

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

static struct entry event_at(struct timeline *t, double ordinal, double ns)
{
    struct entry e;
    assert_true(timeline_get(t, (uint64_t)ordinal, &e));
    assert_int_equal(e.head.mono_ns, (uint64_t)ns);
    return e;
}

/* Only these may precede a fault, because they describe what the fault interrupted. */
static bool is_background(struct timeline *t, const struct entry *e)
{
    const struct schema_type *type = timeline_trace_type(t, e);
    const char *name = type ? schema_name(type) : "";
    return e->head.body == ORRERY__EVENT__BODY_RECEIVE || strcmp(name, "twopc.Collecting") == 0 ||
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

static const Orrery__Incident *focus_of(const Orrery__Incidents *all)
{
    for (size_t i = 0; i < all->n_incidents; i++)
        if (all->incidents[i]->id == all->focus)
            return all->incidents[i];
    fail_msg("no incident has the focus");
    abort();
}

static void assert_displayed(const struct view *v, const char *text)
{
    struct canvas c;
    struct buf screen = {0};
    canvas_init(&c, 500, 8, false);
    assert_true(pane_draw_incidents(v, &c, 0, c.height));
    for (int y = 0; y < c.height; y++)
        canvas_line(&c, y, &screen);
    if (!memmem(screen.base, screen.len, text, strlen(text)))
        fail_msg("the terminal does not show '%s' under '%s'", text, (const char *)screen.base);
    buf_free(&screen);
    canvas_free(&c);
}

static void check_recording(const struct view *live, size_t commands)
{
    char why[300];
    struct timeline *t = timeline_open(path, why, sizeof why);
    assert_non_null(t);
    Orrery__Incidents *all = incidents_of(t, 0, 0);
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

/* Each command is followed by six seconds. The texts must appear in the last one's incident. */
static const struct {
    const char *protocol, *commands[3], *texts[3];
} stories[] = {
    {"heartbeat",
     {"pause n3", "kill n2"},
     {"n2 was suspected after", "n1 and n4 heard nothing from n2 for a whole timeout of 1 s"}},
    {"heartbeat", {"clock n1 --skew 5s"}, {"tolerated", "no node has reacted"}},
    {"raft", {"kill leader"}, {"became the leader after", "had a majority", "4 of the 5 nodes"}},
    {"raft", {"kill n1,n2", "kill n3"}, {"blocked", "until 3 of the 5 nodes"}},
    {"raft", {"isolate leader", "heal"}, {"recovered"}},
    {"heartbeat",
     {"link n1 all --cut"},
     {"Network partition", "You isolated n1.", "n1 was suspected"}},
    {"heartbeat", {"kill n4", "cut n1/n2,n3"}, {"Network partition", "n1 is still running"}},
    {"heartbeat", {"kill n1", "link n3 n4 --delay 100ms"}, {"tolerated", "another fault"}},
    {"raft", {"link all all --delay 500ms", "heal"}, {"became the leader after"}},
    {"raft", {"pause leader", "kill leader"}, {", the leader."}},
    {"raft",
     {"kill n1,n2,n3", "ask n4 SET x 1"},
     {"SET x 1 failed", "could not reach a leader", "until 3 of the 5 nodes"}},
    {"gossip", {"link n1 all --cut", "kill n2"}, {"detected", "n1 is still isolated"}},
    {"gossip", {"pause n2", "kill n2"}, {"already considered n2 dead"}},
    {"gossip", {"kill n1", "link n1 n5 --cut"}, {"tolerated", "n1 was already down"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'"},
     {"can neither commit nor abort", "voted yes", "until n1 returns"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'", "restart n1"},
     {"presumed that", "released their locks"}},
    {"twopc",
     {"break n1 --at 'twopc.Logging record=COMMIT'", "isolate n1"},
     {"until n1 returns and the network heals"}},
    {"twopc", {"break n1 --at 'twopc.Logging record=COMMIT'"}, {"their connections to n1 close"}},
    {"twopc", {"kill n2", "kill n3"}, {"n4 is the only participant"}},
    {"twopc", {"kill n4", "restart n4"}, {"n1 connected to n4"}},
    {"twopc", {"do n3 veto"}, {"n3 voted no, so", "received a no vote from n3"}},
    {"twopc", {"pause n3"}, {"got no reply to an operation on n3"}},
    {"twopc", {"kill n3"}, {"connection to n3, so it aborted"}},
    {"gossip", {"isolate n3", "do n3 tell news"}, {"blocked", "no other node, because n3 cannot"}},
    {"quorum", {"ask n4 SET y 70", "ask n5 GET y"}, {"GET y returned 70 (version v1)"}},
    {"quorum", {"isolate n1", "ask n1 GET x"}, {"needed two replies but had only its own"}},
    {"kafka",
     {"kill n1", "isolate n3"},
     {"so it started an election", "stepped down as the controller"}},
    {"gossip", {"kill n2"}, {"pinged n2 and got no reply", "declared it dead"}},
    {"gossip", {"pause n2"}, {"Gossip carried the suspicion to"}},
    {"quorum", {"kill n2", "kill n3"}, {"blocked", "heard from only n1"}},
    {"quorum", {"kill n2", "restart n2"}, {"hinted handoff", "handoff to n2 was acknowledged"}},
    {"quorum", {"isolate n1"}, {"tolerated", "sent to n1 will fail"}},
    {"quorum", {"link n1 all --delay 2s", "kill n2"}, {"blocked", "on n4 and n5 timed out"}},
    {"kafka", {"kill n1", "restart n1"}, {"n1 was back in sync after"}},
    {"kafka", {"kill n1"}, {"took over partition 0", "the controller, got no heartbeat from n1"}},
    {"kafka", {"kill n1", "kill n2"}, {"The brokers lost their majority"}},
    {"kafka",
     {"kill n3", "kill n1", "restart n3"},
     {"heartbeats from n1 before the repair", "moved to n2"}},
    {"kafka", {"link n4 all --delay 900ms"}, {"n4 is still retrying"}},
    {"kafka", {"pause n6", "resume n6"}, {"n6 continued reading partition 0"}},
    {"kv", {"power n1", "restart n1"}, {"The log was complete"}},
    {"eventual", {"isolate n3", "heal"}, {"The replicas converged after"}},
    {"hashing", {"do n3 leave"}, {"of 24 keys"}},
    {"limiter", {"do n1 burst 14"}, {"The token bucket on n2 admitted"}},
};

static void the_main_faults_are_explained(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof stories / sizeof *stories; i++) {
        struct scene s;
        begin(&s, (struct cluster_instance){.protocol = stories[i].protocol}, 0,
              (struct session_options){.seed = 1, .watchable = true});
        run(&s, 4000);
        for (size_t k = 0; k < 3 && stories[i].commands[k]; k++) {
            assert_true(act(&s, stories[i].commands[k]));
            run(&s, 6000);
        }
        for (size_t k = 0; k < 3 && stories[i].texts[k]; k++)
            assert_displayed(&s.view, stories[i].texts[k]);
        const Orrery__Incident *focus = focus_of(s.view.incidents);
        for (size_t k = 0; k < focus->n_actions; k++)
            assert_true(act(&s, focus->actions[k]->command));
        end_run(&s);
        view_free(&s.view);
    }
}

static void begin_watchable(struct scene *s, const char *protocol, uint64_t seed)
{
    print_message("%s, seed %" PRIu64 "\n", protocol, seed);
    begin(s, (struct cluster_instance){.protocol = protocol}, 0,
          (struct session_options){.seed = seed, .watchable = true});
    run(s, 4000);
}

/* Returns the incident that has the focus `ms` after the command. */
static const Orrery__Incident *after(struct scene *s, const char *command, uint64_t ms)
{
    assert_true(act(s, command));
    run(s, ms);
    return focus_of(s->view.incidents);
}

static const Orrery__IncidentStep *step_with(const Orrery__Incident *x, const char *text)
{
    for (size_t i = 0; i < x->n_steps; i++)
        if (strstr(x->steps[i]->sentence, text))
            return x->steps[i];
    return NULL;
}

static void a_closed_connection_is_not_called_a_timeout(void **state)
{
    bool lost = false, absent = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct scene s;
        begin_watchable(&s, "twopc", seed);
        run(&s, seed * 200);
        const Orrery__Incident *x = after(&s, "kill n3", 6000);
        assert_null(step_with(x, "no reply to an operation"));
        lost |= step_with(x, "lost its connection to n3") != NULL;
        absent |= step_with(x, "had no connection to n3") != NULL;
        for (size_t i = 0; i < x->n_bands && !step_with(x, "did not get a vote"); i++)
            assert_string_not_equal(x->bands[i]->label, "waiting for n3");
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(lost && absent);
}

static void a_partial_repair_says_that_work_is_still_blocked(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "twopc", 1);
    (void)after(&s, "kill n1,n2", 1000);
    (void)after(&s, "restart n1", 30000);
    assert_displayed(&s.view, "after the repair, but some work is still blocked");
    /* The restarted coordinator never had a connection to lose. */
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++)
        assert_null(step_with(s.view.incidents->incidents[i], "lost its connection to n2"));
    end_run(&s);
    view_free(&s.view);
}

static void a_message_that_waited_for_a_repair_counts_as_contact(void **state)
{
    bool waited = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 8 && !waited; seed++) {
        struct scene s;
        begin_watchable(&s, "twopc", seed);
        (void)after(&s, "isolate n2", 2000);
        const Orrery__Incident *x = after(&s, "heal", 4000);
        const Orrery__IncidentStep *contact = step_with(x, "got through");
        waited =
            contact && event_at(session_timeline(s.session), contact->event, contact->at_ns).cause <
                           (uint64_t)x->event;
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(waited);
}

/* The resumed node completes a majority, often by answering a request that was already waiting. */
static void an_election_names_the_winning_term(void **state)
{
    bool earlier = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct scene s;
        begin_watchable(&s, "raft", seed);
        uint32_t killed = after(&s, "kill leader", 2000)->nodes[0];
        uint32_t isolated = after(&s, "isolate leader", 50)->nodes[0], paused = 1;
        while (paused == killed || paused == isolated)
            paused++;
        (void)after(&s, PHRASE("pause n%u", paused), 1500);
        const Orrery__Incident *x = after(&s, "resume all", 3000);
        for (size_t i = 0; i < x->n_bands; i++)
            if (x->bands[i]->style == ORRERY__INCIDENT_BAND__STYLE__LEADING)
                assert_non_null(step_with(x, x->bands[i]->label + strlen("leader of ")));
        if (step_with(x, "had begun earlier")) {
            earlier = true;
            assert_null(step_with(x, "ran out first"));
        }
        assert_non_null(step_with(after(&s, "heal", 4000), "learned of a higher term, "));
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(earlier);
}

/* With two followers cut off from each other, only the third one can win. */
static void candidates_without_a_majority_are_not_left_out(void **state)
{
    bool minority = false, healed = false;
    (void)state;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct scene s;
        begin_watchable(&s, "raft", seed);
        (void)after(&s, "isolate n5", 2000);
        (void)after(&s, "link n1 n2 --cut", 2000);
        const Orrery__Incident *x = after(&s, "pause leader", 550);
        if (step_with(x, "could not reach a majority")) {
            minority = true;
            assert_null(step_with(x, "ran out first"));
        }
        if (x->state == ORRERY__INCIDENT__STATE__UNFOLDING) {
            healed = true;
            assert_non_null(strstr(after(&s, "heal", 4000)->headline, "became the leader"));
        }
        end_run(&s);
        view_free(&s.view);
    }
    assert_true(minority && healed);
}

static void failed_campaigns_are_split_when_a_majority_returns(void **state)
{
    struct scene s;
    bool split = false;
    (void)state;
    begin_watchable(&s, "raft", 1);
    (void)after(&s, "pause n1,n2", 2000);
    (void)after(&s, "isolate n3", 3000);
    (void)after(&s, "resume n1", 3000);
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++)
        split |= step_with(s.view.incidents->incidents[i], "Later, n3 could not collect") != NULL;
    assert_true(split);
    end_run(&s);
    view_free(&s.view);
}

static void a_repair_mentions_an_update_until_it_has_spread(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "gossip", 1);
    (void)after(&s, "isolate n3", 500);
    (void)after(&s, "do n3 tell news", 4000);
    assert_non_null(strstr(after(&s, "heal", 50)->waiting, "\"news\" has yet to spread"));
    run(&s, 30000);
    assert_null(strstr(focus_of(s.view.incidents)->waiting, "news"));
    end_run(&s);
    view_free(&s.view);
}

static void a_consumer_crash_leaves_out_the_producers(void **state)
{
    struct scene s;
    (void)state;
    begin_watchable(&s, "kafka", 1);
    assert_null(step_with(after(&s, "kill n6", 4000), "new write"));
    end_run(&s);
    view_free(&s.view);
}

/* Any broker may be the first to apply the record, depending on who the controller is. */
static void a_broker_is_marked_offline_before_its_partitions_move(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 24; seed++) {
        struct scene s;
        bool offline = false, moved = false;
        print_message("kafka failover, seed %" PRIu64 "\n", seed);
        begin(&s, (struct cluster_instance){.protocol = "kafka"}, 0,
              (struct session_options){.seed = seed, .watchable = true});
        run(&s, 6000);
        assert_true(act(&s, seed % 2 ? "kill n1" : "isolate n2"));
        if (seed % 4 == 1) { /* The failover has to wait until a restart restores the majority. */
            (void)after(&s, "kill n3", 6000);
            assert_true(act(&s, "restart n3"));
        }
        run(&s, 8000);
        const Orrery__Incident *x = focus_of(s.view.incidents);
        for (size_t i = 0; i < x->n_steps && !moved; i++) {
            offline |= strstr(x->steps[i]->sentence, "offline") != NULL;
            moved = strstr(x->steps[i]->sentence, "leadership") != NULL;
        }
        assert_true(offline);
        end_run(&s);
        view_free(&s.view);
    }
}

/* n1 suffers the first fault, and its troubles must stay out of the account of the second. */
static void overlapping_faults_are_kept_apart(void **state)
{
    static const char *const cases[][3] = {{"heartbeat", "kill n1", "pause n2"},
                                           {"raft", "isolate n1", "kill n2,n3"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        begin(&s, (struct cluster_instance){.protocol = cases[i][0]}, 0,
              (struct session_options){.seed = 1, .watchable = true});
        run(&s, 4000);
        assert_true(act(&s, cases[i][1]));
        run(&s, 3000);
        uint32_t first = s.view.incidents->focus;
        assert_true(act(&s, cases[i][2]));
        run(&s, 2000);
        end_run(&s);
        const Orrery__Incident *second = focus_of(s.view.incidents);
        assert_true(second->n_steps > 1 && second->from_ns > second->at_ns - 1e9);
        for (size_t k = 0; k < second->n_steps; k++)
            assert_null(strstr(second->steps[k]->sentence, "n1"));
        for (size_t k = 0; k < second->n_bands; k++)
            assert_true(second->bands[k]->node != 1 || second->bands[k]->from_ns < second->from_ns);
        for (size_t k = 0; k < s.view.incidents->n_incidents; k++)
            if (s.view.incidents->incidents[k]->id == first)
                assert_string_equal(s.view.incidents->incidents[k]->waiting,
                                    "This fault is still in effect.");
        view_free(&s.view);
    }
}

static void a_bug_is_not_blamed_on_a_harmless_fault(void **state)
{
    static const char *const bug = "short-timeout";
    struct scene s;
    bool violation = false, false_suspicion = false;
    (void)state;
    begin(&s, (struct cluster_instance){.protocol = "heartbeat", .flaws = &bug, .n_flaws = 1}, 4,
          (struct session_options){.seed = 1});
    run(&s, 100);
    assert_true(act(&s, "link n1 n2 --delay 1ms") && act(&s, "disk n3 --slow 1s"));
    run(&s, 20000);
    end_run(&s);
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++) {
        const Orrery__Incident *x = s.view.incidents->incidents[i];
        violation |= x->kind == ORRERY__INCIDENT__KIND__VIOLATION;
        false_suspicion |= strcmp(x->label, "False suspicion") == 0;
        for (size_t k = 0; x->kind == ORRERY__INCIDENT__KIND__FAULT && k < x->n_steps; k++)
            assert_null(strstr(x->steps[k]->sentence, "suspected"));
    }
    assert_true(violation && false_suspicion);
    view_free(&s.view);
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
        cmocka_unit_test(the_main_faults_are_explained),
        cmocka_unit_test(a_closed_connection_is_not_called_a_timeout),
        cmocka_unit_test(a_partial_repair_says_that_work_is_still_blocked),
        cmocka_unit_test(a_message_that_waited_for_a_repair_counts_as_contact),
        cmocka_unit_test(an_election_names_the_winning_term),
        cmocka_unit_test(candidates_without_a_majority_are_not_left_out),
        cmocka_unit_test(failed_campaigns_are_split_when_a_majority_returns),
        cmocka_unit_test(a_repair_mentions_an_update_until_it_has_spread),
        cmocka_unit_test(a_consumer_crash_leaves_out_the_producers),
        cmocka_unit_test(a_broker_is_marked_offline_before_its_partitions_move),
        cmocka_unit_test(overlapping_faults_are_kept_apart),
        cmocka_unit_test(a_bug_is_not_blamed_on_a_harmless_fault),
        cmocka_unit_test(an_hour_with_fifty_nodes_needs_little_memory),
    };
    struct lab lab = {0};
    lab_home(&lab);
    (void)snprintf(path, sizeof path, "%.160s/incidents.orr", lab.home);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
