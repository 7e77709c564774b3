/* A write and then a read of the same key, many times: how often is the answer old, and how long
 * after the confirmation? Either each pair has a key of its own, which begins with a value on all
 * replicas, so that nothing waits for anything else; or they follow each other on one key. */
#include "protocols/quorum/state.h"

#include "codec/resp.h"

#include <stdio.h>
#include <string.h>

enum { PAIRS_MAX = 20000, WAIT_MAX_MS = 600000, WAITS_MAX = 16 };
enum step { STEP_FIRST, STEP_NEW, STEP_WAIT, STEP_READ };

static void wait_until(struct quorum *q, struct pair *p, nsec due)
{
    struct pair **at = &q->pairs;
    while (*at && (*at)->due <= due)
        at = &(*at)->next;
    p->due = due;
    p->next = *at;
    *at = p;
}

static struct pair *new_pair(struct quorum *q, node_id reader, nsec wait, enum step step)
{
    struct pair *p = quorum_alloc(q, sizeof *p);
    p->number = ++q->n_pairs;
    p->writer = q->self;
    p->reader = reader;
    p->wait = wait;
    p->step = step;
    p->key_len = (uint32_t)snprintf((char *)p->key, sizeof p->key, "n%u-%u", p->writer, p->number);
    return p;
}

/* --- orders --- */

/* A member by its name; NODE_NONE. */
static node_id member_of(const struct quorum *q, struct bytes word)
{
    int64_t id;
    if (word.len < 2 || word.base[0] != 'n' ||
        !resp_number(bytes_of(word.base + 1, word.len - 1), &id) || id < 1 || id > UINT32_MAX)
        return NODE_NONE;
    return quorum_place(q, (node_id)id) < q->n_members ? (node_id)id : NODE_NONE;
}

struct race {
    int64_t each;
    node_id reader;
    nsec waits[WAITS_MAX];
    uint32_t n;
};

/* "20 n5 0 25": how many, who reads, and how long after the confirmation. */
static bool read_race(const struct quorum *q, const struct bytes *words, uint32_t n,
                      struct race *into)
{
    int64_t ms;
    uint32_t at = 1;
    *into = (struct race){.reader = q->self};
    if (n < 1 || !resp_number(words[0], &into->each) || into->each < 1 || into->each > PAIRS_MAX)
        return false;
    if (n > 1 && words[1].len > 0 && words[1].base[0] == 'n')
        into->reader = member_of(q, words[at++]);
    if (into->reader == NODE_NONE || n - at > WAITS_MAX)
        return false;
    for (; at < n; at++) {
        if (!resp_number(words[at], &ms) || ms < 0 || ms > WAIT_MAX_MS)
            return false;
        into->waits[into->n++] = (nsec)ms * NSEC_PER_MS;
    }
    into->n += into->n == 0;
    return true;
}

const char *race_order(struct quorum *q, const struct input *in)
{
    struct race r;
    if (!read_race(q, in->order.words, in->order.n, &r))
        return "race takes a number of write-read pairs, a reader and delays in ms, for example: "
               "race 20 n5 0 25";
    if (r.each * r.n > PAIRS_MAX || !quorum_has_room(q))
        return "at most 20000 pairs can race at once";
    for (uint32_t i = 0; i < r.n; i++)
        for (int64_t k = 0; k < r.each; k++)
            wait_until(q, new_pair(q, r.reader, r.waits[i], STEP_FIRST), q->now);
    return NULL;
}

const char *race_series(struct quorum *q, const struct input *in)
{
    struct race r;
    if (in->order.n < 2 || in->order.words[0].len > KEY_RACED ||
        !read_race(q, in->order.words + 1, in->order.n - 1, &r) || r.n > 1)
        return "series takes a key, a number of write-read pairs and a reader, for example: series "
               "x 20 n5";
    q->series = (struct series){.left = (uint32_t)r.each,
                                .reader = r.reader,
                                .wait = r.waits[0],
                                .key_len = (uint32_t)in->order.words[0].len,
                                .due = q->now};
    memcpy(q->series.key, in->order.words[0].base, q->series.key_len);
    return NULL;
}

/* --- what became of a pair --- */

nsec race_waited(const struct pair *p)
{
    return p->asked_at > p->confirmed_at ? p->asked_at - p->confirmed_at : 0;
}

