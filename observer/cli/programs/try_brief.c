#include "cli/programs/try_brief.h"

#include "base/lines.h"
#include "check/try_traits.h"
#include "cli/common/cli.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "incident.pb-c.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Four of the screen's 24 rows go to the heading, two closing lines and the shell's prompt. */
enum { COLUMNS = 80, ROWS = 20 };
enum { LABEL_COLUMNS = 9, STEP_COLUMNS = 18, QUOTED_BYTES_MAX = 2 * COLUMNS - 4 };
enum { PARAGRAPHS_MAX = 48, LINES_MAX = 64, QUOTE_LINES_MIN = 5, STEPS_MIN = 3, FRAME_LINES = 2 };

/* A report that is too long loses the kinds of paragraphs in this order. FAULTS is shown only in
 * place of STEPS. */
enum kind { CONSEQUENCE, STEPS, FAULTS, EXPLANATION, WARNING, SOURCE, CAUSE };

/* A sentence or several, and the indented lines that follow them. */
struct paragraph {
    enum kind kind;
    struct bytes prose;
    struct bytes lines[LINES_MAX];
    bool is_fault[LINES_MAX]; /* The line is a step that injects or repairs a fault. */
    size_t n_lines;
    size_t first, end; /* The range of the lines that are shown. */
    size_t anchor;     /* The line that matters most. */
    bool hidden;
    bool keeps_requests; /* A line with a request stays for as long as one of its replies does. */
};

struct brief {
    struct buf texts[CAUSE + 1]; /* The paragraphs point into these. */
    struct paragraph paragraphs[PARAGRAPHS_MAX];
    size_t n;
    struct buf command;
    bool compact; /* There is no room for empty lines between the parts of the evidence. */
};

static const struct report_property *first_failure(const struct check *c)
{
    const struct report *r = check_report(c);
    return r && r->n_properties && r->properties[0].verdict == VERDICT_REFUTED ? r->properties
                                                                               : NULL;
}

bool try_brief_applies(const struct check *c, const struct try_options *o)
{
    return !o->verbose && !o->json && first_failure(c);
}

/* Returns the text of a starter's error reply, which the explanation quotes, or an empty text. */
static struct bytes find_unwritten(const struct report_property *p)
{
    const char *ending = strstr(p->explanation, " is not written yet\""), *start = ending;
    if (!ending)
        return bytes_str("");
    while (start > p->explanation && !strchr("\"\n", start[-1]))
        start--;
    return bytes_of(start, strcspn(start, "\""));
}

/* --- collecting the paragraphs --- */

static bool names_error(struct bytes line)
{
    return line_contains(line, "Error:") || line_contains(line, "Exception:") ||
           line_contains(line, "panic:") || line_contains(line, "panicked") ||
           line_contains(line, "fatal error");
}

static void add_line(struct paragraph *p, struct bytes line)
{
    if (p->n_lines == LINES_MAX)
        return;
    /* A table or a log matters most at its end, but a stack trace where it names the error. */
    if (p->n_lines == 0 || names_error(line) || !names_error(p->lines[p->anchor]))
        p->anchor = p->n_lines;
    p->lines[p->n_lines++] = line;
    p->end = p->n_lines;
}

static void split_into_paragraphs(struct brief *b, enum kind kind)
{
    struct bytes text = buf_bytes(&b->texts[kind]);
    struct paragraph *p = NULL;
    for (struct bytes line; lines_next(&text, &line);) {
        if (line_trim(line).len == 0)
            continue;
        if (p && line_starts_with(line, " ")) {
            add_line(p, line);
        } else if (b->n < PARAGRAPHS_MAX) {
            p = &b->paragraphs[b->n++];
            *p = (struct paragraph){.kind = kind, .prose = line, .hidden = kind == FAULTS};
        }
    }
}

/* In an account, the major steps are the commands that inject or repair faults. */
static bool is_fault(const Orrery__IncidentStep *step)
{
    return step->severity == ORRERY__INCIDENT_STEP__SEVERITY__MAJOR;
}

