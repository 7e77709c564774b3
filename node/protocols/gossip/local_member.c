/* The node's own membership entry, and the user's commands. Only a member itself may increase its
 * incarnation number, which is what lets it override any report about itself. */
#include "base/check.h"
#include "protocols/gossip/state.h"

#include <string.h>

enum { LOG_GENERATION = 0, RECORD_GENERATION = 1, BAN_S = 60, BAN_S_MAX = 24 * 3600 };

static struct member *local_member(const struct gossip *node)
{
    return member_find(node, node->self);
}

/* Returns true if this node has left the group or has been banned by `forget`. */
bool local_is_inactive(const struct gossip *node)
{
    return node->settings.membership && !member_is_active(local_member(node));
}

/* Writes this node's generation number, which grows with each restart, to the log. Outgoing
 * messages wait for the log, so peers never see a generation that a crash could erase. */
static void persist_generation(const struct gossip *node, struct out *out)
{
    if (node->settings.no_generation)
        return;
    Gossip__Life record = GOSSIP__LIFE__INIT;
    record.generation = node->generation;
    lsn at = out_append(out, LOG_GENERATION, RECORD_GENERATION, out_pack(out, &record.base));
    out_truncate_before(out, LOG_GENERATION, at);
}

/* Updates this node's own entry with its current generation and incarnation, and queues the entry
 * for gossip. */
static void announce_status(struct gossip *node, enum member_state state, Gossip__Said *event,
                            struct out *out)
{
    struct member *member = local_member(node);
    node->n_active -= member_is_active(member);
    member->generation = node->generation;
    member->incarnation = node->incarnation;
    event->generation = node->generation;
    event->incarnation = node->incarnation;
    event->rank = (Gossip__Rank)(state - 1);
    event->name.data = (uint8_t *)member->name;
    event->name.len = strnlen(member->name, NAME_SIZE);
    out_trace_held(out, &event->base); /* Emit the event only once the log is durable. */
    if (member->state != state)
        fsm_move(&member->state, (uint8_t)state, &gossip_member_machine, node->self, out);
    node->n_active += member_is_active(member);
    member_queue_broadcast(node, member);
}

/* Announces a status change that this node initiated, such as starting, leaving or rejoining. */
static void announce_with_cause(struct gossip *node, enum member_state state, Gossip__Cause cause,
                                struct out *out)
{
    Gossip__Said event = GOSSIP__SAID__INIT;
    event.cause = cause;
    announce_status(node, state, &event, out);
}

static void increment_incarnation(struct gossip *node)
{
    node->incarnation += !node->settings.no_incarnation;
}

/* Starts a new generation. It overrides every update about the previous run of the process, so the
 * incarnation number does not need to be stored on disk. */
void local_start_generation(struct gossip *node, struct out *out)
{
    node->generation = node->settings.no_generation ? 1 : node->generation + 1;
    node->incarnation = 1;
    persist_generation(node, out);
}

void local_announce_start(struct gossip *node, struct out *out)
{
    announce_with_cause(node, MEMBER_ALIVE, GOSSIP__CAUSE__STARTED, out);
}

/* Refutes an update that would override this node's own status, such as a suspicion or a report of
 * its death. The node announces a higher incarnation number, which takes precedence wherever it
 * arrives (SWIM, section 4.2). A ban cannot be refuted until it expires. */
void local_refute_update(struct gossip *node, const Gossip__Statement *update, node_id from,
                         struct out *out)
{
    struct member *member = local_member(node);
    if (!member || member_compare_update(update, member) <= 0)
        return;
    if (update->rank == GOSSIP__RANK__FORGOTTEN && node->now < update->until_ns) {
        node->incarnation = update->incarnation;
        probe_cancel_all(node);
        member_apply_update(node, member, update, GOSSIP__REASON__HEARSAY, from, out);
        return;
    }
    if (node->settings.no_incarnation)
        return;
    Gossip__Said event = GOSSIP__SAID__INIT;
    event.cause =
        update->rank == GOSSIP__RANK__ALIVE ? GOSSIP__CAUSE__OUTBID : GOSSIP__CAUSE__REFUTED;
    event.against = (Gossip__Statement *)(uintptr_t)update;
    event.told_by = from;
    if (update->generation > node->generation) {
        node->generation = update->generation;
        persist_generation(node, out);
    }
    node->incarnation = update->incarnation + 1;
    announce_status(node, member->state == MEMBER_LEFT ? MEMBER_LEFT : MEMBER_ALIVE, &event, out);
    node->peer_to_correct = from;
    if (update->rank == GOSSIP__RANK__SUSPECTED)
        local_health_adjust(node, 1, out);
}

