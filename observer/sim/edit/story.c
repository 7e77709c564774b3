#include "sim/edit/story.h"

#include "check/check.h"
#include "check/checker.h"
#include "event.pb-c.h"

#include <ctype.h>
#include <string.h>

/* A state that lasts less than this share of the picture would be only a sliver. */
static const double sliver_share = 0.01;

#define FORMAT_ARGUMENTS(run, format, into)                                                        \
    do {                                                                                           \
        va_list arguments;                                                                         \
        va_start(arguments, format);                                                               \
        (into) = pool_vprintf((run)->pool, (format), arguments);                                   \
        va_end(arguments);                                                                         \
    } while (0)

/* --- reading --- */

bool story_shows(const struct story_run *run, const char *part)
{
    return LISTS(run->figure, shows, part);
}

const char *story_setting(const struct story_run *run, const char *key)
{
    const char *value = NULL;
    for (uint32_t node = 1; !value && node <= figure_nodes(run->figure); node++)
        value = story_setting_of(run, node, key);
    return value;
}

const char *story_setting_of(const struct story_run *run, uint32_t node, const char *key)
{
    const struct witness *witness = check_witness(run->check, node);
    const Orrery__Instance *instance =
        witness_instance(witness, figure_protocol(run->figure, node));
    return instance ? instance_setting(instance, key) : NULL;
}

const char *story_name(const struct story_run *run, uint32_t node)
{
    const Edit__Lane *lane = figure_node(run->figure, node);
    return lane ? lane->name : "another node";
}

const char *story_names(const struct story_run *run, uint32_t nodes)
{
    const char *text = "";
    for (size_t row = 0; row < run->figure->n_lanes; row++) {
        const Edit__Lane *lane = run->figure->lanes[row];
        if (!(nodes >> lane->node & 1))
            continue;
        nodes &= ~(1U << lane->node);
        const char *separator = nodes ? ", " : " and ";
        text = story_text(run, "%s%s%s", text, *text ? separator : "", lane->name);
    }
    return text;
}

const char *story_ms(const struct story_run *run, double ms)
{
    const int whole = (int)lround(ms);
    return whole >= 1000 ? story_text(run, "%d,%03d ms", whole / 1000, whole % 1000)
                         : story_text(run, "%d ms", whole);
}

const char *story_number(const struct story_run *run, size_t n)
{
    static const char *const words[] = {"no",   "one", "two",   "three", "four",
                                        "five", "six", "seven", "eight", "nine"};
    return n < sizeof words / sizeof words[0] ? words[n] : story_text(run, "%zu", n);
}

const char *story_text(const struct story_run *run, const char *format, ...)
{
    char *text;
    FORMAT_ARGUMENTS(run, format, text);
    return text;
}

const struct story_event *story_find_event(const struct story_run *run, uint64_t ordinal)
{
    STORY_EACH(run, e)
    {
        if (e->ordinal == ordinal)
            return e;
    }
    return NULL;
}

bool story_is_up_at_end(const struct story_run *run, uint32_t node)
{
    return !plan_outage_at(run->plan, node, INFINITY);
}

enum tone story_tone_of(const struct story_run *run, uint32_t node)
{
    return run->states[node] ? (enum tone)run->states[node]->tone : TONE_IDLE;
}

const Edit__Request *story_request_at(const struct story_run *run, uint32_t node, double at)
{
    const Edit__Placed *latest = NULL;
    for (size_t i = 0; i < run->plan->n_requests; i++) {
        const Edit__Placed *placed = run->plan->requests[i];
        if (placed->node == node && placed->at_ms <= at + 1 &&
            (!latest || placed->at_ms >= latest->at_ms))
            latest = placed;
    }
    return latest ? run->figure->requests[latest->request] : NULL;
}

/* --- drawing --- */

