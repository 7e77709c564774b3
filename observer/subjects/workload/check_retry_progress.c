/* Checks that a store whose clients retry serves every request, and keeps its disks small. Both
 * are required only of a group's majority that has been connected for liveness_ms. */
#include "subjects/workload/check_retry.h"

#include "base/wire.h"
#include "cluster/units.h"

#include <inttypes.h>

/* Returns the period's ID for the connected nodes that include a majority of the group, or 0. */
static uint32_t connected_majority(const struct run *r, const struct period *p, int64_t group)
{
    const uint32_t size = r->roster.nodes / r->groups;
    const uint32_t *members = p->group + 1 + (uint64_t)group % r->groups * size;
    for (uint32_t i = 0; i < size; i++) {
        uint32_t count = 0;
        for (uint32_t k = 0; k < size; k++)
            count += members[k] == members[i];
        if (count > size / 2)
            return members[i];
    }
    return 0;
}

/* --- liveness --- */

/* Returns the group that had to serve the call throughout the stall, or -1 if its shard was
 * moving. */
static int64_t responsible_group(const struct run *r, const struct call *c, struct stall stall)
{
    int64_t owner = call_shard(c) % r->groups;
    if (c->f == F_MOVE)
        return c->to;
    for (const struct call *m = r->calls; m < r->calls + r->n_calls && m->invoke_ns < stall.to_ns;
         m++) {
        if (!call_moves_shard_of(m, c))
            continue;
        if (!call_ok(m) || m->complete_ns > stall.from_ns)
            return -1;
        owner = m->to;
    }
    return owner;
}

/* Points out a member of the majority that stayed behind its group's last commit. */
static void explain_lagging_member(struct run *r, struct property *p, const struct period *period)
{
    const struct selection *events = &r->reports->events;
    const struct reported *commit = NULL;
    uint64_t end = 0;
    for (const struct reported *x = events->all;
         events->n && x < events->all + events->n && x->ns <= r->stall.to_ns; x++) {
        end = x->event + 1;
        if (x->kind == RAFT_COMMITTED && run_group_of(r, x->node) == r->stall.group)
            commit = x;
    }
    for (uint32_t node = 1;
         commit && commit->ns < r->stall.from_ns + NS_PER_S && node <= r->roster.nodes; node++) {
        const struct reported *x =
            reports_find_last(r, 1 << RAFT_APPLIED | 1 << RAFT_INSTALLED, node, 0, end);
        if (run_group_of(r, node) != r->stall.group || (x && x->index >= commit->index) ||
            period->group[node] != connected_majority(r, period, r->stall.group))
            continue;
        const struct phrase name = phrase_node(r, node);
        property_explain(p,
                         "%s had committed entry %" PRId64 " at %s, but %s never got beyond entry "
                         "%" PRId64 " in that time.%s",
                         phrase_node(r, commit->node).text, commit->index,
                         phrase_time(commit->ns).text, name.text, x ? x->index : 0,
                         r->replaces_disk ? " If the leader has discarded the entries that a "
                                            "follower needs, it must send its snapshot."
                                          : "");
        property_cite_event(p, commit->event);
        return;
    }
}

static void report_stall(struct run *r, const struct call *c, const struct period *period,
                         struct stall stall)
{
    struct property *p = property_fail(r, PROPERTY_LIVENESS, "a request was not served within %g s",
                                       (double)r->reports->liveness_ns / 1e9);
    if (!p)
        return;
    r->stall = stall;
    property_explain(p, "From %s to %s, a client kept asking to %s.",
                     phrase_time(stall.from_ns).text, phrase_time(stall.to_ns).text,
                     phrase_request(r, c).text);
    if (period->healthy)
        property_explain(p, "No node was down or cut off in that time.");
    else if (r->roster.nodes > r->groups)
        property_explain(p, "In that time, %s were running and could reach each other.",
                         phrase_group(r, period, connected_majority(r, period, stall.group)).text);
    if (r->groups > 1 && c->f != F_MOVE)
        property_explain(p, "Group %u owned shard %" PRId64 ", so it had to answer%s.", stall.group,
                         call_shard(c), period->healthy ? "" : " without help from another group");
    property_cite_event(p, period->healthy ? 0 : period->event);
    property_cite_event(p, c->invoke_event);
    explain_lagging_member(r, p, period);
    p->trace = retry_diagnose_stall;
    p->subject = c;
}

static void check_served(struct run *r, const struct call *c, const struct period *period)
{
    const uint64_t since = c->resumed_ns ? c->resumed_ns : c->invoke_ns;
    struct stall stall = {.from_ns = since > period->begin_ns ? since : period->begin_ns};
    stall.to_ns = stall.from_ns + r->reports->liveness_ns;
    if (stall.to_ns >= period->end_ns || stall.to_ns >= c->complete_ns)
        return;
    const int64_t group = responsible_group(r, c, stall);
    const uint32_t nodes = group < 0 ? 0 : connected_majority(r, period, group);
    stall.group = (uint32_t)group;
    if (nodes && (c->f != F_MOVE || nodes == connected_majority(r, period, c->from)))
        report_stall(r, c, period, stall);
}

