/* Records the partitions for which the user has allowed unclean leader elections. It reads the
 * brokers' inputs, because a broker's own account of an election is what is being checked.
 *
 * A permission is never withdrawn. An election that was decided while it held can take effect
 * after any delay, so a later change does not show that the election was wrong. */
#include "subjects/kafka/check_internal.h"

#include "base/crc32c.h"
#include "base/wire.h"
#include "codec/kafka.h"

#include <string.h>
#include <strings.h>

enum { REQUEST_BODY = 4 }; /* The field number in orrery.Request. */
enum { RESOURCE_TOPIC = 2, OPERATION_SET = 0, ELECTION_UNCLEAN = 1 }; /* From Kafka's protocol. */
enum { ALL_PARTITIONS = -1, DECODED_REQUEST_MAX = 1 << 20 };

struct permission {
    uint32_t topic; /* The checksum of the topic's name. */
    int32_t partition;
};

static void allow(struct kafka_check *c, struct bytes topic, int32_t partition)
{
    const struct permission p = {crc32c(0, topic.base, topic.len), partition};
    buf_append(&c->unclean_permissions, bytes_of(&p, sizeof p));
}

bool kafka_allows_unclean(const struct kafka_check *c, const struct partition_model *s)
{
    const struct permission *all = (const void *)c->unclean_permissions.base;
    const uint32_t topic = crc32c(0, s->topic, strlen(s->topic));
    for (size_t i = 0; i < c->unclean_permissions.len / sizeof *all; i++)
        if (all[i].topic == topic &&
            (all[i].partition == ALL_PARTITIONS || all[i].partition == (int32_t)s->index))
            return true;
    return c->unclean_everywhere;
}

/* Like the brokers, this ignores case and leading spaces. */
static bool starts_with(struct bytes text, const char *word)
{
    while (text.len > 0 && text.base[0] == ' ')
        text = bytes_of(text.base + 1, text.len - 1);
    return text.len >= strlen(word) &&
           strncasecmp((const char *)text.base, word, strlen(word)) == 0;
}

/* The setting's name has several spellings, and no other name starts with this word. */
static bool enables_unclean(struct bytes name, struct bytes value)
{
    return starts_with(name, "unclean") && starts_with(value, "true");
}

static void read_broker_settings(struct kafka_check *c, Orrery__KeyValue *const *all, size_t n)
{
    for (size_t i = 0; i < n; i++)
        c->unclean_everywhere |= enables_unclean(bytes_str(all[i]->key), bytes_str(all[i]->value));
}

/* The commands `topic` and `config` take a topic's name, and then words of the form NAME=VALUE. */
static void read_command(struct kafka_check *c, struct bytes payload)
{
    Orrery__Order *m = orrery__order__unpack(NULL, payload.len, payload.base);
    for (size_t i = 1; m && i < m->n_words; i++) {
        const char *equals = strchr(m->words[i], '=');
        if (equals && enables_unclean(bytes_str(m->words[i]), bytes_str(equals + 1)))
            allow(c, bytes_str(m->words[0]), ALL_PARTITIONS);
    }
    orrery__order__free_unpacked(m, NULL);
}

static void read_configs(struct kafka_check *c, struct bytes topic, struct kafka_config_list list)
{
    for (uint32_t i = 0; i < list.n; i++)
        if (enables_unclean(list.at[i].name, list.at[i].value))
            allow(c, topic, ALL_PARTITIONS);
}

static void read_create_topics(struct kafka_check *c, const struct kafka_create_topics_request *m)
{
    for (uint32_t i = 0; i < m->topics.n && !m->validate_only; i++)
        read_configs(c, m->topics.at[i].name, m->topics.at[i].configs);
}

static void read_alter_configs(struct kafka_check *c, const struct kafka_alter_configs_request *m)
{
    for (uint32_t i = 0; i < m->resources.n && !m->validate_only; i++)
        if (m->resources.at[i].type == RESOURCE_TOPIC)
            read_configs(c, m->resources.at[i].name, m->resources.at[i].configs);
}

