#include "protocols/kafka/controller/metadata_image.h"

#include "base/check.h"

#include <string.h>

void metadata_init(struct metadata_image *image, struct memory *memory)
{
    *image = (struct metadata_image){.memory = memory};
}

/* Allocates memory, and aborts on failure. This is acceptable because the metadata is small and
 * bounded. */
static void *allocate_or_abort(struct metadata_image *image, size_t n)
{
    void *at = memory_alloc(image->memory, n);
    CHECK(at);
    return at;
}

static char *copy_string(struct metadata_image *image, const char *text)
{
    size_t n = strlen(text) + 1;
    return memcpy(allocate_or_abort(image, n), text, n);
}

/* --- lookups --- */

struct metadata_topic *metadata_find_topic_by_id(const struct metadata_image *image, uint64_t id)
{
    for (struct metadata_topic *topic = image->topics; topic; topic = topic->next)
        if (topic->id == id)
            return topic;
    return NULL;
}

struct metadata_topic *metadata_find_topic(const struct metadata_image *image, struct bytes name)
{
    for (struct metadata_topic *topic = image->topics; topic; topic = topic->next)
        if (bytes_equal(bytes_str(topic->name), name))
            return topic;
    return NULL;
}

struct metadata_partition *metadata_find_partition(const struct metadata_image *image,
                                                   struct bytes name, int32_t index)
{
    struct metadata_topic *topic = metadata_find_topic(image, name);
    return topic && index >= 0 && (uint32_t)index < topic->n_partitions ? &topic->partitions[index]
                                                                        : NULL;
}

const struct metadata_broker *metadata_find_broker(const struct metadata_image *image, node_id node)
{
    for (uint32_t i = 0; i < image->n_brokers; i++)
        if (image->brokers[i].node == node)
            return &image->brokers[i];
    return NULL;
}

bool metadata_is_alive(const struct metadata_image *image, node_id node)
{
    const struct metadata_broker *registration = metadata_find_broker(image, node);
    return registration && registration->alive;
}

int metadata_replica_index(const struct metadata_partition *partition, node_id node)
{
    for (uint32_t i = 0; i < partition->n_replicas; i++)
        if (partition->replicas[i] == node)
            return (int)i;
    return -1;
}

bool metadata_is_in_isr(const struct metadata_partition *partition, node_id node)
{
    int index = metadata_replica_index(partition, node);
    return index >= 0 && partition->isr >> index & 1;
}

uint32_t metadata_count_alive(const struct metadata_image *image)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < image->n_brokers; i++)
        n += image->brokers[i].alive;
    return n;
}

const struct metadata_topic *metadata_find_collision(const struct metadata_image *image,
                                                     const char *name)
{
    for (const struct metadata_topic *topic = image->topics; topic; topic = topic->next) {
        const char *a = topic->name, *b = name;
        for (; *a && *b && (*a == *b || (strchr("._", *a) && strchr("._", *b))); a++)
            b++;
        if (!*a && !*b)
            return topic;
    }
    return NULL;
}

/* --- replica placement --- */

static bool is_placeable(const struct metadata_broker *broker,
                         const struct placement_request *request)
{
    for (size_t i = 0; i < request->n_candidates; i++)
        if (request->candidates[i] == broker->node)
            return true;
    return broker->alive;
}

uint32_t metadata_count_placeable(const struct metadata_image *image,
                                  const struct placement_request *request)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < image->n_brokers; i++)
        n += is_placeable(&image->brokers[i], request);
    return n;
}

/* Chooses the broker for a partition's k-th replica. As in Kafka, an offline broker gets a replica
 * only if every live broker already has one. */
static node_id place_replica(const struct metadata_image *image,
                             const struct placement_request *request, uint32_t rotation, uint32_t k)
{
    uint32_t live = metadata_count_alive(image);
    bool alive = k < live;
    uint32_t at = (rotation + k) % (alive ? live : metadata_count_placeable(image, request) - live);
    for (const struct metadata_broker *broker = image->brokers;; broker++)
        if (broker->alive == alive && is_placeable(broker, request) && at-- == 0)
            return broker->node;
}

