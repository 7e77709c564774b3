/* Creates incidents for client requests and protocol commands. Under load, most requests are only
 * counted. */
#include "incidents/internal.h"

#include "cluster/cluster.h"
#include "history.pb-c.h"
#include "registry/wording.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* Protobuf field numbers. */
enum { HISTORY_CLIENT = 1, HISTORY_REQUEST = 2, HISTORY_OUTCOME = 3, REFUSED_WHY = 1 };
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
    x = incident_open(t, KIND(REQUEST), label);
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
    x->reads = reads;
    x->label = reads ? "Read" : "Write";
    x->request = phrase_of("%c%s", toupper((unsigned char)*text), *text ? text + 1 : "");
    incident_result(x, STATE(UNFOLDING), "%s has not answered %s yet", node, text);
    step_say(x->n_steps ? x->steps : step_add_event(x, "root", t->now), "%s sent %s to %s.",
             client && !set_has(t->members, client)      ? timeline_lane(t->timeline, client)
             : x->background || (t->scripted && x->verb) ? "A client"
                                                         : "You",
             text, node);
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

void request_count_outcome(struct tracker *t, const struct incident *x, bool succeeded)
{
    t->requests.succeeded += succeeded;
    t->requests.failed += !succeeded;
    t->unlisted.succeeded += !x && succeeded;
    t->unlisted.failed += !x && !succeeded;
}

void request_report_rejection(struct tracker *t, node_set peers, uint64_t waited_ns,
                              const char *because)
{
    uint32_t node = t->now.node;
    struct incident *x =
        cause_of_no_reply(t, node, peers & ~node_bit(node), tracker_ago(t, waited_ns));
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "rejected", t->now);
    step_say(s, "%s rejected %s, because %s.", NAMES(t, s->nodes),
             COUNT(s->count, "request", "requests"), because);
    if (s->count > 1)
        return;
    band_set(x, node, BAND(WAITING), tracker_ago(t, waited_ns), t->now.ns, "waiting for a reply");
    incident_result(x, STATE(DETECTED), "n%u rejected a request %s after the fault", node,
                    DURATION(incident_age(t, x)));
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

static struct phrase format_request(const History__Invoke *m)
{
    if (m->n_ops != 1)
        return phrase_of("a batch of %s", COUNT(m->n_ops, "operation", "operations"));
    const History__Op *op = m->ops[0];
    struct phrase p = phrase_untrusted(bytes_str(op->f), 12);
    for (char *c = p.text; *c; c++)
        *c = (char)toupper((unsigned char)*c);
    if (op->key.len)
        p = phrase_of("%s %s", p.text, DATA(op->key));
    return op->value.len ? phrase_of("%s %s", p.text, DATA(op->value)) : p;
}

static bool is_read_only(const History__Invoke *m)
{
    for (size_t i = 0; i < m->n_ops; i++) {
        const char *f = m->ops[i]->f;
        if (strcmp(f, "get") != 0 && strcmp(f, "exists") != 0 && strcmp(f, "length") != 0)
            return false;
    }
    return true;
}

static void remove_open_request(struct tracker *t, size_t index)
{
    t->n_open_requests--;
    memmove(t->open_requests + index, t->open_requests + index + 1,
            (t->n_open_requests - index) * sizeof *t->open_requests);
}

void requests_on_invoke(struct tracker *t, const struct entry *e)
{
    t->nodes[t->now.node].pending++;
    t->pending_requests++;
    struct incident *x = request_open_incident(t, "Request");
    const History__Invoke *m =
        x ? tracker_unpack(t, &history__invoke__descriptor, trace_body(e->head.payload)) : NULL;
    if (!m)
        return;
    request_describe_start(t, x, format_request(m).text, is_read_only(m));
    if (t->n_open_requests == TRACKED_REQUESTS_MAX)
        remove_open_request(t, 0);
    t->open_requests[t->n_open_requests++] =
        (struct tracked_request){x->id, t->now.node, m->client, m->request};
    if (t->narrator->opened)
        t->narrator->opened(t, x);
}

static void describe_reply(struct tracker *t, struct incident *x, const History__Complete *m)
{
    struct incident_step *s = step_add_event(x, "reply", t->now);
    const History__Op *op = m->n_ops == 1 ? m->ops[0] : NULL;
    const char *node = timeline_lane(t->timeline, t->now.node), *request = x->request.text;
    struct phrase took = phrase_duration(incident_age(t, x)), answer = {"error"};
    if (m->outcome == HISTORY__OUTCOME__INFO && !x->reads) {
        step_say(s, "%s gave up. The write may or may not take effect.", node);
        incident_result(x, STATE(FAILED), "%s had no known outcome after %s", request, took.text);
    } else if (m->outcome != HISTORY__OUTCOME__OK || (op && op->failed)) {
        step_say(s, "%s answered with an error.", node);
        incident_result(x, STATE(FAILED), "%s failed after %s", request, took.text);
    } else if (x->reads && op) {
        answer = op->absent                                   ? phrase_of("no value")
                 : strcmp(op->f, "get") == 0 || op->value.len ? phrase_of("%s", DATA(op->value))
                                                              : phrase_of("%" PRId64, op->number);
        step_say(s, "%s returned %s.", node, answer.text);
        incident_result(x, STATE(DONE), "%s returned %s in %s", request, answer.text, took.text);
    } else {
        answer = phrase_of("OK");
        step_say(s, "%s %s.", node, x->reads ? "returned the values" : "acknowledged the write");
        incident_result(x, STATE(DONE), "%s was %s in %s", request,
                        x->reads ? "answered" : "acknowledged", took.text);
    }
    request_draw_reply(t, x, answer.text);
}

