/* Checks that the calls of a solution's Clerks are linearizable, or explains why not. The checker's
 * smallest example leaves out a write whose only fault is that it happened twice or despite an
 * error. Every write has a value of its own, so this file looks for the first Get that proves such
 * a mistake. */
#include "subjects/workload/check_mit.h"

#include "base/lines.h"
#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { ENTRIES_SHOWN = 3, VALUE_BYTES_SHOWN = 30, CALLS_SHOWN = 6 };

enum mistake { NO_MISTAKE, APPLIED_TWICE, APPLIED_DESPITE_ERROR, MISSED, MISSED_AFTER_MAYBE };

/* A call of a Clerk, with the value that it wrote or read. Since 2025, a value such as "v3:17"
 * includes its version. */
struct access {
    struct call *call;
    int64_t key;
    char *value;
};

struct accesses {
    struct access *all;
    size_t n;
};

static struct accesses read_accesses(struct run *r)
{
    struct accesses list = {must_alloc(r->n_calls, sizeof *list.all), 0};
    for (struct call *c = r->calls; c < r->calls + r->n_calls; c++) {
        arena_clear(&r->arena);
        const int64_t key = mit_kv_read_key(r, c);
        const char *value = mit_kv_read_field(r, c->f == F_READ ? c->reply : c->request,
                                              c->f == F_CAS ? "to" : "value");
        if (key >= 0 && (c->f == F_READ ? call_ok(c) : *value != 0))
            list.all[list.n++] = (struct access){c, key, must_copy(value)};
    }
    return list;
}

static void free_accesses(struct accesses *list)
{
    for (size_t i = 0; i < list->n; i++)
        free(list->all[i].value);
    free(list->all);
}

static unsigned long version_of(const struct access *a)
{
    return *a->value ? strtoul(a->value + 1, NULL, 10) : 0;
}

static bool may_be_overwritten(const struct accesses *list, const struct access *write,
                               const struct access *read)
{
    for (const struct access *put = list->all; put < list->all + list->n; put++)
        if (put != write && put->key == write->key && put->call->f == F_WRITE &&
            put->call->invoke_event < read->call->complete_event &&
            (!call_ok(put->call) || put->call->complete_event > write->call->invoke_event))
            return true;
    return false;
}

static enum mistake find_mistake(const struct accesses *list, const struct access *write,
                                 const struct access *read)
{
    const struct call *c = write->call;
    const char *found = strstr(read->value, write->value);
    if (c->f == F_APPEND && found && strstr(found + 1, write->value))
        return APPLIED_TWICE;
    if (call_rejected(c) && strcmp(read->value, write->value) == 0)
        return APPLIED_DESPITE_ERROR;
    if (c->implied && c->complete_event < read->call->invoke_event &&
        version_of(read) < version_of(write))
        return MISSED_AFTER_MAYBE;
    if (!call_ok(c) || c->complete_event > read->call->invoke_event)
        return NO_MISTAKE;
    if (c->f == F_CAS)
        return version_of(read) <= version_of(write) && strcmp(read->value, write->value) != 0
                   ? MISSED
                   : NO_MISTAKE;
    return !found && !may_be_overwritten(list, write, read) ? MISSED : NO_MISTAKE;
}

/* --- what the servers received on applyCh --- */

static bool holds_value(const struct run *r, const struct reported *x, const struct access *write)
{
    const char *colon = strchr(write->value, ':');
    char field[64];
    if (x->kind != RAFT_APPLIED)
        return false;
    (void)snprintf(field, sizeof field, ":%s", colon ? colon + 1 : write->value);
    return line_contains(r->reports->commands.all[x->command], field);
}

