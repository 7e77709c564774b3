/* Creates incidents for client requests and protocol commands. Under load, most requests are only
 * counted. */
#include "incidents/internal.h"

#include "cluster/cluster.h"
#include "codec/resp.h"
#include "history.pb-c.h"
#include "registry/wording.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* Protobuf field numbers. */
enum { HISTORY_CLIENT = 1, HISTORY_REQUEST = 2, HISTORY_OUTCOME = 3, INVOKE_OPS = 3, OP_NAME = 1 };
enum { REFUSED_WHY = 1, REPLY_BODY = 4, SEND_ASK = 5, QUESTION_BODY = 5 };
enum { REQUEST_CLIENT = 1, REQUEST_NUMBER = 2, REQUEST_BODY = 4 };
enum { PROBED_SLOTS = 4, ELEMENTS_SHOWN = 6, SET_WORDS_MAX = 8 };
enum { LISTED_EVERY_MS = 200, LISTED_BURST = 10, COMMAND_STEPS_MAX = 4 };

/* Limits the rate of request incidents with a leaky bucket. Skipped requests fill the bucket too,
 * so no request is listed under sustained load. */
static bool rate_limit_allows_incident(struct tracker *t)
{
    const uint64_t cost = MILLISECONDS(LISTED_EVERY_MS), full = t->now.ns + LISTED_BURST * cost;
    uint64_t level = (t->listing_debt_ns > t->now.ns ? t->listing_debt_ns : t->now.ns) + cost;
    t->listing_debt_ns = level < full + cost ? level : full + cost;
    return level <= full;
}

static struct incident *reuse_or_open_request_incident(struct tracker *t, const char *label,
                                                       bool by_user)
{
    struct incident *x = current_request_incident(t);
    /* Reuse the incident of the command that sent this request. */
    if (x && x->asks && !x->has_result) {
        x->label = label;
        x->has_result = true;
        x->outlook.state = STATE(UNFOLDING);
        return x;
    }
    if (!rate_limit_allows_incident(t) && !by_user)
        return NULL;
    /* The new incident replaces the one that showed the request waiting for a paused node. */
    bool queued = x && x->verb == VERB(ASK);
    uint64_t queued_ns = queued ? incident_age(t, x) : 0;
    if (queued)
        x->hidden = x->background = true;
    x = incident_open(t, KIND(REQUEST), label);
    x->queued_ns = queued_ns;
    x->background = !by_user;
    return x;
}

struct incident *request_open_incident(struct tracker *t, const char *label)
{
    bool by_user =
        set_has(t->asked_by_user, t->now.node) && t->nodes[t->now.node].client >= CLIENT_YOURS;
    if (by_user)
        t->asked_by_user &= ~node_bit(t->now.node);
    struct incident *x = reuse_or_open_request_incident(t, label, by_user);
    t->nodes[t->now.node].serving = incident_id(x);
    return x;
}

void request_describe_start(struct tracker *t, struct incident *x, const char *text, bool reads)
{
    const char *node = timeline_lane(t->timeline, t->now.node);
    uint32_t client = t->nodes[t->now.node].input_from;
    x->nodes = node_bit(t->now.node); /* The command may have gone to a client. */
    x->reads = reads;
    x->operations = reads ? OP(READ) : OP(WRITE);
    x->label = reads ? "Read" : "Write";
    x->request = phrase_of("%c%s", toupper((unsigned char)*text), *text ? text + 1 : "");
    incident_result(x, STATE(UNFOLDING), "%s has not answered %s yet", node, text);
    step_say(x->n_steps ? x->steps : step_add_event(x, "root", t->now), "%s sent %s to %s.",
             client && !set_has(t->members, client)      ? timeline_lane(t->timeline, client)
             : x->background || (x->verb && !x->by_user) ? "A client"
                                                         : "You",
             text, node);
    if (x->queued_ns)
        step_append(x->steps,
                    "The request waited %s for %s to resume, and the times here start then.",
                    DURATION(x->queued_ns), node);
    if (client && !set_has(t->members, client))
        ARROW(t, x, tracker_input(t), .step = "root", .label = text);
    else
        arrow_add_client(t, x, false, text);
}

