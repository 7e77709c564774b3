/* `orrery check FILE` */
#include "check/check.h"

#include "base/now.h"
#include "check/checker.h"
#include "check/report.h"

#include "cluster/units.h"
#include "cluster/wrap.h"
#include "history/combined.h"
#include "history/formats/history_read.h"
#include "history/logs/delivery.h"
#include "timeline/schema/text.h"
#include "timeline/sentence.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char usage[] =
    "usage: orrery check FILE... [--consistency NAME] [--model NAME] [--first VALUE]\n"
    "                            [--total N] [--no-overdraft | --allow-overdraft]\n"
    "                            [--seconds N] [--json]\n"
    "\n"
    "Checks a recording against the guarantees of its protocols, or checks a client history\n"
    "from Jepsen, Knossos, Elle or Maelstrom (history.edn, history.txt, jepsen.log, JSON).\n"
    "A history is checked for linearizability, or strict serializability if it contains\n"
    "transactions. If it fails, weaker models are checked too. The format is detected\n"
    "automatically.\n"
    "\n"
    "  --consistency NAME  Check a history or a recording against only this consistency model.\n"
    "                      For single operations: linearizable, sequential, regular,\n"
    "                      read-your-writes, monotonic-reads, monotonic-writes,\n"
    "                      writes-follow-reads, converged, available.\n"
    "                      For transactions: strict-serializable, sequential, serializable,\n"
    "                      repeatable-read, strong-snapshot-isolation,\n"
    "                      strong-session-snapshot-isolation, snapshot-isolation,\n"
    "                      read-committed or read-uncommitted.\n"
    "  --model NAME        Read the history as this data type instead of detecting it: register,\n"
    "                      cas, kv, queue, unordered-queue, mutex, list-append, rw-register,\n"
    "                      bank or log (Jepsen's kafka workload).\n"
    "  --first VALUE       Initial value of every register, such as 0, nil or unknown.\n"
    "  --total N           Expected total balance in the bank workload.\n"
    "  --no-overdraft      Treat a negative bank balance as a violation.\n"
    "  --allow-overdraft   Accept negative bank balances.\n"
    "  --seconds N         Time limit, in seconds, for each consistency check (default: 60).\n"
    "  --json              Print the results as JSON, one line for each file.\n"
    "\n"
    "Exit codes: 0 passed, 1 failed (a small counterexample is shown), 2 bad usage or an\n"
    "unreadable file, 3 inconclusive (events are missing, time or memory ran out, or there was\n"
    "nothing to check). With several files, exit code 1 takes precedence over 2, and 2 over 3.\n"
    "\n"
    "examples:\n"
    "  orrery check run.orr\n"
    "  orrery check run.orr --consistency sequential\n"
    "  orrery check history.edn --json\n"
    "  orrery check handed-in/*.orr\n";

enum { SECONDS = 60, SECONDS_MORE = 5 }; /* For what was not asked for. */

struct asked {
    const char *path;
    bool json;
    const char *cut;   /* Why the history is incomplete; NULL: it is complete. */
    uint64_t whole_ns; /* An incomplete recording lacks no event up to this time. */
    bool chosen;       /* A consistency. */
    enum consistency consistency;
    enum history_model model;
    const char *first; /* A value; NULL: not told. */
    struct bank_rules bank;
    double seconds;
    double until_s;           /* By now_awake(). */
    char limit[48];           /* The same in words. */
    uint64_t left_out;        /* A recording's requests that are not in its history. */
    struct history *by_times; /* The other reading of a history that has two orders, or NULL. */
};

static int exit_code(enum verdict v)
{
    return v == VERDICT_PROVEN ? 0 : v == VERDICT_REFUTED ? 1 : 3;
}

/* --- recordings --- */

static void print_excused_json(const struct finding *f)
{
    (void)printf(",\"excused\":[");
    for (uint32_t i = 0; i < f->n_excused; i++) {
        (void)printf("%s{\"count\":%" PRIu64 ",\"what\":", i ? "," : "", f->excused[i].count);
        text_json_print(excused_what(&f->excused[i]));
        (void)printf(",\"why\":");
        text_json_print(f->excused[i].excuse->why);
        (void)printf("}");
    }
    (void)printf("]");
}

