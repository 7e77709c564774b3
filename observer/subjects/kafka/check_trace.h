/* Helpers that Kafka's measures use to decode events. */
#ifndef ORRERY_KAFKA_CHECK_TRACE_H
#define ORRERY_KAFKA_CHECK_TRACE_H

#include "check/measure_inner.h"

#include <protobuf-c/protobuf-c.h>
#include <string.h>

/* Decodes the event if its type is `name`, and returns NULL otherwise. Release the result with
 * free_trace(). */
static inline void *read_trace(const struct taking *t, const struct entry *e, const char *name,
                               const ProtobufCMessageDescriptor *type)
{
    if (!taking_trace_is(t, e, name))
        return NULL;
    struct bytes body = trace_body(e->head.payload);
    return protobuf_c_message_unpack(type, NULL, body.len, body.base);
}

static inline void free_trace(void *message)
{
    if (message)
        protobuf_c_message_free_unpacked(message, NULL);
}

/* Returns whether this is one of Kafka's internal topics, which store the state of consumer groups
 * and transactions. */
static inline bool is_internal(const char *topic)
{
    return strcmp(topic, "__consumer_offsets") == 0 || strcmp(topic, "__transaction_state") == 0;
}

#endif
