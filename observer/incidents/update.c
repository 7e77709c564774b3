/* Converts incidents to the messages that viewers receive. */
#include "incidents/internal.h"

#include "base/check.h"
#include "incidents/detection.h"

#include <stdlib.h>
#include <string.h>

#define SEVERITY(name) ORRERY__INCIDENT_STEP__SEVERITY__##name

enum { FIELD_INCIDENTS = 1 };

/* The state for building one Incident message, whose parts are allocated in the tracker's arena. */
struct builder {
    struct tracker *t;
    const struct incident *x;
    Orrery__Incident message;
    const struct incident_step *steps[INCIDENT_STEPS_MAX];
    size_t n_steps;
    node_set lanes;
    bool has_clients;
};

static void *allocate(struct builder *b, size_t size)
{
    void *memory = arena_alloc(&b->t->arena, size + 1);
    CHECK(memory);
    return memory;
}

static void *new_submessage(struct builder *b, const ProtobufCMessageDescriptor *type)
{
    void *part = allocate(b, type->sizeof_message);
    protobuf_c_message_init(type, part);
    return part;
}

static char *copy_string(struct builder *b, const char *text)
{
    return memcpy(allocate(b, strlen(text)), text, strlen(text) + 1);
}

/* Returns the role name of the node that is mentioned at `at`, and sets `*end`, or returns NULL. */
static const char *find_role_name(const struct builder *b, const char *text, const char *at,
                                  char **end)
{
    unsigned long node = begins_node_name(text, at) ? strtoul(at + 1, end, 10) : 0;
    return node_bit(node) && *b->t->role_names[node] ? b->t->role_names[node] : NULL;
}

/* Copies text for display. Outside quotations, nodes get the names of their roles in the lab. */
static char *copy_sentence(struct builder *b, const char *text)
{
    if (!b->t->has_role_names)
        return copy_string(b, text);
    struct buf named = {0};
    bool quoted = false;
    for (const char *at = text; *at;) {
        char *end = NULL;
        quoted ^= *at == '"';
        const char *role = quoted ? NULL : find_role_name(b, text, at, &end);
        bool begins = at == text || (at - text >= 2 && at[-2] == '.');
        if (role)
            buf_printf(&named, "%s", begins ? clause_capitalized(role).text : role);
        else
            buf_append(&named, bytes_of(at, 1));
        at = role ? end : at + 1;
    }
    buf_append(&named, bytes_of("", 1));
    char *copy = copy_string(b, (const char *)named.base);
    buf_free(&named);
    return copy;
}

static uint32_t *list_nodes(struct builder *b, node_set set, size_t *n)
{
    uint32_t *list = allocate(b, set_size(set) * sizeof *list);
    FOR_NODES (node, set)
        list[(*n)++] = node;

    return list;
}

/* Extends the incident's time span to include `ns`, and returns `ns` as a double. */
static double extend_time_span(struct builder *b, uint64_t ns)
{
    double at = (double)ns;
    b->message.from_ns = at < b->message.from_ns ? at : b->message.from_ns;
    b->message.to_ns = at > b->message.to_ns ? at : b->message.to_ns;
    return at;
}

static bool precedes(struct event_ref a, struct event_ref b)
{
    return a.ns != b.ns ? a.ns < b.ns : a.ordinal < b.ordinal;
}

static int importance(const struct incident *x, const struct incident_step *s)
{
    return s->harm || (s == x->steps && !s->minor) ? 3 : s->major ? 2 : !s->minor;
}

/* Selects at most INCIDENT_STEPS_SHOWN steps by importance. Minor steps are dropped from the end,
 * and other steps from the middle, so that the outcome remains. */