static void print_json(const struct check *c, uint64_t entries)
{
    const struct finding *all;
    uint32_t n = check_findings(c, &all);
    (void)printf("{\"verdict\":\"%s\",\"events\":%" PRIu64 ",\"findings\":[",
                 verdict_name(check_verdict(c)), entries);
    for (uint32_t i = 0; i < n; i++) {
        const struct finding *f = &all[i];
        (void)printf(
            "%s{\"checker\":\"%s\",\"invariant\":\"%s\",\"verdict\":\"%s\",\"judged\":%" PRIu64
            ",\"failed\":%" PRIu64 ",\"sentence\":",
            i ? "," : "", f->checker, f->invariant, verdict_name(f->verdict), f->judged, f->failed);
        text_json_print(f->sentence);
        if (*check_explanation(c, f)) {
            (void)printf(",\"explanation\":");
            text_json_print(check_explanation(c, f));
        }
        if (f->n_excused)
            print_excused_json(f);
        (void)printf(",\"events\":[");
        for (uint32_t k = 0; k < f->n_events; k++)
            (void)printf("%s%" PRIu64, k ? "," : "", f->events[k]);
        (void)printf("]}");
    }
    (void)printf("]}\n");
}

/* Suggests the last event of the first violation, which is where the violation became visible. */
static void print_hint(const struct check *c, const char *path)
{
    const struct finding *all;
    uint32_t n = check_findings(c, &all), i = 0;
    while (i < n && (all[i].verdict != VERDICT_REFUTED || !all[i].n_events))
        i++;
    if (i == n)
        return;
    struct buf file = {0};
    char clean[1200];
    word_quote(path, &file);
    text_clean(clean, sizeof clean, buf_bytes(&file));
    (void)printf(wrap_format("To see one of these events, run: orrery show e%" PRIu64 " %s\n"),
                 all[i].events[all[i].n_events - 1], clean);
    buf_free(&file);
}

static void print_explanation(const struct check *c, const struct finding *f)
{
    const char *line = check_explanation(c, f);
    for (size_t n; *line; line += n + (line[n] != 0)) {
        n = strcspn(line, "\n");
        if (*line == ' ') /* An indented line is a quotation or a table. */
            (void)printf("%-12s %.*s\n", "", (int)n, line);
        else
            wrap_print_bytes(bytes_of(line, n), (size_t)printf("%-12s ", ""), wrap_width());
    }
}

static void print_evidence(struct timeline *t, const struct finding *f)
{
    struct buf line = {0};
    struct entry e;
    for (uint32_t i = 0; i < f->n_events; i++) {
        buf_clear(&line);
        if (timeline_get(t, f->events[i], &e))
            timeline_format_event_line(t, &e, &line);
        buf_append(&line, bytes_of("", 1));
        int at = printf("%21s e%-5" PRIu64 " ", i ? "" : "shown by", f->events[i]);
        wrap_print((const char *)line.base, (size_t)at, wrap_width());
    }
    buf_free(&line);
}

static void print_text(struct timeline *t, const struct check *c, uint64_t entries,
                       const char *path)
{
    const struct finding *all;
    uint32_t n = check_findings(c, &all);
    for (uint32_t i = 0; i < n; i++) {
        const struct finding *f = &all[i];
        char line[sizeof f->sentence + 200];
        (void)snprintf(line, sizeof line, "%s %s: %s", checker_word(f->checker), f->invariant,
                       f->sentence);
        int at = printf("%-12s ", finding_word(f));
        wrap_print(line, (size_t)at, wrap_width());
        print_explanation(c, f);
        print_evidence(t, f);
        if (f->n_excused && !finding_states_excuses(f)) {
            finding_describe_excuses(f, line);
            wrap_print(line, (size_t)printf("%-12s ", ""), wrap_width());
        }
    }
    print_hint(c, path);
    (void)printf("%s, after checking %" PRIu64 " events\n", verdict_word(check_verdict(c)),
                 entries);
}

/* --- histories --- */

static bool ends(void *ctx)
{
    const struct asked *a = ctx;
    return (double)now_awake() / 1e9 >= a->until_s;
}

static void start_clock(struct asked *a, struct history *h, double seconds)
{
    (void)snprintf(a->limit, sizeof a->limit, "%g seconds (see --seconds)", seconds);
    a->until_s = (double)now_awake() / 1e9 + seconds;
    h->deadline_ns = (uint64_t)(a->until_s * 1e9) + 1;
}

static double seconds_for_weaker_model(const struct asked *a)
{
    return a->seconds < SECONDS_MORE ? a->seconds : SECONDS_MORE;
}

