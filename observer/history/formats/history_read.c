#include "history/formats/history_read.h"

#include "history/formats/history_inner.h"
#include "history/formats/source.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The names that --model accepts. Among models with the same `family`, each supports all operations
 * of those before it in enum history_model. */
static const struct {
    const char *name;
    enum history_model model;
    int family;
} models[] = {
    {"unknown", MODEL_UNKNOWN, 0},
    {"register", MODEL_REGISTER, 1},
    {"cas", MODEL_CAS, 1},
    {"kv", MODEL_KV, 1},
    {"queue", MODEL_QUEUE, 2},
    {"unordered-queue", MODEL_UNORDERED_QUEUE, 2},
    {"mutex", MODEL_MUTEX, 3},
    {"list-append", MODEL_LIST_APPEND, 4},
    {"rw-register", MODEL_RW_REGISTER, 5},
    {"bank", MODEL_BANK, 6},
    {"log", MODEL_LOG, 7},
    /* The names that the Knossos checker uses for these models. */
    {"cas-register", MODEL_CAS, 1},
    {"multi-register", MODEL_KV, 1},
    {"fifo-queue", MODEL_QUEUE, 2},
    /* Aliases from Jepsen and Maelstrom. */
    {"kafka", MODEL_LOG, 7},
    {"lin-kv", MODEL_CAS, 1},
    {"txn-list-append", MODEL_LIST_APPEND, 4},
    {"txn-rw-register", MODEL_RW_REGISTER, 5},
};

const char *history_model_name(enum history_model m)
{
    return models[m].name;
}

bool history_model_parse(const char *text, enum history_model *m)
{
    for (size_t i = MODEL_REGISTER; i < sizeof models / sizeof models[0]; i++)
        if (strcmp(text, models[i].name) == 0) {
            *m = models[i].model;
            return true;
        }
    return false;
}

bool history_model_has(enum history_model m, enum history_model less)
{
    return models[m].family == models[less].family && less <= m;
}

bool history_parse_error(struct history_reader *r, const char *format, ...)
{
    char what[220];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(what, sizeof what, format, args);
    va_end(args);
    (void)snprintf(r->why, r->why_size, "line %u: %s", r->line, what);
    return false;
}

enum edn_kind entry_value_kind(const struct history_reader *r, uint32_t value)
{
    return value ? r->edn.values[value].kind : EDN_NIL;
}

/* Reads one value and reports any syntax error. */
static bool read_edn_value(struct history_reader *r, uint32_t *value)
{
    *value = edn_read(&r->edn);
    if (!*value)
        r->line = r->edn.line;
    return *value || history_parse_error(r, "%s", r->edn.fault);
}

/* --- Entries as maps or vectors --- */

static bool split_entry(const struct edn *e, uint32_t all, struct history_entry *s)
{
    *s = (struct history_entry){0};
    if (e->values[all].kind == EDN_MAP) {
        *s = (struct history_entry){edn_get(e, all, "process"),
                                    edn_get(e, all, "type"),
                                    edn_get(e, all, "f"),
                                    edn_get(e, all, "key"),
                                    edn_get(e, all, "value"),
                                    edn_get(e, all, "time"),
                                    all};
        return true;
    }
    if (e->values[all].kind != EDN_VECTOR || e->values[all].n < 3)
        return false;
    s->process = edn_child(e, all, 0);
    s->type = edn_child(e, all, 1);
    s->f = edn_child(e, all, 2);
    s->value = edn_child(e, all, 3);
    return true;
}

/* Returns whether the entry at `from` failed to parse only because the file is truncated. If more
 * entries follow it, the cause is an unclosed bracket instead. */
static bool is_truncated_entry(const struct history_reader *r, size_t from)
{
    const struct edn *e = &r->edn;
    bool line_begins = false;
    if (e->at < e->in.len || r->history->operations.n == 0)
        return false;
    for (size_t i = from + 1; i < e->in.len; i++) {
        uint8_t c = e->in.base[i];
        if (line_begins && (c == e->in.base[from] || c == '#'))
            return false;
        line_begins = c == '\n' || (line_begins && c <= ' ');
    }
    return true;
}

static bool read_entry(struct history_reader *r)
{
    uint32_t all, line = r->line;
    struct history_entry s;
    size_t from = r->edn.at;
    edn_forget(&r->edn);
    if (!read_edn_value(r, &all)) {
        r->history->cut = is_truncated_entry(r, from) ? line : 0;
        r->line = r->edn.at < r->edn.in.len ? r->line : line;
        return r->history->cut || history_parse_error(r, "%s", r->edn.fault);
    }
    if (!split_entry(&r->edn, all, &s))
        return history_parse_error(
            r, "expected an operation such as {:process 0, :type :invoke, :f :read, "
               ":value nil}, or a Jepsen log");
    const uint32_t clients = r->history->clients.n;
    if (!r->visit(r, &s))
        return false;
    if (r->visit == history_add_entry)
        times_add_entry(r, &s, from, r->history->clients.n > clients);
    return true;
}

