/* orrery export FILE --to FORMAT -o OUT: a recording as a copy, as one page, for
 * other people's viewers, its clients' history for other people's checkers, or its events by
 * logical clocks. */
#include "cli/common/cli.h"
#include "cli/common/export_html.h"

#include "base/lines.h"
#include "check/report.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "history/formats/history_read.h"
#include "registry/subject.h"
#include "session/script/export.h"
#include "timeline/export/export.h"
#include "timeline/recording/orr.h"
#include "viewers/filter.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

enum { NAMED_MAX = 8 }; /* Keys, on the terminal. */

static struct {
    const char *to, *out, *from, *until, *pattern;
    uint64_t limit;
    struct node_list nodes;
} given;

const struct opt export_opts[] = {
    {"--to", OPT_TEXT, &given.to, "html|orr|script|shiviz|perfetto|jepsen|clocks",
     "Output format. 'orr' copies the recording, even while its run is going. 'script' lists "
     "the run's commands, so that you can edit and play them. 'jepsen' exports the "
     "client history. 'clocks' exports "
     "Lamport and vector timestamps as JSON Lines."},
    {"-o", OPT_TEXT, &given.out, "FILE", "Output file, or - for standard output"},
    {"--from", OPT_TEXT, &given.from, "EVENT", "First event to export, such as e1323"},
    {"--until", OPT_TEXT, &given.until, "EVENT", "Last event to export"},
    {"--limit", OPT_WHOLE, &given.limit, "N", "Export at most this many events"},
    {"--pattern", OPT_TEXT, &given.pattern, "PATTERN", "Export only events that match the pattern"},
    {"--nodes", OPT_NODES, &given.nodes, "NODES", "Export only events from these nodes"},
    {NULL, 0, NULL, NULL, NULL}};

static bool wanted(void *ctx, const struct entry *e)
{
    return filter_passes(ctx, e);
}

static bool is_message(void *ctx, const struct entry *e)
{
    return (e->head.body == ORRERY__EVENT__BODY_SEND ||
            e->head.body == ORRERY__EVENT__BODY_RECEIVE) &&
           filter_passes(ctx, e);
}

static bool ordinal(const char *text, uint64_t *into)
{
    return !text || (whole_parse(text + (*text == 'e' ? 1 : 0), into) && *into > 0);
}

static bool to(const char *name)
{
    return strcmp(given.to, name) == 0;
}

/* `missing`: the comment that names what is. */
static int say_history(const struct history *h, uint32_t operations, uint32_t left_out,
                       const struct buf *missing)
{
    if (operations == 0 && h->untold)
        return cli_fail(EXIT_RUN_FAILED,
                        "cannot export a history: the request in e%llu was not recorded in full, "
                        "so it may have changed any key",
                        (unsigned long long)h->untold);
    if (operations == 0)
        return cli_fail(
            EXIT_RUN_FAILED,
            "cannot export a history: none of the keys in this run is used as a register");
    fprintf(
        stderr,
        wrap_format("Exported %u operations for 'orrery check' and Jepsen's register checkers\n"),
        operations);
    if (left_out > NAMED_MAX)
        fprintf(stderr,
                "%u keys were omitted because they expired or were changed by operations that a "
                "register does not have; they are listed at the end of the file\n",
                left_out);
    else
        fprintf(stderr, "%.*s", (int)missing->len, (const char *)missing->base);
    return EXIT_DONE;
}

static int write_history(struct history *h, FILE *out)
{
    struct buf text = {0}, missing = {0};
    struct history registers;
    history_init(&registers, false);
    uint32_t left_out =
        h->transactional ? 0 : history_convert_to_registers(h, &registers, &missing);
    uint32_t operations = history_write(h->transactional ? h : &registers, &text);
    buf_append(&text, buf_bytes(&missing));
    bool whole = fwrite(text.base, 1, text.len, out) == text.len && fflush(out) == 0;
    int code = whole ? say_history(h, operations, left_out, &missing)
                     : cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", given.out, strerror(errno));
    history_free(&registers);
    buf_free(&text);
    buf_free(&missing);
    return code;
}

static void write_text(void *out, struct bytes text)
{
    (void)fwrite(text.base, 1, text.len, out);
}

/* The history of a user's program has already been written, as Maelstrom's history.edn. */
static int finish_workload_history(const struct report *r, FILE *out)
{
    if (fflush(out) != 0 || ferror(out))
        return cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", given.out, strerror(errno));
    fprintf(stderr, "Exported %llu operations of the %s workload in Maelstrom's format\n",
            (unsigned long long)r->total.count, r->workload);
    return EXIT_DONE;
}

