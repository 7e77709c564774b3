#include "terminal/step_diagram.h"

#include "base/check.h"
#include "base/must.h"
#include "timeline/schema/schema.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BAND(name) ORRERY__INCIDENT_BAND__STYLE__##name
#define BODY(name) ORRERY__EVENT__BODY_##name
#define VERB(name) ORRERY__COMMAND__VERB_##name

enum { ARROWS_MAX = 4096, SEARCH_MAX = 50000, REACTION_NS = 5000000 };

struct arrow {
    uint64_t sent, ended; /* The ordinals of the send, and of the receive or drop if any. */
    uint64_t sent_ns;
    uint32_t from, to;
    uint32_t caption; /* Counted from 1. */
    enum sequence_end end;
    struct display_style style;
};

struct builder {
    struct step_diagram *diagram;
    const struct model *model;
    const struct terminal_replay *replay;
    uint32_t subject; /* The node of the last caption that has one. */
    struct arrow arrows[ARROWS_MAX];
    size_t n_arrows;
};

static bool read_event(const struct model *m, uint64_t ordinal, struct entry *e)
{
    return m->source.ops->get(m->source.ctx, ordinal, e);
}

/* --- when nodes were down, paused or cut off, and which terms they won --- */

static Orrery__IncidentBand *add_band(struct step_diagram *d, uint32_t node,
                                      Orrery__IncidentBand__Style style, double from_ns)
{
    Orrery__IncidentBand *band = must_alloc(1, sizeof *band);
    orrery__incident_band__init(band);
    band->node = node;
    band->from_ns = from_ns;
    band->style = style;
    Orrery__Incident *x = &d->incident;
    x->bands =
        (Orrery__IncidentBand **)realloc((void *)x->bands, (x->n_bands + 1) * sizeof(void *));
    CHECK(x->bands);
    return x->bands[x->n_bands++] = band;
}

struct process_event {
    struct step_diagram *diagram;
    double at_ns;
};

static void track_process(void *ctx, uint32_t node, enum process_change change)
{
    const struct process_event *event = ctx;
    struct step_diagram *d = event->diagram;
    if (!node_bit(node) || change == PROCESS_SPOKE)
        return;
    if (d->open[node] && d->open[node]->style == BAND(DOWN) && change != PROCESS_SPAWNED &&
        change != PROCESS_STARTED)
        return;
    if (d->open[node])
        d->open[node]->to_ns = event->at_ns;
    d->open[node] = NULL;
    if (change != PROCESS_ENDED && change != PROCESS_HALTED)
        return;
    d->open[node] =
        add_band(d, node, change == PROCESS_ENDED ? BAND(DOWN) : BAND(PAUSED), event->at_ns);
}

static void set_links(struct step_diagram *d, node_set from, node_set to, bool one_way, bool cut)
{
    FOR_NODES (node, from)
        d->blocked[node] = cut ? d->blocked[node] | (to & ~node_bit(node)) : d->blocked[node] & ~to;
    FOR_NODES (node, one_way ? 0 : to)
        d->blocked[node] =
            cut ? d->blocked[node] | (from & ~node_bit(node)) : d->blocked[node] & ~from;
}

static void apply_network_command(struct step_diagram *d, node_set all, const Orrery__Command *c)
{
    if (c->verb_case == VERB(CUT))
        set_links(d, set_of(c->cut->a, c->cut->n_a), set_of(c->cut->b, c->cut->n_b),
                  c->cut->one_way, true);
    else if (c->verb_case == VERB(HEAL))
        set_links(d, c->heal->n_nodes ? set_of(c->heal->nodes, c->heal->n_nodes) : all, all, false,
                  false);
    else if (c->verb_case == VERB(LINK) && c->link->has_cut && !c->link->only)
        set_links(d, c->link->from ? node_bit(c->link->from) : all,
                  c->link->to ? node_bit(c->link->to) : all, c->link->one_way, c->link->cut);
}

/* One line can show the cut links only if they are exactly those between two groups of nodes.
 * Returns the group that has the lowest node, or the empty set if there are no such groups. */
