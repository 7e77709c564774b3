#include "cli/labs/lab_printer.h"

#include "base/bytes.h"
#include "base/must.h"
#include "cli/labs/task_text.h"
#include "cluster/wrap.h"
#include "lab/catalog/chapter.h"
#include "lab/catalog/labs.h"
#include "lab/engine/engine.h"
#include "lab/file/groups.h"
#include "lab/file/message.h"
#include "lab/file/sandbox_plan.h"
#include "lab/text/caption.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void lab_printer_init(struct lab_printer *t, const Orrery__Lab *lab,
                      void (*say)(void *ctx, const char *line), void *ctx)
{
    *t = (struct lab_printer){.lab = lab, .say = say, .ctx = ctx};
    t->beats = must_alloc(lab->n_beats + 1, sizeof *t->beats);
    t->answers = must_alloc(lab->n_exercises, sizeof *t->answers);
}

void lab_printer_free(struct lab_printer *t)
{
    free(t->beats);
    free(t->answers);
    orrery__task_state__free_unpacked(t->task, NULL);
    *t = (struct lab_printer){0};
}

/* Prints the line, and clears the caller's buffer. */
static void put_line(struct lab_printer *t, struct buf *text)
{
    buf_append(text, bytes_of("", 1));
    if (t->pane)
        buf_printf(&t->pane->text, "%s\n", (const char *)text->base);
    else
        t->say(t->ctx, (const char *)text->base);
    buf_clear(text);
}

static void write_title(const Orrery__Lab *lab, uint32_t i, struct buf *into)
{
    if (i < lab->n_beats)
        buf_printf(into, "%u/%zu ", i + 1, lab->n_beats);
    buf_printf(into, "%s", lab_beat(lab, i)->title);
}

static void print_title(struct lab_printer *t, uint32_t i)
{
    struct buf text = {0};
    write_title(t->lab, i, &text);
    put_line(t, &text);
    buf_free(&text);
}

static void print_sentences(struct lab_printer *t, const Orrery__Shown *shown)
{
    struct buf text = {0};
    for (size_t k = 0; shown && k < shown->n_told; k++) {
        const Orrery__Told *told = shown->told[k];
        buf_printf(&text, "%s%zu  ", t->pane ? "" : "    ", k + 1);
        caption_text(told->parts, told->n_parts, &text);
        put_line(t, &text);
    }
    buf_free(&text);
}

static void print_walkthrough_step(struct lab_printer *t, uint32_t i, const Orrery__BeatState *s)
{
    if (!s->shown || !s->shown->n_told)
        return;
    print_title(t, i);
    print_sentences(t, s->shown);
}

static void print_goal(struct lab_printer *t, const Orrery__HandsOnState *s)
{
    struct buf text = {0};
    buf_printf(&text, "? ");
    caption_text(s->goal, s->n_goal, &text);
    put_line(t, &text);
    buf_free(&text);
}

/* Returns what the learner types for a choice. That is its label, unless the label would select
 * another choice or has characters that are hard to type. */
static const char *name_choice(const Orrery__Lab *lab, const struct control_value *value)
{
    struct control_value selected;
    char why[200];
    const char *label = value->choice->label;
    for (const char *at = label; *at; at++)
        if ((unsigned char)*at > '~')
            return value->text;
    const bool selects_it = control_parse(control_of_lab(lab), label, &selected, why, sizeof why) &&
                            selected.choice == value->choice;
    return selects_it ? label : value->text;
}

static void print_attempt(struct lab_printer *t, const Orrery__BeatState *beat)
{
    const Orrery__HandsOnState *s = beat->hands_on;
    struct buf text = {0};
    const Orrery__HandsOn *control = control_of_lab(t->lab);
    struct control_value value;
    char why[200];
    const bool is_choice =
        t->pane && control->n_choices && control_parse(control, s->value, &value, why, sizeof why);
    buf_printf(&text, "> Goal %s with '%s'.%s%s", s->reached ? "reached" : "not reached",
               is_choice ? name_choice(t->lab, &value) : s->value, *s->failed ? " " : "",
               s->failed);
    for (size_t k = 0; !t->pane && beat->shown && k < beat->shown->n_told; k++) {
        buf_printf(&text, " ");
        caption_text(beat->shown->told[k]->parts, beat->shown->told[k]->n_parts, &text);
    }
    put_line(t, &text);
    buf_free(&text);
}

