#include "cli/programs/try_seeds.h"

#include "check/try_traits.h"
#include "cli/common/cli.h"
#include "cli/programs/log.h"
#include "cli/programs/mit_raft.h"
#include "cli/programs/try_brief.h"
#include "cli/programs/try_leads.h"
#include "cli/programs/try_recording.h"
#include "cli/programs/try_report.h"
#include "course/try_notice.h"
#include "course/try_shrink.h"
#include "sim/program/program_file.h"

#include "base/lines.h"
#include "cli/programs/latest_test.h"
#include "cluster/progress.h"
#include "cluster/wrap.h"
#include "course/assignment.h"
#include "timeline/schema/text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

struct campaign {
    struct try_options options; /* The test's options, with the first seed filled in. */
    struct try_workers *workers;
    struct try_tally tally;
    struct buf *json;
};

/* Returns the options for running a single seed, as `orrery try --sim` does. */
static struct try_options options_for_seed(const struct campaign *c, uint64_t seed)
{
    struct try_options o = c->options;
    o.seeds = 0;
    o.seed = seed;
    o.headless = true;
    return o;
}

static void put_json_start(const struct campaign *c)
{
    buf_printf(c->json, "\"workload\":\"%s\",\"passed\":%" PRIu64 ",\"inconclusive\":%" PRIu64 ",",
               c->options.workload, c->tally.passed, c->tally.inconclusive);
}

struct run_report {
    const struct try_options *options;
    const char *recording;
    struct try_leads leads;
};

static void read_timeline(void *ctx, const struct try_case *result, struct timeline *t)
{
    struct run_report *report = ctx;
    struct entry e;
    progress_clear();
    for (uint64_t i = timeline_oldest(t); report->options->log_stderr && timeline_get(t, i, &e);
         i++)
        log_echo_stderr(t, &e);
    try_leads_put(t, result->check, report->options, report->recording, &report->leads);
}

static void record_run(const struct campaign *c, const struct try_options *o,
                       struct run_report *report, struct try_case *result)
{
    try_case_run(
        result, o, c->workers->programs,
        &(struct try_case_options){.recording = *report->recording ? report->recording : NULL,
                                   .explain = true,
                                   .finished = read_timeline,
                                   .ctx = report});
    latest_test_remember(report->recording);
    progress_clear();
}

static void print_leads(const struct run_report *report, const struct try_case *result)
{
    putchar('\n');
    wrap_document(stdout, buf_bytes(&report->leads.text));
    try_report_print_replay(result->check, report->recording);
}

/* Repeats a seed that reached a limit, to record it and to find where the program was stuck. */
static void print_limit_leads(const struct campaign *c, const struct try_options *o)
{
    struct try_case result;
    struct buf path = {0};
    (void)fflush(stdout);
    progress("Repeating seed %" PRIu64, o->seed);
    try_recording_choose(o, &path);
    struct run_report report = {.options = o, .recording = (const char *)path.base};
    record_run(c, o, &report, &result);
    print_leads(&report, &result);
    try_report_print_repeat("To repeat this seed, run:", o);
    try_case_free(&result);
    try_leads_free(&report.leads);
    buf_free(&path);
}

/* Reports that the test is inconclusive because the simulator reached a limit. `seed` is 0 if it is
 * unknown. */
static int report_limit(const struct campaign *c, uint64_t seed, const char *why)
{
    const struct try_options o = options_for_seed(c, seed);
    if (o.json) {
        put_json_start(c);
        buf_printf(c->json, "\"verdict\":\"%s\",\"seed\":%" PRIu64 ",\"limit\":",
                   verdict_name(VERDICT_UNKNOWN), seed);
        text_json(bytes_str(why), c->json);
    } else {
        wrap_printf("The simulator could not finish the test, so it is inconclusive.");
        wrap_document(stdout, bytes_str(why));
        if (seed)
            print_limit_leads(c, &o);
    }
    return EXIT_UNKNOWN;
}

static int report_simulator_error(const struct campaign *c, uint64_t seed,
                                  const struct try_case *result)
{
    progress_clear();
    return result->worst == STEP_LIMIT ? report_limit(c, seed, result->refusal)
                                       : cli_fail(EXIT_BAD_USAGE, "%s", result->refusal);
}

/* --- nondeterminism --- */

