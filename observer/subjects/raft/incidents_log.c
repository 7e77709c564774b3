/* Explains to the user how Raft commits a request, and how a returning node catches up with the
 * leader's log. */
#include "subjects/raft/incidents.h"

/* The ID of the log that holds Raft entries. A separate log holds the term and vote. */
enum { LOG_ENTRIES = 1 };
enum { CATCH_UP_ARROWS_MAX = 12 };

static const char session_purpose[] = "which keeps a retried write from being applied twice";

/* Messages carry no request ID, so they can be attributed to a request only while no other request
 * is pending on the same side of the network. */
static bool is_only_request(const struct tracker *t, const struct incident *x)
{
    const struct raft_story *r = t->state;
    node_set side = x->nodes | tracker_reachable(t, set_next(x->nodes, 0));
    uint32_t pending = 0;
    side |= set_has(side, r->leader) ? tracker_reachable(t, r->leader) : 0;
    FOR_NODES (node, t->pending_requests > 1 ? side : 0)
        pending += t->nodes[node].pending;
    return pending <= 1;
}

void raft_narrate_request(struct tracker *t, struct incident *x)
{
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    r->request = is_only_request(t, x) ? x->id : 0;
    r->request_index = 0;
    if (!leader_has_quorum(t) || !set_has(tracker_reachable(t, r->leader), node))
        step_append(
            x->steps, "At that time, %s. A request waits for up to %s.",
            set_has(r->leading, node) && node != r->leader
                ? PHRASE("n%u did not know that a new leader had replaced it", node)
            : set_has(r->leading, node)
                ? PHRASE("n%u acted as the leader, but could not reach a majority", node)
                : PHRASE("n%u could not reach a leader%s", node,
                         r->leading & tracker_reachable(t, node) ? " that had a majority" : ""),
            DURATION(MILLISECONDS(tracker_numeric_setting(t, node, RAFT_REQUEST_TIMEOUT_MS))));
    else if (!r->request)
        step_append(x->steps, "Another request was in progress, so the messages are not shown.");
    else if (node == r->leader)
        step_append(x->steps, "n%u was the leader.", node);
}

void raft_narrate_recovery(struct tracker *t, const void *trace)
{
    const Raft__Recovered *m = trace;
    struct incident *x = incident_get(t, t->nodes[t->now.node].down.repair);
    if (!x || x->verb != VERB(RESTART))
        return;
    struct incident_step *s = step_add_event(x, "recovered", t->now);
    s->minor = true;
    if (s->count == 1)
        step_say(s, "n%u read term %" PRIu64 " and %s from its disk, and started as a follower.",
                 t->now.node, m->term,
                 m->snapshot_index ? "a snapshot"
                                   : COUNT(m->last_index, "log entry", "log entries"));
    else
        step_say(s, "%s read their terms and logs from their disks, and started as followers.",
                 NAMES(t, s->nodes));
}

void raft_narrate_snapshot(struct tracker *t, const void *trace)
{
    const Raft__Compacted *m = trace;
    struct incident *x =
        incident_get(t, ((struct raft_story *)t->state)->servers[t->now.node].rejoins);
    struct incident_step *s = x && m->from ? step_add_event(x, "snapshot", t->now) : NULL;
    if (s)
        step_say(s, "The leader had already compacted its log, so %s installed a snapshot.",
                 NAMES(t, s->nodes));
}

void raft_narrate_commit(struct tracker *t, const void *trace)
{
    const Raft__Committed *m = trace;
    struct raft_story *r = t->state;
    struct incident *request = incident_get(t, r->request), *fault = incident_get(t, r->tolerated);
    r->commit = m->index;
    if (request && r->request_index && m->index >= r->request_index &&
        !step_find(request, "committed"))
        step_say(step_replace(request, "committed", t->now),
                 "Once a majority had stored the entry, n%u committed it.", t->now.node);
    if (fault && r->tolerated_index && m->index >= r->tolerated_index) {
        step_say(step_replace(fault, "committed", t->now),
                 "n%u committed entry %" PRIu64 " without %s.", t->now.node, r->tolerated_index,
                 NAMES(t, r->absent));
        r->tolerated = 0;
    }
}

static void describe_catch_up(struct tracker *t, struct incident *x,
                              struct raft_server_story *server)
{
    const struct raft_story *r = t->state;
    struct incident_step *s = step_add_event(x, "caught up", t->now);
    server->rejoins = 0;
    s->total += server->appended;
    s->minor = step_find(x, "elected") != NULL;
    if (s->minor) { /* Keep this brief, because the incident already describes the election. */
        if (s->total)
            step_say(s, "%s caught up with the new leader's log.", NAMES(t, s->nodes));
        return;
    }
    step_say(s, "%s followed n%u, the leader of term %" PRIu64 ", and %s.", NAMES(t, s->nodes),
             r->leader, r->term,
             step_find(x, "snapshot") ? "caught up with its log"
             : s->total == 0          ? "already had every committed entry"
             : s->count > 1           ? "caught up with its log"
                                      : PHRASE("copied %s from it",
                                               COUNT(s->total, "missing entry", "missing entries")));

