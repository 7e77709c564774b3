/* orrery debug FILE EVENT -- COMMAND: replays one node twice. The first replay checks that the
 * program still behaves as recorded, and the second runs under a debugger or a tracer. */
#include "cli/common/cli.h"
#include "cli/programs/dashes.h"
#include "cli/programs/debug_trace.h"
#include "cli/programs/debuggers.h"
#include "cli/programs/latest_test.h"
#include "cli/programs/node_command.h"
#include "cli/programs/try_leads.h"
#include "course/try_notice.h"
#include "course/try_triggers.h"

#include "check/checker.h"
#include "check/try_traits.h"
#include "cluster/program.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "sim/program/program_pipes.h"
#include "source.pb-c.h"
#include "timeline/program_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { EVENTS_MAX = 64, PRINTS_BEFORE_DEBUGGER = 8, NEARBY_STEPS = 24, EVENT_WORD_SIZE = 32 };

static bool no_debugger, trace;

const struct opt debug_opts[] = {
    {"--no-debugger", OPT_FLAG, &no_debugger, NULL,
     "Only replay the node, and show what it prints up to the event"},
    {"--trace", OPT_FLAG, &trace, NULL,
     "List the lines that run and their values; EVENT may be a list (e7,e12), and e7+ adds the "
     "next steps"},
    {NULL, 0, NULL, NULL, NULL},
};

struct choice {
    uint64_t event;
    bool with_next_steps;
};

struct debug {
    struct words *printed; /* The steps that the trace has shown, also for earlier events. */
    struct replay replay;
    struct replay_pass pass;
    char **argv;
    struct buf earlier_prints, target_prints;
};

static double step_seconds(const struct replay *r, size_t step)
{
    return (double)r->steps[step].input.now / 1e9;
}

static void print_and_free(struct buf *text)
{
    if (text->len > 0)
        (void)fwrite(text->base, 1, text->len, stdout);
    buf_free(text);
}

static void show_print(void *ctx, size_t step, struct bytes line)
{
    struct debug *d = ctx;
    struct buf *into = step < d->replay.target ? &d->earlier_prints : &d->target_prints;
    if (step > d->replay.target)
        return;
    buf_printf(into, "%9.3f s  ", step_seconds(&d->replay, step));
    notice_put_text(line, into);
    buf_printf(into, "\n");
    if (no_debugger || !d->pass.launcher)
        print_and_free(&d->earlier_prints);
}

static void print_last_lines(struct buf *text)
{
    size_t start = text->len;
    for (int lines = 0; start > 0; start--) {
        lines += text->base[start - 1] == '\n';
        if (lines > PRINTS_BEFORE_DEBUGGER)
            break;
    }
    if (start > 0) {
        wrap_printf("To see what the program printed before these lines, add --no-debugger.\n");
        buf_consume(text, start);
    }
    print_and_free(text);
}

static void print_breakpoint_advice(const struct debug *d, enum debugger debugger)
{
    Orrery__SourceSite *site = replay_read_source(&d->pass);
    if (!site)
        return;
    const Orrery__SourceFrame *frame = site->frames[site->n_frames - 1];
    const char *path = frame->function->path, *extension = strrchr(path, '.');
    bool runs_this_language = !extension || strstr(extension, "js");
    for (char **word = d->argv; *word && !runs_this_language; word++)
        runs_this_language = strstr(basename(*word), extension) != NULL;
    printf("The debugger stops at the start of the step. ");
    if (debugger == DEBUGGER_PDB)
        printf("To run to line %u, type 'b %s:%u' and then 'c'.\n", frame->line, cli_clean(path),
               frame->line);
    else if (runs_this_language)
        printf("To run to line %u, type 'sb(\"%s\", %u)' and then 'c'.\n", frame->line,
               cli_clean(path), frame->line);
    else
        printf("It shows the compiled JavaScript, but --trace shows your source.\n");
    orrery__source_site__free_unpacked(site, NULL);
}

static void print_difference(struct debug *d)
{
    printf("Your program behaves differently than in the recording.\n");
    debug_print_step(&d->replay, d->replay.begin + d->pass.taken);
    print_and_free(&d->pass.difference);
    wrap_printf(
        "The replay ends with that step, because the later inputs depend on the old behavior.\n"
        "To test the changed program, run 'orrery try' again.\n");
}

/* Leaves the files of the earlier incarnations in the program's folder, and starts the debugger. */
static int start_debugger(struct debug *d, enum debugger debugger, size_t until)
{
    struct sim_programs *programs = d->pass.programs;
    replay_pass_free(&d->pass);
    d->pass = (struct replay_pass){
        .programs = programs, .untimed = true, .program = programs->start(programs, NULL)};
    if (!replay_advance(&d->replay, &d->pass, d->replay.incarnation)) {
        print_difference(d);
        return EXIT_RUN_FAILED;
    }
    replay_prepare_files(&d->pass, &d->replay.steps[d->replay.incarnation]);
    const char *folder = program_pipes_folder(d->pass.program);
    return trace ? debugger_trace(debugger, d->argv, &d->replay, until, folder, d->printed)
                 : debugger_run(debugger, d->argv, &d->replay, until, folder);
}

