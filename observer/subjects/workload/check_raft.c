/* Checks Raft's safety properties (figure 3 of the paper) on the events that the program reports.
 * The clients' history is not enough, because a violation usually takes several more faults to
 * become visible to a client. */
#include "subjects/workload/check_reports.h"

#include "base/must.h"
#include "cluster/units.h"

#include <inttypes.h>
#include <stdlib.h>

static int compare_by_term_and_node(const void *left, const void *right)
{
    const struct reported *a = left, *b = right;
    if (a->term != b->term)
        return compare_numbers(a->term, b->term);
    return a->node != b->node ? compare_numbers(a->node, b->node)
                              : compare_numbers((int64_t)a->event, (int64_t)b->event);
}

static int compare_by_index(const void *left, const void *right)
{
    const struct reported *a = left, *b = right;
    return a->index != b->index ? compare_numbers(a->index, b->index)
                                : compare_numbers((int64_t)a->event, (int64_t)b->event);
}

static int find_leader(const void *key, const void *element)
{
    const struct reported *a = key, *b = element;
    return a->term != b->term ? compare_numbers(a->term, b->term)
                              : compare_numbers(a->node, b->node);
}

static bool was_elected(const struct selection *leaders, uint32_t node, int64_t term)
{
    const struct reported key = {.node = node, .term = term};
    return leaders->n && bsearch(&key, leaders->all, leaders->n, sizeof key, find_leader);
}

static void cite_both_events(struct property *p, const struct reported *a, const struct reported *b)
{
    property_cite_event(p, a->event);
    property_cite_event(p, b->event);
}

/* --- elections --- */

/* Returns the candidate that the event votes for. Winning an election implies a vote for
 * oneself. */
static uint32_t chosen_candidate(const struct reported *x)
{
    return x->kind == RAFT_ELECTED ? x->node : x->vote;
}

static void report_second_vote(struct run *r, const struct reported *a, const struct reported *b)
{
    struct phrase node = phrase_node(r, a->node);
    struct property *p =
        property_fail(r, PROPERTY_VOTES, "%s voted twice in term %" PRId64, node.text, a->term);
    property_explain(p, "%s voted for %s at %s, and %s %s at %s.", node.text,
                     phrase_node(r, chosen_candidate(a)).text, phrase_time(a->ns).text,
                     b->kind == RAFT_ELECTED ? "counted a vote for" : "for",
                     phrase_node(r, chosen_candidate(b)).text, phrase_time(b->ns).text);
    const struct crash *crash = run_find_crash(r, a->node, a->event, b->event);
    if (crash)
        property_explain(
            p, "The node went down at %s and forgot its first vote. Votes must be on disk.",
            phrase_time(crash->ns).text);
    else
        property_explain(
            p, "A node must remember its vote until its term increases. A candidate has "
               "already voted for itself, so it cannot vote for another node in that term.");
    cite_both_events(p, a, b);
    property_cite_event(p, crash ? crash->event : 0);
}

/* Checks that a majority voted for `leader`. `votes` holds all votes of the leader's term. */
static void check_majority(struct run *r, const struct reported *leader, struct selection votes)
{
    uint32_t n = r->roster.nodes, count = 0;
    bool *voters = must_alloc(n + 1, sizeof *voters);
    for (size_t i = 0; i < votes.n; i++) {
        const struct reported *x = &votes.all[i];
        if (chosen_candidate(x) == leader->node && x->ns <= leader->ns + REPORT_DELAY_NS &&
            !voters[x->node]) {
            voters[x->node] = true;
            count++;
        }
    }
    if (count <= n / 2 && reports_complete(r, PROPERTY_VOTES)) {
        struct phrase node = phrase_node(r, leader->node);
        struct property *p = property_fail(
            r, PROPERTY_VOTES, "%s became the leader of term %" PRId64 " without a majority",
            node.text, leader->term);
        property_explain(
            p, "%s needed %u of %u votes at %s, but only %s had voted for it in that term.",
            node.text, n / 2 + 1, n, phrase_time(leader->ns).text, phrase_nodes(r, voters).text);
        property_explain(p,
                         "Count each voter once, ignore replies from earlier terms, and report a "
                         "'voted' event for every vote.");
        property_cite_event(p, leader->event);
        for (size_t i = 0; i < votes.n; i++)
            property_cite_event(
                p, chosen_candidate(&votes.all[i]) == leader->node ? votes.all[i].event : 0);
    }
    free(voters);
}

