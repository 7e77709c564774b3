/* Draws the heartbeats, the monitor's opinion and the first server's silence. A figure needs the
 * setting report_timeout for the silence, and `shows: [numbers]` labels every heartbeat.
 * `detection-time` draws the time from a crash to its suspicion. With `worst-case`, the
 * sentence gives the worst-case detection time of a fixed timeout. */
#include "subjects/heartbeat/story.h"

#include "check/checker.h"
#include "check/suspicions.h"
#include "event.pb-c.h"
#include "heartbeat.pb-c.h"
#include "subjects/heartbeat/heartbeat.h"

#include <string.h>

enum { PEER_SUSPECTED = 2 }; /* In the machine "peer". The only later state is "dead". */

struct teller {
    struct story_run *run;
    struct watch watches[FIGURE_LANES_MAX + 1];
    const struct story_message *newest; /* The monitor's latest message. */
    double restart_claimed_at;
    bool has_named_heartbeat;
};

/* --- the nodes --- */

double heartbeat_restart_after(const Edit__Plan *plan, uint32_t node, double at)
{
    const Edit__Fault *outage;
    while (isfinite(at) && (outage = plan_outage_at(plan, node, at)) &&
           fault_kind_of(outage) == FAULT_CRASH)
        at = fault_end(outage);
    return at;
}

/* A start has no event of the protocol, so this draws those up to `until` from the plan. */
static void draw_starts(struct story_run *run, uint32_t node, double until)
{
    for (;;) {
        const Edit__Mark *state = run->states[node];
        const double at = state ? heartbeat_restart_after(run->plan, node, state->to_ms)
                                : -(double)run->figure->lead_in_ms;
        if (at > until)
            return;
        if (node == MONITOR)
            story_enter(run, node, at, TONE_IDLE, "has no opinion yet|no opinion");
        else
            story_enter(run, node, at, TONE_IDLE, "%s",
                        state ? "running again|running" : "running");
    }
}

static struct suspicion *open_suspicion(const struct watch *w, double at)
{
    struct suspicion *last = w->n_suspicions ? &w->suspicions[w->n_suspicions - 1] : NULL;
    return last && last->to > at ? last : NULL;
}

/* Older editions expected a heartbeat even from a server that was paused before it could start up.
 * Hand-ins from those editions keep the credit that this earned. */
static bool was_false_in_its_edition(const struct story_run *run, const struct watch *w,
                                     double crash, double at)
{
    const double restart = heartbeat_restart_after(run->plan, w->server, crash);
    return run->plan->edition && run->plan->edition < EDITION_WITH_ONE_JUDGMENT && w->n_beats &&
           at > restart + w->beats[0].interval + run->figure->send_ms + run->figure->latency_ms &&
           plan_outage_at(run->plan, w->server, restart) &&
           plan_next_crash(run->plan, w->server, restart) > at;
}

static void add_suspicion(struct story_run *run, struct watch *w, double at,
                          const struct episode *e)
{
    const double crash = at - (double)(e->reached[UNTIL_SUSPECTED].ns - e->crashed_ns) / NS_PER_MS;
    const bool is_false =
        e->is_false[UNTIL_SUSPECTED] || was_false_in_its_edition(run, w, round(crash), at);
    const struct suspicion s = {at, plan_next_crash(run->plan, MONITOR, at),
                                is_false ? (double)INFINITY : crash};
    POOL_APPEND(run->pool, w, suspicions, s);
}

static void draw_opinion(struct teller *t, const struct story_event *e, const Orrery__Move *move)
{
    struct story_run *run = t->run;
    struct watch *w = &t->watches[move->of];
    struct suspicion *open = open_suspicion(w, e->at);
    const struct episode *begun = suspicions_at(run->suspicions, e->ordinal, UNTIL_SUSPECTED);
    if (begun)
        add_suspicion(run, w, e->at, begun);
    else if (move->to < PEER_SUSPECTED && open)
        open->to = e->at;
    uint32_t suspects = 0;
    for (uint32_t node = FIRST_SERVER; node <= run->figure->n_lanes; node++)
        suspects |= open_suspicion(&t->watches[node], e->at) ? 1U << node : 0;
    draw_starts(run, MONITOR, e->at);
    if (suspects)
        story_enter(run, MONITOR, e->at, TONE_VOTE, "suspects %s|suspects",
                    story_names(run, suspects));
    else if (run->figure->n_lanes == FIRST_SERVER)
        story_enter(run, MONITOR, e->at, TONE_DATA, "trusts %s|trusts", story_name(run, move->of));
    else
        story_enter(run, MONITOR, e->at, TONE_DATA, "suspects nobody|trusts");
}

/* --- the heartbeats --- */

