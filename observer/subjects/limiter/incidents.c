/* Explains to the user how each rate limiting algorithm handled a burst of requests. */
#include "subjects/limiter/limiter.h"

#include "base/wire.h"
#include "incidents/narrator.h"
#include "limiter.pb-c.h"

enum { ALGORITHMS = 5, OUTCOMES = 3, BURSTS_MAX = 4 };
/* The traffic generator reports no timeouts, so an answer is evidence only if it came no earlier
 * than this before the latest request. */
enum { EVIDENCE_MS = 4000 };
enum { DROP_TO = 3 };        /* A field number in event.proto. */
enum { STEADY_GAP_MS = 50 }; /* Requests that are this far apart are not called a burst. */
/* A burst's start time can be this late on real processes, so its requests can seem early. */
enum { START_LAG_MS = 10 };
enum { NUMBERS_TRACKED = 16384 };

static const char *const algorithms[ALGORITHMS] = {"token bucket", "leaky bucket", "fixed window",
                                                   "sliding log", "sliding window counter"};

struct burst {
    uint32_t incident, size, source, boot;
    uint32_t sent;
    uint64_t first, last, start_ns, gap_ns; /* `first` and `last` are request numbers. */
    uint32_t counts[ALGORITHMS][OUTCOMES];
};

struct story {
    struct burst bursts[BURSTS_MAX];
    size_t n_bursts;
    /* For each recent request number, the index of its burst, or BURSTS_MAX for steady traffic. */
    uint8_t burst_of[NUMBERS_TRACKED];
    /* The incident ID of the user's latest command. A burst that starts later is added to this
     * incident. */
    uint32_t command;
    uint64_t evidence_since_ns;
    uint64_t unanswered_ns; /* When a gateway last asked the owner of a counter in vain. */
};

static void on_burst(struct tracker *t, const void *trace)
{
    const Limiter__Volley *m = trace;
    struct story *story = t->state;
    struct incident *x = incident_get(t, story->command);
    x = x && !x->has_result ? x : request_open_incident(t, "Burst");
    story->bursts[story->n_bursts++ % BURSTS_MAX] =
        (struct burst){.source = t->now.node,
                       .boot = t->nodes[t->now.node].boot,
                       .incident = incident_id(x),
                       .size = m->requests,
                       .first = m->first,
                       .start_ns = t->now.ns,
                       .gap_ns = m->gap_ns};
    if (!x)
        return;
    bool single = m->requests == 1, steady = m->gap_ns >= MILLISECONDS(STEADY_GAP_MS);
    struct phrase count = phrase_count(m->requests, "request", "requests");
    struct phrase sent = single   ? count
                         : steady ? phrase_of("%s, one every %s", count.text, DURATION(m->gap_ns))
                                  : phrase_of("a burst of %s", count.text);
    x->label = single ? "Request" : steady ? "Requests" : "Burst";
    x->outlives_node = single || !steady;
    step_say(step_replace(x, "root", t->now), "n%u sent %s%s.", t->now.node, sent.text,
             m->boundary_ns ? ", near a window boundary" : "");
    incident_result(x, STATE(UNFOLDING), "n%u sent %s", t->now.node, sent.text);
}

/* Steady traffic takes its numbers from the same sequence, so only the schedule tells which
 * requests belong to a burst. Of two requests that are due together, the steady one goes first. */
static void assign_to_burst(struct tracker *t, const struct entry *send)
{
    struct story *story = t->state;
    const Limiter__Message *m = tracker_unpack_message(t, &limiter__message__descriptor, send);
    if (!m || m->kind_case != LIMITER__MESSAGE__KIND_REQUEST)
        return;
    uint64_t number = m->request->number;
    struct burst *due = NULL, *early = NULL;
    for (struct burst *b = story->bursts; b < story->bursts + BURSTS_MAX; b++) {
        uint64_t next_ns = b->start_ns + b->sent * b->gap_ns;
        if (b->source != send->node || b->boot != send->boot)
            continue;
        if (b->sent < b->size && t->now.ns + MILLISECONDS(START_LAG_MS) >= next_ns)
            due = !due || number == b->first ? b : due;
        else if (b->sent > 1 && b->gap_ns > MILLISECONDS(START_LAG_MS) &&
                 t->now.ns + b->gap_ns <= next_ns)
            early = b;
    }
    if (due)
        due->sent++;
    else if ((due = early))
        story->burst_of[early->last % NUMBERS_TRACKED] = BURSTS_MAX;
    if (due)
        due->last = number;
    story->burst_of[number % NUMBERS_TRACKED] = due ? (uint8_t)(due - story->bursts) : BURSTS_MAX;
}

