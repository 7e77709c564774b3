#include "lab/catalog/labs.h"

#include "base/must.h"
#include "cluster/installed.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "lab/catalog/chapter.h"
#include "lab/catalog/checklist.h"
#include "lab/catalog/lint.h"
#include "lab/catalog/puzzles.h"
#include "lab/file/message.h"
#include "lab/file/saved_text.h"
#include "storage/files.h"
#include "timeline/schema/text.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct found_lab registered;
static bool registered_is_guide; /* Its folder has no lab. */

bool lab_name_ok(const char *name)
{
    size_t n = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-");
    return n > 0 && n < LAB_NAME_MAX && name[n] == 0 && name[0] != '-';
}

const struct found_lab *labs_find(const struct labs *s, const char *name)
{
    for (size_t i = 0; i < s->n; i++)
        if (strcmp(s->labs[i].name, name) == 0)
            return &s->labs[i];
    return NULL;
}

const struct found_lab *labs_find_guide(const struct labs *s, const char *name)
{
    for (size_t i = 0; i < s->n_guides; i++)
        if (strcmp(s->guides[i].name, name) == 0)
            return &s->guides[i];
    return labs_find(s, name);
}

/* Returns false if the folder has no such file. */
static bool find_file(const char *folder, const char *name, const char *file,
                      struct found_lab *into)
{
    int length = snprintf(into->path, sizeof into->path, "%s/%s/%s", folder, name, file);
    (void)snprintf(into->name, sizeof into->name, "%s", name);
    return length < LAB_PATH_MAX && file_is_there(into->path);
}

struct folder_scan {
    struct labs *to;
    const char *folder;
};

static void add_folder_entry(void *ctx, const char *name)
{
    const struct folder_scan *a = ctx;
    struct labs *s = a->to;
    struct found_lab found;
    if (!lab_name_ok(name) || labs_find_guide(s, name))
        return;
    if (find_file(a->folder, name, "lab.yaml", &found)) {
        if (s->n < LABS_MAX)
            s->labs[s->n++] = found;
    } else if (find_file(a->folder, name, "guide.yaml", &found) && s->n_guides < LONE_GUIDES_MAX) {
        s->guides[s->n_guides++] = found;
    }
}

static bool add_folder(struct labs *s, const char *folder, char *why, size_t why_size)
{
    struct folder_scan adding = {s, folder};
    if (folder_each(folder, add_folder_entry, &adding))
        return true;
    snprintf(why, why_size,
             "the lab folder %.400s does not exist: set ORRERY_LABS to folders that contain one "
             "subfolder per lab",
             folder);
    return false;
}

static bool add_built_in(struct labs *s, char *why, size_t why_size)
{
    char folder[LAB_PATH_MAX];
    installed_folder("labs", folder, sizeof folder);
    return add_folder(s, folder, why, why_size);
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(a, b);
}

bool labs_open(struct labs *s, char *why, size_t why_size)
{
    const char *search_path = getenv("ORRERY_LABS");
    *s = (struct labs){.n = 0};
    if (*registered.name && registered_is_guide)
        s->guides[s->n_guides++] = registered;
    else if (*registered.name)
        s->labs[s->n++] = registered;
    while (search_path && *search_path) {
        size_t length = strcspn(search_path, ":");
        char folder[LAB_PATH_MAX];
        snprintf(folder, sizeof folder, "%.*s", (int)length, search_path);
        if (length && !add_folder(s, folder, why, why_size))
            return false;
        search_path += length + (search_path[length] == ':');
    }
    bool own = s->n > (*registered.name && !registered_is_guide);
    if (!add_built_in(s, why, why_size) && !own)
        return false;
    qsort(s->labs, s->n, sizeof *s->labs, compare_names);
    qsort(s->guides, s->n_guides, sizeof *s->guides, compare_names);
    return true;
}

/* Finds the main lab file, given the path of a lab's file, folder or chapter. Returns true for a
 * chapter. */
static bool locate_core(const char *path, char core[LAB_PATH_MAX], char chapter[LAB_NAME_MAX])
{
    if (chapter_parse_path(path, core, chapter))
        return true;
    snprintf(core, LAB_PATH_MAX, "%.1000s%s", path, folder_is_there(path) ? "/lab.yaml" : "");
    return false;
}

void labs_register_path(const char *path, const char *name)
{
    char chapter[LAB_NAME_MAX];
    chapter_split(name, registered.name);
    locate_core(path, registered.path, chapter);
    registered_is_guide = false;
}

const char *labs_register_lone_guide(const char *folder)
{
    char real[PATH_MAX];
    struct found_lab found;
    char *slash = file_resolve(folder, real, sizeof real) ? strrchr(real, '/') : NULL;
    if (!slash)
        return NULL;
    *slash = 0;
    if (find_file(real, slash + 1, "lab.yaml", &found) ||
        !find_file(real, slash + 1, "guide.yaml", &found))
        return NULL;
    registered = found;
    registered_is_guide = true;
    return registered.name;
}