/* --- leader election --- */

static bool allows_unclean_election(const struct metadata_topic *topic, bool unclean)
{
    struct topic_config config = {.unclean = unclean};
    for (uint32_t i = 0; i < topic->n_configs; i++)
        (void)config_parse(&config, bytes_str(topic->configs[i].name),
                           bytes_str(topic->configs[i].value));
    return config.unclean;
}

static node_id first_live_replica(const struct metadata_image *image,
                                  const struct metadata_partition *partition, uint32_t candidates)
{
    for (uint32_t i = 0; i < partition->n_replicas; i++)
        if (candidates >> i & 1 && metadata_is_alive(image, partition->replicas[i]))
            return partition->replicas[i];
    return NODE_NONE;
}

/* Elects the first live replica even if it is not in sync. It becomes the only in-sync replica, and
 * the records that it lacks are lost. */
static void elect_unclean(const struct metadata_image *image, struct metadata_partition *partition)
{
    partition->leader = first_live_replica(image, partition, UINT32_MAX);
    partition->unclean = partition->leader != NODE_NONE;
    if (partition->unclean) {
        partition->isr = 1U << metadata_replica_index(partition, partition->leader);
        partition->eligible = 0;
    }
}

/* Elects the first live in-sync replica, because every in-sync replica has all committed records.
 * If there is none, the partition stays offline unless unclean elections are allowed. */
static void elect_leader(const struct metadata_image *image, struct metadata_partition *partition,
                         bool unclean)
{
    partition->leader = first_live_replica(image, partition, partition->isr);
    partition->unclean = false;
    if (partition->leader == NODE_NONE && allows_unclean_election(partition->topic, unclean))
        elect_unclean(image, partition);
}

static bool is_more_up_to_date(struct log_position a, struct log_position b)
{
    return a.epoch != b.epoch ? a.epoch > b.epoch : a.end > b.end;
}

/* Chooses which replica counts as in sync when the only in-sync replica's broker registers again.
 * That broker may have lost unsynced records, so it competes with the live replicas that left the
 * ISR but are still eligible to lead, and the most up-to-date log wins. */
static void choose_most_complete_replica(const struct metadata_image *image,
                                         struct metadata_partition *partition, int last)
{
    uint32_t candidates = partition->isr | partition->eligible, best = (uint32_t)last;
    for (uint32_t i = 0; i < partition->n_replicas; i++)
        if (candidates >> i & 1 && metadata_is_alive(image, partition->replicas[i]) &&
            is_more_up_to_date(partition->reported_logs[i], partition->reported_logs[best]))
            best = i;
    partition->isr = 1U << best;
    partition->eligible = candidates & ~partition->isr;
}

/* Removes a fenced or restarted broker from each ISR, and elects new leaders where necessary. A
 * restarted broker is not trusted because it may have lost unsynced records. The last member of an
 * ISR is kept, since it is the only replica known to have received every committed record. */
static void remove_from_isrs_and_reelect(struct metadata_image *image, node_id node, bool unclean)
{
    for (uint32_t log = 0; log < PARTITIONS_MAX; log++) {
        struct metadata_partition *partition = image->logs[log];
        int index = partition ? metadata_replica_index(partition, node) : -1;
        if (index < 0)
            continue;
        const struct metadata_partition before = *partition;
        uint32_t bit = 1U << index;
        if (partition->isr & bit && partition->isr != bit) {
            partition->isr &= ~bit;
            partition->eligible |= bit;
        } else if (partition->isr == bit && metadata_is_alive(image, node)) {
            choose_most_complete_replica(image, partition, index);
        }
        if (partition->leader == node || partition->leader == NODE_NONE)
            elect_leader(image, partition, unclean);
        /* Start a new leader epoch if the leader changed. Also start one if the same leader was
         * reelected after a restart, because it may have lost the end of its log. */
        bool new_epoch = partition->leader != before.leader || partition->leader == node;
        partition->leader_epoch += new_epoch;
        partition->partition_epoch += new_epoch || partition->isr != before.isr;
    }
}

