#include "sim/campaign/trial.h"

#include "base/check.h"
#include "base/hash.h"
#include "base/message.h"
#include "base/must.h"
#include "cluster/aliases.h"
#include "cluster/command.h"
#include "cluster/groups.h"
#include "core/registry.h"
#include "registry/preset.h"
#include "sim/campaign/adversary.h"
#include "sim/campaign/nemesis.h"
#include "sim/campaign/probe.h"
#include "sim/world/modules.h"
#include "sim/world/run_setup.h"
#include "sim/world/settings.h"
#include "timeline/pattern/pattern.h"
#include "timeline/recording/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_IN_LINE_MAX = TRIAL_LINE_MAX / 2, OUTSIDE_EVENT_MAX = 16 << 20 };

/* Longer or shorter before the calm; what comes after it takes as long as it takes. */
static void last_about(struct trial *t, nsec wanted)
{
    nsec tail = t->end - t->calm, calm = wanted > tail ? wanted - tail : NSEC_PER_S;
    if (t->audit)
        t->audit = calm + (t->audit - t->calm);
    t->end = calm + tail;
    t->calm = calm;
}

/* Half of the seeds leave out the usual faults, under which a cluster may do too little to aim at.
 */
static void draw_aimed_faults(struct trial *t, struct random *r)
{
    const struct nemesis_options options = {.faults = NEMESIS_AIMED_PARTITION |
                                                      NEMESIS_AIMED_POWER | NEMESIS_LATE |
                                                      NEMESIS_OVERLAPPING_KILL};
    if (random_chance(r, 0.5))
        faults_draw(t, random_u64(r));
    nemesis_plan(t, &options, t->nodes, t->calm, t->seed);
}

uint32_t trial_edition(const struct trial_wish *wish)
{
    return wish->edition ? wish->edition : EDITION;
}

uint32_t trial_first_edition(const char *protocol)
{
    const struct subject *subject = subject_find(protocol);
    return subject && subject->first_edition ? subject->first_edition : 1;
}

static bool has_enough_nodes(const struct trial *t, char *why, size_t why_size)
{
    const char *settings[TRIAL_SETTINGS_MAX];
    for (size_t i = 0; i < t->n_settings; i++)
        settings[i] = t->settings[i];
    const struct cluster_instance instance = {
        .protocol = t->protocol, .settings = settings, .n_settings = t->n_settings};
    return settings_suit_size(&instance, t->nodes, why, why_size);
}

bool trial_draw(struct trial *t, uint64_t seed, const struct trial_wish *wish, char *why,
                size_t why_size)
{
    *t = (struct trial){.seed = seed, .aimed = wish->aimed};
    if (sim_needs_program(wish->protocol, why, why_size))
        return false;
    if (!registry_find(wish->protocol)) {
        int at = snprintf(why, why_size, "there is no protocol called %s; the protocols are",
                          wish->protocol);
        for (uint32_t i = 0; registry_at(i) && at > 0 && (size_t)at < why_size; i++)
            at += snprintf(why + at, why_size - (size_t)at, " %s", registry_at(i)->name);
        return false;
    }
    if (!preset_allows_nodes(wish->protocol, wish->nodes, why, why_size))
        return false;
    const uint32_t first_edition = trial_first_edition(wish->protocol);
    if (trial_edition(wish) < first_edition) {
        (void)snprintf(why, why_size, "%s was added in edition %u, so it has no edition %u",
                       wish->protocol, first_edition, wish->edition);
        return false;
    }
    (void)snprintf(t->protocol, sizeof t->protocol, "%s", wish->protocol);
    for (size_t i = 0; i < wish->n_settings; i++) {
        char *setting = setting_original(wish->protocol, wish->settings[i]);
        trial_set(t, "%s", setting);
        free(setting);
    }
    t->n_user_settings = t->n_settings;
    for (size_t i = 0; i < wish->n_flaws && i < TRIAL_FLAWS_MAX; i++)
        (void)snprintf(t->flaws[t->n_flaws++], sizeof t->flaws[0], "%s", wish->flaws[i]);
    struct random r = random_split(seed, 0);
    world_defaults(&t->world);
    t->world.seed = seed;
    t->world.edition = trial_edition(wish);
    t->nodes = 2 + (uint32_t)random_below(&r, 5);
    t->restart_all = random_chance(&r, 0.5);
    t->user_nodes = wish->nodes;
    trial_suit(t, &r);
    if (wish->nodes)
        t->nodes = wish->nodes;
    trial_drop_conflicting_settings(t);
    if (wish->n_settings && !has_enough_nodes(t, why, why_size)) {
        trial_free(t);
        return false;
    }
    if (wish->seconds)
        last_about(t, wish->seconds * NSEC_PER_S);
    if (wish->aimed)
        draw_aimed_faults(t, &r);
    else
        faults_draw(t, random_u64(&r));
    targeted_faults_draw(t);
    if (t->rules)
        progress_draw(t, wish);
    /* The user's own size, duration or settings can justify any number of events. */
    if (!wish->nodes && !wish->seconds && !wish->n_settings)
        t->world.events_max = TRIAL_EVENTS_MAX;
    return true;
}

