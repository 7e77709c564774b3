/* Compares the monitor's suspicions with the servers' crashes. The facts are:
 *
 *   false-positive       the monitor suspected a server that had not crashed
 *   by-CAUSE             why: by-loss, by-delay, by-partition, by-pause or by-paused-monitor
 *   detected             the monitor suspected a server after each of its crashes
 *   detected-within-N    likewise, within N ms, for any N that a challenge names
 *   worst-case-within-N  the longest timeout plus the longest flight is at most N ms
 *   slower-than-timeout  a detection took longer than the timeout
 *   missed-crash         a server restarted, and the monitor noticed nothing
 *   restart-reported     the timeout missed a crash, but a heartbeat revealed the restart
 *   false-restart        the monitor reported a restart that did not happen
 *   adaptive             the detector is not the fixed one */
#include "subjects/heartbeat/story.h"

#include <stdlib.h>
#include <string.h>

/* What became of a crash, from the best case to the worst. */
enum fate { NO_CRASH, ALREADY_SUSPECTED, DETECTED, RESTART_REPORTED, MISSED, NEVER_SUSPECTED };
enum { FATES = NEVER_SUSPECTED + 1 };

struct crash {
    enum fate fate;
    uint32_t server;
    double at, restart;
    double took;   /* Until the last suspicion that it causes. */
    bool wavers;   /* An earlier suspicion did not last. */
    bool relapses; /* A heartbeat from before the crash ends that suspicion. */
    /* The fault that had already silenced the server when it crashed, or NULL. */
    const char *silencer;
};

struct tally {
    struct crash worst;
    size_t n_crashes, n_mistakes;
    size_t n_by_fate[FATES];
    uint32_t crashed;
    uint32_t outcasts; /* The restarted or wronged servers that are still suspected at the end. */
    uint32_t wronged;  /* The servers that were wrongly suspected. */
    double mistake_ms; /* The last false positive's length, or NAN if it spans a restart. */
    const char *cause; /* Of the last false positive. */
    uint32_t falsely_restarted;
};

/* --- crashes --- */

static const struct heard *first_sent_after(const struct watch *w, double at)
{
    for (size_t i = 0; i < w->n_beats; i++)
        if (w->beats[i].sent > at)
            return &w->beats[i];
    return NULL;
}

static const struct heard *last_heard_before(const struct watch *w, double at)
{
    for (size_t i = w->n_beats; i-- > 0;)
        if (w->beats[i].at < at)
            return &w->beats[i];
    return NULL;
}

static double crash_after(const struct story_run *run, const struct watch *w, double crash)
{
    const double restart = heartbeat_restart_after(run->plan, w->server, crash);
    return plan_next_crash(run->plan, w->server, restart);
}

/* Names the fault that kept away the heartbeat after `last`, if that was due before the crash. */
static const char *find_silencer(const struct story_run *run, const struct watch *w,
                                 const struct heard *last, double crash)
{
    const double due = last->sent + last->interval;
    if (due >= crash)
        return NULL;
    const Edit__Fault *outage = plan_outage_at(run->plan, w->server, due);
    if (outage)
        return fault_kind_of(outage) == FAULT_PAUSE ? "a pause" : NULL;
    for (size_t i = 0; i < run->n_messages; i++) {
        const Edit__Arrow *a = run->messages[i]->arrow;
        if (a->from == w->server && a->to == MONITOR && a->sent_ms > last->sent &&
            a->sent_ms < crash)
            return a->fate == EDIT__ARROW__FATE__LOST      ? "a lost heartbeat"
                   : a->fate == EDIT__ARROW__FATE__BLOCKED ? "a blocked heartbeat"
                   : a->delay_ms > 0                       ? "a late heartbeat"
                                                           : NULL;
    }
    return NULL;
}

