/* Recognizes the cluster in a --disk folder by its nodes' logs. Releases before 1.9.0 left no other
 * description, so the tables here describe their files and need no entry for a newer protocol. */
#include "cli/cluster/disk_folder.h"

#include "base/must.h"
#include "base/wire.h"
#include "registry/subject.h"
#include "storage/files.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The layout of a record, from node/store/record.h. */
enum { LENGTH_AT = 4, LSN_AT = 8, TYPE_AT = 20, HEADER_BYTES = 21, SAMPLE_BYTES = 64 << 10 };
enum { PAXOS_ROLES_RECORD = 4 };
/* The fields of the records of `quorum` and `twopc`. */
enum { VERSIONS = 2, HINT_OWNER = 3, ACCOUNTS = 4, ACCOUNT_KEY = 1 };

/* The logs that identify each protocol. Several share the name "log", and four have no logs. */
static const struct {
    const char *protocol, *log;
} formats[] = {
    {"raft", "1-vote."},       {"raft", "1-log."},       {"kv", "1-wal."},
    {"kv", "1-pages."},        {"clocks", "1-tokens."},  {"gossip", "1-life."},
    {"lamport", "1-numbers."}, {"pbft", "1-votes."},     {"snapshots", "1-ledger."},
    {"kafka", "1-metadata."},  {"kafka", "1-partition"}, {"cap", "1-log."},
    {"eventual", "1-log."},    {"hashing", "1-log."},    {"paxos", "1-log."},
    {"quorum", "1-log."},      {"twopc", "1-log."},      {"breaker", NULL},
    {"heartbeat", NULL},       {"isolation", NULL},      {"limiter", NULL},
};
enum { FORMATS = sizeof formats / sizeof formats[0] };

struct node_files {
    bool exists, has_logs, has_data, has_second_raft;
    bool is_replica; /* In `quorum`, it has more than hints for other nodes. */
};

struct account {
    uint32_t node, key_sum;
};

struct scan {
    const char *path, *wanted;
    char node_path[PATH_MAX];
    uint32_t node, last_node;
    struct node_files *nodes; /* By node number. */
    const char *other;        /* A protocol other than `wanted` that has data here. */
    bool has_data, has_wanted;
    bool could_be_wanted; /* Some log has a name that `wanted` uses. */
    bool has_second_raft; /* Raft runs beside the protocol. */
    bool has_snapshot;
    struct buf accounts; /* Each struct account that the sampled records of `twopc` mention. */
};

static bool has_field(struct bytes message, uint32_t number, enum wire_type type)
{
    struct wire_field field;
    return wire_find(message, number, &field) && field.type == type;
}

/* Tells the protocols of "1-log" apart by a record's fields. Returns NULL if it is in doubt. */
static const char *writer_of(uint8_t type, struct bytes record)
{
    struct bytes first = wire_bytes(record, 1);
    if (type == PAXOS_ROLES_RECORD)
        return "paxos";
    if (has_field(record, 1, WIRE_VARINT) && has_field(record, 3, WIRE_VARINT))
        return "raft"; /* A term and a time. */
    if (has_field(record, 2, WIRE_VARINT) || has_field(record, 1, WIRE_VARINT))
        return has_field(record, 5, WIRE_BYTES) ? "raft" : type == 1 ? "twopc" : NULL;
    if (first.len == 0) /* Only a ring has a number and a layout. */
        return has_field(wire_bytes(record, 2), 1, WIRE_VARINT) &&
                       has_field(wire_bytes(record, 2), 3, WIRE_BYTES)
                   ? "hashing"
                   : NULL;
    if (first.base[0] == (1 << 3 | WIRE_BYTES) && wire_bytes(first, 1).len > 0)
        return has_field(first, 3, WIRE_VARINT) ? "hashing" : "eventual"; /* A nested key. */
    /* After a key and a value, `cap` has a node number where `quorum` has a time or nothing. */
    uint64_t fourth = wire_number(record, 4);
    return fourth > 0 && fourth <= UINT16_MAX ? "cap" : "quorum";
}

