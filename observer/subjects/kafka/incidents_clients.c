/* Explains the commands to Kafka clients, and what happens to a producer's batches. */
#include "subjects/kafka/incidents.h"

#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "producer.pb-c.h"
#include "timeline/sentence.h"

#include <ctype.h>
#include <string.h>

static struct batch_story *find_batch(const struct tracker *t, const uint32_t *numbers, size_t n)
{
    struct kafka_story *k = t->state;
    for (struct batch_story *b = k->batches; n && b < k->batches + NARRATED_BATCHES; b++)
        if (b->producer == t->now.node && b->boot == t->nodes[b->producer].boot &&
            b->number == numbers[0])
            return b;
    return NULL;
}

static void cache_leaders(struct tracker *t, const uint32_t *leaders, size_t n)
{
    for (size_t i = 0; i < n && i < NARRATED_PARTITIONS; i++)
        current_client(t)->leaders[i] = leaders[i];
}

void kafka_track_producer_metadata(struct tracker *t, const void *trace)
{
    const Producer__Learned *m = trace;
    current_client(t)->produces = true;
    current_client(t)->uses = UINT32_MAX;
    cache_leaders(t, m->leaders, m->n_leaders);
}

void kafka_track_consumer_metadata(struct tracker *t, const void *trace)
{
    const Consumer__Learned *m = trace;
    cache_leaders(t, m->leaders, m->n_leaders);
}

static void on_command(struct tracker *t)
{
    struct kafka_client_story *c = current_client(t);
    struct incident *x = current_request_incident(t);
    c->command = incident_id(x);
    if (x && strcmp(x->order.text, "join") == 0 && (c->uses_group || !c->consumes)) {
        bool member = is_group_member(t, t->now.node);
        c->joining = member ? 0 : x->id;
        incident_result(x, member ? STATE(DONE) : STATE(UNFOLDING), "n%u %s", t->now.node,
                        member ? "was already in the group" : "has not joined the group yet");
    }
    if (!x || x->has_result ||
        (strncmp(x->order.text, "send", 4) != 0 && strcmp(x->order.text, "delete") != 0) ||
        !c->produces)
        return;
    size_t slot = c->n_queued++ % NARRATED_COMMANDS;
    c->queued[slot].incident = x->id;
    c->queued[slot].number = 0;
    x->label = "Produce";
    incident_result(x, STATE(UNFOLDING), "n%u has not sent the record yet", t->now.node);
}

/* A producer takes the user's records in order, before any that it generates. */
void kafka_narrate_queued(struct tracker *t, const void *trace)
{
    const Producer__Chose *m = trace;
    struct kafka_client_story *c = current_client(t);
    for (size_t i = 0; i < NARRATED_COMMANDS; i++) {
        size_t slot = (c->n_queued + i) % NARRATED_COMMANDS;
        struct incident *x =
            c->queued[slot].number ? NULL : incident_get(t, c->queued[slot].incident);
        if (!x || x->outlook.state != STATE(UNFOLDING))
            continue;
        c->queued[slot].number = m->number;
        step_say(step_replace(x, "buffered", t->now), "n%u queued the record for partition %u%s.",
                 t->now.node, m->partition,
                 c->retrying & partition_bit(m->partition) ? " behind a write that it was retrying"
                                                           : "");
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
            if (!c->queued[slot].incident || c->queued[slot].number != numbers[i])
                continue;
            if (x)
                incident_result(x, STATE(ENDED), "n%u batched the record with a later one",
                                t->now.node);
            x = incident_get(t, c->queued[slot].incident);
            c->queued[slot].incident = 0;
        }
    return x;
}

