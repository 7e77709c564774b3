/* Checks how followers install snapshots (figure 13 of the Raft paper), without relying on the
 * optional `stored` event. Students design their own messages, so a reply counts as an
 * acknowledgment only if nothing in it can mark a mere receipt. */
#include "subjects/workload/check_reports.h"

#include "base/disk_records.h"
#include "base/hash.h"
#include "base/must.h"
#include "base/wire.h"

#include <inttypes.h>
#include <stdlib.h>

/* A message that may carry a snapshot, and what its receiver did about it. */
struct installation {
    uint32_t node, boot, leader;
    uint64_t event, ns, acknowledgment;
    int64_t msg_id, index; /* Each is -1 if the message does not have it. */
    bool in_burst;         /* Another such message arrived at the same instant. */
    bool written, durable;
    bool followed_up; /* A separate message to the leader may be the real acknowledgment. */
    bool finished;
    uint64_t content; /* See hash_content(). */
    /* The same message again during the write, and the acknowledgment that it got at once. */
    struct {
        uint64_t ns, answer, answer_event;
        int64_t msg_id;
        bool same_as_final; /* The first message got the same answer, but only after the sync. */
    } repeat;
};

static bool mentions(struct bytes name, const char *word)
{
    return strcasestr(phrase_text(name).text, word) != NULL;
}

static bool names_snapshot(struct bytes type)
{
    return mentions(type, "snap") || mentions(type, "install");
}

static int64_t number_or_none(const struct json *value)
{
    int64_t number;
    return json_int(value, &number) ? number : -1;
}

static const struct json *parse_body(struct run *r, const struct message *m)
{
    arena_clear(&r->arena);
    return json_parse(&r->arena, m->body, 1, NULL);
}

/* Hashes a message without its IDs, which differ between retransmissions. */
static uint64_t hash_content(const struct json *body)
{
    uint64_t hash = 0;
    for (const struct json *field = body ? body->first : NULL; field; field = field->next)
        if (!bytes_equal(field->key, bytes_str("msg_id")) &&
            !bytes_equal(field->key, bytes_str("in_reply_to")))
            hash = hash_bytes(hash_bytes(hash, field->key), field->raw);
    return hash;
}

/* If several fields may be the snapshot's index, the lowest one gives the benefit of the doubt. */
static int64_t find_snapshot_index(const struct json *body)
{
    int64_t lowest = -1;
    for (const struct json *field = body->first; field; field = field->next) {
        const int64_t number = number_or_none(field);
        if (mentions(field->key, "index") && !mentions(field->key, "commit") &&
            (lowest < 0 || number < lowest))
            lowest = number;
    }
    return lowest;
}

