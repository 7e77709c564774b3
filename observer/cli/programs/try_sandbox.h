/* `orrery sandbox NAME -- COMMAND` simulates the user's program until the user ends the run. It
 * plans no faults and sends no random requests. Safety is checked at the end, but nothing is
 * graded. */
#ifndef ORRERY_CLI_TRY_SANDBOX_H
#define ORRERY_CLI_TRY_SANDBOX_H

#include "cli/common/cli.h"
#include "session/script/script.h"

struct sandbox_request {
    const char *name;           /* An assignment, a series, a workload or a challenge. */
    const char *const *program; /* The command line, terminated by NULL. */
    uint64_t nodes, seed, port; /* `nodes` and `seed` are 0 if they were not given. */
    double pace;                /* NaN if it was not given. */
    double length_ns;           /* In simulated time, or 0 for no limit. */
    const struct opt_list *settings;
    const char *script; /* A path, or NULL. The script's header may supply `name`. */
    const struct run_script_flags *script_flags;
    const char *record;
    bool no_record, headless, no_open;
};

/* Runs the sandbox and returns the exit code. */
int try_sandbox_main(const struct cli_command *c, const struct sandbox_request *request);

#endif
