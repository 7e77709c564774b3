/* Explains Kafka client incidents to the user, such as retried batches, consumer group rebalances,
 * and records that are read twice. */
#include "subjects/kafka/incidents.h"

#include "cluster/units.h"
#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "producer.pb-c.h"
#include "worker.pb-c.h"

#include <string.h>

static struct kafka_client_story *current_client(const struct tracker *t)
{
    return &((struct kafka_story *)t->state)->clients[t->now.node];
}

static uint32_t partition_bit(uint32_t partition)
{
    return partition < NARRATED_PARTITIONS ? UINT32_C(1) << partition : 0;
}

static struct batch_story *find_batch(const struct tracker *t, const uint32_t *numbers, size_t n)
{
    struct kafka_story *k = t->state;
    for (struct batch_story *b = k->batches; n && b < k->batches + NARRATED_BATCHES; b++)
        if (b->producer == t->now.node && b->boot == t->nodes[b->producer].boot &&
            b->number == numbers[0])
            return b;
    return NULL;
}

static struct batch_story *start_tracking_batch(struct tracker *t, const Producer__Sent *m)
{
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, current_client(t)->command);
    current_client(t)->command = 0;
    x = x && !x->has_result ? x : request_open_incident(t, "Produce");
    struct batch_story *b = &k->batches[k->n_batches++ % NARRATED_BATCHES];
    *b = (struct batch_story){.incident = incident_id(x),
                              .producer = node,
                              .boot = t->nodes[node].boot,
                              .number = m->numbers[0],
                              .partition = m->partition,
                              .offset = -1};
    if (!x)
        return b;
    x->label = "Produce";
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
    b->sent = t->now;
    current_client(t)->sending = b;
}

/* Links a client's commands and outgoing messages to incidents. A message is assumed to carry the
 * batch that the client has just reported sending. */
void kafka_narrate_client_event(struct tracker *t, const struct entry *e)
{
    struct kafka_client_story *c = current_client(t);
    if (e->head.body == BODY(ORDER))
        c->command = incident_id(current_request_incident(t));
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
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++) {
        if (!b->incident || b->partition != (uint32_t)m->partition ||
            (m->follower ? b->offset != m->offset : b->incident != served))
            continue;
        struct incident *x = incident_get(t, b->incident);
        if (!x || x->outlook.state != STATE(UNFOLDING) || strcmp(m->topic, k->topic.text) != 0)
            continue;
        struct incident_step *s =
            step_add_event(x, m->follower ? "replicated" : "appended", t->now);
        b->offset = m->offset;
        if (m->follower) {
            step_say(s, "%s fetched the batch from the leader.", NAMES(t, s->nodes));
            ARROW(t, x, tracker_input(t), .step = "replicated");
        } else if (s->count == 1) {
            step_say(s, "n%u, the leader, appended the batch at offset %" PRId64 ".", t->now.node,
                     m->offset);
        }
    }
}

void kafka_narrate_acknowledged(struct tracker *t, const void *trace)
{
    const Producer__Confirmed *m = trace;
    const struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    struct incident *x = b ? incident_get(t, b->incident) : NULL,
                    *fault = b ? incident_get(t, b->stalled) : NULL;
    request_count_outcome(t, x, true);
    current_client(t)->retrying &= ~partition_bit(m->partition);
    if (x) {
        step_say(step_add_event(x, "acknowledged", t->now),
                 "n%u received the acknowledgment from n%u.", t->now.node, b->broker);
        ARROW(t, x, tracker_input(t), .step = "acknowledged");
        incident_result(x, STATE(DONE), "n%u wrote %s to partition %u in %s", t->now.node,
                        COUNT(m->n_numbers, "record", "records"), m->partition,
                        DURATION(incident_age(t, x)));
    }
    x = !b               ? NULL
        : !fault         ? latest_action_if_before(t, b->sent.ns)
        : fault->outages ? fault
                         : incident_get(t, fault->repaired_by);
    if (!x || step_find(x, "retried") || (!fault && step_find(x, "written")))
        return;
    /* Leave this write out of the incident if the latest fault or repair affected only other
     * clients. */
    if (!fault && x->nodes && !(x->nodes & (t->members | node_bit(t->now.node))))
        return;
    const char *key = fault ? "retried" : "written";
    struct incident_step *s = step_add_event(x, key, t->now);
    s->minor = !fault;
    step_say(s, "n%u %s to partition %u, and n%u acknowledged it.", t->now.node,
             fault ? "retried a failed write" : "sent a new write", m->partition, b->broker);
    ARROW(t, x, b->sent.ordinal, .step = key);
    ARROW(t, x, tracker_input(t), .step = key, .emphasis = EMPHASIS(POSITIVE));
    if (!x->has_result && x->kind == KIND(REPAIR) && (fault || x->nodes == node_bit(t->now.node)))
        incident_result(x, STATE(RECOVERED), "n%u was writing again after %s", t->now.node,
                        DURATION(incident_age(t, x)));
}

