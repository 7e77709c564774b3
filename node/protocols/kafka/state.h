/* The broker's state, which all of its files share. README.md suggests a reading order. */
#ifndef ORRERY_KAFKA_STATE_H
#define ORRERY_KAFKA_STATE_H

#include "protocols/kafka/api/admin.h"
#include "protocols/kafka/api/dispatch.h"
#include "protocols/kafka/broker_client.h"
#include "protocols/kafka/controller/cluster.h"
#include "protocols/kafka/group/group_coordinator.h"
#include "protocols/kafka/group/pending_txn_offsets.h"
#include "protocols/kafka/internal_topics.h"
#include "protocols/kafka/log/log_cleaner.h"
#include "protocols/kafka/log/log_index.h"
#include "protocols/kafka/replication/replication.h"
#include "protocols/kafka/txn/transaction_coordinator.h"
#include "protocols/kafka/txn/verification.h"

enum {
    BROKER_INSTANCE = 1, /* Every node runs the broker as its first protocol instance. */
    RAFT_INSTANCE = 2,   /* The second instance is the Raft node that stores the metadata log. */
};

/* This broker's replica of one partition. */
struct replica {
    struct replica *next; /* The list is sorted by log number. */
    uint32_t log_number;  /* The store keeps the partition in log LOGS_MAX + log_number. */
    char *topic;
    int32_t partition;
    uint64_t topic_id; /* Distinguishes the topic from a later one with the same name. */
    struct log_index log;
    lsn base; /* The position in the store of the first batch that has not been compacted. */
    struct compacted_log compacted;
    /* During recovery, this holds what was read from the two logs that compactions write to in
     * turn. Otherwise, it is NULL. */
    struct recovered_compaction *recovered;
    /* Records below this offset survive a process crash, but may not be synced yet. */
    int64_t written;
    int64_t reported_lso; /* The last stable offset when the high watermark last advanced. */
    int64_t saved_start;  /* The log start offset that is known to be on the disk. */
    /* The log start offset that will be on the disk after `saving_writes` more writes. */
    int64_t saving_start;
    uint32_t saving_writes;
    uint32_t extra_writes; /* An upper bound on the queued disk writes that truncations added. */
    /* True if the user has closed the active segment, so that the next batch starts a new one. An
     * empty segment is not stored, so a restart forgets this. */
    bool rolled;
    /* The remaining fields are updated whenever the cluster's metadata changes. */
    node_id leader;
    int32_t leader_epoch;
    uint32_t isr_size; /* The number of in-sync replicas, including the leader. */
    struct topic_config config;
    struct replication replication;
};

struct broker {
    struct memory *memory;
    node_id self;
    const node_id *members;
    uint32_t n_members;
    uint32_t n_founders; /* The first members, whose Raft nodes form the controller quorum. */
    uint32_t n_expected; /* The members that have not been removed, and so will register. */
    uint32_t n_instances;
    /* The version of the protocol's rules that this run follows. See EDITION in core.h. */
    uint32_t edition;
    const Kafka__Settings *settings;
    bool started;
    nsec now;
    int64_t wall_ms;

    struct replica *replicas;
    struct replica *replica_by_log[PARTITIONS_MAX];
    /* Marks each compacted log that recovery found on the disk without the partition that it
     * belongs to. */
    bool orphaned_logs[2 * PARTITIONS_MAX];
    uint64_t last_read_tag;
    struct cleaner cleaner;
    nsec retention_deadline;

    /* The requests that cannot be answered yet, oldest first. */
    struct delayed_operation *purgatory;
    struct delayed_operation **purgatory_tail;
    size_t purgatory_bytes;
    nsec purgatory_deadline; /* The earliest deadline of any delayed operation. */
    bool state_changed; /* True if something has changed that may let a waiting request complete. */
    uint32_t producer_ids_issued; /* The number of producer IDs issued since this broker started. */
    struct transaction_coordinator transactions;

    struct metadata_image metadata;
    struct metadata_log metadata_log;
    struct broker_liveness liveness;
    struct inflight_request *inflight;
    uint64_t last_request_id;
    nsec isr_check_at; /* When to check for lagging followers next. */
    struct broker_address *addresses;
    struct coordinator_partitions coordinators;
    struct group_coordinator groups;
    struct pending_txn_offset *pending_offsets;
};

/* --- settings.c --- */
void kafka_default_settings(ProtobufCMessage *settings);
bool kafka_validate_settings(const ProtobufCMessage *settings, char *why, size_t size);
void kafka_log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options);
bool kafka_has_flaw(const struct broker *broker, Kafka__Flaw flaw);

/* --- step_commands.c --- */
/* Returns false if the command is not a single-step command. Sets *why if it is rejected. */
bool broker_run_step_command(struct broker *broker, const struct input *in, const char **why,
                             struct out *out);

