/* What Raft promises (Ongaro, Ousterhout, 2014, figure 3), held against what each node's disk was
 * given: the entries as they were appended and cut off, not what a node says of them.
 *
 *   election-safety       at most one leader in a term
 *   leader-append-only    who leads never cuts off or replaces entries of its own log
 *   log-matching          entries of one index and term: all entries up to there are the same
 *   leader-completeness   what is committed in a term is in the log of every later term's leader
 *   state-machine-safety  no two nodes apply different entries at an index, or differ in what
 *                         their machines are after it
 *   one-vote              no node votes for two candidates in a term, whatever lives it lives
 *   election-majority     a leader has the votes of a majority from its own term
 *   commit-majority       what a leader counts as committed is on the disks of a majority
 *   commit-own-term       what a leader counts is of its own term, and older ones with it (5.4.2)
 *   durable-log           what a node said is on its disk is there when it starts again
 *
 * Nodes that run the same together are one cluster. Where events of a node are missing, its log is
 * known again by what is told of it next, and compared with others from the first entry on that
 * they share. */
#include "subjects/raft/check_internal.h"

#include "base/must.h"
#include "base/wire.h"
#include "raft.pb-c.h"
#include "subjects/raft/raft.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const struct invariant invariants[] = {
    {.name = "election-safety",
     .holds = "no term had two leaders",
     .harm = "One term had two leaders"},
    {.name = "leader-append-only",
     .holds = "no leader deleted or overwrote an entry in its own log",
     .harm = "A leader deleted entries from its own log"},
    {.name = "log-matching",
     .holds = "logs that had an entry with the same index and term were identical up to that entry",
     .harm = "Two logs disagreed up to an entry that they share"},
    {.name = "leader-completeness",
     .holds = "every leader had all entries that were committed in earlier terms",
     .harm = "A leader lacked a committed entry"},
    {.name = "state-machine-safety",
     .holds =
         "no two nodes applied different entries at the same index or reached different states",
     .harm = "The nodes disagreed about the committed entries"},
    {.name = "one-vote",
     .holds = "no node voted twice in a term",
     .harm = "A node forgot an earlier vote"},
    {.name = "election-majority",
     .holds = "every leader had received the votes of a majority in its own term",
     .by_absence = true,
     .harm = "A node became the leader without a majority"},
    {.name = "commit-majority",
     .holds = "every committed entry was on the disks of a majority",
     .by_absence = true,
     .harm = "An entry was committed before a majority had it on disk"},
    {.name = "commit-own-term",
     .holds = "leaders committed entries by counting replicas only in their own term",
     .harm = "A leader committed an entry from an earlier term by counting replicas"},
    {.name = "durable-log",
     .holds = "no node lost an entry that it had reported as durable",
     .harm = "A node lost an entry that it had reported as durable"},
    {0},
};
enum { INVARIANTS = sizeof invariants / sizeof invariants[0] - 1 };

/* Judged by entries, whose bodies only level full tells. */
static bool of_entries(const struct invariant *i)
{
    return strcmp(i->name, "election-safety") != 0 && strcmp(i->name, "one-vote") != 0 &&
           strcmp(i->name, "election-majority") != 0;
}

enum { ELECTED, STEPPED_DOWN, BALLOT, MEMBERSHIP, COMMITTED, APPLIED, COMPACTED, COMPLETE };
static const char *const traces[] = {
    [ELECTED] = "raft.Elected",
    [STEPPED_DOWN] = "raft.SteppedDown",
    [BALLOT] = "raft.Ballot",
    [MEMBERSHIP] = "raft.Membership",
    [COMMITTED] = "raft.Committed",
    [APPLIED] = "raft.Applied",
    [COMPACTED] = "raft.Compacted",
    [COMPLETE] = "history.Complete",
    NULL,
};

static void *raft_check_new(struct check *c)
{
    struct raft_check *r = must_alloc(1, sizeof *r);
    r->check = c;
    return r;
}

static void raft_check_free(void *judge)
{
    struct raft_check *r = judge;
    for (uint32_t i = 0; i < r->n; i++) {
        chain_free(&r->nodes[i].chain);
        raft_order_reset(&r->nodes[i]);
    }
    for (uint32_t i = 0; i < r->n_clusters; i++) {
        chain_free(&r->clusters[i]->committed);
        free(r->clusters[i]);
    }
    free(r->nodes);
    free(r);
}

struct raft_node *raft_node_of(struct raft_check *r, uint32_t node)
{
    return node >= 1 && node <= r->n && r->nodes[node - 1].ours ? &r->nodes[node - 1] : NULL;
}

