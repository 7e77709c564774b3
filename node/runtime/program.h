/* Connects a node to a user's program through nonblocking pipes. It limits the line length, the
 * amount of unread input, and the rate of output. */
#ifndef ORRERY_RUNTIME_PROGRAM_H
#define ORRERY_RUNTIME_PROGRAM_H

#include "core/core.h"
#include "runtime/keeper.h"

#include <uv.h>

struct node;

struct program {
    char *const *argv; /* The program's command line, or NULL if the node runs no program. */
    bool open;
    struct keeper keeper;
    uv_poll_t in, out, err, end;
    uv_timer_t tick;
    uv_timer_t resume; /* Resumes reading after a pause that lets the observer catch up. */
    struct buf input;  /* Lines for stdin, of which the first `written` bytes have been sent. */
    size_t written;
    bool blocked;        /* True if the stdin pipe is full, so writing must wait. */
    bool deaf;           /* True if the program's stdin is closed. */
    bool overflowed;     /* True if a line did not fit into `input`. */
    struct buf output;   /* The bytes read from stdout since the last newline. */
    bool spoke;          /* True if the program has written anything to stdout. */
    bool wrote_line;     /* True if the program has written a complete line. */
    struct buf last_log; /* The last bytes that were read from stderr. */
    uint32_t unfinished_ticks;
    /* Counts the ticks since the program's stdin was closed to make it exit and flush its output.
     * It is 0 until then. */
    uint32_t probe_ticks;
    /* The number of bytes that the program may still write to stdout under its rate limit. */
    size_t credit;
};

void program_open(struct node *n, const char *directory); /* Starts the process. */
void program_start(struct node *n);                       /* Starts reading the program's output. */
void program_feed(void *node, struct bytes line);
void program_flush(struct node *n);
void program_close(struct node *n);

#endif
