/* Creates incidents for crashes, pauses, restarts and other changes to a node's process. */
#include "incidents/internal.h"

#include <string.h>

static const struct process_verb {
    Orrery__Command__VerbCase verb;
    Orrery__Incident__Kind kind;
    const char *label, *did, *participle;
} verbs[] = {
    {VERB(KILL), KIND(FAULT), "Crash", "killed", "killed"},
    {VERB(POWER), KIND(FAULT), "Power failure", "cut the power to", "powered off"},
    {VERB(STOP), KIND(FAULT), "Shutdown", "stopped", "stopped"},
    {VERB(PAUSE), KIND(FAULT), "Pause", "paused", "paused"},
    {VERB(RESUME), KIND(REPAIR), "Resume", "resumed", "resumed"},
    {VERB(RESTART), KIND(REPAIR), "Restart", "restarted", "restarted"},
    {VERB(REMOVE), KIND(CHANGE), "Removal", "removed", "removed"},
};

struct phrase format_names_with_role(const struct tracker *t, node_set nodes)
{
    const char *role = roles_name(&t->nodes[set_next(nodes, 0)].roles);
    node_set alike = 0;
    FOR_NODES (node, t->all)
        if (strcmp(roles_name(&t->nodes[node].roles), role) == 0 ||
            strcmp(t->nodes[node].roles.fixed, role) == 0)
            alike |= node_bit(node);
    if (set_size(nodes) != 1 || !*role || alike == exposed_nodes(t))
        return phrase_names(t->timeline, nodes);
    const struct roles *roles = &t->nodes[set_next(nodes, 0)].roles;
    if (*t->role_names[set_next(nodes, 0)] && (!*roles->elected || t->members == nodes))
        return phrase_names(t->timeline, nodes);
    if (t->narrator->roles_are_names)
        return phrase_of("%s (%s)", NAMES(t, nodes), role);
    /* Find the other nodes with this role, to choose between "the" and "a". A paused leader does
     * not count, because it may already have been replaced. */
    node_set rivals = alike & ~nodes & ~(roles->leads ? t->paused : 0);
    bool unique = !rivals && (roles->leads || !*roles->elected);
    return phrase_of("%s, %s %s", NAMES(t, nodes),
                     unique                   ? "the"
                     : strchr("aeiou", *role) ? "an"
                                              : "a",
                     role);
}

static void mark_node_down(struct tracker *t, struct incident *x, uint32_t node)
{
    static const Orrery__IncidentBand__Style ended[] = {
        BAND(WAITING), BAND(PAUSED), BAND(SUSPECTING), BAND(LEADING), BAND(INFORMED)};
    struct tracked_node *n = &t->nodes[node];
    outage_end(t, &n->paused, NULL);
    outage_begin(t, &n->down, x);
    ledger_set_down(t, node, x);
    outcome_close(t, NULL, node_bit(node), ANY_SUBJECT);
    t->paused &= ~node_bit(node);
    t->down |= node_bit(node);
    n->n_commands = 0;
    roles_clear_elected(&n->roles);
    for (size_t i = 0; i < sizeof ended / sizeof *ended; i++)
        band_end_everywhere(t, node, ended[i]);
    band_set(x, node, BAND(DOWN), t->now.ns, 0, "");
    arrows_mark_receiver_down(t, node);
}

static void watch_outgoing_links(struct tracker *t, const struct incident *x, uint32_t node)
{
    FOR_NODES (peer, exposed_nodes(t) & ~node_bit(node))
        t->links[node][peer].watched_by = x->id;
}

