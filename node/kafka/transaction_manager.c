#include "kafka/transaction_manager.h"

#include "codec/kafka_errors.h"
#include "core/step_memory.h"

#include <string.h>

/* The progress of adding a partition or an offset to the transaction. Only an offset passes through
 * GROUP_ADDED, between AddOffsetsToTxn and TxnOffsetCommit. */
enum { NOT_ADDED, ADD_PENDING, GROUP_ADDED, ADDED };
/* The key types of FindCoordinator. */
enum { KEY_TYPE_GROUP, KEY_TYPE_TRANSACTION };
/* Extra time to wait for a coordinator, which responds only after it has replicated the change. */
enum { COORDINATOR_WAIT_MS = 3000 };
enum { NO_REQUEST = -1, PRODUCER_FENCED = 90 /* Sent by brokers that implement KIP-588. */ };

static const struct fsm_state states[] = {
    [TXN_UNINITIALIZED] = {"none", 1U << TXN_READY | 1U << TXN_FENCED, STATE_PLAIN},
    [TXN_READY] = {"ready", 1U << TXN_OPEN | 1U << TXN_FENCED, STATE_PLAIN},
    [TXN_OPEN] = {"open", 1U << TXN_COMMITTING | 1U << TXN_ABORTING | 1U << TXN_FENCED,
                  STATE_PLAIN},
    [TXN_COMMITTING] = {"committing", 1U << TXN_READY | 1U << TXN_FENCED, STATE_PLAIN},
    [TXN_ABORTING] = {"aborting", 1U << TXN_UNINITIALIZED | 1U << TXN_READY | 1U << TXN_FENCED,
                      STATE_PLAIN},
    [TXN_FENCED] = {"fenced", 0, STATE_PLAIN},
};
const struct fsm_table txn_manager_machine = {"transaction", states,
                                              sizeof states / sizeof states[0]};

static void transition_to(struct txn_manager *txn, enum txn_state to, struct out *out)
{
    fsm_move(&txn->state, (uint8_t)to, &txn_manager_machine, 0, out);
}

void txn_manager_init(struct txn_manager *txn, const char *id, const char *topic,
                      uint32_t timeout_ms)
{
    *txn = (struct txn_manager){
        .id = id, .topic = topic, .timeout_ms = timeout_ms, .producer = -1, .epoch = -1};
}

/* --- beginning and ending --- */

/* Begins a transaction without sending a request. The coordinator learns of the transaction only
 * when the producer adds its first partition. */
void txn_manager_begin(struct txn_manager *txn, nsec now, struct out *out)
{
    memset(txn->partition_status, NOT_ADDED, sizeof txn->partition_status);
    txn->n_pending = 0;
    txn->offset_status = NOT_ADDED;
    txn->needs_markers = false;
    txn->abort_reason = NULL;
    txn->started_at = now;
    transition_to(txn, TXN_OPEN, out);
}

bool txn_manager_ensure_partition(struct txn_manager *txn, uint32_t partition)
{
    if (txn->state == TXN_OPEN && txn->partition_status[partition] == NOT_ADDED) {
        txn->partition_status[partition] = ADD_PENDING;
        txn->n_pending++;
    }
    return txn->state == TXN_OPEN && txn->partition_status[partition] == ADDED;
}

void txn_manager_add_offset(struct txn_manager *txn, const struct txn_offset *committed)
{
    txn->offset = *committed;
    txn->offset_status = ADD_PENDING;
}

bool txn_manager_has_offset(const struct txn_manager *txn)
{
    return txn->offset_status == ADDED;
}

/* Reports the outcome once the coordinator has answered EndTxn. An empty transaction needs no
 * request. If a batch was abandoned, the producer gets a new epoch before its next transaction,
 * which resets its sequence numbers (KIP-360). */
static void complete_transaction(struct txn_manager *txn, nsec now, struct out *out)
{
    Writer__Ended event = WRITER__ENDED__INIT;
    event.committed = txn->state == TXN_COMMITTING;
    event.why = (char *)(uintptr_t)(txn->abort_reason ? txn->abort_reason : "");
    event.took_ns = now - txn->started_at;
    event.producer = txn->producer;
    event.epoch = txn->epoch;
    out_trace(out, &event.base);
    transition_to(txn, txn->needs_epoch_bump ? TXN_UNINITIALIZED : TXN_READY, out);
}

/* Starts to commit or abort. A commit becomes an abort if a batch was abandoned or the offset was
 * rejected, because the transaction would otherwise commit only part of its work. */
