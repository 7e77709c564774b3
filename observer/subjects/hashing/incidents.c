/* Explains consistent hashing incidents to the user, such as ring changes, keys that move, and
 * nodes that are unavailable. */
#include "subjects/hashing/hashing.h"

#include "hashing.pb-c.h"
#include "incidents/narrator.h"

#include <string.h>

enum { CALLS_MAX = 64, KEY_SLOTS = 16384, PROBED_SLOTS = 8, CLUSTER_SETTINGS = 4 };
enum { JOIN, LEAVE };

/* The first CLUSTER_SETTINGS of these count only on the coordinator. */
static const char *const settings[] = {"way", "points", "copies", "load", "weight", "part_keys", 0};

struct call {
    uint64_t number;
    uint32_t incident, hash;
};

struct key {
    node_set holders; /* The slot is free if this is empty. */
    uint32_t hash;
    bool lost;
};

struct story {
    struct key known[KEY_SLOTS], overflow; /* `overflow` takes the keys that do not fit. */
    struct call calls[NODE_SET_SIZE][CALLS_MAX];
    uint32_t version, keeper, copies;
    uint32_t keepers[NODE_SET_SIZE]; /* The coordinator whose ring each node uses. */
    node_set ring, handing_off;      /* During a handoff, the nodes of the old and the new ring. */
    node_set asking;                 /* The nodes that are waiting to join or leave. */
    uint32_t commands[NODE_SET_SIZE][2]; /* The incidents that told a node to JOIN and to LEAVE. */
    uint32_t migration;                  /* The incident of the latest ring change. */
    bool user_wrote;
};

static struct key *find_key(struct story *story, uint32_t hash)
{
    struct key *slot = &story->overflow;
    for (uint32_t probe = 0; probe < PROBED_SLOTS && slot->hash != hash; probe++) {
        struct key *key = &story->known[(hash + probe) % KEY_SLOTS];
        slot = key->hash == hash || (slot == &story->overflow && !key->holders) ? key : slot;
    }
    return slot;
}

static struct incident *find_command(const struct tracker *t, node_set joined, node_set left)
{
    const struct story *story = t->state;
    struct incident *x = NULL;
    FOR_NODES (node, joined | left)
        x = incident_later(x, incident_get(t, story->commands[node][set_has(left, node)]));
    return x;
}

/* Ends the join and leave commands of these nodes that have no ring change of their own. */
static void end_commands(struct tracker *t, node_set nodes, Orrery__Incident__State state)
{
    FOR_NODES (node, nodes) {
        struct incident *x = find_command(t, node_bit(node), 0);
        x = incident_later(x, find_command(t, 0, node_bit(node)));
        if (x && x->verb == VERB(DO) && x->outlook.state == STATE(UNFOLDING) &&
            !step_find(x, "ring"))
            incident_result(x, state, "n%u asked to %s the cluster", node, x->order.text);
    }
}

/* Reports the keys that only removed nodes had, and returns how many keys remain. Call this only
 * between handoffs, when no key is on its way from a removed node. */
static uint32_t take_inventory(struct tracker *t)
{
    struct story *story = t->state;
    uint32_t remaining = 0;
    for (struct key *key = story->known; key < story->known + KEY_SLOTS; key++) {
        remaining += (key->holders & t->all) != 0;
        bool gone = key->holders && !(key->holders & t->all) && !key->lost;
        struct incident *x = gone ? find_command(t, 0, key->holders) : NULL;
        if (!x)
            continue;
        key->lost = true;
        struct incident_step *s = step_add_harm(t, x, "lost keys", FACT(LOST), key->holders);
        struct phrase lost = phrase_of("%s%s", story->overflow.hash ? "at least " : "",
                                       COUNT(s->count, "key", "keys"));
        step_say(s, "%s existed only on %s. A removed node cannot hand over its keys.",
                 clause_capitalized(lost.text).text, NAMES(t, s->subjects));
        incident_harm_headline(x, s, "Removing %s lost %s", NAMES(t, x->nodes), lost.text);
    }
    return remaining;
}