static node_set find_side(const struct step_diagram *d, node_set all, node_set *other_side)
{
    node_set side = 0, other = 0;
    FOR_NODES (node, all)
        other = other ? other : d->blocked[node];
    FOR_NODES (node, other)
        side |= d->blocked[node];
    *other_side = 0;
    FOR_NODES (node, all)
        if (d->blocked[node] != (set_has(side, node) ? other : set_has(other, node) ? side : 0))
            return 0;
    *other_side = other;
    return side;
}

/* The nodes on one side of a partition get a band. */
static void track_partition(struct step_diagram *d, const struct model *m, const struct entry *e)
{
    const double at_ns = (double)e->head.mono_ns;
    node_set all = 0, other_side = 0;
    for (uint32_t node = 1; node < m->lanes.n; node++)
        all |= node_bit(node);
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (o && o->command)
        apply_network_command(d, all, o->command);
    orrery__operator__free_unpacked(o, NULL);
    const node_set side = find_side(d, all, &other_side);
    if (side == d->side && other_side == d->other_side)
        return;
    /* A diagram has one set of bystanders, so it omits earlier partitions of other nodes. */
    const bool omits_earlier = side && (side | other_side) != d->divided;
    for (size_t i = 0; i < d->incident.n_bands; i++) {
        Orrery__IncidentBand *band = d->incident.bands[i];
        if (band->style == BAND(CUT_OFF) && omits_earlier)
            band->node = 0;
        else if (band->style == BAND(CUT_OFF) && band->to_ns == 0)
            band->to_ns = at_ns;
    }
    FOR_NODES (node, side)
        add_band(d, node, BAND(CUT_OFF), at_ns);
    d->side = side;
    d->other_side = other_side;
    d->divided = side ? side | other_side : d->divided;
}

static void track_term(struct step_diagram *d, const struct model *m, const struct entry *e)
{
    const struct schema *schema = m->source.ops->schema(m->source.ctx);
    const Orrery__Start *start = m->source.ops->start_of(m->source.ctx, e->node, e->boot);
    if (!schema || !start || !node_bit(e->node) || !e->head.kind || e->head.kind > start->n_types)
        return;
    const char *name = start->types[e->head.kind - 1], *dot = strrchr(name, '.');
    const struct schema_type *type =
        dot && strcmp(dot, ".Elected") == 0 ? schema_find(schema, name) : NULL;
    if (type)
        (void)schema_number(type, trace_body(e->head.payload), "term", &d->won_term[e->node]);
}

static void read_new_events(struct step_diagram *d, const struct model *m)
{
    struct entry e;
    for (const uint64_t newest = m->source.ops->newest(m->source.ctx); d->last_read < newest;) {
        if (!read_event(m, ++d->last_read, &e))
            continue;
        process_each_change(&e, track_process, &(struct process_event){d, (double)e.head.mono_ns});
        if (e.head.body == BODY(OPERATOR))
            track_partition(d, m, &e);
        else if (e.head.body == BODY(TRACE))
            track_term(d, m, &e);
    }
}

/* --- collecting the messages --- */

/* Returns the ordinal of the replay's first event. */
static uint64_t find_start(const struct builder *b)
{
    struct entry e;
    uint64_t at = b->diagram->last_read;
    for (size_t i = b->replay->n_captions; i-- > 0;)
        if (b->replay->captions[i].event)
            at = b->replay->captions[i].event;
    for (int n = 0; n < SEARCH_MAX && at > 1; n++, at--)
        if (!read_event(b->model, at - 1, &e) || (double)e.head.mono_ns < b->replay->from_ns)
            break;
    return at;
}

/* Returns the number of the first caption whose event is not before this one. A later event
 * belongs to the last caption. */
static uint32_t find_caption(const struct terminal_replay *replay, uint64_t ordinal)
{
    uint32_t number = 1;
    while (number < replay->n_captions && replay->captions[number - 1].event < ordinal)
        number++;
    return number;
}

static bool is_partition(const struct entry *e)
{
    if (e->head.body != BODY(OPERATOR))
        return false;
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const bool cuts = o && o->command && o->command->verb_case == VERB(CUT);
    orrery__operator__free_unpacked(o, NULL);
    return cuts;
}

