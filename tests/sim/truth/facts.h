/* Compares what steps and requests assert with the clients' history, the nodes' own state and the
 * final contents of the store. */
#ifndef ORRERY_TESTS_TRUTH_FACTS_H
#define ORRERY_TESTS_TRUTH_FACTS_H

#include "probes.h"

#define ASSERTS(name)   ORRERY__INCIDENT_STEP__FACT__##name
#define ENDED(name)     ORRERY__INCIDENT_REQUEST__OUTCOME__##name
#define EFFECT_IS(name) ORRERY__INCIDENT_REQUEST__EFFECT__##name

static inline bool told_of(const struct truth_case *c, Orrery__IncidentStep__Fact harm)
{
    return c->told_harm >> harm & 1;
}

static inline void check_belief(struct truth_case *c, const Orrery__IncidentStep *s,
                                const node_set *beliefs)
{
    node_set subjects = 0, believed = 0;
    for (size_t i = 0; i < s->n_subjects; i++)
        subjects |= node_bit(s->subjects[i]);
    for (size_t i = 0; i < s->n_nodes; i++) {
        believed |= beliefs[s->nodes[i]];
        if (!(beliefs[s->nodes[i]] & subjects))
            CONTRADICT(c, "n%u never believed this: %s", s->nodes[i], s->sentence);
    }
    if (subjects & ~believed)
        CONTRADICT(c, "no node believed all of this: %s", s->sentence);
    if (s->severity == ORRERY__INCIDENT_STEP__SEVERITY__HARM)
        c->told_falsely_dead |= subjects;
}

static inline void check_step(struct truth_case *c, const Orrery__IncidentStep *s)
{
    bool tracks_peers = c->protocol->service == COMMANDS;
    if (s->severity == ORRERY__INCIDENT_STEP__SEVERITY__HARM)
        c->told_harm |= 1U << s->fact;
    if (s->fact == ASSERTS(SUSPECTED) && tracks_peers)
        check_belief(c, s, c->witness.suspected_by);
    if (s->fact == ASSERTS(DECLARED_DEAD) && tracks_peers)
        check_belief(c, s, c->witness.declared_dead_by);
}

static inline bool asserts(const Orrery__Incident *x, Orrery__IncidentStep__Fact fact)
{
    for (size_t i = 0; i < x->n_steps; i++)
        if (x->steps[i]->fact == fact)
            return true;
    return false;
}

static inline void note_effect(struct truth_case *c, const Orrery__Incident *x, uint64_t bit)
{
    if (asserts(x, ASSERTS(COMMITTED)) || asserts(x, ASSERTS(SYNCED)) ||
        x->request->effect == EFFECT_IS(APPLIED))
        c->told_applied |= bit;
    if (x->request->outcome == ENDED(FAILED) || x->request->effect == EFFECT_IS(NOT_APPLIED))
        c->told_not_applied |= bit;
}

/* Follows an event's causes back to the client, and returns the amount that it was paying, or 0. */
static inline uint64_t payment_behind(const struct truth_case *c, uint64_t ordinal)
{
    struct timeline *t = session_timeline(c->scene.session);
    for (struct entry e; timeline_get(t, ordinal, &e);) {
        if (e.head.body == ORRERY__EVENT__BODY_OPERATOR) {
            Orrery__Event *m = orrery__event__unpack(NULL, e.event.len, e.event.base);
            const char *payee = strstr(m->operator_->line, " b=");
            uint64_t amount = payee ? strtoul(payee + strlen(" b="), NULL, 10) : 0;
            orrery__event__free_unpacked(m, NULL);
            return amount;
        }
        const Teller__Begins *begun =
            e.head.body == ORRERY__EVENT__BODY_TRACE
                ? trace_as(&teller__begins__descriptor, schema_name(timeline_trace_type(t, &e)),
                           trace_body(e.head.payload))
                : NULL;
        for (size_t i = 0; begun && i < begun->n_commands; i++) {
            struct phrase command = phrase_of("%.*s", (int)begun->commands[i].len,
                                              (const char *)begun->commands[i].data);
            if (strstr(command.text, " b "))
                return strtoul(strrchr(command.text, ' '), NULL, 10);
        }
        ordinal = e.node != BANK_CLIENT && e.cause ? e.cause : e.previous;
    }
    return 0;
}