static void print_hands_on(struct lab_printer *t, uint32_t i, const Orrery__BeatState *beat)
{
    if (!t->beats[i]) {
        print_title(t, i);
        print_goal(t, beat->hands_on);
    }
    if (beat->hands_on->attempts != t->attempts)
        print_attempt(t, beat);
    t->attempts = beat->hands_on->attempts;
}

static void print_question(struct lab_printer *t, const Orrery__Exercise *x,
                           const Orrery__ExerciseState *s)
{
    struct buf text = {0};
    buf_printf(&text, "? ");
    caption_text(s->situation, s->n_situation, &text);
    buf_printf(&text, "%s", s->n_situation ? " " : "");
    caption_text(s->ask, s->n_ask, &text);
    for (size_t i = 0; i < s->n_choices; i++)
        buf_printf(&text, "\n    %c  %s", (int)('A' + i), s->choices[i]);
    if (x->number)
        buf_printf(&text, " (%g to %g %s)", x->number->min, x->number->max, x->number->unit);
    put_line(t, &text);
    buf_free(&text);
}

/* Adds a period if the text has no final punctuation. */
static void end_sentence(struct buf *text)
{
    if (text->len && !strchr(".?!", text->base[text->len - 1]))
        buf_printf(text, ".");
    buf_printf(text, " ");
}

/* Returns the index of the choice that the lab expects, or -1. The expected choice is the one
 * without feedback for a wrong answer. */
static int32_t expected_choice(const Orrery__Exercise *x)
{
    for (size_t i = 0; i < x->n_wrong && x->n_choices; i++)
        if (!*x->wrong[i])
            return (int32_t)i;
    return -1;
}

static void print_answer(struct lab_printer *t, const Orrery__Exercise *x,
                         const Orrery__ExerciseState *s)
{
    struct buf text = {0};
    bool failed = s->state == ORRERY__ANSWER_STATE__ANSWER_FAILED;
    bool chosen = !failed && s->measured >= 0 && (size_t)s->measured < s->n_choices;
    buf_printf(&text, failed ? "! " : "= ");
    if (chosen && s->n_found)
        buf_printf(&text, "%c  ", 'A' + (char)s->measured);
    else if (chosen)
        buf_printf(&text, "%s", s->choices[s->measured]);
    else if (!failed && !s->n_found)
        buf_printf(&text, "%.4g %s", s->measured_number, x->number ? x->number->unit : "");
    caption_text(s->found, s->n_found, &text);
    if (!failed)
        end_sentence(&text);
    if (chosen && expected_choice(x) >= 0 && expected_choice(x) != s->measured)
        buf_printf(&text, "(The lab expects %c.) ", 'A' + (char)expected_choice(x));
    /* Omit the feedback for a wrong answer in a headless run, which has no learner. */
    const char *wrong = failed || !t->pane ? "" : lab_answer_feedback(x, s);
    buf_printf(&text, "%s%s", wrong, *wrong ? " " : "");
    if (!t->pane || !t->pane->lesson.replay.n_captions)
        caption_text(s->text, s->n_text, &text);
    put_line(t, &text);
    for (size_t i = 0; i < x->n_offers && *wrong; i++)
        if (*x->offers[i]->choice == 'A' + s->mine) {
            char core[LAB_NAME_MAX];
            (void)chapter_split(t->lab->name, core);
            buf_printf(&text, wrap_format("%s: orrery run %s --chapter %s"), x->offers[i]->say,
                       labs_run_argument(core), x->offers[i]->chapter);
            put_line(t, &text);
        }
    buf_free(&text);
}

