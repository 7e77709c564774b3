/* Draws the state of one key at each replica, and says whether the replicas converge and which
 * acknowledged updates they lose. The key is a last-write-wins register, a counter or a set.
 * `shows` may list timestamps and vectors. Timestamps are in the picture's milliseconds if the
 * first write of the run comes from a replica whose clock is right. Version vectors are for figures
 * without crashes, because they have no position for a new incarnation. */
#include "eventual.pb-c.h"
#include "sim/edit/register.h"
#include "subjects/eventual/eventual.h"

#include "check/checker.h"

#include <inttypes.h>
#include <string.h>

struct update {
    const Eventual__Changed *changed;
    const Eventual__Place *entry; /* What it wrote, or else what it removed. */
    double at;
    uint32_t receivers; /* A bit for each replica that has seen its dot. */
    bool acknowledged;
    double beaten_at; /* When it first lost to a higher timestamp, or infinity. */
    uint32_t beaten_on;
};

struct telling {
    struct story_run *run;
    struct update *updates; /* In the order in which they were made, including the lead-in. */
    size_t n_updates;
    const Eventual__Holds *holds[FIGURE_LANES_MAX + 1]; /* Each replica's latest state, or NULL. */
    uint64_t vectors[FIGURE_LANES_MAX + 1][FIGURE_LANES_MAX + 1]; /* By replica, then by writer. */
};

/* --- updates --- */

static const char *text_of(const struct telling *t, ProtobufCBinaryData text)
{
    return story_text(t->run, "%.*s", (int)text.len, text.len ? (const char *)text.data : "");
}

static bool has_dot(const Eventual__Dot *dot, Eventual__Place *const *entries, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (entries[i]->node == dot->node && entries[i]->life == dot->life &&
            entries[i]->count == dot->count)
            return true;
    return false;
}

static bool is_same_writer(const Eventual__Dot *a, const Eventual__Dot *b)
{
    return a->node == b->node && a->life == b->life;
}

static bool has_seen(const Eventual__Seen *seen, const Eventual__Dot *dot)
{
    bool found = false;
    for (size_t i = 0; seen && i < seen->n_upto; i++)
        found |= is_same_writer(seen->upto[i], dot) && seen->upto[i]->count >= dot->count;
    for (size_t i = 0; seen && i < seen->n_beyond; i++)
        found |= is_same_writer(seen->beyond[i], dot) && seen->beyond[i]->count == dot->count;
    return found;
}

static void follow_update(struct update *u, const struct story_event *e)
{
    const Eventual__Dot *dot = u->changed->dot;
    const Eventual__Confirmed *confirmed = STORY_AS(e, eventual__confirmed);
    const Eventual__Heard *heard = STORY_AS(e, eventual__heard);
    const Eventual__Began *began = STORY_AS(e, eventual__began);
    const Eventual__Merged *merged = STORY_AS(e, eventual__merged);
    u->acknowledged |=
        confirmed && is_same_writer(confirmed->dot, dot) && confirmed->dot->count == dot->count;
    if (heard || began) {
        u->receivers &= ~(1U << e->node);
        u->receivers |= (uint32_t)has_seen(heard ? heard->seen : began->seen, dot) << e->node;
    }
    const bool is_beaten = merged ? has_dot(dot, merged->taken, merged->n_taken) ||
                                        has_dot(dot, merged->lost, merged->n_lost)
                                  : e->body == &u->changed->base && u->changed->n_lost > 0;
    if (is_beaten && isinf(u->beaten_at)) {
        u->beaten_at = e->at;
        u->beaten_on = e->node;
    }
}

static void collect_updates(struct telling *t)
{
    STORY_EACH(t->run, e)
    {
        const Eventual__Changed *m = STORY_AS(e, eventual__changed);
        if (m && m->n_added + m->n_lost + m->n_taken > 0) {
            Eventual__Place **entries = m->n_added ? m->added : (m->n_lost ? m->lost : m->taken);
            const struct update u = {m, entries[0], e->at, 1U << e->node, .beaten_at = INFINITY};
            POOL_APPEND(t->run->pool, t, updates, u);
        }
        for (size_t i = 0; i < t->n_updates; i++)
            follow_update(&t->updates[i], e);
    }
}

