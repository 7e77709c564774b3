/* Merges updates from peers, and collects tombstones that are no longer needed. */
#include "protocols/eventual/state.h"

#include "base/check.h"

static bool same_entries(const struct crdt_state *a, const struct crdt_state *b)
{
    bool same = a->n == b->n;
    for (uint32_t i = 0; i < a->n && same; i++)
        same = dot_compare(a->places[i].dot, b->places[i].dot) == 0;
    return same;
}

/* Returns the newly received last-writer-wins entries that lost to another value. */
static struct crdt_state list_losing_lww_entries(const struct eventual *replica,
                                                 const struct crdt_state *theirs,
                                                 const struct crdt_state *now, struct out *out)
{
    struct crdt_entry *all = step_alloc(out, theirs->n * sizeof *all);
    uint32_t n = 0;
    for (uint32_t i = 0, k = 0; i < theirs->n; i++) {
        const struct crdt_entry *entry = &theirs->places[i];
        while (k < now->n && crdt_compare(&now->places[k], entry) < 0)
            k++;
        bool stored = k < now->n && dot_compare(now->places[k].dot, entry->dot) == 0;
        if (!stored && crdt_is_last_writer_wins(entry->kind) &&
            !dots_has(&replica->seen, entry->dot))
            all[n++] = *entry;
    }
    return (struct crdt_state){all, n};
}

/* Merges a peer's state of one key, where `seen` is the set of updates that the peer has seen. An
 * entry survives unless one side has seen and removed it. Among last-writer-wins entries, the
 * higher timestamp wins.
 *
 * The result depends on neither order nor repetition, so replicas that have received the same
 * updates agree. */
void merge_key(struct eventual *replica, struct merge_batch *merge, const struct key_state *theirs,
               const struct dots *seen, struct out *out)
{
    static const struct crdt_state nothing;
    struct key_state merged = {.key = theirs->key};
    struct crdt_state before = store_get(replica, theirs->key, out);
    CHECK(crdt_merge(&before, &replica->seen, &theirs->crdt, seen, replica->settings.merge_flaws,
                     out->arena, &merged.crdt));
    struct crdt_state lost = list_losing_lww_entries(replica, &theirs->crdt, &merged.crdt, out);
    bool same = same_entries(&before, &merged.crdt);
    if (!same)
        merge->changed[merge->n++] = merged;
    bool can_emit = out_has_room(out);
    merge->unreported += !same && !can_emit;
    if ((same && lost.n == 0) || !can_emit)
        return;
    Eventual__Merged event = EVENTUAL__MERGED__INIT;
    event.from = merge->from;
    event.board = merge->message_number;
    event.now = describe_key(&merged, out);
    event.n_added = list_entries_only_in_first(&merged.crdt, &before, &event.added, out);
    event.n_taken = list_entries_only_in_first(&before, &merged.crdt, &event.taken, out);
    set_kind_from_removed(event.now, event.taken, event.n_taken);
    event.n_lost = list_entries_only_in_first(&lost, &nothing, &event.lost, out);
    trial_record_input(replica, merge->from, theirs, seen, out);
    event.input = replica->last_input;
    out_trace(out, &event.base);
}

/* Stores the merged keys and adds `seen` to the causal context. The context is updated last, or the
 * message's own entries would look as if they had been seen and removed. */
void merge_commit(struct eventual *replica, const struct merge_batch *merge,
                  const struct dots *seen, struct out *out)
{
    bool context_grew = dots_find_missing(&replica->seen, seen) != NULL;
    store_commit(replica, merge->changed, merge->n, seen, out);
    if (context_grew || merge->unreported > 0)
        emit_context_updated(replica, merge, out);
}

/* Returns true if the delta removes an entry that this replica has not seen. That entry may have
 * replaced an older one, so marking it as seen would claim an update that was never fully
 * applied. */
static bool delta_has_missing_dependency(const struct eventual *replica, const Eventual__Change *m,
                                         const struct dots *seen, struct out *out)
{
    uint64_t n = 0, last = m->dot->count;
    for (size_t i = 0; i < m->n_states; i++)
        n += m->states[i]->n_places;
    n = n == 0 ? 1 : n < last ? n : last;
    struct dot *all = step_alloc(out, (size_t)n * sizeof *all);
    for (uint64_t i = 0; i < n; i++)
        all[i] = (struct dot){make_actor_id(m->dot->node, m->dot->life), last - i};
    struct dots own, known;
    CHECK(dots_from_array(all, (uint32_t)n, out->arena, &own) &&
          dots_join(&replica->seen, &own, out->arena, &known));
    return dots_find_missing(&known, seen) != NULL;
}

