/* Explains how a published update spreads, and why some nodes do not have it. */
#include "subjects/gossip/incidents.h"

/* Returns the running nodes that a message from `sources` can reach over any number of hops. */
static node_set reachable_by_gossip(const struct tracker *t, node_set sources)
{
    node_set reached = sources & tracker_running(t), before = 0;
    while (reached != before) {
        before = reached;
        FOR_NODES (node, before)
            reached |= tracker_running(t) & ~t->nodes[node].cut_to;
    }
    return reached;
}

/* Without anti-entropy, nothing guarantees that an update will spread any further. */
static bool has_anti_entropy(const struct tracker *t)
{
    return tracker_setting(t, set_next(t->members & tracker_running(t), 0), "exchange_ms") != 0;
}

static const char *not_reached(const struct tracker *t)
{
    return has_anti_entropy(t) ? "has yet to reach" : "has not reached";
}

static void append_missing(const struct tracker *t, struct outlook *o, node_set nodes,
                           const char *reason)
{
    if (nodes)
        outlook_append(o, "The update %s %s, which %s %s.", not_reached(t), NAMES(t, nodes),
                       agree(nodes, "is", "are"), reason);
}

static void describe_missing_nodes(const struct tracker *t, struct outlook *o, node_set informed)
{
    node_set missing = t->members & ~informed,
             connected = missing & reachable_by_gossip(t, informed);
    outlook_say(o,
                !(missing & ~t->down) ? STATE(DONE)
                : has_anti_entropy(t) ? STATE(UNFOLDING)
                                      : STATE(DEGRADED),
                "%s", "");
    append_missing(t, o, missing & t->down, "down");
    append_missing(t, o, missing & t->paused, "paused");
    append_missing(t, o, missing & tracker_running(t) & ~connected,
                   "partitioned from the informed nodes");
    if (!connected)
        return;
    outlook_append(o, "%s %s %s.", missing == connected ? "The update" : "It also", not_reached(t),
                   NAMES(t, connected));
    if (!has_anti_entropy(t))
        outlook_append(o, "Anti-entropy is off, so a node that gossip misses stays stale unless a "
                          "restart triggers a state sync.");
}

/* Sets the status of the update that `origin` published. */
static void describe_update(const struct tracker *t, struct incident *x, uint32_t origin)
{
    if (!x || set_size(t->members) < 2 || x->outlook.state == STATE(FAILED))
        return;
    x->changed = true;
    if (x->steps[0].about)
        describe_missing_nodes(t, &x->outlook, x->steps[0].about);
    else if (!set_has(t->members & ~t->down, origin))
        outlook_say(&x->outlook, STATE(FAILED),
                    "The update had reached no other node when n%u stopped.", origin);
    else if (reachable_by_gossip(t, node_bit(origin)) == node_bit(origin))
        outlook_say(&x->outlook, STATE(BLOCKED),
                    "The update has reached no other node, because n%u cannot exchange messages "
                    "with any of them.",
                    origin);
    else
        outlook_say(&x->outlook, has_anti_entropy(t) ? STATE(UNFOLDING) : STATE(DEGRADED),
                    "The update %s any other node.", not_reached(t));
}

void gossip_refresh_updates(const struct tracker *t)
{
    const struct story *story = t->state;
    for (const struct update *u = story->updates; u < story->updates + UPDATES_MAX; u++)
        describe_update(t, incident_get(t, u->incident), u->origin);
}

