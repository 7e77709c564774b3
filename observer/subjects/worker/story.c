/* Draws workers that turn the orders of one partition into bills, the broker's log of bills, and
 * what a read_committed consumer receives from it. The workers' guarantee must be exactly-once.
 * `shows` may list epochs, which adds the producer epoch to the workers' and the broker's states.
 */
#include "subjects/kafka/story_wire.h"

#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "worker.pb-c.h"

#include <string.h>

struct order {
    char *name;
    unsigned bills;   /* How many the consumer has received. */
    unsigned rereads; /* How often it has received one of them again. */
    unsigned takes;   /* How often a worker has processed it. */
    uint32_t workers; /* A bit for each node that has processed it. */
};

struct record {
    char *label;
    int64_t producer;
    uint32_t checksum;
    enum tone tone;
    bool is_pending, is_aborted;
};

struct pipeline {
    struct story_run *run;
    const char *results;  /* The topic of the bills. */
    struct order *orders; /* By offset. */
    struct record *log;
    Edit__Entry **received;
    size_t n_orders, n_log, n_received;
    int64_t committed, next_unread;           /* Offsets of the orders and of the bills. */
    const Kafka__Transaction *transaction;    /* The latest state of the first transactional ID. */
    struct story_message *request, *rejected; /* The broker's latest, and the latest it fenced. */
    const Kafka__Appended *batch;             /* The latest one. */
    const Worker__Sent *sent[FIGURE_LANES_MAX + 1];
    const Writer__Named *identity[FIGURE_LANES_MAX + 1];
    bool uses_transactions, has_stored_retry;
    unsigned aborted;
    uint32_t fenced; /* A bit for each node. */
};

/* --- messages --- */

/* A whole producer ID is too long for a label, and its last digits tell the producers apart. */
static int short_id(int64_t producer)
{
    return (int)(producer % 1000);
}

static bool is_worker(const struct pipeline *p, uint32_t node)
{
    return strcmp(figure_protocol(p->run->figure, node), "worker") == 0;
}

static const char *label_request(const struct pipeline *p, uint32_t node, int api)
{
    const Worker__Sent *sent = p->sent[node];
    if (api == KAFKA_PRODUCE && sent)
        return sent->sequence < 0 || p->uses_transactions
                   ? "bill"
                   : story_text(p->run, "bill (ID %d, #%d)", short_id(sent->producer),
                                sent->sequence);
    if (api == KAFKA_OFFSET_COMMIT || api == KAFKA_TXN_OFFSET_COMMIT)
        return "offset";
    return api == KAFKA_END_TXN ? "commit" : NULL;
}

static void draw_request(struct pipeline *p, const struct story_event *e, int api)
{
    struct story_run *run = p->run;
    const char *label = label_request(p, e->node, api);
    const Edit__Mark *state = run->states[e->node];
    if (label)
        story_arrow(e->sent, EDIT__ARROW__WEIGHT__MAJOR,
                    api == KAFKA_PRODUCE ? TONE_DATA : TONE_VOTE, label);
    const char *autostart = story_setting_of(run, e->node, "by_itself");
    const bool is_restart = state && state->to_ms < e->at;
    if (api == KAFKA_FETCH || !state || (is_restart && autostart && strcmp(autostart, "true") != 0))
        story_enter(run, e->node, e->at, TONE_IDLE, "idle");
    else if (api == KAFKA_INIT_PRODUCER_ID || is_restart)
        story_enter(run, e->node, e->at, TONE_BEAT, "starting|…");
}

static const char *label_identity(const struct pipeline *p,
                                  const struct kafka_init_producer_id_response *init)
{
    if (!p->uses_transactions)
        return story_text(p->run, "new ID %d", short_id(init->producer_id));
    return story_shows(p->run, "epochs") ? story_text(p->run, "epoch %d", init->producer_epoch)
                                         : "registered";
}

