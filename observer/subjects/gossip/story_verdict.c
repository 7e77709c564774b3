/* Follows the membership lists through a run of SWIM, and judges how they end. Its facts are:
 *
 *   suspicion     some member is suspected
 *   n2-notices    n2, or whichever node, is the first whose probe fails
 *   refuted       a member refutes a suspicion or its own death
 *   indirect      an indirect probe gets an ack
 *   false-death   a member that has not failed is declared dead
 *   detected      some member fails for good, and every running member ends up without it
 *   undetected    a member fails for good, but stays in a running member's list
 *   split         two connected, running members end up without each other
 *   reunited      two members have declared each other dead, but all lists end up complete */
#include "subjects/gossip/story.h"

#include "check/suspicions.h"

/* --- the lists --- */

static uint32_t all_nodes(const struct story_run *run)
{
    return (2U << run->figure->n_lanes) - 2;
}

void swim_lists_start(struct swim_lists *lists, const struct story_run *run)
{
    *lists = (struct swim_lists){0};
    SWIM_EACH_NODE(run, node)
    {
        lists->latest_event[node] = -INFINITY;
    }
}

bool swim_lists_apply(struct swim_lists *lists, const struct story_run *run,
                      const struct story_event *e)
{
    const Gossip__Belief *belief = STORY_AS(e, gossip__belief);
    const Gossip__Said *said = STORY_AS(e, gossip__said);
    const double latest = lists->latest_event[e->node];
    const bool has_started = isinf(latest) || plan_next_crash(run->plan, e->node, latest) < e->at;
    uint32_t *alive = &lists->alive[e->node], *suspected = &lists->suspected[e->node];
    lists->latest_event[e->node] = e->at;
    if (has_started) {
        *alive = LISTS(run->figure, settings, "seeds=0") ? all_nodes(run) : 1U << e->node;
        *suspected = 0;
    }
    if (said)
        lists->has_left[e->node] = said->rank != GOSSIP__RANK__ALIVE;
    if (belief && figure_lane(run->figure, belief->about)) {
        const uint32_t member = 1U << belief->about;
        *alive = belief->rank == GOSSIP__RANK__ALIVE ? *alive | member : *alive & ~member;
        *suspected =
            belief->rank == GOSSIP__RANK__SUSPECTED ? *suspected | member : *suspected & ~member;
    }
    return has_started;
}

uint32_t swim_removed_by(const struct swim_lists *lists, const struct story_run *run, uint32_t node)
{
    return all_nodes(run) & ~(lists->alive[node] | lists->suspected[node]);
}

/* Older editions also called a death false if its member had restarted but not yet announced its
 * new generation. Hand-ins from those editions keep the credit that this earned. */
static bool was_false_in_its_edition(const struct story_run *run, const struct story_event *e)
{
    const Gossip__Belief *belief = STORY_AS(e, gossip__belief);
    if (!run->plan->edition || run->plan->edition >= EDITION_WITH_ONE_JUDGMENT ||
        plan_outage_at(run->plan, belief->about, e->at))
        return false;
    while (e-- > run->events) {
        const Gossip__Said *said = STORY_AS(e, gossip__said);
        if (said && e->node == belief->about)
            return said->generation == belief->generation;
    }
    return false;
}

bool swim_is_false_death(const struct story_run *run, const struct story_event *e)
{
    const struct episode *episode = suspicions_at(run->suspicions, e->ordinal, UNTIL_DEAD);
    if (!episode || !episode->is_false[UNTIL_DEAD])
        return episode && was_false_in_its_edition(run, e);
    /* The plan shows what the events cannot: a pause that never ends is as good as a crash. */
    const Edit__Fault *outage = plan_outage_at(run->plan, episode->peer, e->at);
    return !outage || isfinite(fault_end(outage));
}

/* --- what happened --- */

struct summary {
    struct story_run *run;
    struct swim_lists lists; /* At the end. */
    uint32_t running;        /* At the end. */
    uint32_t preferred;      /* The member to follow if the verdict allows it. */
    /* Each of these is a set of members, to which this has happened at some time. */
    uint32_t helped, suspected, refuted, declared_dead, wronged;
    uint32_t ever_removed[FIGURE_LANES_MAX + 1]; /* From this node's list. */
    /* By accuser and then by member, the false verdict that the accuser has not taken back. */
    const struct story_event *standing[FIGURE_LANES_MAX + 1][FIGURE_LANES_MAX + 1];
    /* For each member: its first false death, and when it last entered or left a list. */
    const struct story_event *false_death[FIGURE_LANES_MAX + 1];
    double settled_at[FIGURE_LANES_MAX + 1];
    double last_change; /* Of any list. */
};

