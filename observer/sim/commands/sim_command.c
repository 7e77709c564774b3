#include "sim/commands/sim.h"

#include "base/check.h"
#include "base/must.h"
#include "base/now.h"
#include "cluster/progress.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "core/registry.h"
#include "sim/campaign/campaign.h"
#include "timeline/schema/text.h"

#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SHRINKS_MAX = 3, RECORDINGS_MAX = 10, LIST_MAX = 32, PATH_MAX_ = 512 };

struct failure {
    uint64_t seed;
    struct outcome outcome;
    char recording[PATH_MAX_];
    struct buf shrunk;
};

struct session {
    struct campaign campaign;
    const char *settings[LIST_MAX];
    const char *flaws[LIST_MAX];
    const char *record;
    const char *typed_name; /* The user's word for the protocol, such as a lab's name, or NULL. */
    bool one;
    bool shrink;
    bool verbose;
    bool first; /* One that fails is enough. */
    bool json;
    uint64_t done;
    uint64_t exempt;
    uint64_t events;
    uint64_t hash;
    struct failure *failures;
    size_t n_failures;
};

static const char usage[] =
    "usage: orrery sim PROTOCOL --seeds N [--from S] [FLAGS]\n"
    "       orrery sim PROTOCOL --seed S [FLAGS]\n"
    "\n"
    "Test a protocol in the deterministic simulator. Each seed chooses a cluster, a\n"
    "workload and a series of faults, and the checkers examine the resulting run.\n"
    "The exit code is 0 if every seed passed and 1 if any seed failed.\n"
    "\n"
    "Flags:\n"
    "  --seeds N          Run N simulations, each with a different seed\n"
    "  --from S           First seed for --seeds (default: 1)\n"
    "  --seed S           Run one simulation with this seed and print a hash of the run's events\n"
    "  --edition N|latest Run this edition of the protocols (default: latest)\n"
    "  --nodes N          Number of nodes (default: chosen by the seed)\n"
    "  --seconds N        Simulated seconds per run (default: chosen by the seed)\n"
    "  --set KEY=VALUE    Pin a setting that the seed would otherwise choose (repeatable)\n"
    "  --bug BUG          Inject a known bug (repeatable)\n"
    "  --record FILE      Record the run selected by --seed, or the first run that fails\n"
    "  --aimed            Also aim faults at new leaders and unsynced writes\n"
    "  --shrink           Reduce a failing run to a minimal set of faults\n"
    "  --jobs N           Number of parallel processes (default: one per processor)\n"
    "  --first            Stop at the first seed that fails\n"
    "  --verbose          Print each seed's result; with --seed, also print the run's faults and "
    "checks\n"
    "  --json             Print the result as JSON\n"
    "\n"
    "Examples:\n"
    "  orrery sim heartbeat --seeds 500\n"
    "  orrery sim kv --seeds 200 --bug ack-before-sync --shrink\n"
    "  orrery sim heartbeat --seed 42 --record run.orr --verbose\n";

/* Appends a space and the word, which is quoted for a shell. */
static void append_word(struct buf *line, const char *before, const char *word)
{
    buf_printf(line, "%s ", before);
    word_quote(word, line);
}

static void print_replay(const struct session *s, uint64_t seed)
{
    const struct trial_wish *w = &s->campaign.wish;
    struct buf line = {0};
    buf_printf(&line, "%s sim %s --seed %" PRIu64, wrap_invocation(),
               s->typed_name ? s->typed_name : w->protocol, seed);
    buf_printf(&line, " --edition %u", trial_edition(w));
    if (w->nodes)
        buf_printf(&line, " --nodes %u", w->nodes);
    if (w->aimed)
        buf_printf(&line, " --aimed");
    if (w->seconds)
        buf_printf(&line, " --seconds %u", w->seconds);
    for (size_t i = 0; i < w->n_settings; i++)
        append_word(&line, " --set", w->settings[i]);
    for (size_t i = 0; i < w->n_flaws; i++)
        append_word(&line, " --bug", w->flaws[i]);
    (void)printf("  replay: %.*s\n", (int)line.len, (const char *)line.base);
    buf_free(&line);
}

