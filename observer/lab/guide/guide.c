#include "lab/guide/guide.h"

#include "base/must.h"
#include "cluster/wrap.h"
#include "lab/catalog/chapter.h"
#include "lab/file/message.h"
#include "lab/guide/markdown.h"
#include "lab/text/caption.h"
#include "sim/edit/plan.h"
#include "sim/edit/pool.h"
#include "storage/files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void path_beside(const char *path, const char *name, char into[LAB_PATH_MAX])
{
    const char *slash = strrchr(path, '/');
    (void)snprintf(into, LAB_PATH_MAX, "%.*s%s", slash ? (int)(slash + 1 - path) : 0, path, name);
}

static void note_figure(void *found, const char *name)
{
    const char *extension = strrchr(name, '.');
    char figure[LAB_NAME_MAX];
    (void)snprintf(figure, sizeof figure, "%.*s", (int)strcspn(name, "."), name);
    *(bool *)found |= extension && strcmp(extension, ".yaml") == 0 && !guide_is_what_if(figure);
}

bool guide_has_figure_files(const char *path)
{
    char folder[LAB_PATH_MAX];
    bool found = false;
    path_beside(path, "figures", folder);
    return folder_each(folder, note_figure, &found) && found;
}

bool guide_find(const char *name, struct found_lab *into, char *why, size_t why_size)
{
    struct labs *labs = must_alloc(1, sizeof *labs);
    const struct found_lab *found = NULL;
    if (labs_open(labs, why, why_size) && !(found = labs_find_guide(labs, name)))
        (void)snprintf(why, why_size,
                       wrap_format("there is no guide '%.60s': 'orrery labs' lists the labs"),
                       name);
    if (found)
        *into = *found;
    free(labs);
    return found != NULL;
}

/* --- guide.yaml --- */

static bool has_no_errors(const struct lab_file *file, char *why, size_t why_size)
{
    if (file->n_faults == 0)
        return true;
    (void)snprintf(why, why_size, "%.*s", (int)file->faults.len, (const char *)file->faults.base);
    why[strcspn(why, "\n")] = 0;
    return false;
}

static void add_terms(struct lab_file *file, const Orrery__GuideFile *own, Orrery__Lab *lab)
{
    for (size_t i = 0; i < own->n_terms; i++) {
        const Orrery__Term *term = own->terms[i];
        if (!*term->name || !*term->say)
            lab_fault(file, term, "a term needs both name and say");
        else if (caption_find_term(lab, term->name, strlen(term->name)))
            lab_fault(file, term, "'%.40s' is already a term of this lab: remove it", term->name);
        else
            MESSAGE_APPEND(lab, terms, message_copy(&term->base));
    }
}

static void add_inks(struct lab_file *file, const Orrery__GuideFile *own, Orrery__Guide *guide)
{
    static char *const tones[] = {"beat", "request", "data", "vote", "control", "fault", "disk"};
    for (size_t i = 0; i < own->n_inks; i++) {
        const Orrery__GuideInk *ink = own->inks[i];
        if (!words_contain(tones, sizeof tones / sizeof tones[0], ink->tone))
            lab_fault(file, ink,
                      "tone is '%.40s': expected beat, request, data, vote, control, fault or disk",
                      ink->tone);
        else if (guide)
            MESSAGE_APPEND(guide, inks, message_copy(&ink->base));
    }
}

static void apply_guide_file(struct lab_file *file, const Orrery__GuideFile *own, Orrery__Lab *lab)
{
    if (!*lab->title) {
        if (!*own->title)
            lab_fault(file, own, "title is missing: a guide without a lab needs one");
        message_set_text(&lab->title, own->title);
        message_set_text(&lab->promise, own->promise);
        lab->position = own->position;
    }
    if (*own->stage)
        message_set_text(&lab->stage, own->stage);
    while (own->n_groups && lab->n_groups)
        orrery__lab_group__free_unpacked(lab->groups[--lab->n_groups], NULL);
    if (own->n_groups) {
        orrery__lab_load__free_unpacked(lab->load, NULL);
        lab->load = NULL;
    }
    for (size_t i = 0; i < own->n_groups; i++)
        MESSAGE_APPEND(lab, groups, message_copy(&own->groups[i]->base));
    add_terms(file, own, lab);
    if (own->editable && own->editable->n_challenges)
        lab_fault(file, own->editable->challenges[0],
                  "challenges cannot be a default: move them to their figure's file");
}

