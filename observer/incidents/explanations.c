#include "incidents/explanations.h"

#include "base/check.h"
#include "base/must.h"
#include "incidents/internal.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* An outcome may be reported this many events after another event of the same step. */
enum { LOOKAHEAD_EVENTS = 64 };

_Static_assert((int)CAUSES_MAX <= (int)WHY_FAULTS_MAX, "an explanation must hold every cause");

/* --- the source of faults --- */

static void list_faults(const struct causes *set, struct why_faults *into)
{
    into->n = 0;
    for (const struct cause *c = set->all; c < set->all + set->n; c++)
        into->all[into->n++] =
            (struct why_fault){c->event, c->from == c->to && !c->widespread ? c->from : 0};
}

static const struct outcome *find_report(const struct tracker *t, const struct entry *e,
                                         bool whole_step)
{
    const struct outcome *o, *in_step = NULL;
    for (size_t age = 0;
         (o = outcome_past(t, age)) && o->event.ordinal + LOOKAHEAD_EVENTS > e->ordinal; age++) {
        if (o->event.ordinal == e->ordinal)
            return o;
        if (whole_step && !in_step && o->event.node == e->node && o->event.ns == e->head.mono_ns)
            in_step = o;
    }
    return in_step;
}

static bool faults_of_outcome(const void *tracker, const struct entry *e, bool whole_step,
                              struct why_faults *into)
{
    const struct outcome *o = find_report(tracker, e, whole_step);
    if (o)
        list_faults(&o->causes, into);
    return o != NULL;
}

static node_set nodes_with_same_protocol(const struct tracker *t, uint32_t node)
{
    const char *protocol = node_bit(node) ? t->settings[node].protocol : NULL;
    if (!protocol)
        return 0;
    node_set found = 0;
    FOR_NODES (peer, t->nodes[node].members)
        if (t->settings[peer].protocol && strcmp(t->settings[peer].protocol, protocol) == 0)
            found |= node_bit(peer);
    return found;
}

/* A Drop names no fault, but its link, its time and its reason identify one. */
static void fault_of_lost_message(const struct tracker *t, const struct why_wait *w,
                                  struct why_faults *into)
{
    const struct periods *link = ledger_periods(t, w->peer, w->waiter);
    const struct period *found = NULL;
    for (const struct period *p = link->all; p < link->all + link->n; p++)
        if (p->kind <= LINK_LOSES && p->fault < w->event &&
            (!found || p->to_ns >= w->until_ns || p->to_ns > found->to_ns))
            found = p;
    if (found)
        into->all[into->n++] = (struct why_fault){found->fault, 0};
}

static void faults_of_wait(const void *tracker, const struct why_wait *w, struct why_faults *into)
{
    const struct tracker *t = tracker;
    if (t->oversized || w->event >= t->next_event)
        return;
    struct entry e;
    bool dropped = timeline_get(t->timeline, w->event, &e) && e.head.body == BODY(DROP);
    if (dropped && wire_number(e.head.payload, DROP_REASON) == ORRERY__DROP_REASON__DROP_LOSS) {
        fault_of_lost_message(t, w, into);
        return;
    }
    node_set peers = w->peer ? node_bit(w->peer) : nodes_with_same_protocol(t, w->waiter);
    struct causes set = causes_of_each_wait(
        t, WAIT(w->waiter, peers, w->since_ns, .until_ns = w->until_ns, .one_way = w->one_way,
                .no_sync = w->one_way, .endless = dropped || !w->peer));
    list_faults(&set, into);
}

/* Returns the event that ended the last of the wait's causes. */
static uint64_t repair_of_wait(const void *tracker, const struct why_wait *w)
{
    struct causes set = causes_of_wait(tracker, WAIT(w->waiter, node_bit(w->peer), w->since_ns,
                                                     .until_ns = w->until_ns, .one_way = true));
    uint64_t repair = 0;
    for (const struct cause *c = set.all; c < set.all + set.n; c++) {
        const struct periods *place = ledger_periods(tracker, c->from, c->to);
        for (const struct period *p = place->all; p < place->all + place->n; p++)
            if (p->fault == c->event && p->repair > repair && p->repair < w->event)
                repair = p->repair;
    }
    return repair;
}

struct why_source explanation_source(const struct tracker *t)
{
    return (struct why_source){t, faults_of_outcome, faults_of_wait, repair_of_wait};
}

bool explanation_prepare(struct tracker *t, uint64_t ordinal, uint64_t limit)
{
    uint64_t end = ordinal + LOOKAHEAD_EVENTS,
             missing = end > t->next_event ? end - t->next_event : 0;
    (void)incidents_read(t, missing < limit ? missing : limit);
    return ordinal > t->ledger.forgotten;
}

