/* Checks the kafka workload. The records are checked by history/logs/delivery.h. This file checks
 * what that checker cannot see: the requested offsets, the final polls and the committed
 * offsets. */
#include "subjects/workload/check_internal.h"

#include "base/must.h"
#include "history/logs/delivery.h"
#include "subjects/workload/check_reports.h"

#include <inttypes.h>
#include <stdlib.h>

enum { COMMITS_SEARCHED_MAX = 1024 };

struct record {
    uint32_t key, value;
    int64_t offset;
    const struct call *call; /* The operation that sent the record or first returned it. */
};

struct commit {
    const struct call *call;
    int64_t offset;
    int64_t highest; /* The highest offset among this commit and the earlier commits to its key. */
    /* 1 + the index in `commits` of the previous commit for the same key, or 0. */
    uint32_t previous;
};

struct logs {
    struct run *r;
    struct history h;
    /* All records that were sent or polled. They are sorted by key and offset after the last one is
     * added. */
    struct record *records;
    size_t n_records, records_cap;
    /* The set of (key, offset) pairs in `records`, used to avoid adding a record twice. */
    struct words places;
    struct commit *commits;
    uint32_t n_commits, commits_cap;
    /* For each key, 1 + the index in `commits` of its latest offset commit, or 0. */
    uint32_t *last_commit;
};

static const struct json *first_member(const struct json *body, const char *name)
{
    const struct json *object = json_get(body, name);
    return json_is(object, JSON_OBJECT) ? object->first : NULL;
}

static const struct json *first_element(const struct json *array)
{
    return json_is(array, JSON_ARRAY) ? array->first : NULL;
}

static const struct json *find_member(const struct json *first, struct bytes key)
{
    while (first && !bytes_equal(first->key, key))
        first = first->next;
    return first;
}

static struct phrase phrase_key(const struct logs *l, uint32_t key)
{
    return phrase_text(l->h.keys.all[key]);
}

/* --- records --- */

static void add_logged(struct logs *l, const struct call *c, struct logged one)
{
    struct history *h = &l->h;
    if (h->n_logged == h->logged_cap) {
        h->logged_cap = 2 * h->logged_cap + 64;
        h->logged = must_grow(h->logged, h->n_logged, h->logged_cap, sizeof *h->logged);
    }
    h->logged[h->n_logged++] = one;
    const int64_t place[] = {one.key, one.offset};
    if (one.offset == OFFSET_UNKNOWN ||
        words_add(&l->places, bytes_of(place, sizeof place)) <= l->n_records)
        return;
    if (l->n_records == l->records_cap) {
        l->records_cap = 2 * l->records_cap + 64;
        l->records = must_grow(l->records, l->n_records, l->records_cap, sizeof *l->records);
    }
    l->records[l->n_records++] = (struct record){one.key, one.value, one.offset, c};
}

static void add_action(struct logs *l, const struct call *c, enum action_kind kind, size_t from)
{
    struct operation *o = history_add_call(&l->h, c, 1);
    o->actions[0] = (struct action){
        .kind = kind, .by = (int64_t)from, .number = (int64_t)(l->h.n_logged - from)};
    operation_settle(o);
}

static void record_send(struct logs *l, const struct call *c)
{
    const struct json *m = run_parse(l->r, c->request), *key = json_get(m, "key");
    if (!key)
        return;
    struct logged one = {words_add(&l->h.keys, key->text),
                         intern_json(&l->h.datatype.words, json_get(m, "msg")), OFFSET_UNKNOWN};
    if (call_ok(c))
        (void)json_int(json_get(run_parse(l->r, c->reply), "offset"), &one.offset);
    add_logged(l, c, one);
    add_action(l, c, ACTION_SEND, l->h.n_logged - 1);
}