static void json_judgement(const struct history *h, const char *name, const struct judgement *j,
                           bool first)
{
    struct buf what = {0};
    (void)printf(
        "%s{\"checker\":\"history\",\"invariant\":\"%s\",\"verdict\":\"%s\",\"judged\":%" PRIu64
        ",\"sentence\":",
        first ? "" : ",", name, verdict_name(j->verdict), j->judged);
    text_json_print(j->sentence);
    (void)printf(",\"assumed\":");
    text_json_print(j->assumed);
    if (j->anomaly)
        (void)printf(",\"anomaly\":\"%s\",\"reasons\":[", j->anomaly);
    for (uint32_t i = 0; i < j->n_reasons; i++) {
        (void)printf("%s{\"before\":%u,\"after\":%u,\"sentence\":", i ? "," : "",
                     j->reasons[i].before, j->reasons[i].after);
        text_json_print(j->reasons[i].sentence);
        (void)printf("}");
    }
    (void)printf("%s,\"example\":[", j->anomaly ? "]" : "");
    for (uint32_t i = 0; i < j->example.n; i++) {
        const struct operation *o = j->example.all[i];
        buf_clear(&what);
        text_json(h->clients.all[o->client], &what);
        (void)printf("%s{\"client\":%.*s,\"operation\":", i ? "," : "", (int)what.len,
                     (const char *)what.base);
        buf_clear(&what);
        history_print_operation(h, o, &what);
        struct bytes text = buf_bytes(&what);
        struct buf quoted = {0};
        text_json(text, &quoted);
        (void)printf("%.*s,\"invoked\":%" PRIu64 ",\"completed\":", (int)quoted.len,
                     (const char *)quoted.base, o->invoke_event);
        buf_free(&quoted);
        if (o->fate == FATE_OK)
            (void)printf("%" PRIu64 "}", o->complete_event);
        else
            (void)printf("null}");
    }
    (void)printf("]}");
    buf_free(&what);
}

/* `again`: the example was printed for a stronger one. */
static void text_judgement(const struct history *h, const char *name, const struct judgement *j,
                           const char *unit, bool first, bool again)
{
    wrap_printf("%-12s history %s: %s\n", verdict_word(j->verdict), name, j->sentence);
    if (j->example.n && !again) {
        struct buf table = {0};
        judgement_print(h, j, unit, &table);
        (void)printf("%.*s", (int)table.len, (const char *)table.base);
        buf_free(&table);
    }
    if (*j->assumed && first)
        wrap_printf("%-12s %s\n", "assumed", j->assumed);
}

/* An incomplete history cannot pass, and it only fails if the missing part cannot explain the
 * counterexample. */
static void allow_for_cut(const struct asked *a, const struct history *h, struct judgement *j)
{
    if (!a->cut || j->verdict == VERDICT_NOTHING || j->verdict == VERDICT_UNKNOWN)
        return;
    bool doubtful = h->unasked || (j->anomaly && strcmp(j->anomaly, "lost-write") == 0);
    for (uint32_t i = 0; i < j->example.n; i++)
        doubtful |= j->example.all[i]->complete_ns >= a->whole_ns;
    if (j->verdict == VERDICT_REFUTED && !doubtful)
        return;
    const bool passes = j->verdict == VERDICT_PROVEN;
    judgement_withdraw(j);
    judgement_set_verdict(j, VERDICT_UNKNOWN, "%s; %s", a->cut,
                          passes ? "no violation was found up to that point"
                                 : "the missing part could explain what looks wrong");
}

static void add_assumptions(const struct asked *a, const struct history *h, struct judgement *j)
{
    if (*h->order_note)
        judgement_add_assumption(j, "%s", h->order_note);
    if (a->left_out)
        judgement_add_assumption(j,
                                 "this verdict leaves out %s to another store, which promises a "
                                 "different guarantee",
                                 counted(a->left_out, "request").text);
}

static struct judgement judge_model(struct asked *a, struct history *h, enum consistency c)
{
    const struct patience patience = {ends, a, a->limit};
    struct judgement j;
    start_clock(a, h, a->seconds);
    consistency_judge(h, c, &patience, &j);
    start_clock(a, h, seconds_for_weaker_model(a));
    judgement_try_weaker_models(&j, h, c, &patience);
    allow_for_cut(a, h, &j);
    return j;
}

/* The one that was asked for. Else whether it is linearizable; where it is not, what it is still.
 * The verdict is of the first. */
