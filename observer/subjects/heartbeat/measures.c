/* Measures the detection time and the false suspicions of failure detectors, including SWIM's. */
#include "check/measure_inner.h"

#include "check/checker.h"
#include "check/suspicions.h"
#include "heartbeat.pb-c.h"
#include "subjects/heartbeat/heartbeat.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

enum { ARG_OF, ARG_BY, ARG_DETECTOR, ARG_STAGE };
/* How many events to search backward for the detector output that caused a state change. */
enum { STEP_EVENTS_MAX = 64 };
#define NS_PER_MINUTE 60e9

static const char *const detectors[] = {"fixed", "phi-accrual", "adaptive", "link", NULL};
static const char *const stages[] = {[UNTIL_SUSPECTED] = "suspected", [UNTIL_DEAD] = "dead", NULL};

static bool arg_is(const struct taking *t, int arg, const char *word)
{
    return t->args[arg] && strcmp(t->args[arg], word) == 0;
}

/* Stands in for the node's decision with the opinion of one of the detectors that it runs. */
struct single_detector {
    struct detector base;
    const struct taking *taking;
    bool *is_run; /* Set if any node runs the heartbeat protocol, which has these detectors. */
};

static Heartbeat__Opinion *unpack_opinion(const struct taking *t, const struct entry *e)
{
    if (!taking_trace_is(t, e, "heartbeat.Opinion"))
        return NULL;
    const struct bytes body = trace_body(e->head.payload);
    return heartbeat__opinion__unpack(NULL, body.len, body.base);
}

static void read_opinion(struct suspicions *m, const struct entry *e, const Orrery__Start *start,
                         const Orrery__Instance *instance)
{
    const struct single_detector *single = (const struct single_detector *)m->override;
    const struct taking *t = single->taking;
    *single->is_run |= strcmp(instance->protocol, "heartbeat") == 0;
    Heartbeat__Opinion *o = unpack_opinion(t, e);
    if (o && (unsigned)o->detector <= HEARTBEAT__DETECTOR__LINK &&
        arg_is(t, ARG_DETECTOR, detectors[o->detector]))
        suspicions_believe(m, e, o->peer, o->suspected ? OPINION_SUSPECTED : OPINION_ALIVE, 0);
    heartbeat__opinion__free_unpacked(o, NULL);
    if (e->head.body != ORRERY__EVENT__BODY_MOVE)
        heartbeat_detector.read(m, e, start, instance);
}

/* Reads the run, and passes the model and the chosen stage to `measure`. */
static void measure_with(struct taking *t,
                         void (*measure)(struct taking *t, const struct suspicions *m,
                                         enum detection_stage stage))
{
    bool is_run = false;
    const struct single_detector single = {{read_opinion, UNTIL_SUSPECTED}, t, &is_run};
    struct suspicions *m = suspicions_of_timeline(t->source->timeline, t->source->to,
                                                  t->args[ARG_DETECTOR] ? &single.base : NULL);
    if (!m->detector)
        taking_unknown(t, "no node ran a failure detector");
    else if (t->args[ARG_DETECTOR] && !is_run)
        taking_unknown(t, "only the heartbeat protocol has the detector %s", t->args[ARG_DETECTOR]);
    else if (t->args[ARG_STAGE])
        measure(t, m, arg_is(t, ARG_STAGE, "dead") ? UNTIL_DEAD : UNTIL_SUSPECTED);
    else
        measure(t, m, m->detector->verdict);
    suspicions_free(m);
}

/* --- Detection time --- */

static double delay_ms(const struct detected_fault *crash, const struct notice *n,
                       enum detection_stage stage)
{
    return notice_delay_ns(crash, n, stage) / (double)NS_PER_MS;
}

static void sample_notice(struct taking *t, const struct detected_fault *crash,
                          const struct notice *n, enum detection_stage stage)
{
    const uint64_t ordinal = n->reached[stage].ordinal;
    taking_sample(t, delay_ms(crash, n, stage), ordinal ? ordinal : crash->began.ordinal);
}

