#include "cli/programs/try_leads.h"

#include "base/lines.h"
#include "cli/common/cli.h"
#include "cli/programs/log.h"
#include "cli/programs/node_command.h"
#include "cluster/program.h"
#include "cluster/units.h"
#include "course/try_notice.h"
#include "incident.pb-c.h"
#include "sim/program/program_pipes.h"
#include "timeline/merged_log.h"
#include "viewers/source_index.h"

#include <inttypes.h>

enum { LINES_OF_ALL = 5, LINES_MAX = 8, LINE_BYTES_MAX = 200, SEARCHED_MAX = 200000 };

/* Appends the last lines of all nodes, and some earlier ones of `node`. Returns whether the nodes
 * have logged anything. */
static bool put_log(struct timeline *t, uint64_t until, uint32_t node, struct buf *into)
{
    uint64_t lines[LINES_MAX];
    size_t n = 0;
    bool logged = false;
    struct entry e;
    for (uint64_t i = until; n < LINES_MAX && until - i < SEARCHED_MAX && timeline_get(t, i, &e);
         i--) {
        enum log_kind kind = merged_log_kind(t, &e);
        if (kind == LOG_KIND_NONE || kind == LOG_KIND_ERROR ||
            (n >= LINES_OF_ALL && node && e.node && e.node != node))
            continue;
        logged = logged || kind != LOG_KIND_COMMAND;
        lines[n++] = i;
    }
    if (!logged)
        return false;
    buf_printf(into, "These are some of the last lines of the log before the failure:\n");
    while (n > 0 && timeline_get(t, lines[--n], &e)) {
        buf_printf(into, "  ");
        log_put_line(t, &e, LINE_BYTES_MAX, into);
    }
    buf_printf(into, "\n");
    return true;
}

void try_leads_put_source(const struct replay *r, const struct replay_pass *pass, struct buf *into)
{
    Orrery__SourceSite *site = replay_read_source(pass);
    struct entry e;
    if (site && r->steps[r->target].exited) {
        buf_printf(into, "%s exited at %.3f s after an exception in this code:\n",
                   timeline_lane(r->timeline, r->node),
                   (double)r->steps[r->target].input.now / 1e9);
    } else if (site && timeline_get(r->timeline, r->output, &e)) {
        buf_printf(into, "%s ", timeline_lane(r->timeline, r->node));
        notice_put_output(&e, into);
        buf_printf(into, " at %.3f s from this code:\n", (double)e.head.mono_ns / 1e9);
    }
    for (size_t i = 0; site && i < site->n_frames; i++) {
        const Orrery__SourceFunction *f = site->frames[i]->function;
        uint32_t line = site->frames[i]->line, row = line - f->first_line;
        buf_printf(into, "  %s:%u in %s\n      ", cli_clean(f->path), line, cli_clean(f->name));
        if (row < f->n_lines)
            notice_put_text(line_trim(bytes_str(f->lines[row]->tokens[0]->text)), into);
        buf_printf(into, "\n");
    }
    if (site)
        buf_printf(into, "\n");
    orrery__source_site__free_unpacked(site, NULL);
}

/* A site in a user's program needs no event pattern, so that field holds the command for the page.
 * A command with further arguments is left out, because they may be private. */
static void save_source(const struct replay *r, const struct replay_pass *pass,
                        const char *const *program)
{
    Orrery__SourceSite *site = replay_read_source(pass);
    if (!site)
        return;
    struct buf command = {0};
    bool is_script = !program[1] || (!program[2] && strchr(program[1], '.'));
    for (size_t i = 0; is_script && program[i]; i++) {
        buf_printf(&command, "%s", i ? " " : "");
        word_quote(program[i], &command);
    }
    buf_append(&command, bytes_of("", 1));
    site->pattern = (char *)command.base;
    source_save_program_site(r->timeline, r->event, site);
    orrery__source_site__free_unpacked(site, NULL);
}

