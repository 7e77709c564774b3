/* Explains how the leader commits without an absent node, and how that node catches up later. */
#include "subjects/raft/incidents.h"

enum { CATCH_UP_ARROWS_MAX = 12 };
enum { SNAPSHOT_MS = 20 }; /* A later snapshot may be automatic instead of the requested one. */

void raft_narrate_recovery(struct tracker *t, const void *trace)
{
    const Raft__Recovered *m = trace;
    struct incident *x = incident_get(t, t->nodes[t->now.node].down.repair);
    ((struct raft_story *)t->state)->servers[t->now.node].term = m->term;
    if (!x || x->verb != VERB(RESTART))
        return;
    struct incident_step *s = step_add_event(x, "recovered", t->now);
    s->minor = true;
    if (s->count == 1)
        step_say(s, "n%u read term %" PRIu64 "%s and %s from its disk, and started as a follower.",
                 t->now.node, m->term, m->snapshot_index ? ", a snapshot" : "",
                 COUNT(m->last_index - m->snapshot_index, "log entry", "log entries"));
    else
        step_say(s, "%s read their terms and logs from their disks, and started as followers.",
                 NAMES(t, s->nodes));
}

void raft_narrate_snapshot(struct tracker *t, const void *trace)
{
    const Raft__Compacted *m = trace;
    const struct raft_story *r = t->state;
    struct incident *x = incident_get(t, m->from ? r->servers[t->now.node].rejoins : r->snapshot);
    if (x && m->from) {
        struct incident_step *s = step_add_event(x, "snapshot", t->now);
        step_say(s, "The leader had already compacted its log, so %s installed a snapshot.",
                 NAMES(t, s->nodes));
    } else if (x && set_has(x->nodes, t->now.node) &&
               incident_age(t, x) < MILLISECONDS(SNAPSHOT_MS)) {
        step_say(step_add_event(x, "snapshot", t->now),
                 "n%u saved a snapshot that covers its log up to entry %" PRIu64 ".", t->now.node,
                 m->index);
        incident_result(x, STATE(DONE), "n%u took a snapshot", t->now.node);
    }
}

void raft_narrate_commit(struct tracker *t, const void *trace)
{
    const Raft__Committed *m = trace;
    struct raft_story *r = t->state;
    struct incident *fault = incident_get(t, r->tolerated);
    raft_settle_writes(t, m);
    if (t->now.node != r->leader)
        return;
    r->commit = m->index;
    if (fault && r->tolerated_index && m->index >= r->tolerated_index) {
        struct incident_step *s = step_replace(fault, "committed", t->now);
        s->index = r->tolerated_index;
        s->term = m->term;
        step_say(step_assert(s, FACT(COMMITTED), s->nodes),
                 "n%u committed entry %" PRIu64 " without %s.", t->now.node, r->tolerated_index,
                 ANY_OF(t, r->absent));
        r->tolerated = 0;
    }
}

static void describe_catch_up(struct tracker *t, struct incident *x,
                              struct raft_server_story *server)
{
    const struct raft_story *r = t->state;
    const struct incident_step *known = step_find(x, "caught up");
    server->rejoins = 0;
    if (known && known->term != r->term)
        step_remove(x, "caught up"); /* Those nodes followed another leader. */
    struct incident_step *s = step_add_reaction(x, "caught up", t->now);
    s->term = r->term;
    s->total += server->appended + (step_find(x, "snapshot") != NULL);
    s->minor = step_find(x, "elected") != NULL;
    step_say(s, "%s followed n%u, the leader of term %" PRIu64 ", and %s.", NAMES(t, s->nodes),
             r->leader, r->term,
             !s->total ? "already had every committed entry"
             : step_find(x, "snapshot") || s->count > 1 || step_find(x, "overwritten")
                 ? "caught up with its log"
                 : PHRASE("copied %s", COUNT(s->total, "missing entry", "missing entries")));
    if (s->minor)
        return;
    incident_result(x, x->kind == KIND(CHANGE) ? STATE(DONE) : STATE(RECOVERED), "%s %s after %s",
                    NAMES(t, s->nodes),
                    s->total               ? "caught up"
                    : s->nodes & ~x->nodes ? "heard from the leader"
                                           : "rejoined",
                    DURATION(incident_age(t, x)));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("up to date after %s", DURATION(incident_age(t, x))));
}

static void update_catch_up_progress(struct tracker *t, const struct entry *e, struct incident *x)
{
    struct raft_story *r = t->state;
    struct raft_server_story *server = &r->servers[e->node];
    if (e->head.body == BODY(APPEND)) {
        const Orrery__Append *m = tracker_unpack(t, &orrery__append__descriptor, e->head.payload);
        if (m && m->log == RAFT_LOG_ENTRIES && server->appended++ == 0)
            ARROW(t, x, tracker_input(t), .step = "caught up");
    } else if (e->head.body == BODY(TRUNCATE)) {
        const Orrery__Truncate *m =
            tracker_unpack(t, &orrery__truncate__descriptor, e->head.payload);
        if (!m || m->log != RAFT_LOG_ENTRIES || !m->suffix)
            return;
        struct incident_step *s = step_add_event(x, "overwritten", t->now);
        s->major = true;
        s->index = s->index ? s->index : m->lsn;
        step_say(step_assert(s, FACT(DISCARDED), s->nodes),
                 "%s discarded the entries that conflicted with the leader's log.",
                 NAMES(t, s->nodes));
    } else if (e->head.body == BODY(SEND) && e->head.kind == RAFT__MESSAGE__KIND_APPENDED) {
        const Raft__Message *m = tracker_unpack_message(t, &raft__message__descriptor, e);
        if (!m || m->kind_case != RAFT__MESSAGE__KIND_APPENDED || m->appended->term != r->term ||
            !set_has(r->leading, r->leader))
            return;
        bool done = !m->appended->refused && m->appended->match >= r->commit;
        if (done || (m->appended->refused && x->n_arrows < CATCH_UP_ARROWS_MAX)) {
            ARROW(t, x, server->heartbeat.ordinal, .step = "caught up");
            ARROW(t, x, e->ordinal, .step = "caught up",
                  .label = m->appended->refused ? "mismatch" : "ok",
                  .emphasis = m->appended->refused ? EMPHASIS(NEGATIVE) : EMPHASIS(POSITIVE));
        }
        if (done)
            describe_catch_up(t, x, server);
    }
}

void raft_narrate_log(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    struct incident *repair = incident_get(t, r->servers[e->node].rejoins);
    if (repair)
        update_catch_up_progress(t, e, repair);
    if (r->tolerated && !r->tolerated_index && e->head.body == BODY(APPEND) &&
        e->node == r->leader) {
        const Orrery__Append *m = tracker_unpack(t, &orrery__append__descriptor, e->head.payload);
        r->tolerated_index = m && m->log == RAFT_LOG_ENTRIES ? m->lsn : 0;
    }
}
