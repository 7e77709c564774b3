/* Explains why a connected majority of Raft nodes made no progress. */
#include "subjects/workload/check_reports.h"

#include "base/lines.h"
#include "base/must.h"

#include <inttypes.h>
#include <stdlib.h>

enum { VOTERS_CITED_MAX = 3, TERMS_MAX = 200, SEARCH_MAX = 20000 };

/* Returns the first send or receive event of a message between two nodes, or 0. If `to` is 0, any
 * other node matches. */
static uint64_t find_message(const struct run *r, struct timeline *t, uint32_t body,
                             struct message link, uint64_t after, uint64_t before)
{
    struct entry e;
    struct message m;
    for (uint64_t at = after + 1; at < before && at < after + SEARCH_MAX && timeline_get(t, at, &e);
         at++)
        if (e.head.body == body && entry_read_message(&e, &m) && m.from == link.from &&
            (link.to ? m.to == link.to : m.to != m.from && m.to <= r->roster.nodes))
            return at;
    return 0;
}

/* Cites the arrival of a node's next message, and the recipient's answer. Returns how many of the
 * two happened. */
static int cite_exchange(const struct run *r, struct property *p, struct timeline *t,
                         struct message link, uint64_t after, uint64_t before)
{
    struct entry e;
    if (!timeline_get(t, find_message(r, t, ORRERY__EVENT__BODY_RECEIVE, link, after, before), &e))
        return 0;
    uint64_t answer =
        find_message(r, t, ORRERY__EVENT__BODY_SEND,
                     (struct message){.from = e.node, .to = link.from}, e.ordinal, before);
    property_cite_event(p, e.ordinal);
    property_cite_event(p, answer);
    return answer ? 2 : 1;
}

/* --- elections without a winner --- */

enum outcome { SPLIT_VOTE, TOO_FEW_VOTES, UNCOUNTED_MAJORITY, WON };

/* Summarizes the term whose first vote is `first`. A candidate need not report its own vote. */
static enum outcome read_election(const struct run *r, const struct reported *first,
                                  struct election *into)
{
    const struct reported *end = r->reports->events.all + r->reports->events.n;
    const uint32_t n = r->roster.nodes;
    uint32_t *votes = must_alloc(n + 1, sizeof *votes), candidates = 0;
    bool *voted = must_alloc(n + 1, sizeof *voted), won = false;
    *into = (struct election){.first = first, .end_event = UINT64_MAX};
    for (const struct reported *x = first; x < end && into->end_event == UINT64_MAX; x++) {
        won |= x->kind == RAFT_ELECTED && x->term == first->term;
        if (x->kind == RAFT_VOTED && x->term > first->term)
            into->end_event = x->event;
        if (x->kind != RAFT_VOTED || x->term != first->term || voted[x->node] || x->vote > n)
            continue;
        voted[x->node] = true;
        candidates += votes[x->vote] == 0;
        votes[x->vote] = (votes[x->vote] ? votes[x->vote] : 1) + (x->node != x->vote);
        if (votes[x->vote] > into->votes) {
            into->votes = votes[x->vote];
            into->candidate = x->vote;
        }
    }
    free(votes);
    free(voted);
    return won                   ? WON
           : into->votes > n / 2 ? UNCOUNTED_MAJORITY
           : candidates > 1      ? SPLIT_VOTE
                                 : TOO_FEW_VOTES;
}

static void diagnose_uncounted_majority(struct run *r, struct property *p, struct timeline *t)
{
    const struct election *lost = &r->reports->lost_election;
    const struct reported *end = r->reports->events.all + r->reports->events.n;
    uint32_t cited = 0, arrived = 1;
    for (const struct reported *x = lost->first; x < end && x->event < lost->end_event; x++) {
        if (x->kind != RAFT_VOTED || x->term != lost->first->term || x->vote != lost->candidate ||
            x->node == x->vote)
            continue;
        uint64_t reply = find_message(r, t, ORRERY__EVENT__BODY_RECEIVE,
                                      (struct message){.from = x->node, .to = x->vote},
                                      lost->first->event, lost->end_event);
        arrived += reply != 0;
        if (cited++ < VOTERS_CITED_MAX) {
            property_cite_event(p, x->event);
            property_cite_event(p, reply);
        }
    }
    property_explain(
        p, "%s",
        arrived > r->roster.nodes / 2
            ? "Enough replies arrived, so check what they say, how the candidate counts them, and "
              "what it does once it has a majority."
            : "Too few replies arrived in that term. Check that a voter replies to the candidate, "
              "and that the election timeout is much longer than a round trip.");
}

static void diagnose_too_few_votes(struct run *r, struct property *p, struct timeline *t)
{
    const struct election *lost = &r->reports->lost_election;
    bool requested = lost->votes > 1;
    requested |= cite_exchange(r, p, t, (struct message){.from = lost->candidate},
                               lost->first->event, lost->end_event) > 0;
    property_explain(
        p, "%s",
        requested
            ? "It had no rival, so check when a node grants its vote, and that it reports a "
              "'voted' event. Any node that sees a higher term must become a follower and be free "
              "to vote again."
            : "No message from it reached another node in that term. Check that a candidate "
              "requests votes, and that the election timeout is much longer than a round trip.");
}

