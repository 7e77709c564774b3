/* Creates the invariant checker of each protocol, and passes that protocol's events to it. */
#include "check/checker.h"

#include "base/check.h"
#include "base/exhausted.h"
#include "base/must.h"
#include "cluster/cluster.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* These invariants apply to every protocol. */
static const struct invariant process_invariants[] = {
    {.name = "survival",
     .asks = "no process exits unless a command or an injected fault ends it",
     .harm = "A node exited unexpectedly"},
    {0}};
static const struct invariant history_invariants[] = {
    {.name = "durability",
     .asks = "every acknowledged write survives a crash",
     .harm = "An acknowledged write was lost"},
    {.name = "linearizable",
     .by_absence = true,
     .asks = "all nodes together behave like a single copy of the data",
     .harm = "Clients saw results that no single copy of the data could give"},
    {.name = "strict-serializable",
     .by_absence = true,
     .asks = "transactions appear to run one at a time, in an order that respects real time",
     .harm = "Transactions did not appear to run one at a time in real-time order"},
    {.name = "serializable",
     .by_absence = true,
     .asks = "transactions appear to run one at a time, in some order",
     .harm = "Transactions did not appear to run one at a time"},
    {.name = "lifetimes",
     .asks = "a key expires when its time to live is over, neither earlier nor later",
     .harm = "A key expired at the wrong time"},
    {.name = "reads",
     .asks = "every read returns the result of the writes before it",
     .harm = "A read did not reflect the writes before it"},
    {0}};
static const struct {
    const char *name;
    const struct invariant *invariants;
} generic_checkers[] = {{"lives", process_invariants}, {"history", history_invariants}};
enum { GENERIC_CHECKERS = sizeof generic_checkers / sizeof generic_checkers[0] };

/* Gets the name and invariants of checker `i`. `invariants` is NULL for a subject without a
 * checker. Returns false past the last subject. */
static bool checker_at(size_t i, const char **name, const struct invariant **invariants)
{
    const struct subject *s = i < GENERIC_CHECKERS ? NULL : subjects[i - GENERIC_CHECKERS];
    if (i >= GENERIC_CHECKERS && !s)
        return false;
    *name = s ? s->name : generic_checkers[i].name;
    *invariants = !s ? generic_checkers[i].invariants : s->checker ? s->checker->invariants : NULL;
    return true;
}

const struct invariant *check_invariant(size_t i, const char **checker)
{
    const struct invariant *all;
    for (size_t k = 0; checker_at(k, checker, &all); k++)
        for (; all && all->name; all++)
            if (i-- == 0)
                return all;
    return NULL;
}

const struct invariant *finding_invariant(const struct finding *f)
{
    const char *checker;
    const struct invariant *all;
    for (size_t k = 0; checker_at(k, &checker, &all); k++) {
        if (*checker != *f->checker || strcmp(checker, f->checker) != 0)
            continue;
        for (; all && all->name; all++)
            if (strcmp(all->name, f->invariant) == 0)
                return all;
    }
    return NULL;
}

static int find_name(const char *const *names, const char *name)
{
    for (int i = 0; names && names[i]; i++)
        if (*names[i] == *name && strcmp(names[i], name) == 0)
            return i;
    return -1;
}

/* Returns whether the subject's checker reads the events of a node that runs the protocol. */
static bool reads_protocol(const struct subject *subject, const char *protocol)
{
    return strcmp(subject->name, protocol) == 0 || find_name(subject->clients, protocol) >= 0 ||
           find_name(subject->guests, protocol) >= 0;
}

static bool reads_any_group(const struct subject *subject, const struct cluster_group *groups,
                            size_t n_groups)
{
    for (size_t g = 0; g < n_groups; g++)
        for (size_t i = 0; i < groups[g].n_instances; i++)
            if (reads_protocol(subject, groups[g].instances[i].protocol))
                return true;
    return false;
}

void checkers_init(struct check *c, const struct cluster_group *groups, size_t n_groups)
{
    const char *name;
    const struct invariant *all;
    size_t n = 0;
    c->findings_max = 1; /* Reserve one extra finding for reporting an incomplete recording. */
    for (; checker_at(n, &name, &all); n++)
        for (; all && all->name; all++)
            c->findings_max++;
    /* A run uses few of these, and check_find() initializes each one. */
    c->findings = memory_required(malloc(c->findings_max * sizeof *c->findings));
    c->checkers = must_alloc(n, sizeof *c->checkers);
    for (size_t i = 0; subjects[i]; i++)
        if (subjects[i]->checker && (!groups || reads_any_group(subjects[i], groups, n_groups)))
            c->checkers[c->n_checkers++] = (struct subject_checker){
                .subject = subjects[i], .state = subjects[i]->checker->begin(c)};
}

