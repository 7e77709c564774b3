#include "ml/attention/words.h"

#include "base/utf8.h"

#include <string.h>

static const char default_words[WORDS][WORD_BYTES] = {
    "ant",  "bee",  "bell", "coin", "cup",  "door", "dust", "egg",  "fig",  "fox",  "hat",
    "ink",  "jam",  "key",  "king", "lamp", "leaf", "milk", "moon", "nut",  "oak",  "pen",
    "rain", "salt", "ship", "sun",  "tea",  "toe",  "urn",  "vase", "wolf", "yarn",
};

enum character_kind { SEPARATOR, JOINER, WORD_CHARACTER };

/* The punctuation and spaces of Latin-1, Arabic, Devanagari, and Chinese and Japanese text. These
 * tables stand in for utf8proc, which the WebAssembly build does not include. */
static const uint32_t punctuation[][2] = {
    {0xa0, 0xa1},     {0xab, 0xab},     {0xb7, 0xb7},     {0xbb, 0xbb},     {0xbf, 0xbf},
    {0x60c, 0x60c},   {0x61b, 0x61f},   {0x964, 0x965},   {0x2000, 0x200b}, {0x2010, 0x205f},
    {0x3000, 0x3003}, {0x3008, 0x301f}, {0xff01, 0xff0f}, {0xff1a, 0xff1f},
};

/* The capital letters of the Latin, Greek and Cyrillic alphabets that take two bytes in UTF-8. A
 * range with an offset of 1 alternates between capital and small letters. */
static const struct {
    uint32_t first, last, offset;
} capitals[] = {
    {0xc0, 0xd6, 32},   {0xd8, 0xde, 32},   {0x100, 0x12e, 1},
    {0x139, 0x147, 1},  {0x14a, 0x176, 1},  {0x179, 0x17d, 1},
    {0x391, 0x3ab, 32}, {0x400, 0x40f, 80}, {0x410, 0x42f, 32},
};

static enum character_kind classify(uint32_t c)
{
    if (c == '\'' || c == '-' || c == 0x2019)
        return JOINER;
    for (size_t i = 0; i < sizeof punctuation / sizeof punctuation[0]; i++)
        if (c >= punctuation[i][0] && c <= punctuation[i][1])
            return SEPARATOR;
    return c >= 128 || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
               ? WORD_CHARACTER
               : SEPARATOR;
}

/* Converts the character `c`, which is stored at `at`, to lowercase. Its length does not change. */
static void make_lowercase(uint32_t c, char *at)
{
    if (c >= 'A' && c <= 'Z')
        *at = (char)(c + 'a' - 'A');
    for (size_t i = 0; i < sizeof capitals / sizeof capitals[0]; i++) {
        uint32_t first = capitals[i].first, offset = capitals[i].offset;
        if (c >= first && c <= capitals[i].last && (offset > 1 || (c - first) % 2 == 0)) {
            at[0] = (char)(0xc0 | (c + offset) >> 6);
            at[1] = (char)(0x80 | ((c + offset) & 0x3f));
        }
    }
}

/* Reads the next word, truncating a long one at a character boundary. An apostrophe or a hyphen
 * counts only inside a word. Returns false at the end. */
static bool next_word(struct bytes *left, char word[WORD_BYTES])
{
    size_t used = 0, end = 0;
    while (left->len > 0) {
        uint32_t c = 0;
        size_t size = utf8_next(*left, &c);
        enum character_kind kind = size ? classify(c) : SEPARATOR;
        const void *from = c == 0x2019 ? (const void *)"'" : left->base;
        size_t stored = c == 0x2019 ? 1 : size;
        size = size ? size : 1;
        left->base += size;
        left->len -= size;
        if (kind == SEPARATOR && used > 0)
            break;
        if (kind != WORD_CHARACTER && used == 0)
            continue;
        used += stored;
        if (used >= WORD_BYTES)
            continue;
        memcpy(word + used - stored, from, stored);
        make_lowercase(c, word + used - stored);
        end = kind == WORD_CHARACTER ? used : end;
    }
    memset(word + end, 0, WORD_BYTES - end);
    return end > 0;
}

static uint32_t find_word(char known[WORDS][WORD_BYTES], const char *word)
{
    uint32_t i = 0;
    while (i < WORDS && strcmp(known[i], word) != 0)
        i++;
    return i;
}

uint32_t text_encode_words(struct text *t, struct bytes from)
{
    char words[TEXT_MAX][WORD_BYTES], word[WORD_BYTES];
    uint32_t total = 0;
    while (next_word(&from, word))
        memcpy(words[total++ % TEXT_MAX], word, sizeof word);
    uint32_t start = t->start_token, room = TEXT_MAX - start;
    if (start + total < 2)
        return start + total;
    t->letters = false;
    bool needed[WORDS] = {false};
    uint32_t first = total > room ? total - room : 0, free_id = 0;
    t->n = start + total - first;
    t->dropped = first;
    memcpy(t->known, default_words, sizeof t->known);
    if (start) {
        memcpy(t->known[START_TOKEN], "<s>", sizeof "<s>");
        t->words[0] = START_TOKEN;
    }
    for (uint32_t i = first; i < total; i++) {
        uint32_t k = find_word(t->known, words[i % TEXT_MAX]);
        if (k < WORDS)
            needed[k] = true;
    }
    for (uint32_t i = start; i < t->n; i++) {
        const char *w = words[(first + i - start) % TEXT_MAX];
        uint32_t k = find_word(t->known, w);
        if (k == WORDS) {
            while (needed[free_id])
                free_id++;
            k = free_id;
            needed[k] = true;
            memcpy(t->known[k], w, WORD_BYTES);
        }
        t->words[i] = k;
    }
    return start + total;
}

uint32_t text_previous_occurrence(const struct text *t, uint32_t position)
{
    for (uint32_t i = position; i > 0; i--)
        if (t->words[i - 1] == t->words[position])
            return i - 1;
    return position;
}
