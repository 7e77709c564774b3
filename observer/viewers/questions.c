#include "viewers/batch.h"

#include "base/check.h"
#include "base/must.h"
#include "cluster/units.h"
#include "timeline/view/view.h"
#include "timeline/why/why.h"
#include "viewers/acts.h"
#include "viewers/filter.h"
#include "viewers/narration.h"
#include "viewers/reasons.h"
#include "viewers/source_index.h"
#include "viewers/watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CAUSES_SHOWN = 40, QUERY_MAX = 100000 };

void job_end(struct viewer *v, size_t i)
{
    filter_free(v->jobs[i].filter);
    watch_free(v->jobs[i].watch);
    v->jobs[i] = v->jobs[--v->n_jobs];
}

static void skip_what_is_gone(struct timeline *t, struct job *job)
{
    uint64_t oldest = timeline_oldest(t), newest = timeline_newest(t);
    uint64_t from = job->at;
    if (job->at < oldest)
        job->at = oldest;
    if (job->to == UINT64_MAX && job->past_done && newest - job->at > BEHIND_MAX &&
        newest > job->at)
        job->at = newest - BEHIND_MAX / 10;
    if (job->past_done)
        job->missed += job->at - from;
}

/* One answer of a job. True: there is more to give at once. */
static bool job_step(struct viewer *v, struct job *job)
{
    struct timeline *t = v->of->timeline;
    struct batch batch = {.sentences = job->sentences};
    struct entry e;
    uint32_t looked = 0;
    uint64_t to = job->to == UINT64_MAX ? timeline_newest(t) : job->to;
    skip_what_is_gone(t, job);
    watch_first(v, job, &batch);
    while (job->at <= to && job->left > 0 && batch.fields.len < BATCH_MAX && looked++ < 20000) {
        uint64_t at = job->at++;
        if (!timeline_get(t, at, &e) || !filter_passes(job->filter, &e) ||
            !watch_passes(job->watch, t, &e, &job->missed))
            continue;
        batch_put(v, &batch, &e);
        job->left--;
    }
    bool more = job->at <= to && job->left > 0;
    bool last = !more && job->to != UINT64_MAX;
    if (!more && job->to == UINT64_MAX)
        job->past_done = true;
    if (batch.n > 0 || last || (job->missed && !job->watch)) {
        Orrery__Entries rest = ORRERY__ENTRIES__INIT;
        rest.last = last;
        rest.truncated = last && job->at <= to;
        rest.missed = job->missed;
        job->missed = 0;
        batch_send(v, job->ask, &batch, &rest);
    } else {
        buf_free(&batch.fields);
    }
    return more;
}

static bool holds_finished_attempt(const struct lab_played *lab)
{
    const Orrery__SandboxState *sandbox = lab->lab ? lab->state(lab->play)->sandbox : NULL;
    return sandbox && sandbox->holds;
}

void viewer_pump(struct viewer *v)
{
    bool has_room = v->ops->waiting(v->ctx) < QUEUE_MAX;
    /* The page draws a finished attempt at once, so it needs that attempt's events first. */
    bool events_first = has_room && v->opened && v->lab_turn != v->of->lab_turn &&
                        holds_finished_attempt(&v->of->lab);
    if (has_room && !events_first)
        viewer_send_updates(v);
    for (size_t i = 0; i < v->n_jobs;) {
        struct job *job = &v->jobs[i];
        bool more = true;
        for (int k = 0; k < BATCHES_A_TICK && more && v->ops->waiting(v->ctx) < QUEUE_MAX; k++)
            more = job_step(v, job);
        if (!more && job->to != UINT64_MAX)
            job_end(v, i);
        else
            i++;
    }
    if (events_first)
        viewer_send_updates(v);
}

static struct job *new_job(struct viewer *v, uint64_t ask)
{
    if (v->n_jobs == JOBS_MAX) {
        viewer_send_error(v, ask, "too many requests at once");
        return NULL;
    }
    struct job *job = &v->jobs[v->n_jobs++];
    *job = (struct job){.ask = ask, .left = UINT64_MAX};
    return job;
}

/* A new walk over what passes; NULL after it has been refused. */
static struct job *filtered_job(struct viewer *v, uint64_t ask, const char *pattern,
                                const uint32_t *nodes, size_t n_nodes)
{
    char why[300];
    struct filter *filter = filter_new(v->of->timeline, pattern, nodes, n_nodes, why, sizeof why);
    if (!filter) {
        viewer_send_error(v, ask, why);
        return NULL;
    }
    struct job *job = new_job(v, ask);
    if (job)
        job->filter = filter;
    else
        filter_free(filter);
    return job;
}

