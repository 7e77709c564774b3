/* Explains to the user how the distributed lock is requested and granted, and how a fault blocks
 * it or a book order. */
#include "subjects/lamport/lamport.h"

#include "base/wire.h"
#include "incidents/narrator.h"
#include "lamport.pb-c.h"

#include <string.h>

struct process {
    /* `request` is the incident ID of this process's lock request. `blocked` is the incident ID of
     * the fault that blocks the request, or 0. */
    uint32_t request, blocked;
    struct event_ref asked;
    uint64_t timestamp;
};

enum { SENT_MAX = 32 };
enum { VIEW_BODY = 1 }; /* A field number in orrery.View. */

struct sent_message {
    uint64_t ordinal;
    uint32_t from;
    uint32_t incident; /* The command that caused the message, or 0. */
};

struct story {
    struct process processes[NODE_SET_SIZE];
    node_set waiting, holding;
    bool until_released; /* The lock was last acquired without a time limit. */
    /* The latest book order that each process was told to place. */
    struct {
        uint32_t incident, round;
        uint64_t placed_ns;
    } orders[NODE_SET_SIZE];
    struct sent_message sent[SENT_MAX]; /* A ring buffer of the latest messages. */
    uint32_t n_sent;
    uint64_t counters[NODE_SET_SIZE]; /* The timestamp of each process's latest event. */
    uint32_t store;                   /* The process that placed the latest order. */
    bool uses_lock;
};

static void on_lock_requested(struct tracker *t, const void *trace)
{
    const Lamport__Asked *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct incident *x = current_request_incident(t);
    x = x && x->verb ? x : request_open_incident(t, "Lock request");
    story->processes[node] =
        (struct process){.request = incident_id(x), .asked = t->now, .timestamp = m->number};
    story->waiting |= node_bit(node);
    story->uses_lock = true;
    if (!x)
        return;
    x->label = "Lock request";
    struct incident_step *s = step_add_event(x, "asked", t->now);
    if (s->count <= 3)
        step_append(s, "n%u requested the lock with timestamp %" PRIu64 ".", node, m->number);
    band_set(x, node, BAND(WAITING), t->now.ns, 0, "waiting for the lock");
    incident_result(x, STATE(UNFOLDING), "%s %s waiting for the lock", NAMES(t, s->nodes),
                    agree(s->nodes, "is", "are"));
}

static void describe_blocked_lock_request(struct tracker *t, const void *trace)
{
    const Lamport__Queue *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct process *p = &story->processes[node];
    if (!set_has(story->waiting, node) || p->blocked)
        return;
    node_set silent = set_of(m->lacks, m->n_lacks) & ~tracker_reachable(t, node);
    struct incident *x = cause_of_no_reply(t, node, silent, t->now.ns);
    if (!x)
        return;
    p->blocked = x->id;
    struct incident_step *s = step_add_event(x, "blocked", t->now);
    s->about |= silent;
    step_say(s, "%s had requested the lock, but still needed a reply from %s.", NAMES(t, s->nodes),
             s->nodes & s->about ? "another process" : step_format_peers(t, s).text);
    band_set(x, node, BAND(WAITING), p->asked.ns, 0, "waiting for the lock");
    incident_result(x, STATE(DETECTED), "%s could not acquire the lock", NAMES(t, s->nodes));
}

/* Says why the current node came before the next process in the queue. */
static void append_priority(const struct tracker *t, struct incident_step *s, uint64_t timestamp)
{
    const struct story *story = t->state;
    uint32_t next = 0;
    FOR_NODES (node, story->waiting)
        if (!next || story->processes[node].timestamp < story->processes[next].timestamp)
            next = node;
    uint64_t other = story->processes[next].timestamp;
    if (next && timestamp < other)
        step_append(s,
                    "It came before n%u, because the lower timestamp wins (%" PRIu64
                    " against %" PRIu64 ").",
                    next, timestamp, other);
    else if (next > t->now.node && timestamp == other)
        step_append(s,
                    "The lower timestamp wins, but n%u also had %" PRIu64
                    ", so the lower node number broke the tie.",
                    next, other);
}

