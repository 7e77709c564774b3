/* What clients and nodes saw during a run. It is read from the raw events, and shares no logic with
 * the narration. */
#ifndef ORRERY_TESTS_TRUTH_WITNESS_H
#define ORRERY_TESTS_TRUTH_WITNESS_H

#include "sim/narrated_sandbox.h"

#include "breaker.pb-c.h"
#include "consumer.pb-c.h"
#include "hashing.pb-c.h"
#include "producer.pb-c.h"
#include "teller.pb-c.h"
#include "twopc.pb-c.h"

enum { WITNESS_NODES = 32, REQUESTS_MAX = 256, RECORDS_MAX = 400, PARTITIONS = 2 };

enum { TOO_SLOW_MS = 5000 };

enum reply { UNANSWERED, ACCEPTED, REJECTED, ABANDONED };

struct sent_request {
    uint32_t node;
    uint64_t number, sent_ns, answered_ns;
    bool writes;
    unsigned key;
    long value; /* What was written, or what was read. A missing value is 0. */
    enum reply reply;
};

struct produced_record {
    bool acknowledged;
    uint32_t partition;
    int64_t offset;
    uint64_t content;
};

struct witness {
    uint64_t read;
    struct sent_request requests[REQUESTS_MAX];
    size_t n_requests;
    /* Commits, locks, answers or calls by node, and acknowledged batches by partition. */
    unsigned successes[WITNESS_NODES];
    /* When a payment, batch or call last failed or was too slow. */
    uint64_t now_ns, failure_ns;
    unsigned records_read;
    uint32_t owner; /* The answer to the latest `where` command. */
    Breaker__Kind counted_calls;
    struct produced_record produced[WITNESS_NODES][RECORDS_MAX];
    uint64_t consumed[PARTITIONS][RECORDS_MAX];
    node_set suspected_by[WITNESS_NODES], declared_dead_by[WITNESS_NODES];
    node_set interrupted, falsely_dead;
    uint64_t total_loss_ns; /* When every link began to lose everything, or 0. */
    uint64_t delivered_under_total_loss;
};

static inline uint64_t hash_record(ProtobufCBinaryData key, ProtobufCBinaryData value)
{
    uint64_t hash = 1;
    for (size_t i = 0; i < key.len + value.len; i++)
        hash = hash * 257 + (i < key.len ? key.data[i] : value.data[i - key.len]);
    return hash;
}

static inline void witness_reply(struct witness *w, const struct entry *e, const Orrery__Reply *m)
{
    for (struct sent_request *r = w->requests; r < w->requests + w->n_requests; r++) {
        if (m->client != CLIENT_YOURS || m->request != r->number || !m->body.len)
            continue;
        struct phrase text = phrase_of("%.*s", (int)m->body.len, (const char *)m->body.data);
        const char *value = strchr(text.text, '\n');
        r->reply = text.text[0] == '-' ? REJECTED : ACCEPTED;
        r->answered_ns = e->head.mono_ns;
        if (!r->writes && value)
            r->value = strtol(value + 1, NULL, 10);
    }
}

static inline void witness_move(struct witness *w, const Orrery__Instance *instance, uint32_t node,
                                const Orrery__Move *m)
{
    const Orrery__Machine *machine = instance->machines[m->machine];
    if (m->to >= machine->n_means)
        return;
    if (machine->means[m->to] == ORRERY__MEANS__MEANS_SUSPECTED)
        w->suspected_by[node] |= node_bit(m->of);
    if (machine->means[m->to] == ORRERY__MEANS__MEANS_GONE) {
        w->declared_dead_by[node] |= node_bit(m->of);
        w->falsely_dead |= node_bit(m->of) & ~w->interrupted;
    }
}

/* Returns the trace if it has the wanted type. The result is valid until the next such trace. */
static inline const void *trace_as(const ProtobufCMessageDescriptor *wanted, const char *type,
                                   struct bytes body)
{
    static ProtobufCMessage *latest;
    if (strcmp(wanted->name, type) != 0)
        return NULL;
    protobuf_c_message_free_unpacked(latest, NULL);
    latest = protobuf_c_message_unpack(wanted, NULL, body.len, body.base);
    return latest;
}