static void on_ring_adopted(struct tracker *t, const void *trace)
{
    const Hashing__Ring *m = ((const Hashing__Follows *)trace)->ring;
    struct story *story = t->state;
    story->keepers[t->now.node] = m ? m->keeper : 0;
    /* After a removal, the next coordinator may reuse a number. */
    if (!m || !m->now || m->number + (m->keeper > story->keeper) <= story->version)
        return;
    node_set ring = set_of(m->now->nodes, m->now->n_nodes),
             old = m->before ? set_of(m->before->nodes, m->before->n_nodes) : 0,
             joined = ring & ~old, left = old & ~ring;
    struct incident *x = story->handing_off ? incident_get(t, story->migration) : NULL;
    if (x)
        incident_result(x, STATE(ENDED), "A newer key placement replaced this one");
    story->handing_off = old ? old | ring : 0;
    story->version = m->number;
    story->keeper = m->keeper;
    story->copies = m->now->copies;
    end_commands(t, story->ring ^ ring, STATE(DONE));
    story->asking &= ~(story->ring ^ ring);
    story->ring = ring;
    if (!m->before)
        return;
    const char *setting = m->now->way != m->before->way         ? "way"
                          : m->now->points != m->before->points ? "points"
                          : m->now->copies != m->before->copies ? "copies"
                          : m->now->load != m->before->load     ? "load"
                                                                : "weight";
    x = find_command(t, joined, left);
    FOR_NODES (node, joined | left ? 0 : t->members)
        x = incident_later(x, cause_of_setting(t, node, setting));
    if (!x || step_find(x, "ring"))
        x = incident_open(t, KIND(PROTOCOL), "Rebalancing");
    story->migration = x->id;
    step_say(step_add_event(x, "ring", t->now),
             "n%u announced version %u of the key placement%s%s.", m->keeper, m->number,
             joined ? PHRASE(", which includes %s", NAMES(t, joined)) : "",
             left ? PHRASE("%s %s", joined ? " but not" : ", without", NAMES(t, left)) : "");
    incident_result(x, STATE(UNFOLDING), "The handoff of keys to their new owners is unfinished");
    x->outlives_node = true;
}

static void on_keys_stored(struct tracker *t, const void *trace)
{
    const Hashing__Kept *m = trace;
    struct story *story = t->state;
    for (size_t i = 0; i < m->n_held; i++) {
        uint32_t hash = m->held[i]->place;
        struct key *key = find_key(story, hash);
        *key = (struct key){(key->holders & t->all) | node_bit(t->now.node), hash, false};
    }
    struct incident *x = m->why == HASHING__WHY__MOVED ? incident_get(t, story->migration) : NULL;
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "moved", t->now);
    s->about |= node_bit(m->from);
    s->total += m->n_held;
    const char *noun = story->copies > 1 ? "key replica" : "key";
    struct phrase keys = phrase_count(s->total, noun, PHRASE("%ss", noun));
    step_say(s, "%s %s %s from %s.", NAMES(t, s->nodes),
             story->copies > 1 ? "received" : "took over", keys.text,
             s->nodes & s->about ? "other nodes" : NAMES(t, s->about));
    ARROW(t, x, t->links[m->from % NODE_SET_SIZE][t->now.node].heard.ordinal, .step = "moved",
          .count_repeats = true);
}

static void on_keys_dropped(struct tracker *t, const void *trace)
{
    const Hashing__Dropped *m = trace;
    node_set remaining = (m->deleted ? t->all : ~(node_set)0) & ~node_bit(t->now.node);
    for (size_t i = 0; i < m->n_held; i++)
        find_key(t->state, m->held[i]->place)->holders &= remaining;
}

static void on_migration_finished(struct tracker *t, const void *trace)
{
    const Hashing__Settled *m = trace;
    struct story *story = t->state;
    if (!story->handing_off || m->number != story->version ||
        story->keepers[t->now.node] != story->keeper)
        return;
    story->handing_off = 0;
    uint32_t on_ring = set_size(story->ring);
    uint32_t stored = take_inventory(t) * (story->copies < on_ring ? story->copies : on_ring);
    struct incident *x = incident_get(t, story->migration);
    if (!x)
        return;
    const struct incident_step *moved = step_find(x, "moved");
    step_say(step_add_event(x, "settled", t->now), "n%u learned that the handoff was complete.",
             t->now.node);
    incident_result(x, STATE(DONE), "The change moved %" PRIu64 "%s %s in %s",
                    moved ? moved->total : 0, story->overflow.hash ? "" : PHRASE(" of %u", stored),
                    story->copies > 1 ? "key replicas" : "keys", DURATION(incident_age(t, x)));
    struct incident *repair =
        find_reconnecting_repair(t, t->now.node, story->ring | x->nodes, x->root.ns);
    if (repair && repair->kind == KIND(REPAIR) && !step_find(repair, "handoff"))
        step_say(step_add_reaction(repair, "handoff", t->now), "The pending handoff finished.");
}

