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

#endif
