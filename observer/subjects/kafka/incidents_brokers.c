/* Explains how Kafka's brokers elect a controller, and how they notice that a broker has failed or
 * returned. The controller leads the Raft group. The monitor watches the brokers' heartbeats, and
 * it may be another broker. */
#include "subjects/kafka/incidents.h"

#include "base/wire.h"
#include "codec/resp.h"
#include "kafka.pb-c.h"
#include "kafka_metadata.pb-c.h"
#include "raft.pb-c.h"

/* Field numbers in event.proto. */
enum { SEND_ASK = 5, QUESTION_BODY = 5 };

uint64_t kafka_session_timeout(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    return MILLISECONDS(
        tracker_setting(t, k->monitor ? k->monitor : set_next(t->members, 0), "session_ms"));
}

bool kafka_reaches_majority(const struct tracker *t, uint32_t broker)
{
    return 2 * set_size(tracker_reachable(t, broker) & t->members) > set_size(t->members);
}

struct incident *kafka_incident_for_effect(const struct tracker *t, struct incident *fault)
{
    const struct kafka_story *k = t->state;
    if (!fault)
        return NULL;
    uint32_t id = fault->repaired_by ? fault->repaired_by : fault->id;
    return incident_get(t, id > k->unblocked_by ? id : k->unblocked_by);
}

struct incident *kafka_cause_of_return(const struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    uint64_t absent_ns = k->brokers[broker].absent_ns;
    /* Another broker's restart explains the return only if it restored the majority. */
    struct incident *x = find_reconnecting_repair(t, broker, 0, absent_ns);
    FOR_NODES (peer, t->members) {
        struct incident *repair = find_reconnecting_repair(t, broker, node_bit(peer), absent_ns);
        if (repair && repair->id > incident_id(x) &&
            (set_has(kafka_changed_links(t, repair, broker), peer) ||
             set_has(kafka_changed_links(t, repair, peer), broker)))
            x = repair;
    }
    if (x)
        return kafka_incident_for_effect(t, x);
    return absent_ns ? incident_get(t, k->broker_action) : NULL;
}

node_set kafka_awaiting_fencing(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    node_set brokers = 0;
    FOR_NODES (broker, t->members)
        brokers |= k->brokers[broker].fencing.pending ? node_bit(broker) : 0;
    return brokers;
}

/* --- the controller --- */

void kafka_track_majority(struct tracker *t, const struct incident *x)
{
    struct kafka_story *k = t->state;
    uint32_t id = incident_id(x);
    bool majority = false;
    FOR_NODES (broker, t->members)
        majority |= kafka_reaches_majority(t, broker);
    if (majority && k->without_majority)
        k->election = k->unblocked_by = k->majority_restored_by = id;
    else if (!majority && !k->without_majority)
        k->majority_lost_by = id;
    else if (majority && (k->election || kafka_awaiting_fencing(t)) && x &&
             x->kind == KIND(REPAIR) && id == k->broker_action && !k->awaits_contact &&
             (x->verb == VERB(HEAL) || x->verb == VERB(LINK)))
        k->unblocked_by = id; /* The repair has ended a delay or packet loss between brokers. */
    k->without_majority = !majority;
    if (!k->controller || (!k->controller_resigned && kafka_reaches_majority(t, k->controller)))
        k->election = 0;
    else if (!k->election && id == k->broker_action)
        k->election = id;
}

