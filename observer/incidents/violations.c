/* Runs the checkers, and turns each failed check into an incident. */
#include "incidents/internal.h"

#include "base/must.h"
#include "check/account.h"
#include "check/report.h"
#include "timeline/program_names.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* Checking of a live run stops at these limits, because checkers need a lot of time and memory. */
enum { LIVE_EVENTS_MAX = 500000, LIVE_EVENTS_PER_SECOND_MAX = 30000, FINDINGS_MAX = 256 };
#define CHECK_ADVICE ", but a recording can be checked in full"
enum { INPUT_SEARCH_MAX = 8 };
/* A program's sandbox is checked less often as it grows, to bound the share of the time. */
enum { RECHECK_MS = 10, EVENTS_PER_INTERVAL = 1000, REPORT_DELAY_MS = 100 };

struct violations {
    struct check *check;
    bool bounded, ended, has_failed;
    uint64_t second, events_in_second;
    /* For each checked invariant, the ID of the incident that reports its violation, or 0. */
    uint32_t incidents[FINDINGS_MAX];
    uint64_t failures[FINDINGS_MAX]; /* How many of its cases had failed at the latest report. */
    /* The incidents that check_sandbox() has opened before `check` could report the violation. */
    struct {
        const char *invariant;
        uint32_t incident;
    } early[REPORT_PROPERTIES_MAX];
    uint32_t n_early;
    uint64_t recheck_ns;
    struct buf expected; /* The arguments of incidents_expect_violation(), each with its NUL. */
};

struct violations *violations_new(bool bounded)
{
    struct violations *v = must_alloc(1, sizeof *v);
    v->check = check_new();
    v->bounded = bounded;
    return v;
}

void violations_free(struct violations *v)
{
    if (v) {
        check_free(v->check);
        buf_free(&v->expected);
    }
    free(v);
}

void incidents_expect_violation(struct tracker *t, const char *check)
{
    if (t->violations)
        buf_append(&t->violations->expected, bytes_of(check, strlen(check) + 1));
}

static bool is_expected(const struct violations *v, const struct finding *f)
{
    const char *checks = (const char *)v->expected.base;
    for (size_t at = 0; at < v->expected.len; at += strlen(checks + at) + 1)
        if (finding_is_about(f, checks + at))
            return true;
    return false;
}

void violations_stop(struct tracker *t)
{
    violations_free(t->violations);
    t->violations = NULL;
}

void violations_check(struct tracker *t, const struct entry *e)
{
    struct violations *v = t->violations;
    uint64_t second = e->head.mono_ns / MILLISECONDS(1000);
    if (second > v->second) {
        v->second = second;
        v->events_in_second = 0;
    }
    if (v->bounded && e->ordinal > LIVE_EVENTS_MAX)
        t->unchecked_notice = "live checking stopped after 500,000 events" CHECK_ADVICE;
    else if (v->bounded && ++v->events_in_second > LIVE_EVENTS_PER_SECOND_MAX)
        t->unchecked_notice = "live checking stopped at 30,000 events per second" CHECK_ADVICE;
    if (t->unchecked_notice)
        violations_stop(t);
    else
        check_entry(v->check, e);
}

const char *incidents_unchecked_notice(const struct tracker *t)
{
    return t->unchecked_notice;
}

/* Adds an arrow for the message that the event sent or received, or for the message that its node
 * was handling at the time. */
static void add_message_arrow(struct tracker *t, struct incident *x, uint64_t ordinal,
                              const char *key)
{
    struct entry e;
    ARROW(t, x, ordinal, .step = key);
    for (int i = 0; i < INPUT_SEARCH_MAX && timeline_get(t->timeline, ordinal, &e); i++) {
        if (e.head.body == BODY(RECEIVE))
            ARROW(t, x, ordinal, .step = key);
        if (e.head.body < BODY(OUTPUT))
            return;
        ordinal = e.previous;
    }
}

