#include "incidents/internal.h"

#include "base/must.h"
#include "timeline/schema/text.h"
#include "timeline/sentence.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { UNEXPLAINED_MAX = 24 };

/* Replaces unprintable or invalid UTF-8 with '?'. Sentences quote untrusted text, and truncation
 * can split a character. */
void make_printable(char *text)
{
    for (size_t at = 0, length = strlen(text); at < length;) {
        uint32_t point;
        bool valid;
        if (text[at] >= ' ' && text[at] <= '~') {
            at++;
            continue;
        }
        size_t size = text_next(bytes_of(text + at, length - at), &point, &valid);
        if (!text_printable(bytes_of(text + at, size)))
            memset(text + at, '?', size);
        at += size;
    }
}

__attribute__((format(printf, 3, 0))) static void write_at(char *sentence, size_t at,
                                                           const char *format, va_list args)
{
    size_t end = at;
    if (at > 0 && at + 1 < INCIDENT_SENTENCE_SIZE)
        sentence[at++] = ' ';
    int length = vsnprintf(sentence + at, INCIDENT_SENTENCE_SIZE - at, format, args);
    if (end > 0 && at + (size_t)length >= INCIDENT_SENTENCE_SIZE)
        sentence[end] = 0; /* Omit a further sentence that does not fit. */
    if (strncmp(sentence + at, "all ", strlen("all ")) == 0) /* As in "all eight nodes". */
        sentence[at] = 'A';
    make_printable(sentence + at);
}

#define WRITE_AT(sentence, at, format)                                                             \
    do {                                                                                           \
        va_list args;                                                                              \
        va_start(args, format);                                                                    \
        write_at((sentence), (at), (format), args);                                                \
        va_end(args);                                                                              \
    } while (0)

void label_copy(char into[INCIDENT_LABEL_SIZE], const char *text)
{
    size_t length = strnlen(text, INCIDENT_LABEL_SIZE - 1);
    memcpy(into, text, length);
    into[length] = 0;
    make_printable(into);
}

void incident_free(struct incident *x)
{
    free(x->loss_causes);
    buf_free(&x->packed);
    buf_free(&x->account);
    free(x);
}

static void discard_incident(struct tracker *t, size_t index)
{
    struct incident *x = t->incidents[index];
    if (x->kind != KIND(REQUEST)) {
        t->discarded += !x->hidden;
    } else {
        t->unlisted.succeeded += x->outlook.state == STATE(DONE);
        t->unlisted.failed += x->outlook.state == STATE(FAILED);
    }
    incident_free(x);
    t->n_incidents--;
    for (size_t i = index; i < t->n_incidents; i++)
        t->incidents[i] = t->incidents[i + 1];
}

/* Discards an old incident if a limit has been reached. Background requests and events that no
 * fault explains have their own limits, so that they cannot displace the incidents of faults. */
static void evict_if_full(struct tracker *t, Orrery__Incident__Kind kind)
{
    size_t alike = 0, oldest_alike = 0, oldest_closed = 0;
    for (size_t i = t->n_incidents; i-- > 0;) {
        const struct incident *x = t->incidents[i];
        if (x->kind == kind && (kind != KIND(REQUEST) || x->background)) {
            alike++;
            oldest_alike = i;
        }
        if (!incident_is_current(t, x) && !x->in_force && x->kind != KIND(VIOLATION))
            oldest_closed = i;
    }
    if ((kind == KIND(REQUEST) && alike >= TRACKED_REQUESTS_MAX) ||
        (kind == KIND(PROTOCOL) && alike >= UNEXPLAINED_MAX))
        discard_incident(t, oldest_alike);
    else if (t->n_incidents == TRACKED_INCIDENTS_MAX)
        discard_incident(t, oldest_closed);
}

struct incident *incident_open(struct tracker *t, Orrery__Incident__Kind kind, const char *label)
{
    evict_if_full(t, kind);
    struct incident *x = must_alloc(1, sizeof *x);
    t->incidents[t->n_incidents++] = x;
    x->id = ++t->last_id;
    x->kind = kind;
    x->label = label;
    x->background = x->hidden =
        t->automatic && (t->in_lab_sandbox || t->automatic_commands <= t->setup_commands);
    x->root = t->now;
    x->nodes = node_bit(t->now.node);
    x->requests_before = t->requests;
    x->changed = true;
    label_copy(x->outlook.headline, label);
    FOR_NODES (node, t->all & (t->down | t->paused)) {
        const struct tracked_node *n = &t->nodes[node];
        if (x->n_bands == INCIDENT_BANDS_MAX / 4)
            break;
        if (set_has(t->down, node))
            band_set(x, node, BAND(DOWN), n->down.from_ns, 0, "");
        else
            band_set(x, node, BAND(PAUSED), n->paused.from_ns, 0, "paused");
    }
    return x;
}

