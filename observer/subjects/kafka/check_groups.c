/* Checks consumer groups. Each assignment must give a partition to only one member, committed
 * offsets must not move backward, and no record may be skipped or reprocessed forever.
 *
 * Only Orrery's own consumers report which records they have processed. For a group with an
 * external member, the offsets are therefore not checked. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A consumer group counts as stuck if it processes the same record this many times in a row. */
enum { REPEATS_MAX = 5 };

struct group_partition { /* One consumer group's progress in one partition. */
    struct group *group;
    struct partition_model *partition;
    char *owner; /* The group member that this partition is assigned to, or NULL. */
    int32_t generation;
    uint64_t assign_event;
    int64_t committed;
    uint64_t commit_event;
    /* The latest reader began at `resumed_at`, and an earlier one had reached `repeated_until`. */
    int64_t resumed_at, repeated_until;
    int64_t done;     /* Every record below this offset was processed or deliberately skipped. */
    int64_t newest;   /* The offset that was processed last. */
    uint32_t repeats; /* How many times in a row the offset `newest` was processed. */
};

struct group {
    struct group *next;
    char *name;
    bool external;
    struct group_partition *partitions;
    uint32_t n;
};

static struct group *find_or_add_group(struct kafka_check *c, const char *name)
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

static struct group_partition *find_or_add_group_partition(struct kafka_check *c, struct group *g,
                                                           const char *topic, uint32_t partition)
{
    struct partition_model *of = kafka_find_or_add_partition(c, topic, partition);
    for (uint32_t i = 0; i < g->n; i++)
        if (g->partitions[i].partition == of)
            return &g->partitions[i];
    g->partitions = must_grow(g->partitions, g->n, g->n + 1, sizeof *g->partitions);
    g->partitions[g->n] = (struct group_partition){.group = g, .partition = of, .newest = -1};
    return &g->partitions[g->n++];
}

void kafka_free_groups(struct kafka_check *c)
{
    for (struct group *g = c->groups, *next; g; g = next) {
        next = g->next;
        for (uint32_t i = 0; i < g->n; i++)
            free(g->partitions[i].owner);
        free(g->partitions);
        free(g->name);
        free(g);
    }
}

/* Discards every consumer group's progress in a partition whose topic was deleted. */
void kafka_forget_group_partition(struct kafka_check *c, const struct partition_model *of)
{
    for (struct group *g = c->groups; g; g = g->next)
        for (uint32_t i = g->n; i-- > 0;)
            if (g->partitions[i].partition == of) {
                free(g->partitions[i].owner);
                g->partitions[i] = g->partitions[--g->n];
            }
}

/* Returns whether a power failure may have lost records of __consumer_offsets, the topic that
 * stores the state of consumer groups. */
static bool offsets_may_be_lost(const struct kafka_check *c)
{
    for (uint32_t i = 0; i < c->n_partitions; i++)
        if (c->partitions[i]->power_loss &&
            strcmp(c->partitions[i]->topic, "__consumer_offsets") == 0)
            return true;
    return false;
}

/* --- Assignments --- */

/* Revokes the partitions of one consumer group member, or of every member if `member` is NULL. */
static void revoke_partitions(struct group *g, const char *member)
{
    for (uint32_t i = 0; i < g->n; i++)
        if (!member || (g->partitions[i].owner && strcmp(g->partitions[i].owner, member) == 0)) {
            free(g->partitions[i].owner);
            g->partitions[i].owner = NULL;
        }
}

void kafka_on_member_change(struct kafka_check *c, const Kafka__Member *m)
{
    struct group *g = find_or_add_group(c, m->group);
    bool ours = false;
    for (uint32_t i = 0; i < c->n_clients && !ours; i++)
        ours = c->clients[i].name && strcmp(c->clients[i].name, m->client) == 0;
    if (m->what == KAFKA__MEMBER__WHAT__JOINED)
        g->external = g->external || !ours;
    else
        revoke_partitions(g, m->member);
}

void kafka_on_group_state(struct kafka_check *c, const Kafka__Group *m)
{
    if (m->state == KAFKA__GROUP__STATE__EMPTY || m->state == KAFKA__GROUP__STATE__DEAD)
        revoke_partitions(find_or_add_group(c, m->group), NULL);
}

void kafka_check_assignment(struct kafka_check *c, const struct entry *e, const Kafka__Plan *m)
{
    struct group *g = find_or_add_group(c, m->group);
    for (size_t i = 0; i < m->n_partitions; i++) {
        struct group_partition *s =
            find_or_add_group_partition(c, g, m->topic, (uint32_t)m->partitions[i]);
        struct finding *f = kafka_count_check(c, "owners");
        if (s->owner && s->generation == m->generation && strcmp(s->owner, m->member) != 0 &&
            !kafka_skips_check(c, "owners", offsets_may_be_lost(c)))
            finding_refute(f, (uint64_t[]){s->assign_event, e->ordinal}, 2,
                           "generation %d of group %s assigns %s/%d to two members", m->generation,
                           m->group, m->topic, m->partitions[i]);
        free(s->owner);
        s->owner = must_copy(m->member);
        s->generation = m->generation;
        s->assign_event = e->ordinal;
    }
}

/* --- Committed offsets --- */

static bool has_assignments(const struct group *g)
{
    for (uint32_t i = 0; i < g->n; i++)
        if (g->partitions[i].owner)
            return true;
    return false;
}

static bool is_worker_group(const struct kafka_check *c, const struct group *g)
{
    for (uint32_t i = 0; i < c->n_clients; i++)
        if (c->clients[i].results && strcmp(c->clients[i].group, g->name) == 0)
            return true;
    return false;
}

