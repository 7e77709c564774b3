/* From a line to what happens: expanded, checked, completed, told to the timeline, then done. */
#include "session/session_internal.h"

#include "base/check.h"
#include "base/errors.h"
#include "base/must.h"
#include "cluster/aliases.h"
#include "cluster/break_words.h"
#include "cluster/command.h"
#include "cluster/verbs.h"
#include "cluster/wrap.h"
#include "registry/preset.h"
#include "session/by_role.h"
#include "timeline/pattern/message_kinds.h"
#include "timeline/pattern/pattern.h"
#include "timeline/program_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { WORDS_A_LINE_MAX = 128 };

struct why {
    char *text;
    size_t size;
};

/* "deliver e1323": the message that this event sent. */
static bool deliver_of(struct session *s, const char **words, int *n, char from[16], char event[32],
                       const struct why *why)
{
    uint64_t ordinal;
    struct entry e;
    if (*n < 2 || strcmp(words[0], "deliver") != 0 || words[1][0] != 'e' ||
        !whole_parse(words[1] + 1, &ordinal) || *n + 2 >= WORDS_A_LINE_MAX)
        return true;
    if (!timeline_get(s->timeline, ordinal, &e)) {
        snprintf(why->text, why->size, "there is no event e%llu, or it is no longer in memory",
                 (unsigned long long)ordinal);
        return false;
    }
    if (e.head.body != ORRERY__EVENT__BODY_SEND) {
        snprintf(why->text, why->size,
                 wrap_format("e%llu is not a send event; 'orrery status' lists the held messages"),
                 (unsigned long long)ordinal);
        return false;
    }
    snprintf(from, 16, "n%u", e.node);
    snprintf(event, 32, "--event=%llu", (unsigned long long)e.head.seq);
    memmove(words + 3, words + 2, (size_t)(*n - 2) * sizeof *words);
    words[1] = from;
    words[2] = event;
    ++*n;
    return true;
}

/* Finds the nodes that the words of one line stand for. */
struct lookup {
    struct session *session;
    const char *const *words;
    size_t n_words;
    uint32_t chosen[WORDS_A_LINE_MAX]; /* The nodes that "random" has stood for so far. */
    size_t n_chosen;
};

static bool find_role(void *ctx, const char *role, struct node_list *into, char *why,
                      size_t why_size)
{
    Orrery__Status *status = session_status(ctx);
    bool found = nodes_by_role(status, role, into, why, why_size);
    orrery__status__free_unpacked(status, NULL);
    return found;
}

static void append_nodes(struct node_list *list, const uint32_t *nodes, size_t n)
{
    list->nodes = must_grow(list->nodes, list->n, list->n + n + 1, sizeof *list->nodes);
    memcpy(list->nodes + list->n, nodes, n * sizeof *nodes);
    list->n += n;
}

/* Lists the nodes that the line names otherwise, so that `link leader random` joins two nodes. */
static struct node_list nodes_already_named(const struct lookup *l)
{
    const struct role_finder roles = {find_role, l->session};
    struct node_list taken = {0}, named;
    size_t end = verb_first_data_word(l->words, l->n_words);
    char why[200];
    append_nodes(&taken, l->chosen, l->n_chosen);
    for (size_t i = 1; i < end && i < l->n_words && strncmp(l->words[i], "--", 2) != 0; i++) {
        char *copy = must_copy(l->words[i]);
        for (char *rest = copy; rest;)
            if (node_words_parse(strsep(&rest, ",/"), &roles, &named, why, sizeof why)) {
                append_nodes(&taken, named.nodes, named.n);
                node_list_free(&named);
            }
        free(copy);
    }
    return taken;
}