void kafka_narrate_elected(struct tracker *t, const void *trace)
{
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node, former = k->controller;
    struct incident *x = incident_get(t, k->election);
    (void)trace;
    if (!x)
        x = cause_of_silence(t, former, node, t->links[former][node].heard.ns);
    x = kafka_incident_for_effect(t, x);
    k->controller = node;
    k->controller_resigned = false;
    k->election = 0;
    if (!x || !former || set_size(t->members) == 1)
        return;
    /* The first election shares a step with its cause. The step's `about` holds the winner. */
    const struct incident_step *cause = step_find(x, "election");
    struct incident_step *s;
    if (cause && !cause->about) {
        s = step_add_reaction(x, "election", t->now);
        s->about = node_bit(node);
        s->minor = false;
        s->major = true;
        step_append(s, "The brokers then %s n%u.", node == former ? "reelected" : "elected", node);
    } else {
        bool waited = x->id == k->majority_restored_by && !cause && !step_find(x, "controller");
        kafka_withdraw_step(x, "controller");
        s = step_replace(x, "controller", t->now);
        s->reaction = true;
        s->minor = t->in_lab_sandbox;
        step_say(s, "%s brokers elected n%u as the controller.",
                 waited ? "With a majority restored, the" : "The", node);
    }
    FOR_NODES (voter, t->members)
        if (k->vote_requests[node][voter] > x->root.ordinal)
            ARROW(t, x, k->vote_requests[node][voter], .step = s->key, .only = node_bit(voter));
    ARROW(t, x, tracker_input(t), .step = s->key);
    if (!step_find(x, "fenced") && !step_find(x, "leader") && !step_find(x, "in sync") &&
        !step_find(x, "lagged"))
        incident_result(x, STATE(RECOVERED), "n%u was elected as the controller after %s", node,
                        DURATION(incident_age(t, x)));
}

void kafka_narrate_election_timeout(struct tracker *t, const void *trace)
{
    const Raft__ElectionTimeout *m = trace;
    const struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    uint64_t since_ns = tracker_ago(t, m->waited_ns);
    struct incident *x = cause_of_silence(t, m->leader, node, since_ns);
    /* The labs are about partitions, so their sandboxes report only an election's result. */
    if (!x || !x->outages || t->in_lab_sandbox || step_find(x, "election"))
        return;
    struct incident_step *s = step_add_reaction(x, "election", t->now);
    s->minor = kafka_reaches_majority(t, m->leader) && !k->controller_resigned;
    step_say(
        s, "n%u got no Raft heartbeat from the controller, n%u, for %s, so it started an election.",
        node, m->leader, DURATION(m->waited_ns));
    band_set(x, node, BAND(WAITING), since_ns, t->now.ns, PHRASE("waiting for n%u", m->leader));
}

/* A broker that was cut off has raised its term by campaigning, so its return forces an election.
 */
static void describe_deposed_controller(struct tracker *t, uint32_t rival)
{
    struct kafka_story *k = t->state;
    uint64_t since_ns = tracker_ago(t, MILLISECONDS(AFTERMATH_MS));
    struct incident *x = find_reconnecting_repair(t, rival, node_bit(t->now.node), since_ns);
    struct incident *fault = cause_of_no_reply(t, t->now.node, node_bit(rival), t->now.ns);
    x = incident_id(fault) > incident_id(x) ? fault : x;
    if (!x)
        return;
    k->election = x->id;
    if (t->in_lab_sandbox || step_find(x, "election"))
        return;
    step_say(step_add_reaction(x, "election", t->now),
             "n%u learned of a higher Raft term from n%u, so it stepped down as the controller.",
             t->now.node, rival);
    ARROW(t, x, tracker_input(t), .step = "election");
}

void kafka_narrate_stepped_down(struct tracker *t, const void *trace)
{
    const Raft__SteppedDown *m = trace;
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    if (node != k->controller || k->controller_resigned)
        return;
    k->controller_resigned = true;
    if (m->why == RAFT__RESIGNATION__HIGHER_TERM)
        describe_deposed_controller(t, m->from);
    if (m->why != RAFT__RESIGNATION__NO_QUORUM)
        return;
    struct incident *x = kafka_incident_for_effect(
        t, cause_of_no_reply(t, node, t->members, tracker_ago(t, kafka_session_timeout(t))));
    if (!x)
        return;
    k->election = x->id;
    if ((t->in_lab_sandbox && !k->without_majority) || step_find(x, "stepped down"))
        return;
    struct incident_step *s = step_add_reaction(x, "stepped down", t->now);
    s->minor = !k->without_majority;
    step_say(s, "n%u had not heard from a majority in time, so it stepped down as the controller.",
             node);
    FOR_NODES (peer, x->nodes & t->members & ~tracker_reachable(t, node))
        ARROW(t, x, t->links[peer][node].heard.ordinal, .step = s->key, .label = "last message");
}

