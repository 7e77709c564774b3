/* What a worker asks brokers, one question at a time, until each is answered well. */
#include "codec/kafka_errors.h"
#include "codec/record_batch.h"
#include "core/step_memory.h"
#include "kafka/given.h"
#include "protocols/worker/state.h"

#include <inttypes.h>
#include <stdio.h>

enum { EARLIEST = -2, READ_COMMITTED = 1, ACKS_ALL = -1, FETCH_BYTES = 1 << 20 };

static void ask(struct worker *w, node_id to, enum kafka_api api, const void *request,
                uint32_t within_ms, struct out *out)
{
    bool asked = to && kafka_client_ask(&w->client, to, api, request, within_ms, w->asked + 1, out);
    w->asks = asked ? ++w->asked : 0;
    if (!asked) { /* Nobody leads, or too much is under way. */
        w->again = kafka_client_after(&w->client, w->settings->retry_backoff_ms);
        w->due = w->again < w->due ? w->again : w->due;
    }
}

/* --- questions --- */

void ask_name(struct worker *w, struct out *out)
{
    struct kafka_init_producer_id_request q = {
        .transaction_timeout_ms = INT32_MAX, .producer_id = -1, .producer_epoch = -1};
    w->did =
        worker_transacts(w) ? w->writer.state == WRITER_READY : !w->settings->enable_idempotence;
    /* Reusing sequence numbers within an epoch would make new results look like duplicates. */
    if (!worker_transacts(w) || w->sequence_of != w->writer.producer || w->epoch != w->writer.epoch)
        w->sequence = 0;
    if (w->did) {
        w->sequence_of = w->writer.producer;
        w->producer = worker_transacts(w) ? w->writer.producer : -1;
        w->epoch = w->writer.epoch;
    } else if (!worker_transacts(w)) {
        ask(w, kafka_client_any(&w->client), KAFKA_INIT_PRODUCER_ID, &q, 0, out);
    }
}

static void ask_coordinator(struct worker *w, struct out *out)
{
    struct kafka_find_coordinator_request q = {.key = bytes_str(w->settings->group_id)};
    ask(w, kafka_client_any(&w->client), KAFKA_FIND_COORDINATOR, &q, 0, out);
}

static void ask_start(struct worker *w, struct out *out)
{
    struct kafka_list_offsets_partition part = {
        .index = (int32_t)w->partition, .current_leader_epoch = -1, .timestamp = EARLIEST};
    struct kafka_list_offsets_topic topic = {bytes_str(w->client.topic), {&part, 1}};
    struct kafka_list_offsets_request q = {.replica_id = -1, .topics = {&topic, 1}};
    ask(w, w->client.leaders[w->partition], KAFKA_LIST_OFFSETS, &q, 0, out);
}

void ask_bookmark(struct worker *w, struct out *out)
{
    int32_t partition = (int32_t)w->partition;
    struct kafka_topic_partitions topic = {bytes_str(w->client.topic), {&partition, 1}};
    struct kafka_offset_fetch_request q = {
        bytes_str(w->settings->group_id), {&topic, 1}, .require_stable = true};
    if (w->has_no_mark)
        ask_start(w, out);
    else if (!w->coordinator)
        ask_coordinator(w, out);
    else
        ask(w, w->coordinator, KAFKA_OFFSET_FETCH, &q, 0, out);
}

void ask_records(struct worker *w, struct out *out)
{
    uint32_t wait_ms = w->settings->fetch_max_wait_ms;
    struct kafka_fetch_partition part = {.index = (int32_t)w->partition,
                                         .current_leader_epoch = -1,
                                         .fetch_offset = w->offset,
                                         .log_start_offset = -1,
                                         .max_bytes = FETCH_BYTES};
    struct kafka_fetch_topic topic = {bytes_str(w->client.topic), {&part, 1}};
    struct kafka_fetch_request q = {.replica_id = -1,
                                    .max_wait_ms = (int32_t)wait_ms,
                                    .min_bytes = 1,
                                    .max_bytes = FETCH_BYTES,
                                    .isolation_level = READ_COMMITTED,
                                    .session_epoch = -1,
                                    .topics = {&topic, 1},
                                    .rack = bytes_str("")};
    ask(w, w->client.leaders[w->partition], KAFKA_FETCH, &q, wait_ms, out);
}

