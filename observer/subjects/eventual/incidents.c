/* Explains to the user how eventually consistent replicas diverge during a fault, and how they
 * converge afterward. */
#include "subjects/eventual/eventual.h"

#include "base/crc32c.h"
#include "base/wire.h"
#include "eventual.pb-c.h"
#include "history.pb-c.h"
#include "incidents/harms.h"

#include <string.h>
#include <strings.h>

enum { KEYS_MAX = 64, WRITES_MAX = 64, READS_MAX = 16, ELEMENTS_MAX = 16, WORDS_MAX = 64 };
enum { WORDS_SHOWN = 6 };

/* What a request reveals about a key. */
enum scope { WRITE_ONLY, WHOLE_KEY, ONE_ELEMENT, ELEMENT_COUNT, EXISTENCE };

/* Hashes of an element's name and of its value, which is 0 if it is absent. An element is a set's
 * member, a map's field, one replica's share of a counter or a whole register. */
struct element {
    uint32_t name, value;
};

/* One replica's value of a key. */
struct value {
    uint64_t digest;
    int n;
    struct element elements[ELEMENTS_MAX];
};

/* A client's change to one element. The first three members are its dot, which identifies it. */
struct write {
    uint32_t node, incarnation;
    uint64_t count;
    uint32_t key, incident;
    struct element element;
    uint64_t made, made_ns, acknowledged_ns; /* `made` is the ordinal of an event. */
    node_set informed;
    bool last_write_wins, increments, leaves_set, hidden;
    bool superseded; /* A later write knew of this one, or its loss has been reported. */
};

#define FOR_WRITES(w, story)                                                                       \
    for (struct write * (w) = (story)->writes; (w) < (story)->writes + WRITES_MAX; (w)++)

/* A stale read whose reply has not been sent. */
struct read {
    uint32_t incident, node, writer;
    uint64_t client, number, written_ns;
    struct phrase key;
};

struct story {
    struct read reads[READS_MAX];
    struct write writes[WRITES_MAX];
    uint32_t keys[KEYS_MAX], n_keys, n_reads;
    uint32_t repair;               /* The incident that is waiting for the replicas to converge. */
    uint32_t deals[NODE_SET_SIZE]; /* The incident of each replica's `deal` command. */
    struct value values[NODE_SET_SIZE][KEYS_MAX];
};

/* Returns the key's index, or `n_keys` if it is unknown. */
static uint32_t find_key(const struct story *story, uint32_t hash)
{
    uint32_t key = 0;
    while (key < story->n_keys && story->keys[key] != hash)
        key++;
    return key;
}

static bool last_write_wins(const Eventual__Place *p)
{
    return p->kind == EVENTUAL__KIND__LATEST || p->kind == EVENTUAL__KIND__MAP;
}

static struct element element_of(const Eventual__Place *p)
{
    if (p->kind == EVENTUAL__KIND__COUNTER)
        return (struct element){p->node ^ p->life, (uint32_t)p->sum | 1U << 31};
    uint32_t value = crc32c(0, p->value.data, p->value.len);
    return (struct element){last_write_wins(p) ? crc32c(0, p->field.data, p->field.len) : value,
                            p->deleted ? 0 : value | 1U << 31};
}

static uint32_t element_value(const struct value *v, uint32_t name)
{
    for (int i = 0; i < v->n; i++)
        if (v->elements[i].name == name)
            return v->elements[i].value;
    return 0;
}

/* Returns the key's index, or KEYS_MAX if there is no room for it. */
static uint32_t record_value(struct tracker *t, const Eventual__Holds *m)
{
    struct story *story = t->state;
    uint32_t hash = crc32c(0, m->key.data, m->key.len), key = find_key(story, hash);
    if (key == KEYS_MAX)
        return key;
    story->n_keys += key == story->n_keys;
    story->keys[key] = hash;
    struct value *v = &story->values[t->now.node][key];
    *v = (struct value){.digest = m->absent ? 0 : m->digest};
    for (size_t i = 0; i < m->n_places && v->n < ELEMENTS_MAX; i++) {
        struct element e = element_of(m->places[i]);
        if (e.value && !element_value(v, e.name))
            v->elements[v->n++] = e;
    }
    return key;
}

