/* The first screen of a running cluster. It shows the current incident as a sequence diagram, or
 * the routine traffic until there is an incident. It starts with the incident's summary, which is
 * abridged if it is too tall. The arrow keys scroll through the whole incident. */
#include "terminal/view.h"

#include "base/must.h"
#include "registry/preset.h"
#include "registry/subject.h"
#include "terminal/sequence.h"
#include "terminal/summary.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_SIZE = 1000, TEXT_LINES_MAX = 30, EARLIER_MAX = 3 };
enum { HEADING_LINES_MAX = 2, ROOMY_LINES = 20 };
static const uint64_t example_shown_ns = 5000000000;

struct page {
    struct sequence sequence;
    struct summary summary;
    bool has_summary, is_expanded; /* An expanded page shows the whole incident. */
    char note[TEXT_SIZE];          /* The text below the diagram. */
    int note_lines;
    bool is_lesson;
    bool
        is_example; /* The incident is a built-in client's request, which stands for the traffic. */
    int room;       /* The number of lines for the diagram and the note. */
};

static int count_lines(const struct page *p, const char *text)
{
    return canvas_wrap(NULL, 1, 0, p->sequence.width - 2, TEXT_LINES_MAX, text, 0);
}

/* Cuts the text after the last sentence that fits. The first sentence always remains. */
static void drop_last_sentences(const struct page *p, char *text, int lines)
{
    const size_t number_length = strspn(text, "0123456789"); /* A step begins with "1. ". */
    for (size_t end = strlen(text); end-- > 1 && count_lines(p, text) > lines;)
        if (text[end] == ' ' && text[end - 1] == '.' && end > number_length + 1)
            text[end] = 0;
}

/* The step's time is included if it needs no line of its own. */
static void format_step(const struct page *p, uint32_t number, int lines, char text[TEXT_SIZE])
{
    const Orrery__IncidentStep *step = p->sequence.incident->steps[number - 1];
    (void)snprintf(text, TEXT_SIZE, "%u. %s", number, step->sentence);
    drop_last_sentences(p, text, lines);
    const size_t length = strlen(text);
    const int needed = count_lines(p, text);
    if (*step->offset)
        (void)snprintf(text + length, TEXT_SIZE - length, " (%s)", step->offset);
    if (count_lines(p, text) > needed)
        text[length] = 0;
}

/* --- fitting the diagram into the window --- */

static int page_height(const struct page *p)
{
    int lines = p->note_lines;
    for (size_t i = 0; i < p->sequence.n_rows; i++)
        lines += p->sequence.rows[i].lines;
    return lines;
}

static bool overflows(const struct page *p)
{
    return page_height(p) > p->room;
}

static int count_arrow_rows(const struct sequence *s, uint32_t step)
{
    int n = 0;
    for (size_t i = 0; i < s->n_rows; i++)
        n += s->rows[i].kind == SEQUENCE_ARROWS && s->rows[i].step == step && s->rows[i].lines &&
             !s->rows[i].is_late;
    return n;
}

static bool is_named_in_sentence(const struct sequence *s, const struct sequence_row *row)
{
    return row->step && row->step <= s->incident->n_steps &&
           strcasestr(s->incident->steps[row->step - 1]->sentence, row->label);
}

/* Omits a step's first arrows, because the last ones lead to what its sentence reports. Those that
 * the sentence names are omitted last. */
static void limit_arrows(struct page *p, int per_step)
{
    struct sequence *s = &p->sequence;
    for (int pass = 0; pass < 2; pass++)
        for (struct sequence_row *row = s->rows; row < s->rows + s->n_rows && overflows(p); row++)
            if (row->kind == SEQUENCE_ARROWS && !row->is_late &&
                count_arrow_rows(s, row->step) > per_step &&
                (pass == 1 || !is_named_in_sentence(s, row)))
                row->lines = 0;
}

/* A row of marks only repeats its sentence. */
static void omit_marks(struct page *p)
{
    for (size_t i = p->sequence.n_rows; i-- > 0 && overflows(p);)
        if (p->sequence.rows[i].kind == SEQUENCE_MARKS)
            p->sequence.rows[i].lines = 0;
}

