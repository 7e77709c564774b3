/* Says whether a Kafka cluster works, what it is waiting for, and why a fault may go unnoticed. */
#include "subjects/kafka/incidents.h"

/* Some partitions that share a problem, and the brokers that cause it. */
struct problem {
    uint64_t partitions;
    node_set brokers;
};

struct health {
    struct problem hopeless;   /* No replica that may become the leader is available. */
    struct problem leaderless; /* The leader is about to be replaced. */
    struct problem stuck; /* The leader keeps its session but cannot shrink the in-sync replicas. */
    struct problem stalled; /* The leader cannot reach an in-sync replica. */
    struct problem exposed; /* The leader acknowledges writes that it cannot replicate. */
    struct problem deposed; /* A former leader does not know that it has been replaced. */
    struct problem thin;    /* There are fewer in-sync replicas than min.insync.replicas. */
    struct problem lagging; /* A replica is out of sync, but it can reach the leader. */
    struct problem absent;  /* A replica is out of sync and cannot reach the leader. */
    node_set silent;        /* The brokers whose sessions have expired or will expire. */
    node_set producers;     /* The producers that are running. */
    node_set hasty;         /* The producers that do not use acks=all. */
    uint64_t stranded;      /* The partitions whose only in-sync replica still serves a producer. */
    uint64_t unreached;     /* The partitions whose leaders no producer can reach. */
    bool leader_suffices;   /* No producer uses acks=all. */
};

static void add_problem(struct problem *p, int partition, node_set brokers)
{
    p->partitions |= (uint64_t)(brokers != 0) << partition;
    p->brokers |= brokers;
}

static node_set find_silent_brokers(const struct tracker *t)
{
    const struct kafka_story *k = t->state;
    if (kafka_reaches_majority(t, k->monitor))
        return t->members & (~tracker_running(t) | t->nodes[k->monitor].cut_from);
    node_set silent = 0;
    FOR_NODES (broker, t->members)
        silent |= kafka_reaches_majority(t, broker) ? 0 : node_bit(broker);
    return silent;
}

