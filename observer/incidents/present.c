/* Answers `orrery why` without an event, by selecting from the incidents and the open outcomes.
 *
 * The turns tell the incidents that caused the worst outcome. The notes list the open outcomes, the
 * latest action, the newest failure since then, and whatever else is in effect. A reader takes a
 * turn for a cause, so an action that had no part in the outcome appears only in a note. */
#include "incidents/explanations.h"

#include "base/must.h"
#include "incidents/answer.h"
#include "incidents/internal.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* With up to three faults, these limits keep an answer within 24 lines. */
enum { STEPS_TOLD = 7, PROBLEMS_TOLD = 4, OTHERS_TOLD = 6, INCIDENTS_TOLD = 2 * CAUSES_MAX };
enum { VIOLATIONS_TOLD = 2 };

struct selection {
    struct tracker *t;
    uint32_t node; /* The node that the question is about, or 0. */
    Orrery__Why *why;
    const struct incident *told[INCIDENTS_TOLD]; /* The incidents in the turns, by importance. */
    size_t n_told, n_steps;
    struct causes named; /* The causes that the notes have named. */
};

/* --- finding incidents --- */

static bool is_action(const struct incident *x)
{
    bool commands = x->verb == VERB(DO) && !x->asks;
    return !x->background && *x->steps->sentence &&
           (commands || x->kind == KIND(FAULT) || x->kind == KIND(REPAIR) ||
            x->kind == KIND(CHANGE));
}

static bool is_effective_action(const struct incident *x)
{
    bool acts_on_process = x->kind == KIND(FAULT) && x->steps->mark && *x->action.text;
    /* Every command to a node has one step for its sending and one for its receipt. */
    bool was_carried_out = x->verb == VERB(DO) && x->n_steps > 2;
    return is_action(x) && (x->verb == VERB(ADD) || was_carried_out || x->harm || acts_on_process ||
                            incident_has_reaction(x) || (x->has_result && x->n_steps > 1));
}

static bool is_unfinished_command(const struct incident *x)
{
    Orrery__Incident__State state = x->outlook.state;
    return is_action(x) && x->verb == VERB(DO) &&
           (state == STATE(UNFOLDING) || state == STATE(BLOCKED) || state == STATE(DEGRADED));
}

/* A command that its node has rejected says nothing about the cluster. */
static bool is_failed_command(const struct incident *x)
{
    return x && x->verb == VERB(DO) && (x->outlook.state == STATE(FAILED) || x->harm) &&
           !step_find(x, "refused");
}

static bool has_lost_data(const struct incident *x)
{
    return x->harm == FACT(LOST);
}

static bool is_inconsistent(const struct incident *x)
{
    return x->harm == FACT(DIVERGED);
}

static bool is_failure(const struct incident *x)
{
    return !is_action(x) && !x->declined && (x->harm || x->outlook.state == STATE(FAILED));
}

static bool is_violation(const struct incident *x)
{
    return x->kind == KIND(VIOLATION) && x->outlook.state == STATE(FAILED);
}

static bool is_success(const struct incident *x)
{
    return x->outcome == OUTCOME(SUCCEEDED) && !x->harm;
}

static const struct incident *find_newest(const struct selection *s,
                                          bool (*matches)(const struct incident *))
{
    for (size_t i = s->t->n_incidents; i-- > 0;) {
        const struct incident *x = s->t->incidents[i];
        node_set nodes = x->nodes;
        for (size_t k = 0; k < x->n_steps; k++)
            nodes |= x->steps[k].nodes;
        if (!x->hidden && matches(x) && (!s->node || set_has(nodes, s->node)))
            return x;
    }
    return NULL;
}

/* Returns the fault or setting that `x` has undone, and prefers one that had an effect. */
static const struct incident *find_undone(const struct tracker *t, const struct incident *x)
{
    const struct incident *found = NULL;
    for (size_t i = 0; i < t->n_incidents; i++) {
        const struct incident *earlier = t->incidents[i];
        if (is_action(earlier) &&
            (earlier->repaired_by == x->id || settings_replaced_by(t, earlier, x)) &&
            (!found || is_effective_action(earlier) || !is_effective_action(found)))
            found = earlier;
    }
    return found;
}

static const struct incident *find_restart_between(const struct tracker *t, uint32_t node,
                                                   const struct incident *fault,
                                                   const struct incident *exit)
{
    for (size_t i = t->n_incidents; i-- > 0 && t->incidents[i]->id > fault->id;) {
        const struct incident *x = t->incidents[i];
        if (x->id < exit->id && x->verb == VERB(RESTART) && set_has(x->nodes, node))
            return x;
    }
    return NULL;
}

