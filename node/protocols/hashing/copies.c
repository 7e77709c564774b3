/* Other copies. What a client writes goes from the key's first owner to the others, again and again
 * until each has it, also when the client was told long ago that nobody knows, and after a restart.
 */
#include "protocols/hashing/state.h"

#include "base/check.h"

void copies_open(struct hashing *h, struct bytes key, uint64_t version)
{
    struct open *o = hashing_alloc(h, sizeof *o);
    *o = (struct open){.next = h->open, .key = memory_keep(h->memory, key), .version = version};
    h->open = o;
}

/* Nor is it enough that all have it who should: whoever had it by the ring before, and goes by
 * that, would answer with what is older. */
static node_id lacks(const struct hashing *h, const struct open *o, struct placed placed)
{
    const struct owners now = owners_now(h, placed);
    for (uint32_t i = 0; i < now.n; i++)
        if (now.nodes[i] != h->self && !owners_have(&o->has, now.nodes[i]))
            return now.nodes[i];
    return rings_behind(h, placed);
}

node_id copies_lack(const struct hashing *h, struct bytes key, uint64_t version)
{
    const struct open *o = h->open;
    while (o && (o->version != version || !bytes_equal(o->key, key)))
        o = o->next;
    return o ? lacks(h, o, placement_of(key)) : NODE_NONE;
}

void copies_ring(struct hashing *h)
{
    for (struct open *o = h->open; o; o = o->next) {
        o->has.n = 0;
        o->sent = 0;
    }
}

bool copies_owed(const struct hashing *h)
{
    for (const struct open *o = h->open; o; o = o->next)
        if (o->version >> 32 < h->ring.number)
            return true;
    return false;
}

void copies_store(struct hashing *h, const Hashing__Store *m, node_id from, struct out *out)
{
    Hashing__Stored stored = HASHING__STORED__INIT;
    Hashing__Message answer = HASHING__MESSAGE__INIT;
    Hashing__Value *v = m->value;
    if (!v || v->key.len > KEY_MAX || v->value.len > VALUE_MAX) {
        out_violation(out, from, "a malformed value", bytes_of(NULL, 0));
        return;
    }
    if (!rings_same(h, from, m->number, out) ||
        store_put(h, &v, 1, false, HASHING__WHY__COPIED, from, out) < 0)
        return;
    stored.number = m->number;
    stored.key = v->key;
    stored.version = v->version;
    answer.kind_case = HASHING__MESSAGE__KIND_STORED;
    answer.stored = &stored;
    send_to(from, &answer, out);
}

void copies_stored(struct hashing *h, const Hashing__Stored *m, node_id from)
{
    for (struct open *o = h->open; m->number == h->ring.number && o; o = o->next)
        if (m->version >= o->version && bytes_equal(o->key, binary_bytes(m->key)) &&
            !owners_have(&o->has, from) && o->has.n < COPIES_MAX)
            o->has.nodes[o->has.n++] = from;
}

/* To those who did not say that they have it. */
static void spread(struct hashing *h, struct open *o, const struct kept *k, struct out *out)
{
    const struct owners now = owners_now(h, k->placed);
    node_id behind = rings_behind(h, k->placed);
    Hashing__Store store = HASHING__STORE__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    if (o->sent > 0 && h->now < o->sent + h->settings->again_ms * NSEC_PER_MS)
        return;
    m.kind_case = HASHING__MESSAGE__KIND_STORE;
    m.store = &store;
    store.number = h->ring.number;
    store.value = value_of(o->key, k, out);
    for (uint32_t i = 0; i < now.n; i++)
        if (now.nodes[i] != h->self && !owners_have(&o->has, now.nodes[i]))
            send_to(now.nodes[i], &m, out);
    if (behind)
        moves_ask(h, o->key, behind, out);
    o->sent = h->now + 1;
}

void copies_wake(struct hashing *h, struct out *out)
{
    for (struct open **at = &h->open; *at && out_has_room(out);) {
        struct open *o = *at;
        const struct kept k = store_find(h, o->key);
        if (k.found && lacks(h, o, k.placed)) {
            spread(h, o, &k, out);
            at = &o->next;
            continue;
        }
        if (k.found)
            store_close(h, o->key, o->version, out);
        *at = o->next;
        memory_drop(h->memory, &o->key);
        memory_free(h->memory, o);
    }
}