static void print_exercise(struct lab_printer *t, size_t i, const Orrery__ExerciseState *s)
{
    Orrery__AnswerState before = t->answers[i];
    if (s->state == before)
        return;
    t->answers[i] = s->state;
    if (before == ORRERY__ANSWER_STATE__ANSWER_NOT_YET)
        print_question(t, t->lab->exercises[i], s);
    if (s->state >= ORRERY__ANSWER_STATE__ANSWER_MEASURED)
        print_answer(t, t->lab->exercises[i], s);
}

void lab_printer_print_checks(struct lab_printer *t, const Orrery__LabState *s)
{
    static const char *const words[] = {"not tested", "passed", "failed", "inconclusive"};
    struct buf text = {0};
    for (size_t i = 0; i < s->n_checks; i++) {
        const Orrery__CheckState *c = s->checks[i];
        if (c->goal && c->result == ORRERY__CHECK_RESULT__CHECK_OPEN)
            continue;
        const char *word = words[(unsigned)c->result < 4 ? c->result : 3];
        buf_printf(&text, "%-12s %s", c->only_excused ? "excused" : word, c->text);
        for (size_t k = 0; k < c->n_events; k++)
            buf_printf(&text, " e%llu", (unsigned long long)c->events[k]);
        put_line(t, &text);
    }
    buf_free(&text);
}

static void print_labeled(struct lab_printer *t, const char *label, const char *text)
{
    struct buf line = {0};
    if (*text) {
        buf_printf(&line, "%s%s%s", label, *label ? ": " : "", text);
        put_line(t, &line);
    }
    buf_free(&line);
}

static void print_terms(struct lab_printer *t)
{
    struct buf text = {0};
    for (size_t i = 0; i < t->lab->n_terms; i++)
        if (!t->lab->terms[i]->inherited)
            buf_printf(&text, "%s%s", text.len ? ", " : "Terms: ", t->lab->terms[i]->name);
    if (text.len)
        put_line(t, &text);
    buf_free(&text);
}

static void print_summary(struct lab_printer *t)
{
    const Orrery__Ending *ending = t->lab->ending;
    struct buf text = {0};
    if (ending) {
        print_labeled(t, "", ending->what);
        print_labeled(t, "", ending->otherwise);
        for (size_t i = 0; i < ending->n_alternatives; i++)
            print_labeled(t, ending->alternatives[i]->name, ending->alternatives[i]->when);
        print_labeled(t, "In real systems", ending->real_systems);
    }
    print_terms(t);
    if (t->lab->sandbox) {
        buf_printf(&text, wrap_format("Try it yourself: orrery run %s --chapter " SANDBOX_CHAPTER),
                   labs_run_argument(t->lab->name));
        put_line(t, &text);
    }
    buf_free(&text);
}

/* Returns whether the node has a role and, in a pane, a column. */
static bool has_visible_role(const struct lab_printer *t, uint32_t node)
{
    bool is_shown = !t->pane || !t->pane->nodes.n;
    for (size_t i = 0; !is_shown && i < t->pane->nodes.n; i++)
        is_shown = t->pane->nodes.nodes[i] == node || t->pane->nodes.nodes[i] == 0;
    return is_shown && lab_role(t->lab, node);
}

void lab_printer_print_roles(struct lab_printer *t)
{
    struct buf text = {0};
    for (uint32_t node = 1; node <= lab_nodes(t->lab); node++)
        if (has_visible_role(t, node))
            buf_printf(&text, "%sn%u is %s", text.len ? ", " : "Nodes: ", node,
                       lab_role(t->lab, node));
    if (text.len)
        put_line(t, &text);
    buf_free(&text);
}

static void print_failure(struct lab_printer *t, const Orrery__LabState *s)
{
    struct buf text = {0};
    buf_printf(&text, "! %s", s->failed);
    if (*s->waiting)
        buf_printf(&text, " The lab was waiting for %s.", s->waiting);
    put_line(t, &text);
    buf_free(&text);
}

static void print_task_line(void *ctx, const char *line)
{
    print_labeled(ctx, "", line);
}

