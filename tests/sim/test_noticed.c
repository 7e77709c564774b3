/* After a fault, its incident says which nodes noticed it, and the terminal's header shows roles.
 */
#include "session_run.h"

#include "cluster/groups.h"
#include "incidents/incidents.h"
#include "lab.h"
#include "registry/subject.h"
#include "sim/commands/catalogue.h"
#include "sim/world/modules.h"
#include "terminal/layout.h"

#include <string.h>

static const struct {
    const char *protocol, *fault, *summary, *header;
    uint64_t until_ms;
} cases[] = {
    {"raft", "kill leader", "became the leader after", "leader", 2000},
    {"raft", "cut leader followers", "stepped down as the leader", "follower", 2500},
    {"kafka", "kill controller", "as the controller", "controller", 3000},
    {"kafka", "pause n1", "so it marked n1 offline", "consumer", 6000},
    {"twopc", "kill coordinator", "connections to n1 close", "coordinator", 2000},
    {"twopc", "pause participant", "so it aborted T", "participant", 15000},
    {"hashing", "pause n2", "did not respond", "server", 3000},
    {"breaker", "pause databases", "circuit breaker opened after", "database", 4000},
    {"gossip", "kill 2", "suspected n2", "member", 6000},
    {"eventual", "kill 2", "Reads and writes can succeed", "replica", 1500},
};

static void record(struct run *r, const char *protocol)
{
    const struct cluster_instance instance = {.protocol = protocol};
    const struct cluster_group group = {
        .nodes = catalogue_usual_nodes(protocol), .instances = &instance, .n_instances = 1};
    struct with_clients all;
    groups_with_clients(&all, &group);
    struct session_options o = {
        .groups = all.groups, .n_groups = all.n, .load = all.load, .seed = 3};
    run(r, &o, "noticed");
}

/* Reads up to the command that ends the run. */
static void read_run(struct model *m, struct timeline *t)
{
    uint64_t end = timeline_newest(t);
    struct entry e;
    while (timeline_get(t, end, &e) && e.head.body != ORRERY__EVENT__BODY_OPERATOR)
        end--;
    model_init(m, terminal_source_timeline(t), TERMINAL_MARKS);
    model_read(m, end - 1);
}

static void read_faults(struct timeline *t, struct buf *into)
{
    Orrery__Incidents *all = incidents_of(t, 0, 0);
    for (size_t i = 0; i < all->n_incidents; i++) {
        const Orrery__Incident *x = all->incidents[i];
        if (x->kind != ORRERY__INCIDENT__KIND__FAULT)
            continue;
        buf_printf(into, "%s\n%s\n", x->headline, x->waiting);
        for (size_t k = 0; k < x->n_steps; k++)
            buf_printf(into, "%s\n", x->steps[k]->sentence);
    }
    orrery__incidents__free_unpacked(all, NULL);
}

static void expect(struct buf *text, const char *part, const char *fault)
{
    if (!memmem(text->base, text->len, part, strlen(part)))
        fail_msg("%s: '%s' is not in '%.*s'", fault, part, (int)text->len,
                 (const char *)text->base);
    buf_free(text);
}

static void each_protocol_says_who_noticed(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct todo todo[] = {{1200, cases[i].fault}, {0, NULL}};
        struct run r = {.todo = todo, .until_ms = cases[i].until_ms};
        struct buf summary = {0}, header = {0};
        struct model model;
        struct geometry g;
        struct canvas c;
        record(&r, cases[i].protocol);
        struct source source = open_source(r.path);
        read_run(&model, source.timeline);
        read_faults(source.timeline, &summary);
        expect(&summary, cases[i].summary, cases[i].fault);
        geometry_make(&g, 120, model.lanes.n, 1, 0);
        canvas_init(&c, 120, 1, false);
        layout_roles(&c, 0, &g, &model, UINT64_MAX);
        canvas_line(&c, 0, &header);
        expect(&header, cases[i].header, cases[i].fault);
        canvas_free(&c);
        model_free(&model);
        close_source(&source);
    }
}

/* The run fails the test if it rejects a command. */
static void suggested_commands_are_accepted(void **state)
{
    (void)state;
    for (size_t i = 0; subjects[i]; i++) {
        char text[200], *rest = text;
        struct todo todo[4] = {{0}};
        if (!subjects[i]->first_step || sim_module(subjects[i]->name))
            continue;
        (void)snprintf(text, sizeof text, "%s", subjects[i]->first_step);
        for (size_t k = 0; k < 3 && strsep(&rest, "'") && rest; k++)
            todo[k] = (struct todo){800 + 10 * k, strsep(&rest, "'")};
        assert_non_null(todo[0].line);
        record(&(struct run){.todo = todo, .until_ms = 850}, subjects[i]->name);
    }
}

static void the_answer_to_a_command_has_its_own_row(void **state)
{
    (void)state;
    const struct todo todo[] = {{100, "do n1 ask SET x 7"}, {200, "do n2 ask GET x"}, {0, NULL}};
    struct run r = {.todo = todo, .until_ms = 300};
    struct buf rows = {0};
    struct model model;
    record(&r, "quorum");
    struct source source = open_source(r.path);
    read_run(&model, source.timeline);
    for (size_t i = 0; i < model_rows(&model); i++)
        row_sentence(&model, model_row(&model, i), &rows);
    expect(&rows, "n2 answered: 7", todo[1].line);
    model_free(&model);
    close_source(&source);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_protocol_says_who_noticed),
                                       cmocka_unit_test(the_answer_to_a_command_has_its_own_row),
                                       cmocka_unit_test(suggested_commands_are_accepted)};
    struct lab lab = {0};
    lab_home(&lab);
    if (setenv("XDG_STATE_HOME", lab.home, 1) != 0 || uv_loop_init(&loop) != 0)
        return 1;
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed | uv_loop_close(&loop);
}
