#include "ml/tokenization/word_vectors.h"

#include "base/check.h"
#include "base/utf8.h"
#include "core/old_bugs.h"
#include "ml/tokenization/events.h"
#include "ml/tokenization/letters.h"

#include <math.h>
#include <string.h>

enum { WORD_BYTES = 20, DIMENSIONS = 100, NEIGHBORS = 4, WORDS_MAX = 12 };
/* The search uses integers, which are fast and give the same sums on every machine. */
enum { QUERY_SCALE = 1 << 14 };

struct table_row {
    char word[WORD_BYTES];
    int8_t values[DIMENSIONS];
};

struct word {
    Tokenization__WordVector message;
    const struct table_row *row; /* NULL for a missing word and for the result of a sum. */
    float values[DIMENSIONS];
    char *neighbors[NEIGHBORS];
    float similarities[NEIGHBORS];
};

struct lookup {
    const struct table_row *rows, *end;
    const uint8_t *classes;
    Tokenization__WordVectors event;
    struct word words[WORDS_MAX], sum, answer;
    Tokenization__WordVector *messages[WORDS_MAX];
};

static bool is_valid_table(struct bytes table)
{
    bool valid = table.len % sizeof(struct table_row) == 0;
    for (size_t at = 0; valid && at < table.len; at += sizeof(struct table_row))
        valid = table.base[at + WORD_BYTES - 1] == 0;
    return valid;
}

static double row_length(const struct table_row *row)
{
    int32_t squares = 0;
    for (int k = 0; k < DIMENSIONS; k++)
        squares += row->values[k] * row->values[k];
    return squares ? sqrt(squares) : 1;
}

static void init_word(struct word *w)
{
    tokenization__word_vector__init(&w->message);
    w->message.values = w->values;
    w->message.neighbors = w->neighbors;
    w->message.similarities = w->similarities;
}

/* Gives the word its unit vector, if the table has one. */
static void look_up(const struct lookup *l, char *name, struct word *w)
{
    init_word(w);
    w->message.word = name;
    for (const struct table_row *row = l->rows; row < l->end && !w->row; row++)
        w->row = strcmp(row->word, name) == 0 ? row : NULL;
    if (!w->row)
        return;
    double length = row_length(w->row);
    w->message.n_values = DIMENSIONS;
    for (int k = 0; k < DIMENSIONS; k++)
        w->values[k] = (float)(w->row->values[k] / length);
}

static void insert_neighbor(struct word *w, const struct table_row *row, float similarity)
{
    size_t at = w->message.n_neighbors;
    if (at < NEIGHBORS)
        w->message.n_similarities = ++w->message.n_neighbors;
    else if (similarity <= w->similarities[--at])
        return;
    for (; at > 0 && similarity > w->similarities[at - 1]; at--) {
        w->neighbors[at] = w->neighbors[at - 1];
        w->similarities[at] = w->similarities[at - 1];
    }
    w->neighbors[at] = (char *)(uintptr_t)row->word;
    w->similarities[at] = similarity;
}

/* A missing word, or a sum whose terms cancel, has no direction and therefore no neighbors. */
static void find_neighbors(const struct lookup *l, struct word *w, const struct word *excluded,
                           size_t n_excluded)
{
    int16_t query[DIMENSIONS];
    double squares = 0;
    for (int k = 0; k < DIMENSIONS; k++)
        squares += (double)w->values[k] * (double)w->values[k];
    if (squares < 1e-6)
        return;
    for (int k = 0; k < DIMENSIONS; k++)
        query[k] = (int16_t)lround(QUERY_SCALE * (double)w->values[k] / sqrt(squares));
    for (const struct table_row *row = l->rows; row < l->end; row++) {
        int32_t product = 0;
        bool is_excluded = false;
        for (int k = 0; k < DIMENSIONS; k++)
            product += query[k] * row->values[k];
        for (size_t i = 0; i < n_excluded; i++)
            is_excluded |= excluded[i].row == row;
        if (!is_excluded)
            insert_neighbor(w, row, (float)(product / row_length(row) / QUERY_SCALE));
    }
}

/* Returns the length of the word at the start of `text`. An apostrophe counts only inside it. */
static size_t word_length(const struct lookup *l, struct bytes text)
{
    size_t end = 0;
    for (size_t at = 0; at < text.len;) {
        uint32_t c = 0;
        size_t size = utf8_next(bytes_of(text.base + at, text.len - at), &c);
        bool is_apostrophe = c == '\'' || c == U'’';
        if (size == 0 || (is_apostrophe ? at == 0 : l->classes[c] <= LETTER_SPACE))
            break;
        at += size;
        end = is_apostrophe ? end : at;
    }
    return end;
}

