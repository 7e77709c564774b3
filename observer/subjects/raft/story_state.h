/* What the story of an editable Raft run knows. story.c follows the servers and draws their lanes,
 * story_arrows.c draws their messages, and story_verdict.c reads the verdict from the same state.
 *
 * A request such as SET ticket Amy NX is a claim, and the first claim in a log buys the item. */
#ifndef ORRERY_RAFT_STORY_STATE_H
#define ORRERY_RAFT_STORY_STATE_H

#include "raft.pb-c.h"
#include "sim/edit/story.h"

/* An entry also stands for the log that ends with it, and NULL for an empty log. */
struct tale_entry {
    const struct tale_entry *previous;
    uint64_t index, term;
    const char *label; /* NULL if the entry only sets up the cluster, and is not drawn. */
    unsigned position; /* The index that the picture shows, which skips those entries. */
    const Edit__Request *request; /* Or NULL. */
    double appended_at;
};

enum tale_role { TALE_FOLLOWER, TALE_PRE_CANDIDATE, TALE_CANDIDATE, TALE_LEADER };

struct tale_follower { /* What a leader knows about a follower. */
    uint64_t next, match, sent;
    bool is_greeted;
};

struct tale_call { /* One of the figure's requests, as a server has received it. */
    const Edit__Request *request;
    uint32_t node;
    /* A read of the item is stale if it misses a sale that was acknowledged before it began. */
    bool reads_item, is_after_sale, is_stale;
    const char *result; /* Of such a read, or NULL until it is answered. */
};

struct tale_server {
    enum tale_role role;
    uint64_t term, commit;
    uint32_t vote;
    const struct tale_entry *log, *log_before_deletion;
    uint64_t promised_term; /* The latest vote that it has granted, even if it has forgotten it. */
    uint32_t promised_to;
    double timer_from, timer_ms, asked_at, promised_at, elected_at;
    struct story_message *received; /* The latest message. */
    struct story_message *refused;  /* The latest AppendEntries from an older term. */
    uint64_t unconfirmed;           /* The index of a drawn entry that still needs its OK, or 0. */
    bool has_changed;
    struct tale_follower followers[FIGURE_LANES_MAX + 1];
    struct tale_call *waiting[PLAN_REQUESTS_MAX + 1]; /* A ring, by the request's number. */
};

struct tale_moment { /* `node` is 0 if it never came. */
    uint32_t node, other;
    double at;
    uint64_t term;
    const struct tale_entry *entry;
    bool is_unelected; /* A leader has taken over without the votes of a majority. */
};

struct tale_commit {
    struct tale_moment first;
    uint32_t holders;  /* The set of servers that stored the entry at that moment. */
    uint32_t heir;     /* A later leader that was the next server to know it as committed. */
    bool is_inherited; /* It was committed without an entry from the leader's own term. */
    bool is_shared;    /* Another server knows it as committed. */
};

struct tale {
    struct story_run *run;
    const char *item; /* The key that the figure's requests claim, or NULL. */
    bool is_leaderless;
    uint64_t setup_end;
    struct tale_server servers[FIGURE_LANES_MAX + 1];
    struct tale_moment *elections, *on_majority;
    struct tale_commit *commits;
    size_t n_elections, n_on_majority, n_commits, n_depositions;
    const Edit__Request *first_sale; /* The first claim that was committed, or NULL. */
    bool has_rival_sale;             /* A committed log has begun with another claim. */
    uint32_t told_yes, told_no;      /* Sets of the figure's requests. */
    /* The first of each kind in the picture. `other` is the candidate, or the message's sender. */
    struct tale_moment second_vote, forgetting, refusal, rejection, deposition, failed_pre_vote;
    struct tale_moment split_vote;
    /* If any request reads the item, the verdict is about the first stale read, or the last read.
     */
    const struct tale_call *read;
};

/* NOLINTNEXTLINE(bugprone-macro-parentheses) */
#define TALE_EACH_NODE(t, node) for (uint32_t node = 1; node <= (t)->run->figure->n_lanes; node++)

/* story.c */
struct tale_entry tale_read_entry(const struct tale *t, ProtobufCBinaryData packed, uint64_t index);
const Edit__Request *tale_request_of(const struct tale *t, ProtobufCBinaryData command);
const char *tale_client(const Edit__Request *request);
enum tone tale_tone(const struct tale *t, const Edit__Request *request);
uint32_t tale_request_bit(const struct tale *t, const Edit__Request *request);
const struct tale_entry *tale_prefix(const struct tale_entry *log, uint64_t index);
unsigned tale_position(const struct tale_entry *log, uint64_t index);
bool tale_log_has(const struct tale_entry *log, const struct tale_entry *entry);
struct tale_commit *tale_commit_of(const struct tale *t, const struct tale_entry *entry);
bool tale_is_majority(const struct tale *t, uint32_t nodes);
void tale_note_first(struct tale_moment *first, const struct story_event *e, uint32_t other,
                     uint64_t term);

/* story_arrows.c */
const char *tale_identify(const struct story_message *m, struct arena *pool);
void tale_draw_message(struct tale *t, const struct story_event *e);
/* Labels the message that the server is handling, unless it already stands out. */
void tale_stress_cause(struct tale *t, const struct story_event *e, enum tone tone,
                       const char *label);
void tale_thin_arrows(const struct tale *t);

/* story_verdict.c */
void tale_conclude(const struct tale *t);

#endif