/* Returns whether the bracket encloses a list of entries, rather than the fields of one entry. */
static bool opens_entry_list(struct edn *e)
{
    size_t at = e->at++;
    uint32_t line = e->line;
    bool lines = !edn_more(e) || strchr("{[(#])", (char)e->in.base[e->at]);
    e->at = at;
    e->line = line;
    return lines;
}

static bool read_edn(struct history_reader *r)
{
    struct edn *e = &r->edn;
    char close = 0; /* The closing bracket of the enclosing list, if there is one. */
    while (edn_more(e) && edn_tags(e)) {
        char c = (char)e->in.base[e->at];
        r->line = e->line;
        if (close && c == close) {
            close = 0;
            e->at++;
        } else if (!close && (c == '[' || c == '(') && opens_entry_list(e)) {
            close = c == '[' ? ']' : ')';
            e->at++;
        } else if (!read_entry(r)) {
            return false;
        }
    }
    if (r->history->cut || (!close && !*e->fault))
        return true;
    if (e->at < e->in.len || r->history->operations.n == 0)
        return history_parse_error(r, "%s", *e->fault ? e->fault : "a bracket is not closed");
    /* The file ends after an EDN tag or before its final closing bracket, so mark the history as
     * truncated. */
    r->history->cut = e->line;
    return true;
}

/* --- Jepsen's log files --- */

static bool is_blank(uint8_t c)
{
    return c == ' ' || c == '\t';
}

static size_t skip_blanks(struct bytes line, size_t at)
{
    while (at < line.len && is_blank(line.base[at]))
        at++;
    return at;
}

/* Returns whether the line has an entry type and a function, such as ":ok :read", at this
 * position. */
static bool has_type_at(struct bytes line, size_t at)
{
    static const char *const types[] = {":invoke", ":ok", ":fail", ":info"};
    for (size_t t = 0; t < sizeof types / sizeof types[0]; t++) {
        size_t end = at + strlen(types[t]);
        if (end < line.len && memcmp(line.base + at, types[t], end - at) == 0) {
            size_t next = skip_blanks(line, end);
            return next > end && (next == line.len || line.base[next] == ':');
        }
    }
    return false;
}

/* Finds where an operation such as "0 :invoke :read nil" starts in a log line, after the logger's
 * prefix. Only the first :invoke, :ok, :fail or :info counts, because a later one is part of a
 * value or an error. */
static bool find_operation_in_line(struct bytes line, size_t *at)
{
    size_t first = skip_blanks(line, 0);
    if (first < line.len && line.base[first] == ';')
        return false;
    for (size_t i = 1; i < line.len; i++) {
        if (line.base[i] != ':' || !is_blank(line.base[i - 1]) || !has_type_at(line, i))
            continue;
        size_t end = i;
        while (end > 0 && is_blank(line.base[end - 1]))
            end--;
        for (*at = end; *at > 0 && line.base[*at - 1] >= '0' && line.base[*at - 1] <= '9';)
            --*at;
        return *at < end && (*at == 0 || is_blank(line.base[*at - 1]));
    }
    return false;
}

static struct bytes next_line(struct bytes text, size_t from)
{
    const uint8_t *end = from < text.len ? memchr(text.base + from, '\n', text.len - from) : NULL;
    return bytes_of(text.base + from, end ? (size_t)(end - text.base) - from : text.len - from);
}

/* Returns the "message" field of a JSON log line, or else the line itself. The result is valid
 * until the next edn_forget(). */
static struct bytes extract_log_message(struct edn *e, struct bytes line)
{
    if (line.len == 0 || *line.base != '{')
        return line;
    edn_forget(e);
    e->in = line;
    e->at = 0;
    *e->fault = 0;
    uint32_t map = edn_read(e), message = map ? edn_get(e, map, "message") : 0;
    return message ? edn_text(e, message) : line;
}

/* Returns whether the first value of the text is an operation, alone or in a collection of them. */
static bool begins_with_entry(struct bytes text)
{
    static const char *const types[] = {"invoke", "ok", "fail", "info", NULL};
    struct history_reader r = {0};
    struct history_entry s;
    struct edn *e = &r.edn;
    edn_init(e, text);
    bool any = edn_more(e) && edn_tags(e);
    if (any && strchr("[(", (char)text.base[e->at]) && opens_entry_list(e))
        e->at++;
    uint32_t first = any ? edn_read(e) : 0;
    bool is = first && split_entry(e, first, &s) && matches_any_name(&r, s.type, types);
    edn_free(e);
    return is;
}

static bool is_jepsen_log(struct bytes text)
{
    struct edn message;
    size_t at;
    bool is = false;
    edn_init(&message, text);
    for (size_t from = 0; from < text.len && !is;) {
        struct bytes line = next_line(text, from);
        is = find_operation_in_line(extract_log_message(&message, line), &at);
        from += line.len + 1;
    }
    edn_free(&message);
    return is;
}

