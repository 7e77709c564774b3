/* Chooses the lanes and the rows of a sequence diagram. */
#include "terminal/sequence.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define BAND(name)     ORRERY__INCIDENT_BAND__STYLE__##name
#define FATE(name)     ORRERY__INCIDENT_MESSAGE__FATE__##name
#define EMPHASIS(name) ORRERY__INCIDENT_MESSAGE__EMPHASIS__##name

/* --- the state of the lanes --- */

/* Returns a number that identifies the incidents in which the node has such a band, or 0. */
static uint64_t find_bands(const struct sequence *s, uint32_t node,
                           Orrery__IncidentBand__Style style, double from_ns, double to_ns)
{
    uint64_t found = 0;
    for (size_t i = 0; s->all && i < s->all->n_incidents; i++) {
        const Orrery__Incident *x = s->all->incidents[i];
        bool has_band = false;
        for (size_t k = 0; k < x->n_bands; k++) {
            const Orrery__IncidentBand *b = x->bands[k];
            has_band |= b->node == node && b->style == style && b->from_ns <= to_ns &&
                        (b->to_ns == 0 || b->to_ns > from_ns);
        }
        found = has_band ? found * 1000003 + x->id : found;
    }
    return found;
}

bool sequence_has_band(const struct sequence *s, uint32_t node, Orrery__IncidentBand__Style style,
                       double at_ns)
{
    return find_bands(s, node, style, at_ns, at_ns) != 0;
}

bool sequence_is_stopped(const struct sequence *s, uint32_t node, double at_ns)
{
    return sequence_has_band(s, node, BAND(DOWN), at_ns) ||
           sequence_has_band(s, node, BAND(PAUSED), at_ns);
}

static bool is_client(uint32_t node)
{
    return node >= LANES_MAX;
}

static bool has_side(const struct sequence *s, uint32_t node)
{
    return !is_client(node) && !set_has(s->bystanders, node);
}

/* Returns the nodes on both sides of a partition, or all nodes if its command is not available. */
static node_set read_sides(const struct terminal_source *source, const Orrery__Incident *x)
{
    struct entry e;
    node_set nodes = ~(node_set)0;
    if (!source->ops->get(source->ctx, (uint64_t)x->event, &e) ||
        e.head.body != ORRERY__EVENT__BODY_OPERATOR)
        return nodes;
    Orrery__Operator *o = orrery__operator__unpack(NULL, e.head.payload.len, e.head.payload.base);
    if (o && o->command && o->command->verb_case == ORRERY__COMMAND__VERB_CUT) {
        const Orrery__Cut *cut = o->command->cut;
        nodes = set_of(cut->a, cut->n_a) | set_of(cut->b, cut->n_b);
    }
    orrery__operator__free_unpacked(o, NULL);
    return nodes;
}

static node_set find_bystanders(const struct sequence *s, const struct terminal_source *source)
{
    node_set divided = 0;
    for (size_t i = 0; s->incident && i < s->all->n_incidents; i++) {
        const Orrery__Incident *x = s->all->incidents[i];
        bool divides = false;
        for (size_t k = 0; k < x->n_bands; k++)
            divides |= x->bands[k]->style == BAND(CUT_OFF) &&
                       (x->bands[k]->to_ns == 0 || x->bands[k]->to_ns >= s->incident->from_ns);
        divided |= divides ? read_sides(source, x) : 0;
    }
    return divided ? ~divided : 0;
}

bool sequence_separated(const struct sequence *s, size_t a, size_t b, double from_ns, double to_ns)
{
    const uint32_t one = s->lanes[a].node, other = s->lanes[b].node;
    return has_side(s, one) && has_side(s, other) &&
           find_bands(s, one, BAND(CUT_OFF), from_ns, to_ns) !=
               find_bands(s, other, BAND(CUT_OFF), from_ns, to_ns);
}

/* --- choosing the lanes --- */

size_t sequence_find_lane(const struct sequence *s, uint32_t node)
{
    size_t i = 0;
    while (i < s->n_lanes && s->lanes[i].node != node)
        i++;
    return i;
}

