/* Writes the sentences that `orrery why` shows for exits and commands. */
#include "timeline/why/why_internal.h"

#include "timeline/schema/text.h"

#include <inttypes.h>
#include <string.h>

bool why_describe_leadership(struct why_search *w, uint32_t node, uint64_t ns,
                             struct why_turn *turn)
{
    const struct state_change *was = landmarks_state_at(w->marks, node, ns ? ns - 1 : 0);
    if (!was || was->state != VIEW_IN_CHARGE)
        return false;
    if (was->term)
        why_format(turn->detail, sizeof turn->detail, "it was the leader in term %" PRIu64,
                   was->term);
    else
        why_format(turn->detail, sizeof turn->detail, "it was the leader");
    return true;
}

static void describe_last_words(const Orrery__Exit *x, struct why_turn *turn)
{
    struct buf words = {0};
    text_put(bytes_str(x->words[x->n_words - 1]), &words);
    why_format(turn->detail, sizeof turn->detail, "its last message was: %.*s", (int)words.len,
               (const char *)words.base);
    buf_free(&words);
}

Orrery__Command__VerbCase why_command_verb(struct timeline *t, uint64_t ordinal)
{
    struct entry e;
    Orrery__Operator *o = NULL;
    if (ordinal && timeline_get(t, ordinal, &e) && e.head.body == ORRERY__EVENT__BODY_OPERATOR)
        o = orrery__operator__unpack(NULL, e.head.payload.len, e.head.payload.base);
    Orrery__Command__VerbCase verb =
        o && o->command ? o->command->verb_case : ORRERY__COMMAND__VERB__NOT_SET;
    if (verb == ORRERY__COMMAND__VERB_BREAK &&
        o->command->break_->then == ORRERY__ACTION__ACTION_POWER)
        verb = ORRERY__COMMAND__VERB_POWER;
    orrery__operator__free_unpacked(o, NULL);
    return verb;
}

static void describe_exit(struct why_search *w, const struct entry *e, struct why_turn *turn)
{
    Orrery__Exit *x = orrery__exit__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!x)
        return;
    const char *name = why_node_name(w, x->node);
    const Orrery__Command__VerbCase verb = why_command_verb(w->t, e->cause);
    const bool lost_power = x->lost_bytes || verb == ORRERY__COMMAND__VERB_POWER;
    const bool stopped = x->agent_shutdown || verb == ORRERY__COMMAND__VERB_STOP;
    const char *did = x->unseen                              ? "became unreachable"
                      : verb == ORRERY__COMMAND__VERB_REMOVE ? "was removed"
                      : stopped                              ? "was stopped"
                      : lost_power                           ? "lost power"
                      : x->signal == 9                       ? "was killed"
                      : x->signal || x->code                 ? "crashed"
                                                             : "ended";
    why_format(turn->head, sizeof turn->head, "%s %s", name, did);
    why_format(turn->mark, sizeof turn->mark, "%s",
               lost_power          ? "power cut"
               : strrchr(did, ' ') ? strrchr(did, ' ') + 1
                                   : did);
    if (x->lost_bytes)
        why_format(turn->detail, sizeof turn->detail,
                   "%" PRIu64 " bytes of unsynced data were lost", x->lost_bytes);
    else if (x->agent_shutdown)
        why_format(turn->detail, sizeof turn->detail, "its agent was shut down");
    else if (x->unseen)
        why_format(turn->detail, sizeof turn->detail, "the connection to its agent was lost");
    else if (!why_describe_leadership(w, x->node, e->head.mono_ns, turn) && !x->because &&
             x->n_words)
        describe_last_words(x, turn);
    orrery__exit__free_unpacked(x, NULL);
}

static void copy_nodes(const uint32_t *nodes, size_t n, struct why_nodes *into)
{
    for (size_t i = 0; i < n && i < WHY_NODES_MAX; i++)
        into->all[i] = nodes[i];
    into->n = (uint32_t)n;
}

/* Returns what the command did to its nodes, such as "paused", and stores those nodes in `targets`.
 * Returns "" if no single word describes the command. */
