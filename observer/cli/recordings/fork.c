/* orrery fork FILE|RUN --at WHEN: the past of a simulated run, and another future. */
#include "cli/common/cli.h"
#include "cli/common/client.h"
#include "cli/common/headless_replay.h"
#include "cli/common/page.h"
#include "cli/programs/node_command.h"

#include "cluster/program.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "course/replay.h"
#include "output/output.h"
#include "runs/fork.h"
#include "session/past.h"
#include "sim/program/program_pipes.h"
#include "timeline/schema/text.h"
#include "timeline/view/view.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static struct {
    const char *at, *record;
    struct opt_list commands;
    uint64_t port;
    bool headless, no_open, no_record, json;
    double length_ns;
    struct sim_programs *programs; /* From the command line after "--", or NULL. */
} given = {.port = PAGE_NO_PORT, .length_ns = 10e9};

const struct opt fork_opts[] = {
    {"--at", OPT_TEXT, &given.at, "EVENT|TIME",
     "Branch at this time (such as 2.5s) or at this event (such as e1323). If the event is a "
     "command, the fork starts just before it."},
    {"--command", OPT_LIST, &given.commands, "COMMAND",
     "Command to run at that point, such as 'kill n2' (repeatable)"},
    {"--headless", OPT_FLAG, &given.headless, NULL,
     "Run without a browser and report where the two runs diverge"},
    {"--for", OPT_TIME, &given.length_ns, "DURATION",
     "With --headless, continue for this long after the branch point (default: 10s)"},
    {"--record", OPT_TEXT, &given.record, "FILE", "Write the recording to this file"},
    {"--no-record", OPT_FLAG, &given.no_record, NULL, "Do not record the run"},
    {"--port", OPT_WHOLE, &given.port, "NUMBER",
     "Port for the web page (default: the first free port, starting at 7400)"},
    PAGE_ADDRESS_OPTS,
    {"--no-open", OPT_FLAG, &given.no_open, NULL, "Print the page's URL without opening a browser"},
    {"--json", OPT_FLAG, &given.json, NULL,
     "Print the URL as JSON; with --headless, print the result as JSON"},
    {NULL, 0, NULL, NULL, NULL},
};

static void print_json(struct session *s, const struct past *past, int parted, uint64_t ordinal,
                       uint64_t ns)
{
    const Orrery__Forked *forked = past_forked(past);
    printf("{\"run\":");
    text_json_print(session_name(s));
    printf(",\"of\":");
    text_json_print(forked->run);
    printf(",\"at_ns\":%" PRIu64 ",\"parted\":", forked->at_ns);
    if (parted == PAST_PARTED)
        printf("{\"event\":%" PRIu64 ",\"ns\":%" PRIu64 "}", ordinal, ns);
    else
        printf("null");
    printf(",\"other_digits\":%" PRIu64 ",\"recording\":", past_figures(past));
    text_json_print(session_recording(s));
    puts("}");
}

static void print_words(struct session *s, const struct past *past, int parted, uint64_t ordinal,
                        uint64_t ns)
{
    const Orrery__Forked *forked = past_forked(past);
    uint64_t figures = past_figures(past);
    if (parted == PAST_PARTED && ns < forked->at_ns)
        printf("%s differs from %s before the branch point, so the program has changed or is not "
               "deterministic",
               session_name(s), forked->run);
    else
        printf("%s is identical to %s up to %.6f s", session_name(s), forked->run,
               (double)forked->at_ns / 1e9);
    if (figures > 0)
        printf(", except for the last digits of %" PRIu64 " floating-point values", figures);
    puts(".");
    if (parted == PAST_PARTED)
        printf("The runs diverge at e%" PRIu64 ", at %.6f s.\n", ordinal, (double)ns / 1e9);
    else if (parted == PAST_ALONE)
        wrap_printf("The runs do not diverge before the readable part of %s ends at %.6f s.\n",
                    forked->run, (double)ns / 1e9);
    else
        printf("The runs do not diverge.\n");
    if (session_recording(s)[0])
        cli_say_recorded(session_recording(s));
}

static void tell(struct session *s, const struct past *past)
{
    uint64_t ordinal, ns;
    int parted = past_parted(past, &ordinal, &ns);
    (given.json ? print_json : print_words)(s, past, parted, ordinal, ns);
}