static uint32_t count_divergent_keys(const struct tracker *t)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t) & t->members;
    uint32_t n = 0, first = set_next(running, 0);
    for (uint32_t key = 0; key < story->n_keys; key++) {
        bool differs = false;
        FOR_NODES (node, running)
            differs |= story->values[node][key].digest != story->values[first][key].digest;
        n += differs;
    }
    return n;
}

/* A removal can share its dot with an entry that the same update has added. */
static struct write *find_write(struct story *story, const Eventual__Place *p)
{
    FOR_WRITES (w, story)
        if (w->count == p->count && w->node == p->node && w->incarnation == p->life &&
            w->element.name == element_of(p).name)
            return w;
    return NULL;
}

static bool has_seen(const Eventual__Seen *seen, const struct write *w)
{
    for (size_t i = 0; seen && i < seen->n_upto + seen->n_beyond; i++) {
        const Eventual__Dot *dot =
            i < seen->n_upto ? seen->upto[i] : seen->beyond[i - seen->n_upto];
        if (dot->node == w->node && dot->life == w->incarnation &&
            (i < seen->n_upto ? w->count <= dot->count : w->count == dot->count))
            return true;
    }
    return false;
}

/* Returns whether the node has not seen an acknowledged write that would change its data. */
static bool lacks(const struct story *story, uint32_t node, const struct write *w)
{
    return w->acknowledged_ns && !set_has(w->informed, node) &&
           element_value(&story->values[node][w->key], w->element.name) != w->element.value;
}

static bool anti_entropy_is_on(const struct tracker *t)
{
    FOR_NODES (node, t->members & ~t->down)
        if (tracker_setting(t, node, "board_ms"))
            return true;
    return false;
}

static void await_convergence(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    bool helps = !x->outages && (x->verb != VERB(SET) || story->repair || !anti_entropy_is_on(t));
    x->own_steps = helps && count_divergent_keys(t);
    story->repair = x->own_steps ? x->id : 0;
}

static void on_replica_started(struct tracker *t, const void *trace)
{
    const Eventual__Began *m = trace;
    struct story *story = t->state;
    memset(story->values[t->now.node], 0, sizeof *story->values);
    for (size_t i = 0; i < m->n_holds; i++)
        (void)record_value(t, m->holds[i]);
    FOR_WRITES (w, story) {
        bool found = has_seen(m->seen, w);
        struct incident *x = w->node == t->now.node ? incident_get(t, w->incident) : NULL;
        w->informed &= found ? w->informed : ~node_bit(t->now.node);
        if (x && x->outcome == OUTCOME(UNKNOWN) && !x->effect)
            step_say(request_resolve(t, x, found),
                     "After its restart, n%u %s the update on its disk.", w->node,
                     found ? "found" : "did not find");
    }
    struct incident *start = incident_get(t, t->nodes[t->now.node].down.repair);
    if (start && start->id == t->latest)
        await_convergence(t, start);
}

/* Replaces the oldest write, but prefers one that has been superseded. */
static void track_write(struct story *story, struct write write)
{
    struct write *spare = story->writes;
    FOR_WRITES (w, story)
        if (!w->made || (spare->made && (w->superseded == spare->superseded ? w->made < spare->made
                                                                            : w->superseded)))
            spare = w;
    *spare = write;
}

static void on_local_write(struct tracker *t, const void *trace)
{
    const Eventual__Changed *m = trace;
    struct story *story = t->state;
    uint32_t key = m->now && m->dot ? record_value(t, m->now) : KEYS_MAX;
    for (size_t i = 0; key < KEYS_MAX && i < m->n_added + m->n_taken; i++) {
        bool added = i < m->n_added;
        const Eventual__Place *p = added ? m->added[i] : m->taken[i - m->n_added];
        struct element e = element_of(p);
        struct write *old = added ? NULL : find_write(story, p);
        if (old)
            old->superseded = true;
        if (added ||
            !(last_write_wins(p) || element_value(&story->values[t->now.node][key], e.name)))
            track_write(story,
                        (struct write){.node = t->now.node,
                                       .incarnation = m->dot->life,
                                       .count = added ? p->count : m->dot->count,
                                       .key = key,
                                       .incident = incident_id(current_request_incident(t)),
                                       .element = {e.name, added ? e.value : 0},
                                       .made = t->now.ordinal,
                                       .made_ns = t->now.ns,
                                       .informed = node_bit(t->now.node),
                                       .last_write_wins = last_write_wins(p),
                                       .leaves_set = !added && p->kind == EVENTUAL__KIND__SET,
                                       .increments = m->counts});
    }
}