static struct batch_story *start_tracking_batch(struct tracker *t, const Producer__Sent *m)
{
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    struct incident *x = dequeue_user_records(t, m->numbers, m->n_numbers);
    kafka_withdraw_step(x, "buffered");
    x = x ? x : request_open_incident(t, "Produce");
    struct batch_story *b = &k->batches[k->n_batches++ % NARRATED_BATCHES];
    *b = (struct batch_story){.incident = incident_id(x),
                              .producer = node,
                              .boot = t->nodes[node].boot,
                              .number = m->numbers[0],
                              .partition = m->partition,
                              .offset = -1};
    if (!x)
        return b;
    x->operations = OP(WRITE);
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
    current_client(t)->skips_followers = m->acks != -1;
    if (!b && (m->attempt > 1 || !m->n_numbers))
        return;
    b = b ? b : start_tracking_batch(t, m);
    struct incident *x = incident_get(t, b->incident);
    if (x && b->broker && b->broker != m->broker && step_find(x, "failed")) {
        struct incident_step *s = step_add_reaction(x, "failed", t->now);
        step_say(s, "The request failed %s, and n%u then sent it to n%u.", TIMES(s->total),
                 t->now.node, m->broker);
        kafka_withdraw_step(x, "replicated");
    }
    b->broker = m->broker;
    b->sent = t->now;
    b->unresolved++;
    current_client(t)->sending = b;
}

/* Links a client's commands and outgoing messages to incidents. A message is assumed to carry the
 * batch that the client has just reported sending. */
void kafka_narrate_client_event(struct tracker *t, const struct entry *e)
{
    struct kafka_client_story *c = current_client(t);
    if (e->head.body == BODY(ORDER))
        on_command(t);
    if (e->head.body != BODY(SEND) || !c->sending)
        return;
    c->sending->sent = t->now;
    ARROW(t, incident_get(t, c->sending->incident), e->ordinal, .step = "sent",
          .count_repeats = true);
    c->sending = NULL;
}

void kafka_narrate_appended(struct tracker *t, const void *trace)
{
    const Kafka__Appended *m = trace;
    struct kafka_story *k = t->state;
    uint32_t served = incident_id(current_request_incident(t));
    struct partition_story *p = kafka_find_partition(t, m->topic, m->partition);
    if (!p || !is_offset(m->offset))
        return;
    p->ends[t->now.node] = m->offset + m->count;
    if (!m->follower && m->leader_epoch >= p->epoch)
        kafka_check_leader_log(t, p, m->offset);
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++) {
        if (!b->incident || b->partition != (uint32_t)m->partition ||
            (m->follower ? b->offset != m->offset || b->checksum != m->checksum
                         : b->incident != served))
            continue;
        struct incident *x = incident_get(t, b->incident);
        if (!x || (m->follower && x->outlook.state != STATE(UNFOLDING)))
            continue;
        const char *key = m->follower ? "replicated" : "appended";
        const struct incident_step *known = step_find(x, key);
        /* After a failover, describe what the new leader and its followers did. */
        bool outdated =
            known && (m->follower ? !*known->sentence : known->first.node != t->now.node);
        struct incident_step *s =
            outdated ? step_replace(x, key, t->now) : step_add_reaction(x, key, t->now);
        b->offset = m->offset;
        b->checksum = m->checksum;
        b->epoch = m->leader_epoch;
        b->appended_by = m->follower ? b->appended_by : t->now.node;
        if (m->follower) {
            step_say(s, "%s fetched the batch from the leader.", NAMES(t, s->nodes));
            ARROW(t, x, tracker_input(t), .step = "replicated");
        } else if (s->count == 1) {
            step_say(s, "n%u%s appended the batch at offset %" PRId64 ".", t->now.node,
                     set_size(t->members) == 1 ? ""
                     : m->leader_epoch < p->epoch
                         ? ", which did not know that it was no longer the leader,"
                         : ", the leader,",
                     m->offset);
        }
    }
}

/* Returns the incident in which a write that `fault` had stalled became possible again. */
static struct incident *cause_of_successful_retry(const struct tracker *t,
                                                  const struct batch_story *b,
                                                  struct incident *fault)
{
    const struct kafka_story *k = t->state;
    uint32_t failover = partition_bit(b->partition) ? k->partitions[b->partition].failover : 0;
    uint32_t repair =
        incident_id(find_reconnecting_repair(t, b->producer, node_bit(b->broker), fault->root.ns));
    uint32_t id = repair > failover ? repair : failover;
    return id >= fault->id ? incident_get(t, id) : kafka_incident_for_effect(t, fault);
}