void trial_free(struct trial *t)
{
    free(t->faults);
    *t = (struct trial){0};
}

/* A run of it. */
struct run {
    const struct trial *t;
    const struct trial_watch *watch;
    struct world *world;
    struct adversary *adversary;
    struct check *check;
    struct timeline *timeline;
    uint64_t hash;
    uint64_t outsides;
    uint64_t ordinal;
    uint32_t violations;
    struct buf start;   /* What n1 said of itself at first. */
    struct arena arena; /* Holds the latest event of the user or the observer. */
    struct outcome *o;
    struct probe probe;
    nsec probe_took;
    bool probed; /* The progress phase is over. */
    bool stuck;
};

static void take_entry(void *ctx, const struct entry *e)
{
    struct run *run = ctx;
    if (e->head.body == ORRERY__EVENT__BODY_VIOLATION)
        run->violations++;
    check_entry(run->check, e);
    if (run->watch && run->watch->entry)
        run->watch->entry(run->watch->ctx, e);
}

static void read_entry(struct entry *e, uint32_t node, uint32_t boot, struct bytes event)
{
    *e = (struct entry){.node = node, .boot = boot, .event = event};
    CHECK(event_head_read(event, &e->head) == 0);
}

static void take_event(struct run *run, struct entry *e)
{
    e->ordinal = ++run->ordinal;
    take_entry(run, e);
}

/* Omits the commands that a protocol gained after its hashes were published, because declaring a
 * command changes nothing in a run. New commands go at the end of the protocol's list. */
static void omit_later_orders(Orrery__Instance *instance)
{
    static const struct {
        const char *protocol;
        size_t n_orders;
    } published[] = {
        {"cap", 1},   {"consumer", 3}, {"eventual", 3},         {"gossip", 5},
        {"kafka", 4}, {"kv", 1},       {"quorum", 3},           {"raft", 5},
        {"twopc", 3}, {"worker", 1},   {"backpropagation", 10}, {"lamport", 6},
    };
    for (size_t i = 0; i < sizeof published / sizeof published[0]; i++)
        while (strcmp(instance->protocol, published[i].protocol) == 0 &&
               instance->n_orders > published[i].n_orders)
            free(instance->orders[--instance->n_orders]);
}

/* What a node declares for those who look on, what its states mean and its messages are made of, is
 * no part of the hash. */
static struct bytes undeclared(struct bytes event, const struct event_head *head,
                               struct buf *memory)
{
    Orrery__Event *e = NULL;
    if (head->body == ORRERY__EVENT__BODY_START)
        e = orrery__event__unpack(NULL, event.len, event.base);
    if (!e)
        return event;
    e->start->schemas.len = 0;
    /* A new edition should change the hash only of runs that behave differently. */
    if (e->start->edition > 1)
        e->start->edition = 1;
    for (size_t i = 0; i < e->start->n_instances; i++) {
        omit_later_orders(e->start->instances[i]);
        for (size_t k = 0; k < e->start->instances[i]->n_machines; k++)
            e->start->instances[i]->machines[k]->n_means = 0;
    }
    orrery__event__pack(e, buf_extend(memory, orrery__event__get_packed_size(e)));
    orrery__event__free_unpacked(e, NULL);
    return buf_bytes(memory);
}

