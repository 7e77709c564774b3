#include "lab/sandbox/own_faults.h"

#include "cluster/command.h"
#include "lab/file/groups.h"

#include <stdlib.h>
#include <string.h>

#define VERB(name) ORRERY__COMMAND__VERB_##name

enum node_fault { DOWN = 1, PAUSED = 2, BREAKPOINT = 4, DISK = 8, SKEW = 16, DRIFT = 32 };
enum { CUT = 1, ANY_FAULT = 255 };

struct change {
    unsigned cleared, added;
};

static void note(struct change *change, unsigned kind, bool given, bool on)
{
    change->cleared |= given ? kind : 0;
    change->added |= given && on ? kind : 0;
}

static void apply(uint8_t *faults, struct change change)
{
    *faults = (uint8_t)((*faults & ~change.cleared) | change.added);
}

static bool any_set(const void *faults, size_t size)
{
    for (size_t i = 0; i < size; i++)
        if (((const uint8_t *)faults)[i])
            return true;
    return false;
}

static struct change node_change(const Orrery__Command *c)
{
    struct change change = {0};
    switch (c->verb_case) {
    case VERB(KILL):
    case VERB(STOP):
    case VERB(POWER):
        return (struct change){.added = DOWN};
    case VERB(PAUSE):
        return (struct change){.added = PAUSED};
    case VERB(RESUME):
        return (struct change){.cleared = PAUSED | BREAKPOINT};
    case VERB(RESTART):
        return (struct change){.cleared = DOWN | PAUSED | BREAKPOINT};
    case VERB(BREAK):
        note(&change, BREAKPOINT, true, !c->break_->clear);
        return change;
    case VERB(DISK):
        note(&change, DISK, true, !c->disk->well);
        return change;
    case VERB(CLOCK):
        note(&change, SKEW, c->clock->has_skew_ns, c->clock->skew_ns != 0);
        note(&change, DRIFT, c->clock->has_drift_ppm,
             c->clock->drift_ppm < 0 || c->clock->drift_ppm > 0);
        return change;
    default:
        return change;
    }
}

static struct change link_change(const struct own_faults *f, const Orrery__LinkFault *link)
{
    struct change change = {0};
    note(&change, CUT, link->has_cut, link->cut);
    note(&change, CUT << 1, link->has_delay_ns,
         link->delay_ns && link->delay_ns != f->usual_delay_ns);
    note(&change, CUT << 2, link->has_jitter_ns, link->jitter_ns > 0);
    note(&change, CUT << 3, link->has_loss, link->loss > 0);
    note(&change, CUT << 4, link->has_duplicate, link->duplicate > 0);
    note(&change, CUT << 5, link->has_reorder, link->reorder > 0);
    note(&change, CUT << 6, link->has_bandwidth, link->bandwidth > 0);
    return change;
}

static bool includes(const uint32_t *ends, size_t n, uint32_t index)
{
    for (size_t i = 0; i < n; i++)
        if (index ? ends[i] == index || ends[i] == 0 : ends[i] == ORRERY__LINK_END__CLIENTS)
            return true;
    return false;
}

/* Applies a network command to the link from `a` to `b`, and to its reverse if it affects both. */
static void record_link(struct own_faults *f, const Orrery__Command *c, uint32_t a, uint32_t b)
{
    struct change change = {0};
    bool one_way = false;
    if (c->verb_case == VERB(HEAL)) {
        note(&change, ANY_FAULT, !c->heal->n_nodes || includes(c->heal->nodes, c->heal->n_nodes, a),
             false);
    } else if (c->verb_case == VERB(CUT)) {
        note(&change, CUT,
             includes(c->cut->a, c->cut->n_a, a) && includes(c->cut->b, c->cut->n_b, b), true);
        one_way = c->cut->one_way;
    } else if (includes(&c->link->from, 1, a) && includes(&c->link->to, 1, b)) {
        change = link_change(f, c->link);
        one_way = c->link->one_way;
    }
    apply(&f->links[a][b], change);
    if (!one_way)
        apply(&f->links[b][a], change);
}

