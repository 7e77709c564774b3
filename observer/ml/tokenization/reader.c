#include "ml/tokenization/reader.h"

#include "base/check.h"

#include <stdio.h>
#include <string.h>

enum {
    BYTES_A_STEP = 96 << 10,
    MIN_COUNT = 20, /* Tokens that occur fewer times than this are not trained. */
    NEIGHBORS_SHOWN = 30,
    ANALOGIES_SHOWN = 8,
    ROWS_SHOWN = 4,
    TOKENS_SHOWN = 120,
    TOKEN_NEIGHBORS_SHOWN = 3,
    CONTEXT_WORDS_SHOWN = 8,
    OTHERS = 100,
    WORD_MAX = 64,
};
/* A learning rate that is large enough to make a single update visible. */
static const float demonstration_rate = 0.4F;

void reader_init(struct reader *r, struct memory *memory, struct tokenizer *list, struct bytes text)
{
    *r = (struct reader){.tokenizer = list, .text = text, .step = READER_ENCODING};
    r->embeddings.memory = memory;
}

void reader_free(struct reader *r)
{
    memory_free(r->embeddings.memory, r->ids);
    embeddings_free(&r->embeddings);
    *r = (struct reader){0};
}

/* Encodes the next chunk of the text. The chunk ends at a newline, so that no word is split. */
static void encode_next_chunk(struct reader *r)
{
    size_t left = r->text.len - r->at, len = left < BYTES_A_STEP ? left : BYTES_A_STEP;
    while (len < left && r->text.base[r->at + len - 1] != '\n')
        len++;
    /* Grow the array of token IDs one chunk at a time, because zeroing memory for the whole text
     * would make one step too slow. */
    r->ids = memory_resize(r->embeddings.memory, r->ids, (r->n + len + 1) * sizeof *r->ids);
    CHECK(r->ids);
    r->n +=
        tokenizer_encode(r->tokenizer, bytes_of(r->text.base + r->at, len), false, r->ids + r->n);
    r->at += len;
    r->step = r->at == r->text.len ? READER_PREPARING : READER_ENCODING;
}

bool reader_prepare_embeddings(struct reader *r, uint64_t seed)
{
    struct memory *memory = r->embeddings.memory;
    if (r->step == READER_ENCODING) {
        encode_next_chunk(r);
        if (r->step == READER_ENCODING)
            return true;
        uint32_t *ids = memory_resize(memory, r->ids, r->n * sizeof *ids);
        CHECK(ids);
        r->ids = NULL;
        /* In a short text, give every token an embedding, because few tokens would occur MIN_COUNT
         * times. */
        embeddings_init(&r->embeddings, memory, ids, r->n, r->tokenizer->vocabulary.n,
                        r->n > 100000 ? MIN_COUNT : 1, seed);
        return true;
    }
    if (r->step == READER_PREPARING && !embeddings_prepare(&r->embeddings))
        r->step = READER_READY;
    return r->step == READER_PREPARING;
}

uint32_t reader_find_embedding_row(const struct reader *r, struct bytes word)
{
    uint8_t spaced[WORD_MAX + 1] = {' '};
    if (r->step != READER_READY || word.len == 0 || word.len > WORD_MAX)
        return r->embeddings.n;
    memcpy(spaced + 1, word.base, word.len);
    int32_t id = vocabulary_find(&r->tokenizer->vocabulary, bytes_of(spaced, word.len + 1));
    uint32_t row =
        id == TOKEN_NONE ? r->embeddings.n : embeddings_find_row(&r->embeddings, (uint32_t)id);
    if (row < r->embeddings.n)
        return row;
    id = vocabulary_find(&r->tokenizer->vocabulary, word);
    return id == TOKEN_NONE ? r->embeddings.n : embeddings_find_row(&r->embeddings, (uint32_t)id);
}

static char *copy_string(struct out *out, struct bytes b)
{
    char *text = out_alloc(out, b.len + 1);
    CHECK(text);
    memcpy(text, b.base, b.len);
    text[b.len] = 0;
    return text;
}

/* Returns the text of the token in this row of the embedding matrix, or a placeholder if it has
 * control characters or non-ASCII bytes. */