static void print_task(struct lab_printer *t, const Orrery__TaskState *state)
{
    if (!t->task)
        task_text_intro(t->lab, print_task_line, t);
    task_text_changes(t->task, state, print_task_line, t);
    orrery__task_state__free_unpacked(t->task, NULL);
    t->task = message_copy(&state->base);
}

static void print_sandbox_attempt(struct lab_printer *t, const Orrery__SandboxAttempt *attempt)
{
    struct buf text = {0};
    buf_printf(&text, "> Attempt %u (%s)%s.", attempt->number, attempt->label,
               attempt->disturbed ? ", with your own changes" : "");
    if (*attempt->failed)
        buf_printf(&text, " No result. %s", attempt->failed);
    for (size_t i = 0; i < attempt->n_cells; i++)
        buf_printf(&text, " %s: %s.", t->lab->sandbox->results[i]->title,
                   *attempt->cells[i]->text ? attempt->cells[i]->text : "not measured");
    put_line(t, &text);
    if (*attempt->headline) {
        buf_printf(&text, "= %s", attempt->headline);
        put_line(t, &text);
    }
    for (size_t i = 0; i < t->lab->sandbox->n_experiments; i++)
        if (attempt->met & 1U << i) {
            buf_printf(&text, "= This meets goal %zu.", i + 1);
            put_line(t, &text);
        }
    print_sentences(t, attempt->shown);
    buf_free(&text);
}

uint32_t lab_printer_next_experiment(const Orrery__Sandbox *sandbox, const Orrery__SandboxState *s)
{
    uint32_t next = 0;
    while (next < s->n_met && (s->met[next] || *sandbox->experiments[next]->repeats))
        next++;
    return next;
}

/* Returns false if every experiment is complete. */
static bool print_experiment(struct lab_printer *t, const Orrery__SandboxState *s)
{
    struct buf text = {0};
    uint32_t next = lab_printer_next_experiment(t->lab->sandbox, s);
    if (next < s->n_met)
        buf_printf(&text, "? Goal %u: %s", next + 1, t->lab->sandbox->experiments[next]->goal);
    else
        buf_printf(&text, "Every exercise in this sandbox is solved.");
    put_line(t, &text);
    buf_free(&text);
    return next < s->n_met;
}

static void print_sandbox(struct lab_printer *t, const Orrery__SandboxState *s)
{
    const Orrery__SandboxAttempt *last = s->n_attempts ? s->attempts[s->n_attempts - 1] : NULL;
    if (!t->introduced) {
        t->introduced = true;
        print_labeled(t, "", t->lab->sandbox->intro);
        if (t->lab->sandbox->n_actions > 0)
            print_experiment(t, s);
    }
    if (!last || last->number == t->attempts)
        return;
    t->attempts = last->number;
    print_sandbox_attempt(t, last);
    print_experiment(t, s);
}

void lab_printer_update(struct lab_printer *t, const Orrery__LabState *s)
{
    if (s->sandbox)
        print_sandbox(t, s->sandbox);
    if (s->task && s->task->phase != ORRERY__TASK_PHASE__TASK_PREPARING)
        print_task(t, s->task);
    for (uint32_t i = 0; i < s->n_beats; i++) {
        if (s->beats[i]->hands_on)
            print_hands_on(t, i, s->beats[i]);
        else if (s->beats[i]->done && !t->beats[i])
            print_walkthrough_step(t, i, s->beats[i]);
        t->beats[i] = s->beats[i]->done || s->beats[i]->hands_on;
        for (size_t k = 0; k < s->n_exercises; k++)
            if (t->lab->exercises[k]->after_beat == i + 1)
                print_exercise(t, k, s->exercises[k]);
    }
    bool failed = s->phase == ORRERY__BEAT_PHASE__BEAT_FAILED && !s->headless;
    if (failed && !t->failed)
        print_failure(t, s);
    t->failed = failed;
    if (s->phase == ORRERY__BEAT_PHASE__BEAT_ENDED && !t->ended && !s->headless) {
        t->ended = true;
        print_summary(t);
        lab_printer_print_checks(t, s);
    }
}

