/* Draws a consumer group that counts the records of one partition on one broker: what each member
 * has counted, and the offset that the group has committed. The consumers need store_after_ms.
 * `shows` may list heartbeats, generations, timers, which are the expired sessions, and polls,
 * which is a gauge of how long the first consumer takes between two polls. */
#include "subjects/kafka/story_wire.h"

#include "consumer.pb-c.h"
#include "kafka.pb-c.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct record {
    char *name;
    unsigned count;
    uint32_t skipper; /* The first member that resumed after it although it was uncounted, or 0. */
};

struct member {
    const char *id;  /* The member ID in its latest assignment, or NULL. */
    bool is_removed; /* The group has gone on without it. */
    bool has_labeled_heartbeat;
    const Consumer__Began *began;
    Edit__Entry **counted;
    size_t n_counted;
};

struct group {
    struct story_run *run;
    uint32_t broker;
    struct record *records; /* By offset. */
    size_t n_records, total;
    int64_t committed; /* -1 before the first commit. */
    struct member members[FIGURE_LANES_MAX + 1];
    bool has_skipped;
    const char *cause; /* Of the first repeat, or NULL. */
    bool has_left;     /* A member has left by itself. */
};

/* --- messages --- */

static void draw_commit(struct story_run *run, struct story_message *m, struct kafka_exchange x)
{
    const struct kafka_offset_commit_request *request = x.request;
    const struct kafka_offset_commit_response *response = x.response;
    if (!m->request) {
        const int64_t offset = request->topics.at->partitions.at->offset;
        story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_VOTE,
                    story_text(run, "commit %" PRId64, offset));
    } else if (response && response->topics.n && response->topics.at->partitions.at->error) {
        story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_FAULT, "rejected");
        story_fact(run, true, "commit-rejected");
    }
}

static void draw_message(struct group *g, const struct story_event *e)
{
    struct story_run *run = g->run;
    struct story_message *m = e->sent;
    const struct kafka_exchange x = kafka_story_decode(m, run->pool);
    const struct kafka_offset_fetch_response *fetched =
        x.api == KAFKA_OFFSET_FETCH ? x.response : NULL;
    if (x.api == KAFKA_OFFSET_COMMIT) {
        draw_commit(run, m, x);
    } else if (fetched && !fetched->error && fetched->topics.n) {
        const int64_t offset = fetched->topics.at->partitions.at->offset;
        story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, TONE_VOTE,
                    offset < 0 ? "no offset" : story_text(run, "resume at %" PRId64, offset));
    } else if (x.api == KAFKA_LEAVE_GROUP && !m->request) {
        story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_FAULT, "leave");
    } else if (x.api == KAFKA_HEARTBEAT && !m->request && story_shows(run, "heartbeats")) {
        /* A routine arrow has no label, so each member's first one in the picture stands out. */
        bool *is_labeled = &g->members[e->node].has_labeled_heartbeat;
        story_arrow(
            m, *is_labeled || e->at < 0 ? EDIT__ARROW__WEIGHT__ROUTINE : EDIT__ARROW__WEIGHT__MINOR,
            TONE_BEAT, "heartbeat");
        *is_labeled = e->at >= 0;
    }
}

/* --- the broker --- */

static void draw_partition(const struct group *g, double at)
{
    struct story_run *run = g->run;
    const char *offset = g->committed < 0
                             ? "no committed offset|no offset"
                             : story_text(run, "committed offset %d|offset %d|%d",
                                          (int)g->committed, (int)g->committed, (int)g->committed);
    story_enter(run, g->broker, at, TONE_IDLE, "%s", offset);
    Edit__Mark *log =
        story_mark(run, EDIT__MARK__KIND__LOG, g->broker, at, TONE_IDLE, "the partition|Clicks");
    for (size_t i = 0; i < g->n_records; i++) {
        const struct record *record = &g->records[i];
        kafka_story_add_entry(run, log, record->name, record->skipper ? TONE_FAULT : TONE_VOTE)
            ->tentative = (int64_t)i >= g->committed;
    }
    const bool is_wrong = g->has_skipped && g->total < g->n_records;
    const enum tone tone = g->cause ? TONE_CONTROL : TONE_DATA;
    story_mark(run, EDIT__MARK__KIND__TOTAL, 0, at, is_wrong ? TONE_FAULT : tone, "counter:|%zu",
               g->total);
}

/* A client's ID is the name of its node, such as n1. Returns 0 for any other client. */
static uint32_t node_of(const struct group *g, const char *client)
{
    const uint32_t node = client[0] == 'n' ? (uint32_t)strtoul(client + 1, NULL, 10) : 0;
    return figure_node(g->run->figure, node) ? node : 0;
}

