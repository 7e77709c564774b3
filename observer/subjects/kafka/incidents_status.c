/* Says whether a Kafka cluster works, what it is waiting for, and why a fault may go unnoticed. */
#include "subjects/kafka/incidents.h"

#define TOPIC(k) TOPIC_NAME((k)->topic.text)

/* Some partitions that share a problem, and the brokers that cause it. */
struct hindrance {
    uint64_t partitions;
    node_set brokers;
};

struct health {
    struct hindrance hopeless;   /* No replica that may become the leader is available. */
    struct hindrance leaderless; /* The leader is about to be replaced. */
    struct hindrance stalled;    /* The leader cannot reach an in-sync replica. */
    struct hindrance exposed;    /* The leader acknowledges writes that it cannot replicate. */
    struct hindrance deposed;    /* A former leader does not know that it has been replaced. */
    struct hindrance thin;       /* There are fewer in-sync replicas than min.insync.replicas. */
    struct hindrance growing;    /* Likewise, but enough replicas are catching up. */
    struct hindrance lagging;    /* A replica is out of sync, but it can reach the leader. */
    node_set silent;             /* The brokers whose sessions have expired or will expire. */
    node_set producers;          /* The producers that are running. */
    uint64_t all;                /* Every partition of the topic. */
    node_set hasty;              /* The producers that do not use acks=all. */
    uint64_t stranded;    /* The partitions whose only in-sync replica still serves a producer. */
    uint64_t unreached;   /* The partitions whose leaders no producer can reach. */
    bool leader_suffices; /* No producer uses acks=all. */
};

static void add_problem(struct hindrance *p, int partition, node_set brokers)
{
    p->partitions |= (uint64_t)(brokers != 0) << partition;
    p->brokers |= brokers;
}

static node_set find_silent_brokers(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    if (kafka_reaches_majority(t, k->monitor))
        return ~tracker_reachable(t, k->monitor);
    node_set silent = ~t->members;
    FOR_NODES (broker, t->members)
        silent |= kafka_reaches_majority(t, broker) ? 0 : node_bit(broker);
    return silent;
}

static void survey_producers(const struct tracker *t, struct health *h)
{
    const struct kafka_story *k = t->state;
    node_set reached = 0;
    h->producers = k->producers & tracker_running(t);
    FOR_NODES (node, h->producers) {
        char acks = k->clients[node].acks;
        reached |= tracker_reachable(t, node);
        h->hasty |= acks == '0' || acks == '1' ? node_bit(node) : 0;
        for (int i = 0; set_has(h->hasty, node) && i < NARRATED_PARTITIONS; i++)
            add_problem(&h->deposed, i,
                        k->partitions[i].claimants & tracker_reachable(t, node) &
                            ~node_bit(k->partitions[i].leader));
    }
    for (int i = 0; i < NARRATED_PARTITIONS; i++) {
        const struct partition_story *p = &k->partitions[i];
        h->stranded |=
            (uint64_t)(set_size(p->in_sync) == 1 && (p->in_sync & p->claimants & reached)) << i;
    }
    h->leader_suffices = h->producers && h->hasty == h->producers;
    h->unreached = h->producers ? kafka_partitions_led_by(k, t->members & ~reached) : 0;
}

