#include "course/try_case.h"

#include "course/try_notice.h"

#include "base/now.h"
#include "base/roster.h"
#include "session/session.h"

#include <stdio.h>
#include <stdlib.h>

/* Settings can keep the clients from ever finishing, so a test ends this long after it was due. */
static const nsec overdue = 600 * NSEC_PER_S;

struct player {
    struct try_case *result;
    struct session *session;
    struct roster roster;
    nsec started_ns;
    bool started, done, keeps_output;
};

static void note_output(struct player *p, const struct entry *e)
{
    char name[ROSTER_NAME_SIZE];
    struct buf *into = &p->result->output;
    Orrery__Output *o = orrery__output__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!o)
        return;
    if (o->kind == ORRERY__OUTPUT_KIND__OUTPUT_LINE) {
        buf_printf(into, "at %.6f s, %s wrote ", (double)e->head.mono_ns / 1e9,
                   roster_name(&p->roster, e->node, name));
        buf_append(into, bytes_of(o->text.data, o->text.len));
        buf_printf(into, "\n");
    }
    orrery__output__free_unpacked(o, NULL);
}

static void on_entry(void *ctx, const struct entry *e)
{
    struct player *p = ctx;
    check_entry(p->result->check, e);
    if (p->keeps_output && e->head.body == ORRERY__EVENT__BODY_OUTPUT)
        note_output(p, e);
    const struct notice n = notice_read(session_timeline(p->session), e);
    if (n.kind == NOTICE_STARTED && !p->started) {
        p->started = true;
        p->started_ns = try_simulated_start(e->head.mono_ns);
    }
    if (n.kind == NOTICE_FATAL && p->result->fatal.len == 0)
        notice_put_text(n.text, &p->result->fatal);
    p->done = p->done || n.kind == NOTICE_DONE || n.kind == NOTICE_FATAL;
}

static void on_ready(void *ctx, bool up, const char *sentence)
{
    struct player *p = ctx;
    if (up || p->result->fatal.len > 0)
        return;
    (void)snprintf(p->result->refusal, sizeof p->result->refusal, "%s", sentence);
    p->done = true;
}

static void play(struct player *p, const struct try_options *o, uint64_t give_up_ns)
{
    char why[600];
    uint64_t seq;
    size_t n, played = 0;
    struct trial plan = {0};
    nemesis_plan(&plan, &o->nemesis, o->nodes, o->duration, o->seed);
    struct trial_line *lines = trial_lines(&plan, 0, NSEC_NEVER, &n);
    nsec now = 0, last = o->duration + o->recovery + overdue;
    while (!p->done && now < last && (!give_up_ns || now_awake() < give_up_ns)) {
        session_advance(p->session, NSEC_NEVER);
        now = cluster_now(session_cluster(p->session));
        while (p->started && !p->done && played < n && p->started_ns + lines[played].at <= now) {
            const char *line = lines[played++].line;
            if (session_act(p->session, line, NULL, &seq, why, sizeof why) != 0)
                continue;
            buf_printf(&p->result->faults, "%9.3f s  ", (double)now / 1e9);
            notice_put_fault(line, &p->result->faults);
            buf_printf(&p->result->faults, "\n");
        }
    }
    free(lines);
    trial_free(&plan);
}

static void conclude(struct player *p, bool explain)
{
    struct try_case *c = p->result;
    timeline_flush(session_timeline(p->session));
    check_end(c->check, 0);
    if (explain)
        check_explain(c->check, session_timeline(p->session));
    const struct report *r = check_report(c->check);
    c->verdict = check_verdict(c->check);
    if (p->done && (c->fatal.len > 0 || !p->started))
        c->verdict = VERDICT_REFUTED;
    else if (!p->done || c->verdict == VERDICT_NOTHING)
        c->verdict = VERDICT_UNKNOWN;
    if (c->verdict == VERDICT_REFUTED && r && r->n_properties > 0 &&
        r->properties[0].verdict == VERDICT_REFUTED)
        (void)snprintf(c->property, sizeof c->property, "%s", r->properties[0].name);
}

void try_case_run(struct try_case *c, const struct try_options *o, struct sim_programs *programs,
                  const struct try_case_wish *wish)
{
    struct try_groups groups;
    struct buf line = {0};
    struct player p = {.result = c, .roster = roster_of(o->nodes, try_names(o))};
    p.keeps_output = wish->output;
    *c = (struct try_case){.verdict = VERDICT_UNKNOWN, .check = check_new()};
    check_at_the_end(c->check);
    try_groups_make(&groups, o);
    try_options_print(o, &line);
    buf_append(&line, bytes_of("", 1));
    const struct session_options options = {.groups = groups.groups,
                                            .n_groups = TRY_GROUPS,
                                            .seed = o->seed,
                                            .pace = 1,
                                            .recording = wish->recording,
                                            .programs = programs,
                                            .line = (const char *)line.base,
                                            .ready = on_ready,
                                            .ctx = &p};
    char why[sizeof c->refusal];
    programs->worst = STEP_DONE;
    p.session = session_detached(&options, why, sizeof why);
    if (p.session) {
        (void)timeline_follow(session_timeline(p.session), on_entry, &p);
        play(&p, o, wish->give_up_ns);
        conclude(&p, wish->explain);
        session_discard(p.session);
    } else {
        (void)snprintf(c->refusal, sizeof c->refusal, "%s", why);
    }
    c->worst = programs->worst;
    if (c->worst == STEP_UNSUPPORTED)
        (void)snprintf(c->refusal, sizeof c->refusal, "%.*s", (int)c->fatal.len,
                       (const char *)c->fatal.base);
    buf_free(&line);
    try_groups_free(&groups);
}

void try_case_free(struct try_case *c)
{
    if (c->check)
        check_free(c->check);
    buf_free(&c->output);
    buf_free(&c->faults);
    buf_free(&c->fatal);
    *c = (struct try_case){0};
}
