#include "cli/programs/try_sandbox.h"

#include "check/try_traits.h"
#include "cli/common/page.h"
#include "cli/common/script_file.h"
#include "cli/programs/assignments.h"
#include "cli/programs/mit_raft.h"
#include "cli/programs/try_report.h"
#include "cli/programs/try_run.h"
#include "cluster/wrap.h"
#include "session/script/play.h"
#include "session/session.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

enum {
    USUAL_NODES_MAX = 5,
    CLIENTS_PER_NODE = 4,
    LATENCY_MIN_MS = 10, /* Without any latency, no message would be visible in flight. */
    FORMING_MS = 1500,   /* The cluster runs at full speed for this long, so that it can form. */
    FINISHING_PACE = 10,
};

struct sandbox {
    struct try_options options;
    double pace;
    bool slowed_down, sped_up;
    struct run_script script;
    struct run_script_player player;
    struct run_script_plan plan;
    struct session_options recorded; /* The cluster, if the script has a setup. */
    bool refused;
};

/* Starts from the assignment's first scenario, and takes the most nodes and the longest recovery of
 * any scenario, because the user will inject faults. */
static struct try_options assignment_options(const struct assignment *a)
{
    struct try_options o = a->tests[0];
    for (size_t i = 1; i < a->file->n_scenarios; i++) {
        o.nodes = a->tests[i].nodes > o.nodes ? a->tests[i].nodes : o.nodes;
        o.recovery = a->tests[i].recovery > o.recovery ? a->tests[i].recovery : o.recovery;
    }
    o.nodes = o.nodes < USUAL_NODES_MAX ? o.nodes : USUAL_NODES_MAX;
    if (o.nemesis.groups)
        o.nodes = a->tests[0].nodes;
    return o;
}

static void apply_request(struct try_options *o, const struct sandbox_request *request)
{
    o->sandbox = o->simulated = true;
    o->seeds = o->nemesis.faults = 0;
    o->rate = 0;
    o->duration = try_time(request->length_ns);
    o->nodes = request->nodes ? try_count(request->nodes) : o->nodes;
    if (o->latency < LATENCY_MIN_MS * NSEC_PER_MS)
        o->latency = LATENCY_MIN_MS * NSEC_PER_MS;
    /* A lock's node may assume the number of clients that its assignment states. */
    if (strcmp(o->workload, "lock") != 0) {
        o->clients = 0;
        o->clients_per_node = CLIENTS_PER_NODE;
    }
    o->program = request->program;
    o->seed = request->seed;
    o->port = request->port;
    o->record = request->record;
    o->no_record = request->no_record;
    o->headless = request->headless;
    o->no_open = request->no_open;
    o->settings[o->n_settings++] = "sandbox=true";
    o->settings[o->n_settings++] = "unique_values=true";
    for (size_t i = 0; i < request->settings->n; i++)
        o->settings[o->n_settings++] = request->settings->items[i];
}

/* The program's timeouts are fixed, so the playback is slowed down instead of the network. */
static double usual_pace(const struct try_options *o)
{
    if (o->headless)
        return 1;
    return strcmp(o->workload, "detector") == 0    ? 0.25
           : strcmp(o->workload, "broadcast") == 0 ? 0.1
                                                   : 0.05;
}

static void set_pace(struct session *session, double pace)
{
    char line[40], why[200];
    (void)snprintf(line, sizeof line, "pace %g", pace);
    (void)session_act_automatically(session, line, why, sizeof why);
}

static void adjust_pace(void *ctx, struct session *session, bool finishing)
{
    struct sandbox *b = ctx;
    struct cluster *c = session_cluster(session);
    if (finishing && !b->sped_up) {
        b->sped_up = b->slowed_down = true;
        set_pace(session, FINISHING_PACE);
    } else if (!b->slowed_down && cluster_now(c) >= FORMING_MS * NSEC_PER_MS) {
        bool user_chose_pace = islessgreater(c->ops->pace(c), 1.0);
        b->slowed_down = true;
        if (!user_chose_pace && islessgreater(b->pace, 1.0))
            set_pace(session, b->pace);
    }
}

static void script_refused(void *ctx, const char *sentence)
{
    ((struct sandbox *)ctx)->refused = true;
    cli_fail(0, "%s", sentence);
}

/* Without a setup, the clients end the run after the script's duration and their final reads. */
static void on_tick(void *ctx, struct session *session, bool finishing)
{
    struct sandbox *b = ctx;
    const bool stuck = b->player.stuck && b->options.headless;
    if (stuck)
        script_refused(b, script_file_stuck);
    if (stuck || (b->plan.setup && b->player.over))
        session_end(session);
    else if (!b->plan.setup)
        adjust_pace(b, session, finishing);
}

static void print_heading(void *ctx, struct session *session, const char *url)
{
    const struct try_options *o = &((const struct sandbox *)ctx)->options;
    printf("%s: your program on %u simulated node%s (workload %s, seed %" PRIu64 ")\n",
           session_name(session), o->nodes, o->nodes == 1 ? "" : "s", o->workload,
           session_seed(session));
    if (!o->headless)
        printf("Open the sandbox at %s\n", url);
    if (!((const struct sandbox *)ctx)->player.script)
        wrap_printf(
            "In another terminal, run commands such as 'orrery pause n1' or 'orrery incidents'.\n"
            "To repair all faults and check the run, use '%s do clients finish'. Ctrl-C ends it at "
            "once.\n",
            cli_invocation());
    (void)fflush(stdout);
}

