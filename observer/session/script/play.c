#include "session/script/play.h"

#include "base/must.h"
#include "cluster/command.h"
#include "session/session_internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void run_script_play(struct run_script_player *player, struct session *session)
{
    session->player = player;
}

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

uint64_t scripted_next_stop(const struct session *s)
{
    const struct run_script_player *p = s->player;
    if (!p || p->over)
        return UINT64_MAX;
    const uint64_t now = cluster_now(s->cluster);
    uint64_t stop = earlier(now - now % STEP_NS + STEP_NS, p->script->duration_ns);
    if (p->next < p->script->n_steps && !p->waits_for_start)
        stop = earlier(stop, p->script->steps[p->next].ns);
    for (uint32_t i = 0; s->told_ready && i < s->n_resume_times; i++)
        if (s->resume_times[i])
            stop = earlier(stop, s->resume_times[i]);
    return stop > now ? stop : now;
}

/* A node that is still starting would drop such a command. */
static bool addresses_protocol(const char *command)
{
    char verb[16];
    (void)snprintf(verb, sizeof verb, "%.*s", (int)strcspn(command, " \t"), command);
    const char *name = command_original(verb);
    return strcmp(name, "do") == 0 || strcmp(name, "ask") == 0 || strcmp(name, "set") == 0;
}

/* Returns false if the command must wait until the nodes have started. Most faults need not, and
 * a trial of `orrery sim` waits for nothing. */
static bool give_step(struct session *s, const struct run_script_step *step)
{
    struct run_script_player *p = s->player;
    const uint64_t given = s->commands;
    char why[600];
    uint64_t seq;
    if (!s->told_ready && !s->options.world && addresses_protocol(step->command))
        return false;
    if (session_act(s, step->command, NULL, &seq, why, sizeof why) == 0)
        return true;
    if (!s->told_ready && s->commands == given)
        return false;
    run_script_blame(p->script, step->line, why, sizeof why);
    if (!s->options.world || s->commands == given)
        p->refused(p->ctx, why);
    return true;
}

void scripted_tick(struct session *s)
{
    struct run_script_player *p = s->player;
    if (!p || p->over || (!s->options.simulated && !s->told_ready))
        return;
    if (!p->began && !s->options.simulated)
        p->origin_ns = cluster_now(s->cluster);
    p->began = true;
    const uint64_t now = cluster_now(s->cluster) - p->origin_ns;
    if (s->told_ready && now % STEP_NS == 0)
        p->waits_for_start = false;
    while (!p->waits_for_start && !s->ending && p->next < p->script->n_steps &&
           p->script->steps[p->next].ns <= earlier(now, p->script->duration_ns)) {
        p->waits_for_start = !give_step(s, &p->script->steps[p->next]);
        p->next += !p->waits_for_start;
    }
    p->over = now >= p->script->duration_ns;
    p->stuck = !p->over && s->cluster->ops->still && s->cluster->ops->still(s->cluster);
}

bool run_script_act_now(struct session *session, const char *lines, char *why, size_t why_size)
{
    char *copy = must_copy(lines);
    struct buf memory = {0};
    bool ok = true;
    for (char *line = copy, *end = copy; ok && *line; end++) {
        const char *words[RUN_SCRIPT_WORDS_MAX];
        uint64_t seq;
        end += strcspn(end, "\n");
        const bool is_last = !*end;
        *end = 0;
        if (!is_last && words_split(line, &memory, words, RUN_SCRIPT_WORDS_MAX) < 0) {
            *end = '\n'; /* It is inside quotes, so it belongs to a value. */
            continue;
        }
        ok = session_act(session, line, NULL, &seq, why, why_size) == 0;
        line = is_last ? end : end + 1;
    }
    buf_free(&memory);
    free(copy);
    return ok;
}
