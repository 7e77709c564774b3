/* Builds the events of tokenization.proto. */
#ifndef ORRERY_ML_TOKENIZATION_EVENTS_H
#define ORRERY_ML_TOKENIZATION_EVENTS_H

#include "core/core.h"
#include "ml/tokenization/bpe_trainer.h"
#include "ml/tokenization/rows.h"
#include "tokenization.pb-c.h"

enum { DETAILED_BYTES_MAX = 40 }; /* Events omit the merge ranks if the text is longer than this. */

enum { NAMED_MAX = 16 };
struct named {
    struct bytes words[NAMED_MAX];
    uint32_t n;
};
/* Splits a comma-separated list. The resulting words point into `setting`. */
struct named parse_word_list(const char *setting);

void emit_vocabulary_ready(Tokenization__List list, const struct tokenizer *t, struct out *out);
void emit_missing_input(const char *what, const char *instead, struct out *out);
void emit_training_text(struct bytes text, const struct bpe_trainer *bpe,
                        const struct named *beside, struct out *out);
void emit_pair_counts(const struct bpe_trainer *bpe, const struct token_pair *pairs, uint32_t n,
                      struct out *out);
void emit_learned_merge(const struct bpe_trainer *bpe, const struct token_pair *pair,
                        uint32_t number, const struct named *beside, struct out *out);
void emit_row_start(const struct row *r, uint32_t row, const struct tokenizer *t, struct out *out);
void emit_pair_ranks(const struct row *r, uint32_t row, const struct tokenizer *t, struct out *out);
void emit_applied_merge(const struct row *r, uint32_t row, uint32_t at, uint32_t number,
                        struct out *out);

struct encoded {
    uint32_t row;
    const char *name;
    Tokenization__List list;
    struct bytes text;
    const uint32_t *numbers;
    size_t n;
};
void emit_encoded_text(const struct encoded *e, const struct tokenizer *t, struct out *out);
/* Reports how a fully encoded, nonempty text was split. */
void emit_breakdown(const struct row *r, struct out *out);
/* Copies a text for a caption, replacing each space with the symbol U+2423. */
char *with_visible_spaces(struct bytes text, struct out *out);

#endif
