/* Routes messages from other brokers, and drives the control plane and replication. */
#include "protocols/kafka/state.h"

void cluster_handle_message(struct broker *broker, const struct input *in, struct out *out)
{
    const Kafka__Message *message =
        (const Kafka__Message *)out_unpack(out, &kafka__message__descriptor, in->message.body);
    if (message && message->kind_case == KAFKA__MESSAGE__KIND_ALIVE)
        liveness_handle_heartbeat(broker, in->message.from, message->alive, out);
    else if (message && message->kind_case == KAFKA__MESSAGE__KIND_PLACED)
        metadata_log_handle_committed(broker, message->placed, out);
    else if (message && message->kind_case == KAFKA__MESSAGE__KIND_WANTED)
        metadata_log_handle_forwarded(broker, in->message.from, message->wanted, out);
    else if (message && message->kind_case == KAFKA__MESSAGE__KIND_STARVING)
        metadata_log_handle_starving(broker, in->message.from, message->starving);
    else if (message && message->kind_case == KAFKA__MESSAGE__KIND_VERIFY)
        verification_handle_request(broker, in->message.from, message->verify, out);
    else if (message && message->kind_case == KAFKA__MESSAGE__KIND_VERIFIED)
        verification_handle_reply(broker, message->verified);
    else
        out_violation(out, in->message.from, "the message could not be decoded", in->message.body);
}

void cluster_handle_proposal_result(struct broker *broker, uint64_t proposal_id,
                                    enum kafka_error error)
{
    if (proposal_id == broker->metadata_log.snapshot_proposal)
        broker->metadata_log.snapshot_proposal = 0;
    liveness_handle_proposal_result(broker, proposal_id);
    isr_handle_proposal_result(broker, proposal_id);
    metadata_changes_handle_result(broker, proposal_id, error);
}

/* Applies pending metadata changes to the local replicas. This must run before any other work,
 * because a replica's partition may have been deleted. */
static void apply_metadata_to_replicas(struct broker *broker, struct out *out)
{
    broker->metadata_log.replicas_stale =
        broker->metadata_log.replicas_stale && !replica_manager_apply_metadata(broker, out);
}

void cluster_advance(struct broker *broker, struct out *out)
{
    apply_metadata_to_replicas(broker, out);
    if (broker->metadata_log.replicas_stale)
        return;
    broker_client_expire_requests(broker, out);
    liveness_advance(broker, out);
    restore_preferred_leaders(broker, out);
    replica_manager_advance(broker, out);
    metadata_log_advance(broker, out);
    apply_metadata_to_replicas(broker, out);
}

nsec cluster_deadline(const struct broker *broker)
{
    if (broker->metadata_log.replicas_stale)
        return broker->now;
    nsec deadline = metadata_log_deadline(broker),
         others[] = {liveness_deadline(broker), replica_manager_deadline(broker),
                     broker_client_deadline(broker)};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        if (others[i] < deadline)
            deadline = others[i];
    return deadline;
}