static struct health assess_partitions(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    struct health h = {.silent = find_silent_brokers(t)};
    survey_producers(t, &h);
    bool unclean =
        kafka_topic_setting(t, k->monitor ? k->monitor : set_next(t->members, 0), UNCLEAN_ELECTION);
    for (int i = 0; i < NARRATED_PARTITIONS; i++) {
        const struct partition_story *p = &k->partitions[i];
        node_set present = tracker_reachable(t, p->leader), leader = node_bit(p->leader);
        node_set missing = p->in_sync & (~present | k->unregistered);
        if (!p->replicas)
            continue;
        h.all |= partition_bit((uint32_t)i);
        node_set eligible = unclean ? p->replicas : p->in_sync;
        if (h.leader_suffices && (present & h.hasty) && !(leader & k->unregistered)) {
            add_problem(&h.exposed, i, missing ? leader : 0);
            missing = 0;
        }
        if (missing && !(eligible & ~h.silent))
            add_problem(&h.hopeless, i, eligible);
        else if (!leader)
            add_problem(&h.leaderless, i, p->replicas);
        else if (missing && (leader & (h.silent | k->unregistered)))
            add_problem(&h.leaderless, i, leader);
        else
            add_problem(&h.stalled, i, missing);
        uint64_t minimum = h.leader_suffices ? 0 : kafka_topic_setting(t, p->leader, MIN_IN_SYNC);
        bool can_grow =
            kafka_reaches_majority(t, p->leader) && set_size(p->replicas & present) >= minimum;
        if (set_size(p->in_sync) < minimum)
            add_problem(can_grow ? &h.growing : &h.thin, i, leader);
        add_problem(&h.lagging, i, p->replicas & ~p->in_sync & present);
    }
    return h;
}

/* Makes a claim about those of `partitions` that are still in `unclaimed`, and removes them. */
static void claim_writes(const struct tracker *t, const struct incident *x, struct outlook *o,
                         uint64_t *unclaimed, struct claim claim)
{
    const struct kafka_story *k = t->state;
    bool everywhere = true;
    claim.partitions &= *unclaimed;
    *unclaimed &= ~claim.partitions;
    for (int i = 0; i < NARRATED_PARTITIONS; i++)
        if (claim.partitions >> i & 1)
            claim.nodes |= k->partitions[i].leader ? node_bit(k->partitions[i].leader)
                                                   : k->partitions[i].replicas;
        else
            everywhere &= !k->partitions[i].replicas;
    struct phrase to =
        phrase_of("%s", everywhere ? "" : PHRASE("to %s", PARTITIONS(claim.partitions)));
    if (k->has_other_topics)
        to = phrase_of("%s the topic %s", everywhere ? "to" : PHRASE("%s of", to.text), TOPIC(k));
    struct clause scope = clause_of("%s%s%s", to.text, *to.text && claim.scope ? " " : "",
                                    claim.scope ? claim.scope : "");
    claim.scope = scope.text;
    claim.operations = OP(WRITE);
    size_t first = o->n_claims;
    outlook_claim(t, x, o, claim);
    /* The evidence may have split the claim by leader. */
    for (size_t i = first; claim.verdict == VERDICT(WORKS) && i < o->n_claims; i++)
        o->claims[i].partitions &= kafka_partitions_led_by(k, o->claims[i].nodes);
}