static void on_vote_request(struct tracker *t, const struct entry *e)
{
    struct kafka_story *k = t->state;
    struct incident *x = incident_get(t, k->broker_action);
    const struct incident_step *s = x && x->kind == KIND(FAULT) ? step_find(x, "election") : NULL;
    FOR_NODES (voter, send_recipients(e)) {
        if (s && s->first.node == e->node && k->vote_requests[e->node][voter] < s->first.ordinal)
            ARROW(t, x, e->ordinal, .step = s->key, .only = node_bit(voter));
        k->vote_requests[e->node][voter] = e->ordinal;
    }
}

/* --- broker sessions --- */

/* The brokers reject any proposals that an earlier monitor still has pending. */
static void begin_monitor_epoch(struct tracker *t, uint64_t epoch)
{
    struct kafka_story *k = t->state;
    FOR_NODES (broker, epoch > k->monitor_epoch ? t->members : 0)
        k->brokers[broker].fencing.pending = false;
    k->monitor_epoch = epoch;
}

static void set_heartbeat_monitor(struct kafka_story *k, uint32_t node, uint64_t position)
{
    if (!node_bit(node) || position < k->monitor_position)
        return;
    k->monitor = node;
    k->monitor_position = position;
}

/* Says that the session of `broker` has expired, and what the monitor did about it. */
static void describe_expired_session(struct tracker *t, struct incident *x, struct incident_step *s,
                                     uint32_t broker)
{
    const struct kafka_story *k = t->state;
    const struct broker_story *b = &k->brokers[broker];
    uint32_t monitor = b->fencing.sent.node;
    s->about |= node_bit(broker);
    s->nodes |= node_bit(monitor);
    s->total = monitor;
    s->major = true;
    step_say(s,
             "n%u, %s, %s no heartbeat from %s within the %s session timeout, so it %s %s offline.",
             monitor,
             monitor == k->controller && !k->controller_resigned
                 ? "the controller"
                 : "the broker in charge of tracking heartbeats",
             x->kind == KIND(FAULT) ? "got" : "had received", NAMES(t, s->about),
             DURATION(kafka_session_timeout(t)), b->fencing.pending ? "proposed marking" : "marked",
             agree(s->about, NAMES(t, s->about), "them"));
    if (t->in_lab_sandbox && k->controller && monitor != k->controller)
        step_append(s, "In real Kafka, only the controller does this.");
    if (x->kind != KIND(REPAIR) && !(s->about & ~tracker_running(t)))
        step_append(s, "%s %s still running.", NAMES(t, s->about), agree(s->about, "was", "were"));
    if (x->kind == KIND(REPAIR) && b->fencing.sent.ordinal < x->root.ordinal)
        step_append(s, "The timeout had expired before this repair.");
    if (x->kind != KIND(FAULT) || set_size(s->about) > 1 || !b->last_heartbeat.ordinal)
        return;
    ARROW(t, x, b->last_heartbeat.ordinal, .step = s->key, .label = "last heartbeat");
    band_set(x, monitor, BAND(WAITING), b->last_heartbeat.ns, b->fencing.sent.ns,
             PHRASE("no heartbeat from n%u", broker));
}

static void on_fencing_proposed(struct tracker *t, const KafkaMetadata__Leaves *m, uint64_t id)
{
    struct kafka_story *k = t->state;
    uint32_t monitor = t->now.node;
    if (!node_bit(m->node) || m->controls < k->monitor_epoch ||
        k->brokers[m->node].fencing.id == id)
        return;
    struct broker_story *b = &k->brokers[m->node];
    begin_monitor_epoch(t, m->controls);
    set_heartbeat_monitor(k, monitor, m->controls);
    uint64_t since_ns = tracker_ago(t, kafka_session_timeout(t));
    struct incident *x = cause_of_silence(t, m->node, monitor, since_ns);
    /* The proposal may have been queued behind another one since before a repair. */
    x = x ? x
          : cause_of_no_reply(t, monitor, node_bit(m->node),
                              tracker_ago(t, MILLISECONDS(AFTERMATH_MS)));
    b->fencing = (struct proposal_story){id, t->now, true};
    b->silenced_by = x ? x->id : k->broker_action;
    b->last_heartbeat = k->heartbeats[m->node][monitor];
    if (b->last_heartbeat.ns > since_ns + kafka_session_timeout(t) / 10)
        b->last_heartbeat = (struct event_ref){0};
    if (x && x->outages && !step_find(x, "suspected") &&
        (k->without_majority || kafka_reaches_majority(t, monitor)))
        describe_expired_session(t, x, step_add_reaction(x, "suspected", t->now), m->node);
}