/* Announces a voluntary departure, so that peers do not treat it as a failure. Like the other
 * commands, it returns an error message or NULL. */
static const char *command_leave(struct gossip *node, struct out *out)
{
    if (local_is_inactive(node))
        return "it is no member now";
    probe_cancel_all(node);
    announce_with_cause(node, MEMBER_LEFT, GOSSIP__CAUSE__GONE, out);
    return NULL;
}

/* Rejoins with a higher incarnation number, which overrides the departure or the ban. */
static void rejoin_group(struct gossip *node, struct out *out)
{
    increment_incarnation(node);
    node->joined = false; /* Catch up on missed updates through anti-entropy. */
    node->next_exchange = node->now;
    announce_with_cause(node, MEMBER_ALIVE, GOSSIP__CAUSE__BACK, out);
}

static const char *command_join(struct gossip *node, struct out *out)
{
    if (local_member(node)->state != MEMBER_LEFT)
        return "only who has left can join again";
    rejoin_group(node, out);
    return NULL;
}

static const char *command_set_name(struct gossip *node, const struct bytes *words,
                                    uint32_t n_words, struct out *out)
{
    struct member *member = local_member(node);
    if (n_words != 1 || words[0].len == 0 || words[0].len > NAME_SIZE ||
        memchr(words[0].base, '\0', words[0].len))
        return "expected a name of one word and at most 8 bytes, such as: name web";
    if (local_is_inactive(node))
        return "it is no member now";
    increment_incarnation(node);
    memset(member->name, 0, NAME_SIZE);
    memcpy(member->name, words[0].base, words[0].len);
    announce_with_cause(node, MEMBER_ALIVE, GOSSIP__CAUSE__NAMED, out);
    return NULL;
}

/* Parses a number such as "6", "n6" or "60s". Returns 0 if it is malformed or above `limit`. */
static uint32_t parse_node_id_or_seconds(struct bytes word, uint32_t limit)
{
    uint64_t value = 0;
    size_t i = word.len > 0 && word.base[0] == 'n', end = word.len;
    end -= end > i && word.base[end - 1] == 's';
    for (; i < end; i++) {
        if (word.base[i] < '0' || word.base[i] > '9')
            return 0;
        value = value * 10 + (uint64_t)(word.base[i] - '0');
        if (value > limit)
            return 0;
    }
    return (uint32_t)value;
}

/* Bans a member for a while. The ban spreads like any other update. Simply deleting the entry would
 * not work, because gossip from other nodes would restore it. */
static const char *command_forget(struct gossip *node, const struct bytes *words, uint32_t n_words,
                                  struct out *out)
{
    node_id id = n_words > 0 ? parse_node_id_or_seconds(words[0], GOSSIP_NODES_MAX - 1) : NODE_NONE;
    uint32_t seconds = n_words > 1 ? parse_node_id_or_seconds(words[1], BAN_S_MAX) : BAN_S;
    struct member *member = member_find(node, id);
    if (id == NODE_NONE || seconds == 0)
        return "expected a node and a number of seconds, such as: forget n6 60s";
    if (!member || id == node->self || member->state == MEMBER_UNKNOWN || member->removed)
        return "it knows no such member beside itself";
    Gossip__Statement ban = member_to_update(node, member);
    ban.rank = GOSSIP__RANK__FORGOTTEN;
    ban.n_accusers = 0;
    ban.until_ns = node->now + seconds * NSEC_PER_S;
    if (member_compare_update(&ban, member) <= 0)
        return "it is forgotten already";
    member_apply_update(node, member, &ban, GOSSIP__REASON__ORDERED, NODE_NONE, out);
    return NULL;
}

