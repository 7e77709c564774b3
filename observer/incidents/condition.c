#include "incidents/condition.h"

#include "incidents/internal.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static const struct outcome_type blocked_requests = {SEVERITY_OF(BLOCKED),
                                                     "Some requests are blocked", true};

/* --- selecting the problems --- */

/* A question about a stopped node is a question about the effects of stopping it. */
static bool involves(const struct tracker *t, const struct problem *p, uint32_t node)
{
    if (!node)
        return true;
    bool stopped = set_has(t->down | t->paused, node);
    const struct periods *own = ledger_periods(t, node, node);
    for (size_t i = 0; i < own->n; i++)
        if (causes_contain(&p->causes, own->all[i].incident))
            return !p->subjects || set_has(p->subjects, node);
    for (uint32_t i = 0; i < p->causes.n && !stopped && !p->subjects; i++) {
        const struct incident *x = incident_get(t, p->causes.all[i].incident);
        if (x && set_has(x->nodes, node))
            return true;
    }
    return !stopped && set_has(p->nodes | p->subjects, node);
}

/* After a repair, an outcome counts again once the protocol has reported it again. */
static bool still_holds(const struct tracker *t, const struct outcome *o)
{
    return o->causes.n ? causes_in_effect(t, &o->causes) : o->event.ns >= t->latest_ns;
}

/* Call this for the most serious and newest problems first. */
static void add_problem(struct condition *c, const struct problem *next)
{
    for (struct problem *p = c->problems; p < c->problems + c->n; p++) {
        /* Describe a partition as its larger side sees it. */
        if (p->type == next->type && p->subjects && set_size(next->nodes) > set_size(p->nodes) &&
            causes_cover(&next->causes, &p->causes))
            *p = *next;
        if (!causes_cover(&p->causes, &next->causes))
            continue;
        bool alike = p->type == next->type && p->causes.n == next->causes.n;
        if (alike && (p->nodes == next->nodes || p->type->shared))
            p->subjects |= next->subjects;
        else if (alike && !p->subjects)
            p->nodes |= next->nodes;
        if (p->type == next->type || !next->causes.n ||
            next->type->severity == SEVERITY_OF(NOTICED))
            return;
    }
    if (c->n < PROBLEMS_MAX)
        c->problems[c->n++] = *next;
}

static void add_outcomes(const struct tracker *t, uint32_t node, struct condition *c,
                         Orrery__OpenOutcome__Severity severity, bool explained)
{
    for (size_t i = t->outcomes.n_open; i-- > 0;) {
        const struct outcome *o = &t->outcomes.open[i];
        if (o->type->severity != severity || (o->causes.n > 0) != explained || !still_holds(t, o))
            continue;
        node_set subjects = strstr(o->type->text, "{subject}") ? node_bit((uint64_t)o->subject) : 0;
        struct problem p = {o->type, o->nodes, subjects, o->event.ordinal, o->causes};
        if (involves(t, &p, node))
            add_problem(c, &p);
    }
}

/* Unless its narrator knows better, a blocked node needs every member. */
static struct causes find_blockers(const struct tracker *t, node_set blocked)
{
    struct causes set = {0};
    if (t->narrator->blockers && (t->members & tracker_running(t)))
        return t->narrator->blockers(t, blocked);
    FOR_NODES (node, blocked)
        causes_merge(&set, causes_of_each_wait(
                               t, WAIT(node, t->members | blocked, t->now.ns, .endless = true)));
    return set;
}

static void read_claims(const struct tracker *t, struct condition *c)
{
    const struct incident *latest = incident_get(t, t->latest);
    struct outlook o = latest ? outlook_of_cluster(t, latest) : (struct outlook){0};
    node_set blocked = 0, stopped = t->all & ~tracker_running(t);
    for (size_t i = 0; i < o.n_claims; i++)
        if (o.claims[i].verdict == VERDICT(BLOCKED) && !o.claims[i].tolerable)
            blocked |= o.claims[i].nodes;
    if (blocked || o.state == STATE(BLOCKED))
        c->blockers = find_blockers(t, blocked);
    if (o.n_claims)
        (void)snprintf(c->summary, sizeof c->summary, "%.*s", (int)o.claims_length, o.waiting);
    else if (stopped)
        (void)snprintf(c->summary, sizeof c->summary, "%s %s not running.", NAMES(t, stopped),
                       agree(stopped, "is", "are"));
    else
        (void)snprintf(c->summary, sizeof c->summary, "Every node is running.");
}

