/* Explains the commands to Kafka clients, and what happens to a producer's batches. */
#include "subjects/kafka/incidents.h"

#include "kafka.pb-c.h"
#include "producer.pb-c.h"
#include "sim/world/modules.h"
#include "writer.pb-c.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct batch_story *find_batch(const struct tracker *t, const uint32_t *numbers, size_t n)
{
    struct kafka_story *k = t->state;
    for (struct batch_story *b = k->batches; n && b < k->batches + NARRATED_BATCHES; b++)
        if (b->producer == t->now.node && b->number == numbers[0])
            return b;
    return NULL;
}

/* A producer ends its transactions in the order of the commands, unless a restart discards them. */
#define TRANSACTION_END(t) PHRASE("end %u", (t)->nodes[(t)->now.node].boot)

void kafka_narrate_transaction_end(struct tracker *t, const void *trace)
{
    const Writer__Ended *m = trace;
    struct incident *x = kafka_find_command(t, t->now.node, TRANSACTION_END(t));
    if (x)
        incident_result(
            x, m->committed || !strcmp(x->order.text, "abort") ? STATE(DONE) : STATE(FAILED),
            "n%u %s its transaction", t->now.node, m->committed ? "committed" : "aborted");
}

void kafka_narrate_abandoned_transaction(struct tracker *t, const void *trace)
{
    const Kafka__Transaction *m = trace;
    const struct kafka_story *k = t->state;
    kafka_track_transaction(t, m->producer, m->state == KAFKA__TRANSACTION__STATE__ONGOING);
    FOR_NODES (node, m->state == KAFKA__TRANSACTION__STATE__PREPARE_ABORT ? t->all : 0) {
        const struct kafka_client_story *c = &k->clients[node];
        const struct outage *down = &t->nodes[node].down;
        struct incident *x = kafka_incident_for_effect(t, incident_get(t, down->fault));
        if (x && c->sent_ns && c->sent_ns <= down->from_ns && c->producer_id == m->producer)
            step_say(step_replace(x, "aborted", t->now),
                     "The coordinator aborted n%u's open transaction, so read_committed consumers "
                     "skip its records.",
                     node);
    }
}

void kafka_narrate_fenced_producer(struct tracker *t, const void *trace)
{
    const Writer__Fenced *m = trace;
    struct incident *x = kafka_find_command(t, t->now.node, TRANSACTION_END(t));
    x = x ? x : incident_open(t, KIND(PROTOCOL), "Fencing");
    ((struct kafka_story *)t->state)->fenced_producers |= node_bit(t->now.node);
    step_say(step_add_event(x, "fenced", t->now),
             "n%u got the error %s. Either its transaction had timed out, or a newer producer had "
             "taken over its transactional ID.",
             t->now.node, m->why);
    incident_result(x, STATE(FAILED), "n%u was fenced and stopped writing", t->now.node);
}

void kafka_narrate_send_command(struct tracker *t, struct incident *x, const Orrery__Order *m)
{
    struct kafka_client_story *c = current_client(t);
    size_t records = strcmp(m->verb, "delete") == 0 ? m->n_words
                     : m->n_words == 1              ? strtoul(m->words[0], NULL, 10)
                                                    : m->n_words / 2;
    if (!m->n_words && strcmp(m->verb, "begin") != 0 &&
        !tracker_setting(t, t->now.node, "by_itself"))
        kafka_await_result(t, x, TRANSACTION_END(t));
    if (!records)
        return;
    c->queued[c->n_queued++ % NARRATED_COMMANDS] =
        (struct send_command){.incident = x->id, .records = (uint32_t)records};
    if (set_size(x->nodes) > 1)
        return;
    x->label = "Produce";
    incident_result(x, STATE(UNFOLDING), "n%u has not sent the record yet", t->now.node);
}

