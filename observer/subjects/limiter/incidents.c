/* Explains to the user how each rate limiting algorithm handled a burst of requests. */
#include "subjects/limiter/limiter.h"

#include "base/wire.h"
#include "incidents/narrator.h"
#include "limiter.pb-c.h"

#include <math.h>
#include <strings.h>

#define DECISION(outcome) LIMITER__OUTCOME__##outcome

enum { ALGORITHMS = 5, OUTCOMES = 3, BURSTS_MAX = 16, NUMBERS_TRACKED = 16384 };
enum { NUMBER_FIELD = 1 }; /* Reading Request.number is cheaper than unpacking it all. */
/* The traffic generator reports no timeouts, so an answer is evidence only if it came no earlier
 * than this before the latest request. */
enum { EVIDENCE_MS = 4000 };
enum { SOURCE = 1 };                       /* Only the bursts of this node are followed. */
enum { STEADY_GAP_NS = MILLISECONDS(50) }; /* Requests this far apart are not called a burst. */
/* A burst's start time can be this late on real processes, so its requests can seem early. */
enum { START_LAG_NS = MILLISECONDS(10) };

static const char *const algorithms[ALGORITHMS] = {"token bucket", "leaky bucket", "fixed window",
                                                   "sliding log", "sliding window counter"};

struct burst {
    Limiter__Volley volley; /* Its key is not valid. */
    uint32_t incident, boot, sent;
    uint64_t began; /* The latest Volley event. Bursts that are due together send in this order. */
    enum { WHOLE, FIRST_HALF, BOTH_HALVES } part; /* A window boundary can split a burst. */
    uint64_t input, next_ns; /* The input that started the burst, and when a request is due next. */
    node_set owners; /* A gateway may time out on a request that the owner of its counter admits. */
    uint32_t counts[NODE_SET_SIZE][OUTCOMES];
};

struct story {
    struct burst bursts[BURSTS_MAX];
    size_t n_bursts;
    /* Whether a message, or a node's input, stems from a request that SOURCE did not send. */
    bool foreign_sends[NUMBERS_TRACKED], foreign_inputs[NODE_SET_SIZE];
    struct burst *burst_of[NUMBERS_TRACKED]; /* By request number. Steady traffic has none. */
    uint64_t batch_input, batch_size; /* The latest input that sent requests, and how many. */
    uint64_t evidence_since_ns;
    uint32_t queued[NODE_SET_SIZE];
    uint64_t unanswered_ns; /* When a gateway last asked the owner of a counter in vain. */
};

static node_set find_gateways(const struct tracker *t)
{
    node_set gateways = 0;
    FOR_NODES (node, t->members) {
        uint64_t role = tracker_setting(t, node, "role");
        gateways |= (role ? role == LIMITER__ROLE__GATEWAY : node > 1) ? node_bit(node) : 0;
    }
    return gateways;
}

static void describe_requests(struct tracker *t, const struct burst *b, uint32_t n)
{
    struct incident *x = incident_get(t, b->incident);
    if (!x)
        return;
    struct phrase sent = phrase_count(n, "request", "requests");
    if (n > 1 && b->volley.gap_ns < STEADY_GAP_NS)
        sent = phrase_of("a burst of %s", sent.text);
    else if (n > 1 && b->part != BOTH_HALVES && t->nodes[SOURCE].paused.to_ns < x->root.ns)
        sent = phrase_of("%s, one every %s", sent.text, DURATION(b->volley.gap_ns));
    step_say(step_find_for_update(x, "root"), "n%u sent %s%s.", SOURCE, sent.text,
             !b->volley.boundary_ns   ? ""
             : b->part == BOTH_HALVES ? " across a window boundary"
             : b->part == FIRST_HALF  ? ", starting before a window boundary"
                                      : ", starting after a window boundary");
    if (x->outlook.state == STATE(UNFOLDING) || x->outlook.state == STATE(ENDED))
        incident_result(x, x->outlook.state, "n%u sent %s", SOURCE, sent.text);
}