static void ask_query(struct viewer *v, uint64_t ask, const Orrery__Query *query)
{
    struct timeline *t = v->of->timeline;
    struct job *job = filtered_job(v, ask, query->pattern, query->nodes, query->n_nodes);
    if (!job)
        return;
    filter_by_words(job->filter, query->text);
    filter_by_log(job->filter, query->log);
    job->sentences = true;
    job->at = query->from ? query->from : timeline_oldest(t);
    job->to = query->to && query->to < timeline_newest(t) ? query->to : timeline_newest(t);
    job->left = query->limit && query->limit < QUERY_MAX ? query->limit : QUERY_MAX;
    viewer_pump(v);
}

static void ask_follow(struct viewer *v, uint64_t ask, const Orrery__Follow *follow)
{
    struct job *job = filtered_job(v, ask, follow->pattern, follow->nodes, follow->n_nodes);
    if (!job)
        return;
    filter_by_log(job->filter, follow->log);
    job->at = follow->from ? follow->from : timeline_newest(v->of->timeline) + 1;
    job->to = UINT64_MAX;
    job->past_done = follow->from == 0;
    viewer_pump(v);
}

static void ask_watch(struct viewer *v, uint64_t ask, const Orrery__Watch *asked)
{
    bool glance = asked->to_ns > 0;
    for (size_t i = v->n_jobs; i > 0; i--)
        if (v->jobs[i - 1].watch && glance == (v->jobs[i - 1].to != UINT64_MAX))
            job_end(v, i - 1);
    if (asked->off) {
        viewer_send_done(v, ask, "no longer watching", 0);
        return;
    }
    struct job *job = new_job(v, ask);
    if (!job)
        return;
    job->watch = watch_new(asked);
    job->sentences = asked->sentences;
    job->at = watch_begin(job->watch, v->of->view, &job->to);
    viewer_pump(v);
}

static void ask_window(struct viewer *v, uint64_t ask, const Orrery__WindowAsk *asked)
{
    Orrery__Tell tell = ORRERY__TELL__INIT;
    tell.kind_case = ORRERY__TELL__KIND_WINDOW;
    tell.window = timeline_view_window(v->of->view, asked);
    viewer_send_reply(v, ask, &tell);
    orrery__window__free_unpacked(tell.window, NULL);
}

struct reaches {
    Orrery__Reach *all;
    Orrery__Reach **list;
};

static void put_reaches(struct timeline *t, uint64_t ordinal, struct reaches *r,
                        Orrery__Entries *rest)
{
    struct timeline_cone cone;
    if (!timeline_cone(t, ordinal, &cone))
        return;
    r->all = must_alloc(cone.n + 1, sizeof *r->all);
    r->list = must_alloc(cone.n + 1, sizeof *r->list);
    for (size_t i = 0; i < cone.n; i++) {
        const struct timeline_reach *from = &cone.all[i];
        orrery__reach__init(&r->all[i]);
        r->all[i].node = from->node;
        r->all[i].boot = from->boot;
        r->all[i].past_first = from->past_first;
        r->all[i].past_last = from->past_last;
        r->all[i].past_ns = (double)from->past_ns;
        r->all[i].future_first = from->future_first;
        r->all[i].future_last = from->future_last;
        r->all[i].future_ns = (double)from->future_ns;
        r->list[i] = &r->all[i];
    }
    rest->reaches = r->list;
    rest->n_reaches = cone.n;
    rest->past = cone.past;
    rest->future = cone.future;
    rest->bounded = cone.bounded;
    free(cone.all);
}

/* Of a receive: how far its own clock and its sender's may be off each other, if that matters. */
static uint64_t uncertain(struct timeline *t, const struct entry *e)
{
    struct entry sent;
    uint32_t node = e->node;
    uint64_t ns = e->head.mono_ns;
    if (e->head.body != ORRERY__EVENT__BODY_RECEIVE || !e->cause ||
        !timeline_get(t, e->cause, &sent) || sent.head.mono_ns > ns)
        return 0;
    return timeline_uncertain(t, sent.node, node, sent.head.mono_ns, ns - sent.head.mono_ns);
}

