#include "ml/backpropagation/backpropagation.h"

#include "base/check.h"
#include "ml/arguments.h"
#include "ml/backpropagation/summary.h"
#include "ml/backpropagation/tell.h"
#include "schema_backpropagation.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    HAND_MAX = 250,      /* Products that one order may ask for: effects are bounded. */
    FINE_BURST_MAX = 32, /* Grains of a tick, finer than a step. */
    BURST_MAX = 2000,
    BATCH_MAX = 64,
    HIDDEN_TEXT_MAX = 32,
    ADJUSTMENT_MAX = 100,
};

/* How far an order leads, tick by tick; then it stands. */
enum goal { GOAL_NONE, GOAL_FORWARD, GOAL_BACK, GOAL_UPDATE };

struct module {
    Backpropagation__Settings settings; /* Its text is `hidden`. */
    char hidden[HIDDEN_TEXT_MAX];
    Backpropagation__Flaw flaws[8];
    uint64_t seed;
    bool started;
    nsec next_tick;
    uint32_t untold; /* Steps since the last that was told. */
    bool told_broken;
    enum goal goal;
    uint64_t goal_at; /* The layer, or the step that is under way then. */
    bool summarizing; /* True while a `train` command collects `summary`. */
    struct training_summary summary;
    struct trainer trainer;
    struct net scratch;
};

static void module_defaults(ProtobufCMessage *settings)
{
    static char hidden[] = "4,4";
    Backpropagation__Settings *s = (Backpropagation__Settings *)settings;
    s->data = BACKPROPAGATION__DATA__MOONS;
    s->points = 200;
    s->noise = 0.1;
    s->hidden = hidden;
    s->rate = 0.3;
    s->batch = 16;
    s->grain = BACKPROPAGATION__GRAIN__STEP;
    s->every_ms = 50;
    s->burst = 1;
    s->check_every = 20;
}

static bool within(const char *name, double value, double least, double most, char *why,
                   size_t size)
{
    if (value >= least && value <= most)
        return true;
    (void)snprintf(why, size, "%s must be between %g and %g", name, least, most);
    return false;
}

static bool module_accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Backpropagation__Settings *s = (const Backpropagation__Settings *)settings;
    uint32_t sizes[NET_LAYERS_MAX];
    if (strlen(s->hidden) >= HIDDEN_TEXT_MAX || net_hidden(s->hidden, sizes) < 0) {
        (void)snprintf(why, size,
                       "hidden must list the sizes of at most %d layers with 1 to %d units each, "
                       "such as \"4,4\"",
                       NET_LAYERS_MAX - 1, NET_HIDDEN_MAX);
        return false;
    }
    if (s->held_out && s->data == BACKPROPAGATION__DATA__DIGITS) {
        (void)snprintf(why, size, "held_out must be 0 with data=digits");
        return false;
    }
    return within("points", s->points, 2, DATA_POINTS_MAX, why, size) &&
           within("held_out", s->held_out, 0, DATA_POINTS_MAX, why, size) &&
           within("noise", s->noise, 0, 2, why, size) &&
           within("rate", s->rate, 0, 1000, why, size) &&
           within("batch", s->batch, 1, BATCH_MAX, why, size) &&
           within("cut", s->cut, 0, NET_LAYERS_MAX, why, size) &&
           within("every_ms", s->every_ms, 1, 60000, why, size) &&
           within("burst", s->burst, 1, BURST_MAX, why, size) &&
           within("check_every", s->check_every, 1, 100000, why, size);
}

/* Settings live only until they change: what is kept is ours. */
static void keep(struct module *m, const Backpropagation__Settings *s)
{
    m->settings = *s;
    CHECK(strlen(s->hidden) < sizeof m->hidden);
    memcpy(m->hidden, s->hidden, strlen(s->hidden) + 1);
    m->settings.hidden = m->hidden;
    CHECK(s->n_flaws <= sizeof m->flaws / sizeof m->flaws[0]);
    if (s->n_flaws)
        memcpy(m->flaws, s->flaws, s->n_flaws * sizeof m->flaws[0]);
    m->settings.flaws = m->flaws;
}

