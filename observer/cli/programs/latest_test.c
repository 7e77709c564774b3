#include "cli/programs/latest_test.h"

#include "cli/common/cli.h"
#include "output/output.h"
#include "storage/files.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { NOTE_PATH_ROOM = PATH_ROOM + 16 };

static bool locate_note(char path[NOTE_PATH_ROOM])
{
    struct paths paths;
    char why[600];
    if (!paths_make(&paths, why, sizeof why))
        return false;
    (void)snprintf(path, NOTE_PATH_ROOM, "%s/latest-test", paths.state);
    return true;
}

/* A failure is not reported, because the test's own result matters more than this shortcut. */
void latest_test_remember(const char *recording)
{
    static const struct file_kind any_kind;
    char note[NOTE_PATH_ROOM], why[600];
    char *absolute = realpath(recording, NULL);
    if (locate_note(note))
        (void)output_write(note, &any_kind, bytes_str(absolute ? absolute : ""), why, sizeof why);
    free(absolute);
}

bool latest_test_find(struct latest_test *into)
{
    char note[NOTE_PATH_ROOM], why[600];
    struct buf path = {0};
    *into = (struct latest_test){0};
    if (locate_note(note) && file_read(note, PATH_ROOM - 1, &path, why, sizeof why)) {
        (void)snprintf(into->recording, sizeof into->recording, "%.*s", (int)path.len,
                       path.len ? (const char *)path.base : "");
        into->ended_ns = cli_modified_ns(note);
    }
    buf_free(&path);
    return access(into->recording, R_OK) == 0;
}
