#include "lab/catalog/design_file.h"

#include "lab/text/bindings.h"
#include "lab/text/formula.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static void check_values(struct lab_file *file, char *const *values, size_t n)
{
    const Orrery__Task *task = file->lab->task;
    for (size_t i = 0; i < n; i++) {
        size_t length = binding_name_length(values[i]);
        if (length == 0 || values[i][length] != '=')
            lab_fault(file, values[i],
                      "'%.40s' is not NAME=VALUE: leave no space before =, and put quotes around "
                      "an entry that has a comma",
                      values[i]);
        for (size_t k = 0; k < task->n_dials; k++)
            if (bytes_equal(bytes_of(values[i], length), bytes_str(task->dials[k]->name)))
                lab_fault(file, values[i], "'%.40s' has the name of a dial: rename one of them",
                          values[i]);
    }
}

bool design_check_definitions(struct lab_file *file, char *why, size_t why_size)
{
    const Orrery__Task *task = file->lab->task;
    const Orrery__Design *design = task->design;
    buf_free(&file->faults);
    file->n_faults = 0;
    check_values(file, design->values, design->n_values);
    for (size_t i = 0; i < design->n_situations; i++)
        check_values(file, design->situations[i]->values, design->situations[i]->n_values);
    /* Without a solution, a syntax error may have ended the file in the middle of a dial. */
    for (size_t i = 0; task->solution && i < task->n_dials; i++)
        if (!*task->dials[i]->start)
            lab_fault(file, task->dials[i], "start is missing");
    if (file->n_faults)
        (void)snprintf(why, why_size, "%.*s", (int)file->faults.len - 1,
                       (const char *)file->faults.base);
    return file->n_faults == 0;
}

void design_check_substituted(struct lab_file *file, const char *text)
{
    for (const char *at = strchr(text, '$'); at; at = strchr(at + 1, '$'))
        if (at[1] == '(' || isalpha((unsigned char)at[1])) {
            lab_fault(file, text,
                      "'%.40s' has no value: correct the formula, or add the name to values", at);
            return;
        }
}

static bool check_formula(struct lab_file *file, const char *formula)
{
    double value;
    if (*formula && !formula_evaluate(formula, &value))
        lab_fault(file, formula,
                  "cannot evaluate '%.200s': expected a formula such as \"$r + $w > 3\" or "
                  "\"$n = 5\", in which every name has a value",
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
    KEEP_APPLICABLE(file, design, worked_solution);
}

bool settings_are_valid(struct lab_file *file, Orrery__Phrase *const *invalid, size_t n, char *why,
                        size_t why_size)
{
    for (size_t i = 0; i < n; i++) {
        if (!*invalid[i]->if_ || !*invalid[i]->say) {
            lab_fault(file, invalid[i], "an entry of invalid needs both if and say");
        } else if (check_formula(file, invalid[i]->if_)) {
            (void)snprintf(why, why_size, "%s", invalid[i]->say);
            return false;
        }
    }
    return true;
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
    return settings_are_valid(file, task->design->invalid, task->design->n_invalid, why, why_size);
}
