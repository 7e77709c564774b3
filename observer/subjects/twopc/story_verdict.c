/* Judges an editable run of two-phase commit from the states that story.c has drawn. */
#include "subjects/twopc/story_internal.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

enum { SENTENCE_MAX = 120 };

uint32_t twopc_nodes_in(const struct txn *txn, unsigned states)
{
    uint32_t nodes = 0;
    for (uint32_t node = 1; node < NODES; node++)
        nodes |= txn->parts[node].state & states ? 1U << node : 0;
    return nodes;
}

const char *twopc_dollars(const struct story_run *run, int64_t amount)
{
    return story_text(run, "%s$%" PRIu64, amount < 0 ? "−" : "",
                      amount < 0 ? -(uint64_t)amount : (uint64_t)amount);
}

/* --- words --- */

static bool are_several(uint32_t nodes)
{
    return nodes & (nodes - 1);
}

/* Names the banks, followed by the verb that agrees with their number. */
static const char *banks_do(const struct ledger *l, uint32_t nodes, const char *one,
                            const char *several)
{
    const int n = __builtin_popcount(nodes);
    int all = 0;
    for (uint32_t node = 1; node < NODES; node++)
        all += l->banks[node].has_accounts;
    if (n == 2 && all == 2)
        return story_text(l->run, "both banks %s", several);
    if (n > 2)
        return story_text(l->run, "%s%d banks %s", n == all ? "all " : "", n, several);
    return story_text(l->run, "%s %s", story_names(l->run, nodes), n > 1 ? several : one);
}

static const char *name_txn(const struct ledger *l, const struct txn *txn)
{
    static const char *const ordinals[] = {"first", "second", "third", "fourth", "fifth", "sixth"};
    size_t before = 0, alike = 0;
    for (size_t i = 0; i < l->n_txns; i++) {
        before = l->txns[i] == txn ? alike : before;
        alike += strcmp(l->txns[i]->noun, txn->noun) == 0;
    }
    if (before >= sizeof ordinals / sizeof ordinals[0])
        return story_text(l->run, "a later %s", txn->noun);
    return story_text(l->run, "the %s%s%s", alike > 1 ? ordinals[before] : "", alike > 1 ? " " : "",
                      txn->noun);
}

static const char *then(const struct story_run *run, const char *first, const char *second)
{
    return story_text(run, "%s %c%s", first, toupper((unsigned char)*second), second + 1);
}

/* Returns 0 for the empty set. */
static uint32_t first_of(uint32_t nodes)
{
    return nodes ? (uint32_t)__builtin_ctz(nodes) : 0;
}

static uint32_t running_nodes(const struct story_run *run)
{
    uint32_t nodes = 0;
    for (uint32_t node = 1; node < NODES; node++)
        nodes |= story_is_up_at_end(run, node) ? 1U << node : 0;
    return nodes;
}

/* --- unsafe runs --- */

static void explain_split(const struct ledger *l, const struct txn *txn)
{
    struct story_run *run = l->run;
    const uint32_t guesser = first_of(txn->guessed ? txn->guessed : txn->gave_up);
    const uint32_t loser = first_of(twopc_nodes_in(txn, PART_LOST));
    const uint32_t refuser = first_of(twopc_nodes_in(txn, PART_ABORTED) & txn->overdrawn);
    if (loser)
        story_cause(run, "%s restarts without the update, so it has nothing to commit.",
                    story_name(run, loser));
    else if (refuser)
        story_cause(run, "%s has insufficient funds, so it refuses.", story_name(run, refuser));
    else if (guesser)
        story_cause(run, "%s stops waiting, and %s on its own.", story_name(run, guesser),
                    txn->parts[guesser].state == PART_COMMITTED ? "commits" : "aborts");
    else if (txn->is_forgotten)
        story_cause(run, "%s restarts with no record of %s, so it gives its default answer.",
                    story_name(run, txn->coordinator), name_txn(l, txn));
}

/* Returns the money that a payment has created or destroyed, or 0 if that is not settled. */
static int64_t missing_balance(const struct txn *txn)
{
    uint64_t all = 0, applied = 0;
    for (uint32_t node = 1; node < NODES; node++) {
        all += (uint64_t)txn->parts[node].by;
        applied += txn->parts[node].state == PART_COMMITTED ? (uint64_t)txn->parts[node].by : 0;
    }
    return all == 0 && !twopc_nodes_in(txn, PART_OPEN) ? (int64_t)applied : 0;
}

