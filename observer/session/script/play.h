/* Gives a script's commands to a run. A simulation stops at the exact time of each command, so its
 * events are the same at every pace. On real processes, the times count from the moment at which
 * all nodes have started. */
#ifndef ORRERY_SESSION_SCRIPT_PLAY_H
#define ORRERY_SESSION_SCRIPT_PLAY_H

#include "session/script/script.h"

struct session;

struct run_script_player {
    const struct run_script *script;
    /* Called with the line and the reason if the cluster refuses a command. The script continues.
     */
    void (*refused)(void *ctx, const char *sentence);
    void *ctx;

    /* The owner reads these in its `ticked` callback, and ends the run. */
    bool over;  /* The script's duration has passed. */
    bool stuck; /* Held messages have stopped the clock before the next command. */

    size_t next;
    bool began, waits_for_start;
    uint64_t origin_ns;
};

/* Call this before any time has passed. The player must outlive the run. */
void run_script_play(struct run_script_player *player, struct session *session);

/* Gives commands that are separated by newlines, and stops at the first one that is refused. */
bool run_script_act_now(struct session *session, const char *lines, char *why, size_t why_size);

#endif
