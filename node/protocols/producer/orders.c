#include "protocols/producer/state.h"

#include "codec/resp.h"

#include <stdio.h>

static const char usage[] =
    "say what to send, as in 'send 20', 'send hall on', 'send-to 2 hall on' or 'delete hall'";

/* Behind those that were ordered before. */
static const char *add_item(struct producer *p, struct item like)
{
    struct item *item = memory_alloc(p->memory, sizeof *item), **end = &p->ordered;
    if (!item)
        return "too many commands are waiting; try again later";
    *item = like;
    while (*end)
        end = &(*end)->next;
    *end = item;
    return NULL;
}

/* "-" is no key. */
static const char *add(struct producer *p, int32_t partition, struct bytes key,
                       const struct bytes *value)
{
    if (key.len > TEXT_MAX || (value && value->len > TEXT_MAX))
        return "each key and value can have at most 63 characters";
    struct item item = {.partition = partition, .tombstone = !value};
    item.no_key = key.len == 1 && key.base[0] == '-';
    if (!item.no_key)
        item.key = text_of(key);
    if (value)
        item.value = text_of(*value);
    return add_item(p, item);
}

static const char *add_all(struct producer *p, int32_t partition, const struct bytes *words,
                           uint32_t n, bool deletes)
{
    const char *why = n == 0 || (!deletes && n % 2 == 1) ? usage : NULL;
    for (uint32_t i = 0; !why && i < n; i += deletes ? 1 : 2)
        why = add(p, partition, words[i], deletes ? NULL : &words[i + 1]);
    return why;
}

static const char *add_act(struct producer *p, enum act act)
{
    if (!producer_transacts(p))
        return "this producer cannot use transactions because it has no transactional_id";
    if (p->settings->by_itself)
        return "this producer manages its own transactions; set by_itself=false to control them";
    if (is_open_then(p) == (act == ACT_BEGIN))
        return act == ACT_BEGIN ? "a transaction is already open; commit or abort it first"
                                : "no transaction is open; use 'begin' first";
    return add_item(p, (struct item){.act = act});
}

static enum act act_of(struct bytes verb)
{
    return resp_word_is(verb, "begin")    ? ACT_BEGIN
           : resp_word_is(verb, "commit") ? ACT_COMMIT
           : resp_word_is(verb, "abort")  ? ACT_ABORT
                                          : ACT_SEND;
}

void take_order(struct producer *p, const struct input *in, struct out *out)
{
    const struct bytes *words = in->order.words;
    uint32_t n = in->order.n;
    const char *why = NULL;
    int64_t number = 0;
    bool counts = n > 0 && resp_number(words[0], &number) && number >= 0;
    enum act act = act_of(in->order.verb);
    source_wake(p);
    if (p->writer.state == WRITER_FENCED)
        why = "this producer has been fenced; restart it to write again";
    else if (act != ACT_SEND)
        why = n > 0 ? "begin, commit and abort take no arguments" : add_act(p, act);
    else if (producer_transacts(p) && !p->settings->by_itself && !is_open_then(p))
        why = "this producer writes only in transactions; use 'begin' first";
    else if (resp_word_is(in->order.verb, "delete"))
        why = add_all(p, -1, words, n, true);
    else if (resp_word_is(in->order.verb, "send-to"))
        why = counts && number < p->client.n_partitions
                  ? add_all(p, (int32_t)number, words + 1, n - 1, false)
                  : "this producer does not know of a partition with that number";
    else if (n == 1 && counts && number <= WAITING_MAX)
        why = number ? add_item(p, (struct item){.to_draw = (uint32_t)number}) : NULL;
    else
        why = add_all(p, -1, words, n, false);
    if (!why)
        return;
    Producer__OrderRefused m = PRODUCER__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}
