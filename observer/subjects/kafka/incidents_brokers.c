/* Explains how Kafka's brokers elect a controller, and how they notice that a broker has failed or
 * returned. The controller leads the Raft group. The monitor watches the brokers' heartbeats, and
 * it may be another broker. */
#include "subjects/kafka/incidents.h"

#include "kafka.pb-c.h"
#include "raft.pb-c.h"

uint64_t kafka_session_timeout(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    return MILLISECONDS(
        tracker_setting(t, k->monitor ? k->monitor : set_next(t->members, 0), "session_ms"));
}

bool kafka_reaches_majority(const struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    return 2 * set_size(tracker_reachable(t, broker) & k->voters) > set_size(k->voters);
}

bool kafka_needs_controller(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    return k->controller_resigned || !kafka_reaches_majority(t, k->controller);
}

struct incident *kafka_incident_for_effect(const struct tracker *t, struct incident *fault)
{
    const struct kafka_story *k = t->state;
    if (!fault)
        return NULL;
    uint32_t id = fault->repaired_by ? fault->repaired_by : fault->id;
    struct incident *x =
        incident_get(t, id > k->majority_restored_by ? id : k->majority_restored_by);
    return x && !x->hidden ? x : fault; /* A lab does not show its own repairs. */
}

struct incident *kafka_cause_of_return(const struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    uint64_t absent_ns = k->brokers[broker].absent_ns;
    /* Another broker's restart explains the return only if it restored the majority. */
    struct incident *x = find_reconnecting_repair(t, broker, 0, absent_ns);
    FOR_NODES (peer, t->members) {
        struct incident *repair = find_reconnecting_repair(t, broker, node_bit(peer), absent_ns);
        if (repair && repair->verb != VERB(RESTART) && repair->verb != VERB(RESUME))
            x = incident_later(x, repair);
    }
    return kafka_incident_for_effect(t, x ? x : incident_get(t, k->brokers[broker].changed_by));
}

/* --- the controller --- */

void kafka_track_voters(struct tracker *t, const void *trace)
{
    const Raft__Membership *m = trace;
    struct kafka_story *k = t->state;
    if (m->members)
        k->voters = set_of(m->members->voters, m->members->n_voters);
    kafka_track_majority(t, NULL);
}

void kafka_track_majority(struct tracker *t, const struct incident *x)
{
    struct kafka_story *k = t->state;
    bool majority = false;
    FOR_NODES (broker, k->voters)
        majority |= kafka_reaches_majority(t, broker);
    if (majority && k->without_majority && x && x->kind == KIND(REPAIR))
        k->election = k->majority_restored_by = incident_id(x);
    else if (!majority && !k->without_majority)
        k->majority_lost_by = incident_id(x);
    k->without_majority = !majority;
    if (!kafka_needs_controller(t))
        k->election = 0;
}

void kafka_narrate_elected(struct tracker *t, const void *trace)
{
    const Raft__Elected *m = trace;
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node, former = k->controller;
    struct incident *x = kafka_incident_for_effect(t, incident_get(t, k->election));
    if (m->term < k->controller_term)
        return;
    raft_report_election(t, kafka_raft_group(t), m);
    k->controller = node;
    k->controller_term = m->term;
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
        kafka_withdraw_step(x, "controller");
        s = step_add_reaction(x, "controller", t->now);
        s->minor = t->in_lab_sandbox;
        step_say(s, "The brokers elected n%u as the controller.", node);
    }
    ARROW(t, x, tracker_input(t), .step = s->key);
    if (!x->has_result)
        kafka_set_result(t, x, CLAUSE("n%u was elected as the controller", node));
}

