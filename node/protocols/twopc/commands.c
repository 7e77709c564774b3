/* What Redis commands mean here. Each is a few operations on accounts, and its reply is made of
 * their results; in between only its words are kept. */
#include "protocols/twopc/state.h"

#include "codec/resp.h"

#include <string.h>

enum command {
    COMMAND_GET,
    COMMAND_MGET,
    COMMAND_SET,
    COMMAND_MSET,
    COMMAND_ADD,      /* INCR, INCRBY */
    COMMAND_SUBTRACT, /* DECR, DECRBY */
    COMMAND_DELETE,
    COMMAND_EXISTS,
    COMMAND_OTHER,
};

static const struct {
    const char *name;
    enum command is;
} names[] = {
    {"get", COMMAND_GET},       {"mget", COMMAND_MGET},       {"set", COMMAND_SET},
    {"mset", COMMAND_MSET},     {"incr", COMMAND_ADD},        {"incrby", COMMAND_ADD},
    {"decr", COMMAND_SUBTRACT}, {"decrby", COMMAND_SUBTRACT}, {"del", COMMAND_DELETE},
    {"exists", COMMAND_EXISTS},
};

static enum command find(struct bytes name)
{
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (resp_word_is(name, names[i].name))
            return names[i].is;
    return COMMAND_OTHER;
}

static const char *add(struct operations *to, Twopc__Verb verb, struct bytes key,
                       struct bytes value, int64_t number)
{
    if (key.len > KEY_MAX || value.len > VALUE_MAX)
        return "ERR a key can have at most 64 bytes, and a value at most 1024";
    if (to->n == OPERATIONS_MAX)
        return "ERR a request can use at most 128 keys";
    Twopc__Operation *o = &to->all[to->n++];
    twopc__operation__init(o);
    o->verb = verb;
    o->key = twopc_binary(key);
    o->value = twopc_binary(value);
    o->number = number;
    return NULL;
}

static const char *add_number(struct operations *to, const struct bytes *args, uint32_t n,
                              bool subtract)
{
    int64_t by = 1;
    if (n > 2 && !resp_number(args[2], &by))
        return "ERR value is not an integer or out of range";
    if (subtract && __builtin_sub_overflow(0, by, &by))
        return "ERR decrement would overflow";
    return add(to, TWOPC__VERB__ADD, args[1], bytes_of(NULL, 0), by);
}

static const char *add_each(struct operations *to, Twopc__Verb verb, const struct bytes *args,
                            uint32_t n)
{
    const char *why = NULL;
    for (uint32_t i = 1; i < n && !why; i++)
        why = add(to, verb, args[i], bytes_of(NULL, 0), 0);
    return why;
}

static const char *add_pairs(struct operations *to, const struct bytes *args, uint32_t n)
{
    const char *why = n % 2 ? NULL : "ERR wrong number of arguments for 'mset' command";
    for (uint32_t i = 1; i + 1 < n && !why; i += 2)
        why = add(to, TWOPC__VERB__SET, args[i], args[i + 1], 0);
    return why;
}

const char *command_read(const struct bytes *args, uint32_t n, struct operations *into)
{
    uint32_t before = into->n;
    const char *why = NULL;
    enum command is = find(args[0]);
    if (is == COMMAND_GET || is == COMMAND_MGET)
        why = add_each(into, TWOPC__VERB__GET, args, n);
    else if (is == COMMAND_SET && n != 3)
        why = "ERR syntax error: SET takes only a key and a value in this store";
    else if (is == COMMAND_SET || is == COMMAND_MSET)
        why = add_pairs(into, args, n);
    else if (is == COMMAND_ADD || is == COMMAND_SUBTRACT)
        why = add_number(into, args, n, is == COMMAND_SUBTRACT);
    else if (is == COMMAND_DELETE || is == COMMAND_EXISTS)
        why = add_each(into, is == COMMAND_DELETE ? TWOPC__VERB__DELETE : TWOPC__VERB__EXISTS, args,
                       n);
    else
        why = "ERR this command is not allowed inside MULTI";
    if (why)
        into->n = before;
    return why;
}

static void reply_value(const Twopc__Result *r, bool resp3, struct resp_writer *w)
{
    if (r->absent && resp3)
        resp_nothing(w);
    else if (r->absent)
        resp_null(w);
    else
        resp_bulk(w, bytes_of(r->value.data, r->value.len));
}

void command_reply(struct bytes name, Twopc__Result *const *results, uint32_t n, bool resp3,
                   struct resp_writer *w)
{
    int64_t sum = 0;
    enum command is = find(name);
    for (uint32_t i = 0; i < n; i++) {
        if (results[i]->error[0]) {
            resp_error(w, results[i]->error);
            return;
        }
        sum += results[i]->number;
    }
    if (is == COMMAND_MGET)
        resp_array(w, n);
    if (is == COMMAND_SET || is == COMMAND_MSET)
        resp_simple(w, "OK");
    else if (is == COMMAND_GET || is == COMMAND_MGET)
        for (uint32_t i = 0; i < n; i++)
            reply_value(results[i], resp3, w);
    else
        resp_integer(w, sum);
}
