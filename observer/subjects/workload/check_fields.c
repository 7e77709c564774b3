#include "subjects/workload/check_fields.h"

#include "base/must.h"

#include <ctype.h>
#include <stdlib.h>

/* Limits on the bytes read and the passes made while inferring which message fields carry values.
 * The start of a long run is enough for this. */
enum { LEARNED_BYTES_MAX = 16 << 20, PASSES_MAX = 4 };

/* The state of a scan over the integers in each message. */
struct scan {
    struct fields *f;
    const struct message *m;
    void (*visit)(struct scan *s, struct bytes field, struct bytes number);
    struct buf field, pair;
    /* The set of (node, value) pairs that records which values have reached which nodes. */
    struct words known;
    bool unexplained;
    struct bytes wanted;
    enum mention found;
};

static size_t count_digits(struct bytes text)
{
    size_t n = 0;
    for (size_t i = 0; i < text.len; i++)
        n += isdigit(text.base[i]) != 0;
    return n;
}

static void visit_if_integer(struct scan *s, struct bytes name, uint8_t place, struct bytes text)
{
    if (text.len == 0 || count_digits(text) != text.len)
        return;
    buf_clear(&s->field);
    buf_append(&s->field, s->m->type);
    *buf_extend(&s->field, 1) = place;
    buf_append(&s->field, name);
    s->visit(s, buf_bytes(&s->field), text);
}

/* Visits every integer in a JSON value. A key with digits, such as "n2" or "17", is data rather
 * than a field name, so its value is attributed to the parent field. */
static void scan_value(struct scan *s, const struct json *v, struct bytes name)
{
    enum { AS_KEY, AS_VALUE };
    if (bytes_equal(v->key, bytes_str("msg_id")) || bytes_equal(v->key, bytes_str("in_reply_to")))
        return;
    if (v->key.len > 0 && count_digits(v->key) == 0)
        name = v->key;
    visit_if_integer(s, name, AS_KEY, v->key);
    if (v->type == JSON_STRING || v->type == JSON_NUMBER)
        visit_if_integer(s, name, AS_VALUE, v->type == JSON_STRING ? v->text : v->raw);
    for (const struct json *child = v->first; child; child = child->next)
        scan_value(s, child, name);
}

static void scan_message(struct scan *s, const struct message *m)
{
    arena_clear(&s->f->r->arena);
    const struct json *body = json_parse(&s->f->r->arena, m->body, JSON_ALL, NULL);
    s->m = m;
    if (body)
        scan_value(s, body, bytes_str(""));
    s->m = NULL;
}

static struct bytes encode_lane_and_value(struct scan *s, uint32_t lane, struct bytes number)
{
    buf_clear(&s->pair);
    buf_append(&s->pair, bytes_of(&lane, sizeof lane));
    buf_append(&s->pair, number);
    return buf_bytes(&s->pair);
}

static void visit_received(struct scan *s, struct bytes field, struct bytes number)
{
    if (!words_find(&s->f->ruled_out, field))
        (void)words_add(&s->known, encode_lane_and_value(s, s->m->to, number));
}

static void visit_sent(struct scan *s, struct bytes field, struct bytes number)
{
    bool to_client = s->m->to == roster_clients(&s->f->r->roster);
    if (words_find(&s->known, encode_lane_and_value(s, s->m->from, number)))
        s->f->any_carrier |= !to_client && !words_find(&s->f->ruled_out, field);
    else if (!to_client)
        (void)words_add(&s->f->ruled_out, field);
    else if (bytes_equal(s->m->type, bytes_str("read_ok")))
        s->unexplained = true;
}

static bool run_learning_pass(struct fields *f, struct timeline *timeline)
{
    struct scan s = {.f = f};
    struct entry e;
    struct message m;
    uint64_t at = 1;
    words_init(&s.known);
    f->any_carrier = false;
    for (size_t bytes = 0; bytes < LEARNED_BYTES_MAX && timeline_get(timeline, at, &e); at++) {
        if (e.node == roster_clients(&f->r->roster) || !entry_read_message(&e, &m))
            continue;
        s.visit = e.head.body == ORRERY__EVENT__BODY_SEND ? visit_sent : visit_received;
        scan_message(&s, &m);
        bytes += m.body.len;
    }
    words_free(&s.known);
    buf_free(&s.field);
    buf_free(&s.pair);
    return at > 1 && !s.unexplained;
}

/* Repeats the scan until no more fields are ruled out. One scan is not enough, because ruling out a
 * sequence number can also rule out the field that acknowledges it. */
static bool learn_until_stable(struct fields *f, struct run *r, struct timeline *timeline)
{
    f->r = r;
    words_init(&f->ruled_out);
    for (int pass = 0; pass < PASSES_MAX; pass++) {
        uint32_t before = f->ruled_out.n;
        if (!run_learning_pass(f, timeline))
            return false;
        if (f->ruled_out.n == before)
            return true;
    }
    return false;
}

struct fields *fields_learn(struct run *r, struct timeline *timeline)
{
    if (!r->fields) {
        r->fields = must_alloc(1, sizeof *r->fields);
        r->fields->reliable = learn_until_stable(r->fields, r, timeline);
    }
    return r->fields->reliable ? r->fields : NULL;
}

void fields_free(struct fields *f)
{
    if (f)
        words_free(&f->ruled_out);
    free(f);
}

static void visit_wanted(struct scan *s, struct bytes field, struct bytes number)
{
    if (s->found != MENTION_VALUE && bytes_equal(number, s->wanted))
        s->found = words_find(&s->f->ruled_out, field) ? MENTION_DOUBTFUL : MENTION_VALUE;
}

enum mention fields_find(struct fields *f, const struct message *m, struct bytes value)
{
    struct scan s = {.f = f, .visit = visit_wanted, .wanted = value};
    bool occurs = false; /* Search the raw text first, which is much faster than parsing it. */
    for (size_t i = 0; i + value.len <= m->body.len && !occurs; i++)
        occurs = m->body.base[i] == value.base[0] &&
                 memcmp(m->body.base + i, value.base, value.len) == 0;
    if (occurs)
        scan_message(&s, m);
    buf_free(&s.field);
    return s.found;
}
