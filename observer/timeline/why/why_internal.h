/* Declarations shared by the files that implement `orrery why` (see why.h). A function that "adds"
 * an event appends it to why_search.found, from which the explanation is selected. */
#ifndef ORRERY_TIMELINE_WHY_INTERNAL_H
#define ORRERY_TIMELINE_WHY_INTERNAL_H

#include "timeline/inside.h"
#include "timeline/state_meaning.h"
#include "timeline/why/why.h"

enum {
    WHY_FOUND_MAX = 32,
    WHY_NODES_MAX = 8, /* A sentence names at most this many nodes. */
    /* The work limit of one search. Reading an event within WHY_NEAR ordinals of the previous one
     * costs 1. */
    WHY_COST_MAX = 24000,
    /* The cost of reading a more distant event, which may require loading another chunk of the
     * recording. */
    WHY_COST_FAR = 300,
    WHY_NEAR = 1000,
    /* If a timer fires more than this many nanoseconds late, its node may have been paused. */
    WHY_LATE_NS = 20000000,
    WHY_GROUPS_MAX = 16,
    WHY_GROUP_MAX = 8,
    /* Only nodes numbered below this limit can have a label. The others are shown by their IDs. */
    WHY_LABELS_MAX = 64,
};

/* The kinds of turning point, from least to most important. An explanation has at most one of
 * each. */
enum why_kind {
    WHY_NOTHING,
    WHY_TIMER,
    WHY_RECEIVED,
    WHY_SYNCED,
    WHY_WROTE,
    WHY_PROTOCOL_EVENT, /* Any other event that a protocol emits. */
    WHY_BEGAN,
    /* An indirect cause, such as a lost record or the request that used up the capacity. */
    WHY_RELATED,
    WHY_CANDIDACY, /* A node started an election. */
    WHY_SILENCE,
    WHY_QUORUM,
    WHY_ELECTED,
    WHY_CLIENT,
    WHY_ROOT, /* The root cause: a fault, a command or a gap in the events. */
    WHY_EVENT,
};

struct why_nodes {
    uint32_t all[WHY_NODES_MAX];
    uint32_t n; /* The total number of nodes. `all` holds only the first WHY_NODES_MAX. */
};

/* Facts about a protocol event, read from fields with conventional names such as `term`. */
struct why_facts {
    char name[64];      /* The name of the event's type in words, such as "stepped down". */
    uint64_t silent_ns; /* How long the node waited for a message. */
    uint64_t limit_ns;  /* The timeout that was exceeded, or 0. */
    uint32_t silent;    /* The node from which no message arrived, or 0 if it is unknown. */
    /* The name of the event's field that `silent` was read from, such as "leader". */
    char silent_field[16];
    /* 1 if the peer is suspected, 0 if it is trusted, or -1 if the event does not say. */
    int suspected;
    /* 1 if the candidate `asker` got the vote, 0 if it did not, or -1 if the event is not a
     * vote. */
    int granted;
    uint32_t asker;
    struct why_nodes yes, no;
    uint32_t from; /* The node that triggered the event. */
    uint64_t term;
    uint64_t index;  /* The index of the log entry that the event is about, or 0. */
    uint64_t number; /* A count that the event reports, such as the 14 in "14 requests". */
    /* The name of the field that `number` was read from, or "" if the event has no count. */
    char number_field[16];
    char outcome[24]; /* The outcome in words, such as "refused". */
    char reason[40];  /* The reason in words, such as "log behind". */
    bool full; /* True if the event reports that a limit, such as a rate limit, has been reached. */
    uint64_t retry_ns; /* The time until the limit allows another request, or 0. */
};
void why_read_facts(struct timeline *t, const struct entry *e, struct why_facts *f);

/* One step of a node: an input and its effects. Events are stored as ordinals, with 0 for none. */
struct why_step {
    uint32_t node, boot;
    uint64_t ns;
    /* The event that began the step. Its ordinal is 0 if it was not recorded. Reading another event
     * may invalidate its payload. */
    struct entry input;
    uint64_t earliest; /* The earliest event of the step that the search has read. */
    bool has_gap;      /* True if events are missing in the step or just before it. */

    uint64_t role; /* The event in which the node's own state changed. */
    char from_state[24], to_state[24];
    Orrery__Means from_meaning, to_meaning;
    uint64_t silence; /* The event that reported a timeout. */
    uint64_t heard;   /* The event that reported that a silent peer was heard from again. */
    struct why_facts silent;
    uint64_t quorum;
    struct why_facts votes;
    /* The first protocol event that describes an action, apart from timeouts and quorums. */
    uint64_t action;
    uint64_t term;
    char reason[40];      /* The reason for the action, such as "higher term". */
    uint32_t from;        /* The node that triggered the action, or 0. */
    uint64_t append;      /* The step's last Append event. */
    uint64_t first, last; /* The range of log sequence numbers that the step appended. */
    uint32_t log;         /* The log that the step appended to. */
};

