/* Describes two-phase commit as its clients see it: the user's payments and reads, and the
 * transactions on which a client gives up. */
#include "subjects/twopc/incidents.h"

#include "cluster/cluster.h"
#include "history.pb-c.h"
#include "teller.pb-c.h"

#include <string.h>

void twopc_on_client_event(struct tracker *t, const struct entry *e)
{
    struct client_story *client = &((struct story *)t->state)->clients[e->node];
    if (e->head.body == BODY(START))
        *client = (struct client_story){0};
    if (e->head.body == BODY(LINK))
        client->link_event = e->ordinal;
    if (e->head.body != BODY(SEND))
        return;
    client->sent[1] = client->sent[0];
    client->sent[0] = t->now;
    struct incident *payment = incident_get(t, client->command);
    if (payment && !payment->n_arrows)
        ARROW(t, payment, e->ordinal, .step = "root");
}

void twopc_on_client_started(struct tracker *t, const void *trace)
{
    struct incident *x = current_request_incident(t);
    (void)trace;
    ((struct story *)t->state)->clients[t->now.node].command = x && x->verb ? x->id : 0;
    if (!x || !x->verb)
        return;
    x->operations = OP(TRANSACTION);
    incident_result(x, STATE(UNFOLDING), "n%u is waiting for the coordinator", t->now.node);
}

void twopc_on_veto_command(struct tracker *t)
{
    struct story *story = t->state;
    struct incident *x = current_request_incident(t);
    uint32_t node = t->now.node;
    if (!x || strcmp(x->order.text, "veto") != 0)
        return;
    story->vetoes[node] = x->id;
    if (node == coordinator_of(t) && set_size(story->servers) > 1) {
        incident_result(x, STATE(DONE), "n%u does not vote", node);
        outlook_say(
            &x->outlook, STATE(DONE),
            "A coordinator only collects the votes. Tell a participant to vote no instead.");
        return;
    }
    incident_result(x, STATE(UNFOLDING), "n%u will vote no next time", node);
    outlook_say(&x->outlook, STATE(UNFOLDING), "Nothing changes until n%u is asked to vote.", node);
}

static void draw_wait(struct tracker *t, struct incident *x, struct event_ref request)
{
    if (request.ordinal <= t->links[coordinator_of(t)][t->now.node].heard.ordinal)
        return; /* The client was between two requests. */
    ARROW(t, x, request.ordinal, .step = "clients");
    band_set(x, t->now.node, BAND(WAITING), request.ns, t->now.ns, "waiting for a reply");
}

static void describe_giving_up(struct tracker *t, struct incident *x, struct event_ref request,
                               bool disconnected)
{
    if (!x)
        return;
    struct incident_step *s = step_add_reaction(x, "clients", t->now);
    s->total += disconnected;
    if (s->count == 1)
        draw_wait(t, x, request);
    struct phrase why = phrase_of("because no reply from n%u arrived in time", coordinator_of(t));
    if (s->total == s->count)
        why = phrase_of("when the connection to n%u failed", coordinator_of(t));
    else if (s->total)
        why = phrase_of("that timed out or lost the connection");
    else if (x->verb == VERB(PAUSE) && (x->nodes & s->nodes))
        why = phrase_of("because a timeout expired during the pause");
    step_say(s, "%s gave up on %s %s.", NAMES(t, s->nodes),
             x->kind == KIND(REQUEST) ? "its transaction"
                                      : COUNT(s->count, "transaction", "transactions"),
             why.text);
}

void twopc_on_client_ended(struct tracker *t, const void *trace)
{
    const Teller__Ends *m = trace;
    uint32_t node = t->now.node;
    node_set coordinator = node_bit(coordinator_of(t));
    struct client_story *client = &((struct story *)t->state)->clients[node];
    struct incident *payment = incident_get(t, client->command);
    bool disconnected = client->link_event == tracker_input(t);
    client->command = 0;
    if (!disconnected && m->outcome != TELLER__OUTCOME__UNKNOWN) {
        ARROW(t, payment, tracker_input(t), .step = "decided");
        if (payment && payment->outlook.state == STATE(UNFOLDING) &&
            m->outcome == TELLER__OUTCOME__ABORTED) {
            payment->outcome = OUTCOME(FAILED);
            request_explain(payment, "the coordinator answered with an error");
            incident_result(payment, STATE(FAILED), "n%u received an error and gave up", node);
        }
        return;
    }
    /* Skip the ROLLBACK that a client sends as it gives up. */
    struct event_ref request = client->sent[client->sent[0].ordinal > tracker_input(t)];
    if (payment && payment->outlook.state == STATE(UNFOLDING))
        incident_result(payment, STATE(FAILED), "n%u gave up after %s", node, DURATION(m->took_ns));
    request_explain(payment, disconnected ? "the connection to the coordinator failed"
                                          : "the coordinator did not answer in time");
    if (payment && m->outcome == TELLER__OUTCOME__UNKNOWN)
        twopc_report_unknown_outcome(payment);
    else if (payment)
        payment->outcome = OUTCOME(FAILED);
    describe_giving_up(t, payment, request, disconnected);
    describe_giving_up(t,
                       disconnected ? twopc_cause_of_disconnect(t, coordinator)
                                    : cause_of_no_reply(t, node, coordinator, request.ns),
                       request, disconnected);
}

bool twopc_user_has_connected(const struct tracker *t)
{
    return t->nodes[t->now.node].client >= CLIENT_YOURS;
}

void twopc_on_request_invoked(struct tracker *t, const void *trace)
{
    const History__Invoke *m = trace;
    struct story *story = t->state;
    if (m->client != t->nodes[t->now.node].client)
        return;
    bool reads = m->n_ops == 1 && strcmp(m->ops[0]->f, "get") == 0;
    story->read_text = reads ? phrase_of("GET %s", DATA(m->ops[0]->key)) : (struct phrase){""};
}

bool twopc_awaits_read(const struct tracker *t)
{
    return ((const struct story *)t->state)->read != 0;
}

void twopc_on_request_completed(struct tracker *t, const void *trace)
{
    const History__Complete *m = trace;
    struct story *story = t->state;
    struct incident *x = incident_get(t, story->read);
    if (x && (m->client != story->reader || x->root.node != t->now.node))
        return;
    story->read = 0;
    if (!x || m->n_ops != 1)
        return;
    if (m->outcome != HISTORY__OUTCOME__OK || m->ops[0]->failed) {
        request_fail(t, x, OUTCOME(FAILED), "it could not complete the transaction");
        return;
    }
    struct phrase value = phrase_of("%s", m->ops[0]->absent ? "no value" : DATA(m->ops[0]->value));
    step_say(step_add_event(x, "reply", t->now), "n%u returned %s.", t->now.node, value.text);
    incident_result(x, STATE(DONE), "%s returned %s in %s", x->request.text, value.text,
                    DURATION(incident_age(t, x)));
    x->outcome = OUTCOME(SUCCEEDED);
    request_draw_reply(t, x, value.text);
}