/* --- the pane --- */

static void describe_task(struct lab_printer *t, const Orrery__TaskState *state)
{
    task_text_intro(t->lab, print_task_line, t);
    task_text_changes(NULL, state, print_task_line, t);
    task_text_causes(t->lab, state, print_task_line, t);
    buf_printf(&t->pane->prompt, "%s", task_text_prompt(state));
}

/* Returns whether the action only follows a command that the learner gives. */
static bool only_follows(const Orrery__Sandbox *sandbox, const Orrery__AttemptPlan *action)
{
    const Orrery__AttemptPlan *plan = action->n_steps ? action : sandbox->common;
    return action->n_same_as && plan && plan->n_steps && !plan->steps[0]->n_do_;
}

static void describe_sandbox(struct lab_printer *t, const Orrery__SandboxState *s)
{
    const Orrery__Sandbox *sandbox = t->lab->sandbox;
    struct buf *prompt = &t->pane->prompt;
    if (s->n_attempts)
        print_sandbox_attempt(t, s->attempts[s->n_attempts - 1]);
    else
        print_labeled(t, "", sandbox->intro);
    if (sandbox->n_actions == 0) {
        buf_printf(prompt,
                   "Type : and a command. These exercises are available only in the browser.");
        return;
    }
    bool has_experiment = print_experiment(t, s);
    print_labeled(t, "", s->trouble);
    if (s->current || s->queued) {
        buf_printf(prompt, "The attempt is running.");
        if (*s->waits_for)
            buf_printf(prompt, " It is waiting for %s.", s->waits_for);
        if (strcmp(sandbox->shape, "recovery") == 0)
            buf_printf(prompt, " To bring a node back, press its number and then r.");
        return;
    }
    buf_printf(prompt, "Type %s:try ", has_experiment ? ":show me, or " : "");
    for (size_t i = 0, listed = 0; i < sandbox->n_actions; i++)
        if (!only_follows(sandbox, sandbox->actions[i]))
            buf_printf(prompt, "%s%s", listed++ ? "|" : "", sandbox->actions[i]->name);
    for (size_t i = 0; i < s->n_dials; i++)
        buf_printf(prompt, " %s=%s", sandbox->dials[i]->as,
                   sandbox->dials[i]->text ? "\"TEXT\"" : s->dials[i]);
}

static void print_values(struct lab_printer *t, const Orrery__HandsOn *control)
{
    struct buf text = {0};
    struct control_value value;
    char values[200];
    control_describe(control, values, sizeof values);
    buf_printf(&text, "%s: %s", *control->label ? control->label : "Choices",
               control->n_choices ? "" : values);
    if (control->slider && *control->slider->unit)
        buf_printf(&text, " %s", control->slider->unit);
    for (size_t i = 0; control_value_at(control, i, &value) && value.choice; i++) {
        const char *label = value.choice->label;
        if (!*label && value.choice->node)
            label = lab_role(t->lab, value.choice->node);
        const char *name = name_choice(t->lab, &value);
        const char *separator = i + 1 == control->n_choices ? " or " : ", ";
        buf_printf(&text, "%s%s", i ? separator : "", name);
        if (label && *label && strcmp(label, name) != 0)
            buf_printf(&text, " (%s)", label);
    }
    buf_printf(&text, ".");
    put_line(t, &text);
    buf_free(&text);
}

/* Passes the replay to the diagram. Its captions also go into the text, for the timeline. */
static void describe_replay(struct lab_printer *t, const Orrery__Shown *shown)
{
    struct terminal_replay *replay = &t->pane->lesson.replay;
    if (!shown)
        return;
    replay->n_captions = shown->n_told;
    replay->captions = must_alloc(shown->n_told + 1, sizeof *replay->captions);
    for (size_t i = 0; i < shown->n_told; i++) {
        const Orrery__Told *told = shown->told[i];
        struct buf text = {0};
        caption_text(told->parts, told->n_parts, &text);
        buf_append(&text, bytes_of("", 1));
        replay->captions[i] =
            (struct terminal_caption){(char *)text.base, told->event, told->at_ns, told->node};
    }
    /* A still picture shows the result of everything since the step began. */
    const bool is_still = shown->still || shown->from_ns == shown->to_ns;
    replay->from_ns = is_still ? shown->began_ns : shown->from_ns;
    replay->to_ns = shown->to_ns;
    print_sentences(t, shown);
    t->pane->lesson.drawn_length = t->pane->text.len;
}

