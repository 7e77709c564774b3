/* A subject holds everything that the observer knows about one protocol. Each folder in
 * observer/subjects defines one, and the build finds it automatically. See docs/protocols.md.
 *
 * This header includes no other project header, because the lowest modules read these tables. */
#ifndef ORRERY_REGISTRY_SUBJECT_H
#define ORRERY_REGISTRY_SUBJECT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct check;        /* Defined in check/checker.h. */
struct cluster_load; /* Defined in cluster/cluster.h. */
struct detector;     /* Defined in check/suspicions.h. */
struct entry;        /* Defined in timeline/timeline.h. */
struct measure;      /* Defined in check/measure_inner.h. */
struct narrator;     /* Defined in incidents/narrator.h. */
struct preset;       /* Defined in registry/preset.h. */
struct wording;      /* Defined in registry/wording.h. */
struct reason;       /* Defined in timeline/why/reason.h. */
struct report;       /* Defined in check/report.h. */
struct scenario;     /* Defined in registry/scenario.h. */
struct story;        /* Defined in sim/edit/story.h. */
struct timeline;     /* Defined in timeline/timeline.h. */
struct figure;       /* Defined in figure/inner.h. */
struct trial;        /* Defined in sim/campaign/trial.h. */
struct random;
struct buf;
struct bytes;

/* The consistency guarantee against which client histories are checked. */
enum promise {
    PROMISE_NONE,
    PROMISE_DURABLE,      /* Each node has its own store and never loses an acknowledged write. */
    PROMISE_LINEARIZABLE, /* All nodes together behave like a single copy of the data. */
    PROMISE_SERIALIZABLE, /* Transactions appear to run one at a time, in some order. */
    /* Transactions appear to run one at a time, in an order that respects real time. */
    PROMISE_STRICT_SERIALIZABLE,
};

struct invariant {
    const char *name; /* For example, "one-vote". */
    /* The sentence to show if the invariant holds, or NULL if the checker writes its own. */
    const char *holds;
    /* True if a violation means that an expected event never occurred. The check is then
     * inconclusive if any events were lost. */
    bool by_absence;
    /* A description of the invariant, for use when the `holds` text does not describe it. */
    const char *asks;
    /* The heading of a violation, such as "A node voted twice in one term". It must be true of
     * every violation. If it is NULL, the heading names the check. */
    const char *harm;
};

/* Checks a protocol's invariants. It receives events in causal order, performs no I/O, and never
 * knows which bug was injected. check/checker.h declares the functions that it may call. */
struct checker {
    /* The invariants to check. The array ends with an entry whose name is NULL. */
    const struct invariant *invariants;
    /* The event types to read, such as "raft.Elected". Ends with NULL. */
    const char *const *traces;
    void *(*begin)(struct check *c);
    /* Receives the events of the protocol's nodes, the user and the observer. `trace` is the index
     * of the event's type in `traces`, or -1. */
    void (*entry)(void *state, const struct entry *e, int trace);
    /* Called when a link's faults change. Node 0 means all nodes. May be NULL. */
    void (*path)(void *state, uint32_t from, uint32_t to);
    /* Called when events of the node are missing. May be NULL. */
    void (*missing)(void *state, uint32_t node);
    bool needs_all; /* If true, the checker gives up as soon as any event is missing. */
    /* Called after the last event. Afterward, every invariant that is not failed or inconclusive
     * counts as passed. May be NULL. */
    void (*end)(void *state);
    void (*free)(void *state);
    /* The remaining callbacks are only for checkers that produce a report (see check/report.h). */
    void (*explain)(void *state, struct timeline *t);
    const struct report *(*report)(void *state);
    void (*write_results)(void *state, struct buf *into);
};

/* The cluster membership, as one node sees it. */
struct voters {
    uint32_t *votes; /* The voting members. The struct owns both arrays. */
    size_t n_votes;
    uint32_t *learns; /* The learners, which cannot vote yet. */
    size_t n_learns;
};

/* A breakpoint pattern at which a crash puts the protocol's guarantees to the test. */
struct crash_point {
    const char *at;
    /* True if the cluster's first member reaches this point, and false if the other members do. */
    bool first;
    /* The name of an injected bug, or NULL. If that bug is enabled, trials crash nodes only at this
     * point. */
    const char *flaw;
};

/* A standard name for a setting whose original name is not the usual technical term. */
struct setting_alias {
    const char *standard;
    const char *original;
};

/* The WebAssembly build omits the code of the figures. There, this macro yields a null pointer, so
 * the compiler drops the static table and its references to that code. */
#ifdef __wasm__
#define NATIVE_ONLY(table) (true ? NULL : (table))
#else
#define NATIVE_ONLY(table) (table)
#endif

struct setting_risk {
    const char *keys;    /* A comma-separated list. */
    const char *warning; /* Says which guarantee no longer holds, and why. */
    const char *only_if; /* A "KEY=VALUE" without which the change is safe, or NULL. */
};