/* --- topics --- */

static void replace_configs(struct metadata_image *image, struct metadata_topic *topic,
                            KafkaMetadata__Config *const *all, size_t n)
{
    for (uint32_t i = 0; i < topic->n_configs; i++) {
        memory_free(image->memory, topic->configs[i].name);
        memory_free(image->memory, topic->configs[i].value);
    }
    memory_free(image->memory, topic->configs);
    topic->configs = allocate_or_abort(image, n * sizeof *topic->configs + 1);
    topic->n_configs = (uint32_t)n;
    for (size_t i = 0; i < n; i++)
        topic->configs[i] = (struct metadata_config){copy_string(image, all[i]->name),
                                                     copy_string(image, all[i]->value)};
}

/* Resizes a topic's partition array, and repairs the pointers to the partitions that moved. */
static void resize_partitions(struct metadata_image *image, struct metadata_topic *topic,
                              uint32_t n)
{
    topic->partitions =
        memory_resize(image->memory, topic->partitions, n * sizeof *topic->partitions);
    CHECK(topic->partitions);
    for (uint32_t i = 0; i < topic->n_partitions; i++)
        image->logs[topic->partitions[i].log] = &topic->partitions[i];
}

static struct metadata_partition *add_partition(struct metadata_image *image,
                                                struct metadata_topic *topic, uint32_t log)
{
    uint32_t index = topic->n_partitions++;
    struct metadata_partition *partition = &topic->partitions[index];
    *partition = (struct metadata_partition){.topic = topic, .index = index, .log = log};
    image->logs[log] = partition;
    image->n_logs++;
    return partition;
}

/* Adds partitions until the topic has `partitions` of them. Unless the client assigned the
 * replicas, they are placed round-robin to spread the leaders. */
static void create_partitions(struct metadata_image *image, struct metadata_topic *topic,
                              uint32_t partitions, struct placement_request request)
{
    uint32_t first = topic->n_partitions, rotation = image->n_logs;
    resize_partitions(image, topic, partitions);
    for (uint32_t i = first; i < partitions; i++) {
        uint32_t log = (uint32_t)((topic->id + i) % PARTITIONS_MAX);
        while (image->logs[log])
            log = (log + 1) % PARTITIONS_MAX;
        struct metadata_partition *partition = add_partition(image, topic, log);
        const KafkaMetadata__Replicas *assignment =
            request.n_assignments ? request.assignments[i - first] : NULL;
        partition->n_replicas = assignment ? (uint32_t)assignment->n_nodes : request.factor;
        for (uint32_t k = 0; k < partition->n_replicas; k++) {
            partition->replicas[k] = assignment
                                         ? assignment->nodes[k]
                                         : place_replica(image, &request, rotation + i - first, k);
            partition->isr |= (uint32_t)metadata_is_alive(image, partition->replicas[k]) << k;
        }
        elect_leader(image, partition, false);
    }
}

static struct metadata_topic *add_topic(struct metadata_image *image, const char *name, uint64_t id)
{
    struct metadata_topic **end = &image->topics;
    while (*end)
        end = &(*end)->next;
    *end = allocate_or_abort(image, sizeof **end);
    **end = (struct metadata_topic){.id = id, .name = copy_string(image, name)};
    return *end;
}

static void remove_topic(struct metadata_image *image, struct metadata_topic *topic)
{
    struct metadata_topic **at = &image->topics;
    while (*at != topic)
        at = &(*at)->next;
    *at = topic->next;
    for (uint32_t i = 0; i < topic->n_partitions; i++)
        image->logs[topic->partitions[i].log] = NULL;
    image->n_logs -= topic->n_partitions;
    replace_configs(image, topic, NULL, 0);
    memory_free(image->memory, topic->configs);
    memory_free(image->memory, topic->partitions);
    memory_free(image->memory, topic->name);
    memory_free(image->memory, topic);
}

