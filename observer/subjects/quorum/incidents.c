/* Explains quorum replication incidents to the user, such as requests that reach or miss their
 * quorum, hinted handoff, and read repair. */
#include "subjects/quorum/incidents.h"
#include "subjects/quorum/quorum.h"

#include "base/crc32c.h"
#include "incidents/harms.h"
#include "quorum.pb-c.h"

enum { CALLS_MAX = 32, KEYS_MAX = 64, DRAWN_FOR_MS = 3000 };

struct key {
    uint32_t hash;
    uint64_t version; /* The newest acknowledged version. */
    uint32_t w;       /* The quorum size that acknowledged it. */
    struct event_ref acknowledged;
    uint64_t began_ns; /* When that write began, or 0 once its loss has been reported. */
    uint64_t writer;   /* The node and incarnation of the first write, or 0. */
    bool several_writers;
    uint64_t latest_write; /* The event that began the write that was sent last. */
    /* The writer and counter of that write once it has been acknowledged. Otherwise 0. */
    uint64_t latest_writer, latest_counter;
};

struct call {
    uint64_t number;
    uint32_t incident, needed;
    struct event_ref asked;
    struct key key; /* The key's state when the request began. */
    uint32_t incarnation;
    uint64_t counter; /* With `incarnation` and the coordinator, this identifies a written value. */
    bool reads, deletes, wrote;
    bool blind; /* The write knows nothing of the key's other writers. */
    /* The fault or repair that shows this request as an example, and the step that describes it. */
    uint32_t example_in;
    const char *example_step;
};

struct story {
    struct call calls[NODE_SET_SIZE][CALLS_MAX];
    struct key keys[KEYS_MAX];
    node_set replicas, removed;
    uint32_t reader, writer;   /* The coordinators of the latest background read and write. */
    node_set readers, writers; /* The coordinators of all requests so far. */
    /* The latest writes with an unknown outcome: the user's, and a background one. */
    struct call in_doubt[2];
    uint32_t defines_hint; /* The incident that explains what a hint is. */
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
        set |= set_size(set) < tracker_setting(t, node, "n") ? node_bit(node) : 0;
    return set;
}

/* To report that a key does not exist, a read must overlap every write quorum. */
static uint64_t replies_for_missing_key(const struct tracker *t, uint32_t node)
{
    return tracker_setting(t, node, "n") - tracker_setting(t, node, "w") + 1;
}

/* Returns the latest change to a node's quorum sizes or timing if it is the latest action. */
static struct incident *find_quorum_change(const struct tracker *t, uint32_t node,
                                           uint64_t before_ns)
{
    static const char *const keys[] = {"n", "r", "w", "sloppy", "timeout_ms", "store_ms", "legs"};
    struct incident *x = latest_action_if_before(t, before_ns);
    for (size_t i = 0; x && i < sizeof keys / sizeof *keys; i++)
        if (cause_of_setting(t, node, keys[i]) == x)
            return x;
    return NULL;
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

static void draw_message(struct tracker *t, struct incident *x, const struct call *c,
                         const Quorum__Message *m, uint64_t send, const char *step)
{
    const char *label = NULL;
    if (!c->reads && is_read_message(m))
        label = m->kind_case == QUORUM__MESSAGE__KIND_FETCH ? "Read version" : "Version";
    ARROW(t, x, send, .step = step, .label = label);
}

/* Draws a request's messages in the fault or repair `x`, including those that are sent later. */
static void draw_request(struct tracker *t, struct incident *x, struct call *c, const char *step)
{
    struct past_send s = past_sends_begin(t, c->asked.ns, &quorum__message__descriptor);
    while (past_sends_next(t, &s))
        if (find_message_request(t, s.message, s.event.node, s.to) == c)
            draw_message(t, x, c, s.message, s.event.ordinal, step);
    c->example_in = x->id;
    c->example_step = step;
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
    const Quorum__Message *m = tracker_unpack_message(t, &quorum__message__descriptor, receive);
    if (!m || m->kind_case != QUORUM__MESSAGE__KIND_STORE ||
        m->store->purpose != QUORUM__PURPOSE__WRITE)
        return;
    struct incident_step *s = step_add_reaction(x, "queued writes", t->now);
    step_say(s, "%s received %s that had been queued during the fault.", NAMES(t, s->nodes),
             COUNT(s->count, "write", "writes"));
    ARROW(t, x, t->now.ordinal, .step = "queued writes", .count_repeats = true);
    incident_result(x, STATE(RECOVERED), "The first queued write reached n%u after %s",
                    s->first.node,
                    DURATION(s->first.ns > x->root.ns ? s->first.ns - x->root.ns : 0));
}

static void on_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body == BODY(RECEIVE) && e->head.kind == QUORUM__MESSAGE__KIND_STORE)
        describe_queued_write(t, e);
    if (e->head.body != BODY(SEND) || t->now.ns > ((struct story *)t->state)->drawn_until_ns)
        return;
    const Quorum__Message *m = tracker_unpack_message(t, &quorum__message__descriptor, e);
    const struct call *c = m ? find_message_request(t, m, e->node, send_recipients(e)) : NULL;
    if (!c)
        return;
    struct incident *x = incident_get(t, c->incident);
    if (x && !c->reads && m->kind_case == QUORUM__MESSAGE__KIND_FETCH)
        step_say(step_add_event(x, "version", t->now),
                 "n%u first asked the replicas for the key's current version.", e->node);
    draw_message(t, x, c, m, e->ordinal,
                 c->reads || m->kind_case == QUORUM__MESSAGE__KIND_DONE ? "reply"
                 : is_read_message(m)                                   ? "version"
                                                                        : "sent");
    draw_message(t, incident_get(t, c->example_in), c, m, e->ordinal, c->example_step);
}

