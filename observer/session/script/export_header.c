#include "session/script/export_header.h"

#include "base/must.h"
#include "cluster/aliases.h"
#include "cluster/units.h"
#include "session/script/plan.h"
#include "sim/world/run_setup.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

/* --- the recorded cluster --- */

static void append_text(char ***texts, size_t *n, struct buf *text)
{
    buf_append(text, bytes_of("", 1));
    *texts = must_grow(*texts, *n, *n + 1, sizeof **texts);
    (*texts)[(*n)++] = must_copy((const char *)text->base);
    buf_clear(text);
}

static Orrery__ClusterInstance *instance_from_start(const Orrery__Instance *from)
{
    struct buf text = {0};
    Orrery__ClusterInstance *in = must_alloc(1, sizeof *in);
    orrery__cluster_instance__init(in);
    in->protocol = must_copy(from->protocol);
    for (size_t i = 0; i < from->n_settings; i++) {
        buf_printf(&text, "%s=%s", from->settings[i]->key, from->settings[i]->value);
        append_text(&in->settings, &in->n_settings, &text);
    }
    for (size_t i = 0; i < from->n_flaws; i++) {
        buf_printf(&text, "%s", from->flaws[i]);
        append_text(&in->flaws, &in->n_flaws, &text);
    }
    buf_free(&text);
    return in;
}

static Orrery__ClusterGroup *group_from_start(const Orrery__Start *start)
{
    Orrery__ClusterGroup *g = must_alloc(1, sizeof *g);
    orrery__cluster_group__init(g);
    g->name = must_copy(start->group);
    g->instances = must_alloc(start->n_instances, sizeof *g->instances);
    for (; g->n_instances < start->n_instances; g->n_instances++)
        g->instances[g->n_instances] = instance_from_start(start->instances[g->n_instances]);
    return g;
}

static const Orrery__Start *first_start(struct timeline *t, uint32_t node)
{
    const Orrery__Start *start = timeline_start_of(t, node, 1);
    return start ? start : timeline_start(t, node); /* Kept disks continue the count of boots. */
}

/* Only a simulated run records its cluster, but real nodes report the same when they start. */
static bool describe_from_starts(struct timeline *t, Orrery__SimulatedCluster *m)
{
    const Orrery__RunInfo *info = timeline_info(t);
    const Orrery__Start *firsts[CLUSTER_GROUPS_MAX];
    m->n_groups = 0;
    m->groups = must_alloc(CLUSTER_GROUPS_MAX, sizeof *m->groups);
    for (uint32_t node = 1; node <= info->nodes; node++) {
        const Orrery__Start *start = first_start(t, node);
        if (!start || !start->n_instances)
            return false;
        if (node == 1 || strcmp(start->group, m->groups[m->n_groups - 1]->name) != 0) {
            if (m->n_groups == CLUSTER_GROUPS_MAX)
                return false;
            firsts[m->n_groups] = start;
            m->groups[m->n_groups++] = group_from_start(start);
        }
        m->groups[m->n_groups - 1]->nodes++;
        m->level = start->level;
    }
    for (size_t a = 0; m->n_groups > 1 && a < m->n_groups; a++)
        for (size_t b = 0; b < m->n_groups; b++)
            for (size_t i = 0; i < firsts[a]->n_members; i++)
                m->groups[a]->peers |= (uint32_t)(firsts[a]->members[i] == firsts[b]->node) << b;
    m->epoch = true;
    m->base_latency_ns = info->base_latency_ns;
    m->watchable = info->watchable_pace > 0;
    return true;
}

static void pack(const Orrery__SimulatedCluster *m, struct buf *into)
{
    const size_t size = orrery__simulated_cluster__get_packed_size(m);
    buf_reserve(into, size + 1);
    orrery__simulated_cluster__pack(m, buf_extend(into, size));
}

static Orrery__SimulatedCluster *recorded_cluster(struct timeline *t)
{
    const Orrery__SimulatedCluster *recorded = timeline_info(t)->cluster;
    struct buf packed = {0};
    if (recorded)
        pack(recorded, &packed);
    Orrery__SimulatedCluster *m = orrery__simulated_cluster__unpack(NULL, packed.len, packed.base);
    buf_free(&packed);
    if (m && (recorded || describe_from_starts(t, m)) && run_script_main_instance(m))
        return m;
    orrery__simulated_cluster__free_unpacked(m, NULL);
    return NULL;
}

/* --- the same cluster as a sandbox --- */

/* Returns the cluster that the header's lines give, or NULL. */
static Orrery__SimulatedCluster *plan_header(const struct buf *header, bool simulated)
{
    static const struct run_script_flags no_flags;
    struct run_script script;
    struct run_script_plan plan = {0};
    struct session_options o = {.simulated = simulated};
    Orrery__SimulatedCluster *m = NULL;
    char why[200];
    if (run_script_parse(&script, "", buf_bytes(header), &no_flags, why, sizeof why) &&
        run_script_plan(&plan, &script, &o, why, sizeof why)) {
        m = run_setup_describe(o.groups, o.n_groups, o.level, o.load, NULL, false);
        m->edition = 0;
        m->base_latency_ns = o.base_latency_ns;
        m->watchable = o.watchable;
    }
    run_script_plan_free(&plan);
    run_script_free(&script);
    return m;
}

