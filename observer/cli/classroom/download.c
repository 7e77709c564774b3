#include "cli/classroom/download.h"

#include "base/comma_list.h"
#include "base/must.h"
#include "cli/classroom/string_list.h"
#include "cli/classroom/zip_reader.h"
#include "cluster/progress.h"
#include "storage/files.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { ARCHIVE_DEPTH_MAX = 2 }; /* A student's archive may be inside the class's archive. */

static const char unreadable[] = "is missing or cannot be read";

/* A folder or an archive that is being read. */
struct container {
    struct download *download;
    const char *path;
    bool follows_links;
    int archive_depth;
    struct zip_usage *used;
};

static struct hand_in *add_file(struct download *d, const char *path, const char *problem)
{
    d->files = grow_by_one(d->files, d->n, sizeof *d->files);
    d->files[d->n] =
        (struct hand_in){.path = must_copy(path), .problem = problem, .expected = problem != NULL};
    progress("%zu files read", d->n);
    return &d->files[d->n++];
}

/* Returns the first part of a relative path that is hidden or was created by a tool, or NULL. */
static const char *find_skipped(const char *path)
{
    static const char names[] =
        "__MACOSX,node_modules,Thumbs.db,desktop.ini,grades.html,submission_metadata.yml";
    char *copy = must_copy(path), *rest = copy;
    const char *skipped = NULL;
    for (const char *part; !skipped && (part = strsep(&rest, "/"));) {
        bool is_notebook = path_has_extension(part, "notebook") && strncmp(part, "._", 2) != 0;
        if (part[strspn(part, ".")] && !is_notebook &&
            (*part == '.' || comma_list_matches(names, part)))
            skipped = path + (part - copy);
    }
    free(copy);
    return skipped;
}

static void read_archive_entry(void *ctx, const char *name, struct bytes contents);

static void read_archive(const struct container *parent, const char *path, struct bytes contents)
{
    struct download *d = parent->download;
    struct zip_usage used = {0};
    struct container archive = {d, path, false, parent->archive_depth + 1,
                                parent->used ? parent->used : &used};
    const struct zip_reader reader = {archive.used, HAND_IN_MAX, read_archive_entry, &archive};
    size_t first = d->n;
    const char *problem =
        !parent->archive_depth ? zip_read_file(&reader, path)
        : contents.len > HAND_IN_MAX
            ? "exceeds the limit of 32 MB for an archive inside an archive; unpack it yourself"
            : zip_read_bytes(&reader, contents);
    while (problem && d->n > first)
        hand_in_free(&d->files[--d->n]);
    if (d->n == first)
        add_file(d, path, problem ? problem : "is an empty archive");
}

static void read_contents(const struct container *parent, const char *path, struct bytes contents)
{
    /* Office documents are ZIP archives too, so the contents decide only if there is no extension.
     */
    bool is_zip = strchr(path_base_name(path), '.')
                      ? path_has_extension(path, "zip")
                      : contents.len >= 4 && memcmp(contents.base, "PK\3\4", 4) == 0;
    if (is_zip && parent->archive_depth < ARCHIVE_DEPTH_MAX) {
        read_archive(parent, path, contents);
        return;
    }
    struct hand_in *file = add_file(parent->download, path, NULL);
    hand_in_read(file, contents);
    if (file->problem && parent->download->keeps_json && path_has_extension(path, "json"))
        buf_append(&file->text, contents);
}

static void read_archive_entry(void *ctx, const char *name, struct bytes contents)
{
    const struct container *archive = ctx;
    struct download *d = archive->download;
    const char *skipped = find_skipped(name);
    int visible = (int)(skipped ? (size_t)(skipped - name) : strlen(name));
    char path[PATH_MAX];
    d->skipped += skipped && *path_base_name(name);
    if (snprintf(path, sizeof path, "%s/%.*s", archive->path, visible, name) >= PATH_MAX)
        add_file(d, path, unreadable);
    else if (!skipped)
        read_contents(archive, path, contents);
    /* A folder with only hidden files may still be a student's submission. */
    else if (visible && (!d->n || strncmp(d->files[d->n - 1].path, path, strlen(path)) != 0))
        add_file(d, path, NULL)->problem = hand_in_not_a_notebook;
}

static void read_folder_entry(void *ctx, const char *name);

static void read_path(struct container *c)
{
    struct download *d = c->download;
    struct buf contents = {0};
    char text[PATH_MAX + 1];
    size_t first = d->n;
    if (folder_each(c->path, read_folder_entry, c)) {
        (void)snprintf(text, sizeof text, "%.*s/", PATH_MAX - 1, c->path);
        if (d->n == first)
            add_file(d, text, NULL)->problem = hand_in_not_a_notebook;
    } else if (file_read(c->path, HAND_IN_MAX, &contents, text, sizeof text)) {
        read_contents(c, c->path, buf_bytes(&contents));
    } else {
        add_file(d, c->path, unreadable);
    }
    buf_free(&contents);
}

/* Only the teacher's own links are followed, because a student could link to a classmate's file. */
static void read_folder_entry(void *ctx, const char *name)
{
    const struct container *folder = ctx;
    char path[PATH_MAX];
    struct stat info;
    if (!name[strspn(name, ".")])
        return;
    if (snprintf(path, sizeof path, "%s/%s", folder->path, name) >= PATH_MAX ||
        lstat(path, &info) != 0)
        add_file(folder->download, path, unreadable);
    else if (find_skipped(name) || (S_ISLNK(info.st_mode) && !folder->follows_links))
        folder->download->skipped++;
    else
        read_path(&(struct container){.download = folder->download, .path = path});
}

/* Sorts a folder as its name alone would be sorted. */
static int compare_paths(const void *one, const void *other)
{
    const char *a = ((const struct hand_in *)one)->path, *b = ((const struct hand_in *)other)->path;
    for (; *a && *a == *b; b++)
        a++;
    return (*a == '/' ? 1 : 2 * (unsigned char)*a) - (*b == '/' ? 1 : 2 * (unsigned char)*b);
}

static size_t common_folder_length(const char *const *paths, size_t n)
{
    size_t length = n ? strlen(paths[0]) : 0;
    for (size_t i = 0; i < n; i++)
        while (length > 0 && (paths[0][length - 1] != '/' ||
                              strncmp(paths[0], paths[i], length) != 0 || !paths[i][length]))
            length--;
    return length;
}

void download_read(struct download *into, const char *const *paths, size_t n)
{
    size_t shared = common_folder_length(paths, n);
    for (size_t i = 0; i < n; i++) {
        char *path = must_copy(paths[i]);
        size_t first = into->n, length = strlen(path);
        while (length > 1 && path[length - 1] == '/')
            path[--length] = 0;
        size_t name = (size_t)(path_base_name(path) - path);
        bool is_class = n == 1 && !strstr(path + name, "_assignsubmission_");
        read_path(&(struct container){.download = into, .path = path, .follows_links = is_class});
        qsort(into->files + first, into->n - first, sizeof *into->files, compare_paths);
        for (struct hand_in *file = into->files + first; file < into->files + into->n; file++) {
            bool inside = strlen(file->path) > length;
            file->root = inside && is_class ? length + 1 : inside || name < shared ? name : shared;
            file->named = !inside;
            into->n_notebooks += !file->problem;
        }
        free(path);
    }
    progress_end();
}

void download_free(struct download *d)
{
    for (size_t i = 0; i < d->n; i++)
        hand_in_free(&d->files[i]);
    free(d->files);
}