static bool find_role_or_random(void *ctx, const char *role, struct node_list *into, char *why,
                                size_t why_size)
{
    struct lookup *l = ctx;
    if (strcmp(role, "random") != 0)
        return find_role(l->session, role, into, why, why_size);
    struct node_list taken = nodes_already_named(l);
    bool found = random_node_choose(l->session, l->words[0], &taken, into, why, why_size);
    if (found && l->n_chosen < WORDS_A_LINE_MAX)
        l->chosen[l->n_chosen++] = into->nodes[0];
    node_list_free(&taken);
    return found;
}

static Orrery__Command *parse_line(struct session *s, const char *line, uint64_t *duration_ns,
                                   const struct why *why)
{
    struct buf memory = {0};
    const char *words[WORDS_A_LINE_MAX];
    char from[16], event[32];
    Orrery__Command *command = NULL;
    int n = words_split(line, &memory, words, WORDS_A_LINE_MAX);
    if (n < 0) {
        snprintf(why->text, why->size, "the command has an unclosed quote or too many arguments");
    } else if (deliver_of(s, words, &n, from, event, why)) {
        struct lookup lookup = {.session = s, .words = words, .n_words = (size_t)n};
        const struct role_finder roles = {find_role_or_random, &lookup};
        command = command_parse_timed(words, (size_t)n, &roles, duration_ns, why->text, why->size);
    }
    buf_free(&memory);
    return command;
}

bool act_has_same_verb(struct session *s, const char *line, const Orrery__Command *command)
{
    char text[200];
    uint64_t duration_ns;
    Orrery__Command *parsed = parse_line(s, line, &duration_ns, &(struct why){text, sizeof text});
    bool same = parsed && command && parsed->verb_case == command->verb_case;
    orrery__command__free_unpacked(parsed, NULL);
    return same;
}

/* Parses a line in which the user calls the nodes by their program's names. */
static Orrery__Command *parse_program_line(struct session *s, const char *line,
                                           uint64_t *duration_ns, const struct why *why)
{
    struct buf memory = {0}, word = {0}, internal = {0};
    const char *words[WORDS_A_LINE_MAX];
    int n = words_split(line, &memory, words, WORDS_A_LINE_MAX);
    /* The arguments of a request reach the program unchanged. */
    bool is_request = n > 0 && strcmp(command_original(words[0]), "ask") == 0;
    for (int i = 0; i < n; i++) {
        buf_clear(&word);
        timeline_use_internal_names(s->timeline, words[i], &word);
        buf_append(&word, bytes_of("", 1));
        word_quote(is_request && i > 1 ? words[i] : (const char *)word.base, &internal);
        buf_append(&internal, bytes_of(i + 1 < n ? " " : "", 1));
    }
    Orrery__Command *command =
        parse_line(s, n > 0 ? (const char *)internal.base : line, duration_ns, why);
    buf_free(&memory);
    buf_free(&word);
    buf_free(&internal);
    return command;
}

/* A command that came as a message is put through its line: what the parser refuses is refused. */
static Orrery__Command *parse(struct session *s, const char *line, const Orrery__Command *command,
                              uint64_t *duration_ns, const struct why *why)
{
    if (!command)
        return parse_line(s, line, duration_ns, why);
    struct buf printed = {0};
    command_print(command, &printed);
    buf_append(&printed, bytes_of("", 1));
    Orrery__Command *again =
        parse_line(s, line && *line ? line : (const char *)printed.base, duration_ns, why);
    buf_free(&printed);
    if (again && again->verb_case == ORRERY__COMMAND__VERB_DO &&
        command->verb_case == ORRERY__COMMAND__VERB_DO) { /* No line has the number. */
        again->do_->has_number = command->do_->has_number;
        again->do_->number = command->do_->number;
    }
    return again;
}

/* A start of the nodes, if one will do for all of them. */
static const Orrery__Start *start_of_all(struct session *s, const Orrery__Break *b,
                                         const struct why *why)
{
    const Orrery__Start *start = NULL;
    for (size_t i = 0; i < b->n_nodes; i++) {
        const Orrery__Start *one = timeline_start(s->timeline, b->nodes[i]);
        if (start && one && !pattern_same_kind(start, one)) {
            snprintf(
                why->text, why->size,
                "n%u and n%u belong to different groups; set a separate breakpoint for each group",
                start->node, one->node);
            return NULL;
        }
        start = start ? start : one;
    }
    if (!start)
        snprintf(why->text, why->size, "the nodes have not started yet; try again in a moment");
    return start;
}