void txn_manager_end(struct txn_manager *txn, bool commit, bool bump_epoch, struct out *out)
{
    if (bump_epoch && !txn->abort_reason)
        txn->abort_reason = commit ? "records were given up" : NULL;
    txn->needs_epoch_bump = bump_epoch;
    transition_to(txn, commit && !txn->abort_reason ? TXN_COMMITTING : TXN_ABORTING, out);
}

/* Stops the producer permanently after a fatal error. Usually a newer producer has taken over the
 * transactional.id, and requesting another epoch would fence that producer in turn. */
void txn_manager_fence(struct txn_manager *txn, const char *why, struct out *out)
{
    if (txn->state == TXN_FENCED)
        return;
    Writer__Fenced event = WRITER__FENCED__INIT;
    event.id = (char *)(uintptr_t)txn->id;
    event.producer = txn->producer;
    event.epoch = txn->epoch;
    event.why = (char *)(uintptr_t)why;
    out_trace(out, &event.base);
    transition_to(txn, TXN_FENCED, out);
}

bool is_producer_fenced_error(int error)
{
    return error == KAFKA_INVALID_PRODUCER_EPOCH || error == PRODUCER_FENCED;
}

/* --- requests --- */

/* Returns the API of the next request. Pending partitions are added even before an abort, because
 * an unanswered attempt to add them may have reached the coordinator. */
static int next_request_api(const struct txn_manager *txn)
{
    bool open = txn->state == TXN_OPEN, commit = txn->state == TXN_COMMITTING;
    bool ending = commit || txn->state == TXN_ABORTING;
    if (txn->state == TXN_FENCED)
        return NO_REQUEST;
    if (!txn->coordinator)
        return KAFKA_FIND_COORDINATOR;
    if (txn->state == TXN_UNINITIALIZED)
        return KAFKA_INIT_PRODUCER_ID;
    if ((open || ending) && txn->n_pending > 0)
        return KAFKA_ADD_PARTITIONS_TO_TXN;
    if ((open || commit) && txn->offset_status == ADD_PENDING)
        return KAFKA_ADD_OFFSETS_TO_TXN;
    if ((open || commit) && txn->offset_status == GROUP_ADDED)
        return txn->group_coordinator ? KAFKA_TXN_OFFSET_COMMIT : KAFKA_FIND_COORDINATOR;
    return ending ? KAFKA_END_TXN : NO_REQUEST;
}

static bool send_find_coordinator(const struct txn_manager *txn, struct kafka_client *client,
                                  struct out *out)
{
    bool for_transaction = !txn->coordinator;
    struct kafka_find_coordinator_request request = {
        bytes_str(for_transaction ? txn->id : txn->offset.group),
        for_transaction ? KEY_TYPE_TRANSACTION : KEY_TYPE_GROUP};
    return kafka_client_send(client, kafka_client_lookup_broker(client), KAFKA_FIND_COORDINATOR,
                             &request, 0, 0, out);
}

static bool send_init_producer_id(const struct txn_manager *txn, struct kafka_client *client,
                                  struct out *out)
{
    struct kafka_init_producer_id_request request = {bytes_str(txn->id), (int32_t)txn->timeout_ms,
                                                     txn->producer, txn->epoch};
    return kafka_client_send(client, txn->coordinator, KAFKA_INIT_PRODUCER_ID, &request,
                             COORDINATOR_WAIT_MS, 0, out);
}

static bool send_add_partitions(const struct txn_manager *txn, struct kafka_client *client,
                                struct out *out)
{
    int32_t *wanted = step_alloc(out, txn->n_pending * sizeof *wanted);
    uint32_t n = 0;
    for (int32_t i = 0; i < CLIENT_PARTITIONS_MAX; i++)
        if (txn->partition_status[i] == ADD_PENDING)
            wanted[n++] = i;
    struct kafka_topic_partitions topic = {bytes_str(txn->topic), {wanted, n}};
    struct kafka_add_partitions_to_txn_request request = {
        bytes_str(txn->id), txn->producer, txn->epoch, {&topic, 1}};
    return kafka_client_send(client, txn->coordinator, KAFKA_ADD_PARTITIONS_TO_TXN, &request,
                             COORDINATOR_WAIT_MS, 0, out);
}

static bool send_add_offsets(const struct txn_manager *txn, struct kafka_client *client,
                             struct out *out)
{
    struct kafka_add_offsets_to_txn_request request = {bytes_str(txn->id), txn->producer,
                                                       txn->epoch, bytes_str(txn->offset.group)};
    return kafka_client_send(client, txn->coordinator, KAFKA_ADD_OFFSETS_TO_TXN, &request,
                             COORDINATOR_WAIT_MS, 0, out);
}

