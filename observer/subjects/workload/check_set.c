/* Checks the broadcast and g-set workloads. For each value, Maelstrom's statistics need the last
 * read that contained it and the last read that lacked it. Reads are processed in the order of
 * invocation and then discarded. To avoid visiting every value on every read, a value's absence is
 * recorded only when the value next appears, or at the end. */
#include "subjects/workload/check_account.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdlib.h>

enum { LISTED_MAX = 1000, DISTINCTIVE_VALUE = 10, DRAWN_VALUES_MAX = 200 };

/* One value of the set. The fields refer to operations by index + 1, so 0 means none. */
struct element {
    int64_t value;
    uint32_t add;
    uint32_t known; /* The earliest completed operation that added or returned this value. */
    uint32_t last_present, last_absent;
    uint32_t seen_by;     /* The most recently parsed read that contained this value. */
    uint32_t final_reads; /* The number of final reads that returned this value. */
};

struct range {
    uint32_t first, last;
};

struct read {
    /* The elements that the read returned, as unsorted ranges of indexes into
     * set_check.elements. */
    struct range *ranges;
    uint32_t n;
};

struct set_check {
    struct element *elements; /* The set's elements, in the order in which they were added. */
    uint32_t n, cap;
    struct words values; /* The interned values. A value's ID is its index in `elements` + 1. */
    /* The result of each read, indexed by operation. The ranges are freed once the read has been
     * processed, except for final reads and with causal_checks. */
    struct read *reads;
    uint32_t reads_cap;
    uint32_t applied, last_read;
    uint32_t *members; /* The elements of the read that is being parsed. */
    bool altered;      /* True if any read has returned an element that is not an integer. */
    uint64_t n_reads;
    /* Examples for the report, as indexes into `elements`: a lost element, the slowest one to
     * spread, and one that a read returned twice. */
    uint32_t lost, slowest, repeated;
    uint32_t repeated_in; /* The read that contains `repeated` twice. */
};

struct set_check *set_new(void)
{
    struct set_check *s = must_alloc(1, sizeof *s);
    words_init(&s->values);
    return s;
}

void set_free(struct set_check *s)
{
    if (!s)
        return;
    for (uint32_t i = 0; i < s->reads_cap; i++)
        free(s->reads[i].ranges);
    words_free(&s->values);
    free(s->reads);
    free(s->elements);
    free(s->members);
    free(s);
}

static const struct json *added_value(struct run *r, const struct call *c)
{
    return json_get(run_parse(r, c->request), c->f == F_BROADCAST ? "message" : "element");
}

void set_invoke(struct run *r, uint32_t call)
{
    struct set_check *s = r->set;
    if (call == s->reads_cap) {
        s->reads_cap = 2 * call + 64;
        s->reads = must_grow(s->reads, call, s->reads_cap, sizeof *s->reads);
    }
    const struct json *value = added_value(r, &r->calls[call]);
    int64_t number;
    if (!json_int(value, &number) || words_add(&s->values, value->raw) <= s->n)
        return;
    if (s->n == s->cap) {
        s->cap = 2 * s->n + 64;
        s->elements = must_grow(s->elements, s->n, s->cap, sizeof *s->elements);
        s->members = must_grow(s->members, s->n, s->cap, sizeof *s->members);
    }
    s->elements[s->n++] = (struct element){.value = number, .add = call + 1};
}

static struct element *find_element(const struct set_check *s, const struct json *value)
{
    uint32_t word = value ? words_find(&s->values, value->raw) : 0;
    return word ? &s->elements[word - 1] : NULL;
}

static void report_unknown_value(struct run *r, const struct call *read, const struct json *value)
{
    int64_t number;
    r->set->altered |= !json_int(value, &number);
    if (r->properties[PROPERTY_INTEGRITY].verdict == VERDICT_REFUTED)
        return;
    struct property *p =
        property_fail(r, PROPERTY_INTEGRITY, "a read on %s returned %s, which no client had added",
                      phrase_node(r, read->node).text, phrase_json(value).text);
    if (json_int(value, &number))
        property_explain(
            p,
            "When the read completed at %s, no request had contained this value. Check "
            "whether the node stores another field, such as msg_id, or a default value.",
            phrase_time(read->complete_ns).text);
    else
        property_explain(p,
                         "Clients add only integers, but this element is %s. A read must return a "
                         "flat list of the values exactly as they were added.",
                         value->type == JSON_NUMBER ? "a floating-point number"
                                                    : json_type_name(value));
    property_cite_event(p, read->complete_event);
}