static bool starts_with(const char *text, const char *prefix)
{
    return prefix && strncmp(text, prefix, strlen(prefix)) == 0;
}

static void note_writer(struct scan *s, const char *protocol)
{
    if (protocol && strcmp(protocol, s->wanted) == 0)
        s->has_wanted = true;
    else if (protocol)
        s->other = protocol;
}

static void identify(struct scan *s, const char *name, struct bytes start)
{
    bool common_name = starts_with(name, "1-log.");
    if (starts_with(name, "2-vote."))
        s->has_second_raft = s->nodes[s->node].has_second_raft = true;
    for (size_t i = 0; i < FORMATS; i++) {
        if (!starts_with(name, formats[i].log))
            continue;
        s->could_be_wanted |= strcmp(formats[i].protocol, s->wanted) == 0;
        if (!common_name)
            note_writer(s, formats[i].protocol);
    }
    if (common_name && start.len > 0 && get_u32(start.base + LENGTH_AT) <= start.len - HEADER_BYTES)
        note_writer(s, writer_of(start.base[TYPE_AT], bytes_of(start.base + HEADER_BYTES,
                                                               get_u32(start.base + LENGTH_AT))));
}

static void note_accounts(struct scan *s, struct bytes record)
{
    struct wire_field field;
    for (const uint8_t *at = record.base, *end = wire_end(record);
         at < end && (at = wire_next(at, end, &field));) {
        if (field.number != ACCOUNTS || field.type != WIRE_BYTES)
            continue;
        struct bytes key = wire_bytes(field.bytes, ACCOUNT_KEY);
        struct account account = {.node = s->node};
        for (size_t i = 0; i < key.len; i++)
            account.key_sum += key.base[i];
        buf_append(&s->accounts, bytes_of(&account, sizeof account));
    }
}

/* Notes where the records at the start of a log have put the data. */
static void note_placement(struct scan *s, struct bytes log)
{
    while (log.len >= HEADER_BYTES && get_u64(log.base + LSN_AT) != 0) {
        size_t length = get_u32(log.base + LENGTH_AT);
        if (length > log.len - HEADER_BYTES) { /* It continues beyond the sample. */
            s->nodes[s->node].is_replica = true;
            return;
        }
        struct bytes record = bytes_of(log.base + HEADER_BYTES, length);
        s->nodes[s->node].is_replica |=
            has_field(record, VERSIONS, WIRE_BYTES) && !wire_number(record, HINT_OWNER);
        note_accounts(s, record);
        log = bytes_of(record.base + length, log.len - HEADER_BYTES - length);
    }
}

