#include "codec/json.h"

#include "base/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yajl/yajl_parse.h>

struct parser {
    yajl_handle yajl;
    struct arena *arena;
    struct bytes text;
    size_t end;     /* Where the previous token ended. */
    bool finishing; /* YAJL has seen all of the text, and its offsets no longer refer to it. */
    uint32_t levels;
    uint32_t depth; /* The number of arrays and objects that are still open. */
    struct bytes key;
    const char *refusal;
    struct json *root;
    struct {
        struct json *container;
        struct json *last;
    } open[JSON_DEPTH_MAX];
};

static int abort_parse(struct parser *p, const char *why)
{
    p->refusal = why;
    return 0;
}

static bool is_separator(uint8_t c)
{
    return c <= ' ' || c == ',' || c == ':';
}

/* Returns the current token's text. YAJL reports only where a token ends, so the start is found by
 * skipping separators after the previous token. */
static struct bytes consume_token(struct parser *p)
{
    size_t from = p->end;
    p->end = p->finishing ? p->text.len : yajl_get_bytes_consumed(p->yajl);
    while (from < p->end && is_separator(p->text.base[from]))
        from++;
    return bytes_of(p->text.base + from, p->end - from);
}

/* Keeps a string valid after the callback returns. A string with escapes must be copied, because
 * YAJL reuses its buffer. */
static int copy_text_if_escaped(struct parser *p, struct bytes raw, struct bytes text,
                                struct bytes *into)
{
    *into = text.base == raw.base + 1 ? text : arena_copy(p->arena, text);
    return into->base ? 1 : abort_parse(p, "there are too many values");
}

/* Adds a value to the tree. Sets *node to NULL if the value is nested deeper than the requested
 * number of levels. */
static int add_value(struct parser *p, enum json_type type, struct json **node)
{
    struct bytes raw = consume_token(p);
    *node = NULL;
    if (p->depth > 0 && p->depth - 1 <= p->levels)
        p->open[p->depth - 1].container->n++;
    if (p->depth > p->levels)
        return 1;
    struct json *value = *node = arena_alloc(p->arena, sizeof *value);
    if (!value)
        return abort_parse(p, "there are too many values");
    *value = (struct json){.type = type, .raw = raw, .key = p->key};
    p->key = bytes_of(NULL, 0);
    if (p->depth == 0) {
        p->root = value;
        return 1;
    }
    struct json **last = &p->open[p->depth - 1].last;
    if (*last)
        (*last)->next = value;
    else
        p->open[p->depth - 1].container->first = value;
    *last = value;
    return 1;
}

static int on_null(void *ctx)
{
    struct json *node;
    return add_value(ctx, JSON_NULL, &node);
}

static int on_boolean(void *ctx, int value)
{
    struct json *node;
    return add_value(ctx, value ? JSON_TRUE : JSON_FALSE, &node);
}

static int on_number(void *ctx, const char *digits, size_t len)
{
    struct json *node;
    (void)digits;
    (void)len;
    return add_value(ctx, JSON_NUMBER, &node);
}

static int on_string(void *ctx, const unsigned char *text, size_t len)
{
    struct json *node;
    if (!add_value(ctx, JSON_STRING, &node))
        return 0;
    return node ? copy_text_if_escaped(ctx, node->raw, bytes_of(text, len), &node->text) : 1;
}

static int on_key(void *ctx, const unsigned char *text, size_t len)
{
    struct parser *p = ctx;
    struct bytes raw = consume_token(p);
    return p->depth <= p->levels ? copy_text_if_escaped(p, raw, bytes_of(text, len), &p->key) : 1;
}

static int open_container(struct parser *p, enum json_type type)
{
    struct json *node;
    if (p->depth == JSON_DEPTH_MAX)
        return abort_parse(p, "the values are nested more than 256 levels deep");
    if (!add_value(p, type, &node))
        return 0;
    p->open[p->depth].container = node;
    p->open[p->depth++].last = NULL;
    return 1;
}

static int on_object(void *ctx)
{
    return open_container(ctx, JSON_OBJECT);
}

static int on_array(void *ctx)
{
    return open_container(ctx, JSON_ARRAY);
}

static int on_close(void *ctx)
{
    struct parser *p = ctx;
    struct bytes bracket = consume_token(p);
    struct json *node = p->open[--p->depth].container;
    if (node)
        node->raw.len = (size_t)(bracket.base + bracket.len - node->raw.base);
    return 1;
}

/* Fills in the position and reason of a parse error. From a YAJL message such as "parse error:
 * premature EOF\n", it keeps only "premature EOF". */
static void describe_error(const struct parser *p, struct json_error *error)
{
    error->offset = p->finishing ? p->text.len : yajl_get_bytes_consumed(p->yajl);
    unsigned char *message = yajl_get_error(p->yajl, 0, NULL, 0);
    const char *colon = message ? strstr((const char *)message, ": ") : NULL;
    const char *why = p->refusal ? p->refusal : colon ? colon + 2 : "invalid JSON";
    size_t len = strcspn(why, "\n");
    if (len > 0 && why[len - 1] == '.')
        len--;
    (void)snprintf(error->why, sizeof error->why, "%.*s", (int)len, why);
    yajl_free_error(p->yajl, message);
}

