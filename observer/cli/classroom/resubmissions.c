/* Leaves one submission per student, by joining resubmissions and setting stray files aside. */
#include "cli/classroom/submissions.h"

#include "base/must.h"
#include "cli/classroom/class_list.h"

#include <stdlib.h>
#include <string.h>

/* A browser saves a second download as "anna (1)". */
static void name_without_copy_number(const struct submission *s, char *into, size_t size)
{
    submission_folder_name(s, into, size);
    char *suffix = strrchr(into, '(');
    if (suffix && strlen(suffix) <= strlen("(99)") &&
        strcmp(suffix + 1 + strspn(suffix + 1, DIGITS), ")") == 0)
        *suffix = 0;
}

/* Returns whether one name extends the other, as "anna-2" extends "anna", but "s12" does not
 * extend "s1". */
static bool have_similar_names(const struct submission *a, const struct submission *b)
{
    char one[2 * NAME_MAX], other[2 * NAME_MAX];
    name_without_copy_number(a, one, sizeof one);
    name_without_copy_number(b, other, sizeof other);
    size_t n = strnlen(one, strlen(other));
    return n > 0 && strncmp(one, other, n) == 0 && strchr(" -_.", one[n]) &&
           strchr(" -_.", other[n]);
}

/* A classmate's copy also shares entries and a name with the original, so nothing in the paths may
 * suggest a second student. */
static bool is_resubmission(const struct submission *a, const struct class_match *a_match,
                            const struct submission *b, const struct class_match *b_match)
{
    if (!a->notebook || !b->notebook || a_match->entry != b_match->entry ||
        a_match->entry == CLASS_AMBIGUOUS || (*a->id && *b->id && !a->anonymous))
        return false;
    bool listed = a_match->entry != CLASS_NONE;
    if (listed && a_match->evidence != BY_TYPED_NAME && b_match->evidence != BY_TYPED_NAME)
        return a->notebook->person == b->notebook->person ||
               hand_ins_related(a->notebook, b->notebook);
    if (a->notebook->person != b->notebook->person || !hand_ins_related(a->notebook, b->notebook))
        return false;
    bool continues = hand_ins_compare(a->notebook, b->notebook) != 0;
    return (continues && (listed || !*a->name || !*b->name)) || have_similar_names(a, b);
}

/* Returns whether a standalone file, such as a receipt or a list of scores, can be ignored without
 * overlooking a student. */
static bool is_stray(const struct submissions *list, const struct class_match *matches, size_t i)
{
    const struct submission *s = &list->all[i];
    if (s->origin != ORIGIN_FILE || s->notebook || s->files[0]->expected || s->files[0]->named)
        return false;
    bool listed = matches[i].entry < CLASS_AMBIGUOUS;
    if (!listed && s->files[0]->problem == hand_in_not_a_notebook &&
        !path_has_extension(s->path, "pdf,doc,docx,odt,rtf,png,jpg,jpeg,orr"))
        return true;
    for (size_t k = 0; k < list->n; k++)
        if (listed ? matches[k].entry == matches[i].entry && (list->all[k].notebook || k < i)
                   : list->all[k].notebook && have_similar_names(s, &list->all[k]))
            return true;
    return false;
}

/* Returns whether the joined submission keeps the path of `a`. The first attempt's path is
 * preferred, because a folder of results may already be named after it. */
static bool keeps_path(const struct submission *a, enum evidence a_evidence,
                       const struct submission *b, enum evidence b_evidence)
{
    int age = hand_ins_compare(a->files[0], b->files[0]);
    return a_evidence != b_evidence ? a_evidence < b_evidence
           : !*a->id != !*b->id     ? *a->id != 0
           : age                    ? age < 0
                                    : strlen(a->path) <= strlen(b->path);
}

void submissions_consolidate(struct submissions *list, struct class_list *roster,
                             struct strings *ignored)
{
    struct submission *all = list->all;
    struct class_match *matches = must_alloc(list->n, sizeof *matches);
    bool *dropped = must_alloc(list->n, sizeof *dropped);
    for (size_t i = 0; i < list->n; i++)
        matches[i] = class_match(roster, &all[i]);
    for (size_t i = 0; i < list->n; i++) {
        dropped[i] = is_stray(list, matches, i);
        if (dropped[i])
            strings_add(ignored, all[i].path);
        for (size_t k = 0, own = i; all[own].notebook && k < i; k++) {
            if (dropped[k] || !is_resubmission(&all[k], &matches[k], &all[own], &matches[own]))
                continue;
            size_t other =
                keeps_path(&all[k], matches[k].evidence, &all[own], matches[own].evidence) ? own
                                                                                           : k;
            own = other == k ? own : k;
            for (size_t f = 0; f < all[other].n_files; f++)
                submission_add_file(&all[own], all[other].files[f]);
            dropped[other] = true;
        }
    }
    size_t kept = 0;
    for (size_t i = 0; i < list->n; i++)
        if (dropped[i])
            submission_free(&all[i]);
        else
            all[kept++] = all[i];
    list->n = kept;
    free(matches);
    free(dropped);
}
