/* Checks convergence, the semantics of each CRDT, and the session guarantees. The expected state is
 * derived from the entries that each update added and removed, without using the protocol's merge
 * code. The `invariants` table lists the properties. */
#include "subjects/eventual/check_internal.h"

#include "base/hash.h"
#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void *create_checker(struct check *check)
{
    struct eventual_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    return c;
}

static void free_checker(void *checker)
{
    struct eventual_check *c = checker;
    for (uint32_t i = 1; i <= c->n_keys; i++) {
        free(c->keys[i].expected);
        free(c->keys[i].deleted.upto);
        for (uint32_t n = 0; n < c->keys[i].n_reports; n++)
            free(c->keys[i].reports[n].places);
        free(c->keys[i].reports);
    }
    for (uint32_t i = 0; i <= REPLICAS_TRACKED; i++)
        free(c->replicas[i].seen);
    eventual_free_sessions(c);
    free(c->writers);
    free(c->keys);
    free(c->changed);
    free(c->pending);
    free(c);
}

struct finding *eventual_count_check(struct eventual_check *c, const char *invariant)
{
    struct finding *f = check_find(c->check, "eventual", invariant);
    f->judged++;
    return f;
}

uint32_t eventual_find_or_add_writer(struct eventual_check *c, uint32_t node, uint32_t life)
{
    uint32_t i = c->n_writers;
    while (i-- > 0)
        if (c->writers[i].node == node && c->writers[i].incarnation == life)
            return i;
    c->writers = must_grow(c->writers, c->n_writers, c->n_writers + 1, sizeof *c->writers);
    c->writers[c->n_writers] = (struct writer){.node = node, .incarnation = life};
    return c->n_writers++;
}

static struct update_id entry_update_id(struct eventual_check *c, const Eventual__Place *p)
{
    return (struct update_id){eventual_find_or_add_writer(c, p->node, p->life), p->count};
}

static bool is_same_update(struct update_id a, struct update_id b)
{
    return a.actor == b.actor && a.count == b.count;
}

/* Returns the key's index, adding the key if it is new. The checker gives up if there are too many
 * keys. */
static uint32_t find_or_add_key(struct eventual_check *c, ProtobufCBinaryData key)
{
    uint64_t name = hash_text(bytes_of(key.data, key.len));
    uint32_t *first = &c->slots[name % KEY_SLOTS];
    for (uint32_t i = *first; i; i = c->keys[i].next)
        if (c->keys[i].name == name)
            return i;
    if (c->n_keys == KEYS_TRACKED) {
        check_give_up(c->check, &eventual_checker,
                      "the run has more keys than the checker supports");
        return KEYS_TRACKED;
    }
    if (c->n_keys + 1 >= c->keys_cap) {
        uint32_t room = 2 * c->keys_cap + 64;
        c->keys = must_grow(c->keys, c->keys_cap, room, sizeof *c->keys);
        c->keys_cap = room;
    }
    struct key_model *k = &c->keys[++c->n_keys];
    *k = (struct key_model){.name = name, .next = *first, .only_counted = true};
    *first = c->n_keys;
    (void)snprintf(k->text, sizeof k->text, "%.*s", (int)(key.len < 40 ? key.len : 40),
                   (const char *)key.data);
    return c->n_keys;
}

static struct reported_state *find_or_add_report(struct key_model *k, uint32_t node)
{
    if (node >= k->n_reports) {
        k->reports = must_grow(k->reports, k->n_reports, node + 1, sizeof *k->reports);
        for (; k->n_reports <= node; k->n_reports++)
            k->reports[k->n_reports].absent = true;
    }
    return &k->reports[node];
}

static void mark_changed(struct eventual_check *c, uint32_t key)
{
    if (c->keys[key].changed)
        return;
    c->keys[key].changed = true;
    c->changed = must_grow(c->changed, c->n_changed, c->n_changed + 1, sizeof *c->changed);
    c->changed[c->n_changed++] = key;
}

static void record_reported_state(struct eventual_check *c, uint32_t node, const Eventual__Holds *h,
                                  uint64_t event)
{
    uint32_t key = find_or_add_key(c, h->key);
    struct key_model *k = &c->keys[key];
    struct reported_state *s = find_or_add_report(k, node);
    *s = (struct reported_state){.event = event,
                                 .digest = h->digest,
                                 .number = h->number,
                                 .absent = h->absent,
                                 .partly = h->n_places >= REPORTED_MAX,
                                 .places = s->places,
                                 .room = s->room};
    if (h->n_places > s->room) {
        s->places = must_grow(s->places, s->room, h->n_places, sizeof *s->places);
        s->room = (uint32_t)h->n_places;
    }
    for (size_t i = 0; i < h->n_places && !s->partly; i++)
        if (!h->places[i]->deleted)
            s->places[s->n_places++] = (struct reported_entry){
                entry_update_id(c, h->places[i]), eventual_is_last_writer_wins(h->places[i]->kind)};
    mark_changed(c, key);
}

