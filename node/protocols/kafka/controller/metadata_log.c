/* The metadata log gives all brokers the same metadata records in the same order. The records are
 * kept in a Raft key-value store, under the keys M1, M2, M3, and so on.
 *
 * Unlike in Kafka's KRaft, any broker may append. It tries to set the next key, on the condition
 * that the key is still free. If another record got there first, the broker applies that record and
 * tries the following key. The controller periodically appends a snapshot that replaces the earlier
 * records.
 *
 * The broker that is closest to the Raft leader wins every race. A broker that keeps losing
 * therefore says that it is starving, and the others let it append first.
 *
 * Without Raft, the last founding broker acts as the sequencer and keeps the log on its
 * own disk. This mode is meant for a single broker and for tests.
 *
 * In kafka.proto, Placed announces a committed record and Wanted forwards a proposal. */
#include "base/check.h"
#include "codec/resp.h"
#include "core/helpers.h"
#include "core/old_bugs.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <stdio.h>
#include <string.h>

enum {
    RECORDS_PER_COMMAND = 32,
    SNAPSHOT_INTERVAL = 100, /* The number of records between snapshots. */
    PROPOSALS_MAX = 1024,
    /* A record above this size is announced to other brokers by its number alone, without its
     * contents. */
    BROADCAST_BYTES_MAX = 64 << 10,
    KEY_MAX = 24,
    RETRY_BACKOFF_MS = 20,
    TIMEOUT_MS = 1000,
    /* A broker is starving if it has lost this many races, and has tried for at least TIMEOUT_MS.
     */
    STARVING_LOSSES = 3,
    /* A turn lasts long enough to finish an outdated request, catch up, and append. */
    YIELD_MAX_MS = 4 * TIMEOUT_MS,
    LOG = 0,
};

static bool has_raft(const struct broker *broker)
{
    return broker->n_instances >= RAFT_INSTANCE;
}

static node_id sequencer_node(const struct broker *broker)
{
    return broker->members[broker->n_founders - 1];
}

static uint64_t next_record_number(const struct broker *broker)
{
    uint64_t next = broker->metadata.last_applied + 1;
    return broker->metadata_log.skip_to > next ? broker->metadata_log.skip_to : next;
}

/* --- applying records --- */

static void emit_topic_changed(const struct broker *broker, const char *name, bool gone,
                               struct out *out)
{
    const struct metadata_topic *topic = metadata_find_topic(&broker->metadata, bytes_str(name));
    Kafka__Topic event = KAFKA__TOPIC__INIT;
    event.name = (char *)(uintptr_t)name;
    event.partitions = topic ? topic->n_partitions : 0;
    event.gone = gone;
    out_trace(out, &event.base);
}

static void emit_metadata_change(const struct broker *broker, const KafkaMetadata__Change *change,
                                 struct out *out)
{
    Kafka__Broker event = KAFKA__BROKER__INIT;
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_CREATE)
        emit_topic_changed(broker, change->create->name, false, out);
    else if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_GROW)
        emit_topic_changed(broker, change->grow->topic, false, out);
    else if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_DELETE)
        emit_topic_changed(broker, change->delete_->topic, true, out);
    else if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_JOINS) {
        event.broker = change->joins->node;
        event.alive = true;
        out_trace(out, &event.base);
    } else if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_LEAVES) {
        event.broker = change->leaves->node;
        out_trace(out, &event.base);
    }
}

static void remove_proposal(struct broker *broker, uint64_t proposal_id)
{
    struct proposal **at = &broker->metadata_log.proposals;
    while (*at && (*at)->id != proposal_id)
        at = &(*at)->next;
    struct proposal *proposal = *at;
    if (!proposal)
        return;
    if (proposal == broker->metadata_log.proposals)
        broker->metadata_log.first_attempt = 0;
    *at = proposal->next;
    memory_free(broker->memory, proposal);
}

/* Decodes a metadata record. A malformed record becomes an empty change, which every broker rejects
 * in the same way. */
static const KafkaMetadata__Change *decode_record(struct bytes record, struct out *out)
{
    const ProtobufCMessage *m = out_unpack(out, &kafka_metadata__change__descriptor, record);
    static const KafkaMetadata__Change none = KAFKA_METADATA__CHANGE__INIT;
    return m ? (const KafkaMetadata__Change *)m : &none;
}

