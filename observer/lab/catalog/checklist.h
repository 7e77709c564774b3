/* Builds a lab's checklist. The page, the terminal and grading all take their items from here. */
#ifndef ORRERY_LAB_CHECKLIST_H
#define ORRERY_LAB_CHECKLIST_H

#include "lab/catalog/labs.h"

#define ITEM_KIND(name)  ORRERY__CHECKLIST_ITEM__KIND__##name
#define ITEM_STATE(name) ORRERY__CHECKLIST_ITEM__STATE__##name

enum { ITEM_ID_MAX = 4 * LAB_NAME_MAX }; /* A challenge's ID has a kind and three names. */

/* `catalog` must already list the lab's chapters, tasks and assignments. The states are those of
 * the notebook's current student. Free the result with orrery__checklist__free_unpacked(). */
Orrery__Checklist *checklist_make(const Orrery__Lab *lab, const Orrery__Labs *catalog,
                                  const Orrery__Notebook *notebook);

struct walkthrough_work {
    size_t answered, required; /* Neither counts optional questions. */
    /* Every required question has an answer, even a wrong one. If none is required, the learner has
     * answered an optional one or reached the end. */
    bool complete;
};
typedef bool entry_filter(const void *ctx, const Orrery__NotebookEntry *entry);
/* Applies the rule for both the check mark and the grade to the entries that `counts` accepts. */
struct walkthrough_work checklist_walkthrough_work(const Orrery__Lab *lab,
                                                   const Orrery__Notebook *notebook,
                                                   entry_filter *counts, const void *ctx);

/* `task` is LAB/NAME. */
void checklist_task_id(const char *task, char id[ITEM_ID_MAX]);

/* Return words such as "puzzle" and "done". */
const char *checklist_kind_name(Orrery__ChecklistItem__Kind kind);
const char *checklist_state_name(Orrery__ChecklistItem__State state);

bool checklist_is_break_a_rule(const Orrery__ChecklistItem *item);

/* Checks the names of the puzzles and experiments in a lab.yaml. */
void checklist_lint(struct lab_file *file);

/* Appends the lab's guide and its practice to `list`, or to a new checklist if `list` is NULL. */
Orrery__Checklist *checklist_add_guide(Orrery__Checklist *list, const Orrery__Lab *lab,
                                       const Orrery__Notebook *notebook);
/* Appends an item for each challenge among the items of `from`. */
void checklist_add_challenges(Orrery__Checklist *list, const Orrery__Checklist *from,
                              const Orrery__Notebook *notebook);

#endif
