/* Creates incidents for network partitions, degraded links and held messages. */
#include "incidents/internal.h"

#include "core/old_bugs.h"

#include <string.h>

struct change {
    struct tracker *t;
    struct incident *x;
    node_set repaired;    /* The nodes at either end of a repaired link. */
    node_set reconnected; /* The nodes at either end of a repaired link that had been cut. */
    node_set relieved;    /* The nodes that were the targets of the repaired faults. */
    bool delay_changed, eased;
};

static void update_outage(struct change *c, uint32_t from, uint32_t to, struct outage *o,
                          bool active)
{
    if (active) {
        outage_begin(c->t, o, c->x);
    } else if (o->active) {
        const struct incident *fault = incident_get(c->t, o->fault);
        if (fault && fault->hidden && o == &c->t->links[from][to].degraded) {
            outage_end(c->t, o, NULL); /* A sandbox's usual delay was never a fault. */
            return;
        }
        c->relieved |= fault ? fault->nodes & (node_bit(from) | node_bit(to)) : 0;
        c->reconnected |= o == &c->t->links[from][to].cut && to ? node_bit(from) | node_bit(to) : 0;
        outage_end(c->t, o, c->x);
        c->repaired |= node_bit(from) | node_bit(to);
    } else {
        return;
    }
    if (!c->x->hidden)
        c->t->links[from][to].watched_by = c->x->id;
}

/* Makes an earlier fault the cause of the outage again. Returns false if it has been discarded. */
static bool restore_outage(struct tracker *t, struct outage *o, uint32_t fault)
{
    struct incident *x = incident_get(t, fault);
    if (x) {
        outage_begin(t, o, x);
        x->repaired_by = 0;
        x->outlook.waiting[0] = 0;
        x->changed = true;
    }
    return x != NULL;
}

/* Copies the link's faults from the cluster's own rules, and returns them. */
static Orrery__LinkFault read_link(struct tracker *t, uint32_t from, uint32_t to)
{
    struct tracked_link *l = &t->links[from][to];
    Orrery__LinkFault f = to ? faults_between(&t->faults, from, to) : t->faults.ports[from - 1];
    l->delay_ns = f.delay_ns;
    l->jitter_ns = f.jitter_ns;
    l->loses = f.loss > 0;
    l->loses_all = f.loss >= 1;
    l->loses_most = f.loss >= 0.5;
    l->reorders = f.reorder > 0;
    l->throttles = f.bandwidth > 0;
    Orrery__LinkFault typed = faults_of_types(&t->faults, from, to, NULL);
    l->filters = typed.loss > 0 || typed.delay_ns || typed.duplicate > 0 || typed.reorder > 0;
    l->holds = false;
    for (size_t i = 0; i < t->faults.n_holds; i++)
        l->holds |= hold_concerns(&t->faults.holds[i], from, to ? to : ORRERY__LINK_END__CLIENTS);
    return f;
}

static bool is_degrading_fault(const Orrery__LinkFault *f)
{
    return f->delay_ns || f->jitter_ns || f->loss > 0 || f->duplicate > 0 || f->reorder > 0 ||
           f->bandwidth;
}

static uint32_t count_typed_periods(const struct tracker *t, uint32_t from, uint32_t to)
{
    const struct periods *link = ledger_periods(t, from, to);
    uint32_t n = 0;
    for (const struct period *p = link->all; p < link->all + link->n; p++)
        n += *p->scope && !p->repair;
    return n;
}

/* Updates the periods of one message type on a link. */
static void record_typed_fault(struct change *c, uint32_t from, uint32_t to, const char *type)
{
    const Orrery__LinkFault now = faults_of_types(&c->t->faults, from, to, type);
    const uint32_t before = count_typed_periods(c->t, from, to);
    ledger_set_scoped(c->t, from, to, LINK_LOSES_TYPES, type, now.loss, c->x);
    ledger_set_scoped(c->t, from, to, LINK_DELAYS_TYPES, type, (double)now.delay_ns, c->x);
    /* Duplication and reordering explain no delay or loss, so one period covers both. */
    ledger_set_scoped(c->t, from, to, LINK_DUPLICATES_TYPES, type, now.duplicate + now.reorder,
                      c->x);
    c->eased |= count_typed_periods(c->t, from, to) < before;
}

static uint32_t newest_typed_fault(const struct tracker *t, uint32_t from, uint32_t to)
{
    const struct periods *link = ledger_periods(t, from, to);
    uint32_t newest = 0;
    for (const struct period *p = link->all; p < link->all + link->n; p++)
        newest = *p->scope && !p->repair && p->incident > newest ? p->incident : newest;
    return newest;
}