struct finding *raft_finding(struct raft_check *r, const char *invariant)
{
    return check_find(r->check, "raft", invariant);
}

/* The cluster of a node that is known already, or a new one. */
static bool join(struct raft_check *r, struct raft_node *n, const Orrery__Start *start)
{
    for (size_t i = 0; i < start->n_members; i++) {
        const struct raft_node *other = raft_node_of(r, start->members[i]);
        if (!other || other == n)
            continue;
        n->cluster = other->cluster;
        return true;
    }
    if (r->n_clusters == CLUSTERS_MAX)
        return false;
    r->clusters[r->n_clusters] = must_alloc(1, sizeof *r->clusters[0]);
    n->cluster = r->n_clusters++;
    return true;
}

static void take_start(struct raft_check *r, uint32_t node)
{
    const struct witness *s = check_witness(r->check, node);
    const Orrery__Instance *i = witness_instance(s, "raft");
    if (!i)
        return;
    if (node > r->n) {
        r->nodes = must_grow(r->nodes, r->n, node, sizeof *r->nodes);
        r->n = node;
    }
    struct raft_node *n = &r->nodes[node - 1];
    if (!n->ours && !join(r, n, s->start))
        return;
    n->ours = true;
    n->instance = i->number;
    n->term = 0;
    n->told = s->start->level == ORRERY__LEVEL__LEVEL_FULL;
    n->lost = n->unsynced = n->unled = false;
    raft_log_reset(r, n, 0);
    raft_order_reset(n);
    check_witness(r->check, node)->tracks_proposals = false; /* Until its first message. */
    for (size_t k = 0; k < i->n_logs; k++)
        if (strcmp(i->logs[k], "log") == 0)
            n->log = (uint32_t)k;
    n->n_voters = n->n_outgoing = 0;
    const char *founders = instance_setting(i, "founders");
    uint64_t most = founders ? strtoull(founders, NULL, 10) : 0;
    if (s->start->last_founder && (most == 0 || most > s->start->last_founder))
        most = s->start->last_founder;
    /* An instance lists its own members if some of the node's members do not run Raft. */
    const uint32_t *members = i->n_members ? i->members : s->start->members;
    size_t n_members = i->n_members ? i->n_members : s->start->n_members;
    for (size_t k = 0; k < n_members && n->n_voters < RAFT_VOTERS_MAX; k++)
        if (most == 0 || members[k] <= most)
            n->voters[n->n_voters++] = members[k];
    for (size_t k = 0; k < INVARIANTS; k++)
        (void)raft_finding(r, invariants[k].name);
}

static bool on_disk(struct raft_check *r, uint32_t node, uint64_t index)
{
    const struct raft_node *n = raft_node_of(r, node);
    return n && n->durable >= index;
}

static bool majority(struct raft_check *r, const uint32_t *nodes, uint32_t n, uint64_t index)
{
    uint32_t have = 0;
    for (uint32_t i = 0; i < n; i++)
        have += on_disk(r, nodes[i], index);
    return n == 0 || have > n / 2;
}

/* Whether all that could be on a disk is known, and who votes. */
static bool all_whole(struct raft_check *r, uint32_t cluster)
{
    for (uint32_t i = 0; i < r->check->n; i++)
        if (r->check->witnesses[i].holes && !r->check->witnesses[i].told)
            return false; /* Its start is missing: it may be a member. */
    for (uint32_t i = 0; i < r->n; i++)
        if (r->nodes[i].ours && r->nodes[i].cluster == cluster &&
            (!r->nodes[i].told || r->nodes[i].unsynced || r->nodes[i].unled))
            return false;
    return true;
}

static void counted(struct raft_check *r, const struct raft_node *n, const struct entry *e,
                    uint64_t index)
{
    struct finding *own = raft_finding(r, "commit-own-term");
    uint64_t term = chain_at(&n->chain, index)->term;
    own->judged += term != 0;
    if (term && term != n->term)
        finding_refute(own, (uint64_t[]){n->elected, e->ordinal}, 2,
                       "n%u, the leader of term %" PRIu64 ", committed entry %" PRIu64
                       " of term %" PRIu64 " by counting replicas",
                       e->node, n->term, index, term);
    struct finding *f = raft_finding(r, "commit-majority");
    f->judged++;
    if (majority(r, n->voters, n->n_voters, index) &&
        majority(r, n->outgoing, n->n_outgoing, index))
        return;
    if (all_whole(r, n->cluster))
        finding_refute(f, (uint64_t[]){n->elected, e->ordinal}, 2,
                       "n%u committed entry %" PRIu64 ", which is not on the disks of a majority",
                       e->node, index);
    else
        finding_unknown(f, "events are missing, and they may include disk syncs");
}