/* Returns whether every partition has what it needs to accept writes. */
static bool claim_partitions(const struct tracker *t, const struct incident *x,
                             const struct health *h, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    const char *acks = h->leader_suffices ? NULL : "with acks=all";
    /* A write to a former leader is neither blocked nor safe. */
    uint64_t left = h->all & ~(h->deposed.partitions | (h->hopeless.partitions & h->stranded));
    o->state = STATE(DEGRADED);
#define WRITES(rule, mask, ...)                                                                    \
    claim_writes(                                                                                  \
        t, x, o, &left,                                                                            \
        (struct claim){.verdict = VERDICT(rule), .partitions = (mask), .reason = __VA_ARGS__})
    if (k->without_majority)
        WRITES(BLOCKED, h->hopeless.partitions | h->leaderless.partitions | h->stalled.partitions,
               "a leader or an in-sync replica is unavailable", .scope = acks);
    WRITES(BLOCKED, h->hopeless.partitions,
           CLAUSE("only %s may become the leader, and %s unavailable",
                  NAMES(t, h->hopeless.brokers), agree(h->hopeless.brokers, "it is", "they are")));
    WRITES(WAITING, h->leaderless.partitions,
           set_size(t->members) > 1 ? "a new leader takes over" : "the broker is ready");
    WRITES(WAITING, h->stalled.partitions,
           CLAUSE("%s leaves the in-sync replicas",
                  agree(h->stalled.brokers, NAMES(t, h->stalled.brokers),
                        "each unreachable follower")),
           .scope = acks);
    WRITES(WAITING, h->growing.partitions, "more replicas are in sync", .scope = acks);
    WRITES(BLOCKED, h->thin.partitions,
           "fewer replicas are in sync than min.insync.replicas requires", .scope = acks);
    bool healthy = !o->n_claims && !h->hopeless.partitions && !h->leaderless.partitions;
    WRITES(BLOCKED, h->unreached, "no producer can reach the leader");
    if (h->producers || !t->in_lab_sandbox)
        WRITES(WORKS, UINT64_MAX,
               healthy
                   ? (k->has_other_topics ? CLAUSE("each partition of %s has a leader", TOPIC(k))
                                          : "every partition has a leader")
                   : CLAUSE("%s %s a leader", PARTITIONS(left),
                            left & (left - 1) ? "each have" : "has"));
#undef WRITES
    if (h->exposed.brokers)
        outlook_append(o,
                       "Without acks=all, %s %s not wait for unreachable followers, so a failover "
                       "can lose records.",
                       NAMES(t, h->exposed.brokers), agree(h->exposed.brokers, "does", "do"));
    if (h->deposed.brokers)
        outlook_append(o,
                       "%s still %s as the leader of %s, and the writes that %s there can be lost.",
                       NAMES(t, h->deposed.brokers), agree(h->deposed.brokers, "acts", "act"),
                       PARTITIONS(h->deposed.partitions),
                       agree(h->deposed.brokers, "it accepts", "they accept"));
    return healthy;
}

static void describe_lost_majority(const struct tracker *t, const struct incident *x,
                                   struct outlook *o)
{
    const struct kafka_story *k = t->state;
    o->state = STATE(BLOCKED);
    outlook_append(o,
                   "Until %s%s can reach each other, no leader or in-sync replica can be replaced.",
                   COUNT(set_size(k->voters) / 2 + 1, "broker", "brokers"),
                   t->members & ~k->voters ? " of the controller quorum" : "");
    if (x->id == k->majority_lost_by)
        outlook_set_headline(o, "The brokers lost their majority");
}

static void describe_pending_failover(const struct tracker *t, const struct health *h,
                                      struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set awaited = h->leaderless.brokers | h->stalled.brokers;
    node_set silent = awaited & h->silent & ~k->fenced, starting = awaited & k->unregistered;
    if (starting && !silent)
        outlook_append(o, "%s %s not registered with the cluster yet.", NAMES(t, starting),
                       agree(starting, "has", "have"));
    else if (kafka_needs_controller(t))
        outlook_append(o, "The brokers must first elect a controller.");
    else if (silent & k->suspected)
        outlook_append(o, "The proposal to mark %s offline has not taken effect yet.",
                       NAMES(t, silent & k->suspected));
    else if (silent && set_has(h->silent, k->monitor))
        outlook_append(
            o, "n%u was tracking heartbeats, so another broker must first take over that job.",
            k->monitor);
    else if (silent && k->monitor)
        outlook_append(o, "The brokers mark %s offline only after the session timeout of %s.",
                       NAMES(t, silent), DURATION(kafka_session_timeout(t)));
    else if (h->stalled.brokers & ~k->fenced & ~k->suspected & ~silent)
        outlook_append(
            o,
            "A follower that keeps sending heartbeats is removed only after it has lagged for %s.",
            DURATION(MILLISECONDS(
                tracker_setting(t, k->partitions[__builtin_ctzll(h->stalled.partitions)].leader,
                                "replica_lag_time_max_ms"))));
}