static bool read_jepsen_log(struct history_reader *r, struct bytes text)
{
    struct edn *e = &r->edn;
    struct edn message;
    bool read = true;
    size_t at;
    edn_init(&message, text);
    r->line = 1;
    for (size_t from = 0; from < text.len && read; r->line++) {
        struct history_entry s = {0};
        struct bytes line = next_line(text, from);
        from += line.len + 1;
        line = extract_log_message(&message, line);
        if (!find_operation_in_line(line, &at))
            continue;
        edn_forget(e);
        e->in = bytes_of(line.base + at, line.len - at);
        e->at = 0;
        e->line = r->line;
        bool whole = read_edn_value(r, &s.process) && read_edn_value(r, &s.type) &&
                     read_edn_value(r, &s.f) && read_edn_value(r, &s.value);
        if (!whole && from >= text.len && e->at == e->in.len && r->history->operations.n)
            r->history->cut = r->line;
        else
            read = whole && r->visit(r, &s);
    }
    edn_free(&message);
    return read;
}

static bool resolve_model(struct history_reader *r, enum history_model *model)
{
    if (!r->any)
        (void)snprintf(r->why, r->why_size, "the file contains no client operations");
    else if (*model != MODEL_UNKNOWN && !history_model_has(*model, r->model))
        (void)snprintf(r->why, r->why_size,
                       "the %s model does not support these operations; try --model %s",
                       history_model_name(*model), history_model_name(r->model));
    else {
        *model = *model == MODEL_UNKNOWN ? r->model : *model;
        return true;
    }
    return false;
}

static bool visit_entries(struct history_reader *r, struct bytes text, bool log)
{
    r->line = 1;
    edn_init(&r->edn, text);
    bool read = log ? read_jepsen_log(r, text) : read_edn(r);
    edn_free(&r->edn);
    return read;
}

/* Returns the parser for the requested model. If no model was requested, scans the file to detect
 * the format. That scan ignores syntax errors, because the actual parse reports them. */
static const struct history_format *choose_format(struct history_reader *r, struct bytes text,
                                                  bool log, enum history_model model)
{
    switch (model) {
    case MODEL_UNKNOWN:
        r->visit = detect_format;
        (void)visit_entries(r, text, log);
        return r->detected;
    case MODEL_LIST_APPEND:
    case MODEL_RW_REGISTER:
        return &transactions_format;
    case MODEL_BANK:
        return &bank_format;
    case MODEL_LOG:
        return &log_format;
    default:
        return NULL;
    }
}

/* Starts over, and reads the entries in the order of `times`. */
static bool read_in_time_order(struct history_reader *r, struct bytes text,
                               const struct entry_times *times)
{
    struct history *h = r->history;
    const struct history first = *h;
    history_free(h);
    history_init(h, first.datatype.brief);
    h->bank_rules = first.bank_rules;
    h->cut = first.cut;
    free(r->open);
    free(r->last_completion);
    *r = (struct history_reader){.history = h,
                                 .stride = 1,
                                 .why = r->why,
                                 .why_size = r->why_size,
                                 .unordered = r->unordered,
                                 .format = r->format,
                                 .requested_model = r->requested_model,
                                 .visit = history_add_entry,
                                 .times.interleaved = true};
    edn_init(&r->edn, text);
    bool read = true;
    for (size_t i = 0; read && i < times->n; i++) {
        r->edn.at = times->entries[i].offset;
        r->line = r->edn.line = times->entries[i].line;
        read = read_entry(r);
    }
    edn_free(&r->edn);
    return read;
}

static bool read_history(struct history *h, struct bytes file, bool by_times,
                         enum history_model *model, char *why, size_t why_size)
{
    struct history_reader r = {.history = h, .stride = 1, .why = why, .why_size = why_size};
    r.times.always_sort = by_times;
    struct bytes mark = bytes_str(HISTORY_SHORTENED);
    struct buf plain = {0};
    struct bytes text;
    const char *what;
    if (!source_decode_text(file, &plain, &text, &what)) {
        (void)snprintf(why, why_size, "this file is not a history or a recording: it is %s", what);
        buf_free(&plain);
        return false;
    }
    h->datatype.brief = text.len >= mark.len && memcmp(text.base, mark.base, mark.len) == 0;
    r.unordered = *model == MODEL_UNORDERED_QUEUE;
    bool log = !begins_with_entry(text) && is_jepsen_log(text);
    r.format = choose_format(&r, text, log, *model);
    r.requested_model = *model;
    r.visit = history_add_entry;
    bool read = visit_entries(&r, text, log), sorted = read && times_sort(&r);
    const struct entry_times times = r.times;
    if (sorted)
        read = read_in_time_order(&r, text, &times);
    h->unordered = r.unordered;
    read = read && history_finish_parsing(&r) && resolve_model(&r, model);
    times_describe_order(&times, sorted, h);
    free(times.entries);
    free(r.open);
    free(r.last_completion);
    buf_free(&plain);
    return read;
}

bool history_read(struct history *h, struct bytes file, enum history_model *model, char *why,
                  size_t why_size)
{
    return read_history(h, file, false, model, why, why_size);
}

bool history_read_by_times(struct history *h, struct bytes file, enum history_model model)
{
    char why[320];
    return read_history(h, file, true, &model, why, sizeof why);
}
