/* What a protocol needs in order to describe its own incidents.
 *
 * The tracker opens an incident for every fault, repair and client request, and it knows which
 * nodes and links are out of service. A narrator reads its protocol's events, asks the tracker
 * which incident explains each of them, and adds a sentence there. docs/protocols.md
 * has a short example.
 *
 * A narrator reports only what the events show. It never looks at injected bugs. Recordings are
 * untrusted, so check a node number from a message with node_bit() before using it as an index. */
#ifndef ORRERY_INCIDENTS_NARRATOR_H
#define ORRERY_INCIDENTS_NARRATOR_H

#include "base/arena.h"
#include "cluster/faults.h"
#include "incidents/claims.h"
#include "incidents/condition.h"
#include "incidents/event_fields.h"
#include "timeline/roles.h"

#include <inttypes.h>

#define BODY(name)      ORRERY__EVENT__BODY_##name
#define VERB(name)      ORRERY__COMMAND__VERB_##name
#define MILLISECONDS(n) ((uint64_t)(n)*UINT64_C(1000000))

enum {
    TRACKED_TRACES_MAX = 128,
    TRACKED_INCIDENTS_MAX = 200,
    TRACKED_REQUESTS_MAX = 24,
    TRACKED_SETTINGS_MAX = 96,
    TRACKED_CHANGES_MAX = 16,
    /* Delay, jitter, loss, duplication, reordering, bandwidth, holds and faults of single types. */
    LINK_DEGRADATIONS = 8,
    ASK_SLOTS = 128,
    REQUEST_SLOTS = 1024,
    AWAITED_SLOTS = 4096,
};

struct excused_harm; /* Defined in check/check.h. */
struct suspicions;   /* Defined in check/suspicions.h. */

struct trace_handler {
    const ProtobufCMessageDescriptor *type;
    void (*handle)(struct tracker *t, const void *trace);
    /* An optional filter. If it returns false, the trace is not unpacked or handled. */
    bool (*wanted)(const struct tracker *t);
};

struct model_result {
    const char *verb; /* The command, "set" for a change of settings, or "*" for both. */
    const char *type; /* The full name of the event's type. */
    enum {
        RESULT_TREND,   /* The first and the latest event are shown. */
        RESULT_LIST,    /* Every event is shown, as far as there is room. */
        RESULT_WARNING, /* The work continues, so the event does not set the headline. */
        RESULT_FAILURE,
    } kind;
    enum {
        RESULT_AT_ONCE, /* The event counts only while the model is handling the command. */
        RESULT_ONGOING, /* It counts until the next command or setting. */
        RESULT_AT_END,  /* It counts once, even after other commands and settings. */
    } when;
};

/* The callbacks and options with which a protocol describes its incidents. All members are
 * optional. A narrator also receives the events of its protocol's clients. */
