/* Explains quorum replication incidents to the user, such as requests that reach or miss their
 * quorum, hinted handoff, and read repair. */
#include "subjects/quorum/incidents.h"
#include "subjects/quorum/quorum.h"

#include "base/wire.h"

enum { AFTERMATH_MS = 3000 };

static struct coordinator *coordinator_of(const struct tracker *t, uint32_t node)
{
    return &((struct story *)t->state)->nodes[node % NODE_SET_SIZE];
}

static struct call *find_request(const struct tracker *t, uint32_t coordinator, uint64_t number)
{
    struct call *c = &coordinator_of(t, coordinator)->calls[number % CALLS_MAX];
    return c->number == number && c->asked.ordinal ? c : NULL;
}

/* Returns the request that a message belongs to, or NULL. */
static struct call *find_message_request(const struct tracker *t, const Quorum__Message *m,
                                         uint32_t from, node_set to)
{
    switch (m->kind_case) {
    case QUORUM__MESSAGE__KIND_STORE:
        return m->store->purpose == QUORUM__PURPOSE__HINT ? NULL
                                                          : find_request(t, from, m->store->call);
    case QUORUM__MESSAGE__KIND_FETCH:
        return find_request(t, from, m->fetch->call);
    case QUORUM__MESSAGE__KIND_DONE:
        return m->done->key.len ? NULL : find_request(t, set_next(to, 0), m->done->call);
    case QUORUM__MESSAGE__KIND_FOUND:
        return find_request(t, set_next(to, 0), m->found->call);
    default:
        return NULL;
    }
}

/* Returns the label of a message in the first phase of a write, and otherwise NULL. */
static const char *version_label(const struct call *c, const Quorum__Message *m)
{
    return c->reads                                      ? NULL
           : m->kind_case == QUORUM__MESSAGE__KIND_FETCH ? "Read version"
           : m->kind_case == QUORUM__MESSAGE__KIND_FOUND ? "Version"
                                                         : NULL;
}

/* Draws a request's messages in the fault or repair `x`, including those that are sent later. */
static void draw_request(struct tracker *t, struct incident *x, struct call *c, const char *step)
{
    struct past_send s = past_sends_begin(t, c->asked.ns, &quorum__message__descriptor);
    while (past_sends_next(t, &s))
        if (find_message_request(t, s.message, s.event.node, s.to) == c)
            ARROW(t, x, s.event.ordinal, .step = step, .label = version_label(c, s.message));
    c->example_in = x->id;
    c->example_step = step;
}

/* Reports a write that was sent during a pause or a partition and arrived after the repair. */
static void describe_queued_write(struct tracker *t, const struct entry *receive)
{
    const struct tracked_node *n = &t->nodes[t->now.node];
    struct incident *x = incident_get(t, t->latest);
    if (!x ||
        (n->paused.repair != x->id && t->links[n->input_from][t->now.node].cut.repair != x->id) ||
        receive->cause > x->root.ordinal)
        return;
    const Quorum__Message *m = tracker_unpack_message(t, &quorum__message__descriptor, receive);
    if (!m || m->kind_case != QUORUM__MESSAGE__KIND_STORE ||
        m->store->purpose != QUORUM__PURPOSE__WRITE)
        return;
    struct incident_step *s = step_add_reaction(x, "queued writes", t->now);
    step_say(s, "%s received data that had been sent before the repair.", NAMES(t, s->nodes));
    ARROW(t, x, t->now.ordinal, .step = "queued writes", .count_repeats = true);
    if (s->count == 1)
        incident_result(x, STATE(RECOVERED), "The first queued write reached n%u", t->now.node);
}