/* A producer takes the user's records in order, before any that it generates. */
void kafka_narrate_queued(struct tracker *t, const void *trace)
{
    const Producer__Chose *m = trace;
    struct kafka_client_story *c = current_client(t);
    for (size_t i = 0; i < NARRATED_COMMANDS; i++) {
        struct send_command *q = &c->queued[(c->n_queued + i) % NARRATED_COMMANDS];
        struct incident *x = q->taken < q->records ? incident_get(t, q->incident) : NULL;
        if (!x || (!q->taken && x->outlook.state == STATE(FAILED)))
            continue;
        if (q->taken++ || set_size(x->nodes) > 1)
            return;
        q->first_number = m->number;
        if (q->records > 1)
            step_append(x->steps, "The steps below follow the first of its %s.",
                        COUNT(q->records, "record", "records"));
        step_say(step_replace(x, "buffered", t->now), "n%u queued the record for partition %u.",
                 t->now.node, m->partition);
        return;
    }
}

/* Returns the incident of the user's latest record in a batch that is leaving the queue, or NULL.
 * The incidents of the user's earlier records in the batch end here. */
static struct incident *dequeue_user_records(struct tracker *t, const uint32_t *numbers, size_t n)
{
    struct kafka_client_story *c = current_client(t);
    struct incident *x = NULL;
    for (size_t i = 0; c->n_queued && i < n; i++)
        for (size_t slot = 0; slot < NARRATED_COMMANDS; slot++) {
            if (c->queued[slot].first_number != numbers[i])
                continue;
            if (x)
                incident_result(x, STATE(ENDED), "n%u batched the record with a later one",
                                t->now.node);
            x = incident_get(t, c->queued[slot].incident);
            c->queued[slot].first_number = 0;
        }
    return x;
}

static struct batch_story *start_tracking_batch(struct tracker *t, const Producer__Sent *m)
{
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    struct incident *x = dequeue_user_records(t, m->numbers, m->n_numbers);
    x = x ? x : request_open_incident(t, "Produce");
    /* Keep the batches that are still waiting, if possible. */
    for (int i = 0; i < NARRATED_BATCHES && k->batches[k->n_batches % NARRATED_BATCHES].producer;
         i++)
        k->n_batches++;
    struct batch_story *b = &k->batches[k->n_batches++ % NARRATED_BATCHES];
    *b = (struct batch_story){.incident = incident_id(x),
                              .producer = m->acks ? node : 0,
                              .number = m->numbers[0],
                              .partition = m->partition,
                              .offset = -1};
    if (!x)
        return b;
    step_remove(x, "buffered");
    x->operations = OP(WRITE);
    x->request = phrase_of("The write");
    x->outcome = m->acks ? OUTCOME(PENDING) : OUTCOME(UNKNOWN);
    request_explain(x, m->acks ? NULL : "the producer uses acks=0");
    step_say(step_add_event(x, "sent", t->now), "n%u sent %s for partition %u to n%u.", node,
             COUNT(m->n_numbers, "record", "records"), m->partition, m->broker);
    incident_result(x, m->acks ? STATE(UNFOLDING) : STATE(DONE), "n%u %s", node,
                    m->acks ? "is waiting for an acknowledgment"
                            : "sent a batch without asking for an acknowledgment");
    return b;
}

void kafka_narrate_sent(struct tracker *t, const void *trace)
{
    const Producer__Sent *m = trace;
    struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    if (!b && (m->attempt > 1 || !m->n_numbers))
        return;
    b = b ? b : start_tracking_batch(t, m);
    b->broker = m->broker;
    b->producer_id = current_client(t)->producer_id = m->producer;
    b->producer_epoch = m->epoch;
    b->sequence = m->sequence;
    b->sent = t->now;
    b->needs_followers = m->acks == -1;
    b->weakened_by = b->needs_followers ? 0 : current_client(t)->weakened_by;
    b->unresolved++;
    current_client(t)->sending = b;
    current_client(t)->sent_ns = t->now.ns;
    if (m->acks || set_has(tracker_reachable(t, t->now.node), m->broker))
        return;
    struct incident *both[] = {incident_get(t, b->incident),
                               cause_of_silence(t, t->now.node, m->broker, t->now.ns)};
    for (size_t i = 0; i < 2; i++)
        if (both[i] && !step_find(both[i], "blind"))
            step_say(step_add_event(both[i], "blind", t->now),
                     "n%u was unavailable when n%u sent it a batch. With acks=0, a producer never "
                     "learns whether a batch was lost.",
                     m->broker, t->now.node);
}