/* Where recordings of failing seeds go: the state folder, else here. */
static void recording_path(const struct session *s, uint64_t seed, char *into, size_t size)
{
    char folder[PATH_MAX_ / 2] = ".";
    const char *state = getenv("XDG_STATE_HOME");
    const char *home = getenv("HOME");
    if (s->record) {
        (void)snprintf(into, size, "%s", s->record);
        return;
    }
    if (state && state[0] == '/')
        (void)snprintf(folder, sizeof folder, "%.200s/orrery", state);
    else if (home && home[0] == '/')
        (void)snprintf(folder, sizeof folder, "%.200s/.local/state/orrery", home);
    for (char *p = folder + 1; *p; p++)
        if (*p == '/') {
            *p = 0;
            (void)mkdir(folder, 0700);
            *p = '/';
        }
    if (mkdir(folder, 0700) != 0 && errno != EEXIST)
        (void)snprintf(folder, sizeof folder, ".");
    (void)snprintf(into, size, "%s/sim-%s-%" PRIu64 ".orr", folder, s->campaign.wish.protocol,
                   seed);
}

static void print_findings(void *ctx, const struct check *c)
{
    const struct finding *all;
    uint32_t n = check_findings(c, &all);
    (void)ctx;
    for (uint32_t i = 0; i < n; i++) {
        const struct finding *f = &all[i];
        (void)printf("%s %s: %s (%" PRIu64 " checked, %" PRIu64 " failed)%s%s\n",
                     checker_word(f->checker), f->invariant, finding_word(f), f->judged, f->failed,
                     f->sentence[0] ? ": " : "", f->sentence);
        for (uint32_t k = 0; k < f->n_events; k++)
            (void)printf("%s e%" PRIu64 "%s", k ? "," : "  events", f->events[k],
                         k + 1 == f->n_events ? "\n" : "");
    }
    (void)fflush(stdout);
}

static void print_trial(const struct trial *t)
{
    (void)printf("%s, seed %" PRIu64 ": %u nodes", t->protocol, t->seed, t->nodes);
    for (size_t i = 0; i < t->n_settings; i++)
        (void)printf(" %s", t->settings[i]);
    if (t->world.base_latency)
        (void)printf(", with a base latency of %g ms", (double)t->world.base_latency / 1e6);
    putchar('\n');
    struct buf lines = {0};
    trial_print(t, &lines);
    (void)printf("%.*s", (int)lines.len, (const char *)lines.base);
    buf_free(&lines);
}

/* A failing seed once more: less of it if asked, and with a recording. */
static void look_closer(struct session *s, struct failure *f)
{
    struct trial t;
    char why[256];
    CHECK(trial_draw(&t, f->seed, &s->campaign.wish, why, sizeof why));
    bool asserted = strcmp(f->outcome.invariant, "assertions hold") == 0;
    if (s->shrink && !asserted && (size_t)(f - s->failures) < SHRINKS_MAX) {
        (void)trial_shrink(&t, &f->outcome);
        trial_print(&t, &f->shrunk);
    }
    struct trial_watch watch = {.recording = f->recording};
    struct outcome again;
    recording_path(s, f->seed, f->recording, sizeof f->recording);
    if (campaign_one(&t, &watch, &again) != 0)
        f->recording[0] = 0;
    trial_free(&t);
}

static void print_failure(const struct session *s, const struct failure *f)
{
    wrap_printf("seed %" PRIu64 " failed: %s: %s", f->seed, f->outcome.invariant, f->outcome.why);
    print_replay(s, f->seed);
    if (f->recording[0]) {
        struct buf line = {0};
        append_word(&line, "  recording:", f->recording);
        wrap_write(stdout, buf_bytes(&line));
        buf_free(&line);
    }
    if (f->shrunk.len)
        (void)printf("  faults that remain after shrinking:\n%.*s", (int)f->shrunk.len,
                     (const char *)f->shrunk.base);
    (void)fflush(stdout);
}

static void show_progress(const struct session *s)
{
    if (!s->one)
        progress("%" PRIu64 " of %" PRIu64 " seed%s, %zu failed", s->done, s->campaign.seeds,
                 s->campaign.seeds == 1 ? "" : "s", s->n_failures);
}

static bool done(void *ctx, uint64_t seed, const struct outcome *o)
{
    struct session *s = ctx;
    s->done++;
    s->exempt += o->exempt;
    show_progress(s);
    s->events += o->events;
    s->hash ^= o->hash;
    if (s->verbose || o->failed)
        progress_clear();
    if (s->verbose && !s->json)
        (void)printf("seed %" PRIu64 " %s hash %016" PRIx64 " events %" PRIu64 "\n", seed,
                     o->failed ? "failed" : "passed", o->hash, o->events);
    if (!o->failed)
        return true;
    s->failures = realloc(s->failures, (s->n_failures + 1) * sizeof *s->failures);
    CHECK(s->failures);
    struct failure *f = &s->failures[s->n_failures++];
    *f = (struct failure){.seed = seed, .outcome = *o};
    if (s->n_failures <= RECORDINGS_MAX && (!s->record || s->n_failures == 1))
        look_closer(s, f);
    if (!s->json)
        print_failure(s, f);
    return !s->first;
}