static void tell(const struct pair *p, const struct call *c, const struct dvv *found,
                 struct out *out)
{
    Quorum__Raced m = QUORUM__RACED__INIT;
    m.pair = p->number;
    m.writer = p->writer;
    m.write = p->write;
    m.read = c->number;
    m.waited_ns = race_waited(p);
    m.old = dvv_writes(found) < p->writes;
    m.key = quorum_binary(c->key);
    out_trace(out, &m.base);
}

void race_told(struct quorum *q, const struct call *c, const struct dvv *found, bool ok,
               struct out *out)
{
    struct pair *p = c->pair;
    if (ok && p->step == STEP_READ)
        tell(p, c, found, out);
    if (!ok || p->step == STEP_READ) {
        memory_free(q->memory, p);
        return;
    }
    struct dvv written = versions_unpack(c->versions, out);
    p->step++;
    p->confirmed_at = q->now;
    p->write = c->number;
    p->writes = dvv_writes(&written);
    wait_until(q, p, p->step == STEP_WAIT ? q->now + p->wait : q->now);
}

void race_stored(struct quorum *q, const struct call *c)
{
    if (q->series.write == c->number)
        q->series.due = q->now;
}

/* Its confirmation is told to whoever reads next. */
static void pass_on(struct quorum *q, struct pair *p, struct out *out)
{
    Quorum__Turn turn = QUORUM__TURN__INIT;
    Quorum__Message m = QUORUM__MESSAGE__INIT;
    turn.pair = p->number;
    turn.write = p->write;
    turn.writes = p->writes;
    turn.confirmed_ns = p->confirmed_at;
    turn.key = quorum_binary(bytes_of(p->key, p->key_len));
    m.kind_case = QUORUM__MESSAGE__KIND_TURN;
    m.turn = &turn;
    out_send_now(out, p->reader, TRANSPORT_STREAM, &m.base);
    memory_free(q->memory, p);
}

void race_turn(struct quorum *q, const Quorum__Turn *m, node_id from)
{
    if (!quorum_has_room(q) || m->key.len > KEY_RACED)
        return;
    struct pair *p = quorum_alloc(q, sizeof *p);
    p->number = m->pair;
    p->writer = from;
    p->reader = q->self;
    p->step = STEP_WAIT;
    p->write = m->write;
    p->writes = m->writes;
    p->confirmed_at = m->confirmed_ns;
    p->key_len = (uint32_t)m->key.len;
    if (p->key_len > 0)
        memcpy(p->key, m->key.data, p->key_len);
    wait_until(q, p, q->now);
}

/* --- */

static void go_on(struct quorum *q, struct pair *p, struct out *out)
{
    char value[16] = "";
    bool reads = p->step == STEP_WAIT;
    if (reads && p->reader != q->self) {
        pass_on(q, p, out);
        return;
    }
    struct bytes key = bytes_of(p->key, p->key_len);
    int n = 0;
    if (!reads) {
        const struct entry *e = table_find(&q->own, key);
        struct dvv own = e ? versions_unpack(entry_value(e), out) : (struct dvv){NULL, 0};
        n = snprintf(value, sizeof value, "v%u", (unsigned)dvv_writes(&own) + 1);
    }
    struct call *c = call_new(q, reads ? QUORUM__VERB__READ : QUORUM__VERB__SET, key,
                              bytes_of(value, (size_t)n));
    c->pair = p;
    if (p->step == STEP_FIRST)
        c->sizes.w = c->sizes.n;
    if (reads) {
        p->step = STEP_READ;
        p->asked_at = q->now;
    }
    call_start(q, c, out);
}

static void next_of_series(struct quorum *q, struct out *out)
{
    struct series *s = &q->series;
    struct pair *p = new_pair(q, s->reader, s->wait, STEP_NEW);
    p->key_len = s->key_len;
    memcpy(p->key, s->key, s->key_len);
    s->left--;
    s->due = NSEC_NEVER;
    s->write = q->number + 1;
    go_on(q, p, out);
}

void races_wake(struct quorum *q, struct out *out)
{
    while (q->pairs && q->pairs->due <= q->now && out_has_room(out)) {
        struct pair *p = q->pairs;
        q->pairs = p->next;
        go_on(q, p, out);
    }
    if (q->series.left > 0 && q->series.due <= q->now && out_has_room(out))
        next_of_series(q, out);
}

nsec races_deadline(const struct quorum *q)
{
    nsec pairs = q->pairs ? q->pairs->due : NSEC_NEVER;
    nsec series = q->series.left > 0 ? q->series.due : NSEC_NEVER;
    return pairs < series ? pairs : series;
}