static void diagnose_repeated_value(struct run *r, struct property *p, struct timeline *t)
{
    const struct set_check *s = r->set;
    p->subject = &r->calls[s->repeated_in];
    explain_repeated_value(r, p, t, &r->calls[s->elements[s->repeated].add - 1],
                           s->values.all[s->repeated + 1]);
}

static void report_repeated(struct run *r, const struct call *read, const struct element *e)
{
    struct property *p = (r->distinct_values ? property_fail : property_warn)(
        r, PROPERTY_INTEGRITY, "a read on %s returned %" PRId64 " more than once",
        phrase_node(r, read->node).text, e->value);
    property_cite_event(p, read->complete_event);
    r->set->repeated = (uint32_t)(e - r->set->elements);
    r->set->repeated_in = (uint32_t)(read - r->calls);
    if (r->distinct_values)
        property_set_tracer(p, diagnose_repeated_value, NULL);
}

static uint32_t find_members(struct run *r, uint32_t call, const struct json *list)
{
    struct set_check *s = r->set;
    const struct call *c = &r->calls[call];
    uint32_t n = 0;
    for (const struct json *v = json_is(list, JSON_ARRAY) ? list->first : NULL; v; v = v->next) {
        struct element *e = find_element(s, v);
        if (!e) {
            report_unknown_value(r, c, v);
        } else if (e->seen_by != call + 1) {
            e->seen_by = call + 1;
            e->known = e->known ? e->known : call + 1;
            e->final_reads += c->final;
            s->members[n++] = (uint32_t)(e - s->elements);
        } else if (!r->properties[PROPERTY_INTEGRITY].used) {
            report_repeated(r, c, e);
        }
    }
    return n;
}

static void report_forgotten(struct run *r, const struct call *before, const struct call *read,
                             int64_t value)
{
    const struct phrase node = phrase_node(r, read->node);
    struct property *p =
        property_fail(r, PROPERTY_READS, "%s forgot the value %" PRId64, node.text, value);
    property_explain(p,
                     "A read on %s returned that value at %s, but the next one lacked it at %s. "
                     "An old message can arrive after a newer one, so a node must add the values "
                     "that it receives "
                     "to those that it has.",
                     node.text, phrase_time(before->complete_ns).text,
                     phrase_time(read->complete_ns).text);
    property_cite_event(p, before->complete_event);
    property_cite_event(p, read->complete_event);
}

/* Checks that the read that was just parsed has all values of its node's previous read. */
static void check_nothing_forgotten(struct run *r, uint32_t call)
{
    struct set_check *s = r->set;
    const struct call *c = &r->calls[call];
    const uint32_t previous = r->members[c->node].last_read;
    r->members[c->node].last_read = call + 1;
    if (!previous || !call_follows(c, &r->calls[previous - 1]))
        return;
    const struct read *read = &s->reads[previous - 1];
    for (uint32_t i = 0; i < read->n; i++)
        for (uint32_t k = read->ranges[i].first; k <= read->ranges[i].last; k++)
            if (s->elements[k].seen_by != call + 1)
                report_forgotten(r, &r->calls[previous - 1], c, s->elements[k].value);
    property_pass(r, PROPERTY_READS, s->n_reads, "no node forgot a value that it had returned");
}

static void emit_read_and_update_session(struct run *r, uint32_t call, struct bytes reply)
{
    struct set_check *s = r->set;
    const char *key = r->workload == WORKLOAD__WORKLOAD__BROADCAST ? "messages" : "value";
    uint32_t n = find_members(r, call, json_get(json_parse(&r->arena, reply, 2, NULL), key));
    uint32_t starts = 0;
    for (uint32_t i = 0; i < n; i++)
        if (s->members[i] == 0 || s->elements[s->members[i] - 1].seen_by != call + 1)
            s->members[starts++] = s->members[i];
    struct read *read = &s->reads[call];
    *read = (struct read){must_alloc(starts, sizeof *read->ranges), starts};
    for (uint32_t i = 0; i < starts; i++) {
        uint32_t last = s->members[i];
        while (last + 1 < s->n && s->elements[last + 1].seen_by == call + 1)
            last++;
        read->ranges[i] = (struct range){s->members[i], last};
    }
    s->n_reads++;
    if (r->causal_checks)
        check_nothing_forgotten(r, call);
}

