/* Undoes what editors and word processors do to a lab file: UTF-16, byte order marks, and
 * typographic spaces, quotes and dashes. It also explains YAML errors by their likely cause. */
#ifndef ORRERY_LAB_SAVED_TEXT_H
#define ORRERY_LAB_SAVED_TEXT_H

#include "base/bytes.h"

#include <stdbool.h>
#include <yaml.h>

/* Returns the length of the printable ASCII text that starts at `from`. It needs no changes, so it
 * can be copied in one piece. */
size_t saved_plain_length(struct bytes text, size_t from);

/* Appends the file as UTF-8 with ordinary spaces. Invalid bytes are left for the parser to
 * report. */
void saved_text_normalize(struct bytes file, struct buf *into);

/* Replaces typographic quotes and dashes with ASCII, in place. In a caption, only the text inside
 * braces is changed. */
void saved_straighten_quotes(char *text, bool caption);
/* Returns whether the text is enclosed in typographic quotes, which YAML does not recognize. */
bool saved_has_curly_quotes(const char *text);

struct saved_trouble {
    uint32_t line, column; /* The position of the error. Lines and columns are numbered from 1. */
    char sentence[300];
};
/* Returns the location and likely cause of the parser's error. */
struct saved_trouble saved_trouble(struct bytes text, const yaml_parser_t *parser);

#endif