static void read_config_edits(struct kafka_check *c,
                              const struct kafka_incremental_alter_configs_request *m)
{
    for (uint32_t i = 0; i < m->resources.n && !m->validate_only; i++) {
        const struct kafka_config_edits *topic = &m->resources.at[i];
        for (uint32_t k = 0; k < topic->configs.n && topic->type == RESOURCE_TOPIC; k++)
            if (topic->configs.at[k].operation == OPERATION_SET &&
                enables_unclean(topic->configs.at[k].name, topic->configs.at[k].value))
                allow(c, topic->name, ALL_PARTITIONS);
    }
}

static void read_elect_leaders(struct kafka_check *c, const struct kafka_elect_leaders_request *m)
{
    if (m->type != ELECTION_UNCLEAN)
        return;
    c->unclean_everywhere |= !m->topics.at; /* A null list stands for every partition. */
    for (uint32_t i = 0; m->topics.at && i < m->topics.n; i++)
        for (uint32_t k = 0; k < m->topics.at[i].partitions.n; k++)
            if (m->topics.at[i].partitions.at[k] >= 0)
                allow(c, m->topics.at[i].name, m->topics.at[i].partitions.at[k]);
}

static void read_request(struct kafka_check *c, struct bytes frame)
{
    size_t size;
    if (kafka_frame_size(frame, &size) != 1) { /* The event leaves out the request's contents. */
        c->missed_inputs = true;
        return;
    }
    const int api = kafka_frame_api(frame);
    if (api != KAFKA_CREATE_TOPICS && api != KAFKA_ALTER_CONFIGS &&
        api != KAFKA_INCREMENTAL_ALTER_CONFIGS && api != KAFKA_ELECT_LEADERS)
        return;
    struct arena arena;
    struct kafka_message m;
    char error[KAFKA_ERROR_MAX];
    arena_init(&arena, DECODED_REQUEST_MAX);
    if (kafka_read(KAFKA_REQUEST, frame, &arena, &m, error) != 0)
        c->missed_inputs = true;
    else if (api == KAFKA_CREATE_TOPICS)
        read_create_topics(c, m.body);
    else if (api == KAFKA_ALTER_CONFIGS)
        read_alter_configs(c, m.body);
    else if (api == KAFKA_INCREMENTAL_ALTER_CONFIGS)
        read_config_edits(c, m.body);
    else
        read_elect_leaders(c, m.body);
    arena_free(&arena);
}

void kafka_note_unclean_permission(struct kafka_check *c, const struct entry *e)
{
    const uint32_t body = e->head.body;
    const struct bytes payload = e->head.payload;
    if (body != ORRERY__EVENT__BODY_START && body != ORRERY__EVENT__BODY_RECOVERED &&
        body != ORRERY__EVENT__BODY_SETTING && body != ORRERY__EVENT__BODY_ORDER &&
        body != ORRERY__EVENT__BODY_REQUEST)
        return;
    const struct witness *w = check_witness(c->check, e->node);
    const Orrery__Instance *broker = witness_instance(w, "kafka");
    if (!broker)
        return;
    /* A disk that an earlier run has left behind may hold the settings of topics. */
    c->missed_inputs |=
        w->start->level == ORRERY__LEVEL__LEVEL_OFF || evidence_shows_prior_data(c->check, e);
    if (body == ORRERY__EVENT__BODY_START) {
        read_broker_settings(c, broker->settings, broker->n_settings);
    } else if (body == ORRERY__EVENT__BODY_SETTING) {
        Orrery__Setting *m = orrery__setting__unpack(NULL, payload.len, payload.base);
        if (m)
            read_broker_settings(c, m->settings, m->n_settings);
        orrery__setting__free_unpacked(m, NULL);
    } else if (body == ORRERY__EVENT__BODY_ORDER) {
        read_command(c, payload);
    } else if (body == ORRERY__EVENT__BODY_REQUEST && e->head.instance == broker->number) {
        read_request(c, wire_bytes(payload, REQUEST_BODY));
    }
}