static void collect(struct brief *b, const struct report *r, struct bytes source)
{
    static const enum kind order[] = {CAUSE, CONSEQUENCE, WARNING, EXPLANATION,
                                      STEPS, FAULTS,      SOURCE};
    const struct report_property *failure = r->properties;
    for (const struct report_property *p = failure; p < failure + r->n_properties; p++)
        if (p->verdict == VERDICT_REFUTED || p->warning)
            buf_printf(&b->texts[p == failure ? CAUSE
                                 : p->warning ? WARNING
                                              : CONSEQUENCE],
                       "%-*s%s: %s\n", LABEL_COLUMNS, p->warning ? "warning" : "failed", p->name,
                       p->summary);
    buf_printf(&b->texts[EXPLANATION], "%s", failure->explanation);
    /* A single step would only repeat the explanation. */
    const Orrery__Incident *account = failure->n_accounts ? failure->accounts[0] : NULL;
    for (size_t i = 0; account && account->n_steps > 1 && i < account->n_steps; i++)
        buf_printf(&b->texts[STEPS], "%s  e%-6.0f%8s %s\n",
                   i ? "" : "These steps led to the failure:\n", account->steps[i]->event,
                   account->steps[i]->offset, account->steps[i]->sentence);
    for (size_t i = 0; account && i < account->n_steps; i++)
        if (is_fault(account->steps[i]))
            buf_printf(&b->texts[FAULTS], "At %s, %c%s\n", account->steps[i]->offset,
                       tolower((unsigned char)account->steps[i]->sentence[0]),
                       account->steps[i]->sentence + 1);
    buf_append(&b->texts[SOURCE], source);
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        split_into_paragraphs(b, order[i]);
    for (struct paragraph *p = b->paragraphs; account && p < b->paragraphs + b->n; p++)
        for (size_t i = 0; p->kind == STEPS && i < p->n_lines && i < account->n_steps; i++)
            p->is_fault[i] = is_fault(account->steps[i]);
}

/* --- layout --- */

static size_t width(void)
{
    return wrap_width() < COLUMNS ? wrap_width() : COLUMNS;
}

static void put_quoted_line(struct bytes line, struct buf *into)
{
    size_t shown = line.len < QUOTED_BYTES_MAX ? line.len : QUOTED_BYTES_MAX;
    while (shown < line.len && (line.base[shown] & 0xc0) == 0x80)
        shown--; /* Do not split a UTF-8 character. */
    buf_printf(into, "%.*s%s\n", (int)shown, (const char *)line.base,
               shown < line.len ? " ..." : "");
}

static bool is_verdict(enum kind kind)
{
    return kind == CAUSE || kind == CONSEQUENCE || kind == WARNING;
}

static size_t indentation(struct bytes line)
{
    return (size_t)(line_trim(line).base - line.base);
}

/* Stands for the lines before the first one that is shown. */
static void put_omission(const struct paragraph *p, struct buf *into)
{
    size_t request = p->first;
    while (request > 0 && indentation(p->lines[request]) >= indentation(p->lines[p->first]))
        request--;
    if (p->keeps_requests && indentation(p->lines[request]) < indentation(p->lines[p->first])) {
        if (request > 0)
            buf_printf(into, "  ...\n");
        put_quoted_line(p->lines[request], into);
        if (request + 1 < p->first)
            buf_printf(into, "    ...\n");
    } else {
        buf_printf(into, "  ...\n");
    }
}

static void put_paragraph(const struct paragraph *p, struct buf *into)
{
    wrap_put(p->prose, is_verdict(p->kind) ? LABEL_COLUMNS : 0, width(), into);
    if (p->first > 0 && p->kind != SOURCE)
        put_omission(p, into);
    for (size_t i = p->first; i < p->end; i++)
        if (p->kind == STEPS)
            wrap_put(p->lines[i], STEP_COLUMNS, width(), into);
        else
            put_quoted_line(p->lines[i], into);
    if (p->end < p->n_lines)
        buf_printf(into, "  ...\n");
}

static void put_report(const struct brief *b, struct buf *into)
{
    enum kind previous = CAUSE;
    for (const struct paragraph *p = b->paragraphs; p < b->paragraphs + b->n; p++) {
        if (p->hidden)
            continue;
        if (!is_verdict(p->kind) && p->kind != previous && (is_verdict(previous) || !b->compact))
            buf_printf(into, "\n");
        previous = p->kind;
        put_paragraph(p, into);
    }
    buf_printf(into, "\n");
    buf_append(into, buf_bytes(&b->command));
}

static bool fits(const struct brief *b)
{
    struct buf text = {0};
    size_t rows = 0;
    put_report(b, &text);
    struct bytes rest = buf_bytes(&text);
    for (struct bytes line; lines_next(&rest, &line);)
        rows += line.len ? (line.len + width() - 1) / width() : 1;
    buf_free(&text);
    return rows <= ROWS;
}

/* Removes the first line that is shown, together with a line that only continues it. */
static void remove_first_line(struct paragraph *p)
{
    p->first++;
    if (p->first < p->anchor &&
        indentation(p->lines[p->first]) > indentation(p->lines[p->first + 1]))
        p->first++;
}

/* Removes the lines that are farthest from the anchor. The source loses its outer frames. */
static void shorten(struct brief *b, enum kind kind, size_t lines_min)
{
    for (struct paragraph *p = b->paragraphs; p < b->paragraphs + b->n; p++)
        while (p->kind == kind && p->end - p->first > lines_min && !fits(b))
            if (kind == SOURCE)
                p->first += FRAME_LINES;
            else if (p->anchor - p->first >= p->end - 1 - p->anchor)
                remove_first_line(p);
            else
                p->end--;
}

