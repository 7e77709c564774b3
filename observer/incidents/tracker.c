/* Reads the timeline once, and passes each event to the code that describes it. */
#include "incidents/internal.h"

#include "base/must.h"
#include "incidents/checking.h"
#include "incidents/detection.h"
#include "registry/subject.h"

#include <stdlib.h>
#include <string.h>

enum { ARENA_SIZE = 4 << 20 };
enum {
    EDITION_WITH_ACTORS = 3
}; /* Since this edition, scripts mark their commands as automatic. */
/* The values of tracked_node.handlers. TRACE_NARRATED + i selects the narrator's handler i. */
enum { TRACE_IGNORED, TRACE_INVOKE, TRACE_COMPLETE, TRACE_REFUSED, TRACE_NARRATED };

static const struct narrator no_narrator = {0};

struct tracker *incidents_new(struct timeline *timeline, unsigned flags)
{
    struct tracker *t = must_alloc(1, sizeof *t);
    t->timeline = timeline;
    t->narrator = &no_narrator;
    t->claims = must_alloc(INCIDENT_CLAIMS_MAX, sizeof *t->claims);
    t->suspicions = suspicions_new();
    t->suspicions->forgets = true;
    t->next_event = t->revision = 1;
    arena_init(&t->arena, ARENA_SIZE);
    const Orrery__SimulatedCluster *simulation = timeline_info(timeline)->cluster;
    t->actor_unknown = simulation && simulation->world;
    t->scripted = (flags & INCIDENTS_SCRIPTED) || t->actor_unknown;
    t->in_lab_sandbox = flags & INCIDENTS_LAB_SANDBOX;
    t->in_task = flags & INCIDENTS_TASK;
    t->hides_bug = flags & INCIDENTS_HIDDEN_BUG;
    if ((flags & INCIDENTS_CHECKED) && !t->in_task)
        t->violations = violations_new(flags & INCIDENTS_LIVE);
    return t;
}

void incidents_name_node(struct tracker *t, uint32_t node, const char *name)
{
    if (node_bit(node))
        label_copy(t->role_names[node], name);
    t->has_role_names = true;
}

void incidents_free(struct tracker *t)
{
    if (!t)
        return;
    for (size_t i = 0; i < t->n_incidents; i++)
        incident_free(t->incidents[i]);
    violations_free(t->violations);
    suspicions_free(t->suspicions);
    faults_free(&t->faults);
    ledger_free(&t->ledger);
    arena_free(&t->arena);
    buf_free(&t->event);
    buf_free(&t->summary);
    settings_forget(t);
    free(t->claims);
    free(t->state);
    free(t);
}

const void *tracker_unpack(struct tracker *t, const ProtobufCMessageDescriptor *type,
                           struct bytes packed)
{
    ProtobufCAllocator allocator = {arena_lend, arena_keep, &t->arena};
    return protobuf_c_message_unpack(type, &allocator, packed.len, packed.base);
}

const void *tracker_unpack_message(struct tracker *t, const ProtobufCMessageDescriptor *type,
                                   const struct entry *send_or_receive)
{
    const struct event_head *head = &send_or_receive->head;
    return tracker_unpack(
        t, type, wire_bytes(head->payload, head->body == BODY(SEND) ? SEND_BODY : RECEIVE_BODY));
}

bool tracker_input_is(const struct tracker *t, uint32_t body)
{
    struct entry input;
    return timeline_get(t->timeline, tracker_input(t), &input) && input.head.body == body;
}

static uint8_t find_handler(const struct narrator *narrator, const char *type)
{
    const char *dot = strchr(type, '.');
    for (size_t i = 0; narrator->traces && narrator->traces[i].type; i++)
        if (strcmp(narrator->traces[i].type->name, type) == 0)
            return (uint8_t)(TRACE_NARRATED + i);
    if (!narrator->own_requests && strcmp(type, "history.Invoke") == 0)
        return TRACE_INVOKE;
    if (!narrator->own_requests && strcmp(type, "history.Complete") == 0)
        return TRACE_COMPLETE;
    return dot && strcmp(dot, ".OrderRefused") == 0 ? TRACE_REFUSED : TRACE_IGNORED;
}

