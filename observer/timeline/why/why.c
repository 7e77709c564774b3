/* Traces an event back to its root cause and selects the most important events on the way. */
#include "timeline/why/why_internal.h"

#include "base/sort.h"
#include "base/wire.h"
#include "registry/subject.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum { HOPS_MAX = 40, TURNS_MIN = 2 };

bool why_read_event(struct why_search *w, uint64_t ordinal, struct entry *e)
{
    uint64_t far = ordinal > w->at ? ordinal - w->at : w->at - ordinal;
    w->cost += far > WHY_NEAR ? WHY_COST_FAR : 1;
    if (!ordinal || w->cost > WHY_COST_MAX || !timeline_get(w->t, ordinal, e))
        return false;
    w->at = ordinal;
    return true;
}

/* Adds an event to the explanation, and returns an entry for the caller to fill in. Only the first
 * event found of each kind is kept, except that a log write replaces the previous one. If the event
 * is not kept, the result is a dummy entry. */
struct why_turn *why_add_turning_point(struct why_search *w, enum why_kind kind,
                                       const struct entry *e)
{
    struct why_found *same = NULL;
    if (e->ordinal == w->covered)
        return &w->discarded;
    for (size_t i = 0; i < w->n; i++) {
        if (w->found[i].turn.event == e->ordinal)
            return &w->discarded;
        if (w->found[i].kind == kind)
            same = &w->found[i];
    }
    if ((same && kind != WHY_WROTE) || (!same && w->n == WHY_FOUND_MAX))
        return &w->discarded;
    struct why_found *f = same ? same : &w->found[w->n++];
    *f = (struct why_found){
        .kind = kind,
        .turn = {.event = e->ordinal, .ns = e->head.mono_ns, .node = landmarks_lane(e)}};
    return &f->turn;
}

/* Adds one of the step's events to the explanation, described by why_describe_event(). */
static void add_described_event(struct why_search *w, enum why_kind kind, uint64_t ordinal,
                                const struct why_step *s)
{
    struct entry e;
    if (ordinal && why_read_event(w, ordinal, &e)) {
        struct why_turn *turn = why_add_turning_point(w, kind, &e);
        if (turn != &w->discarded)
            why_describe_event(w, &e, s, turn);
    }
}

typedef void (*describe_fn)(struct why_search *w, const struct why_step *s, struct why_turn *turn);

static void add_with_describer(struct why_search *w, enum why_kind kind, uint64_t ordinal,
                               const struct why_step *s, describe_fn describe)
{
    struct entry e;
    if (ordinal && why_read_event(w, ordinal, &e))
        describe(w, s, why_add_turning_point(w, kind, &e));
}

/* Adds a timeout to the explanation, and looks for the node or link fault that caused it. */
static void explain_timeout(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    uint64_t at = s->silence == w->target.ordinal ? s->input.ordinal : s->silence;
    add_with_describer(w, WHY_SILENCE, at, s, why_describe_silence);
    if (why_read_event(w, s->silence, &e))
        why_take_outcome(w, &e, false);
    if (!why_read_event(w, s->earliest, &e))
        return;
    const struct entry first = e;
    if (why_explain_silence(w, s->silent.silent, s->silent.silent_ns, &first))
        return;
    w->unknown = s->silent.silent || why_last_leader(w, s->node, s->ns);
    if (!w->unknown)
        why_explain_start(w, &first);
}

/* Looks for the repair that let a silent peer's messages arrive again, and adds it to the
 * explanation. Returns whether it found one. */
static bool explain_renewed_contact(struct why_search *w, const struct why_step *s)
{
    struct entry e;
    if (!why_read_event(w, s->earliest, &e))
        return false;
    const struct entry first = e;
    if (!why_explain_recovery(w, s->silent.silent, s->silent.silent_ns, &first))
        return false;
    add_with_describer(w, WHY_SILENCE, s->input.ordinal, s, why_describe_renewed_contact);
    return true;
}

/* Adds the step's important events to the explanation. Returns true if the chain of causes ends at
 * this step. */
