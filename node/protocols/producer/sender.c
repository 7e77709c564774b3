/* Batches on their way: one after another in each partition, several of them in flight. What fails
 * is sent again until its time is over.
 *
 * The records of an idempotent producer are numbered by partition, so a broker keeps a batch once
 * and takes none out of turn. A record that was given up leaves a gap, behind which nothing would
 * be taken: it goes on with a new id, once nothing of the old one is under way (KIP-360). */
#include "codec/kafka_errors.h"
#include "codec/record_batch.h"
#include "core/step_memory.h"
#include "protocols/producer/state.h"

#include <string.h>

enum {
    ITEM_BYTES = 20, /* Of a record, beside its key and value; about. */
    WINDOW = 5,      /* A broker recognizes a retry only among a producer's latest five batches. */
};

/* --- a batch --- */

static uint32_t size_of(const struct item *i)
{
    return (uint32_t)ITEM_BYTES + i->key.len + i->value.len;
}

static bool takes_more(const struct producer *p, const struct batch *b)
{
    return !b->next && b->attempts == 0 && b->bytes < p->settings->batch_size;
}

bool sender_gathers(const struct producer *p, uint32_t partition)
{
    const struct batch *b = p->lanes[partition].last;
    return b && takes_more(p, b);
}

void sender_take(struct producer *p, struct item *item, struct out *out)
{
    struct lane *lane = &p->lanes[choose_partition(p, item, out)];
    struct batch *b = lane->last;
    if (!b || !takes_more(p, b) || b->bytes + size_of(item) > p->settings->batch_size) {
        b = memory_alloc(p->memory, sizeof *b);
        if (!b) { /* The host's limit: the application is told, and goes on. */
            memory_free(p->memory, item);
            return;
        }
        *(lane->last ? &lane->last->next : &lane->first) = b;
        lane->last = b;
        b->since = p->now;
        b->sequence = -1;
        b->tag = ++p->tags;
    }
    *(b->last ? &b->last->next : &b->first) = item;
    b->last = item;
    b->bytes += size_of(item);
    b->n++;
    p->waiting++;
}

static uint32_t *numbers_of(const struct batch *b, struct out *out)
{
    uint32_t *numbers = step_alloc(out, b->n * sizeof *numbers), n = 0;
    for (const struct item *i = b->first; i; i = i->next)
        numbers[n++] = i->number;
    return numbers;
}

static void forget(struct producer *p, struct lane *lane, struct batch **at)
{
    struct batch *b = *at;
    *at = b->next;
    if (lane->last == b) /* Few are left: all that were sent, and wait for their answers. */
        for (lane->last = lane->first; lane->last && lane->last->next;)
            lane->last = lane->last->next;
    p->waiting -= b->n;
    for (struct item *i = b->first, *next; i; i = next) {
        next = i->next;
        memory_free(p->memory, i);
    }
    memory_free(p->memory, b);
}

/* Of all that is told of batches. */
#define OF_BATCH(m, b, in)                                                                         \
    ((m).n_numbers = (b)->n, (m).numbers = numbers_of(b, out), (m).partition = (in))

static void give_up(struct producer *p, uint32_t partition, struct batch **at, struct out *out)
{
    Producer__GaveUp m = PRODUCER__GAVE_UP__INIT;
    OF_BATCH(m, *at, partition);
    m.why = (char *)(uintptr_t)((*at)->why ? (*at)->why : "nobody leads the partition");
    out_trace(out, &m.base);
    p->renews = p->renews || (*at)->sequence >= 0;
    p->given_up += (*at)->n;
    forget(p, &p->lanes[partition], at);
}

bool sender_has_sent_all(const struct producer *p)
{
    for (uint32_t i = 0; i < p->client.n_partitions; i++)
        for (const struct batch *b = p->lanes[i].first; b; b = b->next)
            if (!b->sent)
                return false;
    return true;
}

/* The producer keeps its epoch, so the brokers cannot tell these batches by their epoch. */
void sender_abandon(struct producer *p, struct out *out)
{
    bool renews = p->renews;
    for (uint32_t i = 0; i < p->client.n_partitions; i++)
        while (p->lanes[i].first) {
            p->lanes[i].first->why = "its transaction was aborted";
            give_up(p, i, &p->lanes[i].first, out);
        }
    p->renews = renews;
}

/* --- sending --- */

