/* Finds what happened to a shard or a node shortly before a wrong or missing reply. */
#include "subjects/workload/check_retry.h"

#include "base/error_codes.h"
#include "base/must.h"
#include "check/program_text.h"
#include "cluster/units.h"

#include <inttypes.h>
#include <stdlib.h>

enum { MOVES_SHOWN = 2, OLD_MESSAGES_SHOWN = 4, REQUEST_SEARCH_MAX = 2000 };

/* Mentions a move to one of the `groups` between two events, or a late copy of any move. */
static bool explain_move(struct run *r, struct property *p, const struct call *m, uint32_t groups,
                         uint64_t after, uint64_t before)
{
    if ((!call_ok(m) || m->complete_event > after) && (groups >> (m->to % ROSTER_GROUPS_MAX) & 1)) {
        property_explain(p, "At %s, a client asked to %s.%s", phrase_time(m->invoke_ns).text,
                         phrase_request(r, m).text,
                         m->retries > 0 ? " It had to repeat that request." : "");
    } else if (m->copy.event > after && m->copy.event < before) {
        property_explain(p, "At %s, %s got a late copy of the finished request to %s.",
                         phrase_time(m->copy.ns).text, phrase_node(r, m->copy.node).text,
                         phrase_request(r, m).text);
        property_cite_event(p, m->copy.event);
    } else {
        return false;
    }
    property_cite_event(p, m->invoke_event);
    return true;
}

static bool explain_moves(struct run *r, struct property *p, const struct call *c, uint32_t groups,
                          uint64_t after, uint64_t before)
{
    uint32_t shown = 0;
    for (const struct call *m = r->calls; m < r->calls + r->n_calls && shown < MOVES_SHOWN; m++)
        if (call_moves_shard_of(m, c) && m->invoke_event < before && m->to >= 0)
            shown += explain_move(r, p, m, groups, after, before);
    return shown > 0;
}

bool retry_explain_moves(struct run *r, struct property *p, const struct call *c, uint32_t first,
                         uint64_t after)
{
    const uint32_t groups = 1U << run_group_of(r, first) | 1U << run_group_of(r, c->replier);
    return explain_moves(r, p, c, groups, after, c->complete_event);
}

bool retry_explain_arrivals(struct run *r, struct property *p, const struct call *c, uint64_t after)
{
    const uint32_t group = run_group_of(r, c->replier);
    uint32_t shown = 0;
    for (const struct call *m = r->calls; m < r->calls + r->n_calls && shown < MOVES_SHOWN; m++)
        if (m->f == F_MOVE && !call_moves_shard_of(m, c) && m->to == group &&
            m->invoke_event < c->complete_event)
            shown += explain_move(r, p, m, 1U << group, after, c->complete_event);
    return shown > 0;
}

static void explain_snapshot(const struct run *r, struct property *p, const struct reported *x)
{
    property_explain(p, "%s had installed a snapshot at %s, which ended at entry %" PRId64 ".",
                     phrase_node(r, x->node).text, phrase_time(x->ns).text, x->index);
    property_cite_event(p, x->event);
}

bool retry_explain_reload(struct run *r, struct property *p, const struct call *c, uint64_t after)
{
    const struct reported *snapshot =
        reports_find_last(r, 1 << RAFT_INSTALLED, c->replier, after, c->complete_event);
    if (snapshot)
        explain_snapshot(r, p, snapshot);
    bool restarted = run_find_crash(r, c->replier, after, c->complete_event) &&
                     explain_last_crash(r, p, c->replier, c->complete_event);
    if (restarted && r->replaces_disk && r->roster.nodes > r->groups)
        property_explain(p, "Check what a snapshot on its disk contains, and how it is loaded.");
    return snapshot || restarted;
}

bool retry_explain_replaced_leader(struct run *r, struct property *p, const struct call *c)
{
    const struct reported *won =
        reports_find_last(r, 1 << RAFT_ELECTED, c->replier, 0, c->complete_event);
    if (!won || run_find_crash(r, c->replier, won->event, c->complete_event))
        return false;
    /* A node that had heard of a later term did not take the request as a leader. */
    const struct reported *last =
        reports_find_last(r, UINT32_MAX, c->replier, won->event, c->invoke_event);
    if (last && (last->term > won->term || last->entry_term > won->term))
        return false;
    for (uint32_t node = 1; node <= r->roster.nodes; node++) {
        const struct reported *next =
            reports_find_last(r, 1 << RAFT_ELECTED, node, won->event, c->complete_event);
        if (!next || next->term <= won->term ||
            run_group_of(r, node) != run_group_of(r, c->replier))
            continue;
        property_explain(
            p, "%s had been the leader of term %" PRId64 ", but %s won term %" PRId64 " at %s.",
            phrase_node(r, c->replier).text, won->term, phrase_node(r, node).text, next->term,
            phrase_time(next->ns).text);
        property_cite_event(p, next->event);
        return true;
    }
    return false;
}

