# Tokenization and embeddings: how text becomes tokens, and how tokens become vectors.
name: tokenization-embeddings
title: Tokenization & Embeddings
group: ai
revision: 2
promise: How a language model splits text into tokens, and why related tokens end up with similar vectors.
question: How does text become numbers?
seconds: 101
seed: 5
strip: hide
chapters: [typos-and-languages, word2vec]

terms:
  - {name: token, say: "The unit of text that a model reads. It can be a word, part of a word or a single byte. A token often includes the space before it, which is drawn as ␣.", words: [tokens]}
  - {name: vocabulary, say: "The fixed set of all tokens that a model knows."}
  - {name: out-of-vocabulary, say: "Missing from the vocabulary. A word-level tokenizer replaces every such word with the same unknown token."}
  - {name: byte-pair encoding, say: "An algorithm that builds a vocabulary by repeatedly merging the most frequent pair of adjacent tokens. New text is tokenized by applying the merges in the same order."}
  - {name: subword, say: "A token that is only part of a word.", words: [subwords]}
  - {name: token ID, say: "A token's position in the vocabulary. Nearby IDs do not imply similar meanings.", words: [token IDs]}
  - {name: embedding, say: "The learned vector that represents a token inside a model.", words: [embeddings]}
  - {name: word2vec, say: "A method that learns embeddings by predicting the words around each token. GPT models learn theirs by predicting the next token instead."}
  - {name: cosine similarity, say: "The cosine of the angle between two vectors. It is 1 if they point the same way, 0 if they are perpendicular, and −1 if they point in opposite directions."}

ending:
  what: Tokenization splits text into tokens. BPE gives frequent strings their own tokens and builds rare words from subwords. Each token ID selects an embedding, and tokens that appear in similar contexts end up with similar embeddings.
  alternatives:
    - {name: Subwords (BPE), when: "You need short sequences for arbitrary text, as most language models do."}
    - {name: Characters or bytes, when: "Spelling matters, and you can afford long sequences."}
    - {name: Whole words, when: The set of words is small and fixed.}
  real_systems: GPT models use BPE, BERT uses a similar method called WordPiece, and ByT5 reads raw bytes. Instead of using word2vec, GPT models learn their embeddings along with the rest of the network by predicting the next token.
  show: [pipeline]
  at: trained
  try:
    say: Tokenize your own name
    hint: Type your name and see how many tokens it takes.
    do: [do n1 encode your name]
  next:
    - {say: Attention, hint: "How does each token's vector gather information from other tokens?", lab: attention}

groups:
  - protocol: tokenization
    count: 1
    # The run counts how often each word in `beside` occurs in the book, and reports when it becomes one token.
    settings: [list=cl100k, every_ms=2, watch=three, "beside=two,gooseberries,ox,gold,children"]

beats:
  - title: Characters or words?
    show: [splits]
    do: do n1 encode two gooseberries
    until:
      - {event: tokenization.Text, as: book, after: run}
      - {event: tokenization.Encoded, as: phrase, after: start}
      - {event: tokenization.Ready, after: run}
    within_ms: 60000
    tell:
      - {of: phrase, at: splits, say: "A language model reads text in pieces called [tokens], drawn from a fixed [vocabulary]."}
      - {at: characters, say: "Single characters can spell anything, but they make long sequences, which are slow to process."}
      - {at: whole-words, show: [whole-words], say: "Whole words make short sequences, but [out-of-vocabulary] words like “gooseberries” are lost.", check: "{book.beside.1} = 0"}
    shot: {from: phrase, to: phrase, still: true}

  - title: Merge frequent pairs
    show: [merges, pairs]
    do: [set n1 every_ms=100, do n1 learn 4]
    until:
      - {event: order, as: start}
      - {event: tokenization.Join number=1, as: one}
      - {event: tokenization.Join number=2, as: two}
      - {event: tokenization.Join number=3, as: three}
      - {event: tokenization.Join number=4}
    within_ms: 30000
    tell:
      - {of: start, at: merges, say: "To find a middle ground, we first split a book into bytes (here, one per character)."}
      - {of: one, at: pairs, pause: true, say: "We merge the most frequent pair of adjacent tokens into a new token."}
      - {of: three, at: vocabulary, pause: true, say: "Building a vocabulary by repeated merging is called [byte-pair encoding] (BPE)."}
    shot: {from: start, to: three, pace: 0.09}

  - title: What the model sees
    show: [splits, whole-words, subwords]
    tell:
      - {of: phrase, at: subwords, say: "GPT-4's tokenizer applies its own merges, turning our phrase into {phrase.count} tokens."}
      - {at: ids, show: [ids], say: "The model receives only [token IDs], which hide the letters. For spelling tasks, character tokens work better."}
    shot: {from: phrase, to: phrase, still: true}

  - title: From IDs to vectors
    show: [table]
    do: ["set n1 every_ms=1 beside=four,or", do n1 encode ␣three or four, do n1 company]
    until:
      - {event: tokenization.Encoded}
      - event: tokenization.Company word=or
        after: start
        then: do n1 near
      - event: tokenization.Near read=0
        as: random
        then: set n1 read=true
      - {event: tokenization.Near read=50000, as: begun}
      - event: tokenization.Near read>=1300000
        as: trained
        then: do n1 company # This lets time pass, so that the words below do not appear in the scene's last frame.
      - event: tokenization.Company word=or
        then: ["set n1 read=false watch=south beside=north,mouth", do n1 company]
      - {event: tokenization.Company word=mouth}
    within_ms: 120000
    tell:
      - {of: random, at: table, pause: true, say: "IDs carry no meaning, so the model looks up each token's [embedding], a vector of numbers."}
      - {of: random, at: dial, show: [dial], pause: true, say: "[Cosine similarity] measures how closely two vectors align. Embeddings start out random, so any alignment is accidental."}
      - {of: begun, at: contexts, show: [contexts], say: "We use [word2vec], which trains each embedding to predict the surrounding words."}
      - {of: trained, at: similarity, show: [similarity], pause: true, say: "Because “three” and “four” appear in similar contexts, their embeddings become similar.", check: "{trained.beside.0} > 0.4"}
    shot: {from: random, to: trained, pace: 0.09}

  - title: Similar use, similar vectors
    show: [opposites, result, spelling]
    tell:
      - {of: near, at: spelling, say: "Although “mouth” and “south” look alike, their contexts differ, so their embeddings do not align.", check: "{near.beside.1} < 0.3"}
      - {at: neighbors, show: [neighbors], say: "Similar embeddings let a model apply what it learns about one word to related words."}
    shot: {from: near, to: near, still: true}