static void apply_process_action(struct tracker *t, struct incident *x, uint32_t node)
{
    struct tracked_node *n = &t->nodes[node];
    if (x->verb == VERB(PAUSE)) {
        outage_begin(t, &n->paused, x);
        ledger_set(t, node, node, NODE_IS_PAUSED, 1, x);
        t->paused |= node_bit(node);
        band_set(x, node, BAND(PAUSED), t->now.ns, 0, "paused");
    } else if (x->verb == VERB(RESUME)) {
        outage_end(t, &n->paused, x);
        ledger_set(t, node, node, NODE_IS_PAUSED, 0, x);
        t->paused &= ~node_bit(node);
        band_end_everywhere(t, node, BAND(PAUSED));
        watch_outgoing_links(t, x, node);
    } else if (!n->down.active || n->down.repair) {
        mark_node_down(t, x, node);
    }
    if (x->verb == VERB(RESTART))
        n->down.repair = x->id; /* The outage ends when the new process is spawned. */
    if (x->verb == VERB(REMOVE)) {
        if (t->narrator->keeps_removed_nodes && t->edition >= EDITION_WITH_FOUNDERS &&
            (x->nodes & t->members & ~t->added) == node_bit(node))
            step_append(x->steps,
                        "The founding members are fixed, so a removed one counts as down.");
        t->all &= ~node_bit(node);
        t->members &= t->all;
        outages_discount_node(t, node);
        x->outages += n->down.fault == x->id; /* The removal itself is never repaired. */
    }
}

static node_set eligible_nodes(const struct tracker *t, Orrery__Command__VerbCase verb)
{
    if (verb == VERB(RESTART) || verb == VERB(REMOVE))
        return t->all;
    return verb == VERB(RESUME) ? t->paused : verb == VERB(PAUSE) ? tracker_running(t) : ~t->down;
}

/* Explains why no other node reacts to an action on an isolated node. */
static void note_isolation(const struct tracker *t, struct incident *x)
{
    const struct tracked_node *n = &t->nodes[set_next(x->nodes, 0)];
    node_set others = exposed_nodes(t) & ~t->down & ~x->nodes;
    if (set_size(x->nodes) == 1 && x->kind != KIND(CHANGE) && others &&
        !(others & ~(n->cut_to & n->cut_from)))
        step_append(x->steps, "%s was %s isolated, so no other node could see the change.",
                    NAMES(t, x->nodes), x->kind == KIND(REPAIR) ? "still" : "already");
}

void record_process_action(struct tracker *t, Orrery__Command__VerbCase verb, node_set named,
                           const char *actor)
{
    const struct process_verb *v = verbs, *end = verbs + sizeof verbs / sizeof *verbs;
    while (v < end && v->verb != verb)
        v++;
    if (v == end)
        return;
    node_set changed = named & eligible_nodes(t, verb), nodes = changed ? changed : named;
    bool crashes = verb == VERB(RESTART) && !(nodes & t->down);
    struct incident *x = action_open_incident(t, crashes ? KIND(FAULT) : v->kind, v->label, nodes);
    x->verb = verb;
    x->steps[0].mark = v->participle;
    step_say(x->steps, "%s %s %s.", actor, v->did,
             v->kind == KIND(REPAIR) && !crashes ? NAMES(t, nodes)
                                                 : format_names_with_role(t, nodes).text);
    outlook_set_headline(&x->outlook, "%s %s %s", NAMES(t, nodes), agree(nodes, "was", "were"),
                         v->participle);
    if (!changed) {
        action_report_no_effect(x, PHRASE("%s not %s.", agree(nodes, "It was", "They were"),
                                          verb == VERB(RESUME) ? "paused" : "running"));
        return;
    }
    FOR_NODES (node, nodes)
        apply_process_action(t, x, node);
    action_set_latest_and_notify(t, x);
    note_isolation(t, x);
}

void handle_breakpoint_halt(struct tracker *t, const struct entry *e)
{
    const Orrery__Halt *halt = tracker_unpack(t, &orrery__halt__descriptor, e->head.payload);
    if (!halt)
        return;
    Orrery__Command__VerbCase verb = strcmp(halt->action, "pause") == 0   ? VERB(PAUSE)
                                     : strcmp(halt->action, "power") == 0 ? VERB(POWER)
                                                                          : VERB(KILL);
    record_process_action(t, verb, node_bit(e->node),
                          t->automatic_breakpoint ? "A breakpoint" : "Your breakpoint");
}

