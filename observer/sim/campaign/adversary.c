#include "sim/campaign/adversary.h"

#include "base/disk_records.h"
#include "base/hash.h"
#include "base/must.h"
#include "base/wire.h"
#include "sim/campaign/nemesis.h"
#include "sim/campaign/reelection.h"
#include "timeline/timeline.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TYPE_BUCKETS = 251 };

/* What the adversary knows about one node. All times in this file are in milliseconds. */
struct target {
    /* The numbers that identify this node's election, commit and program events. A number is 0 if
     * the node does not emit that type of event. */
    uint32_t elected_type, committed_type, program_event_type;
    /* `log` identifies the on-disk log that the node wrote most recently. `appended` is the
     * sequence number of its last record, and `durable` is that of its last synced record. */
    uint64_t log, appended, durable;
    uint64_t replacement; /* The record that replaces the disk's contents, until it is durable. */
    uint64_t down_until;
};

struct episode {
    bool active;
    /* The index in the fault plan at which to look for the next period of targeted faults. */
    size_t next;
    uint64_t end;
    struct random random;
};

struct queued_command {
    uint64_t at;
    char line[TRIAL_LINE_MAX];
};

/* What an episode that is aimed at a snapshot transfer waits for. */
enum transfer_step { AWAIT_NOTHING, AWAIT_LEADER, AWAIT_COMPACTION, AWAIT_INSTALLATION };

/* The steps of an episode that is aimed at replaces, in order. */
enum replace_step { REPLACE_IDLE, REPLACE_STARTING, REPLACE_COMPACTING, REPLACE_INSTALLING };

struct adversary {
    const struct trial *plan;
    struct adversary_options options;
    bool started;
    uint64_t now;
    struct target *targets; /* What is known about each node, indexed by node number. */
    struct queued_command *queue, current;
    size_t n_queued;

    struct episode partitions;
    uint32_t leader, former_leader;
    bool partitioned, one_way, holds_duplicates;
    uint64_t cut_at, heal_at;
    uint64_t commits_left; /* If not 0, the leader is cut off after this many more commits. */

    struct episode power;
    uint64_t power_armed_at;
    uint32_t sends_by_type[TYPE_BUCKETS];

    struct episode transfer;
    enum transfer_step transfer_step;
    uint32_t follower;
    bool drops_replies;

    struct episode replaces;
    enum replace_step replace_step;
    uint32_t laggard; /* The follower that is down while the others compact their logs. */
    uint64_t replace_armed_at, laggard_due;

    struct episode reelections;
    struct reelection reelection;
};

__attribute__((format(printf, 3, 4))) static void queue_command(struct adversary *a, uint64_t at,
                                                                const char *format, ...)
{
    a->queue = must_grow(a->queue, a->n_queued, a->n_queued + 1, sizeof *a->queue);
    size_t i = a->n_queued++;
    for (; i > 0 && a->queue[i - 1].at > at; i--)
        a->queue[i] = a->queue[i - 1];
    a->queue[i].at = at;
    va_list args;
    va_start(args, format);
    (void)vsnprintf(a->queue[i].line, TRIAL_LINE_MAX, format, args);
    va_end(args);
}

static uint32_t pick_random_node(const struct adversary *a, struct random *r)
{
    return (uint32_t)trial_between(r, 1, a->plan->nodes);
}

/* --- partitions that are aimed at leaders --- */

static void heal_partition(struct adversary *a)
{
    if (a->partitioned)
        queue_command(a, a->now, "link all all --no-cut");
    a->partitioned = a->one_way = false;
    a->heal_at = UINT64_MAX;
}

/* Blocks messages to the leader, so that it still replicates entries but receives no
 * acknowledgments. */
static void cut_links_to_leader(struct adversary *a)
{
    heal_partition(a);
    queue_command(a, a->now, "link all n%u --one-way --cut", a->leader);
    a->partitioned = a->one_way = true;
    a->commits_left = 0;
    a->cut_at = a->now + trial_between(&a->partitions.random, 50, 500);
}

