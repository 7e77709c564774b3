/* Explains circuit breaker incidents to the user, such as failing calls, full thread pools, and a
 * breaker that opens or closes. */
#include "subjects/breaker/breaker.h"

#include "breaker.pb-c.h"
#include "incidents/narrator.h"

enum { RECENT_MS = 3000, DEPTH_MAX = 4, COMMANDS_MAX = 8 };
/* A purchase that is sent this close to the end of a cooldown may become the trial call. */
enum { COOLDOWN_MARGIN_MS = 200 };

struct service {
    uint32_t callee;
    /* The numbers of calls, failed calls and slow calls in the circuit breaker's sliding window. */
    uint32_t calls, failures, slow_calls;
    uint32_t tripped;      /* The incident in which the service's breaker opened. */
    uint32_t hindered_by;  /* The changed setting that explains its latest slow or failed call. */
    uint64_t unguarded_ns; /* When the service last sent a call while breakers were turned off. */
    uint64_t cooldown_ns, open_until_ns; /* The length and the end of the latest cooldown. */
    Breaker__State state;
    bool guarded; /* The service's breaker has recorded a call since it was last turned on. */
};

struct story {
    struct service services[NODE_SET_SIZE];
    node_set edges;
    /* The first request of each of the user's recent commands. */
    struct {
        uint32_t incident, boot;
        uint64_t number;
    } commands[COMMANDS_MAX];
    size_t n_commands;
};

/* Returns the latest action if it came before `ns` and changed a setting that can make the calls of
 * `node` fail. */
static struct incident *find_downstream_change(const struct tracker *t, uint32_t node, uint64_t ns)
{
    static const char *const keys[] = {"database_errors",
                                       "database_ms",
                                       "timeout_ms",
                                       "attempt_timeout_ms",
                                       "seats",
                                       "max_concurrent_calls",
                                       "buys",
                                       "looks",
                                       "look_ms",
                                       "slow_call_duration_threshold_ms"};
    const struct story *story = t->state;
    struct incident *latest = NULL;
    node_set chain = node_bit(set_next(t->members, 0));
    for (; node && !set_has(chain, node); node = story->services[node].callee)
        chain |= node_bit(node);
    FOR_NODES (service, chain)
        for (size_t i = 0; cause_of_setting(t, service, NULL) && i < sizeof keys / sizeof *keys;
             i++) {
            struct incident *x = cause_of_setting(t, service, keys[i]);
            latest = incident_id(x) > incident_id(latest) ? x : latest;
        }
    return latest && latest->id == t->latest && latest->root.ns <= ns ? latest : NULL;
}

/* Returns the first fault along the chain of services that `node` calls, or NULL. An unreachable
 * service takes precedence over a slow link on the way to it. */
static struct incident *find_downstream_fault(const struct tracker *t, uint32_t node,
                                              uint64_t since_ns)
{
    const struct story *story = t->state;
    struct incident *x = NULL;
    for (int depth = 0; node && depth < DEPTH_MAX; depth++, node = story->services[node].callee) {
        uint32_t callee = story->services[node].callee;
        struct incident *fault = cause_of_no_reply(t, node, node_bit(callee), since_ns);
        if (fault && !set_has(tracker_reachable(t, node), callee))
            return fault;
        x = x ? x : fault;
    }
    return x;
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct service *s = &((struct story *)t->state)->services[e->node];
    if (e->head.body == BODY(START))
        s->state = BREAKER__STATE__CLOSED;
    if (e->head.body != BODY(SEND) || e->head.kind != BREAKER__MESSAGE__KIND_CALL)
        return;
    s->callee = set_next(send_recipients(e), 0);
    if (tracker_setting(t, e->node, "breaker") == BREAKER__PLACE__NOWHERE) {
        s->unguarded_ns = t->now.ns;
        s->guarded = false;
    }
    if (e->node == set_next(t->members, 0))
        ((struct story *)t->state)->edges |= send_recipients(e);
}