static bool compile(struct session *s, Orrery__Break *b, const struct why *why)
{
    struct buf packed = {0};
    const Orrery__Start *start = start_of_all(s, b, why);
    if (!start)
        return false;
    if (!pattern_compile(b->pattern, timeline_schema(s->timeline), start, &packed, why->text,
                         why->size)) {
        buf_free(&packed);
        return false;
    }
    b->has_compiled = 1;
    b->compiled.data = malloc(packed.len + 1);
    CHECK(b->compiled.data);
    if (packed.len)
        memcpy(b->compiled.data, packed.base, packed.len);
    b->compiled.len = packed.len;
    buf_free(&packed);
    return true;
}

/* Returns the protocol that the command changes on its i-th node, or "". */
static const char *protocol_set(struct session *s, const Orrery__Set *set, size_t i)
{
    const Orrery__Start *start = timeline_start(s->timeline, set->nodes[i] ? set->nodes[i] : 1);
    uint32_t instance = set->instance ? set->instance : 1;
    return start && instance <= start->n_instances ? start->instances[instance - 1]->protocol : "";
}

/* `all` includes a sandbox's clients, whose settings differ from those of its servers. */
static void name_refusing_node(struct session *s, const Orrery__Set *set, size_t refusing,
                               const struct why *why)
{
    const char *protocol = protocol_set(s, set, refusing);
    for (size_t i = 0; *protocol && i < set->n_nodes; i++) {
        const char *other = protocol_set(s, set, i);
        if (!*other || strcmp(other, protocol) == 0)
            continue;
        char *reason = must_copy(why->text);
        snprintf(why->text, why->size,
                 "n%u runs %s and n%u runs %s, so name only the nodes that have this setting. On "
                 "n%u, %s",
                 set->nodes[i], other, set->nodes[refusing], protocol, set->nodes[refusing],
                 reason);
        free(reason);
        return;
    }
}

/* A node only warns of settings that it cannot use, so that is found out before it is told. */
static bool settings_known(struct session *s, const Orrery__Set *set, const struct why *why)
{
    for (size_t i = 0; i < set->n_nodes; i++) {
        const Orrery__Start *start = timeline_start(s->timeline, set->nodes[i]);
        if (start && !settings_fit(s, start, set, why->text, why->size)) {
            name_refusing_node(s, set, i, why);
            return false;
        }
    }
    return true;
}

/* Replaces aliases by the names that nodes know. The first node's protocol decides. */
static void use_original_keys(struct session *s, Orrery__Set *set)
{
    for (size_t i = 0; i < set->n_settings; i++) {
        char *typed = set->settings[i];
        set->settings[i] = setting_original(protocol_set(s, set, 0), typed);
        free(typed);
    }
}

static bool order_among(const Orrery__Instance *i, const char *verb, const struct why *why)
{
    struct buf known = {0};
    for (size_t k = 0; k < i->n_orders; k++) {
        if (strcasecmp(i->orders[k], verb) == 0) {
            buf_free(&known);
            return true;
        }
        buf_printf(&known, "%s%s", k ? ", " : "", i->orders[k]);
    }
    if (i->n_orders)
        snprintf(why->text, why->size, "%s has no command '%s'; its commands are: %.*s",
                 i->protocol, verb, (int)known.len, (const char *)known.base);
    else
        snprintf(why->text, why->size, wrap_format("%s has no commands for 'orrery do'"),
                 i->protocol);
    buf_free(&known);
    return false;
}