static int report_result(void *ctx, const struct try_result *result)
{
    const struct sandbox *b = ctx;
    bool failed = try_result_verdict(result) == VERDICT_REFUTED;
    putchar('\n');
    try_report_print(result->check);
    if (result->broken)
        printf("\nThe sandbox ended early, because a node could not continue.");
    printf("\n%s Sandbox runs are not graded.\n", failed ? "A check failed." : "No check failed.");
    try_report_print_replay(result->check, result->recording);
    return failed || b->refused ? EXIT_RUN_FAILED : EXIT_DONE;
}

/* A setup holds the whole cluster, so only the options that the report reads are set. */
static bool use_setup(struct sandbox *b, char *why, size_t why_size)
{
    b->recorded.simulated = true;
    if (!run_script_plan(&b->plan, &b->script, &b->recorded, why, why_size))
        return false;
    if (!run_script_is_program(b->recorded.groups) || b->recorded.n_groups != TRY_GROUPS) {
        (void)snprintf(why, why_size, "this setup is for a built-in protocol; remove the line");
        return run_script_blame(&b->script, b->script.setup_line, why, why_size);
    }
    const struct cluster_instance *in = b->recorded.groups->instances;
    for (size_t i = 0; i < in->n_settings; i++)
        if (strncmp(in->settings[i], "names=", strlen("names=")) == 0)
            b->options.names = in->settings[i] + strlen("names=");
    b->options.nodes = b->recorded.groups->nodes;
    return true;
}

static bool use_script(struct sandbox *b, char *why, size_t why_size)
{
    const struct run_script *s = &b->script;
    b->player = (struct run_script_player){.script = s, .refused = script_refused, .ctx = b};
    b->options.edition = (uint32_t)s->edition;
    if (s->setup.len && !use_setup(b, why, why_size))
        return false;
    if (!run_script_check_for_program(s, b->options.nodes, why, why_size))
        return false;
    script_file_tell_if_similar(s, true);
    return true;
}

static int run_sandbox(const struct cli_command *c, struct sandbox *b,
                       const struct sandbox_request *request)
{
    char why[600];
    if (b->options.n_settings + request->settings->n + 2 > TRY_SETTINGS_MAX)
        return cli_bad_usage(c, "--set is given too many times");
    if (request->record && request->no_record)
        return cli_bad_usage(c, "--record and --no-record cannot be used together");
    apply_request(&b->options, request);
    if (!try_options_check(&b->options, why, sizeof why) ||
        !page_port_ok(request->port, why, sizeof why) ||
        (request->script && !use_script(b, why, sizeof why)))
        return cli_bad_usage(c, why);
    b->pace = isnan(request->pace) ? usual_pace(&b->options) : request->pace;
    const struct try_client client = {.report = report_result,
                                      .heading = print_heading,
                                      .ticked = on_tick,
                                      .ctx = b,
                                      .player = request->script ? &b->player : NULL,
                                      .recorded = b->plan.setup ? &b->recorded : NULL,
                                      .rushes = request->script && isnan(request->pace)};
    int code = try_run(&b->options, &client);
    return code < 0 ? EXIT_BAD_USAGE : code;
}

static int choose_workload(const struct cli_command *c, struct sandbox *b,
                           const struct sandbox_request *request)
{
    struct assignments stages = {0};
    char why[600];
    if (try_options_init(&b->options, request->name, why, sizeof why))
        return run_sandbox(c, b, request);
    if (try_has_clerks(request->name))
        return cli_bad_usage(c, wrap_commands("the key/value labs have no sandbox, so test your "
                                              "solution with 'orrery try mit-kv'"));
    int code = try_traits(request->name)->adapter
                   ? mit_raft_open(&stages, request->name, request->program)
               : assignments_open(&stages, request->name) ? EXIT_DONE
                                                          : EXIT_BAD_USAGE;
    if (code != EXIT_DONE)
        return code;
    if (stages.n > 0)
        b->options = assignment_options(stages.all[stages.n - 1]);
    else
        assignments_format_unknown_name(request->name, true, why, sizeof why);
    code = stages.n > 0 ? run_sandbox(c, b, request) : cli_bad_usage(c, why);
    assignments_free(&stages);
    return code;
}

/* Fills in the request from the script's header, which the flags have already overridden. */
static bool read_script(struct sandbox *b, struct sandbox_request *request,
                        struct opt_list *settings, char *why, size_t why_size)
{
    struct run_script *s = &b->script;
    struct buf text = {0};
    const bool parsed = script_file_read(request->script, &text, why, why_size) &&
                        run_script_parse(s, request->script, buf_bytes(&text),
                                         request->script_flags, why, why_size);
    buf_free(&text);
    if (!parsed)
        return false;
    for (const struct run_script_item *item = s->items; item < s->items + s->n_items; item++) {
        if (item->kind == ITEM_BUG) {
            (void)snprintf(why, why_size, "only built-in protocols have injected bugs");
            return run_script_blame(s, item->line, why, why_size);
        }
        if (item->kind == ITEM_SETTING && !s->setup.len && settings->n < OPT_LIST_MAX)
            settings->items[settings->n++] = item->text;
    }
    request->name = s->protocol;
    request->nodes = s->nodes;
    request->seed = s->seed;
    request->length_ns = (double)s->duration_ns;
    request->settings = settings;
    (void)snprintf(why, why_size, "name a workload or an assignment before --script");
    return s->protocol != NULL;
}

int try_sandbox_main(const struct cli_command *c, const struct sandbox_request *request)
{
    struct sandbox b = {0};
    struct sandbox_request completed = *request;
    struct opt_list settings = {0};
    char why[600];
    const int code = !request->script || read_script(&b, &completed, &settings, why, sizeof why)
                         ? choose_workload(c, &b, &completed)
                         : cli_bad_usage(c, why);
    run_script_plan_free(&b.plan);
    run_script_free(&b.script);
    return code;
}
