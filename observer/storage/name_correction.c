/* Guesses whether a new name corrects an earlier one, or belongs to the next student. A wrong "yes"
 * would show a student their classmate's work, so names that differ in a digit, an initial or a
 * vowel never match. ui/src/model/student-name.ts applies the same rule to drafts. */
#include "storage/student.h"

#include "base/must.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_MAX = STUDENT_NAME_MAX / 2, WORD_LETTERS_MIN = 3, NAME_LETTERS_MIN = 5 };

struct folded_name {
    char *words[WORDS_MAX];
    size_t n, letters;
};

static bool starts_letter(char byte)
{
    return (byte & 0xc0) != 0x80;
}

static size_t count_letters(const char *text)
{
    size_t letters = 0;
    for (; *text; text++)
        letters += starts_letter(*text);
    return letters;
}

static size_t letter_size(const char *text)
{
    size_t size = *text != '\0';
    while (size && !starts_letter(text[size]))
        size++;
    return size;
}

/* Another initial or another vowel usually makes another name, as in Wang, Yang and Wong. Adding an
 * accent does not. */
static bool makes_other_name(char a, char b, bool is_initial)
{
    const bool are_letters = isalpha((unsigned char)a) && isalpha((unsigned char)b);
    return are_letters &&
           (is_initial || (strchr("AEIOUY", toupper(a)) && strchr("AEIOUY", toupper(b))));
}

/* One letter was added, left out or replaced, or two neighbors were swapped. */
static bool is_typo(const char *a, const char *b)
{
    if (count_letters(a) < WORD_LETTERS_MIN || count_letters(b) < WORD_LETTERS_MIN)
        return false;
    const char *word = a;
    for (size_t size; (size = letter_size(a)) && strncmp(a, b, size) == 0; a += size)
        b += size;
    const char *next_a = a + letter_size(a), *next_b = b + letter_size(b);
    size_t size_a = letter_size(a), size_b = letter_size(b);
    if (isdigit((unsigned char)*a) || isdigit((unsigned char)*b))
        return false;
    return strcmp(next_a, b) == 0 || strcmp(a, next_b) == 0 ||
           (strcmp(next_a, next_b) == 0 && !makes_other_name(*a, *b, a == word)) ||
           (strncmp(next_a, b, size_b) == 0 && strncmp(next_b, a, size_a) == 0 &&
            strcmp(next_a + size_b, next_b + size_a) == 0);
}

static struct folded_name fold_words(const char *name)
{
    struct folded_name folded = {0};
    char *copy = must_copy(name), *rest = copy;
    for (char *word; folded.n < WORDS_MAX && (word = strtok_r(rest, " ", &rest));) {
        word = student_name_fold(word);
        folded.letters += count_letters(word);
        if (*word)
            folded.words[folded.n++] = word;
        else
            free(word);
    }
    free(copy);
    return folded;
}

bool student_corrects(const char *name, const char *earlier)
{
    struct folded_name later = fold_words(name), old = fold_words(earlier);
    bool allows_typos = later.letters >= NAME_LETTERS_MIN || old.letters >= NAME_LETTERS_MIN;
    bool used[WORDS_MAX] = {0};
    size_t matched = 0;
    for (size_t i = 0; i < old.n; i++)
        for (size_t k = 0; k < later.n && matched == i; k++)
            if (!used[k] && (strcmp(old.words[i], later.words[k]) == 0 ||
                             (allows_typos && is_typo(old.words[i], later.words[k])))) {
                used[k] = true;
                matched++;
            }
    for (size_t i = 0; i < WORDS_MAX; i++) {
        free(later.words[i]);
        free(old.words[i]);
    }
    return old.n > 0 && matched == old.n;
}
