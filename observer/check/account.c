#include "check/account.h"

#include "base/must.h"
#include "base/wire.h"
#include "timeline/program_names.h"
#include "timeline/sentence.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#define BODY(name) ORRERY__EVENT__BODY_##name
#define FATE(name) ORRERY__INCIDENT_MESSAGE__FATE__##name
#define VERB(name) ORRERY__COMMAND__VERB_##name

enum { SEND_TO = 1, DROP_TO = 3, PROCESS_NODE = 1 }; /* Field numbers in event.proto. */
enum {
    MESSAGES_MAX = 64,
    CONTEXT_MESSAGES_MAX = 40, /* The rest is reserved for the messages that a checker cites. */
    EXCHANGES_MAX = 16,
    ESSENTIAL_MESSAGES_MAX = 128,
    USUAL_STEPS = 6,
    COMMANDS_PER_KIND = 2,
    HOLD_MS = 30000,        /* See NEMESIS_HOLD. */
    SEARCH_MAX = 20000,     /* The most events that one search reads. */
    SAME_STEP_NS = 1000000, /* A node's events within this time are taken as one reaction. */
    INPUT_AGE_MAX_NS = 20000000,
};

static void *new_message(const ProtobufCMessageDescriptor *type)
{
    void *message = must_alloc(1, type->sizeof_message);
    protobuf_c_message_init(type, message);
    return message;
}

void *account_append(void *list, size_t *n, const ProtobufCMessageDescriptor *type)
{
    void **elements, *added = new_message(type);
    memcpy(&elements, list, sizeof elements);
    elements = must_grow(elements, *n, *n + 1, sizeof added);
    memcpy(elements + (*n)++, &added, sizeof added);
    memcpy(list, &elements, sizeof elements);
    return added;
}

__attribute__((format(printf, 2, 0))) static void set_formatted(char **field, const char *format,
                                                                va_list args)
{
    char *text;
    if (vasprintf(&text, format, args) < 0)
        return;
    if (*field != protobuf_c_empty_string)
        free(*field);
    *field = text;
}

void account_set(char **field, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    set_formatted(field, format, args);
    va_end(args);
}

struct account account_begin(struct timeline *t, const struct finding *f)
{
    uint32_t programs = run_program_nodes(timeline_info(t));
    struct account a = {.timeline = t,
                        .incident = new_message(&orrery__incident__descriptor),
                        .clients = programs ? programs + 1 : 0};
    Orrery__Evidence *evidence = a.incident->evidence = new_message(&orrery__evidence__descriptor);
    account_set(&evidence->check, "%s/%s", f->checker, f->invariant);
    evidence->events = must_alloc(FINDING_EVENTS_MAX, sizeof *evidence->events);
    for (uint32_t i = 0; i < f->n_events; i++)
        evidence->events[evidence->n_events++] = (double)f->events[i];
    return a;
}

/* --- messages --- */

static uint32_t recipient_of(const struct entry *e)
{
    uint64_t to = e->node;
    if (e->head.body == BODY(DROP)) {
        to = wire_number(e->head.payload, DROP_TO);
    } else if (e->head.body == BODY(SEND)) {
        struct wire recipients = wire_of(wire_bytes(e->head.payload, SEND_TO));
        if (!recipients.at || !wire_take(&recipients, &to))
            to = wire_number(e->head.payload, SEND_TO);
    }
    return (uint32_t)to;
}

static bool ends_message(const struct entry *e)
{
    return e->head.body == BODY(RECEIVE) || e->head.body == BODY(DROP);
}

static void find_fate(struct account *a, Orrery__IncidentMessage *m, uint64_t from)
{
    struct entry e;
    for (uint64_t at = from; at < from + SEARCH_MAX && timeline_get(a->timeline, at, &e); at++) {
        if (!ends_message(&e) || e.cause != (uint64_t)m->send_event || recipient_of(&e) != m->to)
            continue;
        m->receive_event = (double)at;
        m->fate = e.head.body == BODY(RECEIVE) ? FATE(DELIVERED) : FATE(DROPPED);
        m->received_ns = m->fate == FATE(DELIVERED) ? (double)e.head.mono_ns : 0;
        return;
    }
}

