#include "session/past.h"

#include "base/check.h"
#include "base/message_compare.h"
#include "base/must.h"
#include "cluster/command.h"
#include "cluster/groups.h"
#include "cluster/wrap.h"
#include "session/shared.h"
#include "sim/world/run_setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { COMMANDS_MAX = 1 << 17 };
enum { INSTANCES_MAX = 8, WEIGHT_MAX = 1000000, BASE_LATENCY_MAX_NS = 1000000000 };

struct given {
    Orrery__Event *event; /* An operator's; NULL: a lab's engine was told something. */
    uint64_t ns;
    Orrery__LabTold told;
};

struct past {
    struct timeline *of; /* NULL: it has been let go. */
    struct groups groups;
    struct cluster_load load;
    struct world_options world;
    bool has_load, has_world;
    Orrery__Level level;
    uint64_t seed;
    bool older;
    uint32_t edition;
    uint64_t base_latency_ns;
    bool watchable;
    uint64_t figures;
    Orrery__Forked forked; /* Its texts are owned. */
    struct given *given;   /* Ascending. */
    size_t n_given, next;
    bool extended;
    bool allows_changes;
    bool live;         /* The other run may get more events. */
    uint64_t deferred; /* The fork's first event that waits for the other run to catch up, or 0. */
    uint64_t compared; /* Then: the other run's last output that has been compared. */
    uint64_t known_ns; /* Then: how far the other run had come. */
    int parted;
    bool met_end; /* The first difference is that the other run was told to end. */
    uint64_t parted_ordinal, parted_ns;
    Orrery__SharedRun *shared; /* NULL: there is another run to look at. */
    uint64_t hash;             /* Of the events so far, */
    bool over;                 /* until the past was. */
};

/* --- how a run began --- */

static void read_groups(struct past *p, const Orrery__SimulatedCluster *m)
{
    struct cluster_group groups[CLUSTER_GROUPS_MAX];
    struct cluster_instance *instances[CLUSTER_GROUPS_MAX];
    for (size_t g = 0; g < m->n_groups; g++) {
        const Orrery__ClusterGroup *from = m->groups[g];
        instances[g] = must_alloc(from->n_instances, sizeof *instances[g]);
        for (size_t i = 0; i < from->n_instances; i++) {
            const Orrery__ClusterInstance *in = from->instances[i];
            instances[g][i] = (struct cluster_instance){
                in->protocol, (const char *const *)in->settings, in->n_settings,
                (const char *const *)in->flaws, in->n_flaws};
        }
        groups[g] = (struct cluster_group){.name = *from->name ? from->name : NULL,
                                           .nodes = from->nodes,
                                           .instances = instances[g],
                                           .n_instances = from->n_instances,
                                           .peers = from->peers};
    }
    groups_copy(&p->groups, groups, m->n_groups);
    for (size_t g = 0; g < m->n_groups; g++)
        free(instances[g]);
}

static bool load_bounded(const Orrery__ClusterLoad *l)
{
    for (size_t i = 0; i < l->n_mix; i++)
        if (l->mix[i] > WEIGHT_MAX)
            return false;
    return l->clients <= RUN_SETUP_CLIENTS_MAX && l->rate >= 0 && l->keys <= RUN_SETUP_KEYS_MAX &&
           l->value_bytes <= RUN_SETUP_VALUE_MAX;
}

/* It may be of a file, whose bytes are anybody's. What it names is looked at by the simulator. */
static bool is_bounded(const Orrery__SimulatedCluster *m)
{
    if (m->n_groups < 1 || m->n_groups > CLUSTER_GROUPS_MAX || m->level > ORRERY__LEVEL__LEVEL_OFF)
        return false;
    for (size_t i = 0; i < m->n_groups; i++)
        if (m->groups[i]->nodes < 1 || m->groups[i]->n_instances < 1 ||
            m->groups[i]->n_instances > INSTANCES_MAX)
            return false;
    return m->base_latency_ns <= BASE_LATENCY_MAX_NS && (!m->load || load_bounded(m->load));
}