static bool send_txn_offset_commit(const struct txn_manager *txn, struct kafka_client *client,
                                   struct out *out)
{
    const struct txn_offset *committed = &txn->offset;
    struct kafka_txn_offset_partition partition = {
        .index = committed->partition, .offset = committed->offset, .leader_epoch = -1};
    struct kafka_txn_offset_topic topic = {bytes_str(committed->topic), {&partition, 1}};
    struct kafka_txn_offset_commit_request request = {.transactional_id = bytes_str(txn->id),
                                                      .group_id = bytes_str(committed->group),
                                                      .producer_id = txn->producer,
                                                      .producer_epoch = txn->epoch,
                                                      .generation_id = committed->generation,
                                                      .member_id = bytes_str(committed->member),
                                                      .topics = {&topic, 1}};
    return kafka_client_send(client, txn->group_coordinator, KAFKA_TXN_OFFSET_COMMIT, &request,
                             COORDINATOR_WAIT_MS, 0, out);
}

static bool send_end_txn(const struct txn_manager *txn, struct kafka_client *client,
                         struct out *out)
{
    struct kafka_end_txn_request request = {bytes_str(txn->id), txn->producer, txn->epoch,
                                            txn->state == TXN_COMMITTING};
    return kafka_client_send(client, txn->coordinator, KAFKA_END_TXN, &request, COORDINATOR_WAIT_MS,
                             0, out);
}

void txn_manager_advance(struct txn_manager *txn, struct kafka_client *client, struct out *out)
{
    int api = next_request_api(txn);
    if (!client->n_brokers)
        txn->retry_at = NSEC_NEVER; /* There are no brokers to contact. */
    if (txn->request_in_flight || client->now < txn->retry_at || api == NO_REQUEST)
        return;
    if (api == KAFKA_END_TXN && !txn->needs_markers) {
        complete_transaction(txn, client->now, out);
        return;
    }
    /* Schedule a retry first, in case the request cannot be sent now. */
    txn->retry_at = kafka_client_time_after(client, client->settings.retry_backoff_ms);
    txn->request_in_flight =
        api == KAFKA_FIND_COORDINATOR        ? send_find_coordinator(txn, client, out)
        : api == KAFKA_INIT_PRODUCER_ID      ? send_init_producer_id(txn, client, out)
        : api == KAFKA_ADD_PARTITIONS_TO_TXN ? send_add_partitions(txn, client, out)
        : api == KAFKA_ADD_OFFSETS_TO_TXN    ? send_add_offsets(txn, client, out)
        : api == KAFKA_TXN_OFFSET_COMMIT     ? send_txn_offset_commit(txn, client, out)
                                             : send_end_txn(txn, client, out);
}

nsec txn_manager_deadline(const struct txn_manager *txn)
{
    return txn->request_in_flight || next_request_api(txn) == NO_REQUEST ? NSEC_NEVER
                                                                         : txn->retry_at;
}

/* --- responses --- */

static int handle_find_coordinator_response(struct txn_manager *txn,
                                            const struct kafka_find_coordinator_response *response)
{
    if (response->error || response->node_id <= 0)
        return response->error ? response->error : KAFKA_COORDINATOR_NOT_AVAILABLE;
    *(txn->coordinator ? &txn->group_coordinator : &txn->coordinator) = (node_id)response->node_id;
    return 0;
}

/* Adopts the producer ID and epoch. The coordinator has by now completed or aborted any transaction
 * of an earlier producer with this transactional.id, so this producer starts from a clean state. */
static int handle_init_producer_id_response(struct txn_manager *txn,
                                            const struct kafka_init_producer_id_response *response,
                                            struct out *out)
{
    Writer__Named event = WRITER__NAMED__INIT;
    if (response->error)
        return response->error;
    event.id = (char *)(uintptr_t)txn->id;
    event.producer = txn->producer = response->producer_id;
    event.epoch = txn->epoch = response->producer_epoch;
    txn->needs_epoch_bump = false;
    out_trace(out, &event.base);
    transition_to(txn, TXN_READY, out);
    return 0;
}

static int first_partition_error(const struct kafka_topic_errors_list *topics)
{
    for (uint32_t i = 0; i < topics->n; i++)
        for (uint32_t k = 0; k < topics->at[i].partitions.n; k++)
            if (topics->at[i].partitions.at[k].error)
                return topics->at[i].partitions.at[k].error;
    return 0;
}

