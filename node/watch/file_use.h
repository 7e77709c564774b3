/* Decides what a program's use of a file or an address means: whether it communicates with another
 * node outside the network, and what a power failure would undo.
 *
 * A node must not learn anything from another node's file, neither its contents nor its name. The
 * name of a file that is opened for appending does not count, so nodes may share and rotate logs.
 */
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

    /* Why the program cannot be watched, in words that follow "because", or NULL. */
    const char *obstacle;
    uint64_t bytes_stored_at_start; /* This is UINT64_MAX until it has been measured. */
};

/* Each function describes a call that the program is about to make. */
void file_use_read(struct file_use *u, const struct file *f);
/* `syncs` means that the write is durable at once. */
void file_use_write(struct file_use *u, const struct file *f, struct file_range range, bool syncs);
void file_use_map(struct file_use *u, const struct file *f, bool writable);
void file_use_list(struct file_use *u, const struct file *folder);
/* `flags` are those of open(). */
void file_use_create(struct file_use *u, const struct file_name *name, int flags);
/* `flags` are those of renameat2(). */
void file_use_rename(struct file_use *u, const struct file_name *from, const struct file_name *to,
                     unsigned flags);
/* `address` is followed by zeros. */
void file_use_address(struct file_use *u, const struct sockaddr_storage *address, bool binds);
void file_use_execute(struct file_use *u, const char *path);

/* Without a filter, it is only known whether a program writes to files at all. If `obstacle` is
 * set, call the first function when an incarnation starts, and the second regularly once it has
 * read a message. */
void file_use_start_unwatched(struct file_use *u);
void file_use_check_unwatched(struct file_use *u, pid_t program);

void file_use_lose_power(struct file_use *u, bool keeps_synced);

#endif