static void check_term(struct run *r, struct selection votes)
{
    const struct reported *leader = NULL;
    for (size_t i = 0; i < votes.n; i++) {
        const struct reported *x = &votes.all[i];
        if (i > 0 && x[-1].node == x->node && chosen_candidate(x - 1) != chosen_candidate(x))
            report_second_vote(r, x - 1, x);
        if (x->kind != RAFT_ELECTED || (leader && leader->node == x->node))
            continue;
        check_majority(r, x, votes);
        if (leader) {
            struct property *p =
                property_fail(r, PROPERTY_ONE_LEADER, "term %" PRId64 " had two leaders", x->term);
            property_explain(p, "%s was elected at %s, and %s was elected at %s.",
                             phrase_node(r, leader->node).text, phrase_time(leader->ns).text,
                             phrase_node(r, x->node).text, phrase_time(x->ns).text);
            cite_both_events(p, leader, x);
        }
        leader = x;
    }
}

static void check_elections(struct run *r, size_t n_leaders)
{
    struct selection votes =
        reports_select(r, 1 << RAFT_VOTED | 1 << RAFT_ELECTED, compare_by_term_and_node);
    for (size_t first = 0, end = 0; first < votes.n; first = end) {
        while (end < votes.n && votes.all[end].term == votes.all[first].term)
            end++;
        check_term(r, (struct selection){votes.all + first, end - first});
    }
    property_pass(r, PROPERTY_VOTES, votes.n,
                  "no node voted twice in a term, and every leader had a majority");
    property_pass(r, PROPERTY_ONE_LEADER, n_leaders, "no term had two leaders (%s)",
                  counted(n_leaders, "successful election").text);
    free(votes.all);
}

static void check_named_leaders(struct run *r, const struct selection *leaders)
{
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        arena_clear(&r->arena);
        const struct json *reply = call_ok(c) ? run_parse(r, c->reply) : NULL;
        const struct json *name = json_get(reply, "leader");
        int64_t term;
        if (!json_is(name, JSON_STRING) || !json_int(json_get(reply, "term"), &term) ||
            was_elected(leaders, roster_lane(&r->roster, name->text), term) ||
            !reports_complete(r, PROPERTY_ONE_LEADER))
            continue;
        struct property *p = property_fail(r, PROPERTY_ONE_LEADER,
                                           "%s named a leader that was not elected in that term",
                                           phrase_node(r, c->replier).text);
        property_explain(p,
                         "At %s, %s answered that %s leads term %" PRId64
                         ", but %s reported no 'elected' event for this term.",
                         phrase_time(c->complete_ns).text, phrase_node(r, c->replier).text,
                         phrase_text(name->text).text, term, phrase_text(name->text).text);
        property_explain(p,
                         "When a node's term increases, it must report the leader as null until it "
                         "hears from the "
                         "new leader.");
        property_cite_event(p, c->complete_event);
    }
}

/* --- the log --- */

static void check_commit(struct run *r, const struct reported *x, const struct selection *leaders)
{
    struct phrase node = phrase_node(r, x->node);
    struct property *p = NULL;
    if (!was_elected(leaders, x->node, x->term) && reports_complete(r, PROPERTY_COMMIT_RULE)) {
        p = property_fail(r, PROPERTY_COMMIT_RULE,
                          "%s committed an entry in term %" PRId64 ", which it did not lead",
                          node.text, x->term);
        property_explain(p,
                         "Only a leader reports 'committed' events. A follower learns the commit "
                         "index from its leader and reports only 'applied' events.");
    } else if (x->entry_term != x->term) {
        p = property_fail(r, PROPERTY_COMMIT_RULE,
                          "%s committed an entry from an earlier term by counting replicas",
                          node.text);
        property_explain(p,
                         "At %s, %s led term %" PRId64 " and advanced its commit index to %" PRId64
                         ", but that entry is from term %" PRId64 ".",
                         phrase_time(x->ns).text, node.text, x->term, x->index, x->entry_term);
        property_explain(p, "A later leader can still overwrite such an entry, even if a majority "
                            "stores it (figure 8 of the Raft paper). It is safe only once an entry "
                            "from the current term is committed after it.");
    }
    property_cite_event(p, x->event);
}

