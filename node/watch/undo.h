/* The undo logs of one node. They record the state that a change is about to destroy, so a change
 * costs time in proportion to its own size, and a sync only has to delete a log. A change that is
 * not recorded survives a power failure, which a real disk allows too.
 *
 * The logs are files, because they must outlive the node's processes. A function that returns false
 * sets errno. */
#ifndef ORRERY_WATCH_UNDO_H
#define ORRERY_WATCH_UNDO_H

#include "watch/file.h"

struct undo {
    int folder;     /* The folder with the logs. */
    void *recorded; /* A tree of the keys that undo_is_first() has seen. */
};

struct undo_entry {
    char name[40];
};

/* Names a file in the logs' folder. */
struct undo_entry undo_entry(uint64_t number, const char *suffix);
void undo_remove_entry(const struct undo *u, uint64_t number, const char *suffix);
void undo_for_each_entry(const struct undo *u, const char *suffix,
                         void (*visit)(const struct undo *u, uint64_t number));
/* Closes a descriptor without changing errno, and returns `result`. */
bool undo_close(int fd, bool result);

/* Only the oldest state of something needs a record. Logs are applied backward, so a redundant
 * record is harmless. */
bool undo_is_first(struct undo *u, uint64_t key);
void undo_forget_keys(struct undo *u);

/* --- The contents of files, in undo_contents.c. Each file with unsynced changes has a log. --- */

/* Records the file's size, and the bytes in `range`. */
bool undo_record_contents(struct undo *u, const struct file *f, struct file_range range);
/* Records the whole file, because writes to mapped memory make no system call. */
bool undo_record_mapping(const struct undo *u, const struct file *f);
bool undo_sync_contents(const struct undo *u, const struct file *f);
void undo_forget_contents(const struct undo *u, uint64_t key);
void undo_forget_all_contents(const struct undo *u);
/* Restores the files in `folder`. Any other file may be the user's own, so it is only marked as
 * lost. */
bool undo_restore_contents(const struct undo *u, const char *folder);
bool undo_is_lost(const struct undo *u, uint64_t key);

/* --- The names of files, in undo_names.c. They share one log. --- */

/* Records what a name refers to, or that it does not exist. */
bool undo_record_name(struct undo *u, const struct file_name *name);
bool undo_record_directory_move(struct undo *u, const struct file *directory, const char *to,
                                bool exchanges);
void undo_sync_names(struct undo *u);
bool undo_restore_names(const struct undo *u);

#endif