/* A write that is waiting behind a partition may be the last copy after a removal. */
static void on_message_dropped(struct tracker *t, const struct entry *e)
{
    node_set to = node_bit(wire_number(e->head.payload, DROP_TO));
    struct entry send;
    if (!timeline_get(t->timeline, e->cause, &send) ||
        send.head.kind != QUORUM__MESSAGE__KIND_STORE)
        return;
    const Quorum__Message *m = tracker_unpack_message(t, &quorum__message__descriptor, &send);
    const struct call *c = m ? find_message_request(t, m, send.node, 0) : NULL;
    struct write *w = c ? quorum_find_write(t, c->write) : NULL;
    if (!w || send.head.mono_ns < w->sent_ns)
        return;
    w->targets &= ~to;
    quorum_check_survival(t, w);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body == BODY(START) || e->head.body == BODY(SETTING))
        quorum_track_replicas(t, e);
    if (e->head.body == BODY(RECEIVE) && e->head.kind == QUORUM__MESSAGE__KIND_STORE)
        describe_queued_write(t, e);
    if (e->head.body == BODY(DROP))
        on_message_dropped(t, e);
    if (e->head.body != BODY(SEND) || t->now.ns > ((struct story *)t->state)->drawn_until_ns)
        return;
    const Quorum__Message *m = tracker_unpack_message(t, &quorum__message__descriptor, e);
    struct call *c = m ? find_message_request(t, m, e->node, send_recipients(e)) : NULL;
    if (!c)
        return;
    struct incident *x = incident_get(t, c->incident);
    if (x && !c->reads && m->kind_case == QUORUM__MESSAGE__KIND_FETCH)
        step_say(step_add_event(x, "version", t->now),
                 "n%u first asked the replicas for the key's current version.", e->node);
    c->repairs |= c->reads && m->kind_case == QUORUM__MESSAGE__KIND_STORE;
    const char *label = version_label(c, m);
    bool replies = c->reads || m->kind_case == QUORUM__MESSAGE__KIND_DONE;
    const char *step = label ? "version" : replies ? "quorum" : "sent";
    ARROW(t, x, e->ordinal, .step = step, .label = label);
    ARROW(t, incident_get(t, c->example_in), e->ordinal, .step = c->example_step, .label = label);
}

static void on_request_started(struct tracker *t, const void *trace)
{
    const Quorum__Asked *m = trace;
    struct story *story = t->state;
    struct coordinator *node = coordinator_of(t, t->now.node);
    struct call *c = &node->calls[m->call % CALLS_MAX];
    /* A request can wait behind an earlier one, so it need not have just arrived. */
    struct incident *x = m->pair                ? NULL
                         : c->number == m->call ? incident_get(t, c->incident)
                                                : current_request_incident(t);
    x = x && x->operations && !x->outcome && !*x->outlook.waiting ? x : NULL;
    *c = (struct call){.number = m->call,
                       .incident = incident_id(x),
                       .key = crc32c(0, m->key.data, m->key.len),
                       .n = m->n,
                       .needed = m->needed,
                       .asked = t->now,
                       .reads = m->verb == QUORUM__VERB__READ,
                       .deletes = m->verb == QUORUM__VERB__DELETE,
                       .trial = m->pair};
    node->last_call = m->call > node->last_call ? m->call : node->last_call;
    story->has_trials |= c->trial;
    *(c->reads ? &story->readers : &story->writers) |= node_bit(t->now.node);
    c->sent_ns = x ? x->root.ns - x->queued_ns : t->now.ns;
    if (!x)
        return;
    story->drawn_until_ns =
        t->now.ns + MILLISECONDS(AFTERMATH_MS + tracker_setting(t, t->now.node, "timeout_ms"));
    bool sloppy = !m->strict && (c->reads || tracker_setting(t, t->now.node, "hinted_handoff"));
    outlook_append(&x->outlook, "n%u needs %s = %u of the %u replicas%s.", t->now.node,
                   c->reads ? "a reply from R" : "an acknowledgment from W", m->needed, m->n,
                   sloppy ? " or their substitutes" : "");
    /* To report that a key does not exist, a read must overlap every write quorum. */
    c->needed_if_missing = c->reads ? m->n - (uint32_t)tracker_setting(t, t->now.node, "w") + 1 : 0;
    if (c->needed_if_missing > m->needed)
        outlook_append(&x->outlook,
                       "To report that the key does not exist, it needs N - W + 1 = %u replies.",
                       c->needed_if_missing);
    if (x->background)
        *(c->reads ? &story->reader : &story->writer) = t->now.node;
}

static void on_write_sent(struct tracker *t, const void *trace)
{
    const Quorum__Writes *m = trace;
    struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    if (c && m->version)
        quorum_record_write(t, c, m);
    if (x)
        step_say(step_add_event(x, "sent", t->now), "n%u sent the write to the replicas (%s).",
                 t->now.node, NAMES(t, set_of(m->replicas, m->n_replicas)));
}

/* Shows a request of the user's that the repair `x` has unblocked. */
static void describe_waiting_request(struct tracker *t, struct incident *x, struct call *c,
                                     node_set answered)
{
    const struct incident *request = incident_get(t, c->incident);
    if (!request || request->background ||
        find_reconnecting_repair(t, t->now.node, answered, x->root.ns) != x)
        return;
    struct incident_step *s = step_replace(x, "waiting", t->now);
    s->reaction = true;
    step_say(s, "The request %s, which had been waiting on n%u, succeeded.", request->request.text,
             t->now.node);
    draw_request(t, x, c, "waiting");
}

