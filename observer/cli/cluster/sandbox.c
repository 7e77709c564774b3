/* orrery sandbox PROTOCOL: a cluster without a lab, and its timeline on this terminal. */
#include "cli/common/agents.h"
#include "cli/common/cli.h"
#include "cli/common/names.h"
#include "cli/common/page.h"
#include "cli/common/protocols.h"
#include "cli/common/screen.h"
#include "cli/common/script_file.h"

#include "base/check.h"
#include "base/now.h"
#include "cli/cluster/disk_folder.h"
#include "cli/cluster/sandbox_ports.h"
#include "cli/cluster/suspicions.h"
#include "cli/programs/try_sandbox.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "io/ending.h"
#include "registry/preset.h"
#include "registry/subject.h"
#include "session/limits.h"
#include "session/sandbox.h"
#include "session/script/play.h"
#include "sim/world/settings.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

static struct {
    uint64_t nodes, seed, port, client_port;
    bool sim, slow, page, terminal, no_open, headless, no_timeline, no_record, json, ascii;
    struct opt_list settings, flaws, variables;
    const char *script, *level, *record, *disk;
    double pace, length_ns;
    struct agents_given agents;
} given = {.pace = NAN, .port = PAGE_NO_PORT};

const struct opt sandbox_opts[] = {
    {"--nodes", OPT_COUNT, &given.nodes, "N", "Number of nodes (default: depends on the protocol)"},
    {"--sim", OPT_FLAG, &given.sim, NULL,
     "Simulate the nodes instead of running them as real processes"},
    {"--slow", OPT_FLAG, &given.slow, NULL,
     "Add network latency and slow the cluster down, so that you can follow each message"},
    {"--page", OPT_FLAG, &given.page, NULL, "Show the sandbox in a browser (implies --slow)"},
    {"--terminal", OPT_FLAG, &given.terminal, NULL,
     "Show the sandbox in this terminal (the default)"},
    {"--client-port", OPT_COUNT, &given.client_port, "NUMBER",
     "Port at which n1 serves Redis or Kafka clients; n2 uses the next port, and so on"},
    {"--port", OPT_WHOLE, &given.port, "NUMBER", "With --page, the port for the web page"},
    PAGE_ADDRESS_OPTS,
    {"--no-open", OPT_FLAG, &given.no_open, NULL,
     "With --page, print the URL without opening a browser"},
    {"--seed", OPT_WHOLE, &given.seed, "NUMBER",
     "Random seed, which also determines the name of the run"},
    {"--set", OPT_LIST, &given.settings, "KEY=VALUE", "Change a protocol setting (repeatable)"},
    {"--bug", OPT_LIST, &given.flaws, "BUG", "Inject a known bug (repeatable)"},
    {"--script", OPT_TEXT, &given.script, "FILE",
     "Play the timed commands in this file, and then end the run"},
    {"--var", OPT_LIST, &given.variables, "NAME=VALUE",
     "Set a variable of the script (repeatable)"},
    {"--level", OPT_TEXT, &given.level, "LEVEL",
     "Event detail level: full (default), summary, or off"},
    {"--pace", OPT_DECIMAL, &given.pace, "FACTOR",
     "Cluster speed: 1 is normal speed, and 0.1 is one-tenth speed"},
    {"--record", OPT_TEXT, &given.record, "FILE", "Write the recording to this file"},
    {"--no-record", OPT_FLAG, &given.no_record, NULL, "Do not record the run"},
    {"--disk", OPT_TEXT, &given.disk, "FOLDER",
     "Keep the nodes' disks in this folder, or reopen the cluster that it holds"},
    {"--for", OPT_TIME, &given.length_ns, "DURATION",
     "End the run after this much wall-clock time, whatever its pace; with --script, after this "
     "much of the cluster's time"},
    {"--headless", OPT_FLAG, &given.headless, NULL, "Do not show the timeline in this terminal"},
    {"--no-timeline", OPT_FLAG, &given.no_timeline, NULL, "Same as --headless"},
    {"--ascii", OPT_FLAG, &given.ascii, NULL, "Draw with ASCII characters only"},
    AGENTS_OPTS(given.agents),
    {"--json", OPT_FLAG, &given.json, NULL,
     "Print the run's name, nodes, and ports as JSON instead of the timeline"},
    {NULL, 0, NULL, NULL, NULL},
};

