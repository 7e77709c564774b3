#include "viewers/incident_causes.h"

#include "base/must.h"
#include "base/wire.h"
#include "timeline/why/why.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum { EXIT_NODE = 1 }; /* The field number in orrery.Exit. */
enum { EXIT_WITHIN_EVENTS = 1000 };

static bool contains(const uint32_t *nodes, size_t n, uint32_t node)
{
    for (size_t i = 0; i < n; i++)
        if (nodes[i] == node)
            return true;
    return false;
}

static bool is_disturbance(const Orrery__Incident *x)
{
    return x->n_steps > 0 &&
           (x->kind == ORRERY__INCIDENT__KIND__FAULT || x->kind == ORRERY__INCIDENT__KIND__REPAIR ||
            x->kind == ORRERY__INCIDENT__KIND__CHANGE);
}

/* Returns whether the explanation contains the incident's root event or a direct effect of it. One
 * node's exit is not enough if several exits together have blocked the cluster. */
static bool cites(const Orrery__Why *why, struct timeline *t, const Orrery__Incident *x)
{
    struct entry e;
    bool effect_suffices = x->state != ORRERY__INCIDENT__STATE__BLOCKED || x->n_nodes < 2;
    for (size_t i = 0; i < why->n_turns; i++)
        if (timeline_get(t, why->turns[i]->event, &e) &&
            (e.ordinal == (uint64_t)x->event || (effect_suffices && e.cause == (uint64_t)x->event)))
            return true;
    return false;
}

static bool cites_disturbance(const Orrery__Why *why, struct timeline *t,
                              const Orrery__Incidents *all)
{
    for (size_t i = 0; i < all->n_incidents; i++)
        if (is_disturbance(all->incidents[i]) && cites(why, t, all->incidents[i]))
            return true;
    return false;
}

/* --- Rewriting the explanation --- */

static Orrery__Turn *turn_of_step(const Orrery__Incident *x, const Orrery__IncidentStep *step,
                                  const char *head, const char *detail)
{
    Orrery__Turn *turn = must_alloc(1, sizeof *turn);
    orrery__turn__init(turn);
    turn->event = (uint64_t)step->event;
    turn->at_ns = step->at_ns;
    turn->node = step->n_nodes ? step->nodes[0] : 0;
    turn->head = must_copy(head);
    turn->detail = must_copy(detail);
    turn->mark = must_copy(*step->mark ? step->mark : step == x->steps[0] ? x->label : "effect");
    turn->mark[0] = (char)tolower((unsigned char)turn->mark[0]);
    return turn;
}

/* Replaces the first `dropped` turns with `n` empty slots. */
static void make_room(Orrery__Why *why, size_t dropped, size_t n)
{
    Orrery__Turn **turns = must_alloc(why->n_turns - dropped + n, sizeof(Orrery__Turn *));
    for (size_t i = 0; i < why->n_turns; i++)
        if (i < dropped)
            orrery__turn__free_unpacked(why->turns[i], NULL);
        else
            turns[n + i - dropped] = why->turns[i];
    free(why->turns);
    why->turns = turns;
    why->n_turns = why->n_turns - dropped + n;
    if (n < why->n_turns)
        why_retract_unknown_cause(turns[n]->detail);
}

/* A step about a breakpoint that killed its node names the halt. The crash is the later exit. */
static void point_to_exit(struct timeline *t, Orrery__Turn *turn)
{
    struct entry e;
    if (!timeline_get(t, turn->event, &e) || e.head.body != ORRERY__EVENT__BODY_HALT)
        return;
    const uint32_t node = e.node;
    for (uint64_t at = turn->event + 1;
         at < turn->event + EXIT_WITHIN_EVENTS && timeline_get(t, at, &e) && e.node != node; at++)
        if (e.head.body == ORRERY__EVENT__BODY_EXIT &&
            wire_number(e.head.payload, EXIT_NODE) == node) {
            turn->event = at;
            return;
        }
}