static void record_poll(struct logs *l, const struct call *c)
{
    size_t from = l->h.n_logged;
    /* Record a seek before each poll, because a poll may start at any offset. */
    add_action(l, c, ACTION_REWIND, from);
    for (const struct json *k = first_member(run_parse(l->r, c->reply), "msgs"); k; k = k->next)
        for (const struct json *pair = first_element(k); pair; pair = pair->next) {
            const struct json *offset = first_element(pair), *msg = offset ? offset->next : NULL;
            struct logged one = {.key = words_add(&l->h.keys, k->key)};
            if (!msg || !json_int(offset, &one.offset))
                continue;
            one.value = msg->type == JSON_NULL ? words_add(&l->h.datatype.words, msg->raw)
                                               : intern_json(&l->h.datatype.words, msg);
            add_logged(l, c, one);
        }
    add_action(l, c, ACTION_POLL, from);
}

static int compare_by_key_and_offset(const void *a, const void *b)
{
    const struct record *x = a, *y = b;
    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    return (x->offset > y->offset) - (x->offset < y->offset);
}

/* Returns the key's first record at or after an offset, or NULL. */
static const struct record *first_record_from(const struct logs *l, uint32_t key, int64_t offset)
{
    const struct record wanted = {.key = key, .offset = offset};
    size_t low = 0, high = l->n_records;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (compare_by_key_and_offset(&l->records[middle], &wanted) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low < l->n_records && l->records[low].key == key ? &l->records[low] : NULL;
}

/* Returns the operation that sent a record, or NULL if there is none or it never completed. */
static const struct call *find_send(const struct logs *l, uint32_t key, uint32_t value)
{
    for (uint32_t i = 0; i < l->h.operations.n; i++) {
        const struct operation *o = l->h.operations.all[i];
        if (o->actions[0].kind == ACTION_SEND && o->complete_event &&
            l->h.logged[o->actions[0].by].key == key &&
            l->h.logged[o->actions[0].by].value == value)
            return run_call_at(l->r, o->invoke_event);
    }
    return NULL;
}

static void blame_skip(const struct logs *l, struct property *p, const struct call *poll,
                       const struct record *skipped)
{
    const struct call *send = p && skipped ? find_send(l, skipped->key, skipped->value) : NULL;
    if (!send)
        return;
    property_set_tracer(p, diagnose_skipped_record, poll);
    p->other = send;
}

/* Returns whether the send's reply contradicts the offset at which a poll returned its record. */
static bool has_moved(const struct logs *l, const struct call *send, const struct logged *record)
{
    int64_t offset;
    return call_ok(send) && json_int(json_get(run_parse(l->r, send->reply), "offset"), &offset) &&
           offset != record->offset;
}

static void describe_anomaly(struct property *p, const struct judgement *j)
{
    if (strcmp(j->anomaly, "inconsistent-offsets") == 0)
        property_explain(p, "These replies have inconsistent offsets, because they put two "
                            "different records at the same offset of one key:");
    else
        property_explain(p, "The checker found this anomaly: %s.", j->sentence);
}

/* Chooses how to diagnose an anomaly, based on its type and on the two conflicting records in the
 * counterexample. */
static void blame_anomaly(const struct logs *l, struct property *p, const struct judgement *j)
{
    if (!p || j->example.n == 0)
        return;
    const struct operation *first = j->example.all[0], *last = j->example.all[j->example.n - 1];
    const struct logged *a = &l->h.logged[first->actions[0].by];
    const struct logged *b = &l->h.logged[last->actions[last->n - 1].by];
    const struct call *send = find_send(l, a->key, a->value),
                      *rival = find_send(l, b->key, b->value);
    if (strcmp(j->anomaly, "int-poll-skip") == 0) {
        blame_skip(l, p, run_call_at(l->r, first->invoke_event),
                   first_record_from(l, a->key, a->offset + 1));
    } else if (strcmp(j->anomaly, "duplicate") == 0 && send) {
        property_set_tracer(p, diagnose_duplicate_append, send);
        p->other = run_call_at(l->r, last->invoke_event);
    } else if (strcmp(j->anomaly, "inconsistent-offsets") == 0 && send && rival &&
               !has_moved(l, send, a) && !has_moved(l, rival, b)) {
        property_set_tracer(p, diagnose_shared_offset, rival);
        p->other = send;
    }
}

static void check_records(struct logs *l)
{
    struct delivery all[DELIVERIES + LOG_ANOMALIES];
    uint32_t n = delivery_check(&l->h, all), worst = n;
    /* Prefer to report two records at one offset, because that causes most other anomalies. */
    for (uint32_t i = 0; i < n; i++)
        if (all[i].judgement.verdict == VERDICT_REFUTED &&
            (worst == n || strcmp(all[i].guarantee, "readers") == 0))
            worst = i;
    if (worst < n) {
        const struct judgement *j = &all[worst].judgement;
        struct property *p =
            property_fail(l->r, PROPERTY_LOG, "the replies disagree about the records in a log");
        describe_anomaly(p, j);
        explain_counterexample(l->r, p, &l->h, j);
        blame_anomaly(l, p, j);
    }
    buf_printf(&l->r->results, "\n            :error-types [");
    for (uint32_t i = 0, listed = 0; i < n; i++) {
        if (all[i].judgement.verdict == VERDICT_REFUTED)
            buf_printf(&l->r->results, "%s:%s", listed++ ? " " : "", all[i].judgement.anomaly);
        judgement_free(&all[i].judgement);
    }
    buf_printf(&l->r->results, "],");
    property_pass(l->r, PROPERTY_LOG, l->n_records,
                  "no record was lost, duplicated or reordered (%s)",
                  counted(l->n_records, "record").text);
}

/* --- polls --- */

static void check_poll_start(struct logs *l, const struct call *c, uint32_t key, int64_t asked,
                             int64_t first)
{
    const struct record *due = first_record_from(l, key, asked);
    if (first >= asked && (!due || due->offset >= first))
        return;
    struct run *r = l->r;
    struct property *p = property_fail(
        r, PROPERTY_POLLS, "a poll on %s %s", phrase_node(r, c->node).text,
        first < asked ? "returned offsets below the requested one" : "skipped a record");
    property_explain(p,
                     "At %s, the client asked for key %s from offset %" PRId64
                     ", but the reply started at offset %" PRId64 ".",
                     phrase_time(c->invoke_ns).text, phrase_key(l, key).text, asked, first);
    if (first > asked && due) {
        property_explain(p, "The key has a record at offset %" PRId64 ", which %s %s at %s.",
                         due->offset, phrase_node(r, due->call->node).text,
                         due->call->f == F_SEND ? "acknowledged" : "returned",
                         phrase_time(due->call->complete_ns).text);
        property_cite_event(p, due->call->complete_event);
    }
    property_cite_event(p, c->invoke_event);
    property_set_tracer(p, diagnose_request, c);
    blame_skip(l, p, c, first > asked ? due : NULL);
}

/* Reports an empty final poll that misses an acknowledged record. The client stops polling at that
 * point, so it would never receive the record. */
static void check_final_poll(struct logs *l, const struct call *c, const struct json *asked,
                             bool *polled)
{
    for (; asked; asked = asked->next) {
        int64_t from = 0;
        uint32_t key = words_find(&l->h.keys, asked->key);
        const struct record *due = json_int(asked, &from) ? first_record_from(l, key, from) : NULL;
        if (!due || due->call->f != F_SEND)
            continue;
        struct run *r = l->r;
        /* If another poll returned the record, fail only in strict mode, because Maelstrom accepts
         * that. */
        struct property *p = (polled[due - l->records] ? property_fail_if_strict : property_fail)(
            r, PROPERTY_DELIVERY, "the final polls on %s did not return an acknowledged record",
            phrase_node(r, c->node).text);
        if (!p)
            continue;
        property_explain(p,
                         "%s acknowledged a record for key %s at offset %" PRId64
                         " at %s. At %s, a "
                         "poll on %s from offset %" PRId64 " still returned nothing.",
                         phrase_node(r, due->call->node).text, phrase_key(l, key).text, due->offset,
                         phrase_time(due->call->complete_ns).text, phrase_time(c->complete_ns).text,
                         phrase_node(r, c->node).text, from);
        const struct crash *crash =
            run_find_crash(r, c->node, due->call->invoke_event, c->invoke_event);
        if (crash)
            property_explain(p, "In between, %s went down at %s and restarted with empty memory.",
                             phrase_node(r, c->node).text, phrase_time(crash->ns).text);
        property_cite_event(p, crash ? crash->event : 0);
        property_cite_event(p, due->call->complete_event);
        property_set_tracer(p, diagnose_request, c);
    }
}

static bool *find_polled(const struct logs *l)
{
    bool *polled = must_alloc(l->n_records, sizeof *polled);
    for (uint32_t i = 0; i < l->h.operations.n; i++) {
        const struct action *a = &l->h.operations.all[i]->actions[0];
        for (int64_t k = a->by; a->kind == ACTION_POLL && k < a->by + a->number; k++) {
            const struct record *record =
                first_record_from(l, l->h.logged[k].key, l->h.logged[k].offset);
            if (record)
                polled[record - l->records] = true;
        }
    }
    return polled;
}

/* Checks that the poll's records start at the requested offsets. Returns whether there were any
 * records. */
static bool check_poll(struct logs *l, const struct call *c, const struct json *asked)
{
    bool any = false;
    for (const struct json *k = first_member(run_parse(l->r, c->reply), "msgs"); k; k = k->next) {
        int64_t first, offset;
        if (!json_int(first_element(first_element(k)), &first))
            continue;
        any = true;
        if (json_int(find_member(asked, k->key), &offset))
            check_poll_start(l, c, words_find(&l->h.keys, k->key), offset, first);
    }
    return any;
}

static void check_polls(struct logs *l)
{
    struct run *r = l->r;
    bool fair = final_reads_are_fair(r, PROPERTY_DELIVERY), *polled = find_polled(l);
    bool *ended = must_alloc(r->roster.nodes + 1, sizeof *ended);
    uint64_t polls = 0, unseen = 0;
    for (uint32_t i = r->n_calls; i-- > 0;) {
        const struct call *c = &r->calls[i];
        if (c->f != F_POLL || !call_ok(c))
            continue;
        polls++;
        arena_clear(&r->arena);
        const struct json *asked = first_member(run_parse(r, c->request), "offsets");
        if (!check_poll(l, c, asked) && fair && c->final && !ended[c->node])
            check_final_poll(l, c, asked, polled);
        ended[c->node] |= c->final;
    }
    for (size_t i = 0; i < l->n_records; i++)
        unseen += !polled[i];
    if (unseen)
        (void)property_set_verdict(r, PROPERTY_DELIVERY, VERDICT_UNKNOWN,
                                   "the final polls ended before they had reached %s",
                                   counted(unseen, "acknowledged record").text);
    run_add_statistic(r, "record-count", (int64_t)l->n_records);
    run_add_statistic(r, "unseen-count", (int64_t)unseen);
    property_pass(r, PROPERTY_DELIVERY, l->n_records, "polls returned every acknowledged record");
    property_pass(r, PROPERTY_POLLS, polls, "every poll started at the requested offset");
    free(polled);
    free(ended);
}

/* --- committed offsets --- */

static void record_commit(struct logs *l, const struct call *c)
{
    for (const struct json *k = first_member(run_parse(l->r, c->request), "offsets"); k;
         k = k->next) {
        uint32_t key = words_find(&l->h.keys, k->key), previous = l->last_commit[key];
        struct commit one = {.call = c, .previous = previous};
        if (!key || !json_int(k, &one.offset))
            continue;
        one.highest = previous && l->commits[previous - 1].highest > one.offset
                          ? l->commits[previous - 1].highest
                          : one.offset;
        if (l->n_commits == l->commits_cap) {
            l->commits_cap = 2 * l->commits_cap + 64;
            l->commits = must_grow(l->commits, l->n_commits, l->commits_cap, sizeof *l->commits);
        }
        l->commits[l->n_commits++] = one;
        l->last_commit[key] = l->n_commits;
    }
}

/* Checks that an offset from list_committed_offsets is not so far ahead of the commits that a
 * consumer would skip a record. */
static void check_offset_not_ahead(struct logs *l, const struct call *c, uint32_t key,
                                   int64_t listed)
{
    const struct commit *last = l->last_commit[key] ? &l->commits[l->last_commit[key] - 1] : NULL;
    if (last && last->highest >= listed)
        return;
    const struct record *skipped = first_record_from(l, key, last ? last->highest + 1 : 0);
    if (!skipped || skipped->offset >= listed)
        return;
    struct property *p =
        property_fail(l->r, PROPERTY_OFFSETS, "%s listed an offset that no client had committed",
                      phrase_node(l->r, c->node).text);
    property_explain(
        p,
        "At %s, list_committed_offsets returned %" PRId64 " for key %s. A consumer that "
        "starts there never processes the record at offset %" PRId64 ".",
        phrase_time(c->complete_ns).text, listed, phrase_key(l, key).text, skipped->offset);
    if (last)
        property_explain(p, "The highest committed offset was %" PRId64 ".", last->highest);
    property_cite_event(p, last ? last->call->complete_event : 0);
    property_cite_event(p, c->complete_event);
}

/* Returns a commit that the node forgot when it reported the offset `listed`, or NULL.
 *
 * A node may keep either the highest or the latest commit. A higher commit therefore counts as
 * forgotten only if it began after all commits up to `listed` had completed. Nodes may lag, so
 * commits on other nodes count only in the final phase. */
static const struct commit *find_lost_commit(const struct logs *l, const struct call *c,
                                             uint32_t key, int64_t listed)
{
    const struct commit *newest = NULL;
    uint32_t at = l->last_commit[key];
    for (int i = 0; at && i < COMMITS_SEARCHED_MAX; i++, at = l->commits[at - 1].previous) {
        const struct commit *one = &l->commits[at - 1];
        const struct call *by = one->call;
        if (one->offset <= listed &&
            (!newest || !call_ok(by) || by->complete_event > newest->call->invoke_event))
            return NULL;
        if (!newest && call_ok(by) && by->complete_event < c->invoke_event &&
            (by->node == c->node || (c->final && !by->final)))
            newest = one;
    }
    return at ? NULL : newest;
}

static void check_offset_not_stale(struct logs *l, const struct call *c, uint32_t key,
                                   const struct json *value)
{
    struct run *r = l->r;
    int64_t listed = 0;
    (void)json_int(value, &listed);
    const struct commit *forgotten = find_lost_commit(l, c, key, listed);
    if (!forgotten)
        return;
    /* Warn instead of failing if there was a recent fault or if the program uses seq-kv or lww-kv.
     * A stale offset is legitimate in those cases. The causal checks allow the nodes only the
     * recovery period to catch up. */
    const bool due = r->causal_checks && c->final && final_reads_are_fair(r, PROPERTY_DELIVERY);
    struct property *p =
        (r->used_weak_store || (c->disturbed && !due) ? property_warn : property_fail_if_strict)(
            r, PROPERTY_OFFSETS, "%s did not list an offset that had been committed",
            phrase_node(r, c->node).text);
    property_explain(p,
                     "%s acknowledged a commit of offset %" PRId64 " for key %s at %s. At %s, "
                     "list_committed_offsets on %s returned %s for that key.",
                     phrase_node(r, forgotten->call->node).text, forgotten->offset,
                     phrase_key(l, key).text, phrase_time(forgotten->call->complete_ns).text,
                     phrase_time(c->complete_ns).text, phrase_node(r, c->node).text,
                     phrase_json(value).text);
    if (c->process != forgotten->call->process)
        property_explain(p, "Another client had made the commit, but all clients share one "
                            "committed offset for each key.");
    property_cite_event(p, forgotten->call->complete_event);
    property_set_tracer(p, diagnose_request, c);
}

/* Records the commits from the operation `next` on that began before an event. Returns the
 * operation with which to continue. */
static uint32_t record_commits(struct logs *l, uint32_t next, uint64_t before)
{
    struct run *r = l->r;
    for (; next < r->n_calls && r->calls[next].invoke_event < before; next++) {
        arena_clear(&r->arena);
        if (r->calls[next].f == F_COMMIT)
            record_commit(l, &r->calls[next]);
    }
    return next;
}

/* Marks the commits that cannot rely on another commit's write, so that the causal checks can
 * require them to be durable. */
static void mark_raising_commits(struct logs *l, uint32_t key)
{
    uint64_t next_invoke = NEVER;
    for (uint32_t at = l->last_commit[key]; at; at = l->commits[at - 1].previous) {
        const struct commit *one = &l->commits[at - 1];
        if (one->call->complete_event < next_invoke &&
            (!one->previous || one->offset > l->commits[one->previous - 1].highest))
            l->r->calls[one->call - l->r->calls].raises_offset = true;
        next_invoke = one->call->invoke_event;
    }
}

static void check_offsets(struct logs *l)
{
    struct run *r = l->r;
    uint32_t n_done, n = 0, next = 0;
    const struct call **done = run_successful_calls(r, &n_done);
    l->last_commit = must_alloc(l->h.keys.n, sizeof *l->last_commit);
    for (uint32_t i = 0; i < n_done; i++) {
        const struct call *c = done[i];
        if (c->f != F_ASSIGN)
            continue;
        n++;
        next = record_commits(l, next, c->complete_event);
        arena_clear(&r->arena);
        const struct json *offsets = first_member(run_parse(r, c->reply), "offsets");
        for (const struct json *k = first_element(json_get(run_parse(r, c->request), "keys")); k;
             k = k->next) {
            uint32_t key = words_find(&l->h.keys, k->text);
            const struct json *value = find_member(offsets, k->text);
            int64_t listed;
            if (json_int(value, &listed))
                check_offset_not_ahead(l, c, key, listed);
            check_offset_not_stale(l, c, key, value);
        }
    }
    property_pass(r, PROPERTY_OFFSETS, l->n_commits ? n : 0,
                  "the listed offsets agree with the commits");
    (void)record_commits(l, next, NEVER);
    for (uint32_t key = 1; key < l->h.keys.n; key++)
        mark_raising_commits(l, key);
    free(done);
}

/* Returns the number of requests that the period's majority had to serve. One failure is excused,
 * because a request can lose a race with the others. */
static uint64_t check_majority(struct run *r, const struct period *period)
{
    const struct call *example = NULL;
    uint64_t n = 0, failed = 0;
    for (const struct call *c = r->calls; c < r->calls + r->n_calls; c++) {
        if (!is_in_majority(period, c) || c->invoke_ns < period->begin_ns + r->reports->liveness_ns)
            continue;
        n++;
        if (!call_ok(c) && failed++ == 0)
            example = c;
    }
    if (failed < 2)
        return n;
    struct property *p =
        property_fail(r, PROPERTY_AVAILABILITY, "a connected majority did not serve %s",
                      counted(failed, "request").text);
    property_explain(p,
                     "From %s to %s, %s were running and could reach each other. After the first "
                     "%g s, their requests still failed. A log must not depend on one particular "
                     "node, so another node must take over if its server or owner is cut off.",
                     phrase_time(period->begin_ns).text, phrase_time(period->end_ns).text,
                     phrase_group(r, period, period->majority).text,
                     (double)r->reports->liveness_ns / 1e9);
    property_cite_event(p, period->event);
    property_set_tracer(p, diagnose_request, example);
    return n;
}

static void check_majorities(struct run *r)
{
    uint64_t n = 0;
    for (size_t i = 0; i < r->reports->n_periods; i++) {
        const struct period *period = &r->reports->periods[i];
        if (period->majority && !period->healthy)
            n += check_majority(r, period);
    }
    property_pass(r, PROPERTY_AVAILABILITY, n, "a connected majority kept serving requests (%s)",
                  counted(n, "request").text);
}

void kafka_log_check(struct run *r)
{
    struct logs l = {.r = r};
    history_init(&l.h, false);
    l.h.log = l.h.keyed_log = true;
    words_init(&l.places);
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        arena_clear(&r->arena);
        if (c->f == F_SEND)
            record_send(&l, c);
        else if (c->f == F_POLL && call_ok(c))
            record_poll(&l, c);
    }
    if (l.n_records)
        qsort(l.records, l.n_records, sizeof *l.records, compare_by_key_and_offset);
    check_records(&l);
    check_polls(&l);
    check_offsets(&l);
    if (r->reports)
        check_majorities(r);
    history_free(&l.h);
    words_free(&l.places);
    free(l.records);
    free(l.commits);
    free(l.last_commit);
}
