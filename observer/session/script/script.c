#include "session/script/script.h"

#include "base/check.h"
#include "base/must.h"
#include "base/sort.h"
#include "cluster/units.h"

#include <ctype.h>
#include <inttypes.h>
#include <math.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NODES_MAX = 65535, SETTLING_MS = 30000, SETTLING_TIMEOUTS = 4 };

static const char name_letters[] =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

struct parser {
    struct run_script *script;
    uint32_t line;
    size_t n_flag_items; /* While the text is read, these are the first of the script's items. */
    size_t steps_room, step_bytes;
    char *why;
    size_t why_size;
};

bool run_script_blame(const struct run_script *script, uint32_t line, char *why, size_t why_size)
{
    char *sentence = must_copy(why);
    if (line)
        (void)snprintf(why, why_size, "%s:%" PRIu32 ": %s", script->path, line, sentence);
    free(sentence);
    return false;
}

__attribute__((format(printf, 2, 3))) static bool refuse(const struct parser *p, const char *format,
                                                         ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(p->why, p->why_size, format, args);
    va_end(args);
    return run_script_blame(p->script, p->line, p->why, p->why_size);
}

void run_script_flags_add(struct run_script_flags *flags, enum run_script_item_kind kind,
                          const char *const *texts, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        CHECK(flags->n_items < RUN_SCRIPT_ITEMS_MAX);
        flags->items[flags->n_items].kind = kind;
        flags->items[flags->n_items++].text = texts[i];
    }
}

static bool add_item(const struct parser *p, enum run_script_item_kind kind, const char *text)
{
    struct run_script *s = p->script;
    if (kind != ITEM_BUG && (*text == '=' || !strchr(text, '=')))
        return refuse(p, "'%.60s' must have the form NAME=VALUE", text);
    if (s->n_items == RUN_SCRIPT_ITEMS_MAX)
        return refuse(p, "a script can have at most %d settings, bugs and variables",
                      RUN_SCRIPT_ITEMS_MAX);
    s->items = must_grow(s->items, s->n_items, s->n_items + 1, sizeof *s->items);
    s->items[s->n_items++] =
        (struct run_script_item){.kind = kind, .text = must_copy(text), .line = p->line};
    return true;
}

/* --- variables and comments --- */

/* Returns the value from the last flag that gives one, or else from the latest `var:` line. */
static const char *use_variable(const struct parser *p, struct bytes name)
{
    const struct run_script_item *found = NULL;
    for (size_t i = 0; i < p->script->n_items; i++) {
        struct run_script_item *item = &p->script->items[i];
        if (item->kind < ITEM_VARIABLE ||
            !bytes_equal(name, bytes_of(item->text, strcspn(item->text, "="))))
            continue;
        item->used = true;
        if (!found || found->line || !item->line)
            found = item;
    }
    return found ? found->text + name.len + 1 : NULL;
}

/* `at` points to "$name" or "${name}". Returns what follows it, or NULL. */
static const char *expand_variable(const struct parser *p, const char *at, struct buf *into)
{
    const bool braces = at[1] == '{';
    const char *name = at + 1 + braces;
    const int length = (int)strspn(name, name_letters);
    const char *value = use_variable(p, bytes_of(name, (size_t)length));
    if (braces && name[length] != '}')
        refuse(p, "'${%.*s' lacks its closing brace", length, name);
    else if (!value)
        refuse(p, "$%.*s has no value; add 'var: %.*s=VALUE' above this line, or use --var", length,
               name, length, name);
    else if (into->len + strlen(value) > RUN_SCRIPT_BYTES_MAX)
        refuse(p, "this line is too long with the values of its variables");
    else {
        buf_append(into, bytes_str(value));
        return name + length + braces;
    }
    return NULL;
}

