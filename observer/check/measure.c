#include "check/measure.h"

#include "base/check.h"
#include "check/checker.h"
#include "check/measure_inner.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "timeline/schema/text.h"

#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_IN_MEASURE_MAX = 8, MEASURES_MAX = 200 };

void taking_unknown(struct taking *t, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    t->into->known = false;
    vsnprintf(t->into->sentence, sizeof t->into->sentence, format, args);
    va_end(args);
}

void taking_shows(struct taking *t, uint64_t ordinal)
{
    if (ordinal && t->into->n_events < MEASURED_EVENTS_MAX)
        t->into->events[t->into->n_events++] = ordinal;
}

void taking_sample(struct taking *t, double value, uint64_t ordinal)
{
    if (t->source->sample)
        t->source->sample(t->source->ctx, value, ordinal);
}

void taking_is(struct taking *t, double value, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    t->into->known = true;
    t->into->value = value;
    vsnprintf(t->into->sentence, sizeof t->into->sentence, format, args);
    va_end(args);
}

bool taking_step(const struct taking *t, uint64_t *at, struct entry *e)
{
    const struct measure_source *s = t->source;
    while (*at <= s->to && *at <= timeline_newest(s->timeline))
        if (timeline_get(s->timeline, (*at)++, e))
            return true;
    return false;
}

uint64_t taking_first(const struct taking *t)
{
    uint64_t oldest = timeline_oldest(t->source->timeline);
    return t->source->from > oldest ? t->source->from : oldest;
}

/* --- what events say --- */

bool taking_ends(const struct entry *e, uint32_t node, uint32_t *boot)
{
    if (e->node != 0 || e->head.body != ORRERY__EVENT__BODY_EXIT)
        return false;
    Orrery__Exit *m = orrery__exit__unpack(NULL, e->head.payload.len, e->head.payload.base);
    bool it = m && m->node == node;
    if (it)
        *boot = m->boot;
    if (m)
        orrery__exit__free_unpacked(m, NULL);
    return it;
}

bool taking_spawns(const struct entry *e, uint32_t node)
{
    if (e->node != 0 || e->head.body != ORRERY__EVENT__BODY_SPAWN)
        return false;
    Orrery__Spawn *m = orrery__spawn__unpack(NULL, e->head.payload.len, e->head.payload.base);
    bool it = m && m->node == node;
    if (m)
        orrery__spawn__free_unpacked(m, NULL);
    return it;
}

bool taking_trace_is(const struct taking *t, const struct entry *e, const char *type)
{
    if (e->node == 0 || e->head.body != ORRERY__EVENT__BODY_TRACE)
        return false;
    const struct schema_type *is_of = timeline_trace_type(t->source->timeline, e);
    return is_of && strcmp(schema_name(is_of), type) == 0;
}

uint32_t taking_node(const char *text)
{
    uint32_t node = 0;
    return text && node_parse(text, &node) ? node : 0;
}

bool taking_last_end(const struct taking *t, uint32_t node, struct entry *end, uint32_t *boot)
{
    struct entry e;
    bool found = false;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);)
        if (taking_ends(&e, node, boot)) {
            *end = e;
            found = true;
        }
    return found;
}

/* --- named events and patterns --- */

bool taking_named(struct taking *t, const char *name, struct entry *e)
{
    uint64_t ordinal = t->source->named ? t->source->named(t->source->ctx, name) : 0;
    if (ordinal && timeline_get(t->source->timeline, ordinal, e))
        return true;
    taking_unknown(t, "'%.60s' did not happen", name);
    return false;
}

static void between(struct taking *t)
{
    struct entry a, b;
    if (!taking_named(t, t->args[0], &a))
        return;
    uint64_t a_ns = a.head.mono_ns, a_ordinal = a.ordinal;
    if (!taking_named(t, t->args[1], &b))
        return;
    double ms = ((double)b.head.mono_ns - (double)a_ns) / 1e6;
    taking_shows(t, a_ordinal);
    taking_shows(t, b.ordinal);
    taking_is(t, ms, "%.0f ms passed between the two events", ms);
}

static uint64_t matching(struct taking *t, const char *pattern, bool show)
{
    uint64_t events[MEASURED_EVENTS_MAX] = {0};
    CHECK(t->source->matching);
    uint64_t n =
        t->source->matching(t->source->ctx, pattern, taking_first(t), t->source->to, events);
    for (uint64_t i = 0; show && i < n && i < MEASURED_EVENTS_MAX; i++)
        taking_shows(t, events[i]);
    return n;
}

