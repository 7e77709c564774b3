/* Every event, message and state that a protocol declares has a wording that fits its fields. */
#include "session_run.h"

#include "core/fsm.h"
#include "lab.h"
#include "registry/subject.h"
#include "session/sandbox.h"
#include "sim/world/modules.h"
#include "timeline/sentence.h"
#include "timeline/wording/template.h"

#include <string.h>

static void expect_fit(const struct schema *schema, const char *package, const char *of,
                       const char *template)
{
    char name[100];
    int length = (int)strcspn(of, " ");
    bool qualified = memchr(of, '.', (size_t)length);
    (void)snprintf(name, sizeof name, "%s%s%.*s", qualified ? "" : package, qualified ? "" : ".",
                   length, of);
    const struct schema_type *type = schema_find(schema, name);
    if (!type || !template_is_valid(type, of, template))
        fail_msg("%s: the row '%s' names a type, field or value that does not exist", package, of);
}

static void check_events(const struct schema *schema, const struct core_ops *ops,
                         const struct wording *w)
{
    for (const struct event_wording *row = w->events; row->of; row++)
        expect_fit(schema, ops->name, row->of, row->sentence);
    for (size_t i = 0; ops->traces[i]; i++) {
        const char *name = ops->traces[i]->name;
        const struct event_wording *row = event_wording_find(
            &(struct template_input){.type = schema_find(schema, name), .protocol = ops->name});
        while (row && strchr(row->of, ' ') && row[1].of &&
               strncmp(row->of, row[1].of, strcspn(row->of, " ")) == 0)
            row++;
        if (!row || strchr(row->of, ' '))
            fail_msg("%s needs a sentence without conditions", name);
        else
            expect_fit(schema, ops->name, row->of, row->sentence);
    }
}

static void check_messages(const struct schema *schema, const struct core_ops *ops,
                           const struct wording *w)
{
    for (const struct message_wording *row = w->messages; row && row->of; row++)
        expect_fit(schema, ops->name, row->of, row->detail);
    for (unsigned i = 0; ops->message && i < ops->message->n_fields; i++) {
        if (!(ops->message->fields[i].flags & PROTOBUF_C_FIELD_FLAG_ONEOF))
            continue;
        const ProtobufCMessageDescriptor *kind = ops->message->fields[i].descriptor;
        bool found = false;
        for (const struct message_wording *row = w->messages; row && row->of; row++)
            found = found || strcmp(row->of, kind->short_name) == 0;
        if (!found)
            fail_msg("%s needs a label without conditions", kind->name);
    }
}

static bool words_state(const struct wording *w, const char *machine, const char *state)
{
    for (; w; w = wording_find(w->extends))
        for (const struct state_wording *row = w->states; row && row->machine; row++)
            if (!row->from && !row->after && strcmp(row->machine, machine) == 0 &&
                strcmp(row->to, state) == 0)
                return true;
    return false;
}

static void check_states(const struct schema *schema, const struct core_ops *ops,
                         const struct wording *w)
{
    for (const struct state_wording *row = w->states; row && row->machine; row++) {
        expect_fit(schema, ops->name, "orrery.Move", row->sentence);
        if (row->after)
            expect_fit(schema, ops->name, row->after, NULL);
    }
    for (const struct fsm_table *const *m = ops->machines; m && *m; m++)
        for (uint32_t i = 0; i < (*m)->n; i++)
            if (!words_state(w, (*m)->name, (*m)->states[i].name))
                fail_msg("%s: the state '%s' needs a sentence", ops->name, (*m)->states[i].name);
}

static void everything_that_is_declared_has_a_wording(void **state)
{
    (void)state;
    for (size_t i = 0; subjects[i]; i++) {
        const struct core_ops *ops = sim_find(subjects[i]->name);
        struct schema *schema = schema_new();
        assert_non_null(subjects[i]->wording);
        assert_true(schema_add(schema, ops->schema()) >= 0);
        check_events(schema, ops, subjects[i]->wording);
        check_messages(schema, ops, subjects[i]->wording);
        check_states(schema, ops, subjects[i]->wording);
        schema_free(schema);
    }
}

static void a_missing_field_or_value_is_detected(void **state)
{
    struct schema *schema = schema_new();
    const struct schema_type *type = schema_find(schema, "history.Complete");
    (void)state;
    assert_true(template_is_valid(type, "Complete outcome=OK", "{node} {ops.0.key}"));
    assert_false(template_is_valid(type, "Complete outcome=GOOD", ""));
    assert_false(template_is_valid(type, "Complete !result", ""));
    assert_false(template_is_valid(type, "Complete", "{ops.0.name}"));
    assert_false(template_is_valid(type, "Complete", "{client as color}"));
    schema_free(schema);
}