static bool lists_partition(const struct kafka_topic_errors_list *topics, int32_t partition)
{
    for (uint32_t i = 0; i < topics->n; i++)
        for (uint32_t k = 0; k < topics->at[i].partitions.n; k++)
            if (topics->at[i].partitions.at[k].index == partition)
                return true;
    return false;
}

/* Marks the partitions in the response as added to the transaction. Any that became pending while
 * the request was in flight stay pending for the next request. */
static int
handle_add_partitions_response(struct txn_manager *txn, const struct kafka_client *client,
                               const struct kafka_add_partitions_to_txn_response *response)
{
    int error = first_partition_error(&response->topics);
    if (error)
        return error;
    for (int32_t i = 0; i < CLIENT_PARTITIONS_MAX; i++)
        if (txn->partition_status[i] == ADD_PENDING &&
            (client->edition < 2 || lists_partition(&response->topics, i))) {
            txn->partition_status[i] = ADDED;
            txn->n_pending--;
        }
    txn->needs_markers = true;
    return 0;
}

static int advance_offset_commit_if_ok(struct txn_manager *txn, int error, uint8_t next_status)
{
    if (!error) {
        txn->offset_status = next_status;
        txn->needs_markers = true;
    }
    return error;
}

static int dispatch_response(struct txn_manager *txn, const struct kafka_client *client,
                             const struct client_response *response, struct out *out)
{
    const void *body = response->body;
    if (!body)
        return KAFKA_REQUEST_TIMED_OUT;
    if (response->api == KAFKA_FIND_COORDINATOR)
        return handle_find_coordinator_response(txn, body);
    if (response->api == KAFKA_INIT_PRODUCER_ID)
        return handle_init_producer_id_response(txn, body, out);
    if (response->api == KAFKA_ADD_PARTITIONS_TO_TXN)
        return handle_add_partitions_response(txn, client, body);
    if (response->api == KAFKA_ADD_OFFSETS_TO_TXN)
        return advance_offset_commit_if_ok(
            txn, ((const struct kafka_add_offsets_to_txn_response *)body)->error, GROUP_ADDED);
    if (response->api == KAFKA_TXN_OFFSET_COMMIT)
        return advance_offset_commit_if_ok(
            txn,
            first_partition_error(&((const struct kafka_txn_offset_commit_response *)body)->topics),
            ADDED);
    int error = ((const struct kafka_end_txn_response *)body)->error;
    if (!error)
        complete_transaction(txn, client->now, out);
    return error;
}

/* Returns whether an error means that the consumer's group membership is out of date. Another
 * consumer may then own the input partition, so the transaction must abort. */
static bool is_membership_error(int error)
{
    return error == KAFKA_ILLEGAL_GENERATION || error == KAFKA_UNKNOWN_MEMBER_ID ||
           error == KAFKA_REBALANCE_IN_PROGRESS || error == KAFKA_FENCED_INSTANCE_ID;
}

static bool is_fatal_error(int error)
{
    return is_producer_fenced_error(error) || error == KAFKA_INVALID_TXN_STATE ||
           error == KAFKA_INVALID_PRODUCER_ID_MAPPING || error == KAFKA_INVALID_TRANSACTION_TIMEOUT;
}

void txn_manager_handle_response(struct txn_manager *txn, struct kafka_client *client,
                                 const struct client_response *response, struct out *out)
{
    txn->request_in_flight = false;
    int error = dispatch_response(txn, client, response, out);
    txn->retry_at =
        error ? kafka_client_time_after(client, client->settings.retry_backoff_ms) : client->now;
    if (!error)
        return;
    if (is_membership_error(error)) {
        txn->abort_reason = kafka_error_name(error);
        txn->offset_status = NOT_ADDED;
    } else if (is_fatal_error(error)) {
        txn_manager_fence(txn, kafka_error_name(error), out);
    } else if (error != KAFKA_CONCURRENT_TRANSACTIONS) {
        /* The coordinator may have moved, so look it up again. */
        *(response->api == KAFKA_TXN_OFFSET_COMMIT ? &txn->group_coordinator : &txn->coordinator) =
            NODE_NONE;
    }
}

void txn_manager_fill_view(const struct txn_manager *txn, Writer__Standing *into)
{
    writer__standing__init(into);
    into->id = (char *)(uintptr_t)txn->id;
    into->producer = txn->producer;
    into->epoch = txn->epoch;
    into->state = (char *)(uintptr_t)states[txn->state].name;
}
