/* The progress test for protocols that serve Redis requests. */
#include "sim/campaign/probe.h"

#include <stdio.h>
#include <string.h>

enum { REPLY_TIMEOUT_MS = 10000, POLL_MS = 5, PROPAGATION_MS = 250, TEXT_MAX = 100 };

/* Waits for the reply to a `do ... ask` command, which has client ID 0. */
static struct bytes await_reply(struct probe *p, uint32_t node, nsec since)
{
    do {
        probe_wait(p, POLL_MS);
        FOR_EVENTS (e, p, &orrery__reply__descriptor, node, since) {
            const Orrery__Reply *reply = (const Orrery__Reply *)e->message;
            if (reply->client == 0)
                return bytes_of(reply->body.data, reply->body.len);
        }
    } while (world_now(p->world) < since + REPLY_TIMEOUT_MS * NSEC_PER_MS);
    return bytes_of(NULL, 0);
}

/* Stores the start of the reply's value in `text`. Returns false unless the request succeeded. */
static bool read_reply(struct probe *p, uint32_t node, const char *request, nsec since,
                       char text[TEXT_MAX])
{
    char raw[TEXT_MAX];
    struct bytes reply = await_reply(p, node, since);
    if (reply.len == 0)
        return probe_fail(p, "n%u did not reply to %s", node, request);
    (void)snprintf(raw, sizeof raw, "%.*s", (int)reply.len, (const char *)reply.base);
    const char *value = raw[0] != '$'   ? raw + 1
                        : raw[1] == '-' ? "(nil)"
                                        : raw + strcspn(raw, "\n") + 1;
    (void)snprintf(text, TEXT_MAX, "%.*s", (int)strcspn(value, "\r"), value);
    return raw[0] != '-' ||
           probe_fail(p, "n%u replied to %s with the error \"%s\"", node, request, text);
}

static bool stores_are_independent(const struct probe *p)
{
    return subject_find(p->trial->protocol)->promise == PROMISE_DURABLE;
}

/* Reads a key through the server `only`, or through every server if that is 0. Stores the value on
 * which they agree. */
static bool servers_agree(struct probe *p, uint32_t only, const char *prefix, uint32_t number,
                          char agreed[TEXT_MAX])
{
    char request[TEXT_MAX], value[TEXT_MAX];
    uint32_t first = 0;
    nsec since = world_now(p->world);
    (void)snprintf(request, sizeof request, "GET %s%u", prefix, number);
    FOR_SERVERS (node, p)
        if (!only || node == only)
            probe_command(p, "do n%u ask %s", node, request);
    FOR_SERVERS (node, p) {
        if (only && node != only)
            continue;
        if (!read_reply(p, node, request, since, first ? value : agreed))
            return false;
        if (!first)
            first = node;
        else if (strcmp(value, agreed) != 0 && !stores_are_independent(p))
            return probe_fail(p, "%s returned %s on n%u, but %s on n%u", request, agreed, first,
                              value, node);
    }
    return true;
}

/* Writes through each server that has not acknowledged a write yet. Each write has a fresh key, so
 * that no earlier or concurrent write can replace it. */
static bool servers_accept_writes(struct probe *p)
{
    char request[TEXT_MAX], reply[TEXT_MAX];
    nsec since = world_now(p->world);
    uint32_t first_key = (p->attempt - 1) * p->last_node;
    FOR_SERVERS (node, p)
        if (!p->nodes[node].written_key)
            probe_command(p, "do n%u ask SET probe%u written", node, first_key + node);
    FOR_SERVERS (node, p) {
        if (p->nodes[node].written_key)
            continue;
        (void)snprintf(request, sizeof request, "SET probe%u", first_key + node);
        if (!read_reply(p, node, request, since, reply))
            return false;
        p->nodes[node].written_key = first_key + node;
    }
    return true;
}

bool probe_store(struct probe *p)
{
    char value[TEXT_MAX] = "";
    if (!servers_accept_writes(p))
        return false;
    probe_wait(p, PROPAGATION_MS * p->attempt * p->attempt);
    FOR_SERVERS (node, p) {
        uint32_t key = p->nodes[node].written_key;
        if (!servers_agree(p, stores_are_independent(p) ? node : 0, "probe", key, value))
            return false;
        if (strcmp(value, "written") != 0)
            return probe_fail(p, "n%u acknowledged SET probe%u, but no server returns the value",
                              node, key);
    }
    for (uint32_t key = 0; key < p->trial->world.keys; key++)
        if (!servers_agree(p, 0, "k", key, value))
            return false;
    return true;
}