const char *labs_run_argument(const char *name)
{
    return strcmp(name, registered.name) == 0 ? registered.path : name;
}

/* A guide is shown in terminals and sent as a protobuf string, so it must be printable UTF-8.
 * Returns the line of the first invalid byte, or 0. */
static uint32_t clean_guide(struct bytes text, struct buf *into)
{
    uint32_t line = 1, invalid_line = 0;
    for (size_t at = 0, n; at < text.len; at += n) {
        uint32_t point;
        bool valid;
        n = saved_plain_length(text, at);
        if (n > 0) {
            buf_append(into, bytes_of(text.base + at, n));
            continue;
        }
        n = text_next(bytes_of(text.base + at, text.len - at), &point, &valid);
        const bool is_lone_cr = point == '\r' && (at + 1 == text.len || text.base[at + 1] != '\n');
        if (point == '\n' || is_lone_cr) {
            buf_append(into, bytes_str("\n"));
            line++;
        } else if (!valid || point == 0) {
            buf_append(into, bytes_str("\ufffd"));
            invalid_line = invalid_line ? invalid_line : line;
        } else if (point == '\t' || text_printable(bytes_of(text.base + at, n))) {
            buf_append(into, bytes_of(text.base + at, n));
        }
    }
    buf_append(into, bytes_of("", 1));
    return invalid_line;
}

bool lab_load_guide(const char *lab_path, Orrery__Lab *lab, char *why, size_t why_size)
{
    const char *slash = strrchr(lab_path, '/'), *name = slash ? slash + 1 : lab_path;
    char path[LAB_PATH_MAX];
    struct buf saved = {0}, text = {0}, clean = {0};
    snprintf(path, sizeof path, "%.*sguide.md", (int)(name - lab_path), lab_path);
    bool has_guide = strcmp(name, "lab.yaml") == 0 || strcmp(name, "guide.yaml") == 0;
    if (!has_guide || *lab->guide || !file_is_there(path))
        return true;
    bool loaded = file_read(path, LAB_FILE_MAX, &saved, why, why_size);
    saved_text_normalize(buf_bytes(&saved), &text);
    const uint32_t invalid_line = clean_guide(buf_bytes(&text), &clean);
    message_set_text(&lab->guide, (const char *)clean.base);
    if (saved.len > LAB_FILE_MAX)
        snprintf(why, why_size, "%s:1:1: the file is too large: the limit is %d bytes", path,
                 LAB_FILE_MAX);
    else if (invalid_line)
        snprintf(why, why_size, "%s:%u:1: this line is not valid UTF-8: save the file as UTF-8",
                 path, invalid_line);
    loaded = loaded && saved.len <= LAB_FILE_MAX && !invalid_line;
    buf_free(&saved);
    buf_free(&text);
    buf_free(&clean);
    return loaded;
}

static bool read_part(const char *path, const Orrery__Lab *core, const char *name,
                      const struct task_selection *wish, struct lab_file *file, char *why,
                      size_t why_size)
{
    if (task_exists(path, name))
        return task_read(path, core, name, wish, file, why, why_size);
    if (wish->linked && chapter_read_earlier(path, core, name, wish->linked->revision, file))
        return true;
    return chapter_read(path, core, chapter_resolve_alias(core, name), file, why, why_size);
}

/* Reads and lints a chapter or task of the lab at `path`, or the lab itself if `chapter` is
 * NULL. */
static bool read_and_lint(const char *path, const char *chapter, const struct task_selection *wish,
                          struct lab_file *file, char *why, size_t why_size)
{
    if (!lab_read_file(file, path, why, why_size))
        return false;
    if (wish->linked) /* A chapter inherits the revision too. */
        chapter_revert_core(path, file->lab, wish->linked->revision);
    if (chapter && file->n_faults == 0) {
        struct lab_file core = *file;
        bool read = read_part(path, core.lab, chapter, wish, file, why, why_size);
        lab_file_free(&core);
        if (!read)
            return false;
    }
    if (file->n_faults == 0)
        lab_lint(file);
    if (file->n_faults == 0)
        chapters_lint(path, file);
    if (file->n_faults == 0 && !chapter)
        checklist_lint(file);
    if (file->n_faults == 0 && !chapter)
        puzzles_select(path, file);
    return true;
}

static void format_unknown_lab(const struct labs *s, const char *name, char *why, size_t why_size)
{
    const char *names[LABS_MAX];
    for (size_t i = 0; i < s->n; i++)
        names[i] = s->labs[i].name;
    const char *near = nearest_word(name, names, s->n);
    if (!labs_find(s, name) && labs_find_guide(s, name)) {
        snprintf(why, why_size, wrap_format("%.40s is a guide: read it with 'orrery guide %.40s'"),
                 name, name);
        return;
    }
    snprintf(why, why_size, "there is no lab '%.60s': %s%s%s", name,
             near ? "did you mean " : wrap_commands("run 'orrery labs' to list the labs"),
             near ? near : "", near ? "?" : "");
}