static void apply_reads(struct run *r, bool at_end)
{
    struct set_check *s = r->set;
    for (; s->applied < r->n_calls && (at_end || r->calls[s->applied].complete_event);
         s->applied++) {
        const struct call *c = &r->calls[s->applied];
        struct read *read = &s->reads[s->applied];
        if (c->f != F_READ || !call_ok(c))
            continue;
        for (uint32_t i = 0; i < read->n; i++)
            for (uint32_t k = read->ranges[i].first; k <= read->ranges[i].last; k++) {
                struct element *e = &s->elements[k];
                if (e->last_present != s->last_read)
                    e->last_absent = s->last_read;
                e->last_present = s->applied + 1;
            }
        s->last_read = s->applied + 1;
        if (!c->final && !r->causal_checks) {
            free(read->ranges);
            *read = (struct read){0};
        }
    }
}

void set_complete(struct run *r, uint32_t call, struct bytes reply)
{
    const struct call *c = &r->calls[call];
    if (call_ok(c) && c->f == F_READ) {
        emit_read_and_update_session(r, call, reply);
    } else if (call_ok(c)) {
        struct element *e = find_element(r->set, added_value(r, c));
        if (e && !e->known)
            e->known = call + 1;
    }
    apply_reads(r, false);
}

/* --- Maelstrom's statistics --- */

enum outcome { STABLE, LOST, NEVER_READ, STALE, OUTCOMES };

static enum outcome classify_element(const struct run *r, const struct element *e)
{
    if (e->last_present > e->last_absent)
        return STABLE;
    return e->known && e->last_absent &&
                   r->calls[e->last_absent - 1].invoke_event > r->calls[e->known - 1].complete_event
               ? LOST
               : NEVER_READ;
}

static uint64_t stable_latency_ms(const struct run *r, const struct element *e)
{
    uint64_t known = r->calls[e->known - 1].complete_ns;
    uint64_t stable = e->last_absent ? r->calls[e->last_absent - 1].invoke_ns : 0;
    return stable > known ? (stable - known) / NS_PER_MS : 0;
}

static void compute_statistics(struct run *r)
{
    static const char *const names[OUTCOMES][2] = {{"stable-count"},
                                                   {"lost-count", "lost"},
                                                   {"never-read-count", "never-read"},
                                                   {"stale-count", "stale"}};
    struct set_check *s = r->set;
    struct buf lists[OUTCOMES] = {0};
    uint32_t counts[OUTCOMES] = {0};
    uint64_t *ms = must_alloc(s->n, sizeof *ms), longest = 0;
    for (uint32_t i = 0; i < s->n; i++) {
        struct element *e = &s->elements[i];
        if (e->last_present != s->last_read)
            e->last_absent = s->last_read;
        enum outcome outcome = classify_element(r, e);
        if (outcome == STABLE) {
            uint64_t latency = ms[counts[STABLE]++] = stable_latency_ms(r, e);
            if (latency == 0)
                continue;
            s->slowest = latency >= longest ? i : s->slowest;
            longest = latency > longest ? latency : longest;
            outcome = STALE;
        }
        if (counts[outcome]++ < LISTED_MAX)
            buf_printf(&lists[outcome], "%s%" PRId64, lists[outcome].len ? " " : "", e->value);
    }
    summarize_latencies(ms, counts[STABLE], &r->report.stable_latencies);
    free(ms);
    run_add_statistic(r, "attempt-count", s->n);
    for (int i = 0; i < OUTCOMES; i++) {
        run_add_statistic(r, names[i][0], counts[i]);
        if (!names[i][1])
            continue;
        buf_printf(&r->results, "\n            :%s (", names[i][1]);
        buf_append(&r->results, buf_bytes(&lists[i]));
        buf_printf(&r->results, "),");
        buf_free(&lists[i]);
    }
    buf_printf(&r->results, "\n            :stable-latencies ");
    edn_put_latencies(&r->report.stable_latencies, &r->results);
}

/* --- properties --- */

static bool read_contains(const struct read *read, uint32_t element)
{
    for (uint32_t k = 0; k < read->n; k++)
        if (read->ranges[k].first <= element && element <= read->ranges[k].last)
            return true;
    return false;
}

/* Returns whether a client saw the element before the final reads, which must then contain it. */
static bool is_required(const struct run *r, const struct element *e)
{
    return e->known && !r->calls[e->known - 1].final;
}

