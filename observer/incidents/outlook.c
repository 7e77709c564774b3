/* Computes an incident's current status, and suggests what the user could do next. */
#include "incidents/internal.h"

#include "cluster/units.h"
#include "timeline/program_names.h"

#include <string.h>

enum { USUAL_ACTIONS = 2 }; /* More repairs are offered only if all of them would help. */

/* A later fault on the same link or disk takes over the outage, but not the blame. */
static bool is_blamed(const struct tracker *t, const struct incident *x)
{
    for (size_t i = 0; x->periods && i < t->outcomes.n_open; i++)
        if (causes_contain(&t->outcomes.open[i].causes, x->id))
            return true;
    return false;
}

bool incident_is_current(const struct tracker *t, const struct incident *x)
{
    bool removed = x->nodes && !(x->nodes & t->all);
    return x->id == t->latest || ((x->outages > 0 || is_blamed(t, x)) && !removed);
}

bool incident_is_request_after_action(const struct tracker *t, const struct incident *x)
{
    return x->kind == KIND(REQUEST) && !x->background && t->latest && x->id > t->latest;
}

Orrery__Incident__State state_when_working(const struct incident *x)
{
    if (x->kind == KIND(CHANGE))
        return STATE(DONE);
    if (x->outages && x->outlook.state == STATE(DETECTED))
        return STATE(DETECTED);
    bool recovered = x->kind == KIND(REPAIR) || x->outlook.state == STATE(RECOVERED);
    return recovered ? STATE(RECOVERED) : STATE(TOLERATED);
}

static const char *action_noun(const struct incident *x)
{
    return x->kind == KIND(FAULT) ? "fault" : x->kind == KIND(REPAIR) ? "repair" : "change";
}

void outlook_explain_silence(const struct tracker *t, const struct incident *x, struct outlook *o,
                             const char *because)
{
    if (x->id != t->latest || x->kind == KIND(CHANGE) || incident_has_reaction(x))
        return;
    outlook_append(o, "No %snode has reacted to this %s%s%s.",
                   x->verb == VERB(RESTART) || x->verb == VERB(RESUME) ? "other " : "",
                   action_noun(x), because ? ", because " : " yet", because ? because : "");
}

void outlook_append_requests(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    uint64_t succeeded = t->requests.succeeded - x->requests_before.succeeded;
    uint64_t failed = t->requests.failed - x->requests_before.failed;
    if (succeeded || failed)
        outlook_append(o, "Since this %s, %s succeeded and %s failed%s.", action_noun(x),
                       COUNT(succeeded, "client request has", "client requests have"),
                       failed ? COUNT(failed, "has", "have") : "none has",
                       failed ? " or gone unanswered" : "");
    if (failed && x->kind == KIND(REPAIR))
        outlook_append(o, "A failed request may have been sent before the repair.");
}

static void compute_generic_outlook(const struct tracker *t, const struct incident *x,
                                    struct outlook *o)
{
    node_set running = tracker_running(t), stopped = t->all & ~running;
    bool served = t->requests.succeeded > x->requests_before.succeeded;
    bool failed = requests_failed_since(t, x);
    if (o->state == STATE(UNFOLDING) && served && !failed)
        o->state = state_when_working(x);
    else if (o->state == STATE(UNFOLDING) && !x->outages)
        o->state = STATE(DONE);
    if (stopped)
        outlook_say(o, o->state, "%s %s not running.", NAMES(t, stopped),
                    agree(stopped, "is", "are"));
    else
        outlook_say(o, o->state, "Every node is running.");
    /* Omit the request counts while the user is looking for a hidden bug, because a reply with a
     * wrong value would count as a success. */
    if (!t->hides_bug)
        outlook_append_requests(t, x, o);
}

static void suggest_node_command(const struct tracker *t, struct outlook *o, node_set nodes,
                                 const char *label, const char *verb, const char *flags)
{
    uint32_t list[NODE_SET_SIZE];
    size_t n = 0;
    struct buf internal = {0}, line = {0};
    if (!nodes)
        return;
    FOR_NODES (node, nodes)
        list[n++] = node;
    node_list_print(list, n, &internal);
    buf_append(&internal, bytes_of("", 1));
    timeline_rename_nodes(t->timeline, (const char *)internal.base, &line);
    buf_free(&internal);
    if (line.len < PHRASE_SIZE / 2)
        outlook_suggest(o, PHRASE("%s %s", label, NAMES(t, nodes)),
                        PHRASE("%s %.*s%s", verb, (int)line.len, (const char *)line.base, flags));
    buf_free(&line);
}

static node_set node_if_affected(const struct outage *o, const struct incident *x, uint32_t node)
{
    return o->active && o->fault == x->id && !o->repair ? node_bit(node) : 0;
}