/* Checks that a commit was reported during each acknowledged write. */
static void check_acknowledgments(struct run *r, const struct selection *commits)
{
    size_t next = 0;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        while (next < commits->n && commits->all[next].event < c->invoke_event)
            next++;
        if (!call_ok(c) || c->f == F_READ ||
            (next < commits->n && commits->all[next].ns <= c->complete_ns + REPORT_DELAY_NS) ||
            (c->complete_ns + REPORT_DELAY_NS > r->check->now) ||
            !reports_complete(r, PROPERTY_COMMIT_RULE))
            continue;
        struct property *p =
            property_fail(r, PROPERTY_COMMIT_RULE, "%s acknowledged a %s before it was committed",
                          phrase_node(r, c->replier).text, workload_functions[c->f]);
        property_explain(p,
                         "No leader reported a 'committed' event between the request at %s and the "
                         "reply at %s. Reply only after the entry is committed and applied.",
                         phrase_time(c->invoke_ns).text, phrase_time(c->complete_ns).text);
        property_cite_event(p, c->invoke_event);
        property_cite_event(p, c->complete_event);
    }
}

static void report_incomplete_leader(struct run *r, const struct reported *commit,
                                     const struct reported *leader)
{
    struct phrase node = phrase_node(r, leader->node);
    struct property *p =
        property_fail(r, PROPERTY_LEADER_COMPLETENESS,
                      "%s was elected although it lacked a committed entry", node.text);
    property_explain(p, "%s committed entry %" PRId64 " from term %" PRId64 " at %s.",
                     phrase_node(r, commit->node).text, commit->index, commit->entry_term,
                     phrase_time(commit->ns).text);
    property_explain(p,
                     "%s won term %" PRId64 " at %s with a log that ended at entry %" PRId64
                     " from term %" PRId64 ".",
                     node.text, leader->term, phrase_time(leader->ns).text, leader->index,
                     leader->entry_term);
    (void)explain_last_crash(r, p, leader->node, leader->event);
    property_explain(
        p,
        "This can happen if the entry never reached a majority, if a node removed or lost the "
        "entry after acknowledging it, or if a voter ignored the election restriction. A voter "
        "must compare the terms of the last entries first, and then the lengths of the logs.%s",
        r->reports->has_stored_logs
            ? ""
            : " Report the optional 'stored' event to narrow down the cause.");
    cite_both_events(p, commit, leader);
    for (size_t i = 0; p && i < r->reports->events.n; i++) {
        const struct reported *x = &r->reports->events.all[i];
        if (x->kind == RAFT_VOTED && x->term == leader->term && x->vote == leader->node &&
            x->node != leader->node && x->event < leader->event)
            property_cite_event(p, x->event);
    }
}

static void check_completeness(struct run *r, const struct selection *leaders)
{
    struct selection commits = reports_select(r, 1 << RAFT_COMMITTED, compare_by_term_and_node);
    const struct reported *highest = NULL;
    size_t next = 0;
    for (size_t i = 0; i < leaders->n; i++) {
        const struct reported *x = &leaders->all[i];
        for (; next < commits.n && commits.all[next].term < x->term; next++)
            if (!highest || commits.all[next].index > highest->index)
                highest = &commits.all[next];
        if (highest && (x->index < highest->index || x->entry_term < highest->entry_term))
            report_incomplete_leader(r, highest, x);
    }
    property_pass(r, PROPERTY_LEADER_COMPLETENESS, commits.n,
                  "every leader had all committed entries");
    free(commits.all);
}

static void explain_applied(const struct run *r, struct property *p, const struct reported *x)
{
    const struct words *commands = &r->reports->commands;
    property_explain(p, "  %s at %s: term %" PRId64 ", command %s", phrase_node(r, x->node).text,
                     phrase_time(x->ns).text, x->entry_term,
                     x->command == VALUE_ABSENT ? "null"
                                                : phrase_text(commands->all[x->command]).text);
    property_cite_event(p, x->event);
}

