/* What groups of readers promise: one reader for a partition in each plan, bookmarks that only move
 * on, no record that was left out, and none that is worked on for ever.
 *
 * How far a group has come is known of our own members alone, who tell what they are through with.
 * Programs of others may set any bookmark; so a group with one of them is judged by its plans. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { AGAIN_MAX = 5 }; /* So often in a row is no bad luck. */

struct share { /* A partition, as one group reads it. */
    struct group *group;
    struct section *of;
    char *reader; /* By the newest plan; NULL: nobody. */
    int32_t generation;
    uint64_t planned;
    int64_t bookmark;
    uint64_t marked;
    int64_t done;   /* All below was read to its end, or is not to be read. */
    int64_t newest; /* The record that was read last, */
    uint32_t again; /* and how often, one time after the other. */
};

struct group {
    struct group *next;
    char *name;
    bool foreign;
    struct share *shares;
    uint32_t n;
};

static struct group *find_group(struct kafka_check *c, const char *name)
{
    struct group *g = c->groups;
    while (g && strcmp(g->name, name) != 0)
        g = g->next;
    if (g)
        return g;
    g = must_alloc(1, sizeof *g);
    *g = (struct group){.next = c->groups, .name = must_copy(name)};
    return c->groups = g;
}

static struct share *find_share(struct kafka_check *c, struct group *g, const char *topic,
                                uint32_t partition)
{
    struct section *of = kafka_section(c, topic, partition);
    for (uint32_t i = 0; i < g->n; i++)
        if (g->shares[i].of == of)
            return &g->shares[i];
    g->shares = must_grow(g->shares, g->n, g->n + 1, sizeof *g->shares);
    g->shares[g->n] = (struct share){.group = g, .of = of, .newest = -1};
    return &g->shares[g->n++];
}

void kafka_free_groups(struct kafka_check *c)
{
    for (struct group *g = c->groups, *next; g; g = next) {
        next = g->next;
        for (uint32_t i = 0; i < g->n; i++)
            free(g->shares[i].reader);
        free(g->shares);
        free(g->name);
        free(g);
    }
}

/* Its topic is gone. */
void kafka_forget_shares(struct kafka_check *c, const struct section *of)
{
    for (struct group *g = c->groups; g; g = g->next)
        for (uint32_t i = g->n; i-- > 0;)
            if (g->shares[i].of == of) {
                free(g->shares[i].reader);
                g->shares[i] = g->shares[--g->n];
            }
}

/* What its coordinator knew of a group may be gone with the power: then it begins anew. */
static bool may_forget(const struct kafka_check *c)
{
    for (uint32_t i = 0; i < c->n_sections; i++)
        if (c->sections[i]->powerless && strcmp(c->sections[i]->topic, "__consumer_offsets") == 0)
            return true;
    return false;
}

/* --- plans --- */

/* Who is out of the group has no partition; NULL: nobody has. */
static void forget_reader(struct group *g, const char *member)
{
    for (uint32_t i = 0; i < g->n; i++)
        if (!member || (g->shares[i].reader && strcmp(g->shares[i].reader, member) == 0)) {
            free(g->shares[i].reader);
            g->shares[i].reader = NULL;
        }
}

void kafka_judge_member(struct kafka_check *c, const Kafka__Member *m)
{
    struct group *g = find_group(c, m->group);
    bool ours = false;
    for (uint32_t i = 0; i < c->n_clients && !ours; i++)
        ours = c->clients[i].name && strcmp(c->clients[i].name, m->client) == 0;
    if (m->what == KAFKA__MEMBER__WHAT__JOINED)
        g->foreign = g->foreign || !ours;
    else
        forget_reader(g, m->member);
}

void kafka_judge_group(struct kafka_check *c, const Kafka__Group *m)
{
    if (m->state == KAFKA__GROUP__STATE__EMPTY || m->state == KAFKA__GROUP__STATE__DEAD)
        forget_reader(find_group(c, m->group), NULL);
}

void kafka_judge_plan(struct kafka_check *c, const struct entry *e, const Kafka__Plan *m)
{
    struct group *g = find_group(c, m->group);
    for (size_t i = 0; i < m->n_partitions; i++) {
        struct share *s = find_share(c, g, m->topic, (uint32_t)m->partitions[i]);
        struct finding *f = kafka_find(c, "owners");
        if (s->reader && s->generation == m->generation && strcmp(s->reader, m->member) != 0 &&
            !may_forget(c))
            finding_refute(f, (uint64_t[]){s->planned, e->ordinal}, 2,
                           "generation %d of group %s assigns %s/%d to two members", m->generation,
                           m->group, m->topic, m->partitions[i]);
        free(s->reader);
        s->reader = must_copy(m->member);
        s->generation = m->generation;
        s->planned = e->ordinal;
    }
}

/* --- bookmarks --- */

static bool has_assignments(const struct group *g)
{
    for (uint32_t i = 0; i < g->n; i++)
        if (g->shares[i].reader)
            return true;
    return false;
}

