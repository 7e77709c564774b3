/* Draws an editable run of logical clocks, in which each event is a box with its timestamp. A
 * figure can show:
 *
 *   comparison  how two local events are related: the first two notes among its requests whose
 *               word is also their label
 *   vectors     vector timestamps instead of Lamport timestamps
 *   hybrid      hybrid timestamps instead of Lamport timestamps
 *   call        a phone call from the first of the compared events to the second
 *   merged-log  all events in the order of their timestamps, in the last lane, whose node is idle
 *   operands    the receiver's counter and the message's timestamp at each receipt
 *   travel-time a delayed message's whole time in transit, instead of the added delay
 *
 * Its facts are shipped-before-paid, received-before-sent, clock-goes-back and forgotten. A
 * comparison adds ordered or concurrent, first-is-smaller, later-is-smaller, effect-sorts-first,
 * counter-used, and the second event's vector, as in vector-1-2-0. */
#include "sim/edit/story.h"

#include "check/check.h"
#include "lamport.pb-c.h"
#include "subjects/lamport/lamport.h"

#include <inttypes.h>
#include <string.h>

enum { NS_PER_TICK = 1000 * 1000 }; /* A hybrid timestamp is shown in milliseconds. */

static const Lamport__Happened *happened(const struct story_event *e)
{
    return STORY_AS(e, lamport__happened);
}

/* --- timestamps --- */

static int64_t hybrid_ms(const Lamport__Happened *h)
{
    return (h->clock_ns + (int64_t)h->ahead_ns) / NS_PER_TICK;
}

static const char *join_vector(const struct story_run *run, const Lamport__Happened *h,
                               const char *separator)
{
    const char *text = "";
    for (size_t i = 0; i < h->n_vector; i++)
        text = story_text(run, "%s%s%" PRIu64, text, i ? separator : "", h->vector[i]);
    return text;
}

static const char *timestamp(const struct story_run *run, const Lamport__Happened *h)
{
    /* The wall clocks start before the lead-in, but a reader compares them with the time axis. */
    const int64_t origin = run->figure->lead_in_ms;
    if (plan_has_flaw(run->figure, run->plan, "wall-clock-timestamps"))
        return story_text(run, "%" PRId64, (int64_t)h->number - origin);
    if (story_shows(run, "vectors"))
        return story_text(run, "(%s)", join_vector(run, h, ", "));
    if (story_shows(run, "hybrid"))
        return story_text(run, "(%" PRId64 ", %u)", hybrid_ms(h) - origin, h->count);
    return story_text(run, "%" PRIu64, h->number);
}

/* Compares Lamport or hybrid timestamps. */
static bool is_smaller(const struct story_run *run, const Lamport__Happened *a,
                       const Lamport__Happened *b)
{
    if (!story_shows(run, "hybrid"))
        return a->number < b->number;
    return hybrid_ms(a) == hybrid_ms(b) ? a->count < b->count : hybrid_ms(a) < hybrid_ms(b);
}

/* Returns whether `a` is `b` or happens before it. The checker verifies the vectors. */
static bool is_in_past(const struct story_event *a, const struct story_event *b)
{
    return happened(a)->vector[a->node - 1] <= happened(b)->vector[a->node - 1];
}

/* --- drawing --- */

static void draw_box(struct story_run *run, uint32_t lane, double at, enum tone tone,
                     const char *text, bool is_hollow)
{
    Edit__Entry *entry = pool_message(run->pool, &edit__entry__descriptor);
    entry->label = (char *)(uintptr_t)text;
    entry->tone = (Edit__Tone)tone;
    entry->tentative = is_hollow;
    Edit__Mark *mark = story_mark(run, EDIT__MARK__KIND__LOG_CHANGE, lane, at, tone, "%s", text);
    POOL_APPEND(run->pool, mark, entries, entry);
}

/* The picture has no room for a box after its span, so such an event becomes a note. */
static void draw_event(struct story_run *run, const struct story_event *e, enum tone tone,
                       bool is_hollow)
{
    const char *text = timestamp(run, happened(e));
    if (e->at > run->figure->span_ms)
        story_mark(run, EDIT__MARK__KIND__NOTE, e->node, e->at, tone, "%s", text);
    else
        draw_box(run, e->node, e->at, tone, text, is_hollow);
}

static void draw_operands(struct story_run *run, const struct story_event *receipt)
{
    uint64_t own = 0, carried = 0;
    for (const struct story_event *e = run->events; e < receipt; e++) {
        if (happened(e) && e->node == receipt->node)
            own = happened(e)->number;
        else if (happened(e) && strcmp(happened(e)->word, happened(receipt)->word) == 0)
            carried = happened(e)->number;
    }
    story_mark(run, EDIT__MARK__KIND__NOTE, receipt->node, receipt->at, TONE_REQUEST,
               "L = %" PRIu64 ", T = %" PRIu64, own, carried);
}

