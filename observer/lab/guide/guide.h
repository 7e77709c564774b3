/* Reads a guide: its text in guide.md, and the optional guide.yaml that holds its terms and the
 * defaults of its figures. A folder with guide.yaml but no lab.yaml is a guide without a lab. */
#ifndef ORRERY_LAB_GUIDE_H
#define ORRERY_LAB_GUIDE_H

#include "guide.pb-c.h"
#include "lab/catalog/labs.h"

enum { GUIDE_FIGURES_MAX = 40 };

/* `path` is that of a struct found_lab. The guide's text need not show any of these files. */
bool guide_has_figure_files(const char *path);

/* Returns the guide's lab with guide.yaml applied to it. A guide without a lab gets a lab that has
 * nothing else. On failure, returns NULL and puts the first error in `why`. */
Orrery__Lab *guide_read_settings(const struct found_lab *found, char *why, size_t why_size);

/* Returns the guide, divided into prose and figures, or NULL with the reason in `why`. */
Orrery__Guide *guide_read(const char *name, char *why, size_t why_size);

/* Also appends a line to `errors` for each place where the text cannot work as it was written. */
Orrery__Guide *guide_read_checked(const char *name, struct buf *errors, char *why, size_t why_size);

struct guide_link {
    char lab[LAB_NAME_MAX];
    char chapter[LAB_NAME_MAX]; /* It is empty in a link to the lab's guide. */
};

/* If a link's destination in the guide `own` starts with the path of a guide or a chapter, returns
 * the length of that path. Otherwise, returns 0. */
size_t guide_parse_link(const char *destination, const char *own, struct guide_link *into);

/* Finds a guide by its name. On failure, returns false and sets `why`. */
bool guide_find(const char *name, struct found_lab *into, char *why, size_t why_size);

/* The editable runs of a lab's "What if?" page are figures that its guide need not show. */
enum { WHAT_IF_FIGURES = 2 };
extern const char *const what_if_figures[WHAT_IF_FIGURES]; /* The second has five servers. */
bool guide_is_what_if(const char *figure);
/* `path` is that of a struct found_lab. */
bool guide_has_figure(const char *path, const char *figure);
/* If the figure has changed since the plan's edition, replaces `path` with the file that this
 * edition used. That is earlier/FIGURE-N.yaml, where N is the last edition that used it. */
void guide_find_earlier_figure(const char *lab_path, const char *figure, const char *plan_text,
                               char path[LAB_PATH_MAX]);

#endif
