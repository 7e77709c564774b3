/* Says through which coordinators reads and writes can reach their quorums. */
#include "subjects/quorum/incidents.h"

#include <stdlib.h>
#include <string.h>

void quorum_track_replicas(struct tracker *t, const struct entry *e)
{
    struct coordinator *node = &((struct story *)t->state)->nodes[e->node];
    const Orrery__Start *start = timeline_start_of(t->timeline, e->node, e->boot);
    const Orrery__Setting *m =
        e->head.body == BODY(SETTING)
            ? tracker_unpack(t, &orrery__setting__descriptor, e->head.payload)
            : NULL;
    if (!start || !start->n_instances)
        return;
    if (!m)
        *node = (struct coordinator){0};
    for (size_t i = 0; i < (m ? m->n_settings : start->instances[0]->n_settings); i++) {
        const Orrery__KeyValue *given = m ? m->settings[i] : start->instances[0]->settings[i];
        node_set named = 0;
        for (const char *at = strchr(given->value, 'n'); at; at = strchr(at + 1, 'n'))
            named |= node_bit(strtoul(at + 1, NULL, 10));
        if (m && (strcmp(given->key, "n") == 0 || strcmp(given->key, "replicas") == 0))
            node->moved_by = incident_id(cause_of_setting(t, e->node, NULL));
        node->listed = strcmp(given->key, "replicas") == 0 ? named : node->listed;
        node->former =
            strcmp(given->key, "former") == 0 ? named & t->nodes[e->node].members : node->former;
    }
}

node_set quorum_replicas(const struct tracker *t, uint32_t node, uint64_t n)
{
    const struct coordinator *c = &((const struct story *)t->state)->nodes[node];
    node_set first = 0;
    n = n ? n : tracker_setting(t, node, "n");
    FOR_NODES (member, t->nodes[node].members)
        first |= set_size(first) < n ? node_bit(member) : 0;
    return set_size(c->listed) == n ? c->listed & t->nodes[node].members : first;
}

void quorum_describe_role(const struct tracker *t, struct incident_step *s, uint32_t node)
{
    node_set replicas = quorum_replicas(t, node, 0);
    /* If only some of the members are replicas, the fault's own sentence names that role. */
    if (set_has(replicas, node) && replicas != t->members)
        return;
    FOR_NODES (other, t->members)
        if (quorum_replicas(t, other, 0) != replicas || set_size(replicas) < 2)
            return;
    if (set_has(replicas, node) && strcmp(roles_name(&t->nodes[node].roles), "replica") == 0)
        return; /* Its role already says so. */
    step_append(s, "It is %s of the %s.", set_has(replicas, node) ? "one" : "not one",
                COUNT(set_size(replicas), "", "replicas"));
}

/* One coordinator's quorum sizes, and the sets of operations that can and cannot meet them. Any
 * other operation depends on substitutes. */
struct prospects {
    uint32_t r, w;
    unsigned working, blocked;
    unsigned lacking; /* The quorums that are out of reach. */
};

static struct prospects assess(const struct tracker *t, uint32_t node)
{
    const struct coordinator *c = &((const struct story *)t->state)->nodes[node];
    struct prospects p = {.r = (uint32_t)tracker_setting(t, node, "r"),
                          .w = (uint32_t)tracker_setting(t, node, "w")};
    node_set present = tracker_reachable(t, node) & t->nodes[node].members;
    uint32_t strict = set_size(present & quorum_replicas(t, node, 0));
    if (c->former && set_size(present & c->former) < strict)
        strict = set_size(present & c->former);
    uint32_t readers = tracker_setting(t, node, "sloppy") ? set_size(present) : strict,
             writers = tracker_setting(t, node, "hinted_handoff") ? readers : strict;
    /* A write that first reads the current version needs a read quorum as well. */
    unsigned reading = OP(READ) | (tracker_setting(t, node, "read_first") ? OP(WRITE) : 0);
    p.working = (OP(READ) | (strict < p.w ? 0 : OP(WRITE))) & ~(strict < p.r ? reading : 0);
    p.lacking = (readers < p.r ? OP(READ) : 0) | (writers < p.w ? OP(WRITE) : 0);
    p.blocked = p.lacking | (readers < p.r ? reading : 0);
    return p;
}

