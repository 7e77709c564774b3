/* Explains why a log is inconsistent, in terms of the requests that its nodes sent to a key-value
 * store. */
#include "subjects/workload/check_traffic.h"

#include <stdio.h>

enum { ACCESSES_MAX = 32, ROWS_MAX = 5 };

/* A request that a node sent to a key-value store. */
struct access {
    const struct transfer *request, *reply; /* `reply` is NULL if the request was not answered. */
    struct phrase type, key, result;
    bool updates; /* True for a successful write or compare-and-set. */
};

/* The last requests that a node sent to services while an operation was open. */
struct accesses {
    const struct call *call;
    struct access all[ACCESSES_MAX];
    uint32_t n;
};

static struct access parse_access(const struct traffic *t, const struct transfer *m)
{
    const struct json *body = transfer_body(t, m);
    struct access a = {.request = m,
                       .type = phrase_message_type(t, m),
                       .key = phrase_json(json_get(body, "key")),
                       .result = {"no reply yet"}};
    struct phrase id = phrase_json(json_get(body, "msg_id"));
    for (const struct transfer *reply = traffic_next(t, m->to, m->from, m->received.event);
         reply && !a.reply; reply = traffic_next(t, m->to, m->from, reply->sent.event)) {
        body = transfer_body(t, reply);
        if (strcmp(phrase_json(json_get(body, "in_reply_to")).text, id.text) != 0)
            continue;
        const struct json *code = json_get(body, "code"), *value = json_get(body, "value");
        a.reply = reply;
        a.updates = !code && (strcmp(a.type.text, "write") == 0 || strcmp(a.type.text, "cas") == 0);
        (void)snprintf(a.result.text, sizeof a.result.text, "%s%.100s",
                       code    ? "error "
                       : value ? "returned "
                               : "ok",
                       code || value ? phrase_json(code ? code : value).text : "");
    }
    return a;
}

static void find_accesses(const struct traffic *t, const struct call *c, struct accesses *into)
{
    uint32_t services = roster_services(&t->r->roster);
    *into = (struct accesses){.call = c};
    for (const struct transfer *m = traffic_next(t, c->node, services, traffic_arrival(t, c));
         m && m->sent.event < c->complete_event;
         m = traffic_next(t, c->node, services, m->sent.event)) {
        if (into->n == ACCESSES_MAX)
            memmove(into->all, into->all + 1, --into->n * sizeof *into->all);
        into->all[into->n++] = parse_access(t, m);
    }
}

static void explain_accesses(struct run *r, struct property *p, const struct accesses *a)
{
    if (a->n == 0)
        return;
    property_explain(p, "While it handled the request to %s, %s sent %s to the store%s:",
                     phrase_request(r, a->call).text, phrase_node(r, a->call->node).text,
                     a->n == 1 ? "this request" : "these requests",
                     a->n > ROWS_MAX ? ", among others" : "");
    for (uint32_t i = a->n > ROWS_MAX ? a->n - ROWS_MAX : 0; i < a->n; i++)
        property_explain(p, "  %9s  %s key %s (%s)", phrase_time(a->all[i].request->sent.ns).text,
                         a->all[i].type.text, a->all[i].key.text, a->all[i].result.text);
}

/* Reads the messages sent during the operations, including replies that arrived shortly
 * afterward. */
static bool read_traffic(struct traffic *t, struct run *r, struct timeline *timeline,
                         const struct call *a, const struct call *b)
{
    enum { MARGIN_EVENTS = 1000 };
    uint64_t first = a->invoke_event < b->invoke_event ? a->invoke_event : b->invoke_event;
    uint64_t last = a->complete_event > b->complete_event ? a->complete_event : b->complete_event;
    uint64_t newest = timeline_newest(timeline);
    last = last + MARGIN_EVENTS < newest ? last + MARGIN_EVENTS : newest;
    return traffic_read(t, r, timeline, first, last);
}

/* --- two records at one offset --- */

static void explain_shared_key(struct run *r, struct property *p, const struct accesses *a,
                               const struct accesses *b)
{
    const struct access *x = NULL, *y = NULL;
    for (const struct access *i = a->all; i < a->all + a->n; i++)
        for (const struct access *k = b->all; k < b->all + b->n; k++)
            if (i->updates && k->updates && i->request != k->request &&
                strcmp(i->key.text, k->key.text) == 0 && !x) {
                x = i;
                y = k;
            }
    if (!x) {
        property_explain(p,
                         "The two sends updated no key in common, so each one chose its offset "
                         "without seeing the other. All nodes must take offsets from one place.");
        for (const struct accesses *side = a; side; side = side == a ? b : NULL)
            property_cite_event(p, side->n ? side->all[side->n - 1].request->sent.event : 0);
        return;
    }
    if (strcmp(x->type.text, "write") == 0 || strcmp(y->type.text, "write") == 0)
        property_explain(p,
                         "%s and %s both updated key %s. A write replaces a concurrent update, "
                         "whereas cas would detect it.",
                         phrase_node(r, a->call->node).text, phrase_node(r, b->call->node).text,
                         x->key.text);
    property_cite_event(p, x->request->received.event);
    property_cite_event(p, y->request->received.event);
}

