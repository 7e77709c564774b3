#include "timeline/merged_log.h"

#include "base/lines.h"
#include "base/wire.h"

enum { TEXT = 1, SKIPPED = 2 };

enum log_kind merged_log_kind(struct timeline *t, const struct entry *e)
{
    if (e->head.body == ORRERY__EVENT__BODY_TRACE) {
        const struct schema_type *type = timeline_trace_type(t, e);
        const char *name = type ? schema_name(type) : "";
        return strcmp(name, "external.Event") == 0     ? LOG_KIND_EVENT
               : strcmp(name, "external.Mistake") == 0 ? LOG_KIND_ERROR
                                                       : LOG_KIND_NONE;
    }
    struct bytes text = wire_bytes(e->head.payload, TEXT);
    if (e->head.body == ORRERY__EVENT__BODY_LOG_LINE) {
        bool annotation = line_starts_with(text, "@state ") || line_starts_with(text, "@event ");
        return annotation && !wire_number(e->head.payload, SKIPPED) ? LOG_KIND_NONE
                                                                    : LOG_KIND_STDERR;
    }
    /* These commands steer the clients and the playback, and the nodes do not notice them. */
    bool steers = line_starts_with(text, "set ") || line_starts_with(text, "pace ") ||
                  line_starts_with(text, "end");
    return e->head.body == ORRERY__EVENT__BODY_OPERATOR && !steers ? LOG_KIND_COMMAND
                                                                   : LOG_KIND_NONE;
}

bool log_line_is_stack_frame(struct bytes line)
{
    struct bytes text = line_trim(line);
    return text.base != line.base && (line_starts_with(text, "File \"") ||
                                      (line_starts_with(text, "at ") && line_contains(text, ":")) ||
                                      (line_contains(text, ".go:") && line_contains(text, " +0x")));
}

bool log_has_stack_trace(struct bytes text)
{
    for (struct bytes line; lines_next(&text, &line);)
        if (log_line_is_stack_frame(line))
            return true;
    return false;
}
