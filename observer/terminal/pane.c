/* Around the diagram: the status line, what happened or what is selected, the keys. */
#include "terminal/view.h"

#include "base/check.h"
#include "registry/subject.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define DOT " \xc2\xb7 "

enum { RULE = 0x2500, LIVE = 0x25c9, STOPPED = 0x2016, SAID_LINES_MAX = 5 };

static int wrap(struct canvas *c, int x, int y, int lines, const char *text, int style)
{
    return canvas_wrap(c, x, y, c->width - x - 1, lines, text, style);
}

static int wrap_buf(struct canvas *c, int x, int y, int lines, struct buf *text, int style)
{
    buf_append(text, bytes_of("", 1));
    int used = wrap(c, x, y, lines, (const char *)text->base, style);
    buf_free(text);
    return used;
}

static uint64_t newest_ns(const struct view *v)
{
    return v->status.now_ns > v->model.now_ns ? v->status.now_ns : v->model.now_ns;
}

static void put_mode(const struct view *v, struct buf *into)
{
    const struct row *r = view_row(v);
    char span[24];
    if (v->options.recording) {
        buf_printf(into, "\xe2\x96\xb8 replay");
    } else if (v->live) {
        buf_printf(into, v->status.gone ? "\xe2\x96\xa0 ended" : "\xe2\x97\x89 live");
    } else {
        uint64_t at = r ? r->to_ns : 0;
        time_words(newest_ns(v) > at ? newest_ns(v) - at : 0, span);
        buf_printf(into, "\xe2\x80\x96 %s behind live", span);
    }
}

static void put_size(uint64_t bytes, struct buf *into)
{
    if (bytes < 1000000)
        buf_printf(into, "%.0f kB", (double)bytes / 1e3);
    else
        buf_printf(into, "%.1f MB", (double)bytes / 1e6);
}

static bool is_in_step(const struct view *v, uint32_t node)
{
    const struct sequence *s =
        v->lesson.has_replay && view_shows_overview(v) ? &v->lesson.diagram->sequence : NULL;
    return s && !s->hidden_lanes ? sequence_find_lane(s, node) < s->n_lanes
                                 : lane_is_shown(v->model.shown, node);
}

/* If a lab's step shows only some of its nodes, only those are counted. */
static void put_alive(const struct view *v, struct buf *into)
{
    uint32_t shown = 0, alive = 0;
    for (uint32_t node = 1; node <= v->status.nodes; node++) {
        if (!is_in_step(v, node))
            continue;
        shown++;
        alive += node < v->model.lanes.n && v->model.lanes.lanes[node].state != PROCESS_OVER;
    }
    buf_printf(into, DOT "%u of %u alive", shown < v->status.nodes ? alive : v->status.alive,
               shown);
}

void pane_status(const struct view *v, struct canvas *c, int y)
{
    const struct terminal_status *s = &v->status;
    struct buf mode = {0}, text = {0};
    put_mode(v, &mode);
    buf_append(&mode, bytes_of("", 1));
    int style = v->live ? STYLE_PROVEN : STYLE_BRASS;
    int x = 1 + canvas_text(c, 1, y, c->width - 1, (char *)mode.base, style | STYLE_BOLD);
    if (s->protocol && *s->protocol)
        buf_printf(&text, DOT "%s", s->protocol);
    if (s->run && *s->run)
        buf_printf(&text, DOT "%s", s->run);
    if (s->nodes && !v->options.recording)
        put_alive(v, &text);
    if (s->simulated)
        buf_printf(&text, DOT "simulated");
    if (s->pace != 1 && !v->options.recording) {
        if (s->pace == 0)
            buf_printf(&text, DOT "time is stopped");
        else
            buf_printf(&text, DOT "\xc3\x97%.3g", s->pace);
    }
    buf_printf(&text, DOT "%.1f s", (double)newest_ns(v) / 1e9);
    if (s->trouble) {
        buf_printf(&text, DOT "%s", s->trouble);
    } else if (s->recording && !v->options.recording) {
        buf_printf(&text, DOT "recording ");
        put_size(s->recorded_bytes, &text);
    }
    buf_append(&text, bytes_of("", 1));
    canvas_text(c, x, y, c->width - x, (char *)text.base, s->trouble ? STYLE_FAULT : STYLE_INK);
    buf_free(&mode);
    buf_free(&text);
}

static const char *level_name(enum terminal_level level)
{
    static const char *const names[] = {"key events only", "key events and message counts",
                                        "every message", "every event"};
    return names[level];
}