static void explain_entries(struct run *r, struct property *p, const struct access *write,
                            uint64_t before)
{
    const struct selection *events = &r->reports->events;
    const struct reported *shown[ENTRIES_SHOWN];
    size_t n = 0;
    for (const struct reported *x = events->all;
         x < events->all + events->n && x->event < before && n < ENTRIES_SHOWN; x++) {
        bool is_new = holds_value(r, x, write);
        for (size_t i = 0; is_new && i < n; i++)
            is_new = x->index != shown[i]->index ||
                     mit_group_of(r, x->node) != mit_group_of(r, shown[i]->node);
        if (!is_new)
            continue;
        shown[n++] = x;
        property_explain(p, "  At %s, %s received the command on applyCh with index %" PRId64 ".",
                         phrase_time(x->ns).text, phrase_node(r, x->node).text, x->index);
    }
}

/* Returns the entry that a server received just before a snapshot, if the snapshot is older. */
static const struct reported *find_overtaking_entry(struct run *r, const struct reported *snapshot)
{
    const struct reported *entry =
        reports_find_last(r, 1 << RAFT_APPLIED, snapshot->node, 0, snapshot->event);
    return entry && entry->index > snapshot->index &&
                   !run_find_crash(r, snapshot->node, entry->event, snapshot->event)
               ? entry
               : NULL;
}

/* Names the last event that replaced the state of the server that answered the Get. */
static void explain_restored_state(struct run *r, struct property *p, const struct access *write,
                                   const struct access *read)
{
    const uint32_t server = mit_kv_find_server(r, read->call);
    const uint64_t after = write->call->invoke_event, before = read->call->complete_event;
    const struct crash *crash = run_find_crash(r, server, after, before);
    const struct reported *snapshot =
        reports_find_last(r, 1 << RAFT_INSTALLED, server, after, before);
    if (crash)
        property_explain(p, "  At %s, %s crashed, and it later restored its state.",
                         phrase_time(crash->ns).text, phrase_node(r, server).text);
    if (!snapshot)
        return;
    const struct reported *entry = find_overtaking_entry(r, snapshot);
    char place[64] = "on applyCh";
    if (entry)
        (void)snprintf(place, sizeof place, "too late, after index %" PRId64, entry->index);
    property_explain(p, "  At %s, %s received the snapshot of index %" PRId64 " %s.",
                     phrase_time(snapshot->ns).text, phrase_node(r, server).text, snapshot->index,
                     place);
}

/* --- explanations --- */

/* Shows the end of a long value, because the latest appends are there. */
static struct phrase phrase_value(const char *value)
{
    struct phrase p;
    const char *colon = *value == 'v' ? strchr(value, ':') : NULL;
    const size_t length = strlen(value);
    if (colon)
        (void)snprintf(p.text, sizeof p.text, "\"%.40s\" with version %lu", colon + 1,
                       strtoul(value + 1, NULL, 10));
    else if (length == 0)
        (void)snprintf(p.text, sizeof p.text, "no value");
    else if (length > VALUE_BYTES_SHOWN)
        (void)snprintf(p.text, sizeof p.text, "\"...%s\"", value + length - VALUE_BYTES_SHOWN);
    else
        (void)snprintf(p.text, sizeof p.text, "\"%s\"", value);
    return phrase_text(bytes_str(p.text));
}

static const char *state_rule_of_error(struct run *r, const struct call *put)
{
    if (put->error_code == CODE_NO_KEY)
        return "ErrNoKey means that the key does not exist, and only the current owner of a key "
               "can know that.";
    return mit_kv_has_detail(r, put, "resent")
               ? "If an earlier attempt may have taken effect, Put must return ErrMaybe."
               : "ErrVersion promises that the Put has no effect on any server.";
}

static void explain_rule_of_maybe(struct run *r, struct property *p, const struct call *put)
{
    const char *line = mit_kv_read_detail(r, put, "line");
    property_explain(p,
                     "A Put whose version matches must take effect before it returns, so a Clerk "
                     "must retry until a server has applied or rejected it. The Clerk returned "
                     "ErrMaybe%s%s %s",
                     *line ? " at " : "", phrase_text(bytes_str(line)).text,
                     *mit_kv_read_detail(r, put, "attempts") ? "after these RPCs:"
                                                             : "without an RPC to a server.");
}

