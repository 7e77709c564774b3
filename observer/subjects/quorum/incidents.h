/* What the parts of the quorum narrator share. */
#ifndef ORRERY_SUBJECTS_QUORUM_INCIDENTS_H
#define ORRERY_SUBJECTS_QUORUM_INCIDENTS_H

#include "base/crc32c.h"
#include "incidents/harms.h"
#include "quorum.pb-c.h"

enum { CALLS_MAX = 64, KEYS_MAX = 256, WRITES_MAX = 1024 };

/* The nodes that counted toward the quorum in a Confirmed or Answered event. */
#define COUNTED(m) (set_of((m)->nodes, (m)->n_nodes) | set_of((m)->substitutes, (m)->n_substitutes))

struct write {
    uint64_t serial, previous; /* `previous` is the serial of the write before it to this key. */
    uint64_t position;         /* The first write to a key has position 1. */
    uint64_t counter; /* With `node` and `incarnation`, this identifies the written value. */
    uint32_t node, incarnation, key, incident, w;
    uint64_t sent_ns, acknowledged_ns;
    node_set targets, holders; /* The nodes that may have received it, and may have stored it. */
    node_set stored;           /* The holders that have it as a replica, and not only as a hint. */
    uint32_t reader;           /* A coordinator that has read the value, or 0. */
    uint32_t removal;          /* The latest incident that removed one of these nodes. */
    bool deletes, lost;
};

struct call {
    uint64_t number, write; /* `write` is the serial of the write that it has sent, or 0. */
    uint32_t incident, key, n, needed, needed_if_missing;
    struct event_ref asked;
    uint64_t sent_ns;
    bool reads, deletes, repairs, trial;
    /* The fault or repair that shows this request as an example, and the step that describes it. */
    uint32_t example_in;
    const char *example_step;
};

struct coordinator {
    struct call calls[CALLS_MAX];
    uint64_t last_call;
    uint64_t last_hint;      /* The event in which a replica received this node's latest hint. */
    node_set listed, former; /* The settings `replicas` and `former`. */
    uint32_t moved_by;       /* The latest incident that set `replicas` or `n`. */
};

struct story {
    uint64_t substitute_read_ns; /* When a read last needed a substitute. */
    struct coordinator nodes[NODE_SET_SIZE];
    struct write writes[WRITES_MAX];
    uint64_t n_writes, latest_writes[KEYS_MAX];
    uint32_t reader, writer;   /* The coordinators of the latest background read and write. */
    node_set readers, writers; /* The coordinators of all requests so far. */
    bool has_trials;           /* A `race` or `series` command has run. */
    uint64_t drawn_until_ns;   /* Every displayed request has ended by this time. */
};

/* Returns the replicas that `node` uses for a request with N = `n`. Pass 0 for its usual N. */
node_set quorum_replicas(const struct tracker *t, uint32_t node, uint64_t n);
void quorum_track_replicas(struct tracker *t, const struct entry *start_or_setting);
void quorum_describe_role(const struct tracker *t, struct incident_step *s, uint32_t node);
struct causes quorum_find_blockers(const struct tracker *t, node_set coordinators);
void quorum_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

/* Returns NULL if the write has been forgotten. */
struct write *quorum_find_write(const struct tracker *t, uint64_t serial);
void quorum_record_write(struct tracker *t, struct call *c, const Quorum__Writes *m);
void quorum_resolve_write(struct tracker *t, const struct write *w);
void quorum_record_holder(struct tracker *t, const Quorum__Stored *m);
/* Says what a read or the first phase of a write has found, and returns whether it was stale. */
bool quorum_describe_read(struct tracker *t, const struct call *c, const Quorum__Answered *m);
void quorum_on_hint_expired(struct tracker *t, const void *trace);
void quorum_check_survival(struct tracker *t, struct write *w);
void quorum_report_removal(struct tracker *t, struct incident *x);

#endif
