/* What a key's owner does that a client asked for. While values move it may have to wait: for the
 * newest value, and, before it writes, until nobody answers by the ring before any more. */
#include "protocols/hashing/state.h"

#include "base/check.h"

static void answer(struct work *w, Hashing__Answer *a, struct hashing *h, struct out *out)
{
    Hashing__Message m = HASHING__MESSAGE__INIT;
    a->number = h->ring.number;
    a->call = w->call;
    a->from = w->fetched;
    m.kind_case = HASHING__MESSAGE__KIND_ANSWER;
    m.answer = a;
    send_to(w->from, &m, out);
}

static bool end(struct work *w, Hashing__Outcome outcome, node_id silent, struct hashing *h,
                struct out *out)
{
    Hashing__Answer a = HASHING__ANSWER__INIT;
    a.outcome = outcome;
    a.silent = silent;
    a.absent = w->verb == HASHING__VERB__DEL && !w->was;
    answer(w, &a, h, out);
    return true;
}

/* Who must say something before this can be done; NODE_NONE: nobody. */
static node_id waits_for(const struct hashing *h, const struct work *w, struct placed placed)
{
    const struct owners before = owners_before(h, placed);
    if (w->verb != HASHING__VERB__SET && !w->came && !moves_arrived(h, w->key, placed))
        return before.nodes[w->tries % before.n];
    bool writes = w->verb != HASHING__VERB__GET && !h->ring_before_data;
    return writes ? rings_behind(h, placed) : NODE_NONE;
}

static void fetch(struct hashing *h, struct work *w, node_id from, struct out *out)
{
    if (w->asked > 0 && h->now < w->asked + h->settings->again_ms * NSEC_PER_MS)
        return;
    moves_ask(h, w->key, from, out);
    w->asked = h->now + 1;
    w->tries++;
}

static bool read_value(struct hashing *h, struct work *w, struct out *out)
{
    const struct kept k = store_find(h, w->key);
    Hashing__Answer a = HASHING__ANSWER__INIT;
    a.absent = !k.found || k.flags & KEPT_DELETED;
    a.value = binary(a.absent ? bytes_of(NULL, 0) : k.value);
    answer(w, &a, h, out);
    return true;
}

/* Versions of a newer ring are above all that were given by older ones. */
static bool write_value(struct hashing *h, struct work *w, const struct owners *now,
                        struct out *out)
{
    const struct kept k = store_find(h, w->key);
    uint64_t least = (uint64_t)h->ring.number << 32;
    Hashing__Value v = HASHING__VALUE__INIT, *value = &v;
    w->was = k.found && !(k.flags & KEPT_DELETED);
    if (w->verb == HASHING__VERB__DEL && !w->was) {
        w->written = k.flags & KEPT_OPEN ? k.version : 0; /* Somebody may still have it. */
        return !w->written && end(w, HASHING__OUTCOME__DONE, NODE_NONE, h, out);
    }
    v.key = binary(w->key);
    v.value = binary(w->value);
    v.version = (h->newest > least ? h->newest : least) + 1;
    v.deleted = w->verb == HASHING__VERB__DEL;
    if (store_put(h, &value, 1, now->n > 1, HASHING__WHY__WRITTEN, NODE_NONE, out) < 0)
        return end(w, HASHING__OUTCOME__FULL, NODE_NONE, h, out);
    if (now->n == 1)
        return end(w, HASHING__OUTCOME__DONE, NODE_NONE, h, out);
    copies_open(h, w->key, v.version);
    w->written = v.version;
    return false;
}

/* False: it has to wait. */
static bool try(struct hashing *h, struct work *w, struct out *out)
{
    struct placed placed = placement_of(w->key);
    const struct owners now = owners_now(h, placed);
    if (w->written) {
        node_id lacks = copies_lack(h, w->key, w->written);
        if (lacks && h->now < w->until)
            return false;
        return end(w, lacks ? HASHING__OUTCOME__PERHAPS : HASHING__OUTCOME__DONE, lacks, h, out);
    }
    if (w->verb == HASHING__VERB__GET ? !owners_have(&now, h->self)
                                      : now.n == 0 || now.nodes[0] != h->self)
        return end(w, HASHING__OUTCOME__ELSEWHERE, NODE_NONE, h, out);
    node_id missing = waits_for(h, w, placed);
    if (missing) {
        if (h->now >= w->until)
            return end(w, HASHING__OUTCOME__NOT_NOW, missing, h, out);
        fetch(h, w, missing, out);
        return false;
    }
    return w->verb == HASHING__VERB__GET ? read_value(h, w, out) : write_value(h, w, &now, out);
}

/* What is asked of one key is done in the order in which it came. */
static bool is_first(const struct hashing *h, const struct work *w)
{
    const struct work *other = h->works;
    while (other && other != w && !bytes_equal(other->key, w->key))
        other = other->next;
    return !other || other == w;
}

void owner_ask(struct hashing *h, const Hashing__Ask *m, node_id from, struct out *out)
{
    struct work w = {.from = from,
                     .call = m->call,
                     .verb = m->verb,
                     .key = binary_bytes(m->key),
                     .value = binary_bytes(m->value),
                     .until = h->now + h->settings->timeout_ms * NSEC_PER_MS / 2};
    if (m->key.len > KEY_MAX || m->value.len > VALUE_MAX ||
        (unsigned)m->verb > HASHING__VERB__DEL) {
        out_violation(out, from, "a malformed request", bytes_of(NULL, 0));
        return;
    }
    if (!rings_same(h, from, m->number, out)) {
        (void)end(&w, HASHING__OUTCOME__ELSEWHERE, NODE_NONE, h, out);
        return;
    }
    if (is_first(h, &w) && try(h, &w, out))
        return;
    struct work *kept = hashing_alloc(h, sizeof *kept), **last = &h->works;
    *kept = w;
    kept->key = memory_keep(h->memory, w.key);
    kept->value = memory_keep(h->memory, w.value);
    while (*last)
        last = &(*last)->next;
    *last = kept;
}

/* None, too, is an answer: nobody writes there any more. What comes once all has settled may be
 * older than what was deleted since. */
void owner_found(struct hashing *h, const Hashing__Found *m, node_id from, struct out *out)
{
    Hashing__Value *v = m->value;
    if (!rings_same(h, from, m->number, out) || !h->ring.moving)
        return;
    if (v && (v->key.len > KEY_MAX || v->value.len > VALUE_MAX)) {
        out_violation(out, from, "a malformed value", bytes_of(NULL, 0));
        return;
    }
    /* Who should have had it, too, lacked a copy. */
    const struct owners before = owners_before(h, placement_of(binary_bytes(m->key)));
    Hashing__Why why = owners_have(&before, h->self) ? HASHING__WHY__COPIED : HASHING__WHY__MOVED;
    if (v && store_put(h, &v, 1, false, why, from, out) < 0)
        return;
    for (struct work *w = h->works; w; w = w->next)
        if (bytes_equal(w->key, binary_bytes(m->key)) && !w->came) {
            w->came = true;
            w->fetched = from;
        }
}

void owner_wake(struct hashing *h, struct out *out)
{
    for (struct work **at = &h->works; *at && out_has_room(out);) {
        struct work *w = *at;
        if (!is_first(h, w) || !try(h, w, out)) {
            at = &w->next;
            continue;
        }
        *at = w->next;
        memory_drop(h->memory, &w->key);
        memory_drop(h->memory, &w->value);
        memory_free(h->memory, w);
    }
}