static enum verdict judge_history(struct asked *a, struct history *h, const char *unit)
{
    enum consistency first = a->chosen ? a->consistency
                             : h->bank ? CONSISTENCY_SNAPSHOT_ISOLATION /* What sums can tell. */
                                       : CONSISTENCY_LINEARIZABLE;
    (void)consistency_fits(h, &first);
    enum consistency last = first;
    enum verdict verdict = VERDICT_NOTHING;
    const char *anomaly = NULL; /* Told already. */
    for (enum consistency c = first; c <= last; c++) {
        struct judgement j = judge_model(a, h, c);
        if (h->has_two_orders) {
            struct judgement other = {.verdict = VERDICT_UNKNOWN};
            if (a->by_times)
                other = judge_model(a, a->by_times, c);
            judgement_require_agreement(&j, other.verdict);
            judgement_free(&other);
        }
        add_assumptions(a, h, &j);
        if (a->json)
            json_judgement(h, consistency_name(c), &j, c == first);
        else
            text_judgement(h, consistency_name(c), &j, unit, c == first,
                           j.anomaly && j.anomaly == anomaly);
        anomaly = j.anomaly;
        if (c == first)
            verdict = j.verdict;
        if (c == first && !a->chosen && j.verdict == VERDICT_REFUTED) {
            last = consistency_weakest(first);
            a->seconds = seconds_for_weaker_model(a);
        }
        judgement_free(&j);
    }
    return verdict;
}

/* The verdict of a log as a whole, as of a recording. */
static enum verdict worst_verdict(const struct delivery *all, uint32_t n)
{
    enum verdict worst = VERDICT_NOTHING;
    for (uint32_t i = 0; i < n; i++) {
        const enum verdict v = all[i].judgement.verdict;
        if (v != VERDICT_NOTHING && (worst == VERDICT_NOTHING || v > worst))
            worst = v;
    }
    return worst;
}

/* Also frees the judgements. */
static enum verdict take_worst_verdict(struct delivery *all, uint32_t n)
{
    const enum verdict worst = worst_verdict(all, n);
    for (uint32_t i = 0; i < n; i++)
        judgement_free(&all[i].judgement);
    return worst;
}

static enum verdict judge_log_by_times(const struct asked *a)
{
    struct delivery all[DELIVERIES + LOG_ANOMALIES];
    const uint32_t n = a->by_times ? delivery_check(a->by_times, all) : 0;
    return take_worst_verdict(all, n);
}

/* All that logs promise. */
static enum verdict judge_log(const struct asked *a, const struct history *h, const char *unit)
{
    struct delivery all[DELIVERIES + LOG_ANOMALIES];
    const uint32_t n = delivery_check(h, all);
    const enum verdict by_lines = worst_verdict(all, n), by_times = judge_log_by_times(a);
    for (uint32_t i = 0; i < n; i++) {
        struct judgement *j = &all[i].judgement;
        if (h->has_two_orders && j->verdict == by_lines)
            judgement_require_agreement(j, by_times);
        allow_for_cut(a, h, j);
        add_assumptions(a, h, j);
        if (a->json)
            json_judgement(h, all[i].guarantee, j, i == 0);
        else
            text_judgement(h, all[i].guarantee, j, unit, i == 0, false);
    }
    return take_worst_verdict(all, n);
}

static void print_summary(const struct history *h, enum history_model model, enum verdict verdict)
{
    uint32_t succeeded = history_succeeded(h);
    (void)printf("%s, after checking %s", verdict_word(verdict),
                 counted(h->operations.n, h->transactional ? "transaction" : "operation").text);
    if (succeeded < h->operations.n)
        (void)printf(", of which %u succeeded", succeeded);
    (void)printf(" (%s)\n",
                 model == MODEL_CAS ? "compare-and-set register" : history_model_name(model));
}

static int judge_and_print(struct asked *a, struct history *h, enum history_model model,
                           const char *unit)
{
    if (a->json)
        (void)printf("{\"model\":\"%s\",\"operations\":%u,\"findings\":[",
                     history_model_name(model), h->operations.n);
    enum verdict verdict = h->log ? judge_log(a, h, unit) : judge_history(a, h, unit);
    if (a->json)
        (void)printf("],\"verdict\":\"%s\"}\n", verdict_name(verdict));
    else
        print_summary(h, model, verdict);
    return exit_code(verdict);
}