static void on_burst(struct tracker *t, const void *trace)
{
    const Limiter__Volley *m = trace;
    struct story *story = t->state;
    if (t->now.node != SOURCE || !find_gateways(t))
        return;
    for (struct burst *b = story->bursts; b < story->bursts + BURSTS_MAX; b++)
        if (b->part == FIRST_HALF && b->volley.boundary_ns == m->boundary_ns &&
            t->now.ns >= m->boundary_ns && b->sent == b->volley.requests &&
            m->requests - b->sent <= 1) {
            b->part = BOTH_HALVES;
            b->volley.requests += m->requests;
            b->input = tracker_input(t);
            b->began = t->now.ordinal;
            b->next_ns = t->now.ns;
            return;
        }
    /* Only the command "burst" takes effect at once. The others wait for a window boundary. */
    struct incident *x = m->boundary_ns ? incident_get(t, t->nodes[SOURCE].last_command)
                                        : current_request_incident(t);
    if (!x || x->has_result || (strcasecmp(x->order.text, "burst") == 0) != !m->boundary_ns)
        x = request_open_incident(t, "Burst");
    struct burst *b = &story->bursts[story->n_bursts++ % BURSTS_MAX];
    *b = (struct burst){.incident = incident_id(x),
                        .boot = t->nodes[t->now.node].boot,
                        .input = tracker_input(t),
                        .began = t->now.ordinal,
                        .next_ns = t->now.ns,
                        .part = t->now.ns < m->boundary_ns ? FIRST_HALF : WHOLE,
                        .volley = *m};
    /* A summary recording has no send events, so assume that the numbers are consecutive. */
    for (uint32_t i = 0; i < m->requests && i < NUMBERS_TRACKED; i++)
        story->burst_of[(m->first + i) % NUMBERS_TRACKED] = b;
    if (!x)
        return;
    x->label = m->requests == 1 ? "Request" : m->gap_ns < STEADY_GAP_NS ? "Burst" : "Requests";
    x->outlives_node = true;
    x->outlook.state = STATE(UNFOLDING);
    (void)step_replace(x, "root", t->now);
    describe_requests(t, b, m->requests);
}

/* Steady traffic takes its numbers from the same sequence, so only the schedule tells which
 * requests belong to a burst. */
static void assign_to_burst(struct tracker *t, uint64_t number)
{
    struct story *story = t->state;
    uint64_t input = tracker_input(t);
    uint64_t until_ns = t->now.ns + (timeline_info(t->timeline)->simulated ? 0 : START_LAG_NS);
    struct burst *due = NULL;
    for (struct burst *b = story->bursts; b < story->bursts + BURSTS_MAX; b++)
        if (b->sent < b->volley.requests && b->boot == t->nodes[SOURCE].boot &&
            (b->next_ns <= until_ns || b->input == input) &&
            (!due || (b->began > due->began) == (b->input == input || due->input == input)))
            due = b; /* The oldest burst goes first, unless this input has just started one. */
    story->batch_size = story->batch_input == input ? story->batch_size + 1 : 0;
    story->batch_input = input;
    /* If a batch has a steady request, it comes first, so the others move up by one. */
    for (uint64_t i = 0; !due && i < story->batch_size; i++, number--)
        story->burst_of[number % NUMBERS_TRACKED] = story->burst_of[(number - 1) % NUMBERS_TRACKED];
    story->burst_of[number % NUMBERS_TRACKED] = due;
    if (!due)
        return;
    due->next_ns = due->next_ns > until_ns ? t->now.ns : due->next_ns + due->volley.gap_ns;
    describe_requests(t, due, ++due->sent);
}