/* A sandbox sends its background requests only to running nodes. */
static void track_background_coordinator(struct tracker *t, const struct incident *request,
                                         uint32_t *coordinator)
{
    struct incident *x = incident_get(t, t->latest);
    if (x && request->asks && !t->scripted && *coordinator != t->now.node &&
        set_has(x->nodes, *coordinator) && !step_find(x, "moved"))
        step_say(
            step_add_event(x, "moved", t->now),
            "Any node can coordinate a request, so Orrery moved its background %s from n%u to n%u.",
            request->reads ? "reads" : "writes", *coordinator, t->now.node);
    *coordinator = t->now.node;
}

static void on_request_started(struct tracker *t, const void *trace)
{
    const Quorum__Asked *m = trace;
    struct story *story = t->state;
    struct incident *x = request_open_incident(t, "Request");
    struct call *c = &story->calls[t->now.node][m->call % CALLS_MAX];
    *c = (struct call){.number = m->call,
                       .incident = incident_id(x),
                       .needed = m->needed,
                       .asked = t->now,
                       .key = *find_or_reset_key_slot(t, m->key),
                       .reads = m->verb == QUORUM__VERB__READ,
                       .deletes = m->verb == QUORUM__VERB__DELETE};
    *(c->reads ? &story->readers : &story->writers) |= node_bit(t->now.node);
    if (t->nodes[t->now.node].paused.to_ns > c->key.acknowledged.ns &&
        c->key.acknowledged.ns > request_sent_ns(t))
        c->key.version = c->key.latest_writer = 0;
    if (!x)
        return;
    story->drawn_until_ns = t->now.ns + MILLISECONDS(DRAWN_FOR_MS);
    request_describe_start(
        t, x,
        m->verb == QUORUM__VERB__SET
            ? PHRASE("SET %s %s", DATA(m->key), DATA(m->value))
            : PHRASE("%s %s", m->verb == QUORUM__VERB__READ ? "GET" : "DEL", DATA(m->key)),
        m->verb == QUORUM__VERB__READ);
    outlook_append(&x->outlook, "n%u needs %s from %c = %u of the %u replicas%s.", t->now.node,
                   c->reads ? "a reply" : "an acknowledgment", c->reads ? 'R' : 'W', m->needed,
                   m->n, m->strict ? "" : " or their substitutes");
    if (c->reads && replies_for_missing_key(t, t->now.node) > m->needed)
        outlook_append(&x->outlook,
                       "To report that the key does not exist, it needs N - W + 1 = %" PRIu64
                       " replies.",
                       replies_for_missing_key(t, t->now.node));
    if (x->background)
        track_background_coordinator(t, x, c->reads ? &story->reader : &story->writer);
}