/* The tracker does not keep settings whose values are text. */
static const char *find_text(Orrery__KeyValue *const *list, size_t n, const char *key,
                             const char *fallback)
{
    while (n-- > 0)
        if (strcmp(list[n]->key, key) == 0)
            return list[n]->value;
    return fallback;
}

void kafka_track_client_start(struct tracker *t, uint32_t node)
{
    struct kafka_story *k = t->state;
    struct kafka_client_story *c = &k->clients[node];
    const Orrery__Start *start = timeline_start_of(t->timeline, node, t->nodes[node].boot);
    if (!start || !start->n_instances)
        return;
    const Orrery__Instance *m = start->instances[0];
    Producer__Settings usual = PRODUCER__SETTINGS__INIT;
    sim_find("producer")->defaults(&usual.base);
    const char *topic = find_text(m->settings, m->n_settings, "topic", usual.topic);
    bool produces = strcmp(m->protocol, "producer") == 0;
    c->is_consumer = strcmp(m->protocol, "consumer") == 0;
    const char *group = find_text(m->settings, m->n_settings, "group_id", "");
    c->group = c->is_consumer && *group ? kafka_find_group(t, group) : NULL;
    k->producers |= produces ? node_bit(node) : 0;
    if (produces && *find_text(m->settings, m->n_settings, "transactional_id", ""))
        k->transactional |= node_bit(node);
    k->group = c->group ? k->group | node_bit(node) : k->group & ~node_bit(node);
    k->joined &= ~node_bit(node);
    k->fenced_producers &= ~node_bit(node);
    (void)snprintf(c->topic, sizeof c->topic, "%s", topic);
    c->uses = produces && kafka_follows_topic(k, topic) ? UINT32_MAX : 0;
    c->acks = *find_text(m->settings, m->n_settings, "acks", usual.acks);
    c->joining = c->leaving = c->weakened_by = 0;
    memset(c->queued, 0, sizeof c->queued);
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++)
        b->producer = b->producer == node ? 0 : b->producer;
}

static void change_acks(struct tracker *t, struct kafka_client_story *c, char acks)
{
    struct incident *command = cause_of_setting(t, t->now.node, NULL);
    if (acks != c->acks && (acks == '0' || acks == '1') && command) {
        command->action = clause_of("acks was set to %c", acks);
        c->weakened_by = command->id;
    }
    c->acks = acks;
}

/* A message is assumed to carry the batch that the client has just reported sending. */
void kafka_narrate_client_event(struct tracker *t, const struct entry *e)
{
    struct kafka_client_story *c = current_client(t);
    const Orrery__Setting *m =
        e->head.body == BODY(SETTING)
            ? tracker_unpack(t, &orrery__setting__descriptor, e->head.payload)
            : NULL;
    if (m)
        change_acks(t, c, *find_text(m->settings, m->n_settings, "acks", &c->acks));
    if (e->head.body != BODY(SEND) || !c->sending)
        return;
    c->sending->sent = t->now;
    c->sending->attempts[c->sending->failures % NARRATED_ATTEMPTS] = e->ordinal;
    ARROW(t, incident_get(t, c->sending->incident), e->ordinal, .step = "sent",
          .count_repeats = true);
    c->sending = NULL;
}

static bool was_sent_in(const struct batch_story *b, uint64_t event)
{
    for (size_t i = 0; event && i <= b->failures && i < NARRATED_ATTEMPTS; i++)
        if (b->attempts[i] == event)
            return true;
    return false;
}

