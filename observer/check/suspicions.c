#include "check/suspicions.h"

#include "base/must.h"
#include "base/wire.h"
#include "check/suspicion_causes.h"
#include "registry/subject.h"
#include "timeline/processes.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MONITORED_NODES_MAX = 16384, EPISODES_KEPT = 16384, FAULTS_KEPT = 16 };
enum { STALL_NS = 250000000 }; /* A timer that fires this late shows that its node was stalled. */
enum { WAKE_DEADLINE = 1, SPAWN_BASE_LATENCY = 7 }; /* Field numbers in event.proto. */

/* What one observer holds of a node. */
struct monitor {
    uint32_t observer;
    uint32_t episode; /* The index of the open episode, plus 1, or 0. */
    uint32_t incarnation;
    bool is_watching;
    uint64_t learned_ns; /* When the observer heard of `incarnation`. */
};

struct monitored_node {
    bool is_known; /* Its Start has been read. */
    const struct detector *detector;
    uint32_t instance, incarnation;
    uint32_t crash, pause; /* The node's latest faults of these kinds, or 0. */
    uint64_t started_ns;
    struct monitor *monitors; /* Ordered by observer. */
    size_t n_monitors;
};

static struct moment moment_of(const struct entry *e)
{
    return (struct moment){e->ordinal, e->head.mono_ns};
}

/* Makes room for one more element of an array whose capacity is a power of two. */
static void *make_room(void *array, size_t n, size_t size)
{
    return n & (n - 1) ? array : must_grow(array, n, n ? 2 * n : 1, size);
}

