/* Turns a test's events into notices, which report its progress or a mistake in the user's program.
 * Fields are read by name, because only the code in subjects/ may include a protocol's generated
 * headers. */
#include "course/try_notice.h"

#include "base/lines.h"
#include "base/wire.h"
#include "codec/json.h"
#include "sim/campaign/nemesis.h"
#include "timeline/schema/text.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct message {
    const struct schema_type *type;
    struct bytes body;
};

/* Returns a message's field by name, or a zero value if it is absent. For an enum, it also stores
 * the value's name in `word`, unless `word` is NULL. */
static struct wire_field read_field(struct message m, const char *name, const char **word)
{
    struct schema_field described;
    struct wire_field found = {0};
    for (uint32_t i = 0; schema_field(m.type, i, &described); i++) {
        if (strcmp(described.name, name) != 0)
            continue;
        if (!wire_find(m.body, described.number, &found))
            found = (struct wire_field){0};
        if (word && described.message)
            *word = schema_enum_name(described.message, (int32_t)found.value);
        break;
    }
    return found;
}

static const char *enum_field(struct message m, const char *name)
{
    const char *word = NULL;
    (void)read_field(m, name, &word);
    return word ? word : "";
}

static bool text_equals(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static struct notice progress_notice(struct message m)
{
    const char *phase = enum_field(m, "phase");
    return (struct notice){.kind = text_equals(phase, "STARTED")    ? NOTICE_STARTED
                                   : text_equals(phase, "RECOVERY") ? NOTICE_RECOVERY
                                   : text_equals(phase, "DONE")     ? NOTICE_DONE
                                                                    : NOTICE_NONE,
                           .lasts_ms = (uint32_t)read_field(m, "lasts_ms", NULL).value};
}

static struct notice mistake_notice(struct message m)
{
    const char *kind = enum_field(m, "kind");
    bool fatal = text_equals(kind, "NO_INIT_OK") || text_equals(kind, "NOT_STARTED") ||
                 text_equals(kind, "EXITED") || text_equals(kind, "NOT_READING") ||
                 text_equals(kind, "FLOOD") || text_equals(kind, "STOPPED");
    return (struct notice){.kind = text_equals(kind, "SIMULATOR_LIMIT") ? NOTICE_LIMIT
                                   : fatal                              ? NOTICE_FATAL
                                                                        : NOTICE_MISTAKE,
                           .category = kind,
                           .text = read_field(m, "text", NULL).bytes,
                           .line = read_field(m, "line", NULL).bytes};
}

/* Builds the notice for an invalid message that a client or a service has received. */
static struct notice bad_reply_notice(struct message m, const char *text, const char *line)
{
    return (struct notice){.kind = NOTICE_MISTAKE,
                           .category = schema_name(m.type),
                           .text = read_field(m, text, NULL).bytes,
                           .line = read_field(m, line, NULL).bytes};
}

struct notice notice_read(struct timeline *t, const struct entry *e)
{
    const struct schema_type *type =
        e->head.body == ORRERY__EVENT__BODY_TRACE ? timeline_trace_type(t, e) : NULL;
    if (!type)
        return (struct notice){0};
    const char *name = schema_name(type);
    const struct message m = {type, trace_body(e->head.payload)};
    if (text_equals(name, "workload.Operation") &&
        text_equals(enum_field(m, "failure"), "MALFORMED_REPLY"))
        return bad_reply_notice(m, "error_text", "reply");
    if (text_equals(name, "workload.Ignored") && !read_field(m, "late", NULL).value)
        return bad_reply_notice(m, "why", "body");
    if (text_equals(name, "workload.SetupFailed"))
        return bad_reply_notice(m, "why", "reply");
    if (text_equals(name, "service.Rejected"))
        return bad_reply_notice(m, "why", "body");
    if (text_equals(name, "workload.Progress"))
        return progress_notice(m);
    return text_equals(name, "external.Mistake") ? mistake_notice(m) : (struct notice){0};
}

struct notice_operation notice_read_operation(struct timeline *t, const struct entry *e)
{
    const struct schema_type *type =
        e->head.body == ORRERY__EVENT__BODY_TRACE ? timeline_trace_type(t, e) : NULL;
    if (!type || !text_equals(schema_name(type), "workload.Operation"))
        return (struct notice_operation){0};
    const struct message m = {type, trace_body(e->head.payload)};
    return (struct notice_operation){.id = read_field(m, "id", NULL).value,
                                     .index = read_field(m, "index", NULL).value,
                                     .starts = text_equals(enum_field(m, "type"), "INVOKE"),
                                     .answered = read_field(m, "reply", NULL).bytes.len > 0,
                                     .final = read_field(m, "final", NULL).value != 0,
                                     .request = read_field(m, "request", NULL).bytes};
}

void notice_put_output(const struct entry *e, struct buf *into)
{
    enum { LOG_TEXT = 1, OUTPUT_TEXT = 3 };
    bool logged = e->head.body == ORRERY__EVENT__BODY_LOG_LINE;
    struct bytes line = wire_bytes(e->head.payload, logged ? LOG_TEXT : OUTPUT_TEXT);
    size_t prefix = logged && line_starts_with(line, "@event ") ? strlen("@event ") : 0;
    struct arena arena;
    arena_init(&arena, 1 << 16);
    const struct json *value =
        line.len && (prefix || !logged)
            ? json_parse(&arena, bytes_of(line.base + prefix, line.len - prefix), 2, NULL)
            : NULL;
    const struct json *type = json_get(logged ? value : json_get(value, "body"), "type");
    const struct json *dest = logged ? NULL : json_get(value, "dest");
    buf_printf(into, "%s", !type ? "wrote a line" : logged ? "reported " : "sent ");
    if (type)
        notice_put_text(type->raw, into);
    if (type && dest) {
        buf_printf(into, " to ");
        notice_put_text(dest->text, into);
    }
    arena_free(&arena);
}

void notice_put_differing_line(struct bytes line, struct bytes other, struct buf *into)
{
    enum { SHOWN_MAX = 400, HEAD = 60, BEFORE = 100 };
    size_t same = 0;
    while (same < line.len && same < other.len && line.base[same] == other.base[same])
        same++;
    if (same > SHOWN_MAX - BEFORE) {
        notice_put_text(bytes_of(line.base, HEAD), into);
        buf_printf(into, " ... ");
        line = bytes_of(line.base + same - BEFORE, line.len - same + BEFORE);
    }
    notice_put_text(bytes_of(line.base, line.len < SHOWN_MAX ? line.len : SHOWN_MAX), into);
    buf_printf(into, "%s\n",
               line.len == 0          ? "no further output"
               : line.len > SHOWN_MAX ? " ..."
                                      : "");
}

void notice_message(struct timeline *t, const struct entry *e, struct buf *into)
{
    enum { SEND_BODY = 4, RECEIVE_BODY = 6 };
    struct wire_field body;
    const struct schema_type *type = timeline_message_type(t, e);
    bool sent = e->head.body == ORRERY__EVENT__BODY_SEND;
    if (!type || !wire_find(e->head.payload, sent ? SEND_BODY : RECEIVE_BODY, &body))
        return;
    const struct message m = {type, body.bytes};
    text_put(read_field(m, "src", NULL).bytes, into);
    buf_printf(into, " -> ");
    text_put(read_field(m, "dest", NULL).bytes, into);
    buf_printf(into, " ");
    notice_put_text(read_field(m, "body", NULL).bytes, into);
}

void notice_put_text(struct bytes text, struct buf *into)
{
    size_t plain = 0;
    for (size_t i = 0; i <= text.len; i++) {
        if (i < text.len && text.base[i] != '"' && text.base[i] != '\\')
            continue;
        if (i > plain)
            text_put(bytes_of(text.base + plain, i - plain), into);
        if (i < text.len)
            buf_append(into, bytes_of(text.base + i, 1));
        plain = i + 1;
    }
}

/* The sentences for the fault commands that have the form "VERB NODES --FLAG VALUE". */
static const struct {
    const char *flag, *before, *after, *end;
} settings[] = {
    {"--loss ", "drop ", " of the messages between nodes", "stop dropping messages"},
    {"--duplicate ", "duplicate ", " of the messages between nodes", "stop duplicating messages"},
    {"--jitter ", "reorder messages with a jitter of ", "", "stop reordering messages"},
    {"--slow ", "delay each disk sync by ", "", "restore the disk's speed"},
    {"--skew ", "shift the wall clock by ", "", "correct the wall clock"},
};

static bool describe_fault_setting(const char *command, struct buf *into)
{
    const char *nodes = strchr(command, ' '), *flag = strstr(command, " --");
    for (size_t i = 0; flag && i < sizeof settings / sizeof *settings; i++) {
        if (strncmp(flag + 1, settings[i].flag, strlen(settings[i].flag)) != 0)
            continue;
        const char *value = flag + 1 + strlen(settings[i].flag);
        size_t digits = strspn(value, "-0123456789");
        if (text_equals(value, "0"))
            buf_printf(into, "%s", settings[i].end);
        else
            buf_printf(into, "%s%.*s%s%s%s", settings[i].before, (int)digits, value,
                       value[digits] == '%' ? "" : " ", value + digits, settings[i].after);
        if (strncmp(command, "link all all ", 13) != 0)
            buf_printf(into, " on%.*s", (int)(flag - nodes), nodes);
        return true;
    }
    return false;
}

bool notice_is_fault(const char *command)
{
    return strncmp(command, "set ", 4) != 0 && !strstr(command, "--one-way --delay " NEMESIS_HOLD);
}

static void describe_delay_fault(const char *command, struct buf *into)
{
    const char *nodes = command + strlen("link all "), *punctual = strstr(command, "--reorder ");
    if (text_equals(command, NEMESIS_END_DELAYS))
        buf_printf(into, "deliver all delayed messages");
    else if (text_equals(command, NEMESIS_HOLD_DUPLICATES))
        buf_printf(into, "duplicate some messages and delay the copies");
    else if (strstr(command, "--duplicate 100%"))
        buf_printf(into, "deliver each message to %.*s twice", (int)strcspn(nodes, " "), nodes);
    else if (strstr(command, " all --one-way --delay "))
        buf_printf(into, "%s the messages from %.*s",
                   strstr(command, "--delay 0") ? "release" : "hold back",
                   (int)strcspn(command + 5, " "), command + 5);
    else if (!punctual || strstr(command, "--delay 0"))
        buf_printf(into, "deliver the delayed messages to %.*s", (int)strcspn(nodes, " "), nodes);
    else
        buf_printf(into, "delay %ld%% of the messages%s by %ld ms",
                   100 - strtol(punctual + strlen("--reorder "), NULL, 10),
                   strstr(command, "--duplicate") ? " and some duplicates" : "",
                   strtol(strrchr(command, ' '), NULL, 10));
}

static void describe_fault_command(const char *command, struct buf *into)
{
    if (strncmp(command, "cut ", 4) == 0)
        buf_printf(into, "partition %s", command + 4);
    else if (strncmp(command, "power ", 6) == 0)
        buf_printf(into, "cut the power to %s", command + 6);
    else if (text_equals(command, "link all all --no-cut"))
        buf_printf(into, "heal the partition");
    else if (strstr(command, " all --one-way --cut"))
        buf_printf(into, "drop the messages from %.*s to the other nodes",
                   (int)strcspn(command + 5, " "), command + 5);
    else if (strstr(command, " --one-way --cut"))
        buf_printf(into, "drop the other nodes' messages to %.*s", (int)strcspn(command + 9, " "),
                   command + 9);
    else if (strstr(command, " all --one-way --reorder 100%") && !strstr(command, " --delay "))
        buf_printf(into, "let new messages from %.*s overtake the held ones",
                   (int)strcspn(command + 5, " "), command + 5);
    else if (strstr(command, " --delay "))
        describe_delay_fault(command, into);
    else if (!describe_fault_setting(command, into))
        buf_printf(into, "%s", command);
}

/* Appends the program's names for the node ("n2") or range ("n2-4") at the start of `text`. Returns
 * the remaining text. */
static const char *put_program_node_names(const struct roster *roster, const char *text,
                                          struct buf *into)
{
    char *end, name[ROSTER_NAME_SIZE];
    uint32_t first = (uint32_t)strtoul(text + 1, &end, 10), last = first;
    if (*end == '-')
        last = (uint32_t)strtoul(end + 1 + (end[1] == 'n'), &end, 10);
    for (uint32_t lane = first; lane <= last && lane <= roster->nodes; lane++)
        buf_printf(into, "%s%s", lane > first ? "," : "", roster_name(roster, lane, name));
    return end;
}

void notice_put_fault(const struct roster *roster, const char *command, struct buf *into)
{
    struct buf renamed = {0};
    bool renames = roster->from_zero || roster->custom;
    while (*command) {
        if (renames && command[0] == 'n' && isdigit((unsigned char)command[1]))
            command = put_program_node_names(roster, command, &renamed);
        else
            buf_append(&renamed, bytes_of(command++, 1));
    }
    buf_append(&renamed, bytes_of("", 1));
    describe_fault_command((const char *)renamed.base, into);
    buf_free(&renamed);
}