static void assign_trace_handlers(struct tracker *t, uint32_t node)
{
    struct tracked_node *n = &t->nodes[node];
    const Orrery__Start *start = timeline_start_of(t->timeline, node, n->boot);
    memset(n->handlers, TRACE_IGNORED, sizeof n->handlers);
    for (size_t i = 0; start && i < start->n_types && i < TRACKED_TRACES_MAX; i++)
        n->handlers[i] = find_handler(t->narrator, start->types[i]);
}

/* Selects the narrator, which describes incidents in the terms of the node's protocol. A run with
 * several clusters gets only generic descriptions, because a narrator can track just one
 * cluster. */
static void choose_narrator(struct tracker *t, const Orrery__Start *start)
{
    const struct subject *subject = subject_find(start->instances[0]->protocol);
    bool narrated = subject && subject->narrator;
    t->started |= node_bit(t->now.node);
    if (t->mixed || !(narrated || set_has(t->bridges, t->now.node)))
        return;
    node_set peers = set_of(start->members, start->n_members);
    const struct narrator *before = t->narrator;
    /* Real processes start in any order. Two nodes that know only a third one belong to the same
     * cluster, unless the third one turns out to be a client. */
    bool apart = peers && !(peers & t->members);
    node_set bridges = apart ? peers & t->listed & ~t->started : 0;
    t->bridges |= bridges;
    t->listed |= peers;
    /* In older editions, a majority of added nodes could form a cluster of its own. */
    node_set members = t->nodes[t->now.node].members;
    apart |=
        t->edition < EDITION_WITH_FOUNDERS && 2 * set_size(members & t->added) > set_size(members);
    t->mixed = !narrated || (t->state && (subject->narrator != before || (apart && !bridges)));
    t->narrator = t->mixed ? &no_narrator : subject->narrator;
    t->members = t->mixed ? 0 : t->members | node_bit(t->now.node);
    t->scripted |= t->narrator->injects_faults;
    if (t->narrator->model && !t->has_role_names)
        incidents_name_node(t, t->now.node, t->narrator->model);
    if (!t->state)
        t->state = must_alloc(1, t->narrator->state_size + 1);
    FOR_NODES (node, t->narrator == before ? 0 : t->all)
        assign_trace_handlers(t, node);
}

static void register_incarnation(struct tracker *t, const struct entry *e)
{
    struct tracked_node *n = &t->nodes[e->node];
    const Orrery__Start *start = timeline_start_of(t->timeline, e->node, e->boot);
    if (!set_has(t->all | t->down, e->node))
        handle_process_spawn(t, e->node);
    n->boot = e->boot;
    n->has_view = false;
    n->serving = n->syncing = 0;
    n->last_do_ask = 0;
    commands_drop_before_start(t);
    if (!start || !start->n_instances)
        return;
    const Orrery__Instance *instance = start->instances[0];
    n->members = instance->n_members ? set_of(instance->members, instance->n_members)
                                     : set_of(start->members, start->n_members);
    n->founders =
        start->last_founder ? n->members & (node_bit(start->last_founder + 1) - 1) : n->members;
    t->edition = start->edition;
    t->ledger.has_messages = start->level != ORRERY__LEVEL__LEVEL_OFF;
    choose_narrator(t, start);
    struct incident *x =
        e->boot == 1 && start->last_founder ? incident_get(t, n->down.repair) : NULL;
    if (x && t->narrator->added_node && (x->nodes & t->members) == node_bit(e->node))
        step_append(x->steps, "%s", t->narrator->added_node);
    t->actor_unknown |= t->scripted && start->edition < EDITION_WITH_ACTORS;
    assign_trace_handlers(t, e->node);
    settings_on_start(t, start->instances[0]);
}

