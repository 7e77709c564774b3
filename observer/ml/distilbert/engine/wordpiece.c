#include "ml/distilbert/engine/wordpiece.h"

#include "base/check.h"
#include "base/utf8.h"

#include <stdlib.h>
#include <string.h>

enum { WORD_LETTERS_MAX = 100, HANGUL_FIRST = 0xac00, HANGUL_LAST = 0xd7a3 };

struct tokenizer {
    const struct token_table *table;
    struct sentence *sentence;
    char word[4 * WORD_LETTERS_MAX]; /* The current word, after normalization. */
    size_t length, letters;
    struct span span;
};

static int compare_with_range(const void *key, const void *item)
{
    const struct character_range *range = item;
    uint32_t character = *(const uint32_t *)key;
    return character < range->first ? -1 : character >= range[1].first;
}

static const struct character_range *range_of(const struct tokenizer *t, uint32_t character)
{
    return bsearch(&character, t->table->characters, CHARACTER_RANGES - 1,
                   sizeof *t->table->characters, compare_with_range);
}

/* Looks up n bytes. The vocabulary puts "##" before a token that continues a word. */
static bool find_token(const struct token_table *table, const char *text, size_t n, bool continues,
                       uint32_t *id)
{
    char token[TOKEN_TEXT_SIZE + 2] = "##";
    if (n >= TOKEN_TEXT_SIZE)
        return false;
    memcpy(token + 2, text, n);
    for (size_t low = 0, high = VOCABULARY_SIZE; low < high;) {
        size_t middle = (low + high) / 2;
        *id = table->sorted[middle];
        int order = strcmp(continues ? token : token + 2, table->text[*id]);
        if (order == 0)
            return true;
        if (order < 0)
            high = middle;
        else
            low = middle + 1;
    }
    return false;
}

static void add_token(struct sentence *sentence, uint32_t id, struct span word)
{
    if (sentence->n < TOKENS_MAX) {
        sentence->ids[sentence->n] = id;
        sentence->words[sentence->n] = word;
    }
    if (id == TOKEN_BLANK) {
        sentence->blanks++;
        sentence->blank = sentence->n;
    }
    sentence->n++;
}

/* Repeatedly takes the longest known token. Returns false if some part has no token. */
static bool spell_word(struct tokenizer *t)
{
    for (size_t at = 0, n; at < t->length; at += n) {
        uint32_t id = 0;
        n = t->length - at;
        while (n > 0 && !find_token(t->table, t->word + at, n, at > 0, &id))
            n--;
        if (n == 0)
            return false;
        add_token(t->sentence, id, t->span);
    }
    return true;
}

static void end_word(struct tokenizer *t)
{
    size_t before = t->sentence->n;
    if (t->letters > WORD_LETTERS_MAX || !spell_word(t)) {
        t->sentence->n = before;
        add_token(t->sentence, TOKEN_UNKNOWN, t->span);
    }
    t->length = t->letters = 0;
}

static void append(struct tokenizer *t, struct bytes letters)
{
    for (size_t i = 0; i < letters.len; i++) {
        t->letters += (letters.base[i] & 0xc0) != 0x80;
        if (t->length < sizeof t->word)
            t->word[t->length++] = (char)letters.base[i];
    }
}

/* Splits a Hangul syllable into its two or three letters (Unicode, section 3.12). */
static void append_hangul(struct tokenizer *t, uint32_t syllable)
{
    uint32_t letters[] = {0x1100 + syllable / 588, 0x1161 + syllable % 588 / 28,
                          0x11a7 + syllable % 28};
    for (int i = 0; i < (syllable % 28 ? 3 : 2); i++) {
        uint8_t utf8[] = {0xe1, (uint8_t)(0x80 | (letters[i] >> 6 & 63)),
                          (uint8_t)(0x80 | (letters[i] & 63))};
        append(t, bytes_of(utf8, sizeof utf8));
    }
}