struct sandbox {
    uv_loop_t loop;
    struct session *session;
    struct pool *pool; /* NULL: nodes are here. */
    const char *protocol;
    bool drawn; /* The timeline is on this terminal. */
    struct screen screen;
    int follow;
    struct ending ending;
    uv_timer_t length, notices;
    bool warned_about_input;
    char notice[1000]; /* The latest one that was printed. */
    uint64_t began_ns;
    bool ended;
    bool up;
    int code;
    char failure[600];
    struct buf line;
    struct disk_folder disks;
    struct run_script script;
    struct run_script_player player;
    bool rushed;
};

static void on_entry(void *ctx, const struct entry *e)
{
    struct sandbox *b = ctx;
    if (b->screen.terminal)
        terminal_entry(b->screen.terminal, e);
}

static uint32_t count_alive(struct cluster *c)
{
    struct cluster_node n;
    uint32_t alive = 0;
    for (uint32_t i = 1; i <= c->ops->nodes(c); i++)
        alive += c->ops->node(c, i, &n) && (n.state == NODE_RUNNING || n.state == NODE_PAUSED);
    return alive;
}

static void fill_status(void *ctx, struct terminal_status *into)
{
    struct sandbox *b = ctx;
    struct cluster *c = session_cluster(b->session);
    struct timeline *t = session_timeline(b->session);
    into->run = session_name(b->session);
    into->protocol = timeline_info(t)->protocol;
    into->nodes = c->ops->nodes(c);
    into->alive = count_alive(c);
    into->pace = c->ops->pace(c);
    into->now_ns = cluster_now(c);
    into->recording = session_recording(b->session)[0] ? session_recording(b->session) : NULL;
    into->recorded_bytes = timeline_recorded(t);
    into->trouble = limits_notice(b->session);
    into->simulated = timeline_info(t)->simulated;
}

static void quit(void *ctx)
{
    struct sandbox *b = ctx;
    session_end(b->session);
}

static void act(void *ctx, const char *line)
{
    struct sandbox *b = ctx;
    char why[600];
    uint64_t seq;
    bool refused = session_act(b->session, line, NULL, &seq, why, sizeof why) < 0;
    terminal_say(b->screen.terminal, why, refused);
}

static bool draw(struct sandbox *b, char *why, size_t why_size)
{
    struct terminal_options options = {
        .source = terminal_source_timeline(session_timeline(b->session)),
        .owner = true,
        .ascii = given.ascii,
        .level = TERMINAL_ROUNDS,
        .act = act,
        .ctx = b,
    };
    b->screen.status = fill_status;
    b->screen.done = quit;
    b->screen.ctx = b;
    b->screen.viewers = session_viewers(b->session);
    if (!screen_open(&b->screen, &b->loop, &options, why, why_size))
        return false;
    b->follow = timeline_follow(session_timeline(b->session), on_entry, b);
    return true;
}

static void say_what_runs(struct sandbox *b)
{
    struct cluster *c = session_cluster(b->session);
    uint32_t nodes = c->ops->nodes(c);
    printf("%s: %s on %u node%s%s, seed %llu\n", session_name(b->session),
           timeline_info(session_timeline(b->session))->protocol, nodes, nodes == 1 ? "" : "s",
           given.sim ? " in the simulator" : "", (unsigned long long)session_seed(b->session));
    sandbox_print_ports(c);
    const Orrery__RunInfo *info = timeline_info(session_timeline(b->session));
    if (info->base_latency_ns)
        printf("  base latency: %g ms\n", (double)info->base_latency_ns / 1e6);
    if (session_recording(b->session)[0])
        printf("  recording: %s\n", cli_clean(session_recording(b->session)));
    if (given.disk)
        printf("  disks: %s\n", cli_clean(session_disks(b->session)));
    if (given.script) {
        printf("  script: %s, for %g s\n", cli_clean(given.script),
               (double)b->script.duration_ns / 1e9);
        return;
    }
    const struct subject *subject = subject_find(b->protocol);
    wrap_printf("In another terminal, run commands such as 'orrery status' or "
                "'orrery timeline --follow'.\n");
    if (subject && subject->first_step)
        wrap_printf("%s\n", wrap_commands(subject->first_step));
    printf("Press Ctrl-C to end the run.\n");
}