static void add_lane(struct sequence *s, const struct lanes *known, uint32_t node, size_t lanes_max)
{
    if (!node || s->n_lanes >= lanes_max || sequence_find_lane(s, node) < s->n_lanes)
        return;
    struct sequence_lane lane = {.node = node, .role = ""};
    for (size_t i = 0; s->incident && i < s->incident->n_lanes; i++)
        if (s->incident->lanes[i]->node == node)
            lane.name = s->incident->lanes[i]->name;
    if (node < known->n) {
        const struct lane *l = &known->lanes[node];
        lane.name = l->name;
        lane.role = *roles_name(&l->roles) ? roles_name(&l->roles) : l->group;
    }
    /* A viewer that has joined late knows about earlier faults only from the incidents. */
    const enum process state = node < known->n ? known->lanes[node].state : PROCESS_ABSENT;
    if (state == PROCESS_OVER || sequence_has_band(s, node, BAND(DOWN), INFINITY))
        lane.role = "down";
    else if (process_is_paused(state) || sequence_has_band(s, node, BAND(PAUSED), INFINITY))
        lane.role = "paused";
    if (lane.name)
        s->lanes[s->n_lanes++] = lane;
}

static void move_lane_back(struct sequence *s, size_t from, size_t to)
{
    const struct sequence_lane lane = s->lanes[from];
    memmove(&s->lanes[to + 1], &s->lanes[to], (from - to) * sizeof lane);
    s->lanes[to] = lane;
}

static uint64_t lane_rank(const struct sequence *s, uint32_t node)
{
    return has_side(s, node) ? (uint64_t)UINT32_MAX + node : node;
}

void sequence_order_lanes(struct sequence *s)
{
    for (size_t i = 1; i < s->n_lanes; i++) {
        size_t to = i;
        while (to > 0 && lane_rank(s, s->lanes[to - 1].node) > lane_rank(s, s->lanes[i].node))
            to--;
        move_lane_back(s, i, to);
    }
    const double from_ns = s->incident ? s->incident->from_ns - 1 : INFINITY;
    for (size_t i = 1; i < s->n_lanes; i++) {
        size_t to = i;
        while (to > 0 && sequence_separated(s, to - 1, i, from_ns, INFINITY))
            to--;
        if (to > 0 && has_side(s, s->lanes[to - 1].node))
            move_lane_back(s, i, to);
    }
}

/* If not all nodes fit, those that take part in the incident come first. */
static void choose_lanes(struct sequence *s, const struct lanes *known, node_set shown,
                         size_t lanes_max)
{
    const Orrery__Incident *x = s->incident;
    for (size_t i = 0; x && i < x->n_nodes && i < lanes_max / 2; i++)
        add_lane(s, known, x->nodes[i], lanes_max);
    for (size_t i = 0; x && i < x->n_messages; i++) {
        add_lane(s, known, x->messages[i]->from, lanes_max);
        add_lane(s, known, x->messages[i]->to, lanes_max);
    }
    for (size_t i = 0; x && i < x->n_lanes; i++)
        add_lane(s, known, x->lanes[i]->node, lanes_max);
    for (uint32_t node = 1; node < known->n; node++) {
        if (!lane_is_shown(shown, node))
            continue;
        add_lane(s, known, node, lanes_max);
        s->hidden_lanes += sequence_find_lane(s, node) == s->n_lanes;
    }
    sequence_order_lanes(s);
}

/* --- choosing the rows --- */

void sequence_insert_row(struct sequence *s, const struct sequence_row *row)
{
    if (s->n_rows == SEQUENCE_ROWS_MAX)
        return;
    size_t at = s->n_rows++;
    for (; at > 0 && s->rows[at - 1].after_step > row->after_step; at--)
        s->rows[at] = s->rows[at - 1];
    s->rows[at] = *row;
    s->rows[at].lines = 1;
}

/* Returns whether the row would still show exactly who sent to whom if it had this arrow, too. */
static bool can_join(const struct sequence *s, const struct sequence_row *row, size_t from,
                     size_t to, enum sequence_end end)
{
    size_t senders = 0, receivers = 0;
    for (size_t i = 0; i < s->n_lanes; i++) {
        senders += row->ends[i] == END_SENDER;
        receivers += row->ends[i] > END_SENDER;
    }
    return (senders == 1 && row->ends[from] == END_SENDER) ||
           (receivers == 1 && row->ends[to] == end && row->ends[from] <= END_SENDER);
}

