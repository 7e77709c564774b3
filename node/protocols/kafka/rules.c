#include "core/settings.h"
#include "protocols/kafka/state.h"

void kafka_defaults(ProtobufCMessage *settings)
{
    Kafka__Settings *s = (Kafka__Settings *)settings;
    s->num_partitions = 3;
    s->default_replication_factor = 3;
    s->auto_create_topics_enable = true;
    s->min_insync_replicas = 1;
    s->message_max_bytes = 1048588;
    s->retention_ms = -1;
    s->retention_bytes = -1;
    s->segment_bytes = 1 << 20;
    s->delete_retention_ms = 24 * 3600 * 1000;
    s->min_cleanable_dirty_ratio = 0.5;
    s->records_told = 32;
    s->session_ms = 2000;
    s->alive_ms = 200;
    s->replica_lag_time_max_ms = 10000;
    s->replica_fetch_wait_max_ms = 200;
    s->group_initial_rebalance_delay_ms = 300;
    s->group_min_session_timeout_ms = 100;
    s->group_max_session_timeout_ms = 30 * 60 * 1000;
    s->transaction_max_timeout_ms = 15 * 60 * 1000;
    s->offsets_retention_minutes = 7 * 24 * 60;
    s->offsets_retention_check_interval_ms = 10 * 60 * 1000;
}

bool kafka_accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    enum {
        EACH_MAX = 100,
        FACTOR_MAX = REPLICATION_MAX,
        BYTES_LEAST = 1 << 10,
        SEGMENT_LEAST = 14,
        BYTES_MOST = 1 << 30
    };
    const Kafka__Settings *s = (const Kafka__Settings *)settings;
    if (!(s->min_cleanable_dirty_ratio >= 0 && s->min_cleanable_dirty_ratio <= 1)) {
        (void)snprintf(why, size, "min_cleanable_dirty_ratio must be between 0 and 1");
        return false;
    }
    return settings_within("num_partitions", s->num_partitions, 1, EACH_MAX, why, size) &&
           settings_within("default_replication_factor", s->default_replication_factor, 1,
                           FACTOR_MAX, why, size) &&
           settings_within("min_insync_replicas", s->min_insync_replicas, 1, FACTOR_MAX, why,
                           size) &&
           settings_within("message_max_bytes", s->message_max_bytes, BYTES_LEAST, 16 << 20, why,
                           size) &&
           settings_within("offsets_retention_minutes", s->offsets_retention_minutes, 1, INT32_MAX,
                           why, size) &&
           settings_within("offsets_retention_check_interval_ms",
                           s->offsets_retention_check_interval_ms, 1, INT32_MAX, why, size) &&
           settings_within("segment_bytes", s->segment_bytes, SEGMENT_LEAST, BYTES_MOST, why, size);
}

/* As Kafka has it: what is in sync with others need not be synced to the disk. */
void kafka_log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    enum { LEAST = 64 << 10, MOST = 64 << 20 };
    uint32_t bytes = ((const Kafka__Settings *)settings)->segment_bytes;
    bytes = bytes < LEAST ? LEAST : bytes;
    *options = (struct log_options){.sync = log < LOGS_MAX ? SYNC_GROUP : SYNC_NEVER,
                                    .segment_bytes = bytes < MOST ? bytes : MOST};
}

bool kafka_has_flaw(const struct kafka *n, Kafka__Flaw flaw)
{
    for (size_t i = 0; i < n->settings->n_flaws; i++)
        if (n->settings->flaws[i] == flaw)
            return true;
    return false;
}
