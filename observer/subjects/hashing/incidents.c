/* Explains consistent hashing incidents to the user, such as ring changes, keys that move, and
 * nodes that are unavailable. */
#include "subjects/hashing/hashing.h"

#include "hashing.pb-c.h"
#include "incidents/narrator.h"

#include <string.h>

enum { CALLS_MAX = 16, KEY_SLOTS = 16384, PROBED_SLOTS = 8 };

struct call {
    uint64_t number;
    uint32_t incident;
};

struct key {
    uint32_t hash;
    node_set holders; /* The slot is free if this is empty. */
};

struct story {
    struct key known[KEY_SLOTS];
    bool overflowed; /* Some keys did not fit into `known`. */
    struct call calls[NODE_SET_SIZE][CALLS_MAX];
    uint32_t version, copies, coordinator;
    node_set ring, previous_ring;
    /* For each node, the incident ID of the command that told it to join or leave. */
    uint32_t wishes[NODE_SET_SIZE];
    uint32_t migration; /* The incident of the ring change that is in progress. */
    uint32_t removal;   /* The incident of the latest `remove` command. */
};

static uint32_t count_keys(const struct story *story)
{
    uint32_t sum = 0;
    for (size_t i = 0; i < KEY_SLOTS; i++)
        sum += story->known[i].holders != 0;
    return sum;
}

/* Adds `gained` to the holders of each key, and removes `lost` from them. */
static void update_holders(struct story *story, Hashing__Held *const *keys, size_t n,
                           node_set gained, node_set lost)
{
    for (size_t i = 0; i < n; i++) {
        uint32_t hash = keys[i]->place;
        struct key *slot = NULL;
        for (uint32_t probe = 0; probe < PROBED_SLOTS && !(slot && slot->hash == hash); probe++) {
            struct key *key = &story->known[(hash + probe) % KEY_SLOTS];
            slot = key->hash == hash || (!slot && !key->holders) ? key : slot;
        }
        story->overflowed |= !slot;
        if (slot)
            *slot = (struct key){hash, (slot->holders | gained) & ~lost};
    }
}

/* Call this only between handoffs, when no key is on its way from a removed node. */
static void report_lost_keys(struct tracker *t)
{
    struct story *story = t->state;
    struct incident *x = incident_get(t, story->removal);
    for (struct key *key = story->known; x && key < story->known + KEY_SLOTS; key++) {
        node_set holders = key->holders;
        key->holders &= t->all;
        if (!holders || key->holders)
            continue;
        struct incident_step *s = step_add_harm(t, x, "lost keys", FACT(LOST), holders);
        struct phrase lost =
            phrase_of("%s%s", story->overflowed ? "at least " : "", COUNT(s->count, "key", "keys"));
        step_say(s, "%s existed only on %s. The leave command migrates a node's keys first.",
                 clause_capitalized(lost.text).text, NAMES(t, s->subjects));
        incident_harm_headline(x, s, "Removing %s lost %s", NAMES(t, s->subjects), lost.text);
    }
}

/* Returns the latest action if it is a repair that came after `x`, and otherwise NULL. */
static struct incident *find_repair_after(const struct tracker *t, const struct incident *x)
{
    struct incident *repair = incident_get(t, t->latest);
    return repair && repair->kind == KIND(REPAIR) && repair->id > incident_id(x) ? repair : NULL;
}

static void on_ring_adopted(struct tracker *t, const void *trace)
{
    const Hashing__Ring *m = ((const Hashing__Follows *)trace)->ring;
    struct story *story = t->state;
    if (!m || !m->now || m->number <= story->version)
        return;
    node_set ring = set_of(m->now->nodes, m->now->n_nodes), joined = ring & ~story->ring,
             left = story->ring & ~ring;
    uint32_t *command_id = &story->wishes[set_next(joined | left, 0)];
    struct incident *x = incident_get(t, *command_id);
    *command_id = 0;
    story->version = m->number;
    story->copies = m->now->copies;
    story->coordinator = m->keeper;
    story->previous_ring = story->ring;
    story->ring = ring;
    if (!x && count_keys(story))
        x = incident_open(t, KIND(PROTOCOL), "Rebalancing");
    story->migration = incident_id(x);
    if (!x)
        return;
    step_say(step_replace(x, "ring", t->now), "n%u announced version %u of the key placement%s.",
             t->now.node, m->number,
             left     ? PHRASE(", without %s", NAMES(t, left))
             : joined ? PHRASE(", which includes %s", NAMES(t, joined))
                      : "");
    incident_result(x, STATE(UNFOLDING), "The handoff of keys to their new owners is unfinished");
    x->outlives_node = true;
    report_lost_keys(t);
}

