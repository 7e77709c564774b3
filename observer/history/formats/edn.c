#include "history/formats/edn.h"

#include "base/must.h"
#include "base/utf8.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void edn_init(struct edn *e, struct bytes in)
{
    *e = (struct edn){.in = in, .line = 1, .n = 1};
}

void edn_free(struct edn *e)
{
    free(e->values);
    buf_free(&e->text);
    *e = (struct edn){0};
}

void edn_forget(struct edn *e)
{
    e->n = 1;
    buf_clear(&e->text);
}

static uint32_t fault(struct edn *e, const char *what)
{
    if (!*e->fault)
        (void)snprintf(e->fault, sizeof e->fault, "%s", what);
    return 0;
}

static void skip_line(struct edn *e)
{
    while (e->at < e->in.len && e->in.base[e->at] != '\n')
        e->at++;
}

/* Most text stands as it is in what is read: it is not copied. */
#define IN_PLACE (~(SIZE_MAX >> 1))

static bool follows(const struct edn *e, const char *text)
{
    size_t n = strlen(text);
    return e->in.len - e->at >= n && memcmp(e->in.base + e->at, text, n) == 0;
}

static uint32_t read_value(struct edn *e, int depth);

static bool more(struct edn *e, int depth)
{
    while (e->at < e->in.len && !*e->fault) {
        uint8_t c = e->in.base[e->at];
        if (c > ',' && c != ';') /* Most are. */
            return true;
        if (c == ';') {
            skip_line(e);
        } else if (c == '#' && follows(e, "#_")) {
            e->at += 2;
            if (depth > EDN_DEPTH_MAX || !more(e, depth + 1) || !read_value(e, depth + 1))
                (void)fault(e, "#_ is not followed by a value");
        } else if (c == ' ' || (c >= '\t' && c <= '\r') || c == ',') {
            e->line += c == '\n';
            e->at++;
        } else {
            return true;
        }
    }
    return false;
}

bool edn_more(struct edn *e)
{
    return more(e, 0);
}

static uint32_t add(struct edn *e, enum edn_kind kind, size_t begin)
{
    if (e->n >= EDN_VALUES_MAX)
        return fault(e, "an operation contains more than 1,048,576 values");
    if (e->n >= e->cap) {
        uint32_t cap = e->cap ? 2 * e->cap : 64;
        e->values = must_grow(e->values, e->cap, cap, sizeof *e->values);
        e->cap = cap;
    }
    e->values[e->n] = (struct edn_value){.kind = kind, .begin = begin, .len = e->text.len - begin};
    return e->n++;
}

static void put_point(struct buf *b, uint32_t p)
{
    uint8_t utf8[4];
    buf_append(b, bytes_of(utf8, utf8_encode(p, utf8)));
}

/* Behind the backslash. */
static bool read_escape(struct edn *e)
{
    static const char names[] = "ntrbf\"\\/";
    static const char bytes[] = "\n\t\r\b\f\"\\/";
    if (e->at >= e->in.len)
        return false;
    char c = (char)e->in.base[e->at++];
    const char *known = c ? strchr(names, c) : NULL;
    if (known) {
        buf_append(&e->text, bytes_of(bytes + (known - names), 1));
        return true;
    }
    char hex[5] = "";
    if (c != 'u' || e->in.len - e->at < 4)
        return false;
    memcpy(hex, e->in.base + e->at, 4);
    char *end;
    unsigned long point = strtoul(hex, &end, 16);
    e->at += 4;
    put_point(&e->text, (uint32_t)point);
    return end == hex + 4;
}

static uint32_t read_string(struct edn *e)
{
    size_t begin = e->text.len;
    for (e->at++; e->at < e->in.len;) {
        uint8_t c = e->in.base[e->at++];
        if (c == '"')
            return add(e, EDN_STRING, begin);
        if (c == '\n')
            e->line++;
        if (c != '\\')
            buf_append(&e->text, bytes_of(&c, 1));
        else if (!read_escape(e))
            return fault(e, "a string contains an invalid escape sequence");
    }
    return fault(e, "a string is missing its closing quote");
}

/* Asked of every byte. */
static bool ends_word(uint8_t c)
{
    static const bool ends[256] = {
        [','] = true, [';'] = true, ['"'] = true, ['('] = true, [')'] = true,
        ['['] = true, [']'] = true, ['{'] = true, ['}'] = true};
    return c <= ' ' || ends[c];
}