/* A write is lost if a timestamp discarded it, and no client overwrote it on purpose. */
static bool is_lost(const struct telling *t, const struct update *u)
{
    for (const struct update *later = u + 1; later < t->updates + t->n_updates; later++)
        if (later->acknowledged &&
            has_dot(u->changed->dot, later->changed->taken, later->changed->n_taken))
            return false;
    return u->acknowledged && isfinite(u->beaten_at) && u->entry->kind == EVENTUAL__KIND__LATEST;
}

static const char *name_update(const struct telling *t, const struct update *u)
{
    const char *value = text_of(t, u->entry->value);
    if (u->changed->counts)
        return story_text(t->run, "an increment from %s",
                          story_name(t->run, u->changed->dot->node));
    if (u->entry->kind == EVENTUAL__KIND__SET)
        return story_text(t->run, "the %s of %s", u->changed->n_added ? "add" : "remove", value);
    return story_text(t->run, "the write of %s", value);
}

/* --- states --- */

/* A hybrid clock that cannot use the wall clock adds a nanosecond to an earlier timestamp. */
static unsigned count_ticks(const struct telling *t, uint64_t time)
{
    for (size_t i = 0; i < t->n_updates; i++)
        if (t->updates[i].entry->time + 1 == time)
            return 1 + count_ticks(t, time - 1);
    return 0;
}

static const char *timestamp_of(const struct telling *t, const Eventual__Place *entry)
{
    const struct update *first = &t->updates[0];
    const char *clock = story_setting(t->run, "clock");
    if (clock && strcmp(clock, "lamport") == 0)
        return story_text(t->run, " @%" PRIu64, entry->time);
    const double ms = first->at + (double)(int64_t)(entry->time - first->entry->time) / NS_PER_MS;
    const unsigned ticks = count_ticks(t, entry->time);
    if (ms < 0)
        return "";
    return story_text(t->run, ticks ? " @%.0f+%u" : " @%.0f", ms, ticks);
}

/* As in "Dawn @200", "A: 2" or "cat (A1)". */
static const char *describe_entries(const struct telling *t, Eventual__Place *const *all, size_t n)
{
    const char *text = "";
    for (size_t i = 0; i < n; i++) {
        const char *value = text_of(t, all[i]->value), *writer = story_name(t->run, all[i]->node);
        if (all[i]->kind == EVENTUAL__KIND__COUNTER)
            value = story_text(t->run, "%s: %" PRId64, writer, all[i]->sum);
        else if (all[i]->kind != EVENTUAL__KIND__LATEST)
            value = story_text(t->run, "%s (%s%" PRIu64 ")", value, writer, all[i]->count);
        else if (story_shows(t->run, "timestamps"))
            value = story_text(t->run, "%s%s", value, timestamp_of(t, all[i]));
        text = story_text(t->run, "%s%s%s", text, i ? ", " : "", value);
    }
    return text;
}

/* Returns what a client would read. */
static const char *value_of(const struct telling *t, const Eventual__Holds *holds)
{
    if (!holds || holds->absent)
        return holds && holds->kind == EVENTUAL__KIND__SET ? "an empty set"
                                                           : register_no_value.name;
    if (holds->kind == EVENTUAL__KIND__COUNTER)
        return story_text(t->run, "%" PRId64, holds->number);
    const char *text = "", *previous = "";
    for (size_t i = 0; i < holds->n_places; i++) {
        const char *value = text_of(t, holds->places[i]->value);
        if (strcmp(value, previous) != 0)
            text = story_text(t->run, "%s%s%s", text, i ? " and " : "", value);
        previous = value;
    }
    return text;
}

/* A register has the color of the replica that wrote it. Other states merge several writers, so
 * their color changes with their size. */