void kafka_narrate_election_timeout(struct tracker *t, const void *trace)
{
    const Raft__ElectionTimeout *m = trace;
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node;
    uint64_t since_ns = tracker_ago(t, m->waited_ns);
    raft_report_timeout(t, kafka_raft_group(t), m);
    struct incident *x = cause_of_silence(t, m->leader, node, since_ns);
    if (x && m->leader == k->controller && x->id > k->election && kafka_reaches_majority(t, node))
        k->election = x->id;
    /* The labs are about partitions, so their sandboxes report only an election's result. */
    if (!x || !x->outages || t->in_lab_sandbox || step_find(x, "election"))
        return;
    struct incident_step *s = step_add_reaction(x, "election", t->now);
    s->minor = !kafka_needs_controller(t);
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
    x = incident_later(x, fault);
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
    raft_report_step_down(t, kafka_raft_group(t), m, 0);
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

/* --- broker sessions --- */

/* Remembers why the monitor has had no heartbeat, if the session has expired. The proposal to mark
 * the broker offline can wait in a queue until long after the silence has ended. */
static void check_session(struct tracker *t, uint32_t broker)
{
    struct kafka_story *k = t->state;
    struct broker_story *b = &k->brokers[broker];
    struct event_ref last = k->heartbeats[broker][k->monitor];
    uint64_t timeout_ns = kafka_session_timeout(t), since_ns = tracker_ago(t, timeout_ns);
    bool arriving = last.ns > since_ns;
    if ((arriving && k->heartbeats[k->monitor][broker].ns > since_ns) ||
        set_has(k->suspected, broker))
        return;
    struct incident *x = arriving ? NULL : cause_of_silence(t, broker, k->monitor, since_ns);
    x = x ? x : cause_of_no_reply(t, k->monitor, node_bit(broker), arriving ? since_ns : last.ns);
    x = x ? x
          : incident_later(cause_of_setting(t, k->monitor, "session_ms"),
                           cause_of_setting(t, broker, "alive_ms"));
    if (arriving && (!x || x->id == b->silenced_by))
        return;
    b->unanswered = arriving;
    b->silenced_by = incident_id(x);
    b->timeout_ns = timeout_ns;
    b->was_running = tracker_has_run_since(t, broker, since_ns);
}

/* Says that the session of `broker` has expired, and what the monitor did about it. */
static void describe_expired_session(struct tracker *t, struct incident *x, struct incident_step *s,
                                     uint32_t broker)
{
    const struct kafka_story *k = t->state;
    const struct broker_story *b = &k->brokers[broker];
    s->about |= node_bit(broker);
    s->nodes = node_bit(k->monitor);
    s->major = true;
    step_say(s, "n%u, %s, %s %s within the %s session timeout, so it %s %s offline.", k->monitor,
             k->monitor == k->controller && !k->controller_resigned
                 ? "the controller"
                 : "the broker in charge of tracking heartbeats",
             b->unanswered             ? "could not exchange heartbeats with"
             : x->kind == KIND(REPAIR) ? "had received no heartbeat from"
                                       : "got no heartbeat from",
             ANY_OF(t, s->about),
             DURATION(b->timeout_ns ? b->timeout_ns : kafka_session_timeout(t)),
             set_has(k->fenced, broker) ? "marked" : "proposed marking",
             agree(s->about, NAMES(t, s->about), "them"));
    if (t->in_lab_sandbox && k->monitor != k->controller)
        step_append(s, "In real Kafka, only the controller does this.");
    if (s->subjects)
        step_append(s, "%s %s still running.", NAMES(t, s->subjects),
                    agree(s->subjects, "was", "were"));
    struct event_ref last = k->heartbeats[broker][k->monitor];
    if (x->kind != KIND(FAULT) || set_size(s->about) > 1 ||
        last.ns <= t->nodes[k->monitor].started_ns || last.ns + b->timeout_ns > b->suspected.ns)
        return;
    ARROW(t, x, last.ordinal, .step = s->key, .label = "last heartbeat");
    band_set(x, k->monitor, BAND(WAITING), last.ns, b->suspected.ns,
             PHRASE("no heartbeat from n%u", broker));
}

void kafka_narrate_suspicion(struct tracker *t, uint32_t broker)
{
    struct kafka_story *k = t->state;
    check_session(t, broker);
    k->suspected |= node_bit(broker);
    k->brokers[broker].suspected = t->now;
    struct incident *x = incident_get(t, k->brokers[broker].silenced_by);
    if (x && x->outages && x->id > k->majority_restored_by && !step_find(x, "suspected") &&
        !step_find(x, "fenced") && (k->without_majority || kafka_reaches_majority(t, k->monitor)))
        describe_expired_session(t, x, step_add_reaction(x, "suspected", t->now), broker);
}

/* A broker loses its leaderships and leaves the in-sync replicas when it is marked offline, and
 * also when it registers. */
static void end_session(struct kafka_story *k, uint32_t broker, const struct incident *x)
{
    k->suspected &= ~node_bit(broker);
    k->brokers[broker].changed_by = incident_id(x);
    k->last_session = broker;
    for (struct partition_story *p = k->partitions; p < partitions_end(k); p++) {
        bool vacant = !p->leader || set_has(k->fenced, p->leader);
        if (p->leader == broker || (vacant && set_has(p->replicas, broker)))
            p->vacated_by = incident_id(x);
        p->evicted |= p->in_sync & node_bit(broker);
    }
}

void kafka_narrate_fencing(struct tracker *t, uint32_t broker)
{
    struct kafka_story *k = t->state;
    struct broker_story *b = &k->brokers[broker];
    struct incident *fault = incident_get(t, b->silenced_by),
                    *x = kafka_incident_for_effect(t, fault);
    x = x ? x : incident_open(t, KIND(PROTOCOL), "Session timeout");
    b->absent_ns = fault ? fault->root.ns : t->now.ns;
    end_session(k, broker, x);
    k->fenced |= node_bit(broker);
    kafka_withdraw_step(x, "suspected");
    const struct incident_step *known = step_find(x, "fenced");
    bool again = known && (known->nodes != node_bit(k->monitor) || set_has(known->about, broker));
    /* The step lasts from the monitor's decision until that decision has been committed. */
    if (!known && b->suspected.ordinal > x->root.ordinal)
        (void)step_add_reaction(x, "fenced", b->suspected);
    struct incident_step *s =
        again ? step_replace(x, "fenced again", t->now) : step_add_reaction(x, "fenced", t->now);
    if (b->was_running && set_has(tracker_running(t), broker)) {
        s = step_add_harm(t, x, s->key, FACT(DECLARED_DEAD), node_bit(broker));
        incident_harm_headline(x, s, "%s %s marked offline, although %s running",
                               NAMES(t, s->subjects), agree(s->subjects, "was", "were"),
                               agree(s->subjects, "it was", "they were"));
    }
    describe_expired_session(t, x, s, broker);
    band_end_everywhere(t, broker, BAND(LEADING));
    /* No broker reports the state of a partition whose only replica is offline. */
    for (int i = 0; i < NARRATED_PARTITIONS; i++)
        if (k->partitions[i].replicas == node_bit(broker)) {
            s = step_add_reaction(x, "leaderless", t->now);
            s->total |= UINT64_C(1) << i;
            s->major = true;
            step_say(s, "No in-sync replica was left to lead %s.", PARTITIONS(s->total));
        }
    if (again || !step_find(x, "leader"))
        kafka_set_result(t, x, PHRASE("n%u was marked offline", broker));
}

void kafka_narrate_registration(struct tracker *t, uint32_t broker)
{
    struct kafka_story *k = t->state;
    struct incident *x = k->brokers[broker].epoch ? kafka_cause_of_return(t, broker) : NULL;
    end_session(k, broker, x);
    k->brokers[broker].epoch = k->last_record;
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

void kafka_narrate_broker_event(struct tracker *t, const struct entry *e)
{
    struct kafka_story *k = t->state;
    uint32_t from = t->nodes[e->node].input_from, kind = e->head.kind;
    bool sent = e->head.body == BODY(SEND), received = e->head.body == BODY(RECEIVE);
    if (e->head.instance != 1) { /* The event is from the Raft node beside the broker. */
        if (received && kind == RAFT__MESSAGE__KIND_APPEND_ENTRIES && from == k->controller)
            raft_report_contact(t);
        if (sent && kind == RAFT__MESSAGE__KIND_REQUEST_VOTE && kafka_reaches_majority(t, e->node))
            ARROW(t, incident_get(t, k->election), e->ordinal, .count_repeats = true);
    } else if (received && kind == KIND_QUESTION) {
        k->requests[from][e->node] = e->ordinal;
        k->brokers[e->node].request_sent = e->cause;
    } else if (received && kind == KAFKA__MESSAGE__KIND_ALIVE) {
        if (e->node == k->monitor)
            check_session(t, from);
        k->heartbeats[from][e->node] = t->now;
    } else if (sent && kind == KAFKA__MESSAGE__KIND_PLACED) {
        ARROW(t, incident_get(t, k->brokers[k->last_session].changed_by), e->ordinal,
              .step = set_has(k->fenced, k->last_session) ? "fenced" : "registered",
              .count_repeats = true);
    }
}
