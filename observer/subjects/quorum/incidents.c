/* Explains quorum replication incidents to the user, such as requests that reach or miss their
 * quorum, hinted handoff, and read repair. */
#include "subjects/quorum/quorum.h"

#include "base/crc32c.h"
#include "incidents/narrator.h"
#include "quorum.pb-c.h"

/* Positions in the narrator's `settings` array. */
enum { SETTING_N, SETTING_R, SETTING_W, SETTING_SLOPPY };
enum { CALLS_MAX = 32, KEYS_MAX = 64, DRAWN_FOR_MS = 3000 };

struct call {
    uint64_t number;
    uint32_t incident, needed;
    struct event_ref asked;
    uint64_t acknowledged; /* The key's newest acknowledged version when the request began. */
    bool deletes, wrote;
};

struct key {
    uint32_t hash;
    uint64_t acknowledged;
};

struct story {
    struct call calls[NODE_SET_SIZE][CALLS_MAX];
    struct key keys[KEYS_MAX];
    node_set replicas;
    node_set coordinators; /* The nodes that have received requests. */
    /* The coordinators whose latest request failed. Only requests made since the latest fault or
     * repair count. */
    node_set timed_out;
    /* Stop drawing messages after this time, because every displayed request should have finished
     * by then. */
    uint64_t drawn_until_ns;
};

static struct call *find_request(const struct tracker *t, uint32_t coordinator, uint64_t number)
{
    struct call *c =
        &((struct story *)t->state)->calls[coordinator % NODE_SET_SIZE][number % CALLS_MAX];
    return c->number == number && c->asked.ordinal ? c : NULL;
}

static struct key *find_or_reset_key_slot(const struct tracker *t, ProtobufCBinaryData name)
{
    uint32_t hash = name.len ? crc32c(0, name.data, name.len) : 0;
    struct key *k = &((struct story *)t->state)->keys[hash % KEYS_MAX];
    if (k->hash != hash)
        *k = (struct key){.hash = hash};
    return k;
}

static node_set replica_set(const struct tracker *t)
{
    node_set set = ((const struct story *)t->state)->replicas;
    if (set)
        return set;
    FOR_NODES (node, t->members)
        set |= set_size(set) < tracker_numeric_setting(t, node, SETTING_N) ? node_bit(node) : 0;
    return set;
}

/* Returns the request that a message belongs to, or NULL. */
static const struct call *find_message_request(const struct tracker *t, const Quorum__Message *m,
                                               uint32_t from, node_set to)
{
    switch (m->kind_case) {
    case QUORUM__MESSAGE__KIND_STORE:
        return m->store->purpose == QUORUM__PURPOSE__HINT ? NULL
                                                          : find_request(t, from, m->store->call);
    case QUORUM__MESSAGE__KIND_FETCH:
        return find_request(t, from, m->fetch->call);
    case QUORUM__MESSAGE__KIND_DONE:
        return m->done->key.len ? NULL : find_request(t, set_next(to, 0), m->done->call);
    case QUORUM__MESSAGE__KIND_FOUND:
        return find_request(t, set_next(to, 0), m->found->call);
    default:
        return NULL;
    }
}

static bool is_read_message(const Quorum__Message *m)
{
    return m->kind_case == QUORUM__MESSAGE__KIND_FETCH ||
           m->kind_case == QUORUM__MESSAGE__KIND_FOUND;
}

static const char *message_label(const Quorum__Message *m)
{
    if (m->kind_case != QUORUM__MESSAGE__KIND_STORE)
        return NULL;
    return m->store->owner                                ? "hint"
           : m->store->purpose == QUORUM__PURPOSE__REPAIR ? "read repair"
                                                          : NULL;
}

/* Adds arrows for a request's messages to the incident `x`. For a write, the initial read of the
 * current version is left out. */
static void draw_request(struct tracker *t, struct incident *x, const struct call *c,
                         const char *step)
{
    struct past_send s = past_sends_begin(t, c->asked.ns, &quorum__message__descriptor);
    while (past_sends_next(t, &s))
        if (find_message_request(t, s.message, s.event.node, s.to) == c &&
            !(c->wrote && is_read_message(s.message)))
            ARROW(t, x, s.event.ordinal, .step = step, .label = message_label(s.message));
}

