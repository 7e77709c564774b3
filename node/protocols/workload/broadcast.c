/* In the broadcast workload, half of the operations broadcast a new integer. The others ask a node
 * for all the integers that it has received. */
#include "clients.h"

#include <inttypes.h>

enum { FIRST_SANDBOX_VALUE = 100 }; /* Smaller values would look like counts in the picture. */

static const struct rpc topology = {.type = "topology"};
static const struct rpc broadcast = {.type = "broadcast", .arguments = "MESSAGE"};
static const struct rpc read = {
    .type = "read", .fields = {{"messages", &shape_list}}, .errors = ERRORS_ALL_FAIL};

/* Returns whether two nodes are neighbors in the topology. `a` and `b` are indexes into node_ids,
 * with a < b. `width` is the number of columns in a grid. */
static bool are_neighbors(Workload__Topology shape, uint32_t width, uint32_t a, uint32_t b)
{
    switch (shape) {
    case WORKLOAD__TOPOLOGY__GRID:
        return b == a + width || (b == a + 1 && b % width != 0);
    case WORKLOAD__TOPOLOGY__LINE:
        return b == a + 1;
    case WORKLOAD__TOPOLOGY__TOTAL:
        return true;
    case WORKLOAD__TOPOLOGY__TREE3:
        return a == (b - 1) / 3;
    case WORKLOAD__TOPOLOGY__TREE4:
        return a == (b - 1) / 4;
    default:
        return a == (b - 1) / 2;
    }
}

static void append_node_name(const struct clients *c, uint32_t place, bool first, struct buf *into)
{
    char name[ROSTER_NAME_SIZE];
    buf_printf(into, "%s\"%s\"", first ? "" : ",",
               roster_name(&c->roster, roster_node_at_index(&c->roster, place), name));
}

static const struct rpc *build_topology_request(struct clients *c, struct buf *fields)
{
    uint32_t n = c->roster.nodes, width = 1;
    while (width * width < n)
        width++;
    buf_printf(fields, ",\"topology\":{");
    for (uint32_t a = 0; a < n; a++) {
        append_node_name(c, a, a == 0, fields);
        buf_printf(fields, ":[");
        for (uint32_t b = 0, listed = 0; b < n; b++)
            if (a != b && are_neighbors(c->settings.topology, width, a < b ? a : b, a < b ? b : a))
                append_node_name(c, b, listed++ == 0, fields);
        buf_printf(fields, "]");
    }
    buf_printf(fields, "}");
    return &topology;
}

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    uint64_t *next = c->state;
    (void)w;
    if (random_below(r, 2))
        return &read;
    buf_printf(fields, ",\"message\":%" PRIu64,
               (*next)++ + (c->settings.sandbox ? FIRST_SANDBOX_VALUE : 0));
    return &broadcast;
}

static const struct rpc *final_read_request(struct clients *c, struct worker *w, struct buf *fields)
{
    (void)c;
    (void)fields;
    return w->final_requests == 0 ? &read : NULL;
}

const struct workload workload_broadcast = {.size = sizeof(uint64_t),
                                            .poll = &read,
                                            .setup = build_topology_request,
                                            .generate = generate_request,
                                            .final = final_read_request};