/* An ordinary write shows that the cluster works, but it would distract from a broker's return. */
static bool is_new_write_relevant(const struct tracker *t, const struct incident *x)
{
    const struct kafka_story *k = t->state;
    if (step_find(x, "written") || step_find(x, "failed") ||
        (x->kind == KIND(REPAIR) && x->id == k->broker_action))
        return false;
    return !x->nodes || (x->nodes & (t->members | node_bit(t->now.node)));
}

void kafka_narrate_acknowledged(struct tracker *t, const void *trace)
{
    const Producer__Confirmed *m = trace;
    const struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    struct incident *x = b ? incident_get(t, b->incident) : NULL;
    request_record(t, x, OP(WRITE), t->nodes[t->now.node].input_from,
                   b ? b->sent.ns : tracker_ago(t, m->took_ns), OUTCOME(SUCCEEDED));
    current_client(t)->retrying &= ~partition_bit(m->partition);
    if (x) {
        step_say(step_add_event(x, "acknowledged", t->now),
                 "n%u received the acknowledgment from n%u.", t->now.node, b->broker);
        ARROW(t, x, tracker_input(t), .step = "acknowledged");
        incident_result(x, STATE(DONE), "n%u wrote %s to partition %u in %s", t->now.node,
                        COUNT(m->n_numbers, "record", "records"), m->partition,
                        DURATION(incident_age(t, x)));
    }
    kafka_deliver_acknowledgment(t, m->partition, t->nodes[t->now.node].input_from, m->offset);
    if (!b)
        return;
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
             b->broker, fault ? "retried" : "new", m->partition);
    ARROW(t, x, b->sent.ordinal, .step = key);
    ARROW(t, x, tracker_input(t), .step = key, .emphasis = EMPHASIS(POSITIVE));
    if (!x->has_result && x->kind == KIND(REPAIR) && (fault || x->nodes == node_bit(t->now.node)))
        incident_result(x, STATE(RECOVERED), "n%u was writing again after %s", t->now.node,
                        DURATION(incident_age(t, x)));
}

static void describe_failed_write(struct tracker *t, struct incident_step *s,
                                  const struct batch_story *b, const char *error)
{
    struct entry input;
    if (error)
        step_say(s, "n%u got the error %s from n%u for a write to partition %u.", b->producer,
                 error, b->broker, b->partition);
    else if (timeline_get(t->timeline, tracker_input(t), &input) && input.head.body == BODY(LINK))
        step_say(s, "n%u's write to partition %u failed, because it had no connection to n%u.",
                 b->producer, b->partition, b->broker);
    else
        step_say(s, "n%u's write to partition %u on n%u timed out after %s.", b->producer,
                 b->partition, b->broker, DURATION(tracker_since(t, b->sent.ns)));
}

void kafka_narrate_failed(struct tracker *t, const void *trace)
{
    const Producer__Failed *m = trace;
    const struct kafka_story *k = t->state;
    struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    if (!b)
        return;
    current_client(t)->retrying |= partition_bit(m->partition);
    b->unresolved -= b->unresolved && strcmp(m->why, "NOT_ENOUGH_REPLICAS") == 0;
    evidence_record(t, OP(WRITE), b->broker, b->sent.ns, false);
    bool rejected = isupper((unsigned char)*m->why); /* Kafka's error names are in capitals. */
    struct incident *x = incident_get(t, b->incident);
    struct incident_step *s = x ? step_add_reaction(x, "failed", t->now) : NULL;
    if (s && ++s->total == 1)
        describe_failed_write(t, s, b, rejected ? m->why : NULL);
    else if (s)
        step_say(s, "The request failed %s, most recently %s.", TIMES(s->total),
                 rejected ? PHRASE("with the error %s", m->why) : "because no response arrived");
    x = rejected ? NULL : cause_of_no_reply(t, t->now.node, node_bit(b->broker), b->sent.ns);
    bool indirect = !x, too_few = strstr(m->why, "NOT_ENOUGH_REPLICAS") != NULL;
    /* If no fault separates the producer from the leader, look for one between the leader and its
     * followers. */
    if (!x && m->partition < NARRATED_PARTITIONS &&
        (rejected || !current_client(t)->skips_followers)) {
        const struct partition_story *p = &k->partitions[m->partition];
        x = cause_of_no_reply(t, b->broker, too_few ? p->replicas : p->in_sync, b->sent.ns);
    }
    struct incident *change = too_few ? cause_of_setting(t, b->broker, "min_insync_replicas")
                              : x || rejected
                                  ? NULL
                                  : cause_of_setting(t, t->now.node, "request_timeout_ms");
    x = incident_id(change) > incident_id(x) ? change : x;
    if (!x)
        return;
    b->stalled = current_client(t)->stalled = x->id;
    if (step_find(x, "failed"))
        return;
    kafka_withdraw_step(x, "written");
    s = step_add_reaction(x, "failed", t->now);
    describe_failed_write(t, s, b, rejected ? m->why : NULL);
    if (indirect && x != change && !current_client(t)->skips_followers &&
        !strstr(m->why, "NOT_LEADER"))
        step_append(s, "With acks=all, n%u could not acknowledge it alone.", b->broker);
    ARROW(t, x, b->sent.ordinal, .step = "failed");
}

