/* Tracks which nodes and links are out of service, and which repair brought them back. */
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
