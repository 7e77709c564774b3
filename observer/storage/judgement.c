#include "storage/judgement.h"

#include "base/must.h"
#include "check/report.h"
#include "output/output.h"
#include "registry/version.h"
#include "storage/paths.h"
#include "timeline/schema/clean.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { KEPT_MAX = 1 << 16, PROGRAM_ROOM = 64 };

static const Orrery__CheckResult results[] = {
    [VERDICT_PROVEN] = ORRERY__CHECK_RESULT__CHECK_PROVEN,
    [VERDICT_NOTHING] = ORRERY__CHECK_RESULT__CHECK_OPEN,
    [VERDICT_UNKNOWN] = ORRERY__CHECK_RESULT__CHECK_UNKNOWN,
    [VERDICT_REFUTED] = ORRERY__CHECK_RESULT__CHECK_REFUTED,
};

/* The finding's sentence, followed by the lines of its explanation. */
static char *sentence_of(const struct finding *f, const char *explanation)
{
    struct buf text = {0};
    buf_printf(&text, "%s%s%s", f->sentence, *explanation ? ".\n" : "", explanation);
    text.len -= *explanation && text.base[text.len - 1] == '\n';
    buf_append(&text, bytes_of("", 1));
    return (char *)text.base;
}

/* Removes control characters, except for the line breaks that tracebacks and tables need. */
static void clean_judgement(Orrery__Judgement *j)
{
    char **originals = must_alloc(j->n_checks, sizeof *originals);
    for (size_t i = 0; i < j->n_checks; i++)
        originals[i] = must_copy(j->checks[i]->sentence);
    clean_message(&j->base);
    for (size_t i = 0; i < j->n_checks; i++) {
        char *sentence = j->checks[i]->sentence;
        for (size_t at = 0; sentence[at] && originals[i][at]; at++)
            if (originals[i][at] == '\n' && sentence[at] == '?')
                sentence[at] = '\n';
        free(originals[i]);
    }
    free(originals);
}

static Orrery__CheckState *state_of(const struct check *c, const struct finding *f)
{
    char text[128];
    Orrery__CheckState *s = must_alloc(1, sizeof *s);
    orrery__check_state__init(s);
    snprintf(text, sizeof text, "%s: %s", checker_word(f->checker), f->invariant);
    s->text = must_copy(text);
    s->sentence = sentence_of(f, check_explanation(c, f));
    s->result = results[f->verdict];
    s->only_excused = finding_is_only_excused(f);
    s->n_events = f->n_events;
    s->events = must_alloc(f->n_events, sizeof *s->events);
    memcpy(s->events, f->events, f->n_events * sizeof *s->events);
    return s;
}

Orrery__Judgement *judgement_of(const struct check *c, uint64_t entries)
{
    const struct finding *all;
    uint32_t n = check_findings(c, &all);
    Orrery__Judgement *j = must_alloc(1, sizeof *j);
    orrery__judgement__init(j);
    j->verdict = results[check_verdict(c)];
    j->events = entries;
    j->checks = must_alloc(n, sizeof(void *));
    for (uint32_t i = 0; i < n; i++)
        j->checks[j->n_checks++] = state_of(c, &all[i]);
    clean_judgement(j); /* Sentences have names from the events in them. */
    return j;
}

/* --- beside the recording --- */

/* "calm-otter.orr" has "calm-otter.verdict". */
static bool beside(const char *path, char *into, size_t size)
{
    size_t n = strlen(path);
    bool ends = n > 4 && strcmp(path + n - 4, ".orr") == 0;
    int m = snprintf(into, size, "%.*s.verdict", (int)(n - 4), path);
    return ends && m > 0 && (size_t)m < size;
}

/* Whoever builds or installs another program gets another one of these. */
static void program(char into[PROGRAM_ROOM])
{
    struct stat st;
    into[0] = '\0';
    if (stat("/proc/self/exe", &st) == 0)
        snprintf(into, PROGRAM_ROOM, "%s %lld %lld.%09ld", version_number, (long long)st.st_size,
                 (long long)st.st_mtim.tv_sec, st.st_mtim.tv_nsec);
}

