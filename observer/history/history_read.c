#include "history/history_read.h"

#include "history/history_inner.h"
#include "history/source.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Data types, whoever serves them: "kv" is any map, not our store alone. A model has all that those
 * before it of its family have. */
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
    /* As Knossos calls them. */
    {"cas-register", MODEL_CAS, 1},
    {"multi-register", MODEL_KV, 1},
    {"fifo-queue", MODEL_QUEUE, 2},
    /* As Jepsen and Maelstrom do. */
    {"kafka", MODEL_LOG, 7},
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

bool refuse(struct reading *r, const char *format, ...)
{
    char what[220];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(what, sizeof what, format, args);
    va_end(args);
    (void)snprintf(r->why, r->why_size, "line %u: %s", r->line, what);
    return false;
}

enum edn_kind kind_of(const struct reading *r, uint32_t value)
{
    return value ? r->edn.values[value].kind : EDN_NIL;
}

/* A value, or the reader's fault as ours. */
static bool read_one(struct reading *r, uint32_t *value)
{
    *value = edn_read(&r->edn);
    if (!*value)
        r->line = r->edn.line;
    return *value || refuse(r, "%s", r->edn.fault);
}

/* --- maps, and vectors of four --- */

static bool read_entry(struct reading *r)
{
    uint32_t all;
    struct said s = {0};
    const struct edn *e = &r->edn;
    edn_forget(&r->edn);
    if (!read_one(r, &all))
        return false;
    if (kind_of(r, all) == EDN_MAP) {
        s = (struct said){edn_get(e, all, "process"),
                          edn_get(e, all, "type"),
                          edn_get(e, all, "f"),
                          edn_get(e, all, "key"),
                          edn_get(e, all, "value"),
                          edn_get(e, all, "time"),
                          all};
    } else if (kind_of(r, all) == EDN_VECTOR && e->values[all].n >= 3) {
        s = (struct said){edn_child(e, all, 0),
                          edn_child(e, all, 1),
                          edn_child(e, all, 2),
                          0,
                          edn_child(e, all, 3),
                          0,
                          0};
    } else {
        return refuse(r, "a map like {:process 0, :type :invoke, :f :read, :value nil} is "
                         "expected, or a log of Jepsen's");
    }
    return take_said(r, &s);
}

/* Whether a bracket holds lines, not the parts of one. */
static bool holds_lines(struct edn *e)
{
    size_t at = e->at++;
    uint32_t line = e->line;
    bool lines = !edn_more(e) || strchr("{[(#])", (char)e->in.base[e->at]);
    e->at = at;
    e->line = line;
    return lines;
}

static bool read_edn(struct reading *r)
{
    struct edn *e = &r->edn;
    char close = 0; /* Of all of them. */
    while (edn_more(e) && edn_tags(e)) {
        char c = (char)e->in.base[e->at];
        r->line = e->line;
        if (close && c == close) {
            close = 0;
            e->at++;
        } else if (!close && (c == '[' || c == '(') && holds_lines(e)) {
            close = c == '[' ? ']' : ')';
            e->at++;
        } else if (!read_entry(r)) {
            return false;
        }
    }
    if (*e->fault)
        return refuse(r, "%s", e->fault);
    return !close || refuse(r, "the %s is not closed", close == ']' ? "vector" : "list");
}

/* --- logs --- */

static bool is_blank(uint8_t c)
{
    return c == ' ' || c == '\t';
}

/* Where in a line a client speaks: "0 :invoke :read nil", with tabs or what became of them. Any
 * number of words may stand before it, and an error behind it. */
static bool find_words(struct bytes line, size_t *at)
{
    static const char *const types[] = {":invoke", ":ok", ":fail", ":info"};
    for (size_t i = 1; i + 4 < line.len; i++) {
        if (line.base[i] != ':' || !is_blank(line.base[i - 1]))
            continue;
        bool typed = false;
        for (int t = 0; t < 4; t++) {
            size_t n = strlen(types[t]);
            typed |= line.len - i > n && memcmp(line.base + i, types[t], n) == 0 &&
                     is_blank(line.base[i + n]);
        }
        size_t end = i;
        while (end > 0 && is_blank(line.base[end - 1]))
            end--;
        for (*at = end; *at > 0 && line.base[*at - 1] >= '0' && line.base[*at - 1] <= '9';)
            --*at;
        if (typed && *at < end && (*at == 0 || is_blank(line.base[*at - 1])))
            return true;
    }
    return false;
}

static struct bytes next_line(struct bytes text, size_t from)
{
    const uint8_t *end = from < text.len ? memchr(text.base + from, '\n', text.len - from) : NULL;
    return bytes_of(text.base + from, end ? (size_t)(end - text.base) - from : text.len - from);
}