struct incident *incident_get(const struct tracker *t, uint32_t id)
{
    size_t low = 0, high = id ? t->n_incidents : 0;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (t->incidents[middle]->id == id)
            return t->incidents[middle];
        if (t->incidents[middle]->id < id)
            low = middle + 1;
        else
            high = middle;
    }
    return NULL;
}

uint32_t incident_id(const struct incident *x)
{
    return x ? x->id : 0;
}

struct incident *incident_later(struct incident *a, struct incident *b)
{
    return incident_id(a) > incident_id(b) ? a : b;
}

uint64_t incident_age(const struct tracker *t, const struct incident *x)
{
    return tracker_since(t, x->root.ns);
}

void incident_result(struct incident *x, Orrery__Incident__State state, const char *format, ...)
{
    x->outlook.state = state;
    x->has_result = x->changed = true;
    x->has_last_outlook = false;
    WRITE_AT(x->outlook.headline, 0, format);
}

const char *step_key_of_node(uint32_t node)
{
    static char keys[NODE_SET_SIZE][2];
    keys[node % NODE_SET_SIZE][0] = (char)(node % NODE_SET_SIZE);
    return keys[node % NODE_SET_SIZE];
}

static size_t step_index(const struct incident *x, const char *key)
{
    size_t i = 0;
    while (i < x->n_steps && strcmp(x->steps[i].key, key) != 0)
        i++;
    return i;
}

const struct incident_step *step_find(const struct incident *x, const char *key)
{
    size_t i = step_index(x, key);
    return i < x->n_steps ? &x->steps[i] : NULL;
}

static struct incident_step *reset_step(struct incident *x, const char *key, struct event_ref event,
                                        size_t limit)
{
    size_t i = step_index(x, key);
    if (i == x->n_steps)
        i = i < limit ? x->n_steps++ : INCIDENT_STEPS_MAX;
    x->steps[i] = (struct incident_step){
        .key = key, .first = event, .last_ns = event.ns, .count = 1, .nodes = node_bit(event.node)};
    x->changed = true;
    return &x->steps[i];
}

struct incident_step *step_replace(struct incident *x, const char *key, struct event_ref event)
{
    return reset_step(x, key, event, INCIDENT_STEPS_MAX - INCIDENT_HARMS_MAX);
}

struct incident_step *step_add_event(struct incident *x, const char *key, struct event_ref event)
{
    size_t i = step_index(x, key);
    if (i == x->n_steps)
        return step_replace(x, key, event);
    struct incident_step *s = &x->steps[i];
    if (event.ordinal < s->first.ordinal)
        s->first = event;
    if (event.ns > s->last_ns)
        s->last_ns = event.ns;
    s->count++;
    s->nodes |= node_bit(event.node);
    x->changed = true;
    return s;
}

struct incident_step *step_add_reaction(struct incident *x, const char *key, struct event_ref event)
{
    struct incident_step *s = step_add_event(x, key, event);
    s->reaction = true;
    return s;
}

bool incident_has_reaction(const struct incident *x)
{
    for (size_t i = 0; i < x->n_steps; i++)
        if (x->steps[i].reaction)
            return true;
    return false;
}

struct incident_step *step_assert(struct incident_step *s, Orrery__IncidentStep__Fact fact,
                                  node_set subjects)
{
    s->fact = fact;
    s->subjects |= subjects;
    return s;
}

struct incident_step *step_add_harm(const struct tracker *t, struct incident *x, const char *key,
                                    Orrery__IncidentStep__Fact fact, node_set subjects)
{
    /* Describing a harm could reveal a task's hidden bug, but a disagreement is only a symptom. */
    bool hidden = t->hides_bug && fact != FACT(DIVERGED);
    struct incident_step *s = step_find(x, key)
                                  ? step_add_event(x, key, t->now)
                                  : reset_step(x, key, t->now, hidden ? 0 : INCIDENT_STEPS_MAX);
    s->harm = !hidden;
    return step_assert(s, fact, subjects);
}

void incident_harm_headline(struct incident *x, const struct incident_step *s, const char *format,
                            ...)
{
    /* Lost data is the worst harm, and the others are declared in order of severity. */
    if (!s->harm || (s->fact != FACT(LOST) && (x->harm == FACT(LOST) || s->fact < x->harm)))
        return;
    x->harm = s->fact;
    WRITE_AT(x->harm_headline, 0, format);
}

void step_remove(struct incident *x, const char *key)
{
    size_t i = step_index(x, key);
    if (i == x->n_steps)
        return;
    memmove(x->steps + i, x->steps + i + 1, (--x->n_steps - i) * sizeof *x->steps);
    x->changed = true;
}