/* Reports a write that was sent during a pause or a partition and arrived after the repair. */
static void describe_queued_write(struct tracker *t, const struct entry *receive)
{
    const struct tracked_node *n = &t->nodes[t->now.node];
    struct incident *x = incident_get(t, t->latest);
    if (!x ||
        (n->paused.repair != x->id && t->links[n->input_from][t->now.node].cut.repair != x->id) ||
        receive->cause > x->root.ordinal)
        return;
    struct incident_step *s = step_add_event(x, "queued writes", t->now);
    step_say(s, "%s received %s that had been queued during the fault.", NAMES(t, s->nodes),
             COUNT(s->count, "write", "writes"));
    ARROW(t, x, t->now.ordinal, .step = "queued writes", .count_repeats = true);
    incident_result(x, STATE(RECOVERED), "The queued writes reached %s after %s",
                    NAMES(t, s->nodes), DURATION(incident_age(t, x)));
}

static void on_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body == BODY(RECEIVE) && e->head.kind == QUORUM__MESSAGE__KIND_STORE)
        describe_queued_write(t, e);
    if (e->head.body != BODY(SEND) || t->now.ns > ((struct story *)t->state)->drawn_until_ns)
        return;
    const Quorum__Message *m = tracker_unpack_message(t, &quorum__message__descriptor, e);
    const struct call *c = m ? find_message_request(t, m, e->node, send_recipients(e)) : NULL;
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    bool prepares = x && !x->reads && is_read_message(m);
    if (x)
        ARROW(t, x, e->ordinal, .label = message_label(m),
              .emphasis = prepares ? EMPHASIS(FAINT) : EMPHASIS(NORMAL),
              .step = !x->reads && m->kind_case != QUORUM__MESSAGE__KIND_DONE ? "sent" : "reply");
}

static void on_request_started(struct tracker *t, const void *trace)
{
    const Quorum__Asked *m = trace;
    struct story *story = t->state;
    struct incident *x = request_open_incident(t, "Request");
    story->coordinators |= node_bit(t->now.node);
    story->calls[t->now.node][m->call % CALLS_MAX] =
        (struct call){m->call,
                      incident_id(x),
                      m->needed,
                      t->now,
                      find_or_reset_key_slot(t, m->key)->acknowledged,
                      m->verb == QUORUM__VERB__DELETE,
                      false};
    if (!x)
        return;
    story->drawn_until_ns = t->now.ns + MILLISECONDS(DRAWN_FOR_MS);
    request_describe_start(
        t, x,
        m->verb == QUORUM__VERB__SET
            ? PHRASE("SET %s %s", DATA(m->key), DATA(m->value))
            : PHRASE("%s %s", m->verb == QUORUM__VERB__READ ? "GET" : "DEL", DATA(m->key)),
        m->verb == QUORUM__VERB__READ);
    outlook_append(&x->outlook, "n%u is waiting for %u of the %u replicas.", t->now.node, m->needed,
                   m->n);
}

static void on_write_sent(struct tracker *t, const void *trace)
{
    const Quorum__Writes *m = trace;
    struct story *story = t->state;
    struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    story->replicas = set_of(m->replicas, m->n_replicas);
    if (c)
        c->wrote = true;
    if (x)
        step_say(step_add_event(x, "sent", t->now), "n%u %ssent the write to the replicas, %s.",
                 t->now.node,
                 tracker_input(t) > c->asked.ordinal ? "read the current version first, and then "
                                                     : "",
                 NAMES(t, story->replicas));
}

/* Adds a successful request to the incident of the latest fault or repair, to show that the system
 * still works. Only the first read and the first write are added. */
static void add_example_request(struct tracker *t, const struct call *c, node_set answered)
{
    struct incident *x = incident_get(t, t->latest);
    const char *key = c->wrote ? "write" : "read";
    ((struct story *)t->state)->timed_out &= ~node_bit(t->now.node);
    if (!x || c->asked.ordinal < x->root.ordinal || step_find(x, key))
        return;
    node_set absent = replica_set(t) & ~tracker_reachable(t, t->now.node) & ~answered;
    struct incident_step *s = step_add_event(x, key, t->now);
    s->minor = x->kind != KIND(FAULT);
    s->about = absent;
    step_say(s, "n%u completed a %s%s in %s. %s replied, which met %c = %u.", t->now.node, key,
             absent ? PHRASE(" without %s", NAMES(t, absent)) : "",
             DURATION(tracker_since(t, c->asked.ns)), NAMES(t, answered), c->wrote ? 'W' : 'R',
             c->needed);
    if (set_size(answered) < c->needed)
        step_say(s, "n%u completed a %s in %s.", t->now.node, key,
                 DURATION(tracker_since(t, c->asked.ns)));
    draw_request(t, x, c, key);
    if (!x->has_result && cause_of_no_reply(t, t->now.node, absent, t->now.ns) == x)
        incident_result(x, STATE(TOLERATED), "A %s reached its quorum without %s", key,
                        NAMES(t, absent));
    else if (x->outlook.state == STATE(TOLERATED) && step_find(x, "read") &&
             step_find(x, "write") && step_find(x, "read")->about == step_find(x, "write")->about &&
             absent)
        incident_result(x, STATE(TOLERATED), "A read and a write reached their quorums without %s",
                        NAMES(t, absent));
    else if (!x->has_result && step_find(x, "read") && step_find(x, "write") &&
             x->kind == KIND(REPAIR))
        incident_result(x, STATE(RECOVERED), "Reads and writes succeeded after the repair");
}

