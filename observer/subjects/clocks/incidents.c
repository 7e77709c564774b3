/* Follows each client's operation, and says which faults keep the clients from working. */
#include "incidents/harms.h"
#include "subjects/clocks/clocks.h"

#include "clocks.pb-c.h"

#include <math.h>
#include <string.h>

enum { TOKENS_KEPT = 64 };

struct story {
    uint32_t server;
    node_set clients, storage;
    /* For each client's current operation, the incident of its command and its start. */
    uint32_t incidents[NODE_SET_SIZE];
    uint64_t started_ns[NODE_SET_SIZE];
    /* For each storage node whose latest write had an outdated token, that write's event. */
    uint64_t stale_writes[NODE_SET_SIZE];
    /* When a client last checked its lease before a write, indexed by token % TOKENS_KEPT. */
    uint64_t checked_ns[TOKENS_KEPT];
    node_set holders;      /* The clients that have not noticed the end of their latest lease. */
    uint64_t acquired;     /* The latest event in which a client acquired the lease. */
    node_set kept_waiting; /* Their latest denial was due to the server's wait after a restart. */
    /* For each node, the incidents that last made its clock drift and jump. */
    uint32_t drifted_by[NODE_SET_SIZE], jumped_by[NODE_SET_SIZE];
    Orrery__ClockFault clocks[NODE_SET_SIZE]; /* As of the latest clock command. */
};

static const struct outcome_type unanswered = {
    SEVERITY_OF(FAILED), "{nodes} gave up waiting for {subject}", .nature = OUTCOME_REQUEST};
static const struct outcome_type late_grant = {SEVERITY_OF(FAILED),
                                               "{nodes} gave up after a grant had arrived too late",
                                               .nature = OUTCOME_REQUEST, .self_evident = true};
static const struct outcome_type denied = {SEVERITY_OF(FAILED),
                                           "{nodes} gave up after the server had denied the lease",
                                           .nature = OUTCOME_REQUEST, .self_evident = true};
static const struct outcome_type denied_after_restart = {
    SEVERITY_OF(FAILED), "{nodes} gave up while the server was waiting after its restart",
    .nature = OUTCOME_REQUEST, .self_evident = true};
static const struct outcome_type fenced_off = {
    SEVERITY_OF(FAILED), "{nodes} rejected a write from {subject} whose token was outdated",
    .nature = OUTCOME_EVENT};
static const struct outcome_type two_holders = {SEVERITY_OF(FAILED), "", .self_evident = true};
static const struct outcome_type overwritten = {SEVERITY_OF(FAILED), "", .self_evident = true};
static const struct outcome_type drifting = {SEVERITY_OF(NOTICED), "", .self_evident = true};

static struct incident *operation_of(const struct tracker *t, uint32_t client)
{
    const struct story *story = t->state;
    return node_bit(client) ? incident_get(t, story->incidents[client]) : NULL;
}

/* Describes the current event in a step of `x`, which may be NULL. */
static void describe(struct tracker *t, struct incident *x, const char *key)
{
    struct entry e;
    if (x && timeline_get(t->timeline, t->now.ordinal, &e))
        step_describe_event(t, step_replace(x, key, t->now), &e);
}

static void conclude(struct tracker *t, Orrery__Incident__State state)
{
    struct incident *x = operation_of(t, t->now.node);
    if (x)
        incident_conclude_with_event(t, x, "ended", state);
    ((struct story *)t->state)->incidents[t->now.node] = 0;
}

/* Some events end one kind of operation, and are only a step of the others. */
static void conclude_if(struct tracker *t, const char *verb)
{
    struct incident *x = operation_of(t, t->now.node);
    if (x && strcmp(x->order.text, verb) == 0)
        conclude(t, STATE(DONE));
    else
        describe(t, x, verb);
}

static void on_joined(struct tracker *t, const void *trace)
{
    const Clocks__Joined *m = trace;
    struct story *story = t->state;
    const uint32_t node = t->now.node;
    struct incident *restart = incident_get(t, t->nodes[node].down.repair);
    story->server = node_bit(m->server) ? m->server : 0;
    story->clients |= m->role == CLOCKS__ROLE__CLIENT ? node_bit(node) : 0;
    story->storage |= m->role == CLOCKS__ROLE__STORAGE ? node_bit(node) : 0;
    story->incidents[node] = 0;
    story->holders &= ~node_bit(node);
    if (m->token || m->wait_ms)
        describe(t, restart, step_key_of_node(node));
}

