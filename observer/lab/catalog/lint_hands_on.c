/* Lints the control, the goal and the routines of a hands-on step. */
#include "lab/catalog/lint_internal.h"

#include "lab/file/sandbox_plan.h"

#include <string.h>

void lint_wait(struct lint *l, const uint32_t *wait_ms)
{
    enum { WAIT_MS_MAX = 20000 };
    if (*wait_ms > WAIT_MS_MAX)
        lab_fault(l->file, wait_ms, "wait_ms is %u: the limit is %d", *wait_ms, WAIT_MS_MAX);
}

static void lint_routine(struct lint *l, const Orrery__Routine *routine)
{
    if (!routine)
        return;
    lint_lines(l, routine->do_, routine->n_do_);
    lint_expected_events(l, routine, routine->until, routine->n_until);
    lint_wait(l, &routine->wait_ms);
}

void lint_value(struct lint *l, const Orrery__HandsOn *control, const char *text)
{
    struct control_value value;
    char why[300];
    if (*text && !control_parse(control, text, &value, why, sizeof why))
        lab_fault(l->file, text, "%s", why);
}

static void lint_choices(struct lint *l, const Orrery__HandsOn *control, const void *at)
{
    struct control_value value, first;
    char why[300];
    if (control->n_choices < 2 || control->n_choices > CONTROL_CHOICES_MAX)
        lab_fault(l->file, at, "choices must have 2 to %d entries", CONTROL_CHOICES_MAX);
    for (size_t i = 0; control_value_at(control, i, &value); i++) {
        const Orrery__HandsOnChoice *choice = control->choices[i];
        if (!choice->node == !*choice->value)
            lab_fault(l->file, choice, "a choice needs either value or node, but not both");
        else if (choice->node > l->nodes)
            lab_fault(l->file, choice, "node is %u: expected 1 to %u", choice->node, l->nodes);
        else if (strlen(choice->value) > CONTROL_TEXT_MAX)
            lab_fault(l->file, choice, "value is too long: the limit is %d bytes",
                      CONTROL_TEXT_MAX);
        else if (control_parse(control, value.text, &first, why, sizeof why) &&
                 first.choice != choice)
            lab_fault(l->file, choice, "an earlier choice has the same value, '%s'", value.text);
    }
}

void lint_input(struct lint *l, const Orrery__HandsOn *control, const void *at, const char *what)
{
    const Orrery__Slider *slider = control->slider;
    const Orrery__TextBox *box = control->text;
    if ((slider != NULL) + (box != NULL) + (control->n_choices > 0) != 1) {
        lab_fault(l->file, at, "%s needs exactly one of slider, choices and text", what);
    } else if (slider) {
        double steps = slider->step > 0 ? (slider->max - slider->min) / slider->step : 0;
        if (steps < 0.999 || steps > CONTROL_POSITIONS_MAX - 0.999)
            lab_fault(l->file, slider, "min, max and step must give the slider 2 to %d positions",
                      CONTROL_POSITIONS_MAX);
    } else if (box) {
        if (box->max_length < 1 || box->max_length > CONTROL_TEXT_MAX)
            lab_fault(l->file, box, "max_length is %u: expected 1 to %d", box->max_length,
                      CONTROL_TEXT_MAX);
        for (size_t i = 0; i < box->n_examples; i++)
            lint_value(l, control, box->examples[i]);
    } else {
        lint_choices(l, control, at);
    }
}

void lint_before_attempt(struct lint *l, const Orrery__Beat *beat)
{
    const Orrery__HandsOn *control = beat->hands_on;
    struct buf filled = {0};
    if (control != control_of_lab(l->lab))
        lab_fault(l->file, control, "only one step can have hands_on, and it must be in beats");
    if (beat->yours || beat->n_tell == 0)
        lab_fault(l->file, control, "a step with hands_on needs tell, and cannot have yours");
    lint_require(l, control, control->goal, "goal");
    lint_require(l, control, control->show_me, "show_me");
    lint_require(l, control, control->reached, "reached");
    lint_wait(l, &control->wait_ms);
    lint_input(l, control, control, "hands_on");
    lint_routine(l, control->prepare);
    lint_caption(l, control->goal);
    lint_value(l, control, control->start);
    if (strchr(control->show_me, '$'))
        (void)lint_substitute_names(l, control->show_me, &filled);
    else
        lint_value(l, control, control->show_me);
    buf_free(&filled);
    if (!binding_name_ok(control->as))
        lab_fault(l->file, control, "as must name the chosen value with letters, digits and _");
    lint_define(l, control->as, KNOWN_VALUE, NULL);
    lint_define(l, "attempt", KNOWN_VALUE, NULL);
    l->control = control;
    for (size_t i = 0; i < control->n_choices; i++) {
        const Orrery__HandsOnChoice *choice = control->choices[i];
        lint_lines(l, choice->do_, choice->n_do_);
        lint_expected_events(l, choice, choice->until, choice->n_until);
    }
}

void lint_after_attempt(struct lint *l, const Orrery__HandsOn *control)
{
    lint_comparison(l, control->reached);
    lint_routine(l, control->restore);
}

/* Finds the hands-on control or the dial whose value has this name. */
static bool find_control(const struct lint *l, struct bytes name, Orrery__HandsOn *into)
{
    for (size_t i = 0; l->sandbox && i < l->sandbox->n_dials; i++) {
        *into = sandbox_dial_control(l->sandbox->dials[i]);
        if (bytes_equal(name, bytes_str(into->as)))
            return true;
    }
    if (l->control)
        *into = *l->control;
    return l->control && bytes_equal(name, bytes_str(into->as));
}

static bool forbid_text_name(void *ctx, const char *name)
{
    struct lint *l = ctx;
    Orrery__HandsOn control;
    if (!find_control(l, bytes_str(name), &control) || !control.text)
        return true;
    lab_fault(l->file, l->at, "$%s is the reader's text, which only commands can use", name);
    return false;
}

void lint_forbid_reader_text(struct lint *l, const char *text)
{
    l->at = text;
    (void)dollars_each(text, forbid_text_name, l);
}

void lint_sample_value(const struct lint *l, struct bytes name, struct buf *into)
{
    struct control_value value;
    Orrery__HandsOn control;
    bool chosen =
        find_control(l, name, &control) && !control.text && control_value_at(&control, 0, &value);
    buf_append(into, bytes_str(chosen ? value.text : "1"));
}