/* Leaders of later terms than that in which it was committed have it. */
static void complete(struct raft_check *r, const struct raft_node *by, const struct entry *e,
                     uint64_t index)
{
    struct finding *f = raft_finding(r, "leader-completeness");
    for (uint32_t i = 0; by->term && i < r->n; i++) {
        const struct raft_node *n = &r->nodes[i];
        if (!n->ours || !raft_log_known(n) || n->cluster != by->cluster || n->term <= by->term)
            continue;
        f->judged++;
        if (chain_last(&n->chain) < index ||
            (chain_at(&n->chain, index) &&
             raft_logs_differ(r, n->cluster, &n->chain, &by->chain, index)))
            finding_refute(f, (uint64_t[]){n->elected, e->ordinal}, 2,
                           "n%u committed entry %" PRIu64 " in term %" PRIu64
                           ", but n%u, the leader of term %" PRIu64 ", does not have it",
                           e->node, index, by->term, i + 1, n->term);
    }
}

/* What was committed goes on to `index`, which the node has; from there on anew, where the entries
 * between are not there. */
static void extend(struct raft_check *r, const struct raft_node *n, uint64_t index)
{
    struct chain *c = &r->clusters[n->cluster]->committed;
    if (!chain_at(&n->chain, chain_last(c) + 1) || n->chain.origin != c->origin)
        chain_reset(c, index, *chain_at(&n->chain, index), n->chain.origin);
    for (uint64_t i = chain_last(c) + 1; i <= index; i++)
        chain_put(c, *chain_at(&n->chain, i));
}

static void take_committed(struct raft_check *r, struct raft_node *n, const struct entry *e,
                           struct bytes m)
{
    struct raft_cluster *c = r->clusters[n->cluster];
    uint64_t index = wire_number(m, 1);
    if (!chain_at(&n->chain, index))
        return;
    if (wire_number(m, 3) && n->term)
        counted(r, n, e, index);
    uint64_t last = chain_last(&c->committed), both = index < last ? index : last;
    if (both > 0 && chain_at(&n->chain, both) && chain_at(&c->committed, both)) {
        struct finding *f = raft_finding(r, "state-machine-safety");
        f->judged++;
        if (raft_logs_differ(r, n->cluster, &n->chain, &c->committed, both))
            finding_refute(f, (uint64_t[]){c->told, e->ordinal}, 2,
                           "n%u committed a different entry at or before index %" PRIu64
                           " than n%u did",
                           e->node, both, c->by);
    }
    if (index <= last)
        return;
    complete(r, n, e, index);
    extend(r, n, index);
    c->by = e->node;
    c->told = e->ordinal;
}

static void take_applied(struct raft_check *r, const struct raft_node *n, const struct entry *e,
                         struct bytes m)
{
    const struct raft_cluster *c = r->clusters[n->cluster];
    uint64_t index = wire_number(m, 1);
    struct finding *f = raft_finding(r, "state-machine-safety");
    if (!chain_at(&n->chain, index) || !chain_at(&c->committed, index))
        return;
    f->judged++;
    if (raft_logs_differ(r, n->cluster, &n->chain, &c->committed, index))
        finding_refute(f, (uint64_t[]){c->told, e->ordinal}, 2,
                       "n%u applied an entry at or before index %" PRIu64
                       " that differs from the committed one",
                       e->node, index);
}

static bool has_voted_for(const struct raft_node *candidate, uint32_t voter, uint64_t term)
{
    for (uint32_t i = 0; candidate->campaign_term == term && i < candidate->n_supporters; i++)
        if (candidate->supporters[i] == voter)
            return true;
    return false;
}

static void record_vote(struct raft_node *candidate, uint32_t voter, uint64_t term)
{
    if (!candidate || term < candidate->campaign_term || has_voted_for(candidate, voter, term))
        return;
    if (term > candidate->campaign_term)
        candidate->n_supporters = 0;
    candidate->campaign_term = term;
    if (candidate->n_supporters < MEMBERS_SHOWN_MAX)
        candidate->supporters[candidate->n_supporters++] = voter;
}

/* Counts the votes that the voters themselves have reported, and the leader's own. */
static void check_majority_of_votes(struct raft_check *r, const struct raft_node *leader,
                                    const struct entry *e, const uint32_t *voters, uint32_t n)
{
    if (n == 0 || leader->unled || r->check->holes)
        return;
    struct finding *f = raft_finding(r, "election-majority");
    uint32_t votes = 0;
    for (uint32_t i = 0; i < n; i++)
        votes += voters[i] == e->node || has_voted_for(leader, voters[i], leader->term);
    f->judged++;
    if (votes <= n / 2)
        finding_refute(f, &e->ordinal, 1,
                       "n%u became the leader of term %" PRIu64
                       ", but only %u of the %u voters had voted for it in that term",
                       e->node, leader->term, votes, n);
}

