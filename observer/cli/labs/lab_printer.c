#include "cli/labs/lab_printer.h"

#include "base/bytes.h"
#include "base/must.h"
#include "cli/labs/task_text.h"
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

static const uint64_t second_ns = 1000000000, repeat_interval_ns = 1000000000;

void lab_printer_init(struct lab_printer *t, const Orrery__Lab *lab, bool one_line,
                      void (*say)(void *ctx, const char *line), void *ctx)
{
    *t = (struct lab_printer){.lab = lab, .one_line = one_line, .say = say, .ctx = ctx};
    t->beats = must_alloc(lab->n_beats + 1, sizeof *t->beats);
    t->answers = must_alloc(lab->n_exercises, sizeof *t->answers);
}

void lab_printer_free(struct lab_printer *t)
{
    for (size_t i = 0; i < t->n_lines; i++)
        free(t->lines[i]);
    free(t->lines);
    free(t->shown);
    free(t->beats);
    free(t->answers);
    orrery__task_state__free_unpacked(t->task, NULL);
    *t = (struct lab_printer){0};
}

/* Prints or queues the line, and clears the caller's buffer. */
static void put_line(struct lab_printer *t, struct buf *text)
{
    buf_append(text, bytes_of("", 1));
    if (t->one_line) {
        t->lines = must_grow(t->lines, t->n_lines, t->n_lines + 1, sizeof *t->lines);
        t->lines[t->n_lines++] = must_copy((const char *)text->base);
    } else {
        t->say(t->ctx, (const char *)text->base);
    }
    buf_clear(text);
}

static size_t count_words(const char *line)
{
    size_t n = 0;
    for (size_t i = 0; line[i]; i++)
        n += line[i] != ' ' && (i == 0 || line[i - 1] == ' ');
    return n;
}

/* Shows the next queued line when it is due. The current line is repeated every second, because the
 * terminal would otherwise clear it. */
void lab_printer_tick(struct lab_printer *t, uint64_t now_ns)
{
    if (t->n_lines && now_ns >= t->until_ns) {
        free(t->shown);
        t->shown = t->lines[0];
        memmove(t->lines, t->lines + 1, --t->n_lines * sizeof *t->lines);
        t->until_ns = now_ns + second_ns + count_words(t->shown) * second_ns / 3;
        t->shown_ns = 0;
    }
    bool stays = now_ns < t->until_ns || (t->shown && strchr("?!", t->shown[0]));
    if (t->shown && stays && now_ns - t->shown_ns >= repeat_interval_ns) {
        t->say(t->ctx, t->shown);
        t->shown_ns = now_ns;
    }
}

/* Drops the queued lines, so that the next line appears at once. */
static void drop_queue(struct lab_printer *t)
{
    while (t->n_lines > 0)
        free(t->lines[--t->n_lines]);
    t->until_ns = 0;
}

static void print_title(struct lab_printer *t, uint32_t i)
{
    struct buf text = {0};
    if (i < t->lab->n_beats)
        buf_printf(&text, "%u/%zu ", i + 1, t->lab->n_beats);
    buf_printf(&text, "%s", lab_beat(t->lab, i)->title);
    put_line(t, &text);
    buf_free(&text);
}