static void put_difference(struct bytes a, struct bytes b, struct buf *into)
{
    struct bytes first, second;
    do {
        first = second = bytes_of("", 0);
        (void)lines_next(&a, &first);
        (void)lines_next(&b, &second);
    } while (first.len > 0 && bytes_equal(first, second));
    buf_printf(into, "The first line that differs is:\n  first run:  ");
    notice_put_differing_line(first, second, into);
    buf_printf(into, "  second run: ");
    notice_put_differing_line(second, first, into);
}

static int report_nondeterminism(const struct campaign *c, uint64_t seed, struct buf *text)
{
    if (program_file_is_native_launcher(c->workers->argv[0]))
        buf_printf(
            text,
            "The likely cause is the processor's hardware random source (RDRAND or RDSEED), which "
            "the "
            "simulator\ncannot intercept. C++'s std::random_device uses it on some machines. "
            "Another cause is "
            "a file\noutside the node's working directory. Take random numbers from getrandom() or "
            "/dev/urandom,\nor use real processes (--real).\n");
    else
        buf_printf(text,
                   "The usual causes are random numbers or UUIDs that the simulator does not "
                   "seed, the real clock,\nprocess IDs, memory addresses, the iteration order of "
                   "a hash map (in Go, sort the keys), threads,\nand files outside the node's "
                   "working directory. Remove the cause, or use real processes (--real).\n"
                   "Orrery's C and Go libraries provide seeded numbers in node_random() and "
                   "node.Random().\n");
    if (c->options.json) {
        put_json_start(c);
        buf_printf(c->json, "\"verdict\":\"%s\",\"seed\":%" PRIu64 ",\"nondeterminism\":",
                   verdict_name(VERDICT_UNKNOWN), seed);
        text_json(buf_bytes(text), c->json);
    } else {
        printf("Your program is not deterministic: two runs of seed %" PRIu64 " differ.\n%.*s",
               seed, (int)text->len, (const char *)text->base);
    }
    return EXIT_UNKNOWN;
}

/* Runs a seed twice to check that the program is deterministic, and stores the first run in
 * `first`. Returns EXIT_DONE on success, and otherwise reports the problem. */
static int check_seed_is_deterministic(struct campaign *c, uint64_t seed, struct try_case *first)
{
    const struct try_options o = options_for_seed(c, seed);
    struct try_case second;
    struct buf text = {0};
    int code = EXIT_DONE;
    progress("Running seed %" PRIu64 " twice", seed);
    try_case_run(first, &o, c->workers->programs, &(struct try_case_options){.output = true});
    if (first->refusal[0])
        return report_simulator_error(c, seed, first);
    /* If the simulator had to stop a runaway program, skip the second run, because stopping it
     * again would take seconds. */
    if (first->worst == STEP_STOPPED)
        return EXIT_DONE;
    /* An adapter leaves no source of nondeterminism, so it is enough that the failure recurred. */
    if (try_traits(o.workload)->adapter && first->verdict == VERDICT_REFUTED)
        return EXIT_DONE;
    /* A failure needs to be repeatable only up to its violation. */
    nsec until =
        first->failed_at && first->failed_at < o.duration ? first->failed_at + NSEC_PER_S : 0;
    try_case_run(&second, &o, c->workers->programs,
                 &(struct try_case_options){.output = true, .until = until});
    if (until && second.fatal.len == 0 && second.output.len < first->output.len &&
        bytes_equal(buf_bytes(&second.output), bytes_of(first->output.base, second.output.len)))
        first->output.len = second.output.len;
    progress_clear();
    bool recovered = seed == c->tally.failed && first->verdict != VERDICT_REFUTED;
    if (second.refusal[0]) {
        code = report_simulator_error(c, seed, &second);
    } else if (!bytes_equal(buf_bytes(&first->output), buf_bytes(&second.output))) {
        put_difference(buf_bytes(&first->output), buf_bytes(&second.output), &text);
        code = report_nondeterminism(c, seed, &text);
    } else if (recovered && c->tally.disturbed) {
        code = report_limit(
            c, seed,
            "The program stopped early, but not when this seed ran by itself. The machine may have "
            "run out of memory, processes or threads, so try fewer --jobs.");
    } else if (recovered) {
        buf_printf(&text, "The seed failed at first, but not when it was repeated.\n");
        code = report_nondeterminism(c, seed, &text);
    }
    buf_free(&text);
    try_case_free(&second);
    return code;
}

