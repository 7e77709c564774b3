/* Explains to the user how eventually consistent replicas diverge during a fault, and how they
 * converge afterward. */
#include "subjects/eventual/eventual.h"

#include "base/crc32c.h"
#include "eventual.pb-c.h"
#include "incidents/harms.h"

#include <string.h>

enum { KEYS_MAX = 64, WRITES_MAX = 48, READS_MAX = 16 };

struct key {
    uint32_t hash;
    /* Each replica's hash of the value, or 0 if it lacks the key. */
    uint64_t digests[NODE_SET_SIZE];
};

/* A client's update, which is identified by its dot. */
struct write {
    uint32_t node, incarnation;
    uint64_t count;
    uint32_t key, incident;
    uint64_t made_ns;
    uint64_t timestamp; /* Nonzero if conflicts are resolved by last-write-wins. */
    node_set informed;
    uint64_t acknowledged_ns;
    bool superseded; /* A later write knew of this one, or its loss has been reported. */
};

/* A read that has not been answered, and the latest acknowledged write that its replica lacked. */
struct read {
    uint32_t incident, node, key;
    struct write missed;
};

struct story {
    struct read reads[READS_MAX];
    size_t n_reads;
    struct write writes[WRITES_MAX];
    size_t n_writes;
    struct key keys[KEYS_MAX];
    size_t n_keys;
    bool incomplete; /* True if there were too many keys to track them all. */
    /* The ID of the repair incident that is waiting for the replicas to converge. */
    uint32_t repair;
};

static uint32_t hash_key(const Eventual__Holds *holds)
{
    return holds->key.len ? crc32c(0, holds->key.data, holds->key.len) : 0;
}

static struct write *find_write(const struct tracker *t, uint32_t node, uint32_t incarnation,
                                uint64_t count)
{
    struct story *story = t->state;
    for (struct write *w = story->writes; node && w < story->writes + story->n_writes; w++)
        if (w->count == count && w->node == node && w->incarnation == incarnation)
            return w;
    return NULL;
}

/* Reuses the slot of a write that can no longer be missed or lost. If the table is full, the oldest
 * write gives way, but a write that may still be overwritten does so last. */
static struct write *find_spare_write(const struct tracker *t)
{
    struct story *story = t->state;
    struct write *spare = NULL, *oldest = story->writes;
    for (struct write *w = story->writes; w < story->writes + story->n_writes; w++) {
        bool safe = w->superseded || !w->timestamp;
        if (safe && !(t->members & ~w->informed))
            return w;
        spare = safe && (!spare || w->made_ns < spare->made_ns) ? w : spare;
        oldest = w->made_ns < oldest->made_ns ? w : oldest;
    }
    return story->n_writes < WRITES_MAX ? &story->writes[story->n_writes++]
           : spare                      ? spare
                                        : oldest;
}

static void record_key_digest(struct tracker *t, const Eventual__Holds *holds)
{
    struct story *story = t->state;
    uint32_t hash = hash_key(holds);
    size_t i = 0;
    while (i < story->n_keys && story->keys[i].hash != hash)
        i++;
    story->incomplete |= i == KEYS_MAX;
    if (i == KEYS_MAX)
        return;
    story->n_keys += i == story->n_keys;
    story->keys[i].hash = hash;
    story->keys[i].digests[t->now.node] = holds->absent ? 0 : holds->digest;
}

static uint32_t count_divergent_keys(const struct tracker *t)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t) & t->members;
    uint32_t n = 0, first = set_next(running, 0);
    for (const struct key *k = story->keys; k < story->keys + story->n_keys; k++) {
        bool differs = false;
        FOR_NODES (node, running)
            differs |= k->digests[node] != k->digests[first];
        n += differs;
    }
    return n;
}

static void on_replica_started(struct tracker *t, const void *trace)
{
    const Eventual__Began *m = trace;
    struct story *story = t->state;
    for (size_t i = 0; i < story->n_keys; i++)
        story->keys[i].digests[t->now.node] = 0;
    for (size_t i = 0; i < m->n_holds; i++)
        record_key_digest(t, m->holds[i]);
}

