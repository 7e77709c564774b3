/* The echo, unique-ids and counter workloads. */
#include "subjects/workload/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { DUPLICATES_LISTED_MAX = 48, DELTA_MAX = 5, RANGES_LISTED_MAX = 48, DOUBLE_DIGITS_MAX = 17 };

void echo_check(struct run *r)
{
    bool met_down_node = false;
    uint64_t n = 0;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        met_down_node = met_down_node || (c->complete_event && !call_ok(c) && c->node_down);
        if (!c->complete_event || (!call_ok(c) && c->node_down))
            continue;
        n++;
        arena_clear(&r->arena);
        const struct json *sent = json_get(run_parse(r, c->request), "echo");
        const struct json *got = json_get(run_parse(r, c->reply), "echo");
        if (!call_ok(c)) {
            property_set_tracer(property_fail(r, PROPERTY_ECHO,
                                              "an echo request to %s did not succeed",
                                              phrase_node(r, c->node).text),
                                diagnose_request, c);
        } else if (!sent || !got || !json_equal(sent, got)) {
            struct property *p = property_fail(r, PROPERTY_ECHO, "%s returned a different payload",
                                               phrase_node(r, c->replier).text);
            property_explain(p, "The client sent %s, but the reply's echo field was %s.",
                             phrase_json(sent).text, phrase_json(got).text);
            property_cite_event(p, c->invoke_event);
            property_cite_event(p, c->complete_event);
        }
    }
    property_pass(r, PROPERTY_ECHO, n, "every request%s got its own payload back (%s)",
                  met_down_node ? " to a running node" : "", counted(n, "request").text);
}

/* --- unique IDs --- */

/* Returns the last event from `from` to `to` that changed this node's wall clock, or 0. */
static uint64_t find_clock_jump(struct timeline *t, uint32_t node, uint64_t from, uint64_t to)
{
    uint64_t found = 0;
    struct entry e;
    for (uint64_t i = from; i < to && timeline_get(t, i, &e); i++) {
        if (e.head.body != ORRERY__EVENT__BODY_OPERATOR)
            continue;
        Orrery__Operator *m =
            orrery__operator__unpack(NULL, e.head.payload.len, e.head.payload.base);
        bool clock = m && m->command && m->command->verb_case == ORRERY__COMMAND__VERB_CLOCK;
        for (size_t k = 0; clock && k < m->n_nodes; k++)
            found = m->nodes[k] == node ? i : found;
        orrery__operator__free_unpacked(m, NULL);
    }
    return found;
}

static bool has_identical_starts(const struct run *r)
{
    const Orrery__Instance *x =
        witness_instance(check_witness(r->check, roster_clients(&r->roster)), "workload");
    const char *setting = x ? instance_setting(x, "identical_starts") : NULL;
    return r->check->simulated && setting && strcmp(setting, "true") == 0;
}

/* Checks whether a restart or a clock jump explains why one node returned an ID twice. */
static void explain_repeated_id(struct run *r, struct property *p, struct timeline *t)
{
    struct entry e;
    bool crashed =
        run_find_crash(r, p->subject->node, p->other->invoke_event, p->subject->complete_event);
    if (crashed)
        property_explain(p,
                         "A counter in memory starts over after a restart, so another part of the "
                         "ID must change with every restart. If the node keeps that part on disk, "
                         "it must wait until the write is durable before it returns an ID.");
    if (crashed && has_identical_starts(r))
        property_explain(p, "In this run, the node restarted with the same clock readings and the "
                            "same process ID, as a rebooted machine can.");
    uint64_t jump = find_clock_jump(t, p->subject->node, p->events[0], p->subject->complete_event);
    if (!jump || !timeline_get(t, jump, &e)) {
        if (!crashed)
            property_explain(p,
                             "%s did not restart in between, so a single process produced the ID "
                             "twice. A coarse clock or a race on a counter can cause this.",
                             phrase_node(r, p->subject->node).text);
        return;
    }
    property_explain(
        p,
        "The wall clock of %s jumped at %s. If the ID contains the time, a clock that is "
        "set back produces the same IDs again.",
        phrase_node(r, p->subject->node).text, phrase_time(e.head.mono_ns).text);
    property_cite_event(p, jump);
}