static void describe_lock_acquired(struct tracker *t, struct incident *x, const Lamport__Entered *m)
{
    static const char *const keys[] = {"entered first", "entered second", "entered third"};
    uint32_t node = t->now.node, place = step_add_event(x, "entries", t->now)->count;
    if (place > 3)
        return;
    struct incident_step *s = step_add_event(x, keys[place - 1], t->now);
    step_say(s, "n%u acquired the lock after waiting for %s.", node, DURATION(m->waited_ns));
    append_priority(t, s, m->number);
    ARROW(t, x, tracker_input(t), .step = keys[place - 1]);
    band_set(x, node, BAND(LEADING), t->now.ns, 0, "holds the lock");
    if (place == 1)
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : STATE(RECOVERED),
                        "n%u acquired the lock after %s", node,
                        DURATION(x->kind == KIND(REQUEST) ? incident_age(t, x) : m->waited_ns));
}

static void on_lock_acquired(struct tracker *t, const void *trace)
{
    struct story *story = t->state;
    uint32_t node = t->now.node;
    const struct process *p = &story->processes[node];
    struct incident *request = incident_get(t, p->request),
                    *repair = find_reconnecting_repair(t, node, t->members, p->asked.ns + 1);
    story->waiting &= ~node_bit(node);
    story->holding |= node_bit(node);
    story->until_released = !tracker_setting(t, node, "inside_ms");
    request_record(t, request, OP(LOCK), node, p->asked.ns, OUTCOME(SUCCEEDED));
    band_end_everywhere(t, node, BAND(WAITING));
    if (request)
        describe_lock_acquired(t, request, trace);
    if (repair)
        describe_lock_acquired(t, repair, trace);
}

static void on_lock_released(struct tracker *t, const void *trace)
{
    (void)trace;
    ((struct story *)t->state)->holding &= ~node_bit(t->now.node);
    band_end_everywhere(t, t->now.node, BAND(LEADING));
}

static void on_timestamp_rejected(struct tracker *t, const void *trace)
{
    const Lamport__TooFarAhead *m = trace;
    const struct outage *own = &t->nodes[t->now.node].clock,
                        *theirs = &t->nodes[m->from % NODE_SET_SIZE].clock;
    struct incident *x = incident_get(t, theirs->active ? theirs->fault
                                         : own->active  ? own->fault
                                                        : 0);
    if (!x || step_find(x, "ignored"))
        return;
    step_say(step_add_event(x, "ignored", t->now),
             "n%u ignored a hybrid timestamp from n%u that was %s ahead of its own clock.",
             t->now.node, m->from, DURATION(m->ahead_ns));
    ARROW(t, x, tracker_input(t), .step = "ignored");
}

static bool explains_orders(const struct tracker *t)
{
    const struct story *story = t->state;
    return t->in_lab_sandbox && story->store && !story->uses_lock;
}

/* Describes a local event or a single message that the user asked for. */
static void describe_timestamp(struct tracker *t, const void *trace)
{
    const Lamport__Happened *m = trace;
    struct incident *x = m->round ? NULL : current_request_incident(t);
    ((struct story *)t->state)->counters[t->now.node] = m->number;
    if (!x || set_size(x->nodes) > 1)
        return;
    if (m->what == LAMPORT__WHAT__RECEIVE) {
        step_say(step_add_event(x, "merged", t->now),
                 "n%u received it and advanced its counter from %" PRIu64 " to %" PRIu64
                 ", past the message's timestamp.",
                 t->now.node, m->own, m->number);
        incident_result(x, STATE(DONE), "n%u received the message \"%.40s\"", t->now.node, m->word);
        return;
    }
    if (x->by_user && strcmp(x->order.text, m->n_to ? "send" : "note") == 0)
        step_say(x->steps, "You told n%u to %s \"%.40s\".", t->now.node,
                 m->n_to ? "send the message" : "record the local event", m->word);
    step_say(step_add_event(x, "stamped", t->now),
             "n%u advanced its counter from %" PRIu64 " to %" PRIu64 " and sent %s.", t->now.node,
             m->own, m->number,
             m->n_to ? PHRASE("that timestamp to %s", NAMES(t, set_of(m->to, m->n_to)))
                     : "no message");
    if (m->n_to)
        incident_result(x, STATE(UNFOLDING), "The message \"%.40s\" has not arrived yet", m->word);
    else
        incident_result(x, STATE(DONE), "n%u recorded \"%.40s\" with timestamp %" PRIu64,
                        t->now.node, m->word, m->number);
}