/* Reports the crash's samples, and returns the notice that `by` selects, or NULL. */
static const struct notice *sample_crash(struct taking *t, const struct detected_fault *crash,
                                         enum detection_stage stage)
{
    const uint32_t by = taking_node(t->args[ARG_BY]);
    const double sign = arg_is(t, ARG_BY, "all") ? -1 : 1;
    const struct notice *chosen = NULL;
    for (size_t i = 0; i < crash->n_notices; i++) {
        const struct notice *n = &crash->notices[i];
        if (!notice_counts(n, stage) || (by && n->observer != by))
            continue;
        if (!t->args[ARG_BY])
            sample_notice(t, crash, n, stage);
        if (!chosen || sign * delay_ms(crash, n, stage) < sign * delay_ms(crash, chosen, stage))
            chosen = n;
    }
    if (chosen && t->args[ARG_BY])
        sample_notice(t, crash, chosen, stage);
    return chosen;
}

static void describe_detection(struct taking *t, const struct detected_fault *crash,
                               const struct notice *n, enum detection_stage stage)
{
    const char *verb = stage == UNTIL_DEAD ? "declared" : "suspected",
               *dead = stage == UNTIL_DEAD ? " dead" : "";
    const double ms = delay_ms(crash, n, stage);
    taking_shows(t, crash->began.ordinal);
    taking_shows(t, n->reached[stage].ordinal);
    if (isinf(ms))
        taking_unknown(t, "n%u never %s n%u%s after it crashed", n->observer, verb, crash->node,
                       dead);
    else
        taking_is(t, ms, "n%u %s n%u%s %.0f ms after it crashed", n->observer, verb, crash->node,
                  dead, ms);
}

static void measure_detection(struct taking *t, const struct suspicions *m,
                              enum detection_stage stage)
{
    const uint32_t of = taking_node(t->args[ARG_OF]);
    size_t crashes = 0;
    double sum_ms = 0;
    for (size_t i = m->n_faults; i-- > 1 && m->faults[i].began.ordinal >= taking_first(t);) {
        const struct detected_fault *f = &m->faults[i];
        if (f->kind != DETECTED_CRASH || (of && f->node != of))
            continue;
        const struct notice *n = sample_crash(t, f, stage);
        if (n && !isinf(sum_ms))
            describe_detection(t, f, n, stage);
        crashes += n != NULL;
        sum_ms += n ? delay_ms(f, n, stage) : 0;
        if (of)
            break;
    }
    if (crashes == 0 && of)
        taking_unknown(t, "n%u did not crash while a running node was monitoring it", of);
    else if (crashes == 0)
        taking_unknown(t, "there was no crash that a running node could have noticed");
    else if (crashes > 1 && !isinf(sum_ms))
        taking_is(t, sum_ms / (double)crashes, "%zu crashes were detected after %.0f ms on average",
                  crashes, sum_ms / (double)crashes);
}

static void take_detection(struct taking *t)
{
    measure_with(t, measure_detection);
}

/* --- False suspicions --- */

static uint64_t span_begins_ns(const struct taking *t)
{
    struct entry e;
    uint64_t at = taking_first(t);
    return taking_step(t, &at, &e) ? e.head.mono_ns : UINT64_MAX;
}

/* Returns when the peer fell silent, as the latest Opinion event reports it. */
static uint64_t silent_since_ns(const struct taking *t, const struct episode *episode)
{
    const struct moment began = episode->reached[UNTIL_SUSPECTED];
    uint64_t silent_ns = 0;
    struct entry e;
    for (uint64_t i = 0; silent_ns == 0 && i < began.ordinal && i <= STEP_EVENTS_MAX; i++) {
        if (!timeline_get(t->source->timeline, began.ordinal - i, &e) ||
            e.node != episode->observer)
            continue;
        Heartbeat__Opinion *o = unpack_opinion(t, &e);
        silent_ns = o && o->peer == episode->peer && o->suspected ? o->silent_ns : 0;
        heartbeat__opinion__free_unpacked(o, NULL);
    }
    return began.ns > silent_ns ? began.ns - silent_ns : 0;
}

/* A mistake belongs to an earlier span if the peer fell silent before this one. */
static uint64_t count_mistakes(struct taking *t, const struct suspicions *m,
                               enum detection_stage stage)
{
    const uint32_t of = taking_node(t->args[ARG_OF]), by = taking_node(t->args[ARG_BY]);
    const uint64_t first = taking_first(t), since_ns = span_begins_ns(t);
    const bool is_whole_run = first == timeline_oldest(t->source->timeline);
    uint64_t n = 0;
    for (size_t i = 0; i < m->n_episodes; i++) {
        const struct episode *episode = &m->episodes[i];
        if (!episode->is_false[stage] || episode->reached[stage].ordinal < first ||
            (of && episode->peer != of) || (by && episode->observer != by) ||
            (!is_whole_run && silent_since_ns(t, episode) < since_ns))
            continue;
        n++;
        taking_shows(t, episode->reached[stage].ordinal);
    }
    return n;
}

