#include "lab/catalog/design_file.h"

#include "lab/text/formula.h"

#include <stdio.h>

static bool check_formula(struct lab_file *file, const char *formula)
{
    double value;
    if (*formula && !formula_evaluate(formula, &value))
        lab_fault(file, formula,
                  "cannot evaluate '%.200s': expected a formula such as \"$r + $w > 3\", in which "
                  "every name has a value",
                  formula);
    return formula_holds(formula);
}

/* Works on any repeated field whose messages have an `if`. */
#define KEEP_APPLICABLE(file, message, field)                                                      \
    do {                                                                                           \
        size_t kept = 0;                                                                           \
        for (size_t i = 0; i < (message)->n_##field; i++)                                          \
            if (check_formula((file), (message)->field[i]->if_))                                   \
                (message)->field[kept++] = (message)->field[i];                                    \
            else                                                                                   \
                protobuf_c_message_free_unpacked(&(message)->field[i]->base, NULL);                \
        (message)->n_##field = kept;                                                               \
    } while (0)

static void reduce_test(struct lab_file *file, Orrery__Task *task)
{
    KEEP_APPLICABLE(file, task, prepare);
    KEEP_APPLICABLE(file, task, workload);
    KEEP_APPLICABLE(file, task, conditions);
    KEEP_APPLICABLE(file, task, mistakes);
}

static void reduce_texts(struct lab_file *file, Orrery__Design *design)
{
    KEEP_APPLICABLE(file, design, facts);
    KEEP_APPLICABLE(file, design, invalid);
    KEEP_APPLICABLE(file, design, worked_solution);
}

bool design_apply_formulas(struct lab_file *file, char *why, size_t why_size)
{
    Orrery__Task *task = file->lab->task;
    reduce_test(file, task);
    reduce_texts(file, task->design);
    for (size_t i = 0; i < task->n_dials; i++)
        (void)check_formula(file, task->dials[i]->if_);
    for (size_t i = 0; i < task->n_conditions; i++) {
        (void)check_formula(file, task->conditions[i]->rule);
        (void)check_formula(file, task->conditions[i]->borderline);
    }
    if (task->design->n_invalid)
        (void)snprintf(why, why_size, "%s", task->design->invalid[0]->say);
    return task->design->n_invalid == 0;
}