static struct bytes write_batch(const struct producer *p, const struct batch *b, struct out *out)
{
    struct record *records = step_alloc(out, b->n * sizeof *records);
    bool transacts = producer_transacts(p);
    struct record_batch head = {.attributes = transacts ? RECORD_BATCH_TRANSACTIONAL : 0,
                                .base_timestamp = b->first->at_ms,
                                .max_timestamp =
                                    p->settings->omit_max_timestamp ? -1 : b->last->at_ms,
                                .leader_epoch = -1,
                                .producer_id = b->sequence < 0 ? -1 : p->id,
                                .producer_epoch = b->sequence < 0 ? -1 : p->epoch,
                                .base_sequence = b->sequence,
                                .last_offset_delta = (int32_t)b->n - 1,
                                .count = b->n};
    uint32_t n = 0;
    for (const struct item *i = b->first; i; i = i->next, n++)
        records[n] =
            (struct record){.offset = n,
                            .timestamp = i->at_ms,
                            .key = i->no_key ? bytes_of(NULL, 0) : text_bytes(&i->key),
                            .value = i->tombstone ? bytes_of(NULL, 0) : text_bytes(&i->value)};
    return record_batch_write(&head, records, out->arena);
}

static void tell_sent(const struct producer *p, uint32_t partition, const struct batch *b,
                      struct out *out)
{
    Producer__Sent m = PRODUCER__SENT__INIT;
    OF_BATCH(m, b, partition);
    m.broker = p->client.leaders[partition];
    m.acks = p->acks;
    m.attempt = b->attempts;
    m.producer = b->sequence < 0 ? -1 : p->id;
    m.epoch = p->epoch;
    m.sequence = b->sequence;
    out_trace(out, &m.base);
}

static void send(struct producer *p, uint32_t partition, struct batch *b, struct out *out)
{
    struct kafka_produce_partition part = {(int32_t)partition, write_batch(p, b, out)};
    struct kafka_produce_topic topic = {bytes_str(p->client.topic), {&part, 1}};
    bool trusts = p->acks == ACKS_ALL && producer_has_flaw(p, PRODUCER__FLAW__TRUST_LEADER);
    struct bytes name = producer_transacts(p) ? bytes_str(p->name) : bytes_of(NULL, 0);
    struct kafka_produce_request q = {.transactional_id = name,
                                      .acks = trusts ? 1 : p->acks,
                                      .timeout_ms = (int32_t)p->settings->request_timeout_ms,
                                      .topics = {&topic, 1}};
    node_id leader = p->client.leaders[partition];
    b->attempts++;
    b->why = "no answer came";
    tell_sent(p, partition, b, out);
    if (p->acks == 0)
        kafka_client_say(&p->client, leader, KAFKA_PRODUCE, &q, out);
    else
        b->sent = kafka_client_ask(&p->client, leader, KAFKA_PRODUCE, &q, 0, b->tag, out);
    b->again = b->sent ? 0 : kafka_client_after(&p->client, p->settings->retry_backoff_ms);
}

static bool numbers_records(const struct producer *p)
{
    return p->settings->enable_idempotence && p->acks == ACKS_ALL &&
           (producer_transacts(p) || !producer_has_flaw(p, PRODUCER__FLAW__NO_IDEMPOTENCE));
}

/* Whether it may leave as it is: an idempotent producer numbers it first, and its partition has to
 * be part of the transaction. */
static bool number(struct producer *p, uint32_t partition, struct batch *b)
{
    struct lane *lane = &p->lanes[partition];
    if (!numbers_records(p) || b->sequence >= 0)
        return true;
    if (p->id < 0 || p->renews ||
        (producer_transacts(p) && !kafka_writer_covers(&p->writer, partition)))
        return false;
    if (lane->first->sequence >= 0 && lane->numbered - lane->first->ordinal >= WINDOW)
        return false;
    b->ordinal = lane->numbered++;
    b->sequence = lane->sequence;
    lane->sequence += (int32_t)b->n;
    return true;
}

static nsec leaves(const struct producer *p, const struct batch *b)
{
    nsec linger = p->settings->linger_ms * NSEC_PER_MS;
    return b->attempts > 0 ? b->again : takes_more(p, b) ? b->since + linger : b->since;
}

static void note(struct producer *p, nsec due)
{
    p->due = due < p->due ? due : p->due;
}

/* The transaction that it belongs to cannot commit any more. */
static bool is_vain(const struct producer *p, const struct batch *b)
{
    return producer_transacts(p) && !b->sent && (p->renews || p->writer.state == WRITER_FENCED);
}