static double now_s(void)
{
    return (double)now_awake() / 1e9;
}

static void print_json(const struct session *s, double seconds)
{
    (void)printf("{\"protocol\":");
    text_json_print(s->campaign.wish.protocol);
    (void)printf(",\"seeds\":%" PRIu64 ",\"failed\":%zu,\"events\":%" PRIu64 ",\"seconds\":%.3f",
                 s->done, s->n_failures, s->events, seconds);
    if (s->one)
        (void)printf(",\"hash\":\"%016" PRIx64 "\"", s->hash);
    (void)printf(",\"edition\":%u", trial_edition(&s->campaign.wish));
    (void)printf(",\"exempt\":%" PRIu64, s->exempt);
    (void)printf(",\"failures\":[");
    for (size_t i = 0; i < s->n_failures; i++) {
        const struct failure *f = &s->failures[i];
        (void)printf("%s{\"seed\":%" PRIu64 ",\"invariant\":", i ? "," : "", f->seed);
        text_json_print(f->outcome.invariant);
        (void)printf(",\"why\":");
        text_json_print(f->outcome.why);
        (void)printf(",\"recording\":");
        text_json_print(f->recording);
        putchar('}');
    }
    (void)printf("]}\n");
}

static void print_exemptions(const struct session *s)
{
    if (s->exempt && !s->json)
        (void)fprintf(stderr,
                      "Progress was not required in %" PRIu64
                      " %s, where the faults exceeded the protocol's limits.\n",
                      s->exempt, s->exempt == 1 ? "run" : "runs");
}

static int run_many(struct session *s)
{
    double began = now_s();
    show_progress(s);
    s->campaign.skips_hash = !s->verbose && !s->json;
    int error = campaign_run(&s->campaign);
    progress_end();
    if (error)
        return error;
    print_exemptions(s);
    if (s->json)
        print_json(s, now_s() - began);
    else
        (void)printf("%" PRIu64 " seed%s, %zu failed\n", s->done, s->done == 1 ? "" : "s",
                     s->n_failures);
    return s->n_failures ? 1 : 0;
}

static void complain(const char *why)
{
    char clean[300];
    text_clean(clean, sizeof clean, bytes_str(why));
    (void)fprintf(stderr, "orrery: %s\n", clean);
}

/* In this process, so that a debugger finds the assertion. */
static int run_one(struct session *s)
{
    struct trial t;
    struct outcome o;
    char why[256];
    double began = now_s();
    struct trial_watch watch = {.recording = s->shrink ? NULL : s->record};
    if (s->verbose && !s->json)
        watch.findings = print_findings;
    if (!trial_draw(&t, s->campaign.from, &s->campaign.wish, why, sizeof why)) {
        complain(why);
        return 2;
    }
    if (s->verbose && !s->json)
        print_trial(&t);
    if (trial_run(&t, &watch, &o, why, sizeof why) != 0) {
        complain(why);
        trial_free(&t);
        return 2;
    }
    trial_free(&t);
    s->verbose = false;
    bool recorded = s->record != NULL && !s->shrink;
    if (o.failed && !recorded) {
        (void)done(s, s->campaign.from, &o);
    } else if (o.failed) {
        s->failures = must_alloc(1, sizeof *s->failures);
        s->n_failures = 1;
        s->failures[0] = (struct failure){.seed = s->campaign.from, .outcome = o};
        (void)snprintf(s->failures[0].recording, PATH_MAX_, "%s", s->record);
        if (!s->json)
            print_failure(s, &s->failures[0]);
    }
    s->done = 1;
    s->events = o.events;
    s->hash = o.hash;
    s->exempt = o.exempt;
    print_exemptions(s);
    if (s->json)
        print_json(s, now_s() - began);
    else
        (void)printf("hash %016" PRIx64 "\n", o.hash);
    return o.failed ? 1 : 0;
}

static bool number(const char *name, const char *text, uint64_t least, uint64_t most,
                   uint64_t *into)
{
    if (whole_parse(text, into) && *into >= least && *into <= most)
        return true;
    (void)fprintf(stderr, "orrery: --%s must be a number from %" PRIu64 " to %" PRIu64 ", not %s\n",
                  name, least, most, text);
    return false;
}

