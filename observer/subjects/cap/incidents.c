/* Explains incidents in the CAP theorem's replicated store to the user, such as rejected requests,
 * stale reads, and replicas that catch up after a fault. */
#include "subjects/cap/cap.h"

#include "base/crc32c.h"
#include "caller.pb-c.h"
#include "cap.pb-c.h"
#include "incidents/harms.h"

enum { KEYS_MAX = 64, REQUESTS_MAX = 32, CALLS_MAX = 16 };

/* A version number followed by its writer's ID, so that the higher tag wins. No write has tag 0. */
__extension__ typedef unsigned __int128 tag;

struct request {
    uint32_t node, incident, value_hash;
    uint64_t call;
    uint64_t started_ns, made_ns, acknowledged_ns;
    tag tag;
    node_set stored; /* The replicas that have stored the write on a healthy disk. */
    bool writes, uses_quorum;
    bool superseded; /* Some replica has replaced the value. */
    bool in_doubt;   /* The client got an error. */
    struct phrase value;
};

struct key {
    uint32_t hash;
    tag newest, last_made; /* These differ if a later write got a lower tag. */
    tag held[NODE_SET_SIZE];
    uint64_t newest_ns;
    struct request requests[REQUESTS_MAX]; /* The unanswered reads and the recent writes. */
};

#define FOR_REQUESTS(r, k)                                                                         \
    for (struct request * (r) = (k)->requests; (r) < (k)->requests + REQUESTS_MAX; (r)++)

/* A request as its client sees it. */
struct call {
    uint64_t sent_ns;
    uint32_t incident;
    bool timed_out;
};

struct story {
    node_set in_use;    /* The replicas that have received a request. */
    bool missed_quorum; /* Some rejection had nothing to do with a primary. */
    struct key keys[KEYS_MAX];
    struct call calls[NODE_SET_SIZE][CALLS_MAX]; /* By client and request number. */
};

static struct key *find_or_reset_key_slot(const struct tracker *t, ProtobufCBinaryData name)
{
    uint32_t hash = crc32c(0, name.data, name.len);
    struct key *keys = ((struct story *)t->state)->keys, *k = &keys[hash % KEYS_MAX];
    for (uint32_t i = 1; i < KEYS_MAX && k->hash && k->hash != hash; i++)
        k = &keys[(hash + i) % KEYS_MAX];
    if (k->hash != hash)
        *k = (struct key){.hash = hash};
    return k;
}

static struct request *find_request(const struct tracker *t, struct key *k, uint64_t call)
{
    FOR_REQUESTS (r, k)
        if (r->call == call && r->node == t->now.node)
            return r;
    return NULL;
}

static struct request *find_held_write(struct key *k, uint32_t node)
{
    FOR_REQUESTS (w, k)
        if (w->tag == k->held[node])
            return w->tag ? w : NULL;
    return NULL;
}

static node_set in_mode(const struct tracker *t, node_set nodes, Cap__Way mode)
{
    FOR_NODES (node, nodes)
        nodes &= tracker_setting(t, node, "way") == mode ? nodes : ~node_bit(node);
    return nodes;
}

static bool is_majority(const struct tracker *t, uint32_t node, node_set nodes)
{
    return 2 * set_size(nodes & t->nodes[node].founders) > set_size(t->nodes[node].founders);
}

static uint32_t primary_of(const struct tracker *t, uint32_t replica)
{
    uint64_t place = tracker_setting(t, replica, "primary");
    FOR_NODES (node, t->nodes[replica].founders)
        if (--place == 0 || !set_next(t->nodes[replica].founders, node))
            return node;
    return 0;
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct key *keys = ((struct story *)t->state)->keys;
    uint32_t target = x->kind == KIND(FAULT) && x->verb && set_size(x->nodes) == 1
                          ? set_next(x->nodes & t->members, 0)
                          : 0;
    if (target && in_mode(t, x->nodes, CAP__WAY__PRIMARY) && primary_of(t, target) == target)
        step_append(x->steps, "It was the primary.");
    FOR_NODES (removed, x->verb == VERB(REMOVE) ? x->nodes : 0)
        for (struct key *k = keys; k < keys + KEYS_MAX; k++) {
            const struct request *w = find_held_write(k, removed);
            bool lost = w && w->acknowledged_ns;
            FOR_NODES (node, t->members)
                lost = lost && k->held[node] < k->held[removed];
            if (lost)
                report_loss_unless_queued(t, x, w->node, w->made_ns);
        }
}

