#include "lab/guide/page_parts.h"

#include "lab/catalog/labs.h"
#include "page_part_lists.h"

#include <stdio.h>
#include <string.h>

/* Every word of `list` is between spaces. */
static bool has_word(const char *list, const char *word)
{
    const size_t length = strlen(word);
    for (const char *at = list; length > 0 && (at = strstr(at + 1, word)) != NULL;)
        if (at[-1] == ' ' && at[length] == ' ' && !strchr(word, ' '))
            return true;
    return false;
}

/* Returns the parts of a stage's picture, or NULL. `key` selects one of its other drawings. */
static const char *find_parts(const char *stage, const char *key)
{
    char name[2 * LAB_NAME_MAX + 2];
    (void)snprintf(name, sizeof name, "%s%s%s:", stage, *key ? "/" : "", key);
    for (size_t i = 0; i < sizeof stage_parts / sizeof stage_parts[0]; i++)
        if (strncmp(stage_parts[i], name, strlen(name)) == 0)
            return stage_parts[i] + strlen(name);
    return NULL;
}

static void append_list(struct buf *names, char *const *list, size_t n)
{
    buf_append(names, bytes_of((const void *)list, n * sizeof *list));
}

static void check_parts(struct figure_file *f, const char *const *named, size_t n)
{
    const char *stage = f->file.lab->stage;
    struct buf known = {0};
    buf_printf(&known, "%s", find_parts(stage, ""));
    for (size_t i = 0; i < n; i++) {
        const char *parts = find_parts(stage, named[i]);
        if (parts && *named[i] && !strstr((const char *)known.base, parts))
            buf_printf(&known, "%s", parts);
    }
    for (size_t i = 0; i < n; i++)
        if (!has_word((const char *)known.base, named[i]))
            lab_fault(&f->file, named[i], "the stage %s has no part '%.40s': its parts are%.*s",
                      stage, named[i], (int)known.len - 1, (const char *)known.base);
    buf_free(&known);
}

void figure_check_page_parts(struct figure_file *f)
{
    const Orrery__Lab *lab = f->file.lab;
    if (*f->figure->drawing && !has_word(drawings, f->figure->drawing))
        lab_fault(&f->file, f->figure->drawing,
                  "there is no drawing named '%.40s': expected the name of a file in "
                  "observer/ui/src/guide/drawings",
                  f->figure->drawing);
    if (!lab || !find_parts(lab->stage, "")) /* The sequence diagram's parts depend on the run. */
        return;
    struct buf named = {0};
    for (size_t i = 0; i < lab->n_beats; i++) {
        const Orrery__Beat *step = lab->beats[i];
        append_list(&named, step->show, step->n_show);
        for (size_t k = 0; k < step->n_tell; k++)
            append_list(&named, step->tell[k]->show, step->tell[k]->n_show);
    }
    check_parts(f, (const char *const *)(void *)named.base, named.len / sizeof(char *));
    buf_free(&named);
}
