/* Checks that a register's value has reached a quorum before a client hears of it. Chains of
 * messages cannot show this alone, because an operation's first round trip already provides them.
 * The check therefore follows the value's digits. A program may encode some or all of its values,
 * so a node is ruled out as a holder only if the digits were still on their way to it, or if it
 * cannot have heard of the write at all. */
#include "subjects/workload/check_causality.h"

#include "base/must.h"
#include "cluster/units.h"
#include "subjects/workload/check_register.h"

#include <ctype.h>
#include <stdlib.h>

struct written_value {
    uint32_t call;
    uint32_t early_holders; /* How many nodes received the value within a second of its write. */
    uint64_t established;   /* The event at which a client first heard of the value, or 0. */
    uint64_t *addressed;    /* The event at which it was first sent to each node, or 0. */
    uint64_t *received;     /* The position at which each node first received it, or 0. */
};

struct register_holders {
    struct words digits;
    struct written_value *values; /* Indexed by the ID in `digits` minus 1. */
    uint32_t n_values, n_calls;
    bool decoded; /* Some node has sent the digits of a value that it had never received. */
};

static void index_new_writes(struct run *r, struct register_holders *h)
{
    for (; h->n_calls < r->n_calls; h->n_calls++) {
        const struct call *c = &r->calls[h->n_calls];
        if (c->f != F_WRITE ||
            words_add(&h->digits, bytes_str(phrase_register_value(r, c).text)) <= h->n_values)
            continue;
        h->values = must_grow(h->values, h->n_values, h->n_values + 1, sizeof *h->values);
        h->values[h->n_values++] =
            (struct written_value){.call = h->n_calls,
                                   .addressed = must_alloc(r->roster.nodes + 1, sizeof(uint64_t)),
                                   .received = must_alloc(r->roster.nodes + 1, sizeof(uint64_t))};
    }
}

static struct written_value *find_value(const struct register_holders *h, struct bytes digits)
{
    const uint32_t id = digits.len ? words_find(&h->digits, digits) : 0;
    return id ? &h->values[id - 1] : NULL;
}

static void record_mention(struct run *r, const struct entry *e, uint32_t to,
                           struct written_value *v)
{
    if (e->head.body == ORRERY__EVENT__BODY_SEND) {
        r->holders->decoded |= !v->received[e->node];
        if (to <= r->roster.nodes && !v->addressed[to])
            v->addressed[to] = e->ordinal;
    } else if (!v->received[e->node]) {
        v->received[e->node] = causal_position(e->boot, e->head.seq);
        v->early_holders += r->check->now < r->calls[v->call].invoke_ns + NS_PER_S;
    }
}

void register_record_holders(struct run *r, const struct entry *e)
{
    struct message m;
    if (e->node > r->roster.nodes || !entry_read_message(e, &m))
        return;
    if (!r->holders) {
        r->holders = must_alloc(1, sizeof *r->holders);
        words_init(&r->holders->digits);
    }
    index_new_writes(r, r->holders);
    for (size_t start = 0, end = 0; start < m.body.len; start = ++end) {
        while (end < m.body.len && isdigit(m.body.base[end]))
            end++;
        struct written_value *v =
            find_value(r->holders, (struct bytes){.base = m.body.base + start, .len = end - start});
        if (v)
            record_mention(r, e, m.to, v);
    }
}

/* A program may encode its values, and its messages then reveal nothing about the holders. Only
 * early holders count here, because a message counter eventually reaches any value. */
static bool values_are_visible(const struct run *r)
{
    const struct register_holders *h = r->holders;
    uint32_t acknowledged = 0, visible = 0;
    for (uint32_t i = 0; i < h->n_values; i++) {
        const bool ok = call_ok(&r->calls[h->values[i].call]);
        acknowledged += ok;
        visible += ok && h->values[i].early_holders > r->roster.nodes / 2;
    }
    return !h->decoded && 2 * visible > acknowledged;
}

/* Returns whether the node, when it last answered, can have had the value `own` of the operation
 * `c`, or a value that may be newer. */
static bool may_hold(const struct run *r, const struct call *c, const struct written_value *own,
                     uint32_t node, const struct involvement *n)
{
    const bool sent_as_digits = own->addressed[node] && own->addressed[node] < c->complete_event;
    if (took_part(n) && !sent_as_digits)
        return true;
    for (uint32_t i = 0; i < r->holders->n_values; i++) {
        const struct written_value *v = &r->holders->values[i];
        const bool older = v != own && v->established && v->established < c->invoke_event;
        if (!older && v->received[node] && v->received[node] < n->answered)
            return true;
    }
    return false;
}

static void check_holders(struct run *r, const struct call *c)
{
    const struct phrase value = phrase_register_value(r, c);
    struct written_value *v = find_value(r->holders, bytes_str(value.text));
    if (!v)
        return;
    if (!v->established || c->complete_event < v->established)
        v->established = c->complete_event;
    const struct involvement *nodes = causality_of_reply(r, &r->calls[v->call], c);
    uint32_t holders = 0;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        holders += may_hold(r, c, v, node, &nodes[node]);
    if (2 * holders >= r->roster.nodes || took_part(&nodes[roster_services(&r->roster)]))
        return;
    struct property *p = property_fail(
        r, PROPERTY_CAUSALITY, "%s answered a %s without knowing that a quorum had its value",
        phrase_node(r, c->replier).text, workload_functions[c->f]);
    property_explain(
        p,
        "When it replied at %s, only %u of the %u nodes can have confirmed %s or a newer value. "
        "A later read could have reached only the other nodes.",
        phrase_time(c->complete_ns).text, holders, r->roster.nodes, value.text);
    property_explain(p,
                     "A %s and wait until a majority has confirmed it, however long that takes. "
                     "Count each node once, and only if its reply belongs to this round.",
                     c->f == F_WRITE ? "write must send its value"
                                     : "read must write its value back");
    property_cite_event(p, c->invoke_event);
    property_cite_event(p, c->complete_event);
}

void register_check_holders(struct run *r)
{
    if (!r->holders || !values_are_visible(r))
        return;
    for (uint32_t i = 0; i < r->n_calls && !run_has_failed(r); i++)
        if (call_ok(&r->calls[i]))
            check_holders(r, &r->calls[i]);
}

void register_holders_free(struct register_holders *h)
{
    if (!h)
        return;
    for (uint32_t i = 0; i < h->n_values; i++) {
        free(h->values[i].addressed);
        free(h->values[i].received);
    }
    words_free(&h->digits);
    free(h->values);
    free(h);
}
