/* A recording as one HTML file: orrery export FILE --to html, what is handed in with a notebook,
 * and each page of a gallery. */
#ifndef ORRERY_CLI_EXPORT_HTML_H
#define ORRERY_CLI_EXPORT_HTML_H

#include "output/output.h"
#include "viewers/carried.h"

extern const struct file_kind exported_page_kind;

/* Up to an ordinal, 0 for all. Appends the file; false and a sentence. */
bool export_html(const char *recording, uint64_t until, struct buf *into,
                 struct carried_figures *figures, char *why, size_t why_size);
/* The same without the page around it: a packed Carried. */
bool export_carried(const char *recording, uint64_t until, struct buf *into,
                    struct carried_figures *figures, char *why, size_t why_size);
/* The last event that a page has room for; 0: it has room for all. */
uint64_t export_html_end(const struct timeline *t);

#endif
