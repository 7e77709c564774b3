/* Translates the notations of textbooks, papers and slides into the one that notation.c parses:
 *
 *     r1(x)w2(x)   r1 (x)   r1[x=50]   R_1(A)   r₁(x)   read(T1, x)   w1(X, 5)   w1(x:=x+5)
 *     S: r1(x) -> c1        T1: R(A), W(A), Commit        commit T1        begin1
 */
#ifndef ORRERY_ISOLATION_TEXTBOOK_H
#define ORRERY_ISOLATION_TEXTBOOK_H

#include "base/bytes.h"

enum { TEXTBOOK_TEXT_MAX = 2048, TEXTBOOK_TOKEN_SIZE = 64 };

struct textbook_reader {
    uint8_t source[TEXTBOOK_TEXT_MAX];
    /* One ASCII character for each character of `source`, and the offset at which that starts. */
    char plain[TEXTBOOK_TEXT_MAX + 1];
    uint16_t offsets[TEXTBOOK_TEXT_MAX + 1];
    const char *at;
    struct bytes txn; /* The digits of the latest prefix such as "T1:". */
};

/* An operation or an initial value. */
struct textbook_item {
    char token[TEXTBOOK_TOKEN_SIZE]; /* Such as "r1(x)" or "x=5". */
    char seen[TEXTBOOK_TOKEN_SIZE];  /* For r1[x=50], this is "x=50". It is otherwise empty. */
    struct bytes source;             /* The item as the user wrote it. */
    const char *error;               /* If this is not NULL, only `source` is valid. */
};

/* Returns false if the text is too long. */
bool textbook_open(struct textbook_reader *r, const struct bytes *words, uint32_t n_words);
/* Returns false at the end of the text. */
bool textbook_next(struct textbook_reader *r, struct textbook_item *item);

#endif