/* Returns whether the broker has been running since its session timeout began. */
static bool ran_throughout_timeout(const struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    const struct tracked_node *n = &t->nodes[broker];
    uint64_t since_ns = n->paused.to_ns > n->started_ns ? n->paused.to_ns : n->started_ns;
    return set_has(tracker_running(t), broker) &&
           since_ns + kafka_session_timeout(t) <= k->brokers[broker].fencing.sent.ns;
}

static void describe_fenced_broker(struct tracker *t, uint32_t broker)
{
    struct kafka_story *k = t->state;
    struct broker_story *b = &k->brokers[broker];
    struct incident *fault = incident_get(t, b->silenced_by),
                    *x = kafka_incident_for_effect(t, fault);
    b->fencing.pending = false;
    b->changed_by = incident_id(x);
    k->fenced |= node_bit(broker);
    if (!fault || !x)
        return;
    b->absent_ns = fault->root.ns;
    kafka_withdraw_step(x, "suspected");
    const struct incident_step *known = step_find(x, "fenced");
    bool again = known && (known->total != b->fencing.sent.node || set_has(known->about, broker));
    /* The step lasts from the monitor's decision until that decision has been committed. */
    if (!known && b->fencing.sent.ordinal > x->root.ordinal)
        (void)step_add_reaction(x, "fenced", b->fencing.sent);
    kafka_withdraw_step(again ? x : NULL, "fenced again");
    struct incident_step *s =
        again ? step_replace(x, "fenced again", t->now) : step_add_reaction(x, "fenced", t->now);
    if (ran_throughout_timeout(t, broker)) {
        s = step_add_harm(t, x, s->key, FACT(DECLARED_DEAD), node_bit(broker));
        incident_harm_headline(x, s, "%s %s marked offline, although %s running",
                               NAMES(t, s->subjects), agree(s->subjects, "was", "were"),
                               agree(s->subjects, "it was", "they were"));
    }
    describe_expired_session(t, x, s, broker);
    if (again || !step_find(x, "leader"))
        incident_result(x, STATE(RECOVERED), "n%u was marked offline after %s", broker,
                        DURATION(incident_age(t, x)));
}

void kafka_infer_fencing(struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    if (k->brokers[broker].fencing.pending && !set_has(k->fenced, broker))
        describe_fenced_broker(t, broker);
}

static void describe_registered_broker(struct tracker *t, uint32_t broker)
{
    struct kafka_story *k = t->state;
    struct broker_story *b = &k->brokers[broker];
    struct incident *x =
        set_has(k->fenced | k->unregistered, broker) ? kafka_cause_of_return(t, broker) : NULL;
    b->fencing.pending = b->registration.pending = false;
    b->registered_ns = t->now.ns;
    b->changed_by = incident_id(x);
    k->fenced &= ~node_bit(broker);
    k->unregistered &= ~node_bit(broker);
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "registered", t->now);
    s->about |= node_bit(broker);
    step_say(s, "%s %s again.", NAMES(t, s->about),
             set_size(t->members) > 1 ? "registered with the cluster"
                                      : "was ready to serve requests");
}

/* Every broker reports each change, and some do so much later. Only the first report after a
 * proposal is news. */
void kafka_narrate_liveness(struct tracker *t, const void *trace)
{
    const Kafka__Broker *m = trace;
    const struct kafka_story *k = t->state;
    if (!node_bit(m->broker))
        return;
    const struct broker_story *b = &k->brokers[m->broker];
    bool restarted = t->now.node == m->broker && set_has(k->unregistered, m->broker);
    if (m->alive && (b->registration.pending || restarted))
        describe_registered_broker(t, m->broker);
    else if (!m->alive)
        kafka_infer_fencing(t, m->broker);
}

