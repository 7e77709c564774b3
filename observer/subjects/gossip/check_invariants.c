/* Checks the invariants of SWIM membership and rumor dissemination. */
#include "subjects/gossip/check_internal.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

static int compare_versions(const struct member_record *a, const struct member_record *b)
{
    if (a->generation != b->generation)
        return a->generation < b->generation ? -1 : 1;
    return (a->incarnation > b->incarnation) - (a->incarnation < b->incarnation);
}

static bool is_same_record(const struct member_record *a, const struct member_record *b)
{
    return compare_versions(a, b) == 0 && a->rank == b->rank &&
           memcmp(a->name, b->name, NAME_PREFIX_SIZE) == 0;
}

static bool has_event_gaps(const struct gossip_check *g, uint32_t a, uint32_t b)
{
    return g->check->witnesses[a - 1].holes || g->check->witnesses[b - 1].holes;
}

void gossip_check_announcement(struct gossip_check *g, uint32_t node, const struct member_record *w,
                               bool began)
{
    const struct gossip_node *n = &g->nodes[node];
    if (!began || n->n_announced == 0)
        return;
    struct finding *f = check_find(g->check, "gossip", "new-numbers");
    f->judged++;
    for (uint32_t i = 0; i < n->n_announced; i++)
        if (compare_versions(w, &n->announced[i]) <= 0) {
            finding_refute(f, (uint64_t[]){n->announced[i].ordinal, w->ordinal}, 2,
                           "n%u restarted with generation %u, incarnation %u, which it had already "
                           "used, so other nodes cannot tell its old messages from its new ones",
                           node, w->generation, w->incarnation);
            return;
        }
}

static bool was_announced(const struct gossip_node *n, const struct member_record *w)
{
    for (uint32_t i = n->n_announced; i > 0; i--)
        if (compare_versions(&n->announced[i - 1], w) == 0 &&
            memcmp(n->announced[i - 1].name, w->name, NAME_PREFIX_SIZE) == 0)
            return true;
    /* Also accept a member's initial state, which its peers know without an announcement. */
    return w->generation == 1 && w->incarnation == 1 && w->name[0] == '\0';
}

static void check_incarnation_origin(struct gossip_check *g, uint32_t node, const Gossip__Belief *b,
                                     const struct member_record *w)
{
    struct finding *f = check_find(g->check, "gossip", "own-word");
    f->judged++;
    if (was_announced(&g->nodes[b->about], w))
        return;
    if (b->about > g->check->n || has_event_gaps(g, node, b->about))
        finding_unknown(f, "events of n%u are missing, and they may include its own announcements",
                        b->about);
    else
        finding_refute(
            f, (uint64_t[]){w->ordinal}, 1,
            "n%u holds generation %u, incarnation %u for n%u, but n%u never issued that number",
            node, w->generation, w->incarnation, b->about, b->about);
}

static void check_suspicion_timeout(struct gossip_check *g, uint32_t node, const Gossip__Belief *b,
                                    const struct member_record *w)
{
    const struct gossip_node *n = &g->nodes[node];
    const struct member_record *before = &n->members[b->about - 1];
    const struct witness *dead = check_witness(g->check, b->about);
    double least = n->rules.suspicion * n->rules.ping, stood = 0;
    if (before->rank == GOSSIP__RANK__SUSPECTED && compare_versions(before, w) == 0) {
        least = before->min_timeout;
        stood = (double)(w->since - before->since) / 1e9;
    }
    struct finding *f = check_find(g->check, "gossip", "time-to-answer");
    f->judged++;
    if (!dead || !dead->alive || stood >= least * 0.999)
        return;
    if (check_witness(g->check, node)->holes)
        finding_unknown(
            f, "events of n%u are missing, and they may include the start of its suspicion of n%u",
            node, b->about);
    else
        finding_refute(f, (uint64_t[]){before->ordinal, w->ordinal}, 2,
                       "n%u declared n%u dead while it was running: it had %.3f s to refute the "
                       "suspicion, but the suspicion timeout is at least %.3f s",
                       node, b->about, stood, least);
}

