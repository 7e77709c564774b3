/* Explains to the user which write-ahead log records were unsynced at a crash, and what recovery
 * restored. */
#include "subjects/kv/kv.h"

#include "base/wire.h"
#include "incidents/harms.h"
#include "kv.pb-c.h"

enum { FIELD_LOG = 1, FIELD_LSN = 2 }; /* Field numbers in Append, Durable and Recovered. */
enum { FIELD_TYPE = 3, PAGE_LSN = 2 };
enum { LOG_WAL = 1, RECORD_CHANGE = 1, RECORDS_MAX = 2048 };

struct record {
    uint32_t incident;
    uint32_t image; /* The first page image whose latest change is this record, or 0. */
    bool is_write;  /* False for the end of a checkpoint, or if a crash prevented the reply. */
};

struct log_story {
    /* The log sequence numbers (LSNs) of the latest records in each state. With sync=never, a
     * record is reported as durable although it has not been synced. */
    uint64_t appended, durable, acknowledged;
    /* What the current recovery has read: its first record, its last page image, and the latest
     * record that those images contain. */
    uint64_t first, image, in_pages;
    uint64_t appended_in; /* The input event that caused the latest record. */
    uint32_t checkpoint;  /* The incident of the command that started the current checkpoint. */
    struct causes unsynced_by; /* The setting that let the latest reply precede its sync. */
    struct record records[RECORDS_MAX]; /* The latest records, by LSN. */
};

static struct log_story *node_log_state(const struct tracker *t, uint32_t node)
{
    return (struct log_story *)t->state + node;
}

static bool never_syncs(const struct tracker *t, uint32_t node)
{
    return tracker_setting(t, node, "sync") == KV__SYNC__NEVER;
}

static bool waits_for_sync(const struct tracker *t, uint32_t node)
{
    return !never_syncs(t, node) && tracker_setting(t, node, "sync") != KV__SYNC__MANUAL;
}

static void on_append(struct tracker *t, struct log_story *log, struct bytes append)
{
    bool changes = wire_number(append, FIELD_TYPE) == RECORD_CHANGE;
    struct incident *x = changes ? current_request_incident(t) : NULL;
    log->appended = wire_number(append, FIELD_LSN);
    log->appended_in = tracker_input(t);
    x = x && !step_find(x, "appended") ? x : NULL;
    log->records[log->appended % RECORDS_MAX] = (struct record){incident_id(x), 0, changes};
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "appended", t->now);
    s->index = log->appended;
    step_say(s, "n%u %s record %" PRIu64 " to its write-ahead log.", t->now.node,
             disk_rejects_writes(t, t->now.node) ? "tried to append" : "appended", s->index);
    if (x->reads)
        step_append(s, "The record deletes data that had expired.");
    else if (never_syncs(t, t->now.node) && !t->in_task)
        step_append(s,
                    "It never calls fsync, so it does not wait for the record to reach the disk.");
}

static void on_durable(struct tracker *t, struct log_story *log, uint64_t lsn)
{
    for (uint64_t at = lsn; at > log->durable && log->appended - at < RECORDS_MAX; at--) {
        struct incident *x = incident_get(t, log->records[at % RECORDS_MAX].incident);
        if (!x || !waits_for_sync(t, t->now.node))
            continue;
        struct incident_step *s = step_add_event(x, "synced", t->now);
        s->index = at;
        step_say(step_assert(s, FACT(SYNCED), s->nodes), "The disk finished syncing the record.");
    }
    log->durable = lsn;
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct log_story *log = node_log_state(t, e->node);
    struct bytes m = e->head.payload;
    if (e->head.body == BODY(REPLY)) {
        uint64_t lsn = log->appended_in == tracker_input(t) ? log->appended : log->durable;
        if (lsn > log->acknowledged) {
            log->acknowledged = lsn;
            log->unsynced_by =
                causes_of_setting(t, e->node, "sync", KV__SYNC__GROUP, KV__SYNC__EACH);
        }
    } else if (e->head.body == BODY(START)) {
        log->first = log->image = log->in_pages = 0;
    } else if (e->head.body == BODY(RECOVERED) && wire_number(m, FIELD_LOG) == LOG_WAL) {
        log->first = log->first ? log->first : wire_number(m, FIELD_LSN);
    } else if (e->head.body == BODY(RECOVERED) && wire_number(m, FIELD_LSN)) {
        log->image = wire_number(m, FIELD_LSN);
        struct bytes page = wire_bytes(m, RECOVERED_BODY);
        uint64_t lsn = wire_number(page.len ? page : wire_bytes(m, RECOVERED_HEAD), PAGE_LSN);
        log->in_pages = lsn > log->in_pages ? lsn : log->in_pages;
    } else if (e->head.body == BODY(APPEND) && wire_number(m, FIELD_LOG) == LOG_WAL) {
        on_append(t, log, m);
    } else if (e->head.body == BODY(DURABLE) && wire_number(m, FIELD_LOG) == LOG_WAL) {
        on_durable(t, log, wire_number(m, FIELD_LSN));
    }
}

