/* Finds assignments in folders. */
#include "course/assignment.h"

#include "base/must.h"
#include "cluster/installed.h"
#include "cluster/units.h"
#include "lab/file/saved_text.h"
#include "storage/files.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char usual_file[] = "assignment.yaml";

static void add_error(struct buf *errors, const char *why)
{
    char clean[2 * LAB_PATH_MAX];
    text_clean(clean, sizeof clean, bytes_str(why));
    buf_printf(errors, "%s\n", clean);
}

/* Names the assignment after its folder, or after its file if that is not assignment.yaml. */
static void derive_name(const char *file, char name[LAB_NAME_MAX])
{
    char full[PATH_MAX];
    if (!file_resolve(file, full, sizeof full))
        (void)snprintf(full, sizeof full, "%s", file);
    char *slash = strrchr(full, '/'), *dot = strrchr(full, '.');
    if (slash && strcmp(slash + 1, usual_file) == 0)
        *slash = 0;
    else if (dot && (!slash || dot > slash))
        *dot = 0;
    slash = strrchr(full, '/');
    (void)snprintf(name, LAB_NAME_MAX, "%.*s", LAB_NAME_MAX - 1, slash ? slash + 1 : full);
    for (char *at = name; *at; at++)
        *at = isalnum((unsigned char)*at) ? (char)tolower((unsigned char)*at) : '-';
    if (!lab_name_ok(name))
        (void)snprintf(name, LAB_NAME_MAX, "assignment");
}

struct assignment *assignment_load(const char *path, struct buf *errors)
{
    char file[LAB_PATH_MAX], name[LAB_NAME_MAX], why[LAB_PATH_MAX + 200];
    struct buf text = {0};
    struct assignment *a = NULL;
    bool folder = folder_is_there(path);
    size_t n = (size_t)snprintf(file, sizeof file, "%s%s%s", path,
                                folder && path[strlen(path) - 1] != '/' ? "/" : "",
                                folder ? usual_file : "");
    if (n >= sizeof file) {
        add_error(errors, "the assignment's path is too long; move it to a shorter one");
    } else if (!file_read(file, LAB_FILE_MAX, &text, why, sizeof why)) {
        add_error(errors, why);
    } else {
        derive_name(file, name);
        a = assignment_parse(name, file, buf_bytes(&text), errors);
    }
    if (a) {
        const char *slash = strrchr(file, '/');
        (void)snprintf(a->folder, sizeof a->folder, "%.*s", slash ? (int)(slash - file) : 1,
                       slash ? file : ".");
        (void)snprintf(a->path, sizeof a->path, "%s", path);
    }
    buf_free(&text);
    return a;
}

bool assignment_statement(const struct assignment *a, struct buf *into, char *why, size_t why_size)
{
    char path[LAB_PATH_MAX + 20];
    struct buf file = {0}, text = {0};
    (void)snprintf(path, sizeof path, "%s/statement.md", a->folder);
    bool read = file_read(path, LAB_FILE_MAX, &file, why, why_size);
    if (read && file.len > LAB_FILE_MAX) {
        (void)snprintf(why, why_size, "statement.md is too large: the limit is %d bytes",
                       LAB_FILE_MAX);
        read = false;
    }
    if (read)
        saved_text_normalize(buf_bytes(&file), &text);
    char *clean = must_alloc(text.len + 1, 1);
    for (size_t at = 0, n; at < text.len; at += n + 1) {
        for (n = 0; at + n < text.len && text.base[at + n] != '\n'; n++)
            text.base[at + n] = text.base[at + n] == '\t' ? ' ' : text.base[at + n];
        text_clean(clean, text.len + 1,
                   bytes_of(text.base + at, n - (n > 0 && text.base[at + n - 1] == '\r')));
        buf_printf(into, "%s\n", clean);
    }
    free(clean);
    buf_free(&file);
    buf_free(&text);
    return read;
}

static void append_assignment(struct assignments *list, struct assignment *a)
{
    list->all = must_grow(list->all, list->n, list->n + 1, sizeof *list->all);
    list->all[list->n++] = a;
}

struct search {
    struct assignments *list;
    struct buf *errors;
    char folder[PATH_MAX];
};

static void add_built_in(void *ctx, const char *name)
{
    struct search *s = ctx;
    char path[PATH_MAX + 300];
    (void)snprintf(path, sizeof path, "%s/%s/%s", s->folder, name, usual_file);
    struct assignment *a =
        lab_name_ok(name) && file_is_there(path) ? assignment_load(path, s->errors) : NULL;
    if (a) {
        a->path[0] = 0;
        memcpy(a->id, a->name, sizeof a->name);
        append_assignment(s->list, a);
    }
}

static int compare_by_order(const void *left, const void *right)
{
    const struct assignment *a = *(struct assignment *const *)left;
    const struct assignment *b = *(struct assignment *const *)right;
    if (a->file->order != b->file->order)
        return a->file->order < b->file->order ? -1 : 1;
    return strcmp(a->name, b->name);
}

void assignments_built_in(struct assignments *list, struct buf *errors)
{
    struct search s = {.list = list, .errors = errors};
    *list = (struct assignments){0};
    installed_folder("assignments", s.folder, sizeof s.folder);
    if (!folder_each(s.folder, add_built_in, &s))
        add_error(errors, "Orrery's assignments are missing, so reinstall Orrery");
    if (list->n > 1)
        qsort(list->all, list->n, sizeof *list->all, compare_by_order);
}

static bool add_assignment_from_path(struct assignments *list, const char *path, struct buf *errors)
{
    struct assignment *a = assignment_load(path, errors);
    if (a)
        append_assignment(list, a);
    return a != NULL;
}

bool assignments_find(struct assignments *list, const char *word, struct buf *errors)
{
    char file[LAB_PATH_MAX];
    size_t before = errors->len, kept = 0;
    *list = (struct assignments){0};
    if (strpbrk(word, "/."))
        return add_assignment_from_path(list, word, errors);
    assignments_built_in(list, errors);
    for (size_t i = 0; i < list->n; i++) {
        struct assignment *a = list->all[i];
        bool is_stage = !a->file->extension && strcmp(a->file->series, word) == 0;
        if (*word && (strcmp(a->name, word) == 0 || is_stage))
            list->all[kept++] = a;
        else
            assignment_free(a);
    }
    list->n = kept;
    (void)snprintf(file, sizeof file, "%s/%s", word, usual_file);
    if (kept == 0 && *word && file_is_there(file))
        return add_assignment_from_path(list, word, errors);
    return kept > 0 || errors->len == before;
}

void assignments_free(struct assignments *list)
{
    for (size_t i = 0; i < list->n; i++)
        assignment_free(list->all[i]);
    free(list->all);
    *list = (struct assignments){0};
}
