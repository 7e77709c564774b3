#include "check/checker.h"

#include "base/check.h"
#include "base/message.h"
#include "base/must.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECODED_BYTES_MAX = 1 << 30 };

const char *verdict_name(enum verdict v)
{
    static const char *const names[] = {"proven", "nothing to judge", "unknown", "refuted"};
    return (unsigned)v < 4 ? names[v] : "unknown";
}

const char *checker_word(const char *checker)
{
    return strcmp(checker, "lives") == 0 ? "process" : checker;
}

const char *verdict_word(enum verdict v)
{
    static const char *const words[] = {"passed", "not tested", "inconclusive", "failed"};
    return words[(unsigned)v < 4 ? v : VERDICT_UNKNOWN];
}

struct check *check_new(void)
{
    return check_new_for(NULL, 0);
}

struct check *check_new_for(const struct cluster_group *groups, size_t n_groups)
{
    struct check *c = must_alloc(1, sizeof *c);
    arena_init_blocks(&c->decoded.arena, DECODED_BYTES_MAX);
    c->lives = lives_check_new(c);
    c->clients = clients_check_new(c);
    c->commits = commits_check_new(c);
    c->durable = durable_check_new(c);
    c->lifetimes = lifetimes_check_new(c);
    checkers_init(c, groups, n_groups);
    return c;
}

static void forget_start(struct check *c, struct witness *s)
{
    c->roster_version++;
    if (s->start)
        orrery__start__free_unpacked(s->start, NULL);
    s->start = NULL;
    s->told = false;
    free(s->subscriptions);
    s->subscriptions = NULL;
    s->n_subscriptions = 0;
    memset(s->kinds, 0, sizeof s->kinds);
    memset(s->guarantees, 0, sizeof s->guarantees);
}

void check_free(struct check *c)
{
    if (!c)
        return;
    for (uint32_t i = 0; i < c->n; i++)
        forget_start(c, &c->witnesses[i]);
    free(c->witnesses);
    buf_free(&c->request.frame);
    buf_free(&c->losses);
    buf_free(&c->harms);
    buf_free(&c->staged);
    arena_free(&c->decoded.arena);
    faults_free(&c->faults);
    clients_check_free(c->clients);
    commits_check_free(c->commits);
    durable_check_free(c->durable);
    lives_check_free(c->lives);
    lifetimes_check_free(c->lifetimes);
    checkers_free(c);
    free(c);
}

struct witness *check_witness(struct check *c, uint32_t node)
{
    if (node < 1 || node > WITNESSES_MAX)
        return NULL;
    if (node > c->n) {
        uint32_t n = node > 2 * c->n ? node : 2 * c->n;
        n = n > WITNESSES_MAX ? WITNESSES_MAX : n;
        c->witnesses = realloc(c->witnesses, n * sizeof *c->witnesses);
        CHECK(c->witnesses);
        memset(c->witnesses + c->n, 0, (n - c->n) * sizeof *c->witnesses);
        for (uint32_t i = c->n; i < n; i++)
            c->witnesses[i].disk_faulty = c->behind;
        c->n = n;
    }
    return &c->witnesses[node - 1];
}

const Orrery__Instance *witness_instance(const struct witness *s, const char *protocol)
{
    for (size_t i = 0; s->start && i < s->start->n_instances; i++)
        if (strcmp(s->start->instances[i]->protocol, protocol) == 0)
            return s->start->instances[i];
    return NULL;
}

/* As it was typed: "ping-ms" is "ping_ms". */
static bool is_key(const char *typed, const char *key)
{
    while (*key && (*typed == '-' ? '_' : *typed) == *key)
        typed++, key++;
    return *typed == *key;
}

const char *instance_setting(const Orrery__Instance *i, const char *key)
{
    const char *found = NULL;
    for (size_t k = 0; i && k < i->n_settings; k++)
        if (is_key(i->settings[k]->key, key))
            found = i->settings[k]->value;
    return found;
}