/* The transcript has each event's sentence, and then the style of each name in a window. */
static void transcribe(const char *protocol, const struct todo *todo, uint64_t until_ms,
                       struct buf *into)
{
    struct session_options options = {.simulated = true, .watchable = true, .seed = 7};
    struct run r = {.todo = todo, .until_ms = until_ms};
    struct sandbox_plan plan;
    struct entry e;
    sandbox_plan(&plan, &(struct cluster_instance){.protocol = protocol}, 0, &options);
    run(&r, &options, "sentences");
    sandbox_plan_free(&plan);
    struct source source = open_source(r.path);
    for (uint64_t i = 1; timeline_get(source.timeline, i, &e); i++) {
        timeline_sentence(source.timeline, &e, into);
        buf_printf(into, "\n");
    }
    Orrery__Window *w = timeline_view_whole(source.view, until_ms * MS);
    assert_int_equal(w->n_styles, w->n_names);
    for (size_t i = 0; i < w->n_names; i++)
        buf_printf(into, "%s is %s%s\n", w->names[i], w->styles[i]->label,
                   w->styles[i]->routine ? ", routine" : "");
    buf_append(into, bytes_of("", 1));
    orrery__window__free_unpacked(w, NULL);
    close_source(&source);
}

static const struct {
    const char *protocol;
    uint64_t until_ms;
    struct todo todo[12];
    const char *expected[14];
} runs[] = {
    {"twopc",
     6000,
     {{201, "set n5 every_ms=0"},
      {202, "kill n5"},
      {300, "do n6 pay a b=5"},
      {3000, "do n3 veto"},
      {3001, "do n6 pay a b=5"}},
     {"n2 is done with T1, which it committed\n", "n2 is done with T2, which it aborted\n",
      "n1 is done with T1, which committed\n", "n1 is done with T2, which aborted\n",
      "n3 voted no on T2 because you told it to\n", "Work is Execute\n", "Vote is Vote: no\n",
      "request is commit request\n"}},
    {"raft",
     1500,
     {{1100, "ask n2 SET k 'a\nb'"}},
     {"AppendEntries is Heartbeat, routine\n", "AppendEntries is AppendEntries\n",
      "Appended is AppendEntries reply, routine\n", "Appended is AppendEntries reply\n",
      " voted for itself in term 1\n", "n2 began a client's operation: set k a\\nb\n",
      "Orrery sent n1 a request: SET x 7\n"}},
    {"kafka",
     9000,
     {{3000, "kill n2"}, {5500, "restart n2"}},
     {"because a follower caught up\n", "request is Produce\n",
      "response is Fetch response, routine\n", "response is Fetch response\n"}},
    {"heartbeat",
     200,
     {{100, "link n1 all --cut"},
      {100, "link n1 n2 --delay 1s --loss 10%"},
      {100, "cut n1 n3,n4"},
      {100, "heal"},
      {100, "disk n2 --slow 8s"},
      {100, "clock n2 --skew -2s"},
      {100, "set all phi=5"},
      {100, "hold --only Beat"},
      {100, "hold --off"},
      {100, "add"},
      {100, "kill n2"}},
     {"You isolated n1\n", "You changed the link between n1 and n2: 1 s delay, 10% packet loss\n",
      "You partitioned n1 from n3 and n4\n", "You repaired every link\n",
      "You added 8 s to each fsync on n2\n", "You skewed the clock of n2 by -2 s\n",
      "You set phi=5 on n1, n2, n3 and n4\n", "You started holding back Beat messages\n",
      "You stopped holding back messages\n", "You added a node\n", "You killed n2\n"}},
};

static void runs_are_put_into_words(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        struct buf text = {0};
        transcribe(runs[i].protocol, runs[i].todo, runs[i].until_ms, &text);
        for (const char *const *line = runs[i].expected; *line; line++)
            if (!strstr((const char *)text.base, *line))
                fail_msg("%s (seed 7) never said: %s", runs[i].protocol, *line);
        assert_null(strstr((const char *)text.base, "(not recorded)"));
        buf_free(&text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(everything_that_is_declared_has_a_wording),
                                       cmocka_unit_test(a_missing_field_or_value_is_detected),
                                       cmocka_unit_test(runs_are_put_into_words)};
    struct lab lab = {0};
    lab_home(&lab);
    if (setenv("XDG_STATE_HOME", lab.home, 1) != 0 || uv_loop_init(&loop) != 0)
        return 1;
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed | uv_loop_close(&loop);
}
