/* Tracks what a user's program has not synced, so that a power failure can undo it.
 *
 * A file's contents become durable when that file is synced. As a simplification, any sync also
 * makes all earlier creations, renames and deletions durable. If a change cannot be recorded, that
 * matters only once the power fails, so only synced_files_lose_power() reports problems. */
#ifndef ORRERY_WATCH_SYNCED_FILES_H
#define ORRERY_WATCH_SYNCED_FILES_H

#include "watch/undo.h"

/* A real node's program works beside the node's folder, in one whose name has this suffix. */
#define PROGRAM_FOLDER_SUFFIX ".files"
/* The folder with the undo logs has the name of the program's folder with this suffix. */
#define SYNCED_SUFFIX ".synced"

enum { SYNCED_PROBLEM_MAX = 160 };

struct synced_files {
    char folder[PATH_MAX]; /* The program's working directory, without symbolic links. */
    struct undo undo;
    int status; /* A file with what later incarnations must know. */
};

/* Creates the folder for the logs if necessary. If it fails, it sets errno, and it must still be
 * followed by synced_files_close(). */
bool synced_files_open(struct synced_files *s, const char *folder);
void synced_files_close(struct synced_files *s);
bool synced_files_contain(const struct synced_files *s, const char *path);

/* Call these before the change takes effect. A file outside the program's folder may be the user's
 * own, so it is never copied or restored. */
void synced_files_change(struct synced_files *s, const struct file *f, struct file_range range);
void synced_files_map(struct synced_files *s, const struct file *f);
void synced_files_create(struct synced_files *s, const struct file_name *name);
void synced_files_remove(struct synced_files *s, const struct file_name *name);
/* `flags` are those of renameat2(). */
void synced_files_rename(struct synced_files *s, const struct file_name *from,
                         const struct file_name *to, unsigned flags);
void synced_files_sync(struct synced_files *s, const struct file *f);
void synced_files_sync_all(struct synced_files *s);

/* Notes why changes may go unrecorded, in words that follow "because". `has_missed` means that one
 * certainly has. */
void synced_files_note_problem(const struct synced_files *s, const char *problem, bool has_missed);

/* Returns the program's folder to its durable state, or empties it unless it `keeps_synced` files.
 * Returns false with `problem` set if the durable state is unknown. The program must not use its
 * open files afterward. */
bool synced_files_lose_power(struct synced_files *s, bool keeps_synced,
                             char problem[SYNCED_PROBLEM_MAX]);
/* Returns whether a power failure should have damaged a file outside the program's folder. */
bool synced_files_lost_outside(const struct synced_files *s, const struct file *f);
/* Deletes the program's files and the logs. */
void synced_files_clear(struct synced_files *s);

/* A real node's power fails in another process, which leaves the loss to the next incarnation. */
void synced_files_report_power_failure(const char *node_folder);
bool synced_files_has_power_failed(const struct synced_files *s);

#endif
