#include "cli/programs/try_run.h"

#include "cli/common/cli.h"
#include "cli/common/page.h"
#include "cli/programs/log.h"
#include "cli/programs/node_command.h"
#include "cli/programs/try_page.h"
#include "course/try_faults.h"

#include "base/check.h"
#include "base/roster.h"
#include "check/checker.h"
#include "cli/programs/latest_test.h"
#include "cluster/program.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "io/ending.h"
#include "session/script/play.h"
#include "sim/program/program_file.h"
#include "sim/program/program_pipes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { CATEGORIES_MAX = 16, SHOWN_BYTES_MAX = 16 << 10 };
/* How long to wait for the clients after they should have finished. Their final event can be lost
 * if a node's event buffer overflows. */
static const nsec overdue = UINT64_C(120000000000);

struct run {
    const struct try_options *options;
    const struct try_client *client;
    uv_loop_t loop;
    struct ending ending;
    struct try_page page; /* The web page that shows the run. A headless run does not use it. */
    struct session *session;
    struct check *check;
    struct roster roster;

    struct try_faults faults;
    enum notice_kind phase;
    uint32_t recovery_ms;
    bool up, broken, at_limit;
    const char *categories[CATEGORIES_MAX]; /* The kinds of mistakes that have been printed. */
    size_t n_categories;
    /* The output of a program that failed. It is printed only if the run ends without a report. */
    struct buf deferred_quote;
    int code;
};

enum verdict try_result_verdict(const struct try_result *result)
{
    enum verdict verdict = check_verdict(result->check);
    if (verdict == VERDICT_REFUTED || result->broken)
        return VERDICT_REFUTED;
    bool checked = result->finished && check_report(result->check);
    return verdict == VERDICT_PROVEN && checked ? VERDICT_PROVEN : VERDICT_UNKNOWN;
}

const char *try_result_sentence(const struct try_result *result)
{
    enum verdict verdict = try_result_verdict(result);
    if (verdict != VERDICT_UNKNOWN)
        return verdict == VERDICT_PROVEN ? "The test passed." : "The test failed.";
    return result->finished ? "The test was inconclusive."
                            : "The test was stopped early, so it is inconclusive.";
}

/* --- what is printed during the run --- */

/* Prints a progress line. Its timestamp is in cluster time, to match the times in the report. */
static void print_progress(const struct run *r, const char *text)
{
    if (r->options->json || !r->up)
        return;
    nsec now = cluster_now(session_cluster(r->session));
    printf("%7.1f s  %s\n", (double)now / 1e9, text);
    (void)fflush(stdout);
}

static void put_indented(struct bytes text, struct buf *into)
{
    text.len = text.len < SHOWN_BYTES_MAX ? text.len : SHOWN_BYTES_MAX;
    for (size_t at = 0, n; at < text.len; at += n + 1) {
        const uint8_t *end = memchr(text.base + at, '\n', text.len - at);
        n = end ? (size_t)(end - text.base) - at : text.len - at;
        buf_printf(into, "    ");
        notice_put_text(bytes_of(text.base + at, n), into);
        buf_printf(into, "\n");
    }
}

static void print_error(struct buf *text)
{
    (void)fflush(stdout);
    (void)fwrite(text->base, 1, text->len, stderr);
    buf_free(text);
}

/* Prints only the first mistake of each kind, because all nodes run the same program. */
static void print_mistake(struct run *r, const struct notice *n)
{
    for (size_t i = 0; i < r->n_categories; i++)
        if (strcmp(r->categories[i], n->category) == 0)
            return;
    if (r->n_categories == CATEGORIES_MAX)
        return;
    r->categories[r->n_categories++] = n->category;
    struct buf text = {0};
    buf_printf(&text, "orrery: ");
    notice_put_text(n->text, &text);
    buf_printf(&text, "\n");
    /* Quote the offending line, unless the final report is about to quote it. */
    if (n->kind != NOTICE_FATAL || r->n_categories > 1 || r->options->json)
        put_indented(n->line, &text);
    else
        put_indented(n->line, &r->deferred_quote);
    print_error(&text);
}

