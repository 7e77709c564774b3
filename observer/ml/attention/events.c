#include "ml/attention/events.h"

#include "base/check.h"
#include "base/maths.h"

#include <string.h>

static void *event_alloc(struct out *out, size_t size)
{
    void *p = out_alloc(out, size ? size : 1);
    CHECK(p);
    return p;
}

/* Returns a token's text. The const is cast away because protobuf-c needs non-const pointers,
 * although it only reads them. */
static char *token_text(const struct text *t, uint32_t number)
{
    return (char *)(uintptr_t)t->known[number];
}

static void *without_const(const void *from)
{
    return (void *)(uintptr_t)from;
}

static void fill_prompt_event(Attention__Text *m, const struct reading *r, struct out *out)
{
    const struct text *t = r->text;
    m->n_words = m->n_numbers = t->n;
    m->words = event_alloc(out, t->n * sizeof *m->words);
    for (uint32_t i = 0; i < t->n; i++)
        m->words[i] = token_text(t, t->words[i]);
    m->numbers = without_const(t->words);
    m->n_known = WORDS;
    m->known = event_alloc(out, WORDS * sizeof *m->known);
    for (uint32_t i = 0; i < WORDS; i++)
        m->known[i] = token_text(t, i);
    m->layers = r->net->layers;
    m->heads = r->net->heads;
    m->letters = t->letters;
}

void emit_prompt(const struct reading *r, struct out *out)
{
    Attention__Text m = ATTENTION__TEXT__INIT;
    fill_prompt_event(&m, r, out);
    out_trace(out, &m.base);
}

void emit_input_token(const struct reading *r, uint32_t position, struct out *out)
{
    Attention__Word m = ATTENTION__WORD__INIT;
    m.place = position + 1;
    m.word = token_text(r->text, r->text->words[position]);
    out_trace(out, &m.base);
}

void emit_attention_score(const struct reading *r, uint32_t layer, uint32_t head, uint32_t from,
                          uint32_t to, struct out *out)
{
    Attention__Match m = ATTENTION__MATCH__INIT;
    m.layer = layer + 1;
    m.head = head + 1;
    m.from = from + 1;
    m.to = to + 1;
    m.match = r->pass->score[layer][head][from][to];
    uint32_t width = WIDTH / r->net->heads;
    m.n_query = m.n_key = width;
    m.query = event_alloc(out, width * sizeof *m.query);
    m.key = event_alloc(out, width * sizeof *m.key);
    for (uint32_t i = 0; i < width; i++) {
        m.query[i] = (float)r->pass->query[layer][from].at[head * width + i];
        m.key[i] = (float)r->pass->key[layer][to].at[head * width + i];
    }
    out_trace(out, &m.base);
}

/* Recovers a head's query or key as it was before the rotary position embedding. */
static void undo_rotation(const struct reading *r, const struct row *row, uint32_t head,
                          uint32_t position, double *into)
{
    uint32_t pairs = WIDTH / r->net->heads / 2;
    const double *a = row->at + (size_t)head * 2 * pairs, *b = a + pairs;
    for (uint32_t i = 0; i < pairs; i++) {
        double c = r->net->positions ? r->net->cosine[position][i] : 1;
        double s = r->net->positions ? r->net->sine[position][i] : 0;
        into[i] = a[i] * c + b[i] * s;
        into[pairs + i] = b[i] * c - a[i] * s;
    }
}

/* Adds the numbers for a worked example, which shows how the head computes the first component of
 * its query and of its output. */
static void fill_worked_example(Attention__Look *m, const struct reading *r, struct out *out)
{
    const struct pass *p = r->pass;
    uint32_t layer = m->layer - 1, from = m->from - 1, width = WIDTH / r->net->heads;
    uint32_t first = (m->head - 1) * width;
    m->n_numbers = m->n_weights = WIDTH;
    m->numbers = event_alloc(out, WIDTH * sizeof(float));
    m->weights = event_alloc(out, WIDTH * sizeof(float));
    for (uint32_t i = 0; i < WIDTH; i++) {
        m->numbers[i] = (float)p->normalized[layer][from].at[i];
        m->weights[i] = (float)r->net->weights.layers[layer].query[i].at[first];
    }
    m->n_values = (size_t)p->n * width;
    m->values = event_alloc(out, m->n_values * sizeof(float));
    for (uint32_t i = 0; i < m->n_values; i++)
        m->values[i] = (float)p->value[layer][i / width].at[first + i % width];
    m->mixture = (float)p->mixed[layer][from].at[first];
}

