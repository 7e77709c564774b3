/* An ordinary executable, such as a Rust program or the JVM, runs under the launcher in native/.
 * An executable that speaks the step protocol, or starts a program that does, must not take this
 * route, because its seeds would then give other runs. */
#include "cli/programs/routes/route.h"

#include "cluster/native_launcher.h"
#include "cluster/program.h"
#include "sim/program/program_file.h"
#include "sim/program/program_pipes.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* The simulator waits this long for a greeting. */
#define GREETING_DEADLINE (2 * NSEC_PER_S)

enum { WHY_SIZE = 400 };

/* Returns the launcher's command for a resolved command. `option` may be NULL. */
static char **under_launcher(const char *option, const char *const *argv)
{
    char path[PATH_MAX] = "", launcher[PATH_MAX + sizeof NATIVE_LAUNCHER];
    char *slash = readlink("/proc/self/exe", path, sizeof path - 1) > 0 ? strrchr(path, '/') : NULL;
    (void)snprintf(launcher, sizeof launcher, "%.*s/" NATIVE_LAUNCHER,
                   slash ? (int)(slash - path) : 0, path);
    return argv_concat((const char *[]){launcher, option, NULL}, argv, argv_count(argv));
}

/* Runs the program under the launcher without any input, and returns whether it only waits. This
 * takes milliseconds, whereas a real process would have to stay silent for seconds. */
static bool waits_silently(const char *const *argv)
{
    char **command = under_launcher(NATIVE_PROBE, argv);
    struct sim_programs *programs = program_pipes_new((const char *const *)command);
    struct sim_program *p = programs->start(programs, NULL);
    struct program_step step = {0};
    bool silent = true;
    while (silent && step.wake <= GREETING_DEADLINE) {
        programs->step(p, &(struct program_input){.now = step.wake}, &step);
        silent = step.end == STEP_DONE && step.lines.len == 0;
    }
    programs->stop(programs, p);
    program_pipes_free(programs);
    program_argv_free(command);
    return silent;
}

static bool needs_launcher(const char *const *argv)
{
    if (!program_file_is_executable(argv[0]) || program_file_contains(argv[0], "ORRERY_STEP"))
        return false;
    char why[STEP_WHY_MAX];
    return waits_silently(argv) || program_pipes_greet(argv, why) == GREETING_MISSING;
}

/* The answer is remembered, because finding it starts the program. */
static bool accepts(const char *const *argv, bool simulated)
{
    static bool known, accepted;
    char why[WHY_SIZE], **resolved = NULL;
    if (simulated && !known && (resolved = program_resolve(argv, why, sizeof why))) {
        accepted = needs_launcher((const char *const *)resolved);
        known = true;
    }
    program_argv_free(resolved);
    return simulated && accepted;
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    char **resolved = route_direct.prepare(argv, simulated, why, why_size);
    char **command = resolved ? under_launcher(NULL, (const char *const *)resolved) : NULL;
    program_argv_free(resolved);
    if (!command || access(command[0], X_OK) == 0)
        return command;
    (void)snprintf(why, why_size,
                   "the simulator needs '%.200s' for this program, but it is missing. Install "
                   "Orrery again",
                   command[0]);
    program_argv_free(command);
    return NULL;
}

/* The launcher checks the machine before it greets, and it loads the program only afterward. */
static const char *find_obstacle(void)
{
    static char obstacle[STEP_WHY_MAX + 20];
    char why[STEP_WHY_MAX], **command = under_launcher(NULL, (const char *[]){"none", NULL});
    enum greeting greeting = program_pipes_greet((const char *const *)command, why);
    program_argv_free(command);
    (void)snprintf(obstacle, sizeof obstacle, "Such a program %s",
                   *why ? why : "cannot be simulated, because " NATIVE_LAUNCHER " does not start.");
    return greeting == GREETING_RECEIVED ? NULL : obstacle;
}

const struct route route_native = {"Executables and Java", accepts, prepare, find_obstacle};
