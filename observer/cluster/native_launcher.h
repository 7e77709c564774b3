/* The names on which the observer and the launcher in native/ must agree. */
#ifndef ORRERY_CLUSTER_NATIVE_LAUNCHER_H
#define ORRERY_CLUSTER_NATIVE_LAUNCHER_H

#define NATIVE_LAUNCHER "orrery-native"

/* The program gets the simulator's whole environment, so that it shows whether it would speak the
 * step protocol by itself. */
#define NATIVE_PROBE "--probe"
/* The launcher runs under gdb, so it neither forks nor steps through spin loops. */
#define NATIVE_DEBUG "--debug"

/* The launcher adds this line to the program's log, where the checker looks for it. */
#define NATIVE_UNREAD_INPUT "orrery: this node has left its input unread for 0.5 s"

#endif
