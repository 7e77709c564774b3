/* `orrery try --seeds`: simulates many seeds, and shrinks and explains the first failure. */
#ifndef ORRERY_CLI_TRY_SEEDS_H
#define ORRERY_CLI_TRY_SEEDS_H

#include "cli/try_options.h"

int try_seeds_main(const struct try_options *options); /* Returns the exit code. */

#endif