/* Returns the record in the Redis command "SET key record NX GET", with which a broker appends to
 * the metadata log. The result is empty for any other request. */
static struct bytes proposed_record(struct bytes request)
{
    struct bytes words[5];
    bool proposes = resp_parse(request, words, 5) == 5 && bytes_equal(words[0], bytes_str("SET"));
    return proposes ? words[2] : bytes_of(NULL, 0);
}

static void on_request_sent(struct tracker *t, const struct entry *e)
{
    struct kafka_story *k = t->state;
    struct proposal_story *registration = &k->brokers[e->node].registration;
    struct bytes record =
        proposed_record(wire_bytes(wire_bytes(e->head.payload, SEND_ASK), QUESTION_BODY));
    const KafkaMetadata__Change *change =
        record.len ? tracker_unpack(t, &kafka_metadata__change__descriptor, record) : NULL;
    if (change && change->kind_case == KAFKA_METADATA__CHANGE__KIND_LEAVES)
        on_fencing_proposed(t, change->leaves, change->mark);
    else if (change && change->kind_case == KAFKA_METADATA__CHANGE__KIND_JOINS &&
             registration->id != change->mark)
        *registration = (struct proposal_story){change->mark, t->now, true};
}

static void on_record_announced(struct tracker *t, const Kafka__Placed *m)
{
    struct kafka_story *k = t->state;
    const KafkaMetadata__Change *change = tracker_unpack(t, &kafka_metadata__change__descriptor,
                                                         bytes_of(m->record.data, m->record.len));
    if (!change)
        return;
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_LEAVES &&
        set_has(k->fenced, change->leaves->node) &&
        k->brokers[change->leaves->node].fencing.id == change->mark)
        ARROW(t, incident_get(t, k->brokers[change->leaves->node].changed_by), t->now.ordinal,
              .step = "fenced", .count_repeats = true);
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_JOINS)
        ARROW(t, incident_get(t, k->brokers[t->now.node].changed_by), t->now.ordinal,
              .step = "registered", .count_repeats = true);
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_CONTROLS &&
        change->controls->after >= k->monitor_epoch) {
        /* If several brokers try to take over the monitoring of heartbeats, only the first one
         * succeeds. Advance the epoch so that the other attempts are ignored. */
        begin_monitor_epoch(t, change->controls->after + 1);
        set_heartbeat_monitor(k, change->controls->node, m->number);
    }
}

static void on_message_sent(struct tracker *t, const struct entry *e)
{
    const Kafka__Message *m = tracker_unpack_message(t, &kafka__message__descriptor, e);
    /* Assume that the recipient of a heartbeat is the monitor, because a change of the monitor is
     * not always announced. */
    if (m && m->kind_case == KAFKA__MESSAGE__KIND_ALIVE && m->alive->asks && m->alive->hears)
        set_heartbeat_monitor(t->state, set_next(send_recipients(e), 0), m->alive->known);
    if (m && m->kind_case == KAFKA__MESSAGE__KIND_PLACED)
        on_record_announced(t, m->placed);
}

void kafka_narrate_broker_event(struct tracker *t, const struct entry *e)
{
    struct kafka_story *k = t->state;
    uint32_t from = t->nodes[e->node].input_from, kind = e->head.kind;
    bool sent = e->head.body == BODY(SEND), received = e->head.body == BODY(RECEIVE);
    if (e->head.instance != 1) { /* The event is from the Raft node beside the broker. */
        if (sent && kind == RAFT__MESSAGE__KIND_REQUEST_VOTE)
            on_vote_request(t, e);
    } else if (received && kind == KIND_QUESTION) {
        k->requests[from][e->node] = e->ordinal;
    } else if (received && kind == KAFKA__MESSAGE__KIND_ALIVE) {
        k->heartbeats[from][e->node] = t->now;
    } else if (sent && kind == KIND_QUESTION) {
        on_request_sent(t, e);
    } else if (sent &&
               (kind == KAFKA__MESSAGE__KIND_PLACED || kind == KAFKA__MESSAGE__KIND_ALIVE)) {
        on_message_sent(t, e);
    }
}