static void refuse_event(struct viewer *v, uint64_t ask, uint64_t ordinal)
{
    char why[160];
    snprintf(why, sizeof why, "there is no e%llu: the timeline has e%llu to e%llu",
             (unsigned long long)ordinal, (unsigned long long)timeline_oldest(v->of->timeline),
             (unsigned long long)timeline_newest(v->of->timeline));
    viewer_send_error(v, ask, why);
}

static void ask_why(struct viewer *v, uint64_t ask, const Orrery__WhyAsk *asked)
{
    Orrery__Tell tell = ORRERY__TELL__INIT;
    tell.kind_case = ORRERY__TELL__KIND_WHY;
    tell.why = reasons_answer(v->of, asked);
    if (!tell.why && asked->event) {
        refuse_event(v, ask, asked->event);
        return;
    }
    if (!tell.why) {
        viewer_send_error(v, ask,
                          "there are no events to explain yet; 'orrery status' lists the nodes");
        return;
    }
    viewer_send_reply(v, ask, &tell);
    orrery__why__free_unpacked(tell.why, NULL);
}

static void answer_source(struct viewer *v, uint64_t ask, uint64_t event)
{
    Orrery__Tell tell = ORRERY__TELL__INIT;
    struct source_lookup lookup;
    struct entry e;
    if (!timeline_get(v->of->timeline, event, &e)) {
        refuse_event(v, ask, event);
        return;
    }
    source_lookup_event(&lookup, v->of->timeline, &e);
    tell.kind_case = ORRERY__TELL__KIND_SOURCE;
    tell.source = &lookup.source;
    viewer_send_reply(v, ask, &tell);
    source_lookup_free(&lookup);
}

static void ask_show(struct viewer *v, uint64_t ask, const Orrery__Show *show)
{
    struct timeline *t = v->of->timeline;
    struct entry e;
    struct batch batch = {.sentences = true};
    if (!timeline_get(t, show->ordinal, &e)) {
        refuse_event(v, ask, show->ordinal);
        return;
    }
    batch_put(v, &batch, &e);
    Orrery__Entries rest = ORRERY__ENTRIES__INIT;
    struct reaches reaches = {0};
    rest.bound_ns = (double)uncertain(t, &e);
    rest.last = 1;
    if (show->causes) {
        uint64_t ordinals[CAUSES_SHOWN];
        put_reaches(t, show->ordinal, &reaches, &rest);
        size_t shown = timeline_past(t, show->ordinal, ordinals, CAUSES_SHOWN);
        rest.truncated = rest.past > shown;
        for (size_t i = 0; i < shown; i++)
            if (timeline_get(t, ordinals[i], &e))
                batch_put(v, &batch, &e);
    }
    batch_send(v, ask, &batch, &rest);
    free(reaches.all);
    free(reaches.list);
}

static void ask_status(struct viewer *v, uint64_t ask)
{
    Orrery__Tell tell = ORRERY__TELL__INIT;
    tell.kind_case = ORRERY__TELL__KIND_STATUS;
    tell.status = v->of->ops->status(v->of->run);
    viewer_send_reply(v, ask, &tell);
    orrery__status__free_unpacked(tell.status, NULL);
}

static void tell_lines(struct viewer *v, uint64_t ask, char **lines, size_t n)
{
    Orrery__Log log = ORRERY__LOG__INIT;
    Orrery__Tell tell = ORRERY__TELL__INIT;
    log.lines = lines;
    log.n_lines = n;
    tell.kind_case = ORRERY__TELL__KIND_LOG;
    tell.log = &log;
    viewer_send_reply(v, ask, &tell);
}

/* Where what is new begins: behind the longest end of `seen` that `words` begins with. */
static const char *news(const char *seen, const char *words)
{
    for (const char *from = seen; from && *from;) {
        size_t n = strlen(from);
        if (strncmp(from, words, n) == 0 && (words[n] == '\n' || !words[n]))
            return words[n] ? words + n + 1 : words + n;
        from = strchr(from, '\n');
        if (from)
            from++;
    }
    return words;
}

void viewer_log(struct viewer *v)
{
    struct cluster *c = v->of->cluster;
    struct cluster_node n;
    char *lines[64];
    size_t count = 0;
    if (!c->ops->node(c, v->log.node, &n))
        return;
    char *fresh = must_copy(news(v->log.seen, n.words));
    char *rest = fresh;
    for (char *line = strsep(&rest, "\n"); line && count < 64; line = strsep(&rest, "\n"))
        if (*line)
            lines[count++] = line;
    if (count > 0 || !v->log.seen)
        tell_lines(v, v->log.ask, lines, count);
    free(fresh);
    free(v->log.seen);
    v->log.seen = must_copy(n.words);
}

