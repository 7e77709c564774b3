/* Explains what happens to Kafka's consumers and workers, such as group rebalances and records that
 * are read twice. */
#include "subjects/kafka/incidents.h"

#include "cluster/units.h"
#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "timeline/sentence.h"
#include "worker.pb-c.h"

/* Returns the node of a built-in client, whose client ID is its node's name. Returns 0 for other
 * clients. */
static uint32_t parse_client_node_id(const char *client_id)
{
    uint32_t node = 0;
    return node_parse(client_id, &node) && node_bit(node) ? node : 0;
}

/* A consumer that is too slow leaves and rejoins endlessly, so one incident covers all of that.
 * Returns false if the member had another reason to leave. */
static bool describe_poll_overrun(struct tracker *t, uint32_t member)
{
    struct kafka_story *k = t->state;
    uint64_t limit_ms = tracker_setting(t, member, "max_poll_interval_ms");
    if (t->in_task || k->clients[member].command ||
        tracker_setting(t, member, "record_ms_max") <= limit_ms || !limit_ms)
        return false;
    struct incident *x = incident_get(t, k->overruns),
                    *changes[] = {cause_of_setting(t, member, "max_poll_interval_ms"),
                                  cause_of_setting(t, member, "record_ms_max")};
    for (size_t i = 0; i < 2; i++)
        x = incident_id(changes[i]) > incident_id(x) ? changes[i] : x;
    x = x ? x : incident_open(t, KIND(PROTOCOL), "Rebalance");
    k->overruns = k->rebalance = x->id;
    k->rebalancing = true;
    k->clients[member].in_group = false;
    struct incident_step *s = step_add_reaction(x, "overran", t->now);
    s->about |= node_bit(member);
    s->major = true;
    step_say(s,
             "%s left the group %s, because processing a record took longer than "
             "max_poll_interval_ms (%s).",
             NAMES(t, s->about), TIMES(s->count), DURATION(MILLISECONDS(limit_ms)));
    incident_result(x, STATE(DETECTED), "%s exceeded the poll interval %s", NAMES(t, s->about),
                    TIMES(s->count));
    return true;
}

/* A cooperative rebalance needs another round after a member has given up a partition. */
static void describe_next_round(struct tracker *t, uint32_t member)
{
    struct kafka_story *k = t->state;
    struct incident *x = incident_get(t, k->rebalance);
    k->rebalancing = true;
    if (!x)
        return;
    kafka_withdraw_step(x, "assigned");
    if (x->kind != KIND(PROTOCOL) && x->id != k->overruns)
        incident_result(x, x->outlook.state, "The rebalance needed another round");
    struct incident_step *s = step_add_reaction(x, "next round", t->now);
    s->about |= node_bit(member);
    step_say(s, "%s gave up partitions and rejoined, so the rebalance needed another round.",
             NAMES(t, s->about));
}

/* Returns the incident that explains a change in the group's membership, opening one if needed. */
static struct incident *cause_of_membership_change(struct tracker *t, const Kafka__Member *m,
                                                   uint32_t member, bool returns)
{
    const struct kafka_story *k = t->state;
    const struct kafka_client_story *c = &k->clients[member];
    bool expired = m->what == KAFKA__MEMBER__WHAT__EXPIRED;
    struct incident *change = cause_of_setting(t, member, NULL);
    struct incident *x =
        expired ? cause_of_no_reply(t, t->now.node, node_bit(member), tracker_ago(t, m->silent_ns))
                : incident_get(t, returns && !c->command ? k->overruns : c->command);
    /* A restarted coordinator starts the session timers before the members have found it again. */
    if (expired && !x)
        x = find_reconnecting_repair(t, member, node_bit(t->now.node),
                                     tracker_ago(t, m->silent_ns + MILLISECONDS(AFTERMATH_MS)));
    if (m->what == KAFKA__MEMBER__WHAT__JOINED) {
        /* A command to join may have had to wait for a repair. */
        struct incident *repair =
            find_reconnecting_repair(t, member, node_bit(t->now.node), c->joined_ns);
        x = incident_id(repair) > incident_id(x) ? repair : x;
    }
    if (!x && change && incident_age(t, change) < MILLISECONDS(AFTERMATH_MS))
        x = change;
    if (!x && k->rebalancing)
        x = incident_get(t, k->rebalance);
    if (!x) {
        x = incident_open(t, KIND(PROTOCOL), "Rebalance");
        x->background = !expired;
    }
    return x;
}

