/* Explains Kafka broker incidents to the user, such as the loss of a broker, the failover of its
 * partitions, and replicas that catch up. */
#include "subjects/kafka/incidents.h"
#include "subjects/kafka/kafka.h"

#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "kafka_metadata.pb-c.h"
#include "producer.pb-c.h"
#include "raft.pb-c.h"
#include "worker.pb-c.h"

#include <string.h>

enum { SESSION_MS, MIN_IN_SYNC }; /* Positions in the narrator's `settings` array. */
/* For this long after a fault is repaired, it may still cause a broker to be marked offline. */
enum { AFTERMATH_MS = 5000 };

static struct partition_story *find_tracked_partition(struct tracker *t, const char *topic,
                                                      int32_t partition)
{
    struct kafka_story *k = t->state;
    if (!*k->topic.text && strncmp(topic, "__", 2) != 0)
        k->topic = phrase_of("%s", topic);
    bool followed =
        strcmp(topic, k->topic.text) == 0 && partition >= 0 && partition < NARRATED_PARTITIONS;
    return followed ? &k->partitions[partition] : NULL;
}

static uint64_t partitions_led_by(const struct kafka_story *k, node_set brokers)
{
    uint64_t mask = 0;
    for (int i = 0; i < NARRATED_PARTITIONS; i++)
        mask |= (uint64_t)set_has(brokers, k->partitions[i].leader) << i;
    return mask;
}

/* Formats a bit mask as "partition 0", "partitions 0 and 2" or "five partitions". */
static struct phrase format_partitions(uint64_t mask)
{
    int n = __builtin_popcountll(mask);
    if (n == 1)
        return phrase_of("partition %d", __builtin_ctzll(mask));
    if (n == 2)
        return phrase_of("partitions %d and %d", __builtin_ctzll(mask), 63 - __builtin_clzll(mask));
    return phrase_count((uint64_t)n, "partition", "partitions");
}

static uint64_t session_window_start(const struct tracker *t)
{
    return tracker_ago(t, MILLISECONDS(tracker_numeric_setting(t, t->now.node, SESSION_MS)));
}

/* Returns the incident that explains why a broker was taken out of service. This is usually a
 * fault, but may be a later repair that gave the other brokers the majority that they needed to
 * react. */
static struct incident *find_cause_of_offline_broker(const struct tracker *t, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    if (set_has(k->fenced, broker))
        return incident_get(t, k->fenced_by[broker]);
    struct incident *x = cause_of_no_reply(t, broker == k->monitor ? t->now.node : k->monitor,
                                           node_bit(broker), session_window_start(t));
    return x && x->id < k->majority_restored_by ? incident_get(t, k->majority_restored_by) : x;
}

static bool can_reach_majority(const struct tracker *t, uint32_t broker)
{
    return 2 * set_size(tracker_reachable(t, broker) & t->members) > set_size(t->members);
}

static bool can_elect_controller(const struct tracker *t)
{
    FOR_NODES (broker, t->members)
        if (can_reach_majority(t, broker))
            return true;
    return false;
}

static void on_controller_elected(struct tracker *t, const void *trace)
{
    struct kafka_story *k = t->state;
    uint32_t node = t->now.node, former = k->controller;
    struct incident *x = incident_get(t, k->election);
    bool waited = x && x->kind == KIND(REPAIR) && !step_find(x, "deposed");
    (void)trace;
    if (!x)
        x = cause_of_silence(t, former, node, t->links[former][node].heard.ns);
    k->controller = node;
    k->election = 0;
    k->without_majority = !can_elect_controller(t);
    if (waited)
        k->majority_restored_by = x->id;
    if (!x || !former)
        return;
    step_say(step_replace(x, "controller", t->now), "%s elected n%u as the controller.",
             waited ? "With a majority restored, the brokers"
                    : "The brokers had lost their controller, so they",
             node);
    FOR_NODES (voter, t->members)
        if (k->vote_requests[node][voter] > x->root.ordinal)
            ARROW(t, x, k->vote_requests[node][voter], .step = "controller",
                  .only = node_bit(voter));
    ARROW(t, x, tracker_input(t), .step = "controller");
    if (!x->has_result)
        incident_result(x, STATE(RECOVERED), "n%u became the controller after %s", node,
                        DURATION(incident_age(t, x)));
}

/* Returns the latest fault's incident if too few brokers remain to elect a controller. Failover
 * is then impossible, so the incident reports on the controller's Raft group. */