static struct property *state_rule(struct run *r, enum mistake mistake, const struct access *write,
                                   const struct access *read)
{
    const struct phrase written = phrase_request(r, write->call);
    struct property *p;
    if (mistake == APPLIED_TWICE) {
        p = property_fail(r, PROPERTY_LINEARIZABLE, "%s took effect twice", written.text);
        property_explain(p, "A repeated request must take effect only once, even after a restart, "
                            "a snapshot or a move of its shard. The Clerk sent these RPCs:");
    } else if (mistake == APPLIED_DESPITE_ERROR) {
        const char *line = mit_kv_read_detail(r, write->call, "line");
        p = property_fail(r, PROPERTY_LINEARIZABLE, "%s returned %s, but took effect", written.text,
                          mit_kv_phrase_error(write->call).text);
        property_explain(
            p, "%s The Clerk returned%s%s after these RPCs:", state_rule_of_error(r, write->call),
            *line ? " at " : "", phrase_text(bytes_str(line)).text);
    } else if (mistake == MISSED_AFTER_MAYBE) {
        p = property_fail(r, PROPERTY_LINEARIZABLE,
                          "%s returned ErrMaybe, but a later Get saw no newer version",
                          written.text);
        explain_rule_of_maybe(r, p, write->call);
    } else {
        p = property_fail(r, PROPERTY_LINEARIZABLE, "%s missed %s, which had already returned",
                          phrase_request(r, read->call).text, written.text);
        property_explain(p,
                         "A Get must see every completed write, even after an election, a snapshot "
                         "or a restart. The Clerks sent these RPCs:");
    }
    return p;
}

static void explain_mistake(struct run *r, enum mistake mistake, const struct access *write,
                            const struct access *read)
{
    arena_clear(&r->arena);
    struct property *p = state_rule(r, mistake, write, read);
    const uint64_t end = read->call->complete_event;
    mit_kv_explain_attempts(r, p, write->call);
    if (mistake == MISSED)
        mit_kv_explain_attempts(r, p, read->call);
    property_explain(p, "At %s, %s returned %s.", phrase_time(read->call->complete_ns).text,
                     phrase_request(r, read->call).text, phrase_value(read->value).text);
    /* Only the values of the older editions stand out among the numbers of a command. */
    if (write->call->f != F_CAS)
        explain_entries(r, p, write, end);
    if (mistake != APPLIED_DESPITE_ERROR)
        explain_restored_state(r, p, write, read);
    mit_kv_explain_moves(r, p, write->key, write->call->invoke_event, end);
    property_cite_event(p, write->call->complete_event);
    property_cite_event(p, end);
}

static bool explain_first_mistake(struct run *r, const struct accesses *list)
{
    const struct access *end = list->all + list->n;
    for (const struct access *read = list->all; read < end; read++) {
        const struct access *maybe = NULL;
        for (const struct access *write = end; read->call->f == F_READ && write-- > list->all;) {
            const enum mistake mistake = write->key == read->key && write->call->f != F_READ
                                             ? find_mistake(list, write, read)
                                             : NO_MISTAKE;
            /* A Get that also misses a successful Put is stale, so ErrMaybe is not to blame. */
            if (mistake == MISSED_AFTER_MAYBE) {
                maybe = write;
            } else if (mistake != NO_MISTAKE) {
                explain_mistake(r, mistake, write, read);
                return true;
            }
        }
        if (maybe) {
            explain_mistake(r, MISSED_AFTER_MAYBE, maybe, read);
            return true;
        }
    }
    return false;
}