static uint32_t count_final_reads(const struct run *r)
{
    uint32_t reads = 0;
    for (uint32_t i = 0; i < r->n_calls; i++)
        reads += r->calls[i].final && call_ok(&r->calls[i]);
    return reads;
}

/* Marks the nodes whose final read lacks an element, and returns the first such read. */
static const struct call *find_nodes_missing_value(const struct run *r, uint32_t element,
                                                   bool *lacking)
{
    const struct call *first = NULL;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        bool has = !c->final || !call_ok(c) || read_contains(&r->set->reads[i], element);
        lacking[c->node] |= !has;
        first = first || has ? first : c;
    }
    return first;
}

static void diagnose_lost_value(struct run *r, struct property *p, struct timeline *t)
{
    const struct set_check *s = r->set;
    bool *lacking = must_alloc(r->roster.nodes + 1, sizeof *lacking);
    (void)find_nodes_missing_value(r, s->lost, lacking);
    explain_lost_value(r, p, t, &r->calls[s->elements[s->lost].add - 1], s->values.all[s->lost + 1],
                       lacking);
    free(lacking);
}

/* Summarizes a node's final reads, and lists what they lacked among the elements from `first` on.
 */
static void add_final_read(const struct run *r, uint32_t node, uint32_t first,
                           Orrery__LostValue *into)
{
    const struct set_check *s = r->set;
    uint32_t *returned_by = must_alloc(s->n, sizeof *returned_by), reads = 0;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        if (!r->calls[i].final || !call_ok(&r->calls[i]) || r->calls[i].node != node)
            continue;
        reads++;
        for (uint32_t k = 0; k < s->reads[i].n; k++)
            for (uint32_t e = s->reads[i].ranges[k].first; e <= s->reads[i].ranges[k].last; e++)
                returned_by[e]++;
    }
    if (reads > 0) {
        Orrery__FinalRead *row =
            account_append(&into->reads, &into->n_reads, &orrery__final_read__descriptor);
        row->node = node;
        row->missing = must_alloc(DRAWN_VALUES_MAX, sizeof *row->missing);
        for (uint32_t e = 0; e < s->n; e++) {
            if (!is_required(r, &s->elements[e]))
                continue;
            row->returned += returned_by[e] == reads;
            if (returned_by[e] < reads && e >= first && e < first + DRAWN_VALUES_MAX)
                row->missing[row->n_missing++] = (double)s->elements[e].value;
        }
    }
    free(returned_by);
}

static Orrery__LostValue *describe_final_reads(const struct run *r, uint32_t lost)
{
    const struct set_check *s = r->set;
    uint32_t first = lost - lost % DRAWN_VALUES_MAX;
    Orrery__LostValue *m = must_alloc(1, sizeof *m);
    orrery__lost_value__init(m);
    m->value = (double)s->elements[lost].value;
    m->origin = r->calls[s->elements[lost].add - 1].node;
    m->values = must_alloc(DRAWN_VALUES_MAX, sizeof *m->values);
    for (uint32_t e = 0; e < s->n; e++) {
        m->total += is_required(r, &s->elements[e]);
        if (is_required(r, &s->elements[e]) && e >= first && e < first + DRAWN_VALUES_MAX)
            m->values[m->n_values++] = (double)s->elements[e].value;
    }
    for (uint32_t i = 0; i < r->roster.nodes; i++)
        add_final_read(r, roster_node_at_index(&r->roster, i), first, m);
    return m;
}

bool set_find_lost_value(const struct run *r, uint32_t n, struct lost_value *into)
{
    const struct set_check *s = r->set;
    uint32_t reads = count_final_reads(r);
    for (uint32_t i = 0; i < s->n && !s->altered; i++) {
        uint32_t index = (s->lost + i) % s->n;
        const struct element *e = &s->elements[index];
        if (!is_required(r, e) || e->final_reads == reads || n-- > 0)
            continue;
        *into = (struct lost_value){.text = s->values.all[index + 1],
                                    .add = &r->calls[e->add - 1],
                                    .lacking =
                                        must_alloc(roster_services(&r->roster) + 1, sizeof(bool))};
        into->read = find_nodes_missing_value(r, index, into->lacking);
        if (into->read)
            into->evidence = describe_final_reads(r, index);
        else
            free(into->lacking);
        return into->read != NULL;
    }
    return false;
}