static void count(struct taking *t)
{
    uint64_t n = matching(t, t->args[0], true);
    taking_is(t, (double)n, "matching events: %" PRIu64, n);
}

static void first(struct taking *t)
{
    struct entry e;
    if (matching(t, t->args[0], true) == 0 ||
        !timeline_get(t->source->timeline, t->into->events[0], &e)) {
        taking_unknown(t, "no event matched");
        return;
    }
    uint64_t it = e.head.mono_ns, at = taking_first(t);
    bool began = taking_step(t, &at, &e);
    double ms = began ? ((double)it - (double)e.head.mono_ns) / 1e6 : 0;
    taking_is(t, ms, "the first matching event came after %.0f ms", ms);
}

static void share(struct taking *t)
{
    uint64_t n = matching(t, t->args[0], true);
    uint64_t all = matching(t, t->args[1], false);
    if (all == 0)
        taking_unknown(t, "no event matched the pattern in 'of'");
    else
        taking_is(t, 100.0 * (double)n / (double)all, "%" PRIu64 " of %" PRIu64, n, all);
}

/* A number that the event of this name tells; the event is shown. */
static bool told(struct taking *t, const char *name, const char *path, struct entry *e,
                 double *value)
{
    if (!taking_named(t, name, e))
        return false;
    if (!measure_number(t->source->timeline, e, path, value)) {
        taking_unknown(t, "e%" PRIu64 " has no numeric field '%.60s'", e->ordinal, path);
        return false;
    }
    taking_shows(t, e->ordinal);
    return true;
}

static void field(struct taking *t)
{
    struct entry e;
    double value;
    if (told(t, t->args[0], t->args[1], &e, &value))
        taking_is(t, value, "e%" PRIu64 " reports %s = %.10g", e.ordinal, t->args[1], value);
}

static void ratio(struct taking *t)
{
    struct entry e;
    double of, to;
    if (!told(t, t->args[0], t->args[2], &e, &of) || !told(t, t->args[1], t->args[2], &e, &to))
        return;
    if (to < 0 || to > 0)
        taking_is(t, of / to, "%s: %.6g, %.4g times %.6g", t->args[2], of, of / to, to);
    else
        taking_unknown(t, "%s is 0 in the 'to' event, so there is no ratio", t->args[2]);
}

static void reading(struct taking *t)
{
    const struct measure_source *s = t->source;
    if (!s->reading || !s->reading(s->ctx, t->args[0], t->into))
        taking_unknown(t, "'%.60s' was not measured", t->args[0]);
}

static const struct schema_type *body_type(struct timeline *t, uint32_t body)
{
    const struct schema_type *event = schema_find(timeline_schema(t), "orrery.Event");
    struct schema_field f;
    for (uint32_t i = 0; event && schema_field(event, i, &f); i++)
        if (f.number == body)
            return f.message;
    return NULL;
}

static const struct schema_type *typed_body(struct timeline *t, const struct entry *e,
                                            struct bytes *body)
{
    bool traced = e->node != 0 && e->head.body == ORRERY__EVENT__BODY_TRACE;
    const struct schema_type *type = traced ? timeline_trace_type(t, e) : NULL;
    *body = type ? trace_body(e->head.payload) : e->head.payload;
    return type ? type : body_type(t, e->head.body);
}

bool measure_number(struct timeline *t, const struct entry *e, const char *path, double *value)
{
    struct bytes body;
    const struct schema_type *type = typed_body(t, e, &body);
    return type && schema_number(type, body, path, value);
}

bool measure_text(struct timeline *t, const struct entry *e, const char *path, struct buf *into)
{
    struct bytes body, text;
    const struct schema_type *type = typed_body(t, e, &body);
    if (!type || !schema_string(type, body, path, &text))
        return false;
    if (text_printable(text))
        buf_append(into, text);
    else
        text_put(text, into);
    buf_append(into, bytes_of("", 1));
    return true;
}

/* --- the table --- */

