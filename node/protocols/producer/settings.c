#include "protocols/producer/state.h"

#include "core/settings.h"

#include <string.h>

enum { HOUR_MS = 3600 * 1000 };

void producer_default_settings(ProtobufCMessage *settings)
{
    Producer__Settings *s = (Producer__Settings *)settings;
    s->topic = (char *)(uintptr_t) "lamps";
    s->acks = (char *)(uintptr_t) "all";
    s->enable_idempotence = true;
    s->batch_size = 16384;
    s->max_in_flight_requests_per_connection = 5;
    s->request_timeout_ms = 1000;
    s->retries = INT32_MAX;
    s->retry_backoff_ms = 100;
    s->delivery_timeout_ms = 10000;
    s->metadata_max_age_ms = 1000;
    s->by_itself = true;
    s->rate = 5;
    s->keys = (char *)(uintptr_t) "hall kitchen stairs cellar porch attic";
    s->draw = PRODUCER__DRAW__UNIFORM;
    s->values = (char *)(uintptr_t) "on off";
    s->transaction_timeout_ms = 60000;
    s->transaction_records = 5;
}

/* Counts the space-separated words in a setting. */
uint32_t count_words(const char *words)
{
    uint32_t n = 0;
    while (word_at(words, n).len > 0)
        n++;
    return n;
}

struct bytes word_at(const char *words, uint32_t i)
{
    for (;; i--) {
        words += strspn(words, " ");
        struct bytes word = bytes_of(words, strcspn(words, " "));
        if (i == 0 || word.len == 0)
            return word;
        words += word.len;
    }
}

int16_t producer_acks(const Producer__Settings *settings)
{
    return strcmp(settings->acks, "0") == 0 ? 0 : strcmp(settings->acks, "1") == 0 ? 1 : ACKS_ALL;
}

bool producer_has_flaw(const struct producer *producer, Producer__Flaw flaw)
{
    for (size_t i = 0; i < producer->settings->n_flaws; i++)
        if (producer->settings->flaws[i] == flaw)
            return true;
    return false;
}

static bool words_fit_text(const char *words)
{
    struct bytes word;
    for (uint32_t i = 0; (word = word_at(words, i)).len > 0; i++)
        if (word.len > TEXT_MAX)
            return false;
    return true;
}

bool producer_validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Producer__Settings *s = (const Producer__Settings *)settings;
    const char *problem =
        !s->topic[0] || strlen(s->topic) > TOPIC_NAME_MAX ? "topic must be 1 to 249 characters long"
        : producer_acks(s) == ACKS_ALL && strcmp(s->acks, "all") != 0 && strcmp(s->acks, "-1") != 0
            ? "acks must be all, 1 or 0"
        : !words_fit_text(s->keys) || !words_fit_text(s->values)
            ? "each key and value can have at most 63 characters"
        : s->enable_idempotence && s->max_in_flight_requests_per_connection > 5
            ? "enable_idempotence requires max_in_flight_requests_per_connection to be at most 5"
        : strlen(s->transactional_id) > TRANSACTIONAL_ID_MAX
            ? "transactional_id can have at most 63 characters"
        : s->transactional_id[0] && (!s->enable_idempotence || producer_acks(s) != ACKS_ALL)
            ? "a transactional_id requires enable_idempotence=true and acks=all"
            : NULL;
    if (problem)
        (void)snprintf(why, size, "%s", problem);
    return !problem && settings_within("batch_size", s->batch_size, 1, 1 << 20, why, size) &&
           settings_within("linger_ms", s->linger_ms, 0, HOUR_MS, why, size) &&
           settings_within("max_in_flight_requests_per_connection",
                           s->max_in_flight_requests_per_connection, 1, 100, why, size) &&
           settings_within("request_timeout_ms", s->request_timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("retry_backoff_ms", s->retry_backoff_ms, 1, HOUR_MS, why, size) &&
           settings_within("delivery_timeout_ms", s->delivery_timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("metadata_max_age_ms", s->metadata_max_age_ms, 1, HOUR_MS, why, size) &&
           settings_within("rate", s->rate, 1, 1000000, why, size) &&
           settings_within("loudest", s->loudest, 0, 100, why, size) &&
           settings_within("deletes", s->deletes, 0, 100, why, size) &&
           settings_within("transaction_timeout_ms", s->transaction_timeout_ms, 1, 900000, why,
                           size) &&
           settings_within("transaction_records", s->transaction_records, 1, 10000, why, size) &&
           settings_within("hasty_aborts", s->hasty_aborts, 0, 100, why, size) &&
           settings_within("delete_records_interval_ms", s->delete_records_interval_ms, 0, HOUR_MS,
                           why, size) &&
           settings_within("aborts", s->aborts, 0, 100, why, size);
}