static struct incident *fault_if_majority_lost(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    struct incident *x = k->without_majority ? incident_get(t, k->election) : NULL;
    return x && x->kind == KIND(FAULT) ? x : NULL;
}

static void on_election_timeout(struct tracker *t, const void *trace)
{
    const Raft__ElectionTimeout *m = trace;
    uint32_t node = t->now.node;
    uint64_t since_ns = tracker_ago(t, m->waited_ns);
    struct incident *x = fault_if_majority_lost(t);
    if (!x || step_find(x, "timeout") || cause_of_silence(t, m->leader, node, since_ns) != x)
        return;
    step_say(step_add_event(x, "timeout", t->now),
             "n%u got no heartbeat from the controller, n%u, for %s, so it started an election.",
             node, m->leader, DURATION(m->waited_ns));
    ARROW(t, x, t->links[m->leader][node].heard.ordinal, .step = "timeout",
          .label = "last message");
    band_set(x, node, BAND(WAITING), since_ns, t->now.ns, PHRASE("waiting for n%u", m->leader));
}

/* A broker that was cut off has raised its term by campaigning, so its return forces an election.
 */
static void describe_deposed_controller(struct tracker *t, uint32_t returned)
{
    struct kafka_story *k = t->state;
    struct incident *x = find_reconnecting_repair(t, returned, node_bit(t->now.node),
                                                  tracker_ago(t, MILLISECONDS(AFTERMATH_MS)));
    if (!x || k->election || t->now.node != k->controller)
        return;
    k->election = x->id;
    step_say(step_replace(x, "deposed", t->now),
             "n%u learned of a higher Raft term from n%u, so it stepped down as the controller.",
             t->now.node, returned);
    ARROW(t, x, tracker_input(t), .step = "deposed");
}

static void on_controller_stepped_down(struct tracker *t, const void *trace)
{
    const Raft__SteppedDown *m = trace;
    uint32_t node = t->now.node;
    struct incident *x = fault_if_majority_lost(t);
    if (m->why == RAFT__RESIGNATION__HIGHER_TERM)
        describe_deposed_controller(t, m->from);
    if (!x || m->why != RAFT__RESIGNATION__NO_QUORUM ||
        cause_of_no_reply(t, node, t->members, t->now.ns) != x)
        return;
    step_say(step_replace(x, "stepped down", t->now),
             "n%u no longer heard from a majority, so it stepped down as the controller.", node);
    FOR_NODES (peer, x->nodes & t->members & ~tracker_reachable(t, node))
        ARROW(t, x, t->links[peer][node].heard.ordinal, .step = "stepped down",
              .label = "last message");
}

static void on_vote_request(struct tracker *t, const struct entry *e)
{
    struct kafka_story *k = t->state;
    struct incident *x = fault_if_majority_lost(t);
    const struct incident_step *timeout = x ? step_find(x, "timeout") : NULL;
    FOR_NODES (voter, send_recipients(e)) {
        if (timeout && timeout->first.node == e->node &&
            k->vote_requests[e->node][voter] < timeout->first.ordinal)
            ARROW(t, x, e->ordinal, .step = "timeout", .only = node_bit(voter));
        k->vote_requests[e->node][voter] = e->ordinal;
    }
}

static void set_heartbeat_monitor(struct kafka_story *k, uint32_t node, uint64_t position)
{
    if (!node_bit(node) || position < k->monitor_position)
        return;
    k->monitor = node;
    k->monitor_position = position;
}

/* Tracks which broker monitors heartbeats. That broker appoints itself in the metadata log, and it
 * may differ from the controller, which leads the Raft group. */