static bool add_step_to_explanation(struct why_search *w, const struct why_step *s, bool first)
{
    bool elected = s->role && s->to_meaning == ORRERY__MEANS__MEANS_IN_CHARGE;
    if (first)
        add_with_describer(w, WHY_QUORUM, s->quorum, s, why_describe_quorum);
    if (s->role && (elected || why_is_candidate(s)))
        add_with_describer(w, elected ? WHY_ELECTED : WHY_CANDIDACY, s->role, s, why_describe_role);
    if (elected && !first)
        return true;
    /* Explain a timeout if it belongs to the first step examined, or if it made the node act, for
     * example by starting an election. */
    bool moves = s->role || strcmp(s->silent.silent_field, "peer") != 0;
    if (s->silence && (moves || first)) {
        explain_timeout(w, s);
        return true;
    }
    if (s->heard && first && explain_renewed_contact(w, s))
        return true;
    if (!first) {
        add_described_event(w, WHY_PROTOCOL_EVENT, s->action, s);
        if (!w->record || (s->first <= w->record && w->record <= s->last))
            add_described_event(w, WHY_WROTE, s->append, s);
        w->record = w->record ? w->record : s->last;
    }
    return false;
}

static void trace_causes(struct why_search *w, const struct entry *from)
{
    struct why_step s;
    struct entry e = *from;
    for (int hop = 0; hop < HOPS_MAX; hop++) {
        why_read_step(w, &e, hop > 0, &s);
        if (hop == 0 && s.role)
            why_take_outcome(w, &e, true);
        if (add_step_to_explanation(w, &s, hop == 0))
            return;
        uint64_t next = why_trace_step_input(w, &s);
        if (!next)
            return;
        if (!why_read_event(w, next, &e)) {
            w->unknown = true;
            return;
        }
    }
}

/* Adds the command, if any, that caused an event outside the nodes, such as a process exit. */
static void trace_external_event(struct why_search *w, const struct entry *e)
{
    struct entry because;
    if (e->cause && why_read_event(w, e->cause, &because))
        why_describe_fault(w, &because, why_add_turning_point(w, WHY_ROOT, &because));
    if (e->head.body == ORRERY__EVENT__BODY_EXIT && why_read_event(w, e->ordinal, &because) &&
        wire_number(because.head.payload, 8))
        why_explain_lost_write(w, landmarks_lane(&because), e->ordinal);
}

/* Adds the indirect causes of certain events, such as the request that a reply answers. */
static void trace_related_events(struct why_search *w, const struct entry *e)
{
    struct entry at;
    if (!why_read_event(w, e->ordinal, &at))
        return;
    switch (e->head.body) {
    case ORRERY__EVENT__BODY_TRUNCATE:
        why_explain_truncation(w, &at);
        break;
    case ORRERY__EVENT__BODY_REPLY:
        why_explain_reply(w, &at);
        break;
    case ORRERY__EVENT__BODY_DROP:
        why_explain_drop(w, &at);
        break;
    case ORRERY__EVENT__BODY_TRACE:
        why_explain_reply(w, &at);
        if (why_read_event(w, e->ordinal, &at))
            why_explain_rejection(w, &at);
        break;
    default:
        break;
    }
}

static int compare_importance(const void *a, const void *b)
{
    const struct why_found *x = a, *y = b;
    return x->kind != y->kind ? (x->kind < y->kind ? 1 : -1) : 0;
}

static int compare_ordinals(const void *a, const void *b, void *ctx)
{
    (void)ctx;
    const struct why_turn *x = a, *y = b;
    return x->event != y->event ? (x->event > y->event ? 1 : -1) : 0;
}

/* Like an incident, this counts from the command, which precedes the exit that it causes. */
static void append_time_since_fault(const struct why_search *w, struct why *why)
{
    struct entry fault;
    const struct why_turn *first = &why->turns[0];
    struct why_turn *last = &why->turns[why->n - 1];
    char detail[WHY_DETAIL_MAX], time[24];
    if (why->n < 3 || !timeline_get(w->t, w->faults.all->event, &fault) ||
        last->ns < fault.head.mono_ns)
        return;
    memcpy(detail, last->detail, sizeof detail);
    why_format_duration(last->ns - fault.head.mono_ns, time);
    const char *head = first->head;
    /* Lowercase the first letter of the fault's description, because it follows the word
     * "after". */
    bool named = head[0] < 'A' || head[0] > 'Z';
    why_format(last->detail, sizeof last->detail, "%s%s%s after %c%s", detail, *detail ? ", " : "",
               time, named ? head[0] : head[0] - 'A' + 'a', head + 1);
}