/* Applies a committed metadata record, such as a new topic or a fenced broker. Every broker
 * validates the record against the same state, so they all accept or reject it together. Records
 * that are replayed during startup emit no events. */
static void apply_record(struct broker *broker, uint64_t number,
                         const KafkaMetadata__Change *change, struct out *out)
{
    enum kafka_error error = metadata_apply(&broker->metadata, number, change);
    broker->metadata_log.replicas_stale = true;
    broker->state_changed = true;
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_SNAPSHOT)
        broker->metadata_log.last_snapshot = number;
    if (!error && broker->metadata_log.caught_up)
        emit_metadata_change(broker, change, out);
    if (change->by == broker->self) {
        remove_proposal(broker, change->mark);
        cluster_handle_proposal_result(broker, change->mark, error);
    }
}

/* --- proposals --- */

uint64_t metadata_log_propose(struct broker *broker, KafkaMetadata__Change *change, struct out *out)
{
    change->by = broker->self;
    change->mark = out_random(out, UINT64_MAX - 1) + 1;
    size_t len = kafka_metadata__change__get_packed_size(change), count = 0;
    struct proposal *proposal = memory_alloc(broker->memory, sizeof *proposal + len),
                    **end = &broker->metadata_log.proposals;
    for (; *end; end = &(*end)->next)
        count++;
    if (!proposal || count >= PROPOSALS_MAX) {
        memory_free(broker->memory, proposal);
        return 0;
    }
    *end = proposal;
    proposal->id = change->mark;
    proposal->len = (uint32_t)kafka_metadata__change__pack(change, proposal->bytes);
    return proposal->id;
}

uint64_t metadata_log_propose_automatic(struct broker *broker, KafkaMetadata__Change *change,
                                        struct out *out)
{
    uint64_t id = metadata_log_propose(broker, change, out);
    for (struct proposal *p = broker->metadata_log.proposals; p; p = p->next)
        p->automatic |= p->id == id;
    return id;
}

/* Several brokers often propose the same topic, and each useless record would delay the others. */
static void drop_obsolete_proposals(struct broker *broker, struct out *out)
{
    if (replays_bug(broker->edition, BUG_APPENDS_OBSOLETE_PROPOSALS))
        return;
    for (const struct proposal *p;
         (p = broker->metadata_log.proposals) && p->automatic && step_has_capacity(out);) {
        uint64_t id = p->id;
        enum kafka_error error =
            metadata_validate(&broker->metadata, decode_record(bytes_of(p->bytes, p->len), out));
        if (!error)
            return;
        remove_proposal(broker, id);
        cluster_handle_proposal_result(broker, id, error);
    }
}

/* Returns the record to append for a proposal. A snapshot is built here instead of when it was
 * proposed, because it must describe the state at its position in the log. */
static struct bytes encode_proposal(const struct broker *broker, const struct proposal *proposal,
                                    struct out *out)
{
    struct bytes encoded = bytes_of(proposal->bytes, proposal->len);
    if (proposal->id != broker->metadata_log.snapshot_proposal)
        return encoded;
    KafkaMetadata__Change change = *decode_record(encoded, out);
    change.snapshot = metadata_build_snapshot(&broker->metadata, out->arena);
    uint8_t *at = step_alloc(out, kafka_metadata__change__get_packed_size(&change));
    return bytes_of(at, kafka_metadata__change__pack(&change, at));
}

static void broadcast(const struct broker *broker, const Kafka__Message *message, struct out *out)
{
    for (uint32_t i = 0; i < broker->metadata.n_brokers; i++)
        if (broker->metadata.brokers[i].node != broker->self)
            out_send(out, broker->metadata.brokers[i].node, TRANSPORT_STREAM, &message->base);
}

/* Announces a committed record, so that the other brokers need not poll for it. A broker that
 * misses the announcement notices the gap from a later heartbeat. */
static void broadcast_record(struct broker *broker, uint64_t number, struct bytes record,
                             struct out *out)
{
    Kafka__Placed placed = KAFKA__PLACED__INIT;
    Kafka__Message message = KAFKA__MESSAGE__INIT;
    placed.number = number;
    if (record.len <= BROADCAST_BYTES_MAX)
        placed.record = (ProtobufCBinaryData){record.len, (uint8_t *)(uintptr_t)record.base};
    message.kind_case = KAFKA__MESSAGE__KIND_PLACED;
    message.placed = &placed;
    broadcast(broker, &message, out);
}

