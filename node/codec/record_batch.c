#include "codec/record_batch.h"

#include "base/crc32c.h"
#include "base/wire.h"
#include "codec/big_endian.h"

#include <string.h>

/* Where the fields of a batch lie. */
enum {
    BASE_OFFSET = 0,
    LENGTH = 8, /* Of all behind it. */
    LEADER_EPOCH = 12,
    MAGIC = 16,
    CHECKSUM = 17, /* Of all behind it. */
    ATTRIBUTES = 21,
    LAST_OFFSET_DELTA = 23,
    BASE_TIMESTAMP = 27,
    MAX_TIMESTAMP = 35,
    PRODUCER_ID = 43,
    PRODUCER_EPOCH = 51,
    BASE_SEQUENCE = 53,
    COUNT = 57,
};

enum {
    FORMAT = 2,
    RECORD_MIN = 7,        /* Bytes of one without key, value and headers. */
    RECORD_EXTRA_MAX = 64, /* Beyond key, value and headers. */
    MARKER_KEY = 4,
    MARKER_VALUE = 6,
};

int record_batch_read(struct bytes b, struct record_batch *batch)
{
    if (b.len <= MAGIC)
        return 0;
    const uint8_t *at = b.base;
    int64_t length = get_big(at + LENGTH, 4);
    if (at[MAGIC] != FORMAT)
        return at[MAGIC] < FORMAT ? ERROR_UNSUPPORTED : ERROR_MALFORMED;
    if (length < RECORD_BATCH_HEAD - LEADER_EPOCH)
        return ERROR_MALFORMED;
    size_t size = LEADER_EPOCH + (size_t)length;
    if (b.len < size)
        return 0;
    *batch = (struct record_batch){
        .base_offset = get_big(at + BASE_OFFSET, 8),
        .leader_epoch = (int32_t)get_big(at + LEADER_EPOCH, 4),
        .checksum = (uint32_t)get_big(at + CHECKSUM, 4),
        .attributes = (uint16_t)get_big(at + ATTRIBUTES, 2),
        .last_offset_delta = (int32_t)get_big(at + LAST_OFFSET_DELTA, 4),
        .base_timestamp = get_big(at + BASE_TIMESTAMP, 8),
        .max_timestamp = get_big(at + MAX_TIMESTAMP, 8),
        .producer_id = get_big(at + PRODUCER_ID, 8),
        .producer_epoch = (int16_t)get_big(at + PRODUCER_EPOCH, 2),
        .base_sequence = (int32_t)get_big(at + BASE_SEQUENCE, 4),
        .count = (uint32_t)get_big(at + COUNT, 4),
        .packed = bytes_of(at + RECORD_BATCH_HEAD, size - RECORD_BATCH_HEAD),
        .whole = bytes_of(at, size),
    };
    bool possible = batch->last_offset_delta >= 0 && batch->base_offset >= 0 &&
                    batch->base_offset <= INT64_MAX - batch->last_offset_delta &&
                    batch->count <= (uint32_t)batch->last_offset_delta + 1;
    return possible ? 1 : ERROR_MALFORMED;
}

bool record_batch_sound(const struct record_batch *batch)
{
    return batch->checksum ==
           crc32c(0, batch->whole.base + ATTRIBUTES, batch->whole.len - ATTRIBUTES);
}

static bool take_number(struct wire *w, int64_t *v)
{
    uint64_t bits = 0;
    if (!w->at || !wire_take(w, &bits))
        return false;
    *v = wire_zigzag(bits);
    return true;
}

static bool take_bytes(struct wire *w, struct bytes *b)
{
    int64_t n = 0;
    if (!take_number(w, &n) || n < -1 || n > w->end - w->at)
        return false;
    *b = n < 0 ? bytes_of(NULL, 0) : bytes_of(w->at, (size_t)n);
    w->at += b->len;
    return true;
}

bool record_header(struct bytes *headers, struct bytes *key, struct bytes *value)
{
    struct wire w = wire_of(*headers);
    if (headers->len == 0 || !take_bytes(&w, key) || !take_bytes(&w, value))
        return false;
    *headers = bytes_of(w.at, (size_t)(w.end - w.at));
    return true;
}

static bool headers_fit(struct bytes headers, uint32_t n)
{
    struct bytes key, value;
    while (n > 0 && record_header(&headers, &key, &value) && key.base)
        n--;
    return n == 0 && headers.len == 0;
}