static int fail(const char *path, const char *why)
{
    char sentence[1200], clean[1200];
    (void)snprintf(sentence, sizeof sentence, "%s%s%s", path, *path ? ": " : "", why);
    text_clean(clean, sizeof clean, bytes_str(sentence));
    (void)fprintf(stderr, "orrery: %s\n", clean);
    return 2;
}

static int refuse_consistency(const struct asked *a, const struct history *h)
{
    char why[240];
    (void)snprintf(why, sizeof why, "--consistency %s does not apply to %s",
                   consistency_name(a->consistency),
                   h->log ? "a history of logs; leave the option out"
                   : h->transactional
                       ? "transactions; use an isolation level such as serializable"
                       : "single operations; it needs transactions such as [[:r 1 nil] [:w 2 3]]");
    return fail(a->path, why);
}

static bool has_bank_options(const struct asked *a)
{
    return a->bank.has_total || a->bank.no_overdraft || a->bank.allow_overdraft;
}

static int check_told(struct asked *a, struct bytes file)
{
    struct history h, by_times;
    char why[320];
    enum history_model model = a->model;
    history_init(&h, false);
    history_init(&by_times, false);
    h.bank_rules = by_times.bank_rules = a->bank;
    int code;
    if (!history_read(&h, file, &model, why, sizeof why)) {
        code = fail(a->path, why);
    } else if (a->first && !history_set_initial_value(&h, a->first)) {
        code = fail("", "--first takes one value: a number, a quoted string, nil or unknown");
    } else if (!h.bank && has_bank_options(a)) {
        code = fail(a->path, "--total and the overdraft options only apply to a bank history");
    } else if (a->chosen && !consistency_fits(&h, &a->consistency)) {
        code = refuse_consistency(a, &h);
    } else {
        (void)snprintf(why, sizeof why, "the file is truncated at line %u", h.cut);
        a->cut = h.cut ? why : NULL;
        if (h.has_two_orders && history_read_by_times(&by_times, file, a->model) &&
            (!a->first || history_set_initial_value(&by_times, a->first)))
            a->by_times = &by_times;
        code = judge_and_print(a, &h, model, "line ");
        a->cut = NULL;
        a->by_times = NULL;
    }
    history_free(&by_times);
    history_free(&h);
    return code;
}

static int judge_recorded(struct asked *a, struct check *c)
{
    char why[320];
    struct history *h = check_history(c, why, sizeof why);
    a->cut = check_truncation_reason(c);
    for (uint32_t i = 0; i < c->n; i++)
        if (c->witnesses[i].alive && c->witnesses[i].heard_ns < a->whole_ns)
            a->whole_ns = c->witnesses[i].heard_ns;
    a->left_out = c->requests[PROMISE_NONE];
    if (h && h->transactional)
        a->left_out += c->requests[PROMISE_DURABLE] + c->requests[PROMISE_LINEARIZABLE];
    if (h)
        return judge_and_print(a, h, MODEL_KV, "e");
    (void)fail(a->path, why);
    return exit_code(VERDICT_UNKNOWN);
}

static int print_findings(const struct asked *a, struct timeline *t, const struct check *c,
                          uint64_t entries)
{
    if (a->json)
        print_json(c, entries);
    else
        print_text(t, c, entries, a->path);
    return exit_code(check_verdict(c));
}

static int check_recording(struct asked *a)
{
    char why[320];
    struct timeline *t = timeline_open(a->path, why, sizeof why);
    if (!t)
        return fail("", why);
    if (timeline_damage(t))
        (void)fail(a->path, timeline_damage(t));
    struct check *c = check_new();
    uint64_t entries;
    if (a->chosen)
        check_keep_history(c);
    else
        check_at_the_end(c);
    check_limit_searches(c, a->seconds, a->seconds > SECONDS);
    (void)check_feed_timeline(c, t, 0, 0, NULL, &entries);
    int code = a->chosen ? judge_recorded(a, c) : print_findings(a, t, c, entries);
    check_free(c);
    timeline_free(t);
    return code;
}

/* --- the command --- */

static bool is_recording(struct bytes b)
{
    static const char magic[] = "\x89ORR";
    return b.len >= 4 && memcmp(b.base, magic, 4) == 0;
}

