/* Anti-entropy: two nodes compare their full state and repair the differences. Rumor mongering is
 * fast but can miss a node, so this slower process backs it up. New nodes also use it to join. */
#include "base/check.h"
#include "protocols/gossip/state.h"

#include <string.h>

enum { WINDOWS_MAX = DATAGRAM_MAX / 8, RUMORS_PER_PACKET = 32 };

/* One datagram of an exchange. It covers a range of node IDs. */
struct exchange_part {
    struct packet packet;
    Gossip__Exchange exchange;
    Gossip__Window *windows[WINDOWS_MAX];
    Gossip__News *rumors[RUMORS_PER_PACKET];
};

static void exchange_part_init(struct gossip *node, struct exchange_part *part, node_id to,
                               struct out *out)
{
    packet_init(node, &part->packet, to, out);
    gossip__exchange__init(&part->exchange);
    part->exchange.heard = part->windows;
    part->exchange.news = part->rumors;
    part->packet.message.kind_case = GOSSIP__MESSAGE__KIND_EXCHANGE;
    part->packet.message.exchange = &part->exchange;
}

static bool add_seen_window(const struct seen_window *window, struct exchange_part *part,
                            struct out *out)
{
    Gossip__Window *w = out_alloc(out, sizeof *w);
    CHECK(w);
    gossip__window__init(w);
    w->origin = window->origin;
    w->generation = window->generation;
    w->newest = window->newest;
    w->before = window->earlier_bits;
    if (part->exchange.n_heard == WINDOWS_MAX || !packet_reserve(&part->packet, &w->base))
        return false;
    part->exchange.heard[part->exchange.n_heard++] = w;
    return true;
}

/* Adds the membership entry of node `id`, and a summary of which of its rumors have been seen here.
 * Returns false if the packet is full. */
static bool add_node_state(struct gossip *node, node_id id, uint32_t *next_window,
                           struct exchange_part *part, struct out *out)
{
    const struct member *member = member_find(node, id);
    if (member && member->state != MEMBER_UNKNOWN && !member->removed &&
        !packet_add_update(node, &part->packet, member, out))
        return false;
    for (; *next_window < node->n_seen && node->seen[*next_window].origin <= id; ++*next_window)
        if (node->seen[*next_window].origin == id &&
            !add_seen_window(&node->seen[*next_window], part, out))
            return false;
    return true;
}

/* Sends what this node knows about the nodes from ID `first` upward, until the packet is full. The
 * request states the range that it covers, so the peer can tell what this node lacks. */
static void send_exchange_request(struct gossip *node, node_id peer, uint32_t first,
                                  struct out *out)
{
    struct exchange_part part;
    exchange_part_init(node, &part, peer, out);
    uint32_t last_id = node->n_seen > 0 ? node->seen[node->n_seen - 1].origin : 0, h = 0;
    last_id = last_id > node->member_index_size ? last_id : node->member_index_size;
    while (h < node->n_seen && node->seen[h].origin < first)
        h++;
    uint32_t id = first;
    while (id <= last_id && add_node_state(node, id, &h, &part, out))
        id++;
    part.exchange.first = first;
    part.exchange.last = id > last_id ? UINT32_MAX : id > first ? id - 1 : first;
    node->exchange.peer = peer;
    node->exchange.first = first;
    node->exchange.parts++;
    packet_send(node, &part.packet, out);
}

/* Returns whether this node is still new to the cluster, which is the case until its exchange
 * interval has grown to the configured value. One exchange is not enough to join, because the first
 * peer may have just started as well. */
static bool is_newcomer(const struct gossip *node)
{
    return !node->joined || node->exchange.interval < node->settings.exchange_ns;
}

/* Picks a random peer to exchange state with. A node that has just joined prefers seed nodes that
 * it has not heard from. Otherwise, groups that joined through different seeds might not learn of
 * each other. */