bool raft_explain_lost_elections(struct run *r, struct property *p, const struct period *period,
                                 uint64_t until_ns)
{
    const struct selection *events = &r->reports->events;
    struct election examples[WON + 1] = {{0}}, election;
    uint32_t counts[WON + 1] = {0}, terms = 0;
    int64_t term = INT64_MIN;
    enum outcome usual = SPLIT_VOTE;
    for (size_t i = 0; p && i < events->n && events->all[i].ns <= until_ns && terms < TERMS_MAX;
         i++) {
        const struct reported *x = &events->all[i];
        if (x->kind != RAFT_VOTED || x->term <= term || period->group[x->node] != period->majority)
            continue;
        term = x->term;
        if (x->ns < period->begin_ns)
            continue;
        terms++;
        enum outcome outcome = read_election(r, x, &election);
        if (counts[outcome]++ == 0)
            examples[outcome] = election;
        usual = outcome != WON && counts[outcome] > counts[usual] ? outcome : usual;
    }
    if (!examples[usual].first)
        return false;
    if (usual == SPLIT_VOTE) {
        property_explain(p, "Candidates that time out together split the vote, so draw a new "
                            "random timeout for each election.");
        return false;
    }
    election = r->reports->lost_election = examples[usual];
    property_explain(p, "In term %" PRId64 ", %s had %s%u of the %u votes%s.", election.first->term,
                     phrase_node(r, election.candidate).text, usual == TOO_FEW_VOTES ? "only " : "",
                     election.votes, r->roster.nodes,
                     usual == TOO_FEW_VOTES ? "" : ", but it did not become the leader");
    property_cite_event(p, election.first->event);
    property_set_tracer(
        p, usual == TOO_FEW_VOTES ? diagnose_too_few_votes : diagnose_uncounted_majority, NULL);
    return true;
}

/* --- a leader that does not answer --- */

static bool committed_during(const struct run *r, const struct call *c)
{
    const struct selection *events = &r->reports->events;
    for (size_t i = 0; i < events->n && events->all[i].event < c->complete_event; i++)
        if (events->all[i].node == c->node && events->all[i].kind == RAFT_COMMITTED &&
            events->all[i].event > c->invoke_event)
            return true;
    return false;
}

static bool appended_during(struct timeline *t, uint32_t node, const struct call *c)
{
    struct entry e;
    for (uint64_t at = c->invoke_event; at < c->complete_event && timeline_get(t, at, &e); at++)
        if (e.node == node && e.head.body == ORRERY__EVENT__BODY_APPEND)
            return true;
    return false;
}

/* Returns the follower's last append in response to the type of message that it got in `receive`,
 * or 0. Unlike a saved vote, that append is likely to have changed its log. */
static uint64_t find_last_log_change(struct run *r, struct timeline *t, uint64_t receive)
{
    struct entry e;
    struct message m;
    uint64_t append = 0, append_ns = 0;
    if (!timeline_get(t, receive, &e) || !entry_read_message(&e, &m))
        return 0;
    const struct phrase type = phrase_text(m.type);
    while (e.previous < e.ordinal && timeline_get(t, e.previous, &e)) {
        const struct json *body = entry_read_disk_append(r, &e);
        /* A record with a null and no list usually just clears the vote for a new term. */
        if (body && (line_contains(body->raw, "[") || !line_contains(body->raw, "null"))) {
            append = e.ordinal;
            append_ns = e.head.mono_ns;
        }
        if (e.head.body != ORRERY__EVENT__BODY_RECEIVE || !entry_read_message(&e, &m))
            continue;
        if (append && e.head.mono_ns + NS_PER_MS > append_ns &&
            bytes_equal(m.type, bytes_str(type.text)))
            return append;
        append = 0;
    }
    return 0;
}

void raft_diagnose_silent_leader(struct run *r, struct property *p, struct timeline *t)
{
    const struct call *c = p->subject;
    diagnose_request(r, p, t);
    if (committed_during(r, c)) {
        property_explain(p,
                         "The leader committed entries while the client was waiting. Check that it "
                         "appends every request, commits up to the newest entry that a majority "
                         "has, and replies when it applies an entry.");
        return;
    }
    uint32_t reached = 0, stored = 1, cited = 0;
    for (uint32_t node = 1; node <= r->roster.nodes; node++) {
        const struct message link = {.from = c->node, .to = node};
        int messages = node == c->node
                           ? 0
                           : cite_exchange(r, NULL, t, link, c->invoke_event, c->complete_event);
        if (messages == 0)
            continue;
        bool confirmed = messages == 2 && appended_during(t, node, c);
        reached++;
        stored += confirmed;
        if (!confirmed && cited++ == 0) {
            uint64_t receive = find_message(r, t, ORRERY__EVENT__BODY_RECEIVE, link,
                                            c->invoke_event, c->complete_event);
            property_cite_event(p, find_last_log_change(r, t, receive));
            (void)cite_exchange(r, p, t, link, c->invoke_event, c->complete_event);
        }
    }
    if (reached == 0)
        return;
    if (stored <= r->roster.nodes / 2)
        property_explain(p, "Check whether the followers accept the leader's entries. A follower "
                            "must remove entries only if they conflict, because a delayed message "
                            "can contain fewer entries than it has acknowledged. After a "
                            "rejection, the leader must retry at once from an earlier index.");
    /* The appends show what the followers stored only if the leader also appended the entry. */
    if (stored > r->roster.nodes / 2 || !appended_during(t, c->node, c))
        property_explain(p, "Check how the leader handles its followers' replies. It must commit a "
                            "new entry once a majority, including itself, has that entry.");
}
