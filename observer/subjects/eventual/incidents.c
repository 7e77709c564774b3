/* Explains to the user how eventually consistent replicas diverge during a fault, and how they
 * converge afterward. */
#include "subjects/eventual/eventual.h"

#include "base/crc32c.h"
#include "base/wire.h"
#include "cluster/cluster.h"
#include "eventual.pb-c.h"
#include "incidents/harms.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

enum { KEYS_MAX = 64, WRITES_MAX = 48, READS_MAX = 16, ELEMENTS_MAX = 8, WORDS_MAX = 64 };
enum { PLACES_LISTED = 64 }; /* An event lists at most this many entries of a key. */
enum { REQUEST_CLIENT = 1, REQUEST_NUMBER = 2 }; /* Protobuf field numbers. */

/* The part of a key that a read returns. For some reads, no event shows what the replica held. */
enum scope { WHOLE_KEY, ONE_ELEMENT, ELEMENT_COUNT, UNREPORTED };

/* Hashes of a set's member, a map's field or a whole register, and of its value (0 if absent). */
struct element {
    uint32_t name, value;
};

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
    bool counts;     /* The write changed a counter, which has no elements. */
    struct element elements[ELEMENTS_MAX];
    size_t n_elements;
};

/* A read that has not been answered. */
struct read {
    uint32_t incident, node, key, element;
    enum scope scope;
    bool scalar;     /* The request is a GET. */
    uint64_t missed; /* A bit for each slot with an acknowledged write that the replica lacked. */
    /* If the read is stale, these describe the latest write that would have changed its result. */
    uint32_t writer;
    uint64_t written_ns;
    struct phrase key_text, value; /* The value is empty for a collection, whose reply is quoted. */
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

static uint32_t hash_text(const void *text, size_t length)
{
    return length ? crc32c(0, text, length) : 0;
}

static uint32_t hash_key(const Eventual__Holds *holds)
{
    return hash_text(holds->key.data, holds->key.len);
}

static struct element element_of(const Eventual__Place *p)
{
    uint32_t value = hash_text(p->value.data, p->value.len);
    bool named = p->kind == EVENTUAL__KIND__LATEST || p->kind == EVENTUAL__KIND__MAP;
    return (struct element){named ? hash_text(p->field.data, p->field.len) : value,
                            p->deleted ? 0 : value | 1U << 31};
}

static const struct element *find_element(const struct write *w, uint32_t name)
{
    for (size_t i = 0; i < w->n_elements; i++)
        if (w->elements[i].name == name)
            return &w->elements[i];
    return NULL;
}

static void record_elements(struct write *w, const Eventual__Changed *m)
{
    for (size_t i = 0; !w->counts && i < m->n_added + m->n_taken; i++) {
        bool added = i < m->n_added;
        struct element e = element_of(added ? m->added[i] : m->taken[i - m->n_added]);
        if (w->n_elements < ELEMENTS_MAX && !find_element(w, e.name))
            w->elements[w->n_elements++] = (struct element){e.name, added ? e.value : 0};
    }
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
    uint64_t missed = 0;
    for (const struct read *r = story->reads; r < story->reads + READS_MAX; r++)
        missed |= r->incident ? r->missed : 0;
    for (struct write *w = story->writes; w < story->writes + story->n_writes; w++) {
        bool safe = w->superseded || !w->timestamp;
        if (safe && !(t->members & ~w->informed) && !(missed >> (w - story->writes) & 1))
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
    struct write *w = find_spare_write(t);
    *w = (struct write){.node = t->now.node,
                        .incarnation = m->dot->life,
                        .count = m->dot->count,
                        .key = hash_key(m->now),
                        .incident = incident_id(current_request_incident(t)),
                        .made_ns = t->now.ns,
                        .timestamp = timed ? m->added[0]->time : 0,
                        .informed = node_bit(t->now.node),
                        .counts = m->counts && m->now->kind != EVENTUAL__KIND__LATEST};
    record_elements(w, m);
    node_set absent = t->members & (~tracker_running(t) | t->nodes[t->now.node].cut_to);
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
            report_overwrite(
                t, (struct overwrite){old->field.len
                                          ? PHRASE("%s[%s]", DATA(m->now->key), DATA(old->field))
                                          : DATA(m->now->key),
                                      old->deleted ? "(deleted)" : DATA(old->value), w->incident,
                                      w->node, w->made_ns, winner->node});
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
static void track_read(struct tracker *t, struct read r)
{
    struct story *story = t->state;
    r.node = t->now.node;
    for (const struct write *w = story->writes; w < story->writes + story->n_writes; w++)
        if (w->key == r.key && w->acknowledged_ns && !set_has(w->informed, r.node) &&
            replicas_differ(story, r.key, r.node, w->node) &&
            w->acknowledged_ns < request_sent_ns(t))
            r.missed |= UINT64_C(1) << (w - story->writes);
    story->reads[story->n_reads++ % READS_MAX] = r;
}

/* Returns whether the read contradicts what `w` did to the element `e`. It does not if a later
 * write explains its result. "Later" refers to real time, which timestamps may not follow. */
static bool read_contradicts(const struct story *story, const struct read *r,
                             const Eventual__Holds *now, const struct write *w, struct element e)
{
    uint32_t held = 0;
    for (size_t i = 0; i < now->n_places && !held; i++)
        held = element_of(now->places[i]).name == e.name ? element_of(now->places[i]).value : 0;
    if (held == e.value || (!held && now->n_places >= PLACES_LISTED) ||
        (r->scope == ONE_ELEMENT && r->element != e.name) ||
        (r->scope == ELEMENT_COUNT && held && e.value))
        return false;
    for (const struct write *v = story->writes; v < story->writes + story->n_writes; v++) {
        const struct element *later = v->key == w->key ? find_element(v, e.name) : NULL;
        if (later && v->made_ns > w->made_ns && later->value == held)
            return false;
    }
    return true;
}

static void on_key_read(struct tracker *t, const void *trace)
{
    const Eventual__Told *m = trace;
    struct story *story = t->state;
    for (size_t i = 0; m->now && i < READS_MAX; i++) {
        struct read *r = &story->reads[(story->n_reads + i) % READS_MAX];
        struct incident *x = r->node == t->now.node ? incident_get(t, r->incident) : NULL;
        if (!x || x->outcome != OUTCOME(PENDING) || r->key != hash_key(m->now))
            continue;
        for (size_t k = 0; k < story->n_writes && !m->waited_ns; k++) {
            const struct write *w = &story->writes[k];
            if (!(r->missed >> k & 1) || w->made_ns > x->root.ns || w->made_ns < r->written_ns)
                continue;
            bool stale = w->counts && (m->now->absent || (r->scope == WHOLE_KEY &&
                                                          m->now->kind == EVENTUAL__KIND__COUNTER));
            for (size_t n = 0; n < w->n_elements; n++)
                stale |= read_contradicts(story, r, m->now, w, w->elements[n]);
            r->writer = stale ? w->node : r->writer;
            r->written_ns = stale ? w->made_ns : r->written_ns;
        }
        r->key_text = phrase_of("%s", DATA(m->now->key));
        if (r->scalar && (m->now->absent || m->now->kind == EVENTUAL__KIND__LATEST ||
                          m->now->kind == EVENTUAL__KIND__COUNTER))
            r->value = m->now->absent ? phrase_of("no value")
                       : m->now->kind == EVENTUAL__KIND__LATEST
                           ? phrase_of("%s", DATA(m->now->value))
                           : phrase_of("%" PRId64, m->now->number);
        r->incident = r->writer ? r->incident : 0;
        return;
    }
}

/* The reply follows the event that showed the read to be stale, and has the value to quote. */
static void on_reply(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    for (struct read *r = story->reads; r < story->reads + READS_MAX; r++) {
        if (!r->writer || r->node != t->now.node)
            continue;
        report_stale_read(t, incident_get(t, r->incident),
                          cause_of_silence(t, r->writer, r->node, r->written_ns), r->key_text.text,
                          *r->value.text ? r->value.text : request_format_reply(e).text, r->writer);
        *r = (struct read){0};
    }
}

static const struct command {
    const char *name;
    size_t recorded_words; /* With this many words, the replica emits an Invoke event. */
    bool writes;
    enum scope scope;
} commands[] = {
    {"get", 2, false, WHOLE_KEY},         {"set", 3, true, WHOLE_KEY},
    {"del", 2, true, WHOLE_KEY},          {"incr", 2, true, WHOLE_KEY},
    {"decr", 2, true, WHOLE_KEY},         {"incrby", 3, true, WHOLE_KEY},
    {"decrby", 3, true, WHOLE_KEY},       {"sadd", 0, true, WHOLE_KEY},
    {"srem", 0, true, WHOLE_KEY},         {"hset", 0, true, WHOLE_KEY},
    {"hdel", 0, true, WHOLE_KEY},         {"smembers", 0, false, WHOLE_KEY},
    {"hgetall", 0, false, WHOLE_KEY},     {"siblings", 0, false, WHOLE_KEY},
    {"sismember", 0, false, ONE_ELEMENT}, {"hget", 0, false, ONE_ELEMENT},
    {"scard", 0, false, ELEMENT_COUNT},   {"hlen", 0, false, ELEMENT_COUNT},
    {"exists", 0, false, UNREPORTED},     {"type", 0, false, UNREPORTED},
};

/* The history records only requests for counters and registers, so the others are followed here. */
static void on_request(struct tracker *t, uint64_t client, uint64_t number,
                       const struct bytes *words, size_t n)
{
    struct phrase text = phrase_untrusted(words[0], 12);
    const struct command *c = NULL;
    for (size_t i = 0; !c && i < sizeof commands / sizeof *commands; i++)
        c = strcasecmp(text.text, commands[i].name) == 0 ? &commands[i] : NULL;
    /* Client libraries send commands such as HELLO on their own, which would clutter the list. */
    if (c ? n == c->recorded_words || (n > 3 && strcmp(c->name, "set") == 0)
          : client && client < CLIENT_YOURS)
        return;
    for (char *letter = text.text; *letter; letter++)
        *letter = (char)toupper((unsigned char)*letter);
    for (size_t i = 1; i < n && i < 5; i++)
        text = phrase_of("%s %s", text.text,
                         i == 4 && n > 5
                             ? "..."
                             : phrase_quote_if_ambiguous(phrase_untrusted(words[i], 14).text).text);
    struct incident *x = request_follow(t, client, number, text.text,
                                        !c          ? 0
                                        : c->writes ? OP(WRITE)
                                                    : OP(READ));
    if (x && c && !c->writes && c->scope != UNREPORTED && n == (c->scope == ONE_ELEMENT ? 3U : 2U))
        track_read(t, (struct read){.incident = x->id,
                                    .key = hash_text(words[1].base, words[1].len),
                                    .element = hash_text(words[n - 1].base, words[n - 1].len),
                                    .scope = c->scope});
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct bytes words[WORDS_MAX], body = e->head.payload;
    if (!set_has(t->members, e->node))
        return;
    size_t n = request_parse(t, e, words, WORDS_MAX);
    if (e->head.body == BODY(REPLY))
        on_reply(t, e);
    else if (n && e->head.body == BODY(REQUEST))
        on_request(t, wire_number(body, REQUEST_CLIENT), wire_number(body, REQUEST_NUMBER), words,
                   n);
    else if (n)
        on_request(t, 0, 0, words, n);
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
        report_loss_by_removal(t, x, w->node);
    }
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    if (x->verb == VERB(REMOVE))
        find_writes_lost_by_removal(t, x);
    const char *key = x->reads ? strchr(x->request.text, ' ') : NULL;
    if (key)
        track_read(t, (struct read){.incident = x->id,
                                    .scalar = true,
                                    .key = hash_text(key + 1, strlen(key + 1))});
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
    bool converges = false;
    FOR_NODES (node, t->members & ~t->down)
        converges |= tracker_setting(t, node, "board_ms") != 0;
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
    {&eventual__told__descriptor, on_key_read, NULL},
    {0},
};

const struct narrator eventual_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"changes", "board_ms", "exchange", "clock", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
};
