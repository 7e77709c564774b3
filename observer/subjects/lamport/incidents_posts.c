/* Follows each broadcast post until it has been delivered, and finds what holds it back. */
#include "subjects/lamport/incidents_posts.h"

#include "base/wire.h"

#include <string.h>

enum { POST_TEXT_MAX = 32, HOLD_BACK_QUEUE_SIZE = 32 };

/* Returns `n_posts` if the post is not remembered. */
static size_t post_index(const struct chat_story *chat, uint32_t sender, uint32_t number)
{
    size_t i = 0;
    while (i < chat->n_posts &&
           (chat->posts[i].sender != sender || chat->posts[i].number != number))
        i++;
    return i;
}

/* --- Obstacles --- */

static struct obstacle missing_message(const struct tracker *t, const struct chat_story *chat,
                                       const struct tracked_post *post, const struct multicast *m,
                                       uint32_t node)
{
    if (!set_has(m->to, node))
        return (struct obstacle){.kind = OBSTACLE_JOINED_LATE, .node = node};
    if (set_has(m->discarded, node))
        return (struct obstacle){OBSTACLE_DISCARDED, node, post, m};
    const bool never_left = !m->send && !set_has(chat_participants(t, chat), m->stamped.node);
    return (struct obstacle){m->drops[node] || never_left ? OBSTACLE_LOST : OBSTACLE_IN_TRANSIT,
                             node, post, m};
}

/* Returns whether `node` must deliver `earlier` before `post`. */
static bool must_precede(const struct chat_story *chat, uint32_t node,
                         const struct tracked_post *earlier, const struct tracked_post *post)
{
    const Lamport__Delivery order = chat->members[node].order;
    if (earlier->sender == post->sender)
        return order >= LAMPORT__DELIVERY__FIFO && earlier->number < post->number;
    return (order >= LAMPORT__DELIVERY__CAUSAL &&
            earlier->number <= post->dependencies[earlier->sender]) ||
           (order >= LAMPORT__DELIVERY__TOTAL && earlier->position &&
            earlier->position < post->position);
}

static struct obstacle worse(struct obstacle first, struct obstacle second)
{
    const bool outranks = obstacle_is_permanent(second) && !obstacle_is_permanent(first);
    return !first.kind || outranks ? second : first;
}

/* Returns the message that `node` lacks among those of the post itself. */
static struct obstacle own_obstacle(const struct tracker *t, const struct chat_story *chat,
                                    const struct tracked_post *post, uint32_t node)
{
    struct obstacle found = {0};
    if (!set_has(post->body.received, node))
        found = missing_message(t, chat, post, &post->body, node);
    if (chat->members[node].order == LAMPORT__DELIVERY__TOTAL && node != chat->first &&
        post->sequence.stamped.ordinal && !set_has(post->sequence.received, node))
        found = worse(found, missing_message(t, chat, post, &post->sequence, node));
    return found;
}

/* Each order is transitive, so the search need not look past the posts that precede `post`. */
static struct obstacle local_obstacle(const struct tracker *t, const struct chat_story *chat,
                                      const struct tracked_post *post, uint32_t node)
{
    struct obstacle found = {0};
    for (const struct tracked_post *p = chat->posts;
         p < chat->posts + chat->n_posts && !obstacle_is_permanent(found); p++)
        if (!set_has(p->delivered, node) && (p == post || must_precede(chat, node, p, post)))
            found = worse(found, own_obstacle(t, chat, p, node));
    return found;
}

struct obstacle chat_find_obstacle(const struct tracker *t, const struct chat_story *chat,
                                   const struct tracked_post *post, uint32_t node)
{
    if (set_has(post->delivered, node))
        return (struct obstacle){0};
    const struct obstacle found = local_obstacle(t, chat, post, node);
    if (chat->members[node].order != LAMPORT__DELIVERY__TOTAL || post->sequence.stamped.ordinal)
        return found;
    if (!set_has(chat_participants(t, chat), chat->first))
        return (struct obstacle){.kind = OBSTACLE_NO_SEQUENCER, .node = chat->first};
    return worse(found, local_obstacle(t, chat, post, chat->first));
}

