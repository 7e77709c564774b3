/* Tracks gaps in the events, and marks verdicts as inconclusive if the missing events could change
 * them. */
#include "check/checker.h"

#include "base/wire.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* An event counts as late if it arrives more than this long after it happened. Shorter delays are
 * normal. */
#define LATE_NS (500 * NS_PER_MS)

/* Returns whether a violation of this invariant means that an expected event was not seen. Such a
 * violation is unreliable if the recording has gaps. */
static bool relies_on_absent_event(const struct finding *f)
{
    const struct invariant *known = finding_invariant(f);
    return known && known->by_absence;
}

static void mark_inconclusive(struct finding *f, const char *why)
{
    f->verdict = VERDICT_UNKNOWN;
    f->n_events = 0;
    (void)snprintf(f->sentence, sizeof f->sentence, "%s", why);
}

/* Marks violations from `since_ns` onward as inconclusive if a missing event could explain them. */
static void withdraw_absence_violations(struct check *c, uint64_t since_ns, const char *why)
{
    for (uint32_t i = 0; i < c->n_findings; i++) {
        struct finding *f = &c->findings[i];
        if (f->verdict == VERDICT_REFUTED && f->at_ns >= since_ns && relies_on_absent_event(f))
            mark_inconclusive(f, why);
    }
}

void evidence_handle_gap(struct check *c, uint32_t node)
{
    struct witness *s = check_witness(c, node);
    char why[80];
    c->holes++;
    if (!s)
        return;
    s->holes++;
    (void)snprintf(why, sizeof why, "events of n%u are missing after %.3f s", node,
                   (double)s->heard_ns / 1e9);
    withdraw_absence_violations(c, s->heard_ns, why);
    clients_check_hole(c->clients, node);
    commits_check_handle_gap(c->commits, node);
    durable_check_hole(c->durable, node);
    lifetimes_check_handle_gap(c->lifetimes, node);
    checkers_handle_gap(c, node);
}

void evidence_detect_gap(struct check *c, const struct entry *e)
{
    const struct event_head *h = &e->head;
    bool named = h->body == ORRERY__EVENT__BODY_RECEIVE && h->peer_seq;
    const struct witness *from =
        named && h->peer >= 1 && h->peer <= c->n ? &c->witnesses[h->peer - 1] : NULL;
    if (from &&
        (from->boot < h->peer_boot || (from->boot == h->peer_boot && from->last_seq < h->peer_seq)))
        evidence_handle_gap(c, h->peer);
    if (h->mono_ns + LATE_NS < c->now)
        withdraw_absence_violations(c, h->mono_ns + LATE_NS, "events arrived too late to check it");
}

bool evidence_shows_prior_data(struct check *c, const struct entry *e)
{
    bool start = e->head.body == ORRERY__EVENT__BODY_START;
    if (!start && e->head.body != ORRERY__EVENT__BODY_RECOVERED)
        return false;
    const struct witness *s = check_witness(c, e->node);
    if (!s || !s->first)
        return false;
    if (!start)
        return !wire_number(e->head.payload, RECOVERED_LAST);
    return e->boot != 1 || (s->kept && s->start && s->start->level == ORRERY__LEVEL__LEVEL_OFF);
}

void check_mark_truncated(struct check *c, const char *format, ...)
{
    va_list args;
    if (*c->cut)
        return;
    va_start(args, format);
    (void)vsnprintf(c->cut, sizeof c->cut, format, args);
    va_end(args);
}

const char *check_truncation_reason(const struct check *c)
{
    return *c->cut ? c->cut : NULL;
}

void evidence_merge_violations(struct check *c, const struct check *later)
{
    for (uint32_t i = 0; i < later->n_findings; i++) {
        const struct finding *new = &later->findings[i];
        if (new->verdict != VERDICT_REFUTED || relies_on_absent_event(new))
            continue;
        struct finding *f = check_find(c, new->checker, new->invariant);
        if (f->verdict == VERDICT_REFUTED)
            f->failed += new->failed;
        else
            *f = *new;
    }
}

/* Returns true for a checker with its own report, which decides for itself whether a gap
 * matters. */
static bool reports_gaps_itself(const struct finding *f)
{
    const struct subject *of = subject_find(f->checker);
    return of && of->checker && of->checker->report;
}

void evidence_downgrade_verdicts(struct check *c)
{
    uint64_t heard = NS_NEVER; /* Every live node's events are complete up to this time. */
    for (uint32_t i = 0; i < c->n; i++)
        if (c->witnesses[i].alive && c->witnesses[i].heard_ns < heard)
            heard = c->witnesses[i].heard_ns;
    if (*c->cut || c->goes_on)
        withdraw_absence_violations(c, heard,
                                    "the rest of the run might show that events are missing");
    if (*c->cut)
        finding_unknown(check_find(c, "recording", "whole"), "%s", c->cut);
    for (uint32_t i = 0; i < c->n_findings; i++) {
        struct finding *f = &c->findings[i];
        /* Gaps do not affect the "survival" invariant, which relies only on the observer's own
         * events. */
        bool told = strcmp(f->invariant, "survival") == 0 || reports_gaps_itself(f);
        if (*c->cut && f->verdict < VERDICT_UNKNOWN)
            mark_inconclusive(f, "the rest of the run is missing and might contain a violation");
        else if (c->holes && f->verdict < VERDICT_UNKNOWN && !told)
            mark_inconclusive(f, "events are missing, and they may include a violation");
        else if (*c->spared && f->verdict == VERDICT_PROVEN)
            mark_inconclusive(f, c->spared);
    }
}
