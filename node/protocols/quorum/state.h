/* What the files of quorums share. Every node coordinates what it is asked for; some are replicas
 * too, and the others keep hints for these. A node talks to itself as to others.
 *
 *   quorum.c    the step: which input goes where
 *   rules.c     settings
 *   versions.c  dotted version vectors as messages, and as what a client holds
 *   packed.c    what goes with every request, as bytes
 *   port.c      clients: requests and replies
 * the coordinator:
 *   call.c      one read or write: who is asked, who counts, and what follows
 *   own.c       the versions that it wrote itself
 *   answers.c   what its replicas say
 *   told.c      what it tells of it
 *   race.c      a write and then a read, many times
 * a replica:
 *   replica.c   what it keeps, and its log
 *   hints.c     what it keeps for others
 *   later.c     messages that take their time
 *   view.c      the visible state */
#ifndef ORRERY_QUORUM_STATE_H
#define ORRERY_QUORUM_STATE_H

#include "machine/connection.h"
#include "machine/order.h"
#include "machine/table.h"
#include "modules/dvv.h"
#include "protocols/quorum/packed.h"
#include "protocols/quorum/rules.h"

enum {
    KEY_MAX = 512,
    KEY_RACED = 24,
    VALUE_MAX = 64 << 10,
    STATE_MAX = 1 << 20, /* Of one key: all that stands beside each other. */
    MEMBERS_MAX = 64,
    TARGETS_MAX = 4 * REPLICAS_MAX, /* Replicas, former ones, and a substitute for each. */
    CALLS_MAX = 1 << 16,
    CALL_BUCKETS = 1 << 12,
    KEPT_BYTES_MAX = 24 << 20, /* A snapshot is one record. */
    OWN_BYTES_MAX = 4 << 20,
    KEYS_SHOWN = 64,
    CONTEXT_TEXT_MAX = 2048,
};

enum { SET_NOW = 1, SET_FORMER = 2 };

struct target { /* Whom a coordinator asks. */
    node_id node;
    node_id owner;   /* The replica that it stands for: itself, or the one that is missing. */
    uint8_t sets;    /* Of replicas, that it is in; 0: it is a substitute. */
    bool answered;   /* To a read; */
    bool empty;      /* it knew nothing of the key, */
    uint64_t writes; /* or of so many. */
    uint64_t state;  /* A hash of the versions that it is known to have, */
    uint32_t sent;   /* and the round of those that it was sent; 0: none. */
};

enum phase {
    PHASE_TURN,   /* Its client asked for this key before, and has no answer yet. */
    PHASE_READ,   /* R must answer; */
    PHASE_REPAIR, /* and have what is answered, so that nobody reads older things later. */
    PHASE_WRITE,  /* W must store it. */
};

struct call {
    struct call *next;          /* In its bucket, */
    struct call *newer, *older; /* and among those that are over, or are not. */
    uint64_t number;
    Quorum__Verb verb;
    enum phase phase;
    bool over; /* Whoever asked was told; what goes on is for the replicas. */
    client_id client;
    uint64_t request;
    bool siblings; /* Its client wants all of them, and the context. */
    bool resp3;
    struct pair *pair; /* Of a race; NULL: a client asked. */
    struct sizes sizes;
    nsec began;
    nsec asked_at; /* When this phase did. */
    nsec missing_at;
    nsec until;
    struct bytes key;   /* In `own`, */
    struct bytes value; /* as this is. */
    bool has_context;
    struct bytes context;  /* Owned, as the next one is. */
    struct bytes versions; /* What was found, or is written; */
    uint64_t state;        /* its hash; */
    uint32_t round;        /* how often it changed. */
    uint32_t life;
    struct target *targets; /* Room for each replica and its substitute. */
    uint32_t n_targets;
    uint8_t own[];
};

struct later { /* A message that waits. */
    struct later *next;
    nsec due;
    nsec came;
    node_id peer;
    bool leaves;
    size_t len;
    uint8_t bytes[];
};

struct pair {
    struct pair *next; /* Due later. */
    uint32_t number;   /* Of this writer. */
    node_id writer;
    node_id reader;
    uint8_t key[KEY_RACED];
    uint32_t key_len;
    uint32_t step;
    nsec wait;
    nsec due;
    nsec confirmed_at;
    nsec asked_at;
    uint64_t write;
    uint64_t writes; /* That it read, at least, if it is not old. */
};