/* Compares the limiters that have checked the most requests. The others have not seen them all. */
static void summarize_burst(const struct tracker *t, struct incident *x, const struct burst *b)
{
    uint32_t checked = 0, fewest = 0, most = 0;
    node_set limiters = 0, nodes = step_add_event(x, "decided", t->now)->nodes;
    FOR_NODES (node, nodes) {
        const uint32_t *n = b->counts[node];
        uint32_t accepted = n[DECISION(ADMITTED)] + n[DECISION(DELAYED)];
        uint32_t all = accepted + n[DECISION(REFUSED)];
        if (all < checked || (limiters && set_has(b->owners, node)))
            continue;
        limiters = (all > checked ? 0 : limiters) | node_bit(node);
        fewest = all > checked || accepted < fewest ? accepted : fewest;
        most = all > checked || accepted > most ? accepted : most;
        checked = all;
    }
    bool everyone = limiters == (t->members & ~node_bit(SOURCE));
    if (b->volley.requests == 1)
        incident_result(x, STATE(DONE), "The request was %s",
                        fewest ? "accepted"
                        : most ? "rejected by some of the limiters"
                               : "rejected");
    else
        incident_result(x, STATE(DONE), "%s%s accepted %s%u of %u request%s",
                        everyone ? agree(limiters, "The limiter", "The limiters")
                                 : NAMES(t, limiters),
                        fewest < most ? "" : agree(limiters, "", " each"),
                        fewest < most ? PHRASE("between %u and ", fewest) : "", most, checked,
                        checked == 1 ? "" : "s");
}

static struct phrase format_rate(const Limiter__Rule *rule)
{
    return phrase_of("%" PRIu64 " every %s", rule->count,
                     rule->period_ns == MILLISECONDS(1000) ? "second" : DURATION(rule->period_ns));
}

static void append_limit(struct incident_step *s, const Limiter__Decision *m)
{
    struct phrase rate = format_rate(m->rule);
    if (m->reason == LIMITER__REASON__NO_ROOM)
        step_append(s, "It had no room to track another key.");
    else if (m->algorithm == LIMITER__ALGORITHM__TOKEN_BUCKET)
        step_append(s, "It holds up to %" PRIu64 " %s and gains %s.", m->rule->burst,
                    m->rule->burst == 1 ? "token" : "tokens", rate.text);
    else if (m->algorithm == LIMITER__ALGORITHM__LEAKY_BUCKET)
        step_append(s, "It has room for %" PRIu64 " and drains %s.", m->rule->burst, rate.text);
    else
        step_append(s, "Its limit is %s.", rate.text);
}

static struct incident_step *describe_timeout(struct tracker *t, struct incident *x,
                                              const Limiter__Decision *m)
{
    const char *verb = m->outcome == DECISION(REFUSED) ? "rejected" : "admitted";
    struct incident_step *s = step_add_reaction(x, verb, t->now);
    s->major = true;
    step_say(s,
             "%s timed out waiting for the owner of the shared counter, and %s %s without "
             "checking the limit.",
             NAMES(t, s->nodes), verb, COUNT(s->count, "request", "requests"));
    return s;
}

static void add_to_burst(struct tracker *t, const Limiter__Decision *m)
{
    uint32_t node = t->now.node;
    const struct story *story = t->state;
    bool foreign = m->client || story->foreign_inputs[node];
    struct burst *b = foreign ? NULL : story->burst_of[m->number % NUMBERS_TRACKED];
    struct incident *x = b && m->number >= b->volley.first ? incident_get(t, b->incident) : NULL;
    if (!x || (unsigned)m->algorithm >= ALGORITHMS || (unsigned)m->outcome >= OUTCOMES)
        return;
    uint32_t *n = b->counts[node];
    if (m->reason == LIMITER__REASON__OWNER_SILENT) {
        step_append(describe_timeout(t, x, m), "A late decision by the owner is ignored.");
        if (b->volley.requests == 1 && !n[m->outcome]++)
            summarize_burst(t, x, b);
        return;
    }
    struct incident_step *s = step_add_event(x, step_key_of_node(node), t->now);
    n[m->outcome]++;
    b->owners |= m->gateway && b->volley.requests > 1 ? node_bit(node) : 0;
    s->total |= 1u << m->algorithm;    /* The algorithm can change during a burst. */
    s->major = node > 1 + ALGORITHMS;  /* These gateways show the effect of sharing a limit. */
    s->minor = node == 1 + ALGORITHMS; /* Those gateways also run its algorithm. */
    const char *name = s->total != 1u << m->algorithm      ? "limiter"
                       : m->share == LIMITER__SHARE__EXACT ? "shared counter"
                                                           : algorithms[m->algorithm];
    step_say(s, "The %s on n%u admitted %u%s and rejected %u.", name, node, n[DECISION(ADMITTED)],
             n[DECISION(DELAYED)] ? PHRASE(", queued %u", n[DECISION(DELAYED)]) : "",
             n[DECISION(REFUSED)]);
    if (n[DECISION(REFUSED)] && m->rule && !t->in_task)
        append_limit(s, m);
    ARROW(t, x, tracker_input(t), .step = step_key_of_node(node), .count_repeats = true);
    summarize_burst(t, x, b);
}