void gossip_on_rumor_published(struct tracker *t, const void *trace)
{
    const Gossip__Told *m = trace;
    struct story *story = t->state;
    struct incident *x = current_request_incident(t);
    if (!x)
        return;
    x->label = "Update";
    x->request =
        m->text.len
            ? phrase_of("\"%s\"", phrase_untrusted(bytes_of(m->text.data, m->text.len), 24).text)
            : phrase_of("(empty)");
    step_say(x->steps, "%s published the update %s.", NAMES(t, x->nodes), x->request.text);
    incident_result(x, STATE(DONE), "%s published the update %s", NAMES(t, x->nodes),
                    x->request.text);
    band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0, "has the update");
    struct update *slot = &story->updates[story->n_updates++ % UPDATES_MAX];
    struct incident *untracked = incident_get(t, slot->incident);
    if (untracked) { /* Close the incident of the old rumor whose slot is being reused. */
        outlook_say(&untracked->outlook, STATE(DONE), "%s", "");
        untracked->changed = true;
    }
    *slot = (struct update){x->id, t->now.node, m->generation, m->number};
    describe_update(t, x, t->now.node);
}

/* Tells how nodes obtained the newest update that was published before the latest repair. */
static void describe_catch_up(struct tracker *t, const struct incident *update)
{
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, t->latest);
    const struct incident_step *known = x ? step_find(x, "caught up") : NULL;
    if (!x || x->kind != KIND(REPAIR) || x->id < update->id || (known && known->total > update->id))
        return;
    bool restarted = x->id == t->nodes[node].down.repair && x->nodes == node_bit(node);
    if (x->verb == VERB(RESTART) && !restarted)
        return;
    struct incident_step *s = known && known->total == update->id
                                  ? step_add_event(x, "caught up", t->now)
                                  : step_replace(x, "caught up", t->now);
    s->total = update->id;
    s->major = true;
    step_say(s, "%s caught up on the update %s.", NAMES(t, s->nodes), update->request.text);
}

void gossip_on_rumor_received(struct tracker *t, const void *trace)
{
    const Gossip__Heard *m = trace;
    const struct story *story = t->state;
    struct incident *x = NULL;
    for (const struct update *u = story->updates; u < story->updates + UPDATES_MAX; u++)
        if (u->origin == m->origin && u->generation == m->generation && u->number == m->number)
            x = incident_get(t, u->incident);
    if (x)
        describe_catch_up(t, x);
    if (!x || set_has(x->steps[0].about | x->nodes, t->now.node))
        return;
    const char *key = m->hops <= 1 ? "direct" : "indirect";
    struct incident_step *s = step_add_event(x, key, t->now);
    node_set informed = x->steps[0].about |= x->nodes | node_bit(t->now.node);
    x->outlives_node = true;
    s->total = m->hops > s->total ? m->hops : s->total;
    if (m->hops <= 1)
        step_say(s, "%s received the update directly from %s.", NAMES(t, s->nodes),
                 NAMES(t, x->nodes));
    else
        step_say(s, "%s received the update indirectly, in %s%s.", NAMES(t, s->nodes),
                 s->count > 1 ? "at most " : "", COUNT(s->total, "hop", "hops"));
    ARROW(t, x, tracker_input(t), .step = key, .label = x->request.text);
    band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0, "");
    incident_result(x, STATE(DONE), "The update %s reached %u of %u nodes in %s", x->request.text,
                    set_size(informed), set_size(informed | t->members),
                    DURATION(incident_age(t, x)));
    describe_missing_nodes(t, &x->outlook, informed);
}

void gossip_append_pending_update(const struct tracker *t, const struct incident *x,
                                  struct outlook *o)
{
    const struct story *story = t->state;
    bool repairs = has_anti_entropy(t);
    for (size_t age = 1; age <= (repairs ? UPDATES_MAX : 1); age++) {
        const struct update *u = &story->updates[(story->n_updates - age) % UPDATES_MAX];
        const struct incident *update = u->incident < x->id ? incident_get(t, u->incident) : NULL;
        if (!update || update->outlook.state == STATE(FAILED))
            continue;
        node_set missing = tracker_reachable(t, u->origin) & t->members &
                           ~(update->nodes | update->steps[0].about);
        if (missing) {
            outlook_append(o,
                           repairs ? "The update %s has yet to spread to %s."
                                   : "The update %s has not reached %s, and anti-entropy is off.",
                           update->request.text, NAMES(t, missing));
            return;
        }
    }
}
