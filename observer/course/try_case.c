#include "course/try_case.h"

#include "course/try_faults.h"
#include "course/try_slow.h"

#include "base/lines.h"
#include "base/must.h"
#include "base/roster.h"
#include "base/wire.h"
#include "check/try_traits.h"
#include "codec/json.h"
#include "runs/runs.h"
#include "timeline/merged_log.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A test is stopped once it has run this long past its planned end. The limit is needed because
 * some settings keep the clients from finishing. */
static const nsec overdue = 600 * NSEC_PER_S;

struct player {
    struct try_case *result;
    struct session *session;
    struct roster roster;
    struct try_groups groups;
    struct buf line;
    struct session_options session_options;
    const struct try_options *options;
    struct try_faults faults;
    struct slow_seed slow;
    nsec stopped_ns; /* When the clients stopped, or 0. */
    uint64_t exit_status;
    bool done, keeps_output, mistaken, reached_until;
};

static void record_output(struct player *p, const struct entry *e)
{
    enum { OUTPUT_KIND = 1, OUTPUT_TEXT = 3, US_PER_S = 1000000 };
    char name[ROSTER_NAME_SIZE];
    struct buf *into = &p->result->output;
    const uint64_t us = e->head.mono_ns / 1000;
    if (wire_number(e->head.payload, OUTPUT_KIND) != ORRERY__OUTPUT_KIND__OUTPUT_LINE)
        return;
    buf_printf(into, "at %" PRIu64 ".%06" PRIu64 " s, %s wrote ", us / US_PER_S, us % US_PER_S,
               roster_name(&p->roster, e->node, name));
    buf_append(into, wire_bytes(e->head.payload, OUTPUT_TEXT));
    buf_append(into, bytes_of("\n", 1));
}

/* Adds a crash's frames and the type of its exception, but no values, which differ between runs. */
static void sign_stack_trace(struct try_case *c, struct bytes log)
{
    struct bytes previous = {0};
    bool inside = false, python = false;
    for (struct bytes line; lines_next(&log, &line); previous = line) {
        bool frame = log_line_is_stack_frame(line), indented = line_starts_with(line, " ");
        python = frame ? line_contains(line, "File \"") : python;
        /* Python names the exception after the frames, and other languages before them. */
        struct bytes error = python ? line : previous;
        if (python ? inside && !indented : frame && !inside)
            for (size_t i = 0; i < error.len && isalpha(error.base[i]); i++)
                buf_append(&c->signature, bytes_of(error.base + i, 1));
        /* Node.js loads a program differently after a reset, which changes its own frames. */
        if ((frame && !line_contains(line, "node:") && !line_contains(line, "/launchers/")) ||
            line_contains(line, ": Assertion "))
            buf_append(&c->signature, line);
        inside = frame || (inside && indented);
        c->has_stack_trace = c->has_stack_trace || frame;
    }
}

static void sign_mistake(struct player *p, const struct entry *e, const struct notice *n)
{
    struct try_case *c = p->result;
    if (e->head.body == ORRERY__EVENT__BODY_OUTPUT && !p->done) {
        enum { CODE = 4, SIGNAL = 5 };
        p->exit_status =
            wire_number(e->head.payload, CODE) << 8 | wire_number(e->head.payload, SIGNAL);
    }
    /* The first mistake fails the test, so later ones need not survive shrinking. */
    if (n->kind < NOTICE_MISTAKE || p->mistaken || e->node > p->roster.nodes)
        return;
    p->mistaken = true;
    buf_printf(&c->signature, "%s %" PRIu64, n->category, p->exit_status);
    sign_stack_trace(c, n->line);
}

static int64_t key_of(const struct notice_operation *op)
{
    enum { ARENA_BYTES = 1 << 12 };
    struct arena arena;
    int64_t key;
    arena_init(&arena, ARENA_BYTES);
    if (!json_int(json_get(json_parse(&arena, op->request, 1, NULL), "key"), &key))
        key = TRY_NO_KEY;
    arena_free(&arena);
    return key;
}

static void note_operation(struct player *p, const struct entry *e)
{
    const struct notice_operation op = notice_read_operation(session_timeline(p->session), e);
    struct try_extent *x = &p->result->extent;
    if (!op.starts || op.final)
        return;
    x->last_request = e->head.mono_ns - p->faults.started_ns;
    x->operations = op.index < x->operations ? x->operations : try_count(op.index + 1);
    if (!try_has_clerks(p->options->workload))
        return;
    for (size_t index = p->result->keys.len / sizeof(int64_t); index <= op.index; index++) {
        const int64_t key = index == op.index ? key_of(&op) : TRY_SKIPPED;
        buf_append(&p->result->keys, bytes_of(&key, sizeof key));
    }
}

