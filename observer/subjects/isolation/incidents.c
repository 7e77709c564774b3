/* Tells the user how a schedule ended, which clients wait for locks, and what a crash has lost. */
#include "subjects/isolation/isolation.h"

#include "base/wire.h"
#include "cluster/cluster.h"
#include "incidents/narrator.h"
#include "isolation.pb-c.h"
#include "subjects/isolation/serializability.h"

#include <string.h>
#include <strings.h>

enum { OPEN_MAX = 64 }; /* As in the protocol. */
enum { VIEW_OPEN = 3 }; /* A field number in NodeView. */

/* A client's transaction that is waiting for a lock. */
struct lock_wait {
    uint32_t txn; /* 0 if the slot is unused. */
    uint32_t blockers[OPEN_MAX];
    size_t n_blockers;
    struct event_ref event;
    struct phrase key;
};

struct database_story {
    uint32_t incident; /* The command whose operations are running, or 0. */
    struct schedule_record schedule;
    uint64_t keys, open;
    uint64_t aborted_ns; /* When a transaction last aborted. */
    struct lock_wait waits[OPEN_MAX];
    uint32_t deadlock; /* The incident of the clients' latest deadlock. */
    uint32_t victim;   /* Its victim, until a transaction that began later has committed. */
    uint64_t victim_event;
};

static const struct outcome_type waiting = {SEVERITY_OF(BLOCKED), "", .self_evident = true};
static const struct outcome_type deadlocked = {SEVERITY_OF(CHANGED), "", .self_evident = true};

static struct database_story *story_of(const struct tracker *t, uint32_t node)
{
    return (struct database_story *)t->state + node;
}

static void on_view(struct tracker *t, const struct entry *e)
{
    struct database_story *story = story_of(t, e->node);
    const struct bytes view = wire_bytes(e->head.payload, VIEW_BODY);
    story->open = wire_number(view, VIEW_OPEN);
}

/* Returns the command that submitted the running schedule, or NULL if `schedule` is 0. */
static struct incident *schedule_incident(const struct tracker *t, uint32_t schedule)
{
    return schedule ? incident_get(t, story_of(t, t->now.node)->incident) : NULL;
}

/* Adds the sentence for an event to the step that lists all events of its kind. */
static struct incident_step *list_event(struct tracker *t, struct incident *x, const char *key,
                                        struct event_ref event)
{
    static const char omitted[] = "The rest are in the timeline.";
    struct incident_step one = {0}, *s = step_add_event(x, key, event);
    struct entry e;
    if (timeline_get(t->timeline, event.ordinal, &e))
        step_describe_event(t, &one, &e);
    const bool fits =
        strlen(s->sentence) + strlen(one.sentence) + sizeof omitted + 2 < sizeof s->sentence;
    if (!strstr(s->sentence, omitted))
        step_append(s, "%s", fits ? one.sentence : omitted);
    return s;
}

/* Moves the sentences from `text` to the step. */
static void append_sentences(struct incident_step *s, struct buf *text)
{
    if (text->len > 0)
        step_append(s, "%.*s", (int)text->len - 1, (const char *)text->base + 1);
    buf_free(text);
}

static void on_scheduled(struct tracker *t, const void *trace)
{
    const Isolation__Scheduled *m = trace;
    struct database_story *story = story_of(t, t->now.node);
    struct incident *x = current_request_incident(t), *earlier = schedule_incident(t, m->schedule);
    if (earlier)
        incident_result(earlier, STATE(ENDED), "A later command extended the schedule");
    record_scheduled(&story->schedule, m);
    story->victim = 0;
    x = x && !step_find(x, "scheduled") ? x : NULL; /* Of several nodes, it follows the first. */
    story->incident = incident_id(x);
    if (!x)
        return;
    x->label = "Schedule";
    struct incident_step *s = incident_conclude_with_event(t, x, "scheduled", STATE(UNFOLDING));
    struct buf text = {0};
    describe_as_written(&story->schedule, &text);
    append_sentences(s, &text);
}

static void on_read(struct tracker *t, const void *trace)
{
    const Isolation__Read *m = trace;
    if (m->schedule)
        record_read(&story_of(t, t->now.node)->schedule, m);
}

static void on_finished(struct tracker *t, const void *trace)
{
    const Isolation__Finished *m = trace;
    struct database_story *story = story_of(t, t->now.node);
    struct incident *x = schedule_incident(t, m->schedule);
    struct buf text = {0};
    story->incident = 0;
    if (!x || !step_find(x, "scheduled"))
        return;
    struct incident_step *s = incident_conclude_with_event(t, x, "finished", STATE(DONE));
    describe_final_values(&story->schedule, &text);
    const bool is_serializable = describe_as_run(&story->schedule, &text);
    append_sentences(s, &text);
    if (m->open) {
        describe_values_as_written(&story->schedule, &text);
        append_sentences(step_find_for_update(x, "scheduled"), &text);
    }
    /* Every such cycle has a read that missed a write. */
    if (!is_serializable)
        incident_harm_headline(x, step_add_harm(t, x, "finished", FACT(STALE), 0),
                               "The result of schedule %u was not serializable", m->schedule);
}