static struct burst *find_burst(const struct tracker *t, uint64_t number)
{
    struct story *story = t->state;
    for (struct burst *b = story->bursts; b < story->bursts + BURSTS_MAX; b++) {
        /* A summary recording has no send events, so assume that the numbers are consecutive. */
        bool belongs = b->sent ? number >= b->first && number <= b->last &&
                                     story->burst_of[number % NUMBERS_TRACKED] == b - story->bursts
                               : number - b->first < b->size;
        if (belongs && b->boot == t->nodes[b->source].boot)
            return b;
    }
    return NULL;
}

static void summarize_burst(const struct tracker *t, struct incident *x, const struct burst *b)
{
    uint32_t fewest = UINT32_MAX, most = 0;
    for (size_t i = 0; i < ALGORITHMS; i++) {
        uint32_t accepted =
            b->counts[i][LIMITER__OUTCOME__ADMITTED] + b->counts[i][LIMITER__OUTCOME__DELAYED];
        if (!step_find(x, algorithms[i]))
            continue;
        fewest = accepted < fewest ? accepted : fewest;
        most = accepted > most ? accepted : most;
    }
    if (fewest > most)
        return;
    if (b->size == 1 && fewest == most)
        incident_result(x, STATE(DONE), "The request was %s", most ? "accepted" : "rejected");
    else
        incident_result(x, STATE(DONE), "The %s accepted %s%u of %u requests",
                        set_size(t->members) > 2 ? "limiters" : "limiter",
                        fewest < most ? PHRASE("%u to ", fewest) : "", most, b->size);
}

static void on_counter_owner_timeout(struct tracker *t, const Limiter__Decision *m)
{
    struct incident *x = cause_of_no_reply(t, t->now.node, node_bit(m->owner), t->now.ns);
    const char *verb = m->outcome == LIMITER__OUTCOME__REFUSED ? "rejected" : "admitted";
    struct incident *change = cause_of_setting(t, t->now.node, x ? "fail_open" : "ask_timeout_ms");
    x = incident_id(change) > incident_id(x) ? change : x;
    ((struct story *)t->state)->unanswered_ns =
        tracker_ago(t, MILLISECONDS(tracker_setting(t, t->now.node, "ask_timeout_ms")));
    struct incident_step *s = x ? step_add_reaction(x, verb, t->now) : NULL;
    if (s)
        step_say(s,
                 "%s got no answer from the owner of the shared counter, and %s %s without "
                 "checking the limit.",
                 NAMES(t, s->nodes), verb, COUNT(s->count, "request", "requests"));
}

static void append_limit(struct incident_step *s, const Limiter__Decision *m)
{
    struct phrase rate =
        phrase_of("%" PRIu64 " every %s", m->rule->count, DURATION(m->rule->period_ns));
    if (m->algorithm == LIMITER__ALGORITHM__TOKEN_BUCKET)
        step_append(s, "It holds up to %" PRIu64 " %s and gains %s.", m->rule->burst,
                    m->rule->burst == 1 ? "token" : "tokens", rate.text);
    else if (m->algorithm == LIMITER__ALGORITHM__LEAKY_BUCKET)
        step_append(s, "It has room for %" PRIu64 " and drains %s.", m->rule->burst, rate.text);
    else
        step_append(s, "Its limit is %s.", rate.text);
}

