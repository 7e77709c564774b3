/* `orrery status` and `orrery runs` describe the active runs. */
#include "cli/common/cli.h"
#include "cli/common/client.h"

#include "base/check.h"
#include "cli/cluster/link_summary.h"
#include "cli/cluster/suspicions.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "timeline/program_names.h"
#include "timeline/schema/text.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct {
    const char *run;
    bool json, all, watch;
} given;

#define RUN_OPT                                                                                    \
    {                                                                                              \
        "--run", OPT_TEXT, &given.run, "NAME", "The run to use, if several are active"             \
    }
#define JSON_OPT                                                                                   \
    {                                                                                              \
        "--json", OPT_FLAG, &given.json, NULL, "Print the result as JSON"                          \
    }

const struct opt status_opts[] = {
    {"--all", OPT_FLAG, &given.all, NULL,
     "List every link fault, outcome and incarnation; with --json, add the condition"},
    {"--watch", OPT_FLAG, &given.watch, NULL,
     "Refresh every second until the run ends or you press Ctrl-C"},
    RUN_OPT,
    JSON_OPT,
    {NULL, 0, NULL, NULL, NULL}};
const struct opt runs_opts[] = {JSON_OPT, {NULL, 0, NULL, NULL, NULL}};

static void json_texts(const char *name, char **texts, size_t n)
{
    printf(",\"%s\":[", name);
    for (size_t i = 0; i < n; i++) {
        printf("%s", i ? "," : "");
        text_json_print(texts[i]);
    }
    printf("]");
}

static void status_place_json(const Orrery__NodeStatus *n)
{
    printf(",\"address\":");
    text_json_print(n->address);
    printf(",\"host\":");
    text_json_print(n->host);
    if (*n->host)
        printf(",\"one_clock\":%s,\"unreachable\":%s", n->one_clock ? "true" : "false",
               n->unreachable ? "true" : "false");
    if (n->clock_known)
        printf(",\"clock_ns\":%lld,\"clock_bound_ns\":%llu", (long long)n->clock_ns,
               (unsigned long long)n->clock_bound_ns);
}

/* To whom a message is held back: "n2", or "clients". */
static const char *receiver(uint32_t to, char name[16])
{
    snprintf(name, 16, "n%u", to);
    return to == ORRERY__LINK_END__CLIENTS ? "clients" : name;
}

static const char *link_end_label(const Orrery__Status *s, uint32_t node, char name[16])
{
    bool has_label = node >= 1 && node <= s->n_nodes && run_program_nodes(s->run);
    return has_label ? cli_clean(s->nodes[node - 1]->label) : receiver(node, name);
}

enum { OUTCOMES_SHOWN = 3 };

static void print_condition(const Orrery__Incidents *now)
{
    size_t shown = given.all || now->n_outcomes < OUTCOMES_SHOWN ? now->n_outcomes : OUTCOMES_SHOWN;
    for (size_t i = 0; i < shown; i++)
        wrap_print(now->outcomes[i]->sentence, 0, wrap_width());
    wrap_printf("%s%s", now->condition, shown < now->n_outcomes ? " Add --all to see more." : "");
    putchar('\n');
}

static void print_condition_json(const Orrery__Incidents *now)
{
    printf(",\"condition\":[");
    for (size_t i = 0; i < now->n_outcomes; i++) {
        text_json_print(now->outcomes[i]->sentence);
        printf(",");
    }
    text_json_print(now->condition);
    printf("]");
    suspicions_print_json(now->suspicions);
}

