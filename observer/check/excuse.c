/* Records what a checker has seen but does not count as a violation, so that no verdict denies it.
 */
#include "check/checker.h"

#include "base/check.h"

#include <inttypes.h>
#include <stdio.h>

void finding_excuse(struct finding *f, const struct excuse *excuse, uint64_t count)
{
    if (count == 0)
        return;
    uint32_t i = 0;
    while (i < f->n_excused && f->excused[i].excuse != excuse)
        i++;
    CHECK(i < FINDING_EXCUSES_MAX);
    if (i == f->n_excused)
        f->excused[f->n_excused++] = (struct excused){excuse, 0};
    f->excused[i].count += count;
}

void finding_excuse_case(struct finding *f, const struct excuse *excuse, uint64_t cause,
                         uint64_t harm)
{
    finding_excuse(f, excuse, 1);
    if (f->n_events > 0 || f->verdict == VERDICT_REFUTED)
        return;
    if (cause)
        f->events[f->n_events++] = cause;
    f->events[f->n_events++] = harm;
}

void check_excuse_loss(struct check *c, struct finding *f, struct excused_loss lost)
{
    finding_excuse(f, &lost.loss->excuse, lost.count);
    if (lost.count > 0)
        buf_append(&c->losses, bytes_of(&lost, sizeof lost));
}

void check_excuse_harm(struct check *c, struct finding *f, const struct excuse *excuse,
                       uint64_t earlier, uint64_t later)
{
    const struct excused_harm harm = {f, excuse, earlier, later};
    finding_excuse_case(f, excuse, earlier, later);
    if (c->harms_ordinal != c->ordinal) /* Only a narrated run takes them. */
        buf_clear(&c->harms);
    c->harms_ordinal = c->ordinal;
    buf_append(&c->harms, bytes_of(&harm, sizeof harm));
}

void check_excuse_staged(struct check *c, struct staged_violation staged)
{
    buf_append(&c->staged, bytes_of(&staged, sizeof staged));
    excuses_withdraw_staged(c);
}

void excuses_withdraw_staged(struct check *c)
{
    static const struct excuse on_purpose = {"violation occurred", "violations occurred",
                                             "a step of the lab broke this rule on purpose"};
    const struct staged_violation *all = (const void *)c->staged.base;
    for (size_t i = 0; i < c->staged.len / sizeof *all; i++)
        for (struct finding *f = c->findings; f < c->findings + c->n_findings; f++) {
            if (f->verdict != VERDICT_REFUTED || f->at_ns < all[i].from_ns ||
                f->at_ns > all[i].to_ns || !finding_is_about(f, all[i].name))
                continue;
            finding_excuse(f, &on_purpose, f->failed);
            f->verdict = VERDICT_NOTHING;
            f->failed = f->n_events = 0;
        }
}

bool check_take_loss(struct check *c, struct excused_loss *lost)
{
    if (c->losses.len == 0)
        return false;
    c->losses.len -= sizeof *lost;
    memcpy(lost, c->losses.base + c->losses.len, sizeof *lost);
    return true;
}

bool check_take_harm(struct check *c, struct excused_harm *harm)
{
    if (c->harms.len == 0)
        return false;
    c->harms.len -= sizeof *harm;
    memcpy(harm, c->harms.base + c->harms.len, sizeof *harm);
    return true;
}

const char *excused_what(const struct excused *e)
{
    return e->count == 1 ? e->excuse->one : e->excuse->many;
}

void finding_describe_excuses(const struct finding *f, char into[FINDING_SENTENCE_MAX])
{
    size_t at = 0;
    into[0] = '\0';
    for (uint32_t i = 0; i < f->n_excused && at < FINDING_SENTENCE_MAX; i++)
        at += (size_t)snprintf(into + at, FINDING_SENTENCE_MAX - at,
                               "%s%" PRIu64 " %s, which is allowed because %s", i ? "; " : "",
                               f->excused[i].count, excused_what(&f->excused[i]),
                               f->excused[i].excuse->why);
}

bool finding_states_excuses(const struct finding *f)
{
    return f->n_excused > 0 && f->verdict < VERDICT_UNKNOWN;
}

bool finding_is_only_excused(const struct finding *f)
{
    return f->n_excused > 0 && f->verdict == VERDICT_NOTHING;
}

const char *finding_word(const struct finding *f)
{
    return finding_is_only_excused(f) ? "excused" : verdict_word(f->verdict);
}

void excuses_replace_sentences(struct check *c)
{
    for (struct finding *f = c->findings; f < c->findings + c->n_findings; f++)
        if (finding_states_excuses(f))
            finding_describe_excuses(f, f->sentence);
}
