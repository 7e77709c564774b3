/* Turns a client's command into a delta: a small CRDT state that contains only the change (Almeida,
 * Shoker and Baquero 2018). */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <stdlib.h>

/* Starts an edit with space for `adds` new entries. */
struct edit edit_begin(const struct eventual *replica, struct bytes key, uint32_t adds,
                       struct out *out)
{
    struct edit edit = {.key = key, .before = store_get(replica, key, out)};
    edit.added = step_alloc(out, (adds + edit.before.n) * sizeof *edit.added);
    edit.removed = step_alloc(out, (adds + edit.before.n) * sizeof *edit.removed);
    return edit;
}

/* Adds an entry, replacing any that this edit has already added for the same element or field. */
void edit_add(struct edit *edit, struct crdt_entry entry)
{
    uint32_t i = 0;
    while (i < edit->n_added && crdt_compare(&edit->added[i], &entry) != 0)
        i++;
    edit->added[i] = entry;
    edit->n_added += i == edit->n_added;
}

void edit_remove(struct edit *edit, const struct crdt_entry *entry)
{
    edit->removed[edit->n_removed++] = entry->dot;
}

/* Chooses the timestamp of a last-writer-wins entry. It always exceeds that of the value being
 * replaced, so a slow clock cannot make a write lose to a value that it has seen. The hybrid and
 * Lamport clocks also exceed the timestamps of all other keys. */
uint64_t edit_next_timestamp(const struct eventual *replica, const struct edit *edit,
                             enum crdt_kind kind, struct bytes field)
{
    const struct crdt_entry slot = {.kind = kind, .field = field};
    uint64_t lower_bound = replica->max_tombstone_timestamp;
    if (replica->settings.skewed_clocks)
        return replica->clock;
    for (uint32_t i = 0; i < edit->before.n; i++)
        if (crdt_compare(&edit->before.places[i], &slot) == 0 &&
            edit->before.places[i].time > lower_bound)
            lower_bound = edit->before.places[i].time;
    if (replica->settings.clock != EVENTUAL__CLOCK__WALL)
        lower_bound = replica->max_timestamp;
    return replica->settings.clock == EVENTUAL__CLOCK__LAMPORT || replica->clock <= lower_bound
               ? lower_bound + 1
               : replica->clock;
}

/* Deletes everything that this replica has seen of a key. Set elements and siblings are removed by
 * their update IDs. Last-writer-wins values become tombstones. A counter records how much was
 * cleared, so that concurrent increments survive. */
void edit_delete_all_entries(const struct eventual *replica, struct edit *edit, struct out *out)
{
    int64_t left;
    for (uint32_t i = 0; i < edit->before.n; i++) {
        struct crdt_entry entry = edit->before.places[i];
        if (entry.kind == CRDT_COUNTER) {
            if (crdt_counter_remainder(&edit->before, &entry, &left))
                edit_add(edit, crdt_make_reset_entry(&entry, step_alloc(out, 8)));
        } else if (entry.kind == CRDT_CLEARED) {
            continue;
        } else if (!crdt_is_last_writer_wins(entry.kind)) {
            edit_remove(edit, &entry);
        } else if (!entry.deleted) {
            entry.deleted = true;
            entry.value = bytes_of(NULL, 0);
            entry.time = edit_next_timestamp(replica, edit, entry.kind, entry.field);
            edit_add(edit, entry);
        }
    }
}

static int compare_entries(const void *a, const void *b)
{
    return crdt_compare(a, b);
}

/* Gives each new entry its own dot (a unique update ID). An update that only removes entries also
 * uses a dot, so that sessions can wait for it. */
static void assign_dots(struct eventual *replica, struct edit *edits, uint32_t n)
{
    uint64_t before = replica->dot_counter;
    uint64_t actor = make_actor_id(replica->self, replica->incarnation);
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = 0; k < edits[i].n_added; k++)
            edits[i].added[k].dot.actor = actor;
        qsort(edits[i].added, edits[i].n_added, sizeof *edits[i].added, compare_entries);
        for (uint32_t k = 0; k < edits[i].n_added; k++)
            edits[i].added[k].dot.count = ++replica->dot_counter;
    }
    replica->dot_counter += replica->dot_counter == before;
}

/* Sends the delta to all peers without waiting for acknowledgments. Anti-entropy repairs any
 * loss. */
