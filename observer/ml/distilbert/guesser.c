#include "ml/distilbert/guesser.h"

#include "ml/distilbert/events.h"

#include <string.h>

enum { GUESSES = 10 };

static bool is_same_word(const struct sentence *s, size_t a, size_t b)
{
    return s->words[a].start == s->words[b].start && s->words[a].end == s->words[b].end;
}

static bool is_hidden(const struct guesser *g, size_t token)
{
    for (size_t i = 0; i < g->experiment.hide.n; i++)
        if (is_same_word(&g->sentence, token, g->experiment.hide.at[i]))
            return true;
    return false;
}

/* Heads park their spare attention on the markers and the final period. These attention sinks stay
 * visible outside a window, because the model guesses only punctuation without them. */
static bool is_attention_sink(const struct guesser *g, size_t token)
{
    const char *text = g->weights->tokens->text[g->sentence.ids[token]];
    size_t last = g->sentence.n - 1;
    return token == 0 || token == last || (token == last - 1 && strchr(".?!", text[0]) && !text[1]);
}

static bool is_blocked(const struct guesser *g, size_t query, size_t key)
{
    size_t window = g->experiment.window, distance = query > key ? query - key : key - query;
    return query != key &&
           (is_hidden(g, key) || (window && distance > window && !is_attention_sink(g, key)));
}

/* Starts a pass under the experiment's rules. Unless it is 0, the word at `also_hidden` is hidden
 * too. */
static void start_pass(const struct guesser *g, struct pass *pass, size_t also_hidden)
{
    const struct experiment *e = &g->experiment;
    const struct sentence *s = &g->sentence;
    transformer_start(pass, g->weights, s->ids, s->n);
    pass->swap = (struct swap){.layer = e->swap_layer,
                               .head = e->swap_head,
                               .keys = {e->swap_keys.at[0], e->swap_keys.at[1]},
                               .values = {e->swap_values.at[0], e->swap_values.at[1]}};
    for (size_t query = 0; query < s->n && !e->ignores_mask; query++)
        for (size_t key = 0; key < s->n; key++)
            pass->blocked[query][key] =
                is_blocked(g, query, key) || (also_hidden && is_same_word(s, key, also_hidden));
}

static void emit_prediction(struct guesser *g, struct out *out)
{
    uint32_t hidden[TOKENS_MAX];
    Distilbert__Prediction event = DISTILBERT__PREDICTION__INIT;
    event.text = g->experiment.text;
    event.tokens = event_tokens(out, g->weights->tokens, &g->sentence);
    event.n_tokens = g->sentence.n;
    event.blank = (uint32_t)g->sentence.blank;
    if (event.blank) {
        transformer_predict(&g->pass, event.blank, g->probabilities);
        event.guesses = event_best_candidates(out, g->weights->tokens, g->probabilities, GUESSES);
        event.n_guesses = GUESSES;
        g->top_guess = event.guesses[0]->id;
    }
    for (uint32_t t = 0; t < g->sentence.n; t++)
        if (is_hidden(g, t))
            hidden[event.n_hidden++] = t;
    event.hidden = hidden;
    event.window = g->experiment.window;
    event.swapped_keys = g->experiment.swap_keys.at;
    event.n_swapped_keys = g->experiment.swap_keys.n;
    event.swapped_values = g->experiment.swap_values.at;
    event.n_swapped_values = g->experiment.swap_values.n;
    out_trace(out, &event.base);
}

/* Copies one head's part of each token's vector. */
static float *head_vectors(struct out *out, float vectors[][WIDTH], size_t n, size_t head)
{
    float(*parts)[HEAD_WIDTH] = event_alloc(out, n, sizeof *parts);
    for (size_t t = 0; t < n; t++)
        memcpy(parts[t], &vectors[t][head * HEAD_WIDTH], sizeof *parts);
    return parts[0];
}

/* The 72 heads are numbered layer by layer. */
static const float *attention_row(const struct guesser *g, size_t number, size_t query)
{
    return g->pass.layers[number / HEADS].attention[number % HEADS][query];
}

/* Without a blank, a pronoun is the word that depends most on its context. */
static size_t default_query(const struct guesser *g)
{
    static const char *const pronouns[] = {"he", "she", "it", "they", "him", "her", "them", "his"};
    if (g->sentence.blank)
        return g->sentence.blank;
    for (size_t t = 2; t < g->sentence.n; t++)
        for (size_t i = 0; i < sizeof pronouns / sizeof *pronouns; i++)
            if (strcmp(g->weights->tokens->text[g->sentence.ids[t]], pronouns[i]) == 0)
                return t;
    return 1;
}