/* Returns whether `n` more messages fit under a limit on the nonessential ones. */
static bool request_room(struct account *a, size_t n, size_t limit)
{
    bool fits = a->essential ? a->n_essential + n <= ESSENTIAL_MESSAGES_MAX
                             : a->incident->n_messages - a->n_essential + n <= limit;
    a->truncated |= !fits;
    return fits;
}

Orrery__IncidentMessage *account_add_message(struct account *a, uint64_t event)
{
    Orrery__Incident *x = a->incident;
    struct entry e;
    struct display_style style;
    if (!timeline_get(a->timeline, event, &e))
        return NULL;
    uint32_t to = recipient_of(&e);
    if ((ends_message(&e) && !timeline_get(a->timeline, e.cause, &e)) || e.head.body != BODY(SEND))
        return NULL;
    for (size_t i = 0; i < x->n_messages; i++)
        if ((uint64_t)x->messages[i]->send_event == e.ordinal &&
            (x->messages[i]->to == to || x->messages[i]->to >= ACCOUNT_FIRST_CLIENT_LANE))
            return x->messages[i];
    if (to == e.node || !request_room(a, 1, MESSAGES_MAX))
        return NULL;
    a->n_essential += a->essential;
    Orrery__IncidentMessage *m =
        account_append(&x->messages, &x->n_messages, &orrery__incident_message__descriptor);
    m->from = e.node;
    m->to = to;
    m->send_event = (double)e.ordinal;
    m->sent_ns = (double)e.head.mono_ns;
    timeline_message_style(a->timeline, &e, &style);
    m->category = style.category;
    account_set(&m->name, "%s", style.label);
    account_set(&m->label, "%s", style.label);
    find_fate(a, m, event);
    return m;
}

/* Returns whether the send `e` belongs to the exchange of `node` that began at the event `first`,
 * and is not just a retransmission. */
static bool extends_exchange(struct account *a, const struct entry *e, uint32_t node,
                             uint64_t first, uint64_t start_ns)
{
    struct display_style style;
    uint32_t to = recipient_of(e);
    bool prompted = e->node == node;
    timeline_message_style(a->timeline, e, &style);
    for (size_t i = 0; i < a->incident->n_messages; i++) {
        const Orrery__IncidentMessage *m = a->incident->messages[i];
        if ((uint64_t)m->send_event < first || (uint64_t)m->send_event > e->ordinal)
            continue;
        /* A peer that sends the node's own type of request is serving another client. */
        bool same_link = (m->from == e->node && m->to == to) || (m->from == node && to == node);
        if (same_link && strcmp(m->name, style.label) == 0)
            return false;
        prompted |= m->from == node && m->to == e->node && m->fate == FATE(DELIVERED) &&
                    (uint64_t)m->receive_event < e->ordinal;
    }
    bool answers_peer =
        e->node == node && (style.flags & SHOWN_REPLY) && e->head.mono_ns > start_ns + SAME_STEP_NS;
    return prompted && !answers_peer && !(style.flags & SHOWN_ROUTINE);
}

bool account_add_exchanges(struct account *a, uint32_t node, uint64_t first, uint64_t last)
{
    size_t limit = a->incident->n_messages - a->n_essential + EXCHANGES_MAX;
    bool sent = timeline_holes(a->timeline) > 0;
    struct entry e;
    const uint64_t start_ns = timeline_get(a->timeline, first, &e) ? e.head.mono_ns : 0;
    limit = limit < CONTEXT_MESSAGES_MAX ? limit : CONTEXT_MESSAGES_MAX;
    for (uint64_t at = first; at <= last; at++) {
        if (at >= first + SEARCH_MAX || !timeline_get(a->timeline, at, &e))
            return true;
        uint32_t to = recipient_of(&e);
        if (e.head.body != BODY(SEND) || e.node == a->clients || to == a->clients ||
            (e.node != node && to != node))
            continue;
        sent |= e.node == node && to != node;
        if (extends_exchange(a, &e, node, first, start_ns) && request_room(a, 1, limit))
            (void)account_add_message(a, at);
    }
    return sent;
}

