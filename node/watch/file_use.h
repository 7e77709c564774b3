/* Decides what a program's use of a file or an address means: whether it communicates with another
 * node outside the network, and what a power failure would undo. Only reading is communication, so
 * all nodes may write to one log. */
#ifndef ORRERY_WATCH_FILE_USE_H
#define ORRERY_WATCH_FILE_USE_H

#include "watch/synced_files.h"
#include "watch/writers.h"

#include <stddef.h>
#include <sys/socket.h>
#include <sys/types.h>

enum { FILE_USE_WHY_MAX = 400 };

struct file_use {
    struct synced_files synced;
    struct writers writers;
    /* The program has begun to act as a node. Before that, a compiler or a package manager may
     * still be filling its caches. */
    bool started;
    /* Why the program must be stopped, or "". The text follows the words "The program". */
    char why[FILE_USE_WHY_MAX];
    bool is_mistake; /* Otherwise, the program may be correct, but it cannot be tested. */
};

/* Each function describes a call that thread `pid` is about to make. */
void file_use_read(struct file_use *u, pid_t pid, int fd);
void file_use_write(struct file_use *u, pid_t pid, int fd, bool syncs);
void file_use_map(struct file_use *u, pid_t pid, int fd, bool writable);
void file_use_list(struct file_use *u, pid_t pid, int fd);
/* `name` is relative to `directory`, which may be AT_FDCWD. */
void file_use_create(struct file_use *u, pid_t pid, int directory, const char *name,
                     bool exclusive);
/* Returns whether the descriptor belongs to a file or a directory. */
bool file_use_sync(struct file_use *u, pid_t pid, int fd);
void file_use_sync_all(struct file_use *u);
/* `address` is followed by zeros. */
void file_use_address(struct file_use *u, const struct sockaddr_storage *address, bool binds);

void file_use_lose_power(struct file_use *u);

#endif
