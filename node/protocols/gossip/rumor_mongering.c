/* Rumor mongering (Demers et al. 1987): in each round, a node gossips with a few random peers. */
#include "base/check.h"
#include "protocols/gossip/state.h"

enum { RUMORS_PER_PACKET = 64, RANDOM_ATTEMPTS = 8 };

/* Returns the ID of member `i`, or NODE_NONE if it was removed or its state is not in `states`. */
static node_id member_id_if_eligible(const struct gossip *node, uint32_t states, uint32_t i)
{
    if (!node->settings.membership)
        return node->initial_members[i];
    const struct member *member = &node->members[i];
    return (states >> member->state & 1) != 0 && !member->removed ? member->id : NODE_NONE;
}

static bool is_excluded(const struct gossip *node, node_id id, node_id except,
                        const node_id *picked, uint32_t n_picked)
{
    if (id == NODE_NONE || id == node->self || id == except)
        return true;
    for (uint32_t i = 0; i < n_picked; i++)
        if (picked[i] == id)
            return true;
    return false;
}

/* Picks up to `count` distinct peers whose state is in the bit mask `states`. Returns how many it
 * found. */
uint32_t pick_random_peers(struct gossip *node, uint32_t states, uint32_t count, node_id except,
                           node_id *into, struct out *out)
{
    uint32_t n_candidates = node->settings.membership ? node->n_members : node->n_initial_members,
             picked = 0;
    while (picked < count) {
        uint32_t i = 0;
        node_id id = NODE_NONE;
        for (int t = 0; t < RANDOM_ATTEMPTS && is_excluded(node, id, except, into, picked); t++) {
            i = (uint32_t)out_random(out, n_candidates);
            id = member_id_if_eligible(node, states, i);
        }
        /* Random attempts can miss when few members qualify, so fall back to a scan. */
        for (uint32_t k = 0; k < n_candidates && is_excluded(node, id, except, into, picked); k++)
            id = member_id_if_eligible(node, states, (i + k) % n_candidates);
        if (is_excluded(node, id, except, into, picked))
            break;
        into[picked++] = id;
    }
    return picked;
}

/* Pushes the hot rumors (those that are still being spread) to a peer, pulls the peer's rumors, or
 * does both. Pushing is effective while few nodes have a rumor, and pulling is effective once most
 * nodes have it. */
static void send_gossip(struct gossip *node, node_id to, struct out *out)
{
    struct packet packet;
    Gossip__News *rumors[RUMORS_PER_PACKET];
    Gossip__Call call = GOSSIP__CALL__INIT;
    packet_init(node, &packet, to, out);
    call.news = rumors;
    if (node->settings.push)
        call.n_news = packet_add_hot_rumors(node, &packet, rumors, RUMORS_PER_PACKET, out);
    call.asks = node->settings.pull;
    call.feedback = node->settings.redundant_limit > 0 && call.n_news > 0;
    packet_piggyback_updates(node, &packet, out);
    packet.message.kind_case = GOSSIP__MESSAGE__KIND_CALL;
    packet.message.call = &call;
    packet_send(node, &packet, out);
}

/* Returns whether this node must gossip in the next round. A node that only pushes can skip a round
 * when it has nothing to send. A node that pulls cannot, because it does not know what it is
 * missing. */
bool gossip_round_needed(const struct gossip *node)
{
    if (node->update_queue.n > 0)
        return true;
    return !local_is_inactive(node) && (node->settings.pull || node->hot_rumors.n > 0);
}

/* Gossips with `peer`, or with `fanout` random peers if it is NODE_NONE. */
void gossip_with_peers(struct gossip *node, node_id peer, struct out *out)
{
    node_id to[FANOUT_MAX] = {peer};
    uint32_t states = 1 << MEMBER_ALIVE | 1 << MEMBER_SUSPECTED, picked = 1;
    if (peer == NODE_NONE)
        picked = pick_random_peers(node, states, node->settings.fanout, NODE_NONE, to, out);
    for (uint32_t i = 0; i < picked; i++)
        send_gossip(node, to[i], out);
}

/* Gossips with `fanout` random peers once per interval. Each recipient spreads the rumors in turn,
 * so a rumor reaches n nodes in O(log n) rounds without a coordinator. */
void gossip_run_round(struct gossip *node, struct out *out)
{
    if (node->now < node->next_round)
        return;
    node->next_round = gossip_next_tick(node->next_round, node->settings.interval_ns, node->now);
    if (gossip_round_needed(node))
        gossip_with_peers(node, NODE_NONE, out);
}

/* Accepts the rumors that a peer pushed, and replies with this node's hot rumors if the peer
 * pulled. If the peer wants feedback, the reply also lists the rumors that this node already
 * had. */
void gossip_handle_push_pull(struct gossip *node, const Gossip__Call *call, node_id from,
                             struct out *out)
{
    struct packet packet;
    Gossip__News *rumors[RUMORS_PER_PACKET], *known[RUMORS_PER_PACKET];
    Gossip__Answer answer = GOSSIP__ANSWER__INIT;
    packet_init(node, &packet, from, out);
    answer.news = rumors;
    answer.known = known;
    /* Fill the reply first, so that it does not echo the rumors that have just arrived. */
    if (call->asks)
        answer.n_news = packet_add_hot_rumors(node, &packet, rumors, RUMORS_PER_PACKET, out);
    for (size_t i = 0; i < call->n_news; i++) {
        if (rumor_receive(node, call->news[i], from, out) || !call->feedback ||
            answer.n_known == RUMORS_PER_PACKET)
            continue;
        call->news[i]->text.len = 0;
        if (packet_reserve(&packet, &call->news[i]->base))
            known[answer.n_known++] = call->news[i];
    }
    if (answer.n_news + answer.n_known == 0 && !(call->asks && node->update_queue.n > 0))
        return;
    packet_piggyback_updates(node, &packet, out);
    packet.message.kind_case = GOSSIP__MESSAGE__KIND_ANSWER;
    packet.message.answer = &answer;
    packet_send(node, &packet, out);
}

/* Accepts the rumors that this node pulled, and the feedback on the rumors that it pushed. */
void gossip_handle_answer(struct gossip *node, const Gossip__Answer *answer, node_id from,
                          struct out *out)
{
    for (size_t i = 0; i < answer->n_news; i++)
        (void)rumor_receive(node, answer->news[i], from, out);
    for (size_t i = 0; i < answer->n_known; i++)
        rumor_handle_feedback(node, answer->known[i]);
}