static void on_write_acknowledged(struct tracker *t, const void *trace)
{
    const Quorum__Confirmed *m = trace;
    const struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    struct key *k = find_or_reset_key_slot(t, m->key);
    node_set stored = set_of(m->nodes, m->n_nodes) | set_of(m->substitutes, m->n_substitutes);
    request_count_outcome(t, x, true);
    /* Remember the key's latest acknowledged version. Use 0 after a deletion, because the version
     * numbers then restart. */
    k->acknowledged = !c || c->deletes ? 0 : m->writes;
    if (c)
        add_example_request(t, c, stored);
    if (!x)
        return;
    step_say(step_add_event(x, "reply", t->now),
             "Once %s had stored the write, n%u acknowledged it as version v%" PRIu64 ".",
             NAMES(t, stored), t->now.node, m->writes);
    incident_result(x, STATE(DONE), "%s was acknowledged in %s", x->request.text,
                    DURATION(incident_age(t, x)));
    request_draw_reply(t, x, "OK");
}

static void on_read_answered(struct tracker *t, const void *trace)
{
    const Quorum__Answered *m = trace;
    const struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    node_set answered = set_of(m->nodes, m->n_nodes) | set_of(m->substitutes, m->n_substitutes);
    if (m->for_write)
        return;
    request_count_outcome(t, x, true);
    if (c)
        add_example_request(t, c, answered);
    if (!x)
        return;
    bool stale = m->writes < c->acknowledged;
    struct phrase value = m->n_versions > 1
                              ? phrase_count(m->n_versions, "", "concurrent values")
                              : phrase_of("%s", m->n_versions && !m->versions[0]->deleted
                                                    ? DATA(m->versions[0]->value)
                                                    : "no value");
    /* The picture labels replicas with versions, so name the version as well as the value. */
    struct phrase result =
        m->writes ? phrase_of("%s (version v%" PRIu64 ")", value.text, m->writes) : value;
    step_say(
        step_add_event(x, "reply", t->now), "%s replied%s, and n%u returned %s.%s",
        NAMES(t, answered), m->differ ? " with different versions" : "", t->now.node, result.text,
        stale ? " This is a stale read, because a newer write had already been acknowledged." : "");
    incident_result(x, STATE(DONE), "%s returned %s in %s%s", x->request.text, result.text,
                    DURATION(incident_age(t, x)), stale ? ", which was stale" : "");
    request_draw_reply(t, x, value.text);
}