static void scan_file(void *ctx, const char *name)
{
    struct scan *s = ctx;
    const char *extension = strrchr(name, '.');
    bool snapshot = extension && strcmp(extension, ".snap") == 0;
    if (!snapshot && !(extension && strcmp(extension, ".log") == 0))
        return;
    char path[PATH_MAX + NAME_MAX + 1], why[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", s->node_path, name);
    struct buf start = {0};
    bool readable = !snapshot && file_read(path, SAMPLE_BYTES, &start, why, sizeof why);
    bool has_record = start.len >= HEADER_BYTES && get_u64(start.base + LSN_AT) != 0;
    s->nodes[s->node].has_logs = true;
    if (has_record || !readable) {
        s->has_data = s->nodes[s->node].has_data = true;
        identify(s, name, has_record ? buf_bytes(&start) : bytes_of(NULL, 0));
    }
    if (starts_with(name, "1-log.")) {
        s->has_snapshot |= !readable;
        s->nodes[s->node].is_replica |= !readable;
        note_placement(s, buf_bytes(&start));
    }
    buf_free(&start);
}

static void scan_node(void *ctx, const char *name)
{
    struct scan *s = ctx;
    if (name[0] != 'n' || name[1] == '0' || name[1 + strspn(name + 1, DIGITS)])
        return;
    unsigned long node = strtoul(name + 1, NULL, 10);
    if (node == 0 || node > UINT16_MAX)
        return;
    s->node = (uint32_t)node;
    (void)snprintf(s->node_path, sizeof s->node_path, "%s/%s", s->path, name);
    s->nodes[node].exists = folder_each(s->node_path, scan_file, s);
    if (s->nodes[node].exists && node > s->last_node)
        s->last_node = s->node;
}

static uint32_t count_founders(const struct scan *s, const char *protocol, bool has_clients)
{
    uint32_t founders = 0;
    if (has_clients) { /* Clients keep no logs, and they come between founders and added nodes. */
        while (founders < s->last_node &&
               (s->nodes[founders + 1].has_logs || !s->nodes[founders + 1].exists))
            founders++;
        return founders;
    }
    /* A Raft node that has never voted or received an entry must not count toward a majority. */
    for (uint32_t node = 1; strcmp(protocol, "raft") == 0 && node <= s->last_node; node++)
        founders = s->nodes[node].has_data ? node : founders;
    return founders ? founders : s->last_node;
}

static const char *choose_protocol(const struct scan *s)
{
    bool known = false;
    for (size_t i = 0; i < FORMATS; i++)
        known |= strcmp(formats[i].protocol, s->wanted) == 0;
    if (!s->has_data || s->has_wanted || !known)
        return s->wanted;
    return s->other ? s->other : s->could_be_wanted ? s->wanted : "another protocol";
}

static struct scan scan_folder(const char *path, const char *wanted)
{
    struct scan s = {.path = path, .wanted = wanted};
    s.nodes = must_alloc(UINT16_MAX + 1, sizeof *s.nodes);
    (void)folder_each(path, scan_node, &s);
    return s;
}

static void scan_free(struct scan *s)
{
    free(s->nodes);
    buf_free(&s->accounts);
}

struct disk_contents disk_contents_read(const char *path, const char *wanted,
                                        struct stored_cluster *into)
{
    struct scan s = scan_folder(path, wanted);
    const char *protocol = choose_protocol(&s);
    const struct subject *subject = subject_find(protocol);
    bool has_clients = subject && subject->clients;
    (void)snprintf(into->protocol, sizeof into->protocol, "%s", protocol);
    into->founders = count_founders(&s, protocol, has_clients);
    if (into->founders == 0 && s.has_data)
        into->founders = s.last_node;
    for (uint32_t node = into->founders + 1; node <= s.last_node; node++)
        if (!has_clients || s.nodes[node].has_logs)
            stored_cluster_add(into, node, "");
    if (s.has_data && strcmp(protocol, "twopc") == 0)
        strings_add(&into->settings, s.has_second_raft ? "keeper=raft" : "keeper=own-log");
    scan_free(&s);
    return (struct disk_contents){s.has_data, s.other != NULL};
}

/* --- the settings that place the data --- */

/* Returns the value of "KEY=", or NULL if it is unknown. */
static const char *value_of(const struct stored_cluster *c, const char *key)
{
    for (size_t i = 0; i < c->settings.n; i++)
        if (starts_with(c->settings.all[i], key))
            return c->settings.all[i] + strlen(key);
    return NULL;
}

static void assume(struct stored_cluster *c, const char *key, const char *value)
{
    char setting[64];
    (void)snprintf(setting, sizeof setting, "%s%s", key, value);
    if (!value_of(c, key))
        strings_add(&c->settings, setting);
}

/* Counts how often a list such as "n1,n2,n4" names the node. Node 0 stands for any node. */
static uint32_t count_in_list(const char *list, uint32_t node)
{
    uint32_t count = 0;
    for (char *end; list && (list = strpbrk(list, DIGITS)); list = end)
        count += strtoul(list, &end, 10) == node || node == 0;
    return count;
}

/* The data must be on the replicas that the settings select, and on a majority of them. It may be
 * elsewhere too if the user has named the replicas, because they can change during a run. */
static bool fits_replicas(const struct scan *s, const struct stored_cluster *c)
{
    const char *given = value_of(c, "n="), *list = value_of(c, "replicas=");
    uint32_t n = given ? (uint32_t)strtoul(given, NULL, 10) : 3, inside = 0, outside = 0;
    bool listed = n > 0 && count_in_list(list, 0) == n;
    for (uint32_t node = 1; node <= s->last_node; node++) {
        bool selected = (listed ? count_in_list(list, node) > 0 : node <= n) ||
                        count_in_list(value_of(c, "former="), node) > 0;
        inside += s->nodes[node].is_replica && selected;
        outside += s->nodes[node].is_replica && !selected;
    }
    if (inside + outside == 0 || listed)
        return inside > 0 || outside == 0;
    return outside == 0 && (given || 2 * inside > (n < s->last_node ? n : s->last_node));
}

static bool infer_replicas(const struct scan *s, struct stored_cluster *c, struct buf *request)
{
    if (fits_replicas(s, c)) {
        assume(c, "n=", "3");
        assume(c, "replicas=", "");
        assume(c, "former=", "");
        return true;
    }
    struct buf list = {0};
    uint32_t n = 0;
    for (uint32_t node = 1; node <= s->last_node; node++)
        if (s->nodes[node].is_replica)
            buf_printf(&list, "%sn%u", n++ ? "," : "", node);
    buf_printf(request, "'--set n=%u --set replicas=%.*s', which names the nodes that hold data", n,
               (int)list.len, (const char *)list.base);
    buf_free(&list);
    return false;
}

/* `twopc` assigns an account by the sum of its key's bytes, starting at the node `first`. */
static bool fits_banks(const struct scan *s, uint32_t founders, uint32_t first)
{
    const uint32_t banks = founders + 1 - first;
    for (size_t at = 0; at < s->accounts.len; at += sizeof(struct account)) {
        struct account a;
        memcpy(&a, s->accounts.base + at, sizeof a);
        if (a.node != first + ((banks - 1) * 'a' + a.key_sum) % banks)
            return false;
    }
    return s->accounts.len > 0 || !s->has_snapshot;
}

static bool infer_standalone(const struct scan *s, struct stored_cluster *c, struct buf *request)
{
    if (c->founders < 2 || fits_banks(s, c->founders, 2))
        assume(c, "standalone=", "false");
    else if (fits_banks(s, c->founders, 1))
        assume(c, "standalone=", "true");
    buf_printf(request, "'--set standalone=false'");
    return value_of(c, "standalone=") != NULL;
}

/* As in count_founders(), a node that has never voted must not count toward a majority. */
static void infer_voters(const struct scan *s, struct stored_cluster *c)
{
    uint32_t voters = 0;
    char value[16];
    for (uint32_t node = 1; node <= c->founders && node <= s->last_node; node++)
        voters = s->nodes[node].has_second_raft ? node : voters;
    (void)snprintf(value, sizeof value, "%u", voters < c->founders ? voters : 0);
    if (s->has_second_raft)
        assume(c, "raft.founders=", value);
}

bool disk_contents_infer_layout(const char *path, struct stored_cluster *c, char *why,
                                size_t why_size)
{
    struct scan s = scan_folder(path, c->protocol);
    struct buf request = {0};
    bool known = true;
    if (strcmp(c->protocol, "quorum") == 0 &&
        !(value_of(c, "n=") && value_of(c, "replicas=") && value_of(c, "former=")))
        known = infer_replicas(&s, c, &request);
    else if (strcmp(c->protocol, "twopc") == 0)
        known = infer_standalone(&s, c, &request);
    if (strcmp(c->protocol, "twopc") == 0 || strcmp(c->protocol, "kafka") == 0)
        infer_voters(&s, c);
    if (!known)
        (void)snprintf(why, why_size,
                       "%.200s comes from an older release, which did not record its settings, and "
                       "the wrong ones would hide its data; add the settings that it was used "
                       "with, such as %.*s",
                       path, (int)request.len, (const char *)request.base);
    buf_free(&request);
    scan_free(&s);
    return known;
}