static const char *describe_hands_on(struct lab_printer *t, const Orrery__BeatState *beat)
{
    const Orrery__HandsOnState *s = beat->hands_on;
    if (s->attempts && !s->busy)
        describe_replay(t, beat->shown);
    print_goal(t, s);
    print_values(t, control_of_lab(t->lab));
    if (s->busy)
        return "The attempt is running.";
    t->pane->lesson.continues = true;
    if (!s->attempts)
        return "Type :try and your choice, or press Enter to see a solution.";
    print_attempt(t, beat);
    return "Type :try and another choice, or :show me. Press Enter to continue.";
}

static const char retry_prompt[] = "Type :again to retry this step, or :next to skip it.";
static const char continue_prompt[] = "Press Enter to continue.";

/* Both include the first letter of the word "answer". */
static const char choice_keys[] = "abcdefg", number_keys[] = "a0123456789";

static const char *describe_exercise(struct lab_printer *t, const Orrery__Exercise *x,
                                     const Orrery__ExerciseState *s)
{
    struct buf text = {0};
    const bool is_measured = s->state == ORRERY__ANSWER_STATE__ANSWER_MEASURED;
    if (is_measured)
        describe_replay(t, s->shown);
    print_question(t, x, s);
    if (is_measured) /* The diagram needs the room. */
        t->pane->lesson.drawn_length = t->pane->text.len;
    if (s->state == ORRERY__ANSWER_STATE__ANSWER_OPEN) {
        t->pane->lesson.answer_keys = x->n_choices ? choice_keys : number_keys;
        return x->n_choices ? "To make a prediction, type its letter and press Enter."
                            : "To make a prediction, type a number and press Enter.";
    }
    if (s->mine >= 0 && (size_t)s->mine < s->n_choices)
        buf_printf(&text, "You predicted %c: %s", 'A' + (char)s->mine, s->choices[s->mine]);
    else
        buf_printf(&text, "You predicted %g %s.", s->mine_number, x->number ? x->number->unit : "");
    put_line(t, &text);
    buf_free(&text);
    if (s->state == ORRERY__ANSWER_STATE__ANSWER_LOCKED)
        return "The cluster is running to test your prediction.";
    print_answer(t, x, s);
    t->pane->lesson.continues = is_measured;
    return t->pane->lesson.continues ? continue_prompt : retry_prompt;
}

/* Returns the prompt. */
static const char *describe_step(struct lab_printer *t, const Orrery__LabState *s)
{
    const Orrery__BeatState *beat = s->beats[s->beat - 1];
    if (s->phase == ORRERY__BEAT_PHASE__BEAT_FAILED) {
        print_failure(t, s);
        return retry_prompt;
    }
    for (size_t i = s->n_exercises; i-- > 0;)
        if (t->lab->exercises[i]->after_beat == s->beat &&
            s->exercises[i]->state != ORRERY__ANSWER_STATE__ANSWER_NOT_YET)
            return describe_exercise(t, t->lab->exercises[i], s->exercises[i]);
    if (beat->hands_on)
        return describe_hands_on(t, beat);
    describe_replay(t, beat->shown);
    t->pane->lesson.continues = beat->done;
    return beat->done ? continue_prompt : "This step is running.";
}