/* Behind #" and #<, up to their ends: as it stands. */
static uint32_t read_raw(struct edn *e, char end)
{
    size_t from = e->text.len;
    for (e->at += 2; e->at < e->in.len && e->in.base[e->at] != '\n'; e->at++) {
        uint8_t c = e->in.base[e->at];
        bool last = e->at + 1 == e->in.len || ends_word(e->in.base[e->at + 1]);
        if (c == (uint8_t)end && (last || end == '"')) {
            e->at++;
            return add(e, EDN_STRING, from);
        }
        buf_append(&e->text, bytes_of(&c, 1));
        if (c == '\\' && end == '"' && e->at + 1 < e->in.len)
            buf_append(&e->text, bytes_of(e->in.base + ++e->at, 1));
    }
    return fault(e, "a value that begins with # is not closed");
}

static enum edn_kind kind_of_word(struct bytes word)
{
    uint8_t c = word.base[0];
    bool sign = (c == '-' || c == '+') && word.len > 1;
    uint8_t digit = word.base[sign ? 1 : 0];
    if (c == ':')
        return EDN_KEYWORD;
    if (digit >= '0' && digit <= '9')
        return EDN_NUMBER;
    bool nil = bytes_equal(word, bytes_str("nil")) || bytes_equal(word, bytes_str("null"));
    return nil ? EDN_NIL : EDN_SYMBOL;
}

static uint32_t read_word(struct edn *e)
{
    size_t from = e->at, at = from + (e->in.base[from] == '\\' ? 2 : 0); /* Whatever it is. */
    while (at < e->in.len && !ends_word(e->in.base[at]))
        at++;
    e->at = at < e->in.len ? at : e->in.len;
    struct bytes word = bytes_of(e->in.base + from, e->at - from);
    if (word.len == 0)
        return fault(e, e->in.base[from] < ' '
                            ? "found an unexpected control character"
                            : "a closing bracket has no matching opening bracket");
    enum edn_kind kind = kind_of_word(word);
    bool skip = kind == EDN_KEYWORD || (kind == EDN_NUMBER && word.base[0] == '+');
    if (kind == EDN_NUMBER && word.base[word.len - 1] == 'N')
        word.len--;
    uint32_t value = add(e, kind, e->text.len);
    e->values[value].begin = IN_PLACE | (from + skip);
    e->values[value].len = word.len - skip;
    return value;
}

/* After the key of a map. In {"n1" :ok} the colon begins a keyword; in {"n1" : 5} it is JSON. */
static void skip_json_colon(struct edn *e, int depth)
{
    bool adjacent = follows(e, ":");
    if (!adjacent && (!more(e, depth) || !follows(e, ":")))
        return;
    uint8_t next = e->at + 1 < e->in.len ? e->in.base[e->at + 1] : ' ';
    if (adjacent || ends_word(next) || next == '-' || (next >= '0' && next <= '9') ||
        follows(e, ":null") || follows(e, ":true") || follows(e, ":false"))
        e->at++;
}

static uint32_t read_many(struct edn *e, enum edn_kind kind, char close, int depth)
{
    uint32_t whole = add(e, kind, e->text.len);
    uint32_t last = 0;
    e->at++;
    while (whole && more(e, depth)) {
        if (e->in.base[e->at] == (uint8_t)close) {
            e->at++;
            if (kind == EDN_MAP && e->values[whole].n % 2)
                return fault(e, "a map has a key without a value");
            return whole;
        }
        uint32_t child = read_value(e, depth + 1);
        if (!child)
            return 0;
        if (last)
            e->values[last].next = child;
        else
            e->values[whole].first = child;
        e->values[whole].n++;
        last = child;
        if (kind == EDN_MAP && e->values[child].kind == EDN_STRING && e->values[whole].n % 2)
            skip_json_colon(e, depth);
    }
    return fault(e, "a bracket is not closed");
}

/* A tag says what kind of thing follows, in Clojure, and ^ what else is known of it: here it is
 * what it looks like. */