static void broadcast_delta(struct eventual *replica, const struct edit *edits, uint32_t n,
                            const struct dots *seen, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Change m = EVENTUAL__CHANGE__INIT;
    m.dot = encode_dot(
        (struct dot){make_actor_id(replica->self, replica->incarnation), replica->dot_counter},
        out);
    m.states = step_alloc(out, n * sizeof *m.states);
    for (uint32_t i = 0; i < n; i++) {
        const struct key_state state = {edits[i].key, {edits[i].added, edits[i].n_added}};
        m.states[m.n_states++] = encode_key_state(&state, out);
    }
    m.seen = encode_context(seen, out);
    message.kind_case = EVENTUAL__MESSAGE__KIND_CHANGE;
    message.change = &m;
    eventual_send(replica, NODE_NONE, &message, out);
}

static void emit_changed(const struct command_context *cmd, const struct edit *edit,
                         const struct key_state *merged, int64_t delta)
{
    Eventual__Changed m = EVENTUAL__CHANGED__INIT;
    const struct crdt_state added = {edit->added, edit->n_added};
    enum crdt_kind kind;
    m.dot = encode_dot((struct dot){make_actor_id(cmd->replica->self, cmd->replica->incarnation),
                                    cmd->replica->dot_counter},
                       cmd->out);
    m.now = describe_key(merged, cmd->out);
    m.n_added = list_entries_only_in_first(&merged->crdt, &edit->before, &m.added, cmd->out);
    m.n_taken = list_entries_only_in_first(&edit->before, &merged->crdt, &m.taken, cmd->out);
    m.n_lost = list_entries_only_in_first(&added, &merged->crdt, &m.lost, cmd->out);
    set_kind_from_removed(m.now, m.taken, m.n_taken);
    /* Report the deletion of a counter as a subtraction of its value. */
    bool clears = m.now->absent && key_has_value(&edit->before, &kind) && kind == CRDT_COUNTER;
    m.by = clears ? -crdt_sum(&edit->before) : delta;
    m.counts = cmd->is_increment || clears;
    m.client = cmd->client;
    m.input = cmd->replica->last_input;
    m.waited_ns = cmd->waited;
    out_trace(cmd->out, &m.base);
}

static void emit_acknowledged(const struct eventual *replica, client_id client, struct out *out)
{
    Eventual__Confirmed m = EVENTUAL__CONFIRMED__INIT;
    m.dot = encode_dot(
        (struct dot){make_actor_id(replica->self, replica->incarnation), replica->dot_counter},
        out);
    m.client = client;
    out_trace_held(out, &m.base);
}

/* Returns a delta's causal context, which holds the update IDs of the entries that it adds and
 * removes. */
static struct dots build_delta_context(const struct eventual *replica, const struct edit *edits,
                                       uint32_t n, uint64_t first, struct out *out)
{
    struct dots seen;
    uint32_t n_dots = 0;
    size_t capacity = (size_t)(replica->dot_counter - first + 1);
    for (uint32_t i = 0; i < n; i++)
        capacity += edits[i].n_removed;
    struct dot *all = step_alloc(out, capacity * sizeof *all);
    for (uint64_t c = first; c <= replica->dot_counter; c++)
        all[n_dots++] = (struct dot){make_actor_id(replica->self, replica->incarnation), c};
    for (uint32_t i = 0; i < n; i++)
        for (uint32_t k = 0; k < edits[i].n_removed; k++)
            all[n_dots++] = edits[i].removed[k];
    CHECK(dots_from_array(all, n_dots, out->arena, &seen));
    return seen;
}

/* Applies a client's update with the same merge function that the peers will use. The update is
 * acknowledged once it is in the local log. No other replica is consulted, so writes stay available
 * during a partition. */
void apply_local_update(struct command_context *cmd, struct edit *edits, uint32_t n, int64_t delta)
{
    struct eventual *replica = cmd->replica;
    struct key_state *merged = step_alloc(cmd->out, n * sizeof *merged);
    uint64_t first = replica->dot_counter + 1;
    assign_dots(replica, edits, n);
    struct dots seen = build_delta_context(replica, edits, n, first, cmd->out);
    for (uint32_t i = 0; i < n; i++) {
        const struct key_state added = {edits[i].key, {edits[i].added, edits[i].n_added}};
        merged[i].key = edits[i].key;
        CHECK(crdt_merge(&edits[i].before, &replica->seen, &added.crdt, &seen,
                         replica->settings.merge_flaws, cmd->out->arena, &merged[i].crdt));
        trial_record_input(replica, replica->self, &added, &seen, cmd->out);
        emit_changed(cmd, &edits[i], &merged[i], delta);
    }
    store_commit(replica, merged, n, &seen, cmd->out);
    session_add_seen_updates(cmd, &seen);
    emit_acknowledged(replica, cmd->client, cmd->out);
    if (replica->settings.send_deltas)
        broadcast_delta(replica, edits, n, &seen, cmd->out);
}