static void choose_steps(struct builder *b)
{
    for (const struct incident_step *s = b->x->steps; s < b->x->steps + b->x->n_steps; s++) {
        if (!*s->sentence || !s->first.ordinal || (s->provisional && b->x->has_result))
            continue;
        size_t at = b->n_steps++;
        for (; at > 0 && precedes(s->first, b->steps[at - 1]->first); at--)
            b->steps[at] = b->steps[at - 1];
        b->steps[at] = s;
    }
    for (; b->n_steps > INCIDENT_STEPS_SHOWN; b->n_steps--) {
        size_t omitted = 0;
        for (size_t i = 1; i < b->n_steps; i++) {
            int rank = importance(b->x, b->steps[i]), lowest = importance(b->x, b->steps[omitted]);
            if (rank < lowest ||
                (rank == lowest && (rank == 0 || omitted < INCIDENT_STEPS_SHOWN / 2)))
                omitted = i;
        }
        for (size_t i = omitted; i + 1 < b->n_steps; i++)
            b->steps[i] = b->steps[i + 1];
    }
}

static struct phrase format_time_offset(const struct incident *x, uint64_t ns)
{
    return ns < x->root.ns ? phrase_of("-%s", DURATION(x->root.ns - ns))
                           : phrase_of("+%s", DURATION(ns - x->root.ns));
}

static struct phrase format_step_offset(const struct incident *x, const struct incident_step *s)
{
    struct phrase first = format_time_offset(x, s->first.ns),
                  last = format_time_offset(x, s->last_ns);
    if (s->first.ordinal == x->root.ordinal)
        return (struct phrase){""};
    if (s->last_ns < s->first.ns + MILLISECONDS(5) || strcmp(first.text, last.text) == 0)
        return first;
    return phrase_of("%s to %s", first.text, last.text);
}

static void put_steps(struct builder *b)
{
    b->message.steps = allocate(b, b->n_steps * sizeof(void *));
    for (size_t i = 0; i < b->n_steps; i++) {
        const struct incident_step *s = b->steps[i];
        Orrery__IncidentStep *m = new_submessage(b, &orrery__incident_step__descriptor);
        m->sentence = copy_sentence(b, s->sentence);
        m->event = (double)s->first.ordinal;
        m->at_ns = extend_time_span(b, s->first.ns);
        m->nodes = list_nodes(b, s->nodes, &m->n_nodes);
        b->lanes |= s->nodes;
        m->severity = s->harm    ? SEVERITY(HARM)
                      : s->major ? SEVERITY(MAJOR)
                      : s->minor ? SEVERITY(MINOR)
                                 : SEVERITY(NORMAL);
        m->fact = s->fact;
        m->subjects = list_nodes(b, s->subjects, &m->n_subjects);
        m->index = (double)s->index;
        m->term = (double)s->term;
        m->reaction = s->reaction;
        /* Viewers put the step's number on the first lane, so list the event's own node first. */
        for (size_t k = 1; k < m->n_nodes; k++)
            if (m->nodes[k] == s->first.node) {
                m->nodes[k] = m->nodes[0];
                m->nodes[0] = s->first.node;
            }
        m->offset = copy_string(b, format_step_offset(b->x, s).text);
        m->mark = copy_string(b, s->mark ? s->mark : "");
        b->message.steps[b->message.n_steps++] = m;
    }
}

static void put_messages(struct builder *b)
{
    b->message.messages = allocate(b, b->x->n_arrows * sizeof(void *));
    for (const struct incident_arrow *a = b->x->arrows; a < b->x->arrows + b->x->n_arrows; a++) {
        Orrery__IncidentMessage *m = new_submessage(b, &orrery__incident_message__descriptor);
        m->from = a->sent.node;
        m->to = a->to;
        m->sent_ns = extend_time_span(b, a->sent.ns);
        m->received_ns = a->fate == FATE(DELIVERED) ? extend_time_span(b, a->ended.ns) : 0;
        m->send_event = (double)a->sent.ordinal;
        m->receive_event = (double)a->ended.ordinal;
        m->label = copy_string(b, a->label);
        m->name = copy_string(b, a->name);
        m->category = a->category;
        m->fate = a->fate;
        m->emphasis = a->emphasis;
        m->repeats = a->repeats;
        for (uint32_t i = 0; a->step && i < b->n_steps; i++)
            m->step = strcmp(b->steps[i]->key, a->step) == 0 ? i + 1 : m->step;
        b->lanes |= node_bit(m->from) | node_bit(m->to);
        b->has_clients |= m->from == INCIDENT_CLIENT_LANE;
        b->message.messages[b->message.n_messages++] = m;
    }
}