/* --- a failure --- */

static void put_command_json(const char *key, const struct try_options *o, struct buf *into)
{
    struct buf command = {0};
    try_repeat_print(cli_invocation(), o, &command);
    buf_printf(into, ",\"%s\":", key);
    text_json(buf_bytes(&command), into);
    buf_free(&command);
}

static void put_failure_json(const struct campaign *c, const struct try_options *whole,
                             const struct try_options *o, const struct try_case *result,
                             const char *recording)
{
    struct buf text = {0};
    buf_printf(&text, "\"seed\":%" PRIu64 ",\"nodes\":%u", whole->seed, o->nodes);
    put_command_json("replay", o, &text);
    put_command_json("original_replay", whole, &text);
    buf_printf(&text, ",\"recording\":");
    text_json(bytes_str(recording), &text);
    buf_printf(&text, ",\"started\":%s,", result->started ? "true" : "false");
    try_report_json(result->check, VERDICT_REFUTED, &text);
    put_json_start(c);
    buf_append(c->json, buf_bytes(&text));
    buf_free(&text);
}

static uint64_t count_operations(const struct try_case *c)
{
    const struct report *r = check_report(c->check);
    return r ? r->total.count : 0;
}

/* Prints only the first few faults, so that the explanation stays on the screen. */
static void print_faults(struct bytes lines)
{
    enum { FAULTS_SHOWN = 10 };
    size_t count = 0, shown_len = 0;
    for (size_t i = 0; i < lines.len; i++)
        if (lines.base[i] == '\n' && ++count <= FAULTS_SHOWN)
            shown_len = i + 1;
    if (count == 0)
        wrap_printf("It fails without any fault in the nodes or in the links between them.\n");
    else
        printf("It has these faults:\n%.*s", (int)shown_len, (const char *)lines.base);
    if (count > FAULTS_SHOWN)
        printf("  and %zu more, which the replay shows\n", count - FAULTS_SHOWN);
}

static void print_tally(uint64_t seeds, int failed)
{
    printf("%" PRIu64 " seed%s, %d failed\n", seeds, seeds == 1 ? "" : "s", failed);
}

static void print_shrinking(const struct try_shrunk *s, const struct try_case *original,
                            const struct try_case *result)
{
    const struct try_options *o = &s->options;
    const uint64_t n = count_operations(result);
    if (s->from_short_run)
        wrap_printf("A shorter run fails in the same way, so this report describes that run.\n");
    if (n < count_operations(original))
        printf("After shrinking, the test has %u node%s and %" PRIu64
               " operation%s instead of %" PRIu64 ".\n",
               o->nodes, o->nodes == 1 ? "" : "s", n, n == 1 ? "" : "s",
               count_operations(original));
    if (s->out_of_steps)
        wrap_printf("Shrinking ran out of steps. To shrink further, add --shrink-steps %" PRIu64
                    ".\n",
                    4 * try_shrink_steps(o));
}

static void print_failure(const struct try_shrunk *s, const struct try_case *original,
                          const struct try_case *result, const struct run_report *report)
{
    if (s->runs > 0)
        print_shrinking(s, original, result);
    print_faults(buf_bytes(&result->faults));
    putchar('\n');
    try_report_print(result->check);
    print_leads(report, result);
    try_report_print_repeat("To run exactly this test again after a fix, run:", &s->options);
    if (s->from_short_run)
        try_report_print_repeat("To repeat the seed that failed first, run:", report->options);
    try_report_print_verdict(result->check);
}

static void mention_delays(struct try_leads *leads)
{
    const char *finding =
        "This is probably a race, because the test passes if Orrery delays no goroutine.";
    buf_printf(&leads->source, "%s\n", finding);
    buf_printf(&leads->text,
               "%s The course's tester adds no such delays, but a busy machine does.\n", finding);
}

