/* All that a replica holds, to all others, every so often: whatever else was lost on its way, this
 * makes up for it. */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <stdlib.h>

static void send_board(struct eventual *e, struct out *out)
{
    Eventual__Message message = EVENTUAL__MESSAGE__INIT;
    Eventual__Board m = EVENTUAL__BOARD__INIT;
    struct bytes *keys;
    uint32_t n = store_keys(e, NULL, 0, &keys, out);
    m.number = ++e->boards;
    m.states = step_alloc(out, n * sizeof *m.states);
    for (uint32_t i = 0; i < n; i++) {
        const struct held h = {keys[i], store_look(e, keys[i], out)};
        m.states[m.n_states++] = wire_state(&h, out);
    }
    m.seen = wire_seen(&e->seen, out);
    message.kind_case = EVENTUAL__MESSAGE__KIND_BOARD;
    message.board = &m;
    eventual_send_all(e, &message, out);
}

void boards_wake(struct eventual *e, struct out *out)
{
    if (!e->started || e->now < boards_deadline(e))
        return;
    e->board_at += e->rules.board_ns;
    if (e->board_at <= e->now)
        e->board_at = e->now + e->rules.board_ns;
    merges_forget(e, out);
    if (e->rules.exchange == EVENTUAL__EXCHANGE__TREE || e->copies.bytes > WHOLE_BYTES_MAX)
        tree_begin(e, out);
    else
        send_board(e, out); /* Also an empty one: who was added is met by it. */
}

nsec boards_deadline(const struct eventual *e)
{
    return e->rules.board_ns ? e->board_at : NSEC_NEVER;
}

static int by_key(const void *a, const void *b)
{
    return bytes_compare(((const struct held *)a)->key, ((const struct held *)b)->key);
}

/* What the sender has seen, and does not hold, was emptied. `on` is what it holds, by key. */
static void merge_missing(struct eventual *e, struct merging *m, const struct held *on, size_t n_on,
                          const struct bytes *keys, uint32_t n, const struct dots *seen,
                          struct out *out)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct held none = {.key = keys[i]};
        if (n_on == 0 || !bsearch(&none, on, n_on, sizeof *on, by_key))
            merge_key(e, m, &none, seen, out);
    }
}

/* Of some leaves its sender leaves out what is the same here: only what is listed is another there,
 * or missing. */
static uint32_t only_unlike(const struct eventual *e, const Eventual__Board *m, struct bytes *keys,
                            uint32_t n)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < n; i++)
        if (tree_is_listed(m->unlike, m->n_unlike, store_digest(e, keys[i])))
            keys[kept++] = keys[i];
    return kept;
}

/* Of a part of a board only the places that are on it were seen, not all that its sender had. */
static struct dots seen_on(const struct held *all, size_t n, struct out *out)
{
    struct dots seen;
    uint32_t n_dots = 0;
    size_t room = 0;
    for (size_t i = 0; i < n; i++)
        room += all[i].copy.n;
    struct dot *dots = step_alloc(out, room * sizeof *dots);
    for (size_t i = 0; i < n; i++)
        for (uint32_t k = 0; k < all[i].copy.n; k++)
            dots[n_dots++] = all[i].copy.places[k].dot;
    CHECK(dots_of(dots, n_dots, out->arena, &seen));
    return seen;
}

static bool read_board(const Eventual__Board *m, struct held **into, struct dots *seen,
                       struct out *out)
{
    *into = step_alloc(out, m->n_states * sizeof **into);
    for (size_t i = 0; i < m->n_states; i++)
        if (!read_state(m->states[i], &(*into)[i], out))
            return false;
    for (size_t i = 0; i < m->n_leaves; i++)
        if (m->leaves[i] >= merkle_leaves(HEIGHT))
            return false;
    for (size_t i = 1; i < m->n_unlike; i++)
        if (m->unlike[i - 1] > m->unlike[i])
            return false;
    if (m->n_states > 0)
        qsort(*into, m->n_states, sizeof **into, by_key);
    return read_seen(m->seen, seen, out);
}

void boards_take(struct eventual *e, const Eventual__Board *m, node_id from, struct out *out)
{
    struct merging merging = {.from = from, .board = m->number};
    struct held *all;
    struct dots seen;
    struct bytes *keys;
    if (!read_board(m, &all, &seen, out)) {
        out_violation(out, from, "a malformed state message", bytes_of(NULL, 0));
        return;
    }
    uint32_t n = store_keys(e, m->leaves, m->n_leaves, &keys, out);
    n = m->n_leaves > 0 ? only_unlike(e, m, keys, n) : n;
    merging.changed = step_alloc(out, (n + m->n_states) * sizeof *merging.changed);
    for (size_t i = 0; i < m->n_states; i++)
        merge_key(e, &merging, &all[i], &seen, out);
    merge_missing(e, &merging, all, m->n_states, keys, n, &seen, out);
    merges_known(e, from, &seen);
    if (m->n_leaves > 0)
        seen = seen_on(all, m->n_states, out);
    merge_end(e, &merging, &seen, out);
}