/* Partitions the leader from most other nodes. The previous leader joins the other side, where it
 * can stand for election with its outdated log. */
static void cut_off_leader(struct adversary *a)
{
    struct random *r = &a->partitions.random;
    uint32_t nodes = a->plan->nodes, leader = a->leader ? a->leader : pick_random_node(a, r);
    uint32_t size = random_chance(r, 0.35) ? 1 : nodes / 2;
    char line[TRIAL_LINE_MAX];
    if (a->leader && !a->one_way && random_chance(r, 0.25)) {
        cut_links_to_leader(a);
        return;
    }
    heal_partition(a);
    nemesis_draw_cut(r, nodes, size, leader, a->former_leader, line);
    queue_command(a, a->now, "%s", line);
    a->partitioned = true;
    a->commits_left = 0;
    /* Heal an even split sooner, because neither half has the majority that it needs to elect a
     * leader. */
    a->heal_at = a->now + trial_between(r, 400, 2 * size == nodes ? 700 : 1800);
    a->cut_at = a->heal_at + trial_between(r, 50, 600);
}

/* Delivers the delayed duplicate messages to node `to`, by briefly setting the delay of its
 * incoming links to 0. */
static void release_duplicates(struct adversary *a, uint32_t to)
{
    queue_command(a, a->now, "link all n%u --one-way --delay 0", to);
    queue_command(a, a->now, "link all n%u --one-way --delay " NEMESIS_HOLD, to);
}

static void point_clients_at_leader(struct adversary *a)
{
    if (a->options.clients && a->leader)
        queue_command(a, a->now, "set n%u leader=%u", a->options.clients, a->leader);
}

static void handle_election(struct adversary *a, uint32_t node)
{
    static const uint64_t longest_waits[] = {0, 25, 300};
    struct random *r = &a->partitions.random;
    if (node != a->leader)
        a->former_leader = a->leader;
    a->leader = node;
    if (!a->partitions.active)
        return;
    point_clients_at_leader(a);
    /* Heal the partition in 70% of cases. Otherwise the old leader stays unaware of its successor,
     * which tests for stale reads. */
    if (random_chance(r, 0.7))
        heal_partition(a);
    if (a->holds_duplicates)
        release_duplicates(a, node);
    uint64_t choice = random_below(r, 6);
    a->commits_left = choice < 3 ? 0 : trial_between(r, 1, 6);
    a->cut_at = a->now + (choice < 3 ? trial_between(r, 0, longest_waits[choice]) : 500);
}

/* Counts the leader's commits, and partitions the leader when `commits_left` reaches 0. Right after
 * a commit, only the leader knows about it, and only a bare majority may have the entry. */
static void count_commit_toward_partition(struct adversary *a, uint32_t node)
{
    struct random *r = &a->partitions.random;
    if (!a->partitions.active || node != a->leader || a->commits_left == 0 || --a->commits_left > 0)
        return;
    a->cut_at = a->now;
    for (uint32_t to = 1; a->holds_duplicates && to <= a->plan->nodes; to++)
        if (to != a->former_leader && random_chance(r, 0.5))
            release_duplicates(a, to);
}

/* A follower in MIT's lab may just have dropped committed entries. Its leader would send them again
 * within milliseconds, so the leader is cut off in both directions. */
static void cut_off_leader_after_warning(struct adversary *a, uint32_t node)
{
    if (!a->partitions.active || node == a->leader)
        return;
    a->one_way = true; /* cut_off_leader() then skips its one-way step. */
    a->cut_at = a->now;
}

/* May cut off a participant that has just voted yes. It stays in doubt for the rest of the episode,
 * which tests whether any node gives up waiting. */
static void cut_off_participant(struct adversary *a, uint32_t node)
{
    struct random *r = &a->partitions.random;
    char line[TRIAL_LINE_MAX];
    if (!a->partitions.active || a->leader || a->partitioned || random_chance(r, 0.6))
        return;
    nemesis_draw_cut(r, a->plan->nodes, 1, node, 0, line);
    queue_command(a, a->now, "%s", line);
    a->partitioned = true;
    a->cut_at = UINT64_MAX;
}