/* Replaces variables and drops the comment. As in a shell, single quotes protect '$' and '#'. */
static bool expand_line(const struct parser *p, const char *line, struct buf *into)
{
    char quote = 0; /* '$' stands for the quotes of $'...', which allow escapes. */
    for (const char *at = line; *at;) {
        size_t n = 1;
        if (!quote && *at == '#' && (at == line || isspace((unsigned char)at[-1])))
            break;
        if (*at == '\\' && quote != '\'' && at[1]) {
            n = 2;
        } else if (quote == '\'' || quote == '$') {
            quote = *at == '\'' ? 0 : quote;
        } else if (*at == '$' && (at[1] == '{' || isalpha((unsigned char)at[1]))) {
            at = expand_variable(p, at, into);
            if (!at)
                return false;
            continue;
        } else if (!quote && *at == '$' && at[1] == '\'') {
            quote = '$';
            n = 2;
        } else if (*at == '"' || (!quote && *at == '\'')) {
            quote = quote ? 0 : *at;
        }
        buf_append(into, bytes_of(at, n));
        at += n;
    }
    while (into->len > 0 && isspace(into->base[into->len - 1]))
        into->len--;
    buf_append(into, bytes_of("", 1));
    return true;
}

/* --- the header --- */

static bool read_count(const struct parser *p, const char *text, uint64_t most, uint64_t *into)
{
    if (!whole_parse(text, into) || *into == 0)
        return refuse(p, "'%.60s' is not a whole number of 1 or more", text);
    return *into <= most || refuse(p, "%s is too large; the limit is %" PRIu64, text, most);
}

static bool read_time(const struct parser *p, const char *text, uint64_t *into)
{
    double ns;
    if (!duration_parse(text, &ns) || ns < 0)
        return refuse(p, "'%.60s' is not a time; write a number and its unit, as in 200ms or 5s",
                      text);
    *into = (uint64_t)llround(ns);
    return true;
}

static bool read_answer(const struct parser *p, const char *text, bool *into)
{
    *into = strcmp(text, "yes") == 0;
    return *into || strcmp(text, "no") == 0 || refuse(p, "write yes or no, not '%.60s'", text);
}