double instance_number(const Orrery__Instance *i, const char *key, double otherwise)
{
    const char *text = instance_setting(i, key);
    char *end = NULL;
    double v = text ? strtod(text, &end) : otherwise;
    return text && end == text ? otherwise : v;
}

const void *check_unpack_trace(struct check *c, const struct entry *e,
                               const ProtobufCMessageDescriptor *type)
{
    struct decoded *d = &c->decoded;
    if (!d->trace || d->trace->descriptor != type)
        d->trace = message_unpack(type, trace_body(e->head.payload), &d->arena);
    return d->trace;
}

const void *check_unpack_event(struct check *c, const struct entry *e,
                               const ProtobufCMessageDescriptor *type)
{
    return message_unpack(type, e->head.payload, &c->decoded.arena);
}

/* Checkers look up findings for most events. They nearly always pass the same literal, or one that
 * differs in its first letter. */
static bool is_same_name(const char *a, const char *b)
{
    return a == b || (*a == *b && strcmp(a, b) == 0);
}

struct finding *check_find(struct check *c, const char *checker, const char *invariant)
{
    for (uint32_t i = 0; i < c->n_findings; i++)
        if (is_same_name(c->findings[i].invariant, invariant) &&
            is_same_name(c->findings[i].checker, checker)) {
            if (c->findings[i].verdict != VERDICT_REFUTED)
                c->findings[i].at_ns = c->now;
            return &c->findings[i];
        }
    CHECK(c->n_findings < c->findings_max); /* Its table names it. */
    struct finding *f = &c->findings[c->n_findings++];
    *f = (struct finding){
        .checker = checker, .invariant = invariant, .verdict = VERDICT_NOTHING, .at_ns = c->now};
    return f;
}

__attribute__((format(printf, 2, 0))) static void say(struct finding *f, const char *format,
                                                      va_list args)
{
    (void)vsnprintf(f->sentence, sizeof f->sentence, format, args);
}

void finding_refute(struct finding *f, const uint64_t *events, uint32_t n, const char *format, ...)
{
    f->failed++;
    if (f->verdict == VERDICT_REFUTED)
        return;
    f->verdict = VERDICT_REFUTED;
    f->n_events = 0;
    for (uint32_t i = 0; i < n && f->n_events < FINDING_EVENTS_MAX; i++)
        if (events[i])
            f->events[f->n_events++] = events[i];
    va_list args;
    va_start(args, format);
    say(f, format, args);
    va_end(args);
}

void finding_unknown(struct finding *f, const char *format, ...)
{
    if (f->verdict == VERDICT_REFUTED || f->verdict == VERDICT_UNKNOWN)
        return;
    f->verdict = VERDICT_UNKNOWN;
    va_list args;
    va_start(args, format);
    say(f, format, args);
    va_end(args);
}

void finding_proven(struct finding *f, const char *format, ...)
{
    if (f->verdict == VERDICT_REFUTED || f->verdict == VERDICT_UNKNOWN)
        return;
    f->verdict = f->judged ? VERDICT_PROVEN : VERDICT_NOTHING;
    if (!f->judged) {
        if (!*f->sentence)
            (void)snprintf(f->sentence, sizeof f->sentence, "not exercised in this run");
        return;
    }
    va_list args;
    va_start(args, format);
    say(f, format, args);
    va_end(args);
}

void seconds_print(char *into, size_t size, uint64_t ns)
{
    (void)snprintf(into, size, "%.3f s", (double)ns / 1e9);
}

static enum kind kind_of(const char *name)
{
    if (strcmp(name, "history.Invoke") == 0)
        return KIND_HISTORY_INVOKE;
    return strcmp(name, "history.Complete") == 0 ? KIND_HISTORY_COMPLETE : KIND_OTHER;
}

static void take_start(struct check *c, struct witness *s, const struct entry *e)
{
    /* This is on the heap, because a checker may add changed settings to it. */
    Orrery__Start *start = orrery__start__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!start)
        return;
    forget_start(c, s);
    s->start = start;
    s->told = true;
    for (size_t i = 0; i < start->n_types && i < KINDS_MAX; i++)
        s->kinds[i] = kind_of(start->types[i]);
    stores_add_node(c, s);
    checkers_add_node(c, s);
}