/* A protocol that does not know an order passes over it, so that is said before it is told. */
static bool order_known(struct session *s, const Orrery__Do *order, const struct why *why)
{
    uint32_t number = order->instance ? order->instance : 1;
    for (size_t i = 0; i < order->n_nodes; i++) {
        const Orrery__Start *start = timeline_start(s->timeline, order->nodes[i]);
        const Orrery__Instance *instance = NULL;
        for (size_t k = 0; start && k < start->n_instances; k++)
            if (start->instances[k]->number == number)
                instance = start->instances[k];
        if (start && !instance) {
            snprintf(why->text, why->size, "n%u has no protocol instance %u", order->nodes[i],
                     number);
            return false;
        }
        if (instance && !order_among(instance, order->verb, why))
            return false;
    }
    return true;
}

/* Those that are given become the names that nodes know. */
static bool kinds_known(struct session *s, char **only, const struct why *why)
{
    uint32_t n = s->cluster->ops->nodes(s->cluster);
    const Orrery__Start **starts = must_alloc(n, sizeof(const Orrery__Start *));
    size_t known = 0;
    for (uint32_t i = 1; i <= n; i++)
        if ((starts[known] = timeline_start(s->timeline, i)))
            known++;
    struct buf kinds = {0};
    bool ok = message_kinds_parse(*only, timeline_schema(s->timeline), starts, known, &kinds,
                                  why->text, why->size);
    if (ok) {
        buf_append(&kinds, bytes_of("", 1));
        free(*only);
        *only = must_copy((const char *)kinds.base);
    }
    buf_free(&kinds);
    free(starts);
    return ok;
}

static bool link_can_filter(const Orrery__LinkFault *link, const struct why *why)
{
    bool clients = link->from == ORRERY__LINK_END__CLIENTS || link->to == ORRERY__LINK_END__CLIENTS;
    if (clients || link->bandwidth)
        snprintf(why->text, why->size, "--only does not work with %s",
                 clients ? "clients, because their replies have no message type"
                         : "--bandwidth, which all messages of a link share");
    return !clients && !link->bandwidth;
}

/* What the user left open, so that the line alone repeats it. */
static bool complete(struct session *s, Orrery__Command *c, const struct why *why)
{
    if (c->verb_case == ORRERY__COMMAND__VERB_POWER && c->power->seed == 0) {
        c->power->has_seed = 1;
        c->power->seed = 1 + (uint32_t)random_below(&s->power_seeds, 999999);
        if (c->power->lose == ORRERY__LOSE__LOSE_ALL)
            c->power->has_seed = 0; /* Decides nothing. */
    }
    if (c->verb_case == ORRERY__COMMAND__VERB_PACE)
        return clients_allow(s, c->pace, why->text, why->size);
    if (c->verb_case == ORRERY__COMMAND__VERB_HOLD && c->hold->only)
        return kinds_known(s, &c->hold->only, why);
    if (c->verb_case == ORRERY__COMMAND__VERB_LINK && c->link->only)
        return link_can_filter(c->link, why) && kinds_known(s, &c->link->only, why);
    /* A real node's receipt can get lost, so the number ties it to its command. The simulator
     * adds none, because a number would change the hash of a link's events. */
    if (c->verb_case == ORRERY__COMMAND__VERB_DO && !c->do_->number && !s->options.simulated) {
        c->do_->has_number = 1;
        c->do_->number = s->commands + 1;
    }
    if (c->verb_case == ORRERY__COMMAND__VERB_DO)
        return order_known(s, c->do_, why);
    if (c->verb_case == ORRERY__COMMAND__VERB_TRAFFIC)
        return automatic_allows_traffic(s, why->text, why->size);
    if (c->verb_case == ORRERY__COMMAND__VERB_SET)
        return settings_known(s, c->set, why);
    if (c->verb_case != ORRERY__COMMAND__VERB_BREAK || c->break_->clear)
        return true;
    if (!compile(s, c->break_, why))
        return false;
    c->break_->has_id = 1;
    c->break_->id = ++s->next_break;
    return true;
}

