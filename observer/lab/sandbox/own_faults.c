#include "lab/sandbox/own_faults.h"

#include "base/must.h"
#include "cluster/command.h"
#include "cluster/units.h"
#include "lab/file/groups.h"

#include <stdlib.h>
#include <string.h>

#define VERB(name) ORRERY__COMMAND__VERB_##name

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

static struct change node_change(const Orrery__Command *c)
{
    struct change change = {0};
    switch (c->verb_case) {
    case VERB(KILL):
    case VERB(STOP):
    case VERB(POWER):
        return (struct change){.cleared = OWN_PAUSED, .added = OWN_DOWN};
    case VERB(PAUSE):
        return (struct change){.added = OWN_PAUSED};
    case VERB(RESUME):
        return (struct change){.cleared = OWN_PAUSED | OWN_BREAKPOINT};
    case VERB(RESTART):
        return (struct change){.cleared = OWN_DOWN | OWN_PAUSED | OWN_BREAKPOINT};
    case VERB(BREAK):
        note(&change, OWN_BREAKPOINT, true, !c->break_->clear);
        return change;
    case VERB(DISK):
        note(&change, OWN_SLOW_DISK, c->disk->well || c->disk->has_slow_ns, c->disk->slow_ns > 0);
        note(&change, OWN_BAD_DISK,
             c->disk->well || c->disk->has_full || c->disk->has_eio || c->disk->has_sync_fails ||
                 c->disk->corrupt,
             c->disk->full || c->disk->eio || c->disk->sync_fails || c->disk->corrupt);
        return change;
    case VERB(CLOCK):
        note(&change, OWN_SKEW, c->clock->has_skew_ns, c->clock->skew_ns != 0);
        note(&change, OWN_DRIFT, c->clock->has_drift_ppm,
             c->clock->drift_ppm < 0 || c->clock->drift_ppm > 0);
        return change;
    default:
        return change;
    }
}

void own_faults_init(struct own_faults *f, const Orrery__Lab *lab)
{
    *f = (struct own_faults){.settings = must_alloc(lab->n_controls, sizeof *f->settings)};
    link_layers_init(&f->links, lab_nodes(lab));
}

static bool is_initial(const Orrery__Lab *lab, const Orrery__Control *control, const char *setting)
{
    for (size_t i = 0; i < lab->n_groups; i++) {
        const Orrery__LabGroup *group = lab->groups[i];
        if (*control->group && strcmp(control->group, group->name) != 0)
            continue;
        for (size_t k = 0; k < group->n_settings; k++)
            if (strcmp(group->settings[k], setting) == 0)
                return true;
    }
    return false;
}

static void record_setting(struct own_faults *f, const Orrery__Lab *lab, const char *setting)
{
    struct bytes key = bytes_of(setting, strcspn(setting, "="));
    for (size_t i = 0; i < lab->n_controls && setting[key.len]; i++)
        if (bytes_equal(key, bytes_str(lab->controls[i]->setting))) {
            const char *value =
                is_initial(lab, lab->controls[i], setting) ? "" : setting + key.len + 1;
            text_clean(f->settings[i], sizeof f->settings[i], bytes_str(value));
            return;
        }
    f->reconfigured = true;
}

static bool includes(const uint32_t *nodes, size_t n, uint32_t node)
{
    for (size_t i = 0; i < n; i++)
        if (nodes[i] == node || nodes[i] == 0)
            return true;
    return false;
}

void own_faults_record_usual_disk(struct own_faults *f, const Orrery__DiskFault *disk)
{
    for (uint32_t node = 1; node <= f->links.nodes; node++)
        if ((disk->well || disk->has_slow_ns) && includes(disk->nodes, disk->n_nodes, node))
            f->disks[node].usual_slow_ns = disk->slow_ns;
}

void own_faults_record(struct own_faults *f, const Orrery__Lab *lab, const Orrery__Command *c)
{
    size_t n;
    const uint32_t *nodes = command_nodes(c, &n);
    for (uint32_t node = 1; node <= lab_nodes(lab); node++)
        if (includes(nodes, n, node)) {
            struct change change = node_change(c);
            apply(&f->nodes[node], change);
            if (change.cleared & OWN_SLOW_DISK)
                f->disks[node].repaired = !(change.added & OWN_SLOW_DISK);
        }
    link_layers_record_own(&f->links, c);
    if (c->verb_case == VERB(HOLD))
        f->holding = !c->hold->off;
    f->reconfigured |= c->verb_case == VERB(ADD) || c->verb_case == VERB(REMOVE);
    for (size_t i = 0; c->verb_case == VERB(SET) && i < c->set->n_settings; i++)
        record_setting(f, lab, c->set->settings[i]);
}

bool own_faults_record_superseded(struct own_faults *f, const Orrery__Command *c)
{
    size_t n;
    const uint32_t *nodes = command_nodes(c, &n);
    unsigned ended = node_change(c).cleared & (OWN_DOWN | OWN_PAUSED);
    bool any = false;
    for (uint32_t node = 1; node <= f->links.nodes; node++)
        if (f->nodes[node] & ended && includes(nodes, n, node)) {
            apply(&f->nodes[node], (struct change){.cleared = ended});
            any = true;
        }
    return any;
}

bool own_faults_record_halt(struct own_faults *f, uint32_t node, bool pauses)
{
    if (node > LAB_NODES_MAX || !(f->nodes[node] & OWN_BREAKPOINT))
        return false;
    apply(&f->nodes[node],
          (struct change){.cleared = OWN_BREAKPOINT, .added = pauses ? OWN_PAUSED : OWN_DOWN});
    return true;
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
    free(f->links.all);
    free(f->settings);
}
