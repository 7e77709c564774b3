#include "sim/campaign/probe.h"
#include "subjects/twopc/twopc.h"

#include "teller.pb-c.h"
#include "twopc.pb-c.h"

#include <stdio.h>
#include <string.h>

/* Schedules `veto` commands at random times. Each one makes a participant vote no on its next
 * transaction. */
static void plan_forced_no_votes(struct trial *t, struct random *r)
{
    double apart = (double)trial_between(r, 300, 2000) * (double)NSEC_PER_MS;
    for (nsec at = NSEC_PER_S; at < t->calm; at += (nsec)random_exponential(r, apart)) {
        struct planned *p = trial_plan(t, at, t->calm);
        unsigned node = (unsigned)trial_between(r, 2, t->nodes);
        (void)snprintf(p->begin, sizeof p->begin, "do n%u veto", node);
    }
}

/* Schedules requests from a careless client. It runs transfers that fail halfway, abandons others
 * with RESET, and overwrites numbers with text. */
static void plan_careless_client(struct trial *t, struct random *r)
{
    static const char *const scripts[][6] = {
        {"MULTI", "DECRBY a 1", "SET name# kim", "INCRBY name# 1", "EXEC"},
        {"BEGIN", "DECRBY a 1", "SET name# kim", "INCRBY name# 1", "COMMIT"},
        {"BEGIN", "DECRBY a 1", "RESET", "SET name# kim", "ROLLBACK"},
        {"SET name# 5", "SET name# kim"},
    };
    unsigned number = 0;
    for (nsec at = NSEC_PER_S; at < t->calm; at += trial_between(r, 200, 800) * NSEC_PER_MS) {
        const char *const *script = scripts[random_below(r, 4)];
        number++;
        for (nsec i = 0; script[i]; i++) {
            struct planned *p = trial_plan(t, at + i, t->calm);
            const char *mark = strchr(script[i], '#');
            if (mark)
                (void)snprintf(p->begin, sizeof p->begin, "do n1 ask %.*s%u%s",
                               (int)(mark - script[i]), script[i], number, mark + 1);
            else
                (void)snprintf(p->begin, sizeof p->begin, "do n1 ask %s", script[i]);
        }
    }
}

/* The participants, which start at n2, hold the accounts a, b and c in turn. */
static bool is_available(const struct probe *p, char account)
{
    uint32_t participants = p->trial->nodes - 1;
    return !participants || probe_is_healthy(p, 2 + (uint32_t)(account - 'a') % participants);
}

/* A vote is reported only once it is durable, so an abort can finish the transaction earlier. */
static bool has_finished(const struct probe *p, const struct probe_event *vote)
{
    uint32_t transaction = ((const Twopc__Voted *)vote->message)->transaction;
    FOR_EVENTS (e, p, &twopc__finished__descriptor, vote->node, 0)
        if (((const Twopc__Finished *)e->message)->transaction == transaction)
            return true;
    return false;
}

/* With a replicated decision log, the participants must not need the coordinator to end a doubt. */
static bool doubts_end(struct probe *p)
{
    FOR_EVENTS (e, p, &twopc__voted__descriptor, 0, 0) {
        const Twopc__Voted *vote = (const Twopc__Voted *)e->message;
        if (vote->vote == TWOPC__CHOICE__YES && probe_is_healthy(p, e->node) && !has_finished(p, e))
            return probe_fail(p, "n%u was still in doubt about T%u", e->node, vote->transaction);
    }
    return true;
}

/* Moves money around all accounts, so that a lock that was never released blocks a payment. */
static bool payments_commit(struct probe *p)
{
    enum { TIMEOUT_MS = 10000 };
    static const char *const payments[] = {"a b=1", "b c=1", "c a=1"};
    uint32_t teller = probe_next_node(p, "teller", 0);
    bool tested = false;
    /* The payments must not abort because of contention or an empty account. */
    FOR_HEALTHY (node, p, "teller")
        probe_command(p, "set n%u every_ms=0", node);
    FOR_SERVERS (node, p)
        probe_command(p, "set n%u overdraft=true", node);
    if (!probe_is_healthy(p, 1) && trial_has(p->trial, "keeper=raft") && !doubts_end(p))
        return false;
    for (size_t i = 0; i < sizeof payments / sizeof payments[0]; i++) {
        if (!probe_is_healthy(p, 1) || !is_available(p, payments[i][0]) ||
            !is_available(p, payments[i][2]))
            continue;
        tested = true;
        probe_wait(p, 500);
        nsec since = probe_command(p, "do n%u pay %s", teller, payments[i]);
        const Teller__Ends *end =
            probe_await(p, &teller__ends__descriptor, teller, since, TIMEOUT_MS);
        if (!end || end->outcome != TELLER__OUTCOME__COMMITTED)
            return probe_fail(p, "the payment '%s' from n%u did not commit", payments[i], teller);
    }
    return tested || probe_exempt(p);
}

/* The preset leaves the clients idle until its setup starts one of them. */
static void keep_clients_busy(struct trial *t, struct random *r)
{
    (void)r;
    if (t->world.base_latency)
        trial_override(t, "teller.every_ms=500");
}

static const struct progress_rules progress = {
    .test = payments_commit,
    .types = {&teller__ends__descriptor, &twopc__voted__descriptor, &twopc__finished__descriptor},
    .tolerated = tolerates_one,
    .delay_ms = 20,
    .adapt = keep_clients_busy,
};

/* Generates a random trial with two to five databases and short timeouts. */
void twopc_generate_trial(struct trial *t, struct random *r)
{
    static const char *const ways[] = {"presumed-abort", "presumed-abort", "presumed-commit",
                                       "basic"};
    static const unsigned snapshots[] = {0, 300, 2000, 4 << 20};
    t->nodes = 1 + (uint32_t)trial_between(r, 2, 5);
    /* The prepare-before-log bug affects only presumed commit, so select that variant. */
    if (trial_flawed(t, "prepare-before-log"))
        trial_set(t, "way=presumed-commit");
    trial_set(t, "way=%s", ways[random_below(r, 4)]);
    if (random_chance(r, 0.3) && trial_has(t, "way=presumed-abort"))
        trial_set(t, "keeper=raft");
    trial_set(t, "one_phase=%s", random_chance(r, 0.7) ? "true" : "false");
    trial_set(t, "read_only=%s", random_chance(r, 0.7) ? "true" : "false");
    trial_set(t, "lazy_ack=%s", random_chance(r, 0.5) ? "true" : "false");
    trial_set(t, "vote_timeout_ms=%u", (unsigned)trial_between(r, 50, 500));
    trial_set(t, "idle_ms=%u", (unsigned)trial_between(r, 500, 2000));
    trial_set(t, "question_ms=%u", (unsigned)trial_between(r, 50, 400));
    trial_set(t, "repeat_ms=%u", (unsigned)trial_between(r, 50, 400));
    trial_set(t, "snapshot_bytes=%u", snapshots[random_below(r, 4)]);
    t->world.sync_ns = trial_between(r, 100, 10000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->rules = &progress;
    t->calm = trial_between(r, 4, 12) * NSEC_PER_S;
    t->end = t->calm + 12 * NSEC_PER_S;
    plan_forced_no_votes(t, r);
    if (t->seed % 10 == 0 || trial_flawed(t, "commit-after-error") ||
        trial_flawed(t, "reset-keeps-transaction"))
        plan_careless_client(t, r);
}