static void describe_working_brokers(const struct tracker *t, const struct incident *x,
                                     const struct health *h, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set retrying = 0, offline = k->fenced & t->members & ~tracker_reachable(t, k->monitor);
    node_set lagging = h->lagging.brokers & ~offline;
    for (const struct batch_story *b = k->batches; b < k->batches + NARRATED_BATCHES; b++)
        if (b->failures && (partition_bit(b->partition) &
                            kafka_partitions_led_by(k, tracker_reachable(t, b->producer))))
            retrying |= node_bit(b->producer);
    if (!h->all)
        outlook_say(o, state_when_working(x), "%s no partition to write to yet.",
                    k->has_other_topics ? PHRASE("The topic %s has", TOPIC(k)) : "There is");
    if (outlook_works(o) && (retrying || lagging || kafka_needs_controller(t)))
        o->state = STATE(UNFOLDING);
    if (retrying)
        outlook_append(o, "%s %s still retrying failed writes.", NAMES(t, retrying),
                       agree(retrying, "is", "are"));
    lagging &= ~k->fenced;
    if (lagging)
        outlook_append(o, "%s %s not fully in sync yet.", NAMES(t, lagging),
                       agree(lagging, "is", "are"));
    if (o->state == STATE(RECOVERED) && !x->has_result && (x->nodes & offline))
        o->state = STATE(DONE); /* The repair has not brought its broker back. */
    offline = k->fenced & t->members;
    if (offline)
        outlook_append(o, "%s %s still offline.", NAMES(t, offline), agree(offline, "is", "are"));
    if (kafka_needs_controller(t) && set_size(t->members) > 1)
        outlook_append(o, "The brokers still have to elect a controller.");
}

/* Describes the running clients that cannot use a partition although it has a working leader. */
static void describe_hindered_clients(const struct tracker *t, node_set lost, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set cut_off = 0, unreachable = 0;
    FOR_NODES (node, t->all & ~t->members & ~lost)
        FOR_NODES (broker, t->members & ~tracker_reachable(t, node))
            if (k->clients[node].uses & kafka_partitions_led_by(k, node_bit(broker))) {
                cut_off |= node_bit(node);
                unreachable |= node_bit(broker);
            }
    if (cut_off && o->state != STATE(UNFOLDING))
        o->state = STATE(BLOCKED);
    if (set_size(unreachable) == 1)
        outlook_append(o, "%s %s waiting to reach %s, the leader of %s.", NAMES(t, cut_off),
                       agree(cut_off, "is", "are"), NAMES(t, unreachable),
                       PARTITIONS(kafka_partitions_led_by(k, unreachable)));
    else if (cut_off)
        outlook_append(o, "%s cannot reach some of the leaders.", NAMES(t, cut_off));
}

/* Returns the producers with an open transaction in a read_committed consumer's partition. */
static node_set find_blocking_producers(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    node_set open = 0;
    FOR_NODES (node, k->transactional ? t->all & ~k->producers : 0)
        for (int i = 0; i < NARRATED_PARTITIONS; i++)
            if ((k->clients[node].uses >> i & 1) && tracker_setting(t, node, "isolation_level"))
                open |= k->partitions[i].uncommitted[k->partitions[i].leader];
    return open;
}

/* Describes the clients outside the group. The `lost` ones are stopped or cannot reach a broker. */
static void describe_clients(const struct tracker *t, const struct incident *x, node_set lost,
                             struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set readers = t->all & ~t->members & ~k->producers & ~k->group,
             writers = (lost | (k->fenced_producers & t->all)) & k->producers;
    node_set own = x->outages ? x->nodes & lost : 0, idle = lost & readers;
    FOR_NODES (node, x->outages ? lost & tracker_running(t) : 0)
        own |= link_changed_by(&t->links[set_next(t->members, 0)][node], x) ? node_bit(node) : 0;
    FOR_NODES (node, readers | (k->group & t->all))
        idle |= tracker_setting(t, node, "paused") ? node_bit(node) : 0;
    if (writers)
        outlook_append(o, "%s cannot write.", NAMES(t, writers));
    if (idle)
        outlook_append(o, "%s %s not reading.", NAMES(t, idle), agree(idle, "is", "are"));
    if (own & readers)
        outlook_append(o, "Without a consumer group, no broker expects heartbeats, and no other "
                          "consumer takes over.");
    node_set open = find_blocking_producers(t) & (lost | ~t->all);
    if (open)
        outlook_append(o, "%s left %s open, which blocks read_committed consumers until %s out.",
                       NAMES(t, open), agree(open, "a transaction", "transactions"),
                       agree(open, "it ends or times", "they end or time"));
    if (o->state != STATE(UNFOLDING) && (own & (open | readers | (writers & tracker_running(t)))))
        o->state = STATE(BLOCKED);
    /* A lab's cluster works only if records are both produced and consumed. */
    if (t->in_lab_sandbox && (writers || idle) && outlook_works(o))
        o->state = STATE(DEGRADED);
}

