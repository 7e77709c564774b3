#include "sim/campaign/probe.h"

#include "base/check.h"
#include "base/must.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { POLL_MS = 5, FIRST_BACKOFF_MS = 250, LONGEST_BACKOFF_MS = 8000 };

/* --- collecting events --- */

static const ProtobufCMessageDescriptor *wanted_type(const struct probe *p, const char *name)
{
    const ProtobufCMessageDescriptor *const *types = p->trial->rules->types;
    for (size_t i = 0; i < PROBE_TYPES_MAX && types[i]; i++)
        if (strcmp(types[i]->name, name) == 0)
            return types[i];
    return NULL;
}

static void observe_start(struct probe *p, struct probe_node *n, struct bytes payload)
{
    n->start = orrery__start__unpack(NULL, payload.len, payload.base);
    CHECK(n->start);
    n->traces = must_alloc(n->start->n_types + 1, sizeof(ProtobufCMessageDescriptor *));
    for (size_t i = 0; i < n->start->n_types; i++)
        n->traces[i] = wanted_type(p, n->start->types[i]);
}

static void make_room_for_node(struct probe *p, uint32_t node)
{
    if (node <= p->last_node)
        return;
    p->nodes = must_grow(p->nodes, p->nodes ? p->last_node + 1 : 0, node + 1, sizeof *p->nodes);
    p->last_node = node;
}

void probe_observe(struct probe *p, uint32_t node, uint32_t boot, const struct event_head *head)
{
    make_room_for_node(p, node);
    struct probe_node *n = &p->nodes[node];
    const ProtobufCMessageDescriptor *type = NULL;
    bool is_trace = head->body == ORRERY__EVENT__BODY_TRACE;
    n->boot = boot;
    if (is_trace)
        type = n->traces[head->kind - 1];
    else if (head->body == ORRERY__EVENT__BODY_START && !n->start)
        observe_start(p, n, head->payload);
    else if (head->body == ORRERY__EVENT__BODY_MOVE)
        type = wanted_type(p, orrery__move__descriptor.name);
    else if (head->body == ORRERY__EVENT__BODY_REPLY && p->attempt)
        type = wanted_type(p, orrery__reply__descriptor.name);
    if (!type)
        return;
    if (p->n_events == p->capacity) {
        p->capacity = 2 * p->capacity + 64;
        p->events = must_grow(p->events, p->n_events, p->capacity, sizeof *p->events);
    }
    struct bytes body = is_trace ? trace_body(head->payload) : head->payload;
    ProtobufCMessage *message = protobuf_c_message_unpack(type, NULL, body.len, body.base);
    CHECK(message);
    p->events[p->n_events++] = (struct probe_event){node, boot, world_now(p->world), message};
}

void probe_free(struct probe *p)
{
    for (size_t i = 0; i < p->n_events; i++)
        protobuf_c_message_free_unpacked(p->events[i].message, NULL);
    for (uint32_t node = 1; node <= p->last_node; node++) {
        orrery__start__free_unpacked(p->nodes[node].start, NULL);
        free(p->nodes[node].traces);
    }
    free(p->events);
    free(p->nodes);
}

/* --- tools for the protocols' tests --- */

bool probe_is_healthy(const struct probe *p, uint32_t node)
{
    return node <= p->last_node && p->nodes[node].healthy;
}

uint32_t probe_next_node(const struct probe *p, const char *protocol, uint32_t node)
{
    while (++node <= p->last_node) {
        const struct probe_node *n = &p->nodes[node];
        if (n->healthy && n->start && strcmp(n->start->instances[0]->protocol, protocol) == 0)
            return node;
    }
    return 0;
}

const struct probe_event *probe_previous_event(const struct probe *p, const struct probe_event *e,
                                               const ProtobufCMessageDescriptor *type,
                                               uint32_t node, nsec since)
{
    for (size_t i = e ? (size_t)(e - p->events) : p->n_events; i-- > 0 && p->events[i].at >= since;)
        if (p->events[i].message->descriptor == type && (!node || p->events[i].node == node))
            return &p->events[i];
    return NULL;
}

