/* Explains how a published update spreads, and why some nodes do not have it.
 *
 * An update's incident has the hidden step "reached". Its `nodes` have received the update, its
 * `about` still have it, and its `subjects` were the members when the update was published. */
#include "subjects/gossip/incidents.h"

#include <string.h>

/* Returns the nodes that a message from `sources` can reach over any number of hops in `via`. */
static node_set reachable_by_gossip(const struct tracker *t, node_set sources, node_set via)
{
    node_set reached = sources & via, visited = 0;
    for (uint32_t node; (node = set_next(reached & ~visited, 0)); visited |= node_bit(node))
        reached |= via & ~t->nodes[node].cut_to;
    return reached;
}

static void append_missing(const struct tracker *t, struct outlook *o, node_set *missing,
                           node_set nodes, const char *reason)
{
    if (nodes &= *missing)
        outlook_append(o, "%s %s %s and %s not received the update.", NAMES(t, nodes),
                       agree(nodes, "is", "are"), reason, agree(nodes, "has", "have"));
    *missing &= ~nodes;
}

static void describe_update(const struct tracker *t, struct incident *x)
{
    struct incident_step *s = x ? step_find_for_update(x, "reached") : NULL;
    if (!s)
        return;
    struct outlook *o = &x->outlook;
    node_set holders = s->about &= ~t->down, missing = s->subjects & t->all & ~s->nodes;
    if (!holders) {
        outlook_say(o, missing ? STATE(FAILED) : STATE(DONE),
                    "No node has the update now, because a node keeps its updates only in memory.");
        return;
    }
    bool repairs = false;
    FOR_NODES (node, tracker_running(t))
        repairs = repairs || tracker_setting(t, node, "exchange_ms");
    bool spreads = missing & reachable_by_gossip(t, holders, gossip_group(t) & tracker_running(t));
    outlook_say(o,
                !(missing & gossip_group(t) & ~t->down) ? STATE(DONE)
                : !spreads                              ? STATE(BLOCKED)
                : repairs                               ? STATE(UNFOLDING)
                                                        : STATE(DEGRADED),
                "%s", "");
    append_missing(t, o, &missing, t->down, "down");
    append_missing(t, o, &missing, t->paused, "paused");
    append_missing(t, o, &missing, ~gossip_group(t), "no longer in the group");
    append_missing(t, o, &missing, ~reachable_by_gossip(t, holders, t->all & ~t->down),
                   "partitioned from the informed nodes");
    if (missing)
        outlook_append(o, "%s %s not received %s.", NAMES(t, missing),
                       agree(missing, "has", "have"), *o->waiting ? "it either" : "the update");
    if (spreads && !repairs)
        outlook_append(
            o, "Anti-entropy is off, so a node usually stays stale if gossip does not reach it.");
}

void gossip_refresh_updates(const struct tracker *t)
{
    const struct story *story = t->state;
    for (const struct update *u = story->updates; u < story->updates + UPDATES_MAX; u++)
        describe_update(t, incident_get(t, u->incident));
}

static void add_holder(struct tracker *t, struct incident *x)
{
    struct incident_step *s = step_add_event(x, "reached", t->now);
    s->about |= node_bit(t->now.node);
    s->subjects = s->count == 1 ? t->all : s->subjects;
    describe_update(t, x);
}

void gossip_on_rumor_published(struct tracker *t, const void *trace)
{
    const Gossip__Told *m = trace;
    struct story *story = t->state;
    /* After a restart, these events wait for the disk. Only the last command is then followed. */
    struct incident *x = incident_get(t, t->nodes[t->now.node].last_command);
    if (!x || strcmp(x->order.text, "tell") != 0)
        return;
    story->n_updates -= set_has(x->steps->about, t->now.node);
    node_set publishers = x->steps->about |= node_bit(t->now.node);
    x->label = "Update";
    x->outlives_node = true;
    x->request =
        m->text.len
            ? phrase_of("\"%s\"", phrase_untrusted(bytes_of(m->text.data, m->text.len), 24).text)
            : phrase_of("(empty)");
    incident_result(x, STATE(DONE), "%s published the update %s", NAMES(t, publishers),
                    x->request.text);
    step_say(x->steps, "%s.", x->outlook.headline);
    band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0, "has the update");
    struct update *slot = &story->updates[story->n_updates++ % UPDATES_MAX];
    struct incident *untracked = incident_get(t, slot->incident);
    if (untracked && untracked != x) { /* An old update loses its slot, so its incident ends. */
        outlook_say(&untracked->outlook, STATE(DONE), "%s", "");
        step_remove(untracked, "reached");
    }
    *slot = (struct update){x->id, t->now.node, m->generation, m->number};
    add_holder(t, x);
}

/* Tells how nodes obtained the newest update that was published before the latest repair. */
static void describe_catch_up(struct tracker *t, const struct incident *update)
{
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, t->latest);
    const struct incident_step *known = x ? step_find(x, "caught up") : NULL;
    if (!x || x->kind != KIND(REPAIR) || x->id < update->id || (known && known->total > update->id))
        return;
    if (x != find_reconnecting_repair(t, node, x->verb == VERB(RESTART) ? 0 : t->all, x->root.ns))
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
    const struct incident_step *all = x ? step_find(x, "reached") : NULL;
    if (!all || set_has(all->about, t->now.node))
        return;
    describe_catch_up(t, x);
    if (set_has(all->subjects & ~all->nodes, t->now.node)) {
        struct entry input;
        bool synced = timeline_get(t->timeline, tracker_input(t), &input) &&
                      input.head.body == BODY(RECEIVE) &&
                      input.head.kind == GOSSIP__MESSAGE__KIND_EXCHANGE;
        const char *key = synced ? "synced" : m->hops <= 1 ? "direct" : "indirect";
        struct incident_step *s = step_add_event(x, key, t->now);
        s->total = m->hops > s->total ? m->hops : s->total;
        if (synced)
            step_say(s, "%s received the update in a full state exchange.", NAMES(t, s->nodes));
        else if (m->hops <= 1)
            step_say(s, "%s received the update directly from %s.", NAMES(t, s->nodes),
                     agree(x->steps->about, NAMES(t, x->steps->about), "a publisher"));
        else
            step_say(s, "%s received the update indirectly, in %s%s.", NAMES(t, s->nodes),
                     s->count > 1 ? "at most " : "", COUNT(s->total, "hop", "hops"));
        ARROW(t, x, tracker_input(t), .step = s->key, .label = x->request.text);
        band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0, "");
        incident_result(x, STATE(DONE), "The update %s reached %u of %u nodes in %s",
                        x->request.text, set_size(all->nodes & all->subjects) + 1,
                        set_size(all->subjects), DURATION(incident_age(t, x)));
    }
    add_holder(t, x);
}

void gossip_append_pending_update(const struct tracker *t, const struct incident *x,
                                  struct outlook *o)
{
    const struct story *story = t->state;
    const struct incident *update =
        incident_get(t, story->updates[(story->n_updates - 1) % UPDATES_MAX].incident);
    const struct incident_step *s =
        update && update->id < x->id ? step_find(update, "reached") : NULL;
    node_set missing = s ? reachable_by_gossip(t, s->about, tracker_running(t)) & ~s->nodes : 0;
    if (missing)
        outlook_append(o, "%s %s not received the update %s.", NAMES(t, missing),
                       agree(missing, "has", "have"), update->request.text);
}
