/* The same request several times, for who watches: `series INCR likes,plain 3 400`. */
#include "protocols/eventual/state.h"

#include <string.h>

enum { TIMES_MAX = 10000, HOUR_MS = 3600 * 1000 };

const char *series_order(struct eventual *e, const struct input *in)
{
    const struct bytes *words = in->order.words;
    int64_t times, every;
    if (in->order.n != 4 || !resp_number(words[2], &times) || !resp_number(words[3], &every) ||
        times < 1 || times > TIMES_MAX || every < 0 || every > HOUR_MS ||
        words[0].len > sizeof e->series.verb || words[1].len > sizeof e->series.keys)
        return "expected a command, keys, a count and an interval in ms, such as: series INCR "
               "likes 3 400";
    e->series = (struct series){.left = (uint32_t)times,
                                .every = (nsec)every * NSEC_PER_MS,
                                .due = e->now,
                                .verb_len = (uint32_t)words[0].len,
                                .keys_len = (uint32_t)words[1].len};
    memcpy(e->series.verb, words[0].base, words[0].len);
    memcpy(e->series.keys, words[1].base, words[1].len);
    return NULL;
}

void series_wake(struct eventual *e, const struct input *in, struct out *out)
{
    struct series *s = &e->series;
    if (s->left == 0 || e->now < s->due)
        return;
    s->left--;
    s->due += s->every;
    for (uint32_t from = 0, to; from < s->keys_len; from = to + 1) {
        for (to = from; to < s->keys_len && s->keys[to] != ',';)
            to++;
        const struct bytes words[] = {bytes_of(s->verb, s->verb_len),
                                      bytes_of(s->keys + from, to - from)};
        struct input order = {.kind = INPUT_ORDER, .now = in->now, .wall_ns = in->wall_ns};
        order.order.words = words;
        order.order.n = 2;
        (void)port_order(e, &order, out);
    }
}

nsec series_deadline(const struct eventual *e)
{
    return e->series.left > 0 ? e->series.due : NSEC_NEVER;
}