void story_arrow(struct story_message *m, Edit__Arrow__Weight weight, enum tone tone,
                 const char *label)
{
    m->arrow->weight = weight;
    m->arrow->tone = (Edit__Tone)tone;
    m->arrow->label = (char *)(uintptr_t)label;
}

static char **split_labels(struct story_run *run, char *text, size_t *n)
{
    struct {
        char **labels;
        size_t n_labels;
    } list = {0};
    for (char *label = *text ? text : NULL, *bar; label; label = bar ? bar + 1 : NULL) {
        bar = strchr(label, '|');
        if (bar)
            *bar = 0;
        POOL_APPEND(run->pool, &list, labels, label);
    }
    *n = list.n_labels;
    return list.labels;
}

static Edit__Mark *add_mark(struct story_run *run, Edit__Mark__Kind kind, uint32_t node, double at,
                            enum tone tone, char *labels)
{
    Edit__Mark *mark = pool_message(run->pool, &edit__mark__descriptor);
    mark->kind = kind;
    mark->node = node;
    mark->from_ms = at;
    mark->to_ms = INFINITY;
    mark->tone = (Edit__Tone)tone;
    mark->labels = split_labels(run, labels, &mark->n_labels);
    POOL_APPEND(run->pool, run->picture, marks, mark);
    return mark;
}

Edit__Mark *story_mark(struct story_run *run, Edit__Mark__Kind kind, uint32_t node, double at,
                       enum tone tone, const char *labels, ...)
{
    char *text;
    FORMAT_ARGUMENTS(run, labels, text);
    return add_mark(run, kind, node, at, tone, text);
}

static bool has_first_label(const Edit__Mark *mark, const char *labels)
{
    const char *first = mark->n_labels ? mark->labels[0] : "";
    const size_t length = strcspn(labels, "|");
    return strlen(first) == length && strncmp(first, labels, length) == 0;
}

Edit__Arrow *story_link(struct story_run *run, uint32_t from, double left, uint32_t to,
                        double arrives, enum tone tone, const char *label)
{
    Edit__Arrow *arrow = pool_message(run->pool, &edit__arrow__descriptor);
    arrow->label = pool_printf(run->pool, "%s", label);
    arrow->name = pool_printf(run->pool, "link#%zu", run->picture->n_arrows + 1);
    arrow->from = from;
    arrow->to = to;
    arrow->sent_ms = arrow->left_ms = left;
    arrow->flight_ms = arrives - left;
    arrow->received_ms = arrives;
    arrow->fate = EDIT__ARROW__FATE__FLOWN;
    arrow->tone = (Edit__Tone)tone;
    arrow->weight = EDIT__ARROW__WEIGHT__MAJOR;
    POOL_APPEND(run->pool, run->picture, arrows, arrow);
    return arrow;
}

void story_enter(struct story_run *run, uint32_t node, double at, enum tone tone,
                 const char *labels, ...)
{
    char *text;
    FORMAT_ARGUMENTS(run, labels, text);
    Edit__Mark *previous = run->states[node];
    const bool continues = previous && at <= previous->to_ms && (enum tone)previous->tone == tone;
    if (continues && has_first_label(previous, text))
        return;
    if (continues && at - previous->from_ms < run->figure->span_ms * sliver_share) {
        previous->labels = split_labels(run, text, &previous->n_labels);
        return;
    }
    if (previous)
        previous->to_ms = fmin(previous->to_ms, at);
    run->states[node] = add_mark(run, EDIT__MARK__KIND__BAND, node, at, tone, text);
    run->states[node]->to_ms = plan_next_crash(run->plan, node, at);
}

static double durable_at(const struct story_run *run, const struct story_event *from)
{
    const Orrery__Append *append = NULL;
    for (const struct story_event *e = from; e < run->events + run->n_events; e++) {
        if (e->node != from->node)
            continue;
        const Orrery__Durable *durable = STORY_AS(e, orrery__durable);
        append = append ? append : STORY_AS(e, orrery__append);
        if (append && durable && durable->log == append->log && durable->lsn >= append->lsn)
            return e->at;
    }
    return INFINITY;
}