static void on_local_write(struct tracker *t, const void *trace)
{
    const Eventual__Changed *m = trace;
    if (!m->now || !m->dot)
        return;
    record_key_digest(t, m->now);
    for (size_t i = 0; i < m->n_taken; i++) {
        struct write *old = find_write(t, m->taken[i]->node, m->taken[i]->life, m->taken[i]->count);
        if (old)
            old->superseded = true;
    }
    bool timed = m->n_added && (m->added[0]->kind == EVENTUAL__KIND__LATEST ||
                                m->added[0]->kind == EVENTUAL__KIND__MAP);
    *find_spare_write(t) = (struct write){.node = t->now.node,
                                          .incarnation = m->dot->life,
                                          .count = m->dot->count,
                                          .key = hash_key(m->now),
                                          .incident = incident_id(current_request_incident(t)),
                                          .made_ns = t->now.ns,
                                          .timestamp = timed ? m->added[0]->time : 0,
                                          .informed = node_bit(t->now.node)};
    node_set absent = t->latest ? t->members & ~tracker_reachable(t, t->now.node) : 0;
    struct incident *x = cause_of_no_reply(t, t->now.node, absent, t->now.ns);
    if (!x)
        return;
    struct incident *request = current_request_incident(t);
    if (request)
        step_say(step_add_event(request, "unreachable", t->now),
                 "%s applied the write without being able to reach %s.", NAME(t, t->now.node),
                 NAMES(t, absent));
    struct incident_step *s = step_add_event(
        x, set_has(x->nodes, t->now.node) ? "wrote inside" : "wrote outside", t->now);
    s->about = s->count == 1 ? absent : s->about & absent;
    step_say(s, "%s accepted %s without being able to reach %s.", NAMES(t, s->nodes),
             COUNT(s->count, "write", "writes"), s->about ? NAMES(t, s->about) : "every replica");
    incident_result(x, STATE(TOLERATED), "%s",
                    step_find(x, "wrote inside") && step_find(x, "wrote outside")
                        ? "Both sides kept accepting writes"
                        : PHRASE("%s kept accepting writes", NAMES(t, s->nodes)));
}

static void on_write_acknowledged(struct tracker *t, const void *trace)
{
    const Eventual__Dot *dot = ((const Eventual__Confirmed *)trace)->dot;
    struct write *w = dot ? find_write(t, dot->node, dot->life, dot->count) : NULL;
    if (w)
        w->acknowledged_ns = t->now.ns;
}

static void describe_arrival(struct tracker *t, struct write *w)
{
    if (!w || set_has(w->informed, t->now.node))
        return;
    struct incident *x = incident_get(t, w->incident);
    struct incident_step *s =
        x && !(w->superseded && w->timestamp) ? step_add_event(x, "merged", t->now) : NULL;
    w->informed |= node_bit(t->now.node);
    if (s)
        step_say(s, "The update reached %s.", NAMES(t, s->nodes));
}

/* An update can also arrive as a part of a later one, or lose against the replica's own value. */
static void on_dots_seen(struct tracker *t, const void *trace)
{
    const Eventual__Seen *seen = ((const Eventual__Heard *)trace)->seen;
    struct story *story = t->state;
    for (size_t i = 0; seen && i < seen->n_beyond; i++)
        describe_arrival(
            t, find_write(t, seen->beyond[i]->node, seen->beyond[i]->life, seen->beyond[i]->count));
    for (size_t i = 0; seen && i < seen->n_upto; i++)
        for (struct write *w = story->writes; w < story->writes + story->n_writes; w++)
            if (w->node == seen->upto[i]->node && w->incarnation == seen->upto[i]->life &&
                w->count <= seen->upto[i]->count)
                describe_arrival(t, w);
}

