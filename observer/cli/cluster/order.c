#include "cli/cluster/order.h"

#include "cli/common/cli.h"
#include "cli/common/viewing.h"

#include "base/must.h"
#include "base/now.h"
#include "base/wire.h"
#include "cluster/units.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { STEP_MS = 50, REFUSED_AT_ONCE_MS = 200, DEADLINE_MS = 30000, MEMBERS_MAX = 64 };
/* A node that restarts is down for an instant, so one status cannot show that it stays down. */
enum { SUSPECT_AFTER_MS = 1000, DOWN_REPORTS_NEEDED = 3 };

/* Protobuf field numbers in the Order and OrderRefused messages. */
enum { ORDER_NUMBER = 3, REFUSED_WHY = 1, REFUSED_NUMBER = 2 };
enum { TRANSFER_TO = 1 }; /* A field number in Raft's Transfer message. */

struct pending_command {
    struct client *client;
    const Orrery__Do *order;
    /* The IDs of two event subscriptions: one for commands that nodes receive, and one for commands
     * that they reject. */
    uint64_t accepted_query, refused_query;
    uint64_t abandoned_query; /* The subscription to abandoned leadership transfers, or 0. */
    uint64_t schedule_query;  /* The subscription to schedules that have started, or 0. */
    bool runs_schedule;
    struct buf *result;
    uint32_t abandoned_by; /* The leader that gave up on our transfer, or 0. */
    size_t accepted;       /* The number of nodes that have received the command. */
    bool *has_accepted;    /* For each of the command's nodes. */
    uint32_t down;         /* One of them that is down and has not received the command, or 0. */
    uint32_t down_reports; /* The number of statuses in a row that showed such a node. */
    size_t status_queries;
    bool fulfilled, refused;
    char who[16], why[300];
};

static uint64_t subscribe_to_events(struct client *client, const char *pattern,
                                    const Orrery__Do *order, uint64_t from)
{
    Orrery__Follow what = ORRERY__FOLLOW__INIT;
    Orrery__Ask request = ORRERY__ASK__INIT;
    bool some = order && order->nodes[0] != 0;
    what.pattern = (char *)(uintptr_t)pattern;
    what.from = from;
    what.nodes = some ? order->nodes : NULL;
    what.n_nodes = some ? order->n_nodes : 0;
    request.kind_case = ORRERY__ASK__KIND_FOLLOW;
    request.follow = &what;
    return client_ask(client, &request);
}

static void request_status(struct client *client)
{
    Orrery__StatusAsk what = ORRERY__STATUS_ASK__INIT;
    Orrery__Ask request = ORRERY__ASK__INIT;
    request.kind_case = ORRERY__ASK__KIND_STATUS;
    request.status = &what;
    (void)client_ask(client, &request);
}

static bool is_asynchronous(const Orrery__Do *order)
{
    return strcmp(order->verb, "transfer") == 0 || strcmp(order->verb, "members") == 0;
}

/* Returns whether the arguments list the node as a voter, or as a learner if `learner` is set. */
static bool command_names_node(const Orrery__Do *order, uint32_t node, bool learner)
{
    bool in_learners = false;
    for (size_t i = 0; i < order->n_words; i++) {
        uint32_t it;
        const char *word = order->words[i];
        if (strcmp(word, "learners") == 0)
            in_learners = true;
        else if (in_learners == learner && node_parse(word, &it) && it == node)
            return true;
    }
    return false;
}

/* Returns whether the cluster has the leader or the membership that the command requested. */
static bool has_taken_effect(const Orrery__Do *order, const Orrery__Status *s)
{
    bool transfer = strcmp(order->verb, "transfer") == 0, all = true;
    for (size_t i = 0; i < s->n_nodes; i++) {
        const Orrery__NodeStatus *n = s->nodes[i];
        bool voter = command_names_node(order, n->node, false),
             learner = command_names_node(order, n->node, true);
        if (transfer && voter)
            return n->leads;
        all = all && voter == n->votes && learner == n->learns;
    }
    return all && !transfer;
}

/* Records which nodes have received or rejected our command. Events with a different command number
 * belong to other clients and are skipped. */