void request_draw_reply(struct tracker *t, struct incident *x, const char *answer)
{
    x->outlook.waiting[0] = 0;
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("answered in %s", DURATION(incident_age(t, x))));
    if (x->n_arrows && x->arrows[0].sent.node == INCIDENT_CLIENT_LANE)
        arrow_add_client(t, x, true, answer);
}

void request_record(struct tracker *t, struct incident *x, unsigned operations, uint32_t node,
                    uint64_t started_ns, Orrery__IncidentRequest__Outcome outcome)
{
    bool succeeded = outcome == OUTCOME(SUCCEEDED);
    t->requests.succeeded += succeeded;
    t->requests.failed += !succeeded;
    t->unlisted.succeeded += !x && succeeded;
    t->unlisted.failed += !x && !succeeded;
    evidence_record(t, operations, node, started_ns, succeeded);
    if (!x)
        return;
    x->operations = x->operations ? x->operations : operations;
    x->outcome = outcome;
    x->changed = true;
}

void request_explain(struct incident *x, const char *reason)
{
    if (!x || !reason)
        return;
    x->reason = clause_of("%s", reason);
    x->quotes_error = false;
}

static void set_failure_headline(struct tracker *t, struct incident *x)
{
    const char *request = *x->request.text ? x->request.text : "The request";
    if (x->outcome != OUTCOME(FAILED) && x->effect)
        incident_result(x, STATE(FAILED), "%s %s", request,
                        x->effect == EFFECT(APPLIED) ? "took effect, but the client was not told"
                                                     : "never took effect");
    else
        incident_result(x, STATE(FAILED), "%s %s after %s", request,
                        x->outcome == OUTCOME(FAILED) ? "failed" : "had no known outcome",
                        DURATION(incident_age(t, x)));
}

void request_fail(struct tracker *t, struct incident *x, Orrery__IncidentRequest__Outcome outcome,
                  const char *reason)
{
    if (!x)
        return;
    if (!step_find(x, "reply"))
        request_draw_reply(t, x, "error");
    request_explain(x, reason);
    x->outcome = x->reads ? OUTCOME(FAILED) : outcome;
    struct incident_step *s = step_add_event(x, "reply", t->now);
    s->major = true;
    if (x->quotes_error)
        step_say(s, "%s answered with the error \"%s\".", NAMES(t, s->nodes), x->reason.text);
    else if (*x->reason.text)
        step_say(s, "%s answered with an error, because %s.", NAMES(t, s->nodes), x->reason.text);
    else /* The reply need not be an error, as when the condition of SET NX does not hold. */
        step_say(s, "The request did not succeed on %s.", NAMES(t, s->nodes));
    if (x->outcome == OUTCOME(UNKNOWN))
        step_append(s, "The client cannot tell whether the write took effect.");
    set_failure_headline(t, x);
}

struct incident_step *request_resolve(struct tracker *t, struct incident *x, bool took_effect)
{
    struct incident_step *s = step_replace(x, "resolved", t->now);
    s->major = true;
    x->effect = took_effect ? EFFECT(APPLIED) : EFFECT(NOT_APPLIED);
    if (x->outcome == OUTCOME(UNKNOWN))
        set_failure_headline(t, x);
    return s;
}

void request_report_rejection(struct tracker *t, node_set peers, uint64_t waited_ns,
                              const char *because)
{
    uint32_t node = t->now.node;
    struct incident *x =
        cause_of_no_reply(t, node, peers & ~node_bit(node), tracker_ago(t, waited_ns));
    x = x ? x : cause_of_setting(t, node, "timeout_ms");
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "rejected", t->now);
    step_say(s, "%s rejected %s, because %s.", NAMES(t, s->nodes),
             COUNT(s->count, "request", "requests"), because);
    if (s->count > 1)
        return;
    band_set(x, node, BAND(WAITING), tracker_ago(t, waited_ns), t->now.ns, "waiting for a reply");
    incident_result(x, STATE(DETECTED), "%s rejected a request %s after the %s", NAME(t, node),
                    DURATION(incident_age(t, x)), x->kind == KIND(CHANGE) ? "change" : "fault");
}

struct incident *latest_action_if_before(const struct tracker *t, uint64_t ns)
{
    struct incident *x = incident_get(t, t->latest);
    return x && x->root.ns < ns ? x : NULL;
}

