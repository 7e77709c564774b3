/* Identifies the files and the directory entries that a program's system calls refer to. */
#ifndef ORRERY_WATCH_FILE_H
#define ORRERY_WATCH_FILE_H

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>
#include <time.h>

struct file {
    uint64_t key;        /* It survives a rename, and differs if an inode number is reused. */
    char path[PATH_MAX]; /* It is absolute, and has no symbolic links. */
    char descriptor[48]; /* The link in /proc through which the file was found, or "". */
    uint64_t size;
    struct timespec modified;
    mode_t mode;
    uint32_t links;
};

/* A name in a directory. If the name does not exist, only `file.path` is set in `file`. */
struct file_name {
    struct file file;
    bool exists;
    uint64_t folder_key, key;
};

struct file_range {
    uint64_t start, length;
};
#define FILE_END UINT64_MAX /* A length that reaches the end of any file. */

/* Does not follow a symbolic link at the end of `path`, which must be as in struct file. */
bool file_find(const char *path, struct file *f);
/* Returns false unless the descriptor belongs to a file, a directory or a named pipe. */
bool file_find_open(pid_t pid, int fd, struct file *f);
/* Opens a file for reading, even if it has no name. */
int file_open(const struct file *f);

/* Returns false if the name's directory does not exist. */
bool file_find_name(const char *path, struct file_name *name);
uint64_t file_name_key(uint64_t folder_key, const char *name);

#endif