static void on_event(struct tracker *t, const struct entry *e)
{
    struct kafka_story *k = t->state;
    kafka_narrate_client_event(t, e);
    if (e->head.body == BODY(RECEIVE) && e->head.kind == KIND_QUESTION)
        k->requests[t->nodes[e->node].input_from][e->node] = e->ordinal;
    if (e->head.body == BODY(SEND) && e->head.instance != 1 &&
        e->head.kind == RAFT__MESSAGE__KIND_REQUEST_VOTE)
        on_vote_request(t, e);
    if (e->head.body != BODY(SEND) || e->head.instance != 1 ||
        (e->head.kind != KAFKA__MESSAGE__KIND_PLACED && e->head.kind != KAFKA__MESSAGE__KIND_ALIVE))
        return;
    const Kafka__Message *m = tracker_unpack_message(t, &kafka__message__descriptor, e);
    /* Assume that the recipient of a heartbeat is the broker that monitors heartbeats, because a
     * change of that broker is not always announced. */
    if (m && m->kind_case == KAFKA__MESSAGE__KIND_ALIVE && m->alive->asks && m->alive->hears)
        set_heartbeat_monitor(k, set_next(send_recipients(e), 0), m->alive->known);
    if (!m || m->kind_case != KAFKA__MESSAGE__KIND_PLACED)
        return;
    const KafkaMetadata__Change *change =
        tracker_unpack(t, &kafka_metadata__change__descriptor,
                       bytes_of(m->placed->record.data, m->placed->record.len));
    if (change && change->kind_case == KAFKA_METADATA__CHANGE__KIND_LEAVES &&
        set_has(k->fenced, change->leaves->node))
        ARROW(t, find_cause_of_offline_broker(t, change->leaves->node), e->ordinal,
              .step = "fenced", .count_repeats = true);
    if (change && change->kind_case == KAFKA_METADATA__CHANGE__KIND_CONTROLS &&
        change->controls->after >= k->monitor_epoch) {
        /* If several brokers try to take over the monitoring of heartbeats, only the first one
         * succeeds. Advance the epoch so that the other attempts are ignored. */
        k->monitor_epoch = change->controls->after + 1;
        set_heartbeat_monitor(k, change->controls->node, m->placed->number);
    }
}

static void record_broker_offline(struct tracker *t, uint32_t broker, struct event_ref event)
{
    struct kafka_story *k = t->state;
    /* Find the broker that noticed the missing heartbeats. Use 0 (unknown) if the heartbeat monitor
     * is itself going offline. */
    uint32_t monitor = broker == k->monitor ? 0 : k->monitor;
    if (set_has(k->fenced, broker))
        return;
    struct incident *x = find_cause_of_offline_broker(t, broker);
    struct event_ref heard = t->links[broker][monitor].heard;
    uint64_t since_ns = tracker_ago(t, MILLISECONDS(AFTERMATH_MS));
    if (!x)
        x = find_reconnecting_repair(t, broker, node_bit(monitor), since_ns);
    if (!x) { /* The link to the known monitor was fine, so try the links to all other brokers. */
        x = find_reconnecting_repair(t, broker, t->members, since_ns);
        monitor = 0;
    }
    if (!x || event.ordinal < x->root.ordinal)
        return;
    k->fenced |= node_bit(broker);
    k->fenced_by[broker] = x->id;
    const struct incident_step *known = step_find(x, "fenced");
    /* Keep the incident's text if it already names a different broker as the one that noticed
     * missing heartbeats. */
    if (known && known->total != monitor)
        return;
    struct incident_step *s = step_add_event(x, "fenced", event);
    s->about |= node_bit(broker);
    s->total = monitor;
    step_say(
        s,
        x->kind == KIND(FAULT)
            ? "n%u, %s, got no heartbeat from %s for a whole session timeout and marked %s offline."
            : "n%u, %s, had missed heartbeats from %s before the repair. Its decision to mark %s "
              "offline took effect afterward.",
        monitor,
        monitor == k->controller ? "the controller"
                                 : "which monitors the brokers for the controller",
        NAMES(t, s->about), agree(s->about, "that broker", "those brokers"));
    if (!monitor)
        step_say(s, "Another broker had missed heartbeats from %s and marked %s offline.",
                 NAMES(t, s->about), agree(s->about, "it", "them"));
    else if (heard.ns <= session_window_start(t) && x->kind == KIND(FAULT)) {
        ARROW(t, x, heard.ordinal, .step = "fenced", .label = "last message");
        band_set(x, monitor, BAND(WAITING), heard.ns, event.ns, PHRASE("nothing from n%u", broker));
    }
    if (!step_find(x, "leader"))
        incident_result(x, STATE(RECOVERED), "n%u was marked offline after %s", broker,
                        DURATION(incident_age(t, x)));
}

/* Handles a report that a broker went online or offline. Only reports from the broker that monitors
 * heartbeats are described here, because other brokers may report the same change much later. If
 * another broker reports it first, on_partition_leader() describes it. */