static bool read_cluster(struct past *p, const Orrery__SimulatedCluster *m)
{
    if (!m || !is_bounded(m) || (m->world && !run_setup_read_world(m->world, &p->world)))
        return false;
    p->has_world = m->world != NULL;
    read_groups(p, m);
    p->level = (Orrery__Level)m->level;
    p->older = !m->epoch;
    p->edition = m->edition ? m->edition : 1;
    p->base_latency_ns = m->base_latency_ns;
    p->watchable = m->watchable;
    p->has_load = m->load != NULL;
    if (m->load)
        p->load = (struct cluster_load){.clients = m->load->clients,
                                        .rate = m->load->rate,
                                        .keys = m->load->keys,
                                        .value_bytes = m->load->value_bytes};
    for (size_t i = 0; m->load && i < m->load->n_mix && i < LOAD_KINDS; i++)
        p->load.mix[i] = m->load->mix[i];
    return true;
}

/* --- what was done to it --- */

static void note_command(struct past *p, const struct entry *e)
{
    Orrery__Event *event = orrery__event__unpack(NULL, e->event.len, e->event.base);
    if (event && event->body_case == ORRERY__EVENT__BODY_OPERATOR && event->operator_->command) {
        p->given = must_grow(p->given, p->n_given, p->n_given + 1, sizeof *p->given);
        p->given[p->n_given++] = (struct given){.event = event, .ns = e->head.mono_ns};
        return;
    }
    if (event)
        orrery__event__free_unpacked(event, NULL);
}

static bool is_past(const struct past *p, const struct entry *e)
{
    return e->head.mono_ns <= p->forked.at_ns &&
           (p->forked.event == 0 || e->ordinal < p->forked.event);
}

static bool read_commands(struct past *p, struct timeline_view *of)
{
    uint64_t *ordinals;
    size_t n = timeline_view_outside(of, timeline_newest(p->of) + 1, COMMANDS_MAX, &ordinals);
    for (size_t i = 0; i < n; i++) {
        struct entry e;
        if (timeline_get(p->of, ordinals[i], &e) && e.head.body == ORRERY__EVENT__BODY_OPERATOR &&
            is_past(p, &e))
            note_command(p, &e);
    }
    free(ordinals);
    return n < COMMANDS_MAX;
}

struct past *past_new(struct timeline_view *of, uint64_t now_ns, const char *recording,
                      struct past_end end, char *why, size_t why_size)
{
    struct timeline *t = timeline_view_timeline(of);
    const Orrery__RunInfo *info = timeline_info(t);
    if (!info->simulated) {
        snprintf(why, why_size,
                 "%s ran as real processes, which are not repeatable; to play a similar run with "
                 "other faults, export it with --to script",
                 info->name);
        return NULL;
    }
    if (!run_setup_knows_edition(info->cluster, why, why_size))
        return NULL;
    if (end.ns > now_ns) {
        snprintf(why, why_size, "%s has not reached %.3f s; choose a time up to %.3f s", info->name,
                 (double)end.ns / 1e9, (double)now_ns / 1e9);
        return NULL;
    }
    struct past *p = must_alloc(1, sizeof *p);
    p->of = t;
    orrery__forked__init(&p->forked);
    p->forked.run = must_copy(info->name);
    p->forked.recording = must_copy(recording);
    p->forked.began_wall_ns = info->began_wall_ns;
    p->forked.at_ns = end.ns;
    p->forked.event = end.event;
    p->seed = info->seed;
    if (!read_cluster(p, info->cluster)) {
        snprintf(why, why_size,
                 wrap_format("%s does not record how its cluster was configured, so it cannot be "
                             "repeated; fork a "
                             "recording made by 'orrery sandbox PROTOCOL --sim' or by this "
                             "version's 'orrery sim'"),
                 info->name);
        past_free(p);
        return NULL;
    }
    if (!read_commands(p, of)) {
        snprintf(why, why_size,
                 "%s contains too many commands to be repeated; choose an earlier point",
                 info->name);
        past_free(p);
        return NULL;
    }
    return p;
}

/* --- of a run in a link --- */