static void take_departure(struct group *g, double at, const Kafka__Member *m)
{
    struct story_run *run = g->run;
    const uint32_t node = node_of(g, m->client);
    struct member *member = &g->members[node];
    if (!member->id || strcmp(member->id, m->member) != 0)
        return;
    member->is_removed = true;
    g->has_left |= m->what == KAFKA__MEMBER__WHAT__LEFT;
    if (m->what != KAFKA__MEMBER__WHAT__EXPIRED)
        return;
    story_fact(run, true, "removed");
    if (!story_shows(run, "timers"))
        return;
    story_mark(run, EDIT__MARK__KIND__STRIPE, g->broker, at - (double)m->silent_ns / 1e6,
               TONE_FAULT, "session timeout|timeout")
        ->to_ms = at;
    story_mark(run, EDIT__MARK__KIND__NOTE, g->broker, at, TONE_FAULT, "removes %s|removes",
               story_name(run, node));
}

static void follow_broker(struct group *g, const struct story_event *e)
{
    struct story_run *run = g->run;
    const Kafka__Record *record = STORY_AS(e, kafka__record);
    const Kafka__Bookmark *commit = STORY_AS(e, kafka__bookmark);
    const Kafka__Plan *plan = STORY_AS(e, kafka__plan);
    const Kafka__Member *change = STORY_AS(e, kafka__member);
    const Kafka__Group *state = STORY_AS(e, kafka__group);
    if (record && record->partition == 0 && strncmp(record->topic, "__", 2) != 0) {
        const struct record added = {
            .name = pool_printf(run->pool, "%.*s", (int)record->value.len, record->value.data)};
        POOL_APPEND(run->pool, g, records, added);
        g->broker = e->node;
        draw_partition(g, e->at);
    } else if (commit && commit->partition == 0 && g->broker) {
        g->committed = commit->offset;
        draw_partition(g, e->at);
    } else if (plan) {
        g->members[node_of(g, plan->client)].id = plan->member;
        g->members[node_of(g, plan->client)].is_removed = false;
    } else if (change && change->what != KAFKA__MEMBER__WHAT__JOINED && g->broker) {
        take_departure(g, e->at, change);
    } else if (state && state->state == KAFKA__GROUP__STATE__STABLE &&
               story_shows(run, "generations")) {
        story_mark(run, EDIT__MARK__KIND__NOTE, e->node, e->at, TONE_IDLE, "generation %d|gen. %d",
                   state->generation, state->generation);
    }
}

/* --- the consumers --- */

static void draw_counted(const struct group *g, uint32_t node, double at)
{
    const struct member *member = &g->members[node];
    Edit__Mark *log = story_mark(g->run, EDIT__MARK__KIND__LOG, node, at, TONE_IDLE,
                                 "counted %zu|Clicks", member->n_counted);
    log->entries = member->counted;
    log->n_entries = member->n_counted;
}

static const char *explain_repeat(const struct group *g, uint32_t node, const struct record *record)
{
    const struct member *member = &g->members[node];
    const char *name = story_name(g->run, node);
    if (member->is_removed)
        return story_text(g->run, "%s finishes %s although it is no longer in the group.", name,
                          record->name);
    if (!member->began || !member->began->bookmark)
        return story_text(g->run, "%s finds no committed offset, so it starts at offset 0.", name);
    return story_text(g->run, "%s resumes at the committed offset, %d, which is %s.", name,
                      (int)member->began->offset, g->records[member->began->offset].name);
}

static void count_record(struct group *g, const struct story_event *e, struct record *record)
{
    struct story_run *run = g->run;
    struct member *member = &g->members[e->node];
    const bool is_repeat = ++record->count > 1;
    g->total++;
    if (is_repeat && !g->cause)
        g->cause = explain_repeat(g, e->node, record);
    story_fact(run, member->is_removed, "zombie");
    story_fact(run, record->count > 2, "three-times");
    story_enter(run, e->node, e->at, TONE_IDLE, "%s", "");
    Edit__Mark *change =
        story_mark(run, EDIT__MARK__KIND__LOG_CHANGE, e->node, e->at, TONE_IDLE, "%s", "");
    Edit__Entry *entry =
        kafka_story_add_entry(run, change, record->name, is_repeat ? TONE_CONTROL : TONE_DATA);
    POOL_APPEND(run->pool, member, counted, entry);
    draw_counted(g, e->node, e->at);
    draw_partition(g, e->at);
}

/* The application polls just before it starts a record, and again once it has stored its position.
 */
static void draw_poll_interval(struct story_run *run, const struct story_event *e,
                               const Consumer__Read *read)
{
    Edit__Gauge *gauge = run->picture->gauge;
    const char *store_after = story_setting_of(run, e->node, "store_after_ms");
    if (!gauge || !store_after || e->node != run->figure->lanes[0]->node)
        return;
    const double from = e->at - (double)read->took_ns / 1e6, to = e->at + strtod(store_after, NULL);
    const double times[] = {from, to, to}, values[] = {0, to - from, 0};
    for (size_t i = 0; i < 3; i++) {
        POOL_APPEND(run->pool, gauge, times_ms, times[i]);
        POOL_APPEND(run->pool, gauge, values, values[i]);
    }
}

