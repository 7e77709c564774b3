/* Explains to the user which write-ahead log records were unsynced at a crash, and what recovery
 * restored. */
#include "subjects/kv/kv.h"

#include "base/wire.h"
#include "incidents/narrator.h"
#include "kv.pb-c.h"

#include <string.h>

enum { FIELD_LOG = 1, FIELD_LSN = 2 }; /* Field numbers in both orrery.Append and orrery.Durable. */
enum { FIELD_TYPE = 3, LOG_WAL = 1, RECORD_CHANGE = 1, WRITES_MAX = 32 };

struct log_story {
    /* The log sequence numbers (LSNs) of the latest records in each state. With sync=never, a
     * record is reported as durable although it has not been synced. */
    uint64_t appended, durable, acknowledged;
    /* For each recent page image, by its own LSN, the latest record that it may contain. */
    uint64_t images[WRITES_MAX];
    uint64_t recovered_image; /* The last page image that the current recovery has read. */
    uint64_t checkpoints[WRITES_MAX], n_checkpoints; /* The latest records that are not writes. */
    uint64_t appended_in;        /* The input event that caused the latest record. */
    uint64_t dirty;              /* The number of dirty pages when the latest checkpoint began. */
    uint32_t writes[WRITES_MAX]; /* The incidents of the latest records, by LSN. */
};

static struct log_story *node_log_state(const struct tracker *t, uint32_t node)
{
    return (struct log_story *)t->state + node;
}

static bool never_syncs(const struct tracker *t, uint32_t node)
{
    return tracker_setting(t, node, "sync") == KV__SYNC__NEVER;
}

static void on_append(struct tracker *t, struct log_story *log, struct bytes append)
{
    bool changes = wire_number(append, FIELD_TYPE) == RECORD_CHANGE;
    struct incident *x = changes ? current_request_incident(t) : NULL;
    log->appended = wire_number(append, FIELD_LSN);
    log->appended_in = tracker_input(t);
    if (!changes)
        log->checkpoints[log->n_checkpoints++ % WRITES_MAX] = log->appended;
    if (!x || step_find(x, "appended"))
        return;
    struct incident_step *s = step_add_event(x, "appended", t->now);
    s->index = log->appended;
    log->writes[s->index % WRITES_MAX] = x->id;
    step_say(s, "n%u appended record %" PRIu64 " to its write-ahead log.", t->now.node, s->index);
    if (never_syncs(t, t->now.node) && !t->in_task)
        step_append(s,
                    "It never calls fsync, so it does not wait for the record to reach the disk.");
    else if (t->in_lab_sandbox)
        step_append(s, "The reply had to wait for fsync.");
}