/* Adds the steps before a crash, or the next steps. Returns the words for the trace's heading. */
static const char *add_nearby_steps(struct replay *r, bool with_next_steps)
{
    if (r->steps[r->target].exited && r->target > r->incarnation + 1) {
        r->first_related = r->target > r->incarnation + NEARBY_STEPS ? r->target - NEARBY_STEPS
                                                                     : r->incarnation + 1;
        return ", with the steps before the crash";
    }
    if (with_next_steps && r->last_related + 1 < r->end) {
        r->last_related += NEARBY_STEPS;
        r->last_related = r->last_related < r->end ? r->last_related : r->end - 1;
        return ", and what the node did next";
    }
    if (r->after_disk)
        return ", starting with the step that used the disk";
    return r->first_related < r->last_related ? ", while the client was waiting" : "";
}

static int replay_and_trace(struct debug *d, bool with_next_steps)
{
    const struct replay *r = &d->replay;
    const char *advice = NULL, *extent = add_nearby_steps(&d->replay, with_next_steps);
    if (r->first_related == r->last_related && debug_was_printed(r, d->printed, r->target)) {
        printf("e%" PRIu64 " belongs to a step that is shown above.\n\n", r->event);
        return EXIT_DONE;
    }
    if (!replay_advance(r, &d->pass, r->last_related + 1)) {
        print_difference(d);
        return EXIT_RUN_FAILED;
    }
    enum debugger debugger = debugger_choose(d->pass.launcher, d->argv, &advice);
    if (debugger == DEBUGGER_NONE && !d->pass.launcher)
        return cli_fail(EXIT_BAD_USAGE, "%s", advice);
    printf("== e%" PRIu64 " on %s%s ==\n", r->event, timeline_lane(r->timeline, r->node), extent);
    return start_debugger(d, debugger, r->last_related + 1);
}

static bool has_adapter(struct timeline *t)
{
    const Orrery__Start *clients = timeline_start(t, run_program_nodes(timeline_info(t)) + 1);
    return clients && clients->n_instances &&
           try_traits(instance_setting(clients->instances[0], "workload"))->adapter;
}

/* With an adapter, an event may appear only in the step that ends a Save, which the solution never
 * sees. */
static void print_adapted_step(const struct replay *r)
{
    struct buf trigger = {0};
    try_triggers_put_one(r, true, &trigger);
    if (trigger.len == 0)
        try_triggers_put_recent_reply(r, &trigger);
    if (trigger.len == 0)
        wrap_printf("At %.3f s, %s runs without having received a new RPC or reply.\n",
                    step_seconds(r, r->target), timeline_lane(r->timeline, r->node));
    print_and_free(&trigger);
}

static int replay_and_debug(struct debug *d)
{
    const struct replay *r = &d->replay;
    bool same = replay_advance(r, &d->pass, r->end);
    size_t reached = r->begin + d->pass.taken;
    print_last_lines(&d->earlier_prints);
    if (d->pass.unsupported)
        return cli_fail(EXIT_BAD_USAGE, "%.*s", (int)d->pass.difference.len - 3,
                        (const char *)d->pass.difference.base + 2);
    if (same)
        wrap_printf("Replayed %zu step%s of %s. Its messages and events match the recording.\n",
                    d->pass.taken, d->pass.taken == 1 ? "" : "s",
                    timeline_lane(r->timeline, r->node));
    else
        print_difference(d);
    if (reached < r->target)
        return EXIT_RUN_FAILED;

    const char *advice = NULL;
    enum debugger debugger =
        no_debugger ? DEBUGGER_NONE : debugger_choose(d->pass.launcher, d->argv, &advice);
    putchar('\n');
    if (reached > r->target && has_adapter(r->timeline))
        print_adapted_step(r);
    else if (reached > r->target)
        debug_print_step(r, r->target);
    if (debugger == DEBUGGER_NONE)
        print_and_free(&d->target_prints);
    struct buf stack = {0};
    try_leads_put_source(r, &d->pass, &stack);
    print_and_free(&stack);
    if (debugger)
        print_breakpoint_advice(d, debugger);
    if (advice)
        wrap_printf("%s\n", advice);
    int code = debugger ? start_debugger(d, debugger, same ? reached : reached + 1) : EXIT_DONE;
    return code == EXIT_DONE && !same ? EXIT_RUN_FAILED : code;
}

