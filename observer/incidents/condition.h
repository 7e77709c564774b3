/* Sums up what is wrong with the cluster now, from its open outcomes and its narrator's claims. */
#ifndef ORRERY_INCIDENTS_CONDITION_H
#define ORRERY_INCIDENTS_CONDITION_H

#include "incidents/outcomes.h"

enum { PROBLEMS_MAX = 8 };

/* The open outcomes that have the same type and the same causes. */
struct problem {
    const struct outcome_type *type;
    node_set nodes, subjects;
    uint64_t event; /* 0 if the problem follows from a claim, and no node has run into it. */
    struct causes causes;
};

struct condition {
    struct problem problems[PROBLEMS_MAX]; /* Most serious first. */
    size_t n;
    struct causes blockers; /* The faults behind the claims that some requests are blocked. */
    char summary[INCIDENT_SENTENCE_SIZE]; /* Which requests work, or which nodes are running. */
};

/* If `node` is not 0, the result has only the problems that involve it. */
void condition_assess(const struct tracker *t, uint32_t node, struct condition *into);
/* Returns the causes of all problems that are at least this severe. */
struct causes condition_causes(const struct condition *c, Orrery__OpenOutcome__Severity least);
/* Returns a sentence such as "There is no leader, because n1 is down." The caller frees it. */
char *problem_describe(const struct tracker *t, const struct problem *p);

#endif