/* What was made later never leaves first, but for those with numbers while others get new ones. */
static void go_on(struct producer *p, uint32_t partition, struct out *out)
{
    struct lane *lane = &p->lanes[partition];
    uint32_t in_flight = 0, most = p->settings->max_in_flight_requests_per_connection;
    for (struct batch **at = &lane->first, *b; (b = *at);) {
        nsec over = b->since + p->settings->delivery_timeout_ms * NSEC_PER_MS;
        note(p, out_has_room(out) ? over : p->now);
        if (!out_has_room(out))
            return;
        if (p->now >= over || is_vain(p, b)) {
            give_up(p, partition, at, out);
            continue;
        }
        at = &b->next;
        if (b->sent) {
            in_flight++;
            continue;
        }
        if (p->now < leaves(p, b)) {
            note(p, leaves(p, b));
            return;
        }
        if (p->client.leaders[partition] == NODE_NONE || in_flight >= most ||
            (b->attempts > 0 && in_flight > 0))
            return;
        if (number(p, partition, b)) {
            send(p, partition, b, out);
            in_flight += b->sent;
        } else if (b->attempts == 0) { /* Nor do those behind it leave; the last may gather. */
            if (p->now < leaves(p, lane->last))
                note(p, leaves(p, lane->last));
            return;
        }
    }
}

/* --- who it is --- */

/* A batch may still be kept under the numbers that it has. */
static bool has_numbers_out(const struct producer *p)
{
    for (uint32_t i = 0; i < p->client.n_partitions; i++)
        for (const struct batch *b = p->lanes[i].first; b && b->attempts > 0; b = b->next)
            if (b->sequence >= 0)
                return true;
    return false;
}

static void identify(struct producer *p, struct out *out)
{
    struct kafka_init_producer_id_request q = {
        .transaction_timeout_ms = INT32_MAX, .producer_id = -1, .producer_epoch = -1};
    bool wants = numbers_records(p) && (p->id < 0 || p->renews) && !producer_transacts(p);
    if (!wants || p->identifies || kafka_client_any(&p->client) == NODE_NONE || has_numbers_out(p))
        return;
    if (p->now >= p->identify_at)
        p->identifies = kafka_client_ask(&p->client, kafka_client_any(&p->client),
                                         KAFKA_INIT_PRODUCER_ID, &q, 0, 0, out);
    else
        note(p, p->identify_at);
}

static void count_anew(struct producer *p, int64_t id, int16_t epoch)
{
    p->id = id;
    p->epoch = epoch;
    p->renews = false;
    for (uint32_t i = 0; i < CLIENT_PARTITIONS_MAX; i++)
        p->lanes[i].sequence = 0;
}

static void take_id(struct producer *p, const struct kafka_init_producer_id_response *r)
{
    p->identifies = false;
    p->identify_at = kafka_client_after(&p->client, p->settings->retry_backoff_ms);
    if (r && !r->error)
        count_anew(p, r->producer_id, r->producer_epoch);
}

static void take_written(struct producer *p, const struct kafka_told *t, struct out *out)
{
    const struct kafka_writer *w = &p->writer;
    bool was_named = w->state != WRITER_NONE;
    kafka_writer_told(&p->writer, &p->client, t, out);
    if (!was_named && w->state == WRITER_READY)
        count_anew(p, w->producer, w->epoch);
}

/* --- answers --- */

static struct batch **find(struct producer *p, uint64_t tag, uint32_t *partition)
{
    for (*partition = 0; *partition < p->client.n_partitions; ++*partition)
        for (struct batch **at = &p->lanes[*partition].first; *at && (*at)->attempts > 0;
             at = &(*at)->next)
            if ((*at)->tag == tag)
                return at;
    return NULL;
}

static void confirm(struct producer *p, uint32_t partition, struct batch **at, int64_t offset,
                    struct out *out)
{
    Producer__Confirmed m = PRODUCER__CONFIRMED__INIT;
    OF_BATCH(m, *at, partition);
    m.offset = offset;
    m.acks = p->acks;
    m.took_ns = p->now - (*at)->since;
    out_trace(out, &m.base);
    p->confirmed += (*at)->n;
    if (offset >= 0)
        p->lanes[partition].acknowledged = offset + (*at)->n;
    forget(p, &p->lanes[partition], at);
}

