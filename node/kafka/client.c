#include "kafka/client.h"

#include "base/check.h"
#include "core/step_memory.h"

#include <stdio.h>
#include <string.h>

enum { SERVICE = 1 /* The instance that is asked. */ };

/* The newest versions that are known here, as clients take them. */
static const struct {
    enum kafka_api api;
    int16_t version;
} versions[] = {
#define API(key, NAME, name, min, max, flexible) {KAFKA_##NAME, max},
#include "codec/kafka.def"
#undef API
};

static int16_t version_of(enum kafka_api api)
{
    enum { METADATA_VERSION = 8, LIST_OFFSETS_VERSION = 5 };
    /* These clients need nothing from later versions, and a seed must keep producing the same
     * bytes. */
    if (api == KAFKA_METADATA)
        return METADATA_VERSION;
    if (api == KAFKA_LIST_OFFSETS)
        return LIST_OFFSETS_VERSION;
    size_t i = 0;
    while (versions[i].api != api)
        i++;
    return versions[i].version;
}

void kafka_client_init(struct kafka_client *c, const struct core_config *config, const char *name,
                       const char *topic)
{
    c->brokers = config->others;
    c->n_brokers = config->n_others;
    if (name[0])
        (void)snprintf(c->name, sizeof c->name, "%s", name);
    else
        (void)snprintf(c->name, sizeof c->name, "n%u", config->self);
    (void)snprintf(c->topic, sizeof c->topic, "%s", topic);
}

void kafka_client_use(struct kafka_client *c, const struct kafka_client_settings *s)
{
    c->settings = *s;
    c->learns = c->n_brokers ? c->now : NSEC_NEVER;
}

nsec kafka_client_after(const struct kafka_client *c, uint32_t ms)
{
    return c->now + ms * NSEC_PER_MS;
}

node_id kafka_client_any(const struct kafka_client *c)
{
    return c->n_brokers ? c->brokers[c->at % c->n_brokers] : NODE_NONE;
}

void kafka_client_say(struct kafka_client *c, node_id to, enum kafka_api api, const void *request,
                      struct out *out)
{
    struct kafka_message m = {.api = (int16_t)api,
                              .version = version_of(api),
                              .correlation = (int32_t)(++c->asked & INT32_MAX),
                              .client = bytes_str(c->name),
                              .body = request};
    struct bytes frame = kafka_write(KAFKA_REQUEST, &m, out->arena);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = frame};
    CHECK(frame.base);
    out_ask(out, to, SERVICE, c->asked, (struct body){&slice, 1});
}

bool kafka_client_ask(struct kafka_client *c, node_id to, enum kafka_api api, const void *request,
                      uint32_t within_ms, uint64_t tag, struct out *out)
{
    if (c->n_questions == CLIENT_QUESTIONS_MAX)
        return false;
    kafka_client_say(c, to, api, request, out);
    c->questions[c->n_questions++] = (struct kafka_question){
        .id = c->asked,
        .tag = tag,
        .api = api,
        .to = to,
        .due = kafka_client_after(c, c->settings.request_timeout_ms + within_ms)};
    return true;
}

/* --- who leads --- */

void kafka_client_doubts(struct kafka_client *c)
{
    nsec soon = kafka_client_after(c, c->settings.retry_backoff_ms);
    c->learns = soon < c->learns ? soon : c->learns;
}

void kafka_client_go_on(struct kafka_client *c, struct out *out)
{
    if (c->asks || c->now < c->learns)
        return;
    struct kafka_metadata_wanted topic = {.name = bytes_str(c->topic)};
    struct kafka_metadata_request q = {.topics = {&topic, 1}, .allow_auto_topic_creation = true};
    c->asks = kafka_client_ask(c, kafka_client_any(c), KAFKA_METADATA, &q, 0, 0, out);
    c->learns = kafka_client_after(c, c->settings.metadata_max_age_ms);
}

/* Whether there is anything new. */
static bool learn(struct kafka_client *c, const struct kafka_metadata_response *m)
{
    const struct kafka_metadata_topic *t = m && m->topics.n == 1 ? m->topics.at : NULL;
    bool whole = t && !t->error && t->partitions.n > 0, changed = false, led = true;
    c->asks = false;
    if (!m)
        c->at++; /* Perhaps the next one lives. */
    for (uint32_t i = 0; whole && i < t->partitions.n; i++) {
        const struct kafka_metadata_partition *p = &t->partitions.at[i];
        if (p->index < 0 || p->index >= CLIENT_PARTITIONS_MAX)
            continue;
        uint32_t index = (uint32_t)p->index;
        node_id leader = p->leader_id > 0 ? (node_id)p->leader_id : NODE_NONE;
        changed = changed || index >= c->n_partitions || c->leaders[index] != leader;
        c->n_partitions = index >= c->n_partitions ? index + 1 : c->n_partitions;
        c->leaders[index] = leader;
        led = led && leader;
    }
    if (!whole || !led)
        kafka_client_doubts(c);
    return changed;
}

/* --- what becomes of questions --- */

static const void *read_answer(const struct kafka_question *q, struct bytes body, struct out *out)
{
    struct kafka_message m = {.api = (int16_t)q->api, .version = version_of(q->api)};
    char *error = step_alloc(out, KAFKA_ERROR_MAX);
    if (body.len == 0) /* The broker ended the connection. */
        return NULL;
    if (kafka_read(KAFKA_RESPONSE, body, out->arena, &m, error) == 0)
        return m.body;
    out_violation(out, q->to, error, body);
    return NULL;
}

static bool concerns(const struct kafka_client *c, const struct kafka_question *q,
                     const struct input *in)
{
    return c->now >= q->due || (in->kind == INPUT_ANSWER && in->answer.id == q->id) ||
           (in->kind == INPUT_LINK && !in->link.up && in->link.peer == q->to);
}

bool kafka_client_told(struct kafka_client *c, const struct input *in, struct kafka_told *t,
                       struct out *out)
{
    uint32_t i = 0;
    c->now = in->now;
    while (i < c->n_questions && !concerns(c, &c->questions[i], in))
        i++;
    if (i == c->n_questions)
        return false;
    const struct kafka_question q = c->questions[i];
    bool answered = in->kind == INPUT_ANSWER && in->answer.id == q.id;
    c->n_questions--;
    memmove(c->questions + i, c->questions + i + 1, (c->n_questions - i) * sizeof q);
    *t = (struct kafka_told){q.tag, q.api, q.to,
                             answered ? read_answer(&q, in->answer.body, out) : NULL, false};
    if (q.api == KAFKA_METADATA && !q.tag) /* Else somebody wants to know of another topic. */
        t->changed = learn(c, t->answer);
    else if (!t->answer)
        kafka_client_doubts(c);
    return true;
}

nsec kafka_client_deadline(const struct kafka_client *c)
{
    nsec due = c->asks ? NSEC_NEVER : c->learns;
    for (uint32_t i = 0; i < c->n_questions; i++)
        due = c->questions[i].due < due ? c->questions[i].due : due;
    return due;
}