/* The first state that a restarted process reports contains the counter that it has recovered. */
static void describe_recovered_counter(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    struct incident *x = incident_get(t, t->nodes[e->node].down.repair);
    if (!explains_orders(t) || !x || x->verb != VERB(RESTART) || step_find(x, "counter"))
        return;
    const Lamport__NodeView *m =
        tracker_unpack(t, &lamport__node_view__descriptor, wire_bytes(e->head.payload, VIEW_BODY));
    if (!m || !m->stamp || m->stamp->number <= story->counters[e->node])
        return;
    step_say(step_add_event(x, "counter", t->now),
             "n%u's counter jumped from %" PRIu64 " to %" PRIu64
             ", an upper bound that it had saved on disk, so no timestamp is reused.",
             e->node, story->counters[e->node], m->stamp->number);
    story->counters[e->node] = m->stamp->number;
}

static void watch_for_loss(struct story *story, const struct entry *send, const struct incident *x)
{
    story->sent[story->n_sent++ % SENT_MAX] =
        (struct sent_message){send->ordinal, send->node, incident_id(x)};
}

/* Reports the loss of a message that one of the user's commands caused. */
static void describe_loss(struct tracker *t, const struct entry *e)
{
    const struct story *story = t->state;
    for (const struct sent_message *m = story->sent; m < story->sent + SENT_MAX; m++) {
        struct incident *x = m->ordinal == e->cause ? incident_get(t, m->incident) : NULL;
        if (!x)
            continue;
        step_say(step_add_event(x, "lost", t->now),
                 "The message was dropped, and n%u does not resend it.", m->from);
        incident_result(x, STATE(FAILED), "The message from n%u was lost", m->from);
    }
}

static void on_order_completed(struct tracker *t, uint64_t placed_ns)
{
    evidence_record(t, OP(REQUEST), t->now.node, placed_ns, true);
    struct incident *x = find_reconnecting_repair(t, t->now.node, t->members, placed_ns + 1);
    if (!x)
        return;
    step_say(step_add_reaction(x, "order completed", t->now),
             "The latest order returned to n%u, %s after it was placed.", t->now.node,
             DURATION(tracker_since(t, placed_ns)));
    incident_result(x, STATE(RECOVERED), "The waiting order was completed");
}

/* Follows a book order, which its origin and its round identify. */
static void on_event(struct tracker *t, const struct entry *e)
{
    static const char *const stages[] = {"ordered", "paid", "shipped"};
    struct story *story = t->state;
    if (e->head.body == BODY(DROP))
        describe_loss(t, e);
    if (e->head.body == BODY(SEND) && e->head.kind == LAMPORT__MESSAGE__KIND_WORD &&
        explains_orders(t))
        watch_for_loss(story, e, current_request_incident(t));
    if ((e->head.body != BODY(SEND) && e->head.body != BODY(RECEIVE)) ||
        e->head.kind != LAMPORT__MESSAGE__KIND_ORDER)
        return;
    const Lamport__Message *m = tracker_unpack_message(t, &lamport__message__descriptor, e);
    if (!m || m->kind_case != LAMPORT__MESSAGE__KIND_ORDER || !m->stamp ||
        !node_bit(m->order->by) || m->order->step - 1 >= 3)
        return;
    if (e->head.body == BODY(RECEIVE)) {
        if (m->order->step == 3 && story->orders[m->order->by].round == m->order->round)
            on_order_completed(t, story->orders[m->order->by].placed_ns);
        return;
    }
    if (m->order->step == 1) {
        story->store = m->order->by;
        story->orders[m->order->by].placed_ns = t->now.ns;
        story->orders[m->order->by].incident = incident_id(current_request_incident(t));
        story->orders[m->order->by].round = m->order->round;
    }
    struct incident *x = incident_get(t, story->orders[m->order->by].incident);
    const char *stage = stages[m->order->step - 1];
    if (!x || story->orders[m->order->by].round != m->order->round || set_size(x->nodes) > 1)
        return;
    step_say(step_add_event(x, stage, t->now), "n%u sent \"%s\" to %s with timestamp %" PRIu64 ".",
             e->node, stage, NAMES(t, send_recipients(e)), m->stamp->number);
    ARROW(t, x, e->ordinal, .step = stage);
    watch_for_loss(story, e, x);
    x->outlives_node = true;
    incident_result(x, m->order->step == 3 ? STATE(DONE) : STATE(UNFOLDING),
                    "The item was %s with timestamp %" PRIu64,
                    m->order->step == 2 ? "paid for" : stage, m->stamp->number);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    x->own_steps |= explains_orders(t) && x->verb == VERB(RESTART);
    node_set holder = story->holding & x->nodes & ~tracker_running(t);
    if (holder && x->kind == KIND(FAULT))
        step_append(x->steps, "%s held the lock.", NAMES(t, holder));
    story->waiting &= ~t->down;
    story->holding &= ~t->down;
}