void kafka_narrate_appended(struct tracker *t, const void *trace)
{
    const Kafka__Appended *m = trace;
    struct kafka_story *k = t->state;
    uint64_t cause = k->brokers[t->now.node].request_sent;
    uint32_t served = incident_id(current_request_incident(t));
    struct partition_story *p = kafka_track_partition(t, m->topic, m->partition);
    if (!p || !is_offset(m->offset))
        return;
    p->ends[t->now.node] = m->offset + m->count;
    kafka_track_transactional_append(t, m->producer);
    /* A batch without a sequence number is the marker that ends a transaction. */
    node_set *open = &p->uncommitted[t->now.node];
    FOR_NODES (node, k->transactional)
        if (k->clients[node].sent_ns && k->clients[node].producer_id == m->producer)
            *open = m->sequence < 0 ? *open & ~node_bit(node) : *open | node_bit(node);
    if (!m->follower && m->leader_epoch >= p->epoch)
        kafka_check_leader_log(t, p, m->offset);
    if (!is_narrated(k, p))
        return;
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++) {
        bool same = m->follower ? b->offset == m->offset && b->epoch == m->leader_epoch
                    : m->sequence >= 0
                        ? b->producer_id == m->producer && b->producer_epoch == m->epoch &&
                              b->sequence == m->sequence
                        : b->incident == served || was_sent_in(b, cause);
        struct incident *x =
            same && b->partition == (uint32_t)m->partition ? incident_get(t, b->incident) : NULL;
        if (!x || (m->follower && x->outlook.state != STATE(UNFOLDING)))
            continue;
        if (m->follower) {
            struct incident_step *s = step_add_reaction(x, "replicated", t->now);
            step_say(s, "%s fetched the batch from the leader.", NAMES(t, s->nodes));
            ARROW(t, x, tracker_input(t), .step = "replicated");
            continue;
        }
        /* If a retry is appended, describe what happens to that copy of the batch. */
        kafka_withdraw_step(x, "replicated");
        int64_t earlier = b->epoch == m->leader_epoch ? b->offset : -1;
        b->consumed = false;
        b->offset = m->offset;
        b->epoch = m->leader_epoch;
        b->appended_by = t->now.node;
        struct incident_step *s = step_replace(x, "appended", t->now);
        step_say(s, "n%u, %s, appended the batch at offset %" PRId64 ".", t->now.node,
                 t->now.node == p->leader ? "the leader" : "unaware that it had been replaced",
                 m->offset);
        if (earlier < 0)
            continue;
        step_append(s, "This retry duplicated the batch at offset %" PRId64 ".", earlier);
        if (!(x = incident_get(t, b->stalled)) || step_find(x, "duplicated"))
            continue;
        s = step_add_reaction(x, "duplicated", t->now);
        s->major = true;
        step_say(s, "n%u appended a retried batch a second time.", t->now.node);
        if (x->kind == KIND(FAULT))
            incident_result(x, STATE(DETECTED), "A retry created duplicate records");
    }
}

static struct incident *cause_of_minimum(const struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    return k->overrides[MIN_IN_SYNC].present ? incident_get(t, k->minimum_set_by)
                                             : cause_of_setting(t, broker, "min_insync_replicas");
}

/* Returns the incident in which a write that `fault` had stalled became possible again. */
static struct incident *cause_of_successful_retry(const struct tracker *t,
                                                  const struct batch_story *b,
                                                  struct incident *fault)
{
    const struct kafka_story *k = t->state;
    const struct partition_story *p = &k->partitions[b->partition % NARRATED_PARTITIONS];
    bool rejected = step_find(fault, "rejected");
    node_set needed = node_bit(t->now.node) | (rejected ? p->in_sync : 0);
    struct incident *x =
        incident_later(incident_get(t, p->failover),
                       find_reconnecting_repair(t, b->broker, needed, fault->root.ns));
    if (rejected)
        x = incident_later(x, b->needs_followers ? cause_of_minimum(t, b->broker)
                                                 : cause_of_setting(t, t->now.node, NULL));
    return incident_id(x) >= fault->id ? x : kafka_incident_for_effect(t, fault);
}

/* An ordinary write shows that the cluster works, but it would distract from a broker's return. */
static bool is_new_write_relevant(const struct tracker *t, const struct incident *x)
{
    if (step_find(x, "written") || step_find(x, "failed") || step_find(x, "rejected") ||
        (x->kind == KIND(REPAIR) && (!x->nodes || (x->nodes & t->members))))
        return false;
    return !x->nodes || (x->nodes & (t->members | node_bit(t->now.node)));
}