static void warn_about_piped_input(struct sandbox *b)
{
    int waiting = 0;
    if (b->warned_about_input || isatty(STDIN_FILENO) ||
        ioctl(STDIN_FILENO, FIONREAD, &waiting) != 0 || waiting <= 0)
        return;
    b->warned_about_input = true;
    cli_fail(0, "a sandbox does not read commands from standard input; run each one separately, "
                "as in 'orrery kill n2'");
}

static void ready(void *ctx, bool up, const char *sentence)
{
    struct sandbox *b = ctx;
    b->up =
        up && (!given.client_port || sandbox_has_ports(b->session, b->protocol, given.client_port,
                                                       b->failure, sizeof b->failure));
    if (!up)
        snprintf(b->failure, sizeof b->failure, "%s", sentence);
    if (!b->up) {
        b->code = EXIT_BAD_USAGE;
        session_end(b->session);
        return;
    }
    if (given.page)
        return;
    if (b->drawn) {
        char why[300];
        if (draw(b, why, sizeof why))
            return;
        cli_fail(0, "%s; the run continues without a timeline in this terminal", why);
        b->drawn = false;
    }
    if (*sentence)
        cli_fail(0, "%s", sentence);
    if (given.json)
        sandbox_print_json(b->session, b->protocol, given.sim);
    else
        say_what_runs(b);
    fflush(stdout);
}

static void fail_run(struct sandbox *b, const char *why)
{
    snprintf(b->failure, sizeof b->failure, "%s", why);
    b->code = b->up ? EXIT_RUN_FAILED : EXIT_BAD_USAGE;
    session_end(b->session);
}

static void script_refused(void *ctx, const char *sentence)
{
    struct sandbox *b = ctx;
    b->code = EXIT_RUN_FAILED;
    if (b->screen.terminal)
        (void)snprintf(b->failure, sizeof b->failure, "%s", sentence);
    else
        cli_fail(0, "%s", sentence);
}

static void script_ticked(void *ctx)
{
    struct sandbox *b = ctx;
    if (b->player.over)
        session_end(b->session);
    else if (b->player.stuck && b->rushed)
        fail_run(b, script_file_stuck);
}

static void began(void *ctx, struct session *session)
{
    struct sandbox *b = ctx;
    char why[600];
    b->session = session;
    b->began_ns = now_awake();
    b->player =
        (struct run_script_player){.script = &b->script, .refused = script_refused, .ctx = b};
    if (given.script)
        run_script_play(&b->player, session);
    if (given.disk && !disk_folder_restore(&b->disks, session, why, sizeof why))
        fail_run(b, why);
}

static void acted(void *ctx, const Orrery__Command *command)
{
    struct sandbox *b = ctx;
    char why[600];
    if (given.disk && !disk_folder_record(&b->disks, b->session, command, why, sizeof why))
        fail_run(b, why);
}

static void ended(void *ctx)
{
    struct sandbox *b = ctx;
    b->ended = true;
    screen_close(&b->screen);
    shutdown_signals_close(&b->ending);
    uv_close((uv_handle_t *)&b->length, NULL);
    uv_close((uv_handle_t *)&b->notices, NULL);
    if (b->pool)
        pool_close(b->pool, NULL, NULL);
}

static void interrupted(void *ctx)
{
    struct sandbox *b = ctx;
    session_end(b->session);
}

static void length_over(uv_timer_t *timer)
{
    struct sandbox *b = timer->data;
    session_end(b->session);
}

static bool differ_only_in_numbers(const char *a, const char *b)
{
    for (;; a++, b++) {
        a += strspn(a, DIGITS);
        b += strspn(b, DIGITS);
        if (*a != *b || !*a)
            return *a == *b;
    }
}

static void print_new_notice(uv_timer_t *timer)
{
    struct sandbox *b = timer->data;
    warn_about_piped_input(b);
    const char *notice = b->up && !b->drawn ? limits_notice(b->session) : NULL;
    /* Live checking reports its progress in the numbers, which would fill the terminal. */
    if (notice && !differ_only_in_numbers(notice, b->notice))
        cli_fail(0, "%s", notice);
    snprintf(b->notice, sizeof b->notice, "%s", notice ? notice : "");
}

static void listen_for_the_end(struct sandbox *b)
{
    CHECK(uv_timer_init(&b->loop, &b->notices) == 0);
    b->notices.data = b;
    CHECK(uv_timer_start(&b->notices, print_new_notice, 500, 500) == 0);
    shutdown_signals_open(&b->ending, &b->loop, interrupted, b);
    CHECK(uv_timer_init(&b->loop, &b->length) == 0);
    b->length.data = b;
    if (given.length_ns > 0)
        CHECK(uv_timer_start(&b->length, length_over, (uint64_t)(given.length_ns / 1e6), 0) == 0);
}