static void on_broker_liveness(struct tracker *t, const void *trace)
{
    const Kafka__Broker *m = trace;
    struct kafka_story *k = t->state;
    if (!node_bit(m->broker))
        return;
    k->offline[m->broker] = m->alive ? (struct event_ref){0} : t->now;
    if (t->now.node != k->monitor || m->alive != set_has(k->fenced, m->broker))
        return;
    if (!m->alive) {
        record_broker_offline(t, m->broker, t->now);
        return;
    }
    struct incident *x = find_cause_of_offline_broker(t, m->broker);
    k->fenced &= ~node_bit(m->broker);
    x = x ? find_reconnecting_repair(t, m->broker, t->members, x->root.ns) : NULL;
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "registered", t->now);
    s->about |= node_bit(m->broker);
    s->minor = true;
    step_say(s, "%s registered with the cluster again.", NAMES(t, s->about));
    ARROW(t, x, tracker_input(t), .step = "registered");
}

static void update_isr(struct tracker *t, struct partition_story *p, node_set in_sync,
                       int32_t partition)
{
    node_set left = p->in_sync & ~in_sync, joined = in_sync & ~p->in_sync & p->replicas;
    p->in_sync = in_sync;
    p->replicas |= in_sync;
    FOR_NODES (broker, left | joined) {
        bool leaves = set_has(left, broker);
        struct incident *x = leaves ? find_cause_of_offline_broker(t, broker)
                                    : find_reconnecting_repair(t, broker, t->members, p->shrunk_ns);
        if (leaves && !x) /* Look for a fault between the leader and this follower instead. */
            x = cause_of_no_reply(t, p->leader, node_bit(broker), session_window_start(t));
        if (leaves && x)
            p->shrunk_ns = x->root.ns;
        if (!x)
            continue;
        struct incident_step *s = step_add_event(x, leaves ? "out of sync" : "in sync", t->now);
        s->about |= node_bit(broker);
        s->total |= UINT64_C(1) << partition;
        s->minor = leaves;
        step_say(s, "%s %s the in-sync replicas of %s.", NAMES(t, s->about),
                 leaves ? agree(s->about, "was removed from", "were removed from")
                        : "caught up and rejoined",
                 format_partitions(s->total).text);
        if (leaves)
            continue;
        s->nodes |= node_bit(broker);
        const struct kafka_story *k = t->state;
        if (k->requests[broker][p->leader] > x->root.ordinal)
            ARROW(t, x, k->requests[broker][p->leader], .step = "in sync", .count_repeats = true);
        band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
                 PHRASE("in sync after %s", DURATION(incident_age(t, x))));
        incident_result(x, STATE(RECOVERED), "%s %s back in sync after %s", NAMES(t, s->about),
                        agree(s->about, "was", "were"), DURATION(incident_age(t, x)));
    }
}

static void describe_new_leader(struct tracker *t, struct incident *x, const Kafka__Led *m,
                                uint32_t former)
{
    struct incident_step *s = step_add_event(x,
                                             !m->leader ? "leaderless"
                                             : m->clean ? "leader"
                                                        : "unclean",
                                             t->now);
    /* If this partition's leader has changed again, replace the earlier step. */
    if (s->total >> m->partition & 1)
        s = step_replace(x, s->key, t->now);
    s->about |= node_bit(m->leader);
    /* Add the new partition leader to the step's nodes, because the current event may come from
     * another broker. */
    s->nodes |= node_bit(m->leader);
    s->total |= UINT64_C(1) << m->partition;
    struct phrase partitions = format_partitions(s->total);
    if (!m->leader) {
        step_say(s, "No in-sync replica was left to lead %s.", partitions.text);
        return;
    }
    step_say(s, "The leadership of %s moved to %s, which %s %s.", partitions.text,
             NAMES(t, s->about), agree(s->about, "was", "were"),
             m->clean ? "in sync" : "not in sync and may lack acknowledged records");
    if (t->nodes[former].down.repair == x->id && !step_find(x, "fenced"))
        step_append(s, "n%u gave it up by restarting.", former);
    incident_result(x, STATE(RECOVERED), "%s took over %s after %s", NAMES(t, s->about),
                    partitions.text, DURATION(incident_age(t, x)));
    uint64_t led = partitions_led_by(t->state, node_bit(m->leader)) | UINT64_C(1) << m->partition;
    band_set(x, m->leader, BAND(LEADING), t->now.ns, 0,
             PHRASE("leads %s", format_partitions(led).text));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("new leader after %s", DURATION(incident_age(t, x))));
}