void emit_attention_weights(const struct reading *r, uint32_t layer, uint32_t head, uint32_t from,
                            struct out *out)
{
    const struct pass *p = r->pass;
    const double *share = p->attention[layer][head][from];
    uint32_t width = WIDTH / r->net->heads, previous = text_previous_occurrence(r->text, from),
             most = 0;
    Attention__Look m = ATTENTION__LOOK__INIT;
    m.layer = layer + 1;
    m.head = head + 1;
    m.from = from + 1;
    m.word = token_text(r->text, r->text->words[from]);
    m.n_shares = m.n_matches = p->n;
    m.shares = without_const(share);
    m.matches = without_const(p->score[layer][head][from]);
    m.n_query = width;
    m.query = event_alloc(out, width * sizeof(double));
    undo_rotation(r, &p->query[layer][from], head, from, m.query);
    m.n_keys = (size_t)p->n * width;
    m.keys = event_alloc(out, m.n_keys * sizeof(double));
    for (uint32_t to = 0; to < p->n; to++)
        undo_rotation(r, &p->key[layer][to], head, to, m.keys + (size_t)to * width);
    m.scale = r->settings->scale > 0 ? r->settings->scale : transformer_default_scale(r->net);
    m.mask = r->settings->mask;
    m.positions = r->settings->positions;
    for (uint32_t to = 0; to < p->n; to++) {
        most = share[to] > share[most] ? to : most;
        m.seen += share[to] > 0;
    }
    m.most = most + 1;
    m.most_share = share[most];
    m.most_word = token_text(r->text, r->text->words[most]);
    m.before = from > 0 ? share[from - 1] : 0;
    m.same = previous < from ? share[previous] : 0;
    m.after = previous < from ? share[previous + 1] : 0;
    fill_worked_example(&m, r, out);
    out_trace(out, &m.base);
}

static float *first_head_columns(const struct reading *r, const struct row *vectors,
                                 struct out *out)
{
    size_t width = WIDTH / r->net->heads, n = r->pass->n * width;
    float *columns = event_alloc(out, n * sizeof *columns);
    for (size_t i = 0; i < n; i++)
        columns[i] = (float)vectors[i / width].at[i % width];
    return columns;
}

void emit_head_vectors(const struct reading *r, uint32_t layer, struct out *out)
{
    Attention__Head m = ATTENTION__HEAD__INIT;
    m.layer = layer + 1;
    m.n_queries = m.n_keys = m.n_values = m.n_outputs = r->pass->n * WIDTH / r->net->heads;
    m.queries = first_head_columns(r, r->pass->query[layer], out);
    m.keys = first_head_columns(r, r->pass->key[layer], out);
    m.values = first_head_columns(r, r->pass->value[layer], out);
    m.outputs = first_head_columns(r, r->pass->mixed[layer], out);
    m.scale = r->net->scale;
    out_trace(out, &m.base);
}

/* Computes the next-token probabilities at the configured temperature. The temperature does not
 * affect training. */
static void next_token_probabilities(const struct reading *r, double shares[WORDS])
{
    const double *next = r->pass->next[r->pass->n - 1].at;
    double sum = 0;
    for (uint32_t w = 0; w < WORDS; w++)
        sum += shares[w] = maths_exp(maths_log(next[w] + 1e-300) / r->settings->temperature);
    for (uint32_t w = 0; w < WORDS; w++)
        shares[w] /= sum;
}