static void note_belief(struct summary *s, const struct story_event *e, const Gossip__Belief *b)
{
    const uint32_t member = 1U << b->about;
    if (!s->suspected && !s->declared_dead && b->why == GOSSIP__REASON__UNANSWERED)
        story_fact(s->run, true, story_text(s->run, "n%u-notices", e->node));
    s->suspected |= b->rank == GOSSIP__RANK__SUSPECTED ? member : 0;
    s->declared_dead |= b->rank == GOSSIP__RANK__DEAD ? member : 0;
    s->ever_removed[e->node] |= b->rank == GOSSIP__RANK__DEAD ? member : 0;
    if (b->from || !swim_is_false_death(s->run, e))
        return;
    s->standing[e->node][b->about] = e;
    s->false_death[b->about] = s->wronged & member ? s->false_death[b->about] : e;
    s->wronged |= member;
}

/* A restart changes a list too, although no event says so. */
static void follow_list(struct summary *s, const struct story_event *e)
{
    const uint32_t before = swim_removed_by(&s->lists, s->run, e->node);
    (void)swim_lists_apply(&s->lists, s->run, e);
    const uint32_t changed = before ^ swim_removed_by(&s->lists, s->run, e->node);
    for (uint32_t member = 1; changed >> member; member++)
        if (changed >> member & 1) {
            s->settled_at[member] = s->last_change = fmax(0, e->at);
            s->standing[e->node][member] = NULL;
        }
}

static void summarize(struct summary *s)
{
    const struct story_run *run = s->run;
    swim_lists_start(&s->lists, run);
    STORY_EACH(run, e)
    {
        const Gossip__Belief *belief = STORY_AS(e, gossip__belief);
        const Gossip__Said *said = STORY_AS(e, gossip__said);
        const Gossip__Ack *ack = e->received ? STORY_AS(e, gossip__ack) : NULL;
        follow_list(s, e);
        if (belief && figure_lane(run->figure, belief->about))
            note_belief(s, e, belief);
        else if (said && said->cause == GOSSIP__CAUSE__REFUTED)
            s->refuted |= 1U << e->node;
        else if (ack && figure_lane(run->figure, ack->about))
            s->helped |= 1U << ack->about;
    }
    SWIM_EACH_NODE(run, node)
    {
        s->running |= story_is_up_at_end(run, node) && !s->lists.has_left[node] ? 1U << node : 0;
    }
    s->preferred = run->figure->lanes[run->figure->n_lanes - 1]->node;
    for (size_t i = run->plan->n_faults; i-- > 0;) {
        const Edit__Fault *fault = run->plan->faults[i];
        if (fault_has_period(fault) && fault_kind_of(fault) != FAULT_CUT)
            s->preferred = fault->node;
    }
}

static uint32_t choose(const struct summary *s, uint32_t members)
{
    return !members || members >> s->preferred & 1 ? s->preferred
                                                   : 31 - (uint32_t)__builtin_clz(members);
}

/* Returns the running nodes that end up with this member in their lists. */
static uint32_t keepers_of(const struct summary *s, uint32_t member)
{
    uint32_t keepers = 0;
    SWIM_EACH_NODE(s->run, node)
    {
        keepers |= swim_removed_by(&s->lists, s->run, node) >> member & 1 ? 0 : 1U << node;
    }
    return keepers & s->running & ~(1U << member);
}

/* Returns the other running nodes that end up without this member. */
static uint32_t removers_of(const struct summary *s, uint32_t member)
{
    return s->running & ~keepers_of(s, member) & ~(1U << member);
}

/* A member that is cut off removes all others in turn, so the outcast is the one that most lack. */
static uint32_t choose_outcast(const struct summary *s, uint32_t members)
{
    uint32_t outcasts = 0;
    int most = 0;
    SWIM_EACH_NODE(s->run, node)
    {
        const int n = members >> node & 1 ? __builtin_popcount(removers_of(s, node)) : -1;
        if (n >= most) {
            outcasts = (n == most ? outcasts : 0) | 1U << node;
            most = n;
        }
    }
    return choose(s, outcasts);
}