struct incident *current_request_incident(const struct tracker *t)
{
    return incident_get(t, t->nodes[t->now.node].serving);
}

size_t request_parse(struct tracker *t, const struct entry *e, struct bytes *words, uint32_t max)
{
    if (e->head.body == BODY(REQUEST)) {
        int n = resp_parse(wire_bytes(e->head.payload, REQUEST_BODY), words, max);
        return n > 0 ? (size_t)n : 0;
    }
    const Orrery__Order *m = e->head.body == BODY(ORDER)
                                 ? tracker_unpack(t, &orrery__order__descriptor, e->head.payload)
                                 : NULL;
    size_t n = 0;
    for (; m && strcmp(m->verb, "ask") == 0 && n < m->n_words && n < max; n++)
        words[n] = bytes_str(m->words[n]);
    return n;
}

/* The history omits the options of SET, such as NX, so they are taken from the request itself. */
static struct phrase append_set_options(struct tracker *t, const History__Op *op, struct phrase p)
{
    struct entry input;
    struct bytes words[SET_WORDS_MAX];
    size_t n = strcmp(op->f, "set") == 0 && timeline_get(t->timeline, tracker_input(t), &input)
                   ? request_parse(t, &input, words, SET_WORDS_MAX)
                   : 0;
    for (size_t i = 3; i < n && resp_word_is(words[0], "set") &&
                       bytes_equal(words[1], bytes_of(op->key.data, op->key.len));
         i++)
        p = phrase_of("%s %s", p.text,
                      phrase_quote_if_ambiguous(phrase_untrusted(words[i], 14).text).text);
    return p;
}

static struct phrase format_request(struct tracker *t, const History__Invoke *m)
{
    if (m->n_ops != 1)
        return phrase_of("a batch of %s", COUNT(m->n_ops, "operation", "operations"));
    const History__Op *op = m->ops[0];
    struct phrase p = phrase_untrusted(bytes_str(op->f), 12);
    for (char *c = p.text; *c; c++)
        *c = (char)toupper((unsigned char)*c);
    if (op->key.len)
        p = phrase_of("%s %s", p.text, DATA(op->key));
    if (strcmp(op->f, "incr") == 0 && op->number != 1)
        return phrase_of("INCRBY %s %" PRId64, DATA(op->key), op->number);
    return op->value.len ? append_set_options(t, op, phrase_of("%s %s", p.text, DATA(op->value)))
                         : p;
}

static void classify_request(struct tracked_request *r, struct bytes invoke)
{
    struct wire w = wire_of(invoke);
    struct wire_field field;
    r->reads = r->infallible = true;
    while (wire_step(&w, &field) > 0) {
        if (field.number != INVOKE_OPS)
            continue;
        struct bytes name = wire_bytes(field.bytes, OP_NAME);
        bool reads = bytes_equal(name, bytes_str("get")) ||
                     bytes_equal(name, bytes_str("exists")) ||
                     bytes_equal(name, bytes_str("length"));
        r->reads &= reads;
        r->infallible &= reads || bytes_equal(name, bytes_str("set"));
    }
}

/* Returns the slot of one of the current node's requests. If there is none, this returns NULL, or
 * with `create` the least valuable slot. */
static struct tracked_request *find_slot(struct tracker *t, uint64_t client, uint64_t number,
                                         bool create)
{
    struct tracked_request *spare = NULL;
    for (uint64_t i = 0; i < PROBED_SLOTS; i++) {
        struct tracked_request *r =
            &t->open_requests[(client * 37 + number * 5 + t->now.node * UINT64_C(211) + i) %
                              REQUEST_SLOTS];
        if (r->node == t->now.node && r->client == client && r->number == number)
            return r;
        if (!spare || (spare->pending && (!r->pending || r->incident < spare->incident)))
            spare = r;
    }
    if (!create)
        return NULL;
    *spare = (struct tracked_request){.node = t->now.node, .client = client, .number = number};
    return spare;
}

static struct tracked_request *find_request(struct tracker *t, struct bytes body)
{
    return find_slot(t, wire_number(body, HISTORY_CLIENT), wire_number(body, HISTORY_REQUEST),
                     false);
}