static bool mark(const char *path, Orrery__JudgementKept *kept, char room[PROGRAM_ROOM])
{
    struct stat st;
    if (lstat(path, &st) < 0 || !S_ISREG(st.st_mode))
        return false;
    program(room);
    kept->bytes = (uint64_t)st.st_size;
    kept->changed_wall_ns = (int64_t)st.st_mtim.tv_sec * 1000000000 + st.st_mtim.tv_nsec;
    kept->program = room;
    return *room != '\0';
}

static Orrery__JudgementKept *read_kept(const char *file)
{
    struct buf data = {0};
    int fd = open(file, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    ssize_t n = fd >= 0 ? read(fd, buf_extend(&data, KEPT_MAX), KEPT_MAX) : -1;
    Orrery__JudgementKept *kept =
        n > 0 && n < KEPT_MAX ? orrery__judgement_kept__unpack(NULL, (size_t)n, data.base) : NULL;
    if (fd >= 0)
        close(fd);
    buf_free(&data);
    return kept;
}

/* Of this very file and program; or NULL. */
static Orrery__JudgementKept *kept_of(const char *path)
{
    char file[PATH_ROOM], room[PROGRAM_ROOM];
    Orrery__JudgementKept now = ORRERY__JUDGEMENT_KEPT__INIT;
    if (!beside(path, file, sizeof file) || !mark(path, &now, room))
        return NULL;
    Orrery__JudgementKept *kept = read_kept(file);
    if (kept && kept->bytes == now.bytes && kept->changed_wall_ns == now.changed_wall_ns &&
        strcmp(kept->program, now.program) == 0) {
        if (kept->judgement)
            clean_judgement(kept->judgement);
        return kept;
    }
    if (kept)
        orrery__judgement_kept__free_unpacked(kept, NULL);
    return NULL;
}

Orrery__Judgement *judgement_kept(const char *path)
{
    Orrery__JudgementKept *kept = kept_of(path);
    if (!kept)
        return NULL;
    Orrery__Judgement *j = kept->judgement;
    kept->judgement = NULL;
    orrery__judgement_kept__free_unpacked(kept, NULL);
    return j;
}

char *judgement_damage(const char *path, struct reading *r)
{
    Orrery__JudgementKept *kept = kept_of(path);
    const char *damage = kept ? kept->damage : reading_damage(r);
    char *copy = damage && *damage ? must_copy(damage) : NULL;
    if (kept)
        orrery__judgement_kept__free_unpacked(kept, NULL);
    else
        judgement_keep(path, NULL, copy);
    return copy;
}

void judgement_keep(const char *path, const Orrery__Judgement *j, const char *damage)
{
    static const struct file_kind kind = {.access = OUTPUT_PRIVATE};
    char file[PATH_ROOM], why[600], room[PROGRAM_ROOM];
    Orrery__JudgementKept kept = ORRERY__JUDGEMENT_KEPT__INIT;
    struct buf data = {0};
    if (!beside(path, file, sizeof file) || !mark(path, &kept, room))
        return;
    kept.judgement = (Orrery__Judgement *)(uintptr_t)j;
    if (damage)
        kept.damage = (char *)(uintptr_t)damage;
    orrery__judgement_kept__pack(&kept,
                                 buf_extend(&data, orrery__judgement_kept__get_packed_size(&kept)));
    (void)output_write(file, &kind, buf_bytes(&data), why, sizeof why);
    buf_free(&data);
}

void judgement_follow(const char *path, const char *to)
{
    char file[PATH_ROOM], other[PATH_ROOM];
    if (!beside(path, file, sizeof file))
        return;
    if (!to || !beside(to, other, sizeof other) || rename(file, other) < 0)
        unlink(file);
}