static void on_request_failed(struct tracker *t, const void *trace)
{
    const Quorum__Failed *m = trace;
    uint32_t node = t->now.node;
    const struct call *c = find_request(t, node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    node_set answered = set_of(m->nodes, m->n_nodes);
    const char *what = m->verb == QUORUM__VERB__READ ? "read" : "write";
    struct phrase shortfall =
        set_size(answered) >= m->needed ? phrase_of("could not finish in time")
        : !answered ? phrase_of("needed %s but got none", COUNT(m->needed, "reply", "replies"))
        : answered == node_bit(node)
            ? phrase_of("needed %s but had only its own", COUNT(m->needed, "reply", "replies"))
            : phrase_of("needed %s but heard from only %s", COUNT(m->needed, "reply", "replies"),
                        NAMES(t, answered));
    const char *unsent =
        c && !c->wrote && m->verb != QUORUM__VERB__READ
            ? " A write must first read the current version, so no replica was sent the new value."
            : "";
    request_count_outcome(t, x, false);
    if (c && latest_action_if_before(t, c->asked.ns))
        ((struct story *)t->state)->timed_out |= node_bit(node);
    if (x) {
        step_say(step_add_event(x, "reply", t->now), "n%u %s, so the %s failed.%s", node,
                 shortfall.text, what,
                 c->wrote ? " It is not rolled back, so a later read may still return it."
                          : unsent);
        incident_result(x, STATE(FAILED), "%s failed after %s", x->request.text,
                        DURATION(incident_age(t, x)));
        request_draw_reply(t, x, "error");
    }
    x = c ? cause_of_no_reply(t, node, replica_set(t) & ~answered, c->asked.ns) : NULL;
    if (x && step_find(x, "failed")) {
        struct incident_step *s = step_add_event(x, "more failed", t->now);
        step_say(s, "The fault made %s fail on %s.",
                 COUNT(s->count, "more request", "more requests"), NAMES(t, s->nodes));
    } else if (x) {
        step_say(step_add_event(x, "failed", t->now), "n%u %s, so a %s failed after %s.%s", node,
                 shortfall.text, what, DURATION(tracker_since(t, c->asked.ns)), unsent);
        draw_request(t, x, c, "failed");
        band_set(x, node, BAND(WAITING), c->asked.ns, t->now.ns, "waiting for a quorum");
        incident_result(x, STATE(DETECTED), "A %s on n%u failed for lack of a quorum", what, node);
    }
}

static void describe_hint_or_repair(struct tracker *t, struct incident *x, const Quorum__Stored *m)
{
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, m->owner ? "hint" : "read repair", t->now);
    s->about |= node_bit(m->owner ? m->owner : m->coordinator);
    if (m->owner)
        step_say(s, "%s stored %s for %s. A hint is a copy of a write, to be delivered later.",
                 NAMES(t, s->nodes), s->count == 1 ? "a hint" : "hints", NAMES(t, s->about));
    else
        step_say(s, "A read by %s found an old version on %s, and read repair replaced it.",
                 NAMES(t, s->about), NAMES(t, s->nodes));
}

static void on_stored(struct tracker *t, const void *trace)
{
    const Quorum__Stored *m = trace;
    const struct call *c = find_request(t, m->coordinator, m->call);
    if (!c || m->purpose == QUORUM__PURPOSE__HINT ||
        (!m->owner && m->purpose != QUORUM__PURPOSE__REPAIR))
        return;
    struct incident *x =
        m->owner ? cause_of_no_reply(t, m->coordinator, node_bit(m->owner), c->asked.ns)
                 : find_reconnecting_repair(t, t->now.node, t->members & ~replica_set(t),
                                            tracker_ago(t, MILLISECONDS(DRAWN_FOR_MS)));
    describe_hint_or_repair(t, incident_get(t, c->incident), m);
    describe_hint_or_repair(t, x, m);
    const struct incident_step *repair = x && !m->owner ? step_find(x, "read repair") : NULL;
    if (repair && repair->count == 1)
        draw_request(t, x, c, "read repair");
}

static bool wants_stored_events(const struct tracker *t)
{
    return t->latest || t->now.ns <= ((const struct story *)t->state)->drawn_until_ns;
}

static void on_hint_delivered(struct tracker *t, const void *trace)
{
    const Quorum__HandedOff *m = trace;
    struct incident *x =
        find_reconnecting_repair(t, t->now.node, node_bit(m->owner), tracker_ago(t, m->kept_ns));
    if (!x)
        return;
    bool first = !step_find(x, "handoff") || !set_has(step_find(x, "handoff")->nodes, t->now.node);
    struct incident_step *s = step_add_event(x, "handoff", t->now);
    s->about |= node_bit(m->owner);
    step_say(s, "%s sent %s %s that had gone unacknowledged. This is hinted handoff.",
             NAMES(t, s->nodes), NAMES(t, s->about),
             COUNT(s->count, "stored write", "stored writes"));
    if (!step_find(x, "queued writes"))
        incident_result(x, STATE(RECOVERED), "The handoff to %s was acknowledged after %s",
                        NAMES(t, s->about), DURATION(incident_age(t, x)));
    if (!first)
        return;
    struct past_send send = past_sends_begin(t, x->root.ns, &quorum__message__descriptor);
    while (past_sends_next(t, &send)) {
        const Quorum__Message *sent = send.message;
        if (send.event.node == t->now.node && set_has(send.to, m->owner) &&
            sent->kind_case == QUORUM__MESSAGE__KIND_STORE &&
            sent->store->purpose == QUORUM__PURPOSE__HINT) {
            s->first = send.event.ordinal < s->first.ordinal ? send.event : s->first;
            ARROW(t, x, send.event.ordinal, .step = "handoff", .label = "hint",
                  .count_repeats = true);
        }
    }
    ARROW(t, x, tracker_input(t), .step = "handoff");
}