static bool is_alike(const struct sequence_row *a, const struct sequence_row *b)
{
    return a->kind == b->kind && a->after_step == b->after_step && a->faint == b->faint &&
           a->sent_earlier == b->sent_earlier && strcmp(a->label, b->label) == 0;
}

/* A new arrow never moves above a message that its sender has received, because that message may
 * have caused it. */
void sequence_add_arrow(struct sequence *s, struct sequence_row row, size_t from, size_t to,
                        enum sequence_end end)
{
    bool may_move_up = true;
    for (size_t i = s->n_rows; i-- > 0;) {
        struct sequence_row *other = &s->rows[i];
        const bool repeats = other->ends[from] == END_SENDER && other->ends[to] > END_SENDER;
        if (is_alike(other, &row) &&
            (repeats || (may_move_up && can_join(s, other, from, to, end)))) {
            other->ends[from] = END_SENDER;
            other->ends[to] = other->ends[to] > end ? other->ends[to] : (uint8_t)end;
            return;
        }
        if (s->incident && other->kind == SEQUENCE_ARROWS && other->after_step == row.after_step)
            may_move_up &= other->ends[from] != END_DELIVERED;
    }
    row.ends[from] = END_SENDER;
    row.ends[to] = (uint8_t)end;
    sequence_insert_row(s, &row);
}

static uint32_t count_steps_before(const Orrery__Incident *x, const Orrery__IncidentMessage *m)
{
    uint32_t n = 0;
    while (n < x->n_steps && (x->steps[n]->at_ns == m->sent_ns ? x->steps[n]->event <= m->send_event
                                                               : x->steps[n]->at_ns < m->sent_ns))
        n++;
    return n;
}

/* If the message is a one-word reply such as "yes", returns the request that it answers. */
static const Orrery__IncidentMessage *find_request(const Orrery__Incident *x, size_t index)
{
    const Orrery__IncidentMessage *m = x->messages[index];
    if (m->emphasis == EMPHASIS(NORMAL) || !islower((uint8_t)*m->label) || strchr(m->label, ' '))
        return NULL;
    for (size_t i = index; i-- > 0;) {
        const Orrery__IncidentMessage *request = x->messages[i];
        /* A late reply may follow the messages of the next step, which it does not answer. */
        if (m->step && request->step > m->step && request->emphasis != EMPHASIS(FAINT) &&
            m->emphasis != EMPHASIS(FAINT))
            continue;
        if (request->from == m->to && request->to == m->from && !is_client(m->to) &&
            request->fate == FATE(DELIVERED) && request->receive_event < m->send_event &&
            isupper((uint8_t)*request->label))
            return request;
    }
    return NULL;
}

/* Returns whether the request's step goes on to send a request of another type. */
static bool has_next_round(const Orrery__Incident *x, const Orrery__IncidentMessage *request)
{
    for (size_t i = 0; i < x->n_messages; i++) {
        const Orrery__IncidentMessage *m = x->messages[i];
        if (m->step == request->step && m->from == request->from &&
            m->send_event > request->send_event && strcmp(m->label, request->label) != 0)
            return true;
    }
    return false;
}

/* Returns the step below which a message belongs, or 0. The replies to a first round stay with
 * their request, above the second round. */
static uint32_t find_step(const Orrery__Incident *x, const Orrery__IncidentMessage *m,
                          const Orrery__IncidentMessage *request)
{
    if (request && request->step && has_next_round(x, request))
        return request->step;
    for (size_t i = 0; i < x->n_messages; i++)
        if (x->messages[i]->step)
            return m->step;
    return count_steps_before(x, m); /* The incident has assigned no message to a step. */
}

/* Returns what had become of a message at the time of its row. */
static enum sequence_end find_end(const struct sequence *s, const Orrery__IncidentMessage *m,
                                  size_t from, size_t to, double at_ns)
{
    const bool delivered = m->fate == FATE(DELIVERED);
    if (sequence_separated(s, from, to, at_ns, at_ns) &&
        !(delivered && sequence_separated(s, from, to, m->received_ns, m->received_ns)))
        return END_BLOCKED;
    if (m->fate == FATE(RECEIVER_DOWN) || sequence_has_band(s, m->to, BAND(DOWN), at_ns))
        return END_DOWN;
    if (m->fate == FATE(DROPPED))
        return END_LOST;
    return delivered && !sequence_has_band(s, m->to, BAND(PAUSED), at_ns) ? END_DELIVERED
                                                                          : END_WAITING;
}