/* Whether a node is handling a message that a request has caused. */
struct reaction {
    uint64_t until_ns;
    uint64_t awaited_lsn; /* The reaction continues when this record is durable. */
};

static void update_reaction(struct reaction *node, const struct entry *e, const uint64_t *sends,
                            size_t n)
{
    enum { LSN = 2 };
    if (e->head.body == BODY(RECEIVE)) {
        while (n > 0 && sends[n - 1] != e->cause)
            n--;
        node->until_ns = n > 0 ? e->head.mono_ns + SAME_STEP_NS : 0;
    } else if (e->head.body == BODY(APPEND) && e->head.mono_ns < node->until_ns) {
        node->awaited_lsn = wire_number(e->head.payload, LSN);
    } else if (e->head.body == BODY(DURABLE) && node->awaited_lsn &&
               wire_number(e->head.payload, LSN) >= node->awaited_lsn) {
        *node = (struct reaction){.until_ns = e->head.mono_ns + SAME_STEP_NS};
    }
}

bool account_add_reactions(struct account *a, uint64_t request, uint64_t reply)
{
    const uint32_t lanes = timeline_lanes(a->timeline);
    struct reaction *nodes = must_alloc(lanes, sizeof *nodes);
    uint64_t sends[ESSENTIAL_MESSAGES_MAX] = {request};
    size_t n = 1;
    struct entry e;
    for (uint64_t at = request; at <= reply && at < request + SEARCH_MAX &&
                                n < ESSENTIAL_MESSAGES_MAX && timeline_get(a->timeline, at, &e);
         at++) {
        if (e.node >= lanes)
            continue;
        update_reaction(&nodes[e.node], &e, sends, n);
        if (e.head.body == BODY(SEND) && e.head.mono_ns < nodes[e.node].until_ns &&
            (at == reply || recipient_of(&e) != a->clients))
            sends[n++] = at;
    }
    free(nodes);
    /* The request and the reply alone are not an exchange. */
    if (n <= 2 || sends[n - 1] != reply)
        return false;
    /* Half of an exchange would look as if the rest had never happened. */
    if (request_room(a, n - 2, CONTEXT_MESSAGES_MAX))
        for (size_t i = 1; i + 1 < n; i++)
            (void)account_add_message(a, sends[i]);
    return true;
}

/* Adds the message that a node received just before an event, and those that it sent with it. */
static void add_surrounding_messages(struct account *a, const struct entry *event)
{
    const uint64_t ns = event->head.mono_ns;
    uint64_t last = event->ordinal;
    struct entry e = *event;
    for (int i = 0; i < SEARCH_MAX && timeline_get(a->timeline, e.previous, &e) &&
                    e.head.mono_ns + INPUT_AGE_MAX_NS >= ns;
         i++)
        if (e.head.body == BODY(RECEIVE)) {
            (void)account_add_message(a, e.ordinal);
            break;
        }
    while (last < event->ordinal + SEARCH_MAX && timeline_get(a->timeline, last + 1, &e) &&
           e.head.mono_ns <= ns + SAME_STEP_NS &&
           (e.node != event->node || e.head.body != BODY(RECEIVE)))
        last++;
    (void)account_add_exchanges(a, event->node, event->ordinal, last);
}

/* --- steps --- */