static void replace_with_steps(Orrery__Why *why, struct timeline *t, size_t dropped,
                               const Orrery__Incident *x, size_t n_steps, const char *status)
{
    make_room(why, dropped, n_steps);
    for (size_t i = 0; i < n_steps; i++) {
        why->turns[i] =
            turn_of_step(x, x->steps[i], x->steps[i]->sentence, i + 1 == n_steps ? status : "");
        point_to_exit(t, why->turns[i]);
    }
}

/* --- One event --- */

/* While an incident blocks the cluster, its nodes repeat the same attempts, such as elections. A
 * step then stands for the later events of its type too. */
static bool step_covers(struct timeline *t, const Orrery__IncidentStep *step,
                        const Orrery__Turn *turn)
{
    struct entry e;
    if (turn->event == (uint64_t)step->event)
        return true;
    if (turn->event < (uint64_t)step->event || !timeline_get(t, turn->event, &e) ||
        e.head.body != ORRERY__EVENT__BODY_TRACE || !contains(step->nodes, step->n_nodes, e.node))
        return false;
    const struct event_head head = e.head;
    return timeline_get(t, (uint64_t)step->event, &e) && e.head.body == head.body &&
           e.head.instance == head.instance && e.head.kind == head.kind;
}

/* Tells the incident up to its last step that the explanation contains, if there is one. */
static bool lead_with_steps(Orrery__Why *why, struct timeline *t, const Orrery__Incident *x)
{
    for (size_t step = x->n_steps; step-- > 1;)
        for (size_t turn = why->n_turns; turn-- > 0;) {
            if (!step_covers(t, x->steps[step], why->turns[turn]))
                continue;
            bool is_repetition = why->turns[turn]->event != (uint64_t)x->steps[step]->event;
            replace_with_steps(why, t, turn + !is_repetition, x, step + 1, "");
            return true;
        }
    return false;
}

static bool blocks(const Orrery__Incident *fault, const Orrery__Incident *request, uint32_t node)
{
    for (size_t i = 0; request->request && i < fault->n_claims; i++) {
        const Orrery__IncidentClaim *claim = fault->claims[i];
        if (claim->verdict == ORRERY__INCIDENT_CLAIM__VERDICT__BLOCKED && !claim->n_partitions &&
            claim->operation == request->request->operation &&
            contains(claim->nodes, claim->n_nodes, node))
            return true;
    }
    return false;
}

/* Returns whether the event is a step of a request that the fault keeps from succeeding. */
static bool is_blocked_request(const Orrery__Incidents *all, const Orrery__Incident *fault,
                               const Orrery__Turn *turn)
{
    for (size_t i = 0; i < all->n_incidents; i++) {
        const Orrery__Incident *x = all->incidents[i];
        if (!blocks(fault, x, turn->node) ||
            x->request->outcome == ORRERY__INCIDENT_REQUEST__OUTCOME__SUCCEEDED)
            continue;
        for (size_t k = 0; k < x->n_steps; k++)
            if ((uint64_t)x->steps[k]->event == turn->event)
                return true;
    }
    return false;
}

/* If the explanation begins with an exit that no command caused directly, adds the steps that led
 * to that exit, such as a disk fault. */
static void explain_first_exit(Orrery__Why *why, struct timeline *t, const Orrery__Incident *x)
{
    struct entry e;
    if (!why->n_turns || !timeline_get(t, why->turns[0]->event, &e) ||
        e.head.body != ORRERY__EVENT__BODY_EXIT || e.cause || !is_disturbance(x))
        return;
    for (size_t step = 1; step < x->n_steps; step++)
        if ((uint64_t)x->steps[step]->event == why->turns[0]->event)
            replace_with_steps(why, t, 1, x, step + 1, "");
}