static bool needs_hash(const struct run *run)
{
    return !run->watch || !run->watch->skips_hash;
}

static void hash_event(struct run *run, const struct entry *e)
{
    struct buf memory = {0};
    run->hash = hash_bytes(hash_word(run->hash, (uint64_t)e->node << 32 | e->boot),
                           undeclared(e->event, &e->head, &memory));
    buf_free(&memory);
}

static void sink_event(void *ctx, uint32_t node, uint32_t boot, struct bytes event)
{
    struct run *run = ctx;
    struct entry e;
    read_entry(&e, node, boot, event);
    adversary_observe(run->adversary, node, &e.head);
    if (run->t->probe && !run->probed)
        probe_observe(&run->probe, node, boot, &e.head);
    if (node == 1 && run->start.len == 0 && e.head.body == ORRERY__EVENT__BODY_START)
        buf_append(&run->start, e.head.payload);
    if (needs_hash(run))
        hash_event(run, &e);
    if (run->timeline)
        timeline_ingest(run->timeline, node, boot, event);
    else
        take_event(run, &e);
}

static struct bytes pack_outside(struct run *run, Orrery__Event *event, uint64_t seq)
{
    event->seq = event->lamport = seq;
    arena_clear(&run->arena);
    const struct bytes packed = message_pack(&event->base, &run->arena);
    CHECK(packed.base);
    return packed;
}

static uint64_t sink_outside(void *ctx, Orrery__Event *event)
{
    struct run *run = ctx;
    struct entry e;
    event->seq = event->lamport = 0;
    if (needs_hash(run))
        run->hash = hash_bytes(hash_word(run->hash, 0), pack_outside(run, event, 0));
    if (run->timeline)
        return timeline_operator(run->timeline, event->mono_ns, event->wall_ns, event);
    read_entry(&e, 0, 0, pack_outside(run, event, ++run->outsides));
    take_event(run, &e);
    return run->outsides;
}

static void sink_stream_end(void *ctx, uint32_t node, uint32_t boot, uint64_t lost)
{
    struct run *run = ctx;
    if (run->timeline)
        timeline_stream_end(run->timeline, node, boot, lost);
}

static void sink_watermark(void *ctx, uint64_t mono_ns)
{
    struct run *run = ctx;
    if (run->timeline)
        timeline_watermark(run->timeline, mono_ns);
}

/* Parsing a protocol's schema takes about as long as a short run, so the seeds share the result. */
static struct schema *parsed_schema(struct bytes set)
{
    static _Thread_local struct schema *schema;
    static _Thread_local struct buf parsed_set;
    if (schema && bytes_equal(set, buf_bytes(&parsed_set)))
        return schema;
    if (schema)
        schema_free(schema);
    schema = schema_new();
    CHECK(schema_add(schema, set) == 0);
    buf_clear(&parsed_set);
    buf_append(&parsed_set, set);
    return schema;
}

/* As the observer does it: n1 has said what the words of a pattern mean to it and its like. */
static void compile(const struct run *run, Orrery__Break *b)
{
    char why[300] = "";
    struct buf packed = {0};
    Orrery__Start *start = orrery__start__unpack(NULL, run->start.len, run->start.base);
    CHECK(start);
    struct schema *schema = parsed_schema(bytes_of(start->schemas.data, start->schemas.len));
    if (!pattern_compile(b->pattern, schema, start, &packed, why, sizeof why))
        (void)fprintf(stderr, "%s: %s\n", b->pattern, why);
    CHECK(!*why); /* We wrote it. */
    b->has_compiled = 1;
    b->compiled = (ProtobufCBinaryData){packed.len, packed.base}; /* The command frees it. */
    orrery__start__free_unpacked(start, NULL);
}

static bool is_removed(const void *world, uint32_t node)
{
    struct cluster_node n;
    return world_node(world, node, &n) && n.state == NODE_REMOVED;
}