/* Warns if the ending suggests a lab that does not exist. This is not an error, because the current
 * lab can still be played. */
static void warn_about_missing_next_labs(struct lab_file *f, const struct labs *s)
{
    const Orrery__Ending *ending = f->lab->ending;
    char why[200];
    for (size_t i = 0; ending && i < ending->n_next; i++) {
        const char *name = ending->next[i]->lab;
        if (!*name || labs_find(s, name))
            continue;
        format_unknown_lab(s, name, why, sizeof why);
        lab_warn(f, name, "%s", why);
    }
}

/* Checks that the lab's name matches its folder, because `orrery run` and the page find a lab by
 * its folder's name. */
static void check_name_matches_folder(struct lab_file *f, const struct labs *s, const char *path)
{
    char real[4 * LAB_PATH_MAX], other[4 * LAB_PATH_MAX];
    const char *name = f->lab->name;
    char *slash = file_resolve(path, real, sizeof real) ? strrchr(real, '/') : NULL;
    if (!slash || strcmp(slash, "/lab.yaml") != 0)
        return;
    for (size_t i = 0; i < s->n; i++)
        if (file_resolve(s->labs[i].path, other, sizeof other) && strcmp(real, other) == 0 &&
            strcmp(s->labs[i].name, name) != 0) {
            lab_fault(f, name, "name is '%.40s': expected %s, the name of the lab's folder", name,
                      s->labs[i].name);
            return;
        }
    *slash = 0;
    const char *folder = strrchr(real, '/') + 1;
    if (strcmp(folder, name) != 0)
        lab_warn(f, name,
                 "the lab's folder is called %.60s: give the lab and its folder the same name",
                 folder);
}

bool lab_file_load(const char *path, const char *chapter, struct lab_file *file, char *why,
                   size_t why_size)
{
    char core[LAB_PATH_MAX], name[LAB_NAME_MAX], none[600];
    struct labs s;
    if (locate_core(path, core, name))
        chapter = name;
    if (!read_and_lint(core, chapter, &(struct task_selection){0}, file, why, why_size))
        return false;
    (void)lab_load_guide(core, file->lab, NULL, 0);
    if (file->n_faults == 0 && labs_open(&s, none, sizeof none)) {
        if (!chapter)
            check_name_matches_folder(file, &s, core);
        warn_about_missing_next_labs(file, &s);
    }
    return true;
}

/* Reads and lints LAB or LAB/CHAPTER. Returns the path of the lab's main file, or NULL if the lab
 * cannot be read. */
static const char *read_lab_by_name(const struct labs *s, const char *name,
                                    const struct task_selection *wish, struct lab_file *file,
                                    char *why, size_t why_size)
{
    char core[LAB_NAME_MAX];
    const char *chapter = chapter_split(name, core);
    const struct found_lab *lab = labs_find(s, core);
    *file = (struct lab_file){0};
    if (!lab) {
        format_unknown_lab(s, name, why, why_size);
        return NULL;
    }
    if (!read_and_lint(lab->path, chapter, wish ? wish : &(struct task_selection){0}, file, why,
                       why_size))
        return NULL;
    char declared[LAB_NAME_MAX];
    bool declares_chapter = chapter_split(file->lab->name, declared) != NULL;
    if ((strcmp(declared, core) != 0 || (declares_chapter && !chapter)) && file->n_faults == 0)
        lab_fault(file, file->lab->name,
                  "name is '%.40s': expected %s, the name of the lab's folder", file->lab->name,
                  core);
    return lab->path;
}

bool labs_read(const struct labs *s, const char *name, struct lab_file *file, char *why,
               size_t why_size)
{
    return read_lab_by_name(s, name, NULL, file, why, why_size) != NULL;
}

bool labs_read_to_play(const struct labs *s, const char *name, const struct task_selection *wish,
                       struct lab_file *file, char *why, size_t why_size)
{
    const char *core = read_lab_by_name(s, name, wish, file, why, why_size);
    if (core)
        (void)lab_load_guide(core, file->lab, NULL, 0);
    return core != NULL;
}

bool task_load(const struct labs *labs, const char *name, const struct task_selection *wish,
               struct lab_file *file, char *why, size_t why_size)
{
    if (!labs_read_to_play(labs, name, wish, file, why, why_size))
        return false;
    if (file->n_faults)
        (void)snprintf(why, why_size, "%.*s",
                       (int)((const uint8_t *)memchr(file->faults.base, '\n', file->faults.len) -
                             file->faults.base),
                       (const char *)file->faults.base);
    else if (!file->lab->task)
        (void)snprintf(why, why_size, "%.80s is not an exercise", name);
    return file->n_faults == 0 && file->lab->task;
}
