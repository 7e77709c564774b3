/* Watches a sandbox's events for the learner's own commands. A command counts the same whether it
 * came from a node's menu or from a terminal. */
#include "lab/sandbox/sandbox_internal.h"

#include "timeline/view/view.h"

#include <stdio.h>
#include <string.h>

static void report_faults(struct lab_engine *e, uint64_t ns)
{
    sandbox_publish_faults(e);
    sandbox_note_conditions(e, ns);
    e->sandbox->changed = e->dirty = true;
}

/* NODE stands for any word, and `leader` for the node that was the leader just before `ns`. */
static bool word_matches(const struct lab_engine *e, struct bytes word, struct bytes wanted,
                         uint64_t ns)
{
    if (!bytes_equal(wanted, bytes_str("leader")))
        return bytes_equal(wanted, word) || bytes_equal(wanted, bytes_str("NODE"));
    for (uint32_t node = 1; node <= e->sandbox->faults.links.nodes; node++)
        if (bytes_equal(word, bytes_str(PHRASE("n%u", node))))
            return timeline_view_state_at(e->options.view, node, ns - 1) == VIEW_IN_CHARGE;
    return false;
}

static struct bytes take_word(const char **at)
{
    struct bytes word = bytes_of(*at, strcspn(*at, " "));
    *at += word.len + strspn(*at + word.len, " ");
    return word;
}

size_t sandbox_equivalent_action(const struct lab_engine *e, const char *line, uint64_t ns)
{
    const Orrery__Sandbox *file = e->sandbox->file;
    for (size_t i = 0; i < file->n_actions; i++)
        for (size_t k = 0; k < file->actions[i]->n_same_as; k++) {
            const char *rest = line, *pattern = file->actions[i]->same_as[k];
            bool matches = true;
            while (matches && *pattern)
                matches = word_matches(e, take_word(&rest), take_word(&pattern), ns);
            if (matches)
                return i;
        }
    return file->n_actions;
}

/* `printed` is in the standard form, but a lab may spell the same command in another way. */
static bool is_same_command(const char *line, const char *printed)
{
    Orrery__Command *command = sandbox_parse_command(line);
    if (!command)
        return false;
    struct buf standard = {0};
    sandbox_print_command(command, &standard);
    bool same = strcmp((const char *)standard.base, printed) == 0;
    buf_free(&standard);
    orrery__command__free_unpacked(command, NULL);
    return same;
}

bool sandbox_awaits(const struct sandbox_run *s, const char *line)
{
    if (s->state->phase != PHASE(RUNNING) || s->superseded)
        return false;
    for (size_t i = 0; i < s->plan.n_steps; i++)
        for (size_t k = 0; k < s->plan.steps[i]->n_learner_does; k++)
            if (is_same_command(s->plan.steps[i]->learner_does[k], line))
                return true;
    return false;
}

/* Moves the dial whose choice consists of this command. Returns false if there is none. */
static bool move_switch(struct lab_engine *e, const char *line)
{
    struct sandbox_run *s = e->sandbox;
    for (size_t i = 0; i < s->file->n_dials; i++) {
        const Orrery__HandsOn control = sandbox_dial_control(s->file->dials[i]);
        for (size_t k = 0; k < control.n_choices; k++) {
            const Orrery__HandsOnChoice *choice = control.choices[k];
            if (choice == s->chosen.dials[i].choice || choice->n_do_ != 1 ||
                !is_same_command(choice->do_[0], line))
                continue;
            (void)control_value_at(&control, k, &s->chosen.dials[i]);
            s->applied.dials[i] = s->chosen.dials[i]; /* A restart must not be repeated. */
            sandbox_note_moved_dial(e);
            s->state->deferred &= !sandbox_awaits(s, line);
            return true;
        }
    }
    return false;
}

/* Starts the action whose first step is this command. Returns false if there is none. */
static bool start_by_hand(struct lab_engine *e, const char *line, const struct entry *entry)
{
    struct sandbox_run *s = e->sandbox;
    size_t action = sandbox_equivalent_action(e, line, entry->head.mono_ns);
    bool interferes = s->shape == SHAPE_RECOVERY && s->state->phase == PHASE(RUNNING) &&
                      s->applied.action == action && s->plan.steps[0]->n_do_ > 0;
    if (action == s->file->n_actions || interferes)
        return false;
    /* Repeating an action by hand skips its `restore`, so the learner has left these nodes down. */
    if (s->applied.action == action && s->plan.n_restore)
        FOR_NODES (node, s->exited)
            if (node <= s->faults.links.nodes)
                s->faults.nodes[node] |= OWN_DOWN;
    s->chosen.action = action;
    sandbox_start_attempt(e);
    s->by_hand.ordinal = entry->ordinal;
    s->by_hand.ns = entry->head.mono_ns;
    return true;
}

/* A race's attempt sends requests, which the learner has not asked for by injecting a fault. A
 * headless run has no button to press, so it shows the effect of each fault in --try. */
static bool waits_for_button(const struct lab_engine *e)
{
    return e->sandbox->shape == SHAPE_RACE && !e->options.headless &&
           !e->sandbox->file->faults_start_race;
}