static void status_json(const Orrery__Status *s, const Orrery__Incidents *now)
{
    char name[16];
    printf("{\"run\":\"%s\",\"protocol\":\"%s\",\"seed\":%llu,\"simulated\":%s,\"pace\":%.10g,"
           "\"now_ns\":%llu,\"newest\":%llu,\"held\":%u,\"holes\":%llu,\"recorded_bytes\":%llu",
           s->run->name, s->run->protocol, (unsigned long long)s->run->seed,
           s->run->simulated ? "true" : "false", s->pace, (unsigned long long)s->now_ns,
           (unsigned long long)s->newest, s->held, (unsigned long long)s->holes,
           (unsigned long long)s->recorded_bytes);
    printf(",\"still\":%s,\"oldest\":[", s->still ? "true" : "false");
    for (size_t i = 0; i < s->n_oldest; i++) {
        const Orrery__HeldBack *h = s->oldest[i];
        printf("%s{\"from\":\"n%u\",\"to\":\"%s\",\"event\":%llu,\"kind\":", i ? "," : "", h->from,
               receiver(h->to, name), (unsigned long long)h->event);
        text_json_print(h->kind);
        printf("}");
    }
    printf("],\"recording\":");
    text_json_print(s->recording);
    printf(",\"recorded\":%s,\"trouble\":", s->recorded ? "true" : "false");
    text_json_print(s->trouble);
    if (now)
        print_condition_json(now);
    json_texts("links", s->links, s->n_links);
    printf(",\"nodes\":[");
    for (size_t i = 0; i < s->n_nodes; i++) {
        const Orrery__NodeStatus *n = s->nodes[i];
        printf("%s{\"name\":\"%s\",\"group\":", i ? "," : "", n->name);
        text_json_print(n->group);
        printf(",\"state\":\"%s\",\"pid\":%d,\"boot\":%u,\"client_port\":%u,"
               "\"udp_port\":%u,\"tcp_port\":%u,\"lost\":%llu",
               n->state, n->pid, n->boot, n->client_port, n->udp_port, n->tcp_port,
               (unsigned long long)n->lost);
        printf(",\"client_line\":");
        text_json_print(n->client_line);
        status_place_json(n);
        json_texts("settings", n->settings, n->n_settings);
        json_texts("faults", n->faults, n->n_faults);
        json_texts("beliefs", n->beliefs, n->n_beliefs);
        json_texts("roles", n->roles, n->n_roles);
        printf(",\"leads\":%s,\"votes\":%s,\"learns\":%s", n->leads ? "true" : "false",
               n->votes ? "true" : "false", n->learns ? "true" : "false");
        printf(",\"words\":");
        text_json_print(n->words);
        printf("}");
    }
    printf("]}\n");
}

/* Where an agent runs it, and how its clock stands to ours. */
static void status_place(const Orrery__NodeStatus *n)
{
    struct buf clock = {0};
    if (n->clock_known) {
        buf_printf(&clock, ", clock %s", n->clock_ns < 0 ? "-" : "+");
        duration_print((double)(n->clock_ns < 0 ? -n->clock_ns : n->clock_ns), &clock);
        buf_printf(&clock, " +/- ");
        duration_print((double)n->clock_bound_ns, &clock);
        buf_printf(&clock, "%s", n->one_clock ? " (same clock as the observer)" : "");
    }
    printf("         at %s (%s)%.*s\n", n->host, n->address, (int)clock.len,
           (const char *)clock.base);
    buf_free(&clock);
}

static void status_node(const Orrery__NodeStatus *n, bool has_voters, bool runs_program)
{
    char pid[16] = "-";
    if (n->pid)
        snprintf(pid, sizeof pid, "%d", n->pid);
    const char *role = n->n_roles ? n->roles[0] : "-";
    struct buf line = {0};
    buf_printf(&line, "%-6s %-9s %7s", *n->label ? n->label : n->name, n->state, pid);
    if (given.all)
        buf_printf(&line, " %11u", n->boot);
    buf_printf(&line, "  %-13s", cli_clean(role));
    size_t details_at = line.len + 2;
    if (*n->lab_name)
        buf_printf(&line, "  %s", cli_clean(n->lab_name));
    if (*n->group && strcmp(n->group, role) != 0)
        buf_printf(&line, "  group %s", cli_clean(n->group));
    if (*n->client_line && strcmp(n->state, "removed") != 0)
        buf_printf(&line, "  %s", cli_clean(n->client_line));
    buf_printf(&line, "%s",
               n->learns                 ? "  learner (no vote)"
               : has_voters && !n->votes ? "  not a voter"
                                         : "");
    for (size_t i = 0; i < n->n_beliefs; i++)
        buf_printf(&line, "%s%s", i ? "; " : "  seen as ", n->beliefs[i]);
    if (n->lost)
        buf_printf(&line, "  (%llu events lost)", (unsigned long long)n->lost);
    while (line.base[line.len - 1] == ' ')
        line.len--;
    buf_append(&line, bytes_of("", 1));
    size_t at = (size_t)printf("%.*s", (int)details_at, (const char *)line.base);
    wrap_print((const char *)line.base + at, at, wrap_width());
    buf_free(&line);
    if (*n->host)
        status_place(n);
    for (size_t i = 0; i < n->n_faults; i++)
        if (given.all || runs_program || !link_summary_covers(n->faults[i]))
            wrap_printf("         %s\n",
                        cli_clean(runs_program && i < n->n_fault_labels ? n->fault_labels[i]
                                                                        : n->faults[i]));
    bool failed = strcmp(n->state, "failed") == 0;
    if (failed && *n->words)
        wrap_printf("         %s\n", cli_clean(n->words));
}