static void record_command_responses(struct pending_command *w, const Orrery__Entries *entries,
                                     bool refusals)
{
    struct entry e;
    for (size_t i = 0; i < entries->n_entries; i++) {
        if (!viewing_entry(entries, i, &e))
            continue;
        struct bytes m = refusals ? trace_body(e.head.payload) : e.head.payload;
        if (wire_number(m, refusals ? REFUSED_NUMBER : ORDER_NUMBER) != w->order->number)
            continue;
        w->accepted += !refusals;
        for (size_t k = 0; k < w->order->n_nodes; k++)
            w->has_accepted[k] |= w->order->nodes[k] == e.node;
        if (!refusals || w->refused)
            continue;
        w->refused = true;
        snprintf(w->who, sizeof w->who, "n%u", e.node);
        text_clean(w->why, sizeof w->why, wire_bytes(m, REFUSED_WHY));
    }
}

static void record_abandoned_transfer(struct pending_command *w, const Orrery__Entries *entries)
{
    struct entry e;
    for (size_t i = 0; i < entries->n_entries; i++)
        if (viewing_entry(entries, i, &e) &&
            command_names_node(
                w->order, (uint32_t)wire_number(trace_body(e.head.payload), TRANSFER_TO), false))
            w->abandoned_by = e.node;
}

static bool is_down(const Orrery__NodeStatus *n)
{
    return strcmp(n->state, "starting") != 0 && strcmp(n->state, "running") != 0 &&
           strcmp(n->state, "paused") != 0;
}

static void record_status(struct pending_command *w, const Orrery__Status *s)
{
    w->fulfilled = is_asynchronous(w->order) && has_taken_effect(w->order, s);
    w->down = 0;
    for (size_t i = 0; i < s->n_nodes; i++)
        for (size_t k = 0; is_down(s->nodes[i]) && k < w->order->n_nodes; k++)
            if (w->order->nodes[k] == s->nodes[i]->node && !w->has_accepted[k])
                w->down = s->nodes[i]->node;
    w->down_reports = w->down ? w->down_reports + 1 : 0;
}

static void handle_reply(struct pending_command *w, const Orrery__Tell *reply)
{
    if (reply->kind_case == ORRERY__TELL__KIND_STATUS)
        record_status(w, reply->status);
    else if (reply->kind_case == ORRERY__TELL__KIND_ENTRIES &&
             (reply->id == w->accepted_query || reply->id == w->refused_query))
        record_command_responses(w, reply->entries, reply->id == w->refused_query);
    else if (reply->kind_case == ORRERY__TELL__KIND_ENTRIES && reply->id == w->abandoned_query)
        record_abandoned_transfer(w, reply->entries);
    else if (reply->kind_case == ORRERY__TELL__KIND_ENTRIES && reply->id == w->schedule_query)
        w->runs_schedule |= reply->entries->n_entries > 0;
}

/* Waits up to STEP_MS for replies and handles them. Returns false if the run has ended. */
static bool poll_replies(struct pending_command *w)
{
    struct pollfd socket = {.fd = w->client->fd, .events = POLLIN};
    Orrery__Tell *reply;
    int got;
    (void)poll(&socket, 1, STEP_MS);
    while ((got = client_poll(w->client, &reply)) > 0) {
        handle_reply(w, reply);
        orrery__tell__free_unpacked(reply, NULL);
    }
    return got == 0;
}

static uint64_t now_ms(void)
{
    return now_awake() / 1000000;
}

/* Returns whether the command's incident is over, and if so, copies its steps after the first. */
static bool copy_result(const Orrery__Incidents *update, uint64_t command, struct buf *into)
{
    for (size_t i = 0; i < update->n_incidents; i++) {
        const Orrery__Incident *x = update->incidents[i];
        if ((uint64_t)x->event != command || x->state == ORRERY__INCIDENT__STATE__UNFOLDING)
            continue;
        for (size_t k = 1; k < x->n_steps; k++)
            buf_printf(into, "%s%s", k > 1 ? "\n" : "", x->steps[k]->sentence);
        return true;
    }
    return false;
}

