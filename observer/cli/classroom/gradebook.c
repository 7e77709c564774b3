#include "cli/classroom/gradebook.h"

#include "base/comma_list.h"
#include "base/must.h"
#include "base/utf8.h"
#include "cli/classroom/csv.h"
#include "cli/common/cli.h"
#include "storage/files.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FILE_MAX = 32 << 20, TITLE_ROWS_MAX = 20, COLUMNS_MAX = 16384 };

const char *gradebook_cell(const struct gradebook *b, size_t row, size_t column)
{
    const char *text = row < b->n && column < b->rows[row].n ? b->rows[row].all[column] : "";
    return text + strspn(text, " ");
}

bool text_is_ascii(const char *text)
{
    while (*text && isascii(*text))
        text++;
    return !*text;
}

bool gradebook_is_one_of(const char *text, const char *words)
{
    char *folded = student_name_fold(text);
    bool found = *folded && comma_list_matches(words, folded);
    free(folded);
    return found;
}

size_t gradebook_find_cell(const struct strings *cells, const char *words)
{
    for (size_t i = 0; i < cells->n; i++)
        if (gradebook_is_one_of(cells->all[i], words))
            return i;
    return CLASS_NONE;
}

/* --- reading --- */

/* Finds the heading row, which may follow a title. Also detects the separator, which varies by
 * locale. */
static const char *find_headings(struct gradebook *b, const char *text)
{
    const char *best = NULL;
    size_t most = 0;
    for (size_t line = 0; *text && line < TITLE_ROWS_MAX; line++) {
        for (const char *separator = ",;\t|"; *separator; separator++) {
            struct strings cells = {0};
            (void)csv_read_row(text, *separator, &cells);
            size_t score = 0;
            for (size_t i = 0; i < cells.n && i < COLUMNS_MAX; i++)
                score += gradebook_identifies_students(b, cells.all[i]);
            /* Prefer a separator that splits the row, since "Student;ID" also matches as a single
             * heading. */
            score = score ? 2 * score + (cells.n > 1) : 0;
            if (score > most && cells.n <= COLUMNS_MAX) {
                most = score;
                best = text;
                b->separator = *separator;
            }
            strings_free(&cells);
        }
        text += strcspn(text, "\r\n");
        text += strspn(text, "\r\n");
    }
    return best;
}

static bool read_rows(struct gradebook *b, const char *at)
{
    for (size_t capacity = 0; *at;) {
        struct strings cells = {0};
        const char *start = at;
        at = csv_read_row(at, b->separator, &cells);
        while (cells.n > 0 && !cells.all[cells.n - 1][strspn(cells.all[cells.n - 1], " ")])
            free(cells.all[--cells.n]);
        if (!at || (b->n > 0 && cells.n > b->rows[0].n)) {
            char shown[40];
            (void)snprintf(shown, sizeof shown, "%.*s", (int)strcspn(start, "\r\n"), start);
            cli_fail(
                0,
                "in %s, the row that begins with '%s' has %s; correct it or export the file again",
                cli_clean(b->options.path), cli_clean(shown),
                at ? "more cells than there are headings" : "a quote that is not closed");
            strings_free(&cells);
            return false;
        }
        if (cells.n == 0) {
            strings_free(&cells);
            continue;
        }
        if (b->n == capacity)
            b->rows = must_grow(b->rows, b->n, capacity = 2 * b->n + 1, sizeof *b->rows);
        if (b->n < 4 && gradebook_find_cell(&cells, "pointspossible") != CLASS_NONE)
            b->possible_row = b->n;
        b->rows[b->n++] = cells;
    }
    return true;
}

static bool parse_gradebook(struct gradebook *b, struct bytes file)
{
    struct buf text = {0};
    b->has_byte_order_mark = csv_has_byte_order_mark(file);
    csv_decode(file, &text);
    b->is_not_utf8 = !utf8_valid(buf_bytes(&text));
    bool binary = strlen((const char *)text.base) + 1 < text.len;
    const char *start = binary ? NULL : find_headings(b, (const char *)text.base);
    if (binary)
        cli_fail(0, "%s is not a CSV file; " GRADEBOOK_SAVE_AS_UTF8, cli_clean(b->options.path));
    else if (!start && b->is_not_utf8)
        cli_fail(0,
                 "%s is not in UTF-8, and none of its ASCII headings identifies "
                 "students; " GRADEBOOK_SAVE_AS_UTF8 ", or name a column with --id-column",
                 cli_clean(b->options.path));
    else if (!start)
        cli_fail(0,
                 "%s has no column that identifies students, such as Student, ID or Email; name "
                 "one with --id-column",
                 cli_clean(b->options.path));
    bool parsed = start && read_rows(b, start) && b->n > 0 && gradebook_choose_column(b);
    if (parsed)
        gradebook_index_students(b);
    buf_free(&text);
    return parsed && gradebook_check_maximum(b);
}

struct gradebook *gradebook_read(const struct gradebook_options *options)
{
    struct gradebook *b = must_alloc(1, sizeof *b);
    struct buf file = {0};
    char why[600] = "the gradebook is larger than the limit of 32 MB";
    b->options = *options;
    bool read = file_read(options->path, FILE_MAX, &file, why, sizeof why) && file.len <= FILE_MAX;
    if (!read)
        cli_fail(0, "%s", why);
    if (!read || !parse_gradebook(b, buf_bytes(&file))) {
        gradebook_free(b);
        b = NULL;
    }
    buf_free(&file);
    return b;
}

void gradebook_free(struct gradebook *book)
{
    if (!book)
        return;
    for (size_t i = 0; i < book->n; i++)
        strings_free(&book->rows[i]);
    free(book->rows);
    class_free(&book->roster);
    free(book->matches);
    free(book);
}

/* --- writing --- */

/* Prints the rows with commas or semicolons, the only separators that the course platforms
 * import. No cell comes from a hand-in, so none needs a guard against formulas. */
void gradebook_print(const struct gradebook *b)
{
    struct buf table = {0};
    char separator = b->separator == ';' ? ';' : ',';
    for (size_t row = 0; row < b->n; row++)
        for (size_t i = 0; i < b->rows[0].n; i++) {
            const char *text = i < b->rows[row].n ? b->rows[row].all[i] : "";
            if (strpbrk(text, "\",;\r\n"))
                csv_put_quoted(text, &table);
            else
                buf_append(&table, bytes_str(text));
            buf_printf(&table, "%c", i + 1 < b->rows[0].n ? separator : '\n');
        }
    csv_print(buf_bytes(&table), b->has_byte_order_mark);
    buf_free(&table);
}
