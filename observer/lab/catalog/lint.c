#include "lab/catalog/lint_internal.h"

#include "base/check.h"
#include "check/check.h"
#include "cluster/mix.h"
#include "cluster/units.h"
#include "lab/catalog/contents.h"
#include "lab/catalog/labs.h"
#include "lab/catalog/lint_groups.h"
#include "lab/file/groups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FLAW_TRIES_MAX = 100 };

/* --- load --- */

static void lint_load(struct lint *l)
{
    const Orrery__LabLoad *load = l->lab->load;
    if (!load)
        return;
    if (load->clients < 1 || load->clients > LAB_CLIENTS_MAX)
        lab_fault(l->file, &load->clients, "clients is %u: expected 1 to %d", load->clients,
                  LAB_CLIENTS_MAX);
    if (!(load->rate >= 0 && load->rate <= LAB_RATE_MAX))
        lab_fault(l->file, &load->rate, "rate is %g: expected 0 to %d", load->rate, LAB_RATE_MAX);
    if (load->keys < 1 || load->keys > LAB_KEYS_MAX)
        lab_fault(l->file, &load->keys, "keys is %u: expected 1 to %d", load->keys, LAB_KEYS_MAX);
    if (load->value_bytes > LAB_VALUE_MAX)
        lab_fault(l->file, &load->value_bytes, "value_bytes is %u: the limit is %d",
                  load->value_bytes, LAB_VALUE_MAX);
    for (size_t i = 0; i < load->n_mix; i++) {
        uint32_t mix[LOAD_KINDS];
        if (!load_mix_parse(mix, load->mix[i]))
            lab_fault(l->file, load->mix[i],
                      "invalid mix '%.40s': expected set, get, del, incr, exec, append or cas "
                      "followed by a weight, such as \"set 70\"",
                      load->mix[i]);
    }
}

/* --- flaws, invariants, controls --- */

/* Some group takes it. */
static bool has_flaw(struct lint *l, const char *flaw, char *why, size_t why_size)
{
    bool taken = false;
    for (size_t i = 0; i < l->lab->n_groups && !taken; i++) {
        struct cluster_instance instance;
        struct cluster_group group = lab_group(l->lab, i, &instance);
        instance.flaws = &flaw;
        instance.n_flaws = 1;
        taken = vocabulary_accepts(&group, why, why_size);
    }
    return taken;
}

/* CHECKER/INVARIANT: that there is. */
void lint_checked(struct lint *l, const void *at, const char *name)
{
    struct buf list = {0};
    bool found = false;
    const char *checker;
    const struct invariant *invariant;
    for (size_t i = 0; (invariant = check_invariant(i, &checker)) != NULL; i++) {
        char known[80];
        (void)snprintf(known, sizeof known, "%s/%s", checker, invariant->name);
        found |= strcmp(known, name) == 0;
        buf_printf(&list, "%s%s", i ? ", " : "", known);
    }
    if (!found)
        lab_fault(l->file, at, "there is no invariant '%.80s': the invariants are %.*s", name,
                  (int)list.len, (const char *)list.base);
    buf_free(&list);
}

static void lint_flaws(struct lint *l)
{
    char why[400];
    for (size_t i = 0; i < l->lab->n_flaws; i++) {
        const Orrery__LabFlaw *f = l->lab->flaws[i];
        lint_require(l, f, f->flaw, "flaw");
        lint_require(l, f, f->title, "title");
        lint_require(l, f, f->refutes, "refutes");
        if (*f->flaw && l->words.n && !has_flaw(l, f->flaw, why, sizeof why))
            lab_fault(l->file, f->flaw, "%s", why);
        if (*f->refutes)
            lint_checked(l, f->refutes, f->refutes);
        if (f->tries > FLAW_TRIES_MAX)
            lab_fault(l->file, &f->tries, "tries is %u: the limit is %d", f->tries, FLAW_TRIES_MAX);
        lint_lines(l, f->do_, f->n_do_);
        lint_expected_events(l, f, f->until, f->n_until);
    }
}

static void lint_rule_moment(struct lint *l, const Orrery__RuleMoment *moment)
{
    lint_require(l, moment, moment->event, "event");
    lint_require(l, moment, moment->say, "say");
    if (*moment->event)
        lint_pattern(l, moment->event, moment->event);
}

static void lint_rule(struct lint *l, const Orrery__Rule *rule)
{
    char why[400];
    lint_require(l, rule, rule->flaw, "flaw");
    lint_require(l, rule, rule->title, "title");
    lint_require(l, rule, rule->ask, "ask");
    if (*rule->flaw && l->words.n && !has_flaw(l, rule->flaw, why, sizeof why))
        lab_fault(l->file, rule->flaw, "%s", why);
    if (rule->n_choices < 2 || rule->n_steps == 0)
        lab_fault(l->file, rule, "a rule needs at least two choices and one step");
    for (size_t i = 0; i < rule->n_choices; i++)
        if (*rule->choices[i]->refutes)
            lint_checked(l, rule->choices[i]->refutes, rule->choices[i]->refutes);
    for (size_t i = 0; i < rule->n_steps; i++) {
        const Orrery__RuleStep *step = rule->steps[i];
        if (step->removed)
            lint_rule_moment(l, step->removed);
        else
            lab_fault(l->file, step, "removed is missing");
        if (step->restored)
            lint_rule_moment(l, step->restored);
    }
}