static bool read_setup(const struct parser *p, const char *text)
{
    struct buf *setup = &p->script->setup;
    buf_clear(setup);
    buf_reserve(setup, strlen(text) + 1);
    p->script->setup_line = p->line;
    return sodium_base642bin(setup->base, setup->cap, text, strlen(text), NULL, &setup->len, NULL,
                             sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0 ||
           refuse(p, "the setup is damaged; export the script again");
}

enum key { SET, BUG, VAR, PROTOCOL, NODES, SEED, EDITION, DURATION, SLOW, REAL, SETUP, KEYS };
static const char *const keys[KEYS] = {"set",   "bug",           "var",     "protocol",
                                       "nodes", "seed",          "edition", "duration",
                                       "slow",  "from-real-run", "setup"};

static bool read_value(const struct parser *p, enum key key, const char *value)
{
    struct run_script *s = p->script;
    switch (key) {
    case SET:
        return add_item(p, ITEM_SETTING, value);
    case BUG:
        return add_item(p, ITEM_BUG, value);
    case VAR:
        return add_item(p, ITEM_VARIABLE, value);
    case PROTOCOL:
        free(s->protocol);
        s->protocol = must_copy(value);
        s->protocol_line = p->line;
        return true;
    case NODES:
        s->nodes_line = p->line;
        return read_count(p, value, NODES_MAX, &s->nodes);
    case SEED:
        return read_count(p, value, UINT64_MAX, &s->seed);
    case EDITION:
        return read_count(p, value, UINT32_MAX, &s->edition);
    case DURATION:
        return read_time(p, value, &s->duration_ns) &&
               (s->duration_ns > 0 || refuse(p, "the duration must be more than 0"));
    case SLOW:
        return read_answer(p, value, &s->slow);
    case REAL:
        return read_answer(p, value, &s->from_real_run);
    case SETUP:
    case KEYS:
        break;
    }
    return read_setup(p, value);
}

static bool read_header(const struct parser *p, const char *name, const char *rest)
{
    enum key key = SET;
    while (key < KEYS && strcmp(keys[key], name) != 0)
        key++;
    if (key == KEYS)
        return refuse(p,
                      "the header has no key '%.40s'; use protocol, nodes, set, bug, var, seed, "
                      "edition, duration or slow",
                      name);
    struct buf memory = {0};
    const char *words[RUN_SCRIPT_WORDS_MAX];
    const int n = words_split(rest, &memory, words, RUN_SCRIPT_WORDS_MAX);
    bool ok = n == 1 || (n > 1 && key <= VAR);
    if (n < 0)
        refuse(p, "this line has an unclosed quote or too many values");
    else if (!ok)
        refuse(p, "'%s:' needs %s, but has %d", name, key <= VAR ? "a value" : "one value", n);
    for (int i = 0; ok && i < n; i++)
        ok = read_value(p, key, words[i]);
    buf_free(&memory);
    return ok;
}

/* --- the lines --- */

static bool read_step(struct parser *p, const char *time, const char *command)
{
    struct run_script *s = p->script;
    uint64_t ns = 0;
    if (isalpha((unsigned char)*time))
        return refuse(p,
                      "a line starts with a time, as in '5s kill n2', or with a key and a colon, "
                      "as in 'nodes: 5', but not with '%.40s'",
                      time);
    if (!read_time(p, time, &ns))
        return false;
    if (!*command)
        return refuse(p, "a command must follow the time, as in '%s kill n2'", time);
    p->step_bytes += strlen(command);
    if (p->step_bytes > RUN_SCRIPT_BYTES_MAX)
        return refuse(p, "the script is too long with the values of its variables");
    if (s->n_steps == p->steps_room) {
        p->steps_room = 2 * p->steps_room + 16;
        s->steps = must_grow(s->steps, s->n_steps, p->steps_room, sizeof *s->steps);
    }
    s->steps[s->n_steps++] = (struct run_script_step){ns, must_copy(command), p->line};
    return true;
}

static bool read_line(struct parser *p, struct bytes text)
{
    struct buf raw = {0}, line = {0};
    buf_append(&raw, text);
    buf_append(&raw, bytes_of("", 1));
    bool ok = expand_line(p, (const char *)raw.base, &line);
    char *first = ok ? (char *)line.base + strspn((char *)line.base, " \t") : NULL;
    if (first && *first) {
        char *rest = first + strcspn(first, isalpha((unsigned char)*first) ? ": \t" : " \t");
        const bool is_header = *rest == ':';
        if (*rest)
            *rest++ = 0;
        rest += strspn(rest, " \t");
        ok = is_header ? read_header(p, first, rest) : read_step(p, first, rest);
    }
    buf_free(&raw);
    buf_free(&line);
    return ok;
}

static bool read_lines(struct parser *p, struct bytes text)
{
    if (text.len > 0 && memchr(text.base, 0, text.len)) {
        p->line = 1;
        return refuse(p, "this is not a text file; to turn a recording into a script, export it "
                         "with --to script");
    }
    for (size_t at = 0, end; at < text.len; at = end + 1) {
        for (end = at; end < text.len && text.base[end] != '\n' && text.base[end] != '\r';)
            end++;
        p->line++;
        if (!read_line(p, bytes_of(text.base + at, end - at)))
            return false;
        end += end + 1 < text.len && text.base[end] == '\r' && text.base[end + 1] == '\n';
    }
    p->line = 0;
    return true;
}

/* --- what follows from the whole text --- */

static int by_time(const void *a, const void *b, void *ctx)
{
    const struct run_script_step *x = a, *y = b;
    (void)ctx;
    return (x->ns > y->ns) - (x->ns < y->ns);
}

static int flags_last(const void *a, const void *b, void *ctx)
{
    const struct run_script_item *x = a, *y = b;
    (void)ctx;
    return (x->line == 0) - (y->line == 0);
}

/* Returns the value of a setting such as "timeout_ms=5000" in nanoseconds, or 0 for other text. */
static double timeout_in(const char *word)
{
    const char *unit = strstr(word, "_ms=");
    uint64_t ms;
    return unit && whole_parse(unit + strlen("_ms="), &ms) && ms <= UINT32_MAX ? (double)ms * 1e6
                                                                               : 0;
}

/* Leaves time for the last fault to end, and for even the longest timeout to expire. */
static uint64_t default_duration(const struct run_script *s)
{
    double last = 0, timeout = 0, lasts;
    struct buf memory = {0};
    for (size_t i = 0; i < s->n_items; i++)
        if (s->items[i].kind == ITEM_SETTING)
            timeout = fmax(timeout, timeout_in(s->items[i].text));
    for (const struct run_script_step *step = s->steps; step < s->steps + s->n_steps; step++) {
        const char *words[RUN_SCRIPT_WORDS_MAX];
        const int n = words_split(step->command, &memory, words, RUN_SCRIPT_WORDS_MAX);
        last = fmax(last, (double)step->ns);
        for (int i = 1; i < n; i++) {
            const char *length = strcmp(words[i - 1], "--for") == 0    ? words[i]
                                 : strncmp(words[i], "--for=", 6) == 0 ? words[i] + 6
                                                                       : "";
            if (duration_parse(length, &lasts))
                last = fmax(last, (double)step->ns + lasts);
            timeout = fmax(timeout, timeout_in(words[i]));
        }
    }
    buf_free(&memory);
    return (uint64_t)(last + fmax(SETTLING_MS * 1e6, SETTLING_TIMEOUTS * timeout));
}

/* Returns whether a `var:` line has the same name as this item. */
static bool is_declared(const struct run_script *s, const struct run_script_item *item)
{
    for (const struct run_script_item *other = s->items; other < s->items + s->n_items; other++)
        if (other->kind == ITEM_VARIABLE && other->line &&
            strncmp(other->text, item->text, strcspn(item->text, "=") + 1) == 0)
            return true;
    return false;
}

static bool apply_flags(struct parser *p, const struct run_script_flags *flags)
{
    struct run_script *s = p->script;
    for (struct run_script_item *item = s->items; item < s->items + p->n_flag_items; item++) {
        if (item->kind == ITEM_VARIED)
            item->kind = item->used || is_declared(s, item) ? ITEM_VARIABLE : ITEM_SETTING;
        if (item->kind == ITEM_VARIABLE && !item->used)
            return refuse(p, "%s does not use the variable $%.*s", s->path,
                          (int)strcspn(item->text, "="), item->text);
    }
    sort_stable(s->items, s->n_items, sizeof *s->items, flags_last, NULL);
    if (flags->protocol) {
        free(s->protocol);
        s->protocol = must_copy(flags->protocol);
        s->protocol_line = 0;
    }
    if (flags->nodes > NODES_MAX)
        return refuse(p, "a cluster can have at most %d nodes", NODES_MAX);
    s->nodes_line = flags->nodes ? 0 : s->nodes_line;
    s->nodes = flags->nodes ? flags->nodes : s->nodes;
    s->seed = flags->seed ? flags->seed : s->seed;
    s->slow = s->slow || flags->slow;
    s->duration_ns = flags->duration_ns ? flags->duration_ns : s->duration_ns;
    return true;
}

bool run_script_parse(struct run_script *script, const char *path, struct bytes text,
                      const struct run_script_flags *flags, char *why, size_t why_size)
{
    struct parser p = {
        .script = script, .n_flag_items = flags->n_items, .why = why, .why_size = why_size};
    *script = (struct run_script){.path = path,
                                  .items = must_alloc(1, sizeof *script->items),
                                  .steps = must_alloc(1, sizeof *script->steps)};
    for (size_t i = 0; i < flags->n_items; i++)
        if (!add_item(&p, flags->items[i].kind, flags->items[i].text))
            return false;
    if (!read_lines(&p, text) || !apply_flags(&p, flags))
        return false;
    sort_stable(script->steps, script->n_steps, sizeof *script->steps, by_time, NULL);
    script->has_duration = script->duration_ns > 0;
    if (!script->has_duration)
        script->duration_ns = default_duration(script);
    const struct run_script_step *last =
        script->n_steps ? &script->steps[script->n_steps - 1] : NULL;
    if (!last || last->ns <= script->duration_ns)
        return true;
    p.line = last->line;
    return refuse(&p, "this command comes after the end of the run; remove it, or raise %s",
                  flags->duration_ns ? "--for" : "the duration");
}

void run_script_free(struct run_script *script)
{
    for (size_t i = 0; i < script->n_items; i++)
        free(script->items[i].text);
    for (size_t i = 0; i < script->n_steps; i++)
        free(script->steps[i].command);
    free(script->items);
    free(script->steps);
    free(script->protocol);
    buf_free(&script->setup);
    *script = (struct run_script){0};
}