/* The columns cannot tell "AP replica 1" from "CP replica 1", because both are labeled "1". */
static bool has_ambiguous_labels(const struct lab_printer *t)
{
    const Orrery__Lab *lab = t->lab;
    for (uint32_t a = 1; a <= lab_nodes(lab); a++)
        for (uint32_t b = 1; b < a && has_visible_role(t, a); b++)
            if (has_visible_role(t, b) &&
                strcmp(lab_role_label(lab, a), lab_role_label(lab, b)) == 0)
                return true;
    return false;
}

/* Returns the nodes after which the step's parts of the picture are named, as in `show: [n2]`. */
static node_set find_pictured_nodes(const Orrery__Beat *beat)
{
    node_set nodes = 0;
    for (size_t i = 0; i < beat->n_show; i++) {
        struct node_list list = {0};
        if (node_list_parse(beat->show[i], &list))
            nodes |= set_of(list.nodes, list.n);
        node_list_free(&list);
    }
    return nodes;
}

/* If a step lists more nodes than it pictures, the picture is the view from the other ones. The
 * summary keeps the last step's point of view, and otherwise shows all nodes. */
static void choose_nodes(struct lab_pane *pane, const Orrery__Lab *lab, const Orrery__LabState *s)
{
    const bool is_summary = s->phase == ORRERY__BEAT_PHASE__BEAT_ENDED;
    const Orrery__Beat *beat = lab_beat(lab, (is_summary ? lab->n_beats : s->beat) - 1);
    struct terminal_replay *replay = &pane->lesson.replay;
    (void)node_list_parse(beat->nodes, &pane->nodes);
    replay->pictured = find_pictured_nodes(beat);
    if (replay->pictured)
        replay->watchers = set_of(pane->nodes.nodes, pane->nodes.n) & ~replay->pictured;
    pane->lesson.nodes = pane->nodes.nodes;
    pane->lesson.n_nodes = is_summary && !replay->watchers ? 0 : pane->nodes.n;
}

void lab_pane_init(struct lab_pane *pane, const Orrery__Lab *lab, const Orrery__LabState *s)
{
    struct lab_printer t = {.lab = lab, .pane = pane};
    *pane = (struct lab_pane){.lesson.is_walkthrough = !s->task && !s->sandbox};
    if (pane->lesson.is_walkthrough && s->beat)
        choose_nodes(pane, lab, s);
    if (pane->lesson.is_walkthrough && has_ambiguous_labels(&t))
        lab_printer_print_roles(&t);
    pane->lesson.drawn_length = pane->text.len;
    if (s->task) {
        describe_task(&t, s->task);
        pane->lesson.answer_keys = s->task->can_diagnose ? choice_keys : NULL;
    } else if (s->sandbox) {
        describe_sandbox(&t, s->sandbox);
    } else if (s->phase == ORRERY__BEAT_PHASE__BEAT_ENDED) {
        buf_printf(&pane->title, "Summary");
        print_summary(&t);
        lab_printer_print_checks(&t, s);
        buf_printf(&pane->prompt,
                   "Press q to quit, or type : and a command to keep experimenting.");
    } else if (s->beat) {
        write_title(lab, s->beat - 1, &pane->title);
        buf_printf(&pane->prompt, "%s", describe_step(&t, s));
    }
    if (!pane->lesson.is_walkthrough && has_ambiguous_labels(&t))
        lab_printer_print_roles(&t);
    if (!pane->title.len)
        buf_printf(&pane->title, "%s", lab->title);
    buf_append(&pane->title, bytes_of("", 1));
    buf_append(&pane->text, bytes_of("", 1));
    buf_append(&pane->prompt, bytes_of("", 1));
    pane->lesson.title = (const char *)pane->title.base;
    pane->lesson.text = (const char *)pane->text.base;
    pane->lesson.prompt = (const char *)pane->prompt.base;
}

void lab_pane_free(struct lab_pane *pane)
{
    buf_free(&pane->title);
    buf_free(&pane->text);
    buf_free(&pane->prompt);
    node_list_free(&pane->nodes);
    for (size_t i = 0; i < pane->lesson.replay.n_captions; i++)
        free(pane->lesson.replay.captions[i].text);
    free(pane->lesson.replay.captions);
}