void account_add_step(struct account *a, uint64_t event, uint32_t lane, const char *format, ...)
{
    Orrery__Incident *x = a->incident;
    struct entry e;
    for (size_t i = 0; i < x->n_steps; i++)
        if ((uint64_t)x->steps[i]->event == event)
            return;
    if (!timeline_get(a->timeline, event, &e))
        return;
    Orrery__IncidentStep *s =
        account_append(&x->steps, &x->n_steps, &orrery__incident_step__descriptor);
    s->event = (double)event;
    s->at_ns = (double)e.head.mono_ns;
    s->nodes = must_alloc(1, sizeof *s->nodes);
    s->nodes[0] = lane;
    s->n_nodes = lane != 0;
    /* A short report keeps the faults and the repairs longest. */
    if (e.head.body == BODY(OPERATOR))
        s->severity = ORRERY__INCIDENT_STEP__SEVERITY__MAJOR;
    account_set(&s->offset, "%.3f s", s->at_ns / 1e9);
    va_list args;
    va_start(args, format);
    set_formatted(&s->sentence, format, args);
    va_end(args);
}

/* The kinds of faults, starting with the one that is most likely to explain a failure. */
enum fault_kind { PARTITION, PROCESS_FAULT, PACKET_LOSS, OTHER_LINK_FAULT, NO_FAULT };

struct fault_command {
    enum fault_kind kind;
    bool begins;
    uint32_t lane; /* The node on whose lane the command is best shown, or 0. */
};

static struct fault_command classify_link_fault(const Orrery__LinkFault *link)
{
    if (link->has_cut)
        return (struct fault_command){PARTITION, link->cut, link->from};
    /* An aimed fault uses this setting to keep holding back duplicates. It is not a new fault. */
    if (link->one_way && !link->from && link->delay_ns >= (uint64_t)HOLD_MS * 1000000)
        return (struct fault_command){.kind = NO_FAULT};
    bool begins = link->loss > 0 || link->duplicate > 0 || link->reorder > 0 || link->delay_ns ||
                  link->jitter_ns || link->bandwidth;
    return (struct fault_command){link->has_loss ? PACKET_LOSS : OTHER_LINK_FAULT, begins,
                                  link->from};
}

static struct fault_command read_command(const struct entry *e)
{
    struct fault_command found = {.kind = NO_FAULT};
    if (e->head.body != BODY(OPERATOR))
        return found;
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const Orrery__Command *c = o ? o->command : NULL;
    const Orrery__Command__VerbCase verb = c ? c->verb_case : VERB(_NOT_SET);
    found.lane = o && o->n_nodes ? o->nodes[0] : 0;
    found.begins = verb == VERB(KILL) || verb == VERB(POWER) || verb == VERB(PAUSE);
    if (found.begins || verb == VERB(RESTART) || verb == VERB(RESUME))
        found.kind = PROCESS_FAULT;
    else if (verb == VERB(HEAL))
        found.kind = PARTITION;
    else if (verb == VERB(LINK))
        found = classify_link_fault(c->link);
    else if (verb == VERB(CUT) && c->cut->n_a && c->cut->n_b)
        found = (struct fault_command){PARTITION, true,
                                       c->cut->n_a <= c->cut->n_b ? c->cut->a[0] : c->cut->b[0]};
    orrery__operator__free_unpacked(o, NULL);
    return found;
}

void account_add_event(struct account *a, uint64_t event)
{
    struct entry e, command;
    struct buf text = {0};
    if (!timeline_get(a->timeline, event, &e))
        return;
    uint32_t lane = e.node;
    if (e.head.body == BODY(EXIT) || e.head.body == BODY(SPAWN)) {
        lane = (uint32_t)wire_number(e.head.payload, PROCESS_NODE);
        /* The command says more than the process's exit status. */
        bool commanded =
            timeline_get(a->timeline, e.cause, &command) && command.head.body == BODY(OPERATOR);
        if (!timeline_get(a->timeline, commanded ? e.cause : event, &e))
            return;
    } else if (e.head.body == BODY(OPERATOR)) {
        const struct fault_command c = read_command(&e);
        lane = c.lane;
        if (!c.begins && (c.kind == PACKET_LOSS || c.kind == OTHER_LINK_FAULT))
            account_add_step(a, event, lane, "%s ended.",
                             c.kind == PACKET_LOSS ? "The packet loss" : "A network fault");
    }
    timeline_sentence(a->timeline, &e, &text);
    if (text.len > 0)
        account_add_step(a, e.ordinal, lane, "%.*s%s", (int)text.len, (const char *)text.base,
                         text.base[text.len - 1] == '.' ? "" : ".");
    buf_free(&text);
    if (!account_add_message(a, event) && e.node && e.node != a->clients)
        add_surrounding_messages(a, &e);
}

