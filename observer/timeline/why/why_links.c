/* Follows the causal links from a node's step to earlier events, for `orrery why`. */
#include "timeline/why/why_internal.h"

#include "base/wire.h"

#include <inttypes.h>
#include <string.h>

enum { BACK_MAX = 4000 }; /* Each backward scan reads at most this many of a node's events. */

/* Searches backward from the event `from`, and returns the event in which the same process appended
 * or recovered log record `lsn`, or 0. */
static uint64_t find_append_event(struct why_search *w, uint64_t from, uint32_t log, uint64_t lsn)
{
    struct entry e;
    uint64_t at = from;
    for (int i = 0; i < BACK_MAX && why_read_event(w, at, &e); i++, at = e.previous) {
        if ((e.head.body == ORRERY__EVENT__BODY_APPEND ||
             e.head.body == ORRERY__EVENT__BODY_RECOVERED) &&
            wire_number(e.head.payload, 1) == log && wire_number(e.head.payload, 2) == lsn)
            return at;
        if (!e.previous)
            return 0;
    }
    return 0;
}

static void add_event_to_explanation(struct why_search *w, enum why_kind kind, uint64_t ordinal)
{
    struct entry e;
    const struct why_step none = {0};
    if (ordinal && why_read_event(w, ordinal, &e))
        why_describe_event(w, &e, &none, why_add_turning_point(w, kind, &e));
}

void why_explain_truncation(struct why_search *w, const struct entry *truncate)
{
    const struct entry at = *truncate;
    struct bytes p = truncate->head.payload;
    struct entry e;
    uint32_t log = (uint32_t)wire_number(p, 1);
    uint64_t lsn = wire_number(p, 2);
    /* Explain the truncation only if it removed the end of the log. Deleting a whole log is routine
     * cleanup. */
    bool undone = wire_number(p, 3) && !wire_number(p, 4);
    uint64_t written = undone ? find_append_event(w, at.previous, log, lsn) : 0;
    if (!written || !why_read_event(w, written, &e))
        return;
    uint64_t since_ns = at.head.mono_ns - e.head.mono_ns;
    add_event_to_explanation(w, WHY_RELATED, written);
    /* Look for the fault that kept the record from being replicated. */
    why_explain_wait(w, why_wait_until(&at, 0, since_ns));
}

void why_explain_drop(struct why_search *w, const struct entry *drop)
{
    struct why_wait wait = why_wait_until(drop, (uint32_t)wire_number(drop->head.payload, 2), 0);
    wait.waiter = (uint32_t)wire_number(drop->head.payload, 3);
    wait.one_way = true;
    why_explain_wait(w, wait);
}

static struct bytes read_key_field(struct timeline *t, const struct entry *e)
{
    const struct schema_type *type = timeline_trace_type(t, e);
    struct schema_field f;
    for (uint32_t i = 0; type && i < 16 && schema_field(type, i, &f); i++)
        if (strcmp(f.name, "key") == 0)
            return wire_bytes(trace_body(e->head.payload), f.number);
    return bytes_of(NULL, 0);
}

void why_explain_rejection(struct why_search *w, const struct entry *refusal)
{
    struct why_facts f, other;
    struct entry e;
    char key[64];
    const struct entry at = *refusal;
    why_read_facts(w->t, refusal, &f);
    struct bytes own = read_key_field(w->t, refusal);
    if (!f.outcome[0] || !f.full || !f.retry_ns || own.len > sizeof key)
        return;
    memcpy(key, own.len ? (const void *)own.base : "", own.len);
    own.base = (const uint8_t *)key;
    uint64_t before = at.ordinal;
    for (int i = 0; i < 100; i++) {
        before = why_find_landmark(w, at.node, ORRERY__EVENT__BODY_TRACE, before);
        if (!before || !why_read_event(w, before, &e) || e.boot != at.boot)
            return;
        if (e.head.kind != at.head.kind || !bytes_equal(read_key_field(w->t, &e), own))
            continue;
        w->cost += 20;
        why_read_facts(w->t, &e, &other);
        if (strcmp(other.outcome, f.outcome) == 0)
            continue;
        struct why_step s;
        why_read_step(w, &e, false, &s);
        if (why_read_event(w, before, &e))
            why_describe_event(w, &e, &s, why_add_turning_point(w, WHY_RELATED, &e));
        return;
    }
}