/* Omits the first ones first, so that a losing candidate's last round shows how it lost. */
static void omit_background_arrows(struct page *p)
{
    struct sequence *s = &p->sequence;
    for (struct sequence_row *row = s->rows; row < s->rows + s->n_rows && overflows(p); row++)
        if (row->kind == SEQUENCE_ARROWS && !row->is_late && (row->faint || !row->step))
            row->lines = 0;
}

static void omit_late_rows(struct page *p)
{
    for (size_t i = 0; i < p->sequence.n_rows && overflows(p); i++)
        if (p->sequence.rows[i].is_late)
            p->sequence.rows[i].lines = 0;
}

/* A shorter sentence may have freed more lines than were needed. */
static void restore_late_rows(struct page *p)
{
    for (size_t i = p->sequence.n_rows; i-- > 0 && page_height(p) < p->room;)
        if (p->sequence.rows[i].is_late)
            p->sequence.rows[i].lines = 1;
}

/* Returns whether the step has several sentences, any of which an arrow may belong to. */
static bool explains_arrows(const struct sequence *s, uint32_t step)
{
    return count_arrow_rows(s, step) > 0 && strstr(s->incident->steps[step - 1]->sentence, ". ");
}

static void limit_sentences(struct page *p, int lines, bool even_above_arrows)
{
    for (size_t i = p->sequence.n_rows; i-- > 0 && overflows(p);) {
        struct sequence_row *row = &p->sequence.rows[i];
        char text[TEXT_SIZE];
        if (row->lines <= lines || (!even_above_arrows && explains_arrows(&p->sequence, row->step)))
            continue;
        format_step(p, row->step, lines, text);
        row->lines = count_lines(p, text) < lines ? count_lines(p, text) : lines;
    }
}

static void limit_note(struct page *p, int lines)
{
    if (!overflows(p) || p->note_lines <= lines)
        return;
    drop_last_sentences(p, p->note, lines);
    p->note_lines = count_lines(p, p->note) < lines ? count_lines(p, p->note) : lines;
}

/* Gives up the least important lines first. Returns whether more than marks had to go. */
static bool abridge(struct page *p)
{
    omit_marks(p);
    const bool loses_information = overflows(p);
    omit_background_arrows(p);
    limit_arrows(p, 4);
    limit_sentences(p, 2, false);
    limit_arrows(p, 2);
    limit_note(p, 2);
    omit_late_rows(p);
    limit_sentences(p, 1, false);
    limit_arrows(p, 1);
    limit_note(p, 1);
    limit_sentences(p, 2, true);
    limit_sentences(p, 1, true);
    restore_late_rows(p);
    return loses_information;
}

/* A lab's captions are the lesson, so they are never shortened. */
static bool abridge_step(struct page *p)
{
    const bool loses_information = overflows(p);
    limit_arrows(p, 4);
    omit_late_rows(p);
    omit_marks(p);
    for (int per_step = 3; per_step >= 0; per_step--)
        limit_arrows(p, per_step);
    return loses_information;
}

/* --- the text --- */

static bool has_user_acted(const Orrery__Incidents *all)
{
    for (size_t i = 0; all && i < all->n_incidents; i++)
        if (!all->incidents[i]->background &&
            all->incidents[i]->kind != ORRERY__INCIDENT__KIND__PROTOCOL)
            return true;
    return false;
}

/* The routine diagram hardly changes, so this line shows that the cluster is at work. */
static int draw_latest_message(const struct model *m, struct canvas *c, int y)
{
    const struct traffic *t = &m->traffic;
    const uint32_t n = set_size(t->latest.receivers);
    if (!t->latest.sender || n == 0 || c->height < 16)
        return 0;
    char text[TEXT_SIZE], nodes[32];
    (void)snprintf(nodes, sizeof nodes, "%u nodes", n);
    (void)snprintf(text, sizeof text, "Latest message, at %.2f s: %s from %s to %s",
                   (double)t->latest.ns / 1e9, t->types[t->latest.type].style.label,
                   lanes_name(&m->lanes, t->latest.sender),
                   n == 1 ? lanes_name(&m->lanes, set_next(t->latest.receivers, 0)) : nodes);
    return canvas_wrap(c, 1, y, c->width - 2, 1, text, STYLE_FAINT);
}