/* Those that suit any run; subjects have their own. */
static const struct measure measures[] = {
    {"between",
     "ms",
     {{"a", 'e', true, NULL}, {"b", 'e', true, NULL}},
     between,
     OF_WHAT_IS,
     "the time from one named event to another; negative if b came first"},
    {"count",
     "",
     {{"event", 'p', true, NULL}},
     count,
     OF_THE_SPAN,
     "the number of events that match a pattern"},
    {"first",
     "ms",
     {{"event", 'p', true, NULL}},
     first,
     OF_THE_SPAN,
     "the time until the first event that matches; no value if none does"},
    {"share",
     "%",
     {{"event", 'p', true, NULL}, {"of", 'p', true, NULL}},
     share,
     OF_THE_SPAN,
     "the number of events that match 'event', as a percentage of those that match 'of'"},
    {"field",
     "",
     {{"of", 'e', true, NULL}, {"name", 't', true, NULL}},
     field,
     OF_WHAT_IS,
     "the value of a numeric field of a named event"},
    {"ratio",
     "",
     {{"of", 'e', true, NULL}, {"to", 'e', true, NULL}, {"name", 't', true, NULL}},
     ratio,
     OF_WHAT_IS,
     "the ratio between the values of a numeric field in two named events"},
    {"reading",
     "",
     {{"of", 'r', true, NULL}},
     reading,
     OF_WHAT_IS,
     "an earlier reading, by its name"},
    {0},
};

/* The i-th there is, or NULL. */
static const struct measure *measure_at(size_t i)
{
    const struct measure *m = measures;
    for (size_t k = 0; m;) {
        for (; m->name; m++)
            if (i-- == 0)
                return m;
        while (subjects[k] && !subjects[k]->measures)
            k++;
        m = subjects[k] ? subjects[k++]->measures : NULL;
    }
    return NULL;
}

void measure_words(const struct subject *of, struct buf *into)
{
    static const char *const kinds[] = {
        ['n'] = "NODE",      ['w'] = "NODE|first|all", ['e'] = "EVENT", ['r'] = "READING",
        ['p'] = "'PATTERN'", ['l'] = "NODES",          ['t'] = "FIELD"};
    for (const struct measure *m = of ? of->measures : measures; m && m->name; m++) {
        buf_printf(into, "- `%s", m->name);
        for (const struct arg_rule *a = m->args; a->name; a++) {
            buf_printf(into, a->required ? " %s=" : " [%s=", a->name);
            for (size_t i = 0; a->words && a->words[i]; i++)
                buf_printf(into, "%s%s", i ? "|" : "", a->words[i]);
            buf_printf(into, "%s%s", a->words ? "" : kinds[(size_t)a->kind],
                       a->required ? "" : "]");
        }
        buf_printf(into, "`: %s%s%s%s\n", m->says, *m->unit ? " (" : "", m->unit,
                   *m->unit ? ")" : "");
    }
}

static const struct measure *find(const char *name, char *why, size_t why_size)
{
    const char *names[MEASURES_MAX];
    size_t all = 0;
    for (const struct measure *m; all < MEASURES_MAX && (m = measure_at(all)) != NULL; all++) {
        names[all] = m->name;
        if (strcmp(m->name, name) == 0)
            return m;
    }
    const char *near = nearest_word(name, names, all);
    if (near)
        snprintf(why, why_size, "there is no measure '%.40s': did you mean %s?", name, near);
    else
        snprintf(why, why_size,
                 wrap_format("there is no measure '%.40s'; 'orrery labs reference' lists them"),
                 name);
    return NULL;
}

static bool a_list(const char *text)
{
    struct node_list list;
    bool ok = node_list_parse(text, &list);
    if (ok)
        node_list_free(&list);
    return ok;
}

/* The place of a value among `words`; -1: it is none, and they are named. */
static int one_of(const char *const *words, const char *value, char *named, size_t size)
{
    size_t at = 0;
    for (int i = 0; words[i]; i++) {
        if (strcmp(words[i], value) == 0)
            return i;
        const char *between = i == 0 ? "" : words[i + 1] ? ", " : " or ";
        if (at < size)
            at += (size_t)snprintf(named + at, size - at, "%s%s", between, words[i]);
    }
    return -1;
}