bool raft_names_receipt(struct bytes name)
{
    static const char *const words[] = {
        "recei", "recv",   "progress", "flight",   "queue",   "buffer",  "defer", "wait",
        "start", "async",  "provis",   "tentativ", "partial", "early",   "later", "retry",
        "busy",  "memory", "not",      "unsaved",  "unsync",  "volatil", "dirty", "ing"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (mentions(name, words[i]))
            return true;
    return false;
}

/* A number that is neither the term nor the snapshot's index may be a chunk's offset. */
static bool may_mark_receipt(const struct json *field, int64_t index)
{
    if (bytes_equal(field->key, bytes_str("msg_id")) ||
        bytes_equal(field->key, bytes_str("in_reply_to")))
        return false;
    if (json_is(field, JSON_FALSE))
        return !raft_names_receipt(field->key);
    if (raft_names_receipt(field->key))
        return true;
    if (json_is(field, JSON_STRING))
        return raft_names_receipt(field->text);
    return !json_is(field, JSON_TRUE) && !mentions(field->key, "term") &&
           !(index > 0 && number_or_none(field) == index);
}

/* Returns whether a reply has a term, and nothing that may say that the snapshot is not stored. */
static bool is_acknowledgment(const struct json *reply, int64_t index)
{
    bool has_term = false;
    for (const struct json *field = reply->first; field; field = field->next) {
        if (may_mark_receipt(field, index))
            return false;
        has_term |= mentions(field->key, "term");
    }
    return has_term;
}

/* --- recording --- */

static struct installation *find_unfinished(const struct run *r, const struct entry *e)
{
    const size_t number = r->members[e->node].installation;
    struct installation *last = number ? &r->reports->installations[number - 1] : NULL;
    return last && last->boot == e->boot && !last->finished &&
                   (last->written || last->ns == e->head.mono_ns)
               ? last
               : NULL;
}

static void record_receive(struct run *r, const struct entry *e, const struct message *m,
                           struct installation *current)
{
    struct reports *s = r->reports;
    if (current && current->written && !current->durable) {
        const struct json *again = parse_body(r, m);
        if (!current->acknowledgment && hash_content(again) == current->content) {
            current->repeat.ns = e->head.mono_ns;
            current->repeat.msg_id = number_or_none(json_get(again, "msg_id"));
        }
        return;
    }
    if (current)
        current->finished = current->durable;
    const struct json *body = names_snapshot(m->type) ? parse_body(r, m) : NULL;
    if (!body || json_get(body, "in_reply_to"))
        return;
    const struct installation next = {.node = e->node,
                                      .boot = e->boot,
                                      .leader = m->from,
                                      .event = e->ordinal,
                                      .ns = e->head.mono_ns,
                                      .msg_id = number_or_none(json_get(body, "msg_id")),
                                      .index = find_snapshot_index(body),
                                      .content = hash_content(body),
                                      .in_burst = current && !current->written};
    s->installations =
        must_grow(s->installations, s->n_installations, s->n_installations + 1, sizeof next);
    s->installations[s->n_installations++] = next;
    r->members[e->node].installation = s->n_installations;
}

static void record_send(struct run *r, const struct entry *e, const struct message *m,
                        struct installation *current)
{
    const struct json *body = parse_body(r, m);
    const int64_t answered = number_or_none(json_get(body, "in_reply_to"));
    const bool answers =
        answered >= 0 ? answered == current->msg_id : names_snapshot(m->type) && !current->in_burst;
    if (current->durable) {
        current->followed_up |= answered < 0 || answers;
        current->repeat.same_as_final |=
            answers && current->repeat.answer_event && hash_content(body) == current->repeat.answer;
        return;
    }
    if (!body || !is_acknowledgment(body, current->index))
        return;
    if (answers)
        current->acknowledgment = e->ordinal;
    if (e->head.mono_ns == current->repeat.ns &&
        (answered >= 0 ? answered == current->repeat.msg_id : answers)) {
        current->repeat.answer = hash_content(body);
        current->repeat.answer_event = e->ordinal;
    }
}

void raft_record_installation(struct run *r, const struct entry *e)
{
    enum { RECORD_TYPE = 3 };
    struct message m;
    if (e->node == 0 || e->node > r->roster.nodes)
        return;
    struct installation *current = find_unfinished(r, e);
    if (e->head.body == ORRERY__EVENT__BODY_RECEIVE && entry_read_message(e, &m))
        record_receive(r, e, &m, current);
    else if (current && entry_read_message(e, &m) && m.to == current->leader)
        record_send(r, e, &m, current);
    else if (current && e->head.body == ORRERY__EVENT__BODY_APPEND)
        current->written |= wire_number(e->head.payload, RECORD_TYPE) == DISK_RECORD_REPLACE;
    else if (current && e->head.body == ORRERY__EVENT__BODY_DURABLE)
        current->durable = current->written;
}

/* --- checks --- */

/* Returns whether the program's only answer to a snapshot always precedes the sync. */
static bool always_acknowledges_early(const struct reports *s)
{
    bool seen = false;
    for (size_t i = 0; i < s->n_installations; i++) {
        const struct installation *x = &s->installations[i];
        if (x->durable && (!x->acknowledgment || x->followed_up))
            return false;
        seen |= x->finished;
    }
    return seen;
}

static void check_snapshot_survived(struct run *r, const struct installation *x,
                                    const struct reported *recovery)
{
    if (x->node != recovery->node || x->boot + 1 != recovery->boot || !x->written || x->durable ||
        !x->acknowledgment)
        return;
    const struct reported *installed =
        reports_find_last(r, 1 << RAFT_INSTALLED, x->node, x->event, x->acknowledgment);
    const int64_t index = installed ? installed->index : x->index;
    if (recovery->index >= index)
        return;
    const struct phrase node = phrase_node(r, x->node);
    struct property *p = property_fail(
        r, PROPERTY_RECOVERY, "%s acknowledged a snapshot before it was durable", node.text);
    property_explain(p,
                     "At %s, %s installed a snapshot that ends at entry %" PRId64
                     ", and it answered %s without waiting for its disk.",
                     phrase_time(x->ns).text, node.text, index, phrase_node(r, x->leader).text);
    property_explain(p,
                     "It restarted at %s with a log that ended at entry %" PRId64
                     ". A follower must wait for the replace to complete before it replies, or "
                     "mark its answer with \"pending\": true.",
                     phrase_time(recovery->ns).text, recovery->index);
    property_cite_event(p, installed ? installed->event : x->event);
    property_cite_event(p, x->acknowledgment);
    property_cite_event(p, recovery->event);
}

/* An early answer does no harm if the node has the entries anyway. This therefore checks only a
 * node that had made no progress since it recovered a shorter log. */
static void check_repeated_snapshot(struct run *r, const struct installation *x)
{
    if (!x->repeat.same_as_final)
        return;
    const struct reported *last = reports_find_last(
        r, 1 << RAFT_RECOVERED | 1 << RAFT_APPLIED | 1 << RAFT_INSTALLED, x->node, 0, x->event);
    if (!last || last->kind != RAFT_RECOVERED || last->index >= x->index - 1)
        return;
    const struct phrase node = phrase_node(r, x->node);
    struct property *p =
        property_fail(r, PROPERTY_RECOVERY,
                      "%s acknowledged a repeated snapshot before it was durable", node.text);
    property_explain(p,
                     "At %s, %s received a snapshot and began to write it. The same snapshot "
                     "arrived again during that write, and %s answered at once, exactly as it "
                     "answered the first one after the sync. The second acknowledgment must wait "
                     "for the disk too.",
                     phrase_time(x->ns).text, node.text, node.text);
    property_cite_event(p, x->event);
    property_cite_event(p, x->repeat.answer_event);
}

/* Call this only while there has been a single leader, because no entries can conflict then. */
static void check_log_kept(struct run *r, const struct reported *recovery)
{
    const struct reported *before =
        reports_find_last(r, 1 << RAFT_RECOVERED, recovery->node, 0, recovery->event);
    if (!before || recovery->index >= before->index)
        return;
    struct property *p =
        property_fail(r, PROPERTY_RECOVERY, "%s lost stored entries that had no conflict",
                      phrase_node(r, recovery->node).text);
    property_explain(p,
                     "The log that it recovered ended at entry %" PRId64
                     " at %s, but at entry %" PRId64 " at %s. There had been only one leader.",
                     before->index, phrase_time(before->ns).text, recovery->index,
                     phrase_time(recovery->ns).text);
    property_explain(p, "If a node's log contains the last entry of a snapshot, the node must keep "
                        "the entries after it, both in memory and on its disk.");
    property_cite_event(p, before->event);
    property_cite_event(p, recovery->event);
}

void raft_check_snapshots(struct run *r)
{
    const struct reports *s = r->reports;
    if (!r->retrying || !r->replaces_disk || !r->check->simulated || r->check->holes)
        return;
    const bool early = always_acknowledges_early(s);
    size_t leaders = 0;
    for (size_t i = 0; i < s->n_installations; i++)
        check_repeated_snapshot(r, &s->installations[i]);
    for (size_t i = 0; i < s->events.n; i++) {
        const struct reported *x = &s->events.all[i];
        leaders += x->kind == RAFT_ELECTED;
        if (x->kind != RAFT_RECOVERED)
            continue;
        for (size_t k = 0; early && k < s->n_installations; k++)
            check_snapshot_survived(r, &s->installations[k], x);
        if (leaders == 1)
            check_log_kept(r, x);
    }
}