static void write_note(const struct view *v, struct page *p)
{
    struct buf text = {0};
    if (p->sequence.incident && *p->sequence.incident->waiting)
        buf_printf(&text, "%s ", p->sequence.incident->waiting);
    if (!p->is_lesson && !has_user_acted(v->incidents))
        pane_suggest_command(v, &text);
    buf_append(&text, bytes_of("", 1));
    (void)snprintf(p->note, sizeof p->note, "%s", (const char *)text.base);
    p->note_lines = count_lines(p, p->note);
    buf_free(&text);
}

static const char *describe_traffic(const struct model *m, const struct sequence *s)
{
    if (!s->n_lanes)
        return "No node has reported an event yet.";
    if (s->n_rows)
        return "Routine traffic of the last few seconds, from \u25cf sender to \u25b6 receiver:";
    for (size_t i = 0; i < m->traffic.n_types; i++)
        if (traffic_senders(&m->traffic.types[i], m->now_ns))
            return "The nodes are exchanging messages. Press t to see them.";
    return "The nodes have sent each other no messages in the last few seconds.";
}

static int draw_heading(const struct view *v, const struct sequence *s, struct canvas *c, int y)
{
    char text[TEXT_SIZE];
    if (s->incident)
        incident_heading(s->incident, text, sizeof text);
    return canvas_wrap(c, 1, y, c->width - 2, c->height < 16 ? 1 : HEADING_LINES_MAX,
                       s->incident ? text : describe_traffic(&v->model, s), STYLE_INK | STYLE_BOLD);
}

/* Returns the explanation of the terms that the page uses, or NULL. */
static const char *find_primer(const struct view *v, const struct page *p)
{
    const struct subject *subject = view_subject(v);
    const Orrery__Incident *x = p->sequence.incident;
    if (p->is_lesson || !subject || !subject->preset)
        return NULL;
    if (!x || x->kind == ORRERY__INCIDENT__KIND__REQUEST)
        return subject->preset->primer.traffic;
    return p->is_expanded ? subject->preset->primer.details : subject->preset->primer.summary;
}

/* The primer never takes lines from a diagram that would otherwise fit without scrolling. */
static int draw_primer(const struct view *v, const struct page *p, struct canvas *c, int y,
                       int lines)
{
    const char *text = find_primer(v, p);
    const int height = text ? count_lines(p, text) + 1 : 0;
    const int rest =
        HEADING_LINES_MAX + sequence_draw_header(&p->sequence, NULL, 0, 0) + page_height(p);
    if (!text || lines < (p->is_expanded ? ROOMY_LINES : height + rest))
        return 0;
    canvas_wrap(c, 1, y, c->width - 2, height, text, STYLE_INK);
    return height;
}

/* --- drawing --- */

static void draw_earlier_incidents(const struct sequence *s, struct canvas *c, int y)
{
    int shown = 0;
    for (size_t i = s->incident ? s->all->n_incidents : 0; i-- > 0 && shown < EARLIER_MAX;) {
        const Orrery__Incident *x = s->all->incidents[i];
        char text[TEXT_SIZE];
        if (x->id >= s->incident->id || x->background || y + 1 >= c->height)
            continue;
        if (shown++ == 0)
            canvas_text(c, 1, y, c->width - 2, "Earlier:", STYLE_FAINT);
        incident_heading(x, text, sizeof text);
        canvas_wrap(c, 3, ++y, c->width - 4, 1, text, STYLE_FAINT);
    }
}

static void draw_page(const struct page *p, struct canvas *c)
{
    const struct sequence *s = &p->sequence;
    int y = 0, spare = p->room - page_height(p);
    for (const struct sequence_row *row = s->rows; row < s->rows + s->n_rows; row++) {
        char text[TEXT_SIZE];
        if (row->kind == SEQUENCE_SENTENCE) {
            format_step(p, row->step, row->lines, text);
            canvas_wrap(c, 1, y, c->width - 2, row->lines, text, STYLE_INK);
        } else if (row->lines) {
            sequence_draw_row(s, c, y, row);
        }
        y += row->lines;
    }
    if (spare > 0)
        sequence_draw_lanes(s, c, y++, INFINITY);
    y += spare > 1;
    y += canvas_wrap(c, 1, y, c->width - 2, p->note_lines, p->note, STYLE_BRASS);
    draw_earlier_incidents(s, c, y + (p->note_lines > 0));
}

