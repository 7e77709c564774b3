#include "lab/sandbox/link_layers.h"

#include "base/must.h"

#include <math.h>

#define VERB(name) ORRERY__COMMAND__VERB_##name

void link_layers_init(struct link_layers *l, uint32_t nodes)
{
    l->nodes = nodes;
    l->n = (size_t)(nodes + 1) * (nodes + 1);
    l->all = must_alloc(l->n, sizeof *l->all);
    for (uint32_t i = 0; i < l->n; i++)
        l->all[i] = (struct layered_link){.a = i / (nodes + 1), .b = i % (nodes + 1)};
}

static bool includes(const uint32_t *ends, size_t n, uint32_t node)
{
    for (size_t i = 0; i < n; i++)
        if (node ? ends[i] == node || ends[i] == 0 : ends[i] == ORRERY__LINK_END__CLIENTS)
            return true;
    return false;
}

static bool names_link(const Orrery__Command *c, uint32_t a, uint32_t b)
{
    if (c->verb_case == VERB(HEAL))
        return !c->heal->n_nodes || includes(c->heal->nodes, c->heal->n_nodes, a);
    if (c->verb_case == VERB(CUT))
        return includes(c->cut->a, c->cut->n_a, a) && includes(c->cut->b, c->cut->n_b, b);
    if (c->verb_case != VERB(LINK) || c->link->only)
        return false;
    if (a == b)
        return !a && !c->link->from && !c->link->to;
    return includes(&c->link->from, 1, a) && includes(&c->link->to, 1, b);
}

/* Returns whether the command sets this property of the link, and to which value. */
static bool sets(const Orrery__Command *c, const struct layered_link *link, int property,
                 double *value)
{
    bool cuts = c->verb_case == VERB(CUT);
    bool one_way = cuts ? c->cut->one_way : c->verb_case == VERB(LINK) && c->link->one_way;
    if (!names_link(c, link->a, link->b) && (one_way || !names_link(c, link->b, link->a)))
        return false;
    *value = cuts;
    if (c->verb_case != VERB(LINK))
        return !cuts || property == PROPERTY_CUT;
    const Orrery__LinkFault *f = c->link;
    const bool given[] = {f->has_cut,       f->has_delay_ns, f->has_jitter_ns, f->has_loss,
                          f->has_duplicate, f->has_reorder,  f->has_bandwidth};
    const double values[] = {f->cut,       (double)f->delay_ns, (double)f->jitter_ns, f->loss,
                             f->duplicate, f->reorder,          (double)f->bandwidth};
    *value = values[property];
    return given[property];
}

bool link_layers_changes_cut(const struct link_layers *l, const Orrery__Command *c)
{
    double value;
    for (const struct layered_link *link = l->all; link < l->all + l->n; link++)
        if (sets(c, link, PROPERTY_CUT, &value) && islessgreater(value, link->actual[PROPERTY_CUT]))
            return true;
    return false;
}

bool link_layers_lifts_usual_cut(const struct link_layers *l, const Orrery__Command *c)
{
    double value;
    for (const struct layered_link *link = l->all; link < l->all + l->n; link++)
        if (sets(c, link, PROPERTY_CUT, &value) && value < link->usual[PROPERTY_CUT])
            return true;
    return false;
}

static void record_done(struct link_layers *l, const Orrery__Command *c)
{
    double value;
    for (struct layered_link *link = l->all; link < l->all + l->n; link++)
        for (int p = 0; p < LINK_PROPERTIES; p++)
            if (sets(c, link, p, &value))
                link->actual[p] = value;
}

void link_layers_record_own(struct link_layers *l, const Orrery__Command *c)
{
    double value;
    for (struct layered_link *link = l->all; link < l->all + l->n; link++)
        for (int p = 0; p < LINK_PROPERTIES; p++) {
            if (!sets(c, link, p, &value))
                continue;
            if (p == PROPERTY_CUT) /* The learner may also heal the sandbox's partition. */
                link->usual[p] = 0;
            link->own[p] = islessgreater(value, link->usual[p]) ? value : 0;
        }
    record_done(l, c);
}

bool link_layers_record_usual(struct link_layers *l, const Orrery__Command *c)
{
    bool overwrites = false;
    double value;
    for (struct layered_link *link = l->all; link < l->all + l->n; link++)
        for (int p = 0; p < LINK_PROPERTIES; p++)
            if (sets(c, link, p, &value)) {
                link->usual[p] = value;
                overwrites |= link->own[p] > 0 && islessgreater(value, link->own[p]);
            }
    if (!overwrites)
        record_done(l, c);
    return !overwrites;
}

Orrery__LinkFault link_fault_of(uint32_t from, uint32_t to, enum link_property property,
                                double value)
{
    Orrery__LinkFault f = ORRERY__LINK_FAULT__INIT;
    double values[LINK_PROPERTIES] = {0};
    protobuf_c_boolean *given[] = {&f.has_cut,       &f.has_delay_ns, &f.has_jitter_ns, &f.has_loss,
                                   &f.has_duplicate, &f.has_reorder,  &f.has_bandwidth};
    values[property] = value;
    *given[property] = f.has_from = f.has_to = true;
    f.from = from;
    f.to = to;
    f.cut = values[PROPERTY_CUT] > 0;
    f.delay_ns = (uint64_t)values[PROPERTY_DELAY];
    f.jitter_ns = (uint64_t)values[PROPERTY_JITTER];
    f.loss = values[PROPERTY_LOSS];
    f.duplicate = values[PROPERTY_DUPLICATE];
    f.reorder = values[PROPERTY_REORDER];
    f.bandwidth = (uint64_t)values[PROPERTY_BANDWIDTH];
    return f;
}

static double wanted(const struct layered_link *link, int property)
{
    return link->own[property] > 0 ? link->own[property] : link->usual[property];
}

bool link_layers_next_correction(struct link_layers *l, Orrery__LinkFault *into)
{
    Orrery__Command c = ORRERY__COMMAND__INIT;
    c.verb_case = VERB(LINK);
    c.link = into;
    for (const struct layered_link *link = l->all; link < l->all + l->n; link++)
        for (int p = 0; p < LINK_PROPERTIES; p++) {
            /* Cuts change link by link, because queued messages would cross during the briefest
             * gap. */
            bool addressable = link->a ? link->a != link->b : !link->b && p != PROPERTY_CUT;
            if (!addressable || !islessgreater(wanted(link, p), link->actual[p]))
                continue;
            *into =
                link_fault_of(link->a, link->a && !link->b ? ORRERY__LINK_END__CLIENTS : link->b,
                              (enum link_property)p, wanted(link, p));
            into->has_one_way = into->one_way =
                islessgreater(wanted(link, p), wanted(link_layers_at(l, link->b, link->a), p));
            record_done(l, &c);
            return true;
        }
    return false;
}