static char *printable_token(const struct reader *r, uint32_t row, struct out *out)
{
    struct bytes token = tokenizer_decode(r->tokenizer, r->embeddings.ids[row]);
    for (size_t i = 0; i < token.len; i++)
        if (token.base[i] >= 0x80 || token.base[i] < ' ')
            return copy_string(out, bytes_str("·"));
    return copy_string(out, token);
}

static bool find_row_or_report(const struct reader *r, struct bytes word, uint32_t *row,
                               struct out *out)
{
    *row = reader_find_embedding_row(r, word);
    if (*row == r->embeddings.n)
        emit_missing_input(
            copy_string(out, word),
            "this word is rare in the text or is more than one token: try another word", out);
    return *row < r->embeddings.n;
}

static float *row_vector(const struct reader *r, uint32_t row)
{
    return r->embeddings.vectors[row];
}

static float row_similarity(const struct reader *r, uint32_t row, uint32_t other)
{
    float mean[EMBEDDING_SIZE];
    embeddings_mean(&r->embeddings, mean);
    return embeddings_similarity(row_vector(r, row), row_vector(r, other), mean);
}

static Tokenization__Vector *build_vector_event(const struct reader *r, struct bytes word,
                                                uint32_t row, float similarity, struct out *out)
{
    Tokenization__Vector *m = out_alloc(out, sizeof *m);
    CHECK(m);
    tokenization__vector__init(m);
    m->word = copy_string(out, word);
    m->number = r->embeddings.ids[row];
    m->n_values = EMBEDDING_SIZE;
    m->values = row_vector(r, row);
    m->alike = (double)similarity;
    return m;
}

bool reader_emit_embedding(const struct reader *r, struct bytes word, struct bytes other,
                           struct out *out)
{
    uint32_t row, second;
    if (!find_row_or_report(r, word, &row, out) || !find_row_or_report(r, other, &second, out))
        return false;
    out_trace(out, &build_vector_event(r, word, row, row_similarity(r, row, second), out)->base);
    return true;
}

bool reader_demonstrate_update(struct reader *r, const struct bytes words[3], uint32_t times,
                               struct out *out)
{
    Tokenization__Pull m = TOKENIZATION__PULL__INIT;
    uint32_t row, other, beside;
    if (!find_row_or_report(r, words[0], &row, out) ||
        !find_row_or_report(r, words[1], &other, out) ||
        !find_row_or_report(r, words[2], &beside, out))
        return false;
    embeddings_pull_toward(&r->embeddings, row, beside, demonstration_rate);
    m.word = copy_string(out, words[0]);
    m.neighbour = copy_string(out, words[2]);
    m.n_values = m.n_towards = EMBEDDING_SIZE;
    m.values = row_vector(r, row);
    m.towards = r->embeddings.context[beside];
    m.alike = (double)row_similarity(r, row, other);
    m.times = times;
    out_trace(out, &m.base);
    return true;
}

/* Centers the vector, because the component that all embeddings share would make any two look
 * similar. */
static void subtract_mean(Tokenization__Vector *m, const float mean[EMBEDDING_SIZE],
                          struct out *out)
{
    float *rest = out_alloc(out, EMBEDDING_SIZE * sizeof *rest);
    CHECK(rest);
    for (int k = 0; k < EMBEDDING_SIZE; k++)
        rest[k] = m->values[k] - mean[k];
    m->values = rest;
}

