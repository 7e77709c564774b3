/* JSON (RFC 8259) from a source that is not trusted, parsed by YAJL into a tree in an arena.
 * docs/architecture.md explains the choice of library.
 *
 * Every value keeps the span of text that it came from, so it can be passed on byte for byte.
 * Numbers stay text until they are asked for, so 64-bit integers are exact. The functions that take
 * a value accept NULL, which stands for a missing member, so lookups can be chained. */
#ifndef ORRERY_CODEC_JSON_H
#define ORRERY_CODEC_JSON_H

#include "base/arena.h"

enum { JSON_DEPTH_MAX = 256, JSON_ALL = JSON_DEPTH_MAX };

enum json_type {
    JSON_NULL,
    JSON_FALSE,
    JSON_TRUE,
    JSON_NUMBER,
    JSON_STRING,
    JSON_ARRAY,
    JSON_OBJECT,
};

struct json {
    enum json_type type;
    uint32_t n;               /* The number of elements in an array, or of members in an object. */
    struct bytes raw;         /* The value as it was written, with its quotes or brackets. */
    struct bytes text;        /* A string's contents, unescaped and without a terminator. */
    struct bytes key;         /* The unescaped name, if the value is a member of an object. */
    const struct json *first; /* The first element of an array, or the first member of an object. */
    const struct json *next;  /* The next element or member of the same array or object. */
};

struct json_error {
    size_t offset; /* The byte at which parsing stopped. */
    char why[96];  /* The reason for the error, such as "invalid char in json text". */
};

/* Parses exactly one value. The tree points into `text` and takes 80 bytes of the arena per value.
 * All of the text is validated, but only `levels` levels below the root get nodes (JSON_ALL for all
 * of them). A container on the last level has `raw` and `n`, and its `first` is NULL.
 * Returns NULL if the text is invalid or too deep, or the arena is full. `error` may be NULL. */
const struct json *json_parse(struct arena *arena, struct bytes text, uint32_t levels,
                              struct json_error *error);

static inline bool json_is(const struct json *value, enum json_type type)
{
    return value && value->type == type;
}

/* Returns the object's member named `key`, or NULL. If several have that name, it returns the
 * last. */
const struct json *json_get(const struct json *object, const char *key);
/* Returns whether the value is a string with the given contents. */
bool json_is_text(const struct json *value, const char *text);
/* Reads an integer into *into. Returns false unless the value is a number that fits in 64 bits and
 * has no fraction or exponent. */
bool json_int(const struct json *value, int64_t *into);
/* Returns whether the value is a number of any size that has no fraction or exponent. */
bool json_is_integer(const struct json *value);
/* Describes a value's type for error messages, such as "a string". NULL gives "nothing". */
const char *json_type_name(const struct json *value);

/* Appends a value in canonical form, so that equal values produce equal text. That form has no
 * spaces, sorts members by name, and escapes strings with json_quote(). Numbers stay as written.
 * The value must have been parsed with JSON_ALL. */
void json_canonical(const struct json *value, struct buf *into);
/* Compares two values by their canonical forms. */
bool json_equal(const struct json *a, const struct json *b);
void json_quote(struct bytes text, struct buf *into); /* Appends `text` as a JSON string. */

#endif
