/* Explains why a register is not linearizable, in terms of quorums. The program defines its own
 * messages, so this file has to infer their roles. A message is a reply if it has in_reply_to or if
 * its type ends in "_ok". Otherwise it is a request.
 *
 * An operation's requests of one type form a round. The round's quorum is the coordinator plus the
 * nodes that replied before the round ended. */
#include "subjects/workload/check_register.h"
#include "subjects/workload/check_traffic.h"

#include "base/error_codes.h"
#include "base/must.h"
#include "base/wire.h"

#include <inttypes.h>
#include <stdlib.h>

enum { ROUNDS_MAX = 3, OPERATIONS_MAX = 6 };

struct round {
    const struct transfer *request; /* The first request of the round. */
    uint64_t end; /* The event at which the coordinator stopped waiting for this round's replies. */
    bool *quorum; /* For each node, whether it belongs to this round's quorum. */
    uint32_t size;
    const struct transfer *duplicate; /* A reply that arrived twice, or NULL. */
};

struct coordination {
    const struct call *call;
    struct phrase node, value;
    struct round rounds[ROUNDS_MAX];
    uint32_t n_rounds;
    bool sent_value; /* Whether any request from the coordinator contained the operation's value. */
};

struct inquiry {
    struct run *r;
    struct property *p;
    struct traffic traffic;
    uint64_t first_event;
    /* The operations being explained, in the order in which they were invoked. */
    struct coordination all[OPERATIONS_MAX];
    uint32_t n;
    bool saw_reply;
};

static bool is_reply(const struct traffic *t, const struct transfer *m)
{
    struct bytes type = t->types.all[m->type];
    return (type.len > 3 && memcmp(type.base + type.len - 3, "_ok", 3) == 0) ||
           json_get(transfer_body(t, m), "in_reply_to");
}

/* Returns the next request that the node sent to `peer` during operation `c`, or NULL. A `peer` of
 * 0 matches any peer. */
static const struct transfer *next_request(const struct traffic *t, const struct call *c,
                                           uint32_t peer, uint64_t after)
{
    const struct transfer *m = traffic_next(t, c->node, peer, after);
    while (m && m->sent.event < c->complete_event && (m->to > t->r->roster.nodes || is_reply(t, m)))
        m = traffic_next(t, c->node, peer, m->sent.event);
    return m && m->sent.event < c->complete_event ? m : NULL;
}

static void find_quorum(struct inquiry *q, const struct call *c, struct round *round)
{
    const struct traffic *t = &q->traffic;
    round->quorum = must_alloc(q->r->roster.nodes + 1, sizeof *round->quorum);
    round->quorum[c->node] = true;
    round->size = 1;
    for (uint32_t peer = 1; peer <= q->r->roster.nodes; peer++) {
        const struct transfer *m = next_request(t, c, peer, round->request->sent.event - 1);
        /* Skip to a retransmission that reached the peer before the round ended. */
        while (m && m->received.event > round->end)
            m = next_request(t, c, peer, m->sent.event);
        m = m ? traffic_next(t, peer, c->node, m->received.event) : NULL;
        for (; m && m->sent.event < round->end; m = traffic_next(t, peer, c->node, m->sent.event)) {
            if (m->received.event > round->end || !is_reply(t, m))
                continue;
            q->saw_reply = true;
            if (peer != c->node && (round->quorum[peer] || m->received_again.event < round->end))
                round->duplicate = m;
            round->size += !round->quorum[peer];
            round->quorum[peer] = true;
        }
    }
}

static void find_rounds(struct inquiry *q, struct coordination *o)
{
    const struct traffic *t = &q->traffic;
    const struct call *c = o->call;
    o->node = phrase_node(q->r, c->node);
    o->value = phrase_register_value(q->r, c);
    for (const struct transfer *m = next_request(t, c, 0, traffic_arrival(t, c)); m;
         m = next_request(t, c, 0, m->sent.event)) {
        const struct json *body = transfer_body(t, m);
        o->sent_value |= body && body_mentions(body, bytes_str(o->value.text));
        struct round *last = o->n_rounds ? &o->rounds[o->n_rounds - 1] : NULL;
        if ((last && last->request->type == m->type) || o->n_rounds == ROUNDS_MAX)
            continue;
        if (last)
            last->end = m->sent.event;
        o->rounds[o->n_rounds++] = (struct round){.request = m, .end = c->complete_event};
    }
    for (uint32_t i = 0; i < o->n_rounds; i++)
        find_quorum(q, c, &o->rounds[i]);
}

