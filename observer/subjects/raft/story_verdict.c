/* Reads the verdict from the roles, logs and answers that the picture shows. A run is unsafe if a
 * term has two leaders or a committed entry is contradicted, and stalled if it cannot commit. */
#include "subjects/raft/story_state.h"

#include <string.h>

static const char *name(const struct tale *t, uint32_t node)
{
    return story_name(t->run, node);
}

static const char *entry_text(const struct tale *t, const struct tale_entry *entry)
{
    return entry->request ? story_text(t->run, "%s's entry", entry->label)
                          : story_text(t->run, "an entry from term %u", (unsigned)entry->term);
}

static const char *describe_victory(const struct tale *t, const struct tale_moment *election)
{
    return story_text(t->run, "%s term %u", election->is_unelected ? "takes over in" : "wins",
                      (unsigned)election->term);
}

/* --- unsafe runs. Each of the first three functions returns a sentence, or NULL. --- */

static const char *tell_two_leaders(const struct tale *t)
{
    struct story_run *run = t->run;
    for (const struct tale_moment *b = t->elections; b < t->elections + t->n_elections; b++)
        for (const struct tale_moment *a = t->elections; a < b; a++) {
            if (a->term != b->term)
                continue;
            if (t->forgetting.node && t->forgetting.term == a->term)
                story_cause(run, "%s restarts without its vote for %s, and votes again.",
                            name(t, t->forgetting.node), name(t, t->forgetting.other));
            else if (t->second_vote.node && t->second_vote.term == a->term)
                story_cause(run, "%s votes twice in one term.", name(t, t->second_vote.node));
            else if (b->is_unelected && a->node != b->node)
                story_cause(run, "%s has not heard of %s's term when it takes over.",
                            name(t, b->node), name(t, a->node));
            story_fact(run, true, "two-leaders");
            story_ring(run, a->node, a->at);
            story_ring(run, b->node, b->at);
            if (a->node == b->node)
                return story_text(run, "%s %s twice.", name(t, a->node), describe_victory(t, b));
            return story_text(run, "%s both lead term %u.",
                              story_names(run, 1U << a->node | 1U << b->node), (unsigned)a->term);
        }
    return NULL;
}

static const char *tell_lost_entry(const struct tale *t)
{
    struct story_run *run = t->run;
    const struct tale_commit *lost = NULL;
    const struct tale_moment *winner = NULL;
    for (const struct tale_commit *c = t->commits; c < t->commits + t->n_commits; c++)
        for (const struct tale_moment *e = t->elections; e < t->elections + t->n_elections; e++)
            if (e->term > c->first.term && !tale_log_has(e->entry, c->first.entry) &&
                (!lost || (!lost->first.entry->request && c->first.entry->request))) {
                lost = c;
                winner = e;
            }
    if (!lost)
        return NULL;
    const char *entry = entry_text(t, lost->first.entry);
    if (!tale_is_majority(t, lost->holders))
        story_cause(run, "Only %s had %s when it was committed.", story_names(run, lost->holders),
                    entry);
    else if (winner->is_unelected)
        story_cause(run, "%s was on a majority, but %s does not wait for votes.", entry,
                    name(t, winner->node));
    else if (lost->is_inherited)
        story_cause(run, "%s was on a majority, but it kept its old term.", entry);
    else
        story_cause(run, "%s was on a majority, but the voters let %s win without it.", entry,
                    name(t, winner->node));
    return story_text(run, "%s commits %s, but %s %s without it.", name(t, lost->first.node), entry,
                      name(t, winner->node), describe_victory(t, winner));
}

static const char *tell_disagreement(const struct tale *t)
{
    for (const struct tale_commit *b = t->commits; b < t->commits + t->n_commits; b++)
        for (const struct tale_commit *a = t->commits; a < b; a++) {
            if (a->first.entry->index != b->first.entry->index)
                continue;
            const char *both = story_names(t->run, 1U << a->first.node | 1U << b->first.node);
            if (t->is_leaderless)
                return story_text(t->run, "%s put the requests in different orders.", both);
            if (a->first.entry->request != b->first.entry->request)
                story_cause(t->run, "%s treats %s as committed, although it differs from %s.",
                            name(t, b->first.node), entry_text(t, b->first.entry),
                            entry_text(t, a->first.entry));
            return story_text(t->run, "%s %s different entries at the same index.", both,
                              a->first.node == b->first.node ? "applies" : "apply");
        }
    return NULL;
}

