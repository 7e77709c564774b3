#include "check/report.h"

#include "base/check.h"
#include "check/checker.h"

static const struct subject_checker *find_reporting_checker(const struct check *c)
{
    CHECK(c->ended);
    for (uint32_t i = 0; i < c->n_checkers; i++)
        if (c->checkers[i].in_use && c->checkers[i].subject->checker->report)
            return &c->checkers[i];
    return NULL;
}

void check_explain(struct check *c, struct timeline *t)
{
    const struct subject_checker *j = find_reporting_checker(c);
    if (j)
        j->subject->checker->explain(j->state, t);
}

const struct report *check_report(const struct check *c)
{
    const struct subject_checker *j = find_reporting_checker(c);
    return j ? j->subject->checker->report(j->state) : NULL;
}

const struct report_property *check_property(const struct check *c, const struct finding *f)
{
    const struct subject_checker *j = find_reporting_checker(c);
    const struct report *r =
        j && strcmp(j->subject->name, f->checker) == 0 ? check_report(c) : NULL;
    for (uint32_t i = 0; r && i < r->n_properties; i++)
        if (strcmp(f->invariant, r->properties[i].name) == 0)
            return &r->properties[i];
    return NULL;
}

const char *check_explanation(const struct check *c, const struct finding *f)
{
    const struct report_property *p = check_property(c, f);
    return p ? p->explanation : "";
}

void check_write_results(const struct check *c, struct buf *into)
{
    const struct subject_checker *j = find_reporting_checker(c);
    if (j)
        j->subject->checker->write_results(j->state, into);
}

void check_stream_history(struct check *c, void (*write)(void *ctx, struct bytes text), void *ctx)
{
    c->write_history = write;
    c->history_ctx = ctx;
}
