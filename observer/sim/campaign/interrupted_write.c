#include "sim/campaign/interrupted_write.h"

#include <stdio.h>

/* The times suit messages that take about 20 ms. Writers rarely time out before RELEASE_MS. */
enum { HOLD_AFTER_MS = 5, RIVAL_MS = 40, CRASH_MS = 130, RESTART_MS = 135 };
enum { RECOVERED_MS = 150, RELEASE_MS = 230, LATE_RELEASE_MS = 500 };
/* The episode in which an old acknowledgment arrives has three writes, so it takes longer. */
enum { THIRD_WRITE_END_MS = 1100 };

/* Longer than an episode, so the delay lasts until a command ends it. */
#define HELD "2000ms"

struct stage {
    struct trial *trial;
    nsec start;
    const uint32_t *order;
    uint32_t nodes;
    uint64_t length_ms;
};

static struct planned *plan(const struct stage *s, uint64_t from_ms, uint64_t until_ms)
{
    return trial_plan(s->trial, s->start + from_ms * NSEC_PER_MS,
                      s->start + until_ms * NSEC_PER_MS);
}

/* The clients are the node after the program's nodes. */
static void begin_write(const struct stage *s, uint32_t writer, uint64_t at_ms)
{
    struct planned *p = plan(s, at_ms, s->length_ms);
    FORMAT_LINE(p->begin, "set n%u writer=%u", s->nodes + 1, writer);
    FORMAT_LINE(p->end[0], "set n%u writer=0", s->nodes + 1);
}

static struct planned *hold_messages(const struct stage *s, uint32_t from, uint64_t from_ms,
                                     uint64_t until_ms)
{
    struct planned *p = plan(s, from_ms, until_ms);
    FORMAT_LINE(p->begin, "link n%u all --one-way --delay " HELD, from);
    return p;
}

static void hold_until(const struct stage *s, uint32_t from, uint64_t from_ms, uint64_t until_ms)
{
    FORMAT_LINE(hold_messages(s, from, from_ms, until_ms)->end[0],
                "link n%u all --one-way --delay 0", from);
}

static void stall_disk(const struct stage *s, uint32_t node, uint64_t from_ms, uint64_t until_ms)
{
    struct planned *p = plan(s, from_ms, until_ms);
    FORMAT_LINE(p->begin, "disk n%u --slow " HELD, node);
    FORMAT_LINE(p->end[0], "disk n%u --slow 0", node);
}

static void cut_power(const struct stage *s, uint32_t node, uint64_t from_ms, uint64_t until_ms)
{
    struct planned *p = plan(s, from_ms, until_ms);
    FORMAT_LINE(p->begin, "power n%u", node);
    FORMAT_LINE(p->end[0], "restart n%u", node);
}

static void cut_link(const struct stage *s, uint32_t a, uint32_t b, uint64_t from_ms,
                     uint64_t until_ms)
{
    struct planned *p = plan(s, from_ms, until_ms);
    FORMAT_LINE(p->begin, "cut n%u/n%u", a, b);
    FORMAT_LINE(p->end[0], "link all all --no-cut");
}

/* The writer restarts and gets the rival write. That write misses one node, and the first write
 * arrives afterward. If both have the same version or ballot, the replicas then disagree. */
static void restart_writer(const struct stage *s, struct random *r)
{
    const uint32_t writer = s->order[0];
    /* A stalled disk makes the writer forget the whole write, or only its own vote for it. */
    const uint64_t stall = random_below(r, 3);
    if (stall < 2)
        stall_disk(s, writer, stall * HOLD_AFTER_MS, RESTART_MS - 1);
    /* If it has forgotten everything, copies of the old replies let it proceed even if its peers
     * refuse a reused ballot. */
    if (stall == 0) {
        struct planned *p = plan(s, 0, RECOVERED_MS);
        FORMAT_LINE(p->begin,
                    "link all n%u --one-way --reorder 100%% --duplicate 100%% --delay " HELD,
                    writer);
        FORMAT_LINE(p->end[0], "link all n%u --one-way --reorder 0 --duplicate 0 --delay 0",
                    writer);
    }
    begin_write(s, writer, 0);
    FORMAT_LINE(hold_messages(s, writer, HOLD_AFTER_MS, LATE_RELEASE_MS)->end[0],
                NEMESIS_END_DELAYS);
    FORMAT_LINE(plan(s, CRASH_MS, CRASH_MS)->begin, "link n%u all --one-way --reorder 100%%",
                writer);
    cut_power(s, writer, CRASH_MS, RESTART_MS);
    /* The last node must hear nothing until the first value arrives. A read could pass the rival
     * value on, and a message from the new incarnation makes it drop those of the old one. */
    for (uint32_t i = 0; i < s->nodes - 1; i++)
        cut_link(s, s->order[i], s->order[s->nodes - 1], CRASH_MS, LATE_RELEASE_MS);
}