/* --- the turns --- */

static bool is_told(const struct selection *s, const struct incident *x)
{
    for (size_t i = 0; i < s->n_told; i++)
        if (s->told[i] == x)
            return true;
    return false;
}

static bool is_any_told(const struct selection *s, const struct causes *set)
{
    for (size_t i = 0; i < s->n_told; i++)
        if (causes_contain(set, s->told[i]->id))
            return true;
    return false;
}

static void select_incident(struct selection *s, const struct incident *x)
{
    if (x && !x->hidden && !is_told(s, x) && s->n_told < INCIDENTS_TOLD)
        s->told[s->n_told++] = x;
}

static void select_causes(struct selection *s, const struct causes *set)
{
    for (size_t i = set->n; i-- > 0;) {
        const struct incident *x = incident_get(s->t, set->all[i].incident);
        if (!x)
            continue;
        select_incident(s, x);
        select_incident(s, incident_get(s->t, x->repaired_by));
        /* The exit after a disk error can have an incident of its own. */
        FOR_NODES (node, (x->verb == VERB(DISK) ? x->nodes : set->all[i].nodes) & s->t->down) {
            const struct incident *exit = incident_get(s->t, s->t->nodes[node].down.fault);
            if (exit && exit->verb == VERB(DISK)) {
                select_incident(s, exit);
                select_incident(s, find_restart_between(s->t, node, x, exit));
            }
        }
    }
}

static void select_worst_problems(struct selection *s, const struct condition *c)
{
    for (const struct problem *p = c->problems; p < c->problems + c->n; p++)
        if (p->standing == c->problems->standing &&
            p->type->severity == c->problems->type->severity)
            select_causes(s, &p->causes);
}

/* A repair belongs to the story if it has let the nodes finish what the outcome's causes began. */
static void select_enabling_repair(struct selection *s, const struct problem *p,
                                   const struct incident *latest)
{
    const struct incident *undone = find_undone(s->t, latest);
    if (latest->kind == KIND(REPAIR) && latest->root.ordinal < p->event &&
        p->type->nature == OUTCOME_EVENT && undone && undone->caused_failure) {
        select_incident(s, latest);
        select_incident(s, undone);
    }
}

/* A harmless action does not displace an earlier one whose effect remains. */
static void select_action(struct selection *s, const struct incident *latest)
{
    const struct incident *x = find_newest(s, is_effective_action);
    if (!x || (!x->harm && (x->kind == KIND(REPAIR) || x->repaired_by)))
        x = latest;
    select_incident(s, x);
    select_incident(s, incident_get(s->t, x->repaired_by));
    select_incident(s, find_undone(s->t, x));
}

static bool has_turn(const Orrery__Why *why, const Orrery__IncidentStep *step)
{
    /* The event's own sentence does not say that it conflicts with another one. */
    const bool adds_to_event = step->fact == FACT(DIVERGED);
    for (size_t i = 0; i < why->n_turns; i++)
        if ((why->turns[i]->event == (uint64_t)step->event && !adds_to_event) ||
            strcmp(why->turns[i]->head, step->sentence) == 0)
            return true;
    return false;
}

static bool is_root(const Orrery__Incident *m, const Orrery__IncidentStep *step)
{
    return (uint64_t)step->event == (uint64_t)m->event;
}

/* If space runs out, the later steps remain, because they show the result. */
static void tell_incident(struct selection *s, const struct incident *x)
{
    Orrery__Incident *m = incident_to_message(s->t, x->id);
    bool alone = s->n_told == 1, wanted[INCIDENT_STEPS_SHOWN];
    size_t n = m->n_steps < INCIDENT_STEPS_SHOWN ? m->n_steps : INCIDENT_STEPS_SHOWN;
    for (size_t i = n; i-- > 0;) {
        const Orrery__IncidentStep *step = m->steps[i];
        wanted[i] = !is_root(m, step) && s->n_steps < STEPS_TOLD && !has_turn(s->why, step) &&
                    (alone || step->severity != ORRERY__INCIDENT_STEP__SEVERITY__MINOR);
        s->n_steps += wanted[i];
    }
    for (size_t i = 0; i < n; i++) {
        const Orrery__IncidentStep *step = m->steps[i];
        struct event_ref event = {(uint64_t)step->event, (uint64_t)step->at_ns,
                                  step->n_nodes ? step->nodes[0] : 0};
        struct phrase mark = phrase_of("%s", *step->mark        ? step->mark
                                             : is_root(m, step) ? m->label
                                                                : "effect");
        mark.text[0] = (char)tolower((unsigned char)mark.text[0]);
        if (wanted[i] || is_root(m, step))
            answer_add_turn(s->why, event, step->sentence, alone ? step->offset : "", mark.text);
    }
    orrery__incident__free_unpacked(m, NULL);
}

