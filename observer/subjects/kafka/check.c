/* What Kafka's brokers promise, judged from what they and their clients tell:
 *
 * - log-matching: where two copies of a partition have a record of one leader at the same offset,
 *   all before it is the same, too
 * - confirmed: what all in sync had when it was confirmed is in the log of each later leader, as
 *   long as one of them lived
 * - once: the records of an idempotent producer stand in the order of their numbers, each once
 * - readers: whoever reads an offset finds the same record there
 * - keys: all records of a key go to one partition, where it is the key that decides
 * - deletions: a record that deletes a key outlives the records that it deletes
 * - table: the cleaner takes no record that is the newest of its key: see check_table.c
 * - owners, bookmarks, left-out, progress: see check_groups.c
 * - committed, fenced, results: see check_exactly.c and check_effects.c
 * - transactions, retention, delete-records: see check_losses.c
 *
 * All checks but `deletions` rely on a model of the logs and groups that is built from every event.
 * They stop once events are missing, because a gap in the events would look like a gap in a log. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void *begin(struct check *check)
{
    struct kafka_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    return c;
}

static void free_section(struct section *s)
{
    for (struct copy *log = s->copies, *next; log; log = next) {
        next = log->next;
        chain_free(&log->chain);
        free(log);
    }
    free(s->table.rows);
    free(s->sent);
    free(s->found);
    free(s->stored);
    free(s->marks);
    free(s->topic);
    free(s);
}

static void end_all(void *judge)
{
    struct kafka_check *c = judge;
    for (uint32_t i = 0; i < c->n_sections; i++)
        free_section(c->sections[i]);
    for (uint32_t i = 0; i < c->n_clients; i++) {
        free(c->clients[i].topic);
        free(c->clients[i].name);
        free(c->clients[i].group);
        free(c->clients[i].results);
    }
    kafka_free_groups(c);
    kafka_free_topics(c);
    free(c->endings);
    kafka_free_works(c);
    kafka_forget_effects(c);
    free(c->sections);
    free(c->joined);
    free(c->clients);
    free(c->keys);
    free(c);
}

struct finding *kafka_find(struct kafka_check *c, const char *invariant)
{
    struct finding *f = check_find(c->check, "kafka", invariant);
    f->judged++;
    return f;
}

struct section *kafka_section(struct kafka_check *c, const char *topic, uint32_t index)
{
    for (uint32_t i = 0; i < c->n_sections; i++)
        if (c->sections[i]->index == index && strcmp(c->sections[i]->topic, topic) == 0)
            return c->sections[i];
    struct section *s = must_alloc(1, sizeof *s);
    s->topic = must_copy(topic);
    s->index = index;
    s->recreated = kafka_was_deleted(c, topic);
    c->sections = must_grow(c->sections, c->n_sections, c->n_sections + 1, sizeof(void *));
    c->sections[c->n_sections++] = s;
    return s;
}

/* Another one may have its name later. */
static void take_topic(struct kafka_check *c, const Kafka__Topic *m)
{
    kafka_note_topic(c, m);
    for (uint32_t i = 0; m->gone && i < c->n_sections; i++)
        if (strcmp(c->sections[i]->topic, m->name) == 0) {
            kafka_forget_shares(c, c->sections[i]);
            kafka_forget_effects(c);
            free_section(c->sections[i]);
            c->sections[i--] = c->sections[--c->n_sections];
        }
}

/* --- who they are --- */

static bool is_set(const Orrery__Instance *i, const char *key, const char *to)
{
    const char *value = instance_setting(i, key);
    return value && strcmp(value, to) == 0;
}

/* What a worker was set to promise. */
static void take_worker(struct client_of *c, const Orrery__Instance *i)
{
    const char *results = instance_setting(i, "results");
    bool exactly = is_set(i, "processing_guarantee", "exactly-once");
    bool at_most = is_set(i, "processing_guarantee", "at-most-once");
    c->results = must_copy(results ? results : "results");
    c->once = exactly || (at_most && !is_set(i, "enable_idempotence", "false"));
    c->all = !at_most;
}