static int write_jepsen(struct timeline *t, FILE *out)
{
    char why[300];
    uint64_t entries;
    struct check *c = check_new();
    check_keep_history(c);
    check_stream_history(c, write_text, out);
    (void)check_feed_timeline(c, t, 0, 0, NULL, &entries);
    struct history *h = check_history(c, why, sizeof why);
    const struct report *r = check_report(c);
    int code = r && r->total.count ? finish_workload_history(r, out)
               : h                 ? write_history(h, out)
                                   : cli_fail(EXIT_RUN_FAILED, "cannot export a history: %s", why);
    check_free(c);
    return code;
}

static int write_script(struct timeline *t, FILE *out)
{
    struct buf script = {0};
    char why[300];
    int code = EXIT_DONE;
    if (!run_script_export(t, &script, why, sizeof why))
        code = cli_fail(EXIT_RUN_FAILED, "%s", why);
    else if (fwrite(script.base, 1, script.len, out) != script.len || fflush(out) != 0)
        code = cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", given.out, strerror(errno));
    else
        fprintf(stderr, "Exported a script that %s\n",
                timeline_info(t)->simulated
                    ? "repeats this run in the simulator"
                    : "gives a similar run; real processes cannot be repeated exactly");
    buf_free(&script);
    return code;
}

static int write_export(struct timeline *t, const struct export_options *options, FILE *out)
{
    struct export_done done = {0};
    char why[400];
    static const struct {
        const char *to, *reader;
        int (*write)(struct timeline *t, const struct export_options *options, FILE *out,
                     struct export_done *done, char *why, size_t why_size);
    } forms[] = {{"shiviz", "bestchai.github.io/shiviz", export_shiviz},
                 {"perfetto", "ui.perfetto.dev", export_perfetto},
                 {"clocks", "scripts, as JSON lines", export_logical_clocks}};
    int (*const script_writer)(struct timeline *, FILE *) = NATIVE_ONLY(write_script);
    if (to("script"))
        return script_writer ? script_writer(t, out) : EXIT_BAD_USAGE;
    if (to("jepsen"))
        return write_jepsen(t, out);
    size_t form = 0;
    while (!to(forms[form].to))
        form++;
    if (forms[form].write(t, options, out, &done, why, sizeof why) < 0)
        return cli_fail(EXIT_RUN_FAILED, "%s", why);
    fprintf(stderr, "Exported %llu events for %s", (unsigned long long)done.events,
            forms[form].reader);
    if (done.left_out)
        fprintf(
            stderr,
            "; %llu later events were omitted (use --from, --until and --limit to choose a range)",
            (unsigned long long)done.left_out);
    fprintf(stderr, "\n");
    return EXIT_DONE;
}

static int write_html(const char *recording, uint64_t until, FILE *out)
{
    struct buf page = {0};
    struct carried_figures figures;
    char why[600];
    if (!export_html(recording, until, &page, &figures, why, sizeof why)) {
        buf_free(&page);
        return cli_fail(EXIT_RUN_FAILED, "%s: %s", recording, why);
    }
    bool whole = fwrite(page.base, 1, page.len, out) == page.len && fflush(out) == 0;
    size_t size = page.len;
    buf_free(&page);
    if (!whole)
        return cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", given.out, strerror(errno));
    fprintf(stderr, "Exported %zu events as a page of %.1f MB%s\n", figures.entries,
            (double)size / 1e6, figures.moments ? "" : "; the recording contains no walkthrough");
    return EXIT_DONE;
}

/* A copy of an unfinished recording ends with a marker, or it would look like a damaged file. */
static int write_copy(const char *recording, struct timeline *t, FILE *out)
{
    uint8_t piece[1 << 14];
    FILE *in = fopen(recording, "re");
    if (!in)
        return cli_fail(EXIT_RUN_FAILED, "cannot read %s: %s", recording, strerror(errno));
    uint64_t left = timeline_goes_on(t) ? timeline_recorded(t) : UINT64_MAX;
    while (left > 0 && !feof(in) && !ferror(in)) {
        size_t n = fread(piece, 1, left < sizeof piece ? (size_t)left : sizeof piece, in);
        write_text(out, bytes_of(piece, n));
        left -= n;
    }
    bool unread = ferror(in);
    (void)fclose(in);
    if (timeline_goes_on(t)) {
        orr_chunk_header(&(struct orr_chunk){.type = ORR_SNAPSHOT}, piece);
        write_text(out, bytes_of(piece, ORR_CHUNK_HEADER));
    }
    if (unread || fflush(out) != 0 || ferror(out))
        return cli_fail(EXIT_RUN_FAILED, "cannot copy %s: %s", recording, strerror(errno));
    fprintf(stderr, "Exported a recording of %llu events\n",
            (unsigned long long)timeline_newest(t));
    return EXIT_DONE;
}