/* No message leads to a fault, so the messages before one stay with the previous caption. */
static void separate_at_fault(struct builder *b, const struct entry *e, uint32_t caption)
{
    const bool is_described = b->replay->captions[caption - 1].event == e->ordinal &&
                              (e->head.body == BODY(OPERATOR) || e->head.body == BODY(EXIT));
    if (caption == 1 || e->ordinal > b->replay->captions[caption - 1].event ||
        !(is_described || is_partition(e)))
        return;
    for (struct arrow *a = b->arrows; a < b->arrows + b->n_arrows; a++)
        a->caption -= a->caption == caption;
}

static void record_send(struct builder *b, const struct entry *e, uint32_t caption)
{
    struct arrow a = {.sent = e->ordinal,
                      .sent_ns = e->head.mono_ns,
                      .from = e->node,
                      .caption = caption,
                      .end = END_WAITING};
    Orrery__Send *send = orrery__send__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const node_set receivers = send ? set_of(send->to, send->n_to) & ~node_bit(a.from) : 0;
    orrery__send__free_unpacked(send, NULL);
    b->model->source.ops->style(b->model->source.ctx, e, &a.style);
    FOR_NODES (to, receivers) {
        a.to = to;
        if (b->n_arrows < ARROWS_MAX && node_bit(a.from) && lane_is_shown(b->model->shown, to) &&
            lane_is_shown(b->model->shown, a.from))
            b->arrows[b->n_arrows++] = a;
    }
}

static void record_outcome(struct builder *b, const struct entry *e)
{
    uint32_t to = e->node;
    if (e->head.body == BODY(DROP)) {
        Orrery__Drop *drop = orrery__drop__unpack(NULL, e->head.payload.len, e->head.payload.base);
        to = drop ? drop->to : 0;
        orrery__drop__free_unpacked(drop, NULL);
    }
    for (size_t i = b->n_arrows; i-- > 0 && b->arrows[i].sent >= e->cause;) {
        struct arrow *a = &b->arrows[i];
        if (a->sent == e->cause && a->to == to && a->end != END_DELIVERED) {
            a->end = e->head.body == BODY(DROP) ? END_LOST : END_DELIVERED;
            a->ended = e->ordinal;
        }
    }
}

/* A message belongs to the caption that it leads to. The exception is what a caption's node sends
 * at once after its event, before it gets another message or a command. */
static void collect_arrows(struct builder *b)
{
    const struct terminal_replay *replay = b->replay;
    const struct terminal_caption *reacting = NULL;
    const uint64_t start = find_start(b);
    struct entry e;
    for (uint64_t at = start; at <= b->diagram->last_read && at < start + SEARCH_MAX; at++) {
        if (!read_event(b->model, at, &e))
            continue;
        const uint32_t caption = find_caption(replay, at);
        separate_at_fault(b, &e, caption);
        if (replay->captions[caption - 1].event == at)
            reacting = &replay->captions[caption - 1];
        else if (reacting && (e.head.body == BODY(OPERATOR) ||
                              (e.head.body == BODY(RECEIVE) && e.node == reacting->node) ||
                              (double)e.head.mono_ns > reacting->at_ns + REACTION_NS))
            reacting = NULL;
        if (e.head.body == BODY(RECEIVE) || e.head.body == BODY(DROP))
            record_outcome(b, &e);
        else if (e.head.body == BODY(SEND) && reacting && reacting->node == e.node)
            record_send(b, &e, (uint32_t)(reacting - replay->captions) + 1);
        else if (e.head.body == BODY(SEND) && (double)e.head.mono_ns <= replay->to_ns)
            record_send(b, &e, caption);
    }
}

/* --- choosing the messages --- */

static bool is_heartbeat(const struct arrow *a)
{
    return a->style.category == CATEGORY_BEAT;
}

/* Returns whether the caption's node had not received the message when its event happened. */
static bool is_too_late(const struct builder *b, const struct arrow *a)
{
    const struct terminal_caption *caption = &b->replay->captions[a->caption - 1];
    return a->to == caption->node && a->sent < caption->event &&
           (!a->ended || a->ended > caption->event);
}

/* Heartbeats are left out of a caption that has other messages, except for possible replies. If the
 * subject both sends and receives them, as when every node monitors every other, only those that it
 * receives remain. */
