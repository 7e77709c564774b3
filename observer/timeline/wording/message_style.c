/* Determines the display name and category of a message. */
#include "timeline/wording/internal.h"

#include "base/wire.h"
#include "timeline/schema/types.h"
#include "timeline/wording/resp.h"
#include "timeline/wording/template.h"

#include <stdio.h>
#include <string.h>

enum { SEND_BODY = 4, SEND_ASK = 5, RECEIVE_BODY = 6, RECEIVE_ASK = 9 };
enum { QUESTION_ID = 2, QUESTION_ANSWER = 3, QUESTION_BODY = 5 };
enum { STEP_EVENTS_MAX = 16, REQUEST_DISTANCE_MAX = 400 };

/* Returns the message's entry in the wording table, or NULL. It also unwraps `in` from the
 * protocol's envelope to the specific message inside, such as a Vote. */
static const struct message_wording *find_message_wording(struct template_input *in, uint32_t kind)
{
    struct wire_field first = {.number = kind};
    bool has_body = in->body.len > 0 && wire_next(in->body.base, wire_end(in->body), &first);
    const struct type_field *field = type_field_by_number(in->type, first.number);
    const struct wording *w = wording_find(in->protocol);
    in->type = field ? field->message : NULL;
    in->body = first.bytes;
    for (const struct message_wording *row = w ? w->messages : NULL; row && row->of; row++)
        if ((has_body || !strchr(row->of, ' ')) && template_matches(in, row->of))
            return row;
    return NULL;
}

/* Returns the display flags for a Maelstrom message. The message is a reply if its type ends in
 * "_ok" or is "error". */
static unsigned program_message_flags(const char *type)
{
    const char *suffix = strrchr(type, '_');
    if (strcmp(type, "error") == 0)
        return SHOWN_REPLY | SHOWN_NEGATIVE;
    return suffix && strcmp(suffix, "_ok") == 0 ? SHOWN_REPLY : 0;
}

static bool names_client(struct bytes name)
{
    return name.len > 1 && name.base[0] == 'c' && name.base[1] >= '0' && name.base[1] <= '9';
}

/* Chooses the color of a message of a user's program, so that the traffic between its nodes stands
 * out from the clients' requests. */
static enum category program_message_category(const char *type, struct bytes message)
{
    enum { SRC = 1, DEST = 2 };
    if (names_client(wire_bytes(message, SRC)) || names_client(wire_bytes(message, DEST)))
        return CATEGORY_REQUEST;
    return strstr(type, "vote") || strstr(type, "prepare") ? CATEGORY_VOTE : CATEGORY_DATA;
}

void message_style(const struct schema_type *type, uint32_t kind, struct bytes body,
                   struct display_style *style, struct buf *phrase)
{
    char protocol[64], room[SCHEMA_LABEL_SIZE];
    const char *type_name = type ? schema_name(type) : "";
    (void)snprintf(protocol, sizeof protocol, "%.*s", (int)strcspn(type_name, "."), type_name);
    struct template_input in = {.type = type, .body = body, .protocol = protocol};
    const struct message_wording *row = type ? find_message_wording(&in, kind) : NULL;
    const char *label = in.type ? template_short_name(in.type) : NULL;
    if (row) {
        *style = (struct display_style){.category = row->category, .flags = row->flags};
        label = row->label;
    } else {
        label = type && !label ? schema_label(type, body, room) : label;
        *style = (struct display_style){.category = CATEGORY_REQUEST,
                                        .flags = label ? program_message_flags(label) : 0};
        if (label && strcmp(protocol, "external") == 0)
            style->category = program_message_category(label, body);
    }
    (void)snprintf(style->label, sizeof style->label, "%s", label ? label : "message");
    if (phrase)
        buf_printf(phrase, "%s", label ? label : "a message");
    if (phrase && row && row->detail && body.len > 0)
        template_render(&in, row->detail, phrase);
}

const char *message_label(const Orrery__Start *start, const char *name)
{
    for (size_t i = 0; start && i < start->n_instances; i++) {
        const struct wording *w = wording_find(start->instances[i]->protocol);
        for (const struct message_wording *row = w ? w->messages : NULL; row && row->of; row++)
            if (strcmp(row->of, name) == 0)
                return row->label;
    }
    return name;
}

/* Replaces `*at` with the same node's previous event, or returns false if there is none. It also
 * rereads the event `shown`, which the caller still uses, to keep it in the recording's cache. */
static bool move_to_previous_event(struct timeline *t, uint64_t shown, struct entry *at)
{
    struct entry kept;
    return timeline_get(t, shown, &kept) && at->previous && timeline_get(t, at->previous, at);
}

static bool answers_routine_message(struct timeline *t, uint64_t shown, struct entry at)
{
    struct display_style request;
    /* Walk back to the input event that made the node send this message. Input event types are
     * numbered below BODY_SEND. */
    for (int i = 0; i < STEP_EVENTS_MAX && at.head.body >= ORRERY__EVENT__BODY_SEND; i++)
        if (!move_to_previous_event(t, shown, &at))
            return false;
    if (at.head.body != ORRERY__EVENT__BODY_RECEIVE)
        return false;
    message_style(timeline_message_type(t, &at), at.head.kind,
                  wire_bytes(at.head.payload, RECEIVE_BODY), &request, NULL);
    return request.flags & SHOWN_ROUTINE;
}

/* Returns the wording for a Kafka request's API, or NULL. The API key is in bytes 4 and 5, after
 * the request's size. */
