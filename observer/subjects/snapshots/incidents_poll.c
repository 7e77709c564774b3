/* Follows a poll until it has every answer. A poll has no timeout and resends nothing, so one lost
 * message leaves it unfinished. */
#include "subjects/snapshots/incidents.h"

#include "base/wire.h"

static const struct outcome_type unanswered = {SEVERITY_OF(FAILED), "", .self_evident = true};

static struct tracked_poll *current_poll(const struct tracker *t)
{
    return &((struct snapshots_story *)t->state)->poll;
}

/* Shows the poll as blocked for as long as a lost message is missing. */
static void update_state(struct tracker *t)
{
    const struct tracked_poll *poll = current_poll(t);
    struct incident *x = incident_get(t, poll->incident);
    if (x && poll->lost)
        incident_result(x, STATE(BLOCKED), "The poll has no answer from %s", ANY_OF(t, poll->lost));
    else if (x)
        incident_result(x, STATE(UNFOLDING), "%s started a poll", NAME(t, poll->started.node));
}

static void note_loss(struct tracker *t, node_set banks, struct causes causes)
{
    struct tracked_poll *poll = current_poll(t);
    if (!(banks & poll->awaited & ~poll->lost))
        return;
    poll->lost |= banks & poll->awaited;
    causes_merge(&poll->causes, causes);
    struct incident *fault = causes_newest(t, causes);
    if (fault)
        fault->caused_failure = fault->was_decisive = fault->changed = true;
    update_state(t);
}

/* A bank that goes down also loses an answer that is still in its connection. */
static void note_stopped_banks(struct tracker *t)
{
    const struct tracked_poll *poll = current_poll(t);
    FOR_NODES (bank, poll->awaited & (t->down | ~t->all))
        note_loss(t, node_bit(bank),
                  causes_of_wait(t, WAIT(bank, node_bit(bank), t->now.ns, .endless = true)));
}

void poll_follow(struct tracker *t, struct incident *x)
{
    struct tracked_poll *poll = current_poll(t);
    struct incident *replaced = poll->awaited ? incident_get(t, poll->incident) : NULL;
    if (replaced)
        incident_result(replaced, STATE(ENDED),
                        "A later poll replaced this one before it had every answer");
    *poll =
        (struct tracked_poll){.incident = incident_id(x),
                              .started = t->now,
                              .awaited = t->nodes[t->now.node].founders & ~node_bit(t->now.node)};
    if (x) {
        incident_conclude_with_event(t, x, "started", STATE(UNFOLDING));
        x->outlives_node = true;
    }
    update_state(t);
    note_stopped_banks(t);
}

static void on_drop(struct tracker *t, const struct entry *e)
{
    const struct tracked_poll *poll = current_poll(t);
    const uint32_t initiator = poll->started.node;
    const uint32_t to = (uint32_t)wire_number(e->head.payload, DROP_TO);
    if (!e->cause || !node_bit(to))
        return;
    if (e->cause == poll->sends[initiator])
        note_loss(t, node_bit(to), causes_of_drop(t, initiator, to, "Query", e->ordinal));
    FOR_NODES (bank, poll->awaited)
        if (e->cause == poll->sends[bank])
            note_loss(t, node_bit(bank), causes_of_drop(t, bank, to, "Answer", e->ordinal));
}

void poll_on_event(struct tracker *t, const struct entry *e)
{
    struct tracked_poll *poll = current_poll(t);
    const bool sends = e->head.body == BODY(SEND);
    if (poll->awaited && e->head.body == BODY(DROP))
        on_drop(t, e);
    if (!poll->awaited || (!sends && e->head.body != BODY(RECEIVE)) ||
        (e->head.kind != SNAPSHOTS__MESSAGE__KIND_QUERY &&
         e->head.kind != SNAPSHOTS__MESSAGE__KIND_ANSWER))
        return;
    const Snapshots__Message *m = tracker_unpack_message(t, &snapshots__message__descriptor, e);
    const bool is_query = m && m->kind_case == SNAPSHOTS__MESSAGE__KIND_QUERY;
    const bool is_answer =
        m && m->kind_case == SNAPSHOTS__MESSAGE__KIND_ANSWER && m->answer->poll == poll->id;
    if (sends && is_query)
        poll->id = m->query->poll;
    if (sends && (is_query || is_answer))
        poll->sends[e->node] = e->ordinal;
    if (!sends && is_answer) {
        poll->awaited &= ~node_bit(e->head.peer);
        poll->lost &= poll->awaited;
        update_state(t);
    }
}

void poll_on_incident_opened(struct tracker *t, struct incident *x)
{
    struct tracked_poll *poll = current_poll(t);
    struct incident *own = incident_get(t, poll->incident);
    if (!poll->awaited || x->kind == KIND(REQUEST))
        return;
    if (set_has(t->all & ~t->down, poll->started.node)) {
        note_stopped_banks(t);
        return;
    }
    if (own)
        incident_result(own, STATE(FAILED), "%s went down before its poll had every answer",
                        NAME(t, poll->started.node));
    *poll = (struct tracked_poll){0};
}

void poll_on_completed(struct tracker *t, const void *trace)
{
    (void)trace;
    struct incident *x = incident_get(t, current_poll(t)->incident);
    if (x)
        incident_conclude_with_event(t, x, "polled", STATE(DONE));
}

void poll_list_problems(const struct tracker *t, struct derived_problems *into)
{
    const struct tracked_poll *poll = current_poll(t);
    const node_set missing = poll->lost ? poll->lost : poll->awaited;
    struct problem p = {.type = &unanswered,
                        .nodes = missing | node_bit(poll->started.node),
                        .event = poll->started.ordinal,
                        .causes = poll->causes,
                        .text = clause_of("The poll has no answer from %s", ANY_OF(t, missing))};
    if (poll->lost)
        p.detail = clause_of("A poll never resends a lost query or answer.");
    else
        p.causes = causes_of_each_wait(
            t, WAIT(poll->started.node, missing, poll->started.ns, .types = "Query,Answer"));
    if (poll->lost || p.causes.n)
        problem_derive(into, p);
}
