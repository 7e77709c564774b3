/* Lists and strings in an arena. The limits on plans and events keep a run far below the arena's
 * bound, so an allocation never fails. */
#ifndef ORRERY_SIM_EDIT_POOL_H
#define ORRERY_SIM_EDIT_POOL_H

#include "base/arena.h"

#include <protobuf-c/protobuf-c.h>
#include <stdarg.h>

void pool_init(struct arena *pool);
void *pool_alloc(struct arena *pool, size_t size); /* The memory is zeroed. */
void *pool_message(struct arena *pool, const ProtobufCMessageDescriptor *type);
void *pool_copy(struct arena *pool, const ProtobufCMessage *m);
char *pool_printf(struct arena *pool, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
char *pool_vprintf(struct arena *pool, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));
/* A search names a million messages, and printf would take a fifth of its time. */
char *pool_number(struct arena *pool, uint64_t number);
char *pool_join(struct arena *pool, const char *const *parts); /* The last part is NULL. */
#define POOL_JOIN(pool, ...) pool_join((pool), (const char *const[]){__VA_ARGS__, NULL})

/* Returns a list with room for element `n`. The list must have been built by this function. */
void *pool_extend(struct arena *pool, void *list, size_t n, size_t size);

/* Appends to the fields `field` and `n_field` of a struct. */
#define POOL_APPEND(pool, owner, field, element)                                                   \
    ((owner)->field =                                                                              \
         pool_extend((pool), (void *)(owner)->field, (owner)->n_##field, sizeof(owner)->field[0]), \
     (owner)->field[(owner)->n_##field] = (element), (void)(owner)->n_##field++)

bool words_contain(char *const *words, size_t n, const char *word);
#define LISTS(owner, field, word) words_contain((owner)->field, (owner)->n_##field, (word))

#endif
