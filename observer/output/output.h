/* Replaces files safely. The new contents go to a temporary file, which is renamed only when it is
 * complete, so a command that fails or is killed leaves the old file as it was. If it leaves a
 * temporary file too, the next output to that folder removes it.
 *
 * A symbolic link is followed, and the file keeps its mode and its access control list. Devices,
 * pipes and names such as /dev/stdout cannot be replaced, so they are written directly. A file that
 * is a mount point is overwritten once the contents are complete. Every function that takes `why`
 * returns false on failure and explains the cause there. */
#ifndef ORRERY_OUTPUT_OUTPUT_H
#define ORRERY_OUTPUT_OUTPUT_H

#include "base/bytes.h"

#include <limits.h>
#include <stdio.h>

enum output_access {
    OUTPUT_SHARED,         /* The umask determines the mode of a new file. */
    OUTPUT_PRIVATE,        /* A new file gets mode 600. */
    OUTPUT_ALWAYS_PRIVATE, /* The file gets mode 600, whatever its mode was. */
};

/* A file may replace only an empty file or one of the same kind. A kind is recognized by its
 * `prefix`, or else by `matches`. A kind that has neither may replace any file. */
struct file_kind {
    const char *name; /* With its article, as in "a recording". */
    const char *prefix;
    bool (*matches)(struct bytes start); /* Receives up to 16 MiB. */
    enum output_access access;
};

struct output_file {
    FILE *stream;
    const char *path;
    char target[PATH_MAX];    /* The path after symbolic links were followed. */
    char temporary[PATH_MAX]; /* Empty unless the temporary file has a name. */
    bool is_direct;
    bool overwrites; /* The commit copies the contents into the target. */
};

/* Declares a file that this command reads. It will not be replaced under any of its names. */
void output_protect_input(const char *path);
bool output_is_input(const char *path);
/* Lets a command refuse a path before it does slow work. output_open() checks again. */
bool output_check(const char *path, const struct file_kind *kind, char *why, size_t why_size);

bool output_write(const char *path, const struct file_kind *kind, struct bytes contents, char *why,
                  size_t why_size);

/* The following functions write a file piece by piece. `path` must outlive the output. */
bool output_open(struct output_file *o, const char *path, const struct file_kind *kind, char *why,
                 size_t why_size);
/* Returns another descriptor of the temporary file, for reading and writing, or -1. */
int output_reopen(const struct output_file *o);
/* Syncs the stream, replaces the old file and closes the output, even if it fails. */
bool output_commit(struct output_file *o, char *why, size_t why_size);
/* Closes the output and deletes what was written to it. */
void output_discard(struct output_file *o);

#endif
