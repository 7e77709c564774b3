title: Short sequences, small vocabulary
promise: Choose how many merges to learn, so that neither the sequence nor the vocabulary gets too large.

groups:
  - protocol: tokenization
    count: 1
    roles: [{name: the model, label: M}]
    settings: [list=own, every_ms=10, burst=20]

task:
  kind: tune
  variants:
    - "sentence=In the beginning God created the heaven and the earth., tokens=17, size=1000, best=700"
    - "sentence=The children brought water and bread to the city., tokens=12, size=840, best=540"
    - "sentence=Every morning the people gathered before the king., tokens=15, size=740, best=440"
  goal: >-
    BPE starts with 256 single-byte tokens and learns its merges from the King James Bible. With a vocabulary of at most
    $size tokens, encode this sentence in at most $tokens tokens: “$sentence”
  dials:
    - {name: merges, title: Merges, start: 20, min: 20, max: 2000, step: 20}
  prepare:
    - until: [{event: tokenization.Text, after: run}]
  workload:
    - do: do n1 learn $merges
      until: [{event: tokenization.Ready, as: learned}]
      within_ms: 60000
    - do: do n1 encode $sentence
      until: [{event: tokenization.Encoded, as: encoded}]
  conditions:
    - text: The sentence takes at most $tokens tokens
      check: "{encoded.count} <= $tokens"
      found: "The sentence took {encoded.count} tokens."
    - text: The vocabulary has at most $size tokens
      check: "{learned.pieces} <= $size"
      found: "The vocabulary had {learned.pieces} tokens."
  hints:
    - Every merge adds one token to the vocabulary, but only some merges shorten this sentence.
    - Another merge never makes a sequence longer. Work out how many merges fit in the vocabulary after the 256 bytes.
    - Set the number of merges to $best.
  lesson: >-
    A larger vocabulary makes sequences shorter, but later merges save less because they join rarer pairs.
    Every token also needs its own embedding, so a larger vocabulary makes the model larger.
  solution:
    settings: [merges=$best]
  mistakes:
    - {title: Learning too few merges, settings: [merges=100]}
    - {title: Forgetting the 256 bytes, settings: [merges=$size]}