void ask_mark(struct worker *w, struct out *out)
{
    struct kafka_offset_commit_partition part = {
        .index = (int32_t)w->partition, .offset = w->behind, .leader_epoch = -1, .timestamp = -1};
    struct kafka_offset_commit_topic topic = {bytes_str(w->client.topic), {&part, 1}};
    struct kafka_offset_commit_request q = {.group_id = bytes_str(w->settings->group_id),
                                            .generation_id = -1,
                                            .member_id = bytes_str(""),
                                            .retention_time_ms = -1,
                                            .topics = {&topic, 1}};
    if (w->coordinator)
        ask(w, w->coordinator, KAFKA_OFFSET_COMMIT, &q, 0, out);
    else
        ask_coordinator(w, out);
}

/* --- results --- */

static int64_t *offsets_of(const struct worker *w, struct out *out)
{
    int64_t *offsets = step_alloc(out, w->n_taken * sizeof *offsets);
    for (uint32_t i = 0; i < w->n_taken; i++)
        offsets[i] = w->taken[i].offset;
    return offsets;
}

/* Of all that is told of records. */
#define OF_RECORDS(m)                                                                              \
    ((m).partition = w->partition, (m).n_offsets = w->n_taken, (m).offsets = offsets_of(w, out))

static struct bytes write_results(const struct worker *w, struct out *out)
{
    enum { KEY_MAX = 40 };
    struct record *records = step_alloc(out, w->n_taken * sizeof *records);
    struct record_batch head = {.attributes = worker_transacts(w) ? RECORD_BATCH_TRANSACTIONAL : 0,
                                .base_timestamp = w->at_ms,
                                .max_timestamp = w->at_ms,
                                .leader_epoch = -1,
                                .producer_id = w->producer,
                                .producer_epoch = w->producer < 0 ? -1 : w->epoch,
                                .base_sequence = w->producer < 0 ? -1 : w->sequence,
                                .last_offset_delta = (int32_t)w->n_taken - 1,
                                .count = w->n_taken};
    for (uint32_t i = 0; i < w->n_taken; i++) {
        char *key = step_alloc(out, KEY_MAX);
        (void)snprintf(key, KEY_MAX, "%u/%" PRId64, w->partition, w->taken[i].offset);
        records[i] = (struct record){.offset = i,
                                     .timestamp = w->at_ms,
                                     .key = bytes_str(key),
                                     .value = text_bytes(&w->taken[i].value)};
    }
    return record_batch_write(&head, records, out->arena);
}

static void tell_sent(const struct worker *w, struct out *out)
{
    Worker__Sent m = WORKER__SENT__INIT;
    OF_RECORDS(m);
    m.to = w->to;
    m.attempt = w->attempts;
    m.producer = w->producer;
    m.epoch = w->epoch;
    m.sequence = w->producer < 0 ? -1 : w->sequence;
    out_trace(out, &m.base);
}

static void ask_leader(struct worker *w, struct out *out)
{
    struct kafka_metadata_wanted topic = {.name = bytes_str(w->settings->results)};
    struct kafka_metadata_request q = {.topics = {&topic, 1}, .allow_auto_topic_creation = true};
    ask(w, kafka_client_any(&w->client), KAFKA_METADATA, &q, 0, out);
}

void ask_write(struct worker *w, struct out *out)
{
    if (!w->leader) {
        ask_leader(w, out);
        return;
    }
    if (worker_transacts(w) && !kafka_writer_covers(&w->writer, w->to))
        return;
    w->at_ms = w->attempts++ ? w->at_ms : w->wall_ms;
    struct kafka_produce_partition part = {(int32_t)w->to, write_results(w, out)};
    struct kafka_produce_topic topic = {bytes_str(w->settings->results), {&part, 1}};
    struct kafka_produce_request q = {.transactional_id = worker_transacts(w) ? bytes_str(w->name)
                                                                              : bytes_of(NULL, 0),
                                      .acks = ACKS_ALL,
                                      .timeout_ms = (int32_t)w->settings->request_timeout_ms,
                                      .topics = {&topic, 1}};
    tell_sent(w, out);
    ask(w, w->leader, KAFKA_PRODUCE, &q, 0, out);
}

/* --- answers: each returns an error, or 0 --- */

static int take_name(struct worker *w, const struct kafka_init_producer_id_response *r)
{
    w->producer = r->producer_id;
    w->epoch = r->producer_epoch;
    w->did = !r->error;
    return r->error;
}