static enum tone tone_of(const struct telling *t, const Eventual__Holds *holds)
{
    if (holds->absent)
        return TONE_IDLE;
    if (t->updates[0].changed->counts || holds->kind != EVENTUAL__KIND__LATEST)
        return register_tone((unsigned)holds->number);
    const bool is_from_lead_in = has_dot(t->updates[0].changed->dot, holds->places, 1);
    return is_from_lead_in ? register_tone(1) : register_tone(2 + (holds->places[0]->node > 1));
}

/* --- drawing --- */

/* As in "seen A: 2, B: 0". */
static const char *describe_vector(const struct telling *t, uint32_t node)
{
    const char *text = "seen";
    for (uint32_t writer = 1; writer <= figure_nodes(t->run->figure); writer++)
        text = story_text(t->run, "%s%s %s: %" PRIu64, text, writer > 1 ? "," : "",
                          story_name(t->run, writer), t->vectors[node][writer]);
    return text;
}

static void hold(struct telling *t, const struct story_event *e, const Eventual__Holds *holds)
{
    const char *value = value_of(t, holds);
    const char *entries =
        holds->absent ? value : describe_entries(t, holds->places, holds->n_places);
    if (holds->kind == EVENTUAL__KIND__COUNTER)
        entries = story_text(t->run, "%s (%s)", value, entries);
    if (story_shows(t->run, "vectors")) {
        const char *vector = describe_vector(t, e->node);
        entries = story_text(t->run, "%s; %s|%s", holds->absent ? "empty" : entries, vector,
                             holds->absent ? "empty" : entries);
    }
    t->holds[e->node] = holds;
    story_enter(t->run, e->node, e->at, tone_of(t, holds), "%s|%s", entries, value);
}

static void draw_event(struct telling *t, const struct story_event *e)
{
    const Eventual__Changed *changed = STORY_AS(e, eventual__changed);
    const Eventual__Merged *merged = STORY_AS(e, eventual__merged);
    const Eventual__Began *began = STORY_AS(e, eventual__began);
    const Eventual__Told *told = STORY_AS(e, eventual__told);
    const Eventual__Heard *heard = STORY_AS(e, eventual__heard);
    const Edit__Mark__Kind answer = EDIT__MARK__KIND__ANSWER;
    const Eventual__Holds *before = t->holds[e->node];
    if (merged && before && t->updates[0].changed->counts)
        story_fact(t->run, merged->now->number < before->number, "decreased");
    if (changed)
        t->vectors[e->node][e->node] = changed->dot->count;
    for (size_t i = 0; heard && heard->seen && i < heard->seen->n_upto; i++)
        t->vectors[e->node][heard->seen->upto[i]->node] = heard->seen->upto[i]->count;
    if (changed || merged)
        hold(t, e, changed ? changed->now : merged->now);
    else if (heard && before && story_shows(t->run, "vectors"))
        hold(t, e, before);
    else if (began && began->n_holds)
        hold(t, e, began->holds[0]);
    else if (STORY_AS(e, eventual__confirmed) && e->at >= 0)
        story_mark(t->run, answer, e->node, e->at, TONE_IDLE, "OK");
    else if (told && told->now)
        story_mark(t->run, answer, e->node, e->at, tone_of(t, told->now), "returns %s|%s",
                   value_of(t, told->now), value_of(t, told->now));
}

/* A periodic state is routine unless its receiver learns something from it. */
static void draw_message(const struct telling *t, struct story_message *m)
{
    const Eventual__Change *change = STORY_AS(m, eventual__change);
    const Eventual__Board *board = STORY_AS(m, eventual__board);
    const Eventual__State *delta = change ? change->states[0] : NULL;
    const char *update = delta ? describe_entries(t, delta->places, delta->n_places) : "";
    if (change && !*update)
        update = t->updates[0].entry->kind == EVENTUAL__KIND__SET ? "remove" : "update";
    bool is_news = change;
    STORY_EACH(t->run, e)
    {
        const Eventual__Heard *heard = STORY_AS(e, eventual__heard);
        is_news |= heard && board && e->node == m->arrow->to && heard->from == m->arrow->from &&
                   heard->board == board->number && e->at >= m->arrow->received_ms &&
                   e->at < m->arrow->received_ms + t->run->figure->latency_ms;
    }
    story_arrow(m, is_news ? EDIT__ARROW__WEIGHT__MAJOR : EDIT__ARROW__WEIGHT__ROUTINE,
                is_news ? TONE_IDLE : TONE_BEAT, change ? update : "state");
}