static void explain_example(struct run *r, const struct judgement *j)
{
    const struct call *calls[CALLS_SHOWN], *last = NULL;
    size_t n = 0;
    bool has_maybe = false;
    for (uint32_t i = j->example.n; i-- > 0 && n < CALLS_SHOWN;) {
        const struct call *c = run_call_at(r, j->example.all[i]->invoke_event);
        if (c)
            calls[n++] = c;
        has_maybe |= c && c->implied;
        if (c && (call_ok(c) || call_rejected(c) || c->implied) &&
            (!last || c->complete_event > last->complete_event))
            last = c;
    }
    if (!last) {
        (void)property_fail(r, PROPERTY_LINEARIZABLE, "the history is not linearizable");
        return;
    }
    struct property *p =
        property_fail(r, PROPERTY_LINEARIZABLE, "no order of the calls explains the result of %s",
                      phrase_request(r, last).text);
    const bool is_alone = n == 1;
    property_explain(
        p, "Each call must take effect exactly once, between its start and its return%s. %s",
        has_maybe ? ", even if it returns ErrMaybe" : "",
        is_alone ? "No order of the other calls can lead to this result:"
                 : "These calls contradict each other or the earlier ones:");
    const uint64_t first = calls[n - 1]->invoke_event;
    while (n-- > 0) {
        const struct call *c = calls[n];
        arena_clear(&r->arena);
        const struct phrase result = !call_ok(c) ? phrase_result(r, c)
                                     : c->f == F_READ
                                         ? phrase_value(mit_kv_read_field(r, c->reply, "value"))
                                         : phrase_text(bytes_str("OK"));
        property_explain(p, "  %s to %s  %s: %s", phrase_time(c->invoke_ns).text,
                         phrase_time(c->complete_ns).text, phrase_request(r, c).text, result.text);
        property_cite_event(p, c->complete_event);
    }
    property_explain(p,
                     "%s sent these RPCs:", is_alone ? "That call" : "The last of them to return");
    mit_kv_explain_attempts(r, p, last);
    mit_kv_explain_moves(r, p, mit_kv_read_key(r, last), first, last->complete_event);
}

void mit_kv_explain_history(struct run *r, const struct judgement *j)
{
    struct accesses list = read_accesses(r);
    if (!explain_first_mistake(r, &list))
        explain_example(r, j);
    free_accesses(&list);
}

/* --- the course's model (models1/kv.go) --- */

/* In the model, a Put that returns ErrMaybe happens during its call like any other, and takes
 * effect if its version matches. Only one Put can create each version. If no result shows which one
 * did, the first candidate is the safe choice, because it can take effect whenever another one
 * could. */
static bool created_its_version(const struct accesses *list, const struct access *put)
{
    const struct access *first = NULL;
    for (const struct access *a = list->all; a < list->all + list->n; a++) {
        if (a->key != put->key || call_rejected(a->call) || version_of(a) != version_of(put))
            continue;
        if (call_ok(a->call))
            return strcmp(a->value, put->value) == 0;
        first = first ? first : a;
    }
    return first == put;
}

static void report_refused_creation(struct run *r, const struct call *put)
{
    arena_clear(&r->arena);
    struct property *p = property_fail(r, PROPERTY_LINEARIZABLE, "%s returned ErrNoKey",
                                       phrase_request(r, put).text);
    property_explain(p, "A Put with version 0 must create its key, or return ErrVersion if the key "
                        "exists. The Clerk sent these RPCs:");
    mit_kv_explain_attempts(r, p, put);
    property_cite_event(p, put->complete_event);
}

void mit_kv_check_history(struct run *r)
{
    struct accesses list = read_accesses(r);
    const struct call *refused = NULL;
    for (const struct access *a = list.all; a < list.all + list.n; a++) {
        struct call *c = a->call;
        if (c->f != F_CAS || c->failure != WORKLOAD__FAILURE__ERROR_REPLY)
            continue;
        if (!call_rejected(c))
            c->implied = created_its_version(&list, a) ? IMPLIED_SUCCESS : IMPLIED_REJECTION;
        else if (c->error_code == CODE_NO_KEY && version_of(a) == 1 && !refused)
            refused = c;
    }
    free_accesses(&list);
    if (refused)
        report_refused_creation(r, refused);
    else
        (void)check_registers(r, PROPERTY_LINEARIZABLE);
}
