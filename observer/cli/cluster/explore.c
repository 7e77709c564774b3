/* `orrery explore PROTOCOL` searches for the simplest run that fails, and tells its story. */
#include "cli/common/cli.h"
#include "cli/common/names.h"

#include "base/check.h"
#include "base/must.h"
#include "cluster/progress.h"
#include "cluster/wrap.h"
#include "sim/campaign/campaign.h"
#include "sim/commands/protocol_reference.h"
#include "sim/explore/counterexample.h"
#include "storage/recordings.h"
#include "timeline/schema/text.h"
#include "viewers/narration.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { WORKERS_MAX = 64, BAR_WIDTH = 20 };
#define NOT_GIVEN UINT64_MAX

static struct {
    struct opt_list flaws, settings;
    uint64_t faults, jobs;
    const char *record, *check;
    bool json;
} given = {.faults = NOT_GIVEN, .jobs = NOT_GIVEN};

const struct opt explore_opts[] = {
    {"--bug", OPT_LIST, &given.flaws, "BUG", "Inject a known bug (repeatable)"},
    {"--faults", OPT_WHOLE, &given.faults, "N",
     "Most faults in one run, from 0 to 5 (default: 1 or 2, depending on the scenario)"},
    {"--set", OPT_LIST, &given.settings, "KEY=VALUE",
     "Change a protocol setting in every scenario (repeatable)"},
    {"--check", OPT_TEXT, &given.check, "NAME",
     "Look only for a violation of this check, such as raft/election-safety"},
    {"--record", OPT_TEXT, &given.record, "FILE", "Record the run that fails in this file"},
    {"--jobs", OPT_WHOLE, &given.jobs, "N",
     "Number of parallel processes (default: one per processor)"},
    {"--json", OPT_FLAG, &given.json, NULL, "Print the result as JSON"},
    {NULL, 0, NULL, NULL, NULL}};

/* --- searching in parallel --- */

struct branch_report {
    struct explore_result result; /* A worker writes this. */
    bool finished, crashed;
};

struct search {
    struct exploration *x;
    struct branch_report *reports; /* One per branch, in memory that the workers share. */
    bool crashed;                  /* The run at which the search stopped ended its process. */
};

static void show_progress(const struct exploration *x)
{
    const struct explore_progress p = explore_progress(x);
    const int filled = (int)(p.fraction * BAR_WIDTH);
    progress("[%.*s%*s] trying %u %s per run, %" PRIu64 " runs so far", filled,
             "####################", BAR_WIDTH - filled, "", p.faults,
             p.faults == 1 ? "fault" : "faults", p.runs);
}

static void run_branch(void *ctx, uint64_t branch, struct buf *unused)
{
    const struct search *s = ctx;
    (void)unused;
    explore_run_branch(s->x, branch, &s->reports[branch].result);
}

static bool finish_branch(void *ctx, uint64_t branch, const struct outcome *o)
{
    struct search *s = ctx;
    s->reports[branch].finished = true;
    s->reports[branch].crashed = o->failed;
    s->reports[branch].result.failed |= o->failed;
    while (!explore_is_over(s->x) && s->reports[s->x->n_accepted].finished) {
        s->crashed = s->reports[s->x->n_accepted].crashed;
        explore_accept(s->x, &s->reports[s->x->n_accepted].result);
    }
    show_progress(s->x);
    return !explore_is_over(s->x);
}

static void run_search(struct search *s)
{
    const size_t size = s->x->n_branches * sizeof *s->reports;
    const long processors = sysconf(_SC_NPROCESSORS_ONLN);
    struct campaign workers = {
        .seeds = s->x->n_branches, .run = run_branch, .done = finish_branch, .ctx = s};
    workers.jobs = given.jobs != NOT_GIVEN ? (uint32_t)given.jobs
                   : processors > 0        ? (uint32_t)processors
                                           : 1;
    s->reports = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    CHECK(s->reports != MAP_FAILED);
    show_progress(s->x);
    (void)campaign_run(&workers);
    CHECK(explore_is_over(s->x));
    progress_end();
    (void)munmap(s->reports, size);
}

/* --- reporting --- */

static void print_json_field(const char *before, const char *name, const char *text)
{
    printf("%s\"%s\":", before, name);
    text_json_print(text);
}

