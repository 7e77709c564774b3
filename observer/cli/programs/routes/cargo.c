/* `cargo run` runs once, up to the point where Cargo starts the program. The nodes then run what
 * Cargo would have run, with its variables and with the runner that the user has configured.
 *
 * Orrery learns that command by giving Cargo a runner that only prints it. A runner of the user's
 * would take precedence, so Cargo is then followed with ptrace() instead. */
#include "cli/programs/routes/route.h"
#include "cli/programs/routes/wrapper.h"

#include "base/bytes.h"
#include "base/comma_list.h"
#include "cluster/program.h"
#include "sim/program/program_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Cargo sets this variable only for the program, and not for itself. */
static const char marker[] = "CARGO_PKG_NAME";

/* This runner prints its variables, an empty word and its arguments. A quiet build still shows the
 * compiler's messages, but does not mention the runner. */
static const char printing_runner[] =
    "target.'cfg(all())'.runner=['sh', '-c', "
    "'cat /proc/$$/environ && printf \"%s\\0\" \"\" \"$@\"', 'sh']";
static const char *const printing_settings[] = {
    "--config", printing_runner, "--config", "term.quiet=true", "--config", "term.verbose=false"};

/* Returns the index of the subcommand, which may follow `env`, a toolchain and Cargo's options. */
static size_t find_subcommand(const char *const *argv)
{
    size_t i = argv_count_env(argv) + 1;
    while (argv[i] && (argv[i][0] == '+' || argv[i][0] == '-'))
        i += argv[i + 1] && comma_list_matches("--color,--config,-C,-Z", argv[i]) ? 2 : 1;
    return i;
}

static bool configuration_mentions_runner(const char *folder, const char *subfolder)
{
    static const char *const names[] = {"config.toml", "config"};
    for (size_t i = 0; folder && i < sizeof names / sizeof *names; i++) {
        char path[PATH_MAX + 32];
        (void)snprintf(path, sizeof path, "%s%s/%s", folder, subfolder, names[i]);
        if (program_file_contains(path, "runner"))
            return true;
    }
    return false;
}

/* Looks wherever Cargo looks for its configuration. A false alarm does no harm. */
static bool may_have_runner(const char *const *argv)
{
    char folder[PATH_MAX];
    for (; *argv && strcmp(*argv, "--") != 0; argv++)
        if (strncmp(*argv, "--config", strlen("--config")) == 0 || strstr(*argv, "_RUNNER="))
            return true;
    for (char **variable = environ; *variable; variable++)
        if (strncmp(*variable, "CARGO_TARGET_", strlen("CARGO_TARGET_")) == 0 &&
            strstr(*variable, "_RUNNER="))
            return true;
    for (char *end = getcwd(folder, sizeof folder) ? strchr(folder, '\0') : NULL; end;
         end = strrchr(folder, '/')) {
        *end = '\0';
        if (configuration_mentions_runner(folder, "/.cargo"))
            return true;
    }
    return configuration_mentions_runner(getenv("CARGO_HOME"), "") ||
           configuration_mentions_runner(getenv("HOME"), "/.cargo");
}

static bool is_still_cargo(const struct started_program *p)
{
    return !environment_find(p->environment, marker);
}

/* Splits the output of the printing runner at its first empty word. */
static bool read_printed_program(int fd, struct started_program *found)
{
    char path[64];
    size_t n = 0;
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    char **words = wrapper_read_words(path);
    while (words[n] && *words[n])
        n++;
    const bool complete = words[n] && words[n + 1];
    if (complete) {
        found->environment = argv_concat((const char *[]){NULL}, (const char *const *)words, n);
        found->argv = argv_concat((const char *const *)words + n + 1, NULL, 0);
    }
    program_argv_free(words);
    return complete && !is_still_cargo(found);
}

