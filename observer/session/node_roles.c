/* Tracks each node's roles and voting status for `orrery status`. */
#include "session/session_internal.h"

#include "base/must.h"
#include "base/wire.h"
#include "check/program_text.h"
#include "registry/subject.h"
#include "timeline/view/view.h"

#include <stdio.h>
#include <stdlib.h>

static void clear_voters(struct voters *v)
{
    free(v->votes);
    free(v->learns);
    *v = (struct voters){0};
}

static void store_voters(struct session *s, uint32_t node, const struct voters *v)
{
    if (node >= s->n_voters) {
        s->voters = must_grow(s->voters, s->n_voters, node + 1, sizeof *s->voters);
        s->n_voters = node + 1;
    }
    clear_voters(&s->voters[node]);
    s->voters[node] = *v;
}

static void update_roles(struct session *s, const struct entry *e)
{
    uint32_t body = e->head.body;
    if (e->node >= BELIEF_NODES_MAX ||
        (body != ORRERY__EVENT__BODY_START && body != ORRERY__EVENT__BODY_MOVE &&
         body != ORRERY__EVENT__BODY_VIEW))
        return;
    if (e->node >= s->n_roles) {
        s->roles = must_grow(s->roles, s->n_roles, e->node + 1, sizeof *s->roles);
        s->n_roles = e->node + 1;
    }
    roles_update(&s->roles[e->node], timeline_schema(s->timeline),
                 timeline_start_of(s->timeline, e->node, e->boot), e);
}

/* Gives the role "leader" to the node of a user's program that has won the latest term. No required
 * event says that a leader has stepped down, so the other nodes get no role. */
static void update_reported_leader(struct session *s, const struct entry *e)
{
    struct program_event event;
    if (e->node >= s->n_roles || !program_event_of(s->timeline, e, true, &event))
        return;
    struct roles *own = &s->roles[e->node];
    if (program_event_ends_term(&event, own->won_term))
        roles_clear_elected(own);
    if (event.kind != PROGRAM_ELECTED)
        return;
    own->won_term = event.term;
    (void)snprintf(own->elected, sizeof own->elected, "leader");
    for (struct roles *other = s->roles; other < s->roles + s->n_roles; other++)
        if (other->won_term != own->won_term)
            roles_clear_elected(other->won_term < own->won_term ? other : own);
}

void node_roles_update(struct session *s, const struct entry *e)
{
    bool trace = e->head.body == ORRERY__EVENT__BODY_TRACE;
    update_roles(s, e);
    if (trace && e->node <= s->program_nodes)
        update_reported_leader(s, e);
    if (!trace && e->head.body != ORRERY__EVENT__BODY_VIEW)
        return;
    const Orrery__Instance *i = timeline_instance(s->timeline, e);
    const struct subject *subject = i ? subject_find(i->protocol) : NULL;
    const struct schema_type *type = trace ? timeline_trace_type(s->timeline, e) : NULL;
    if (trace && subject && subject->membership && e->node < s->n_roles)
        roles_update(&s->roles[e->node], NULL, timeline_start_of(s->timeline, e->node, e->boot), e);
    if (!subject || !subject->voters || (trace && !type))
        return;
    struct voters v;
    if (subject->voters(trace ? schema_name(type) : i->view_type,
                        trace ? trace_body(e->head.payload) : wire_bytes(e->head.payload, 1), &v))
        store_voters(s, e->node, &v);
}

void node_roles_free(struct session *s)
{
    for (uint32_t i = 0; i < s->n_voters; i++)
        clear_voters(&s->voters[i]);
    free(s->voters);
    free(s->roles);
}

static bool is_alive(const struct session *s, uint32_t node)
{
    struct cluster_node n;
    return s->cluster->ops->node(s->cluster, node, &n) &&
           (n.state == NODE_RUNNING || n.state == NODE_PAUSED);
}

static bool is_leader(const struct session *s, uint32_t node)
{
    return is_alive(s, node) &&
           timeline_view_state_at(s->view, node, timeline_view_newest_ns(s->view)) ==
               VIEW_IN_CHARGE;
}

static bool contains_node(const uint32_t *all, size_t n, uint32_t node)
{
    for (size_t i = 0; i < n; i++)
        if (all[i] == node)
            return true;
    return false;
}

static void copy_membership(const struct voters *v, uint32_t node, Orrery__NodeStatus *into)
{
    into->votes |= contains_node(v->votes, v->n_votes, node);
    into->learns |= contains_node(v->learns, v->n_learns, node);
}

static void copy_roles(const struct session *s, uint32_t node, Orrery__NodeStatus *into)
{
    struct cluster_node n;
    if (node >= s->n_roles ||
        (s->cluster->ops->node(s->cluster, node, &n) && n.state == NODE_REMOVED))
        return;
    const struct roles *r = &s->roles[node];
    into->roles = must_alloc(3, sizeof *into->roles);
    if (*r->elected && is_alive(s, node))
        into->roles[into->n_roles++] = must_copy(r->elected);
    if (*r->fixed)
        into->roles[into->n_roles++] = must_copy(r->fixed);
}

/* Fills in a node's roles and voting status. The voting status comes from the leader's membership
 * list, or from the node's own list if there is no leader. */
void node_roles_fill_status(const struct session *s, uint32_t node, Orrery__NodeStatus *into)
{
    bool led = false;
    copy_roles(s, node, into);
    into->leads = is_leader(s, node);
    for (uint32_t i = 1; i < s->n_voters; i++)
        if (s->voters[i].votes && is_leader(s, i)) {
            copy_membership(&s->voters[i], node, into);
            led = true;
        }
    if (!led && node < s->n_voters)
        copy_membership(&s->voters[node], node, into);
}
