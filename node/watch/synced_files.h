/* Keeps a copy of what a user's program has synced, so that a power failure can undo the rest.
 *
 * A file's contents become durable when that file is synced. As on ext4, any sync also makes all
 * earlier creations, renames and deletions durable. The copy is in a folder of its own, because it
 * must outlive the node's processes. A function that returns false sets errno. */
#ifndef ORRERY_WATCH_SYNCED_FILES_H
#define ORRERY_WATCH_SYNCED_FILES_H

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>

/* A real node's program works beside the node's folder, in one whose name has this suffix. */
#define PROGRAM_FOLDER_SUFFIX ".files"
/* The copy's folder has the name of the program's folder with this suffix. */
#define SYNCED_SUFFIX ".synced"

struct synced_files {
    char folder[PATH_MAX]; /* The program's working directory, without symbolic links. */
    int copy;              /* The folder with the copy. */
};

/* Creates the copy's folder if necessary. Close `copy` afterward. */
bool synced_files_open(struct synced_files *s, const char *folder);
bool synced_files_contain(const struct synced_files *s, const char *path);

/* Syncs a file or a directory in the program's folder. A file that `writes_through`, because of
 * O_SYNC, also keeps its later changes. */
bool synced_files_sync(const struct synced_files *s, const char *path, bool writes_through);
bool synced_files_sync_all(const struct synced_files *s);
/* Returns the program's folder to its durable state. */
bool synced_files_lose_power(const struct synced_files *s);
/* Empties the program's folder and the copy. */
void synced_files_clear(const struct synced_files *s);

/* A file outside the program's folder may be the user's own, so it is never changed. The copy only
 * records whether a power failure should have damaged it. `key` identifies the file. */
void synced_files_write_outside(const struct synced_files *s, uint64_t key, bool is_empty);
void synced_files_sync_outside(const struct synced_files *s, uint64_t key);
bool synced_files_lost_outside(const struct synced_files *s, uint64_t key);

/* A real node's power fails in another process, which leaves the loss to the next incarnation.
 * The report has an effect only after synced_files_expect_power_failure(), because the syncs of a
 * program that is not watched are unknown. */
void synced_files_expect_power_failure(const struct synced_files *s);
void synced_files_report_power_failure(const char *node_folder);
bool synced_files_take_power_failure(const struct synced_files *s);

#endif