void reader_emit_neighbors(const struct reader *r, struct bytes word, const struct named *beside,
                           struct out *out)
{
    Tokenization__Near m = TOKENIZATION__NEAR__INIT;
    struct neighbor near[NEIGHBORS_SHOWN];
    Tokenization__Vector *rows[ROWS_SHOWN];
    char *words[NEIGHBORS_SHOWN];
    float similarity[NEIGHBORS_SHOWN], beside_alike[NAMED_MAX], others[OTHERS],
        mean[EMBEDDING_SIZE];
    uint32_t row;
    if (!find_row_or_report(r, word, &row, out))
        return;
    m.n_words = m.n_alike =
        embeddings_nearest(&r->embeddings, row_vector(r, row), &row, 1, near, NEIGHBORS_SHOWN);
    for (size_t i = 0; i < m.n_words; i++) {
        words[i] = printable_token(r, near[i].row, out);
        similarity[i] = near[i].similarity;
    }
    embeddings_mean(&r->embeddings, mean);
    if (beside->n > 0)
        rows[m.n_rows++] = build_vector_event(r, word, row, 1, out);
    for (uint32_t i = 0; i < beside->n; i++) {
        uint32_t one = reader_find_embedding_row(r, beside->words[i]);
        beside_alike[m.n_beside++] =
            one < r->embeddings.n
                ? embeddings_similarity(row_vector(r, row), row_vector(r, one), mean)
                : 0;
        if (one < r->embeddings.n && i + 1 < ROWS_SHOWN)
            rows[m.n_rows++] = build_vector_event(r, beside->words[i], one, beside_alike[i], out);
    }
    for (size_t i = 0; i < m.n_rows; i++)
        subtract_mean(rows[i], mean, out);
    while (m.n_others < OTHERS && m.n_others < r->embeddings.n) {
        others[m.n_others] =
            embeddings_similarity(row_vector(r, row), row_vector(r, (uint32_t)m.n_others), mean);
        m.n_others++;
    }
    m.word = copy_string(out, word);
    m.read = r->embeddings.read;
    m.words = words;
    m.alike = similarity;
    m.beside = beside_alike;
    m.others = others;
    m.rows = rows;
    out_trace(out, &m.base);
}

struct token_report {
    Tokenization__TokenEmbedding message;
    float values[EMBEDDING_SIZE];
    char *neighbors[TOKEN_NEIGHBORS_SHOWN];
    float similarities[TOKEN_NEIGHBORS_SHOWN];
};

static Tokenization__TokenEmbedding *describe_token(const struct reader *r, uint32_t id,
                                                    uint64_t seed, const float *mean,
                                                    struct out *out)
{
    struct token_report *report = out_alloc(out, sizeof *report);
    CHECK(report);
    Tokenization__TokenEmbedding *m = &report->message;
    uint32_t row = embeddings_find_row(&r->embeddings, id);
    tokenization__token_embedding__init(m);
    m->id = id;
    m->rare = row == r->embeddings.n;
    m->n_values = EMBEDDING_SIZE;
    m->values = report->values;
    m->neighbors = report->neighbors;
    m->similarities = report->similarities;
    embeddings_look_up(&r->embeddings, id, seed, m->values);
    for (int k = 0; k < EMBEDDING_SIZE; k++)
        m->values[k] -= mean[k];
    if (m->rare)
        return m;
    m->occurrences = r->embeddings.counts[row];
    struct neighbor near[TOKEN_NEIGHBORS_SHOWN];
    m->n_neighbors = m->n_similarities = embeddings_nearest(&r->embeddings, row_vector(r, row),
                                                            &row, 1, near, TOKEN_NEIGHBORS_SHOWN);
    for (size_t i = 0; i < m->n_neighbors; i++) {
        m->neighbors[i] = printable_token(r, near[i].row, out);
        m->similarities[i] = near[i].similarity;
    }
    return m;
}

static char *caption_token(const struct reader *r, uint32_t row, struct out *out)
{
    return with_visible_spaces(bytes_str(printable_token(r, row, out)), out);
}

/* Short tokens such as "of" and "ke" make poor examples. */
static bool is_long_token(const struct reader *r, uint32_t id)
{
    return tokenizer_decode(r->tokenizer, id).len > 4;
}

/* Returns the row of the long token that training sees most often near both rows, or the number of
 * rows if there is none. */
static uint32_t find_shared_context(const struct reader *r, uint32_t row, uint32_t other)
{
    const struct embeddings *w = &r->embeddings;
    struct context_word a[NEIGHBORS_SHOWN], b[NEIGHBORS_SHOWN];
    uint32_t n_a = embeddings_top_context_words(w, row, a, NEIGHBORS_SHOWN);
    uint32_t n_b = embeddings_top_context_words(w, other, b, NEIGHBORS_SHOWN), shared = w->n;
    float most = 0;
    for (uint32_t i = 0; i < n_a; i++)
        for (uint32_t k = 0; k < n_b; k++)
            if (a[i].row == b[k].row && a[i].pulls * b[k].pulls > most &&
                is_long_token(r, w->ids[a[i].row])) {
                most = a[i].pulls * b[k].pulls;
                shared = a[i].row;
            }
    return shared;
}