static void on_entry(void *ctx, const struct entry *e)
{
    struct player *p = ctx;
    check_entry(p->result->check, e);
    if (p->keeps_output && e->head.body == ORRERY__EVENT__BODY_OUTPUT)
        record_output(p, e);
    const struct notice n = notice_read(session_timeline(p->session), e);
    try_faults_observe(&p->faults, e, n.kind);
    sign_mistake(p, e, &n);
    note_operation(p, e);
    slow_seed_observe(&p->slow, e);
    if (n.kind == NOTICE_LIMIT && !p->done)
        (void)snprintf(p->result->refusal, sizeof p->result->refusal, "%.*s", (int)n.text.len,
                       (const char *)n.text.base);
    if (n.kind == NOTICE_FATAL && p->result->fatal.len == 0)
        notice_put_text(n.text, &p->result->fatal);
    if (n.kind == NOTICE_RECOVERY)
        p->stopped_ns = e->head.mono_ns;
    p->done = p->done || n.kind == NOTICE_DONE || n.kind >= NOTICE_FATAL;
}

static void record_startup_failure(void *ctx, bool up, const char *sentence)
{
    struct player *p = ctx;
    if (up || p->done)
        return;
    (void)snprintf(p->result->refusal, sizeof p->result->refusal, "%s", sentence);
    p->done = true;
}

static void list_fault(void *ctx, const char *description)
{
    struct player *p = ctx;
    buf_printf(&p->result->faults, "%9.3f s  %s\n",
               (double)cluster_now(session_cluster(p->session)) / 1e9, description);
}

static void run_until_done(struct player *p, const struct try_options *o, nsec until,
                           uint64_t steps_max)
{
    const struct sim_programs *programs = p->session_options.programs;
    nsec now = 0, last = until ? until : o->duration + o->recovery + overdue;
    while (!p->done && now < last && (!steps_max || programs->steps < steps_max)) {
        session_advance(p->session, NSEC_NEVER);
        now = cluster_now(session_cluster(p->session));
        slow_seed_advance(&p->slow, now);
        if (!p->done)
            (void)try_faults_advance(&p->faults);
    }
    p->reached_until = until && now >= until;
}

static const struct report_property *first_failure(const struct check *c)
{
    const struct report *r = check_report(c);
    return r && r->n_properties && r->properties[0].verdict == VERDICT_REFUTED ? r->properties
                                                                               : NULL;
}

static void describe_failure(struct player *p, const struct report_property *failure)
{
    struct try_case *c = p->result;
    struct timeline *t = session_timeline(p->session);
    struct entry e;
    (void)snprintf(c->property, sizeof c->property, "%s", failure->name);
    /* Chance decides whether a key/value lab's bug shows as a stale read or as a false error. */
    const bool has_pattern = failure->pattern && !try_has_clerks(p->options->workload);
    buf_printf(&c->signature, "%s %s", failure->name, has_pattern ? failure->pattern : "");
    c->extent.messages = check_report(c->check)->servers.sent;
    for (uint32_t i = 0; i < failure->n_events; i++) {
        if (!timeline_get(t, failure->events[i], &e))
            continue;
        c->failed_at = e.head.mono_ns;
        if (e.head.mono_ns > p->faults.started_ns &&
            (!p->stopped_ns || e.head.mono_ns < p->stopped_ns))
            c->extent.violation = e.head.mono_ns - p->faults.started_ns;
        const struct notice_operation op = notice_read_operation(t, &e);
        if (op.id && !op.final)
            c->extent.cited[c->extent.n_cited++] = try_count(op.index);
        if (op.id && c->keys.len > 0 && c->extent.cited_key == TRY_NO_KEY)
            c->extent.cited_key = key_of(&op);
    }
}

/* Only an adapter's warnings name a line. The others are about a single run's performance, so a
 * test of many seeds omits them. */
static void keep_warning(struct player *p)
{
    enum { EVENT_BODY = 2, ARENA_BYTES = 1 << 16 };
    const struct report *r = check_report(p->result->check);
    struct try_warning *warning = &p->result->warning;
    struct arena arena;
    struct entry e;
    if (!r || !try_traits(p->options->workload)->adapter)
        return;
    arena_init(&arena, ARENA_BYTES);
    for (const struct report_property *x = r->properties; x < r->properties + r->n_properties;
         x++) {
        if (!x->warning || !x->n_events || warning->breaks_figure_2 ||
            !timeline_get(session_timeline(p->session), x->events[0], &e))
            continue;
        const struct json *event =
            json_parse(&arena, wire_bytes(trace_body(e.head.payload), EVENT_BODY), 1, NULL);
        const struct json *place = json_get(event, "place");
        if (!json_is(place, JSON_STRING))
            continue;
        (void)snprintf(warning->text, sizeof warning->text, "%s", x->summary);
        (void)snprintf(warning->place, sizeof warning->place, "%.*s", (int)place->text.len,
                       (const char *)place->text.base);
        warning->breaks_figure_2 = strcmp(x->name, "figure-2") == 0;
        warning->needs_crash = json_is(json_get(event, "needs_crash"), JSON_TRUE);
    }
    arena_free(&arena);
}