void set_diagnose_slowest_value(struct run *r, struct property *p, struct timeline *t)
{
    const struct set_check *s = r->set;
    const struct element *e = &s->elements[s->slowest];
    if (r->report.stable_latencies.max_ms == 0)
        return;
    p->subject = &r->calls[e->last_absent - 1];
    property_explain(p,
                     "The slowest value was %" PRId64
                     ". It was still missing from a read on %s after "
                     "%" PRIu64 " ms.",
                     e->value, phrase_node(r, p->subject->node).text, stable_latency_ms(r, e));
    property_cite_event(p, r->calls[e->add - 1].invoke_event);
    property_cite_event(p, p->subject->complete_event);
    explain_slow_value(r, p, t, &r->calls[e->add - 1], s->values.all[s->slowest + 1]);
}

static void report_lost(struct run *r, uint32_t missing, uint32_t required)
{
    const struct element *e = &r->set->elements[r->set->lost];
    const struct call *add = &r->calls[e->add - 1];
    bool *lacking = must_alloc(r->roster.nodes + 1, sizeof *lacking);
    const struct call *read = find_nodes_missing_value(r, r->set->lost, lacking);
    struct property *p =
        property_fail(r, PROPERTY_DELIVERY, "at least one final read lacks %s (out of %u)",
                      counted(missing, "value").text, required);
    if (call_ok(add))
        property_explain(p,
                         "%s acknowledged the value %" PRId64 " at %s, but at the end it was "
                         "missing on %s.",
                         phrase_node(r, add->node).text, e->value,
                         phrase_time(add->complete_ns).text, phrase_nodes(r, lacking).text);
    else
        property_explain(p,
                         "%s returned the value %" PRId64 " in a read at %s, but at the end it was "
                         "missing on %s.",
                         phrase_node(r, r->calls[e->known - 1].node).text, e->value,
                         phrase_time(r->calls[e->known - 1].complete_ns).text,
                         phrase_nodes(r, lacking).text);
    property_cite_event(p, r->calls[e->known - 1].complete_event);
    /* Skip the diagnosis if a read returned a non-integer, which may be this value in another
     * form. */
    property_set_tracer(p, r->set->altered ? NULL : diagnose_lost_value, read);
    free(lacking);
}

static void check_delivery(struct run *r)
{
    struct set_check *s = r->set;
    uint32_t reads = count_final_reads(r), required = 0, missing = 0;
    for (uint32_t i = 0; i < s->n; i++) {
        const struct element *e = &s->elements[i];
        if (!is_required(r, e))
            continue;
        required++;
        if (e->final_reads == reads)
            continue;
        /* Prefer a large value as the example, because small numbers also occur in messages as
         * counts and flags. */
        if (missing++ == 0 || s->elements[s->lost].value < DISTINCTIVE_VALUE)
            s->lost = i;
    }
    if (missing)
        report_lost(r, missing, required);
    else if (reads == 0)
        (void)property_set_verdict(r, PROPERTY_DELIVERY, VERDICT_UNKNOWN,
                                   "no final read succeeded");
    property_pass(r, PROPERTY_DELIVERY, required, "every answered final read contains %s%s",
                  required == 1 ? "the " : "all ",
                  required == 1 ? "acknowledged value"
                                : counted(required, "acknowledged value").text);
}

static void check_rejected(struct run *r, const struct element *e)
{
    const struct call *add = &r->calls[e->add - 1];
    if (add->type != WORKLOAD__TYPE__FAIL || !e->known)
        return;
    struct property *p = property_fail_if_strict(
        r, PROPERTY_INTEGRITY, "a read returned %" PRId64 ", although %s had rejected that value",
        e->value, phrase_node(r, add->node).text);
    property_explain(p,
                     "Error %" PRId64
                     " is definite, so it promises that the request has no effect. "
                     "Use error 0 or 13 if the outcome is unknown.",
                     add->error_code);
    property_cite_event(p, add->complete_event);
    property_cite_event(p, r->calls[e->known - 1].complete_event);
}

void set_check_reads(struct run *r)
{
    apply_reads(r, true);
    compute_statistics(r);
    for (uint32_t i = 0; i < r->set->n; i++)
        check_rejected(r, &r->set->elements[i]);
    property_pass(r, PROPERTY_INTEGRITY, r->set->n_reads,
                  "reads returned only values that clients had added");
    if (final_reads_are_fair(r, PROPERTY_DELIVERY))
        check_delivery(r);
}
