/* Tests the claims of a status with real requests. */
#ifndef ORRERY_TESTS_TRUTH_PROBES_H
#define ORRERY_TESTS_TRUTH_PROBES_H

#include "cases.h"

#include <sys/wait.h>
#include <unistd.h>

#define CLAIMED(name) ORRERY__INCIDENT_CLAIM__VERDICT__##name

static inline bool await_success(struct truth_case *c, uint32_t of, const char *command)
{
    unsigned before = c->witness.successes[of];
    if (command)
        (void)give(c, command);
    for (unsigned waited = 0; c->witness.successes[of] == before && waited < 6000; waited += 100)
        pass_time(c, 100);
    return c->witness.successes[of] > before;
}

/* In consistent hashing, a claim's partitions are the owners of the keys that it covers. */
static inline unsigned find_covered_key(struct truth_case *c, const Orrery__IncidentClaim *claim,
                                        uint32_t node)
{
    for (unsigned key = 1000; key < 1200; key++) {
        (void)give(c, PHRASE("do n%u where k%u", node, key));
        pass_time(c, 1);
        if (set_has(set_of(claim->partitions, claim->n_partitions), c->witness.owner))
            return key;
    }
    return 0;
}

/* `i` selects one of the claim's nodes, or one of its partitions. */
static inline bool try_once(struct truth_case *c, const Orrery__IncidentClaim *claim, size_t i)
{
    if (c->protocol->service == BROKERS) /* The producers write to each partition all the time. */
        return await_success(c, claim->n_partitions ? claim->partitions[i] : (uint32_t)i, NULL);
    uint32_t node = claim->nodes[i];
    bool writes = claim->operation != ORRERY__INCIDENT_CLAIM__OPERATION__READ;
    if (c->protocol->service == STORE) {
        unsigned key = claim->n_partitions ? find_covered_key(c, claim, node)
                       : writes            ? ++c->keys
                                           : 0;
        return await_reply(c, send_request(c, node, writes, key));
    }
    c->witness.counted_calls = writes ? BREAKER__KIND__BUY : BREAKER__KIND__LOOK;
    if (c->protocol->service == COMMANDS) /* The breaker's page views need no command. */
        return await_success(
            c, node,
            writes && c->protocol->request ? expand(c, c->protocol->request, node).text : NULL);
    /* n2, n3 and n4 hold the accounts a, b and c. */
    uint32_t payee = claim->n_nodes > 1 ? claim->nodes[(i + 1) % claim->n_nodes]
                     : node == 2        ? 3
                                        : 2;
    (void)give(c, c->protocol->quiet);
    return await_success(
        c, BANK_CLIENT,
        PHRASE("do n%d pay %c %c=1", BANK_CLIENT, (int)('a' + node - 2), (int)('a' + payee - 2)));
}

/* A child process sends the requests, so every probe starts from the state that the claim
 * describes. */
static inline bool can_succeed(struct truth_case *c, const Orrery__IncidentClaim *claim, size_t i,
                               unsigned requests)
{
    enum { SUCCEEDED = 10, FAILED };
    int status;
    pid_t child = fork();
    if (child == 0) {
        while (requests-- > 0)
            if (try_once(c, claim, i))
                _exit(SUCCEEDED);
        _exit(FAILED);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_in_range(WIFEXITED(status) ? WEXITSTATUS(status) : 0, SUCCEEDED, FAILED);
    return WEXITSTATUS(status) == SUCCEEDED;
}

static inline void probe_claim(struct truth_case *c, const Orrery__IncidentClaim *claim)
{
    bool works = claim->verdict == CLAIMED(WORKS), by_partition = c->protocol->service == BROKERS;
    if (claim->verdict == CLAIMED(UNTESTED) && !c->degraded)
        CONTRADICT(c, "a claim is untested after nothing but crashes and cuts");
    if (!works && claim->verdict != CLAIMED(BLOCKED))
        return;
    size_t n = !by_partition         ? claim->n_nodes
               : claim->n_partitions ? claim->n_partitions
                                     : PARTITIONS;
    /* A request can meet a lock or a stale connection, and on a lossy network it needs luck. */
    unsigned requests = !works ? 1 : c->lossy ? 30 : 3;
    for (size_t i = 0; i < n && !*c->contradiction.text; i++)
        if (can_succeed(c, claim, i, requests) != works)
            CONTRADICT(c, "operation %d is said to %s for %s %u, but %s", (int)claim->operation,
                       works ? "work" : "be blocked", by_partition ? "partition" : "node",
                       !by_partition         ? claim->nodes[i]
                       : claim->n_partitions ? claim->partitions[i]
                                             : (uint32_t)i,
                       works ? "every request failed" : "a request succeeded");
}

#endif
