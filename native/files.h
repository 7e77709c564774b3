/* The launcher's table of the program's file descriptors. */
#ifndef ORRERY_NATIVE_FILES_H
#define ORRERY_NATIVE_FILES_H

#include <stdbool.h>
#include <stdint.h>

enum file_kind {
    FILE_PLAIN,  /* An ordinary file, or a descriptor that is not open. */
    FILE_INPUT,  /* stdin */
    FILE_OUTPUT, /* stdout */
    FILE_LOG,    /* stderr */
    FILE_RANDOM, /* /dev/urandom */
    FILE_STREAM, /* A pipe, socket pair, eventfd or timerfd, with both ends in the program. */
    FILE_EPOLL,
    FILE_SOCKET, /* A socket that the program may create, but not use. */
};

struct file {
    enum file_kind kind;
    bool
        blocks; /* The mode that the program has asked for. In the kernel, a stream never blocks. */
    bool begins_lines;          /* Each write to /dev/annotations begins a new line of stderr. */
    int clock;                  /* This field and the next two describe a timerfd. */
    int64_t deadline, interval; /* A deadline of 0 means that the timer is not set. */
};

/* Gives the program pipes as its stdin, stdout and stderr. Returns the end that feeds stdin. */
int files_open_standard(void);
/* Returns a plain entry that belongs to no file if the descriptor is out of range. */
struct file *files_get(int fd);
bool files_is_log(int fd);

/* These functions register the result of a call that opens a file, and return that result. */
long files_add(long fd, struct file file);
long files_add_stream(long fd, int flags);

/* Makes the expired timerfds readable, and returns the next deadline of any timerfd. */
int64_t readiness_fire_timers(void);

#endif