static struct crash follow_crash(struct story_run *run, const struct watch *w, double at)
{
    struct crash c = {MISSED, w->server, at,
                      .restart = heartbeat_restart_after(run->plan, w->server, at)};
    const struct heard *again = first_sent_after(w, at);
    if (isinf(c.restart))
        c.fate = NEVER_SUSPECTED;
    else if (again && again->claims_restart)
        c.fate = RESTART_REPORTED;
    for (size_t i = 0; i < w->n_suspicions; i++) {
        const struct suspicion *s = &w->suspicions[i];
        if (s->from >= at && isfinite(s->crash) && s->crash <= c.restart) {
            const struct heard *last = last_heard_before(w, s->from);
            c.wavers = c.fate == DETECTED;
            c.relapses = false;
            c.fate = DETECTED;
            c.took = s->from - at;
            c.silencer = last ? find_silencer(run, w, last, at) : NULL;
            for (size_t k = 0; k < w->n_beats; k++)
                c.relapses |= w->beats[k].at == s->to && w->beats[k].sent < at;
            story_fact(run, last && last->timeout > 0 && round(c.took) > last->timeout,
                       "slower-than-timeout");
        } else if (s->from < at && s->to > at) {
            c.fate = ALREADY_SUSPECTED;
        }
    }
    return c;
}

static void draw_detection(struct story_run *run, const struct crash *c)
{
    const char *took = story_ms(run, c->took);
    Edit__Mark *span = story_mark(run, EDIT__MARK__KIND__STRIPE, MONITOR, c->at, TONE_FAULT,
                                  "detection time: %s|%s", took, took);
    span->to_ms = c->at + c->took;
}

/* --- false positives --- */

static const char *add_reason(struct story_run *run, const char *reasons, const char *fact,
                              const char *reason)
{
    story_fact(run, true, fact);
    return story_text(run, "%s%s%s", reasons, *reasons ? " and " : "", reason);
}

static const char *count_heartbeats(const struct story_run *run, unsigned n, const char *fate)
{
    static const char *const counts[] = {"a heartbeat is", "two heartbeats are",
                                         "three heartbeats are"};
    return story_text(run, "%s %s", n <= 3 ? counts[n - 1] : "many heartbeats are", fate);
}

static bool skips_heartbeat(const struct story_run *run, const struct watch *w,
                            const struct heard *last, double until)
{
    for (unsigned n = 1; last->sent + n * last->interval < until; n++) {
        const Edit__Fault *outage =
            plan_outage_at(run->plan, w->server, last->sent + n * last->interval);
        if (outage && fault_kind_of(outage) == FAULT_PAUSE)
            return true;
    }
    return false;
}

static const char *explain_mistake(struct story_run *run, const struct watch *w, double at)
{
    const struct heard *last = last_heard_before(w, at);
    if (!last || plan_next_crash(run->plan, MONITOR, last->at) < at)
        return "the monitor has received no heartbeat since it started";
    unsigned lost = 0, blocked = 0, late = 0, unread = 0;
    for (size_t i = 0; i < run->n_messages; i++) {
        const Edit__Arrow *a = run->messages[i]->arrow;
        if (a->from != w->server || a->to != MONITOR || a->sent_ms <= last->sent ||
            a->left_ms + a->flight_ms > at + 1)
            continue;
        const bool is_late = a->left_ms + a->flight_ms + a->delay_ms > at - 1;
        lost += a->fate == EDIT__ARROW__FATE__LOST;
        blocked += a->fate == EDIT__ARROW__FATE__BLOCKED;
        late += a->fate == EDIT__ARROW__FATE__FLOWN && is_late && a->delay_ms > 0;
        unread += a->fate == EDIT__ARROW__FATE__FLOWN && !is_late;
    }
    const char *why = "", *name = story_name(run, w->server);
    const bool restarts = plan_next_crash(run->plan, w->server, last->sent) < at;
    if (restarts)
        why = story_text(run, "%s restarts", name);
    if (lost)
        why = add_reason(run, why, "by-loss", count_heartbeats(run, lost, "lost"));
    if (blocked)
        why = add_reason(run, why, "by-partition", count_heartbeats(run, blocked, "blocked"));
    if (late)
        why = add_reason(run, why, "by-delay", count_heartbeats(run, late, "late"));
    if (skips_heartbeat(run, w, last, at))
        why = add_reason(
            run, why, "by-pause",
            story_text(run, "%s pauses", restarts && !(lost + blocked + late) ? "then" : name));
    if (unread && plan_outage_at(run->plan, MONITOR, at - 1))
        why = add_reason(run, why, "by-paused-monitor", "the monitor itself pauses");
    return story_text(run, "%s%sthe timeout expires", why, *why ? ", so " : "");
}