static void dispatch_trace_event(struct tracker *t, const struct entry *e)
{
    const struct tracked_node *n = &t->nodes[e->node];
    uint32_t type = e->head.kind - 1;
    uint8_t handler = type < TRACKED_TRACES_MAX ? n->handlers[type] : TRACE_IGNORED;
    if (handler == TRACE_INVOKE) {
        requests_on_invoke(t, e);
    } else if (handler == TRACE_COMPLETE) {
        requests_on_complete(t, trace_body(e->head.payload));
    } else if (handler == TRACE_REFUSED) {
        requests_on_command_rejected(t, e);
    } else if (t->narrator->results) {
        model_narrate_trace(t, e);
    } else if (handler >= TRACE_NARRATED && !t->mixed) {
        const struct trace_handler *h = &t->narrator->traces[handler - TRACE_NARRATED];
        if (h->wanted && !h->wanted(t))
            return;
        const void *trace = tracker_unpack(t, h->type, trace_body(e->head.payload));
        if (trace)
            h->handle(t, trace);
    }
}

static void track_node_input(struct tracker *t, const struct entry *e)
{
    struct tracked_node *n = &t->nodes[e->node];
    n->input = e->ordinal;
    n->input_from =
        e->head.body == BODY(RECEIVE) && e->head.peer < NODE_SET_SIZE ? e->head.peer : 0;
    n->serving = 0;
    if (e->head.body == BODY(RECEIVE)) {
        n->serving = arrows_record_receive_or_drop(t, e);
        if (n->input_from)
            t->links[n->input_from][e->node].heard = t->now;
    } else if (e->head.body == BODY(DURABLE)) {
        n->serving = n->syncing;
        n->syncing = 0;
    } else if (e->head.body == BODY(REQUEST)) {
        requests_receive_request(t, e);
    } else if (e->head.body == BODY(ORDER)) {
        requests_receive_command(t, e);
    } else if (e->head.body == BODY(SETTING)) {
        settings_on_change(t, e);
    } else if (e->head.body == BODY(LINK) &&
               wire_number(e->head.payload, LINK_REASON) == ORRERY__LINK_REASON__LINK_ADDED) {
        n->members |= node_bit(wire_number(e->head.payload, LINK_PEER));
    }
}

static void dispatch_node_event(struct tracker *t, const struct entry *e)
{
    struct tracked_node *n = &t->nodes[e->node];
    uint32_t body = e->head.body;
    if (e->boot != n->boot)
        register_incarnation(t, e);
    if (set_has(t->ledger.watched, e->node))
        ledger_witness(t, e);
    /* A new request can close its client's old connection, and then remains the current input. */
    if (body == BODY(DISCONNECT))
        requests_on_disconnect(t, e);
    else if (body < BODY(OUTPUT))
        track_node_input(t, e);
    else if (body == BODY(TRACE))
        dispatch_trace_event(t, e);
    else if (body == BODY(REPLY) || (body == BODY(SEND) && e->head.kind == KIND_ANSWER))
        requests_on_reply(t, e);
    else if (body == BODY(DROP))
        (void)arrows_record_receive_or_drop(t, e);
    else if (body == BODY(HALT))
        handle_breakpoint_halt(t, e);
    bool first_view = body == BODY(VIEW) && !n->has_view && e->head.instance == 1;
    if (first_view)
        handle_process_ready(t);
    if (body == BODY(START) || first_view ||
        (body == BODY(MOVE) && !wire_number(e->head.payload, MOVE_OF))) {
        n->has_view |= first_view;
        (void)roles_update(&n->roles, timeline_schema(t->timeline),
                           timeline_start_of(t->timeline, e->node, e->boot), e);
    }
    if (n->serving)
        requests_add_caused_event(t, e);
    if (t->mixed)
        detection_narrate(t);
    if (body == BODY(VIEW) && t->narrator->view && e->head.instance == 1 &&
        set_has(t->members, e->node))
        t->narrator->view(t, e);
    if (body == BODY(TRACE) || body == BODY(VIEW) || body == BODY(WAKE))
        return;
    if (t->latest && set_has(exposed_nodes(t), e->node))
        narrate_generic_event(t, e);
    if (t->narrator->event)
        t->narrator->event(t, e);
}