static enum wrapper_result follow_by_printing(const char *const *argv,
                                              struct started_program *found)
{
    const size_t n_head = find_subcommand(argv) + 1;
    char **head = argv_concat((const char *[]){NULL}, argv, n_head);
    char **options = argv_concat((const char *const *)head, printing_settings,
                                 sizeof printing_settings / sizeof *printing_settings);
    char **command =
        argv_concat((const char *const *)options, argv + n_head, argv_count(argv + n_head));
    int fd = -1;
    enum wrapper_result result = WRAPPER_FAILED;
    if (route_run_builder(command, &fd) == 0) {
        result = read_printed_program(fd, found) ? WRAPPER_FOUND : WRAPPER_ENDED;
        close(fd);
    }
    program_argv_free(head);
    program_argv_free(options);
    program_argv_free(command);
    return result;
}

static void add_word(struct buf *words, const char *word)
{
    buf_append(words, bytes_of((const void *)&word, sizeof word));
}

/* Returns `env` with Cargo's variables and its command. Orrery runs a WASI module by itself. */
static char **make_command(const struct started_program *p, char *why, size_t why_size)
{
    const char *const *argv = (const char *const *)p->argv;
    for (const char *const *word = argv; *word; word++)
        if (word_ends_with(*word, ".wasm") && strstr(*word, "/wasm32-"))
            return argv_concat(word, NULL, 0);
    char **program = program_resolve(argv, why, why_size);
    if (!program)
        return NULL;
    struct buf words = {0};
    add_word(&words, "env");
    for (char **variable = p->environment; *variable; variable++)
        if (environment_differs(*variable))
            add_word(&words, *variable);
    char **command = program_after_env((const char *const *)(void *)words.base,
                                       words.len / sizeof(char *), program);
    buf_free(&words);
    program_argv_free(program);
    return command;
}

/* Builds the program, and returns the command that Cargo would have run. */
static char **build(const char *const *argv, char *why, size_t why_size)
{
    struct started_program started = {0};
    char **cargo =
        program_resolve((const char *[]){argv[argv_count_env(argv)], NULL}, why, why_size);
    if (!cargo)
        return NULL;
    program_argv_free(cargo);
    (void)fputs("Building the Rust program...\n", stderr);
    (void)unsetenv(marker); /* Orrery itself may have been started by Cargo. */
    const bool suspects_runner = may_have_runner(argv);
    const bool traces = suspects_runner && wrapper_can_trace();
    const enum wrapper_result result =
        traces ? wrapper_follow(argv, &(struct wrapper_options){is_still_cargo, NULL}, &started)
               : follow_by_printing(argv, &started);
    char **built = result == WRAPPER_FOUND ? make_command(&started, why, why_size) : NULL;
    if (result == WRAPPER_FAILED)
        (void)snprintf(why, why_size, "Cargo could not build the program. Fix the errors above%s",
                       suspects_runner && !traces
                           ? ". If you have configured a runner, remove it, because Orrery can "
                             "follow it only with ptrace(), which this machine forbids"
                           : "");
    else if (result != WRAPPER_FOUND)
        (void)snprintf(why, why_size, "%s. Run 'cargo build', and give the path of the result",
                       suspects_runner && !traces
                           ? "Orrery needs ptrace() to follow the runner in Cargo's "
                             "configuration, but this machine forbids it"
                           : "Cargo did not name an executable");
    started_program_free(&started);
    return built;
}

static bool accepts(const char *const *argv, bool simulated)
{
    (void)simulated;
    const char *subcommand = argv[find_subcommand(argv)];
    return strcmp(basename(argv[argv_count_env(argv)]), "cargo") == 0 && subcommand &&
           comma_list_matches("run,r", subcommand);
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    static char **built;
    if (!built)
        built = build(argv, why, why_size);
    return built ? route_prepare((const char *const *)built, simulated, why, why_size) : NULL;
}

static const char *find_obstacle(void)
{
    return route_has_tool("cargo") ? NULL : "Install Rust 1.63 or later, with Cargo.";
}

const struct route route_cargo = {"Rust (cargo run)", accepts, prepare, find_obstacle};