static struct incident *find_request(const struct tracker *t, uint32_t node, uint64_t number)
{
    const struct call *c = &((struct story *)t->state)->calls[node][number % CALLS_MAX];
    return c->number == number ? incident_get(t, c->incident) : NULL;
}

static void on_key_lookup(struct tracker *t, const void *trace)
{
    const Hashing__Asked *m = trace;
    struct incident *x = current_request_incident(t);
    node_set owners = set_of(m->owners, m->n_owners);
    struct story *story = t->state;
    story->user_wrote |= x && !x->reads && !x->background;
    story->calls[t->now.node][m->call % CALLS_MAX] =
        (struct call){m->call, incident_id(x), m->place};
    struct phrase forwarded = phrase_of(", so n%u had to forward the request", t->now.node);
    if (x && owners)
        step_say(step_add_event(x, "owner", t->now), "The key %s hashes to %s%s.", DATA(m->key),
                 NAMES(t, owners), set_has(owners, t->now.node) ? "" : forwarded.text);
}

static void on_request_answered(struct tracker *t, const void *trace)
{
    const Hashing__Answered *m = trace;
    struct story *story = t->state;
    struct incident *x = m->absent ? find_request(t, t->now.node, m->call) : NULL;
    const struct key *key = find_key(story, story->calls[t->now.node][m->call % CALLS_MAX].hash);
    if (!x || !x->reads || key == &story->overflow || !key->holders || (key->holders & t->all))
        return;
    struct incident_step *s = step_add_harm(t, x, "stale", FACT(STALE), node_bit(t->now.node));
    step_say(s, "The key was lost in the removal of %s.", NAMES(t, key->holders));
    incident_harm_headline(x, s, "%s found no value, because the key was lost", x->request.text);
}

static bool is_listed_or_follows_removal(const struct tracker *t)
{
    return current_request_incident(t) || (t->down & ~t->all);
}

static void on_request_rejected(struct tracker *t, const void *trace)
{
    const Hashing__Refused *m = trace;
    struct incident *x = find_request(t, t->now.node, m->call);
    if (!m->silent)
        return;
    if (x && m->perhaps && step_find(x, "resolved"))
        x->effect = EFFECT(APPLIED);
    request_fail(t, x, m->perhaps ? OUTCOME(UNKNOWN) : OUTCOME(FAILED),
                 m->silent == t->now.node ? "it timed out"
                                          : PHRASE("n%u did not respond", m->silent));
    request_report_rejection(
        t,
        WAIT(t->now.node, node_bit(m->silent), tracker_ago(t, m->took_ns), .timeout = "timeout_ms"),
        m->verb != HASHING__VERB__GET, m->perhaps, "an owner of the key did not respond");
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    end_commands(t, x->verb == VERB(REMOVE) ? x->nodes : 0, STATE(ENDED));
    FOR_NODES (node, x->verb == VERB(REMOVE) ? x->nodes : 0)
        story->commands[node][LEAVE] = x->id;
    FOR_NODES (node, x->verb == VERB(ADD) ? ~t->all : 0)
        story->commands[node][JOIN] = x->id;
    if (x->verb == VERB(REMOVE) && !story->handing_off)
        (void)take_inventory(t);
    x->own_steps = x->verb == VERB(ADD) || x->verb == VERB(REMOVE);
}

