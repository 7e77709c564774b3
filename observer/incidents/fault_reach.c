/* Tells which faults cannot matter to a node, from what its protocols declare about themselves. */
#include "incidents/internal.h"

#include "sim/world/modules.h"

/* A node counts as affected unless every one of its protocols is known to be immune. */
static node_set find_affected(const struct tracker *t, node_set nodes,
                              bool (*is_affected)(const struct core_ops *))
{
    node_set affected = 0;
    FOR_NODES (node, nodes) {
        const Orrery__Start *start = timeline_start(t->timeline, node);
        affected |= start ? 0 : node_bit(node);
        for (size_t i = 0; start && i < start->n_instances; i++) {
            const struct core_ops *ops = sim_find(start->instances[i]->protocol);
            affected |= !ops || ops->routed || is_affected(ops) ? node_bit(node) : 0;
        }
    }
    return affected;
}

static bool has_logs(const struct core_ops *ops)
{
    return ops->logs && *ops->logs;
}

static bool has_local_time(const struct core_ops *ops)
{
    return ops->local_time;
}

node_set nodes_using_disks(const struct tracker *t, node_set nodes)
{
    return find_affected(t, nodes, has_logs);
}

bool timers_ignore_clock_faults(const struct tracker *t, node_set nodes)
{
    /* An injected bug may tie a timer to the wall clock, and a task must not reveal that. */
    FOR_NODES (node, nodes) {
        const Orrery__Start *start = timeline_start(t->timeline, node);
        if (start && start->n_instances && start->instances[0]->n_flaws)
            return false;
    }
    return !t->in_task && !find_affected(t, nodes, has_local_time);
}