static void path_changed(void *ctx, uint32_t sender, const Orrery__LinkFault *fault)
{
    struct check *c = ctx;
    if (fault->to == ORRERY__LINK_END__CLIENTS)
        return;
    checkers_handle_link_change(c, sender, fault->to);
    clients_check_path(c->clients);
}

static void disturb(struct check *c, const uint32_t *nodes, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct witness *s = check_witness(c, nodes[i]);
        if (s)
            s->disturbed_at = c->now;
    }
}

static void take_turn(void *ctx, uint32_t node, enum process_change turn)
{
    struct check *c = ctx;
    struct witness *s = check_witness(c, node);
    if (!s)
        return;
    s->process = process_next_state(s->process, turn);
    s->paused = process_is_paused(s->process);
    s->alive = s->process != PROCESS_ABSENT && s->process != PROCESS_OVER;
    if (turn == PROCESS_HALTED || turn == PROCESS_RESUMED)
        s->disturbed_at = c->now;
}

/* Cuts of many nodes are many pairs: a recording that names more is not ours. */
static bool bounded(const Orrery__Cut *cut)
{
    return cut->n_a <= 10000 && cut->n_b <= 10000 && cut->n_a * cut->n_b <= 1000000;
}

static void take_command(struct check *c, const Orrery__Command *m)
{
    faults_grow(&c->faults, c->n);
    switch (m->verb_case) {
    case ORRERY__COMMAND__VERB_SET:
        disturb(c, m->set->nodes, m->set->n_nodes);
        for (uint32_t i = 1; m->set->n_nodes == 0 && i <= c->n; i++)
            disturb(c, &i, 1);
        break;
    case ORRERY__COMMAND__VERB_REMOVE:
        c->roster_version++;
        for (size_t i = 0; i < m->remove->n_nodes; i++) {
            struct witness *s = check_witness(c, m->remove->nodes[i]);
            if (s)
                s->removed = true;
        }
        break;
    case ORRERY__COMMAND__VERB_POWER:
        for (size_t i = 0; i < m->power->n_nodes; i++) {
            struct witness *s = check_witness(c, m->power->nodes[i]);
            if (s)
                s->power_at = c->now;
        }
        break;
    case ORRERY__COMMAND__VERB_CUT:
        if (bounded(m->cut))
            faults_cut(&c->faults, m->cut, path_changed, c);
        break;
    case ORRERY__COMMAND__VERB_HEAL:
        faults_heal(&c->faults, m->heal, path_changed, c);
        break;
    case ORRERY__COMMAND__VERB_LINK:
        faults_link(&c->faults, m->link, path_changed, c);
        break;
    case ORRERY__COMMAND__VERB_HOLD:
        faults_hold(&c->faults, m->hold);
        checkers_handle_link_change(c, 0, 0);
        break;
    case ORRERY__COMMAND__VERB_PACE:
        if (!c->simulated) /* Only real processes can notice a change of pace. */
            checkers_handle_link_change(c, 0, 0);
        break;
    case ORRERY__COMMAND__VERB_DISK:
        for (size_t i = 0; i < m->disk->n_nodes; i++) {
            struct witness *s = check_witness(c, m->disk->nodes[i]);
            if (!s)
                continue;
            if (m->disk->slow_ns > c->slowest_disk_ns)
                c->slowest_disk_ns = m->disk->slow_ns;
            if (m->disk->well || m->disk->has_full || m->disk->has_eio || m->disk->has_sync_fails ||
                m->disk->corrupt)
                s->disk_faulty =
                    m->disk->full || m->disk->eio || m->disk->sync_fails || m->disk->corrupt;
            if (m->disk->nodes[i] <= c->faults.nodes)
                faults_disk(&c->faults, m->disk->nodes[i], m->disk);
        }
        break;
    default:
        break;
    }
}

