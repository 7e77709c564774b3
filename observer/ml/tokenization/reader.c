#include "ml/tokenization/reader.h"

#include "base/check.h"

#include <stdio.h>
#include <string.h>

enum {
    BYTES_A_STEP = 96 << 10,
    LEAST = 20, /* Times that a piece comes at least. */
    NEAR_TOLD = 30,
    LIKE_TOLD = 8,
    ROWS_TOLD = 4,
    COMPANY_TOLD = 8,
    OTHERS = 100,
    WORD_MAX = 64,
};
static const float pull = 0.4F; /* Where one step is to be seen. */

void reader_begin(struct reader *r, struct memory *memory, struct tokenizer *list,
                  struct bytes text)
{
    *r = (struct reader){.list = list, .text = text, .step = READER_CUTS};
    r->words.memory = memory;
}

void reader_end(struct reader *r)
{
    memory_free(r->words.memory, r->numbers);
    vectors_free(&r->words);
    *r = (struct reader){0};
}

/* Up to the end of a line: nothing is cut across. */
static void cut_some(struct reader *r)
{
    size_t left = r->text.len - r->at, len = left < BYTES_A_STEP ? left : BYTES_A_STEP;
    while (len < left && r->text.base[r->at + len - 1] != '\n')
        len++;
    /* Room for all of the text at once would take longer to clear than a step may. */
    r->numbers = memory_resize(r->words.memory, r->numbers, (r->n + len + 1) * sizeof *r->numbers);
    CHECK(r->numbers);
    r->n +=
        tokenizer_encode(r->list, bytes_of(r->text.base + r->at, len), false, r->numbers + r->n);
    r->at += len;
    r->step = r->at == r->text.len ? READER_PREPARES : READER_CUTS;
}

bool reader_prepare(struct reader *r, uint64_t seed)
{
    struct memory *memory = r->words.memory;
    if (r->step == READER_CUTS) {
        cut_some(r);
        if (r->step == READER_CUTS)
            return true;
        uint32_t *numbers = memory_resize(memory, r->numbers, r->n * sizeof *numbers);
        CHECK(numbers);
        r->numbers = NULL;
        /* A short text has no frequent words. */
        vectors_init(&r->words, memory, numbers, r->n, r->list->list.n, r->n > 100000 ? LEAST : 1,
                     seed);
        return true;
    }
    if (r->step == READER_PREPARES && !vectors_prepare(&r->words))
        r->step = READER_READS;
    return r->step == READER_PREPARES;
}

uint32_t reader_row(const struct reader *r, struct bytes word)
{
    uint8_t spaced[WORD_MAX + 1] = {' '};
    if (r->step != READER_READS || word.len == 0 || word.len > WORD_MAX)
        return r->words.n;
    memcpy(spaced + 1, word.base, word.len);
    int32_t number = vocabulary_find(&r->list->list, bytes_of(spaced, word.len + 1));
    uint32_t row = number == PIECE_NONE ? r->words.n : vectors_row(&r->words, (uint32_t)number);
    if (row < r->words.n)
        return row;
    number = vocabulary_find(&r->list->list, word);
    return number == PIECE_NONE ? r->words.n : vectors_row(&r->words, (uint32_t)number);
}

static char *lend_text(struct out *out, struct bytes b)
{
    char *text = out_alloc(out, b.len + 1);
    CHECK(text);
    memcpy(text, b.base, b.len);
    text[b.len] = 0;
    return text;
}

/* A row's piece as a word; what is no text is left out. */
static char *name_of(const struct reader *r, uint32_t row, struct out *out)
{
    struct bytes piece = tokenizer_decode(r->list, r->words.numbers[row]);
    for (size_t i = 0; i < piece.len; i++)
        if (piece.base[i] >= 0x80 || piece.base[i] < ' ')
            return lend_text(out, bytes_str("·"));
    return lend_text(out, piece);
}

static bool known(const struct reader *r, struct bytes word, uint32_t *row, struct out *out)
{
    *row = reader_row(r, word);
    if (*row == r->words.n)
        tell_missing(lend_text(out, word),
                     "this word is rare in the text or is more than one token: try another word",
                     out);
    return *row < r->words.n;
}

static float *values(const struct reader *r, uint32_t row)
{
    return r->words.vectors[row];
}

static float alike(const struct reader *r, uint32_t row, uint32_t other)
{
    float middle[WORD_NUMBERS];
    vectors_middle(&r->words, middle);
    return vectors_alike(values(r, row), values(r, other), middle);
}

static Tokenization__Vector *vector_of(const struct reader *r, struct bytes word, uint32_t row,
                                       float alike, struct out *out)
{
    Tokenization__Vector *m = out_alloc(out, sizeof *m);
    CHECK(m);
    tokenization__vector__init(m);
    m->word = lend_text(out, word);
    m->number = r->words.numbers[row];
    m->n_values = WORD_NUMBERS;
    m->values = values(r, row);
    m->alike = (double)alike;
    return m;
}

bool reader_tell_vector(const struct reader *r, struct bytes word, struct bytes other,
                        struct out *out)
{
    uint32_t row, second;
    if (!known(r, word, &row, out) || !known(r, other, &second, out))
        return false;
    out_trace(out, &vector_of(r, word, row, alike(r, row, second), out)->base);
    return true;
}