static void emit_head(struct guesser *g, struct out *out)
{
    const struct settings *s = g->settings;
    size_t n = g->sentence.n, all = (size_t)LAYERS * HEADS;
    size_t first = s->head ? (s->layer - 1) * HEADS + s->head - 1 : 0, count = s->head ? 1 : all;
    Distilbert__Head event = DISTILBERT__HEAD__INIT;
    event.layer = s->layer;
    event.head = s->head;
    event.if_hidden = s->if_hidden;
    event.tokens = (uint32_t)n;
    event.n_weights = event.n_blocked = n * n;
    event.weights = event_alloc(out, n * n, sizeof *event.weights);
    event.blocked = event_alloc(out, n * n, sizeof *event.blocked);
    for (size_t i = 0; i < n * n; i++) {
        event.blocked[i] = is_blocked(g, i / n, i % n);
        for (size_t number = first; number < first + count; number++)
            event.weights[i] += attention_row(g, number, i / n)[i % n] / (float)count;
    }
    if (s->head) {
        struct activations *layer = &g->pass.layers[s->layer - 1];
        event.n_queries = event.n_keys = event.n_values = event.n_gathered = n * HEAD_WIDTH;
        event.queries = head_vectors(out, layer->queries, n, s->head - 1);
        event.keys = head_vectors(out, layer->keys, n, s->head - 1);
        event.values = head_vectors(out, layer->values, n, s->head - 1);
        event.gathered = head_vectors(out, layer->gathered, n, s->head - 1);
    }
    event.query = s->query ? s->query : (uint32_t)default_query(g);
    event.n_all_heads = all * n;
    event.all_heads = event_alloc(out, all * n, sizeof *event.all_heads);
    for (size_t number = 0; number < all; number++)
        memcpy(event.all_heads + number * n, attention_row(g, number, event.query),
               n * sizeof(float));
    out_trace(out, &event.base);
}

/* Starts the trial for the next visible word. */
static void try_next_word(struct guesser *g)
{
    const struct sentence *s = &g->sentence;
    for (size_t t = g->tried_word + 1; s->blank && t + 1 < s->n; t++)
        if (t != s->blank && !is_same_word(s, t, t - 1) && !is_hidden(g, t)) {
            g->tried_word = t;
            start_pass(g, &g->trial, t);
            return;
        }
    g->tried_word = 0;
}

static void emit_trial(struct guesser *g, struct out *out)
{
    struct span word = g->sentence.words[g->tried_word];
    transformer_predict(&g->trial, g->sentence.blank, g->probabilities);
    Distilbert__IfHidden event = DISTILBERT__IF_HIDDEN__INIT;
    event.position = (uint32_t)g->tried_word;
    event.word = event_text(out, bytes_of(g->experiment.text + word.start, word.end - word.start));
    event.probability = g->probabilities[g->top_guess];
    out_trace(out, &event.base);
}

static bool reject_bad_experiment(const struct guesser *g, struct out *out)
{
    const struct experiment *e = &g->experiment;
    const struct positions *lists[] = {&e->hide, &e->swap_keys, &e->swap_values};
    if (reject_bad_length(out, &g->sentence, e->tokens_max))
        return true;
    if (g->sentence.blanks > 1) {
        emit_rejection(out, "the text has %zu blanks, so remove all but one", g->sentence.blanks);
        return true;
    }
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        for (size_t k = 0; k < lists[i]->n; k++)
            if (reject_bad_position(out, &g->sentence, lists[i]->at[k]))
                return true;
    return reject_bad_position(out, &g->sentence, g->settings->query);
}

void guesser_apply_settings(struct guesser *g, struct out *out)
{
    bool same = experiments_equal(&g->experiment, &g->settings->experiment);
    g->experiment = g->settings->experiment;
    wordpiece_encode(g->weights->tokens, bytes_str(g->experiment.text), g->underscores,
                     &g->sentence);
    if (!g->experiment.text[0] || reject_bad_experiment(g, out)) {
        g->state = GUESSER_IDLE;
    } else if (!same || g->state == GUESSER_IDLE) {
        g->state = GUESSER_READING;
        start_pass(g, &g->pass, 0);
    } else if (g->state == GUESSER_ANSWERED) {
        emit_head(g, out);
    }
}

bool guesser_is_busy(const struct guesser *g)
{
    return g->state == GUESSER_READING ||
           (g->state == GUESSER_ANSWERED && g->settings->if_hidden && g->tried_word);
}

void guesser_step(struct guesser *g, size_t tokens, struct out *out)
{
    struct pass *pass = g->state == GUESSER_READING ? &g->pass : &g->trial;
    if (pass->layer < LAYERS) {
        (void)transformer_step(pass, tokens);
        return;
    }
    if (g->state == GUESSER_READING) {
        emit_prediction(g, out);
        emit_head(g, out);
        g->state = GUESSER_ANSWERED;
        g->tried_word = 0;
    } else {
        emit_trial(g, out);
    }
    try_next_word(g);
}
