/* `orrery try` in the simulator: --sim and --seeds. */
#ifndef ORRERY_CLI_TRY_SEEDS_H
#define ORRERY_CLI_TRY_SEEDS_H

#include "cli/try_options.h"

int try_seeds_main(const struct try_options *options); /* Returns the exit code. */

#endif
