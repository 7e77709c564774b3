/* What the parts of a session share. */
#ifndef ORRERY_SESSION_SESSION_INTERNAL_H
#define ORRERY_SESSION_SESSION_INTERNAL_H

#include "base/random.h"
#include "cluster/groups.h"
#include "cluster/units.h"
#include "session/session.h"
#include "storage/run_files.h"
#include "timeline/roles.h"
#include "viewers/viewers.h"

enum { BELIEF_STATES_MAX = 8, BELIEF_NODES_MAX = 1 << 16 };

struct believer {    /* What one node holds of the others, as its machine "peer" says. */
    uint8_t *states; /* By node; 0 is the first state, the hope that it begins with. */
    uint32_t n;
};

struct set_values { /* What one node was set to: "KEY=VALUE" each. */
    char **pairs;
    size_t n;
};

struct connected { /* A foreign client: see clients.c. */
    uint32_t node;
    uint32_t boot;
    uint64_t client;
};

struct automatic {
    const struct preset *preset; /* NULL if the first group's protocol has none. */
    uint32_t servers;            /* The initial size of the first group. */
    bool traffic;
    bool started;
    uint64_t origin_ms; /* The cluster time from which the preset's times count. */
    uint64_t done_ms;   /* Every command that was due by this cluster time has been given. */
};

struct limits {
    bool paused;            /* The size of the simulated disks has stopped the run. */
    uint64_t paused_at_mib; /* Their size at the latest such pause, or 0. */
    char notice[1000];
};

struct session {
    struct session_options options;
    struct automatic automatic;
    struct limits limits;
    struct paths paths;
    char name[RUN_NAME_MAX];
    struct run_files files;
    char trouble[300]; /* Of the recording, once all ended. */
    char protocol[64];
    uint64_t seed;
    struct random power_seeds;  /* For power cuts whose command gives no seed. */
    struct random node_choices; /* For commands that name a "random" node. */
    uint64_t *resume_times;     /* By node: the cluster time at which its pause ends, or 0. */
    uint32_t n_resume_times;
    struct run_script_player *player; /* NULL unless a script is being played. */
    struct timeline *timeline;
    struct cluster *cluster;
    struct viewers viewers;
    struct timeline_view *view;
    int follow;
    struct timer *tick;
    uint64_t last_tick_ns; /* Of the machine's clock. */
    uint64_t last_news_ns; /* When viewers were last given what is new. */
    uint64_t simulated_ns;
    uint64_t step_began_ns; /* Of the machine's clock. */
    struct groups groups;   /* A copy of those in `options`, which need not outlive the start. */
    struct past *compared;  /* Where a recorded fork diverged from its original, or NULL. */
    bool reliving;          /* A fork that has not come to its instant. */
    bool fast_forward;
    bool told_ready;
    bool ending;
    bool cluster_done;
    int handles;
    uint32_t program_nodes; /* How many nodes run the user's program; 0 in other runs. */
    uint32_t next_break;
    uint64_t commands;          /* That were given. */
    struct believer *believers; /* By node. */
    uint32_t n_believers;
    char belief_names[BELIEF_STATES_MAX][24];
    struct set_values *set; /* By node. */
    uint32_t n_set;
    struct set_values
        *commanded;        /* By node: the changes to its first protocol, as they were given. */
    struct voters *voters; /* By node: as it knows them. */
    uint32_t n_voters;
    struct roles *roles; /* By node. */
    uint32_t n_roles;
    struct connected *clients;
    size_t n_clients;
    bool client_came; /* Since the last tick. */
};

enum {
    RUSH_MS = 8,       /* So long, half a frame, the loop may be held by simulated time, */
    STEP_NS = 1000000, /* which passes in such steps. */
};

/* session.c */
void tell_ready(struct session *s, bool up, const char *sentence);

/* status.c */
/* Lists the protocols of all groups in `s->protocol`, each once, as in "heartbeat+kv". */
void name_protocols(struct session *s);

/* limits.c */
/* Simulates up to `until_ns`. In a large cluster, one step can take seconds, so this ends the run
 * if the user interrupts it or its deadline passes in the meantime. */
void limits_simulate(struct session *s, uint64_t until_ns);
/* Return false and a sentence if the cluster cannot start with its options, or have more nodes. */
bool limits_allow_start(const struct session *s, char *why, size_t why_size);
bool limits_allow_nodes(const struct session *s, uint64_t nodes, char *why, size_t why_size);

/* relive.c */
void relive_begin(struct session *s); /* Its cluster is that of the other run. */
void relive(struct session *s);       /* On, as far as the loop may be held. */

