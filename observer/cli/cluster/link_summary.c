#include "cli/cluster/link_summary.h"

#include "base/must.h"
#include "cli/common/cli.h"
#include "cluster/units.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The links from each of `senders` to each of `receivers`. Both are arrays of node numbers. */
struct link_group {
    struct buf senders, receivers;
    const char *fault; /* As in ": cut". */
};

static const char separator[] = " to n";

bool link_summary_covers(const char *fault)
{
    return *fault == 'n' && strstr(fault, separator);
}

/* Adds a group for each distinct fault on the node's links, and returns how many it added. */
static size_t group_by_fault(const Orrery__NodeStatus *node, struct link_group *groups)
{
    size_t n = 0;
    for (size_t i = 0; i < node->n_faults; i++) {
        if (!link_summary_covers(node->faults[i]))
            continue;
        char *fault;
        uint32_t to =
            (uint32_t)strtoul(strstr(node->faults[i], separator) + strlen(separator), &fault, 10);
        size_t at = 0;
        while (at < n && strcmp(groups[at].fault, fault) != 0)
            at++;
        if (at == n) {
            groups[n++].fault = fault;
            buf_append(&groups[at].senders, bytes_of(&node->node, sizeof node->node));
        }
        buf_append(&groups[at].receivers, bytes_of(&to, sizeof to));
    }
    return n;
}

static void print_group(const struct link_group *g)
{
    struct buf line = {0};
    node_list_print((const void *)g->senders.base, g->senders.len / sizeof(uint32_t), &line);
    buf_printf(&line, " to ");
    node_list_print((const void *)g->receivers.base, g->receivers.len / sizeof(uint32_t), &line);
    printf("%.*s%s\n", (int)line.len, (const char *)line.base, cli_clean(g->fault));
    buf_free(&line);
}

void link_summary_print(const Orrery__Status *status)
{
    size_t room = 1, n = 0;
    for (size_t i = 0; i < status->n_nodes; i++)
        room += status->nodes[i]->n_faults;
    struct link_group *groups = must_alloc(room, sizeof *groups);
    for (size_t i = 0; i < status->n_nodes; i++)
        n += group_by_fault(status->nodes[i], groups + n);
    for (struct link_group *g = groups; g < groups + n; g++) {
        for (struct link_group *other = g + 1; g->senders.len && other < groups + n; other++)
            if (strcmp(g->fault, other->fault) == 0 &&
                bytes_equal(buf_bytes(&g->receivers), buf_bytes(&other->receivers))) {
                buf_append(&g->senders, buf_bytes(&other->senders));
                buf_clear(&other->senders);
            }
        if (g->senders.len)
            print_group(g);
        buf_free(&g->senders);
        buf_free(&g->receivers);
    }
    free(groups);
}
