/* Chooses the gradebook's column for the grades, and fills it in. */
#include "cli/classroom/gradebook.h"

#include "base/must.h"
#include "cli/common/cli.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_MAX = 600, NUMBER_MAX = 40, PLAUSIBLE_THOUSANDS_MAX = 10 };

static void set_cell(struct gradebook *b, size_t row, const char *text)
{
    while (b->rows[row].n <= b->column)
        strings_add(&b->rows[row], "");
    free(b->rows[row].all[b->column]);
    b->rows[row].all[b->column] = must_copy(text);
}

/* Reads a number with a decimal point or comma. If it has both, the first one separates thousands.
 * Returns NAN for other text. */
static double read_number(const char *cell)
{
    char text[40], *end;
    (void)snprintf(text, sizeof text, "%.39s", cell);
    char *first_mark = strpbrk(text, ".,");
    if (strchr(text, '.') && strchr(text, ','))
        memmove(first_mark, first_mark + 1, strlen(first_mark));
    char *comma = strchr(text, ',');
    if (comma)
        *comma = '.';
    double number = strtod(text, &end);
    return end > text && !end[strspn(end, " ")] ? number : (double)NAN;
}

static bool has_value(const char *cell, double points)
{
    return fabs(read_number(cell) - points) < 0.001;
}

/* --- choosing --- */

/* Returns whether the numbers in `heading` begin with those in `title`. This tells "Lab 1.1" from
 * "Lab 11". */
static bool has_same_numbers(const char *heading, const char *title)
{
    while ((title = strpbrk(title, DIGITS))) {
        heading += strcspn(heading, DIGITS);
        if (!*heading || strtoull(heading, NULL, 10) != strtoull(title, NULL, 10))
            return false;
        heading += strspn(heading, DIGITS);
        title += strspn(title, DIGITS);
    }
    return true;
}

static bool is_same_title(const char *heading, const char *title)
{
    return student_same(heading, title) && has_same_numbers(heading, title);
}

/* Returns whether the heading is the title with a platform's additions, as in "Week 1 (1234)",
 * "Week 1 [Total Pts: 5] |66" or "Assignment: Week 1 (Real)". */
static bool is_decorated_title(const char *heading, const char *title)
{
    char text[TEXT_MAX];
    (void)snprintf(text, sizeof text, "%.599s", heading);
    char *bracket = strrchr(text, '['), *suffix = strrchr(text, '(');
    bool moodle = suffix && gradebook_is_one_of(suffix, "real");
    if (bracket && strchr(bracket, '|'))
        *bracket = 0;
    else if (moodle || (suffix && isdigit((unsigned char)suffix[1]) &&
                        suffix[1 + strspn(suffix + 1, DIGITS)] == ')'))
        *suffix = 0;
    const char *colon = moodle ? strchr(text, ':') : NULL;
    return is_same_title(text, title) || (colon && is_same_title(colon, title));
}

/* Returns whether the teacher may have meant this column, as with "Week 01" or "Week 1 Points". */
static bool resembles_title(const char *heading, const char *title)
{
    char *a = student_name_fold(heading), *b = student_name_fold(title);
    const char *inside = *b ? strstr(a, b) : NULL;
    size_t word = strcspn(b, DIGITS);
    bool similar = has_same_numbers(heading, title)
                       ? inside || (word > 0 && strncmp(a, b, word) == 0)
                       : inside && inside > a && !isdigit((unsigned char)inside[strlen(b)]);
    free(a);
    free(b);
    return similar || gradebook_is_one_of(heading, "score,points");
}

static bool is_exact_title(const char *heading, const char *title)
{
    return strcmp(heading, title) == 0;
}

typedef bool heading_test(const char *heading, const char *title);

/* Counts the headings that pass the test, and selects the last of them. */
static size_t select_column(struct gradebook *b, heading_test *fits, const char *title)
{
    size_t found = 0;
    for (size_t i = 0; i < b->rows[0].n; i++)
        if (fits(gradebook_cell(b, 0, i), title)) {
            b->column = i;
            found++;
        }
    return found;
}