static void module_init(void *core, const struct core_config *config)
{
    struct module *m = core;
    keep(m, (const Backpropagation__Settings *)config->settings);
    m->next_tick = NSEC_NEVER;
}

static void make_network(struct module *m, struct out *out)
{
    memset(&m->trainer, 0, sizeof m->trainer);
    m->untold = 0;
    m->told_broken = false;
    m->summarizing = false;
    trainer_init(&m->trainer, &m->settings, m->seed);
    tell_network(&m->trainer, m->settings.seed ? m->settings.seed : m->seed, &m->scratch, out);
}

/* One phase, or up to `most` products of it; what is finer than a step is told. */
static void one_phase(struct module *m, Backpropagation__Grain grain, bool by_hand, struct out *out)
{
    struct trainer *t = &m->trainer;
    Backpropagation__Phase phase = t->phase;
    uint32_t layer = t->layer, next = t->next;
    bool fine = grain != BACKPROPAGATION__GRAIN__STEP;
    if (fine && phase == BACKPROPAGATION__PHASE__FORWARD && layer == 1 && next == 0)
        tell_example(t, NULL, out);
    if (phase == BACKPROPAGATION__PHASE__UPDATE &&
        (by_hand || (t->step - 1) % m->settings.check_every == 0))
        tell_batch(t, &m->scratch, out);
    double before = t->loss;
    uint32_t right = t->right;
    bool over = trainer_go(t, grain == BACKPROPAGATION__GRAIN__MULTIPLY ? 1 : UINT32_MAX);
    if (grain == BACKPROPAGATION__GRAIN__MULTIPLY && phase != BACKPROPAGATION__PHASE__LOSS &&
        phase != BACKPROPAGATION__PHASE__UPDATE)
        tell_multiply(t, phase, layer, next, out);
    if (fine && over && phase == BACKPROPAGATION__PHASE__LOSS)
        tell_loss(t, t->loss - before, t->right > right, out);
    else if (fine && over && phase != BACKPROPAGATION__PHASE__UPDATE)
        tell_phase(t, phase, layer, out);
}

/* Whether a grain ends where the cursor is now. */
static bool grain_over(const struct trainer *t, Backpropagation__Grain grain, uint64_t step,
                       uint32_t place)
{
    switch (grain) {
    case BACKPROPAGATION__GRAIN__EXAMPLE: /* The update goes with the last of the batch. */
        return t->step != step ||
               (t->batch_index != place && t->phase != BACKPROPAGATION__PHASE__UPDATE);
    case BACKPROPAGATION__GRAIN__STEP:
        return t->step != step;
    default:
        return true;
    }
}

static bool goal_reached(const struct module *m)
{
    const struct trainer *t = &m->trainer;
    switch (m->goal) {
    case GOAL_FORWARD: /* The layer has its values; without one the loss is known. */
        if (t->phase == BACKPROPAGATION__PHASE__FORWARD)
            return t->layer > m->goal_at;
        return t->phase != BACKPROPAGATION__PHASE__LOSS || m->goal_at <= t->net.n_layers;
    case GOAL_BACK: /* The layer's units have their gradients; without one all weights have. */
        return t->phase == BACKPROPAGATION__PHASE__UPDATE ||
               (t->phase == BACKPROPAGATION__PHASE__GRADIENT && t->layer <= m->goal_at);
    case GOAL_UPDATE:
        return t->step >= m->goal_at;
    default:
        return false;
    }
}