/* Adds the incident's bands (the labeled time spans in its diagram) to the message. Only waits and
 * measurements extend the incident's end time, because a state such as "down" may last much
 * longer. */
static void put_bands(struct builder *b)
{
    b->message.bands = allocate(b, b->x->n_bands * sizeof(void *));
    for (const struct incident_band *band = b->x->bands; band < b->x->bands + b->x->n_bands;
         band++) {
        if (band->to_ns && band->to_ns <= band->from_ns)
            continue;
        Orrery__IncidentBand *m = new_submessage(b, &orrery__incident_band__descriptor);
        bool widens = band->to_ns && (band->style == BAND(MEASURE) || band->style == BAND(WAITING));
        bool inherited = band->from_ns < b->x->root.ns &&
                         (band->style == BAND(DOWN) || band->style == BAND(PAUSED) ||
                          band->style == BAND(SUSPECTING));
        m->node = band->node;
        m->from_ns = inherited ? (double)band->from_ns : extend_time_span(b, band->from_ns);
        m->to_ns = widens ? extend_time_span(b, band->to_ns) : (double)band->to_ns;
        m->label = copy_sentence(b, band->label);
        m->style = band->style;
        m->faint = band->faint;
        b->lanes |= node_bit(band->node);
        b->message.bands[b->message.n_bands++] = m;
    }
}

static void put_lane(struct builder *b, uint32_t node, const char *role)
{
    char printable[INCIDENT_LABEL_SIZE];
    Orrery__IncidentLane *m = new_submessage(b, &orrery__incident_lane__descriptor);
    label_copy(printable, role);
    m->node = node;
    m->role = copy_string(b, printable);
    label_copy(printable,
               node == INCIDENT_CLIENT_LANE ? "client" : timeline_lane(b->t->timeline, node));
    m->name = copy_string(b, printable);
    b->message.lanes[b->message.n_lanes++] = m;
}

static void put_claim(struct builder *b, const struct stored_claim *c, unsigned operation)
{
    Orrery__IncidentClaim *m = new_submessage(b, &orrery__incident_claim__descriptor);
    m->operation = (Orrery__IncidentClaim__Operation)operation;
    m->verdict = c->verdict;
    m->nodes = list_nodes(b, c->nodes, &m->n_nodes);
    m->partitions = allocate(b, set_size(c->partitions) * sizeof *m->partitions);
    for (uint64_t rest = c->partitions; rest; rest &= rest - 1)
        m->partitions[m->n_partitions++] = (uint32_t)__builtin_ctzll(rest);
    m->reason = copy_string(b, c->reason.text);
    m->evidence = (double)c->evidence;
    b->message.claims[b->message.n_claims++] = m;
}

static void put_request(struct builder *b)
{
    const struct incident *x = b->x;
    if (!x->operations && !x->outcome)
        return;
    Orrery__IncidentRequest *m = new_submessage(b, &orrery__incident_request__descriptor);
    m->operation =
        (Orrery__IncidentClaim__Operation)(x->operations ? __builtin_ctz(x->operations) : 0);
    m->text = copy_string(b, x->request.text);
    m->outcome = x->outcome;
    m->reason = copy_string(b, x->outcome == OUTCOME(SUCCEEDED) ? "" : x->reason.text);
    m->effect = x->outcome == OUTCOME(UNKNOWN) ? x->effect : EFFECT(UNDETERMINED);
    make_printable(m->text);
    make_printable(m->reason);
    b->message.request = m;
}

