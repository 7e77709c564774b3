/* Measures whether the replicas of a key converge, and what that costs. */
#include "subjects/eventual/eventual.h"

#include "event.pb-c.h"
#include "eventual.pb-c.h"

#include <math.h>
#include <stdlib.h>

enum { REPLICAS_MAX = 64 };

/* What happened to one key during the measured span. */
struct key_history {
    uint64_t digests[REPLICAS_MAX + 1]; /* Indexed by node, and 0 until its state changes. */
    uint32_t agreeing; /* The size of the largest group of changed replicas with the same state. */
    double increments, lowest_total, total;
    uint64_t written_ns, changed_ns, last_event;
    uint64_t repaired_ns; /* The last repair of a fault before `changed_ns`. */
};

static bool is_repair(const struct entry *e)
{
    if (e->head.body != ORRERY__EVENT__BODY_OPERATOR)
        return false;
    Orrery__Operator *m = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const Orrery__Command *c = m ? m->command : NULL;
    bool repairs =
        c && (c->verb_case == ORRERY__COMMAND__VERB_HEAL ||
              c->verb_case == ORRERY__COMMAND__VERB_RESTART ||
              c->verb_case == ORRERY__COMMAND__VERB_RESUME ||
              (c->verb_case == ORRERY__COMMAND__VERB_LINK && c->link->has_cut && !c->link->cut));
    orrery__operator__free_unpacked(m, NULL);
    return repairs;
}

static bool record_state(struct key_history *h, const char *key, const struct entry *e,
                         const Eventual__Holds *now)
{
    if (!now || e->node > REPLICAS_MAX ||
        !bytes_equal(bytes_of(now->key.data, now->key.len), bytes_str(key)) ||
        h->digests[e->node] == now->digest)
        return false;
    h->digests[e->node] = now->digest;
    h->total = (double)now->number;
    h->changed_ns = e->head.mono_ns;
    h->last_event = e->ordinal;
    return true;
}

static struct key_history read_history(struct taking *t)
{
    struct key_history h = {.lowest_total = HUGE_VAL};
    struct entry e;
    uint64_t repaired_ns = 0;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        if (is_repair(&e)) {
            repaired_ns = e.head.mono_ns;
        } else if (taking_trace_is(t, &e, "eventual.Changed")) {
            struct bytes body = trace_body(e.head.payload);
            Eventual__Changed *m = eventual__changed__unpack(NULL, body.len, body.base);
            if (m && record_state(&h, t->args[0], &e, m->now)) {
                h.increments += (double)m->by;
                h.lowest_total = fmin(h.lowest_total, h.total - (double)m->by);
                h.written_ns = e.head.mono_ns;
            }
            eventual__changed__free_unpacked(m, NULL);
        } else if (taking_trace_is(t, &e, "eventual.Merged")) {
            struct bytes body = trace_body(e.head.payload);
            Eventual__Merged *m = eventual__merged__unpack(NULL, body.len, body.base);
            if (record_state(&h, t->args[0], &e, m ? m->now : NULL))
                h.repaired_ns = repaired_ns;
            eventual__merged__free_unpacked(m, NULL);
        }
    }
    for (uint32_t node = 1; h.written_ns && node <= REPLICAS_MAX; node++) {
        uint32_t same = 0;
        for (uint32_t peer = 1; h.digests[node] && peer <= REPLICAS_MAX; peer++)
            same += h.digests[peer] == h.digests[node];
        h.agreeing = same > h.agreeing ? same : h.agreeing;
    }
    if (h.last_event)
        taking_shows(t, h.last_event);
    return h;
}

static bool require_convergence(struct taking *t, const struct key_history *h)
{
    bool converged = h->agreeing == timeline_info(t->source->timeline)->nodes;
    if (!converged)
        taking_unknown(t, "the replicas did not converge on a new value");
    return converged;
}

static void measure_agreement(struct taking *t)
{
    struct key_history h = read_history(t);
    if (h.agreeing)
        taking_is(t, h.agreeing, "%u of the replicas held the same state", h.agreeing);
    else
        taking_unknown(t, "the key was not written");
}

static void measure_convergence_time(struct taking *t)
{
    struct key_history h = read_history(t);
    double ms = ((double)h.changed_ns - fmax((double)h.written_ns, (double)h.repaired_ns)) / 1e6;
    if (require_convergence(t, &h))
        taking_is(t, ms, "the replicas converged %.0f ms after the last write or repair", ms);
}

/* The total can also grow by older increments that were still spreading, which do not count. */
static void measure_increments_kept(struct taking *t)
{
    struct key_history h = read_history(t);
    double kept = fmax(0, fmin(h.increments, h.total - h.lowest_total));
    if (require_convergence(t, &h))
        taking_is(t, kept, "the total included %.0f of %.0f increments", kept, h.increments);
}

static void measure_messages_sent(struct taking *t)
{
    double window_ns = strtod(t->args[0], NULL) * 1e6;
    uint64_t start_ns = 0;
    uint32_t sent = 0;
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        start_ns = start_ns ? start_ns : e.head.mono_ns;
        if (e.head.body != ORRERY__EVENT__BODY_SEND ||
            (double)e.head.mono_ns >= (double)start_ns + window_ns)
            continue;
        Orrery__Send *m = orrery__send__unpack(NULL, e.head.payload.len, e.head.payload.base);
        sent += m ? (uint32_t)m->n_to : 0;
        orrery__send__free_unpacked(m, NULL);
    }
    taking_is(t, sent, "the nodes sent %u messages", sent);
}

const struct measure eventual_measures[] = {
    {"agreeing",
     "",
     {{"key", 't', true, NULL}},
     measure_agreement,
     OF_THE_SPAN,
     "the most replicas that share a new state"},
    {"convergence-time",
     "ms",
     {{"key", 't', true, NULL}},
     measure_convergence_time,
     OF_THE_SPAN,
     "the time from the last write or repair until all nodes agree"},
    {"increments-kept",
     "",
     {{"key", 't', true, NULL}},
     measure_increments_kept,
     OF_THE_SPAN,
     "the increments that survive convergence"},
    {"messages-sent",
     "",
     {{"ms", 't', true, NULL}},
     measure_messages_sent,
     OF_THE_SPAN,
     "the messages sent in the first `ms` milliseconds"},
    {0},
};
