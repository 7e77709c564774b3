/* A seed is all that a run depends on. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/registry.h"
#include "sim/campaign/trial.h"
#include "sim/pinned_link.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Raise this with each release, so that ORRERY_REWRITE=1 cannot change that release's hashes. */
enum { LAST_RELEASED_EDITION = 11 };
enum { TWICE = 4 };

static struct outcome run(const char *protocol, uint64_t seed, const char *recording)
{
    struct trial_wish wish = {.protocol = protocol};
    struct trial_watch watch = {.recording = recording};
    struct trial t;
    struct outcome o;
    char why[300];
    assert_true(trial_draw(&t, seed, &wish, why, sizeof why));
    if (trial_run(&t, &watch, &o, why, sizeof why) != 0)
        fail_msg("%s", why);
    trial_free(&t);
    return o;
}

static void same_seed_same_events(void **state)
{
    (void)state;
    for (uint32_t p = 0; registry_at(p); p++)
        for (uint64_t seed = 1; seed <= TWICE; seed++) {
            const char *protocol = registry_at(p)->name;
            struct outcome first = run(protocol, seed, NULL);
            struct outcome again = run(protocol, seed, NULL);
            assert_true(first.events > 1); /* One with nobody to ask does little. */
            assert_int_equal(first.hash, again.hash);
            assert_int_equal(first.events, again.events);
            assert_true(first.hash != run(protocol, seed + 1000, NULL).hash);
        }
}

/* Who looks on changes nothing. */
static void recording_changes_nothing(void **state)
{
    char path[] = "/tmp/orrery-test-XXXXXX";
    int fd = mkstemp(path);
    (void)state;
    assert_true(fd >= 0);
    close(fd);
    for (uint64_t seed = 1; seed <= 4; seed++) {
        assert_int_equal(run("heartbeat", seed, NULL).hash, run("heartbeat", seed, path).hash);
        assert_int_equal(run("kv", seed, NULL).hash, run("kv", seed, path).hash);
    }
    unlink(path);
}

/* Replays one link in every edition, and appends its line with the current hashes to `lines`.
 * Returns whether the hashes are as pinned, apart from those that `rewrite` may change. */
static bool check_link(const char *protocol, const char *line, bool rewrite, struct buf *lines)
{
    const struct pinned_link link = pinned_link_parse(line);
    bool same = true;
    uint64_t previous = 0;
    for (uint32_t edition = trial_first_edition(protocol); edition <= EDITION; edition++) {
        const bool released = edition <= LAST_RELEASED_EDITION;
        if (released && !link.hashes[edition])
            continue;
        const uint64_t hash = pinned_link_replay(&link, edition);
        if (hash != previous)
            buf_printf(lines, "%u=%016" PRIx64 " ", edition, hash);
        previous = hash;
        if (hash != link.hashes[edition] && (released || !rewrite)) {
            print_message("%s, %s edition %u: the hash %016" PRIx64 " is now %016" PRIx64 "\n",
                          protocol, released ? "released" : "unreleased", edition,
                          link.hashes[edition], hash);
            same = false;
        }
    }
    buf_printf(lines, "%s\n", link.text);
    return same && previous;
}

static bool check_links(const char *protocol, bool rewrite)
{
    char path[600], *line = NULL;
    size_t capacity = 0;
    struct buf lines = {0};
    bool same = true;
    (void)snprintf(path, sizeof path, "%s/tests/sim/links/%s.txt", ORRERY_SOURCE, protocol);
    FILE *f = fopen(path, "r");
    if (!f)
        fail_msg("%s is missing; see \"Add tests\" in docs/protocols.md", path);
    while (getline(&line, &capacity, f) > 0) {
        line[strcspn(line, "\n")] = 0;
        same &= check_link(protocol, line, rewrite, &lines);
    }
    (void)fclose(f);
    assert_true(lines.len > 0);
    if (rewrite && same) {
        f = fopen(path, "w");
        assert_non_null(f);
        assert_int_equal(fwrite(lines.base, 1, lines.len, f), lines.len);
        assert_int_equal(fclose(f), 0);
    }
    free(line);
    buf_free(&lines);
    return same;
}

static void hashes_are_pinned(void **state)
{
    const char *rewrite = getenv("ORRERY_REWRITE");
    bool same = true;
    (void)state;
    for (uint32_t p = 0; registry_at(p); p++)
        same &= check_links(registry_at(p)->name, rewrite && *rewrite == '1');
    if (!same)
        fail_msg("a stored link has a different hash; see \"Editions\" in CONTRIBUTING.md");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(same_seed_same_events),
        cmocka_unit_test(recording_changes_nothing),
        cmocka_unit_test(hashes_are_pinned),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
