#include "incidents/harms.h"

#include "base/wire.h"
#include "cluster/cluster.h"

enum { REQUEST_CLIENT = 1, REQUEST_NUMBER = 2 }; /* Field numbers in event.proto. */

enum { COMMANDS_SEARCHED = 200 };

uint64_t request_sent_ns(const struct tracker *t)
{
    struct entry e;
    if (!timeline_get(t->timeline, tracker_input(t), &e))
        return t->now.ns;
    if (e.head.body != BODY(REQUEST) || wire_number(e.head.payload, REQUEST_CLIENT) < CLIENT_YOURS)
        return timeline_get(t->timeline, e.cause, &e) ? e.head.mono_ns : t->now.ns;
    /* The user's request has the number of its `ask` command. */
    uint64_t number = wire_number(e.head.payload, REQUEST_NUMBER), at = t->latest_ask;
    for (int i = 0; i < COMMANDS_SEARCHED && timeline_get(t->timeline, at, &e);
         i++, at = e.previous)
        if (e.head.seq == number)
            return e.head.mono_ns;
    return t->now.ns;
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

static void describe_overwrite(struct tracker *t, struct incident *x, const struct overwrite *lost)
{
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
        ARROW(t, x, tracker_input(t), .step = "overwritten", .emphasis = EMPHASIS(NEGATIVE));
    }
    if (x == write)
        incident_harm_headline(x, s, "%s was acknowledged, but a concurrent write overwrote it",
                               x->request.text);
    else
        incident_harm_headline(x, s, "%s overwritten",
                               s->count == 1 ? "At least one acknowledged write was"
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