/* --- taking turns --- */

/* A broker complains only once for each race that it loses. If it cannot append even while the
 * others wait, they are therefore not blocked for good. */
static void complain_if_starving(struct broker *broker, struct out *out)
{
    struct metadata_log *log = &broker->metadata_log;
    if (!log->first_attempt || next_record_number(broker) < log->first_attempt + STARVING_LOSSES ||
        broker->now < log->first_attempt_at + TIMEOUT_MS * NSEC_PER_MS ||
        log->complained_after == broker->metadata.last_applied ||
        replays_bug(broker->edition, BUG_METADATA_PROPOSAL_STARVES))
        return;
    Kafka__Starving starving = KAFKA__STARVING__INIT;
    Kafka__Message message = KAFKA__MESSAGE__INIT;
    starving.since = log->first_attempt;
    message.kind_case = KAFKA__MESSAGE__KIND_STARVING;
    message.starving = &starving;
    broadcast(broker, &message, out);
    log->complained_after = broker->metadata.last_applied;
}

/* Returns whether the starving broker goes before `node`. The lower ID breaks a tie. */
static bool goes_before(const struct starving_broker *starving, node_id node,
                        uint64_t first_attempt)
{
    return starving->first_attempt != first_attempt ? starving->first_attempt < first_attempt
                                                    : starving->node < node;
}

void metadata_log_handle_starving(struct broker *broker, node_id from,
                                  const Kafka__Starving *starving)
{
    struct starving_broker *known = &broker->metadata_log.starving;
    if (broker->now >= known->until || known->node == from ||
        !goes_before(known, from, starving->since))
        *known = (struct starving_broker){from, starving->since,
                                          broker->now + YIELD_MAX_MS * NSEC_PER_MS};
}

/* Returns the time until which this broker holds back its proposals for a starving broker. */
static nsec yields_until(const struct broker *broker)
{
    const struct metadata_log *log = &broker->metadata_log;
    return !log->first_attempt || goes_before(&log->starving, broker->self, log->first_attempt)
               ? log->starving.until
               : 0;
}

/* --- without Raft --- */

static void append_as_sequencer(struct broker *broker, struct bytes record, struct out *out)
{
    uint64_t number = broker->metadata.last_applied + 1;
    (void)out_append(out, LOG, 1, out_bytes(out, record));
    apply_record(broker, number, decode_record(record, out), out);
    broadcast_record(broker, number, record, out);
}

void metadata_log_recover(struct broker *broker, const struct input *in, struct out *out)
{
    const KafkaMetadata__Change *change = (const KafkaMetadata__Change *)out_unpack(
        out, &kafka_metadata__change__descriptor, in->record.body);
    if (change)
        apply_record(broker, broker->metadata.last_applied + 1, change, out);
    else
        out_skip_record(out, broker->self, in->record.body);
}

/* Sends the oldest proposal to the sequencer, the broker that keeps the metadata log when there is
 * no Raft. Without a proposal, it only requests the current metadata. */
static void forward_to_sequencer(struct broker *broker, struct out *out)
{
    Kafka__Wanted wanted = KAFKA__WANTED__INIT;
    Kafka__Message message = KAFKA__MESSAGE__INIT;
    const struct proposal *proposal = broker->metadata_log.proposals;
    wanted.number = broker->metadata.last_applied + 1;
    if (proposal)
        wanted.record = (ProtobufCBinaryData){proposal->len, (uint8_t *)(uintptr_t)proposal->bytes};
    message.kind_case = KAFKA__MESSAGE__KIND_WANTED;
    message.wanted = &wanted;
    out_send(out, sequencer_node(broker), TRANSPORT_STREAM, &message.base);
    broker->metadata_log.retry_at = broker->now + broker->settings->session_ms * NSEC_PER_MS;
}

/* Handles a proposal that another broker forwarded to the sequencer, which keeps the metadata log
 * when there is no Raft. The proposal is appended only if the sender is up to date. Otherwise, the
 * sender gets a snapshot and tries again. */
