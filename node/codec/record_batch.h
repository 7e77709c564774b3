/* Kafka's record batches, format 2: what producers send, partitions keep and consumers get, byte
 * for byte. A broker fills in the batch's position in its log, which the checksum leaves out, and
 * corrects a wrong maximum timestamp.
 * Source: https://kafka.apache.org/documentation/#recordbatch */
#ifndef ORRERY_CODEC_RECORD_BATCH_H
#define ORRERY_CODEC_RECORD_BATCH_H

#include "base/arena.h"
#include "base/errors.h"
#include "codec/compression.h"

enum {
    RECORD_BATCH_HEAD = 61,
    RECORD_BATCH_PLACE = 21, /* Bytes at its beginning that say where it stands, its length and its
                              * checksum, which is of all behind them. */
    /* Of the attributes; the lowest three bits are an enum compression. */
    RECORD_BATCH_COMPRESSION = 0x07,
    RECORD_BATCH_LOG_APPEND_TIME = 0x08, /* max_timestamp is that of all records. */
    RECORD_BATCH_TRANSACTIONAL = 0x10,
    RECORD_BATCH_CONTROL = 0x20,        /* Holds a marker, which no application is given. */
    RECORD_BATCH_DELETE_HORIZON = 0x40, /* base_timestamp is when tombstones may go (KIP-534). */
};

struct record_batch {
    int64_t base_offset;
    int32_t leader_epoch;
    uint32_t checksum; /* Of all that a broker leaves as it is. */
    uint16_t attributes;
    int32_t last_offset_delta; /* Stays when compaction takes the last record. */
    int64_t base_timestamp;
    int64_t max_timestamp;
    int64_t producer_id; /* -1: none; */
    int16_t producer_epoch;
    int32_t base_sequence; /* so is this. */
    uint32_t count;
    struct bytes packed; /* The records as they were sent. */
    struct bytes whole;  /* The batch itself. */
};

struct record {
    int64_t offset;
    int64_t timestamp;
    struct bytes key;   /* A base of NULL: none. */
    struct bytes value; /* The same: a tombstone. */
    uint32_t headers_n;
    struct bytes headers; /* See record_header(). */
};

/* The first batch in `b`. 1; 0 when it is not whole, as the last of a fetch may be;
 * ERROR_UNSUPPORTED for older formats, ERROR_MALFORMED. */
int record_batch_read(struct bytes b, struct record_batch *batch);

/* Whether its checksum fits its bytes. */
bool record_batch_sound(const struct record_batch *batch);

/* Its records, `count` of them, in the arena; they point there or into the batch. 0,
 * ERROR_TOO_LARGE for the arena, or ERROR_MALFORMED, also for what unpacks to more than that has.
 */
int record_batch_unpack(const struct record_batch *batch, struct arena *a, struct record **records);

struct record_summary {
    int64_t min_timestamp, max_timestamp;
    bool all_have_keys;
};

/* Parses every record without keeping any. The arena is needed only for a compressed batch. Returns
 * false if the records are malformed, or if they decompress to more than the arena holds. */
bool record_batch_summarize(const struct record_batch *batch, struct arena *a,
                            struct record_summary *summary);

/* Replaces *batch with a copy in the arena whose header has this maximum timestamp, the
 * attributes of *batch and a matching checksum. Returns false, and changes nothing, if the arena is
 * too small. */
bool record_batch_set_max_timestamp(struct record_batch *batch, int64_t timestamp, struct arena *a);

/* Moves *headers behind the next one; false: there is none. */
bool record_header(struct bytes *headers, struct bytes *key, struct bytes *value);

/* Says in its bytes where a batch stands: all that a broker changes. */
void record_batch_place(uint8_t *batch, int64_t base_offset, int32_t leader_epoch);

/* A new batch in the arena, of `count` records by ascending offsets, compressed as the attributes
 * say; checksum, `packed` and `whole` are not read. A base of NULL: the arena does not suffice. */
struct bytes record_batch_write(const struct record_batch *batch, const struct record *records,
                                struct arena *a);

/* The marker that ends a transaction in each partition that it wrote to. */
struct record_marker {
    int64_t producer_id;
    int16_t producer_epoch;
    int32_t coordinator_epoch;
    int64_t timestamp;
    bool committed; /* Or aborted. */
};

struct bytes record_marker_write(const struct record_marker *m, struct arena *a);
/* Of a control batch; false: it holds no such marker. */
bool record_marker_read(const struct record_batch *batch, struct record_marker *m);

#endif
