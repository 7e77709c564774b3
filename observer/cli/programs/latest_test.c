#include "cli/programs/latest_test.h"

#include "timeline/program_names.h"
#include "timeline/timeline.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* A lab that is still open keeps writing its recording, so the test need not be the newest file. */
enum { SEARCHED_MAX = 10 };

static int64_t modified_ns(const char *path)
{
    struct stat file;
    return stat(path, &file) == 0 ? file.st_mtim.tv_sec * 1000000000 + file.st_mtim.tv_nsec : 0;
}

static int newest_first(const void *a, const void *b)
{
    int64_t first = modified_ns(*(char *const *)a), second = modified_ns(*(char *const *)b);
    return (first < second) - (first > second);
}

bool is_recording_of_program(const char *path)
{
    char why[600];
    struct timeline *t = timeline_open(path, why, sizeof why);
    bool found = t && run_program_nodes(timeline_info(t)) > 0;
    timeline_free(t);
    return found;
}

bool latest_test_find(char path[PATH_ROOM])
{
    struct paths paths;
    char why[600], pattern[PATH_ROOM + 80];
    glob_t files;
    bool found = false;
    if (!paths_make(&paths, why, sizeof why))
        return false;
    (void)snprintf(pattern, sizeof pattern, "%s/*.orr", paths.recordings);
    if (glob(pattern, 0, NULL, &files) != 0)
        return false;
    qsort(files.gl_pathv, files.gl_pathc, sizeof *files.gl_pathv, newest_first);
    for (size_t i = 0; i < files.gl_pathc && i < SEARCHED_MAX && !found; i++) {
        (void)snprintf(path, PATH_ROOM, "%s", files.gl_pathv[i]);
        found = is_recording_of_program(path);
    }
    globfree(&files);
    return found;
}