const void *probe_latest(const struct probe *p, const ProtobufCMessageDescriptor *type,
                         uint32_t node, nsec since)
{
    const struct probe_event *e = probe_previous_event(p, NULL, type, node, since);
    return e ? e->message : NULL;
}

uint32_t probe_peer_state(const struct probe *p, uint32_t node, uint32_t peer)
{
    FOR_EVENTS (e, p, &orrery__move__descriptor, node, 0) {
        const Orrery__Move *move = (const Orrery__Move *)e->message;
        if (move->of == peer && e->boot == p->nodes[node].boot)
            return move->to;
    }
    return 0;
}

nsec probe_command(struct probe *p, const char *format, ...)
{
    char line[TRIAL_LINE_MAX];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(line, sizeof line, format, args);
    va_end(args);
    p->act(p->ctx, line);
    return world_now(p->world);
}

void probe_wait(struct probe *p, uint32_t ms)
{
    world_run(p->world, world_now(p->world) + ms * NSEC_PER_MS);
}

const void *probe_await(struct probe *p, const ProtobufCMessageDescriptor *type, uint32_t node,
                        nsec since, uint32_t timeout_ms)
{
    while (!probe_latest(p, type, node, since) &&
           world_now(p->world) < since + timeout_ms * NSEC_PER_MS)
        probe_wait(p, POLL_MS);
    return probe_latest(p, type, node, since);
}

bool probe_exempt(struct probe *p)
{
    p->exempt = true;
    return true;
}

bool probe_fail(struct probe *p, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(p->why, sizeof p->why, format, args);
    va_end(args);
    return false;
}

uint32_t tolerates_one(const struct trial *t)
{
    return t->nodes > 1;
}

uint32_t tolerates_minority(const struct trial *t)
{
    return (t->nodes - 1) / 2;
}

uint32_t tolerates_minority_of_voters(const struct trial *t)
{
    enum { VOTERS_MAX = 16 };
    return t->nodes < VOTERS_MAX ? tolerates_minority(t) : (VOTERS_MAX - 1) / 2;
}

/* --- the phase --- */

static bool has_lasting_fault(const struct trial *t, uint32_t node)
{
    for (size_t i = 0; i < t->n_faults; i++)
        if (t->faults[i].victim == node && !t->faults[i].out)
            return true;
    return false;
}

/* Finds the healthy nodes, and returns whether the protocol has enough of them to work. */
static bool survey_nodes(struct probe *p)
{
    const struct trial *t = p->trial;
    uint32_t lost = 0;
    make_room_for_node(p, world_nodes(p->world));
    for (uint32_t node = 1; node <= p->last_node; node++) {
        struct cluster_node n;
        CHECK(world_node(p->world, node, &n));
        bool faulty = !p->repaired && has_lasting_fault(t, node), removed = n.state == NODE_REMOVED;
        p->nodes[node].removed = removed;
        p->nodes[node].healthy = !faulty && !removed;
        lost += node <= t->nodes && (faulty || (removed && !t->rules->reconfigures));
        /* A write that was pending on a faulty disk can stop its node after the repair. */
        if (p->nodes[node].healthy && n.state != NODE_RUNNING && n.state != NODE_STARTING)
            probe_command(p, "restart n%u", node);
    }
    return lost <= (t->rules->tolerated ? t->rules->tolerated(t) : 0);
}

bool probe_run(struct probe *p)
{
    nsec deadline = world_now(p->world) + PROBE_TIMEOUT_S * NSEC_PER_S;
    for (uint32_t backoff_ms = FIRST_BACKOFF_MS; survey_nodes(p);
         backoff_ms *= backoff_ms < LONGEST_BACKOFF_MS ? 2 : 1) {
        p->attempt++;
        p->since = world_now(p->world);
        probe_wait(p, backoff_ms);
        if (p->trial->rules->test(p))
            return true;
        if (p->since >= deadline)
            return false;
    }
    return probe_exempt(p);
}

bool probe_run_after_repair(struct probe *p)
{
    p->repaired = true;
    p->exempt = false;
    return probe_run(p);
}
