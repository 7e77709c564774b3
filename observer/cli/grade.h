/* Grading the notebooks that students hand in. */
#ifndef ORRERY_CLI_GRADE_H
#define ORRERY_CLI_GRADE_H

#include "cli/homework.h"

struct grades {
    const Orrery__Assignment *assignment;
    Orrery__GradeRow **rows;
    size_t n;
};

/* grade_row.c */
/* NULL and a sentence if the file is not a notebook. */
Orrery__Notebook *grade_read(const char *path, char *why, size_t why_size);
/* Replays every task that the file claims to have solved. Every file gets a row. */
Orrery__GradeRow *grade_file(const struct labs *labs, const Orrery__Assignment *assignment,
                             const char *path);
__attribute__((format(printf, 2, 3))) void grade_note(Orrery__GradeRow *row, const char *format,
                                                      ...);

/* grade_table.c */
extern const char grade_page_start[]; /* How every page of grades begins. */
void grades_csv(const struct grades *g, struct buf *into);
void grades_text(const struct grades *g, struct buf *into);
void grades_page(const struct grades *g, const char *site, struct buf *into);

#endif
