/* Explains incidents in the CAP theorem's replicated store to the user, such as rejected requests,
 * stale reads, and replicas that catch up after a fault. */
#include "subjects/cap/cap.h"

#include "base/crc32c.h"
#include "caller.pb-c.h"
#include "cap.pb-c.h"
#include "incidents/harms.h"

#include <string.h>

enum { KEYS_MAX = 64, WRITES_MAX = 24, CALLS_MAX = 16 };

struct version {
    uint64_t number;
    uint32_t writer;
};

struct write {
    struct version version;
    uint64_t made_ns;
    uint32_t incident, acknowledged_by;
    node_set holders, stored; /* `stored` leaves out the holders whose disks were faulty. */
    bool superseded;          /* A later write knew of this one, or its loss has been reported. */
    bool in_doubt;            /* The client got an error. */
    struct phrase value;
};

struct key {
    uint32_t hash;
    uint64_t acknowledged_ns;
    struct version newest, held[NODE_SET_SIZE];
    struct write writes[WRITES_MAX], acknowledged;
};

struct call {
    uint64_t number;
    uint32_t incident, key, value;
    bool unwritten, in_doubt;
    struct version version; /* What a write has stored, or what a read found on its arrival. */
    /* For a read, the origin of an acknowledged write that the replica lacked. */
    struct event_ref missed;
};

struct story {
    node_set in_use;       /* The replicas that have received a request. */
    uint64_t last_request; /* The event in which a lab's client last sent a request. */
    struct key keys[KEYS_MAX];
    struct call calls[NODE_SET_SIZE][CALLS_MAX]; /* The requests of each replica and client. */
};

static uint32_t hash_of(ProtobufCBinaryData data)
{
    return data.len ? crc32c(0, data.data, data.len) : 0;
}

static struct key *find_or_reset_key_slot(const struct tracker *t, ProtobufCBinaryData name)
{
    uint32_t hash = hash_of(name);
    struct key *k = &((struct story *)t->state)->keys[hash % KEYS_MAX];
    if (k->hash != hash)
        *k = (struct key){.hash = hash};
    return k;
}

static struct call *calls_of(const struct tracker *t, uint32_t node)
{
    return ((struct story *)t->state)->calls[node];
}

static uint64_t mode_of(const struct tracker *t, uint32_t node)
{
    return tracker_setting(t, node, "way");
}

static struct call *find_call(const struct tracker *t, uint64_t number)
{
    struct call *c = &calls_of(t, t->now.node)[number % CALLS_MAX];
    return c->number == number ? c : NULL;
}

static struct write *find_write(struct key *k, struct version v)
{
    for (struct write *w = k->writes; v.number && w < k->writes + WRITES_MAX; w++)
        if (w->version.number == v.number && w->version.writer == v.writer)
            return w;
    return NULL;
}

static bool is_older(struct version a, struct version b)
{
    return a.number != b.number ? a.number < b.number : a.writer < b.writer;
}

static uint32_t primary_of(const struct tracker *t, uint32_t replica)
{
    uint32_t node = set_next(t->members, 0);
    for (uint64_t place = tracker_setting(t, replica, "primary");
         place > 1 && set_next(t->members, node); place--)
        node = set_next(t->members, node);
    return node;
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    (void)x;
    memset(calls_of(t, node), 0, CALLS_MAX * sizeof(struct call));
}

/* A replica that is removed while it is cut off takes its unsent writes with it. */
static void find_writes_lost_by_removal(struct tracker *t, struct incident *x)
{
    const struct key *keys = ((struct story *)t->state)->keys;
    for (const struct key *k = keys; x->verb == VERB(REMOVE) && k < keys + KEYS_MAX; k++) {
        uint32_t writer = k->acknowledged.acknowledged_by;
        bool lost = set_has(x->nodes, writer);
        FOR_NODES (node, t->members)
            lost &= is_older(k->held[node], k->acknowledged.version) && !set_has(t->paused, node) &&
                    set_has(t->nodes[writer].cut_to, node);
        if (lost)
            report_loss_by_removal(t, x, writer);
    }
}

