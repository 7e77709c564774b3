/* The guarantees of sessions (Terry et al., 1994), as they are defined: by what a session had read
 * and written, and what the replica had seen that answers it next. */
#include "subjects/eventual/check_internal.h"

#include "base/hash.h"
#include "base/must.h"

#include <stdlib.h>
#include <string.h>

enum { SESSIONS_MAX = 256 };

void eventual_reach(struct reach *r, uint32_t writer, uint64_t count)
{
    if (writer >= r->n) {
        r->upto = must_grow(r->upto, r->n, writer + 1, sizeof *r->upto);
        r->n = writer + 1;
    }
    if (count > r->upto[writer])
        r->upto[writer] = count;
}

static struct reach copy_of(const struct reach *r)
{
    struct reach copy = {must_alloc(r->n, sizeof *copy.upto), r->n};
    if (r->n > 0)
        memcpy(copy.upto, r->upto, r->n * sizeof *copy.upto);
    return copy;
}

bool eventual_covers(const struct reach *seen, const struct reach *needed)
{
    for (uint32_t i = 0; i < needed->n; i++)
        if (needed->upto[i] > (i < seen->n ? seen->upto[i] : 0))
            return false;
    return true;
}

static void drop(struct session *s)
{
    free(s->read.upto);
    free(s->wrote.upto);
}

void eventual_free_sessions(struct eventual_check *c)
{
    for (uint32_t i = 0; i < c->n_sessions; i++)
        drop(&c->sessions[i]);
    for (uint32_t i = 0; i < c->n_tickets; i++)
        drop(&c->tickets[i].as);
    free(c->sessions);
    free(c->tickets);
}

/* NULL: there are too many. */
static struct session *session_of(struct eventual_check *c, uint32_t node, uint64_t client)
{
    for (uint32_t i = c->n_sessions; i-- > 0;)
        if (c->sessions[i].node == node && c->sessions[i].client == client)
            return &c->sessions[i];
    if (c->n_sessions == SESSIONS_MAX)
        return NULL;
    c->sessions = must_grow(c->sessions, c->n_sessions, c->n_sessions + 1, sizeof *c->sessions);
    c->sessions[c->n_sessions] = (struct session){.node = node, .client = client};
    return &c->sessions[c->n_sessions++];
}

/* Connections end with the life that they were made to. */
void eventual_end_sessions(struct eventual_check *c, uint32_t node)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n_sessions; i++) {
        if (c->sessions[i].node == node)
            drop(&c->sessions[i]);
        else
            c->sessions[n++] = c->sessions[i];
    }
    c->n_sessions = n;
}

static void judge(struct eventual_check *c, const struct entry *e, const char *invariant,
                  const struct reach *seen, const struct reach *needed, uint64_t since)
{
    if (needed->n == 0 || check_is_blind(c->check, &eventual_checker))
        return;
    struct finding *f = eventual_find(c, invariant);
    if (!eventual_covers(seen, needed))
        finding_refute(f, (uint64_t[]){since, e->ordinal}, 2,
                       "n%u served a session that had already seen updates that n%u did not have",
                       e->node, e->node);
}

static struct session copy_session(const struct session *s)
{
    struct session copy = *s;
    copy.read = copy_of(&s->read);
    copy.wrote = copy_of(&s->wrote);
    return copy;
}

/* NULL: there are too many. */
static struct ticket *ticket_of(struct eventual_check *c, ProtobufCBinaryData text)
{
    uint64_t name = hash_text(bytes_of(text.data, text.len));
    for (uint32_t i = 0; i < c->n_tickets; i++)
        if (c->tickets[i].name == name)
            return &c->tickets[i];
    if (c->n_tickets == SESSIONS_MAX)
        return NULL;
    c->tickets = must_grow(c->tickets, c->n_tickets, c->n_tickets + 1, sizeof *c->tickets);
    c->tickets[c->n_tickets] = (struct ticket){.name = name};
    return &c->tickets[c->n_tickets++];
}

/* A session is told, to go on with; or somebody goes on with one that was. Earlier versions did not
 * say which: who had done nothing before went on. */
static void take_ticket(struct eventual_check *c, struct session *s, const Eventual__Told *m)
{
    struct ticket *t = ticket_of(c, m->now->value);
    if (!t)
        return;
    if (m->goes_on || (s->read.n == 0 && s->wrote.n == 0)) {
        struct session as = copy_session(&t->as);
        as.node = s->node;
        as.client = s->client;
        drop(s);
        *s = as;
    } else {
        drop(&t->as);
        t->as = copy_session(s);
    }
}

static void take_read(struct eventual_check *c, const struct entry *e, struct session *s,
                      const Eventual__Seen *m)
{
    struct reach seen = {0};
    for (size_t i = 0; i < m->n_upto; i++) {
        const Eventual__Dot *d = m->upto[i];
        eventual_reach(&seen, eventual_writer(c, d->node, d->life), d->count);
    }
    judge(c, e, "read-your-writes", &seen, &s->wrote, s->writer);
    judge(c, e, "monotonic-reads", &seen, &s->read, s->reader);
    for (uint32_t i = 0; i < seen.n; i++)
        eventual_reach(&s->read, i, seen.upto[i]);
    s->reader = e->ordinal;
    free(seen.upto);
}

void eventual_take_told(struct eventual_check *c, const struct entry *e, const Eventual__Told *m)
{
    struct session *s = session_of(c, e->node, m->client);
    if (s && m->now && m->now->key.len == 0)
        take_ticket(c, s, m);
    else if (s && m->seen)
        take_read(c, e, s, m->seen);
}

void eventual_judge_write(struct eventual_check *c, const struct entry *e, uint64_t client,
                          struct named dot)
{
    struct session *s = session_of(c, e->node, client);
    const struct replica *r = &c->replicas[e->node];
    const struct reach seen = {r->seen, r->n_seen};
    if (!s)
        return;
    judge(c, e, "monotonic-writes", &seen, &s->wrote, s->writer);
    judge(c, e, "writes-follow-reads", &seen, &s->read, s->reader);
    eventual_reach(&s->wrote, dot.actor, dot.count);
    s->writer = e->ordinal;
}