/* An order visits the next two processes and then returns to the store. */
static void describe_order_status(const struct tracker *t, const struct incident *x,
                                  struct outlook *o, uint32_t store)
{
    struct phrase obstacle = {""};
    for (uint32_t hop = 1, from = store; hop <= 3 && !*obstacle.text; hop++) {
        uint32_t next = set_next(t->members, from), to = hop == 3 ? store
                                                         : next   ? next
                                                                  : set_next(t->members, 0);
        if (!set_has(tracker_running(t), from))
            obstacle = phrase_of("n%u is %s", from, set_has(t->down, from) ? "down" : "paused");
        else if (t->links[from][to].cut.active)
            obstacle = phrase_of("n%u cannot reach n%u", from, to);
        from = to;
    }
    CLAIM(t, x, o, OP(REQUEST), *obstacle.text ? VERDICT(BLOCKED) : VERDICT(WORKS), node_bit(store),
          *obstacle.text ? obstacle.text : "each service can reach the next one",
          .noun = "new order", .verb = "be completed", .scope = "");
    if (x->verb == VERB(DISK))
        outlook_append(o, "A service writes to its disk only now and then, to save an upper bound "
                          "for its timestamps, so most orders do not wait.");
    else if (x->kind == KIND(REPAIR) && x->blocked_before)
        outlook_append(o, "Any order whose message was dropped stays lost.");
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    if (explains_orders(t)) {
        describe_order_status(t, x, o, story->store);
        return;
    }
    node_set running = tracker_running(t) & t->members, hindered = 0;
    bool faulty_disk = false;
    FOR_NODES (node, running) {
        hindered |= t->members & ~tracker_reachable(t, node) ? node_bit(node) : 0;
        faulty_disk |= t->nodes[node].disk.active;
    }
    uint32_t holder = set_next(story->holding, 0);
    if (hindered)
        CLAIM(t, x, o, OP(LOCK), VERDICT(BLOCKED), hindered,
              "a request needs a reply from every process", .noun = "new lock request",
              .verb = "be granted");
    else if (holder && story->until_released)
        CLAIM(t, x, o, OP(LOCK), VERDICT(WAITING), running,
              PHRASE("n%u releases the lock", holder));
    else
        CLAIM(t, x, o, OP(LOCK), VERDICT(WORKS), running, "all processes can reach each other",
              .verb = "be granted",
              .caveat = faulty_disk ? "a process writes to its disk only now and then"
                        : story->waiting
                            ? "a new request must queue behind one that is still waiting"
                            : NULL);
    if (!(story->waiting | story->holding))
        outlook_suggest(o, PHRASE("Let n%u request the lock", set_next(running, 0)),
                        PHRASE("do n%u request", set_next(running, 0)));
}

static const struct trace_handler traces[] = {
    {&lamport__happened__descriptor, describe_timestamp, explains_orders},
    {&lamport__asked__descriptor, on_lock_requested, NULL},
    {&lamport__queue__descriptor, describe_blocked_lock_request, NULL},
    {&lamport__entered__descriptor, on_lock_acquired, NULL},
    {&lamport__left__descriptor, on_lock_released, NULL},
    {&lamport__too_far_ahead__descriptor, on_timestamp_rejected, NULL},
    {0},
};

const struct narrator lamport_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings =
        (const char *const[]){"inside_ms", "work_ms", "ahead_ms_max", "adds", "talk_ms", NULL},
    .event = on_event,
    .view = describe_recovered_counter,
    .opened = on_incident_opened,
    .outlook = describe_status,
};
