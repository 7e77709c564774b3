/* Looks up pretrained GloVe word vectors (Pennington, Socher and Manning, 2014), and finds their
 * nearest neighbors by cosine similarity.
 *
 * The table has one row per word, with the most frequent word first. A row holds the word, padded
 * with zeros to 20 bytes, and then 100 signed bytes. scripts/derive_glove.py writes it. */
#ifndef ORRERY_ML_TOKENIZATION_WORD_VECTORS_H
#define ORRERY_ML_TOKENIZATION_WORD_VECTORS_H

#include "core/core.h"

/* Emits the vectors of the words in `text`. If the text is a sum such as "king - man + woman", the
 * event also has its result. `table` may be NULL, and `classes` comes from letters_fill_classes().
 * Returns an error message, or NULL on success. */
const char *word_vectors_emit(const struct core_file *table, const uint8_t *classes,
                              struct bytes text, uint32_t edition, struct out *out);

#endif
