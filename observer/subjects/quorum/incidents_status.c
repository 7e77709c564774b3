/* Says through which coordinators reads and writes can reach their quorums. */
#include "subjects/quorum/incidents.h"

#include <string.h>

/* One coordinator's quorum sizes, and the sets of operations that can and cannot meet them. Any
 * other operation depends on substitutes. */
struct prospects {
    uint32_t r, w;
    unsigned working, blocked;
};

static struct prospects assess(const struct tracker *t, uint32_t node, node_set replicas)
{
    struct prospects p = {.r = (uint32_t)tracker_setting(t, node, "r"),
                          .w = (uint32_t)tracker_setting(t, node, "w")};
    node_set present = tracker_reachable(t, node) & t->members;
    uint32_t strict = set_size(present & replicas),
             most = tracker_setting(t, node, "sloppy") ? set_size(present) : strict;
    /* A write that first reads the current version needs a read quorum as well. */
    uint32_t write = p.r > p.w && tracker_setting(t, node, "read_first") ? p.r : p.w;
    p.working = (strict >= p.r ? OP(READ) : 0) | (strict >= write ? OP(WRITE) : 0);
    p.blocked = (most < p.r ? OP(READ) : 0) | (most < write ? OP(WRITE) : 0);
    return p;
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
        o->state = t->requests.failed > x->requests_before.failed         ? STATE(DEGRADED)
                   : t->requests.succeeded > x->requests_before.succeeded ? state_when_working(x)
                                                                          : STATE(UNTESTED);
    outlook_append(o,
                   "%s can form a quorum only with substitutes, and a substitute counts for a read "
                   "only if it has the key.",
                   NAMES(t, nodes));
    outlook_append_requests(t, x, o);
}

void quorum_claim_coordinator(const struct tracker *t, const struct incident *x, struct outlook *o,
                              node_set replicas, uint32_t node, unsigned operation)
{
    struct prospects p = assess(t, node, replicas);
    bool running = set_has(tracker_running(t), node), works = running && (p.working & operation);
    node_set present = tracker_reachable(t, node) & replicas;
    CLAIM(t, x, o, operation, works ? VERDICT(WORKS) : VERDICT(BLOCKED), node_bit(node),
          !running ? PHRASE("n%u is not running", node)
          : !present
              ? PHRASE("n%u cannot reach any replica", node)
              : PHRASE("n%u can reach %s%s and needs %s", node, works ? "" : "only ",
                       works ? COUNT(set_size(present), "replica", "replicas") : NAMES(t, present),
                       format_sizes(p, operation).text),
          .scope = "");
}

bool quorum_claim_availability(const struct tracker *t, const struct incident *x, struct outlook *o,
                               node_set replicas, node_set in_use)
{
    node_set running = tracker_running(t) & t->members, left = running, failing = 0, isolated = 0;
    node_set improvising = 0;
    bool absence =
        false; /* Some coordinator can read a key, but cannot show that one is missing. */
    uint32_t stalling = 0; /* The replicas whose disks may hold up a reply beyond the timeout. */
    struct prospects all[NODE_SET_SIZE] = {0};
    FOR_NODES (node, running) {
        const struct outage *disk = &t->nodes[node].disk;
        stalling += set_has(replicas, node) && disk->active &&
                    (!disk->delay_ns ||
                     2 * disk->delay_ns >= MILLISECONDS(tracker_setting(t, node, "timeout_ms")));
        all[node] = assess(t, node, replicas);
        absence |= (all[node].working & OP(READ)) &&
                   set_size(replicas & ~tracker_reachable(t, node)) >= all[node].w;
        failing |= all[node].blocked ? node_bit(node) : 0;
        if ((t->members & ~(t->nodes[node].cut_from & t->nodes[node].cut_to)) == node_bit(node))
            isolated |= node_bit(node);
    }
    while (left) { /* Coordinators with the same prospects share their claims. */
        struct prospects p = all[set_next(left & failing ? left & failing : left, 0)];
        unsigned sloppy = (OP(READ) | OP(WRITE)) & ~p.working & ~p.blocked;
        node_set group = 0;
        FOR_NODES (node, left)
            group |= memcmp(&all[node], &p, sizeof p) == 0 ? node_bit(node) : 0;
        left &= ~group;
        CLAIM(t, x, o, p.blocked, VERDICT(BLOCKED), p.blocked ? group : 0,
              PHRASE("too few replicas are reachable for %s", format_sizes(p, p.blocked).text),
              .tolerable = failing != running && !(failing & in_use));
        CLAIM(t, x, o, p.working, VERDICT(WORKS), p.working ? group : 0,
              PHRASE("enough replicas are reachable %sfor %s",
                     failing & ~group ? PHRASE("from %s ", NAMES(t, group)) : "",
                     format_sizes(p, p.working).text),
              .caveat = stalling && stalling + p.r > set_size(replicas & tracker_reachable(
                                                                             t, set_next(group, 0)))
                            ? "a read can get stuck behind a write to a faulty disk"
                            : NULL);
        improvising |= sloppy ? group : 0;
    }
    if (improvising)
        describe_sloppy_quorum(t, x, o, improvising);
    if (absence)
        outlook_append(o, "Reading a key that does not exist can still fail, because that takes N "
                          "- W + 1 replies.");
    if (!failing)
        return true;
    append_node_state(t, o, t->down & replicas, "down");
    append_node_state(t, o, t->paused & replicas, "paused");
    append_node_state(t, o, isolated, "isolated");
    return false;
}

static bool outage_covers(const struct outage *o, uint64_t from_ns, uint64_t to_ns)
{
    return o->from_ns <= from_ns && (o->active || o->to_ns > to_ns);
}

bool quorum_were_cut_off(const struct tracker *t, node_set removed, uint64_t since_ns)
{
    FOR_NODES (from, removed) {
        uint64_t stopped_ns = t->nodes[from].down.from_ns;
        FOR_NODES (to, stopped_ns < since_ns ? 0 : t->members) {
            const struct tracked_link *link = &t->links[from][to];
            if (!outage_covers(&t->nodes[to].down, since_ns, stopped_ns) &&
                (!outage_covers(&link->cut, since_ns, stopped_ns) || link->holds ||
                 link->loses_all || link->heard.ns >= since_ns))
                return false;
        }
    }
    return true;
}