struct narrator {
    size_t state_size; /* The size of tracker.state, which is zero-initialized. */
    /* The handlers for the protocol's trace events. The array ends with an entry whose type is
     * NULL. */
    const struct trace_handler *traces;
    /* The settings that `outlook` takes into account, or that cannot make a request fail. After a
     * change to any other setting, a claim needs evidence. The list ends with NULL. */
    const char *const *modeled_settings;
    /* Called before a request that got an error reply is described. It may call request_explain().
     */
    void (*request_failed)(struct tracker *t, struct incident *x);
    /* Called for each of a node's events, except traces, views and timers. It runs very often, so
     * it must be fast. */
    void (*event)(struct tracker *t, const struct entry *e);
    /* Called when a member reports its state. Looking up another event invalidates `e`. */
    void (*view)(struct tracker *t, const struct entry *e);
    /* Called when a fault, repair or change takes effect, or when a request or command arrives. */
    void (*opened)(struct tracker *t, struct incident *x);
    /* Called when the incident `x` restarts or adds a node, before the node reports any event. */
    void (*spawned)(struct tracker *t, struct incident *x, uint32_t node);
    /* Writes the current status of the incident `x` into `o`. It is called for the latest fault,
     * repair or change, and for every fault that is still in effect. Calls happen at arbitrary
     * times, so it must change nothing but `o`. */
    void (*outlook)(const struct tracker *t, const struct incident *x, struct outlook *o);
    /* Returns the causes of the waits that make `outlook` claim that requests through `nodes` are
     * blocked. By default, each of those nodes waits for every member. */
    struct causes (*blockers)(const struct tracker *t, node_set nodes);
    /* True if the narrator calls request_open_incident() and request_record() itself. The
     * tracker then ignores the clients' Invoke and Complete events. */
    bool own_requests;
    bool own_arrows; /* The narrator chooses which messages to draw for requests and commands. */
    /* The protocol reacts to a lost connection, so connections are worth reporting. */
    bool watches_connections;
    /* A sentence about what an added node does, if it is not an ordinary member. */
    const char *added_node;
    bool keeps_removed_nodes; /* The other nodes treat a removed member as if it were down. */
    /* Requests have no timeout, and a message that dies with its recipient leaves no event. Any
     * crash thus ends the accounts of the requests in progress. */
    bool crash_ends_requests;
    /* Roles are proper names, such as "orders", so they are printed without "a" or "the". */
    bool roles_are_names;
    /* True if the run is a test that injects its own faults, which affect only the members. */
    bool injects_faults;
    /* What sentences call the only node of an AI module, such as "the model". */
    const char *model;
    /* The events that show the results of a model's commands. The list ends with an empty entry. */
    const struct model_result *results;
    /* Lists the problems that no single event reports, such as a message that can never be
     * delivered. Like `outlook`, it is called at arbitrary times and must change nothing. */
    void (*problems)(const struct tracker *t, struct derived_problems *into);
    /* Returns the faults behind a harm that the checker has just excused. The tracker describes the
     * harm in their incidents, unless the narrator has described the current event as a harm. */
    struct causes (*causes_of_harm)(const struct tracker *t, const struct excused_harm *harm);
    /* An error reply always follows from what the clients did, and never from a fault. */
    bool errors_are_routine;
};

/* The latest period during which one kind of fault affected a node, link, disk or clock. */
struct outage {
    uint32_t fault, repair; /* The IDs of the incidents that began and ended the outage. */
    bool active;
    uint64_t from_ns, to_ns;
    uint64_t delay_ns; /* The maximum delay that a degraded link or disk can add. */
};

struct tracked_link {
    struct event_ref heard; /* The latest receive event on this link. */
    /* The ID of the incident that will describe the next message on this link. */
    uint32_t watched_by;
    struct outage cut, degraded;
    uint64_t delay_ns, jitter_ns;
    struct outage visible; /* `degraded`, as the last command outside a sandbox's setup left it. */
    uint32_t visible_cut;  /* Likewise, the ID of the incident that cut the link, or 0. */
    bool filters;          /* A fault loses or delays some message types. */
    bool loses_all, loses_most, loses, throttles, reorders, holds;
    uint32_t degraded_by[LINK_DEGRADATIONS]; /* The incident that set each one, or 0. */
    bool delayed_by_fault; /* In a sandbox, `delay_ns` is otherwise its usual delay. */
};

struct tracked_node {
    uint32_t boot;
    node_set members;  /* The members that this incarnation has been told about. */
    node_set founders; /* The members that count toward a fixed quorum. */
    /* The ordinal of the input event that the node is handling, such as a received message. */
    uint64_t input;
    uint32_t input_from; /* The sender, if the current input is a message. */
    uint32_t serving;    /* The ID of the request or command that caused the current input, or 0. */
    uint32_t syncing; /* The ID of the request or command whose records are being synced, or 0. */
    /* A ring of the incident IDs of the `do` commands sent to the node. The node has not received
     * the latest `n_commands` of them yet. */
    uint32_t commands[TRACKED_INCIDENTS_MAX];
    uint32_t commands_sent, n_commands;
    uint32_t last_command;    /* The incident of the latest command that the node has received. */
    uint64_t early_receipt;   /* The number of a command whose receipt preceded it, or 0. */
    uint32_t pending;         /* The number of client requests that the node has not answered. */
    uint64_t client, request; /* The connection and number of the latest client request. */
    uint64_t last_do_ask;     /* The number of the latest request that a `do` command has made. */
    uint64_t started_ns;
    struct outage down, paused, disk, clock;
    uint32_t disk_error;         /* The disk fault behind the node's latest exit, or 0. */
    bool clock_was_ahead;        /* The direction of the latest clock fault. */
    node_set cut_from, cut_to;   /* The peers whose links to or from this node are cut. */
    uint32_t fault_on_all_links; /* The latest fault on its links to all nodes, even future ones. */
    struct roles roles;
    bool has_view;
    uint8_t handlers[TRACKED_TRACES_MAX];
};