static void add_word(struct lookup *l, struct bytes text, bool subtracted, struct out *out)
{
    if (l->event.n_words == WORDS_MAX) {
        l->event.omitted++;
        return;
    }
    char *name = with_visible_spaces(text, out);
    for (char *c = name; *c; c++)
        if (*c >= 'A' && *c <= 'Z')
            *c += 'a' - 'A';
    struct word *w = &l->words[l->event.n_words];
    look_up(l, name, w);
    find_neighbors(l, w, w, 1);
    w->message.subtracted = subtracted;
    l->messages[l->event.n_words++] = &w->message;
    if (!w->row && l->event.missing++ == 0)
        l->event.first_missing = name;
}

/* Returns true if the words form a sum. The hyphen in "well-known" is not a minus sign, but the one
 * in "king-man+woman" is. */
static bool read_words(struct lookup *l, struct bytes text, struct out *out)
{
    bool is_sum = true, has_plus = memchr(text.base, '+', text.len) != NULL;
    int sign = 1;
    for (size_t at = 0; at < text.len;) {
        struct bytes rest = bytes_of(text.base + at, text.len - at);
        uint32_t c = 0;
        size_t length = word_length(l, rest), size = length ? length : utf8_next(rest, &c);
        bool is_hyphen = !has_plus && at > 0 && text.base[at - 1] != ' ';
        if (length) {
            add_word(l, bytes_of(rest.base, length), sign < 0, out);
            is_sum = is_sum && sign != 0;
            sign = 0;
        } else if (c == '+' || c == U'−' || c == U'–' || (c == '-' && !is_hyphen)) {
            sign = c == '+' ? 1 : -1;
        }
        at += size ? size : 1;
    }
    return is_sum && l->event.n_words > 1;
}

/* The terms are excluded from the search, because a sum usually stays closest to one of them. */
static void solve_sum(struct lookup *l)
{
    init_word(&l->sum);
    l->sum.message.n_values = DIMENSIONS;
    for (const struct word *w = l->words; w < l->words + l->event.n_words; w++) {
        l->event.subtractions += w->message.subtracted != 0;
        for (int k = 0; k < DIMENSIONS; k++)
            l->sum.values[k] += w->message.subtracted ? -w->values[k] : w->values[k];
    }
    find_neighbors(l, &l->sum, l->words, l->event.n_words);
    l->event.terms = (uint32_t)l->event.n_words;
    l->event.sum = &l->sum.message;
    if (l->sum.message.n_neighbors > 0) {
        look_up(l, l->sum.neighbors[0], &l->answer);
        l->event.answer = &l->answer.message;
    }
}

/* If the sum is almost identical to one of its terms, the other terms have canceled each other. */
static void find_nearest_term(struct lookup *l)
{
    double squares = 0, best = -INFINITY;
    for (int k = 0; k < DIMENSIONS; k++)
        squares += (double)l->sum.values[k] * (double)l->sum.values[k];
    for (const struct word *w = l->words; w < l->words + l->event.n_words; w++) {
        double product = 0;
        for (int k = 0; k < DIMENSIONS; k++)
            product += (double)w->values[k] * (double)l->sum.values[k];
        if (product > best) {
            best = product;
            l->event.nearest_term = w->message.word;
        }
    }
    l->event.term_similarity = round(100 * best / sqrt(squares)) / 100;
}

/* Frequent words such as "the" make poor examples. */
static const struct word *rarest_word(const struct lookup *l)
{
    const struct word *rarest = l->words;
    for (const struct word *w = l->words; w < l->words + l->event.n_words; w++)
        if (w->row && (!rarest->row || w->row > rarest->row))
            rarest = w;
    return rarest;
}

const char *word_vectors_emit(const struct core_file *table, const uint8_t *classes,
                              struct bytes text, uint32_t edition, struct out *out)
{
    if (!table || !is_valid_table(table->bytes))
        return "the file glove.bin is missing or damaged; reinstall Orrery";
    struct lookup *l = out_alloc(out, sizeof *l);
    CHECK(l);
    memset(l, 0, sizeof *l);
    l->classes = classes;
    l->rows = (const struct table_row *)table->bytes.base;
    l->end = l->rows + table->bytes.len / sizeof *l->rows;
    tokenization__word_vectors__init(&l->event);
    l->event.words = l->messages;
    if (read_words(l, text, out) && !l->event.missing && !l->event.omitted)
        solve_sum(l);
    if (l->event.answer && !replays_bug(edition, BUG_OMITS_NEAREST_TERM))
        find_nearest_term(l);
    if (l->event.n_words == 0)
        return "word vectors need at least one word, such as king";
    const struct word *example = l->event.sum ? &l->sum : rarest_word(l);
    if (example->message.n_neighbors > 0) {
        l->event.example = example->message.word;
        l->event.nearest = example->neighbors[0];
        l->event.similarity = round(100 * (double)example->similarities[0]) / 100;
    }
    out_trace(out, &l->event.base);
    return NULL;
}