static void add_to_burst(struct tracker *t, struct burst *b, const Limiter__Decision *m)
{
    struct incident *x = incident_get(t, b->incident);
    const char *name = algorithms[m->algorithm];
    const struct incident_step *known = x ? step_find(x, name) : NULL;
    if (x && x->outlook.state == STATE(UNFOLDING)) {
        x->outlook.state = STATE(DONE);
        x->changed = true;
    }
    if (!x || m->share != LIMITER__SHARE__ALONE || (known && !set_has(known->nodes, t->now.node)))
        return;
    uint32_t *counts = b->counts[m->algorithm];
    counts[m->outcome]++;
    struct incident_step *s = step_add_event(x, name, t->now);
    if (b->size == 1)
        step_say(s, "n%u checked its %s and %s the request.", t->now.node, name,
                 m->outcome == LIMITER__OUTCOME__REFUSED   ? "rejected"
                 : m->outcome == LIMITER__OUTCOME__DELAYED ? "queued"
                                                           : "accepted");
    else
        step_say(s, "The %s on n%u admitted %u%s and rejected %u.", name, t->now.node,
                 counts[LIMITER__OUTCOME__ADMITTED],
                 counts[LIMITER__OUTCOME__DELAYED]
                     ? PHRASE(", queued %u", counts[LIMITER__OUTCOME__DELAYED])
                     : "",
                 counts[LIMITER__OUTCOME__REFUSED]);
    if (counts[LIMITER__OUTCOME__REFUSED] && m->rule && !t->in_task)
        append_limit(s, m);
    ARROW(t, x, tracker_input(t), .step = name, .count_repeats = true);
    summarize_burst(t, x, b);
}

/* Requests that waited for a repair arrive together, so the limiter treats them as a burst. */
static void note_backlog(struct tracker *t, struct incident *x, const Limiter__Decision *m)
{
    struct entry receive, send;
    if (!x || x->kind != KIND(REPAIR) || !timeline_get(t->timeline, tracker_input(t), &receive) ||
        receive.head.body != BODY(RECEIVE) || !timeline_get(t->timeline, receive.cause, &send) ||
        send.head.mono_ns >= x->root.ns ||
        !cause_of_silence(t, send.node, t->now.node, send.head.mono_ns))
        return;
    struct incident_step *s = step_add_event(x, "backlog", t->now);
    s->total += m->outcome == LIMITER__OUTCOME__REFUSED;
    step_say(s, "%s checked %s that had been waiting, and rejected %s.", NAMES(t, s->nodes),
             COUNT(s->count, "request", "requests"),
             s->total ? PHRASE("%" PRIu64, s->total) : "none");
}

static void on_decision(struct tracker *t, const void *trace)
{
    const Limiter__Decision *m = trace;
    bool checked = m->reason != LIMITER__REASON__OWNER_SILENT;

    if (!checked)
        on_counter_owner_timeout(t, m);
    if (m->client || (unsigned)m->algorithm >= ALGORITHMS || (unsigned)m->outcome >= OUTCOMES)
        return;
    struct burst *burst = find_burst(t, m->number);
    if (burst)
        add_to_burst(t, burst, m);
    struct incident *x = incident_get(t, t->latest);
    note_backlog(t, x, m);
    if (!checked || !x || x->verb != VERB(SET) ||
        !(x->nodes & (node_bit(t->now.node) | node_bit(t->nodes[t->now.node].input_from))))
        return;
    if (cause_of_setting(t, t->now.node, "algorithm") == x &&
        tracker_setting(t, t->now.node, "algorithm") != (uint64_t)m->algorithm)
        incident_result(x, STATE(DONE),
                        "The algorithm setting affects only unshared limits with role=gateway");
    struct incident_step *s = step_add_event(x, "decisions", t->now);
    s->total += m->outcome == LIMITER__OUTCOME__REFUSED;
    step_say(s, "After the change, %s checked %s and rejected %s.", NAMES(t, s->nodes),
             COUNT(s->count, "request", "requests"),
             s->total ? COUNT(s->total, "of them", "of them") : "none");
}

