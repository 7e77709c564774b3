/* Explains what happens to Kafka's consumers and workers, such as group rebalances and records that
 * are read twice. */
#include "subjects/kafka/incidents.h"

#include "base/crc32c.h"
#include "cluster/units.h"
#include "consumer.pb-c.h"
#include "incidents/harms.h"
#include "kafka.pb-c.h"
#include "worker.pb-c.h"

#include <string.h>

/* Returns the group's built-in consumer with this client ID, or 0 for an external client. */
static uint32_t find_member(const struct kafka_story *k, struct group_story *g, const char *id)
{
    uint32_t node = 0;
    return node_parse(id, &node) && node_bit(node) && k->clients[node].group == g ? node : 0;
}

struct group_story *kafka_find_group(const struct tracker *t, const char *id)
{
    struct group_story *all = ((struct kafka_story *)t->state)->groups, *g = all;
    uint32_t checksum = crc32c(0, id, strlen(id));
    for (size_t i = 1; i < NARRATED_GROUPS && g->checksum != checksum; i++)
        g = all[i].checksum == checksum || all[i].last_used < g->last_used ? &all[i] : g;
    if (g->checksum != checksum)
        *g = (struct group_story){.checksum = checksum};
    g->last_used = t->now.ordinal;
    return g;
}

void kafka_narrate_group_command(struct tracker *t, struct incident *x, const char *verb)
{
    const struct kafka_story *k = t->state;
    struct kafka_client_story *c = current_client(t);
    bool member = set_has(k->joined, t->now.node) && !c->leaving;
    if (strcmp(verb, "leave") == 0) {
        c->leaving = member ? x->id : c->leaving;
        c->joining = 0;
    } else if (strcmp(verb, "join") == 0 && member) {
        incident_result(x, STATE(DONE), "n%u was already in the group", t->now.node);
    } else if (strcmp(verb, "join") == 0) {
        c->joining = x->id;
    }
}

/* Returns the incident that explains a change in the group's membership, or NULL. */
static struct incident *cause_of_membership_change(const struct tracker *t, const Kafka__Member *m,
                                                   uint32_t member)
{
    const struct kafka_story *k = t->state;
    const struct kafka_client_story *c = &k->clients[member];
    if (m->what == KAFKA__MEMBER__WHAT__EXPIRED)
        return kafka_incident_for_effect(
            t, cause_of_no_reply(t, t->now.node, node_bit(member), tracker_ago(t, m->silent_ns)));
    /* A consumer that is too slow leaves and rejoins endlessly, so one incident covers all that. */
    if (c->overran)
        return incident_later(incident_get(t, k->overruns),
                              incident_later(cause_of_setting(t, member, "max_poll_interval_ms"),
                                             cause_of_setting(t, member, "record_ms_max")));
    if (m->what == KAFKA__MEMBER__WHAT__LEFT)
        return incident_get(t, c->leaving);
    /* A command to join may have had to wait for a repair. */
    return incident_later(incident_get(t, c->joining),
                          find_reconnecting_repair(t, member, node_bit(t->now.node), c->joined_ns));
}

static void describe_poll_overrun(struct tracker *t, struct incident *x, uint32_t member)
{
    ((struct kafka_story *)t->state)->overruns = x->id;
    struct incident_step *s = step_add_reaction(x, "overran", t->now);
    s->about |= node_bit(member);
    s->major = true;
    step_say(
        s,
        "%s left the group %s, because processing a record took longer than max_poll_interval_ms.",
        NAMES(t, s->about), TIMES(s->count));
    incident_result(x, STATE(DETECTED), "%s exceeded the poll interval %s", NAMES(t, s->about),
                    TIMES(s->count));
}

