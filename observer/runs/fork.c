#include "runs/fork.h"

#include "runs/runs_internal.h"
#include "session/past.h"
#include "sim/world/modules.h"
#include "storage/recordings.h"

#include "base/must.h"
#include "cluster/units.h"
#include "cluster/wrap.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint64_t ahead_max_ns = UINT64_C(60) * 1000 * 1000 * 1000;

struct fork {
    struct past *past;
    struct run *of; /* A run that is on; NULL: it is, or was, a recording: */
    struct timeline *timeline;
    struct timeline_view *view;
    struct buf line;
};

/* What is forked, as it stands. */
struct origin {
    struct timeline *timeline;
    struct timeline_view *view;
    uint64_t now_ns;
    char recording[RECORDING_NAME_MAX];
};

static const char *file_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

static bool of_recording(struct fork *f, const struct runs *runs, const char *name,
                         const char *path, struct origin *o, char *why, size_t why_size)
{
    char found[PATH_ROOM];
    const char *folder = runs ? runs->recordings : "";
    if (!path && !recording_path(folder, name, found, sizeof found, why, why_size))
        return false;
    f->timeline = timeline_open(path ? path : found, why, why_size);
    if (!f->timeline)
        return false;
    f->view = timeline_view_new(f->timeline);
    o->timeline = f->timeline;
    o->view = f->view;
    o->now_ns = timeline_view_newest_ns(f->view);
    /* The page finds it again only among those of the state folder. */
    char why_not[200];
    const char *file = path ? file_name(path) : name;
    if (*folder && recording_path(folder, file, found, sizeof found, why_not, sizeof why_not) &&
        (!path || strcmp(found, path) == 0))
        snprintf(o->recording, sizeof o->recording, "%s", file);
    return true;
}

static bool of_run(struct fork *f, struct runs *runs, const char *name, struct origin *o, char *why,
                   size_t why_size)
{
    f->of = runs_find(runs, name);
    const Orrery__Status *elsewhere = f->of ? NULL : external_find(runs, name);
    if (elsewhere && *elsewhere->recording) /* As far as it is written. */
        return of_recording(f, runs, name, elsewhere->recording, o, why, why_size);
    if (!f->of || !f->of->up) {
        f->of = NULL;
        snprintf(why, why_size, "the run %.60s has ended: fork its recording instead", name);
        return false;
    }
    struct session *s = f->of->session;
    o->timeline = session_timeline(s);
    o->view = session_view(s);
    o->now_ns = cluster_now(session_cluster(s));
    const char *file = file_name(session_recording(s));
    if (recording_name_ok(file))
        snprintf(o->recording, sizeof o->recording, "%s", file);
    return true;
}

static bool find_end(const Orrery__Fork *fork, const struct origin *o, struct past_end *end,
                     char *why, size_t why_size)
{
    struct entry e;
    *end = (struct past_end){fork->at_ns, 0};
    if (!fork->event)
        return true;
    if (!timeline_get(o->timeline, fork->event, &e)) {
        snprintf(why, why_size, "%s has no event e%llu", timeline_info(o->timeline)->name,
                 (unsigned long long)fork->event);
        return false;
    }
    end->ns = e.head.mono_ns;
    end->event = e.head.body == ORRERY__EVENT__BODY_OPERATOR ? fork->event : 0;
    return true;
}

static struct past *past_for(const Orrery__Fork *fork, const struct origin *o, char *why,
                             size_t why_size)
{
    struct past_end end;
    if (!find_end(fork, o, &end, why, why_size))
        return NULL;
    bool ahead = fork->until_ns && end.ns > o->now_ns && end.ns - o->now_ns <= ahead_max_ns;
    struct past_end known = ahead ? (struct past_end){o->now_ns, 0} : end;
    struct past *p = past_new(o->view, o->now_ns, o->recording, known, why, why_size);
    if (p && ahead)
        past_extend(p, end.ns);
    return p;
}

/* The line that would begin the same. */
static void write_line(struct fork *f, const Orrery__Fork *fork, const struct origin *o)
{
    buf_printf(&f->line, "orrery fork ");
    word_quote(*o->recording ? o->recording : timeline_info(o->timeline)->name, &f->line);
    if (fork->event)
        buf_printf(&f->line, " --at e%llu", (unsigned long long)fork->event);
    else
        buf_printf(&f->line, " --at %.6fs", (double)fork->at_ns / 1e9);
    if (*fork->line) {
        buf_printf(&f->line, " --command ");
        word_quote(fork->line, &f->line);
    }
    buf_append(&f->line, bytes_of("", 1));
}

/* A run that is still going passes its program on to its forks. A recording never supplies one. */
static bool find_program(struct fork *f, struct session_options *options, char *why,
                         size_t why_size)
{
    const struct past_cluster cluster = past_cluster(f->past);
    if (!sim_needs_program(cluster.groups[0].instances[0].protocol, why, why_size)) {
        snprintf(why, why_size,
                 "%s is not a test of your own program, so leave out the command after '--'",
                 past_forked(f->past)->run);
        return !options->programs;
    }
    if (f->of)
        options->programs = session_programs(f->of->session);
    past_allow_changes(f->past);
    snprintf(
        why, why_size,
        wrap_format(
            "%s tested your own program, which only the command line can name. Run: orrery fork "
            "FILE --at TIME -- COMMAND"),
        past_forked(f->past)->run);
    return options->programs != NULL;
}

struct fork *fork_new(struct runs *runs, const Orrery__Fork *fork, const char *path,
                      struct session_options *options, char *why, size_t why_size)
{
    struct fork *f = must_alloc(1, sizeof *f);
    struct origin o = {0};
    bool found = *fork->run && !path
                     ? of_run(f, runs, fork->run, &o, why, why_size)
                     : of_recording(f, runs, fork->recording, path, &o, why, why_size);
    f->past = found ? past_for(fork, &o, why, why_size) : NULL;
    if (!f->past || !find_program(f, options, why, why_size)) {
        fork_free(f);
        return NULL;
    }
    if (f->of && !f->of->replay)
        past_expect_more(f->past);
    write_line(f, fork, &o);
    options->past = f->past;
    options->until_ns = fork->until_ns;
    options->line = (const char *)f->line.base;
    return f;
}

void fork_let_go(struct run *forked, const struct run *gone)
{
    struct fork *f = forked->fork;
    if (!f->of || f->of != gone)
        return;
    past_catch_up(f->past, session_timeline(forked->session));
    f->of = NULL;
    past_let_go(f->past);
}

void fork_free(struct fork *f)
{
    past_free(f->past);
    if (f->view)
        timeline_view_free(f->view);
    if (f->timeline)
        timeline_free(f->timeline);
    buf_free(&f->line);
    free(f);
}