/* Returns whether a number above 2^53 is written as a float64 would be, with at most 17 significant
 * digits that survive a conversion to float64 and back. */
static bool looks_rounded(const struct json *id)
{
    char text[40], digits[40], again[40];
    if (!json_is(id, JSON_NUMBER) || id->raw.len >= sizeof text)
        return false;
    (void)snprintf(text, sizeof text, "%.*s", (int)id->raw.len, (const char *)id->raw.base);
    double value = fabs(strtod(text, NULL));
    if (value < 0x1p53 || strpbrk(text, ".eE"))
        return value >= 0x1p53;
    const char *all = text + (*text == '-');
    int n = (int)strlen(all);
    while (all[n - 1] == '0')
        n--;
    (void)snprintf(digits, sizeof digits, "%c.%.*se", *all, n - 1, all + 1);
    (void)snprintf(again, sizeof again, "%#.*e", n - 1, value);
    return n <= DOUBLE_DIGITS_MAX && strncmp(again, digits, strlen(digits)) == 0;
}

/* The time in nanoseconds also ends in zeros, because clocks count in larger steps. */
static bool is_wall_time(const struct json *id, const struct entry *reply)
{
    int64_t ns;
    return json_int(id, &ns) && fabs((double)ns - (double)reply->head.wall_ns) < 86400e9;
}

/* Explains a duplicate ID, which was first returned by p->other and then by p->subject. */
static void diagnose_duplicate_id(struct run *r, struct property *p, struct timeline *t)
{
    struct entry reply;
    const struct json *id = json_get(run_parse(r, p->subject->reply), "id");
    if (looks_rounded(id) && timeline_get(t, p->subject->complete_event, &reply) &&
        !is_wall_time(id, &reply))
        property_explain(p,
                         "This ID is larger than 2^53, and it looks rounded. Such a number loses "
                         "its low bits in a float64, which JavaScript and some JSON libraries "
                         "use for all numbers. Send large IDs as strings.");
    else if (p->other->node != p->subject->node)
        property_explain(p, "Different nodes can generate the same ID unless it includes something "
                            "that is unique to each node, such as the node's name.");
    else
        explain_repeated_id(r, p, t);
}

static void explain_duplicate(struct run *r, struct property *p, const struct call *a,
                              const struct call *b)
{
    struct phrase id = phrase_json(json_get(run_parse(r, a->reply), "id"));
    struct phrase first = phrase_node(r, a->replier), second = phrase_node(r, b->replier);
    const struct crash *crash = run_find_crash(r, b->node, a->invoke_event, b->complete_event);
    property_explain(p, "%s returned the ID %s at %s, and %s returned it again at %s.", first.text,
                     id.text, phrase_time(a->complete_ns).text, second.text,
                     phrase_time(b->complete_ns).text);
    property_cite_event(p, a->complete_event);
    property_cite_event(p, b->complete_event);
    if (crash) {
        property_explain(p, "In between, %s went down at %s and restarted with empty memory.",
                         second.text, phrase_time(crash->ns).text);
        property_cite_event(p, crash->event);
    }
    property_set_tracer(p, diagnose_duplicate_id, b);
    if (p)
        p->other = a;
}

static void list_duplicates(struct run *r, const struct words *ids, const uint32_t *times)
{
    buf_printf(&r->results, "\n            :duplicated {");
    for (uint32_t id = 0, listed = 0; id < ids->n && listed < DUPLICATES_LISTED_MAX; id++) {
        if (times[id] < 2)
            continue;
        arena_clear(&r->arena);
        buf_printf(&r->results, "%s", listed++ ? ", " : "");
        edn_put(id ? json_parse(&r->arena, ids->all[id], JSON_ALL, NULL) : NULL, &r->results);
        buf_printf(&r->results, " %u", times[id]);
    }
    buf_printf(&r->results, "},");
}