static void on_drop(struct tracker *t, const struct entry *drop)
{
    struct entry send;
    if (!timeline_get(t->timeline, drop->cause, &send) || send.head.body != BODY(SEND))
        return;
    const Limiter__Message *m = tracker_unpack_message(t, &limiter__message__descriptor, &send);
    if (!m || m->kind_case != LIMITER__MESSAGE__KIND_REQUEST)
        return;
    const struct burst *b = find_burst(t, m->request->number);
    struct incident *x = b && b->boot == send.boot ? incident_get(t, b->incident) : NULL;
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "dropped", t->now);
    s->about |= node_bit(wire_number(drop->head.payload, DROP_TO));
    struct phrase lost = b->size == 1             ? phrase_of("the request")
                         : set_size(s->about) > 1 ? phrase_of("some requests")
                                                  : phrase_count(s->count, "request", "requests");
    step_say(s, "n%u could not deliver %s to %s, and it does not retry.", send.node, lost.text,
             NAMES(t, s->about));
    if (!(send_recipients(&send) & ~s->about))
        incident_result(x, STATE(FAILED), "%s never received %s", NAMES(t, s->about), lost.text);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct entry answer;
    if (e->head.body == BODY(DROP))
        on_drop(t, e);
    if (e->head.body == BODY(SEND) && e->head.kind == LIMITER__MESSAGE__KIND_REQUEST) {
        ((struct story *)t->state)->evidence_since_ns = tracker_ago(t, MILLISECONDS(EVIDENCE_MS));
        assign_to_burst(t, e);
    }
    if (t->latest && e->head.body == BODY(RECEIVE) &&
        e->head.kind == LIMITER__MESSAGE__KIND_ANSWER &&
        timeline_get(t->timeline, e->cause, &answer))
        evidence_record(t, OP(REQUEST), answer.node, answer.head.mono_ns, true);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    if (x->verb == VERB(DO))
        story->command = x->id;
    for (struct burst *b = story->bursts; b < story->bursts + BURSTS_MAX; b++) {
        struct incident *burst = incident_get(t, b->incident);
        if (!burst || !b->sent || b->sent == b->size || !set_has(t->down, b->source))
            continue;
        b->size = b->sent;
        step_say(burst->steps, "n%u sent only %s of the burst before it went down.", b->source,
                 COUNT(b->sent, "request", "requests"));
        summarize_burst(t, burst, b);
    }
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t source = set_next(t->members, 0);
    node_set gateways = t->members & ~node_bit(source);
    node_set reached = gateways & tracker_reachable(t, source);
    o->state = state_when_working(x);
    CLAIM(t, x, o, OP(REQUEST), VERDICT(BLOCKED), gateways & ~reached,
          set_has(tracker_running(t), source)
              ? agree(gateways & ~reached, "it is unreachable", "they are unreachable")
              : PHRASE("%s is not running", NAME(t, source)),
          .verb = "be answered", .tolerable = reached != 0,
          .scope = PHRASE("to %s", NAMES(t, gateways & ~reached)));
    CLAIM(
        t, x, o, OP(REQUEST), VERDICT(WORKS), reached,
        CLAUSE("%s can reach %s", NAME(t, source),
               reached == gateways && set_size(reached) > 1 ? "every gateway" : NAMES(t, reached)),
        .noun = "round trip", .scope = PHRASE("to %s", NAMES(t, reached)),
        .since_ns = story->evidence_since_ns);
    if (latest_action_if_before(t, story->unanswered_ns) && outlook_works(o)) {
        outlook_append(o, "Some requests were decided without the owner of the shared counter.");
        o->state = STATE(DEGRADED);
    }
}

static const struct trace_handler traces[] = {
    {&limiter__volley__descriptor, on_burst, NULL},
    {&limiter__decision__descriptor, on_decision, NULL},
    {0},
};

const struct narrator limiter_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings =
        (const char *const[]){"algorithm", "limit", "window_ms", "burst", "queue", "meter",
                              "fail_open", "shape", "load", "volley", "every_ms", "gap_ms", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
    .own_arrows = true,
    .roles_are_names = true,
};
