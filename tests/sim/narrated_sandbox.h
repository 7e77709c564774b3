/* Runs a simulated sandbox and collects its incidents, as a terminal would. */
#ifndef ORRERY_TESTS_NARRATED_SANDBOX_H
#define ORRERY_TESTS_NARRATED_SANDBOX_H

#include "unit/support/unit.h"

#include "incidents/incidents.h"
#include "incidents/phrase.h"
#include "session/sandbox.h"
#include "terminal/view.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define MS UINT64_C(1000000)

/* A simulated sandbox, and a terminal that receives its incidents as they change. */
struct scene {
    struct sandbox_plan plan;
    struct session *session;
    struct tracker *tracker;
    struct view view;
    uint64_t revision;
};

static inline void ignore_ready(void *ctx, bool up, const char *sentence)
{
    (void)ctx;
    if (!up)
        fail_msg("%s", sentence);
}

static inline void begin(struct scene *s, struct cluster_instance instance, uint32_t nodes,
                         struct session_options o)
{
    char why[600];
    *s = (struct scene){0};
    o.simulated = true;
    o.ready = ignore_ready;
    sandbox_plan(&s->plan, &instance, nodes, &o);
    s->session = session_detached(&o, why, sizeof why);
    if (!s->session)
        fail_msg("%s", why);
    struct timeline *t = session_timeline(s->session);
    s->tracker = incidents_new(t, INCIDENTS_CHECKED);
    view_init(&s->view, &(struct terminal_options){.source = terminal_source_timeline(t)});
}

static inline void simulate(struct scene *s, uint64_t ms)
{
    const uint64_t until = cluster_now(session_cluster(s->session)) + ms * MS;
    while (cluster_now(session_cluster(s->session)) < until)
        session_advance(s->session, until);
}

static inline void update(struct scene *s)
{
    assert_true(incidents_read(s->tracker, UINT64_MAX));
    view_merge_incidents(&s->view, incidents_changes_since(s->tracker, &s->revision));
}

static inline void run(struct scene *s, uint64_t ms)
{
    for (uint64_t done = 0; done < ms; done += 50) {
        simulate(s, 50);
        update(s);
    }
}

static inline bool act(struct scene *s, const char *line)
{
    char why[400];
    uint64_t seq;
    return session_act(s->session, line, NULL, &seq, why, sizeof why) == 0;
}

static inline void end_run(struct scene *s)
{
    timeline_flush(session_timeline(s->session));
    update(s);
    incidents_free(s->tracker);
    session_discard(s->session);
    sandbox_plan_free(&s->plan);
}

static inline struct entry event_at(struct timeline *t, double ordinal, double ns)
{
    struct entry e;
    assert_true(timeline_get(t, (uint64_t)ordinal, &e));
    assert_int_equal(e.head.mono_ns, (uint64_t)ns);
    return e;
}

static inline const Orrery__Incident *focus_of(const Orrery__Incidents *all)
{
    for (size_t i = 0; i < all->n_incidents; i++)
        if (all->incidents[i]->id == all->focus)
            return all->incidents[i];
    fail_msg("no incident has the focus");
    abort();
}

static inline void assert_displayed(const struct view *v, const char *text)
{
    struct canvas c;
    struct buf screen = {0};
    canvas_init(&c, 500, 8, false);
    assert_true(pane_draw_incidents(v, &c, 0, c.height));
    for (int y = 0; y < c.height; y++)
        canvas_line(&c, y, &screen);
    if (!memmem(screen.base, screen.len, text, strlen(text)))
        fail_msg("the terminal does not show '%s' under '%s'", text, (const char *)screen.base);
    buf_free(&screen);
    canvas_free(&c);
}

static inline bool mentions(const Orrery__Incident *x, const char *text)
{
    for (size_t i = 0; i < x->n_steps; i++)
        if (strstr(x->steps[i]->sentence, text))
            return true;
    return strstr(x->headline, text) || strstr(x->waiting, text);
}

#endif