static const struct coordination *find_operation(const struct inquiry *q, const struct call *c)
{
    for (uint32_t i = 0; i < q->n; i++)
        if (q->all[i].call == c)
            return &q->all[i];
    return NULL;
}

static void add_operation(struct inquiry *q, const struct call *c)
{
    if (!c || !c->complete_event || find_operation(q, c))
        return;
    uint32_t at = q->n++;
    for (; at > 0 && q->all[at - 1].call > c; at--)
        q->all[at] = q->all[at - 1];
    q->all[at] = (struct coordination){.call = c};
}

/* The rounds of operations that overlap on one node cannot be told apart. */
static bool has_distinct_rounds(const struct inquiry *q)
{
    for (uint32_t i = 0; i < q->n; i++)
        if (register_shares_node(q->r, q->all[i].call))
            return false;
    return true;
}

static void describe_operation_rounds(const struct inquiry *q, const struct coordination *o)
{
    const struct call *c = o->call;
    property_explain(q->p, "  %-4s %9s to %9s  %s %s%s", o->node.text,
                     phrase_time(c->invoke_ns).text, phrase_time(c->complete_ns).text,
                     c->f == F_WRITE ? "write" : "read returned", o->value.text,
                     call_ok(c) ? "" : " (not acknowledged)");
    for (uint32_t i = 0; i < o->n_rounds && q->saw_reply && has_distinct_rounds(q); i++)
        property_explain(q->p, "%32s'%s' round, which ended with answers from %s", "",
                         phrase_message_type(&q->traffic, o->rounds[i].request).text,
                         phrase_nodes(q->r, o->rounds[i].quorum).text);
}

/* --- causes --- */

static bool explain_local_reply(const struct inquiry *q, const struct coordination *o)
{
    if (o->n_rounds > 0 || !call_ok(o->call) || q->r->roster.nodes == 1)
        return false;
    property_explain(q->p, "%s answered the %s at %s without contacting another node.",
                     o->node.text, workload_functions[o->call->f],
                     phrase_time(o->call->complete_ns).text);
    property_cite_event(q->p, o->call->complete_event);
    return true;
}

static bool explain_small_quorum(const struct inquiry *q, const struct coordination *o)
{
    uint32_t nodes = q->r->roster.nodes;
    for (uint32_t i = 0; i < o->n_rounds && q->saw_reply; i++) {
        const struct round *round = &o->rounds[i];
        if (round->size > nodes / 2 || (i + 1 == o->n_rounds && !call_ok(o->call)))
            continue;
        property_explain(
            q->p,
            "%s ended the '%s' round that it began at %s with only %u of the %u nodes, "
            "including itself.",
            o->node.text, phrase_message_type(&q->traffic, round->request).text,
            phrase_time(round->request->sent.ns).text, round->size, nodes);
        const struct transfer *m = round->duplicate;
        if (m) {
            property_explain(
                q->p,
                "It had received '%s' from %s twice. Count the nodes that have replied, "
                "not the replies.",
                phrase_message_type(&q->traffic, m).text, phrase_node(q->r, m->from).text);
            property_cite_event(q->p, m->received.event);
            property_cite_event(q->p,
                                m->received_again.event < round->end ? m->received_again.event : 0);
        } else {
            property_explain(
                q->p,
                "Two quorums are certain to overlap only if their sizes add up to more "
                "than %u (R + W > N). Also check that a late reply to an earlier round is never "
                "counted, even after a restart.",
                nodes);
        }
        property_cite_event(q->p, round->request->sent.event);
        property_cite_event(q->p, round->end);
        return true;
    }
    return false;
}

/* The following functions explain why a later operation missed the value of an earlier one. */

/* Returns an append that the node's disk was still syncing when the operation completed. Returns 0
 * if there was none, or if the operation's value was already durable there. It also returns 0 if no
 * append shows a value's digits, because the value may then be on the disk in another form. */
static uint64_t find_unsynced_append(const struct inquiry *q, const struct coordination *o,
                                     uint32_t node)
{
    enum { LSN = 2 };
    uint64_t pending = 0, pending_lsn = 0, value_lsn = NEVER;
    bool has_value = false, shows_values = false;
    struct entry e;
    for (uint64_t i = q->first_event;
         i < o->call->complete_event && timeline_get(q->traffic.timeline, i, &e); i++) {
        if (e.node != node)
            continue;
        const struct json *body = entry_read_disk_append(q->r, &e);
        has_value |= body && body_mentions(body, bytes_str(o->value.text));
        for (uint32_t k = 0; body && k < q->n; k++)
            shows_values |= body_mentions(body, bytes_str(q->all[k].value.text));
        if (e.head.body == ORRERY__EVENT__BODY_APPEND) {
            pending = i;
            pending_lsn = wire_number(e.head.payload, LSN);
            value_lsn = has_value && value_lsn == NEVER ? pending_lsn : value_lsn;
        } else if (e.head.body == ORRERY__EVENT__BODY_DURABLE) {
            const uint64_t synced = wire_number(e.head.payload, LSN);
            if (synced >= value_lsn)
                return 0;
            pending = synced >= pending_lsn ? 0 : pending;
        }
    }
    return shows_values ? pending : 0;
}