struct tracked_request {
    uint32_t incident, node;
    uint32_t sender; /* The client's node, or 0 for an external client. */
    uint64_t client, number, started_ns;
    uint64_t input; /* The event in which the request arrived. */
    bool pending, reads;
    bool failed, declined; /* How it is counted in request_counts once it has ended. */
    bool ends_with_reply;  /* No Complete event will follow the reply. */
    bool
        infallible; /* The data cannot make this request fail, so a failure means unavailability. */
};

/* A request that was sent with the `ask` command, whose number it carries. */
struct tracked_ask {
    uint64_t number, sent_ns;
    struct event_ref received;
    uint32_t waiting; /* The incident that shows the request waiting for a paused node, or 0. */
    bool by_user, by_author, listed;
    struct phrase text;
};

/* How the latest requests of one operation have ended on one node. */
struct evidence {
    uint64_t success, failure;       /* The events in which they ended. */
    uint64_t success_ns, failure_ns; /* When they began. */
    uint64_t successes;              /* The successes since the failure or the last change. */
    bool slow;                       /* The failure was a success that took too long. */
};

struct setting_change {
    uint32_t field, incident;
    uint64_t before, after;
};

struct node_settings {
    const char *protocol;
    ProtobufCMessage *current, *initial;
    const char *unusual; /* A changed setting that is not in narrator.modeled_settings, or NULL. */
    bool helper_changed; /* A setting of one of the node's helper protocols has been changed. */
    uint32_t command;    /* The incident of the latest `set` command. */
    /* For each field number, the incident that changed it, and the one that is about to. A paused
     * node receives several commands at once. */
    uint32_t set_by[TRACKED_SETTINGS_MAX], requested_by[TRACKED_SETTINGS_MAX];
    struct setting_change changes[TRACKED_CHANGES_MAX]; /* The latest ones, oldest first. */
    size_t n_changes;
};

struct tracker {
    struct timeline *timeline;
    void *state;          /* The narrator's private state. */
    struct event_ref now; /* The current event. */
    node_set all;         /* Every node that has started and has not been removed. */
    node_set members; /* The nodes that run the narrator's protocol, as opposed to its clients. */
    node_set down, paused;
    /* The incident ID of the latest fault, repair or change that had any effect. */
    uint32_t latest;
    struct request_counts requests;
    uint32_t pending_requests;
    /* The run is a student's task, so sentences may describe symptoms but must not reveal the
     * bug. */
    bool in_task;
    bool in_lab_sandbox;
    struct tracked_node nodes[NODE_SET_SIZE];
    /* The state of each link, indexed by [sender][receiver]. Index 0 stands for the clients. */
    struct tracked_link links[NODE_SET_SIZE][NODE_SET_SIZE];
    struct suspicions *suspicions; /* It has already read the current event. */

    /* The remaining members are internal to the tracker. Narrators must not use them. */
    const struct narrator *narrator;
    node_set started, listed; /* The nodes that have started, and the members' peers. */
    uint32_t edition;
    node_set added;   /* The nodes that the user has added. */
    node_set bridges; /* Peers that connect members which do not know each other. */
    bool has_role_names;
    bool actor_unknown; /* The events do not tell a script's commands from the user's. */
    bool automatic;     /* The current command is neither the user's nor a step of an attempt. */
    bool automatic_breakpoint, authors_breakpoint;
    size_t automatic_commands, setup_commands;
    char role_names[NODE_SET_SIZE][INCIDENT_LABEL_SIZE];
    bool mixed, oversized, scripted, hides_bug, shutting_down, finished;
    struct faults faults;
    struct ledger ledger;
    struct outcomes outcomes;
    struct condition condition;                        /* As of the latest update for viewers. */
    struct incident *incidents[TRACKED_INCIDENTS_MAX]; /* Ordered by id. */
    size_t n_incidents;
    uint32_t last_id, adding, sends_to_examine;
    uint64_t discarded, revision, next_event, events_missing_ns;
    /* A filter for skipping unrelated receive events quickly. The slot `ordinal % AWAITED_SLOTS` is
     * set if an incident is tracking the message sent at that ordinal. */
    bool awaited[AWAITED_SLOTS];
    struct tracked_request open_requests[REQUEST_SLOTS];
    struct evidence evidence[NODE_SET_SIZE][OPERATION_COUNT];
    struct node_settings settings[NODE_SET_SIZE];
    struct stored_claim *claims;
    uint64_t latest_ns; /* When the latest fault, repair or change took effect. */
    bool ever_degraded, ever_succeeded, custom_timing, settings_changed;
    uint64_t listing_debt_ns;
    struct request_counts unlisted;
    struct tracked_ask asks[ASK_SLOTS];
    struct violations *violations;
    struct arena arena;
    struct buf event, summary;
};

