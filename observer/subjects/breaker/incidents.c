/* Explains circuit breaker incidents to the user, such as failing calls, full thread pools, and a
 * breaker that opens or closes. */
#include "subjects/breaker/breaker.h"

#include "breaker.pb-c.h"
#include "incidents/narrator.h"

#define CALL(outcome) BREAKER__OUTCOME__##outcome

enum { CHAIN_LENGTH = 4, PENDING_MAX = 2048 }; /* As in the protocol. */
/* A purchase that is sent this close to the end of a cooldown may become the trial call. */
enum { COOLDOWN_MARGIN_MS = 200 };
enum { BUSY_THREADS_MIN = 4 }; /* As in reasons.c. */

struct service {
    uint32_t position, caller, callee; /* The client has position 0, and the chains follow it. */
    Breaker__State state;
    Breaker__Counted window;
    uint32_t cause;          /* The incident that explains the latest slow or failed call. */
    struct causes causes;    /* All of the faults behind that call. */
    struct causes opened_by; /* Those faults, and the settings that let them open the breaker. */
    uint32_t tripped;        /* The incident in which the breaker opened. */
    uint64_t since_ns, until_ns; /* The start and the end of the cooldown. */
};

struct story {
    struct service services[NODE_SET_SIZE];
    uint32_t client;
    uint32_t batch; /* The latest command with several requests, which can fill a pool by itself. */
    node_set edges;
    uint32_t commands[PENDING_MAX]; /* For each recent request, the incident of its command. */
};

static struct service *service(const struct tracker *t, uint32_t node)
{
    return &((struct story *)t->state)->services[node];
}

static bool has_breaker(const struct tracker *t, uint32_t node)
{
    const struct service *s = service(t, node);
    uint64_t place = tracker_setting(t, node, "breaker");
    if (place == BREAKER__PLACE__BY_CHAIN && s->position > CHAIN_LENGTH)
        place = BREAKER__PLACE__IN_STOCK;
    return s->callee && (place == BREAKER__PLACE__EVERYWHERE ||
                         place == BREAKER__PLACE__IN_EDGE + (s->position - 1) % CHAIN_LENGTH);
}

/* A node derives its role from the members that it knows when it starts. */
static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    if (e->head.body == BODY(SETTING) && !has_breaker(t, e->node))
        band_end_everywhere(t, e->node, BAND(SUSPECTING));
    if (e->head.body != BODY(START))
        return;
    struct incident *x = incident_get(t, t->nodes[e->node].down.repair);
    if (x && service(t, e->node)->state != BREAKER__STATE__CLOSED && has_breaker(t, e->node))
        step_say(step_add_event(x, step_key_of_node(e->node), t->now),
                 "The restart reset n%u's circuit breaker to closed.", e->node);
    node_set members = t->nodes[e->node].members;
    uint32_t position = set_size(members & (node_bit(e->node) - 1));
    *service(t, e->node) = (struct service){
        .position = position, .callee = position % CHAIN_LENGTH ? set_next(members, e->node) : 0};
    FOR_NODES (node, members & (node_bit(e->node) - 1))
        service(t, e->node)->caller = position % CHAIN_LENGTH == 1 ? set_next(members, 0) : node;
    if (position)
        return;
    story->client = e->node;
    story->edges = 0;
    FOR_NODES (node, members)
        if (position++ % CHAIN_LENGTH == 1 && (set_has(t->nodes[e->node].founders, node) ||
                                               position + CHAIN_LENGTH - 1 <= set_size(members)))
            story->edges |= node_bit(node);
}

/* Returns the latest action if it has set the key to `least` or more. */
static struct incident *find_change(const struct tracker *t, uint32_t node, const char *key,
                                    uint64_t least)
{
    struct incident *x = cause_of_setting(t, node, key);
    return x && x->id == t->latest && tracker_setting(t, node, key) >= least ? x : NULL;
}

/* Like a delay, a slow database counts only if it takes a tenth of the timeout. */
static struct incident *find_slowdown(const struct tracker *t, uint32_t database,
                                      Breaker__Outcome outcome)
{
    uint32_t node = t->now.node, client = ((const struct story *)t->state)->client;
    struct incident *x =
        find_change(t, database, "database_ms", tracker_setting(t, client, "timeout_ms") / 10);
    if (!x && outcome == CALL(NO_SEAT))
        return incident_later(find_change(t, node, "seats", 1), find_change(t, client, "buys", 1));
    if (!x && outcome == CALL(LATE))
        return incident_later(find_change(t, node, "attempt_timeout_ms", 1),
                              find_change(t, client, "timeout_ms", 1));
    return x || outcome != CALL(ANSWERED)
               ? x
               : find_change(t, node, "slow_call_duration_threshold_ms", 1);
}