/* Returns the observer's place in an ordered array of structs that begin with their observer. */
static size_t place_of(const void *array, size_t n, size_t size, uint32_t observer)
{
    size_t low = 0;
    for (size_t high = n; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (*(const uint32_t *)(const void *)((const char *)array + middle * size) < observer)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static struct monitor *find_monitor(const struct suspicions *m, uint32_t observer, uint32_t peer)
{
    const struct monitored_node *n = peer < m->n_nodes ? &m->nodes[peer] : NULL;
    size_t i = n ? place_of(n->monitors, n->n_monitors, sizeof *n->monitors, observer) : 0;
    return n && i < n->n_monitors && n->monitors[i].observer == observer ? &n->monitors[i] : NULL;
}

static struct notice *find_notice(const struct detected_fault *f, uint32_t observer)
{
    size_t i = place_of(f->notices, f->n_notices, sizeof *f->notices, observer);
    return i < f->n_notices && f->notices[i].observer == observer ? &f->notices[i] : NULL;
}

/* Returns NULL for a number that no node can have. */
static struct monitored_node *get_node(struct suspicions *m, uint32_t node)
{
    if (node == 0 || node > MONITORED_NODES_MAX)
        return NULL;
    for (; m->n_nodes <= node; m->n_nodes++)
        m->nodes = make_room(m->nodes, m->n_nodes, sizeof *m->nodes);
    return &m->nodes[node];
}

static struct monitor *get_monitor(struct suspicions *m, uint32_t observer, uint32_t peer)
{
    struct monitor *found = find_monitor(m, observer, peer);
    struct monitored_node *n = found || peer == observer ? NULL : get_node(m, peer);
    if (!n)
        return found;
    size_t i = place_of(n->monitors, n->n_monitors, sizeof *found, observer);
    n->monitors = make_room(n->monitors, n->n_monitors, sizeof *found);
    memmove(n->monitors + i + 1, n->monitors + i, (n->n_monitors++ - i) * sizeof *found);
    n->monitors[i] = (struct monitor){.observer = observer};
    return &n->monitors[i];
}

static bool is_in_effect(const struct suspicions *m, uint32_t fault)
{
    return fault && !m->faults[fault].ended.ordinal;
}

static struct notice *get_notice(struct suspicions *m, struct detected_fault *f, uint32_t observer)
{
    struct notice *found = find_notice(f, observer);
    if (found)
        return found;
    const struct monitored_node *n = &m->nodes[observer];
    bool was_absent = n->started_ns > f->began.ns || is_in_effect(m, n->pause);
    size_t i = place_of(f->notices, f->n_notices, sizeof *found, observer);
    f->notices = make_room(f->notices, f->n_notices, sizeof *found);
    memmove(f->notices + i + 1, f->notices + i, (f->n_notices++ - i) * sizeof *found);
    f->notices[i] = (struct notice){observer, .excused_ns = was_absent ? f->began.ns : UINT64_MAX};
    return &f->notices[i];
}

static uint32_t add_fault(struct suspicions *m, struct detected_fault fault)
{
    m->faults = make_room(m->faults, m->n_faults, sizeof fault);
    fault.changed_ns = fault.began.ns;
    m->faults[m->n_faults] = fault;
    return (uint32_t)m->n_faults++;
}

struct suspicions *suspicions_new(void)
{
    struct suspicions *m = must_alloc(1, sizeof *m);
    (void)add_fault(m, (struct detected_fault){.kind = DETECTED_NOTHING});
    return m;
}

void suspicions_free(struct suspicions *m)
{
    if (!m)
        return;
    for (size_t i = 0; i < m->n_nodes; i++)
        free(m->nodes[i].monitors);
    for (size_t i = 0; i < m->n_faults; i++) {
        free(m->faults[i].notices);
        orrery__operator__free_unpacked(m->faults[i].command, NULL);
    }
    free(m->nodes);
    free(m->faults);
    free(m->episodes);
    free(m);
}

/* --- Episodes --- */

/* Returns whether the observer can still be reacting to this crash. */
static bool is_detectable(const struct suspicions *m, uint32_t crash, const struct monitor *monitor)
{
    const struct detected_fault *f = &m->faults[crash];
    bool knows_better = monitor->incarnation > f->incarnation && monitor->learned_ns <= m->now_ns;
    return crash && (!f->ended.ordinal || (m->now_ns <= f->overdue_ns && !knows_better));
}

/* Judges the episode as it reaches a stage. */
static void reach(struct suspicions *m, struct episode *episode, const struct monitor *monitor,
                  enum detection_stage stage, struct moment now)
{
    uint32_t crash = m->nodes[episode->peer].crash;
    m->advanced = episode;
    episode->reached[stage] = now;
    episode->is_false[stage] = !is_detectable(m, crash, monitor);
    if (episode->is_false[stage]) {
        m->mistakes[stage]++;
        m->faults[episode->fault].mistakes[stage]++;
        m->faults[episode->fault].own_mistakes +=
            stage == UNTIL_SUSPECTED && m->faults[episode->fault].node == episode->observer;
        m->faults[episode->fault].changed_ns = m->last_mistake_ns = now.ns;
    }
    for (; is_detectable(m, crash, monitor); crash = m->faults[crash].previous) {
        get_notice(m, &m->faults[crash], episode->observer)->reached[stage] = now;
        m->faults[crash].changed_ns = now.ns;
        if (stage == UNTIL_SUSPECTED)
            episode->crashed_ns = m->faults[crash].began.ns;
    }
}

/* Frees the notices of old crashes, and returns the oldest fault whose details are kept. */
static size_t forget_old_faults(struct suspicions *m)
{
    size_t oldest = m->n_faults - 1;
    for (size_t seen = 0; oldest > 0 && seen < FAULTS_KEPT; oldest--)
        seen += m->faults[oldest].kind != DETECTED_COMMAND;
    for (size_t i = oldest; i-- > 0 && oldest - i <= RECENT_FAULTS;) {
        free(m->faults[i].notices);
        m->faults[i].notices = NULL;
        m->faults[i].n_notices = 0;
    }
    return oldest;
}

/* Drops the finished episodes of old faults, and in a busy run the older half of the others. */
static void forget_old_episodes(struct suspicions *m)
{
    const size_t oldest = forget_old_faults(m);
    const size_t first = m->n_episodes < EPISODES_KEPT ? 0 : m->n_episodes / 2;
    size_t kept = 0;
    for (size_t i = 0; i < m->n_episodes; i++) {
        const struct episode episode = m->episodes[i];
        const bool is_old = episode.fault && episode.fault < oldest &&
                            episode.ended.ordinal < m->faults[oldest].began.ordinal;
        if (episode.ended.ordinal && (is_old || i < first))
            continue;
        m->episodes[kept++] = episode;
        if (!episode.ended.ordinal)
            find_monitor(m, episode.observer, episode.peer)->episode = (uint32_t)kept;
    }
    m->n_episodes = kept;
}

static uint32_t choose_fault(const struct suspicions *m, const struct monitor *monitor,
                             uint32_t peer, uint32_t source)
{
    const struct monitored_node *n = &m->nodes[peer];
    const struct episode *report = suspicions_find(m, source, peer);
    if (is_detectable(m, n->crash, monitor))
        return n->crash;
    if (is_in_effect(m, n->pause))
        return n->pause;
    if (report && report->is_false[UNTIL_SUSPECTED])
        return report->fault;
    return suspicion_estimate_cause(m, monitor->observer, peer);
}

static void begin_episode(struct suspicions *m, struct monitor *monitor, uint32_t peer,
                          uint32_t source, struct moment now)
{
    if (m->n_episodes == m->episodes_room) {
        if (m->forgets)
            forget_old_episodes(m);
        size_t room = 2 * m->n_episodes + 1;
        if (room > m->episodes_room) {
            m->episodes = must_grow(m->episodes, m->episodes_room, room, sizeof *m->episodes);
            m->episodes_room = room;
        }
    }
    m->episodes[m->n_episodes] =
        (struct episode){monitor->observer, peer, .fault = choose_fault(m, monitor, peer, source)};
    monitor->episode = (uint32_t)++m->n_episodes;
    reach(m, &m->episodes[monitor->episode - 1], monitor, UNTIL_SUSPECTED, now);
}

static void end_episode(struct suspicions *m, struct monitor *monitor, struct moment now)
{
    if (monitor->episode)
        m->episodes[monitor->episode - 1].ended = now;
    monitor->episode = 0;
}

static void excuse(struct detected_fault *f, uint32_t observer, uint64_t since_ns, uint64_t now_ns)
{
    struct notice *n = find_notice(f, observer);
    if (!n || since_ns >= n->excused_ns || (f->ended.ordinal && f->ended.ns < since_ns))
        return;
    n->excused_ns = since_ns;
    if (!notice_counts(n, UNTIL_DEAD))
        f->changed_ns = now_ns;
}

void suspicions_believe(struct suspicions *m, const struct entry *e, uint32_t peer,
                        enum opinion opinion, uint32_t source)
{
    struct monitor *monitor = get_monitor(m, e->node, peer);
    if (!monitor)
        return;
    const struct moment now = moment_of(e);
    const struct episode *open = monitor->episode ? &m->episodes[monitor->episode - 1] : NULL;
    const bool was_dead = open && open->reached[UNTIL_DEAD].ordinal;
    const uint32_t crash = m->nodes[peer].crash;
    monitor->is_watching = opinion != OPINION_NONE;
    if (opinion == OPINION_NONE)
        excuse(&m->faults[crash], e->node, now.ns, now.ns);
    if (opinion < OPINION_SUSPECTED || (was_dead && opinion == OPINION_SUSPECTED))
        end_episode(m, monitor, now);
    /* An old message can make an observer trust a node that is still down. */
    if (opinion == OPINION_ALIVE && is_in_effect(m, crash)) {
        struct notice *n = get_notice(m, &m->faults[crash], e->node);
        n->reached[UNTIL_SUSPECTED] = n->reached[UNTIL_DEAD] = (struct moment){0};
        m->faults[crash].changed_ns = now.ns;
    }
    if (opinion >= OPINION_SUSPECTED && !monitor->episode)
        begin_episode(m, monitor, peer, source, now);
    if (opinion == OPINION_DEAD && !was_dead)
        reach(m, &m->episodes[monitor->episode - 1], monitor, UNTIL_DEAD, now);
}

void suspicions_announce(struct suspicions *m, const struct entry *e, uint32_t incarnation,
                         uint64_t within_ns)
{
    struct monitored_node *n = &m->nodes[e->node];
    struct detected_fault *crash = &m->faults[n->crash];
    n->incarnation = incarnation;
    if (!n->crash || crash->overdue_ns != UINT64_MAX)
        return;
    if (incarnation <= crash->incarnation) /* No observer can tell the two apart. */
        crash->overdue_ns = m->now_ns;
    else if (within_ns != UINT64_MAX)
        crash->overdue_ns = m->now_ns + within_ns + m->latency_ns;
}

void suspicions_learn(struct suspicions *m, uint32_t observer, uint32_t peer, uint32_t incarnation,
                      uint64_t ns)
{
    struct monitor *monitor =
        peer < m->n_nodes && m->nodes[peer].crash ? get_monitor(m, observer, peer) : NULL;
    if (monitor && incarnation > monitor->incarnation) {
        monitor->incarnation = incarnation;
        monitor->learned_ns = ns;
    }
}

/* --- Processes --- */

static void excuse_everywhere(struct suspicions *m, uint32_t observer, uint64_t since_ns)
{
    for (size_t i = m->n_faults; i-- > 1 && m->n_faults - i <= RECENT_FAULTS;)
        excuse(&m->faults[i], observer, since_ns, m->now_ns);
}

static void end_fault(struct suspicions *m, uint32_t fault, struct moment now)
{
    if (!is_in_effect(m, fault))
        return;
    m->faults[fault].ended = now;
    m->faults[fault].changed_ns = now.ns;
}

static void begin_crash(struct suspicions *m, uint32_t node, struct moment now)
{
    struct monitored_node *n = &m->nodes[node];
    end_fault(m, n->pause, now);
    excuse_everywhere(m, node, now.ns);
    for (uint32_t peer = 1; peer < m->n_nodes; peer++) {
        struct monitor *own = find_monitor(m, node, peer);
        if (own) {
            end_episode(m, own, now);
            *own = (struct monitor){.observer = node};
        }
    }
    n->crash = add_fault(m, (struct detected_fault){DETECTED_CRASH, node, now, .previous = n->crash,
                                                    .incarnation = n->incarnation,
                                                    .overdue_ns = UINT64_MAX});
    for (size_t i = 0; i < n->n_monitors; i++) {
        const struct monitor *monitor = &n->monitors[i];
        if (!monitor->is_watching)
            continue;
        struct notice *notice = get_notice(m, &m->faults[n->crash], monitor->observer);
        if (monitor->episode)
            memcpy(notice->reached, m->episodes[monitor->episode - 1].reached,
                   sizeof notice->reached);
    }
}

struct reading {
    struct suspicions *model;
    struct moment now;
};

static void on_process_change(void *ctx, uint32_t node, enum process_change change)
{
    const struct reading *r = ctx;
    struct suspicions *m = r->model;
    struct monitored_node *n = node < m->n_nodes ? &m->nodes[node] : NULL;
    if (!n || !n->detector)
        return;
    const bool is_down = is_in_effect(m, n->crash);
    if (change == PROCESS_ENDED && !is_down) {
        begin_crash(m, node, r->now);
    } else if (change == PROCESS_SPAWNED) {
        end_fault(m, n->crash, r->now);
    } else if (change == PROCESS_RESUMED) {
        end_fault(m, n->pause, r->now);
    } else if (change == PROCESS_HALTED && !is_down && !is_in_effect(m, n->pause)) {
        n->pause = add_fault(m, (struct detected_fault){DETECTED_PAUSE, node, .began = r->now});
        excuse_everywhere(m, node, r->now.ns);
    }
}

/* A crash begins with its command, because a peer can see a connection close before the operating
 * system has reported the exit. */
static void read_command(struct reading *r, const struct entry *e)
{
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const Orrery__Command__VerbCase verb =
        o && o->command ? o->command->verb_case : ORRERY__COMMAND__VERB__NOT_SET;
    r->model->has_ended = o && !o->command && strcmp(o->line, "end") == 0;
    if (verb == ORRERY__COMMAND__VERB_KILL || verb == ORRERY__COMMAND__VERB_POWER ||
        verb == ORRERY__COMMAND__VERB_RESTART)
        for (size_t i = 0; i < o->n_nodes; i++)
            on_process_change(r, o->nodes[i], PROCESS_ENDED);
    if (suspicion_may_follow(verb))
        (void)add_fault(r->model,
                        (struct detected_fault){DETECTED_COMMAND, .began = r->now, .command = o});
    else
        orrery__operator__free_unpacked(o, NULL);
}

static void read_start(struct suspicions *m, struct monitored_node *n, const Orrery__Start *start)
{
    n->is_known = true;
    n->started_ns = m->now_ns;
    for (size_t i = 0; i < start->n_instances; i++) {
        const struct subject *subject = subject_find(start->instances[i]->protocol);
        if (!subject || !subject->detector)
            continue;
        n->detector = m->override ? m->override : subject->detector;
        n->instance = start->instances[i]->number;
        m->detector = m->detector ? m->detector : n->detector;
        return;
    }
}

static void read_node_event(struct suspicions *m, const struct entry *e, const Orrery__Start *start)
{
    const bool is_start = e->head.body == ORRERY__EVENT__BODY_START;
    struct monitored_node *n = get_node(m, e->node);
    if (n && (is_start || !n->is_known))
        read_start(m, n, start);
    if (!n || !n->detector || is_in_effect(m, n->crash) ||
        (!is_start && e->head.instance != n->instance))
        return;
    if (e->head.body == ORRERY__EVENT__BODY_WAKE) {
        uint64_t due_ns = wire_number(e->head.payload, WAKE_DEADLINE);
        if (due_ns && due_ns + STALL_NS < m->now_ns)
            excuse_everywhere(m, e->node, due_ns);
        return;
    }
    for (size_t i = 0; i < start->n_instances; i++)
        if (start->instances[i]->number == n->instance) {
            n->detector->read(m, e, start, start->instances[i]);
            return;
        }
}

void suspicions_read(struct suspicions *m, const struct entry *e, const Orrery__Start *start)
{
    struct reading r = {m, moment_of(e)};
    m->advanced = NULL;
    if (m->has_ended)
        return;
    m->now_ns = e->head.mono_ns;
    if (e->node && start)
        read_node_event(m, e, start);
    else if (e->head.body == ORRERY__EVENT__BODY_OPERATOR)
        read_command(&r, e);
    else if (e->head.body == ORRERY__EVENT__BODY_SPAWN && !m->latency_ns)
        m->latency_ns = wire_number(e->head.payload, SPAWN_BASE_LATENCY);
    if (m->detector && (e->node == 0 || e->head.body == ORRERY__EVENT__BODY_HALT))
        process_each_change(e, on_process_change, &r);
}

struct suspicions *suspicions_of_timeline(struct timeline *t, uint64_t until,
                                          const struct detector *override)
{
    struct suspicions *m = suspicions_new();
    struct entry e;
    m->override = override;
    for (uint64_t at = timeline_oldest(t); at <= until && at <= timeline_newest(t); at++)
        if (timeline_get(t, at, &e))
            suspicions_read(m, &e, timeline_start_of(t, e.node, e.boot));
    return m;
}

/* --- Results --- */

const struct episode *suspicions_find(const struct suspicions *m, uint32_t observer, uint32_t peer)
{
    const struct monitor *monitor = find_monitor(m, observer, peer);
    return monitor && monitor->episode ? &m->episodes[monitor->episode - 1] : NULL;
}

const struct episode *suspicions_at(const struct suspicions *m, uint64_t ordinal,
                                    enum detection_stage stage)
{
    for (size_t i = 0; i < m->n_episodes; i++)
        if (m->episodes[i].reached[stage].ordinal == ordinal)
            return &m->episodes[i];
    return NULL;
}

uint32_t suspicions_fault_at(const struct suspicions *m, uint64_t ordinal, uint32_t node)
{
    uint32_t found = 0;
    for (size_t i = m->n_faults; i-- > 1 && m->faults[i].began.ordinal >= ordinal;)
        if (m->faults[i].began.ordinal == ordinal && (!found || m->faults[i].node == node))
            found = (uint32_t)i;
    return found;
}

void suspicions_blame(struct suspicions *m, uint32_t observer, uint32_t peer, uint32_t fault)
{
    const struct monitor *monitor = find_monitor(m, observer, peer);
    struct episode *episode =
        monitor && monitor->episode ? &m->episodes[monitor->episode - 1] : NULL;
    if (!episode || !episode->is_false[UNTIL_SUSPECTED])
        return;
    for (int stage = 0; stage < DETECTION_STAGES; stage++) {
        m->faults[episode->fault].mistakes[stage] -= episode->is_false[stage];
        m->faults[fault].mistakes[stage] += episode->is_false[stage];
    }
    m->faults[episode->fault].own_mistakes -= m->faults[episode->fault].node == observer;
    m->faults[fault].own_mistakes += m->faults[fault].node == observer;
    m->faults[fault].changed_ns = m->now_ns;
    episode->fault = fault;
}

bool notice_counts(const struct notice *n, enum detection_stage stage)
{
    return n->excused_ns == UINT64_MAX ||
           (n->reached[stage].ordinal && n->reached[stage].ns <= n->excused_ns);
}

double notice_delay_ns(const struct detected_fault *crash, const struct notice *n,
                       enum detection_stage stage)
{
    if (!n->reached[stage].ordinal)
        return INFINITY;
    return fmax(0, (double)n->reached[stage].ns - (double)crash->began.ns);
}
