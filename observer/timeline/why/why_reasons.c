/* Traces an event's causes for `orrery why`, using its protocol's rules (see reason.h). */
#include "timeline/why/why_internal.h"

#include "core/pattern.h"
#include "registry/subject.h"
#include "timeline/pattern/pattern.h"
#include "timeline/why/reason.h"

#include <stdlib.h>
#include <string.h>

enum { KINDS_MAX = 8, HOPS_MAX = 64, BACK_MAX = 4000 };

/* An event pattern and its compiled forms. It is compiled once for each kind of node that the
 * search encounters. */
struct pattern_cache {
    const char *text;
    struct {
        const Orrery__Start *start;
        Orrery__Pattern *pattern; /* NULL if the pattern is invalid for this kind of node. */
    } all[KINDS_MAX];
    size_t n;
};

static Orrery__Pattern *compile_pattern(struct timeline *t, const char *text,
                                        const Orrery__Start *start)
{
    struct buf packed = {0};
    char why[200];
    Orrery__Pattern *p = NULL;
    if (pattern_compile(text, timeline_schema(t), start, &packed, why, sizeof why))
        p = orrery__pattern__unpack(NULL, packed.len, packed.base);
    buf_free(&packed);
    return p;
}

static bool matches_pattern(struct why_search *w, struct pattern_cache *s, const struct entry *e)
{
    const Orrery__Start *start = timeline_start_of(w->t, e->node, e->boot);
    size_t i = 0;
    if (!start)
        return false;
    while (i < s->n && !pattern_same_kind(s->all[i].start, start))
        i++;
    if (i == KINDS_MAX)
        return false;
    if (i == s->n) {
        s->all[s->n].start = start;
        s->all[s->n++].pattern = compile_pattern(w->t, s->text, start);
        w->cost += 5;
    }
    const Orrery__Pattern *p = s->all[i].pattern;
    return p && (!p->node || p->node == e->node) && pattern_match(p, e->event);
}

static void pattern_cache_free(struct pattern_cache *s)
{
    for (size_t i = 0; i < s->n; i++)
        if (s->all[i].pattern)
            orrery__pattern__free_unpacked(s->all[i].pattern, NULL);
}

/* Returns whether the event's type could match the pattern. This quick test avoids compiling most
 * patterns. */
static bool type_may_match(struct timeline *t, const char *pattern, const struct entry *e)
{
    size_t n = strcspn(pattern, " ");
    if (!memchr(pattern, '.', n))
        return e->head.body != ORRERY__EVENT__BODY_TRACE;
    const struct schema_type *type = timeline_trace_type(t, e);
    return type && strlen(schema_name(type)) == n && memcmp(schema_name(type), pattern, n) == 0;
}

/* Reads the next alternative of a pattern such as "A | B" into `part`. Returns false if none is
 * left. */
static bool next_alternative(const char **at, struct bytes *part)
{
    if (!*at)
        return false;
    const char *end = strstr(*at, " | ");
    *part = bytes_of(*at, end ? (size_t)(end - *at) : strlen(*at));
    *at = end ? end + 3 : NULL;
    return true;
}

static bool rule_matches(struct why_search *w, const struct reason *r, const struct entry *e)
{
    struct bytes part;
    bool found = false;
    for (const char *at = r->of; !found && next_alternative(&at, &part);) {
        char text[PATTERN_TEXT_MAX];
        struct pattern_cache s = {.text = text};
        why_format(text, sizeof text, "%.*s", (int)part.len, (const char *)part.base);
        found = type_may_match(w->t, text, e) && matches_pattern(w, &s, e);
        pattern_cache_free(&s);
    }
    return found;
}

static const struct reason *find_rule(struct why_search *w, const struct entry *e)
{
    const Orrery__Instance *i = e->node ? timeline_instance(w->t, e) : NULL;
    const struct subject *subject = i ? subject_find(i->protocol) : NULL;
    for (const struct reason *r = subject ? subject->reasons : NULL; r && r->of; r++)
        if (rule_matches(w, r, e))
            return r;
    return NULL;
}

bool why_has_explaining_rule(struct why_search *w, const struct entry *e)
{
    const struct reason *row = find_rule(w, e);
    return row && row->mark;
}