static const char *state_label(const struct tracker *t, const struct incident *x,
                               Orrery__Incident__State state)
{
    static const char *const labels[] = {"still unfolding", "detected", "blocked", "recovered",
                                         "tolerated",       "done",     "failed",  "ended",
                                         "untested",        "degraded"};
    if (state == STATE(ENDED) && x->kind == KIND(FAULT) && (x->outages || x->periods) &&
        incident_is_current(t, x))
        return "still in effect";
    if (state == STATE(HARMED))
        return x->harm == FACT(LOST) || !x->harm                     ? "data lost"
               : x->harm == FACT(STALE) || x->harm == FACT(DIVERGED) ? "inconsistent"
                                                                     : "false positive";
    return state == STATE(FAILED) && x->outcome == OUTCOME(UNKNOWN) ? "not acknowledged"
                                                                    : labels[state];
}

static void put_outlook(struct builder *b)
{
    struct outlook o = outlook_now(b->t, b->x);
    o.n_actions = b->t->in_task ? 0 : o.n_actions;
    /* While the user is looking for a hidden bug, report "done" instead of "tolerated" or
     * "recovered". The bug may have done damage that the incident does not show. */
    if (b->t->hides_bug && (o.state == STATE(TOLERATED) || o.state == STATE(RECOVERED)))
        o.state = STATE(DONE);
    if (b->x->harm && !b->t->hides_bug &&
        (outlook_works(&o) || o.state == STATE(ENDED) || o.state == STATE(UNTESTED) ||
         (o.state == STATE(FAILED) && b->x->harm == FACT(DIVERGED))))
        o.state = STATE(HARMED);
    if (b->x->caused_loss && o.state == STATE(TOLERATED))
        o.state = STATE(HARMED);
    if (b->x->saw_harm && o.state == STATE(TOLERATED))
        o.state = STATE(ENDED);
    b->message.claims = allocate(b, o.n_claims * OPERATION_COUNT * sizeof(void *));
    for (size_t i = 0; i < o.n_claims && b->x->id == b->t->latest; i++)
        for (unsigned op = 0; op < OPERATION_COUNT; op++)
            if (o.claims[i].operations >> op & 1)
                put_claim(b, &o.claims[i], op);
    b->message.state = o.state;
    b->message.state_label = copy_string(b, state_label(b->t, b->x, o.state));
    const bool fault_lasts = b->x->kind == KIND(FAULT) && (b->x->outages || b->x->periods) &&
                             (b->x->nodes & b->t->all || !b->x->nodes);
    b->message.display_state = o.state == STATE(RECOVERED) && fault_lasts
                                   ? copy_string(b, "worked around")
                                   : b->message.state_label;
    b->message.headline = copy_sentence(b, b->x->harm ? b->x->harm_headline : o.headline);
    b->message.waiting = copy_sentence(b, o.waiting);
    b->message.actions = allocate(b, o.n_actions * sizeof(void *));
    for (size_t i = 0; i < o.n_actions; i++) {
        Orrery__IncidentAction *m = new_submessage(b, &orrery__incident_action__descriptor);
        m->label = copy_sentence(b, o.actions[i].label.text);
        m->command = copy_string(b, o.actions[i].command.text);
        b->message.actions[b->message.n_actions++] = m;
    }
}

/* Packs the message into `stored`, and returns true if it differs from what was there. */
static bool repack_and_detect_change(struct buf *stored, const ProtobufCMessage *message,
                                     struct bytes more_fields)
{
    struct buf packed = {0};
    buf_reserve(&packed, 1);
    (void)protobuf_c_message_pack(message,
                                  buf_extend(&packed, protobuf_c_message_get_packed_size(message)));
    buf_append(&packed, more_fields);
    bool differs = !bytes_equal(buf_bytes(&packed), buf_bytes(stored));
    buf_free(stored);
    *stored = packed;
    return differs;
}

