/* Messages of types that the observer was not compiled for, split into their fields. */
#include "base/utf8.h"
#include "timeline/schema/types.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/check.h"

const struct type_field *type_field_by_number(const struct schema_type *t, uint32_t number)
{
    for (uint32_t i = 0; !t->is_enum && i < t->n; i++)
        if (t->fields[i].number == number)
            return &t->fields[i];
    return NULL;
}

enum wire_type wire_type_of(int field_type)
{
    switch (field_type) {
    case FIELD_TYPE(DOUBLE):
    case FIELD_TYPE(FIXED64):
    case FIELD_TYPE(SFIXED64):
        return WIRE_FIXED64;
    case FIELD_TYPE(FLOAT):
    case FIELD_TYPE(FIXED32):
    case FIELD_TYPE(SFIXED32):
        return WIRE_FIXED32;
    case FIELD_TYPE(STRING):
    case FIELD_TYPE(BYTES):
    case FIELD_TYPE(MESSAGE):
        return WIRE_BYTES;
    default:
        return WIRE_VARINT;
    }
}

struct reading_state {
    struct occurrences *o;
    uint32_t cap;
};

static bool note(struct reading_state *r, uint32_t field, const struct wire_field *wire)
{
    struct occurrences *o = r->o;
    if (o->n == SCHEMA_OCCURRENCES_MAX) {
        o->torn = true;
        return false;
    }
    if (o->n == r->cap) {
        r->cap = r->cap ? r->cap * 2 : 16;
        o->all = realloc(o->all, r->cap * sizeof *o->all);
        CHECK(o->all);
    }
    o->all[o->n] = (struct occurrence){field, o->n, *wire};
    o->n++;
    return true;
}

/* The elements of a packed field, each as if it stood alone. */
static bool note_packed(struct reading_state *r, uint32_t field, enum wire_type type,
                        const struct wire_field *wire)
{
    const uint8_t *at = wire->bytes.base, *end = wire_end(wire->bytes);
    while (at < end) {
        struct wire_field element = {.number = wire->number, .type = type};
        size_t left = (size_t)(end - at);
        if (type == WIRE_VARINT) {
            at = wire_varint(at, end, &element.value);
        } else if (left >= (type == WIRE_FIXED64 ? 8 : 4)) {
            element.value = type == WIRE_FIXED64 ? get_u64(at) : get_u32(at);
            at += type == WIRE_FIXED64 ? 8 : 4;
        } else {
            at = NULL;
        }
        if (!at) {
            r->o->torn = true;
            return false;
        }
        if (!note(r, field, &element))
            return false;
    }
    return true;
}

static int by_field(const void *a, const void *b)
{
    const struct occurrence *x = a, *y = b;
    if (x->field != y->field)
        return x->field < y->field ? -1 : 1;
    if (x->wire.number != y->wire.number) /* Unknown ones. */
        return x->wire.number < y->wire.number ? -1 : 1;
    return x->order < y->order ? -1 : 1;
}

void occurrences_read(const struct schema_type *t, struct bytes message, struct occurrences *o)
{
    *o = (struct occurrences){0};
    struct reading_state r = {.o = o};
    const uint8_t *at = message.base, *end = wire_end(message);
    while (at < end) {
        struct wire_field f;
        at = wire_next(at, end, &f);
        if (!at) {
            o->torn = true;
            break;
        }
        const struct type_field *field = type_field_by_number(t, f.number);
        uint32_t index = field ? (uint32_t)(field - t->fields) : t->n;
        enum wire_type type = field ? wire_type_of(field->type) : f.type;
        bool packed = field && field->repeated && type != WIRE_BYTES && f.type == WIRE_BYTES;
        if (!packed && f.type != type)
            index = t->n; /* Not what the schema says: as good as unknown. */
        if (packed ? !note_packed(&r, index, type, &f) : !note(&r, index, &f))
            break;
    }
    if (o->n > 1)
        qsort(o->all, o->n, sizeof *o->all, by_field);
}

const char *schema_case(const struct schema_type *t, struct bytes body)
{
    struct wire_field f;
    if (body.len == 0 || !wire_next(body.base, body.base + body.len, &f))
        return NULL;
    const struct type_field *field = type_field_by_number(t, f.number);
    if (!field || field->implicit || field->repeated)
        return NULL;
    if (!field->message || field->message->is_enum)
        return field->name;
    const char *dot = strrchr(field->message->name, '.');
    return dot ? dot + 1 : field->message->name;
}

uint32_t schema_label_field(const struct schema_type *t)
{
    for (uint32_t i = 0; t && !t->is_enum && i < t->n; i++)
        if (t->fields[i].type == FIELD_TYPE(STRING) && strcmp(t->fields[i].name, "type") == 0)
            return t->fields[i].number;
    return 0;
}

const char *schema_label(const struct schema_type *t, struct bytes body,
                         char room[SCHEMA_LABEL_SIZE])
{
    uint32_t field = schema_label_field(t);
    if (!field)
        return schema_case(t, body);
    struct bytes label = wire_bytes(body, field);
    label.len = label.len < SCHEMA_LABEL_SIZE ? label.len : SCHEMA_LABEL_SIZE - 1;
    return label.len > 0 ? utf8_printable(label, false, room) : NULL;
}