/* Leaves the object open. */
static void print_json_bounds(const struct exploration *x, const char *result)
{
    print_json_field("{", "protocol", x->base.protocol);
    print_json_field(",", "result", result);
    printf(",\"edition\":%u,\"runs\":%" PRIu64 ",\"inconclusive\":%" PRIu64 ",\"scenarios\":[",
           x->base.world.edition, explore_progress(x).runs, x->total.inconclusive);
    for (uint32_t i = 0; i < x->n_scenarios; i++) {
        print_json_field(i ? ",{" : "{", "name", x->titles[i]);
        printf(",\"servers\":%u,\"faults_max\":%u,\"runs\":%" PRIu64 "}", x->scenarios[i].servers,
               x->bounds[i], x->total.runs[i]);
    }
    printf("]");
}

/* Leaves the object open. */
static void print_json_pass(const struct exploration *x)
{
    const struct explore_check *checks = x->total.checks;
    print_json_bounds(x, x->total.inconclusive ? "inconclusive" : "passed");
    printf(",\"untested\":[");
    for (size_t i = 0, n = 0; i < x->total.n_checks; i++)
        if (!checks[i].exercised)
            printf("%s\"%s/%s\"", n++ ? "," : "", checks[i].checker, checks[i].invariant);
    printf("]");
}

static void print_summary(const struct exploration *x)
{
    struct buf summary = {0};
    explore_summarize(x, &summary);
    printf("%.*s", (int)summary.len, (const char *)summary.base);
    buf_free(&summary);
}

static int exit_code(const struct exploration *x)
{
    return x->total.failed ? EXIT_RUN_FAILED : x->total.inconclusive ? EXIT_UNKNOWN : EXIT_DONE;
}

static int report_pass(const struct exploration *x)
{
    if (given.json) {
        print_json_pass(x);
        printf("}\n");
    } else {
        print_summary(x);
    }
    return exit_code(x);
}

static void print_json_failure(const struct exploration *x, const struct counterexample *c,
                               const Orrery__Incident *story, const char *path)
{
    if (c->permitted)
        print_json_pass(x);
    else
        print_json_bounds(x, "failed");
    print_json_field(c->permitted ? ",\"permitted\":{" : ",\"counterexample\":{", "scenario",
                     x->titles[c->run.scenario]);
    print_json_field(",", "check", c->check);
    print_json_field(",", "headline", story ? story->headline : "");
    print_json_field(",", "why", c->sentence);
    print_json_field(",", "recording", path);
    printf(",\"faults\":%u,\"messages\":%" PRIu64 ",\"commands\":[", c->run.plan.n, c->messages);
    size_t n;
    struct trial_line *lines = trial_lines(&c->trial, 0, c->trial.end, &n);
    for (size_t i = 0; i < n; i++) {
        print_json_field(i ? ",{" : "{", "line", lines[i].line);
        printf(",\"at_ns\":%" PRIu64 "}", lines[i].at);
    }
    free(lines);
    printf("],\"steps\":[");
    for (size_t i = 0; story && i < story->n_steps; i++) {
        print_json_field(i ? ",{" : "{", "sentence", story->steps[i]->sentence);
        printf(",\"event\":%.0f,\"at_ns\":%.0f}", story->steps[i]->event, story->steps[i]->at_ns);
    }
    printf("]}}\n");
}

static void print_story(const struct counterexample *c, const Orrery__Incident *story)
{
    printf("%s (%s):\n", story->headline, c->check);
    for (size_t i = 0; i < story->n_steps; i++)
        wrap_printf("  %zu. %.3f s  %s\n", i + 1, story->steps[i]->at_ns / 1e9,
                    story->steps[i]->sentence);
    wrap_printf("%s\n", story->waiting);
}

static void print_commands(const struct counterexample *c)
{
    size_t n;
    struct trial_line *lines = trial_lines(&c->trial, 0, c->trial.end, &n);
    wrap_printf("In this run, %s. It had these commands:\n", c->sentence);
    for (size_t i = 0; i < n; i++)
        printf("  %.9f s  %s\n", (double)lines[i].at / 1e9, lines[i].line);
    free(lines);
}

static void print_bugs(const struct trial *t)
{
    for (size_t i = 0; i < t->n_flaws; i++) {
        struct buf text = {0};
        if (reference_write_bug(t->protocol, t->flaws[i], &text))
            wrap_printf("Injected bug: %c%.*s%s\n", toupper(text.base[0]), (int)text.len - 1,
                        (const char *)text.base + 1, text.base[text.len - 1] == '.' ? "" : ".");
        buf_free(&text);
    }
}