static void check_state_machine_safety(struct run *r)
{
    struct selection applied = reports_select(r, 1 << RAFT_APPLIED, compare_by_index);
    for (size_t i = 1; i < applied.n; i++) {
        const struct reported *a = &applied.all[i - 1], *b = a + 1;
        if (a->index != b->index || (a->entry_term == b->entry_term && a->command == b->command))
            continue;
        struct property *p =
            property_fail(r, PROPERTY_STATE_MACHINE,
                          "two different entries were applied at index %" PRId64, a->index);
        explain_applied(r, p, a);
        explain_applied(r, p, b);
        bool restarted = explain_last_crash(r, p, b->node, b->event);
        if (a->node != b->node)
            restarted |= explain_last_crash(r, p, a->node, a->event);
        if (restarted)
            property_explain(
                p, "Check that recovery rebuilds exactly the log that the node had, without the "
                   "entries that it had replaced. If it does, check the replication.");
        property_explain(p,
                         "A follower must check the previous entry's term, replace conflicting "
                         "entries, and commit an entry only after confirming that it matches the "
                         "leader's log.%s",
                         r->replaces_disk ? " Also check how indexes are computed after a snapshot."
                                          : "");
    }
    property_pass(r, PROPERTY_STATE_MACHINE, applied.n,
                  "all nodes applied the same entries in the same order");
    free(applied.all);
}

/* Points out a snapshot that took a node back between the events `before` and `x`. */
static void explain_old_snapshot(const struct run *r, struct property *p,
                                 const struct reported *before, const struct reported *x)
{
    const struct reported *old =
        p ? reports_find_last(r, 1 << RAFT_INSTALLED, x->node, before->event, x->event) : NULL;
    if (!old || old->index >= before->index)
        return;
    property_explain(p,
                     "At %s, it had installed a snapshot that ends at entry %" PRId64
                     ", although it had already applied entry %" PRId64
                     ". A node must ignore a snapshot that is older than its own state.",
                     phrase_time(old->ns).text, old->index, before->index);
    property_cite_event(p, old->event);
}

static void check_order_of_entries(struct run *r, const struct selection *commits)
{
    const struct selection *events = &r->reports->events;
    struct reported *last = must_alloc(r->roster.nodes + 1, sizeof *last);
    int64_t committed = INT64_MIN;
    size_t next = 0;
    for (size_t i = 0; i < events->n; i++) {
        const struct reported *x = &events->all[i], *before = &last[x->node];
        if (x->kind != RAFT_APPLIED)
            continue;
        for (; next < commits->n && commits->all[next].ns <= x->ns + REPORT_DELAY_NS; next++)
            committed = commits->all[next].index > committed ? commits->all[next].index : committed;
        bool repeated = before->boot == x->boot && x->index <= before->index;
        if (repeated || (x->index > committed && reports_complete(r, PROPERTY_STATE_MACHINE))) {
            struct property *p =
                property_fail(r, PROPERTY_STATE_MACHINE, "%s applied entry %" PRId64 " %s",
                              phrase_node(r, x->node).text, x->index,
                              repeated ? "twice or out of order" : "before it was committed");
            property_explain(p, "This happened at %s. %s", phrase_time(x->ns).text,
                             repeated
                                 ? "A node must apply each entry once, in the order of the log."
                                 : "No leader had reported a 'committed' event with this index or "
                                   "a higher one.");
            cite_both_events(p, repeated ? before : x, x);
            if (repeated)
                explain_old_snapshot(r, p, before, x);
        }
        last[x->node] = *x;
    }
    free(last);
}

/* --- restarts --- */

static void cite_crash(const struct run *r, struct property *p, const struct reported *before,
                       const struct reported *recovery)
{
    const struct crash *crash = run_find_crash(r, recovery->node, before->event, recovery->event);
    property_cite_event(p, crash ? crash->event : 0);
    cite_both_events(p, before, recovery);
}