/* Handles an offset commit for a consumer group without members, which may be a deliberate reset
 * that skips or repeats records. Orrery's workers never join a group, so their offset commits are
 * also handled here. */
static void on_offset_reset(struct kafka_check *c, struct group_partition *s,
                            const Kafka__Bookmark *m, bool checkable)
{
    bool backward = m->offset < s->committed;
    s->done = m->offset > s->done ? m->offset : s->done;
    s->newest = -1;
    if (backward)
        kafka_forget_external_results(c);
    if (!checkable || !is_worker_group(c, s->group))
        return;
    struct finding *f = kafka_count_check(c, "bookmarks");
    c->rewound = c->rewound || backward;
    if (backward)
        finding_unknown(f,
                        "the committed offset of group %s in %s/%d went back from %" PRId64
                        " to %" PRId64 ", which is correct only if a user reset it",
                        m->group, m->topic, m->partition, s->committed, m->offset);
}

void kafka_check_offset_commit(struct kafka_check *c, const struct entry *e,
                               const Kafka__Bookmark *m)
{
    struct group *g = find_or_add_group(c, m->group);
    struct group_partition *s = find_or_add_group_partition(c, g, m->topic, (uint32_t)m->partition);
    bool checkable =
        !g->external &&
        !kafka_skips_check(c, "bookmarks", s->partition->power_loss || offsets_may_be_lost(c));
    if (!has_assignments(g)) {
        on_offset_reset(c, s, m, checkable);
    } else if (checkable) {
        struct finding *f = kafka_count_check(c, "bookmarks");
        /* A reader's last commit can take effect after its successor has fetched the offset. As in
         * Kafka, the successor then commits lower offsets until it has caught up. */
        bool catches_up = m->offset >= s->resumed_at && s->committed <= s->repeated_until;
        if (m->offset < s->committed && !catches_up)
            finding_refute(f, (uint64_t[]){s->commit_event, e->ordinal}, 2,
                           "the committed offset of group %s in %s/%d went back from %" PRId64
                           " to %" PRId64,
                           m->group, m->topic, m->partition, s->committed, m->offset);
    }
    s->committed = m->offset;
    s->commit_event = e->ordinal;
}

/* --- Members --- */

static struct group_partition *group_partition_for_consumer(struct kafka_check *c, uint32_t node,
                                                            uint32_t partition)
{
    const struct client_config *client = node < c->n_clients ? &c->clients[node] : NULL;
    if (!client || !client->group || !client->group[0])
        return NULL;
    return find_or_add_group_partition(c, find_or_add_group(c, client->group), client->topic,
                                       partition);
}

void kafka_mark_offset_stored(struct kafka_check *c, const struct entry *e, const Kafka__Record *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    if (m->offset < 0 || m->offset >= READS_MAX)
        return;
    uint32_t offset = (uint32_t)m->offset;
    if (offset >= s->n_stored) {
        s->stored = must_grow(s->stored, s->n_stored, 2 * offset + 64, sizeof *s->stored);
        s->n_stored = 2 * offset + 64;
    }
    s->stored[offset] = e->ordinal;
}

/* Finds the first record below offset `from` that the group has not processed, and sets *offset to
 * its offset. Returns the event that reported the record, or 0 if there is none. */
static uint64_t find_skipped_record(const struct group_partition *s, int64_t from, int64_t *offset)
{
    for (*offset = s->done; *offset < from && *offset < s->partition->n_stored; ++*offset)
        if (s->partition->stored[*offset])
            return s->partition->stored[*offset];
    return 0;
}

void kafka_check_resume_offset(struct kafka_check *c, const struct entry *e,
                               const Consumer__Began *m)
{
    struct group_partition *s = group_partition_for_consumer(c, e->node, m->partition);
    int64_t offset = 0;
    if (!s)
        return;
    s->resumed_at = m->offset;
    s->repeated_until = m->offset >= s->committed ? s->done : 0;
    if (!m->bookmark) {
        s->committed = m->offset < s->committed ? m->offset : s->committed;
    } else if (!s->group->external && !s->partition->compacted && !s->partition->aborted &&
               !kafka_skips_check(c, "left-out", s->partition->power_loss)) {
        struct finding *f = kafka_count_check(c, "left-out");
        uint64_t record = find_skipped_record(s, m->offset, &offset);
        if (record)
            finding_refute(f, (uint64_t[]){record, e->ordinal}, 2,
                           "n%u resumed at offset %" PRId64 " of %s/%u, but no member of group %s "
                           "had finished processing record %" PRId64,
                           e->node, m->offset, s->partition->topic, m->partition, s->group->name,
                           offset);
    }
    s->done = m->offset > s->done ? m->offset : s->done;
}

void kafka_check_group_progress(struct kafka_check *c, const struct entry *e,
                                const Consumer__Read *m)
{
    struct group_partition *s = group_partition_for_consumer(c, e->node, m->partition);
    if (!s)
        return;
    struct finding *f = kafka_count_check(c, "progress");
    s->repeats = m->offset == s->newest ? s->repeats + 1 : 1;
    s->newest = m->offset;
    s->done = m->offset >= s->done ? m->offset + 1 : s->done;
    if (s->repeats == REPEATS_MAX)
        finding_refute(f, &e->ordinal, 1,
                       "group %s processed record %" PRId64 " of %s/%u %d times in a row",
                       s->group->name, m->offset, s->partition->topic, m->partition, REPEATS_MAX);
}
