#include "base/check.h"
#include "protocols/gossip/state.h"

#include <string.h>

enum { LOG_LIFE = 0, RECORD_LIFE = 1, BAN_S = 60, BAN_S_MAX = 24 * 3600 };

static struct member *me(const struct gossip *n)
{
    return member_find(n, n->self);
}

bool self_silent(const struct gossip *n)
{
    return n->rules.membership && !member_there(me(n));
}

/* Others learn of a life only once its number is on the disk: sends wait for the log. */
static void keep_generation(const struct gossip *n, struct out *out)
{
    if (n->rules.no_generation)
        return;
    Gossip__Life life = GOSSIP__LIFE__INIT;
    life.generation = n->generation;
    lsn at = out_append(out, LOG_LIFE, RECORD_LIFE, out_pack(out, &life.base));
    out_truncate_before(out, LOG_LIFE, at);
}

static void say(struct gossip *n, enum member_state state, Gossip__Said *t, struct out *out)
{
    struct member *m = me(n);
    n->there -= member_there(m);
    m->generation = n->generation;
    m->incarnation = n->incarnation;
    t->generation = n->generation;
    t->incarnation = n->incarnation;
    t->rank = (Gossip__Rank)(state - 1);
    t->name.data = (uint8_t *)m->name;
    t->name.len = strnlen(m->name, NAME_SIZE);
    out_trace_held(out, &t->base); /* As nobody hears it before. */
    if (m->state != state)
        fsm_move(&m->state, (uint8_t)state, &gossip_member_machine, n->self, out);
    n->there += member_there(m);
    member_heat(n, m);
}

static void say_because(struct gossip *n, enum member_state state, Gossip__Cause cause,
                        struct out *out)
{
    Gossip__Said t = GOSSIP__SAID__INIT;
    t.cause = cause;
    say(n, state, &t, out);
}

static void raise(struct gossip *n)
{
    n->incarnation += !n->rules.no_incarnation;
}

void self_start(struct gossip *n, struct out *out)
{
    n->generation = n->rules.no_generation ? 1 : n->generation + 1;
    n->incarnation = 1;
    keep_generation(n, out);
}

void self_introduce(struct gossip *n, struct out *out)
{
    say_because(n, MEMBER_ALIVE, GOSSIP__CAUSE__STARTED, out);
}

/* Somebody holds a later word of us than we have said: an accusation, or what an earlier life said
 * and its disk has lost. One more than that is ours to say, and nobody else's. */
void self_hear(struct gossip *n, const Gossip__Statement *s, node_id from, struct out *out)
{
    struct member *m = me(n);
    if (!m || member_compare(s, m) <= 0)
        return;
    if (s->rank == GOSSIP__RANK__FORGOTTEN && n->now < s->until_ns) {
        n->incarnation = s->incarnation;
        ping_none(n);
        member_believe(n, m, s, GOSSIP__REASON__HEARSAY, from, out);
        return;
    }
    if (n->rules.no_incarnation)
        return;
    Gossip__Said t = GOSSIP__SAID__INIT;
    t.cause = s->rank == GOSSIP__RANK__ALIVE ? GOSSIP__CAUSE__OUTBID : GOSSIP__CAUSE__REFUTED;
    t.against = (Gossip__Statement *)(uintptr_t)s;
    t.told_by = from;
    if (s->generation > n->generation) {
        n->generation = s->generation;
        keep_generation(n, out);
    }
    n->incarnation = s->incarnation + 1;
    say(n, m->state == MEMBER_LEFT ? MEMBER_LEFT : MEMBER_ALIVE, &t, out);
    n->owed = from;
    if (s->rank == GOSSIP__RANK__SUSPECTED)
        ping_unwell(n, 1, out);
}

/* Each order below returns why it is refused, or NULL. */
static const char *leave(struct gossip *n, struct out *out)
{
    if (self_silent(n))
        return "it is no member now";
    ping_none(n);
    say_because(n, MEMBER_LEFT, GOSSIP__CAUSE__GONE, out);
    return NULL;
}

static void come_back(struct gossip *n, struct out *out)
{
    raise(n);
    n->joined = false; /* It has missed something. */
    n->next_exchange = n->now;
    say_because(n, MEMBER_ALIVE, GOSSIP__CAUSE__BACK, out);
}

static const char *join(struct gossip *n, struct out *out)
{
    if (me(n)->state != MEMBER_LEFT)
        return "only who has left can join again";
    come_back(n, out);
    return NULL;
}