/* May deliver old duplicates to a restarted node that has just sent a message. If the node reuses
 * its request numbers, it will mistake them for new replies. Raft gets its duplicates at elections
 * instead. */
static void replay_after_restart(struct adversary *a, uint32_t node)
{
    if (a->partitions.active && a->holds_duplicates && !a->leader && a->targets[node].down_until &&
        random_chance(&a->partitions.random, 0.05))
        release_duplicates(a, node);
}

static void start_partitions(struct adversary *a)
{
    struct random *r = &a->partitions.random;
    a->heal_at = UINT64_MAX;
    a->cut_at = a->now + 500;
    a->commits_left = trial_between(r, 1, 6);
    point_clients_at_leader(a);
    /* Delay duplicates only for users' programs. Built-in protocols may use TCP, where a delayed
     * message blocks all later ones. */
    a->holds_duplicates = a->options.programs && !a->options.no_duplicates && random_chance(r, 0.6);
    if (a->holds_duplicates)
        queue_command(a, a->now, "%s", NEMESIS_HOLD_DUPLICATES);
}

static void end_partitions(struct adversary *a)
{
    heal_partition(a);
    if (a->holds_duplicates)
        queue_command(a, a->now, NEMESIS_END_DELAYS);
}

/* --- power failures that are aimed at unsynced writes --- */

/* Slows the disks of randomly chosen nodes. The other nodes stay fast, so they can act on a message
 * before its sender has synced. */
static void slow_down_disks(struct adversary *a)
{
    struct random *r = &a->power.random;
    uint32_t always_slow = pick_random_node(a, r);
    for (uint32_t node = 1; node <= a->plan->nodes && !a->options.no_slow_disks; node++) {
        if (node != always_slow && random_chance(r, 0.6))
            continue;
        uint64_t sync_ms = trial_between(r, 20, random_chance(r, 0.5) ? 80 : 400);
        queue_command(a, a->now, "disk n%u --slow %" PRIu64 "ms", node, sync_ms);
        queue_command(a, a->power.end, "disk n%u --slow 0", node);
    }
    memset(a->sends_by_type, 0, sizeof a->sends_by_type);
}

/* Schedules a power failure and a restart. One time in five, the power fails again while the node
 * is recovering. */
static void schedule_power_failure(struct adversary *a, uint32_t node, uint64_t at)
{
    struct random *r = &a->power.random;
    struct target *t = &a->targets[node];
    while (at > t->down_until && at < a->power.end) {
        uint64_t until = at + trial_between(r, 10, random_chance(r, 0.5) ? 40 : 310);
        t->down_until = until < a->power.end ? until : a->power.end;
        queue_command(a, at, "power n%u", node);
        queue_command(a, t->down_until, "restart n%u", node);
        if (random_chance(r, 0.2))
            at = until + trial_between(r, 5, 150);
    }
}

static uint64_t hash_message_type(const struct adversary *a, const struct event_head *event)
{
    enum { SEND_BODY = 4, MESSAGE_TYPE = 3 };
    if (!a->options.programs)
        return event->kind;
    return hash_bytes(0, wire_bytes(wire_bytes(event->payload, SEND_BODY), MESSAGE_TYPE));
}

/* May cut a node's power right after it sends a message. Rare message types are preferred, so that
 * heartbeats do not attract every fault. A node without unsynced writes is a target too, because it
 * may have forgotten to write. */