static void on_page_flushed(struct tracker *t, const void *trace)
{
    const Kv__PageFlush *m = trace;
    struct log_story *log = node_log_state(t, t->now.node);
    struct record *r = &log->records[m->page_lsn % RECORDS_MAX];
    if (!r->image && log->appended - m->page_lsn < RECORDS_MAX)
        r->image = (uint32_t)m->image_lsn;
}

/* Says whether a write survived, unless its client already assumes the right answer. */
static void settle_write(struct tracker *t, struct incident *x, uint64_t lsn, bool survived)
{
    if (!x || x->reads || t->in_task || (survived && (x->effect || x->outcome != OUTCOME(UNKNOWN))))
        return;
    struct incident_step *s = x->outcome == OUTCOME(SUCCEEDED)
                                  ? step_add_harm(t, x, "lost", FACT(LOST), node_bit(t->now.node))
                                  : request_resolve(t, x, survived);
    s->index = lsn;
    step_say(s, "After its restart, n%u %s the record in its log.", t->now.node,
             survived ? "found" : "did not find");
    incident_harm_headline(x, s, "%s was acknowledged and then lost", x->request.text);
}

static void describe_loss(struct tracker *t, struct incident *x, uint64_t writes, bool exact)
{
    if (!x || !writes)
        return;
    struct incident_step *s = step_add_harm(t, x, "lost", FACT(LOST), node_bit(t->now.node));
    s->total += writes;
    struct phrase lost = phrase_of("%s%s", exact ? "" : "at least ",
                                   COUNT(s->total, "acknowledged write", "acknowledged writes"));
    step_say(s, "After recovery, %s %s missing %s.", NAMES(t, s->nodes),
             agree(s->nodes, "was", "were"), lost.text);
    incident_harm_headline(x, s, "%s lost %s", NAMES(t, s->nodes), lost.text);
    const struct log_story *log = node_log_state(t, t->now.node);
    struct causes causes = causes_of_action(incident_get(t, t->nodes[t->now.node].down.fault));
    if (!log->unsynced_by.n)
        return;
    causes_merge(&causes, log->unsynced_by);
    blame_loss(t, x, causes);
}

static void describe_recovery(struct tracker *t, struct incident *x, const Kv__RecoveryDone *m,
                              uint64_t appended, bool intact)
{
    uint32_t node = t->now.node;
    uint64_t lost = appended > m->last_lsn ? appended - m->last_lsn : 0;
    struct incident_step *s = step_add_event(x, "replayed", t->now);
    step_say(s, "n%u %sreplayed %s from its write-ahead log.", node,
             m->pages ? PHRASE("loaded %s and ", COUNT(m->pages, "page", "pages")) : "",
             COUNT(m->replayed, "record", "records"));
    if (lost)
        step_append(s, "The last %s did not survive.",
                    lost == 1 ? "record" : COUNT(lost, "", "records"));
    else if (appended && intact && !m->malformed && !t->in_task)
        step_append(s, "The log was complete.");
    incident_result(x, STATE(RECOVERED), "n%u recovered %s in %s", node,
                    COUNT(m->keys, "key", "keys"), DURATION(incident_age(t, x)));
}

static void on_recovered(struct tracker *t, const void *trace)
{
    const Kv__RecoveryDone *m = trace;
    struct log_story *log = node_log_state(t, t->now.node);
    const struct outage *down = &t->nodes[t->now.node].down;
    struct incident *x = incident_get(t, down->repair);
    uint64_t missing = 0;
    bool exact = log->in_pages <= m->last_lsn && log->appended - m->last_lsn <= RECORDS_MAX;
    for (uint64_t at = log->appended; at && log->appended - at < RECORDS_MAX; at--) {
        struct record *r = &log->records[at % RECORDS_MAX];
        /* Without fsync, a checkpoint can delete a record before its page is on the disk. */
        bool deleted = at < log->first && r->image > log->image;
        bool lost = deleted || (at > m->last_lsn && at > log->in_pages);
        if (lost || at <= m->last_lsn)
            settle_write(t, incident_get(t, r->incident), at, !lost);
        r->is_write &= at <= log->acknowledged;
        missing += lost && r->is_write;
        exact &= !deleted;
        r->image = r->image > log->image ? 0 : r->image;
        *r = lost || at > m->last_lsn ? (struct record){0} : *r;
    }
    if (x && x->verb != VERB(ADD) && !step_find(x, "replayed"))
        describe_recovery(t, x, m, log->appended, !missing);
    describe_loss(t, x, missing, exact);
    if (down->fault != down->repair)
        describe_loss(t, incident_get(t, down->fault), missing, exact);
    log->appended = log->durable = m->last_lsn;
    log->appended_in = 0;
    log->acknowledged = log->acknowledged < m->last_lsn ? log->acknowledged : m->last_lsn;
}

