/* Replays a simulated run without the web UI, and optionally continues it. */
#ifndef ORRERY_CLI_HEADLESS_REPLAY_H
#define ORRERY_CLI_HEADLESS_REPLAY_H

#include "cli/common/options.h"
#include "session/past.h"
#include "session/session.h"

struct headless_replay_options {
    const char *lines; /* The commands to run when the replay ends, one on each line. */
    double length_ns;  /* How long to continue after the replay. */
    /* Called just before the session ends. May be NULL. */
    void (*on_target_reached)(struct session *s);
    /* Called after the session has ended. */
    void (*print_result)(struct session *s, const struct past *past);
};

/* Puts each value of --command on a line. The result is valid until the next call. */
char *headless_replay_join(const struct opt_list *commands);

/* Replays the run in `options->past` and returns the exit code. This overwrites the callbacks in
 * `options`. */
int headless_replay_run(const struct headless_replay_options *config,
                        struct session_options *options);

#endif