/* --- building an answer --- */

static Orrery__Why *new_answer(void)
{
    Orrery__Why *why = must_alloc(1, sizeof *why);
    orrery__why__init(why);
    return why;
}

/* Takes ownership of the sentence. */
static void add_note(Orrery__Why *why, char *sentence)
{
    char **notes = realloc(why->notes, (why->n_notes + 1) * sizeof *notes);
    CHECK(notes);
    notes[why->n_notes++] = sentence;
    why->notes = notes;
}

/* Inserts a turn in the order of the events, unless the answer already has its event. */
static void add_turn(Orrery__Why *why, struct event_ref event, const char *head, const char *detail,
                     const char *mark)
{
    size_t at = 0;
    while (at < why->n_turns && why->turns[at]->event < event.ordinal)
        at++;
    if (at < why->n_turns && why->turns[at]->event == event.ordinal)
        return;
    Orrery__Turn **turns = realloc(why->turns, (why->n_turns + 1) * sizeof(Orrery__Turn *));
    CHECK(turns);
    memmove(turns + at + 1, turns + at, (why->n_turns++ - at) * sizeof(Orrery__Turn *));
    why->turns = turns;
    Orrery__Turn *turn = turns[at] = must_alloc(1, sizeof *turn);
    orrery__turn__init(turn);
    turn->event = event.ordinal;
    turn->at_ns = (double)event.ns;
    turn->node = event.node;
    turn->head = must_copy(head);
    turn->detail = must_copy(detail);
    turn->mark = must_copy(mark);
}

static void add_turns(Orrery__Why *why, const struct why *chain)
{
    if (*chain->invalid_rule)
        add_note(why,
                 must_copy(CLAUSE(
                     "The protocol's rule '%s' is not a valid pattern, so a cause may be missing.",
                     chain->invalid_rule)));
    for (const struct why_turn *turn = chain->turns; turn < chain->turns + chain->n; turn++)
        add_turn(why, (struct event_ref){turn->event, turn->ns, turn->node}, turn->head,
                 turn->detail, turn->mark);
}

static void add_chain(const struct tracker *t, Orrery__Why *why, uint64_t ordinal)
{
    struct why_source source = explanation_source(t);
    struct why chain;
    if (timeline_why(t->timeline, &source, ordinal, &chain))
        add_turns(why, &chain);
}

static Orrery__Why *finish(const struct tracker *t, Orrery__Why *why, uint64_t ordinal)
{
    struct clause limit = tracker_describe_limit(t, ordinal);
    if (*limit.text)
        add_note(why, must_copy(limit.text));
    if (why->n_turns)
        return why;
    orrery__why__free_unpacked(why, NULL);
    return NULL;
}

Orrery__Why *explanation_of_event(const struct tracker *t, uint64_t ordinal)
{
    Orrery__Why *why = new_answer();
    const struct outcome *o = find_report(t, &(struct entry){.ordinal = ordinal}, false);
    add_chain(t, why, ordinal);
    if (o && o->type == &outcome_stale_read) /* The event itself looks like any other read. */
        add_note(why, must_copy("This read was stale."));
    if (o && o->causes.incomplete)
        add_note(why, must_copy(PHRASE("Only %d of the causes are listed.", CAUSES_MAX)));
    return finish(t, why, ordinal);
}

/* --- the present --- */

/* Explains the most serious problem, and any equally serious one that has further causes. */
static void add_problems(const struct tracker *t, Orrery__Why *why, const struct condition *c)
{
    struct causes told = {0};
    for (const struct problem *p = c->problems; p < c->problems + c->n; p++) {
        if (p->type->severity != c->problems->type->severity || causes_cover(&told, &p->causes))
            continue;
        causes_merge(&told, p->causes);
        add_note(why, problem_describe(t, p));
        if (p->event > t->ledger.forgotten) {
            add_chain(t, why, p->event);
        } else {
            struct why_faults faults;
            struct why chain;
            list_faults(&p->causes, &faults);
            timeline_describe_faults(t->timeline, &faults, &chain);
            add_turns(why, &chain);
        }
    }
    if (c->blockers.n && causes_cover(&told, &c->blockers))
        add_note(why, must_copy(c->summary));
}

/* Returns the newest outcome whose faults are all still in effect, even if it is closed, or 0. */
static uint64_t find_lasting_effect(const struct tracker *t)
{
    const struct outcome *o;
    for (size_t age = 0; (o = outcome_past(t, age)); age++)
        if (o->type && causes_in_effect(t, &o->causes))
            return o->event.ordinal;
    return 0;
}