/* Returns the delay that no round trip can escape. Jitter and reordering let some messages arrive
 * early. */
static uint64_t shortest_round_trip_ns(const struct tracker *t, uint32_t caller, uint32_t callee)
{
    const struct tracked_link *out = &t->links[caller][callee], *back = &t->links[callee][caller];
    return (out->jitter_ns || out->reorders ? 0 : out->delay_ns) +
           (back->jitter_ns || back->reorders ? 0 : back->delay_ns);
}

static uint64_t timeout_ns(const struct tracker *t)
{
    return MILLISECONDS(tracker_setting(t, set_next(t->members, 0), "timeout_ms"));
}

static void describe_full_bulkhead(struct tracker *t)
{
    struct incident *x = cause_of_setting(t, t->now.node, "max_concurrent_calls");
    if (!x || x->id != t->latest)
        return;
    struct incident_step *s = step_add_event(x, "bulkhead", t->now);
    step_say(s, "%s rejected %s, because %s was already full of calls waiting for a response.",
             NAMES(t, s->nodes), COUNT(s->count, "purchase", "purchases"),
             agree(s->nodes, "its bulkhead", "each one's bulkhead"));
    if (!x->has_result)
        incident_result(x, STATE(DONE), "n%u's bulkhead began to reject purchases", t->now.node);
}

static void on_call_finished(struct tracker *t, const void *trace)
{
    const Breaker__Left *m = trace;
    uint32_t callee = ((struct story *)t->state)->services[t->now.node].callee;
    if (m->outcome == BREAKER__OUTCOME__NO_SEAT && m->by == t->now.node)
        describe_full_bulkhead(t);
    if (m->outcome != BREAKER__OUTCOME__FAILED && m->outcome != BREAKER__OUTCOME__LATE)
        return;
    struct incident *x =
        cause_of_no_reply(t, t->now.node, node_bit(callee), tracker_ago(t, m->held_ns));
    x = x ? find_downstream_fault(t, t->now.node, tracker_ago(t, m->held_ns)) : NULL;
    if (!x && callee && !((struct story *)t->state)->services[callee].callee)
        x = find_downstream_change(t, t->now.node, tracker_ago(t, m->held_ns));
    if (!x || (step_find(x, "failed") && set_has(step_find(x, "failed")->nodes, t->now.node)))
        return;
    struct incident_step *s = step_add_event(x, "failed", t->now);
    s->about |= node_bit(callee);
    s->total += m->outcome == BREAKER__OUTCOME__LATE;
    step_say(s, "Calls from %s to %s %s.", NAMES(t, s->nodes), NAMES(t, s->about),
             s->total < s->count ? "failed" : "timed out");
    band_set(x, t->now.node, BAND(WAITING), tracker_ago(t, m->held_ns), t->now.ns,
             PHRASE("waiting for n%u", callee));
}

static void on_call_rejected(struct tracker *t, const void *trace)
{
    const Breaker__TurnedAway *m = trace;
    if (m->outcome != BREAKER__OUTCOME__NO_SEAT)
        return;
    struct incident *x = find_downstream_fault(t, t->now.node, t->now.ns);
    x = x ? x
          : find_downstream_change(
                t, t->now.node,
                tracker_ago(t, MILLISECONDS(tracker_setting(t, t->now.node, "timeout_ms"))));
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "pool full", t->now);
    s->total += m->kind == BREAKER__KIND__LOOK;
    step_say(s, "Waiting calls filled the thread %s of %s, which rejected %s%s.",
             agree(s->nodes, "pool", "pools"), NAMES(t, s->nodes),
             COUNT(s->count, "request", "requests"),
             s->total ? PHRASE(", including %s", COUNT(s->total, "page view", "page views")) : "");
    if (!x->has_result)
        incident_result(x, STATE(DETECTED), "n%u ran out of threads after %s", t->now.node,
                        DURATION(incident_age(t, x)));
}