/* --- log/replica_log.c --- */
/* Replays one stored record during recovery, before INPUT_START. */
void replica_recover(struct broker *broker, const struct input *in, struct out *out);
void replicas_finish_recovery(struct broker *broker, struct out *out);
void replica_handle_durable(struct broker *broker, const struct input *in, struct out *out);
/* Returns the replica with this log number, and creates it if necessary. A replica of another topic
 * that used the same number is deleted first. */
struct replica *replica_open(struct broker *broker, uint32_t number, uint64_t id, const char *topic,
                             int32_t index, struct out *out);
void replica_delete(struct broker *broker, struct replica *replica, struct out *out);
/* Discards the whole log and starts an empty one at `offset`. */
void replica_reset_to(struct broker *broker, struct replica *replica, int64_t offset,
                      struct out *out);
/* Appends a batch to the replica's log. Returns false if log_index_append() rejects it. */
bool replica_append(struct broker *broker, struct replica *replica,
                    const struct record_batch *batch, struct bytes client_name, struct out *out);
/* Closes the active segment. Returns the reason if it cannot, and NULL otherwise. */
const char *replica_roll(struct replica *replica, struct out *out);
void replica_truncate(struct broker *broker, struct replica *replica, int64_t offset,
                      struct out *out);
/* Advances the log start offset to `offset`, and deletes the batches entirely below it. */
void replica_delete_before(struct broker *broker, struct replica *replica, int64_t offset,
                           struct out *out);
void replica_raise_high_watermark(struct broker *broker, struct replica *replica, int64_t offset,
                                  struct out *out);
/* Returns the location of the i-th batch in the store. */
struct slice replica_batch_slice(const struct replica *replica, uint32_t i);

/* Returns the number of the unused compacted log, to which the next compaction writes. */
uint32_t replica_next_compaction_log(const struct replica *replica);
lsn replica_append_compacted(uint32_t log, struct bytes batch, struct out *out);
/* Appends and syncs the record that marks a compacted log as complete up to offset `end`. */
lsn replica_seal_compacted(uint32_t log, uint64_t pass, int64_t end, struct out *out);
/* Replaces the first `n_old` batches with the output of a compaction. */
void replica_swap_in_compacted(struct broker *broker, struct replica *replica, uint32_t n_old,
                               struct log_index *prefix, const struct compacted_log *output,
                               struct out *out);

/* --- events.c --- */
/* Copies text from a client into a C string, and replaces unprintable bytes with '?'. */
char *copy_printable(struct bytes b, struct out *out);
void emit_appended(const struct replica *replica, const struct record_batch *batch, bool follower,
                   struct out *out);
/* Emits one event per record, unless the batch is a marker or has more than `limit` records. */
void emit_records(const struct replica *replica, const struct record_batch *batch, uint32_t limit,
                  struct bytes client_name, struct out *out);
void emit_acknowledged(const struct replica *replica, int64_t offset, uint32_t count, int16_t acks,
                       bool duplicate, struct out *out);
void emit_fetched(const struct replica *replica, int64_t offset, int64_t end,
                  struct bytes client_name, int32_t node, struct out *out);
void emit_request_error(int api, int error, struct bytes topic, int32_t index, struct out *out);
void emit_duplicate_sequence(const struct replica *replica, const struct record_batch *batch,
                             struct out *out);
void emit_segment_expired(const struct replica *replica, int64_t offset, uint32_t count,
                          int64_t cutoff_ms, struct out *out);
void emit_segment_rolled(const struct replica *replica, int64_t offset, struct out *out);
void emit_caught_up(const struct replica *replica, struct out *out);
void emit_high_watermark(const struct replica *replica, struct out *out);
void emit_truncated(const struct replica *replica, int64_t old_end, struct out *out);
void emit_records_removed(const struct replica *replica, int64_t offset, uint32_t count,
                          Kafka__Cleaned__Why why, int64_t stayed_ms, struct out *out);
void emit_key_indexed(const struct replica *replica, const struct record *record, struct out *out);
void emit_record_retained(const struct replica *replica, int64_t offset, int64_t expires_in_ms,
                          struct out *out);
void emit_compaction_finished(const struct replica *replica, int64_t end, uint32_t kept,
                              uint32_t total, struct out *out);
void emit_transaction_state(struct bytes id, const struct transaction_metadata *txn,
                            struct out *out);
void emit_marker(const struct replica *replica, int64_t offset, const struct record_marker *marker,
                 struct out *out);
void emit_last_stable_offset(const struct replica *replica, int64_t offset, struct out *out);
void emit_producer_fenced(struct bytes id, int64_t producer, int16_t epoch, int16_t needed,
                          struct out *out);
void emit_leader_changed(const struct replica *replica, const struct metadata_partition *partition,
                         struct out *out);
void emit_isr_changed(const struct replica *replica, const struct metadata_partition *partition,
                      const char *why, struct out *out);
void kafka_emit_view(const void *core, struct out *out);

#endif