static void describe_membership_change(struct tracker *t, struct incident *x,
                                       const Kafka__Member *m, uint32_t member, const char *verb)
{
    const struct kafka_story *k = t->state;
    bool expired = m->what == KAFKA__MEMBER__WHAT__EXPIRED;
    struct incident_step *s = step_add_reaction(x, verb, t->now);
    s->about |= node_bit(member);
    s->total += !member; /* External clients have no bit in `about`. */
    struct phrase who = !s->total ? phrase_names(t->timeline, s->about)
                        : s->count > 1
                            ? phrase_of("%s", expired ? "multiple consumers" : "Multiple consumers")
                            : phrase_untrusted(bytes_str(m->client), 32);
    struct phrase name = phrase_value(bytes_str(m->group));
    struct phrase group = phrase_of("the consumer group%s", member ? "" : PHRASE(" %s", name.text));
    const char *id = k->clients[member].member_id.text;
    bool earlier = expired && member && *id && strcmp(id, m->member) != 0;
    who = earlier ? phrase_of("an earlier session of %s", who.text) : who;
    bool silent = s->count == 1 &&
                  m->silent_ns >= MILLISECONDS(tracker_setting(t, member, "session_timeout_ms"));
    if (expired)
        step_say(s, "The group coordinator%s removed %s %s.",
                 agree(s->nodes, PHRASE(" on n%u", t->now.node), ""), who.text,
                 silent ? PHRASE("after %s without a heartbeat", DURATION(m->silent_ns))
                        : "for not responding in time");
    else
        step_say(s, "%s %s %s.", who.text, verb, group.text);
    ARROW(t, x, t->links[member][t->now.node].heard.ordinal, .step = verb);
    if (expired && !earlier && tracker_has_run_since(t, member, tracker_ago(t, m->silent_ns)))
        incident_harm_headline(x, step_add_harm(t, x, verb, FACT(DECLARED_DEAD), node_bit(member)),
                               "n%u was removed from the group, although it was running", member);
    bool fault = expired && x->kind == KIND(FAULT);
    if ((fault || x->kind == KIND(PROTOCOL) || x->kind == KIND(REQUEST)) && x->id != k->overruns)
        incident_result(x, fault ? STATE(DETECTED) : STATE(DONE), "%s",
                        expired ? CLAUSE("The group coordinator removed %s", who.text)
                                : CLAUSE("%s %s %s", who.text, verb, group.text));
}

void kafka_narrate_membership_change(struct tracker *t, const void *trace)
{
    const Kafka__Member *m = trace;
    struct kafka_story *k = t->state;
    struct group_story *g = kafka_find_group(t, m->group);
    uint32_t member = find_member(k, g, m->client);
    struct kafka_client_story *c = &k->clients[member];
    bool joined = m->what == KAFKA__MEMBER__WHAT__JOINED,
         left = m->what == KAFKA__MEMBER__WHAT__LEFT;
    uint32_t id = crc32c(0, m->member, strlen(m->member));
    bool known = member ? set_has(k->joined, member) && strcmp(c->member_id.text, m->member) == 0
                        : k->member_ids[id % MEMBER_SLOTS] == id;
    k->member_ids[id % MEMBER_SLOTS] = id;
    g->has_external |= !member;
    /* Every member rejoins during a rebalance, and an offline coordinator has been replaced. */
    if ((joined && known && g->rebalancing) || set_has(k->fenced, t->now.node) ||
        m->what == KAFKA__MEMBER__WHAT__FENCED)
        return;
    kafka_report_member(t, member, m->what == KAFKA__MEMBER__WHAT__EXPIRED, m->silent_ns);
    if (left)
        c->overran = !t->in_task && !c->leaving &&
                     tracker_setting(t, member, "record_ms_max") >
                         tracker_setting(t, member, "max_poll_interval_ms");
    /* A cooperative rebalance needs another round after a member has given up a partition. */
    bool next_round = joined && known && c->revoked &&
                      tracker_setting(t, member, "partition_assignment_strategy") ==
                          CONSUMER__STRATEGY__COOPERATIVE_STICKY;
    struct incident *x = member ? cause_of_membership_change(t, m, member) : NULL,
                    *current = incident_get(t, g->rebalance);
    if (next_round || (!x && current && current->kind == KIND(PROTOCOL) && g->rebalancing &&
                       !(joined && g->shrank) && current->root.node == t->now.node))
        x = current;
    if (!x) {
        x = incident_open(t, KIND(PROTOCOL), "Rebalance");
        x->background = joined || (left && !c->overran);
    }
    if (joined) {
        k->joined |= node_bit(member);
        c->member_id = phrase_of("%s", m->member);
        c->joined_ns = t->now.ns;
        c->joining = c->leaving = 0;
        c->overran = false;
    } else if (known) {
        k->joined &= ~node_bit(member);
    }
    g->rebalance = x->id;
    g->rebalancing = true;
    g->shrank = !joined;
    const char *verb = left ? "left" : !joined ? "expired" : known ? "rejoined" : "joined";
    if (left && c->overran)
        describe_poll_overrun(t, x, member);
    else
        describe_membership_change(
            t, x, m, member,
            next_round ? "gave up partitions and started another rebalance of" : verb);
}

