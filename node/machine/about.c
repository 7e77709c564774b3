/* What a port tells of itself: its commands, its settings, and how it is. */
#include "base/check.h"
#include "machine/machine_impl.h"

#include <stdio.h>
#include <string.h>

enum { INFO_MAX = 4096 };

static void reply_kind(struct run *r, const struct call_kind *k)
{
    const char *use = k->flags & CALL_WRITE ? "write" : "readonly";
    bool keys = (k->flags & (CALL_READ | CALL_WRITE)) != 0;
    reply_array(r, 10);
    reply_text(r, k->name);
    reply_integer(r, k->arity);
    reply_set(r, keys ? 1 + (k->flags & CALL_GROWS ? 1 : 0) : 0);
    if (keys)
        reply_simple(r, use);
    if (k->flags & CALL_GROWS)
        reply_simple(r, "denyoom");
    reply_integer(r, k->first_key);
    reply_integer(r, k->last_key);
    reply_integer(r, k->step);
    reply_set(r, 1);
    reply_simple(r, !keys ? "@connection" : k->flags & CALL_WRITE ? "@write" : "@read");
    for (int i = 0; i < 3; i++) /* Tips, specifications of keys, subcommands. */
        reply_array(r, 0);
}

static uint32_t count_kinds(const struct run *r)
{
    uint32_t n = 0;
    while (call_at(r->all->calls, n))
        n++;
    return n;
}

static void reply_kinds(struct run *r)
{
    const struct call_kind *k;
    reply_array(r, count_kinds(r));
    for (uint32_t i = 0; (k = call_at(r->all->calls, i)); i++)
        reply_kind(r, k);
}

static void run_command_count(struct run *r)
{
    reply_integer(r, count_kinds(r));
}

static void run_command_list(struct run *r)
{
    const struct call_kind *k;
    reply_array(r, count_kinds(r));
    for (uint32_t i = 0; (k = call_at(r->all->calls, i)); i++)
        reply_text(r, k->name);
}

static void run_command_info(struct run *r)
{
    if (r->n == 2) {
        reply_kinds(r);
        return;
    }
    reply_array(r, r->n - 2);
    for (uint32_t i = 2; i < r->n; i++) {
        const struct call_kind *k = call_find(r->all->calls, r->args[i]);
        if (k)
            reply_kind(r, k);
        else
            reply_null_array(r);
    }
}

static void reply_docs(struct run *r, const struct call_kind *k)
{
    bool keys = (k->flags & (CALL_READ | CALL_WRITE)) != 0;
    reply_text(r, k->name);
    reply_map(r, 3);
    reply_text(r, "summary");
    reply_text(r, k->summary);
    reply_text(r, "since");
    reply_text(r, "1.0.0");
    reply_text(r, "group");
    reply_text(r, keys ? "string" : "connection");
}

static void run_command_docs(struct run *r)
{
    const struct call_kind *k;
    if (r->n == 2) {
        reply_map(r, count_kinds(r));
        for (uint32_t i = 0; (k = call_at(r->all->calls, i)); i++)
            reply_docs(r, k);
        return;
    }
    size_t n = 0;
    for (uint32_t i = 2; i < r->n; i++)
        n += call_find(r->all->calls, r->args[i]) != NULL;
    reply_map(r, n);
    for (uint32_t i = 2; i < r->n; i++) {
        k = call_find(r->all->calls, r->args[i]);
        if (k)
            reply_docs(r, k);
    }
}

const struct subcommand command_subs[] = {{"count", 2, run_command_count},
                                          {"docs", -2, run_command_docs},
                                          {"info", -2, run_command_info},
                                          {"list", 2, run_command_list},
                                          {NULL, 0, NULL}};

void about_run_command(struct run *r)
{
    if (r->n == 1)
        reply_kinds(r);
    else
        local_run_sub(r);
}

struct about about_of(struct run *r)
{
    struct about about = {.mode = "standalone", .role = "master"};
    if (r->all->about)
        r->all->about(r->all->ctx, r->arena, &about);
    return about;
}