static bool value_ok(const struct arg_rule *rule, const char *value, char *why, size_t why_size)
{
    const char *expected = NULL;
    char words[80];
    bool a_node = taking_node(value) > 0;
    if (rule->kind == 'n' && !a_node)
        expected = "a node, such as n3";
    else if (rule->kind == 'w' && !a_node && strcmp(value, "first") != 0 &&
             strcmp(value, "all") != 0)
        expected = "a node, first or all";
    else if (rule->kind == 'o' && one_of(rule->words, value, words, sizeof words) < 0)
        expected = words;
    else if (rule->kind == 'l' && !a_list(value))
        expected = "a list of nodes, such as n3 or n3,n4";
    else if (!*value)
        expected = "a value";
    if (expected)
        snprintf(why, why_size, "%s='%.60s': expected %s", rule->name, value, expected);
    return !expected;
}

static bool take_arg(const struct measure *m, const char *word, const char **args, char *why,
                     size_t why_size)
{
    size_t n = strcspn(word, "=");
    for (size_t i = 0; i < ARGS_MAX && m->args[i].name; i++) {
        if (strlen(m->args[i].name) != n || strncmp(m->args[i].name, word, n) != 0 || !word[n])
            continue;
        args[i] = word + n + 1;
        return value_ok(&m->args[i], args[i], why, why_size);
    }
    int at = snprintf(why, why_size, "invalid argument '%.60s': %s takes", word, m->name);
    for (size_t i = 0; i < ARGS_MAX && m->args[i].name && (size_t)at < why_size; i++)
        at += snprintf(why + at, why_size - (size_t)at, " %s=...", m->args[i].name);
    return false;
}

/* The words live in `memory`. */
static const struct measure *parse(const char *text, struct buf *memory, const char **args,
                                   char *why, size_t why_size)
{
    const char *words[WORDS_IN_MEASURE_MAX];
    int n = strlen(text) > MEASURE_TEXT_MAX
                ? -1
                : words_split(text, memory, words, WORDS_IN_MEASURE_MAX);
    if (n < 1) {
        snprintf(why, why_size,
                 "expected the name of a measure, followed by arguments such as of=n3");
        return NULL;
    }
    const struct measure *m = find(words[0], why, why_size);
    for (int i = 1; m && i < n; i++)
        if (!take_arg(m, words[i], args, why, why_size))
            return NULL;
    for (size_t i = 0; m && i < ARGS_MAX && m->args[i].name; i++)
        if (m->args[i].required && !args[i]) {
            snprintf(why, why_size, "%s needs %s=...", m->name, m->args[i].name);
            return NULL;
        }
    return m;
}

bool measure_read(const char *text,
                  bool (*each)(void *ctx, char kind, const char *value, char *why, size_t why_size),
                  void *ctx, char *why, size_t why_size)
{
    struct buf memory = {0};
    const char *args[ARGS_MAX] = {0};
    const struct measure *m = parse(text, &memory, args, why, why_size);
    bool ok = m != NULL;
    for (size_t i = 0; ok && each && i < ARGS_MAX && m->args[i].name; i++) {
        char kind = m->args[i].kind;
        uint32_t node;
        if (!args[i] || kind == 'o' || kind == 't' || kind == 'l' ||
            (kind == 'w' && !node_parse(args[i], &node)))
            continue;
        ok = each(ctx, kind == 'w' ? 'n' : kind, args[i], why, why_size);
    }
    buf_free(&memory);
    return ok;
}

/* Events that the measure rests on. */
static bool missing(const struct taking *t, const struct measure *m)
{
    struct timeline *timeline = t->source->timeline;
    struct entry e;
    uint64_t at = m->rests == OF_THE_LIFE ? timeline_oldest(timeline) : taking_first(t);
    if (m->rests == OF_WHAT_IS || timeline_holes(timeline) == 0)
        return false;
    while (taking_step(t, &at, &e))
        if (e.node == 0 && e.head.body == ORRERY__EVENT__BODY_HOLE)
            return true;
    return false;
}

void measure_take(const char *text, const struct measure_source *source, struct measured *into)
{
    struct buf memory = {0};
    struct taking t = {.source = source, .into = into};
    *into = (struct measured){.unit = ""};
    const struct measure *m = parse(text, &memory, t.args, into->sentence, sizeof into->sentence);
    if (m) {
        into->unit = m->unit;
        m->take(&t);
        if (into->known && missing(&t, m))
            taking_unknown(&t, "events that could change the result are missing");
    }
    buf_free(&memory);
}