/* Returns whether the incident `x` began or ended the outage. */
static inline bool outage_changed_by(const struct outage *o, const struct incident *x)
{
    return o->fault == x->id || o->repair == x->id;
}

static inline bool link_changed_by(const struct tracked_link *l, const struct incident *x)
{
    return outage_changed_by(&l->cut, x) || outage_changed_by(&l->degraded, x);
}

static inline node_set tracker_running(const struct tracker *t)
{
    return t->all & ~t->down & ~t->paused;
}

/* Returns whether the node has been running without a pause or a restart since `ns`. */
static inline bool tracker_has_run_since(const struct tracker *t, uint32_t node, uint64_t ns)
{
    const struct tracked_node *n = &t->nodes[node];
    return set_has(tracker_running(t), node) && n->paused.to_ns <= ns && n->started_ns <= ns;
}

static inline uint64_t tracker_since(const struct tracker *t, uint64_t ns)
{
    return t->now.ns > ns ? t->now.ns - ns : 0;
}

/* Returns the time `duration_ns` before the current event. */
static inline uint64_t tracker_ago(const struct tracker *t, uint64_t duration_ns)
{
    return tracker_since(t, duration_ns);
}

static inline int64_t tracker_clock_skew_ns(const struct tracker *t, uint32_t node)
{
    return set_has(t->all, node) ? t->faults.clocks[node - 1].skew_ns : 0;
}

/* Returns the ordinal of the input that led to the current event. The input is usually a received
 * message. */
static inline uint64_t tracker_input(const struct tracker *t)
{
    return t->nodes[t->now.node].input;
}

/* Returns whether that input has this kind of body, such as BODY(WAKE) for a timeout. */
bool tracker_input_is(const struct tracker *t, uint32_t body);
/* Returns the value of a node's integer, boolean or enum setting, or 0 if it has no such setting.
 * `key` is the field's name in the protocol's schema. */
uint64_t tracker_setting(const struct tracker *t, uint32_t node, const char *key);
/* The two functions below unpack a protobuf message, or return NULL if it is malformed. The result
 * is valid until the next event. */
const void *tracker_unpack(struct tracker *t, const ProtobufCMessageDescriptor *type,
                           struct bytes packed);
const void *tracker_unpack_message(struct tracker *t, const ProtobufCMessageDescriptor *type,
                                   const struct entry *send_or_receive);
node_set send_recipients(const struct entry *send);
/* Uses the timeline's sentence for `e` as the text of the step. */
void step_describe_event(struct tracker *t, struct incident_step *s, const struct entry *e);
/* Uses the timeline's sentence for the current event as a step and as the headline. */
struct incident_step *incident_conclude_with_event(struct tracker *t, struct incident *x,
                                                   const char *key, Orrery__Incident__State state);

/* An iterator over the messages that the members have sent recently. It reads the timeline again,
 * so use it once per incident and not once per event. */
struct past_send {
    const ProtobufCMessageDescriptor *type;
    size_t arena_used;
    struct event_ref event;
    node_set to;
    /* The decoded message, which is valid until the next call to past_sends_next(). */
    const void *message;
};
struct past_send past_sends_begin(struct tracker *t, uint64_t since_ns,
                                  const ProtobufCMessageDescriptor *type);
bool past_sends_next(struct tracker *t, struct past_send *s);

/* Returns the running nodes that can exchange messages with `node`, including `node` itself if it
 * is running. */
node_set tracker_reachable(const struct tracker *t, uint32_t node);

/* Each cause_of_*() function returns the incident that explains an observation, or NULL if none
 * does. If it has several causes (causes.h), this is the newest. */

/* Returns the fault that explains why `to` has heard nothing from `from` since `since_ns`. */
struct incident *cause_of_silence(const struct tracker *t, uint32_t from, uint32_t to,
                                  uint64_t since_ns);