static void survey_producers(const struct tracker *t, struct health *h)
{
    const struct kafka_story *k = t->state;
    node_set reached = 0;
    FOR_NODES (node, tracker_running(t) & ~t->members) {
        if (!k->clients[node].produces)
            continue;
        h->producers |= node_bit(node);
        reached |= tracker_reachable(t, node);
        h->hasty |= k->clients[node].skips_followers ? node_bit(node) : 0;
        for (int i = 0; k->clients[node].skips_followers && i < NARRATED_PARTITIONS; i++)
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
    bool unclean = tracker_setting(t, k->monitor, "unclean_leader_election_enable");
    for (int i = 0; i < NARRATED_PARTITIONS; i++) {
        const struct partition_story *p = &k->partitions[i];
        node_set present = tracker_reachable(t, p->leader), leader = node_bit(p->leader);
        node_set missing = p->in_sync & (~present | k->unregistered);
        if (!p->replicas)
            continue;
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
        else if (missing && !kafka_reaches_majority(t, p->leader))
            add_problem(&h.stuck, i, leader);
        else
            add_problem(&h.stalled, i, missing);
        if (!h.leader_suffices && !k->configured &&
            set_size(p->in_sync) < tracker_setting(t, p->leader, "min_insync_replicas"))
            add_problem(&h.thin, i, leader);
        add_problem(&h.lagging, i, p->replicas & ~p->in_sync & present);
        add_problem(&h.absent, i, p->replicas & ~p->in_sync & ~present);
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
    struct phrase scope =
        phrase_of("%s%s%s", everywhere ? "" : PHRASE("to %s", PARTITIONS(claim.partitions)),
                  !everywhere && claim.scope ? " " : "", claim.scope ? claim.scope : "");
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
    uint64_t left = 0;
    for (int i = 0; i < NARRATED_PARTITIONS; i++)
        left |= (uint64_t)(k->partitions[i].replicas != 0) << i;
    /* A write to a former leader is neither blocked nor safe. */
    left &= ~(h->deposed.partitions | (h->hopeless.partitions & h->stranded));
    o->state = STATE(DEGRADED);
#define WRITES(rule, mask, ...)                                                                    \
    claim_writes(                                                                                  \
        t, x, o, &left,                                                                            \
        (struct claim){.verdict = VERDICT(rule), .partitions = (mask), .reason = __VA_ARGS__})
    if (k->without_majority)
        WRITES(BLOCKED,
               h->hopeless.partitions | h->leaderless.partitions | h->stuck.partitions |
                   h->stalled.partitions,
               "a leader or an in-sync replica is unavailable", .scope = acks);
    WRITES(BLOCKED, h->hopeless.partitions,
           CLAUSE("only %s may become the leader, and %s unavailable",
                  NAMES(t, h->hopeless.brokers), agree(h->hopeless.brokers, "it is", "they are")));
    WRITES(BLOCKED, h->stuck.partitions,
           CLAUSE("%s can send heartbeats but cannot work with a majority of the brokers",
                  NAMES(t, h->stuck.brokers)),
           .scope = acks);
    WRITES(WAITING, h->leaderless.partitions,
           set_size(t->members) > 1 ? "a new leader takes over" : "the broker is ready");
    WRITES(WAITING, h->stalled.partitions,
           CLAUSE("%s leaves the in-sync replicas",
                  agree(h->stalled.brokers, NAMES(t, h->stalled.brokers),
                        "each unreachable follower")),
           .scope = acks);
    WRITES(WAITING, k->without_majority ? 0 : h->thin.partitions & h->lagging.partitions,
           "more replicas are in sync", .scope = acks);
    WRITES(BLOCKED, h->thin.partitions,
           "fewer replicas are in sync than min_insync_replicas requires", .scope = acks);
    bool healthy = !o->n_claims;
    WRITES(BLOCKED, h->unreached, "no producer can reach the leader");
    if (healthy && t->in_lab_sandbox && set_size(t->members) == 1)
        WRITES(WORKS, h->producers ? UINT64_MAX : 0, "the broker is running",
               .scope = PHRASE("from %s", NAMES(t, h->producers)));
    else
        WRITES(WORKS, UINT64_MAX,
               healthy ? "every partition has a leader"
                       : CLAUSE("%s %s a leader", PARTITIONS(left),
                                left & (left - 1) ? "each have" : "has"),
               .doubt = k->configured ? "the topic may have its own min.insync.replicas" : NULL);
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
                   "Until %s can reach each other, no leader or in-sync replica can be replaced.",
                   COUNT(set_size(t->members) / 2 + 1, "broker", "brokers"));
    if (x->id != k->majority_lost_by)
        return;
    outlook_set_headline(o, "The brokers lost their majority");
    if (k->fenced & ~x->nodes)
        outlook_append(o, "%s had already been marked offline.", NAMES(t, k->fenced & ~x->nodes));
}

/* A sandbox's usual delays do not count. */
static bool has_slow_broker_link(const struct tracker *t)
{
    FOR_NODES (from, t->members)
        FOR_NODES (to, t->members & tracker_reachable(t, from)) {
            const struct outage *o = &t->links[from][to].degraded;
            const struct incident *fault = incident_get(t, o->fault);
            if (o->active && o->delay_ns && !(fault && fault->hidden))
                return true;
        }
    return false;
}

static void describe_pending_failover(const struct tracker *t, const struct health *h,
                                      struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set awaited = h->leaderless.brokers | h->stalled.brokers;
    node_set silent = awaited & h->silent & ~k->fenced, starting = awaited & k->unregistered;
    const char *slow = has_slow_broker_link(t) ? " Slow links can delay this." : "";
    if (starting && !silent)
        outlook_append(o, "%s %s not registered with the cluster yet.", NAMES(t, starting),
                       agree(starting, "has", "have"));
    else if (k->election || k->controller_resigned)
        outlook_append(o, "The brokers must first elect a controller%s.",
                       has_slow_broker_link(t) ? ", which is difficult while votes are late or lost"
                                               : "");
    else if (silent & kafka_awaiting_fencing(t))
        outlook_append(o, "The proposal to mark %s offline has not taken effect yet.%s",
                       NAMES(t, silent), slow);
    else if (silent && set_has(h->silent, k->monitor))
        outlook_append(o,
                       "n%u was tracking heartbeats, so another broker must first take over "
                       "that job.%s",
                       k->monitor, slow);
    else if (silent)
        outlook_append(o, "The brokers mark %s offline only after %s without a heartbeat.%s",
                       NAMES(t, silent), DURATION(kafka_session_timeout(t)), slow);
    else if (h->stalled.brokers & ~k->fenced)
        outlook_append(o,
                       "Heartbeats can still reach n%u, so a follower is removed only after it "
                       "has lagged for at least %s.",
                       k->monitor,
                       DURATION(MILLISECONDS(tracker_setting(t, set_next(t->members, 0),
                                                             "replica_lag_time_max_ms"))));
}

static void describe_working_brokers(const struct tracker *t, const struct incident *x,
                                     const struct health *h, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set retrying = 0, offline = k->fenced & t->members & ~tracker_reachable(t, k->monitor);
    node_set lagging = h->lagging.brokers & ~offline,
             absent = h->absent.brokers & ~offline & tracker_running(t);
    FOR_NODES (node, t->all & ~t->members)
        if (k->clients[node].retrying & kafka_partitions_led_by(k, tracker_reachable(t, node)))
            retrying |= node_bit(node);
    if (!*k->topic.text)
        outlook_say(o, state_when_working(x), "There is no topic yet.");
    if (outlook_works(o) && (retrying || lagging || k->election || k->controller_resigned))
        o->state = STATE(UNFOLDING);
    if (retrying)
        outlook_append(o, "%s %s still retrying failed writes.", NAMES(t, retrying),
                       agree(retrying, "is", "are"));
    if (lagging)
        outlook_append(o, "%s %s not fully in sync yet.", NAMES(t, lagging),
                       agree(lagging, "is", "are"));
    else if (absent)
        outlook_append(o, "%s cannot catch up while %s cut off from a leader.", NAMES(t, absent),
                       agree(absent, "it is", "they are"));
    if (o->state == STATE(RECOVERED) && !x->has_result && (x->nodes & offline))
        o->state = STATE(DONE); /* The repair has not brought its broker back. */
    if (offline & tracker_running(t))
        outlook_append(o, "%s will stay offline until %s can exchange heartbeats with n%u.",
                       NAMES(t, offline), agree(offline, "it", "they"), k->monitor);
    else if (offline)
        outlook_append(o, "%s %s still offline.", NAMES(t, offline), agree(offline, "is", "are"));
    if ((k->election || k->controller_resigned) && set_size(t->members) > 1)
        outlook_append(o, "The brokers still have to elect a controller.");
}

/* Describes the running clients that cannot use a partition although it has a working leader. */
static void describe_hindered_clients(const struct tracker *t, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set cut_off = 0, outdated = 0, unreachable = 0;
    FOR_NODES (node, tracker_running(t) & ~t->members) {
        node_set present = tracker_reachable(t, node) & t->members;
        for (int i = 0; present && i < NARRATED_PARTITIONS; i++) {
            uint32_t leader = k->partitions[i].leader, cached = k->clients[node].leaders[i];
            if (!(k->clients[node].uses >> i & 1))
                continue;
            if (leader && !set_has(present, leader)) {
                cut_off |= node_bit(node);
                unreachable |= node_bit(leader);
            } else if (leader && cached && cached != leader) {
                outdated |= node_bit(node);
            }
        }
    }
    if (outdated) {
        o->state = STATE(UNFOLDING);
        outlook_append(o, "%s %s not learned of the new leader yet.", NAMES(t, outdated),
                       agree(outdated, "has", "have"));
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

/* Describes the clients that are stopped or cannot reach any broker. */
static void describe_lost_clients(const struct tracker *t, const struct incident *x,
                                  struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set members = 0, readers = 0, writers = 0, own = x->outages ? x->nodes : 0;
    FOR_NODES (node, t->all & ~t->members) {
        const struct kafka_client_story *c = &k->clients[node];
        node_set lost = tracker_reachable(t, node) & t->members ? 0 : node_bit(node);
        members |= c->in_group ? lost : 0;
        readers |= c->consumes && !c->uses_group ? lost : 0;
        writers |= c->produces ? lost : 0;
    }
    if (members && !t->in_lab_sandbox)
        outlook_append(
            o,
            "The partitions of %s go unread until the session times out and the group rebalances.",
            NAMES(t, members));
    if (writers && (!t->in_lab_sandbox || (writers & ~tracker_running(t))))
        outlook_append(o, "%s cannot write.", NAMES(t, writers));
    if (readers)
        outlook_append(o, "%s %s not reading.", NAMES(t, readers), agree(readers, "is", "are"));
    if ((own & readers) && !(own & t->members) &&
        tracker_setting(t, set_next(t->members, 0), "cleanup_policy"))
        outlook_append(o, "The log cleaner keeps running, so it can remove unread records.");
    else if ((own & readers) && !(own & t->members) && t->in_lab_sandbox)
        outlook_append(o, "No other node takes over, because this lab assigns partitions without a "
                          "consumer group.");
    else if (own & readers)
        outlook_append(o, "Without a consumer group, no broker expects heartbeats, and no other "
                          "consumer takes over.");
    else if ((own & writers) && !t->in_lab_sandbox)
        outlook_append(o, "Brokers do not expect heartbeats from producers.");
    if (o->state != STATE(UNFOLDING) && o->state != STATE(BLOCKED) &&
        (own & (members | readers | (writers & tracker_running(t)))))
        o->state = members ? STATE(UNFOLDING) : STATE(BLOCKED);
}

/* Says what keeps running consumers out of their group. A lab's group has only one broker. */
static void describe_outsiders(const struct tracker *t, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    uint32_t broker = set_next(t->members, 0);
    node_set cut_off = 0, slow = 0;
    FOR_NODES (node, tracker_running(t) & ~t->members) {
        uint64_t round_trip = t->links[node][broker].delay_ns + t->links[broker][node].delay_ns;
        if (!k->clients[node].uses_group)
            continue;
        if (!set_has(tracker_reachable(t, node), broker))
            cut_off |= k->clients[node].in_group ? 0 : node_bit(node);
        else if (round_trip &&
                 round_trip >= MILLISECONDS(tracker_setting(t, node, "session_timeout_ms")))
            slow |= node_bit(node);
    }
    if (cut_off)
        outlook_append(o, "%s cannot reach the coordinator to rejoin.", NAMES(t, cut_off));
    if (slow)
        outlook_append(o,
                       "For %s, a round trip to the coordinator takes at least as long as the "
                       "session timeout.",
                       NAMES(t, slow));
}

/* In a lab's sandbox, the cluster works only if records are both produced and consumed. Elsewhere,
 * this reports only a consumer group that has lost its last member. */
static void describe_consumption(const struct tracker *t, const struct incident *x,
                                 struct outlook *o)
{
    const struct kafka_story *k = t->state;
    node_set group = 0, active = 0, silent = 0, readers = 0, idle = 0, lost = 0;
    uint64_t all = kafka_partitions_led_by(k, t->members), unread = all;
    FOR_NODES (node, t->all & ~t->members) {
        const struct kafka_client_story *c = &k->clients[node];
        node_set self = node_bit(node);
        bool connected = tracker_reachable(t, node) & t->members;
        group |= c->uses_group ? self : 0;
        if (c->in_group && connected) {
            active |= self;
            unread &= ~(uint64_t)c->uses;
        } else if (c->in_group) {
            silent |= self;
        } else if (!c->uses_group && !connected) {
            lost |= self;
        } else if (!c->uses_group && c->consumes) {
            *(tracker_setting(t, node, "paused") ? &idle : &readers) |= self;
        }
    }
    if (!t->in_lab_sandbox && (active || silent || !(x->nodes & group) || !unread))
        return;
    if (group && unread) {
        outlook_append(o, "The group cannot read %s%s.",
                       unread == all ? "any partition" : PARTITIONS(unread),
                       silent   ? ""
                       : active ? " until the rebalance is complete"
                                : ", because it has no members");
        if (silent)
            outlook_append(o, "The coordinator waits for %s until the session timeout expires.",
                           NAMES(t, silent));
        if (o->state != STATE(BLOCKED))
            o->state = active ? STATE(UNFOLDING) : STATE(BLOCKED);
    } else if (group) {
        outlook_append(o, "Every partition has a consumer.");
    } else if (idle) {
        outlook_append(o, "%s %s set to stay offline.", NAMES(t, idle), agree(idle, "is", "are"));
    } else if (readers) {
        outlook_append(o, "%s can reach the broker to fetch records.", NAMES(t, readers));
    }
    if (t->in_lab_sandbox)
        describe_outsiders(t, o);
    if ((lost || idle) && outlook_works(o))
        o->state = STATE(DEGRADED);
}

static bool fetches_or_writes(const struct tracker *t, uint32_t node, uint32_t broker)
{
    const struct kafka_story *k = t->state;
    uint64_t used = set_has(t->members, node) ? UINT64_MAX : k->clients[node].uses;
    return used & kafka_partitions_led_by(k, node_bit(broker));
}

static void describe_missing_reaction(const struct tracker *t, const struct incident *x,
                                      struct outlook *o)
{
    node_set stopped = 0, ends = 0;
    bool carries_records = false;
    FOR_NODES (node, t->all)
        FOR_NODES (peer, kafka_changed_links(t, x, node)) {
            node_set pair = node_bit(node) | node_bit(peer);
            stopped |= pair & ~tracker_running(t);
            ends |= pair & stopped ? 0 : pair;
            carries_records |= fetches_or_writes(t, node, peer) || fetches_or_writes(t, peer, node);
        }
    if (set_size(ends) == 2 && (ends & t->members) && !carries_records && !x->has_result)
        outlook_append(
            o, "%s exchange no records, because neither uses a partition that the other leads.",
            NAMES(t, ends));
    /* A shorter delay needs no reaction, and a lab's sandbox does not report its latency. */
    if (t->in_lab_sandbox && x->kind == KIND(REPAIR) && (ends || !stopped))
        return;
    if ((x->outages && !t->in_lab_sandbox) || !step_find(x, "latency"))
        outlook_explain_silence(t, x, o,
                                ends && !(ends & t->members) ? "clients talk only to brokers"
                                : stopped && !ends ? CLAUSE("%s %s not running", NAMES(t, stopped),
                                                            agree(stopped, "is", "are"))
                                                   : NULL);
}

void kafka_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct kafka_story *k = t->state;
    struct health h = assess_partitions(t);
    bool healthy = claim_partitions(t, x, &h, o);
    if (set_size(t->members) == 1 && !healthy) {
        outlook_append(o, "The only broker cannot serve requests yet.");
    } else if (k->without_majority) {
        describe_lost_majority(t, x, o);
    } else if (h.leaderless.partitions || h.stalled.partitions) {
        describe_pending_failover(t, &h, o);
    } else if (healthy) {
        describe_working_brokers(t, x, &h, o);
        if (!h.deposed.brokers || !t->in_lab_sandbox)
            describe_hindered_clients(t, o);
    }
    describe_lost_clients(t, x, o);
    describe_consumption(t, x, o);
    if (x->id == k->overruns && outlook_works(o)) {
        o->state = STATE(DEGRADED);
        outlook_append(o, "Each slow record makes the consumer group rebalance again.");
    }
    if (x->id == t->latest && x->kind != KIND(CHANGE) && x->verb != VERB(DISK) &&
        x->verb != VERB(CLOCK))
        describe_missing_reaction(t, x, o);
}