static bool explain_unsynced(const struct inquiry *q, const struct coordination *early,
                             const struct coordination *late)
{
    (void)late;
    if (early->n_rounds == 0 || !q->saw_reply)
        return false;
    const struct round *last = &early->rounds[early->n_rounds - 1];
    uint32_t remaining = last->size, example = 0;
    uint64_t event = 0;
    for (uint32_t node = 1; node <= q->r->roster.nodes; node++) {
        const uint64_t append = last->quorum[node] ? find_unsynced_append(q, early, node) : 0;
        if (append) {
            remaining--;
            example = node;
            event = append;
        }
    }
    if (!event || remaining > q->r->roster.nodes / 2)
        return false;
    property_explain(q->p,
                     "%s was in the quorum of the %s that ended at %s, but its disk was still "
                     "syncing and had not stored %s. A replica may count toward a quorum only once "
                     "that value or a newer one is durable, even if another message began the "
                     "append.",
                     phrase_node(q->r, example).text, workload_functions[early->call->f],
                     phrase_time(early->call->complete_ns).text, early->value.text);
    property_cite_event(q->p, event);
    return true;
}

static bool explain_no_write_back(const struct inquiry *q, const struct coordination *early,
                                  const struct coordination *late)
{
    if (early->call->f != F_READ || early->sent_value)
        return false;
    property_explain(
        q->p,
        "%s returned %s before the write of that value had completed, and it did not "
        "pass the value on. Unless a majority already has the value on disk, a read must write it "
        "back before it returns.",
        early->node.text, early->value.text);
    property_cite_event(q->p, early->call->complete_event);
    (void)explain_unsynced(q, early, late);
    return true;
}

static bool is_in_both_quorums(const struct coordination *early, const struct coordination *late,
                               uint32_t node)
{
    return (early->n_rounds ? early->rounds[early->n_rounds - 1].quorum[node]
                            : node == early->call->node) &&
           (late->n_rounds ? late->rounds[0].quorum[node] : node == late->call->node);
}

static bool explain_forgotten(const struct inquiry *q, const struct coordination *early,
                              const struct coordination *late)
{
    const struct crash *crash = NULL;
    if (early->n_rounds > 0 && !early->sent_value)
        return false;
    for (uint32_t node = 1; node <= q->r->roster.nodes; node++) {
        if (!is_in_both_quorums(early, late, node))
            continue;
        crash = run_find_crash(q->r, node, early->call->invoke_event, late->call->complete_event);
        if (!crash)
            return false;
    }
    if (!crash)
        return false;
    property_explain(
        q->p,
        "%s had accepted %s, but it went down at %s. No node that stayed up was in the "
        "quorums of both operations. A replica must have a value on disk before it "
        "acknowledges the value, and it must load the value after a restart.",
        phrase_node(q->r, crash->node).text, early->value.text, phrase_time(crash->ns).text);
    property_cite_event(q->p, crash->event);
    return true;
}

static bool explain_no_query(const struct inquiry *q, const struct coordination *early,
                             const struct coordination *late)
{
    if (late->call->f != F_WRITE || late->n_rounds != 1 || !late->sent_value)
        return false;
    property_explain(q->p,
                     "%s sent %s to the replicas without first asking for their versions, so the "
                     "version that it chose may be lower than that of %s.",
                     late->node.text, late->value.text, early->value.text);
    property_cite_event(q->p, late->rounds[0].request->sent.event);
    return true;
}

/* Looks for a reason why one node may have given both conflicting writes the same version. */
static void explain_rival_writes(const struct inquiry *q)
{
    const struct call *a = q->r->conflict[0].write, *b = q->r->conflict[1].write;
    if (!a || !b || a->node != b->node)
        return;
    const struct call *first = a < b ? a : b, *second = a < b ? b : a;
    const struct crash *crash =
        run_find_crash(q->r, a->node, first->invoke_event, second->complete_event);
    if (crash && !call_ok(first)) {
        property_explain(q->p,
                         "%s coordinated both writes, and it went down at %s without having "
                         "acknowledged the first. Check that a restarted node never reuses a "
                         "version, even one that it had sent but not stored.",
                         phrase_node(q->r, a->node).text, phrase_time(crash->ns).text);
        property_cite_event(q->p, crash->event);
    } else if (second->invoke_event < first->complete_event) {
        property_explain(q->p,
                         "%s coordinated both writes at the same time. Check that such writes get "
                         "different versions.",
                         phrase_node(q->r, a->node).text);
    }
}

