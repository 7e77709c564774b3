/* Recognizes an early acknowledgment of a snapshot, whatever the program calls its messages.
 *
 * A restarted follower receives a message, starts to replace its disk, and answers at once. That
 * answer could be a mere receipt. It counts as an acknowledgment only if it has the fields of one,
 * the follower adds no message after the sync, and a duplicate of the message then gets the same
 * answer. The fault aimed-replace arranges for that duplicate. */
#include "subjects/workload/check_reports.h"

#include "base/disk_records.h"
#include "base/hash.h"
#include "base/must.h"
#include "base/wire.h"

#include <inttypes.h>
#include <stdlib.h>

enum { DISK_LSN = 2, RECORD_TYPE = 3 };
/* The first messages that follow a sync show which fields the program's acknowledgments have. */
enum { SAMPLES_MAX = 40, FIELDS_MAX = 64 };

enum reply_step {
    WATCHING,   /* No replace has been answered early. */
    SYNCING,    /* The replace is not durable yet. */
    DURABLE,    /* The node has received nothing since the sync. */
    WAITING,    /* The duplicate has not arrived yet. */
    DUPLICATED, /* The node's answer to the duplicate is due. */
};

/* What a node did at the instant at which it received a message, and what followed. */
struct snapshot_reply {
    enum reply_step step;
    uint32_t boot, leader, inputs, answers;
    uint64_t ns, request_event, request_hash, answer_event;
    uint64_t lsn, durable_ns; /* `lsn` is 0 if the node started no replace. */
    bool replaced_again;      /* A report at `durable_ns` may then belong to another message. */
    struct buf answer;
};

struct snapshot_replies {
    struct snapshot_reply *nodes;
    uint32_t synced_node, samples, n_fields;
    uint64_t synced_ns;
    uint64_t fields[FIELDS_MAX];
};

/* A flag's value is part of the hash, because true and false are different JSON types. So is
 * whether a number is below 1, because such a log position confirms nothing. */
static uint64_t hash_field(const struct json *field)
{
    int64_t number;
    const bool confirms_nothing = json_int(field, &number) && number < 1;
    return hash_bytes(2 * (uint64_t)field->type + confirms_nothing, field->key);
}

static bool is_usual_field(const struct snapshot_replies *all, const struct json *field)
{
    const uint64_t hash = hash_field(field);
    for (uint32_t i = 0; i < all->n_fields; i++)
        if (all->fields[i] == hash)
            return true;
    return false;
}

static void learn_fields(struct snapshot_replies *all, const struct json *value)
{
    if (!value->first && all->n_fields < FIELDS_MAX && !is_usual_field(all, value))
        all->fields[all->n_fields++] = hash_field(value);
    for (const struct json *field = value->first; field; field = field->next)
        learn_fields(all, field);
}

static void sample_acknowledgments(struct run *r, const struct entry *e)
{
    struct snapshot_replies *all = r->snapshot_replies;
    struct message m;
    if (e->head.body == ORRERY__EVENT__BODY_DURABLE) {
        all->synced_node = e->node;
        all->synced_ns = e->head.mono_ns;
    } else if (all->samples < SAMPLES_MAX && e->head.body == ORRERY__EVENT__BODY_SEND &&
               e->node == all->synced_node && e->head.mono_ns == all->synced_ns &&
               entry_read_message(e, &m) && m.to <= r->roster.nodes) {
        all->samples++;
        arena_clear(&r->arena);
        const struct json *body = json_parse(&r->arena, m.body, JSON_ALL, NULL);
        if (body)
            learn_fields(all, body);
    }
}

/* An acknowledgment has a term, and may have the snapshot's index. Any other field that the usual
 * acknowledgments lack may say that the snapshot is not stored yet, unless it is a true flag whose
 * name does not say so. */
struct answer_fields {
    bool has_term, has_unusual;
};