static void take_operator(struct check *c, const struct entry *e)
{
    const Orrery__Operator *o = check_unpack_event(c, e, &orrery__operator__descriptor);
    if (o && o->command)
        take_command(c, o->command);
    c->shutting_down |= o && !o->command && strcmp(o->line, "end") == 0;
}

/* A fault on the links to "all" also covers a node that is added later. */
static void inherit_faults(struct check *c, uint32_t added)
{
    faults_inherit(&c->faults, added, path_changed, c);
    for (uint32_t from = 1; from < added; from++)
        if (c->faults.links[from - 1].n)
            checkers_handle_link_change(c, from, added);
}

static void take_spawn(struct check *c, const struct entry *e)
{
    const Orrery__Spawn *m = check_unpack_event(c, e, &orrery__spawn__descriptor);
    struct witness *s = m ? check_witness(c, m->node) : NULL;
    if (s) {
        faults_grow(&c->faults, c->n);
        if (s->boot == 0)
            inherit_faults(c, m->node);
        forget_start(c, s);
        s->first = s->boot == 0;
        c->simulated = m->pid == 0;
        c->base_latency_ns = m->base_latency_ns;
        s->kept = m->kept;
        s->boot = m->boot;
        s->halted = false;
        s->up_at = s->heard_ns = c->now;
        s->last_seq = s->holes = 0;
    }
}

static void take_exit(struct check *c, const struct entry *e)
{
    const Orrery__Exit *m = check_unpack_event(c, e, &orrery__exit__descriptor);
    struct witness *s = m ? check_witness(c, m->node) : NULL;
    if (s) {
        s->down_at = c->now;
        s->down_ordinal = e->ordinal;
    }
    if (m && *m->spared && !*c->spared)
        (void)snprintf(c->spared, sizeof c->spared, "%s", m->spared);
}

static void take_hole(struct check *c, const struct entry *e)
{
    const Orrery__Hole *m = check_unpack_event(c, e, &orrery__hole__descriptor);
    evidence_handle_gap(c, m ? m->node : 0);
}

static void take_outside(struct check *c, const struct entry *e)
{
    switch (e->head.body) {
    case ORRERY__EVENT__BODY_OPERATOR:
        take_operator(c, e);
        break;
    case ORRERY__EVENT__BODY_SPAWN:
        take_spawn(c, e);
        break;
    case ORRERY__EVENT__BODY_EXIT:
        take_exit(c, e);
        break;
    case ORRERY__EVENT__BODY_HOLE:
        take_hole(c, e);
        break;
    default:
        break;
    }
}

static enum kind trace_kind(const struct witness *s, uint32_t type)
{
    return type < KINDS_MAX ? s->kinds[type] : KIND_OTHER;
}

/* Most events are messages and timers, which only a protocol's own checker reads. */
static bool is_message_or_timer(const struct entry *e)
{
    return e->head.body == ORRERY__EVENT__BODY_SEND ||
           e->head.body == ORRERY__EVENT__BODY_RECEIVE || e->head.body == ORRERY__EVENT__BODY_WAKE;
}