static void on_started(struct tracker *t, const void *trace)
{
    (void)trace;
    struct story *story = t->state;
    struct incident *replaced = operation_of(t, t->now.node);
    struct incident *x = tracker_input_is(t, BODY(ORDER)) ? current_request_incident(t) : NULL;
    if (replaced && replaced != x)
        incident_result(replaced, STATE(ENDED), "A later operation replaced this one");
    if (x && (set_size(x->nodes) != 1 || strcasestr(x->request.text, " after ") ||
              strcasestr(x->request.text, " align ")))
        x = NULL;
    story->incidents[t->now.node] = incident_id(x);
    story->started_ns[t->now.node] = t->now.ns;
    if (x)
        incident_conclude_with_event(t, x, "started", STATE(UNFOLDING));
}

static void on_measured(struct tracker *t, const void *trace)
{
    outcome_close(t, &unanswered, node_bit(t->now.node), ((const Clocks__Measured *)trace)->peer);
    conclude_if(t, "sync");
}

static void on_estimated(struct tracker *t, const void *trace)
{
    (void)trace;
    conclude_if(t, "estimate");
}

static void on_done(struct tracker *t, const void *trace)
{
    (void)trace;
    conclude(t, STATE(DONE));
}

static void on_progress(struct tracker *t, const void *trace)
{
    describe(t, operation_of(t, t->now.node),
             ((const ProtobufCMessage *)trace)->descriptor->short_name);
}

static void on_granted(struct tracker *t, const void *trace)
{
    describe(t, operation_of(t, ((const Clocks__Granted *)trace)->client), "granted");
}

static void on_denied(struct tracker *t, const void *trace)
{
    const Clocks__Denied *m = trace;
    struct story *story = t->state;
    story->kept_waiting &= ~node_bit(m->client);
    story->kept_waiting |= m->holder ? 0 : node_bit(m->client);
    describe(t, operation_of(t, m->client), "denied");
    if (!m->holder)
        describe(t, incident_get(t, t->nodes[t->now.node].down.repair), "denied");
}

/* The purpose of a lease is that it ends without its holder. */
static void on_freed(struct tracker *t, const void *trace)
{
    const uint32_t holder = ((const Clocks__Freed *)trace)->holder;
    if (!set_has(t->down | t->paused, holder))
        return;
    const struct tracked_node *n = &t->nodes[holder];
    describe(t, incident_get(t, n->down.active ? n->down.fault : n->paused.fault), "freed");
}

static void forget_lease_failures(struct tracker *t)
{
    const node_set client = node_bit(t->now.node);
    outcome_close(t, &unanswered, client, ((const struct story *)t->state)->server);
    outcome_close(t, &late_grant, client, ANY_SUBJECT);
    outcome_close(t, &denied, client, ANY_SUBJECT);
    outcome_close(t, &denied_after_restart, client, ANY_SUBJECT);
}

static void on_acquired(struct tracker *t, const void *trace)
{
    (void)trace;
    struct story *story = t->state;
    story->holders |= node_bit(t->now.node);
    story->acquired = t->now.ordinal;
    evidence_record(t, OP(LOCK), t->now.node, story->started_ns[t->now.node], true);
    forget_lease_failures(t);
    conclude_if(t, "acquire");
}

static void on_expired(struct tracker *t, const void *trace)
{
    (void)trace;
    ((struct story *)t->state)->holders &= ~node_bit(t->now.node);
}

static void on_checked(struct tracker *t, const void *trace)
{
    const Clocks__Checked *m = trace;
    ((struct story *)t->state)->checked_ns[m->token % TOKENS_KEPT] = t->now.ns;
    on_progress(t, trace);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    FOR_NODES (node, x->verb == VERB(CLOCK) ? x->nodes : 0) {
        const Orrery__ClockFault *now = &t->faults.clocks[node - 1], *was = &story->clocks[node];
        if (now->skew_ns != was->skew_ns)
            story->jumped_by[node] = x->id;
        if (fabs(now->drift_ppm) > 0 && fabs(now->drift_ppm - was->drift_ppm) > 0)
            story->drifted_by[node] = x->id;
        story->clocks[node] = *now;
    }
}