/* A message goes below its step's sentence. If its sender had stopped by then, it goes where it was
 * sent instead, so that no arrow starts on the lane of a stopped node. */
static void place_message(const struct sequence *s, const Orrery__IncidentMessage *m,
                          struct sequence_row *row)
{
    const Orrery__Incident *x = s->incident;
    const bool precedes_root = m->send_event < x->event && m->sent_ns <= x->at_ns;
    row->at_ns = precedes_root && m->sent_ns == x->at_ns ? m->sent_ns - 1 : m->sent_ns;
    row->after_step = count_steps_before(x, m);
    if (!row->step || row->step > x->n_steps)
        return;
    const double step_ns = x->steps[row->step - 1]->at_ns;
    const bool arrives_later = precedes_root && step_ns >= x->at_ns && m->received_ns >= x->at_ns;
    const double shown_ns = arrives_later ? m->received_ns : step_ns;
    if (row->at_ns < shown_ns && sequence_is_stopped(s, m->from, shown_ns)) {
        row->step = 0;
        return;
    }
    row->after_step = row->step;
    row->sent_earlier = arrives_later;
    row->at_ns = arrives_later ? m->received_ns : row->at_ns;
}

/* Returns whether the receiver took the message's step without it, as when a candidate already has
 * a majority. The sentence does not name such a sender, so it gets a separate row. A step that
 * precedes the request, such as the start of a campaign, was not waiting for the reply. */
static bool arrives_after_step(const Orrery__Incident *x, const Orrery__IncidentMessage *m,
                               const Orrery__IncidentMessage *request)
{
    const Orrery__IncidentStep *step =
        m->step && m->step <= x->n_steps ? x->steps[m->step - 1] : NULL;
    return step && step->n_nodes && step->nodes[0] == m->to && m->fate == FATE(DELIVERED) &&
           request->send_event < step->event && m->receive_event > step->event;
}

/* Returns whether another node sent the same request, as a competing candidate does. */
static bool is_contested(const Orrery__Incident *x, const Orrery__IncidentMessage *request)
{
    for (size_t i = 0; i < x->n_messages; i++)
        if (x->messages[i]->from != request->from &&
            strcmp(x->messages[i]->label, request->label) == 0)
            return true;
    return false;
}

/* A reply names its request, whose own row may have been left out for lack of room. */
static void label_reply(const struct sequence *s, const Orrery__IncidentMessage *m,
                        const Orrery__IncidentMessage *request, struct sequence_row *row)
{
    char detail[SEQUENCE_LABEL_SIZE] = "";
    if (row->step == m->step && arrives_after_step(s->incident, m, request)) {
        (void)snprintf(detail, sizeof detail, ", after step %u", row->step);
        row->is_late = row->faint = true;
    } else if (is_contested(s->incident, request)) {
        (void)snprintf(detail, sizeof detail, " to %s",
                       s->lanes[sequence_find_lane(s, m->to)].name);
    }
    (void)snprintf(row->label, sizeof row->label, "%.24s: %.16s%.20s", request->label, m->label,
                   detail);
}

static void add_message(struct sequence *s, size_t index)
{
    const Orrery__IncidentMessage *m = s->incident->messages[index];
    const size_t from = sequence_find_lane(s, m->from), to = sequence_find_lane(s, m->to);
    if (from == s->n_lanes || to == s->n_lanes || from == to)
        return;
    const Orrery__IncidentMessage *request = find_request(s->incident, index);
    struct sequence_row row = {.kind = SEQUENCE_ARROWS,
                               .step = find_step(s->incident, m, request),
                               .faint = m->emphasis == EMPHASIS(FAINT),
                               .style = message_color(m->category)};
    if (request)
        label_reply(s, m, request, &row);
    else
        (void)snprintf(row.label, sizeof row.label, "%s", m->label);
    place_message(s, m, &row);
    sequence_add_arrow(s, row, from, to, find_end(s, m, from, to, row.at_ns));
}

