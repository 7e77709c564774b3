/* The same changes as clients make, by a user's words: topic orders 3 2 cleanup.policy=compact. */
#include "codec/resp.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <string.h>

static const char usage[] =
    "expected one of: topic NAME PARTITIONS [REPLICAS] [SETTING=VALUE ...], "
    "partitions NAME COUNT, config NAME SETTING=VALUE ..., forget NAME";

static bool number_of(struct bytes word, uint32_t *n)
{
    int64_t value;
    if (!resp_number(word, &value) || value < 1 || value > PARTITIONS_MAX)
        return false;
    *n = (uint32_t)value;
    return true;
}

/* All words are name=value, or NULL. */
static KafkaMetadata__Config **read_configs(const struct bytes *words, uint32_t n, struct out *out)
{
    KafkaMetadata__Config **all = step_alloc(out, (n + 1) * sizeof(void *));
    for (uint32_t i = 0; i < n; i++) {
        char *name = admin_text(words[i], out), *equals = strchr(name, '=');
        if (!equals || equals == name)
            return NULL;
        *equals = '\0';
        all[i] = step_alloc(out, sizeof *all[i]);
        kafka_metadata__config__init(all[i]);
        all[i]->name = name;
        all[i]->value = equals + 1;
    }
    return all;
}

static bool is_named(KafkaMetadata__Config *const *all, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(all[i]->name, name) == 0)
            return true;
    return false;
}

static bool order_topic(struct kafka *n, const struct bytes *words, uint32_t n_words,
                        KafkaMetadata__Change *c, struct out *out)
{
    uint32_t partitions, factor = 0;
    if (n_words < 2 || !number_of(words[1], &partitions))
        return false;
    uint32_t first = n_words > 2 && number_of(words[2], &factor) ? 3 : 2;
    c->create = step_alloc(out, sizeof *c->create);
    kafka_metadata__topic__init(c->create);
    c->create->name = admin_text(words[0], out);
    c->create->configs = read_configs(words + first, n_words - first, out);
    c->create->n_configs = n_words - first;
    c->kind_case = KAFKA_METADATA__CHANGE__KIND_CREATE;
    admin_topic(n, c->create, (int32_t)partitions, factor ? (int32_t)factor : -1);
    return c->create->configs;
}

static bool order_partitions(const struct bytes *words, uint32_t n_words, KafkaMetadata__Change *c,
                             struct out *out)
{
    c->grow = step_alloc(out, sizeof *c->grow);
    kafka_metadata__grow__init(c->grow);
    c->kind_case = KAFKA_METADATA__CHANGE__KIND_GROW;
    if (n_words != 2 || !number_of(words[1], &c->grow->partitions))
        return false;
    c->grow->topic = admin_text(words[0], out);
    return true;
}

/* Clients say all settings of a topic at once; here others stay as they are. */
static bool order_config(struct kafka *n, const struct bytes *words, uint32_t n_words,
                         KafkaMetadata__Change *c, struct out *out)
{
    if (n_words < 2)
        return false;
    const char *name = admin_text(words[0], out);
    KafkaMetadata__Config **new = read_configs(words + 1, n_words - 1, out);
    const struct metadata_topic *t = metadata_topic(&n->metadata, bytes_str(name));
    if (!new)
        return false;
    size_t many = n_words - 1, old = t ? t->n_configs : 0;
    c->configure = step_alloc(out, sizeof *c->configure);
    kafka_metadata__configure__init(c->configure);
    c->configure->topic = admin_text(words[0], out);
    c->configure->configs = step_alloc(out, (many + old) * sizeof(void *));
    memcpy(c->configure->configs, new, many * sizeof(void *));
    for (size_t i = 0; i < old; i++) {
        if (is_named(new, n_words - 1, t->configs[i].name))
            continue;
        KafkaMetadata__Config *kept = step_alloc(out, sizeof *kept);
        kafka_metadata__config__init(kept);
        kept->name = t->configs[i].name;
        kept->value = t->configs[i].value;
        c->configure->configs[many++] = kept;
    }
    c->configure->n_configs = many;
    c->kind_case = KAFKA_METADATA__CHANGE__KIND_CONFIGURE;
    return true;
}

static bool order_forget(const struct bytes *words, uint32_t n_words, KafkaMetadata__Change *c,
                         struct out *out)
{
    if (n_words != 1)
        return false;
    c->delete_ = step_alloc(out, sizeof *c->delete_);
    kafka_metadata__delete__init(c->delete_);
    c->delete_->topic = admin_text(words[0], out);
    c->kind_case = KAFKA_METADATA__CHANGE__KIND_DELETE;
    return true;
}

static bool read_order(struct kafka *n, const struct input *in, KafkaMetadata__Change *c,
                       struct out *out)
{
    const struct bytes *words = in->order.words;
    uint32_t many = in->order.n;
    if (resp_word_is(in->order.verb, "topic"))
        return order_topic(n, words, many, c, out);
    if (resp_word_is(in->order.verb, "partitions"))
        return order_partitions(words, many, c, out);
    if (resp_word_is(in->order.verb, "config"))
        return order_config(n, words, many, c, out);
    return order_forget(words, many, c, out);
}

void take_order(struct kafka *n, const struct input *in, struct out *out)
{
    KafkaMetadata__Change c = KAFKA_METADATA__CHANGE__INIT;
    const char *why = read_order(n, in, &c, out) ? NULL : usage;
    enum kafka_error error = why ? KAFKA_NONE : admin_check_configs(&c, out);
    if (!why && !error)
        error = metadata_judge(&n->metadata, &c);
    if (error)
        why = admin_why(n, &c, (int16_t)error, out);
    else if (!why && !agree_wish(n, &c, out))
        why = "too many metadata changes are pending; try again later";
    if (!why)
        return;
    Kafka__OrderRefused m = KAFKA__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}
