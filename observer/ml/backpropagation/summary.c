#include "ml/backpropagation/summary.h"

#include <math.h>

static const double noticeable_rise = 0.02;

/* Returns the root mean square of a layer's gradients in the latest update. */
static double gradient_size(const struct trainer *t, uint32_t layer)
{
    const double *gradient = t->gradient + t->net.offsets[layer];
    uint32_t count = net_products(&t->net, layer) + t->net.sizes[layer];
    double sum = 0;
    for (uint32_t i = 0; i < count; i++)
        sum += gradient[i] * gradient[i];
    return sqrt(sum / count);
}

void training_summary_start(struct training_summary *s, const struct trainer *t,
                            struct net *scratch, uint64_t last_step)
{
    *s = (struct training_summary){.last_early_step = (t->step - 1 + 2 * last_step) / 3,
                                   .lowest_loss = INFINITY};
    backpropagation__trained__init(&s->event);
    training_summary_update(s, t, scratch);
    s->event.first_loss = s->event.final_loss;
    s->event.rises = 0;
}

void training_summary_update(struct training_summary *s, const struct trainer *t,
                             struct net *scratch)
{
    Backpropagation__Trained *m = &s->event;
    double accuracy, loss = trainer_set_loss(t, scratch, &accuracy);
    m->steps = t->step - 1;
    m->overflowed = !isfinite(loss);
    if (m->overflowed)
        return;
    m->rises += loss > m->final_loss + noticeable_rise;
    m->final_loss = loss;
    m->mistakes = (uint32_t)lround((1 - accuracy) * t->data.n);
    m->highest_loss = fmax(m->highest_loss, loss);
    s->lowest_loss = loss < s->lowest_loss ? loss : s->lowest_loss;
    if (m->steps <= s->last_early_step)
        s->lowest_early_loss = s->lowest_loss;
    s->first_gradients += gradient_size(t, 1);
    s->last_gradients += gradient_size(t, t->net.n_layers);
}

void training_summary_finish(struct training_summary *s, const struct trainer *t,
                             struct net *scratch)
{
    Backpropagation__Trained *m = &s->event;
    uint32_t flat[NET_LAYERS_MAX] = {0};
    *scratch = t->net;
    for (uint32_t i = 0; i < t->data.n; i++) {
        double inputs[NET_UNITS_MAX];
        bool right;
        data_inputs(&t->data, i, inputs);
        (void)net_try(scratch, inputs, t->data.labels[i], &right);
        for (uint32_t l = 1; l < t->net.n_layers; l++)
            flat[l] += net_flat(scratch, l);
    }
    for (uint32_t l = 1; l < t->net.n_layers; l++) {
        double fraction = (double)flat[l] / (t->data.n * t->net.sizes[l]);
        m->neurons += t->net.sizes[l];
        m->flat_layer = fraction >= m->flat ? l : m->flat_layer;
        m->flat = fmax(m->flat, fraction);
    }
    double fade = s->last_gradients > 0 ? s->first_gradients / s->last_gradients : 0;
    m->fade = isfinite(fade) ? fade : 0;
    m->late_gain = s->lowest_early_loss > 0 ? 1 - s->lowest_loss / s->lowest_early_loss : 0;
    m->overflowed = m->overflowed || t->broken;
    m->batch = t->batch;
    m->optimizer = t->optimizer.kind;
}
