/* Commands that make a broker do one thing that normally waits for a timer or a threshold. With
 * them, a user can go through compaction, replication and failure detection one step at a time. */
#include "codec/resp.h"
#include "protocols/kafka/state.h"

/* Each function below returns the reason for rejecting its command, or NULL. */

static const char *run_partition_command(struct broker *broker, const struct input *in,
                                         struct out *out)
{
    const struct bytes *words = in->order.words;
    int64_t index = 0;
    if (in->order.n < 1 || in->order.n > 2 || (in->order.n == 2 && !resp_number(words[1], &index)))
        return "name a topic and optionally a partition, as in 'prices' or 'prices 2'";
    struct replica *replica = broker->replicas;
    while (replica &&
           (replica->partition != index || !bytes_equal(bytes_str(replica->topic), words[0])))
        replica = replica->next;
    if (!replica)
        return "this broker has no replica of that partition";
    if (!broker->liveness.registered)
        return "this broker is still starting; try again later";
    if (resp_word_is(in->order.verb, "roll"))
        return replica_roll(replica, out);
    if (resp_word_is(in->order.verb, "clean"))
        return cleaner_run_once(broker, replica);
    return replica_fetch_once(broker, replica);
}

static const char *fence_broker(struct broker *broker, const struct input *in, struct out *out)
{
    int64_t node;
    if (in->order.n != 1 || !resp_number(in->order.words[0], &node) || node < 1 || node > INT32_MAX)
        return "fence needs a broker's number, as in 'fence 2'";
    return liveness_fence(broker, (node_id)node, out);
}

/* A restarted consumer has two members until the older one expires, so this takes the oldest. */
static const char *expire_member(struct broker *broker, const struct input *in, struct out *out)
{
    struct group *group = NULL;
    if (in->order.n != 2)
        return "expire needs a group and a member's client ID, as in 'expire readers n6'";
    if (groups_lookup(broker, in->order.words[0], &group, out) || !group)
        return "this broker does not coordinate a group with that name";
    struct group_member *member = group->members;
    while (member &&
           (member->pending || !bytes_equal(bytes_str(member->client), in->order.words[1])))
        member = member->next;
    if (!member)
        return "the group has no member with that client ID";
    group_expire_session(group, member, broker->now, out);
    broker->state_changed = true;
    return NULL;
}

bool broker_run_step_command(struct broker *broker, const struct input *in, const char **why,
                             struct out *out)
{
    struct bytes verb = in->order.verb;
    if (resp_word_is(verb, "roll") || resp_word_is(verb, "clean") || resp_word_is(verb, "fetch"))
        *why = run_partition_command(broker, in, out);
    else if (resp_word_is(verb, "fence"))
        *why = fence_broker(broker, in, out);
    else if (resp_word_is(verb, "expire"))
        *why = expire_member(broker, in, out);
    else
        return false;
    return true;
}