static void on_window_counts(struct tracker *t, const void *trace)
{
    const Breaker__Counted *m = trace;
    struct service *s = &((struct story *)t->state)->services[t->now.node];
    s->guarded = true;
    s->calls = m->calls;
    s->failures = m->failures;
    s->slow_calls = m->slow_calls;
    if (m->slow || m->outcome != BREAKER__OUTCOME__ANSWERED)
        s->hindered_by =
            incident_id(find_downstream_change(t, t->now.node, tracker_ago(t, m->took_ns)));
}

static void describe_breaker_opened(struct tracker *t, struct service *service)
{
    uint32_t node = t->now.node;
    struct incident *x = find_downstream_fault(t, node, t->now.ns);
    x = x ? x : find_downstream_fault(t, node, tracker_ago(t, MILLISECONDS(RECENT_MS)));
    x = x ? x : incident_get(t, service->hindered_by);
    x = x ? x : incident_open(t, KIND(PROTOCOL), "Open breaker");
    bool slow = service->slow_calls > service->failures;
    service->tripped = x->id;
    band_set(x, node, BAND(SUSPECTING), t->now.ns, 0, "breaker open");
    if (step_find(x, "opened"))
        return;
    step_say(step_add_event(x, "opened", t->now),
             "n%u's circuit breaker opened, because %u of the %u calls in its window had %s.", node,
             slow ? service->slow_calls : service->failures, service->calls,
             slow ? "been slow" : "failed");
    incident_result(x, STATE(DETECTED), "n%u's circuit breaker opened%s", node,
                    x->kind == KIND(PROTOCOL) ? ""
                    : service->unguarded_ns > x->root.ns
                        ? " once it was turned on"
                        : PHRASE(" after %s", DURATION(incident_age(t, x))));
}

static void on_breaker_transition(struct tracker *t, const void *trace)
{
    const Breaker__Turned *m = trace;
    uint32_t node = t->now.node;
    struct service *service = &((struct story *)t->state)->services[node];
    struct incident *fault = incident_get(t, service->tripped);
    struct incident *x = fault && fault->repaired_by ? incident_get(t, fault->repaired_by) : fault;
    struct incident *change =
        fault && fault->kind != KIND(FAULT) ? find_downstream_change(t, node, t->now.ns) : NULL;
    x = incident_id(change) > incident_id(x) ? change : x;
    struct incident *latest = incident_get(t, t->latest);
    if (x && x->kind == KIND(REPAIR) && latest && latest->kind == KIND(REPAIR))
        x = latest;
    Breaker__State before = service->state;
    service->state = m->state;
    service->open_until_ns = m->state == BREAKER__STATE__OPEN ? m->until_ns : 0;
    service->cooldown_ns = m->until_ns > t->now.ns ? m->until_ns - t->now.ns : 0;
    if (m->why == BREAKER__WHY__ORDERED) {
        service->tripped = 0;
    } else if (m->state == BREAKER__STATE__OPEN && before == BREAKER__STATE__CLOSED) {
        describe_breaker_opened(t, service);
    } else if (x && m->state == BREAKER__STATE__OPEN) {
        struct incident_step *s = step_add_event(x, "reopened", t->now);
        step_say(s, "The half-open %s on %s opened again.", agree(s->nodes, "breaker", "breakers"),
                 NAMES(t, s->nodes));
    } else if (x && m->state == BREAKER__STATE__CLOSED) {
        step_say(step_replace(x, "closed", t->now), "n%u's half-open breaker closed, because %s.",
                 node,
                 m->why != BREAKER__WHY__RATE ? "it had waited long enough"
                 : service->calls == 1        ? "a call succeeded"
                                              : "enough calls succeeded");
        ARROW(t, x, tracker_input(t), .step = "closed", .emphasis = EMPHASIS(POSITIVE));
        incident_result(x, STATE(RECOVERED), "n%u's circuit breaker closed after %s", node,
                        DURATION(incident_age(t, x)));
        band_end(fault, node, BAND(SUSPECTING), t->now.ns);
    }
}