static bool is_of_our_workers(const struct kafka_check *c, const struct group *g)
{
    for (uint32_t i = 0; i < c->n_clients; i++)
        if (c->clients[i].results && strcmp(c->clients[i].group, g->name) == 0)
            return true;
    return false;
}

/* Anyone may reset the offsets of a group without members, and the group then skips or repeats
 * records on purpose. Our workers commit without joining, so their commits look the same. */
static void take_reset(struct kafka_check *c, struct share *s, const Kafka__Bookmark *m,
                       bool judged)
{
    bool backward = m->offset < s->bookmark;
    s->done = m->offset > s->done ? m->offset : s->done;
    s->newest = -1;
    if (backward)
        kafka_forget_effects(c);
    if (!judged || !is_of_our_workers(c, s->group))
        return;
    struct finding *f = kafka_find(c, "bookmarks");
    c->rewound = c->rewound || backward;
    if (backward)
        finding_unknown(f,
                        "the committed offset of group %s in %s/%d went back from %" PRId64
                        " to %" PRId64 ", which is correct only if a user reset it",
                        m->group, m->topic, m->partition, s->bookmark, m->offset);
}

void kafka_judge_bookmark(struct kafka_check *c, const struct entry *e, const Kafka__Bookmark *m)
{
    struct group *g = find_group(c, m->group);
    struct share *s = find_share(c, g, m->topic, (uint32_t)m->partition);
    bool judged = !g->foreign && !s->of->powerless && !may_forget(c);
    if (!has_assignments(g)) {
        take_reset(c, s, m, judged);
    } else if (judged) {
        struct finding *f = kafka_find(c, "bookmarks");
        if (m->offset < s->bookmark)
            finding_refute(f, (uint64_t[]){s->marked, e->ordinal}, 2,
                           "the committed offset of group %s in %s/%d went back from %" PRId64
                           " to %" PRId64,
                           m->group, m->topic, m->partition, s->bookmark, m->offset);
    }
    s->bookmark = m->offset;
    s->marked = e->ordinal;
}

/* --- members --- */

static struct share *share_of(struct kafka_check *c, uint32_t node, uint32_t partition)
{
    const struct client_of *client = node < c->n_clients ? &c->clients[node] : NULL;
    if (!client || !client->group || !client->group[0])
        return NULL;
    return find_share(c, find_group(c, client->group), client->topic, partition);
}

void kafka_note_record(struct kafka_check *c, const struct entry *e, const Kafka__Record *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    if (m->offset < 0 || m->offset >= READS_MAX)
        return;
    uint32_t offset = (uint32_t)m->offset;
    if (offset >= s->n_stored) {
        s->stored = must_grow(s->stored, s->n_stored, 2 * offset + 64, sizeof *s->stored);
        s->n_stored = 2 * offset + 64;
    }
    s->stored[offset] = e->ordinal;
}

/* The record that it goes past, though no member was ever through with it; 0: there is none. */
static uint64_t left_out(const struct share *s, int64_t from, int64_t *offset)
{
    for (*offset = s->done; *offset < from && *offset < s->of->n_stored; ++*offset)
        if (s->of->stored[*offset])
            return s->of->stored[*offset];
    return 0;
}

void kafka_judge_began(struct kafka_check *c, const struct entry *e, const Consumer__Began *m)
{
    struct share *s = share_of(c, e->node, m->partition);
    int64_t offset = 0;
    if (!s)
        return;
    if (!m->bookmark) {
        s->bookmark = m->offset < s->bookmark ? m->offset : s->bookmark;
    } else if (!s->group->foreign && !s->of->powerless && !s->of->compacted && !s->of->aborted) {
        struct finding *f = kafka_find(c, "left-out");
        uint64_t record = left_out(s, m->offset, &offset);
        if (record)
            finding_refute(f, (uint64_t[]){record, e->ordinal}, 2,
                           "n%u resumed at offset %" PRId64 " of %s/%u, but no member of group %s "
                           "had finished processing record %" PRId64,
                           e->node, m->offset, s->of->topic, m->partition, s->group->name, offset);
    }
    s->done = m->offset > s->done ? m->offset : s->done;
}

void kafka_judge_done(struct kafka_check *c, const struct entry *e, const Consumer__Read *m)
{
    struct share *s = share_of(c, e->node, m->partition);
    if (!s)
        return;
    struct finding *f = kafka_find(c, "progress");
    s->again = m->offset == s->newest ? s->again + 1 : 1;
    s->newest = m->offset;
    s->done = m->offset >= s->done ? m->offset + 1 : s->done;
    if (s->again == AGAIN_MAX)
        finding_refute(f, &e->ordinal, 1,
                       "group %s processed record %" PRId64 " of %s/%u %d times in a row",
                       s->group->name, m->offset, s->of->topic, m->partition, AGAIN_MAX);
}