static void on_request_started(struct tracker *t, const void *trace)
{
    const Cap__Asked *m = trace;
    ((struct story *)t->state)->in_use |= node_bit(t->now.node);
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct call *c = &calls_of(t, t->now.node)[m->call % CALLS_MAX];
    *c = (struct call){.number = m->call,
                       .incident = incident_id(current_request_incident(t)),
                       .key = k->hash,
                       .value = hash_of(m->value),
                       .unwritten = m->saves};
    /* A majority may lack a write that a replica in another mode has acknowledged. */
    uint32_t writer = k->acknowledged.acknowledged_by;
    if (m->saves || !writer ||
        (mode_of(t, t->now.node) == CAP__WAY__SURE && mode_of(t, writer) == CAP__WAY__SURE))
        return;
    c->version = k->held[t->now.node];
    const struct write *held = find_write(k, c->version), *latest = &k->acknowledged;
    bool behind = !held || (held->made_ns < latest->made_ns &&
                            strcmp(held->value.text, latest->value.text) != 0);
    if (behind && k->acknowledged_ns < request_sent_ns(t))
        c->missed = (struct event_ref){.ns = latest->made_ns, .node = latest->acknowledged_by};
}

/* Returns the oldest write that no replica holds anymore. */
static struct write *find_spare_write(const struct tracker *t, struct key *k)
{
    struct write *spare = NULL;
    for (struct write *w = k->writes; w < k->writes + WRITES_MAX; w++) {
        bool keep = spare && spare->made_ns <= w->made_ns;
        FOR_NODES (node, keep ? 0 : w->holders & t->members)
            keep |= !is_older(w->version, k->held[node]);
        spare = keep ? spare : w;
    }
    return spare ? spare : k->writes;
}

/* Starts to track a new version, and links it to the request that supplied its value. */
static void track_write(struct tracker *t, struct key *k, const Cap__Kept *m)
{
    uint32_t node = t->now.node, sender = t->nodes[node].input_from, value = hash_of(m->value);
    bool forwarded = mode_of(t, node) == CAP__WAY__PRIMARY && set_has(t->members, sender);
    struct call *calls = calls_of(t, forwarded ? sender : node), *call = NULL;
    struct write *slot = find_spare_write(t, k);

    *slot = (struct write){.version = {m->number, m->saver},
                           .made_ns = t->now.ns,
                           .value = phrase_of("%s", DATA(m->value))};
    uint32_t served = incident_id(current_request_incident(t));
    for (struct call *c = calls; c < calls + CALLS_MAX; c++)
        if (c->unwritten && c->key == k->hash && c->value == value &&
            (!call || c->incident == served))
            call = c;
    if (!call)
        return;
    call->unwritten = false;
    call->version = slot->version;
    slot->incident = call->incident;
    slot->in_doubt = call->in_doubt;
    struct incident *x = t->in_lab_sandbox ? incident_get(t, call->incident) : NULL;
    if (x && mode_of(t, node) == CAP__WAY__SURE)
        step_say(step_add_event(x, "queried", t->now),
                 "n%u learned the latest version from a majority, so it could pick a newer one.",
                 node);
}

static void resolve_unknown_outcome(struct tracker *t, const struct key *k, const struct write *w)
{
    struct incident *x = w->in_doubt ? incident_get(t, w->incident) : NULL;
    bool by_primary = mode_of(t, t->now.node) == CAP__WAY__PRIMARY;
    if (x && !x->effect && !is_older(w->version, k->newest) &&
        (by_primary ? set_size(w->stored) > 1 : 2 * set_size(w->stored) > set_size(t->members)))
        step_say(request_resolve(t, x, true), "The write took effect, because %s.",
                 by_primary ? "the primary had stored and replicated it"
                            : "a majority had stored it");
}

static void describe_stored_write(struct tracker *t, const struct key *k, struct write *w)
{
    struct incident *x = incident_get(t, w->incident);
    bool late = x && step_find(x, "reply");
    /* The event precedes the sync, which a faulty disk may never complete. */
    bool faulty = t->nodes[t->now.node].disk.active;
    const char *key = faulty ? "unsynced" : late ? "stored late" : "stored";
    struct incident_step *s = x ? step_add_event(x, key, t->now) : NULL;
    w->holders |= node_bit(t->now.node);
    w->stored |= faulty ? 0 : node_bit(t->now.node);
    if (s && faulty)
        step_say(s, "%s received the value, but had to write it to a faulty disk.",
                 NAMES(t, s->nodes));
    else if (s)
        step_say(s, "%s stored the value%s.", NAMES(t, s->nodes), late ? " after that reply" : "");
    resolve_unknown_outcome(t, k, w);
    x = find_reconnecting_repair(t, t->now.node, node_bit(w->version.writer), w->made_ns + 1);
    if (!x || is_older(w->version, k->newest))
        return;
    s = step_add_reaction(x, "caught up", t->now);
    step_say(s, "%s received the newest value, which %s had missed.", NAMES(t, s->nodes),
             agree(s->nodes, "it", "they"));
    ARROW(t, x, tracker_input(t), .step = "caught up", .count_repeats = true);
    incident_result(x, STATE(RECOVERED), "%s caught up after %s", NAMES(t, s->nodes),
                    DURATION(incident_age(t, x)));
}