/* Ties are broken by node ID. A phone has no room to name the receipts, except for a harmed one. */
static void draw_merged_log(struct story_run *run, const struct story_event *a,
                            const struct story_event *b)
{
    const struct story_event **log =
        (const struct story_event **)pool_alloc(run->pool, run->n_events * sizeof(void *));
    size_t n = 0;
    for (uint32_t node = 1; node < run->figure->n_lanes; node++)
        STORY_EACH(run, e)
        {
            if (e->node != node || !happened(e))
                continue;
            size_t i = n++;
            for (; i > 0 && is_smaller(run, happened(e), happened(log[i - 1])); i--)
                log[i] = log[i - 1];
            log[i] = e;
        }
    for (size_t i = 0; i < n; i++) {
        const Lamport__Happened *h = happened(log[i]);
        const bool is_harmed = log[i] == a || log[i] == b;
        const char *text = timestamp(run, h);
        if (h->what != LAMPORT__WHAT__RECEIVE || is_harmed)
            text = story_text(run, "%s %s", text,
                              h->what == LAMPORT__WHAT__RECEIVE ? "receipt" : h->word);
        draw_box(run, (uint32_t)run->figure->n_lanes, 0, is_harmed ? TONE_FAULT : TONE_DATA, text,
                 false);
    }
}

/* The verdict is about the events `a` and `b`, which may be NULL. */
static void draw_run(struct story_run *run, const struct story_event *a,
                     const struct story_event *b)
{
    const enum tone highlight = run->violation ? TONE_FAULT : TONE_VOTE;
    const bool shows_past = b && !run->violation && !story_shows(run, "call");
    STORY_EACH(run, e)
    {
        const Lamport__Word *word = STORY_AS(e, lamport__word);
        const Lamport__Order *order = STORY_AS(e, lamport__order);
        if (e->sent && (word || order))
            story_arrow(e->sent, EDIT__ARROW__WEIGHT__MAJOR, TONE_REQUEST,
                        word ? word->word : order->word);
        if (happened(e))
            draw_event(run, e, e == a || e == b ? highlight : TONE_DATA,
                       shows_past && !is_in_past(e, b));
        if (happened(e) && happened(e)->what == LAMPORT__WHAT__RECEIVE &&
            story_shows(run, "operands"))
            draw_operands(run, e);
    }
    if (story_shows(run, "merged-log"))
        draw_merged_log(run, a, b);
}

/* --- the clock condition --- */

static const struct story_event *find_ordinal(const struct story_run *run, uint64_t ordinal)
{
    const struct story_event *e = story_find_event(run, ordinal);
    return e && happened(e) ? e : NULL;
}

static const struct story_event *find_word(const struct story_run *run, Lamport__What what,
                                           const char *word)
{
    STORY_EACH(run, e)
    if (happened(e) && happened(e)->what == what && strcmp(happened(e)->word, word) == 0)
        return e;
    return NULL;
}

static void conclude_bad_message(struct story_run *run, const Lamport__Happened *send,
                                 const Lamport__Happened *receipt)
{
    const bool is_tie = !is_smaller(run, receipt, send);
    story_fact(run, !is_tie, "received-before-sent");
    if (is_tie)
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "equal timestamps|equal|=",
                       "The message “%s” is sent and received with **the same timestamp,** %s.",
                       send->word, timestamp(run, send));
    else
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "received before sent|reversed|<",
                       "The message “%s” is sent with timestamp %s, but **received with %s.**",
                       send->word, timestamp(run, send), timestamp(run, receipt));
}

static void conclude_bad_node(struct story_run *run, const struct story_event *a,
                              const struct story_event *b)
{
    const bool restarts = plan_next_crash(run->plan, a->node, a->at) < b->at;
    const char *name = story_name(run, a->node), *when = restarts ? "After its restart, " : "";
    const char *before = timestamp(run, happened(a)), *after = timestamp(run, happened(b));
    story_fact(run, restarts, "forgotten");
    story_fact(run, is_smaller(run, happened(b), happened(a)), "clock-goes-back");
    if (is_smaller(run, happened(b), happened(a)))
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "clock goes back|goes back|<",
                       "%s%s's clock **goes back from %s to %s.**", when, name, before, after);
    else
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT,
                       "timestamp used twice|twice|=", "%s%s **uses timestamp %s a second time.**",
                       when, name, after);
}

static void tell_violation(struct story_run *run)
{
    const struct story_event *a = find_ordinal(run, run->violation->events[0]),
                             *b = find_ordinal(run, run->violation->events[1]),
                             *paid = find_word(run, LAMPORT__WHAT__SEND, "paid"),
                             *shipped = find_word(run, LAMPORT__WHAT__SEND, "shipped");
    if (paid && shipped && is_smaller(run, happened(shipped), happened(paid))) {
        a = paid;
        b = shipped;
        story_fact(run, true, "shipped-before-paid");
        story_conclude(
            run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "shipped before paid|shipped first",
            "The merged log says that the item **shipped at %s and was paid for at %s.**",
            timestamp(run, happened(b)), timestamp(run, happened(a)));
    } else if (a && b && a->node == b->node) {
        conclude_bad_node(run, a, b);
    } else if (a && b) {
        conclude_bad_message(run, happened(a), happened(b));
    }
    draw_run(run, a, b);
}