struct causes quorum_find_blockers(const struct tracker *t, node_set coordinators)
{
    struct causes causes = {0};
    FOR_NODES (node, coordinators) {
        struct prospects p = assess(t, node);
        node_set replicas = quorum_replicas(t, node, 0);
        const uint32_t quorums[] = {p.r, p.w};
        uint32_t reachable = set_size(replicas & tracker_reachable(t, node));
        causes_merge(&causes, causes_of_setting(t, node, "r", 1, reachable));
        causes_merge(&causes, causes_of_setting(t, node, "w", 1, reachable));
        for (size_t i = 0; i < 2; i++)
            causes_merge(&causes, causes_of_wait(t, WAIT(node, replicas, t->now.ns,
                                                         .spare = set_size(replicas) - quorums[i],
                                                         .endless = true)));
    }
    return causes;
}

static struct phrase format_sizes(struct prospects p, unsigned operations)
{
    return operations == OP(READ)    ? phrase_of("R = %u", p.r)
           : operations == OP(WRITE) ? phrase_of("W = %u", p.w)
                                     : phrase_of("W = %u and R = %u", p.w, p.r);
}

static void append_node_state(const struct tracker *t, struct outlook *o, node_set nodes,
                              const char *state)
{
    if (nodes)
        outlook_append(o, "%s %s %s.", NAMES(t, nodes), agree(nodes, "is", "are"), state);
}

/* Whether a substitute can answer differs from key to key, so this makes no claim. */
static void describe_sloppy_quorum(const struct tracker *t, const struct incident *x,
                                   struct outlook *o, node_set nodes)
{
    if (!o->n_claims)
        o->state = requests_failed_since(t, x)                            ? STATE(DEGRADED)
                   : t->requests.succeeded > x->requests_before.succeeded ? state_when_working(x)
                                                                          : STATE(UNTESTED);
    outlook_append(o,
                   "%s can form a quorum only with substitutes, and a substitute counts for a read "
                   "only if it has the key.",
                   NAMES(t, nodes));
    outlook_append_requests(t, x, o);
}

static void claim_coordinator(const struct tracker *t, const struct incident *x, struct outlook *o,
                              uint32_t node, unsigned operation)
{
    struct prospects p = assess(t, node);
    bool works = p.working & operation;
    node_set present = tracker_reachable(t, node) & quorum_replicas(t, node, 0);
    CLAIM(t, x, o, operation, works ? VERDICT(WORKS) : VERDICT(BLOCKED), node_bit(node),
          !set_has(tracker_running(t), node) ? PHRASE("n%u is not running", node)
          : !present
              ? PHRASE("n%u cannot reach any replica", node)
              : PHRASE("n%u can reach %s%s and needs %s", node, works ? "" : "only ",
                       works ? COUNT(set_size(present), "replica", "replicas") : NAMES(t, present),
                       format_sizes(p, operation).text),
          .scope = "");
}