static void classify_fields(const struct snapshot_replies *all, const struct json *parent,
                            int64_t index, struct answer_fields *found)
{
    for (const struct json *field = parent->first; field; field = field->next) {
        int64_t number;
        const bool is_number = json_int(field, &number);
        const bool is_index =
            is_number && number >= index && number - 1 <= index && !raft_names_receipt(field->key);
        const bool is_id = bytes_equal(field->key, bytes_str("msg_id")) ||
                           bytes_equal(field->key, bytes_str("in_reply_to"));
        if (field->type == JSON_OBJECT || field->type == JSON_ARRAY) {
            classify_fields(all, field, index, found);
        } else if (!is_index && !is_id) {
            found->has_term |= is_number;
            const bool confirms = json_is(field, JSON_TRUE) && !raft_names_receipt(field->key);
            found->has_unusual |= json_is(field, JSON_STRING) && raft_names_receipt(field->text);
            found->has_unusual |= !confirms && !is_usual_field(all, field);
        }
    }
}

/* Compares two answers. A log position may have advanced if it already covered the snapshot. */
static bool says_the_same(const struct json *early, const struct json *late, int64_t index)
{
    int64_t a, b;
    if (!late || early->type != late->type || early->n != late->n ||
        !bytes_equal(early->key, late->key))
        return false;
    if (json_int(early, &a) && json_int(late, &b))
        return a == b || (index <= a && a < b) || bytes_equal(early->key, bytes_str("msg_id"));
    if (!early->first)
        return json_equal(early, late);
    for (early = early->first, late = late->first; early; early = early->next, late = late->next)
        if (!says_the_same(early, late, index))
            return false;
    return true;
}

/* Returns the report of the snapshot that the replace stored, if the node lacked its entries. */
static const struct reported *find_installation(const struct run *r, uint32_t node,
                                                const struct snapshot_reply *s)
{
    const struct reported *x =
        reports_find_last(r, 1 << RAFT_INSTALLED, node, s->request_event, NEVER);
    while (x && x->ns != s->ns && (x->ns != s->durable_ns || s->replaced_again))
        x = reports_find_last(r, 1 << RAFT_INSTALLED, node, s->request_event, x->event);
    const struct reported *recovery = reports_find_last(r, 1 << RAFT_RECOVERED, node, 0, NEVER);
    if (!x || !recovery || x->index <= recovery->index || x->index - 1 == recovery->index)
        return NULL;
    const struct reported *applied = reports_find_last(r, 1 << RAFT_APPLIED | 1 << RAFT_INSTALLED,
                                                       node, recovery->event, x->event);
    return applied && applied->index > recovery->index ? NULL : x;
}

static bool has_same_field(const struct json *a, const struct json *b, const char *key)
{
    a = json_get(a, key);
    b = json_get(b, key);
    return a && b ? json_equal(a, b) : a == b;
}

static void compare_answers(struct run *r, const struct entry *e, struct bytes body,
                            struct snapshot_reply *s)
{
    arena_clear(&r->arena);
    const struct json *early = json_parse(&r->arena, buf_bytes(&s->answer), JSON_ALL, NULL);
    const struct json *late = json_parse(&r->arena, body, JSON_ALL, NULL);
    if (!early || !has_same_field(early, late, "type") ||
        !has_same_field(early, late, "in_reply_to"))
        return;
    s->step = WATCHING;
    const struct reported *installed = find_installation(r, e->node, s);
    if (!installed || !says_the_same(early, late, installed->index))
        return;
    struct answer_fields fields = {0};
    classify_fields(r->snapshot_replies, early, installed->index, &fields);
    if (!fields.has_term || fields.has_unusual)
        return;
    const struct phrase node = phrase_node(r, e->node);
    struct property *p = property_fail(
        r, PROPERTY_RECOVERY, "%s acknowledged a snapshot before it was durable", node.text);
    property_explain(p,
                     "At %s, %s received a snapshot that ends at entry %" PRId64
                     ", and it answered %s at once:\n  %s",
                     phrase_time(s->ns).text, node.text, installed->index,
                     phrase_node(r, s->leader).text, phrase_json(early).text);
    property_explain(p,
                     "The snapshot became durable only at %s. A duplicate then got the same kind "
                     "of answer, so the "
                     "leader cannot tell whether the snapshot is stored. A follower must wait for "
                     "the replace to complete before it replies, or mark its answer with a field "
                     "such as \"pending\": true.",
                     phrase_time(s->durable_ns).text);
    property_cite_event(p, s->request_event);
    property_cite_event(p, installed->event);
    property_cite_event(p, s->answer_event);
}