/* Pass 0 to get an unused slot. Returns NULL if there is no such wait. */
static struct lock_wait *find_wait(const struct tracker *t, uint32_t txn)
{
    struct lock_wait *waits = story_of(t, t->now.node)->waits;
    for (struct lock_wait *w = waits; w < waits + OPEN_MAX; w++)
        if (w->txn == txn)
            return w;
    return NULL;
}

static void on_wait(struct tracker *t, const void *trace)
{
    const Isolation__Waits *m = trace;
    struct incident *x = schedule_incident(t, m->schedule);
    struct lock_wait *w = m->schedule ? NULL : find_wait(t, 0);
    if (x)
        (void)list_event(t, x, "waits", t->now);
    if (!w)
        return;
    *w = (struct lock_wait){
        .txn = m->transaction, .event = t->now, .key = phrase_of("%s", DATA(m->key))};
    for (; w->n_blockers < m->n_blockers && w->n_blockers < OPEN_MAX; w->n_blockers++)
        w->blockers[w->n_blockers] = m->blockers[w->n_blockers];
}

static void on_locked(struct tracker *t, const void *trace)
{
    const Isolation__Locked *m = trace;
    struct lock_wait *w = m->schedule ? NULL : find_wait(t, m->transaction);
    if (w)
        w->txn = 0;
}

/* Forgets a client's transaction that has ended, both as a waiter and as a blocker. */
static void end_waits(const struct tracker *t, uint32_t txn)
{
    struct lock_wait *waits = story_of(t, t->now.node)->waits;
    for (struct lock_wait *w = waits; w < waits + OPEN_MAX; w++) {
        size_t kept = 0;
        w->txn = w->txn == txn ? 0 : w->txn;
        for (size_t i = 0; w->txn && i < w->n_blockers; i++)
            if (w->blockers[i] != txn)
                w->blockers[kept++] = w->blockers[i];
        w->n_blockers = kept;
    }
}

static void on_deadlock(struct tracker *t, const void *trace)
{
    const Isolation__Deadlock *m = trace;
    struct incident *x = schedule_incident(t, m->schedule);
    if (!m->schedule) {
        x = incident_open(t, KIND(PROTOCOL), "Deadlock");
        story_of(t, t->now.node)->deadlock = x->id;
        for (size_t i = 0; i < m->n_cycle; i++) {
            const struct lock_wait *w = m->cycle[i] ? find_wait(t, m->cycle[i]) : NULL;
            if (w)
                (void)list_event(t, x, "waits", w->event);
        }
    }
    if (x)
        (void)list_event(t, x, "deadlocks", t->now);
}

static void on_aborted(struct tracker *t, const void *trace)
{
    const Isolation__Aborted *m = trace;
    struct database_story *story = story_of(t, t->now.node);
    struct incident *x = schedule_incident(t, m->schedule);
    story->aborted_ns = t->now.ns;
    if (x)
        (void)list_event(t, x, "aborts", t->now);
    x = m->reason == ISOLATION__REASON__MODE_CHANGED ? cause_of_setting(t, t->now.node, "mode")
                                                     : NULL;
    if (x)
        (void)list_event(t, x, "aborts", t->now);
    if (m->schedule)
        return;
    end_waits(t, m->transaction);
    x = m->reason == ISOLATION__REASON__DEADLOCKED ? incident_get(t, story->deadlock) : NULL;
    if (!x)
        return;
    (void)incident_conclude_with_event(t, x, "aborts", STATE(FAILED));
    story->victim = m->transaction;
    story->victim_event = t->now.ordinal;
}

static void list_problems(const struct tracker *t, struct derived_problems *into)
{
    FOR_NODES (node, t->members & t->all & ~t->down) {
        const struct database_story *story = story_of(t, node);
        for (const struct lock_wait *w = story->waits; w < story->waits + OPEN_MAX; w++) {
            struct buf blockers = {0};
            if (!w->txn)
                continue;
            buf_printf(&blockers, "%s", w->n_blockers ? ", behind " : "");
            isolation_put_transactions(w->blockers, w->n_blockers, &blockers);
            buf_append(&blockers, bytes_of("", 1));
            problem_derive(
                into, (struct problem){
                          .type = &waiting,
                          .nodes = node_bit(node),
                          .event = w->event.ordinal,
                          .text = clause_of(
                              "A client's transaction, T%u, is waiting to lock %s on %s%s", w->txn,
                              w->key.text, NAME(t, node), (const char *)blockers.base)});
            buf_free(&blockers);
        }
        if (story->victim && t->latest < story->deadlock)
            problem_derive(
                into,
                (struct problem){
                    .type = &deadlocked,
                    .nodes = node_bit(node),
                    .event = story->victim_event,
                    .text = clause_of("%s aborted a client's transaction, T%u, to break a deadlock",
                                      NAME(t, node), story->victim)});
    }
}

