/* `orrery log` prints the merged log of a user's program, from a live run or a recording. For a
 * built-in node, it prints the last lines that the process wrote to stderr. */
#include "cli/programs/log.h"

#include "base/lines.h"
#include "base/wire.h"
#include "cli/common/cli.h"
#include "cli/common/client.h"
#include "cli/common/viewing.h"
#include "cli/programs/latest_test.h"
#include "cluster/units.h"
#include "course/try_notice.h"
#include "storage/run_priority.h"
#include "timeline/merged_log.h"
#include "timeline/program_names.h"
#include "timeline/schema/text.h"
#include "timeline/sentence.h"

#include <inttypes.h>
#include <stdio.h>

enum { LOG_TEXT = 1, LOG_SKIPPED = 2 };

static struct {
    const char *run, *file, *node;
    const char *event; /* A word such as e208, which can also be the name of a program's node. */
    bool json, follow;
} given;

const struct opt log_opts[] = {
    {"--follow", OPT_FLAG, &given.follow, NULL, "Keep printing new lines as they appear"},
    {"--run", OPT_TEXT, &given.run, "NAME", "The run to use, if several are active"},
    {"--json", OPT_FLAG, &given.json, NULL, "Print each line as a JSON object"},
    {NULL, 0, NULL, NULL, NULL}};

static void put_text(struct timeline *t, const struct entry *e, struct buf *into)
{
    if (e->head.body != ORRERY__EVENT__BODY_LOG_LINE) {
        timeline_sentence(t, e, into);
        return;
    }
    uint64_t skipped = wire_number(e->head.payload, LOG_SKIPPED);
    if (skipped)
        buf_printf(into, "[Orrery dropped %" PRIu64 " lines] ", skipped);
    notice_put_text(wire_bytes(e->head.payload, LOG_TEXT), into);
}

void log_put_line(struct timeline *t, const struct entry *e, size_t text_max, struct buf *into)
{
    buf_printf(into, "e%-7" PRIu64 " %7.3f s  ", e->ordinal, (double)e->head.mono_ns / 1e9);
    if (e->head.body == ORRERY__EVENT__BODY_LOG_LINE)
        buf_printf(into, "%s: ", timeline_lane(t, e->node));
    size_t start = into->len;
    put_text(t, e, into);
    if (into->len - start > text_max) {
        for (into->len = start + text_max; (into->base[into->len] & 0xc0) == 0x80;)
            into->len--;
        buf_printf(into, " ...");
    }
    buf_printf(into, "\n");
}

void log_echo_stderr(struct timeline *t, const struct entry *e)
{
    struct buf line = {0};
    if (e->head.body != ORRERY__EVENT__BODY_LOG_LINE)
        return;
    log_put_line(t, e, SIZE_MAX, &line);
    (void)fwrite(line.base, 1, line.len, stderr);
    buf_free(&line);
}

struct printer {
    struct timeline *timeline;
    uint32_t node; /* 0 selects all nodes. */
    uint64_t lines_of_nodes, last_event;
    uint64_t until; /* The last event to print, or 0 to print all of them. */
};

static void put_json(struct timeline *t, const struct entry *e, struct buf *into)
{
    static const char *const kinds[] = {"", "stderr", "event", "error", "command"};
    struct buf text = {0};
    buf_printf(into,
               "{\"event\":%" PRIu64 ",\"at_ns\":%" PRIu64 ",\"kind\":\"%s\",\"node\":", e->ordinal,
               e->head.mono_ns, kinds[merged_log_kind(t, e)]);
    text_json(bytes_str(e->node ? timeline_lane(t, e->node) : ""), into);
    buf_printf(into, ",\"text\":");
    put_text(t, e, &text);
    text_json(buf_bytes(&text), into);
    buf_printf(into, "}\n");
    buf_free(&text);
}

static void print_line(struct printer *p, const struct entry *e)
{
    struct buf line = {0};
    p->last_event = e->ordinal;
    if (!merged_log_kind(p->timeline, e) || (p->node && e->node && e->node != p->node) ||
        (p->until && e->ordinal > p->until))
        return;
    p->lines_of_nodes += e->node != 0;
    if (given.json)
        put_json(p->timeline, e, &line);
    else
        log_put_line(p->timeline, e, SIZE_MAX, &line);
    if (line.len > 0)
        (void)fwrite(line.base, 1, line.len, stdout);
    buf_free(&line);
}

static int explain_if_empty(const struct printer *p)
{
    if (p->lines_of_nodes == 0 && !given.json)
        cli_fail(0, "%s has printed nothing to stderr%s", p->node ? given.node : "your program",
                 p->until ? " up to that event" : "");
    return EXIT_DONE;
}