static void resume(struct group *g, const struct story_event *e, const Consumer__Began *began)
{
    g->members[e->node].began = began;
    story_fact(g->run, began->offset > 0 && began->offset < (int64_t)g->n_records, "handover");
    for (size_t i = 0; began->bookmark && i < g->n_records && (int64_t)i < began->offset; i++) {
        if (g->records[i].count || g->records[i].skipper)
            continue;
        g->records[i].skipper = e->node;
        g->has_skipped = true;
        story_mark(g->run, EDIT__MARK__KIND__NOTE, e->node, e->at, TONE_FAULT, "skips %s",
                   g->records[i].name);
        draw_partition(g, e->at);
    }
}

static void follow_consumer(struct group *g, const struct story_event *e)
{
    const Consumer__Started *started = STORY_AS(e, consumer__started);
    const Consumer__Read *read = STORY_AS(e, consumer__read);
    const Consumer__Began *began = STORY_AS(e, consumer__began);
    if (started && started->partition == 0 && started->offset < (int64_t)g->n_records) {
        const char *name = g->records[started->offset].name;
        story_enter(g->run, e->node, e->at, TONE_REQUEST, "processing %s|%s…|…", name, name);
    } else if (read && read->partition == 0 && read->offset < (int64_t)g->n_records) {
        count_record(g, e, &g->records[read->offset]);
        draw_poll_interval(g->run, e, read);
    } else if (began && began->partition == 0) {
        resume(g, e, began);
    } else if (STORY_AS(e, consumer__learned)) {
        story_enter(g->run, e->node, e->at, TONE_IDLE, "idle");
        draw_counted(g, e->node, e->at);
    }
}

/* --- the verdict --- */

static void conclude_repeats(const struct group *g)
{
    struct story_run *run = g->run;
    const size_t extra = g->total - g->n_records;
    story_fact(run, true, story_text(run, "extra-%zu", extra));
    if (extra == 0) {
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "each counted once|once|1×",
                       "In this run, each record is **counted once.**");
        return;
    }
    story_conclude(
        run, EDIT__VERDICT__SAFE, TONE_CONTROL, story_text(run, "%zu too many|+%zu", extra, extra),
        "No record is skipped, but **the count is %zu instead of %zu.**", g->total, g->n_records);
    story_cause(run, "%s", g->cause);
}

static void conclude(const struct group *g)
{
    struct story_run *run = g->run;
    const struct record *skipped = NULL, *waiting = NULL;
    for (size_t i = g->n_records; i-- > 0;) {
        skipped = g->records[i].skipper ? &g->records[i] : skipped;
        waiting = g->records[i].count ? waiting : &g->records[i];
    }
    story_fact(run, g->cause, "repeated");
    story_fact(run, skipped && !skipped->count, "skipped");
    if (skipped) {
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT,
                       story_text(run, "%s skipped|skip|!", skipped->name), "%s **skips %s,** %s.",
                       story_name(run, skipped->skipper), skipped->name,
                       skipped->count ? "which is counted later only because its old owner survives"
                                      : "so that record is never counted");
        story_cause(run, "The committed offset moved past %s before that record was counted.",
                    skipped->name);
    } else if (waiting) {
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "never finishes|stuck",
                       "The group **never gets as far as counting %s.**", waiting->name);
        if (g->has_left)
            story_cause(run, "The partition's owner leaves the group before it can commit.");
    } else {
        conclude_repeats(g);
    }
}

static void tell(struct story_run *run)
{
    struct group g = {run, .committed = -1};
    if (story_shows(run, "polls")) {
        run->picture->gauge = pool_message(run->pool, &edit__gauge__descriptor);
        run->picture->gauge->label =
            pool_printf(run->pool, "Time since %s last polled", run->figure->lanes[0]->name);
    }
    STORY_EACH(run, e)
    {
        if (e->sent)
            draw_message(&g, e);
        follow_broker(&g, e);
        follow_consumer(&g, e);
    }
    conclude(&g);
}

static const char *const parts[] = {"heartbeats", "generations", "timers", "polls", NULL};
static const char *const facts[] = {"commit-rejected", "removed",  "zombie",
                                    "three-times",     "handover", "extra-#",
                                    "repeated",        "skipped",  NULL};

const struct story consumer_story = {
    .harms = (const char *const[]){"kafka/left-out", NULL},
    .others = (const char *const[]){"kafka", "producer", NULL},
    .omits_beside = true,
    .identify = kafka_story_identify,
    .parts = parts,
    .facts = facts,
    .tell = tell,
};