static void check_recovered_vote(struct run *r, const struct reported *vote,
                                 const struct reported *x)
{
    if (!vote->event || x->term > vote->term || (x->term == vote->term && x->vote == vote->vote))
        return;
    struct phrase node = phrase_node(r, x->node);
    struct property *p = property_fail(r, PROPERTY_RECOVERY, "%s forgot its %s when it restarted",
                                       node.text, x->term < vote->term ? "term and vote" : "vote");
    property_explain(p,
                     "%s voted for %s in term %" PRId64 " at %s. It then went down, and at %s it "
                     "recovered term %" PRId64 " with a vote for %s.",
                     node.text, phrase_node(r, vote->vote).text, vote->term,
                     phrase_time(vote->ns).text, phrase_time(x->ns).text, x->term,
                     x->vote ? phrase_node(r, x->vote).text : "nobody");
    property_explain(p,
                     "It could now vote twice in one term. The term and the vote must be durable "
                     "before a node reports or sends the vote, and recovery must restore both.");
    cite_crash(r, p, vote, x);
}

struct node_memory {
    struct reported vote; /* The vote with the highest term that the node has cast. */
    /* The node's latest report of the state that it recovered from disk. */
    struct reported recovery;
    /* The entry with the highest index that had been committed before the node's latest
     * recovery. */
    struct reported commit;
};

/* Reports a failure if too many nodes restarted without the committed entry after `last_index`. A
 * committed entry must stay on a majority of the disks. */
static void check_recovered_logs(struct run *r, const struct node_memory *nodes, int64_t last_index)
{
    uint32_t n = r->roster.nodes, count = 0;
    bool *lacking = must_alloc(n + 1, sizeof *lacking);
    const struct reported *commit = NULL;
    for (uint32_t node = 1; node <= n; node++) {
        const struct node_memory *m = &nodes[node];
        lacking[node] =
            m->commit.event && m->recovery.index <= last_index && last_index < m->commit.index;
        count += lacking[node];
        if (lacking[node] && (!commit || m->commit.event < commit->event))
            commit = &m->commit;
    }
    if (commit && n - count <= n / 2) {
        struct property *p =
            property_fail(r, PROPERTY_RECOVERY, "a committed entry was lost in a restart");
        property_explain(p,
                         "The log was committed up to entry %" PRId64
                         " at %s, but %s later restarted without entry %" PRId64
                         " or any later entry.",
                         commit->index, phrase_time(commit->ns).text, phrase_nodes(r, lacking).text,
                         last_index + 1);
        property_explain(p, "Check what a node writes to its disk, when it does so, and what it "
                            "loads. An entry must be durable before a follower acknowledges it, "
                            "and before the leader counts its own copy.");
        for (uint32_t node = 1; node <= n; node++)
            if (lacking[node])
                cite_crash(r, p, commit, &nodes[node].recovery);
    }
    free(lacking);
}

static void check_recovery_reported(struct run *r, uint32_t node, uint32_t boot, uint64_t event,
                                    const struct node_memory *m)
{
    if (boot <= 1 || m->recovery.boot == boot || !reports_complete(r, PROPERTY_RECOVERY))
        return;
    struct property *p =
        property_fail(r, PROPERTY_RECOVERY, "%s restarted but reported no 'recovered' event",
                      phrase_node(r, node).text);
    property_explain(
        p, "In the init handler, load the saved state from disk, report it, and then reply.");
    property_cite_event(p, event);
}

static void check_recoveries(struct run *r)
{
    const struct selection *events = &r->reports->events;
    struct node_memory *nodes = must_alloc(r->roster.nodes + 1, sizeof *nodes);
    struct reported commit = {0};
    uint64_t restarts = 0;
    for (size_t i = 0; i < events->n; i++) {
        const struct reported *x = &events->all[i];
        struct node_memory *m = &nodes[x->node];
        if (x->kind == RAFT_RECOVERED) {
            restarts += x->boot > 1;
            m->recovery = *x;
            m->commit = commit;
            check_recovered_vote(r, &m->vote, x);
            for (uint32_t node = 1;
                 commit.event && x->index < commit.index && node <= r->roster.nodes; node++)
                check_recovered_logs(r, nodes, nodes[node].recovery.index);
        }
        if (x->kind != RAFT_STORED && x->kind != RAFT_INSTALLED)
            check_recovery_reported(r, x->node, x->boot, x->event, m);
        if (x->kind == RAFT_VOTED && (!m->vote.event || x->term > m->vote.term))
            m->vote = *x;
        if (x->kind == RAFT_COMMITTED && (!commit.event || x->index > commit.index))
            commit = *x;
    }
    if (r->n_crashes > 0)
        property_pass(r, PROPERTY_RECOVERY, restarts, "no vote or committed entry was lost in %s",
                      counted(restarts, "restart").text);
    free(nodes);
}