static void maybe_cut_power_after_send(struct adversary *a, uint32_t node,
                                       const struct event_head *event)
{
    struct random *r = &a->power.random;
    if (!a->power.active || a->now < a->power_armed_at)
        return;
    bool unsynced = a->targets[node].appended > a->targets[node].durable;
    uint32_t seen = a->sends_by_type[(hash_message_type(a, event) + unsynced) % TYPE_BUCKETS]++;
    if (!random_chance(r, (unsynced ? 1 : 0.1) * (0.02 + 1.0 / (3 + seen))))
        return;
    uint64_t at = a->now + (random_chance(r, 0.5) ? 0 : random_below(r, 30));
    double others = random_chance(r, 0.5) ? 0 : 0.6;
    for (uint32_t victim = 1; victim <= a->plan->nodes; victim++)
        if (victim == node || random_chance(r, others))
            schedule_power_failure(a, victim, at);
    a->power_armed_at = at + trial_between(r, 100, 900);
}

/* --- faults that are aimed at snapshot transfers --- */

/* These times are far below an election timeout. The leader must stay in office, because a new
 * leader would start the transfer over. */
enum { TRANSFER_SYNC_MS = 60, TRANSFER_POWER_MS = 20, TRANSFER_DOWN_MS = 10, RECOVERY_MS = 80 };

static void restart_follower(struct adversary *a, uint64_t at, uint64_t down_ms)
{
    struct target *t = &a->targets[a->follower];
    if (at <= t->down_until || at + down_ms + RECOVERY_MS > a->transfer.end)
        return;
    t->down_until = at + down_ms;
    queue_command(a, at, "power n%u", a->follower);
    queue_command(a, t->down_until, "restart n%u", a->follower);
    if (a->drops_replies)
        return;
    /* Snapshots that piled up during the recovery would hide which one the follower installed. */
    queue_command(a, at, "link all n%u --one-way --cut", a->follower);
    queue_command(a, t->down_until + RECOVERY_MS, "link all all --no-cut");
}

/* Gives the leader a reason to send a snapshot. Either a follower is down for a long time, or its
 * replies are lost, so that it gets a snapshot of entries that it already has. In the second case,
 * the other disks are slow, which keeps the snapshot behind the end of the follower's log. */
static void provoke_transfer(struct adversary *a)
{
    struct random *r = &a->transfer.random;
    const uint32_t nodes = a->plan->nodes;
    a->follower = 1 + (a->leader + (uint32_t)random_below(r, nodes - 1)) % nodes;
    a->drops_replies = random_chance(r, 0.4);
    for (uint32_t node = 1; node <= nodes; node++)
        if (node != a->leader && (node == a->follower) != a->drops_replies)
            queue_command(a, a->now, "disk n%u --slow %dms", node, TRANSFER_SYNC_MS);
    if (a->drops_replies)
        queue_command(a, a->now, "link n%u all --one-way --cut", a->follower);
    else
        restart_follower(a, a->now, (a->transfer.end - a->now) * 3 / 4);
    a->transfer_step = a->drops_replies ? AWAIT_COMPACTION : AWAIT_INSTALLATION;
}

/* Reacts when a node starts to replace the contents of its disk. A restart makes the follower
 * report what is on its disk. If that disk is slow, the power fails after an early acknowledgment
 * but before the sync, so the snapshot is lost. */
static void disrupt_transfer(struct adversary *a, uint32_t node)
{
    if (a->transfer_step == AWAIT_COMPACTION && node == a->leader) {
        restart_follower(a, a->now, TRANSFER_DOWN_MS);
        a->transfer_step = AWAIT_INSTALLATION;
    } else if (a->transfer_step == AWAIT_INSTALLATION && node == a->follower &&
               a->now > a->targets[node].down_until) {
        restart_follower(a, a->now + TRANSFER_POWER_MS, TRANSFER_DOWN_MS);
        a->transfer_step = AWAIT_NOTHING;
    }
}

static void end_transfer_faults(struct adversary *a)
{
    if (a->follower)
        queue_command(a, a->now, "disk n1-n%u --slow 0", a->plan->nodes);
    if (a->follower && a->drops_replies)
        queue_command(a, a->now, "link all all --no-cut");
    a->transfer.active = false;
    a->transfer_step = AWAIT_NOTHING;
    a->follower = 0;
}