static void pack_incident(struct tracker *t, struct incident *x)
{
    struct builder b = {.t = t, .x = x, .lanes = x->nodes, .message = ORRERY__INCIDENT__INIT};
    b.message.id = x->id;
    b.message.event = (double)x->root.ordinal;
    b.message.at_ns = b.message.from_ns = b.message.to_ns = (double)x->root.ns;
    b.message.kind = x->kind;
    b.message.background = x->background && !x->by_user;
    b.message.label = copy_string(&b, x->label);
    b.message.nodes = list_nodes(&b, x->nodes, &b.message.n_nodes);
    put_outlook(&b);
    put_request(&b);
    choose_steps(&b);
    put_steps(&b);
    put_messages(&b);
    put_bands(&b);
    b.message.lanes = allocate(&b, NODE_SET_SIZE * sizeof(void *));
    FOR_NODES (node, b.lanes)
        put_lane(&b, node, t->nodes[node].roles.fixed);
    if (b.has_clients)
        put_lane(&b, INCIDENT_CLIENT_LANE, "");
    if (repack_and_detect_change(&x->packed, &b.message.base, buf_bytes(&x->account)))
        x->revision = ++t->revision;
    /* Keep an active incident marked as changed, because any later event can affect its status. */
    x->changed = incident_is_current(t, x) || incident_is_request_after_action(t, x);
    arena_clear(&t->arena);
}

Orrery__Incident *incident_to_message(struct tracker *t, uint32_t id)
{
    struct incident *x = incident_get(t, id);
    pack_incident(t, x);
    Orrery__Incident *message = orrery__incident__unpack(NULL, x->packed.len, x->packed.base);
    CHECK(message);
    return message;
}

/* A task gets no outcomes, because finding the cause is the student's work. */
static void put_condition(struct tracker *t, Orrery__Incidents *into)
{
    struct builder b = {.t = t};
    into->condition = copy_sentence(&b, t->condition.summary);
    into->outcomes = allocate(&b, (PROBLEMS_MAX + 2) * sizeof(void *));
    for (size_t i = 0; i < t->condition.n && !t->in_task; i++) {
        const struct problem *p = &t->condition.problems[i];
        Orrery__OpenOutcome *m = new_submessage(&b, &orrery__open_outcome__descriptor);
        char *sentence = problem_describe(t, p);
        m->sentence = copy_sentence(&b, sentence);
        free(sentence);
        m->severity = p->type->severity;
        m->event = (double)p->event;
        m->causes = allocate(&b, CAUSES_MAX * sizeof *m->causes);
        for (; m->n_causes < p->causes.n; m->n_causes++)
            m->causes[m->n_causes] = (double)p->causes.all[m->n_causes].event;
        into->outcomes[into->n_outcomes++] = m;
    }
}

/* Frees the text. */
static void prepend_failure(struct tracker *t, Orrery__Incidents *into, const struct incident *x,
                            struct buf *text)
{
    struct builder b = {.t = t};
    Orrery__OpenOutcome *m = new_submessage(&b, &orrery__open_outcome__descriptor);
    buf_append(text, bytes_of("", 1));
    m->sentence = copy_sentence(&b, (const char *)text->base);
    m->severity = SEVERITY_OF(FAILED);
    m->event = (double)x->root.ordinal;
    memmove(into->outcomes + 1, into->outcomes, into->n_outcomes++ * sizeof(void *));
    into->outcomes[0] = m;
    buf_free(text);
}

/* No repair brings lost data back, so the newest loss comes before the open outcomes. */
static void put_loss(struct tracker *t, Orrery__Incidents *into)
{
    const struct incident *x = t->in_task ? NULL : losses_find_newest(t);
    if (!x)
        return;
    struct buf text = {0};
    buf_printf(&text, "Data loss (e%" PRIu64 "): %s.%s", x->root.ordinal, x->harm_headline,
               x->loss_causes ? " " : "");
    losses_describe_causes(t, x, &text);
    prepend_failure(t, into, x, &text);
}

