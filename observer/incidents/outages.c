/* Decides which fault or repair explains what a node has observed. */
#include "incidents/internal.h"

void outage_begin(struct tracker *t, struct outage *o, struct incident *fault)
{
    if (o->active && o->fault == fault->id)
        return;
    outage_end(t, o, NULL);
    *o = (struct outage){.fault = fault->id, .active = true, .from_ns = t->now.ns};
    fault->outages++;
}

void outage_end(struct tracker *t, struct outage *o, const struct incident *repair)
{
    if (!o->active)
        return;
    struct incident *fault = incident_get(t, o->fault);
    o->active = false;
    o->to_ns = t->now.ns;
    o->repair = incident_id(repair);
    if (!fault || --fault->outages > 0 || fault == repair)
        return;
    outlook_say(&fault->outlook, fault->outlook.state, "%s after %s.",
                repair ? "This fault was repaired" : "Another fault followed this one",
                DURATION(incident_age(t, fault)));
    /* A later disk fault may have taken over the outage of a disk that still fails. */
    FOR_NODES (node, repair && fault->verb == VERB(DISK) ? fault->nodes & t->all : 0)
        if (t->nodes[node].disk.fault > fault->id && disk_fails(&t->faults.disks[node - 1]))
            fault->outlook.waiting[0] = 0;
    fault->changed = true;
    fault->repaired_by = o->repair;
}

static void discount_outage(struct tracker *t, const struct outage *o)
{
    struct incident *fault = incident_get(t, o->active ? o->fault : 0);
    if (fault)
        fault->outages--;
}

void outages_discount_node(struct tracker *t, uint32_t node)
{
    discount_outage(t, &t->nodes[node].down);
    discount_outage(t, &t->nodes[node].disk);
    discount_outage(t, &t->nodes[node].clock);
    for (uint32_t peer = 0; peer < NODE_SET_SIZE; peer++) {
        if (peer && !set_has(t->all, peer))
            continue;
        discount_outage(t, &t->links[node][peer].cut);
        discount_outage(t, &t->links[node][peer].degraded);
        discount_outage(t, &t->links[peer][node].cut);
        discount_outage(t, &t->links[peer][node].degraded);
    }
}

node_set tracker_reachable(const struct tracker *t, uint32_t node)
{
    node_set running = tracker_running(t);
    if (!set_has(running, node))
        return 0;
    return running & ~t->nodes[node].cut_from & ~t->nodes[node].cut_to;
}

/* The state of a search for the outage that best explains why a node received no message between
 * `since_ns` and `now_ns`. */
struct search {
    uint64_t since_ns, now_ns;
    uint32_t best; /* The ID of the fault. */
    uint64_t best_ns;
};

/* Makes `o` the best candidate if it explains more of the wait than the current best. An outage
 * that explains less than a tenth is ignored. `limit_ns` is the longest delay that the outage can
 * cause. */
static void consider_outage(struct search *s, const struct outage *o, uint64_t limit_ns)
{
    uint64_t from = o->from_ns > s->since_ns ? o->from_ns : s->since_ns;
    uint64_t to = o->active ? s->now_ns : o->to_ns;
    if (!o->fault || to < from || limit_ns == 0)
        return;
    uint64_t share = to - from < limit_ns ? to - from : limit_ns;
    if (share < (s->now_ns - s->since_ns) / 10)
        return;
    if (!s->best || share > s->best_ns || (share == s->best_ns && o->fault < s->best)) {
        s->best = o->fault;
        s->best_ns = share;
    }
}

static void consider_blocking_outages(const struct tracker *t, struct search *s, uint32_t from,
                                      uint32_t to)
{
    consider_outage(s, &t->nodes[from].down, UINT64_MAX);
    consider_outage(s, &t->nodes[from].paused, UINT64_MAX);
    consider_outage(s, &t->links[from][to].cut, UINT64_MAX);
    consider_outage(s, &t->nodes[to].paused, UINT64_MAX);
}

static void consider_delays(const struct tracker *t, struct search *s, uint32_t from, uint32_t to)
{
    struct outage link = t->links[from][to].degraded;
    link.fault = t->links[from][to].delayed_by ? t->links[from][to].delayed_by : link.fault;
    consider_outage(s, &link, link.delay_ns);
    consider_outage(s, &t->nodes[from].disk, t->nodes[from].disk.delay_ns);
}

static struct incident *find_fault_between_nodes(const struct tracker *t, uint32_t from,
                                                 uint32_t to, uint64_t since_ns, bool round_trip)
{
    struct search s = {.since_ns = since_ns < t->now.ns ? since_ns : t->now.ns,
                       .now_ns = t->now.ns};
    if (!node_bit(from) || !node_bit(to))
        return NULL;
    consider_blocking_outages(t, &s, from, to);
    if (round_trip)
        consider_outage(&s, &t->links[to][from].cut, UINT64_MAX);
    if (!s.best) {
        consider_delays(t, &s, from, to);
        if (round_trip)
            consider_delays(t, &s, to, from);
    }
    /* Fall back to any crash during the wait, because even a brief crash loses unsent messages. */
    if (!s.best && t->nodes[from].down.fault && t->nodes[from].down.from_ns >= s.since_ns)
        s.best = t->nodes[from].down.fault;
    return incident_get(t, s.best);
}

struct incident *cause_of_silence(const struct tracker *t, uint32_t from, uint32_t to,
                                  uint64_t since_ns)
{
    return find_fault_between_nodes(t, from, to, since_ns, false);
}

struct incident *cause_of_no_reply(const struct tracker *t, uint32_t requester, node_set peers,
                                   uint64_t since_ns)
{
    struct incident *latest = NULL;
    FOR_NODES (peer, peers)
        latest =
            incident_later(latest, find_fault_between_nodes(t, peer, requester, since_ns, true));
    return latest;
}

static uint32_t newer_repair_id(uint32_t id, const struct outage *o, uint64_t since_ns)
{
    return !o->active && o->to_ns >= since_ns && o->repair > id ? o->repair : id;
}

struct incident *find_reconnecting_repair(const struct tracker *t, uint32_t node, node_set peers,
                                          uint64_t since_ns)
{
    uint32_t restored = 0, improved = 0;
    if (!node_bit(node))
        return NULL;
    FOR_NODES (peer, peers | node_bit(node)) {
        restored = newer_repair_id(restored, &t->nodes[peer].down, since_ns);
        restored = newer_repair_id(restored, &t->nodes[peer].paused, since_ns);
        restored = newer_repair_id(restored, &t->links[peer][node].cut, since_ns);
        restored = newer_repair_id(restored, &t->links[node][peer].cut, since_ns);
        if (t->links[peer][node].degraded.delay_ns)
            improved = newer_repair_id(improved, &t->links[peer][node].degraded, since_ns);
        if (t->links[node][peer].degraded.delay_ns)
            improved = newer_repair_id(improved, &t->links[node][peer].degraded, since_ns);
    }
    return incident_get(t, restored ? restored : improved);
}