/* --- faults that are aimed at replacing a disk's contents --- */

enum { REPLACE_SYNC_MS = 20, REPLACE_DOWN_MS = 200, SILENCE_MS = 120, DUPLICATE_MS = 150 };

/* Takes one follower down, so that a commit depends on the disks of the others. A slow disk at the
 * leader delays the commits, which leaves acknowledged entries behind a follower's snapshot. */
static void create_laggard(struct adversary *a)
{
    struct random *r = &a->replaces.random;
    const uint32_t nodes = a->plan->nodes;
    const uint64_t length = a->replaces.end - a->now;
    a->laggard = 1 + (a->leader + (uint32_t)random_below(r, nodes - 1)) % nodes;
    a->replace_armed_at = a->now + length / 3;
    a->laggard_due = a->now + length * 3 / 4;
    a->replace_step = REPLACE_COMPACTING;
    queue_command(a, a->now, "power n%u", a->laggard);
    queue_command(a, a->now, "disk n1-n%u --slow %dms", nodes, REPLACE_SYNC_MS);
    if (random_chance(r, 0.7))
        queue_command(a, a->now, "disk n%u --slow %dms", a->leader, TRANSFER_SYNC_MS);
}

static uint64_t within_replaces(const struct adversary *a, uint64_t delay_ms)
{
    return a->now + delay_ms < a->replaces.end ? a->now + delay_ms : a->replaces.end;
}

static void silence_laggard(struct adversary *a, uint64_t ms)
{
    queue_command(a, a->now, "link all n%u --one-way --cut", a->laggard);
    queue_command(a, within_replaces(a, ms), "link all all --no-cut");
}

/* The laggard gets each message twice, so that the checker can compare its answers to a snapshot
 * before and after the sync (see check_raft_early_reply.c). */
static void restart_laggard(struct adversary *a)
{
    a->replace_step = REPLACE_INSTALLING;
    queue_command(a, a->now, "restart n%u", a->laggard);
    silence_laggard(a, RECOVERY_MS);
    queue_command(a, a->now,
                  "link all n%u --one-way --reorder 100%% --duplicate 100%% --delay %dms",
                  a->laggard, DUPLICATE_MS);
}

static void handle_replace_started(struct adversary *a, uint32_t node)
{
    if (a->replace_step != REPLACE_INSTALLING || node != a->laggard ||
        random_chance(&a->replaces.random, 0.2))
        return;
    silence_laggard(a, SILENCE_MS);
    /* On a fast disk, the answer to the duplicate does not wait behind other answers. */
    queue_command(a, within_replaces(a, SILENCE_MS), "disk n%u --slow 0", node);
    a->replace_step = REPLACE_IDLE;
}

/* Cuts the power, so that the node restarts with nothing but the value of its replace. */
static void handle_replace_durable(struct adversary *a, uint32_t node)
{
    if (a->replace_step == REPLACE_INSTALLING && node == a->laggard) {
        a->replace_step = REPLACE_IDLE;
    } else if (a->replace_step == REPLACE_COMPACTING && node != a->leader &&
               a->now >= a->replace_armed_at) {
        a->replace_armed_at = UINT64_MAX;
        a->laggard_due = a->now + REPLACE_DOWN_MS;
    } else {
        return;
    }
    queue_command(a, a->now, "power n%u", node);
    queue_command(a, within_replaces(a, REPLACE_DOWN_MS), "restart n%u", node);
}

static void end_replace_faults(struct adversary *a)
{
    if (a->replace_step == REPLACE_COMPACTING)
        queue_command(a, a->now, "restart n%u", a->laggard);
    if (a->laggard) {
        queue_command(a, a->now, "disk n1-n%u --slow 0", a->plan->nodes);
        queue_command(a, a->now, NEMESIS_END_DELAYS);
    }
    a->replaces.active = false;
    a->replace_step = REPLACE_IDLE;
    a->laggard = 0;
}

/* --- following the run --- */

