/* How a protocol's events, messages and states are displayed. These tables are applied when a run
 * is shown, so they also cover old recordings, and editing them changes no hash.
 *
 * `of` is a type's name, followed by conditions on its fields: "Vote pre !granted refusal=VOTED". A
 * bare field must be set, which means nonzero or nonempty, and `self` is the reporting node. The
 * first row that matches is used, and the last row of each type must have no conditions.
 *
 * A template is text with these placeholders:
 *
 *   {node}                   the node that reported the event
 *   {term}, {copy.key}       a field, or an element of a list as in {offsets.0}
 *   {peer as node}           one or more node numbers, as names
 *   {share as percent}       a fraction
 *   {words as quoted}        each value in quotation marks
 *   {count record/records}   a number, or the length of a list, with the singular or plural noun
 *   [ after {waited_ns}]     a part that is omitted unless all of its fields are set
 *
 * A field whose name ends in _ns is shown as a duration. Every table ends with an empty row. */
#ifndef ORRERY_REGISTRY_WORDING_H
#define ORRERY_REGISTRY_WORDING_H

#include <stdbool.h>
#include <stddef.h>

struct buf;
struct template_input; /* Defined in timeline/wording/template.h. */

/* The category that determines how a message is drawn. The values match the protobuf enum
 * NameStyle.Category. */
enum category {
    CATEGORY_MARK,
    CATEGORY_BEAT,
    CATEGORY_REQUEST,
    CATEGORY_DATA,
    CATEGORY_VOTE,
    CATEGORY_CONTROL
};

enum {
    SHOWN_ROUTINE = 1, /* Background activity that also occurs in an idle cluster. */
    SHOWN_REPLY = 2,
    SHOWN_NEGATIVE = 4, /* A message that refuses a request, or an event that reports a failure. */
    /* A reply that counts as SHOWN_ROUTINE if the message that it directly answers is routine. */
    SHOWN_LIKE_REQUEST = 8,
};

struct event_wording {
    const char *of;
    const char *title;
    unsigned flags;
    const char *sentence;
};

struct message_wording {
    const char *of;
    const char *label;
    enum category category;
    unsigned flags;
    /* A template for the text that follows `label` when a sentence describes the message, or
     * NULL. */
    const char *detail;
};

/* The sentence to display for a transition of a state machine. Its placeholders can use the fields
 * of orrery.Move. */
struct state_wording {
    const char *machine;
    const char *from; /* The state before the transition, or NULL to match any state. */
    const char *to;
    /* A condition that the node's previous event must match, or NULL. It is a type name followed by
     * field tests, such as "Vote !granted". */
    const char *after;
    const char *sentence;
};

/* Maps text stored in events to the text that is displayed. `stored` is a state, an enum value
 * ("Refusal.VOTED"), or the value of a `why` or `refused` field. Stored text cannot be reworded,
 * because share links contain its hash. If `stored` starts with a space, it matches as a suffix. */
struct term {
    const char *stored;
    const char *shown;
};

/* How to display one type of request in Kafka's wire protocol, and its response. */
struct api_wording {
    const char *label;
    int key;
    enum category category;
    unsigned flags;
    /* The type of event that shows that a response carries data. A response that directly follows
     * such an event is not treated as background activity. */
    const char *data_event;
};

/* A command for `orrery do`, as the protocol's help and its reference page list it. */
struct command_wording {
    const char *usage; /* The verb and its arguments, such as "adjust MS [after MS]". */
    const char *effect;
};

struct wording {
    const struct event_wording *events;
    const struct message_wording *messages;
    const struct state_wording *states;
    const struct term *terms;
    const struct api_wording *apis;
    /* Writes the sentence for an event that no template can describe, such as one that holds JSON.
     * It returns false to leave the event to `events`. May be NULL. */
    bool (*describe)(const struct template_input *in, struct buf *into);
    const char *extends; /* A protocol whose tables are searched after these, or NULL. */
    const struct command_wording *commands;
};

/* Returns the protocol's wording tables, or NULL if `protocol` is NULL or unknown. */
const struct wording *wording_find(const char *protocol);
/* Returns the display text for `stored`, or `stored` itself if the protocol has no exact match. */
const char *wording_display_term(const char *protocol, const char *stored);

#endif