void check_entry(struct check *c, const struct entry *e)
{
    CHECK(!c->ended);
    if (*c->cut)
        return;
    c->now = e->head.mono_ns > c->now ? e->head.mono_ns : c->now;
    c->ordinal = e->ordinal;
    c->decoded.trace = NULL;
    if (c->decoded.arena.used > 0)
        arena_clear(&c->decoded.arena);
    enum kind kind = KIND_OTHER;
    if (e->node == 0) {
        process_each_change(e, take_turn, c);
        take_outside(c, e);
    } else {
        struct witness *s = check_witness(c, e->node);
        if (!s || (s->boot && e->boot < s->boot))
            return;
        if (e->boot > s->boot) { /* Without its spawn: a recording that began later. */
            forget_start(c, s);
            s->first = s->boot == 0;
            s->boot = e->boot;
            s->process = PROCESS_ABSENT;
            s->halted = c->behind; /* It may have been, already. */
            s->up_at = c->now;
            s->last_seq = 0;
        }
        if (s->process != PROCESS_RUNS || !is_message_or_timer(e))
            process_each_change(e, take_turn, c);
        evidence_detect_gap(c, e);
        s->last_seq = e->head.seq;
        s->heard_ns = e->head.mono_ns > s->heard_ns ? e->head.mono_ns : s->heard_ns;
        if (e->head.body == ORRERY__EVENT__BODY_START)
            take_start(c, s, e);
        else if (e->head.body == ORRERY__EVENT__BODY_HALT)
            s->halted = !s->paused;
        else if (e->head.body == ORRERY__EVENT__BODY_REQUEST)
            request_save_if_large(c, e);
        else if (e->head.body == ORRERY__EVENT__BODY_TRACE)
            kind = trace_kind(s, e->head.kind - 1);
        if (kind == KIND_HISTORY_INVOKE)
            c->requests[witness_guarantee(s, e->head.instance)]++;
    }
    if (!is_message_or_timer(e)) {
        lives_check_entry(c->lives, e);
        clients_check_entry(c->clients, e, kind);
        commits_check_entry(c->commits, e, kind);
        durable_check_entry(c->durable, e, kind);
        lifetimes_check_entry(c->lifetimes, e, kind);
    }
    checkers_handle_event(c, e);
    if (c->staged.len)
        excuses_withdraw_staged(c);
}

void check_keep_history(struct check *c)
{
    clients_check_keep(c->clients, true);
    c->history_only = true;
}

void check_at_the_end(struct check *c)
{
    clients_check_keep(c->clients, false);
}

struct history *check_history(struct check *c, char *why, size_t why_size)
{
    CHECK(c->ended);
    if (commits_check_has_transactions(c->commits))
        return commits_check_get_history(c->commits, why, why_size);
    if (c->protocol_history)
        return c->protocol_history;
    if (c->no_history_reason) {
        (void)snprintf(why, why_size, "%s", c->no_history_reason);
        return NULL;
    }
    return clients_check_history(c->clients, why, why_size);
}

/* A passed history check covers only the stores that promise its guarantee. */
static void note_unchecked_requests(struct check *c)
{
    const uint64_t n = c->requests[PROMISE_NONE];
    for (struct finding *f = c->findings; n && f < c->findings + c->n_findings; f++) {
        size_t at = strlen(f->sentence);
        if (f->verdict == VERDICT_PROVEN && strcmp(f->checker, "history") == 0)
            (void)snprintf(f->sentence + at, sizeof f->sentence - at,
                           "; this leaves out %" PRIu64
                           " request%s to a store that does not promise this guarantee",
                           n, n == 1 ? "" : "s");
    }
}

void check_end(struct check *c, uint64_t end_ns)
{
    CHECK(!c->ended);
    c->now = end_ns > c->now && !*c->cut ? end_ns : c->now;
    c->ended = true;
    lives_check_end(c->lives);
    clients_check_end(c->clients);
    commits_check_end(c->commits);
    durable_check_end(c->durable);
    lifetimes_check_end(c->lifetimes);
    checkers_finish(c);
    evidence_downgrade_verdicts(c);
    note_unchecked_requests(c);
    excuses_replace_sentences(c);
}

uint32_t check_findings(const struct check *c, const struct finding **findings)
{
    CHECK(c->ended);
    *findings = c->findings;
    return c->n_findings;
}

uint32_t check_peek(const struct check *c, const struct finding **findings)
{
    *findings = c->findings;
    return c->n_findings;
}

enum verdict check_verdict(const struct check *c)
{
    enum verdict worst = VERDICT_PROVEN;
    bool proven = false;
    for (uint32_t i = 0; i < c->n_findings; i++) {
        proven |= c->findings[i].verdict == VERDICT_PROVEN;
        if (c->findings[i].verdict != VERDICT_NOTHING && c->findings[i].verdict > worst)
            worst = c->findings[i].verdict;
    }
    return worst == VERDICT_PROVEN && !proven ? VERDICT_NOTHING : worst;
}
