/* Saves the programs that students wrote in the browser, for `orrery grade --programs`. The teacher
 * may have collected programs in the same folders. A hidden file therefore holds the checksum of
 * each extracted file, and only a file that still has this checksum is replaced or deleted. */
#include "cli/classroom/grade.h"

#include "base/hash.h"
#include "cli/common/cli.h"
#include "cluster/installed.h"
#include "course/results.h"
#include "output/output.h"
#include "storage/files.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILE_MAX = 4 << 20, CHECKSUM_SIZE = 20 };

enum source_state { SOURCE_ABSENT, SOURCE_EXTRACTED, SOURCE_COLLECTED };

struct source {
    char path[2 * PATH_MAX], checksum_path[2 * PATH_MAX];
    enum source_state state;
};

static struct bytes format_checksum(struct bytes contents, char into[CHECKSUM_SIZE])
{
    (void)snprintf(into, CHECKSUM_SIZE, "%016" PRIx64 "\n", hash_text(contents));
    return bytes_str(into);
}

static bool file_contains(const char *path, struct bytes expected)
{
    char why[600];
    struct buf contents = {0};
    bool same = file_read(path, expected.len, &contents, why, sizeof why) &&
                bytes_equal(buf_bytes(&contents), expected);
    buf_free(&contents);
    return same;
}

static void find_source(struct source *s, const char *folder, const char *name,
                        const char *extension)
{
    char why[600], checksum[CHECKSUM_SIZE];
    struct buf contents = {0};
    struct stat info;
    (void)snprintf(s->path, sizeof s->path, "%s/%s.%s", folder, name, extension);
    (void)snprintf(s->checksum_path, sizeof s->checksum_path, "%s/.%s.%s.checksum", folder, name,
                   extension);
    s->state = lstat(s->path, &info) == 0 ? SOURCE_COLLECTED : SOURCE_ABSENT;
    if (s->state != SOURCE_ABSENT && S_ISREG(info.st_mode) &&
        file_read(s->path, FILE_MAX, &contents, why, sizeof why) &&
        file_contains(s->checksum_path, format_checksum(buf_bytes(&contents), checksum)))
        s->state = SOURCE_EXTRACTED;
    buf_free(&contents);
}

static bool write_source(const struct source *s, struct bytes contents)
{
    static const struct file_kind any_kind;
    char why[600], checksum[CHECKSUM_SIZE];
    bool done = output_write(s->path, &any_kind, contents, why, sizeof why);
    if (done) /* A student's folder could have a symbolic link with this name. */
        (void)unlink(s->checksum_path);
    done = done && output_write(s->checksum_path, &any_kind, format_checksum(contents, checksum),
                                why, sizeof why);
    if (!done)
        cli_fail(0, "%s", why);
    return done;
}

static bool write_library(const char *folder, const char *language, const char *extension)
{
    char starters[PATH_MAX], path[2 * PATH_MAX], why[600];
    struct buf contents = {0};
    struct source library;
    find_source(&library, folder, "orrery", extension);
    if (library.state == SOURCE_COLLECTED)
        return true;
    installed_folder("starters", starters, sizeof starters);
    (void)snprintf(path, sizeof path, "%s/%s/orrery.%s", starters, language, extension);
    bool done = file_read(path, FILE_MAX, &contents, why, sizeof why);
    if (!done)
        cli_fail(0, "%s", why);
    done = done && write_source(&library, buf_bytes(&contents));
    buf_free(&contents);
    return done;
}

/* A program from a terminal is named after its assignment, or after the starter, node.py. */
static bool find_collected_program(struct source *s, const char *folder, const char *id)
{
    for (int i = 0; i < 4; i++) {
        find_source(s, folder, i < 2 ? id : "node", i % 2 ? "js" : "py");
        if (s->state == SOURCE_COLLECTED)
            return true;
    }
    return false;
}

/* Writes a program and its library, unless the folder has a collected program. */
static bool write_program(const char *folder, const char *id, const Orrery__GradeCell *cell)
{
    const bool is_python = strcmp(cell->language, "python") == 0;
    const char *extension = is_python ? "py" : "js";
    struct source program;
    if (find_collected_program(&program, folder, id)) {
        if (!file_contains(program.path, bytes_str(cell->work)))
            cli_fail(0,
                     "%s was kept, although the notebook has a different program for %s; to use "
                     "that one, delete the file and grade again",
                     program.path, id);
        return true;
    }
    find_source(&program, folder, id, extension);
    if (!write_library(folder, is_python ? "python" : "javascript", extension) ||
        !write_source(&program, bytes_str(cell->work)))
        return false;
    /* An earlier hand-in may have been in the other language. */
    find_source(&program, folder, id, is_python ? "js" : "py");
    if (program.state == SOURCE_EXTRACTED && unlink(program.path) == 0)
        (void)unlink(program.checksum_path);
    return true;
}

/* Creates a student's folder, or reuses the one from an earlier run. */
static bool make_student_folder(const char *folder)
{
    struct stat info;
    return mkdir(folder, 0777) == 0 ||
           (errno == EEXIST && lstat(folder, &info) == 0 && S_ISDIR(info.st_mode));
}

static bool is_folder_name_unique(const struct grades *g, const struct submission *s,
                                  const char *name)
{
    for (const struct submission *other = g->students.all; other < g->students.all + g->students.n;
         other++) {
        char taken[2 * NAME_MAX];
        submission_folder_name(other, taken, sizeof taken);
        if (other != s && other->notebook && strcmp(name, taken) == 0) {
            cli_fail(0,
                     "the programs of %s were not saved, because %s has the same name; rename one "
                     "of them",
                     s->path, other->path);
            return false;
        }
    }
    return true;
}

static bool extract_student_programs(const struct grades *g, const struct submission *s,
                                     const char *parent)
{
    char name[2 * NAME_MAX], folder[PATH_MAX];
    bool made = false, done = true;
    submission_folder_name(s, name, sizeof name);
    (void)snprintf(folder, sizeof folder, "%s/%s", parent, name);
    for (size_t i = 0; i < s->row->n_cells; i++) {
        const char *id = g->set->items[i]->programming, *source = s->row->cells[i]->work;
        if (!*id || !*source)
            continue;
        if (!made && !is_folder_name_unique(g, s, name))
            return false;
        made = made || make_student_folder(folder);
        if (!made) {
            cli_fail(0, "cannot write the programs of %s to %s: %s", cli_clean(s->path),
                     cli_clean(folder), strerror(errno));
            return false;
        }
        done &= write_program(folder, id, s->row->cells[i]);
    }
    return done;
}

static void print_needed_python(const struct grades *g)
{
    unsigned newest = 0;
    for (size_t i = 0; i < g->students.n; i++) {
        const Orrery__GradeRow *row = g->students.all[i].row;
        for (size_t k = 0; k < row->n_cells; k++) {
            unsigned minor = results_python_minor(row->cells[k]->language_version);
            newest = *row->cells[k]->work && minor > newest ? minor : newest;
        }
    }
    if (newest)
        cli_fail(0, "test the .py files with Python 3.%u, which the students used", newest);
}

bool grade_extract_programs(struct grades *g, const char *folder)
{
    bool done = true;
    (void)mkdir(folder, 0777);
    for (size_t i = 0; i < g->students.n; i++)
        done &= extract_student_programs(g, &g->students.all[i], folder);
    print_needed_python(g);
    return done;
}