static void measure_sentences(struct page *p)
{
    struct sequence *s = &p->sequence;
    for (struct sequence_row *row = s->rows; row < s->rows + s->n_rows; row++) {
        char text[TEXT_SIZE];
        if (row->kind != SEQUENCE_SENTENCE)
            continue;
        format_step(p, row->step, TEXT_LINES_MAX, text);
        row->lines = count_lines(p, text);
    }
}

/* Abridges or scrolls the page, and returns the hint that says which keys show the rest. */
static const char *fit_page(struct overview *o, struct page *p)
{
    const int hidden = page_height(p) - p->room;
    const uint32_t incident = p->sequence.incident ? p->sequence.incident->id : 0;
    if (incident != o->incident || (hidden <= 0 && !p->has_summary))
        o->scroll = 0;
    o->incident = incident;
    o->page_lines = p->room;
    if (o->scroll == 0) {
        const bool is_abridged = p->is_lesson ? abridge_step(p) : abridge(p);
        return is_abridged || p->has_summary ? "Press \u2193 for more" : "";
    }
    if (o->scroll <= hidden)
        return "Scroll with \u2191 \u2193";
    o->scroll = hidden > 0 ? hidden + 1 : 1;
    return hidden > 0 ? "Press \u2191 for more" : "Press \u2191 for less";
}

/* The hint shares a line with the header, so it drops its first word if it would touch a name. */
static void draw_hint(struct canvas *c, int y, const char *hint)
{
    const int end = c->width - 1, start = end - canvas_columns(hint);
    if (*hint && (canvas_at(c, start - 1, y) || canvas_at(c, start, y)))
        hint = strchr(hint, ' ') + 1;
    canvas_text(c, end - canvas_columns(hint), y, c->width, hint, STYLE_BRASS | STYLE_REVERSE);
}

/* Returns the lab's label for the node, or NULL if it has none or shares it with another lane. */
static const char *find_unique_label(const struct terminal_options *o, const struct sequence *s,
                                     uint32_t node)
{
    const char *label = o->node_name ? o->node_name(o->ctx, node, true) : NULL;
    for (size_t i = 0; label && i < s->n_lanes; i++) {
        const char *other = o->node_name(o->ctx, s->lanes[i].node, true);
        if (s->lanes[i].node != node && other && strcmp(label, other) == 0)
            return NULL;
    }
    return label;
}

static bool has_protocol_role(const struct sequence_lane *lane)
{
    return *lane->role && strcmp(lane->role, "down") != 0 && strcmp(lane->role, "paused") != 0;
}

/* Roles say nothing if they are all the same, or if the lab has named the nodes after them. */
static void omit_redundant_roles(struct sequence *s)
{
    const char *seen = NULL;
    bool differ = false, are_named = false;
    for (const struct sequence_lane *lane = s->lanes; lane < s->lanes + s->n_lanes; lane++) {
        if (!has_protocol_role(lane))
            continue;
        differ |= seen && strcmp(seen, lane->role) != 0;
        are_named |= strstr(lane->name, lane->role) != NULL;
        seen = lane->role;
    }
    for (struct sequence_lane *lane = s->lanes; lane < s->lanes + s->n_lanes; lane++)
        if ((!differ || are_named) && has_protocol_role(lane))
            lane->role = "";
}

/* Gives the lanes the names that the captions use. */
static void name_lanes(const struct view *v, struct sequence *s)
{
    const struct terminal_options *o = &v->options;
    for (struct sequence_lane *lane = s->lanes; lane < s->lanes + s->n_lanes; lane++) {
        const char *name = o->node_name ? o->node_name(o->ctx, lane->node, false) : NULL;
        const char *id = lanes_name(&v->model.lanes, lane->node);
        if (lane->node < v->model.lanes.n && lane->role == v->model.lanes.lanes[lane->node].group)
            lane->role = "";
        lane->name = name ? name : id;
        const char *label = find_unique_label(o, s, lane->node);
        lane->short_name = label ? label : id;
    }
    omit_redundant_roles(s);
}

