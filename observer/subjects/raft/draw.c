#include "sim/campaign/probe.h"
#include "subjects/raft/raft.h"

#include "raft.pb-c.h"

#include <stdio.h>
#include <string.h>

static void append_node(char line[TRIAL_LINE_MAX], uint32_t node)
{
    (void)snprintf(line + strlen(line), TRIAL_LINE_MAX - strlen(line), " n%u", node);
}

/* Asks for a random set of voters, which may include the added nodes. */
static void plan_new_voters(struct trial *t, struct random *r)
{
    if (!t->added || t->nodes + t->added > RAFT_VOTERS_MAX)
        return;
    struct planned *f = trial_plan(t, trial_time_before_calm(t, r, t->added_at), t->calm);
    (void)snprintf(f->begin, sizeof f->begin, "do all members");
    for (uint32_t node = 1; node <= t->nodes + t->added; node++)
        if (random_chance(r, 0.7) || node == t->first_added)
            append_node(f->begin, node);
}

static void adapt_trial(struct trial *t, struct random *r)
{
    /* Every vote waits for the disk, so a disk as slow as the timeout splits every election. */
    enum { SYNCS_PER_TIMEOUT = 3 };
    nsec slowest = (nsec)trial_number(t, "election_ms_min", 250) * NSEC_PER_MS / SYNCS_PER_TIMEOUT;
    if (t->world.sync_ns > slowest) {
        t->world.sync_ns = slowest;
        t->world.sync_spread = slowest / 2;
    }
    /* The preset turns off pre-vote, which this setting requires. */
    if (t->world.base_latency)
        trial_override(t, "trust_resets=false");
    plan_new_voters(t, r);
}

static bool lacks_majority(const struct probe *p, const uint32_t *voters, size_t n)
{
    size_t healthy = 0;
    for (size_t i = 0; i < n; i++)
        healthy += probe_is_healthy(p, voters[i]);
    return n > 0 && 2 * healthy <= n;
}

static const Raft__Membership *committed_configuration(const struct probe *p)
{
    const Raft__Membership *latest = NULL;
    FOR_EVENTS (e, p, &raft__membership__descriptor, 0, 0) {
        const Raft__Membership *m = (const Raft__Membership *)e->message;
        if (m->committed && (!latest || m->index > latest->index))
            latest = m;
    }
    return latest;
}

static bool is_voter(const Raft__Members *members, uint32_t node)
{
    for (size_t i = 0; i < members->n_voters; i++)
        if (members->voters[i] == node)
            return true;
    return false;
}

/* The healthy nodes must be able to become voters, up to the limit, and must then serve requests.
 */
static bool healthy_nodes_serve(struct probe *p)
{
    const Raft__Membership *committed = committed_configuration(p);
    if (!committed)
        return probe_fail(p, "no leader had committed an entry");
    /* A node uses a configuration before it is committed, so later ones need a majority too. */
    FOR_EVENTS (e, p, &raft__membership__descriptor, 0, 0) {
        const Raft__Membership *m = (const Raft__Membership *)e->message;
        if (m->index >= committed->index &&
            (lacks_majority(p, m->members->voters, m->members->n_voters) ||
             lacks_majority(p, m->members->outgoing, m->members->n_outgoing)))
            return probe_exempt(p);
    }
    char voters[TRIAL_LINE_MAX] = "";
    uint32_t outsider = 0, n_voters = 0;
    FOR_SERVERS (node, p) {
        if (n_voters++ >= RAFT_VOTERS_MAX) {
            p->nodes[node].healthy = false; /* Only members must serve requests. */
            continue;
        }
        append_node(voters, node);
        outsider = is_voter(committed->members, node) ? outsider : node;
    }
    if (!outsider)
        return probe_store(p);
    FOR_SERVERS (node, p)
        probe_command(p, "do n%u members%s", node, voters);
    return probe_fail(p, "the command 'members%s' had not made n%u a voter", voters, outsider);
}