static void conclude_split(const struct ledger *l, const struct txn *txn)
{
    struct story_run *run = l->run;
    const uint32_t committed = twopc_nodes_in(txn, PART_COMMITTED);
    const uint32_t undone = twopc_nodes_in(txn, PART_UNDONE);
    const int64_t drift = missing_balance(txn);
    const bool have_aborted = twopc_nodes_in(txn, PART_ABORTED) == undone;
    const char *others = have_aborted ? banks_do(l, undone, "aborts", "abort")
                                      : banks_do(l, undone, "does not", "do not");
    const bool is_told_yes = txn->answer && strcmp(txn->answer, "failed") != 0;
    explain_split(l, txn);
    story_fact(run, txn->guessed & committed, "guessed-commit");
    story_fact(run, txn->guessed & undone, "guessed-abort");
    story_fact(run, committed && undone, "disagree");
    story_fact(run, drift != 0, drift < 0 ? "vanishes" : "appears");
    if (committed && undone && drift != 0) {
        const char *amount = twopc_dollars(run, drift), *size = strchr(amount, '$');
        const char *harm = story_text(run, "%s %s", size, drift < 0 ? "vanishes" : "appears");
        if (l->total)
            l->total->tone = EDIT__TONE__FAULT;
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT,
                       story_text(run, "%s|%s%s", harm, drift > 0 ? "+" : "", amount),
                       "%s, but %s. **%s%s.**", banks_do(l, committed, "commits", "commit"), others,
                       harm, drift < 0 ? "" : " from nowhere");
    } else if (committed && undone) {
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "banks disagree|disagree|≠",
                       "The banks **disagree:** %s, but %s.",
                       banks_do(l, committed, "commits", "commit"), others);
    } else if (txn->answer && (is_told_yes ? undone : committed)) {
        const char *failure =
            have_aborted ? others : banks_do(l, undone, "does not commit", "fail to commit");
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "wrong answer|wrong|≠",
                       "%s is told “%s”, but **%s.**", txn->client, txn->answer,
                       is_told_yes ? failure : banks_do(l, committed, "commits", "commit"));
    } else {
        const uint32_t yes = txn->ever_committed, no = txn->ever_undone & ~yes;
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "nodes disagree|disagree|≠",
                       "%s **has two outcomes:** it commits at %s, and is %s%s.", name_txn(l, txn),
                       story_names(run, yes), no ? "undone at " : "then undone",
                       story_names(run, no));
    }
}

/* --- stalled runs --- */

static void conclude_blocked(const struct ledger *l, const struct txn *txn, uint32_t stuck)
{
    struct story_run *run = l->run;
    const uint32_t in_doubt = stuck & twopc_nodes_in(txn, PART_IN_DOUBT);
    const bool is_repaired = plan_is_repaired(run->plan);
    if (!in_doubt) {
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "waits for good|waits",
                       "%s not voted, and **%s for good.**", banks_do(l, stuck, "has", "have"),
                       are_several(stuck) ? "wait" : "waits");
        return;
    }
    story_fact(run, are_several(in_doubt), "several-blocked");
    story_fact(run, is_repaired, "blocked-although-repaired");
    if (plan_has_flaw(run->figure, run->plan, "never-ask") && is_repaired)
        story_cause(run, "A bank in doubt never asks for the outcome, so it never learns it.");
    story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE, "blocks for good|blocks",
                   "%s **blocked for good,** %s.", banks_do(l, in_doubt, "is", "are"),
                   is_repaired             ? "although every fault has ended"
                   : are_several(in_doubt) ? "with their accounts locked"
                                           : "with its account locked");
}

/* --- safe runs --- */

static Twopc__Outcome outcome_of(const struct txn *txn)
{
    if (txn->decision)
        return txn->decision->outcome;
    if (twopc_nodes_in(txn, PART_COMMITTED))
        return TWOPC__OUTCOME__COMMITTED;
    return txn->is_forgotten || twopc_nodes_in(txn, PART_UNDONE) ? TWOPC__OUTCOME__ABORTED
                                                                 : TWOPC__OUTCOME__OPEN;
}

static const char *verb_of(const struct txn *txn)
{
    return outcome_of(txn) == TWOPC__OUTCOME__COMMITTED ? "commits" : "aborts";
}

