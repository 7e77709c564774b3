/* What a coordinator tells of its calls. */
#include "protocols/quorum/state.h"

#include "base/check.h"

struct nodes {
    uint32_t all[TARGETS_MAX];
    size_t n;
};

/* Replicas, or substitutes, that were counted: each for one replica. */
static void counted(const struct quorum *q, const struct call *c, bool substitutes,
                    target_rule *did, struct nodes *into)
{
    into->n = 0;
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++)
        if (substitutes == !t->sets && call_counted(q, c, t) && did(c, t))
            into->all[into->n++] = t->node;
}

void told_asked(const struct quorum *q, const struct call *c, struct out *out)
{
    Quorum__Asked m = QUORUM__ASKED__INIT;
    m.call = c->number;
    m.verb = c->verb;
    m.key = quorum_binary(c->key);
    m.value = quorum_binary(c->value);
    m.n = c->sizes.n;
    m.needed = c->verb == QUORUM__VERB__READ ? c->sizes.r : c->sizes.w;
    m.strict = !q->rules.sloppy;
    m.repairs = q->rules.read_repair;
    if (c->pair) {
        m.pair = c->pair->number;
        m.waited_ns = c->verb == QUORUM__VERB__READ ? race_waited(c->pair) : 0;
    }
    out_trace_packed(out, m.base.descriptor, packed_asked(&m, out), false);
}

void told_writes(const struct call *c, uint64_t actor, const struct dvv *written,
                 const struct dvv *context, struct out *out)
{
    Quorum__Writes m = QUORUM__WRITES__INIT;
    Quorum__Version v = QUORUM__VERSION__INIT;
    struct nodes nodes;
    struct dvv seen;
    nodes.n = 0;
    v.node = (uint32_t)(actor >> 32);
    v.life = (uint32_t)actor;
    v.counter = dvv_counter(written, actor);
    v.value = quorum_binary(c->value);
    v.deleted = c->verb == QUORUM__VERB__DELETE;
    m.call = c->number;
    m.key = quorum_binary(c->key);
    m.version = &v;
    m.writes = dvv_writes(written);
    CHECK(dvv_context(context, out->arena, &seen));
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++)
        nodes.all[nodes.n++] = t->node;
    m.replicas = nodes.all;
    m.n_replicas = nodes.n;
    out_trace_packed(out, m.base.descriptor, packed_writes(&m, &seen, out), false);
}

void told_confirmed(const struct quorum *q, const struct call *c, struct out *out)
{
    Quorum__Confirmed m = QUORUM__CONFIRMED__INIT;
    struct nodes nodes, others;
    struct dvv d = versions_unpack(c->versions, out);
    counted(q, c, false, target_has, &nodes);
    counted(q, c, true, target_has, &others);
    m.call = c->number;
    m.key = quorum_binary(c->key);
    m.writes = dvv_writes(&d);
    m.nodes = nodes.all;
    m.n_nodes = nodes.n;
    m.substitutes = others.all;
    m.n_substitutes = others.n;
    m.took_ns = q->now - c->began;
    out_trace_packed(out, m.base.descriptor, packed_confirmed(&m, out), false);
}

void told_answered(const struct quorum *q, const struct call *c, const struct dvv *found,
                   bool for_write, struct out *out)
{
    Quorum__Answered m = QUORUM__ANSWERED__INIT;
    struct nodes nodes, others, repaired = {.n = 0};
    uint64_t had[TARGETS_MAX], most = 0;
    counted(q, c, false, target_answered, &nodes);
    counted(q, c, true, target_answered, &others);
    m.call = c->number;
    m.key = quorum_binary(c->key);
    m.n_versions = versions_list(found, &m.versions, out);
    m.writes = dvv_writes(found);
    m.had = had;
    for (const struct target *t = c->targets; t < c->targets + c->n_targets; t++) {
        if (t->sets && t->answered) {
            had[m.n_had++] = t->writes;
            m.differ |= had[0] != t->writes;
            m.by = t->writes > most ? t->node : m.by;
            most = t->writes > most ? t->writes : most;
        }
        if (t->sent && target_has(c, t))
            repaired.all[repaired.n++] = t->node;
    }
    m.nodes = nodes.all;
    m.n_nodes = nodes.n;
    m.substitutes = others.all;
    m.n_substitutes = others.n;
    m.repaired = repaired.all;
    m.n_repaired = repaired.n;
    m.took_ns = q->now - c->began;
    m.for_write = for_write;
    out_trace_packed(out, m.base.descriptor, packed_answered(&m, out), false);
}

void told_failed(const struct quorum *q, const struct call *c, const char *why, struct out *out)
{
    Quorum__Failed m = QUORUM__FAILED__INIT;
    struct nodes nodes;
    counted(q, c, false, c->phase == PHASE_WRITE ? target_has : target_answered, &nodes);
    m.call = c->number;
    m.verb = c->verb;
    m.key = quorum_binary(c->key);
    m.needed = c->phase == PHASE_WRITE ? c->sizes.w : c->sizes.r;
    m.nodes = nodes.all;
    m.n_nodes = nodes.n;
    m.why = (char *)(uintptr_t)why;
    out_trace(out, &m.base);
}
