/* What a process does because somebody told it to: at once, or some time later. */
#include "base/check.h"
#include "codec/resp.h"
#include "protocols/lamport/state.h"

#include <stdio.h>
#include <string.h>

enum { HOUR_MS = 3600 * 1000 };

/* An order of books goes through three hands, and back. */
static const char *const steps[] = {"ordered", "paid", "shipped"};
enum { STEPS = sizeof steps / sizeof steps[0] };
static const char too_much[] = "this process has too many pending commands";

/* --- done --- */

static uint32_t next_to(const struct lamport *l, uint32_t place)
{
    do
        place = (place + 1) % PROCESSES_MAX;
    while (!l->processes[place].known);
    return place;
}

static void pass_on(struct lamport *l, const struct deed *d, struct out *out)
{
    Lamport__Order order = LAMPORT__ORDER__INIT;
    Lamport__Message m = LAMPORT__MESSAGE__INIT;
    m.kind_case = LAMPORT__MESSAGE__KIND_ORDER;
    m.order = &order;
    order.word = (char *)(uintptr_t)steps[d->step - 1];
    order.by = d->by;
    order.round = d->round;
    order.step = d->step;
    uint32_t to = d->step < STEPS ? 1u << next_to(l, place_of(l, l->self)) : bit_of(l, d->by);
    event_send(l, to, order.word, &m, out);
}

static void say(struct lamport *l, const struct deed *d, struct out *out)
{
    Lamport__Word word = LAMPORT__WORD__INIT;
    Lamport__Message m = LAMPORT__MESSAGE__INIT;
    m.kind_case = LAMPORT__MESSAGE__KIND_WORD;
    m.word = &word;
    word.word = (char *)(uintptr_t)d->word;
    event_send(l, d->nodes, d->word, &m, out);
}

void deeds_refuse(const char *why, uint64_t number, struct out *out)
{
    Lamport__OrderRefused m = LAMPORT__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = number;
    out_trace(out, &m.base);
}

static void carry_out(struct lamport *l, const struct deed *d, struct out *out)
{
    const char *why = NULL;
    switch (d->verb) {
    case VERB_NOTE:
        event_here(l, LAMPORT__WHAT__DO, d->word, NODE_NONE, out);
        break;
    case VERB_SEND:
        say(l, d, out);
        break;
    case VERB_CALL:
        event_here(l, LAMPORT__WHAT__CALL, d->word, d->by, out);
        break;
    case VERB_ORDER:
        pass_on(l, d, out);
        break;
    case VERB_REQUEST:
        why = lock_request(l, out);
        break;
    case VERB_RELEASE:
        why = lock_release(l, out);
        break;
    }
    if (why)
        deeds_refuse(why, d->ordered, out);
}

/* --- told --- */

static bool read_word(struct bytes b, struct deed *d)
{
    if (b.len == 0 || b.len > WORD_MAX)
        return false;
    memcpy(d->word, b.base, b.len);
    d->word[b.len] = 0;
    return true;
}

/* "n2" or "n2,n3" */
static bool read_nodes(const struct lamport *l, struct bytes b, struct deed *d)
{
    for (size_t at = 0; at <= b.len;) {
        const uint8_t *comma = at < b.len ? memchr(b.base + at, ',', b.len - at) : NULL;
        size_t end = comma ? (size_t)(comma - b.base) : b.len;
        int64_t node = 0;
        if (end < at + 2 || b.base[at] != 'n' ||
            !resp_number(bytes_of(b.base + at + 1, end - at - 1), &node) || node < 1 ||
            node > UINT32_MAX)
            return false;
        uint32_t place = place_of(l, (node_id)node);
        if (place == PROCESSES_MAX || !l->processes[place].known)
            return false;
        d->nodes |= 1u << place;
        d->by = (node_id)node;
        at = end + 1;
    }
    return true;
}

/* "... after 30": so many ms later. */
static bool read_delay(const struct input *in, uint32_t *n, struct deed *d)
{
    const struct bytes *words = in->order.words;
    int64_t ms;
    if (*n < 2 || !resp_word_is(words[*n - 2], "after"))
        return true;
    if (!resp_number(words[*n - 1], &ms) || ms < 0 || ms > HOUR_MS)
        return false;
    *n -= 2;
    d->due += (nsec)ms * NSEC_PER_MS;
    return true;
}

