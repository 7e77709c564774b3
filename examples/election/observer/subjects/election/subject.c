/* Describes the election to the observer: its wording, its checker and its explanations. */
#include "registry/subject.h"

#include "base/must.h"
#include "base/wire.h"
#include "check/checker.h"
#include "election.pb-c.h"
#include "incidents/narrator.h"
#include "registry/wording.h"
#include "timeline/why/reason.h"

#include <stdlib.h>

static const struct event_wording events[] = {
    {"Candidacy", "Candidacy", 0, "{node} timed out and started an election for term {term}"},
    {"Voted", "Vote", 0, "{node} voted for {candidate as node} in term {term}"},
    {"Elected", "Elected", 0, "{node} won the election for term {term}"},
    {0},
};

static const struct message_wording messages[] = {
    {"RequestVote", "RequestVote", CATEGORY_VOTE, 0, " for term {term}"},
    {"Vote", "Vote", CATEGORY_VOTE, SHOWN_REPLY, " for term {term}"},
    {"Heartbeat", "Heartbeat", CATEGORY_BEAT, SHOWN_ROUTINE, NULL},
    {0},
};

static const struct state_wording states[] = {
    {"role", NULL, "follower", NULL, "{node} became a follower"},
    {"role", NULL, "candidate", NULL, "{node} became a candidate"},
    {"role", NULL, "leader", NULL, "{node} became the leader"},
    {0},
};

static const struct wording wording = {.events = events, .messages = messages, .states = states};

/* --- The checker compares each winner with the earlier winner of the same term. --- */

enum { RECENT_TERMS = 1024, ELECTED_TERM_FIELD = 1 };

struct winner {
    uint64_t term, event;
    uint32_t node;
};

struct winners {
    struct check *check;
    struct winner recent[RECENT_TERMS];
};

static void *create_checker(struct check *c)
{
    struct winners *w = must_alloc(1, sizeof *w);
    w->check = c;
    return w;
}

/* `trace` is an index into the checker's traces, or negative for any other event. */
static void check_event(void *state, const struct entry *e, int trace)
{
    struct winners *w = state;
    if (trace < 0)
        return;
    uint64_t term = wire_number(trace_body(e->head.payload), ELECTED_TERM_FIELD);
    struct winner *earlier = &w->recent[term % RECENT_TERMS];
    struct finding *f = check_find(w->check, "election", "one-leader");
    f->judged++;
    if (earlier->term == term && earlier->node != e->node)
        finding_refute(f, (uint64_t[]){earlier->event, e->ordinal}, 2,
                       "n%u and n%u both won term %" PRIu64, earlier->node, e->node, term);
    *earlier = (struct winner){.term = term, .event = e->ordinal, .node = e->node};
}

static const char *const checked_traces[] = {"election.Elected", NULL};
static const struct invariant invariants[] = {
    {.name = "one-leader", .holds = "no term had two leaders"},
    {0},
};
static const struct checker checker = {.invariants = invariants,
                                       .traces = checked_traces,
                                       .begin = create_checker,
                                       .entry = check_event,
                                       .free = free};

/* --- The narrator adds an election to the incident of the fault that caused it. --- */

struct elections {
    uint32_t incident[NODE_SET_SIZE]; /* For each candidate, or 0 if no fault explains it. */
};

static void on_candidacy(struct tracker *t, const void *trace)
{
    const Election__Candidacy *m = trace;
    uint64_t since_ns = tracker_ago(t, m->waited_ns);
    struct causes causes = causes_of_wait(t, WAIT(t->now.node, node_bit(m->leader), since_ns));
    struct incident *x = causes_newest(t, causes);
    ((struct elections *)t->state)->incident[t->now.node] = x ? x->id : 0;
    if (!x)
        return;
    outcome_explain_event(t, causes);
    struct incident_step *s = step_add_reaction(x, "timeout", t->now);
    step_say(s, "%s heard no heartbeat and started an election.", NAMES(t, s->nodes));
}

static void on_elected(struct tracker *t, const void *trace)
{
    struct incident *x = incident_get(t, ((struct elections *)t->state)->incident[t->now.node]);
    (void)trace;
    if (x)
        incident_conclude_with_event(t, x, "elected", ORRERY__INCIDENT__STATE__RECOVERED);
}

static const struct trace_handler handlers[] = {
    {&election__candidacy__descriptor, on_candidacy, NULL},
    {&election__elected__descriptor, on_elected, NULL},
    {0},
};
static const struct narrator narrator = {.state_size = sizeof(struct elections),
                                         .traces = handlers};

/* --- `orrery why` follows these rules from a victory back to the fault. --- */

static const struct reason reasons[] = {
    {.of = "move to=leader",
     .because = "election.Voted candidate=$node",
     .mark = "elected",
     .say = "{sentence}"},
    {.of = "election.Elected",
     .because = "election.Voted candidate=$node term=$term",
     .mark = "elected",
     .say = "{sentence}"},
    {.of = "election.Voted",
     .because = "election.Candidacy node=$candidate term=$term",
     .mark = "vote",
     .say = "{sentence}"},
    {.of = "election.Candidacy", .awaited = "leader", .mark = "timeout", .say = "{sentence}"},
    {0},
};

const struct subject subject_election = {
    .name = "election",
    .title = "Leader Election",
    .wording = &wording,
    .checker = &checker,
    .narrator = &narrator,
    .reasons = reasons,
};