static node_id pick_exchange_peer(struct gossip *node, struct out *out)
{
    node_id peer = NODE_NONE;
    uint32_t active = 1 << MEMBER_ALIVE | 1 << MEMBER_SUSPECTED, unknown = 1 << MEMBER_UNKNOWN;
    if (pick_random_peers(node, is_newcomer(node) ? unknown : active, 1, NODE_NONE, &peer, out) ==
        0)
        (void)pick_random_peers(node, is_newcomer(node) ? active : unknown, 1, NODE_NONE, &peer,
                                out);
    return peer;
}

/* Schedules the next anti-entropy exchange. Until it has joined, a node retries about once per
 * probe interval, because the network may be down. After that, the interval doubles up to the
 * configured value. */
static void schedule_next_exchange(struct gossip *node, struct out *out)
{
    nsec every = node->settings.ping_ns, limit = node->settings.exchange_ns;
    if (node->joined) {
        every = node->exchange.interval < limit ? node->exchange.interval : limit;
        node->exchange.interval = every < limit / 2 ? 2 * every : limit;
    }
    node->next_exchange =
        every == NSEC_NEVER ? NSEC_NEVER : node->now + every / 2 + out_random(out, every);
}

enum { PROBES_SKIPPED_MAX = 2 };

/* Skips one failure detector probe, because the exchange with this peer takes its place. Unlike a
 * probe, an unanswered exchange does not make the peer a suspect. No probe is skipped before this
 * node has joined, or with synchronous rounds. */
static void skip_next_probe(struct gossip *node, node_id peer)
{
    struct member *member = member_find(node, peer);
    if (!member || !node->joined || node->settings.synchronous_rounds)
        return;
    /* Without a limit, frequent exchanges would postpone probing forever. */
    if (node->edition >= 2 && node->probes_skipped >= PROBES_SKIPPED_MAX)
        return;
    node->probes_skipped++;
    member_defer_probe(node, member);
    node->next_probe += (node->health + 1) * node->settings.ping_ns;
}

/* Starts an exchange with a random peer and returns that peer, or NODE_NONE if there is none. */
node_id anti_entropy_start(struct gossip *node, struct out *out)
{
    node_id peer = pick_exchange_peer(node, out);
    if (peer == NODE_NONE)
        return NODE_NONE;
    node->exchange.parts = 0;
    node->exchange.learned_at_start = node->learned;
    send_exchange_request(node, peer, 1, out);
    return peer;
}

void anti_entropy_tick(struct gossip *node, struct out *out)
{
    if (node->now < node->next_exchange)
        return;
    schedule_next_exchange(node, out);
    node_id peer = anti_entropy_start(node, out);
    if (peer != NODE_NONE)
        skip_next_probe(node, peer);
}

static bool peer_has_seen(const Gossip__Exchange *exchange, const struct rumor *rumor)
{
    for (size_t i = 0; i < exchange->n_heard; i++) {
        const Gossip__Window *h = exchange->heard[i];
        if (h->origin != rumor->origin || h->generation != rumor->generation ||
            rumor->number > h->newest)
            continue;
        uint32_t before = h->newest - rumor->number;
        return before == 0 || before > 64 || (h->before >> (before - 1) & 1) != 0;
    }
    return false;
}

/* Adds the rumors in the requested range that the peer has not seen, as far as they fit. */
static void add_missing_rumors(struct gossip *node, const Gossip__Exchange *request, uint32_t last,
                               struct exchange_part *part, struct out *out)
{
    for (uint32_t i = 0; i < node->n_rumors && part->exchange.n_news < RUMORS_PER_PACKET; i++) {
        const struct rumor *rumor = &node->rumors[i];
        if (rumor->origin < request->first || rumor->origin > last || peer_has_seen(request, rumor))
            continue;
        Gossip__News *news = rumor_copy_to_message(rumor, out);
        if (packet_reserve(&part->packet, &news->base))
            part->rumors[part->exchange.n_news++] = news;
    }
}

/* Finds the update about `id` in a list sorted by node ID. The search resumes at index *at. */
static const Gossip__Statement *find_update(const Gossip__Message *m, node_id id, size_t *at)
{
    while (*at < m->n_members && m->members[*at]->about < id)
        ++*at;
    return *at < m->n_members && m->members[*at]->about == id ? m->members[*at] : NULL;
}