static void draw_heartbeat(struct teller *t, struct story_message *m)
{
    const struct story_run *run = t->run;
    const Heartbeat__Beat *beat = STORY_AS(m, heartbeat__beat);
    const char *label = "";
    if (!beat || m->arrow->to != MONITOR)
        return;
    if (story_shows(run, "numbers")) {
        const char *restarts = story_setting(run, "restarts");
        if (!restarts || strcmp(restarts, "by-incarnation") == 0)
            label = story_text(run, "%u:%u", m->boot, (unsigned)beat->number);
        else if (strcmp(restarts, "by-sequence") == 0)
            label = story_text(run, "%u", (unsigned)beat->number);
    }
    if (!*label && !t->has_named_heartbeat && m->arrow->sent_ms >= 0) {
        label = "heartbeat";
        t->has_named_heartbeat = true;
    }
    story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_BEAT, label);
}

static void take_gap(struct teller *t, const struct story_event *e, const Heartbeat__Gap *gap)
{
    const struct story_message *m = t->newest;
    const Heartbeat__Beat *beat = STORY_AS(m, heartbeat__beat);
    struct watch *w = &t->watches[m->arrow->from];
    const struct heard heard = {.at = e->at,
                                .sent = m->arrow->sent_ms,
                                .interval = (double)beat->interval_ns / NS_PER_MS,
                                .timeout = (double)gap->timeout_ns / NS_PER_MS,
                                .claims_restart = t->restart_claimed_at == e->at,
                                .is_restart = m->boot > w->newest_boot};
    POOL_APPEND(t->run->pool, w, beats, heard);
    if (heard.is_restart)
        w->newest_boot = m->boot;
    if (heard.claims_restart)
        story_mark(t->run, EDIT__MARK__KIND__NOTE, MONITOR, e->at,
                   heard.is_restart ? TONE_CONTROL : TONE_FAULT, "reports a restart|restart");
    t->restart_claimed_at = -INFINITY;
}

/* --- the silence --- */

static void add_point(struct story_run *run, double at, double silence, double timeout)
{
    Edit__Gauge *gauge = run->picture->gauge;
    POOL_APPEND(run->pool, gauge, times_ms, at);
    POOL_APPEND(run->pool, gauge, values, silence);
    POOL_APPEND(run->pool, gauge, limits, timeout);
}

static void draw_silence(struct story_run *run, const struct watch *w)
{
    const Edit__Dial *dial = run->figure->dial;
    if (w->n_beats == 0 || w->beats[0].timeout == 0)
        return;
    Edit__Gauge *gauge = run->picture->gauge = pool_message(run->pool, &edit__gauge__descriptor);
    gauge->label = pool_printf(run->pool, "Silence and timeout");
    bool follows_dial = true;
    for (size_t i = 0; i < w->n_beats; i++) {
        const struct heard *beat = &w->beats[i];
        const double next = i + 1 < w->n_beats ? beat[1].at : run->now;
        const double until = fmin(next, plan_next_crash(run->plan, MONITOR, beat->at));
        add_point(run, beat->at, 0, beat->timeout);
        add_point(run, until, until - beat->at, beat->timeout);
        if (until < next)
            add_point(run, until, 0, beat->timeout);
        follows_dial = follows_dial && beat->timeout == run->plan->dial;
        if (until > 0)
            gauge->max = fmax(gauge->max, beat->timeout + beat->interval);
    }
    if (dial && follows_dial) {
        gauge->n_limits = 0;
        gauge->max = dial->max;
    }
}

static void tell(struct story_run *run)
{
    struct teller t = {run, .restart_claimed_at = -INFINITY};
    for (uint32_t node = 1; node <= run->figure->n_lanes; node++)
        t.watches[node].server = node;
    STORY_EACH(run, e)
    {
        const Orrery__Move *move = STORY_AS(e, orrery__move);
        const Heartbeat__Gap *gap = STORY_AS(e, heartbeat__gap);
        if (e->sent)
            draw_heartbeat(&t, e->sent);
        else if (e->node != MONITOR)
            continue;
        else if (e->received)
            t.newest = e->received;
        else if (STORY_AS(e, heartbeat__rebirth))
            t.restart_claimed_at = e->at;
        else if (gap && t.newest)
            take_gap(&t, e, gap);
        else if (move && figure_lane(run->figure, move->of))
            draw_opinion(&t, e, move);
    }
    for (uint32_t node = 1; node <= run->figure->n_lanes; node++)
        draw_starts(run, node, run->now);
    draw_silence(run, &t.watches[FIRST_SERVER]);
    heartbeat_conclude(run, t.watches);
}

/* No timeout can rule out a false positive, and the checker does not know which heartbeats the
 * reader has lost or delayed, so no run is unsafe. */
static const char *const harms[] = {NULL};

static const char *const parts[] = {"numbers", "detection-time", "worst-case", NULL};
static const char *const facts[] = {"false-positive",
                                    "by-loss",
                                    "by-delay",
                                    "by-partition",
                                    "by-pause",
                                    "by-paused-monitor",
                                    "detected",
                                    "detected-within-#",
                                    "worst-case-within-#",
                                    "slower-than-timeout",
                                    "missed-crash",
                                    "restart-reported",
                                    "false-restart",
                                    "adaptive",
                                    NULL};

const struct story heartbeat_story = {.harms = harms, .parts = parts, .facts = facts, .tell = tell};
