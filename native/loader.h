/* Loads the program into the launcher's own process. */
#ifndef ORRERY_NATIVE_LOADER_H
#define ORRERY_NATIVE_LOADER_H

#include <stdint.h>

struct program_start {
    uintptr_t entry, stack;
};

/* Maps the executable that `command` names, and builds its first stack frame. It refuses a file
 * that it cannot load. The world must have its seed by now. */
struct program_start loader_load(char **command);

#endif
