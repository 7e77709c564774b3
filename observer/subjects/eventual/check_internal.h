/* The eventual consistency checker's state. It holds the expected value of each key, derived from
 * the updates, and the value that each replica reports. */
#ifndef ORRERY_EVENTUAL_CHECK_INTERNAL_H
#define ORRERY_EVENTUAL_CHECK_INTERNAL_H

#include "check/checker.h"
#include "eventual.pb-c.h"
#include "subjects/eventual/eventual.h"

enum {
    REPLICAS_TRACKED = 65, /* A replica and its 64 peers. */
    KEYS_TRACKED = 1 << 17,
    KEY_SLOTS = 1 << 14,
    REPORTED_MAX = 64,
    SHOWN = 4
};

struct update_id {  /* Identifies an update by its writer and sequence number. */
    uint32_t actor; /* An index into eventual_check.writers. */
    uint64_t count;
};

struct expected_entry { /* An entry that every up-to-date replica should hold. */
    struct update_id dot;
    uint64_t event;
    Eventual__Kind kind;
    uint32_t removers; /* The number of unacknowledged updates that removed this entry. */
    bool gone;         /* True once the entry's removal is permanent. */
};

struct writer { /* One run of a node's process. A restart creates a new writer. */
    uint32_t node;
    uint32_t incarnation;
    uint64_t made;         /* How many updates this writer made, excluding those lost in a crash. */
    uint64_t acknowledged; /* How many of the writer's updates were acknowledged to clients. */
    uint64_t event;        /* The event of the latest acknowledgment. */
};

struct reported_entry {
    struct update_id dot;
    bool latest; /* True for a last-writer-wins value. */
};

struct reported_state { /* What a replica last reported about a key. */
    uint64_t event;
    uint64_t digest;
    int64_t number;
    bool absent;
    bool partly; /* True if the report may have been truncated. */
    struct reported_entry *places;
    uint32_t n_places;
    uint32_t room;
};

struct version_vector { /* Holds an update count for each writer. */
    uint64_t *upto;
    uint32_t n;
};

struct key_model {
    char text[41];
    uint64_t name;    /* The hash of the key. */
    uint32_t next;    /* The next key in the same hash bucket, or 0. */
    bool changed;     /* True if the key has changed since the replicas were last checked. */
    bool preexisting; /* True if the key existed before the recording began. */
    bool only_counted;
    int64_t sum;
    /* If the key holds a counter, the version vector of the updates that deleted it. */
    struct version_vector deleted;
    struct expected_entry *expected;
    uint32_t n_expected;
    /* A ring buffer with the event numbers of the key's latest updates, which a violation cites as
     * evidence. */
    uint64_t counts[SHOWN];
    uint32_t n_counts;
    /* What each replica last reported about this key, indexed by node ID. */
    struct reported_state *reports;
    uint32_t n_reports;
};

struct pending { /* An update that has not been acknowledged, so a crash may undo it. */
    struct update_id dot;
    uint32_t key;
    int64_t by;
    struct update_id taken[REPORTED_MAX];
    uint32_t n_taken;
};

struct replica {
    bool started;   /* True once the node has started this protocol. */
    uint64_t *seen; /* The number of updates received from each writer. */
    uint32_t n_seen;
};

struct session {
    uint32_t node;
    uint64_t client;
    struct version_vector read;  /* The updates that the session's reads have seen. */
    struct version_vector wrote; /* The session's own updates. */
    uint64_t reader, writer; /* The event numbers of the session's latest read and latest write. */
};

struct session_token { /* A saved session, which a client can resume at another replica. */
    uint64_t name;
    struct session as;
};

struct eventual_check {
    struct check *check;
    struct replica replicas[REPLICAS_TRACKED + 1];
    struct writer *writers;
    uint32_t n_writers;
    /* The model of each key. Indexes start at 1, so that 0 can mean "no key". */
    struct key_model *keys;
    uint32_t n_keys;
    uint32_t keys_cap;
    /* For each hash bucket, the index in `keys` of its first key, or 0. */
    uint32_t slots[KEY_SLOTS];
    uint32_t *changed; /* The keys that need to be checked again. */
    uint32_t n_changed;
    struct pending *pending;
    uint32_t n_pending;
    double sync_seconds; /* The anti-entropy interval, or 0 if it is disabled. */
    uint64_t quiet_at;   /* The time of the latest update, fault or command. */
    /* The value of `quiet_at` at the last delivery check, so that each quiet period is checked only
     * once. */
    uint64_t checked_at;
    struct session *sessions;
    uint32_t n_sessions;
    struct session_token *tickets;
    uint32_t n_tickets;
    bool seen;
};

/* If the replica has received every update, compares it with the expected state and with the other
 * up-to-date replicas. */
void eventual_check_replica(struct eventual_check *c, uint32_t node);
const struct reported_state *eventual_reported_state(const struct key_model *k, uint32_t node);
bool eventual_is_last_writer_wins(Eventual__Kind kind);
/* After a long quiet period, checks that the running replicas have received the same updates. */
void eventual_check_delivery(struct eventual_check *c);
void eventual_excuse_stranded_updates(struct eventual_check *c); /* Call this once, at the end. */

/* The functions below are defined in check_session.c. */
void eventual_on_session_reply(struct eventual_check *c, const struct entry *e,
                               const Eventual__Told *m);
void eventual_check_session_write(struct eventual_check *c, const struct entry *e, uint64_t client,
                                  struct update_id dot);
void eventual_end_sessions(struct eventual_check *c, uint32_t node);
void eventual_free_sessions(struct eventual_check *c);
void eventual_vector_advance(struct version_vector *r, uint32_t writer, uint64_t count);
bool eventual_vector_covers(const struct version_vector *seen, const struct version_vector *needed);

/* The functions below are defined in check.c. */
uint32_t eventual_find_or_add_writer(struct eventual_check *c, uint32_t node, uint32_t life);
struct finding *eventual_count_check(struct eventual_check *c, const char *invariant);

#endif
