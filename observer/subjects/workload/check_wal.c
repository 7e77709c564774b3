/* Checks the durable-kv workload. A value that is lost in a crash is reported as a durability
 * failure rather than a linearizability failure, so that the explanation can use the node's disk
 * events. */
#include "subjects/workload/check_internal.h"

#include "base/must.h"
#include "base/wire.h"
#include "cluster/units.h"
#include "external.pb-c.h"

#include <stdlib.h>

/* A write whose effect a client has seen. `proof` is either the acknowledged write itself or a read
 * that returned its value. */
struct visible {
    const struct call *write, *proof;
};

/* The newest write to one key that a client has observed. `latest` covers the whole run so far, and
 * `before_crash` covers only the time before the last crash. */
struct key_state {
    struct visible latest, before_crash;
    /* The number of crashes that had occurred when `before_crash` was last updated. */
    uint32_t crashes;
};

struct store_history {
    struct words keys, values;
    struct key_state *by_key;
    /* For each value, its write and the first operation that showed it to a client. */
    struct visible *by_value;
    /* The first stale read that no crash can explain, and the write that it missed. */
    const struct call *stale_read;
    struct visible missed;
};

static struct phrase phrase_field(struct run *r, struct stored body, const char *name)
{
    return phrase_json(json_get(run_parse(r, body), name));
}

/* --- the cause of a lost value --- */

/* What happened to a log record. Each event is stored as its ordinal, or 0 if it did not occur. */
struct record_fate {
    uint64_t appended, durable, loaded;
    uint64_t lsn;
};

static bool contains_bytes(struct bytes text, struct bytes part)
{
    for (size_t i = 0; i + part.len <= text.len; i++)
        if (memcmp(text.base + i, part.base, part.len) == 0)
            return true;
    return false;
}

static void record_disk_event(struct timeline *t, const struct entry *e, struct bytes value,
                              const struct crash *crash, struct record_fate *f)
{
    enum { LSN = 2, BODY = 7, DISK_TYPE = 1 };
    struct bytes m = e->head.payload;
    if (e->boot > crash->boot) {
        if (is_trace(t, e, external__disk__descriptor.name) &&
            bytes_equal(wire_bytes(trace_body(m), DISK_TYPE), bytes_str("load")))
            f->loaded = e->ordinal;
    } else if (e->head.body == ORRERY__EVENT__BODY_APPEND && !f->appended) {
        /* Events omit the body of a large record, so assume that an empty body contains the
         * value. */
        struct bytes record = wire_bytes(m, BODY);
        f->appended = record.len == 0 || contains_bytes(record, value) ? e->ordinal : 0;
        f->lsn = wire_number(m, LSN);
    } else if (e->head.body == ORRERY__EVENT__BODY_DURABLE && f->appended && !f->durable) {
        f->durable = wire_number(m, LSN) >= f->lsn ? e->ordinal : 0;
    }
}

static bool was_read_before(struct run *r, const struct call *write, uint64_t event)
{
    const struct phrase value = phrase_field(r, write->request, "value");
    for (const struct call *c = r->calls; c < r->calls + r->n_calls && c->invoke_event < event;
         c++) {
        arena_clear(&r->arena);
        if (c->f == F_READ && call_ok(c) &&
            strcmp(phrase_field(r, c->reply, "value").text, value.text) == 0)
            return true;
    }
    return false;
}