/* Reads the character at the start of `rest`, which is at offset `at`. Returns its length. */
static size_t read_character(struct tokenizer *t, struct bytes rest, size_t at)
{
    uint32_t character;
    size_t length = utf8_next(rest, &character);
    CHECK(length > 0);
    const struct character_range *range = range_of(t, character);
    if (range->kind == SPACE || range->kind == ALONE)
        end_word(t);
    t->span = (struct span){t->length ? t->span.start : at, at + length};
    if (character >= HANGUL_FIRST && character <= HANGUL_LAST)
        append_hangul(t, character - HANGUL_FIRST);
    else if (range->plain[0])
        append(t, bytes_str(range->plain));
    else if (range->kind == LETTER || range->kind == ALONE)
        append(t, bytes_of(rest.base, length));
    if (range->kind == ALONE)
        end_word(t);
    return length;
}

/* Reads a special token at the start of `rest`. Returns its length, or 0 if there is none. */
static size_t read_special(struct tokenizer *t, struct bytes rest, size_t at)
{
    static const struct {
        const char *text;
        uint32_t id;
    } specials[] = {{"[MASK]", TOKEN_BLANK},
                    {"[CLS]", TOKEN_START},
                    {"[SEP]", TOKEN_END},
                    {"[UNK]", TOKEN_UNKNOWN},
                    {"[PAD]", TOKEN_PADDING}};
    for (size_t i = 0; i < sizeof specials / sizeof *specials; i++) {
        size_t length = strlen(specials[i].text);
        if (rest.len >= length && memcmp(rest.base, specials[i].text, length) == 0) {
            end_word(t);
            add_token(t->sentence, specials[i].id, (struct span){at, at + length});
            return length;
        }
    }
    return 0;
}

/* Invisible characters do not count. */
static bool starts_with_letter(const struct tokenizer *t, struct bytes text)
{
    for (size_t at = 0; at < text.len;) {
        uint32_t character;
        size_t length = utf8_next(bytes_of(text.base + at, text.len - at), &character);
        CHECK(length > 0);
        if (range_of(t, character)->kind != DROPPED)
            return range_of(t, character)->kind == LETTER;
        at += length;
    }
    return false;
}

/* Reads the run of underscores at the start of `rest`. Returns its length. */
static size_t read_underscores(struct tokenizer *t, struct bytes rest, size_t at,
                               enum underscores rule)
{
    size_t n = 1;
    while (rule != UNDERSCORES_EACH && n < rest.len && rest.base[n] == '_')
        n++;
    int words_touched =
        (t->length > 0) + starts_with_letter(t, bytes_of(rest.base + n, rest.len - n));
    if (rule == UNDERSCORES_EACH || (rule == UNDERSCORES_DETACHED && words_touched == 0) ||
        (rule == UNDERSCORES_AS_TYPED && words_touched < 2)) {
        end_word(t);
        add_token(t->sentence, TOKEN_BLANK, (struct span){at, at + n});
    } else {
        for (size_t i = 0; i < n; i++)
            (void)read_character(t, bytes_str("_"), at + i);
    }
    return n;
}

static void encode(const struct token_table *table, struct bytes text, enum underscores rule,
                   struct sentence *sentence)
{
    struct tokenizer t = {.table = table, .sentence = sentence};
    *sentence = (struct sentence){0};
    add_token(sentence, TOKEN_START, (struct span){0, 0});
    for (size_t at = 0; at < text.len;) {
        struct bytes rest = bytes_of(text.base + at, text.len - at);
        size_t special =
            *rest.base == '_' ? read_underscores(&t, rest, at, rule) : read_special(&t, rest, at);
        at += special ? special : read_character(&t, rest, at);
    }
    end_word(&t);
    add_token(sentence, TOKEN_END, (struct span){text.len, text.len});
}

void wordpiece_encode(const struct token_table *table, struct bytes text, enum underscores rule,
                      struct sentence *sentence)
{
    encode(table, text, rule, sentence);
    if (rule == UNDERSCORES_AS_TYPED && sentence->blanks > 1)
        encode(table, text, UNDERSCORES_DETACHED, sentence);
}