/* Merges a delta from a peer. A delta that arrives before an entry that it removes is dropped, and
 * anti-entropy delivers both updates later. */
void merge_delta(struct eventual *replica, const Eventual__Change *m, node_id from, struct out *out)
{
    struct merge_batch merge = {.from = from};
    struct dots seen;
    merge.changed = step_alloc(out, m->n_states * sizeof *merge.changed);
    bool ok = m->dot && decode_context(m->seen, &seen, out);
    struct key_state *all = step_alloc(out, m->n_states * sizeof *all);
    for (size_t i = 0; ok && i < m->n_states; i++)
        ok = decode_key_state(m->states[i], &all[i], out);
    if (!ok) {
        out_violation(out, from, "a malformed update", bytes_of(NULL, 0));
        return;
    }
    if (delta_has_missing_dependency(replica, m, &seen, out))
        return;
    const struct dot dot = {make_actor_id(m->dot->node, m->dot->life), m->dot->count};
    replica->round.overlapped_update |=
        replica->round.level == 0 || dots_has(&replica->round.seen, dot);
    for (size_t i = 0; i < m->n_states; i++)
        merge_key(replica, &merge, &all[i], &seen, out);
    merge_commit(replica, &merge, &seen, out);
}

void record_peer_context(struct eventual *replica, node_id from, const struct dots *seen)
{
    struct peer *peer = eventual_find_or_add_peer(replica, from);
    if (peer)
        store_copy_context(replica, &peer->known, seen);
}

static bool all_peers_have_seen(const struct eventual *replica, struct dot dot)
{
    for (uint32_t i = 0; i < replica->n_peers; i++)
        if (!replica->peers[i].removed && !dots_has(&replica->peers[i].known, dot))
            return false;
    return true;
}

/* Returns true if this replica has seen everything that its peers have reported. A delayed message
 * then cannot bring an unseen write that is older than a tombstone they all have. */
static bool has_caught_up_with_peers(const struct eventual *replica)
{
    for (uint32_t i = 0; i < replica->n_peers; i++)
        if (!replica->peers[i].removed &&
            dots_find_missing(&replica->seen, &replica->peers[i].known))
            return false;
    return true;
}

static bool can_drop_tombstone(const struct eventual *replica, const struct crdt_entry *entry)
{
    if (replica->settings.merge_flaws.forget_too_early)
        return entry->time + replica->settings.forget_ns < replica->clock;
    return all_peers_have_seen(replica, entry->dot);
}

/* Drops the key's tombstones that every replica has seen. Dropping them by age instead would let a
 * replica that missed the deletion bring the old value back. */
static void drop_stable_tombstones(struct eventual *replica, struct key_state *state,
                                   struct out *out)
{
    struct crdt_entry *kept = step_alloc(out, state->crdt.n * sizeof *kept);
    uint32_t n = 0;
    for (uint32_t i = 0; i < state->crdt.n; i++) {
        const struct crdt_entry *entry = &state->crdt.places[i];
        if (!entry->deleted || !can_drop_tombstone(replica, entry)) {
            kept[n++] = *entry;
            continue;
        }
        Eventual__Forgotten event = EVENTUAL__FORGOTTEN__INIT;
        event.key = to_protobuf_bytes(state->key);
        event.field = to_protobuf_bytes(entry->field);
        event.dot = encode_dot(entry->dot, out);
        out_trace(out, &event.base);
    }
    state->crdt = (struct crdt_state){kept, n};
}

/* Drops tombstones that all peers have seen, once this replica has caught up with them. One
 * unreachable replica therefore delays the collection. */
void collect_tombstones(struct eventual *replica, struct out *out)
{
    static const struct dots nothing;
    struct key_state *all = step_alloc(out, (size_t)replica->tombstone_keys.keys * sizeof *all);
    uint32_t n = 0;
    if (!replica->settings.merge_flaws.forget_too_early && !has_caught_up_with_peers(replica))
        return;
    for (uint32_t i = 0; i < replica->tombstone_keys.n; i++)
        for (const struct entry *at = table_next(&replica->tombstone_keys.pages[i], NULL);
             at && out_has_room(out); at = table_next(&replica->tombstone_keys.pages[i], at)) {
            struct key_state state = {.key = step_copy(out, entry_key(at))};
            state.crdt = store_get(replica, state.key, out);
            uint32_t before = state.crdt.n;
            drop_stable_tombstones(replica, &state, out);
            if (state.crdt.n < before)
                all[n++] = state;
        }
    if (n > 0)
        store_commit(replica, all, n, &nothing, out);
}