/* Skips an event that does not belong to the program, and counts it in `skipped`. */
static int debug_event(struct timeline *t, struct choice choice, const char *const *program,
                       struct words *printed, size_t *skipped)
{
    struct debug d = {.printed = printed};
    char why[600];
    if (replay_open(&d.replay, t, choice.event, why, sizeof why))
        d.argv = node_command_prepare(program, true, why, sizeof why);
    if (!d.argv) {
        *skipped += d.replay.unrelated;
        if (d.replay.unrelated && trace)
            wrap_printf("The trace skips an event, because %s.\n\n", why);
        replay_free(&d.replay);
        return d.replay.unrelated ? EXIT_DONE : cli_fail(EXIT_BAD_USAGE, "%s", why);
    }
    struct sim_programs *programs = debugger_replay_programs(d.argv, &d.replay);
    d.pass = (struct replay_pass){
        .programs = programs, .untimed = true, .printed = trace ? NULL : show_print, .ctx = &d};
    int code = trace ? replay_and_trace(&d, choice.with_next_steps) : replay_and_debug(&d);
    buf_free(&d.target_prints);
    replay_pass_free(&d.pass);
    program_pipes_free(programs);
    program_argv_free(d.argv);
    replay_free(&d.replay);
    return code;
}

/* Parses a list such as "e7+,e12". Returns its length, or 0 if it is invalid. */
static size_t parse_events(const char *list, struct choice *events)
{
    for (size_t n = 0; n < EVENTS_MAX; list++) {
        char word[EVENT_WORD_SIZE];
        size_t length = strcspn(list, ",");
        events[n].with_next_steps = length > 0 && list[length - 1] == '+';
        (void)snprintf(word, sizeof word, "%.*s", (int)length - events[n].with_next_steps, list);
        if (!whole_parse(word + (word[0] == 'e'), &events[n].event) || events[n++].event == 0)
            break;
        list += length;
        if (!*list)
            return n;
    }
    return 0;
}

static int refuse_events(const char *list, const char *recording)
{
    struct buf path = {0};
    word_quote(recording, &path);
    cli_fail(0,
             "your program did not cause or handle %s. Choose a message, a restart or a log line "
             "of one of your nodes. To list the events, run: %s replay %.*s --all",
             list, cli_invocation(), (int)path.len, (const char *)path.base);
    buf_free(&path);
    return EXIT_BAD_USAGE;
}

/* Writes the event of the recording's failure. Returns false if it has none that can be replayed.
 */
static bool find_failure(struct timeline *t, char event[EVENT_WORD_SIZE])
{
    const uint64_t failure = try_leads_find_failure(t);
    (void)snprintf(event, EVENT_WORD_SIZE, "e%" PRIu64, failure);
    return failure != 0;
}

static int debug_events(const struct cli_command *c, struct timeline *t, const char *recording,
                        const char *list, const char *const *program)
{
    struct choice events[EVENTS_MAX];
    const size_t n = parse_events(list, events);
    if (n > 1 && !trace)
        return cli_bad_usage(c, "a debugger stops at one event, so choose one or add --trace");
    if (n == 0)
        return cli_fail(EXIT_BAD_USAGE, "'%.60s' is not an event; events are written like e874",
                        list);
    int code = EXIT_DONE;
    struct words printed;
    size_t skipped = 0;
    words_init(&printed);
    for (size_t i = 0; i < n && code == EXIT_DONE; i++)
        code = debug_event(t, events[i], program, &printed, &skipped);
    words_free(&printed);
    return skipped == n ? refuse_events(list, recording) : code;
}

/* Without a recording, this uses the latest test. Without events, it uses the failure. */
static int debug_recording(const struct cli_command *c, const char *named, const char *list,
                           const char *const *program)
{
    struct latest_test latest;
    char why[600], failure[EVENT_WORD_SIZE];
    if (!named && !latest_test_find(&latest))
        return cli_fail(EXIT_BAD_USAGE,
                        "the latest test recorded no simulated failure; run 'orrery try' with "
                        "--seeds, or put a recording and an event before --");
    const char *recording = named ? named : latest.recording;
    struct timeline *t = timeline_open(cli_recording(recording), why, sizeof why);
    if (!t)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    cli_tell_trouble(t);
    const int code = list || find_failure(t, failure)
                         ? debug_events(c, t, recording, list ? list : failure, program)
                         : cli_fail(EXIT_BAD_USAGE,
                                    "%s recorded no simulated failure; run 'orrery try' with "
                                    "--seeds, or put an event before --",
                                    named ? "that test" : "the latest test");
    timeline_free(t);
    return code;
}

int debug_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[600];
    struct choice events[EVENTS_MAX];
    int end = 1;
    dashes_repair(argc, argv);
    while (end < argc && strcmp(argv[end], "--") != 0)
        end++;
    if (!options_parse(debug_opts, end, argv, OPT_WORDS_MAX, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (words.n > 2 || end + 1 >= argc)
        return cli_bad_usage(
            c,
            wrap_commands(
                "debug needs your program after '--', as in 'orrery debug -- python3 node.py', "
                "which stops at the latest failure. A recording and an event may come before --"));
    const char *recording = words.n > 0 ? words.words[0] : NULL;
    const char *list = words.n > 1 ? words.words[1] : NULL;
    if (words.n == 1 && parse_events(recording, events) > 0) {
        list = recording;
        recording = NULL;
    }
    return debug_recording(c, recording, list, (const char *const *)argv + end + 1);
}
