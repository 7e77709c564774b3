/* Lints names, patterns, expected events and commands. */
#include "lab/catalog/lint_internal.h"

#include "cluster/command.h"
#include "lab/engine/expected_events.h"
#include "timeline/pattern/pattern.h"

#include <stdio.h>
#include <string.h>

enum { WORDS_A_LINE_MAX = 64 };

bool lint_is_defined(const struct lint *l, const char *name, enum known_as as)
{
    for (size_t i = 0; i < l->n_known; i++)
        if (strcmp(l->known[i], name) == 0 && l->as[i] >= as)
            return true;
    return false;
}

void lint_define(struct lint *l, const char *name, enum known_as as, const char *event)
{
    size_t i = 0;
    while (i < l->n_known && (strcmp(l->known[i], name) != 0 || l->as[i] != as))
        i++;
    if (i == NAMES_KNOWN_MAX)
        return;
    l->n_known += i == l->n_known;
    snprintf(l->known[i], BINDING_NAME_MAX, "%s", name);
    l->as[i] = as;
    l->events[i] = event;
}

static bool find_field(const struct schema_type *t, const char *name, size_t len,
                       struct schema_field *f)
{
    for (uint32_t i = 0; t && schema_field(t, i, f); i++)
        if (strlen(f->name) == len && strncmp(f->name, name, len) == 0)
            return true;
    return false;
}

/* Returns the protobuf type of the events that the pattern matches, or NULL. */
static const struct schema_type *find_pattern_type(const struct lint *l, const char *pattern)
{
    struct schema_field f;
    char kind[80];
    snprintf(kind, sizeof kind, "%.*s", (int)strcspn(pattern, " "), pattern);
    if (!l->words.schema)
        return NULL;
    if (strchr(kind, '.'))
        return schema_find(l->words.schema, kind);
    const struct schema_type *event = schema_find(l->words.schema, "orrery.Event");
    return find_field(event, kind, strlen(kind), &f) ? f.message : NULL;
}

static bool has_field(const struct schema_type *t, const char *path)
{
    /* Protobuf's numbers for these field types, from descriptor.proto. */
    enum { GROUP = 10, MESSAGE = 11 };
    struct schema_field f;
    size_t len = strcspn(path, ".");
    if (!find_field(t, path, len, &f))
        return false;
    path += len;
    size_t digits = *path ? strspn(path + 1, "0123456789") : 0;
    if (f.repeated != (digits > 0))
        return false;
    path += digits ? digits + 1 : 0;
    if (f.type == MESSAGE)
        return *path == '.' && has_field(f.message, path + 1);
    return !*path && f.type != GROUP;
}

bool lint_field_ok(const struct lint *l, const char *name, const char *field, char *why,
                   size_t why_size)
{
    const struct schema_type *type = NULL;
    struct schema_field f;
    for (size_t i = 0; i < l->n_known; i++)
        if (strcmp(l->known[i], name) == 0 && l->events[i])
            type = find_pattern_type(l, l->events[i]);
    if (!*field || !type || has_field(type, field))
        return true;
    int n = snprintf(why, why_size, "{%s.%s}: %s has no field of that name; its fields are", name,
                     field, schema_name(type));
    for (uint32_t i = 0; schema_field(type, i, &f) && (size_t)n < why_size; i++)
        n += snprintf(why + n, why_size - (size_t)n, "%s %s", i ? "," : "", f.name);
    return false;
}

static bool require_defined_variable(void *ctx, const char *name)
{
    struct lint *l = ctx;
    if (lint_is_defined(l, name, KNOWN_VALUE))
        return true;
    lab_fault(l->file, l->at, "$%s is not defined yet: expected a name from an earlier catch",
              name);
    return false;
}