void kafka_narrate_assignment(struct tracker *t, const void *trace)
{
    const Kafka__Plan *m = trace;
    struct kafka_story *k = t->state;
    struct group_story *g = kafka_find_group(t, m->group);
    struct incident *x = incident_get(t, g->rebalance);
    const struct incident_step *known = x ? step_find(x, "assigned") : NULL;
    bool continues = !g->rebalancing && known && known->total == (uint64_t)m->generation;
    uint32_t member = find_member(k, g, m->client);
    if (!x || (!g->rebalancing && !continues))
        return;
    struct incident_step *s =
        continues ? step_add_reaction(x, "assigned", t->now) : step_replace(x, "assigned", t->now);
    g->rebalancing = false;
    k->joined |= node_bit(member);
    k->clients[member].revoked = false;
    s->total = (uint64_t)m->generation;
    s->about |= m->n_partitions ? node_bit(member) : 0;
    step_say(s, "The group rebalanced%s.",
             s->about && !g->has_external
                 ? PHRASE(", and partitions were assigned to %s", NAMES(t, s->about))
                 : "");
    if (x->kind != KIND(PROTOCOL) && x->id != k->overruns)
        kafka_set_result(t, x, "The group rebalanced");
}

static int64_t *processed_offset_slot(const struct tracker *t, uint32_t partition)
{
    struct kafka_client_story *c = current_client(t);
    return c->group ? &c->group->processed[partition] : &c->processed[partition];
}

/* Describes a client's first record after the repair that let it fetch again. */
static void on_record_processed(struct tracker *t, uint32_t partition, int64_t offset)
{
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    if (partition >= NARRATED_PARTITIONS || !is_offset(offset))
        return;
    k->partitions[partition].reader = node;
    k->partitions[partition].read_to = offset + 1;
    bool removed = set_has(k->group & ~k->joined, node);
    int64_t *processed = processed_offset_slot(t, partition);
    *processed = removed && *processed > offset ? *processed : offset + 1;
    const struct tracked_link *link = &t->links[k->partitions[partition].leader][node];
    bool repaired = t->nodes[node].paused.repair == t->latest || link->cut.repair == t->latest;
    struct incident *x = repaired ? incident_get(t, t->latest) : NULL;
    if (!x || step_find(x, "read") || step_find(x, "resumed"))
        return;
    struct incident_step *s = step_add_reaction(x, "read", t->now);
    s->minor = !removed;
    step_say(s,
             "n%u continued reading partition %u and processed the record at offset %" PRId64 "%s.",
             node, partition, offset, removed ? ", although it was no longer in the group" : "");
    ARROW(t, x, link->heard.ordinal, .step = "read");
    if (!x->has_result && !removed)
        kafka_set_result(t, x, PHRASE("n%u was processing records again", node));
}

