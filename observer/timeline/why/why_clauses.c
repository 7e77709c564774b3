/* Supports the clauses of `because` that select a fault instead of an event (see reason.h). Each
 * one is translated into a wait, so the faults are the same as for `awaited`. */
#include "timeline/why/why_internal.h"

#include "timeline/pattern/pattern.h"

#include <string.h>

enum { CALL_DEPTH_MAX = 8 };

/* Returns the rest of the text, or NULL if it does not start with the prefix. */
static const char *after(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

/* Returns the recipient of the waiter's latest message that matches `send`, or 0. */
static uint32_t find_callee(struct why_search *w, struct why_wait wait, const char *send)
{
    char text[PATTERN_TEXT_MAX];
    struct entry e;
    const uint32_t cost = w->cost;
    why_format(text, sizeof text, "%s node=%u", send, wait.waiter);
    const uint64_t found = why_find_pattern(w, bytes_str(text), wait.event);
    w->cost = cost; /* The last node calls nobody, and that scan must not use up the budget. */
    return why_read_event(w, found, &e) ? why_node_field(w, &e, "to") : 0;
}

static void explain_call_chain(struct why_search *w, struct why_wait wait, const char *send)
{
    wait.peer = wait.peer ? wait.peer : find_callee(w, wait, send);
    for (int depth = 0; wait.peer && depth < CALL_DEPTH_MAX && !why_explain_wait(w, wait);
         depth++) {
        wait.waiter = wait.peer;
        wait.peer = find_callee(w, wait, send);
    }
}

static void explain_any_silence(struct why_search *w, struct why_wait wait)
{
    while (wait.peer < w->marks->n_lanes && !why_explain_wait(w, wait))
        wait.peer++;
}

static uint64_t find_latest_repair(struct why_search *w, uint64_t before)
{
    for (uint64_t at = before; (at = why_find_landmark(w, 0, ORRERY__EVENT__BODY_OPERATOR, at));) {
        Orrery__Command__VerbCase verb = why_command_verb(w->t, at);
        if (verb == ORRERY__COMMAND__VERB_HEAL || verb == ORRERY__COMMAND__VERB_RESUME ||
            verb == ORRERY__COMMAND__VERB_RESTART)
            return at;
    }
    return 0;
}

bool why_apply_clause(struct why_search *w, struct bytes clause, const struct entry *e,
                      uint64_t *cause)
{
    char text[PATTERN_TEXT_MAX];
    why_format(text, sizeof text, "%.*s", (int)clause.len, (const char *)clause.base);
    char *along = after(text, "no answer ") ? strstr(text, " along ") : NULL;
    if (along)
        *along = 0;
    const char *silent = after(text, "silence of $"), *since = after(text, "silence since ");
    const char *field = silent ? silent : after(text, "no answer of $");
    struct why_wait wait =
        why_wait_until(e, field ? why_node_field(w, e, field) : 0, why_waited_ns(w, e));
    wait.one_way = silent != NULL;
    struct entry start;

    if (along) {
        explain_call_chain(w, wait, along + strlen(" along "));
    } else if (field || strcmp(text, "no answer of peers") == 0) {
        if (wait.peer || !field)
            (void)why_explain_wait(w, wait);
    } else if (strcmp(text, "no answer of servers") == 0) {
        wait.peer = find_callee(w, wait, "send");
        if (wait.peer && !why_explain_wait(w, wait)) {
            wait.waiter = wait.peer;
            wait.peer = 0;
            (void)why_explain_wait(w, wait);
        }
    } else if (since || strcmp(text, "silence of anybody") == 0) {
        uint64_t began = since ? why_find_pattern(w, bytes_str(since), wait.event) : 0;
        if (began && why_read_event(w, began, &start))
            wait.since_ns = start.head.mono_ns;
        explain_any_silence(w, wait);
        *cause = w->faults.n ? 0 : began;
    } else if (strcmp(text, "return of anybody") == 0) {
        *cause = find_latest_repair(w, wait.event);
    } else {
        return false;
    }
    return true;
}