static inline void witness_trace(struct witness *w, uint32_t node, const char *type,
                                 struct bytes body)
{
    const Teller__Ends *payment = trace_as(&teller__ends__descriptor, type, body);
    const Breaker__Ended *call = trace_as(&breaker__ended__descriptor, type, body);
    const Producer__Chose *record = trace_as(&producer__chose__descriptor, type, body);
    const Producer__Confirmed *ack = trace_as(&producer__confirmed__descriptor, type, body);
    const Consumer__Read *read = trace_as(&consumer__read__descriptor, type, body);
    if ((payment && payment->outcome == TELLER__OUTCOME__COMMITTED) ||
        strcmp(type, "lamport.Entered") == 0)
        w->successes[node]++;
    const Hashing__Where *lookup = trace_as(&hashing__where__descriptor, type, body);
    if (lookup && lookup->n_owners)
        w->owner = lookup->owners[0];
    const Twopc__Decided *decision = trace_as(&twopc__decided__descriptor, type, body);
    if ((payment && payment->outcome != TELLER__OUTCOME__COMMITTED) ||
        (decision && decision->outcome != TWOPC__OUTCOME__COMMITTED) ||
        (call && call->outcome != BREAKER__OUTCOME__ANSWERED) ||
        strcmp(type, "producer.Failed") == 0 || strcmp(type, "producer.GaveUp") == 0 ||
        (payment ? payment->took_ns
         : call  ? call->took_ns
         : ack   ? ack->took_ns
                 : 0) >= TOO_SLOW_MS * MS)
        w->failure_ns = w->now_ns;
    w->records_read += read != NULL;
    if (call && call->kind == w->counted_calls && call->outcome == BREAKER__OUTCOME__ANSWERED)
        w->successes[call->edge]++;
    if (record && record->number < RECORDS_MAX)
        w->produced[node][record->number].content = hash_record(record->key, record->value);
    for (size_t i = 0; ack && i < ack->n_numbers && ack->numbers[i] < RECORDS_MAX; i++) {
        struct produced_record *r = &w->produced[node][ack->numbers[i]];
        *r = (struct produced_record){true, ack->partition, ack->offset + (int64_t)i, r->content};
        w->successes[ack->partition]++;
    }
    if (read && read->offset < RECORDS_MAX)
        w->consumed[read->partition][read->offset] = hash_record(read->key, read->value);
}

static inline void witness_exit(struct witness *w, uint32_t node)
{
    w->interrupted |= node_bit(node);
    for (struct sent_request *r = w->requests; r < w->requests + w->n_requests; r++)
        if (r->node == node && r->reply == UNANSWERED) {
            r->reply = ABANDONED;
            r->answered_ns = w->now_ns;
        }
}

static inline void witness_event(struct witness *w, struct timeline *t, const struct entry *e)
{
    struct entry send;
    uint32_t body = e->head.body;
    w->now_ns = e->head.mono_ns;
    if (body == ORRERY__EVENT__BODY_TRACE)
        witness_trace(w, e->node, schema_name(timeline_trace_type(t, e)),
                      trace_body(e->head.payload));
    if (body == ORRERY__EVENT__BODY_RECEIVE && w->total_loss_ns &&
        timeline_get(t, e->cause, &send) && send.node != e->node &&
        send.head.mono_ns > w->total_loss_ns)
        w->delivered_under_total_loss = e->ordinal;
    if (body == ORRERY__EVENT__BODY_RECEIVE && e->node == 1 &&
        strcmp(timeline_start(t, 1)->instances[0]->protocol, "limiter") == 0)
        w->successes[e->head.peer]++;
    if (body != ORRERY__EVENT__BODY_REPLY && body != ORRERY__EVENT__BODY_MOVE &&
        body != ORRERY__EVENT__BODY_EXIT)
        return;
    Orrery__Event *m = orrery__event__unpack(NULL, e->event.len, e->event.base);
    if (body == ORRERY__EVENT__BODY_REPLY)
        witness_reply(w, e, m->reply);
    else if (body == ORRERY__EVENT__BODY_MOVE)
        witness_move(w, timeline_start(t, e->node)->instances[m->instance - 1], e->node, m->move);
    else
        witness_exit(w, m->exit->node);
    orrery__event__free_unpacked(m, NULL);
}

static inline void witness_catch_up(struct witness *w, struct timeline *t)
{
    for (struct entry e; timeline_get(t, w->read + 1, &e); w->read++)
        witness_event(w, t, &e);
}

#endif