static void on_counter_owner_timeout(struct tracker *t, const Limiter__Decision *m)
{
    uint64_t asked_ns =
        tracker_ago(t, MILLISECONDS(tracker_setting(t, t->now.node, "ask_timeout_ms")));
    struct causes causes = causes_of_wait(
        t, WAIT(t->now.node, node_bit(m->owner), asked_ns, .timeout = "ask_timeout_ms"));
    outcome_report(t, &outcome_no_answer, m->owner, causes);
    struct incident *x = causes_newest(t, causes);
    x = incident_later(x, cause_of_setting(t, t->now.node, x ? "fail_open" : "ask_timeout_ms"));
    ((struct story *)t->state)->unanswered_ns = asked_ns;
    if (x && describe_timeout(t, x, m)->count == 1 && x->kind == KIND(FAULT))
        incident_result(x, STATE(DEGRADED), "n%u timed out waiting for the shared counter",
                        t->now.node);
}

/* Requests that waited for a repair arrive together, so the limiter treats them as a burst. */
static bool waited_for_repair(struct tracker *t, const struct incident *x)
{
    struct entry receive;
    return x->kind == KIND(REPAIR) && timeline_get(t->timeline, tracker_input(t), &receive) &&
           receive.head.body == BODY(RECEIVE) && receive.cause < x->root.ordinal &&
           find_reconnecting_repair(t, t->now.node, node_bit(receive.head.peer), x->root.ns) == x;
}

static const struct outcome_type over_limit = {
    SEVERITY_OF(FAILED), "{nodes} {rejects|reject} the requests that exceed the limit",
    .past = "{nodes} rejected the requests that exceeded the limit", .lasts_ms = EVIDENCE_MS};

/* The tracker keeps the bits of a fractional setting, which sort like the positive numbers do. */
union fraction {
    double value;
    uint64_t bits;
};

/* Rejecting a burst is routine, but a change that puts the steady load over the limit is a cause.
 */
static void report_overload(struct tracker *t, const Limiter__Decision *m)
{
    uint32_t node = t->now.node;
    double window_s = (double)tracker_setting(t, node, "window_ms") / 1000;
    double limit = (double)tracker_setting(t, node, "limit");
    union fraction load = {.bits = tracker_setting(t, SOURCE, "load")};
    double offered = load.value * window_s;
    if (m->outcome != DECISION(REFUSED) || m->client || !(offered > limit && offered < UINT32_MAX))
        return;
    union fraction allowed = {.value = limit / window_s};
    struct causes causes = causes_of_setting(t, SOURCE, "load", 0, allowed.bits);
    causes_merge(&causes, causes_of_setting(t, node, "limit", (uint64_t)ceil(offered), UINT64_MAX));
    causes_merge(&causes,
                 causes_of_setting(t, node, "window_ms", 1, (uint64_t)(1000 * limit / load.value)));
    if (causes.n)
        outcome_report(t, &over_limit, 0, causes);
}