static void on_checkpoint(struct tracker *t, const void *trace)
{
    const Kv__Checkpoint *m = trace;
    struct log_story *log = node_log_state(t, t->now.node);
    struct incident *x = m->done ? incident_get(t, log->checkpoint) : current_request_incident(t);
    log->checkpoint = 0;
    if (!x || x->verb != VERB(DO) || x->asks || (!m->done && x->has_result))
        return;
    if (!m->done) {
        log->checkpoint = x->id;
        x->nodes = node_bit(t->now.node);
        step_say(step_add_event(x, "started", t->now), "n%u had %s to write.", t->now.node,
                 COUNT(m->dirty, "dirty page", "dirty pages"));
        /* Without a page to write, the checkpoint ends only at the node's next input. */
        incident_result(x, m->dirty ? STATE(UNFOLDING) : STATE(DONE), "n%u started a checkpoint",
                        t->now.node);
        return;
    }
    struct incident_step *s = step_add_event(x, "finished", t->now);
    if (!never_syncs(t, t->now.node))
        step_say(s,
                 "Recovery can now start at record %" PRIu64
                 ", so the earlier records are no longer needed.",
                 m->replay_from);
    else if (!t->in_task)
        step_say(s, "n%u never calls fsync, so a power failure can still undo the checkpoint.",
                 t->now.node);
    incident_result(x, STATE(DONE), "n%u finished a checkpoint in %s", t->now.node,
                    DURATION(incident_age(t, x)));
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    uint32_t node = set_next(x->nodes, 0);
    const struct log_story *log = node_log_state(t, node);
    x->own_steps = x->verb == VERB(RESTART);
    if (x->verb == VERB(ADD))
        step_append(x->steps, "The nodes share no data, so a new node starts empty.");
    if (x->kind != KIND(FAULT) || set_size(x->nodes) != 1 || !(x->nodes & t->down) ||
        t->nodes[node].down.fault != x->id || x->verb == VERB(DISK) || !log->appended_in)
        return;
    if (never_syncs(t, node)) {
        if (!t->in_task)
            step_append(x->steps,
                        "It never calls fsync, so its recent records were only in the page "
                        "cache, which survives a crash but not a power failure.");
    } else if (log->appended > log->durable) {
        step_append(x->steps, "Its log had %s not been synced.",
                    COUNT(log->appended - log->durable, "record that had", "records that had"));
    } else {
        x->steps->index = log->appended;
        step_append(step_assert(x->steps, FACT(SYNCED), x->nodes),
                    "Every record in its log had been synced.");
    }
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    node_set running = t->members & tracker_running(t), stopped = t->members & ~running;
    /* Near the memory limit, one write says nothing about the next. */
    node_set limited = 0;
    FOR_NODES (node, running)
        if (tracker_setting(t, node, "memory_bytes"))
            limited |= node_bit(node);
    CLAIM(t, x, o, OP(READ) | (limited ? 0 : OP(WRITE)), VERDICT(WORKS), running,
          PHRASE("%s %s running", NAMES(t, running), agree(running, "is", "are")),
          .scope = stopped ? PHRASE("on %s", NAMES(t, running)) : NULL);
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(BLOCKED), stopped,
          "no replica can take over from a node that is not running");
    if (limited)
        outlook_append(o, "A write to %s fails if it adds data beyond the memory limit.",
                       NAMES(t, limited));
    outlook_append_requests(t, x, o);
}

const struct narrator kv_narrator = {
    .state_size = NODE_SET_SIZE * sizeof(struct log_story),
    .traces = (const struct trace_handler[]){{&kv__recovery_done__descriptor, on_recovered, NULL},
                                             {&kv__page_flush__descriptor, on_page_flushed, NULL},
                                             {&kv__checkpoint__descriptor, on_checkpoint, NULL},
                                             {0}},
    .modeled_settings =
        (const char *const[]){"sync", "memory_bytes", "checkpoint_bytes", "segment_bytes", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
};
