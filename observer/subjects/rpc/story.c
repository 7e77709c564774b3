/* Draws remote calls as orders for cakes: what each client waits for, and the server's total. Node
 * 1 is the server, and each client makes one call. `shows` may list table, which draws the server's
 * table of request IDs. */
#include "sim/edit/story.h"

#include "base/message.h"
#include "check/checker.h"
#include "event.pb-c.h"
#include "rpc.pb-c.h"

#include <inttypes.h>

enum { SERVER = 1 };

struct server_state {
    uint64_t total;
    Edit__Entry **entries;
    size_t n_entries;
};

struct client {
    const Rpc__Request *request;
    unsigned sends, executions; /* An execution counts once its effect is on disk. */
    double sent_at;             /* Of the latest request that has a running timer, or NAN. */
    double executed_at, replied_at, gave_up_at; /* Each is 0 until it happens. */
    bool was_recognized;
};

struct calls {
    struct story_run *run;
    struct server_state memory, disk;
    double drawn_until; /* The server's crashes before this time have been drawn. */
    double disk_free_at[FIGURE_LANES_MAX + 1];
    struct client clients[FIGURE_LANES_MAX + 1];
};

static const char *cakes(const struct story_run *run, uint64_t n)
{
    return story_text(run, "%" PRIu64 " cake%s", n, n == 1 ? "" : "s");
}

/* The clients' IDs begin with A, B and so on. */
static const char *id_of(const struct story_run *run, uint32_t client, uint64_t id)
{
    return story_text(run, "%c%" PRIu64, (char)('A' + client - SERVER - 1), id);
}

static const Rpc__Record *record_of(const struct story_run *run, const struct story_event *e)
{
    const Orrery__Append *append = STORY_AS(e, orrery__append);
    return append ? (const void *)message_unpack(&rpc__record__descriptor,
                                                 bytes_of(append->body.data, append->body.len),
                                                 run->pool)
                  : NULL;
}

/* A disk does one write at a time. Returns when the write is durable, which may be never. */
static double draw_write(struct calls *c, const struct story_event *e, const char *label)
{
    Edit__Mark *write = story_write(c->run, e, label);
    write->from_ms = fmin(fmax(e->at, c->disk_free_at[e->node]), write->to_ms);
    c->disk_free_at[e->node] = write->to_ms;
    return write->tone == EDIT__TONE__FAULT ? (double)INFINITY : write->to_ms;
}

/* --- the server --- */

static void add_entry(struct story_run *run, struct server_state *state, const char *id)
{
    Edit__Entry *entry = pool_message(run->pool, &edit__entry__descriptor);
    struct server_state copy = {state->total, NULL, 0}; /* Earlier marks keep the old list. */
    entry->label = (char *)(uintptr_t)id;
    entry->tone = EDIT__TONE__REQUEST;
    for (size_t i = 0; i <= state->n_entries; i++)
        POOL_APPEND(run->pool, &copy, entries, i < state->n_entries ? state->entries[i] : entry);
    *state = copy;
}

static void draw_state(struct calls *c, double at)
{
    struct story_run *run = c->run;
    const char *total = cakes(run, c->memory.total), *ids = "";
    const enum tone tone = c->memory.total ? TONE_DATA : TONE_IDLE;
    for (size_t i = 0; i < c->memory.n_entries; i++)
        ids = story_text(run, "%s %s", ids, c->memory.entries[i]->label);
    if (story_shows(run, "table")) {
        Edit__Mark *table =
            story_mark(run, EDIT__MARK__KIND__LOG, SERVER, at, tone, "|Table of IDs");
        table->entries = c->memory.entries;
        table->n_entries = c->memory.n_entries;
        story_mark(run, EDIT__MARK__KIND__TOTAL, 0, at, tone, "%s", total);
    } else {
        story_mark(run, EDIT__MARK__KIND__RESULT, SERVER, at, tone, "%s", total);
    }
    const Edit__Fault *outage = plan_outage_at(run->plan, SERVER, at);
    if (outage && fault_kind_of(outage) == FAULT_CRASH)
        return;
    if (*ids || (c->memory.total && story_shows(run, "table")))
        story_enter(run, SERVER, at, tone, "%s, table:%s|%s,%s|%s|%" PRIu64, total,
                    *ids ? ids : " empty", total, *ids ? ids : " no ID", total, c->memory.total);
    else
        story_enter(run, SERVER, at, tone, "%s|%" PRIu64, total, c->memory.total);
}

