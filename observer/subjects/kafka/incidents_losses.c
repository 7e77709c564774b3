/* Finds the acknowledged records that a partition has lost. A record is lost as soon as the leader
 * lacks it, even if the broker that acknowledged it never returns to truncate its log. */
#include "subjects/kafka/incidents.h"

#include "base/wire.h"
#include "incidents/harms.h"
#include "kafka.pb-c.h"

static void add_range(struct partition_story *p, struct acknowledged_range range)
{
    for (struct acknowledged_range *r = p->ranges; r < p->ranges + NARRATED_RANGES; r++)
        if (r->broker == range.broker && r->lost == range.lost && r->to == range.from &&
            r->weakened_by == range.weakened_by) {
            r->to = range.to;
            return;
        }
    p->ranges[p->n_ranges++ % NARRATED_RANGES] = range;
}

static void report_loss(struct tracker *t, struct partition_story *p,
                        struct acknowledged_range range)
{
    struct kafka_story *k = t->state;
    uint32_t partition = (uint32_t)(p - k->partitions);
    uint32_t restart = t->nodes[p->acting_leader].down.repair;
    struct incident *x = incident_get(t, restart > p->failover ? restart : p->failover);
    x = x ? x : incident_open(t, KIND(PROTOCOL), "Lost records");
    p->failover = x->id;
    /* A former leader keeps losing writes because of the fault that cost it its session. */
    struct incident *deposed = incident_get(t, k->brokers[range.broker].changed_by);
    x = range.lost && deposed && set_has(k->fenced, range.broker) ? deposed : x;
    bool overtaken = !range.lost && p->read_to > range.from;
    range.lost = true;
    add_range(p, range);
    struct incident_step *s =
        step_add_harm(t, x, "lost records", FACT(LOST), node_bit(range.broker));
    s->total += (uint64_t)(range.to - range.from);
    s->about |= node_bit(p->acting_leader);
    step_say(s, "%s acknowledged %s that the new %s, %s, did not have.", NAMES(t, s->subjects),
             COUNT(s->total, "record", "records"), agree(s->about, "leader", "leaders"),
             NAMES(t, s->about));
    if (set_size(s->about | s->subjects) == 1)
        step_say(s, "n%u acknowledged %s that it no longer had after restarting.", range.broker,
                 COUNT(s->total, "record", "records"));
    incident_harm_headline(x, s, "The cluster lost %s",
                           COUNT(s->total, "acknowledged record", "acknowledged records"));
    const struct causes causes = kafka_causes_of_loss(t, p, range.broker, range.weakened_by);
    blame_loss(t, x, causes);
    if (!is_narrated(k, p)) {
        step_say(step_add_harm(t, x, "other topic", FACT(LOST), node_bit(range.broker)),
                 "The loss affected the topic %s.", TOPIC_NAME(kafka_topic_of(k, p)));
        return;
    }
    if (overtaken)
        step_say(step_add_harm(t, x, "read ahead", FACT(LOST), node_bit(range.broker)),
                 "A consumer had already read past the new end of the log, so it may skip or "
                 "repeat records.");
    for (const struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++) {
        x = incident_get(t, b->incident);
        if (!x || x->outcome != OUTCOME(SUCCEEDED) || b->partition != partition ||
            b->appended_by != range.broker || b->offset < range.from || b->offset >= range.to)
            continue;
        s = step_add_harm(t, x, "lost records", FACT(LOST), node_bit(range.broker));
        step_say(s, "n%u became the leader without this batch.", p->acting_leader);
        incident_harm_headline(x, s, "n%u acknowledged the write, but it was lost", range.broker);
        blame_loss(t, x, causes);
    }
}

/* Reports the batches from `offset` on that were sent with acks=0. */
static void report_silent_losses(struct tracker *t, const struct partition_story *p, int64_t offset)
{
    const struct kafka_story *k = t->state;
    for (const struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++) {
        struct incident *x = incident_get(t, b->incident);
        if (!x || x->outcome != OUTCOME(UNKNOWN) || x->outlook.state != STATE(DONE) ||
            b->partition != (uint32_t)(p - k->partitions) || b->offset < offset || t->hides_bug)
            continue;
        step_say(step_add_event(x, "lost records", t->now),
                 "n%u became the leader without this batch.", t->now.node);
        incident_result(x, STATE(FAILED), "The batch was lost, and the producer was not told");
        if (!(x = incident_get(t, p->failover)) || x->harm == FACT(LOST))
            continue;
        struct incident_step *s =
            step_add_harm(t, x, "unacknowledged", FACT(LOST), node_bit(b->appended_by));
        step_say(s, "n%u was missing data that had been sent with acks=0.", t->now.node);
        incident_harm_headline(x, s, "The cluster lost data that was sent with acks=0");
        blame_loss(t, x, kafka_causes_of_loss(t, p, b->appended_by, b->weakened_by));
    }
}

