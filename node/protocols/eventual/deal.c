/* Any order, even twice: what was merged here of a key is merged once more, from nothing, in other
 * orders, some of it again. If that ends differently, the fewest merges that show it are told. */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <string.h>

enum { TOGETHER = 10, ORDERS_MAX = 100000, KEPT_COPY_MAX = 4096 };

static const nsec every = 50 * NSEC_PER_MS;
static const double again = 0.3; /* How likely an input comes twice. */

struct input_read {
    uint64_t number;
    node_id from;
    struct held held;
    struct dots seen;
};

struct inputs {
    struct input_read all[DEAL_INPUTS_MAX];
    uint32_t n;
};

static struct kept_key *kept_of(struct eventual *e, struct bytes key)
{
    for (uint32_t i = 0; i < KEPT_MAX; i++)
        if (e->kept[i].n > 0 && bytes_equal(e->kept[i].key, key))
            return &e->kept[i];
    return NULL;
}

/* In place of the key that was changed longest ago. */
static struct kept_key *begin_key(struct eventual *e, struct bytes key)
{
    struct kept_key *k = &e->kept[0];
    for (uint32_t i = 1; i < KEPT_MAX; i++)
        k = e->kept[i].newest < k->newest ? &e->kept[i] : k;
    for (uint32_t i = 0; i < DEAL_INPUTS_MAX; i++) {
        memory_drop(e->memory, &k->all[i].copy);
        memory_drop(e->memory, &k->all[i].seen);
    }
    memory_drop(e->memory, &k->key);
    *k = (struct kept_key){.key = memory_keep(e->memory, key)};
    return k;
}

void deal_keep(struct eventual *e, node_id from, const struct held *h, const struct dots *seen,
               struct out *out)
{
    struct body body = out_pack(out, &wire_seen(seen, out)->base);
    struct bytes copy = pack_copy(&h->copy, out);
    e->inputs++;
    if (copy.len > KEPT_COPY_MAX)
        return;
    struct kept_key *key = kept_of(e, h->key);
    if (!key)
        key = begin_key(e, h->key);
    key->newest = e->inputs;
    struct kept *k = &key->all[key->n++ % DEAL_INPUTS_MAX];
    memory_drop(e->memory, &k->copy);
    memory_drop(e->memory, &k->seen);
    *k = (struct kept){
        .number = e->inputs,
        .from = from,
        .copy = memory_keep(e->memory, copy),
        .seen = memory_keep(e->memory, body.n ? body.slices[0].memory : bytes_of(NULL, 0))};
}

static void read_inputs(struct eventual *e, struct inputs *into, struct out *out)
{
    const struct kept_key *key = kept_of(e, e->deal.key);
    into->n = 0;
    for (uint32_t i = 0; key && i < DEAL_INPUTS_MAX; i++) {
        const struct kept *k = &key->all[i];
        struct input_read *r = &into->all[into->n];
        if (k->number == 0 || k->number > e->deal.upto)
            continue;
        *r = (struct input_read){k->number, k->from, {key->key, unpack_copy(k->copy, out)}, {0}};
        const Eventual__Seen *seen =
            (const Eventual__Seen *)out_unpack(out, &eventual__seen__descriptor, k->seen);
        CHECK(seen && read_seen(seen, &r->seen, out));
        into->n++;
    }
}

static const struct input_read *find(const struct inputs *all, uint64_t number)
{
    for (uint32_t i = 0; i < all->n; i++)
        if (all->all[i].number == number)
            return &all->all[i];
    return NULL;
}

/* Without one of them, if `but` is its number. */
static Eventual__Holds *merge_all(const struct eventual *e, const struct inputs *all,
                                  const struct deal_order *order, uint64_t but, struct out *out)
{
    struct held now = {.key = e->deal.key};
    struct dots seen = {0};
    for (uint32_t i = 0; i < order->n; i++) {
        const struct input_read *r = find(all, order->inputs[i]);
        if (!r || r->number == but)
            continue;
        CHECK(crdt_merge(&now.copy, &seen, &r->held.copy, &r->seen, e->rules.merging, out->arena,
                         &now.copy));
        CHECK(dots_join(&seen, &r->seen, out->arena, &seen));
    }
    return holds_of(&now, out);
}

