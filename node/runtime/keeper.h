/* The keeper is a small process between a node and the user's program. It exists because a node
 * that gets SIGKILL cannot clean up. The keeper adopts every orphan among the program's
 * descendants, including those that call setsid(), and kills them all as soon as the program or the
 * node ends. It also watches how the program uses files (see watch/watch.h).
 *
 * The program joins the node's process group, so one signal pauses or kills both. The keeper has a
 * group of its own, so it survives that signal. */
#ifndef ORRERY_RUNTIME_KEEPER_H
#define ORRERY_RUNTIME_KEEPER_H

#include "watch/file_use.h"

#include <stdbool.h>
#include <sys/types.h>

struct keeper {
    pid_t pid;
    pid_t program;
    int socket; /* Becomes readable when the program has ended. */
    int in;     /* Nonblocking pipes to the program's stdin, stdout and stderr. */
    int out;
    int err;
    bool has_input;
};

struct keeper_report {
    int error;  /* An errno value if the program could not be started. */
    int status; /* The program's status from waitpid(), if `error` is 0. */
    /* These are set as in struct file_use if the keeper has stopped the program. */
    char why[FILE_USE_WHY_MAX];
    bool is_mistake;
    bool was_watched;
};

/* Starts the keeper and the program. The calling process must be single-threaded. Returns 0 or an
 * errno value. */
int keeper_start(struct keeper *k, char *const *argv, const char *directory);
/* Tells the keeper that the program's stdin has received input. */
void keeper_note_input(struct keeper *k);
/* Returns how the program ended. Call it once `socket` is readable, which means that all of the
 * program's processes have exited. */
struct keeper_report keeper_report(const struct keeper *k);
/* Asks the program to exit cleanly, so that a profiler can save its results. This closes stdin and
 * waits briefly. If the program is still running, it sends SIGTERM and waits again. Call
 * keeper_stop() afterward. */
void keeper_request_exit(struct keeper *k);
/* Kills the program, waits for it to exit, and closes the pipes. */
void keeper_stop(struct keeper *k);

#endif