static int report_failure(struct campaign *c, const struct try_case *original)
{
    const struct try_options whole = options_for_seed(c, c->tally.failed);
    struct try_shrunk shrunk = {.options = whole};
    struct try_case result;
    struct buf path = {0};
    if (!whole.json && !try_brief_applies(original->check, &whole))
        printf("Seed %" PRIu64 " failed.\n", whole.seed);
    (void)fflush(stdout);
    if (!whole.no_shrink && original->worst != STEP_STOPPED && count_operations(original) > 0)
        try_shrink(&shrunk, &whole, c->workers->programs, original);
    try_recording_choose(&whole, &path);
    const char *recording = (const char *)path.base;
    struct run_report report = {.options = &whole, .recording = recording};
    record_run(c, &shrunk.options, &report, &result);
    int code = result.refusal[0] ? report_simulator_error(c, whole.seed, &result) : EXIT_RUN_FAILED;
    if (code == EXIT_RUN_FAILED && whole.json) {
        put_failure_json(c, &whole, &shrunk.options, &result, recording);
    } else if (code == EXIT_RUN_FAILED) {
        if (mit_raft_needs_delays(&shrunk.options, &whole, whole.seed - c->options.seed + 1,
                                  c->workers->programs))
            mention_delays(&report.leads);
        if (try_brief_applies(result.check, &whole))
            try_brief_print(result.check, buf_bytes(&report.leads.source), &shrunk.options);
        else
            print_failure(&shrunk, original, &result, &report);
        print_tally(whole.seed - c->options.seed + 1, 1);
    }
    try_case_free(&result);
    try_shrunk_free(&shrunk);
    try_leads_free(&report.leads);
    buf_free(&path);
    return code;
}

static void echo_first_seed(const struct campaign *c)
{
    const struct try_options o = options_for_seed(c, c->options.seed);
    struct run_report report = {.options = &o, .recording = ""};
    struct try_case result;
    cli_fail(0, "no seed failed, so --log-stderr shows seed %" PRIu64, o.seed);
    try_case_run(&result, &o, c->workers->programs,
                 &(struct try_case_options){.finished = read_timeline, .ctx = &report});
    try_case_free(&result);
    try_leads_free(&report.leads);
}

static void report_warning(const struct campaign *c)
{
    const struct try_options o = options_for_seed(c, c->tally.warned);
    mit_raft_note_suspicion(&c->tally.warning);
    if (o.json) {
        buf_printf(c->json, "\"warning\":{\"seed\":%" PRIu64 ",\"sentence\":", o.seed);
        text_json(bytes_str(c->tally.warning.text), c->json);
        buf_printf(c->json, "},");
        return;
    }
    printf("Warning: %s.\n", c->tally.warning.text);
    if (mit_raft_remember_warning(&c->tally.warning))
        try_report_print_repeat("This may be harmless. To see the rule that it breaks, run:", &o);
}

static void pursue_warning(struct campaign *c)
{
    struct try_options more = c->options;
    more.seed += more.seeds;
    more.seeds = mit_raft_seeds_after_warning(&c->options, &c->tally.warning);
    if (more.seeds == 0)
        return;
    progress_clear();
    report_warning(c);
    if (!more.json)
        printf("Orrery runs %" PRIu64 " more seeds to see whether this can cause a failure.\n",
               more.seeds);
    (void)fflush(stdout);
    struct try_tally t = {0};
    try_workers_run(c->workers, &more, &t);
    t.passed += c->tally.passed;
    t.inconclusive += c->tally.inconclusive;
    if (c->tally.first_inconclusive)
        t.first_inconclusive = c->tally.first_inconclusive;
    t.warned = 0; /* The warning has been reported. */
    c->tally = t;
}

/* A schedule that could not be staged leaves a warning undecided. Without a warning, the random
 * scenarios have found nothing that it would have to decide. */
static int report_unstaged(const struct campaign *c)
{
    const struct try_options o = options_for_seed(c, c->tally.first_inconclusive);
    const char *reason = NULL;
    struct try_case result;
    try_case_run(&result, &o, c->workers->programs, &(struct try_case_options){0});
    const struct report *r = check_report(result.check);
    for (size_t i = 0; r && i < r->n_properties; i++)
        if (r->properties[i].verdict == VERDICT_UNKNOWN && r->properties[i].n_events > 0)
            reason = r->properties[i].summary;
    if (!reason) {
        try_case_free(&result);
        return report_limit(c, o.seed, "The staged schedules did not come to an end.");
    }
    const enum verdict verdict = mit_raft_suspects_broken_rule() ? VERDICT_UNKNOWN : VERDICT_PROVEN;
    if (o.json) {
        put_json_start(c);
        buf_printf(c->json, "\"verdict\":\"%s\",\"unstaged\":", verdict_name(verdict));
        text_json(bytes_str(reason), c->json);
    } else {
        wrap_printf(
            "%s. %s\n", reason,
            verdict == VERDICT_UNKNOWN
                ? "Orrery therefore cannot tell whether the mistake in the warning does harm."
                : "No scenario suggested a broken rule of Raft, so Orrery skips that schedule.");
        try_report_print_repeat("To repeat the attempt, run:", &o);
    }
    try_case_free(&result);
    return try_exit_code(verdict);
}