static bool wanted(const struct run *r, const char *name)
{
    for (uint32_t i = 2; i < r->n; i++)
        if (resp_word_is(r->args[i], name) || resp_word_is(r->args[i], "*"))
            return true;
    return false;
}

static void run_config_get(struct run *r)
{
    static const char *const usual[][2] = {
        {"save", ""}, {"appendonly", "no"}, {"databases", "1"}, {NULL, NULL}};
    struct about about = about_of(r);
    const char *const(*config)[2] = about.config ? about.config : usual;
    size_t n = 0;
    for (size_t i = 0; config[i][0]; i++)
        n += wanted(r, config[i][0]);
    reply_map(r, n);
    for (size_t i = 0; config[i][0]; i++)
        if (wanted(r, config[i][0])) {
            reply_text(r, config[i][0]);
            reply_text(r, config[i][1]);
        }
}

static void run_config_set(struct run *r)
{
    reply_error(r, "ERR only CONFIG GET is supported: change settings with 'orrery set'");
}

const struct subcommand config_subs[] = {
    {"get", -3, run_config_get}, {"set", -4, run_config_set}, {NULL, 0, NULL}};

/* A section of INFO by its name, with the empty line between two. */
static bool info_wants(const struct run *r, struct bytes title)
{
    static const char *const all[] = {"all", "everything", "default"};
    char name[32];
    (void)reply_quote(name, sizeof name, title);
    bool wants = r->n == 1;
    for (uint32_t i = 1; i < r->n; i++) {
        wants = wants || resp_word_is(r->args[i], name);
        for (int j = 0; j < 3; j++)
            wants = wants || resp_word_is(r->args[i], all[j]);
    }
    return wants;
}

/* Of sections, "# Title" and lines, those that were asked for. */
static size_t info_pick(const struct run *r, struct bytes from, char *to, size_t size)
{
    bool wants = false;
    size_t len = 0;
    for (size_t at = 0; at < from.len;) {
        const uint8_t *line = from.base + at;
        const uint8_t *end = memchr(line, '\n', from.len - at);
        CHECK(end && end > line); /* Our own text. */
        size_t n = (size_t)(end - line) + 1;
        if (line[0] == '#') {
            wants = info_wants(r, bytes_of(line + 2, n - 4));
            if (wants && len > 0 && len + 2 <= size) {
                memcpy(to + len, "\r\n", 2);
                len += 2;
            }
        }
        if (wants && n <= size - len) {
            memcpy(to + len, line, n);
            len += n;
        }
        at += n;
    }
    return len;
}

void about_run_info(struct run *r)
{
    static const struct machine none;
    const struct machine *m = r->m ? r->m : &none;
    struct about about = about_of(r);
    char text[INFO_MAX];
    char picked[INFO_MAX];
    int n = snprintf(text, sizeof text,
                     "# Server\r\nredis_version:7.0.0\r\nredis_mode:%s\r\nserver_name:orrery\r\n"
                     "# Clients\r\nconnected_clients:%u\r\n"
                     "# Memory\r\nused_memory:%llu\r\nmaxmemory:%llu\r\n"
                     "%.*s# Replication\r\nrole:%s\r\nconnected_slaves:0\r\n# Keyspace\r\n",
                     about.mode, r->all->n, (unsigned long long)m->table.bytes,
                     (unsigned long long)m->memory_bytes, (int)about.info.len,
                     about.info.len > 0 ? (const char *)about.info.base : "", about.role);
    CHECK(n > 0 && (size_t)n < sizeof text - 96);
    if (m->table.keys > 0)
        n += snprintf(text + n, sizeof text - (size_t)n, "db0:keys=%llu,expires=%u,avg_ttl=0\r\n",
                      (unsigned long long)m->table.keys, m->table.due[0].n + m->table.due[1].n);
    size_t len = info_pick(r, bytes_of(text, (size_t)n), picked, sizeof picked);
    reply_verbatim(r, bytes_of(picked, len));
}