static void take_client(struct kafka_check *c, uint32_t node, const Orrery__Instance *i)
{
    const char *topic = instance_setting(i, "topic"), *name = instance_setting(i, "client_id");
    const char *group = instance_setting(i, "group_id");
    char own[16];
    (void)snprintf(own, sizeof own, "n%u", node);
    if (node >= c->n_clients) {
        c->clients = must_grow(c->clients, c->n_clients, node + 1, sizeof *c->clients);
        c->n_clients = node + 1;
    }
    free(c->clients[node].topic);
    free(c->clients[node].name);
    free(c->clients[node].group);
    free(c->clients[node].results);
    bool few = is_set(i, "acks", "0") || is_set(i, "acks", "1");
    c->clients[node] =
        (struct client_of){.numbers = !few && !is_set(i, "enable_idempotence", "false"),
                           .careful = is_set(i, "isolation_level", "read-committed"),
                           .whole = true};
    if (strcmp(i->protocol, "worker") == 0) {
        take_worker(&c->clients[node], i);
        group = group ? group : "workers";
    }
    c->clients[node].group = must_copy(group ? group : "");
    c->clients[node].topic = must_copy(topic ? topic : "lamps");
    c->clients[node].name = must_copy(name && name[0] ? name : own);
}

static void take_start(struct kafka_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const Orrery__Instance *broker = witness_instance(w, "kafka");
    const Orrery__Instance *producer = witness_instance(w, "producer");
    const Orrery__Instance *consumer = witness_instance(w, "consumer");
    const Orrery__Instance *worker = witness_instance(w, "worker");
    if (producer || consumer || worker)
        take_client(c, node, producer ? producer : consumer ? consumer : worker);
    if (!broker || w->start->n_members == 0)
        return;
    uint32_t cluster = broker->n_members > 0 ? broker->members[0] : w->start->members[0];
    if (c->cluster && c->cluster != cluster)
        check_blind(c->check, &kafka_checker, "the run has more than one cluster of brokers");
    c->cluster = cluster;
}

/* --- what they tell --- */

enum {
    APPENDED,
    BROKER,
    CLEANED,
    CONFIRMED,
    CUT,
    LED,
    IN_SYNC,
    RECORD,
    TOPIC,
    REFUSED,
    TRANSACTION,
    GROUP,
    MEMBER,
    PLAN,
    BOOKMARK,
    MARKER,
    PRODUCER_CHOSE,
    PRODUCER_CONFIRMED,
    PRODUCER_SENT,
    CONSUMER_BEGAN,
    CONSUMER_READ,
    WORKER_TOOK,
};

static const char *const traces[] = {[APPENDED] = "kafka.Appended",
                                     [BROKER] = "kafka.Broker",
                                     [CLEANED] = "kafka.Cleaned",
                                     [CONFIRMED] = "kafka.Confirmed",
                                     [CUT] = "kafka.Cut",
                                     [LED] = "kafka.Led",
                                     [IN_SYNC] = "kafka.InSync",
                                     [RECORD] = "kafka.Record",
                                     [TOPIC] = "kafka.Topic",
                                     [REFUSED] = "kafka.Refused",
                                     [TRANSACTION] = "kafka.Transaction",
                                     [GROUP] = "kafka.Group",
                                     [MEMBER] = "kafka.Member",
                                     [PLAN] = "kafka.Plan",
                                     [BOOKMARK] = "kafka.Bookmark",
                                     [MARKER] = "kafka.Marker",
                                     [PRODUCER_CHOSE] = "producer.Chose",
                                     [PRODUCER_CONFIRMED] = "producer.Confirmed",
                                     [PRODUCER_SENT] = "producer.Sent",
                                     [CONSUMER_BEGAN] = "consumer.Began",
                                     [CONSUMER_READ] = "consumer.Read",
                                     [WORKER_TOOK] = "worker.Took",
                                     NULL};