/* Adds the latest leader timeout between a request and its reply, and the cause of that timeout.
 * This explains a request that had to wait for a leader. */
static void explain_wait_for_leader(struct why_search *w, const struct entry *reply, uint64_t since)
{
    struct entry e;
    struct why_step s;
    uint64_t at = reply->ordinal;
    for (int i = 0; i < 100; i++) {
        at = why_find_landmark(w, reply->node, ORRERY__EVENT__BODY_TRACE, at);
        if (at <= since || !why_read_event(w, at, &e))
            return;
        why_read_step(w, &e, false, &s);
        if (s.silence != at || strcmp(s.silent.silent_field, "peer") == 0 ||
            !why_read_event(w, at, &e))
            continue;
        const struct entry silence = e;
        why_describe_silence(w, &s, why_add_turning_point(w, WHY_SILENCE, &e));
        why_take_outcome(w, &silence, false);
        why_explain_silence(w, s.silent.silent, s.silent.silent_ns, &silence);
        return;
    }
}

void why_explain_reply(struct why_search *w, const struct entry *reply)
{
    const struct entry at = *reply;
    const struct schema_type *type = timeline_trace_type(w->t, reply);
    bool trace = at.head.body == ORRERY__EVENT__BODY_TRACE;
    if (trace && (!type || strcmp(schema_name(type), "history.Complete") != 0))
        return;
    struct bytes p = trace ? trace_body(at.head.payload) : at.head.payload;
    const uint64_t client = wire_number(p, 1), request = wire_number(p, 2);
    struct entry e;
    uint64_t before = at.previous;
    for (int i = 0; i < BACK_MAX && why_read_event(w, before, &e); i++, before = e.previous) {
        bool asked = e.head.body == ORRERY__EVENT__BODY_REQUEST &&
                     wire_number(e.head.payload, 1) == client &&
                     wire_number(e.head.payload, 2) == request;
        if (asked) {
            w->client = before;
            why_take_outcome(w, &at, true);
            add_event_to_explanation(w, WHY_CLIENT, before);
            explain_wait_for_leader(w, &at, before);
            /* Add any fault that cut this node off from the leader, because it would explain a
             * stale read. */
            uint32_t leader = why_last_leader(w, 0, at.head.mono_ns);
            if (leader && leader != at.node && why_find_election_win(w, leader, &at))
                (void)why_explain_silence(w, leader, 0, &at);
            return;
        }
    }
}

void why_explain_lost_write(struct why_search *w, uint32_t node, uint64_t before)
{
    struct entry e;
    uint64_t lost = 0, at = before;
    for (int i = 0; i < BACK_MAX && why_read_event(w, --at, &e) && e.node != node; i++)
        ;
    for (int i = 0; i < BACK_MAX && e.node == node; i++) {
        if (e.head.body == ORRERY__EVENT__BODY_DURABLE)
            break;
        if (e.head.body == ORRERY__EVENT__BODY_APPEND)
            lost = e.ordinal;
        if (!why_read_event(w, e.previous, &e))
            break;
    }
    if (!lost || !why_read_event(w, lost, &e))
        return;
    struct why_step s;
    struct why_turn *turn = why_add_turning_point(w, WHY_RELATED, &e);
    why_read_step(w, &e, false, &s);
    if (why_read_event(w, lost, &e))
        why_describe_event(w, &e, &s, turn);
    why_format(turn->detail, sizeof turn->detail, "it was not on disk yet");
    if (s.input.ordinal && s.input.head.body == ORRERY__EVENT__BODY_REQUEST)
        add_event_to_explanation(w, WHY_CLIENT, s.input.ordinal);
}

/* Sets `turn->detail` to name the last log record that the node recovered from its disk. */
static void describe_log_recovery(struct why_search *w, const struct entry *from,
                                  struct why_turn *turn)
{
    struct entry e = *from;
    while (e.head.body != ORRERY__EVENT__BODY_START && why_read_event(w, e.previous, &e)) {
        uint64_t lsn = wire_number(e.head.payload, 2);
        if (e.head.body == ORRERY__EVENT__BODY_RECOVERED && lsn) {
            why_format(turn->detail, sizeof turn->detail,
                       "it recovered its log up to record %" PRIu64, lsn);
            return;
        }
    }
}