void kafka_check_leader_log(struct tracker *t, struct partition_story *p, int64_t offset)
{
    if (p->acting_leader != t->now.node) {
        p->takeovers[p->acting_leader] = offset;
        p->acting_leader = t->now.node;
        if (is_narrated(t->state, p))
            report_silent_losses(t, p, offset);
    }
    for (struct acknowledged_range *r = p->in_flight; r < p->in_flight + NARRATED_RANGES; r++)
        r->lost |= r->from >= offset;
    for (struct acknowledged_range *r = p->ranges; r < p->ranges + NARRATED_RANGES; r++) {
        struct acknowledged_range beyond = *r;
        beyond.from = r->from > offset ? r->from : offset;
        if (r->lost || beyond.from >= r->to)
            continue;
        r->to = beyond.from;
        report_loss(t, p, beyond);
    }
}

void kafka_deliver_acknowledgment(struct tracker *t, struct partition_story *p, uint32_t broker,
                                  int64_t offset, uint32_t weakened_by)
{
    for (size_t i = 1; p && broker && i <= NARRATED_RANGES; i++) {
        struct acknowledged_range *r = &p->in_flight[(p->n_in_flight - i) % NARRATED_RANGES];
        if (r->broker != broker || r->from != offset)
            continue;
        r->weakened_by = weakened_by;
        if (r->lost)
            report_loss(t, p, *r);
        else
            add_range(p, *r);
        r->broker = 0;
        return;
    }
}

/* An acknowledgment counts once it arrives, because the producer would otherwise retry. External
 * clients report no events, so their acknowledgments are assumed to arrive. */
void kafka_track_acknowledgment(struct tracker *t, const void *trace)
{
    const Kafka__Confirmed *m = trace;
    const struct kafka_story *k = t->state;
    struct partition_story *p = kafka_track_partition(t, m->topic, m->partition);
    if (!p || !is_offset(m->offset))
        return;
    if (m->acks < 0 && set_size(p->in_sync) <= p->too_few)
        p->too_few = 0;
    /* With acks=1, a former leader acknowledges writes until it learns of its successor. */
    bool lost = p->acting_leader && t->now.node != p->acting_leader &&
                m->offset >= p->takeovers[t->now.node];
    p->in_flight[p->n_in_flight++ % NARRATED_RANGES] =
        (struct acknowledged_range){m->offset, m->offset + m->count, t->now.node, lost, 0};
    if (k->has_external_clients && !m->again)
        kafka_deliver_acknowledgment(t, p, t->now.node, m->offset, 0);
}

/* A power failure can shorten a log. Only the state that the broker reports afterward shows that.
 */
void kafka_track_log_ends(struct tracker *t, const struct entry *view)
{
    const struct kafka_story *k = t->state;
    const Kafka__NodeView *m =
        tracker_unpack(t, &kafka__node_view__descriptor, wire_bytes(view->head.payload, VIEW_BODY));
    for (size_t i = 0; m && *k->topic.text && i < m->n_partitions; i++) {
        const Kafka__PartitionView *log = m->partitions[i];
        struct partition_story *p = kafka_track_partition(t, log->topic, log->partition);
        if (!p || !is_offset(log->end) || log->end >= p->ends[t->now.node])
            continue;
        p->ends[t->now.node] = log->end;
        if (log->leader == t->now.node && log->epoch == p->epoch && p->acting_leader == t->now.node)
            kafka_check_leader_log(t, p, log->end);
    }
}

void kafka_narrate_truncation(struct tracker *t, const void *trace)
{
    const Kafka__Cut *m = trace;
    uint32_t node = t->now.node;
    struct partition_story *p = kafka_track_partition(t, m->topic, m->partition);
    if (!p || !m->count || !is_offset(m->from))
        return;
    uint64_t acknowledged = 0;
    p->ends[node] = m->from;
    for (struct acknowledged_range *r = p->ranges; r < p->ranges + NARRATED_RANGES; r++)
        if (r->lost && r->broker == node && r->from >= m->from && r->to <= m->from + m->count) {
            acknowledged += (uint64_t)(r->to - r->from);
            *r = (struct acknowledged_range){0};
        }
    struct incident *failover = incident_get(t, p->failover);
    if (!failover || (!acknowledged && !is_narrated(t->state, p)))
        return;
    struct incident *x = find_reconnecting_repair(t, node, node_bit(p->leader), failover->root.ns);
    x = x ? x : failover;
    bool harms = acknowledged && !t->hides_bug;
    struct incident_step *s =
        harms ? step_add_harm(t, x, "truncated acknowledged", FACT(LOST), node_bit(node))
              : step_add_reaction(x, "truncated", t->now);
    s->total += harms ? acknowledged : m->count;
    const char *noun = harms ? "acknowledged record" : "record";
    struct phrase records = phrase_count(s->total, noun, PHRASE("%ss", noun));
    step_say(s, "%s truncated %s that the new leader did not have.", NAMES(t, s->nodes),
             records.text);
    incident_harm_headline(x, s, "%s discarded %s", NAMES(t, s->nodes), records.text);
    if (harms && x != failover && failover->loss_causes)
        blame_loss(t, x, *failover->loss_causes);
}