static double float_of(uint64_t bits)
{
    uint32_t low = (uint32_t)bits;
    float value;
    memcpy(&value, &low, sizeof value);
    return (double)value;
}

static double double_of(uint64_t bits)
{
    double value;
    memcpy(&value, &bits, sizeof value);
    return value;
}

double schema_wire_number(int type, uint64_t bits)
{
    switch (type) {
    case FIELD_TYPE(DOUBLE):
        return double_of(bits);
    case FIELD_TYPE(FLOAT):
        return float_of(bits);
    case FIELD_TYPE(INT32):
    case FIELD_TYPE(SFIXED32):
    case FIELD_TYPE(ENUM):
        return (double)(int32_t)bits;
    case FIELD_TYPE(INT64):
    case FIELD_TYPE(SFIXED64):
        return (double)(int64_t)bits;
    case FIELD_TYPE(SINT32):
    case FIELD_TYPE(SINT64):
        return (double)wire_zigzag(bits);
    case FIELD_TYPE(UINT32):
        return (double)(uint32_t)bits;
    case FIELD_TYPE(BOOL):
        return bits != 0;
    default:
        return (double)bits;
    }
}

static const struct type_field *field_by_name(const struct schema_type *t, const char *name,
                                              size_t len)
{
    for (uint32_t i = 0; !t->is_enum && i < t->n; i++)
        if (strncmp(t->fields[i].name, name, len) == 0 && t->fields[i].name[len] == 0)
            return &t->fields[i];
    return NULL;
}

/* The last one counts, where a singular field occurs twice. */
static bool wire_last(struct bytes message, uint32_t number, enum wire_type type,
                      struct wire_field *last)
{
    const uint8_t *at = message.base, *end = wire_end(message);
    bool found = false;
    while (at < end) {
        struct wire_field f;
        at = wire_next(at, end, &f);
        if (!at)
            return false;
        if (f.number == number && f.type == type) {
            *last = f;
            found = true;
        }
    }
    return found;
}

/* The i-th of a list, from 0. */
static bool wire_element(const struct schema_type *t, struct bytes message,
                         const struct type_field *field, uint32_t i, struct wire_field *element)
{
    struct occurrences all;
    bool found = false;
    occurrences_read(t, message, &all);
    for (uint32_t k = 0; k < all.n && !found; k++)
        if (all.all[k].field == (uint32_t)(field - t->fields) && i-- == 0) {
            *element = all.all[k].wire;
            found = true;
        }
    free(all.all);
    return found;
}

/* Where the path goes on with a number, ".2": an element of a list. Returns what it is long. */
static size_t path_index(const char *path, uint32_t *index)
{
    size_t len = *path == '.' ? strspn(path + 1, "0123456789") : 0;
    bool whole = len > 0 && len < 9 && (path[len + 1] == '.' || path[len + 1] == 0);
    *index = whole ? (uint32_t)strtoul(path + 1, NULL, 10) : 0;
    return whole ? len + 1 : 0;
}

/* Reads a text if `text` is not NULL, and a number otherwise. */
static bool read_path(const struct schema_type *t, struct bytes body, const char *path,
                      double *value, struct bytes *text)
{
    for (int depth = 0; depth < SCHEMA_DEPTH_MAX; depth++) {
        size_t len = strcspn(path, ".");
        const struct type_field *field = field_by_name(t, path, len);
        if (!field)
            return false;
        enum wire_type type = wire_type_of(field->type);
        struct wire_field f = {0};
        uint32_t index;
        size_t listed = field->repeated ? path_index(path + len, &index) : 0;
        bool there = listed ? wire_element(t, body, field, index, &f)
                            : wire_last(body, field->number, type, &f);
        len += listed;
        if (path[len] == 0 && text) {
            *text = there ? f.bytes : bytes_str("");
            return type == WIRE_BYTES && !field->message && (there || !field->repeated);
        }
        if (path[len] == 0) {
            if (type == WIRE_BYTES || (!there && !field->implicit))
                return false;
            *value = there ? schema_wire_number(field->type, f.value) : 0;
            return true;
        }
        if (!there || type != WIRE_BYTES || !field->message || field->message->is_enum)
            return false;
        t = field->message;
        body = f.bytes;
        path += len + 1;
    }
    return false;
}

void schema_words(const struct schema_type *t, struct bytes body, const char *name, char *into,
                  size_t size)
{
    const struct type_field *field = field_by_name(t, name, strlen(name));
    double value = 0;
    into[0] = 0;
    if (!field || !field->message || field->repeated || !schema_number(t, body, name, &value) ||
        !(fabs(value) < 1e9))
        return;
    const char *word = schema_enum_name(field->message, (int32_t)value);
    snprintf(into, size, "%s", word ? word : "");
    for (char *c = into; *c; c++)
        *c = *c == '_' ? ' ' : (char)tolower((unsigned char)*c);
}

bool schema_number(const struct schema_type *t, struct bytes body, const char *path, double *value)
{
    return read_path(t, body, path, value, NULL);
}

bool schema_string(const struct schema_type *t, struct bytes body, const char *path,
                   struct bytes *text)
{
    double unused;
    return read_path(t, body, path, &unused, text);
}