/* Responds with the membership entries and rumors that the requester lacks. The response also says
 * which rumors this node has seen, so that the requester can send the missing ones. */
static void send_exchange_response(struct gossip *node, const Gossip__Message *m, node_id from,
                                   struct out *out)
{
    const Gossip__Exchange *request = m->exchange;
    struct exchange_part part;
    exchange_part_init(node, &part, from, out);
    uint32_t last_id = node->member_index_size, id = request->first, h = 0;
    last_id = request->last < last_id ? request->last : last_id;
    size_t at = 0;
    for (; id <= last_id; id++) {
        const struct member *member = member_find(node, id);
        const Gossip__Statement *update = find_update(m, id, &at);
        if (!member || member->state == MEMBER_UNKNOWN || member->removed || id == from ||
            (update && member_compare_update(update, member) >= 0))
            continue;
        if (!packet_add_update(node, &part.packet, member, out))
            break;
    }
    part.exchange.first = request->first;
    part.exchange.last = id > last_id ? request->last : id - 1;
    part.exchange.answer = true;
    for (; h < node->n_seen && node->seen[h].origin <= part.exchange.last; h++)
        if (node->seen[h].origin >= request->first && !add_seen_window(&node->seen[h], &part, out))
            break;
    add_missing_rumors(node, request, part.exchange.last, &part, out);
    packet_send(node, &part.packet, out);
}

/* Ends an exchange that has covered every node ID. A node has joined the cluster once its first
 * exchange is complete. */
static void finish_exchange(struct gossip *node, struct out *out)
{
    Gossip__Compared t = GOSSIP__COMPARED__INIT;
    t.with = node->exchange.peer;
    t.parts = node->exchange.parts;
    t.learnt = node->learned - node->exchange.learned_at_start;
    t.joined = !node->joined;
    out_trace(out, &t.base);
    node->exchange.peer = NODE_NONE;
    if (node->joined)
        return;
    node->joined = true;
    node->exchange.interval =
        node->settings.exchange_ns == NSEC_NEVER ? NSEC_NEVER : node->settings.ping_ns;
    schedule_next_exchange(node, out);
}

/* Sends the rumors that the peer lacks, according to the summary of seen rumors in its response. */
static void push_missing_rumors(struct gossip *node, const Gossip__Exchange *theirs, node_id to,
                                struct out *out)
{
    struct exchange_part part;
    exchange_part_init(node, &part, to, out);
    add_missing_rumors(node, theirs, theirs->last, &part, out);
    if (part.exchange.n_news == 0)
        return;
    Gossip__Answer a = GOSSIP__ANSWER__INIT;
    a.news = part.rumors;
    a.n_news = part.exchange.n_news;
    part.packet.message.kind_case = GOSSIP__MESSAGE__KIND_ANSWER;
    part.packet.message.answer = &a;
    packet_send(node, &part.packet, out);
}

/* Handles either side of an exchange. The requester repeats a range until it brings no new rumors,
 * because they may not all fit in one datagram. It then moves on to the next range. */
void anti_entropy_receive(struct gossip *node, const Gossip__Message *m, node_id from,
                          struct out *out)
{
    const Gossip__Exchange *exchange = m->exchange;
    bool more = false;
    for (size_t i = 0; i < exchange->n_news; i++)
        more |= rumor_receive(node, exchange->news[i], from, out);
    if (!exchange->answer) {
        send_exchange_response(node, m, from, out);
        return;
    }
    if (from != node->exchange.peer || exchange->first != node->exchange.first)
        return; /* Ignore a response to an earlier request. */
    push_missing_rumors(node, exchange, from, out);
    if (more)
        send_exchange_request(node, from, exchange->first, out);
    else if (exchange->last == UINT32_MAX)
        finish_exchange(node, out);
    else
        send_exchange_request(node, from, exchange->last + 1, out);
}