/* --- the clients' history --- */

static void explain_history(struct run *r, struct property *p, const struct selection *leaders)
{
    const struct call *c = p->subject;
    const struct reported *own = NULL, *newest = NULL;
    size_t elections = 0;
    if (!p->used || p->verdict != VERDICT_REFUTED || !c || r->retrying ||
        run_find_refused_write(r, c))
        return;
    if (r->properties[PROPERTY_LEADER_COMPLETENESS].verdict == VERDICT_REFUTED ||
        r->properties[PROPERTY_STATE_MACHINE].verdict == VERDICT_REFUTED) {
        property_explain(p, "The log broke one of Raft's rules in this run, which can cause such "
                            "results. Fix that failure first.");
        return;
    }
    for (size_t i = 0; i < leaders->n; i++) {
        const struct reported *x = &leaders->all[i];
        newest = x->event < c->complete_event ? x : newest;
        elections += x->event < c->complete_event;
        own = x->event < c->complete_event && x->node == c->replier ? x : own;
    }
    if (own && own != newest) {
        property_explain(
            p, "%s had been the leader of term %" PRId64 ", but %s won term %" PRId64 " at %s.",
            phrase_node(r, own->node).text, own->term, phrase_node(r, newest->node).text,
            newest->term, phrase_time(newest->ns).text);
        property_cite_event(p, newest->event);
    }
    if (own != newest || elections > 1)
        property_explain(p, "%s",
                         elections > 1
                             ? "Check whether a leader answers reads from its own state, which is "
                               "stale if it has been "
                               "replaced or has not committed an entry in its term yet. Other "
                               "common causes are a "
                               "forwarded request that takes effect twice, and a reply with the "
                               "result of an entry "
                               "that has replaced the client's entry at the same index."
                             : "This node was not the leader. Check whether it answers from its "
                               "own state, or forwards a request that then takes effect twice.");
    if (newest && elections == 1)
        property_explain(
            p,
            "%s had been the only leader so far. Check the code that applies a command to the "
            "store and computes its result, and that a reply is sent only after that code has run.",
            phrase_node(r, newest->node).text);
    else if (!own || own == newest)
        property_explain(p, "Also check the code that applies a command to the store.");
}

void raft_check_reports(struct run *r)
{
    struct selection leaders = reports_select(r, 1 << RAFT_ELECTED, compare_by_term_and_node);
    check_elections(r, leaders.n);
    if (r->workload == WORKLOAD__WORKLOAD__LEADER_ELECTION) {
        check_named_leaders(r, &leaders);
    } else {
        struct selection commits = reports_select(r, 1 << RAFT_COMMITTED, NULL);
        check_recoveries(r);
        for (size_t i = 0; i < commits.n; i++)
            check_commit(r, &commits.all[i], &leaders);
        check_acknowledgments(r, &commits);
        raft_check_stored_logs(r);
        raft_check_quorums(r);
        raft_check_snapshots(r);
        property_pass(r, PROPERTY_COMMIT_RULE, commits.n,
                      "each leader committed entries of its own term before it replied");
        check_completeness(r, &leaders);
        check_order_of_entries(r, &commits);
        check_state_machine_safety(r);
        lin_kv_check(r);
        explain_history(r, &r->properties[PROPERTY_LINEARIZABLE], &leaders);
        explain_history(r, &r->properties[PROPERTY_ERROR_CODES], &leaders);
        free(commits.all);
    }
    raft_check_liveness(r);
    free(leaders.all);
}