/* Adds the exit of the node's previous process to the explanation, along with any lost write. */
static void add_previous_exit(struct why_search *w, uint32_t node, uint64_t before)
{
    struct entry e;
    uint64_t end = why_find_landmark(w, node, ORRERY__EVENT__BODY_EXIT, before);
    if (!why_read_event(w, end, &e))
        return;
    bool lost = wire_number(e.head.payload, 8) > 0;
    why_describe_fault(w, &e, why_add_turning_point(w, WHY_ROOT, &e));
    if (lost)
        why_explain_lost_write(w, node, end);
}

void why_explain_start(struct why_search *w, const struct entry *from)
{
    struct entry e;
    const struct entry event = *from;
    const uint32_t node = from->node, boot = from->boot;
    uint64_t start = from->head.body == ORRERY__EVENT__BODY_START
                         ? from->ordinal
                         : why_find_landmark(w, node, ORRERY__EVENT__BODY_START, from->ordinal);
    if (!why_read_event(w, start, &e) || e.boot != boot) {
        w->unknown = true;
        return;
    }
    uint64_t began = e.cause && why_read_event(w, e.cause, &e) ? e.ordinal : start;
    if (!why_read_event(w, began, &e))
        return;
    struct why_turn *turn = why_add_turning_point(w, WHY_BEGAN, &e);
    const bool added = why_command_verb(w->t, e.cause) == ORRERY__COMMAND__VERB_ADD;
    why_format(turn->head, sizeof turn->head, "%s was %s", why_node_name(w, node),
               boot > 1 ? "restarted"
               : added  ? "added"
                        : "started");
    why_format(turn->mark, sizeof turn->mark, "started");
    turn->node = node;
    if (boot > 1) {
        describe_log_recovery(w, &event, turn);
        add_previous_exit(w, node, began);
    }
}

void why_explain_gap(struct why_search *w, const struct why_step *s)
{
    const struct holes *holes = &w->marks->holes;
    struct entry e;
    for (size_t i = holes->n; i > 0 && s->has_gap; i--) {
        const struct hole *h = &holes->all[i - 1];
        if (h->lane != s->node || h->from_ns > s->ns || !why_read_event(w, h->ordinal, &e))
            continue;
        struct why_turn *turn = why_add_turning_point(w, WHY_ROOT, &e);
        why_format(turn->head, sizeof turn->head, "Events of %s are missing here",
                   why_node_name(w, s->node));
        why_format(turn->detail, sizeof turn->detail,
                   "%" PRIu64 " of them; what came before is not known", h->events);
        why_format(turn->mark, sizeof turn->mark, "hole");
        return;
    }
    w->unknown = true;
}

/* Returns the event in which the node entered the state that it leaves in step `s`, or 0. That
 * event serves as the cause if the step's input was not recorded. */
static uint64_t find_previous_transition(struct why_search *w, const struct why_step *s)
{
    uint64_t at = why_find_landmark(w, s->node, ORRERY__EVENT__BODY_MOVE, s->earliest);
    struct entry e;
    struct why_step before;
    for (int i = 0; i < 20 && at && why_read_event(w, at, &e) && e.boot == s->boot; i++) {
        why_read_step(w, &e, false, &before);
        if (before.role == at && strcmp(before.to_state, s->from_state) == 0)
            return at;
        at = why_find_landmark(w, s->node, ORRERY__EVENT__BODY_MOVE, at);
    }
    return 0;
}

static uint64_t trace_sync_to_append(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    if (!why_read_event(w, s->input.ordinal, &e))
        return 0;
    struct bytes p = e.head.payload;
    uint32_t log = (uint32_t)wire_number(p, 1);
    uint64_t lsn = wire_number(p, 2), previous = e.previous;
    add_event_to_explanation(w, WHY_SYNCED, s->input.ordinal);
    return find_append_event(w, previous, log, lsn);
}