/* Adds the first successful read and write to the latest action, to show that the system works. */
static void add_example_request(struct tracker *t, struct call *c, node_set answered,
                                uint64_t took_ns)
{
    struct incident *x = incident_get(t, t->latest);
    const char *key = c->reads ? "read" : "write";
    if (x && c->sent_ns < x->root.ns)
        describe_waiting_request(t, x, c, answered);
    if (!x || c->sent_ns < x->root.ns || c->asked.ordinal < x->root.ordinal || step_find(x, key))
        return;
    const struct incident_step *other = step_find(x, c->reads ? "write" : "read");
    /* One example is enough for a repair that has other effects to show. */
    if (other && x->kind == KIND(REPAIR) && x->has_result)
        return;
    struct incident_step *s = step_add_event(x, key, t->now);
    s->minor = x->kind != KIND(FAULT);
    s->about =
        quorum_replicas(t, t->now.node, c->n) & ~tracker_reachable(t, t->now.node) & ~answered;
    step_say(s, "n%u completed a %s%s in %s.", t->now.node, key,
             s->about ? PHRASE(" without %s", NAMES(t, s->about)) : "", DURATION(took_ns));
    if (set_size(answered) >= c->needed) /* An injected bug may count too few. */
        step_append(s, "%s replied, which met %c = %u%s.", NAMES(t, answered), c->reads ? 'R' : 'W',
                    c->needed,
                    tracker_setting(t, t->now.node, "sloppy") ? " in a sloppy quorum" : "");
    draw_request(t, x, c, key);
    if (other && x->kind == KIND(REPAIR))
        incident_result(x, STATE(RECOVERED), "Reads and writes succeeded after the repair");
    else if (other && other->about == s->about && x->outlook.state == STATE(TOLERATED))
        incident_result(x, STATE(TOLERATED), "A read and a write reached their quorums without %s",
                        NAMES(t, s->about));
    else if (!x->has_result && !t->hides_bug &&
             cause_of_no_reply(t, t->now.node, s->about, t->now.ns) == x)
        incident_result(x, STATE(TOLERATED), "A %s reached its quorum without %s", key,
                        NAMES(t, s->about));
}

static void on_write_acknowledged(struct tracker *t, const void *trace)
{
    const Quorum__Confirmed *m = trace;
    struct call *c = find_request(t, t->now.node, m->call);
    struct incident *x = c ? incident_get(t, c->incident) : NULL;
    struct write *w = c ? quorum_find_write(t, c->write) : NULL;
    if (!w)
        return;
    w->acknowledged_ns = t->now.ns;
    w->holders |= COUNTED(m);
    add_example_request(t, c, COUNTED(m), m->took_ns);
    /* A write that does not know of every earlier one counts fewer versions than the picture. */
    if (x)
        step_say(step_add_event(x, "quorum", t->now), "%s stored the write%s%s.",
                 NAMES(t, COUNTED(m)),
                 w->position == m->writes ? PHRASE(" as version v%" PRIu64, m->writes) : "",
                 t->hides_bug || set_size(COUNTED(m)) < c->needed ? ""
                 : m->n_substitutes && tracker_setting(t, t->now.node, "sloppy")
                     ? ", which completed a sloppy quorum that counts substitutes"
                     : ", which completed the quorum");
}

static void on_read_answered(struct tracker *t, const void *trace)
{
    const Quorum__Answered *m = trace;
    if (m->n_substitutes)
        ((struct story *)t->state)->substitute_read_ns = t->now.ns;
    struct call *c = find_request(t, t->now.node, m->call);
    if (c && !quorum_describe_read(t, c, m) && c->reads)
        add_example_request(t, c, COUNTED(m), m->took_ns);
}

static void on_trial_finished(struct tracker *t, const void *trace)
{
    const Quorum__Raced *m = trace;
    struct incident *x = incident_get(t, t->nodes[m->writer % NODE_SET_SIZE].last_command);
    if (!x || x->outlook.state == STATE(FAILED) || t->in_task)
        return;
    struct incident_step *s = step_add_event(x, "trials", t->now);
    s->total += m->old != 0;
    incident_result(x, STATE(DONE), "%" PRIu64 " of %u trial reads returned a stale value",
                    s->total, s->count);
}

