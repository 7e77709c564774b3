/* Substitutes an event's fields into the patterns and sentences of the rules for `orrery why` (see
 * reason.h). */
#include "timeline/why/why_internal.h"

#include "timeline/schema/text.h"
#include "timeline/schema/types.h"
#include "timeline/sentence.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Keys and values are shortened. Strings are sentences, so they are limited only by the line. */
enum { TEXT_MAX = 40 };

struct fields {
    const struct schema_type *type;
    struct bytes body;
};

/* Returns the inner message of a protocol event, or the payload of any other event. */
static struct fields event_fields(struct timeline *t, const struct entry *e)
{
    struct schema_field f;
    if (e->head.body == ORRERY__EVENT__BODY_TRACE)
        return (struct fields){timeline_trace_type(t, e), trace_body(e->head.payload)};
    const struct schema_type *event = schema_find(timeline_schema(t), "orrery.Event");
    for (uint32_t i = 0; event && schema_field(event, i, &f); i++)
        if (f.number == e->head.body)
            return (struct fields){f.message, e->head.payload};
    return (struct fields){NULL, e->head.payload};
}

static bool find_field(const struct fields *fields, const char *name, struct schema_field *f)
{
    for (uint32_t i = 0; fields->type && schema_field(fields->type, i, f); i++)
        if (strcmp(f->name, name) == 0)
            return true;
    return false;
}

static bool is_text(const struct schema_field *f)
{
    return f->type == FIELD_TYPE(BYTES) || f->type == FIELD_TYPE(STRING);
}

static double read_number(const struct fields *fields, const char *name)
{
    double value;
    bool there = schema_number(fields->type, fields->body, name, &value) && isfinite(value);
    return there ? value : 0;
}

uint64_t why_number_field(struct timeline *t, const struct entry *e, const char *name)
{
    const struct fields fields = event_fields(t, e);
    struct schema_field f;
    double value = find_field(&fields, name, &f) ? read_number(&fields, name) : 0;
    return value > 0 && value < 1.8e19 ? (uint64_t)value : 0;
}

uint32_t why_node_field(const struct why_search *w, const struct entry *e, const char *name)
{
    const struct fields fields = event_fields(w->t, e);
    struct schema_field f;
    if (e->head.body == ORRERY__EVENT__BODY_SEND && strcmp(name, "to") == 0) {
        struct wire recipients = wire_of(wire_bytes(e->head.payload, 1));
        uint64_t first = 0;
        return recipients.at && wire_take(&recipients, &first) ? (uint32_t)first : 0;
    }
    struct why_nodes list = {0};
    if (find_field(&fields, name, &f) && f.repeated) {
        why_read_node_list(fields.type, fields.body, name, &list);
        return list.all[0];
    }
    if (!find_field(&fields, name, &f) || !is_text(&f))
        return (uint32_t)why_number_field(w->t, e, name);
    const struct bytes text = wire_bytes(fields.body, f.number);
    uint32_t found = 0;
    for (uint32_t node = 1; node < timeline_lanes(w->t); node++) {
        if (!bytes_equal(text, bytes_str(why_node_name(w, node))))
            continue;
        if (found)
            return 0;
        found = node;
    }
    return found;
}

static bool put_pattern_value(struct timeline *t, const struct entry *e, const char *name,
                              struct buf *into)
{
    const struct fields fields = event_fields(t, e);
    struct schema_field f;
    if (strcmp(name, "node") == 0) {
        buf_printf(into, "%u", (unsigned)e->node);
        return true;
    }
    if (!find_field(&fields, name, &f) || f.repeated)
        return false;
    if (!is_text(&f)) {
        buf_printf(into, "%.17g", read_number(&fields, name));
        return true;
    }
    struct bytes text = wire_bytes(fields.body, f.number);
    if (text.len > 0 && (!text_printable(text) || memchr(text.base, '\'', text.len) ||
                         memchr(text.base, '\\', text.len)))
        return false;
    buf_printf(into, "'%.*s'", (int)text.len, text.len ? (const char *)text.base : "");
    return true;
}

static size_t read_field_name(const char *at, char *name, size_t size)
{
    size_t n = strspn(at, "abcdefghijklmnopqrstuvwxyz_0123456789");
    n = n < size ? n : size - 1;
    memcpy(name, at, n);
    name[n] = 0;
    return n;
}

bool why_has_fields(struct timeline *t, const struct entry *e, struct bytes pattern)
{
    const struct fields fields = event_fields(t, e);
    for (size_t i = 0; i < pattern.len; i++) {
        char name[64];
        struct schema_field f;
        if (pattern.base[i] != '$')
            continue;
        i += read_field_name((const char *)pattern.base + i + 1, name, sizeof name);
        if (strcmp(name, "node") != 0 && !find_field(&fields, name, &f))
            return false;
    }
    return true;
}

