#include "cli/classroom/submissions.h"

#include "base/check.h"
#include "base/must.h"
#include "cli/classroom/class_list.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the list --- */

struct submission *submissions_add(struct submissions *list, const char *path)
{
    list->all = grow_by_one(list->all, list->n, sizeof *list->all);
    struct submission *s = &list->all[list->n++];
    *s = (struct submission){
        .path = must_copy(path), .student = "", .row = must_alloc(1, sizeof *s->row)};
    orrery__grade_row__init(s->row);
    return s;
}

void submission_add_file(struct submission *s, struct hand_in *file)
{
    s->files = grow_by_one(s->files, s->n_files, sizeof(void *));
    size_t at = s->n_files++;
    for (; !file->problem && at > 0 &&
           (s->files[at - 1]->problem || hand_ins_compare(s->files[at - 1], file) > 0);
         at--)
        s->files[at] = s->files[at - 1];
    s->files[at] = file;
    s->n_notebooks += !file->problem;
    for (size_t i = 0; !file->problem && i < s->n_notebooks; i++)
        if (*s->files[i]->student || !*s->student) {
            s->notebook = s->files[i];
            s->student = s->notebook->student;
        }
}

void submission_free(struct submission *s)
{
    free(s->path);
    free(s->files);
    free(s->results);
    orrery__grade_row__free_unpacked(s->row, NULL);
}

void submissions_free(struct submissions *list)
{
    for (size_t i = 0; i < list->n; i++)
        submission_free(&list->all[i]);
    free(list->all);
}

/* --- names --- */

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* Extracts the student's name and ID from a file name in one of two formats. Canvas uses
 * NAME[_LATE]_USERID_FILEID_ORIGINALNAME, and Moodle uses NAME_ID_assignsubmission_KIND. The
 * leftmost match is used, because the student controls the end of the name. Returns the length of
 * the part up to the ID's closing underscore, or 0. */
static size_t parse_submission_name(const char *entry, struct submission *s)
{
    for (size_t at = 0; entry[at] && entry[at] != '/'; at++) {
        size_t n = entry[at] == '_' ? strspn(entry + at + 1, DIGITS) : 0;
        if (n == 0 || n >= sizeof s->id || entry[at + n + 1] != '_')
            continue;
        const char *rest = entry + at + n + 2;
        size_t file = strspn(rest, DIGITS);
        bool moodle = starts_with(rest, "assignsubmission_");
        if (!moodle && !(file && rest[file] == '_' && !memchr(entry, ' ', at)) &&
            strcmp(rest, "text.html") != 0 && strcmp(rest, "link.html") != 0)
            continue;
        s->origin = moodle ? ORIGIN_MOODLE : ORIGIN_CANVAS;
        s->late = !moodle && at >= 5 && strncasecmp(entry + at - 5, "_LATE", 5) == 0;
        (void)snprintf(s->name, sizeof s->name, "%.*s", (int)(s->late ? at - 5 : at), entry);
        (void)snprintf(s->id, sizeof s->id, "%.*s", (int)n, entry + at + 1);
        return (size_t)(rest - entry);
    }
    return 0;
}

void submission_folder_name(const struct submission *s, char *into, size_t size)
{
    const char *file = path_base_name(s->path), *dot = strrchr(file, '.');
    if (*s->name)
        (void)snprintf(into, size, "%s%s%s", s->name, *s->id ? "_" : "", s->id);
    else
        (void)snprintf(into, size, "%.*s", (int)(dot ? (size_t)(dot - file) : strlen(file)), file);
    if (!into[strspn(into, ".")]) /* An archive may contain a name such as "..". */
        (void)snprintf(into, size, "unnamed");
}