/* Follows the recorded links instead, and selects the actions that they lead to. */
static void tell_event(struct selection *s, uint64_t ordinal)
{
    struct entry e;
    answer_add_chain(s->t, s->why, ordinal);
    for (size_t i = 0; i < s->why->n_turns; i++) {
        if (!timeline_get(s->t->timeline, s->why->turns[i]->event, &e))
            continue;
        for (size_t k = 0; k < s->t->n_incidents; k++) {
            const struct incident *x = s->t->incidents[k];
            if (is_action(x) && (x->root.ordinal == e.ordinal || x->root.ordinal == e.cause))
                select_incident(s, x);
        }
    }
}

static void add_turns(struct selection *s, const struct condition *c, const struct incident *latest)
{
    bool narrated = s->t->narrator->traces || s->t->narrator->results;
    uint64_t notable =
        narrated && latest ? 0 : timeline_latest_notable_event(s->t->timeline, s->node);
    const struct incident *loss = find_newest(s, has_lost_data);
    select_worst_problems(s, c);
    if (s->n_told && latest)
        select_enabling_repair(s, c->problems, latest);
    if (!s->n_told && latest && notable < latest->root.ordinal &&
        !(c->n && c->problems->type->self_evident && c->problems->event))
        select_action(s, latest);
    if (loss && loss->loss_causes && (is_told(s, loss) || is_any_told(s, loss->loss_causes))) {
        select_incident(s, loss);
        select_causes(s, loss->loss_causes);
    }
    for (size_t i = 0; i < s->n_told; i++)
        tell_incident(s, s->told[i]);
    if (!s->why->n_turns)
        tell_event(s, c->n && c->problems->event ? c->problems->event : notable);
}

/* --- the notes --- */

static void add_note(struct selection *s, struct buf *text)
{
    buf_append(text, bytes_of("", 1));
    answer_add_note(s->why, (char *)text->base);
}

static void note_problems(struct selection *s, const struct condition *c)
{
    for (size_t i = 0; i < c->n && i < PROBLEMS_TOLD; i++) {
        const struct problem *p = &c->problems[i];
        if (!p->closed || p->type->past)
            answer_add_note(s->why, problem_describe(s->t, p));
        causes_merge(&s->named, p->causes);
    }
    if (c->n > PROBLEMS_TOLD)
        answer_add_note(s->why, must_copy("The less serious outcomes are not listed."));
}

/* Returns the last of the incident's most important steps after its root, or NULL. */
static const Orrery__IncidentStep *find_result(const Orrery__Incident *m)
{
    const Orrery__IncidentStep *found = NULL;
    for (size_t i = 0; i < m->n_steps; i++) {
        const Orrery__IncidentStep *step = m->steps[i];
        if (!is_root(m, step) && step->severity != ORRERY__INCIDENT_STEP__SEVERITY__MINOR &&
            (!found || step->severity >= found->severity))
            found = step;
    }
    return found;
}

/* Sums up an incident by its beginning and its result, unless the answer has it already. */
static void note_incident(struct selection *s, const char *title, const struct incident *x)
{
    if (!x || is_told(s, x))
        return;
    Orrery__Incident *m = incident_to_message(s->t, x->id);
    const Orrery__IncidentStep *result = find_result(m);
    if (result && is_action(x) && has_turn(s->why, result))
        result = NULL;
    struct buf text = {0};
    buf_printf(&text, "%s (e%" PRIu64 ", at %.3f s):", title, x->root.ordinal, m->at_ns / 1e9);
    for (size_t i = 0; i < m->n_steps && x->kind != KIND(VIOLATION); i++)
        if (is_root(m, m->steps[i]) || m->steps[i] == result)
            buf_printf(&text, " %s", m->steps[i]->sentence);
    if (x->kind == KIND(VIOLATION))
        buf_printf(&text, " %s.", m->headline);
    add_note(s, &text);
    select_incident(s, x);
    orrery__incident__free_unpacked(m, NULL);
}