/* All of a history; of a recording, which may be large, the beginning. */
static int read_file(const char *path, struct buf *into)
{
    FILE *f = fopen(path, "rbe");
    size_t n = 1;
    while (f && n > 0 && into->len <= HISTORY_FILE_MAX && !is_recording(buf_bytes(into))) {
        n = fread(buf_extend(into, 1 << 16), 1, 1 << 16, f);
        into->len -= (1 << 16) - n;
    }
    int error = !f || ferror(f) ? errno : 0;
    if (f)
        (void)fclose(f);
    return error;
}

static int check_file(struct asked *a)
{
    struct buf file = {0};
    int error = read_file(a->path, &file);
    int code;
    if (error == EISDIR)
        code = fail(a->path,
                    "this is a folder; name the history inside it, such as FOLDER/history.edn");
    else if (error)
        code = fail(a->path, strerror(error));
    else if (is_recording(buf_bytes(&file)))
        code = a->model || a->first || has_bank_options(a)
                   ? fail(a->path, "this is a recording, but --model, --first, --total and "
                                   "the overdraft options only apply to history files")
                   : check_recording(a);
    else if (file.len > HISTORY_FILE_MAX)
        code = fail(a->path, "the file exceeds the limit of 1 GiB for a history");
    else
        code = check_told(a, buf_bytes(&file));
    buf_free(&file);
    return code;
}

static bool parse_seconds(const char *text, double *seconds)
{
    char *end;
    *seconds = strtod(text, &end);
    return end != text && !*end && *seconds > 0 && *seconds < 1e6;
}

static bool parse_total(const char *text, struct bank_rules *bank)
{
    char *end;
    errno = 0;
    bank->total = strtoll(text, &end, 10);
    bank->has_total = end != text && !*end && !errno;
    return bank->has_total;
}

/* Returns NULL, or what the value should have been. */
static const char *parse_flag(struct asked *a, const char *flag, const char *value)
{
    if (strcmp(flag, "--consistency") == 0) {
        a->chosen = consistency_parse(value, &a->consistency);
        return a->chosen ? NULL : "a supported consistency model";
    }
    if (strcmp(flag, "--model") == 0)
        return history_model_parse(value, &a->model) ? NULL : "a supported data type";
    if (strcmp(flag, "--total") == 0)
        return parse_total(value, &a->bank) ? NULL : "an integer";
    if (strcmp(flag, "--seconds") == 0)
        return parse_seconds(value, &a->seconds) ? NULL : "a positive number below 1000000";
    a->first = value;
    return NULL;
}

static bool takes_value(const char *flag)
{
    static const char *const flags[] = {"--consistency", "--model", "--first", "--total",
                                        "--seconds"};
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++)
        if (strcmp(flag, flags[i]) == 0)
            return true;
    return false;
}

/* Leaves `why` empty unless the words are wrong. */
static void parse_words(struct asked *a, int argc, char **argv, char *why, size_t size)
{
    for (int i = 1; i < argc && !*why; i++) {
        const char *word = argv[i];
        if (strcmp(word, "--json") == 0) {
            a->json = true;
        } else if (strcmp(word, "--no-overdraft") == 0) {
            a->bank.no_overdraft = true;
        } else if (strcmp(word, "--allow-overdraft") == 0) {
            a->bank.allow_overdraft = true;
        } else if (word[0] != '-' && !a->path) {
            a->path = word;
        } else if (!takes_value(word)) {
            (void)snprintf(why, size, "check has no option '%.80s'", word);
        } else if (++i == argc) {
            (void)snprintf(why, size, "%s needs a value", word);
        } else {
            const char *wanted = parse_flag(a, word, argv[i]);
            if (wanted)
                (void)snprintf(why, size, "%s needs %s, not '%.80s'", word, wanted, argv[i]);
        }
    }
    if (!*why && a->bank.no_overdraft && a->bank.allow_overdraft)
        (void)snprintf(why, size, "use either --no-overdraft or --allow-overdraft, but not both");
    if (!*why && !a->path)
        (void)snprintf(why, size, "check needs a recording or a history file");
}

int check_command(int argc, char **argv)
{
    struct asked a = {.seconds = SECONDS, .whole_ns = UINT64_MAX};
    char why[240] = "";
    for (int i = 1; i < argc; i++)
        if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
            (void)fputs(wrap_commands(usage), stdout);
            return 0;
        }
    parse_words(&a, argc, argv, why, sizeof why);
    if (!*why)
        return check_file(&a);
    (void)fprintf(stderr, "%s\n", usage);
    return fail("", why);
}