void unique_ids_check(struct run *r)
{
    struct words ids;
    words_init(&ids);
    uint32_t *first = must_alloc((size_t)r->n_calls + 1, sizeof *first);
    uint32_t *times = must_alloc((size_t)r->n_calls + 1, sizeof *times);
    uint32_t acknowledged = 0, duplicated = 0;
    const struct call *a = NULL, *b = NULL;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        if (!call_ok(&r->calls[i]))
            continue;
        acknowledged++;
        arena_clear(&r->arena);
        uint32_t id = intern_json(&ids, json_get(run_parse(r, r->calls[i].reply), "id"));
        if (times[id]++ == 0)
            first[id] = i;
        if (times[id] == 2 && duplicated++ == 0) {
            a = &r->calls[first[id]];
            b = &r->calls[i];
        }
    }
    if (a && b) {
        struct property *p =
            property_fail(r, PROPERTY_UNIQUE, "%s %s returned more than once",
                          counted(duplicated, "ID").text, duplicated == 1 ? "was" : "were");
        bool ordered = a->complete_event < b->complete_event;
        explain_duplicate(r, p, ordered ? a : b, ordered ? b : a);
    }
    property_pass(r, PROPERTY_UNIQUE, acknowledged, "no ID was returned twice (%s)",
                  counted(acknowledged, "ID").text);
    run_add_statistic(r, "attempted-count", r->n_calls);
    run_add_statistic(r, "acknowledged-count", acknowledged);
    run_add_statistic(r, "duplicated-count", duplicated);
    list_duplicates(r, &ids, times);
    words_free(&ids);
    free(first);
    free(times);
}

/* --- counters --- */

/* The valid counter values: the acknowledged additions plus any subset of those with an unknown
 * outcome. */
struct sums {
    int64_t acknowledged, low, high;
    uint32_t uncertain;
    bool *possible; /* possible[sum - low] is true if the counter may equal `sum`. */
};

int64_t counter_delta(struct run *r, const struct call *c)
{
    int64_t delta = 0;
    arena_clear(&r->arena);
    bool valid = c->f == F_ADD && json_int(json_get(run_parse(r, c->request), "delta"), &delta);
    return valid && delta >= -DELTA_MAX && delta <= DELTA_MAX ? delta : 0;
}

/* Computes all possible counter values (the subset sum problem). It starts from the lowest sum,
 * which includes every uncertain negative delta, so that each choice only increases the sum. For
 * speed, equal deltas are added in groups of 1, 2, 4 and so on, which can be combined into any
 * count. */
static void find_sums(struct run *r, struct sums *s)
{
    size_t by_size[DELTA_MAX + 1] = {0};
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        int64_t delta = c->type == WORKLOAD__TYPE__FAIL ? 0 : counter_delta(r, c);
        s->acknowledged += call_ok(c) ? delta : 0;
        s->low += call_ok(c) || delta < 0 ? delta : 0;
        s->high += call_ok(c) || delta > 0 ? delta : 0;
        s->uncertain += !call_ok(c) && delta != 0;
        by_size[llabs(delta)] += !call_ok(c);
    }
    size_t width = (size_t)(s->high - s->low);
    s->possible = must_alloc(width + 1, sizeof *s->possible);
    s->possible[0] = true;
    for (size_t size = 1; size <= DELTA_MAX; size++)
        for (size_t left = by_size[size], group = 1; left > 0; left -= group, group *= 2) {
            group = group < left ? group : left;
            for (size_t sum = width; sum >= group * size; sum--)
                s->possible[sum] |= s->possible[sum - group * size];
        }
}