static bool stays_down(const struct story_run *run, const struct watch *w)
{
    const Edit__Fault *outage = plan_outage_at(run->plan, w->server, INFINITY);
    return outage && fault_kind_of(outage) == FAULT_CRASH;
}

/* A crash makes the suspicion right, but a restart makes it wrong again. */
static double measure_mistake(const struct story_run *run, const struct watch *w,
                              const struct suspicion *s)
{
    const Edit__Fault *outage = plan_outage_at(run->plan, w->server, s->from);
    const double crash = plan_next_crash(run->plan, w->server, s->from);
    if ((outage && fault_kind_of(outage) == FAULT_CRASH) ||
        heartbeat_restart_after(run->plan, w->server, crash) < s->to)
        return NAN;
    return fmin(s->to, crash) - s->from;
}

static void tally_server(struct story_run *run, const struct watch *w, struct tally *t)
{
    for (double at = -INFINITY; isfinite(at = crash_after(run, w, at));) {
        const struct crash c = follow_crash(run, w, at);
        if (c.fate == DETECTED && story_shows(run, "detection-time"))
            draw_detection(run, &c);
        t->n_crashes++;
        t->n_by_fate[c.fate]++;
        t->crashed |= 1U << w->server;
        if (c.fate > t->worst.fate || (c.fate == t->worst.fate && c.took > t->worst.took))
            t->worst = c;
    }
    for (size_t i = 0; i < w->n_suspicions; i++) {
        const struct suspicion *s = &w->suspicions[i];
        const bool is_lasting = isinf(s->to) && !stays_down(run, w);
        t->outcasts |= (uint32_t)is_lasting << w->server;
        if (isfinite(s->crash) || s->to < 0) /* The lead-in does not count. */
            continue;
        t->cause = explain_mistake(run, w, s->from);
        t->n_mistakes++;
        t->wronged |= 1U << w->server;
        t->mistake_ms = is_lasting ? (double)INFINITY : measure_mistake(run, w, s);
        story_ring(run, MONITOR, s->from);
    }
    for (size_t i = 0; i < w->n_beats; i++)
        if (w->beats[i].claims_restart && !w->beats[i].is_restart)
            t->falsely_restarted = w->server;
}

/* --- the sentence --- */

static const char *describe_extent(const struct story_run *run, const struct tally *t)
{
    if (t->wronged & (t->wronged - 1))
        return "";
    if (t->n_mistakes > 1)
        return t->n_mistakes == 2 ? " twice" : story_text(run, " %zu times", t->n_mistakes);
    if (!isfinite(t->mistake_ms))
        return isinf(t->mistake_ms) ? " for good" : "";
    return t->mistake_ms < 1 ? " for an instant"
                             : story_text(run, " for %s", story_ms(run, t->mistake_ms));
}

/* Gives the number of crashes that had the worst fate, but no detail of any of them. */
static const char *describe_crashes(const struct story_run *run, const struct tally *t,
                                    const char *bold)
{
    const size_t n = t->n_by_fate[t->worst.fate];
    const size_t missed = t->n_crashes - t->n_by_fate[DETECTED] - t->n_by_fate[ALREADY_SUSPECTED];
    const char *some = missed == 1 ? "one of the" : story_number(run, missed);
    if (t->worst.fate == ALREADY_SUSPECTED)
        return story_text(run, "%salready suspects%s %s when each crash happens", bold, bold,
                          story_names(run, t->crashed));
    if (t->worst.fate == DETECTED && n < t->n_crashes)
        return story_text(run, "%sdetects %s crash%s,%s and the rest happen during a suspicion",
                          bold, story_number(run, n), n == 1 ? "" : "es", bold);
    if (t->worst.fate == DETECTED)
        return story_text(run, "%sdetects %s crashes,%s each within %s", bold,
                          n == 2 ? "both" : story_text(run, "all %s", story_number(run, n)), bold,
                          story_ms(run, t->worst.took));
    if (t->worst.fate == RESTART_REPORTED)
        return story_text(run, "misses %s crashes, but %sreports a restart%s", some, bold, bold);
    return story_text(run, "%smisses%s %s crashes", bold, bold, some);
}