static void add_evidence(struct tracker *t, struct incident *x, const struct finding *f)
{
    static const char *const keys[FINDING_EVENTS_MAX] = {"1", "2", "3", "4", "5", "6", "7", "8"};
    struct entry e;
    x->nodes = 0;
    x->n_bands = 0;
    for (uint32_t i = 0; i < f->n_events; i++) {
        if (!timeline_get(t->timeline, f->events[i], &e))
            continue;
        struct event_ref event = {e.ordinal, e.head.mono_ns, e.node};
        if (x->n_steps == 0 || event.ordinal > x->root.ordinal)
            x->root = event;
        x->nodes |= node_bit(e.node);
        step_describe_event(t, step_add_event(x, keys[i], event), &e);
        add_message_arrow(t, x, event.ordinal, keys[i]);
    }
}

static void attach_account(struct incident *x, const Orrery__Incident *account)
{
    x->nodes = 0;
    x->n_bands = 0;
    x->root = (struct event_ref){(uint64_t)account->event, (uint64_t)account->at_ns, 0};
    (void)orrery__incident__pack(
        account, buf_extend(&x->account, orrery__incident__get_packed_size(account)));
}

/* Shows the accounts of a failure in a user's program. Returns false if there are none. */
static bool describe_program_failure(struct tracker *t, struct incident *x, const struct finding *f)
{
    const struct report_property *p =
        t->violations->ended ? check_property(t->violations->check, f) : NULL;
    for (uint32_t i = 0; p && i < p->n_accounts; i++) {
        struct incident *example = i ? incident_open(t, KIND(VIOLATION), "Violation") : x;
        example->background = i > 0;
        attach_account(example, p->accounts[i]);
        incident_result(example, STATE(FAILED), "%s", p->accounts[i]->headline);
    }
    return p && p->n_accounts > 0;
}

static const char *harm_of(const struct finding *f)
{
    const struct invariant *invariant = finding_invariant(f);
    return invariant ? invariant->harm : NULL;
}

static void describe_violation(struct tracker *t, struct incident *x, const struct finding *f)
{
    const char *text = f->sentence;
    bool starts_with_name = !text[0] || isdigit((unsigned char)text[1]);
    x->n_steps = x->n_arrows = 0;
    buf_clear(&x->account);
    if (describe_program_failure(t, x, f))
        return;
    Orrery__Incident *account = account_of_store(t->timeline, f);
    if (timeline_info(t->timeline)->minimal)
        account = account_of_minimal_run(t, f, account);
    const char *harm = account && *account->headline ? account->headline : harm_of(f);
    if (account)
        attach_account(x, account);
    else
        add_evidence(t, x, f);
    if (harm)
        incident_result(x, STATE(FAILED), "%s", harm);
    else
        incident_result(x, STATE(FAILED), "The check %s/%s failed", f->checker, f->invariant);
    orrery__incident__free_unpacked(account, NULL);
    if (*text)
        outlook_say(&x->outlook, STATE(FAILED), "%c%s.",
                    starts_with_name ? text[0] : toupper((unsigned char)text[0]), text + 1);
}

/* The workload's checker reports the crash of a user's program too, and with its traceback. */
static bool is_program_crash(const struct tracker *t, const struct finding *f)
{
    return finding_is_about(f, "lives/survival") && run_program_nodes(timeline_info(t->timeline));
}

static uint32_t early_incident(const struct violations *v, const struct finding *f)
{
    for (uint32_t i = 0; i < v->n_early; i++)
        if (strcmp(f->checker, "workload") == 0 && strcmp(f->invariant, v->early[i].invariant) == 0)
            return v->early[i].incident;
    return 0;
}

/* A program may report an event a little late, so a very recent violation could still disappear,
 * unless a client has seen it. */
static bool is_settled(const struct tracker *t, const struct finding *f)
{
    struct entry e;
    return f->n_events > 0 && timeline_get(t->timeline, f->events[f->n_events - 1], &e) &&
           (e.node > run_program_nodes(timeline_info(t->timeline)) ||
            e.head.mono_ns + MILLISECONDS(REPORT_DELAY_MS) < t->now.ns);
}

/* The checker of a user's program decides only at the end of a run. A sandbox has no planned end,
 * so this checks the run so far as if it ended now. */