static void find_overwritten_write(struct tracker *t, const Eventual__Merged *m,
                                   const Eventual__Place *winner)
{
    for (size_t i = 0; i < m->n_taken; i++) {
        const Eventual__Place *old = m->taken[i];
        struct write *w = find_write(t, old->node, old->life, old->count);
        if (!w || !w->timestamp || w->superseded || !w->acknowledged_ns ||
            old->kind != winner->kind || strcmp(DATA(old->field), DATA(winner->field)) != 0)
            continue;
        /* The loss is reported at the replica that acknowledged the write, which is about to
         * receive the winner too, unless it is cut off. */
        if (w->node != t->now.node && set_has(tracker_reachable(t, t->now.node), w->node))
            continue;
        w->superseded = true;
        if (strcmp(DATA(old->value), DATA(winner->value)) != 0)
            report_overwrite(t, (struct overwrite){DATA(m->now->key),
                                                   old->deleted ? "(deleted)" : DATA(old->value),
                                                   w->incident, w->node, w->made_ns, winner->node});
    }
}

static bool replicas_differ(const struct story *story, uint32_t key, uint32_t a, uint32_t b)
{
    for (const struct key *k = story->keys; k < story->keys + story->n_keys; k++)
        if (k->hash == key)
            return k->digests[a] != k->digests[b];
    return false;
}

/* A reply can wait for the disk, so staleness is decided when the read arrives. */
static void track_read(struct tracker *t, const struct incident *x)
{
    struct story *story = t->state;
    const char *name = strchr(x->request.text, ' ');
    if (!name)
        return;
    struct read *r = &story->reads[story->n_reads++ % READS_MAX];
    *r = (struct read){
        .incident = x->id, .node = t->now.node, .key = crc32c(0, name + 1, strlen(name + 1))};
    for (const struct write *w = story->writes; w < story->writes + story->n_writes; w++)
        if (w->key == r->key && w->acknowledged_ns && !set_has(w->informed, r->node) &&
            w->made_ns > r->missed.made_ns && replicas_differ(story, r->key, r->node, w->node) &&
            w->acknowledged_ns < request_sent_ns(t))
            r->missed = *w;
}

/* Only counters and registers are checked, because a read of a set or a map may not concern the
 * element that is missing. */
static void on_read_answered(struct tracker *t, const void *trace)
{
    const Eventual__Told *m = trace;
    const Eventual__Holds *now = m->now;
    struct story *story = t->state;
    for (size_t i = 0; now && i < READS_MAX; i++) {
        struct read *r = &story->reads[(story->n_reads + i) % READS_MAX];
        struct incident *x = r->node == t->now.node ? incident_get(t, r->incident) : NULL;
        if (!x || x->outcome != OUTCOME(PENDING) || r->key != hash_key(now))
            continue;
        const struct write *w = &r->missed;
        bool outdated = now->kind == EVENTUAL__KIND__LATEST
                            ? !now->n_places || now->places[0]->time < w->timestamp
                            : now->absent || now->kind == EVENTUAL__KIND__COUNTER;
        r->incident = 0;
        if (w->node && outdated && !m->waited_ns)
            report_stale_read(
                t, x, cause_of_silence(t, w->node, r->node, w->made_ns), DATA(now->key),
                now->absent                           ? "no value"
                : now->kind == EVENTUAL__KIND__LATEST ? DATA(now->value)
                                                      : PHRASE("%" PRId64, now->number),
                w->node);
        return;
    }
}

static void on_update_merged(struct tracker *t, const void *trace)
{
    const Eventual__Merged *m = trace;
    struct story *story = t->state;
    if (!m->now)
        return;
    record_key_digest(t, m->now);
    for (size_t i = 0; i < m->n_added; i++) {
        describe_arrival(t,
                         find_write(t, m->added[i]->node, m->added[i]->life, m->added[i]->count));
        find_overwritten_write(t, m, m->added[i]);
    }
    struct incident *x = incident_get(t, story->repair);
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "merged", t->now);
    s->about |= node_bit(t->nodes[t->now.node].input_from);
    step_say(s, "%s merged updates from %s.", NAMES(t, s->nodes),
             !s->about || (s->nodes & s->about) ? "other replicas" : NAMES(t, s->about));
    ARROW(t, x, tracker_input(t), .step = "merged", .count_repeats = true);
    if (story->incomplete || count_divergent_keys(t))
        return;
    step_say(step_add_event(x, "converged", t->now),
             "All running replicas held the same data again%s.",
             m->now->kind == EVENTUAL__KIND__COUNTER && !m->now->absent
                 ? PHRASE(", with %s = %" PRId64, DATA(m->now->key), m->now->number)
                 : "");
    incident_result(x, STATE(RECOVERED), "The %sreplicas converged after %s",
                    t->members & ~tracker_running(t) ? "running " : "",
                    DURATION(incident_age(t, x)));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("converged in %s", DURATION(incident_age(t, x))));
    story->repair = 0;
}