void kafka_resolve_unknown_outcome(struct tracker *t, const struct batch_story *b)
{
    struct incident *x = b && b->consumed ? incident_get(t, b->incident) : NULL;
    if (x && x->outcome == OUTCOME(UNKNOWN) && x->outlook.state == STATE(FAILED) && !x->effect)
        step_say(request_resolve(t, x, true),
                 "The write took effect anyway, and a consumer read it at offset %" PRId64 ".",
                 b->offset);
}

void kafka_narrate_gave_up(struct tracker *t, const void *trace)
{
    const Producer__GaveUp *m = trace;
    const struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    struct incident *both[] = {b ? incident_get(t, b->incident)
                                 : dequeue_user_records(t, m->numbers, m->n_numbers),
                               b ? incident_get(t, b->stalled) : NULL};
    /* A batch can also expire while it waits behind the batches that the fault has stalled. */
    struct incident *fault = incident_get(t, current_client(t)->stalled);
    if (!both[1] && fault && fault->outages)
        both[1] = fault;
    const struct kafka_story *k = t->state;
    /* A batch that is not tracked has never been sent, unless a later batch has taken its slot. */
    request_record(
        t, both[0], OP(WRITE),
        b ? b->broker : k->partitions[m->partition % NARRATED_PARTITIONS].leader,
        tracker_ago(t, MILLISECONDS(tracker_setting(t, t->now.node, "delivery_timeout_ms"))),
        b && b->unresolved ? OUTCOME(UNKNOWN) : OUTCOME(FAILED));
    request_explain(both[0], isupper((unsigned char)*m->why)
                                 ? PHRASE("the last error was %s", m->why)
                                 : "no acknowledgment arrived within the delivery timeout");
    if (b)
        current_client(t)->retrying &= ~partition_bit(b->partition);
    for (size_t i = 0; i < 2; i++) {
        struct incident_step *s = both[i] ? step_add_reaction(both[i], "gave up", t->now) : NULL;
        if (s)
            step_say(s, "%s gave up on %s that had not been acknowledged.", NAMES(t, s->nodes),
                     COUNT(s->total += m->n_numbers, "record", "records"));
    }
    if (!both[0])
        return;
    step_append(step_add_event(both[0], "gave up", t->now), "%s",
                !b              ? "The batch had never been sent."
                : b->unresolved ? "The producer cannot tell whether the write took effect."
                                : "Every attempt was rejected, so the write did not take effect.");
    if (m->n_numbers > 1 && !isupper((unsigned char)*m->why))
        step_append(step_find_for_update(both[0], "gave up"),
                    "These records shared a batch, whose timeout started with its oldest record.");
    incident_result(both[0], STATE(FAILED), "n%u gave up on a write after %s", t->now.node,
                    DURATION(incident_age(t, both[0])));
    kafka_resolve_unknown_outcome(t, b);
}