static const char *name_mistakes(enum detection_stage stage, uint64_t n)
{
    if (stage == UNTIL_DEAD)
        return n == 1 ? "false declaration of death" : "false declarations of death";
    return n == 1 ? "false suspicion" : "false suspicions";
}

static void measure_mistakes(struct taking *t, const struct suspicions *m,
                             enum detection_stage stage)
{
    const uint64_t n = count_mistakes(t, m, stage);
    taking_is(t, (double)n, "there %s %" PRIu64 " %s", n == 1 ? "was" : "were", n,
              name_mistakes(stage, n));
}

static void measure_mistake_rate(struct taking *t, const struct suspicions *m,
                                 enum detection_stage stage)
{
    const uint64_t n = count_mistakes(t, m, stage);
    const double span_ns = (double)m->now_ns - (double)span_begins_ns(t);
    if (span_ns <= 0)
        taking_unknown(t, "no time passed");
    else
        taking_is(t, (double)n * NS_PER_MINUTE / span_ns, "there %s %" PRIu64 " %s in %.1f s",
                  n == 1 ? "was" : "were", n, name_mistakes(stage, n), span_ns / (double)NS_PER_S);
}

static void take_mistakes(struct taking *t)
{
    measure_with(t, measure_mistakes);
}

static void take_mistake_rate(struct taking *t)
{
    measure_with(t, measure_mistake_rate);
}

/* --- Gaps between heartbeats --- */

static void measure_longest_heartbeat_gap(struct taking *t)
{
    uint32_t of = taking_node(t->args[0]), by = taking_node(t->args[1]);
    uint64_t longest = 0, ordinal = 0;
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        if (e.node != by || !taking_trace_is(t, &e, "heartbeat.Gap"))
            continue;
        struct bytes body = trace_body(e.head.payload);
        Heartbeat__Gap *g = heartbeat__gap__unpack(NULL, body.len, body.base);
        if (g && g->peer == of && g->gap_ns > longest) {
            longest = g->gap_ns;
            ordinal = e.ordinal;
        }
        if (g)
            heartbeat__gap__free_unpacked(g, NULL);
    }
    if (!ordinal) {
        taking_unknown(t, "n%u received fewer than two heartbeats from n%u", by, of);
        return;
    }
    double ms = (double)longest / 1e6;
    taking_shows(t, ordinal);
    taking_is(t, ms, "the longest that n%u waited for a heartbeat from n%u was %.0f ms", by, of,
              ms);
}

const struct measure heartbeat_measures[] = {
    {"detection",
     "ms",
     {{"of", 'n', false, NULL},
      {"by", 'w', false, NULL},
      {"detector", 'o', false, detectors},
      {"stage", 'o', false, stages}},
     take_detection,
     OF_THE_SPAN,
     "the time from a crash until the first node detects it, or else the last node (`by=all`) or "
     "the given one. Several crashes are averaged. In a sweep without `by`, every running node "
     "gives a sample. The default `stage` is `suspected` for heartbeats and `dead` for gossip"},
    {"mistakes",
     "",
     {{"of", 'n', false, NULL},
      {"by", 'n', false, NULL},
      {"detector", 'o', false, detectors},
      {"stage", 'o', false, stages}},
     take_mistakes,
     OF_THE_SPAN,
     "the number of false suspicions, or of false declarations of death if `stage` is `dead`. A "
     "mistake counts if its silence began in the span. `detector` may name a detector that does "
     "not decide"},
    {"mistakes-per-minute",
     "",
     {{"of", 'n', false, NULL},
      {"by", 'n', false, NULL},
      {"detector", 'o', false, detectors},
      {"stage", 'o', false, stages}},
     take_mistake_rate,
     OF_THE_SPAN,
     "the same number, divided by the minutes in the span"},
    {"silence",
     "ms",
     {{"of", 'n', true, NULL}, {"by", 'n', true, NULL}},
     measure_longest_heartbeat_gap,
     OF_THE_SPAN,
     "the longest gap between two heartbeats that one node received from the other"},
    {0},
};
