#include "ml/distilbert/events.h"

#include "base/check.h"
#include "ml/distilbert/engine/vectors.h"
#include "ml/distilbert/engine/withheld.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void *event_alloc(struct out *out, size_t n, size_t size)
{
    void *memory = out_alloc(out, n * size);
    CHECK(memory);
    return memset(memory, 0, n * size);
}

char *event_text(struct out *out, struct bytes text)
{
    return memcpy(event_alloc(out, text.len + 1, 1), text.base, text.len);
}

Distilbert__Token **event_tokens(struct out *out, const struct token_table *table,
                                 const struct sentence *sentence)
{
    Distilbert__Token **tokens = event_alloc(out, sentence->n, sizeof *tokens);
    for (size_t t = 0; t < sentence->n; t++) {
        distilbert__token__init(tokens[t] = event_alloc(out, 1, sizeof **tokens));
        tokens[t]->id = sentence->ids[t];
        tokens[t]->text = event_text(out, bytes_str(table->text[sentence->ids[t]]));
        tokens[t]->word_start = (uint32_t)sentence->words[t].start;
        tokens[t]->word_end = (uint32_t)sentence->words[t].end;
    }
    return tokens;
}

Distilbert__Candidate *event_candidate(struct out *out, const struct token_table *table,
                                       uint32_t id, double score)
{
    Distilbert__Candidate *candidate = event_alloc(out, 1, sizeof *candidate);
    distilbert__candidate__init(candidate);
    candidate->id = id;
    candidate->score = score;
    if (!token_is_withheld(id))
        candidate->text = event_text(out, bytes_str(table->text[id]));
    return candidate;
}

Distilbert__Candidate **event_best_candidates(struct out *out, const struct token_table *table,
                                              const double scores[VOCABULARY_SIZE], size_t k)
{
    uint32_t *ids = event_alloc(out, k, sizeof *ids);
    Distilbert__Candidate **candidates = event_alloc(out, k, sizeof *candidates);
    vector_top(scores, VOCABULARY_SIZE, ids, k);
    for (size_t i = 0; i < k; i++)
        candidates[i] = event_candidate(out, table, ids[i], scores[ids[i]]);
    return candidates;
}

void emit_rejection(struct out *out, const char *format, ...)
{
    char why[200];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(why, sizeof why, format, arguments);
    va_end(arguments);
    Distilbert__Rejected event = DISTILBERT__REJECTED__INIT;
    event.why = why;
    out_trace(out, &event.base);
}

bool reject_bad_length(struct out *out, const struct sentence *sentence, uint32_t tokens_max)
{
    enum { MARKERS = 2 };
    if (sentence->n == MARKERS)
        emit_rejection(out, "the text has no tokens, so type a word");
    if (sentence->n > tokens_max)
        emit_rejection(out, "the text has %zu tokens, so shorten it to %u or fewer",
                       sentence->n - MARKERS, tokens_max - MARKERS);
    return sentence->n == MARKERS || sentence->n > tokens_max;
}

bool reject_bad_position(struct out *out, const struct sentence *sentence, uint32_t position)
{
    if (position >= sentence->n)
        emit_rejection(out, "the text has no position %u, so choose one up to %zu", position,
                       sentence->n - 1);
    return position >= sentence->n;
}