static bool read_guide_file(const char *path, Orrery__Lab *lab, Orrery__Guide *guide, char *why,
                            size_t why_size)
{
    struct buf text = {0};
    struct lab_file file = {0};
    bool read = file_read(path, LAB_FILE_MAX, &text, why, why_size);
    Orrery__GuideFile *own =
        read ? lab_read_as(&file, path, buf_bytes(&text), &orrery__guide_file__descriptor) : NULL;
    if (own && file.n_faults == 0) {
        apply_guide_file(&file, own, lab);
        add_inks(&file, own, guide);
    }
    read = read && has_no_errors(&file, why, why_size);
    orrery__guide_file__free_unpacked(own, NULL);
    lab_file_free(&file);
    buf_free(&text);
    return read;
}

/* Also adds the inks to `guide`, unless it is NULL. */
static Orrery__Lab *read_settings(const struct found_lab *found, Orrery__Guide *guide, char *why,
                                  size_t why_size)
{
    char path[LAB_PATH_MAX];
    struct lab_file file = {0};
    bool read = true;
    path_beside(found->path, "guide.yaml", path);
    if (strcmp(path, found->path) == 0)
        file.lab = message_copy(&((Orrery__Lab)ORRERY__LAB__INIT).base);
    else
        read =
            lab_read_file(&file, found->path, why, why_size) && has_no_errors(&file, why, why_size);
    read = read && (!file_is_there(path) || read_guide_file(path, file.lab, guide, why, why_size));
    Orrery__Lab *lab = read ? file.lab : NULL;
    if (lab) {
        file.lab = NULL;
        message_set_text(&lab->name, found->name);
    }
    lab_file_free(&file);
    return lab;
}

Orrery__Lab *guide_read_settings(const struct found_lab *found, char *why, size_t why_size)
{
    return read_settings(found, NULL, why, why_size);
}

/* --- guide.md --- */

/* Returns the line of the first figure beyond the limit, or 0. */
static uint32_t find_excess_figure(const Orrery__Guide *guide)
{
    size_t figures = 0;
    for (size_t i = 0; i < guide->n_blocks; i++)
        if (*guide->blocks[i]->figure && ++figures > GUIDE_FIGURES_MAX)
            return guide->blocks[i]->line;
    return 0;
}

static Orrery__Guide *read_guide(const struct found_lab *found,
                                 const struct markdown_reader *reader, char *why, size_t why_size)
{
    Orrery__Guide *guide = must_alloc(1, sizeof *guide);
    orrery__guide__init(guide);
    Orrery__Lab *lab = read_settings(found, guide, why, why_size);
    if (!lab || !lab_load_guide(found->path, lab, why, why_size)) {
        orrery__lab__free_unpacked(lab, NULL);
        orrery__guide__free_unpacked(guide, NULL);
        return NULL;
    }
    guide->name = must_copy(lab->name);
    guide->title = must_copy(lab->title);
    for (size_t i = 0; i < lab->n_terms; i++)
        MESSAGE_APPEND(guide, terms, message_copy(&lab->terms[i]->base));
    markdown_split(lab->guide, guide, reader);
    orrery__lab__free_unpacked(lab, NULL);
    const uint32_t excess = find_excess_figure(guide);
    if (!excess)
        return guide;
    char path[LAB_PATH_MAX];
    path_beside(found->path, "guide.md", path);
    (void)snprintf(why, why_size, "%s:%u:1: a guide can have at most %d figures", path, excess,
                   GUIDE_FIGURES_MAX);
    orrery__guide__free_unpacked(guide, NULL);
    return NULL;
}

