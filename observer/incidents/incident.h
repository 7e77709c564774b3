/* Builds incidents, which describe what a fault, repair or request caused. proto/incident.proto
 * explains the fields.
 *
 * Opening an incident may discard an old one, so keep IDs rather than pointers between events.
 * Steps, bands and messages beyond the limits below are left out. */
#ifndef ORRERY_INCIDENTS_INCIDENT_H
#define ORRERY_INCIDENTS_INCIDENT_H

#include "incident.pb-c.h"
#include "incidents/phrase.h"

#define KIND(name)     ORRERY__INCIDENT__KIND__##name
#define STATE(name)    ORRERY__INCIDENT__STATE__##name
#define BAND(name)     ORRERY__INCIDENT_BAND__STYLE__##name
#define EMPHASIS(name) ORRERY__INCIDENT_MESSAGE__EMPHASIS__##name
#define FACT(name)     ORRERY__INCIDENT_STEP__FACT__##name
#define OUTCOME(name)  ORRERY__INCIDENT_REQUEST__OUTCOME__##name
#define EFFECT(name)   ORRERY__INCIDENT_REQUEST__EFFECT__##name
#define FORMAT(at)     __attribute__((format(printf, (at), (at) + 1)))

enum {
    INCIDENT_STEPS_MAX = 25,  /* The maximum number of steps that an incident stores. */
    INCIDENT_HARMS_MAX = 3,   /* This many of those slots are reserved for harmful effects. */
    INCIDENT_STEPS_SHOWN = 6, /* Only this many of the most important steps are sent to viewers. */
    INCIDENT_BANDS_MAX = 32,
    INCIDENT_ARROWS_MAX = 64,
    INCIDENT_ACTIONS_MAX = 4,
    INCIDENT_CLAIMS_MAX = 12,
    INCIDENT_SENTENCE_SIZE = 480,
    INCIDENT_LABEL_SIZE = 56,
    INCIDENT_CLIENT_LANE = 65536,
};

struct causes;
struct tracker;

/* A reference to an event. The ordinal is 0 if there is none. */
struct event_ref {
    uint64_t ordinal;
    uint64_t ns;
    uint32_t node;
};

/* One sentence of an incident's description. It may summarize similar events on several nodes. */
struct incident_step {
    const char *key; /* A string literal that identifies the step within its incident. */
    struct event_ref first;
    uint64_t last_ns;
    uint32_t count; /* The number of events that the step summarizes. */
    node_set nodes; /* The nodes on which the events happened. */
    /* A protocol's narrator may store anything in `about` and `total`. Usually they hold the peers
     * and the count that the sentence mentions. */
    node_set about;
    uint64_t total;
    bool minor;    /* If there are too many steps to show, minor steps are omitted first. */
    bool major;    /* Major steps are omitted last. */
    bool harm;     /* Set by step_add_harm(). */
    bool reaction; /* The step shows that a node has reacted to the incident. */
    /* What the sentence asserts, as data. See step_assert(). */
    Orrery__IncidentStep__Fact fact;
    node_set subjects;
    uint64_t index, term;
    bool provisional; /* The step is hidden once the incident has a result. */
    const char *mark;
    /* The step's text. If it is empty, the step is not displayed. */
    char sentence[INCIDENT_SENTENCE_SIZE];
};

struct incident_band {
    uint32_t node;
    uint64_t from_ns, to_ns;
    Orrery__IncidentBand__Style style;
    bool faint;
    char label[INCIDENT_LABEL_SIZE];
};

struct incident_arrow {
    uint32_t category; /* The message's category, as defined in registry/wording.h. */
    struct event_ref sent, ended;
    uint32_t to;
    uint32_t repeats;
    const char *step;
    Orrery__IncidentMessage__Fate fate;
    Orrery__IncidentMessage__Emphasis emphasis;
    char label[INCIDENT_LABEL_SIZE], name[INCIDENT_LABEL_SIZE];
};

struct stored_claim {
    node_set nodes;
    uint64_t partitions, evidence;
    unsigned operations;
    Orrery__IncidentClaim__Verdict verdict;
    bool tolerable;
    struct clause reason;
};

/* An incident's current status, with the actions that the user could take next. */
struct outlook {
    Orrery__Incident__State state;
    char headline[INCIDENT_SENTENCE_SIZE];
    char waiting[INCIDENT_SENTENCE_SIZE];
    struct {
        struct phrase label, command;
    } actions[INCIDENT_ACTIONS_MAX];
    size_t n_actions;
    /* Room for INCIDENT_CLAIMS_MAX claims, which are valid until the next status is computed. */
    struct stored_claim *claims;
    size_t n_claims;
    size_t claims_length; /* The claims end after this many bytes of `waiting`. */
    bool doubted;         /* The status already says why the protocol's rules are not enough. */
};