static int run_headless(const Orrery__Fork *wish, const char *path)
{
    char why[600];
    struct session_options options = {
        .recording = given.record, .no_recording = given.no_record, .programs = given.programs};
    const struct headless_replay_options lived = {wish->line, given.length_ns, NULL, tell};
    struct fork *fork = fork_new(NULL, wish, path, &options, why, sizeof why);
    if (!fork)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    int code = headless_replay_run(&lived, &options);
    fork_free(fork);
    return code;
}

static int in_page(const Orrery__Fork *wish, const char *path)
{
    char why[200];
    Orrery__Open open = ORRERY__OPEN__INIT;
    open.fork = (Orrery__Fork *)(uintptr_t)wish;
    if (!page_port_ok(given.port, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    const struct page_wish page = {.port = given.port,
                                   .no_open = given.no_open,
                                   .json = given.json,
                                   .open = &open,
                                   .own = {.fork = path,
                                           .programs = given.programs,
                                           .recording = given.record,
                                           .no_recording = given.no_record}};
    return page_serve(&page);
}

/* Where a run that is on records itself; NULL after it was said what is wrong. */
static const char *recording_of(const char *run)
{
    static char path[PATH_ROOM];
    static struct client client;
    char why[600];
    if (!client_open(&client, run, why, sizeof why)) {
        cli_fail(0, "%s", why);
        return NULL;
    }
    Orrery__StatusAsk status = ORRERY__STATUS_ASK__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    ask.kind_case = ORRERY__ASK__KIND_STATUS;
    ask.status = &status;
    Orrery__Tell *tell = client_ask(&client, &ask) ? client_hear(&client) : NULL;
    path[0] = 0;
    if (tell && tell->kind_case == ORRERY__TELL__KIND_STATUS)
        snprintf(path, sizeof path, "%s", tell->status->recording);
    if (tell)
        orrery__tell__free_unpacked(tell, NULL);
    client_close(&client);
    if (!path[0])
        cli_fail(0,
                 "%s is not being recorded, so it cannot be forked from the command line; fork it "
                 "from its page instead",
                 run);
    return path[0] ? cli_recording(path) : NULL;
}

static bool read_at(Orrery__Fork *fork)
{
    double ns;
    if (!given.at)
        return false;
    if (given.at[0] == 'e')
        return whole_parse(given.at + 1, &fork->event) && fork->event > 0;
    if (!duration_parse(given.at, &ns) || ns < 0 || ns > 1e18)
        return false;
    fork->at_ns = (uint64_t)ns;
    return true;
}

static int run_fork(const Orrery__Fork *fork, const char *path, const char *const *command)
{
    char why[600];
    char **program = command ? node_command_prepare(command, true, why, sizeof why) : NULL;
    if (command && !program)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    given.programs = program ? program_pipes_new((const char *const *)program) : NULL;
    int code = given.headless ? run_headless(fork, path) : in_page(fork, path);
    if (program) {
        program_pipes_free(given.programs);
        program_argv_free(program);
    }
    return code;
}

/* A "--" that comes before the recording only ends the flags. */
static int program_position(int argc, char **argv)
{
    for (int i = 2; i < argc; i++) {
        struct opt_words words;
        char why[400];
        if (strcmp(argv[i], "--") == 0 &&
            options_parse(fork_opts, i, argv, 1, &words, why, sizeof why) && words.n == 1)
            return i;
    }
    return argc;
}

int fork_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[400];
    Orrery__Fork fork = ORRERY__FORK__INIT;
    int end = program_position(argc, argv);
    if (!options_parse(fork_opts, end, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (words.n == 0)
        return cli_bad_usage(
            c, wrap_commands("fork needs a recording or the name of a run; 'orrery recordings' "
                             "and 'orrery runs' list them"));
    if (!read_at(&fork))
        return cli_bad_usage(c, "fork needs a branch point, such as --at e1323 or --at 2.5s");
    fork.line = headless_replay_join(&given.commands);
    const char *path = cli_recording(words.words[0]);
    if (access(path, F_OK) < 0 && run_name_ok(path) && !(path = recording_of(path)))
        return EXIT_BAD_USAGE;
    output_protect_input(path);
    struct timeline *t = timeline_open(path, why, sizeof why);
    if (t && timeline_damage(t))
        cli_fail(0, "%s", timeline_damage(t));
    const bool repeatable = !t || replay_check_repeatable(t, why, sizeof why);
    timeline_free(t);
    if (!repeatable)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    return run_fork(&fork, path, end + 1 < argc ? (const char *const *)argv + end + 1 : NULL);
}
