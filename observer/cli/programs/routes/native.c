/* An ordinary executable, such as a Rust program or the JVM, runs under the launcher in native/.
 * An executable that speaks the step protocol, or starts a program that does, must not take this
 * route, because its seeds would then give other runs.
 *
 * The launcher cannot start another process, so a wrapper such as a script runs once beforehand.
 * The launcher then gets the program, the variables and the folder that it chose. A plain `env`
 * command is read instead, because that needs no ptrace(). */
#include "cli/programs/routes/route.h"
#include "cli/programs/routes/wrapper.h"

#include "base/check.h"
#include "base/comma_list.h"
#include "cluster/native_launcher.h"
#include "cluster/program.h"
#include "sim/program/program_file.h"
#include "sim/program/program_pipes.h"
#include "sim/program/program_process.h"

#include <stdio.h>
#include <stdlib.h>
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

static bool is_shell(const char *path)
{
    return comma_list_matches("sh,dash,bash,zsh,ksh,ash,busybox", basename(path));
}

static bool is_prefix_command(const char *path)
{
    return comma_list_matches("env,nice,nohup,stdbuf", basename(path));
}

/* A script without `exec` runs its program as a child, so there is no point in trying it. */
static bool is_wrapper(const struct started_program *p)
{
    if (is_prefix_command(p->argv[0]))
        return true;
    for (char **word = p->argv + 1; is_shell(p->executable) && *word; word++)
        if (strstr(*word, "exec ") || program_file_contains(*word, "exec "))
            return true;
    return false;
}

static bool any_contains(char *const *words, const char *text)
{
    for (; *words; words++)
        if (strstr(*words, text) && strncmp(*words, "PWD=", 4) != 0 &&
            strncmp(*words, "OLDPWD=", 7) != 0)
            return true;
    return false;
}

static void set_prefixed(const char *prefix, const char *variable, const char *value)
{
    char *name;
    CHECK(asprintf(&name, "%s%.*s", prefix, (int)strcspn(variable, "="), variable) >= 0);
    (void)setenv(name, value, 1);
    free(name);
}

/* Only the launcher reads these variables, so the wrapper's changes do not affect Orrery. */
static void pass_to_launcher(const struct started_program *p, const char *trial_folder)
{
    char **ours = argv_concat((const char *const *)environ, NULL, 0);
    for (char **variable = p->environment; *variable; variable++)
        if (environment_differs(*variable) && !strstr(*variable, trial_folder))
            set_prefixed(NATIVE_SET_PREFIX, *variable, strchr(*variable, '=') + 1);
    for (char **variable = ours; *variable; variable++)
        if (!environment_find(p->environment, *variable))
            set_prefixed(NATIVE_UNSET_PREFIX, *variable, "");
    if (strcmp(p->folder, trial_folder) != 0)
        (void)setenv(NATIVE_FOLDER, p->folder, 1);
    program_argv_free(ours);
}

/* Returns the command that a wrapper starts, or NULL. Each node has a folder of its own, so a
 * wrapper that uses its current folder cannot be run once for all of them. */
static char **unwrap(const char *const *argv)
{
    char pattern[PATH_MAX], folder[PATH_MAX], **command = NULL;
    const char *temporary = getenv("TMPDIR");
    struct started_program p = {0};
    (void)snprintf(pattern, sizeof pattern, "%s/orrery-node-XXXXXX",
                   temporary && *temporary == '/' ? temporary : "/tmp");
    if (!mkdtemp(pattern))
        return NULL;
    bool found =
        realpath(pattern, folder) &&
        wrapper_follow(argv, &(struct wrapper_options){is_wrapper, folder}, &p) == WRAPPER_FOUND;
    const bool left_nothing = rmdir(pattern) == 0;
    if (found && left_nothing && !is_shell(p.executable) && !any_contains(p.argv, folder) &&
        !any_contains(p.environment, folder)) {
        pass_to_launcher(&p, folder);
        (void)setenv(NATIVE_NAME, p.argv[0], 1);
        command = argv_concat((const char *[]){p.executable, NULL}, (const char *const *)p.argv + 1,
                              argv_count((const char *const *)p.argv + 1));
    }
    program_folder_empty(pattern);
    (void)rmdir(pattern);
    started_program_free(&p);
    return command;
}

static bool may_be_wrapper(const char *path)
{
    return !program_file_is_executable(path) || is_shell(path) || is_prefix_command(path);
}

/* Returns the executable's command from `env NAME=VALUE... EXECUTABLE`, or NULL for any other form.
 */
static char **read_env_command(const char *const *argv)
{
    char executable[PATH_MAX];
    const size_t end = argv_count_env(argv);
    if (end == 0)
        return NULL;
    const char *const *command = argv + end;
    if (command[0] && command[1] && strcmp(basename(command[0]), PROGRAM_RELAY) == 0 &&
        strcmp(command[1], PROGRAM_RELAY_OPTION) == 0)
        command += 2;
    if (!command[0] || command[0][0] != '/' || may_be_wrapper(command[0]) ||
        !realpath(command[0], executable))
        return NULL;
    for (size_t i = 1; i < end; i++)
        if (environment_differs(argv[i]) || strncmp(argv[i], "TMPDIR=", strlen("TMPDIR=")) == 0)
            set_prefixed(NATIVE_SET_PREFIX, argv[i], strchr(argv[i], '=') + 1);
    (void)setenv(NATIVE_NAME, command[0], 1);
    return argv_concat((const char *[]){executable, NULL}, command + 1, argv_count(command + 1));
}

/* Returns the executable's command if it needs the launcher, and otherwise NULL. */
static char **find_ordinary_program(const char *const *argv)
{
    char why[STEP_WHY_MAX];
    char **command = read_env_command(argv);
    if (!command && may_be_wrapper(argv[0]))
        command = unwrap(argv);
    if (!command && program_file_is_executable(argv[0]))
        command = argv_concat(argv, NULL, 0);
    if (command && !route_python.accepts((const char *const *)command, true) &&
        !program_file_contains(command[0], "ORRERY_STEP") &&
        (waits_silently((const char *const *)command) ||
         program_pipes_greet(argv, why) == GREETING_MISSING))
        return command;
    program_argv_free(command);
    return NULL;
}

/* The command is remembered, because finding it starts the program. */
static char **ordinary_program;

static bool accepts(const char *const *argv, bool simulated)
{
    static bool known;
    char why[WHY_SIZE], **resolved = NULL;
    if (simulated && !known && (resolved = program_resolve(argv, why, sizeof why))) {
        ordinary_program = find_ordinary_program((const char *const *)resolved);
        known = true;
    }
    program_argv_free(resolved);
    return simulated && ordinary_program;
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    const bool checks_races = program_file_contains(ordinary_program[0], "__tsan_init");
    if (checks_races || program_file_contains(ordinary_program[0], "__msan_init")) {
        (void)snprintf(
            why, why_size,
            "a program that is built with %s cannot run in the simulator, because it needs its own "
            "memory layout. Build it without the sanitizer, or use real processes (--real)",
            checks_races ? "ThreadSanitizer" : "MemorySanitizer");
        return NULL;
    }
    char **resolved = route_direct.prepare(argv, simulated, why, why_size);
    char **command = resolved ? under_launcher(NULL, (const char *const *)ordinary_program) : NULL;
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