static void describe_moved_keys(struct tracker *t, struct incident *x, const Hashing__Kept *m)
{
    struct incident_step *s = step_add_event(x, "moved", t->now);
    s->about |= node_bit(m->from);
    s->total += m->n_held;
    struct phrase keys = ((const struct story *)t->state)->copies > 1
                             ? phrase_count(s->total, "key replica", "key replicas")
                             : phrase_count(s->total, "key", "keys");
    if (s->nodes & s->about)
        step_say(s, "%s exchanged %s.", NAMES(t, s->nodes | s->about), keys.text);
    else
        step_say(s, "%s took over %s from %s.", NAMES(t, s->nodes), keys.text, NAMES(t, s->about));
    ARROW(t, x, t->links[m->from % NODE_SET_SIZE][t->now.node].heard.ordinal, .step = "moved",
          .count_repeats = true);
}

static void on_keys_stored(struct tracker *t, const void *trace)
{
    const Hashing__Kept *m = trace;
    struct story *story = t->state;
    struct incident *x = m->why == HASHING__WHY__MOVED ? incident_get(t, story->migration) : NULL;
    update_holders(story, m->held, m->n_held, node_bit(t->now.node), 0);
    if (!x)
        return;
    describe_moved_keys(t, x, m);
    struct incident *repair = find_repair_after(t, x);
    if (repair)
        describe_moved_keys(t, repair, m);
}

static void on_keys_dropped(struct tracker *t, const void *trace)
{
    const Hashing__Dropped *m = trace;
    update_holders(t->state, m->held, m->n_held, 0,
                   m->deleted ? t->members : node_bit(t->now.node));
}

static void on_migration_finished(struct tracker *t, const void *trace)
{
    const Hashing__Settled *m = trace;
    struct story *story = t->state;
    struct incident *x = m->number == story->version ? incident_get(t, story->migration) : NULL;
    if (!x)
        return;
    const struct incident_step *moved = step_find(x, "moved");
    step_say(step_replace(x, "settled", t->now), "n%u learned that the handoff was complete.",
             t->now.node);
    uint32_t on_ring = set_size(story->ring);
    uint32_t stored = count_keys(story) * (story->copies < on_ring ? story->copies : on_ring);
    incident_result(x, STATE(DONE), "The change moved %" PRIu64 "%s %s in %s",
                    moved ? moved->total : 0, story->overflowed ? "" : PHRASE(" of %u", stored),
                    story->copies > 1 ? "key replicas" : "keys", DURATION(incident_age(t, x)));
    story->migration = 0;
    report_lost_keys(t);
    struct incident *repair = find_repair_after(t, x);
    if (repair)
        step_say(step_add_reaction(repair, "handoff", t->now), "The pending handoff finished.");
}

static void on_key_lookup(struct tracker *t, const void *trace)
{
    const Hashing__Asked *m = trace;
    struct incident *x = current_request_incident(t);
    if (x && x->operations)
        ((struct story *)t->state)->calls[t->now.node][m->call % CALLS_MAX] =
            (struct call){m->call, x->id};
    if (!x || !x->has_result || !m->n_owners || step_find(x, "owner"))
        return;
    struct incident_step *s = step_add_event(x, "owner", t->now);
    node_set owners = set_of(m->owners, m->n_owners);
    step_say(s, "The hash of key %s belongs to %s%s.", DATA(m->key), NAMES(t, owners),
             set_has(owners, t->now.node)
                 ? ""
                 : PHRASE(", so n%u had to forward the request", t->now.node));
}

static bool request_has_incident(const struct tracker *t)
{
    return current_request_incident(t) != NULL;
}