/* Of a log in JSON, a line's "message"; else the line. Valid until `e` forgets. */
static struct bytes message_of(struct edn *e, struct bytes line)
{
    static const char key[] = "\"message\":";
    size_t n = sizeof key - 1;
    const uint8_t *at = line.len && *line.base == '{' ? memmem(line.base, line.len, key, n) : NULL;
    if (!at)
        return line;
    edn_forget(e);
    e->in = bytes_of(at + n, line.len - n - (size_t)(at - line.base));
    e->at = 0;
    uint32_t message = edn_read(e);
    return message ? edn_text(e, message) : line;
}

/* {:process 0, :type :invoke ...: then no line needs to be looked for. */
static bool begins_with_map(struct bytes text)
{
    static const char type[] = ":type";
    struct bytes line = next_line(text, 0);
    return line.len > 2 && line.base[0] == '{' && line.base[1] == ':' &&
           memmem(line.base, line.len, type, sizeof type - 1);
}

static bool is_log(struct bytes text)
{
    struct edn message;
    size_t at;
    bool is = false;
    edn_init(&message, text);
    for (size_t from = 0; from < text.len && !is;) {
        struct bytes line = next_line(text, from);
        is = find_words(message_of(&message, line), &at);
        from += line.len + 1;
    }
    edn_free(&message);
    return is;
}

static bool read_log(struct reading *r, struct bytes text)
{
    struct edn *e = &r->edn;
    struct edn message;
    bool read = true;
    size_t at;
    edn_init(&message, text);
    r->line = 1;
    for (size_t from = 0; from < text.len && read; r->line++) {
        struct said s = {0};
        struct bytes line = next_line(text, from);
        from += line.len + 1;
        line = message_of(&message, line);
        if (!find_words(line, &at))
            continue;
        edn_forget(e);
        e->in = bytes_of(line.base + at, line.len - at);
        e->at = 0;
        e->line = r->line;
        read = read_one(r, &s.process) && read_one(r, &s.type) && read_one(r, &s.f) &&
               read_one(r, &s.value) && take_said(r, &s);
    }
    edn_free(&message);
    return read;
}

static bool fits(struct reading *r, enum history_model *model)
{
    if (r->history->operations.n == 0)
        return refuse(r, "there is no operation in it");
    if (*model != MODEL_UNKNOWN && !history_model_has(*model, r->model))
        return refuse(r, "a %s has not all of these operations: it is a history of a %s",
                      history_model_name(*model), history_model_name(r->model));
    *model = *model == MODEL_UNKNOWN ? r->model : *model;
    return true;
}

static bool is_comment(struct bytes line)
{
    size_t at = 0;
    while (at < line.len && is_blank(line.base[at]))
        at++;
    return at < line.len && line.base[at] == ';';
}

/* By the words that are in it, but for lines of comment. */
static void choose_form(struct reading *r, struct bytes text, enum history_model model)
{
    struct buf said = {0};
    bool comments = text.len && memchr(text.base, ';', text.len); /* Else no copy is needed. */
    for (size_t from = 0; comments && from < text.len;) {
        struct bytes line = next_line(text, from);
        from += line.len + 1;
        buf_append(&said, is_comment(line) ? bytes_str("") : line);
        buf_append(&said, bytes_str("\n"));
    }
    text = comments ? buf_bytes(&said) : text;
    bool log = log_in(text);
    r->parts = !log && transactions_in(text);
    if (log)
        r->form = &log_form;
    else if (r->parts && !history_model_has(MODEL_KV, model))
        r->form = &transactions_form;
    else if (!r->parts && bank_in(text))
        r->form = &bank_form;
    buf_free(&said);
}

bool history_read(struct history *h, struct bytes file, enum history_model *model, char *why,
                  size_t why_size)
{
    struct reading r = {.history = h, .stride = 1, .line = 1, .why = why, .why_size = why_size};
    struct bytes mark = bytes_str(HISTORY_SHORTENED);
    struct buf plain = {0};
    struct bytes text;
    const char *what;
    if (!source_text(file, &plain, &text, &what)) {
        (void)snprintf(why, why_size, "this is no history: it is %s", what);
        buf_free(&plain);
        return false;
    }
    h->datatype.brief = text.len >= mark.len && memcmp(text.base, mark.base, mark.len) == 0;
    r.unordered = *model == MODEL_UNORDERED_QUEUE;
    choose_form(&r, text, *model);
    edn_init(&r.edn, text);
    bool read = !begins_with_map(text) && is_log(text) ? read_log(&r, text) : read_edn(&r);
    read = read && take_end(&r) && fits(&r, model);
    edn_free(&r.edn);
    free(r.open);
    free(r.over);
    buf_free(&plain);
    return read;
}
