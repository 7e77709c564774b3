#include "cli/programs/try_recording.h"

#include "base/check.h"
#include "base/must.h"
#include "cli/common/cli.h"
#include "course/assignment.h"
#include "storage/paths.h"
#include "storage/recordings.h"

#include <dirent.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { RECORDINGS_KEPT = 100 };

#define TWO_DIGITS "[0-9a-f][0-9a-f]"

struct dated_name {
    int64_t modified_ns;
    const char *name;
};

/* A recording that the user has named does not match, so it is never deleted. */
static int has_generated_name(const struct dirent *e)
{
    return fnmatch("try-*-[0-9]*." TWO_DIGITS TWO_DIGITS TWO_DIGITS TWO_DIGITS ".orr", e->d_name,
                   0) == 0;
}

static int newest_first(const void *a, const void *b)
{
    const struct dated_name *x = a, *y = b;
    return (x->modified_ns < y->modified_ns) - (x->modified_ns > y->modified_ns);
}

static void make_room(const char *folder)
{
    char path[2 * PATH_ROOM], why[600];
    struct dirent **entries = NULL;
    const int found = scandir(folder, &entries, has_generated_name, NULL);
    const size_t n = found > 0 ? (size_t)found : 0;
    struct dated_name *names = must_alloc(n, sizeof *names);
    for (size_t i = 0; i < n; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", folder, entries[i]->d_name);
        names[i] = (struct dated_name){cli_modified_ns(path), entries[i]->d_name};
    }
    qsort(names, n, sizeof *names, newest_first);
    for (size_t i = RECORDINGS_KEPT - 1; i < n; i++)
        (void)recording_remove(folder, names[i].name, why, sizeof why);
    for (size_t i = 0; i < n; i++)
        free(entries[i]);
    free(entries);
    free(names);
}

/* The tag is random, because a test that starts at the same moment would find the same free name.
 */
static void put_generated_path(const struct try_options *o, const char *folder, struct buf *path)
{
    uint32_t tag = 0;
    CHECK(uv_random(NULL, NULL, &tag, sizeof tag, 0, NULL) == 0);
    buf_printf(path, "%s/try-%s", folder, o->assignment ? o->assignment->name : o->workload);
    if (o->assignment)
        buf_printf(path, "-%s", o->assignment->file->scenarios[o->scenario]->name);
    buf_printf(path, "-%" PRIu64 ".%08" PRIx32 ".orr", o->seed, tag);
}

void try_recording_choose(const struct try_options *o, struct buf *path)
{
    struct paths paths;
    char why[600];
    if (o->record) {
        buf_printf(path, "%s", o->record);
    } else if (!o->no_record && paths_make(&paths, why, sizeof why)) {
        make_room(paths.recordings);
        put_generated_path(o, paths.recordings, path);
    } else if (!o->no_record) {
        cli_fail(0, "%s", why);
    }
    buf_append(path, bytes_of("", 1));
}