/* A suspicion is the result of missing messages, so only its mark can show it. */
static void label_marks(const struct sequence *s, const Orrery__IncidentStep *step, char *label)
{
    const bool is_dead = step->fact == ORRERY__INCIDENT_STEP__FACT__DECLARED_DEAD;
    const size_t subject =
        step->n_subjects == 1 ? sequence_find_lane(s, step->subjects[0]) : s->n_lanes;
    char peers[32];
    (void)snprintf(peers, sizeof peers, "%zu node%s", step->n_subjects,
                   step->n_subjects == 1 ? "" : "s");
    if (step->n_subjects && (is_dead || step->fact == ORRERY__INCIDENT_STEP__FACT__SUSPECTED))
        (void)snprintf(label, SEQUENCE_LABEL_SIZE, is_dead ? "considered %s dead" : "suspected %s",
                       subject < s->n_lanes ? s->lanes[subject].name : peers);
    else
        (void)snprintf(label, SEQUENCE_LABEL_SIZE, "%s", step->mark);
}

static void add_marks(struct sequence *s, uint32_t number)
{
    const Orrery__IncidentStep *step = s->incident->steps[number - 1];
    struct sequence_row row = {
        .kind = SEQUENCE_MARKS, .after_step = number, .step = number, .at_ns = step->at_ns};
    bool has_lane = false;
    for (size_t i = 0; i < step->n_nodes; i++) {
        const size_t lane = sequence_find_lane(s, step->nodes[i]);
        if (lane < s->n_lanes)
            row.ends[lane] = END_DELIVERED;
        has_lane |= lane < s->n_lanes;
    }
    label_marks(s, step, row.label);
    if (has_lane && *row.label)
        sequence_insert_row(s, &row);
}

static void add_incident(struct sequence *s)
{
    const Orrery__Incident *x = s->incident;
    for (uint32_t number = 1; number <= x->n_steps; number++) {
        sequence_insert_row(s, &(struct sequence_row){.kind = SEQUENCE_SENTENCE,
                                                      .after_step = number,
                                                      .step = number});
        if (x->steps[number - 1]->event == x->event)
            add_marks(s, number);
    }
    for (size_t i = 0; i < x->n_messages; i++)
        add_message(s, i);
    for (uint32_t number = 1; number <= x->n_steps; number++)
        if (x->steps[number - 1]->event != x->event)
            add_marks(s, number);
}

bool sequence_shows_heartbeat(node_set watchers, uint32_t from, uint32_t to)
{
    return !watchers || (set_has(watchers, to) && !set_has(watchers, from));
}

static void add_traffic(struct sequence *s, const struct model *m, const struct traffic_type *type)
{
    struct sequence_row row = {
        .kind = SEQUENCE_ARROWS, .at_ns = INFINITY, .style = message_color(type->style.category)};
    (void)snprintf(row.label, sizeof row.label, "%s", type->style.label);
    FOR_NODES (sender, traffic_senders(type, m->now_ns)) {
        const size_t from = sequence_find_lane(s, sender);
        if (from == s->n_lanes || m->lanes.lanes[sender].state != PROCESS_RUNS)
            continue;
        FOR_NODES (receiver, traffic_receivers(type, sender, m->now_ns)) {
            const size_t to = sequence_find_lane(s, receiver);
            if (to < s->n_lanes && m->lanes.lanes[receiver].state == PROCESS_RUNS &&
                (type->style.category != CATEGORY_BEAT ||
                 sequence_shows_heartbeat(s->watchers, sender, receiver)))
                sequence_add_arrow(s, row, from, to,
                                   sequence_separated(s, from, to, INFINITY, INFINITY)
                                       ? END_BLOCKED
                                       : END_DELIVERED);
        }
    }
}

void sequence_fill(struct sequence *s, const struct model *m, size_t lanes_max)
{
    choose_lanes(s, &m->lanes, m->shown,
                 lanes_max < SEQUENCE_LANES_MAX ? lanes_max : SEQUENCE_LANES_MAX);
    if (s->incident)
        add_incident(s);
    for (size_t i = 0; !s->incident && i < m->traffic.n_types; i++)
        if (traffic_is_routine(&m->traffic.types[i], m->now_ns))
            add_traffic(s, m, &m->traffic.types[i]);
}

void sequence_build(struct sequence *s, const struct model *m, const Orrery__Incidents *all,
                    const Orrery__Incident *incident, size_t lanes_max)
{
    *s = (struct sequence){.all = all, .incident = incident};
    s->bystanders = find_bystanders(s, &m->source);
    sequence_fill(s, m, lanes_max);
}