static void conclude_unsafe(const struct tale *t)
{
    struct story_run *run = t->run;
    const char *twins = tell_two_leaders(t), *lost = twins ? NULL : tell_lost_entry(t);
    const char *how = twins ? twins : (lost ? lost : tell_disagreement(t));
    how = how ? how : "The servers disagree about the committed entries.";
    const int buyers = __builtin_popcount(t->told_yes);
    /* Hand-ins from the first edition have earned their points with any rival sale. */
    const bool is_hand_in = run->plan->edition == PLAN_FIRST_EDITION;
    story_fact(run, buyers > 1 || (is_hand_in && t->has_rival_sale), "sold-twice");
    if (buyers > 1)
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "sold twice|twice",
                       "%s **The %s is sold %s.**", how, t->item,
                       buyers > 2 ? story_text(run, "%d times", buyers) : "twice");
    else if (twins)
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "two leaders|two",
                       "%s **Election safety is violated.**", how);
    else
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT,
                       lost ? "commit lost|lost" : "logs disagree|disagree",
                       "%s **A commit is no longer final.**", how);
}

/* --- what happened in a run that is safe or stalled --- */

/* Returns the set of servers that can talk to this one at the end, including itself. */
static uint32_t companions(const struct tale *t, uint32_t node)
{
    const struct story_run *run = t->run;
    uint32_t nodes = 0;
    TALE_EACH_NODE(t, other)
    {
        if (story_is_up_at_end(run, node) && story_is_up_at_end(run, other) &&
            (other == node || plan_partition_at(run->figure, run->plan, node, other, run->now) < 0))
            nodes |= 1U << other;
    }
    return nodes;
}

static bool had_leader(const struct tale *t, uint64_t term)
{
    for (size_t i = 0; i < t->n_elections; i++)
        if (t->elections[i].term == term)
            return true;
    return false;
}

static const char *tell_entries(const struct tale *t, uint32_t leader)
{
    for (size_t i = 0; i < t->n_on_majority; i++) {
        const struct tale_entry *entry = t->on_majority[i].entry;
        if (!tale_log_has(t->servers[leader].log, entry) && !tale_commit_of(t, entry)) {
            story_fact(t->run, true, "overwritten");
            return story_text(t->run, "%s reaches a majority uncommitted, and is overwritten. ",
                              entry_text(t, entry));
        }
    }
    for (const struct tale_commit *c = t->commits; c < t->commits + t->n_commits; c++)
        if (c->heir && c->first.entry->request && !t->refusal.node)
            return story_text(t->run,
                              "No follower hears of %s's commit, but %s has the entry and "
                              "wins. ",
                              name(t, c->first.node), name(t, c->heir));
    return NULL;
}

/* Returns the most telling part of the run as a sentence with a space after it, or "". */
static const char *tell_opening(const struct tale *t, uint32_t leader)
{
    struct story_run *run = t->run;
    const struct tale_moment *won = NULL;
    for (size_t i = 0; i < t->n_elections; i++)
        if (t->elections[i].node == leader && t->elections[i].at >= 0)
            won = &t->elections[i];
    const char *entries = tell_entries(t, leader);
    if (entries)
        return entries;
    if (!won && t->failed_pre_vote.node)
        return story_text(run, "%s's pre-vote fails, so %s stays the leader. ",
                          name(t, t->failed_pre_vote.other), name(t, leader));
    if (!won)
        return "";
    const char *verb = describe_victory(t, won);
    const char *wins = story_text(run, "%s %s", name(t, leader), verb);
    const struct tale_moment *d = &t->deposition;
    if (d->node && d->at < won->at && !(had_leader(t, d->term) && had_leader(t, d->term - 1)))
        return story_text(run, "%s's higher term forces %s to step down, and %s. ",
                          name(t, d->other), name(t, d->node), wins);
    if (t->refusal.node && t->refusal.at < won->at && story_shows(run, "entry-terms"))
        return story_text(run, "%s refuses to vote for %s, and %s. ", name(t, t->refusal.node),
                          name(t, t->refusal.other), t->refusal.node == leader ? verb : wins);
    if (t->split_vote.node && t->split_vote.at < won->at && !had_leader(t, t->split_vote.term))
        return story_text(run, "After a split vote, %s. ", wins);
    if (t->rejection.other == leader && story_shows(run, "progress"))
        return story_text(run, "%s and repairs %s's log. ", wins, name(t, t->rejection.node));
    return story_text(run, "%s. ", wins);
}

