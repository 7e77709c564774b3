/* Keeps a replica's log on disk in step with its in-memory index.
 *
 * Each partition has a log in the store, which consists of a header and one record per batch.
 * Compacted batches are in a separate log. The cleaner alternates between two such logs, so the
 * previous output stays intact while it writes the next. */
#include "base/check.h"
#include "core/helpers.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <string.h>

/* The types of stored records. A SEAL record marks a compacted log as complete. */
enum { HEADER = 1, BATCH = 2, SEAL = 3, SEGMENT_START = 4 /* A batch that begins a segment. */ };

/* A compacted log that is being read back during recovery. */
struct recovered_compaction {
    struct log_index log;
    struct compacted_log output;
    int64_t end; /* The compacted log replaces all offsets below this one. */
};

static uint32_t store_log_number(const struct replica *replica)
{
    return LOGS_MAX + replica->log_number;
}

uint32_t replica_next_compaction_log(const struct replica *replica)
{
    uint32_t first = LOGS_MAX + PARTITIONS_MAX + 2 * replica->log_number;
    return first + (replica->compacted.log == first);
}

struct slice replica_batch_slice(const struct replica *replica, uint32_t i)
{
    bool cleaned = i < replica->compacted.n;
    return (struct slice){.kind = SLICE_LOG,
                          .log = cleaned ? replica->compacted.log : store_log_number(replica),
                          .at = cleaned ? replica->compacted.base + i
                                        : replica->base + i - replica->compacted.n,
                          .len = replica->log.batches[i].bytes};
}

static struct replica *add_replica(struct broker *broker, uint32_t number, uint64_t id,
                                   const char *topic, int32_t index)
{
    struct replica *replica = memory_alloc(broker->memory, sizeof *replica),
                   **at = &broker->replicas;
    char *name = memory_alloc(broker->memory, strlen(topic) + 1);
    CHECK(replica && name);
    memcpy(name, topic, strlen(topic));
    while (*at && (*at)->log_number < number)
        at = &(*at)->next;
    *replica = (struct replica){.next = *at,
                                .log_number = number,
                                .topic = name,
                                .partition = index,
                                .topic_id = id,
                                .leader_epoch = -1};
    *at = broker->replica_by_log[number] = replica;
    return replica;
}

static void free_replica(struct broker *broker, struct replica *replica)
{
    struct replica **at = &broker->replicas;
    while (*at != replica)
        at = &(*at)->next;
    *at = replica->next;
    broker->replica_by_log[replica->log_number] = NULL;
    log_index_free(&replica->log);
    memory_free(broker->memory, replica->topic);
    memory_free(broker->memory, replica);
    broker->state_changed = true;
}

/* --- recovery --- */

static bool recover_producers(struct log_index *log, const Kafka__Head *head, struct out *out)
{
    struct producer_state *all = step_alloc(out, head->n_producers * sizeof *all);
    for (size_t i = 0; i < head->n_producers; i++) {
        const Kafka__Head__Producer *m = head->producers[i];
        if (m->n_batches > PRODUCER_BATCHES)
            return false;
        all[i] = (struct producer_state){.id = m->id,
                                         .last_batch_offset = m->newest,
                                         .coordinator_epoch = m->coordinator_epoch,
                                         .epoch = (int16_t)m->epoch,
                                         .n = (uint32_t)m->n_batches};
        for (size_t k = 0; k < m->n_batches; k++)
            all[i].batches[k] = (struct batch_metadata){
                m->batches[k]->offset, m->batches[k]->sequence, m->batches[k]->count};
    }
    return log_index_restore_producers(log, all, (uint32_t)head->n_producers);
}

static bool recover_header(struct broker *broker, const struct input *in, struct out *out)
{
    const Kafka__Head *head =
        (const Kafka__Head *)out_unpack(out, &kafka__head__descriptor, in->record.body);
    uint32_t number = in->record.log - LOGS_MAX;
    if (!head)
        return false;
    if (broker->replica_by_log[number])
        free_replica(broker, broker->replica_by_log[number]);
    struct replica *replica =
        add_replica(broker, number, head->topic_id, head->topic, head->partition);
    replica->base = in->record.at + 1;
    log_index_init(&replica->log, broker->memory, head->start);
    for (size_t i = 0; i < head->n_epochs; i++)
        if (!log_index_add_epoch(&replica->log, head->epochs[i]->epoch, head->epochs[i]->start))
            return false;
    return recover_producers(&replica->log, head, out);
}

/* Replays one record of a compacted log into a separate index. These are the partition's oldest
 * batches, but the store replays them after the partition's main log. */