static double drift_of(const struct tracker *t, uint32_t node)
{
    return set_has(t->all, node) ? t->faults.clocks[node - 1].drift_ppm : 0;
}

/* Returns the commands that make these clients' clocks drift too far from the server's. */
static struct causes causes_of_drift(const struct tracker *t, node_set clients)
{
    const struct story *story = t->state;
    struct causes causes = {0};
    FOR_NODES (client, clients & story->clients) {
        const bool exceeds = drift_exceeds(drift_of(t, client), drift_of(t, story->server),
                                           (double)tracker_setting(t, client, "max_drift_ppm"));
        FOR_NODES (node, exceeds ? node_bit(client) | node_bit(story->server) : 0)
            if (fabs(drift_of(t, node)) > 0)
                causes_merge(&causes, causes_of_action(incident_get(t, story->drifted_by[node])));
    }
    return causes;
}

static struct causes find_causes_of_harm(const struct tracker *t, const struct excused_harm *harm)
{
    const struct story *story = t->state;
    struct entry e;
    if (harm->excuse == &clocks_jump_excuse)
        return causes_of_action(incident_get(t, story->jumped_by[story->server]));
    node_set clients = timeline_get(t->timeline, harm->earlier, &e) ? node_bit(e.node) : 0;
    /* In an overlap, only the clock of the earlier holder matters. */
    if (!finding_is_about(harm->finding, "clocks/one-holder"))
        clients |= node_bit(t->now.node);
    struct causes causes = causes_of_drift(t, clients);
    /* The error that a drift has built up outlasts its repair. */
    FOR_NODES (node, causes.n ? 0 : clients | node_bit(story->server))
        causes_merge(&causes, causes_of_action(incident_get(t, story->drifted_by[node])));
    return causes;
}

/* Returns the faults that let another client write before this write reached the current node. */
static struct causes causes_of_late_write(const struct tracker *t, uint32_t client, uint64_t token)
{
    const uint64_t checked_ns = ((const struct story *)t->state)->checked_ns[token % TOKENS_KEPT];
    struct causes causes = causes_of_wait(
        t, WAIT(t->now.node, node_bit(client), checked_ns, .one_way = true, .types = "Write"));
    if (!causes.n)
        causes = causes_of_drift(t, node_bit(client));
    return causes.n || !node_bit(client) ? causes : causes_of_increase(t, client, "work_ms");
}

/* Describes the current event as a write that has overwritten a newer one. `x` may be NULL. */
static void describe_overwrite(struct tracker *t, struct incident *x, struct causes causes)
{
    struct entry e;
    blame_loss(t, x, causes);
    if (!x || !timeline_get(t->timeline, t->now.ordinal, &e))
        return;
    struct incident_step *s = step_add_harm(t, x, "overwritten", FACT(LOST), node_bit(e.node));
    if (s->count == 1)
        step_describe_event(t, s, &e);
    incident_harm_headline(x, s, "A write with an outdated token overwrote a newer value");
}

static void on_stored(struct tracker *t, const void *trace)
{
    const Clocks__Stored *m = trace;
    struct incident *operation = operation_of(t, m->client);
    ((struct story *)t->state)->stale_writes[t->now.node] = m->stale ? t->now.ordinal : 0;
    if (!m->stale || t->hides_bug) {
        describe(t, operation, step_key_of_node(t->now.node));
        return;
    }
    struct causes causes = causes_of_late_write(t, m->client, m->token);
    struct incident *fault = causes_newest(t, causes);
    causes_merge(&causes, causes_of_setting(t, t->now.node, "fencing", true, true));
    outcome_explain_event(t, causes);
    describe_overwrite(t, operation, causes);
    describe_overwrite(
        t, fault || operation ? fault : incident_open(t, KIND(PROTOCOL), "Lost data"), causes);
}

static void on_rejected(struct tracker *t, const void *trace)
{
    const Clocks__Rejected *m = trace;
    const struct causes causes = causes_of_late_write(t, m->client, m->token);
    describe(t, operation_of(t, m->client), step_key_of_node(t->now.node));
    describe(t, causes_newest(t, causes), "rejected");
    if (causes.n)
        outcome_report(t, &fenced_off, m->client, causes);
}