/* Returns the fault or change that explains a failed or slow call, or NULL. An unreachable service
 * takes precedence over a slow link on the way to it. */
static struct incident *find_cause(const struct tracker *t, Breaker__Outcome outcome,
                                   uint64_t took_ns)
{
    struct incident *x = NULL;
    uint32_t node = t->now.node;
    for (uint32_t callee; (callee = service(t, node)->callee); node = callee) {
        struct incident *fault =
            cause_of_no_reply(t, node, node_bit(callee), tracker_ago(t, took_ns));
        if (fault && !set_has(tracker_reachable(t, node), callee))
            return fault;
        x = x ? x : fault;
    }
    if (outcome == CALL(FAILED) && tracker_setting(t, node, "database_errors"))
        x = cause_of_setting(t, node, "database_errors");
    else if (x || !t->latest || outcome == CALL(FAILED))
        return x;
    else
        x = find_slowdown(t, node, outcome);
    return x && incident_age(t, x) >= took_ns ? x : NULL;
}

static const struct outcome_type
    open_breaker = {SEVERITY_OF(FAILED), "{nodes} opened {its|their} circuit {breaker|breakers}",
                    .shared = false},
    failed_requests = {SEVERITY_OF(FAILED), "Purchases through {subject} have failed",
                       .past = "a purchase through {subject} failed"};

/* A call waits for every service behind its callee, up to the first one that is unreachable. */
static struct causes causes_of_call(const struct tracker *t, uint32_t caller, uint32_t callee,
                                    uint64_t took_ns)
{
    struct causes delays = {0};
    for (; node_bit(callee); caller = callee, callee = service(t, callee)->callee) {
        struct causes hop =
            causes_of_wait(t, WAIT(caller, node_bit(callee), tracker_ago(t, took_ns)));
        if (!set_has(tracker_reachable(t, caller), callee))
            return hop;
        causes_merge(&delays, hop);
    }
    /* Like a delay, a slow database counts if it takes a quarter of the wait. */
    if (!delays.n && 4 * MILLISECONDS(tracker_setting(t, caller, "database_ms")) > took_ns)
        return causes_of_increase(t, caller, "database_ms");
    return delays;
}

/* Adds the settings that govern this kind of failure to the causes of the current node's call. */
static struct causes causes_of_failed_call(const struct tracker *t, uint32_t callee,
                                           Breaker__Outcome outcome, uint64_t took_ns)
{
    uint32_t last = t->now.node;
    struct causes causes = causes_of_call(t, last, callee, took_ns);
    double network_ns = 0;
    for (; node_bit(callee); last = callee, callee = service(t, callee)->callee) {
        if (!set_has(tracker_reachable(t, last), callee))
            return causes;
        network_ns += wait_estimate_ns(t, WAIT(last, node_bit(callee), tracker_ago(t, took_ns)));
    }
    if (outcome == CALL(FAILED) && tracker_setting(t, last, "database_errors"))
        return causes_of_increase(t, last, "database_errors");
    if (outcome != CALL(LATE) || !(network_ns < (double)MILLISECONDS(UINT32_MAX)))
        return causes;
    uint32_t client = ((const struct story *)t->state)->client;
    uint64_t needed_ms =
        tracker_setting(t, last, "database_ms") +
        (causes.n ? took_ns + (uint64_t)network_ns : 2 * took_ns) / MILLISECONDS(1);
    causes_merge(&causes, causes_of_setting(t, client, "timeout_ms", needed_ms, UINT64_MAX));
    return causes;
}

/* A threshold is a cause if its earlier value would have kept the breaker closed. */
static struct causes causes_of_opening(const struct tracker *t, const struct service *b)
{
    struct causes causes = b->causes;
    uint32_t node = t->now.node, calls = b->window.calls;
    if (!calls)
        return causes;
    causes_merge(&causes, causes_of_setting(t, node, "failure_rate_threshold",
                                            b->window.failures * UINT64_C(100) / calls + 1, 100));
    causes_merge(&causes, causes_of_setting(t, node, "slow_call_rate_threshold",
                                            b->window.slow_calls * UINT64_C(100) / calls + 1, 100));
    if (b->window.slow_calls > b->window.failures)
        causes_merge(&causes,
                     causes_of_setting(t, node, "slow_call_duration_threshold_ms",
                                       b->window.took_ns / MILLISECONDS(1) + 1, UINT64_MAX));
    return causes;
}