static void on_request_rejected(struct tracker *t, const void *trace)
{
    const Hashing__Refused *m = trace;
    const struct call *c = &((struct story *)t->state)->calls[t->now.node][m->call % CALLS_MAX];
    if (!m->silent)
        return;
    if (c->number == m->call)
        request_fail(t, incident_get(t, c->incident),
                     m->perhaps ? OUTCOME(UNKNOWN) : OUTCOME(FAILED),
                     PHRASE("n%u did not respond in time", m->silent));
    request_report_rejection(t, node_bit(m->silent), m->took_ns,
                             "a node that stores the key did not respond");
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct story *story = t->state;
    bool moves = x->verb == VERB(REMOVE) ||
                 (x->verb == VERB(DO) &&
                  (strcmp(x->order.text, "join") == 0 || strcmp(x->order.text, "leave") == 0));
    if (x->verb == VERB(REMOVE))
        story->removal = x->id;
    if (x->verb == VERB(SET))
        story->wishes[0] = x->id;
    FOR_NODES (node, moves ? x->nodes : 0)
        story->wishes[node] = x->id;
    if (moves && x->verb == VERB(DO) && x->by_user && t->in_lab_sandbox)
        step_say(x->steps, "You asked %s to %s the cluster.", NAMES(t, x->nodes), x->order.text);
    x->own_steps = moves || x->verb == VERB(ADD);
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    memset(((struct story *)t->state)->calls[node], 0, sizeof(struct call[CALLS_MAX]));
    if (x->verb == VERB(ADD))
        ((struct story *)t->state)->wishes[node] = x->id;
}

/* A handoff ends when the coordinator has heard from every node of the old and the new ring. */
static void describe_blocked_changes(const struct tracker *t, const struct incident *x,
                                     struct outlook *o)
{
    static const char *const cluster_settings[] = {"way", "points", "copies", "load", NULL};
    const struct story *story = t->state;
    if (!set_has(t->all, story->coordinator))
        return;
    for (const char *const *key = cluster_settings; *key; key++)
        if (!set_has(x->nodes, story->coordinator) &&
            cause_of_setting(t, set_next(x->nodes, 0), *key) == x)
            outlook_set_headline(o, "The cluster takes this setting only from n%u, the coordinator",
                                 story->coordinator);
    bool running = set_has(tracker_running(t), story->coordinator);
    node_set awaited = (story->ring | story->previous_ring) & t->all &
                       ~(running ? tracker_reachable(t, story->coordinator) : tracker_running(t));
    if (story->migration && awaited)
        outlook_append(o, "The handoff of keys is waiting for %s.", NAMES(t, awaited));
    if (!running)
        outlook_append(
            o, "No change of membership or algorithm can take effect without %s, the coordinator.",
            NAME(t, story->coordinator));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t) & t->members, stopped = story->ring & t->all & ~running,
             hindered = 0, alike = 0, beyond = 0;
    unsigned operations = story->copies > 1 ? OP(WRITE) : OP(READ) | OP(WRITE);
    FOR_NODES (node, running) {
        node_set missing = story->ring & running & ~tracker_reachable(t, node);
        beyond = beyond ? beyond : missing;
        hindered |= missing ? node_bit(node) : 0;
        alike |= missing && missing == beyond ? node_bit(node) : 0;
    }
    describe_blocked_changes(t, x, o);
    CLAIM(t, x, o, operations, VERDICT(BLOCKED), stopped ? running : 0,
          story->copies > 1 ? "a stopped node still owns its keys"
                            : "a stopped node still owns its keys, and they have no other replica",
          .scope = CLAUSE("of the keys on %s", NAMES(t, stopped)), .partitions = (uint64_t)stopped);
    CLAIM(t, x, o, operations, VERDICT(BLOCKED), alike, "the network between them is partitioned",
          .scope = CLAUSE("that %s must forward to %s", NAMES(t, alike), NAMES(t, beyond)),
          .partitions = (uint64_t)beyond);
    if (hindered & ~alike)
        outlook_append(o, "Any other request that must cross the partition also fails.");
    if (stopped || hindered)
        return;
    CLAIM(t, x, o, OP(READ) | OP(WRITE), VERDICT(WORKS), running, "every owner is reachable",
          .caveat = "other keys have other owners",
          .doubt = story->migration ? "some keys are still moving" : NULL);
    if (story->migration && (x->id == story->migration || !step_find(x, "settled")))
        o->state = STATE(UNFOLDING);
}

static const struct trace_handler traces[] = {
    {&hashing__follows__descriptor, on_ring_adopted, NULL},
    {&hashing__kept__descriptor, on_keys_stored, NULL},
    {&hashing__dropped__descriptor, on_keys_dropped, NULL},
    {&hashing__settled__descriptor, on_migration_finished, NULL},
    {&hashing__asked__descriptor, on_key_lookup, request_has_incident},
    {&hashing__refused__descriptor, on_request_rejected, NULL},
    {0},
};

const struct narrator hashing_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .modeled_settings =
        (const char *const[]){"way", "points", "copies", "load", "weight", "part_keys", NULL},
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
};
