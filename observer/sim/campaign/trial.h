/* One seed of a campaign: what is drawn from it, and what becomes of it.
 *
 * A trial is a safety phase with faults, then everything is healed and started, then liveness is
 * demanded. It fails when a checker refutes an invariant, when a node calls a peer's bytes bad, or
 * when a client is left without its answers. All that happens is decided before it begins, as
 * command lines with times, so a fault can be taken out and all else stays as it was.
 *
 * If its protocol has a progress test (probe.h), a trial may also change the membership. */
#ifndef ORRERY_SIM_TRIAL_H
#define ORRERY_SIM_TRIAL_H

#include "base/check.h"
#include "check/check.h"
#include "sim/world/world.h"

#include <stdio.h>

enum { TRIAL_SETTINGS_MAX = 64, TRIAL_FLAWS_MAX = 8, TRIAL_LINE_MAX = 160, TRIAL_ENDS_MAX = 2 };

/* Writes one of a planned fault's commands. A truncated command would inject a different fault. */
#define FORMAT_LINE(into, ...) CHECK(snprintf(into, TRIAL_LINE_MAX, __VA_ARGS__) < TRIAL_LINE_MAX)

enum { TRIAL_EVENTS_MAX = 10000000 }; /* A run that reaches this many events is in a livelock. */

/* In an aimed episode, the adversary chooses the commands during the run (see adversary.h). */
enum fault_aim {
    AIM_NONE,
    AIM_LEADERS,
    AIM_UNSYNCED_WRITES,
    AIM_SNAPSHOTS,
    AIM_REPLACES,
    AIM_REELECTION
};

struct planned {
    nsec at;
    nsec until;
    bool out; /* Taken out. */
    char begin[TRIAL_LINE_MAX];
    char end[TRIAL_ENDS_MAX][TRIAL_LINE_MAX]; /* At `until`; "" for none. */
    enum fault_aim aim;
    uint64_t aim_seed;
    uint32_t victim; /* The node that keeps this fault throughout the progress phase, or 0. */
};

struct trial {
    uint64_t seed;
    char protocol[32];
    uint32_t nodes;
    uint32_t user_nodes;        /* If it is not 0, it replaces the number of nodes that is drawn. */
    struct world_options world; /* Without groups: the one is made of the fields here. */
    char settings[TRIAL_SETTINGS_MAX][96];
    size_t n_settings;
    size_t n_user_settings; /* These come first. */
    char flaws[TRIAL_FLAWS_MAX][48];
    size_t n_flaws;
    struct planned *faults;
    size_t n_faults;
    bool aimed;
    nsec calm;        /* Faults end, all is healed and started. */
    bool restart_all; /* Then those that live, too. */
    nsec audit;       /* Clients finish; 0: there are none. */
    nsec end;
    const struct progress_rules
        *rules; /* Set by the subject's draw(), if it has a progress test. */
    /* When the progress phase starts, or 0. Later times in the plan do not count its duration. */
    nsec probe;
    uint32_t delay_ms;           /* The delay that all links keep during that phase. */
    uint32_t added, first_added; /* How many servers are added at `added_at`, and the first ID. */
    nsec added_at;
    /* The run consists of `faults` alone, without a calm phase, and ends with its last event. */
    bool scripted;
    /* If the run is a minimal counterexample, this is the command line that found it. */
    const char *found_by;
};

/* What the user asked for goes before what is drawn. */
struct trial_wish {
    const char *protocol;
    uint32_t nodes;   /* 0: drawn */
    uint32_t seconds; /* Of simulated time, about; 0: drawn */
    const char *const *settings;
    size_t n_settings;
    const char *const *flaws;
    size_t n_flaws;
    bool aimed;       /* Add aimed faults, late messages and overlapping crashes. */
    uint32_t edition; /* 0 selects the latest. */
};

uint32_t trial_edition(const struct trial_wish *wish);
uint32_t trial_first_edition(const char *protocol);

/* `t` is fresh, and to be freed. Returns false and a sentence if there is no such protocol, or if
 * it cannot have that many nodes or that edition. */
bool trial_draw(struct trial *t, uint64_t seed, const struct trial_wish *wish, char *why,
                size_t why_size);
void trial_free(struct trial *t);
uint32_t trial_initial_nodes(const struct trial *t); /* The servers and their clients. */

enum { OUTCOME_WHY_MAX = 400 };

struct outcome {
    bool failed;
    bool exempt;   /* It ended in a situation where the protocol need not make progress. */
    uint64_t hash; /* Of all events in their order. */
    uint64_t events;
    char why[OUTCOME_WHY_MAX]; /* It failed. */
    char invariant[64];        /* "heartbeat accuracy" */
};

struct trial_watch {
    const char *recording; /* NULL: none. */
    /* Told of every entry, and of all findings at the end; may be NULL. */
    void (*entry)(void *ctx, const struct entry *e);
    void (*findings)(void *ctx, const struct check *c);
    void *ctx;
    bool skips_hash; /* The caller does not read outcome.hash. */
};

/* `watch` may be NULL. 0; or negative and a sentence when the cluster or the recording could not
 * begin. */
int trial_run(const struct trial *t, const struct trial_watch *watch, struct outcome *o, char *why,
              size_t why_size);

/* Takes faults out and shortens them as long as it still fails with the same invariant. Returns how
 * many runs that took. */
uint32_t trial_shrink(struct trial *t, struct outcome *o);

/* The command lines with from <= time < to, in their order; to be freed. */
struct trial_line {
    nsec at;
    const char *line;
};
struct trial_line *trial_lines(const struct trial *t, nsec from, nsec to, size_t *n);

/* What is left of the plan, a command line with its time each. */
void trial_print(const struct trial *t, struct buf *into);

/* profile.c: settings, phases and load that suit the protocol, as its subject draws them. */
void trial_suit(struct trial *t, struct random *r);
/* For a subject's draw(): "KEY=VALUE", unless the user set the key; */
void trial_set(struct trial *t, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* the value that a setting has by now, in the unit of its name; */
double trial_number(const struct trial *t, const char *key, double otherwise);
const char *trial_text(const struct trial *t, const char *key); /* NULL if it is not set. */
/* Replaces an earlier value, unless the user set it. */
void trial_override(struct trial *t, const char *setting);
/* Removes the drawn settings that the protocol rejects in combination with the user's. */
void trial_drop_conflicting_settings(struct trial *t);
bool trial_has(const struct trial *t, const char *text); /* "KEY=VALUE" */
bool trial_flawed(const struct trial *t, const char *flaw);
uint64_t trial_between(struct random *r, uint64_t least, uint64_t most);
/* something that the user does, to be filled in, and undone at `until`. */
struct planned *trial_plan(struct trial *t, nsec at, nsec until);

/* draw.c: faults by a seed; which kinds there are, and how often, is drawn first (a swarm: a run
 * with few kinds goes deeper than one with all). */
void faults_draw(struct trial *t, uint64_t seed);

/* draw_targeted.c */
void targeted_faults_draw(struct trial *t);

/* draw_progress.c */
void progress_draw(struct trial *t, const struct trial_wish *wish);
nsec trial_time_before_calm(const struct trial *t, struct random *r, nsec after);

#endif