void kafka_narrate_failed(struct tracker *t, const void *trace)
{
    const Producer__Failed *m = trace;
    const struct kafka_story *k = t->state;
    struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    if (!b)
        return;
    current_client(t)->retrying |= partition_bit(m->partition);
    bool rejected = t->nodes[t->now.node].input_from == b->broker;
    struct incident *x = incident_get(t, b->incident);
    struct incident_step *s = x ? step_add_event(x, "failed", t->now) : NULL;
    if (s)
        step_say(s, "The request failed %s.", TIMES(s->count));
    x = rejected ? NULL : cause_of_no_reply(t, t->now.node, node_bit(b->broker), b->sent.ns);
    bool indirect = !x;
    /* If no fault separates the producer from the leader, look for one between the leader and its
     * followers. */
    if (!x && m->partition < NARRATED_PARTITIONS) {
        const struct partition_story *p = &k->partitions[m->partition];
        x = cause_of_no_reply(t, b->broker,
                              strstr(m->why, "NOT_ENOUGH_REPLICAS") ? p->replicas : p->in_sync,
                              b->sent.ns);
    }
    if (!x)
        return;
    b->stalled = current_client(t)->stalled = x->id;
    if (step_find(x, "failed"))
        return;
    step_say(step_add_event(x, "failed", t->now),
             "The producer n%u got %s from n%u for a write to partition %u.", t->now.node,
             rejected ? PHRASE("the error %s", m->why) : "no acknowledgment", b->broker,
             m->partition);
    if (indirect && !strstr(m->why, "NOT_LEADER"))
        step_append(step_find_for_update(x, "failed"),
                    "With acks=all, a leader needs its in-sync followers.");
    ARROW(t, x, b->sent.ordinal, .step = "failed");
}

void kafka_narrate_gave_up(struct tracker *t, const void *trace)
{
    const Producer__GaveUp *m = trace;
    const struct batch_story *b = find_batch(t, m->numbers, m->n_numbers);
    struct incident *both[] = {b ? incident_get(t, b->incident) : NULL,
                               b ? incident_get(t, b->stalled) : NULL};
    /* A batch can also expire while it waits behind the batches that the fault has stalled. */
    struct incident *fault = incident_get(t, current_client(t)->stalled);
    if (!both[1] && fault && fault->outages)
        both[1] = fault;
    if (b) {
        request_count_outcome(t, both[0], false);
        current_client(t)->retrying &= ~partition_bit(b->partition);
    }
    for (size_t i = 0; i < 2; i++) {
        struct incident_step *s = both[i] ? step_add_event(both[i], "gave up", t->now) : NULL;
        if (s)
            step_say(s, "%s gave up on %s, which may or may not be in the log.", NAMES(t, s->nodes),
                     COUNT(s->total += m->n_numbers, "record", "records"));
    }
    if (both[0])
        incident_result(both[0], STATE(FAILED), "n%u gave up on a write after %s", t->now.node,
                        DURATION(incident_age(t, both[0])));
}

/* Returns the node of a built-in client, whose client ID is its node's name. Returns 0 for other
 * clients. */
static uint32_t parse_client_node_id(const char *client_id)
{
    uint32_t node = 0;
    return node_parse(client_id, &node) && node_bit(node) ? node : 0;
}

