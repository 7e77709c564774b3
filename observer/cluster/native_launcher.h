/* The names on which the observer and the launcher in native/ must agree. */
#ifndef ORRERY_CLUSTER_NATIVE_LAUNCHER_H
#define ORRERY_CLUSTER_NATIVE_LAUNCHER_H

#define NATIVE_LAUNCHER "orrery-native"

/* The version of the scheduling rules, which every recording of a native program names. Any
 * change to the choice of a thread, a deadline, an address, a random number or the environment can
 * alter the run of every seed. Such a change must raise this number, so that Orrery refuses to
 * repeat older runs. tests/programs/native.py pins the output of the current version. */
enum { SCHEDULING_RULES = 3 };

/* If the first step has this monotonic time, every launcher uses a fixed process ID instead of a
 * seeded one, as on a machine that has just booted. */
enum { FRESH_BOOT_US = 1 };

/* The program gets the simulator's whole environment, so that it shows whether it would speak the
 * step protocol by itself. */
#define NATIVE_PROBE "--probe"
/* The launcher runs under gdb, so it neither forks nor steps through spin loops. */
#define NATIVE_DEBUG "--debug"

/* These variables describe what a wrapper script did before it started the program. A prefix is
 * followed by the name of one of the program's variables. */
#define NATIVE_SET_PREFIX   "ORRERY_SET_"
#define NATIVE_UNSET_PREFIX "ORRERY_UNSET_"
#define NATIVE_FOLDER       "ORRERY_PROGRAM_FOLDER"
#define NATIVE_NAME         "ORRERY_PROGRAM_NAME" /* The program's argv[0]. */

/* This variable names the node's folder, which every launcher gives to the program as TMPDIR. */
#define LAUNCHER_TMPDIR "ORRERY_TMPDIR"
/* This variable has Orrery's own TMPDIR. If the program's differs, its command has chosen that
 * folder, and the launcher leaves it alone. */
#define LAUNCHER_INHERITED_TMPDIR "ORRERY_INHERITED_TMPDIR"

/* Thread pools usually have one worker for each processor, so this is a laptop's number. */
enum { NATIVE_PROCESSORS = 8 };

/* The launcher adds these lines to the program's log, where the checker looks for them. */
#define NATIVE_BLOCKED_WORKERS                                                                     \
    "orrery: every worker thread is blocked, and a message has had no answer for 0.5 s"
#define NATIVE_WARNING      "orrery: warning: "
#define NATIVE_UNREAD_INPUT "orrery: this node has left its input unread for 0.5 s"

#endif