/* Whether it makes no sense to send the same once more. */
static bool is_final(int error)
{
    return error == KAFKA_MESSAGE_TOO_LARGE || error == KAFKA_INVALID_RECORD ||
           error == KAFKA_INVALID_TOPIC || error == KAFKA_INVALID_REQUIRED_ACKS ||
           error == KAFKA_INVALID_TXN_STATE || error == KAFKA_INVALID_PRODUCER_ID_MAPPING;
}

/* Its numbers are of no use any more. */
static bool is_out_of_turn(int error)
{
    return error == KAFKA_OUT_OF_ORDER_SEQUENCE || error == KAFKA_UNKNOWN_PRODUCER_ID ||
           error == KAFKA_INVALID_PRODUCER_EPOCH;
}

static void fail(struct producer *p, uint32_t partition, struct batch **at, int error,
                 struct out *out)
{
    struct batch *b = *at;
    Producer__Failed m = PRODUCER__FAILED__INIT;
    OF_BATCH(m, b, partition);
    b->why = error ? kafka_error_name(error) : "no answer came";
    m.why = (char *)(uintptr_t)b->why;
    out_trace(out, &m.base);
    b->sent = false;
    b->again = kafka_client_after(&p->client, p->settings->retry_backoff_ms);
    kafka_client_doubts(&p->client);
    bool first = at == &p->lanes[partition].first;
    if (producer_transacts(p) && kafka_writer_is_old(error))
        kafka_writer_fenced(&p->writer, b->why, out);
    if (is_out_of_turn(error) && (first || p->renews)) {
        b->sequence = -1; /* Else those before it come first. */
        p->renews = true;
    }
    if (is_final(error))
        give_up(p, partition, at, out);
}

static void take_produced(struct producer *p, const struct kafka_told *t, struct out *out)
{
    const struct kafka_produce_response *r = t->answer;
    bool whole = r && r->topics.n == 1 && r->topics.at[0].partitions.n == 1;
    const struct kafka_produced_partition *did = whole ? r->topics.at[0].partitions.at : NULL;
    uint32_t partition;
    struct batch **at = find(p, t->tag, &partition);
    if (!at) /* It was given up. */
        return;
    if (did && (!did->error || did->error == KAFKA_DUPLICATE_SEQUENCE))
        confirm(p, partition, at, did->base_offset, out);
    else
        fail(p, partition, at, did ? did->error : 0, out);
}

void sender_told(struct producer *p, const struct kafka_told *t, struct out *out)
{
    if (t->api == KAFKA_PRODUCE)
        take_produced(p, t, out);
    else if (producer_transacts(p) && t->api != KAFKA_METADATA)
        take_written(p, t, out);
    else if (t->api == KAFKA_INIT_PRODUCER_ID)
        take_id(p, t->answer);
}

static void forget_unasked(struct producer *p, uint32_t partition)
{
    struct lane *lane = &p->lanes[partition];
    while (lane->first && lane->first->attempts > 0)
        forget(p, lane, &lane->first);
}

/* Kafka Streams trims its repartition topics in this way. The replies are not needed. */
static void delete_records(struct producer *p, struct out *out)
{
    uint32_t interval_ms = p->settings->delete_records_interval_ms;
    if (interval_ms == 0)
        return;
    for (uint32_t i = 0; p->now >= p->delete_at && i < p->client.n_partitions; i++) {
        struct kafka_delete_records_partition part = {(int32_t)i, p->lanes[i].acknowledged};
        struct kafka_delete_records_topic topic = {bytes_str(p->client.topic), {&part, 1}};
        struct kafka_delete_records_request q = {{&topic, 1},
                                                 (int32_t)p->settings->request_timeout_ms};
        if (part.offset > 0 && p->client.leaders[i] != NODE_NONE && out_has_room(out))
            kafka_client_say(&p->client, p->client.leaders[i], KAFKA_DELETE_RECORDS, &q, out);
    }
    if (p->now >= p->delete_at)
        p->delete_at = kafka_client_after(&p->client, interval_ms);
    note(p, p->delete_at);
}

void sender_go_on(struct producer *p, struct out *out)
{
    p->due = NSEC_NEVER;
    for (uint32_t i = 0; i < p->client.n_partitions; i++) {
        go_on(p, i, out);
        if (p->acks == 0) /* Nobody tells of them. */
            forget_unasked(p, i);
    }
    identify(p, out);
    delete_records(p, out);
}
