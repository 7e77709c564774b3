/* Says what a restart does to a node's height, and through which nodes the height can be read. */
#include "subjects/tide/tide.h"

#include "incidents/narrator.h"
#include "swimmer.pb-c.h"
#include "tide.pb-c.h"

static void on_risen(struct tracker *t, const void *trace)
{
    struct incident *restart = incident_get(t, t->nodes[t->now.node].down.repair);
    if (!restart || ((const Tide__Risen *)trace)->height != 1)
        return;
    struct incident_step *s = step_add_reaction(restart, "from zero", t->now);
    step_say(s, "%s began to rise from zero.", NAMES(t, s->nodes));
}

/* An answered read is evidence for the claim below. */
static void on_heard(struct tracker *t, const void *trace)
{
    uint32_t server = t->nodes[t->now.node].input_from;
    (void)trace;
    request_record(t, NULL, OP(READ), server, t->links[t->now.node][server].heard.ns,
                   OUTCOME(SUCCEEDED));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    node_set running = t->members & tracker_running(t);
    CLAIM(t, x, o, OP(READ), VERDICT(WORKS), running, "each running node answers on its own");
}

static const struct trace_handler traces[] = {
    {&tide__risen__descriptor, on_risen, NULL},
    {&swimmer__heard__descriptor, on_heard, NULL},
    {0},
};

const struct narrator tide_narrator = {
    .traces = traces, .outlook = describe_status, .own_requests = true};