static void handle_log_line(const struct run *r, const struct entry *e)
{
    Orrery__LogLine *line =
        orrery__log_line__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!line)
        return;
    struct buf text = {0};
    if (line->skipped)
        buf_printf(&text, "[Orrery dropped %" PRIu64 " lines] ", line->skipped);
    notice_put_text(bytes_str(line->text), &text);
    if (r->client->logged)
        r->client->logged(r->client->ctx, e->node, buf_bytes(&text));
    if (r->options->log_stderr)
        log_echo_stderr(session_timeline(r->session), e);
    buf_free(&text);
    orrery__log_line__free_unpacked(line, NULL);
}

static void print_message(const struct run *r, const struct entry *e, const char *verb)
{
    struct buf text = {0};
    buf_printf(&text, "%s ", verb);
    notice_message(session_timeline(r->session), e, &text);
    printf("%.*s\n", (int)text.len, (const char *)text.base);
    buf_free(&text);
}

static void print_heading(const struct run *r)
{
    const struct try_options *o = r->options;
    struct buf line = {0};
    buf_printf(&line, "Testing %s on %u node%s", o->workload, o->nodes, o->nodes == 1 ? "" : "s");
    if (o->duration)
        buf_printf(&line, " for %g s", (double)o->duration / 1e9);
    buf_printf(&line, " (faults: ");
    nemesis_print(try_effective_faults(o), &line);
    printf("%.*s; seed %" PRIu64 "; run %s)\n", (int)line.len, (const char *)line.base,
           session_seed(r->session), session_name(r->session));
    if (!o->headless)
        printf("Watch the run at %s\n", r->page.url);
    if (!o->duration)
        wrap_printf("To end the test with the final checks, run '%s do clients finish'.\n",
                    cli_invocation());
    (void)fflush(stdout);
    buf_free(&line);
}

/* --- following the run --- */

/* The clients may start before or after the session reports that it is up. */
static void announce_start(const struct run *r)
{
    if (!r->up || r->phase < NOTICE_STARTED)
        return;
    print_progress(r, "all nodes are ready, and the clients start");
    /* Open the browser only after all nodes are ready. If the program cannot start, there is
     * nothing to show. */
    if (!r->options->headless && !r->options->no_open)
        page_open_browser(r->page.web, r->page.url);
}

static void handle_notice(struct run *r, const struct notice *n)
{
    if (n->kind >= NOTICE_MISTAKE) {
        r->at_limit = r->at_limit || n->kind == NOTICE_LIMIT;
        r->broken = r->broken || n->kind == NOTICE_FATAL;
        print_mistake(r, n);
        return;
    }
    if (n->kind <= r->phase)
        return;
    r->broken = r->broken || (n->kind == NOTICE_DONE && r->phase == NOTICE_NONE);
    r->phase = n->kind;
    if (n->kind == NOTICE_RECOVERY)
        r->recovery_ms = n->lasts_ms;
    if (n->kind == NOTICE_STARTED)
        announce_start(r);
}

/* Marks the test as broken if a node exits with an error that no command caused. The node has
 * already reported the reason, unless that is a disk fault, after which a sandbox continues. */
static void handle_exit(struct run *r, const struct entry *e)
{
    Orrery__Exit *exit = orrery__exit__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (exit && exit->node <= r->roster.nodes && exit->code != 0 && exit->because == 0) {
        const struct witness *w = check_witness(r->check, exit->node);
        bool disk_failed = w && w->disk_faulty;
        char line[120];
        (void)snprintf(line, sizeof line, "%s shut down after a disk error",
                       timeline_lane(session_timeline(r->session), exit->node));
        if (disk_failed && !r->broken)
            print_progress(r, line);
        r->broken |= !(disk_failed && r->options->sandbox) && !r->at_limit;
    }
    orrery__exit__free_unpacked(exit, NULL);
}

static void on_entry(void *ctx, const struct entry *e)
{
    struct run *r = ctx;
    check_entry(r->check, e);
    const struct notice n = notice_read(session_timeline(r->session), e);
    try_faults_observe(&r->faults, e, n.kind);
    if (e->head.body == ORRERY__EVENT__BODY_LOG_LINE) {
        handle_log_line(r, e);
    } else if (e->head.body == ORRERY__EVENT__BODY_EXIT) {
        handle_exit(r, e);
    } else if (e->head.body == ORRERY__EVENT__BODY_SEND && r->client->log_sends) {
        print_message(r, e, "send");
    } else if (e->head.body == ORRERY__EVENT__BODY_RECEIVE && r->client->log_receives) {
        print_message(r, e, "recv");
    } else {
        handle_notice(r, &n);
    }
}

