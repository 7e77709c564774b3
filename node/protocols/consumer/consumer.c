#include "protocols/consumer/consumer.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/settings.h"
#include "core/step_memory.h"
#include "protocols/consumer/state.h"
#include "schema_consumer.h"

/* --- settings --- */

static void defaults(ProtobufCMessage *settings)
{
    Consumer__Settings *s = (Consumer__Settings *)settings;
    s->topic = (char *)(uintptr_t) "lamps";
    s->record_ms_min = s->record_ms_max = 100;
    s->max_poll_records = 500;
    s->max_partition_fetch_bytes = 1 << 20;
    s->fetch_max_wait_ms = 500;
    s->request_timeout_ms = 1000;
    s->retry_backoff_ms = 100;
    s->metadata_max_age_ms = 1000;
    s->by_itself = true;
    s->group_id = s->group_instance_id = (char *)(uintptr_t) "";
    s->session_timeout_ms = 2000;
    s->heartbeat_interval_ms = 300;
    s->max_poll_interval_ms = 10000;
    s->auto_commit_interval_ms = 1000;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    enum { HOUR_MS = 3600 * 1000 };
    const Consumer__Settings *s = (const Consumer__Settings *)settings;
    if (!s->topic[0] || strlen(s->topic) > TOPIC_NAME_MAX) {
        (void)snprintf(why, size, "topic must be 1 to %d characters long", TOPIC_NAME_MAX);
        return false;
    }
    if (strlen(s->group_id) > TOPIC_NAME_MAX || strlen(s->group_instance_id) > CLIENT_NAME_MAX) {
        (void)snprintf(why, size,
                       "group_id can have at most %d characters, and group_instance_id at most %d",
                       TOPIC_NAME_MAX, CLIENT_NAME_MAX);
        return false;
    }
    return settings_within("record_ms_max", s->record_ms_max, 0, HOUR_MS, why, size) &&
           settings_within("record_ms_min", s->record_ms_min, 0, s->record_ms_max, why, size) &&
           settings_within("max_poll_records", s->max_poll_records, 1, 10000, why, size) &&
           settings_within("max_partition_fetch_bytes", s->max_partition_fetch_bytes, 1, 16 << 20,
                           why, size) &&
           settings_within("fetch_max_wait_ms", s->fetch_max_wait_ms, 1, HOUR_MS, why, size) &&
           settings_within("request_timeout_ms", s->request_timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("retry_backoff_ms", s->retry_backoff_ms, 1, HOUR_MS, why, size) &&
           settings_within("metadata_max_age_ms", s->metadata_max_age_ms, 1, HOUR_MS, why, size) &&
           settings_within("session_timeout_ms", s->session_timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("heartbeat_interval_ms", s->heartbeat_interval_ms, 1,
                           s->session_timeout_ms, why, size) &&
           settings_within("max_poll_interval_ms", s->max_poll_interval_ms, 1, HOUR_MS, why,
                           size) &&
           settings_within("auto_commit_interval_ms", s->auto_commit_interval_ms, 0, HOUR_MS, why,
                           size);
}

static void use_settings(struct consumer *c, const ProtobufCMessage *settings)
{
    const Consumer__Settings *s = (const Consumer__Settings *)settings;
    c->settings = s;
    kafka_client_use(&c->client,
                     &(struct kafka_client_settings){s->request_timeout_ms, s->retry_backoff_ms,
                                                     s->metadata_max_age_ms});
    group_use(c);
}

/* --- orders --- */

/* "seek 12", "seek 12 0": to this offset, in all partitions or in one; also "start" and "end". */
static void seek(struct consumer *c, const struct input *in, struct out *out)
{
    const struct bytes *words = in->order.words;
    uint32_t n = in->order.n;
    int64_t offset = -1, partition = 0;
    bool start = n > 0 && resp_word_is(words[0], "start");
    bool end = n > 0 && resp_word_is(words[0], "end");
    bool fits = start || end || (n > 0 && resp_number(words[0], &offset) && offset >= 0);
    if (start || end)
        offset = start ? OFFSET_EARLIEST : OFFSET_LATEST;
    if (n > 1)
        fits = fits && n == 2 && resp_number(words[1], &partition) && partition >= 0 &&
               partition < c->n_lanes;
    for (uint32_t i = 0; fits && i < c->n_lanes; i++)
        if (n == 1 || i == partition) {
            fetcher_seek(c, i, offset);
            if (offset >= 0 && fetcher_has(c, i))
                fetcher_begin_at(c, i, offset, false, out);
        }
    if (fits) {
        c->until = NSEC_NEVER; /* It drops what it was busy with. */
        return;
    }
    Consumer__OrderRefused m = CONSUMER__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t) "seek needs a position. Use 'seek start', 'seek end', 'seek 12', "
                                "or 'seek 12 2' for offset 12 of partition 2";
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void take_order(struct consumer *c, const struct input *in, struct out *out)
{
    if (resp_word_is(in->order.verb, "seek")) {
        seek(c, in, out);
    } else if (in->order.n > 0) {
        Consumer__OrderRefused m = CONSUMER__ORDER_REFUSED__INIT;
        m.why = (char *)(uintptr_t) "join and leave take no arguments";
        m.number = in->order.number;
        out_trace(out, &m.base);
    } else if (resp_word_is(in->order.verb, "join")) {
        member_join(&c->member);
    } else {
        member_leave(&c->member);
    }
}

/* --- the step --- */

static void init(void *core, const struct core_config *config)
{
    struct consumer *c = core;
    const Consumer__Settings *s = (const Consumer__Settings *)config->settings;
    c->memory = config->memory;
    c->places = config->n_members;
    while (c->place < c->places && config->members[c->place] != config->self)
        c->place++;
    c->until = c->due = NSEC_NEVER;
    kafka_client_init(&c->client, config, s->client_id, s->topic);
    member_init(&c->member, &c->client, s->group_id);
    use_settings(c, config->settings);
    if (s->by_itself)
        member_join(&c->member);
}

static void tell_learned(const struct consumer *c, struct out *out)
{
    Consumer__Learned m = CONSUMER__LEARNED__INIT;
    m.partitions = c->client.n_partitions;
    m.n_leaders = c->client.n_partitions;
    m.leaders = (uint32_t *)(uintptr_t)c->client.leaders;
    out_trace(out, &m.base);
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct consumer *c = core;
    struct kafka_told told;
    c->now = c->client.now = in->now;
    if (in->kind == INPUT_SETTINGS)
        use_settings(c, in->settings);
    else if (in->kind == INPUT_ORDER)
        take_order(c, in, out);
    while (kafka_client_told(&c->client, in, &told, out)) {
        if (told.changed)
            tell_learned(c, out);
        group_told(c, &told, out);
    }
    kafka_client_go_on(&c->client, out);
    reader_finish(c, out);
    group_go_on(c, out);
    reader_go_on(c, out);
    fetcher_go_on(c, out);
    member_go_on(&c->member, c->until != NSEC_NEVER, out);
}

static nsec deadline(const void *core)
{
    const struct consumer *c = core;
    nsec due = kafka_client_deadline(&c->client), member = member_deadline(&c->member);
    due = member < due ? member : due;
    due = c->until < due ? c->until : due;
    return c->due < due ? c->due : due;
}

static void view(const void *core, struct out *out)
{
    const struct consumer *c = core;
    Consumer__NodeView m = CONSUMER__NODE_VIEW__INIT;
    Consumer__Position *positions = step_alloc(out, c->n_lanes * sizeof *positions);
    Consumer__Latest *latest = step_alloc(out, c->n_latest * sizeof *latest);
    m.client_id = c->settings->client_id;
    m.records = c->records;
    m.positions = step_alloc(out, c->n_lanes * sizeof(void *));
    m.latest = step_alloc(out, c->n_latest * sizeof(void *));
    for (uint32_t i = 0; i < c->n_lanes; i++) {
        if (!fetcher_has(c, i))
            continue;
        Consumer__Position *p = m.positions[m.n_positions] = &positions[m.n_positions];
        m.n_positions++;
        consumer__position__init(p);
        p->partition = i;
        p->offset = c->lanes[i].offset < 0 ? -1 : c->lanes[i].offset;
        p->end = c->lanes[i].end;
    }
    for (uint32_t i = 0; i < c->n_latest; i++) {
        const struct latest *l = &c->latest[i];
        m.latest[m.n_latest++] = &latest[i];
        consumer__latest__init(&latest[i]);
        latest[i].key = text_binary(&l->key);
        latest[i].value = text_binary(&l->value);
        latest[i].partition = l->partition;
        latest[i].offset = l->offset;
    }
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct consumer *c = core;
    CHECK(c->place < c->places);
    for (uint32_t i = 0; i < c->n_lanes; i++)
        CHECK(c->lanes[i].at <= c->lanes[i].n);
    CHECK(c->until == NSEC_NEVER || c->lanes[c->reads].at < c->lanes[c->reads].n);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &consumer__read__descriptor,
    &consumer__began__descriptor,
    &consumer__gave_back__descriptor,
    &consumer__refused__descriptor,
    &consumer__learned__descriptor,
    &consumer__order_refused__descriptor,
    NULL,
};
static const char *const orders[] = {"seek", "join", "leave", NULL};
static const struct fsm_table *const machines[] = {&member_machine, NULL};

const struct core_ops consumer_ops = {
    .name = "consumer",
    .summary = "Kafka consumers that read records from their assigned partitions",
    .usual_nodes = 1,
    .size = sizeof(struct consumer),
    .message = &consumer__message__descriptor,
    .settings = &consumer__settings__descriptor,
    .view_type = &consumer__node_view__descriptor,
    .traces = traces,
    .machines = machines,
    .orders = orders,
    .schema = schema_consumer,
    .defaults = defaults,
    .accept = accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