static void on_decision(struct tracker *t, const void *trace)
{
    const Limiter__Decision *m = trace;
    add_to_burst(t, m);
    if (m->reason == LIMITER__REASON__OWNER_SILENT) {
        on_counter_owner_timeout(t, m);
        return;
    }
    outcome_close(t, &outcome_no_answer, node_bit(t->now.node), m->owner);
    report_overload(t, m);
    ((struct story *)t->state)->queued[t->now.node] += m->outcome == DECISION(DELAYED);
    struct incident *x = incident_get(t, t->latest);
    bool changed =
        x && x->verb == VERB(SET) && x->nodes & (node_bit(t->now.node) | node_bit(SOURCE));
    if (!changed && !(x && waited_for_repair(t, x)))
        return;
    if (cause_of_setting(t, t->now.node, "algorithm") == x &&
        tracker_setting(t, t->now.node, "algorithm") != (uint64_t)m->algorithm)
        incident_result(x, STATE(DONE),
                        "The algorithm setting affects only unshared limits with role=gateway");
    struct incident_step *s = step_add_event(x, "decisions", t->now);
    s->total += m->outcome == DECISION(REFUSED);
    step_say(s, "%s checked %s%s %s, and rejected %s.", NAMES(t, s->nodes),
             agree(s->nodes, "", "a total of "), COUNT(s->count, "request", "requests"),
             changed ? "after the change" : "that had been sent before the repair",
             s->total ? PHRASE("%" PRIu64, s->total) : "none");
    /* The step's `index` and `term` hold the limit, for as long as all decisions agree on it. */
    bool same =
        m->rule && (s->count == 1 || (s->index == m->rule->count && s->term == m->rule->period_ns));
    s->index = same ? m->rule->count : 0;
    s->term = same ? m->rule->period_ns : 0;
    if (same && s->total && !t->in_task)
        step_append(s, "The limit is %s.", format_rate(m->rule).text);
}

static void on_release(struct tracker *t, const void *trace)
{
    uint32_t *queued = &((struct story *)t->state)->queued[t->now.node];
    (void)trace;
    *queued -= *queued > 0;
}

static void describe_lost_requests(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    uint32_t *queued = story->queued;
    /* A new setting can make a gateway ignore the requests that are on their way to it. */
    for (size_t i = 0; x->verb == VERB(SET) && x->nodes != node_bit(SOURCE) && i < BURSTS_MAX;
         i++) {
        struct incident *burst = incident_get(t, story->bursts[i].incident);
        if (burst && burst->outlook.state == STATE(UNFOLDING))
            incident_result(burst, STATE(ENDED), "%s", CLAUSE("%s", burst->outlook.headline));
    }
    FOR_NODES (node, x->nodes & (x->verb == VERB(RESTART) ? t->all : t->down | ~t->all)) {
        if (queued[node])
            step_append(x->steps, "n%u lost %s.", node,
                        COUNT(queued[node], "queued request", "queued requests"));
        queued[node] = 0;
    }
}

static uint64_t request_number(const struct entry *e)
{
    if (e->node != SOURCE || e->head.body != BODY(SEND) ||
        e->head.kind != LIMITER__MESSAGE__KIND_REQUEST)
        return 0;
    struct bytes message = wire_bytes(e->head.payload, SEND_BODY);
    return wire_number(wire_bytes(message, LIMITER__MESSAGE__KIND_REQUEST), NUMBER_FIELD);
}

static void on_drop(struct tracker *t, const struct entry *drop, const struct entry *send)
{
    uint64_t number = request_number(send);
    const struct burst *b = ((struct story *)t->state)->burst_of[number % NUMBERS_TRACKED];
    struct incident *x = number && b ? incident_get(t, b->incident) : NULL;
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "dropped", t->now);
    const char *lost = b->volley.requests == 1 ? "the request" : "some requests";
    s->about |= node_bit(wire_number(drop->head.payload, DROP_TO));
    step_say(s, "n%u could not deliver %s to %s, and it does not retry.", send->node, lost,
             ANY_OF(t, s->about));
    if (!step_find(x, "decided") && !(send_recipients(send) & ~s->about))
        incident_result(x, STATE(FAILED), "%s never received %s", NAMES(t, s->about), lost);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    struct entry send;
    uint64_t number = request_number(e);
    if (e->head.body == BODY(SEND))
        story->foreign_sends[e->ordinal % NUMBERS_TRACKED] =
            e->node != SOURCE && (!t->nodes[e->node].input_from || story->foreign_inputs[e->node]);
    else if (e->head.body == BODY(RECEIVE))
        story->foreign_inputs[e->node] = story->foreign_sends[e->cause % NUMBERS_TRACKED];
    if (number) {
        story->evidence_since_ns = tracker_ago(t, MILLISECONDS(EVIDENCE_MS));
        assign_to_burst(t, number);
    }
    if (e->head.body == BODY(DROP) && timeline_get(t->timeline, e->cause, &send))
        on_drop(t, e, &send);
    if (t->latest && e->head.body == BODY(RECEIVE) &&
        e->head.kind == LIMITER__MESSAGE__KIND_ANSWER && timeline_get(t->timeline, e->cause, &send))
        evidence_record(t, OP(REQUEST), send.node, send.head.mono_ns, true);
}