/* A member that has survived an older fault may fail in the rebalance that a newer one started. */
static void describe_further_removal(struct tracker *t, const struct incident *cause,
                                     uint32_t member)
{
    const struct kafka_story *k = t->state;
    struct incident *x = incident_get(t, k->rebalance);
    if (!member || !x || x == cause || !k->rebalancing || x->id != t->latest)
        return;
    struct incident_step *s = step_add_reaction(x, "also expired", t->now);
    s->about |= node_bit(member);
    step_say(s, "During the rebalance, the coordinator removed %s for not responding in time.",
             NAMES(t, s->about));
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
    bool rejoined = joined && is_group_member(t, member);
    if (rejoined && !k->rebalancing && c->revoked)
        describe_next_round(t, member);
    if (rejoined && k->rebalancing)
        return;
    bool returns = joined && c->overran;
    c->overran = m->what == KAFKA__MEMBER__WHAT__LEFT && describe_poll_overrun(t, member);
    if (c->overran)
        return;
    struct incident *x = cause_of_membership_change(t, m, member, returns);
    if (expired)
        describe_further_removal(t, x, member);
    struct incident *request = joined ? incident_get(t, c->joining) : NULL;
    if (request)
        incident_result(request, STATE(DONE), "n%u joined the group after %s", member,
                        DURATION(incident_age(t, request)));
    c->command = c->joining = 0;
    c->uses_group = true;
    c->in_group = joined;
    c->joined_ns = joined ? t->now.ns : c->joined_ns;
    k->rebalance = x->id;
    k->rebalancing = true;
    const char *key = expired ? "expired" : rejoined ? "rejoined" : joined ? "joined" : "left";
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->about |= node_bit(member);
    struct phrase who =
        member ? phrase_names(t->timeline, s->about) : phrase_untrusted(bytes_str(m->client), 32);
    if (expired && m->silent_ns < MILLISECONDS(tracker_setting(t, member, "session_timeout_ms")))
        step_say(s, "The group coordinator on n%u removed %s for not rejoining in time.",
                 t->now.node, who.text);
    else if (expired)
        step_say(s, "The group coordinator on n%u removed %s after %s without a heartbeat.",
                 t->now.node, who.text, DURATION(m->silent_ns));
    else
        step_say(s, "%s %s the consumer group.", who.text, key);
    ARROW(t, x, t->links[member][t->now.node].heard.ordinal, .step = key);
    if (x->kind == KIND(PROTOCOL) && x->id != k->overruns)
        incident_result(x, STATE(DONE), "%s %s the consumer group", who.text,
                        expired ? agree(s->about, "was removed from", "were removed from") : key);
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
        continues ? step_add_reaction(x, "assigned", t->now) : step_replace(x, "assigned", t->now);
    k->rebalancing = false;
    k->clients[parse_client_node_id(m->client)].in_group = true;
    k->clients[parse_client_node_id(m->client)].revoked = false;
    s->total = (uint64_t)m->generation;
    s->about |= m->n_partitions ? node_bit(parse_client_node_id(m->client)) : 0;
    step_say(s, "The group rebalanced%s.",
             s->about ? PHRASE(", and partitions were assigned to %s", NAMES(t, s->about)) : "");
    if (x->kind != KIND(PROTOCOL) && x->id != k->overruns)
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : STATE(RECOVERED),
                        "The group rebalanced after %s", DURATION(incident_age(t, x)));
}

static int64_t *processed_offset_slot(const struct tracker *t, uint32_t partition)
{
    struct kafka_story *k = t->state;
    return current_client(t)->uses_group ? &k->group_processed[partition]
                                         : &current_client(t)->processed[partition];
}

/* Returns the latest action if it let the current client fetch again, and if none of the client's
 * records has been described there. */
static struct incident *repair_awaiting_record(const struct tracker *t, uint32_t partition)
{
    const struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    bool repaired = t->nodes[node].paused.repair == t->latest ||
                    t->links[k->partitions[partition].leader][node].cut.repair == t->latest;
    struct incident *x = repaired ? incident_get(t, t->latest) : NULL;
    return x && !step_find(x, "read") ? x : NULL;
}

static void report_next_record(const struct tracker *t, struct incident *x)
{
    if (!x->has_result)
        incident_result(x, STATE(RECOVERED), "n%u is processing records again", t->now.node);
}

void kafka_narrate_consumer_read(struct tracker *t, const void *trace)
{
    const Consumer__Read *m = trace;
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    if (m->partition >= NARRATED_PARTITIONS || m->offset < 0 || m->offset == INT64_MAX)
        return;
    bool removed = current_client(t)->uses_group && !current_client(t)->in_group;
    int64_t *processed = processed_offset_slot(t, m->partition);
    *processed = removed && *processed > m->offset ? *processed : m->offset + 1;
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++)
        if (b->offset == m->offset && b->partition == m->partition &&
            b->epoch == k->partitions[m->partition].epoch) {
            b->consumed = true;
            kafka_resolve_unknown_outcome(t, b);
        }
    const struct tracked_link *link = &t->links[k->partitions[m->partition].leader][node];
    struct incident *x = repair_awaiting_record(t, m->partition);
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "read", t->now);
    if (removed) {
        step_say(s,
                 "n%u processed offset %" PRId64
                 " of partition %u, although the coordinator had removed it from the group.",
                 node, m->offset, m->partition);
        return;
    }
    s->minor = true;
    step_say(s, "n%u continued reading partition %u and processed the %s at offset %" PRId64 ".",
             node, m->partition, m->tombstone ? "tombstone" : "record", m->offset);
    struct entry response;
    struct display_style style = {0};
    if (timeline_get(t->timeline, link->heard.ordinal, &response))
        timeline_message_style(t->timeline, &response, &style);
    if (style.category == CATEGORY_DATA)
        ARROW(t, x, link->heard.ordinal, .step = "read");
    report_next_record(t, x);
}