struct series { /* Pairs one after the other, all of one key. */
    uint32_t left;
    node_id reader;
    nsec wait;
    uint8_t key[KEY_RACED];
    uint32_t key_len;
    uint64_t write; /* Once it is stored everywhere, the next one follows. */
    nsec due;
};

struct quorum {
    struct memory *memory;
    struct quorum_rules rules;
    node_id self;
    const node_id *members;
    uint32_t n_members;
    bool cut[MEMBERS_MAX]; /* By place: the link to it is down. */
    bool started;
    nsec now;

    uint32_t life; /* With the node, the actor that its writes count for. */
    /* By key: its own entry of the vector. The lsn is the time of the oldest value in it. */
    struct table own;
    nsec resend_ns;            /* How long a value in `own` may go along with later writes. */
    struct bytes last_written; /* Owned. Only the injected bug shared-context uses it. */
    struct connections connections;
    uint64_t asked; /* By orders. */
    struct call *calls[CALL_BUCKETS];
    struct {
        struct call *oldest, *newest;
    } lists[2]; /* Of calls that are over, and whose replicas are not done: the second. */
    uint32_t n_calls;
    uint32_t n_turns;   /* Of them, those that wait for their turn. */
    uint64_t number;    /* Of the newest. */
    nsec calls_due;     /* Nothing is to be done for any of them before. */
    struct pair *pairs; /* That wait for no answer. */
    uint32_t n_pairs;   /* Ever. */
    struct series series;

    struct table kept;  /* By key. */
    struct table hints; /* By owner and key. */
    nsec handoff_at;
    struct later *later; /* By time. */
    lsn last;
    uint64_t log_bytes;
};

void *quorum_alloc(struct quorum *q, size_t size); /* Never NULL: what is asked for is bounded. */
bool quorum_has_room(const struct quorum *q);
uint32_t quorum_place(const struct quorum *q, node_id node); /* n_members: it is unknown. */
/* Which sets of replicas a node is in, for keys with so many. */
uint8_t quorum_sets(const struct quorum *q, node_id node, uint32_t n);
static inline ProtobufCBinaryData quorum_binary(struct bytes b)
{
    return (ProtobufCBinaryData){b.len, (uint8_t *)(uintptr_t)b.base};
}

/* versions.c */
/* False: they make no sense, or are too many. */
bool versions_read(Quorum__Entry *const *entries, size_t n, struct dvv *into, struct out *out);
size_t versions_write(const struct dvv *d, Quorum__Entry ***into, struct out *out);
size_t versions_list(const struct dvv *d, Quorum__Version ***into, struct out *out);
struct dvv versions_unpack(struct bytes packed, struct out *out); /* Our own. */
struct bytes versions_pack(const struct dvv *d, struct out *out);
uint64_t versions_hash(struct bytes packed); /* Never 0. */
struct dvv versions_sync(const struct dvv *a, const struct dvv *b, struct out *out);
bool versions_alive(const struct dvv *d); /* Some value is none that says "deleted". */
struct bytes context_text(struct bytes key, const struct dvv *d, struct out *out);
/* False unless `text` is a context of this key. "0" is the empty context. */
bool context_read(struct bytes key, struct bytes text, struct dvv *into, struct out *out);
uint64_t actor_of(const struct quorum *q);

/* port.c */
extern const struct call_kind *const quorum_calls[];
void port_request(struct quorum *q, const struct input *in, struct out *out);
const char *port_order(struct quorum *q, const struct input *in, struct out *out); /* Or why not. */
void port_answer(struct quorum *q, const struct call *c, const struct dvv *found, struct out *out);
void port_confirm(struct quorum *q, const struct call *c, int64_t count, struct out *out);
void port_fail(struct quorum *q, const struct call *c, const char *why, struct out *out);

/* own.c */
struct version {
    uint64_t actor;
    struct dvv written; /* What is sent to the replicas. */
    struct dvv given;   /* The context that it replaces. */
    nsec oldest;        /* When the oldest value in `written` was written. */
};
/* Without a context, the new version replaces what this node wrote last. */
struct version own_write(struct quorum *q, const struct call *c, const struct dvv *context,
                         struct out *out);
void own_keep(struct quorum *q, struct bytes key, const struct version *v, struct out *out);