static bool incident_involves(const struct incident *x, uint32_t node)
{
    node_set nodes = x->nodes;
    for (size_t i = 0; i < x->n_steps; i++)
        nodes |= x->steps[i].nodes;
    return !node || set_has(nodes, node);
}

/* Returns the latest action that has had an effect on the node, or on any node if that is 0. */
static const struct incident *find_effective_action(const struct tracker *t, uint32_t node)
{
    if (set_has(t->down, node))
        return incident_get(t, t->nodes[node].down.fault);
    for (size_t i = t->n_incidents; i-- > 0;) {
        const struct incident *x = t->incidents[i];
        bool is_action =
            x->verb && !x->operations && !x->background && !x->asks && x->verb != VERB(ASK);
        bool had_effect = x->verb == VERB(ADD) || x->verb == VERB(DO) || x->harm ||
                          incident_has_reaction(x) ||
                          (x->n_steps > 1 && (x->has_result || x->kind != KIND(FAULT))) ||
                          (x->outages && x->steps->mark && (x->nodes & ~tracker_running(t)));
        if (is_action && had_effect && incident_involves(x, node))
            return x;
    }
    return NULL;
}

/* Only its incident shows that an action has lost data, or that an ordered change is stuck. */
static bool went_wrong(const struct tracker *t, const struct incident *x)
{
    bool is_change = x->kind == KIND(CHANGE) || x->kind == KIND(REQUEST);
    Orrery__Incident__State state = outlook_now(t, x).state;
    return x->harm >= FACT(LOST) ||
           (is_change && x->n_steps > 1 && (state == STATE(UNFOLDING) || state == STATE(BLOCKED)));
}

static void add_incident(struct tracker *t, Orrery__Why *why, const struct incident *x)
{
    Orrery__Incident *m = incident_to_message(t, x->id);
    for (size_t i = 0; i < m->n_steps; i++) {
        const Orrery__IncidentStep *s = m->steps[i];
        struct phrase mark = phrase_of("%s", *s->mark ? s->mark : i ? "effect" : m->label);
        mark.text[0] = (char)tolower((unsigned char)mark.text[0]);
        add_turn(why,
                 (struct event_ref){(uint64_t)s->event, (uint64_t)s->at_ns,
                                    s->n_nodes ? s->nodes[0] : 0},
                 s->sentence, "", mark.text);
    }
    if (*m->waiting)
        add_note(why, must_copy(m->waiting));
    orrery__incident__free_unpacked(m, NULL);
}

/* Returns whether the recorded links lead from the action to something more than a node's exit. */
static bool shows_effect_of(const struct tracker *t, const struct why *chain,
                            const struct incident *x)
{
    struct entry e = {0};
    bool cited = false;
    for (size_t i = 0; i < chain->n; i++)
        cited |= timeline_get(t->timeline, chain->turns[i].event, &e) &&
                 (e.ordinal == x->root.ordinal || e.cause == x->root.ordinal);
    return cited && e.head.body != BODY(EXIT);
}

/* Recoveries, settings and tolerated faults have no outcome. */
static void add_latest_development(struct tracker *t, Orrery__Why *why, uint32_t node,
                                   const struct incident *action)
{
    struct why_source source = explanation_source(t);
    struct why chain;
    (void)timeline_why(t->timeline, &source, timeline_latest_notable_event(t->timeline, node),
                       &chain);
    if (action && !action->hidden && action->verb != VERB(DO) &&
        !shows_effect_of(t, &chain, action))
        add_incident(t, why, action);
    else
        add_turns(why, &chain);
}

Orrery__Why *explanation_of_present(struct tracker *t, uint32_t node)
{
    Orrery__Why *why = new_answer();
    uint64_t newest = timeline_newest(t->timeline);
    if (t->oversized || t->next_event <= newest) {
        add_latest_development(t, why, node, NULL);
        return finish(t, why, newest);
    }
    struct condition c;
    condition_assess(t, 0, &t->condition);
    condition_assess(t, node, &c);
    const struct incident *action = find_effective_action(t, node);
    const struct problem *worst = c.problems->causes.n ? c.problems : NULL;
    bool stuck = worst && worst->event && worst->type->severity == SEVERITY_OF(BLOCKED);
    if (!stuck && action && !action->hidden && went_wrong(t, action))
        add_incident(t, why, action);
    if (worst && (!why->n_turns || worst->type->severity >= SEVERITY_OF(FAILED)))
        add_problems(t, why, &c);
    if (!why->n_turns && !node && !c.n)
        add_chain(t, why, find_lasting_effect(t));
    if (!why->n_turns)
        add_latest_development(t, why, node, action);
    if (c.n && !worst)
        add_note(why, problem_describe(t, c.problems));
    return finish(t, why, newest);
}
