#include "session/script/export.h"

#include "base/must.h"
#include "cluster/command.h"
#include "cluster/units.h"
#include "session/script/export_header.h"
#include "timeline/program_names.h"
#include "timeline/schema/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NS_PER_MS = 1000000 };

struct given {
    uint64_t ns;
    Orrery__Operator *operator_;
    bool folded; /* This `resume` has become the `--for` of a pause. */
};

struct command_log {
    struct given *all;
    size_t n, room;
    uint64_t started_ns, ended_ns;
};

/* A slowed sandbox gives its own commands again when the script is played. The requests of any
 * other real run are listed one by one, so `traffic on` would double them. */
static bool belongs_in_script(const Orrery__RunInfo *info, const Orrery__Operator *m)
{
    if (info->watchable_pace > 0)
        return !m->automatic || m->in_attempt;
    return info->simulated || m->command->verb_case != ORRERY__COMMAND__VERB_TRAFFIC;
}

static void collect(struct timeline *t, struct command_log *h)
{
    const Orrery__RunInfo *info = timeline_info(t);
    uint32_t starts = 0;
    struct entry e;
    for (uint64_t at = timeline_oldest(t); timeline_get(t, at, &e); at++) {
        h->ended_ns = e.head.mono_ns > h->ended_ns ? e.head.mono_ns : h->ended_ns;
        if (e.head.body == ORRERY__EVENT__BODY_START && starts++ < info->nodes && h->n == 0)
            h->started_ns = e.head.mono_ns;
        if (e.head.body != ORRERY__EVENT__BODY_OPERATOR)
            continue;
        Orrery__Operator *m =
            orrery__operator__unpack(NULL, e.head.payload.len, e.head.payload.base);
        const bool ends_run = m && !m->command;
        if (!m || ends_run || !belongs_in_script(info, m)) {
            orrery__operator__free_unpacked(m, NULL);
            if (ends_run)
                return;
            continue;
        }
        if (h->n == h->room) {
            h->room = 2 * h->room + 16;
            h->all = must_grow(h->all, h->n, h->room, sizeof *h->all);
        }
        h->all[h->n++] = (struct given){.ns = e.head.mono_ns, .operator_ = m};
    }
}

/* A real run's times count from the start of its last node, and whole milliseconds are enough. */
static uint64_t script_time(const struct command_log *h, bool simulated, uint64_t ns)
{
    if (simulated)
        return ns;
    const uint64_t since = ns > h->started_ns ? ns - h->started_ns : 0;
    return (since + NS_PER_MS / 2) / NS_PER_MS * NS_PER_MS;
}

static bool share_node(const uint32_t *a, size_t n_a, const uint32_t *b, size_t n_b)
{
    for (size_t i = 0; i < n_a; i++)
        for (size_t k = 0; k < n_b; k++)
            if (a[i] == b[k])
                return true;
    return false;
}

/* Returns the `resume` that `pause --for` would give in the same place, or NULL. */
static struct given *find_resume(const struct command_log *h, size_t pause)
{
    const Orrery__Command *c = h->all[pause].operator_->command;
    for (size_t i = pause + 1; c->verb_case == ORRERY__COMMAND__VERB_PAUSE && i < h->n; i++) {
        const Orrery__Command *next = h->all[i].operator_->command;
        size_t n;
        const uint32_t *nodes = command_nodes(next, &n);
        if (next->verb_case == ORRERY__COMMAND__VERB_DO ||
            next->verb_case == ORRERY__COMMAND__VERB_ASK ||
            !share_node(nodes, n, c->pause->nodes, c->pause->n_nodes))
            continue;
        const bool matches = next->verb_case == ORRERY__COMMAND__VERB_RESUME &&
                             n == c->pause->n_nodes &&
                             memcmp(nodes, c->pause->nodes, n * sizeof *nodes) == 0;
        return matches && h->all[i].ns > h->all[i - 1].ns ? &h->all[i] : NULL;
    }
    return NULL;
}

static void put_command(struct timeline *t, const Orrery__Command *c, struct buf *into)
{
    struct buf line = {0};
    if (c->verb_case == ORRERY__COMMAND__VERB_BREAK && !c->break_->clear)
        c->break_->has_id = false; /* The run numbers its breakpoints. */
    command_print(c, &line);
    buf_append(&line, bytes_of("", 1));
    char *text = (char *)line.base;
    if (c->verb_case == ORRERY__COMMAND__VERB_CUT) {
        buf_printf(into, "partition");
        text += strlen("cut");
    }
    /* A user's program has its own names for nodes, but the words of a request stay as they are. */
    const bool has_request =
        c->verb_case == ORRERY__COMMAND__VERB_ASK || c->verb_case == ORRERY__COMMAND__VERB_SET;
    char *request = has_request ? strchr(text + strlen("ask"), ' ') : NULL;
    request = request ? strchr(request + 1, ' ') : NULL;
    if (request)
        *request++ = 0;
    if (run_program_nodes(timeline_info(t)) && c->verb_case != ORRERY__COMMAND__VERB_DO)
        timeline_rename_nodes(t, text, into);
    else
        buf_printf(into, "%s", text);
    if (request)
        buf_printf(into, " %s", request);
    buf_free(&line);
}

static void put_steps(struct timeline *t, struct command_log *h, struct buf *into)
{
    enum { TIME_COLUMNS = 9 };
    const Orrery__RunInfo *info = timeline_info(t);
    for (size_t i = 0; i < h->n; i++) {
        if (h->all[i].folded)
            continue;
        const size_t start = into->len;
        duration_line((int64_t)h->all[i].ns, into);
        const int width = (int)(into->len - start);
        buf_printf(into, "%*s", width < TIME_COLUMNS ? TIME_COLUMNS - width : 1, "");
        put_command(t, h->all[i].operator_->command, into);
        /* A trial's pause may have had no effect, and then nothing would resume the node. */
        struct given *resume = info->cluster && info->cluster->world ? NULL : find_resume(h, i);
        if (resume) {
            resume->folded = true;
            buf_printf(into, " --for ");
            duration_line((int64_t)(resume->ns - h->all[i].ns), into);
        }
        buf_printf(into, "\n");
    }
}

bool run_script_export(struct timeline *t, struct buf *into, char *why, size_t why_size)
{
    const Orrery__RunInfo *info = timeline_info(t);
    struct command_log h = {0};
    collect(t, &h);
    for (size_t i = 0; i < h.n; i++)
        h.all[i].ns = script_time(&h, info->simulated, h.all[i].ns);
    const uint64_t duration_ns = script_time(&h, info->simulated, h.ended_ns);
    buf_printf(into, RUN_SCRIPT_FIRST_WORDS " of the run ");
    text_put(bytes_str(info->name), into);
    buf_printf(into, ". Play it with 'orrery sandbox --script FILE%s'.\n",
               run_program_nodes(info) ? " -- COMMAND"
               : info->simulated       ? " --sim"
                                       : "");
    const bool ok = run_script_write_header(t, duration_ns ? duration_ns : NS_PER_MS, into);
    buf_printf(into, "\n");
    if (ok)
        put_steps(t, &h, into);
    else
        (void)snprintf(why, why_size,
                       "this recording does not show how all of its nodes started, so it cannot "
                       "become a script");
    for (size_t i = 0; i < h.n; i++)
        orrery__operator__free_unpacked(h.all[i].operator_, NULL);
    free(h.all);
    return ok;
}
