/* Watches how a user's program uses files, whatever its language. A seccomp filter suspends each
 * relevant system call until the parent process has looked at it (see seccomp_unotify(2)). This
 * catches honest shortcuts, and it is no security boundary. */
#ifndef ORRERY_WATCH_WATCH_H
#define ORRERY_WATCH_WATCH_H

#include "watch/file_use.h"

/* Returns the value for file_use.obstacle on this machine. */
const char *watch_find_obstacle(void);

/* Runs the program in a forked child, with a filter unless `u->obstacle` is set. `channel` is a
 * SOCK_SEQPACKET socket with FD_CLOEXEC. */
_Noreturn void watch_exec(int channel, char *const *argv, char **environment,
                          const struct file_use *u);
/* Ends a forked child that cannot run the program, and reports errno. */
_Noreturn void watch_give_up(int channel);

/* Waits at the channel's other end for the program to start. Returns 0 or an errno value.
 * `*listener` is -1 if the program is not watched. */
int watch_await_start(int channel, struct file_use *u, int *listener);
/* Handles one call. Call this whenever poll() reports POLLIN for the listener. If `u->why` is then
 * set, the call stays suspended, and the caller must end the program. If `u->obstacle` is set too,
 * the program has not read a message yet, and should be started again. A `simulated` sync does not
 * wait for the real disk. */
void watch_handle_call(int listener, struct file_use *u, bool simulated);

#endif
