#include "session/limits.h"
#include "session/past.h"
#include "session/session_internal.h"

#include "base/check.h"
#include "base/must.h"
#include "cluster/cluster.h"
#include "cluster/lab_roles.h"
#include "storage/files.h"
#include "timeline/program_names.h"
#include "timeline/sentence.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool has_word(const char *list, const char *word)
{
    size_t n = strlen(word);
    for (const char *at = list; (at = strstr(at, word)); at++)
        if ((at == list || at[-1] == '+') && (at[n] == '+' || !at[n]))
            return true;
    return false;
}

void name_protocols(struct session *s)
{
    const struct session_options *o = &s->options;
    for (size_t g = 0; g < o->n_groups; g++)
        for (size_t i = 0; i < o->groups[g].n_instances; i++) {
            const char *protocol = o->groups[g].instances[i].protocol;
            size_t n = strlen(s->protocol);
            if (!has_word(s->protocol, protocol))
                (void)snprintf(s->protocol + n, sizeof s->protocol - n, "%s%s", n ? "+" : "",
                               protocol);
        }
}

static Orrery__RunInfo *copy_info(const Orrery__RunInfo *info)
{
    size_t size = orrery__run_info__get_packed_size(info);
    uint8_t *packed = must_alloc(size, 1);
    orrery__run_info__pack(info, packed);
    Orrery__RunInfo *copy = orrery__run_info__unpack(NULL, size, packed);
    CHECK(copy);
    free(packed);
    return copy;
}

static void append_text(char ***list, size_t *n, const char *text)
{
    *list = realloc(*list, (*n + 1) * sizeof **list);
    CHECK(*list);
    (*list)[(*n)++] = must_copy(text);
}

static Orrery__NodeStatus *node_status(struct session *s, uint32_t number)
{
    struct cluster_node n;
    Orrery__NodeStatus *into = must_alloc(1, sizeof *into);
    orrery__node_status__init(into);
    CHECK(s->cluster->ops->node(s->cluster, number, &n));
    into->node = number;
    into->name = must_copy(n.name);
    into->label = must_copy(timeline_lane(s->timeline, number));
    const Orrery__Lab *lab = s->viewers.lab.lab;
    if (lab && lab_role(lab, number)) {
        into->lab_name = must_copy(lab_role(lab, number));
        into->lab_label = must_copy(lab_role_label(lab, number));
    }
    into->group = must_copy(n.group);
    into->pid = n.pid;
    into->boot = n.boot;
    into->state = must_copy(node_state_name(n.state));
    into->client_port = n.client_port;
    into->client_line = must_copy(n.client_line);
    into->udp_port = n.udp_port;
    into->tcp_port = n.tcp_port;
    into->lost = n.lost;
    into->address = must_copy(n.address ? n.address : "");
    into->host = must_copy(n.host ? n.host : "");
    into->unreachable = n.unreachable;
    into->one_clock = n.one_clock;
    into->clock_known = n.offset_known;
    into->clock_ns = n.offset_ns;
    into->clock_bound_ns = n.offset_bound_ns;
    into->words = must_copy(n.words ? n.words : "");
    beliefs_of(s, number, into);
    settings_of(s, number, into);
    node_roles_fill_status(s, number, into);
    return into;
}

static void add_fault(void *arg, uint32_t node, const char *words, const char *label)
{
    Orrery__Status *status = arg;
    if (node == 0 || node > status->n_nodes) {
        append_text(&status->links, &status->n_links, words);
        return;
    }
    Orrery__NodeStatus *n = status->nodes[node - 1];
    append_text(&n->faults, &n->n_faults, words);
    append_text(&n->fault_labels, &n->n_fault_labels, label);
}

enum { OLDEST_MAX = 10 };

static void add_held(const struct session *s, Orrery__Status *status)
{
    const struct cluster_ops *ops = s->cluster->ops;
    status->held = ops->held ? ops->held(s->cluster) : 0;
    status->still = ops->still && ops->still(s->cluster);
    size_t n = !ops->held_at ? 0 : status->held < OLDEST_MAX ? status->held : OLDEST_MAX;
    status->oldest = must_alloc(n, sizeof *status->oldest);
    for (; status->n_oldest < n; status->n_oldest++) {
        struct cluster_held h;
        ops->held_at(s->cluster, (uint32_t)status->n_oldest, &h);
        Orrery__HeldBack *into = must_alloc(1, sizeof *into);
        orrery__held_back__init(into);
        into->from = h.from;
        into->to = h.to;
        into->event = h.event;
        into->kind = must_copy(h.kind);
        into->label = must_copy(message_label(timeline_start(s->timeline, h.from), h.kind));
        status->oldest[status->n_oldest] = into;
    }
}

static void add_parting(const struct session *s, Orrery__Status *status)
{
    uint64_t ordinal, ns;
    struct past *past = s->options.past ? s->options.past : s->compared;
    if (!past)
        return;
    if (s->options.past)
        past_catch_up(past, s->timeline);
    int parted = past_parted(past, &ordinal, &ns);
    status->alone = parted == PAST_ALONE;
    if (parted != PAST_PARTED)
        return;
    status->parted = ordinal;
    status->parted_ns = ns;
}

static void rename_nodes(const struct session *s, char **texts, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct buf renamed = {0};
        timeline_rename_nodes(s->timeline, texts[i], &renamed);
        buf_append(&renamed, bytes_of("", 1));
        free(texts[i]);
        texts[i] = (char *)renamed.base;
    }
}

/* The process that asks may have another working directory. */
static char *copy_recording_path(const struct session *s)
{
    char resolved[PATH_ROOM];
    const char *path = s->files.recording;
    return must_copy(
        *path && *path != '/' && file_resolve(path, resolved, sizeof resolved) ? resolved : path);
}

Orrery__Status *session_status(struct session *s)
{
    Orrery__Status *status = must_alloc(1, sizeof *status);
    orrery__status__init(status);
    status->run = copy_info(timeline_info(s->timeline));
    status->n_nodes = s->cluster->ops->nodes(s->cluster);
    status->nodes = must_alloc(status->n_nodes, sizeof *status->nodes);
    for (uint32_t i = 0; i < status->n_nodes; i++)
        status->nodes[i] = node_status(s, i + 1);
    status->pace = s->cluster->ops->pace(s->cluster);
    status->now_ns = cluster_now(s->cluster);
    status->newest = timeline_newest(s->timeline);
    status->recorded_bytes = timeline_recorded(s->timeline);
    status->recording = copy_recording_path(s);
    status->recorded = s->options.replay != NULL;
    const char *trouble = limits_notice(s);
    status->trouble = must_copy(trouble ? trouble : "");
    status->cut_short_at = timeline_cut_short_at(s->timeline);
    status->holes = timeline_holes(s->timeline);
    status->traffic = s->automatic.traffic;
    add_parting(s, status);
    add_held(s, status);
    if (s->cluster->ops->faults)
        s->cluster->ops->faults(s->cluster, add_fault, status);
    for (uint32_t i = 0; i < s->program_nodes && i < status->n_nodes; i++)
        rename_nodes(s, status->nodes[i]->fault_labels, status->nodes[i]->n_fault_labels);
    return status;
}