static bool recover_compacted_record(struct broker *broker, const struct input *in, struct out *out)
{
    uint32_t number = in->record.log - LOGS_MAX - PARTITIONS_MAX;
    struct replica *replica = broker->replica_by_log[number / 2];
    struct record_batch batch;
    if (!replica) {
        broker->orphaned_logs[number] = true;
        return true;
    }
    if (!replica->recovered)
        replica->recovered = memory_alloc(broker->memory, 2 * sizeof *replica->recovered);
    CHECK(replica->recovered);
    struct recovered_compaction *compaction = &replica->recovered[number % 2];
    if (compaction->output.n == 0) {
        compaction->output.log = in->record.log;
        compaction->output.base = in->record.at;
        log_index_init(&compaction->log, broker->memory, 0);
    }
    if (in->record.type == SEAL) {
        const Kafka__Pass *m =
            (const Kafka__Pass *)out_unpack(out, &kafka__pass__descriptor, in->record.body);
        if (!m)
            return false;
        compaction->output.pass = m->number;
        compaction->end = m->end;
        return true;
    }
    bool first = compaction->output.n++ == 0;
    return record_batch_read(in->record.body, &batch) == 1 &&
           log_index_append(&compaction->log, &batch, first);
}

static bool recover_batch(struct broker *broker, const struct input *in)
{
    struct record_batch batch;
    struct replica *replica = broker->replica_by_log[in->record.log - LOGS_MAX];
    return replica && record_batch_read(in->record.body, &batch) == 1 &&
           log_index_append(&replica->log, &batch, in->record.type == SEGMENT_START);
}

/* Replays one stored record during recovery. The store has already verified the checksums, so a
 * malformed record here is a bug in the broker. */
void replica_recover(struct broker *broker, const struct input *in, struct out *out)
{
    bool recovered;
    if (in->record.log - LOGS_MAX >= PARTITIONS_MAX)
        recovered = recover_compacted_record(broker, in, out);
    else if (in->kind == INPUT_SNAPSHOT || in->record.type == HEADER)
        recovered = recover_header(broker, in, out);
    else
        recovered = recover_batch(broker, in);
    if (!recovered)
        out_skip_record(out, broker->self, in->record.body);
}

/* Drops the batches below `offset` from memory. Returns how many were in the compacted log. */
static uint32_t drop_batches_below(struct replica *replica, int64_t offset)
{
    uint32_t removed = log_index_delete_before(&replica->log, offset);
    uint32_t from_cleaned = removed < replica->compacted.n ? removed : replica->compacted.n;
    replica->compacted.n -= from_cleaned;
    replica->compacted.base += from_cleaned;
    replica->base += removed - from_cleaned;
    return from_cleaned;
}

static void set_arrival_times(const struct broker *broker, struct log_index *log, uint32_t from)
{
    for (uint32_t i = from; i < log->n_batches; i++)
        log->batches[i].arrived_ms = broker->wall_ms;
}

/* After recovery, keeps the output of the latest compaction that finished, and deletes any other
 * compacted log. */
static void adopt_latest_compaction(struct broker *broker, struct replica *replica, struct out *out)
{
    struct recovered_compaction *a = &replica->recovered[0], *b = &replica->recovered[1];
    struct recovered_compaction *best = a->output.pass > b->output.pass ? a : b,
                                *other = best == a ? b : a;
    if (other->output.log)
        out_remove_log(out, other->output.log);
    log_index_free(&other->log);
    if (best->output.pass > 0) {
        uint32_t old = log_index_find_batch(&replica->log, best->end);
        CHECK(log_index_replace_prefix(&replica->log, old, &best->log));
        replica->base += old;
        replica->compacted = best->output;
        /* Drop any batches below the log start offset that the compacted log still holds. */
        (void)drop_batches_below(replica, replica->log.start);
    } else if (best->output.log) {
        out_remove_log(out, best->output.log);
        log_index_free(&best->log);
    }
    memory_free(broker->memory, replica->recovered);
    replica->recovered = NULL;
}

void replicas_finish_recovery(struct broker *broker, struct out *out)
{
    /* Delete each compacted log that has no partition, before another partition is given the same
     * log files. A power failure can leave one behind, because compacted logs are synced to disk
     * and a partition's main log is not. */
    for (uint32_t i = 0; i < 2 * PARTITIONS_MAX; i++)
        if (broker->orphaned_logs[i])
            out_remove_log(out, LOGS_MAX + PARTITIONS_MAX + i);
    for (struct replica *replica = broker->replicas; replica; replica = replica->next) {
        if (replica->recovered)
            adopt_latest_compaction(broker, replica, out);
        replica->written = replica->log.end;
        replica->saved_start = replica->log.start;
        set_arrival_times(broker, &replica->log, 0);
    }
}