static const char *command_participle(const Orrery__Command *c, struct why_nodes *targets,
                                      const char **mark)
{
    switch (c->verb_case) {
    case ORRERY__COMMAND__VERB_PAUSE:
        copy_nodes(c->pause->nodes, c->pause->n_nodes, targets);
        *mark = "paused";
        return "paused";
    case ORRERY__COMMAND__VERB_RESUME:
        copy_nodes(c->resume->nodes, c->resume->n_nodes, targets);
        *mark = "resumed";
        return "resumed";
    case ORRERY__COMMAND__VERB_KILL:
        copy_nodes(c->kill->nodes, c->kill->n_nodes, targets);
        *mark = "killed";
        return "killed";
    case ORRERY__COMMAND__VERB_REMOVE:
        copy_nodes(c->remove->nodes, c->remove->n_nodes, targets);
        *mark = "removed";
        return "removed";
    case ORRERY__COMMAND__VERB_RESTART:
        copy_nodes(c->restart->nodes, c->restart->n_nodes, targets);
        *mark = "started";
        return "restarted";
    case ORRERY__COMMAND__VERB_CUT:
        copy_nodes(c->cut->a, c->cut->n_a, targets);
        *mark = "cut";
        return "disconnected";
    case ORRERY__COMMAND__VERB_HEAL:
        copy_nodes(c->heal->nodes, c->heal->n_nodes, targets);
        *mark = "healed";
        return "reconnected";
    case ORRERY__COMMAND__VERB_LINK:
        targets->all[0] = c->link->from;
        targets->n = c->link->from > 0;
        *mark = c->link->cut ? "cut" : "bad link";
        return c->link->cut ? "disconnected" : "";
    case ORRERY__COMMAND__VERB_DISK:
        copy_nodes(c->disk->nodes, c->disk->n_nodes, targets);
        *mark = "disk";
        return c->disk->full                         ? "given a full disk"
               : c->disk->eio || c->disk->sync_fails ? "given a failing disk"
               : c->disk->corrupt                    ? "given a corrupt record"
               : c->disk->slow_ns                    ? "given a slow disk"
                                                     : "";
    default:
        *mark = "command";
        return "";
    }
}

/* Writes a sentence such as "The link between n5 and n1 lost messages". Returns false if the fault
 * isolates a node or has no description. */
static bool describe_link_fault(struct why_search *w, const Orrery__LinkFault *l,
                                struct why_turn *turn)
{
    bool cut = l->has_cut && l->cut;
    const char *did = cut                                           ? "were cut"
                      : l->has_loss && l->loss > 0                  ? "lost messages"
                      : l->delay_ns || l->jitter_ns || l->bandwidth ? "became slow"
                                                                    : NULL;
    if (did && l->only) {
        why_format(turn->head, sizeof turn->head, "%s messages were %s", l->only,
                   cut           ? "blocked"
                   : l->loss > 0 ? "dropped"
                                 : "delayed");
        return true;
    }
    if (!did || (cut && !l->to))
        return false;
    if (l->from && l->to)
        why_format(turn->head, sizeof turn->head,
                   l->one_way ? "The link from %s to %s %s" : "The link between %s and %s %s",
                   why_node_name(w, l->from), why_node_name(w, l->to), cut ? "was cut" : did);
    else if (l->to && l->one_way)
        why_format(turn->head, sizeof turn->head, "All links to %s %s", why_node_name(w, l->to),
                   did);
    else if (l->from || l->to)
        why_format(turn->head, sizeof turn->head, "The links of %s %s",
                   why_node_name(w, l->from ? l->from : l->to), did);
    else
        why_format(turn->head, sizeof turn->head, "All links %s", did);
    return true;
}

/* Names both sides, because each of them may still reach other nodes. */
static void describe_partition(struct why_search *w, const Orrery__Cut *cut, const char *names,
                               struct why_turn *turn)
{
    struct why_nodes side = {0};
    char others[WHY_HEAD_MAX] = "the clients";
    copy_nodes(cut->b, cut->n_b, &side);
    if (side.all[0] != ORRERY__LINK_END__CLIENTS)
        why_format_nodes(w, &side, 0, others, sizeof others);
    if (cut->one_way)
        why_format(turn->head, sizeof turn->head, "Messages from %s to %s were blocked", names,
                   others);
    else
        why_format(turn->head, sizeof turn->head, "%s %s disconnected from %s", names,
                   cut->n_a == 1 && strcmp(names, "you") != 0 ? "was" : "were", others);
}

static bool includes_all_nodes(const struct why_search *w, const struct why_nodes *targets)
{
    uint32_t all = 0;
    for (uint32_t lane = 1; lane < timeline_lanes(w->t); lane++)
        all += timeline_start(w->t, lane) != NULL;
    return targets->n == 0 || (targets->n > 1 && targets->n >= all);
}

