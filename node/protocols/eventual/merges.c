/* What others hold, or changed. All comes by the same merge, so it does not matter in which order,
 * nor how often, it comes. */
#include "protocols/eventual/state.h"

#include "base/check.h"

static bool same_places(const struct copy *a, const struct copy *b)
{
    bool same = a->n == b->n;
    for (uint32_t i = 0; i < a->n && same; i++)
        same = dot_compare(a->places[i].dot, b->places[i].dot) == 0;
    return same;
}

/* What came, was not known, and is not held now: the last writer was another. */
static struct copy news_lost(const struct eventual *e, const struct copy *theirs,
                             const struct copy *now, struct out *out)
{
    struct place *all = step_alloc(out, theirs->n * sizeof *all);
    uint32_t n = 0;
    for (uint32_t i = 0, k = 0; i < theirs->n; i++) {
        const struct place *p = &theirs->places[i];
        while (k < now->n && crdt_compare(&now->places[k], p) < 0)
            k++;
        bool held = k < now->n && dot_compare(now->places[k].dot, p->dot) == 0;
        if (!held && crdt_is_latest(p->kind) && !dots_has(&e->seen, p->dot))
            all[n++] = *p;
    }
    return (struct copy){all, n};
}

void merge_key(struct eventual *e, struct merging *m, const struct held *theirs,
               const struct dots *seen, struct out *out)
{
    static const struct copy nothing;
    struct held now = {.key = theirs->key};
    struct copy before = store_look(e, theirs->key, out);
    CHECK(crdt_merge(&before, &e->seen, &theirs->copy, seen, e->rules.merging, out->arena,
                     &now.copy));
    struct copy lost = news_lost(e, &theirs->copy, &now.copy, out);
    bool same = same_places(&before, &now.copy);
    if (!same)
        m->changed[m->n++] = now;
    bool room = out_has_room(out);
    m->untold += !same && !room;
    if ((same && lost.n == 0) || !room)
        return;
    Eventual__Merged t = EVENTUAL__MERGED__INIT;
    t.from = m->from;
    t.board = m->board;
    t.now = holds_of(&now, out);
    t.n_added = places_without(&now.copy, &before, &t.added, out);
    t.n_taken = places_without(&before, &now.copy, &t.taken, out);
    told_kind(t.now, t.taken, t.n_taken);
    t.n_lost = places_without(&lost, &nothing, &t.lost, out);
    deal_keep(e, m->from, theirs, seen, out);
    t.input = e->inputs;
    out_trace(out, &t.base);
}

void merge_end(struct eventual *e, const struct merging *m, const struct dots *seen,
               struct out *out)
{
    bool more = dots_lacks(&e->seen, seen) != NULL;
    store_commit(e, m->changed, m->n, seen, out);
    if (more || m->untold > 0)
        told_heard(e, m, out);
}

/* What it takes away was taken in the place of something else, maybe: who has not heard of that
 * would believe that it has. The next board brings all of it. */
static bool comes_early(const struct eventual *e, const Eventual__Change *m,
                        const struct dots *seen, struct out *out)
{
    uint64_t n = 0, last = m->dot->count;
    for (size_t i = 0; i < m->n_states; i++)
        n += m->states[i]->n_places;
    n = n == 0 ? 1 : n < last ? n : last;
    struct dot *all = step_alloc(out, (size_t)n * sizeof *all);
    for (uint64_t i = 0; i < n; i++)
        all[i] = (struct dot){actor_of(m->dot->node, m->dot->life), last - i};
    struct dots own, known;
    CHECK(dots_of(all, (uint32_t)n, out->arena, &own) &&
          dots_join(&e->seen, &own, out->arena, &known));
    return dots_lacks(&known, seen) != NULL;
}

void merge_change(struct eventual *e, const Eventual__Change *m, node_id from, struct out *out)
{
    struct merging merging = {.from = from};
    struct dots seen;
    merging.changed = step_alloc(out, m->n_states * sizeof *merging.changed);
    bool ok = m->dot && read_seen(m->seen, &seen, out);
    struct held *all = step_alloc(out, m->n_states * sizeof *all);
    for (size_t i = 0; ok && i < m->n_states; i++)
        ok = read_state(m->states[i], &all[i], out);
    if (!ok) {
        out_violation(out, from, "a malformed update", bytes_of(NULL, 0));
        return;
    }
    if (comes_early(e, m, &seen, out))
        return;
    const struct dot dot = {actor_of(m->dot->node, m->dot->life), m->dot->count};
    e->round.crossed |= e->round.level == 0 || dots_has(&e->round.seen, dot);
    for (size_t i = 0; i < m->n_states; i++)
        merge_key(e, &merging, &all[i], &seen, out);
    merge_end(e, &merging, &seen, out);
}

void merges_known(struct eventual *e, node_id from, const struct dots *seen)
{
    struct peer *p = eventual_peer(e, from);
    if (p)
        store_own_dots(e, &p->known, seen);
}

static bool all_have(const struct eventual *e, struct dot dot)
{
    for (uint32_t i = 0; i < e->n_peers; i++)
        if (!e->peers[i].removed && !dots_has(&e->peers[i].known, dot))
            return false;
    return true;
}

/* Messages that are late bring nothing older, where all was seen that their senders had. */
static bool caught_up(const struct eventual *e)
{
    for (uint32_t i = 0; i < e->n_peers; i++)
        if (!e->peers[i].removed && dots_lacks(&e->seen, &e->peers[i].known))
            return false;
    return true;
}

static bool may_forget(const struct eventual *e, const struct place *p)
{
    if (e->rules.merging.forget_too_early)
        return p->time + e->rules.forget_ns < e->clock;
    return all_have(e, p->dot);
}

static void forget(struct eventual *e, struct held *h, struct out *out)
{
    struct place *kept = step_alloc(out, h->copy.n * sizeof *kept);
    uint32_t n = 0;
    for (uint32_t i = 0; i < h->copy.n; i++) {
        const struct place *p = &h->copy.places[i];
        if (!p->deleted || !may_forget(e, p)) {
            kept[n++] = *p;
            continue;
        }
        Eventual__Forgotten t = EVENTUAL__FORGOTTEN__INIT;
        t.key = binary(h->key);
        t.field = binary(p->field);
        t.dot = wire_dot(p->dot, out);
        out_trace(out, &t.base);
    }
    h->copy = (struct copy){kept, n};
}

void merges_forget(struct eventual *e, struct out *out)
{
    static const struct dots nothing;
    struct held *all = step_alloc(out, (size_t)e->deletions.keys * sizeof *all);
    uint32_t n = 0;
    if (!e->rules.merging.forget_too_early && !caught_up(e))
        return;
    for (uint32_t i = 0; i < e->deletions.n; i++)
        for (const struct entry *at = table_next(&e->deletions.pages[i], NULL);
             at && out_has_room(out); at = table_next(&e->deletions.pages[i], at)) {
            struct held h = {.key = step_copy(out, entry_key(at))};
            h.copy = store_look(e, h.key, out);
            uint32_t before = h.copy.n;
            forget(e, &h, out);
            if (h.copy.n < before)
                all[n++] = h;
        }
    if (n > 0)
        store_commit(e, all, n, &nothing, out);
}