/* --- creating and deleting replicas --- */

static Kafka__Head__Producer *pack_producer(const struct producer_state *producer, struct out *out)
{
    Kafka__Head__Producer *m = step_alloc(out, sizeof *m);
    Kafka__Head__Batch *batches = step_alloc(out, producer->n * sizeof *batches);
    kafka__head__producer__init(m);
    m->id = producer->id;
    m->epoch = producer->epoch;
    m->coordinator_epoch = producer->coordinator_epoch;
    m->newest = producer->last_batch_offset;
    m->batches = step_alloc(out, producer->n * sizeof(void *));
    for (uint32_t i = 0; i < producer->n; i++) {
        kafka__head__batch__init(&batches[i]);
        batches[i].offset = producer->batches[i].base_offset;
        batches[i].sequence = producer->batches[i].sequence;
        batches[i].count = producer->batches[i].count;
        m->batches[m->n_batches++] = &batches[i];
    }
    return m;
}

static struct body pack_header(const struct replica *replica, struct out *out)
{
    const struct log_index *log = &replica->log;
    Kafka__Head m = KAFKA__HEAD__INIT;
    Kafka__Head__Epoch *epochs = step_alloc(out, log->n_epochs * sizeof *epochs);
    m.topic = replica->topic;
    m.partition = replica->partition;
    m.topic_id = replica->topic_id;
    m.start = log->start;
    m.epochs = step_alloc(out, log->n_epochs * sizeof(void *));
    int64_t before = replica->compacted.n < log->n_batches
                         ? log->batches[replica->compacted.n].base_offset
                         : log->end;
    for (uint32_t i = 0; i < log->n_epochs && log->epochs[i].start < before; i++) {
        m.epochs[m.n_epochs++] = &epochs[i];
        kafka__head__epoch__init(&epochs[i]);
        epochs[i].epoch = log->epochs[i].epoch;
        epochs[i].start = log->epochs[i].start;
    }
    /* Store the producer state of removed batches only if a retry is still possible. Without
     * followers, a batch is acknowledged long before it is compacted. */
    uint32_t n_producers = log->start > 0 || replica->replication.n > 1 ? log->n_inherited : 0;
    m.producers = step_alloc(out, n_producers * sizeof(void *));
    for (uint32_t i = 0; i < n_producers; i++)
        m.producers[m.n_producers++] = pack_producer(&log->inherited[i], out);
    return out_pack(out, &m.base);
}

/* Starts a new log at offset `start` and writes its header. The log in the store must be empty or
 * absent. */
static void start_empty_log(struct broker *broker, struct replica *replica, int64_t start,
                            struct out *out)
{
    log_index_init(&replica->log, broker->memory, start);
    replica->compacted = (struct compacted_log){0};
    replica->written = start;
    replica->base =
        out_append(out, store_log_number(replica), HEADER, pack_header(replica, out)) + 1;
}

/* Stores the header as a snapshot that replaces all records before the first uncompacted batch. */
static void rewrite_header(const struct replica *replica, struct out *out)
{
    out_snapshot(out, store_log_number(replica), replica->base - 1, pack_header(replica, out));
    out_truncate_before(out, store_log_number(replica), replica->base);
}

/* Starts a countdown of disk writes, after which the new log start offset is certain to be on disk.
 * This is necessary because the store does not report which write contained the header. The count
 * covers one write that may be in progress, up to two for each truncation, and the header's own
 * write. */
static void begin_saving_start_offset(struct replica *replica)
{
    replica->saving_start = replica->log.start;
    replica->saving_writes = replica->extra_writes + 2;
}

static void advance_start_offset_save(struct broker *broker, struct replica *replica,
                                      struct out *out)
{
    replica->extra_writes -= replica->extra_writes > 0;
    if (replica->saving_writes > 0 && --replica->saving_writes == 0) {
        replica->saved_start = replica->saving_start;
        broker->state_changed = true;
        if (replica->saved_start < replica->log.start)
            begin_saving_start_offset(replica);
    }
    /* Trigger another write, because saving_writes would never reach 0 on an idle log. */
    if (replica->saving_writes > 0)
        rewrite_header(replica, out);
}

static void remove_logs(const struct replica *replica, struct out *out)
{
    if (replica->compacted.log)
        out_remove_log(out, replica->compacted.log);
    out_remove_log(out, store_log_number(replica));
}

