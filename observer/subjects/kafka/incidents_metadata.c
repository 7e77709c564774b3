/* Follows the metadata log, and explains changes to topics. Brokers apply a record at different
 * times, and silently after a restart, so this reads the records from the requests that Raft
 * completes. A broker appends record 7 with "SET M7 record NX GET". */
#include "subjects/kafka/incidents.h"

#include "base/crc32c.h"
#include "codec/resp.h"
#include "history.pb-c.h"
#include "kafka.pb-c.h"
#include "kafka_metadata.pb-c.h"

#include <stdlib.h>
#include <string.h>

#define RECORD(name) KAFKA_METADATA__CHANGE__KIND_##name
#define EDIT(name)   KAFKA_METADATA__AMEND__OPERATION__##name

static const struct {
    const char *of_topic, *of_broker;
} setting_names[TOPIC_SETTINGS] = {
    [MIN_IN_SYNC] = {"min.insync.replicas", "min_insync_replicas"},
    [UNCLEAN_ELECTION] = {"unclean.leader.election.enable", "unclean_leader_election_enable"},
};

uint64_t kafka_topic_setting(const struct tracker *t, uint32_t broker, enum topic_setting which)
{
    const struct kafka_story *k = t->state;
    uint64_t value = k->overrides[which].present
                         ? k->overrides[which].value
                         : tracker_setting(t, broker, setting_names[which].of_broker);
    return which == MIN_IN_SYNC && k->minimum_limit && value > k->minimum_limit ? k->minimum_limit
                                                                                : value;
}

/* A NULL value removes the override. */
static void override_setting(struct kafka_story *k, const char *name, const char *value)
{
    for (int i = 0; i < TOPIC_SETTINGS; i++) {
        if (strcmp(name, setting_names[i].of_topic) != 0)
            continue;
        k->overrides[i].present = value;
        if (value)
            k->overrides[i].value = strcmp(value, "true") == 0 ? 1 : strtoull(value, NULL, 10);
    }
}

static void configure_topic(struct kafka_story *k, KafkaMetadata__Config **configs, size_t n,
                            uint32_t command)
{
    uint64_t minimum = k->overrides[MIN_IN_SYNC].value;
    uint64_t unclean = k->overrides[UNCLEAN_ELECTION].value;
    memset(k->overrides, 0, sizeof k->overrides);
    for (size_t i = 0; i < n; i++)
        override_setting(k, configs[i]->name, configs[i]->value);
    if (k->overrides[MIN_IN_SYNC].value != minimum)
        k->minimum_set_by = command;
    if (k->overrides[UNCLEAN_ELECTION].value > unclean)
        k->unclean_set_by = command;
    for (struct partition_story *p = k->partitions; p < k->partitions + NARRATED_PARTITIONS; p++)
        if (!p->leader || set_has(k->fenced, p->leader))
            p->vacated_by = k->overrides[UNCLEAN_ELECTION].value ? command : p->vacated_by;
}

void kafka_await_result(struct tracker *t, const struct incident *x, const char *result)
{
    struct kafka_story *k = t->state;
    size_t slot = k->n_commands++ % NARRATED_COMMANDS;
    k->commands[slot].incident = x->id;
    k->commands[slot].result = phrase_of("%s", result);
}

struct incident *kafka_find_command(const struct tracker *t, uint32_t node, const char *result)
{
    const struct kafka_story *k = t->state;
    for (size_t i = 0; i < NARRATED_COMMANDS; i++) {
        size_t slot = (k->n_commands + i) % NARRATED_COMMANDS;
        struct incident *x = incident_get(t, k->commands[slot].incident);
        if (x && !x->has_result && set_has(x->nodes, node) &&
            strcmp(k->commands[slot].result.text, result) == 0)
            return x;
    }
    return NULL;
}

static void finish_command(struct tracker *t, struct incident *x, const char *result)
{
    if (!x)
        return;
    step_say(step_add_event(x, "committed", t->now),
             "The change was committed to the metadata log.");
    incident_result(x, STATE(DONE), "The brokers %s", result);
}

