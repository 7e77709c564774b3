/* `go run` is compiled once. For the simulator, the result is a WASI module, unless the program
 * speaks the step protocol itself. */
#include "cli/programs/routes/route.h"

#include "base/comma_list.h"
#include "cluster/program.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The exit codes of starters/launchers/build_go.sh. */
enum go_build { GO_BUILT, GO_BROKEN, GO_TOO_OLD = 10, GO_NOT_PORTABLE };

static bool go_flag_has_value(const char *flag)
{
    return comma_list_matches("C,p,asmflags,buildmode,compiler,gcflags,ldflags,mod,modfile,overlay,"
                              "pgo,pkgdir,tags,toolexec",
                              flag + strspn(flag, "-"));
}

/* Counts the arguments of `go run` that belong to the build: the flags, and then a package or a
 * list of files. The remaining arguments belong to the program. */
static size_t count_go_build_arguments(const char *const *words)
{
    size_t flags = 0, files = 0;
    while (words[flags] && words[flags][0] == '-')
        flags += words[flags + 1] && go_flag_has_value(words[flags]) ? 2 : 1;
    while (words[flags + files] && word_ends_with(words[flags + files], ".go"))
        files++;
    return flags + (files == 0 && words[flags] ? 1 : files);
}

static const char *describe_go_error(int code)
{
    if (code == GO_TOO_OLD)
        return "this version of Go cannot build for WASI, which the simulator needs unless the "
               "program uses Orrery's library. Install Go 1.21 or later, or run the test with "
               "--real and without --seeds or --sim";
    if (code == GO_NOT_PORTABLE)
        return "the program cannot be simulated, because it does not build for WASI (GOOS=wasip1). "
               "Remove what the errors above name, or run the test with --real and without --seeds "
               "or --sim";
    return "Go could not build the program. Fix the errors above";
}

/* Returns the descriptor of the compiled program, or -1. */
static int build_go(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    char script[PATH_MAX];
    char **go = program_resolve((const char *[]){argv[0], NULL}, why, why_size);
    if (!go)
        return -1;
    route_launcher_path("build_go.sh", script);
    const char *const head[] = {"bash", script, simulated ? "simulated" : "real", go[0], NULL};
    char **command = argv_concat(head, argv + 2, count_go_build_arguments(argv + 2));
    if (isatty(STDERR_FILENO))
        (void)fputs("Building the Go program...\n", stderr);
    int fd = -1;
    int code = route_run_builder(command, &fd);
    program_argv_free(command);
    program_argv_free(go);
    if (code == GO_BUILT)
        return fd;
    if (code < 0)
        (void)snprintf(why, why_size, "cannot start bash to build the program: %s",
                       strerror(-code));
    else
        (void)snprintf(why, why_size, "%s", describe_go_error(code));
    return -1;
}

static bool accepts(const char *const *argv, bool simulated)
{
    (void)simulated;
    argv += argv_count_env(argv);
    return strcmp(basename(argv[0]), "go") == 0 && argv[1] && strcmp(argv[1], "run") == 0;
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    static int built = -1;
    char path[64];
    if (argv_count_env(argv) > 0) {
        (void)snprintf(
            why, why_size,
            "'env' cannot come before 'go run', because Orrery builds the program itself. "
            "Set the variables for Orrery instead, or pass arguments to the program");
        return NULL;
    }
    if (built < 0)
        built = build_go(argv, simulated, why, why_size);
    if (built < 0)
        return NULL;
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), built);
    const char *const *arguments = argv + 2 + count_go_build_arguments(argv + 2);
    char **command = argv_concat((const char *[]){path, NULL}, arguments, argv_count(arguments));
    char **prepared = route_prepare((const char *const *)command, simulated, why, why_size);
    program_argv_free(command);
    return prepared;
}

static const char *find_obstacle(void)
{
    char version[64] = "", minor[4] = "";
    FILE *go = popen("go env GOVERSION 2>/dev/null", "re");
    if (go && fgets(version, sizeof version, go))
        (void)sscanf(version, "go1.%3[0-9]", minor);
    if (go)
        (void)pclose(go);
    if (!*version)
        return "Install Go 1.21 or later.";
    if (*minor && strtol(minor, NULL, 10) < 21)
        return "Install Go 1.21 or later, unless the program uses Orrery's library.";
    return route_wasi.find_obstacle();
}

const struct route route_go = {"Go (go run)", accepts, prepare, find_obstacle};