/* Returns false if the leader has committed everything. */
static bool conclude_uncommitted(const struct tale *t, uint32_t leader, const char *opening)
{
    struct story_run *run = t->run;
    const struct tale_server *s = &t->servers[leader];
    const struct tale_entry *stuck = NULL;
    for (const struct tale_entry *x = s->log; x && x->index > s->commit; x = x->previous)
        if (!tale_commit_of(t, x) && (x->request || (!stuck && x->term == s->term)))
            stuck = x;
    if (!stuck)
        return false;
    const uint32_t absent = ((2U << run->figure->n_lanes) - 2) & ~companions(t, leader);
    const char *entry = entry_text(t, stuck);
    if (s->log->term < s->term)
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "waits for a request|waits",
                       "%s**%s waits for a new request.**", opening, entry);
    else
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "never commits|stalls",
                       "%s leads a majority, but waits%s%s. **It cannot commit %s.**",
                       name(t, leader), absent ? " for " : "", story_names(run, absent), entry);
    return true;
}

static void conclude_sale(const struct tale *t, const char *opening)
{
    struct story_run *run = t->run;
    const Edit__Request *buyer = t->first_sale;
    const char *who = tale_client(buyer), *rest = ".**";
    const char *labels = story_text(run, "%s's %s|%s", who, t->item, who);
    const bool is_told = t->told_yes & tale_request_bit(t, buyer);
    for (size_t i = run->figure->n_requests; i-- > 0;)
        if (t->told_no >> i & 1 && run->figure->requests[i] != buyer)
            rest = story_text(run, ",** and %s hears “sold out”.",
                              tale_client(run->figure->requests[i]));
    story_fact(run, true, "sold");
    story_fact(run, !is_told, "buyer-not-told");
    if (is_told)
        story_conclude(run, EDIT__VERDICT__SAFE, tale_tone(t, buyer), labels,
                       "%s**%s gets the %s%s", opening, who, t->item, rest);
    else
        story_conclude(run, EDIT__VERDICT__SAFE, tale_tone(t, buyer), labels,
                       "%s**The %s is %s's,** but %s is never told so.", opening, t->item, who,
                       who);
}

static void conclude_read(const struct tale *t)
{
    struct story_run *run = t->run;
    const struct tale_call *read = t->read;
    const char *reader = tale_client(read->request);
    const bool is_deserted = t->servers[read->node].role == TALE_LEADER &&
                             story_is_up_at_end(run, read->node) &&
                             !tale_is_majority(t, companions(t, read->node));
    if (read->is_stale)
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "stale read|stale",
                       "%s asks after the sale is acknowledged, but hears that the %s is still for "
                       "sale. **The read is stale.**",
                       reader, t->item);
    else if (!read->result)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_BEAT, "no answer|none",
                       "**%s gets no answer** from %s%s.", reader, name(t, read->node),
                       is_deserted ? ", which cannot confirm that it still leads" : "");
    else if (read->is_after_sale)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "sees the sale|sold",
                       "**%s hears that the %s is sold.**", reader, t->item);
    else if (strcmp(read->result, "sold") == 0)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "sees the sale|sold",
                       "**%s hears that the %s is sold.** The sale is committed, although it has "
                       "not been acknowledged when %s asks.",
                       reader, t->item, reader);
    else
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_REQUEST, "before the sale|early",
                       "**%s hears “%s”,** which is allowed, because no sale has been "
                       "acknowledged when %s asks.",
                       reader, read->result, reader);
}

/* With one broken link, every server can still reach a majority, so no leader needs replacing.
 * Returns false unless that has happened repeatedly, or has left the cluster without a leader. */