void kafka_narrate_topic(struct tracker *t, const void *trace)
{
    const Kafka__Topic *m = trace;
    struct kafka_story *k = t->state;
    struct incident *x =
        kafka_find_command(t, t->now.node, PHRASE("%s %u", m->name, m->partitions));
    if (x && !m->gone)
        finish_command(t, x,
                       CLAUSE(strcmp(x->order.text, "topic") == 0 ? "created the topic %s with %s"
                                                                  : "extended the topic %s to %s",
                              m->name, COUNT(m->partitions, "partition", "partitions")));
    if (m->gone)
        kafka_track_known_deletion(k, t->now.node, m->name);
}

static void on_topic_created(struct tracker *t, const KafkaMetadata__Topic *m)
{
    struct kafka_story *k = t->state;
    struct incident *x = incident_get(t, k->deletion);
    if (!kafka_follows_topic(k, m->name) || k->topic_exists)
        return;
    k->topic_exists = true;
    if (m->n_candidates) /* The editions that list no candidates have no such limit. */
        k->minimum_limit = m->n_places ? m->places[0]->n_nodes : m->replication_factor;
    configure_topic(k, m->configs, m->n_configs, 0);
    if (x)
        step_say(
            step_add_event(x, "created", t->now),
            "The topic was then created again, with empty partitions that started at offset 0.");
}

static void on_topic_deleted(struct tracker *t, uint32_t broker, const char *name)
{
    struct kafka_story *k = t->state;
    struct incident *x = kafka_find_command(t, broker, PHRASE("%s 0", name));
    finish_command(t, x, CLAUSE("deleted the topic %s with all of its records", name));
    kafka_forget_other_partitions(t, name);
    if (!kafka_follows_topic(k, name) || !k->topic_exists)
        return;
    k->topic_exists = false;
    k->deletion = incident_id(x);
    k->outdated = t->members;
    FOR_NODES (node, t->members)
        band_end_everywhere(t, node, BAND(LEADING));
    memset(k->partitions, 0, NARRATED_PARTITIONS * sizeof *k->partitions);
    for (struct kafka_client_story *c = k->clients; c < k->clients + NODE_SET_SIZE; c++)
        memset(c->group ? c->group->processed : c->processed, 0, sizeof c->processed);
    for (struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++)
        b->offset = -1;
}

static void on_topic_configured(struct tracker *t, uint32_t broker,
                                const KafkaMetadata__Configure *m)
{
    struct kafka_story *k = t->state;
    bool followed = kafka_follows_topic(k, m->topic);
    if (followed && !k->topic_exists) /* The brokers reject the record. */
        return;
    struct incident *x = m->n_configs
                             ? kafka_find_command(t, broker,
                                                  PHRASE("%s %s=%s", m->topic, m->configs[0]->name,
                                                         m->configs[0]->value))
                             : NULL;
    finish_command(t, x, CLAUSE("updated the settings of the topic %s", m->topic));
    if (followed)
        configure_topic(k, m->configs, m->n_configs, incident_id(x));
}

/* The brokers ignore a record that comes from a former monitor or is about an earlier session. */
static bool fences_broker(const struct kafka_story *k, const KafkaMetadata__Change *m)
{
    return m->kind_case == RECORD(LEAVES) && set_has(~k->fenced, m->leaves->node) &&
           m->leaves->controls >= k->monitor_epoch &&
           m->leaves->joined >= k->brokers[m->leaves->node].epoch;
}

static void apply_record(struct tracker *t, const KafkaMetadata__Change *m)
{
    struct kafka_story *k = t->state;
    k->last_session = 0;
    kafka_track_known_deletion(k, m->by, NULL);
    if (fences_broker(k, m)) {
        kafka_narrate_fencing(t, m->leaves->node);
    } else if (m->kind_case == RECORD(JOINS) && node_bit(m->joins->node)) {
        kafka_narrate_registration(t, m->joins->node);
    } else if (m->kind_case == RECORD(CONTROLS) && node_bit(m->by) &&
               m->controls->after >= k->monitor_epoch) {
        k->monitor = m->by;
        k->monitor_epoch = k->last_record;
        k->suspected = 0;
    } else if (m->kind_case == RECORD(CREATE)) {
        on_topic_created(t, m->create);
    } else if (m->kind_case == RECORD(DELETE)) {
        on_topic_deleted(t, m->by, m->delete_->topic);
    } else if (m->kind_case == RECORD(CONFIGURE)) {
        on_topic_configured(t, m->by, m->configure);
    } else if (m->kind_case == RECORD(AMEND) && kafka_follows_topic(k, m->amend->topic)) {
        for (size_t i = 0; i < m->amend->n_edits; i++) {
            const KafkaMetadata__Amend__Edit *edit = m->amend->edits[i];
            bool removes = edit->operation == EDIT(DELETE);
            if (removes || edit->operation == EDIT(SET))
                override_setting(k, edit->name, removes ? NULL : edit->value);
        }
    }
}