/* Compares the submitter's name with the others, to find the part that tells students apart. */
static void find_shared_part(const struct submissions *list, struct submission *s)
{
    size_t folders = 0, sharing = 0, length = strlen(s->name), word = strcspn(s->name, "-") + 1;
    s->anonymous = strcmp(s->name, "anon") == 0;
    for (const struct submission *other = list->all; other < list->all + list->n; other++) {
        s->anonymous |=
            s->origin == ORIGIN_CANVAS && other != s && strcmp(other->name, s->name) == 0;
        if (other->origin != ORIGIN_FOLDER)
            continue;
        folders++;
        if (strncmp(other->name, s->name, word) != 0)
            continue;
        sharing++;
        while (length > 0 &&
               (s->name[length - 1] != '-' || strncmp(other->name, s->name, length) != 0))
            length--;
    }
    s->prefix = s->origin == ORIGIN_FOLDER && 2 * sharing > folders ? length : 0;
}

/* --- dividing the download --- */

struct division {
    struct submissions *found;
    const struct download *download;
    struct class_list *roster;
};

/* A file, or a folder with all the files below it. */
struct entry {
    struct hand_in *first, *end;
    size_t at, length; /* Where the entry's name is in each file's path. */
    bool is_folder;
    char name[NAME_MAX + 1];
};

static struct entry entry_at(struct hand_in *first, const struct hand_in *limit, size_t at)
{
    struct entry e = {
        .first = first, .end = first + 1, .at = at, .length = strcspn(first->path + at, "/")};
    e.is_folder = first->path[at + e.length] == '/';
    while (e.is_folder && e.end < limit &&
           strncmp(e.end->path, first->path, at + e.length + 1) == 0)
        e.end++;
    (void)snprintf(e.name, sizeof e.name, "%.*s", (int)e.length, first->path + at);
    if (e.is_folder && path_has_extension(e.name, "zip"))
        *strrchr(e.name, '.') = 0;
    return e;
}

/* What the notebooks under one name say about that name. */
struct census {
    const struct hand_in *first;
    size_t notebooks;
    bool several_students, name_was_typed;
};

static void count_notebook(struct census *c, const struct hand_in *file, const char *name)
{
    c->several_students |= file->problem && file->expected; /* It could be anyone's work. */
    if (file->problem)
        return;
    struct class_list typed = {0};
    class_add_name(&typed, 0, file->student);
    c->name_was_typed |= class_find_at_end(&typed, name) == 0;
    class_free(&typed);
    c->first = c->first ? c->first : file;
    c->notebooks++;
    c->several_students |=
        file->person != c->first->person || (!file->person && !hand_ins_related(file, c->first));
}

static bool contains_a_submitter(const struct division *v, const struct entry *folder);

/* Returns whether the text starts like 2026_10_05, 5_10_2026, 05_10_26 or 20261005_1430. */
static bool starts_with_date(const char *text)
{
    static const char pattern[] =
        "^(20[0-9]{2}_[01]?[0-9]_[0-3]?[0-9]|([0-3]?[0-9]_){2}(20)?[0-9]{2}|"
        "20[0-9]{2}[01][0-9][0-3][0-9]_[0-9]{1,6})([^0-9]|$)";
    regex_t date;
    CHECK(regcomp(&date, pattern, REG_EXTENDED | REG_NOSUB) == 0);
    bool found = regexec(&date, text, 0, NULL, 0) == 0;
    regfree(&date);
    return found;
}

/* Reads the submitter from a name that a platform chose. Ordinary names such as hw_1_7001_anna look
 * like Canvas's, so they count only if they name a student or cover a single student's files. */
static bool read_platform_name(const struct division *v, const struct entry *e,
                               struct submission *s)
{
    size_t length = parse_submission_name(e->name, s);
    bool has_listed_id =
        length && v->roster->has_ids[s->origin] && class_match(v->roster, s).entry != CLASS_NONE;
    if (length && !has_listed_id && starts_with_date(e->name + length - 1 - strlen(s->id)))
        return false;
    if (!length || s->origin == ORIGIN_MOODLE ||
        class_find(v->roster, s->name, CLASS_NONE) != CLASS_NONE)
        return length > 0;
    if ((v->roster->has_ids[ORIGIN_CANVAS] && !has_listed_id) ||
        (e->is_folder && contains_a_submitter(v, e)))
        return false;
    const struct download *d = v->download;
    struct census c = {0};
    for (const struct hand_in *file = d->files; file < d->files + d->n; file++) {
        const char *same = file->problem && d->n_notebooks
                               ? NULL
                               : memmem(file->path, strlen(file->path), e->name, length);
        if (!same || (same != file->path && same[-1] != '/'))
            continue;
        count_notebook(&c, file, s->name);
        /* Test results have no notebooks to go by, so their folders are never joined. */
        c.several_students |=
            !d->n_notebooks && e->is_folder && (file < e->first || file >= e->end);
    }
    return !c.several_students || c.name_was_typed;
}