static const struct outcome_type unreplicated = {
    SEVERITY_OF(NOTICED), "{nodes} accepted writes while a replica was unreachable",
    .shared = false};

static void on_write_acknowledged(struct tracker *t, const void *trace)
{
    const Eventual__Dot *dot = ((const Eventual__Confirmed *)trace)->dot;
    struct incident *request = NULL;
    FOR_WRITES (w, (struct story *)t->state)
        if (!w->acknowledged_ns && dot && w->node == t->now.node && w->incarnation == dot->life &&
            w->count <= dot->count) {
            w->acknowledged_ns = t->now.ns;
            request = incident_get(t, w->incident);
        }
    node_set absent = t->members & (~tracker_running(t) | t->nodes[t->now.node].cut_to);
    struct causes causes =
        causes_of_each_wait(t, WAIT(t->now.node, absent, t->now.ns, .endless = true));
    struct incident *x = causes_newest(t, causes);
    if (!x)
        return;
    outcome_report(t, &unreplicated, 0, causes);
    if (request)
        step_say(step_add_event(request, "unreachable", t->now),
                 "%s accepted the write while %s %s unreachable.", NAME(t, t->now.node),
                 NAMES(t, absent), agree(absent, "was", "were"));
    bool inside = set_has(x->nodes, t->now.node);
    struct incident_step *s = step_add_event(x, inside ? "wrote inside" : "wrote outside", t->now);
    s->about = s->count == 1 ? absent : s->about & absent;
    step_say(s, "%s accepted %s while %s %s unreachable.", NAMES(t, s->nodes),
             COUNT(s->count, "write", "writes"), s->about ? NAMES(t, s->about) : "some replicas",
             agree(s->about, "was", "were"));
    const struct incident_step *other = step_find(x, inside ? "wrote outside" : "wrote inside");
    incident_result(x, STATE(TOLERATED), "%s kept accepting writes",
                    x->splits && other ? "Both sides"
                                       : NAMES(t, s->nodes | (other ? other->nodes : 0)));
}

static void describe_arrival(struct tracker *t, struct write *w)
{
    if (!w || set_has(w->informed, t->now.node))
        return;
    struct incident *x = incident_get(t, w->incident);
    struct incident_step *s =
        x && !(w->superseded && w->last_write_wins) ? step_add_event(x, "merged", t->now) : NULL;
    w->informed |= node_bit(t->now.node);
    if (s)
        step_say(s, "The update reached %s.", NAMES(t, s->nodes));
    const struct value *v = &((struct story *)t->state)->values[t->now.node][w->key];
    if (s && w->leaves_set && element_value(v, w->element.name) && !t->hides_bug)
        step_say(step_add_event(x, "kept", t->now),
                 "An element stayed in the set, because a removal cancels only the additions that "
                 "it has observed.");
}

/* A node serves no more stale reads once it has every write, and a node's writes are replicated
 * once every replica has them. */
static void close_outcomes_on_convergence(struct tracker *t)
{
    node_set behind = 0, writers = 0;
    FOR_WRITES (w, (struct story *)t->state)
        FOR_NODES (node, w->made && !w->superseded ? t->members & ~w->informed : 0)
            if (lacks(t->state, node, w)) {
                behind |= node_bit(node);
                writers |= node_bit(w->node);
            }
    outcome_close(t, &outcome_stale_read, ~behind, ANY_SUBJECT);
    outcome_close(t, &unreplicated, ~writers, 0);
}

/* An update can also arrive as a part of a later one, or lose against the replica's own value. With
 * a hidden bug, seeing its dot does not prove that it arrived. */