void incident_causes_complete(Orrery__Why *why, struct timeline *t, const Orrery__Incidents *all)
{
    for (size_t i = 0; i < all->n_incidents; i++)
        explain_first_exit(why, t, all->incidents[i]);
    if (cites_disturbance(why, t, all))
        return;
    for (size_t i = all->n_incidents; why->n_turns && i-- > 0;) {
        const Orrery__Incident *x = all->incidents[i];
        /* Other incidents also mention events that merely happened while they lasted. */
        if (x->kind != ORRERY__INCIDENT__KIND__FAULT || !x->n_steps ||
            x->state != ORRERY__INCIDENT__STATE__BLOCKED)
            continue;
        if (lead_with_steps(why, t, x))
            return;
        if (is_blocked_request(all, x, why->turns[why->n_turns - 1])) {
            size_t earlier = 0;
            while (earlier + 1 < why->n_turns && why->turns[earlier]->event < (uint64_t)x->event)
                earlier++;
            make_room(why, earlier, 1);
            why->turns[0] = turn_of_step(x, x->steps[0], x->headline, x->waiting);
            char *second_sentence = strstr(why->turns[0]->detail, ". ");
            if (second_sentence)
                second_sentence[1] = '\0';
            return;
        }
    }
}

/* --- The latest development --- */

static bool involves(const Orrery__Incident *x, uint32_t node)
{
    bool found = node == 0 || contains(x->nodes, x->n_nodes, node);
    for (size_t i = 0; !found && i < x->n_steps; i++)
        found = contains(x->steps[i]->nodes, x->steps[i]->n_nodes, node);
    return found;
}

static bool cites_user_command_after(const Orrery__Why *why, struct timeline *t, uint64_t after)
{
    bool found = false;
    for (size_t i = 0; !found && i < why->n_turns; i++) {
        struct entry e;
        if (why->turns[i]->event <= after || !timeline_get(t, why->turns[i]->event, &e) ||
            e.head.body != ORRERY__EVENT__BODY_OPERATOR)
            continue;
        Orrery__Operator *command =
            orrery__operator__unpack(NULL, e.head.payload.len, e.head.payload.base);
        found = command && !command->automatic;
        orrery__operator__free_unpacked(command, NULL);
    }
    return found;
}

/* Only the incident shows that a change or a protocol command is stuck or has lost data. */
static bool is_unsuccessful_change(const Orrery__Incident *x)
{
    bool is_change = x->kind == ORRERY__INCIDENT__KIND__CHANGE ||
                     (x->kind == ORRERY__INCIDENT__KIND__REQUEST && !x->request);
    return is_change && x->n_steps > 1 &&
           (x->state == ORRERY__INCIDENT__STATE__UNFOLDING ||
            x->state == ORRERY__INCIDENT__STATE__BLOCKED ||
            x->state == ORRERY__INCIDENT__STATE__HARMED);
}

static bool adds_nodes(struct timeline *t, const Orrery__Incident *x)
{
    return why_command_verb(t, (uint64_t)x->event) == ORRERY__COMMAND__VERB_ADD;
}

void incident_causes_prefer_latest(Orrery__Why *why, struct timeline *t,
                                   const Orrery__Incidents *all, uint32_t node)
{
    for (size_t i = all->n_incidents; i-- > 0;) {
        const Orrery__Incident *x = all->incidents[i];
        if (is_unsuccessful_change(x) && cites(why, t, x)) {
            replace_with_steps(why, t, why->n_turns, x, x->n_steps, x->waiting);
            return;
        }
        if (x->kind == ORRERY__INCIDENT__KIND__REQUEST ||
            x->kind == ORRERY__INCIDENT__KIND__VIOLATION || !involves(x, node))
            continue;
        if (cites(why, t, x) || cites_user_command_after(why, t, (uint64_t)x->event))
            return;
        /* A command that has had no effect explains nothing, unless it blocks the cluster. */
        if (x->n_steps < 2 && !adds_nodes(t, x) && x->state != ORRERY__INCIDENT__STATE__BLOCKED)
            continue;
        /* A tolerated fault does not displace the later effect of an earlier fault. */
        if (x->state == ORRERY__INCIDENT__STATE__TOLERATED && cites_disturbance(why, t, all) &&
            why->turns[why->n_turns - 1]->event > (uint64_t)x->event)
            continue;
        if (is_disturbance(x))
            replace_with_steps(why, t, why->n_turns, x, x->n_steps, x->waiting);
        return;
    }
}