static Orrery__Command *parse_line(const char *line, struct world *world)
{
    char why[256];
    const char *words[WORDS_IN_LINE_MAX];
    struct buf memory = {0};
    int n = words_split(line, &memory, words, WORDS_IN_LINE_MAX);
    CHECK(n > 0);
    Orrery__Command *c = command_parse(words, (size_t)n, why, sizeof why);
    if (!c)
        (void)fprintf(stderr, "%s: %s\n", line, why);
    CHECK(c); /* We wrote it. */
    command_expand(c, world_nodes(world), is_removed, world);
    buf_free(&memory);
    return c;
}

/* As the user would have typed it: first the operator's event, then the deed. */
static void act(struct run *run, const char *line)
{
    if (!line[0])
        return;
    char why[256];
    /* What is due comes before it, also where several lines have one instant: a fork does the same.
     */
    world_run(run->world, world_now(run->world));
    Orrery__Command *c = parse_line(line, run->world);
    if (c->verb_case == ORRERY__COMMAND__VERB_DISK && c->disk->corrupt &&
        !world_can_corrupt(run->world, c->disk->nodes[0])) { /* A user would be refused. */
        orrery__command__free_unpacked(c, NULL);
        return;
    }
    if (c->verb_case == ORRERY__COMMAND__VERB_BREAK && !c->break_->clear)
        compile(run, c->break_);
    Orrery__Event event = ORRERY__EVENT__INIT;
    Orrery__Operator operator= ORRERY__OPERATOR__INIT;
    size_t n = 0;
    const uint32_t *nodes = command_nodes(c, &n);
    operator.line =(char *)(uintptr_t) line;
    operator.nodes =(uint32_t *)(uintptr_t) nodes;
    operator.n_nodes = n;
    operator.command = c;
    event.body_case = ORRERY__EVENT__BODY_OPERATOR;
    event.operator_ = &operator;
    event.mono_ns = world_now(run->world);
    event.wall_ns = world_wall(run->world);
    uint64_t because = sink_outside(run, &event);
    /* Some come too late, for a node that is gone: that is no failure. */
    if (c->verb_case != ORRERY__COMMAND__VERB_ADD ||
        preset_allows_nodes(run->t->protocol, run->t->nodes + run->t->added, why, sizeof why))
        (void)world_command(run->world, c, because, why, sizeof why);
    orrery__command__free_unpacked(c, NULL);
}

static int by_time(const void *a, const void *b)
{
    const struct trial_line *x = a;
    const struct trial_line *y = b;
    if (x->at != y->at)
        return x->at < y->at ? -1 : 1;
    return x->line < y->line ? -1 : x->line > y->line; /* In the order of the plan: one array. */
}

struct trial_line *trial_lines(const struct trial *t, nsec from, nsec to, size_t *n)
{
    struct trial_line *all = must_alloc(t->n_faults * (1 + TRIAL_ENDS_MAX) + 1, sizeof *all);
    *n = 0;
    for (size_t i = 0; i < t->n_faults; i++) {
        const struct planned *p = &t->faults[i];
        if (p->out || p->aim != AIM_NONE)
            continue;
        if (p->at >= from && p->at < to)
            all[(*n)++] = (struct trial_line){p->at, p->begin};
        for (int k = 0; k < TRIAL_ENDS_MAX; k++)
            if (p->end[k][0] && p->until >= from && p->until < to)
                all[(*n)++] = (struct trial_line){p->until, p->end[k]};
    }
    qsort(all, *n, sizeof *all, by_time);
    return all;
}

static void run_with_adversary(struct run *run, nsec until)
{
    nsec at = world_now(run->world) / NSEC_PER_MS * NSEC_PER_MS + NSEC_PER_MS;
    for (; run->adversary && at <= until && at <= run->t->calm; at += NSEC_PER_MS) {
        world_run(run->world, at);
        for (const char *line; (line = adversary_next_command(run->adversary, at));)
            act(run, line);
    }
    world_run(run->world, until);
}

static void run_plan(struct run *run, nsec from, nsec to)
{
    size_t n;
    struct trial_line *all = trial_lines(run->t, from, to, &n);
    for (size_t i = 0; i < n; i++) {
        run_with_adversary(run, all[i].at + run->probe_took);
        act(run, all[i].line);
    }
    run_with_adversary(run, to + run->probe_took);
    free(all);
}