void kafka_narrate_consumer_read(struct tracker *t, const void *trace)
{
    const Consumer__Read *m = trace;
    struct kafka_story *k = t->state;
    on_record_processed(t, m->partition, m->offset);
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++)
        if (b->offset == m->offset && b->partition == m->partition &&
            b->epoch == k->partitions[m->partition % NARRATED_PARTITIONS].epoch) {
            b->consumed = true;
            kafka_resolve_unknown_outcome(t, b);
        }
}

/* A result can take effect even if the worker crashes before the acknowledgment arrives. */
void kafka_narrate_worker_sent(struct tracker *t, const void *trace)
{
    const Worker__Sent *m = trace;
    current_client(t)->producer_id = m->producer;
    current_client(t)->sent_ns = t->now.ns;
    on_record_processed(t, m->partition, m->n_offsets ? m->offsets[m->n_offsets - 1] : -1);
}

/* Returns why retention deleted the record at `offset` before the current node had read it. */
static struct causes causes_of_skipping(const struct tracker *t, const struct partition_story *p,
                                        int64_t offset)
{
    if (offset >= p->deleted_to)
        return (struct causes){0};
    struct causes causes = p->deleted_by;
    causes_merge(&causes, current_client(t)->hindered_by);
    return causes;
}

static void describe_resume_offset(struct tracker *t, uint32_t partition, int64_t offset,
                                   bool committed)
{
    const struct kafka_story *k = t->state;
    struct kafka_client_story *c = current_client(t);
    if (partition >= NARRATED_PARTITIONS || offset < 0)
        return;
    int64_t reached = *processed_offset_slot(t, partition);
    struct incident *x =
        incident_get(t, c->group ? c->group->rebalance : t->nodes[t->now.node].down.repair);
    /* On a partition that the client was already reading, its offset may have gone out of range. */
    if (c->uses & partition_bit(partition))
        x = offset > reached && t->nodes[t->now.node].last_command < t->latest
                ? incident_later(cause_of_setting(t, t->now.node, "paused"),
                                 find_reconnecting_repair(t, t->now.node, t->members, 0))
                : NULL;
    c->uses |= partition_bit(partition);
    if (offset > reached) /* Records are skipped only once. */
        *processed_offset_slot(t, partition) = offset;
    if (!x || x->id < t->latest || (c->group && c->group->has_external))
        return;
    struct incident *crash = incident_get(t, t->nodes[t->now.node].down.fault);
    if (x->hidden && crash && crash->repaired_by == x->id) /* A lab does not show its repairs. */
        x = crash;
    const struct incident_step *known = step_find(x, "resumed");
    /* Describe only one partition, preferably with repeated or skipped records, or a new owner. */
    uint64_t interest =
        reached != offset ? 2 : reached && k->partitions[partition].reader != t->now.node;
    if ((!reached && x->kind == KIND(PROTOCOL)) || (known && known->total >= interest))
        return;
    struct incident_step *s = step_replace(x, "resumed", t->now);
    s->total = interest;
    s->major = s->reaction = true;
    step_say(s, "n%u resumed partition %u at %s %" PRId64 "%s.", t->now.node, partition,
             committed ? "the committed offset," : "offset", offset,
             offset == reached - 1 ? ", so one record had to be processed again"
             : offset < reached    ? PHRASE(", so any stored records up to offset %" PRId64
                                            " had to be processed again",
                                            reached - 1)
             : !reached            ? ""
             : offset > reached
                 ? PHRASE(", although processing had stopped at offset %" PRId64, reached)
                 : ", exactly where processing had stopped");
    if (!committed && offset < reached)
        step_append(s, "It had no committed offset to resume from.");
    if (offset < reached && !c->is_consumer &&
        tracker_setting(t, t->now.node, "processing_guarantee") == WORKER__GUARANTEE__AT_LEAST_ONCE)
        step_append(s, "With at-least-once processing, this can duplicate results.");
    ARROW(t, x, tracker_input(t), .step = "resumed");
    /* With transactions, a gap may be a marker. In a group, another member may have read it. */
    if (reached && offset > reached && !k->transactional && !c->group) {
        blame_loss(t, x, causes_of_skipping(t, &k->partitions[partition], reached));
        incident_harm_headline(x, step_add_harm(t, x, s->key, FACT(LOST), node_bit(t->now.node)),
                               "n%u skipped %s", t->now.node,
                               offset - reached > 1 ? "several records" : "a record");
    }
    if (!x->has_result)
        kafka_set_result(t, x, CLAUSE("n%u resumed reading", t->now.node));
}

