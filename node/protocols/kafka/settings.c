#include "core/settings.h"
#include "protocols/kafka/state.h"

void kafka_default_settings(ProtobufCMessage *settings)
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
    s->log_cleaner_enable = s->replica_fetcher_enable = true;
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

bool kafka_validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    enum {
        NUM_PARTITIONS_MAX = 100,
        FACTOR_MAX = REPLICATION_MAX,
        MESSAGE_MIN = 1 << 10,
        SEGMENT_MIN = 14,
        SEGMENT_MAX = 1 << 30
    };
    const Kafka__Settings *s = (const Kafka__Settings *)settings;
    if (!(s->min_cleanable_dirty_ratio >= 0 && s->min_cleanable_dirty_ratio <= 1)) {
        (void)snprintf(why, size, "min_cleanable_dirty_ratio must be between 0 and 1");
        return false;
    }
    return settings_within("num_partitions", s->num_partitions, 1, NUM_PARTITIONS_MAX, why, size) &&
           settings_within("default_replication_factor", s->default_replication_factor, 1,
                           FACTOR_MAX, why, size) &&
           settings_within("min_insync_replicas", s->min_insync_replicas, 1, FACTOR_MAX, why,
                           size) &&
           settings_within("message_max_bytes", s->message_max_bytes, MESSAGE_MIN, 16 << 20, why,
                           size) &&
           settings_within("broker_heartbeat_interval_ms", s->alive_ms, 1, UINT32_MAX, why, size) &&
           settings_within("replica_lag_time_max_ms", s->replica_lag_time_max_ms, 1, UINT32_MAX,
                           why, size) &&
           settings_within("offsets_retention_minutes", s->offsets_retention_minutes, 1, INT32_MAX,
                           why, size) &&
           settings_within("offsets_retention_check_interval_ms",
                           s->offsets_retention_check_interval_ms, 1, INT32_MAX, why, size) &&
           settings_within("segment_bytes", s->segment_bytes, SEGMENT_MIN, SEGMENT_MAX, why, size);
}

/* Chooses a log's file size and whether it is synced to disk. As in Kafka, partition logs rely on
 * replication for durability and are not synced by default. The metadata log is always synced. */
void kafka_log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    enum { FILE_BYTES_MIN = 64 << 10, FILE_BYTES_MAX = 64 << 20 };
    uint32_t bytes = ((const Kafka__Settings *)settings)->segment_bytes;
    bytes = bytes < FILE_BYTES_MIN ? FILE_BYTES_MIN : bytes;
    *options =
        (struct log_options){.sync = log < LOGS_MAX ? SYNC_GROUP : SYNC_NEVER,
                             .segment_bytes = bytes < FILE_BYTES_MAX ? bytes : FILE_BYTES_MAX};
}

bool kafka_has_flaw(const struct broker *broker, Kafka__Flaw flaw)
{
    for (size_t i = 0; i < broker->settings->n_flaws; i++)
        if (broker->settings->flaws[i] == flaw)
            return true;
    return false;
}