/* Counts a request once, although both its reply and its Complete event end it. */
static struct incident *close_request(struct tracker *t, struct tracked_request *r,
                                      Orrery__IncidentRequest__Outcome outcome)
{
    struct incident *x = incident_get(t, r->incident);
    if (!r->pending)
        return x;
    r->pending = false;
    if (t->nodes[r->node].pending) {
        t->nodes[r->node].pending--;
        t->pending_requests--;
    }
    bool is_evidence = r->started_ns && (r->infallible || outcome == OUTCOME(SUCCEEDED));
    request_record(t, x,
                   !is_evidence ? 0
                   : r->reads   ? OP(READ)
                                : OP(WRITE),
                   r->node, r->started_ns, outcome);
    if (x && outcome != OUTCOME(SUCCEEDED) && t->now.node && t->narrator->request_failed)
        t->narrator->request_failed(t, x);
    return x;
}

static struct tracked_request *open_request(struct tracker *t, uint64_t client, uint64_t number)
{
    struct tracked_node *n = &t->nodes[t->now.node];
    n->pending++;
    n->last_do_ask = client ? n->last_do_ask : number;
    t->pending_requests++;
    struct tracked_request *r = find_slot(t, client, number, true);
    r->incident = incident_id(request_open_incident(t, "Request"));
    r->sender = n->input_from;
    r->started_ns = t->now.ns;
    r->pending = true;
    return r;
}

struct incident *request_follow(struct tracker *t, uint64_t client, uint64_t number,
                                const char *text, unsigned operations)
{
    struct tracked_request *r =
        open_request(t, client, client ? number : t->nodes[t->now.node].last_do_ask + 1);
    r->ends_with_reply = true;
    r->reads = operations != OP(WRITE);
    r->started_ns = operations ? r->started_ns : 0; /* A PING is no evidence that reads work. */
    struct incident *x = incident_get(t, r->incident);
    if (x)
        request_describe_start(t, x, text, r->reads);
    if (x && !operations)
        x->label = "Request";
    return x;
}

void requests_on_invoke(struct tracker *t, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    struct tracked_request *r =
        open_request(t, wire_number(body, HISTORY_CLIENT), wire_number(body, HISTORY_REQUEST));
    struct incident *x = incident_get(t, r->incident);
    classify_request(r, body);
    const History__Invoke *m = x ? tracker_unpack(t, &history__invoke__descriptor, body) : NULL;
    if (!m)
        return;
    request_describe_start(t, x, format_request(t, m).text, r->reads);
    if (t->narrator->opened)
        t->narrator->opened(t, x);
}

static void describe_reply(struct tracker *t, struct incident *x, const History__Complete *m)
{
    struct incident_step *s = step_add_event(x, "reply", t->now);
    const History__Op *op = m->n_ops == 1 ? m->ops[0] : NULL;
    const char *node = timeline_lane(t->timeline, t->now.node), *request = x->request.text;
    struct phrase took = phrase_duration(incident_age(t, x)), answer;

    x->outcome = OUTCOME(SUCCEEDED);
    if (x->reads && op) {
        answer = op->absent                                   ? phrase_of("no value")
                 : strcmp(op->f, "get") == 0 || op->value.len ? phrase_of("%s", DATA(op->value))
                                                              : phrase_of("%" PRId64, op->number);
        step_say(s, "%s returned %s.", node, answer.text);
        incident_result(x, STATE(DONE), "%s returned %s in %s", request, answer.text, took.text);
    } else {
        answer = phrase_of("OK");
        step_say(s, "%s %s.", node,
                 x->reads             ? "returned the values"
                 : op && !op->key.len ? "acknowledged the request"
                                      : "acknowledged the write");
        incident_result(x, STATE(DONE), "%s was %s in %s", request,
                        x->reads ? "answered" : "acknowledged", took.text);
    }
    request_draw_reply(t, x, answer.text);
}

