#include "lab/catalog/design_progress.h"

#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool design_is_work_on(const Orrery__NotebookEntry *entry, const char *task)
{
    const Orrery__DesignWork *work = entry->attempt->design;
    return work && work->situation >= 1 && work->situation <= TASK_VARIANTS &&
           strcmp(entry->lab, task) == 0;
}

static int compare_by_time(const void *one, const void *other)
{
    const struct design_action *a = one, *b = other;
    if (a->entry->wall_ns != b->entry->wall_ns)
        return a->entry->wall_ns < b->entry->wall_ns ? -1 : 1;
    return (a->position > b->position) - (a->position < b->position);
}

struct design_action *design_list_actions(const Orrery__Notebook *notebook, const char *task,
                                          size_t *n)
{
    struct design_action *actions = must_alloc(notebook->n_attempts + 1, sizeof *actions);
    *n = 0;
    for (size_t i = 0; i < notebook->n_attempts; i++)
        if (design_is_work_on(notebook->attempts[i], task))
            actions[(*n)++] = (struct design_action){notebook->attempts[i], i};
    qsort(actions, *n, sizeof *actions, compare_by_time);
    return actions;
}

bool design_is_complete(const struct design_progress *p)
{
    return p->n_answers == DESIGN_ANSWERS_NEEDED;
}

void design_describe_self_check(const struct design_progress *p, char into[DESIGN_SELF_CHECK_MAX])
{
    *into = '\0';
    if (p->checks)
        (void)snprintf(into, DESIGN_SELF_CHECK_MAX,
                       "Check yourself: %u of %u right on the first try", p->first_tries,
                       p->checks);
}

static bool is_open(const struct situation_progress *s)
{
    return !s->solved && !s->forfeited;
}

static bool would_count(const struct design_progress *p, uint32_t situation, const char *answer)
{
    for (uint32_t i = 0; i < p->n_answers; i++)
        if (strcmp(p->answers[i], answer) == 0)
            return false;
    return is_open(&p->situations[situation]) && !design_is_complete(p);
}

bool design_earns_answer(const struct design_progress *p, const Orrery__TaskAttempt *attempt)
{
    return attempt->passed && would_count(p, attempt->design->situation, attempt->design->answer);
}

void design_progress_add(struct design_progress *p, const Orrery__TaskAttempt *attempt)
{
    const Orrery__DesignWork *work = attempt->design;
    struct situation_progress *s = &p->situations[work->situation];
    /* Later practice does not count against the student. */
    if (!design_is_complete(p) && attempt->hints > p->hints)
        p->hints = attempt->hints;
    if (design_earns_answer(p, attempt))
        p->answers[p->n_answers++] = work->answer;
    if (s->checking && attempt->passed) {
        s->first_try = true;
        p->first_tries++;
    }
    s->checking = work->check && !s->seen;
    p->checks += s->checking;
    s->solved |= attempt->passed && !s->forfeited;
    s->forfeited |= work->revealed && !s->solved;
    s->seen = true;
    p->latest = work->situation;
}

struct design_progress design_progress_read(const Orrery__Notebook *notebook, const char *task,
                                            const char *student)
{
    struct design_progress p = {.situations[1].seen = true}; /* Everyone starts there. */
    size_t n;
    struct design_action *actions = design_list_actions(notebook, task, &n);
    for (size_t i = 0; i < n; i++)
        if (student_has_done(notebook, student, actions[i].entry))
            design_progress_add(&p, actions[i].entry->attempt);
    free(actions);
    return p;
}

bool design_can_forfeit(const struct design_progress *p, const Orrery__Design *design,
                        uint32_t situation)
{
    struct design_progress best = *p;
    for (uint32_t i = 1; i <= design->n_situations; i++)
        if (i != situation && would_count(&best, i, design->situations[i - 1]->answer))
            best.answers[best.n_answers++] = design->situations[i - 1]->answer;
    return design_is_complete(&best);
}

uint32_t design_next_situation(const struct design_progress *p, const Orrery__Design *design,
                               uint32_t current, uint32_t offset, bool only_unseen)
{
    uint32_t n = (uint32_t)design->n_situations, best = 0;
    int best_rank = -1;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t candidate = 1 + (current + (current == 1 ? offset % n : 0) + i) % n;
        const struct situation_progress *s = &p->situations[candidate];
        const char *answer = design->situations[candidate - 1]->answer;
        bool differs = strcmp(answer, design->situations[current - 1]->answer) != 0;
        /* Each preference outweighs all of the following ones. */
        int rank = 8 * would_count(p, candidate, answer) + 4 * !s->seen + 2 * is_open(s) + differs;
        if (candidate != current && rank > best_rank && !(only_unseen && s->seen)) {
            best = candidate;
            best_rank = rank;
        }
    }
    return best;
}