/* Returns a clause that can precede "so it aborts", or NULL. */
static const char *reason_to_abort(const struct ledger *l, const struct txn *txn)
{
    struct story_run *run = l->run;
    const Twopc__Decided *m = txn->decision;
    const uint32_t node = m && m->n_nodes ? m->nodes[0] % NODES : 0;
    const bool overdraws = txn->overdrawn >> node & 1, gave_up = txn->gave_up >> node & 1;
    const char *bank = story_name(run, node), *coordinator = story_name(run, txn->coordinator);
    if (!m || m->why == TWOPC__REASON__NO_RECORD) {
        const uint32_t quitter = first_of(txn->gave_up);
        if (txn->was_undecided)
            return story_text(run, "%s restarts and finds its list of banks but no decision",
                              coordinator);
        if (txn->is_forgotten && !txn->is_local && (m || !quitter))
            return story_text(run, "%s restarts with no record of a decision", coordinator);
        return quitter ? story_text(run, "%s times out before voting", story_name(run, quitter))
                       : NULL;
    }
    story_fact(run, m->why == TWOPC__REASON__VOTED_NO && overdraws && !txn->one_phase,
               "insufficient-funds");
    if (m->why == TWOPC__REASON__VOTED_NO && overdraws)
        return story_text(
            run, txn->one_phase ? "the funds are insufficient" : "%s votes NO for lack of funds",
            bank);
    if (m->why == TWOPC__REASON__VOTED_NO && (gave_up || txn->parts[node].state == PART_LOST))
        return story_text(run, "%s has %s and votes NO", bank,
                          gave_up ? "timed out" : "lost the update");
    if (m->why == TWOPC__REASON__VOTED_NO)
        return story_text(run, "%s votes NO", bank);
    if (m->why == TWOPC__REASON__NO_VOTE && txn->gave_up_first)
        return story_text(run, "%s times out before voting",
                          story_name(run, first_of(txn->gave_up_first)));
    if (m->why == TWOPC__REASON__WORK_FAILED && txn->waited >> node & 1)
        return "a lock is not released in time";
    /* The bank's answer may have arrived during the pause, and be waiting unread. */
    if ((m->why == TWOPC__REASON__NO_VOTE || m->why == TWOPC__REASON__WORK_FAILED) &&
        plan_outage_at(run->plan, txn->coordinator, txn->decided_at - 1))
        return story_text(run, "%s times out as its pause ends", coordinator);
    if (m->why == TWOPC__REASON__NO_VOTE)
        return story_text(run, "no vote from %s arrives in time", bank);
    if (m->why == TWOPC__REASON__WORK_FAILED && node)
        return story_text(run, "no reply from %s arrives in time", bank);
    return m->why == TWOPC__REASON__DEADLOCKED ? "there is a deadlock" : NULL;
}

static void add_facts(struct story_run *run, const struct txn *txn, bool commits)
{
    bool all_voted_yes = twopc_nodes_in(txn, PART_ABORTED);
    for (const struct part *part = txn->parts; part < txn->parts + NODES; part++)
        all_voted_yes &= part->state == PART_NONE || part->doubt_from != 0;
    const double crash = plan_next_crash(run->plan, txn->coordinator, 0);
    story_fact(run, true, verb_of(txn));
    story_fact(run, all_voted_yes, "aborts-despite-yes");
    story_fact(run, txn->gave_up_first, "participant-timeout");
    story_fact(run, txn->waited, "lock-wait");
    story_fact(run, commits && txn->was_found_in_log && txn->first_commit_left > crash,
               "logged-not-sent");
}