static void draw_response(const struct pipeline *p, struct story_message *m,
                          struct kafka_exchange x)
{
    const struct kafka_init_producer_id_response *init =
        x.api == KAFKA_INIT_PRODUCER_ID ? x.response : NULL;
    const struct kafka_produce_response *ack = x.api == KAFKA_PRODUCE ? x.response : NULL;
    if (m->request == p->rejected)
        story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_FAULT, "rejected");
    else if (init && !init->error)
        story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, TONE_REQUEST, label_identity(p, init));
    else if (x.api == KAFKA_FETCH && !x.response) /* It holds records. */
        story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, TONE_REQUEST,
                    is_worker(p, m->arrow->to) ? "order" : "");
    else if (x.api == KAFKA_TXN_OFFSET_COMMIT)
        story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, TONE_IDLE, "pending");
    else if (ack && ack->topics.n && !ack->topics.at->partitions.at->error)
        story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, TONE_IDLE, "ack");
    else if (m->request->arrow->weight != EDIT__ARROW__WEIGHT__HIDDEN)
        story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, TONE_IDLE, "");
}

static void draw_message(struct pipeline *p, const struct story_event *e)
{
    const struct kafka_exchange x = kafka_story_decode(e->sent, p->run->pool);
    if (e->sent->request)
        draw_response(p, e->sent, x);
    else if (is_worker(p, e->node))
        draw_request(p, e, x.api);
    else if (x.api == KAFKA_OFFSET_COMMIT)
        story_arrow(e->sent, EDIT__ARROW__WEIGHT__MAJOR, TONE_VOTE, "offset");
}

/* --- the broker --- */

static void draw_record(const struct pipeline *p, Edit__Mark *mark, const struct record *record)
{
    Edit__Entry *entry = kafka_story_add_entry(p->run, mark, record->label, record->tone);
    entry->tentative = record->is_pending;
    entry->deleted = record->is_aborted;
}

static void draw_log(const struct pipeline *p, const struct story_event *e)
{
    const int offset = (int)p->committed;
    if (p->transaction && story_shows(p->run, "epochs"))
        story_enter(p->run, e->node, e->at, TONE_IDLE, "ID “%s” has epoch %d|epoch %d",
                    p->transaction->id, p->transaction->epoch, p->transaction->epoch);
    else
        story_enter(p->run, e->node, e->at, TONE_IDLE, "committed offset %d|offset %d", offset,
                    offset);
    /* A lane has room for one log, so the orders lie beside the first worker, which reads them. */
    Edit__Mark *mark = story_mark(p->run, EDIT__MARK__KIND__LOG, p->run->figure->lanes[0]->node,
                                  e->at, TONE_IDLE, "orders, at offset %d", offset);
    for (size_t i = 0; i < p->n_orders; i++)
        kafka_story_add_entry(p->run, mark, p->orders[i].name, TONE_REQUEST)->tentative =
            (int)i >= offset;
    mark = story_mark(p->run, EDIT__MARK__KIND__LOG, e->node, e->at, TONE_IDLE, "bills");
    for (size_t i = 0; i < p->n_log; i++)
        draw_record(p, mark, &p->log[i]);
}

static void append(struct pipeline *p, const struct story_event *e, struct record record)
{
    POOL_APPEND(p->run->pool, p, log, record);
    draw_record(
        p, story_mark(p->run, EDIT__MARK__KIND__LOG_CHANGE, e->node, e->at, TONE_IDLE, "%s", ""),
        &record);
    draw_log(p, e);
}

static void take_record(struct pipeline *p, const struct story_event *e, const Kafka__Record *m)
{
    char *name = pool_printf(p->run->pool, "%.*s", (int)m->value.len, m->value.data);
    if (strcmp(m->topic, p->results) != 0) {
        POOL_APPEND(p->run->pool, p, orders, (struct order){.name = name});
        story_mark(p->run, EDIT__MARK__KIND__TOTAL, 0, e->at, TONE_IDLE, "0|bills for %s", name);
        draw_log(p, e);
        return;
    }
    for (size_t i = 0; i < p->n_log; i++)
        p->has_stored_retry |= p->batch->producer < 0 && p->log[i].checksum == p->batch->checksum;
    append(p, e,
           (struct record){name, p->batch->producer, p->batch->checksum, TONE_DATA,
                           .is_pending = p->uses_transactions});
}

static void take_marker(struct pipeline *p, const struct story_event *e, const Kafka__Marker *m)
{
    for (struct record *record = p->log; record < p->log + p->n_log; record++) {
        if (!record->is_pending || record->producer != m->producer)
            continue;
        record->is_pending = false;
        record->is_aborted = !m->committed;
        p->aborted += record->is_aborted;
    }
    char *label = pool_printf(p->run->pool, "%s", m->committed ? "✓" : "✗");
    append(p, e, (struct record){label, .tone = m->committed ? TONE_VOTE : TONE_CONTROL});
}