static void read_event_types(struct target *t, struct bytes payload)
{
    Orrery__Start *start = orrery__start__unpack(NULL, payload.len, payload.base);
    for (uint32_t i = 0; start && i < start->n_types; i++) {
        if (strcmp(start->types[i], "raft.Elected") == 0)
            t->elected_type = i + 1;
        else if (strcmp(start->types[i], "raft.Committed") == 0)
            t->committed_type = i + 1;
        else if (strcmp(start->types[i], "external.Event") == 0)
            t->program_event_type = i + 1;
    }
    orrery__start__free_unpacked(start, NULL);
}

static bool is_program_event(const struct target *t, const struct event_head *event,
                             const char *type)
{
    enum { EVENT_TYPE = 1 };
    return event->kind == t->program_event_type &&
           bytes_equal(wire_bytes(trace_body(event->payload), EVENT_TYPE), bytes_str(type));
}

void adversary_observe(struct adversary *a, uint32_t node, const struct event_head *event)
{
    enum { LOG = 1, LSN = 2, RECORD_TYPE = 3 };
    if (!a || node == 0 || node > a->plan->nodes)
        return;
    struct target *t = &a->targets[node];
    a->now = event->mono_ns / NSEC_PER_MS + 1;
    switch (event->body) {
    case ORRERY__EVENT__BODY_START:
        *t = (struct target){.down_until = t->down_until};
        read_event_types(t, event->payload);
        break;
    case ORRERY__EVENT__BODY_APPEND:
        t->log = wire_number(event->payload, LOG);
        t->appended = wire_number(event->payload, LSN);
        t->durable = 0;
        if (wire_number(event->payload, RECORD_TYPE) == DISK_RECORD_REPLACE) {
            t->replacement = t->appended;
            disrupt_transfer(a, node);
            handle_replace_started(a, node);
        }
        break;
    case ORRERY__EVENT__BODY_DURABLE:
        if (wire_number(event->payload, LOG) == t->log)
            t->durable = wire_number(event->payload, LSN);
        if (t->replacement && t->durable >= t->replacement) {
            t->replacement = 0;
            handle_replace_durable(a, node);
        }
        break;
    case ORRERY__EVENT__BODY_SEND:
    case ORRERY__EVENT__BODY_REPLY:
        replay_after_restart(a, node);
        maybe_cut_power_after_send(a, node, event);
        break;
    case ORRERY__EVENT__BODY_TRACE:
        if (event->kind == t->elected_type || is_program_event(t, event, "elected"))
            handle_election(a, node);
        else if (event->kind == t->committed_type || is_program_event(t, event, "committed"))
            count_commit_toward_partition(a, node);
        else if (a->options.warning_event && is_program_event(t, event, a->options.warning_event))
            cut_off_leader_after_warning(a, node);
        else if (is_program_event(t, event, "prepared"))
            cut_off_participant(a, node);
        break;
    default:
        break;
    }
}

/* Starts the plan's next period of faults of type `aim`, if it is due. Returns true if it started
 * one. */
static bool start_due_fault_period(struct adversary *a, struct episode *e, enum fault_aim aim)
{
    for (; !e->active && e->next < a->plan->n_faults; e->next++) {
        const struct planned *p = &a->plan->faults[e->next];
        e->end = (a->options.start + p->until) / NSEC_PER_MS;
        if (p->aim != aim || p->out || e->end <= a->now)
            continue;
        e->active = (a->options.start + p->at) / NSEC_PER_MS <= a->now;
        if (e->active)
            e->random = random_split(p->aim_seed, 0);
        return e->active;
    }
    return false;
}

static void queue_now(void *adversary, const char *command)
{
    struct adversary *a = adversary;
    queue_command(a, a->now, "%s", command);
}

static void advance_reelection(struct adversary *a)
{
    if (a->reelections.active && a->now >= a->reelections.end) {
        a->reelections.active = false;
        reelection_end(&a->reelection);
    }
    if (start_due_fault_period(a, &a->reelections, AIM_REELECTION))
        a->reelection = (struct reelection){.step = REELECTION_STARTING,
                                            .nodes = a->plan->nodes,
                                            .clients = a->options.clients,
                                            .run = queue_now,
                                            .context = a};
    reelection_advance(&a->reelection, a->now, a->leader, &a->reelections.random);
}

