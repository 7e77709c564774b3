#include "ml/tokenization/events.h"

#include "base/check.h"
#include "base/protobuf_bytes.h"

#include <string.h>

enum { LINE_MAX_BYTES = 160 };

static void *event_alloc(struct out *out, size_t size)
{
    void *p = out_alloc(out, size + 1);
    CHECK(p);
    return p;
}

/* Casts away const, because protobuf-c needs non-const pointers although it only reads them. */
static char *without_const(const char *constant)
{
    return (char *)(uintptr_t)constant;
}

static char *copy_string(struct out *out, struct bytes b)
{
    char *text = event_alloc(out, b.len);
    memcpy(text, b.base, b.len);
    text[b.len] = 0;
    return text;
}

struct named parse_word_list(const char *setting)
{
    struct named all = {0};
    for (const char *at = setting; *at && all.n < NAMED_MAX;) {
        size_t len = strcspn(at, ",");
        all.words[all.n++] = bytes_of(at, len);
        at += len + (at[len] == ',');
    }
    return all;
}

void emit_vocabulary_ready(Tokenization__List list, const struct tokenizer *t, struct out *out)
{
    Tokenization__Ready m = TOKENIZATION__READY__INIT;
    m.list = list;
    m.pieces = t->vocabulary.n;
    out_trace(out, &m.base);
}

void emit_missing_input(const char *what, const char *instead, struct out *out)
{
    Tokenization__Missing m = TOKENIZATION__MISSING__INIT;
    m.what = without_const(what);
    m.instead = without_const(instead);
    out_trace(out, &m.base);
}

void emit_training_text(struct bytes text, const struct bpe_trainer *bpe,
                        const struct named *beside, struct out *out)
{
    Tokenization__Text m = TOKENIZATION__TEXT__INIT;
    const uint8_t *end = memchr(text.base, '\n', text.len);
    size_t len = end ? (size_t)(end - text.base) : text.len;
    if (len > LINE_MAX_BYTES) /* Truncate at a character boundary. */
        for (len = LINE_MAX_BYTES; len > 0 && (text.base[len] & 0xc0) == 0x80;)
            len--;
    m.bytes = text.len;
    m.words = bpe->words.n;
    m.beside = event_alloc(out, beside->n * sizeof *m.beside);
    for (; m.n_beside < beside->n; m.n_beside++) {
        struct bytes word = beside->words[m.n_beside];
        uint8_t *spaced = event_alloc(out, word.len + 1);
        spaced[0] = ' ';
        memcpy(spaced + 1, word.base, word.len);
        m.beside[m.n_beside] = bpe_word_frequency(bpe, bytes_of(spaced, word.len + 1));
    }
    m.line = copy_string(out, bytes_of(text.base, len));
    out_trace(out, &m.base);
}

void emit_pair_counts(const struct bpe_trainer *bpe, const struct token_pair *pairs, uint32_t n,
                      struct out *out)
{
    Tokenization__Count m = TOKENIZATION__COUNT__INIT;
    m.n_pairs = n;
    m.pairs = event_alloc(out, n * sizeof *m.pairs);
    for (uint32_t i = 0; i < n; i++) {
        Tokenization__Neighbours *p = m.pairs[i] = event_alloc(out, sizeof *p);
        tokenization__neighbours__init(p);
        p->left =
            to_protobuf_bytes(vocabulary_token_bytes(&bpe->tokenizer->vocabulary, pairs[i].left));
        p->right =
            to_protobuf_bytes(vocabulary_token_bytes(&bpe->tokenizer->vocabulary, pairs[i].right));
        p->count = pairs[i].count;
    }
    out_trace(out, &m.base);
}

void emit_learned_merge(const struct bpe_trainer *bpe, const struct token_pair *pair,
                        uint32_t number, const struct named *beside, struct out *out)
{
    Tokenization__Join m = TOKENIZATION__JOIN__INIT;
    struct bytes left = vocabulary_token_bytes(&bpe->tokenizer->vocabulary, pair->left);
    struct bytes right = vocabulary_token_bytes(&bpe->tokenizer->vocabulary, pair->right);
    uint8_t *both = event_alloc(out, left.len + right.len);
    memcpy(both, left.base, left.len);
    memcpy(both + left.len, right.base, right.len);
    m.number = number;
    m.left = to_protobuf_bytes(left);
    m.right = to_protobuf_bytes(right);
    m.piece = to_protobuf_bytes(bytes_of(both, left.len + right.len));
    m.count = pair->count;
    for (uint32_t i = 0; i < beside->n && both[0] == ' '; i++)
        if (bytes_equal(beside->words[i], bytes_of(both + 1, m.piece.len - 1)))
            m.beside = i + 1;
    out_trace(out, &m.base);
}