/* Adds the first failed request to its cause, or to a repair that was not enough. */
static void add_failed_request(struct tracker *t, struct incident *x, struct call *c,
                               const char *shortfall)
{
    const char *what = c->reads ? "read" : "write";
    if (!x || step_find(x, "failed"))
        return;
    step_say(step_add_reaction(x, "failed", t->now), "n%u %s, so a %s%s failed after %s.",
             t->now.node, shortfall, what,
             c->asked.ordinal < x->root.ordinal ? " that was already in progress" : "",
             DURATION(tracker_since(t, c->asked.ns)));
    draw_request(t, x, c, "failed");
    band_set(x, t->now.node, BAND(WAITING), c->asked.ns, t->now.ns, "waiting for a quorum");
    if (x->kind != KIND(REPAIR))
        incident_result(x, STATE(DETECTED), "A %s on n%u failed for lack of a quorum", what,
                        t->now.node);
}

static struct clause format_shortfall(const struct tracker *t, const struct call *c,
                                      const Quorum__Failed *m)
{
    bool missing_key = m->n_nodes >= m->needed && m->n_nodes < c->needed_if_missing &&
                       !c->repairs && !coordinator_of(t, t->now.node)->former;
    node_set answered = set_of(m->nodes, m->n_nodes);
    /* The event does not list the substitutes that replied. */
    if (!missing_key && (m->n_nodes >= m->needed || tracker_setting(t, t->now.node, "sloppy")))
        return clause_of("could not complete %s in time",
                         c->repairs ? "its read repair" : "a quorum");
    return clause_of(
        "needed %s but %s",
        missing_key ? PHRASE("N - W + 1 = %u replies to report a missing key", c->needed_if_missing)
        : c->write  ? COUNT(m->needed, "acknowledgment", "acknowledgments")
                    : COUNT(m->needed, "reply", "replies"),
        !answered ? "got none in time"
        : answered == node_bit(t->now.node)
            ? "had only its own"
            : PHRASE("heard from only %s%s", set_has(answered, t->now.node) ? "itself and " : "",
                     NAMES(t, answered & ~node_bit(t->now.node))));
}

static void on_request_failed(struct tracker *t, const void *trace)
{
    const Quorum__Failed *m = trace;
    uint32_t node = t->now.node;
    struct call *c = find_request(t, node, m->call);
    if (!c)
        return;
    struct incident *x = incident_get(t, c->incident);
    struct clause shortfall = format_shortfall(t, c, m);
    request_explain(x, CLAUSE("it %s", shortfall.text));
    quorum_resolve_write(t, quorum_find_write(t, c->write));
    if (x && !c->reads && !c->write)
        step_say(step_add_event(x, "sent", t->now),
                 "The version lookup failed, so the new value was never sent to a replica.");
    node_set silent = (quorum_replicas(t, node, c->n) | coordinator_of(t, node)->former) &
                      ~(c->repairs ? 0 : set_of(m->nodes, m->n_nodes));
    /* A read repair or a missing key needs more replies than the quorum. */
    uint32_t missing = m->needed > m->n_nodes ? m->needed - (uint32_t)m->n_nodes : set_size(silent);
    uint32_t spare = set_size(silent) > missing && !coordinator_of(t, node)->former && !c->repairs
                         ? set_size(silent) - missing
                         : 0;
    struct causes causes =
        causes_of_wait(t, WAIT(node, silent, c->asked.ns, .spare = spare, .timeout = "timeout_ms",
                               .two_rounds = !c->reads));
    const char *quorum = c->write ? "w" : "r";
    if (m->needed == tracker_setting(t, node, quorum)) /* A request may name its own quorum. */
        causes_merge(&causes, causes_of_setting(t, node, quorum, 1, m->n_nodes));
    outcome_report(t, c->reads ? &outcome_failed_read : &outcome_failed_write, 0, causes);
    struct incident *fault = causes_newest(t, causes);
    add_failed_request(t, fault, c, shortfall.text);
    x = latest_action_if_before(t, c->asked.ns);
    if (x && (x->kind == KIND(REPAIR) ||
              (!x->blocked_before && x == cause_of_setting(t, node, quorum)) ||
              (!fault && x == cause_of_setting(t, node, "timeout_ms"))))
        add_failed_request(t, x, c, shortfall.text);
}

static void describe_hint_or_repair(struct tracker *t, struct incident *x, const Quorum__Stored *m)
{
    const char *key = m->owner ? "hint" : "read repair";
    /* The sentence names one coordinator, so it covers only that coordinator's requests. */
    if (!x || (step_find(x, key) && step_find(x, key)->total != m->coordinator))
        return;
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->total = m->coordinator;
    s->about |= node_bit(m->owner);
    if (m->owner)
        step_say(s, "n%u considered %s unavailable, so %s stored %s for later delivery.",
                 m->coordinator, NAMES(t, s->about), NAMES(t, s->nodes),
                 s->count == 1 ? "a copy as a hint" : "copies as hints");
    else
        step_say(s, "A read through n%u copied a missing write to %s. This is read repair.",
                 m->coordinator, NAMES(t, s->nodes));
}

