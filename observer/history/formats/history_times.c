/* Compares a file's :time fields with the order of its lines, which normally gives the real-time
 * order of the operations. */
#include "history/formats/history_inner.h"

#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Reads a UTC time such as "2024-05-01T12:00:03.25Z" as a number that has the same order. */
static bool parse_date(const char *text, long double *time)
{
    static const struct {
        int factor;
        const char *separators;
    } parts[] = {{12, "-"}, {31, "-"}, {24, "T "}, {60, ":"}, {60, ":"}};
    char *end;
    *time = 0;
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        *time = (*time + strtol(text, &end, 10)) * parts[i].factor;
        if (end == text || !*end || !strchr(parts[i].separators, *end))
            return false;
        text = end + 1;
    }
    *time += strtold(text, &end);
    return end != text && (!*end || strcmp(end, "Z") == 0 || strcmp(end, "+00:00") == 0);
}

static bool parse_time(const struct history_reader *r, uint32_t value, long double *time)
{
    char text[48], *end;
    const enum edn_kind kind = entry_value_kind(r, value);
    const struct bytes b =
        kind == EDN_NUMBER || kind == EDN_STRING ? edn_text(&r->edn, value) : bytes_str("");
    if (b.len == 0 || b.len >= sizeof text)
        return false;
    (void)snprintf(text, sizeof text, "%.*s", (int)b.len, (const char *)b.base);
    *time = strtold(text, &end);
    if (end != text && (!*end || strcmp(end, "N") == 0))
        return *time >= -1e30L && *time <= 1e30L; /* This excludes NaN, which has no order. */
    return parse_date(text, time);
}

void times_add_entry(struct history_reader *r, const struct history_entry *s, size_t offset,
                     bool is_new_process)
{
    struct entry_times *t = &r->times;
    struct timed_entry entry = {.time = t->previous, .offset = offset, .line = r->line};
    const bool has_time = parse_time(r, s->time, &entry.time), is_client = is_client_entry(r, s);
    entry.time = has_time ? entry.time : t->previous;
    entry.completes = !edn_says(&r->edn, s->type, "invoke");
    t->interleaved |= is_client && !has_time;
    if (is_client && has_time) {
        bool goes_back = t->previous_line && entry.time < t->previous;
        if (goes_back && !t->backward_line) {
            t->backward_line = r->line;
            t->forward_line = t->previous_line;
        }
        /* In concatenated logs, the client changes and time goes back only where a log begins. */
        t->interleaved |= (goes_back || r->client != t->previous_client) && !is_new_process;
        t->previous_client = r->client;
        t->previous = entry.time;
        t->previous_line = r->line;
    }
    entry.process = is_client ? r->client : UINT32_MAX;
    if (t->interleaved && !t->always_sort)
        return;
    if (t->n == t->capacity) {
        t->capacity = 2 * t->capacity + 64;
        t->entries = must_grow(t->entries, t->n, t->capacity, sizeof *t->entries);
    }
    t->entries[t->n++] = entry;
}

static int compare_entries(const void *left, const void *right)
{
    const struct timed_entry *a = left, *b = right;
    if (a->time < b->time || a->time > b->time)
        return a->time < b->time ? -1 : 1;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    return a->offset < b->offset ? -1 : a->offset > b->offset;
}

/* Operations that meet at one instant may have overlapped, so invocations rank before completions.
 * Each process still keeps its own order. Returns false if a process's own times go back. */
static bool rank_entries(struct entry_times *t, uint32_t processes)
{
    const struct timed_entry **latest = must_alloc(processes + 1, sizeof(struct timed_entry *));
    bool ordered = true;
    for (struct timed_entry *e = t->entries; e < t->entries + t->n; e++) {
        if (e->process >= processes)
            continue;
        const struct timed_entry *before = latest[e->process];
        ordered &= !before || before->time <= e->time;
        e->rank = before && !(before->time < e->time) ? before->rank + 1 : e->completes;
        latest[e->process] = e;
    }
    free((void *)latest);
    return ordered;
}

bool times_sort(struct history_reader *r)
{
    struct entry_times *t = &r->times;
    if (!t->backward_line)
        return false;
    const bool is_concatenation = rank_entries(t, r->n_open) && !t->interleaved;
    if (!is_concatenation && !t->always_sort)
        return false;
    qsort(t->entries, t->n, sizeof *t->entries, compare_entries);
    return true;
}

void times_describe_order(const struct entry_times *t, bool sorted, struct history *h)
{
    if (!t->backward_line)
        return;
    h->has_two_orders = !sorted;
    (void)snprintf(h->order_note, sizeof h->order_note,
                   "the times contradict the order of the lines (line %u has an earlier time than "
                   "line %u), and %s",
                   t->backward_line, t->forward_line,
                   sorted ? "the file looks like concatenated client logs, so it was sorted by "
                            "time; this assumes that the clients' clocks agree"
                          : "the history was checked in both orders");
}