void metadata_log_handle_forwarded(struct broker *broker, node_id from,
                                   const Kafka__Wanted *forwarded, struct out *out)
{
    if (has_raft(broker) || sequencer_node(broker) != broker->self) {
        out_violation(out, from, "it wants a record of who keeps none", bytes_of(NULL, 0));
    } else if (forwarded->number == broker->metadata.last_applied + 1 &&
               forwarded->record.len > 0) {
        append_as_sequencer(broker, bytes_of(forwarded->record.data, forwarded->record.len), out);
    } else {
        KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
        Kafka__Placed placed = KAFKA__PLACED__INIT;
        Kafka__Message reply = KAFKA__MESSAGE__INIT;
        change.kind_case = KAFKA_METADATA__CHANGE__KIND_SNAPSHOT;
        change.snapshot = metadata_build_snapshot(&broker->metadata, out->arena);
        uint8_t *at = step_alloc(out, kafka_metadata__change__get_packed_size(&change));
        placed.number = broker->metadata.last_applied;
        placed.record = (ProtobufCBinaryData){kafka_metadata__change__pack(&change, at), at};
        reply.kind_case = KAFKA__MESSAGE__KIND_PLACED;
        reply.placed = &placed;
        out_send(out, from, TRANSPORT_STREAM, &reply.base);
    }
}

/* --- with Raft --- */

static struct bytes record_key(uint64_t number, struct out *out)
{
    char *text = step_alloc(out, KEY_MAX);
    int len = snprintf(text, KEY_MAX, "M%llu", (unsigned long long)number);
    return bytes_of(text, (size_t)len);
}

static node_id raft_target_node(const struct broker *broker)
{
    uint32_t self = 0;
    while (broker->members[self] != broker->self)
        self++;
    if (self >= broker->n_founders)
        self = 0; /* The Raft node of an added broker is not part of the controller quorum. */
    return broker->members[(self + broker->metadata_log.raft_target) % broker->n_members];
}

/* Sends a command to a Raft node, normally the local one. After each timeout, commands go to the
 * next broker's Raft node, because a node that joined the cluster later is not a voter and may not
 * know the Raft leader. */
static uint64_t send_raft_command(struct broker *broker, const struct bytes *words, size_t count,
                                  struct out *out)
{
    broker->metadata_log.request_deadline = broker->now + TIMEOUT_MS * NSEC_PER_MS;
    return broker_client_send_raft(broker, raft_target_node(broker), words, count, out);
}

static void send_read(struct broker *broker, struct out *out)
{
    struct bytes words[1 + RECORDS_PER_COMMAND] = {bytes_str("MGET")};
    for (uint32_t i = 0; i < RECORDS_PER_COMMAND; i++)
        words[1 + i] = record_key(broker->metadata_log.request_record + i, out);
    broker->metadata_log.request_id =
        send_raft_command(broker, words, 1 + RECORDS_PER_COMMAND, out);
}

/* Tries to append the oldest proposal with a SET command. The NX option lets only one broker set
 * the key, and the GET option returns that broker's record to the others. */
static void send_append(struct broker *broker, struct out *out)
{
    const struct bytes words[] = {bytes_str("SET"),
                                  record_key(broker->metadata_log.request_record, out),
                                  encode_proposal(broker, broker->metadata_log.proposals, out),
                                  bytes_str("NX"), bytes_str("GET")};
    broker->metadata_log.request_id =
        send_raft_command(broker, words, sizeof words / sizeof words[0], out);
}

/* Overwrites the records before a snapshot with pointers to that snapshot. It uses several short
 * commands, because events do not report a long command in full, and the checkers need all of
 * it. */
static void replace_records_with_snapshot_pointers(struct broker *broker, uint64_t from,
                                                   uint64_t snapshot, struct out *out)
{
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    change.by = broker->self;
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_REPLACED;
    change.replaced = snapshot;
    uint8_t *at = step_alloc(out, kafka_metadata__change__get_packed_size(&change));
    struct bytes record = bytes_of(at, kafka_metadata__change__pack(&change, at));
    while (from < snapshot) {
        struct bytes words[1 + 2 * RECORDS_PER_COMMAND] = {bytes_str("MSET")};
        size_t count = 1;
        for (uint32_t i = 0; i < RECORDS_PER_COMMAND && from < snapshot; i++, from++) {
            words[count++] = record_key(from, out);
            words[count++] = record;
        }
        (void)send_raft_command(broker, words, count, out);
    }
}

