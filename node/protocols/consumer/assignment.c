/* Connects the fetcher to the consumer's group membership (node/kafka/consumer_coordinator.h). */
#include "codec/kafka_errors.h"
#include "protocols/consumer/state.h"

#include <stdio.h>

bool consumer_has_flaw(const struct consumer *consumer, Consumer__Flaw flaw)
{
    for (size_t i = 0; i < consumer->settings->n_flaws; i++)
        if (consumer->settings->flaws[i] == flaw)
            return true;
    return false;
}

void assignment_configure(struct consumer *consumer)
{
    const Consumer__Settings *settings = consumer->settings;
    struct member_settings group_settings = {
        .strategy = (enum assignor)settings->partition_assignment_strategy,
        .session_timeout_ms = settings->session_timeout_ms,
        .heartbeat_interval_ms = settings->heartbeat_interval_ms,
        .max_poll_interval_ms = settings->max_poll_interval_ms,
        .auto_commit = settings->enable_auto_commit,
        .auto_commit_interval_ms = settings->auto_commit_interval_ms};
    /* Appending the client ID gives consumers that share their settings distinct instance IDs. */
    if (settings->group_instance_id[0])
        (void)snprintf(group_settings.instance_id, sizeof group_settings.instance_id, "%s-%s",
                       settings->group_instance_id, consumer->client.name);
    if (consumer_has_flaw(consumer, CONSUMER__FLAW__POLL_INTERVAL_TOO_SHORT))
        group_settings.max_poll_interval_ms = settings->record_ms_min * 2 / 3;
    if (consumer_has_flaw(consumer, CONSUMER__FLAW__COMMIT_BEFORE_WORK))
        group_settings.auto_commit_interval_ms = 0;
    member_configure(&consumer->member, &group_settings);
}

/* Starts a newly assigned partition at the group's committed offset, or stops reading a revoked
 * one. Buffered records are discarded, because the partition's next owner will fetch them. That
 * owner also repeats any records that were processed after the last commit. */
static void apply_assignment_change(struct consumer *consumer, const struct member_change *change,
                                    struct out *out)
{
    int64_t position = consumer->partitions[change->partition].position;
    fetcher_seek(consumer, change->partition, fetcher_default_offset(consumer));
    if (change->owned && change->committed >= 0)
        fetcher_start_at(consumer, change->partition, change->committed, true, out);
    if (change->owned)
        return;
    Consumer__GaveBack event = CONSUMER__GAVE_BACK__INIT;
    event.partition = change->partition;
    event.offset = position < 0 ? -1 : position;
    out_trace(out, &event.base);
}

/* Routes a response to the group member or the fetcher. It reports a fatal group error, such as a
 * fenced instance ID, after which the consumer stays out of the group. */
void consumer_handle_response(struct consumer *consumer, const struct client_response *response,
                              struct out *out)
{
    int previous_error = consumer->member.fatal_error;
    if (!member_handle_response(&consumer->member, response, out))
        fetcher_handle_response(consumer, response, out);
    if (consumer->member.fatal_error == previous_error || !consumer->member.fatal_error)
        return;
    Consumer__Refused event = CONSUMER__REFUSED__INIT;
    event.why = (char *)(uintptr_t)kafka_error_name(consumer->member.fatal_error);
    out_trace(out, &event.base);
}

void assignment_poll(struct consumer *consumer, struct out *out)
{
    struct member_change change;
    if (consumer->busy_until != NSEC_NEVER)
        return;
    member_poll(&consumer->member, out);
    while (member_next_change(&consumer->member, &change))
        apply_assignment_change(consumer, &change, out);
}
