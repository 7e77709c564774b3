/* `cargo run` is compiled once, and the nodes run the resulting executable. */
#include "cli/programs/routes/route.h"

#include "base/bytes.h"
#include "base/comma_list.h"
#include "cluster/program.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Cargo passes the executable and its arguments to a runner. This one only prints them, so Cargo
 * itself decides which binary the command means and which words are the program's arguments. A
 * quiet build still shows the compiler's messages, but does not mention the runner. */
static const char *const settings[] = {"--config", "target.'cfg(all())'.runner=['printf', '%s\\0']",
                                       "--config", "term.quiet=true"};

/* Returns the index of the subcommand, which may follow a toolchain and Cargo's own options. */
static size_t find_subcommand(const char *const *argv)
{
    size_t i = 1;
    while (argv[i] && (argv[i][0] == '+' || argv[i][0] == '-'))
        i += argv[i + 1] && comma_list_matches("--color,--config,-C,-Z", argv[i]) ? 2 : 1;
    return i;
}

/* Returns the words in a file in which each word ends with a zero byte, or NULL if it has none. */
static char **read_words(int fd)
{
    struct buf text = {0}, words = {0};
    ssize_t n;
    do {
        buf_reserve(&text, PATH_MAX);
        n = pread(fd, text.base + text.len, PATH_MAX, (off_t)text.len);
        text.len += n > 0 ? (size_t)n : 0;
    } while (n > 0);
    size_t count = 0;
    for (const uint8_t *word = text.base, *end;
         (end = memchr(word, 0, text.len - (size_t)(word - text.base))); word = end + 1, count++)
        buf_append(&words, bytes_of((const void *)&word, sizeof word));
    char **command =
        count ? argv_concat((const char *[]){NULL}, (const char *const *)(void *)words.base, count)
              : NULL;
    buf_free(&text);
    buf_free(&words);
    return command;
}

/* Builds the program, and returns the command that Cargo would have run. */
static char **build(const char *const *argv, char *why, size_t why_size)
{
    char **cargo = program_resolve((const char *[]){argv[0], NULL}, why, why_size);
    if (!cargo)
        return NULL;
    program_argv_free(cargo);
    size_t n_head = find_subcommand(argv) + 1;
    char **head = argv_concat((const char *[]){NULL}, argv, n_head);
    char **options =
        argv_concat((const char *const *)head, settings, sizeof settings / sizeof *settings);
    char **command =
        argv_concat((const char *const *)options, argv + n_head, argv_count(argv + n_head));
    (void)fputs("Building the Rust program...\n", stderr);
    int fd = -1;
    int code = route_run_builder(command, &fd);
    char **built = code == 0 ? read_words(fd) : NULL;
    if (code < 0)
        (void)snprintf(why, why_size, "cannot start Cargo: %s", strerror(-code));
    else if (code > 0)
        (void)snprintf(why, why_size, "Cargo could not build the program. Fix the errors above");
    else if (!built)
        (void)snprintf(why, why_size,
                       "Cargo did not name an executable. Run 'cargo build', and give the path of "
                       "the result");
    if (fd >= 0)
        close(fd);
    program_argv_free(head);
    program_argv_free(options);
    program_argv_free(command);
    return built;
}

static bool accepts(const char *const *argv, bool simulated)
{
    (void)simulated;
    const char *subcommand = argv[find_subcommand(argv)];
    return strcmp(basename(argv[0]), "cargo") == 0 && subcommand &&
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