/* Crashes and restarts emit no event of the protocol, so their times come from the plan. */
static void draw_crashes(struct calls *c, double until)
{
    for (double at; (at = plan_next_crash(c->run->plan, SERVER, c->drawn_until)) < until;) {
        c->memory = c->disk;
        draw_state(c, at);
        const Edit__Fault *outage;
        while (isfinite(at) && (outage = plan_outage_at(c->run->plan, SERVER, at)) &&
               fault_kind_of(outage) == FAULT_CRASH)
            at = fault_end(outage);
        c->drawn_until = at;
        if (at <= c->run->now)
            draw_state(c, at);
    }
}

/* `request` is the one that the server has just received, unless an earlier write was for it. */
static void draw_server_write(struct calls *c, const struct story_event *e,
                              const Rpc__Record *record, const Rpc__Request *request)
{
    struct story_run *run = c->run;
    const char *id = id_of(run, record->client, request ? request->id : record->id);
    const char *effect = record->id ? story_text(run, "cake + %s|cake+%s|+%s", id, id, id) : "cake";
    const double stored_at = draw_write(c, e, request ? effect : id);
    const bool survives = isfinite(stored_at);
    if (survives)
        c->disk.total = record->total;
    if (survives && record->id)
        add_entry(run, &c->disk, id);
    if (!request)
        return;
    struct client *client = &c->clients[record->client];
    if (survives && client->executions++ == 0)
        client->executed_at = stored_at;
    c->memory.total = record->total;
    if (request->id)
        add_entry(run, &c->memory, id);
    draw_state(c, e->at);
}

/* --- the clients --- */

static void stop_timer(struct calls *c, uint32_t node, double at)
{
    struct client *client = &c->clients[node];
    if (!isnan(client->sent_at))
        story_timer(c->run, node, client->sent_at, at,
                    instance_number(witness_instance(check_witness(c->run->check, node), "rpc"),
                                    "timeout_ms", 300));
    client->sent_at = NAN;
}

static void follow_client(struct calls *c, const struct story_event *e)
{
    struct story_run *run = c->run;
    struct client *client = &c->clients[e->node];
    const Rpc__Record *record = record_of(run, e);
    const Rpc__Completed *reply = STORY_AS(e, rpc__completed);
    const Rpc__TimedOut *timeout = STORY_AS(e, rpc__timed_out);
    const Edit__Lane *lane = figure_lane(run->figure, e->node);
    if (record && lane && !lane->client) /* Its disk matters only if it can crash. */
        draw_write(c, e, record->finished ? "done" : "request");
    else if (record && !record->finished)
        story_enter(run, e->node, e->at, TONE_IDLE, "prepares|");
    if (e->received && client->gave_up_at > 0)
        story_mark(run, EDIT__MARK__KIND__NOTE, e->node, e->at, TONE_IDLE, "ignored");
    if (e->sent || reply || timeout)
        stop_timer(c, e->node, e->at);
    if (e->sent) {
        client->request = STORY_AS(e, rpc__request);
        client->sends++;
        client->sent_at = e->at;
        story_enter(run, e->node, e->at, TONE_BEAT, "waits for a reply|waits");
    } else if (reply) {
        client->replied_at = e->at;
        story_enter(run, e->node, e->at, TONE_IDLE, "%s", "");
        story_mark(run, EDIT__MARK__KIND__ANSWER, e->node, e->at, TONE_DATA, "is told: %s|%s",
                   cakes(run, reply->total), cakes(run, reply->total));
    } else if (timeout && timeout->gives_up) {
        client->gave_up_at = e->at;
        story_enter(run, e->node, e->at, TONE_IDLE, "%s", "");
        story_mark(run, EDIT__MARK__KIND__ANSWER, e->node, e->at, TONE_CONTROL, "times out");
    }
}

static void draw_message(struct story_run *run, struct story_message *m)
{
    const Rpc__Request *request = STORY_AS(m, rpc__request);
    const Rpc__Reply *reply = STORY_AS(m, rpc__reply);
    if (reply) {
        story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_DATA, cakes(run, reply->total));
        return;
    }
    const char *label = story_text(run, "%s %u", request->is_set ? "set" : "add", request->amount);
    if (request->id)
        label = story_text(run, "%s: %s", id_of(run, m->arrow->from, request->id), label);
    story_arrow(m, EDIT__ARROW__WEIGHT__MAJOR, TONE_REQUEST, label);
}

/* --- the verdict --- */