static void link_to_call(struct tracker *t, struct incident *x)
{
    uint32_t client = t->nodes[t->now.node].input_from;
    struct call *calls = ((struct story *)t->state)->calls[client];
    uint64_t sent_ns = x && client && !x->verb ? request_sent_ns(t) : 0;
    for (struct call *c = calls; sent_ns && c < calls + CALLS_MAX; c++)
        if (c->sent_ns == sent_ns && c->timed_out)
            step_append(x->steps, "By the time the replica read the request, n%u had timed out.",
                        client);
        else if (c->sent_ns == sent_ns && !c->incident)
            c->incident = x->id;
}

/* The request replaces the oldest one whose value no replica holds. */
static void on_request_started(struct tracker *t, const void *trace)
{
    const Cap__Asked *m = trace;
    struct story *story = t->state;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct request *spare = NULL;
    story->in_use |= node_bit(t->now.node);
    link_to_call(t, current_request_incident(t));
    bool up_to_date = k->held[t->now.node] == k->newest && k->newest == k->last_made;
    if (!m->saves && up_to_date && !current_request_incident(t))
        return; /* The read is not listed, and it cannot be stale. */
    FOR_REQUESTS (r, k) {
        bool keep = spare && spare->started_ns <= r->started_ns;
        FOR_NODES (node, keep || !r->tag ? 0 : t->members)
            keep |= r->tag == k->held[node];
        spare = keep ? spare : r;
    }
    *(spare ? spare : k->requests) =
        (struct request){.node = t->now.node,
                         .incident = incident_id(current_request_incident(t)),
                         .value_hash = crc32c(0, m->value.data, m->value.len),
                         .call = m->call,
                         .started_ns = m->saves ? t->now.ns : request_sent_ns(t),
                         .writes = m->saves,
                         .uses_quorum = in_mode(t, node_bit(t->now.node), CAP__WAY__SURE) != 0};
}

static bool has_failed(const struct tracker *t, const struct request *r)
{
    return r->in_doubt || r->started_ns < t->nodes[r->node].down.to_ns;
}

/* Links a new version to the oldest request for its value, unless that has failed. */
static void assign_tag(struct tracker *t, struct key *k, const Cap__Kept *m)
{
    uint32_t node = t->now.node, value = crc32c(0, m->value.data, m->value.len);
    struct request *w = NULL, *lost = find_held_write(k, node);
    if (lost) /* A crash erased an unsynced write, so its tag is in use again. */
        *lost = (struct request){0};
    FOR_REQUESTS (r, k)
        if (r->writes && !r->tag && r->value_hash == value &&
            (!w || has_failed(t, w) || (!has_failed(t, r) && r->call < w->call)) &&
            (r->node == node || (!r->uses_quorum && r->node == t->nodes[node].input_from)))
            w = r;
    if (!w)
        return;
    w->tag = k->last_made = k->held[node];
    w->made_ns = t->now.ns;
    w->value = phrase_of("%s", DATA(m->value));
    struct incident *x = t->in_lab_sandbox && w->uses_quorum ? incident_get(t, w->incident) : NULL;
    if (x)
        step_say(step_add_event(x, "queried", t->now),
                 "n%u learned the latest version from a majority, so it could pick a newer one.",
                 node);
}

static void resolve_unknown_outcome(struct tracker *t, const struct request *w)
{
    struct incident *x = w ? incident_get(t, w->incident) : NULL;
    if (x && (w->in_doubt || x->outcome == OUTCOME(UNKNOWN)) && !x->effect &&
        (w->uses_quorum ? is_majority(t, w->node, w->stored) : set_size(w->stored) > 1))
        step_say(request_resolve(t, x, true), "The write took effect, because %s.",
                 w->uses_quorum ? "a majority had stored it" : "it had been stored and replicated");
}

/* The event precedes the sync, which a faulty disk may never complete. */
static void describe_stored_write(struct tracker *t, struct incident *x, struct request *w)
{
    bool late = step_find(x, "reply"), faulty = t->nodes[t->now.node].disk.active;
    const char *what = faulty ? "tried to store the value on a slow or faulty disk"
                       : late ? "stored the value after that reply"
                              : "stored the value";
    struct incident_step *s = step_add_event(x, what, t->now);
    w->stored |= faulty ? 0 : node_bit(t->now.node);
    step_say(s, "%s %s.", NAMES(t, s->nodes), what);
}