static void advance_version_vector(struct eventual_check *c, uint32_t node, uint32_t writer,
                                   uint64_t count)
{
    struct replica *r = &c->replicas[node];
    if (writer >= r->n_seen) {
        r->seen = must_grow(r->seen, r->n_seen, writer + 1, sizeof *r->seen);
        r->n_seen = writer + 1;
    }
    r->seen[writer] = count > r->seen[writer] ? count : r->seen[writer];
}

static void merge_version_vector(struct eventual_check *c, uint32_t node,
                                 const Eventual__Seen *seen)
{
    for (size_t i = 0; seen && i < seen->n_upto; i++)
        advance_version_vector(
            c, node, eventual_find_or_add_writer(c, seen->upto[i]->node, seen->upto[i]->life),
            seen->upto[i]->count);
}

/* --- Updates --- */

static struct expected_entry *find_expected_entry(struct key_model *k, struct update_id dot)
{
    for (uint32_t i = k->n_expected; i-- > 0;)
        if (is_same_update(k->expected[i].dot, dot))
            return &k->expected[i];
    return NULL;
}

static void add_expected_entry(struct eventual_check *c, struct key_model *k,
                               const Eventual__Place *p, uint64_t event)
{
    if (p->deleted)
        return;
    k->expected = must_grow(k->expected, k->n_expected, k->n_expected + 1, sizeof *k->expected);
    k->expected[k->n_expected++] =
        (struct expected_entry){.dot = entry_update_id(c, p), .event = event, .kind = p->kind};
}

static void drop_removed_entries(struct key_model *k)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < k->n_expected; i++)
        if (!k->expected[i].gone)
            k->expected[n++] = k->expected[i];
    k->n_expected = n;
}

/* Records the deletion of a counter. If two deletions are concurrent, the counter's sum is no
 * longer checked, because both may have subtracted the same increments. */
static void on_counter_deleted(const struct eventual_check *c, uint32_t node, struct key_model *k,
                               struct update_id by)
{
    const struct replica *r = &c->replicas[node];
    const struct version_vector seen = {r->seen, r->n_seen};
    k->only_counted &= eventual_vector_covers(&seen, &k->deleted);
    eventual_vector_advance(&k->deleted, by.actor, by.count);
}

/* Checks that a new write to a last-writer-wins key replaces the value that the replica already
 * holds. */
static void check_write_takes_effect(struct eventual_check *c, const struct entry *e,
                                     const Eventual__Changed *m, const struct key_model *k)
{
    if (m->n_added + m->n_lost == 0 || !eventual_is_last_writer_wins(m->now->kind))
        return;
    struct finding *f = eventual_count_check(c, "replaced");
    if (m->n_lost > 0)
        finding_refute(
            f, (uint64_t[]){eventual_reported_state(k, e->node)->event, e->ordinal}, 2,
            "n%u held a value of %s and then wrote a new one, but the new value was dropped",
            e->node, k->text);
}

static void on_update(struct eventual_check *c, const struct entry *e, const Eventual__Changed *m)
{
    if (!m->dot || !m->now)
        return;
    uint32_t key = find_or_add_key(c, m->now->key);
    struct key_model *k = &c->keys[key];
    uint32_t writer = eventual_find_or_add_writer(c, m->dot->node, m->dot->life);
    check_write_takes_effect(c, e, m, k);
    eventual_check_session_write(c, e, m->client, (struct update_id){writer, m->dot->count});
    c->pending = must_grow(c->pending, c->n_pending, c->n_pending + 1, sizeof *c->pending);
    struct pending *p = &c->pending[c->n_pending++];
    *p = (struct pending){.dot = {writer, m->dot->count}, .key = key, .by = m->by};
    for (size_t i = 0; i < m->n_taken && i < REPORTED_MAX; i++) {
        struct expected_entry *f = find_expected_entry(k, entry_update_id(c, m->taken[i]));
        if (f) {
            f->removers++;
            p->taken[p->n_taken++] = f->dot;
        }
    }
    for (size_t i = 0; i < m->n_added; i++)
        add_expected_entry(c, k, m->added[i], e->ordinal);
    k->sum += m->by;
    k->only_counted &= m->counts;
    if (m->counts && m->now->absent)
        on_counter_deleted(c, e->node, k, (struct update_id){writer, m->dot->count});
    k->counts[k->n_counts++ % SHOWN] = e->ordinal;
    if (m->dot->count > c->writers[writer].made)
        c->writers[writer].made = m->dot->count;
    record_reported_state(c, e->node, m->now, e->ordinal);
    advance_version_vector(c, e->node, writer, m->dot->count);
    c->quiet_at = c->check->now;
}