static void report_failed_request(struct run *r, const struct call *c)
{
    struct property *p = property_fail(r, PROPERTY_LIVENESS, "the request to %s never succeeded",
                                       phrase_request(r, c).text);
    if (!p || c->failure != WORKLOAD__FAILURE__TIMEOUT) {
        property_set_tracer(p, diagnose_request, c);
        return;
    }
    r->stall = (struct stall){c->invoke_ns > r->recovery_ns ? c->invoke_ns : r->recovery_ns,
                              c->complete_ns, 0};
    const int64_t group = responsible_group(r, c, r->stall);
    r->stall.group = group < 0 ? r->groups : (uint32_t)group;
    property_explain(p, "A client kept asking from %s to %s, although no fault was in effect.",
                     phrase_time(r->stall.from_ns).text, phrase_time(r->stall.to_ns).text);
    property_set_tracer(p, retry_diagnose_stall, c);
}

/* --- disks --- */

static void report_large_disk(struct run *r, const struct entry *e, uint64_t bytes, uint64_t values)
{
    const struct member *m = &r->members[e->node];
    const struct phrase node = phrase_node(r, e->node);
    struct property *p = property_fail(r, PROPERTY_DISK, "the disk of %s exceeded %g bytes",
                                       node.text, r->max_disk_bytes);
    property_explain(p, "At %s, it held %" PRIu64 " bytes in %s.", phrase_time(r->check->now).text,
                     bytes, counted(values, "value").text);
    if (!m->replace_event)
        property_explain(p, "%s had never replaced the contents of its disk with a snapshot.",
                         node.text);
    else
        property_explain(p, "Its last replace had written %" PRIu64 " bytes. %s", m->replace_bytes,
                         2 * (double)m->replace_bytes > r->max_disk_bytes
                             ? "That value must not grow with the number of requests, so keep one "
                               "result for each client, and no applied entries."
                             : "Take the next snapshot sooner, even if another node lags behind.");
    property_cite_event(p, m->replace_event);
    property_cite_event(p, e->ordinal);
}

/* A node that is cut off cannot commit, so it cannot compact its log either. */
static bool must_keep_disk_small(const struct run *r, uint32_t node)
{
    const struct reports *s = r->reports;
    if (!(r->max_disk_bytes > 0) || !r->retrying || s->n_periods == 0)
        return false;
    const struct period *now = &s->periods[s->n_periods - 1];
    return now->group[node] && r->check->now >= now->begin_ns + s->liveness_ns &&
           now->group[node] == connected_majority(r, now, run_group_of(r, node));
}

void retry_record_disk(struct run *r, const struct entry *e, struct bytes body)
{
    enum { TYPE = 1, VALUES = 2, BYTES = 3 };
    const uint64_t bytes = wire_number(body, BYTES);
    if (e->node > r->roster.nodes)
        return;
    if (bytes_equal(wire_bytes(body, TYPE), bytes_str("replace"))) {
        r->replaces_disk = true;
        r->members[e->node].replace_event = e->ordinal;
        r->members[e->node].replace_bytes = bytes;
    }
    if (!must_keep_disk_small(r, e->node))
        return;
    r->disk_checks++;
    r->largest_disk = bytes > r->largest_disk ? bytes : r->largest_disk;
    if ((double)bytes > r->max_disk_bytes)
        report_large_disk(r, e, bytes, wire_number(body, VALUES));
}

void retry_check_errors(struct run *r)
{
    for (const struct call *c = r->calls; c < r->calls + r->n_calls; c++)
        if (c->complete_event && !call_ok(c) && c->failure == WORKLOAD__FAILURE__ERROR_REPLY)
            report_failed_request(r, c);
}

void retry_check_progress(struct run *r)
{
    const struct call *end = r->calls + r->n_calls;
    for (const struct call *c = r->calls; c < end; c++)
        for (size_t i = 0; i < r->reports->n_periods; i++)
            check_served(r, c, &r->reports->periods[i]);
    for (const struct call *c = r->calls; c < end; c++)
        if (c->complete_event && c->failure == WORKLOAD__FAILURE__TIMEOUT)
            report_failed_request(r, c);
    property_pass(r, PROPERTY_LIVENESS, r->n_calls, "every request was served in time");
    /* A leader that cannot commit cannot compact its log, so a large disk is only a consequence. */
    if (r->properties[PROPERTY_LIVENESS].verdict == VERDICT_REFUTED)
        r->properties[PROPERTY_DISK].used = false;
    else if (r->max_disk_bytes > 0)
        property_pass(r, PROPERTY_DISK, r->disk_checks,
                      "the largest disk held %" PRIu64 " bytes, and the limit is %g",
                      r->largest_disk, r->max_disk_bytes);
}