/* `ordered`: somebody asked for just these, and wants to know what they did. */
static void go(struct module *m, Backpropagation__Grain grain, uint32_t count, bool ordered,
               struct out *out)
{
    struct trainer *t = &m->trainer;
    bool there = goal_reached(m);
    for (uint32_t i = 0; i < count && !t->broken && !there; i++) {
        uint64_t step = t->step;
        uint32_t place = t->batch_index;
        do {
            one_phase(m, grain, ordered && count == 1, out);
            there = goal_reached(m);
        } while (!t->broken && !there && !grain_over(t, grain, step, place));
        if (t->step == step)
            continue;
        bool end = i + 1 == count || t->broken || there;
        bool told = end || grain != BACKPROPAGATION__GRAIN__STEP;
        if (told && m->summarizing)
            training_summary_update(&m->summary, t, &m->scratch);
        if (told)
            tell_step(t, m->untold,
                      end && (ordered || there || m->summarizing) ? &m->scratch : NULL, out);
        m->untold = told ? 0 : m->untold + 1;
    }
    if (t->broken && !m->told_broken) {
        m->told_broken = true;
        tell_broken(t, out);
    }
    if (m->summarizing && (there || t->broken)) {
        m->summarizing = false;
        m->goal = t->broken ? GOAL_NONE : m->goal;
        training_summary_finish(&m->summary, t, &m->scratch);
        out_trace(out, &m->summary.event.base);
    }
}

static nsec every(const struct module *m)
{
    return m->settings.every_ms * NSEC_PER_MS;
}

static void tick(struct module *m, nsec now, struct out *out)
{
    const Backpropagation__Settings *s = &m->settings;
    /* Whoever picks an example wants to see what each layer does with it. */
    bool inspects = m->trainer.picked && s->grain == BACKPROPAGATION__GRAIN__STEP;
    Backpropagation__Grain grain = inspects ? BACKPROPAGATION__GRAIN__PHASE : s->grain;
    bool fine = grain != BACKPROPAGATION__GRAIN__STEP;
    go(m, grain, fine && s->burst > FINE_BURST_MAX ? FINE_BURST_MAX : s->burst, false, out);
    bool there = goal_reached(m);
    m->goal = there ? GOAL_NONE : m->goal;
    m->next_tick = there || m->trainer.broken ? NSEC_NEVER : now + every(m);
}

static void go_on(struct module *m, nsec now)
{
    bool stands = m->settings.by_hand && m->goal == GOAL_NONE;
    m->next_tick = stands || m->trainer.broken ? NSEC_NEVER : now + every(m);
}

static void take_settings(struct module *m, const Backpropagation__Settings *s, nsec now,
                          struct out *out)
{
    bool other = trainer_differs(&m->settings, s);
    keep(m, s);
    if (other)
        make_network(m, out);
    else
        trainer_tune(&m->trainer, &m->settings);
    go_on(m, now);
}

/* `at` holds a layer, a unit and an input. Input 0 is the bias. */
static bool is_weight(const struct net *n, const uint32_t at[3])
{
    return at[0] >= 1 && at[0] <= n->n_layers && at[1] >= 1 && at[1] <= n->sizes[at[0]] &&
           at[2] <= n->sizes[at[0] - 1];
}

static const char *nudge(struct module *m, const struct input *in, struct out *out)
{
    uint32_t at[] = {1, 1, 1};
    if (!arguments_parse_numbers(in, at, 3) || !is_weight(&m->trainer.net, at))
        return "nudge takes the layer, unit and input of an existing weight, for example: nudge 3 "
               "1 1";
    tell_nudge(&m->trainer, &m->scratch, at[0], at[1], at[2], out);
    return NULL;
}

/* Handles `pick EXAMPLE`. Until `train` or `continue`, every batch is just that example. */
static const char *pick(struct module *m, const struct input *in, struct out *out)
{
    uint32_t example = 0;
    if (!arguments_parse_numbers(in, &example, 1) || example < 1 || example > m->trainer.data.n)
        return "pick takes the number of a training example, counted from 1, for example: pick 2";
    m->goal = GOAL_NONE;
    m->summarizing = false;
    trainer_pick(&m->trainer, &m->settings, example);
    tell_example(&m->trainer, NULL, out);
    go_on(m, in->now);
    return NULL;
}