/* Returns the other running nodes that this member can reach in the end. */
static uint32_t peers_of(const struct summary *s, uint32_t member)
{
    const struct story_run *run = s->run;
    uint32_t peers = 0;
    SWIM_EACH_NODE(run, node)
    {
        if (plan_partition_at(run->figure, run->plan, member, node, INFINITY) < 0)
            peers |= 1U << node;
    }
    return peers & s->running & ~(1U << member);
}

/* Each of these is a set of members. */
struct ending {
    uint32_t undetected; /* It has failed, but some node keeps it. */
    uint32_t split;      /* It and a peer have removed each other. */
    uint32_t disputed;   /* Some of its peers keep it, and others do not. */
    uint32_t excluded;   /* It is running, but some node has removed it. */
    uint32_t estranged;  /* It and another node have each removed the other at some time. */
};

static struct ending compare_lists(const struct summary *s)
{
    struct ending end = {0};
    SWIM_EACH_NODE(s->run, node)
    {
        const uint32_t member = 1U << node, keepers = keepers_of(s, node);
        const uint32_t peers = peers_of(s, node);
        if (!(s->running & member)) {
            end.undetected |= keepers ? member : 0;
            continue;
        }
        end.split |= peers & ~keepers & swim_removed_by(&s->lists, s->run, node) ? member : 0;
        end.disputed |= peers & keepers && peers & ~keepers ? member : 0;
        end.excluded |= s->running & ~member & ~keepers ? member : 0;
        SWIM_EACH_NODE(s->run, other)
        {
            if (s->ever_removed[node] >> other & 1 && s->ever_removed[other] & member)
                end.estranged |= member;
        }
    }
    return end;
}

/* --- the verdict --- */

static bool are_several(uint32_t nodes)
{
    return nodes & (nodes - 1);
}

static void explain_false_death(struct story_run *run, const struct story_event *death)
{
    const Gossip__Belief *belief = STORY_AS(death, gossip__belief);
    const char *accuser = story_name(run, death->node), *name = story_name(run, belief->about);
    if (belief->why == GOSSIP__REASON__UNANSWERED)
        story_cause(run, "%s gets no ack from %s in time, and takes that for a crash at %s.",
                    accuser, name, story_ms(run, death->at));
    else
        story_cause(run, "Nothing clears %s's suspicion of %s, so it times out at %s.", accuser,
                    name, story_ms(run, death->at));
}

/* A verdict that has been taken back does not explain how the lists end. */
static void explain_exclusion(const struct summary *s, uint32_t member, uint32_t accusers)
{
    const struct story_event *first = NULL;
    SWIM_EACH_NODE(s->run, node)
    {
        const struct story_event *death = accusers >> node & 1 ? s->standing[node][member] : NULL;
        first = death && (!first || death < first) ? death : first;
    }
    if (first)
        explain_false_death(s->run, first);
}

/* The lists never become right. Returns 0 if they do. */
static uint32_t conclude_stalled(const struct summary *s, const struct ending *end)
{
    struct story_run *run = s->run;
    const uint32_t lists_differ = end->split ? end->split : end->disputed;
    if (!end->undetected && !lists_differ)
        return 0;
    const uint32_t member = choose(s, end->undetected ? end->undetected : lists_differ);
    const uint32_t keepers = keepers_of(s, member), others = peers_of(s, member) & ~keepers;
    const char *name = story_name(run, member);
    if (are_several(end->undetected)) {
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "never detected|never",
                       "%s have stopped, but **each stays in a running node's list.**",
                       story_names(run, end->undetected));
        return member;
    }
    if (end->undetected) {
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "never detected|never",
                       "%s has stopped, but %s **never %s it dead.**", name,
                       story_names(run, keepers), are_several(keepers) ? "declare" : "declares");
        return member;
    }
    if (end->split)
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "split for good|split",
                       "The cluster **stays split:** %s is considered dead by %s, although the "
                       "network connects them.",
                       name, story_names(run, others));
    else
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "lists never agree|differ",
                       "The lists **never agree:** %s is considered dead by %s, but not by %s.",
                       name, story_names(run, others), story_names(run, keepers));
    explain_exclusion(s, member, others);
    return member;
}

