/* The commands on sets, on fields, and on values that stand beside each other. */
#include "protocols/eventual/state.h"

#include "machine/context_tag.h"

static bool is_standing(const struct place *p, enum crdt_kind kind)
{
    return p->kind == kind && !p->deleted;
}

/* What stands of this kind, each element once. */
static struct copy standing(const struct copy *c, enum crdt_kind kind, struct out *out)
{
    struct place *all = step_alloc(out, c->n * sizeof *all);
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n; i++)
        if (is_standing(&c->places[i], kind) &&
            !(kind == CRDT_SET && n > 0 && bytes_equal(all[n - 1].value, c->places[i].value)))
            all[n++] = c->places[i];
    return (struct copy){all, n};
}

/* The key's copy as far as it is of this kind. False: it is of another, and that was replied. */
static bool read_kind(struct ask *a, enum crdt_kind kind, struct copy *into)
{
    const struct held h = {a->args[1], store_look(a->e, a->args[1], a->out)};
    bool wrong;
    (void)ask_stands(a, &h.copy, kind, &wrong);
    if (wrong)
        return false;
    ask_told(a, &h);
    *into = standing(&h.copy, kind, a->out);
    return true;
}

static bool begin(struct ask *a, enum crdt_kind kind, struct edit *edit)
{
    bool wrong;
    *edit = edit_begin(a->e, a->args[1], a->n, a->out);
    (void)ask_stands(a, &edit->before, kind, &wrong);
    return !wrong;
}

static const struct place *find(const struct copy *c, enum crdt_kind kind, struct bytes word)
{
    for (uint32_t i = 0; i < c->n; i++) {
        const struct place *p = &c->places[i];
        if (is_standing(p, kind) && bytes_equal(kind == CRDT_MAP ? p->field : p->value, word))
            return p;
    }
    return NULL;
}

static size_t size_of(const struct copy *c)
{
    size_t size = 0;
    for (uint32_t i = 0; i < c->n; i++)
        size += c->places[i].value.len + c->places[i].field.len;
    return size;
}

/* --- sets --- */

/* A new place, also for what is in the set already: who removes it elsewhere has not seen it. */
void run_sadd(struct ask *a)
{
    struct edit edit;
    uint64_t actor = actor_of(a->e->self, a->e->life);
    int64_t added = 0;
    if (!begin(a, CRDT_SET, &edit))
        return;
    for (uint32_t i = 2; i < a->n; i++) {
        uint32_t before = edit.n_added;
        edit_add(&edit, (struct place){.kind = CRDT_SET, .value = a->args[i]});
        added += edit.n_added > before && !find(&edit.before, CRDT_SET, a->args[i]);
    }
    for (uint32_t i = 0; i < edit.before.n; i++) {
        const struct place *p = &edit.before.places[i];
        const struct copy adds = {edit.added, edit.n_added};
        if (p->kind == CRDT_SET && p->dot.actor == actor && find(&adds, CRDT_SET, p->value))
            edit_take(&edit, p);
    }
    change(a, &edit, 1, 0);
    reply_integer(a, added);
}

void run_srem(struct ask *a)
{
    struct edit edit;
    struct bytes last = {NULL, 0};
    int64_t removed = 0;
    if (!begin(a, CRDT_SET, &edit))
        return;
    for (uint32_t i = 0; i < edit.before.n; i++) {
        const struct place *p = &edit.before.places[i];
        bool named = false;
        for (uint32_t k = 2; k < a->n && is_standing(p, CRDT_SET) && !named; k++)
            named = bytes_equal(a->args[k], p->value);
        if (!named)
            continue;
        removed += removed == 0 || !bytes_equal(last, p->value);
        last = p->value;
        edit_take(&edit, p);
    }
    if (removed > 0)
        change(a, &edit, 1, 0);
    reply_integer(a, removed);
}

void run_smembers(struct ask *a)
{
    struct copy c;
    if (!read_kind(a, CRDT_SET, &c))
        return;
    struct resp_writer w = ask_writer(a, size_of(&c), c.n);
    if (a->resp3)
        resp_set(&w, c.n);
    else
        resp_array(&w, c.n);
    for (uint32_t i = 0; i < c.n; i++)
        resp_bulk(&w, c.places[i].value);
    ask_reply(a, &w);
}

void run_sismember(struct ask *a)
{
    struct copy c;
    if (read_kind(a, CRDT_SET, &c))
        reply_integer(a, find(&c, CRDT_SET, a->args[2]) != NULL);
}