    incident_result(x, STATE(RECOVERED), "%s %s after %s", NAMES(t, s->nodes),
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
    if (e->head.body == BODY(RECEIVE)) {
        if (x->verb == VERB(RESUME) && set_has(x->nodes, e->node) && e->cause &&
            e->cause < x->root.ordinal && !step_find(x, "backlog")) {
            (void)step_add_event(x, "backlog", t->now);
            step_append(x->steps, "The messages sent during the pause were waiting to be read.");
        }
    } else if (e->head.body == BODY(APPEND)) {
        const Orrery__Append *m = tracker_unpack(t, &orrery__append__descriptor, e->head.payload);
        if (m && m->log == LOG_ENTRIES && server->appended++ == 0)
            ARROW(t, x, tracker_input(t), .step = "caught up");
    } else if (e->head.body == BODY(TRUNCATE)) {
        const Orrery__Truncate *m =
            tracker_unpack(t, &orrery__truncate__descriptor, e->head.payload);
        if (m && m->log == LOG_ENTRIES && m->suffix)
            step_say(step_replace(x, "overwritten", t->now),
                     "n%u discarded its entries from index %" PRIu64
                     " on, because they did not match the leader's log.",
                     e->node, m->lsn);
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

static void update_replication_progress(struct tracker *t, const struct entry *e,
                                        struct incident *x)
{
    const struct raft_story *r = t->state;
    const Raft__Message *m = tracker_unpack_message(t, &raft__message__descriptor, e);
    bool caused = current_request_incident(t) == x;
    if (!m || x->n_arrows > INCIDENT_ARROWS_MAX / 2)
        return;
    bool forwards = m->kind_case == RAFT__MESSAGE__KIND_FORWARD;
    if (set_has(x->nodes, e->node) &&
        (forwards || (x->reads && m->kind_case == RAFT__MESSAGE__KIND_READ_INDEX))) {
        bool opens = forwards && m->forward->n_commands == 0;
        const char *key = opens ? "session" : "forwarded";
        struct incident_step *s = step_replace(x, key, t->now);
        if (opens)
            step_say(s, "n%u first asked %s to log a session entry, %s.", e->node,
                     NAMES(t, send_recipients(e)), session_purpose);
        else
            step_say(s, "As a follower, n%u %s %s.", e->node,
                     forwards ? "forwarded the write to" : "requested the commit index from",
                     NAMES(t, send_recipients(e)));
        ARROW(t, x, e->ordinal, .step = key, .label = opens ? "open session" : NULL,
              .count_repeats = !forwards);
    } else if (m->kind_case == RAFT__MESSAGE__KIND_APPEND_ENTRIES && x->reads &&
               e->node == r->leader) {
        const struct incident_step *round = step_find(x, "confirm");
        if (!round && (caused || set_has(x->nodes, e->node) || r->read_arrived == x->id))
            step_say(step_add_event(x, "confirm", t->now),
                     "n%u sent heartbeats to confirm that it was still the leader.", e->node);
        round = step_find(x, "confirm");
        if (round && tracker_input(t) < round->first.ordinal)
            ARROW(t, x, e->ordinal, .step = "confirm");
    } else if (m->kind_case == RAFT__MESSAGE__KIND_APPEND_ENTRIES) {
        if (r->request_index && m->append_entries->n_entries)
            ARROW(t, x, e->ordinal, .step = "appended");
    } else if (m->kind_case == RAFT__MESSAGE__KIND_APPENDED && caused && !m->appended->refused) {
        ARROW(t, x, e->ordinal, .step = "committed", .label = "ok", .emphasis = EMPHASIS(POSITIVE));
    } else if (m->kind_case == RAFT__MESSAGE__KIND_READ_INDEX_ANSWER && x->reads) {
        ARROW(t, x, e->ordinal, .step = "reply", .count_repeats = true);
    }
}

static void on_leader_append(struct tracker *t, const struct entry *e, struct incident *request)
{
    struct raft_story *r = t->state;
    const Orrery__Append *m = tracker_unpack(t, &orrery__append__descriptor, e->head.payload);
    if (!m || m->log != LOG_ENTRIES)
        return;
    if (!r->tolerated_index && e->node == r->leader)
        r->tolerated_index = m->lsn;
    const Raft__Entry *entry =
        tracker_unpack(t, &raft__entry__descriptor, bytes_of(m->body.data, m->body.len));
    if (!request || request->reads || !entry || !(tracker_reachable(t, e->node) & request->nodes))
        return;
    if (entry->opener && set_has(request->nodes, e->node))
        step_say(step_replace(request, "session", t->now),
                 "n%u first appended a session entry, %s.", e->node, session_purpose);
    if (!entry->command.len || entry->opener)
        return;
    r->request_index = m->lsn;
    step_say(step_replace(request, "appended", t->now),
             "n%u appended the write to its log as entry %" PRIu64 ".", e->node, m->lsn);
}

void raft_narrate_log(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    if (!r->request && !r->tolerated && !r->servers[e->node].rejoins)
        return;
    struct incident *repair = incident_get(t, r->servers[e->node].rejoins);
    struct incident *request = incident_get(t, r->request);
    if (request && (request->outlook.state != STATE(UNFOLDING) || !is_only_request(t, request)))
        request = NULL;
    r->request = incident_id(request);
    /* Ignore nodes that are too far away to be working on this request. */
    if (request &&
        !(tracker_reachable(t, e->node) & tracker_reachable(t, set_next(request->nodes, 0))))
        request = NULL;
    if (repair)
        update_catch_up_progress(t, e, repair);
    if (e->head.body == BODY(APPEND) && set_has(r->leading, e->node))
        on_leader_append(t, e, request);
    else if (request && e->head.body == BODY(SEND))
        update_replication_progress(t, e, request);
    else if (request && e->node == r->leader && current_request_incident(t) == request)
        r->read_arrived = request->id;
}