struct request_counts {
    uint64_t succeeded, failed;
    /* The failures that no fault explains, such as an increment of a key that holds text. */
    uint64_t declined;
};

struct incident {
    uint32_t id;
    Orrery__Incident__Kind kind;
    Orrery__Command__VerbCase verb; /* The command that opened the incident, or 0. */
    const char *label;
    struct event_ref root;
    node_set nodes;
    struct clause action; /* What the command did, as in "n1 was isolated". */
    struct outlook outlook;
    /* The incident's status at the moment when the next fault, repair or change began. A result
     * that arrives later overrides it. */
    struct outlook last_outlook;
    bool has_last_outlook;
    /* The worst harm so far. Its headline takes precedence over every other one. */
    Orrery__IncidentStep__Fact harm;
    char harm_headline[INCIDENT_SENTENCE_SIZE];
    bool blocked_before; /* Some work was already blocked when this incident began. */
    bool delays;         /* The fault makes links slow or lossy. */
    bool loses_packets;
    bool caused_failure; /* It has been a cause of failed or blocked work. */
    bool was_decisive;   /* It has been the newest cause of such work. */
    bool caused_loss;    /* It has been a cause of a loss that any incident describes. */
    bool saw_harm;       /* A guarantee was broken meanwhile, although this may not be the cause. */
    struct causes *loss_causes; /* The causes of the loss that this incident describes, or NULL. */
    /* True once the headline describes the incident's outcome instead of its cause. */
    bool has_result;
    /* If true, the generic steps about the network are omitted, because the protocol's narrator
     * writes its own. */
    bool own_steps;
    bool own_losses; /* If true, the generic step about undelivered messages is omitted. */
    bool background; /* Viewers never select this incident automatically. */
    bool hidden;     /* The incident is not sent to viewers. */
    bool by_user;
    bool by_author;   /* That user is the author of the link that this run replays. */
    uint32_t outages; /* The number of outages caused by this incident that are still active. */
    int periods; /* Likewise, its periods in the ledger, which a later fault does not take over. */
    uint32_t repaired_by; /* The ID of the repair that ended this incident's last outage. */
    bool
        in_force; /* The `do` command has changed a node's behavior, and nothing has undone that. */
    bool splits;  /* The fault is a partition that separates `nodes` from all other members. */
    bool asks;    /* The command was `do NODE ask`, which acts as a client request. */
    uint64_t command_number; /* The number of a `do` command, or 0 if it has none. */
    struct phrase order;     /* The verb of a `do` command. */
    struct phrase request;   /* The request as text, such as "SET x 7". */
    struct phrase answer;    /* The value in its reply, unless that is just OK. */
    bool reads;              /* The request changes nothing. */
    bool outlives_node;      /* Other nodes will finish the request if its node goes down. */
    bool survives_crashes;   /* The request is exempt from narrator.crash_ends_requests. */
    uint64_t queued_ns; /* How long the request waited for a paused node before the root event. */
    struct request_counts requests_before;
    unsigned operations; /* The request's operation, such as OP(WRITE). */
    Orrery__IncidentRequest__Outcome outcome;
    Orrery__IncidentRequest__Effect effect;
    struct clause reason; /* Why the request did not succeed. */
    bool declined;        /* The request failed on its merits, so no repair would help. */
    bool quotes_error;    /* The reason is the text of the node's error reply. */

    /* The incident's steps. The array has one extra slot, which absorbs writes to steps beyond the
     * limit. */
    struct incident_step steps[INCIDENT_STEPS_MAX + 1];
    struct incident_band bands[INCIDENT_BANDS_MAX + 1];
    struct incident_arrow arrows[INCIDENT_ARROWS_MAX];
    size_t n_steps, n_bands, n_arrows;
    bool arrows_pending; /* Some of the incident's messages may still arrive. */

    bool changed; /* The incident has changed since it was last serialized into `packed`. */
    struct buf packed;
    /* A checker's account of a violation (check/account.h), as a packed Incident. Its fields are
     * merged into the message that viewers receive. */
    struct buf account;
    uint64_t revision;
};