/* Remembers what made retention delete records early, and what kept each consumer from reading
 * them in time. */
static void track_retention(struct tracker *t, struct partition_story *p, const Kafka__Cleaned *m)
{
    struct kafka_story *k = t->state;
    bool expired = m->why == KAFKA__CLEANED__WHY__TOO_OLD;
    const char *key = expired ? "retention_ms" : "retention_bytes";
    uint64_t limit = tracker_setting(t, p->leader, key);
    p->deleted_to = m->offset + m->count;
    p->deleted_by = (struct causes){0};
    /* A record seems older if the leader's clock is ahead or its producer's clock is behind. Like a
     * delay, that counts if it makes up a quarter of the limit. */
    uint64_t age_ms = limit;
    FOR_NODES (node, expired ? (k->producers | node_bit(p->leader)) & t->all : 0) {
        int64_t skew_ms = tracker_clock_skew_ns(t, node) / (int64_t)MILLISECONDS(1);
        skew_ms = node == p->leader ? skew_ms : -skew_ms;
        if (skew_ms <= 0 || (uint64_t)skew_ms < limit / 4)
            continue;
        causes_merge(&p->deleted_by, causes_of_skew(t, node, node == p->leader, t->now.ns));
        age_ms = limit + (uint64_t)skew_ms;
    }
    causes_merge(&p->deleted_by, causes_of_setting(t, p->leader, key, age_ms + 1, UINT64_MAX));
    FOR_NODES (node, t->all & ~t->members & ~k->producers) {
        struct causes *hindrance = &k->clients[node].hindered_by;
        *hindrance = causes_of_wait(t, WAIT(p->leader, node_bit(node), t->now.ns));
        causes_merge(hindrance, causes_of_setting(t, node, "paused", false, false));
    }
}

/* Reports a tombstone that expired while a fault kept a consumer from reading it. */
void kafka_narrate_cleaned(struct tracker *t, const void *trace)
{
    const Kafka__Cleaned *m = trace;
    struct kafka_story *k = t->state;
    struct partition_story *p = kafka_find_partition(t, m->topic, m->partition);
    if (!p || p->leader != t->now.node || !is_offset(m->offset))
        return;
    if (m->why == KAFKA__CLEANED__WHY__TOO_OLD || m->why == KAFKA__CLEANED__WHY__TOO_MUCH)
        track_retention(t, p, m);
    if (m->why != KAFKA__CLEANED__WHY__DELETED)
        return;
    FOR_NODES (node, t->all & ~k->producers & ~k->group) {
        const struct kafka_client_story *c = &k->clients[node];
        if (!(c->uses & partition_bit((uint32_t)m->partition)) ||
            c->processed[m->partition] > m->offset)
            continue;
        struct incident *x = cause_of_no_reply(t, t->now.node, node_bit(node), t->now.ns);
        if (!x && tracker_setting(t, node, "paused")) /* A lab does not show its own commands. */
            x = t->in_lab_sandbox ? incident_open(t, KIND(PROTOCOL), "Compaction")
                                  : cause_of_setting(t, node, "paused");
        if (!x)
            continue;
        step_say(step_replace(x, "tombstone", t->now),
                 "The log cleaner removed the tombstone at offset %" PRId64
                 " before n%u had read it.",
                 m->offset, node);
        if (!t->hides_bug)
            incident_result(x, STATE(DETECTED), "A tombstone expired before n%u had read it", node);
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