static void on_durable(struct tracker *t, struct log_story *log, uint64_t lsn)
{
    for (uint64_t at = lsn; at > log->durable && lsn - at < WRITES_MAX; at--) {
        struct incident *x = incident_get(t, log->writes[at % WRITES_MAX]);
        const struct incident_step *record = x ? step_find(x, "appended") : NULL;
        if (!record || record->index != at || never_syncs(t, t->now.node))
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
    bool appends = e->head.body == BODY(APPEND);
    if (e->head.body == BODY(REPLY)) {
        uint64_t lsn = log->appended_in == tracker_input(t) ? log->appended : log->durable;
        log->acknowledged = lsn > log->acknowledged ? lsn : log->acknowledged;
    } else if (e->head.body == BODY(START)) {
        log->recovered_image = 0;
    } else if (e->head.body == BODY(RECOVERED)) {
        const Orrery__Recovered *m =
            tracker_unpack(t, &orrery__recovered__descriptor, e->head.payload);
        if (m && m->log != LOG_WAL && !m->last && !m->snapshot)
            log->recovered_image = m->lsn;
    } else if (!appends && e->head.body != BODY(DURABLE)) {
        return;
    } else if (wire_number(e->head.payload, FIELD_LOG) != LOG_WAL) {
        if (appends)
            log->images[wire_number(e->head.payload, FIELD_LSN) % WRITES_MAX] = log->appended;
    } else if (appends) {
        on_append(t, log, e->head.payload);
    } else {
        on_durable(t, log, wire_number(e->head.payload, FIELD_LSN));
    }
}

/* Tells each recent write whether its record survived. No page contains a record above `kept`. */
static void settle_writes(struct tracker *t, struct log_story *log, uint64_t last, uint64_t kept)
{
    for (size_t i = 0; i < WRITES_MAX && !t->in_task; i++) {
        struct incident *x = incident_get(t, log->writes[i]);
        const struct incident_step *record = x && !x->reads ? step_find(x, "appended") : NULL;
        struct incident_step *s = NULL;
        log->writes[i] = record && record->index <= last ? x->id : 0;
        if (record && x->outcome == OUTCOME(UNKNOWN) &&
            (record->index <= last || record->index > kept))
            s = request_resolve(t, x, record->index <= last);
        else if (record && x->outcome == OUTCOME(SUCCEEDED) && record->index > kept)
            s = step_add_harm(t, x, "lost", FACT(LOST), node_bit(t->now.node));
        if (!s)
            continue;
        s->index = record->index;
        step_say(s, "After its restart, n%u %s the record in its log.", t->now.node,
                 s->index <= last ? "found" : "did not find");
        incident_harm_headline(x, s, "%s was acknowledged and then lost", x->request.text);
    }
}

static void describe_loss(struct tracker *t, struct incident *x, uint64_t writes, bool exact)
{
    if (!x)
        return;
    struct incident_step *s = step_add_harm(t, x, "lost", FACT(LOST), node_bit(t->now.node));
    s->total += writes;
    struct phrase lost = phrase_of("%s%s", exact ? "" : "at least ",
                                   COUNT(s->total, "acknowledged write", "acknowledged writes"));
    step_say(s, "After recovery, %s %s missing %s.", NAMES(t, s->nodes),
             agree(s->nodes, "was", "were"), lost.text);
    incident_harm_headline(x, s, "%s lost %s", NAMES(t, s->nodes), lost.text);
}

/* Counts the writes among the records after `after`, up to `last`. The result is never too high. */
static uint64_t count_writes(const struct log_story *log, uint64_t after, uint64_t last)
{
    uint64_t others = log->n_checkpoints, records = last > after ? last - after : 0;
    bool complete =
        log->n_checkpoints <= WRITES_MAX || log->checkpoints[others % WRITES_MAX] <= after;
    if (complete)
        others = 0;
    for (size_t i = 0; complete && i < WRITES_MAX; i++)
        others += log->checkpoints[i] > after && log->checkpoints[i] <= last;
    return records > others ? records - others : 0;
}

/* Says why recovery found records that were never synced, or why it was slow. */
static void explain_recovery(const struct tracker *t, const struct incident *x,
                             struct incident_step *s)
{
    const struct tracked_node *n = &t->nodes[t->now.node];
    const struct incident *fault = incident_get(t, n->down.fault);
    if (!never_syncs(t, t->now.node)) {
        if (n->disk.active && n->disk.delay_ns && incident_age(t, x) >= n->disk.delay_ns)
            step_append(s, "Recovery also had to wait for fsync.");
    } else if (fault && (fault->verb == VERB(KILL) || fault->verb == VERB(RESTART))) {
        step_append(s, "A process crash leaves unsynced records in the page cache.");
    }
}

static void on_recovered(struct tracker *t, const void *trace)
{
    const Kv__RecoveryDone *m = trace;
    uint32_t node = t->now.node;
    const struct log_story log = *node_log_state(t, node);
    const struct outage *down = &t->nodes[node].down;
    struct incident *x = incident_get(t, down->repair);
    uint64_t lost = count_writes(&log, m->last_lsn, log.appended);
    uint64_t in_pages = m->pages ? log.images[log.recovered_image % WRITES_MAX] : 0;
    uint64_t kept = in_pages > m->last_lsn ? in_pages : m->last_lsn;
    bool lost_checkpoint = false;
    /* Keep the surviving writes, because a later power failure may still lose them. */
    struct log_story *next = node_log_state(t, node);
    next->appended = next->durable = m->last_lsn;
    next->appended_in = 0;
    next->acknowledged = log.acknowledged < m->last_lsn ? log.acknowledged : m->last_lsn;
    for (size_t i = 0; i < WRITES_MAX; i++) {
        lost_checkpoint |= log.checkpoints[i] > m->last_lsn;
        next->checkpoints[i] = log.checkpoints[i] > m->last_lsn ? 0 : log.checkpoints[i];
        next->images[i] = log.images[i] < m->last_lsn ? log.images[i] : m->last_lsn;
    }
    settle_writes(t, next, m->last_lsn, kept);
    if (x && !step_find(x, "replayed")) {
        struct incident_step *s = step_add_event(x, "replayed", t->now);
        step_say(s, "n%u %sreplayed %s from its write-ahead log.", node,
                 m->pages ? PHRASE("loaded %s and ", COUNT(m->pages, "page", "pages")) : "",
                 COUNT(m->replayed, "record", "records"));
        if (lost)
            step_append(s, "The last %s%s did not survive.",
                        lost == 1 ? "record" : COUNT(lost, "", "records"),
                        lost_checkpoint ? " and the latest checkpoint" : "");
        else if (lost_checkpoint)
            step_append(s, "The record of the latest checkpoint did not survive.");
        else if (log.appended && log.durable >= log.appended && !m->malformed && !t->in_task)
            step_append(s, "The log was complete.");
        if (t->in_lab_sandbox)
            explain_recovery(t, x, s);
        incident_result(x, STATE(RECOVERED), "n%u recovered %s in %s", node,
                        COUNT(m->keys, "key", "keys"), DURATION(incident_age(t, x)));
    }
    uint64_t missing = count_writes(&log, kept, log.acknowledged);
    bool exact = kept == m->last_lsn && log.checkpoints[log.n_checkpoints % WRITES_MAX] <= kept;
    if (!missing)
        return;
    describe_loss(t, x, missing, exact);
    if (down->fault != down->repair)
        describe_loss(t, incident_get(t, down->fault), missing, exact);
}

static void on_checkpoint(struct tracker *t, const void *trace)
{
    const Kv__Checkpoint *m = trace;
    struct incident *x = incident_get(t, t->nodes[t->now.node].last_command);
    struct log_story *log = node_log_state(t, t->now.node);
    log->dirty = m->done ? log->dirty : m->dirty;
    if (!x || strcmp(x->order.text, "checkpoint") != 0 || step_find(x, "finished") || !m->done)
        return;
    struct incident_step *s = step_add_event(x, "finished", t->now);
    step_say(s, "n%u had %s to write.", t->now.node,
             COUNT(log->dirty, "dirty page", "dirty pages"));
    if (!never_syncs(t, t->now.node))
        step_append(s,
                    "Recovery can now start at record %" PRIu64
                    ", so the earlier records are no longer needed.",
                    m->replay_from);
    else if (!t->in_task)
        step_append(s, "It never calls fsync, so a power failure can still undo the checkpoint.");
    incident_result(x, STATE(DONE), "n%u finished a checkpoint in %s", t->now.node,
                    DURATION(incident_age(t, x)));
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    uint32_t node = set_next(x->nodes, 0);
    const struct log_story *log = node_log_state(t, node);
    x->own_steps = x->verb == VERB(RESTART);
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
          "each node has its own store, which no other node can serve");
    if (limited)
        outlook_append(o, "A write to %s fails if it adds data beyond the memory limit.",
                       NAMES(t, limited));
    outlook_append_requests(t, x, o);
}

const struct narrator kv_narrator = {
    .state_size = NODE_SET_SIZE * sizeof(struct log_story),
    .traces = (const struct trace_handler[]){{&kv__recovery_done__descriptor, on_recovered, NULL},
                                             {&kv__checkpoint__descriptor, on_checkpoint, NULL},
                                             {0}},
    .modeled_settings =
        (const char *const[]){"sync", "memory_bytes", "checkpoint_bytes", "segment_bytes", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
};