static bool tests_program(const Orrery__RunInfo *run)
{
    return line_starts_with(bytes_str(run->protocol), "external");
}

/* Reads the node's name, unless the caller has found it among the program's own names. */
static bool choose_node(uint32_t *node, uint32_t nodes, const struct role_finder *roles)
{
    char why[600];
    if (*node || !given.node)
        return true;
    if (!node_word_parse(given.node, roles, node, why, sizeof why))
        cli_fail(0, "%s", why);
    else if (*node > nodes)
        cli_fail(0, "this run has no node called '%s'", given.node);
    else
        return true;
    return false;
}

/* Returns the number of a word such as e208, or 0 for any other word. */
static uint64_t parse_event(const char *word)
{
    uint64_t event;
    return word && word[0] == 'e' && whole_parse(word + 1, &event) ? event : 0;
}

static void take_event_as_node(void)
{
    given.node = given.event;
    given.event = NULL;
}

static int print_recording(const char *path)
{
    char why[600];
    struct printer p = {.timeline = timeline_open(path, why, sizeof why)};
    struct timeline *t = p.timeline;
    struct entry e;
    if (!t)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    cli_tell_trouble(t);
    if (given.event && !given.node && timeline_find_program_node(t, given.event))
        take_event_as_node();
    p.until = parse_event(given.event);
    p.node = given.node ? timeline_find_program_node(t, given.node) : 0;
    int code = EXIT_BAD_USAGE;
    if (!tests_program(timeline_info(t))) {
        cli_fail(0, "a recording has a log only if its nodes ran your own program. To list its "
                    "events, run 'orrery replay FILE --all'");
    } else if (p.until > timeline_newest(t)) {
        cli_fail(0, "there is no event %s; the recording ends at e%" PRIu64, given.event,
                 timeline_newest(t));
    } else if (choose_node(&p.node, timeline_info(t)->nodes - 2, NULL)) {
        for (uint64_t i = timeline_oldest(t); i <= timeline_newest(t); i++)
            if (timeline_get(t, i, &e))
                print_line(&p, &e);
        code = explain_if_empty(&p);
    }
    timeline_free(t);
    return code;
}

/* --- a live run --- */

/* Returns the next answer, or NULL if the run has ended or has refused the request. */
static Orrery__Tell *next_answer(struct client *client, Orrery__Tell__KindCase kind)
{
    Orrery__Tell *tell = cli_flush() ? client_hear(client) : NULL;
    if (!tell || tell->kind_case == kind)
        return tell;
    if (tell->kind_case == ORRERY__TELL__KIND_REFUSED)
        cli_fail(0, "%s", tell->refused->sentence);
    orrery__tell__free_unpacked(tell, NULL);
    return NULL;
}

static void request_lines(struct client *client, uint64_t from)
{
    Orrery__Ask ask = ORRERY__ASK__INIT;
    Orrery__Follow follow = ORRERY__FOLLOW__INIT;
    Orrery__Query query = ORRERY__QUERY__INIT;
    follow.from = query.from = from;
    follow.log = query.log = true;
    ask.kind_case = given.follow ? ORRERY__ASK__KIND_FOLLOW : ORRERY__ASK__KIND_QUERY;
    if (given.follow)
        ask.follow = &follow;
    else
        ask.query = &query;
    (void)client_ask(client, &ask);
}

static int print_live_program(struct client *client, const Orrery__Status *status)
{
    const struct role_finder roles = {client_find_role, &given.run};
    struct printer p = {0};
    struct entry e;
    for (size_t i = 0; given.event && !given.node && i < status->n_nodes; i++)
        if (strcmp(status->nodes[i]->label, given.event) == 0)
            take_event_as_node();
    p.until = parse_event(given.event);
    for (size_t i = 0; given.node && i < status->n_nodes; i++)
        p.node = strcmp(status->nodes[i]->label, given.node) == 0 ? status->nodes[i]->node : p.node;
    if (!choose_node(&p.node, status->run->nodes - 2, &roles))
        return EXIT_BAD_USAGE;
    p.timeline = viewing_new(status->run);
    request_lines(client, 1);
    bool complete = false;
    for (Orrery__Tell *tell;
         !complete && (tell = next_answer(client, ORRERY__TELL__KIND_ENTRIES));) {
        const Orrery__Entries *batch = tell->entries;
        timeline_adopt(p.timeline, batch);
        if (batch->missed)
            cli_fail(0, "some lines may be missing here, because the events arrived too fast");
        for (size_t i = 0; i < batch->n_entries; i++)
            if (viewing_entry(batch, i, &e))
                print_line(&p, &e);
        if (batch->truncated)
            request_lines(client, p.last_event + 1);
        complete = batch->last && !batch->truncated;
        orrery__tell__free_unpacked(tell, NULL);
    }
    timeline_free(p.timeline);
    return complete ? explain_if_empty(&p) : given.follow ? EXIT_DONE : EXIT_RUN_FAILED;
}