void pane_rule(const struct view *v, struct canvas *c, int y)
{
    char text[128];
    const struct row *r = view_row(v);
    for (int x = 0; x < c->width; x++)
        canvas_put(c, x, y, RULE, STYLE_FAINT);
    const struct lesson *lesson = v->live && v->lesson.text ? &v->lesson : NULL;
    if (v->live)
        snprintf(text, sizeof text, " %s ", lesson ? lesson->title : "what happened");
    else if (v->cone.focus)
        snprintf(text, sizeof text, " e%" PRIu64 ": %zu%s events led to it, it led to %zu%s ",
                 v->cone.focus, v->cone.n_past, v->cone.n_past == VIEW_CONE_MAX ? "+" : "",
                 v->cone.n_future, v->cone.n_future == VIEW_CONE_MAX ? "+" : "");
    else
        snprintf(text, sizeof text, " e%" PRIu64 " ", r ? r->entry ? r->entry : r->first : 0);
    int n = canvas_text(c, 2, y, c->width - 2, text, STYLE_INK | (lesson ? STYLE_BOLD : 0));
    if (lesson && lesson->text_lines > lesson->page_lines) {
        const char *more = lesson->top + lesson->page_lines < lesson->text_lines
                               ? " Tab: read on "
                               : " Tab: back to the top ";
        canvas_text(c, c->width - canvas_columns(more) - 2, y, c->width, more,
                    STYLE_BRASS | STYLE_REVERSE);
        return;
    }
    snprintf(text, sizeof text, " shown: %s (+ \xe2\x88\x92) ", level_name(v->model.level));
    int at = c->width - canvas_columns(text) - 2;
    if (at > n + 4 && !view_shows_overview(v))
        canvas_text(c, at, y, c->width - at, text, STYLE_FAINT);
}

const struct subject *view_subject(const struct view *v)
{
    const char *all = v->status.protocol ? v->status.protocol : ""; /* "twopc+teller" */
    char protocol[64];
    snprintf(protocol, sizeof protocol, "%.*s", (int)strcspn(all, "+"), all);
    return subject_find(protocol);
}

void pane_suggest_command(const struct view *v, struct buf *into)
{
    const struct subject *of = view_subject(v);
    if (v->model.lanes.n > 1 && !v->options.recording && v->options.act)
        buf_printf(into, "%s Press : to type a command.",
                   of && of->first_step ? of->first_step : "Try 'kill n1', and then 'restart n1'.");
}

static void pane_hint(const struct view *v, struct canvas *c, int y, int lines)
{
    struct buf text = {0};
    pane_suggest_command(v, &text);
    int n = wrap_buf(c, 1, y, lines, &text, STYLE_BRASS);
    if (n < lines)
        wrap(c, 1, y + n, lines - n,
             "Each column is a process, and time runs downward. "
             "\xe2\x97\x8f\xe2\x94\x80\xe2\x96\xb6 is a "
             "message. \xe2\x86\x91"
             "4\xe2\x86\x93"
             "16 means that a node sent 4 messages and received 16 during that row.",
             STYLE_INK);
}

void pane_story(const struct view *v, struct canvas *c, int y, int lines)
{
    if (!pane_draw_incidents(v, c, y, lines))
        pane_hint(v, c, y, lines);
}

/* What an event came from: its cause, else its evidence, else what its node did before. */
static uint64_t origin(const struct view *v, const struct row *r, const struct entry *e,
                       const char **how)
{
    const struct terminal_source *s = &v->options.source;
    *how = "because of";
    if (e->cause)
        return e->cause;
    if (r && r->because)
        return r->because;
    *how = "after";
    return s->ops->previous(s->ctx, e->ordinal);
}

static void put_event(const struct view *v, const struct entry *e, struct buf *into)
{
    const struct terminal_source *s = &v->options.source;
    buf_printf(into, "e%" PRIu64 " ", e->ordinal);
    size_t before = into->len;
    s->ops->describe(s->ctx, e, into);
    if (into->len > before + 70) {
        into->len = before + 70;
        buf_printf(into, "\xe2\x80\xa6");
    }
}

static void put_origins(const struct view *v, const struct row *r, struct buf *into)
{
    const struct terminal_source *s = &v->options.source;
    struct entry e;
    uint64_t at = r->entry;
    for (int depth = 0; depth < 3; depth++) {
        const char *how;
        if (!s->ops->get(s->ctx, at, &e))
            return;
        at = origin(v, depth ? NULL : r, &e, &how);
        if (!at || !s->ops->get(s->ctx, at, &e))
            return;
        buf_printf(into, "%s%s ", depth ? "; " : "", how);
        put_event(v, &e, into);
    }
}