static void on_value_stored(struct tracker *t, const void *trace)
{
    const Cap__Kept *m = trace;
    uint32_t node = t->now.node;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct write *old = m->from ? find_write(k, k->held[node]) : NULL;
    struct version v = k->held[node] = (struct version){m->number, m->saver};
    if (is_older(k->newest, v))
        k->newest = v;
    if (old && !old->superseded && old->acknowledged_by && m->from != node &&
        mode_of(t, old->acknowledged_by) == CAP__WAY__ALWAYS &&
        strcmp(old->value.text, DATA(m->value)) != 0)
        report_overwrite(t, (struct overwrite){DATA(m->key), old->value.text, old->incident,
                                               old->acknowledged_by, old->made_ns, m->saver});
    if (old)
        old->superseded = true;
    if (m->from == node)
        track_write(t, k, m);
    struct write *w = m->from ? find_write(k, v) : NULL;
    if (w)
        describe_stored_write(t, k, w);
}

/* Says which running replicas an AP write could not be sent to, and whether it conflicts there. */
static void describe_divergence(struct tracker *t, struct key *k, const struct write *w)
{
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, w->incident);
    node_set apart = tracker_running(t) & t->members & t->nodes[node].cut_to;
    if (!x || !apart || mode_of(t, node) != CAP__WAY__ALWAYS)
        return;
    struct incident_step *s = step_add_event(x, "diverged", t->now);
    step_say(s, "The partition kept %s from sending the value to %s.", NAME(t, node),
             NAMES(t, apart));
    FOR_NODES (peer, apart) {
        const struct write *other = find_write(k, k->held[peer]);
        if (other && other->acknowledged_by && !other->superseded &&
            !set_has(other->holders, node) && strcmp(other->value.text, w->value.text) != 0) {
            step_append(s, "The value conflicts with “%s” on %s, and only one of them can survive.",
                        other->value.text, NAME(t, peer));
            return;
        }
    }
    step_append(s, "Reads there can be stale.");
}

static void on_request_answered(struct tracker *t, const void *trace)
{
    const Cap__Answered *m = trace;
    const struct call *c = find_call(t, m->call);
    if (!c)
        return;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct write *w = find_write(k, c->version);
    if (m->saves && w) {
        w->acknowledged_by = t->now.node;
        describe_divergence(t, k, w);
        if (w->made_ns >= k->acknowledged.made_ns) {
            k->acknowledged = *w;
            k->acknowledged_ns = t->now.ns;
        }
    }
    /* A read that had to wait in a queue may have returned a newer value than it first found. */
    if (!c->missed.node || !(m->absent || (w && strcmp(w->value.text, DATA(m->value)) == 0)))
        return;
    uint32_t source =
        mode_of(t, t->now.node) == CAP__WAY__PRIMARY ? primary_of(t, t->now.node) : c->missed.node;
    report_stale_read(t, incident_get(t, c->incident),
                      cause_of_silence(t, source, t->now.node, c->missed.ns), DATA(m->key),
                      m->absent ? "no value" : DATA(m->value), c->missed.node);
}

/* Several faults can cost a replica its quorum together, so each of them reports the rejection. */
static void report_rejection(struct tracker *t, node_set peers, uint64_t waited_ns,
                             const char *reason)
{
    uint32_t node = t->now.node;
    uint64_t since_ns = tracker_ago(t, waited_ns);
    peers &= ~node_bit(node);
    do {
        request_report_rejection(t, peers, waited_ns, reason);
        const struct incident *reported = cause_of_no_reply(t, node, peers, since_ns);
        node_set others = 0;
        FOR_NODES (peer, peers & ~tracker_reachable(t, node)) {
            const struct incident *cause = cause_of_no_reply(t, node, node_bit(peer), since_ns);
            others |= cause && cause != reported ? node_bit(peer) : 0;
        }
        peers = others;
    } while (peers);
}