static void on_committed(struct tracker *t, const void *trace)
{
    const Isolation__Committed *m = trace;
    const struct tracked_link *to_clients = &t->links[t->now.node][0];
    /* A schedule or an `ask` command does not use the link to the clients, so it cannot test it. */
    const bool bypasses = m->schedule || t->nodes[t->now.node].client == CLIENT_YOURS;
    if (!bypasses || !(to_clients->cut.active || to_clients->degraded.active))
        evidence_record(t, OP(REQUEST), t->now.node, t->now.ns, true);
    struct database_story *story = story_of(t, t->now.node);
    if (m->schedule) {
        record_commit(&story->schedule, m);
        return;
    }
    for (size_t i = 0; i < m->n_writes; i++)
        story->keys += m->writes[i]->number == 1;
    end_waits(t, m->transaction);
    story->victim = m->transaction > story->victim ? 0 : story->victim;
}

/* Reports the loss of the node's keys in the incident `x`, which has ended its process. */
static void describe_loss(struct tracker *t, struct incident *x, uint32_t node)
{
    const uint64_t keys = story_of(t, node)->keys;
    memset(story_of(t, node), 0, sizeof(struct database_story));
    if (!x || !keys)
        return;
    struct incident_step *s = step_add_harm(t, x, "lost", FACT(LOST), node_bit(node));
    s->total += keys;
    step_say(s, "The database is only in memory, so %s lost %s that clients had committed.",
             NAMES(t, s->subjects), COUNT(s->total, "key", "keys"));
    incident_harm_headline(x, s, "%s lost %s", NAMES(t, s->subjects),
                           COUNT(s->total, "key", "keys"));
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    FOR_NODES (node, x->nodes & t->down)
        if (t->nodes[node].down.fault == x->id)
            describe_loss(t, x, node);
}

/* A restart of a running node loses its keys too. */
static void on_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    describe_loss(t, x, node);
}

static bool is_verb(struct bytes word, const char *verb)
{
    return word.len == strlen(verb) && strncasecmp((const char *)word.base, verb, word.len) == 0;
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct bytes words[3];
    const size_t n = e->head.body == BODY(REQUEST) ? request_parse(t, e, words, 3) : 0;
    const bool reads = n == 2 && is_verb(words[0], "get");
    if (!reads && (n != 3 || !is_verb(words[0], "set")))
        return;
    const struct phrase text =
        reads ? phrase_of("GET %s", phrase_value(words[1]).text)
              : phrase_of("SET %s %s", phrase_value(words[1]).text, phrase_value(words[2]).text);
    (void)request_follow(t, wire_number(e->head.payload, REQUEST_CLIENT),
                         wire_number(e->head.payload, REQUEST_NUMBER), text.text,
                         reads ? OP(READ) : OP(WRITE));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const node_set running = t->members & tracker_running(t), stopped = t->members & ~running;
    node_set ready = 0;
    bool has_aborts = false;
    FOR_NODES (node, running) {
        has_aborts |= story_of(t, node)->aborted_ns >= t->latest_ns;
        ready |= story_of(t, node)->open < OPEN_MAX ? node_bit(node) : 0;
    }
    CLAIM(t, x, o, OP(REQUEST), VERDICT(WORKS), ready,
          PHRASE("%s %s running", NAMES(t, ready), agree(ready, "is", "are")),
          .noun = "transaction", .verb = "start", .scope = PHRASE("on %s", NAMES(t, ready)),
          .declined = has_aborts);
    CLAIM(t, x, o, OP(REQUEST), VERDICT(BLOCKED), stopped,
          "no replica can take over from a node that is not running", .noun = "transaction",
          .verb = "start", .scope = PHRASE("on %s", NAMES(t, stopped)));
}

static const struct trace_handler traces[] = {
    {&isolation__scheduled__descriptor, on_scheduled, NULL},
    {&isolation__read__descriptor, on_read, NULL},
    {&isolation__waits__descriptor, on_wait, NULL},
    {&isolation__locked__descriptor, on_locked, NULL},
    {&isolation__deadlock__descriptor, on_deadlock, NULL},
    {&isolation__committed__descriptor, on_committed, NULL},
    {&isolation__aborted__descriptor, on_aborted, NULL},
    {&isolation__finished__descriptor, on_finished, NULL},
    {0},
};

const struct narrator isolation_narrator = {
    .state_size = NODE_SET_SIZE * sizeof(struct database_story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"mode", "step_ms", NULL},
    .event = on_event,
    .view = on_view,
    .opened = on_incident_opened,
    .spawned = on_spawned,
    .outlook = describe_status,
    .problems = list_problems,
    .errors_are_routine = true,
    .added_node = "The nodes share no data, so a new node starts empty.",
};