static void on_write_sent(struct tracker *t, const void *trace)
{
    const Quorum__Writes *m = trace;
    struct story *story = t->state;
    struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    story->replicas = set_of(m->replicas, m->n_replicas);
    struct key *k = find_or_reset_key_slot(t, m->key);
    uint64_t writer = (uint64_t)t->now.node << 32 | (m->version ? m->version->life : 0);
    k->writer = k->writer ? k->writer : writer;
    k->several_writers |= writer != k->writer;
    k->latest_write = c ? c->asked.ordinal : 0;
    k->latest_writer = 0;
    if (c && m->version) {
        c->wrote = true;
        c->blind = k->several_writers && m->writes == m->version->counter;
        c->incarnation = m->version->life;
        c->counter = m->version->counter;
    }
    if (x)
        step_say(step_add_event(x, "sent", t->now), "n%u sent the write to the replicas (%s).",
                 t->now.node, NAMES(t, story->replicas));
}

/* Adds the outcome of a request to the latest repair if the request was waiting at that time. Only
 * one request is shown, and the user's takes precedence. `peers` are the nodes that decided the
 * outcome. */
static bool describe_waiting_request(struct tracker *t, struct call *c, node_set peers,
                                     const char *outcome)
{
    struct incident *x = incident_get(t, t->latest);
    const struct incident *request = incident_get(t, c->incident);
    if (!x || !request || (c->asked.ordinal > x->root.ordinal && !request->queued_ns) ||
        find_reconnecting_repair(t, t->now.node, peers, x->root.ns) != x ||
        (request->background && (!x->blocked_before || step_find(x, "waiting"))))
        return false;
    struct incident_step *s = step_replace(x, "waiting", t->now);
    s->reaction = true;
    step_say(s, "%s request %s, which had been waiting on n%u, %s.",
             request->background ? "The background" : "The", request->request.text, t->now.node,
             outcome);
    draw_request(t, x, c, "waiting");
    return true;
}

/* Adds a successful request to the incident of the latest fault or repair, to show that the system
 * still works. Only the first read and the first write are added. */
static void add_example_request(struct tracker *t, struct call *c, node_set answered)
{
    struct incident *x = incident_get(t, t->latest);
    const char *key = c->wrote ? "write" : "read";

    if (describe_waiting_request(t, c, answered,
                                 PHRASE("succeeded with replies from %s", NAMES(t, answered))))
        return;
    if (!x || c->asked.ordinal < x->root.ordinal || step_find(x, key))
        return;
    /* One example is enough for a repair that has other effects to show. */
    if (x->kind == KIND(REPAIR) && x->has_result && (step_find(x, "read") || step_find(x, "write")))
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
    struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    struct key *k = find_or_reset_key_slot(t, m->key);
    node_set stored = set_of(m->nodes, m->n_nodes) | set_of(m->substitutes, m->n_substitutes);
    request_record(t, x, OP(WRITE), t->now.node, tracker_ago(t, m->took_ns), OUTCOME(SUCCEEDED));
    /* Remember the key's latest acknowledged version. Use 0 after a deletion, because the version
     * numbers then restart. */
    k->version = !c || c->deletes ? 0 : m->writes;
    k->w = c ? c->needed : 0;
    k->acknowledged = t->now;
    k->began_ns = c ? c->asked.ns : 0;
    if (c && c->wrote && k->latest_write == c->asked.ordinal) {
        k->latest_writer = (uint64_t)t->now.node << 32 | c->incarnation;
        k->latest_counter = c->counter;
    }
    if (c)
        add_example_request(t, c, stored);
    if (!x)
        return;
    /* A blind write counts only its own writer's versions, unlike the picture. */
    step_say(step_add_event(x, "reply", t->now),
             "Once %s had stored the write, n%u acknowledged it%s.", NAMES(t, stored), t->now.node,
             c->blind ? "" : PHRASE(" as version v%" PRIu64, m->writes));
    incident_result(x, STATE(DONE), "%s was acknowledged in %s", x->request.text,
                    DURATION(incident_age(t, x)));
    request_draw_reply(t, x, "OK");
}

/* A deletion ends after its first phase if it finds no value. */
static void describe_empty_deletion(struct tracker *t, const struct call *c,
                                    const Quorum__Answered *m)
{
    struct incident *x = incident_get(t, c->incident);
    for (size_t i = 0; i < m->n_versions; i++)
        if (!m->versions[i]->deleted)
            return;
    request_record(t, x, 0, t->now.node, c->asked.ns, OUTCOME(SUCCEEDED));
    if (!x)
        return;
    step_say(step_add_event(x, "reply", t->now), "The replies held no value for the key.");
    incident_result(x, STATE(DONE), "%s found nothing to delete", x->request.text);
    request_draw_reply(t, x, "0");
}