/* Records which incident is behind each of the link's degradations, and returns the latest. */
static uint32_t assign_degradations(struct change *c, struct tracked_link *l,
                                    const Orrery__LinkFault *given, const Orrery__LinkFault *now,
                                    uint32_t typed_fault)
{
    const struct {
        bool given, active;
    } kinds[LINK_DEGRADATIONS] = {{given->has_delay_ns, l->delay_ns > 0},
                                  {given->has_jitter_ns, l->jitter_ns > 0},
                                  {given->has_loss, l->loses},
                                  {given->has_duplicate, now->duplicate > 0},
                                  {given->has_reorder, l->reorders},
                                  {given->has_bandwidth, l->throttles},
                                  {c->x->verb == VERB(HOLD) && c->x->kind == KIND(FAULT), l->holds},
                                  {false, l->filters}};
    uint32_t latest = 0;
    for (size_t i = 0; i < LINK_DEGRADATIONS; i++) {
        bool is_new = kinds[i].given && !given->only;
        c->eased |= l->degraded_by[i] && !kinds[i].active;
        l->degraded_by[i] = i == LINK_DEGRADATIONS - 1 ? typed_fault : l->degraded_by[i];
        l->degraded_by[i] = !kinds[i].active ? 0 : is_new ? c->x->id : l->degraded_by[i];
        latest = l->degraded_by[i] > latest ? l->degraded_by[i] : latest;
    }
    return latest;
}

static void update_link_degradation(struct change *c, uint32_t from, uint32_t to,
                                    const Orrery__LinkFault *given, const Orrery__LinkFault *now)
{
    struct tracked_link *l = &c->t->links[from][to];
    uint32_t cause = assign_degradations(c, l, given, now, newest_typed_fault(c->t, from, to));
    bool worsens = cause == c->x->id;
    uint64_t delay = l->loses || l->throttles || l->holds || l->filters
                         ? UINT64_MAX
                         : l->delay_ns + 3 * l->jitter_ns;
    /* The repair of a fault leaves a sandbox's usual delay in place. */
    bool is_usual = c->t->in_lab_sandbox && !worsens && !c->x->hidden && !l->delayed_by_fault &&
                    delay == l->delay_ns && delay <= MILLISECONDS(SETUP_DELAY_MS_MAX);
    bool degraded = (delay && !is_usual) || now->duplicate > 0 || l->reorders;
    /* A sandbox's setup may lift a fault for a moment and put it back. */
    bool restored = c->x->hidden && degraded && l->visible.active && l->visible.delay_ns == delay &&
                    restore_outage(c->t, &l->degraded, l->visible.fault);
    if (!restored && (worsens || !degraded)) {
        update_outage(c, from, to, &l->degraded, degraded);
    } else if (!c->x->hidden && cause < l->degraded.fault && incident_get(c->t, cause)) {
        update_outage(c, from, to, &l->degraded, false);
        (void)restore_outage(c->t, &l->degraded, cause);
    }
    if (degraded)
        l->degraded.delay_ns = delay;
    if (!c->x->hidden)
        l->visible = l->degraded;
    c->x->delays |= worsens && delay && !l->loses_all;
}

static void update_link(struct change *c, uint32_t from, uint32_t to, const Orrery__LinkFault *f)
{
    struct tracked_link *l = &c->t->links[from][to];
    c->delay_changed |= f->has_delay_ns && f->delay_ns != l->delay_ns;
    Orrery__LinkFault now = read_link(c->t, from, to);
    if (f->has_delay_ns && !f->only && !c->x->hidden)
        l->delayed_by_fault = f->delay_ns > 0;
    if ((now.cut || l->loses_all) != l->cut.active) {
        if (l->cut.active || !c->x->hidden || !restore_outage(c->t, &l->cut, l->visible_cut))
            update_outage(c, from, to, &l->cut, !l->cut.active);
        if (!c->x->hidden)
            l->visible_cut = l->cut.active ? l->cut.fault : 0;
        c->t->nodes[from].cut_to ^= node_bit(to);
        c->t->nodes[to].cut_from ^= node_bit(from);
    }
    if (f->only)
        record_typed_fault(c, from, to, f->only);
    update_link_degradation(c, from, to, f, &now);
    ledger_set(c->t, from, to, LINK_IS_CUT, l->cut.active, c->x);
    ledger_set(c->t, from, to, LINK_HOLDS, l->holds, c->x);
    ledger_set(c->t, from, to, LINK_LOSES, l->loses_all ? 0 : now.loss, c->x);
    ledger_set(c->t, from, to, LINK_JITTERS, (double)now.jitter_ns, c->x);
    ledger_set(c->t, from, to, LINK_THROTTLES, (double)now.bandwidth, c->x);
    /* The ledger lacks a sandbox's usual delay. */
    if ((f->has_delay_ns && !f->only) || !c->t->in_lab_sandbox)
        ledger_set(c->t, from, to, LINK_DELAYS, (double)now.delay_ns, c->x);
}

