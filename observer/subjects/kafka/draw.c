#include "sim/campaign/trial.h"
#include "subjects/kafka/kafka.h"

#include <stdio.h>

/* Configures two producers and two consumers, each of which reads every partition. */
static void randomize_client_settings(struct trial *t, struct random *r)
{
    static const char *const lingers[] = {"0", "0", "20", "100"};
    static const char *const draws[] = {"in-turn", "uniform", "zipf"};
    trial_set(t, "producer.rate=%u", (unsigned)trial_between(r, 5, 50));
    trial_set(t, "producer.linger_ms=%s", lingers[random_below(r, 4)]);
    trial_set(t, "producer.draw=%s", draws[random_below(r, 3)]);
    /* Use record numbers as values, so that each record is unique. */
    trial_set(t, "producer.values=");
    trial_set(t, "producer.max_in_flight_requests_per_connection=%u",
              (unsigned)trial_between(r, 1, 5));
    trial_set(t, "producer.request_timeout_ms=%u", (unsigned)trial_between(r, 100, 1000));
    trial_set(t, "producer.retry_backoff_ms=%u", (unsigned)trial_between(r, 10, 100));
    trial_set(t, "consumer.assignment=all");
    trial_set(t, "consumer.record_ms_min=0");
    trial_set(t, "consumer.record_ms_max=%u", (unsigned)trial_between(r, 0, 10));
}

static bool has_group_bug(const struct trial *t)
{
    return trial_flawed(t, "consumer.poll-interval-too-short") ||
           trial_flawed(t, "consumer.commit-before-work");
}

static void plan_node_fault(struct trial *t, nsec at, nsec until, const char *verb,
                            const char *undo, unsigned node)
{
    struct planned *p = trial_plan(t, at, until);
    (void)snprintf(p->begin, sizeof p->begin, "%s n%u", verb, node);
    (void)snprintf(p->end[0], sizeof p->end[0], "%s n%u", undo, node);
}

/* Puts both consumers in one consumer group. */
static void randomize_group_settings(struct trial *t, struct random *r)
{
    static const char *const strategies[] = {"range", "round-robin", "sticky",
                                             "cooperative-sticky"};
    unsigned session = (unsigned)trial_between(r, 200, 600);
    trial_set(t, "group_min_session_timeout_ms=100");
    trial_set(t, "group_initial_rebalance_delay_ms=%u", (unsigned)trial_between(r, 0, 200));
    trial_set(t, "consumer.group_id=readers");
    trial_set(t, "consumer.partition_assignment_strategy=%s", strategies[random_below(r, 4)]);
    trial_set(t, "consumer.session_timeout_ms=%u", session);
    trial_set(t, "consumer.heartbeat_interval_ms=%u", session / 5);
    trial_set(t, "consumer.auto_commit_interval_ms=%u", (unsigned)trial_between(r, 0, 500));
    trial_set(t, "consumer.request_timeout_ms=%u", (unsigned)trial_between(r, 100, 500));
    if (random_chance(r, 0.3))
        trial_set(t, "consumer.group_instance_id=always");
    if (has_group_bug(t)) {
        trial_set(t, "consumer.record_ms_min=60");
        trial_set(t, "consumer.record_ms_max=60");
    }
}

/* Repeatedly kills or pauses one of the consumers. */
static void plan_consumer_faults(struct trial *t, struct random *r)
{
    if (has_group_bug(t))
        t->calm = 6 * NSEC_PER_S;
    for (nsec at = 1500 * NSEC_PER_MS; at < t->calm; at += 900 * NSEC_PER_MS) {
        bool dies = has_group_bug(t) || random_chance(r, 0.5);
        /* The consumers' node numbers come after those of the brokers and the two producers. */
        unsigned reader = t->nodes + 3 + (unsigned)random_below(r, 2);
        plan_node_fault(t, at, at + trial_between(r, 50, 1000) * NSEC_PER_MS,
                        dies ? "kill" : "pause", dies ? "restart" : "resume", reader);
    }
}

/* Turns on log compaction, with segments small enough for compaction to run during the trial. */
static void enable_compaction(struct trial *t, struct random *r)
{
    trial_set(t, "cleanup_policy=compact");
    trial_set(t, "segment_bytes=%u", (unsigned)trial_between(r, 300, 3000));
    trial_set(t, "delete_retention_ms=%u", (unsigned)trial_between(r, 100, 1000));
    trial_set(t, "producer.deletes=20");
}