static void on_dots_seen(struct tracker *t, const void *trace)
{
    const node_set self = t->hides_bug ? 0 : node_bit(t->now.node);
    FOR_WRITES (w, (struct story *)t->state)
        if (w->made && (self & ~w->informed) && has_seen(((const Eventual__Heard *)trace)->seen, w))
            describe_arrival(t, w);
    close_outcomes_on_convergence(t);
}

/* A concurrent write of the same value does no harm, unless the lost write was an increment. */
static void find_overwritten_write(struct tracker *t, const Eventual__Merged *m,
                                   const Eventual__Place *winner)
{
    for (size_t i = 0; last_write_wins(winner) && i < m->n_taken; i++) {
        const Eventual__Place *old = m->taken[i];
        struct write *w = find_write(t->state, old);
        if (!w || w->superseded || !w->acknowledged_ns || old->kind != winner->kind ||
            w->element.name != element_of(winner).name)
            continue;
        w->superseded = true;
        const struct write *won = find_write(t->state, winner);
        struct phrase key = old->field.len
                                ? phrase_of("%s[%s]", DATA(m->now->key), DATA(old->field))
                                : phrase_of("%s", DATA(m->now->key));
        if (w->increments || w->element.value != element_of(winner).value)
            report_overwrite(t, (struct overwrite){key.text,
                                                   old->deleted ? "(deleted)" : DATA(old->value),
                                                   w->incident, w->node, w->made_ns, winner->node,
                                                   won && won->made_ns < w->made_ns});
    }
}

static void describe_hidden_write(struct tracker *t, struct incident *x, const char *key,
                                  uint32_t writer)
{
    if (!x || step_find(x, "hidden"))
        return;
    struct incident_step *s = step_add_harm(t, x, "hidden", FACT(LOST), node_bit(writer));
    step_say(s,
             "n%u had acknowledged a write to %s, but a concurrent write gave the key another data "
             "type.",
             writer, key);
    incident_harm_headline(x, s, "A type conflict hid an acknowledged write to %s", key);
}

/* A key keeps the entries of every type, but reads see only one type. */
static void find_hidden_writes(struct tracker *t, const Eventual__Holds *m, uint32_t from)
{
    for (size_t i = 0; i < m->n_places; i++) {
        const Eventual__Place *p = m->places[i];
        struct write *w = p->kind == m->kind || p->deleted ? NULL : find_write(t->state, p);
        if (!w || !w->acknowledged_ns || w->superseded || w->hidden)
            continue;
        w->hidden = true;
        describe_hidden_write(t, incident_get(t, w->incident), DATA(m->key), w->node);
        describe_hidden_write(t,
                              find_reconnecting_repair(t, t->now.node, node_bit(from), w->made_ns),
                              DATA(m->key), w->node);
    }
}

/* Returns whether a later change to the same element accounts for what the replica holds. "Later"
 * refers to real time, which timestamps may not follow. */
static bool is_obsolete(const struct tracker *t, const struct write *w, uint32_t held,
                        uint64_t sent_ns)
{
    FOR_WRITES (v, (struct story *)t->state)
        if (v->key == w->key && v->element.name == w->element.name &&
            (v->made == w->made ? v > w : v->made > w->made) &&
            (v->element.value == held ||
             (lacks(t->state, t->now.node, v) && v->acknowledged_ns < sent_ns)))
            return true;
    return false;
}

/* A reply can wait for the disk, so staleness is decided when the read arrives. Returns whether the
 * writes that the replica lacks would have changed the result. */