static void dispatch_observer_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body == BODY(OPERATOR)) {
        commands_handle_event(t, e);
        t->automatic = false;
    } else if (e->head.body == BODY(EXIT) && !t->oversized) {
        handle_process_exit(t, e);
    } else if (e->head.body == BODY(HOLE)) {
        t->events_missing_ns = t->now.ns;
    } else if (e->head.body == BODY(SPAWN)) {
        uint64_t node = wire_number(e->head.payload, SPAWN_NODE);
        if (node_bit(node))
            handle_process_spawn(t, (uint32_t)node);
        t->oversized |= node >= NODE_SET_SIZE;
    }
}

/* Copies the current event, because looking up another event in a recording can invalidate it. */
static void copy_event_bytes(struct tracker *t, struct entry *e)
{
    buf_clear(&t->event);
    buf_append(&t->event, e->event);
    if (e->head.payload.len)
        e->head.payload.base = t->event.base + (e->head.payload.base - e->event.base);
    e->event.base = t->event.base;
}

static void dispatch_event(struct tracker *t, struct entry *e)
{
    t->now = (struct event_ref){e->ordinal, e->head.mono_ns, e->node < NODE_SET_SIZE ? e->node : 0};
    if (!t->shutting_down)
        outcomes_expire(t);
    if (t->violations)
        violations_check(t, e);
    if (e->head.body != BODY(VIEW))
        copy_event_bytes(t, e);
    /* Most runs have no failure detector, and should not pay for looking up each event's Start. */
    if (e->node == 0 || e->head.body == BODY(START) || t->suspicions->detector)
        suspicions_read(t->suspicions, e, timeline_start_of(t->timeline, e->node, e->boot));
    if (e->node == 0 && !t->shutting_down)
        dispatch_observer_event(t, e);
    else if (t->now.node && !t->oversized && !t->shutting_down)
        dispatch_node_event(t, e);
    if (t->violations)
        violations_report(t);
    if (t->arena.used)
        arena_clear(&t->arena);
}

bool incidents_read(struct tracker *t, uint64_t limit)
{
    uint64_t newest = timeline_newest(t->timeline), oldest = timeline_oldest(t->timeline);
    for (; t->next_event <= newest && limit > 0; t->next_event++, limit--) {
        struct entry e;
        if (timeline_get(t->timeline, t->next_event, &e)) {
            dispatch_event(t, &e);
            continue;
        }
        violations_miss_event(t, t->next_event);
        /* The unreadable events may include a fault, so mark every incident as incomplete. */
        t->events_missing_ns = UINT64_MAX;
        if (t->next_event < oldest)
            t->next_event = oldest - 1;
    }
    return t->next_event > newest;
}

struct clause tracker_describe_limit(const struct tracker *t, uint64_t ordinal)
{
    if (t->oversized)
        return clause_of("Orrery traces effects to faults only in clusters of up to %d nodes.",
                         NODE_SET_SIZE - 1);
    if (ordinal >= t->next_event)
        return clause_of("Orrery has examined only the first %" PRIu64
                         " events for faults. Ask again to examine more.",
                         t->next_event - 1);
    if (ordinal <= t->ledger.forgotten)
        return clause_of("Orrery no longer has the causes of this event. Run 'orrery why' on the "
                         "recording to find them.");
    return clause_of(
        "%s", t->events_missing_ns ? "Some events were lost, so a cause may be missing." : "");
}

void incidents_finish(struct tracker *t)
{
    t->finished = true;
    if (t->violations)
        violations_finish(t);
}

Orrery__Incidents *incidents_of(struct timeline *timeline, unsigned flags, uint64_t until)
{
    return incidents_read_recording(incidents_new(timeline, flags), until);
}

Orrery__Incidents *incidents_read_recording(struct tracker *t, uint64_t until)
{
    uint64_t revision = 0;
    if (incidents_read(t, until ? until : UINT64_MAX))
        incidents_finish(t);
    else
        incidents_review(t);
    Orrery__Incidents *all = incidents_changes_since(t, &revision);
    incidents_free(t);
    return all;
}