/* All that was broken is mended; whoever is down starts again, and at times everybody. */
static void calm(struct run *run, bool restart_all)
{
    char line[TRIAL_LINE_MAX];
    act(run, "heal");
    for (uint32_t i = 1; i <= world_nodes(run->world); i++) {
        struct cluster_node n;
        CHECK(world_node(run->world, i, &n));
        if (n.state == NODE_REMOVED)
            continue;
        (void)snprintf(line, sizeof line, "disk n%u --well", i);
        act(run, line);
        /* A lasting fault can pause a node before it has finished starting. */
        if (n.state == NODE_PAUSED || (run->probe_took && n.state == NODE_STARTING)) {
            (void)snprintf(line, sizeof line, "resume n%u", i);
            act(run, line);
        } else if (restart_all || (n.state != NODE_RUNNING && n.state != NODE_STARTING)) {
            (void)snprintf(line, sizeof line, "restart n%u", i);
            act(run, line);
        }
    }
}

static void act_for_probe(void *run, const char *line)
{
    act(run, line);
}

static void run_phases(struct run *run)
{
    const struct trial *t = run->t;
    if (t->scripted) {
        run_plan(run, 0, t->end);
        return;
    }
    run->probe.world = run->world;
    run_plan(run, 0, t->calm);
    calm(run, t->restart_all);
    if (t->probe) {
        run_plan(run, t->calm, t->probe);
        run->stuck = !probe_run(&run->probe);
        run->probe_took = world_now(run->world) - t->probe;
        calm(run, false);
        if (run->probe.exempt) {
            run->stuck = !probe_run_after_repair(&run->probe);
            run->probe_took = world_now(run->world) - t->probe;
        }
        run->probed = true;
    }
    run_plan(run, t->probe ? t->probe : t->calm, t->end);
}

static void fail(struct outcome *o, const char *invariant, const char *why)
{
    if (o->failed)
        return;
    o->failed = true;
    (void)snprintf(o->invariant, sizeof o->invariant, "%s", invariant);
    (void)snprintf(o->why, sizeof o->why, "%s", why);
}

static void judge(struct run *run)
{
    struct outcome *o = run->o;
    const struct finding *all;
    char why[OUTCOME_WHY_MAX];
    uint64_t events_max = run->t->world.events_max;
    if (events_max && world_events(run->world) >= events_max) {
        (void)snprintf(why, sizeof why,
                       "the run was stopped after %" PRIu64
                       " events, so its nodes are probably exchanging messages in an endless loop",
                       events_max);
        fail(o, "cluster livelock", why);
    }
    check_end(run->check, run->t->scripted ? 0 : run->t->end + run->probe_took);
    uint32_t n = check_findings(run->check, &all);
    for (uint32_t i = 0; i < n; i++) {
        char name[64];
        (void)snprintf(name, sizeof name, "%s %s", all[i].checker, all[i].invariant);
        if (all[i].verdict == VERDICT_REFUTED || all[i].verdict == VERDICT_UNKNOWN)
            fail(o, name, all[i].sentence);
    }
    uint32_t node;
    if (run->stuck) {
        (void)snprintf(why, sizeof why, "at %.1f s, after %.0f s of attempts, %s",
                       (double)(run->t->probe + run->probe_took) / 1e9,
                       (double)run->probe_took / 1e9, run->probe.why);
        fail(o, "cluster progress", why);
    }
    if (run->violations)
        fail(o, "peers honest", "a node rejected a message from a peer or client as invalid");
    if (run->t->audit && world_client_waits(run->world, &node, why, sizeof why))
        fail(o, "clients answered", why);
    if (run->watch && run->watch->findings)
        run->watch->findings(run->watch->ctx, run->check);
}

/* All that a trial's cluster is. */
struct setup {
    const char *settings[TRIAL_SETTINGS_MAX];
    const char *flaws[TRIAL_FLAWS_MAX];
    struct cluster_instance instance;
    struct with_clients all;
    struct world_options world;
};