static bool is_jepsen_history(struct bytes start)
{
    return line_starts_with(start, "{:index ") || line_starts_with(start, HISTORY_SHORTENED);
}

/* After its tag and length, the first packet has its sequence number and a track descriptor. */
static bool is_perfetto_trace(struct bytes start)
{
    return start.len > 6 && start.base[0] == '\n' &&
           memcmp(start.base + 2, "\x50\x01\xe2\x03", 4) == 0;
}

static const struct file_kind *chosen_kind(void)
{
    static const struct {
        const char *to;
        struct file_kind kind;
    } formats[] = {{"orr", {"a recording", .prefix = "\x89ORR\r\n\x1a\n"}},
                   {"script", {"an exported script", .prefix = RUN_SCRIPT_FIRST_WORDS}},
                   {"shiviz", {"a ShiViz log", .prefix = "(?<ordinal>"}},
                   {"perfetto", {"a Perfetto trace", .matches = is_perfetto_trace}},
                   {"clocks", {"an export of logical clocks", .prefix = "{\"event\":"}},
                   {"jepsen", {"an exported history", .matches = is_jepsen_history}}};
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
        if (to(formats[i].to))
            return &formats[i].kind;
    return &exported_page_kind;
}

/* `t` is NULL for a page. */
static int export_to_file(const char *recording, struct timeline *t,
                          const struct export_options *options)
{
    char why[600];
    struct output_file out = {.stream = stdout};
    bool standard = strcmp(given.out, "-") == 0;
    output_protect_input(recording);
    if (!standard && !output_open(&out, given.out, chosen_kind(), why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    int code = to("orr") ? write_copy(recording, t, out.stream)
               : t       ? write_export(t, options, out.stream)
                         : write_html(recording, options->to, out.stream);
    if (standard)
        return code;
    if (code != EXIT_DONE)
        output_discard(&out);
    else if (!output_commit(&out, why, sizeof why))
        code = cli_fail(EXIT_RUN_FAILED, "%s", why);
    return code;
}

static const char *misuse(const struct opt_words *words, struct export_options *options)
{
    if (words->n == 0)
        return wrap_commands(
            "export needs a recording, as in 'orrery export FILE.orr --to html -o FILE.html'");
    if (!given.to || (!to("shiviz") && !to("perfetto") && !to("html") && !to("jepsen") &&
                      !to("clocks") && !to("orr") && !to("script")))
        return "export needs --to with one of these formats: html, orr, script, shiviz, perfetto, "
               "jepsen, clocks";
    if (!given.out)
        return "export needs -o FILE, or -o - for standard output";
    if (!ordinal(given.from, &options->from) || !ordinal(given.until, &options->to))
        return "--from and --until take an event, such as e1323";
    if (to("html") && (given.from || given.limit || given.pattern || given.nodes.n))
        return "an HTML page always starts at the beginning of the run and cannot be filtered; "
               "only --until can shorten it";
    if ((to("jepsen") || to("orr") || to("script")) &&
        (given.from || given.until || given.limit || given.pattern || given.nodes.n))
        return "a Jepsen history, a script or a recording must be complete, so it cannot be "
               "filtered; remove --from, --until, --limit, --pattern and --nodes";
    return NULL;
}

int export_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    struct export_options options = {0};
    char why[600];
    if (!options_parse(export_opts, argc, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    const char *wrong = misuse(&words, &options);
    if (wrong)
        return cli_bad_usage(c, wrong);
    const char *recording = cli_recording(words.words[0]);
    struct timeline *t = timeline_open(recording, why, sizeof why);
    if (!t)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    cli_tell_trouble(t);
    if (to("html")) {
        timeline_free(t);
        return export_to_file(recording, NULL, &options);
    }
    struct filter *filter = filter_new(t, given.pattern ? given.pattern : "", given.nodes.nodes,
                                       given.nodes.n, why, sizeof why);
    int code = EXIT_BAD_USAGE;
    if (filter) {
        options.limit = given.limit;
        options.wanted = to("clocks") && !given.pattern ? is_message : wanted;
        options.ctx = filter;
        code = export_to_file(recording, t, &options);
    } else {
        cli_fail(code, "%s", why);
    }
    filter_free(filter);
    timeline_free(t);
    node_list_free(&given.nodes);
    return code;
}
