#include "lab/file/yaml_events.h"

#include "base/check.h"
#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>

enum { DEPTH_MAX = 64, RECENT_FILES = 8 };

static bool has_anchor_or_tag(const yaml_event_t *event)
{
    switch (event->type) {
    case YAML_ALIAS_EVENT:
        return true;
    case YAML_SCALAR_EVENT:
        return event->data.scalar.anchor || event->data.scalar.tag;
    case YAML_SEQUENCE_START_EVENT:
        return event->data.sequence_start.anchor || event->data.sequence_start.tag;
    case YAML_MAPPING_START_EVENT:
        return event->data.mapping_start.anchor || event->data.mapping_start.tag;
    default:
        return false;
    }
}

static void refuse(struct yaml_events *events, const yaml_event_t *at, const char *why)
{
    events->ending = YAML_REFUSED;
    events->trouble.line = (uint32_t)at->start_mark.line + 1;
    events->trouble.column = (uint32_t)at->start_mark.column + 1;
    (void)snprintf(events->trouble.sentence, sizeof events->trouble.sentence, "%s", why);
}

static void collect_events(struct yaml_events *events, yaml_parser_t *parser, struct bytes text)
{
    size_t capacity = 0;
    uint32_t depth = 0;
    while (events->ending == YAML_COMPLETE) {
        if (events->n == capacity) {
            capacity = capacity ? 2 * capacity : 256;
            events->all = must_grow(events->all, events->n, capacity, sizeof *events->all);
        }
        yaml_event_t *event = &events->all[events->n];
        if (!yaml_parser_parse(parser, event)) {
            events->ending = YAML_BROKEN;
            events->trouble = saved_trouble(text, parser);
            return;
        }
        events->n++;
        const yaml_event_type_t type = event->type;
        depth += type == YAML_SEQUENCE_START_EVENT || type == YAML_MAPPING_START_EVENT;
        depth -= type == YAML_SEQUENCE_END_EVENT || type == YAML_MAPPING_END_EVENT;
        if (has_anchor_or_tag(event))
            refuse(events, event,
                   "labs do not support YAML anchors, aliases or tags: write the value out, and "
                   "put text that begins with &, * or ! in quotes");
        else if (depth > DEPTH_MAX)
            refuse(events, event, "lists and mappings are nested too deeply");
        else if (type == YAML_STREAM_END_EVENT)
            return;
    }
}

static struct yaml_events parse(struct bytes file)
{
    struct yaml_events events = {.ending = YAML_COMPLETE};
    struct buf normalized = {0};
    yaml_parser_t parser;
    saved_text_normalize(file, &normalized);
    buf_append(&normalized, bytes_of("", 1));
    const struct bytes text = bytes_of(normalized.base, normalized.len - 1);
    CHECK(yaml_parser_initialize(&parser));
    yaml_parser_set_input_string(&parser, text.base, text.len);
    collect_events(&events, &parser, text);
    yaml_parser_delete(&parser);
    buf_free(&normalized);
    return events;
}

/* Every trial of a task reads the task and its lab again, and parsing them takes longer than most
 * trials. A file is recognized by its content, so an edit takes effect at once. */
static struct recent_file {
    struct buf content;
    struct yaml_events events;
    uint64_t last_use; /* 0 if the entry is empty. */
} recent_files[RECENT_FILES];

static void replace(struct recent_file *entry, struct bytes file)
{
    for (size_t i = 0; i < entry->events.n; i++)
        yaml_event_delete(&entry->events.all[i]);
    free(entry->events.all);
    buf_free(&entry->content);
    buf_append(&entry->content, file);
    entry->events = parse(file);
}

const struct yaml_events *yaml_events_of(struct bytes file)
{
    static uint64_t uses;
    struct recent_file *found = NULL, *oldest = recent_files;
    for (struct recent_file *entry = recent_files; entry < recent_files + RECENT_FILES; entry++) {
        if (entry->last_use && bytes_equal(buf_bytes(&entry->content), file))
            found = entry;
        if (entry->last_use < oldest->last_use)
            oldest = entry;
    }
    if (!found) {
        found = oldest;
        replace(found, file);
    }
    found->last_use = ++uses;
    return &found->events;
}