void kafka_narrate_membership_change(struct tracker *t, const void *trace)
{
    const Kafka__Member *m = trace;
    struct kafka_story *k = t->state;
    uint32_t member = parse_client_node_id(m->client);
    struct kafka_client_story *c = &k->clients[member];
    bool expired = m->what == KAFKA__MEMBER__WHAT__EXPIRED,
         joined = m->what == KAFKA__MEMBER__WHAT__JOINED;
    /* Ignore a join by an existing member during a rebalance, because every member has to rejoin
     * then. */
    if (joined && member && c->in_group && c->joined_ns > t->nodes[member].started_ns &&
        k->rebalancing)
        return;
    struct incident *x =
        expired ? cause_of_no_reply(t, t->now.node, node_bit(member), tracker_ago(t, m->silent_ns))
                : incident_get(t, c->command);
    if (!x && joined)
        x = find_reconnecting_repair(t, member, node_bit(t->now.node), c->joined_ns);
    if (!x && k->rebalancing)
        x = incident_get(t, k->rebalance);
    if (!x) {
        x = incident_open(t, KIND(PROTOCOL), "Rebalance");
        x->background = !expired;
    }
    c->command = 0;
    c->uses_group = true;
    c->in_group = joined;
    c->joined_ns = joined ? t->now.ns : c->joined_ns;
    k->rebalance = x->id;
    k->rebalancing = true;
    const char *key = expired ? "expired" : joined ? "joined" : "left";
    struct incident_step *s = step_add_event(x, key, t->now);
    s->about |= node_bit(member);
    struct phrase who =
        member ? phrase_names(t->timeline, s->about) : phrase_untrusted(bytes_str(m->client), 32);
    if (expired)
        step_say(
            s, "The group coordinator, n%u, removed %s from the group %s after the last heartbeat.",
            t->now.node, who.text, DURATION(m->silent_ns));
    else
        step_say(s, "%s %s the consumer group.", who.text, key);
    ARROW(t, x, t->links[member][t->now.node].heard.ordinal, .step = key);
    if (x->kind == KIND(PROTOCOL))
        incident_result(x, STATE(DONE), "%s %s the consumer group", who.text,
                        joined ? "joined" : "left");
}

void kafka_narrate_assignment(struct tracker *t, const void *trace)
{
    const Kafka__Plan *m = trace;
    struct kafka_story *k = t->state;
    struct incident *x = incident_get(t, k->rebalance);
    const struct incident_step *known = x ? step_find(x, "assigned") : NULL;
    bool continues = !k->rebalancing && known && known->total == (uint64_t)m->generation;
    if (!x || (!k->rebalancing && !continues))
        return;
    struct incident_step *s =
        continues ? step_add_event(x, "assigned", t->now) : step_replace(x, "assigned", t->now);
    k->rebalancing = false;
    k->clients[parse_client_node_id(m->client)].in_group = true;
    s->total = (uint64_t)m->generation;
    s->about |= m->n_partitions ? node_bit(parse_client_node_id(m->client)) : 0;
    step_say(s, "The group rebalanced%s.",
             s->about ? PHRASE(", and partitions were assigned to %s", NAMES(t, s->about)) : "");
    if (x->kind != KIND(PROTOCOL))
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : STATE(RECOVERED),
                        "The group rebalanced after %s", DURATION(incident_age(t, x)));
}

static int64_t *processed_offset_slot(const struct tracker *t, uint32_t partition)
{
    struct kafka_story *k = t->state;
    return current_client(t)->uses_group ? &k->group_processed[partition]
                                         : &current_client(t)->processed[partition];
}

void kafka_narrate_consumer_read(struct tracker *t, const void *trace)
{
    const Consumer__Read *m = trace;
    const struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    if (m->partition >= NARRATED_PARTITIONS || m->offset < 0 || m->offset == INT64_MAX)
        return;
    *processed_offset_slot(t, m->partition) = m->offset + 1;
    const struct tracked_link *link = &t->links[k->partitions[m->partition].leader][node];
    bool repaired = t->nodes[node].paused.repair == t->latest || link->cut.repair == t->latest;
    struct incident *x = repaired ? incident_get(t, t->latest) : NULL;
    if (!x || step_find(x, "read"))
        return;
    struct incident_step *s = step_add_event(x, "read", t->now);
    s->minor = true;
    step_say(s, "n%u continued reading partition %u at offset %" PRId64 ".", node, m->partition,
             m->offset);
    ARROW(t, x, link->heard.ordinal, .step = "read");
    if (!x->has_result)
        incident_result(x, STATE(RECOVERED), "n%u read its next record %s after the repair", node,
                        DURATION(incident_age(t, x)));
}