static inline void check_request(struct truth_case *c, const Orrery__Incident *x)
{
    const Orrery__IncidentRequest *told = x->request;
    if (c->protocol->service == BANK && c->quiet)
        note_effect(c, x, payment_behind(c, (uint64_t)x->event));
    if (told->outcome > ENDED(SUCCEEDED) && !*told->reason)
        CONTRADICT(c, "%s ended without a reason", told->text);
    for (size_t i = 0; i < c->witness.n_requests && i < 64; i++) {
        const struct sent_request *r = &c->witness.requests[i];
        bool arrived_then = x->at_ns >= (double)r->sent_ns && x->at_ns < (double)(r->sent_ns + MS);
        if (strcmp(request_text(r).text, told->text) != 0 || !(r->writes || arrived_then) ||
            !r->number)
            continue;
        if ((told->outcome == ENDED(SUCCEEDED)) != (r->reply == ACCEPTED) ||
            (told->outcome == ENDED(PENDING) && r->reply != UNANSWERED))
            CONTRADICT(c, "%s has outcome %d, but its client has reply %d", told->text,
                       (int)told->outcome, (int)r->reply);
        if (r->writes)
            note_effect(c, x, UINT64_C(1) << i);
    }
}

static inline void check_headline(struct truth_case *c, const Orrery__Incident *x)
{
    const char *h = x->headline;
    Orrery__IncidentStep__Fact told =
        strstr(h, "lost") || strstr(h, "overwr") || strstr(h, "discarded") ? ASSERTS(LOST)
        : strstr(h, "stale")                                               ? ASSERTS(STALE)
        : strstr(h, ", although")                                          ? ASSERTS(DECLARED_DEAD)
                                                                           : ASSERTS(NONE);
    bool reassures = x->state == ORRERY__INCIDENT__STATE__TOLERATED ||
                     x->state == ORRERY__INCIDENT__STATE__RECOVERED ||
                     x->state == ORRERY__INCIDENT__STATE__DONE;
    for (size_t i = 0; i < x->n_steps; i++) {
        const Orrery__IncidentStep *s = x->steps[i];
        const bool is_headline = *h && strncmp(s->sentence, h, strlen(h)) == 0;
        if (s->severity == ORRERY__INCIDENT_STEP__SEVERITY__HARM &&
            ((s->fact > told && !is_headline) || reassures))
            CONTRADICT(c, "this hides the worst harm: %s: %s", x->state_label, h);
    }
}

static inline bool saw_failure(const struct witness *w, uint32_t node, bool writes, double since_ns)
{
    for (const struct sent_request *r = w->requests; r < w->requests + w->n_requests; r++)
        if (r->node == node && r->writes == writes && (double)r->answered_ns >= since_ns &&
            (r->reply != ACCEPTED || r->answered_ns - r->sent_ns >= TOO_SLOW_MS * MS))
            return true;
    return false;
}

/* "Failing" describes the past, so it is checked wherever the witness sees every request. */
static inline void check_failing(struct truth_case *c, const Orrery__IncidentClaim *claim,
                                 double since_ns)
{
    const struct protocol *p = c->protocol;
    bool writes = claim->operation != ORRERY__INCIDENT_CLAIM__OPERATION__READ;
    for (size_t i = 0; p->service == STORE && c->quiet && i < claim->n_nodes; i++)
        if (!saw_failure(&c->witness, claim->nodes[i], writes, since_ns))
            CONTRADICT(c, "operation %d is said to be failing on n%u, but no request has failed",
                       (int)claim->operation, claim->nodes[i]);
    if ((p->service == BANK || p->service == BROKERS || strcmp(p->name, "breaker") == 0) &&
        (double)c->witness.failure_ns < since_ns)
        CONTRADICT(c, "requests are said to be failing, but none has failed");
}

static inline void check_incident(struct truth_case *c, const Orrery__Incident *x)
{
    check_headline(c, x);
    for (size_t i = 0; i < x->n_claims; i++)
        if (x->claims[i]->verdict == CLAIMED(FAILING))
            check_failing(c, x->claims[i], x->at_ns);
    for (size_t i = 0; i < x->n_steps; i++)
        check_step(c, x->steps[i]);
    if (x->request)
        check_request(c, x);
    else if (asserts(x, ASSERTS(SYNCED)) && asserts(x, ASSERTS(LOST)))
        CONTRADICT(c, "data is said to be both synced and lost: %s", x->headline);
}