/* A removed replica takes its unsent updates with it. A paused peer may still have them queued. */
static void find_writes_lost_by_removal(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    for (struct write *w = story->writes; w < story->writes + story->n_writes; w++) {
        bool lost = w->acknowledged_ns && !w->superseded && !(w->informed & t->members);
        FOR_NODES (node, t->members)
            lost &= !set_has(t->paused, node) && replicas_differ(story, w->key, node, w->node);
        if (!lost)
            continue;
        w->superseded = true;
        struct incident_step *s = step_add_harm(t, x, "lost writes", FACT(LOST), node_bit(w->node));
        step_say(s, "%s had acknowledged a write that no remaining replica had received.",
                 NAMES(t, s->subjects));
        incident_harm_headline(x, s, "Removing %s lost at least one acknowledged write",
                               NAMES(t, x->nodes));
    }
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    if (x->verb == VERB(REMOVE))
        find_writes_lost_by_removal(t, x);
    if (x->reads)
        track_read(t, x);
    if (x->kind == KIND(REQUEST))
        return;
    story->repair =
        !x->outages && (x->verb != VERB(SET) || story->repair) && count_divergent_keys(t) ? x->id
                                                                                          : 0;
    x->own_steps = story->repair != 0;
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    (void)node;
    on_incident_opened(t, x);
}

static void describe_missing_write(const struct tracker *t, struct outlook *o)
{
    const struct story *story = t->state;
    for (const struct write *w = story->writes; w < story->writes + story->n_writes; w++)
        FOR_NODES (node, w->superseded ? 0 : tracker_running(t) & t->members & ~w->informed)
            if (w->acknowledged_ns && replicas_differ(story, w->key, node, w->node)) {
                outlook_append(o, "For example, %s lacks a write that %s accepted.", NAME(t, node),
                               NAME(t, w->node));
                return;
            }
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t differing = count_divergent_keys(t);
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(WORKS), tracker_running(t) & t->members,
          "each replica answers on its own");
    /* Without anti-entropy, nothing guarantees that a missed update will arrive. */
    bool converges = tracker_setting(t, set_next(t->members & ~t->down, 0), "board_ms") != 0;
    if (differing && story->repair == x->id && outlook_works(o))
        o->state = converges ? STATE(UNFOLDING) : STATE(DEGRADED);
    if (!story->incomplete && differing) {
        outlook_append(o, "%s to %s have not reached every running replica%s.",
                       step_find(x, "converged") ? "Newer updates" : "Updates",
                       COUNT(differing, "key", "keys"),
                       converges ? " yet" : ", and anti-entropy is off");
        if (t->in_lab_sandbox)
            describe_missing_write(t, o);
    } else if (!story->incomplete) {
        outlook_append(o, "All running replicas hold the same data.");
    }
    if (t->in_lab_sandbox && x->outages &&
        (x->verb == VERB(PAUSE) || x->verb == VERB(CUT) || x->verb == VERB(LINK)))
        outlook_explain_silence(t, x, o, "the replicas never wait for each other");
}

static const struct trace_handler traces[] = {
    {&eventual__began__descriptor, on_replica_started, NULL},
    {&eventual__changed__descriptor, on_local_write, NULL},
    {&eventual__merged__descriptor, on_update_merged, NULL},
    {&eventual__confirmed__descriptor, on_write_acknowledged, NULL},
    {&eventual__heard__descriptor, on_dots_seen, NULL},
    {&eventual__told__descriptor, on_read_answered, NULL},
    {0},
};

const struct narrator eventual_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"changes", "board_ms", "exchange", "clock", NULL},
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
};