void metadata_free(struct metadata_image *image)
{
    while (image->topics)
        remove_topic(image, image->topics);
    memory_free(image->memory, image->brokers);
    metadata_init(image, image->memory);
}

/* --- records --- */

/* Stores where the registering broker's logs end. A log that it does not report counts as empty. */
static void store_log_positions(struct metadata_image *image, const KafkaMetadata__Joins *c)
{
    for (uint32_t log = 0; log < PARTITIONS_MAX; log++) {
        int index = image->logs[log] ? metadata_replica_index(image->logs[log], c->node) : -1;
        if (index >= 0)
            image->logs[log]->reported_logs[index] = (struct log_position){-1, 0};
    }
    for (size_t i = 0; i < c->n_logs; i++) {
        const KafkaMetadata__Joins__Log *l = c->logs[i];
        struct metadata_partition *partition =
            l->number < PARTITIONS_MAX ? image->logs[l->number] : NULL;
        int index = partition && partition->topic->id == l->topic
                        ? metadata_replica_index(partition, c->node)
                        : -1;
        if (index >= 0)
            partition->reported_logs[index] = (struct log_position){l->epoch, l->end};
    }
}

static void register_broker(struct metadata_image *image, node_id node, bool unclean)
{
    uint32_t at = 0;
    while (at < image->n_brokers && image->brokers[at].node < node)
        at++;
    if (at == image->n_brokers || image->brokers[at].node != node) {
        size_t n = image->n_brokers + 1;
        image->brokers = memory_resize(image->memory, image->brokers, n * sizeof *image->brokers);
        CHECK(image->brokers);
        memmove(image->brokers + at + 1, image->brokers + at,
                (image->n_brokers - at) * sizeof *image->brokers);
        image->n_brokers++;
    }
    image->brokers[at] = (struct metadata_broker){node, image->last_applied, true};
    remove_from_isrs_and_reelect(image, node, unclean);
}

static void fence_broker(struct metadata_image *image, node_id node, bool unclean)
{
    for (uint32_t i = 0; i < image->n_brokers; i++)
        if (image->brokers[i].node == node)
            image->brokers[i].alive = false;
    remove_from_isrs_and_reelect(image, node, unclean);
}

static void create_topic(struct metadata_image *image, const KafkaMetadata__Topic *c)
{
    struct metadata_topic *topic = add_topic(image, c->name, image->last_applied);
    replace_configs(image, topic, c->configs, c->n_configs);
    create_partitions(image, topic, c->n_places ? (uint32_t)c->n_places : c->partitions,
                      placement_of_topic(c));
}

static void alter_configs(struct metadata_image *image, const KafkaMetadata__Configure *c)
{
    struct metadata_topic *topic = metadata_find_topic(image, bytes_str(c->topic));
    replace_configs(image, topic, c->configs, c->n_configs);
    for (struct metadata_partition *partition = topic->partitions;
         partition < topic->partitions + topic->n_partitions; partition++)
        /* Try again to elect a leader, because the new settings may allow an unclean election. */
        if (partition->leader == NODE_NONE) {
            elect_leader(image, partition, false);
            partition->leader_epoch += partition->leader != NODE_NONE;
            partition->partition_epoch += partition->leader != NODE_NONE;
        }
}

static void alter_configs_incrementally(struct metadata_image *image, const KafkaMetadata__Amend *c)
{
    struct config_overrides overrides;
    KafkaMetadata__Config all[CONFIG_COUNT], *list[CONFIG_COUNT];
    KafkaMetadata__Configure whole = KAFKA_METADATA__CONFIGURE__INIT;
    CHECK(metadata_apply_config_edits(metadata_find_topic(image, bytes_str(c->topic)), c,
                                      &overrides));
    whole.topic = c->topic;
    whole.configs = list;
    for (size_t i = 0; i < CONFIG_COUNT; i++) {
        if (!overrides.has[i])
            continue;
        kafka_metadata__config__init(&all[i]);
        all[i].name = (char *)(uintptr_t)config_definitions[i].name;
        all[i].value = overrides.value[i];
        list[whole.n_configs++] = &all[i];
    }
    alter_configs(image, &whole);
}

