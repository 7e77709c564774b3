/* The commands that a user can give to a consumer. Each handler returns the reason for rejecting
 * its command, or NULL. */
#include "codec/resp.h"
#include "protocols/consumer/state.h"

void consumer_reject_command(uint64_t number, const char *why, struct out *out)
{
    Consumer__OrderRefused event = CONSUMER__ORDER_REFUSED__INIT;
    event.why = (char *)(uintptr_t)why;
    event.number = number;
    out_trace(out, &event.base);
}

/* Handles "seek OFFSET [PARTITION]", where OFFSET may also be "start" or "end". Reading does not
 * remove records from the log, so a consumer can go back and read them again. */
static const char *handle_seek(struct consumer *consumer, const struct input *in, struct out *out)
{
    const struct bytes *words = in->order.words;
    uint32_t n = in->order.n;
    int64_t offset = -1, partition = 0;
    bool start = n > 0 && resp_word_is(words[0], "start");
    bool end = n > 0 && resp_word_is(words[0], "end");
    bool valid = start || end || (n > 0 && resp_number(words[0], &offset) && offset >= 0);
    if (start || end)
        offset = start ? OFFSET_EARLIEST : OFFSET_LATEST;
    if (n > 1)
        valid = valid && n == 2 && resp_number(words[1], &partition) && partition >= 0 &&
                partition < consumer->n_partitions;
    for (uint32_t i = 0; valid && i < consumer->n_partitions; i++)
        if (n == 1 || i == partition) {
            fetcher_seek(consumer, i, offset);
            if (offset >= 0 && fetcher_is_assigned(consumer, i))
                fetcher_start_at(consumer, i, offset, false, out);
        }
    if (valid) {
        consumer->busy_until = NSEC_NEVER; /* Abandon the record that is being processed. */
        return NULL;
    }
    return "seek needs a position. Use 'seek start', 'seek end', 'seek 12', "
           "or 'seek 12 2' for offset 12 of partition 2";
}

/* Handles "poll [PARTITION]", which makes a paused consumer process one record. The default is the
 * consumer's first partition. */
static const char *handle_poll(struct consumer *consumer, const struct input *in)
{
    int64_t partition = 0;
    if (in->order.n > 1 || (in->order.n == 1 && !resp_number(in->order.words[0], &partition)))
        return "poll takes only a partition's number, as in 'poll' or 'poll 2'";
    if (!consumer->settings->paused)
        return "this consumer already polls continuously; set paused=true first";
    while (in->order.n == 0 && partition < consumer->n_partitions &&
           !fetcher_is_assigned(consumer, (uint32_t)partition))
        partition++;
    if (partition < 0 || partition >= consumer->n_partitions ||
        !fetcher_is_assigned(consumer, (uint32_t)partition))
        return "no such partition is assigned to this consumer";
    if (!consumer->client.leaders[partition])
        return "the partition has no leader";
    consumer->partitions[partition].polls++;
    consumer->partitions[partition].poll_command = in->order.number;
    return NULL;
}

static const char *handle_group_command(struct consumer *consumer, const struct input *in,
                                        struct out *out)
{
    if (resp_word_is(in->order.verb, "commit"))
        return in->order.n > 0 ? "commit takes no arguments"
                               : member_commit(&consumer->member, out);
    if (in->order.n > 0)
        return "join and leave take no arguments";
    if (resp_word_is(in->order.verb, "join"))
        member_join(&consumer->member);
    else
        member_leave(&consumer->member);
    return NULL;
}

void consumer_handle_command(struct consumer *consumer, const struct input *in, struct out *out)
{
    const char *why = resp_word_is(in->order.verb, "seek") ? handle_seek(consumer, in, out)
                      : resp_word_is(in->order.verb, "poll")
                          ? handle_poll(consumer, in)
                          : handle_group_command(consumer, in, out);
    if (why)
        consumer_reject_command(in->order.number, why, out);
}