static void on_call_accepted(struct tracker *t, const void *trace)
{
    if (((const Breaker__Seated *)trace)->taken >= BUSY_THREADS_MIN)
        outcome_explain_event(t,
                              causes_of_call(t, t->now.node, service(t, t->now.node)->callee, 0));
}

static struct causes find_blockers(const struct tracker *t, node_set edges)
{
    struct causes causes = {0};
    FOR_NODES (edge, edges)
        causes_merge(&causes, causes_of_call(t, ((const struct story *)t->state)->client, edge, 0));
    return causes;
}

static void report_result(struct tracker *t, const Breaker__Ended *m)
{
    bool purchases = m->kind != BREAKER__KIND__LOOK;
    if (m->outcome == CALL(ANSWERED)) {
        outcome_close(t, &failed_requests, purchases ? t->all : 0, m->edge);
        return;
    }
    struct causes causes = m->outcome == CALL(STOPPED)
                               ? outcome_causes(t, &open_breaker, node_bit(m->by), 0)
                               : causes_of_failed_call(t, m->edge, m->outcome,
                                                       m->outcome == CALL(LATE) ? m->took_ns : 0);
    if (purchases)
        outcome_report(t, &failed_requests, m->edge, causes);
    else
        outcome_explain_event(t, causes);
}

static void describe_full_bulkhead(struct tracker *t, struct incident *x)
{
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "bulkhead", t->now);
    step_say(s, "%s rejected %s, because %s already full of calls waiting for a response.",
             NAMES(t, s->nodes), COUNT(s->count, "purchase", "purchases"),
             agree(s->nodes, "its bulkhead was", "their bulkheads were"));
    if (!x->has_result)
        incident_result(x, STATE(DONE), "n%u's bulkhead rejected a purchase", t->now.node);
}

static void on_call_finished(struct tracker *t, const void *trace)
{
    const Breaker__Left *m = trace;
    uint32_t node = t->now.node, callee = service(t, node)->callee;
    uint64_t since_ns = tracker_ago(t, m->held_ns);
    if (m->outcome == CALL(NO_SEAT) && m->by == node)
        describe_full_bulkhead(t, cause_of_setting(t, node, "max_concurrent_calls"));
    if (!m->attempts || (m->outcome != CALL(FAILED) && m->outcome != CALL(LATE)))
        return;
    outcome_explain_event(
        t, causes_of_failed_call(t, callee, m->outcome, m->outcome == CALL(LATE) ? m->held_ns : 0));
    /* Report only the calls that are closest to the cause and began before the breaker opened. */
    bool closest =
        !service(t, callee)->callee || cause_of_no_reply(t, node, node_bit(callee), since_ns);
    struct incident *x = closest ? find_cause(t, m->outcome, m->held_ns) : NULL;
    if (x && x->kind != KIND(CHANGE) && m->outcome == CALL(FAILED) && m->by != node)
        return; /* The callee has answered with an error, so it was reachable. */
    if (!x || (x->id == service(t, node)->tripped && service(t, node)->since_ns < since_ns) ||
        (step_find(x, "failed") && set_has(step_find(x, "failed")->nodes, node)))
        return;
    struct incident_step *s = step_add_event(x, "failed", t->now);
    s->total += m->outcome == CALL(LATE);
    step_say(s, "Calls from %s to %s %s.", NAMES(t, s->nodes),
             agree(s->nodes, PHRASE("n%u", callee), "the next service"),
             s->total < s->count ? "failed" : "timed out");
    band_set(x, node, BAND(WAITING), since_ns, t->now.ns, PHRASE("waiting for n%u", callee));
}

static void on_call_rejected(struct tracker *t, const void *trace)
{
    const Breaker__TurnedAway *m = trace;
    struct incident *x = m->outcome == CALL(NO_SEAT) ? find_cause(t, m->outcome, 0) : NULL;
    /* A call to a process that has ended fails at once, so it does not hold a thread. */
    if (!x || x->verb == VERB(KILL) || x->verb == VERB(STOP) ||
        x->id < ((struct story *)t->state)->batch)
        return;
    struct incident_step *s = step_add_event(x, "pool full", t->now);
    s->total += m->kind == BREAKER__KIND__LOOK;
    struct phrase views = phrase_count(s->total, "page view", "page views");
    step_say(s, "Unfinished calls filled the thread %s of %s, which rejected %s%s.",
             agree(s->nodes, "pool", "pools"), NAMES(t, s->nodes),
             s->total == s->count ? views.text : COUNT(s->count, "request", "requests"),
             s->total && s->total < s->count ? PHRASE(", including %s", views.text) : "");
    if (!x->has_result)
        incident_result(x, STATE(DETECTED), "n%u ran out of threads after %s", t->now.node,
                        DURATION(incident_age(t, x)));
}