static const char *describe_safe(const struct ledger *l, const struct txn *txn)
{
    struct story_run *run = l->run;
    const bool commits = outcome_of(txn) == TWOPC__OUTCOME__COMMITTED;
    const char *name = name_txn(l, txn), *verb = verb_of(txn);
    const char *reason = commits ? NULL : reason_to_abort(l, txn);
    const uint32_t absent = twopc_nodes_in(txn, PART_OPEN);
    const uint32_t waiter = first_of(txn->waited);
    const uint32_t asker = first_of(txn->asked & ~absent);
    const uint32_t survivor = first_of(txn->recovered & twopc_nodes_in(txn, PART_COMMITTED));
    add_facts(run, txn, commits);

    if (txn->guessed)
        return story_text(run, "%s without knowing the outcome. This time, no node disagrees.",
                          banks_do(l, txn->guessed, commits ? "**commits**" : "**aborts**",
                                   commits ? "**commit**" : "**abort**"));
    if (waiter && (commits || txn->overdrawn))
        return story_text(run, "%s waits %s for the lock, and then **%s%s.**", name,
                          story_ms(run, txn->parts[waiter].wait_ms), verb,
                          commits ? "" : " for lack of funds");
    if (absent && commits)
        return story_text(run, "%s **commits,** but %s to apply it.", name,
                          banks_do(l, absent, "never returns", "never return"));
    if (survivor)
        return story_text(
            run, "%s restarts, finds its prepare record and learns the outcome, so %s **commits.**",
            story_name(run, survivor), name);
    if (asker && story_shows(run, "blocking"))
        return story_text(run, "%s **%s,** but %s is in doubt for %s.", name, verb,
                          story_name(run, asker),
                          story_ms(run, txn->parts[asker].doubt_to - txn->parts[asker].doubt_from));
    if (commits && txn->was_found_in_log)
        reason = story_text(run, "%s restarts and finds its commit record",
                            story_name(run, txn->coordinator));
    return reason ? story_text(run, "%s, so %s **%s.**", reason, name, verb)
                  : story_text(run, "%s **%s.**", name, verb);
}

static const char *without_emphasis(const struct story_run *run, const char *text)
{
    char *plain = pool_alloc(run->pool, strlen(text) + 1);
    for (char *to = plain; *text; text++)
        if (*text != '*')
            *to++ = *text;
    return plain;
}

static void conclude_safe(const struct ledger *l)
{
    struct story_run *run = l->run;
    const char *sentence = NULL;
    size_t commits = 0, unstarted = 0;
    for (size_t i = 0; i < l->n_txns; i++)
        commits += outcome_of(l->txns[i]) == TWOPC__OUTCOME__COMMITTED;
    const size_t aborts = l->n_txns - commits;
    for (size_t i = 0; i < l->n_txns; i++) {
        const char *own = describe_safe(l, l->txns[i]);
        if (aborts && outcome_of(l->txns[i]) == TWOPC__OUTCOME__COMMITTED)
            own = without_emphasis(run, own); /* It would have the color of an abort. */
        if (sentence && strlen(sentence) + strlen(own) > SENTENCE_MAX)
            sentence = story_text(run, "%s %s.", name_txn(l, l->txns[0]), verb_of(l->txns[0]));
        sentence = sentence ? then(run, sentence, own) : own;
    }
    if (l->n_txns > 2)
        sentence = story_text(run, "Of %zu transactions, %zu commit%s and %zu abort%s.", l->n_txns,
                              commits, commits == 1 ? "s" : "", aborts, aborts == 1 ? "s" : "");
    for (size_t i = 0; i < run->plan->n_requests; i++)
        unstarted += run->plan->requests[i]->at_ms >= 0;
    unstarted -= unstarted < l->n_txns ? unstarted : l->n_txns;
    if (!sentence)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_IDLE, "never starts|–", "%s",
                       unstarted ? "No running node takes the request, so it **never starts.**"
                                 : "**Nothing happens,** because there is no request.");
    else
        story_conclude(run, EDIT__VERDICT__SAFE, aborts ? TONE_CONTROL : TONE_DATA,
                       !aborts   ? "commits|✓"
                       : commits ? "some abort|some"
                                 : "aborts|✗",
                       "%s%s", sentence,
                       unstarted > 1 ? " Other requests never start."
                       : unstarted   ? " Another request never starts."
                                     : "");
}

void twopc_conclude(const struct ledger *l)
{
    const struct txn *split = NULL, *blocked = NULL, *open = NULL;
    const uint32_t running = running_nodes(l->run);
    for (size_t i = l->n_txns; i-- > 0;) {
        const struct txn *txn = l->txns[i];
        if (txn->is_split ||
            (!split && l->run->violation && txn->ever_committed && txn->ever_undone))
            split = txn;
        if (running & twopc_nodes_in(txn, blocked ? PART_IN_DOUBT : PART_OPEN))
            blocked = txn;
        open = outcome_of(txn) == TWOPC__OUTCOME__OPEN ? txn : open;
    }
    if (split)
        conclude_split(l, split);
    else if (blocked)
        conclude_blocked(l, blocked, running & twopc_nodes_in(blocked, PART_OPEN));
    else if (open)
        story_conclude(l->run, EDIT__VERDICT__STALLED, TONE_VOTE, "never finishes|open",
                       "%s **never finishes,** because a node that it needs never answers.",
                       name_txn(l, open));
    else
        conclude_safe(l);
}
