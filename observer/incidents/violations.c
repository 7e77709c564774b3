/* Runs the checkers, and turns each failed check into an incident. */
#include "incidents/internal.h"

#include "base/must.h"
#include "check/account.h"
#include "check/report.h"
#include "check/review.h"
#include "incidents/checking.h"
#include "timeline/program_names.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Checking of a live run stops at these limits, because the checkers' memory grows with the run and
 * a user's program is checked from the start every time. */
#ifdef __wasm__
enum { LIVE_EVENTS_MAX = 2000000 };
#else
enum { LIVE_EVENTS_MAX = 20000000 };
#endif
enum { LIVE_PROGRAM_EVENTS_MAX = 500000, FINDINGS_MAX = 256 };
/* A live run waits for a search, which therefore gets one second, and more in a long run. */
enum { EVENTS_PER_SEARCH_SECOND = 2000000 };
enum { BRIEF_LAG_EVENTS = 100000, BRIEF_LAG_MS = 1000 };
enum { INPUT_SEARCH_MAX = 8 };
/* A program's sandbox is checked less often as it grows, to bound the share of the time. */
enum { RECHECK_MS = 10, EVENTS_PER_INTERVAL = 1000, REPORT_DELAY_MS = 100 };

struct violations {
    struct check *check; /* NULL once checking has stopped or finished. */
    uint64_t next_event; /* The first event that `check` has not seen. */
    const char *stop_reason;
    /* What check_review_backlog() said last. The problem is a copy, because it outlives `check`. */
    uint64_t unreviewed;
    char review_problem[160];
    bool live, busy, ended, has_failed;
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

struct violations *violations_new(bool live)
{
    struct violations *v = must_alloc(1, sizeof *v);
    v->check = check_new();
    check_allow_reviews(v->check);
    v->next_event = 1;
    v->live = live;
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

static void report_findings(struct tracker *t)
{
    struct violations *v = t->violations;
    const struct finding *findings;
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

static bool is_up_to_date(const struct tracker *t)
{
    return t->violations && t->violations->check && t->violations->next_event > t->now.ordinal;
}

void incidents_check_program(struct tracker *t)
{
    if (is_up_to_date(t) && t->violations->live && t->now.ordinal == timeline_newest(t->timeline))
        check_sandbox(t);
}

void violations_report(struct tracker *t)
{
    if (!is_up_to_date(t))
        return;
    if (t->now.ns >= t->violations->recheck_ns && t->violations->live)
        incidents_check_program(t);
    losses_report(t, t->violations->check);
    excused_harms_report(t, t->violations->check);
    report_findings(t);
}

static void limit_search(struct violations *v)
{
    if (v->live)
        check_limit_searches(v->check, 1 + (double)v->next_event / EVENTS_PER_SEARCH_SECOND, false);
}

void incidents_review(struct tracker *t)
{
    struct violations *v = t->violations;
    if (!v || !v->check || !check_review_backlog(v->check).is_due)
        return;
    limit_search(v);
    check_review(v->check);
    report_findings(t);
    arena_clear(&t->arena);
}

static void free_check(struct violations *v)
{
    struct review_backlog backlog = check_review_backlog(v->check);
    v->unreviewed = backlog.from;
    (void)snprintf(v->review_problem, sizeof v->review_problem, "%s",
                   backlog.problem ? backlog.problem : "");
    check_free(v->check);
    v->check = NULL;
}

static void stop(struct tracker *t, const char *reason)
{
    incidents_review(t);
    free_check(t->violations);
    t->violations->stop_reason = reason;
}

void violations_miss_event(struct tracker *t, uint64_t ordinal)
{
    const struct violations *v = t->violations;
    if (v && v->check && v->next_event == ordinal)
        stop(t, v->live ? "checking fell behind, and some of them were not recorded"
                        : "the recording is damaged");
}

static bool is_at_limit(const struct tracker *t)
{
    const struct violations *v = t->violations;
    return v->live && v->next_event > LIVE_PROGRAM_EVENTS_MAX &&
           (v->next_event > LIVE_EVENTS_MAX || run_program_nodes(timeline_info(t->timeline)));
}

void violations_check(struct tracker *t, const struct entry *e)
{
    struct violations *v = t->violations;
    uint64_t second = e->head.mono_ns / MILLISECONDS(1000);
    if (second > v->second) {
        v->second = second;
        v->events_in_second = 0;
    }
    bool waits = ++v->events_in_second > BUSY_EVENTS_PER_SECOND && v->busy;
    if (v->check && v->next_event == e->ordinal && !waits && !is_at_limit(t)) {
        check_entry(v->check, e);
        v->next_event++;
    }
}

void incidents_set_busy(struct tracker *t, bool busy)
{
    if (t->violations)
        t->violations->busy = busy;
}

/* An excused harm is not reported late, because its causes are read from the present state. */
static void check_late(struct tracker *t, const struct entry *e)
{
    struct event_ref present = t->now;
    t->now = (struct event_ref){e->ordinal, e->head.mono_ns, e->node < NODE_SET_SIZE ? e->node : 0};
    check_entry(t->violations->check, e);
    t->violations->next_event++;
    losses_report(t, t->violations->check);
    t->now = present;
}

bool incidents_catch_up(struct tracker *t, uint64_t limit)
{
    struct violations *v = t->violations;
    struct entry e;
    if (!v || !v->check || v->next_event >= t->next_event)
        return true;
    for (; v->check && v->next_event < t->next_event && limit > 0; limit--) {
        if (is_at_limit(t))
            stop(t,
                 "the run is too long for live checking, but a recording can be checked in full");
        else if (timeline_get(t->timeline, v->next_event, &e))
            check_late(t, &e);
        else
            violations_miss_event(t, v->next_event);
    }
    if (v->check)
        report_findings(t);
    arena_clear(&t->arena);
    return !v->check || v->next_event >= t->next_event;
}

static bool is_brief_lag(const struct tracker *t, uint64_t from)
{
    struct entry e;
    return timeline_newest(t->timeline) - from < BRIEF_LAG_EVENTS &&
           timeline_get(t->timeline, from, &e) &&
           tracker_since(t, e.head.mono_ns) < MILLISECONDS(BRIEF_LAG_MS);
}

struct unchecked incidents_unchecked(const struct tracker *t)
{
    const struct violations *v = t->violations;
    struct unchecked u = {0};
    if (!v)
        return u;
    struct review_backlog backlog = {v->unreviewed, false, v->review_problem};
    if (v->check)
        backlog = check_review_backlog(v->check);
    uint64_t newest = timeline_newest(t->timeline);
    uint64_t unread = v->next_event <= newest ? v->next_event : 0;
    u.from = backlog.from ? backlog.from : unread;
    if (v->stop_reason) {
        (void)snprintf(u.notice, sizeof u.notice,
                       "%schecking stopped: the events from e%" PRIu64 " to e%" PRIu64
                       " were not checked, because %s",
                       v->live ? "live " : "", u.from, newest, v->stop_reason);
    } else if (backlog.from && backlog.problem) {
        (void)snprintf(u.notice, sizeof u.notice,
                       "linearizability is undecided for the events from e%" PRIu64 " to e%" PRIu64
                       ", because %s",
                       u.from, unread ? unread - 1 : newest, backlog.problem);
    }
    if (u.from && !v->stop_reason && (unread || !*u.notice)) {
        size_t used = strlen(u.notice);
        uint64_t from = used ? unread : u.from;
        (void)snprintf(u.notice + used, sizeof u.notice - used,
                       "%slive checking is catching up, and has checked %" PRIu64 " of %" PRIu64
                       " events",
                       used ? "; " : "", from - 1, newest);
        u.is_brief = !used && is_brief_lag(t, from);
    }
    return u;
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
    struct violations *v = t->violations;
    if (!is_up_to_date(t) || timeline_goes_on(t->timeline) || timeline_ends_early(t->timeline)) {
        if (!v->live)
            incidents_review(t);
        return;
    }
    limit_search(v);
    check_end(v->check, 0);
    check_explain(v->check, t->timeline);
    v->ended = true;
    losses_report(t, v->check);
    excused_harms_report(t, v->check);
    report_findings(t);
    if (timeline_info(t->timeline)->minimal && !v->has_failed)
        report_permitted_harms(t);
    free_check(v);
}

bool violations_are_ruled_out(const struct tracker *t)
{
    return is_up_to_date(t) && !incidents_unchecked(t).from;
}