static bool parse_edition(const char *text, uint32_t *into)
{
    uint64_t edition = EDITION;
    if (strcmp(text, "latest") != 0 &&
        (!whole_parse(text, &edition) || edition < 1 || edition > EDITION)) {
        (void)fprintf(stderr,
                      "orrery: --edition must be 'latest' or a number from 1 to %d, not %s\n",
                      EDITION, text);
        return false;
    }
    *into = (uint32_t)edition;
    return true;
}

static bool more(const char *name, const char *list[LIST_MAX], size_t *n, const char *value)
{
    if (*n == LIST_MAX) {
        (void)fprintf(stderr, "orrery: at most %d uses of --%s are allowed\n", LIST_MAX, name);
        return false;
    }
    list[(*n)++] = value;
    return true;
}

static const struct option options[] = {
    {"seeds", required_argument, NULL, 'n'},
    {"from", required_argument, NULL, 'f'},
    {"seed", required_argument, NULL, 's'},
    {"edition", required_argument, NULL, 'e'},
    {"nodes", required_argument, NULL, 'N'},
    {"seconds", required_argument, NULL, 'T'},
    {"set", required_argument, NULL, 'S'},
    {"bug", required_argument, NULL, 'F'},
    {"record", required_argument, NULL, 'r'},
    {"shrink", no_argument, NULL, 'k'},
    {"jobs", required_argument, NULL, 'j'},
    {"first", no_argument, NULL, '1'},
    {"verbose", no_argument, NULL, 'v'},
    {"json", no_argument, NULL, 'J'},
    {"aimed", no_argument, NULL, 'a'},
    {"help", no_argument, NULL, 'h'},
    {NULL, 0, NULL, 0},
};

static bool take_option(struct session *s, int option)
{
    struct campaign *c = &s->campaign;
    uint64_t v = 0;
    bool ok = true;
    switch (option) {
    case 'n':
        return number("seeds", optarg, 1, 1000000000, &c->seeds);
    case 'f':
        return number("from", optarg, 0, UINT64_MAX / 2, &c->from);
    case 's':
        s->one = true;
        return number("seed", optarg, 0, UINT64_MAX / 2, &c->from);
    case 'e':
        return parse_edition(optarg, &c->wish.edition);
    case 'N':
        ok = number("nodes", optarg, 1, 1000, &v);
        c->wish.nodes = (uint32_t)v;
        return ok;
    case 'T':
        ok = number("seconds", optarg, 1, 1000000, &v);
        c->wish.seconds = (uint32_t)v;
        return ok;
    case 'j':
        ok = number("jobs", optarg, 1, 64, &v);
        c->jobs = (uint32_t)v;
        return ok;
    case 'S':
        return more("set", s->settings, &c->wish.n_settings, optarg);
    case 'F':
        return more("bug", s->flaws, &c->wish.n_flaws, optarg);
    case 'r':
        s->record = optarg;
        return true;
    case 'a':
        c->wish.aimed = true;
        return true;
    case 'k':
        s->shrink = true;
        return true;
    case 'v':
        s->verbose = true;
        return true;
    case '1':
        s->first = true;
        return true;
    case 'J':
        s->json = true;
        return true;
    default:
        return false;
    }
}

static bool parse(struct session *s, int argc, char **argv, bool *help)
{
    optind = 0; /* A fresh scan: the command line was looked at before. */
    for (int option; (option = getopt_long(argc, argv, "h", options, NULL)) != -1;) {
        *help = *help || option == 'h';
        if (option != 'h' && !take_option(s, option))
            return false;
    }
    if (*help)
        return true;
    if (optind + 1 != argc || (s->one && s->campaign.seeds) || (!s->one && !s->campaign.seeds)) {
        (void)fprintf(
            stderr, "orrery: sim needs one protocol and either --seeds N or --seed S\n\n%s", usage);
        return false;
    }
    s->campaign.wish.protocol = argv[optind];
    return true;
}

int sim_command(int argc, char **argv, const char *typed_name)
{
    struct session s = {.campaign = {.from = 1, .done = done}};
    bool help = false;
    long processors = sysconf(_SC_NPROCESSORS_ONLN);
    s.campaign.jobs = processors > 0 && processors < 64 ? (uint32_t)processors : 1;
    if (!parse(&s, argc, argv, &help))
        return 2;
    if (help) {
        (void)fputs(wrap_commands(usage), stdout);
        return 0;
    }
    s.typed_name = typed_name;
    s.campaign.ctx = &s;
    s.campaign.wish.settings = s.settings;
    s.campaign.wish.flaws = s.flaws;
    int result = s.one ? run_one(&s) : run_many(&s);
    for (size_t i = 0; i < s.n_failures; i++)
        buf_free(&s.failures[i].shrunk);
    free(s.failures);
    return result;
}
