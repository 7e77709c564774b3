/* The source index must keep up with the protocols, so it is compared with what they declare and
 * with the events of a simulated run. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/fsm.h"
#include "core/registry.h"
#include "ml/modules.h"
#include "sim/campaign/trial.h"
#include "timeline/pattern/pattern.h"
#include "viewers/source_index.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { SEED = 3, SEED_WITH_NO_VOTE = 10, SAMPLES_PER_KIND = 12, KINDS = 64 };

static struct timeline *simulate(const char *protocol, uint64_t seed)
{
    char path[] = "/tmp/orrery-source-XXXXXX", why[300];
    struct trial_wish wish = {.protocol = protocol, .seconds = 5};
    struct trial_watch watch = {.recording = path};
    struct trial trial;
    struct outcome outcome;
    assert_int_equal(close(mkstemp(path)), 0);
    assert_int_equal(unlink(path), 0);
    assert_true(trial_draw(&trial, seed, &wish, why, sizeof why));
    assert_int_equal(trial_run(&trial, &watch, &outcome, why, sizeof why), 0);
    trial_free(&trial);
    struct timeline *t = timeline_open(path, why, sizeof why);
    assert_non_null(t);
    assert_int_equal(unlink(path), 0);
    return t;
}

static bool has_pattern(const Orrery__SourceIndex *index, const char *wanted, bool allow_conditions)
{
    size_t length = strlen(wanted);
    for (size_t i = 0; i < index->n_sites; i++) {
        const char *pattern = index->sites[i]->pattern;
        if (strncmp(pattern, wanted, length) == 0 &&
            (!pattern[length] || (allow_conditions && pattern[length] == ' ')))
            return true;
    }
    return false;
}

static int count_missing_states(const Orrery__SourceIndex *index, const struct fsm_table *machine)
{
    char any_state[100], one_state[200];
    uint32_t targets = 0;
    int missing = 0;
    for (uint32_t i = 0; i < machine->n; i++)
        targets |= machine->states[i].next;
    (void)snprintf(any_state, sizeof any_state, "move machine=\"%s\"", machine->name);
    for (uint32_t i = 0; i < machine->n; i++) {
        (void)snprintf(one_state, sizeof one_state, "%s to=\"%s\"", any_state,
                       machine->states[i].name);
        if (targets >> i & 1 && !has_pattern(index, any_state, false) &&
            !has_pattern(index, one_state, false)) {
            print_error("no source for %s\n", one_state);
            missing++;
        }
    }
    return missing;
}

static int count_missing_declarations(const struct core_ops *ops)
{
    Orrery__SourceIndex *index = source_index_read(ops->name);
    int missing = 0;
    assert_non_null(index);
    for (size_t i = 0; ops->traces && ops->traces[i]; i++)
        if (!has_pattern(index, ops->traces[i]->name, true)) {
            print_error("%s: no source for %s\n", ops->name, ops->traces[i]->name);
            missing++;
        }
    for (size_t i = 0; ops->machines && ops->machines[i]; i++)
        missing += count_missing_states(index, ops->machines[i]);
    orrery__source_index__free_unpacked(index, NULL);
    return missing;
}

static void every_declared_event_and_state_has_source(void **state)
{
    int missing = 0;
    (void)state;
    for (uint32_t i = 0; registry_at(i); i++)
        missing += count_missing_declarations(registry_at(i));
    for (uint32_t i = 0; module_at(i); i++)
        missing += count_missing_declarations(module_at(i));
    assert_int_equal(missing, 0);
}

static int count_invalid_patterns(struct timeline *t, const char *protocol)
{
    Orrery__SourceIndex *index = source_index_read(protocol);
    int invalid = 0;
    for (size_t i = 0; i < index->n_sites; i++) {
        const char *pattern = index->sites[i]->pattern;
        struct buf packed = {0};
        char why[300];
        if (*pattern && !pattern_compile(pattern, timeline_schema(t), timeline_start(t, 1), &packed,
                                         why, sizeof why)) {
            print_error("%s: %s: %s\n", protocol, pattern, why);
            invalid++;
        }
        buf_free(&packed);
    }
    orrery__source_index__free_unpacked(index, NULL);
    return invalid;
}

static int count_unexplained_events(struct timeline *t, const char *protocol, uint32_t body)
{
    uint32_t seen[KINDS] = {0};
    int unexplained = 0;
    struct entry e;
    for (uint64_t ordinal = 1; timeline_get(t, ordinal, &e); ordinal++) {
        struct source_lookup lookup;
        if (e.head.body != body || seen[e.head.kind % KINDS]++ >= SAMPLES_PER_KIND)
            continue;
        source_lookup_event(&lookup, t, &e);
        if (lookup.source.n_sites == 0 || lookup.source.sites[0]->general) {
            struct buf text = {0};
            timeline_describe(t, &e, &text);
            print_error("%s, seed %d: no source for %.*s\n", protocol, SEED, (int)text.len,
                        (const char *)text.base);
            buf_free(&text);
            seen[e.head.kind % KINDS] = SAMPLES_PER_KIND;
            unexplained++;
        }
        source_lookup_free(&lookup);
    }
    return unexplained;
}

static void simulated_events_lead_to_specific_functions(void **state)
{
    int problems = 0;
    (void)state;
    for (uint32_t i = 0; registry_at(i); i++) {
        const char *protocol = registry_at(i)->name;
        struct timeline *t = simulate(protocol, SEED);
        problems += count_invalid_patterns(t, protocol);
        problems += count_unexplained_events(t, protocol, ORRERY__EVENT__BODY_TRACE);
        problems += count_unexplained_events(t, protocol, ORRERY__EVENT__BODY_MOVE);
        problems += count_unexplained_events(t, protocol, ORRERY__EVENT__BODY_SEND);
        timeline_free(t);
    }
    assert_int_equal(problems, 0);
}

static void only_a_yes_vote_leads_to_vote_yes(void **state)
{
    struct timeline *t = simulate("twopc", SEED_WITH_NO_VOTE);
    const struct schema_type *voted = schema_find(timeline_schema(t), "twopc.Voted");
    int yes_votes = 0, other_votes = 0;
    struct entry e;
    (void)state;
    for (uint64_t ordinal = 1; timeline_get(t, ordinal, &e); ordinal++) {
        struct source_lookup lookup;
        char vote[16];
        if (e.head.body != ORRERY__EVENT__BODY_TRACE || timeline_trace_type(t, &e) != voted)
            continue;
        schema_words(voted, trace_body(e.head.payload), "vote", vote, sizeof vote);
        bool is_yes = strcmp(vote, "yes") == 0;
        source_lookup_event(&lookup, t, &e);
        assert_int_equal(lookup.source.n_sites, 1);
        assert_int_equal(strcmp(lookup.source.sites[0]->frames[0]->function->name, "vote_yes") == 0,
                         is_yes);
        yes_votes += is_yes;
        other_votes += !is_yes;
        source_lookup_free(&lookup);
    }
    assert_true(yes_votes > 0);
    assert_true(other_votes > 0);
    timeline_free(t);
}

static void a_protocol_name_cannot_select_another_file(void **state)
{
    (void)state;
    assert_null(source_index_read("../data/raft"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_declared_event_and_state_has_source),
        cmocka_unit_test(simulated_events_lead_to_specific_functions),
        cmocka_unit_test(only_a_yes_vote_leads_to_vote_yes),
        cmocka_unit_test(a_protocol_name_cannot_select_another_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
