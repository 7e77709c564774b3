/* Replays the plans that students hand in for challenges. */
#include "cli/classroom/grade.h"

#include "base/check.h"
#include "cluster/units.h"
#include "lab/catalog/chapter.h"
#include "lab/guide/figure_play.h"
#include "sim/edit/attack.h"
#include "sim/edit/challenge.h"
#include "sim/edit/plan_text.h"
#include "sim/world/run_setup.h"

#include <sodium.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

enum { SOUND_RULES_MAX = 1 << 14 }; /* Any further ones are attacked again for each student. */

/* The digests of the rules that have withstood an attack. Most students choose the same rules, so
 * all grading processes share this. A digest that is still being written matches nothing. */
struct sound_rules {
    atomic_size_t n;
    unsigned char digests[SOUND_RULES_MAX][crypto_generichash_BYTES];
};

struct sound_rules *sound_rules_new(void)
{
    struct sound_rules *sound =
        mmap(NULL, sizeof *sound, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    CHECK(sound != MAP_FAILED);
    return sound;
}

void sound_rules_free(struct sound_rules *sound)
{
    (void)munmap(sound, sizeof *sound);
}

static const char *refute_rules_once(struct sound_rules *sound, const char *name,
                                     const Edit__Figure *figure, const Edit__Plan *plan,
                                     struct arena *pool)
{
    unsigned char digest[crypto_generichash_BYTES];
    const Edit__Plan *rules = figure->attack ? attack_start(figure, plan, pool) : plan;
    const char *key = POOL_JOIN(pool, name, ": ", plan_print(figure, rules, pool));
    (void)crypto_generichash(digest, sizeof digest, (const unsigned char *)key, strlen(key), NULL,
                             0);
    for (size_t i = 0; i < sound->n && i < SOUND_RULES_MAX; i++)
        if (memcmp(sound->digests[i], digest, sizeof digest) == 0)
            return NULL;
    const char *why = challenge_refute_rules(figure, plan, pool);
    const size_t slot = why ? SOUND_RULES_MAX : atomic_fetch_add(&sound->n, 1);
    if (slot < SOUND_RULES_MAX)
        memcpy(sound->digests[slot], digest, sizeof digest);
    return why;
}

/* Returns the challenge's figure as the student saw it, and reads it only the first time. */
static const Orrery__PlayedFigure *figure_in_edition(struct assigned_item *item, uint32_t edition)
{
    char lab[LAB_NAME_MAX], figure[LAB_NAME_MAX], plan[32];
    edition = edition < plan_latest_edition() ? edition : plan_latest_edition();
    chapter_split(chapter_split(item->completions->items[0]->name, lab), figure);
    (void)snprintf(plan, sizeof plan, "edition %u", edition);
    if (!item->figures[edition])
        item->figures[edition] = guide_play_figure(lab, figure, plan);
    return item->figures[edition];
}

static const char *refute_plan(struct sound_rules *sound, const char *name,
                               const Edit__Figure *figure, const char *text, struct arena *pool)
{
    const Edit__Challenge *challenge = NULL;
    for (size_t i = 0; i < figure->n_challenges; i++)
        if (strcmp(figure->challenges[i]->name, strrchr(name, '/') + 1) == 0)
            challenge = figure->challenges[i];
    const char *why = "the figure no longer has this challenge";
    const Edit__Plan *plan = challenge ? plan_parse(figure, text, pool, &why) : NULL;
    if (!plan)
        return why;
    why = challenge_refute_run(figure, challenge, plan, pool);
    if (why || !LISTS(challenge, when, FACT_WITHSTANDS_ATTACK))
        return why;
    return refute_rules_once(sound, name, figure, plan, pool);
}

bool grade_replay_challenge(struct grades *g, Orrery__GradeRow *row, size_t index,
                            const Orrery__TaskAttempt *attempt, char reason[GRADE_REASON_MAX])
{
    char why[300], clean[300];
    const char *name = g->assigned[index].completions->items[0]->name;
    const char *text = attempt->n_commands == 1 ? attempt->commands[0]->line : "";
    const bool has_edition = strncmp(text, "edition ", strlen("edition ")) == 0;
    Orrery__SimulatedCluster needs = {
        .edition = has_edition ? (uint32_t)strtoul(text + strlen("edition "), NULL, 10) : 0};
    const Orrery__PlayedFigure *played = figure_in_edition(&g->assigned[index], needs.edition);
    struct arena pool;
    pool_init(&pool);
    /* The student is not to blame for a newer edition or a broken figure. */
    const char *doubt = !run_setup_knows_edition(&needs, why, sizeof why) ? why
                        : !played->editable                               ? played->error
                                                                          : NULL;
    const char *refuted = doubt ? doubt
                          : !*text
                              ? "the notebook has no plan for it"
                              : refute_plan(g->sound_rules, name, played->editable, text, &pool);
    if (refuted) {
        text_clean(clean, sizeof clean, bytes_str(refuted));
        (void)snprintf(reason, GRADE_REASON_MAX, "is marked as solved, but %s: %s",
                       doubt ? "it cannot be replayed" : "its replay does not pass", clean);
    }
    row->doubtful |= doubt != NULL;
    arena_free(&pool);
    return !refuted;
}