static void diagnose_lost_write(struct run *r, struct property *p, struct timeline *t)
{
    const struct call *write = p->subject;
    const struct crash *crash = run_find_crash(r, write->node, write->invoke_event, UINT64_MAX);
    struct phrase node = phrase_node(r, write->node),
                  value = phrase_field(r, write->request, "value");
    struct record_fate f = {0};
    struct entry e;
    if (!crash || r->check->holes)
        return;
    /* Scan from the write up to the last cited event, which is the reply to the stale read. */
    for (uint64_t i = write->invoke_event; i < p->events[p->n_events - 1]; i++) {
        if (!timeline_get(t, i, &e))
            return;
        if (e.node == write->node)
            record_disk_event(t, &e, bytes_str(value.text), crash, &f);
    }
    if (!f.appended)
        property_explain(p, "Before the crash, %s had not appended any record that contains %s.",
                         node.text, value.text);
    else if (!f.durable)
        property_explain(p, "%s had appended %s to its log, but the record was not durable yet.",
                         node.text, value.text);
    else if (!f.loaded)
        property_explain(p,
                         "The record with %s was durable, but %s did not load its log after the "
                         "restart. A node must replay its log before it answers requests.",
                         value.text, node.text);
    else
        property_explain(
            p,
            "The record with %s was durable, and %s loaded its log after the restart. "
            "Check that it replays every record, oldest first, before it replies to the "
            "init message.",
            value.text, node.text);
    if (f.durable && f.loaded && !was_read_before(r, write, crash->event)) {
        p->subject = NULL; /* The account then blames the read. */
        buf_clear(&p->summary);
        buf_printf(&p->summary, "a read on %s missed an acknowledged write", node.text);
        property_explain(p,
                         "No read had returned %s before the crash, so also check the code that "
                         "applies a write.",
                         value.text);
    }
    if (!f.durable)
        property_explain(p, "A node must wait for the disk's reply before it %s.",
                         call_ok(write) ? "acknowledges a write" : "lets reads see a new value");
    property_cite_event(p, f.appended);
    property_cite_event(p, f.durable);
    property_cite_event(p, f.loaded);
}

static void report_lost(struct run *r, struct visible lost, const struct call *read)
{
    const struct crash *crash = run_find_crash(r, read->node, lost.write->invoke_event, UINT64_MAX);
    bool acknowledged = call_ok(lost.write);
    const struct call *proof = acknowledged ? lost.write : lost.proof;
    struct phrase node = phrase_node(r, read->node), key = phrase_field(r, read->request, "key");
    struct phrase value = phrase_field(r, lost.write->request, "value");
    if (!crash)
        return;
    struct property *p =
        property_fail(r, PROPERTY_DURABILITY, "%s lost %s in a crash", node.text,
                      acknowledged ? "an acknowledged write" : "a value that a client had read");
    property_explain(
        p,
        acknowledged ? "%s acknowledged the write of %s to key %s at %s."
                     : "%s returned %s for key %s at %s, before it had acknowledged that write.",
        node.text, value.text, key.text, phrase_time(proof->complete_ns).text);
    property_explain(
        p,
        "%s crashed at %s. After the restart, at %s, a read of that key %s. That result is stale.",
        node.text, phrase_time(crash->ns).text, phrase_time(read->complete_ns).text,
        phrase_result(r, read).text);
    property_cite_event(p, proof->complete_event);
    property_cite_event(p, crash->event);
    property_cite_event(p, read->complete_event);
    if (p) {
        p->trace = diagnose_lost_write;
        p->subject = lost.write;
    }
}

/* Replaces a failure with a simpler one, in which the store loses a write while it keeps running.
 */
static void report_stale_read(struct run *r, struct property *replaced, struct visible missed,
                              const struct call *read)
{
    *replaced =
        (struct property){.summary = replaced->summary, .explanation = replaced->explanation};
    const struct phrase node = phrase_node(r, read->node);
    struct property *p =
        property_fail(r, PROPERTY_LINEARIZABLE, "a read on %s missed an earlier write", node.text);
    property_explain(p,
                     "The write of %s to key %s had taken effect by %s, but at %s, a read of that "
                     "key %s. %s kept running in between, so check the code that applies a write "
                     "and the code that answers a read.",
                     phrase_field(r, missed.write->request, "value").text,
                     phrase_field(r, read->request, "key").text,
                     phrase_time(missed.proof->complete_ns).text,
                     phrase_time(read->complete_ns).text, phrase_result(r, read).text, node.text);
    property_cite_event(p, missed.proof->complete_event);
    property_cite_event(p, read->complete_event);
}

/* --- durability --- */

static bool is_read_after(const struct call *c, struct visible old)
{
    return c->f == F_READ && old.write && old.proof->complete_event < c->invoke_event;
}

static bool is_older(const struct json *value, const struct visible *seen, struct visible than)
{
    return json_is(value, JSON_NULL) || (seen->proof && seen->write != than.write &&
                                         seen->proof->complete_event < than.proof->invoke_event);
}

/* Records the value that an operation showed to its client, and reports a read that reveals a lost
 * write. Returns true if the operation read a key that was written before a crash. */