Orrery__Guide *guide_read(const char *name, char *why, size_t why_size)
{
    struct found_lab found;
    return guide_find(name, &found, why, why_size) ? read_guide(&found, NULL, why, why_size) : NULL;
}

/* --- checking the text --- */

struct text_check {
    struct found_lab found;
    struct buf *errors;
};

static void add_error(void *ctx, uint32_t line, const char *message)
{
    const struct text_check *check = ctx;
    char path[LAB_PATH_MAX];
    path_beside(check->found.path, "guide.md", path);
    buf_printf(check->errors, "%s:%u:1: %s\n", path, line, message);
}

size_t guide_parse_link(const char *destination, const char *own, struct guide_link *into)
{
    int start = 0, length = 0;
    (void)sscanf(destination, "../%39[a-z0-9-]/%n", into->lab, &start);
    if (!start) {
        (void)snprintf(into->lab, sizeof into->lab, "%s", own);
        start = strncmp(destination, "./", 2) == 0 ? 2 : 0;
    }
    (void)sscanf(destination + start, "chapters/%39[a-z0-9-].yaml%n", into->chapter, &length);
    if (!length) {
        *into->chapter = 0;
        (void)sscanf(destination + start, "guide.md%n", &length);
    }
    return length ? (size_t)(start + length) : 0;
}

/* The page opens these two kinds of link itself. For any other file, it shows the path. */
static void check_link(void *ctx, uint32_t line, const char *destination)
{
    const struct text_check *check = ctx;
    struct guide_link link;
    char why[1600], name[sizeof link];
    if (!guide_parse_link(destination, check->found.name, &link))
        return;
    struct labs *labs = must_alloc(1, sizeof *labs);
    struct lab_file file = {0};
    (void)snprintf(name, sizeof name, "%s/%s", link.lab, link.chapter);
    if (!labs_open(labs, why, sizeof why) ||
        !(*link.chapter ? labs_read(labs, name, &file, why, sizeof why)
                        : labs_find_guide(labs, link.lab) != NULL)) {
        (void)snprintf(why, sizeof why, "the link to %s leads nowhere: there is no such %s",
                       destination, *link.chapter ? "chapter" : "guide");
        add_error(ctx, line, why);
    }
    lab_file_free(&file);
    free(labs);
}

Orrery__Guide *guide_read_checked(const char *name, struct buf *errors, char *why, size_t why_size)
{
    struct text_check check = {.errors = errors};
    const struct markdown_reader reader = {add_error, check_link, &check};
    return guide_find(name, &check.found, why, why_size)
               ? read_guide(&check.found, &reader, why, why_size)
               : NULL;
}

/* --- "What if?" --- */

const char *const what_if_figures[WHAT_IF_FIGURES] = {"what-if", "what-if-5"};

bool guide_is_what_if(const char *figure)
{
    return strcmp(figure, what_if_figures[0]) == 0 || strcmp(figure, what_if_figures[1]) == 0;
}

bool guide_has_figure(const char *path, const char *figure)
{
    char file[LAB_PATH_MAX];
    lab_part_path(path, "figures", figure, file);
    return file_is_there(file);
}

void guide_find_earlier_figure(const char *lab_path, const char *figure, const char *plan_text,
                               char path[LAB_PATH_MAX])
{
    const char *named = strstr(plan_text, "edition ");
    const unsigned long edition = named ? strtoul(named + strlen("edition "), NULL, 10) : 0;
    if (edition < PLAN_FIRST_EDITION)
        return;
    for (unsigned long last = plan_latest_edition(); last >= edition; last--) {
        char name[LAB_NAME_MAX], earlier[LAB_PATH_MAX];
        (void)snprintf(name, sizeof name, "%s-%lu", figure, last);
        lab_part_path(lab_path, "earlier", name, earlier);
        if (file_is_there(earlier))
            memcpy(path, earlier, LAB_PATH_MAX);
    }
}