static bool is_background(const struct builder *b, const struct arrow *a)
{
    const node_set pictured = b->replay->pictured | node_bit(b->subject);
    bool subject_sends = false, subject_receives = false;
    if (!is_heartbeat(a))
        return false;
    if (b->replay->watchers)
        return !sequence_shows_heartbeat(b->replay->watchers, a->from, a->to) || is_too_late(b, a);
    for (const struct arrow *other = b->arrows; other < b->arrows + b->n_arrows; other++) {
        if (other->caption == a->caption && !is_heartbeat(other) && other->to != a->from)
            return true;
        if (strcmp(other->style.label, a->style.label) == 0) {
            subject_sends |= other->from == b->subject;
            subject_receives |= other->to == b->subject;
        }
    }
    return (subject_sends && subject_receives && a->to != b->subject) || is_too_late(b, a) ||
           (b->replay->pictured && !(set_has(pictured, a->from) && set_has(pictured, a->to)));
}

static void omit_background(struct builder *b)
{
    size_t kept = 0;
    for (struct arrow *a = b->arrows; a < b->arrows + b->n_arrows; a++)
        a->end = is_background(b, a) ? END_NONE : a->end;
    for (size_t i = 0; i < b->n_arrows; i++)
        if (b->arrows[i].end != END_NONE)
            b->arrows[kept++] = b->arrows[i];
    b->n_arrows = kept;
}

/* --- lanes and rows --- */

static bool is_in_replay(const struct terminal_replay *replay, double at_ns)
{
    return at_ns > 0 && at_ns >= replay->from_ns && at_ns <= replay->to_ns;
}

static node_set find_participants(const struct builder *b, size_t lanes_max)
{
    const Orrery__Incident *x = &b->diagram->incident;
    node_set nodes = node_bit(b->subject);
    for (size_t i = 0; i < b->replay->n_captions && set_size(nodes) < lanes_max; i++)
        nodes |= node_bit(b->replay->captions[i].node);
    for (size_t i = 0; i < x->n_bands && set_size(nodes) < lanes_max; i++)
        if (is_in_replay(b->replay, x->bands[i]->from_ns) &&
            lane_is_shown(b->model->shown, x->bands[i]->node))
            nodes |= node_bit(x->bands[i]->node);
    for (size_t i = 0; i < b->n_arrows; i++)
        nodes |= node_bit(b->arrows[i].from) | node_bit(b->arrows[i].to);
    nodes |= b->replay->pictured | b->model->shown;
    return set_size(nodes) > 1 ? nodes : ~(node_set)0;
}

/* Two nodes can both be leaders only in different terms, so their roles then include the terms. */
static void write_role(const struct sequence *s, const struct step_diagram *d,
                       const struct model *m, uint32_t node, char role[SEQUENCE_LABEL_SIZE])
{
    const struct lanes *known = &m->lanes;
    const char *name = roles_name(&known->lanes[node].roles);
    bool has_rival = false;
    for (uint32_t other = 1; other < known->n && node_bit(other); other++)
        has_rival |= other != node && known->lanes[other].roles.leads && d->won_term[other] > 0 &&
                     lane_is_shown(m->shown, other) &&
                     !sequence_has_band(s, other, BAND(DOWN), INFINITY);
    if (sequence_has_band(s, node, BAND(DOWN), INFINITY))
        (void)snprintf(role, SEQUENCE_LABEL_SIZE, "down");
    else if (sequence_has_band(s, node, BAND(PAUSED), INFINITY))
        (void)snprintf(role, SEQUENCE_LABEL_SIZE, "paused");
    else if (has_rival && known->lanes[node].roles.leads && d->won_term[node] > 0)
        (void)snprintf(role, SEQUENCE_LABEL_SIZE, "term %.0f %s", d->won_term[node], name);
    else
        (void)snprintf(role, SEQUENCE_LABEL_SIZE, "%s", name);
}

static bool has_partition(const struct builder *b)
{
    const Orrery__Incident *x = &b->diagram->incident;
    for (size_t i = 0; i < x->n_bands; i++)
        if (x->bands[i]->style == BAND(CUT_OFF) &&
            (x->bands[i]->to_ns == 0 || x->bands[i]->to_ns >= x->from_ns))
            return true;
    return false;
}