/* --- The commands' incidents --- */

static node_set pending_recipients(const struct tracker *t, const struct chat_story *chat,
                                   const struct tracked_post *post)
{
    return (post->body.to | node_bit(post->sender)) & chat_participants(t, chat) & ~post->delivered;
}

/* A command to several processes has one post for each of them. */
static void update_incident(struct tracker *t, const struct chat_story *chat, struct incident *x,
                            const char *text)
{
    node_set pending = 0;
    node_set stuck = 0;
    node_set delivered = t->members;
    for (const struct tracked_post *p = chat->posts; p < chat->posts + chat->n_posts; p++) {
        if (p->incident != x->id)
            continue;
        delivered &= p->delivered;
        pending |= pending_recipients(t, chat, p);
        FOR_NODES (node, pending_recipients(t, chat, p))
            if (obstacle_is_permanent(chat_find_obstacle(t, chat, p, node)))
                stuck |= node_bit(node);
    }
    const struct phrase what =
        set_size(x->nodes) > 1 ? phrase_of("all of the posts") : phrase_of("the post \"%s\"", text);
    if (stuck)
        incident_result(x, STATE(FAILED), "%s cannot deliver %s", NAMES(t, stuck), what.text);
    else if (pending)
        incident_result(x, STATE(UNFOLDING), "%s %s not delivered %s yet", NAMES(t, pending),
                        agree(pending, "has", "have"), what.text);
    else if (delivered)
        incident_result(x, STATE(DONE), "%s delivered %s", NAMES(t, delivered), what.text);
    else
        incident_result(x, STATE(FAILED), "No process delivered %s", what.text);
}

/* Updates the incident of `only`, or of every unfinished post if it is NULL. */
static void update_posts(struct tracker *t, struct chat_story *chat,
                         const struct tracked_post *only)
{
    for (struct tracked_post *p = chat->posts; p < chat->posts + chat->n_posts; p++) {
        if (p->finished || (only && p != only))
            continue;
        struct incident *x = incident_get(t, p->incident);
        if (x)
            update_incident(t, chat, x, p->text.text);
        p->finished = !pending_recipients(t, chat, p);
        if (p->finished && p->delivered)
            evidence_record(t, OP(WRITE), p->sender, p->body.stamped.ns, true);
    }
}

/* --- Events --- */

/* The oldest unfinished posts explain the later ones, so they are kept the longest. */
static struct tracked_post *make_room(struct tracker *t, struct chat_story *chat)
{
    if (chat->n_posts == TRACKED_POSTS_MAX) {
        size_t i = 0;
        while (i + 1 < chat->n_posts && !chat->posts[i].finished)
            i++;
        struct incident *x = incident_get(t, chat->posts[i].incident);
        if (x && x->outlook.state == STATE(UNFOLDING))
            incident_result(x, STATE(ENDED), "Too many posts were waiting to follow this one");
        memmove(chat->posts + i, chat->posts + i + 1, (--chat->n_posts - i) * sizeof *chat->posts);
    }
    return &chat->posts[chat->n_posts++];
}

static struct tracked_post *add_post(struct tracker *t, struct chat_story *chat,
                                     const Lamport__Happened *m)
{
    struct tracked_post *post = make_room(t, chat);
    struct incident *x = tracker_input_is(t, BODY(ORDER)) ? current_request_incident(t) : NULL;
    x = x && strcmp(x->order.text, "broadcast") == 0 ? x : NULL;
    *post =
        (struct tracked_post){.sender = t->now.node,
                              .number = m->post->number,
                              .incident = incident_id(x),
                              .body = {.stamped = t->now,
                                       .to = set_of(m->to, m->n_to),
                                       .received = node_bit(t->now.node)},
                              .text = phrase_untrusted(bytes_str(m->post->text), POST_TEXT_MAX)};
    for (size_t i = 0; i < m->post->n_dependencies && chat->first + i < NODE_SET_SIZE; i++)
        post->dependencies[chat->first + i] = m->post->dependencies[i];
    if (x && !x->has_result)
        incident_conclude_with_event(t, x, "posted", STATE(UNFOLDING));
    if (x)
        x->outlives_node = x->survives_crashes = true;
    return post;
}

