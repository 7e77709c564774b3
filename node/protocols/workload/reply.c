#include "reply.h"

#include <stdio.h>

enum { EXCERPT_MAX = 60 };

const struct shape shape_any = {.kind = SHAPE_ANY, .name = "any value"};
const struct shape shape_integer = {.kind = SHAPE_INTEGER, .name = "an integer"};
const struct shape shape_list = {.kind = SHAPE_LIST, .name = "a list", .element = &shape_any};
/* As in Maelstrom, a msg_id may be of any size, because some programs draw 64 or 128 random bits.
 */
static const struct shape shape_id = {
    .kind = SHAPE_CUSTOM, .name = "an integer", .fits = json_is_integer};

void reply_excerpt(struct bytes text, size_t max, struct buf *into)
{
    size_t len = text.len < max ? text.len : max;
    while (len > 0 && len < text.len && (text.base[len] & 0xc0) == 0x80)
        len--;
    for (size_t i = 0; i < len; i++)
        *buf_extend(into, 1) = text.base[i] < ' ' || text.base[i] == 0x7f ? ' ' : text.base[i];
    if (len < text.len)
        buf_printf(into, "...");
}

/* Returns the innermost value that has the wrong type, and sets *shape to the type that was
 * expected. */
static const struct json *find_type_mismatch(const struct json *value, const struct shape **shape)
{
    const struct shape *s = *shape;
    int64_t number;
    if (s->kind == SHAPE_ANY)
        return NULL;
    if (s->kind == SHAPE_INTEGER)
        return json_int(value, &number) ? NULL : value;
    if (s->kind == SHAPE_CUSTOM)
        return s->fits(value) ? NULL : value;
    if (value->type != JSON_NULL &&
        value->type != (s->kind == SHAPE_LIST ? JSON_ARRAY : JSON_OBJECT))
        return value;
    for (const struct json *element = value->first; element; element = element->next) {
        *shape = s->element;
        const struct json *bad = find_type_mismatch(element, shape);
        if (bad)
            return bad;
    }
    return NULL;
}

static bool validate_field(const struct json *body, struct field field, struct buf *why)
{
    const struct json *value = json_get(body, field.name);
    if (!value) {
        buf_printf(why, "lacks the field \"%s\"", field.name);
        if (field.shape->kind != SHAPE_ANY)
            buf_printf(why, ", which must hold %s", field.shape->name);
        return false;
    }
    const struct json *bad = find_type_mismatch(value, &field.shape);
    if (!bad)
        return true;
    buf_printf(why, "has ");
    reply_excerpt(bad->raw, EXCERPT_MAX, why);
    buf_printf(why, " in the field \"%s\", where %s is expected", field.name, field.shape->name);
    return false;
}

static bool is_expected_field(struct bytes key, const struct field fields[REPLY_FIELDS_MAX])
{
    for (size_t i = 0; i < REPLY_FIELDS_MAX && fields[i].name; i++)
        if (bytes_equal(key, bytes_str(fields[i].name)))
            return true;
    return bytes_equal(key, bytes_str("type")) || bytes_equal(key, bytes_str("in_reply_to")) ||
           bytes_equal(key, bytes_str("msg_id"));
}

bool reply_valid(const struct json *body, const char *type,
                 const struct field fields[REPLY_FIELDS_MAX], struct buf *why)
{
    char expected[64];
    (void)snprintf(expected, sizeof expected, "%s_ok", type);
    const struct json *actual = json_get(body, "type");
    if (!json_is_text(actual, expected)) {
        buf_printf(why, actual ? "has the type " : "has no type");
        if (actual)
            reply_excerpt(actual->raw, EXCERPT_MAX, why);
        buf_printf(why, ", but the type must be \"%s\" or \"error\"", expected);
        return false;
    }
    for (size_t i = 0; i < REPLY_FIELDS_MAX && fields[i].name; i++)
        if (!validate_field(body, fields[i], why))
            return false;
    for (const struct json *member = body->first; member; member = member->next) {
        if (is_expected_field(member->key, fields))
            continue;
        buf_printf(why, "has the extra field \"");
        reply_excerpt(member->key, EXCERPT_MAX, why);
        buf_printf(why, "\". It may contain only type, ");
        for (size_t i = 0; i < REPLY_FIELDS_MAX && fields[i].name; i++)
            buf_printf(why, "%s, ", fields[i].name);
        buf_printf(why, "in_reply_to and msg_id");
        return false;
    }
    return !json_get(body, "msg_id") ||
           validate_field(body, (struct field){"msg_id", &shape_id}, why);
}