void kafka_narrate_worker_wrote(struct tracker *t, const void *trace)
{
    const Worker__Wrote *m = trace;
    int64_t last = m->n_offsets ? m->offsets[m->n_offsets - 1] : -1;
    if (m->partition < NARRATED_PARTITIONS && last >= 0 && last < INT64_MAX)
        *processed_offset_slot(t, m->partition) = last + 1;
}

static void describe_resume_offset(struct tracker *t, uint32_t partition, int64_t offset,
                                   bool committed)
{
    const struct kafka_story *k = t->state;
    struct kafka_client_story *c = current_client(t);
    struct incident *x =
        incident_get(t, c->uses_group ? k->rebalance : t->nodes[t->now.node].down.repair);
    c->consumes = true;
    if (!x || partition >= NARRATED_PARTITIONS || offset < 0 || current_request_incident(t) ||
        x->id < t->latest)
        return;
    int64_t reached = *processed_offset_slot(t, partition);
    const struct incident_step *known = step_find(x, "resumed");
    /* Describe only one partition, preferably one in which records are repeated or skipped. */
    if ((!reached && x->kind == KIND(PROTOCOL)) || (known && (known->total || reached == offset)))
        return;
    struct incident_step *s = step_replace(x, "resumed", t->now);
    s->total = reached != offset;
    step_say(s, "n%u resumed partition %u at %s %" PRId64 "%s.", t->now.node, partition,
             committed ? "the committed offset," : "offset", offset,
             offset < reached ? PHRASE(", so it processes %s again",
                                       COUNT((uint64_t)(reached - offset), "record", "records"))
             : offset > reached
                 ? PHRASE(", although processing had stopped at offset %" PRId64, reached)
             : reached ? ", exactly where processing had stopped"
                       : "");
    ARROW(t, x, tracker_input(t), .step = "resumed");
    if (!x->has_result)
        incident_result(x, STATE(RECOVERED), "n%u resumed reading after %s", t->now.node,
                        DURATION(incident_age(t, x)));
}

void kafka_narrate_consumer_began(struct tracker *t, const void *trace)
{
    const Consumer__Began *m = trace;
    describe_resume_offset(t, m->partition, m->offset, m->bookmark);
}

void kafka_narrate_worker_began(struct tracker *t, const void *trace)
{
    const Worker__Began *m = trace;
    describe_resume_offset(t, m->partition, m->offset, m->bookmark);
}

void kafka_append_client_status(const struct tracker *t, const struct incident *x,
                                struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set members = 0, readers = 0, hindered = 0, leaders = 0;
    for (int i = 0; i < NARRATED_PARTITIONS; i++)
        leaders |= node_bit(k->partitions[i].leader) & tracker_running(t);
    FOR_NODES (node, t->all & ~t->members) {
        const struct kafka_client_story *c = &k->clients[node];
        node_set present = tracker_reachable(t, node);
        bool lost = !(present & t->members);
        members |= lost && c->in_group ? node_bit(node) : 0;
        readers |= lost && c->consumes && !c->uses_group ? node_bit(node) : 0;
        hindered |= present && (leaders & ~present) ? node_bit(node) : 0;
    }
    bool brokers_work = o->state != STATE(UNFOLDING) && o->state != STATE(BLOCKED);
    if (members)
        outlook_append(
            o,
            "The partitions of %s go unread until the session times out and the group rebalances.",
            NAMES(t, members));
    else if (readers && ((x->nodes & readers) || !hindered))
        outlook_append(o,
                       "%s %s not reading. Without a consumer group, no broker expects "
                       "heartbeats, and no other consumer takes over.",
                       NAMES(t, readers), agree(readers, "is", "are"));
    else if (hindered && brokers_work)
        outlook_append(o, "However, %s cannot reach every leader.", NAMES(t, hindered));
    node_set cut = 0;
    FOR_NODES (node, t->all)
        cut |= t->nodes[node].cut_from | t->nodes[node].cut_to;
    if (x->verb == VERB(CUT) && x->outages && (cut & x->nodes) && !(cut & t->members))
        outlook_append(o, "No node notices the cut, because clients talk only to brokers.");
    if (brokers_work && x->outages && ((x->nodes & (members | readers)) || hindered))
        o->state = members ? STATE(UNFOLDING) : STATE(BLOCKED);
}