void kafka_narrate_worker_wrote(struct tracker *t, const void *trace)
{
    const Worker__Wrote *m = trace;
    int64_t last = m->n_offsets ? m->offsets[m->n_offsets - 1] : -1;
    if (m->partition >= NARRATED_PARTITIONS || !is_offset(last))
        return;
    *processed_offset_slot(t, m->partition) = last + 1;
    struct incident *x = repair_awaiting_record(t, m->partition);
    if (!x)
        return;
    step_say(step_add_reaction(x, "read", t->now),
             "n%u processed the record at offset %" PRId64 " and wrote its result.", t->now.node,
             last);
    ARROW(t, x, tracker_input(t), .step = "read");
    report_next_record(t, x);
}

static void describe_resume_offset(struct tracker *t, uint32_t partition, int64_t offset,
                                   bool committed)
{
    const struct kafka_story *k = t->state;
    struct kafka_client_story *c = current_client(t);
    struct incident *x =
        incident_get(t, c->uses_group ? k->rebalance : t->nodes[t->now.node].down.repair);
    c->consumes = true;
    c->uses |= partition_bit(partition);
    if (partition >= NARRATED_PARTITIONS || offset < 0)
        return;
    int64_t reached = *processed_offset_slot(t, partition);
    if (offset > reached && !c->uses_group && (!x || x->id < t->latest))
        x = reached ? cause_of_setting(t, t->now.node, "paused") : NULL;
    if (offset > reached) /* Records are skipped only once. */
        *processed_offset_slot(t, partition) = offset;
    if (!x || current_request_incident(t) || x->id < t->latest)
        return;
    const struct incident_step *known = step_find(x, "resumed");
    /* Describe only one partition, preferably one in which records are repeated or skipped. */
    if ((!reached && x->kind == KIND(PROTOCOL)) || (known && (known->total || reached == offset)))
        return;
    struct incident_step *s = step_replace(x, "resumed", t->now);
    s->total = reached != offset;
    s->major = s->reaction = true;
    step_say(s, "n%u resumed partition %u at %s %" PRId64 "%s.", t->now.node, partition,
             committed ? "the committed offset," : "offset", offset,
             offset < reached
                 ? PHRASE(", so it had to process the records up to offset %" PRId64 " again",
                          reached - 1)
             : offset > reached
                 ? PHRASE(", although processing had stopped at offset %" PRId64, reached)
             : reached ? ", exactly where processing had stopped"
                       : "");
    if (!committed && offset < reached)
        step_append(s, "It had no committed offset to resume from.");
    if (offset < reached && t->in_lab_sandbox &&
        tracker_setting(t, set_next(t->members, 0), "cleanup_policy"))
        step_append(s, "It reads only the records that compaction has kept.");
    ARROW(t, x, tracker_input(t), .step = "resumed");
    if (!x->has_result)
        incident_result(x, STATE(RECOVERED), "n%u resumed reading after %s", t->now.node,
                        DURATION(incident_age(t, x)));
}

/* Reports a tombstone that expired while a fault kept a consumer from reading it. */
void kafka_narrate_cleaned(struct tracker *t, const void *trace)
{
    const Kafka__Cleaned *m = trace;
    struct kafka_story *k = t->state;
    if (!kafka_find_partition(t, m->topic, m->partition))
        return;
    FOR_NODES (node, m->why == KAFKA__CLEANED__WHY__DELETED ? t->all & ~t->members : 0) {
        const struct kafka_client_story *c = &k->clients[node];
        if (c->uses_group || !c->consumes || !(c->uses & partition_bit((uint32_t)m->partition)) ||
            c->processed[m->partition] > m->offset)
            continue;
        struct incident *x = cause_of_no_reply(t, t->now.node, node_bit(node), t->now.ns);
        if (x)
            step_say(step_replace(x, "tombstone", t->now),
                     "The log cleaner removed the tombstone at offset %" PRId64
                     " before n%u had read it.",
                     m->offset, node);
    }
}

void kafka_track_revoked_partition(struct tracker *t, const void *trace)
{
    const Consumer__GaveBack *m = trace;
    current_client(t)->uses &= ~partition_bit(m->partition);
    current_client(t)->revoked = true;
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
