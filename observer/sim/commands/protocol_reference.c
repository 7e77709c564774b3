#include "sim/commands/protocol_reference.h"

#include "base/check.h"
#include "check/check.h"
#include "check/measure.h"
#include "cluster/aliases.h"
#include "core/fsm.h"
#include "core/listing.h"
#include "registry/subject.h"
#include "registry/wording.h"
#include "schema_comments.h"
#include "sim/world/modules.h"

#include <ctype.h>
#include <google/protobuf/descriptor.pb-c.h>
#include <stdlib.h>
#include <string.h>

typedef Google__Protobuf__FileDescriptorSet Files;
typedef Google__Protobuf__FileDescriptorProto File;
typedef Google__Protobuf__DescriptorProto Message;
typedef Google__Protobuf__EnumDescriptorProto Enum;
typedef Google__Protobuf__SourceCodeInfo__Location Location;

/* Field numbers in descriptor.proto. Protobuf locates each comment of a .proto file by a path of
 * these numbers. */
enum { FILE_MESSAGE = 4, FILE_ENUM = 5, MESSAGE_FIELD = 2, MESSAGE_ENUM = 4, ENUM_VALUE = 2 };

struct source_path {
    /* The .proto file that defines the type, or NULL if the type was not found. */
    const File *file;
    int32_t path[6];
    size_t n;
};

/* Finds a top-level message or enum by its full name. */
static struct source_path find_type(const Files *all, const char *name, bool is_enum)
{
    for (size_t f = 0; f < all->n_file; f++) {
        const File *file = all->file[f];
        size_t package = strlen(file->package),
               n = is_enum ? file->n_enum_type : file->n_message_type;
        if (strncmp(name, file->package, package) != 0 || name[package] != '.')
            continue;
        for (size_t i = 0; i < n; i++) {
            const char *own = is_enum ? file->enum_type[i]->name : file->message_type[i]->name;
            if (strcmp(own, name + package + 1) == 0)
                return (struct source_path){
                    file, {is_enum ? FILE_ENUM : FILE_MESSAGE, (int32_t)i}, 2};
        }
    }
    return (struct source_path){0};
}

static struct source_path child_path(struct source_path p, int32_t kind, size_t i)
{
    p.path[p.n++] = kind;
    p.path[p.n++] = (int32_t)i;
    return p;
}

/* Appends `before` and then the element's comment on one line, if it has a comment. */
static void put_comment(const struct source_path *p, const char *before, struct buf *into)
{
    for (size_t i = 0; p->file && i < p->file->source_code_info->n_location; i++) {
        const Location *l = p->file->source_code_info->location[i];
        if (l->n_path != p->n || memcmp(l->path, p->path, p->n * sizeof *p->path) != 0)
            continue;
        const char *text = l->leading_comments ? l->leading_comments : l->trailing_comments;
        while (text && *text) {
            size_t space = strspn(text, " \n"), word = strcspn(text + space, " \n");
            if (word)
                buf_printf(into, "%s%.*s", before, (int)word, text + space);
            before = " ";
            text += space + word;
        }
        return;
    }
}

static void put_kebab_case(const char *name, struct buf *into)
{
    for (; *name; name++)
        buf_printf(into, "%c", *name == '_' ? '-' : tolower((unsigned char)*name));
}

/* Finds an enum by its full name, either at the top level of a file or inside a message. */
static const Enum *find_enum(const Files *all, const char *name, struct source_path *at)
{
    *at = find_type(all, name, true);
    if (at->file)
        return at->file->enum_type[at->path[1]];
    const char *dot = strrchr(name, '.');
    char outer[128];
    CHECK(dot);
    (void)snprintf(outer, sizeof outer, "%.*s", (int)(dot - name), name);
    struct source_path p = find_type(all, outer, false);
    const Message *message = p.file ? p.file->message_type[p.path[1]] : NULL;
    for (size_t i = 0; message && i < message->n_enum_type; i++)
        if (strcmp(message->enum_type[i]->name, dot + 1) == 0) {
            *at = child_path(p, MESSAGE_ENUM, i);
            return message->enum_type[i];
        }
    return NULL;
}

/* Lists an enum's values with their descriptions, omitting those below the number `lowest`. */
static void put_enum_values(const Files *all, const char *name, int32_t lowest, const char *indent,
                            struct buf *into)
{
    struct source_path p;
    const Enum *type = find_enum(all, name, &p);
    CHECK(type);
    for (size_t i = 0; i < type->n_value; i++) {
        struct source_path at = child_path(p, ENUM_VALUE, i);
        if (type->value[i]->number < lowest)
            continue;
        buf_printf(into, "%s- `", indent);
        put_kebab_case(type->value[i]->name, into);
        buf_printf(into, "`");
        put_comment(&at, ": ", into);
        buf_printf(into, "\n");
    }
}

static void put_field_enum_values(const Files *all,
                                  const Google__Protobuf__FieldDescriptorProto *field,
                                  const char *indent, struct buf *into)
{
    if (field->type == GOOGLE__PROTOBUF__FIELD_DESCRIPTOR_PROTO__TYPE__TYPE_ENUM)
        put_enum_values(all, field->type_name + 1, 0, indent, into); /* Skip the leading dot. */
}

