#include "sim/edit/pool.h"

#include "base/check.h"
#include "base/message.h"

#include <stdio.h>
#include <string.h>

enum { POOL_BYTES_MAX = 512 << 20, FIRST_CAPACITY = 4, USUAL_TEXT_SIZE = 256 };

void pool_init(struct arena *pool)
{
    arena_init_blocks(pool, POOL_BYTES_MAX);
}

void *pool_alloc(struct arena *pool, size_t size)
{
    void *memory = arena_alloc(pool, size ? size : 1);
    CHECK(memory);
    return memset(memory, 0, size);
}

void *pool_message(struct arena *pool, const ProtobufCMessageDescriptor *type)
{
    void *m = pool_alloc(pool, type->sizeof_message);
    protobuf_c_message_init(type, m);
    return m;
}

void *pool_copy(struct arena *pool, const ProtobufCMessage *m)
{
    void *copy = message_unpack(m->descriptor, message_pack(m, pool), pool);
    CHECK(copy);
    return copy;
}

char *pool_vprintf(struct arena *pool, const char *format, va_list arguments)
{
    char usual[USUAL_TEXT_SIZE];
    va_list again;
    va_copy(again, arguments);
    const size_t size = (size_t)vsnprintf(usual, sizeof usual, format, arguments) + 1;
    char *text = pool_alloc(pool, size);
    if (size <= sizeof usual)
        memcpy(text, usual, size);
    else
        (void)vsnprintf(text, size, format, again);
    va_end(again);
    return text;
}

char *pool_printf(struct arena *pool, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *text = pool_vprintf(pool, format, arguments);
    va_end(arguments);
    return text;
}

char *pool_number(struct arena *pool, uint64_t number)
{
    enum { SIZE = sizeof "18446744073709551615" };
    char *digit = (char *)pool_alloc(pool, SIZE) + SIZE - 1;
    do
        *--digit = (char)('0' + number % 10);
    while ((number /= 10) > 0);
    return digit;
}

char *pool_join(struct arena *pool, const char *const *parts)
{
    size_t size = 1;
    for (const char *const *part = parts; *part; part++)
        size += strlen(*part);
    char *text = pool_alloc(pool, size), *end = text;
    for (; *parts; parts++)
        end = stpcpy(end, *parts);
    return text;
}

/* The capacity is not stored, because it is always the next power of two. */
void *pool_extend(struct arena *pool, void *list, size_t n, size_t size)
{
    if (n == 0)
        return pool_alloc(pool, FIRST_CAPACITY * size);
    if (n < FIRST_CAPACITY || (n & (n - 1)) != 0)
        return list;
    return memcpy(pool_alloc(pool, 2 * n * size), list, n * size);
}

bool words_contain(char *const *words, size_t n, const char *word)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(words[i], word) == 0)
            return true;
    return false;
}
