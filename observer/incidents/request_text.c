/* Reads Redis requests and replies, and formats them for sentences. */
#include "incidents/internal.h"

#include "codec/resp.h"

#include <ctype.h>
#include <string.h>

enum { ELEMENTS_SHOWN = 6, REQUEST_WORDS_MAX = 32 };

size_t request_parse(struct tracker *t, const struct entry *e, struct bytes *words, uint32_t max)
{
    if (e->head.body == BODY(REQUEST)) {
        int n = resp_parse(wire_bytes(e->head.payload, REQUEST_BODY), words, max);
        return n > 0 ? (size_t)n : 0;
    }
    const Orrery__Order *m = e->head.body == BODY(ORDER)
                                 ? tracker_unpack(t, &orrery__order__descriptor, e->head.payload)
                                 : NULL;
    size_t n = 0;
    for (; m && strcmp(m->verb, "ask") == 0 && n < m->n_words && n < max; n++)
        words[n] = bytes_str(m->words[n]);
    return n;
}

/* Returns the number of the client's own words, or 0 if they are not known. The history has only a
 * request's operations, in which SETNX looks like SET. */
static size_t read_words(struct tracker *t, const struct tracked_request *r,
                         struct bytes words[REQUEST_WORDS_MAX])
{
    struct entry e;
    return timeline_get(t->timeline, r->input, &e) &&
                   (e.head.body == BODY(REQUEST)
                        ? wire_number(e.head.payload, REQUEST_CLIENT) == r->client &&
                              wire_number(e.head.payload, REQUEST_NUMBER) == r->number
                        : !r->client)
               ? request_parse(t, &e, words, REQUEST_WORDS_MAX)
               : 0;
}

bool request_is_conditional(struct tracker *t, const struct tracked_request *r)
{
    struct bytes words[REQUEST_WORDS_MAX];
    size_t n = read_words(t, r, words);
    for (size_t i = 3; i < n; i++)
        if (resp_word_is(words[i], "nx") || resp_word_is(words[i], "xx"))
            return true;
    return n && (resp_word_is(words[0], "setnx") || resp_word_is(words[0], "msetnx"));
}

struct phrase request_format(struct tracker *t, const struct tracked_request *r,
                             const History__Invoke *m)
{
    struct bytes words[REQUEST_WORDS_MAX];
    size_t n = read_words(t, r, words);
    const History__Op *op = m->n_ops == 1 ? m->ops[0] : NULL;
    if (!n && !op)
        return phrase_of("a batch of %s", COUNT(m->n_ops, "operation", "operations"));
    if (t->in_lab_sandbox && op && strcmp(op->f, "incr") == 0 && op->number == 1)
        return phrase_of("an increment"); /* The picture shows a counter, but not its key. */
    if (!n) {
        if (strcmp(op->f, "incr") == 0 && op->number != 1)
            return phrase_of("INCRBY %s %" PRId64, DATA(op->key), op->number);
        words[0] = bytes_str(op->f);
        words[1] = bytes_of(op->key.data, op->key.len);
        words[2] = bytes_of(op->value.data, op->value.len);
        n = op->value.len ? 3 : op->key.len ? 2 : 1;
    }
    struct clause text = clause_of("%s", phrase_untrusted(words[0], 16).text);
    for (char *c = text.text; *c; c++)
        *c = (char)toupper((unsigned char)*c);
    size_t shown = 1;
    for (; shown < n && strlen(text.text) < PHRASE_SIZE / 2; shown++)
        text = clause_of("%s %s", text.text, phrase_value(words[shown]).text);
    return phrase_of("%s%s", text.text, shown < n ? " ..." : "");
}

bool reply_is_nil(struct bytes reply)
{
    return reply.len > 1 && (reply.base[0] == '_' || memcmp(reply.base, "$-", 2) == 0 ||
                             memcmp(reply.base, "*-", 2) == 0);
}

bool reply_is_data_error(struct bytes reply)
{
    static const char *const prefixes[] = {"-WRONGTYPE",     "-EXECABORT",        "-ERR value is",
                                           "-ERR increment", "-ERR decrement",    "-ERR syntax",
                                           "-ERR invalid",   "-ERR wrong number", "-ERR a key",
                                           "-ERR a value",   "-ERR too large",    NULL};
    for (const char *const *prefix = prefixes; *prefix; prefix++)
        if (reply.len >= strlen(*prefix) && memcmp(reply.base, *prefix, strlen(*prefix)) == 0)
            return true;
    return false;
}

struct phrase request_format_reply(const struct entry *e)
{
    struct bytes b = wire_bytes(e->head.payload, REPLY_BODY), parts[ELEMENTS_SHOWN];
    const uint8_t *end = b.len ? memchr(b.base, '\r', b.len) : NULL;
    if (!end || end == b.base)
        return phrase_of("a result");
    size_t line = (size_t)(end - b.base);
    if (reply_is_nil(b))
        return phrase_of("no value");
    if (b.base[0] == '+' || b.base[0] == ':')
        return phrase_untrusted(bytes_of(b.base + 1, line - 1), 24);
    if (b.base[0] == '$' && b.len >= line + 4)
        return phrase_value(bytes_of(end + 2, b.len - line - 4));
    int n = resp_parse(b, parts, ELEMENTS_SHOWN);
    if (n <= 0)
        return phrase_of("%s", n ? "a list" : "no elements");
    struct phrase p = {""};
    for (int i = 0; i < n; i++)
        p = phrase_of("%s%s%s", p.text, i ? ", " : "", phrase_untrusted(parts[i], 10).text);
    return phrase_quote_if_ambiguous(PHRASE("[%s]", p.text));
}