/* Turns "database-ms=400" into "database to 400 ms". */
static void describe_setting(const char *setting, struct buf *into)
{
    size_t key = strcspn(setting, "=");
    const char *value = setting[key] ? setting + key + 1 : "";
    bool ms = key > 3 && strncmp(setting + key - 2, "ms", 2) == 0 && strchr("-_", setting[key - 3]);
    for (size_t i = 0; i < key - (ms ? 3 : 0); i++)
        text_put(bytes_of(strchr("-_", setting[i]) ? " " : setting + i, 1), into);
    buf_printf(into, " to ");
    text_put(bytes_str(value), into);
    buf_printf(into, "%s", ms ? " ms" : "");
}

/* Describes a `do` or `set` command by appending text such as ": burst 8" or " to set limit to 5".
 * Returns false for other commands. */
static bool describe_protocol_command(const Orrery__Command *c, struct why_nodes *targets,
                                      struct buf *into)
{
    if (c->verb_case == ORRERY__COMMAND__VERB_DO && c->do_->verb) {
        copy_nodes(c->do_->nodes, c->do_->n_nodes, targets);
        buf_printf(into, " to run \"");
        text_put(bytes_str(c->do_->verb), into);
        for (size_t i = 0; i < c->do_->n_words; i++) {
            buf_printf(into, " ");
            text_put(bytes_str(c->do_->words[i]), into);
        }
        buf_printf(into, "\"");
    } else if (c->verb_case == ORRERY__COMMAND__VERB_SET) {
        copy_nodes(c->set->nodes, c->set->n_nodes, targets);
        for (size_t i = 0; i < c->set->n_settings; i++) {
            buf_printf(into, i ? ", " : " to set ");
            describe_setting(c->set->settings[i], into);
        }
    }
    return into->len > 0;
}

static void describe_command(struct why_search *w, const struct entry *e, struct why_turn *turn)
{
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    struct why_nodes targets = {0};
    struct buf line = {0}, order = {0};
    const char *mark = "command",
               *did = o && o->command ? command_participle(o->command, &targets, &mark) : "";
    char names[80];
    if (o)
        text_put(bytes_str(o->line), &line);
    bool told = o && o->command && describe_protocol_command(o->command, &targets, &order);
    if (includes_all_nodes(w, &targets))
        why_format(names, sizeof names, "All nodes");
    else
        why_format_nodes(w, &targets, 0, names, sizeof names);
    const char *were = targets.n == 1 && strcmp(names, "you") != 0 ? "was" : "were";
    if (w->target.head.body == ORRERY__EVENT__BODY_EXIT && w->target.cause == e->ordinal)
        /* Quote the command line instead of its effect, because the exit being explained already
         * states the effect. */
        did = "";
    bool link = o && o->command && o->command->verb_case == ORRERY__COMMAND__VERB_LINK &&
                describe_link_fault(w, o->command->link, turn);
    if (link)
        did = "";
    else if (*did && o->command->verb_case == ORRERY__COMMAND__VERB_CUT)
        describe_partition(w, o->command->cut, names, turn);
    else if (*did)
        why_format(turn->head, sizeof turn->head, "%s %s %s", names, were, did);
    else if (told)
        why_format(turn->head, sizeof turn->head, "%s %s told%.*s", names, were, (int)order.len,
                   (const char *)order.base);
    else
        why_format(turn->head, sizeof turn->head, "This command was run: %.*s", (int)line.len,
                   (const char *)line.base);
    bool led =
        *did && targets.n == 1 && why_describe_leadership(w, targets.all[0], e->head.mono_ns, turn);
    if ((*did || link) && !led)
        why_format(turn->detail, sizeof turn->detail, "%.*s", (int)line.len,
                   (const char *)line.base);
    why_format(turn->mark, sizeof turn->mark, "%s", mark);
    if (targets.n == 1)
        turn->node = targets.all[0];
    buf_free(&line);
    buf_free(&order);
    if (o)
        orrery__operator__free_unpacked(o, NULL);
}

void why_describe_fault(struct why_search *w, const struct entry *e, struct why_turn *turn)
{
    if (e->head.body == ORRERY__EVENT__BODY_EXIT) {
        describe_exit(w, e, turn);
    } else if (e->head.body == ORRERY__EVENT__BODY_SPAWN) {
        why_format(turn->head, sizeof turn->head, "%s was restarted", why_node_name(w, turn->node));
        why_format(turn->mark, sizeof turn->mark, "started");
    } else if (e->head.body == ORRERY__EVENT__BODY_HALT) {
        why_format(turn->head, sizeof turn->head, "%s stopped at a breakpoint",
                   why_node_name(w, e->node));
        why_format(turn->mark, sizeof turn->mark, "breakpoint");
    } else {
        describe_command(w, e, turn);
    }
}