/* Reports a {name} that should be $name. Returns true if it found one. */
static bool report_caption_syntax(struct lint *l, const char *text)
{
    char name[BINDING_NAME_MAX];
    for (const char *at = strchr(text, '{'); at; at = strchr(at + 1, '{')) {
        size_t n = binding_name_length(at + 1);
        snprintf(name, sizeof name, "%.*s", (int)n, at + 1);
        if (at[n + 1] != '}' || !lint_is_defined(l, name, KNOWN_EVENT))
            continue;
        lab_fault(l->file, text, "{%s} works only in captions: in commands and patterns, write $%s",
                  name, name);
        return true;
    }
    return false;
}

bool lint_substitute_names(struct lint *l, const char *text, struct buf *into)
{
    l->at = text;
    buf_clear(into);
    if (report_caption_syntax(l, text) || !dollars_each(text, require_defined_variable, l))
        return false;
    while (*text) {
        size_t n = strcspn(text, "$");
        buf_append(into, bytes_of(text, n));
        text += n;
        if (!*text)
            break;
        n = binding_name_length(++text);
        lint_sample_value(l, bytes_of(text, n), into);
        text += n;
    }
    buf_append(into, bytes_of("", 1));
    return true;
}

/* Returns whether the pattern is valid for at least one group of nodes. */
bool lint_pattern_ok(const struct lint *l, const char *text, char *why, size_t why_size)
{
    struct pattern_meaning means[CLUSTER_GROUPS_MAX] = {0};
    const struct vocabulary *v = &l->words;
    bool ok =
        v->n == 0 || pattern_compile_each(text, v->schema, (const Orrery__Start *const *)v->starts,
                                          v->n, means, why, why_size);
    for (size_t i = 0; i < v->n; i++)
        buf_free(&means[i].packed);
    return ok;
}

void lint_pattern(struct lint *l, const void *at, const char *text)
{
    struct buf filled = {0};
    char why[600];
    lint_forbid_reader_text(l, text);
    if (lint_substitute_names(l, text, &filled) &&
        !lint_pattern_ok(l, (const char *)filled.base, why, sizeof why))
        lab_fault(l->file, at, "%s", why);
    buf_free(&filled);
}

static void lint_expected_event(struct lint *l, const Orrery__Clue *clue)
{
    char name[BINDING_NAME_MAX], field[64];
    if (!*clue->event)
        lab_fault(l->file, clue,
                  "event is missing: expected a pattern, such as \"receive Beat node=n1\"");
    else
        lint_pattern(l, clue->event, clue->event);
    lint_only(l, clue->only, clue->n_only);
    if (*clue->unless)
        lint_pattern(l, clue->unless, clue->unless);
    if (*clue->after && strcmp(clue->after, "start") != 0 && strcmp(clue->after, "run") != 0 &&
        !lint_is_defined(l, clue->after, KNOWN_EVENT))
        lab_fault(l->file, clue->after,
                  "no earlier event is named '%.40s': expected the name of an event, start, or run",
                  clue->after);
    if (*clue->after && *clue->unless)
        lab_fault(l->file, clue->unless,
                  "unless and after cannot be combined, because unless refers to the previous "
                  "event in the list: remove one of them");
    if (clue->count > EXPECTED_COUNT_MAX)
        lab_fault(l->file, &clue->count, "count is %u: the limit is %d", clue->count,
                  EXPECTED_COUNT_MAX);
    if (*clue->count_from && !lint_is_defined(l, clue->count_from, KNOWN_VALUE))
        lab_fault(l->file, clue->count_from, "no earlier value is named '%.40s'", clue->count_from);
    if (*clue->as && !binding_name_ok(clue->as))
        lab_fault(l->file, clue->as, "'%.40s' is not a valid name: use letters, digits and _",
                  clue->as);
    else if (*clue->as)
        lint_define(l, clue->as, KNOWN_EVENT, clue->event);
    for (size_t i = 0; i < clue->n_catch_; i++)
        if (!catch_read(clue->catch_[i], name, field))
            lab_fault(l->file, clue->catch_[i],
                      "invalid catch '%.60s': expected NAME = FIELD, such as \"x = peer\"",
                      clue->catch_[i]);
        else
            lint_define(l, name, KNOWN_VALUE, NULL);
    lint_lines(l, clue->then, clue->n_then);
}