void run_scard(struct ask *a)
{
    struct copy c;
    if (read_kind(a, CRDT_SET, &c))
        reply_integer(a, c.n);
}

/* --- fields --- */

void run_hset(struct ask *a)
{
    struct edit edit;
    int64_t added = 0;
    if (a->n % 2) {
        reply_error(a, "ERR wrong number of arguments for 'hset' command");
        return;
    }
    if (!begin(a, CRDT_MAP, &edit))
        return;
    for (uint32_t i = 2; i < a->n; i += 2) {
        uint32_t before = edit.n_added;
        edit_add(&edit, (struct place){.kind = CRDT_MAP,
                                       .field = a->args[i],
                                       .value = a->args[i + 1],
                                       .time = edit_time(a->e, &edit, CRDT_MAP, a->args[i])});
        added += edit.n_added > before && !find(&edit.before, CRDT_MAP, a->args[i]);
    }
    change(a, &edit, 1, 0);
    reply_integer(a, added);
}

void run_hget(struct ask *a)
{
    struct copy c;
    if (!read_kind(a, CRDT_MAP, &c))
        return;
    const struct place *p = find(&c, CRDT_MAP, a->args[2]);
    reply_value(a, p ? &p->value : NULL);
}

void run_hdel(struct ask *a)
{
    struct edit edit;
    if (!begin(a, CRDT_MAP, &edit))
        return;
    for (uint32_t i = 2; i < a->n; i++)
        if (find(&edit.before, CRDT_MAP, a->args[i]))
            edit_add(&edit, (struct place){.kind = CRDT_MAP,
                                           .field = a->args[i],
                                           .deleted = true,
                                           .time = edit_time(a->e, &edit, CRDT_MAP, a->args[i])});
    int64_t removed = edit.n_added;
    if (removed > 0)
        change(a, &edit, 1, 0);
    reply_integer(a, removed);
}

void run_hgetall(struct ask *a)
{
    struct copy c;
    if (!read_kind(a, CRDT_MAP, &c))
        return;
    struct resp_writer w = ask_writer(a, size_of(&c), 2 * (size_t)c.n);
    if (a->resp3)
        resp_map(&w, c.n);
    else
        resp_array(&w, 2 * (size_t)c.n);
    for (uint32_t i = 0; i < c.n; i++) {
        resp_bulk(&w, c.places[i].field);
        resp_bulk(&w, c.places[i].value);
    }
    ask_reply(a, &w);
}

void run_hlen(struct ask *a)
{
    struct copy c;
    if (read_kind(a, CRDT_MAP, &c))
        reply_integer(a, c.n);
}

/* --- values beside each other --- */

void run_set_beside(struct ask *a)
{
    struct dot *context;
    uint32_t n;
    bool wrong;
    struct bytes text = a->args[4];
    /* Older versions gave out contexts without a tag. Another key's tag stays, and fails to parse.
     */
    (void)context_untag(a->args[1], &text);
    if (!read_dots_text(text, &context, &n, a->out)) {
        reply_error(a, "ERR invalid context for this key: get one with SIBLINGS");
        return;
    }
    struct edit edit = edit_begin(a->e, a->args[1], n + 1, a->out);
    (void)ask_stands(a, &edit.before, CRDT_SIBLINGS, &wrong);
    if (wrong)
        return;
    for (uint32_t i = 0; i < n; i++)
        edit.taken[edit.n_taken++] = context[i];
    edit_add(&edit, (struct place){.kind = CRDT_SIBLINGS, .value = a->args[2]});
    change(a, &edit, 1, 0);
    reply_ok(a);
}

void run_siblings(struct ask *a)
{
    struct copy c;
    if (!read_kind(a, CRDT_SIBLINGS, &c))
        return;
    struct dot *dots = step_alloc(a->out, c.n * sizeof *dots);
    for (uint32_t i = 0; i < c.n; i++)
        dots[i] = c.places[i].dot;
    struct bytes context = text_of_dots(dots, c.n, a->out);
    if (c.n > 0)
        context = context_tagged(a->args[1], context, a->out);
    struct resp_writer w = ask_writer(a, size_of(&c) + context.len, (size_t)c.n + 1);
    resp_array(&w, (size_t)c.n + 1);
    resp_bulk(&w, context);
    for (uint32_t i = 0; i < c.n; i++)
        resp_bulk(&w, c.places[i].value);
    ask_reply(a, &w);
}