static const struct progress_rules progress = {
    .test = healthy_nodes_serve,
    .types = {&orrery__reply__descriptor, &raft__membership__descriptor},
    .tolerated = tolerates_minority_of_voters,
    .reconfigures = true,
    .has_leader = true,
    .delay_ms = 60,
    .adapt = adapt_trial,
};

/* Elections that come often, snapshots and chunks that are small, and clients of every node. */
void raft_generate_trial(struct trial *t, struct random *r)
{
    static const uint32_t heartbeats_ms[] = {10, 20, 40, 60};
    static const uint32_t inflights[] = {1, 2, 8, 64};
    static const uint32_t batches[] = {1, 300, 4000, 262144};
    static const uint32_t snapshots[] = {0, 600, 3000, 12000};
    static const uint32_t chunks[] = {100, 1000, 262144};
    static const uint32_t segments[] = {4096, 16384, 65536};
    static const uint32_t pages[] = {1, 4, 16};
    static const uint32_t nodes[] = {3, 4, 5, 5, 5, 5, 6, 7};
    t->nodes = nodes[random_below(r, 8)];
    trial_set(t, "heartbeat_ms=%u", heartbeats_ms[random_below(r, 4)]);
    double heartbeat = trial_number(t, "heartbeat_ms", 60);
    trial_set(t, "election_ms_min=%.0f", heartbeat * (double)trial_between(r, 20, 60) / 10);
    double least = trial_number(t, "election_ms_min", 250);
    trial_set(t, "election_ms_max=%.0f", least * (double)trial_between(r, 12, 25) / 10);
    trial_set(t, "pre_vote=%s", random_chance(r, 0.7) ? "true" : "false");
    if (random_chance(r, 0.3) && trial_has(t, "pre_vote=true"))
        trial_set(t, "trust_resets=true");
    bool protects = random_chance(r, 0.7);
    trial_set(t, "check_quorum=%s", protects ? "true" : "false");
    trial_set(t, "reads=%s", protects && random_chance(r, 0.3) ? "lease" : "read-index");
    /* One entry after the other, each slowly: what a leader has of older terms is then on a
     * majority's disks long before what it has of its own. */
    bool slowly = random_chance(r, 0.3);
    trial_set(t, "inflight=%u", slowly ? 1 : inflights[random_below(r, 4)]);
    trial_set(t, "batch_bytes=%u", slowly ? 1 : batches[random_below(r, 4)]);
    trial_set(t, "snapshot_bytes=%u", snapshots[random_below(r, 4)]);
    trial_set(t, "keep_bytes=%u", random_chance(r, 0.5) ? 0 : 1000);
    trial_set(t, "chunk_bytes=%u", chunks[random_below(r, 3)]);
    trial_set(t, "segment_bytes=%u", segments[random_below(r, 3)]);
    trial_set(t, "pages=%u", pages[random_below(r, 3)]);
    trial_set(t, "patience_ms=%u", (unsigned)trial_between(r, 300, 3000));
    t->world.clients = 1;
    t->world.pipeline = random_chance(r, 0.7) ? 1 : 3;
    t->world.keys = (uint32_t)trial_between(r, 2, 12);
    t->world.value_max = random_chance(r, 0.8) ? 20 : 300;
    t->world.think_ns = trial_between(r, 20, 120) * NSEC_PER_MS;
    t->world.sync_ns = trial_between(r, 100, slowly ? 15000 : 5000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.write_ns = trial_between(r, 5, 200) * 1000;
    if (random_chance(r, 0.3))
        t->world.wake_late = trial_between(r, 10, 1000) * 1000;
    t->world.conditional = random_chance(r, 0.5) ? 0.3 : 0;
    t->rules = &progress;
    t->calm = trial_between(r, 2, 5) * NSEC_PER_S;
    t->audit = t->calm + NSEC_PER_S;
    t->end = t->calm + 9 * NSEC_PER_S;
    t->world.mortal = random_chance(r, 0.5) ? 0.3 : 0;
}