static void on_partition_leader(struct tracker *t, const void *trace)
{
    const Kafka__Led *m = trace;
    struct partition_story *p = find_tracked_partition(t, m->topic, m->partition);
    if (p && m->epoch == p->epoch && t->now.node == m->leader)
        ARROW(t, incident_get(t, p->failover), tracker_input(t), .step = "leader",
              .count_repeats = true);
    if (!p || (p->replicas && m->epoch <= p->epoch) || m->leader >= NODE_SET_SIZE)
        return;
    if (p->replicas && m->leader != p->leader) {
        const struct kafka_story *k = t->state;
        struct event_ref offline = k->offline[p->leader];
        if (offline.ordinal && offline.ns > session_window_start(t))
            record_broker_offline(t, p->leader, offline);
        struct incident *x = p->leader ? find_cause_of_offline_broker(t, p->leader) : NULL;
        x = x ? x : find_reconnecting_repair(t, m->leader, t->members, p->shrunk_ns);
        band_end(incident_get(t, p->failover), p->leader, BAND(LEADING), t->now.ns);
        p->failover = incident_id(x);
        if (x)
            describe_new_leader(t, x, m, p->leader);
    }
    p->leader = m->leader;
    p->epoch = m->epoch;
    update_isr(t, p, set_of(m->in_sync, m->n_in_sync), m->partition);
}

static void on_isr_changed(struct tracker *t, const void *trace)
{
    const Kafka__InSync *m = trace;
    struct partition_story *p = find_tracked_partition(t, m->topic, m->partition);
    if (p && t->now.node == p->leader)
        update_isr(t, p, set_of(m->in_sync, m->n_in_sync), m->partition);
}

static void on_truncated(struct tracker *t, const void *trace)
{
    const Kafka__Cut *m = trace;
    const struct partition_story *p = find_tracked_partition(t, m->topic, m->partition);
    struct incident *failover = p ? incident_get(t, p->failover) : NULL;
    struct incident *x =
        failover ? find_reconnecting_repair(t, t->now.node, node_bit(p->leader), failover->root.ns)
                 : NULL;
    if (!failover || !m->count)
        return;
    struct incident_step *s = step_add_event(x ? x : failover, "truncated", t->now);
    s->total += m->count;
    s->minor = !x;
    step_say(s, "%s truncated %s to follow the new leader.", NAMES(t, s->nodes),
             COUNT(s->total, "record", "records"));
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct kafka_story *k = t->state;
    if (x->kind == KIND(REQUEST))
        return;
    uint64_t led = partitions_led_by(k, x->nodes);
    if (led && x->kind == KIND(FAULT) && (x->splits || (x->nodes & ~tracker_running(t))))
        step_append(x->steps, "%s led %s.",
                    x->verb == VERB(DISK) ? NAMES(t, x->nodes)
                                          : agree(x->nodes, "It", "Between them, they"),
                    format_partitions(led).text);
    x->own_losses = true;
    x->own_steps = x->splits || x->kind == KIND(REPAIR);
    if (k->controller &&
        (k->without_majority || (!k->election && !can_reach_majority(t, k->controller))))
        k->election = x->id;
    k->without_majority = !can_elect_controller(t);
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    (void)x;
    ((struct kafka_story *)t->state)->clients[node].retrying = 0;
}

