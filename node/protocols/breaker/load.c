/* The load: every call goes to all edges alike, and its end at each of them is told. */
#include "state.h"

#include "base/check.h"
#include "codec/resp.h"

static uint32_t chains(const struct service *s)
{
    uint32_t n = (s->n_members - 1 + CHAIN - 1) / CHAIN;
    return n < CHAINS_MAX ? n : CHAINS_MAX;
}

static node_id edge(const struct service *s, uint32_t chain) /* From 0. */
{
    return s->members[1 + chain * CHAIN];
}

/* Calls come unevenly, from half the mean gap to one and a half: even ones would fall into step
 * with the time-outs that free the seats. */
static nsec gap(nsec every, struct out *out)
{
    return every == NSEC_NEVER ? NSEC_NEVER : every / 2 + out_random(out, every + 1);
}

void load_plan(struct service *s, struct out *out)
{
    nsec buy = gap(s->rules.buy_every, out), look = gap(s->rules.look_every, out);
    bool makes = s->role == BREAKER__ROLE__LOAD;
    s->load.buy_at = makes && buy != NSEC_NEVER ? s->now + buy : NSEC_NEVER;
    s->load.look_at = makes && look != NSEC_NEVER ? s->now + look : NSEC_NEVER;
}

static void tell_end(const struct service *s, const struct asked *a, uint32_t chain,
                     Breaker__Outcome outcome, node_id by, struct out *out)
{
    Breaker__Ended m = BREAKER__ENDED__INIT;
    m.number = a->number;
    m.kind = a->kind;
    m.edge = edge(s, chain);
    m.outcome = outcome;
    m.by = by;
    m.took_ns = s->now - a->at;
    out_trace(out, &m.base);
}

static struct asked *asked_of(struct service *s, uint64_t number)
{
    struct asked *a = &s->load.asked[number % ASKED_MAX];
    return a->number == number && a->open ? a : NULL;
}

static void send_call(struct service *s, Breaker__Kind kind, struct out *out)
{
    struct load *l = &s->load;
    struct asked *a = &l->asked[(l->sent + 1) % ASKED_MAX];
    uint32_t n = chains(s);
    node_id to[CHAINS_MAX];
    if (a->open || n == 0) /* More are on their way than it can keep in mind. */
        return;
    *a = (struct asked){++l->sent, kind, s->now, s->now + s->rules.timeout, (1u << n) - 1};
    Breaker__Asked told = BREAKER__ASKED__INIT;
    told.number = a->number;
    told.kind = kind;
    out_trace(out, &told.base);
    Breaker__Call c = BREAKER__CALL__INIT;
    Breaker__Message m = BREAKER__MESSAGE__INIT;
    c.id = c.number = a->number;
    c.kind = kind;
    c.until_ns = a->until;
    m.kind_case = BREAKER__MESSAGE__KIND_CALL;
    m.call = &c;
    for (uint32_t i = 0; i < n; i++)
        to[i] = edge(s, i);
    out_send_many(out, to, n, TRANSPORT_STREAM, &m.base);
}

void load_result(struct service *s, node_id from, const Breaker__Result *result, struct out *out)
{
    struct asked *a = asked_of(s, result->id);
    for (uint32_t i = 0; a && i < chains(s); i++)
        if (edge(s, i) == from && a->open >> i & 1) {
            a->open &= ~(1u << i);
            tell_end(s, a, i, result->outcome, result->by, out);
        }
}

static void give_up(struct service *s, struct out *out)
{
    struct load *l = &s->load;
    for (; l->oldest <= l->sent && out_has_room(out); l->oldest++) {
        struct asked *a = asked_of(s, l->oldest);
        if (a && a->until > s->now)
            return;
        for (uint32_t i = 0; a && i < chains(s); i++)
            if (a->open >> i & 1)
                tell_end(s, a, i, BREAKER__OUTCOME__LATE, s->self, out);
        if (a)
            a->open = 0;
    }
}

/* Whoever was stopped does not make up for what it slept through. */
static void plan_next(nsec *at, nsec every, nsec now, struct out *out)
{
    nsec wait = gap(every, out);
    *at = now - *at < wait ? *at + wait : now + wait;
}

void load_wake(struct service *s, struct out *out)
{
    struct load *l = &s->load;
    give_up(s, out);
    if (s->now >= l->buy_at) {
        send_call(s, BREAKER__KIND__BUY, out);
        plan_next(&l->buy_at, s->rules.buy_every, s->now, out);
    }
    if (s->now >= l->look_at) {
        send_call(s, BREAKER__KIND__LOOK, out);
        plan_next(&l->look_at, s->rules.look_every, s->now, out);
    }
}

/* "buy", "look", or "buy 10" at once. */
const char *load_order(struct service *s, const struct input *in, struct out *out)
{
    int64_t n = 1;
    if (s->role != BREAKER__ROLE__LOAD)
        return "only the load generator, which is the first node, sends requests";
    if (in->order.n > 1 ||
        (in->order.n == 1 && (!resp_number(in->order.words[0], &n) || n < 1 || n > VOLLEY_MAX)))
        return "buy and look take a number of requests from 1 to 50, for example: buy 10";
    Breaker__Kind kind =
        resp_word_is(in->order.verb, "look") ? BREAKER__KIND__LOOK : BREAKER__KIND__BUY;
    for (int64_t i = 0; i < n; i++)
        send_call(s, kind, out);
    return NULL;
}

nsec load_deadline(const struct service *s)
{
    const struct load *l = &s->load;
    const struct asked *a = &l->asked[l->oldest % ASKED_MAX];
    nsec at = earlier(l->buy_at, l->look_at);
    if (l->oldest > l->sent)
        return at;
    return earlier(at, a->open ? a->until : s->now);
}