void kafka_narrate_acknowledged(struct tracker *t, const void *trace)
{
    const Producer__Confirmed *m = trace;
    struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    struct incident *x = b ? incident_get(t, b->incident) : NULL;
    request_record(t, x, OP(WRITE), t->nodes[t->now.node].input_from,
                   b ? b->sent.ns : tracker_ago(t, m->took_ns), OUTCOME(SUCCEEDED));
    if (x) {
        step_say(step_add_event(x, "acknowledged", t->now),
                 "n%u received the acknowledgment from n%u.", t->now.node, b->broker);
        ARROW(t, x, tracker_input(t), .step = "acknowledged");
        incident_result(x, STATE(DONE), "n%u wrote %s to partition %u in %s", t->now.node,
                        COUNT(m->n_numbers, "record", "records"), m->partition,
                        DURATION(incident_age(t, x)));
    }
    kafka_deliver_acknowledgment(
        t, kafka_track_partition(t, current_client(t)->topic, (int32_t)m->partition),
        t->nodes[t->now.node].input_from, m->offset, b ? b->weakened_by : 0);
    kafka_report_successful_write(t, m->partition);
    if (!b)
        return;
    b->producer = 0;
    struct incident *fault = incident_get(t, b->stalled);
    x = fault ? cause_of_successful_retry(t, b, fault) : latest_action_if_before(t, b->sent.ns);
    if (!x || step_find(x, "retried") || (!fault && !is_new_write_relevant(t, x)))
        return;
    kafka_withdraw_step(x, "written");
    const char *key = fault ? "retried" : "written";
    struct incident_step *s = step_add_event(x, key, t->now);
    s->minor = !fault;
    s->reaction = fault != NULL;
    step_say(s, "n%u got an acknowledgment from n%u for a %s write to partition %u.", t->now.node,
             b->broker, b->failures ? "retried" : "new", m->partition);
    ARROW(t, x, b->sent.ordinal, .step = key);
    ARROW(t, x, tracker_input(t), .step = key, .emphasis = EMPHASIS(POSITIVE));
    if (!x->has_result && x->kind == KIND(REPAIR) && (fault || x->nodes == node_bit(t->now.node)))
        kafka_set_result(t, x, CLAUSE("n%u resumed writing", t->now.node));
}

static void describe_failed_write(struct tracker *t, struct incident_step *s,
                                  const struct batch_story *b, const char *error)
{
    if (error)
        step_say(s, "n%u got the error %s from n%u for a write to partition %u.", b->producer,
                 error, b->broker, b->partition);
    else if (tracker_input_is(t, BODY(LINK)))
        step_say(s, "n%u's write to partition %u failed, because it had no connection to n%u.",
                 b->producer, b->partition, b->broker);
    else
        step_say(s, "n%u's write to partition %u on n%u timed out after %s.", b->producer,
                 b->partition, b->broker, DURATION(tracker_since(t, b->sent.ns)));
}

/* Returns what has kept the leader from replicating a batch, or NULL. */
static struct incident *cause_of_missing_replicas(const struct tracker *t,
                                                  const struct batch_story *b, bool too_few)
{
    const struct kafka_story *k = t->state;
    const struct partition_story *p = &k->partitions[b->partition % NARRATED_PARTITIONS];
    return incident_later(
        too_few ? cause_of_minimum(t, b->broker) : NULL,
        cause_of_no_reply(t, b->broker, (too_few ? p->replicas : p->in_sync) & ~node_bit(b->broker),
                          b->sent.ns));
}