static void put_effects(const struct view *v, const struct row *r, struct buf *into)
{
    const struct terminal_source *s = &v->options.source;
    struct entry e;
    uint64_t next[6];
    size_t n = s->ops->future(s->ctx, r->entry, next, 6);
    if (n)
        buf_printf(into, "leads to");
    for (size_t i = 0; i < n && i < 3; i++) {
        if (!s->ops->get(s->ctx, next[i], &e))
            continue;
        buf_printf(into, "%s", i ? "; " : " ");
        put_event(v, &e, into);
    }
    if (n > 3)
        buf_printf(into, " ...");
}

static void put_head_line(const struct view *v, const struct row *r, const struct entry *e,
                          struct buf *into)
{
    buf_printf(into, "e%" PRIu64 DOT "%s, incarnation %u, local event %" PRIu64 DOT "%.6f s",
               e->ordinal, lanes_name(&v->model.lanes, e->node), e->boot, e->head.seq,
               (double)e->head.mono_ns / 1e9);
    if (e->head.lamport)
        buf_printf(into, DOT "Lamport %" PRIu64, e->head.lamport);
    (void)r;
}

static void fold_detail(const struct view *v, const struct row *r, struct canvas *c, int y,
                        int lines)
{
    struct buf text = {0};
    row_sentence(&v->model, r, &text);
    int n = wrap_buf(c, 1, y, lines, &text, STYLE_INK);
    buf_printf(&text, "Events e%" PRIu64 " to e%" PRIu64 ". Press Enter to show them one by one.",
               r->first, r->last);
    if (n < lines)
        wrap_buf(c, 1, y + n, lines - n, &text, STYLE_FAINT);
}

void pane_detail(const struct view *v, struct canvas *c, int y, int lines)
{
    const struct row *r = view_row(v);
    const struct terminal_source *s = &v->options.source;
    struct entry e;
    struct buf text = {0};
    if (!r)
        return;
    if (r->kind == ROW_FOLD || !s->ops->get(s->ctx, r->entry, &e)) {
        if (r->kind == ROW_FOLD)
            fold_detail(v, r, c, y, lines);
        return;
    }
    put_head_line(v, r, &e, &text);
    buf_printf(&text, DOT);
    (s->ops->fields ? s->ops->fields : s->ops->describe)(s->ctx, &e, &text);
    int n = 0;
    struct buf sentence = {0};
    row_sentence(&v->model, r, &sentence);
    n += wrap_buf(c, 1, y, lines > 3 ? 2 : 1, &sentence, r->style | STYLE_BOLD);
    struct buf origins = {0}, effects = {0};
    put_origins(v, r, &origins);
    put_effects(v, r, &effects);
    int rest = (lines - n) / 3 > 0 ? (lines - n) / 3 : 1;
    n += wrap_buf(c, 1, y + n, rest, &origins, STYLE_INK);
    if (n < lines)
        n += wrap_buf(c, 1, y + n, rest, &effects, STYLE_INK);
    else
        buf_free(&effects);
    if (n < lines)
        wrap_buf(c, 1, y + n, lines - n, &text, STYLE_FAINT);
    else
        buf_free(&text);
}

int pane_said_height(const struct view *v, int width)
{
    return v->said[0] ? canvas_wrap(NULL, 1, 0, width - 2, SAID_LINES_MAX, v->said, 0) : 1;
}

/* A long message takes the lines above, too. */
static void put_said(const struct view *v, struct canvas *c, int y)
{
    int style = v->refused ? STYLE_FAULT : STYLE_BRASS;
    int top = y + 1 - pane_said_height(v, c->width);
    for (int line = top; line <= y; line++)
        for (int x = 0; x < c->width; x++)
            canvas_put(c, x, line, ' ', STYLE_INK);
    canvas_wrap(c, 1, top, c->width - 2, SAID_LINES_MAX, v->said, style);
}