/* Returns whether the read found the value of the failed write `c`. */
static bool resolve_unknown_outcome(struct tracker *t, const struct call *c,
                                    const Quorum__Answered *m)
{
    struct incident *x = incident_get(t, c->incident);
    bool found = false;
    for (size_t i = 0; i < m->n_versions; i++)
        found |= m->versions[i]->node == c->asked.node && m->versions[i]->life == c->incarnation &&
                 m->versions[i]->counter == c->counter &&
                 find_or_reset_key_slot(t, m->key)->hash == c->key.hash;
    if (found && x && !x->effect)
        step_say(request_resolve(t, x, true),
                 "n%u later read this value, because a failed write is not rolled back.",
                 t->now.node);
    return found;
}

/* Version numbers do not order concurrent writes or deletions, so look for the write itself. A
 * deletion leaves no trace once its tombstone has expired, so only a value contradicts it. */
static bool misses_latest_write(const struct tracker *t, const struct key *k,
                                const Quorum__Answered *m)
{
    bool has_value = false;
    for (size_t i = 0; i < m->n_versions; i++) {
        const Quorum__Version *v = m->versions[i];
        if (((uint64_t)v->node << 32 | v->life) == k->latest_writer &&
            v->counter == k->latest_counter)
            return false;
        has_value |= !v->deleted;
    }
    return k->latest_writer && (k->version || has_value) &&
           find_or_reset_key_slot(t, m->key)->latest_write == k->latest_write;
}

static void on_read_answered(struct tracker *t, const void *trace)
{
    const Quorum__Answered *m = trace;
    struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    node_set answered = set_of(m->nodes, m->n_nodes) | set_of(m->substitutes, m->n_substitutes);
    bool from_failed_write = false;
    for (size_t i = 0; i < 2; i++)
        from_failed_write |=
            resolve_unknown_outcome(t, &((struct story *)t->state)->in_doubt[i], m);
    if (c && c->deletes)
        describe_empty_deletion(t, c, m);
    if (m->for_write)
        return;
    /* A substitute has only some of the keys, so its help is no evidence for other reads. */
    request_record(t, x, m->n_substitutes ? 0 : OP(READ), t->now.node, tracker_ago(t, m->took_ns),
                   OUTCOME(SUCCEEDED));
    if (!c)
        return;
    bool stale = m->writes < c->key.version || misses_latest_write(t, &c->key, m);
    if (!stale)
        add_example_request(t, c, answered);
    if (x)
        quorum_describe_read(t, x, m, answered, from_failed_write);
    if (!stale)
        return;
    struct event_ref write = c->key.acknowledged;
    struct incident *fault = cause_of_no_reply(t, write.node, answered, write.ns),
                    *change = find_quorum_change(t, t->now.node, c->asked.ns);
    report_stale_read(t, x, change ? change : fault, DATA(m->key), quorum_format_result(m).text,
                      write.node);
    struct incident_step *s = x ? step_find_for_update(x, "stale") : NULL;
    if (s && c->key.w + c->needed <= set_size(replica_set(t)))
        step_append(s,
                    "That write used W = %u and this read used R = %u, so their quorums did not "
                    "have to overlap.",
                    c->key.w, c->needed);
}

/* Adds a failed request to the fault that caused it, or to a repair that was not enough. */
static void add_failed_request(struct tracker *t, struct incident *x, struct call *c,
                               const char *shortfall, const char *note)
{
    uint32_t node = t->now.node;
    const char *what = c->reads ? "read" : "write";
    if (step_find(x, "failed")) {
        struct incident_step *s = step_add_event(x, "more failed", t->now);
        s->minor = true;
        step_say(s, "After that, %s failed on %s.",
                 COUNT(s->count, "more request", "more requests"), NAMES(t, s->nodes));
        return;
    }
    step_say(step_add_reaction(x, "failed", t->now), "n%u %s, so a %s%s failed after %s.%s", node,
             shortfall, what,
             c->asked.ordinal < x->root.ordinal ? " that was already in progress" : "",
             DURATION(tracker_since(t, c->asked.ns)), note);
    draw_request(t, x, c, "failed");
    band_set(x, node, BAND(WAITING), c->asked.ns, t->now.ns, "waiting for a quorum");
    if (x->kind != KIND(REPAIR))
        incident_result(x, STATE(DETECTED), "A %s on n%u failed for lack of a quorum", what, node);
}

