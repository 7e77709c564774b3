/* Reproduces each task's hidden bug. The incidents must neither name the bug nor deny it, and
 * they must not describe any task's setup. */
#include "unit/support/unit.h"

#include "lab.h"
#include "lab/catalog/labs.h"
#include "lab/tasks/task_trial.h"
#include "viewers/narration.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { VARIANTS = 3 };

static char path[200];

static void check_text(const Orrery__Task *task, const char *text)
{
    static const char *const reassurances[] = {"can commit",           "can succeed",
                                               "succeeded and",        "still work",
                                               "No node is suspected", "Gossip continues"};
    for (size_t i = 0; i < sizeof reassurances / sizeof *reassurances; i++)
        if (strstr(text, reassurances[i]))
            fail_msg("'%s' assumes that there is no bug", text);
    for (size_t i = 0; i < task->n_causes; i++) {
        const char *name = task->causes[i]->name; /* A single word may occur by chance. */
        if ((strchr(name, '-') && strstr(text, name)) || strcasestr(text, task->causes[i]->text))
            fail_msg("'%s' names the cause %s", text, name);
    }
}

static void check_incident(const Orrery__Task *task, const Orrery__Incident *x)
{
    assert_int_not_equal(x->kind, ORRERY__INCIDENT__KIND__VIOLATION);
    assert_int_not_equal(x->state, ORRERY__INCIDENT__STATE__TOLERATED);
    assert_int_not_equal(x->state, ORRERY__INCIDENT__STATE__RECOVERED);
    assert_int_equal(x->n_actions, 0);
    assert_int_not_equal(x->state, ORRERY__INCIDENT__STATE__HARMED);
    check_text(task, x->headline);
    check_text(task, x->waiting);
    for (size_t i = 0; i < x->n_steps; i++)
        check_text(task, x->steps[i]->sentence);
}

static Orrery__Incidents *end_and_read_incidents(struct task_trial *trial)
{
    char why[600];
    task_trial_free(trial);
    struct timeline *t = timeline_open(path, why, sizeof why);
    assert_non_null(t);
    Orrery__Incidents *all = narration_find_recorded_incidents(t, 0);
    timeline_free(t);
    return all;
}

/* Returns the number of incidents that it checked. */
static size_t check_variant(const struct labs *labs, const char *name, uint32_t variant)
{
    char why[600];
    struct lab_file file;
    const struct task_selection selection = {.student = "", .variant = variant};
    print_message("%s, variant %u\n", name, variant);
    assert_true(labs_read_to_play(labs, name, &selection, &file, why, sizeof why));
    const struct task_trial_options options = {
        .lab = file.lab, .script = file.lab->task->solution, .recording = path};
    (void)unlink(path);
    struct task_trial *trial = task_trial_new(&options);
    task_trial_finish(trial);
    assert_true(task_trial_passed(trial));
    Orrery__Incidents *all = end_and_read_incidents(trial);
    size_t n = all->n_incidents;
    for (size_t i = 0; i < n; i++)
        check_incident(file.lab->task, all->incidents[i]);
    orrery__incidents__free_unpacked(all, NULL);
    lab_file_free(&file);
    return n;
}

static void check_setup_is_hidden(const struct labs *labs, const char *name)
{
    char why[600];
    struct lab_file file;
    const struct task_selection selection = {.student = "", .variant = 1};
    assert_true(labs_read_to_play(labs, name, &selection, &file, why, sizeof why));
    (void)unlink(path);
    struct task_trial *trial =
        task_trial_new(&(struct task_trial_options){.lab = file.lab, .recording = path});
    while (!task_trial_run(trial) ||
           task_trial_run(trial)->phase == ORRERY__TASK_PHASE__TASK_PREPARING)
        assert_true(task_trial_advance(trial));
    Orrery__Incidents *all = end_and_read_incidents(trial);
    for (size_t i = 0; i < all->n_incidents; i++)
        if (all->incidents[i]->id == all->focus &&
            all->incidents[i]->kind != ORRERY__INCIDENT__KIND__PROTOCOL)
            fail_msg("%s opens with '%s'", name, all->incidents[i]->headline);
    orrery__incidents__free_unpacked(all, NULL);
    lab_file_free(&file);
}

static void incidents_keep_setups_and_bugs_hidden(void **state)
{
    static struct labs labs;
    const Orrery__Notebook notebook = ORRERY__NOTEBOOK__INIT;
    Orrery__Labs *found = orrery__labs__unpack(NULL, 0, (const uint8_t *)"");
    char why[600];
    size_t checked = 0;
    (void)state;
    assert_true(labs_open(&labs, why, sizeof why));
    for (size_t i = 0; i < labs.n; i++)
        tasks_list(labs.labs[i].path, labs.labs[i].name, &notebook, found);
    for (size_t i = 0; i < found->n_tasks; i++) {
        if (found->tasks[i]->design) /* Its page has no narration. */
            continue;
        check_setup_is_hidden(&labs, found->tasks[i]->name);
        if (strcmp(found->tasks[i]->kind, "diagnose") != 0)
            continue;
        for (uint32_t variant = 1; variant <= VARIANTS; variant++)
            checked += check_variant(&labs, found->tasks[i]->name, variant);
    }
    assert_true(checked > 0);
    orrery__labs__free_unpacked(found, NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(incidents_keep_setups_and_bugs_hidden)};
    struct lab lab = {0};
    lab_home(&lab);
    (void)setenv("ORRERY_LABS", ORRERY_SOURCE "/labs", 1);
    (void)snprintf(path, sizeof path, "%.160s/task.orr", lab.home);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