static void on_written(struct tracker *t, const void *trace)
{
    FOR_NODES (node, ((const struct story *)t->state)->storage)
        outcome_close(t, &unanswered, node_bit(t->now.node), node);
    conclude(t, ((const Clocks__Written *)trace)->rejected ? STATE(FAILED) : STATE(DONE));
}

/* Returns the faults behind a request that got no useful answer. */
static struct causes causes_of_failure(const struct tracker *t, const Clocks__GaveUp *m,
                                       bool asks_time)
{
    const struct story *story = t->state;
    const bool is_late = m->obstacle == CLOCKS__OBSTACLE__LATE_GRANT;
    const uint64_t lease_ns = MILLISECONDS(tracker_setting(t, m->peer, "lease_ms"));
    const char *types = asks_time                  ? "TimeRequest,TimeReply"
                        : m->peer == story->server ? "Acquire,Grant,Deny"
                                                   : "Write,WriteReply";
    struct causes causes = causes_of_wait(
        t, WAIT(t->now.node, node_bit(m->peer), tracker_ago(t, is_late ? lease_ns : m->waited_ns),
                .no_sync = asks_time, .timeout = is_late ? NULL : "timeout_ms", .types = types));
    if (!causes.n && is_late)
        return causes_of_setting(t, m->peer, "lease_ms", 2 * lease_ns / MILLISECONDS(1),
                                 UINT64_MAX);
    if (!causes.n && asks_time && tracker_setting(t, m->peer, "process_ms") > 0)
        return causes_of_increase(t, m->peer, "process_ms");
    return causes;
}

static void on_gave_up(struct tracker *t, const void *trace)
{
    const Clocks__GaveUp *m = trace;
    const struct story *story = t->state;
    const bool asks_time =
        m->operation != CLOCKS__OPERATION__ACQUIRE && m->operation != CLOCKS__OPERATION__WRITE;
    if (!node_bit(m->peer))
        return;
    if (!asks_time && m->peer == story->server) {
        evidence_record(t, OP(LOCK), t->now.node, story->started_ns[t->now.node], false);
        forget_lease_failures(t);
    }
    if (m->obstacle == CLOCKS__OBSTACLE__LEASE_TAKEN && set_has(story->kept_waiting, t->now.node)) {
        const struct outage *down = &t->nodes[m->peer].down;
        outcome_report(t, &denied_after_restart, 0, causes_of_action(incident_get(t, down->fault)));
        describe(t, incident_get(t, down->repair), "gave up");
    } else if (m->obstacle == CLOCKS__OBSTACLE__LEASE_TAKEN) {
        const uint64_t timeout_ms = tracker_setting(t, t->now.node, "timeout_ms");
        outcome_report(t, &denied, 0, causes_of_setting(t, m->peer, "lease_ms", 0, timeout_ms));
    } else {
        const struct causes causes = causes_of_failure(t, m, asks_time);
        const bool is_late = m->obstacle == CLOCKS__OBSTACLE__LATE_GRANT;
        struct incident *fault = causes_newest(t, causes);
        outcome_report(t, is_late ? &late_grant : &unanswered, is_late ? 0 : m->peer, causes);
        struct entry e;
        if (fault && !step_find(fault, "gave up") && timeline_get(t->timeline, t->now.ordinal, &e))
            step_describe_event(t, step_add_reaction(fault, "gave up", t->now), &e);
    }
    conclude(t, STATE(FAILED));
}

static void on_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body != BODY(SEND))
        return;
    const bool is_request = set_has(((const struct story *)t->state)->clients, e->node);
    struct incident *x = operation_of(t, is_request ? e->node : set_next(send_recipients(e), 0));
    if (x)
        ARROW(t, x, e->ordinal, .count_repeats = true);
}

