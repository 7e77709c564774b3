/* Corrupting or truncating a recording may make its verdict unknown, but must never turn a pass
 * into a failure or a failure into a pass. */
#include "unit/support/unit.h"

#include "base/crc32c.h"
#include "base/wire.h"
#include "check/check.h"
#include "cluster/folder.h"
#include "timeline/recording/orr.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <zstd.h>

enum { CUTS = 12, PARTS = 16 };

static char folder[64], path[80], copy[80];
static struct buf whole;
static uint64_t entries_read; /* Set by check_recording(). */

static int set_up(void **state)
{
    (void)state;
    (void)snprintf(folder, sizeof folder, "/tmp/orrery-damage-XXXXXX");
    if (!mkdtemp(folder))
        return -1;
    (void)snprintf(path, sizeof path, "%s/whole.orr", folder);
    (void)snprintf(copy, sizeof copy, "%s/copy.orr", folder);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    buf_free(&whole);
    folder_remove(folder);
    return 0;
}

static void record_lab(const char *lab, const char *flaw)
{
    char line[400];
    struct stat st;
    (void)snprintf(line, sizeof line,
                   "XDG_STATE_HOME=%s XDG_RUNTIME_DIR=%s %s run %s --headless --sim --seed 7 "
                   "%s %s --record %s >%s/said 2>&1",
                   folder, folder, ORRERY, lab, flaw ? "--bug" : "", flaw ? flaw : "", path,
                   folder);
    int status = system(line);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) <= 1);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    assert_true(fd >= 0 && fstat(fd, &st) == 0);
    buf_clear(&whole);
    size_t n = (size_t)st.st_size;
    assert_int_equal(read(fd, buf_extend(&whole, n), n), n);
    (void)close(fd);
}

/* Returns VERDICT_NOTHING if the file cannot be opened. */
static enum verdict check_recording(const char *file)
{
    char why[600];
    entries_read = 0;
    struct timeline *t = timeline_open(file, why, sizeof why);
    if (!t)
        return VERDICT_NOTHING;
    struct check *c = check_timeline(t, 0, 0, NULL, &entries_read);
    enum verdict v = check_verdict(c);
    check_free(c);
    timeline_free(t);
    return v;
}