/* --- comparing two events --- */

static void conclude_ordered(struct story_run *run, const Lamport__Happened *cause,
                             const Lamport__Happened *effect)
{
    story_fact(run, true, "ordered");
    story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "happens before|ordered|→",
                   "The %s **happens before** the %s. Their timestamps are %s and %s.", cause->word,
                   effect->word, timestamp(run, cause), timestamp(run, effect));
}

static void conclude_concurrent(struct story_run *run, const struct story_event *earlier,
                                const struct story_event *later, bool is_called)
{
    const Lamport__Happened *a = happened(earlier), *b = happened(later);
    const bool is_sorted = !story_shows(run, "vectors") && round(earlier->at) < round(later->at);
    const bool is_reversed = is_sorted && is_smaller(run, b, a);
    const char *labels = is_reversed
                             ? "concurrent, later sorts first|later sorts first|later first|<"
                         : is_sorted && is_smaller(run, a, b)
                             ? "concurrent, earlier sorts first|earlier sorts first|earlier first|∥"
                             : "concurrent|∥";
    story_fact(run, true, "concurrent");
    story_fact(run, is_reversed, "later-is-smaller");
    story_fact(run, is_reversed && is_called, "effect-sorts-first");
    if (is_called)
        story_conclude(run, EDIT__VERDICT__SAFE, is_reversed ? TONE_CONTROL : TONE_VOTE, labels,
                       "The clocks miss the call. The %s gets %s and the %s gets %s%s.", a->word,
                       timestamp(run, a), b->word, timestamp(run, b),
                       is_reversed ? ", so **the effect sorts first**" : "");
    else
        story_conclude(run, EDIT__VERDICT__SAFE, is_reversed ? TONE_CONTROL : TONE_VOTE, labels,
                       "The %s and the %s are **concurrent.** Their timestamps are %s and %s%s.",
                       a->word, b->word, timestamp(run, a), timestamp(run, b),
                       is_reversed ? ", so **the later event sorts first**" : "");
}

static void tell_comparison(struct story_run *run, const struct story_event *a,
                            const struct story_event *b)
{
    const struct story_event *earlier = a < b ? a : b, *later = a < b ? b : a;
    const bool is_called = story_shows(run, "call") && round(a->at) < round(b->at);
    if (is_called)
        story_link(run, a->node, a->at, b->node, b->at, TONE_CONTROL, "phone call");
    if (is_in_past(earlier, later))
        conclude_ordered(run, happened(earlier), happened(later));
    else
        conclude_concurrent(run, earlier, later, is_called);
    story_fact(run, is_smaller(run, happened(a), happened(b)), "first-is-smaller");
    story_fact(run, happened(b)->count > 0, "counter-used");
    story_fact(run, true, story_text(run, "vector-%s", join_vector(run, happened(b), "-")));
    draw_run(run, a, b);
}

static const struct story_event *find_compared(const struct story_run *run, size_t skip)
{
    for (size_t i = 0; story_shows(run, "comparison") && i < run->figure->n_requests; i++) {
        const struct story_event *e =
            find_word(run, LAMPORT__WHAT__DO, run->figure->requests[i]->label);
        if (e && skip-- == 0)
            return e;
    }
    return NULL;
}

static void tell(struct story_run *run)
{
    const struct story_event *a = find_compared(run, 0), *b = find_compared(run, 1);
    if (run->violation) {
        tell_violation(run);
    } else if (a && b) {
        tell_comparison(run, a, b);
    } else {
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "causes first|in order|ok",
                       "Sorted by timestamp, **every cause comes before its effects.**");
        draw_run(run, NULL, NULL);
    }
}

/* A message keeps its name when the reader moves it past another one. */
static const char *identify(const struct story_message *m, struct arena *pool)
{
    const Lamport__Word *word = STORY_AS(m, lamport__word);
    return word ? pool_printf(pool, ",%s", word->word) : NULL;
}

static const char *const harms[] = {"lamport/clock-condition", NULL};

static const char *const parts[] = {"comparison", "vectors",  "hybrid", "call",
                                    "merged-log", "operands", NULL};
static const char *const facts[] = {"shipped-before-paid",
                                    "received-before-sent",
                                    "clock-goes-back",
                                    "forgotten",
                                    "ordered",
                                    "concurrent",
                                    "first-is-smaller",
                                    "later-is-smaller",
                                    "effect-sorts-first",
                                    "counter-used",
                                    "vector-#",
                                    NULL};

const struct story lamport_story = {
    .harms = harms, .identify = identify, .parts = parts, .facts = facts, .tell = tell};