/* Lists the headings that pass the test, or all of them if it is NULL. Returns false. */
static bool ask_for_column(const struct gradebook *b, const char *title, const char *problem,
                           heading_test *fits)
{
    cli_fail(0, "'%s' %s; pass one of these headings or a new one with --column:", title, problem);
    for (size_t i = 0; i < b->rows[0].n; i++) {
        const char *heading = gradebook_cell(b, 0, i);
        if (fits ? fits(heading, title) : !gradebook_identifies_students(b, heading))
            (void)fprintf(stderr, "  %s\n", cli_clean(heading));
    }
    return false;
}

/* Moodle translates a worksheet's headings. In every language, the grades are followed by their
 * maximum, which is the same decimal number in each row. */
static size_t find_translated_maximum(const struct gradebook *b)
{
    for (size_t i = b->rows[0].n; i-- > 3;) {
        const char *maximum = gradebook_cell(b, 1, i);
        bool fits = strpbrk(maximum, ".,") && read_number(maximum) > 0;
        for (size_t row = 1; fits && row < b->n; row++)
            fits = strcmp(gradebook_cell(b, row, i), maximum) == 0 &&
                   (!*gradebook_cell(b, row, i - 1) ||
                    read_number(gradebook_cell(b, row, i - 1)) <= read_number(maximum));
        if (fits)
            return i;
    }
    return CLASS_NONE;
}

/* Returns the column that the platform imports grades from, or CLASS_NONE. */
static size_t detect_platform_column(struct gradebook *b)
{
    const struct strings *headings = &b->rows[0];
    size_t identifier = gradebook_find_cell(headings, "identifier");
    b->maximum_column = gradebook_find_cell(headings, "maximumgrade,pointsavailable");
    for (size_t i = 0; i < headings->n; i++)
        b->is_worksheet |= gradebook_has_participants(b, i);
    if (!b->is_worksheet)
        return gradebook_find_cell(headings, "pointsawarded");
    if (identifier != CLASS_NONE || b->maximum_column != CLASS_NONE)
        return gradebook_find_cell(headings, "grade");
    if (gradebook_has_participants(b, 0)) /* Otherwise, the columns were rearranged. */
        b->maximum_column = find_translated_maximum(b);
    return b->maximum_column == CLASS_NONE ? CLASS_NONE : b->maximum_column - 1;
}

bool gradebook_choose_column(struct gradebook *b)
{
    const char *title = b->options.column ? b->options.column : b->options.title;
    size_t usual = detect_platform_column(b);
    if (!*title || gradebook_identifies_students(b, title))
        return ask_for_column(b, title, "cannot be the column for the grades", NULL);
    if (b->is_not_utf8 && !text_is_ascii(title)) {
        cli_fail(0,
                 "%s is not in UTF-8, so the column '%s' cannot be found or "
                 "added; " GRADEBOOK_SAVE_AS_UTF8,
                 b->options.path, title);
        return false;
    }
    heading_test *fits =
        select_column(b, is_exact_title, title) ? is_exact_title : is_decorated_title;
    size_t found = select_column(b, fits, title);
    if (found > 0)
        return found == 1 || ask_for_column(b, title, "fits several columns", fits);
    if (!b->options.column && usual != CLASS_NONE) {
        b->column = usual;
        return true;
    }
    if (!b->options.column && (b->is_worksheet || select_column(b, resembles_title, title)))
        return ask_for_column(b, title, "does not clearly match a column of the gradebook",
                              b->is_worksheet ? NULL : resembles_title);
    cli_fail(0,
             "the gradebook has no column '%s', so it is added; to fill in an existing one, use "
             "--column",
             title);
    b->column = b->rows[0].n;
    set_cell(b, 0, title);
    return true;
}

/* --- filling in --- */

/* Follows the numbers that the column already has, or else the convention of the separator. */
static char find_decimal_mark(const struct gradebook *b)
{
    for (size_t row = 1; row < b->n; row++)
        for (int i = 0; i < 2; i++) {
            const char *cell = gradebook_cell(b, row, i ? b->maximum_column : b->column),
                       *point = strrchr(cell, '.'), *comma = strrchr(cell, ',');
            const char *mark = !point || (comma && comma > point) ? comma : point;
            if (mark && !isnan(read_number(cell)))
                return *mark;
        }
    return b->separator == ';' ? ',' : '.';
}

static void set_points(struct gradebook *b, size_t row, double points, char decimal_mark)
{
    char text[40];
    (void)snprintf(text, sizeof text, "%.10g", points);
    char *point = strchr(text, '.');
    if (point)
        *point = decimal_mark;
    set_cell(b, row, text);
}