static uint32_t conclude_false_death(const struct summary *s, const struct ending *end)
{
    struct story_run *run = s->run;
    const uint32_t lasting = s->wronged & end->excluded;
    const uint32_t member = lasting ? choose_outcast(s, lasting) : choose(s, s->wronged);
    const char *name = story_name(run, member);
    const char *accuser = story_name(run, s->false_death[member]->node);
    if (lasting)
        story_conclude(
            run, EDIT__VERDICT__SAFE, TONE_FAULT, "wrongly removed|removed",
            "%s is running, but **it is declared dead,** and is still considered dead by %s.", name,
            story_names(run, removers_of(s, member)));
    else if (end->estranged >> member & 1 && !end->excluded && s->running == all_nodes(run))
        story_conclude(
            run, EDIT__VERDICT__SAFE, TONE_FAULT, "splits, then reunites|reunites",
            "Running members **declare each other dead,** but the cluster reunites by %s.",
            story_ms(run, s->last_change));
    else if (s->running >> member & 1)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_FAULT, "removed, then back|back",
                       "%s **wrongly declares %s dead,** but %s is considered alive again by %s.",
                       accuser, name, name, story_ms(run, s->settled_at[member]));
    else
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_FAULT, "removed too early|early",
                       "%s **declares %s dead** before %s has failed.", accuser, name, name);
    if (lasting)
        explain_exclusion(s, member, removers_of(s, member));
    else
        explain_false_death(run, s->false_death[member]);
    return member;
}

static uint32_t conclude_accurate(const struct summary *s, const struct ending *end)
{
    struct story_run *run = s->run;
    const uint32_t failed = all_nodes(run) & ~s->running;
    const uint32_t cases[] = {end->excluded, failed, s->declared_dead, s->suspected, s->helped};
    uint32_t members = 0;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0] && !members; i++)
        members = cases[i];
    const uint32_t member = end->excluded ? choose_outcast(s, members) : choose(s, members);
    const char *name = story_name(run, member), *names = story_names(run, members);
    const bool is_one = !are_several(members);
    double settled_at = 0;
    SWIM_EACH_NODE(run, node)
    {
        settled_at = members >> node & 1 ? fmax(settled_at, s->settled_at[node]) : settled_at;
    }
    if (!s->running)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_IDLE, "all down", "**No node is left.**");
    else if (end->excluded)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_CONTROL, "stays out",
                       "%s is running, but it is **still considered dead** by %s.", name,
                       story_names(run, removers_of(s, member)));
    else if (failed)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_CONTROL, "failure detected|detected",
                       "%s %s stopped, and **every running node considers %s dead** by %s.", names,
                       is_one ? "has" : "have", is_one ? "it" : "them", story_ms(run, settled_at));
    else if (s->declared_dead)
        story_conclude(
            run, EDIT__VERDICT__SAFE, TONE_CONTROL, "detected, then back|back", "%s %s.", names,
            is_one ? "is declared dead after its crash, and **rejoins** after its restart"
                   : "are declared dead after their crashes, and **rejoin** later");
    else if (s->suspected)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "suspicion cleared|cleared",
                       "%s %s cleared** in time.", names,
                       is_one ? "is suspected, but **the suspicion is"
                              : "are suspected, but **the suspicions are");
    else if (s->helped)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_REQUEST, "helper gets through|helper",
                       "A ping to %s gets no ack in time, but **a helper reaches %s.**", name,
                       name);
    else
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_BEAT, "nothing changes|no change",
                       "Every node **keeps all %zu members** in its list.", run->figure->n_lanes);
    return member;
}

uint32_t swim_conclude(struct story_run *run)
{
    struct summary s = {.run = run};
    summarize(&s);
    const struct ending end = compare_lists(&s);
    story_fact(run, s.suspected, "suspicion");
    story_fact(run, s.refuted, "refuted");
    story_fact(run, s.helped, "indirect");
    story_fact(run, s.wronged, "false-death");
    story_fact(run, s.running && s.running != all_nodes(run) && !end.undetected, "detected");
    story_fact(run, end.undetected, "undetected");
    story_fact(run, end.split, "split");
    story_fact(run, end.estranged && !end.excluded, "reunited");
    if (run->violation) {
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "numbers reused|reused",
                       "The nodes **cannot tell old claims from new ones.**");
        return s.preferred;
    }
    const uint32_t member = conclude_stalled(&s, &end);
    if (member)
        return member;
    return s.wronged ? conclude_false_death(&s, &end) : conclude_accurate(&s, &end);
}