/* Returns the least important kind of event to show. Log writes are left out when the explanation
 * is about an election or a timeout. */
static enum why_kind minimum_importance(const struct why_search *w)
{
    for (size_t i = 0; i < w->n && !w->client; i++)
        if (w->found[i].kind >= WHY_CANDIDACY && w->found[i].kind <= WHY_QUORUM)
            return WHY_BEGAN;
    return WHY_SYNCED;
}

/* Returns whether `f` is an election that preceded the client's request and so does not explain the
 * reply. */
static bool is_election_before_request(const struct why_search *w, const struct why_found *f)
{
    return f->kind == WHY_ELECTED && f->turn.event < w->client;
}

static bool found_root_cause(const struct why_search *w)
{
    for (size_t i = 0; i < w->n; i++)
        if (w->found[i].kind >= WHY_ELECTED && w->found[i].kind < WHY_EVENT)
            return true;
    return false;
}

/* Once the faults are known, other crashes and starts along the recorded links are incidental. */
static bool is_incidental(const struct why_search *w, const struct why_found *f)
{
    return w->faults.n &&
           (f->kind == WHY_BEGAN || (f->kind == WHY_ROOT && why_command_verb(w->t, f->turn.event) !=
                                                                ORRERY__COMMAND__VERB_DO));
}

static void select_turning_points(struct why_search *w, size_t limit, struct why *why)
{
    enum why_kind least = minimum_importance(w);
    qsort(w->found, w->n, sizeof *w->found, compare_importance);
    for (size_t i = 0; i < w->n && why->n < limit; i++)
        if ((w->found[i].kind >= least || why->n + w->faults.n < TURNS_MIN) &&
            !is_election_before_request(w, &w->found[i]) && !is_incidental(w, &w->found[i]))
            why->turns[why->n++] = w->found[i].turn;
    sort_stable(why->turns, why->n, sizeof *why->turns, compare_ordinals, NULL);
}

static void admit_unknown_cause(const struct why_search *w, struct why_turn *first)
{
    char detail[WHY_DETAIL_MAX];
    memcpy(detail, first->detail, sizeof detail);
    why_format(first->detail, sizeof first->detail, "%s%s%s", detail, *detail ? "; " : "",
               w->has_outcome ? "no recorded fault explains this" : "the cause was not recorded");
}

/* Loads the display names, such as "edge", that nodes report in snapshots of their state (View
 * events). */
static void load_node_labels(struct why_search *w)
{
    const struct landmarks *m = w->marks;
    uint32_t lanes = timeline_lanes(w->t), left = 0;
    const char *fields[WHY_LABELS_MAX] = {NULL};
    for (uint32_t lane = 1; lane < lanes && lane < WHY_LABELS_MAX; lane++) {
        const Orrery__Start *start = timeline_start(w->t, lane);
        const struct subject *s =
            start && start->n_instances ? subject_find(start->instances[0]->protocol) : NULL;
        fields[lane] = s ? s->called : NULL;
        left += fields[lane] != NULL;
    }
    for (size_t i = 0; i < m->n_bases && left > 0; i++) {
        const struct view_base *b = &m->bases[i];
        struct entry e;
        if (b->instance != 1 || b->node >= WHY_LABELS_MAX || !fields[b->node] ||
            !timeline_get(w->t, b->ordinal, &e))
            continue;
        const struct schema_type *type = timeline_view_type(w->t, &e);
        char *name = w->labels[b->node];
        if (type)
            why_format_field(type, wire_bytes(e.head.payload, 1), fields[b->node], name,
                             sizeof w->labels[0]);
        fields[b->node] = NULL;
        left--;
    }
}