static void find_source(const struct replay *r, const char *const *program, struct buf *into)
{
    char why[600];
    const struct replay_step *target = &r->steps[r->target];
    bool has_source = (r->output || target->exited) && !target->interrupted;
    char **argv = has_source ? node_command_prepare(program, true, why, sizeof why) : NULL;
    if (!argv)
        return;
    struct replay_pass pass = {.programs = program_pipes_for_replay((const char *const *)argv)};
    /* Only a launcher reports stacks, and the first step shows whether there is one. */
    if (replay_advance(r, &pass, r->begin + 1) && pass.launcher &&
        replay_advance(r, &pass, r->target + 1)) {
        try_leads_put_source(r, &pass, into);
        save_source(r, &pass, program);
    }
    replay_pass_free(&pass);
    program_pipes_free(pass.programs);
    program_argv_free(argv);
}

/* Saves the source lines of the further examples that the page offers. */
static void find_other_sources(struct timeline *t, const struct report_property *p,
                               const char *const *program)
{
    struct buf unused = {0};
    char why[600];
    for (uint32_t i = 1; i < p->n_accounts; i++) {
        const Orrery__Evidence *evidence = p->accounts[i]->evidence;
        struct replay r;
        if (replay_open(&r, t, evidence ? (uint64_t)evidence->culprit : 0, why, sizeof why))
            find_source(&r, program, &unused);
        replay_free(&r);
    }
    buf_free(&unused);
}

/* Opens the event that the checker blames, or else the last cited event that has a step. */
static bool open_culprit(struct replay *r, struct timeline *t, const struct report_property *p)
{
    char why[600];
    for (uint32_t i = p->n_events + 1; i-- > 0; replay_free(r))
        if (replay_open(r, t, i == p->n_events ? p->culprit : p->events[i], why, sizeof why))
            return true;
    *r = (struct replay){0};
    return false;
}

static void put_debug_command(const struct replay *r, const char *recording,
                              const char *const *program, struct buf *into)
{
    buf_printf(into, "To debug %s at %.3f s, run:\n  %s debug ",
               timeline_lane(r->timeline, r->node), (double)r->steps[r->target].input.now / 1e9,
               cli_invocation());
    word_quote(recording, into);
    buf_printf(into, " e%" PRIu64 " --", r->event);
    for (; *program; program++) {
        buf_printf(into, " ");
        word_quote(*program, into);
    }
    buf_printf(into, "\n");
}

/* An endless loop only makes the test inconclusive, but it is worth debugging too. */
static const struct report_property *find_problem(const struct check *c)
{
    const struct report *r = check_report(c);
    for (uint32_t i = 0; r && i < r->n_properties; i++) {
        const struct report_property *p = &r->properties[i];
        if (p->verdict == VERDICT_REFUTED ||
            (p->verdict == VERDICT_UNKNOWN && p->n_events && strcmp(p->name, "protocol") == 0))
            return p;
    }
    return NULL;
}

void try_leads_put(struct timeline *t, const struct check *c, const struct try_options *o,
                   const char *recording, struct buf *into)
{
    const struct report_property *p = find_problem(c);
    struct replay r;
    if (!p)
        return;
    bool replays = open_culprit(&r, t, p);
    uint64_t until = replays       ? r.event
                     : p->n_events ? p->events[p->n_events - 1]
                                   : timeline_newest(t);
    if (replays && r.steps[r.target].last_event > until)
        until = r.steps[r.target].last_event;
    /* An explanation that quotes a stack trace already shows the lines that matter. */
    bool logged = log_has_stack_trace(bytes_str(p->explanation)) || put_log(t, until, r.node, into);
    if (replays) {
        find_source(&r, o->program, into);
        find_other_sources(t, p, o->program);
        put_debug_command(&r, recording, o->program, into);
    }
    if (logged && *recording) {
        buf_printf(into, "To read the log of all nodes, run:\n  %s log ", cli_invocation());
        word_quote(recording, into);
        buf_printf(into, "\n");
    }
    replay_free(&r);
}
