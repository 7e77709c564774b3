#include "timeline/program_names.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { HELPER_NODES = 2 }; /* One node runs the clients, and one runs the services. */

const char *program_node_name(const Orrery__Start *start, char room[ROSTER_NAME_SIZE])
{
    const Orrery__Instance *in = start->n_instances ? start->instances[0] : NULL;
    if (!in || strcmp(in->message_type, "external.Message") != 0 || start->nodes <= HELPER_NODES)
        return NULL;
    const char *names = "";
    for (size_t i = 0; i < in->n_settings; i++)
        if (strcmp(in->settings[i]->key, "names") == 0)
            names = in->settings[i]->value;
    const struct roster roster = roster_parse(start->nodes - HELPER_NODES, names);
    if (start->node > roster.nodes)
        return start->node == roster_clients(&roster) ? "clients" : "services";
    return roster_accept(names, NULL, 0) ? roster_name(&roster, start->node, room) : NULL;
}

static bool starts_with(const char *text, const char *prefix)
{
    return text && strncmp(text, prefix, strlen(prefix)) == 0;
}

uint32_t run_program_nodes(const Orrery__RunInfo *run)
{
    bool runs_program = starts_with(run->protocol, "external+") && run->nodes > HELPER_NODES;
    return runs_program ? run->nodes - HELPER_NODES : 0;
}

bool run_tests_program(const Orrery__RunInfo *run)
{
    return run_program_nodes(run) > 0 && !starts_with(run->line, "orrery sandbox ");
}

const char *timeline_internal_name(struct timeline *t, uint32_t node)
{
    const Orrery__Start *start =
        run_program_nodes(timeline_info(t)) ? timeline_start(t, node) : NULL;
    bool is_plain = start && !start->name[strspn(start->name, "n0123456789")];
    return is_plain ? start->name : timeline_lane(t, node);
}

/* Reads a name such as "n3" and advances `*at`. Returns 0 unless it is one of the first `nodes`. */
static uint32_t read_node(const char **at, uint32_t nodes)
{
    char *end;
    if ((*at)[0] != 'n' || !isdigit((unsigned char)(*at)[1]))
        return 0;
    unsigned long node = strtoul(*at + 1, &end, 10);
    if (node == 0 || node > nodes || isalpha((unsigned char)*end))
        return 0;
    *at = end;
    return (uint32_t)node;
}

static bool has_own_names(struct timeline *t, uint32_t nodes)
{
    for (uint32_t node = 1; node <= nodes && node < timeline_lanes(t); node++)
        if (strcmp(timeline_lane(t, node), timeline_internal_name(t, node)) != 0)
            return true;
    return false;
}

void timeline_rename_nodes(struct timeline *t, const char *text, struct buf *into)
{
    uint32_t nodes = run_program_nodes(timeline_info(t));
    if (nodes >= timeline_lanes(t) || !has_own_names(t, nodes))
        nodes = 0;
    for (const char *at = text; *at;) {
        bool starts_word = at == text || !isalnum((unsigned char)at[-1]);
        uint32_t first = starts_word ? read_node(&at, nodes) : 0;
        if (!first) {
            buf_append(into, bytes_of(at++, 1));
            continue;
        }
        const char *range_end = at + 1;
        uint32_t last = *at == '-' ? read_node(&range_end, nodes) : 0;
        buf_printf(into, "%s", timeline_lane(t, first));
        for (uint32_t node = first + 1; node <= last; node++)
            buf_printf(into, ",%s", timeline_lane(t, node));
        at = last > first ? range_end : at;
    }
}

uint32_t timeline_find_program_node(struct timeline *t, const char *name)
{
    uint32_t nodes = run_program_nodes(timeline_info(t));
    for (uint32_t node = 1; node <= nodes && node < timeline_lanes(t); node++)
        if (strcmp(timeline_lane(t, node), name) == 0)
            return node;
    return 0;
}

static uint32_t internal_number(struct timeline *t, uint32_t number)
{
    char name[ROSTER_NAME_SIZE];
    (void)snprintf(name, sizeof name, "n%u", number);
    uint32_t node = timeline_find_program_node(t, name);
    return node ? node : number;
}

void timeline_use_internal_names(struct timeline *t, const char *text, struct buf *into)
{
    while (*text) {
        const char *at = text, *end = text + strcspn(text, " ,/=");
        uint32_t first = read_node(&at, INT32_MAX), last = first;
        if (first && *at == '-') {
            at++;
            last = read_node(&at, first + timeline_lanes(t));
        }
        if (!first || last < first || at != end)
            buf_append(into, bytes_of(text, (size_t)(end - text)));
        else
            for (uint32_t number = first; number <= last; number++)
                buf_printf(into, "%sn%u", number > first ? "," : "", internal_number(t, number));
        text = *end ? end + 1 : end;
        buf_append(into, bytes_of(end, (size_t)(text - end)));
    }
}