static bool check_call(struct run *r, struct store_history *h, const struct call *c,
                       uint32_t crashes)
{
    arena_clear(&r->arena);
    const struct json *request = run_parse(r, c->request);
    struct key_state *k = &h->by_key[intern_json(&h->keys, json_get(request, "key"))];
    if (k->crashes < crashes)
        *k = (struct key_state){k->latest, k->latest, crashes};
    if (!call_ok(c))
        return false;
    const struct json *value = json_get(c->f == F_READ ? run_parse(r, c->reply) : request, "value");
    struct visible *seen = &h->by_value[value ? words_find(&h->values, value->raw) : 0];
    bool tested = is_read_after(c, k->before_crash);
    if (tested && is_older(value, seen, k->before_crash))
        report_lost(r, k->before_crash, c);
    /* A late replay of the log could bring back a value from an earlier incarnation. */
    if (!h->stale_read && is_read_after(c, k->latest) && is_older(value, seen, k->latest) &&
        !run_find_crash(r, c->node, k->latest.write->invoke_event, c->complete_event) &&
        !run_find_crash(r, c->node, seen->write ? seen->write->invoke_event : 0,
                        c->complete_event)) {
        h->stale_read = c;
        h->missed = k->latest;
    }
    if (!seen->write || seen->write->invoke_event > c->complete_event)
        return tested;
    if (!seen->proof || c->complete_event < seen->proof->complete_event)
        seen->proof = c;
    if (!k->latest.write || seen->write->invoke_event >= k->latest.write->invoke_event)
        k->latest = (struct visible){seen->write, c};
    return tested;
}

static void check_single_store(struct run *r)
{
    struct store_history h = {.by_key = must_alloc((size_t)r->n_calls + 1, sizeof *h.by_key),
                              .by_value = must_alloc((size_t)r->n_calls + 1, sizeof *h.by_value)};
    uint64_t reads = 0;
    words_init(&h.keys);
    words_init(&h.values);
    for (uint32_t i = 0; i < r->n_calls; i++) {
        arena_clear(&r->arena);
        const struct json *value = json_get(run_parse(r, r->calls[i].request), "value");
        if (value)
            h.by_value[words_add(&h.values, value->raw)].write = &r->calls[i];
    }
    for (uint32_t i = 0, crashes = 0; i < r->n_calls; i++) {
        while (crashes < r->n_crashes && r->crashes[crashes].event < r->calls[i].invoke_event)
            crashes++;
        reads += check_call(r, &h, &r->calls[i], crashes);
    }
    property_pass(r, PROPERTY_DURABILITY, reads, "no crash lost a value that a client had seen");
    enum property_id id = r->properties[PROPERTY_DURABILITY].verdict == VERDICT_REFUTED
                              ? PROPERTY_DURABILITY
                              : PROPERTY_LINEARIZABLE;
    if (id == PROPERTY_LINEARIZABLE)
        (void)check_registers(r, id);
    if (h.stale_read && r->properties[id].verdict == VERDICT_REFUTED)
        report_stale_read(r, &r->properties[id], h.missed, h.stale_read);
    words_free(&h.keys);
    words_free(&h.values);
    free(h.by_key);
    free(h.by_value);
}

static void check_appends(struct run *r)
{
    uint64_t writes = 0;
    for (uint32_t i = 0; i < r->n_calls; i++)
        writes += r->calls[i].f == F_WRITE;
    double ratio = writes ? (double)r->appends / (double)writes : 0;
    if (ratio > r->max_appends) {
        struct property *p = property_fail(r, PROPERTY_APPENDS,
                                           "there were %.2f appends per write, but the limit is %g",
                                           ratio, r->max_appends);
        property_explain(p,
                         "The disk received %s for %s. One record is enough to redo a write, and "
                         "a node should not append records for reads or during replay.",
                         counted(r->appends, "record").text, counted(writes, "write").text);
        property_cite_event(p, r->last_append);
    }
    property_pass(r, PROPERTY_APPENDS, writes,
                  "there were %.2f appends per write, and the limit is %g", ratio, r->max_appends);
}

void durable_kv_check(struct run *r)
{
    /* Check durability only on a single node, because with replicas a stale read need not mean that
     * data was lost. */
    if (r->roster.nodes == 1)
        check_single_store(r);
    else
        (void)check_registers(r, PROPERTY_LINEARIZABLE);
    if (r->max_appends > 0)
        check_appends(r);
}