bool why_shows_failure(struct why_search *w, const struct entry *e, uint32_t node)
{
    const Orrery__Instance *i = timeline_instance(w->t, e);
    const struct subject *subject = i ? subject_find(i->protocol) : NULL;
    for (const struct reason *r = subject ? subject->reasons : NULL; r && r->of; r++)
        if (r->failure && rule_matches(w, r, e))
            return !node || node == e->node || node == why_node_field(w, e, r->failure);
    return false;
}

static uint32_t pattern_node_filter(const char *pattern)
{
    const char *node = strstr(pattern, " node=");
    return node ? (uint32_t)strtoul(node + 6, NULL, 10) : 0;
}

/* Returns the latest matching event before event number `before`, or 0. Protocol events are looked
 * up in the timeline's index of notable events, and other events need a linear scan. */
static uint64_t find_latest_match(struct why_search *w, struct pattern_cache *s, uint64_t before)
{
    const struct landmarks *m = w->marks;
    const uint32_t node = pattern_node_filter(s->text);
    struct entry e;
    if (!memchr(s->text, '.', strcspn(s->text, " "))) {
        for (uint64_t at = before;
             at > 1 && before - at < BACK_MAX && why_read_event(w, at - 1, &e); at--)
            if ((!node || e.node == node) && type_may_match(w->t, s->text, &e) &&
                matches_pattern(w, s, &e))
                return at - 1;
        return 0;
    }
    for (size_t i = why_count_landmarks_before(m, before); i > 0; i--) {
        const struct moment *at = &m->moments[i - 1];
        if (at->body != ORRERY__EVENT__BODY_TRACE || (node && at->lane != node))
            continue;
        if (!why_read_event(w, at->ordinal, &e))
            return 0;
        if (type_may_match(w->t, s->text, &e) && matches_pattern(w, s, &e))
            return at->ordinal;
    }
    return 0;
}

uint64_t why_waited_ns(struct why_search *w, const struct entry *e)
{
    static const char *const durations[] = {"silent_ns", "waited_ns", "took_ns", "gap_ns",
                                            "kept_ns"};
    uint64_t ns = 0;
    for (size_t i = 0; i < sizeof durations / sizeof *durations && !ns; i++)
        ns = why_number_field(w->t, e, durations[i]);
    return ns;
}

/* Returns whether any fault explains the wait that the rule describes. */
static bool explain_awaited(struct why_search *w, const struct reason *r, const struct entry *e)
{
    uint64_t ns = why_waited_ns(w, e);
    uint32_t peer = *r->awaited ? why_node_field(w, e, r->awaited) : 0;
    return (peer || !*r->awaited) && why_explain_wait(w, why_wait_until(e, peer, ns));
}

/* A rule may name the events of a protocol that this run does not include. */
static bool names_other_protocol(struct why_search *w, const char *pattern, const struct entry *e)
{
    char name[64];
    why_format(name, sizeof name, "%.*s", (int)strcspn(pattern, ". "), pattern);
    const Orrery__Instance *own = timeline_instance(w->t, e);
    return own && subject_find(name) && strcmp(own->protocol, name) != 0;
}

static bool is_valid_pattern(struct why_search *w, struct pattern_cache *s, const struct entry *e)
{
    (void)matches_pattern(w, s, e); /* This compiles the pattern for the event's own node. */
    for (size_t i = 0; i < s->n; i++)
        if (s->all[i].pattern)
            return true;
    /* A field that holds no node expands to 0, which is no mistake in the rule. */
    return strstr(s->text, " node=0") || names_other_protocol(w, s->text, e);
}

static void report_invalid_rule(struct why_search *w, struct bytes rule)
{
    why_format(w->invalid_rule, sizeof w->invalid_rule, "%.*s", (int)rule.len,
               (const char *)rule.base);
}