static const char *command_start_rumor(struct gossip *node, const struct bytes *words,
                                       uint32_t n_words, struct out *out)
{
    uint8_t text[TEXT_SIZE];
    size_t len = 0;
    for (uint32_t i = 0; i < n_words; i++) {
        if (words[i].len + (i > 0) > TEXT_SIZE - len)
            return "an update can have at most 64 bytes";
        if (i > 0)
            text[len++] = ' ';
        if (words[i].len > 0)
            memcpy(text + len, words[i].base, words[i].len);
        len += words[i].len;
    }
    rumor_originate(node, bytes_of(text, len), out);
    return NULL;
}

/* Runs one round now. The user may choose the peer that chance would otherwise choose. */
static const char *command_round(struct gossip *node, const struct bytes *words, uint32_t n_words,
                                 struct out *out)
{
    node_id peer = n_words ? parse_node_id_or_seconds(words[0], GOSSIP_NODES_MAX - 1) : NODE_NONE;
    bool is_peer = false;
    for (uint32_t i = 0; i < node->n_initial_members; i++)
        is_peer |= node->initial_members[i] == peer && peer != node->self;
    if (n_words > 1 || (n_words == 1 && !is_peer))
        return "round takes nothing or another node, such as: round n2";
    if (local_is_inactive(node) || !gossip_round_needed(node))
        return "it has nothing to spread";
    gossip_with_peers(node, peer, out);
    return NULL;
}

static const char *command_exchange(struct gossip *node, uint32_t n_words, struct out *out)
{
    if (n_words > 0)
        return "exchange takes no arguments";
    if (local_is_inactive(node) || anti_entropy_start(node, out) == NODE_NONE)
        return "it has no peer";
    return NULL;
}

/* Runs `tell TEXT`, `round [NODE]`, `exchange`, `leave`, `join`, `name NAME` or
 * `forget NODE [SECONDS]`, and emits an event if the command is rejected. */
void handle_user_command(struct gossip *node, const struct input *in, struct out *out)
{
    struct bytes verb = in->order.verb;
    const char *why = NULL;
    if (bytes_equal(verb, bytes_str("tell")))
        why = command_start_rumor(node, in->order.words, in->order.n, out);
    else if (bytes_equal(verb, bytes_str("round")))
        why = command_round(node, in->order.words, in->order.n, out);
    else if (bytes_equal(verb, bytes_str("exchange")))
        why = command_exchange(node, in->order.n, out);
    else if (!node->settings.membership)
        why = "with membership=false nobody joins or leaves";
    else if (bytes_equal(verb, bytes_str("leave")))
        why = in->order.n > 0 ? "leave takes no arguments" : command_leave(node, out);
    else if (bytes_equal(verb, bytes_str("join")))
        why = in->order.n > 0 ? "join takes no arguments" : command_join(node, out);
    else if (bytes_equal(verb, bytes_str("name")))
        why = command_set_name(node, in->order.words, in->order.n, out);
    else if (bytes_equal(verb, bytes_str("forget")))
        why = command_forget(node, in->order.words, in->order.n, out);
    if (!why)
        return;
    Gossip__OrderRefused event = GOSSIP__ORDER_REFUSED__INIT;
    event.why = (char *)(uintptr_t)why;
    event.number = in->order.number;
    out_trace(out, &event.base);
}

nsec local_ban_end_time(const struct gossip *node)
{
    const struct member *member = local_member(node);
    return member && member->state == MEMBER_FORGOTTEN ? member->banned_until : NSEC_NEVER;
}

void local_rejoin_after_ban(struct gossip *node, struct out *out)
{
    if (node->now >= local_ban_end_time(node))
        rejoin_group(node, out);
}