static void list_problems(const struct tracker *t, struct derived_problems *into)
{
    const struct story *story = t->state;
    /* A paused client cannot notice that its lease has ended. */
    const node_set holders = story->holders & tracker_running(t);
    if (set_size(holders) > 1)
        problem_derive(into,
                       (struct problem){.type = &two_holders,
                                        .nodes = holders,
                                        .event = story->acquired,
                                        .causes = causes_of_drift(t, holders),
                                        .text = clause_of("%s both hold the lease at the same time",
                                                          NAMES(t, holders))});
    FOR_NODES (node, story->storage & t->all)
        if (story->stale_writes[node])
            problem_derive(into,
                           (struct problem){.type = &overwritten,
                                            .nodes = node_bit(node),
                                            .event = story->stale_writes[node],
                                            .text = clause_of("A write with an outdated token has "
                                                              "overwritten the value on %s",
                                                              NAME(t, node))});
    FOR_NODES (client, set_has(t->all, story->server) ? story->clients & t->all : 0)
        if (drift_exceeds(drift_of(t, client), drift_of(t, story->server),
                          (double)tracker_setting(t, client, "max_drift_ppm")))
            problem_derive(into, (struct problem){
                                     .type = &drifting,
                                     .nodes = node_bit(client) | node_bit(story->server),
                                     .text = clause_of("The clocks of %s and %s drift apart faster "
                                                       "than max_drift_ppm allows",
                                                       NAME(t, story->server), NAME(t, client)),
                                     .detail = clause_of("Leases and ranges assume that bound.")});
}

static struct causes find_blockers(const struct tracker *t, node_set nodes)
{
    const struct story *story = t->state;
    const node_set needed = node_bit(story->server) | story->storage;
    struct causes causes = {0};
    FOR_NODES (node, nodes)
        causes_merge(&causes,
                     causes_of_each_wait(t, WAIT(node, needed, t->now.ns, .endless = true)));
    return causes;
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    const node_set clients = story->clients & tracker_running(t);
    const node_set served = clients & tracker_reachable(t, story->server);
    const bool is_running = set_has(tracker_running(t), story->server);
    node_set hindered = 0;
    FOR_NODES (client, served)
        hindered |= story->storage & ~tracker_reachable(t, client) ? node_bit(client) : 0;
    if (!clients)
        outlook_say(o, story->clients ? STATE(BLOCKED) : state_when_working(x),
                    "No client is running.");
    CLAIM(t, x, o, OP(LOCK), VERDICT(BLOCKED), clients & ~served,
          is_running ? "the server cannot be reached"
                     : PHRASE("%s is not running", NAME(t, story->server)),
          .noun = "lease request", .verb = "be answered",
          .scope = served ? PHRASE("from %s", NAMES(t, clients & ~served)) : "");
    CLAIM(t, x, o, OP(LOCK), VERDICT(WORKS), served, "the server is running and connected",
          .noun = "lease request", .verb = "be answered",
          .scope = served == story->clients ? "" : PHRASE("from %s", NAMES(t, served)));
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), hindered, "a write needs every storage node",
          .verb = "be completed",
          .scope = hindered == clients ? "" : PHRASE("from %s", NAMES(t, hindered)));
    if (served)
        outlook_suggest(o, "Acquire the lease", PHRASE("do n%u acquire", set_next(served, 0)));
}

static const struct trace_handler traces[] = {
    {&clocks__joined__descriptor, on_joined, NULL},
    {&clocks__started__descriptor, on_started, NULL},
    {&clocks__measured__descriptor, on_measured, NULL},
    {&clocks__estimated__descriptor, on_estimated, NULL},
    {&clocks__adjusted__descriptor, on_done, NULL},
    {&clocks__granted__descriptor, on_granted, NULL},
    {&clocks__denied__descriptor, on_denied, NULL},
    {&clocks__freed__descriptor, on_freed, NULL},
    {&clocks__acquired__descriptor, on_acquired, NULL},
    {&clocks__grant_expired__descriptor, on_progress, NULL},
    {&clocks__expired__descriptor, on_expired, NULL},
    {&clocks__checked__descriptor, on_checked, NULL},
    {&clocks__stored__descriptor, on_stored, NULL},
    {&clocks__rejected__descriptor, on_rejected, NULL},
    {&clocks__written__descriptor, on_written, NULL},
    {&clocks__stamped__descriptor, on_progress, NULL},
    {&clocks__acknowledged__descriptor, on_done, NULL},
    {&clocks__gave_up__descriptor, on_gave_up, NULL},
    {0},
};

const struct narrator clocks_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"max_drift_ppm", "fencing", "process_ms", "work_ms",
                                              "every_ms", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .problems = list_problems,
    .causes_of_harm = find_causes_of_harm,
    .outlook = describe_status,
    .blockers = find_blockers,
    .own_arrows = true,
    .keeps_removed_nodes = true,
    .added_node = "An added node has no role, so it takes no part.",
};