static void on_window_counts(struct tracker *t, const void *trace)
{
    const Breaker__Counted *m = trace;
    const struct story *story = t->state;
    struct service *b = service(t, t->now.node);
    b->window = *m;
    if (m->slow || m->outcome != CALL(ANSWERED)) {
        b->cause = incident_id(find_cause(t, m->outcome, m->took_ns));
        b->causes = causes_of_failed_call(t, b->callee, m->outcome,
                                          m->slow || m->outcome == CALL(LATE) ? m->took_ns : 0);
        outcome_explain_event(t, b->causes);
    }
    /* All hops share one deadline, so a delay on the way here can also cause a timeout. */
    for (uint32_t to = t->now.node; m->outcome == CALL(LATE) && !b->cause && to;
         to = service(t, to)->caller)
        b->cause = incident_id(cause_of_silence(
            t, service(t, to)->caller, to,
            tracker_ago(t, MILLISECONDS(tracker_setting(t, story->client, "timeout_ms")))));
}

static void describe_breaker_opened(struct tracker *t, struct service *b)
{
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, b->cause);
    if (!x || x->hidden || x->outlook.state == STATE(RECOVERED))
        x = incident_open(t, KIND(PROTOCOL), "Open breaker");
    b->tripped = x->id;
    band_set(x, node, BAND(SUSPECTING), t->now.ns, 0, "breaker open");
    const struct incident_step *first = step_find(x, "opened");
    if (first && first->first.node != node) {
        struct incident_step *s = step_add_event(x, "also opened", t->now);
        step_say(s, "The %s on %s also opened.", agree(s->nodes, "breaker", "breakers"),
                 NAMES(t, s->nodes));
    }
    if (first)
        return;
    bool failed = b->window.failures * UINT64_C(100) >=
                  b->window.calls * tracker_setting(t, node, "failure_rate_threshold");
    step_say(step_add_event(x, "opened", t->now),
             "n%u's circuit breaker opened, because %u of the %u calls in its window had %s.", node,
             failed ? b->window.failures : b->window.slow_calls, b->window.calls,
             failed ? "failed" : "been slow");
    /* The time since the fault says nothing about a breaker that was turned on later. */
    bool timed = x->verb && incident_later(x, cause_of_setting(t, node, "breaker")) == x;
    incident_result(x, STATE(DETECTED), "n%u's circuit breaker opened%s", node,
                    timed ? PHRASE(" after %s", DURATION(incident_age(t, x))) : "");
}

static void describe_breaker_closed(struct tracker *t, struct incident *x, bool tested)
{
    uint32_t node = t->now.node, from = node;
    for (uint32_t to; (to = service(t, from)->callee); from = to)
        x = incident_later(x, find_reconnecting_repair(t, from, node_bit(to), x->root.ns));
    x = incident_later(x, incident_get(t, x->delays ? x->repaired_by : 0));
    if (x->kind != KIND(REPAIR))
        x = incident_later(x, incident_later(cause_of_setting(t, from, "database_errors"),
                                             cause_of_setting(t, from, "database_ms")));
    step_say(step_replace(x, "breaker closed", t->now),
             "n%u's half-open breaker closed, because %s.", node,
             !tested                               ? "it had waited long enough"
             : service(t, node)->window.calls == 1 ? "a call succeeded"
                                                   : "enough calls succeeded");
    ARROW(t, x, tracker_input(t), .step = "breaker closed", .emphasis = EMPHASIS(POSITIVE));
    if (tested && (x->kind != KIND(CHANGE) || x->id != service(t, node)->tripped))
        incident_result(x, STATE(RECOVERED), "n%u's circuit breaker closed after %s", node,
                        DURATION(incident_age(t, x)));
}