Edit__Mark *story_write(struct story_run *run, const struct story_event *e, const char *label)
{
    const double done = durable_at(run, e), crash = plan_next_crash(run->plan, e->node, e->at);
    Edit__Mark *mark = story_mark(run, EDIT__MARK__KIND__WRITE, e->node, e->at,
                                  crash < done ? TONE_FAULT : TONE_IDLE, "%s", label);
    mark->to_ms = fmin(done, crash);
    return mark;
}

void story_timer(struct story_run *run, uint32_t node, double from, double to, double length)
{
    to = fmin(to, plan_next_crash(run->plan, node, from));
    if (to <= 0 || to - from < length * sliver_share)
        return;
    Edit__Mark *mark = story_mark(run, EDIT__MARK__KIND__TIMER, node, from, TONE_VOTE, "%s", "");
    mark->to_ms = to;
    mark->share = to - from > length - 1 ? 1 : (to - from) / length;
}

void story_ring(struct story_run *run, uint32_t node, double at)
{
    story_mark(run, EDIT__MARK__KIND__RING, node, at, TONE_FAULT, "%s", "");
}

void story_fade_others(struct story_run *run)
{
    double reach[FIGURE_LANES_MAX + 1];
    for (size_t node = 0; node <= FIGURE_LANES_MAX; node++)
        reach[node] = -INFINITY;
    for (size_t i = 0; i < run->picture->n_marks; i++) {
        const Edit__Mark *mark = run->picture->marks[i];
        if (mark->kind == EDIT__MARK__KIND__RING)
            reach[mark->node] = fmax(reach[mark->node], mark->from_ms);
    }
    for (size_t i = 0; i < run->n_messages; i++)
        run->messages[i]->arrow->aside = true;
    for (size_t i = run->n_events; i-- > 0;) {
        const struct story_event *e = &run->events[i];
        if (!e->received || e->at > reach[e->node])
            continue;
        Edit__Arrow *arrow = e->received->arrow;
        arrow->aside = false;
        reach[arrow->from] = fmax(reach[arrow->from], arrow->sent_ms);
    }
}

/* --- the verdict --- */

static char *capitalize(char *sentence)
{
    char *first = sentence + strspn(sentence, "*");
    *first = (char)toupper((unsigned char)*first);
    return sentence;
}

void story_conclude(struct story_run *run, Edit__Verdict verdict, enum tone tone,
                    const char *labels, const char *sentence, ...)
{
    Edit__Outcome *outcome = run->picture->outcome;
    FORMAT_ARGUMENTS(run, sentence, outcome->sentence);
    capitalize(outcome->sentence);
    outcome->verdict = verdict;
    outcome->tone = (Edit__Tone)tone;
    outcome->labels = split_labels(run, pool_printf(run->pool, "%s", labels), &outcome->n_labels);
}

/* The checker's own sentence has node IDs and cluster times, which the picture does not use. */
void story_conclude_failed_check(struct story_run *run)
{
    const struct invariant *invariant = finding_invariant(run->violation);
    const char *harm = invariant && invariant->harm ? story_text(run, " %s.", invariant->harm) : "";
    story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "check fails|fails",
                   "The check “%s” **fails.**%s", run->violation->invariant, harm);
}

void story_cause(struct story_run *run, const char *sentence, ...)
{
    FORMAT_ARGUMENTS(run, sentence, run->picture->outcome->cause);
    capitalize(run->picture->outcome->cause);
}

void story_fact(struct story_run *run, bool holds, const char *fact)
{
    Edit__Outcome *outcome = run->picture->outcome;
    if (holds && !LISTS(outcome, facts, fact))
        POOL_APPEND(run->pool, outcome, facts, (char *)(uintptr_t)fact);
}