static void add_lanes(struct builder *b, size_t lanes_max)
{
    struct sequence *s = &b->diagram->sequence;
    const node_set participants = find_participants(b, lanes_max);
    FOR_NODES (node, participants) {
        if (node >= b->model->lanes.n)
            break;
        if (s->n_lanes == lanes_max) {
            s->hidden_lanes++;
            continue;
        }
        char *role = b->diagram->roles[s->n_lanes];
        write_role(s, b->diagram, b->model, node, role);
        s->lanes[s->n_lanes++] = (struct sequence_lane){.node = node, .role = role};
    }
    s->bystanders = has_partition(b) ? ~b->diagram->divided : 0;
    sequence_order_lanes(s);
}

static void add_arrow(const struct builder *b, const struct arrow *a)
{
    struct sequence *s = &b->diagram->sequence;
    const size_t from = sequence_find_lane(s, a->from), to = sequence_find_lane(s, a->to);
    if (from == s->n_lanes || to == s->n_lanes)
        return;
    struct sequence_row row = {.kind = SEQUENCE_ARROWS,
                               .after_step = a->caption,
                               .step = a->caption,
                               .at_ns = (double)a->sent_ns,
                               .style = message_color(a->style.category)};
    enum sequence_end end = a->end;
    if ((end != END_DELIVERED || is_too_late(b, a)) &&
        sequence_separated(s, from, to, row.at_ns, row.at_ns))
        end = END_BLOCKED;
    else if (end != END_DELIVERED && sequence_has_band(s, a->to, BAND(DOWN), row.at_ns))
        end = END_DOWN;
    else if (is_too_late(b, a) || sequence_has_band(s, a->to, BAND(PAUSED), row.at_ns))
        end = END_WAITING;
    row.is_late = row.faint = end == END_WAITING && is_too_late(b, a);
    (void)snprintf(row.label, sizeof row.label, "%.48s%s", a->style.label,
                   row.is_late ? ", in flight" : "");
    sequence_add_arrow(s, row, from, to, end);
}

/* Marks the lanes on which a band of this style begins, or else ends, at that time. */
static void add_process_mark(const struct builder *b, double at_ns,
                             Orrery__IncidentBand__Style style, bool begins, const char *label)
{
    struct sequence *s = &b->diagram->sequence;
    struct sequence_row row = {.kind = SEQUENCE_MARKS, .at_ns = at_ns, .step = 1};
    bool has_lane = false;
    for (size_t i = 0; i < s->incident->n_bands; i++) {
        const Orrery__IncidentBand *band = s->incident->bands[i];
        const size_t lane = sequence_find_lane(s, band->node);
        if (lane == s->n_lanes || band->style != style ||
            (begins ? band->from_ns : band->to_ns) != at_ns ||
            (!begins && sequence_is_stopped(s, band->node, at_ns)))
            continue;
        row.ends[lane] = END_DELIVERED;
        has_lane = true;
    }
    while (row.step < b->replay->n_captions && b->replay->captions[row.step - 1].at_ns < at_ns)
        row.step++;
    row.after_step = row.step;
    (void)snprintf(row.label, sizeof row.label, "%s", label);
    if (has_lane && is_in_replay(b->replay, at_ns))
        sequence_insert_row(s, &row);
}

/* Returns the first time after `after_ns` at which a band begins or ends, or infinity. */
static double find_next_change(const Orrery__Incident *x, double after_ns)
{
    double next = INFINITY;
    for (size_t i = 0; i < x->n_bands; i++) {
        const Orrery__IncidentBand *band = x->bands[i];
        const double at_ns = band->from_ns > after_ns ? band->from_ns : band->to_ns;
        next = at_ns > after_ns ? fmin(next, at_ns) : next;
    }
    return next;
}

/* Marks the processes that stopped or continued after `from_ns`, up to and including `to_ns`. */
static void add_process_marks(const struct builder *b, double from_ns, double to_ns)
{
    double at_ns = find_next_change(&b->diagram->incident, from_ns);
    while (at_ns <= to_ns) {
        add_process_mark(b, at_ns, BAND(DOWN), true, "went down");
        add_process_mark(b, at_ns, BAND(DOWN), false, "restarted");
        add_process_mark(b, at_ns, BAND(PAUSED), true, "paused");
        add_process_mark(b, at_ns, BAND(PAUSED), false, "resumed");
        at_ns = find_next_change(&b->diagram->incident, at_ns);
    }
}