/* The first failed check stands for the others, which `why` lists. */
static void put_violation(struct tracker *t, Orrery__Incidents *into)
{
    for (size_t i = 0; i < t->n_incidents; i++) {
        const struct incident *x = t->incidents[i];
        if (x->kind != KIND(VIOLATION) || x->outlook.state != STATE(FAILED) || x->background)
            continue;
        struct buf text = {0};
        buf_printf(&text, "Failed check (e%" PRIu64 "): %s.", x->root.ordinal, x->outlook.headline);
        prepend_failure(t, into, x, &text);
        return;
    }
}

Orrery__Incidents *incidents_condition(struct tracker *t)
{
    Orrery__Incidents message = ORRERY__INCIDENTS__INIT;
    struct buf packed = {0};
    uint64_t newest = timeline_newest(t->timeline);
    struct clause limit = tracker_describe_limit(t, newest);
    message.condition = limit.text;
    message.suspicions = t->next_event > newest ? detection_report(t) : NULL;
    if (!t->oversized && t->next_event > newest) {
        condition_assess(t, 0, &t->condition);
        put_condition(t, &message);
        put_loss(t, &message);
        put_violation(t, &message);
    }
    (void)repack_and_detect_change(&packed, &message.base, bytes_str(""));
    Orrery__Incidents *copy = orrery__incidents__unpack(NULL, packed.len, packed.base);
    CHECK(copy);
    buf_free(&packed);
    arena_clear(&t->arena);
    return copy;
}

/* Returns the ID of the incident that viewers should show, which is usually the newest. An
 * unresolved fault stays on display until the user acts or a check fails. */
static uint32_t choose_displayed_incident(const struct tracker *t)
{
    const struct incident *latest = incident_get(t, t->latest);
    Orrery__Incident__State state =
        latest && !latest->hidden ? outlook_of_cluster(t, latest).state : STATE(DONE);
    bool unresolved = state == STATE(UNFOLDING) || state == STATE(BLOCKED);
    for (size_t i = t->n_incidents; i-- > 0;) {
        const struct incident *x = t->incidents[i];
        bool yields =
            (x->kind == KIND(REQUEST) && unresolved && t->scripted && !t->in_task && !x->by_user) ||
            (x->kind == KIND(PROTOCOL) && latest && !latest->hidden &&
             (unresolved || latest->outages));
        if (!x->background && !yields)
            return x->id;
    }
    return 0;
}

size_t incidents_count_steps(const struct tracker *t)
{
    size_t steps = 0;
    for (size_t i = 0; i < t->n_incidents; i++)
        steps += t->incidents[i]->background ? 0 : t->incidents[i]->n_steps;
    return steps;
}

Orrery__Incidents *incidents_changes_since(struct tracker *t, uint64_t *revision)
{
    uint32_t retained[TRACKED_INCIDENTS_MAX];
    Orrery__Incidents summary = ORRERY__INCIDENTS__INIT;
    struct buf packed = {0};
    condition_assess(t, 0, &t->condition);
    for (size_t i = 0; i < t->n_incidents; i++) {
        struct incident *x = t->incidents[i];
        if (x->hidden)
            continue;
        if (x->changed)
            pack_incident(t, x);
        if (x->revision > *revision)
            wire_put_bytes(&packed, FIELD_INCIDENTS, buf_bytes(&x->packed));
        retained[summary.n_retained++] = x->id;
    }
    summary.retained = retained;
    summary.focus = choose_displayed_incident(t);
    summary.unlisted_requests = (double)(t->unlisted.succeeded + t->unlisted.failed);
    summary.unlisted_failures = (double)t->unlisted.failed;
    summary.discarded = (double)t->discarded;
    put_condition(t, &summary);
    summary.suspicions = detection_report(t);
    t->revision += repack_and_detect_change(&t->summary, &summary.base, bytes_str(""));
    arena_clear(&t->arena);
    buf_append(&packed, buf_bytes(&t->summary));
    Orrery__Incidents *update =
        *revision == t->revision ? NULL : orrery__incidents__unpack(NULL, packed.len, packed.base);
    if (update)
        update->now_ns = (double)t->now.ns;
    *revision = t->revision;
    buf_free(&packed);
    return update;
}
