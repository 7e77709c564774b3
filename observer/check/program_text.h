/* Reads the JSON that a user's program reports and exchanges with its clients, and puts it into
 * words. The JSON is untrusted, so all resulting text is shortened and free of control characters.
 */
#ifndef ORRERY_CHECK_PROGRAM_TEXT_H
#define ORRERY_CHECK_PROGRAM_TEXT_H

#include "timeline/timeline.h"

/* The events that the Raft and two-phase commit assignments define. */
enum program_event_kind {
    PROGRAM_OTHER, /* The event is the program's own, or it lacks a required field. */
    PROGRAM_VOTED,
    PROGRAM_ELECTED,
    PROGRAM_ROLE,
    PROGRAM_COMMITTED,
    PROGRAM_APPLIED,
    PROGRAM_STORED,
    PROGRAM_RECOVERED,
    PROGRAM_TXN_PREPARED,
    PROGRAM_TXN_COMMITTED,
    PROGRAM_TXN_ABORTED,
};

/* A short string that is returned by value. */
struct program_text {
    char text[200];
};

/* One `@event` line. A number that the event does not have is -1. */
struct program_event {
    enum program_event_kind kind;
    int64_t term, index, entry_term, txn;
    struct program_text name; /* The candidate of a vote, or the new role. */
};

void program_event_parse(struct bytes json, struct program_event *into);
/* Parses `e` if it is a reported event. With `roles_only`, it quickly skips the events that say
 * nothing about an election. */
bool program_event_of(struct timeline *t, const struct entry *e, bool roles_only,
                      struct program_event *into);
/* Returns whether the event shows that its node no longer leads `term`. */
bool program_event_ends_term(const struct program_event *event, int64_t term);
/* Appends a sentence such as "n3 voted for n1 in term 2", without a period. */
void program_event_describe(const char *node, struct bytes json, struct buf *into);

/* Describes a client's request as an infinitive, such as "write 3 to key 0". */
struct program_text program_request_text(struct bytes json);
/* Returns a short label for a request, such as "write 3". */
struct program_text program_request_label(struct bytes json);
/* Describes what a successful reply returned, or returns "" if it is only an acknowledgment. */
struct program_text program_reply_text(struct bytes json);
/* Lists the fields of any message, as in "term = 3, granted = true". */
struct program_text program_message_text(struct bytes json);
/* Describes one member of a JSON object, or returns "" if it is missing. */
struct program_text program_field_text(struct bytes json, const char *key);
/* Returns whether the member `key` is a list with this string or number. */
bool program_list_contains(struct bytes json, const char *key, const char *element);

#endif