static void follow_broker(struct pipeline *p, const struct story_event *e)
{
    const Kafka__Appended *batch = STORY_AS(e, kafka__appended);
    const Kafka__Record *record = STORY_AS(e, kafka__record);
    const Kafka__Marker *marker = STORY_AS(e, kafka__marker);
    const Kafka__Bookmark *commit = STORY_AS(e, kafka__bookmark);
    const Kafka__Confirmed *ack = STORY_AS(e, kafka__confirmed);
    const Kafka__Transaction *transaction = STORY_AS(e, kafka__transaction);
    const Kafka__Fenced *fenced = STORY_AS(e, kafka__fenced);
    p->batch = batch ? batch : p->batch;
    p->request = e->received && !e->received->request ? e->received : p->request;
    p->uses_transactions |= transaction != NULL;
    if (record && p->batch && record->partition == 0 && strncmp(record->topic, "__", 2) != 0) {
        take_record(p, e, record);
    } else if (marker && strcmp(marker->topic, p->results) == 0) {
        take_marker(p, e, marker);
    } else if (transaction &&
               (!p->transaction || strcmp(transaction->id, p->transaction->id) == 0)) {
        p->transaction = transaction;
        draw_log(p, e);
    } else if (fenced && p->request) {
        p->rejected = p->request;
        story_arrow(p->rejected, EDIT__ARROW__WEIGHT__MAJOR, TONE_CONTROL,
                    story_text(p->run, "epoch %d", fenced->epoch));
    } else if (commit && strcmp(commit->topic, p->results) != 0) {
        p->committed = commit->offset;
        draw_log(p, e);
    } else if (ack && ack->again && strcmp(ack->topic, p->results) == 0) {
        story_mark(p->run, EDIT__MARK__KIND__NOTE, e->node, e->at, TONE_DATA,
                   "already has this number|retry");
        story_fact(p->run, true, "deduplicated");
    }
}

/* --- the clients --- */

static void take_order(struct pipeline *p, const struct story_event *e, struct order *order)
{
    const Writer__Named *identity = p->identity[e->node];
    story_fact(p->run, order->workers, "reprocessed");
    order->takes++;
    order->workers |= 1U << e->node;
    if (identity && story_shows(p->run, "epochs"))
        story_enter(p->run, e->node, e->at, TONE_REQUEST, "%s, with epoch %d|epoch %d|%s",
                    order->name, identity->epoch, identity->epoch, order->name);
    else
        story_enter(p->run, e->node, e->at, TONE_REQUEST, "processing %s|%s", order->name,
                    order->name);
}

static void receive_bill(struct pipeline *p, const struct story_event *e, struct order *order,
                         int64_t offset)
{
    struct story_run *run = p->run;
    if (offset < p->next_unread) {
        order->rereads++;
    } else {
        order->bills++;
        p->next_unread = offset + 1;
    }
    const unsigned count = order->bills + order->rereads;
    const enum tone tone = count > 1 ? TONE_FAULT : TONE_DATA;
    Edit__Mark *mark =
        story_mark(run, EDIT__MARK__KIND__LOG_CHANGE, e->node, e->at, TONE_IDLE, "%s", "");
    Edit__Entry *entry = kafka_story_add_entry(run, mark, order->name, tone);
    POOL_APPEND(run->pool, p, received, entry);
    mark = story_mark(run, EDIT__MARK__KIND__LOG, e->node, e->at, TONE_IDLE, "bills received");
    mark->entries = p->received;
    mark->n_entries = p->n_received;
    story_enter(run, e->node, e->at, TONE_IDLE, "%s", "");
    story_mark(run, EDIT__MARK__KIND__TOTAL, 0, e->at, tone, "%u|bill%s for %s", count,
               count == 1 ? "" : "s", order->name);
}