static bool check_read(struct tracker *t, struct read r, struct bytes name, enum scope scope,
                       uint32_t element)
{
    struct story *story = t->state;
    uint32_t key = find_key(story, crc32c(0, name.base, name.len));
    const struct value *v = &story->values[t->now.node][key % KEYS_MAX];
    uint64_t sent_ns = request_sent_ns(t);
    int size = v->n;
    FOR_WRITES (w, story) {
        uint32_t held = element_value(v, w->element.name);
        if (w->key != key || !lacks(story, t->now.node, w) || w->acknowledged_ns >= sent_ns ||
            (scope == ONE_ELEMENT && w->element.name != element) ||
            is_obsolete(t, w, held, sent_ns))
            continue;
        size += !held - !w->element.value;
        r.writer = w->made_ns < r.written_ns ? r.writer : w->node;
        r.written_ns = w->made_ns < r.written_ns ? r.written_ns : w->made_ns;
    }
    if (!r.writer || (scope != WHOLE_KEY && v->n == ELEMENTS_MAX) ||
        (scope == ELEMENT_COUNT && size == v->n) || (scope == EXISTENCE && !size == !v->n))
        return false;
    r.node = t->now.node;
    r.key = phrase_value(name);
    story->reads[story->n_reads++ % READS_MAX] = r;
    return true;
}

/* A read that waits for its session runs later, against newer data. */
static void on_session_wait(struct tracker *t, const void *trace)
{
    struct story *story = t->state;
    for (struct read *r = story->reads; r < story->reads + READS_MAX; r++)
        if (r->node == t->now.node && r->client == ((const Eventual__Waits *)trace)->client)
            r->node = 0;
}

static void on_reply(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    for (struct read *r = story->reads; r < story->reads + READS_MAX; r++) {
        if (r->node != t->now.node || r->client != wire_number(e->head.payload, REQUEST_CLIENT) ||
            r->number != wire_number(e->head.payload, REQUEST_NUMBER))
            continue;
        struct incident *x = incident_get(t, r->incident);
        if (x && x->outcome != OUTCOME(FAILED)) {
            (void)step_add_event(x, "reply", t->now); /* The result precedes the verdict. */
            report_stale_read(t, x, report_missed_write_of_key(t, 0, r->writer, r->written_ns),
                              r->key.text, request_format_reply(e).text, r->writer);
        }
        r->node = 0;
    }
}

/* The commands for which a replica emits no Invoke event. That includes DEL with several keys. */
static const struct command {
    const char *name;
    enum scope scope;
} commands[] = {
    {"DEL", WRITE_ONLY},    {"SADD", WRITE_ONLY},     {"SREM", WRITE_ONLY},
    {"HSET", WRITE_ONLY},   {"HDEL", WRITE_ONLY},     {"SMEMBERS", WHOLE_KEY},
    {"HGETALL", WHOLE_KEY}, {"SIBLINGS", WHOLE_KEY},  {"SISMEMBER", ONE_ELEMENT},
    {"HGET", ONE_ELEMENT},  {"SCARD", ELEMENT_COUNT}, {"HLEN", ELEMENT_COUNT},
    {"EXISTS", EXISTENCE},  {"TYPE", EXISTENCE},      {0},
};

static void on_request(struct tracker *t, struct read r, const struct bytes *words, size_t n)
{
    const struct command *c = commands;
    while (c->name && (words[0].len != strlen(c->name) ||
                       strncasecmp((const char *)words[0].base, c->name, words[0].len) != 0))
        c++;
    if (!c->name || (n == 2 && strcmp(c->name, "DEL") == 0))
        return;
    struct phrase text = phrase_of("%s", c->name);
    for (size_t i = 1; i < n && i <= WORDS_SHOWN; i++)
        text = phrase_of("%s %s", text.text, i < WORDS_SHOWN ? phrase_value(words[i]).text : "...");
    bool reads = c->scope != WRITE_ONLY;
    r.incident =
        incident_id(request_follow(t, r.client, r.number, text.text, reads ? OP(READ) : OP(WRITE)));
    for (size_t i = 1; reads && r.incident && i < n && (i == 1 || c->scope == EXISTENCE); i++)
        if (check_read(t, r, words[i], c->scope, crc32c(0, words[n - 1].base, words[n - 1].len)))
            return;
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct bytes words[WORDS_MAX], body = e->head.payload;
    size_t n = set_has(t->members, e->node) ? request_parse(t, e, words, WORDS_MAX) : 0;
    if (e->head.body == BODY(REPLY))
        on_reply(t, e);
    else if (n && e->head.body == BODY(REQUEST))
        on_request(t,
                   (struct read){.client = t->nodes[e->node].client,
                                 .number = wire_number(body, REQUEST_NUMBER)},
                   words, n);
    else if (n)
        on_request(t, (struct read){.number = t->nodes[e->node].last_do_ask + 1}, words, n);
}

