/* Checks that replies and elections follow from the steps that make them safe. Each rule demands
 * only what every correct design needs if messages and syncs can take any time. The rules for
 * locks, transactions and Raft's log are in check_lock.c, check_bank_order.c and
 * check_raft_quorum.c. */
#include "subjects/workload/check_causality.h"

#include "base/must.h"
#include "check/program_text.h"
#include "subjects/workload/check_retry.h"

#include <inttypes.h>
#include <stdlib.h>

/* How many nodes can have confirmed a request, and how many of them did so after a sync. */
struct confirmations {
    uint32_t all, durable;
};

static struct confirmations count_confirmations(const struct run *r,
                                                const struct involvement *nodes, int64_t group)
{
    struct confirmations count = {0};
    for (uint32_t node = 1; node <= r->roster.nodes; node++) {
        const struct involvement *n = &nodes[node];
        if (!took_part(n) || run_group_of(r, node) != group)
            continue;
        count.all++;
        /* A restart counts as a sync, because an unsynced record may survive a crash. */
        count.durable +=
            n->next_sync < n->answered || position_boot(n->heard) < position_boot(n->answered);
    }
    return count;
}

static void explain_request(struct run *r, struct property *p, const struct call *c)
{
    property_explain(p, "At %s, a client asked to %s, and %s replied at %s.",
                     phrase_time(c->invoke_ns).text,
                     program_request_text(run_text(r, c->request)).text,
                     phrase_node(r, c->replier).text, phrase_time(c->complete_ns).text);
    property_cite_event(p, c->invoke_event);
    property_cite_event(p, c->complete_event);
}

static struct property *report_not_durable(struct run *r, const struct call *c)
{
    struct property *p = property_fail(
        r, PROPERTY_CAUSALITY, "%s acknowledged a request without knowing that it was durable",
        phrase_node(r, c->replier).text);
    explain_request(r, p, c);
    return p;
}

/* A log has to survive only crashes, so ordinary files are durable enough. Writes to them are
 * invisible, and only a restart reveals whether a node has any files. */
static bool may_be_in_files(const struct run *r, const struct involvement *nodes)
{
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        if (took_part(&nodes[node]) &&
            r->members[node].ready_boot <= position_boot(nodes[node].answered))
            return true;
    return r->kept_files;
}

static bool was_appended(const struct run *r, const struct involvement *nodes)
{
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        if (nodes[node].appended != NEVER)
            return true;
    return false;
}

static void check_durable(struct run *r, const struct call *c, const struct involvement *nodes)
{
    if (count_confirmations(r, nodes, 0).durable > 0)
        return;
    struct property *p = report_not_durable(r, c);
    if (r->workload == WORKLOAD__WORKLOAD__KAFKA)
        property_explain(
            p,
            "Neither a shared store nor a disk had confirmed anything since the request, "
            "so a crash could have lost the %s. A node must wait for the store's reply before it "
            "acknowledges a record or a commit.",
            c->f == F_SEND ? "record" : "commit");
    else
        property_explain(p, "It had not learned of any sync that completed after the request "
                            "arrived, so a power failure "
                            "could have undone the change. A node must wait for the disk's reply "
                            "before it acknowledges a write, however long that takes.");
    if (r->workload == WORKLOAD__WORKLOAD__REGISTER && r->appends > 0 && !was_appended(r, nodes))
        property_explain(p, "The replicas may also have ignored the write because its version was "
                            "too low. A write must first ask a majority for their versions.");
}

/* The nodes that an operation hears from must overlap every majority. Exactly half is enough. */
static void check_overlap(struct run *r, const struct call *c, const struct involvement *nodes)
{
    const uint32_t heard = count_confirmations(r, nodes, 0).all;
    if (2 * heard >= r->roster.nodes)
        return;
    struct property *p =
        property_fail(r, PROPERTY_CAUSALITY, "%s answered a %s without hearing from a quorum",
                      phrase_node(r, c->replier).text, workload_functions[c->f]);
    explain_request(r, p, c);
    property_explain(
        p,
        "The messages in between show that only %u of the %u nodes can have taken part. "
        "The others form a majority, which could have served another client in the meantime. "
        "Count each node once, and only if its reply belongs to this request.",
        heard, r->roster.nodes);
}

static bool group_confirmed(const struct run *r, const struct involvement *nodes, int64_t group,
                            bool durably)
{
    const struct confirmations count = count_confirmations(r, nodes, group);
    return (durably ? count.durable : count.all) > r->roster.nodes / r->groups / 2;
}

/* A move needs both of its groups. An add may have been applied in any group. */
static bool groups_confirmed(const struct run *r, const struct call *c,
                             const struct involvement *nodes, bool durably)
{
    if (c->f == F_MOVE)
        return group_confirmed(r, nodes, c->from, durably) &&
               group_confirmed(r, nodes, c->to, durably);
    for (uint32_t group = 0; group < r->groups; group++)
        if (group_confirmed(r, nodes, group, durably))
            return true;
    return false;
}