static void ask_log(struct viewer *v, uint64_t ask, const Orrery__LogAsk *log)
{
    struct cluster *c = v->of->cluster;
    struct cluster_node n;
    char why[120];
    if (!c->ops->node(c, log->node, &n)) {
        snprintf(why, sizeof why, "there is no n%u: the cluster has %u nodes", log->node,
                 c->ops->nodes(c));
        viewer_send_error(v, ask, why);
        return;
    }
    free(v->log.seen);
    v->log = (struct log_watch){log->follow, ask, log->node, NULL};
    viewer_log(v);
}

static void ask_lab(struct viewer *v, uint64_t ask, const Orrery__LabDo *verb)
{
    const struct lab_played *lab = &v->of->lab;
    char why[600] = "";
    if (!lab->lab) {
        viewer_send_error(v, ask, "no lab is open");
    } else if (!lab->act(lab->play, verb, why, sizeof why)) {
        viewer_send_error(v, ask, why);
    } else {
        if (verb->verb_case == ORRERY__LAB_DO__VERB_LEAD)
            v->leads = verb->lead;
        viewer_send_done(v, ask, why, 0);
    }
}

static void ask_share(struct viewer *v, uint64_t ask, const Orrery__ShareAsk *asked)
{
    struct buf text = {0};
    char why[400];
    if (v->of->ops->share(v->of->run, asked, &text, why, sizeof why)) {
        Orrery__Shared shared = ORRERY__SHARED__INIT;
        shared.link = (char *)text.base;
        Orrery__Tell tell = ORRERY__TELL__INIT;
        tell.kind_case = ORRERY__TELL__KIND_SHARED;
        tell.shared = &shared;
        viewer_send_reply(v, ask, &tell);
    } else {
        viewer_send_error(v, ask, why);
    }
    buf_free(&text);
}

void viewer_asks(struct viewer *v, const Orrery__Ask *ask)
{
    switch (ask->kind_case) {
    case ORRERY__ASK__KIND_ACT:
        acts_run_command(v, ask->id, ask->act);
        break;
    case ORRERY__ASK__KIND_STATUS:
        ask_status(v, ask->id);
        break;
    case ORRERY__ASK__KIND_QUERY:
        ask_query(v, ask->id, ask->query);
        break;
    case ORRERY__ASK__KIND_FOLLOW:
        ask_follow(v, ask->id, ask->follow);
        break;
    case ORRERY__ASK__KIND_SOURCE:
        answer_source(v, ask->id, ask->source->event);
        break;
    case ORRERY__ASK__KIND_SHOW:
        ask_show(v, ask->id, ask->show);
        break;
    case ORRERY__ASK__KIND_WHY:
        ask_why(v, ask->id, ask->why);
        break;
    case ORRERY__ASK__KIND_INCIDENTS:
        narration_subscribe(v, ask->id, ask->incidents);
        break;
    case ORRERY__ASK__KIND_LOG:
        ask_log(v, ask->id, ask->log);
        break;
    case ORRERY__ASK__KIND_WATCH:
        ask_watch(v, ask->id, ask->watch);
        break;
    case ORRERY__ASK__KIND_WINDOW:
        ask_window(v, ask->id, ask->window);
        break;
    case ORRERY__ASK__KIND_OPEN: /* Over its socket: which run is meant is clear. */
        viewer_open(v, ask->id);
        break;
    case ORRERY__ASK__KIND_LAB:
        ask_lab(v, ask->id, ask->lab);
        break;
    case ORRERY__ASK__KIND_SHARE:
        ask_share(v, ask->id, ask->share);
        break;
    case ORRERY__ASK__KIND_SETTLE:
        timeline_settle(v->of->timeline);
        viewer_send_done(v, ask->id, "", 0);
        break;
    case ORRERY__ASK__KIND_END:
        viewer_send_done(v, ask->id, "the run is ending", 0);
        if (!v->opens) /* A page follows the incidents anyway. */
            narration_request_report(v, ask->id);
        v->of->ops->end(v->of->run);
        break;
    default:
        viewer_send_error(v, ask->id,
                          "this run does not support that request: it may have been started by a "
                          "different version of Orrery");
    }
}