/* A replica has caught up once it has every newest value that is older than the repair. */
static void describe_catching_up(struct tracker *t, struct incident *x)
{
    const struct key *keys = ((struct story *)t->state)->keys;
    ARROW(t, x, tracker_input(t), .step = "caught up", .count_repeats = true);
    for (const struct key *k = keys; k < keys + KEYS_MAX; k++)
        if (k->held[t->now.node] < k->newest && k->newest_ns < x->root.ns)
            return;
    struct incident_step *s = step_add_reaction(x, "caught up", t->now);
    step_say(s, "%s received the newest value, which %s had missed.", NAMES(t, s->nodes),
             agree(s->nodes, "it", "they"));
    incident_result(x, STATE(RECOVERED), "%s caught up after %s", NAMES(t, s->nodes),
                    DURATION(incident_age(t, x)));
}

static void on_value_stored(struct tracker *t, const void *trace)
{
    const Cap__Kept *m = trace;
    uint32_t node = t->now.node;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct request *old = find_held_write(k, node);
    k->held[node] = (tag)m->number << 32 | m->saver;
    if (k->newest < k->held[node]) {
        k->newest = k->held[node];
        k->newest_ns = t->now.ns;
    }
    if (!m->from) /* The value came from the replica's own disk. */
        return;
    if (m->from == node)
        assign_tag(t, k, m);
    struct request *w = find_held_write(k, node);
    /* Quorums put concurrent writes in an order that every client agrees with. */
    if (old && w && !old->superseded && old->acknowledged_ns && m->from != node &&
        !(old->uses_quorum && w->uses_quorum) && old->value_hash != w->value_hash)
        report_overwrite(t,
                         (struct overwrite){DATA(m->key), old->value.text, old->incident, old->node,
                                            old->made_ns, m->saver, w->made_ns < old->made_ns});
    if (old)
        old->superseded = true;
    struct incident *x = w ? incident_get(t, w->incident) : NULL;
    if (x)
        describe_stored_write(t, x, w);
    resolve_unknown_outcome(t, w);
    x = find_reconnecting_repair(t, node, node_bit(m->from), k->newest_ns + 1);
    if (x && k->held[node] == k->newest)
        describe_catching_up(t, x);
}

/* Says which running replicas an AP write could not be sent to, and whether it conflicts there. */
static void describe_divergence(struct tracker *t, struct key *k, const struct request *w)
{
    struct incident *x = incident_get(t, w->incident);
    node_set apart = tracker_running(t) & t->members & t->nodes[w->node].cut_to;
    if (!x || !apart || !in_mode(t, node_bit(w->node), CAP__WAY__ALWAYS))
        return;
    struct incident_step *s = step_add_event(x, "diverged", t->now);
    step_say(s, "The network kept %s from sending the value to %s.", NAME(t, w->node),
             NAMES(t, apart));
    FOR_NODES (peer, apart) {
        const struct request *other = find_held_write(k, peer);
        if (other && other->acknowledged_ns && !other->superseded &&
            other->value_hash != w->value_hash) {
            step_append(s, "The value conflicts with “%s” on %s, and only one of them can survive.",
                        other->value.text, NAME(t, peer));
            return;
        }
    }
    step_append(s, "Reads there can be stale.");
}

/* A read is stale if every write of its value precedes a write that was acknowledged before the
 * read was sent. */
static void check_read(struct tracker *t, struct key *k, const struct request *read,
                       const Cap__Answered *m)
{
    const struct request *latest = NULL;
    FOR_REQUESTS (w, k)
        if (w->acknowledged_ns && w->acknowledged_ns < read->started_ns &&
            (!latest || latest->made_ns <= w->made_ns))
            latest = w;
    if (!latest)
        return;
    uint32_t value = crc32c(0, m->value.data, m->value.len);
    bool stale = m->absent;
    FOR_REQUESTS (w, k) {
        if (!w->tag || m->absent || w->value_hash != value)
            continue;
        stale = (w->made_ns <= latest->made_ns && w->tag < latest->tag) ||
                (w->acknowledged_ns && w->acknowledged_ns < latest->started_ns);
        if (!stale)
            break;
    }
    uint32_t key = crc32c(0, m->key.data, m->key.len);
    if (!stale)
        close_stale_read(t, key);
    else
        report_stale_read(
            t, incident_get(t, read->incident),
            report_missed_write_of_key(t, key, (uint32_t)latest->tag, latest->made_ns),
            DATA(m->key), m->absent ? "no value" : DATA(m->value), latest->node);
}

static void on_request_answered(struct tracker *t, const void *trace)
{
    const Cap__Answered *m = trace;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct request *r = find_request(t, k, m->call);
    if (r && r->tag) {
        r->acknowledged_ns = t->now.ns;
        describe_divergence(t, k, r);
    } else if (r && !m->saves) {
        check_read(t, k, r, m);
        resolve_unknown_outcome(t, find_held_write(k, t->now.node));
        *r = (struct request){0};
    }
}

