#include "ml/attention/words.h"

#include <string.h>

static const char default_words[WORDS][WORD_BYTES] = {
    "ant",  "bee",  "bell", "coin", "cup",  "door", "dust", "egg",  "fig",  "fox",  "hat",
    "ink",  "jam",  "key",  "king", "lamp", "leaf", "milk", "moon", "nut",  "oak",  "pen",
    "rain", "salt", "ship", "sun",  "tea",  "toe",  "urn",  "vase", "wolf", "yarn",
};

static bool is_word_byte(uint8_t c)
{
    return c >= 128 || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           c == '\'' || c == '-';
}

/* Reads the next word, truncating a long one at a character boundary. Returns false at the end. */
static bool next_word(struct bytes *left, char word[WORD_BYTES])
{
    size_t from = 0, n = 0;
    while (from < left->len && !is_word_byte(left->base[from]))
        from++;
    size_t end = from;
    while (end < left->len && is_word_byte(left->base[end]))
        end++;
    memset(word, 0, WORD_BYTES);
    for (; n < WORD_BYTES - 1 && from + n < end; n++) {
        uint8_t c = left->base[from + n];
        word[n] = (char)(c >= 'A' && c <= 'Z' ? c + 'a' - 'A' : c);
    }
    while (from + n < end && n > 0 && (left->base[from + n] & 0xc0) == 0x80)
        word[--n] = 0;
    left->base += end;
    left->len -= end;
    return end > from;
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
    if (total < 2)
        return total;
    t->letters = false;
    bool needed[WORDS] = {false};
    uint32_t first = total > TEXT_MAX ? total - TEXT_MAX : 0, free_id = 0;
    t->n = total - first;
    t->dropped = first;
    memcpy(t->known, default_words, sizeof t->known);
    for (uint32_t i = first; i < total; i++) {
        uint32_t k = find_word(t->known, words[i % TEXT_MAX]);
        if (k < WORDS)
            needed[k] = true;
    }
    for (uint32_t i = 0; i < t->n; i++) {
        const char *w = words[(first + i) % TEXT_MAX];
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
    return total;
}

uint32_t text_previous_occurrence(const struct text *t, uint32_t position)
{
    for (uint32_t i = position; i > 0; i--)
        if (t->words[i - 1] == t->words[position])
            return i - 1;
    return position;
}