/* automatic.c */
void automatic_init(struct session *s);
void automatic_tick(struct session *s);
/* Returns the command line that stands for a `traffic` command in this cluster, or NULL. */
const char *automatic_traffic_line(const struct session *s, const Orrery__Command *command);
bool automatic_allows_traffic(const struct session *s, char *why, size_t why_size);
int automatic_switch_traffic(struct session *s, const Orrery__Command *command, uint64_t seq,
                             char *why, size_t why_size);

/* random_node.c */
/* Chooses one node that `verb` applies to and that is not in `taken`. The caller frees the list. */
bool random_node_choose(struct session *s, const char *verb, const struct node_list *taken,
                        struct node_list *into, char *why, size_t why_size);

/* timed_pauses.c */
/* Notes when a pause ends. Any later pause, resume or restart of the node replaces that plan. */
void timed_pauses_update(struct session *s, const Orrery__Command *command, uint64_t duration_ns);
void timed_pauses_tick(struct session *s);

/* script/play.c */
/* Returns the time at which a simulation must next stop for its script, or UINT64_MAX. */
uint64_t scripted_next_stop(const struct session *s);
void scripted_tick(struct session *s);

/* beliefs.c */
void beliefs_entry(struct session *s, const struct entry *e);
void beliefs_of(const struct session *s, uint32_t node, Orrery__NodeStatus *into);
void beliefs_forget(struct session *s, uint32_t node);
void beliefs_free(struct session *s);

/* settings.c */
void settings_entry(struct session *s, const struct entry *e);
void settings_of(const struct session *s, uint32_t node, Orrery__NodeStatus *into);
/* A command is validated together with the earlier ones, whose events may not have arrived yet. */
bool settings_fit(struct session *s, const Orrery__Start *start, const Orrery__Set *set, char *why,
                  size_t why_size);
void settings_remember(struct session *s, const Orrery__Set *set);
/* Appends to the reply when the settings take effect, and which guarantees the change gives up.
 * The notes are not part of the recorded line, which tasks parse again. */
void settings_append_notes(const struct session *s, const char *protocol, const Orrery__Set *set,
                           char *reply, size_t size);
void settings_free(struct session *s);

/* node_roles.c */
void node_roles_update(struct session *s, const struct entry *e);
void node_roles_fill_status(const struct session *s, uint32_t node, Orrery__NodeStatus *into);
void node_roles_free(struct session *s);

/* clients.c */
void clients_entry(struct session *s, const struct entry *e);
bool clients_allow(struct session *s, const Orrery__Pace *pace, char *why, size_t why_size);
void clients_tick(struct session *s); /* A client that comes sets the pace to 1. */

/* program.c: these change nothing in a run without a program. */
void program_expand_all_nodes(const struct session *s,
                              Orrery__Command *command); /* Replaces "all". */
bool program_allows_command(const struct session *s, const Orrery__Command *command, char *why,
                            size_t why_size);
/* Makes the workload's clients send the request of an `ask` command. */
int program_send_request(struct session *s, const Orrery__AskNode *ask, uint64_t seq, char *why,
                         size_t why_size);
/* Rewrites the node names in `text` as the user's program knows them. */
void program_rename_nodes(const struct session *s, char *text, size_t size);
const char *program_hold_warning(const struct session *s,
                                 const Orrery__Command *command); /* Or "". */

/* act.c */
/* What the session does without being asked: `note` is told with the line. */
int act_by_itself(struct session *s, const char *line, const char *note, char *why,
                  size_t why_size);
/* Runs a command from the page or the terminal. Unlike a script, a viewer cannot set a breakpoint
 * that is already pending. */
int act_for_viewer(struct session *s, const Orrery__Act *wanted, uint64_t *seq, char *why,
                   size_t why_size);
/* As it was done in the past of a fork. */
void act_again(struct session *s, const Orrery__Operator *done);
/* Checks the settings, patterns and protocol commands in `command`, which it may change. */
bool act_suits_protocol(struct session *s, Orrery__Command *command, char *why, size_t why_size);
bool act_has_same_verb(struct session *s, const char *line, const Orrery__Command *command);

/* recorded.c: the cluster of a run that is a recording. */
#define recorded_refusal                                                                           \
    "this is a recording, so it is read-only; to run commands, start a sandbox or fork a "         \
    "simulated run"
struct cluster *recorded_new(struct timeline *t, struct timeline_view *view);
/* Returns NULL unless `t` is a fork whose original is among the recordings in `folder`. */
struct past *recorded_compare_with_original(struct timeline *t, const char *folder);

#endif
