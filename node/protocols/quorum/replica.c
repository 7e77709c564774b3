/* A replica: what it keeps, and its log. What comes is merged with what is there, so that it does
 * not matter in which order, nor how often, it comes. */
#include "protocols/quorum/state.h"

#include "base/check.h"

enum { LOG = 0, RECORD = 1 };

static struct dvv versions_of(const struct entry *e, struct out *out)
{
    return e ? versions_unpack(entry_value(e), out) : (struct dvv){NULL, 0};
}

void replica_log(struct quorum *q, const Quorum__Record *r, struct out *out)
{
    struct body body = out_pack(out, &r->base);
    CHECK(body.n == 1);
    q->last = out_append(out, LOG, RECORD, body);
    q->log_bytes += body.slices[0].memory.len;
}

static bool keep(struct quorum *q, struct bytes key, struct bytes versions)
{
    uint64_t hash = table_hash(key);
    return table_fits(table_page(&q->kept, hash), key.len, versions.len) &&
           table_put(&q->kept, hash, key, versions, 0, 0);
}

static void tell_stored(const struct quorum *q, const Quorum__Store *m, node_id from, nsec came,
                        const struct dvv *d, struct out *out)
{
    Quorum__Stored t = QUORUM__STORED__INIT;
    t.coordinator = from;
    t.call = m->call;
    t.key = m->key;
    t.writes = dvv_writes(d);
    t.purpose = m->purpose;
    t.owner = m->owner;
    t.took_ns = q->now - came;
    out_trace_packed(out, t.base.descriptor, packed_stored(&t, out), true);
}

/* Why not, or NULL. */
static const char *store(struct quorum *q, const Quorum__Store *m, const struct dvv *d,
                         struct out *out)
{
    struct bytes key = bytes_of(m->key.data, m->key.len);
    /* Its deletion may be forgotten by now. */
    if (q->now > m->since_ns && q->now - m->since_ns > q->rules.window_ns)
        return "it is too old";
    if (!quorum_has_room(q))
        return "there is no room";
    if (m->owner) {
        hint_keep(q, m->owner, key, d, m->since_ns, out);
        return NULL;
    }
    const struct entry *e = table_find(&q->kept, key);
    struct dvv was = versions_of(e, out), is = versions_sync(&was, d, out);
    struct bytes packed = versions_pack(&is, out);
    if (e && bytes_equal(entry_value(e), packed))
        return NULL;
    if (packed.len > STATE_MAX || !keep(q, key, packed))
        return "there is no room";
    Quorum__Record r = QUORUM__RECORD__INIT;
    r.key = m->key;
    r.versions = quorum_binary(packed);
    replica_log(q, &r, out);
    return NULL;
}

static void answer(struct quorum *q, node_id to, struct bytes packed, struct out *out)
{
    nsec delay = later_delay(q, false, out);
    if (delay)
        later_add(q, q->now + delay, to, true, packed);
    else
        out_send_packed(out, &to, 1, packed, true);
}

void replica_store(struct quorum *q, const Quorum__Store *m, node_id from, nsec came,
                   struct out *out)
{
    struct dvv d;
    if (m->key.len > KEY_MAX || !versions_read(m->versions, m->n_versions, &d, out)) {
        out_violation(out, from, "malformed version vector", bytes_of(m->key.data, m->key.len));
        return;
    }
    Quorum__Done done = QUORUM__DONE__INIT;
    const char *why = store(q, m, &d, out);
    if (!why)
        tell_stored(q, m, from, came, &d, out);
    done.call = m->call;
    done.life = m->life;
    done.owner = m->owner;
    done.round = m->round;
    if (m->purpose == QUORUM__PURPOSE__HINT)
        done.key = m->key;
    done.refused = why ? (char *)(uintptr_t)why : done.refused;
    answer(q, from, packed_done(&done, out), out);
}

/* A substitute that keeps nothing for the owner says so, too: whoever asks must not take that for
 * an absence. */