/* Checks a copy of the first `n` bytes in which one bit at offset `wrong` is flipped. */
static enum verdict check_damaged_copy(size_t n, size_t wrong)
{
    int fd = open(copy, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    assert_true(fd >= 0);
    whole.base[wrong] ^= 1;
    assert_int_equal(write(fd, whole.base, n), n);
    whole.base[wrong] ^= 1;
    (void)close(fd);
    return check_recording(copy);
}

static void expect_not_reversed(const char *lab, enum verdict sound, enum verdict now,
                                const char *what, size_t at)
{
    if (now != sound && (now == VERDICT_PROVEN || now == VERDICT_REFUTED))
        fail_msg("%s: %s became %s, %s byte %zu", lab, verdict_name(sound), verdict_name(now), what,
                 at);
}

/* Writes the next `part.count` entries as their own chunk, and returns the position after them. */
static const uint8_t *put_part(struct buf *into, const uint8_t *from, const uint8_t *end,
                               struct orr_chunk part)
{
    const uint8_t *at = from;
    uint32_t most = part.count;
    uint64_t len = 0;
    for (part.count = 0; part.count < most && at < end; part.count++) {
        at = wire_varint(at, end, &len);
        assert_non_null(at);
        at += len;
    }
    part.codec = ORR_RAW;
    part.size = part.stored = (uint32_t)(at - from);
    part.crc = crc32c(0, from, part.stored);
    orr_chunk_header(&part, buf_extend(into, ORR_CHUNK_HEADER));
    buf_append(into, bytes_of(from, part.stored));
    return at;
}

/* Rewrites the recording with many small chunks and no index, so that damage loses only some
 * events. */
static void split_chunks(struct buf *into)
{
    struct orr_chunk c;
    struct buf events = {0};
    buf_append(into, bytes_of(whole.base, ORR_FILE_HEADER));
    for (size_t at = ORR_FILE_HEADER;; at += ORR_CHUNK_HEADER + c.stored) {
        assert_int_equal(orr_chunk_read(whole.base + at, &c), 0);
        if (c.type == ORR_INDEX)
            break;
        if (c.type != ORR_EVENTS) {
            buf_append(into, bytes_of(whole.base + at, ORR_CHUNK_HEADER + c.stored));
            continue;
        }
        buf_clear(&events);
        const uint8_t *stored = whole.base + at + ORR_CHUNK_HEADER;
        if (c.codec == ORR_RAW) /* A chunk of very few events does not compress. */
            buf_append(&events, bytes_of(stored, c.stored));
        else
            assert_int_equal(ZSTD_decompress(buf_extend(&events, c.size), c.size, stored, c.stored),
                             c.size);
        const uint8_t *from = events.base, *end = events.base + events.len;
        struct orr_chunk part = c;
        part.count = c.count / PARTS + 1;
        for (; from < end; part.first += part.count)
            from = put_part(into, from, end, part);
    }
    buf_free(&events);
}

/* Damages each chunk in turn. If `behind` is set, the violation must still be found without the
 * first chunk. */
static void damage_parts(const char *lab, enum verdict sound, bool behind)
{
    struct buf parts = {0}, kept = whole;
    struct orr_chunk c;
    split_chunks(&parts);
    whole = parts;
    for (size_t at = ORR_FILE_HEADER; at < whole.len; at += ORR_CHUNK_HEADER + c.stored) {
        assert_int_equal(orr_chunk_read(whole.base + at, &c), 0);
        if (c.type != ORR_EVENTS)
            continue;
        enum verdict now = check_damaged_copy(whole.len, at + ORR_CHUNK_HEADER);
        expect_not_reversed(lab, sound, now, "without the part that begins at", at);
        assert_true(!behind || c.first > 1 || now == VERDICT_REFUTED);
    }
    whole = kept;
    buf_free(&parts);
}

static void check_all_damage(const char *lab, const char *flaw, bool behind)
{
    struct orr_chunk c;
    size_t chunks = 0, events = 0;
    record_lab(lab, flaw);
    enum verdict sound = check_recording(path);
    assert_int_equal(sound, flaw ? VERDICT_REFUTED : VERDICT_PROVEN);
    uint64_t all_entries = entries_read;
    for (size_t at = ORR_FILE_HEADER; at + ORR_CHUNK_HEADER < whole.len; chunks++) {
        assert_int_equal(orr_chunk_read(whole.base + at, &c), 0);
        size_t end = at + ORR_CHUNK_HEADER + c.stored;
        const size_t wrong[] = {at + 5, at + ORR_CHUNK_HEADER + c.stored / 2, end - 1};
        for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
            enum verdict now = check_damaged_copy(whole.len, wrong[i]);
            expect_not_reversed(lab, sound, now, "by", wrong[i]);
            /* The verdict itself may survive: a slower machine writes more chunks, and each of
             * them may show the violation. */
            assert_true(c.type != ORR_EVENTS || entries_read < all_entries);
        }
        events += c.type == ORR_EVENTS;
        at = end;
        if (c.type == ORR_INDEX)
            break;
    }
    assert_true(events > 0 && chunks > events);
    damage_parts(lab, sound, behind);
    for (size_t i = 1; i < CUTS; i++) {
        size_t n = whole.len * i / CUTS;
        enum verdict now = check_damaged_copy(n, n);
        expect_not_reversed(lab, sound, now, "without what is behind", n);
        assert_true(now != VERDICT_PROVEN); /* The missing events could contain a violation. */
    }
}

static void damage_never_reverses_a_heartbeat_verdict(void **state)
{
    (void)state;
    check_all_damage("heartbeat", NULL, false);
    check_all_damage("heartbeat", "short-timeout", false);
}

static void damage_never_reverses_a_raft_verdict(void **state)
{
    (void)state;
    check_all_damage("raft", NULL, false);
    check_all_damage("raft", "commit-old-terms", true);
}

static void damage_never_reverses_a_wal_verdict(void **state)
{
    (void)state;
    check_all_damage("wal", NULL, false);
    check_all_damage("wal", "ack-before-sync", false);
}

static void damage_never_reverses_a_rate_limiting_verdict(void **state)
{
    (void)state;
    check_all_damage("rate-limiting", NULL, false);
    check_all_damage("rate-limiting", "whole-seconds", true);
}

static void damage_never_reverses_a_backpropagation_verdict(void **state)
{
    (void)state;
    check_all_damage("backpropagation", NULL, false);
    check_all_damage("backpropagation", "wrong-transpose", true);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(damage_never_reverses_a_heartbeat_verdict),
        cmocka_unit_test(damage_never_reverses_a_raft_verdict),
        cmocka_unit_test(damage_never_reverses_a_wal_verdict),
        cmocka_unit_test(damage_never_reverses_a_rate_limiting_verdict),
        cmocka_unit_test(damage_never_reverses_a_backpropagation_verdict),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