/* A verdict about an earlier generation concerns a process that did crash. */
static void count_mistakes(struct gossip_check *g, uint32_t node, const Gossip__Belief *b)
{
    static const struct excuse suspicions = {"false suspicion occurred",
                                             "false suspicions occurred",
                                             "a probe cannot tell a late reply from a crash"};
    static const struct excuse deaths = {"false declaration of death occurred",
                                         "false declarations of death occurred",
                                         "a refutation may come too late"};
    const struct member_record *own = &g->nodes[b->about].own;
    const int before = g->nodes[node].members[b->about - 1].rank, rank = (int)b->rank;
    if (b->about == node || rank == before || own->rank == RANK_UNKNOWN ||
        b->generation < own->generation || g->check->shutting_down)
        return;
    struct finding *f = check_find(g->check, "gossip", "time-to-answer");
    const bool is_dead = rank == GOSSIP__RANK__DEAD;
    finding_excuse(f, &suspicions,
                   rank == GOSSIP__RANK__SUSPECTED ||
                       (is_dead && before != GOSSIP__RANK__SUSPECTED));
    finding_excuse(f, &deaths, is_dead);
}

void gossip_check_belief(struct gossip_check *g, uint32_t node, const Gossip__Belief *b,
                         const struct member_record *now)
{
    check_incarnation_origin(g, node, b, now);
    count_mistakes(g, node, b);
    if (b->rank == GOSSIP__RANK__DEAD &&
        (b->why == GOSSIP__REASON__UNANSWERED || b->why == GOSSIP__REASON__EXPIRED))
        check_suspicion_timeout(g, node, b, now);
}

static bool is_active_member(const struct gossip_check *g, uint32_t node)
{
    const struct witness *w = &g->check->witnesses[node - 1];
    const struct gossip_node *n = &g->nodes[node];
    return w->alive && !w->paused && !w->removed && n->started &&
           (!n->rules.membership || n->own.rank == GOSSIP__RANK__ALIVE);
}

/* Returns the seconds allowed for convergence, or NAN if the settings do not guarantee it. This
 * covers twelve probes, the longest suspicion, several attempts to contact dead members and three
 * anti-entropy rounds. */
static double convergence_timeout(const struct gossip_check *g, uint32_t nodes, double transit)
{
    double longest = 0;
    for (uint32_t i = 1; i <= g->check->n && i <= NODES_TRACKED; i++) {
        const struct gossip_rules *r = &g->nodes[i].rules;
        if (!is_active_member(g, i))
            continue;
        if (r->exchange == 0 || (r->membership && r->call_dead == 0))
            return NAN;
        if (r->membership && 2 * transit >= r->ping_timeout)
            return NAN; /* Probes of healthy members may time out, so views may never agree. */
        double death = r->membership
                           ? 12 * r->ping +
                                 r->suspicion * r->suspicion_max * r->ping * fmax(1, log10(nodes)) +
                                 4 * r->call_dead
                           : 0;
        longest = fmax(longest, death + 3 * r->exchange + 20 * (r->interval + transit));
    }
    return longest;
}

static void check_view_of_member(struct gossip_check *g, uint32_t i, uint32_t k,
                                 const struct member_record **first)
{
    const struct witness *w = &g->check->witnesses[k - 1];
    const struct member_record *held = &g->nodes[i].members[k - 1], *own = &g->nodes[k].own;
    struct finding *f = check_find(g->check, "gossip", "agreement");
    static const char *const ranks[] = {"unknown", "alive", "suspected",
                                        "dead",    "left",  "forgotten"};
    const char *rank = ranks[(unsigned)held->rank + 1 < 6 ? held->rank + 1 : 0];
    f->judged++;
    if (has_event_gaps(g, i, k)) {
        finding_unknown(f, "events of n%u or n%u are missing", i, k);
    } else if (w->alive && !is_same_record(held, own)) {
        finding_refute(f, (uint64_t[]){own->ordinal, held->ordinal}, 2,
                       "long after the last change, n%u considers n%u %s (incarnation %u), but n%u "
                       "reports itself %s (incarnation %u)",
                       i, k, rank, held->incarnation, k, ranks[own->rank + 1], own->incarnation);
    } else if (!w->alive &&
               (held->rank == GOSSIP__RANK__ALIVE || held->rank == GOSSIP__RANK__SUSPECTED)) {
        finding_refute(f, (uint64_t[]){w->down_ordinal, held->ordinal}, 2,
                       "n%u went down long ago, but n%u still considers it %s", k, i, rank);
    } else if (!w->alive && *first && !is_same_record(held, *first)) {
        finding_refute(f, (uint64_t[]){(*first)->ordinal, held->ordinal}, 2,
                       "long after the last change, n%u considers n%u %s, but other nodes disagree",
                       i, k, rank);
    }
    *first = held;
}