uint32_t emit_prediction(const struct reading *r, struct out *out)
{
    const struct pass *p = r->pass;
    uint32_t last = p->n - 1, previous = text_previous_occurrence(r->text, last), best = 0;
    double shares[WORDS];
    Attention__Guess m = ATTENTION__GUESS__INIT;
    next_token_probabilities(r, shares);
    for (uint32_t w = 1; w < WORDS; w++)
        best = shares[w] > shares[best] ? w : best;
    m.place = p->n;
    m.word = token_text(r->text, best);
    m.share = shares[best];
    if (previous < last) {
        m.after = token_text(r->text, r->text->words[previous + 1]);
        m.after_share = shares[r->text->words[previous + 1]];
    }
    m.n_shares = WORDS;
    m.shares = shares;
    m.step = r->step;
    m.looks = event_alloc(out, sizeof(float) * LAYERS_MAX * HEADS_MAX * TEXT_MAX * TEXT_MAX);
    for (uint32_t l = 0; l < r->net->layers; l++)
        for (uint32_t h = 0; h < r->net->heads; h++)
            for (uint32_t from = 0; from < p->n; from++)
                for (uint32_t to = 0; to < p->n; to++) {
                    m.looks[m.n_looks++] = (float)p->attention[l][h][from][to];
                    m.matches += l == 0 && h == 0 && p->attention[l][h][from][to] > 0;
                }
    out_trace(out, &m.base);
    return best;
}

/* Returns the first layer's attention weight from a position to occurrences of the last token. */
static double link_to_last_token(const struct pass *p, uint32_t from)
{
    double sum = 0;
    for (uint32_t to = 0; to < p->n; to++)
        sum += p->words[to] == p->words[p->n - 1] ? p->attention[0][0][from][to] : 0;
    return sum;
}

void emit_copy_analysis(const struct reading *r, struct out *out)
{
    const struct pass *p = r->pass;
    uint32_t last = p->n - 1, winner = 0, target = 0, best = 0;
    const double *weights = p->attention[r->net->layers - 1][0][last];
    double shares[WORDS];
    bool is_target[WORDS] = {false};
    Attention__Copy m = ATTENTION__COPY__INIT;
    for (uint32_t i = 1; i <= last; i++) {
        winner = weights[i] > weights[winner] ? i : winner;
        if (p->words[i - 1] != p->words[last])
            continue;
        is_target[p->words[i]] = true;
        m.weight += weights[i];
        target = !target || weights[i] > weights[target] ? i : target;
    }
    next_token_probabilities(r, shares);
    for (uint32_t w = 0; w < WORDS; w++) {
        best = shares[w] > shares[best] ? w : best;
        m.targets += is_target[w];
        m.probability += is_target[w] ? shares[w] : 0;
    }
    if (target) {
        m.found = target == winner;
        m.target = token_text(r->text, p->words[target]);
        m.distance = p->n - target;
        m.target_link = link_to_last_token(p, target);
    }
    m.correct = is_target[best];
    m.winner_link = link_to_last_token(p, winner);
    m.dropped = r->text->letters ? 0 : r->text->dropped;
    m.temperature = r->settings->temperature;
    out_trace(out, &m.base);
}

void emit_generated_token(const struct reading *r, uint32_t position, double share, struct out *out)
{
    Attention__Written m = ATTENTION__WRITTEN__INIT;
    m.place = position + 1;
    m.word = token_text(r->text, r->text->words[position]);
    m.share = share;
    out_trace(out, &m.base);
}

/* Rounds to a multiple of 1/1024 so that the many step events compress well. A positive value stays
 * positive. */
static float quantize_probability(double share)
{
    uint32_t parts = (uint32_t)(share * 1024 + 0.5);
    return (float)(parts == 0 && share > 0 ? 1 : parts) / 1024;
}