/* The fault keeps the blame that it has on the sender's older links. */
static void inherit_typed_fault(void *tracker, uint32_t sender, const Orrery__LinkFault *f)
{
    struct change c = {.t = tracker};
    FOR_NODES (peer, c.t->all & ~node_bit(sender)) {
        const struct periods *link = ledger_periods(c.t, sender, peer);
        for (const struct period *p = link->all; p < link->all + link->n; p++)
            if (strcmp(p->scope, f->only) == 0 && !p->repair && p->incident > incident_id(c.x))
                c.x = incident_get(c.t, p->incident);
    }
    if (c.x)
        update_link(&c, sender, f->to, f);
}

void inherit_link_faults(struct tracker *t, uint32_t added)
{
    if (!replays_bug(t->edition, BUG_ADDED_NODE_ESCAPES_TYPED_FAULT))
        faults_inherit(&t->faults, added, inherit_typed_fault, t);
    FOR_NODES (from, t->all) {
        Orrery__LinkFault now = read_link(t, from, added);
        struct change c = {.t = t, .x = incident_get(t, t->nodes[from].fault_on_all_links)};
        t->ever_degraded |= c.x != NULL;
        if (c.x)
            update_link(&c, from, added, &now);
    }
}

static node_set endpoint_nodes(const struct tracker *t, uint32_t node)
{
    return node ? node_bit(node) & t->all : exposed_nodes(t);
}

static void on_link_fault(void *ctx, uint32_t sender, const Orrery__LinkFault *f)
{
    struct change *c = ctx;
    if (!set_has(exposed_nodes(c->t), sender))
        return;
    if (f->to == ORRERY__LINK_END__CLIENTS)
        update_link(c, sender, 0, f);
    if (!f->to && (f->cut || is_degrading_fault(f)))
        c->t->nodes[sender].fault_on_all_links = c->x->id;
    FOR_NODES (to, endpoint_nodes(c->t, f->to) & ~node_bit(sender))
        update_link(c, sender, to, f);
}

static struct phrase format_endpoint(const struct tracker *t, uint32_t node)
{
    if (node == ORRERY__LINK_END__CLIENTS)
        return phrase_of("the clients");
    return phrase_of("%s", node ? timeline_lane(t->timeline, node) : "the other nodes");
}

static struct phrase format_link(const struct tracker *t, uint32_t from, uint32_t to, bool one_way)
{
    if (!from && !to)
        return phrase_of("between all nodes");
    return phrase_of("%s %s %s %s", one_way ? "from" : "between", format_endpoint(t, from).text,
                     one_way ? "to" : "and", format_endpoint(t, to).text);
}

/* Draws the learner's partition again after a sandbox's setup has put it back. */
static void resume_partition_bands(struct tracker *t, node_set nodes, node_set others)
{
    FOR_NODES (node, nodes) {
        struct incident *fault = incident_get(t, t->links[node][set_next(others, 0)].cut.fault);
        if (fault && fault->nodes == nodes)
            band_resume(fault, node, BAND(CUT_OFF), t->now.ns);
    }
}

/* Describes cutting the links between `a` and `b`, where an empty `b` means the clients. This is
 * labeled a partition only if no live node still connects the two sides. */