static void on_stored(struct tracker *t, const void *trace)
{
    const Quorum__Stored *m = trace;
    struct call *c = find_request(t, m->coordinator, m->call);
    quorum_record_holder(t, m);
    if (m->purpose == QUORUM__PURPOSE__HINT)
        coordinator_of(t, m->coordinator)->last_hint =
            t->links[m->coordinator % NODE_SET_SIZE][t->now.node].heard.ordinal;
    if (!c || (m->owner ? !c->write : m->purpose != QUORUM__PURPOSE__REPAIR))
        return;
    struct incident *x = m->owner
                             ? cause_of_no_reply(t, m->coordinator, node_bit(m->owner), c->asked.ns)
                             : find_reconnecting_repair(t, t->now.node, node_bit(m->coordinator),
                                                        tracker_ago(t, MILLISECONDS(AFTERMATH_MS)));
    x = x && x->verb == VERB(ADD) ? NULL : x;
    if (x && !m->owner && !step_find(x, "read repair"))
        draw_request(t, x, c, "read repair");
    describe_hint_or_repair(t, incident_get(t, c->incident), m);
    describe_hint_or_repair(t, x, m);
}

static bool has_incidents_to_update(const struct tracker *t)
{
    const struct story *story = t->state;
    return t->latest || story->has_trials || t->now.ns <= story->drawn_until_ns;
}

static void on_hint_delivered(struct tracker *t, const void *trace)
{
    const Quorum__HandedOff *m = trace;
    struct incident *x =
        find_reconnecting_repair(t, t->now.node, node_bit(m->owner), tracker_ago(t, m->kept_ns));
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "handoff", t->now);
    s->about |= node_bit(m->owner);
    step_say(s, "%s delivered the data that %s had kept for %s. This is hinted handoff.",
             NAMES(t, s->nodes), agree(s->nodes, "it", "they"), NAMES(t, s->about));
    if (s->count == 1 && !step_find(x, "queued writes"))
        incident_result(x, STATE(RECOVERED), "n%u received a write that it had missed", m->owner);
    ARROW(t, x, coordinator_of(t, t->now.node)->last_hint, .step = "handoff",
          .count_repeats = true);
    ARROW(t, x, tracker_input(t), .step = "handoff", .count_repeats = true);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct coordinator *node = coordinator_of(t, t->now.node);
    if (x->operations) { /* A coordinator numbers its requests as they arrive. */
        node->last_call++;
        node->calls[node->last_call % CALLS_MAX] =
            (struct call){.number = node->last_call, .incident = x->id};
    }
    if (x->verb == VERB(REMOVE))
        quorum_report_removal(t, x);
    if (!t->in_lab_sandbox && x->kind == KIND(FAULT) && x->steps[0].mark &&
        set_size(x->nodes) == 1 && (x->splits || (x->nodes & ~tracker_running(t))))
        quorum_describe_role(t, x->steps, set_next(x->nodes, 0));
    /* Skip the generic report of lost messages, because each request's arrows show them. */
    x->own_losses = true;
}

static const struct trace_handler traces[] = {
    {&quorum__asked__descriptor, on_request_started, NULL},
    {&quorum__writes__descriptor, on_write_sent, NULL},
    {&quorum__stored__descriptor, on_stored, has_incidents_to_update},
    {&quorum__confirmed__descriptor, on_write_acknowledged, NULL},
    {&quorum__answered__descriptor, on_read_answered, has_incidents_to_update},
    {&quorum__raced__descriptor, on_trial_finished, NULL},
    {&quorum__failed__descriptor, on_request_failed, NULL},
    {&quorum__handed_off__descriptor, on_hint_delivered, NULL},
    {&quorum__forgotten__descriptor, quorum_on_hint_expired, NULL},
    {0},
};

const struct narrator quorum_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings =
        (const char *const[]){"n", "r", "w", "sloppy", "read_first", "read_repair",
                              "hinted_handoff", "handoff_ms", "replicas", "former", NULL},
    .event = on_event,
    .opened = on_incident_opened,
    .added_node = "An added node coordinates requests, but it never replaces a replica.",
    .keeps_removed_nodes = true,
    .outlook = quorum_describe_status,
    .blockers = quorum_find_blockers,
    .own_arrows = true,
};