struct subject {
    /* The protocol's name, which also prefixes findings, as in "raft/one-vote". */
    const char *name;
    const char *title;           /* The protocol's full name: "Two-Phase Commit". */
    const struct preset *preset; /* The settings and buttons of the protocol's sandbox. */
    /* How the protocol's events, messages and states are displayed. */
    const struct wording *wording;
    enum promise promise;
    /* The "KEY=VALUE" setting that the guarantee in `promise` depends on, or NULL. If the key has
     * any other value, the guarantee does not apply. */
    const char *promise_where;
    /* The client protocols, as a NULL-terminated list. Sandboxes and trials start nodes for them,
     * and the checker sees their events. Their settings and bugs take a prefix, as in
     * "teller.most=20". */
    const char *const *clients;
    /* Optional client protocols, which start only if a setting or an injected bug names them. */
    const char *const *guests;
    /* Helper protocols that each node runs as instances 2, 3 and so on, as a NULL-terminated list.
     * Their settings and bugs take a prefix, as in "raft.election_ms_min=300". */
    const char *const *beside;
    /* If not NULL, the helper protocols in `beside` run only on nodes that have this "KEY=VALUE"
     * setting. */
    const char *beside_if;
    const struct cluster_load *load; /* Replaces the default client load of a simulated sandbox. */
    const struct checker *checker;
    const struct narrator *narrator; /* Describes the protocol's incidents. */
    const struct story *story;       /* Draws an editable run of the protocol. May be NULL. */
    const struct detector *detector; /* Reads a failure detector's suspicions. May be NULL. */
    /* The quantities that can be measured in a run. The array ends with an entry whose name is
     * NULL. */
    const struct measure *measures;
    /* The experiments that `orrery figure` can run. The array ends with an entry whose name is
     * NULL. */
    const struct figure *figures;
    /* The rules with which `orrery why` explains events. The array ends with an entry whose `of` is
     * NULL. */
    const struct reason *reasons;
    /* The field of a node's view (its reported state) that labels the node in diagrams. If NULL,
     * the label is the node's ID. */
    const char *called;
    /* Event types that accompany every message and are usually hidden. Ends with NULL. */
    const char *const *small;
    /* Generates random settings, phases and load for one trial. */
    void (*draw)(struct trial *t, struct random *r);
    /* The runs to which `orrery explore` adds faults, or NULL. The last entry's name is NULL. */
    const struct scenario *scenarios;
    /* The points at which trials crash nodes. In the last entry, `at` is NULL. */
    const struct crash_point *crash_points;
    /* Reads the cluster membership from an event or a node's view into `into`. Returns false if
     * `body` reports no membership, or one that is still changing. */
    bool (*voters)(const char *type, struct bytes body, struct voters *into);
    /* Updates `*outside` if this event of `node` says whether the node is a member. May be NULL. */
    void (*membership)(const char *type, struct bytes body, uint32_t node, bool *outside);
    /* The nodes' default role, such as "broker". A node's view can override it. */
    const char *role;
    /* The field of the node's view that holds its role. For an enum, the role is the field's value.
     * For a boolean that is true, the role is the field's name. */
    const char *role_field;
    /* Replaces `role` for a node that was added later, or is NULL. */
    const char *added_role;
    /* The role name for the leader of a helper protocol in `beside`, such as "controller". */
    const char *leader_role;
    /* Alternative names for the protocol's settings. The array ends with an entry whose names are
     * NULL. */
    const struct setting_alias *aliases;
    /* The settings that a node reads only when it starts, and those that it reads only when it
     * starts with an empty disk. Each is a comma-separated list of keys, or NULL. */
    const char *read_at_start, *read_at_first_start;
    /* The settings that determine which nodes hold the data, as a NULL-terminated list of
     * "KEY=DEFAULT". A --disk folder records them, and it cannot be reopened with other values. */
    const char *const *layout;
    bool grows; /* An added node is a full member, so a --disk folder may reopen with more nodes. */
    /* The memory that a simulated cluster needs for each ordered pair of nodes, or 0 for the usual
     * amount. It needs only a third as much with the "KEY=VALUE" setting in `sparse_if`. */
    uint32_t pair_bytes;
    const char *sparse_if;
    /* The settings whose change in a running cluster gives up a guarantee. The array ends with an
     * entry whose keys are NULL. */
    const struct setting_risk *risks;
    /* Returns false, and writes the reason, if a cluster that starts with this many nodes cannot
     * work with the protocol's Settings message. May be NULL. */
    bool (*suits_size)(const void *settings, uint32_t nodes, char *why, size_t size);
    /* True if a starting node is not told of removed nodes. This suits clients, which choose their
     * servers or their share of the work from the member list, and need not agree on it. */
    bool omits_removed;
    const char *first_step; /* One thing for a newcomer to try in a sandbox. */
    uint32_t first_edition; /* The edition that added the protocol, or 0 if it runs in all. */
};

/* All subjects, sorted by name and followed by NULL. CMake generates this list. */
extern const struct subject *const subjects[];
const struct subject *subject_find(const char *name);

#endif
