/* Draws a run of SWIM. All members probe each other, which would be a tangle, so the picture
 * follows one member. It shows the probes of that member and the messages that bring news of it,
 * and every other lane's state is that node's opinion of it.
 *
 * `shows` may list `all-probes`, which adds the other probes as faint arrows, and `only-news`,
 * which fades every message that changes nobody's mind and omits the other members' deaths. */
#include "subjects/gossip/story.h"

#include "subjects/gossip/gossip.h"

#include <string.h>

struct drawing {
    struct story_run *run;
    uint32_t watched;
    bool has_numbers; /* The reader's rules include incarnation numbers. */
    bool restarts;    /* The watched member does, so its numbers begin with its generation. */
    struct swim_lists lists;
    struct story_message *received[FIGURE_LANES_MAX + 1];      /* Each node's latest message. */
    const struct story_event *suspicion[FIGURE_LANES_MAX + 1]; /* Of the watched member. */
};

static const struct {
    const char *name;
    enum tone tone;
} ranks[] = {
    [GOSSIP__RANK__ALIVE] = {"alive", TONE_DATA},
    [GOSSIP__RANK__SUSPECTED] = {"suspected", TONE_VOTE},
    [GOSSIP__RANK__DEAD] = {"dead", TONE_CONTROL},
    [GOSSIP__RANK__LEFT] = {"gone", TONE_CONTROL},
    [GOSSIP__RANK__FORGOTTEN] = {"banned", TONE_CONTROL},
};

/* --- messages --- */

/* Returns the member that a message helps to probe, or 0. */
static uint32_t probed_by(const struct story_message *m)
{
    const Gossip__Ack *ack = STORY_AS(m, gossip__ack);
    const Gossip__PingRequest *request = STORY_AS(m, gossip__ping_request);
    if (ack)
        return ack->about ? ack->about : m->arrow->from;
    if (request)
        return request->about;
    return STORY_AS(m, gossip__ping) ? m->arrow->to : 0;
}

static const char *identify(const struct story_message *m, struct arena *pool)
{
    const uint32_t member = probed_by(m);
    const bool is_indirect = member && member != m->arrow->from && member != m->arrow->to;
    return is_indirect ? pool_printf(pool, ",about=%u", member) : NULL;
}

static const char *name_of_message(const struct story_message *m)
{
    if (STORY_AS(m, gossip__ping))
        return "ping";
    if (STORY_AS(m, gossip__ack))
        return "ack";
    return STORY_AS(m, gossip__ping_request) ? "ping-req" : "gossip";
}

static void draw_message(const struct drawing *d, struct story_message *m)
{
    const Edit__Arrow *arrow = m->arrow;
    const bool is_edited = arrow->fate == EDIT__ARROW__FATE__LOST || arrow->delay_ms > 0;
    const enum tone tone = STORY_AS(m, gossip__ack) ? TONE_BEAT : TONE_REQUEST;
    if (arrow->sent_ms < 0 || arrow->sent_ms >= d->run->figure->span_ms)
        return;
    /* A node that already doubts the member learns nothing from another unanswered ping. */
    const bool is_routine =
        !(d->lists.alive[arrow->from] >> d->watched & 1) || story_shows(d->run, "only-news");
    if ((probed_by(m) == d->watched && !is_routine) || is_edited)
        story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, tone, name_of_message(m));
    else if (probed_by(m) == d->watched || story_shows(d->run, "all-probes"))
        story_arrow(m, EDIT__ARROW__WEIGHT__ROUTINE, tone, name_of_message(m));
}

/* --- opinions --- */

struct claim {
    Gossip__Rank rank;
    uint32_t generation, incarnation;
};

static const char *describe_number(const struct drawing *d, struct claim claim)
{
    return d->restarts ? story_text(d->run, "#%u.%u", claim.generation, claim.incarnation)
                       : story_text(d->run, "#%u", claim.incarnation);
}

static const char *describe_claim(const struct drawing *d, struct claim claim)
{
    const char *rank = ranks[claim.rank].name;
    return d->has_numbers ? story_text(d->run, "%s %s", rank, describe_number(d, claim)) : rank;
}

/* Messages that leave a node together with the same claim need only one label. */
static bool repeats_label(const struct story_run *run, const struct story_message *m,
                          const char *label)
{
    for (size_t i = 0; i < run->n_messages; i++) {
        const Edit__Arrow *other = run->messages[i]->arrow;
        if (other != m->arrow && other->from == m->arrow->from &&
            fabs(other->sent_ms - m->arrow->sent_ms) < 1 && strcmp(other->label, label) == 0)
            return true;
    }
    return false;
}

/* The node's latest message has changed its mind, so that message gets the claim's color. Only the
 * drafts without suspicion have so few claims that there is room for the message's name too. */
static void draw_news(const struct drawing *d, uint32_t node, struct claim claim)
{
    struct story_message *m = d->received[node];
    const char *label = describe_claim(d, claim);
    if (!m || m->arrow->sent_ms < 0)
        return;
    if (story_shows(d->run, "only-news") && repeats_label(d->run, m, label))
        label = "";
    else if (plan_has_flaw(d->run->figure, d->run->plan, "no-suspicion"))
        label = story_text(d->run, "%s + %s", name_of_message(m), label);
    story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, ranks[claim.rank].tone, label);
}

static void enter_opinion(const struct drawing *d, uint32_t node, double at, struct claim claim)
{
    const char *text = describe_claim(d, claim);
    story_enter(d->run, node, at, ranks[claim.rank].tone, "%s is %s|%s|%s",
                story_name(d->run, d->watched), text, text, ranks[claim.rank].name);
}