bool act_suits_protocol(struct session *s, Orrery__Command *command, char *why, size_t why_size)
{
    if (command->verb_case == ORRERY__COMMAND__VERB_SET)
        use_original_keys(s, command->set);
    return complete(s, command, &(struct why){why, why_size});
}

uint64_t session_commands(const struct session *s)
{
    return s->commands;
}

/* What was due before a command happens before it, also where the command comes at the instant of
 * another one: so that it can be given again at its time, and finds the same. */
void session_flush_events(struct session *s)
{
    if (s->options.simulated)
        cluster_sim_run(s->cluster, cluster_now(s->cluster));
}

/* `origin` says who gave the command. */
static uint64_t tell_timeline(struct session *s, const char *line, Orrery__Command *command,
                              const Orrery__Operator *origin)
{
    uint64_t mono;
    int64_t wall;
    size_t n;
    const uint32_t *nodes = command_nodes(command, &n);
    Orrery__Operator operator= ORRERY__OPERATOR__INIT;
    operator.line =(char *)(uintptr_t) line;
    operator.nodes =(uint32_t *)(uintptr_t) nodes;
    operator.n_nodes = n;
    operator.command = command;
    operator.automatic = origin->automatic;
    operator.in_attempt = origin->in_attempt;
    operator.by_author = origin->by_author;
    Orrery__Event event = ORRERY__EVENT__INIT;
    event.body_case = ORRERY__EVENT__BODY_OPERATOR;
    event.operator_ = &operator;
    s->cluster->ops->now(s->cluster, &mono, &wall);
    s->commands++;
    return timeline_operator(s->timeline, mono, wall, &event);
}

static int carry_out(struct session *s, const Orrery__Command *command, uint64_t seq, char *why,
                     size_t why_size)
{
    if (command->verb_case == ORRERY__COMMAND__VERB_TRAFFIC)
        return automatic_switch_traffic(s, command, seq, why, why_size);
    if (command->verb_case == ORRERY__COMMAND__VERB_ASK && s->program_nodes)
        return program_send_request(s, command->ask, seq, why, why_size);
    int error = s->cluster->ops->command(s->cluster, command, seq, why, why_size);
    if (!error && command->verb_case == ORRERY__COMMAND__VERB_SET)
        settings_remember(s, command->set);
    return error;
}

/* Refuses to add more nodes than fit in memory, or more servers than their protocol supports. */
static bool has_room(const struct session *s, const Orrery__Command *command, char *why,
                     size_t why_size)
{
    if (command->verb_case != ORRERY__COMMAND__VERB_ADD)
        return true;
    const struct cluster *c = s->cluster;
    const char *servers = c->ops->group(c, 0);
    uint64_t nodes = command->add->has_count ? command->add->count : 1;
    if (!limits_allow_nodes(s, c->ops->nodes(c) + nodes, why, why_size))
        return false;
    if (command->add->group && strcmp(command->add->group, servers) != 0)
        return true;
    struct cluster_node node;
    for (uint32_t i = 1; i <= c->ops->nodes(c); i++)
        nodes += c->ops->node(c, i, &node) && strcmp(node.group, servers) == 0;
    char protocol[sizeof s->protocol];
    (void)snprintf(protocol, sizeof protocol, "%.*s", (int)strcspn(s->protocol, "+"), s->protocol);
    return preset_allows_nodes(protocol, nodes, why, why_size);
}

struct breakpoint_search {
    const Orrery__Break *wanted;
    uint32_t node; /* A node on which the same breakpoint is pending, or 0. */
};

static void find_breakpoint(void *arg, uint32_t node, const char *words, const char *label)
{
    struct breakpoint_search *search = arg;
    const char *at = strncmp(words, "break ", 6) == 0 ? strstr(words, " at ") : NULL;
    struct buf wanted = {0};
    (void)label;
    break_words(search->wanted, &wanted);
    for (size_t i = 0; at && i < search->wanted->n_nodes; i++)
        if (search->wanted->nodes[i] == node && bytes_equal(bytes_str(at), buf_bytes(&wanted)))
            search->node = node;
    buf_free(&wanted);
}

