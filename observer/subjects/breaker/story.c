/* Draws a chain of three nodes: the customers, a frontend and its database. The customers' lane has
 * a tick for each page view, and the frontend's lane shows its breaker and failed purchases. The
 * gauge counts the frontend's busy threads, unless `shows` lists failure-rate. */
#include "sim/edit/story.h"

#include "breaker.pb-c.h"

#include <stdlib.h>
#include <string.h>

enum { CUSTOMERS = 1, FRONTEND, DATABASE };
static const double tick_share = 0.007;  /* The width of a page view, as a share of the picture. */
static const double rate_axis_max = 125; /* A threshold of 100% must stay clear of the title. */

struct store {
    struct story_run *run;
    bool has_breaker;
    unsigned requests[2], failures[2]; /* Indexed by Breaker__Kind. */
    unsigned calls;
    unsigned labeled_outcomes; /* A bit for each Breaker__Outcome. */
    uint64_t
        newest_called; /* The highest number of a purchase that has been sent to the database. */
    unsigned needless_timeouts, needless_rejections; /* Of purchases while the database was up. */
    Breaker__State state;
    unsigned openings, needless_openings; /* The latter are from closed, while it was up. */
};

static bool is_down_during(const struct story_run *run, double from, double to)
{
    for (size_t i = 0; i < run->plan->n_faults; i++) {
        const Edit__Fault *fault = run->plan->faults[i];
        if (fault_has_period(fault) && fault->from_ms <= to && fault_end(fault) >= from)
            return true;
    }
    return false;
}

/* Returns 0 unless the figure gives the setting. */
static double setting(const struct story_run *run, uint32_t node, const char *key)
{
    const char *value = story_setting_of(run, node, key);
    return value ? strtod(value, NULL) : 0;
}

static const char *count(const struct story_run *run, unsigned n, const char *noun)
{
    return story_text(run, "%u %s%s", n, noun, n == 1 ? "" : "s");
}

/* The gauge keeps its value until the next change. */
static void set_gauge(struct story_run *run, double at, double value)
{
    Edit__Gauge *gauge = run->picture->gauge;
    const double values[] = {gauge->n_values ? gauge->values[gauge->n_values - 1] : 0, value};
    for (size_t i = 0; i < 2; i++) {
        POOL_APPEND(run->pool, gauge, times_ms, at);
        POOL_APPEND(run->pool, gauge, values, values[i]);
        if (!story_shows(run, "failure-rate"))
            POOL_APPEND(run->pool, gauge, limits, gauge->max);
    }
}

static void begin_gauge(struct story_run *run)
{
    const bool is_rate = story_shows(run, "failure-rate");
    Edit__Gauge *gauge = run->picture->gauge = pool_message(run->pool, &edit__gauge__descriptor);
    gauge->label = pool_printf(run->pool, is_rate ? "Recent calls that failed"
                                                  : "Busy threads in the frontend");
    gauge->unit = pool_printf(run->pool, "%s", is_rate ? "%" : "threads");
    gauge->max = is_rate ? rate_axis_max : setting(run, FRONTEND, "seats");
    set_gauge(run, 0.0 - run->figure->lead_in_ms, 0);
}

static void follow_gauge(struct store *s, const struct story_event *e)
{
    const Breaker__Seated *seated = STORY_AS(e, breaker__seated);
    const Breaker__Left *left = STORY_AS(e, breaker__left);
    const Breaker__Counted *counted = STORY_AS(e, breaker__counted);
    const Breaker__Turned *turned = STORY_AS(e, breaker__turned);
    if (!story_shows(s->run, "failure-rate")) {
        if (seated || left)
            set_gauge(s->run, e->at, seated ? seated->taken : left->taken);
    } else if (counted && counted->calls && s->state != BREAKER__STATE__OPEN) {
        set_gauge(s->run, e->at, 100.0 * counted->failures / counted->calls);
    } else if (turned && turned->state != BREAKER__STATE__OPEN) {
        set_gauge(s->run, e->at, 0); /* The breaker has forgotten the old results. */
    }
}