void condition_assess(const struct tracker *t, uint32_t node, struct condition *into)
{
    *into = (struct condition){0};
    if (t->oversized)
        return;
    read_claims(t, into);
    add_outcomes(t, node, into, SEVERITY_OF(BLOCKED), true);
    add_outcomes(t, node, into, SEVERITY_OF(FAILED), true);
    struct problem claimed = {.type = &blocked_requests, .causes = into->blockers};
    if (!into->n && claimed.causes.n && involves(t, &claimed, node))
        add_problem(into, &claimed);
    add_outcomes(t, node, into, SEVERITY_OF(CHANGED), true);
    add_outcomes(t, node, into, SEVERITY_OF(NOTICED), true);
    add_outcomes(t, node, into, SEVERITY_OF(BLOCKED), false);
    add_outcomes(t, node, into, SEVERITY_OF(FAILED), false);
}

struct causes condition_causes(const struct condition *c, Orrery__OpenOutcome__Severity least)
{
    struct causes set = c->blockers;
    for (size_t i = 0; i < c->n; i++)
        if (c->problems[i].type->severity >= least)
            causes_merge(&set, c->problems[i].causes);
    return set;
}

/* --- describing a problem --- */

static void expand_text(const struct tracker *t, const struct problem *p, struct buf *into)
{
    node_set listed = 0;
    const char *at = p->type->text;
    for (const char *open; (open = strchr(at, '{')); at = strchr(open, '}') + 1) {
        buf_append(into, bytes_of(at, (size_t)(open - at)));
        const char *end = open + strcspn(open, "|}");
        if (*end == '|') {
            const char *word = agree(listed, open + 1, end + 1);
            buf_append(into, bytes_of(word, strcspn(word, "|}")));
        } else {
            listed = strncmp(open, "{nodes}", strlen("{nodes}")) == 0 ? p->nodes : p->subjects;
            buf_printf(into, "%s",
                       into->len ? NAMES(t, listed) : clause_capitalized(NAMES(t, listed)).text);
        }
    }
    buf_printf(into, "%s", at);
}

/* Writes a clause for each cause, but only one for all crashes and one for all pauses. */
static size_t list_causes(const struct tracker *t, const struct causes *set, struct clause *clauses)
{
    node_set down = 0, paused = 0;
    size_t n = 0;
    for (const struct cause *c = set->all; c < set->all + set->n; c++) {
        const struct incident *x = incident_get(t, c->incident);
        const struct period *p = cause_period(t, c);
        node_set nodes = x && c->widespread ? x->nodes : node_bit(c->from);
        if (p && p->kind == NODE_IS_PAUSED) {
            paused |= nodes & t->paused;
        } else if (p && p->kind == NODE_IS_DOWN && x && x->verb == VERB(DISK)) {
            clauses[n++] = clause_of("%s shut down after a disk error", NAMES(t, nodes & t->down));
        } else if (p && p->kind == NODE_IS_DOWN && (!x || x->verb != VERB(REMOVE))) {
            down |= nodes & t->down;
        } else {
            struct clause text =
                clause_of("%s", x ? x->action.text : "an earlier fault is in effect");
            if (!strstr(text.text, " messages ")) /* A message type keeps its capital letter. */
                text.text[0] = (char)tolower((unsigned char)text.text[0]);
            clauses[n++] = text;
        }
    }
    if (down)
        clauses[n++] = clause_of("%s %s down", NAMES(t, down), agree(down, "is", "are"));
    if (paused)
        clauses[n++] = clause_of("%s %s paused", NAMES(t, paused), agree(paused, "is", "are"));
    if (set->incomplete)
        clauses[n++] = clause_of("further faults are in effect");
    return n;
}

char *problem_describe(const struct tracker *t, const struct problem *p)
{
    struct buf text = {0};
    struct clause clauses[CAUSES_MAX + 1];
    size_t n = list_causes(t, &p->causes, clauses);
    expand_text(t, p, &text);
    for (size_t i = 0; i < n; i++)
        buf_printf(&text, ", %s%s",
                   i == 0       ? "because "
                   : i + 1 == n ? "and "
                                : "",
                   clauses[i].text);
    buf_printf(&text, "%s", n ? "." : ". No recorded fault explains this.");
    buf_append(&text, bytes_of("", 1));
    return (char *)text.base;
}