static uint64_t add_command_as_root_cause(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    uint64_t at = why_find_landmark(w, 0, ORRERY__EVENT__BODY_OPERATOR, s->input.ordinal);
    if (why_read_event(w, at, &e))
        why_describe_fault(w, &e, why_add_turning_point(w, WHY_ROOT, &e));
    return 0;
}

/* Adds the election that made the step's node the leader. This explains actions that a leader takes
 * by itself, such as sending heartbeats. */
static void add_election_win(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    struct why_step election;
    uint64_t since = s->node != w->target.node ? why_find_election_win(w, s->node, &s->input) : 0;
    if (!since || !why_read_event(w, since, &e))
        return;
    why_read_step(w, &e, true, &election);
    if (why_read_event(w, since, &e))
        why_describe_role(w, &election, why_add_turning_point(w, WHY_ELECTED, &e));
}

/* Explains a step that a timer started. If the timer fired late or made a leader step down, this
 * also looks for the fault responsible. */
static void explain_timer_step(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    add_election_win(w, s);
    add_event_to_explanation(w, WHY_TIMER, s->input.ordinal);
    if (!why_read_event(w, s->input.ordinal, &e))
        return;
    const struct entry fired = e;
    uint64_t due = wire_number(e.head.payload, 1), ns = e.head.mono_ns;
    uint64_t late = due && ns > due ? ns - due : 0;
    if (late > WHY_LATE_NS)
        why_explain_silence(w, s->node, late, &fired);
    struct why_step whole; /* The change of role may follow the event that is being explained. */
    why_read_step(w, &fired, true, &whole);
    if (whole.role && whole.from_meaning == ORRERY__MEANS__MEANS_IN_CHARGE) {
        why_take_outcome(w, &fired, true);
        why_explain_wait(w, why_wait_until(&fired, 0, late));
    }
}

/* Explains a step that began when a connection to a peer opened or closed. */
static uint64_t explain_connection_change(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    add_election_win(w, s);
    if (w->client || !why_read_event(w, s->input.ordinal, &e))
        return 0;
    const struct entry link = e;
    uint32_t peer = (uint32_t)wire_number(e.head.payload, 1);
    bool up = wire_number(e.head.payload, 2) > 0;
    add_event_to_explanation(w, WHY_SILENCE, s->input.ordinal);
    if (!up && !why_explain_wait(w, why_wait_until(&link, peer, 0)))
        w->unknown = true;
    return 0;
}

uint64_t why_trace_step_input(struct why_search *w, const struct why_step *s)
{
    if (!s->input.ordinal) {
        uint64_t moved = s->role && !s->has_gap ? find_previous_transition(w, s) : 0;
        if (!moved) {
            add_event_to_explanation(w, WHY_TIMER, s->earliest);
            why_explain_gap(w, s);
        }
        return moved;
    }
    switch (s->input.head.body) {
    case ORRERY__EVENT__BODY_RECEIVE:
        add_event_to_explanation(w, WHY_RECEIVED, s->input.ordinal);
        w->unknown |= !s->input.cause;
        return s->input.cause;
    case ORRERY__EVENT__BODY_WRITTEN:
    case ORRERY__EVENT__BODY_DURABLE:
        return trace_sync_to_append(w, s);
    case ORRERY__EVENT__BODY_REQUEST:
        add_event_to_explanation(w, WHY_CLIENT, s->input.ordinal);
        return 0;
    case ORRERY__EVENT__BODY_START:
    case ORRERY__EVENT__BODY_RECOVERED:
        why_explain_start(w, &s->input);
        return 0;
    case ORRERY__EVENT__BODY_ORDER:
    case ORRERY__EVENT__BODY_SETTING:
        return add_command_as_root_cause(w, s);
    case ORRERY__EVENT__BODY_OUTPUT:
    case ORRERY__EVENT__BODY_LOG_LINE:
        return why_trace_program_output(w, s);
    case ORRERY__EVENT__BODY_LINK:
        return explain_connection_change(w, s);
    case ORRERY__EVENT__BODY_WAKE:
        explain_timer_step(w, s);
        return 0;
    default:
        add_event_to_explanation(w, WHY_TIMER, s->input.ordinal);
        return 0;
    }
}