/* A second copy of a breakpoint would stay pending, and kill the node again after its restart. */
static bool repeats_breakpoint(struct session *s, const Orrery__Command *c, const struct why *why)
{
    if (c->verb_case != ORRERY__COMMAND__VERB_BREAK || c->break_->clear || !s->cluster->ops->faults)
        return false;
    struct breakpoint_search search = {c->break_, 0};
    s->cluster->ops->faults(s->cluster, find_breakpoint, &search);
    if (search.node)
        snprintf(why->text, why->size,
                 "this breakpoint is already set on n%u; 'break n%u --clear' removes it",
                 search.node, search.node);
    return search.node != 0;
}

static bool has_message_types(const Orrery__Command *c)
{
    return (c->verb_case == ORRERY__COMMAND__VERB_HOLD && c->hold->only) ||
           (c->verb_case == ORRERY__COMMAND__VERB_LINK && c->link->only);
}

/* Repeats the command as it was carried out, under the documented names. A partition is recorded as
 * `cut` and a disk's repair as `--well`, but only a user who typed those is answered with them. */
static void confirm(const char *typed, const char *recorded, uint64_t duration_ns,
                    const char *remark, const struct why *why)
{
    struct buf line = {0};
    const char *well = strncmp(recorded, "disk ", 5) == 0 ? strstr(recorded, " --well") : NULL;
    if (strncmp(recorded, "cut ", 4) == 0 && !(typed && strncmp(typed, "cut ", 4) == 0))
        buf_printf(&line, "partition%s", recorded + strlen("cut"));
    else if (well && !(typed && strstr(typed, " --well")))
        buf_printf(&line, "%.*s --repair%s", (int)(well - recorded), recorded,
                   well + strlen(" --well"));
    else
        buf_printf(&line, "%s", recorded);
    if (duration_ns) {
        buf_printf(&line, " --for ");
        duration_line((int64_t)duration_ns, &line);
    }
    snprintf(why->text, why->size, "%.*s%s", (int)line.len, (const char *)line.base, remark);
    buf_free(&line);
}

static bool is_any_node_down(const struct session *s)
{
    struct cluster *c = s->cluster;
    struct cluster_node n;
    for (uint32_t i = 1; i <= c->ops->nodes(c); i++)
        if (c->ops->node(c, i, &n) && n.state > NODE_PAUSED && n.state != NODE_REMOVED)
            return true;
    return false;
}

enum giver { BY_SCRIPT, BY_ATTEMPT, BY_VIEWER };

