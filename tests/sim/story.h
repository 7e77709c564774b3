/* Gives a sandbox a list of commands, and checks one of the resulting incidents. */
#ifndef ORRERY_TESTS_SIM_STORY_H
#define ORRERY_TESTS_SIM_STORY_H

#include "sim/narrated_sandbox.h"

#include "lab.h"

enum { ACTIONS_MAX = 8, SETTINGS_MAX = 4 };

struct story {
    const char *protocol, *settings[SETTINGS_MAX];
    struct {
        const char *command;
        uint64_t wait_ms;
    } actions[ACTIONS_MAX];
    /* The opening step of the incident to check mentions `root`. The other texts are optional. */
    const char *root, *headline, *expected, *forbidden;
    const char *reply; /* The label of the last arrow. */
    uint32_t nodes;
    bool harmless;       /* No incident of the whole run may report harm. */
    bool valid;          /* No check of the whole run may fail. */
    bool false_positive; /* As an exception, a running node may be declared dead. */
};

static void check_story(const struct story *story)
{
    struct scene s;
    struct cluster_instance instance = {.protocol = story->protocol, .settings = story->settings};
    while (instance.n_settings < SETTINGS_MAX && story->settings[instance.n_settings])
        instance.n_settings++;
    print_message("%s, seed 1: %s\n", story->protocol, story->root);
    begin(&s, instance, story->nodes, (struct session_options){.seed = 1, .watchable = true});
    simulate(&s, 4000);
    for (size_t i = 0; i < ACTIONS_MAX && story->actions[i].command; i++) {
        assert_true(act(&s, story->actions[i].command));
        simulate(&s, story->actions[i].wait_ms);
        update(&s);
    }
    end_run(&s);
    s.view.incidents->focus = 0;
    for (size_t i = 0; i < s.view.incidents->n_incidents; i++) {
        const Orrery__Incident *x = s.view.incidents->incidents[i];
        assert_false(story->harmless && x->state == ORRERY__INCIDENT__STATE__HARMED &&
                     !(story->false_positive && strcmp(x->state_label, "false positive") == 0));
        assert_false(story->valid && x->kind == ORRERY__INCIDENT__KIND__VIOLATION);
        for (size_t k = 0; k < x->n_steps; k++)
            if ((k == 0 || !*x->steps[k]->offset) && strstr(x->steps[k]->sentence, story->root))
                s.view.incidents->focus = x->id;
    }
    const Orrery__Incident *x = focus_of(s.view.incidents);
    if (story->headline && !strstr(x->headline, story->headline))
        fail_msg("the headline is '%s'", x->headline);
    if (story->expected)
        assert_displayed(&s.view, story->expected);
    if (story->reply)
        assert_string_equal(x->n_messages ? x->messages[x->n_messages - 1]->label : "",
                            story->reply);
    assert_false(story->forbidden && mentions(x, story->forbidden));
    view_free(&s.view);
}

#define STORY(...) check_story(&(struct story){.protocol = __VA_ARGS__})

#endif