static void claim_availability(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t) & t->members, failing = 0, isolated = 0, improvising = 0,
             replicas = 0;
    node_set stalling = 0; /* The nodes whose disks may hold up a reply beyond the timeout. */
    bool absence = false;  /* Some node can read a key, but cannot show that one is missing. */
    bool delays = false;   /* The random delay of `store_ms` may exceed the timeout. */
    struct prospects all[NODE_SET_SIZE] = {0};
    FOR_NODES (node, running) {
        const struct tracked_node *n = &t->nodes[node];
        node_set own = quorum_replicas(t, node, 0);
        if (n->disk.active &&
            (!n->disk.delay_ns ||
             2 * n->disk.delay_ns >= MILLISECONDS(tracker_setting(t, node, "timeout_ms"))))
            stalling |= node_bit(node);
        all[node] = assess(t, node);
        replicas |= own;
        delays |=
            10 * tracker_setting(t, node, "store_ms") > tracker_setting(t, node, "timeout_ms");
        absence |= (all[node].working & OP(READ)) &&
                   set_size(own & tracker_reachable(t, node)) + all[node].w <=
                       tracker_setting(t, node, "n");
        failing |= all[node].blocked ? node_bit(node) : 0;
        isolated |= n->cut_to && (t->members & ~(n->cut_from & n->cut_to)) == node_bit(node)
                        ? node_bit(node)
                        : 0;
    }
    /* Coordinators with the same prospects share their claims. */
    for (node_set left = running; left;) {
        uint32_t first = set_next(left & failing ? left & failing : left, 0);
        struct prospects p = all[first];
        node_set group = 0, prompt = replicas & tracker_reachable(t, first) & ~stalling;
        FOR_NODES (node, left)
            group |= memcmp(&all[node], &p, sizeof p) == 0 ? node_bit(node) : 0;
        left &= ~group;
        CLAIM(t, x, o, p.blocked, VERDICT(BLOCKED), p.blocked ? group : 0,
              PHRASE("too few replicas are reachable for %s%s", format_sizes(p, p.lacking).text,
                     p.blocked == p.lacking ? "" : ", and a write reads first"),
              .tolerable = failing != running && !set_has(failing, story->reader) &&
                           !set_has(failing, story->writer));
        CLAIM(t, x, o, p.working, VERDICT(WORKS), p.working ? group : 0,
              CLAUSE("enough replicas are reachable %sfor %s",
                     group == running ? "" : PHRASE("from %s ", NAMES(t, group)),
                     format_sizes(p, p.working).text),
              .doubt = delays ? "storing a write can take longer than the timeout" : NULL,
              .caveat = (stalling & replicas) && set_size(prompt) < p.r
                            ? "a read can get stuck behind a write to a faulty disk"
                        : story->substitute_read_ns > x->root.ns
                            ? "a read needed a substitute, which has only some of the keys"
                            : NULL);
        improvising |= (p.working | p.blocked) == (OP(READ) | OP(WRITE)) ? 0 : group;
    }
    if (improvising)
        describe_sloppy_quorum(t, x, o, improvising);
    if (absence)
        outlook_append(o, "Reading a key that does not exist can still fail, because that takes "
                          "N - W + 1 replies.");
    uint32_t next = set_next(replicas & running, 0);
    if (failing) {
        append_node_state(t, o, t->down & t->all & replicas, "down");
        append_node_state(t, o, t->paused & replicas, "paused");
        append_node_state(t, o, isolated, "isolated");
    } else if (x->verb == VERB(KILL) && next) {
        outlook_suggest(o, PHRASE("Kill n%u as well", next), PHRASE("kill n%u", next));
    }
}

void quorum_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t writer = set_next(story->writers, 0), reader = set_next(story->readers, 0);
    if (t->in_lab_sandbox && set_size(story->writers) == 1 && set_size(story->readers) == 1 &&
        !tracker_setting(t, writer, "sloppy") && !tracker_setting(t, writer, "read_first")) {
        claim_coordinator(t, x, o, writer, OP(WRITE));
        claim_coordinator(t, x, o, reader, OP(READ));
        if (x->kind == KIND(REPAIR) && !tracker_setting(t, reader, "read_repair") &&
            !tracker_setting(t, writer, "hinted_handoff"))
            outlook_append(o, "Read repair is off, so a replica that missed a write stays stale "
                              "until the next write.");
    } else {
        claim_availability(t, x, o);
    }
    if (x->outages && (x->verb == VERB(PAUSE) || x->verb == VERB(CUT) || x->verb == VERB(LINK)))
        outlook_explain_silence(t, x, o, "the nodes send no heartbeats");
    else if (x->verb == VERB(HEAL) && !step_find(x, "latency"))
        outlook_explain_silence(t, x, o, NULL);
}
