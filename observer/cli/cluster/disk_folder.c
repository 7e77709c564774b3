#include "cli/cluster/disk_folder.h"

#include "base/lines.h"
#include "base/must.h"
#include "cluster/aliases.h"
#include "output/output.h"
#include "registry/subject.h"
#include "storage/files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { MANIFEST_BYTES_MAX = 1 << 20, SETTING_BYTES_MAX = 512 };

static const char heading[] = "# The cluster that owns these disks. Orrery maintains this file.\n";
static const struct file_kind manifest_kind = {.name = "the description of a cluster",
                                               .access = OUTPUT_PRIVATE};

static void manifest_path(const struct disk_folder *f, char path[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/cluster.txt", f->path);
}

void stored_cluster_add(struct stored_cluster *c, uint32_t node, const char *group)
{
    c->added = grow_by_one(c->added, c->n_added, sizeof *c->added);
    struct added_node *added = &c->added[c->n_added++];
    added->node = node;
    (void)snprintf(added->group, sizeof added->group, "%s", group);
}

static void stored_cluster_free(struct stored_cluster *c)
{
    free(c->added);
    strings_free(&c->removed);
    strings_free(&c->settings);
    *c = (struct stored_cluster){0};
}

/* --- cluster.txt --- */

/* Returns 0 unless the text begins with a possible node number. */
static uint32_t parse_number(const char *text, char **rest)
{
    unsigned long number = strtoul(text, rest, 10);
    return number <= UINT16_MAX ? (uint32_t)number : 0;
}

static bool parse_line(struct stored_cluster *c, char *line)
{
    char *value = strchr(line, ' '), *rest;
    if (!*line || *line == '#')
        return true;
    if (!value)
        return false;
    *value++ = 0;
    if (strcmp(line, "protocol") == 0) {
        (void)snprintf(c->protocol, sizeof c->protocol, "%s", value);
    } else if (strcmp(line, "founders") == 0) {
        c->founders = parse_number(value, &rest);
    } else if (strcmp(line, "added") == 0 && *value == 'n' && parse_number(value + 1, &rest)) {
        uint32_t node = parse_number(value + 1, &rest);
        stored_cluster_add(c, node, rest + strspn(rest, " "));
    } else if (strcmp(line, "removed") == 0) {
        strings_add(&c->removed, value);
    } else if (strcmp(line, "set") == 0 && strchr(value, '=')) {
        strings_add(&c->settings, value);
    } else {
        return false;
    }
    return true;
}

static bool read_manifest(const char *path, struct stored_cluster *c, char *why, size_t why_size)
{
    struct buf file = {0};
    if (!file_read(path, MANIFEST_BYTES_MAX, &file, why, why_size)) {
        buf_free(&file);
        return false;
    }
    bool valid = true;
    for (struct bytes text = buf_bytes(&file), line; valid && lines_next(&text, &line);) {
        char copy[SETTING_BYTES_MAX + 8];
        line = line_trim(line);
        (void)snprintf(copy, sizeof copy, "%.*s", (int)line.len, (const char *)line.base);
        valid = parse_line(c, copy);
    }
    buf_free(&file);
    valid = valid && *c->protocol && c->founders > 0;
    if (!valid)
        (void)snprintf(why, why_size,
                       "%.200s is damaged or comes from a newer release; if you delete it, Orrery "
                       "infers the cluster from the nodes' files",
                       path);
    return valid;
}

static bool write_manifest(const struct disk_folder *f, char *why, size_t why_size)
{
    const struct stored_cluster *c = &f->stored;
    if (f->shared)
        return true;
    struct buf text = {0};
    buf_printf(&text, "%sprotocol %s\nfounders %u\n", heading, c->protocol, c->founders);
    for (size_t i = 0; i < c->settings.n; i++)
        buf_printf(&text, "set %s\n", c->settings.all[i]);
    for (const struct added_node *a = c->added; a && a < c->added + c->n_added; a++)
        buf_printf(&text, "added n%u%s%s\n", a->node, *a->group ? " " : "", a->group);
    for (size_t i = 0; i < c->removed.n; i++)
        buf_printf(&text, "removed %s\n", c->removed.all[i]);
    char path[PATH_MAX];
    manifest_path(f, path);
    bool written = output_write(path, &manifest_kind, buf_bytes(&text), why, why_size);
    buf_free(&text);
    return written;
}

/* --- settings --- */

static bool same_key(const char *a, const char *b)
{
    return strncmp(a, b, strcspn(a, "=") + 1) == 0;
}

static char **find_setting(const struct strings *list, const char *setting)
{
    for (size_t i = list->n; i-- > 0;)
        if (same_key(list->all[i], setting))
            return &list->all[i];
    return NULL;
}

static void put_setting(struct strings *list, const char *setting)
{
    char **old = find_setting(list, setting);
    if (old) {
        free(*old);
        *old = must_copy(setting);
    } else {
        strings_add(list, setting);
    }
}

static const char *const *layout_of(const char *protocol)
{
    static const char *const none[] = {NULL};
    const struct subject *subject = subject_find(protocol);
    return subject && subject->layout ? subject->layout : none;
}

/* Copies the settings that place data into `into`, under their original keys. */
static void take_layout(struct strings *into, const char *protocol, const char *const *settings,
                        size_t n)
{
    for (size_t i = 0; i < n; i++) {
        char *setting = setting_original(protocol, settings[i]);
        for (const char *const *usual = layout_of(protocol); *usual; usual++)
            if (same_key(*usual, setting))
                put_setting(into, setting);
        free(setting);
    }
}

static bool settings_match(const struct disk_folder *f, const struct strings *given, char *why,
                           size_t why_size)
{
    for (size_t i = 0; i < given->n; i++) {
        char **stored = find_setting(&f->stored.settings, given->all[i]);
        if (!stored || strcasecmp(*stored, given->all[i]) == 0)
            continue;
        (void)snprintf(why, why_size,
                       "the data in %.200s was stored with %.60s, so %.60s would hide it; leave "
                       "that setting out, or choose another folder",
                       f->path, *stored, given->all[i]);
        return false;
    }
    return true;
}

/* --- opening --- */

static bool members_match(struct disk_folder *f, uint32_t nodes, char *why, size_t why_size)
{
    const struct stored_cluster *c = &f->stored;
    const struct subject *subject = subject_find(c->protocol);
    uint32_t servers = c->founders;
    for (size_t i = 0; i < c->n_added; i++)
        servers += !*c->added[i].group;
    if (nodes == 0 || nodes == c->founders || nodes == servers)
        return true;
    if (nodes > servers && subject && subject->grows) {
        f->more_servers = nodes - servers;
        return true;
    }
    (void)snprintf(why, why_size,
                   "%.200s belongs to a cluster of %u node%s, not %u; leave out --nodes and use "
                   "'add' or 'remove', or choose another folder",
                   f->path, servers, servers == 1 ? "" : "s", nodes);
    return false;
}

static bool protocol_matches(const struct disk_folder *f, const char *protocol, char *why,
                             size_t why_size)
{
    if (strcmp(f->stored.protocol, protocol) == 0)
        return true;
    (void)snprintf(
        why, why_size,
        "%.200s belongs to a cluster that runs %s, so %s cannot use it; choose another folder",
        f->path, f->stored.protocol, protocol);
    return false;
}

/* `has_data` is false for a folder that any cluster may take over, as after a failed start. */
static bool read_folder(struct disk_folder *f, const char *protocol, bool *has_data, char *why,
                        size_t why_size)
{
    char path[PATH_MAX];
    manifest_path(f, path);
    struct disk_contents contents = disk_contents_read(f->path, protocol, &f->stored);
    *has_data = contents.has_data;
    if (!file_is_there(path)) {
        f->shared = contents.shared;
        return true;
    }
    stored_cluster_free(&f->stored);
    return read_manifest(path, &f->stored, why, why_size);
}

static void complete_settings(struct disk_folder *f, struct cluster_instance *wanted, bool has_data)
{
    for (size_t i = 0; i < wanted->n_settings; i++)
        strings_add(&f->settings, wanted->settings[i]);
    for (const char *const *usual = layout_of(wanted->protocol); *usual; usual++) {
        char **stored = find_setting(&f->stored.settings, *usual);
        if (stored && strcasecmp(*stored, *usual) != 0)
            strings_add(&f->settings, *stored);
        /* The data in an older folder may have been stored with any value. */
        if (!stored && !has_data)
            strings_add(&f->stored.settings, *usual);
    }
    wanted->settings = (const char *const *)f->settings.all;
    wanted->n_settings = f->settings.n;
}

bool disk_folder_open(struct disk_folder *f, const char *path, struct cluster_instance *wanted,
                      uint32_t *nodes, char *why, size_t why_size)
{
    bool has_data;
    *f = (struct disk_folder){.path = path};
    if (!read_folder(f, wanted->protocol, &has_data, why, why_size))
        return false;
    struct strings given = {0};
    take_layout(&given, wanted->protocol, wanted->settings, wanted->n_settings);
    bool matches = f->stored.founders > 0 && protocol_matches(f, wanted->protocol, why, why_size) &&
                   settings_match(f, &given, why, why_size) &&
                   members_match(f, *nodes, why, why_size);
    strings_free(&given);
    if (!matches && has_data)
        return false;
    if (matches)
        *nodes = f->stored.founders;
    else
        stored_cluster_free(&f->stored);
    (void)snprintf(f->stored.protocol, sizeof f->stored.protocol, "%s", wanted->protocol);
    take_layout(&f->stored.settings, wanted->protocol, wanted->settings, wanted->n_settings);
    if (has_data && !disk_contents_infer_layout(path, &f->stored, why, why_size))
        return false;
    complete_settings(f, wanted, has_data);
    return true;
}

void disk_folder_close(struct disk_folder *f)
{
    stored_cluster_free(&f->stored);
    strings_free(&f->settings);
}

/* --- while the cluster runs --- */

static bool add_node(struct session *s, const char *group, char *why, size_t why_size)
{
    char line[64];
    (void)snprintf(line, sizeof line, "add%s%s", *group ? " --group " : "", group);
    return session_act_automatically(s, line, why, why_size) == 0;
}

static bool restore_added(struct session *s, const struct added_node *added, char *why,
                          size_t why_size)
{
    struct cluster *c = session_cluster(s);
    /* Clients store nothing, so they fill the node numbers that the folder does not account for. */
    const char *clients = c->ops->group(c, 1);
    while (clients && c->ops->nodes(c) + 1 < added->node)
        if (!add_node(s, clients, why, why_size))
            return false;
    if (c->ops->nodes(c) + 1 == added->node)
        return add_node(s, added->group, why, why_size);
    (void)snprintf(why, why_size,
                   "the node n%u was added to this cluster in an earlier run, but now it would get "
                   "another number; use the settings of that run",
                   added->node);
    return false;
}

static uint32_t count_servers(const struct cluster *c)
{
    struct cluster_node n;
    uint32_t servers = 0;
    while (c->ops->node(c, servers + 1, &n) && strcmp(n.group, c->ops->group(c, 0)) == 0)
        servers++;
    return servers;
}

bool disk_folder_restore(struct disk_folder *f, struct session *s, char *why, size_t why_size)
{
    struct cluster *c = session_cluster(s);
    f->stored.founders = count_servers(c);
    for (uint32_t i = 0, next = f->stored.founders + (uint32_t)f->stored.n_added + 1;
         i < f->more_servers; i++)
        stored_cluster_add(&f->stored, next + i, "");
    for (size_t i = 0; i < f->stored.n_added; i++)
        if (!restore_added(s, &f->stored.added[i], why, why_size))
            return false;
    for (size_t i = 0; i < f->stored.removed.n; i++) {
        char line[64];
        (void)snprintf(line, sizeof line, "remove %s", f->stored.removed.all[i]);
        if (session_act_automatically(s, line, why, why_size) != 0)
            return false;
    }
    f->recording = true;
    return write_manifest(f, why, why_size);
}

static void record_add(struct stored_cluster *stored, const struct cluster *c,
                       const Orrery__Add *add)
{
    uint32_t last = c->ops->nodes(c), count = add->has_count ? add->count : 1;
    bool servers = !add->group || strcmp(add->group, c->ops->group(c, 0)) == 0;
    for (uint32_t node = last - count + 1; node <= last; node++)
        stored_cluster_add(stored, node, servers ? "" : add->group);
}

static void record_set(struct stored_cluster *stored, const Orrery__Set *set)
{
    for (size_t i = 0; set->instance <= 1 && i < set->n_settings; i++)
        if (setting_effect(stored->protocol, set->settings[i]) != SETTING_NEEDS_EMPTY_DISK)
            take_layout(&stored->settings, stored->protocol, (const char *const *)&set->settings[i],
                        1);
}

bool disk_folder_record(struct disk_folder *f, struct session *s, const Orrery__Command *command,
                        char *why, size_t why_size)
{
    if (!f->recording)
        return true;
    switch (command->verb_case) {
    case ORRERY__COMMAND__VERB_ADD:
        record_add(&f->stored, session_cluster(s), command->add);
        break;
    case ORRERY__COMMAND__VERB_REMOVE:
        for (size_t i = 0; i < command->remove->n_nodes; i++) {
            char name[16];
            (void)snprintf(name, sizeof name, "n%u", command->remove->nodes[i]);
            strings_add(&f->stored.removed, name);
        }
        break;
    case ORRERY__COMMAND__VERB_SET:
        record_set(&f->stored, command->set);
        break;
    default:
        return true;
    }
    return write_manifest(f, why, why_size);
}