void checkers_free(struct check *c)
{
    for (uint32_t i = 0; i < c->n_checkers; i++)
        c->checkers[i].subject->checker->free(c->checkers[i].state);
    free(c->checkers);
    free(c->findings);
}

static struct subject_checker *find_subject_checker(const struct check *c,
                                                    const struct checker *checker)
{
    for (uint32_t i = 0; i < c->n_checkers; i++)
        if (c->checkers[i].subject->checker == checker)
            return &c->checkers[i];
    return NULL;
}

void *check_subject_state(const struct check *c, const struct checker *checker)
{
    const struct subject_checker *j = find_subject_checker(c, checker);
    return j ? j->state : NULL;
}

void check_give_up(struct check *c, const struct checker *checker, const char *format, ...)
{
    struct subject_checker *j = find_subject_checker(c, checker);
    va_list args;
    if (!j || j->give_up_reason[0])
        return;
    va_start(args, format);
    (void)vsnprintf(j->give_up_reason, sizeof j->give_up_reason, format, args);
    va_end(args);
}

bool check_has_given_up(const struct check *c, const struct checker *checker)
{
    const struct subject_checker *j = find_subject_checker(c, checker);
    return j && j->give_up_reason[0];
}

static bool reads_node(const struct subject *subject, const struct witness *w)
{
    for (size_t i = 0; i < w->start->n_instances; i++)
        if (reads_protocol(subject, w->start->instances[i]->protocol))
            return true;
    return false;
}

void checkers_add_node(struct check *c, struct witness *w)
{
    for (uint32_t i = 0; i < c->n_checkers; i++) {
        const struct subject *subject = c->checkers[i].subject;
        c->checkers[i].in_use |= witness_instance(w, subject->name) != NULL;
        if (!reads_node(subject, w))
            continue;
        w->subscriptions = must_grow(w->subscriptions, w->n_subscriptions, w->n_subscriptions + 1,
                                     sizeof *w->subscriptions);
        struct subscription *h = &w->subscriptions[w->n_subscriptions++];
        h->checker_index = i;
        memset(h->traces, -1, sizeof h->traces);
        for (size_t k = 0; k < w->start->n_types && k < KINDS_MAX; k++)
            h->traces[k] = (int8_t)find_name(subject->checker->traces, w->start->types[k]);
    }
}

void checkers_handle_event(struct check *c, const struct entry *e)
{
    for (uint32_t i = 0; e->node == 0 && i < c->n_checkers; i++)
        c->checkers[i].subject->checker->entry(c->checkers[i].state, e, -1);
    const struct witness *w = e->node ? check_witness(c, e->node) : NULL;
    uint32_t type = e->head.body == ORRERY__EVENT__BODY_TRACE ? e->head.kind - 1 : KINDS_MAX;
    for (uint32_t i = 0; w && i < w->n_subscriptions; i++) {
        const struct subscription *h = &w->subscriptions[i];
        const struct subject_checker *j = &c->checkers[h->checker_index];
        j->subject->checker->entry(j->state, e, type < KINDS_MAX ? h->traces[type] : -1);
    }
}

void checkers_handle_link_change(struct check *c, uint32_t from, uint32_t to)
{
    for (uint32_t i = 0; i < c->n_checkers; i++)
        if (c->checkers[i].subject->checker->path)
            c->checkers[i].subject->checker->path(c->checkers[i].state, from, to);
}

void checkers_handle_gap(struct check *c, uint32_t node)
{
    for (uint32_t i = 0; i < c->n_checkers; i++) {
        const struct checker *checker = c->checkers[i].subject->checker;
        if (checker->missing)
            checker->missing(c->checkers[i].state, node);
        if (checker->needs_all)
            check_give_up(c, checker, "events of n%u are missing", node);
    }
}

static void finish_checker(struct check *c, const struct subject_checker *j)
{
    const struct checker *checker = j->subject->checker;
    if (checker->end)
        checker->end(j->state);
    for (size_t i = 0; j->in_use && j->give_up_reason[0] && checker->invariants[i].name; i++)
        finding_unknown(check_find(c, j->subject->name, checker->invariants[i].name), "%s",
                        j->give_up_reason);
}

void checkers_finish(struct check *c)
{
    for (uint32_t i = 0; i < c->n_checkers; i++)
        finish_checker(c, &c->checkers[i]);
    for (const struct finding *f = c->findings; f < c->findings + c->n_findings; f++) {
        const struct invariant *invariant = finding_invariant(f);
        if (invariant && invariant->holds)
            finding_proven(check_find(c, f->checker, f->invariant), "%s", invariant->holds);
    }
}