/* Stores the highest grade that the row can have, or "" if the gradebook does not say. */
static void find_maximum(const struct gradebook *b, size_t row, char text[NUMBER_MAX])
{
    static const char in_heading[] = "[Total Pts: ";
    const char *total = strstr(gradebook_cell(b, 0, b->column), in_heading);
    const char *cell = total             ? total + strlen(in_heading)
                       : b->possible_row ? gradebook_cell(b, b->possible_row, b->column)
                                         : gradebook_cell(b, row, b->maximum_column);
    cell += strspn(cell, " ");
    const size_t length = total ? strspn(cell, DIGITS ".,") : strlen(cell);
    (void)snprintf(text, NUMBER_MAX, "%.*s", (int)length, cell);
}

static double stated_maximum(const struct gradebook *b, size_t row)
{
    char text[NUMBER_MAX];
    find_maximum(b, row, text);
    return read_number(text);
}

/* "1,000" and "1.000" are each a thousand in some languages, and one in others. A maximum such as
 * "100.000" is clear, because nobody assigns that many points. */
static bool could_be_thousands(const char *text)
{
    const char *mark = text + strspn(text, DIGITS);
    return (*mark == '.' || *mark == ',') && strspn(mark + 1, DIGITS) == 3 && !mark[4] &&
           *text != '0' && read_number(text) <= PLAUSIBLE_THOUSANDS_MAX;
}

bool gradebook_check_maximum(const struct gradebook *b)
{
    for (size_t row = 1; row < b->n; row++) {
        char text[NUMBER_MAX];
        find_maximum(b, row, text);
        if (*text && (!isfinite(read_number(text)) || could_be_thousands(text))) {
            cli_fail(0,
                     "the maximum grade in %s is '%s', so the grades cannot be scaled to it; "
                     "replace it with a plain number, such as 100 or 1000",
                     cli_clean(b->options.path), cli_clean(text));
            return false;
        }
    }
    return true;
}

/* A maximum of 0 marks extra credit, which has no scale. */
static bool needs_scaling(double maximum, double possible)
{
    return maximum > 0 && possible > 0 && fabs(maximum - possible) >= 0.001;
}

void gradebook_fill_and_print(struct gradebook *book, const struct grades *g, struct buf *summary)
{
    size_t entered = 0, replaced = 0;
    char decimal_mark = find_decimal_mark(book);
    const double possible = grade_max_points(g->set);
    for (size_t i = 0; i < g->students.n; i++) {
        const struct submission *s = &g->students.all[i];
        size_t row = book->matches[i].entry;
        const char *old = s->unlisted ? "" : gradebook_cell(book, row, book->column);
        bool had_value = old[strspn(old, "- ")] != 0;
        double points = grade_totals(s->row).points;
        if (grade_is_blank(s->row) || gradebook_is_one_of(old, "ex,excused")) {
            if (had_value)
                buf_printf(summary, "The row for %s keeps its earlier value, %s.\n",
                           cli_clean(s->path), cli_clean(old));
            continue;
        }
        entered++;
        const double maximum = stated_maximum(book, row);
        if (needs_scaling(maximum, possible))
            points = round(100 * points / possible * maximum) / 100;
        if (has_value(old, points))
            continue;
        if (had_value)
            buf_printf(summary, "The grade for %s changes from %s to %.10g.\n", cli_clean(s->path),
                       cli_clean(old), points);
        replaced += had_value;
        set_points(book, row, points, decimal_mark);
    }
    if (book->possible_row && !*gradebook_cell(book, book->possible_row, book->column))
        set_points(book, book->possible_row, possible, decimal_mark);
    if (needs_scaling(stated_maximum(book, 1), possible))
        buf_printf(
            summary,
            "The grades were scaled from %.10g points to the gradebook's maximum of %.10g.\n",
            possible, stated_maximum(book, 1));
    gradebook_print(book);
    buf_printf(summary,
               "Entered %zu of %zu submissions in the column '%s', replacing %zu earlier grade%s. "
               "The other rows are unchanged.\n",
               entered, g->students.n, cli_clean(gradebook_cell(book, 0, book->column)), replaced,
               replaced == 1 ? "" : "s");
}