struct why_found {
    struct why_turn turn;
    enum why_kind kind;
};

struct why_search {
    struct timeline *t;
    const struct landmarks *marks;
    const struct why_source *source;
    struct why_faults faults;
    bool has_outcome; /* The search has reached an outcome, so `faults` is final even if empty. */
    uint32_t cost;
    uint64_t at; /* The ordinal of the event that was read most recently. */
    /* The event to explain. Reading another event may invalidate its payload. */
    struct entry target;
    /* An event to leave out because the sentence for `target` already describes it, or 0. */
    uint64_t covered;
    uint64_t client; /* The ordinal of the client request that `target` answers, or 0. */
    uint64_t record; /* The sequence number of the log record being traced, or 0. */
    bool timed;      /* True if the explanation should state the time since the fault. */
    bool unknown;    /* True if the search ended without finding a recorded cause. */
    struct why_found found[WHY_FOUND_MAX];
    size_t n;
    struct why_turn discarded; /* Scratch space for a turning point that will not be shown. */
    char invalid_rule[WHY_DETAIL_MAX]; /* As in struct why. */
    /* Each node's display name, such as "database", or "" if it has none. */
    char labels[WHY_LABELS_MAX][24];
};

/* Consecutive events that match the same rule, newest first. */
struct why_group {
    const struct reason *row;
    /* The group's newest event. Its fields fill in the placeholders of the rule's sentence. */
    uint64_t event;
    uint64_t shown_event; /* The event that the explanation lists for this group. */
    uint32_t nodes[WHY_GROUP_MAX];
    /* The total number of events. `nodes` holds the nodes of only the first WHY_GROUP_MAX. */
    uint32_t n;
};

struct why_reasons {
    struct why_group groups[WHY_GROUPS_MAX];
    size_t n;
    /* The event from which the search continues without the protocol's rules, or 0. */
    uint64_t rest;
    bool last_has_rule; /* True if the oldest event that the search reached matched a rule. */
};

/* Reads an event into `e`, which is valid until the next read. Returns false if the event is
 * missing or the search has exceeded WHY_COST_MAX. */
bool why_read_event(struct why_search *w, uint64_t ordinal, struct entry *e);
struct why_turn *why_add_turning_point(struct why_search *w, enum why_kind kind,
                                       const struct entry *e);
/* Returns the latest landmark event of type `body` in the lane before the ordinal `before`, or
 * 0. */
uint64_t why_find_landmark(const struct why_search *w, uint32_t lane, uint32_t body,
                           uint64_t before);

/* Adds the cause of a step's input. Returns the event at which the search continues, or 0. */
uint64_t why_trace_step_input(struct why_search *w, const struct why_step *s);
/* Adds the start of the process that emitted `e`, and the exit of the node's previous process. */
void why_explain_start(struct why_search *w, const struct entry *e);
/* Adds the client request that `reply` answers to the explanation. */
void why_explain_reply(struct why_search *w, const struct entry *reply);
/* Adds the first unsynced record that a power failure lost, and the request that wrote it. */
void why_explain_lost_write(struct why_search *w, uint32_t node, uint64_t end);
/* Adds the fault that caused a dropped message to the explanation. */
void why_explain_drop(struct why_search *w, const struct entry *drop);
/* Explains a log truncation by adding the event that wrote the first deleted record. */
void why_explain_truncation(struct why_search *w, const struct entry *truncate);
/* Explains a rejected request by adding the earlier request that used up the capacity. */
void why_explain_rejection(struct why_search *w, const struct entry *refusal);
/* Handles a step whose input is missing. Adds the gap in the recorded events, or marks the cause as
 * unknown. */
void why_explain_gap(struct why_search *w, const struct why_step *s);

/* Returns the event in which the node became the leader, or 0 if it is not the leader. */
uint64_t why_find_election_win(struct why_search *w, uint32_t node, const struct entry *before);

/* Like why_trace_step_input(), for a step whose input is a line that a user's program printed. */
uint64_t why_trace_program_output(struct why_search *w, const struct why_step *s);

/* Reads the step that contains `e` into `s`. Events after `e` are included only if `whole` is
 * set. */
void why_read_step(struct why_search *w, const struct entry *e, bool whole, struct why_step *s);

/* If `e` is the first outcome that the search reaches, takes its faults. */
void why_take_outcome(struct why_search *w, const struct entry *e, bool whole_step);
/* Returns a wait of the node of `end` for a reply from `peer`. */
struct why_wait why_wait_until(const struct entry *end, uint32_t peer, uint64_t waited_ns);
/* Takes the faults of a wait, unless the search has its faults. Returns whether there are any. */
bool why_explain_wait(struct why_search *w, struct why_wait wait);
/* Likewise, for a node that heard nothing from `from`, or from its last leader if that is 0. */
bool why_explain_silence(struct why_search *w, uint32_t from, uint64_t silent_ns,
                         const struct entry *end);