static const char *describe_crash(const struct story_run *run, const struct tally *t, bool is_main)
{
    const struct crash *c = &t->worst;
    const char *bold = is_main ? "**" : "", *name = story_name(run, c->server);
    if (t->n_crashes > 1)
        return describe_crashes(run, t, bold);
    if (c->fate == ALREADY_SUSPECTED)
        return story_text(run, "%salready suspects%s %s when the crash happens", bold, bold, name);
    if (c->fate == RESTART_REPORTED)
        return story_text(run, "misses the crash, but %sreports the restart%s", bold, bold);
    if (c->fate != DETECTED)
        return story_text(run, "%snever notices%s the crash", bold, bold);
    const char *remark = c->relapses ? ", but an old heartbeat ends the suspicion"
                         : c->wavers ? ". An earlier suspicion does not last"
                         : c->at + c->took > c->restart
                             ? story_text(run, ", when %s has already restarted", name)
                             : "";
    const char *onset =
        c->silencer ? story_text(run, ". The silence began before the crash, with %s", c->silencer)
                    : "";
    return story_text(run, "%sdetects the crash%s after %s%s%s", bold, bold, story_ms(run, c->took),
                      remark, onset);
}

static bool spares_monitor(const Edit__Plan *plan)
{
    for (size_t i = 0; i < plan->n_faults; i++)
        if (plan->faults[i]->node == MONITOR && fault_kind_of(plan->faults[i]) <= FAULT_PAUSE)
            return false;
    return true;
}

static bool is_adaptive(const struct story_run *run)
{
    const char *detector = story_setting(run, "detector");
    return detector && strcmp(detector, "fixed") != 0;
}

/* Returns the longest timeout plus the longest flight, or 0 if the timeout is not reported. */
static double worst_case_ms(const struct story_run *run, const struct watch *w)
{
    double timeout = 0;
    for (size_t i = 0; i < w->n_beats; i++)
        timeout = fmax(timeout, w->beats[i].timeout);
    return timeout > 0 ? timeout + run->figure->latency_ms + run->figure->jitter_ms : 0;
}

/* The formula holds only for a fixed timeout, without delays or a stopped monitor. */
static bool shows_worst_case(const struct story_run *run)
{
    for (size_t i = 0; i < run->plan->n_faults; i++)
        if (fault_kind_of(run->plan->faults[i]) == FAULT_DELAY)
            return false;
    return story_shows(run, "worst-case") && !is_adaptive(run) && spares_monitor(run->plan);
}

/* Returns a further sentence with a space before it, or "". */
static const char *describe_ending(const struct story_run *run, const struct watch *w,
                                   const struct tally *t)
{
    const bool has_said_for_good =
        t->n_mistakes == 1 && t->outcasts == t->wronged && isinf(t->mistake_ms);
    if (t->outcasts && !has_said_for_good)
        return story_text(run, " It still suspects %s at the end%s.", story_names(run, t->outcasts),
                          t->outcasts & ~t->crashed ? "" : ", despite the restart");
    const bool is_plain =
        t->n_crashes == 0 || (t->n_crashes == 1 && t->worst.fate == DETECTED && !t->worst.silencer);
    if (t->n_mistakes || !is_plain || !shows_worst_case(run) || worst_case_ms(run, w) == 0)
        return "";
    return story_text(run, " The worst-case detection time is %s.",
                      story_ms(run, worst_case_ms(run, w)));
}

static const char *describe_calm(const struct story_run *run, const struct watch *w)
{
    if (run->figure->n_lanes > FIRST_SERVER)
        return "**suspects nobody**";
    const bool is_measured = w->n_beats > 1 && spares_monitor(run->plan) && !shows_worst_case(run);
    double longest = 0;
    for (size_t i = 1; i < w->n_beats; i++)
        longest = w->beats[i].at > 0 ? fmax(longest, w->beats[i].at - w->beats[i - 1].at) : longest;
    return story_text(run, "**never suspects** %s%s%s", story_name(run, w->server),
                      is_measured ? ". The longest silence lasts " : "",
                      is_measured ? story_ms(run, longest) : "");
}