static void on_request_rejected(struct tracker *t, const void *trace)
{
    const Cap__Refused *m = trace;
    struct call *c = find_call(t, m->call);
    struct phrase reason =
        phrase_of("%s within %s",
                  m->answered ? PHRASE("fewer than %u replicas responded", m->needed)
                              : "the primary did not respond",
                  DURATION(MILLISECONDS(tracker_setting(t, t->now.node, "timeout_ms"))));
    report_rejection(t, m->answered ? t->members : node_bit(primary_of(t, t->now.node)), m->took_ns,
                     reason.text);
    if (!c)
        return;
    request_explain(incident_get(t, c->incident), reason.text);
    c->in_doubt = m->perhaps;
    c->unwritten &= c->in_doubt;
    struct key *k = find_or_reset_key_slot(t, m->key);
    struct write *w = m->perhaps ? find_write(k, c->version) : NULL;
    if (w) {
        w->in_doubt = true;
        resolve_unknown_outcome(t, k, w);
    }
}

static void on_client_request(struct tracker *t, const void *trace)
{
    const Caller__Asks *m = trace;
    ((struct story *)t->state)->last_request = t->now.ordinal;
    if (t->in_lab_sandbox && m->n_replicas == 1)
        calls_of(t, t->now.node)[m->number % CALLS_MAX] = (struct call){
            .number = m->number, .incident = incident_id(current_request_incident(t))};
}

/* The client also waits for the reply's return trip, which the replica's own timing leaves out. */
static void describe_client_wait(struct tracker *t, const Caller__Told *m)
{
    const struct call *c = find_call(t, m->number);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    if (!x)
        return;
    if (m->outcome == CALLER__OUTCOME__SILENT) {
        step_say(step_add_event(x, "gave up", t->now),
                 "%s timed out after %s without an answer from n%u.", NAME(t, t->now.node),
                 DURATION(m->took_ns), m->replica);
        incident_result(x, STATE(FAILED), "%s got no answer", NAME(t, t->now.node));
        return;
    }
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
    describe_client_wait(t, m);
    struct incident *x =
        m->outcome == CALLER__OUTCOME__SILENT
            ? cause_of_no_reply(t, t->now.node, node_bit(m->replica), tracker_ago(t, m->took_ns))
            : NULL;
    struct incident_step *s = x ? step_add_event(x, "clients", t->now) : NULL;
    if (s)
        step_say(s, "%s got no answer to %s.", NAMES(t, s->nodes),
                 COUNT(s->count, "request", "requests"));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    node_set running = tracker_running(t) & t->members, consistent = 0, backups = 0, blocked = 0,
             apart = 0, primaries = 0;
    const unsigned both = OP(READ) | OP(WRITE);
    const struct story *story = t->state;
    /* A lab's clients do not fail over, so a stopped replica blocks the clients that use it. */
    node_set stopped = t->in_lab_sandbox ? story->in_use & ~running : 0;
    FOR_NODES (node, running) {
        node_set present = tracker_reachable(t, node) & t->members;
        if (mode_of(t, node) == CAP__WAY__SURE) {
            consistent |= node_bit(node);
            blocked |= 2 * set_size(present) <= set_size(t->members) ? node_bit(node) : 0;
        } else if (mode_of(t, node) == CAP__WAY__PRIMARY) {
            backups |= node_bit(node);
            primaries |= node_bit(primary_of(t, node));
            blocked |= set_has(present, primary_of(t, node)) ? 0 : node_bit(node);
        }
        apart |= running & ~present;
    }
    uint32_t primary = set_next(primaries, 0);
    node_set agreed = set_size(primaries) == 1 ? backups : 0;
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
    CLAIM(t, x, o, both, VERDICT(WORKS), running & ~consistent & ~backups,
          "each replica answers on its own",
          .scope =
              stopped ? PHRASE("through %s", NAMES(t, running & ~consistent & ~backups)) : NULL);
    CLAIM(t, x, o, both, VERDICT(BLOCKED), stopped,
          PHRASE("%s not running", agree(stopped, "it is", "they are")));
    if (apart & ~consistent)
        outlook_append(o, "A replica that is cut off may serve stale reads.");
    if (t->in_lab_sandbox && x->kind == KIND(FAULT) && x->outages &&
        (x->nodes & t->members & ~running) && story->last_request < x->root.ordinal)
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
    .opened = find_writes_lost_by_removal,
    .spawned = on_node_spawned,
    .outlook = describe_status,
};