static void put_line(const char *key, const char *value, struct buf *into)
{
    buf_printf(into, "%s: ", key);
    word_quote(value, into);
    buf_printf(into, "\n");
}

/* A sandbox addresses its clients and its helper protocols by a prefix. */
static void put_instance(const Orrery__ClusterInstance *in, size_t skipped, bool prefixed,
                         struct buf *into)
{
    struct buf text = {0};
    for (size_t i = skipped; i < in->n_settings + in->n_flaws; i++) {
        const bool is_setting = i < in->n_settings;
        char *key = must_copy(is_setting ? in->settings[i] : in->flaws[i - in->n_settings]);
        char *value = is_setting ? strchr(key, '=') : NULL;
        if (value)
            *value++ = 0;
        const char *standard = value ? setting_standard(in->protocol, key) : NULL;
        buf_clear(&text);
        buf_printf(&text, "%s%s%s%s%s%c", prefixed ? in->protocol : "", prefixed ? "." : "",
                   standard ? standard : key, value ? "=" : "", value ? value : "", 0);
        put_line(is_setting ? "set" : "bug", (const char *)text.base, into);
        free(key);
    }
    buf_free(&text);
}

/* Lists what the recorded cluster has beyond the preset of a plain sandbox. */
static void put_changes(const Orrery__SimulatedCluster *m, const Orrery__SimulatedCluster *plain,
                        struct buf *into)
{
    for (size_t g = 0; g < m->n_groups; g++)
        for (size_t i = 0; i < m->groups[g]->n_instances; i++) {
            const Orrery__ClusterInstance *in = m->groups[g]->instances[i];
            const bool known = g < plain->n_groups && i < plain->groups[g]->n_instances;
            const size_t preset = known ? plain->groups[g]->instances[i]->n_settings : 0;
            put_instance(in, preset <= in->n_settings ? preset : 0, g + i > 0, into);
        }
}

/* Appends the lines that give exactly this cluster in a sandbox, if there are any. */
static bool put_as_sandbox(const Orrery__SimulatedCluster *m, bool simulated, struct buf *into)
{
    struct buf header = {0}, wanted = {0}, got = {0};
    put_line("protocol", m->groups[0]->instances[0]->protocol, &header);
    buf_printf(&header, "nodes: %" PRIu32 "\n%s", m->groups[0]->nodes,
               m->watchable ? "slow: yes\n" : "");
    Orrery__SimulatedCluster *plain = plan_header(&header, simulated), *planned = NULL;
    if (plain) {
        put_changes(m, plain, &header);
        planned = plan_header(&header, simulated);
    }
    if (planned)
        pack(planned, &got);
    pack(m, &wanted);
    const bool same = planned && bytes_equal(buf_bytes(&wanted), buf_bytes(&got));
    if (same)
        buf_append(into, buf_bytes(&header));
    orrery__simulated_cluster__free_unpacked(plain, NULL);
    orrery__simulated_cluster__free_unpacked(planned, NULL);
    buf_free(&header);
    buf_free(&wanted);
    buf_free(&got);
    return same;
}

/* --- any other cluster --- */

static void put_with_setup(const Orrery__SimulatedCluster *m, struct buf *into)
{
    enum { BASE64 = sodium_base64_VARIANT_URLSAFE_NO_PADDING };
    Orrery__ClusterInstance *in = run_script_main_instance(m);
    const Orrery__ClusterInstance whole = *in;
    const char *name = in->protocol;
    for (size_t i = 0; in != m->groups[0]->instances[0] && i < in->n_settings; i++)
        if (strncmp(in->settings[i], "workload=", strlen("workload=")) == 0)
            name = in->settings[i] + strlen("workload=");
    put_line("protocol", name, into);
    buf_printf(into, "nodes: %" PRIu32 "\n", m->groups[0]->nodes);
    put_instance(in, 0, false, into);

    struct buf packed = {0};
    in->n_settings = in->n_flaws = 0;
    pack(m, &packed);
    *in = whole;
    const size_t size = sodium_base64_encoded_len(packed.len, BASE64);
    char *text = sodium_bin2base64(must_alloc(size, 1), size, packed.base, packed.len, BASE64);
    buf_printf(into, "# The next line encodes the other nodes, the clients and the network.\n");
    put_line("setup", text, into);
    free(text);
    buf_free(&packed);
}

bool run_script_write_header(struct timeline *t, uint64_t duration_ns, struct buf *into)
{
    const Orrery__RunInfo *info = timeline_info(t);
    Orrery__SimulatedCluster *m = recorded_cluster(t);
    if (!m)
        return false;
    const uint32_t edition = m->edition ? m->edition : 1;
    m->edition = 0;
    if (run_script_main_instance(m) != m->groups[0]->instances[0] ||
        !put_as_sandbox(m, info->cluster != NULL, into))
        put_with_setup(m, into);
    if (info->seed)
        buf_printf(into, "seed: %" PRIu64 "\n", info->seed);
    if (info->cluster)
        buf_printf(into, "edition: %" PRIu32 "\n", edition);
    if (!info->simulated)
        buf_printf(into, "from-real-run: yes\n");
    buf_printf(into, "duration: ");
    duration_line((int64_t)duration_ns, into);
    buf_printf(into, "\n");
    orrery__simulated_cluster__free_unpacked(m, NULL);
    return true;
}