/* As a timeline had it: the line is the command's own, where no other one is said. */
static Orrery__Event *operated(const Orrery__SharedDeed *deed, bool by_author)
{
    struct buf line = {0}, packed = {0};
    Orrery__Operator operator= ORRERY__OPERATOR__INIT;
    Orrery__Event event = ORRERY__EVENT__INIT;
    command_print(deed->command, &line);
    buf_append(&line, bytes_of("", 1));
    operator.line = * deed->line ? deed->line : (char *)line.base;
    operator.command = deed->command;
    operator.automatic = deed->automatic;
    operator.in_attempt = deed->in_attempt;
    operator.by_author = by_author && !deed->automatic;
    event.body_case = ORRERY__EVENT__BODY_OPERATOR;
    event.operator_ = &operator;
    orrery__event__pack(&event, buf_extend(&packed, orrery__event__get_packed_size(&event)));
    Orrery__Event *copy = orrery__event__unpack(NULL, packed.len, packed.base);
    CHECK(copy);
    buf_free(&line);
    buf_free(&packed);
    return copy;
}

static void read_deeds(struct past *p, const Orrery__SharedRun *run)
{
    uint64_t ns = 0, ms = 0;
    p->given = must_alloc(run->n_deeds, sizeof *p->given);
    for (; p->n_given < run->n_deeds; p->n_given++) {
        const Orrery__SharedDeed *deed = run->deeds[p->n_given];
        struct given *into = &p->given[p->n_given];
        into->ns = ns += deed->after_ns;
        if (deed->command) {
            into->event = operated(deed, !run->own || deed->by_author);
            continue;
        }
        orrery__lab_told__init(&into->told);
        into->told.at_ns = ns;
        into->told.ms = ms += deed->after_ms;
        into->told.verb = deed->verb; /* The run's own. */
    }
    p->forked.at_ns = ns + run->rest_ns;
}

struct past *past_of_shared(Orrery__SharedRun *run, char *why, size_t why_size)
{
    struct past *p = must_alloc(1, sizeof *p);
    p->shared = run;
    orrery__forked__init(&p->forked);
    p->forked.run = must_copy("");
    p->forked.recording = must_copy("");
    p->seed = run->seed;
    if (!run_setup_knows_edition(run->cluster, why, why_size)) {
        past_free(p);
        return NULL;
    }
    if (!read_cluster(p, run->cluster)) {
        snprintf(why, why_size,
                 "this link describes an invalid cluster; ask the sender for a new link");
        past_free(p);
        return NULL;
    }
    read_deeds(p, run);
    return p;
}

void past_extend(struct past *p, uint64_t ns)
{
    Orrery__Pace pace = ORRERY__PACE__INIT; /* The other run may have been stopped. */
    Orrery__Command command = ORRERY__COMMAND__INIT;
    Orrery__SharedDeed deed = ORRERY__SHARED_DEED__INIT;
    pace.has_factor = true;
    pace.factor = 1;
    command.verb_case = ORRERY__COMMAND__VERB_PACE;
    command.pace = &pace;
    deed.command = &command;
    p->extended = true;
    p->known_ns = p->forked.at_ns;
    p->forked.at_ns = ns;
    p->given = must_grow(p->given, p->n_given, p->n_given + 1, sizeof *p->given);
    p->given[p->n_given++] = (struct given){.event = operated(&deed, false), .ns = p->known_ns};
}

void past_allow_changes(struct past *p)
{
    p->allows_changes = true;
}

void past_expect_more(struct past *p)
{
    p->live = true;
}

void past_free(struct past *p)
{
    if (!p)
        return;
    for (size_t i = 0; i < p->n_given; i++)
        if (p->given[i].event)
            orrery__event__free_unpacked(p->given[i].event, NULL);
    if (p->shared)
        orrery__shared_run__free_unpacked(p->shared, NULL);
    free(p->given);
    if (p->groups.n)
        groups_free(&p->groups);
    free(p->forked.run);
    free(p->forked.recording);
    free(p);
}

void past_let_go(struct past *p)
{
    p->of = NULL;
}