static void on_request_rejected(struct tracker *t, const void *trace)
{
    const Cap__Refused *m = trace;
    uint32_t node = t->now.node;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct request *r = find_request(t, k, m->call);
    node_set awaited = m->answered ? t->nodes[node].founders : node_bit(primary_of(t, node));
    struct story *story = t->state;
    story->missed_quorum |= m->answered > 0;
    uint32_t spare = m->answered ? set_size(awaited) - m->needed : 0;
    request_report_rejection(t,
                             WAIT(node, awaited, tracker_ago(t, m->took_ns), .spare = spare,
                                  .timeout = "timeout_ms", .two_rounds = m->answered > 0),
                             m->saves, m->perhaps,
                             story->missed_quorum ? "too few replicas responded in time"
                                                  : "the primary did not respond in time");
    if (!r)
        return;
    struct phrase why = m->answered
                            ? phrase_of("fewer than %s %s", COUNT(m->needed, "replica", "replicas"),
                                        m->perhaps ? "acknowledged the write" : "responded")
                            : phrase_of("the primary did not respond");
    bool paused = t->nodes[node].paused.to_ns > tracker_ago(t, m->took_ns);
    request_explain(incident_get(t, r->incident),
                    paused ? "it timed out after being paused"
                           : PHRASE("%s within %s", why.text, DURATION(m->took_ns)));
    r->writes = r->in_doubt = m->perhaps;
    resolve_unknown_outcome(t, r);
}

static void on_client_request(struct tracker *t, const void *trace)
{
    const Caller__Asks *m = trace;
    struct call *c = &((struct story *)t->state)->calls[t->now.node][m->number % CALLS_MAX];
    struct incident *x = t->nodes[t->now.node].input_from ? NULL : current_request_incident(t);
    *c = m->n_replicas == 1 ? (struct call){t->now.ns, incident_id(x), false} : (struct call){0};
}

/* The client also waits for the reply's return trip, which the replica's own timing leaves out. */
static void describe_reply(struct tracker *t, struct incident *x, const Caller__Told *m)
{
    step_say(step_add_event(x, "returned", t->now), "%s got the reply.", NAME(t, t->now.node));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("answered in %s", DURATION(m->took_ns)));
    if (m->outcome == CALLER__OUTCOME__ANSWERED)
        incident_result(
            x, STATE(DONE), "%s %s %s in %s", NAME(t, t->now.node), m->saves ? "wrote" : "read",
            m->value.len ? PHRASE("“%s”", DATA(m->value)) : "no value", DURATION(m->took_ns));
    else if (!x->effect)
        incident_result(x, STATE(FAILED), "%s got an error after %s", NAME(t, t->now.node),
                        DURATION(m->took_ns));
}

static void on_client_finished(struct tracker *t, const void *trace)
{
    const Caller__Told *m = trace;
    uint32_t client = t->now.node;
    struct call *c = &((struct story *)t->state)->calls[client][m->number % CALLS_MAX];
    /* A later request may have taken the slot. */
    bool same = tracker_since(t, c->sent_ns) >= m->took_ns,
         silent = m->outcome == CALLER__OUTCOME__SILENT;
    struct incident *x = same ? incident_get(t, c->incident) : NULL;
    c->timed_out |= same && silent;
    uint64_t sent_ns = tracker_ago(t, m->took_ns);
    if (silent && sent_ns > t->latest_ns && set_has(tracker_reachable(t, client), m->replica))
        evidence_record(t, m->saves ? OP(WRITE) : OP(READ), m->replica, sent_ns, false);
    if (x && silent)
        step_say(step_add_event(x, "gave up", t->now),
                 "n%u timed out after %s without an answer from n%u.", client, DURATION(m->took_ns),
                 m->replica);
    if (x && x->verb && silent && m->saves && x->outcome != OUTCOME(FAILED)) {
        x->effect = x->outcome == OUTCOME(SUCCEEDED) ? EFFECT(APPLIED) : x->effect;
        x->outcome = OUTCOME(UNKNOWN);
    }
    if (x && x->verb && silent)
        incident_result(x, STATE(FAILED), "n%u got no answer", client);
    else if (x && x->verb)
        describe_reply(t, x, m);
    struct causes causes =
        causes_of_wait(t, WAIT(client, silent ? node_bit(m->replica) : 0, sent_ns));
    if (causes.n)
        outcome_report(t, &outcome_no_answer, m->replica, causes);
    else
        outcome_close(t, &outcome_no_answer, node_bit(client), m->replica);
    x = causes_newest(t, causes);
    struct incident_step *s = x ? step_add_reaction(x, "clients", t->now) : NULL;
    if (s)
        step_say(s, "%s got no answer to %s.", NAMES(t, s->nodes),
                 COUNT(s->count, "request", "requests"));
    if (x && !x->has_result && x->verb == VERB(CUT))
        incident_result(x, STATE(DETECTED), "A request from %s timed out", NAME(t, t->now.node));
}