static void describe_group(const struct tracker *t, uint64_t partitions, node_set lost,
                           struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set active = k->joined & t->all & ~lost, silent = k->joined & ~active;
    node_set cut_off = k->group & ~k->joined & lost & tracker_running(t);
    uint64_t unread = partitions;
    FOR_NODES (node, k->group)
        if (k->clients[node].group->has_external)
            return;
    FOR_NODES (node, k->group & t->all & ~lost)
        unread &= ~(uint64_t)k->clients[node].uses;
    if (unread)
        outlook_append(o, "The group has no working consumer for %s.",
                       unread == partitions ? "any partition" : PARTITIONS(unread));
    else if (t->in_lab_sandbox)
        outlook_append(o, "Every partition has a consumer.");
    if (unread && silent)
        outlook_append(o, "The coordinator waits for %s until the session timeout expires.",
                       NAMES(t, silent));
    if (cut_off)
        outlook_append(o, "%s cannot reach the coordinator to join the group.", NAMES(t, cut_off));
    if (unread && o->state != STATE(BLOCKED))
        o->state = active ? STATE(UNFOLDING) : k->group & lost ? STATE(BLOCKED) : STATE(DEGRADED);
}

static void describe_missing_reaction(const struct tracker *t, const struct incident *x,
                                      struct outlook *o)
{
    node_set stopped = 0, ends = 0;
    FOR_NODES (node, t->all)
        FOR_NODES (peer, t->all) {
            node_set pair =
                link_changed_by(&t->links[node][peer], x) ? node_bit(node) | node_bit(peer) : 0;
            stopped |= pair & ~tracker_running(t);
            ends |= pair & stopped ? 0 : pair;
        }
    /* A shorter delay needs no reaction, and a lab's sandbox does not report its latency. */
    if (t->in_lab_sandbox && x->kind == KIND(REPAIR) && (ends || !stopped))
        return;
    if ((x->outages && !t->in_lab_sandbox) || !step_find(x, "latency"))
        outlook_explain_silence(
            t, x, o,
            ends && !((ends | x->nodes) & t->members) ? "clients talk only to brokers"
            : stopped && !ends
                ? CLAUSE("%s %s not running", NAMES(t, stopped), agree(stopped, "is", "are"))
                : NULL);
}

void kafka_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    struct health h = assess_partitions(t);
    node_set lost = 0;
    FOR_NODES (node, t->all & ~t->members)
        lost |= tracker_reachable(t, node) & t->members ? 0 : node_bit(node);
    bool healthy = claim_partitions(t, x, &h, o);
    if (k->without_majority) {
        describe_lost_majority(t, x, o);
    } else if (h.leaderless.partitions || h.stalled.partitions) {
        describe_pending_failover(t, &h, o);
    } else if (healthy) {
        describe_working_brokers(t, x, &h, o);
        describe_hindered_clients(t, lost, o);
    }
    if (!k->without_majority)
        kafka_describe_other_topics(t, o);
    describe_clients(t, x, lost, o);
    if (k->group && h.all)
        describe_group(t, h.all, lost, o);
    if (x->id == k->overruns && outlook_works(o))
        o->state = STATE(DEGRADED);
    if (!x->hidden && x->id == t->latest && x->kind != KIND(CHANGE) && x->verb != VERB(DISK) &&
        x->verb != VERB(CLOCK))
        describe_missing_reaction(t, x, o);
}