struct replica *replica_open(struct broker *broker, uint32_t number, uint64_t id, const char *topic,
                             int32_t index, struct out *out)
{
    CHECK(number < PARTITIONS_MAX);
    struct replica *replica = broker->replica_by_log[number];
    if (replica && replica->topic_id == id)
        return replica;
    if (replica)
        replica_delete(broker, replica, out);
    replica = add_replica(broker, number, id, topic, index);
    start_empty_log(broker, replica, 0, out);
    return replica;
}

void replica_delete(struct broker *broker, struct replica *replica, struct out *out)
{
    cleaner_abort(broker, replica, out);
    remove_logs(replica, out);
    free_replica(broker, replica);
}

void replica_reset_to(struct broker *broker, struct replica *replica, int64_t offset,
                      struct out *out)
{
    cleaner_abort(broker, replica, out);
    remove_logs(replica, out);
    log_index_free(&replica->log);
    start_empty_log(broker, replica, offset, out);
    replica->extra_writes += 2;
    begin_saving_start_offset(replica);
}

/* --- batches --- */

/* Returns whether the batch must be synced to disk. That happens every flush.messages records, or
 * for every batch if flush.ms is set. */
static bool must_sync(const struct topic_config *config, const struct record_batch *batch)
{
    int64_t end = batch->base_offset + batch->last_offset_delta + 1;
    return config->flush_ms != INT64_MAX ||
           batch->base_offset / config->flush_messages != end / config->flush_messages;
}

/* Returns the age at which a new segment must start. A compacted topic also limits it to
 * max.compaction.lag.ms, because the cleaner skips the active segment. */
static int64_t max_segment_age_ms(const struct topic_config *config)
{
    return config->compacts && config->max_compaction_lag_ms < config->segment_ms
               ? config->max_compaction_lag_ms
               : config->segment_ms;
}

/* Appends a batch to the log of a leader or a follower, and starts a new segment if the active one
 * is too large or too old. Consumers cannot read the batch until the high watermark passes it. */
bool replica_append(struct broker *broker, struct replica *replica,
                    const struct record_batch *batch, struct bytes client_name, struct out *out)
{
    bool rolls = replica->rolled ||
                 log_index_should_roll(&replica->log, batch, replica->config.segment_bytes,
                                       max_segment_age_ms(&replica->config));
    if (!log_index_append(&replica->log, batch, rolls))
        return false;
    set_arrival_times(broker, &replica->log, replica->log.n_batches - 1);
    uint8_t *prefix = step_alloc(out, RECORD_BATCH_PREFIX);
    memcpy(prefix, batch->whole.base, RECORD_BATCH_PREFIX);
    record_batch_set_position(prefix, batch->base_offset, batch->leader_epoch);
    struct slice slices[] = {
        {.kind = SLICE_MEMORY, .memory = bytes_of(prefix, RECORD_BATCH_PREFIX)},
        {.kind = SLICE_MEMORY,
         .memory = bytes_of(batch->whole.base + RECORD_BATCH_PREFIX,
                            batch->whole.len - RECORD_BATCH_PREFIX),
         .summed = true, /* The checksum was verified when the batch arrived. */
         .checksum = batch->checksum},
    };
    lsn at = (must_sync(&replica->config, batch) ? out_append_synced : out_append)(
        out, store_log_number(replica), rolls ? SEGMENT_START : BATCH, (struct body){slices, 2});
    CHECK(at == replica_batch_slice(replica, replica->log.n_batches - 1).at);
    if (rolls && !replica->rolled)
        emit_segment_rolled(replica, batch->base_offset, out);
    replica->rolled = false;
    emit_appended(replica, batch, replica->leader != broker->self, out);
    if (replica->leader == broker->self) {
        emit_records(replica, batch, broker->settings->records_told, client_name, out);
        /* Wake the followers' waiting fetches, so they can copy the batch while the leader is still
         * writing it. */
        broker->state_changed = broker->state_changed || replica->replication.n > 1;
    }
    schedule_log_cleanup(broker);
    return true;
}

const char *replica_roll(struct replica *replica, struct out *out)
{
    if (replica->rolled || replica->log.n_batches == replica->compacted.n)
        return "the active segment is empty";
    replica->rolled = true;
    emit_segment_rolled(replica, replica->log.end, out);
    return NULL;
}

/* Handles a completed disk write. This may advance the high watermark, which cannot pass the
 * records that the leader itself has written. */