static void advance_fault_periods(struct adversary *a)
{
    if (a->partitions.active && a->now >= a->partitions.end) {
        a->partitions.active = false;
        end_partitions(a);
    }
    if (start_due_fault_period(a, &a->partitions, AIM_LEADERS))
        start_partitions(a);
    if (a->partitions.active && a->now >= a->heal_at)
        heal_partition(a);
    if (a->partitions.active && a->now >= a->cut_at)
        cut_off_leader(a);

    a->power.active = a->power.active && a->now < a->power.end;
    if (start_due_fault_period(a, &a->power, AIM_UNSYNCED_WRITES))
        slow_down_disks(a);

    if (a->transfer.active && a->now >= a->transfer.end)
        end_transfer_faults(a);
    if (start_due_fault_period(a, &a->transfer, AIM_SNAPSHOTS))
        a->transfer_step = AWAIT_LEADER;
    if (a->transfer_step == AWAIT_LEADER && a->leader)
        provoke_transfer(a);

    if (a->replaces.active && a->now >= a->replaces.end)
        end_replace_faults(a);
    if (start_due_fault_period(a, &a->replaces, AIM_REPLACES))
        a->replace_step = REPLACE_STARTING;
    if (a->replace_step == REPLACE_STARTING && a->leader)
        create_laggard(a);
    if (a->replace_step == REPLACE_COMPACTING && a->now >= a->laggard_due)
        restart_laggard(a);

    advance_reelection(a);
}

const char *adversary_next_command(struct adversary *a, nsec now)
{
    if (!a || !a->started || now % NSEC_PER_MS != 0)
        return NULL;
    a->now = now / NSEC_PER_MS;
    advance_fault_periods(a);
    if (a->n_queued == 0 || a->queue[0].at > a->now)
        return NULL;
    a->current = a->queue[0];
    memmove(a->queue, a->queue + 1, --a->n_queued * sizeof *a->queue);
    return a->current.line;
}

/* Returns whether command `i` is a pending power failure, or a restart that follows one. */
static bool belongs_to_pending_failure(const struct adversary *a, size_t i)
{
    const char *node = strchr(a->queue[i].line, ' ');
    for (size_t k = 0; k <= i; k++)
        if (strncmp(a->queue[k].line, "power", 5) == 0 && strcmp(a->queue[k].line + 5, node) == 0)
            return true;
    return false;
}

void adversary_finish(struct adversary *a)
{
    if (!a)
        return;
    if (a->partitions.active)
        end_partitions(a);
    end_transfer_faults(a);
    end_replace_faults(a);
    reelection_end(&a->reelection);
    a->partitions = a->power = a->transfer = a->replaces = a->reelections =
        (struct episode){.next = a->plan->n_faults};
    for (size_t i = a->n_queued; i-- > 0;) {
        a->queue[i].at = 0;
        if (belongs_to_pending_failure(a, i))
            memmove(a->queue + i, a->queue + i + 1, (--a->n_queued - i) * sizeof *a->queue);
    }
}

struct adversary *adversary_new(const struct trial *plan)
{
    for (size_t i = 0; i < plan->n_faults; i++) {
        if (plan->faults[i].aim == AIM_NONE)
            continue;
        struct adversary *a = must_alloc(1, sizeof *a);
        a->plan = plan;
        a->targets = must_alloc(plan->nodes + 1, sizeof *a->targets);
        return a;
    }
    return NULL;
}

void adversary_start(struct adversary *a, struct adversary_options options)
{
    if (!a)
        return;
    a->options = options;
    a->started = true;
}

void adversary_free(struct adversary *a)
{
    if (!a)
        return;
    free(a->queue);
    free(a->targets);
    free(a);
}
