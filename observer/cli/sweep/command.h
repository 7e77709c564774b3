/* `orrery sweep` plays a script for every combination of some values, over many seeds. */
#ifndef ORRERY_CLI_SWEEP_COMMAND_H
#define ORRERY_CLI_SWEEP_COMMAND_H

#include "cli/common/cli.h"

extern const struct opt sweep_opts[];
int sweep_main(const struct cli_command *c, int argc, char **argv);

#endif