static void print_sentences(struct lab_printer *t, const Orrery__Shown *shown)
{
    struct buf text = {0};
    for (size_t k = 0; shown && k < shown->n_told; k++) {
        const Orrery__Told *told = shown->told[k];
        buf_printf(&text, "%s%zu  ", t->one_line ? "" : "    ", k + 1);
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
    const Orrery__HandsOn *control = control_of_lab(t->lab);
    struct buf text = {0};
    struct control_value value;
    char values[200];
    buf_printf(&text, "? ");
    caption_text(s->goal, s->n_goal, &text);
    if (t->one_line) {
        control_describe(control, values, sizeof values);
        buf_printf(&text, "   Press : and type %s'show me' or 'try VALUE', where VALUE is %s",
                   s->attempts ? "'next', " : "", control->n_choices ? "one of" : values);
        for (size_t i = 0; control_value_at(control, i, &value) && value.choice; i++) {
            const char *label = value.choice->label;
            if (!*label && value.choice->node)
                label = lab_role(t->lab, value.choice->node);
            buf_printf(&text, "%s %s", i ? "," : "", value.text);
            if (label && *label)
                buf_printf(&text, " (%s)", label);
        }
    }
    put_line(t, &text);
    buf_free(&text);
}

static void print_hands_on(struct lab_printer *t, uint32_t i, const Orrery__BeatState *beat)
{
    const Orrery__HandsOnState *s = beat->hands_on;
    struct buf text = {0};
    if (!t->beats[i]) {
        print_title(t, i);
        print_goal(t, s);
    }
    if (t->accepts_attempts && !s->open)
        drop_queue(t); /* The prompt for another attempt is out of date. */
    t->accepts_attempts = s->open;
    if (s->attempts == t->attempts)
        return;
    t->attempts = s->attempts;
    drop_queue(t);
    buf_printf(&text, "> Goal %s with '%s'.%s%s", s->reached ? "reached" : "not reached", s->value,
               *s->failed ? " " : "", s->failed);
    for (size_t k = 0; beat->shown && k < beat->shown->n_told; k++) {
        buf_printf(&text, " ");
        caption_text(beat->shown->told[k]->parts, beat->shown->told[k]->n_parts, &text);
    }
    put_line(t, &text);
    buf_free(&text);
    if (t->one_line)
        print_goal(t, s);
}

static void print_question(struct lab_printer *t, const Orrery__Exercise *x,
                           const Orrery__ExerciseState *s)
{
    struct buf text = {0};
    buf_printf(&text, "? ");
    caption_text(s->situation, s->n_situation, &text);
    if (s->n_situation && t->one_line)
        put_line(t, &text);
    buf_printf(&text, "%s", s->n_situation ? (t->one_line ? "? " : " ") : "");
    caption_text(s->ask, s->n_ask, &text);
    for (size_t i = 0; i < s->n_choices; i++)
        buf_printf(&text, "%s%c  %s", t->one_line ? "   " : "\n    ", (int)('A' + i),
                   s->choices[i]);
    if (x->number)
        buf_printf(&text, " (%g to %g %s)", x->number->min, x->number->max, x->number->unit);
    if (t->one_line)
        buf_printf(&text, "   To answer, press : and type, for example, answer %s",
                   x->n_choices ? "A" : "200");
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
    const char *wrong = failed || !t->one_line ? "" : lab_answer_feedback(x, s);
    buf_printf(&text, "%s%s", wrong, *wrong ? " " : "");
    caption_text(s->text, s->n_text, &text);
    put_line(t, &text);
    for (size_t i = 0; i < x->n_offers && *wrong; i++)
        if (*x->offers[i]->choice == 'A' + s->mine) {
            char core[LAB_NAME_MAX];
            (void)chapter_split(t->lab->name, core);
            buf_printf(&text, "%s: orrery run %s --chapter %s", x->offers[i]->say,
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
        buf_printf(&text, "%-12s %s", words[(unsigned)c->result < 4 ? c->result : 3], c->text);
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
    for (size_t i = 0; i < t->lab->n_chapters; i++) {
        buf_printf(&text, "Go deeper: orrery run %s --chapter %s", labs_run_argument(t->lab->name),
                   t->lab->chapters[i]);
        put_line(t, &text);
    }
    if (t->lab->sandbox) {
        buf_printf(&text, "Try it yourself: orrery run %s --chapter " SANDBOX_CHAPTER,
                   labs_run_argument(t->lab->name));
        put_line(t, &text);
    }
    buf_free(&text);
}

void lab_printer_print_roles(struct lab_printer *t)
{
    struct buf text = {0};
    for (uint32_t node = 1; node <= lab_nodes(t->lab); node++)
        if (lab_role(t->lab, node))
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
    if (t->one_line)
        buf_printf(&text, "   Press : and type 'again' to retry this step, or 'next' to skip it.");
    put_line(t, &text);
    buf_free(&text);
}

static void print_task_line(void *ctx, const char *line)
{
    print_labeled(ctx, "", line);
}

static void print_task(struct lab_printer *t, const Orrery__TaskState *state)
{
    if (t->shown && strcmp(t->shown, t->lab->task->goal) != 0)
        drop_queue(t);
    if (!t->task)
        task_text_intro(t->lab, print_task_line, t);
    task_text_changes(t->task, state, print_task_line, t);
    if (t->one_line)
        task_text_prompt(t->lab, state, print_task_line, t);
    orrery__task_state__free_unpacked(t->task, NULL);
    t->task = message_copy(&state->base);
}

void lab_printer_repeat_task(struct lab_printer *t, const Orrery__LabState *s)
{
    orrery__task_state__free_unpacked(t->task, NULL);
    t->task = NULL;
    print_task(t, s->task);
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

/* Returns whether the action only follows a command that the learner gives. */
static bool only_follows(const Orrery__Sandbox *sandbox, const Orrery__AttemptPlan *action)
{
    const Orrery__AttemptPlan *plan = action->n_steps ? action : sandbox->common;
    return action->n_same_as && plan && plan->n_steps && !plan->steps[0]->n_do_;
}

static void print_sandbox_prompt(struct lab_printer *t, const Orrery__SandboxState *s)
{
    const Orrery__Sandbox *sandbox = t->lab->sandbox;
    struct buf text = {0};
    size_t next = 0;
    while (next < s->n_met && s->met[next])
        next++;
    if (next < s->n_met)
        buf_printf(&text, "? Experiment %zu of %zu: %s", next + 1, s->n_met,
                   sandbox->experiments[next]->goal);
    else
        buf_printf(&text, "%sEvery experiment is complete.", t->one_line ? "? " : "");
    if (t->one_line) {
        buf_printf(&text, "   Press : and type %s'try ", next < s->n_met ? "'show me' or " : "");
        for (size_t i = 0, listed = 0; i < sandbox->n_actions; i++)
            if (!only_follows(sandbox, sandbox->actions[i]))
                buf_printf(&text, "%s%s", listed++ ? "|" : "", sandbox->actions[i]->name);
        for (size_t i = 0; i < s->n_dials; i++)
            buf_printf(&text, " %s=%s", sandbox->dials[i]->as,
                       sandbox->dials[i]->text ? "\"TEXT\"" : s->dials[i]);
        buf_printf(&text, "'");
    }
    put_line(t, &text);
    buf_free(&text);
}

static void print_sandbox(struct lab_printer *t, const Orrery__SandboxState *s)
{
    const Orrery__SandboxAttempt *last = s->n_attempts ? s->attempts[s->n_attempts - 1] : NULL;
    if (!t->accepts_attempts) {
        t->accepts_attempts = true;
        print_labeled(t, "", t->lab->sandbox->intro);
        if (t->lab->sandbox->n_actions > 0)
            print_sandbox_prompt(t, s);
    }
    if (!last || last->number == t->attempts)
        return;
    t->attempts = last->number;
    drop_queue(t);
    print_sandbox_attempt(t, last);
    print_sandbox_prompt(t, s);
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