static void on_update_merged(struct tracker *t, const void *trace)
{
    const Eventual__Merged *m = trace;
    struct story *story = t->state;
    if (!m->now)
        return;
    (void)record_value(t, m->now);
    for (size_t i = 0; i < m->n_added; i++) {
        describe_arrival(t, find_write(story, m->added[i]));
        find_overwritten_write(t, m, m->added[i]);
    }
    find_hidden_writes(t, m->now, m->from);
    close_outcomes_on_convergence(t);
    struct incident *x = incident_get(t, story->repair);
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "merged", t->now);
    step_say(s, "%s merged updates from other replicas.", NAMES(t, s->nodes));
    ARROW(t, x, tracker_input(t), .step = "merged", .count_repeats = true);
    if (story->n_keys == KEYS_MAX || count_divergent_keys(t))
        return;
    step_say(step_add_event(x, "converged", t->now), "All running replicas held the same data%s.",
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

static void find_writes_lost_by_removal(struct tracker *t, struct incident *x)
{
    FOR_WRITES (w, (struct story *)t->state) {
        bool lost = w->acknowledged_ns && w->informed & x->nodes;
        FOR_NODES (node, t->members)
            lost &= lacks(t->state, node, w);
        if (lost && !w->superseded)
            report_loss_unless_queued(t, x, w->node, w->made_ns);
    }
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct entry e;
    if (x->verb == VERB(REMOVE))
        find_writes_lost_by_removal(t, x);
    const History__Invoke *m =
        x->reads && timeline_get(t->timeline, t->now.ordinal, &e)
            ? tracker_unpack(t, &history__invoke__descriptor, trace_body(e.head.payload))
            : NULL;
    if (m && m->n_ops)
        (void)check_read(
            t, (struct read){.incident = x->id, .client = m->client, .number = m->request},
            bytes_of(m->ops[0]->key.data, m->ops[0]->key.len), WHOLE_KEY, 0);
    if (x->operations && t->nodes[t->now.node].disk.active)
        outlook_append(&x->outlook, "A replica replies only after syncing its log to the disk.");
    if (x->kind != KIND(REQUEST) && x->verb != VERB(CLOCK))
        await_convergence(t, x);
}

/* The `deal` command reports its results in batches, of which only the last is complete. */
static void on_orders_merged(struct tracker *t, const void *trace)
{
    const Eventual__Dealt *m = trace;
    struct story *story = t->state;
    story->deals[t->now.node] =
        m->orders == m->n_of ? incident_id(current_request_incident(t)) : story->deals[t->now.node];
    struct incident *x = incident_get(t, story->deals[t->now.node]);
    if (x)
        incident_result(x, STATE(DONE), "%s merged the updates of %s in %s and got %s",
                        NAME(t, t->now.node), DATA(m->key), COUNT(m->orders, "order", "orders"),
                        COUNT(m->n_outcomes, "distinct result", "distinct results"));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t differing = count_divergent_keys(t);
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(WORKS), tracker_running(t) & t->members,
          "each replica answers on its own");
    /* Without anti-entropy, nothing guarantees that a missed update will arrive. */
    bool converges = anti_entropy_is_on(t);
    if (differing && story->repair == x->id && outlook_works(o))
        o->state = converges ? STATE(UNFOLDING) : STATE(DEGRADED);
    if (story->n_keys < KEYS_MAX && differing)
        outlook_append(o, "%s to %s have not reached every running replica%s.",
                       step_find(x, "converged") ? "Newer updates" : "Updates",
                       COUNT(differing, "key", "keys"),
                       converges ? " yet" : ", and anti-entropy is off");
    else if (story->n_keys < KEYS_MAX)
        outlook_append(o, "All running replicas hold the same data.");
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
    {&eventual__waits__descriptor, on_session_wait, NULL},
    {&eventual__dealt__descriptor, on_orders_merged, NULL},
    {0},
};

const struct narrator eventual_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"changes", "board_ms", "exchange", "clock", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
};
