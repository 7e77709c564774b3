/* Puts the model of suspicions into words and lists, which viewers display unchanged. */
#include "incidents/detection.h"

#include "base/check.h"

#include <math.h>
#include <string.h>

enum { GROUPS_MAX = 8, LISTED_MAX = 256 };

static void *allocate(struct tracker *t, size_t size)
{
    void *memory = arena_alloc(&t->arena, size);
    CHECK(memory);
    return memory;
}

static char *keep(struct tracker *t, const char *text)
{
    return memcpy(allocate(t, strlen(text) + 1), text, strlen(text) + 1);
}

static bool has_mistakes(const uint64_t mistakes[DETECTION_STAGES])
{
    return mistakes[UNTIL_SUSPECTED] || mistakes[UNTIL_DEAD];
}

static struct clause count_mistakes(const uint64_t mistakes[DETECTION_STAGES])
{
    const uint64_t suspicions = mistakes[UNTIL_SUSPECTED], deaths = mistakes[UNTIL_DEAD];
    const struct phrase first = phrase_of("%" PRIu64 " false suspicion%s", suspicions,
                                          suspicions == 1 ? "" : "s"),
                        second = phrase_of("%" PRIu64 " false declaration%s of death", deaths,
                                           deaths == 1 ? "" : "s");
    return suspicions && deaths ? clause_of("%s and %s", first.text, second.text)
                                : clause_of("%s", suspicions ? first.text : second.text);
}

/* How the nodes that could have noticed a crash have done. */
struct tally {
    size_t able, reached;
    double first_ns, last_ns;
};

static struct tally tally_notices(const struct detected_fault *crash, enum detection_stage stage)
{
    struct tally tally = {.first_ns = INFINITY};
    for (size_t i = 0; i < crash->n_notices; i++) {
        const double ns = notice_delay_ns(crash, &crash->notices[i], stage);
        if (!notice_counts(&crash->notices[i], stage))
            continue;
        tally.able++;
        tally.reached += isfinite(ns) != 0;
        tally.first_ns = fmin(tally.first_ns, ns);
        tally.last_ns = isfinite(ns) ? fmax(tally.last_ns, ns) : tally.last_ns;
    }
    return tally;
}

static struct phrase describe_delays(struct tally tally)
{
    const struct phrase first = phrase_duration((uint64_t)tally.first_ns),
                        last = phrase_duration((uint64_t)tally.last_ns);
    if (tally.last_ns < 1)
        return phrase_of("before the crash");
    if (tally.first_ns < 1)
        return phrase_of("within %s", last.text);
    return strcmp(first.text, last.text) == 0 ? phrase_of("after %s", first.text)
                                              : phrase_of("after %s to %s", first.text, last.text);
}

static void describe_crash(const struct detected_fault *crash, struct buf *text)
{
    const struct tally suspected = tally_notices(crash, UNTIL_SUSPECTED),
                       dead = tally_notices(crash, UNTIL_DEAD);
    if (!suspected.able)
        buf_printf(text, "No running node was monitoring it.");
    else if (!suspected.reached)
        buf_printf(text, crash->ended.ordinal ? "No node suspected it before its restart."
                                              : "No node suspects it yet.");
    else
        buf_printf(text, "%zu of %zu node%s suspected it %s", suspected.reached, suspected.able,
                   suspected.able == 1 ? "" : "s", describe_delays(suspected).text);
    if (dead.reached)
        buf_printf(text, ", and %zu declared it dead %s", dead.reached, describe_delays(dead).text);
    if (suspected.reached)
        buf_printf(text, ".");
    if (suspected.able && suspected.able < crash->n_notices)
        buf_printf(text, " This leaves out %s that could not monitor it the whole time.",
                   COUNT(crash->n_notices - suspected.able, "node", "nodes"));
    if (has_mistakes(crash->mistakes))
        buf_printf(text, " Its restart was followed by %s.", count_mistakes(crash->mistakes).text);
}

static char *describe_effect(struct tracker *t, const struct detected_fault *f)
{
    struct buf text = {0};
    if (f->kind == DETECTED_CRASH)
        describe_crash(f, &text);
    else if (!has_mistakes(f->mistakes))
        buf_printf(&text, "It has not caused any suspicion.");
    else
        buf_printf(&text,
                   f->kind == DETECTED_NOTHING ? "There has been a total of %s."
                                               : "It has caused %s.",
                   count_mistakes(f->mistakes).text);
    if (f->kind == DETECTED_PAUSE && f->own_mistakes)
        buf_printf(&text, " The paused node itself made %" PRIu64 " of the suspicions.",
                   f->own_mistakes);
    buf_append(&text, bytes_of("", 1));
    char *kept = keep(t, (const char *)text.base);
    buf_free(&text);
    return kept;
}

static struct clause describe_fault(const struct tracker *t, const struct detected_fault *f)
{
    const double seconds = (double)f->began.ns / 1e9;
    if (f->kind == DETECTED_NOTHING)
        return clause_of(t->in_task ? "Other suspicions" : "Without a known fault");
    if (f->kind != DETECTED_COMMAND)
        return clause_of("n%u %s at %.3f s", f->node,
                         f->kind == DETECTED_CRASH ? "crashed" : "was paused", seconds);
    return clause_of("\"%s\" at %.3f s",
                     phrase_untrusted(bytes_str(f->command->line), PHRASE_SIZE - 16).text, seconds);
}