static void take_elected(struct raft_check *r, struct raft_node *n, const struct entry *e,
                         struct bytes m)
{
    struct raft_cluster *c = r->clusters[n->cluster];
    struct finding *f = raft_finding(r, "election-safety");
    n->term = wire_number(m, 1);
    n->elected = e->ordinal;
    check_majority_of_votes(r, n, e, n->voters, n->n_voters);
    check_majority_of_votes(r, n, e, n->outgoing, n->n_outgoing);
    f->judged++;
    uint64_t kept = c->n_leaders < TERMS_MAX ? c->n_leaders : TERMS_MAX;
    for (uint64_t i = 0; i < kept; i++) {
        const struct raft_leader *l = &c->leaders[i];
        if (l->term == n->term)
            finding_refute(f, (uint64_t[]){l->ordinal, e->ordinal}, 2,
                           "term %" PRIu64 " has two leaders: n%u and n%u", n->term, l->node,
                           e->node);
    }
    c->leaders[c->n_leaders++ % TERMS_MAX] = (struct raft_leader){n->term, e->node, e->ordinal};
    if (!raft_log_known(n))
        return;
    uint64_t index = chain_last(&c->committed);
    struct chain_link known = *chain_at(&c->committed, index);
    struct finding *complete = raft_finding(r, "leader-completeness");
    if (index == 0 || !known.term || known.term >= n->term)
        return;
    complete->judged++;
    if (chain_last(&n->chain) < index ||
        (chain_at(&n->chain, index) &&
         raft_logs_differ(r, n->cluster, &n->chain, &c->committed, index)))
        finding_refute(complete, (uint64_t[]){c->told, e->ordinal}, 2,
                       "n%u, the leader of term %" PRIu64
                       ", does not have the committed entry %" PRIu64 " of term %" PRIu64,
                       e->node, n->term, index, known.term);
}

static void take_ballot(struct raft_check *r, struct raft_node *n, const struct entry *e,
                        struct bytes m)
{
    uint64_t term = wire_number(m, 1);
    uint32_t candidate = (uint32_t)wire_number(m, 2);
    if (wire_number(m, 3) ||
        !wire_number(m, 4)) /* A pre-vote promises nothing, a refusal neither. */
        return;
    struct finding *f = raft_finding(r, "one-vote");
    f->judged++;
    if (term == n->voted_term && candidate != n->voted_for)
        finding_refute(f, (uint64_t[]){n->voted_told, e->ordinal}, 2,
                       "n%u voted for n%u and for n%u in term %" PRIu64, e->node, n->voted_for,
                       candidate, term);
    else if (term < n->voted_term)
        finding_refute(f, (uint64_t[]){n->voted_told, e->ordinal}, 2,
                       "n%u voted in term %" PRIu64 " after it had already voted in term %" PRIu64,
                       e->node, term, n->voted_term);
    record_vote(raft_node_of(r, candidate), e->node, term);
    n->voted_term = term;
    n->voted_for = candidate;
    n->voted_told = e->ordinal;
}

static uint32_t take_list(const uint32_t *from, size_t n, uint32_t into[MEMBERS_SHOWN_MAX])
{
    uint32_t kept = 0;
    for (size_t i = 0; i < n && kept < MEMBERS_SHOWN_MAX; i++)
        into[kept++] = from[i];
    return kept;
}

static void take_membership(struct raft_node *n, struct bytes m)
{
    Raft__Membership *all = raft__membership__unpack(NULL, m.len, m.base);
    if (all && all->members) {
        n->n_voters = take_list(all->members->voters, all->members->n_voters, n->voters);
        n->n_outgoing = take_list(all->members->outgoing, all->members->n_outgoing, n->outgoing);
    }
    n->unled = false;
    if (all)
        raft__membership__free_unpacked(all, NULL);
}

static void compare_digests(struct raft_check *r, struct raft_cluster *c,
                            const struct raft_saved *new)
{
    struct finding *f = raft_finding(r, "state-machine-safety");
    uint64_t kept = c->n_saved < DIGESTS_MAX ? c->n_saved : DIGESTS_MAX;
    for (uint64_t i = 0; i < kept; i++) {
        const struct raft_saved *old = &c->saved[i];
        if (old->index != new->index)
            continue;
        f->judged++;
        if (old->digest != new->digest)
            finding_refute(f, (uint64_t[]){old->ordinal, new->ordinal}, 2,
                           "n%u and n%u have different states after applying entry %" PRIu64,
                           old->node, new->node, new->index);
    }
    c->saved[c->n_saved++ % DIGESTS_MAX] = *new;
}