static void on_breaker_transition(struct tracker *t, const void *trace)
{
    const Breaker__Turned *m = trace;
    struct service *b = service(t, t->now.node);
    struct incident *x = incident_get(t, b->tripped);
    band_end_everywhere(t, t->now.node, BAND(SUSPECTING));
    if (m->why == BREAKER__WHY__ORDERED || m->state == BREAKER__STATE__CLOSED) {
        if (x && m->why != BREAKER__WHY__ORDERED)
            describe_breaker_closed(t, x, m->why == BREAKER__WHY__RATE);
        b->tripped = 0;
    } else if (b->state == BREAKER__STATE__CLOSED) {
        describe_breaker_opened(t, b);
    } else if (x && m->state == BREAKER__STATE__OPEN) {
        band_resume(has_breaker(t, t->now.node) ? x : NULL, t->now.node, BAND(SUSPECTING),
                    t->now.ns);
        struct incident_step *s =
            step_add_event(incident_later(x, incident_get(t, b->cause)), "reopened", t->now);
        step_say(s, "The half-open %s on %s opened again.", agree(s->nodes, "breaker", "breakers"),
                 NAMES(t, s->nodes));
    }
    if (m->state == BREAKER__STATE__FORCED_OPEN && (x = current_request_incident(t)))
        outlook_say(&x->outlook, x->outlook.state,
                    "While a breaker is forced open, it rejects every call.");
    if (b->state ==
        BREAKER__STATE__CLOSED) /* The trial calls of a half-open breaker are too few. */
        b->opened_by = causes_of_opening(t, b);
    else if (!causes_cover(&b->opened_by, &b->causes))
        b->opened_by = b->causes;
    if (m->state == BREAKER__STATE__OPEN && m->why != BREAKER__WHY__ORDERED)
        outcome_report(t, &open_breaker, 0, b->opened_by);
    else if (m->state != BREAKER__STATE__HALF_OPEN)
        outcome_close(t, &open_breaker, node_bit(t->now.node), 0);
    b->state = m->state;
    b->since_ns = t->now.ns;
    b->until_ns = m->state == BREAKER__STATE__OPEN ? m->until_ns : 0;
}

static void on_request_started(struct tracker *t, const void *trace)
{
    const Breaker__Asked *m = trace;
    struct incident *x = current_request_incident(t);
    ((struct story *)t->state)->commands[m->number % PENDING_MAX] = incident_id(x);
    if (x && !x->steps->total++) /* The root step counts the command's requests. */
        incident_result(x, STATE(UNFOLDING), "n%u is waiting for a response", t->now.node);
    else if (x)
        ((struct story *)t->state)->batch = x->id;
}

static void on_request_finished(struct tracker *t, const void *trace)
{
    static const char *const outcomes[] = {"succeeded", "failed", "timed out",
                                           "was rejected by a full pool or bulkhead",
                                           "was rejected by a circuit breaker"};
    const Breaker__Ended *m = trace;
    bool views = m->kind == BREAKER__KIND__LOOK, succeeded = m->outcome == CALL(ANSWERED);
    const char *noun = views ? "page view" : "purchase";
    const struct story *story = t->state;
    struct incident *x = incident_get(t, story->commands[m->number % PENDING_MAX]);
    /* Every chain gets the request, and a failure in any of them sets the headline. */
    bool failed_before = x && x->outlook.state == STATE(FAILED);
    request_record(t, failed_before && succeeded ? NULL : x, views ? OP(READ) : OP(WRITE), m->edge,
                   tracker_ago(t, m->took_ns),
                   succeeded                            ? OUTCOME(SUCCEEDED)
                   : m->outcome == CALL(LATE) && !views ? OUTCOME(UNKNOWN)
                                                        : OUTCOME(FAILED));
    report_result(t, m);
    if (!x || (unsigned)m->outcome > CALL(STOPPED) || !node_bit(m->edge))
        return;
    struct incident_step *s = step_add_event(x, step_key_of_node(m->edge), t->now);
    s->total += !succeeded;
    struct clause result =
        x->steps->total == 1
            ? clause_of("The %s through n%u %s after %s", noun, m->edge, outcomes[m->outcome],
                        DURATION(m->took_ns))
            : clause_of("Of the %ss through n%u, %" PRIu64 " succeeded and %" PRIu64 " failed",
                        noun, m->edge, s->count - s->total, s->total);
    step_say(s, "%s.", result.text);
    request_explain(x, succeeded ? NULL : PHRASE("a call %s", outcomes[m->outcome]));
    if (s->total || !failed_before)
        incident_result(x, s->total ? STATE(FAILED) : STATE(DONE), "%s", result.text);
}

/* Jitter and reordering let some messages arrive early. */
static uint64_t shortest_delay_ns(const struct tracked_link *l)
{
    return l->jitter_ns || l->reorders ? 0 : l->delay_ns;
}