/* call.c */
struct call *call_new(struct quorum *q, Quorum__Verb verb, struct bytes key, struct bytes value);
void call_start(struct quorum *q, struct call *c, struct out *out);
struct call *call_numbered(const struct quorum *q, uint64_t number);
void call_write(struct quorum *q, struct call *c, const struct dvv *context, struct out *out);
void call_end(struct quorum *q, struct call *c);
void call_told(struct quorum *q, struct call *c, struct out *out); /* Its client was. */
void calls_wake(struct quorum *q, struct out *out);
void calls_due_by(struct quorum *q, nsec at);
struct target *call_target(struct call *c, node_id node, node_id owner); /* NULL */
void call_set(struct quorum *q, struct call *c, const struct dvv *versions, struct out *out);
/* Each target for which `wants` gets what was found, or is written. */
void call_store(struct call *c, Quorum__Purpose purpose, struct out *out);
typedef bool target_rule(const struct call *c, const struct target *t);
target_rule target_answered, target_has;
/* Whether so many replicas did, themselves or by a substitute that counts. */
bool call_enough(const struct quorum *q, const struct call *c, uint32_t needed, target_rule *did);
bool call_all(const struct call *c, target_rule *did); /* All replicas themselves. */
bool call_counted(const struct quorum *q, const struct call *c,
                  const struct target *t); /* It may be counted at all. */

/* answers.c */
void answers_found(struct quorum *q, const Quorum__Found *m, node_id from, struct out *out);
void answers_done(struct quorum *q, const Quorum__Done *m, node_id from, struct out *out);
void answers_look(struct quorum *q, struct call *c, struct out *out); /* Is it enough by now? */

/* told.c */
void told_asked(const struct quorum *q, const struct call *c, struct out *out);
void told_writes(const struct call *c, uint64_t actor, const struct dvv *written,
                 const struct dvv *context, struct out *out);
void told_confirmed(const struct quorum *q, const struct call *c, struct out *out);
void told_answered(const struct quorum *q, const struct call *c, const struct dvv *found,
                   bool for_write, struct out *out);
void told_failed(const struct quorum *q, const struct call *c, const char *why, struct out *out);

/* race.c */
const char *race_order(struct quorum *q, const struct input *in);
const char *race_series(struct quorum *q, const struct input *in);
/* `found` is NULL where it wrote; `ok` is false where it failed. */
void race_told(struct quorum *q, const struct call *c, const struct dvv *found, bool ok,
               struct out *out);
void race_turn(struct quorum *q, const Quorum__Turn *m, node_id from);
nsec race_waited(const struct pair *p); /* From the confirmation to the question. */
void race_stored(struct quorum *q, const struct call *c); /* By all, or given up. */
void races_wake(struct quorum *q, struct out *out);
nsec races_deadline(const struct quorum *q);

/* replica.c */
void replica_store(struct quorum *q, const Quorum__Store *m, node_id from, nsec came,
                   struct out *out);
void replica_fetch(struct quorum *q, const Quorum__Fetch *m, node_id from, struct out *out);
void replica_forget(struct quorum *q, const Quorum__Forget *m, struct out *out);
void replica_log(struct quorum *q, const Quorum__Record *r, struct out *out);
void replica_recover(struct quorum *q, const struct input *in, struct out *out);
void replica_tidy(struct quorum *q, struct out *out); /* A snapshot, where the log has grown. */

/* hints.c */
void hint_keep(struct quorum *q, node_id owner, struct bytes key, const struct dvv *versions,
               nsec since, struct out *out);
struct dvv hint_look(const struct quorum *q, node_id owner, struct bytes key, struct out *out);
void hint_done(struct quorum *q, const Quorum__Done *m, node_id from, struct out *out);
void hint_recover(struct quorum *q, const Quorum__Record *r);
void hints_offer(struct quorum *q, struct out *out);
nsec hints_deadline(const struct quorum *q);
struct hint {
    node_id owner;
    struct bytes key;
    nsec since;
    struct bytes versions;
};
struct hint hint_of(const struct entry *e);

/* later.c */
/* How long a message takes, beyond its link; `writes`: it is a Store. */
nsec later_delay(struct quorum *q, bool writes, struct out *out);
void later_add(struct quorum *q, nsec due, node_id peer, bool leaves, struct bytes packed);
void later_wake(struct quorum *q, struct out *out);

/* quorum.c */
uint32_t quorum_draw_life(const struct quorum *q, int64_t wall_ns, struct out *out);
void quorum_take(struct quorum *q, const Quorum__Message *m, node_id from, nsec came,
                 struct out *out);

/* view.c */
void quorum_view(const void *core, struct out *out);

#endif
