/* A status line consists of claims about which operations work through which nodes.
 *
 * A narrator derives its claims from the protocol's rules and from which nodes can reach each
 * other. Those rules say nothing about slow links, faulty disks or unusual settings. Under such
 * conditions, outlook_claim() accepts "works" only for the nodes through which a request has
 * succeeded. */
#ifndef ORRERY_INCIDENTS_CLAIMS_H
#define ORRERY_INCIDENTS_CLAIMS_H

#include "incidents/incident.h"

/* A set of operations, as in OP(READ) | OP(WRITE). */
#define OP(name)      (1u << ORRERY__INCIDENT_CLAIM__OPERATION__##name)
#define VERDICT(name) ORRERY__INCIDENT_CLAIM__VERDICT__##name

enum { OPERATION_COUNT = ORRERY__INCIDENT_CLAIM__OPERATION__LOCK + 1 };

struct claim {
    unsigned operations;
    Orrery__IncidentClaim__Verdict verdict; /* WORKS, BLOCKED or WAITING. */
    node_set nodes; /* The nodes that receive the requests. Without any, the claim is ignored. */
    const char *reason; /* A clause that can follow "because", or "until" for WAITING. */

    /* The remaining members are optional. */
    const char *noun;  /* Replaces the operation's name. Its plural must end in a plain "s". */
    const char *verb;  /* Replaces "succeed". */
    const char *scope; /* Replaces "through n1" with words such as "to partition 0", or with "". */
    uint64_t partitions; /* The partitions that `scope` names, with one bit for each. */
    const char *doubt; /* A clause that says why WORKS needs evidence even on a healthy network. */
    /* A clause that says why a success does not show that the next request will succeed. */
    const char *caveat;
    bool declined;     /* The latest request failed on its merits, so it is not evidence. */
    bool tolerable;    /* The system as a whole works even if these requests do not. */
    uint64_t since_ns; /* Requests that began earlier are not evidence. */
};

/* Appends the claim's sentence to the status of `x`, and derives the state from all claims so far.
 */
void outlook_claim(const struct tracker *t, const struct incident *x, struct outlook *o,
                   struct claim claim);
#define CLAIM(t, x, o, operation_set, rule_verdict, through, ...)                                  \
    outlook_claim((t), (x), (o),                                                                   \
                  (struct claim){.operations = (operation_set),                                    \
                                 .verdict = (rule_verdict),                                        \
                                 .nodes = (through),                                               \
                                 .reason = __VA_ARGS__})

/* Keeps a request that has just ended as evidence, without counting it as request_record() does. */
void evidence_record(struct tracker *t, unsigned operations, uint32_t node, uint64_t started_ns,
                     bool succeeded);

/* Returns whether the status says that the system works. */
bool outlook_works(const struct outlook *o);

#endif