/* Handles `adjust LAYER UNIT INPUT AMOUNT`, which adds the amount to one weight. */
static const char *adjust(struct module *m, const struct input *in, struct out *out)
{
    struct trainer *t = &m->trainer;
    struct input position = *in;
    position.order.n = 3;
    uint32_t at[3] = {0};
    double amount;
    if (in->order.n != 4 || !arguments_parse_numbers(&position, at, 3) || !is_weight(&t->net, at) ||
        !arguments_parse_decimal(in->order.words[3], ADJUSTMENT_MAX, &amount))
        return "adjust takes the layer, unit and input of an existing weight, and an amount "
               "between -100 and 100, for example: adjust 1 2 1 -0.5";
    uint32_t input = at[2] ? at[2] - 1 : t->net.sizes[at[0] - 1];
    double *weight = &t->net.weights[net_weight(&t->net, at[0], at[1] - 1, input)];
    *weight += amount;
    trainer_restart_batch(t); /* Its gradients so far belong to the old weight. */
    Backpropagation__Fit fit = trainer_fit(t, &m->scratch);
    Backpropagation__Adjustment adjustment = BACKPROPAGATION__ADJUSTMENT__INIT;
    adjustment.layer = at[0];
    adjustment.to = at[1];
    adjustment.from = at[2];
    adjustment.weight = *weight;
    adjustment.fit = &fit;
    tell_example(t, &adjustment, out);
    return NULL;
}

static const char *lead(struct module *m, enum goal goal, const struct input *in)
{
    uint32_t number = goal == GOAL_FORWARD ? UINT32_MAX : goal == GOAL_BACK ? 0 : 1;
    if (!arguments_parse_numbers(in, &number, 1))
        return "forward and back take an optional layer number, and update a number of steps";
    m->goal = goal;
    m->goal_at = goal == GOAL_FORWARD || goal == GOAL_BACK ? number : m->trainer.step + number;
    go_on(m, in->now);
    return NULL;
}

/* Handles `train [STEPS]`, which starts from the initial weights so that runs are comparable, and
 * `continue [STEPS]`, which adds steps to the current run. */
static const char *train(struct module *m, const struct input *in, bool restarts, struct out *out)
{
    uint32_t steps = 300;
    if (!arguments_parse_numbers(in, &steps, 1))
        return restarts ? "train takes a number of steps, for example: train 300"
                        : "continue takes a number of steps, for example: continue 300";
    if (restarts)
        make_network(m, out);
    if (m->trainer.broken)
        return "training cannot continue after an overflow; choose a smaller learning rate";
    if (m->trainer.picked)
        trainer_pick(&m->trainer, &m->settings, 0);
    bool extends = m->summarizing && m->goal == GOAL_UPDATE;
    m->goal_at = (extends ? m->goal_at : m->trainer.step) + steps;
    training_summary_start(&m->summary, &m->trainer, &m->scratch, m->goal_at - 1);
    m->summarizing = true;
    m->goal = GOAL_UPDATE;
    go_on(m, in->now);
    return NULL;
}

/* The first four as their grains, at once; `forward` to `continue` tick by tick. */
static const char *const orders[] = {"multiply", "phase",  "example", "step",  "nudge",
                                     "forward",  "back",   "update",  "train", "continue",
                                     "pick",     "adjust", NULL};
enum { ORDER_NUDGE = 4, ORDER_FORWARD, ORDER_TRAIN = 8, ORDER_PICK = 10, ORDER_ADJUST };