static void decide_verdict(struct player *p, bool explain)
{
    struct try_case *c = p->result;
    timeline_flush(session_timeline(p->session));
    check_end(c->check, 0);
    if (explain)
        check_explain(c->check, session_timeline(p->session));
    const struct report_property *failure = first_failure(c->check);
    c->verdict = check_verdict(c->check);
    c->started = p->faults.started;
    keep_warning(p);
    bool completed = (p->done || (p->reached_until && failure)) && !c->refusal[0];
    if (completed && (c->fatal.len > 0 || !p->faults.started))
        c->verdict = VERDICT_REFUTED;
    else if (!completed || c->verdict == VERDICT_NOTHING)
        c->verdict = VERDICT_UNKNOWN;
    if (c->verdict == VERDICT_REFUTED && failure)
        describe_failure(p, failure);
}

static void player_init(struct player *p, struct try_case *c, const struct try_options *o,
                        struct sim_programs *programs)
{
    *p = (struct player){
        .result = c, .options = o, .roster = roster_parse(o->nodes, try_node_names(o))};
    try_groups_make(&p->groups, o);
    *c = (struct try_case){.verdict = VERDICT_UNKNOWN,
                           .extent.cited_key = TRY_NO_KEY,
                           .check = check_new_for(p->groups.groups, TRY_GROUPS)};
    check_at_the_end(c->check);
    const bool hides_messages = strcmp(try_node_names(o), ADAPTER_CLUSTER_NODE) == 0;
    slow_seed_init(&p->slow, o->seed, hides_messages ? 0 : o->nodes);
    try_options_print(o, &p->line);
    buf_append(&p->line, bytes_of("", 1));
    p->session_options = (struct session_options){.groups = p->groups.groups,
                                                  .n_groups = TRY_GROUPS,
                                                  .seed = o->seed,
                                                  .edition = o->edition,
                                                  .pace = 1,
                                                  .simulated = true,
                                                  .programs = programs,
                                                  .line = (const char *)p->line.base,
                                                  .ready = record_startup_failure,
                                                  .ctx = p};
    programs->worst = STEP_DONE;
    programs->steps = 0;
}

static void player_free(struct player *p)
{
    try_faults_free(&p->faults);
    buf_free(&p->line);
    try_groups_free(&p->groups);
}

static void subscribe_to_session(void *ctx, struct session *s)
{
    struct player *p = ctx;
    p->session = s;
    try_faults_init(&p->faults, p->options, s, list_fault, p);
    (void)timeline_follow(session_timeline(s), on_entry, p);
}

void try_case_run(struct try_case *c, const struct try_options *o, struct sim_programs *programs,
                  const struct try_case_options *options)
{
    struct player p;
    char why[sizeof c->refusal];
    player_init(&p, c, o, programs);
    p.keeps_output = options->output;
    p.session_options.recording = options->recording;
    struct session *session = session_detached(&p.session_options, why, sizeof why);
    if (session) {
        subscribe_to_session(&p, session);
        run_until_done(&p, o, options->until, options->steps_max);
        decide_verdict(&p, options->explain);
        if (options->finished)
            options->finished(options->ctx, c, session_timeline(session));
        session_discard(session);
    } else {
        (void)snprintf(c->refusal, sizeof c->refusal, "%s", why);
    }
    c->worst = programs->worst;
    c->steps = programs->steps;
    player_free(&p);
}

void try_case_free(struct try_case *c)
{
    if (c->check)
        check_free(c->check);
    buf_free(&c->output);
    buf_free(&c->faults);
    buf_free(&c->fatal);
    buf_free(&c->signature);
    buf_free(&c->keys);
    *c = (struct try_case){0};
}

/* --- running a test that the user watches in the browser --- */

struct watched {
    /* `player` must be the first member, so that a pointer to it can be cast to a pointer to this
     * struct. */
    struct player player;
    struct try_case result;
    void (*finished)(const struct try_case *c, const char *recording);
};

static void advance_fault_schedule(void *ctx)
{
    struct player *p = ctx;
    if (p->done)
        session_end(p->session);
    else
        (void)try_faults_advance(&p->faults);
}

static void decide_verdict_on_close(void *ctx)
{
    decide_verdict(ctx, true);
}

static void watched_free(struct watched *w)
{
    try_case_free(&w->result);
    player_free(&w->player);
    free(w);
}

static void report_and_free_watched_test(void *ctx)
{
    struct watched *w = ctx;
    w->finished(&w->result, session_recording(w->player.session));
    watched_free(w);
}

const char *try_case_watch(struct runs *runs, const struct try_options *o,
                           struct sim_programs *programs,
                           void (*finished)(const struct try_case *c, const char *recording),
                           char *why, size_t why_size)
{
    const Orrery__Open open = ORRERY__OPEN__INIT;
    struct watched *w = must_alloc(1, sizeof *w);
    struct session_options *session = &w->player.session_options;
    player_init(&w->player, &w->result, o, programs);
    w->finished = finished;
    session->began = subscribe_to_session;
    session->ticked = advance_fault_schedule;
    session->closing = decide_verdict_on_close;
    session->ended = report_and_free_watched_test;
    if (runs_open(runs, &open, &(struct run_options){.session = session}, why, why_size))
        return session_name(w->player.session);
    watched_free(w);
    return NULL;
}