/* Another node gets the rival write, and the remaining nodes restart after they have answered its
 * first round. If they have forgotten those promises, they accept both values in turn. */
static void restart_replicas(const struct stage *s, bool stalls)
{
    const uint32_t writer = s->order[0], rival = s->order[1];
    begin_write(s, writer, 0);
    hold_until(s, writer, HOLD_AFTER_MS, RECOVERED_MS);
    cut_link(s, writer, rival, HOLD_AFTER_MS, LATE_RELEASE_MS);
    begin_write(s, rival, RIVAL_MS);
    FORMAT_LINE(hold_messages(s, rival, RIVAL_MS + HOLD_AFTER_MS, RELEASE_MS)->end[0],
                NEMESIS_END_DELAYS);
    /* A stall exposes an early promise, but it also keeps a node that waits from answering. */
    for (uint32_t i = 2; i < s->nodes; i++) {
        if (stalls)
            stall_disk(s, s->order[i], RIVAL_MS, RESTART_MS - 1);
        cut_power(s, s->order[i], CRASH_MS, RESTART_MS);
    }
}

/* Every disk stalls between the two rounds, and all nodes then lose power. If the write was
 * acknowledged in the meantime, the rival write finds no trace of it. */
static void restart_all(const struct stage *s, struct random *r)
{
    const uint64_t stall_ms = trial_between(r, HOLD_AFTER_MS, RIVAL_MS);
    begin_write(s, s->order[0], 0);
    for (uint32_t i = 0; i < s->nodes; i++) {
        stall_disk(s, s->order[i], stall_ms, RESTART_MS - 1);
        cut_power(s, s->order[i], CRASH_MS, RESTART_MS);
    }
}

/* One replica accepts the first write, but its acknowledgment reaches the restarted writer only in
 * the second round of the rival write, which no peer receives. If the writer counts it, a third
 * write through the other nodes finds no trace of the rival value. */
static void deliver_old_acknowledgment(const struct stage *s)
{
    enum { ACCEPT_MS = 130, POWER_MS = 200, BACK_MS = 205, SECOND_ROUND_MS = 290 };
    enum { OLD_REPLY_MS = 370, THIRD_WRITE_MS = 450 };
    const uint32_t writer = s->order[0], replica = s->order[1];
    begin_write(s, writer, 0);
    hold_until(s, writer, HOLD_AFTER_MS, ACCEPT_MS);
    stall_disk(s, writer, HOLD_AFTER_MS, BACK_MS - 1);
    hold_until(s, replica, ACCEPT_MS, OLD_REPLY_MS);
    cut_power(s, writer, POWER_MS, BACK_MS);
    for (uint32_t i = 2; i < s->nodes; i++) {
        cut_link(s, writer, s->order[i], HOLD_AFTER_MS, POWER_MS);
        hold_until(s, s->order[i], POWER_MS, SECOND_ROUND_MS);
    }
    struct planned *p = plan(s, SECOND_ROUND_MS - 1, THIRD_WRITE_END_MS);
    FORMAT_LINE(p->begin, "link n%u all --one-way --cut", writer);
    FORMAT_LINE(p->end[0], "link all all --no-cut");
    begin_write(s, s->order[2], THIRD_WRITE_MS);
}

void interrupted_write_add(struct trial *t, const struct nemesis_episode *f, const uint32_t *order,
                           uint32_t nodes, struct random *r)
{
    const struct stage s = {t, f->at, order, nodes, (f->until - f->at) / NSEC_PER_MS};
    if (nodes < 3 || s.length_ms <= LATE_RELEASE_MS)
        return;
    const uint64_t choice = random_below(r, s.length_ms > THIRD_WRITE_END_MS ? 12 : 6);
    if (choice < 3)
        restart_writer(&s, r);
    else if (choice < 5)
        restart_replicas(&s, choice == 3);
    else if (choice == 5)
        restart_all(&s, r);
    else
        deliver_old_acknowledgment(&s);
}