static const ProtobufCMessageDescriptor *const types[] = {
    [APPENDED] = &kafka__appended__descriptor,
    [BROKER] = &kafka__broker__descriptor,
    [CLEANED] = &kafka__cleaned__descriptor,
    [CONFIRMED] = &kafka__confirmed__descriptor,
    [CUT] = &kafka__cut__descriptor,
    [LED] = &kafka__led__descriptor,
    [IN_SYNC] = &kafka__in_sync__descriptor,
    [RECORD] = &kafka__record__descriptor,
    [TOPIC] = &kafka__topic__descriptor,
    [REFUSED] = &kafka__refused__descriptor,
    [TRANSACTION] = &kafka__transaction__descriptor,
    [GROUP] = &kafka__group__descriptor,
    [MEMBER] = &kafka__member__descriptor,
    [PLAN] = &kafka__plan__descriptor,
    [BOOKMARK] = &kafka__bookmark__descriptor,
    [MARKER] = &kafka__marker__descriptor,
    [PRODUCER_CHOSE] = &producer__chose__descriptor,
    [PRODUCER_CONFIRMED] = &producer__confirmed__descriptor,
    [PRODUCER_SENT] = &producer__sent__descriptor,
    [CONSUMER_BEGAN] = &consumer__began__descriptor,
    [CONSUMER_READ] = &consumer__read__descriptor,
    [WORKER_TOOK] = &worker__took__descriptor,
};

static void take_in_sync(struct kafka_check *c, const Kafka__InSync *m)
{
    kafka_take_in_sync(c, kafka_section(c, m->topic, (uint32_t)m->partition), m->in_sync,
                       m->n_in_sync, true);
}

static void judge_tombstone(struct kafka_check *c, const struct entry *e, const Kafka__Cleaned *m)
{
    if (m->why != KAFKA__CLEANED__WHY__DELETED)
        return;
    struct finding *f = kafka_find(c, "deletions");
    if (m->stayed_ms == 0)
        finding_refute(f, &e->ordinal, 1,
                       "n%u removed the tombstone at offset %" PRId64 " of %s/%d together with the "
                       "records that it deletes, so a consumer can miss the deletion",
                       e->node, m->offset, m->topic, m->partition);
}

static void take_cleaned(struct kafka_check *c, const struct entry *e, const Kafka__Cleaned *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    bool by_key =
        m->why == KAFKA__CLEANED__WHY__SUPERSEDED || m->why == KAFKA__CLEANED__WHY__DELETED;
    if (by_key || m->why == KAFKA__CLEANED__WHY__ABORTED)
        s->compacted = true;
    else
        s->trimmed = true;
    if (by_key)
        kafka_judge_table(c, e, s, m);
    else if (m->why == KAFKA__CLEANED__WHY__TOO_OLD)
        kafka_judge_expired(c, e, m);
    else if (m->why == KAFKA__CLEANED__WHY__REQUESTED)
        kafka_note_deleted(c, e, m);
    judge_tombstone(c, e, m);
}

static void take_confirmed(struct kafka_check *c, const struct entry *e,
                           const Producer__Confirmed *m)
{
    if (m->acks == -1 && m->offset >= 0 && e->node < c->n_clients && c->clients[e->node].topic)
        kafka_judge_promised(c, e, kafka_section(c, c->clients[e->node].topic, m->partition),
                             m->offset + (int64_t)m->n_numbers);
}

static void take_marker(struct kafka_check *c, const struct entry *e, const Kafka__Marker *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    s->aborted = s->aborted || !m->committed;
    kafka_judge_marker(c, e, m);
}

static void take_group(struct kafka_check *c, const struct entry *e, int trace, const void *m)
{
    if (trace == GROUP)
        kafka_judge_group(c, m);
    else if (trace == MEMBER)
        kafka_judge_member(c, m);
    else if (trace == PLAN)
        kafka_judge_plan(c, e, m);
    else if (trace == BOOKMARK)
        kafka_judge_bookmark(c, e, m);
    else
        take_marker(c, e, m);
}

static void take_broker(struct kafka_check *c, const struct entry *e, int trace, const void *m)
{
    if (trace == APPENDED)
        kafka_judge_appended(c, e, m);
    else if (trace == BROKER)
        kafka_take_broker(c, e->node, m);
    else if (trace == CLEANED)
        take_cleaned(c, e, m);
    else if (trace == CONFIRMED)
        kafka_judge_told(c, e, m);
    else if (trace == CUT)
        kafka_judge_cut(c, e, m);
    else if (trace == LED)
        kafka_judge_led(c, e, m);
    else if (trace == IN_SYNC)
        take_in_sync(c, m);
    else if (trace == REFUSED)
        kafka_judge_refused(c, e, m);
    else if (trace == TRANSACTION)
        kafka_note_transaction(c, e, m);
    else if (trace == RECORD) {
        kafka_judge_record(c, e, m);
        kafka_note_record(c, e, m);
        kafka_table_record(c, e, m);
        kafka_note_effect(c, e, m);
    } else
        take_topic(c, m);
}