static void describe_partition(struct change *c, node_set a, node_set b, bool one_way,
                               const char *actor)
{
    struct tracker *t = c->t;
    struct incident *x = c->x;
    struct phrase others = b ? phrase_names(t->timeline, b) : phrase_of("the clients");
    node_set bridges = t->all & ~t->down & ~(a | b);
    bool splits = b && !(a & b) && !one_way && !(t->members ? bridges & t->members : bridges);
    x->verb = VERB(CUT);
    x->label = splits ? "Network partition" : "Link failure";
    x->nodes = b && !one_way && set_size(b) < set_size(a) ? b : a;
    x->steps[0].mark = "cut";
    x->splits = splits;
    if (one_way) {
        step_say(x->steps, "%s blocked the messages from %s to %s, in that direction only.", actor,
                 NAMES(t, a), others.text);
        outlook_set_headline(&x->outlook, "Messages from %s to %s were blocked", NAMES(t, a),
                             others.text);
    } else if (splits && (a | b) == exposed_nodes(t) && set_size(x->nodes) == 1) {
        step_say(x->steps, "%s isolated %s.", actor, format_names_with_role(t, x->nodes).text);
        outlook_set_headline(&x->outlook, "%s was isolated", NAMES(t, x->nodes));
    } else if (set_size(a) == 1 && set_size(b) <= 1) {
        step_say(x->steps, "%s cut the link between %s and %s.", actor, NAMES(t, a), others.text);
        outlook_set_headline(&x->outlook, "The link between %s and %s was cut", NAMES(t, a),
                             others.text);
    } else {
        step_say(x->steps, "%s cut %s off from %s.", actor, NAMES(t, a), others.text);
        outlook_set_headline(&x->outlook, "%s %s cut off from %s", NAMES(t, a),
                             agree(a, "was", "were"), others.text);
    }
    node_set stopped = a & tracker_running(t) ? b : a;
    if (stopped && !(stopped & tracker_running(t)))
        step_append(x->steps, "%s %s already %s, so the other nodes heard nothing from %s anyway.",
                    NAMES(t, stopped), agree(stopped, "was", "were"),
                    !(stopped & t->paused) ? "down"
                    : stopped & t->down    ? "down or paused"
                                           : "paused",
                    agree(stopped, "it", "them"));
    FOR_NODES (node, splits && x->outages ? x->nodes : 0)
        if (x->n_bands < INCIDENT_BANDS_MAX / 2)
            band_set(x, node, BAND(CUT_OFF), t->now.ns, 0, "");
    if (splits && x->hidden)
        resume_partition_bands(t, x->nodes, (a | b) & ~x->nodes);
}

static void note_bypass(struct incident *x, uint32_t to)
{
    if (to == ORRERY__LINK_END__CLIENTS && x->kind == KIND(FAULT))
        step_append(x->steps, "Requests that Orrery delivers directly do not use this link.");
}

static void apply_partition(struct change *c, const Orrery__Cut *m, const char *actor)
{
    if (m->n_a < NODE_SET_SIZE && m->n_b < NODE_SET_SIZE)
        faults_cut(&c->t->faults, m, on_link_fault, c);
    describe_partition(c, set_of(m->a, m->n_a) & exposed_nodes(c->t),
                       set_of(m->b, m->n_b) & exposed_nodes(c->t), m->one_way, actor);
    note_bypass(c->x, m->n_b ? m->b[0] : 0);
}

static void describe_link_fault(struct incident_step *s, const Orrery__LinkFault *f,
                                const char *actor, const char *path, bool has_usual_delay)
{
    if (f->cut)
        step_append(s, "%s blocked the messages %s.", actor, path);
    if (f->delay_ns && has_usual_delay)
        step_append(s, "%s set the delay %s to %s.", actor, path, DURATION(f->delay_ns));
    else if (f->delay_ns)
        step_append(s, "%s delayed the messages %s by %s.", actor, path, DURATION(f->delay_ns));
    if (!*s->sentence)
        step_say(s, "%s %s %s.", actor,
                 is_degrading_fault(f) ? "degraded the network"
                 : f->has_cut          ? "restored the connection"
                 : f->has_loss         ? "stopped the packet loss"
                 : f->has_delay_ns     ? "removed the added delay"
                                       : "removed a fault from the network",
                 path);
    if (f->jitter_ns)
        step_append(s, "The delay varies by about %s.", DURATION(f->jitter_ns));
    if (f->loss > 0)
        step_append(s, "The packet loss was set to %.3g%%.", 100 * f->loss);
    if (f->duplicate > 0)
        step_append(s, "About %.3g%% of the packets are duplicated.", 100 * f->duplicate);
    if (f->reorder > 0)
        step_append(s, "About %.3g%% of the packets are reordered.", 100 * f->reorder);
    if (f->bandwidth)
        step_append(s, "The bandwidth is %" PRIu64 " bytes per second.", f->bandwidth);
}