static int print_built_in_node(const struct cli_command *c, struct client *client)
{
    const struct role_finder roles = {client_find_role, &given.run};
    Orrery__LogAsk log = ORRERY__LOG_ASK__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    char why[600];
    (void)snprintf(why, sizeof why, "log needs one node, as in '%s log n2'", cli_invocation());
    if (!given.node || !node_word_parse(given.node, &roles, &log.node, why, sizeof why) ||
        !log.node)
        return cli_bad_usage(c, why);
    if (given.event)
        return cli_bad_usage(c, "an event can be given only for a test of your own program");
    log.follow = given.follow;
    ask.kind_case = ORRERY__ASK__KIND_LOG;
    ask.log = &log;
    (void)client_ask(client, &ask);
    Orrery__Tell *tell = next_answer(client, ORRERY__TELL__KIND_LOG);
    if (!tell)
        return EXIT_RUN_FAILED;
    if (!tell->log->n_lines && !given.json)
        cli_fail(
            0,
            "n%u has printed nothing so far. To see its events, run 'orrery timeline --nodes n%u'.",
            log.node, log.node);
    for (; tell; tell = given.follow ? next_answer(client, ORRERY__TELL__KIND_LOG) : NULL) {
        for (size_t i = 0; i < tell->log->n_lines; i++) {
            if (given.json)
                text_json_print(tell->log->lines[i]);
            puts(given.json ? "" : cli_clean(tell->log->lines[i]));
        }
        orrery__tell__free_unpacked(tell, NULL);
    }
    return EXIT_DONE;
}

static int print_ended_run(const char *what, const char *path)
{
    cli_fail(0, "%s has ended, so this log comes from its recording, %s", what,
             strrchr(path, '/') + 1);
    return print_recording(path);
}

/* A built-in protocol's log needs a node, so a bare `log` means the latest test. That does not hold
 * if the user has since started a run from the terminal, unless the command names an event. */
static bool means_latest_test(struct latest_test *test)
{
    static char names[RUNS_LISTED_MAX][RUN_NAME_MAX];
    struct paths paths;
    char why[600], socket[PATH_ROOM];
    if (given.run || given.follow || !latest_test_find(test) ||
        !paths_make(&paths, why, sizeof why))
        return false;
    for (size_t i = runs_list(&paths, names); !given.event && i-- > 0;)
        if (given.node || (run_get_priority(&paths, names[i]) == RUN_FROM_TERMINAL &&
                           paths_socket(&paths, names[i], socket, sizeof socket) &&
                           cli_modified_ns(socket) > test->ended_ns))
            return false;
    return true;
}

static int print_live_run(const struct cli_command *c, struct client *client)
{
    struct latest_test test;
    (void)client_ask_status(client);
    Orrery__Tell *tell = next_answer(client, ORRERY__TELL__KIND_STATUS);
    if (!tell)
        return cli_fail(EXIT_RUN_FAILED, "the run %s ended before it answered", client->run);
    int code = tests_program(tell->status->run) ? print_live_program(client, tell->status)
               : means_latest_test(&test) ? print_ended_run("your latest test", test.recording)
                                          : print_built_in_node(c, client);
    orrery__tell__free_unpacked(tell, NULL);
    return code;
}

int log_main(const struct cli_command *c, int argc, char **argv)
{
    struct client client;
    struct opt_words words;
    char why[600], newest[PATH_ROOM];
    if (!options_parse(log_opts, argc, argv, 3, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    for (size_t i = 0; i < words.n; i++) {
        const char **into = strpbrk(words.words[i], "./") ? &given.file
                            : parse_event(words.words[i]) ? &given.event
                                                          : &given.node;
        if (*into)
            return cli_bad_usage(c, "log takes at most one node, one event and one recording");
        *into = words.words[i];
    }
    if (given.file && (given.run || given.follow))
        return cli_bad_usage(c,
                             "--run and --follow work only with a live run, not with a recording");
    if (given.file)
        return print_recording(cli_recording(given.file));
    if (client_open(&client, given.run, why, sizeof why)) {
        int code = print_live_run(c, &client);
        client_close(&client);
        return code;
    }
    struct latest_test test = {0};
    if (means_latest_test(&test))
        return print_ended_run("your latest test", test.recording);
    if (given.run && !given.follow && cli_newest_recording(given.run, newest))
        return print_ended_run("the run", newest);
    if (test.ended_ns && !*test.recording)
        cli_fail(0, "your latest test left no recording; to record a test that passes, add --sim");
    return cli_fail(EXIT_BAD_USAGE, "%s", why);
}
