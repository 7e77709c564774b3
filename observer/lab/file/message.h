/* Helpers for protobuf messages that own their memory and are freed with free_unpacked(). */
#ifndef ORRERY_LAB_MESSAGE_H
#define ORRERY_LAB_MESSAGE_H

#include "base/must.h"

#include <protobuf-c/protobuf-c.h>

void *message_copy(const ProtobufCMessage *m);

/* Replaces a string field of a message that owns its strings. */
void message_set_text(char **field, const char *text);

/* Appends to a repeated field of messages or strings. The message takes ownership of the element.
 */
#define MESSAGE_APPEND(message, field, element)                                                    \
    do {                                                                                           \
        void *appended = (element);                                                                \
        size_t position = (message)->n_##field++;                                                  \
        (message)->field = must_grow((message)->field, position, position + 1, sizeof(void *));    \
        (message)->field[position] = appended;                                                     \
    } while (0)

#endif