/* Opens an incident that starts at the current event. `label` must be a string literal. */
struct incident *incident_open(struct tracker *t, Orrery__Incident__Kind kind, const char *label);
/* Returns the incident with this ID, or NULL if it has been discarded. */
struct incident *incident_get(const struct tracker *t, uint32_t id);
uint32_t incident_id(const struct incident *x); /* Returns 0 if `x` is NULL. */
/* Returns the incident that was opened later. Either may be NULL. */
struct incident *incident_later(struct incident *a, struct incident *b);
uint64_t incident_age(const struct tracker *t, const struct incident *x);
/* Sets the state and the headline. */
void incident_result(struct incident *x, Orrery__Incident__State state, const char *format, ...)
    FORMAT(3);

/* Adds an event to the step with this key, and creates the step if necessary. The command that
 * opened an incident is the step "root". */
struct incident_step *step_add_event(struct incident *x, const char *key, struct event_ref event);
/* Returns a key for an incident that has one step for each node. */
const char *step_key_of_node(uint32_t node);
/* Like step_add_event(), but first discards the step's earlier contents. */
struct incident_step *step_replace(struct incident *x, const char *key, struct event_ref event);
/* Like step_add_event(), for an event that shows a node reacting to the incident. */
struct incident_step *step_add_reaction(struct incident *x, const char *key,
                                        struct event_ref event);
bool incident_has_reaction(const struct incident *x);
/* Adds the current event to a step about a lost write, a stale read or a running node that was
 * declared dead. Such a step is always shown, unless the user is looking for a hidden bug. */
struct incident_step *step_add_harm(const struct tracker *t, struct incident *x, const char *key,
                                    Orrery__IncidentStep__Fact fact, node_set subjects);
/* Sets the headline for the result of step_add_harm(), unless something worse has happened. */
void incident_harm_headline(struct incident *x, const struct incident_step *s, const char *format,
                            ...) FORMAT(3);
/* Records what the step asserts, adds to the nodes that this is about, and returns `s`. */
struct incident_step *step_assert(struct incident_step *s, Orrery__IncidentStep__Fact fact,
                                  node_set subjects);
/* Removes the step if it exists. This invalidates pointers to the incident's other steps. */
void step_remove(struct incident *x, const char *key);
/* Returns the step and marks the incident as changed. Returns NULL if no step has this key. */
struct incident_step *step_find_for_update(struct incident *x, const char *key);
/* Returns the step with this key, or NULL. */
const struct incident_step *step_find(const struct incident *x, const char *key);
/* Returns the names of the peers in `s->about`. If the step's nodes did not all report the same
 * peers, this returns words such as "one or both of n1 and n2". */
struct phrase step_format_peers(const struct tracker *t, const struct incident_step *s);
void step_say(struct incident_step *s, const char *format, ...) FORMAT(2);
void step_append(struct incident_step *s, const char *format, ...) FORMAT(2);

/* Adds or replaces a band, which highlights a time span on a node's lane in the diagram. Pass node
 * 0 for a measured duration that belongs to no node. If `to_ns` is 0, the band lasts until
 * band_end() is called or the node goes down. */
struct incident_band *band_set(struct incident *x, uint32_t node, Orrery__IncidentBand__Style style,
                               uint64_t from_ns, uint64_t to_ns, const char *label);
/* Starts another period of a band that has ended. The earlier one stays if there is room. */
void band_resume(struct incident *x, uint32_t node, Orrery__IncidentBand__Style style, uint64_t ns);
void band_end(struct incident *x, uint32_t node, Orrery__IncidentBand__Style style, uint64_t ns);
void band_end_everywhere(struct tracker *t, uint32_t node, Orrery__IncidentBand__Style style);

struct arrow_style {
    const char *step;  /* The key of the step that the message belongs to, or NULL. */
    const char *label; /* The arrow's label, or NULL to use the message's display name. */
    Orrery__IncidentMessage__Emphasis emphasis;
    node_set only; /* The recipients to draw arrows to. An empty set means all recipients. */
    /* If a similar arrow exists, increment its count instead of adding another. */
    bool count_repeats;
};

/* Adds a message to the sequence diagram and tracks its delivery. If the message is already there,
 * only its style changes. `event` must be the ordinal of a send, receive or drop that has already
 * been read, or the call does nothing. */
void arrow_add(struct tracker *t, struct incident *x, uint64_t event, struct arrow_style style);
#define ARROW(t, x, event, ...) arrow_add((t), (x), (event), (struct arrow_style){__VA_ARGS__})

/* Sets the state, and the line that says whether the system works or what it is waiting for. */
void outlook_say(struct outlook *o, Orrery__Incident__State state, const char *format, ...)
    FORMAT(3);
void outlook_append(struct outlook *o, const char *format, ...) FORMAT(2);
void outlook_set_headline(struct outlook *o, const char *format, ...) FORMAT(2);
void outlook_suggest(struct outlook *o, const char *label, const char *command);

#endif