static void shuffle(const struct inputs *all, struct deal_order *order, struct out *out)
{
    order->n = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        order->inputs[order->n++] = all->all[i].number;
        if (out_random(out, 1000) < (uint64_t)(again * 1000))
            order->inputs[order->n++] = all->all[i].number;
    }
    for (uint32_t i = order->n; i > 1; i--) {
        uint32_t k = (uint32_t)out_random(out, i);
        uint64_t last = order->inputs[i - 1];
        order->inputs[i - 1] = order->inputs[k];
        order->inputs[k] = last;
    }
}

/* Takes inputs out of both orders as long as they end differently. */
static void shrink(const struct eventual *e, const struct inputs *all, struct deal_order *a,
                   struct deal_order *b, struct out *out)
{
    for (uint32_t i = 0; i < all->n; i++) {
        uint64_t but = all->all[i].number;
        if (merge_all(e, all, a, but, out)->digest == merge_all(e, all, b, but, out)->digest)
            continue;
        struct deal_order *both[] = {a, b};
        for (int side = 0; side < 2; side++) {
            uint32_t n = 0;
            for (uint32_t k = 0; k < both[side]->n; k++)
                if (both[side]->inputs[k] != but)
                    both[side]->inputs[n++] = both[side]->inputs[k];
            both[side]->n = n;
        }
    }
}

static uint32_t outcome(struct dealing *d, uint64_t digest, const struct deal_order *order)
{
    uint32_t i = 0;
    while (i < d->n_outcomes && d->outcomes[i].digest != digest)
        i++;
    if (i == d->n_outcomes && i < DEAL_OUTCOMES_MAX)
        d->outcomes[d->n_outcomes++] = (struct deal_outcome){digest, *order};
    return i;
}

static void tell(const struct eventual *e, const struct inputs *all, const struct deal_order *last,
                 uint32_t *of, uint32_t n, struct out *out)
{
    const struct dealing *d = &e->deal;
    Eventual__Dealt m = EVENTUAL__DEALT__INIT;
    struct deal_order ends[2] = {d->outcomes[0].order, d->outcomes[1].order};
    m.key = binary(d->key);
    m.orders = d->done;
    m.of = of;
    m.n_of = n;
    m.outcomes = step_alloc(out, d->n_outcomes * sizeof *m.outcomes);
    for (uint32_t i = 0; i < d->n_outcomes; i++)
        m.outcomes[m.n_outcomes++] = merge_all(e, all, &d->outcomes[i].order, 0, out);
    m.last = step_alloc(out, last->n * sizeof *m.last);
    for (uint32_t i = 0; i < last->n; i++)
        m.last[m.n_last++] = find(all, last->inputs[i])->from;
    if (d->n_outcomes > 1) {
        shrink(e, all, &ends[0], &ends[1], out);
        m.first = ends[0].inputs;
        m.n_first = ends[0].n;
        m.second = ends[1].inputs;
        m.n_second = ends[1].n;
    }
    out_trace(out, &m.base);
}

void deal_wake(struct eventual *e, struct out *out)
{
    struct dealing *d = &e->deal;
    struct inputs all;
    struct deal_order order = {.n = 0};
    uint32_t of[TOGETHER], n = 0;
    if (d->left == 0 || e->now < d->due)
        return;
    d->due = e->now + every;
    read_inputs(e, &all, out);
    for (; n < TOGETHER && d->left > 0; d->left--, d->done++) {
        shuffle(&all, &order, out);
        of[n++] = outcome(d, merge_all(e, &all, &order, 0, out)->digest, &order);
    }
    tell(e, &all, &order, of, n, out);
}

nsec deal_deadline(const struct eventual *e)
{
    return e->deal.left > 0 ? e->deal.due : NSEC_NEVER;
}

const char *deal_order(struct eventual *e, const struct input *in)
{
    const struct bytes *words = in->order.words;
    int64_t orders;
    if (in->order.n != 2 || !resp_number(words[1], &orders) || orders < 1 || orders > ORDERS_MAX)
        return "expected a key and a number of merge orders, such as: deal likes 200";
    if (!kept_of(e, words[0]))
        return "nothing was merged of that key";
    memory_drop(e->memory, &e->deal.key);
    e->deal = (struct dealing){.key = memory_keep(e->memory, words[0]),
                               .left = (uint32_t)orders,
                               .due = e->now,
                               .upto = e->inputs};
    return NULL;
}