/* Returns the latest fault that explains why `asker` has had no reply from `peers`. */
struct incident *cause_of_no_reply(const struct tracker *t, uint32_t asker, node_set peers,
                                   uint64_t since_ns);
/* Returns the `set` command that last changed `key` on the node, or any setting if `key` is NULL.
 */
struct incident *cause_of_setting(const struct tracker *t, uint32_t node, const char *key);
/* Returns the latest repair since `since_ns` that reconnected `node` with one of `peers`. */
struct incident *find_reconnecting_repair(const struct tracker *t, uint32_t node, node_set peers,
                                          uint64_t since_ns);

/* Opens an incident for a client request, or returns NULL if there are too many to list. */
struct incident *request_open_incident(struct tracker *t, const char *label);
/* Likewise, for work on behalf of a connection that may not have sent the node's latest request. */
struct incident *request_open_for_client(struct tracker *t, const char *label, uint64_t client);
/* Returns the incident of the client's oldest unanswered request to the current node, or NULL. */
struct incident *request_oldest_pending(const struct tracker *t, uint64_t client);
/* With `own_requests`, follows the request in the current Invoke event until its reply. Returns the
 * incident, or NULL. */
struct incident *request_follow_invoke(struct tracker *t);
/* Follows a Redis request for which the current node emits no Invoke event, until its reply. The
 * client is 0 for `do NODE ask`, whose requests need no `number`. Returns the incident, or NULL. */
struct incident *request_follow(struct tracker *t, uint64_t client, uint64_t number,
                                const char *text, unsigned operations);
/* Formats the value in a Reply event, as in "7", "no value" or "[a, b]". */
struct phrase request_format_reply(const struct entry *e);
/* request_describe_start() describes the arrival of a request such as "SET x 7", and
 * request_draw_reply() draws the reply. */
void request_describe_start(struct tracker *t, struct incident *x, const char *text, bool reads);
void request_draw_reply(struct tracker *t, struct incident *x, const char *answer);
/* Counts a finished request, and keeps it as evidence for claims about `operations` through `node`.
 * Pass no operations if the outcome says nothing about availability. `x` may be NULL. */
void request_record(struct tracker *t, struct incident *x, unsigned operations, uint32_t node,
                    uint64_t started_ns, Orrery__IncidentRequest__Outcome outcome);
/* Splits a client's request or a `do NODE ask` command into words. Returns their number, which is 0
 * for any other event. */
size_t request_parse(struct tracker *t, const struct entry *e, struct bytes *words, uint32_t max);
/* Stores why a request did not succeed, as a clause that can follow "because". `x` may be NULL. */
void request_explain(struct incident *x, const char *reason);
/* Describes the current node's error reply. `x` and `reason` may be NULL. */
void request_fail(struct tracker *t, struct incident *x, Orrery__IncidentRequest__Outcome outcome,
                  const char *reason);
/* Records whether an unacknowledged write took effect, and returns the step that should say why. */
struct incident_step *request_resolve(struct tracker *t, struct incident *x, bool took_effect);
/* Reports that the current node rejected a request after a wait. This opens an outcome,
 * and adds a step to the incident of its newest cause. `in_doubt` marks a write that may still take
 * effect, and `because` is the reason to display. */
void request_report_rejection(struct tracker *t, struct wait wait, bool writes, bool in_doubt,
                              const char *because);
/* Returns the latest fault, repair or change if it happened before `ns`, and otherwise NULL. */
struct incident *latest_action_if_before(const struct tracker *t, uint64_t ns);
/* Returns the request or command that caused the current event, or NULL. */
struct incident *current_request_incident(const struct tracker *t);

/* Returns whether a request has failed since `x` began, other than on its own merits. */
static inline bool requests_failed_since(const struct tracker *t, const struct incident *x)
{
    return t->requests.failed - t->requests.declined >
           x->requests_before.failed - x->requests_before.declined;
}
/* Appends how many client requests have succeeded and failed since the incident began, if any. */
void outlook_append_requests(const struct tracker *t, const struct incident *x, struct outlook *o);
/* Says why no node has reacted to `x`, if it is the latest action and none of its steps is a
 * reaction. `because` may be NULL. */
void outlook_explain_silence(const struct tracker *t, const struct incident *x, struct outlook *o,
                             const char *because);
/* Returns the state to display if the system works after `x`, such as tolerated or recovered. */
Orrery__Incident__State state_when_working(const struct incident *x);

#endif