/* Inserts a turn for each of the search's faults that precedes the event `before`. */
void why_insert_faults(struct why_search *w, uint64_t before, struct why *why);
/* Returns the latest leader before `ns` other than `excluded`, or 0 if there was none. */
uint32_t why_last_leader(const struct why_search *w, uint32_t excluded, uint64_t ns);
/* Adds the repair that let messages from node `from` reach the node of `end` again. */
bool why_explain_recovery(struct why_search *w, uint32_t from, uint64_t silent_ns,
                          const struct entry *end);
/* Describes an exit, a restart or a command. */
void why_describe_fault(struct why_search *w, const struct entry *e, struct why_turn *turn);

/* If the node was the leader just before `ns`, says so in `turn->detail` and returns true. */
bool why_describe_leadership(struct why_search *w, uint32_t node, uint64_t ns,
                             struct why_turn *turn);

size_t why_count_landmarks_before(const struct landmarks *m, uint64_t ordinal);

/* Traces the causes of `asked` with the protocol's rules (reason.h), and collects them in `all`.
 * `all` stays empty if no rule matches. */
void why_trace_causes_by_rules(struct why_search *w, const struct entry *asked,
                               struct why_reasons *all);
void why_describe_rules(struct why_search *w, const struct why_reasons *all, struct why *into);
/* Returns whether one of the protocol's rules (reason.h) provides a sentence for the event. */
bool why_has_explaining_rule(struct why_search *w, const struct entry *e);

/* Returns whether a rule marks the event as a failure that involves `node` (0 for any node). */
bool why_shows_failure(struct why_search *w, const struct entry *e, uint32_t node);

/* The functions below are defined in why_fields.c. */
/* Returns the value of the event's numeric field `name`, or 0 if the field does not exist. */
uint64_t why_number_field(struct timeline *t, const struct entry *e, const char *name);
/* Returns the node whose number or name is in the event's field `name`, or the first node of a
 * list. Returns 0 if there is none, or if several nodes have that name. */
uint32_t why_node_field(const struct why_search *w, const struct entry *e, const char *name);
/* Appends the pattern to `into`, replacing each $field with that field's value in `e`. Returns
 * false if a field is missing or its value cannot be written in a pattern. */
bool why_expand_pattern(struct timeline *t, const struct entry *e, struct bytes pattern,
                        struct buf *into);
void why_expand_sentence(const struct why_search *w, const struct entry *e,
                         const struct why_group *g, const char *sentence, char *into, size_t size);
/* Writes the value of the field `name` as text, or an empty string if the field does not exist. */
void why_format_field(const struct schema_type *type, struct bytes body, const char *name,
                      char *into, size_t size);
/* Appends the node numbers in the repeated field `name`, packed or unpacked, to `nodes`. */
void why_read_node_list(const struct schema_type *type, struct bytes body, const char *name,
                        struct why_nodes *nodes);

/* The functions below are defined in why_words.c. */
/* Like snprintf(), but truncates at a character boundary and adds an ellipsis. */
void why_format(char *into, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void why_format_duration(uint64_t ns, char into[24]);
/* Returns the node's display name, such as "database", or its ID if it has none. */
const char *why_node_name(const struct why_search *w, uint32_t node);
/* Writes the names of all nodes except `excluded` as a list, such as "n1, n3 and n4". */
void why_format_nodes(const struct why_search *w, const struct why_nodes *nodes, uint32_t excluded,
                      char *into, size_t size);
void why_describe_event(struct why_search *w, const struct entry *e, const struct why_step *s,
                        struct why_turn *turn);
void why_describe_silence(struct why_search *w, const struct why_step *s, struct why_turn *turn);
void why_describe_renewed_contact(struct why_search *w, const struct why_step *s,
                                  struct why_turn *turn);
bool why_is_candidate(const struct why_step *s);
void why_describe_role(struct why_search *w, const struct why_step *s, struct why_turn *turn);
void why_describe_quorum(struct why_search *w, const struct why_step *s, struct why_turn *turn);

/* Returns whether the event has every $field that the pattern names. */
bool why_has_fields(struct timeline *t, const struct entry *e, struct bytes pattern);
/* Returns how long the wait that ends in `e` lasted, or 0 if the event does not say. */
uint64_t why_waited_ns(struct why_search *w, const struct entry *e);
/* Returns the latest match before the event `ordinal`, whose fields fill in the pattern, or 0. */
uint64_t why_find_pattern(struct why_search *w, struct bytes pattern, uint64_t ordinal);

#endif