static const struct api_wording *find_kafka_api_wording(const char *protocol, struct bytes request)
{
    for (const struct wording *w = wording_find(protocol); w && request.len >= 6;
         w = wording_find(w->extends))
        for (const struct api_wording *api = w->apis; api && api->label; api++)
            if (api->key == (request.base[4] << 8 | request.base[5]))
                return api;
    return NULL;
}

/* Searches earlier events for the request that a Kafka response answers, because only the request
 * names the API. */
static struct bytes find_request(struct timeline *t, uint64_t shown, struct entry at, uint64_t id)
{
    struct wire recipients = wire_of(wire_bytes(at.head.payload, 1));
    uint64_t client;
    bool found = at.head.body == ORRERY__EVENT__BODY_SEND && wire_take(&recipients, &client);
    for (int i = 0; found && i < REQUEST_DISTANCE_MAX && move_to_previous_event(t, shown, &at);
         i++) {
        if (at.head.body != ORRERY__EVENT__BODY_RECEIVE || at.head.peer != client)
            continue;
        const struct bytes question = wire_bytes(at.head.payload, RECEIVE_ASK);
        if (wire_number(question, QUESTION_ID) == id && !wire_number(question, QUESTION_ANSWER))
            return wire_bytes(question, QUESTION_BODY);
    }
    return bytes_of(NULL, 0);
}

static bool resolve_redis_style(struct bytes body, struct display_style *style, struct buf *phrase)
{
    struct buf words = {0};
    bool is_redis = resp_say(body, &words), is_reply = style->flags & SHOWN_REPLY;
    buf_append(&words, bytes_of("", 1));
    const char *text = (const char *)words.base;
    if (is_redis && is_reply) {
        style->flags |= body.base[0] == '-' ? SHOWN_NEGATIVE : 0;
        (void)snprintf(style->label, sizeof style->label, "%s",
                       body.base[0] == '-' ? "Error" : "Reply");
    } else if (is_redis && strcmp(text, "COMMIT") == 0) {
        /* The bare command would look like the decision of two-phase commit. */
        (void)snprintf(style->label, sizeof style->label, "commit request");
    } else if (is_redis) {
        (void)snprintf(style->label, sizeof style->label, "%.*s", (int)strcspn(text, " "), text);
    }
    if (is_redis && phrase)
        buf_printf(phrase, "the %s \"%s\"", is_reply ? "reply" : "request", text);
    buf_free(&words);
    return is_redis;
}

/* Determines the style of a request from a client node, or of the response to it. */
static void resolve_client_message_style(struct timeline *t, uint64_t shown, const struct entry *e,
                                         struct bytes question, struct display_style *style,
                                         struct buf *phrase)
{
    bool is_reply = wire_number(question, QUESTION_ANSWER);
    struct bytes body = wire_bytes(question, QUESTION_BODY);
    *style = is_reply ? (struct display_style){"Response", CATEGORY_REQUEST, SHOWN_REPLY}
                      : (struct display_style){"Request", CATEGORY_REQUEST, 0};
    if (resolve_redis_style(body, style, phrase)) {
        /* A Kafka broker uses Redis commands only for the metadata log that Raft stores. */
        const struct wording *wording = is_reply ? NULL : wording_find(entry_protocol(t, e));
        if (wording && wording->apis)
            (void)snprintf(style->label, sizeof style->label, "Metadata log %s",
                           strcmp(style->label, "MGET") == 0 ? "read" : "write");
        return;
    }
    if (is_reply && body.len > 0)
        body = find_request(t, shown, *e, wire_number(question, QUESTION_ID));
    const struct api_wording *api = find_kafka_api_wording(entry_protocol(t, e), body);
    if (api) {
        (void)snprintf(style->label, sizeof style->label, "%s%s", api->label,
                       is_reply ? " response" : "");
        style->category = api->category;
        if (!is_reply || !api->data_event || !previous_event_matches(t, e, api->data_event))
            style->flags |= api->flags;
    }
    if (phrase && api)
        buf_printf(phrase, "%s", style->label);
    else if (phrase)
        buf_printf(phrase, "a %s", is_reply ? "response" : "request");
}

static void resolve_message_style(struct timeline *t, const struct entry *e,
                                  struct display_style *style, struct buf *phrase)
{
    struct entry send, m = *e;
    if (e->head.body != ORRERY__EVENT__BODY_SEND && e->cause && timeline_get(t, e->cause, &send) &&
        send.head.body == ORRERY__EVENT__BODY_SEND)
        m = send;
    bool sent = m.head.body == ORRERY__EVENT__BODY_SEND;
    if (!sent && m.head.body != ORRERY__EVENT__BODY_RECEIVE) {
        message_style(NULL, 0, bytes_of(NULL, 0), style, phrase);
        return;
    }
    const struct bytes question = wire_bytes(m.head.payload, sent ? SEND_ASK : RECEIVE_ASK);
    if (question.len > 0) {
        resolve_client_message_style(t, e->ordinal, &m, question, style, phrase);
        return;
    }
    message_style(timeline_message_type(t, &m), m.head.kind,
                  wire_bytes(m.head.payload, sent ? SEND_BODY : RECEIVE_BODY), style, phrase);
    if (sent && style->flags & SHOWN_LIKE_REQUEST && answers_routine_message(t, e->ordinal, m)) {
        style->category = CATEGORY_BEAT;
        style->flags |= SHOWN_ROUTINE;
    }
}

void timeline_message_style(struct timeline *t, const struct entry *e, struct display_style *style)
{
    resolve_message_style(t, e, style, NULL);
}

void timeline_message_phrase(struct timeline *t, const struct entry *e, struct buf *into)
{
    struct display_style style;
    resolve_message_style(t, e, &style, into);
}