static void suggest_repair(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    node_set down = 0, paused = 0, disks = 0, clocks = 0;
    if (!x || !(x->outages || x->periods) || x->hidden ||
        run_tests_program(timeline_info(t->timeline)))
        return;
    FOR_NODES (node, x->nodes & t->all) {
        down |= node_if_affected(&t->nodes[node].down, x, node);
        if (x->verb == VERB(DISK)) /* The node's exit may have an incident of its own. */
            down |= node_bit(node) & t->down;
        paused |= node_if_affected(&t->nodes[node].paused, x, node);
        const struct periods *own = ledger_periods(t, node, node);
        for (const struct period *p = own->all; p < own->all + own->n; p++)
            if (p->incident == x->id && !p->repair && p->kind >= DISK_IS_SLOW)
                disks |= node_bit(node);
        clocks |= node_if_affected(&t->nodes[node].clock, x, node);
    }
    suggest_node_command(t, o, disks, "Repair the disk of", "disk", " --repair");
    suggest_node_command(t, o, down, "Restart", "restart", "");
    suggest_node_command(t, o, paused, "Resume", "resume", "");
    suggest_node_command(t, o, clocks, "Correct the clock of", "clock", " --skew 0s --drift 0");
    /* `heal` would also remove the delays that belong to a lab's sandbox. */
    if (x->verb == VERB(CUT) || (x->verb == VERB(LINK) && !t->in_lab_sandbox))
        outlook_suggest(o, "Heal the network",
                        t->in_lab_sandbox ? "link all all --no-cut" : "heal");
    if (x->verb == VERB(HOLD))
        outlook_suggest(o, "Release the messages", "hold --off");
}

static bool is_unresolved(const struct outlook *o)
{
    return o->state == STATE(UNFOLDING) || o->state == STATE(BLOCKED) ||
           o->state == STATE(UNTESTED) || o->state == STATE(DEGRADED);
}

static struct outlook past_outlook(const struct incident *x)
{
    struct outlook o = x->has_last_outlook ? x->last_outlook : x->outlook;
    bool is_action = x->kind == KIND(FAULT) || x->kind == KIND(REPAIR) || x->kind == KIND(CHANGE);
    memcpy(o.waiting, x->outlook.waiting, sizeof o.waiting);
    o.n_actions = 0;
    bool misjudged = x->was_decisive && o.state == STATE(TOLERATED);
    if (misjudged) /* The saved headline may say that the system kept working. */
        memcpy(o.headline, x->outlook.headline, sizeof o.headline);
    if (is_action && (is_unresolved(&o) || misjudged))
        o.state = STATE(ENDED);
    return o;
}

static void compute_outlook(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    o->claims = t->claims;
    o->n_claims = 0;
    o->waiting[0] = 0;
    if (t->narrator->model)
        o->state = STATE(DONE);
    else if (!((t->members ? t->members : t->all) & tracker_running(t)))
        CLAIM(t, x, o, OP(REQUEST), VERDICT(BLOCKED), t->members ? t->members : t->all,
              tracker_running(t) ? "no server is running" : "no node is running");
    else if (t->narrator->outlook && !t->hides_bug)
        /* Let the protocol's narrator describe the status. Narrators assume a correct protocol, so
         * they are not used while the user is looking for a hidden bug. */
        t->narrator->outlook(t, x, o);
    else
        compute_generic_outlook(t, x, o);
    if (o->state == STATE(TOLERATED) && (x->caused_failure || requests_failed_since(t, x)))
        o->state = STATE(DEGRADED);
}

/* A node that a disk error has shut down stays down after the disk's repair. */
static void describe_lasting_fault(const struct tracker *t, const struct incident *x,
                                   struct outlook *o)
{
    bool repaired = x->verb == VERB(DISK);
    node_set down = x->nodes & t->all & t->down;
    FOR_NODES (node, x->nodes & t->all)
        repaired &= !t->nodes[node].disk.active;
    if (repaired && down)
        outlook_say(o, o->state, "%s %s down.", NAMES(t, down), agree(down, "is", "are"));
    else
        outlook_say(o, o->state, "This fault is still in effect.");
}

/* Appends notes about earlier faults, degraded links and lost events, which the protocol's own
 * status text does not cover. */
static void add_caveats(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    bool degraded = false;
    for (size_t i = 0; i < t->n_incidents; i++)
        degraded |= t->incidents[i]->outages && t->incidents[i]->delays && !t->incidents[i]->hidden;
    if (o->state == STATE(BLOCKED) && x->blocked_before && x->kind == KIND(FAULT) &&
        !t->in_lab_sandbox)
        outlook_append(o, "Some work was already blocked before this fault.");
    if (o->state == STATE(BLOCKED) && x->kind == KIND(REPAIR) &&
        x->outlook.state == STATE(RECOVERED))
        outlook_set_headline(o, "%s, but some work is still blocked", x->outlook.headline);
    if (degraded && !o->n_claims && !t->scripted && o->state != STATE(UNFOLDING) &&
        (x->delays || o->state != STATE(BLOCKED)))
        outlook_append(o, "Late or lost messages can still cause timeouts.");
    if (t->events_missing_ns > x->root.ns)
        outlook_append(o, "Some events were lost, so this account may be incomplete.");
}

static void suggest_repairs_for_all_faults(const struct tracker *t, struct outlook *o)
{
    for (size_t i = t->n_incidents; i-- > 0 && o->n_actions < USUAL_ACTIONS;)
        if (t->incidents[i]->outages)
            suggest_repair(t, t->incidents[i], o);
}