static void print_fault(void *ctx, const char *description)
{
    print_progress(ctx, description);
}

static void print_recovery(const struct run *r)
{
    char line[120];
    (void)snprintf(line, sizeof line,
                   "waiting %g s for the nodes to converge before the final reads",
                   r->recovery_ms / 1e3);
    if (r->recovery_ms)
        print_progress(r, line);
}

/* Returns the reason why the clients can never finish, or NULL if they still can. */
static const char *find_stuck_reason(const struct run *r)
{
    struct cluster *c = session_cluster(r->session);
    const struct try_options *o = r->options;
    struct cluster_node n;
    if (c->ops->node(c, roster_clients(&r->roster), &n) &&
        (n.boot > 1 || (n.state != NODE_RUNNING && n.state != NODE_PAUSED)))
        return "the process of the clients has ended, so the test cannot continue";
    if (o->duration && timeline_holes(session_timeline(r->session)) &&
        cluster_now(c) > r->faults.started_ns + o->duration + o->recovery + overdue)
        return "events were lost, and the clients have not reported the end of the test";
    return NULL;
}

static bool has_failing_disk(const struct run *r)
{
    for (uint32_t i = 0; i < r->check->n; i++)
        if (r->check->witnesses[i].disk_faulty)
            return true;
    return false;
}

static void on_tick(void *ctx)
{
    struct run *r = ctx;
    if (!r->up)
        return;
    if (r->client->ticked)
        r->client->ticked(r->client->ctx, r->session, r->phase > NOTICE_STARTED);
    if (session_is_ending(r->session))
        return;
    r->faults.repairs_disks = r->options->sandbox && has_failing_disk(r);
    const char *stuck = find_stuck_reason(r);
    if (stuck)
        cli_fail(0, "%s", stuck);
    if (stuck || r->broken || r->at_limit || r->phase == NOTICE_DONE)
        session_end(r->session);
    else if (!r->client->recorded && try_faults_advance(&r->faults))
        print_recovery(r);
}

static void on_session_started(void *ctx, struct session *s)
{
    struct run *r = ctx;
    const struct try_options *o = r->options;
    r->session = s;
    (void)timeline_follow(session_timeline(s), on_entry, r);
    try_faults_init(&r->faults, o, s, print_fault, r);
    if (r->client->player)
        run_script_play(r->client->player, s);
}

static void on_ready(void *ctx, bool up, const char *sentence)
{
    struct run *r = ctx;
    r->up = up;
    latest_test_remember(session_recording(r->session)); /* In case this process is killed. */
    if (!up)
        cli_fail(0, "%s", sentence);
    /* End a headless session that failed to start. Other sessions end when their page closes. */
    if (!up && r->options->headless)
        session_end(r->session);
    if (up && r->client->heading)
        r->client->heading(r->client->ctx, r->session, r->page.url);
    else if (up && !r->options->json)
        print_heading(r);
    if (up && r->page.web && !r->options->json)
        page_print_public_url(r->page.web, r->page.url);
    if (!r->broken)
        announce_start(r);
}

static void finish_check_and_report(void *ctx)
{
    struct run *r = ctx;
    const struct sim_programs *programs = session_programs(r->session);
    if (!r->up && r->deferred_quote.len > 0)
        print_error(&r->deferred_quote);
    if (!r->up || (programs && programs->worst == STEP_UNSUPPORTED))
        return;
    check_end(r->check, 0);
    check_explain(r->check, session_timeline(r->session));
    const struct try_result result = {.run = session_name(r->session),
                                      .seed = session_seed(r->session),
                                      .recording = session_recording(r->session),
                                      .check = r->check,
                                      .timeline = session_timeline(r->session),
                                      .finished = r->phase == NOTICE_DONE,
                                      .broken = r->broken};
    r->code = r->client->report(r->client->ctx, &result);
    (void)fflush(stdout);
}

static void close_signal_handlers(void *ctx)
{
    struct run *r = ctx;
    shutdown_signals_close(&r->ending);
}

