#include "timeline/roles.h"

#include "base/wire.h"
#include "registry/subject.h"
#include "timeline/schema/schema.h"
#include "timeline/state_meaning.h"

#include <stdio.h>
#include <string.h>

/* Field numbers of orrery.Move and orrery.View. */
enum { MOVE_MACHINE = 1, MOVE_FROM = 3, MOVE_TO = 4 };
enum { VIEW_BODY = 1 };

static const Orrery__Instance *find_instance(const Orrery__Start *start, uint32_t number)
{
    for (size_t i = 0; start && i < start->n_instances; i++)
        if (start->instances[i]->number == number)
            return start->instances[i];
    return NULL;
}

/* Returns the state machine that has a leader state, or NULL. */
static const Orrery__Machine *find_election_machine(const Orrery__Instance *in)
{
    for (size_t i = 0; i < in->n_machines; i++)
        for (uint32_t state = 0; state < in->machines[i]->n_states; state++)
            if (state_meaning(in->machines[i], state) == ORRERY__MEANS__MEANS_IN_CHARGE)
                return in->machines[i];
    return NULL;
}

/* Returns the election state machine if the event is one of its transitions, or NULL. */
static const Orrery__Machine *election_machine_for_move(const Orrery__Instance *in,
                                                        const struct entry *e)
{
    uint64_t index = wire_number(e->head.payload, MOVE_MACHINE);
    const Orrery__Machine *machine = find_election_machine(in);
    return index < in->n_machines && in->machines[index] == machine ? machine : NULL;
}

/* Returns the role name for a state of the election state machine, or "". If the election belongs
 * to a helper protocol, such as Raft inside Kafka, only the leader has a role. Its name is the main
 * protocol's `leader_role`. */
static const char *elected_role_name(const Orrery__Start *start, const Orrery__Instance *in,
                                     const Orrery__Machine *machine, uint32_t state)
{
    if (state >= machine->n_states)
        return "";
    if (in == start->instances[0])
        return machine->states[state];
    const struct subject *host = subject_find(start->instances[0]->protocol);
    bool leads = state_meaning(machine, state) == ORRERY__MEANS__MEANS_IN_CHARGE;
    return leads && host && host->leader_role ? host->leader_role : "";
}

static void set_elected(struct roles *r, const Orrery__Start *start, const Orrery__Instance *in,
                        const Orrery__Machine *machine, uint32_t state)
{
    r->leads = state_meaning(machine, state) == ORRERY__MEANS__MEANS_IN_CHARGE;
    (void)snprintf(r->elected, sizeof r->elected, "%s",
                   elected_role_name(start, in, machine, state));
}

static void set_fixed(struct roles *r, const char *role)
{
    (void)snprintf(r->fixed, sizeof r->fixed, "%s", role ? role : "");
}

/* Writes the value of an enum or boolean field as text, or "" if the field does not exist. */
static void format_role_field(const struct schema_type *type, struct bytes body, const char *field,
                              char into[ROLE_SIZE])
{
    double number;
    schema_words(type, body, field, into, ROLE_SIZE);
    if (!*into && schema_number(type, body, field, &number))
        (void)snprintf(into, ROLE_SIZE, "%s", number > 0 ? "true" : "false");
}

/* Reads the node's role from a snapshot of its state (a View event), so that the role is known even
 * if the election's events were missed. */
static void update_from_view(struct roles *r, const struct schema_type *type,
                             const Orrery__Start *start, const Orrery__Instance *in,
                             struct bytes body)
{
    const struct subject *subject = subject_find(in->protocol);
    const Orrery__Machine *machine = find_election_machine(in);
    char value[ROLE_SIZE] = "";
    double state;
    if (machine && schema_number(type, body, machine->name, &state) && state >= 0 &&
        state < (double)machine->n_states)
        set_elected(r, start, in, machine, (uint32_t)state);
    if (!subject || in != start->instances[0] || r->outside)
        return;
    if (subject->role_field)
        format_role_field(type, body, subject->role_field, value);
    bool added = start->last_founder && start->node > start->last_founder;
    const char *role = strcmp(value, "true") == 0              ? subject->role_field
                       : *value && strcmp(value, "false") != 0 ? value
                       : added && subject->added_role          ? subject->added_role
                                                               : subject->role;
    set_fixed(r, role);
}

static void update_from_start(struct roles *r, const Orrery__Start *start)
{
    const Orrery__Machine *machine = find_election_machine(start->instances[0]);
    roles_clear_elected(r);
    if (machine)
        set_elected(r, start, start->instances[0], machine, 0);
}

static void update_membership(struct roles *r, const Orrery__Start *start, const struct entry *e)
{
    const struct subject *subject = subject_find(start->instances[0]->protocol);
    if (!subject || !subject->membership || !e->head.kind || e->head.kind > start->n_types)
        return;
    const bool was_outside = r->outside;
    subject->membership(start->types[e->head.kind - 1], trace_body(e->head.payload), e->node,
                        &r->outside);
    if (r->outside != was_outside)
        set_fixed(r, r->outside ? "non-member" : subject->role);
}

bool roles_update(struct roles *r, const struct schema *schema, const Orrery__Start *start,
                  const struct entry *e)
{
    if (!start || !start->n_instances)
        return false;
    const struct roles before = *r;
    const Orrery__Instance *in = find_instance(start, e->head.instance);
    const struct subject *subject = *r->fixed ? NULL : subject_find(start->instances[0]->protocol);
    if (subject && subject->role && !subject->role_field)
        set_fixed(r, subject->role);
    if (e->head.body == ORRERY__EVENT__BODY_START) {
        update_from_start(r, start);
    } else if (e->head.body == ORRERY__EVENT__BODY_TRACE) {
        update_membership(r, start, e);
    } else if (in && e->head.body == ORRERY__EVENT__BODY_MOVE) {
        const Orrery__Machine *machine = election_machine_for_move(in, e);
        if (machine)
            set_elected(r, start, in, machine, (uint32_t)wire_number(e->head.payload, MOVE_TO));
    } else if (in && schema && e->head.body == ORRERY__EVENT__BODY_VIEW) {
        const struct schema_type *type = schema_find(schema, in->view_type);
        if (type)
            update_from_view(r, type, start, in, wire_bytes(e->head.payload, VIEW_BODY));
    }
    return strcmp(roles_name(&before), roles_name(r)) != 0;
}

void roles_clear_elected(struct roles *r)
{
    r->elected[0] = 0;
    r->leads = false;
}

const char *roles_name(const struct roles *r)
{
    return *r->elected ? r->elected : r->fixed;
}

enum election_change election_change_in_event(const Orrery__Start *start, const struct entry *e)
{
    const Orrery__Instance *in = find_instance(start, e->head.instance);
    if (!in || e->head.body != ORRERY__EVENT__BODY_MOVE)
        return ELECTION_UNCHANGED;
    const Orrery__Machine *machine = election_machine_for_move(in, e);
    Orrery__Means was = state_meaning(machine, (uint32_t)wire_number(e->head.payload, MOVE_FROM));
    Orrery__Means is = state_meaning(machine, (uint32_t)wire_number(e->head.payload, MOVE_TO));
    if (is == ORRERY__MEANS__MEANS_IN_CHARGE)
        return ELECTION_WON;
    if (was == ORRERY__MEANS__MEANS_IN_CHARGE)
        return ELECTION_STEPPED_DOWN;
    bool runs = is == ORRERY__MEANS__MEANS_ASKING || is == ORRERY__MEANS__MEANS_TRYING;
    return runs ? ELECTION_STARTED : ELECTION_UNCHANGED;
}