void account_add_faults(struct account *a, uint64_t first, uint64_t last)
{
    uint64_t found[NO_FAULT][COMMANDS_PER_KIND] = {{0}};
    uint32_t seen[NO_FAULT] = {0};
    bool explained = false;
    struct entry e;
    for (uint64_t at = last; last - at < SEARCH_MAX && timeline_get(a->timeline, at, &e); at--) {
        const struct fault_command c = read_command(&e);
        if (c.kind == NO_FAULT || seen[c.kind] == COMMANDS_PER_KIND)
            continue;
        found[c.kind][seen[c.kind]++] = at >= first || c.begins ? at : 0;
        if (at < first)
            seen[c.kind] = COMMANDS_PER_KIND;
    }
    for (int kind = 0; kind < NO_FAULT && !(explained && kind >= PACKET_LOSS); kind++) {
        size_t commands = (size_t)(found[kind][0] != 0) + (found[kind][1] != 0);
        /* A fault and its repair are shown together or not at all. */
        if (a->incident->n_steps + commands > USUAL_STEPS + (explained ? 0U : 1U))
            continue;
        account_add_event(a, found[kind][0]);
        account_add_event(a, found[kind][1]);
        explained |= commands > 0;
    }
}

/* --- lanes --- */

void account_add_band(struct account *a, uint32_t lane, Orrery__IncidentBand__Style style,
                      uint64_t from_ns, uint64_t to_ns, const char *label)
{
    Orrery__IncidentBand *band = account_append(&a->incident->bands, &a->incident->n_bands,
                                                &orrery__incident_band__descriptor);
    band->node = lane;
    band->style = style;
    band->from_ns = (double)from_ns;
    /* An operation that took no time still needs a width. */
    band->to_ns = (double)(to_ns && to_ns <= from_ns ? from_ns + 1 : to_ns);
    account_set(&band->label, "%s", label);
}

static Orrery__IncidentLane *add_lane(struct account *a, uint32_t node)
{
    Orrery__Incident *x = a->incident;
    for (size_t i = 0; i < x->n_lanes; i++)
        if (x->lanes[i]->node == node)
            return x->lanes[i];
    Orrery__IncidentLane *lane =
        account_append(&x->lanes, &x->n_lanes, &orrery__incident_lane__descriptor);
    lane->node = node;
    account_set(&lane->name, "%s", timeline_lane(a->timeline, node));
    return lane;
}

static bool overlaps_band(const Orrery__Incident *x, uint32_t lane,
                          const struct account_operation *o)
{
    for (size_t i = 0; i < x->n_bands; i++) {
        const Orrery__IncidentBand *band = x->bands[i];
        const bool earlier = band->to_ns > 0 && band->to_ns <= (double)o->invoke_ns;
        const bool later = o->complete_ns > 0 && (double)o->complete_ns <= band->from_ns;
        if (band->node == lane && !earlier && !later)
            return true;
    }
    return false;
}

/* A client's operations share a lane, unless their bars would cover each other. The lane names a
 * node only if all its operations went to that node. */