static bool contains_a_submitter(const struct division *v, const struct entry *folder)
{
    for (struct hand_in *file = folder->first; file < folder->end;) {
        const struct entry e = entry_at(file, folder->end, folder->at + folder->length + 1);
        struct submission s = {0};
        if (parse_submission_name(e.name, &s) &&
            (s.origin == ORIGIN_MOODLE || class_find(v->roster, s.name, CLASS_NONE) != CLASS_NONE))
            return true;
        if (e.is_folder
                ? class_find_at_end(v->roster, e.name) != CLASS_NONE || contains_a_submitter(v, &e)
                : !file->problem && read_platform_name(v, &e, &s))
            return true;
        file = e.end;
    }
    return false;
}

static bool is_one_students_folder(const struct division *v, const struct entry *e)
{
    struct census c = {0};
    if (!e->name[strspn(e->name, ".")])
        return false;
    for (const struct hand_in *file = e->first; file < e->end; file++)
        count_notebook(&c, file, e->name);
    bool has_all = c.notebooks == v->download->n_notebooks;
    /* One student who types the name of the class's folder must not become its owner. */
    if ((c.name_was_typed && !(has_all && c.several_students)) ||
        class_find_at_end(v->roster, e->name) != CLASS_NONE ||
        class_find_inside(v->roster, e->name) != CLASS_NONE)
        return true;
    bool wraps_class = has_all && (c.notebooks > 1 || strstr(e->name, "submissions") ||
                                   strstr(e->name, "_export"));
    return !(c.several_students && c.notebooks > 0) && !wraps_class && !contains_a_submitter(v, e);
}

static void add_entry(struct submissions *list, const struct submission *submitter,
                      const struct entry *e)
{
    struct submission *s = NULL;
    for (size_t i = list->n; *submitter->id && !s && i-- > 0;)
        if (strcmp(list->all[i].id, submitter->id) == 0 &&
            strcmp(list->all[i].name, submitter->name) == 0)
            s = &list->all[i];
    if (!s) {
        s = submissions_add(list, e->first->path);
        s->path[e->at + e->length] = 0;
    }
    s->origin = submitter->origin;
    s->late |= submitter->late;
    memcpy(s->name, submitter->name, sizeof s->name);
    memcpy(s->id, submitter->id, sizeof s->id);
    for (struct hand_in *file = e->first; file < e->end; file++)
        submission_add_file(s, file);
}

static void divide(const struct division *v, struct hand_in *file, const struct hand_in *end,
                   size_t at)
{
    while (file < end) {
        const struct entry e = entry_at(file, end, at ? at : file->root);
        struct submission platform = {0},
                          plain = {.origin = e.is_folder ? ORIGIN_FOLDER : ORIGIN_FILE};
        if (e.is_folder)
            memcpy(plain.name, e.name, sizeof plain.name);
        if (read_platform_name(v, &e, &platform))
            add_entry(v->found, &platform, &e);
        else if (e.is_folder && !is_one_students_folder(v, &e))
            divide(v, e.first, e.end, e.at + e.length + 1);
        else if (e.length > 0)
            add_entry(v->found, &plain, &e);
        file = e.end;
    }
}

void submissions_find(struct submissions *into, struct download *d, struct class_list *roster)
{
    for (size_t i = 0; i < d->n; i++) {
        size_t row = class_find(roster, d->files[i].student, CLASS_NONE);
        if (row < CLASS_AMBIGUOUS)
            d->files[i].person = row + 1;
    }
    if (d->n > 0)
        divide(&(struct division){into, d, roster}, d->files, d->files + d->n, 0);
    for (size_t i = 0; i < into->n; i++)
        if (*into->all[i].name)
            find_shared_part(into, &into->all[i]);
}
