#include "registry/preset.h"

#include "registry/subject.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static bool skip_placeholder(const char **text, const char *placeholder)
{
    if (strncmp(*text, placeholder, strlen(placeholder)) != 0)
        return false;
    *text += strlen(placeholder);
    return true;
}

void preset_expand(const char *text, struct preset_values values, char *into, size_t size)
{
    *into = 0;
    for (size_t at = 0; *text && at + 1 < size; at += strlen(into + at)) {
        if (values.node && skip_placeholder(&text, "{node}"))
            (void)snprintf(into + at, size - at, "n%" PRIu32, values.node);
        else if (values.last && skip_placeholder(&text, "{last}"))
            (void)snprintf(into + at, size - at, "n%" PRIu32, values.last);
        else if (values.n && skip_placeholder(&text, "{n}"))
            (void)snprintf(into + at, size - at, "%" PRIu64, values.n);
        else
            (void)snprintf(into + at, size - at, "%c", *text++);
    }
}

bool preset_allows_nodes(const char *protocol, uint64_t nodes, char *why, size_t why_size)
{
    const struct subject *subject = subject_find(protocol);
    const uint32_t most = subject && subject->preset ? subject->preset->nodes_max : 0;
    if (most == 0 || nodes <= most)
        return true;
    (void)snprintf(why, why_size,
                   "%s supports at most %" PRIu32 " nodes, but this cluster would have %" PRIu64
                   "; use fewer nodes",
                   protocol, most, nodes);
    return false;
}