static void conclude_unsafe(struct calls *c, uint32_t node)
{
    struct story_run *run = c->run;
    const struct client *client = &c->clients[node];
    const char *name = story_name(run, node), *total = cakes(run, c->disk.total);
    if (client->executions == 0) {
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_CONTROL, "order lost|lost",
                       "%s gets a reply, but **the server never stores the order.**", name);
        story_ring(run, node, client->replied_at);
    } else if (client->request->is_set) {
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "overwritten|erased",
                       "%s's retry **erases a later order,** and the server ends with %s.", name,
                       total);
    } else {
        story_conclude(run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "duplicate|twice",
                       "The server **executes %s's order %s,** and ends with %s.", name,
                       client->executions == 2 ? "twice"
                                               : story_text(run, "%u times", client->executions),
                       total);
    }
    if (client->replied_at == 0)
        story_cause(run, "%s never gets a reply.", name);
    story_fact(run, true, client->executions ? "duplicate" : "order-lost");
}

static void conclude_unanswered(struct calls *c, uint32_t node)
{
    struct story_run *run = c->run;
    const struct client *client = &c->clients[node];
    const bool is_late = client->gave_up_at > 0 && client->executed_at > client->gave_up_at;
    story_conclude(run, EDIT__VERDICT__STALLED, TONE_VOTE,
                   client->executions ? "stored, no reply|stored" : "not stored|none",
                   "%s %s, and **the server %s.**", story_name(run, node),
                   client->gave_up_at > 0 ? "times out" : "never gets a reply",
                   is_late              ? "stores the order afterward"
                   : client->executions ? "has stored the order"
                                        : "never stores the order");
    story_fact(run, true, is_late ? "stored-later" : client->executions ? "stored" : "not-stored");
}

static void conclude_safe(struct calls *c)
{
    struct story_run *run = c->run;
    const struct client *first = &c->clients[SERVER + 1];
    const char *total = cakes(run, c->disk.total);
    if (first->sends == 0)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_IDLE, "not sent|none",
                       "%s **never sends the order.**", story_name(run, SERVER + 1));
    else if (first->executions > 1)
        story_conclude(
            run, EDIT__VERDICT__SAFE, TONE_BEAT, "harmless repeat|harmless",
            "Executing the order again **changes nothing,** and the server ends with %s.", total);
    else if (first->was_recognized)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_REQUEST, "known ID",
                       "The server **recognizes the retry,** and ends with %s.%s", total,
                       c->memory.n_entries ? "" : " Then it forgets the ID.");
    else
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "stored once|once",
                       "%s gets a reply%s, and the server ends with **%s.**",
                       story_name(run, SERVER + 1), first->sends > 1 ? " after a retry" : "",
                       total);
}

static void conclude(struct calls *c)
{
    struct story_run *run = c->run;
    uint32_t harmed = 0, unanswered = 0;
    for (uint32_t node = figure_nodes(run->figure); node > SERVER; node--) {
        const struct client *client = &c->clients[node];
        const bool is_repeated =
            client->executions > 1 && (run->violation || !client->request->is_set);
        if (is_repeated || (client->replied_at > 0 && !client->executions))
            harmed = node;
        if (client->sends && client->replied_at == 0)
            unanswered = node;
    }
    story_fact(run, unanswered, "unanswered");
    if (harmed)
        conclude_unsafe(c, harmed);
    else if (unanswered)
        conclude_unanswered(c, unanswered);
    else
        conclude_safe(c);
}

static void tell(struct story_run *run)
{
    struct calls c = {.run = run, .drawn_until = -1};
    const Rpc__Request *received = NULL;
    for (uint32_t node = SERVER + 1; node <= figure_nodes(run->figure); node++) {
        c.clients[node].sent_at = NAN;
        story_enter(run, node, 0, TONE_IDLE, "%s", "");
    }
    draw_state(&c, 0);
    STORY_EACH(run, e)
    {
        const Rpc__Served *served = STORY_AS(e, rpc__served);
        const Rpc__Record *record = e->node == SERVER ? record_of(run, e) : NULL;
        if (e->sent)
            draw_message(run, e->sent);
        if (e->node != SERVER) {
            follow_client(&c, e);
            continue;
        }
        draw_crashes(&c, e->at);
        if (record)
            draw_server_write(&c, e, record, received);
        if (record || e->received)
            received = STORY_AS(e, rpc__request);
        if (served && served->is_duplicate) {
            c.clients[served->client].was_recognized = true;
            story_mark(run, EDIT__MARK__KIND__NOTE, SERVER, e->at, TONE_REQUEST,
                       "known ID, saved reply|known ID");
        }
    }
    draw_crashes(&c, run->now);
    conclude(&c);
}

static const char *const harms[] = {"rpc/at-most-once", "rpc/stored", NULL};

static const char *const parts[] = {"table", NULL};
static const char *const facts[] = {"duplicate",  "order-lost", "stored", "stored-later",
                                    "not-stored", "unanswered", NULL};

const struct story rpc_story = {.harms = harms, .parts = parts, .facts = facts, .tell = tell};