void replica_fetch(struct quorum *q, const Quorum__Fetch *m, node_id from, struct out *out)
{
    struct bytes key = bytes_of(m->key.data, m->key.len);
    Quorum__Found found = QUORUM__FOUND__INIT;
    if (key.len > KEY_MAX) {
        out_violation(out, from, "a key that is too long", key);
        return;
    }
    struct dvv d =
        m->owner ? hint_look(q, m->owner, key, out) : versions_of(table_find(&q->kept, key), out);
    found.call = m->call;
    found.life = m->life;
    found.owner = m->owner;
    answer(q, from, packed_found(&found, &d, out), out);
}

/* All replicas have had the deletion for so long that nothing older can come any more. */
void replica_forget(struct quorum *q, const Quorum__Forget *m, struct out *out)
{
    struct bytes key = bytes_of(m->key.data, m->key.len);
    const struct entry *e = table_find(&q->kept, key);
    struct dvv d;
    if (!e || !versions_read(m->versions, m->n_versions, &d, out) || versions_alive(&d) ||
        !bytes_equal(entry_value(e), versions_pack(&d, out)))
        return;
    (void)table_remove(&q->kept, key);
    Quorum__Record r = QUORUM__RECORD__INIT;
    r.key = m->key;
    replica_log(q, &r, out);
    Quorum__Forgotten t = QUORUM__FORGOTTEN__INIT;
    t.key = m->key;
    out_trace(out, &t.base);
}

/* --- the log --- */

static void replay(struct quorum *q, const Quorum__Record *r)
{
    struct bytes key = bytes_of(r->key.data, r->key.len);
    if (r->owner)
        hint_recover(q, r);
    else if (r->versions.len == 0)
        (void)table_remove(&q->kept, key);
    else
        CHECK(keep(q, key, bytes_of(r->versions.data, r->versions.len)));
}

void replica_recover(struct quorum *q, const struct input *in, struct out *out)
{
    q->last = in->record.at;
    if (in->kind == INPUT_RECORD) {
        Quorum__Record *r =
            (Quorum__Record *)out_unpack(out, &quorum__record__descriptor, in->record.body);
        CHECK(r); /* Our own, whose checksum was right; so is a snapshot. */
        replay(q, r);
        return;
    }
    Quorum__Snapshot *s =
        (Quorum__Snapshot *)out_unpack(out, &quorum__snapshot__descriptor, in->record.body);
    CHECK(s);
    for (size_t i = 0; i < s->n_records; i++)
        replay(q, s->records[i]);
}

static void add_records(const struct table *t, bool hints, Quorum__Snapshot *s, struct out *out)
{
    Quorum__Record *all = out_alloc(out, (size_t)t->keys * sizeof *all);
    CHECK(all);
    for (uint32_t i = 0; i < t->n; i++)
        for (const struct entry *e = table_next(&t->pages[i], NULL); e;
             e = table_next(&t->pages[i], e), all++) {
            quorum__record__init(all);
            struct hint h = hints ? hint_of(e) : (struct hint){0, entry_key(e), 0, entry_value(e)};
            all->key = quorum_binary(h.key);
            all->versions = quorum_binary(h.versions);
            all->owner = h.owner;
            all->since_ns = h.since;
            s->records[s->n_records++] = all;
        }
}

void replica_tidy(struct quorum *q, struct out *out)
{
    if (q->log_bytes < q->rules.snapshot_bytes)
        return;
    q->log_bytes = 0;
    Quorum__Snapshot s = QUORUM__SNAPSHOT__INIT;
    s.records = out_alloc(out, (size_t)(q->kept.keys + q->hints.keys) * sizeof *s.records);
    CHECK(s.records);
    add_records(&q->kept, false, &s, out);
    add_records(&q->hints, true, &s, out);
    out_snapshot(out, LOG, q->last, out_pack(out, &s.base));
}