static void lint_invariants(struct lint *l)
{
    for (size_t i = 0; i < l->lab->n_invariants; i++) {
        const Orrery__Invariant *v = l->lab->invariants[i];
        char name[200];
        lint_require(l, v, v->text, "text");
        snprintf(name, sizeof name, "%.80s/%.80s", v->checker, v->invariant);
        lint_checked(l, v, name);
    }
    for (size_t i = 0; i < l->lab->n_breaks; i++)
        lint_checked(l, l->lab->breaks[i], l->lab->breaks[i]);
}

static void lint_goals(struct lint *l)
{
    for (size_t i = 0; i < l->lab->n_goals; i++) {
        const Orrery__Goal *g = l->lab->goals[i];
        lint_require(l, g, g->ask, "ask");
        for (size_t k = 0; k < g->n_until; k++)
            if (g->until[k]->n_then)
                lab_fault(
                    l->file, g->until[k],
                    "a goal cannot run commands with 'then', because the user has to reach it");
        if (g->n_until == 0)
            lab_fault(l->file, g,
                      "until is missing: list the events that show that the goal was reached");
        lint_expected_events(l, g, g->until, g->n_until);
    }
}

static bool has_group(const Orrery__Lab *lab, const char *name)
{
    for (size_t i = 0; i < lab->n_groups; i++)
        if (strcmp(lab->groups[i]->name, name) == 0)
            return true;
    return false;
}

/* The line is checked for the first node and the first value. */
static void lint_command_control(struct lint *l, const Orrery__Control *c)
{
    struct buf line = {0};
    lint_require(l, c, c->title, "title");
    for (const char *at = c->line; *at;) {
        bool node = strncmp(at, "NODE", 4) == 0, value = strncmp(at, "VALUE", 5) == 0;
        if (value && !c->n_choices)
            buf_printf(&line, "%.10g", c->max);
        else
            buf_append(&line, node    ? bytes_str("n1")
                              : value ? bytes_str(c->choices[0])
                                      : bytes_of(at, 1));
        at += node ? 4 : value ? 5 : 1;
    }
    buf_append(&line, bytes_of("", 1));
    lint_line(l, c, (const char *)line.base);
    buf_free(&line);
}

static void lint_control(struct lint *l, const Orrery__Control *c)
{
    static const char *const kinds[] = {"kill",  "pause",   "resume", "restart", "stop",  "power",
                                        "cut",   "heal",    "link",   "disk",    "clock", "pace",
                                        "break", "setting", "do",     "command"};
    bool found = false, setting = false;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        found |= strcmp(kinds[i], c->kind) == 0;
    if (!found)
        lab_fault(l->file, c,
                  "there is no control '%.40s': expected kill, pause, resume, restart, stop, "
                  "power, cut, heal, link, disk, clock, pace, break, setting, do or command",
                  c->kind);
    if (strcmp(c->kind, "command") == 0)
        lint_command_control(l, c);
    bool beyond = strcmp(c->kind, "link") == 0 &&
                  (strcmp(c->group, "all") == 0 || strcmp(c->group, "clients") == 0);
    if (*c->group && !beyond && !has_group(l->lab, c->group))
        lab_fault(l->file, c->group, "there is no group '%.40s'", c->group);
    if (strcmp(c->kind, "setting") != 0 || !l->words.n)
        return;
    for (size_t i = 0; i < l->words.n; i++)
        setting |= vocabulary_has_setting(&l->words, i, c->setting, strlen(c->setting));
    if (!setting)
        lab_fault(l->file, c, "the protocol has no setting '%.40s'", c->setting);
}

static void lint_head(struct lint *l)
{
    const Orrery__Lab *lab = l->lab;
    lint_require(l, lab, lab->name, "name");
    lint_require(l, lab, lab->title, "title");
    lint_require(l, lab, lab->promise, "promise");
    lint_require(l, lab, lab->group, "group");
    lint_strip(l, l->sandbox ? l->sandbox->strip : lab->strip);
    if (*lab->name && !l->file->is_chapter && !lab_name_ok(lab->name))
        lab_fault(l->file, lab->name,
                  "'%.60s' is not a valid lab name: use lowercase letters, digits and hyphens, at "
                  "most %d characters",
                  lab->name, LAB_NAME_MAX - 1);
    /* Any other word is a group of one's own. */
    const char *near = contents_suggest_part(lab->group);
    if (near)
        lab_warn(l->file, lab->group, "'%.40s' would start a new group of labs: did you mean %s?",
                 lab->group, near);
    if (lab->seconds > LAB_SECONDS_MAX)
        lab_fault(l->file, &lab->seconds, "seconds is %u: the limit is %d", lab->seconds,
                  LAB_SECONDS_MAX);
}

void lab_lint(struct lab_file *f)
{
    struct lint *l = calloc(1, sizeof *l);
    CHECK(l);
    l->file = f;
    l->lab = f->lab;
    l->sandbox = f->is_chapter ? f->lab->sandbox : NULL;
    lint_head(l);
    l->nodes = lab_nodes(f->lab);
    lint_groups(f, &l->words);
    lint_load(l);
    lint_terms(l);
    if (f->lab->task)
        lint_task(l);
    else if (l->sandbox)
        lint_sandbox(l);
    else
        lint_walk(l);
    lint_ending(l, f->lab->ending);
    lint_goals(l);
    lint_invariants(l);
    lint_flaws(l);
    for (size_t i = 0; i < l->lab->n_rules; i++)
        lint_rule(l, l->lab->rules[i]);
    for (size_t i = 0; i < l->lab->n_controls; i++)
        lint_control(l, l->lab->controls[i]);
    if (f->n_faults == 0 && !f->lab->task && !l->sandbox)
        lint_warn(l);
    vocabulary_free(&l->words);
    free(l);
}
