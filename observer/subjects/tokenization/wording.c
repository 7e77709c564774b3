#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Ready", "Vocabulary", 0, "The {list} vocabulary is ready and has {pieces token/tokens}"},
    {"Missing what=like", "Not available", 0,
     "An analogy needs trained embeddings, so set read=true first"},
    {"Missing", "Not available", 0, "The tokenizer could not find \"{what}\"[ ({instead})]"},
    {"Text", "Training text", 0,
     "The tokenizer read a training text of {bytes byte/bytes} with {words distinct word/distinct "
     "words}"},
    {"Count", "Pair counts", 0,
     "The tokenizer counted adjacent pairs[, and the most frequent is \"{pairs.0.left}\" + "
     "\"{pairs.0.right}\"]"},
    {"Join", "Merge learned", 0,
     "Merge {number} created the token \"{piece}\" from \"{left}\" and \"{right}\", a pair that "
     "occurred {count time/times}"},
    {"Open", "Encoding started", 0, "The tokenizer split \"{text}\" into bytes"},
    {"Pair", "Pair lookup", 0,
     "The tokenizer looked up {numbers adjacent pair/adjacent pairs} in its vocabulary"},
    {"Merge", "Merge", 0, "The tokenizer merged a pair into \"{piece}\" (token {number})"},
    {"Encoded", "Text encoded", 0, "The tokenizer encoded \"{text}\" as {count token/tokens}"},
    {"Breakdown", "Breakdown", 0,
     "The text has {chunks chunk/chunks}, of which {split_chunks} needed several tokens"},
    {"Vector", "Embedding", 0, "The model looked up the embedding of \"{word}\""},
    {"Embedded", "Text embedded", 0, "The model looked up {tokens embedding/embeddings}"},
    {"WordVectors terms", "Word vectors", 0,
     "The model combined {terms} word vectors[, and the nearest other word is \"{nearest}\"]"},
    {"WordVectors", "Word vectors", 0,
     "The model looked up {words word/words}[, and \"{example}\" is closest to \"{nearest}\"][, "
     "but \"{first_missing}\" has no vector]"},
    {"Pull", "Embedding update", 0,
     "Training moved the embedding of \"{word}\" toward its context word \"{neighbour}\""},
    {"Near", "Nearest neighbors", 0, "The nearest neighbors of \"{word}\" are {words as quoted}"},
    {"Company", "Context words", 0,
     "The most influential context words of \"{word}\" are {words as quoted}"},
    {"Like", "Analogy", 0, "The words closest to \"{sum}\" are {words as quoted}"},
    {0},
};

static const struct term terms[] = {
    {"List.OWN", "learned"},
    {0},
};

static const struct command_wording commands[] = {
    {"learn [MERGES]", "learns merges for the vocabulary"},
    {"encode [TEXT]", "splits the text into tokens"},
    {"languages", "compares the number of tokens across languages"},
    {"pull [WORD WORD CONTEXT...]", "shows how shared context words move two embeddings"},
    {"near", "lists the nearest neighbors of the word in the setting `watch`"},
    {"like WORD WORD WORD", "solves an analogy, as in `like father man woman`"},
    {"company", "lists the context words of the word in `watch`"},
    {"embed [TOKENS]", "embeds the encoded text, after training on this many tokens"},
    {"explain", "shows how the encoded text was split"},
    {"tokenize TEXT", "combines `encode` and `explain`"},
    {"vectors WORDS", "looks up pretrained word vectors"},
    {0},
};

const struct wording tokenization_wording = {
    .events = events, .terms = terms, .commands = commands};