/* Parses the next RESP bulk string. A null string has a NULL base. Returns false for other
 * input. */
static bool parse_bulk_string(struct bytes *remaining, struct bytes *value)
{
    int64_t len;
    const uint8_t *end = remaining->len > 0 ? memchr(remaining->base, '\r', remaining->len) : NULL;
    if (!end || remaining->base[0] != '$' ||
        !resp_number(bytes_of(remaining->base + 1, (size_t)(end - remaining->base) - 1), &len))
        return false;
    size_t at = (size_t)(end - remaining->base) + 2, size = len < 0 ? 0 : (size_t)len + 2;
    if (at > remaining->len || size > remaining->len - at)
        return false;
    *value = len < 0 ? bytes_of(NULL, 0) : bytes_of(remaining->base + at, (size_t)len);
    *remaining = bytes_of(remaining->base + at + size, remaining->len - at - size);
    return true;
}

/* Applies a record if it is the next one or a newer snapshot, and follows pointers to snapshots. */
static void handle_committed_record(struct broker *broker, uint64_t number, struct bytes record,
                                    struct out *out)
{
    const KafkaMetadata__Change *change = decode_record(record, out);
    bool snapshot = change->kind_case == KAFKA_METADATA__CHANGE__KIND_SNAPSHOT;
    struct starving_broker *starving = &broker->metadata_log.starving;
    if (change->by == starving->node && number >= starving->first_attempt)
        starving->until = 0;
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_REPLACED &&
        number >= next_record_number(broker))
        broker->metadata_log.skip_to = change->replaced;
    else if (number == broker->metadata.last_applied + 1 ||
             (snapshot && number > broker->metadata.last_applied))
        apply_record(broker, number, change, out);
}

static void handle_read_reply(struct broker *broker, struct bytes reply, struct out *out)
{
    struct metadata_log *log = &broker->metadata_log;
    const uint8_t *line = memchr(reply.base, '\n', reply.len);
    size_t head = line ? (size_t)(line - reply.base) + 1 : reply.len;
    struct bytes value, remaining = bytes_of(reply.base + head, reply.len - head);
    for (uint64_t number = log->request_record; parse_bulk_string(&remaining, &value); number++)
        if (value.base) {
            handle_committed_record(broker, number, value, out);
        } else {
            log->caught_up = true;
            log->highest_known = broker->metadata.last_applied;
            return;
        }
}

/* Handles Raft's reply to an append. If `existing` holds a record, that record took this position
 * in the log first and is applied. Otherwise, this broker's proposal was committed. */
static void handle_append_reply(struct broker *broker, struct bytes existing, struct out *out)
{
    const struct metadata_log *log = &broker->metadata_log;
    if (existing.base) {
        handle_committed_record(broker, log->request_record, existing, out);
        return;
    }
    if (log->request_record <= broker->metadata.last_applied)
        return; /* The record or a later snapshot was applied before this reply arrived. */
    uint64_t previous_snapshot = log->last_snapshot ? log->last_snapshot : 1;
    struct bytes record = step_copy(out, encode_proposal(broker, log->proposals, out));
    apply_record(broker, log->request_record, decode_record(record, out), out);
    broadcast_record(broker, log->request_record, record, out);
    if (log->last_snapshot == log->request_record)
        replace_records_with_snapshot_pointers(broker, previous_snapshot, log->request_record, out);
}

/* A successful reply counts even after its request has timed out. Otherwise, the broker would retry
 * forever whenever a commit takes longer than the timeout. */
void metadata_log_handle_raft_reply(struct broker *broker, const struct input *in, struct out *out)
{
    struct metadata_log *log = &broker->metadata_log;
    struct bytes existing, reply = in->answer.body, remaining = reply;
    bool read = reply.len > 0 && reply.base[0] == '*';
    bool appended = !read && parse_bulk_string(&remaining, &existing);
    if (in->answer.id != log->request_id) {
        if (broker->edition < 4 || !(read || appended) || !log->first_request_id ||
            in->answer.id < log->first_request_id)
            return;
        /* Return to the node that replied, because the one that is being tried may be down. */
        for (uint32_t i = 0; i < broker->n_members && raft_target_node(broker) != in->answer.from;
             i++)
            log->raft_target++;
    }
    log->request_id = 0;
    if (read || appended)
        log->first_request_id = 0;
    if (read)
        handle_read_reply(broker, reply, out);
    else if (appended)
        handle_append_reply(broker, existing, out);
    else
        log->retry_at = broker->now + RETRY_BACKOFF_MS * NSEC_PER_MS;
}