static Orrery__IncidentLane *choose_client_lane(struct account *a,
                                                const struct account_operation *o)
{
    const Orrery__Incident *x = a->incident;
    char role[80];
    (void)snprintf(role, sizeof role, "to %s", timeline_lane(a->timeline, o->node));
    for (size_t i = 0; o->client && i < x->n_lanes; i++) {
        Orrery__IncidentLane *lane = x->lanes[i];
        if (lane->node < ACCOUNT_FIRST_CLIENT_LANE || strcmp(lane->name, o->client) != 0 ||
            overlaps_band(x, lane->node, o))
            continue;
        if (strcmp(lane->role, role) != 0)
            account_set(&lane->role, "client");
        return lane;
    }
    Orrery__IncidentLane *lane = add_lane(a, ACCOUNT_FIRST_CLIENT_LANE + (uint32_t)x->n_lanes);
    account_set(&lane->name, "%s", o->client ? o->client : "client");
    account_set(&lane->role, "%s", role);
    return lane;
}

uint32_t account_add_operation(struct account *a, const struct account_operation *o)
{
    const Orrery__IncidentLane *lane = choose_client_lane(a, o);
    account_add_band(a, lane->node,
                     o->wrong ? ACCOUNT_BAND(WRONG_OPERATION) : ACCOUNT_BAND(OPERATION),
                     o->invoke_ns, o->complete_ns, o->label);
    a->incident->bands[a->incident->n_bands - 1]->faint = o->indefinite;
    return lane->node;
}

static int compare_doubles(double a, double b)
{
    return (a > b) - (a < b);
}

static int compare_steps(const void *a, const void *b)
{
    const Orrery__IncidentStep *const *x = a, *const *y = b;
    return compare_doubles((*x)->event, (*y)->event);
}

static int compare_messages(const void *a, const void *b)
{
    const Orrery__IncidentMessage *const *x = a, *const *y = b;
    int order = compare_doubles((*x)->send_event, (*y)->send_event);
    return order ? order : compare_doubles((*x)->to, (*y)->to);
}

static int compare_lanes(const void *a, const void *b)
{
    const Orrery__IncidentLane *const *x = a, *const *y = b;
    return compare_doubles((*x)->node, (*y)->node);
}

/* Makes the diagram include a lane and a time. Either may be 0. */
static void include_point(struct account *a, uint32_t lane, double ns)
{
    Orrery__Incident *x = a->incident;
    if (lane)
        (void)add_lane(a, lane);
    x->from_ns = ns > 0 && ns < x->from_ns ? ns : x->from_ns;
    x->to_ns = ns > x->to_ns ? ns : x->to_ns;
}

Orrery__Incident *account_finish(struct account *a)
{
    Orrery__Incident *x = a->incident;
    if (x->n_steps == 0) {
        orrery__incident__free_unpacked(x, NULL);
        return NULL;
    }
    if (a->truncated)
        account_set(&x->evidence->caption, "Some messages of these steps did not fit.");
    qsort(x->steps, x->n_steps, sizeof(void *), compare_steps);
    /* The last step is the root event, unless the checker has chosen another. */
    const Orrery__IncidentStep *root = x->steps[x->n_steps - 1];
    for (size_t i = 0; i < x->n_steps; i++)
        root = (uint64_t)x->steps[i]->event == (uint64_t)x->event ? x->steps[i] : root;
    x->event = root->event;
    x->at_ns = x->from_ns = x->to_ns = root->at_ns;
    for (size_t i = 0; i < x->n_steps; i++)
        include_point(a, x->steps[i]->nodes[0], x->steps[i]->at_ns);
    for (size_t i = 0; i < x->n_messages; i++) {
        include_point(a, x->messages[i]->from, x->messages[i]->sent_ns);
        include_point(a, x->messages[i]->to, x->messages[i]->received_ns);
    }
    for (size_t i = 0; i < x->n_bands; i++) {
        bool is_operation = x->bands[i]->style >= ACCOUNT_BAND(OPERATION);
        include_point(a, x->bands[i]->node, is_operation ? x->bands[i]->from_ns : 0);
        include_point(a, 0, is_operation ? x->bands[i]->to_ns : 0);
    }
    if (x->n_messages)
        qsort(x->messages, x->n_messages, sizeof(void *), compare_messages);
    if (x->n_lanes)
        qsort(x->lanes, x->n_lanes, sizeof(void *), compare_lanes);
    return x;
}
