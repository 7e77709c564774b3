/* Works out a learner's progress on a design problem from the actions in the notebook. The
 * checklist, the page, the terminal and grading all use these rules. */
#ifndef ORRERY_LAB_DESIGN_PROGRESS_H
#define ORRERY_LAB_DESIGN_PROGRESS_H

#include "lab/catalog/task_file.h"

enum { DESIGN_ANSWERS_NEEDED = 2, DESIGN_SELF_CHECK_MAX = 80 };

struct situation_progress {
    bool seen;
    bool solved;
    bool forfeited; /* Its worked solution was shown before it was solved. */
    bool checking;  /* It was opened for a single try, which has not been made yet. */
    bool first_try; /* That try passed. */
};

struct design_action {
    const Orrery__NotebookEntry *entry;
    size_t position; /* In the notebook. */
};

struct design_progress { /* Starts as zeroes, and borrows strings from the attempts. */
    struct situation_progress situations[TASK_VARIANTS + 1]; /* They count from 1. */
    uint32_t latest; /* The situation of the latest action, or 0. */
    const char *answers[DESIGN_ANSWERS_NEEDED];
    uint32_t n_answers;
    uint32_t hints, checks, first_tries;
};

/* Returns whether the entry records an action in this design problem. */
bool design_is_work_on(const Orrery__NotebookEntry *entry, const char *task);
/* Returns whether the attempt would bring the learner closer to completing the problem. */
bool design_earns_answer(const struct design_progress *p, const Orrery__TaskAttempt *attempt);
/* Lists the work on a problem by time, because an import puts older entries after newer ones. The
 * caller frees the list. */
struct design_action *design_list_actions(const Orrery__Notebook *notebook, const char *task,
                                          size_t *n);
/* Adds the attempt of the next action in that list. */
void design_progress_add(struct design_progress *p, const Orrery__TaskAttempt *attempt);
struct design_progress design_progress_read(const Orrery__Notebook *notebook, const char *task,
                                            const char *student);

bool design_is_complete(const struct design_progress *p);
/* Writes the results of "Check yourself" as a phrase, or "" if the learner has not used it. */
void design_describe_self_check(const struct design_progress *p, char into[DESIGN_SELF_CHECK_MAX]);
/* Returns whether the problem could still be completed without this situation. */
bool design_can_forfeit(const struct design_progress *p, const Orrery__Design *design,
                        uint32_t situation);
/* Chooses the situation to follow `current`. `offset` varies the order between students. Returns 0
 * if `only_unseen` is set and the learner has seen them all. */
uint32_t design_next_situation(const struct design_progress *p, const Orrery__Design *design,
                               uint32_t current, uint32_t offset, bool only_unseen);

#endif