static void elect_on_request(struct metadata_image *image, const KafkaMetadata__Elect *election)
{
    struct metadata_partition *partition =
        &metadata_find_topic_by_id(image, election->topic)->partitions[election->partition];
    elect_leader(image, partition, false);
    if (partition->leader == NODE_NONE)
        elect_unclean(image, partition);
    partition->leader_epoch++;
    partition->partition_epoch++;
}

static void set_isr(struct metadata_image *image, const KafkaMetadata__InSync *change)
{
    struct metadata_partition *partition =
        &metadata_find_topic_by_id(image, change->topic)->partitions[change->partition];
    partition->isr = 0;
    for (size_t i = 0; i < change->n_nodes; i++)
        partition->isr |= 1U << metadata_replica_index(partition, change->nodes[i]);
    partition->eligible = 0;
    partition->partition_epoch++;
}

static void apply_valid_change(struct metadata_image *image, const KafkaMetadata__Change *change)
{
    struct metadata_topic *topic;
    switch (change->kind_case) {
    case KAFKA_METADATA__CHANGE__KIND_CONTROLS:
        image->controller = change->controls->node;
        image->controller_epoch = image->last_applied;
        break;
    case KAFKA_METADATA__CHANGE__KIND_JOINS:
        store_log_positions(image, change->joins);
        register_broker(image, change->joins->node, change->joins->unclean);
        break;
    case KAFKA_METADATA__CHANGE__KIND_LEAVES:
        fence_broker(image, change->leaves->node, change->leaves->unclean);
        break;
    case KAFKA_METADATA__CHANGE__KIND_CREATE:
        create_topic(image, change->create);
        break;
    case KAFKA_METADATA__CHANGE__KIND_GROW:
        topic = metadata_find_topic(image, bytes_str(change->grow->topic));
        create_partitions(image, topic, change->grow->partitions,
                          placement_of_growth(topic, change->grow));
        break;
    case KAFKA_METADATA__CHANGE__KIND_DELETE:
        remove_topic(image, metadata_find_topic(image, bytes_str(change->delete_->topic)));
        break;
    case KAFKA_METADATA__CHANGE__KIND_CONFIGURE:
        alter_configs(image, change->configure);
        break;
    case KAFKA_METADATA__CHANGE__KIND_AMEND:
        alter_configs_incrementally(image, change->amend);
        break;
    case KAFKA_METADATA__CHANGE__KIND_ELECT:
        elect_on_request(image, change->elect);
        break;
    case KAFKA_METADATA__CHANGE__KIND_IN_SYNC:
        set_isr(image, change->in_sync);
        break;
    default:
        break;
    }
}

enum kafka_error metadata_apply(struct metadata_image *image, uint64_t number,
                                const KafkaMetadata__Change *change)
{
    bool snapshot = change->kind_case == KAFKA_METADATA__CHANGE__KIND_SNAPSHOT;
    CHECK(number == image->last_applied + 1 || (snapshot && number > image->last_applied));
    enum kafka_error error = metadata_validate(image, change);
    if (snapshot && !metadata_load_snapshot(image, change->snapshot))
        error = KAFKA_INVALID_REQUEST;
    image->last_applied = number;
    if (!error)
        apply_valid_change(image, change);
    return error;
}

/* --- snapshots --- */

static bool is_valid_snapshot(const KafkaMetadata__Snapshot *snapshot)
{
    bool taken[PARTITIONS_MAX] = {false};
    for (size_t i = 0; i < snapshot->n_topics; i++) {
        if (snapshot->topics[i]->n_partitions == 0)
            return false;
        for (size_t k = 0; k < snapshot->topics[i]->n_partitions; k++) {
            const KafkaMetadata__Snapshot__Partition *p = snapshot->topics[i]->partitions[k];
            if (p->log >= PARTITIONS_MAX || taken[p->log] || p->n_replicas > REPLICATION_MAX ||
                p->n_epochs != p->n_replicas || p->n_ends != p->n_replicas)
                return false;
            taken[p->log] = true;
        }
    }
    return true;
}