static void add_rows(const struct builder *b)
{
    double marked_ns = 0;
    for (uint32_t number = 1; number <= b->replay->n_captions; number++)
        sequence_insert_row(&b->diagram->sequence, &(struct sequence_row){.kind = SEQUENCE_SENTENCE,
                                                                          .after_step = number,
                                                                          .step = number});
    for (const struct arrow *a = b->arrows; a < b->arrows + b->n_arrows; a++) {
        add_process_marks(b, marked_ns, (double)a->sent_ns);
        marked_ns = fmax(marked_ns, (double)a->sent_ns);
        add_arrow(b, a);
    }
    add_process_marks(b, marked_ns, b->replay->to_ns);
}

/* --- the diagram --- */

static void free_captions(Orrery__Incident *x)
{
    for (size_t i = 0; i < x->n_steps; i++) {
        free(x->steps[i]->sentence);
        free(x->steps[i]);
    }
    free((void *)x->steps);
}

static void copy_captions(Orrery__Incident *x, const struct terminal_replay *replay)
{
    free_captions(x);
    x->n_steps = replay->n_captions;
    x->steps = (Orrery__IncidentStep **)must_alloc(x->n_steps, sizeof(void *));
    for (size_t i = 0; i < x->n_steps; i++) {
        x->steps[i] = must_alloc(1, sizeof *x->steps[i]);
        orrery__incident_step__init(x->steps[i]);
        x->steps[i]->sentence = must_copy(replay->captions[i].text);
    }
    x->from_ns = replay->from_ns;
    x->to_ns = replay->to_ns;
    x->id++;
}

static bool shows_replay(const Orrery__Incident *x, const struct terminal_replay *replay)
{
    return x->n_steps == replay->n_captions && x->from_ns == replay->from_ns &&
           x->to_ns == replay->to_ns && strcmp(x->steps[0]->sentence, replay->captions->text) == 0;
}

struct step_diagram *step_diagram_new(void)
{
    struct step_diagram *d = must_alloc(1, sizeof *d);
    orrery__incident__init(&d->incident);
    orrery__incidents__init(&d->all);
    d->incidents[0] = &d->incident;
    d->all.incidents = d->incidents;
    d->all.n_incidents = 1;
    return d;
}

void step_diagram_free(struct step_diagram *d)
{
    if (!d)
        return;
    free_captions(&d->incident);
    for (size_t i = 0; i < d->incident.n_bands; i++)
        free(d->incident.bands[i]);
    free((void *)d->incident.bands);
    free(d);
}

void step_diagram_update(struct step_diagram *d, const struct model *m,
                         const struct terminal_replay *replay, size_t lanes_max)
{
    if (shows_replay(&d->incident, replay))
        return;
    struct builder *b = must_alloc(1, sizeof *b);
    b->diagram = d;
    b->model = m;
    b->replay = replay;
    for (size_t i = 0; i < replay->n_captions; i++)
        b->subject = replay->captions[i].node ? replay->captions[i].node : b->subject;
    copy_captions(&d->incident, replay);
    read_new_events(d, m);
    d->sequence = (struct sequence){.all = &d->all, .incident = &d->incident};
    collect_arrows(b);
    omit_background(b);
    add_lanes(b, lanes_max < SEQUENCE_LANES_MAX ? lanes_max : SEQUENCE_LANES_MAX);
    add_rows(b);
    free(b);
}

void step_diagram_build_traffic(struct step_diagram *d, const struct model *m, node_set watchers,
                                struct sequence *s, size_t lanes_max)
{
    read_new_events(d, m);
    *s = (struct sequence){
        .all = &d->all, .bystanders = d->side ? ~d->divided : 0, .watchers = watchers};
    sequence_fill(s, m, lanes_max);
    for (size_t i = 0; i < s->n_lanes; i++) {
        const uint32_t node = s->lanes[i].node;
        if (!node_bit(node) || !m->lanes.lanes[node].roles.leads)
            continue;
        write_role(s, d, m, node, d->traffic_roles[i]);
        s->lanes[i].role = d->traffic_roles[i];
    }
}