/* In a task, finding the fault is the student's work, so only the visible ones are named. */
static uint32_t group_of(const struct tracker *t, uint32_t fault)
{
    return t->in_task && t->suspicions->faults[fault].kind == DETECTED_COMMAND ? 0 : fault;
}

/* A crash also shows the suspicions of its node that had begun earlier and still stood. */
static bool is_shown_under(const struct tracker *t, const struct episode *e, uint32_t fault)
{
    const struct detected_fault *f = &t->suspicions->faults[fault];
    return group_of(t, e->fault) == fault ||
           (f->kind == DETECTED_CRASH && e->peer == f->node &&
            e->reached[UNTIL_SUSPECTED].ordinal < f->began.ordinal &&
            (!e->ended.ordinal || e->ended.ordinal > f->began.ordinal));
}

static Orrery__Suspicion *new_suspicion(struct tracker *t, const struct episode *e)
{
    Orrery__Suspicion *s = allocate(t, sizeof *s);
    orrery__suspicion__init(s);
    s->observer = e->observer;
    s->peer = e->peer;
    s->event = (double)e->reached[UNTIL_SUSPECTED].ordinal;
    s->from_ns = (double)e->reached[UNTIL_SUSPECTED].ns;
    s->dead_ns = (double)e->reached[UNTIL_DEAD].ns;
    s->to_ns = (double)e->ended.ns;
    s->is_false = e->is_false[UNTIL_SUSPECTED];
    s->is_false_death = e->is_false[UNTIL_DEAD];
    return s;
}

static Orrery__SuspicionGroup *new_group(struct tracker *t, const struct detected_fault *f,
                                         uint32_t fault)
{
    const struct suspicions *m = t->suspicions;
    Orrery__SuspicionGroup *g = allocate(t, sizeof *g);
    orrery__suspicion_group__init(g);
    g->title = keep(t, describe_fault(t, f).text);
    g->sentence = describe_effect(t, f);
    g->event = (double)f->began.ordinal;
    g->changed_ns = (double)f->changed_ns;
    g->node = f->node;
    g->suspicions = allocate(t, LISTED_MAX * sizeof(void *));
    for (size_t i = 0; i < m->n_episodes; i++) {
        if (!is_shown_under(t, &m->episodes[i], fault))
            continue;
        if (g->n_suspicions < LISTED_MAX)
            g->suspicions[g->n_suspicions++] = new_suspicion(t, &m->episodes[i]);
        else
            g->unlisted++;
    }
    g->at_ns = fault || !g->n_suspicions ? (double)f->began.ns : g->suspicions[0]->from_ns;
    g->unaware = allocate(t, LISTED_MAX * sizeof *g->unaware);
    for (size_t i = 0; i < f->n_notices && g->n_unaware < LISTED_MAX; i++)
        if (notice_counts(&f->notices[i], UNTIL_SUSPECTED) &&
            !f->notices[i].reached[UNTIL_SUSPECTED].ordinal)
            g->unaware[g->n_unaware++] = f->notices[i].observer;
    return g;
}

static struct detected_fault merge_unnamed_faults(const struct tracker *t)
{
    const struct suspicions *m = t->suspicions;
    struct detected_fault merged = m->faults[0];
    for (uint32_t i = 1; i < m->n_faults && t->in_task; i++)
        for (int stage = 0; stage < DETECTION_STAGES && !group_of(t, i); stage++)
            merged.mistakes[stage] += m->faults[i].mistakes[stage];
    merged.changed_ns = t->in_task ? m->last_mistake_ns : merged.changed_ns;
    return merged;
}

static bool is_worth_showing(const struct tracker *t, uint32_t fault)
{
    const struct detected_fault *f = &t->suspicions->faults[fault];
    return group_of(t, fault) && (f->kind != DETECTED_COMMAND || has_mistakes(f->mistakes));
}

Orrery__Suspicions *detection_report(struct tracker *t)
{
    const struct suspicions *m = t->suspicions;
    if (!m->detector)
        return NULL;
    Orrery__Suspicions *report = allocate(t, sizeof *report);
    orrery__suspicions__init(report);
    report->groups = allocate(t, (GROUPS_MAX + 1) * sizeof(void *));
    const struct detected_fault unnamed = merge_unnamed_faults(t);
    if (has_mistakes(unnamed.mistakes))
        report->groups[report->n_groups++] = new_group(t, &unnamed, 0);
    size_t faults = 0, skipped = 0;
    for (uint32_t i = 1; i < m->n_faults; i++)
        faults += is_worth_showing(t, i);
    for (uint32_t i = 1; i < m->n_faults; i++) {
        if (is_worth_showing(t, i) && skipped + GROUPS_MAX < faults)
            skipped++;
        else if (is_worth_showing(t, i))
            report->groups[report->n_groups++] = new_group(t, &m->faults[i], i);
    }
    const struct clause totals =
        has_mistakes(m->mistakes)
            ? clause_of("This run has had %s in all.", count_mistakes(m->mistakes).text)
            : clause_of("This run has had no false suspicions.");
    report->summary = keep(
        t,
        CLAUSE("%s%s%s", totals.text,
               skipped ? PHRASE(" Only the latest %d of %zu faults are listed.", GROUPS_MAX, faults)
                       : "",
               t->events_missing_ns ? " Some events were lost, so the counts may be too low."
                                    : ""));
    report->false_suspicions = (double)m->mistakes[UNTIL_SUSPECTED];
    report->false_deaths = (double)m->mistakes[UNTIL_DEAD];
    report->changed_ns = (double)m->last_mistake_ns;
    return report;
}