/* Lists a message type and its fields, one per line. */
static void put_type(const Files *all, const char *full_name, const char *shown, struct buf *into)
{
    struct source_path p = find_type(all, full_name, false);
    buf_printf(into, "- **`%s`**", shown);
    put_comment(&p, ": ", into);
    buf_printf(into, "\n");
    for (size_t i = 0; p.file && i < p.file->message_type[p.path[1]]->n_field; i++) {
        const Google__Protobuf__FieldDescriptorProto *f = p.file->message_type[p.path[1]]->field[i];
        struct source_path field = child_path(p, MESSAGE_FIELD, i);
        buf_printf(into, "  - `%s`", f->name);
        put_comment(&field, ": ", into);
        buf_printf(into, "\n");
        put_field_enum_values(all, f, "    ", into);
    }
}

/* Lists the alternatives of a message's oneof. */
static void put_oneof_cases(const Files *all, const ProtobufCMessageDescriptor *type, bool by_field,
                            struct buf *into)
{
    for (unsigned i = 0; i < type->n_fields; i++)
        if (type->fields[i].flags & PROTOBUF_C_FIELD_FLAG_ONEOF) {
            const ProtobufCMessageDescriptor *one = type->fields[i].descriptor;
            put_type(all, one->name, by_field ? type->fields[i].name : one->short_name, into);
        }
}

static void put_settings(const Files *all, const struct core_ops *ops, struct buf *into)
{
    ProtobufCMessage *usual = listing_usual(ops);
    struct source_path p = find_type(all, ops->settings->name, false);
    buf_printf(into, "\n## Settings\n\n");
    for (size_t i = 0; p.file && i < p.file->message_type[p.path[1]]->n_field; i++) {
        const Google__Protobuf__FieldDescriptorProto *f = p.file->message_type[p.path[1]]->field[i];
        const ProtobufCFieldDescriptor *field =
            protobuf_c_message_descriptor_get_field_by_name(ops->settings, f->name);
        struct source_path at = child_path(p, MESSAGE_FIELD, i);
        char *value = NULL;
        size_t size;
        if (field->label == PROTOBUF_C_LABEL_REPEATED)
            continue;
        FILE *out = open_memstream(&value, &size);
        CHECK(out);
        listing_value(out, field, usual);
        CHECK(fclose(out) == 0);
        const char *standard = setting_standard(ops->name, f->name);
        buf_printf(into, "- `%s=%s`", standard ? standard : f->name, value);
        if (standard)
            buf_printf(into, " (alias: `%s`)", f->name);
        put_comment(&at, ": ", into);
        buf_printf(into, "\n");
        put_field_enum_values(all, f, "  ", into);
        free(value);
    }
    free(usual);
}

static void put_injected_bugs(const Files *all, const struct core_ops *ops, struct buf *into)
{
    const ProtobufCEnumDescriptor *flaws = listing_flaws(ops->settings);
    /* Skip a protocol without injected bugs. The enum's first value means "no bug". */
    if (!flaws || flaws->n_values < 2)
        return;
    buf_printf(into, "\n## Injected bugs\n\n");
    put_enum_values(all, flaws->name, 1, "", into);
}

static const struct command_wording *find_command(const char *protocol, const char *verb)
{
    const struct wording *wording = wording_find(protocol);
    for (const struct command_wording *c = wording ? wording->commands : NULL; c && c->usage; c++)
        if (bytes_equal(bytes_of(c->usage, strcspn(c->usage, " ")), bytes_str(verb)))
            return c;
    return NULL;
}

static void put_commands(const struct core_ops *ops, struct buf *into)
{
    for (uint32_t i = 0; ops->orders && ops->orders[i]; i++) {
        const struct command_wording *c = find_command(ops->name, ops->orders[i]);
        buf_printf(into, "%s- `%s`%s%s\n", i ? "" : "\n## Commands for `orrery do`\n\n",
                   c ? c->usage : ops->orders[i], c ? ": " : "", c ? c->effect : "");
    }
}

/* Lists each state machine's states and transitions. Event patterns use these names, as in `move
 * machine=role to=candidate`. */
static void put_state_machines(const struct core_ops *ops, struct buf *into)
{
    for (uint32_t m = 0; ops->machines && ops->machines[m]; m++) {
        const struct fsm_table *t = ops->machines[m];
        buf_printf(into, "%s- **%s**\n", m ? "" : "\n## State machines\n\n", t->name);
        for (uint32_t s = 0; s < t->n; s++) {
            const char *before = " → ";
            buf_printf(into, "  - `%s`", t->states[s].name);
            for (uint32_t next = 0; next < t->n; next++)
                if (t->states[s].next & 1u << next) {
                    buf_printf(into, "%s%s", before, t->states[next].name);
                    before = ", ";
                }
            buf_printf(into, "\n");
        }
    }
}

