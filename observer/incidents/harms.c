#include "incidents/harms.h"

#include "base/must.h"

uint64_t request_sent_ns(const struct tracker *t)
{
    const struct tracked_node *n = &t->nodes[t->now.node];
    const struct tracked_ask *ask = &t->asks[n->request % ASK_SLOTS];
    const struct incident *command = current_request_incident(t);
    struct entry e;
    if (ask->received.ordinal == n->input)
        return ask->sent_ns;
    if (timeline_get(t->timeline, n->input, &e) && timeline_get(t->timeline, e.cause, &e))
        return e.head.mono_ns;
    return command ? command->root.ns : t->now.ns;
}

bool disk_rejects_writes(const struct tracker *t, uint32_t node)
{
    return set_has(t->all, node) &&
           (t->faults.disks[node - 1].full || t->faults.disks[node - 1].eio);
}

void report_stale_read(struct tracker *t, struct incident *read, struct incident *cause,
                       const char *key, const char *value, uint32_t writer)
{
    if (read) {
        struct incident_step *s =
            step_add_harm(t, read, "stale", FACT(STALE), node_bit(t->now.node));
        step_say(s, "The read was stale, because %s had already acknowledged a newer write.",
                 NAME(t, writer));
        incident_harm_headline(read, s, "%s returned %s, which was stale", read->request.text,
                               value);
    }
    if (!cause)
        return;
    struct incident_step *s = step_add_harm(t, cause, "stale", FACT(STALE), node_bit(t->now.node));
    if (s->count == 1)
        step_say(s,
                 "A read of key %s on %s returned %s, although %s had already acknowledged a newer "
                 "write.",
                 key, NAMES(t, s->nodes), value, NAME(t, writer));
    incident_harm_headline(cause, s, "%s served %s", NAMES(t, s->nodes),
                           s->count == 1 ? "a stale read" : COUNT(s->count, "", "stale reads"));
}

/* Only a node's latest stale read stays open, so that many keys cannot displace other outcomes. */
void open_stale_read(struct tracker *t, uint32_t key, struct causes causes)
{
    outcome_close(t, &outcome_stale_read, node_bit(t->now.node), ANY_SUBJECT);
    if (!t->hides_bug)
        outcome_report(t, &outcome_stale_read, key, causes);
}

void close_stale_read(struct tracker *t, uint32_t key)
{
    outcome_close(t, &outcome_stale_read, node_bit(t->now.node), key);
}

struct incident *report_missed_write_of_key(struct tracker *t, uint32_t key, uint32_t writer,
                                            uint64_t written_ns)
{
    struct causes causes =
        causes_of_wait(t, WAIT(t->now.node, node_bit(writer), written_ns, .one_way = true));
    if (causes.n)
        open_stale_read(t, key, causes);
    return causes_newest(t, causes);
}

void blame_loss(struct tracker *t, struct incident *x, struct causes causes)
{
    if (t->hides_bug || !causes.n)
        return;
    for (uint32_t i = 0; i < causes.n; i++) {
        struct incident *cause = incident_get(t, causes.all[i].incident);
        if (cause && !cause->caused_loss)
            cause->caused_loss = cause->changed = true;
    }
    if (!x)
        return;
    if (!x->loss_causes)
        x->loss_causes = must_alloc(1, sizeof *x->loss_causes);
    causes_merge(x->loss_causes, causes);
}

/* An older write wins only if it has a later timestamp. A clock that runs ahead also advances the
 * hybrid logical clocks of its peers. */
static struct causes causes_of_overwrite(const struct tracker *t, const struct overwrite *lost)
{
    struct causes causes = {0};
    if (lost->winner_is_older) {
        causes = causes_of_skew(t, lost->winner, true, lost->written_ns);
        causes_merge(&causes, causes_of_skew(t, lost->writer, false, lost->written_ns));
        node_set others = causes.n ? 0 : t->members & ~node_bit(lost->writer);
        FOR_NODES (node, others)
            causes_merge(&causes, causes_of_skew(t, node, true, lost->written_ns));
    }
    causes_merge(&causes, causes_of_wait(t, WAIT(lost->writer, node_bit(lost->winner),
                                                 lost->written_ns, .until_ns = lost->written_ns)));
    return causes;
}

static void describe_overwrite(struct tracker *t, struct incident *x, const struct overwrite *lost)
{
    blame_loss(t, x, causes_of_overwrite(t, lost));
    if (!x)
        return;
    struct incident_step *s =
        step_add_harm(t, x, "overwritten", FACT(LOST), node_bit(lost->writer));
    const struct incident *write = incident_get(t, lost->incident);
    /* The step gives one example, and prefers a write by the user. */
    if (s->count == 1 || (write && !write->background)) {
        s->first = t->now;
        step_say(s,
                 "%s had acknowledged %s = %s, but a concurrent write from %s overwrote it%s, "
                 "because the later timestamp wins.",
                 NAME(t, lost->writer), lost->key, lost->value, NAME(t, lost->winner),
                 t->now.node == lost->writer || t->now.node == lost->winner
                     ? ""
                     : PHRASE(" on %s", NAME(t, t->now.node)));
        if (lost->winner_is_older)
            step_append(s, "The winning write had actually happened first.");
        ARROW(t, x, tracker_input(t), .step = "overwritten", .emphasis = EMPHASIS(NEGATIVE));
    }
    /* One write can lose several fields, so count the writes by their times. */
    s->total = s->count == 1 || s->total == lost->written_ns ? lost->written_ns : 0;
    if (x == write)
        incident_harm_headline(x, s, "%s was acknowledged, but a concurrent write overwrote it",
                               x->request.text);
    else
        incident_harm_headline(x, s, "%s overwritten",
                               s->total ? "At least one acknowledged write was"
                                        : "Several acknowledged writes were");
}

void report_overwrite(struct tracker *t, struct overwrite lost)
{
    struct incident *x =
        find_reconnecting_repair(t, t->now.node, node_bit(lost.winner), lost.written_ns);
    describe_overwrite(
        t, x ? x : cause_of_no_reply(t, lost.writer, node_bit(lost.winner), lost.written_ns),
        &lost);
    describe_overwrite(t, incident_get(t, lost.incident), &lost);
}

void report_loss_by_removal(struct tracker *t, struct incident *x, uint32_t writer)
{
    struct incident_step *s = step_add_harm(t, x, "lost writes", FACT(LOST), node_bit(writer));
    step_say(s, "%s had acknowledged a write that no remaining replica had received.",
             NAMES(t, s->subjects));
    incident_harm_headline(x, s, "Removing %s lost at least one acknowledged write",
                           NAMES(t, x->nodes));
}

void report_loss_unless_queued(struct tracker *t, struct incident *x, uint32_t writer,
                               uint64_t written_ns)
{
    node_set queued = 0;
    FOR_NODES (node, t->members & t->paused)
        FOR_NODES (removed, x->nodes) {
            const struct outage *cut = &t->links[removed][node].cut;
            queued |= cut->active && cut->from_ns <= written_ns ? 0 : node_bit(node);
        }
    if (!queued)
        report_loss_by_removal(t, x, writer);
    else if (!t->hides_bug)
        step_say(step_add_event(x, "queued writes", t->now),
                 "An acknowledged write was lost, unless it was already waiting in a paused "
                 "replica's socket.");
}