/* Describes the status when every partition has a leader that can reach enough in-sync replicas. */
static void describe_status_with_leaders(const struct tracker *t, const struct incident *x,
                                         struct outlook *o, node_set lagging)
{
    const struct kafka_story *k = t->state;
    node_set retrying = 0, excluded = lagging & k->fenced & ~tracker_reachable(t, k->monitor);
    FOR_NODES (node, t->all & ~t->members)
        for (int i = 0; k->clients[node].retrying && i < NARRATED_PARTITIONS; i++)
            if ((k->clients[node].retrying >> i & 1) &&
                set_has(tracker_reachable(t, node), k->partitions[i].leader))
                retrying |= node_bit(node);
    lagging &= ~excluded;
    if (retrying)
        outlook_say(o, STATE(UNFOLDING),
                    "Every partition has a leader, but %s %s still retrying failed writes.",
                    NAMES(t, retrying), agree(retrying, "is", "are"));
    else
        outlook_say(o, lagging ? STATE(UNFOLDING) : state_when_working(x), "%s",
                    *k->topic.text ? "Every partition has a leader and accepts writes."
                                   : "There is no topic yet.");
    if (lagging)
        outlook_append(o, "%s %s not back in sync yet.", NAMES(t, lagging),
                       agree(lagging, "is", "are"));
    if (excluded)
        outlook_append(o, "%s will stay offline until %s can send heartbeats to n%u.",
                       NAMES(t, excluded), agree(excluded, "it", "they"), k->monitor);
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    uint64_t leaderless = 0, hopeless = 0, stalled = 0, thin = 0;
    node_set lagging = 0;
    for (int i = 0; i < NARRATED_PARTITIONS; i++) {
        const struct partition_story *p = &k->partitions[i];
        node_set present = tracker_reachable(t, p->leader);
        if (!p->replicas)
            continue;
        leaderless |=
            (uint64_t)(!present || (can_elect_controller(t) && !can_reach_majority(t, p->leader)))
            << i;
        hopeless |= (uint64_t) !(p->in_sync & tracker_running(t)) << i;
        stalled |= (uint64_t)((p->in_sync & ~present) != 0) << i;
        thin |=
            (uint64_t)(set_size(p->in_sync) < tracker_numeric_setting(t, p->leader, MIN_IN_SYNC))
            << i;
        lagging |= p->replicas & present & ~p->in_sync;
    }
    if (stalled && k->controller && !can_elect_controller(t))
        outlook_say(o, STATE(BLOCKED),
                    "Without a majority of the brokers, no controller can replace a leader or an "
                    "in-sync replica. "
                    "Writes to %s with acks=all must wait.",
                    format_partitions(stalled).text);
    else if (hopeless)
        outlook_say(o, STATE(BLOCKED), "No in-sync replica of %s is running, so clients must wait.",
                    format_partitions(hopeless).text);
    else if (leaderless)
        outlook_say(o, STATE(UNFOLDING),
                    "Clients of %s must wait until another replica takes over as the leader.%s",
                    format_partitions(leaderless).text,
                    stalled & ~leaderless ? PHRASE(" Writes to %s with acks=all must also wait.",
                                                   format_partitions(stalled & ~leaderless).text)
                                          : "");
    else if (stalled)
        outlook_say(o, STATE(UNFOLDING),
                    "Writes to %s with acks=all must wait until the unreachable follower leaves "
                    "the in-sync replicas.",
                    format_partitions(stalled).text);
    else if (thin)
        outlook_say(o, STATE(BLOCKED),
                    "Writes to %s with acks=all are rejected until more replicas are in sync.",
                    format_partitions(thin).text);
    else
        describe_status_with_leaders(t, x, o, lagging);
    if (o->state == STATE(BLOCKED) && !x->has_result && x->kind == KIND(FAULT) &&
        k->election == x->id && !*x->blocked_before && !can_elect_controller(t))
        outlook_set_headline(o, "The brokers lost their majority");
    if (k->without_majority && x->kind == KIND(FAULT) && (k->fenced & ~x->nodes))
        outlook_append(o, "%s had already been marked offline.", NAMES(t, k->fenced & ~x->nodes));
    kafka_append_client_status(t, x, o);
}

static const struct trace_handler traces[] = {
    {&raft__elected__descriptor, on_controller_elected, NULL},
    {&raft__election_timeout__descriptor, on_election_timeout, NULL},
    {&raft__stepped_down__descriptor, on_controller_stepped_down, NULL},
    {&kafka__broker__descriptor, on_broker_liveness, NULL},
    {&kafka__led__descriptor, on_partition_leader, NULL},
    {&kafka__in_sync__descriptor, on_isr_changed, NULL},
    {&kafka__cut__descriptor, on_truncated, NULL},
    {&kafka__appended__descriptor, kafka_narrate_appended, NULL},
    {&kafka__member__descriptor, kafka_narrate_membership_change, NULL},
    {&kafka__plan__descriptor, kafka_narrate_assignment, NULL},
    {&producer__sent__descriptor, kafka_narrate_sent, NULL},
    {&producer__confirmed__descriptor, kafka_narrate_acknowledged, NULL},
    {&producer__failed__descriptor, kafka_narrate_failed, NULL},
    {&producer__gave_up__descriptor, kafka_narrate_gave_up, NULL},
    {&consumer__read__descriptor, kafka_narrate_consumer_read, NULL},
    {&consumer__began__descriptor, kafka_narrate_consumer_began, NULL},
    {&worker__wrote__descriptor, kafka_narrate_worker_wrote, NULL},
    {&worker__began__descriptor, kafka_narrate_worker_began, NULL},
    {0},
};

const struct narrator kafka_narrator = {
    .state_size = sizeof(struct kafka_story),
    .traces = traces,
    .settings = {{"session_ms", "2000"}, {"min_insync_replicas", "1"}},
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
    .own_requests = true,
    .own_arrows = true,
};