static void record_unexpected_exit(struct tracker *t, const Orrery__Exit *exit)
{
    const Orrery__DiskFault *disk = &t->faults.disks[exit->node - 1];
    bool disk_failed = disk_fails(disk) && !exit->signal && exit->code;
    struct incident *x = incident_get(t, t->latest);
    node_set node = node_bit(exit->node);
    if (disk_failed) {
        /* After other actions, the shutdown needs its own incident in order to be displayed. */
        bool follows = x && (x->id == t->nodes[exit->node].disk.fault || step_find(x, "exit"));
        x = follows ? x : action_open_incident(t, KIND(FAULT), "Disk error", node);
        struct incident *restart = incident_get(t, t->nodes[exit->node].down.repair);
        if (restart && restart->id == t->latest && !follows) {
            restart->last_outlook.state = STATE(ENDED);
            outlook_set_headline(&restart->last_outlook, "%s was restarted, but then shut down",
                                 NAMES(t, node));
        }
        x->verb = VERB(DISK);
        x->nodes |= node;
        struct incident_step *s = step_add_reaction(x, "exit", t->now);
        s->nodes |= node;
        step_say(s, "%s shut down, because %s could not write to the disk.", NAMES(t, s->nodes),
                 agree(s->nodes, "it", "they"));
        outlook_set_headline(&x->outlook, "%s shut down after a disk error", NAMES(t, s->nodes));
    } else {
        x = action_open_incident(t, KIND(FAULT), exit->unseen ? "Lost contact" : "Crash", node);
        if (exit->unseen)
            step_say(x->steps, "Orrery lost contact with the machine that runs %s.",
                     NAMES(t, node));
        else
            step_say(x->steps, "The process of %s ended with %s %d, without a command from Orrery.",
                     NAMES(t, node), exit->signal ? "signal" : "exit code",
                     exit->signal ? exit->signal : exit->code);
        outlook_set_headline(&x->outlook, "%s %s", NAMES(t, node),
                             exit->unseen ? "became unreachable" : "stopped unexpectedly");
    }
    mark_node_down(t, x, exit->node);
    if (disk_failed)
        outcome_explain_event(t, causes_of_wait(t, WAIT(exit->node, node, t->now.ns)));
    action_set_latest_and_notify(t, x);
}

void handle_process_exit(struct tracker *t, const struct entry *e)
{
    const Orrery__Exit *exit = tracker_unpack(t, &orrery__exit__descriptor, e->head.payload);
    if (!exit || !set_has(t->all | t->down, exit->node))
        return;
    if (!set_has(t->down, exit->node))
        record_unexpected_exit(t, exit);
    requests_fail_pending(t, exit->node);
    struct incident *x = incident_get(t, t->nodes[exit->node].down.fault);
    if (!x || !exit->lost_bytes)
        return;
    struct incident_step *s = step_add_event(x, "unsynced", t->now);
    s->nodes |= node_bit(exit->node);
    s->total += exit->lost_bytes;
    step_say(s, "%s lost %s that had not been synced to the disk.", NAMES(t, s->nodes),
             COUNT(s->total, "byte", "bytes"));
}

void handle_process_spawn(struct tracker *t, uint32_t node)
{
    struct tracked_node *n = &t->nodes[node];
    bool is_new = !set_has(t->all, node);
    struct incident *x = incident_get(t, is_new ? t->adding : n->down.repair);
    faults_grow(&t->faults, node);
    if (is_new)
        inherit_link_faults(t, node);
    t->all |= node_bit(node);
    t->down &= ~node_bit(node);
    n->started_ns = t->now.ns;
    outage_end(t, &n->down, x);
    ledger_set(t, node, node, NODE_IS_DOWN, 0, x);
    band_end_everywhere(t, node, BAND(DOWN));
    if (!x)
        return;
    n->down.repair = x->id;
    n->down.to_ns = t->now.ns;
    x->steps[0].nodes = x->nodes |= node_bit(node);
    t->added |= is_new ? node_bit(node) : 0;
    if (is_new && !x->has_result)
        outlook_set_headline(&x->outlook, "%s %s added", NAMES(t, x->nodes),
                             agree(x->nodes, "was", "were"));
    watch_outgoing_links(t, x, node);
    if (t->narrator->spawned)
        t->narrator->spawned(t, x, node);
}