static void forget_network_lines(struct own_faults *f, size_t n)
{
    for (size_t i = 0; i < n; i++)
        free(f->network_lines[i]);
    f->n_network_lines -= n;
    for (size_t i = 0; i < f->n_network_lines; i++)
        f->network_lines[i] = f->network_lines[i + n];
}

static void record_network(struct own_faults *f, uint32_t nodes, const Orrery__Command *c)
{
    struct buf line = {0};
    for (uint32_t a = 0; a <= nodes; a++)
        for (uint32_t b = 0; b <= nodes; b++)
            if (a != b)
                record_link(f, c, a, b);
    if (!any_set(f->links, sizeof f->links)) {
        forget_network_lines(f, f->n_network_lines);
        return;
    }
    if (f->n_network_lines == NETWORK_LINES_MAX)
        forget_network_lines(f, 1);
    command_print(c, &line);
    buf_append(&line, bytes_of("", 1));
    f->network_lines[f->n_network_lines++] = (char *)line.base;
}

static bool has_control(const Orrery__Lab *lab, const char *setting)
{
    struct bytes key = bytes_of(setting, strcspn(setting, "="));
    for (size_t i = 0; i < lab->n_controls; i++)
        if (bytes_equal(key, bytes_str(lab->controls[i]->setting)))
            return true;
    return false;
}

void own_faults_record(struct own_faults *f, const Orrery__Lab *lab, const Orrery__Command *c)
{
    size_t n;
    const uint32_t *nodes = command_nodes(c, &n);
    for (uint32_t node = 1; node <= lab_nodes(lab); node++)
        if (includes(nodes, n, node))
            apply(&f->nodes[node], node_change(c));
    if (c->verb_case == VERB(CUT) || c->verb_case == VERB(HEAL) || c->verb_case == VERB(LINK))
        record_network(f, lab_nodes(lab), c);
    if (c->verb_case == VERB(HOLD))
        f->holding = !c->hold->off;
    f->reconfigured |= c->verb_case == VERB(ADD) || c->verb_case == VERB(REMOVE);
    for (size_t i = 0; c->verb_case == VERB(SET) && i < c->set->n_settings; i++)
        f->reconfigured |= !has_control(lab, c->set->settings[i]);
}

bool own_faults_any(const struct own_faults *f)
{
    return f->holding || f->reconfigured || f->n_network_lines ||
           any_set(f->nodes, sizeof f->nodes);
}

static bool remove_faulty(const struct own_faults *f, unsigned kinds, uint32_t *nodes, size_t *n)
{
    size_t kept = 0;
    for (size_t i = 0; i < *n; i++)
        if (nodes[i] > LAB_NODES_MAX || !(f->nodes[nodes[i]] & kinds))
            nodes[kept++] = nodes[i];
    *n = kept;
    return kept > 0;
}

bool own_faults_spare(const struct own_faults *f, const Orrery__Lab *lab, Orrery__Command *c)
{
    unsigned undone = node_change(c).cleared;
    if (undone)
        command_expand(c, lab_nodes(lab), NULL, NULL);
    switch (c->verb_case) {
    case VERB(RESTART):
        return remove_faulty(f, undone, c->restart->nodes, &c->restart->n_nodes);
    case VERB(RESUME):
        return remove_faulty(f, undone, c->resume->nodes, &c->resume->n_nodes);
    case VERB(DISK):
        return remove_faulty(f, undone, c->disk->nodes, &c->disk->n_nodes);
    case VERB(CLOCK):
        return remove_faulty(f, undone, c->clock->nodes, &c->clock->n_nodes);
    default:
        return true;
    }
}

void own_faults_free(struct own_faults *f)
{
    forget_network_lines(f, f->n_network_lines);
}
