/* Runs a replay under pdb, Node's inspector or gdb. The program reads its steps from a file, which
 * leaves the terminal to the debugger. */
#ifndef ORRERY_CLI_PROGRAMS_DEBUGGERS_H
#define ORRERY_CLI_PROGRAMS_DEBUGGERS_H

#include "course/replay.h"
#include "history/words.h"

enum debugger { DEBUGGER_NONE, DEBUGGER_PDB, DEBUGGER_NODE, DEBUGGER_GDB };

/* Sets `advice` to the debugger's main commands, or to the reason why there is no debugger. */
enum debugger debugger_choose(enum replay_launcher launcher, char *const *argv,
                              const char **advice);

/* Replays the target's incarnation in `folder`, up to but not including step `until`, and stops in
 * the target. Returns an exit code when the user quits. */
int debugger_run(enum debugger debugger, char *const *argv, const struct replay *r, size_t until,
                 const char *folder);
/* Like debugger_run(), but it prints the lines that run in the related steps instead of stopping.
 */
int debugger_trace(enum debugger debugger, char *const *argv, const struct replay *r, size_t until,
                   const char *folder, struct words *printed);
/* Uses gdb to find the stack of a compiled program in a step that never ends, as in
 * replay_pass.stack. Under the native launcher, it also finds the stack of a crash or a deadlock.
 */
void debugger_find_stuck_stack(char *const *argv, const struct replay *r, const char *folder,
                               struct buf *stack);
/* Returns the processes for a replay. If the target never ends, their launcher reports its stack.
 */
struct sim_programs *debugger_replay_programs(char *const *argv, const struct replay *r);

#endif