static bool take_record(struct wire *all, const struct record_batch *batch, struct record *r)
{
    struct bytes whole = {0};
    int64_t since = 0, delta = 0, headers = 0;
    if (!take_bytes(all, &whole) || whole.len == 0)
        return false;
    struct wire w = wire_of(whole);
    w.at++; /* Attributes, of which there are none yet. */
    if (!take_number(&w, &since) || !take_number(&w, &delta) || !take_bytes(&w, &r->key) ||
        !take_bytes(&w, &r->value) || !take_number(&w, &headers) || headers < 0 ||
        headers > w.end - w.at || delta < 0 || delta > batch->last_offset_delta)
        return false;
    r->offset = batch->base_offset + delta;
    r->timestamp = batch->attributes & RECORD_BATCH_LOG_APPEND_TIME
                       ? batch->max_timestamp
                       : (int64_t)((uint64_t)batch->base_timestamp + (uint64_t)since);
    r->headers_n = (uint32_t)headers;
    r->headers = bytes_of(w.at, (size_t)(w.end - w.at));
    return headers_fit(r->headers, r->headers_n);
}

int record_batch_unpack(const struct record_batch *batch, struct arena *a, struct record **records)
{
    enum compression by = batch->attributes & RECORD_BATCH_COMPRESSION;
    struct bytes plain =
        batch->count > 0 ? compression_unpack(by, batch->packed, a) : bytes_of(NULL, 0);
    if (batch->count > plain.len / RECORD_MIN)
        return ERROR_MALFORMED;
    *records = arena_alloc(a, batch->count * sizeof **records);
    if (!*records)
        return ERROR_TOO_LARGE;
    struct wire w = wire_of(plain);
    for (uint32_t i = 0; i < batch->count; i++) {
        struct record *r = &(*records)[i];
        if (!take_record(&w, batch, r) || (i > 0 && r->offset <= r[-1].offset))
            return ERROR_MALFORMED;
    }
    return w.at == w.end ? 0 : ERROR_MALFORMED;
}

bool record_batch_summarize(const struct record_batch *batch, struct arena *a,
                            struct record_summary *summary)
{
    enum compression by = batch->attributes & RECORD_BATCH_COMPRESSION;
    struct wire w = wire_of(compression_unpack(by, batch->packed, a));
    int64_t previous = -1;
    *summary = (struct record_summary){
        .min_timestamp = INT64_MAX, .max_timestamp = INT64_MIN, .all_have_keys = true};
    for (uint32_t i = 0; i < batch->count; i++) {
        struct record r = {0};
        if (!take_record(&w, batch, &r) || r.offset <= previous)
            return false;
        previous = r.offset;
        summary->all_have_keys = summary->all_have_keys && r.key.base;
        if (r.timestamp < summary->min_timestamp)
            summary->min_timestamp = r.timestamp;
        if (r.timestamp > summary->max_timestamp)
            summary->max_timestamp = r.timestamp;
    }
    return w.at && w.at == w.end;
}

bool record_batch_set_max_timestamp(struct record_batch *batch, int64_t timestamp, struct arena *a)
{
    size_t size = batch->whole.len;
    uint8_t *at = arena_alloc(a, size);
    if (!at)
        return false;
    memcpy(at, batch->whole.base, size);
    put_big(at + ATTRIBUTES, 2, batch->attributes);
    put_big(at + MAX_TIMESTAMP, 8, timestamp);
    put_big(at + CHECKSUM, 4, crc32c(0, at + ATTRIBUTES, size - ATTRIBUTES));
    return record_batch_read(bytes_of(at, size), batch) == 1;
}

void record_batch_place(uint8_t *batch, int64_t base_offset, int32_t leader_epoch)
{
    put_big(batch + BASE_OFFSET, 8, base_offset);
    put_big(batch + LEADER_EPOCH, 4, leader_epoch);
}

static uint8_t *put_number(uint8_t *at, int64_t v)
{
    return wire_put_varint(at, (uint64_t)v << 1 ^ (v < 0 ? UINT64_MAX : 0));
}

static uint8_t *put_raw(uint8_t *at, struct bytes b)
{
    if (b.len > 0)
        memcpy(at, b.base, b.len);
    return at + b.len;
}

static uint8_t *put_record(uint8_t *at, const struct record_batch *batch, const struct record *r)
{
    uint8_t head[RECORD_EXTRA_MAX], behind_key[WIRE_VARINT_MAX], behind_value[WIRE_VARINT_MAX];
    uint8_t *h = head;
    *h++ = 0;
    h = put_number(h, (int64_t)((uint64_t)r->timestamp - (uint64_t)batch->base_timestamp));
    h = put_number(h, r->offset - batch->base_offset);
    h = put_number(h, r->key.base ? (int64_t)r->key.len : -1);
    uint8_t *k = put_number(behind_key, r->value.base ? (int64_t)r->value.len : -1);
    uint8_t *v = put_number(behind_value, r->headers_n);
    struct bytes parts[] = {bytes_of(head, (size_t)(h - head)),
                            r->key,
                            bytes_of(behind_key, (size_t)(k - behind_key)),
                            r->value,
                            bytes_of(behind_value, (size_t)(v - behind_value)),
                            r->headers};
    enum { PARTS = sizeof parts / sizeof parts[0] };
    size_t size = 0;
    for (size_t i = 0; i < PARTS; i++)
        size += parts[i].len;
    at = put_number(at, (int64_t)size);
    for (size_t i = 0; i < PARTS; i++)
        at = put_raw(at, parts[i]);
    return at;
}