/* --- catching up --- */

void metadata_log_raise_highest_known(struct broker *broker, uint64_t known)
{
    if (known > broker->metadata_log.highest_known)
        broker->metadata_log.highest_known = known;
}

/* Handles another broker's announcement of a committed record. If earlier records are missing, the
 * broker reads them from the log first. */
void metadata_log_handle_committed(struct broker *broker, const Kafka__Placed *committed,
                                   struct out *out)
{
    metadata_log_raise_highest_known(broker, committed->number);
    if (committed->record.len == 0 || (has_raft(broker) && !broker->metadata_log.caught_up))
        return;
    handle_committed_record(broker, committed->number,
                            bytes_of(committed->record.data, committed->record.len), out);
    if (!has_raft(broker)) {
        broker->metadata_log.caught_up = true;
        broker->metadata_log.retry_at = 0;
    }
}

static void propose_snapshot(struct broker *broker, struct out *out)
{
    KafkaMetadata__Snapshot placeholder = KAFKA_METADATA__SNAPSHOT__INIT;
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_SNAPSHOT;
    change.snapshot = &placeholder;
    broker->metadata_log.snapshot_proposal = metadata_log_propose(broker, &change, out);
}

static bool needs_catch_up(const struct broker *broker)
{
    const struct metadata_log *log = &broker->metadata_log;
    return !log->caught_up || log->highest_known > broker->metadata.last_applied ||
           log->skip_to > broker->metadata.last_applied;
}

/* Returns the earliest time for the next request, or NSEC_NEVER if none is needed. */
static nsec next_request_time(const struct broker *broker)
{
    const struct metadata_log *log = &broker->metadata_log;
    if (needs_catch_up(broker))
        return log->retry_at;
    if (!log->proposals)
        return NSEC_NEVER;
    return yields_until(broker) > log->retry_at ? yields_until(broker) : log->retry_at;
}

void metadata_log_advance(struct broker *broker, struct out *out)
{
    struct metadata_log *log = &broker->metadata_log;
    if (has_raft(broker) && broker->metadata.controller == broker->self &&
        !log->snapshot_proposal &&
        broker->metadata.last_applied >= log->last_snapshot + SNAPSHOT_INTERVAL)
        propose_snapshot(broker, out);
    if (log->request_id && broker->now >= log->request_deadline) {
        /* Give up and try the next Raft node. If the timed-out append succeeds after all, the retry
         * finds its record. */
        log->request_id = 0;
        log->raft_target++;
    }
    /* A late reply refers to the oldest proposal, so that one must stay while a reply may come. */
    bool may_get_reply = log->first_request_id && log->request_record == next_record_number(broker);
    if (!may_get_reply && !needs_catch_up(broker))
        drop_obsolete_proposals(broker, out);
    complain_if_starving(broker, out);
    if (log->request_id || broker->now < next_request_time(broker))
        return;
    if (!log->first_request_id || log->request_record != next_record_number(broker))
        log->first_request_id = broker->last_request_id + 1;
    log->request_record = next_record_number(broker);
    if (has_raft(broker)) {
        /* A read counts as an attempt too, because a busy log can keep a broker catching up. */
        if (log->proposals && !log->first_attempt) {
            log->first_attempt = log->request_record;
            log->first_attempt_at = broker->now;
        }
        if (needs_catch_up(broker))
            send_read(broker, out);
        else
            send_append(broker, out);
    } else if (sequencer_node(broker) == broker->self) {
        log->caught_up = true;
        while (log->proposals)
            append_as_sequencer(
                broker, step_copy(out, bytes_of(log->proposals->bytes, log->proposals->len)), out);
    } else {
        forward_to_sequencer(broker, out);
    }
}

nsec metadata_log_deadline(const struct broker *broker)
{
    if (broker->metadata_log.request_id)
        return broker->metadata_log.request_deadline;
    return next_request_time(broker);
}
