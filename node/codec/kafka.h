/* What Kafka's clients and brokers say to each other, read and written by the table in kafka.def.
 *
 * A message has a struct named after it: `struct kafka_fetch_request`, `struct
 * kafka_fetch_response`. Its strings, bytes and lists point into what was read, or into the arena.
 * A base or `at` of NULL means null where the protocol knows that, else nothing; an empty one
 * points somewhere. Source: https://kafka.apache.org/protocol.html */
#ifndef ORRERY_CODEC_KAFKA_H
#define ORRERY_CODEC_KAFKA_H

#include "base/arena.h"
#include "base/errors.h"

enum kafka_api {
#define API(key, NAME, name, min, max, flexible) KAFKA_##NAME = (key),
#include "codec/kafka.def"
#undef API
};

enum {
    KAFKA_FRAME_MAX = 64 << 20,  /* Bytes of a message, with the size in front of it. */
    KAFKA_FETCHED_MAX = 2 << 20, /* Our brokers answer a fetch with so much, or one batch. */
    KAFKA_ERROR_MAX = 192,
    TOPIC_NAME_MAX = 249,
};

struct kafka_i32s {
    const int32_t *at;
    uint32_t n;
};

struct kafka_i64s {
    const int64_t *at;
    uint32_t n;
};

struct kafka_uuid { /* All zero means that there is none. */
    int64_t high, low;
};

struct kafka_strings {
    const struct bytes *at;
    uint32_t n;
};

#define KAFKA_TYPE_BOOL    bool
#define KAFKA_TYPE_I8      int8_t
#define KAFKA_TYPE_I16     int16_t
#define KAFKA_TYPE_I32     int32_t
#define KAFKA_TYPE_I64     int64_t
#define KAFKA_TYPE_UUID    struct kafka_uuid
#define KAFKA_TYPE_STRING  struct bytes
#define KAFKA_TYPE_BYTES   struct bytes
#define KAFKA_TYPE_I32S    struct kafka_i32s
#define KAFKA_TYPE_I64S    struct kafka_i64s
#define KAFKA_TYPE_STRINGS struct kafka_strings

/* Each has a type for lists of it: `struct kafka_fetch_topic_list`. */
#define STRUCT(name)                                                                               \
    struct kafka_##name##_list {                                                                   \
        const struct kafka_##name *at;                                                             \
        uint32_t n;                                                                                \
    };                                                                                             \
    struct kafka_##name {
#define FIELD(type, name, versions)   KAFKA_TYPE_##type name;
#define LIST(element, name, versions) struct kafka_##element##_list name;
#define END                                                                                        \
    }                                                                                              \
    ;
#include "codec/kafka.def"
#undef STRUCT
#undef FIELD
#undef LIST
#undef END

enum kafka_side { KAFKA_REQUEST, KAFKA_RESPONSE };

struct kafka_message {
    int16_t api;
    int16_t version;
    int32_t correlation; /* The answer has that of its request. */
    struct bytes client; /* As what a client describes itself; not in answers. */
    const void *body;    /* The struct of this message. */
    size_t *gaps;        /* Of what is written: see kafka_elsewhere. */
};

/* As the base of bytes to write: they lie elsewhere, and are put between by who sends the message.
 * Their length counts; where they belong in what is written is told in `gaps`, one after another.
 */
extern const uint8_t kafka_elsewhere[1];

/* Where the first message in `in` ends: 1 when it is whole, its size in *size; 0 when more is
 * needed; ERROR_TOO_LARGE for what is no message that anybody should wait for. */
int kafka_frame(struct bytes in, size_t *size);
int kafka_frame_api(struct bytes frame); /* Of a whole request; -1: it says none. */
/* What follows the first message. The client port puts the client's address behind a JoinGroup. */
struct bytes kafka_frame_trailer(struct bytes frame);

/* Reads a whole message, its size in front. Of a response, `m` tells api and version beforehand.
 * Otherwise ERROR_MALFORMED or ERROR_TOO_LARGE (for the arena), with a sentence in `error`; or
 * ERROR_UNSUPPORTED: then api, version and correlation are told, and kafka_versions() may answer.
 */
int kafka_read(enum kafka_side side, struct bytes frame, struct arena *a, struct kafka_message *m,
               char error[KAFKA_ERROR_MAX]);

/* The bytes of a message of a version that is known here, in the arena; a base of NULL when it does
 * not suffice. Fields that the version does not have are left out. */
struct bytes kafka_write(enum kafka_side side, const struct kafka_message *m, struct arena *a);

/* Answers ApiVersions: clients ask by it what a broker speaks, in versions that it may not know
 * itself. Those are answered in version 0, with an error, and then asked in one that fits.
 * `answers` says which apis it has; NULL: all that are known here. */
struct bytes kafka_versions(const struct kafka_message *request, bool (*answers)(int api),
                            struct arena *a);

/* What members of a group tell each other, and the broker passes on as mere bytes: what each wants
 * to read, and what it gets. The struct is named after it: `struct kafka_subscription`. The first
 * two are of the version that they have in front. The user data of a subscription is what sticky
 * assignors of some clients know of the plan before.
 * Source: ConsumerProtocolSubscription.json and ConsumerProtocolAssignment.json; KIP-54 */
enum kafka_letter { KAFKA_SUBSCRIPTION, KAFKA_ASSIGNMENT, KAFKA_STICKY_USER_DATA };
/* NULL when malformed, or when the arena does not suffice. Points into `b`. */
const void *kafka_read_letter(enum kafka_letter letter, struct bytes b, struct arena *a);
/* In the arena; a base of NULL when it does not suffice. */
struct bytes kafka_write_letter(enum kafka_letter letter, const void *body, struct arena *a);

const char *kafka_api_name(int api); /* "fetch"; NULL: not known here. */

#endif
