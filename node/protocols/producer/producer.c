#include "protocols/producer/producer.h"

#include "base/check.h"
#include "core/step_memory.h"
#include "protocols/producer/state.h"
#include "schema_producer.h"

#include <stdio.h>

static void use_settings(struct producer *p, const ProtobufCMessage *settings)
{
    const Producer__Settings *s = (const Producer__Settings *)settings;
    p->settings = s;
    p->acks = producer_acks(s);
    kafka_client_use(&p->client,
                     &(struct kafka_client_settings){s->request_timeout_ms, s->retry_backoff_ms,
                                                     s->metadata_max_age_ms});
}

static void name_writer(struct producer *p, node_id self)
{
    const Producer__Settings *s = p->settings;
    size_t n = strlen(s->transactional_id);
    if (n > 0 && s->transactional_id[n - 1] == '-')
        (void)snprintf(p->name, sizeof p->name, "%s%u", s->transactional_id, self);
    else
        (void)snprintf(p->name, sizeof p->name, "%s", s->transactional_id);
    kafka_writer_init(&p->writer, p->name, p->client.topic, s->transaction_timeout_ms);
}

static void init(void *core, const struct core_config *config)
{
    struct producer *p = core;
    const Producer__Settings *s = (const Producer__Settings *)config->settings;
    p->memory = config->memory;
    p->id = -1;
    p->due = NSEC_NEVER;
    while (config->members[p->place] != config->self)
        p->place++;
    kafka_client_init(&p->client, config, s->client_id, s->topic);
    use_settings(p, config->settings);
    name_writer(p, config->self);
}

static void tell_learned(const struct producer *p, struct out *out)
{
    Producer__Learned m = PRODUCER__LEARNED__INIT;
    m.partitions = p->client.n_partitions;
    m.n_leaders = p->client.n_partitions;
    m.leaders = (uint32_t *)(uintptr_t)p->client.leaders;
    out_trace(out, &m.base);
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct producer *p = core;
    struct kafka_told told;
    p->now = p->client.now = in->now;
    p->wall_ms = in->wall_ns / (int64_t)NSEC_PER_MS;
    if (in->kind == INPUT_SETTINGS)
        use_settings(p, in->settings);
    else if (in->kind == INPUT_ORDER)
        take_order(p, in, out);
    while (kafka_client_told(&p->client, in, &told, out)) {
        if (told.changed)
            tell_learned(p, out);
        sender_told(p, &told, out);
    }
    kafka_client_go_on(&p->client, out);
    source_go_on(p, out);
    sender_go_on(p, out);
    if (producer_transacts(p))
        kafka_writer_go_on(&p->writer, &p->client, out);
}

static nsec deadline(const void *core)
{
    const struct producer *p = core;
    nsec source = source_deadline(p), client = kafka_client_deadline(&p->client);
    nsec writer = producer_transacts(p) ? kafka_writer_deadline(&p->writer) : NSEC_NEVER;
    nsec due = source < client ? source : client;
    due = writer < due ? writer : due;
    return p->due < due ? p->due : due;
}

static void view(const void *core, struct out *out)
{
    const struct producer *p = core;
    Producer__NodeView m = PRODUCER__NODE_VIEW__INIT;
    m.client_id = p->settings->client_id;
    m.records = p->made;
    m.waiting = p->waiting;
    m.confirmed = p->confirmed;
    m.given_up = p->given_up;
    m.partitions = p->client.n_partitions;
    Writer__Standing transaction;
    kafka_writer_view(&p->writer, &transaction);
    m.transaction = producer_transacts(p) ? &transaction : NULL;
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct producer *p = core;
    uint32_t waiting = 0;
    for (uint32_t i = 0; i < p->client.n_partitions; i++)
        for (const struct batch *b = p->lanes[i].first; b; b = b->next)
            waiting += b->n;
    CHECK(waiting == p->waiting);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &producer__chose__descriptor,
    &producer__sent__descriptor,
    &producer__confirmed__descriptor,
    &producer__failed__descriptor,
    &producer__gave_up__descriptor,
    &producer__learned__descriptor,
    &producer__order_refused__descriptor,
    &writer__named__descriptor,
    &writer__ended__descriptor,
    &writer__fenced__descriptor,
    NULL,
};
static const struct fsm_table *const machines[] = {&kafka_writer_table, NULL};
static const char *const orders[] = {"send", "send-to", "delete", "begin", "commit", "abort", NULL};

const struct core_ops producer_ops = {
    .name = "producer",
    .summary = "Kafka producers that partition records and send them to brokers",
    .usual_nodes = 1,
    .size = sizeof(struct producer),
    .message = &producer__message__descriptor,
    .settings = &producer__settings__descriptor,
    .view_type = &producer__node_view__descriptor,
    .traces = traces,
    .machines = machines,
    .orders = orders,
    .schema = schema_producer,
    .defaults = producer_defaults,
    .accept = producer_accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