void requests_on_complete(struct tracker *t, struct bytes body)
{
    uint64_t reported = wire_number(body, HISTORY_OUTCOME);
    Orrery__IncidentRequest__Outcome outcome = reported == HISTORY__OUTCOME__OK ? OUTCOME(SUCCEEDED)
                                               : reported == HISTORY__OUTCOME__FAIL
                                                   ? OUTCOME(FAILED)
                                                   : OUTCOME(UNKNOWN);
    struct tracked_request untracked = {.node = t->now.node, .pending = true};
    struct tracked_request *r = find_request(t, body);
    struct incident *x = close_request(t, r ? r : &untracked, outcome);
    const History__Complete *m = x ? tracker_unpack(t, &history__complete__descriptor, body) : NULL;
    if (m && outcome == OUTCOME(SUCCEEDED))
        describe_reply(t, x, m);
    else
        request_fail(t, x, outcome, NULL);
    if (x && r && r->answered_nil && outcome == OUTCOME(FAILED))
        request_draw_reply(t, x, "no value");
}

/* A message to a client's node does not name the connection, so it is matched by its recipient. */
static struct tracked_request *find_request_of_node(struct tracker *t, node_set client,
                                                    uint64_t number)
{
    for (struct tracked_request *r = t->open_requests; r < t->open_requests + REQUEST_SLOTS; r++)
        if (r->node == t->now.node && r->number == number && set_has(client, r->sender))
            return r;
    return NULL;
}

/* A node rejects a malformed request without an Invoke event, so only its command is listed. */
static void describe_invalid_request(struct tracker *t, const char *error)
{
    struct incident *x = current_request_incident(t);
    if (!x || !x->asks || x->has_result)
        return;
    struct incident_step *s = step_add_event(x, "reply", t->now);
    step_say(s, "%s answered with the error \"%s\".", NAMES(t, s->nodes), error);
    incident_result(x, STATE(FAILED), "%s rejected \"%s\"", NAMES(t, s->nodes), x->request.text);
}

static bool is_nil(struct bytes reply)
{
    return reply.len > 1 && (reply.base[0] == '_' || memcmp(reply.base, "$-", 2) == 0);
}

struct phrase request_format_reply(const struct entry *e)
{
    struct bytes b = wire_bytes(e->head.payload, REPLY_BODY), parts[ELEMENTS_SHOWN];
    const uint8_t *end = b.len ? memchr(b.base, '\r', b.len) : NULL;
    if (!end || end == b.base)
        return phrase_of("a result");
    size_t line = (size_t)(end - b.base);
    if (is_nil(b))
        return phrase_of("no value");
    if (b.base[0] == '+' || b.base[0] == ':')
        return phrase_untrusted(bytes_of(b.base + 1, line - 1), 24);
    if (b.base[0] == '$' && b.len >= line + 4)
        return phrase_quote_if_ambiguous(
            phrase_untrusted(bytes_of(end + 2, b.len - line - 4), 24).text);
    int n = resp_parse(b, parts, ELEMENTS_SHOWN);
    if (n <= 0)
        return phrase_of("%s", n ? "a list" : "no elements");
    struct phrase p = {""};
    for (int i = 0; i < n; i++)
        p = phrase_of("%s%s%s", p.text, i ? ", " : "", phrase_untrusted(parts[i], 10).text);
    return phrase_quote_if_ambiguous(PHRASE("[%s]", p.text));
}

static void complete_with_reply(struct tracker *t, struct tracked_request *r, const struct entry *e)
{
    bool recorded = wire_bytes(e->head.payload, REPLY_BODY).len > 0;
    r->started_ns = recorded ? r->started_ns : 0;
    struct incident *x = close_request(t, r, recorded ? OUTCOME(SUCCEEDED) : OUTCOME(UNKNOWN));
    if (!x)
        return;
    if (!recorded) {
        request_explain(x, "replies are recorded only at the event level `full`");
        step_say(step_add_event(x, "reply", t->now), "%s replied, but %s.", NAME(t, t->now.node),
                 x->reason.text);
        incident_result(x, STATE(ENDED), "%s was answered", x->request.text);
        request_draw_reply(t, x, "reply");
        return;
    }
    struct phrase answer = request_format_reply(e);
    step_say(step_add_event(x, "reply", t->now), "%s %sreturned %s.", NAME(t, t->now.node),
             x->reads ? "" : "acknowledged the write and ", answer.text);
    incident_result(x, STATE(DONE), "%s %s in %s", x->request.text,
                    x->reads ? PHRASE("returned %s", answer.text) : "was acknowledged",
                    DURATION(incident_age(t, x)));
    request_draw_reply(t, x, answer.text);
}