static uint32_t replica_mask(const struct metadata_partition *partition, const uint32_t *nodes,
                             size_t n)
{
    uint32_t all = 0;
    for (size_t i = 0; i < n; i++) {
        int index = metadata_replica_index(partition, nodes[i]);
        all |= index < 0 ? 0 : 1U << index;
    }
    return all;
}

static void load_partition(struct metadata_partition *partition,
                           const KafkaMetadata__Snapshot__Partition *s)
{
    partition->n_replicas = (uint32_t)s->n_replicas;
    for (size_t i = 0; i < s->n_replicas; i++) {
        partition->replicas[i] = s->replicas[i];
        partition->reported_logs[i] = (struct log_position){s->epochs[i], s->ends[i]};
    }
    partition->isr = replica_mask(partition, s->in_sync, s->n_in_sync);
    partition->eligible = replica_mask(partition, s->left, s->n_left);
    partition->leader = s->leader;
    partition->leader_epoch = s->epoch;
    partition->partition_epoch = s->version;
    partition->unclean = s->unclean;
}

/* Replaces the metadata image with a snapshot. The old image is freed last, because the snapshot
 * may point into it. */
bool metadata_load_snapshot(struct metadata_image *image, const KafkaMetadata__Snapshot *snapshot)
{
    struct metadata_image fresh;
    if (!is_valid_snapshot(snapshot))
        return false;
    metadata_init(&fresh, image->memory);
    fresh.controller = snapshot->controller;
    fresh.controller_epoch = snapshot->controls;
    fresh.brokers = allocate_or_abort(&fresh, snapshot->n_brokers * sizeof *fresh.brokers + 1);
    for (size_t i = 0; i < snapshot->n_brokers; i++) {
        const KafkaMetadata__Snapshot__Broker *b = snapshot->brokers[i];
        fresh.brokers[fresh.n_brokers++] = (struct metadata_broker){b->node, b->joined, b->alive};
    }
    for (size_t i = 0; i < snapshot->n_topics; i++) {
        const KafkaMetadata__Snapshot__Topic *from = snapshot->topics[i];
        struct metadata_topic *topic = add_topic(&fresh, from->name, from->id);
        replace_configs(&fresh, topic, from->configs, from->n_configs);
        resize_partitions(&fresh, topic, (uint32_t)from->n_partitions);
        for (size_t k = 0; k < from->n_partitions; k++)
            load_partition(add_partition(&fresh, topic, from->partitions[k]->log),
                           from->partitions[k]);
    }
    metadata_free(image);
    *image = fresh;
    return true;
}

void metadata_check(const struct metadata_image *image)
{
    uint32_t n = 0;
    for (uint32_t log = 0; log < PARTITIONS_MAX; log++) {
        const struct metadata_partition *partition = image->logs[log];
        if (!partition)
            continue;
        n++;
        CHECK(partition->log == log);
        CHECK(partition == &partition->topic->partitions[partition->index]);
        CHECK(partition->isr != 0 &&
              (partition->isr | partition->eligible) >> partition->n_replicas == 0);
        CHECK((partition->isr & partition->eligible) == 0);
        CHECK(partition->leader == NODE_NONE || metadata_is_in_isr(partition, partition->leader));
        /* A fenced broker stays in the ISR only if it is the last member. */
        for (uint32_t i = 0; i < partition->n_replicas; i++)
            CHECK(!(partition->isr >> i & 1) || partition->isr == 1U << i ||
                  metadata_is_alive(image, partition->replicas[i]));
        CHECK(partition->leader == NODE_NONE || metadata_is_alive(image, partition->leader));
    }
    CHECK(n == image->n_logs);
}