static const char *name(struct gossip *n, const struct bytes *words, uint32_t n_words,
                        struct out *out)
{
    struct member *m = me(n);
    if (n_words != 1 || words[0].len == 0 || words[0].len > NAME_SIZE ||
        memchr(words[0].base, '\0', words[0].len))
        return "expected a name of one word and at most 8 bytes, such as: name web";
    if (self_silent(n))
        return "it is no member now";
    raise(n);
    memset(m->name, 0, NAME_SIZE);
    memcpy(m->name, words[0].base, words[0].len);
    say_because(n, MEMBER_ALIVE, GOSSIP__CAUSE__NAMED, out);
    return NULL;
}

/* Digits up to a bound, behind an "n" (n6) or before an "s" (60s). 0: it is no such number. */
static uint32_t number(struct bytes word, uint32_t most)
{
    uint64_t value = 0;
    size_t i = word.len > 0 && word.base[0] == 'n', end = word.len;
    end -= end > i && word.base[end - 1] == 's';
    for (; i < end; i++) {
        if (word.base[i] < '0' || word.base[i] > '9')
            return 0;
        value = value * 10 + (uint64_t)(word.base[i] - '0');
        if (value > most)
            return 0;
    }
    return (uint32_t)value;
}

/* A ban by statement, as all else: so it reaches everybody, or who it is about learns of it. */
static const char *forget(struct gossip *n, const struct bytes *words, uint32_t n_words,
                          struct out *out)
{
    node_id id = n_words > 0 ? number(words[0], GOSSIP_NODES_MAX - 1) : NODE_NONE;
    uint32_t s = n_words > 1 ? number(words[1], BAN_S_MAX) : BAN_S;
    struct member *m = member_find(n, id);
    if (id == NODE_NONE || s == 0)
        return "expected a node and a number of seconds, such as: forget n6 60s";
    if (!m || id == n->self || m->state == MEMBER_UNKNOWN || m->removed)
        return "it knows no such member beside itself";
    Gossip__Statement ban = member_statement(n, m);
    ban.rank = GOSSIP__RANK__FORGOTTEN;
    ban.n_accusers = 0;
    ban.until_ns = n->now + s * NSEC_PER_S;
    if (member_compare(&ban, m) <= 0)
        return "it is forgotten already";
    member_believe(n, m, &ban, GOSSIP__REASON__ORDERED, NODE_NONE, out);
    return NULL;
}

static const char *tell(struct gossip *n, const struct bytes *words, uint32_t n_words,
                        struct out *out)
{
    uint8_t text[TEXT_SIZE];
    size_t len = 0;
    for (uint32_t i = 0; i < n_words; i++) {
        if (words[i].len + (i > 0) > TEXT_SIZE - len)
            return "an update can have at most 64 bytes";
        if (i > 0)
            text[len++] = ' ';
        if (words[i].len > 0)
            memcpy(text + len, words[i].base, words[i].len);
        len += words[i].len;
    }
    news_tell(n, bytes_of(text, len), out);
    return NULL;
}

/* tell TEXT...  leave  join  name NAME  forget NODE [SECONDS] */
void self_order(struct gossip *n, const struct input *in, struct out *out)
{
    struct bytes verb = in->order.verb;
    const char *why = NULL;
    if (bytes_equal(verb, bytes_str("tell")))
        why = tell(n, in->order.words, in->order.n, out);
    else if (!n->rules.membership)
        why = "with membership=false nobody joins or leaves";
    else if (bytes_equal(verb, bytes_str("leave")))
        why = in->order.n > 0 ? "leave takes no arguments" : leave(n, out);
    else if (bytes_equal(verb, bytes_str("join")))
        why = in->order.n > 0 ? "join takes no arguments" : join(n, out);
    else if (bytes_equal(verb, bytes_str("name")))
        why = name(n, in->order.words, in->order.n, out);
    else if (bytes_equal(verb, bytes_str("forget")))
        why = forget(n, in->order.words, in->order.n, out);
    if (!why)
        return;
    Gossip__OrderRefused t = GOSSIP__ORDER_REFUSED__INIT;
    t.why = (char *)(uintptr_t)why;
    t.number = in->order.number;
    out_trace(out, &t.base);
}

nsec self_deadline(const struct gossip *n)
{
    const struct member *m = me(n);
    return m && m->state == MEMBER_FORGOTTEN ? m->until : NSEC_NEVER;
}

void self_wake(struct gossip *n, struct out *out)
{
    if (n->now >= self_deadline(n))
        come_back(n, out);
}