void kafka_narrate_failed(struct tracker *t, const void *trace)
{
    const Producer__Failed *m = trace;
    struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    if (!b)
        return;
    b->failures++;
    b->unresolved -= strcmp(m->why, "NOT_ENOUGH_REPLICAS") == 0 ||
                     strcmp(m->why, "MESSAGE_TOO_LARGE") == 0 ||
                     strcmp(m->why, "INVALID_RECORD") == 0;
    evidence_record(t, OP(WRITE), b->broker, b->sent.ns, false);
    const char *error =
        isupper((unsigned char)*m->why) ? m->why : NULL; /* Names are in capitals. */
    kafka_report_failed_write(t, b, error);
    struct incident *x = incident_get(t, b->incident);
    if (x && b->failures == 1)
        describe_failed_write(t, step_add_reaction(x, "failed", t->now), b, error);
    else if (x)
        step_say(step_add_reaction(x, "failed", t->now), "The request failed %s, most recently %s.",
                 TIMES(b->failures),
                 error ? PHRASE("with the error %s", error) : "because no response arrived");
    uint64_t since_ns = set_has(t->down, b->broker) ? t->now.ns : b->sent.ns;
    x = error ? NULL : cause_of_no_reply(t, t->now.node, node_bit(b->broker), since_ns);
    bool too_few = strstr(m->why, "NOT_ENOUGH_REPLICAS");
    struct incident *replication = !x && b->needs_followers && (!error || too_few)
                                       ? cause_of_missing_replicas(t, b, too_few)
                                       : NULL;
    x = x ? x : replication;
    x = x || error ? x : cause_of_setting(t, t->now.node, "request_timeout_ms");
    if (!x)
        return;
    b->stalled = current_client(t)->stalled = x->id;
    const char *key = too_few ? "rejected" : "failed";
    if (step_find(x, key))
        return;
    kafka_withdraw_step(x, "written");
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->major = too_few;
    describe_failed_write(t, s, b, error);
    if (replication && !too_few)
        step_append(s, "With acks=all, n%u had to wait for its in-sync followers.", b->broker);
    ARROW(t, x, b->sent.ordinal, .step = key);
}

void kafka_resolve_unknown_outcome(struct tracker *t, const struct batch_story *b)
{
    struct incident *x = b->consumed ? incident_get(t, b->incident) : NULL;
    if (x && x->outcome == OUTCOME(UNKNOWN) && x->outlook.state == STATE(FAILED) && !x->effect)
        step_say(request_resolve(t, x, true),
                 "The write took effect anyway, and a consumer read it at offset %" PRId64 ".",
                 b->offset);
}

static struct incident_step *count_abandoned(struct tracker *t, struct incident *x, size_t records)
{
    struct incident_step *s = step_add_reaction(x, "gave up", t->now);
    s->total += records;
    step_say(s, "%s gave up on %s that had not been acknowledged.", NAMES(t, s->nodes),
             COUNT(s->total, "record", "records"));
    return s;
}

void kafka_narrate_gave_up(struct tracker *t, const void *trace)
{
    const Producer__GaveUp *m = trace;
    const struct kafka_story *k = t->state;
    struct batch_story unsent = {.broker =
                                     k->partitions[m->partition % NARRATED_PARTITIONS].leader};
    struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    struct incident *x =
        b ? incident_get(t, b->incident) : dequeue_user_records(t, m->numbers, m->n_numbers);
    b = b ? b : &unsent;
    b->producer = 0;
    /* A batch can also expire while it waits behind the batches that the fault has stalled. */
    struct incident *fault = incident_get(t, b->stalled ? b->stalled : current_client(t)->stalled);
    if (fault && (b->stalled || fault->outages))
        (void)count_abandoned(t, fault, m->n_numbers);
    uint64_t timeout_ns = MILLISECONDS(tracker_setting(t, t->now.node, "delivery_timeout_ms"));
    request_record(t, x, OP(WRITE), b->broker, tracker_ago(t, timeout_ns),
                   b->unresolved ? OUTCOME(UNKNOWN) : OUTCOME(FAILED));
    if (!x)
        return;
    request_explain(x, isupper((unsigned char)*m->why) ? PHRASE("the last error was %s", m->why)
                                                       : "no acknowledgment arrived");
    step_append(count_abandoned(t, x, m->n_numbers), "%s",
                b == &unsent    ? "The batch had never been sent."
                : b->unresolved ? "The producer cannot tell whether the write took effect."
                                : "Every attempt was rejected, so the write did not take effect.");
    incident_result(x, STATE(FAILED), "n%u gave up on a write after %s", t->now.node,
                    DURATION(incident_age(t, x)));
    kafka_resolve_unknown_outcome(t, b);
}