static void check_agreement(struct gossip_check *g, uint32_t n)
{
    for (uint32_t k = 1; k <= n; k++) {
        const struct witness *w = &g->check->witnesses[k - 1];
        const struct member_record *first = NULL;
        if (!w->boot || w->removed || (w->alive && (w->paused || !g->nodes[k].started)))
            continue;
        for (uint32_t i = 1; i <= n; i++)
            if (i != k && is_active_member(g, i) && g->nodes[i].rules.membership &&
                g->nodes[i].group == g->nodes[k].group)
                check_view_of_member(g, i, k, &first);
    }
}

/* Returns whether a rumor is too old for nodes to request it. Nodes track only the latest 65 rumors
 * from each origin. */
static bool is_outside_seen_window(const struct gossip_check *g, const struct tracked_rumor *p)
{
    for (uint32_t i = 0; i < RUMORS_TRACKED; i++)
        if (g->rumors[i].origin == p->origin && g->rumors[i].generation == p->generation &&
            g->rumors[i].number > p->number + 64)
            return true;
    return false;
}

static bool is_on_paused_node(const struct gossip_check *g, const struct tracked_rumor *p,
                              uint32_t n)
{
    for (uint32_t i = 1; i <= n; i++)
        if (g->check->witnesses[i - 1].paused && rumor_has_reached(p, i))
            return true;
    return false;
}

static void check_rumor_delivery(struct gossip_check *g, struct tracked_rumor *p, uint32_t n)
{
    static const struct loss lost = {{"update is missing from every active member",
                                      "updates are missing from every active member",
                                      "every node that had a copy has stopped, restarted or left"},
                                     "",
                                     "update"};
    uint32_t knows = 0;
    for (uint32_t i = 1; i <= n && !knows; i++)
        knows = is_active_member(g, i) && rumor_has_reached(p, i) ? i : 0;
    struct finding *f = check_find(g->check, "gossip", "news");
    if (!knows) {
        if (is_on_paused_node(g, p, n))
            finding_excuse(f, &lost.excuse, !p->excused);
        else
            check_excuse_loss(g->check, f, (struct excused_loss){&lost, !p->excused, p->origin});
        p->excused = true;
        return;
    }
    for (uint32_t i = 1; i <= n; i++) {
        if (!is_active_member(g, i) || g->nodes[i].group != g->nodes[knows].group)
            continue;
        f->judged++;
        if (rumor_has_reached(p, i))
            continue;
        if (has_event_gaps(g, i, i))
            finding_unknown(f, "events of n%u are missing", i);
        else
            finding_refute(f, (uint64_t[]){p->ordinal}, 1,
                           "n%u never received the update from n%u, although n%u has it and there "
                           "has been no fault for a long time",
                           i, p->origin, knows);
    }
}

void gossip_explain_untested_agreement(struct gossip_check *g)
{
    struct finding *f = check_find(g->check, "gossip", "agreement");
    double needed = convergence_timeout(g, g->check->n, 0);
    if (!f->judged && !*f->sentence && needed > (double)(g->check->now - g->quiet_at) / 1e9)
        (void)snprintf(f->sentence, sizeof f->sentence,
                       "this check needs at least %.0f s without a fault or a change", needed);
}

void gossip_check_convergence(struct gossip_check *g)
{
    uint32_t n = g->check->n < NODES_TRACKED ? g->check->n : NODES_TRACKED;
    double quiet = (double)(g->check->now - g->quiet_at) / 1e9;
    /* If it is too soon even with zero network delay, the links need not be scanned. */
    if (!(quiet >= convergence_timeout(g, n, 0)))
        return;
    uint64_t transit_ns = g->check->base_latency_ns + faults_longest_delay(&g->check->faults);
    double settled = convergence_timeout(g, n, (double)transit_ns / 1e9);
    if (!(quiet >= settled) || !faults_carry(&g->check->faults, NS_PER_S))
        return;
    g->checked_at = g->quiet_at;
    check_agreement(g, n);
    for (uint32_t i = 0; i < RUMORS_TRACKED; i++)
        if (g->rumors[i].origin && !is_outside_seen_window(g, &g->rumors[i]) &&
            (double)(g->check->now - g->rumors[i].published_at) / 1e9 >= settled)
            check_rumor_delivery(g, &g->rumors[i], n);
}