struct incident_step *step_find_for_update(struct incident *x, const char *key)
{
    size_t i = step_index(x, key);
    x->changed = true;
    return i < x->n_steps ? &x->steps[i] : NULL;
}

struct phrase step_format_peers(const struct tracker *t, const struct incident_step *s)
{
    bool every_pair =
        set_size(s->about) == 1 || set_size(s->nodes) == 1 ||
        (!(s->nodes & s->about) && s->count == set_size(s->nodes) * set_size(s->about));
    return phrase_of("%s%s",
                     every_pair                ? ""
                     : set_size(s->about) == 2 ? "one or both of "
                                               : "some of ",
                     phrase_names(t->timeline, s->about).text);
}

void step_say(struct incident_step *s, const char *format, ...)
{
    WRITE_AT(s->sentence, 0, format);
}

void step_append(struct incident_step *s, const char *format, ...)
{
    WRITE_AT(s->sentence, strlen(s->sentence), format);
}

void step_describe_event(struct tracker *t, struct incident_step *s, const struct entry *e)
{
    struct buf text = {0};
    timeline_sentence(t->timeline, e, &text);
    if (text.len > 0)
        step_say(s, "%.*s%s", (int)text.len, (const char *)text.base,
                 text.base[text.len - 1] == '.' ? "" : ".");
    buf_free(&text);
}

struct incident_step *incident_conclude_with_event(struct tracker *t, struct incident *x,
                                                   const char *key, Orrery__Incident__State state)
{
    struct incident_step *s = step_replace(x, key, t->now);
    struct entry e;
    if (timeline_get(t->timeline, t->now.ordinal, &e))
        step_describe_event(t, s, &e);
    if (*s->sentence)
        incident_result(x, state, "%.*s", (int)strlen(s->sentence) - 1, s->sentence);
    return s;
}

static size_t band_index(const struct incident *x, uint32_t node, Orrery__IncidentBand__Style style)
{
    size_t i = 0;
    while (i < x->n_bands && (x->bands[i].node != node || x->bands[i].style != style))
        i++;
    return i;
}

struct incident_band *band_set(struct incident *x, uint32_t node, Orrery__IncidentBand__Style style,
                               uint64_t from_ns, uint64_t to_ns, const char *label)
{
    size_t i = band_index(x, node, style);
    /* If the incident has no room for another band (a time span in its diagram), let a measured
     * duration replace the last band, because measurements matter more. */
    if (i == INCIDENT_BANDS_MAX && style == BAND(MEASURE))
        i--;
    x->n_bands += i == x->n_bands && i < INCIDENT_BANDS_MAX;
    x->bands[i] =
        (struct incident_band){.node = node, .from_ns = from_ns, .to_ns = to_ns, .style = style};
    label_copy(x->bands[i].label, label);
    x->changed = true;
    return &x->bands[i];
}

void band_resume(struct incident *x, uint32_t node, Orrery__IncidentBand__Style style, uint64_t ns)
{
    size_t i = x ? band_index(x, node, style) : 0;
    if (!x || i == x->n_bands || !x->bands[i].to_ns)
        return;
    if (x->n_bands < INCIDENT_BANDS_MAX / 2)
        x->bands[x->n_bands++] = x->bands[i];
    x->bands[i].from_ns = ns;
    x->bands[i].to_ns = 0;
    x->changed = true;
}

void band_end(struct incident *x, uint32_t node, Orrery__IncidentBand__Style style, uint64_t ns)
{
    size_t i = x ? band_index(x, node, style) : 0;
    if (!x || i == x->n_bands || x->bands[i].to_ns)
        return;
    x->bands[i].to_ns = ns > x->bands[i].from_ns ? ns : x->bands[i].from_ns;
    x->changed = true;
}

void band_end_everywhere(struct tracker *t, uint32_t node, Orrery__IncidentBand__Style style)
{
    for (size_t i = 0; i < t->n_incidents; i++)
        band_end(t->incidents[i], node, style, t->now.ns);
}

void outlook_say(struct outlook *o, Orrery__Incident__State state, const char *format, ...)
{
    o->state = state;
    WRITE_AT(o->waiting, 0, format);
}

void outlook_append(struct outlook *o, const char *format, ...)
{
    WRITE_AT(o->waiting, strlen(o->waiting), format);
}

void outlook_set_headline(struct outlook *o, const char *format, ...)
{
    WRITE_AT(o->headline, 0, format);
}

void outlook_suggest(struct outlook *o, const char *label, const char *command)
{
    for (size_t i = 0; i < o->n_actions; i++)
        if (strcmp(o->actions[i].command.text, command) == 0)
            return;
    if (o->n_actions == INCIDENT_ACTIONS_MAX)
        return;
    label_copy(o->actions[o->n_actions].label.text, label);
    o->actions[o->n_actions++].command = phrase_of("%s", command);
}