/* Adds each fact that a challenge names with this prefix and a limit of at least `ms`. */
static void add_limit_facts(struct story_run *run, const char *prefix, double ms)
{
    for (size_t i = 0; i < run->figure->n_challenges; i++)
        for (size_t k = 0; k < run->figure->challenges[i]->n_when; k++) {
            const char *fact = run->figure->challenges[i]->when[k];
            if (strncmp(fact, prefix, strlen(prefix)) == 0)
                story_fact(run, round(ms) <= strtod(fact + strlen(prefix), NULL), fact);
        }
}

static void add_facts(struct story_run *run, const struct watch *w, const struct tally *t)
{
    story_fact(run, t->n_mistakes > 0, "false-positive");
    story_fact(run, t->falsely_restarted != 0, "false-restart");
    story_fact(run, t->worst.fate == MISSED, "missed-crash");
    story_fact(run, t->worst.fate == DETECTED, "detected");
    story_fact(run, is_adaptive(run), "adaptive");
    story_fact(run, t->worst.fate == RESTART_REPORTED, "restart-reported");
    if (t->worst.fate == DETECTED)
        add_limit_facts(run, "detected-within-", t->worst.took);
    if (worst_case_ms(run, w) > 0)
        add_limit_facts(run, "worst-case-within-", worst_case_ms(run, w));
}

void heartbeat_conclude(struct story_run *run, const struct watch *watches)
{
    static const struct {
        enum tone tone;
        const char *labels;
    } cases[] = {
        [NO_CRASH] = {TONE_DATA, "no suspicion|trusted|✓"},
        [ALREADY_SUSPECTED] = {TONE_VOTE, "already suspected|suspected"},
        [DETECTED] = {TONE_VOTE, "crash detected|detected"},
        [RESTART_REPORTED] = {TONE_CONTROL, "restart reported|restart"},
        [MISSED] = {TONE_FAULT, "crash unnoticed|unnoticed"},
        [NEVER_SUSPECTED] = {TONE_IDLE, "never suspected|never"},
    };
    struct tally t = {0};
    for (uint32_t node = FIRST_SERVER; node <= run->figure->n_lanes; node++)
        tally_server(run, &watches[node], &t);
    add_facts(run, &watches[FIRST_SERVER], &t);
    const enum fate fate = t.worst.fate;
    const char *labels = cases[fate].labels, *mistake = NULL;
    if (t.n_mistakes) {
        labels = "false positive|wrong";
        mistake = story_text(run, "**wrongly suspects** %s%s", story_names(run, t.wronged),
                             describe_extent(run, &t));
        story_cause(run, "%s%s.", t.n_mistakes > 1 ? "Before the last false positive, " : "",
                    t.cause);
    } else if (t.falsely_restarted) {
        labels = "false restart|wrong";
        mistake = "**reports a restart that never happened**";
        story_cause(run, "The monitor mistakes a reordered heartbeat for a restart.");
    } else if (fate == MISSED && t.n_crashes == 1 && spares_monitor(run->plan)) {
        story_cause(run, "The heartbeats resume before the timeout expires.");
    } else if (fate == NO_CRASH && !story_is_up_at_end(run, MONITOR)) {
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_IDLE, "monitor stopped|stopped",
                       "%s **has stopped,** so a crash would go unnoticed.",
                       story_name(run, MONITOR));
        return;
    }
    const char *rest = fate != NO_CRASH ? describe_crash(run, &t, !mistake)
                       : mistake        ? ""
                                        : describe_calm(run, &watches[FIRST_SERVER]);
    const bool stalls = fate == NEVER_SUSPECTED;
    story_conclude(run, stalls ? EDIT__VERDICT__STALLED : EDIT__VERDICT__SAFE,
                   mistake && !stalls ? TONE_FAULT : cases[fate].tone,
                   stalls ? cases[fate].labels : labels, "%s %s%s%s.%s", story_name(run, MONITOR),
                   mistake ? mistake : "", mistake && *rest ? ". It " : "", rest,
                   describe_ending(run, &watches[FIRST_SERVER], &t));
}
