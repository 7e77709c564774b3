/* Plays a list of commands in a simulated sandbox with the watchable preset. */
#ifndef ORRERY_TESTS_PLAYED_SANDBOX_H
#define ORRERY_TESTS_PLAYED_SANDBOX_H

#include "sim/narrated_sandbox.h"

#define COUNT_OF(array) (sizeof(array) / sizeof *(array))

enum { PLAY_COMMANDS_MAX = 8, PLAY_WARM_UP_MS = 4000 };

struct play {
    const char *protocol;
    struct {
        const char *line;
        uint64_t wait_ms;
    } commands[PLAY_COMMANDS_MAX];
    const char *setting; /* May be NULL. */
};

/* End the scene with end_run(). */
static inline void play(struct scene *s, const struct play *p)
{
    print_message("%s, seed 1: %s\n", p->protocol, p->commands[0].line);
    begin(s, (struct cluster_instance){p->protocol, &p->setting, p->setting != NULL, NULL, 0}, 0,
          (struct session_options){.watchable = true, .seed = 1});
    simulate(s, PLAY_WARM_UP_MS);
    for (size_t i = 0; i < PLAY_COMMANDS_MAX && p->commands[i].line; i++) {
        if (!act(s, p->commands[i].line))
            fail_msg("'%s' was refused", p->commands[i].line);
        simulate(s, p->commands[i].wait_ms);
    }
    timeline_flush(session_timeline(s->session));
}

/* Returns the command's event. */
static inline uint64_t inject(struct scene *s, const char *line, uint64_t wait_ms)
{
    struct timeline *t = session_timeline(s->session);
    struct entry e;
    uint64_t at = timeline_newest(t) + 1;
    print_message("  %s\n", line);
    assert_true(act(s, line));
    simulate(s, wait_ms);
    timeline_flush(t);
    while (timeline_get(t, at, &e) && e.head.body != ORRERY__EVENT__BODY_OPERATOR)
        at++;
    return at;
}

static inline bool cites(struct scene *s, const Orrery__Why *why, uint64_t command)
{
    struct entry e;
    for (size_t i = 0; i < why->n_turns; i++)
        if (timeline_get(session_timeline(s->session), why->turns[i]->event, &e) &&
            (e.ordinal == command || e.cause == command))
            return true;
    return false;
}

#endif