static void take_reader(struct kafka_check *c, const struct entry *e, int trace, const void *m)
{
    if (trace == CONSUMER_BEGAN) {
        kafka_judge_began(c, e, m);
        kafka_take_began(c, e, m);
        return;
    }
    kafka_judge_read(c, e, m);
    kafka_judge_done(c, e, m);
    kafka_judge_effects(c, e, m);
}

static void take_trace(struct kafka_check *c, const struct entry *e, int trace)
{
    struct bytes body = trace_body(e->head.payload);
    ProtobufCMessage *m = protobuf_c_message_unpack(types[trace], NULL, body.len, body.base);
    if (!m)
        return;
    if (check_is_blind(c->check, &kafka_checker)) {
        if (trace == CLEANED)
            judge_tombstone(c, e, (const Kafka__Cleaned *)m);
    } else if (trace < GROUP)
        take_broker(c, e, trace, m);
    else if (trace < PRODUCER_CHOSE)
        take_group(c, e, trace, m);
    else if (trace == PRODUCER_CHOSE)
        kafka_judge_chose(c, e, (const Producer__Chose *)m);
    else if (trace == PRODUCER_CONFIRMED)
        take_confirmed(c, e, (const Producer__Confirmed *)m);
    else if (trace == PRODUCER_SENT)
        kafka_take_sent(c, e, (const Producer__Sent *)m);
    else if (trace == WORKER_TOOK)
        kafka_take_taken(c, e, (const Worker__Took *)m);
    else
        take_reader(c, e, trace, m);
    protobuf_c_message_free_unpacked(m, NULL);
}

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct kafka_check *c = judge;
    if (e->node == 0)
        kafka_judge_deaths(c);
    else if (e->head.body == ORRERY__EVENT__BODY_START)
        take_start(c, e->node);
    else if (trace >= 0)
        take_trace(c, e, trace);
}

static void finish(void *judge)
{
    kafka_judge_external_keys(judge);
}

static const struct invariant invariants[] = {
    {.name = "log-matching",
     .holds = "all replicas of a partition held the same records",
     .of_silence = true},
    {.name = "confirmed",
     .holds = "no record acknowledged with acks=all was lost",
     .of_silence = true},
    {.name = "once",
     .holds = "each idempotent producer's records were written once and in order",
     .of_silence = true},
    {.name = "readers",
     .holds = "all consumers read the same record at each offset",
     .of_silence = true},
    {.name = "keys",
     .holds = "all records with the same key went to the same partition",
     .of_silence = true},
    {.name = "deletions",
     .holds = "compaction kept each tombstone longer than the records that it deletes"},
    {.name = "table", .holds = "compaction kept the latest value of every key", .of_silence = true},
    {.name = "owners",
     .holds = "no assignment gave a partition to two members of a consumer group",
     .of_silence = true},
    {.name = "bookmarks",
     .holds = "no consumer group moved its committed offsets backward",
     .of_silence = true},
    {.name = "left-out", .holds = "no consumer group skipped a record", .of_silence = true},
    {.name = "progress",
     .holds = "no consumer group got stuck reprocessing the same record",
     .of_silence = true},
    {.name = "committed",
     .holds = "read_committed consumers received only committed records",
     .of_silence = true},
    {.name = "fenced", .holds = "no producer wrote after it had been fenced", .of_silence = true},
    {.name = "results", .holds = "the workers kept their processing guarantee", .of_silence = true},
    {.name = "transactions",
     .holds = "no transactional record was written after its transaction had ended",
     .of_silence = true},
    {.name = "retention",
     .holds = "no record was deleted before its retention time had passed",
     .of_silence = true},
    {.name = "delete-records",
     .holds = "no record removed by DeleteRecords came back",
     .of_silence = true},
    {0},
};

const struct checker kafka_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = begin,
    .entry = take_entry,
    .needs_all = true,
    .end = finish,
    .free = end_all,
};