/* After an outcome that says what fails, the requests that work or are untested are irrelevant. */
static bool is_irrelevant_status(const struct condition *c, const Orrery__Incident *m)
{
    if (!c->n || c->problems->closed || c->problems->standing == CAUSE_REPAIRED ||
        c->problems->type->severity < SEVERITY_OF(FAILED) || !m->n_claims)
        return false;
    for (size_t i = 0; i < m->n_claims; i++)
        if (m->claims[i]->verdict != VERDICT(WORKS) && m->claims[i]->verdict != VERDICT(UNTESTED))
            return false;
    return true;
}

/* Says what the action is waiting for, and which requests work. */
static void note_status(struct selection *s, const struct condition *c,
                        const struct incident *latest)
{
    if (latest->id == s->t->latest) {
        Orrery__Incident *m = incident_to_message(s->t, latest->id);
        if (*m->waiting && !is_irrelevant_status(c, m))
            answer_add_note(s->why, must_copy(m->waiting));
        orrery__incident__free_unpacked(m, NULL);
    } else if (latest->verb == VERB(DO) && *latest->outlook.waiting) {
        answer_add_note(s->why, must_copy(latest->outlook.waiting));
    } else if (c->has_claims) {
        answer_add_note(s->why, must_copy(c->summary));
    }
}

static void note_failure(struct selection *s, const struct condition *c,
                         const struct incident *latest)
{
    const struct incident *x = find_newest(s, is_failure);
    if (!x || x->id < incident_id(latest) || is_violation(x))
        return;
    /* Even in a healthy cluster, a background request fails now and then. */
    bool routine = !c->n && x->background && !x->harm &&
                   incident_id(find_newest(s, is_success)) > incident_id(latest);
    bool repeats = false; /* An outcome and the turns already describe such failures. */
    for (size_t i = 0; i < c->n && s->n_steps && x->kind == KIND(REQUEST); i++)
        repeats |= c->problems[i].type->severity == SEVERITY_OF(FAILED) &&
                   c->problems[i].event >= x->root.ordinal;
    repeats |= c->n && c->problems->type->self_evident && x->kind == KIND(REQUEST);
    if (!routine && !repeats)
        note_incident(s, "Latest failure", x);
}

static void note_causes_of_loss(struct selection *s, const struct incident *loss)
{
    struct buf text = {0};
    if (!loss || !loss->loss_causes)
        return;
    losses_describe_causes(s->t, loss, &text);
    add_note(s, &text);
    causes_merge(&s->named, *loss->loss_causes);
}

/* A failed check concerns the whole cluster, even if the question is about one node. */
static void note_failed_checks(struct selection *s)
{
    size_t told = 0;
    for (size_t i = 0; i < s->t->n_incidents; i++) {
        const struct incident *x = s->t->incidents[i];
        if (x->hidden || !is_violation(x) || is_told(s, x))
            continue;
        if (told++ < VIOLATIONS_TOLD)
            note_incident(s, "Failed check", x);
    }
    if (told > VIOLATIONS_TOLD)
        answer_add_note(s->why, must_copy("More checks have failed; 'orrery check' lists them."));
}

/* Recalls what the user must know, although it is neither a cause nor the latest action. */
static void note_earlier_incidents(struct selection *s, const struct incident *latest)
{
    const struct incident *loss = find_newest(s, has_lost_data);
    const struct incident *inconsistent = find_newest(s, is_inconsistent);
    const struct incident *unfinished = find_newest(s, is_unfinished_command);
    const struct incident *undone = latest ? find_undone(s->t, latest) : NULL;
    if (loss != latest)
        note_incident(s, "Data loss", loss);
    note_causes_of_loss(s, loss);
    if (inconsistent != latest)
        note_incident(s, "Inconsistency", inconsistent);
    if (unfinished != latest)
        note_incident(s, "Unfinished command", unfinished);
    if (undone && undone->caused_failure && !causes_contain(&s->named, undone->id))
        note_incident(s, "Earlier action", undone);
}

static void note_other_actions(struct selection *s)
{
    struct causes others = {0};
    for (size_t i = s->t->n_incidents; i-- > 0;) {
        const struct incident *x = s->t->incidents[i];
        if (!is_action(x) || is_told(s, x) || causes_contain(&s->named, x->id))
            continue;
        struct causes remaining = causes_remaining_of(s->t, x);
        if (others.n < OTHERS_TOLD)
            causes_merge(&others, remaining);
        else
            others.incomplete |= remaining.n > 0;
    }
    if (!others.n)
        return;
    struct buf text = {0};
    buf_printf(&text, "Also in effect: ");
    causes_describe(s->t, &others, &text);
    buf_printf(&text, ".");
    add_note(s, &text);
}

/* An outcome that comes and goes may be closed just now. It still leads the answer, unless the user
 * has changed the cluster since, for example by transferring the leadership. */