/* Marks the writer's updates up to number `upto` as permanent, and discards the entries that those
 * updates removed. */
static void commit_updates(struct eventual_check *c, uint32_t writer, uint64_t upto)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n_pending; i++) {
        const struct pending *p = &c->pending[i];
        struct key_model *k = &c->keys[p->key];
        if (p->dot.actor != writer || p->dot.count > upto) {
            c->pending[n++] = *p;
            continue;
        }
        for (uint32_t t = 0; t < p->n_taken; t++) {
            struct expected_entry *f = find_expected_entry(k, p->taken[t]);
            if (f)
                f->gone = true;
        }
        drop_removed_entries(k);
    }
    c->n_pending = n;
}

/* Reverts the writer's updates after `upto`, which were lost in a crash. */
static void undo_lost_updates(struct eventual_check *c, uint32_t writer, uint64_t upto)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n_pending; i++) {
        const struct pending *p = &c->pending[i];
        struct key_model *k = &c->keys[p->key];
        if (p->dot.actor != writer || p->dot.count <= upto) {
            c->pending[n++] = *p;
            continue;
        }
        for (uint32_t t = 0; t < p->n_taken; t++) {
            struct expected_entry *f = find_expected_entry(k, p->taken[t]);
            if (f)
                f->removers--;
        }
        k->sum -= p->by;
        mark_changed(c, p->key);
    }
    c->n_pending = n;
    for (uint32_t i = 1; i <= c->n_keys; i++) {
        struct key_model *k = &c->keys[i];
        for (uint32_t f = 0; f < k->n_expected; f++)
            k->expected[f].gone |=
                k->expected[f].dot.actor == writer && k->expected[f].dot.count > upto;
        drop_removed_entries(k);
    }
}

static void on_update_acknowledged(struct eventual_check *c, const struct entry *e,
                                   const Eventual__Confirmed *m)
{
    if (!m->dot)
        return;
    uint32_t writer = eventual_find_or_add_writer(c, m->dot->node, m->dot->life);
    c->writers[writer].acknowledged = m->dot->count;
    c->writers[writer].event = e->ordinal;
    commit_updates(c, writer, m->dot->count);
}

/* --- Restarts --- */

static uint64_t surviving_update_count(const struct eventual_check *c, uint32_t writer)
{
    uint64_t most = 0;
    for (uint32_t i = 1; i <= REPLICAS_TRACKED; i++) {
        const struct replica *r = &c->replicas[i];
        if (writer < r->n_seen && r->seen[writer] > most)
            most = r->seen[writer];
    }
    return most;
}

/* Rebuilds the model of a replica that has just started. An update that it made before a restart
 * counts as lost, unless the update was recovered from disk or has reached another replica. */
static void on_replica_recovered(struct eventual_check *c, const struct entry *e,
                                 const Eventual__Began *m)
{
    struct replica *r = &c->replicas[e->node];
    bool first = c->check->witnesses[e->node - 1].first;
    for (uint32_t i = 0; i < r->n_seen; i++)
        r->seen[i] = 0;
    for (uint32_t i = 1; i <= c->n_keys; i++)
        if (e->node < c->keys[i].n_reports) {
            struct reported_state *s = &c->keys[i].reports[e->node];
            *s = (struct reported_state){
                .event = e->ordinal, .absent = true, .places = s->places, .room = s->room};
        }
    eventual_end_sessions(c, e->node);
    merge_version_vector(c, e->node, m->seen);
    for (size_t i = 0; i < m->n_holds; i++) {
        record_reported_state(c, e->node, m->holds[i], e->ordinal);
        c->keys[find_or_add_key(c, m->holds[i]->key)].preexisting |= first;
    }
    if (m->n_holds >= REPORTED_MAX)
        check_give_up(c->check, &eventual_checker,
                      "a replica started with more keys than it can report");
    for (uint32_t i = 0; i < c->n_writers; i++) {
        struct writer *w = &c->writers[i];
        if (w->node != e->node || w->incarnation == m->life)
            continue;
        uint64_t left = surviving_update_count(c, i);
        if (w->acknowledged > 0 && !first) {
            struct finding *f = eventual_count_check(c, "counted");
            if (left < w->acknowledged)
                finding_refute(f, (uint64_t[]){w->event, e->ordinal}, 2,
                               "n%u acknowledged an update but lost it in a restart", e->node);
        }
        commit_updates(c, i, left);
        undo_lost_updates(c, i, left);
        w->made = left;
    }
    c->quiet_at = c->check->now;
}