static struct causes find_blockers(const struct tracker *t, node_set gateways)
{
    uint32_t source = set_next(t->members & ~find_gateways(t), 0);
    return causes_of_each_wait(t, WAIT(source, gateways, t->now.ns, .endless = true));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set gateways = find_gateways(t);
    uint32_t source = set_next(t->members & ~gateways, 0);
    /* A gateway that was added after the generator started gets no requests. */
    node_set used = gateways & t->nodes[source].members;
    node_set reached = used & tracker_reachable(t, source), lost = used & ~reached;
    outlook_say(o, state_when_working(x), "%s", source ? "" : "No node generates traffic.");
    if (!source)
        return;
    CLAIM(t, x, o, OP(REQUEST), VERDICT(BLOCKED), lost,
          set_has(tracker_running(t), source)
              ? agree(lost, "it is unreachable", "they are unreachable")
              : PHRASE("n%u is not running", source),
          .verb = "be answered", .scope = PHRASE("to %s", NAMES(t, lost)));
    CLAIM(
        t, x, o, OP(REQUEST), VERDICT(WORKS), reached,
        CLAUSE("n%u can reach %s", source,
               reached != gateways || set_size(reached) == 1 ? NAMES(t, reached) : "every gateway"),
        .noun = "round trip", .scope = PHRASE("to %s", NAMES(t, reached)),
        .since_ns = story->evidence_since_ns);
    node_set counting = 0, apart = 0;
    FOR_NODES (node, reached)
        if (tracker_setting(t, node, "share") == LIMITER__SHARE__LOCAL &&
            node - tracker_setting(t, node, "shared_from") < tracker_setting(t, node, "sharers"))
            counting |= node_bit(node);
    FOR_NODES (node, counting)
        apart |= counting & t->nodes[node].cut_to & ~node_bit(node);
    if (apart)
        outlook_append(
            o, "Some counts cannot reach %s, so the gateways can exceed their shared limit.",
            ANY_OF(t, apart));
    bool timeouts = latest_action_if_before(t, story->unanswered_ns) && outlook_works(o);
    if (timeouts)
        outlook_append(o, "Some requests timed out waiting for the shared counter.");
    o->state = timeouts || (apart && outlook_works(o)) ? STATE(DEGRADED) : o->state;
}

static const struct trace_handler traces[] = {
    {&limiter__volley__descriptor, on_burst, NULL},
    {&limiter__decision__descriptor, on_decision, NULL},
    {&limiter__release__descriptor, on_release, NULL},
    {0},
};

/* The only harm that the checker excuses is a count that a restart has reset. */
static struct causes find_causes_of_harm(const struct tracker *t, const struct excused_harm *harm)
{
    (void)harm;
    return causes_of_action(incident_get(t, t->nodes[t->now.node].down.fault));
}

const struct narrator limiter_narrator = {
    .causes_of_harm = find_causes_of_harm,
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings =
        (const char *const[]){"algorithm", "limit", "window_ms", "burst", "queue", "meter",
                              "fail_open", "shape", "load", "volley", "every_ms", "gap_ms", NULL},
    .event = on_event,
    .opened = describe_lost_requests,
    .added_node = "An added gateway gets no requests from a generator that is already running.",
    .outlook = describe_status,
    .blockers = find_blockers,
    .crash_ends_requests = true,
    .own_arrows = true,
    .roles_are_names = true,
};