static void explain_without_rules(struct why_search *w, uint64_t ordinal)
{
    struct entry e;
    if (!why_read_event(w, ordinal, &e))
        return;
    w->target = e;
    struct why_turn *turn = why_add_turning_point(w, WHY_EVENT, &e);
    struct why_step s = {.node = e.node, .boot = e.boot};
    if (e.node > 0)
        why_read_step(w, &e, false, &s);
    if (why_read_event(w, ordinal, &e))
        why_describe_event(w, &e, &s, turn);
    if (e.node == 0)
        trace_external_event(w, &w->target);
    else if (why_read_event(w, ordinal, &e)) {
        trace_related_events(w, &w->target);
        if (why_read_event(w, ordinal, &e))
            trace_causes(w, &e);
    }
}

/* Removes every event from the explanation except the root causes. It is called when the protocol's
 * explanation rules (reason.h) have covered the later events. */
static void keep_root_causes(struct why_search *w)
{
    size_t kept = 0;
    for (size_t i = 0; i < w->n; i++)
        if (w->found[i].kind == WHY_ROOT || w->found[i].kind == WHY_BEGAN ||
            w->found[i].kind == WHY_CLIENT)
            w->found[kept++] = w->found[i];
    w->n = kept;
}

/* Appends the sentences from the protocol's rules to `why`. Other sentences are dropped to make
 * room, but the root cause is kept. */
static void append_rule_explanations(struct why *why, const struct why *from_rules, size_t limit)
{
    size_t room = limit - (why->n > 0);
    /* `from_rules` is ordered newest first, so this drops the oldest sentences if not all fit. */
    size_t n = from_rules->n < room ? from_rules->n : room;
    size_t before = why->n < limit - n ? why->n : limit - n;
    size_t root = before > 0;
    memmove(why->turns + root, why->turns + root + why->n - before,
            (before - root) * sizeof *why->turns);
    why->n = before;
    for (size_t i = n; i > 0; i--)
        why->turns[why->n++] = from_rules->turns[i - 1];
}

/* Capitalizes a node's label at the start of a sentence, as in "Database was paused". */
static void capitalize_sentences(const struct why_search *w, struct why *why)
{
    for (size_t i = 0; i < why->n; i++)
        for (size_t lane = 1; lane < WHY_LABELS_MAX; lane++) {
            const char *name = w->labels[lane];
            char *head = why->turns[i].head;
            bool usual = name[0] == 'n' && isdigit((unsigned char)name[1]);
            if (*name && !usual && strncmp(head, name, strlen(name)) == 0)
                *head = (char)toupper((unsigned char)*head);
        }
}

bool timeline_why(struct timeline *t, const struct why_source *source, uint64_t ordinal,
                  struct why *why)
{
    struct why_search w = {.t = t, .marks = timeline_landmarks(t), .source = source, .at = ordinal};
    struct why_reasons reasons;
    struct why from_rules = {0};
    struct entry e;
    *why = (struct why){0};
    if (!why_read_event(&w, ordinal, &e))
        return false;
    load_node_labels(&w);
    why_trace_causes_by_rules(&w, &e, &reasons);
    why_describe_rules(&w, &reasons, &from_rules);
    if (!from_rules.n || reasons.rest)
        explain_without_rules(&w, from_rules.n ? reasons.rest : ordinal);
    if (from_rules.n && reasons.last_has_rule)
        keep_root_causes(&w);
    size_t limit = WHY_CHAIN_MAX - (w.faults.n > 0);
    select_turning_points(&w, limit, why);
    append_rule_explanations(why, &from_rules, limit);
    uint64_t first = why->turns[0].event;
    why_insert_faults(&w, ordinal, why);
    if (w.faults.n == 1 && w.timed && !from_rules.n && why->turns[0].event != first)
        append_time_since_fault(&w, why);
    if (!w.faults.n && (w.has_outcome || (w.unknown && w.n)) && !found_root_cause(&w))
        admit_unknown_cause(&w, &why->turns[0]);
    capitalize_sentences(&w, why);
    memcpy(why->invalid_rule, w.invalid_rule, sizeof why->invalid_rule);
    return true;
}