static int report_no_failure(const struct campaign *c)
{
    const struct try_tally *t = &c->tally;
    bool enough = c->options.assignment ? assignment_enough_passed(t->passed, t->inconclusive)
                                        : t->passed > 0;
    if (c->options.log_stderr)
        echo_first_seed(c);
    if (t->warned)
        report_warning(c);
    if (!enough && mit_raft_is_staged(&c->options))
        return report_unstaged(c);
    enum verdict verdict = enough ? VERDICT_PROVEN : VERDICT_UNKNOWN;
    if (c->options.json) {
        put_json_start(c);
        buf_printf(c->json, "\"verdict\":\"%s\"", verdict_name(verdict));
        return try_exit_code(verdict);
    }
    if (t->inconclusive) {
        const struct try_options o = options_for_seed(c, t->first_inconclusive);
        printf("The result was inconclusive for %" PRIu64 " of the seeds. ", t->inconclusive);
        try_report_print_repeat("To see why for the first one, run:", &o);
    } else {
        puts(t->passed == 1 ? "The seed passed." : "Every seed passed.");
    }
    print_tally(t->passed + t->inconclusive, 0);
    return try_exit_code(verdict);
}

static void count_first_seed(struct campaign *c, const struct try_case *result)
{
    struct try_tally *t = &c->tally;
    if (result->verdict == VERDICT_REFUTED) {
        t->failed = c->options.seed;
        t->disturbed = result->worst != STEP_DONE;
    } else {
        t->passed = result->verdict == VERDICT_PROVEN;
        t->inconclusive = !t->passed;
        t->warning = result->warning;
        t->warned = *t->warning.text ? c->options.seed : 0;
        t->first_inconclusive = t->passed ? 0 : c->options.seed;
    }
}

static int run_campaign(struct campaign *c, struct try_case *result)
{
    struct try_tally *t = &c->tally;
    int code;
    if (try_workers_skip_first_seed(&c->options)) {
        code = check_seed_is_deterministic(c, c->options.seed, result);
        if (code != EXIT_DONE)
            return code;
        count_first_seed(c, result);
        if (t->failed && !c->workers->queue) /* No earlier test has used these processes. */
            return report_failure(c, result);
        try_case_free(result);
    }
    if (!t->failed)
        try_workers_run(c->workers, &c->options, t);
    if (t->warned && !t->failed && !t->crashed)
        pursue_warning(c);
    progress_clear();
    if (t->crashed && !t->failed)
        return report_limit(c, 0,
                            "A simulation ended unexpectedly. The machine may have run out of "
                            "memory or processes, so try fewer --jobs.");
    if (!t->failed)
        return report_no_failure(c);
    /* Confirm the failure in fresh processes, because a replay also starts with fresh ones. An
     * adapter keeps nothing from one run to the next. */
    if (!try_traits(c->options.workload)->adapter || t->disturbed)
        try_workers_restart(c->workers);
    code = check_seed_is_deterministic(c, t->failed, result);
    return code == EXIT_DONE ? report_failure(c, result) : code;
}

/* A script that reads both streams as one expects nothing but the JSON. */
static bool notes_would_spoil_json(const struct try_options *o)
{
    struct stat out, err;
    return o->json && !isatty(STDERR_FILENO) && fstat(STDOUT_FILENO, &out) == 0 &&
           fstat(STDERR_FILENO, &err) == 0 && out.st_dev == err.st_dev && out.st_ino == err.st_ino;
}

int try_seeds_run(struct try_workers *workers, const struct try_options *options, struct buf *json)
{
    char why[600];
    if (!try_workers_begin(workers, options, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    struct campaign c = {.options = *options, .workers = workers, .json = json};
    struct try_case result = {0};
    c.options.seed = options->seed ? options->seed : 1;
    mit_raft_stage_suspicions(&c.options);
    latest_test_remember("");
    if (!notes_would_spoil_json(options))
        progress_allow_notes();
    int code = run_campaign(&c, &result);
    progress_end();
    try_case_free(&result);
    return code;
}