/* --- Event dispatch --- */

enum { CHANGED, CONFIRMED, MERGED, HEARD, BEGAN, TOLD };

static const char *const traces[] = {[CHANGED] = "eventual.Changed",
                                     [CONFIRMED] = "eventual.Confirmed",
                                     [MERGED] = "eventual.Merged",
                                     [HEARD] = "eventual.Heard",
                                     [BEGAN] = "eventual.Began",
                                     [TOLD] = "eventual.Told",
                                     NULL};

static void on_updates_received(struct eventual_check *c, const struct entry *e,
                                const Eventual__Heard *m)
{
    merge_version_vector(c, e->node, m->seen);
    if (m->untold > 0)
        check_give_up(c->check, &eventual_checker,
                      "more keys changed at once than a replica can report");
}

static void on_trace(struct eventual_check *c, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [CHANGED] = &eventual__changed__descriptor, [CONFIRMED] = &eventual__confirmed__descriptor,
        [MERGED] = &eventual__merged__descriptor,   [HEARD] = &eventual__heard__descriptor,
        [BEGAN] = &eventual__began__descriptor,     [TOLD] = &eventual__told__descriptor,
    };
    struct bytes body = trace_body(e->head.payload);
    ProtobufCMessage *m = protobuf_c_message_unpack(types[trace], NULL, body.len, body.base);
    if (!m)
        return;
    if (trace == CHANGED)
        on_update(c, e, (const Eventual__Changed *)m);
    else if (trace == CONFIRMED)
        on_update_acknowledged(c, e, (const Eventual__Confirmed *)m);
    else if (trace == BEGAN)
        on_replica_recovered(c, e, (const Eventual__Began *)m);
    else if (trace == TOLD)
        eventual_on_session_reply(c, e, (const Eventual__Told *)m);
    else if (trace == HEARD)
        on_updates_received(c, e, (const Eventual__Heard *)m);
    else if (((const Eventual__Merged *)m)->now)
        record_reported_state(c, e->node, ((const Eventual__Merged *)m)->now, e->ordinal);
    protobuf_c_message_free_unpacked(m, NULL);
    if (trace == HEARD)
        eventual_check_replica(c, e->node);
}

static void on_node_start(struct eventual_check *c, uint32_t node)
{
    const Orrery__Instance *i = witness_instance(check_witness(c->check, node), "eventual");
    c->replicas[node].started = i != NULL;
    c->seen |= i != NULL;
    if (i)
        c->sync_seconds = instance_number(i, "board_ms", 200) / 1e3;
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct eventual_check *c = checker;
    if (c->seen && c->checked_at != c->quiet_at)
        eventual_check_delivery(c);
    if (e->node > REPLICAS_TRACKED)
        check_give_up(c->check, &eventual_checker,
                      "the run has more replicas than the checker supports");
    else if (e->node && e->head.body == ORRERY__EVENT__BODY_START)
        on_node_start(c, e->node);
    else if (e->node && trace >= 0 && c->replicas[e->node].started &&
             !check_has_given_up(c->check, &eventual_checker))
        on_trace(c, e, trace);
    else if (e->node == 0)
        c->quiet_at = c->check->now; /* A process started or exited, or the user gave a command. */
}

static void on_link_change(void *checker, uint32_t from, uint32_t to)
{
    struct eventual_check *c = checker;
    (void)from;
    (void)to;
    c->quiet_at = c->check->now;
}

static const struct invariant invariants[] = {
    {.name = "converged",
     .holds = "replicas that had received all updates held the same state (convergence)"},
    {.name = "counted",
     .holds = "every counter that had received all its updates equaled their sum"},
    {.name = "replaced",
     .holds = "every write replaced the values that its replica had already seen"},
    {.name = "removed", .holds = "every remove deleted exactly the elements that it had observed"},
    {.name = "read-your-writes", .holds = "every session read its own writes, at any replica"},
    {.name = "monotonic-reads",
     .holds = "no session read a value older than one it had already read"},
    {.name = "monotonic-writes", .holds = "the writes of each session were applied in order"},
    {.name = "writes-follow-reads",
     .holds = "the writes of each session were ordered after the values it had read"},
    {.name = "heard",
     .holds = "every replica received every update soon after the last fault",
     .by_absence = true},
    {0},
};

static void finish_checks(void *checker)
{
    struct eventual_check *c = checker;
    if (!c->seen)
        return;
    eventual_check_delivery(c);
    if (!check_has_given_up(c->check, &eventual_checker))
        eventual_excuse_stranded_updates(c);
}

const struct checker eventual_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .path = on_link_change,
    .needs_all = true,
    .end = finish_checks,
    .free = free_checker,
};