static void set_up(struct setup *s, const struct trial *t)
{
    for (size_t i = 0; i < t->n_settings; i++)
        s->settings[i] = t->settings[i];
    for (size_t i = 0; i < t->n_flaws; i++)
        s->flaws[i] = t->flaws[i];
    s->instance =
        (struct cluster_instance){t->protocol, s->settings, t->n_settings, s->flaws, t->n_flaws};
    groups_with_clients(
        &s->all,
        &(struct cluster_group){.nodes = t->nodes, .instances = &s->instance, .n_instances = 1});
    s->world = t->world;
    s->world.groups = s->all.groups;
    s->world.n_groups = s->all.n;
    s->world.finish = t->audit;
}

uint32_t trial_initial_nodes(const struct trial *t)
{
    struct setup s = {0};
    set_up(&s, t);
    return groups_nodes(s.all.groups, s.all.n);
}

static struct timeline *record(const struct trial *t, const struct setup *s, const char *path,
                               char *why, size_t why_size)
{
    struct timeline_options options = {.recording = path};
    char line[128];
    (void)snprintf(line, sizeof line, "orrery sim %s --seed %" PRIu64 "%s --edition %u",
                   t->protocol, t->seed, t->aimed ? " --aimed" : "", t->world.edition);
    orrery__run_info__init(&options.info);
    options.info.name = (char *)(uintptr_t) "sim";
    options.info.protocol = (char *)(uintptr_t)t->protocol;
    options.info.nodes = t->nodes;
    options.info.seed = t->seed;
    options.info.simulated = 1;
    options.info.line = t->found_by ? (char *)(uintptr_t)t->found_by : line;
    options.info.minimal = t->found_by != NULL;
    options.info.cluster = run_setup_describe(s->world.groups, s->world.n_groups, s->world.level,
                                              NULL, &s->world, s->world.older);
    options.info.base_latency_ns = options.info.cluster->base_latency_ns = s->world.base_latency;
    if (s->world.edition)
        run_setup_set_edition(options.info.cluster, s->world.edition);
    struct timeline *timeline = timeline_new(&options, why, why_size);
    orrery__simulated_cluster__free_unpacked(options.info.cluster, NULL);
    return timeline;
}

int trial_run(const struct trial *t, const struct trial_watch *watch, struct outcome *o, char *why,
              size_t why_size)
{
    static const struct cluster_sink sink = {
        .event = sink_event,
        .outside = sink_outside,
        .stream_end = sink_stream_end,
        .watermark = sink_watermark,
    };
    struct run run = {.t = t, .watch = watch, .o = o};
    struct setup setup = {0};
    *o = (struct outcome){0};
    set_up(&setup, t);
    if (watch && watch->recording) {
        run.timeline = record(t, &setup, watch->recording, why, why_size);
        if (!run.timeline)
            return ERROR_REFUSED;
        timeline_follow(run.timeline, take_entry, &run);
    }
    arena_init_blocks(&run.arena, OUTSIDE_EVENT_MAX);
    run.probe = (struct probe){.trial = t, .act = act_for_probe, .ctx = &run};
    run.adversary = adversary_new(t);
    adversary_start(run.adversary, (struct adversary_options){0});
    run.check = check_new_for(setup.world.groups, setup.world.n_groups);
    check_at_the_end(run.check);
    run.world = world_new(&setup.world, &sink, &run, why, why_size);
    struct recorder *recorder = run.timeline ? timeline_recorder(run.timeline) : NULL;
    if (recorder && !run.world && !recorder_keep_old_file(recorder))
        (void)remove(watch->recording);
    if (run.world) {
        recorder_replace_old_file(recorder);
        run_phases(&run);
        if (run.timeline)
            timeline_flush(run.timeline);
        judge(&run);
        o->exempt = run.probe.exempt;
        o->hash = run.hash;
        o->events = world_events(run.world);
        world_free(run.world);
    }
    probe_free(&run.probe);
    check_free(run.check);
    adversary_free(run.adversary);
    buf_free(&run.start);
    arena_free(&run.arena);
    if (run.timeline)
        timeline_free(run.timeline);
    return run.world ? 0 : ERROR_REFUSED;
}