static inline void check_stale_reads(struct truth_case *c)
{
    const struct sent_request *all = c->witness.requests, *end = all + c->witness.n_requests;
    bool stale = false;
    for (const struct sent_request *read = all; read < end; read++)
        for (const struct sent_request *write = all; write < read; write++)
            stale |= write->writes && !read->writes && write->key == read->key &&
                     write->reply == ACCEPTED && read->reply == ACCEPTED &&
                     write->answered_ns < read->sent_ns && read->value != write->value;
    if (stale && !told_of(c, ASSERTS(STALE)) && !told_of(c, ASSERTS(LOST)))
        CONTRADICT(c, "a stale read was left out");
    if (!stale && c->quiet && told_of(c, ASSERTS(STALE)))
        CONTRADICT(c, "a stale read was reported, but no client saw one");
}

static inline void check_loss(struct truth_case *c, bool lost, bool sees_all)
{
    if (lost && !told_of(c, ASSERTS(LOST)))
        CONTRADICT(c, "the loss of an acknowledged write was left out");
    if (!lost && sees_all && told_of(c, ASSERTS(LOST)))
        CONTRADICT(c, "a loss was reported, but every acknowledged write is there");
}

/* The three functions below read the repaired cluster. They return false if it cannot be read. */

static inline bool check_final_keys(struct truth_case *c)
{
    bool lost = false;
    for (size_t i = 0, n = c->witness.n_requests; i < n; i++) {
        const struct sent_request *write = &c->witness.requests[i];
        bool present = false;
        if (!write->writes || !write->number)
            continue;
        for (uint32_t node = 1; node <= c->protocol->last && !present; node++) {
            const struct sent_request *read = send_request(c, node, false, write->key);
            if (!await_reply(c, read))
                return false;
            present = read->value == write->value;
        }
        if ((present ? c->told_not_applied : c->told_applied) >> i & 1)
            CONTRADICT(c, "%s is said %s, but it is %s", request_text(write).text,
                       present ? "to have had no effect" : "to be committed, synced or applied",
                       present ? "in the store" : "gone");
        lost |= write->reply == ACCEPTED && !present;
    }
    check_loss(c, lost, c->quiet);
    return true;
}

static inline bool check_final_balance(struct truth_case *c)
{
    const struct sent_request *read = send_line(c, (struct sent_request){.node = 1}, "GET b");
    if (!c->quiet || !await_reply(c, read))
        return false;
    uint64_t paid = (uint64_t)(read->value - BALANCE);
    if ((c->told_applied & ~paid) || (c->told_not_applied & paid))
        CONTRADICT(c,
                   "payments of %" PRIu64 " are said to be committed and of %" PRIu64
                   " to be aborted, but %" PRIu64 " arrived",
                   c->told_applied, c->told_not_applied, paid);
    return true;
}

/* A restarted consumer reads the topic from its beginning. */
static inline bool check_final_records(struct truth_case *c)
{
    struct witness *w = &c->witness;
    bool lost = false;
    /* With too few in-sync replicas, the high watermark hides records that are not lost. */
    assert_true(give(c, "set n1-n3 min_insync_replicas=1"));
    if (!await_success(c, 0, NULL) || !await_success(c, 1, NULL))
        return false;
    assert_true(give(c, "kill producers") && give(c, "restart consumers"));
    memset(w->consumed, 0, sizeof w->consumed);
    do {
        w->records_read = 0;
        pass_time(c, 2000);
    } while (w->records_read);
    /* Both producers write the same contents, so also look for an offset that was given out twice.
     */
    bool taken[PARTITIONS][RECORDS_MAX] = {0};
    for (size_t i = 0; i < (size_t)WITNESS_NODES * RECORDS_MAX; i++) {
        const struct produced_record *r = &w->produced[i / RECORDS_MAX][i % RECORDS_MAX];
        if (!r->acknowledged || r->offset < 0 || r->offset >= RECORDS_MAX)
            continue;
        lost |=
            taken[r->partition][r->offset] || w->consumed[r->partition][r->offset] != r->content;
        taken[r->partition][r->offset] = true;
    }
    check_loss(c, lost, true);
    return true;
}

#endif
