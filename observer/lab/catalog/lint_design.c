/* Lints what a design problem adds to a tuning task: its situations, texts and evidence panels. */
#include "lab/catalog/lint_internal.h"

#include "lab/catalog/design_file.h"
#include "lab/catalog/task_file.h"

#include <string.h>

/* Checks a text that is shown as it is, without measurements. */
static void lint_plain_text(struct lint *l, const char *text)
{
    design_check_substituted(l->file, text);
    const char *brace = strchr(text, '{');
    if (brace && brace[1 + strcspn(brace + 1, ",}")] == '}')
        lab_fault(l->file, text, "'%.40s' cannot be filled in here: write $NAME for a value",
                  brace);
}

static void lint_required_caption(struct lint *l, const void *of, const char *text, const char *key)
{
    lint_require(l, of, text, key);
    design_check_substituted(l->file, text);
    lint_caption(l, text);
}

/* --- panels --- */

static void lint_marks(struct lint *l, const Orrery__EvidenceMarks *marks)
{
    static const char *const styles[] = {"", "good", "waiting", "request", "bad", "lost"};
    lint_require(l, marks, marks->event, "event");
    if (*marks->event)
        lint_pattern(l, marks->event, marks->event);
    for (size_t i = 0; i < sizeof styles / sizeof *styles; i++)
        if (strcmp(marks->style, styles[i]) == 0)
            return;
    lab_fault(l->file, marks->style,
              "style is '%.40s': expected good, waiting, request, bad or lost", marks->style);
}

static const char *find_shape_error(const Orrery__EvidencePanel *p)
{
    bool plots = *p->field || p->per_ms || *p->as;
    if (strcmp(p->kind, "strip") == 0)
        return (p->n_marks || p->n_spans) && !plots && !p->n_bars
                   ? NULL
                   : "a strip needs marks or spans, and has no bars, field, per_ms or as";
    if (strcmp(p->kind, "chart") == 0)
        return (p->n_bars ? !p->n_marks && !p->n_spans && !plots
                          : p->n_marks && !(*p->field && p->per_ms))
                   ? NULL
                   : "a chart needs either bars, or marks with at most one of field and per_ms";
    if (strcmp(p->kind, "picture") == 0)
        return plots || p->n_marks || p->n_spans || p->n_bars
                   ? "a picture has no marks, spans or bars"
                   : NULL;
    return "a panel's kind must be strip, chart or picture";
}

static void lint_plot(struct lint *l, const Orrery__EvidencePanel *p)
{
    char why[300];
    if (*p->field && p->n_marks) {
        lint_define(l, p->field, KNOWN_EVENT, p->marks[0]->event);
        if (!lint_field_ok(l, p->field, p->field, why, sizeof why))
            lab_fault(l->file, p->field, "%s", why);
    }
    if (binding_name_ok(p->as))
        lint_define(l, p->as, KNOWN_VALUE, NULL);
    else if (*p->as)
        lab_fault(l->file, p->as, "as is '%.40s': use letters, digits and _", p->as);
}

static void lint_panel(struct lint *l, const Orrery__EvidencePanel *p)
{
    if (find_shape_error(p))
        lab_fault(l->file, p, "%s", find_shape_error(p));
    lint_require(l, p, p->title, "title");
    lint_plain_text(l, p->title);
    lint_plain_text(l, p->limit_label);
    design_check_substituted(l->file, p->note);
    lint_caption(l, p->note);
    if (lab_said(l->file, &p->limit))
        lint_require(l, p, p->limit_label, "limit_label");
    lint_event_name(l, p->from);
    lint_event_name(l, p->to);
    for (size_t i = 0; i < p->n_marks; i++)
        lint_marks(l, p->marks[i]);
    for (size_t i = 0; i < p->n_spans; i++) {
        lint_event_name(l, p->spans[i]->from);
        lint_event_name(l, p->spans[i]->to);
        lint_required_caption(l, p->spans[i], p->spans[i]->label, "label");
    }
    for (size_t i = 0; i < p->n_bars; i++) {
        lint_caption(l, p->bars[i]->value);
        if (!strchr(p->bars[i]->value, '{'))
            lab_fault(l->file, p->bars[i], "a bar's value needs a placeholder, such as {lost}");
    }
}

void lint_design_plots(struct lint *l)
{
    const Orrery__Task *task = l->lab->task;
    for (size_t i = 0; i < task->n_conditions; i++)
        for (size_t k = 0; k < task->conditions[i]->n_evidence; k++)
            lint_plot(l, task->conditions[i]->evidence[k]);
}

/* --- the problem --- */

static void lint_situations(struct lint *l, const Orrery__Design *design)
{
    bool answers_differ = false;
    for (size_t i = 0; i < design->n_situations; i++) {
        const Orrery__Situation *s = design->situations[i];
        lint_require(l, s, s->story, "story");
        lint_require(l, s, s->answer, "answer");
        answers_differ |= strcmp(s->answer, design->situations[0]->answer) != 0;
    }
    if (!answers_differ || design->n_situations > TASK_VARIANTS)
        lab_fault(l->file, design,
                  "a design problem needs 2 to %d situations, with at least two different answers",
                  TASK_VARIANTS);
}

static bool has_picture(const Orrery__Task *task)
{
    for (size_t i = 0; i < task->n_conditions; i++)
        for (size_t k = 0; k < task->conditions[i]->n_evidence; k++)
            if (strcmp(task->conditions[i]->evidence[k]->kind, "picture") == 0)
                return true;
    return false;
}

static void lint_requirement(struct lint *l, const Orrery__TaskCondition *c)
{
    lint_plain_text(l, c->text);
    design_check_substituted(l->file, c->found);
    design_check_substituted(l->file, c->failed);
    lint_required_caption(l, c, c->headline, "headline");
    lint_required_caption(l, c, c->hint, "hint");
    if (!c->n_evidence && !has_picture(l->lab->task))
        lab_fault(l->file, c, "evidence is missing: add a panel that shows this requirement");
    for (size_t i = 0; i < c->n_evidence; i++)
        lint_panel(l, c->evidence[i]);
}

void lint_design(struct lint *l)
{
    const Orrery__Task *task = l->lab->task;
    const Orrery__Design *design = task->design;
    if (!task_is(l->lab, "tune") || task->n_variants || task->n_earlier || task->n_hints ||
        !design->n_worked_solution)
        lab_fault(l->file, design,
                  "a design problem is a tuning task with a worked_solution, and without variants, "
                  "earlier or hints");
    lint_situations(l, design);
    lint_plain_text(l, task->goal);
    lint_plain_text(l, task->lesson);
    for (size_t i = 0; i < design->n_facts; i++)
        lint_plain_text(l, design->facts[i]->say);
    for (size_t i = 0; i < design->n_worked_solution; i++)
        lint_plain_text(l, design->worked_solution[i]->say);
    for (size_t i = 0; i < design->n_given; i++)
        lint_panel(l, design->given[i]);
    for (size_t i = 0; i < task->n_conditions; i++)
        lint_requirement(l, task->conditions[i]);
    for (size_t i = 0; i < task->n_dials; i++)
        if (task->dials[i]->n_labels && task->dials[i]->n_labels != task->dials[i]->n_choices)
            lab_fault(l->file, task->dials[i], "labels needs one entry for each choice");
}