static const char *read_order(const struct lamport *l, const struct input *in, struct deed *d)
{
    const struct bytes verb = in->order.verb, *words = in->order.words;
    uint32_t n = in->order.n;
    if (!read_delay(in, &n, d))
        return "after takes a delay in ms, for example: note price after 30";
    memcpy(d->word, "note", sizeof "note");
    bool named = n < 2 || read_word(words[1], d);
    if (resp_word_is(verb, "note")) {
        d->verb = VERB_NOTE;
        return n == 1 && read_word(words[0], d) ? NULL
                                                : "note takes one word, for example: note price";
    }
    if (resp_word_is(verb, "send")) {
        d->verb = VERB_SEND;
        return n >= 1 && n <= 2 && named && read_nodes(l, words[0], d)
                   ? NULL
                   : "send takes the receivers and a word, for example: send n2 hello";
    }
    if (resp_word_is(verb, "call")) {
        d->verb = VERB_CALL;
        return n >= 1 && n <= 2 && named && read_nodes(l, words[0], d)
                   ? NULL
                   : "call takes the calling node and a word, for example: call n1 price";
    }
    d->verb = resp_word_is(verb, "order")     ? VERB_ORDER
              : resp_word_is(verb, "request") ? VERB_REQUEST
                                              : VERB_RELEASE;
    return n == 0 ? NULL : "this command takes only an optional delay, for example: after 30";
}

static bool add(struct lamport *l, const struct deed *d)
{
    if (l->n_deeds == DEEDS_MAX)
        return false;
    l->deeds[l->n_deeds++] = *d;
    return true;
}

void deeds_order(struct lamport *l, const struct input *in, struct out *out)
{
    struct deed d = {.due = l->now, .ordered = in->order.number};
    const char *why = read_order(l, in, &d);
    if (!why && d.verb == VERB_ORDER) {
        d.by = l->self;
        d.round = ++l->rounds;
        d.step = 1;
    }
    if (!why && !add(l, &d))
        why = too_much;
    if (why)
        deeds_refuse(why, d.ordered, out);
}

bool deeds_fit(const struct lamport *l, const Lamport__Order *m)
{
    return m->step >= 1 && m->step <= STEPS && bit_of(l, m->by);
}

void deeds_round(struct lamport *l, const Lamport__Order *m, struct out *out)
{
    struct deed d = {.due = l->now + l->settings->work_ms * NSEC_PER_MS,
                     .verb = VERB_ORDER,
                     .by = m->by,
                     .round = m->round,
                     .step = m->step + 1};
    if (m->step < STEPS && !add(l, &d)) /* Else it is back. */
        deeds_refuse(too_much, 0, out);
}

/* --- by itself --- */

static void talk(struct lamport *l, struct out *out)
{
    uint64_t kind = out_random(out, 10), whom = out_random(out, PROCESSES_MAX);
    uint64_t pause_ms = l->settings->talk_ms / 2 + out_random(out, l->settings->talk_ms + 1);
    uint32_t others = lock_others(l);
    struct deed d = {.due = l->now, .word = "note"};
    l->talks = l->now + (pause_ms + 1) * NSEC_PER_MS;
    if (others && kind < 6)
        d.verb = VERB_SEND;
    else if (!l->asks && kind < 8)
        d.verb = VERB_REQUEST;
    while (d.verb == VERB_SEND && !d.nodes)
        d.nodes = others & 1u << (whom++ % PROCESSES_MAX);
    (void)add(l, &d);
}

void deeds_go_on(struct lamport *l, struct out *out)
{
    if (l->settings->talk_ms == 0)
        l->talks = NSEC_NEVER;
    else if (l->talks == NSEC_NEVER)
        l->talks = l->now;
    if (l->now >= l->talks)
        talk(l, out);
    for (uint32_t i = 0; i < l->n_deeds && out_has_room(out);) {
        struct deed d = l->deeds[i];
        if (d.due > l->now) {
            i++;
            continue;
        }
        l->n_deeds--;
        memmove(&l->deeds[i], &l->deeds[i + 1], (l->n_deeds - i) * sizeof d);
        carry_out(l, &d, out);
    }
}

nsec deeds_deadline(const struct lamport *l)
{
    nsec due = l->talks;
    for (uint32_t i = 0; i < l->n_deeds; i++)
        due = l->deeds[i].due < due ? l->deeds[i].due : due;
    return due;
}