static void check_groups(struct run *r, const struct call *c, const struct involvement *nodes)
{
    const char *owners = c->f == F_MOVE ? "both the old and the new owner" : "the shard's owner";
    struct property *p = NULL;
    if (!groups_confirmed(r, c, nodes, false)) {
        p = property_fail(r, PROPERTY_CAUSALITY,
                          "%s acknowledged a request before %s had confirmed it",
                          phrase_node(r, c->replier).text, owners);
        explain_request(r, p, c);
        property_explain(p, "The messages in between show that a confirmation was missing. Waiting "
                            "for a fixed time cannot replace one.");
    } else if (r->n_crashes > 0 && !groups_confirmed(r, c, nodes, true)) {
        p = report_not_durable(r, c);
        property_explain(p,
                         "Before such a reply, %s must have stored the change and waited for the "
                         "disk, however long that takes.",
                         owners);
    }
    if (r->roster.nodes > r->groups)
        property_explain(p, "In a replica group, that takes a majority of the members.");
}

/* Returns whether any rule applies to the operation. In the assignments whose early scenarios need
 * no disk, durability is required only in runs with crashes. */
static bool check_reply(struct run *r, const struct call *c)
{
    const bool is_register = r->workload == WORKLOAD__WORKLOAD__REGISTER;
    const bool needs_groups = r->groups > 1 && c->f != F_READ;
    const bool changes_log = c->f == F_SEND || c->raises_offset;
    const bool needs_sync =
        changes_log || (c->f == F_WRITE && r->workload == WORKLOAD__WORKLOAD__DURABLE_KV) ||
        (r->n_crashes > 0 && (c->f == F_TRANSFER || (c->f == F_WRITE && is_register)));
    if (!call_ok(c) || !(is_register || needs_groups || needs_sync))
        return false;
    const struct involvement *nodes = causality_of_reply(r, c, c);
    if (took_part(&nodes[roster_services(&r->roster)]))
        return true; /* A shared service never fails, so it replaces both disks and quorums. */
    if (changes_log && may_be_in_files(r, nodes))
        return false;
    if (is_register)
        check_overlap(r, c, nodes);
    if (needs_groups)
        check_groups(r, c, nodes);
    if (needs_sync)
        check_durable(r, c, nodes);
    return true;
}

/* --- Raft's elections --- */

/* Counts the nodes whose vote can have reached the winner. `votes` is in timeline order. */
static uint32_t count_known_votes(struct run *r, const struct reported *won, struct selection votes)
{
    const struct involvement *nodes = NULL;
    bool *known = must_alloc(r->roster.nodes + 1, sizeof *known);
    uint32_t count = 1;
    known[won->node] = true;
    for (size_t i = 0; i < votes.n && votes.all[i].event < won->event; i++) {
        const struct reported *x = &votes.all[i];
        if (x->term != won->term || x->vote != won->node || known[x->node])
            continue;
        nodes = nodes ? nodes : causality_before_report(r, x->event, won);
        known[x->node] = x->position < nodes[x->node].answered;
        count += known[x->node];
    }
    free(known);
    return count;
}

static void check_elections(struct run *r)
{
    struct selection votes = reports_select(r, 1 << RAFT_VOTED, NULL);
    struct selection leaders = reports_select(r, 1 << RAFT_ELECTED, NULL);
    for (size_t i = 0; i < leaders.n; i++) {
        const struct reported *won = &leaders.all[i];
        const uint32_t known = count_known_votes(r, won, votes);
        if (known > r->roster.nodes / 2)
            continue;
        struct property *p = property_fail(r, PROPERTY_CAUSALITY,
                                           "%s became the leader of term %" PRId64
                                           " before the votes of a majority had reached it",
                                           phrase_node(r, won->node).text, won->term);
        property_explain(p,
                         "At %s, it can have known of only %u of the %u votes that it needed, "
                         "including its own. "
                         "Count each voter once, ignore replies from earlier terms, and report "
                         "'voted' before you send the vote.",
                         phrase_time(won->ns).text, known, r->roster.nodes / 2 + 1);
        property_cite_event(p, won->event);
    }
    property_pass(r, PROPERTY_CAUSALITY, leaders.n, "every leader had heard from its voters");
    free(leaders.all);
    free(votes.all);
}

void causality_check(struct run *r)
{
    if (!r->causal_checks || r->check->holes || run_has_failed(r))
        return;
    if (r->workload == WORKLOAD__WORKLOAD__LOCK)
        lock_check_causality(r);
    if (r->workload == WORKLOAD__WORKLOAD__LEADER_ELECTION ||
        r->workload == WORKLOAD__WORKLOAD__RAFT_KV)
        check_elections(r);
    uint64_t checked = 0;
    for (uint32_t i = 0; i < r->n_calls; i++)
        checked += check_reply(r, &r->calls[i]);
    register_check_holders(r);
    if (checked > 0)
        property_pass(r, PROPERTY_CAUSALITY, checked,
                      "no reply came before the confirmations that it needed");
}