/* --- the last snapshot and the last move --- */

const struct call *retry_find_last_move(const struct run *r, const struct call *c)
{
    const struct call *last = NULL;
    for (const struct call *m = r->calls; m < c; m++)
        if (call_moves_shard_of(m, c) && call_ok(m) && m->complete_event < c->invoke_event)
            last = m;
    return last;
}

struct last_transfers {
    const struct reported *snapshot;
    const struct call *move;
};

static void find_later_transfers(const struct run *r, uint32_t node, uint64_t before,
                                 struct last_transfers *last)
{
    const uint32_t group = run_group_of(r, node);
    const struct reported *snapshot = reports_find_last(
        r, 1 << RAFT_INSTALLED, node, last->snapshot ? last->snapshot->event : 0, before);
    last->snapshot = snapshot ? snapshot : last->snapshot;
    for (const struct call *m = last->move ? last->move : r->calls;
         m && m < r->calls + r->n_calls && m->invoke_event < before; m++)
        if (m->f == F_MOVE && (m->to == group || m->from == group))
            last->move = m;
}

void retry_explain_last_transfers(struct run *r, struct property *p, struct timeline *t)
{
    struct last_transfers last = {0};
    struct entry e;
    if (p->trace == retry_diagnose_stall)
        last.move = retry_find_last_move(r, p->subject);
    else if (p->subject)
        find_later_transfers(r, p->subject->replier, p->subject->complete_event, &last);
    for (uint32_t i = 0; i < p->n_events; i++)
        if (timeline_get(t, p->events[i], &e) && e.node >= 1 && e.node <= r->roster.nodes)
            find_later_transfers(r, e.node, e.ordinal, &last);
    for (uint32_t i = 0; i < p->n_events; i++) {
        const struct call *cited = run_call_at(r, p->events[i]);
        if (last.snapshot && last.snapshot->event == p->events[i])
            last.snapshot = NULL;
        if (cited && cited->f == F_MOVE)
            last.move = NULL;
    }
    if (last.snapshot)
        explain_snapshot(r, p, last.snapshot);
    if (last.move)
        (void)explain_move(r, p, last.move, UINT32_MAX, 0, UINT64_MAX);
}

/* --- messages from earlier moves --- */

/* Returns whether a move of the call's shard began or succeeded between two events. */
static bool spans_move(const struct run *r, const struct call *c, uint64_t after, uint64_t before)
{
    for (const struct call *m = r->calls; m < r->calls + r->n_calls && m->invoke_event < before;
         m++)
        if (call_moves_shard_of(m, c) &&
            (m->invoke_event > after ||
             (call_ok(m) && m->complete_event > after && m->complete_event < before)))
            return true;
    return false;
}

static bool read_number(struct run *r, struct bytes body, const char *name, int64_t *into)
{
    arena_clear(&r->arena);
    return json_int(json_get(json_parse(&r->arena, body, 1, NULL), name), into);
}

/* Returns the send event of a received message if it has a field "shard" with this value. For a
 * reply, returns the send event of its request if that has the field. Otherwise, returns 0. */
static uint64_t find_origin(struct run *r, struct timeline *t, struct entry e, int64_t shard)
{
    struct message m;
    int64_t named, awaited, id;
    if (!entry_read_message(&e, &m))
        return 0;
    if (!read_number(r, m.body, "in_reply_to", &awaited))
        return read_number(r, m.body, "shard", &named) && named == shard ? e.cause : 0;
    const uint32_t requester = m.to;
    e.previous = e.cause;
    for (int i = 0; i < REQUEST_SEARCH_MAX && timeline_get(t, e.previous, &e); i++)
        if (e.head.body == ORRERY__EVENT__BODY_RECEIVE && entry_read_message(&e, &m) &&
            m.from == requester && read_number(r, m.body, "msg_id", &id) && id == awaited)
            return read_number(r, m.body, "shard", &named) && named == shard ? e.cause : 0;
    return 0;
}

/* Lists the latest messages from earlier moves of the subject's shard that reached `group` between
 * two events. Errors and bare acknowledgments are left out, because they carry no state. */