/* What purchases meet on their way to the databases. */
struct routes {
    node_set broken, slow, usable; /* The frontends, by the condition of their chains. */
    node_set unreachable;
    node_set rejecting; /* The breakers that will reject the next purchase. */
    const char *doubt;
};

static void follow_route(const struct tracker *t, struct routes *r, uint32_t from, uint32_t edge,
                         uint64_t timeout_ns)
{
    uint64_t round_trip_ns = 0;
    const char *doubt = r->doubt;
    bool broken = false, rejected = false;
    for (uint32_t node = edge; node; from = node, node = service(t, node)->callee) {
        const struct service *s = service(t, node);
        node_set breaker = has_breaker(t, node) ? node_bit(node) : 0;
        r->unreachable |= broken ? 0 : node_bit(node) & ~tracker_reachable(t, from);
        broken |= !set_has(tracker_reachable(t, from), node);
        round_trip_ns += 2 * timeline_info(t->timeline)->base_latency_ns +
                         shortest_delay_ns(&t->links[from][node]) +
                         shortest_delay_ns(&t->links[node][from]);
        if (broken)
            continue;
        if (s->state == BREAKER__STATE__FORCED_OPEN ||
            s->until_ns > t->now.ns + MILLISECONDS(COOLDOWN_MARGIN_MS))
            r->rejecting |= breaker;
        else if (breaker && (s->until_ns || s->state == BREAKER__STATE__HALF_OPEN))
            doubt = "a circuit breaker has not closed yet";
        rejected |= set_has(r->rejecting, node);
        if (s->position % CHAIN_LENGTH == 0 && tracker_setting(t, node, "database_errors"))
            doubt = "a database is set to return errors";
    }
    if (broken)
        r->broken |= node_bit(edge);
    else if (round_trip_ns > timeout_ns)
        r->slow |= node_bit(edge);
    else if (!rejected)
        r->usable |= node_bit(edge);
    r->doubt = set_has(r->usable, edge) ? doubt : r->doubt;
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint64_t timeout_ns = MILLISECONDS(tracker_setting(t, story->client, "timeout_ms"));
    node_set edges = story->edges & tracker_reachable(t, story->client);
    struct routes r = {0};
    FOR_NODES (edge, edges)
        follow_route(t, &r, story->client, edge, timeout_ns);
    o->state = state_when_working(x);
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(BLOCKED), story->edges & ~edges,
          set_has(tracker_running(t), story->client) ? "the client cannot reach the frontend"
                                                     : "the client is not running",
          .noun = "request");
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), r.broken,
          CLAUSE("%s %s unreachable", NAMES(t, r.unreachable), agree(r.unreachable, "is", "are")),
          .noun = "purchase");
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), r.slow,
          PHRASE("a round trip takes longer than the %s timeout", DURATION(timeout_ns)),
          .noun = "purchase");
    const struct service *b = service(t, set_next(r.rejecting, 0));
    if (r.rejecting) /* This is not a claim, because it ends without a repair. */
        outlook_append(
            o, "The open %s on %s %s every call immediately%s.",
            agree(r.rejecting, "breaker", "breakers"), NAMES(t, r.rejecting),
            agree(r.rejecting, "rejects", "reject"),
            set_size(r.rejecting) == 1 && b->until_ns
                ? PHRASE(" until its %s cooldown ends", DURATION(b->until_ns - b->since_ns))
                : "");
    CLAIM(t, x, o, OP(WRITE), VERDICT(WORKS), r.usable,
          CLAUSE("every service behind %s is reachable", NAMES(t, r.usable)), .noun = "purchase",
          .doubt = r.doubt);
    CLAIM(t, x, o, OP(READ), VERDICT(WORKS), edges, "a page view needs only the frontend",
          .noun = "page view",
          .doubt = r.broken | r.slow ? "it shares a thread pool with purchases" : NULL);
    if (r.rejecting && o->state != STATE(BLOCKED))
        o->state = STATE(DEGRADED);
}

static const struct trace_handler traces[] = {
    {&breaker__seated__descriptor, on_call_accepted, NULL},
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
    .modeled_settings = (const char *const[]){"failure_rate_threshold", NULL},
    .event = on_event,
    .added_node = "An added service gets no requests from a caller that is already running.",
    .keeps_removed_nodes = true,
    .outlook = describe_status,
    .blockers = find_blockers,
    .roles_are_names = true,
};