static struct causes find_blockers(const struct tracker *t, node_set nodes)
{
    struct causes causes = {0};
    FOR_NODES (node, nodes) {
        node_set needed = in_mode(t, node_bit(node), CAP__WAY__PRIMARY)
                              ? node_bit(primary_of(t, node))
                              : t->nodes[node].founders;
        causes_merge(&causes,
                     causes_of_wait(t, WAIT(node, needed, t->now.ns,
                                            .spare = (set_size(needed) - 1) / 2, .endless = true)));
    }
    return causes;
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    const unsigned both = OP(READ) | OP(WRITE);
    node_set running = tracker_running(t) & t->members, blocked = 0, apart = 0, primaries = 0;
    node_set consistent = in_mode(t, running, CAP__WAY__SURE),
             backups = in_mode(t, running, CAP__WAY__PRIMARY),
             available = running & ~consistent & ~backups;
    /* A lab's clients do not fail over, so a stopped replica blocks the clients that use it. */
    node_set stopped = t->in_lab_sandbox ? story->in_use & t->members & ~running : 0;
    FOR_NODES (node, running) {
        node_set primary = set_has(backups, node) ? node_bit(primary_of(t, node)) : 0, present = 0;
        FOR_NODES (peer, tracker_reachable(t, node) & t->nodes[node].members)
            present |= set_has(t->nodes[peer].members, node) ? node_bit(peer) : 0;
        blocked |=
            (primary ? present & primary : is_majority(t, node, present)) ? 0 : node_bit(node);
        primaries |= primary;
        apart |= running & ~present;
    }
    uint32_t primary = set_next(primaries, 0);
    node_set agreed = set_size(primaries) == 1 && !(primaries & running & ~backups) ? backups : 0;
    CLAIM(t, x, o, both, VERDICT(BLOCKED), consistent & blocked,
          "a replica that cannot reach a majority must reject requests to stay consistent");
    CLAIM(t, x, o, both, VERDICT(WORKS), consistent & ~blocked,
          "a majority of the replicas is reachable",
          .scope = stopped ? PHRASE("through %s", NAMES(t, consistent & ~blocked)) : NULL);
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), agreed & blocked,
          PHRASE("the primary, n%u, is unreachable", primary));
    CLAIM(t, x, o, OP(WRITE), VERDICT(WORKS), agreed & ~blocked,
          PHRASE("the primary, n%u, is reachable", primary));
    CLAIM(t, x, o, OP(WRITE), VERDICT(WORKS), backups & ~agreed, "writes go to the primary",
          .doubt = "the replicas disagree about which node that is");
    CLAIM(t, x, o, OP(READ), VERDICT(WORKS), backups, "each replica answers reads on its own");
    CLAIM(t, x, o, both, VERDICT(WORKS), available,
          PHRASE("each %sreplica answers on its own", available == running ? "" : "AP "),
          .scope = stopped ? PHRASE("through %s", NAMES(t, available)) : NULL);
    CLAIM(t, x, o, both, VERDICT(BLOCKED), stopped,
          PHRASE("%s not running", agree(stopped, "it is", "they are")));
    if (apart & ~consistent)
        outlook_append(o, "A replica that is cut off may serve stale reads.");
    if (t->in_lab_sandbox && (x->verb == VERB(KILL) || x->verb == VERB(PAUSE)) &&
        x->nodes & t->members && t->requests.succeeded == x->requests_before.succeeded &&
        t->requests.failed == x->requests_before.failed)
        outlook_explain_silence(t, x, o, "the replicas send no heartbeats");
}

static const struct trace_handler traces[] = {
    {&cap__kept__descriptor, on_value_stored, NULL},
    {&cap__asked__descriptor, on_request_started, NULL},
    {&cap__answered__descriptor, on_request_answered, NULL},
    {&cap__refused__descriptor, on_request_rejected, NULL},
    {&caller__asks__descriptor, on_client_request, NULL},
    {&caller__told__descriptor, on_client_finished, NULL},
    {0},
};

const struct narrator cap_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = (const char *const[]){"way", "primary", "every_ms", "saves", NULL},
    .opened = on_incident_opened,
    .added_node = "An added replica receives every write, but never counts toward a majority.",
    .keeps_removed_nodes = true,
    .outlook = describe_status,
    .blockers = find_blockers,
};