/* Lists every effect, as in "delayed by 2 s and dropped at a rate of 1%". */
static struct clause describe_typed_effects(const Orrery__LinkFault *f)
{
    struct clause effects[4], list = {""};
    size_t n = 0;
    if (f->cut)
        return clause_of("blocked");
    if (f->delay_ns || f->jitter_ns)
        effects[n++] = !f->jitter_ns ? clause_of("delayed by %s", DURATION(f->delay_ns))
                       : f->delay_ns ? clause_of("delayed by %s with %s of jitter",
                                                 DURATION(f->delay_ns), DURATION(f->jitter_ns))
                                     : clause_of("given %s of jitter", DURATION(f->jitter_ns));
    if (f->loss > 0)
        effects[n++] = clause_of("dropped at a rate of %.3g%%", 100 * f->loss);
    if (f->duplicate > 0)
        effects[n++] = clause_of("duplicated at a rate of %.3g%%", 100 * f->duplicate);
    if (f->reorder > 0)
        effects[n++] = clause_of("reordered at a rate of %.3g%%", 100 * f->reorder);
    for (size_t i = 0; i < n; i++)
        list = clause_of("%s%s%s", list.text,
                         !i          ? ""
                         : i + 1 < n ? ", "
                                     : " and ",
                         effects[i].text);
    return n ? list : clause_of("restored");
}

/* The connection survives a fault that affects only some message types, so it is no partition. */
static void describe_typed_fault(struct incident *x, const Orrery__LinkFault *f, const char *actor,
                                 const char *path)
{
    bool repairs = !f->cut && !is_degrading_fault(f);
    struct phrase types = phrase_untrusted(bytes_str(f->only), PHRASE_SIZE - 4);
    struct clause effect = describe_typed_effects(f);
    x->kind = repairs ? KIND(REPAIR) : KIND(FAULT);
    x->label = repairs ? "Network repair" : "Link fault";
    outlook_set_headline(&x->outlook, "%s messages %s were %s", types.text, path, effect.text);
    step_say(x->steps, "%s %s a fault for %s messages %s.", actor, repairs ? "removed" : "added",
             types.text, path);
    if (!repairs)
        step_append(x->steps, "Only those messages were %s.", effect.text);
}

static void apply_link_fault(struct change *c, const Orrery__LinkFault *f, const char *actor)
{
    struct incident *x = c->x;
    struct phrase path = format_link(c->t, f->from, f->to, f->one_way);
    bool slows = f->delay_ns || f->jitter_ns || f->bandwidth;
    faults_link(&c->t->faults, f, on_link_fault, c);
    node_set from = endpoint_nodes(c->t, f->from) & ~node_bit(f->to);
    node_set to = endpoint_nodes(c->t, f->to) & ~from;
    x->nodes = endpoint_nodes(c->t, f->from ? f->from : f->to);
    if (f->only) {
        describe_typed_fault(x, f, actor, path.text);
        return;
    }
    /* Describe `link --cut` as a network partition, because the web page uses that command to cut
     * links and isolate nodes. */
    if (f->cut && !is_degrading_fault(f) && from && to) {
        describe_partition(c, from, to, f->one_way, actor);
        return;
    }
    x->label = f->cut                         ? "Link failure"
               : f->loss > 0                  ? "Packet loss"
               : f->jitter_ns && !f->delay_ns ? "Jitter"
               : slows                        ? "Slow link"
                                              : "Link fault";
    x->loses_packets = !f->cut && f->loss > 0 && f->loss < 1;
    describe_link_fault(x->steps, f, actor, path.text, c->t->in_lab_sandbox);
    /* A repair names what it removed, because the link may have other faults. */
    outlook_set_headline(&x->outlook, "The network %s %s", path.text,
                         f->cut                  ? "was cut"
                         : f->loss > 0           ? "began to lose packets"
                         : slows                 ? "was slowed down"
                         : is_degrading_fault(f) ? "became unreliable"
                         : f->has_cut            ? "was reconnected"
                         : f->has_loss           ? "stopped losing packets"
                         : f->has_delay_ns       ? "no longer has the added delay"
                                                 : "had a fault removed");
    if (!f->cut && !is_degrading_fault(f)) {
        x->kind = KIND(REPAIR);
        x->label = "Network repair";
    }
    note_bypass(x, f->to);
}

