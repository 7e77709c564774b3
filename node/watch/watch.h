/* Watches how a user's program uses files, whatever its language. A seccomp filter suspends each
 * relevant system call until the parent process has looked at it (see seccomp_unotify(2)). This
 * catches honest shortcuts, and it is no security boundary.
 *
 * The program runs unwatched before Linux 5.7, inside another such filter, and if it is a snap. */
#ifndef ORRERY_WATCH_WATCH_H
#define ORRERY_WATCH_WATCH_H

#include "watch/file_use.h"

/* Runs the program in a forked child. `channel` is a SOCK_SEQPACKET socket with FD_CLOEXEC. */
_Noreturn void watch_exec(int channel, char *const *argv, char *const *environment, bool watched);
/* Ends a forked child that cannot run the program, and reports errno. */
_Noreturn void watch_give_up(int channel);
/* Returns whether the filter would leave the command intact. Call it before forking. */
bool watch_is_possible(char *const *argv);

/* Waits at the channel's other end for the program to start. Returns 0 or an errno value.
 * `*listener` is -1 if the program is not watched. */
int watch_await_start(int channel, int *listener);
/* Handles one call. Call this whenever poll() reports POLLIN for the listener. If `u->why` is then
 * set, the call stays suspended, and the caller must end the program. A `simulated` sync does not
 * wait for the real disk. */
void watch_handle_call(int listener, struct file_use *u, bool simulated);

#endif