static int take_coordinator(struct worker *w, const struct kafka_find_coordinator_response *r)
{
    w->coordinator = r->error || r->node_id <= 0 ? NODE_NONE : (node_id)r->node_id;
    return w->coordinator ? 0 : KAFKA_COORDINATOR_NOT_AVAILABLE;
}

static void begin_at(struct worker *w, int64_t offset, struct out *out)
{
    Worker__Began m = WORKER__BEGAN__INIT;
    m.partition = w->partition;
    m.offset = w->offset = offset;
    m.bookmark = !w->has_no_mark;
    out_trace(out, &m.base);
    w->did = true;
}

static int take_bookmark(struct worker *w, const struct kafka_offset_fetch_response *r,
                         struct out *out)
{
    const struct kafka_offset_fetched_partition *p =
        r->topics.n == 1 && r->topics.at->partitions.n == 1 ? r->topics.at->partitions.at : NULL;
    int error = r->error || !p ? r->error : p->error;
    if (error || !p)
        return error ? error : KAFKA_UNKNOWN_SERVER_ERROR;
    w->has_no_mark = p->offset < 0;
    if (!w->has_no_mark)
        begin_at(w, p->offset, out);
    return 0;
}

static int take_start(struct worker *w, const struct kafka_list_offsets_response *r,
                      struct out *out)
{
    const struct kafka_listed_offset *p =
        r->topics.n == 1 && r->topics.at->partitions.n == 1 ? r->topics.at->partitions.at : NULL;
    if (p && !p->error && p->offset >= 0)
        begin_at(w, p->offset, out);
    return p ? p->error : KAFKA_UNKNOWN_SERVER_ERROR;
}

/* As many as it takes at a time; false: there are more. */
static bool take(struct worker *w, const struct record_batch *b, const struct record *records)
{
    uint32_t most = w->settings->max_poll_records;
    if (!w->settings->by_itself && w->to_do < most)
        most = w->to_do;
    for (uint32_t i = 0; i < b->count; i++) {
        if (records[i].offset < w->behind)
            continue; /* A fetch begins with the whole batch. */
        if (w->n_taken >= most)
            return false;
        w->taken[w->n_taken++] = (struct taken){records[i].offset, text_of(records[i].value)};
        w->behind = records[i].offset + 1;
    }
    w->behind = b->base_offset + b->last_offset_delta + 1;
    return true;
}

static void tell_took(const struct worker *w, struct out *out)
{
    Worker__Took m = WORKER__TOOK__INIT;
    OF_RECORDS(m);
    out_trace(out, &m.base);
}

static int take_records(struct worker *w, const struct kafka_fetch_response *r, struct out *out)
{
    const struct kafka_fetched_partition *p =
        r->topics.n == 1 && r->topics.at->partitions.n == 1 ? r->topics.at->partitions.at : NULL;
    int error = r->error || !p ? r->error : p->error;
    if (error || !p)
        return error ? error : KAFKA_UNKNOWN_SERVER_ERROR;
    struct given given = given_begin(p, out);
    struct bytes all = p->records;
    struct record_batch b;
    struct record *records = NULL;
    w->behind = w->offset;
    for (bool more = true; more && record_batch_read(all, &b) == 1;
         all = bytes_of(all.base + b.whole.len, all.len - b.whole.len)) {
        bool is_given = given_takes(&given, &b);
        if (!record_batch_sound(&b) || (is_given && record_batch_unpack(&b, out->arena, &records)))
            break; /* Asked for again. */
        if (is_given)
            more = take(w, &b, records);
        else
            w->behind = b.base_offset + b.last_offset_delta + 1;
    }
    w->did = w->n_taken > 0;
    w->attempts = 0;
    if (w->did)
        tell_took(w, out);
    else
        w->offset = w->behind;
    return 0;
}

static int take_leader(struct worker *w, const struct kafka_metadata_response *r)
{
    const struct kafka_metadata_topic *t = r->topics.n == 1 ? r->topics.at : NULL;
    if (!t || t->error || t->partitions.n == 0)
        return t && t->error ? t->error : KAFKA_LEADER_NOT_AVAILABLE;
    w->to = w->partition % t->partitions.n;
    for (uint32_t i = 0; i < t->partitions.n; i++)
        if (t->partitions.at[i].index == (int32_t)w->to && t->partitions.at[i].leader_id > 0)
            w->leader = (node_id)t->partitions.at[i].leader_id;
    return w->leader ? 0 : KAFKA_LEADER_NOT_AVAILABLE;
}