/* Steps name no post, so they are left out if the command has several. */
static struct incident *incident_for_steps(const struct tracker *t, const struct tracked_post *post)
{
    struct incident *x = incident_get(t, post->incident);
    return x && set_size(x->nodes) == 1 ? x : NULL;
}

static void note_delivery(struct tracker *t, struct tracked_post *post)
{
    struct incident *x = incident_for_steps(t, post);
    post->delivered |= node_bit(t->now.node);
    if (!x)
        return;
    step_say(step_add_event(x, "delivered", t->now), "%s delivered the post.",
             NAMES(t, post->delivered));
    /* Once a wait is over, it is no longer the command's result. */
    struct incident_step *early = step_find_for_update(x, "early");
    if (early)
        early->minor = !(early->nodes & ~post->delivered);
}

static bool is_queued(const struct tracked_post *post, uint32_t node)
{
    return set_has((post->body.received | post->sequence.received) & ~post->delivered, node);
}

/* A full queue still has a place for each sender's next post. */
static bool has_room_for(const struct chat_story *chat, const struct tracked_post *post,
                         uint32_t node)
{
    size_t n_queued = 0;
    bool is_next = true;
    for (const struct tracked_post *p = chat->posts; p < chat->posts + chat->n_posts; p++) {
        n_queued += is_queued(p, node);
        if (p < post && p->sender == post->sender && !set_has(p->delivered, node))
            is_next = false;
    }
    return is_next || is_queued(post, node) || n_queued < HOLD_BACK_QUEUE_SIZE;
}

static void note_receipt(struct tracker *t, const struct chat_story *chat,
                         struct tracked_post *post, struct multicast *message)
{
    const uint32_t node = t->now.node;
    struct incident *x = message == &post->body ? incident_for_steps(t, post) : NULL;
    if (!has_room_for(chat, post, node)) {
        message->discarded |= node_bit(node);
        return;
    }
    message->received |= node_bit(node);
    if (!x || !chat_find_obstacle(t, chat, post, node).kind)
        return;
    struct incident_step *s = step_add_event(x, "early", t->now);
    s->minor = false;
    step_say(s, "%s received the post, but still needed another message before delivering it.",
             NAMES(t, s->nodes));
}

void chat_on_timestamp(struct tracker *t, struct chat_story *chat, const Lamport__Happened *m)
{
    const uint32_t node = t->now.node;
    const uint32_t sender = m->post ? m->post->sender : m->sequence->sender;
    const size_t i = post_index(chat, sender, m->post ? m->post->number : m->sequence->number);
    struct tracked_post *post = i < chat->n_posts ? &chat->posts[i] : NULL;
    const bool receives = m->what == LAMPORT__WHAT__RECEIVE;
    /* A process without peers sends nothing, so its post first appears when it is delivered. */
    if (m->post && sender == node && (m->what == LAMPORT__WHAT__SEND || (!post && !m->from)))
        post = add_post(t, chat, m);
    if (!post)
        return;
    if (m->what == LAMPORT__WHAT__DELIVER) {
        note_delivery(t, post);
    } else if (receives) {
        if (!set_has(chat->restarted, node))
            note_receipt(t, chat, post, m->post ? &post->body : &post->sequence);
    } else if (m->sequence) {
        post->position = m->sequence->position;
        post->sequence = (struct multicast){.stamped = t->now, .to = set_of(m->to, m->n_to)};
    }
    update_posts(t, chat, (post->body.discarded | post->sequence.discarded) ? NULL : post);
}

static void note_send(struct tracker *t, struct chat_story *chat, const struct entry *e)
{
    const Lamport__Message *m = tracker_unpack_message(t, &lamport__message__descriptor, e);
    size_t i = chat->n_posts;
    if (m && m->kind_case == LAMPORT__MESSAGE__KIND_POST)
        i = post_index(chat, m->post->sender, m->post->number);
    else if (m && m->kind_case == LAMPORT__MESSAGE__KIND_SEQUENCE)
        i = post_index(chat, m->sequence->sender, m->sequence->number);
    if (i == chat->n_posts)
        return;
    struct tracked_post *post = &chat->posts[i];
    (m->kind_case == LAMPORT__MESSAGE__KIND_POST ? &post->body : &post->sequence)->send =
        e->ordinal;
}