struct past_cluster past_cluster(const struct past *p)
{
    return (struct past_cluster){p->groups.all,
                                 p->groups.n,
                                 p->has_load ? &p->load : NULL,
                                 p->has_world ? &p->world : NULL,
                                 p->level,
                                 p->seed,
                                 p->older,
                                 p->edition,
                                 p->base_latency_ns,
                                 p->watchable};
}

const Orrery__Forked *past_forked(const struct past *p)
{
    return &p->forked;
}

const Orrery__SharedRun *past_shared(const struct past *p)
{
    return p->shared;
}

size_t past_commands(const struct past *p)
{
    return p->n_given;
}

const Orrery__Operator *past_command(const struct past *p, uint64_t *ns)
{
    if (p->next == p->n_given || !p->given[p->next].event)
        return NULL;
    *ns = p->given[p->next].ns;
    return p->given[p->next].event->operator_;
}

const Orrery__LabTold *past_told(const struct past *p, uint64_t *ns)
{
    if (p->next == p->n_given || p->given[p->next].event)
        return NULL;
    *ns = p->given[p->next].ns;
    return &p->given[p->next].told;
}

void past_next(struct past *p)
{
    p->next += p->next < p->n_given;
}

/* --- the comparison --- */

/* What a node says of itself at its start is its version's. */
static bool same(struct past *p, const struct entry *was, const struct entry *is)
{
    if (was->node != is->node || was->boot != is->boot || was->cause != is->cause ||
        was->previous != is->previous)
        return false;
    if (was->node != 0 && is->head.body == ORRERY__EVENT__BODY_START)
        return true;
    return p->older ? messages_equivalent(was->event, is->event, &p->figures)
                    : bytes_equal(was->event, is->event);
}

static void part(struct past *p, int how, uint64_t ordinal, uint64_t ns)
{
    p->parted = how;
    p->parted_ordinal = ordinal;
    p->parted_ns = ns;
}

static bool is_beyond(const struct past *p, const struct entry *e)
{
    return p->extended && e->head.mono_ns >= p->known_ns;
}

/* At the last event the hash tells; and no other one was before the end. */
static void compare_hash(struct past *p, const struct entry *e)
{
    if (e->ordinal <= p->shared->events)
        p->hash = shared_hash_event(p->hash, e);
    if ((e->ordinal == p->shared->events && p->hash != p->shared->hash) ||
        (e->ordinal > p->shared->events && e->head.mono_ns < p->forked.at_ns))
        part(p, PAST_PARTED, e->ordinal, e->head.mono_ns);
}

static bool next_output(struct past *p, struct entry *e)
{
    while (p->of && timeline_get(p->of, p->compared + 1, e)) {
        if (e->head.body == ORRERY__EVENT__BODY_OUTPUT)
            return true;
        p->compared++;
    }
    return false;
}

/* Log lines shift the numbers of events, so outputs are matched by their order. */
static void compare_output(struct past *p, const struct entry *e)
{
    struct entry other;
    bool known = next_output(p, &other), is_output = e->head.body == ORRERY__EVENT__BODY_OUTPUT;
    if (!known) {
        bool ended = !p->of || !timeline_get(p->of, p->compared, &other) ||
                     other.head.mono_ns <= e->head.mono_ns;
        if (is_output)
            part(p, ended ? PAST_ALONE : PAST_PARTED, e->ordinal, e->head.mono_ns);
    } else if (is_output && other.node == e->node && other.head.mono_ns == e->head.mono_ns &&
               bytes_equal(other.head.payload, e->head.payload)) {
        p->compared++;
    } else if (is_output || other.head.mono_ns < e->head.mono_ns) {
        part(p, PAST_PARTED, e->ordinal, e->head.mono_ns);
    }
}

/* The end of a run is the only operator event without a command. */
static bool is_end(const struct entry *e)
{
    if (e->head.body != ORRERY__EVENT__BODY_OPERATOR)
        return false;
    Orrery__Operator *m = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    bool ends = m && !m->command;
    orrery__operator__free_unpacked(m, NULL);
    return ends;
}