static void follow_breaker(struct store *s, double at, Breaker__State state)
{
    if (state == BREAKER__STATE__OPEN) {
        s->openings++;
        s->needless_openings +=
            s->state == BREAKER__STATE__CLOSED && !is_down_during(s->run, at, at);
        story_enter(s->run, FRONTEND, at, TONE_CONTROL, "open");
    } else if (state == BREAKER__STATE__HALF_OPEN) {
        story_enter(s->run, FRONTEND, at, TONE_BEAT, "half-open|half");
    } else {
        story_enter(s->run, FRONTEND, at, TONE_IDLE, "%s",
                    s->has_breaker ? "breaker closed|closed" : "");
    }
    s->state = state;
}

/* Only the first failure for each reason has a label. */
static void draw_failed_purchase(struct store *s, double at, Breaker__Outcome outcome)
{
    const bool is_late = outcome == BREAKER__OUTCOME__LATE;
    const bool is_refused = outcome == BREAKER__OUTCOME__STOPPED;
    const unsigned bit = 1U << outcome;
    const char *reason = is_late ? "timed out" : is_refused ? "refused" : "no room";
    story_mark(s->run, EDIT__MARK__KIND__NOTE, FRONTEND, at,
               is_late      ? TONE_VOTE
               : is_refused ? TONE_CONTROL
                            : TONE_FAULT,
               "%s", s->labeled_outcomes & bit ? "" : reason);
    s->labeled_outcomes |= bit;
}

static void follow_result(struct store *s, double at, const Breaker__Ended *ended)
{
    const double began = at - (double)ended->took_ns / 1e6;
    const bool has_failed = ended->outcome != BREAKER__OUTCOME__ANSWERED;
    if (began < 0)
        return;
    s->requests[ended->kind]++;
    s->failures[ended->kind] += has_failed;
    if (ended->kind == BREAKER__KIND__BUY && has_failed)
        draw_failed_purchase(s, at, ended->outcome);
    if (ended->kind == BREAKER__KIND__LOOK) {
        story_mark(s->run, EDIT__MARK__KIND__BAND, CUSTOMERS, began,
                   has_failed ? TONE_FAULT : TONE_DATA, "%s", "")
            ->to_ms = began + s->run->figure->span_ms * tick_share;
        if (has_failed)
            story_mark(s->run, EDIT__MARK__KIND__NOTE, CUSTOMERS, began, TONE_FAULT, "%s",
                       s->failures[ended->kind] == 1 ? "rejected" : "");
    } else if (!is_down_during(s->run, began, at)) {
        s->needless_timeouts += ended->outcome == BREAKER__OUTCOME__LATE;
        s->needless_rejections += ended->outcome == BREAKER__OUTCOME__STOPPED;
    }
}

static void draw_call(struct store *s, struct story_message *m, const Breaker__Call *call)
{
    const bool is_retry = call->number <= s->newest_called;
    s->newest_called = is_retry ? s->newest_called : call->number;
    if (m->arrow->sent_ms < 0)
        return;
    s->calls++;
    story_arrow(m, EDIT__ARROW__WEIGHT__MINOR, is_retry ? TONE_VOTE : TONE_REQUEST, "");
}

static void draw_totals(const struct store *s)
{
    const Edit__Mark__Kind result = EDIT__MARK__KIND__RESULT;
    const unsigned views = s->failures[BREAKER__KIND__LOOK];
    story_mark(s->run, result, CUSTOMERS, 0, views ? TONE_FAULT : TONE_IDLE,
               "%u of %u|page views fail", views, s->requests[BREAKER__KIND__LOOK]);
    story_mark(s->run, result, FRONTEND, 0, TONE_IDLE, "%u of %u|purchases fail",
               s->failures[BREAKER__KIND__BUY], s->requests[BREAKER__KIND__BUY]);
    story_mark(s->run, result, DATABASE, 0, TONE_IDLE, "%u|calls sent to it", s->calls);
}