static int take_written(struct worker *w, const struct kafka_produce_response *r, struct out *out)
{
    const struct kafka_produced_partition *p =
        r->topics.n == 1 && r->topics.at->partitions.n == 1 ? r->topics.at->partitions.at : NULL;
    if (!p || (p->error && p->error != KAFKA_DUPLICATE_SEQUENCE))
        return p ? p->error : KAFKA_UNKNOWN_SERVER_ERROR;
    Worker__Wrote m = WORKER__WROTE__INIT;
    OF_RECORDS(m);
    m.to = w->to;
    m.offset = p->base_offset;
    out_trace(out, &m.base);
    w->sequence += (int32_t)w->n_taken;
    w->did = true;
    return 0;
}

void tell_marked(const struct worker *w, struct out *out)
{
    Worker__Marked m = WORKER__MARKED__INIT;
    m.partition = w->partition;
    m.offset = w->behind;
    out_trace(out, &m.base);
}

static int take_marked(struct worker *w, const struct kafka_offset_commit_response *r,
                       struct out *out)
{
    const struct kafka_partition_error *p =
        r->topics.n == 1 && r->topics.at->partitions.n == 1 ? r->topics.at->partitions.at : NULL;
    if (!p || p->error)
        return p ? p->error : KAFKA_UNKNOWN_SERVER_ERROR;
    tell_marked(w, out);
    w->did = true;
    return 0;
}

static int take_answer(struct worker *w, const struct kafka_told *t, struct out *out)
{
    const void *r = t->answer;
    switch (t->api) {
    case KAFKA_INIT_PRODUCER_ID:
        return take_name(w, r);
    case KAFKA_FIND_COORDINATOR:
        return take_coordinator(w, r);
    case KAFKA_OFFSET_FETCH:
        return take_bookmark(w, r, out);
    case KAFKA_LIST_OFFSETS:
        return take_start(w, r, out);
    case KAFKA_FETCH:
        return take_records(w, r, out);
    case KAFKA_METADATA:
        return take_leader(w, r);
    case KAFKA_PRODUCE:
        return take_written(w, r, out);
    default:
        return take_marked(w, r, out);
    }
}

/* The record that its bookmark names: it goes on with the first that there is. */
static bool is_gone(const struct kafka_told *t, int error)
{
    return t->api == KAFKA_FETCH && error == KAFKA_OFFSET_OUT_OF_RANGE;
}

/* What it had to do is not to be done so: it goes on at its bookmark. */
static bool is_final(const struct kafka_told *t, int error)
{
    return error == KAFKA_OUT_OF_ORDER_SEQUENCE || error == KAFKA_UNKNOWN_PRODUCER_ID ||
           error == KAFKA_INVALID_TXN_STATE || error == KAFKA_INVALID_PRODUCER_ID_MAPPING ||
           is_gone(t, error);
}

static void fail(struct worker *w, const struct kafka_told *t, int error, struct out *out)
{
    Worker__Failed m = WORKER__FAILED__INIT;
    const char *why = t->answer ? kafka_error_name(error) : "no answer came";
    m.what = (char *)(uintptr_t)kafka_api_name((int)t->api);
    m.why = (char *)(uintptr_t)why;
    out_trace(out, &m.base);
    w->again = kafka_client_after(&w->client, w->settings->retry_backoff_ms);
    kafka_client_doubts(&w->client);
    if (t->api == KAFKA_PRODUCE)
        w->leader = NODE_NONE;
    else if (t->api == KAFKA_OFFSET_FETCH || t->api == KAFKA_OFFSET_COMMIT)
        w->coordinator = NODE_NONE;
    if (worker_transacts(w) && kafka_writer_is_old(error))
        kafka_writer_fenced(&w->writer, why, out);
    else if (is_final(t, error))
        steps_begin(w, out);
    w->has_no_mark = w->has_no_mark || is_gone(t, error);
}

void questions_told(struct worker *w, const struct kafka_told *t, struct out *out)
{
    if (t->tag == 0 && t->api != KAFKA_METADATA)
        kafka_writer_told(&w->writer, &w->client, t, out);
    if (t->tag == 0 || t->tag != w->asks)
        return;
    w->asks = 0;
    int error = t->answer ? take_answer(w, t, out) : KAFKA_REQUEST_TIMED_OUT;
    if (error)
        fail(w, t, error, out);
}