static bool find_recurring_problem(const struct selection *s, struct problem *into)
{
    if (!condition_find_closed(s->t, s->node, NULL, into))
        return false;
    const struct incident *x = find_newest(s, is_effective_action);
    return !x || x->root.ordinal <= into->event || (x->verb != VERB(DO) && x->kind != KIND(CHANGE));
}

/* If the latest action has ended an outcome by undoing one of its causes, the answer names them
 * all. */
static void add_closed_problem(const struct selection *s, struct condition *c,
                               const struct incident *latest)
{
    struct problem p;
    if ((c->n && c->problems->standing == CAUSES_IN_EFFECT) || c->n == PROBLEMS_MAX)
        return;
    const struct incident *undone = latest && !c->n ? find_undone(s->t, latest) : NULL;
    if ((undone && condition_find_closed(s->t, s->node, undone, &p)) ||
        find_recurring_problem(s, &p)) {
        memmove(c->problems + 1, c->problems, c->n++ * sizeof p);
        c->problems[0] = p;
    }
}

static bool is_healthy(const struct selection *s, const struct condition *c)
{
    const struct tracker *t = s->t;
    const struct incident *latest = incident_get(t, t->latest),
                          *failure = find_newest(s, is_failure);
    struct outlook now = latest ? outlook_of_cluster(t, latest) : (struct outlook){0};
    if (!t->narrator->outlook || t->narrator->injects_faults || t->in_task || t->hides_bug ||
        t->events_missing_ns || s->node || c->n || t->all != tracker_running(t) ||
        (latest && !outlook_works(&now)) || (failure && failure->id >= t->latest) ||
        is_failed_command(find_newest(s, is_action)))
        return false;
    for (size_t i = 0; i < t->n_incidents; i++) {
        const struct incident *x = t->incidents[i];
        if (x->kind == KIND(VIOLATION) || has_lost_data(x) || is_inconsistent(x) ||
            is_unfinished_command(x) || (!x->hidden && causes_remaining_of(t, x).n))
            return false;
    }
    return true;
}

/* Only a run that is being checked shows that no guarantee has been violated. */
static void lead_with_health(struct selection *s)
{
    bool checked = violations_are_ruled_out(s->t);
    answer_set_lead(s->why,
                    CLAUSE("%sEvery node is running, and no fault is in effect. This is the latest "
                           "notable event:",
                           checked ? "Nothing is wrong. " : ""));
}

Orrery__Why *explanation_of_present(struct tracker *t, uint32_t node)
{
    struct selection s = {.t = t, .node = node, .why = answer_new()};
    uint64_t newest = timeline_newest(t->timeline);
    if (t->oversized || t->next_event <= newest) {
        tell_event(&s, timeline_latest_notable_event(t->timeline, node));
        return answer_finish(t, s.why, newest);
    }
    struct condition c;
    condition_assess(t, 0, &t->condition);
    condition_assess(t, node, &c);
    const struct incident *latest = find_newest(&s, is_action);
    add_closed_problem(&s, &c, latest);
    if (is_healthy(&s, &c))
        lead_with_health(&s);
    add_turns(&s, &c, latest);
    note_failed_checks(&s);
    note_problems(&s, &c);
    note_earlier_incidents(&s, latest);
    if (latest) {
        note_incident(&s, "Latest action", latest);
        note_status(&s, &c, latest);
    }
    note_failure(&s, &c, latest);
    note_other_actions(&s);
    return answer_finish(t, s.why, newest);
}

Orrery__Why *explanation_of_role(struct tracker *t, uint32_t node, const char *role)
{
    const struct roles *roles = &t->nodes[node_bit(node) ? node : 0].roles;
    const bool names_office =
        strcmp(role, "leader") == 0 || (*role && strcmp(role, roles->elected) == 0);
    if (!roles->leads || !names_office)
        return explanation_of_present(t, node);
    struct selection s = {.t = t, .node = node, .why = answer_new()};
    const uint64_t election = timeline_latest_election_win(t->timeline, node);
    struct condition c;
    answer_add_chain(t, s.why, election);
    condition_assess(t, node, &c);
    note_failed_checks(&s);
    for (size_t i = 0; i < c.n && i < PROBLEMS_TOLD; i++)
        if (c.problems[i].type->severity >= SEVERITY_OF(FAILED))
            answer_add_note(s.why, problem_describe(t, &c.problems[i]));
    Orrery__Why *why = answer_finish(t, s.why, election);
    return why ? why : explanation_of_present(t, node);
}
