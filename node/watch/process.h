/* Reads the state of another process from /proc. `pid` may name any of its threads. */
#ifndef ORRERY_WATCH_PROCESS_H
#define ORRERY_WATCH_PROCESS_H

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct descriptor_state {
    uint64_t position;
    int flags; /* As for open(). */
};

/* The result may be shorter, if the process's memory ends. */
bool process_read_memory(pid_t pid, uint64_t address, void *into, size_t size);
/* Reads a path that is relative to `directory`, which may be AT_FDCWD. The result leads this
 * process to the same place. */
bool process_read_path(pid_t pid, int directory, uint64_t address, char path[PATH_MAX]);
struct descriptor_state process_descriptor_state(pid_t pid, int fd);
/* Finds the path of the file that is mapped at `address`. */
bool process_find_mapping(pid_t pid, uint64_t address, char path[PATH_MAX]);

/* Returns whether the system forbids the functions above, for example after PR_SET_DUMPABLE. */
bool process_is_hidden(pid_t pid);
/* Returns how many bytes the process and its descendants have written to files on a disk. */
uint64_t process_bytes_stored(pid_t pid);

#endif