static struct clause format_shortfall(const struct tracker *t, const struct call *c,
                                      const Quorum__Failed *m, bool missing_key)
{
    uint32_t node = t->now.node;
    node_set answered = set_of(m->nodes, m->n_nodes);
    struct phrase needed =
        missing_key ? phrase_of("N - W + 1 = %" PRIu64 " replies to report a missing key",
                                replies_for_missing_key(t, node))
        : c->wrote  ? phrase_count(m->needed, "acknowledgment", "acknowledgments")
                    : phrase_count(m->needed, "reply", "replies");
    if (!missing_key && m->n_nodes >= m->needed)
        return clause_of("could not finish in time");
    /* The event does not list the substitutes that replied. */
    return clause_of("needed %s but %s", needed.text,
                     tracker_setting(t, node, "sloppy") ? "got too few, even with substitutes"
                     : !answered                        ? "got none in time"
                     : answered == node_bit(node)
                         ? "had only its own"
                         : PHRASE("heard from only %s", NAMES(t, answered)));
}

static void on_request_failed(struct tracker *t, const void *trace)
{
    const Quorum__Failed *m = trace;
    uint32_t node = t->now.node;
    struct call *c = find_request(t, node, m->call);
    unsigned operation = m->verb == QUORUM__VERB__READ ? OP(READ) : OP(WRITE);
    if (!c) {
        request_record(t, NULL, operation, node,
                       tracker_ago(t, MILLISECONDS(tracker_setting(t, node, "timeout_ms"))),
                       OUTCOME(UNKNOWN));
        return;
    }
    struct incident *x = incident_get(t, c->incident);
    /* With R > 1, a read that has its replies can also fail during read repair. */
    bool missing_key = c->reads && m->n_nodes >= m->needed &&
                       m->n_nodes < replies_for_missing_key(t, node) &&
                       (m->needed == 1 || !c->key.writer);
    struct clause shortfall = format_shortfall(t, c, m, missing_key);
    const char *unsent =
        !c->wrote && !c->reads
            ? " A write must first read the current version, so no replica was sent the new value."
            : "";
    Orrery__IncidentRequest__Outcome outcome = c->wrote ? OUTCOME(UNKNOWN) : OUTCOME(FAILED);
    request_record(t, x, missing_key ? 0 : operation, node, c->asked.ns, outcome);
    request_fail(t, x, outcome, CLAUSE("it %s", shortfall.text));
    if (x && *unsent)
        step_append(step_add_event(x, "reply", t->now), "%s", unsent + 1);
    if (x && c->wrote)
        ((struct story *)t->state)->in_doubt[x->background] = *c;
    x = cause_of_no_reply(t, node, replica_set(t) & ~set_of(m->nodes, m->n_nodes), c->asked.ns);
    struct incident *change = find_quorum_change(t, node, c->asked.ns);
    x = change ? change : x;
    if (x)
        add_failed_request(t, x, c, shortfall.text, unsent);
    x = incident_get(t, c->incident);
    if (x && !x->background && describe_waiting_request(t, c, replica_set(t), "timed out anyway"))
        return;
    x = latest_action_if_before(t, c->asked.ns);
    if (x && x->kind == KIND(REPAIR) && !step_find(x, "failed"))
        add_failed_request(t, x, c, shortfall.text, unsent);
}

static void describe_hint_or_repair(struct tracker *t, struct incident *x, const Quorum__Stored *m)
{
    const char *key = m->owner ? "hint" : "read repair";
    /* The sentence names one coordinator, so it covers only that coordinator's requests. */
    if (!x || (step_find(x, key) && step_find(x, key)->total != m->coordinator))
        return;
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->total = m->coordinator;
    s->about |= node_bit(m->owner ? m->owner : m->coordinator);
    struct story *story = t->state;
    if (m->owner && !story->defines_hint && !x->background)
        story->defines_hint = x->id;
    if (m->owner)
        step_say(s, "n%u could not get a timely acknowledgment from %s, so %s stored %s.%s",
                 m->coordinator, NAMES(t, s->about), NAMES(t, s->nodes),
                 s->count == 1 ? "a hint" : "hints",
                 story->defines_hint == x->id
                     ? " A hint is a copy of a write, to be delivered later."
                     : "");
    else
        step_say(
            s,
            "A read by %s found a write missing on %s, so it was sent there. This is read repair.",
            NAMES(t, s->about), NAMES(t, s->nodes));
}