/* --- the verdict --- */

struct ending {
    uint32_t running;
    bool agrees, has_outage;
    const Eventual__Holds *holds; /* Of one running replica. */
    const char *states;           /* As in "A and B hold Dawn, but C holds Noon". */
};

static struct ending describe_ending(const struct telling *t)
{
    struct ending ending = {.agrees = true, .states = ""};
    for (uint32_t node = 1; node <= figure_nodes(t->run->figure); node++) {
        ending.running |= (uint32_t)story_is_up_at_end(t->run, node) << node;
        ending.has_outage |= !story_is_up_at_end(t->run, node);
    }
    for (uint32_t node = 1, left = ending.running; left; node++) {
        if (!(left >> node & 1))
            continue;
        const char *value = value_of(t, t->holds[node]);
        uint32_t alike = 0;
        for (uint32_t other = node; other <= FIGURE_LANES_MAX; other++)
            alike |= (uint32_t)(strcmp(value_of(t, t->holds[other]), value) == 0) << other;
        alike &= left;
        left &= ~alike;
        ending.agrees &= !left;
        ending.holds = t->holds[node];
        ending.states = story_text(
            t->run, "%s%s%s %s %s", ending.states, !*ending.states ? "" : (left ? ", " : ", and "),
            story_names(t->run, alike), alike == 1U << node ? "holds" : "hold", value);
    }
    return ending;
}

static void conclude_unsafe(struct telling *t, const struct ending *ending)
{
    struct story_run *run = t->run;
    const Edit__Verdict unsafe = EDIT__VERDICT__UNSAFE;
    const struct update *ignored = NULL;
    int64_t sum = 0;
    for (const struct update *u = t->updates; u < t->updates + t->n_updates; u++) {
        ignored = !ignored && u->changed->n_lost ? u : ignored;
        sum += u->acknowledged ? u->changed->by : 0;
    }
    const bool diverges = finding_is_about(run->violation, "eventual/converged");
    const struct story_event *a = story_find_event(run, run->violation->events[0]);
    const struct story_event *b = story_find_event(run, run->violation->events[1]);
    if (ignored && finding_is_about(run->violation, "eventual/replaced")) {
        story_conclude(run, unsafe, TONE_FAULT, "write is ignored|ignored",
                       "%s **ignores %s,** because %s does not beat %s.",
                       story_name(run, ignored->beaten_on), name_update(t, ignored),
                       describe_entries(t, ignored->changed->lost, 1),
                       describe_entries(t, ignored->changed->now->places, 1));
        story_ring(run, ignored->beaten_on, ignored->at);
        story_fact(run, true, "ignored");
    } else if (diverges && !ending->agrees) {
        story_conclude(run, unsafe, TONE_FAULT, "replicas diverge|diverge",
                       "Replicas with the same updates **disagree.** At the end, %s.",
                       ending->states);
        story_fact(run, true, "diverged");
    } else if (ending->agrees && ending->holds && ending->holds->number < sum) {
        const int64_t lost = sum - ending->holds->number;
        story_conclude(run, unsafe, TONE_FAULT, story_text(run, "%" PRId64 " lost", lost),
                       "The %sreplicas agree on %" PRId64 " instead of %" PRId64 ", so **%" PRId64
                       " %s lost.**",
                       ending->has_outage ? "running " : "", ending->holds->number, sum, lost,
                       lost == 1 ? "increment is" : "increments are");
    } else if (diverges && a && b) {
        story_conclude(run, unsafe, TONE_FAULT, "replicas diverge|diverge",
                       "%s **disagree,** although they have received the same updates.",
                       story_names(run, 1U << a->node | 1U << b->node));
        story_fact(run, true, "diverged");
    } else {
        story_conclude_failed_check(run);
    }
}