/* Returns why the command is refused, or NULL. */
static const char *take_order(struct module *m, const struct input *in, struct out *out)
{
    uint32_t i = 0, count = 1;
    while (orders[i] && !bytes_equal(in->order.verb, bytes_str(orders[i])))
        i++;
    if (!orders[i])
        return "unknown command";
    if (i == ORDER_PICK)
        return pick(m, in, out);
    if (i == ORDER_ADJUST)
        return adjust(m, in, out);
    if (i >= ORDER_TRAIN)
        return train(m, in, i == ORDER_TRAIN, out);
    if (i >= ORDER_FORWARD)
        return lead(m, (enum goal)(GOAL_FORWARD + i - ORDER_FORWARD), in);
    if (i == ORDER_NUDGE)
        return nudge(m, in, out);
    Backpropagation__Grain grain = (Backpropagation__Grain)i;
    uint32_t most = grain == BACKPROPAGATION__GRAIN__MULTIPLY ? HAND_MAX
                    : grain == BACKPROPAGATION__GRAIN__STEP   ? BURST_MAX
                                                              : FINE_BURST_MAX;
    if (!arguments_parse_numbers(in, &count, 1) || count > most)
        return "give one count: at most 250 for multiply, 32 for phase and example, and 2000 for "
               "step";
    if (m->goal != GOAL_NONE) { /* Who steps by hand is led no further. */
        m->goal = GOAL_NONE;
        go_on(m, in->now);
    }
    go(m, grain, count, true, out);
    return NULL;
}

static void on_order(struct module *m, const struct input *in, struct out *out)
{
    const char *why = take_order(m, in, out);
    if (!why)
        return;
    Backpropagation__OrderRefused refused = BACKPROPAGATION__ORDER_REFUSED__INIT;
    refused.why = (char *)(uintptr_t)why;
    refused.number = in->order.number;
    out_trace(out, &refused.base);
}

static void module_step(void *core, const struct input *in, struct out *out)
{
    struct module *m = core;
    switch (in->kind) {
    case INPUT_START:
        m->started = true;
        m->seed = 1 + out_random(out, UINT32_MAX);
        make_network(m, out);
        go_on(m, in->now);
        break;
    case INPUT_WAKE:
        tick(m, in->now, out);
        break;
    case INPUT_SETTINGS:
        take_settings(m, (const Backpropagation__Settings *)in->settings, in->now, out);
        break;
    case INPUT_ORDER:
        on_order(m, in, out);
        break;
    default:
        break; /* It has no peers, disk or clients. */
    }
}

static nsec module_deadline(const void *core)
{
    return ((const struct module *)core)->next_tick;
}

static void module_view(const void *core, struct out *out)
{
    const struct module *m = core;
    if (m->started)
        tell_view(&m->trainer, m->settings.seed ? m->settings.seed : m->seed, out);
}

static void module_check(const void *core)
{
    const struct trainer *t = &((const struct module *)core)->trainer;
    if (!((const struct module *)core)->started)
        return;
    CHECK(t->layer >= 1 && t->layer <= t->net.n_layers);
    CHECK(t->index < t->data.n);
    CHECK(t->batch_index <= t->batch);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &backpropagation__network__descriptor, &backpropagation__multiply__descriptor,
    &backpropagation__example__descriptor, &backpropagation__layer__descriptor,
    &backpropagation__loss__descriptor,    &backpropagation__step__descriptor,
    &backpropagation__nudge__descriptor,   &backpropagation__batch__descriptor,
    &backpropagation__broken__descriptor,  &backpropagation__order_refused__descriptor,
    &backpropagation__trained__descriptor, NULL,
};

const struct core_ops backpropagation_ops = {
    .name = "backpropagation",
    .summary = "a small neural network trained with backpropagation and gradient descent",
    .usual_nodes = 1,
    .size = sizeof(struct module),
    .settings = &backpropagation__settings__descriptor,
    .view_type = &backpropagation__view__descriptor,
    .traces = traces,
    .orders = orders,
    .schema = schema_backpropagation,
    .defaults = module_defaults,
    .accept = module_accept,
    .init = module_init,
    .step = module_step,
    .deadline = module_deadline,
    .view = module_view,
    .check = module_check,
};