static void on_stored(struct tracker *t, const void *trace)
{
    const Quorum__Stored *m = trace;
    struct call *c = find_request(t, m->coordinator, m->call);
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
    const struct incident_step *known = step_find(x, "handoff");
    bool first = !known || !set_has(known->nodes, t->now.node) || !set_has(known->about, m->owner);
    struct incident_step *s = step_add_reaction(x, "handoff", t->now);
    s->about |= node_bit(m->owner);
    step_say(s, "%s delivered the data that %s had kept for %s. This is hinted handoff.",
             NAMES(t, s->nodes), agree(s->nodes, "it", "they"), NAMES(t, s->about));
    if (!step_find(x, "queued writes"))
        incident_result(x, STATE(RECOVERED), "%s acknowledged a missed write after %s",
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
            ARROW(t, x, send.event.ordinal, .step = "handoff", .count_repeats = true);
        }
    }
    ARROW(t, x, tracker_input(t), .step = "handoff");
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set replicas = replica_set(t);
    uint32_t writer = set_next(story->writers, 0);
    if (t->in_lab_sandbox && set_size(story->writers) == 1 && set_size(story->readers) == 1 &&
        !tracker_setting(t, writer, "sloppy") && !tracker_setting(t, writer, "read_first")) {
        quorum_claim_coordinator(t, x, o, replicas, writer, OP(WRITE));
        quorum_claim_coordinator(t, x, o, replicas, set_next(story->readers, 0), OP(READ));
        if (x->kind == KIND(REPAIR) && !tracker_setting(t, writer, "read_repair") &&
            !tracker_setting(t, writer, "hinted_handoff"))
            outlook_append(o,
                           "Read repair is off, so a replica that missed a write stays stale "
                           "until the next write.%s",
                           tracker_setting(t, writer, "w") + tracker_setting(t, writer, "r") <=
                                   set_size(replicas)
                               ? " With these quorums, a read can return its old version."
                               : "");
        else if (x->outages &&
                 (x->verb == VERB(PAUSE) || x->verb == VERB(CUT) || x->verb == VERB(LINK)))
            outlook_explain_silence(t, x, o, "these nodes send no heartbeats");
        return;
    }
    bool works = quorum_claim_availability(t, x, o, replicas,
                                           node_bit(story->reader) | node_bit(story->writer));
    if (x->verb != VERB(RESTART) && x->verb != VERB(DISK) && x->verb != VERB(CLOCK) &&
        (x->outages || !step_find(x, "latency")))
        outlook_explain_silence(t, x, o, x->outages ? "these nodes send no heartbeats" : NULL);
    uint32_t next = set_next(replicas & tracker_running(t), 0);
    if (works && x->verb == VERB(KILL) && next)
        outlook_suggest(o, PHRASE("Kill n%u as well", next), PHRASE("kill n%u", next));
}

static void find_writes_lost_by_removal(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    story->removed |= x->nodes;
    for (struct key *k = story->keys; k < story->keys + KEYS_MAX; k++)
        if (k->began_ns && set_has(story->removed, k->acknowledged.node) &&
            quorum_were_cut_off(t, story->removed, k->began_ns)) {
            k->began_ns = 0;
            report_loss_by_removal(t, x, k->acknowledged.node);
        }
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    if (x->verb == VERB(REMOVE))
        find_writes_lost_by_removal(t, x);
    if (x->verb == VERB(SET))
        ((struct story *)t->state)->replicas = 0;
    if (!t->in_lab_sandbox && x->kind == KIND(FAULT) && x->steps[0].mark &&
        set_size(x->nodes) == 1 && (x->splits || (x->nodes & ~tracker_running(t))))
        step_append(x->steps, "It is %s of the %s.", x->nodes & replica_set(t) ? "one" : "not one",
                    COUNT(set_size(replica_set(t)), "replica", "replicas"));
    /* Skip the generic report of lost messages, because each request's arrows show them. */
    x->own_losses = true;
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
    .modeled_settings = (const char *const[]){"n", "r", "w", "sloppy", "read_first", "read_repair",
                                              "hinted_handoff", "handoff_ms", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
    .own_requests = true,
    .own_arrows = true,
};