/* A schedule is a question, so the command waits for the answer. */
static int await_schedule(struct pending_command *w, uint64_t command)
{
    const uint64_t query = client_ask_incidents(w->client, true), began = now_ms();
    bool is_over = false;
    for (int got = 0; !is_over && got >= 0 && now_ms() - began < DEADLINE_MS;) {
        Orrery__Tell *reply;
        (void)poll(&(struct pollfd){.fd = w->client->fd, .events = POLLIN}, 1, STEP_MS);
        while (!is_over && (got = client_poll(w->client, &reply)) > 0) {
            is_over = reply->id == query && reply->kind_case == ORRERY__TELL__KIND_INCIDENTS &&
                      copy_result(reply->incidents, command, w->result);
            orrery__tell__free_unpacked(reply, NULL);
        }
    }
    if (!is_over)
        buf_printf(w->result,
                   "The schedule has not finished yet. Run 'orrery why' later for its result.");
    return EXIT_DONE;
}

static int await_outcome(struct pending_command w, uint64_t from)
{
    struct client *client = w.client;
    const Orrery__Do *order = w.order;
    uint64_t began = now_ms(), accepted_at = 0;
    bool slow = is_asynchronous(order);
    w.accepted_query = subscribe_to_events(client, "order", order, from);
    /* Subscribe to rejections too. The subscription fails harmlessly if the protocol has no
     * OrderRefused event. */
    w.refused_query = subscribe_to_events(client, "OrderRefused", NULL, from);
    if (strcmp(order->verb, "transfer") == 0)
        w.abandoned_query = subscribe_to_events(client, "raft.Transfer begun=false", NULL, from);
    if (strcasecmp(order->verb, "run") == 0 || strcasecmp(order->verb, "continue") == 0)
        w.schedule_query = subscribe_to_events(client, "isolation.Scheduled", order, from);
    while (now_ms() - began < DEADLINE_MS) {
        bool running = poll_replies(&w);
        /* A test may end so soon after `finish` that the node's acceptance is never reported. */
        bool accepted = w.accepted >= order->n_nodes || strcmp(order->verb, "finish") == 0;
        if (!running && !w.refused && (slow ? w.fulfilled : accepted))
            return EXIT_DONE;
        if (!running && !w.refused)
            return cli_fail(EXIT_RUN_FAILED, "the run %s ended before the command was carried out",
                            client->run);
        /* Report a rejection only if the cluster is not already in the requested state. For
         * example, transferring leadership to the current leader counts as a success. */
        if (w.refused && !w.fulfilled && (!slow || !running || w.status_queries > 1))
            return cli_fail(EXIT_RUN_FAILED, "%s rejected the command: %s", w.who, w.why);
        if (w.abandoned_by && !w.fulfilled)
            return cli_fail(EXIT_RUN_FAILED,
                            "n%u gave up on the transfer, because %s did not take over in time; "
                            "run 'orrery why' for the cause",
                            w.abandoned_by, order->words[0]);
        if (w.down_reports >= DOWN_REPORTS_NEEDED)
            return cli_fail(EXIT_RUN_FAILED,
                            "n%u is down and did not accept the command; restart it and try again",
                            w.down);
        if (w.accepted < order->n_nodes) {
            if (now_ms() - began >= SUSPECT_AFTER_MS)
                request_status(client);
            continue;
        }
        accepted_at = accepted_at ? accepted_at : now_ms();
        if (slow ? w.fulfilled : now_ms() - accepted_at >= REFUSED_AT_ONCE_MS)
            return w.runs_schedule ? await_schedule(&w, from) : EXIT_DONE;
        if (slow && ++w.status_queries)
            request_status(client);
    }
    return cli_fail(EXIT_RUN_FAILED,
                    accepted_at
                        ? "the command had no effect within %d s; 'orrery status' shows the "
                          "state of the cluster"
                        : "no node accepted the command within %d s; check with 'orrery "
                          "status' whether the node is paused or dead",
                    DEADLINE_MS / 1000);
}

int wait_for_command_effect(struct client *client, const Orrery__Do *order, uint64_t from,
                            struct buf *result)
{
    bool *has_accepted = must_alloc(order->n_nodes, sizeof *has_accepted);
    const int code = await_outcome(
        (struct pending_command){
            .client = client, .order = order, .result = result, .has_accepted = has_accepted},
        from);
    free(has_accepted);
    return code;
}