/* Reads a record from the message that proposed it, or from its Invoke event. */
static const KafkaMetadata__Change *unpack_record(struct tracker *t, uint64_t event)
{
    struct entry e;
    struct bytes words[5];
    if (!timeline_get(t->timeline, event, &e))
        return NULL;
    if (e.head.body == BODY(TRACE)) {
        const History__Invoke *m =
            tracker_unpack(t, &history__invoke__descriptor, trace_body(e.head.payload));
        if (!m || m->n_ops != 2)
            return NULL;
        words[2] = bytes_of(m->ops[1]->value.data, m->ops[1]->value.len);
    } else {
        const Orrery__Receive *m = tracker_unpack(t, &orrery__receive__descriptor, e.head.payload);
        if (!m || !m->ask ||
            resp_parse(bytes_of(m->ask->body.data, m->ask->body.len), words, 5) != 5)
            return NULL;
    }
    return tracker_unpack(t, &kafka_metadata__change__descriptor, words[2]);
}

void kafka_track_proposal(struct tracker *t, const void *trace)
{
    const History__Invoke *m = trace;
    struct kafka_story *k = t->state;
    if (m->n_ops != 2 || !m->ops[1]->value.len)
        return;
    /* An Invoke event abbreviates a long record, but only the level `full` reports messages. */
    uint64_t event = unpack_record(t, tracker_input(t)) ? tracker_input(t) : t->now.ordinal;
    const KafkaMetadata__Change *change = unpack_record(t, event);
    k->missed_record |= !change;
    if (!change)
        return;
    k->proposals[k->n_proposals++ % NARRATED_PROPOSALS] =
        (struct metadata_proposal){event, m->client, m->request, t->now.node,
                                   crc32c(0, m->ops[1]->value.data, m->ops[1]->value.len)};
    if (fences_broker(k, change) && !set_has(k->suspected, change->leaves->node))
        kafka_narrate_suspicion(t, change->leaves->node);
}

/* A request either returns committed records, or it finds its key absent and sets it. */
static uint64_t find_proposal(const struct tracker *t, const History__Complete *m,
                              const History__Op *op)
{
    const struct kafka_story *k = t->state;
    uint32_t checksum = op->value.len ? crc32c(0, op->value.data, op->value.len) : 0;
    for (size_t i = 1; i <= NARRATED_PROPOSALS && (op->value.len || (op->absent && m->n_ops == 2));
         i++) {
        const struct metadata_proposal *p =
            &k->proposals[(k->n_proposals - i) % NARRATED_PROPOSALS];
        if (op->absent
                ? p->node == t->now.node && p->client == m->client && p->request == m->request
                : p->checksum == checksum)
            return p->event;
    }
    return 0;
}

void kafka_track_commit(struct tracker *t, const void *trace)
{
    const History__Complete *m = trace;
    struct kafka_story *k = t->state;
    for (size_t i = 0; i < m->n_ops && m->ops[i]->key.len; i++) {
        int64_t number;
        bool is_new =
            resp_number(bytes_of(m->ops[i]->key.data + 1, m->ops[i]->key.len - 1), &number) &&
            number > (int64_t)k->last_record;
        const KafkaMetadata__Change *change =
            is_new ? unpack_record(t, find_proposal(t, m, m->ops[i])) : NULL;
        if (change) {
            k->last_record = (uint64_t)number;
            apply_record(t, change);
        }
    }
}
