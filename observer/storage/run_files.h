/* The files of one run: its recording and its nodes' disks. */
#ifndef ORRERY_STORAGE_RUN_FILES_H
#define ORRERY_STORAGE_RUN_FILES_H

#include "storage/paths.h"

#define UNLISTED_PREFIX "unlisted-" /* The name of every unlisted run's files starts with this. */

struct run_files_options {
    const char *replay; /* The path of an existing recording to open, or NULL. */
    /* The path to record to. If it is NULL, the file is named after the run and goes in Orrery's
     * state folder. */
    const char *recording;
    bool no_recording;
    /* The folder for the nodes' disks, which is kept after the run. NULL selects a temporary
     * folder. */
    const char *disks;
    bool unlisted; /* No socket shows that the run is alive, so a lock on its disks does. */
};

struct run_files {
    char recording[PATH_ROOM]; /* The path of the recording, or empty if nothing is recorded. */
    /* The folder that holds the nodes' disks, or empty if the run has none. */
    char disks[PATH_ROOM];
    bool kept; /* True if the disks outlive the run. */
    bool locked;
    int lock;
};

/* Chooses the paths and creates the folder for the disks. On failure, returns false and explains in
 * `why`. */
bool run_files_make(struct run_files *f, const struct paths *paths, const char *name,
                    const struct run_files_options *options, char *why, size_t why_size);
/* Deletes the disks if they are temporary. */
void run_files_remove_temporary_disks(struct run_files *f);
/* Deletes the disks of unlisted runs that were killed. */
void run_files_remove_abandoned_disks(const struct paths *paths);

#endif