/* Last write wins promises nothing to concurrent writes, so losing one is harmful but safe. */
static void conclude_converged(struct telling *t, const struct ending *ending)
{
    struct story_run *run = t->run;
    const char *value = value_of(t, ending->holds), *lost = "";
    const char *replicas = ending->has_outage ? "running replicas" : "replicas";
    const struct update *last = &t->updates[t->n_updates - 1];
    size_t n_lost = 0;
    for (const struct update *u = t->updates; u <= last; u++) {
        if (!is_lost(t, u) || u->changed->counts)
            continue;
        lost =
            story_text(run, "%s%s%s", lost, n_lost++ ? " and " : "", text_of(t, u->entry->value));
        story_ring(run, u->beaten_on, u->beaten_at);
        story_fact(run, true, "lost");
        story_fact(run, u == last, "last-write-lost");
    }
    for (size_t i = 0; ending->holds && !last->changed->n_added && i < ending->holds->n_places; i++)
        story_fact(run,
                   strcmp(text_of(t, ending->holds->places[i]->value),
                          text_of(t, last->entry->value)) == 0,
                   "survives-last-remove");
    if (n_lost)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_FAULT,
                       story_text(run, "loses %s|%s", lost, "loss"),
                       "The %s converge on %s, but **%s %s lost** after being acknowledged.",
                       replicas, value, lost, n_lost == 1 ? "is" : "are");
    else
        story_conclude(run, EDIT__VERDICT__SAFE,
                       ending->holds ? tone_of(t, ending->holds) : TONE_IDLE,
                       story_text(run, "ends with %s|%s", value, value),
                       "The %s converge on **%s.**", replicas, value);
}

/* A replica that holds the write that replaced an update no longer needs that update. */
static bool is_missed(const struct update *u, const struct ending *ending)
{
    const bool is_obsolete = ending->agrees && isfinite(u->beaten_at);
    return u->acknowledged && ending->running & ~u->receivers && !is_obsolete;
}

static void conclude(struct telling *t)
{
    struct story_run *run = t->run;
    const struct ending ending = describe_ending(t);
    const struct update *missed = t->updates, *end = t->updates + t->n_updates;
    while (missed < end && !is_missed(missed, &ending))
        missed++;
    if (run->violation)
        conclude_unsafe(t, &ending);
    else if (!ending.running)
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_CONTROL, "all down|down",
                       "Every replica **is down.**");
    else if (missed < end)
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_CONTROL, "update never arrives|missing",
                       "%s **is never delivered** to %s. At the end, %s.", name_update(t, missed),
                       story_names(run, ending.running & ~missed->receivers), ending.states);
    else if (!ending.agrees)
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_CONTROL, "replicas differ|differ",
                       "The replicas **still differ** at the end: %s.", ending.states);
    else
        conclude_converged(t, &ending);
}

static void tell(struct story_run *run)
{
    struct telling t = {.run = run};
    collect_updates(&t);
    if (t.n_updates == 0) {
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_IDLE, "no update", "**Nobody writes.**");
        return;
    }
    STORY_EACH(run, e)
    {
        draw_event(&t, e);
        if (e->sent && e->at >= 0)
            draw_message(&t, e->sent);
    }
    conclude(&t);
}

static const char *const harms[] = {"eventual/converged", "eventual/counted", "eventual/replaced",
                                    "eventual/removed", NULL};

static const char *const parts[] = {"timestamps", "vectors", NULL};
static const char *const facts[] = {
    "decreased", "ignored", "diverged", "lost", "last-write-lost", "survives-last-remove", NULL};

const struct story eventual_story = {.harms = harms, .parts = parts, .facts = facts, .tell = tell};