static void on_request_started(struct tracker *t, const void *trace)
{
    struct story *story = t->state;
    struct incident *x = current_request_incident(t);
    /* The root step counts the command's requests, and only the first one is followed. */
    if (!x || x->steps->total++)
        return;
    size_t slot = story->n_commands++ % COMMANDS_MAX;
    story->commands[slot].incident = x->id;
    story->commands[slot].boot = t->nodes[t->now.node].boot;
    story->commands[slot].number = ((const Breaker__Asked *)trace)->number;
    incident_result(x, STATE(UNFOLDING), "n%u is waiting for a response", t->now.node);
}

static void on_request_finished(struct tracker *t, const void *trace)
{
    static const char *const outcomes[] = {"succeeded", "failed", "timed out",
                                           "found no free thread",
                                           "was rejected by a circuit breaker"};
    const Breaker__Ended *m = trace;
    struct story *story = t->state;
    bool views = m->kind == BREAKER__KIND__LOOK,
         succeeded = m->outcome == BREAKER__OUTCOME__ANSWERED;
    struct incident *x = NULL;
    for (size_t i = 0; i < COMMANDS_MAX; i++)
        if (story->commands[i].number == m->number &&
            story->commands[i].boot == t->nodes[t->now.node].boot)
            x = incident_get(t, story->commands[i].incident);
    /* Every chain gets the request, and a failure in either one sets the headline. */
    bool failed_before = x && x->outlook.state == STATE(FAILED);
    request_record(t, failed_before ? NULL : x, views ? OP(READ) : OP(WRITE), m->edge,
                   tracker_ago(t, m->took_ns),
                   succeeded                                        ? OUTCOME(SUCCEEDED)
                   : m->outcome == BREAKER__OUTCOME__LATE && !views ? OUTCOME(UNKNOWN)
                                                                    : OUTCOME(FAILED));
    if (!x || (unsigned)m->outcome > BREAKER__OUTCOME__STOPPED || step_find(x, "second chain"))
        return;
    struct phrase result = phrase_of(
        "The %s%s through n%u %s after %s", x->steps->total > 1 ? "first " : "",
        views ? "page view" : "purchase", m->edge, outcomes[m->outcome], DURATION(m->took_ns));
    step_say(
        step_add_event(x, step_find(x, "first chain") ? "second chain" : "first chain", t->now),
        "%s.", result.text);
    if (failed_before)
        return;
    request_explain(x, succeeded ? NULL : PHRASE("a call %s", outcomes[m->outcome]));
    incident_result(x, succeeded ? STATE(DONE) : STATE(FAILED), "%s", result.text);
}

/* What a purchase meets on its way from one frontend to the database. */
struct route {
    uint32_t unreachable; /* The first service that its caller cannot reach, or 0. */
    node_set open;        /* The services before that one whose breakers are open. */
    node_set rejecting;   /* Those of them that will certainly reject the next purchase. */
    node_set idle;        /* The running services from that one on that have breakers. */
    uint64_t round_trip_ns;
    bool errors;
};