static bool group_has_voters(const Orrery__Status *s, const char *group)
{
    for (size_t i = 0; i < s->n_nodes; i++)
        if (s->nodes[i]->votes && strcmp(s->nodes[i]->group, group) == 0)
            return true;
    return false;
}

static void print_heading(const Orrery__Status *s)
{
    struct buf time = {0};
    duration_print((double)s->now_ns, &time);
    buf_append(&time, bytes_of("", 1));
    size_t nodes = run_program_nodes(s->run) ? run_program_nodes(s->run) : s->n_nodes;
    const char *plural = nodes == 1 ? "" : "s",
               *place = s->run->simulated ? " in the simulator" : "";
    if (s->recorded)
        wrap_printf("%s: a recording of %s on %zu node%s%s, %s long, %llu events. The nodes are "
                    "shown as they were at its end.",
                    s->run->name, s->run->protocol, nodes, plural, place, (const char *)time.base,
                    (unsigned long long)s->newest);
    else
        wrap_printf("%s: %s on %zu node%s%s, running for %s at pace %.10g, %llu events",
                    s->run->name, s->run->protocol, nodes, plural, place, (const char *)time.base,
                    s->pace, (unsigned long long)s->newest);
    buf_free(&time);
}

static void status_text(const Orrery__Status *s)
{
    char name[16];
    print_heading(s);
    printf("\n%-6s %-9s %7s%s  %-13s  %s\n", "node", "state", "pid",
           given.all ? " incarnation" : "", "role", "details");
    for (size_t i = 0; i < s->n_nodes; i++)
        status_node(s->nodes[i], group_has_voters(s, s->nodes[i]->group),
                    run_program_nodes(s->run) > 0);
    if (!given.all && !run_program_nodes(s->run))
        link_summary_print(s);
    for (size_t i = 0; i < s->n_links; i++)
        wrap_printf("%s%s\n", i ? "" : "\n", cli_clean(s->links[i]));
    if (s->held)
        wrap_printf("\n%u message%s being held%s; 'orrery deliver' releases the oldest one\n",
                    s->held, s->held == 1 ? " is" : "s are",
                    s->still ? ", and time is stopped" : "");
    for (size_t i = 0; i < s->n_oldest; i++) {
        printf("  %s -> ", link_end_label(s, s->oldest[i]->from, name));
        printf("%s  %s\n", link_end_label(s, s->oldest[i]->to, name),
               cli_clean(s->oldest[i]->kind));
    }
    if (s->held > s->n_oldest && s->n_oldest)
        printf("  and %zu more\n", s->held - s->n_oldest);
    if (s->holes)
        printf("\n%llu %s missing\n", (unsigned long long)s->holes,
               s->holes == 1 ? "event is" : "events are");
    if (*s->trouble)
        wrap_printf("\n%s\n", cli_clean(s->trouble));
}