void emit_row_start(const struct row *r, uint32_t row, const struct tokenizer *t, struct out *out)
{
    Tokenization__Open m = TOKENIZATION__OPEN__INIT;
    m.row = row;
    m.text = to_protobuf_bytes(bytes_of(r->text, r->len));
    m.name = without_const(r->name);
    m.numbers = event_alloc(out, r->len * sizeof *m.numbers);
    for (uint32_t i = 0; i < r->len && r->len <= DETAILED_BYTES_MAX; i++)
        m.numbers[m.n_numbers++] =
            (uint32_t)vocabulary_find(&t->vocabulary, bytes_of(&r->text[i], 1));
    out_trace(out, &m.base);
}

void emit_pair_ranks(const struct row *r, uint32_t row, const struct tokenizer *t, struct out *out)
{
    Tokenization__Pair m = TOKENIZATION__PAIR__INIT;
    if (r->len > DETAILED_BYTES_MAX)
        return;
    m.row = row;
    m.round = r->round + 1;
    m.numbers = event_alloc(out, r->n * sizeof *m.numbers);
    for (uint32_t i = 0; i + 1 < r->n; i++)
        m.numbers[m.n_numbers++] = row_merged_token(r, t, i);
    out_trace(out, &m.base);
}

void emit_applied_merge(const struct row *r, uint32_t row, uint32_t at, uint32_t number,
                        struct out *out)
{
    Tokenization__Merge m = TOKENIZATION__MERGE__INIT;
    m.row = row;
    m.at = at;
    m.piece = to_protobuf_bytes(row_token_bytes(r, at));
    m.number = number;
    out_trace(out, &m.base);
}

void emit_encoded_text(const struct encoded *e, const struct tokenizer *t, struct out *out)
{
    Tokenization__Encoded m = TOKENIZATION__ENCODED__INIT;
    m.row = e->row;
    m.name = without_const(e->name);
    m.list = e->list;
    m.text = to_protobuf_bytes(e->text);
    m.n_numbers = m.n_pieces = e->n;
    m.count = (uint32_t)e->n;
    m.numbers = (uint32_t *)(uintptr_t)e->numbers;
    m.pieces = event_alloc(out, e->n * sizeof *m.pieces);
    for (size_t i = 0; i < e->n; i++)
        m.pieces[i] = to_protobuf_bytes(tokenizer_decode(t, e->numbers[i]));
    out_trace(out, &m.base);
}

char *with_visible_spaces(struct bytes text, struct out *out)
{
    char *copy = event_alloc(out, 3 * text.len), *end = copy;
    for (size_t i = 0; i < text.len; i++) {
        struct bytes part = text.base[i] == ' ' ? bytes_str("␣") : bytes_of(text.base + i, 1);
        memcpy(end, part.base, part.len);
        end += part.len;
    }
    *end = 0;
    return copy;
}

static bool is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

void emit_breakdown(const struct row *r, struct out *out)
{
    Tokenization__Breakdown m = TOKENIZATION__BREAKDOWN__INIT;
    uint32_t first = 0, last_split = 0;
    for (uint32_t i = 1; i <= r->n; i++) {
        uint32_t end = r->at[i];
        for (uint32_t k = r->at[i - 1]; k < end; k++)
            m.characters += (r->text[k] & 0xc0) != 0x80;
        if (i < r->n && (r->text[end] & 0xc0) == 0x80 && last_split != m.characters) {
            m.split_characters++;
            last_split = m.characters;
        }
        if (i < r->n && !r->apart[end])
            continue;
        m.chunks++;
        m.split_chunks += i - first > 1;
        m.digit_cuts += i < r->n && is_digit(r->text[end - 1]) && is_digit(r->text[end]);
        if (i - first > m.costliest_tokens) {
            m.costliest_tokens = i - first;
            m.costliest =
                with_visible_spaces(bytes_of(r->text + r->at[first], end - r->at[first]), out);
        }
        first = i;
    }
    m.bytes = r->len;
    m.bytes_per_token = (double)r->len / r->n;
    out_trace(out, &m.base);
}
