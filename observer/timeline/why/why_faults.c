/* Finds the fault that kept a node from receiving messages, or the repair that restored them. */
#include "timeline/why/why_internal.h"

#include "timeline/pattern/pattern.h"

/* If an event does not say how long its node waited, a delay up to this length is not blamed. */
enum { HARMLESS_DELAY_NS = 100000000 };

size_t why_count_landmarks_before(const struct landmarks *m, uint64_t ordinal)
{
    size_t low = 0, high = m->n_moments;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (m->moments[middle].ordinal < ordinal)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint64_t why_find_landmark(const struct why_search *w, uint32_t lane, uint32_t body,
                           uint64_t before)
{
    const struct landmarks *m = w->marks;
    for (size_t i = why_count_landmarks_before(m, before); i > 0; i--)
        if (m->moments[i - 1].lane == lane && m->moments[i - 1].body == body)
            return m->moments[i - 1].ordinal;
    return 0;
}

uint64_t why_find_election_win(struct why_search *w, uint32_t node, const struct entry *before)
{
    const struct landmarks *m = w->marks;
    const uint64_t ordinal = before->ordinal;
    const struct state_change *is = landmarks_state_at(m, node, before->head.mono_ns);
    struct entry e;
    struct why_step s;
    if (!is || is->state != VIEW_IN_CHARGE)
        return 0;
    for (size_t i = why_count_landmarks_before(m, ordinal); i > 0 && m->moments[i - 1].ns >= is->ns;
         i--) {
        const struct moment *at = &m->moments[i - 1];
        if (at->lane != node || at->body != ORRERY__EVENT__BODY_MOVE || at->ns != is->ns ||
            !why_read_event(w, at->ordinal, &e))
            continue;
        why_read_step(w, &e, false, &s);
        if (s.role == at->ordinal)
            return s.role;
    }
    return 0;
}

/* --- the effects of commands --- */

static bool contains_node(uint32_t node, const uint32_t *nodes, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (nodes[i] == node)
            return true;
    return false;
}

/* A network link on which no message arrived. Node `at` was waiting for a message from node `from`,
 * or from any node if `from` is 0. */
struct silent_link {
    uint32_t from, at;
    uint64_t silent_ns;
    /* True if the awaited message is a reply. A fault in either direction can then be the cause. */
    bool answers;
};

static bool partition_blocks_link(const Orrery__Cut *c, const struct silent_link *link)
{
    bool forward = contains_node(link->at, c->b, c->n_b) &&
                   (!link->from || contains_node(link->from, c->a, c->n_a));
    bool back = contains_node(link->at, c->a, c->n_a) &&
                (!link->from || contains_node(link->from, c->b, c->n_b));
    return forward || (back && (!c->one_way || link->answers));
}

/* Returns whether a link command for `from` and `to` affects this link. Node 0 means all nodes. */
static bool matches_link(uint32_t from, uint32_t to, bool one_way, const struct silent_link *link)
{
    bool forward = (!from || from == link->from) && (!to || to == link->at);
    bool back = (!to || to == link->from) && (!from || from == link->at);
    return forward || (back && (!one_way || link->answers));
}

static bool heals_link(const Orrery__Command *c, const struct silent_link *link)
{
    if (c->verb_case == ORRERY__COMMAND__VERB_HEAL)
        return c->heal->n_nodes == 0 || contains_node(link->at, c->heal->nodes, c->heal->n_nodes) ||
               contains_node(link->from, c->heal->nodes, c->heal->n_nodes);
    if (c->verb_case == ORRERY__COMMAND__VERB_HOLD)
        return c->hold->off && matches_link(c->hold->from, c->hold->to, true, link);
    return c->verb_case == ORRERY__COMMAND__VERB_LINK &&
           ((c->link->has_cut && !c->link->cut) || (c->link->has_loss && c->link->loss <= 0)) &&
           matches_link(c->link->from, c->link->to, c->link->one_way, link);
}

static bool blocks_link(const Orrery__Command *c, const struct silent_link *link)
{
    switch (c->verb_case) {
    case ORRERY__COMMAND__VERB_CUT:
        return partition_blocks_link(c->cut, link);
    case ORRERY__COMMAND__VERB_LINK:
        return (c->link->cut || c->link->loss >= 1) &&
               matches_link(c->link->from, c->link->to, c->link->one_way, link);
    case ORRERY__COMMAND__VERB_HOLD:
        return !c->hold->off && matches_link(c->hold->from, c->hold->to, true, link);
    default:
        return false;
    }
}

static bool pauses_node(const Orrery__Command *c, uint32_t node)
{
    return c->verb_case == ORRERY__COMMAND__VERB_PAUSE &&
           contains_node(node, c->pause->nodes, c->pause->n_nodes);
}

static bool resumes_node(const Orrery__Command *c, uint32_t node)
{
    return c->verb_case == ORRERY__COMMAND__VERB_RESUME &&
           contains_node(node, c->resume->nodes, c->resume->n_nodes);
}

/* Returns whether the command ends the node's process. This works even before the Exit event has
 * arrived. */
static bool terminates_node(const Orrery__Command *c, uint32_t node)
{
    const Orrery__Nodes *nodes = c->verb_case == ORRERY__COMMAND__VERB_KILL     ? c->kill
                                 : c->verb_case == ORRERY__COMMAND__VERB_STOP   ? c->stop
                                 : c->verb_case == ORRERY__COMMAND__VERB_REMOVE ? c->remove
                                                                                : NULL;
    if (c->verb_case == ORRERY__COMMAND__VERB_POWER)
        return contains_node(node, c->power->nodes, c->power->n_nodes);
    return nodes && contains_node(node, nodes->nodes, nodes->n_nodes);
}

/* --- searching for a fault on one link --- */

struct fault_search {
    struct silent_link link;
    bool leaderless;   /* True if the waiting node did not know which node was the leader. */
    uint64_t since_ns; /* A fault that ended before this time cannot be the cause. */
    /* If true, search for the repair that restored the link instead of a fault. */
    bool find_repair;
    bool own_pause_only; /* If true, search only for a command that paused the waiting node. */
    /* If true, accept a fault that cut the waiting node off from any of its peers. */
    bool any_peer;
    bool healed, from_back, at_back, delay_replaced, disk_replaced;
    uint64_t partial_fault; /* The latest fault that only loses or delays some messages, or 0. */
};

static bool is_partial_fault(struct fault_search *p, const Orrery__Command *c, uint64_t ns)
{
    const struct silent_link *link = &p->link;
    const uint64_t harmless_ns = link->silent_ns ? link->silent_ns / 2 : HARMLESS_DELAY_NS;
    bool found = false;
    if (c->verb_case == ORRERY__COMMAND__VERB_LINK && !p->healed &&
        matches_link(c->link->from, c->link->to, c->link->one_way, link)) {
        found = (c->link->loss > 0 && c->link->loss < 1) ||
                (!p->delay_replaced && c->link->delay_ns > harmless_ns);
        p->delay_replaced |= ns < p->since_ns && c->link->has_delay_ns;
    } else if (c->verb_case == ORRERY__COMMAND__VERB_DISK && link->answers &&
               contains_node(link->from, c->disk->nodes, c->disk->n_nodes)) {
        found = !p->disk_replaced && c->disk->slow_ns > harmless_ns;
        p->disk_replaced |= ns < p->since_ns && (c->disk->has_slow_ns || c->disk->well);
    }
    return found && !p->find_repair && !p->own_pause_only;
}

static bool command_is_cause(struct fault_search *p, const Orrery__Command *c, uint64_t ns)
{
    const struct silent_link *link = &p->link;
    /* True if the command ran before the node began to wait. If such a command is a repair, the
     * fault that it repaired cannot be the cause. */
    bool late = ns < p->since_ns;
    if (p->find_repair)
        return !late &&
               (heals_link(c, link) || resumes_node(c, link->from) || resumes_node(c, link->at));
    if (!p->healed && !p->own_pause_only && blocks_link(c, link))
        return true;
    if ((!p->from_back && link->from &&
         (pauses_node(c, link->from) || terminates_node(c, link->from))) ||
        (!p->at_back && pauses_node(c, link->at)))
        return true;
    p->healed |= late && heals_link(c, link);
    p->from_back |= late && resumes_node(c, link->from);
    p->at_back |= late && (resumes_node(c, link->at) || terminates_node(c, link->at));
    return false;
}

static bool event_is_cause(struct fault_search *p, const struct moment *m, const struct entry *e)
{
    if (m->body == ORRERY__EVENT__BODY_EXIT)
        return !p->find_repair && (!p->from_back || (p->any_peer && m->ns >= p->since_ns));
    if (m->body == ORRERY__EVENT__BODY_SPAWN) {
        /* Record that the sender restarted, which rules out its earlier exit as the cause. This
         * does not apply if the node was waiting for a leader, because a leader loses its role when
         * it restarts. */
        p->from_back |= !p->leaderless && (p->any_peer || m->ns < p->since_ns);
        return p->find_repair && m->ns >= p->since_ns;
    }
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (o && o->command && !p->partial_fault && is_partial_fault(p, o->command, m->ns))
        p->partial_fault = m->ordinal;
    bool found = o && o->command && command_is_cause(p, o->command, m->ns);
    if (o)
        orrery__operator__free_unpacked(o, NULL);
    return found;
}

static bool is_relevant_landmark(const struct fault_search *p, const struct moment *m)
{
    bool process = m->body == ORRERY__EVENT__BODY_EXIT || m->body == ORRERY__EVENT__BODY_SPAWN;
    return m->body == ORRERY__EVENT__BODY_OPERATOR ||
           (process && !p->own_pause_only &&
            (p->any_peer || (p->link.from && m->lane == p->link.from)));
}

/* If `fault` is an exit caused by a command that stopped several nodes, returns that command.
 * Otherwise returns `fault`. This avoids blaming one node when we do not know which one was
 * silent. */
static uint64_t prefer_multi_node_command(struct why_search *w, uint64_t fault)
{
    const struct landmarks *m = w->marks;
    struct entry e;
    if (!why_read_event(w, fault, &e) || e.head.body != ORRERY__EVENT__BODY_EXIT)
        return fault;
    const uint64_t command = e.cause;
    if (!why_read_event(w, command, &e) || e.head.body != ORRERY__EVENT__BODY_OPERATOR)
        return fault;
    Orrery__Operator *o = orrery__operator__unpack(NULL, e.head.payload.len, e.head.payload.base);
    uint32_t ended = 0;
    for (uint32_t node = 1; o && o->command && node < m->n_lanes; node++)
        ended += terminates_node(o->command, node);
    if (o)
        orrery__operator__free_unpacked(o, NULL);
    return ended > 1 ? command : fault;
}

/* Returns the event that the search asks for, or 0. If the silent node is known, a fault that
 * blocks all of its messages takes precedence over a later partial fault. */
static uint64_t find_root_cause(struct why_search *w, struct fault_search *p, uint64_t before)
{
    const struct landmarks *m = w->marks;
    const uint32_t cost = w->cost;
    uint64_t found = 0;
    struct entry e;
    for (size_t i = why_count_landmarks_before(m, before); i > 0 && !found; i--) {
        const struct moment *at = &m->moments[i - 1];
        if (!is_relevant_landmark(p, at))
            continue;
        if ((p->find_repair && at->ns < p->since_ns) || !why_read_event(w, at->ordinal, &e))
            break;
        if (event_is_cause(p, at, &e))
            found = at->ordinal;
        else if (p->leaderless || p->any_peer)
            found = p->partial_fault;
    }
    w->cost = cost; /* A long search must leave enough of the budget to describe its result. */
    return found ? found : p->partial_fault;
}

static bool find_and_add_root_cause(struct why_search *w, struct fault_search *p, uint64_t before)
{
    const uint64_t found = find_root_cause(w, p, before);
    struct entry e;
    if (!found || !why_read_event(w, p->any_peer ? prefer_multi_node_command(w, found) : found, &e))
        return false;
    w->fault = p->find_repair ? 0 : e.ordinal;
    why_describe_fault(w, &e, why_add_turning_point(w, WHY_ROOT, &e));
    return true;
}

/* Returns the node that most recently became the leader before `ns`, other than `excluded`. */
uint32_t why_last_leader(const struct why_search *w, uint32_t excluded, uint64_t ns)
{
    const struct landmarks *m = w->marks;
    uint32_t found = 0;
    uint64_t newest = 0;
    for (uint32_t lane = 1; lane < m->n_lanes; lane++) {
        const struct lane_states *l = &m->lanes[lane];
        for (size_t i = l->n; i > 0 && lane != excluded; i--) {
            if (l->all[i - 1].state != VIEW_IN_CHARGE || l->all[i - 1].ns >= ns)
                continue;
            if (l->all[i - 1].ns >= newest) {
                newest = l->all[i - 1].ns;
                found = lane;
            }
            break;
        }
    }
    return found;
}

static struct fault_search make_fault_search(uint32_t from, uint32_t at, uint64_t silent_ns,
                                             uint64_t ns)
{
    return (struct fault_search){.link = {from, at, silent_ns, false},
                                 .since_ns = ns > silent_ns ? ns - silent_ns : 0};
}

bool why_explain_silence(struct why_search *w, uint32_t from, uint32_t at, uint64_t silent_ns,
                         const struct entry *before)
{
    return why_explain_no_reply(w, from, at, silent_ns, false, before);
}

bool why_explain_no_reply(struct why_search *w, uint32_t from, uint32_t at, uint64_t silent_ns,
                          bool asked, const struct entry *before)
{
    const uint64_t ordinal = before->ordinal, ns = before->head.mono_ns;
    const bool leaderless = !from;
    if (leaderless)
        from = why_last_leader(w, at, ns);
    struct fault_search p = make_fault_search(from, at, silent_ns, ns);
    p.leaderless = leaderless;
    p.link.answers = asked;
    return find_and_add_root_cause(w, &p, ordinal);
}

/* Adds the fault that kept a reply from arriving, if it is of the wanted kind. */
static bool add_fault_of_link(struct why_search *w, uint32_t from, uint32_t at, uint64_t silent_ns,
                              bool partial, const struct entry *before)
{
    struct fault_search p = make_fault_search(from, at, silent_ns, before->head.mono_ns);
    p.link.answers = true;
    const uint64_t fault = find_root_cause(w, &p, before->ordinal);
    struct entry e;
    if (!fault || partial != (fault == p.partial_fault) ||
        !why_read_event(w, prefer_multi_node_command(w, fault), &e))
        return false;
    why_describe_fault(w, &e, why_add_turning_point(w, WHY_JOINT_FAULT, &e));
    return true;
}

bool why_explain_blocked_call(struct why_search *w, uint32_t caller, uint32_t callee,
                              uint64_t waited_ns, const struct entry *before)
{
    return add_fault_of_link(w, callee, caller, waited_ns, false, before);
}

static bool add_faults_of_group(struct why_search *w, uint32_t member, bool partial,
                                uint64_t silent_ns, const struct entry *before)
{
    const Orrery__Start *group = timeline_start(w->t, member);
    bool found = false;
    for (uint32_t peer = 1; group && peer < timeline_lanes(w->t); peer++) {
        const Orrery__Start *other = timeline_start(w->t, peer);
        if (other && pattern_same_kind(group, other))
            found |= add_fault_of_link(w, peer, before->node, silent_ns, partial, before);
    }
    return found;
}

bool why_explain_silent_group(struct why_search *w, uint32_t member, uint64_t silent_ns,
                              const struct entry *before)
{
    return add_faults_of_group(w, member, false, silent_ns, before) ||
           add_faults_of_group(w, member, true, silent_ns, before);
}

bool why_explain_late_timer(struct why_search *w, uint32_t at, uint64_t late_ns,
                            const struct entry *before)
{
    struct fault_search p = make_fault_search(0, at, late_ns, before->head.mono_ns);
    p.own_pause_only = true;
    return find_and_add_root_cause(w, &p, before->ordinal);
}

bool why_explain_lost_peers(struct why_search *w, uint32_t at, uint64_t late_ns,
                            const struct entry *before)
{
    struct fault_search p = make_fault_search(0, at, late_ns, before->head.mono_ns);
    p.any_peer = true;
    return find_and_add_root_cause(w, &p, before->ordinal);
}

bool why_explain_recovery(struct why_search *w, uint32_t from, uint32_t at, uint64_t silent_ns,
                          const struct entry *before)
{
    struct fault_search p = make_fault_search(from, at, silent_ns, before->head.mono_ns);
    p.find_repair = true;
    return find_and_add_root_cause(w, &p, before->ordinal);
}

/* --- searching for any fault --- */

struct repairs_seen { /* The repairs found so far while searching backward. */
    uint32_t back[32];
    size_t n_back;
    bool healed;
};

static void record_recovered_nodes(struct repairs_seen *u, const uint32_t *nodes, size_t n)
{
    for (size_t i = 0; i < n && u->n_back < sizeof u->back / sizeof *u->back; i++)
        u->back[u->n_back++] = nodes[i];
}

static bool fault_is_unrepaired(const struct repairs_seen *u, const Orrery__Command *c)
{
    const Orrery__Nodes *paused = c->verb_case == ORRERY__COMMAND__VERB_PAUSE ? c->pause : NULL;
    for (size_t i = 0; paused && i < paused->n_nodes; i++)
        if (!contains_node(paused->nodes[i], u->back, u->n_back))
            return true;
    bool bad = c->verb_case == ORRERY__COMMAND__VERB_LINK &&
               ((c->link->has_cut && c->link->cut) || (c->link->has_loss && c->link->loss > 0));
    return !u->healed && (bad || c->verb_case == ORRERY__COMMAND__VERB_CUT);
}

static bool is_wanted_fault_or_repair(struct repairs_seen *u, bool find_repair,
                                      const struct moment *m, const struct entry *e)
{
    if (m->body == ORRERY__EVENT__BODY_SPAWN)
        record_recovered_nodes(u, &m->lane, 1);
    if (m->body != ORRERY__EVENT__BODY_OPERATOR)
        return !find_repair && m->body == ORRERY__EVENT__BODY_EXIT &&
               !contains_node(m->lane, u->back, u->n_back);
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const Orrery__Command *c = o ? o->command : NULL;
    const bool resumes = c && c->verb_case == ORRERY__COMMAND__VERB_RESUME;
    const bool restarts = c && c->verb_case == ORRERY__COMMAND__VERB_RESTART;
    if (resumes)
        record_recovered_nodes(u, c->resume->nodes, c->resume->n_nodes);
    u->healed |= c && c->verb_case == ORRERY__COMMAND__VERB_HEAL;
    bool found = find_repair ? resumes || restarts || u->healed : c && fault_is_unrepaired(u, c);
    if (o)
        orrery__operator__free_unpacked(o, NULL);
    return found;
}

static uint64_t find_latest_fault_or_repair(struct why_search *w, bool find_repair, uint64_t before)
{
    const struct landmarks *m = w->marks;
    struct repairs_seen u = {.n_back = 0};
    struct entry e;
    uint64_t found = 0;
    for (size_t i = why_count_landmarks_before(m, before); i > 0 && !found; i--) {
        const struct moment *at = &m->moments[i - 1];
        if (at->body != ORRERY__EVENT__BODY_OPERATOR && at->body != ORRERY__EVENT__BODY_EXIT &&
            at->body != ORRERY__EVENT__BODY_SPAWN)
            continue;
        if (!why_read_event(w, at->ordinal, &e))
            break;
        if (is_wanted_fault_or_repair(&u, find_repair, at, &e))
            found = prefer_multi_node_command(w, at->ordinal);
    }
    return found;
}

bool why_add_active_fault(struct why_search *w, uint64_t ordinal)
{
    struct entry e;
    if (!why_read_event(w, find_latest_fault_or_repair(w, false, ordinal), &e))
        return false;
    w->fault = e.ordinal;
    why_describe_fault(w, &e, why_add_turning_point(w, WHY_ROOT, &e));
    return true;
}

bool why_add_latest_fault_or_repair(struct why_search *w, bool find_repair,
                                    const struct entry *before)
{
    const uint64_t command = why_find_landmark(w, 0, ORRERY__EVENT__BODY_OPERATOR, before->ordinal);
    const uint64_t found = find_latest_fault_or_repair(w, find_repair, before->ordinal);
    struct entry e;
    if (!why_read_event(w, found ? found : command, &e))
        return false;
    w->fault = find_repair ? 0 : found;
    why_describe_fault(w, &e, why_add_turning_point(w, WHY_ROOT, &e));
    return true;
}