/* Lists a protocol's invariants, or the invariants common to all protocols if `subject` is NULL. */
static void put_invariants(const struct subject *subject, struct buf *into)
{
    const struct invariant *one;
    const char *checker, *heading = "\n## What is checked\n\n";
    for (size_t i = 0; (one = check_invariant(i, &checker)); i++) {
        if (subject ? strcmp(checker, subject->name) != 0 : subject_find(checker) != NULL)
            continue;
        buf_printf(into, "%s- `%s/%s`: %s\n", heading, checker, one->name,
                   one->holds ? one->holds : one->asks);
        heading = "";
    }
}

bool reference_write_protocol(const char *name, struct buf *into)
{
    const struct core_ops *ops = sim_find(name);
    struct bytes schema = schema_comments();
    if (!ops)
        return false;
    Files *all = google__protobuf__file_descriptor_set__unpack(NULL, schema.len, schema.base);
    CHECK(all);
    buf_printf(into, "# %s\n\n%c%s.\n", ops->name, toupper((unsigned char)ops->summary[0]),
               ops->summary + 1);
    put_settings(all, ops, into);
    put_injected_bugs(all, ops, into);
    put_commands(ops, into);
    put_state_machines(ops, into);
    buf_printf(into, "\n## Events\n\n");
    /* List the protocol's events, except for the client history events, which protocols share. */
    for (uint32_t i = 0; ops->traces[i]; i++)
        if (strcmp(ops->traces[i]->package_name, "history") != 0)
            put_type(all, ops->traces[i]->name, ops->traces[i]->name, into);
    if (ops->message && ops->message->n_fields > 0) {
        buf_printf(into, "\n## Messages\n\n");
        put_oneof_cases(all, ops->message, false, into);
    }
    const struct subject *subject = subject_find(name);
    if (subject)
        put_invariants(subject, into);
    if (subject && subject->measures) {
        buf_printf(into, "\n## Measures\n\n");
        measure_words(subject, into);
    }
    google__protobuf__file_descriptor_set__free_unpacked(all, NULL);
    return true;
}

/* Converts the reference's Markdown to indented plain text for --help. */
static void markdown_to_plain_text(struct bytes markdown, struct buf *into)
{
    while (markdown.len > 0) {
        const char *line = (const char *)markdown.base;
        size_t length = (size_t)((const char *)memchr(line, '\n', markdown.len) - line);
        size_t skip = strspn(line, "#-");
        buf_printf(into, "%s", *line == '-' || *line == ' ' ? "  " : "");
        for (size_t i = skip ? skip + 1 : 0; i < length; i++)
            if (line[i] != '`')
                buf_append(into, bytes_of(line + i, 1));
        buf_printf(into, "%s\n", *line == '#' ? ":" : "");
        markdown = bytes_of(line + length + 1, markdown.len - length - 1);
    }
}

bool reference_write_settings(const char *name, struct buf *into)
{
    const struct core_ops *ops = sim_find(name);
    struct bytes schema = schema_comments();
    struct buf markdown = {0};
    if (!ops)
        return false;
    Files *all = google__protobuf__file_descriptor_set__unpack(NULL, schema.len, schema.base);
    CHECK(all);
    buf_printf(into, "%s: %s\n", ops->name, ops->summary);
    put_settings(all, ops, &markdown);
    put_injected_bugs(all, ops, &markdown);
    put_commands(ops, &markdown);
    markdown_to_plain_text(buf_bytes(&markdown), into);
    buf_free(&markdown);
    google__protobuf__file_descriptor_set__free_unpacked(all, NULL);
    return true;
}

bool reference_write_bug(const char *protocol, const char *bug, struct buf *into)
{
    const struct core_ops *ops = sim_find(protocol);
    const ProtobufCEnumDescriptor *flaws = ops ? listing_flaws(ops->settings) : NULL;
    const struct bytes schema = schema_comments();
    const size_t length = into->len;
    if (!flaws)
        return false;
    Files *all = google__protobuf__file_descriptor_set__unpack(NULL, schema.len, schema.base);
    CHECK(all);
    struct source_path p;
    const Enum *type = find_enum(all, flaws->name, &p);
    for (size_t i = 0; type && i < type->n_value; i++) {
        const struct source_path at = child_path(p, ENUM_VALUE, i);
        struct buf name = {0};
        put_kebab_case(type->value[i]->name, &name);
        if (bytes_equal(buf_bytes(&name), bytes_str(bug)))
            put_comment(&at, "", into);
        buf_free(&name);
    }
    google__protobuf__file_descriptor_set__free_unpacked(all, NULL);
    return into->len > length;
}

void reference_write_events(struct buf *into)
{
    struct bytes schema = schema_comments();
    Files *all = google__protobuf__file_descriptor_set__unpack(NULL, schema.len, schema.base);
    CHECK(all);
    buf_printf(into,
               "# Common events\n\nThese events, checks and measures apply to every protocol.\n"
               "\n## Events\n\n");
    put_oneof_cases(all, &orrery__event__descriptor, true, into);
    put_invariants(NULL, into);
    buf_printf(into, "\n## Measures\n\n");
    measure_words(NULL, into);
    google__protobuf__file_descriptor_set__free_unpacked(all, NULL);
}