static const char *describe_breaker(const struct store *s)
{
    if (!s->has_breaker)
        return "";
    if (s->openings == 0)
        return " The breaker stays closed.";
    if (s->needless_rejections == 0)
        return " The breaker opens.";
    return story_text(s->run, " The breaker refuses %s while the database is up.",
                      count(s->run, s->needless_rejections, "purchase"));
}

static void conclude(const struct store *s)
{
    struct story_run *run = s->run;
    const unsigned views = s->failures[BREAKER__KIND__LOOK];
    const unsigned purchases = s->failures[BREAKER__KIND__BUY];
    const Edit__Verdict safe = EDIT__VERDICT__SAFE;
    if (views)
        story_conclude(run, safe, TONE_FAULT, "page views fail|views fail",
                       "The pool fills up, and the frontend **rejects %s.**%s",
                       count(run, views, "page view"), describe_breaker(s));
    else if (s->needless_timeouts)
        story_conclude(
            run, safe, TONE_VOTE, "timeout is too short|too short",
            "Page views work, but the frontend **gives up on %s** while the database is up.",
            count(run, s->needless_timeouts, "purchase"));
    else if (s->needless_openings)
        story_conclude(
            run, safe, TONE_CONTROL, "opens although the database is up|opens while it is up",
            "Page views work, but **the breaker opens while the database is up,** and %s fail%s.",
            count(run, purchases, "purchase"), purchases == 1 ? "s" : "");
    else if (purchases)
        story_conclude(run, safe, TONE_REQUEST, "only purchases fail|purchases fail",
                       "Page views work, but **%s fail%s.**%s", count(run, purchases, "purchase"),
                       purchases == 1 ? "s" : "", describe_breaker(s));
    else
        story_conclude(run, safe, TONE_DATA, "nothing fails|all work",
                       "**Every request succeeds.**%s", describe_breaker(s));
    story_fact(run, views, "views-fail");
    story_fact(run, purchases, "purchases-fail");
    story_fact(run, s->needless_timeouts, "needless-timeout");
    story_fact(run, s->openings, "opens");
    story_fact(run, s->openings > 1, "opens-twice");
    story_fact(run, s->needless_openings, "opens-needlessly");
    story_fact(run, s->needless_openings > 1, "opens-needlessly-twice");
    /* By Little's law, healthy purchases alone would take every thread. */
    const double needed =
        setting(run, CUSTOMERS, "buys") * setting(run, DATABASE, "database_ms") / 1000;
    story_fact(run, needed >= setting(run, FRONTEND, "seats"), "needs-whole-pool");
}

static void tell(struct story_run *run)
{
    const char *place = story_setting_of(run, FRONTEND, "breaker");
    struct store s = {run, .has_breaker = place && strcmp(place, "in-edge") == 0};
    begin_gauge(run);
    follow_breaker(&s, 0, BREAKER__STATE__CLOSED);
    STORY_EACH(run, e)
    {
        const Breaker__Ended *ended = STORY_AS(e, breaker__ended);
        const Breaker__Turned *turned = STORY_AS(e, breaker__turned);
        const Breaker__Call *call = e->sent ? STORY_AS(e, breaker__call) : NULL;
        if (ended)
            follow_result(&s, e->at, ended);
        if (e->node != FRONTEND)
            continue;
        follow_gauge(&s, e);
        if (turned)
            follow_breaker(&s, fmax(0, e->at), turned->state);
        if (call)
            draw_call(&s, e->sent, call);
    }
    const Edit__Gauge *gauge = run->picture->gauge;
    set_gauge(run, run->now, gauge->values[gauge->n_values - 1]);
    draw_totals(&s);
    conclude(&s);
}

/* A failed request violates no guarantee, so a run is never unsafe. */
static const char *const harms[] = {NULL};

static const char *const parts[] = {"failure-rate", NULL};
static const char *const facts[] = {
    "views-fail",       "purchases-fail",         "needless-timeout", "opens", "opens-twice",
    "opens-needlessly", "opens-needlessly-twice", "needs-whole-pool", NULL};

const struct story breaker_story = {.harms = harms, .parts = parts, .facts = facts, .tell = tell};