static void explain_old_messages(struct run *r, struct property *p, struct timeline *t,
                                 uint32_t group, uint64_t after, uint64_t before)
{
    uint32_t shown = 0;
    struct phrase types[OLD_MESSAGES_SHOWN];
    struct entry e;
    struct message m;
    for (uint64_t at = before; at > after && shown < OLD_MESSAGES_SHOWN && timeline_get(t, at, &e);
         at--) {
        if (e.head.body != ORRERY__EVENT__BODY_RECEIVE || !entry_read_message(&e, &m) ||
            m.from > r->roster.nodes || m.to > r->roster.nodes || run_group_of(r, m.to) != group ||
            run_group_of(r, m.from) == group)
            continue;
        const struct phrase type = phrase_text(m.type);
        bool skipped = !*program_message_text(m.body).text || strcmp(type.text, "error") == 0;
        for (uint32_t i = 0; i < shown; i++)
            skipped |= strcmp(type.text, types[i].text) == 0;
        const uint64_t origin = skipped ? 0 : find_origin(r, t, e, call_shard(p->subject));
        if (!origin || !spans_move(r, p->subject, origin, at))
            continue;
        if (shown == 0)
            property_explain(p, "Messages from earlier moves of the shard arrived in between:");
        property_explain(p, "  At %s, %s received '%s' from %s.", phrase_time(e.head.mono_ns).text,
                         phrase_node(r, m.to).text, type.text, phrase_node(r, m.from).text);
        property_cite_event(p, at);
        types[shown++] = type;
    }
    if (shown > 0)
        property_explain(p, "Check that such a message cannot change the shard.");
}

void retry_diagnose_lost_add(struct run *r, struct property *p, struct timeline *t)
{
    explain_old_messages(r, p, t, run_group_of(r, p->subject->replier), p->other->invoke_event,
                         p->subject->complete_event);
}

/* --- requests that were not served --- */

struct answers {
    uint64_t attempts, errors;
    int64_t code; /* The last error's code and text. */
    struct phrase text;
};

static void count_exchange(struct run *r, const struct exchange *x, struct answers *into)
{
    into->attempts += x->is_request;
    if (!x->is_error)
        return;
    arena_clear(&r->arena);
    const struct json *body = json_parse(&r->arena, x->body, 1, NULL);
    const struct json *text = json_get(body, "text");
    into->errors++;
    if (!json_int(json_get(body, "code"), &into->code))
        into->code = 0;
    into->text = phrase_text(json_is(text, JSON_STRING) ? text->text : bytes_str(""));
}

static void explain_answers(const struct run *r, struct property *p, uint32_t node,
                            const struct answers *a)
{
    const bool has_text = *a->text.text;
    if (a->errors > 0)
        property_explain(p, "%s refused %s%s with error %" PRId64 " (%s)%s%s%s.",
                         phrase_node(r, node).text, counted(a->errors, "attempt").text,
                         a->errors > 1 ? ", most recently" : "", a->code,
                         error_code_meaning(a->code), has_text ? ": \"" : "", a->text.text,
                         has_text ? "\"" : "");
    else if (a->attempts > 0)
        property_explain(p, "%s did not answer, although it was asked %s.",
                         phrase_node(r, node).text, phrase_times(a->attempts).text);
}

/* Returns the last call for the same shard that succeeded before the stall ended, or NULL. */
static const struct call *find_last_served(const struct run *r, const struct call *c)
{
    const struct call *last = NULL;
    for (const struct call *a = r->calls; a < r->calls + r->n_calls; a++)
        if (call_ok(a) && call_shard(a) == call_shard(c) && a->complete_ns < r->stall.to_ns)
            last = a;
    return last;
}

void retry_diagnose_stall(struct run *r, struct property *p, struct timeline *t)
{
    const struct call *c = p->subject, *served = find_last_served(r, c);
    struct answers *answers = must_alloc(r->roster.nodes + 1, sizeof *answers);
    struct exchanges all = exchanges_begin(r, t, c, c->complete_event);
    uint64_t first_refusal = 0;
    for (struct exchange x; exchanges_next(&all, &x) && x.ns <= r->stall.to_ns;) {
        if (x.ns >= r->stall.from_ns)
            count_exchange(r, &x, &answers[x.node]);
        if (!first_refusal && x.is_error && served && x.event > served->complete_event &&
            run_group_of(r, x.node) == r->stall.group)
            first_refusal = x.event;
    }
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        explain_answers(r, p, node, &answers[node]);
    free(answers);
    if (!first_refusal || r->groups == 1 || c->f == F_MOVE ||
        served->complete_ns > r->stall.from_ns + NS_PER_S)
        return;
    property_explain(p, "The last successful request for the shard was to %s, at %s.",
                     phrase_request(r, served).text, phrase_time(served->complete_ns).text);
    property_cite_event(p, served->complete_event);
    (void)explain_moves(r, p, c, 1U << r->stall.group, served->complete_event, first_refusal);
    /* Without replicas, the shard's state depends on this one node's recovery. */
    const uint32_t owner = r->stall.group + 1;
    if (r->groups == r->roster.nodes &&
        run_find_crash(r, owner, served->invoke_event, first_refusal))
        (void)explain_last_crash(r, p, owner, first_refusal);
    explain_old_messages(r, p, t, r->stall.group, served->invoke_event, first_refusal);
}