static bool skip_tags(struct edn *e, int depth)
{
    while (e->at < e->in.len) {
        uint8_t c = e->in.base[e->at];
        if (c == '^') {
            e->at++;
            if (!more(e, depth) || !read_value(e, depth + 1))
                return false;
        } else if (c == '#' && !follows(e, "#{") && !follows(e, "##") && !follows(e, "#\"") &&
                   !follows(e, "#<")) {
            while (e->at < e->in.len && !ends_word(e->in.base[e->at]))
                e->at++;
        } else if (c == '\'') {
            e->at++;
        } else {
            return true;
        }
        if (!more(e, depth))
            return false;
    }
    return false;
}

bool edn_tags(struct edn *e)
{
    return skip_tags(e, 0) || fault(e, "a tag is not followed by a value");
}

static uint32_t read_value(struct edn *e, int depth)
{
    if (depth > EDN_DEPTH_MAX)
        return fault(e, "brackets are nested too deeply");
    if (!skip_tags(e, depth))
        return fault(e, "a tag is not followed by a value");
    switch (e->in.base[e->at]) {
    case '"':
        return read_string(e);
    case '[':
        return read_many(e, EDN_VECTOR, ']', depth);
    case '(':
        return read_many(e, EDN_VECTOR, ')', depth);
    case '{':
        return read_many(e, EDN_MAP, '}', depth);
    case '#':
        if (follows(e, "#{")) {
            e->at++;
            uint32_t set = read_many(e, EDN_VECTOR, '}', depth);
            if (set)
                e->values[set].is_set = true;
            return set;
        }
        return follows(e, "##") ? read_word(e) : read_raw(e, follows(e, "#<") ? '>' : '"');
    default:
        return read_word(e);
    }
}

uint32_t edn_read(struct edn *e)
{
    uint32_t value = edn_more(e) ? read_value(e, 0) : fault(e, "a value is missing");
    return *e->fault ? 0 : value;
}

struct bytes edn_text(const struct edn *e, uint32_t value)
{
    const struct edn_value *v = &e->values[value];
    const uint8_t *base = v->begin & IN_PLACE ? e->in.base : e->text.base;
    return v->len ? bytes_of(base + (v->begin & ~IN_PLACE), v->len) : bytes_of("", 0);
}

bool edn_is(const struct edn *e, uint32_t value, enum edn_kind kind, const char *text)
{
    return value && e->values[value].kind == kind &&
           bytes_equal(edn_text(e, value), bytes_str(text));
}

bool edn_says(const struct edn *e, uint32_t value, const char *text)
{
    enum edn_kind kind = value ? e->values[value].kind : EDN_NIL;
    return (kind == EDN_KEYWORD || kind == EDN_STRING) &&
           bytes_equal(edn_text(e, value), bytes_str(text));
}

static void print_string(struct bytes text, struct buf *into)
{
    buf_append(into, bytes_str("\""));
    for (size_t i = 0; i < text.len; i++) {
        if (text.base[i] == '"' || text.base[i] == '\\' || text.base[i] < ' ')
            buf_printf(into, "\\u%04x", text.base[i]);
        else
            buf_append(into, bytes_of(text.base + i, 1));
    }
    buf_append(into, bytes_str("\""));
}

bool edn_print(const struct edn *e, uint32_t value, struct buf *into)
{
    const struct edn_value *v = &e->values[value];
    if (v->kind == EDN_MAP || v->is_set)
        return false;
    if (v->kind == EDN_STRING) {
        print_string(edn_text(e, value), into);
    } else if (v->kind == EDN_VECTOR) {
        buf_append(into, bytes_str("["));
        for (uint32_t child = v->first; child; child = e->values[child].next) {
            buf_append(into, bytes_str(child == v->first ? "" : " "));
            if (!edn_print(e, child, into))
                return false;
        }
        buf_append(into, bytes_str("]"));
    } else {
        buf_append(into, bytes_str(v->kind == EDN_KEYWORD ? ":" : ""));
        buf_append(into, v->kind == EDN_NIL ? bytes_str("nil") : edn_text(e, value));
    }
    return true;
}

uint32_t edn_get(const struct edn *e, uint32_t map, const char *keyword)
{
    for (uint32_t key = e->values[map].first; key; key = e->values[e->values[key].next].next)
        if (edn_says(e, key, keyword))
            return e->values[key].next;
    return 0;
}

uint32_t edn_child(const struct edn *e, uint32_t value, uint32_t i)
{
    uint32_t child = e->values[value].first;
    while (child && i-- > 0)
        child = e->values[child].next;
    return child;
}