static void compare(struct past *p, const struct entry *e)
{
    struct entry other;
    if (p->shared) {
        compare_hash(p, e);
        return;
    }
    if (p->allows_changes) {
        compare_output(p, e);
        return;
    }
    bool known = p->of && timeline_get(p->of, e->ordinal, &other);
    if (known && same(p, &other, e))
        return;
    bool ends = known && is_end(&other);
    p->met_end =
        ends && other.head.mono_ns == e->head.mono_ns && e->head.mono_ns == p->forked.at_ns;
    /* The other run's end is no difference, but a command that only the fork got is one. */
    bool differs = known && (!ends || e->head.body == ORRERY__EVENT__BODY_OPERATOR);
    part(p, differs ? PAST_PARTED : PAST_ALONE, e->ordinal, e->head.mono_ns);
}

static bool is_ahead_of_live_run(struct past *p, const struct entry *e)
{
    struct entry other;
    if (!p->live || !p->of)
        return false;
    if (!p->allows_changes)
        return e->ordinal > timeline_newest(p->of);
    return !next_output(p, &other) && timeline_get(p->of, timeline_newest(p->of), &other) &&
           other.head.mono_ns <= e->head.mono_ns;
}

void past_compare(struct past *p, const struct entry *e)
{
    if (p->parted != PAST_SAME || p->over || is_beyond(p, e))
        return;
    if (!p->deferred && is_ahead_of_live_run(p, e))
        p->deferred = e->ordinal;
    if (!p->deferred)
        compare(p, e);
    else if (!p->allows_changes && e->head.body == ORRERY__EVENT__BODY_OPERATOR)
        part(p, PAST_PARTED, e->ordinal, e->head.mono_ns); /* Only the fork got this command. */
}

void past_catch_up(struct past *p, struct timeline *fork)
{
    /* A deferred event may move a known divergence to an earlier point. */
    while (p->deferred && (p->parted == PAST_SAME || p->deferred < p->parted_ordinal)) {
        struct entry e;
        if (!timeline_get(fork, p->deferred, &e) || is_beyond(p, &e)) {
            p->deferred = 0;
            return;
        }
        if (is_ahead_of_live_run(p, &e))
            return;
        p->deferred++;
        compare(p, &e);
    }
}

bool past_is_origin(const Orrery__RunInfo *run, const Orrery__RunInfo *fork)
{
    const Orrery__Forked *forked = fork->forked;
    return forked && strcmp(run->name, forked->run) == 0 && run->seed == fork->seed &&
           (forked->began_wall_ns ? run->began_wall_ns == forked->began_wall_ns
                                  : run->began_wall_ns <= fork->began_wall_ns);
}

struct past *past_of_recordings(struct timeline *original, struct timeline *fork)
{
    const Orrery__RunInfo *info = timeline_info(fork);
    struct past *p = must_alloc(1, sizeof *p);
    struct entry e;
    p->of = original;
    p->live = timeline_goes_on(original);
    p->older = info->cluster && !info->cluster->epoch;
    p->allows_changes = strncmp(info->protocol, "external", strlen("external")) == 0;
    for (uint64_t i = 1; p->parted == PAST_SAME && timeline_get(fork, i, &e) && !is_end(&e); i++)
        past_compare(p, &e);
    past_let_go(p);
    return p;
}

void past_over(struct past *p, uint64_t newest)
{
    struct entry next;
    p->over = p->shared != NULL;
    if (p->shared && p->parted == PAST_SAME && newest < p->shared->events)
        part(p, PAST_PARTED, newest + 1, p->forked.at_ns);
    if (p->parted != PAST_SAME || p->allows_changes || !p->of ||
        !timeline_get(p->of, newest + 1, &next) || next.head.mono_ns >= p->forked.at_ns ||
        is_beyond(p, &next))
        return;
    part(p, PAST_PARTED, newest + 1, next.head.mono_ns);
}

uint64_t past_figures(const struct past *p)
{
    return p->figures;
}

int past_parted(const struct past *p, uint64_t *ordinal, uint64_t *ns)
{
    *ordinal = p->parted_ordinal;
    *ns = p->parted_ns;
    return p->parted;
}

bool past_is_acceptable(const struct past *p)
{
    return p->parted == PAST_SAME || p->allows_changes || p->met_end;
}
