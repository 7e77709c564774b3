#include "protocols/kafka/kafka.h"

#include "base/check.h"
#include "protocols/kafka/state.h"
#include "schema_kafka.h"

static void init(void *core, const struct core_config *config)
{
    struct kafka *n = core;
    n->memory = config->memory;
    n->self = config->self;
    n->members = config->members;
    n->n_members = config->n_members;
    n->n_instances = config->n_instances;
    n->settings = (const Kafka__Settings *)config->settings;
    n->parked_end = &n->parked;
    n->parked_due = NSEC_NEVER;
    n->transactions.due = NSEC_NEVER;
    metadata_init(&n->metadata, n->memory);
}

static void step(void *core, const struct input *in, struct out *out)
{
    enum { NS_PER_MS = 1000000 };
    struct kafka *n = core;
    n->now = in->now;
    n->wall_ms = in->wall_ns / NS_PER_MS;
    switch ((int)in->kind) {
    case INPUT_SNAPSHOT:
    case INPUT_RECORD:
        if (in->record.log < LOGS_MAX)
            agree_recover(n, in, out);
        else
            replica_recover(n, in, out);
        return;
    case INPUT_START:
        replicas_recovered(n, out);
        n->started = true;
        break;
    case INPUT_DURABLE:
        replicas_written(n, in, out);
        cleaner_durable(n, in, out);
        break;
    case INPUT_DATA:
        offsets_data(n, in, out);
        internal_data(n, in, out);
        cleaner_data(n, in, out);
        break;
    case INPUT_MESSAGE:
        cluster_message(n, in, out);
        break;
    case INPUT_ANSWER:
        ask_answered(n, in, out);
        break;
    case INPUT_LINK:
        ask_lost(n, in->link.peer, out); /* Up or down: what was on its way may be lost. */
        break;
    case INPUT_REQUEST:
        port_request(n, in, out);
        break;
    case INPUT_ADDRESS:
        about_learn(n, in);
        break;
    case INPUT_DISCONNECT:
        port_disconnect(n, in->client.client);
        break;
    case INPUT_ORDER:
        take_order(n, in, out);
        break;
    case INPUT_SETTINGS:
        n->settings = (const Kafka__Settings *)in->settings;
        n->agree.learnt = n->stirred = true; /* Topics go by them where they have none. */
        break;
    default:
        break;
    }
    if (!n->started)
        return;
    cluster_go_on(n, out);
    internal_go_on(n, out);
    groups_go_on(n, out);
    groups_expire(n, out);
    transactions_go_on(n, out);
    retention_go_on(n, out);
    cleaner_go_on(n, out);
    port_go_on(n, out);
}

static nsec deadline(const void *core)
{
    const struct kafka *n = core;
    const nsec all[] = {cluster_deadline(n), internal_deadline(n), groups_deadline(n),
                        n->transactions.due, n->retention_due,     cleaner_deadline(n),
                        n->parked_due};
    nsec due = NSEC_NEVER;
    for (size_t i = 0; n->started && i < sizeof all / sizeof all[0]; i++)
        due = all[i] < due ? all[i] : due;
    return due;
}

static void check(const void *core)
{
    const struct kafka *n = core;
    for (const struct replica *r = n->replicas; r; r = r->next) {
        CHECK(n->by_number[r->number] == r);
        CHECK(!r->next || r->number < r->next->number);
        partition_check(&r->log);
    }
    metadata_check(&n->metadata);
    replicas_check(n);
    for (const struct group *g = n->groups.all; g; g = g->next)
        group_check(g);
}

static const char *const logs[] = {"metadata", NULL};

static const ProtobufCMessageDescriptor *const traces[] = {
    &kafka__appended__descriptor,
    &kafka__record__descriptor,
    &kafka__fetched__descriptor,
    &kafka__confirmed__descriptor,
    &kafka__refused__descriptor,
    &kafka__led__descriptor,
    &kafka__in_sync__descriptor,
    &kafka__watermark__descriptor,
    &kafka__cut__descriptor,
    &kafka__topic__descriptor,
    &kafka__rolled__descriptor,
    &kafka__noted__descriptor,
    &kafka__kept__descriptor,
    &kafka__cleaned__descriptor,
    &kafka__replaced__descriptor,
    &kafka__broker__descriptor,
    &kafka__order_refused__descriptor,
    &kafka__group__descriptor,
    &kafka__member__descriptor,
    &kafka__plan__descriptor,
    &kafka__bookmark__descriptor,
    &kafka__transaction__descriptor,
    &kafka__marker__descriptor,
    &kafka__stable__descriptor,
    &kafka__fenced__descriptor,
    &kafka__heard__descriptor,
    NULL,
};
static const struct fsm_table *const machines[] = {&group_machine, NULL};
static const char *const orders[] = {"topic", "partitions", "config", "forget", NULL};

const struct core_ops kafka_ops = {
    .name = "kafka",
    .summary = "Kafka-compatible brokers with topics, partitions, and replication",
    .usual_nodes = 3,
    .size = sizeof(struct kafka),
    .message = &kafka__message__descriptor,
    .settings = &kafka__settings__descriptor,
    .view_type = &kafka__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .numbered = "partition",
    .machines = machines,
    .orders = orders,
    .schema = schema_kafka,
    .clients = CLIENTS_KAFKA,
    .addresses = true,
    .defaults = kafka_defaults,
    .accept = kafka_accept,
    .log_options = kafka_log_options,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = kafka_view,
    .check = check,
};