static void follow_client(struct pipeline *p, const struct story_event *e)
{
    const Worker__Took *took = STORY_AS(e, worker__took);
    const Worker__Sent *sent = STORY_AS(e, worker__sent);
    const Writer__Named *identity = STORY_AS(e, writer__named);
    const Consumer__Read *read = STORY_AS(e, consumer__read);
    p->sent[e->node] = sent ? sent : p->sent[e->node];
    p->identity[e->node] = identity ? identity : p->identity[e->node];
    for (size_t i = 0; i < p->n_orders; i++) {
        if (took && took->n_offsets && took->offsets[0] == (int64_t)i)
            take_order(p, e, &p->orders[i]);
        const char *key = read ? story_text(p->run, "0/%zu", i) : NULL;
        if (key && bytes_equal(bytes_of(read->key.data, read->key.len), bytes_str(key)))
            receive_bill(p, e, &p->orders[i], read->offset);
    }
    if (STORY_AS(e, writer__fenced)) {
        story_enter(p->run, e->node, e->at, TONE_CONTROL, "fenced, so it stops|fenced");
        p->fenced |= 1U << e->node;
    }
}

/* --- the verdict --- */

static void conclude_duplicate(const struct pipeline *p, const struct order *order)
{
    struct story_run *run = p->run;
    const char *workers = story_names(run, order->workers);
    const unsigned n = order->bills + order->rereads;
    story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, story_text(run, "%u bills|%u×", n, n),
                   "The mailer receives **%u bills** for one %s order.", n, order->name);
    story_fact(run, order->bills > 2, "three-bills");
    if (p->has_stored_retry)
        story_cause(run, "The broker cannot tell a retry from a new bill, so it stores both.");
    else if (order->workers & (order->workers - 1))
        story_cause(run, "%s each process the order.", workers);
    else if (order->takes > 1)
        story_cause(run, "%s resumes at the committed offset, which still points to %s.", workers,
                    order->name);
}

static void conclude(const struct pipeline *p)
{
    struct story_run *run = p->run;
    const struct order *repeated = NULL, *waiting = NULL, *reread = NULL;
    for (size_t i = p->n_orders; i-- > 0;) {
        repeated = p->orders[i].bills > 1 ? &p->orders[i] : repeated;
        reread = p->orders[i].rereads ? &p->orders[i] : reread;
        waiting = p->orders[i].bills == 0 ? &p->orders[i] : waiting;
    }
    story_fact(run, p->aborted, "aborted");
    story_fact(run, p->aborted > 1, "aborted-twice");
    story_fact(run, p->fenced, "fenced");
    story_fact(run, reread, "reread");
    if (repeated) {
        conclude_duplicate(p, repeated);
        return;
    }
    if (waiting)
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_CONTROL, "no bill|none|0",
                       "The mailer receives **no bill** for %s.", waiting->name);
    else if (reread) /* Kafka has kept its guarantee, so the checker finds no violation. */
        story_conclude(
            run, EDIT__VERDICT__SAFE, TONE_FAULT,
            story_text(run, "%u emails|%u×", reread->rereads + 1, reread->rereads + 1),
            "The log holds one committed bill for %s, but the customer gets **%u emails.**",
            reread->name, reread->rereads + 1);
    else if (p->aborted)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_VOTE, "1 bill, after an abort|abort|1×",
                       "The mailer receives **one bill** for each order. The log also holds %u "
                       "aborted bill%s.",
                       p->aborted, p->aborted == 1 ? "" : "s");
    else
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "1 bill|1×",
                       "The mailer receives **one bill** for each order.");
    if (p->fenced)
        story_cause(run, "The broker has fenced %s.", story_names(run, p->fenced));
}

static void tell(struct story_run *run)
{
    const char *results = story_setting(run, "results");
    struct pipeline p = {run, .results = results ? results : ""};
    STORY_EACH(run, e)
    {
        if (e->sent)
            draw_message(&p, e);
        follow_broker(&p, e);
        follow_client(&p, e);
    }
    conclude(&p);
}

static const char *const parts[] = {"epochs", NULL};
static const char *const facts[] = {"deduplicated",  "reprocessed", "three-bills", "aborted",
                                    "aborted-twice", "fenced",      "reread",      NULL};

const struct story worker_story = {
    .harms = (const char *const[]){"kafka/results", NULL},
    .others = (const char *const[]){"kafka", "producer", "consumer", NULL},
    .omits_beside = true,
    .identify = kafka_story_identify,
    .parts = parts,
    .facts = facts,
    .tell = tell,
};