exercises:
  - name: first-whole-word
    after_beat: 2
    ask: As merging continues, which word becomes a single token first?
    choices: [ox, gold, children]
    show: [word-merges]
    do: [set n1 burst=10 every_ms=5, do n1 learn 256]
    until:
      - {event: tokenization.Join number=5, as: merging}
      - {event: tokenization.Join beside>2, as: whole}
      - {event: tokenization.Join number=240, as: last}
      - {event: tokenization.Join number=260}
    within_ms: 60000
    measure: field of=whole name=beside
    when: ["= 3", "= 4", "= 5"]
    prove: [whole]
    found: The most frequent word wins
    wrong:
      - The word “ox” needs only two merges, but it is rare.
      - The word “gold” is shorter than “children”, but it is less frequent.
      - ""
    tell:
      - {of: last, at: word-merges, pause: true, say: "Now “children” is one token, while the rarer words are still split into [subwords]."}
    shot: {from: merging, to: last, pace: 0.05}

  - name: north-and-south
    after_beat: 4
    ask: After training, what is the cosine similarity of “north” and “south”?
    choices: [Clearly positive, Near zero, Clearly negative]
    show: [opposites, result]
    hide: [result]
    do: do n1 near
    until:
      - {event: tokenization.Near word=south, as: near}
    within_ms: 30000
    measure: field of=near name=beside.0
    when: [">= 0.3", "> -0.3 and < 0.3", "<= -0.3"]
    prove: [near]
    found: Clearly positive
    wrong:
      - ""
      - The two words appear in many of the same contexts.
      - Training sees only contexts, not definitions.
    tell:
      - {of: near, at: result, say: "Opposites often appear in similar contexts, so they get similar embeddings."}
    shot: {from: near, to: near, still: true}

invariants:
  - text: Decoding the token IDs restores the text exactly
    checker: tokenization
    invariant: whole
  - text: Encoding applies the merges in the order in which they were learned
    checker: tokenization
    invariant: lowest
  - text: Training always merges the most frequent pair
    checker: tokenization
    invariant: frequent

flaws:
  - flaw: spaces-only
    title: Whole words only
    text: The tokenizer splits text only at spaces, so every out-of-vocabulary word becomes "?".
    do: do n1 encode two gooseberries
    refutes: tokenization/whole
    until:
      - event: tokenization.Encoded node=n1
  - flaw: no-bytes
    title: No fallback to bytes
    text: The vocabulary starts from ASCII characters instead of all 256 bytes, so other characters are silently dropped.
    do: do n1 encode thanks 👍
    refutes: tokenization/whole
    until:
      - event: tokenization.Encoded node=n1

controls:
  - {kind: do, title: Compare five languages, setting: languages}
  - {kind: do, title: Learn one merge, setting: learn}
  - {kind: setting, title: Vocabulary, setting: list, choices: [cl100k, r50k, o200k, own]}
  - {kind: setting, title: Train embeddings, setting: read, choices: ["false", "true"]}
  - {kind: setting, title: Merges per tick, setting: burst, min: 1, max: 20, step: 1}
  - {kind: pace, title: Speed, min: 0.05, max: 4, step: 0.05, log_scale: true}