/* `story` is NULL if no checker saw the failure, and `path` is empty if there is no recording. */
static void print_failure(const struct exploration *x, const struct counterexample *c,
                          const Orrery__Incident *story, const char *path)
{
    const uint32_t faults = c->run.plan.n;
    if (given.json) {
        print_json_failure(x, c, story, path);
        return;
    }
    if (c->permitted) {
        print_summary(x);
        printf("\n");
    }
    if (story)
        print_story(c, story);
    else
        print_commands(c);
    printf("\nScenario: %s.\n", x->titles[c->run.scenario]);
    print_bugs(&x->base);
    if (!*path)
        return;
    const bool has_own_faults = scenario_has_faults(&x->scenarios[c->run.scenario]);
    wrap_printf("This run has %u %s%s and %" PRIu64 " delivered %s.%s\n", faults,
                faults == 1 ? "fault" : "faults",
                has_own_faults ? " besides those of its scenario" : "", c->messages,
                c->messages == 1 ? "message" : "messages",
                faults && !has_own_faults && !c->permitted
                    ? " The search found no failure with fewer faults."
                    : "");
    if (c->needs_bug)
        wrap_printf("Without the injected %s, the same run passes.\n",
                    x->base.n_flaws == 1 ? "bug" : "bugs");
    if (c->needs_settings)
        wrap_printf("Your settings permit this failure. Without them, the same run passes.\n");
    cli_say_recorded(path);
    printf("Add --page to see the story beside its picture.\n");
}

static int report_crash(const struct exploration *x)
{
    struct counterexample c = {.check = "assertions hold",
                               .sentence = "the simulation was terminated by a signal",
                               .run = {x->total.scenario, x->total.plan}};
    explore_build_trial(x, x->total.scenario, &x->total.plan, &c.trial);
    print_failure(x, &c, NULL, "");
    trial_free(&c.trial);
    return EXIT_RUN_FAILED;
}

static const Orrery__Incident *find_story(const Orrery__Incidents *all, const char *check)
{
    for (size_t i = 0; i < all->n_incidents; i++)
        if (all->incidents[i]->evidence && strcmp(all->incidents[i]->evidence->check, check) == 0)
            return all->incidents[i];
    return NULL;
}

static int report_counterexample(const struct exploration *x, const char *path)
{
    char why[600] = "";
    struct counterexample c;
    struct timeline *t = counterexample_record(x, path, &c, why, sizeof why)
                             ? timeline_open(path, why, sizeof why)
                             : NULL;
    if (t) {
        Orrery__Incidents *all = narration_find_recorded_incidents(t, 0);
        print_failure(x, &c, find_story(all, c.check), path);
        orrery__incidents__free_unpacked(all, NULL);
        timeline_free(t);
    } else {
        print_failure(x, &c, NULL, "");
    }
    trial_free(&c.trial);
    return t ? exit_code(x) : cli_fail(EXIT_BAD_USAGE, "%s", why);
}

static int report_failure(const struct exploration *x)
{
    char why[600], name[RECORDING_NAME_MAX], path[PATH_ROOM + RECORDING_NAME_MAX];
    struct paths paths;
    if (given.record)
        return report_counterexample(x, given.record);
    if (!paths_make(&paths, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    counterexample_name(x, "", name, sizeof name);
    (void)snprintf(path, sizeof path, "%s/%s", paths.recordings, name);
    return report_counterexample(x, path);
}

int explore_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[600];
    if (!options_parse(c->opts, argc, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (given.faults != NOT_GIVEN && given.faults > PLAN_FAULTS_MAX)
        return cli_fail(EXIT_BAD_USAGE, "--faults must be a number from 0 to %d, not %" PRIu64,
                        PLAN_FAULTS_MAX, given.faults);
    if (given.jobs != NOT_GIVEN && (given.jobs < 1 || given.jobs > WORKERS_MAX))
        return cli_fail(EXIT_BAD_USAGE, "--jobs must be a number from 1 to %d, not %" PRIu64,
                        WORKERS_MAX, given.jobs);
    const struct explore_request request = {
        .protocol = words.n ? names_resolve_protocol(words.words[0]) : "",
        .settings = given.settings.items,
        .n_settings = given.settings.n,
        .flaws = given.flaws.items,
        .n_flaws = given.flaws.n,
        .check = given.check,
        .faults = given.faults == NOT_GIVEN ? EXPLORE_DEFAULT_FAULTS : (int)given.faults};
    struct search s = {.x = explore_new(&request, why, sizeof why)};
    if (!s.x)
        return cli_bad_usage(c, why);
    run_search(&s);
    const bool has_story = s.x->total.failed || explore_shows_permitted_harm(s.x);
    const int code = s.crashed   ? report_crash(s.x)
                     : has_story ? report_failure(s.x)
                                 : report_pass(s.x);
    explore_free(s.x);
    return code;
}