static void on_ended(void *ctx)
{
    struct run *r = ctx;
    if (*session_trouble(r->session))
        cli_fail(0, "%s", session_trouble(r->session));
    if (r->code < 0 && !r->options->record && *session_recording(r->session))
        (void)unlink(session_recording(r->session));
    latest_test_remember(session_recording(r->session));
    if (r->options->headless)
        close_signal_handlers(r);
    else
        try_page_close_when_unused(&r->page, r->options->sandbox && r->up && r->broken);
}

static void on_interrupt(void *ctx)
{
    struct run *r = ctx;
    if (r->options->headless)
        session_end(r->session);
    else
        try_page_close(&r->page);
}

static void run_loop(struct run *r, const struct session_options *session)
{
    char why[600];
    bool headless = r->options->headless;
    CHECK(uv_loop_init(&r->loop) == 0);
    shutdown_signals_open(&r->ending, &r->loop, on_interrupt, r);
    r->page = (struct try_page){.closed = close_signal_handlers, .ctx = r};
    if (headless ? !session_new(&r->loop, session, why, sizeof why)
                 : !try_page_open(&r->page, &r->loop, r->options->port, session, why, sizeof why)) {
        cli_fail(0, "%s", why);
        if (headless)
            close_signal_handlers(r);
        else
            try_page_close(&r->page);
    }
    uv_run(&r->loop, UV_RUN_DEFAULT);
    if (!headless)
        try_page_free(&r->page);
    else if (r->session)
        session_free(r->session);
    CHECK(uv_loop_close(&r->loop) == 0);
}

/* Returns a longer init timeout if many nodes share each processor, or 0 if the default is
 * enough. */
static nsec choose_init_timeout(uint32_t nodes)
{
    enum { SECONDS_PER_PROCESS = 3, USUAL_S = 10, LONGEST_S = 120 };
    double load[3];
    uv_loadavg(load);
    nsec seconds = (nsec)(SECONDS_PER_PROCESS * (load[0] + nodes) / uv_available_parallelism());
    return seconds <= USUAL_S ? 0 : (seconds < LONGEST_S ? seconds : LONGEST_S) * NSEC_PER_S;
}

int try_run(const struct try_options *options, const struct try_client *client)
{
    char why[600];
    char **program = node_command_prepare(options->program, options->simulated, why, sizeof why);
    if (!program)
        return cli_fail(-1, "%s", why);
    struct try_groups groups;
    struct buf line = {0};
    struct try_options adjusted = *options;
    adjusted.init_timeout = options->simulated ? 0 : choose_init_timeout(options->nodes);
    try_groups_make(&groups, &adjusted);
    const struct cluster_group *all = client->recorded ? client->recorded->groups : groups.groups;
    struct run r = {.options = options,
                    .client = client,
                    .check = check_new_for(all, TRY_GROUPS),
                    .roster = roster_parse(options->nodes, try_node_names(options)),
                    .code = -1};
    check_at_the_end(r.check);
    if (client->history)
        check_stream_history(r.check, client->history, client->ctx);
    try_options_print(options, &line);
    buf_append(&line, bytes_of("", 1));
    struct sim_programs *programs =
        options->simulated ? program_pipes_new((const char *const *)program) : NULL;
    const struct session_options session = {.groups = all,
                                            .n_groups = TRY_GROUPS,
                                            .seed = options->seed,
                                            .edition = options->edition,
                                            .pace = 1,
                                            .recording = options->record,
                                            .no_recording = options->no_record,
                                            .program = (const char *const *)program,
                                            .programs = programs,
                                            .simulated = options->simulated,
                                            .rushed = options->simulated && options->headless &&
                                                      (!options->sandbox || client->rushes),
                                            .line = (const char *)line.base,
                                            .began = on_session_started,
                                            .ready = on_ready,
                                            .ticked = on_tick,
                                            .closing = finish_check_and_report,
                                            .ended = on_ended,
                                            .ctx = &r};
    run_loop(&r, &session);
    if (programs)
        program_pipes_free(programs);
    try_faults_free(&r.faults);
    check_free(r.check);
    buf_free(&r.deferred_quote);
    buf_free(&line);
    try_groups_free(&groups);
    program_argv_free(program);
    return r.code;
}