static void take_compacted(struct raft_check *r, struct raft_node *n, const struct entry *e,
                           struct bytes m)
{
    struct raft_cluster *c = r->clusters[n->cluster];
    uint64_t index = wire_number(m, 1);
    const struct raft_saved new = {index, wire_number(m, 4), e->node, e->ordinal};
    if (new.digest)
        compare_digests(r, c, &new);
    if (!wire_number(m, 5))
        return;
    raft_order_applied(r, n, index);
    if (!n->lost && (!chain_at(&n->chain, index) || !chain_at(&c->committed, index) ||
                     raft_logs_differ(r, n->cluster, &n->chain, &c->committed, index)))
        raft_log_reset_to_snapshot(r, n, index);
}

static void take_trace(struct raft_check *r, struct raft_node *n, const struct entry *e, int trace)
{
    struct bytes m = trace_body(e->head.payload);
    switch (trace) {
    case ELECTED:
        take_elected(r, n, e, m);
        break;
    case STEPPED_DOWN:
        n->term = 0;
        break;
    case BALLOT:
        take_ballot(r, n, e, m);
        break;
    case MEMBERSHIP:
        take_membership(n, m);
        break;
    case COMMITTED:
        if (raft_log_known(n))
            take_committed(r, n, e, m);
        break;
    case APPLIED:
        if (raft_log_known(n))
            take_applied(r, n, e, m);
        raft_order_applied(r, n, wire_number(m, 1));
        break;
    case COMPLETE:
        if (n->told)
            raft_order_completed(r, n, e);
        break;
    case COMPACTED:
        take_compacted(r, n, e, m);
        break;
    default:
        break;
    }
}

static void take_durable(struct raft_node *n, const struct entry *e)
{
    uint64_t index = wire_number(e->head.payload, 2);
    if (wire_number(e->head.payload, 1) != n->log)
        return;
    n->unsynced = false;
    if (index <= n->durable)
        return;
    n->durable = index;
    n->durable_told = e->ordinal;
}

static bool concerns_log(const struct raft_node *n, const struct entry *e)
{
    return n->told && wire_number(e->head.payload, 1) == n->log;
}

static void raft_check_entry(void *judge, const struct entry *e, int trace)
{
    struct raft_check *r = judge;
    if (e->node && e->head.body == ORRERY__EVENT__BODY_START)
        take_start(r, e->node);
    struct raft_node *n = raft_node_of(r, e->node);
    /* That recovery is over the node itself tells, of all its logs. */
    bool recovered = e->head.body == ORRERY__EVENT__BODY_RECOVERED &&
                     wire_number(e->head.payload, RECOVERED_LAST);
    if (!n || (e->head.instance != n->instance && !recovered))
        return;
    raft_order_event(r, n, e);
    switch ((int)e->head.body) {
    case ORRERY__EVENT__BODY_RECOVERED:
        raft_log_recovered(r, n, e);
        break;
    case ORRERY__EVENT__BODY_APPEND:
        if (concerns_log(n, e))
            raft_log_append(r, n, e);
        break;
    case ORRERY__EVENT__BODY_TRUNCATE:
        if (concerns_log(n, e))
            raft_log_truncate(r, n, e);
        break;
    case ORRERY__EVENT__BODY_DURABLE:
        take_durable(n, e);
        break;
    case ORRERY__EVENT__BODY_TRACE:
        take_trace(r, n, e, trace);
        break;
    default:
        break;
    }
}

static void raft_check_end(void *judge)
{
    struct raft_check *r = judge;
    bool any = false;
    bool told = r->check->holes == 0;
    bool whole = told && !r->untold;
    for (uint32_t i = 0; i < r->n; i++) {
        any = any || r->nodes[i].ours;
        whole = whole && (!r->nodes[i].ours || r->nodes[i].told);
    }
    for (size_t i = 0; any && i < INVARIANTS; i++) {
        struct finding *f = raft_finding(r, invariants[i].name);
        if (of_entries(&invariants[i]) ? !whole : !told)
            finding_unknown(f, "events are missing or were recorded without their payloads");
    }
}

const struct checker raft_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = raft_check_new,
    .entry = raft_check_entry,
    .missing = raft_on_missing_events,
    .end = raft_check_end,
    .free = raft_check_free,
};