void lint_expected_events(struct lint *l, const void *of, Orrery__Clue *const *clues, size_t n)
{
    if (n > EXPECTED_EVENTS_MAX)
        lab_fault(l->file, of, "this list has %zu expected events: the limit is %d", n,
                  EXPECTED_EVENTS_MAX);
    for (size_t i = 0; i < n; i++)
        lint_expected_event(l, clues[i]);
}

static void lint_nodes(struct lint *l, const void *at, const char *line, const Orrery__Command *c)
{
    size_t n;
    const uint32_t *nodes = command_nodes(c, &n);
    for (size_t i = 0; i < n; i++)
        if (nodes[i] > l->nodes) {
            lab_fault(l->file, at, "'%.60s' refers to n%u, but the lab has %u node%s", line,
                      nodes[i], l->nodes, l->nodes == 1 ? "" : "s");
            return;
        }
}

/* Returns false for commands that add nodes or change the pace, which only the user may do. */
static bool is_allowed_in_lab(const Orrery__Command *c)
{
    return c->verb_case != ORRERY__COMMAND__VERB_ADD && c->verb_case != ORRERY__COMMAND__VERB_PACE;
}

/* The leader is known only at run time, so n1 stands in for it. A partition that names one side
 * asks for all nodes. */
static bool find_sample_role(void *ctx, const char *role, struct node_list *into, char *why,
                             size_t why_size)
{
    const struct lint *l = ctx;
    char all[24];
    (void)snprintf(all, sizeof all, "n1-n%u", l->nodes);
    (void)snprintf(why, why_size, "a lab cannot use the role '%.40s'", role);
    if (strcmp(role, "all") == 0)
        return node_list_parse(all, into);
    return strcmp(role, "leader") == 0 && node_list_parse("n1", into);
}

void lint_line(struct lint *l, const void *at, const char *line)
{
    struct buf filled = {0}, memory = {0};
    const char *words[WORDS_A_LINE_MAX];
    char why[400];
    if (!lint_substitute_names(l, line, &filled))
        return;
    int n = words_split((const char *)filled.base, &memory, words, WORDS_A_LINE_MAX);
    const struct role_finder finder = {find_sample_role, l};
    const bool is_partition = n > 0 && strcmp(command_original(words[0]), "cut") == 0;
    const struct role_finder *roles = is_partition || strstr(line, " leader") ? &finder : NULL;
    Orrery__Command *c =
        n > 0 ? command_parse_roles(words, (size_t)n, roles, why, sizeof why) : NULL;
    if (n <= 0)
        lab_fault(l->file, at, "'%.60s' is not a valid command line", line);
    else if (!c)
        lab_fault(l->file, at, "%s", why);
    else if (!is_allowed_in_lab(c))
        lab_fault(
            l->file, at,
            "a lab cannot use '%s', because the user controls the number of nodes and the pace",
            words[0]);
    else
        lint_nodes(l, at, line, c);
    if (c && c->verb_case == ORRERY__COMMAND__VERB_BREAK && c->break_->pattern)
        lint_pattern(l, at, c->break_->pattern);
    if (c)
        orrery__command__free_unpacked(c, NULL);
    buf_free(&filled);
    buf_free(&memory);
}

void lint_lines(struct lint *l, char *const *lines, size_t n)
{
    for (size_t i = 0; i < n; i++)
        lint_line(l, lines[i], lines[i]);
}

void lint_only(struct lint *l, char *const *only, size_t n)
{
    if (n > 0 && !l->file->is_figure)
        lab_fault(l->file, only[0],
                  "only a guide's figure can have the key 'only': use if instead");
}

void lint_require(struct lint *l, const void *of, const char *text, const char *what)
{
    if (!*text)
        lab_fault(l->file, of, "%s is missing", what);
}
