/* What the files of the protocol share. */
#ifndef ORRERY_BREAKER_STATE_H
#define ORRERY_BREAKER_STATE_H

#include "breaker.pb-c.h"
#include "core/core.h"
#include "core/fsm.h"
#include "modules/breaker.h"

enum {
    CHAIN = 4,       /* Services of one. */
    CHAINS_MAX = 16, /* That get calls. */
    SEATS_MAX = 64,
    ASKED_MAX = 2048, /* Calls of the load that are not over. */
    VOLLEY_MAX = 50,  /* Ordered at once. */
    CREDIT_MAX = 1000,
    RETRY_COSTS = 100, /* Credit: hundredths of a further attempt. */
};

struct rules {
    nsec buy_every; /* NSEC_NEVER: no buys. */
    nsec look_every;
    nsec timeout;
    nsec attempt_timeout; /* NSEC_NEVER: as long as the call has. */
    uint32_t seats;
    uint32_t to_next; /* Seats that may wait for the next service. */
    nsec look_takes;
    nsec database_takes;
    uint32_t errors; /* Percent. */
    bool guarded;    /* A breaker stands before the next service. */
    struct breaker_rule breaker;
    Breaker__Outcome ignored;
    uint32_t attempts;
    nsec retry_wait;
    uint32_t retry_budget;
    bool retries_inside;
    bool retry_storm; /* A flaw. */
};

/* A call that a service works on. It waits for one thing at a time: for its own work, for the next
 * service's answer, or until it may try again. */
struct seat {
    bool taken;
    node_id from;
    uint64_t id; /* Of its caller's calls. */
    uint64_t number;
    Breaker__Kind kind;
    nsec since;
    nsec until;    /* Then its caller waits no more. */
    nsec ready_at; /* Its own work is done; NSEC_NEVER: it has none. */
    nsec again_at; /* It tries again; NSEC_NEVER: it does not wait for that. */
    uint64_t asks; /* Its call to the next service; 0: none. */
    nsec asked_at; /* The first of the attempts that the breaker sees as one. */
    nsec answer_by;
    uint32_t attempt;
    uint64_t permission; /* Of the breaker; 0: none. */
    uint32_t period;
};

struct asked {
    uint64_t number; /* 0: all chains have answered. */
    Breaker__Kind kind;
    nsec at;
    nsec until;
    uint32_t open; /* A bit for each chain that has not answered. */
};

struct load {
    nsec buy_at;
    nsec look_at;
    uint64_t sent;
    struct asked asked[ASKED_MAX]; /* By number. */
    uint64_t oldest;               /* All before it are over. */
};

struct service {
    const node_id *members; /* Of core_config. */
    uint32_t n_members;
    node_id self;
    Breaker__Role role;
    uint32_t chain; /* From 1; 0: the load. */
    node_id next;   /* NODE_NONE: the last of its chain. */
    bool started;
    bool next_down; /* There is no connection to it. */
    nsec now;
    struct rules rules;
    struct seat seats[SEATS_MAX];
    uint32_t taken;
    uint32_t credit;
    uint64_t asks;
    uint64_t permissions;
    struct breaker breaker;
    uint8_t shown; /* Its state, as told. */
    struct load load;
};

/* rules.c */
void breaker_defaults(ProtobufCMessage *settings);
bool breaker_accept(const ProtobufCMessage *settings, char *why, size_t size);
void rules_read(struct service *s, const ProtobufCMessage *settings);

/* seats.c: a service's calls, from their arrival to their answer. */
void seats_call(struct service *s, const struct input *in, const Breaker__Call *call,
                struct out *out);
void seats_result(struct service *s, const Breaker__Result *result, struct out *out);
void seats_lost(struct service *s, struct out *out); /* The connection to the next service. */
void seats_wake(struct service *s, struct out *out);
nsec seats_deadline(const struct service *s);

/* guard.c: the breaker before the next service. */
extern const struct fsm_table breaker_machine;
bool guard_permits(struct service *s, struct seat *seat, struct out *out);
void guard_hears(struct service *s, struct seat *seat, Breaker__Outcome outcome, struct out *out);
void guard_wake(struct service *s, struct out *out);
/* Returns why the command is refused, or NULL. */
const char *guard_order(struct service *s, const struct input *in, struct out *out);
Breaker__BreakerView *guard_view(const struct service *s, struct out *out);

/* load.c */
void load_plan(struct service *s, struct out *out); /* As the settings say, from now on. */
void load_wake(struct service *s, struct out *out);
void load_result(struct service *s, node_id from, const Breaker__Result *result, struct out *out);
/* Returns why the command is refused, or NULL. */
const char *load_order(struct service *s, const struct input *in, struct out *out);
nsec load_deadline(const struct service *s);

static inline nsec earlier(nsec a, nsec b)
{
    return a < b ? a : b;
}

#endif