void replica_handle_durable(struct broker *broker, const struct input *in, struct out *out)
{
    uint32_t number = in->durable.log - LOGS_MAX;
    struct replica *replica = number < PARTITIONS_MAX ? broker->replica_by_log[number] : NULL;
    if (replica)
        advance_start_offset_save(broker, replica, out);
    if (!replica || in->durable.at < replica->base)
        return;
    uint64_t i = in->durable.at - replica->base + replica->compacted.n;
    if (i >= replica->log.n_batches)
        return; /* The batch has been truncated in the meantime. */
    replica->written = i + 1 == replica->log.n_batches ? replica->log.end
                                                       : batch_end_offset(&replica->log.batches[i]);
    broker->state_changed = true;
    isr_advance_high_watermark(broker, replica, out);
}

/* Removes every batch that contains `offset` or a later offset. A follower does this where its log
 * has diverged from the leader's, so that all replicas have the same record at each offset. */
void replica_truncate(struct broker *broker, struct replica *replica, int64_t offset,
                      struct out *out)
{
    int64_t end = replica->log.end;
    uint32_t old_count = replica->log.n_batches, kept, cleaned = replica->compacted.n;
    cleaner_abort(broker, replica, out);
    log_index_truncate(&replica->log, offset);
    kept = replica->log.n_batches;
    if (kept < old_count) {
        out_truncate_from(out, store_log_number(replica),
                          replica->base + (kept > cleaned ? kept - cleaned : 0));
        replica->extra_writes += 2;
    }
    if (kept < old_count && kept <= cleaned)
        /* Rewrite the header, because it may list leader epochs that were just removed. */
        rewrite_header(replica, out);
    if (kept < cleaned) {
        out_truncate_from(out, replica->compacted.log, replica->compacted.base + kept);
        replica->compacted.n = kept;
        (void)replica_seal_compacted(replica->compacted.log, replica->compacted.pass,
                                     replica->log.end, out);
    }
    if (replica->written > replica->log.end)
        replica->written = replica->log.end;
    if (replica->log.end < end)
        emit_truncated(replica, end, out);
    broker->state_changed = true;
}

void replica_delete_before(struct broker *broker, struct replica *replica, int64_t offset,
                           struct out *out)
{
    cleaner_abort(broker, replica, out);
    uint32_t from_cleaned = drop_batches_below(replica, offset);
    rewrite_header(replica, out);
    if (replica->saving_writes == 0)
        begin_saving_start_offset(replica);
    if (from_cleaned > 0)
        out_truncate_before(out, replica->compacted.log, replica->compacted.base);
    broker->state_changed = true;
}

lsn replica_append_compacted(uint32_t log, struct bytes batch, struct out *out)
{
    struct slice slice = {.kind = SLICE_MEMORY, .memory = batch};
    return out_append(out, log, BATCH, (struct body){&slice, 1});
}

lsn replica_seal_compacted(uint32_t log, uint64_t pass, int64_t end, struct out *out)
{
    Kafka__Pass m = KAFKA__PASS__INIT;
    m.number = pass;
    m.end = end;
    return out_append_synced(out, log, SEAL, out_pack(out, &m.base));
}

void replica_swap_in_compacted(struct broker *broker, struct replica *replica, uint32_t n_old,
                               struct log_index *prefix, const struct compacted_log *output,
                               struct out *out)
{
    set_arrival_times(broker, prefix, 0);
    if (!log_index_replace_prefix(&replica->log, n_old, prefix)) {
        log_index_free(prefix);
        out_remove_log(out, output->log);
        return;
    }
    if (replica->compacted.log)
        out_remove_log(out, replica->compacted.log);
    replica->base += n_old - replica->compacted.n;
    replica->compacted = *output;
    rewrite_header(replica, out);
    broker->state_changed = true;
}

/* Reports a change of the last stable offset, below which every transaction is decided. In a log
 * without transactions it always equals the high watermark, so no event is needed. */
static void emit_last_stable_offset_if_changed(struct replica *replica, struct out *out)
{
    int64_t stable = log_index_last_stable_offset(&replica->log);
    const struct transaction_index *index = &replica->log.transactions;
    if (stable != replica->reported_lso && index->n_open + index->n_completed > 0)
        emit_last_stable_offset(replica, stable, out);
    replica->reported_lso = stable;
}

/* Raises the high watermark, which makes the records below it visible to consumers. A leader
 * computes the offset in isr_advance_high_watermark(), and a follower gets it from a Fetch
 * response. The high watermark never passes the end of the local log, and lower values are
 * ignored. */
void replica_raise_high_watermark(struct broker *broker, struct replica *replica, int64_t offset,
                                  struct out *out)
{
    if (offset > replica->log.end)
        offset = replica->log.end;
    if (offset <= replica->log.high_watermark)
        return;
    replica->log.high_watermark = offset;
    emit_high_watermark(replica, out);
    emit_last_stable_offset_if_changed(replica, out);
    broker->state_changed = true;
}
