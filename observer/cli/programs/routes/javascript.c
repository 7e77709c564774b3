/* Node.js loads its launcher because of program_environment(), so the command stays as it is. */
#include "cli/programs/routes/route.h"

#include "base/comma_list.h"

/* A path may name the user's own executable, which is often called "node". */
static bool accepts(const char *const *argv, bool simulated)
{
    (void)simulated;
    return comma_list_matches("node,nodejs", argv[0]);
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    return route_direct.prepare(argv, simulated, why, why_size);
}

static const char *find_obstacle(void)
{
    return route_has_tool("node") ? NULL : "Install Node.js 18 or later.";
}

const struct route route_javascript = {"JavaScript", accepts, prepare, find_obstacle};