static struct bytes put_records(const struct record_batch *batch, const struct record *records,
                                struct arena *a)
{
    size_t most = 1;
    for (uint32_t i = 0; i < batch->count; i++)
        most +=
            RECORD_EXTRA_MAX + records[i].key.len + records[i].value.len + records[i].headers.len;
    uint8_t *plain = arena_alloc(a, most), *at = plain;
    for (uint32_t i = 0; plain && i < batch->count; i++)
        at = put_record(at, batch, &records[i]);
    return bytes_of(plain, (size_t)(at - plain));
}

struct bytes record_batch_write(const struct record_batch *batch, const struct record *records,
                                struct arena *a)
{
    struct bytes packed = put_records(batch, records, a);
    if (packed.base && batch->count > 0)
        packed = compression_pack(batch->attributes & RECORD_BATCH_COMPRESSION, packed, a);
    size_t size = RECORD_BATCH_HEAD + packed.len;
    uint8_t *at = packed.base && size <= INT32_MAX ? arena_alloc(a, size) : NULL;
    if (!at)
        return bytes_of(NULL, 0);
    record_batch_place(at, batch->base_offset, batch->leader_epoch);
    put_big(at + LENGTH, 4, (int64_t)size - LEADER_EPOCH);
    at[MAGIC] = FORMAT;
    uint16_t packed_by = batch->count > 0 ? 0 : RECORD_BATCH_COMPRESSION;
    put_big(at + ATTRIBUTES, 2, batch->attributes & ~packed_by);
    put_big(at + LAST_OFFSET_DELTA, 4, batch->last_offset_delta);
    put_big(at + BASE_TIMESTAMP, 8, batch->base_timestamp);
    put_big(at + MAX_TIMESTAMP, 8, batch->max_timestamp);
    put_big(at + PRODUCER_ID, 8, batch->producer_id);
    put_big(at + PRODUCER_EPOCH, 2, batch->producer_epoch);
    put_big(at + BASE_SEQUENCE, 4, batch->base_sequence);
    put_big(at + COUNT, 4, batch->count);
    (void)put_raw(at + RECORD_BATCH_HEAD, packed);
    put_big(at + CHECKSUM, 4, crc32c(0, at + ATTRIBUTES, size - ATTRIBUTES));
    return bytes_of(at, size);
}

/* Key and value begin with a version of two bytes, which is 0. */
struct bytes record_marker_write(const struct record_marker *m, struct arena *a)
{
    uint8_t key[MARKER_KEY] = {0}, value[MARKER_VALUE] = {0};
    put_big(key + 2, 2, m->committed);
    put_big(value + 2, 4, m->coordinator_epoch);
    struct record record = {.timestamp = m->timestamp,
                            .key = bytes_of(key, sizeof key),
                            .value = bytes_of(value, sizeof value)};
    struct record_batch batch = {.attributes = RECORD_BATCH_TRANSACTIONAL | RECORD_BATCH_CONTROL,
                                 .base_timestamp = m->timestamp,
                                 .max_timestamp = m->timestamp,
                                 .producer_id = m->producer_id,
                                 .producer_epoch = m->producer_epoch,
                                 .base_sequence = -1,
                                 .count = 1};
    return record_batch_write(&batch, &record, a);
}

bool record_marker_read(const struct record_batch *batch, struct record_marker *m)
{
    struct record r = {0};
    struct wire w = wire_of(batch->packed);
    if (!(batch->attributes & RECORD_BATCH_CONTROL) || batch->count != 1 ||
        batch->attributes & RECORD_BATCH_COMPRESSION || !take_record(&w, batch, &r) ||
        r.key.len < MARKER_KEY || r.value.len < MARKER_VALUE)
        return false;
    int64_t type = get_big(r.key.base + 2, 2);
    *m = (struct record_marker){.producer_id = batch->producer_id,
                                .producer_epoch = batch->producer_epoch,
                                .coordinator_epoch = (int32_t)get_big(r.value.base + 2, 4),
                                .timestamp = r.timestamp,
                                .committed = type == 1};
    return type == 0 || type == 1;
}
