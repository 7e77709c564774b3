/* Fills in one column of a CSV file that was exported from a course platform or a spreadsheet. */
#ifndef ORRERY_CLI_GRADEBOOK_H
#define ORRERY_CLI_GRADEBOOK_H

#include "cli/classroom/grade.h"

struct gradebook_options {
    const char *path;
    /* The name of the column to fill in. If it is NULL, a column named `title` or the platform's
     * own grade column is used. */
    const char *column;
    const char *id_column; /* The name of an additional column that identifies students, or NULL. */
    const char *title;
};

struct gradebook {
    struct gradebook_options options;
    char separator;
    bool has_byte_order_mark; /* The copy gets none otherwise, because an importer may reject it. */
    /* The file is in an unknown encoding, so only its ASCII text can be matched. */
    bool is_not_utf8;
    struct strings *rows; /* The first row holds the column headings. */
    size_t n, column;
    size_t possible_row;      /* The index of Canvas's "Points Possible" row, or 0. */
    size_t maximum_column;    /* The column with the highest possible grade, or CLASS_NONE. */
    bool is_worksheet;        /* The file is a Moodle grading worksheet. */
    struct class_list roster; /* Its entries are the rows' indexes. */
    struct class_match *matches;
};

#define GRADEBOOK_SAVE_AS_UTF8 "save the gradebook from your spreadsheet as 'CSV UTF-8'"

/* The functions below are defined in gradebook.c. */
/* Reads the gradebook's CSV file. Prints an error and returns NULL if the file cannot be used. */
struct gradebook *gradebook_read(const struct gradebook_options *options);
void gradebook_free(struct gradebook *book); /* Accepts NULL. */
bool text_is_ascii(const char *text);
/* Returns the cell without leading spaces, or "" if it does not exist. */
const char *gradebook_cell(const struct gradebook *b, size_t row, size_t column);
/* In these two functions, `words` is a comma-separated list of folded words, such as "id,fullname".
 */
bool gradebook_is_one_of(const char *text, const char *words);
size_t gradebook_find_cell(const struct strings *cells, const char *words);
void gradebook_print(const struct gradebook *b);

/* The functions below are defined in gradebook_students.c. */
bool gradebook_identifies_students(const struct gradebook *b, const char *heading);
bool gradebook_has_participants(const struct gradebook *b, size_t column);
void gradebook_index_students(struct gradebook *b);
/* Finds each submission's row, and adds the gradebook's names and IDs to `g->everyone`. */
void gradebook_match(struct gradebook *book, struct grades *g);

/* The functions below are defined in gradebook_column.c. */
/* Prints the candidates and returns false if no column is clearly the right one. */
bool gradebook_choose_column(struct gradebook *b);
/* Prints an error and returns false if the column has a maximum that is not clearly a number. */
bool gradebook_check_maximum(const struct gradebook *b);
/* Prints the gradebook with the totals filled in, and appends what changed to `summary`. */
void gradebook_fill_and_print(struct gradebook *book, const struct grades *g, struct buf *summary);

#endif