const struct json *json_parse(struct arena *arena, struct bytes text, uint32_t levels,
                              struct json_error *error)
{
    static const yajl_callbacks callbacks = {.yajl_null = on_null,
                                             .yajl_boolean = on_boolean,
                                             .yajl_number = on_number,
                                             .yajl_string = on_string,
                                             .yajl_start_map = on_object,
                                             .yajl_map_key = on_key,
                                             .yajl_end_map = on_close,
                                             .yajl_start_array = on_array,
                                             .yajl_end_array = on_close};
    struct parser p;
    /* Do not zero the large `open` stack, whose entries are initialized when pushed. */
    memset(&p, 0, offsetof(struct parser, open));
    p.arena = arena;
    p.text = text.len > 0 ? text : bytes_str("");
    p.levels = levels;
    p.yajl = yajl_alloc(&callbacks, NULL, &p);
    CHECK(p.yajl != NULL);
    bool valid = yajl_parse(p.yajl, p.text.base, p.text.len) == yajl_status_ok;
    p.finishing = valid;
    valid = valid && yajl_complete_parse(p.yajl) == yajl_status_ok;
    /* Check for trailing text, because YAJL overlooks an unfinished token after the value, such as
     * an opening quote. */
    for (size_t i = p.end; valid && i < p.text.len; i++)
        if (p.text.base[i] > ' ')
            valid = abort_parse(&p, "trailing garbage");
    if (!valid && error)
        describe_error(&p, error);
    yajl_free(p.yajl);
    return valid ? p.root : NULL;
}

const struct json *json_get(const struct json *object, const char *key)
{
    const struct json *found = NULL;
    struct bytes name = bytes_str(key);
    for (const struct json *m = json_is(object, JSON_OBJECT) ? object->first : NULL; m; m = m->next)
        if (m->key.len == name.len && bytes_equal(m->key, name))
            found = m;
    return found;
}

bool json_is_text(const struct json *value, const char *text)
{
    return json_is(value, JSON_STRING) && bytes_equal(value->text, bytes_str(text));
}

bool json_int(const struct json *value, int64_t *into)
{
    if (!json_is(value, JSON_NUMBER))
        return false;
    bool negative = value->raw.base[0] == '-';
    uint64_t magnitude = 0, limit = (uint64_t)INT64_MAX + negative;
    for (size_t i = negative; i < value->raw.len; i++) {
        uint64_t digit = (uint64_t)value->raw.base[i] - '0';
        if (digit > 9 || magnitude > (limit - digit) / 10)
            return false;
        magnitude = magnitude * 10 + digit;
    }
    *into = (int64_t)(negative ? 0 - magnitude : magnitude);
    return true;
}

bool json_is_integer(const struct json *value)
{
    if (!json_is(value, JSON_NUMBER))
        return false;
    for (size_t i = value->raw.base[0] == '-'; i < value->raw.len; i++)
        if (value->raw.base[i] < '0' || value->raw.base[i] > '9')
            return false;
    return true;
}

const char *json_type_name(const struct json *value)
{
    static const char *const names[] = {"null",     "false",    "true",     "a number",
                                        "a string", "an array", "an object"};
    return value ? names[value->type] : "nothing";
}

void json_quote(struct bytes text, struct buf *into)
{
    *buf_extend(into, 1) = '"';
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.base[i];
        if (c == '"' || c == '\\')
            *buf_extend(into, 1) = '\\';
        if (c < ' ')
            buf_printf(into, "\\u%04x", c);
        else
            *buf_extend(into, 1) = c;
    }
    *buf_extend(into, 1) = '"';
}

/* Orders object members by name. Ties are broken by position in the text, because qsort() is not
 * stable. */
static int compare_by_key(const void *a, const void *b)
{
    const struct json *x = *(const struct json *const *)a, *y = *(const struct json *const *)b;
    int order = bytes_compare(x->key, y->key);
    return order ? order : (x->raw.base > y->raw.base) - (x->raw.base < y->raw.base);
}

static void write_canonical_container(const struct json *value, struct buf *into)
{
    bool object = value->type == JSON_OBJECT;
    struct buf list = {0};
    size_t n = 0;
    for (const struct json *m = value->first; m; m = m->next, n++)
        buf_append(&list, bytes_of(&m, sizeof(const struct json *)));
    const struct json **members = (const struct json **)(void *)list.base;
    if (object && n > 1)
        qsort(members, n, sizeof(const struct json *), compare_by_key);
    *buf_extend(into, 1) = object ? '{' : '[';
    for (size_t i = 0; i < n; i++) {
        if (i > 0)
            *buf_extend(into, 1) = ',';
        if (object) {
            json_quote(members[i]->key, into);
            *buf_extend(into, 1) = ':';
        }
        json_canonical(members[i], into);
    }
    *buf_extend(into, 1) = object ? '}' : ']';
    buf_free(&list);
}

void json_canonical(const struct json *value, struct buf *into)
{
    if (!value)
        return;
    if (value->type == JSON_STRING)
        json_quote(value->text, into);
    else if (value->type == JSON_ARRAY || value->type == JSON_OBJECT)
        write_canonical_container(value, into);
    else
        buf_append(into, value->raw);
}

bool json_equal(const struct json *a, const struct json *b)
{
    if (!a || !b)
        return a == b;
    if (a->type != b->type || a->n != b->n)
        return false;
    if (bytes_equal(a->raw, b->raw))
        return true;
    struct buf x = {0}, y = {0};
    json_canonical(a, &x);
    json_canonical(b, &y);
    bool equal = bytes_equal(buf_bytes(&x), buf_bytes(&y));
    buf_free(&x);
    buf_free(&y);
    return equal;
}