/* Schedules the crashes that expose three injected bugs, because random faults rarely do.
 *
 * For unclean-election, only a lagging replica survives. For truncate-to-watermark, all brokers
 * crash and the leader returns last. For trust-leader, a leader crashes before its records are
 * replicated. */
static void plan_targeted_crashes(struct trial *t, struct random *r)
{
    nsec at = trial_between(r, 800, 1300) * NSEC_PER_MS;
    t->calm = 5 * NSEC_PER_S;
    if (trial_flawed(t, "unclean-election")) {
        t->nodes = 5;
        plan_node_fault(t, at, at + 1500 * NSEC_PER_MS, "pause", "resume", 3);
        plan_node_fault(t, at + 1400 * NSEC_PER_MS, t->calm, "kill", "restart", 1);
        plan_node_fault(t, at + 1400 * NSEC_PER_MS, t->calm, "kill", "restart", 2);
    }
    for (unsigned i = 1; i <= 3 && trial_flawed(t, "truncate-to-watermark"); i++)
        plan_node_fault(t, at, at + (i == 1 ? 1500 : 100) * NSEC_PER_MS, "kill", "restart", i);
    for (unsigned i = 0; i < 2 && trial_flawed(t, "producer.trust-leader"); i++) {
        nsec dies = at + (nsec)i * 1500 * NSEC_PER_MS;
        struct planned *slow = trial_plan(t, dies - 300 * NSEC_PER_MS, dies);
        (void)snprintf(slow->begin, sizeof slow->begin, "link all all --delay 15ms");
        (void)snprintf(slow->end[0], sizeof slow->end[0], "link all all --delay 0ms");
        plan_node_fault(t, dies, dies + 1400 * NSEC_PER_MS, "kill", "restart", 1 + i);
    }
}

/* Generates a random trial with three to five brokers and short timeouts. */
void kafka_generate_trial(struct trial *t, struct random *r)
{
    static const char *const heartbeats[] = {"10", "20", "40"};
    static const char *const segments[] = {"4096", "16384", "65536"};
    /* Do not use a consumer group when an unrelated bug is injected. Otherwise a group check might
     * fail before the check that is meant to catch the bug. */
    bool group = has_group_bug(t) || (random_chance(r, 0.4) && t->n_flaws == 0);
    t->nodes = random_chance(r, 0.7) ? 3 : (uint32_t)trial_between(r, 4, 5);
    kafka_plan_delayed_metadata(t);
    trial_set(t, "raft.heartbeat_ms=%s", heartbeats[random_below(r, 3)]);
    trial_set(t, "raft.segment_bytes=%s", segments[random_below(r, 3)]);
    trial_set(t, "alive_ms=%u", (unsigned)trial_between(r, 20, 80));
    trial_set(t, "session_ms=%u", (unsigned)trial_between(r, 200, 800));
    trial_set(t, "replica_fetch_wait_max_ms=%u", (unsigned)trial_between(r, 20, 300));
    trial_set(t, "replica_lag_time_max_ms=%u", (unsigned)trial_between(r, 400, 2000));
    trial_set(t, "min_insync_replicas=%u", (unsigned)trial_between(r, 1, 2));
    trial_set(t, "num_partitions=%u", (unsigned)trial_between(r, 1, 4));
    if (group)
        randomize_group_settings(t, r);
    randomize_client_settings(t, r);
    bool deletes =
        trial_flawed(t, "trust-max-timestamp") || trial_flawed(t, "delete-on-leader-only");
    if ((random_chance(r, 0.3) && !deletes) || trial_flawed(t, "forget-tombstones-early"))
        enable_compaction(t, r);
    t->world.sync_ns = trial_between(r, 100, 5000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.write_ns = trial_between(r, 5, 200) * 1000;
    t->calm = trial_between(r, 2, 5) * NSEC_PER_S;
    if (trial_flawed(t, "unclean-election") || trial_flawed(t, "producer.trust-leader") ||
        trial_flawed(t, "truncate-to-watermark"))
        plan_targeted_crashes(t, r);
    if (group)
        plan_consumer_faults(t, r);
    else if (!trial_has(t, "cleanup_policy=compact"))
        kafka_plan_workers(t, r);
    kafka_plan_aborts_and_deletions(t);
    t->rules = &kafka_progress;
    t->end = t->calm + 5 * NSEC_PER_S;
}