/* An error reply ends a request. Its outcome is unknown unless a Complete event reports it. */
void requests_on_reply(struct tracker *t, const struct entry *e)
{
    if (t->narrator->own_requests)
        return;
    bool to_node = e->head.body == BODY(SEND);
    struct bytes reply = to_node ? wire_bytes(e->head.payload, SEND_ASK) : e->head.payload;
    struct bytes text = wire_bytes(reply, to_node ? QUESTION_BODY : REPLY_BODY);
    struct tracked_request *r = to_node ? NULL : find_request(t, reply);
    /* Only its reply shows that a request of a `series` command has used up a number. */
    uint64_t *last = &t->nodes[t->now.node].last_do_ask;
    if (!r && !wire_number(reply, HISTORY_CLIENT) && wire_number(reply, HISTORY_REQUEST) > *last)
        *last = wire_number(reply, HISTORY_REQUEST);
    if (text.len < sizeof "-\r\n" || text.base[0] != '-') {
        if (r)
            r->answered_nil = is_nil(text);
        if (r && r->ends_with_reply && r->pending)
            complete_with_reply(t, r, e);
        return;
    }
    if (to_node)
        r = find_request_of_node(t, send_recipients(e), wire_number(reply, HISTORY_REQUEST));
    struct phrase error = phrase_untrusted(bytes_of(text.base + 1, text.len - 3), 90);
    if (!r && !to_node)
        describe_invalid_request(t, error.text);
    struct incident *x =
        r ? close_request(t, r, r->ends_with_reply ? OUTCOME(FAILED) : OUTCOME(UNKNOWN)) : NULL;
    if (!x || x->outcome == OUTCOME(SUCCEEDED))
        return;
    if (to_node)
        ARROW(t, x, e->ordinal, .step = "reply", .label = "error", .emphasis = EMPHASIS(NEGATIVE));
    if (!*x->reason.text) {
        request_explain(x, error.text);
        x->quotes_error = true;
    }
    request_fail(t, x, x->outcome, NULL);
}

void requests_fail_pending(struct tracker *t, uint32_t node)
{
    for (struct tracked_request *r = t->open_requests; r < t->open_requests + REQUEST_SLOTS; r++)
        if (r->node == node) {
            (void)close_request(t, r, OUTCOME(UNKNOWN));
            *r = (struct tracked_request){0};
        }
    t->requests.failed += t->nodes[node].pending;
    t->unlisted.failed += t->nodes[node].pending;
    t->pending_requests -= t->nodes[node].pending;
    t->nodes[node].pending = 0;
    const struct incident *fault = incident_get(t, t->nodes[node].down.fault);
    for (size_t i = 0; i < t->n_incidents; i++) {
        struct incident *x = t->incidents[i];
        if (x->kind != KIND(REQUEST) || x->nodes != node_bit(node) ||
            x->outlook.state != STATE(UNFOLDING) || x->outlives_node)
            continue;
        struct incident_step *s = step_add_event(x, "abandoned", t->now);
        s->nodes = x->nodes;
        x->reason =
            clause_of("%s %s", NAME(t, node),
                      !fault || fault->verb != VERB(DISK) ? "went down"
                      : t->faults.disks[node - 1].full    ? "ran out of disk space and shut down"
                                                          : "hit a disk error and shut down");
        x->outcome = !x->operations ? OUTCOME(PENDING)
                     : x->reads     ? OUTCOME(FAILED)
                                    : OUTCOME(UNKNOWN);
        step_say(s, "%s before it had %s.", x->reason.text,
                 x->verb == VERB(ASK) ? "received the request" : "finished");
        if (x->outcome == OUTCOME(UNKNOWN))
            step_append(s, "The client cannot tell whether the request took effect.");
        incident_result(x, STATE(FAILED), "%s got no answer, because %s",
                        !*x->request.text                       ? "A request"
                        : x->verb == VERB(DO) && !x->operations ? "The command"
                                                                : x->request.text,
                        x->reason.text);
        x->outlook.waiting[0] = 0;
    }
}

/* Returns the colon before the example command that ends `reason`, or NULL. */
static const char *find_example(const char *reason)
{
    const char *words = strstr(reason, "such as: ");
    words = words ? words : strstr(reason, "for example: ");
    return words ? strchr(words, ':') : NULL;
}

