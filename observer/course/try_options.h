/* Defines the options that `orrery try` and `orrery maelstrom test` use to test a user's program,
 * and builds the cluster configuration from them. */
#ifndef ORRERY_COURSE_TRY_OPTIONS_H
#define ORRERY_COURSE_TRY_OPTIONS_H

#include "cluster/cluster.h"
#include "sim/campaign/nemesis.h"

enum { TRY_NODES_MAX = 200, TRY_SETTINGS_MAX = 48, TRY_SHRINK_STEPS = 80000 };

/* The options of a test, with all defaults filled in. The struct does not own its strings, so it is
 * safe to copy. */
struct try_options {
    const char *workload;  /* For example, "broadcast". */
    const char *challenge; /* The Gossip Glomers preset, such as "3c"; NULL if there is none. */
    const struct assignment *assignment; /* The assignment that this test belongs to, or NULL. */
    size_t scenario;                     /* An index into the assignment's scenarios. */
    /* The program's command line, terminated by NULL. Never copy it into a setting or a
     * recording. */
    const char *const *program;

    uint32_t nodes; /* The number of nodes that run the program. Their IDs are 1 to `nodes`. */
    /* If true, the program sees node names starting at n0. The last node gets the name n0. */
    bool from_zero;
    /* Custom node names for the program's messages, separated by commas, or NULL. */
    const char *names;
    nsec latency;
    const char *latency_distribution; /* "constant", "uniform" or "exponential" */
    struct nemesis_options nemesis;

    nsec duration; /* The length of the main phase, from the moment at which the clients start. */
    nsec recovery; /* The time between the end of the faults and the final reads. */
    double rate;   /* Total requests per second across all clients. */
    /* The number of clients, either per node or in total. Exactly one of the two fields is
     * nonzero. */
    uint32_t clients_per_node, clients;
    /* If nonzero, this replaces the clients' timeout in tests that kill real processes. With the
     * default of 5 s, a client could still be waiting when its node is killed a second time. */
    nsec timeout_under_kills;
    /* How long a node may take to answer the init message. 0 selects the default of 10 s. */
    nsec init_timeout;
    const char *topology, *consistency;
    uint32_t key_count, max_txn_length, max_writes_per_key;

    /* Performance targets. A target of 0 is not checked. */
    double availability, max_msgs_per_op;
    nsec max_median_latency, max_latency;
    bool lenient; /* Check only what Maelstrom checks. */

    /* Further settings of the workload, as KEY=VALUE. They take precedence over the fields
     * above. */
    const char *settings[TRY_SETTINGS_MAX];
    size_t n_settings;

    /* The random seed, or 0 if none was given. If several seeds are run, this is the first. */
    uint64_t seed;
    const char *record; /* The path of the recording, or NULL to record in Orrery's state folder. */
    bool no_record, headless, json, log_stderr;
    bool verbose;           /* A failure gets the full report instead of the short one. */
    char *const *arguments; /* The words of the user's command from "try" on, or NULL. */
    uint64_t port;          /* The port of the web page (see cli/common/page.h). */
    bool no_open;

    bool simulated;   /* True if the test runs in the simulator (--sim or --seeds). */
    uint64_t seeds;   /* The number of seeds to run, or 0 if --seeds was not given. */
    uint32_t edition; /* 0 selects the latest. */
    uint32_t jobs;    /* The number of workers. 0 means one per processor. */
    bool no_shrink;
    uint32_t shrink_steps; /* The budget for shrinking (see try_shrink_steps()), or 0. */
    bool sandbox; /* The run has no end and no planned faults, and the user sends the requests. */
};

/* A workload or a Gossip Glomers challenge, which `orrery try` takes as its first argument. */
struct try_preset {
    const char *summary;
    /* The preset's test options. try_options_fill() supplies defaults for the fields that are 0. */
    struct try_options options;
};

/* Returns preset `i`, or NULL past the end. Workloads come before challenges. */
const struct try_preset *try_preset(size_t i);
const char *try_preset_name(const struct try_preset *preset);
/* Fills in the defaults that all presets and scenarios share. */
void try_options_fill(struct try_options *options);
/* Fills in the defaults of a preset. Returns false and sets `why` if there is no such preset. */
bool try_options_init(struct try_options *options, const char *name, char *why, size_t why_size);

/* try_time() and try_count() convert a flag's value. They map an out-of-range value to one that
 * try_options_check() rejects. */
static inline nsec try_time(double ns)
{
    return ns >= 0 && ns < 1e18 ? (nsec)(ns + 0.5) : (nsec)1e18;
}

/* Aligns the start of the fault plan to a whole millisecond, so that faults happen at the same
 * simulated times at any playback speed. */
static inline nsec try_simulated_start(nsec started)
{
    return started - started % NSEC_PER_MS;
}

static inline uint32_t try_count(uint64_t count)
{
    return count < UINT32_MAX ? (uint32_t)count : UINT32_MAX;
}

/* Returns how many steps the search of short runs and the shrinking may take together. */
static inline uint64_t try_shrink_steps(const struct try_options *options)
{
    return options->shrink_steps ? options->shrink_steps : TRY_SHRINK_STEPS;
}

/* These functions parse the flags that `orrery try` and `orrery maelstrom test` share. On failure,
 * they return false and set `why`. */
bool try_parse_names(struct try_options *options, const char *names, char *why, size_t why_size);
bool try_parse_concurrency(struct try_options *options, const char *text, char *why,
                           size_t why_size);
bool try_parse_availability(struct try_options *options, const char *text, char *why,
                            size_t why_size);
bool try_options_check(const struct try_options *options, char *why, size_t why_size);

bool try_options_have_setting(const struct try_options *o, const char *setting);
/* Returns whether the settings select operations or stop the clients early, as shrinking does. */
bool try_options_are_shrunk(const struct try_options *options);
/* Returns the node names in the format that roster_parse() reads. */
const char *try_node_names(const struct try_options *options);
/* Returns the enabled faults that can have an effect. A single node has no network faults. */
uint32_t try_effective_faults(const struct try_options *options);

enum { TRY_GROUP_NODES, TRY_GROUP_CLIENTS, TRY_GROUP_SERVICES, TRY_GROUPS };

/* The node groups of a test's cluster. Do not move this struct, because it contains pointers to its
 * own fields. */
struct try_groups {
    struct cluster_group groups[TRY_GROUPS];
    struct cluster_instance instances[TRY_GROUPS];
    char *settings[TRY_GROUPS][2 * TRY_SETTINGS_MAX];
};

void try_groups_make(struct try_groups *g, const struct try_options *options);
void try_groups_free(struct try_groups *g);

/* Appends a shell command that repeats the test, such as "orrery try broadcast --nodes 5 ...". It
 * includes the seed and all other flags that affect the run. It omits the program and the output
 * flags, so it is safe to store in a recording. */
void try_options_print(const struct try_options *options, struct buf *into);
/* Appends the complete command that repeats the test, including the program. `orrery` is the name
 * or path by which the user runs Orrery. The command names the edition of a simulation,
 * so that it also repeats the test in a later release. */
void try_repeat_print(const char *orrery, const struct try_options *options, struct buf *into);

#endif