void requests_on_complete(struct tracker *t, struct bytes body)
{
    struct incident *x = NULL;
    if (t->nodes[t->now.node].pending) {
        t->nodes[t->now.node].pending--;
        t->pending_requests--;
    }
    for (size_t i = 0; i < t->n_open_requests; i++) {
        const struct tracked_request *r = &t->open_requests[i];
        if (r->node == t->now.node && r->client == wire_number(body, HISTORY_CLIENT) &&
            r->number == wire_number(body, HISTORY_REQUEST)) {
            x = incident_get(t, r->incident);
            remove_open_request(t, i);
            break;
        }
    }
    request_count_outcome(t, x, wire_number(body, HISTORY_OUTCOME) == HISTORY__OUTCOME__OK);
    const History__Complete *m = x ? tracker_unpack(t, &history__complete__descriptor, body) : NULL;
    if (m)
        describe_reply(t, x, m);
}

void requests_fail_pending(struct tracker *t, uint32_t node)
{
    t->requests.failed += t->nodes[node].pending;
    t->unlisted.failed += t->nodes[node].pending;
    t->pending_requests -= t->nodes[node].pending;
    t->nodes[node].pending = 0;
    for (size_t i = t->n_open_requests; i-- > 0;)
        if (t->open_requests[i].node == node) {
            t->unlisted.failed -=
                t->unlisted.failed && incident_get(t, t->open_requests[i].incident);
            remove_open_request(t, i);
        }
    for (size_t i = 0; i < t->n_incidents; i++) {
        struct incident *x = t->incidents[i];
        if (x->kind != KIND(REQUEST) || x->nodes != node_bit(node) ||
            x->outlook.state != STATE(UNFOLDING) || x->outlives_node)
            continue;
        struct incident_step *s = step_add_event(x, "abandoned", t->now);
        s->nodes = x->nodes;
        step_say(s, "%s went down before it had finished.", NAMES(t, x->nodes));
        incident_result(x, STATE(FAILED), "%s had been running for %s when %s went down",
                        *x->request.text ? x->request.text : "A request",
                        DURATION(incident_age(t, x)), NAMES(t, x->nodes));
        x->outlook.waiting[0] = 0;
    }
}

void requests_on_command_rejected(struct tracker *t, const struct entry *e)
{
    struct incident *x = current_request_incident(t);
    struct bytes why = wire_bytes(trace_body(e->head.payload), REFUSED_WHY);
    if (!x || !why.len)
        return;
    struct incident_step *s = step_add_event(x, "refused", t->now);
    const Orrery__Instance *instance = timeline_instance(t->timeline, e);
    char stored[INCIDENT_SENTENCE_SIZE];
    (void)snprintf(stored, sizeof stored, "%.*s", (int)why.len, (const char *)why.base);
    step_say(s, "%s rejected the command: %s.", NAMES(t, s->nodes),
             wording_display_term(instance ? instance->protocol : NULL, stored));
    incident_result(x, STATE(FAILED), "%s rejected \"%s\"", NAMES(t, s->nodes), x->request.text);
}

void requests_receive_command(struct tracker *t)
{
    struct tracked_node *n = &t->nodes[t->now.node];
    if (n->n_commands == 0)
        return;
    n->serving = n->commands[0];
    memmove(n->commands, n->commands + 1, --n->n_commands * sizeof *n->commands);
    struct incident *x = current_request_incident(t);
    if (!x || x->has_result)
        return;
    x->outlook.state = STATE(DONE);
    outlook_set_headline(&x->outlook, "%s ran \"%s\"",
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
    if (!x || e->head.body != BODY(TRACE) || x->has_result)
        return;
    for (size_t i = 0; i < COMMAND_STEPS_MAX; i++) {
        const struct incident_step *known = step_find(x, keys[i]);
        if (known && known->total == e->head.kind)
            return; /* One event of each type is enough. */
        if (known)
            continue;
        struct incident_step *s = step_add_event(x, keys[i], t->now);
        s->total = e->head.kind;
        s->minor = s->provisional = true;
        step_describe_event(t, s, e);
        return;
    }
}