/* The owner's answer shows that a write took effect, even if the answer is lost or late. */
static void on_answer_sent(struct tracker *t, const struct entry *e)
{
    const Hashing__Message *m = tracker_unpack_message(t, &hashing__message__descriptor, e);
    if (!m || m->kind_case != HASHING__MESSAGE__KIND_ANSWER || m->answer->absent ||
        (m->answer->outcome != HASHING__OUTCOME__DONE &&
         m->answer->outcome != HASHING__OUTCOME__PERHAPS))
        return;
    struct incident *x = find_request(t, set_next(send_recipients(e), 0), m->answer->call);
    if (x && !x->reads && !x->background)
        step_say(x->outcome == OUTCOME(UNKNOWN) ? request_resolve(t, x, true)
                                                : step_add_event(x, "resolved", t->now),
                 "n%u applied the write.", e->node);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    if (e->head.body == BODY(SEND) && e->head.kind == HASHING__MESSAGE__KIND_ANSWER &&
        story->user_wrote)
        on_answer_sent(t, e);
    /* A node logs a join or leave command only if it accepts it. */
    struct incident *x = e->head.body == BODY(APPEND) ? current_request_incident(t) : NULL;
    bool leaves = x && strcmp(x->order.text, "leave") == 0;
    if (!x || (!leaves && strcmp(x->order.text, "join") != 0) || t->nodes[e->node].input_from ||
        !set_has(x->nodes, e->node))
        return;
    end_commands(t, node_bit(e->node), STATE(ENDED));
    story->commands[e->node][leaves] = x->id;
    story->asking &= ~node_bit(e->node);
    story->asking |= node_bit(e->node) & (leaves ? story->ring : ~story->ring);
    x->outlives_node = true;
    if (!x->has_result)
        incident_result(x, set_has(story->asking, e->node) ? STATE(UNFOLDING) : STATE(DONE),
                        "n%u asked to %s the cluster", e->node, x->order.text);
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t) & t->members, stopped = story->ring & ~running, alike = 0,
             beyond = 0, awaited = 0;
    uint32_t coordinator = set_next(t->members, 0), waiter = 0;
    unsigned operations = story->copies > 1 ? OP(WRITE) : OP(READ) | OP(WRITE);
    FOR_NODES (node, running) {
        node_set missing = story->ring & running & ~tracker_reachable(t, node);
        beyond = beyond ? beyond : missing;
        alike |= missing && missing == beyond ? node_bit(node) : 0;
        if (!awaited && (node == coordinator || set_has(story->handing_off, node))) {
            waiter = node;
            awaited = (story->handing_off | story->asking) & t->all & ~tracker_reachable(t, node);
        }
    }
    for (size_t i = 0; i < CLUSTER_SETTINGS && !set_has(x->nodes, coordinator); i++)
        if (cause_of_setting(t, set_next(x->nodes, 0), settings[i]) == x)
            outlook_set_headline(o, "The cluster takes this setting only from n%u, the coordinator",
                                 coordinator);
    if (!set_has(running, coordinator))
        outlook_append(o, "The key placement cannot change without n%u, the coordinator.",
                       coordinator);
    else if (awaited)
        outlook_append(o, "The rebalancing is unfinished, and %s cannot reach %s.",
                       waiter == coordinator ? "the coordinator" : NAME(t, waiter),
                       ANY_OF(t, awaited));
    CLAIM(t, x, o, operations, VERDICT(WAITING), story->ring ? 0 : running,
          "the coordinator has heard from every node");
    CLAIM(t, x, o, operations, VERDICT(BLOCKED), stopped ? running : 0,
          PHRASE("a stopped node still owns its keys%s",
                 story->copies > 1 || story->handing_off ? "" : ", which have no other replica"),
          .scope = CLAUSE("of the keys on %s", NAMES(t, stopped)), .partitions = (uint64_t)stopped);
    CLAIM(t, x, o, operations, VERDICT(BLOCKED), alike, "no request can cross a network partition",
          .scope = CLAUSE("that %s must forward to %s", NAMES(t, alike), NAMES(t, beyond)),
          .partitions = (uint64_t)beyond);
    if (stopped || beyond || !story->ring)
        return;
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(WORKS), running, "every owner is reachable",
          .caveat = set_size(story->ring) > 1 ? "other keys have other owners" : NULL,
          .doubt = story->handing_off ? "a handoff is in progress" : NULL);
    if (story->handing_off && !step_find(x, "settled"))
        o->state = STATE(UNFOLDING);
}

static const struct trace_handler traces[] = {
    {&hashing__follows__descriptor, on_ring_adopted, NULL},
    {&hashing__kept__descriptor, on_keys_stored, NULL},
    {&hashing__dropped__descriptor, on_keys_dropped, NULL},
    {&hashing__settled__descriptor, on_migration_finished, NULL},
    {&hashing__asked__descriptor, on_key_lookup, is_listed_or_follows_removal},
    {&hashing__refused__descriptor, on_request_rejected, NULL},
    {&hashing__answered__descriptor, on_request_answered, is_listed_or_follows_removal},
    {0},
};

const struct narrator hashing_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings = settings,
    .event = on_event,
    .opened = on_incident_opened,
    .outlook = describe_status,
};
