/* Reads and writes CSV (RFC 4180), including the variants that spreadsheets produce. */
#ifndef ORRERY_CLI_CSV_H
#define ORRERY_CLI_CSV_H

#include "base/bytes.h"
#include "cli/classroom/string_list.h"

/* Appends the file with a terminator and without a byte order mark. UTF-16 with such a mark is
 * converted to UTF-8. Any other bytes stay as they are, even if they are not valid UTF-8. */
void csv_decode(struct bytes file, struct buf *into);
/* Reads one row and returns where the next one starts, or NULL if a quote is not closed. The
 * cells keep their spaces. */
const char *csv_read_row(const char *at, char separator, struct strings *cells);
void csv_put_quoted(const char *text, struct buf *into);
/* Appends a quoted cell, with a leading apostrophe if a spreadsheet would read it as a formula. */
void csv_put_text(const char *text, struct buf *into);
bool csv_has_byte_order_mark(struct bytes file); /* In UTF-8 or UTF-16. */
/* Prints the table. If `may_mark` is set, it starts with a byte order mark when spreadsheets need
 * one to display accented names. */
void csv_print(struct bytes table, bool may_mark);

#endif