bool why_expand_pattern(struct timeline *t, const struct entry *e, struct bytes pattern,
                        struct buf *into)
{
    const char *at = (const char *)pattern.base, *end = at + pattern.len;
    while (at < end) {
        char name[64];
        if (*at != '$') {
            buf_append(into, bytes_of(at++, 1));
            continue;
        }
        at += 1 + read_field_name(at + 1, name, sizeof name);
        if (!put_pattern_value(t, e, name, into))
            return false;
    }
    buf_append(into, bytes_of("", 1));
    return true;
}

static void put_nodes(const struct why_search *w, const struct fields *fields,
                      const struct schema_field *f, struct buf *into)
{
    struct why_nodes nodes = {0};
    char names[120];
    if (f->repeated)
        why_read_node_list(fields->type, fields->body, f->name, &nodes);
    else
        nodes = (struct why_nodes){{(uint32_t)read_number(fields, f->name)}, 1};
    why_format_nodes(w, &nodes, 0, names, sizeof names);
    buf_printf(into, "%s", nodes.n ? names : "nobody");
}

static void put_display_value(const struct fields *fields, const struct schema_field *f,
                              struct buf *into)
{
    char words[64];
    size_t n = strlen(f->name);
    double value = f->repeated ? 0 : read_number(fields, f->name);
    struct bytes text = is_text(f) ? wire_bytes(fields->body, f->number) : bytes_of(NULL, 0);
    if (f->type == FIELD_TYPE(STRING))
        text_put(text, into);
    else if (is_text(f))
        text_put(bytes_of(text.base, text.len < TEXT_MAX ? text.len : TEXT_MAX), into);
    else if (f->type == FIELD_TYPE(ENUM))
        schema_words(fields->type, fields->body, f->name, words, sizeof words);
    else if (n > 3 && strcmp(f->name + n - 3, "_ns") == 0)
        why_format_duration(value > 0 && value < 1.8e19 ? (uint64_t)value : 0, words);
    else
        (void)snprintf(words, sizeof words, value == floor(value) ? "%.0f" : "%.3g", value);
    if (!is_text(f))
        buf_printf(into, "%s", words);
}

void why_format_field(const struct schema_type *type, struct bytes body, const char *name,
                      char *into, size_t size)
{
    const struct fields fields = {type, body};
    struct schema_field f;
    struct buf words = {0};
    if (find_field(&fields, name, &f) && !f.repeated)
        put_display_value(&fields, &f, &words);
    (void)snprintf(into, size, "%.*s", (int)words.len, words.len ? (const char *)words.base : "");
    buf_free(&words);
}

/* Expands {path}: appends the node name of each event in the group, oldest first. */
static void put_node_path(const struct why_search *w, const struct why_group *g, struct buf *into)
{
    uint32_t n = g->n < WHY_GROUP_MAX ? g->n : WHY_GROUP_MAX;
    if (n < g->n)
        buf_printf(into, "%u others, ", (unsigned)(g->n - n));
    for (uint32_t i = n; i > 0; i--)
        buf_printf(into, "%s%s", i < n ? ", " : "", why_node_name(w, g->nodes[i - 1]));
}

static void put_group_nodes(const struct why_search *w, const struct why_group *g, struct buf *into)
{
    struct why_nodes nodes = {.n = g->n};
    char names[120];
    for (uint32_t i = 0; i < g->n && i < WHY_NODES_MAX; i++)
        nodes.all[i] = g->nodes[i];
    why_format_nodes(w, &nodes, 0, names, sizeof names);
    buf_printf(into, "%s", names);
}

static void put_field(const struct why_search *w, const struct entry *e, const struct why_group *g,
                      const char *name, bool node, struct buf *into)
{
    const struct fields fields = event_fields(w->t, e);
    struct schema_field f;
    if (strcmp(name, "node") == 0)
        buf_printf(into, "%s", why_node_name(w, e->node));
    else if (strcmp(name, "nodes") == 0 && !node)
        put_group_nodes(w, g, into);
    else if (strcmp(name, "sentence") == 0)
        timeline_sentence(w->t, e, into);
    else if (strcmp(name, "path") == 0)
        put_node_path(w, g, into);
    else if (find_field(&fields, name, &f))
        node ? put_nodes(w, &fields, &f, into) : put_display_value(&fields, &f, into);
}

void why_expand_sentence(const struct why_search *w, const struct entry *e,
                         const struct why_group *g, const char *sentence, char *into, size_t size)
{
    struct buf all = {0};
    for (const char *at = sentence ? sentence : ""; *at;) {
        char name[64];
        if (*at != '{') {
            buf_append(&all, bytes_of(at++, 1));
            continue;
        }
        at += 1 + read_field_name(at + 1, name, sizeof name);
        bool node = strncmp(at, " as node", 8) == 0;
        put_field(w, e, g, name, node, &all);
        at += strcspn(at, "}");
        at += *at == '}';
    }
    why_format(into, size, "%.*s", (int)all.len, all.len ? (const char *)all.base : "");
    buf_free(&all);
}