/* Returns a recent request of a built-in client, or NULL. It stays long enough to be read. */
static const Orrery__Incident *choose_example(struct view *v)
{
    struct overview *o = &v->overview;
    const Orrery__Incident *newest = NULL;
    for (size_t i = 0; v->incidents && i < v->incidents->n_incidents; i++) {
        const Orrery__Incident *x = v->incidents->incidents[i];
        if (x->id == o->example && v->model.now_ns < o->example_ns + example_shown_ns)
            return x;
        if (x->background && x->request && x->state == ORRERY__INCIDENT__STATE__DONE &&
            x->at_ns + (double)example_shown_ns > (double)v->model.now_ns)
            newest = x;
    }
    o->example = newest ? newest->id : 0;
    o->example_ns = v->model.now_ns;
    return newest;
}

/* No sentence mentions a reply that came too late to matter. */
static void remove_late_rows(struct sequence *s)
{
    size_t kept = 0;
    for (size_t i = 0; i < s->n_rows; i++)
        if (!s->rows[i].is_late)
            s->rows[kept++] = s->rows[i];
    s->n_rows = kept;
}

/* A cluster without routine traffic of its own is shown at work for one of its clients. */
static void build_sandbox_sequence(struct view *v, struct page *p, size_t lanes)
{
    const Orrery__Incident *focus = view_focus(v);
    const struct traffic *t = &v->model.traffic;
    bool has_routine = false;
    for (const struct traffic_type *type = t->types; type < t->types + t->n_types; type++)
        has_routine |=
            (type->style.flags & SHOWN_ROUTINE) && traffic_senders(type, v->model.now_ns);
    const Orrery__Incident *example = focus || has_routine ? NULL : choose_example(v);
    p->is_example = example != NULL;
    p->has_summary = focus && summary_init(&p->summary, focus);
    p->is_expanded = focus && v->overview.scroll > 0 && focus->id == v->overview.incident;
    if (p->has_summary && !p->is_expanded) {
        sequence_build(&p->sequence, &v->model, v->incidents, &p->summary.incident, lanes);
        remove_late_rows(&p->sequence);
    } else {
        sequence_build(&p->sequence, &v->model, v->incidents, example ? example : focus, lanes);
    }
}

void overview_draw(struct view *v, struct canvas *c, int y, int lines)
{
    struct page *p = must_alloc(1, sizeof *p);
    struct sequence *s = &p->sequence;
    const int end = y + lines;
    p->is_lesson = v->lesson.text != NULL;
    if (v->lesson.has_replay)
        *s = v->lesson.diagram->sequence;
    else if (v->lesson.is_walkthrough)
        step_diagram_build_traffic(v->lesson.diagram, &v->model, v->lesson.watchers, s,
                                   sequence_lanes_that_fit(c->width));
    else if (p->is_lesson)
        sequence_build(s, &v->model, v->incidents, NULL, sequence_lanes_that_fit(c->width));
    else
        build_sandbox_sequence(v, p, sequence_lanes_that_fit(c->width));
    if (p->is_lesson)
        name_lanes(v, s);
    sequence_place_lanes(s, c->width);
    write_note(v, p);
    measure_sentences(p);
    y += draw_primer(v, p, c, y, lines);
    y += v->lesson.has_replay ? 0 : draw_heading(v, s, c, y);
    y += p->is_lesson || (s->incident && !p->is_example) ? 0 : draw_latest_message(&v->model, c, y);
    y += sequence_draw_header(s, c, y, v->chosen);
    p->room = end - y;
    if (p->room > 0) {
        struct canvas whole;
        const char *hint = fit_page(&v->overview, p);
        const int top = v->overview.scroll ? v->overview.scroll - 1 : 0;
        canvas_init(&whole, c->width, top + p->room, c->ascii);
        draw_page(p, &whole);
        memcpy(c->cells + (ptrdiff_t)y * c->width, whole.cells + (ptrdiff_t)top * c->width,
               (size_t)p->room * (size_t)c->width * sizeof *c->cells);
        canvas_free(&whole);
        draw_hint(c, y - 1, hint);
    }
    free(p);
}

bool overview_scroll(struct overview *o, uint32_t key)
{
    switch (key) {
    case VIEW_UP:
    case VIEW_PAGE_UP:
        o->scroll -= key == VIEW_UP ? 1 : o->page_lines;
        break;
    case VIEW_DOWN:
    case VIEW_PAGE_DOWN:
        o->scroll += key == VIEW_DOWN ? 1 : o->page_lines;
        break;
    default:
        return false;
    }
    o->scroll = o->scroll > 0 ? o->scroll : 0;
    return true;
}