static void check_sandbox(struct tracker *t)
{
    struct violations *v = t->violations;
    const Orrery__RunInfo *run = timeline_info(t->timeline);
    uint64_t entries;
    v->recheck_ns = UINT64_MAX;
    if (!run_program_nodes(run) || run_tests_program(run))
        return;
    v->recheck_ns = t->now.ns + MILLISECONDS(RECHECK_MS) * (t->now.ordinal / EVENTS_PER_INTERVAL);
    struct check *c = check_timeline(t->timeline, 0, 0, NULL, &entries);
    const struct finding *findings;
    uint32_t n = check_findings(c, &findings);
    for (uint32_t i = 0; i < n && v->n_early < REPORT_PROPERTIES_MAX; i++) {
        const struct report_property *p = check_property(c, &findings[i]);
        if (early_incident(v, &findings[i]) || !p || !p->n_accounts || !is_settled(t, &findings[i]))
            continue;
        struct incident *x = incident_open(t, KIND(VIOLATION), "Violation");
        v->early[v->n_early].invariant = p->name;
        v->early[v->n_early++].incident = x->id;
        attach_account(x, p->accounts[0]);
        incident_result(x, STATE(FAILED), "%s", p->accounts[0]->headline);
    }
    check_free(c);
}

/* Any earlier fault may have prepared a violation, even one that has been repaired. */
static void withdraw_tolerance(struct tracker *t)
{
    for (size_t i = 0; i < t->n_incidents; i++)
        if (t->incidents[i]->kind == KIND(FAULT))
            t->incidents[i]->saw_harm = t->incidents[i]->changed = true;
}

void violations_report(struct tracker *t)
{
    struct violations *v = t->violations;
    const struct finding *findings;
    if (v->bounded && !v->ended && t->now.ns >= v->recheck_ns &&
        t->now.ordinal == timeline_newest(t->timeline))
        check_sandbox(t);
    losses_report(t, v->check);
    excused_harms_report(t, v->check);
    uint32_t n = check_peek(v->check, &findings), first = 0;
    /* This runs after every event, and usually no check has ever failed. */
    while (!v->has_failed && !t->finished && first < n &&
           findings[first].verdict != VERDICT_REFUTED)
        first++;
    for (uint32_t i = first; i < n && i < FINDINGS_MAX; i++) {
        const struct finding *f = &findings[i];
        v->has_failed |= f->verdict == VERDICT_REFUTED;
        bool failed = f->verdict == VERDICT_REFUTED && !is_program_crash(t, f);
        if (failed && f->failed > v->failures[i])
            withdraw_tolerance(t);
        v->failures[i] = f->failed;
        if (failed == (v->incidents[i] != 0) && !t->finished)
            continue;
        struct incident *x =
            incident_get(t, v->incidents[i] ? v->incidents[i] : early_incident(v, f));
        v->incidents[i] = 0;
        if (failed) {
            x = x ? x : incident_open(t, KIND(VIOLATION), "Violation");
            v->incidents[i] = x->id;
            x->background |= is_expected(v, f);
            describe_violation(t, x, f);
        } else if (x) {
            incident_result(x, STATE(ENDED), "The check %s/%s is inconclusive", f->checker,
                            f->invariant);
            outlook_say(&x->outlook, STATE(ENDED), "Some of the events that it needs were lost.");
        }
    }
}

/* A search that finds no violation records a harm that the user's settings permit. */
static void report_permitted_harms(struct tracker *t)
{
    const struct finding *findings;
    const uint32_t n = check_findings(t->violations->check, &findings);
    for (const struct finding *f = findings; f < findings + n; f++) {
        Orrery__Incident *account =
            finding_states_excuses(f) ? account_of_minimal_run(t, f, NULL) : NULL;
        if (!account)
            continue;
        const struct excused *harm = &f->excused[0];
        struct incident *x = incident_open(t, KIND(PROTOCOL), "Permitted harm");
        attach_account(x, account);
        incident_result(
            x, STATE(ENDED), "%s",
            clause_capitalized(COUNT(harm->count, harm->excuse->one, harm->excuse->many)).text);
        outlook_say(&x->outlook, STATE(ENDED), "The settings permit this, because %s.",
                    harm->excuse->why);
        orrery__incident__free_unpacked(account, NULL);
    }
}

void violations_finish(struct tracker *t)
{
    check_end(t->violations->check, 0);
    check_explain(t->violations->check, t->timeline);
    t->violations->ended = true;
    violations_report(t);
    if (timeline_info(t->timeline)->minimal && !t->violations->has_failed)
        report_permitted_harms(t);
    violations_stop(t);
}