/* Collects a node's events of one instant. They belong together only if there was a single input.
 */
static void watch_instant(struct snapshot_reply *s, const struct entry *e, const struct message *m,
                          uint64_t replacement)
{
    if (s->ns != e->head.mono_ns || s->boot != e->boot)
        *s = (struct snapshot_reply){.boot = e->boot, .ns = e->head.mono_ns, .answer = s->answer};
    s->lsn = replacement ? replacement : s->lsn;
    if (e->head.body == ORRERY__EVENT__BODY_DURABLE) {
        s->inputs++;
    } else if (e->head.body == ORRERY__EVENT__BODY_RECEIVE) {
        s->inputs++;
        s->leader = m->from;
        s->request_event = e->ordinal;
        s->request_hash = hash_bytes(m->from, m->body);
    } else if (e->head.body == ORRERY__EVENT__BODY_SEND && m->to == s->leader) {
        s->answers++;
        s->answer_event = e->ordinal;
        buf_clear(&s->answer);
        buf_append(&s->answer, m->body);
    }
}

static void follow_early_answer(struct run *r, struct snapshot_reply *s, const struct entry *e,
                                const struct message *m, uint64_t replacement)
{
    const bool answers = e->head.body == ORRERY__EVENT__BODY_SEND && m->to == s->leader;
    const bool receives = e->head.body == ORRERY__EVENT__BODY_RECEIVE && m->from == s->leader;
    s->inputs += receives;
    s->answers += answers;
    s->replaced_again |= replacement && s->step <= DURABLE;
    if (s->step <= DURABLE && s->answers > s->inputs) {
        s->step = WATCHING; /* The extra message may be the real acknowledgment. */
    } else if (s->step == SYNCING) {
        if (e->head.body == ORRERY__EVENT__BODY_DURABLE &&
            wire_number(e->head.payload, DISK_LSN) >= s->lsn) {
            s->step = DURABLE;
            s->durable_ns = e->head.mono_ns;
        }
    } else if (s->step == DUPLICATED) {
        if (answers)
            compare_answers(r, e, m->body, s);
    } else if (receives) {
        s->step = hash_bytes(m->from, m->body) == s->request_hash ? DUPLICATED : WAITING;
    }
}

void raft_follow_snapshot_replies(struct run *r, const struct entry *e)
{
    if (!r->causal_checks || e->node == 0 || e->node > r->roster.nodes)
        return;
    if (!r->snapshot_replies) {
        r->snapshot_replies = must_alloc(1, sizeof *r->snapshot_replies);
        r->snapshot_replies->nodes = must_alloc(r->roster.nodes + 1, sizeof(struct snapshot_reply));
    }
    sample_acknowledgments(r, e);
    if (!r->replaces_disk || e->boot < 2)
        return;
    struct snapshot_reply *s = &r->snapshot_replies->nodes[e->node];
    struct message m = {0};
    (void)entry_read_message(e, &m);
    const bool replaces = e->head.body == ORRERY__EVENT__BODY_APPEND &&
                          wire_number(e->head.payload, RECORD_TYPE) == DISK_RECORD_REPLACE;
    const uint64_t replacement = replaces ? wire_number(e->head.payload, DISK_LSN) : 0;
    if (s->step == WATCHING && s->ns != e->head.mono_ns && s->lsn && s->inputs == 1 &&
        s->answers == 1)
        s->step = SYNCING;
    if (s->step != WATCHING && s->boot == e->boot)
        follow_early_answer(r, s, e, &m, replacement);
    if (s->step == WATCHING || s->boot != e->boot)
        watch_instant(s, e, &m, replacement);
}

void snapshot_replies_free(struct run *r)
{
    if (!r->snapshot_replies)
        return;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        buf_free(&r->snapshot_replies->nodes[node].answer);
    free(r->snapshot_replies->nodes);
    free(r->snapshot_replies);
}