static struct route follow_route(const struct tracker *t, uint32_t edge)
{
    const struct story *story = t->state;
    struct route r = {.round_trip_ns = shortest_round_trip_ns(t, set_next(t->members, 0), edge)};
    for (uint32_t node = edge, depth = 0; node && depth < DEPTH_MAX; depth++) {
        const struct service *s = &story->services[node];
        bool has_breaker = tracker_setting(t, node, "breaker") != BREAKER__PLACE__NOWHERE;
        bool open = s->state == BREAKER__STATE__OPEN || s->state == BREAKER__STATE__FORCED_OPEN;
        if (has_breaker && open && !r.unreachable)
            r.open |= node_bit(node);
        if (s->state == BREAKER__STATE__FORCED_OPEN ||
            s->open_until_ns > t->now.ns + MILLISECONDS(COOLDOWN_MARGIN_MS))
            r.rejecting |= r.open & node_bit(node);
        if (has_breaker && s->guarded && r.unreachable)
            r.idle |= node_bit(node) & tracker_running(t);
        r.errors |= !s->callee && tracker_setting(t, node, "database_errors");
        if (s->callee && !r.unreachable && !set_has(tracker_reachable(t, node), s->callee))
            r.unreachable = s->callee;
        r.round_trip_ns += s->callee ? shortest_round_trip_ns(t, node, s->callee) : 0;
        node = s->callee;
    }
    return r;
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t client = set_next(t->members, 0);
    node_set reached = story->edges & tracker_reachable(t, client), edges = 0;
    node_set broken = 0, slow = 0, usable = 0, unreachable = 0, rejecting = 0, idle = 0;
    bool errors = false, open = false;
    FOR_NODES (edge, reached)
        edges |= shortest_round_trip_ns(t, client, edge) > timeout_ns(t) ? 0 : node_bit(edge);
    FOR_NODES (edge, edges) {
        struct route r = follow_route(t, edge);
        if (r.unreachable)
            broken |= node_bit(edge);
        else if (r.round_trip_ns > timeout_ns(t))
            slow |= node_bit(edge);
        else if (!r.rejecting)
            usable |= node_bit(edge);
        unreachable |= node_bit(r.unreachable);
        open |= r.open && set_has(usable, edge);
        rejecting |= r.rejecting;
        idle |= r.idle;
        errors |= r.errors;
    }
    struct clause too_slow =
        clause_of("a round trip takes longer than the %s timeout", DURATION(timeout_ns(t)));
    outlook_say(o, state_when_working(x), "%s",
                story->edges ? "" : "No request has been sent yet.");
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(BLOCKED), story->edges & ~reached,
          set_has(tracker_running(t), client) ? "the client cannot reach the frontend"
                                              : "the client is not running",
          .noun = "request");
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(BLOCKED), reached & ~edges, too_slow.text,
          .noun = "request");
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), broken,
          CLAUSE("%s %s unreachable", NAMES(t, unreachable), agree(unreachable, "is", "are")),
          .noun = "purchase");
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), slow, too_slow.text, .noun = "purchase");
    const struct service *breaker = &story->services[set_next(rejecting, 0)];
    if (rejecting) /* This is not a claim, because it ends without a repair. */
        outlook_append(o, "The open %s on %s %s every call immediately%s.",
                       agree(rejecting, "breaker", "breakers"), NAMES(t, rejecting),
                       agree(rejecting, "rejects", "reject"),
                       set_size(rejecting) == 1 && breaker->open_until_ns
                           ? PHRASE(" until its %s cooldown ends", DURATION(breaker->cooldown_ns))
                           : "");
    CLAIM(t, x, o, OP(WRITE), VERDICT(WORKS), usable,
          "every service that a purchase needs is reachable", .noun = "purchase",
          .doubt = errors ? "a database is set to return errors"
                   : open ? "a circuit breaker is open"
                          : NULL);
    CLAIM(t, x, o, OP(READ), VERDICT(WORKS), edges, "a page view needs only the frontend",
          .noun = "page view",
          .doubt = broken | slow ? "waiting purchases can fill its thread pool" : NULL);
    if (idle)
        outlook_append(o, "No purchase reaches the breaker on %s, which reacts only to calls.",
                       NAMES(t, idle));
    if (edges & ~usable)
        o->state = STATE(BLOCKED);
}

static const struct trace_handler traces[] = {
    {&breaker__left__descriptor, on_call_finished, NULL},
    {&breaker__turned_away__descriptor, on_call_rejected, NULL},
    {&breaker__counted__descriptor, on_window_counts, NULL},
    {&breaker__turned__descriptor, on_breaker_transition, NULL},
    {&breaker__asked__descriptor, on_request_started, NULL},
    {&breaker__ended__descriptor, on_request_finished, NULL},
    {0},
};

const struct narrator breaker_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .event = on_event,
    .outlook = describe_status,
    .roles_are_names = true,
};