/* Picks the token with the most similar neighbor, preferring long tokens. */
static void fill_example(const struct reader *r, Tokenization__Embedded *m, struct out *out)
{
    const struct embeddings *w = &r->embeddings;
    uint32_t row = w->n;
    float best = -2;
    for (size_t i = 0; i < m->n_tokens; i++) {
        const Tokenization__TokenEmbedding *token = m->tokens[i];
        float bonus = is_long_token(r, token->id) ? 1 : 0;
        if (token->n_similarities > 0 && token->similarities[0] + bonus > best) {
            best = token->similarities[0] + bonus;
            row = embeddings_find_row(w, token->id);
        }
    }
    struct neighbor near;
    if (row == w->n || !embeddings_nearest(w, row_vector(r, row), &row, 1, &near, 1))
        return;
    m->example = caption_token(r, row, out);
    m->neighbor = caption_token(r, near.row, out);
    m->similarity = (double)near.similarity;
    uint32_t shared = find_shared_context(r, row, near.row);
    if (shared < w->n)
        m->context = caption_token(r, shared, out);
}

void reader_emit_text_embeddings(const struct reader *r, struct bytes text, uint64_t seed,
                                 struct out *out)
{
    Tokenization__Embedded m = TOKENIZATION__EMBEDDED__INIT;
    Tokenization__TokenEmbedding *tokens[TOKENS_SHOWN];
    float mean[EMBEDDING_SIZE];
    uint32_t *ids = out_alloc(out, (text.len + 1) * sizeof *ids);
    CHECK(ids);
    size_t n = tokenizer_encode(r->tokenizer, text, false, ids);
    embeddings_mean(&r->embeddings, mean);
    for (; m.n_tokens < n && m.n_tokens < TOKENS_SHOWN; m.n_tokens++) {
        tokens[m.n_tokens] = describe_token(r, ids[m.n_tokens], seed, mean, out);
        m.rare += tokens[m.n_tokens]->rare != 0;
    }
    m.tokens = tokens;
    fill_example(r, &m, out);
    m.read = r->embeddings.read;
    out_trace(out, &m.base);
}

void reader_emit_context_words(const struct reader *r, struct bytes word, struct out *out)
{
    Tokenization__Company m = TOKENIZATION__COMPANY__INIT;
    struct context_word company[CONTEXT_WORDS_SHOWN];
    char *words[CONTEXT_WORDS_SHOWN];
    uint32_t times[CONTEXT_WORDS_SHOWN], row;
    if (!find_row_or_report(r, word, &row, out))
        return;
    m.n_words = m.n_times =
        embeddings_top_context_words(&r->embeddings, row, company, CONTEXT_WORDS_SHOWN);
    for (size_t i = 0; i < m.n_words; i++) {
        words[i] = printable_token(r, company[i].row, out);
        times[i] = company[i].times;
    }
    m.word = copy_string(out, word);
    m.words = words;
    m.times = times;
    out_trace(out, &m.base);
}

void reader_emit_analogy(const struct reader *r, const struct bytes words[3], struct out *out)
{
    Tokenization__Like m = TOKENIZATION__LIKE__INIT;
    struct neighbor near[ANALOGIES_SHOWN];
    char *names[ANALOGIES_SHOWN];
    float similarity[ANALOGIES_SHOWN], sum[EMBEDDING_SIZE];
    uint32_t rows[3];
    for (int i = 0; i < 3; i++)
        if (!find_row_or_report(r, words[i], &rows[i], out))
            return;
    for (int k = 0; k < EMBEDDING_SIZE; k++)
        sum[k] = row_vector(r, rows[0])[k] - row_vector(r, rows[1])[k] + row_vector(r, rows[2])[k];
    m.n_words = m.n_alike = embeddings_nearest(&r->embeddings, sum, rows, 3, near, ANALOGIES_SHOWN);
    for (size_t i = 0; i < m.n_words; i++) {
        names[i] = printable_token(r, near[i].row, out);
        similarity[i] = near[i].similarity;
    }
    size_t size = words[0].len + words[1].len + words[2].len + 8;
    m.sum = out_alloc(out, size);
    CHECK(m.sum);
    (void)snprintf(m.sum, size, "%.*s - %.*s + %.*s", (int)words[0].len,
                   (const char *)words[0].base, (int)words[1].len, (const char *)words[1].base,
                   (int)words[2].len, (const char *)words[2].base);
    m.words = names;
    m.alike = similarity;
    out_trace(out, &m.base);
}