static void explain_cause(const struct inquiry *q)
{
    static bool (*const causes[])(const struct inquiry *, const struct coordination *,
                                  const struct coordination *) = {
        explain_forgotten, explain_no_write_back, explain_no_query, explain_unsynced};
    for (uint32_t i = q->n; i-- > 0;)
        if (explain_local_reply(q, &q->all[i]) || explain_small_quorum(q, &q->all[i]))
            return;
    for (size_t k = 0; k < sizeof causes / sizeof causes[0]; k++)
        for (int side = 0; side < 2; side++) {
            const struct coordination *early = find_operation(q, q->r->conflict[!side].first);
            const struct coordination *late = find_operation(q, q->r->conflict[side].latest);
            if (early && late && causes[k](q, early, late))
                return;
        }
    if (q->saw_reply)
        property_explain(
            q->p, "The quorums overlap, so the cause may be in the versions. Check that a write "
                  "takes a unique version above all versions in its quorum, and that a read "
                  "writes a value back with its original version. Also check how versions are "
                  "compared, because a replica must keep the higher one.");
    explain_rival_writes(q);
}

void diagnose_register_conflict(struct run *r, struct property *p, struct timeline *timeline)
{
    struct inquiry q = {.r = r, .p = p};
    uint64_t last = 0;
    for (int side = 0; side < 2; side++) {
        add_operation(&q, r->conflict[side].write);
        add_operation(&q, r->conflict[side].first);
        add_operation(&q, r->conflict[side].latest);
    }
    for (uint32_t i = 0; i < q.n; i++)
        last = q.all[i].call->complete_event > last ? q.all[i].call->complete_event : last;
    /* In a very small test, every operation that came before the conflict probably matters. */
    for (const struct call *c = r->calls; r->n_calls <= OPERATIONS_MAX && c < r->calls + r->n_calls;
         c++)
        if (c->complete_event < last && call_ok(c) && (c->f == F_READ || c->f == F_WRITE))
            add_operation(&q, c);
    q.first_event = q.all[0].call->invoke_event;
    bool complete = traffic_read(&q.traffic, r, timeline, q.first_event, last);
    for (uint32_t i = 0; i < q.n && complete; i++)
        find_rounds(&q, &q.all[i]);
    for (uint32_t i = 0; i < q.n && complete; i++)
        describe_operation_rounds(&q, &q.all[i]);
    if (complete && has_distinct_rounds(&q))
        explain_cause(&q);
    else
        explain_rival_writes(&q);
    for (uint32_t i = 0; i < q.n; i++) {
        property_cite_event(p, q.all[i].call->complete_event);
        for (uint32_t k = 0; k < q.all[i].n_rounds; k++)
            free(q.all[i].rounds[k].quorum);
    }
    traffic_free(&q.traffic);
}

void diagnose_failed_write(struct run *r, struct property *p, struct timeline *timeline)
{
    const struct call *write = p->other;
    struct phrase node = phrase_node(r, write->node), value = phrase_register_value(r, write);
    struct traffic t;
    property_explain(p,
                     "%s answered the write at %s with error %" PRId64
                     " (%s). That error is definite, "
                     "so it promises that the write never takes effect.",
                     node.text, phrase_time(write->complete_ns).text, write->error_code,
                     error_code_meaning(write->error_code));
    property_cite_event(p, write->complete_event);
    const struct transfer *m =
        traffic_read(&t, r, timeline, write->invoke_event, write->complete_event)
            ? next_request(&t, write, 0, write->invoke_event)
            : NULL;
    for (; m; m = next_request(&t, write, 0, m->sent.event)) {
        const struct json *body = transfer_body(&t, m);
        if (m->to == m->from || !body || !body_mentions(body, bytes_str(value.text)))
            continue;
        property_explain(p, "However, %s had already sent %s to %s at %s, in a '%s' message.",
                         node.text, value.text, phrase_node(r, m->to).text,
                         phrase_time(m->sent.ns).text, phrase_message_type(&t, m).text);
        property_cite_event(p, m->sent.event);
        break;
    }
    property_explain(p, "Once any replica may have the value, answer with error 0 (timeout), which "
                        "leaves the outcome open.");
    traffic_free(&t);
}