/* Opens the run and parses; EXIT_DONE, or what went wrong. */
static int begin(const struct cli_command *c, const struct opt *opts, int argc, char **argv,
                 size_t words_max, struct opt_words *words, struct client *client)
{
    char why[600];
    if (!options_parse(opts, argc, argv, words_max, words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (client && !client_open(client, given.run, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    return EXIT_DONE;
}

/* Finding the condition means reading and checking the run's events, which a script that polls
 * should not pay for. */
static Orrery__Tell *ask_condition(struct client *client)
{
    Orrery__IncidentsAsk question = ORRERY__INCIDENTS_ASK__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    question.condition_only = true;
    ask.kind_case = ORRERY__ASK__KIND_INCIDENTS;
    ask.incidents = &question;
    return (given.all || !given.json) && client_ask(client, &ask) ? client_hear(client) : NULL;
}

/* The condition is requested first, so that the status says how far checking has come after it.
 * Returns false if the run has ended. */
static bool print_status(struct client *client)
{
    Orrery__Tell *condition = ask_condition(client);
    Orrery__Tell *reply = client_ask_status(client) ? client_hear(client) : NULL;
    const Orrery__Incidents *now = condition && condition->kind_case == ORRERY__TELL__KIND_INCIDENTS
                                       ? condition->incidents
                                       : NULL;
    bool answered = reply && reply->kind_case == ORRERY__TELL__KIND_STATUS;
    if (answered && given.json) {
        status_json(reply->status, now);
    } else if (answered) {
        if (given.watch) /* A terminal is cleared, and a file gets an empty line. */
            printf(isatty(STDOUT_FILENO) ? "\033[H\033[J" : "\n");
        if (now)
            print_condition(now);
        status_text(reply->status);
        suspicions_print(now ? now->suspicions : NULL);
    }
    orrery__tell__free_unpacked(condition, NULL);
    orrery__tell__free_unpacked(reply, NULL);
    return answered;
}

/* Prints the status again and again, until the run closes its socket or nobody reads any more. */
static void watch_status(struct client *client)
{
    enum { INTERVAL_MS = 1000 };
    struct pollfd hangup = {.fd = client->fd, .events = POLLIN};
    while (cli_flush()) {
        (void)poll(&hangup, 1, INTERVAL_MS);
        if (print_status(client))
            continue;
        if (!given.json)
            printf("\nThe run %s has ended.\n", client->run);
        return;
    }
}

int status_main(const struct cli_command *c, int argc, char **argv)
{
    struct client client;
    struct opt_words words;
    int code = begin(c, status_opts, argc, argv, 0, &words, &client);
    if (code != EXIT_DONE)
        return code;
    if (!print_status(&client))
        code = cli_fail(EXIT_RUN_FAILED, "the run %s ended before it answered", client.run);
    else if (given.watch)
        watch_status(&client);
    client_close(&client);
    return code;
}

static void print_run(const char *name)
{
    struct client client;
    char why[600];
    if (!client_open(&client, name, why, sizeof why))
        return;
    Orrery__Tell *tell = client_ask_status(&client) ? client_hear(&client) : NULL;
    if (tell && tell->kind_case == ORRERY__TELL__KIND_STATUS) {
        const Orrery__Status *s = tell->status;
        if (given.json)
            printf("{\"run\":\"%s\",\"protocol\":\"%s\",\"nodes\":%zu,\"simulated\":%s,"
                   "\"recorded\":%s,\"now_ns\":%llu}\n",
                   name, s->run->protocol, s->n_nodes, s->run->simulated ? "true" : "false",
                   s->recorded ? "true" : "false", (unsigned long long)s->now_ns);
        else
            printf("%-20s %s%s on %zu node%s%s%s\n", name, s->recorded ? "a recording of " : "",
                   s->run->protocol, s->n_nodes, s->n_nodes == 1 ? "" : "s",
                   s->run->simulated ? " in the simulator" : "",
                   s->recorded ? ", open for viewing" : "");
    }
    if (tell)
        orrery__tell__free_unpacked(tell, NULL);
    client_close(&client);
}

int runs_main(const struct cli_command *c, int argc, char **argv)
{
    static char names[RUNS_LISTED_MAX][RUN_NAME_MAX];
    struct opt_words words;
    struct paths paths;
    char why[600];
    int code = begin(c, runs_opts, argc, argv, 0, &words, NULL);
    if (code != EXIT_DONE)
        return code;
    if (!paths_make(&paths, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    size_t n = runs_list(&paths, names);
    for (size_t i = 0; i < n; i++)
        print_run(names[i]);
    if (n == 0 && !given.json)
        printf("Nothing is running. Recordings are in %s\n", cli_clean(paths.recordings));
    return EXIT_DONE;
}