void pane_keys(const struct view *v, struct canvas *c, int y)
{
    char text[300];
    if (v->prompt != PROMPT_NONE) {
        const char *what = v->prompt == PROMPT_FIND ? "/" : "orrery ";
        snprintf(text, sizeof text, "%s%s", what, v->typed);
        int n = canvas_text(c, 1, y, c->width - 2, text, STYLE_INK);
        canvas_put(c, 1 + n, y, '_', STYLE_BRASS | STYLE_REVERSE);
        return;
    }
    if (v->said[0]) {
        put_said(v, c, y);
        return;
    }
    if (v->lesson.text && view_shows_overview(v) && !v->chosen) {
        /* Without a replay, the arrows show what is sent, whether or not it arrives. */
        const char *arrows = v->lesson.has_replay
                                 ? "\u25cf\u2500\u25b6 delivered  \u25cf\u2500\u25b7 in flight"
                                 : "\u25cf\u2500\u25b6 sent";
        (void)snprintf(text, sizeof text, "%s  t timeline  : command  ? help  q quit", arrows);
        canvas_text(c, 1, y, c->width - 2, text, STYLE_FAINT);
        return;
    }
    char acts[80] = "";
    const char *stop = view_shows_overview(v) ? "h heal  t timeline  "
                       : !v->live             ? "space live  \u2191\u2193 rows  "
                       : view_has_overview(v) ? "t overview  \u2191\u2193 rows  "
                                              : "space freeze  \u2191\u2193 rows  ";
    const char *more = c->width < 110 ? ""
                       : view_shows_overview(v)
                           ? ": command  "
                           : "c causes  / find  : command  + \xe2\x88\x92 detail  ";
    if (v->options.act && !v->options.recording) {
        bool paused = v->chosen && v->chosen < v->model.lanes.n &&
                      process_is_paused(v->model.lanes.lanes[v->chosen].state);
        if (v->chosen)
            snprintf(acts, sizeof acts, "%.12s: k kill  p %s  r restart  x cut  ",
                     lanes_name(&v->model.lanes, v->chosen), paused ? "resume" : "pause");
        else
            snprintf(acts, sizeof acts, "1-9 select a node to kill, pause or cut  ");
    } else if (!view_shows_overview(v)) {
        stop = "PgUp PgDn Home End  \u2191\u2193 rows  ";
        more = "c causes  / find  + \xe2\x88\x92 detail  ";
    }
    snprintf(text, sizeof text, "%s%s%s? help  q quit", acts, stop, more);
    canvas_text(c, 1, y, c->width - 2, text, STYLE_FAINT);
}

static const char *const common_keys[] = {
    "Keys",
    "  1-9, left, right  select a node, then: k kill  p pause  r restart  x cut off",
    "  h  heal the network    :  type a command, such as  link n1 n2 --loss 10%",
    "  t  switch between the sequence diagram and the timeline of events",
    NULL,
};

static const char *const overview_keys[] = {
    "  down, up  show more or less of the sequence diagram    q  quit",
    NULL,
};

static const char *const timeline_keys[] = {
    "Keys in the timeline",
    "  up, down, PgUp, PgDn, Home  select a row    End, L  go live    space  freeze",
    "  c  mark causes (\u25b4) and effects (\u25be)    Enter  expand a row or go to its cause",
    "  /  search for text or an event    n, N  next match    Esc  back    q  quit",
    "  + \xe2\x88\x92  show more or less detail, from key events only up to every event",
    NULL,
};

static const char *const common_symbols[] = {
    "Symbols in the sequence diagram",
    "  \u25cf\u2500\u25cf\u2500\u25b6  each \u25cf sent a message         "
    "\u25c0\u2500\u25c0\u2500\u25cf  each \u25c0 received the message",
    "  \u25b6\u2502\u25c0  received from both sides        \u254c\u254c\u25b6  sent earlier    "
    "\u2500\u25b7  in flight",
    "  \u2503  a partition    \u2500\u2573  stopped by it    \u2500\u2715  lost, or sent to a dead "
    "node",
    "  \u25c6  what the label says happened here    \u2591  node is down    \u2506  node is paused",
    NULL,
};

static const char *const timeline_symbols[] = {
    "More symbols in the timeline",
    "  \u21914\u219316  sent 4 messages, received 16   \u27154  4 messages to this node were lost",
    "  \u25cf\u2504\u2717  your command and its target      \u2248  events are missing",
    "  \u25d0  started    \u2717  killed    \u2016  paused    \u25b6  resumed",
    "  ?phi  the phi detector suspects a node, but another detector decides",
    "  !n2  suspects n2    \xe2\x80\xa0n2  declares n2 dead    \xe2\x9c\x93n2  trusts n2 again",
    NULL,
};

/* Returns the line below the section. */
static int draw_help_section(struct canvas *c, int y, const char *const *lines)
{
    for (; *lines && y < c->height - 2; lines++) {
        const bool title = **lines != ' ';
        y += wrap(c, title ? 1 : 3, y, 2, title ? *lines : *lines + 2,
                  title ? STYLE_BRASS | STYLE_BOLD : STYLE_INK);
    }
    return y;
}

void pane_help(const struct view *v, struct canvas *c)
{
    int y = draw_help_section(c, 1, common_keys);
    y = draw_help_section(c, y, view_shows_overview(v) ? overview_keys : timeline_keys);
    y = draw_help_section(c, y, common_symbols);
    if (!view_shows_overview(v))
        (void)draw_help_section(c, y, timeline_symbols);
    canvas_text(c, 1, c->height - 1, c->width - 2,
                v->options.owner
                    ? "Press any key to go back. Then q ends the run and all of its processes."
                    : "Press any key to go back. Then q closes this view, and the run continues.",
                STYLE_FAINT);
}
