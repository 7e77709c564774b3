/* orrery replay FILE: a recording, as the diagram on this terminal, as lines, or in the page. */
#include "cli/common/cli.h"
#include "cli/common/page.h"
#include "cli/common/screen.h"
#include "cli/common/viewing.h"

#include "base/check.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "sim/commands/sim.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static struct {
    bool json, ascii, all, page;
    uint64_t port;
    bool no_open;
    const char *rerun, *to, *at;
    uint64_t boot;
} given = {.port = PAGE_NO_PORT};

const struct opt replay_opts[] = {
    {"--rerun", OPT_TEXT, &given.rerun, "NODE", "Re-execute this node from its recorded inputs"},
    {"--to", OPT_TEXT, &given.to, "EVENT", "With --rerun, stop at this event, such as e1323"},
    {"--incarnation", OPT_WHOLE, &given.boot, "N",
     "If the node was restarted, re-execute its Nth incarnation (default: the latest)"},
    {"--page", OPT_FLAG, &given.page, NULL, "Open the recording in the browser"},
    {"--at", OPT_TEXT, &given.at, "EVENT", "With --page, start at this event, such as e1323"},
    {"--port", OPT_WHOLE, &given.port, "NUMBER",
     "Port for the web page (default: the first free port, starting at 7400)"},
    PAGE_ADDRESS_OPTS,
    {"--no-open", OPT_FLAG, &given.no_open, NULL, "Print the page's URL without opening a browser"},
    {"--all", OPT_FLAG, &given.all, NULL,
     "Print every event as a line of text instead of a diagram"},
    {"--ascii", OPT_FLAG, &given.ascii, NULL, "Draw with ASCII characters only"},
    {"--json", OPT_FLAG, &given.json, NULL, "Print one JSON object per line"},
    {NULL, 0, NULL, NULL, NULL}};

static int rerun(const struct cli_command *c, const char *path)
{
    uint32_t node;
    uint64_t to = 0;
    if (!node_parse(given.rerun, &node) || node == 0)
        return cli_bad_usage(c, "--rerun takes one node, such as n2");
    if (given.to && (!whole_parse(given.to + (*given.to == 'e' ? 1 : 0), &to) || to == 0))
        return cli_bad_usage(c, "--to takes an event, such as e1323");
    return rerun_command(path, node, (uint32_t)given.boot, to, given.json);
}

static bool print_line(void *ctx, const char *text)
{
    (void)ctx;
    return puts(text) >= 0;
}

static int print_lines(struct timeline *t)
{
    struct entry e;
    struct terminal_print_options options = {.ascii = given.ascii || !terminal_utf8(),
                                             .level = TERMINAL_ROUNDS};
    if (!given.json && !given.all) {
        terminal_print(terminal_source_timeline(t), &options, 1, 0, print_line, NULL);
        cli_flush();
        return EXIT_DONE;
    }
    for (uint64_t at = timeline_oldest(t); at <= timeline_newest(t); at++) {
        if (timeline_get(t, at, &e))
            print_entry(t, &e, given.json);
        if (at % 64 == 0 && !cli_flush())
            break;
    }
    cli_flush();
    return EXIT_DONE;
}

struct replay {
    uv_loop_t loop;
    struct screen screen;
    struct timeline *timeline;
    const char *name;
};

static void fill_status(void *ctx, struct terminal_status *into)
{
    struct replay *r = ctx;
    struct entry e;
    const Orrery__RunInfo *info = timeline_info(r->timeline);
    into->run = r->name;
    into->protocol = info->protocol;
    into->nodes = info->nodes;
    into->pace = 1;
    into->recording = r->name;
    into->trouble = timeline_trouble(r->timeline);
    into->simulated = info->simulated;
    if (timeline_get(r->timeline, timeline_newest(r->timeline), &e))
        into->now_ns = e.head.mono_ns;
}

static void done(void *ctx)
{
    struct replay *r = ctx;
    screen_close(&r->screen);
}

static int draw(struct timeline *t, const char *path)
{
    static struct replay r;
    char why[400];
    const char *slash = strrchr(path, '/');
    r.timeline = t;
    r.name = slash ? slash + 1 : path;
    struct terminal_options options = {.source = terminal_source_timeline(t),
                                       .recording = true,
                                       .ascii = given.ascii,
                                       .level = TERMINAL_ROUNDS};
    CHECK(uv_loop_init(&r.loop) == 0);
    r.screen.status = fill_status;
    r.screen.done = done;
    r.screen.ctx = &r;
    if (!screen_open(&r.screen, &r.loop, &options, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    uv_run(&r.loop, UV_RUN_DEFAULT);
    CHECK(uv_loop_close(&r.loop) == 0);
    return EXIT_DONE;
}

static int in_page(const char *path)
{
    char why[200];
    const Orrery__Open open = ORRERY__OPEN__INIT;
    if (!page_port_ok(given.port, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    uint64_t event = 0;
    if (given.at && (!whole_parse(given.at + (*given.at == 'e' ? 1 : 0), &event) || event == 0))
        return cli_fail(EXIT_BAD_USAGE, "--at takes an event, such as e1323");
    const struct page_wish wish = {.port = given.port,
                                   .event = event,
                                   .no_open = given.no_open,
                                   .json = given.json,
                                   .open = &open,
                                   .own = {.replay = path}};
    return page_serve(&wish);
}

int replay_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[600];
    if (!options_parse(replay_opts, argc, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (words.n == 0)
        return cli_bad_usage(
            c, wrap_commands("replay needs a recording, as in 'orrery replay FILE.orr'; 'orrery "
                             "recordings' lists them"));
    const char *path = cli_recording(words.words[0]);
    if (given.rerun)
        return rerun(c, path);
    if (given.page)
        return in_page(path);
    if (given.at)
        return cli_bad_usage(
            c, wrap_commands("--at needs --page; to print one event, use 'orrery show'"));
    struct timeline *t = timeline_open(path, why, sizeof why);
    if (!t)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    bool lines = given.json || given.all || !screen_possible();
    int code = lines ? print_lines(t) : draw(t, path);
    if (lines)
        cli_tell_trouble(t);
    timeline_free(t);
    return code;
}