static bool conclude_disrupted(const struct tale *t)
{
    struct story_run *run = t->run;
    const struct tale_moment *d = &t->deposition, *next = t->elections;
    const struct tale_moment *end = t->elections + t->n_elections;
    if (!run->figure->cuts_one_link || !d->node)
        return false;
    story_fact(run, true, "deposed");
    if (t->n_depositions > 1) {
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_FAULT, "leaders deposed|deposed",
                       "Every server can reach a majority, but the elections keep raising the "
                       "term. **A leader is forced to step down %zu times.**",
                       t->n_depositions);
        return true;
    }
    while (next < end && next->term < d->term)
        next++;
    if (next == end || next->at < d->at)
        return false;
    story_conclude(run, EDIT__VERDICT__SAFE, TONE_FAULT, "leader deposed|deposed",
                   "%s can reach a majority, but a higher term forces it to step down. **There is "
                   "no leader for %s,** until %s wins term %u.",
                   name(t, d->node), story_ms(run, next->at - d->at), name(t, next->node),
                   (unsigned)next->term);
    return true;
}

static void conclude_safe(const struct tale *t, const char *opening)
{
    if (t->first_sale)
        conclude_sale(t, opening);
    else if (t->item)
        story_conclude(t->run, EDIT__VERDICT__SAFE, TONE_BEAT, "unsold",
                       "%s**The %s is still unsold,** and nobody was promised it.", opening,
                       t->item);
    else
        story_conclude(t->run, EDIT__VERDICT__SAFE, TONE_DATA, "safe",
                       "%s**No committed entry is lost.**", opening);
}

/* These facts are about the first commit of a request. */
static void add_commit_facts(const struct tale *t)
{
    const Edit__Figure *figure = t->run->figure;
    const struct tale_commit *c = t->commits;
    while (c < t->commits + t->n_commits && !c->first.entry->request)
        c++;
    if (c == t->commits + t->n_commits)
        return;
    const double round_trip = 2 * (figure->latency_ms + figure->jitter_ms + figure->sync_ms) +
                              (double)(figure->n_lanes * figure->send_ms);
    const bool is_prompt = c->first.at <= c->first.entry->appended_at + round_trip + 1;
    story_fact(t->run, is_prompt, "one-round-trip");
    story_fact(t->run, (size_t)__builtin_popcount(c->holders) < figure->n_lanes, "copy-missing");
}

/* Returns a leader that is still up at the end and has committed without a majority, or 0. */
static uint32_t find_lone_committer(const struct tale *t)
{
    for (const struct tale_commit *c = t->commits; c < t->commits + t->n_commits; c++) {
        const uint32_t node = c->first.node;
        if (!tale_is_majority(t, c->holders) && t->servers[node].role == TALE_LEADER &&
            story_is_up_at_end(t->run, node))
            return node;
    }
    return 0;
}

void tale_conclude(const struct tale *t)
{
    struct story_run *run = t->run;
    uint32_t majority = 0, leader = 0;
    TALE_EACH_NODE(t, node)
    {
        if (!tale_is_majority(t, companions(t, node)))
            continue;
        majority = companions(t, node);
        if (t->servers[node].role == TALE_LEADER &&
            (!leader || t->servers[node].term > t->servers[leader].term))
            leader = node;
    }
    add_commit_facts(t);
    const bool is_unsafe = run->violation || t->has_rival_sale;
    if (t->read && (t->read->is_stale || !is_unsafe)) {
        conclude_read(t);
    } else if (is_unsafe) {
        conclude_unsafe(t);
    } else if (conclude_disrupted(t)) {
        return;
    } else if (t->is_leaderless) {
        conclude_safe(t, "");
    } else if (!majority && find_lone_committer(t)) {
        conclude_safe(t, story_text(run, "No majority can talk, but %s commits alone. ",
                                    name(t, find_lone_committer(t))));
    } else if (!majority) {
        story_conclude(
            run, EDIT__VERDICT__STALLED, TONE_VOTE, "no majority|stalls",
            "No majority of the servers can talk, so **nothing more can be committed.**");
    } else if (!leader) {
        story_fact(run, true, "no-leader");
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "no leader|stalls",
                       "%s can talk, but no candidate gets the votes that it needs. **The cluster "
                       "has no leader.**",
                       story_names(run, majority));
    } else {
        const char *opening = tell_opening(t, leader);
        if (!conclude_uncommitted(t, leader, opening))
            conclude_safe(t, opening);
    }
}