/* Offers to repair the faults that make requests fail, and returns whether there are any. */
static bool suggest_helpful_repairs(const struct tracker *t, struct outlook *o)
{
    struct causes causes = condition_causes(&t->condition, SEVERITY_OF(FAILED));
    for (size_t i = causes.n; i-- > 0;)
        suggest_repair(t, incident_get(t, causes.all[i].incident), o);
    for (size_t i = 0; i < causes.n_redundant; i++)
        suggest_repair(t, incident_get(t, causes.redundant[i]), o);
    return causes.n > 0;
}

struct outlook outlook_of_cluster(const struct tracker *t, const struct incident *x)
{
    struct outlook o = x->outlook;
    compute_outlook(t, x, &o);
    return o;
}

/* Returns a request's status. During a fault, it includes the cluster's status, because the
 * request replaces the fault's explanation on screen. */
static struct outlook request_outlook(const struct tracker *t, const struct incident *x)
{
    const struct incident *latest = incident_get(t, t->latest);
    struct outlook o = past_outlook(x);
    if (!latest || o.state == STATE(DONE) || x->declined)
        return o;
    struct outlook cluster = outlook_of_cluster(t, latest);
    if ((cluster.state == STATE(BLOCKED) || latest->outages) && !*o.waiting)
        outlook_append(&o, "%s", cluster.waiting);
    if (!suggest_helpful_repairs(t, &o))
        suggest_repairs_for_all_faults(t, &o);
    return o;
}

/* A fault that the system has survived keeps that outcome, unless work fails without a later fault.
 */
static bool keeps_outcome(const struct tracker *t, const struct incident *x,
                          Orrery__Incident__State state)
{
    const struct condition *c = &t->condition;
    for (const struct problem *p = c->problems; p < c->problems + c->n; p++)
        if (p->type->severity >= SEVERITY_OF(FAILED) && causes_end_with(&p->causes, x->id))
            return false;
    return x->id != t->latest &&
           (state == STATE(RECOVERED) || state == STATE(TOLERATED) || state == STATE(DETECTED));
}

/* A fault gets the cluster's verdict only if it is one of the causes. */
static Orrery__Incident__State state_of_fault(const struct tracker *t, const struct incident *x,
                                              Orrery__Incident__State state)
{
    const struct condition *c = &t->condition;
    struct causes stalling = condition_causes(c, SEVERITY_OF(BLOCKED));
    struct causes failing = condition_causes(c, SEVERITY_OF(FAILED));
    /* The exit after a disk error can have an incident of its own. */
    uint32_t id =
        x->verb == VERB(DISK) && !x->periods ? t->nodes[set_next(x->nodes, 0)].disk_error : x->id;
    if (causes_contain(&c->blockers, id))
        return STATE(BLOCKED);
    if (causes_contain(&stalling, id) || (causes_contain(&failing, id) && x->id != t->latest))
        return STATE(DEGRADED);
    if (causes_contain(&failing, id))
        return state;
    if (state == STATE(BLOCKED) && (c->blockers.n || x->blocked_before))
        return STATE(ENDED);
    return failing.n && (state == STATE(DEGRADED) || (stalling.n && state == STATE(UNFOLDING)))
               ? STATE(ENDED)
               : state;
}

/* The work that such a setting has blocked may need some time to resume. */
static bool replaces_harmful_setting(const struct tracker *t, const struct incident *x)
{
    if (x->verb != VERB(SET) || condition_causes(&t->condition, SEVERITY_OF(FAILED)).n)
        return false;
    for (size_t i = 0; i < t->n_incidents; i++)
        if (t->incidents[i]->caused_failure && settings_replaced_by(t, t->incidents[i], x))
            return true;
    return false;
}

struct outlook outlook_now(const struct tracker *t, const struct incident *x)
{
    if (incident_is_request_after_action(t, x))
        return request_outlook(t, x);
    if (!incident_is_current(t, x))
        return past_outlook(x);
    struct outlook o = x->id == t->latest ? x->outlook : past_outlook(x);
    bool has_repairs = x->id == t->latest && suggest_helpful_repairs(t, &o);
    if (!has_repairs)
        suggest_repair(t, x, &o);
    if (x->id == t->latest) {
        compute_outlook(t, x, &o);
        add_caveats(t, x, &o);
        if (!has_repairs)
            suggest_repairs_for_all_faults(t, &o);
    } else {
        describe_lasting_fault(t, x, &o);
    }
    if (x->kind == KIND(FAULT) && !t->hides_bug && !keeps_outcome(t, x, o.state))
        o.state = state_of_fault(t, x, o.state);
    if (o.state == STATE(BLOCKED) && replaces_harmful_setting(t, x))
        o.state = STATE(UNFOLDING);
    return o;
}

struct outlook outlook_save(const struct tracker *t, struct incident *x)
{
    struct outlook o = outlook_of_cluster(t, x);
    x->last_outlook = o;
    x->has_last_outlook = x->changed = true;
    return o;
}