void requests_on_command_rejected(struct tracker *t, const struct entry *e)
{
    const struct tracked_node *n = &t->nodes[e->node];
    struct incident *x = incident_get(t, n->serving ? n->serving : n->last_command);
    struct bytes why = wire_bytes(trace_body(e->head.payload), REFUSED_WHY);
    if (!x || !why.len)
        return;
    struct incident_step *s = step_add_event(x, "refused", t->now);
    const Orrery__Instance *instance = timeline_instance(t->timeline, e);
    char stored[INCIDENT_SENTENCE_SIZE];
    (void)snprintf(stored, sizeof stored, "%.*s", (int)why.len, (const char *)why.base);
    const char *reason = wording_display_term(instance ? instance->protocol : NULL, stored);
    const char *example = find_example(reason);
    /* Within quotation marks, the example keeps the node IDs that a command needs. */
    if (example)
        step_say(s, "%s rejected the command: %.*s \"%s\".", NAMES(t, s->nodes),
                 (int)(example - reason), reason, example + strlen(": "));
    else
        step_say(s, "%s rejected the command: %s%s", NAMES(t, s->nodes), reason,
                 *reason && reason[strlen(reason) - 1] == '.' ? "" : ".");
    incident_result(x, STATE(FAILED), "%s rejected \"%s\"", NAMES(t, s->nodes), x->request.text);
}

void requests_receive_request(struct tracker *t, const struct entry *e)
{
    struct tracked_node *n = &t->nodes[e->node];
    uint64_t number = wire_number(e->head.payload, REQUEST_NUMBER);
    n->client = wire_number(e->head.payload, REQUEST_CLIENT);
    if (n->client != CLIENT_YOURS || number > n->last_queued_ask)
        return;
    for (size_t i = 0; i < t->n_incidents; i++) {
        struct incident *x = t->incidents[i];
        if (x->verb != VERB(ASK) || x->steps->total != number)
            continue;
        n->serving = x->id;
        t->asked_by_user |= x->nodes;
        step_say(step_add_event(x, "received", t->now), "%s received the request after resuming.",
                 NAMES(t, x->nodes));
        incident_result(x, STATE(ENDED), "%s waited %s for %s to resume", x->request.text,
                        DURATION(incident_age(t, x)), NAMES(t, x->nodes));
    }
}

void requests_receive_command(struct tracker *t, const struct entry *e)
{
    struct tracked_node *n = &t->nodes[t->now.node];
    struct incident *x = commands_match_receipt(t, e);
    n->serving = incident_id(x);
    n->last_command = x && !x->asks ? x->id : n->last_command;
    if (!x || x->has_result)
        return;
    x->outlook.state = STATE(DONE);
    outlook_set_headline(&x->outlook, "%s received the command \"%s\"",
                         NAMES(t, step_add_event(x, "received", t->now)->nodes), x->request.text);
}

/* Adds the current event to the incident of the request that caused it. Requests thereby get a
 * generic description even if their protocol provides none. */
void requests_add_caused_event(struct tracker *t, const struct entry *e)
{
    static const char *const keys[COMMAND_STEPS_MAX] = {"first", "second", "third", "fourth"};
    struct incident *x = current_request_incident(t);
    if (e->head.body == BODY(APPEND))
        t->nodes[e->node].syncing = incident_id(x);
    if (x && e->head.body == BODY(SEND) && !t->narrator->own_arrows &&
        x->n_arrows < INCIDENT_ARROWS_MAX / 2)
        ARROW(t, x, e->ordinal, .step = NULL);
    if (!x || e->head.body != BODY(TRACE) || x->has_result || t->narrator->results)
        return;
    for (size_t i = 0; i < COMMAND_STEPS_MAX; i++) {
        const struct incident_step *known = step_find(x, keys[i]);
        /* Show the latest event of each type. The last slot always gets the command's result. */
        if (known && known->total != e->head.kind && i + 1 < COMMAND_STEPS_MAX)
            continue;
        struct incident_step *s = step_replace(x, keys[i], t->now);
        s->total = e->head.kind;
        s->minor = s->provisional = true;
        step_describe_event(t, s, e);
        return;
    }
}