static void fill_training_step_event(Attention__Step *m, const struct reading *r,
                                     const struct score *s, struct out *out)
{
    const struct pass *p = r->pass;
    uint32_t last = p->n - 1, top = r->net->layers - 1;
    double guess[WORDS];
    m->step = r->step;
    if (s->novel) {
        m->first = (double)s->novel_hits / s->novel;
        m->again = (double)s->repeat_hits / s->repeats;
        m->first_loss = s->novel_loss / s->novel;
        m->again_loss = s->repeat_loss / s->repeats;
    }
    if (s->source_predictions)
        m->source = (double)s->source_hits / s->source_predictions;
    m->before = s->previous_token;
    m->induction = s->induction;
    m->shares = event_alloc(out, (size_t)r->net->heads * p->n * sizeof(float));
    for (uint32_t h = 0; h < r->net->heads; h++)
        for (uint32_t to = 0; to < p->n; to++) {
            float share = (float)p->attention[top][h][last][to];
            m->shares[m->n_shares++] = quantize_probability(share);
            if (share > m->most_share) {
                m->most = to + 1;
                m->most_share = share;
            }
        }
    next_token_probabilities(r, guess);
    m->n_guess = WORDS;
    m->guess = event_alloc(out, WORDS * sizeof(float));
    for (uint32_t w = 0; w < WORDS; w++) {
        m->guess[w] = quantize_probability(guess[w]);
        if (guess[w] > m->share) {
            m->word = token_text(r->text, w);
            m->share = guess[w];
        }
    }
}

void emit_training_step(const struct reading *r, const struct score *s, struct out *out)
{
    Attention__Step m = ATTENTION__STEP__INIT;
    fill_training_step_event(&m, r, s, out);
    out_trace(out, &m.base);
}

void emit_test_accuracy(const struct score *s, struct out *out)
{
    Attention__Test m = ATTENTION__TEST__INIT;
    m.first = (double)s->novel_hits / s->novel;
    m.again = (double)s->repeat_hits / s->repeats;
    out_trace(out, &m.base);
}

void emit_gradient_sample(const struct reading *r, const struct trainer *t, struct out *out)
{
    enum { BLOCK = WIDTH * WIDTH };
    const double *weights = (const double *)&t->net.weights, *sums = (const double *)&t->gradient;
    uint32_t all = transformer_weight_count(&t->net), which[WEIGHTS_MAX / BLOCK];
    double gradient[WEIGHTS_MAX / BLOCK];
    Attention__Gradient m = ATTENTION__GRADIENT__INIT;
    m.step = t->steps + 1;
    m.n_words = TEXT_MAX;
    m.words = without_const(t->pass.words);
    m.layers = t->net.layers;
    m.heads = t->net.heads;
    m.mask = r->settings->mask;
    m.positions = r->settings->positions;
    m.scale = r->settings->scale > 0 ? r->settings->scale : transformer_default_scale(&t->net);
    m.cut = r->settings->cut;
    m.cut_head = r->settings->cut_head;
    m.n_weights = all;
    m.weights = event_alloc(out, all * sizeof(float));
    for (uint32_t i = 0; i < all; i++)
        m.weights[i] = (float)weights[i];
    /* Pick one weight from each matrix for the gradient check, and vary the choice with the
     * training step. In the embedding matrix, pick a token from the example, because all other
     * tokens have a zero gradient. */
    for (uint32_t b = 0; b < all / BLOCK; b++) {
        uint32_t at = (uint32_t)((m.step * 389 + (uint64_t)b * 97) % BLOCK);
        which[b] = b ? b * BLOCK + at : t->pass.words[at % TEXT_MAX] * WIDTH + at % WIDTH;
        gradient[b] = sums[which[b]] * BATCH_SIZE;
    }
    m.n_which = m.n_gradient = all / BLOCK;
    m.which = which;
    m.gradient = gradient;
    for (uint32_t i = 0; i + 1 < TEXT_MAX; i++)
        m.loss += transformer_token_loss(&t->pass, i) / (TEXT_MAX - 1);
    out_trace(out, &m.base);
}

void emit_attention_view(const struct reading *r, const struct score *s, uint64_t until,
                         struct out *out)
{
    Attention__View m = ATTENTION__VIEW__INIT;
    Attention__Text text = ATTENTION__TEXT__INIT;
    Attention__Step newest = ATTENTION__STEP__INIT;
    fill_prompt_event(&text, r, out);
    fill_training_step_event(&newest, r, s, out);
    m.text = &text;
    m.newest = &newest;
    m.step = r->step;
    m.until = until;
    out_view(out, &m.base);
}