static bool level(Orrery__Level *into, char *why, size_t why_size)
{
    static const char *const names[] = {"full", "summary", "off"};
    *into = ORRERY__LEVEL__LEVEL_FULL;
    for (size_t i = 0; i < 3 && given.level; i++)
        if (strcmp(names[i], given.level) == 0) {
            *into = (Orrery__Level)i;
            return true;
        }
    if (given.level)
        snprintf(why, why_size, "--level takes full, summary or off, not '%.40s'", given.level);
    return !given.level;
}

/* Returns what is wrong with the flags that say where the sandbox is shown and reached, or NULL. */
static const char *conflict_of_flags(void)
{
    if (given.terminal && (given.page || given.headless || given.no_timeline || given.json))
        return "--terminal cannot be combined with --page, --headless or --json";
    if (!given.page && given.port != PAGE_NO_PORT)
        return "--port is the port of the web page, so add --page; for Redis and Kafka clients, "
               "use --client-port";
    if (!given.page && (given.no_open || page_host || page_public_url))
        return "--host, --url, --port and --no-open apply to the web page; add --page";
    if (given.variables.n && !given.script)
        return "--var sets a variable of a script, so add --script";
    if (given.script && given.disk)
        return "a script starts with empty disks, so remove either --script or --disk";
    if (given.client_port > UINT16_MAX)
        return "--client-port must be between 1 and 65535";
    if (given.client_port && given.sim)
        return "simulated nodes have no ports, so remove either --sim or --client-port";
    return NULL;
}

static bool sensible(struct opt_words *words, char *why, size_t why_size)
{
    if (words->n == 0 && !given.script) {
        snprintf(why, why_size,
                 wrap_format(
                     "sandbox needs a protocol, as in 'orrery sandbox heartbeat'; 'orrery sandbox "
                     "--help' lists them"));
        return false;
    }
    if (given.pace < 0 || given.pace > 1000) {
        snprintf(why, why_size, "--pace must be between 0 and 1000");
        return false;
    }
    if (conflict_of_flags()) {
        snprintf(why, why_size, "%s", conflict_of_flags());
        return false;
    }
    if (!page_port_ok(given.port, why, why_size))
        return false;
    if (given.nodes > 65535) { /* As many as a timeline has lanes for. */
        snprintf(why, why_size, "--nodes must be between 1 and 65535");
        return false;
    }
    for (size_t i = 0; i < given.settings.n; i++)
        if (!strchr(given.settings.items[i], '=')) {
            snprintf(why, why_size, "--set takes KEY=VALUE, not '%.60s'", given.settings.items[i]);
            return false;
        }
    if (given.script)
        return true;
    words->words[0] = names_resolve_protocol(words->words[0]);
    return protocols_have(words->words[0], why, why_size) &&
           preset_allows_nodes(words->words[0], given.nodes, why, why_size);
}

static void command_line(int argc, char **argv, struct buf *line)
{
    buf_printf(line, "orrery");
    for (int i = 0; i < argc; i++) {
        buf_printf(line, " ");
        word_quote(argv[i], line);
    }
    buf_append(line, bytes_of("", 1));
}

static int run(struct sandbox *b, struct session_options *options)
{
    char why[600];
    /* libuv takes SIGCHLD and others for a loop: set up before there is a cluster. */
    CHECK(uv_loop_init(&b->loop) == 0);
    listen_for_the_end(b);
    warn_about_piped_input(b);
    if (given.sim || agents_open(&b->loop, &given.agents, &b->pool, why, sizeof why) >= 0) {
        options->agents = b->pool;
        b->session = session_new(&b->loop, options, why, sizeof why);
    }
    if (!b->session) {
        ended(b);
        uv_run(&b->loop, UV_RUN_DEFAULT);
        if (b->pool)
            pool_free(b->pool);
        uv_loop_close(&b->loop);
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    }
    if (!given.sim && !b->pool && !b->failure[0] &&
        !cluster_fits_machine(options->groups->nodes, why, sizeof why))
        cli_fail(0, "%s", why);
    uv_run(&b->loop, UV_RUN_DEFAULT);
    if (b->failure[0])
        cli_fail(0, "%s", b->failure);
    else if (!b->up)
        cli_fail(0, "the run ended before all of its nodes had started");
    else if (!given.json && session_recording(b->session)[0]) {
        suspicions_print_recorded(session_recording(b->session));
        printf("%s ended. ", session_name(b->session));
        cli_say_recorded(session_recording(b->session));
    }
    if (!strstr(b->notice, session_trouble(b->session)))
        cli_fail(0, "%s", session_trouble(b->session));
    if (!b->up && session_recording(b->session)[0] && !given.record)
        unlink(session_recording(b->session));
    session_free(b->session);
    if (b->pool)
        pool_free(b->pool);
    CHECK(uv_loop_close(&b->loop) == 0);
    return b->code;
}