static void hold_or_release_messages(struct change *c, const Orrery__Hold *m, const char *actor)
{
    struct tracker *t = c->t;
    struct phrase path = format_link(t, m->from, m->to, true);
    const char *done = m->off ? "released" : "held back";
    c->x->kind = m->off ? KIND(REPAIR) : KIND(FAULT);
    c->x->label = m->off ? "Release" : "Held messages";
    c->x->nodes = endpoint_nodes(t, m->from);
    step_say(c->x->steps, "%s %s the %s%smessages %s.", actor, done, m->only ? m->only : "",
             m->only ? " " : "", path.text);
    outlook_set_headline(&c->x->outlook, "%s %s were %s",
                         m->only ? PHRASE("%s messages", m->only) : "Messages", path.text, done);
    faults_hold(&t->faults, m);
    FOR_NODES (from, t->all) {
        if (!m->off && hold_concerns(m, from, 0))
            t->nodes[from].fault_on_all_links = c->x->id;
        for (uint32_t to = 0; to <= t->faults.nodes; to++)
            if (to != from && (!to || set_has(t->all, to)) &&
                hold_concerns(m, from, to ? to : ORRERY__LINK_END__CLIENTS))
                update_link(c, from, to, &(Orrery__LinkFault)ORRERY__LINK_FAULT__INIT);
    }
    note_bypass(c->x, m->to);
}

static void apply_heal(struct change *c, const Orrery__Heal *m, const char *actor)
{
    struct incident *x = c->x;
    node_set nodes = set_of(m->nodes, m->n_nodes);
    struct phrase what =
        nodes ? phrase_of("links of %s", NAMES(c->t, nodes)) : phrase_of("network");
    if (m->n_nodes < NODE_SET_SIZE)
        faults_heal(&c->t->faults, m, on_link_fault, c);
    x->kind = KIND(REPAIR);
    x->label = "Network repair";
    x->nodes = nodes ? nodes : c->repaired;
    x->steps[0].mark = "healed";
    step_say(x->steps, "%s healed the %s.", actor, what.text);
    outlook_set_headline(&x->outlook, "The %s %s healed", what.text, nodes ? "were" : "was");
}

/* A sandbox reapplies its usual delays whenever a dial moves. The requests that succeeded before
 * then are still evidence. */
static bool repeats_usual_delay(const struct change *c, const Orrery__LinkFault *f)
{
    return c->x->hidden && c->t->latest && !c->delay_changed && !f->has_cut && !f->has_loss &&
           !f->has_jitter_ns && !f->has_duplicate && !f->has_reorder && !f->has_bandwidth;
}

/* A user who heals an intact network probably expects the stopped nodes to come back. */
static const char *explain_needless_repair(const struct tracker *t, const struct incident *x)
{
    if (x->verb == VERB(HEAL) && (t->all & t->down))
        return "No link needed a repair. To bring back a node that is down, use \"restart\".";
    if (x->verb == VERB(HEAL) && (t->all & t->paused))
        return "No link needed a repair. To bring back a node that is paused, use \"resume\".";
    return "There was nothing to repair.";
}

void handle_network_command(struct tracker *t, const Orrery__Operator *o, const char *actor)
{
    const Orrery__Command *command = o->command;
    struct incident *x = action_open_incident(t, KIND(FAULT), "", 0);
    struct change c = {.t = t, .x = x};
    x->verb = command->verb_case;
    if (x->verb == VERB(CUT))
        apply_partition(&c, command->cut, actor);
    else if (x->verb == VERB(LINK))
        apply_link_fault(&c, command->link, actor);
    else if (x->verb == VERB(HOLD))
        hold_or_release_messages(&c, command->hold, actor);
    else
        apply_heal(&c, command->heal, actor);
    x->steps[0].nodes = x->nodes & c.relieved ? x->nodes & c.relieved : x->nodes;
    FOR_NODES (node, c.reconnected)
        band_end_everywhere(t, node, BAND(CUT_OFF));
    if (x->verb == VERB(LINK) && repeats_usual_delay(&c, command->link))
        return;
    /* A lab's sandbox resets its links before an attempt, which makes earlier evidence obsolete. */
    bool resets_links = t->in_lab_sandbox && o->automatic && x->verb == VERB(LINK) &&
                        (x->hidden || x->kind == KIND(FAULT) || c.delay_changed);
    if (!x->outages && !x->periods && !c.repaired && !c.eased && !resets_links)
        action_report_no_effect(x, x->kind == KIND(REPAIR)
                                       ? explain_needless_repair(t, x)
                                       : "No additional messages were affected.");
    else if (x->verb == VERB(LINK) && !command->link->cut && !c.reconnected)
        action_note_degradation(t, x);
    else
        action_set_latest_and_notify(t, x);
}