static void end_suspicion(struct drawing *d, uint32_t node, double at)
{
    const struct story_event *start = d->suspicion[node];
    if (start) {
        const Gossip__Belief *belief = STORY_AS(start, gossip__belief);
        story_timer(d->run, node, start->at, at, (double)belief->limit_ns / 1e6);
    }
    d->suspicion[node] = NULL;
}

static void draw_belief(struct drawing *d, const struct story_event *e, const Gossip__Belief *b)
{
    const struct claim claim = {b->rank, b->generation, b->incarnation};
    const bool is_own_verdict = b->rank == GOSSIP__RANK__DEAD && !b->from;
    if (b->about != d->watched) {
        if (is_own_verdict && !story_shows(d->run, "only-news"))
            story_mark(d->run, EDIT__MARK__KIND__NOTE, e->node, e->at, TONE_CONTROL, "%s is dead",
                       story_name(d->run, b->about));
        return;
    }
    end_suspicion(d, e->node, e->at);
    d->suspicion[e->node] = b->rank == GOSSIP__RANK__SUSPECTED ? e : NULL;
    enter_opinion(d, e->node, e->at, claim);
    if (b->from)
        draw_news(d, e->node, claim);
    if (is_own_verdict && swim_is_false_death(d->run, e))
        story_ring(d->run, e->node, e->at);
}

static void draw_own_status(const struct drawing *d, const struct story_event *e,
                            const Gossip__Said *said)
{
    const Gossip__Statement *against = said->against;
    const char *number =
        describe_number(d, (struct claim){said->rank, said->generation, said->incarnation});
    if (d->has_numbers)
        story_enter(d->run, e->node, e->at, TONE_IDLE, "incarnation %s|%s", number, number);
    else
        story_enter(d->run, e->node, e->at, TONE_IDLE, "running");
    if (against)
        draw_news(d, e->node,
                  (struct claim){against->rank, against->generation, against->incarnation});
}

/* A node starts with the list that its settings give it, and no event reports those entries. */
static void draw_start(struct drawing *d, uint32_t node, double at)
{
    end_suspicion(d, node, at);
    if (node != d->watched && d->lists.alive[node] >> d->watched & 1)
        enter_opinion(d, node, at, (struct claim){GOSSIP__RANK__ALIVE, 1, 1});
}

/* The whole list goes beside the lane, because other members can fail too. */
static void draw_list(const struct drawing *d, uint32_t node, double at)
{
    struct story_run *run = d->run;
    const uint32_t removed = swim_removed_by(&d->lists, run, node);
    const uint32_t suspected = d->lists.suspected[node];
    const char *remark = "all alive";
    if (removed)
        remark = story_text(run, "without %s", story_names(run, removed));
    else if (suspected)
        remark = story_text(run, "suspects %s", story_names(run, suspected));
    const int n = __builtin_popcount(d->lists.alive[node] | suspected);
    const enum tone tone = suspected ? TONE_VOTE : TONE_DATA;
    story_mark(run, EDIT__MARK__KIND__RESULT, node, at, removed ? TONE_CONTROL : tone,
               "%d of %zu|%s", n, run->figure->n_lanes, remark);
}

static bool has_restarted(const struct story_run *run, uint32_t node)
{
    STORY_EACH(run, e)
    {
        const Gossip__Said *said = STORY_AS(e, gossip__said);
        if (said && e->node == node && said->generation > 1)
            return true;
    }
    return false;
}

static void tell(struct story_run *run)
{
    struct drawing d = {run, .watched = swim_conclude(run)};
    d.has_numbers = !plan_has_flaw(run->figure, run->plan, "no-incarnation") &&
                    !plan_has_flaw(run->figure, run->plan, "alive-wins");
    d.restarts = has_restarted(run, d.watched);
    swim_lists_start(&d.lists, run);
    STORY_EACH(run, e)
    {
        const Gossip__Belief *belief = STORY_AS(e, gossip__belief);
        const Gossip__Said *said = STORY_AS(e, gossip__said);
        const uint32_t alive = d.lists.alive[e->node], suspected = d.lists.suspected[e->node];
        const bool has_started = swim_lists_apply(&d.lists, run, e);
        if (has_started)
            draw_start(&d, e->node, e->at);
        if (has_started || alive != d.lists.alive[e->node] ||
            suspected != d.lists.suspected[e->node])
            draw_list(&d, e->node, e->at);
        if (e->sent)
            draw_message(&d, e->sent);
        else if (e->received)
            d.received[e->node] = e->received;
        else if (belief)
            draw_belief(&d, e, belief);
        else if (said && e->node == d.watched)
            draw_own_status(&d, e, said);
    }
    SWIM_EACH_NODE(run, node)
    {
        const Edit__Fault *outage = plan_outage_at(run->plan, node, INFINITY);
        end_suspicion(&d, node, run->now);
        if (outage && outage->from_ms <= run->now)
            story_mark(run, EDIT__MARK__KIND__RESULT, node, outage->from_ms, TONE_IDLE, "stopped");
    }
}

/* A healthy member that is declared dead is no violation, because SWIM does not promise accuracy.
 */
static const char *const harms[] = {"gossip/own-word", "gossip/new-numbers", NULL};

static const char *const parts[] = {"all-probes", "only-news", NULL};
static const char *const facts[] = {"suspicion", "n#-notices", "refuted", "indirect", "false-death",
                                    "detected",  "undetected", "split",   "reunited", NULL};

const struct story gossip_story = {
    .harms = harms, .identify = identify, .parts = parts, .facts = facts, .tell = tell};