/* Treats a command as the sandbox's own if one of its controls does the same. */
static bool adopt_command(struct lab_engine *e, const Orrery__Command *command,
                          const struct entry *entry)
{
    struct sandbox_run *s = e->sandbox;
    if (s->shape == SHAPE_PLAIN || s->state->phase == PHASE(PREPARING))
        return false;
    struct buf line = {0};
    sandbox_print_command(command, &line);
    bool moved = move_switch(e, (const char *)line.base);
    bool started = start_by_hand(e, (const char *)line.base, entry);
    bool awaited = sandbox_awaits(s, (const char *)line.base);
    buf_free(&line);
    if (!moved && !started)
        return false;
    if (!started && !awaited && !waits_for_button(e))
        sandbox_repeat_attempt(e);
    if (command->verb_case == VERB(HEAL))
        link_layers_record_own(&s->faults.links, command);
    (void)link_layers_record_usual(&s->faults.links, command);
    (void)own_faults_record_superseded(&s->faults, command);
    s->layers_moved = true;
    report_faults(e, entry->head.mono_ns);
    return true;
}

/* In some shapes, a fault, a repair or a setting acts like a dial. */
static bool repeats_attempt(const struct sandbox_run *s, const Orrery__Command *c)
{
    return s->shape != SHAPE_PLAIN && s->shape != SHAPE_RECOVERY &&
           s->repeatable < s->file->n_actions && c->verb_case != VERB(DO) &&
           c->verb_case != VERB(ASK);
}

static void note_own_command(struct lab_engine *e, const Orrery__Command *command, uint64_t ns)
{
    struct sandbox_run *s = e->sandbox;
    Orrery__SandboxState *state = s->state;
    node_set restarted = command->verb_case == VERB(RESTART)
                             ? set_of(command->restart->nodes, command->restart->n_nodes)
                             : 0;
    bool recovers = s->shape == SHAPE_RECOVERY && restarted && !(restarted & ~s->exited);
    /* A command that repeats the attempt is no part of the running one. */
    bool repeats = repeats_attempt(s, command) && !waits_for_button(e);
    /* Otherwise, a partition's switch would cut the repaired links again. */
    if (s->shape != SHAPE_PLAIN && link_layers_lifts_usual_cut(&s->faults.links, command))
        recovers = move_switch(e, "link all all --no-cut");
    own_faults_record(&s->faults, e->lab, command);
    sandbox_publish_faults(e);
    state->command_ns = (double)ns;
    if (!state->current)
        s->restarted |= restarted;
    else if (!repeats && !recovers)
        state->current->disturbed = true;
    if (!state->current || !repeats)
        sandbox_note_conditions(e, ns);
    if (state->holds)
        state->since_ns = (double)ns;
    state->holds = false;
    s->changed = s->layers_moved = e->dirty = true;
    if (repeats)
        sandbox_repeat_attempt(e);
}

static void note_process(struct sandbox_run *s, const struct entry *entry)
{
    const struct bytes payload = entry->head.payload;
    if (entry->head.body == ORRERY__EVENT__BODY_EXIT) {
        Orrery__Exit *ended = orrery__exit__unpack(NULL, payload.len, payload.base);
        s->exited |= ended ? set_of(&ended->node, 1) : 0;
        orrery__exit__free_unpacked(ended, NULL);
    } else if (entry->head.body == ORRERY__EVENT__BODY_SPAWN) {
        Orrery__Spawn *spawn = orrery__spawn__unpack(NULL, payload.len, payload.base);
        s->exited &= ~(spawn ? set_of(&spawn->node, 1) : 0);
        orrery__spawn__free_unpacked(spawn, NULL);
    }
}

static void note_refusal(struct lab_engine *e, const struct entry *entry)
{
    char why[REJECTION_MAX];
    if (engine_read_rejection(e, entry, why))
        (void)snprintf(e->sandbox->failure, sizeof e->sandbox->failure,
                       "The request was refused: %s.", why);
}

static void note_halt(struct lab_engine *e, const struct entry *entry)
{
    Orrery__Halt *halt =
        orrery__halt__unpack(NULL, entry->head.payload.len, entry->head.payload.base);
    if (halt && own_faults_record_halt(&e->sandbox->faults, entry->node,
                                       strcmp(halt->action, "pause") == 0))
        report_faults(e, entry->head.mono_ns);
    orrery__halt__free_unpacked(halt, NULL);
}

void sandbox_entry(struct lab_engine *e, const struct entry *entry)
{
    struct sandbox_run *s = e->sandbox;
    note_process(s, entry);
    if (entry->head.body == ORRERY__EVENT__BODY_HALT)
        note_halt(e, entry);
    if (entry->node && entry->head.body == ORRERY__EVENT__BODY_TRACE &&
        s->state->phase == PHASE(RUNNING) && (double)entry->head.mono_ns > s->state->since_ns - 1)
        note_refusal(e, entry);
    if (entry->node || entry->head.body != ORRERY__EVENT__BODY_OPERATOR)
        return;
    Orrery__Operator *o =
        orrery__operator__unpack(NULL, entry->head.payload.len, entry->head.payload.base);
    if (o && o->command) {
        uint64_t position = ++s->commands_seen;
        bool own = s->issued[position % ISSUED_MAX] != position && !o->automatic &&
                   o->command->verb_case != VERB(PACE);
        if (own && !adopt_command(e, o->command, entry))
            note_own_command(e, o->command, entry->head.mono_ns);
        else if (!own && own_faults_record_superseded(&s->faults, o->command))
            report_faults(e, entry->head.mono_ns);
    }
    orrery__operator__free_unpacked(o, NULL);
}