static void list_sums(const struct sums *s, struct buf *into)
{
    buf_printf(into, "\n            :acceptable (");
    for (int64_t sum = s->low, listed = 0; sum <= s->high && listed < RANGES_LISTED_MAX; sum++) {
        int64_t from = sum;
        if (!s->possible[sum - s->low])
            continue;
        while (sum < s->high && s->possible[sum + 1 - s->low])
            sum++;
        buf_printf(into, "%s[%" PRId64 " %" PRId64 "]", listed++ ? " " : "", from, sum);
    }
    buf_printf(into, "),");
}

static void explain_sum(struct run *r, const struct sums *s, const struct call *read, int64_t value)
{
    struct phrase node = phrase_node(r, read->node);
    struct property *p = property_fail(r, PROPERTY_SUM,
                                       "the final read on %s returned %" PRId64
                                       ", but the acknowledged additions sum to %" PRId64,
                                       node.text, value, s->acknowledged);
    if (!p)
        return;
    if (s->uncertain)
        property_explain(p, "The %s with an unknown outcome cannot account for the difference.",
                         counted(s->uncertain, "addition").text);
    int64_t own = 0;
    for (uint32_t i = 0; i < r->n_calls; i++)
        if (r->calls[i].node == read->node && call_ok(&r->calls[i]))
            own += counter_delta(r, &r->calls[i]);
    if (own == value && own != 0)
        property_explain(
            p, "The value is exactly the sum of the additions that %s received itself.", node.text);
    else if (value > s->high && r->workload == WORKLOAD__WORKLOAD__G_COUNTER)
        property_explain(p,
                         "The value is too high, so some additions were counted more than once.");
    property_set_tracer(p, diagnose_wrong_sum, read);
}

static void explain_disagreement(struct run *r, const struct call *a, const struct call *b)
{
    struct property *p =
        property_fail_if_strict(r, PROPERTY_CONVERGENCE, "the final reads on %s and %s disagree",
                                phrase_node(r, a->node).text, phrase_node(r, b->node).text);
    property_explain(p,
                     "%s %s, but %s %s. An addition without a reply may or may not count, but all "
                     "nodes must eventually agree on it.",
                     phrase_node(r, a->node).text, phrase_result(r, a).text,
                     phrase_node(r, b->node).text, phrase_result(r, b).text);
    property_cite_event(p, a->complete_event);
    property_set_tracer(p, diagnose_counter, b);
}

void counter_check(struct run *r)
{
    struct sums s = {0};
    find_sums(r, &s);
    bool fair = final_reads_are_fair(r, PROPERTY_SUM);
    const struct call *first = NULL, *other = NULL;
    int64_t first_value = 0;
    uint64_t n = 0;
    buf_printf(&r->results, "\n            :final-reads (");
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        /* A value that does not fit in 64 bits is treated as INT64_MAX. */
        int64_t value = INT64_MAX;
        if (!c->final || !call_ok(c))
            continue;
        arena_clear(&r->arena);
        (void)json_int(json_get(run_parse(r, c->reply), "value"), &value);
        buf_printf(&r->results, "%s%" PRId64, n++ ? " " : "", value);
        if (fair && (value < s.low || value > s.high || !s.possible[value - s.low]))
            explain_sum(r, &s, c, value);
        other = first && !other && value != first_value ? c : other;
        first_value = first ? first_value : value;
        first = first ? first : c;
    }
    buf_printf(&r->results, "),");
    list_sums(&s, &r->results);
    run_add_statistic(r, "acknowledged-sum", s.acknowledged);
    property_pass(r, PROPERTY_SUM, n, "every final read is a possible sum of the additions");
    if (fair && r->properties[PROPERTY_SUM].verdict == VERDICT_PROVEN) {
        if (other)
            explain_disagreement(r, first, other);
        property_pass(r, PROPERTY_CONVERGENCE, n, "every final read returned %" PRId64,
                      first_value);
    }
    free(s.possible);
    if (r->causal_checks && !run_has_failed(r))
        counter_check_reads(r);
}