void diagnose_shared_offset(struct run *r, struct property *p, struct timeline *timeline)
{
    struct traffic t;
    struct accesses a, b;
    if (read_traffic(&t, r, timeline, p->other, p->subject)) {
        find_accesses(&t, p->other, &a);
        find_accesses(&t, p->subject, &b);
        explain_accesses(r, p, &a);
        explain_accesses(r, p, &b);
        if (a.n && b.n)
            explain_shared_key(r, p, &a, &b);
        else
            diagnose_request(r, p, timeline);
    }
    traffic_free(&t);
}

/* --- one record at two offsets --- */

static bool explain_early_retry(struct run *r, struct property *p, const struct accesses *a)
{
    for (uint32_t i = 0; i + 1 < a->n; i++) {
        const struct access *x = &a->all[i], *next = x + 1;
        if (!x->updates || x->reply->received.event < next->request->sent.event)
            continue;
        explain_accesses(r, p, a);
        property_explain(
            p,
            "The %s sent at %s took effect, but %s tried again at %s, before the reply had "
            "arrived. A request that times out may still succeed, so a retry must be "
            "idempotent.",
            x->type.text, phrase_time(x->request->sent.ns).text, phrase_node(r, a->call->node).text,
            phrase_time(next->request->sent.ns).text);
        property_cite_event(p, x->request->received.event);
        property_cite_event(p, next->request->sent.event);
        return true;
    }
    return false;
}

/* Explains a duplicate that arose because a peer received a forwarded record twice. Returns false
 * if that did not happen. */
static bool explain_forwarded_twice(const struct traffic *t, struct property *p,
                                    const struct call *c)
{
    struct phrase msg = phrase_json(json_get(run_parse(t->r, c->request), "msg"));
    struct phrase key = phrase_json(json_get(run_parse(t->r, c->request), "key"));
    const struct transfer *first = NULL;
    for (const struct transfer *m = traffic_next(t, c->node, 0, traffic_arrival(t, c));
         m && m->sent.event < c->complete_event; m = traffic_next(t, c->node, 0, m->sent.event)) {
        const struct json *body = transfer_body(t, m);
        if (m->to > t->r->roster.nodes || m->received.event == NEVER || !body ||
            json_get(body, "in_reply_to") || !body_mentions(body, bytes_str(msg.text)))
            continue;
        if (json_get(body, "key") && strcmp(phrase_json(json_get(body, "key")).text, key.text) != 0)
            continue; /* The same value under a different key is a different record. */
        bool resent = first && first->to == m->to && first->type == m->type;
        first = first ? first : m;
        if (!resent && m->received_again.event == NEVER)
            continue;
        property_explain(
            p,
            "%s received the '%s' message from %s twice, because %s. The receiver must "
            "recognize a record that it has already appended.",
            phrase_node(t->r, m->to).text, phrase_message_type(t, m).text,
            phrase_node(t->r, m->from).text,
            resent ? "the sender retried" : "the network duplicated it");
        property_cite_event(p, resent ? first->received.event : m->received_again.event);
        property_cite_event(p, m->received.event);
        return true;
    }
    return false;
}

void diagnose_duplicate_append(struct run *r, struct property *p, struct timeline *timeline)
{
    struct traffic t;
    struct accesses a;
    bool explained = false;
    if (read_traffic(&t, r, timeline, p->subject, p->subject)) {
        find_accesses(&t, p->subject, &a);
        explained = explain_forwarded_twice(&t, p, p->subject) || explain_early_retry(r, p, &a);
        if (!explained)
            explain_accesses(r, p, &a);
    }
    traffic_free(&t);
    if (explained || !p->other || p->other->f != F_POLL)
        return;
    p->subject = p->other; /* Nothing points to the send, and the poll shows the failure. */
    if (read_traffic(&t, r, timeline, p->subject, p->subject)) {
        find_accesses(&t, p->subject, &a);
        explain_accesses(r, p, &a);
    }
    property_explain(p, "Either the record was stored twice, or a reply gave it the wrong offset. "
                        "Check how the poll finds its records and their offsets.");
    traffic_free(&t);
}

/* --- a skipped record --- */

void diagnose_skipped_record(struct run *r, struct property *p, struct timeline *timeline)
{
    const struct call *poll = p->subject, *send = p->other;
    bool earlier = call_ok(send) && send->complete_event < poll->invoke_event;
    struct traffic t;
    struct accesses a = {0};
    property_explain(p, "The skipped record came from the request to %s, which %s %s.",
                     phrase_request(r, send).text, phrase_node(r, send->node).text,
                     earlier ? "had acknowledged before the poll began"
                             : "had not yet acknowledged when the poll began");
    property_cite_event(p, earlier ? send->complete_event : send->invoke_event);
    if (read_traffic(&t, r, timeline, poll, poll))
        find_accesses(&t, poll, &a);
    explain_accesses(r, p, &a);
    if (a.n == 0)
        diagnose_request(r, p, timeline);
    property_explain(p,
                     "A poll may stop early, but it must not continue past an offset whose record "
                     "the node has not seen yet.");
    traffic_free(&t);
}