/* Removes the earliest step that is neither a fault nor the last one, if there is such a step. */
static bool remove_ordinary_step(struct paragraph *p)
{
    size_t at = p->first;
    while (at + 1 < p->end && p->is_fault[at])
        at++;
    if (at + 1 == p->end)
        return false;
    memmove(&p->lines[p->first + 1], &p->lines[p->first], (at - p->first) * sizeof *p->lines);
    p->is_fault[at] = true; /* The faults before the removed step have moved down by one line. */
    p->first++;
    return true;
}

/* The faults stay longest, because the explanation usually repeats only the other steps. */
static void shorten_steps(struct brief *b)
{
    for (struct paragraph *p = b->paragraphs; p < b->paragraphs + b->n; p++)
        while (p->kind == STEPS && p->end - p->first > STEPS_MIN && !fits(b))
            if (!remove_ordinary_step(p))
                break;
    if (fits(b))
        return;
    for (struct paragraph *p = b->paragraphs; p < b->paragraphs + b->n; p++)
        if (p->kind == STEPS || p->kind == FAULTS)
            p->hidden = p->kind == STEPS;
}

/* Hides faults from the end, because a repair says less than the fault before it. */
static void hide_faults(struct brief *b)
{
    for (size_t i = b->n; i-- > 0 && !fits(b);)
        b->paragraphs[i].hidden |= b->paragraphs[i].kind == FAULTS;
}

/* Hides paragraphs from the start, because an explanation moves from the facts to the cause. It
 * spares the last `kept` ones, and with `spares_quotes` those that have indented lines. */
static void hide(struct brief *b, enum kind kind, size_t kept, bool spares_quotes)
{
    size_t left = 0;
    for (const struct paragraph *p = b->paragraphs; p < b->paragraphs + b->n; p++)
        left += p->kind == kind;
    for (struct paragraph *p = b->paragraphs; left > kept && !fits(b); p++) {
        left -= p->kind == kind;
        p->hidden |= p->kind == kind && !(spares_quotes && p->n_lines);
    }
}

static void fit_to_screen(struct brief *b)
{
    hide(b, CONSEQUENCE, 0, false);
    shorten(b, SOURCE, 2 * (size_t)FRAME_LINES);
    b->compact = !fits(b);
    shorten_steps(b);
    shorten(b, SOURCE, FRAME_LINES);
    hide_faults(b);
    shorten(b, EXPLANATION, QUOTE_LINES_MIN);
    hide(b, EXPLANATION, 2, true);
    shorten(b, EXPLANATION, 2);
    hide(b, EXPLANATION, 1, false);
    hide(b, WARNING, 0, false);
}

/* --- printing --- */

/* The learner has nothing to debug yet, so the next command is the one that they have just run. */
static void put_unwritten(const struct report_property *p, const struct try_options *o,
                          struct buf *into)
{
    struct buf text = {0};
    buf_printf(&text, "%-*s", LABEL_COLUMNS, "failed");
    buf_append(&text, find_unwritten(p));
    if (p->n_events)
        buf_printf(&text, " (event e%" PRIu64 ")", p->events[p->n_events - 1]);
    wrap_put(buf_bytes(&text), LABEL_COLUMNS, width(), into);
    buf_printf(into, "Write that handler, and then run:\n  %s", cli_invocation());
    for (char *const *word = o->arguments; *word; word++) {
        buf_printf(into, " ");
        word_quote(*word, into);
    }
    buf_printf(into, "\n");
    buf_free(&text);
}

static void put_failure(const struct report *r, struct bytes source, struct try_options again,
                        struct buf *into)
{
    struct brief b = {0};
    again.verbose = true;
    buf_printf(&b.command, "To repeat this %s with the full report, run:\n  ",
               again.simulated ? "test" : "schedule of requests and faults");
    try_repeat_print(cli_invocation(), &again, &b.command);
    buf_printf(&b.command, "\n");
    collect(&b, r, source);
    for (struct paragraph *p = b.paragraphs; p < b.paragraphs + b.n; p++)
        p->keeps_requests = p->kind == EXPLANATION && try_has_clerks(again.workload);
    fit_to_screen(&b);
    put_report(&b, into);
    for (size_t i = 0; i <= CAUSE; i++)
        buf_free(&b.texts[i]);
    buf_free(&b.command);
}

void try_brief_print(const struct check *c, struct bytes source, const struct try_options *again)
{
    struct buf text = {0};
    if (find_unwritten(first_failure(c)).len > 0)
        put_unwritten(first_failure(c), again, &text);
    else
        put_failure(check_report(c), source, *again, &text);
    (void)fwrite(text.base, 1, text.len, stdout);
    buf_free(&text);
}
