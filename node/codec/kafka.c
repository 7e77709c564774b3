#include "codec/kafka.h"

#include "base/check.h"
#include "base/wire.h"
#include "codec/big_endian.h"
#include "codec/kafka_errors.h"

#include <stdio.h>
#include <string.h>

enum kind { BOOL, I8, I16, I32, I64, UUID, STRING, BYTES, I32S, I64S, STRINGS, STRUCTS };

struct field {
    const char *name; /* NULL behind the last. */
    enum kind kind;
    size_t offset;
    int from, to; /* Versions that have it. */
    bool or_null;
    int64_t otherwise; /* In the others. */
    const struct field *(*element)(void);
    size_t element_size;
};

#define ALL                  .from = 0, .to = INT16_MAX
#define FROM(version)        .from = (version), .to = INT16_MAX
#define BETWEEN(first, last) .from = (first), .to = (last)
#define OR_NULL              , .or_null = true
#define ELSE(value)          , .otherwise = (value)

/* clang-format off */
#define STRUCT(name) \
    static const struct field *fields_of_##name(void) \
    { \
        typedef struct kafka_##name self; \
        static const struct field fields[] = {
#define FIELD(type, member, versions) {#member, type, offsetof(self, member), versions},
#define LIST(of, member, versions) \
            {#member, STRUCTS, offsetof(self, member), versions, \
             .element = fields_of_##of, .element_size = sizeof(struct kafka_##of)},
#define END \
            {.name = NULL}}; \
        return fields; \
    }
#include "codec/kafka.def"
#undef STRUCT

static const struct api {
    int16_t key, min, max, flexible;
    const char *name;
    const struct field *(*fields[2])(void);
    size_t size[2];
} APIS[] = {
#define API(key, NAME, name, min, max, flexible) \
    {key, min, max, flexible, #name, \
     {fields_of_##name##_request, fields_of_##name##_response}, \
     {sizeof(struct kafka_##name##_request), sizeof(struct kafka_##name##_response)}},
#include "codec/kafka.def"
#undef API
};
/* clang-format on */

enum { APIS_N = sizeof APIS / sizeof APIS[0], SIZE_BYTES = 4 };

/* How a list lies in the struct of any message. */
struct list {
    const void *at;
    uint32_t n;
};

static const struct api *find_api(int key)
{
    for (size_t i = 0; i < APIS_N; i++)
        if (APIS[i].key == key)
            return &APIS[i];
    return NULL;
}

static bool has(const struct api *api, int version)
{
    return api && version >= api->min && version <= api->max;
}

/* ApiVersions is answered before a client knows which headers a broker understands. */
static bool header_has_tags(enum kafka_side side, const struct api *api, int version)
{
    return version >= api->flexible && (side == KAFKA_REQUEST || api->key != KAFKA_API_VERSIONS);
}

static size_t width_of(enum kind kind)
{
    static const size_t width[] = {[BOOL] = 1, [I8] = 1, [I16] = 2, [I32] = 4, [I64] = 8};
    return kind <= I64 ? width[kind] : 0;
}

static void store(enum kind kind, void *into, int64_t v)
{
    if (kind == BOOL)
        *(bool *)into = v != 0;
    else if (kind == I8)
        *(int8_t *)into = (int8_t)v;
    else if (kind == I16)
        *(int16_t *)into = (int16_t)v;
    else if (kind == I32)
        *(int32_t *)into = (int32_t)v;
    else if (kind == I64)
        *(int64_t *)into = v;
}

static int64_t load(enum kind kind, const void *from)
{
    if (kind == BOOL)
        return *(const bool *)from;
    if (kind == I8)
        return *(const int8_t *)from;
    if (kind == I16)
        return *(const int16_t *)from;
    return kind == I32 ? *(const int32_t *)from : *(const int64_t *)from;
}

struct reader {
    const uint8_t *at, *end;
    struct arena *arena;
    int version;
    bool compact;
    int result;
    const char *why;   /* What is wrong, */
    const char *where; /* and with which field. */
};

static bool wrong(struct reader *r, int result, const char *why)
{
    r->result = result;
    r->why = why;
    return false;
}

static bool cut(struct reader *r)
{
    return wrong(r, ERROR_MALFORMED, "extends past the end of the message");
}

static bool read_number(struct reader *r, size_t width, int64_t *v)
{
    if ((size_t)(r->end - r->at) < width)
        return cut(r);
    *v = get_big(r->at, width);
    r->at += width;
    return true;
}

static bool read_varint(struct reader *r, uint64_t *v)
{
    const uint8_t *behind = wire_varint(r->at, r->end, v);
    if (!behind)
        return cut(r);
    r->at = behind;
    return true;
}

/* Of a string, of bytes or of a list: -1 is null. What is longer than all that is left is refused
 * here, before anybody asks for memory. */
static bool read_length(struct reader *r, bool compact, enum kind kind, int64_t *n)
{
    uint64_t one_more = 0;
    if (compact) {
        if (!read_varint(r, &one_more))
            return false;
        *n = one_more > INT32_MAX ? INT32_MAX : (int64_t)one_more - 1;
    } else if (!read_number(r, kind == STRING ? 2 : 4, n))
        return false;
    if (*n < -1 || (kind == STRING && *n > INT16_MAX))
        return wrong(r, ERROR_MALFORMED, "has an invalid length");
    return *n <= r->end - r->at || cut(r);
}

static bool read_bytes(struct reader *r, bool compact, enum kind kind, struct bytes *b)
{
    int64_t n = 0;
    if (!read_length(r, compact, kind, &n))
        return false;
    *b = n < 0 ? bytes_of(NULL, 0) : bytes_of(r->at, (size_t)n);
    r->at += b->len;
    return true;
}

static bool skip_tags(struct reader *r)
{
    uint64_t tags = 0, tag = 0, size = 0;
    if (!read_varint(r, &tags))
        return false;
    for (; tags > 0; tags--) {
        if (!read_varint(r, &tag) || !read_varint(r, &size))
            return false;
        if (size > (uint64_t)(r->end - r->at))
            return cut(r);
        r->at += size;
    }
    return true;
}

/* Of a list of numbers. */
static enum kind element_kind(const struct field *list)
{
    return list->kind == I64S ? I64 : I32;
}

static bool read_fields(struct reader *r, const struct field *f, uint8_t *into);

static bool read_element(struct reader *r, const struct field *list, uint8_t *into)
{
    int64_t v = 0;
    if (list->kind == STRUCTS)
        return read_fields(r, list->element(), into);
    if (list->kind == STRINGS)
        return read_bytes(r, r->compact, STRING, (void *)into);
    if (!read_number(r, width_of(element_kind(list)), &v))
        return false;
    store(element_kind(list), into, v);
    return true;
}

static size_t element_size(const struct field *list)
{
    if (list->kind == STRUCTS)
        return list->element_size;
    return list->kind == STRINGS ? sizeof(struct bytes) : width_of(element_kind(list));
}

static bool read_list(struct reader *r, const struct field *f, void *into)
{
    int64_t n = 0;
    if (!read_length(r, r->compact, f->kind, &n))
        return false;
    if (n < 0)
        return true;
    size_t size = element_size(f), all = (size_t)n * size;
    uint8_t *elements = arena_alloc(r->arena, all);
    if (!elements)
        return wrong(r, ERROR_TOO_LARGE, "has too many elements");
    memset(elements, 0, all);
    for (size_t i = 0; i < (size_t)n; i++)
        if (!read_element(r, f, elements + i * size))
            return false;
    struct list list = {elements, (uint32_t)n};
    memcpy(into, &list, sizeof list);
    return true;
}

static bool read_field(struct reader *r, const struct field *f, void *into)
{
    int64_t v = f->otherwise;
    if (f->kind == UUID) {
        struct kafka_uuid *id = into;
        return read_number(r, sizeof id->high, &id->high) &&
               read_number(r, sizeof id->low, &id->low);
    }
    if (f->kind == STRING || f->kind == BYTES)
        return read_bytes(r, r->compact, f->kind, into);
    if (f->kind > BYTES)
        return read_list(r, f, into);
    if (!read_number(r, width_of(f->kind), &v))
        return false;
    store(f->kind, into, v);
    return true;
}

static bool read_fields(struct reader *r, const struct field *f, uint8_t *into)
{
    for (; f->name; f++) {
        if (r->version < f->from || r->version > f->to) {
            store(f->kind, into + f->offset, f->otherwise);
            continue;
        }
        if (!read_field(r, f, into + f->offset)) {
            r->where = r->where ? r->where : f->name;
            return false;
        }
    }
    return !r->compact || skip_tags(r);
}

int kafka_frame(struct bytes in, size_t *size)
{
    if (in.len < SIZE_BYTES)
        return 0;
    int64_t n = get_big(in.base, SIZE_BYTES);
    if (n < 0 || n > KAFKA_FRAME_MAX - SIZE_BYTES)
        return ERROR_TOO_LARGE;
    *size = SIZE_BYTES + (size_t)n;
    return in.len >= *size;
}

int kafka_frame_api(struct bytes frame)
{
    return frame.len < SIZE_BYTES + 2 ? -1 : (int)get_big(frame.base + SIZE_BYTES, 2);
}

struct bytes kafka_frame_trailer(struct bytes frame)
{
    size_t size = 0;
    CHECK(kafka_frame(frame, &size) == 1);
    return bytes_of(frame.base + size, frame.len - size);
}

/* Up to the body. */
static bool read_head(struct reader *r, enum kafka_side side, struct kafka_message *m)
{
    int64_t api = m->api, version = m->version, correlation = 0;
    if (side == KAFKA_REQUEST && (!read_number(r, 2, &api) || !read_number(r, 2, &version)))
        return false;
    if (!read_number(r, 4, &correlation))
        return false;
    m->api = (int16_t)api;
    m->version = (int16_t)version;
    m->correlation = (int32_t)correlation;
    const struct api *known = find_api(m->api);
    if (!has(known, m->version))
        return wrong(r, ERROR_UNSUPPORTED, "names an API key or a version that is not supported");
    if (side == KAFKA_REQUEST && !read_bytes(r, false, STRING, &m->client))
        return false;
    r->version = m->version;
    r->compact = m->version >= known->flexible;
    return !header_has_tags(side, known, m->version) || skip_tags(r);
}

static bool read_body(struct reader *r, enum kafka_side side, struct kafka_message *m)
{
    const struct api *api = find_api(m->api);
    void *body = arena_alloc(r->arena, api->size[side]);
    if (!body)
        return wrong(r, ERROR_TOO_LARGE, "is too large");
    memset(body, 0, api->size[side]);
    m->body = body;
    return read_fields(r, api->fields[side](), body);
}

/* What lies behind the last field is ignored, as brokers do: some clients send a byte too many. */
int kafka_read(enum kafka_side side, struct bytes frame, struct arena *a, struct kafka_message *m,
               char error[KAFKA_ERROR_MAX])
{
    static const char *const sides[] = {"request", "response"};
    size_t size = 0;
    error[0] = 0;
    if (side == KAFKA_REQUEST)
        *m = (struct kafka_message){.api = -1};
    CHECK(kafka_frame(frame, &size) == 1);
    struct reader r = {.at = frame.base + SIZE_BYTES, .end = frame.base + size, .arena = a};
    if (read_head(&r, side, m) && read_body(&r, side, m))
        return 0;
    const char *name = kafka_api_name(m->api);
    (void)snprintf(error, KAFKA_ERROR_MAX, "Kafka %s %s (API key %d, version %d): the %s%s %s",
                   name ? name : "unknown", sides[side], m->api, m->version,
                   r.where ? "field " : "header", r.where ? r.where : "", r.why);
    return r.result;
}

const uint8_t kafka_elsewhere[1];

struct writer {
    uint8_t *base; /* NULL: only counts. */
    size_t len;
    size_t elsewhere; /* Bytes that others put between. */
    size_t *gaps;
    int version;
    bool compact;
};

static void put(struct writer *w, struct bytes b)
{
    if (w->base && b.len > 0)
        memcpy(w->base + w->len, b.base, b.len);
    w->len += b.len;
}

static void write_number(struct writer *w, size_t width, int64_t v)
{
    uint8_t bytes[8];
    put_big(bytes, sizeof bytes, v);
    put(w, bytes_of(bytes + sizeof bytes - width, width));
}

static void write_varint(struct writer *w, uint64_t v)
{
    uint8_t bytes[WIRE_VARINT_MAX];
    put(w, bytes_of(bytes, (size_t)(wire_put_varint(bytes, v) - bytes)));
}

static void write_length(struct writer *w, bool compact, enum kind kind, bool null, size_t n)
{
    CHECK(n <= (kind == STRING ? INT16_MAX : INT32_MAX));
    if (compact)
        write_varint(w, null ? 0 : n + 1);
    else
        write_number(w, kind == STRING ? 2 : 4, null ? -1 : (int64_t)n);
}

static void write_bytes(struct writer *w, bool compact, enum kind kind, bool or_null,
                        struct bytes b)
{
    write_length(w, compact, kind, or_null && !b.base, b.len);
    if (b.base != kafka_elsewhere) {
        put(w, b);
        return;
    }
    w->elsewhere += b.len;
    if (w->base)
        *w->gaps++ = w->len;
}

static void write_uuid(struct writer *w, const struct kafka_uuid *id)
{
    write_number(w, sizeof id->high, id->high);
    write_number(w, sizeof id->low, id->low);
}

static void write_fields(struct writer *w, const struct field *f, const uint8_t *from);

static void write_list(struct writer *w, const struct field *f, const void *from)
{
    struct list list;
    memcpy(&list, from, sizeof list);
    CHECK(list.at || list.n == 0);
    write_length(w, w->compact, f->kind, f->or_null && !list.at, list.n);
    for (uint32_t i = 0; i < list.n; i++) {
        const void *element = (const uint8_t *)list.at + i * element_size(f);
        if (f->kind == STRUCTS)
            write_fields(w, f->element(), element);
        else if (f->kind == STRINGS)
            write_bytes(w, w->compact, STRING, false, *(const struct bytes *)element);
        else
            write_number(w, width_of(element_kind(f)), load(element_kind(f), element));
    }
}

static void write_fields(struct writer *w, const struct field *f, const uint8_t *from)
{
    for (; f->name; f++) {
        const void *member = from + f->offset;
        if (w->version < f->from || w->version > f->to)
            continue;
        if (f->kind == STRING || f->kind == BYTES)
            write_bytes(w, w->compact, f->kind, f->or_null, *(const struct bytes *)member);
        else if (f->kind == UUID)
            write_uuid(w, member);
        else if (f->kind > BYTES)
            write_list(w, f, member);
        else
            write_number(w, width_of(f->kind), load(f->kind, member));
    }
    if (w->compact)
        write_varint(w, 0); /* No tagged fields. */
}

static void write_message(struct writer *w, enum kafka_side side, const struct kafka_message *m,
                          size_t size)
{
    const struct api *api = find_api(m->api);
    write_number(w, SIZE_BYTES, (int64_t)size - SIZE_BYTES);
    if (side == KAFKA_REQUEST) {
        write_number(w, 2, m->api);
        write_number(w, 2, m->version);
    }
    write_number(w, 4, m->correlation);
    if (side == KAFKA_REQUEST)
        write_bytes(w, false, STRING, true, m->client);
    if (header_has_tags(side, api, m->version))
        write_varint(w, 0);
    w->version = m->version;
    w->compact = m->version >= api->flexible;
    write_fields(w, api->fields[side](), m->body);
}

struct bytes kafka_write(enum kafka_side side, const struct kafka_message *m, struct arena *a)
{
    CHECK(has(find_api(m->api), m->version));
    struct writer count = {0};
    write_message(&count, side, m, 0);
    struct writer w = {.base = arena_alloc(a, count.len), .gaps = m->gaps};
    size_t size = count.len + count.elsewhere;
    if (!w.base || size > KAFKA_FRAME_MAX)
        return bytes_of(NULL, 0);
    write_message(&w, side, m, size);
    return bytes_of(w.base, w.len);
}

static const struct letter {
    const struct field *(*fields)(void);
    size_t size;
} LETTERS[] = {
    [KAFKA_SUBSCRIPTION] = {fields_of_subscription, sizeof(struct kafka_subscription)},
    [KAFKA_ASSIGNMENT] = {fields_of_assignment, sizeof(struct kafka_assignment)},
    [KAFKA_STICKY_USER_DATA] = {fields_of_sticky_user_data, sizeof(struct kafka_sticky_user_data)},
};

const void *kafka_read_letter(enum kafka_letter letter, struct bytes b, struct arena *a)
{
    const struct letter *l = &LETTERS[letter];
    struct reader r = {.at = b.base, .end = b.base + b.len, .arena = a};
    void *body = arena_alloc(a, l->size);
    if (!body || b.len < sizeof(int16_t))
        return NULL;
    memset(body, 0, l->size);
    if (letter != KAFKA_STICKY_USER_DATA)
        r.version = (int)get_big(b.base, sizeof(int16_t));
    return r.version >= 0 && read_fields(&r, l->fields(), body) ? body : NULL;
}

struct bytes kafka_write_letter(enum kafka_letter letter, const void *body, struct arena *a)
{
    const struct field *fields = LETTERS[letter].fields();
    int version = letter == KAFKA_STICKY_USER_DATA ? 0 : *(const int16_t *)body;
    struct writer count = {.version = version};
    write_fields(&count, fields, body);
    struct writer w = {.base = arena_alloc(a, count.len), .version = version};
    if (!w.base)
        return bytes_of(NULL, 0);
    write_fields(&w, fields, body);
    return bytes_of(w.base, w.len);
}

struct bytes kafka_versions(const struct kafka_message *request, bool (*answers)(int api),
                            struct arena *a)
{
    bool known = has(find_api(KAFKA_API_VERSIONS), request->version);
    struct kafka_api_range ranges[APIS_N];
    uint32_t n = 0;
    for (size_t i = 0; i < APIS_N; i++)
        if (!answers || answers(APIS[i].key))
            ranges[n++] = (struct kafka_api_range){APIS[i].key, APIS[i].min, APIS[i].max};
    struct kafka_api_versions_response body = {.error = known ? 0 : KAFKA_UNSUPPORTED_VERSION,
                                               .apis = {ranges, n}};
    struct kafka_message m = {.api = KAFKA_API_VERSIONS,
                              .version = known ? request->version : 0,
                              .correlation = request->correlation,
                              .body = &body};
    return kafka_write(KAFKA_RESPONSE, &m, a);
}

const char *kafka_api_name(int api)
{
    const struct api *known = find_api(api);
    return known ? known->name : NULL;
}