static void note_drop(struct tracker *t, struct chat_story *chat, struct tracked_post *post,
                      const struct entry *e)
{
    const bool is_body = e->cause == post->body.send;
    struct multicast *m = is_body ? &post->body : &post->sequence;
    const uint32_t to = (uint32_t)wire_number(e->head.payload, DROP_TO);
    struct incident *x = incident_for_steps(t, post);
    if (!node_bit(to) || set_has(m->received, to))
        return;
    m->drops[to] = e->ordinal;
    if (x) {
        struct incident_step *s = step_add_event(x, is_body ? "lost" : "lost position", t->now);
        s->about |= node_bit(to);
        step_say(s, "The post%s was dropped on its way to %s.", is_body ? "" : "'s sequence number",
                 NAMES(t, s->about));
    }
    if (!set_has(chat_participants(t, chat), to))
        return;
    struct incident *fault = causes_newest(
        t, causes_of_drop(t, m->stamped.node, to, is_body ? "Post" : "Sequence", e->ordinal));
    if (fault)
        fault->caused_failure = fault->was_decisive = fault->changed = true;
    evidence_record(t, OP(WRITE), post->sender, post->body.stamped.ns, false);
    update_posts(t, chat, NULL);
}

static void note_start(struct tracker *t, struct chat_story *chat, const struct entry *e)
{
    struct chat_member *member = &chat->members[e->node];
    if (e->boot > 1) {
        chat->restarted |= node_bit(e->node);
        return;
    }
    /* A process reads this setting only when it starts. */
    member->order = (Lamport__Delivery)tracker_setting(t, e->node, "delivery");
    chat->in_use |= member->order != LAMPORT__DELIVERY__ARRIVAL;
    if (!chat->first)
        chat->first = set_next(t->nodes[e->node].members, 0);
}

void chat_on_event(struct tracker *t, struct chat_story *chat, const struct entry *e)
{
    if (e->head.body == BODY(START))
        note_start(t, chat, e);
    if (e->head.body == BODY(SEND) && (e->head.kind == LAMPORT__MESSAGE__KIND_POST ||
                                       e->head.kind == LAMPORT__MESSAGE__KIND_SEQUENCE))
        note_send(t, chat, e);
    for (size_t i = 0; e->head.body == BODY(DROP) && e->cause && i < chat->n_posts; i++)
        if (e->cause == chat->posts[i].body.send || e->cause == chat->posts[i].sequence.send)
            note_drop(t, chat, &chat->posts[i], e);
}

/* The sender's fault filter holds messages, and on real processes it also delays them. Those that
 * are still there die with the sender. */
static void lose_filtered_copies(const struct tracker *t, struct multicast *m)
{
    const bool is_real = !timeline_info(t->timeline)->simulated;
    FOR_NODES (to, m->to & ~m->received)
        if (!m->drops[to] &&
            (t->links[m->stamped.node][to].holds || (is_real && !set_has(t->paused, to))))
            m->drops[to] = t->now.ordinal;
}

static void note_departure(const struct tracker *t, struct chat_story *chat, uint32_t node,
                           const struct incident *x)
{
    chat->members[node].left_by = x->id;
    for (struct tracked_post *p = chat->posts; p < chat->posts + chat->n_posts; p++) {
        if (p->sender == node)
            lose_filtered_copies(t, &p->body);
        if (chat->first == node)
            lose_filtered_copies(t, &p->sequence);
    }
}

void chat_on_incident_opened(struct tracker *t, struct chat_story *chat, const struct incident *x)
{
    chat->in_use |= strcmp(x->order.text, "broadcast") == 0;
    if (x->kind == KIND(REQUEST))
        return;
    FOR_NODES (node, x->nodes & (t->down | ~t->all)) {
        if (!chat->members[node].left_by)
            note_departure(t, chat, node, x);
    }
    update_posts(t, chat, NULL);
}
