/* Python loads its launcher because of program_environment(), so the command stays as it is. This
 * route only helps the interpreter to find the user's modules. */
#include "cli/programs/routes/route.h"

#include "base/check.h"
#include "base/comma_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* `python3 -m NAME` searches the current folder, but each node runs in a folder of its own. */
static void expose_python_modules(const char *const *argv)
{
    static bool exposed;
    char here[PATH_MAX], *path;
    size_t i = 1;
    while (argv[i] && strncmp(argv[i], "-m", 2) != 0 && strcmp(argv[i], "-um") != 0)
        i++;
    if (exposed || !argv[i] || strncmp(basename(argv[0]), "py", 2) != 0 ||
        !getcwd(here, sizeof here))
        return;
    const char *others = getenv("PYTHONPATH");
    CHECK(asprintf(&path, "%s%s%s", here, others ? ":" : "", others ? others : "") >= 0);
    exposed = setenv("PYTHONPATH", path, 1) == 0;
    free(path);
}

/* `uv run python` looks for its project in the current folder too. */
static void expose_uv_project(const char *const *argv)
{
    char here[PATH_MAX];
    if (strcmp(basename(argv[0]), "uv") != 0 || !getcwd(here, sizeof here))
        return;
    size_t i = 1;
    while (argv[i] && strncmp(argv[i], "python", 6) != 0 && !word_ends_with(argv[i], ".py"))
        i++;
    if (!argv[i] ||
        !word_ends_with(argv[i], ".py")) /* Otherwise, uv starts from the script's folder. */
        (void)setenv("UV_PROJECT", here, 0);
}

static bool accepts(const char *const *argv, bool simulated)
{
    const char *name = basename(argv[0]);
    (void)simulated;
    return strncmp(name, "python", 6) == 0 || strncmp(name, "pypy", 4) == 0 ||
           comma_list_matches("py,uv", name);
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    expose_python_modules(argv);
    expose_uv_project(argv);
    return route_direct.prepare(argv, simulated, why, why_size);
}

static const char *find_obstacle(void)
{
    return route_has_tool("python3") ? NULL : "Install Python 3.";
}

const struct route route_python = {"Python", accepts, prepare, find_obstacle};