uint64_t why_find_pattern(struct why_search *w, struct bytes pattern, uint64_t ordinal)
{
    uint64_t found = 0;
    struct buf text = {0};
    struct entry e;
    if (why_read_event(w, ordinal, &e) && why_expand_pattern(w->t, &e, pattern, &text)) {
        struct pattern_cache s = {.text = (const char *)text.base};
        found = find_latest_match(w, &s, ordinal);
        if (!found && timeline_get(w->t, ordinal, &e) && !is_valid_pattern(w, &s, &e))
            report_invalid_rule(w, pattern);
        pattern_cache_free(&s);
    }
    buf_free(&text);
    return found;
}

/* Returns the event that the rule's `because` pattern selects, or 0. */
static uint64_t find_rule_cause(struct why_search *w, const struct reason *r, uint64_t ordinal)
{
    uint64_t found = 0;
    struct entry e;
    struct bytes words;
    for (const char *at = r->because; !found && next_alternative(&at, &words);) {
        if (!timeline_get(w->t, ordinal, &e))
            break;
        /* In a rule for several kinds of event, a field may belong to one of the others. */
        if (!strchr(r->of, '|') && !why_has_fields(w->t, &e, words))
            report_invalid_rule(w, words);
        else
            found = why_find_pattern(w, words, ordinal);
    }
    if (!found && r->server && why_read_event(w, ordinal, &e)) {
        struct why_wait wait = why_wait_until(&e, 0, 0);
        wait.waiter = why_node_field(w, &e, r->server);
        (void)why_explain_wait(w, wait);
    }
    return found;
}

static bool describe_group(struct why_search *w, const struct why_group *g, struct why_turn *turn)
{
    struct entry e;
    const struct reason *r = g->row;
    if (!why_read_event(w, g->event, &e))
        return false;
    *turn = (struct why_turn){.event = g->shown_event, .ns = e.head.mono_ns, .node = e.node};
    why_expand_sentence(w, &e, g, r->say, turn->head, sizeof turn->head);
    if (r->detail && (g->n > 1 || !strstr(r->detail, "{path}")))
        why_expand_sentence(w, &e, g, r->detail, turn->detail, sizeof turn->detail);
    why_format(turn->mark, sizeof turn->mark, "%s", r->mark);
    return true;
}

static void add_to_group(struct why_reasons *all, const struct reason *r, const struct entry *e,
                         uint64_t asked)
{
    struct why_group *g = all->n ? &all->groups[all->n - 1] : NULL;
    if (!r->mark || (g && g->row != r && all->n == WHY_GROUPS_MAX))
        return;
    if (!g || g->row != r) {
        g = &all->groups[all->n++];
        *g = (struct why_group){
            .row = r, .event = e->ordinal, .shown_event = all->n == 1 ? asked : e->ordinal};
    }
    if (g->n < WHY_GROUP_MAX)
        g->nodes[g->n] = e->node;
    g->n++;
}

void why_trace_causes_by_rules(struct why_search *w, const struct entry *asked,
                               struct why_reasons *all)
{
    const struct entry first = *asked;
    struct entry e = *asked;
    *all = (struct why_reasons){0};
    for (int hop = 0; hop < HOPS_MAX; hop++) {
        const uint64_t ordinal = e.ordinal;
        const struct reason *r = find_rule(w, &e);
        /* Give up if no rule has produced a sentence yet and the search has already moved to
         * another node or an earlier time. */
        if (all->n == 0 && (e.node != first.node || e.head.mono_ns != first.head.mono_ns))
            return;
        all->rest = ordinal;
        why_take_outcome(w, &e, false);
        if (!r)
            return;
        add_to_group(all, r, &e, first.ordinal);
        all->last_has_rule = true;
        const uint64_t cause = e.cause;
        uint64_t next =
            r->awaited && explain_awaited(w, r, &e) ? 0 : find_rule_cause(w, r, ordinal);
        if (!next && w->faults.n)
            all->rest = 0;
        else if (!next)
            /* Fall back to the recorded cause, such as the send of a received message. */
            next = cause;
        if (!next || !why_read_event(w, next, &e))
            return;
        all->last_has_rule = false;
    }
}

void why_describe_rules(struct why_search *w, const struct why_reasons *all, struct why *into)
{
    for (size_t i = 0; i < all->n && i < WHY_CHAIN_MAX; i++)
        into->n += describe_group(w, &all->groups[i], &into->turns[into->n]);
}
