/* The system calls that are watched, and what their arguments mean. */
#ifndef ORRERY_WATCH_CALLS_H
#define ORRERY_WATCH_CALLS_H

#include "watch/file_use.h"

#include <linux/seccomp.h>

enum { WATCHED_CALLS_MAX = 64 };

struct suspended_call;

struct watched_call {
    int number;
    void (*describe)(struct suspended_call *call); /* If this is NULL, the call is refused. */
    /* The positions of arguments, from 1. A path is relative to the descriptor beside it. */
    int fd, path, source_fd, source_path, buffer, offset, length, flags;
    uint32_t required; /* If this is not 0, the call matters only with one of these flags. */
    bool is_frequent;  /* The call also carries the program's messages. */
};

/* Returns NULL after the last call. */
const struct watched_call *calls_get(size_t index);
/* Tells `u` about a call. Returns whether the call is a sync that has now taken effect. */
bool calls_describe(const struct seccomp_notif *notification, struct file_use *u);

#endif