bool reader_pull(struct reader *r, const struct bytes words[3], uint32_t times, struct out *out)
{
    Tokenization__Pull m = TOKENIZATION__PULL__INIT;
    uint32_t row, other, beside;
    if (!known(r, words[0], &row, out) || !known(r, words[1], &other, out) ||
        !known(r, words[2], &beside, out))
        return false;
    vectors_pull(&r->words, row, beside, pull);
    m.word = lend_text(out, words[0]);
    m.neighbour = lend_text(out, words[2]);
    m.n_values = m.n_towards = WORD_NUMBERS;
    m.values = values(r, row);
    m.towards = r->words.around[beside];
    m.alike = (double)alike(r, row, other);
    m.times = times;
    out_trace(out, &m.base);
    return true;
}

/* What all rows have in common says nothing, and would make any two look alike. */
static void take_off(Tokenization__Vector *m, const float middle[WORD_NUMBERS], struct out *out)
{
    float *rest = out_alloc(out, WORD_NUMBERS * sizeof *rest);
    CHECK(rest);
    for (int k = 0; k < WORD_NUMBERS; k++)
        rest[k] = m->values[k] - middle[k];
    m->values = rest;
}

void reader_tell_near(const struct reader *r, struct bytes word, const struct named *beside,
                      struct out *out)
{
    Tokenization__Near m = TOKENIZATION__NEAR__INIT;
    struct near near[NEAR_TOLD];
    Tokenization__Vector *rows[ROWS_TOLD];
    char *words[NEAR_TOLD];
    float alike[NEAR_TOLD], beside_alike[NAMED_MAX], others[OTHERS], middle[WORD_NUMBERS];
    uint32_t row;
    if (!known(r, word, &row, out))
        return;
    m.n_words = m.n_alike = vectors_near(&r->words, values(r, row), &row, 1, near, NEAR_TOLD);
    for (size_t i = 0; i < m.n_words; i++) {
        words[i] = name_of(r, near[i].row, out);
        alike[i] = near[i].alike;
    }
    vectors_middle(&r->words, middle);
    if (beside->n > 0)
        rows[m.n_rows++] = vector_of(r, word, row, 1, out);
    for (uint32_t i = 0; i < beside->n; i++) {
        uint32_t one = reader_row(r, beside->words[i]);
        beside_alike[m.n_beside++] =
            one < r->words.n ? vectors_alike(values(r, row), values(r, one), middle) : 0;
        if (one < r->words.n && i + 1 < ROWS_TOLD)
            rows[m.n_rows++] = vector_of(r, beside->words[i], one, beside_alike[i], out);
    }
    for (size_t i = 0; i < m.n_rows; i++)
        take_off(rows[i], middle, out);
    while (m.n_others < OTHERS && m.n_others < r->words.n) {
        others[m.n_others] = vectors_alike(values(r, row), values(r, (uint32_t)m.n_others), middle);
        m.n_others++;
    }
    m.word = lend_text(out, word);
    m.read = r->words.read;
    m.words = words;
    m.alike = alike;
    m.beside = beside_alike;
    m.others = others;
    m.rows = rows;
    out_trace(out, &m.base);
}

void reader_tell_company(const struct reader *r, struct bytes word, struct out *out)
{
    Tokenization__Company m = TOKENIZATION__COMPANY__INIT;
    struct company company[COMPANY_TOLD];
    char *words[COMPANY_TOLD];
    uint32_t times[COMPANY_TOLD], row;
    if (!known(r, word, &row, out))
        return;
    m.n_words = m.n_times = vectors_company(&r->words, row, company, COMPANY_TOLD);
    for (size_t i = 0; i < m.n_words; i++) {
        words[i] = name_of(r, company[i].row, out);
        times[i] = company[i].times;
    }
    m.word = lend_text(out, word);
    m.words = words;
    m.times = times;
    out_trace(out, &m.base);
}

void reader_tell_like(const struct reader *r, const struct bytes words[3], struct out *out)
{
    Tokenization__Like m = TOKENIZATION__LIKE__INIT;
    struct near near[LIKE_TOLD];
    char *names[LIKE_TOLD];
    float alike[LIKE_TOLD], sum[WORD_NUMBERS];
    uint32_t rows[3];
    for (int i = 0; i < 3; i++)
        if (!known(r, words[i], &rows[i], out))
            return;
    for (int k = 0; k < WORD_NUMBERS; k++)
        sum[k] = values(r, rows[0])[k] - values(r, rows[1])[k] + values(r, rows[2])[k];
    m.n_words = m.n_alike = vectors_near(&r->words, sum, rows, 3, near, LIKE_TOLD);
    for (size_t i = 0; i < m.n_words; i++) {
        names[i] = name_of(r, near[i].row, out);
        alike[i] = near[i].alike;
    }
    size_t size = words[0].len + words[1].len + words[2].len + 8;
    m.sum = out_alloc(out, size);
    CHECK(m.sum);
    (void)snprintf(m.sum, size, "%.*s - %.*s + %.*s", (int)words[0].len,
                   (const char *)words[0].base, (int)words[1].len, (const char *)words[1].base,
                   (int)words[2].len, (const char *)words[2].base);
    m.words = names;
    m.alike = alike;
    out_trace(out, &m.base);
}