/* `note` is appended to the line of an automatic command. It is NULL for a user's command. */
static int act(struct session *s, const char *line, const Orrery__Command *given, const char *note,
               enum giver giver, uint64_t *seq, char *why, size_t why_size)
{
    const struct why sentence = {why, why_size};
    struct buf printed = {0};
    char remark[200] = "";
    int error = ERROR_REFUSED;
    if (s->ending) {
        snprintf(why, why_size, "the run is ending");
        return ERROR_REFUSED;
    }
    if (s->options.replay) {
        snprintf(why, why_size, "%s", recorded_refusal);
        return ERROR_REFUSED;
    }
    /* `do` addresses the clients and the services, so it has no use for the program's names. */
    bool own_names = s->program_nodes && !note && line && *line && strncmp(line, "do ", 3) != 0;
    uint64_t duration_ns = 0;
    Orrery__Command *command = own_names ? parse_program_line(s, line, &duration_ns, &sentence)
                                         : parse(s, line, given, &duration_ns, &sentence);
    const char *traffic_line = command ? automatic_traffic_line(s, command) : NULL;
    if (traffic_line) {
        orrery__command__free_unpacked(command, NULL);
        command = parse(s, traffic_line, NULL, &duration_ns, &sentence);
    }
    if (!command)
        return ERROR_MALFORMED;
    if (command->verb_case == ORRERY__COMMAND__VERB_SET)
        use_original_keys(s, command->set);
    command_print(command, &printed);
    program_expand_all_nodes(s, command);
    cluster_expand(s->cluster, command);
    /* A trial of `orrery sim` records even the commands that do not apply, so its script does too.
     */
    bool repeats_trial = s->player && s->options.world && giver == BY_SCRIPT;
    if (program_allows_command(s, command, why, why_size) && has_room(s, command, why, why_size) &&
        (repeats_trial || cluster_check(s->cluster, command, why, why_size) == 0) &&
        !(giver == BY_VIEWER && repeats_breakpoint(s, command, &sentence)) &&
        complete(s, command, &sentence)) {
        if (has_message_types(command))
            snprintf(remark, sizeof remark, "%s", why);
        if (command->verb_case == ORRERY__COMMAND__VERB_HEAL && is_any_node_down(s))
            (void)snprintf(remark, sizeof remark,
                           " (this repairs only links; 'restart' brings back a node that is down)");
        if (command->verb_case == ORRERY__COMMAND__VERB_POWER ||
            command->verb_case == ORRERY__COMMAND__VERB_HOLD) {
            buf_clear(&printed);
            command_print(command, &printed);
        }
        buf_append(&printed, bytes_str(note ? note : program_hold_warning(s, command)));
        buf_append(&printed, bytes_of("", 1));
        if (!note && s->options.shows_traffic) /* The user's own experiment begins. */
            s->options.shows_traffic = s->automatic.traffic = false;
        session_flush_events(s);
        *seq = tell_timeline(
            s, (const char *)printed.base, command,
            &(Orrery__Operator){.automatic = note != NULL, .in_attempt = giver == BY_ATTEMPT});
        error = carry_out(s, command, *seq, why, why_size);
    }
    if (error == 0) {
        timed_pauses_update(s, command, duration_ns);
        confirm(line, (const char *)printed.base, duration_ns, remark, &sentence);
    }
    if (error == 0 && command->verb_case == ORRERY__COMMAND__VERB_SET && command->set->n_nodes)
        settings_append_notes(s, protocol_set(s, command->set, 0), command->set, why, why_size);
    program_rename_nodes(s, why, why_size);
    if (error == 0 && s->options.acted)
        s->options.acted(s->options.ctx, command);
    buf_free(&printed);
    orrery__command__free_unpacked(command, NULL);
    return error;
}

int session_act(struct session *s, const char *line, const Orrery__Command *command, uint64_t *seq,
                char *why, size_t why_size)
{
    return act(s, line, command, NULL, BY_SCRIPT, seq, why, why_size);
}

int act_for_viewer(struct session *s, const Orrery__Act *wanted, uint64_t *seq, char *why,
                   size_t why_size)
{
    return act(s, wanted->line, wanted->command, NULL, BY_VIEWER, seq, why, why_size);
}

void act_again(struct session *s, const Orrery__Operator *done)
{
    char why[200]; /* What was refused then is refused again. */
    session_flush_events(s);
    uint64_t seq = tell_timeline(s, done->line, done->command, done);
    (void)carry_out(s, done->command, seq, why, sizeof why);
    if (done->command->verb_case == ORRERY__COMMAND__VERB_BREAK &&
        done->command->break_->id > s->next_break)
        s->next_break = done->command->break_->id;
}

int act_by_itself(struct session *s, const char *line, const char *note, char *why, size_t why_size)
{
    uint64_t seq;
    return act(s, line, NULL, note, BY_SCRIPT, &seq, why, why_size);
}

int session_act_in_attempt(struct session *s, const char *line, char *why, size_t why_size)
{
    uint64_t seq;
    return act(s, line, NULL, "", BY_ATTEMPT, &seq, why, why_size);
}

int session_act_automatically(struct session *s, const char *line, char *why, size_t why_size)
{
    return act_by_itself(s, line, "", why, why_size);
}