static void page_ticked(void *ctx)
{
    struct sandbox *b = ctx;
    script_ticked(b);
    if (given.length_ns > 0 && (double)(now_awake() - b->began_ns) >= given.length_ns)
        session_end(b->session);
}

static void page_closing(void *ctx)
{
    struct sandbox *b = ctx;
    if (b->up && !given.json && session_recording(b->session)[0])
        cli_say_recorded(session_recording(b->session));
}

/* Otherwise the page stays available, so that the user can start another run from it. */
static void page_ended(void *ctx)
{
    const struct sandbox *b = ctx;
    if (!b->up || given.length_ns > 0)
        page_stop();
}

static int run_with_page(struct sandbox *b, struct session_options *options)
{
    const Orrery__Open open = ORRERY__OPEN__INIT;
    const struct page_wish wish = {.port = given.port,
                                   .no_open = given.no_open,
                                   .json = given.json,
                                   .open = &open,
                                   .own = {.session = options},
                                   .agents = &given.agents};
    options->ticked = page_ticked;
    options->closing = page_closing;
    options->ended = page_ended;
    int code = page_serve(&wish);
    return b->failure[0] ? cli_fail(b->code, "%s", b->failure) : code;
}

static int plan_and_run(struct sandbox *b, struct cluster_instance *instance,
                        struct session_options *options)
{
    char why[600];
    uint32_t nodes = (uint32_t)given.nodes;
    if (given.disk && !given.sim &&
        !disk_folder_open(&b->disks, given.disk, instance, &nodes, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    struct sandbox_plan plan;
    sandbox_plan(&plan, instance, nodes, options);
    int code;
    if (!settings_suit_groups(options->groups, options->n_groups, why, sizeof why))
        code = cli_fail(EXIT_BAD_USAGE, "%s", why);
    else
        code = given.page ? run_with_page(b, options) : run(b, options);
    sandbox_plan_free(&plan);
    return code;
}

static const struct run_script_flags *script_flags(const struct opt_words *words)
{
    static struct run_script_flags flags;
    flags.protocol = words->n ? words->words[0] : NULL;
    flags.nodes = given.nodes;
    flags.seed = given.seed;
    flags.slow = given.slow;
    flags.duration_ns = given.length_ns > 0 ? (uint64_t)llround(given.length_ns) : 0;
    run_script_flags_add(&flags, ITEM_SETTING, given.settings.items, given.settings.n);
    run_script_flags_add(&flags, ITEM_BUG, given.flaws.items, given.flaws.n);
    run_script_flags_add(&flags, ITEM_VARIABLE, given.variables.items, given.variables.n);
    return &flags;
}

static int play_script(struct sandbox *b, const struct opt_words *words, struct session_options *o)
{
    char why[600];
    struct buf text = {0};
    struct run_script_plan plan = {0};
    const Orrery__Level chosen = o->level;
    const bool ok = script_file_read(given.script, &text, why, sizeof why) &&
                    script_file_load(&b->script, given.script, buf_bytes(&text),
                                     script_flags(words), why, sizeof why) &&
                    run_script_plan(&plan, &b->script, o, why, sizeof why);
    b->protocol = b->script.protocol;
    given.length_ns = 0; /* It has become the script's duration. */
    o->deadline_ns = 0;
    o->level = given.level ? chosen : o->level;
    o->shows_traffic = false;
    o->ticked = script_ticked;
    o->rushed = b->rushed = given.sim && !b->drawn && !given.page && !o->keeps_pace;
    if (ok)
        script_file_tell_if_similar(&b->script, given.sim);
    const int code = !ok          ? cli_fail(EXIT_BAD_USAGE, "%s", why)
                     : given.page ? run_with_page(b, o)
                                  : run(b, o);
    run_script_plan_free(&plan);
    run_script_free(&b->script);
    buf_free(&text);
    return code;
}

/* Runs `orrery sandbox NAME [FLAGS] -- COMMAND`, in which argv[dashes] is the "--". */
static int run_program(const struct cli_command *c, int dashes, char **argv)
{
    struct opt_words words;
    char why[400];
    if (!options_parse(sandbox_opts, dashes, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if ((words.n == 0 && !given.script) || !argv[dashes + 1])
        return cli_bad_usage(
            c, wrap_commands("name an assignment or a workload, and put your program after "
                             "'--', as in 'orrery sandbox raft -- python3 node.py'"));
    if (given.flaws.n || given.level || given.disk || given.json || given.client_port)
        return cli_bad_usage(
            c, "--bug, --level, --disk, --client-port and --json apply only to built-in protocols");
    if (given.terminal)
        return cli_bad_usage(
            c, wrap_commands("--terminal applies only to built-in protocols; use --headless, and "
                             "run 'orrery timeline --follow' in another terminal"));
    if (given.pace < 0 || given.pace > 1000)
        return cli_bad_usage(c, "--pace must be between 0 and 1000");
    const struct sandbox_request request = {.name = words.n ? words.words[0] : NULL,
                                            .script = given.script,
                                            .script_flags = script_flags(&words),
                                            .program = (const char *const *)argv + dashes + 1,
                                            .nodes = given.nodes,
                                            .seed = given.seed,
                                            .port = given.port,
                                            .pace = given.pace,
                                            .length_ns = given.length_ns,
                                            .settings = &given.settings,
                                            .record = given.record,
                                            .no_record = given.no_record,
                                            .headless = given.headless || given.no_timeline,
                                            .no_open = given.no_open};
    return try_sandbox_main(c, &request);
}

int sandbox_main(const struct cli_command *c, int argc, char **argv)
{
    static struct sandbox sandbox; /* Large, and there is one. */
    struct opt_words words;
    char why[400];
    int dashes = 1;
    while (dashes < argc && strcmp(argv[dashes], "--") != 0)
        dashes++;
    if (dashes < argc)
        return run_program(c, dashes, argv);
    for (int i = 1; i < argc; i++)
        if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
            bool named = argc > 2 && argv[1][0] != '-';
            const char *protocol = named ? names_resolve_protocol(argv[1]) : NULL;
            if (named && !protocols_have(protocol, why, sizeof why))
                return cli_fail(EXIT_BAD_USAGE, "%s", why);
            help_command(c);
            printf(named ? "\n" : "\nProtocols:\n");
            protocols_print(protocol);
            return EXIT_DONE;
        }
    struct session_options options = {0};
    if (!options_parse(sandbox_opts, argc, argv, 1, &words, why, sizeof why) ||
        !level(&options.level, why, sizeof why) || !sensible(&words, why, sizeof why))
        return cli_bad_usage(c, why);
    struct sandbox *b = &sandbox;
    b->protocol = words.n ? words.words[0] : NULL;
    struct cluster_instance instance = {b->protocol, given.settings.items, given.settings.n,
                                        given.flaws.items, given.flaws.n};
    b->drawn = screen_possible() && !given.headless && !given.no_timeline && !given.json;
    command_line(argc, argv, &b->line);
    options.seed = given.seed;
    options.keeps_pace = !isnan(given.pace);
    options.pace = options.keeps_pace ? given.pace : 1;
    options.simulated = given.sim;
    options.first_client_port = (uint16_t)given.client_port;
    options.no_recording = given.no_record;
    options.recording = given.record;
    options.disks = given.disk;
    options.line = (const char *)b->line.base;
    options.deadline_ns = given.length_ns > 0 ? now_awake() + (uint64_t)given.length_ns : 0;
    options.began = began;
    options.acted = acted;
    options.ready = ready;
    options.ended = ended;
    options.ctx = b;
    options.watchable = given.slow || given.page;
    options.shows_traffic = b->drawn && !given.disk; /* Its keys must not stay on a user's disks. */
    int code =
        given.script ? play_script(b, &words, &options) : plan_and_run(b, &instance, &options);
    disk_folder_close(&b->disks);
    buf_free(&b->line);
    return code;
}
