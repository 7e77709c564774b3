#include "base/check.h"
#include "core/old_bugs.h"
#include "ml/distilbert/comparer.h"
#include "ml/distilbert/events.h"
#include "ml/distilbert/guesser.h"
#include "schema_distilbert.h"

/* This keeps a step to a few milliseconds, so the observer stays responsive. */
enum { TOKENS_PER_STEP = 8 };

struct module {
    const struct core_config *config;
    struct weights weights;
    const char *problem; /* Why the weights cannot be used, or NULL. */
    struct settings settings;
    struct guesser guesser;
    struct comparer comparer;
    nsec next_step;
};

static void module_init(void *core, const struct core_config *config)
{
    struct module *m = core;
    m->config = config;
    m->problem = weights_open(&m->weights, config->files);
    m->guesser.weights = m->comparer.weights = &m->weights;
    m->guesser.settings = m->comparer.settings = &m->settings;
    m->guesser.underscores = UNDERSCORES_AS_TYPED;
    if (replays_bug(config->edition, BUG_EVERY_UNDERSCORE_IS_BLANK))
        m->guesser.underscores = UNDERSCORES_EACH;
}

static bool is_busy(const struct module *m)
{
    return guesser_is_busy(&m->guesser) || m->comparer.busy;
}

static void apply_settings(struct module *m, const ProtobufCMessage *settings, struct out *out)
{
    if (m->problem) {
        emit_rejection(out, "%s", m->problem);
        return;
    }
    settings_copy(settings, &m->settings);
    guesser_apply_settings(&m->guesser, out);
    comparer_apply_settings(&m->comparer, out);
}

static void module_step(void *core, const struct input *in, struct out *out)
{
    struct module *m = core;
    if (in->kind == INPUT_START)
        apply_settings(m, m->config->settings, out);
    else if (in->kind == INPUT_SETTINGS)
        apply_settings(m, in->settings, out);
    else if (in->kind == INPUT_WAKE && m->comparer.busy)
        comparer_step(&m->comparer, TOKENS_PER_STEP, out);
    else if (in->kind == INPUT_WAKE && guesser_is_busy(&m->guesser))
        guesser_step(&m->guesser, TOKENS_PER_STEP, out);
    m->next_step = in->now + NSEC_PER_MS;
}

static nsec module_deadline(const void *core)
{
    const struct module *m = core;
    return is_busy(m) ? m->next_step : NSEC_NEVER;
}

static void module_view(const void *core, struct out *out)
{
    const struct module *m = core;
    Distilbert__View view = DISTILBERT__VIEW__INIT;
    view.installed = !m->problem;
    view.busy = is_busy(m);
    out_view(out, &view.base);
}

static void module_check(const void *core)
{
    const struct module *m = core;
    CHECK(!m->problem || !is_busy(m));
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &distilbert__prediction__descriptor, &distilbert__head__descriptor,
    &distilbert__if_hidden__descriptor,  &distilbert__comparison__descriptor,
    &distilbert__rejected__descriptor,   NULL,
};

const struct core_ops distilbert_ops = {
    .name = "distilbert",
    .summary =
        "a pretrained transformer that guesses a missing word (needs 'orrery model install')",
    .usual_nodes = 1,
    .size = sizeof(struct module),
    .settings = &distilbert__settings__descriptor,
    .view_type = &distilbert__view__descriptor,
    .traces = traces,
    .files = weight_files,
    .schema = schema_distilbert,
    .defaults = settings_defaults,
    .accept = settings_accept,
    .init = module_init,
    .step = module_step,
    .deadline = module_deadline,
    .view = module_view,
    .check = module_check,
};