static void append_missing_quorum_status(const struct tracker *t, struct outlook *o,
                                         const char *requests, node_set nodes, uint64_t needed)
{
    bool everywhere = nodes == (tracker_running(t) & t->members);
    if (nodes)
        outlook_append(o, "%s%s will fail until %" PRIu64 " of the %u replicas %s reachable.",
                       requests, everywhere ? "" : PHRASE(" sent to %s", NAMES(t, nodes)), needed,
                       set_size(replica_set(t)), needed == 1 ? "is" : "are");
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t) & t->members, all = replica_set(t), no_reads = 0,
             no_writes = 0;
    uint32_t any = set_next(running, 0), fewest = set_size(all);
    uint64_t r = tracker_numeric_setting(t, any, SETTING_R),
             w = tracker_numeric_setting(t, any, SETTING_W);
    bool sloppy = tracker_numeric_setting(t, any, SETTING_SLOPPY) != 0;
    FOR_NODES (node, running) {
        uint32_t reached = set_size(tracker_reachable(t, node) & (sloppy ? t->members : all));
        fewest = reached < fewest ? reached : fewest;
        no_reads |= reached < r ? node_bit(node) : 0;
        no_writes |= reached < w ? node_bit(node) : 0;
    }
    node_set failing = no_reads | no_writes;
    if (failing) {
        bool blocked = failing == running || (failing & story->coordinators);
        outlook_say(o, blocked ? STATE(BLOCKED) : state_when_working(x), "%s", "");
        append_missing_quorum_status(t, o, r == w ? "Reads and writes" : "Reads", no_reads, r);
        append_missing_quorum_status(t, o, "Writes", r == w ? 0 : no_writes, w);
        if (failing != running)
            outlook_append(o, "The other nodes still have a quorum.");
    } else if (story->timed_out) {
        outlook_say(o, STATE(BLOCKED),
                    "Enough replicas are reachable, but the latest %s on %s timed out.",
                    agree(story->timed_out, "request", "requests"), NAMES(t, story->timed_out));
    } else {
        outlook_say(o, state_when_working(x),
                    "Every running node can reach %s, which is enough for W = %" PRIu64
                    " and R = %" PRIu64 ".",
                    sloppy ? PHRASE("%u replicas or substitutes", fewest)
                    : fewest == set_size(all)
                        ? "all replicas"
                        : PHRASE("at least %u of the %u replicas", fewest, set_size(all)),
                    w, r);
    }
    uint32_t next = set_next(all & running, 0);
    if (!failing && x->verb == VERB(KILL) && next)
        outlook_suggest(o, PHRASE("Kill n%u as well", next), PHRASE("kill n%u", next));
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    if (x->kind != KIND(REQUEST))
        ((struct story *)t->state)->timed_out = 0;
    if (x->verb == VERB(SET))
        ((struct story *)t->state)->replicas = 0;
    if (x->kind == KIND(FAULT) && x->steps[0].mark && set_size(x->nodes) == 1 &&
        (x->splits || (x->nodes & ~tracker_running(t))))
        step_append(x->steps, "It is %s of the %s.", x->nodes & replica_set(t) ? "one" : "not one",
                    COUNT(set_size(replica_set(t)), "replica", "replicas"));
    /* Skip the generic report of lost messages, because each request's arrows show them. */
    x->own_losses = true;
    x->own_steps = x->kind == KIND(REPAIR) && x->verb != VERB(RESTART);
}

static const struct trace_handler traces[] = {
    {&quorum__asked__descriptor, on_request_started, NULL},
    {&quorum__writes__descriptor, on_write_sent, NULL},
    {&quorum__stored__descriptor, on_stored, wants_stored_events},
    {&quorum__confirmed__descriptor, on_write_acknowledged, NULL},
    {&quorum__answered__descriptor, on_read_answered, NULL},
    {&quorum__failed__descriptor, on_request_failed, NULL},
    {&quorum__handed_off__descriptor, on_hint_delivered, NULL},
    {0},
};

const struct narrator quorum_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .settings = {{"n", "3"}, {"r", "2"}, {"w", "2"}, {"sloppy", "false"}},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
    .own_requests = true,
    .own_arrows = true,
};
