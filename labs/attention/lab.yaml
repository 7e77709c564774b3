# Attention: how a transformer finds the earlier words that it needs.
name: attention
title: Attention
group: ai
revision: 2
promise: How a transformer finds the earlier words it needs, and why long inputs are expensive.
question: Which earlier word matters for the next one?
seconds: 100
strip: hide
chapters: [induction-heads, causal-mask, scaling]

terms:
  - {name: self-attention, say: "The step in a transformer in which each word gathers information from the words of the same text. In this toy model, every word is one token."}
  - {name: query, say: "A vector that describes what a word is looking for. The questions in the picture are our interpretation of these numbers.", words: [queries]}
  - {name: key, say: "A vector that describes what a word has to offer. Queries are compared with it.", words: [keys]}
  - {name: value, say: "The vector that a word passes on to the words that attend to it.", words: [values]}
  - {name: dot product, say: "The sum of the products of two vectors' matching entries. It is large when the vectors point in the same direction. Attention divides it by √d, where d is the number of entries."}
  - {name: softmax, say: "A function that raises e to the power of each score and divides the results by their total."}
  - {name: attention weights, say: "The fractions that determine how much of each value goes into a word's output. They are recomputed for every text."}
  - {name: causal mask, say: "A rule that stops each word from attending to the words after it."}
  - {name: sliding window, say: "A limit that lets each word attend only to the most recent words. Distant information can then arrive only indirectly, through further layers."}

ending:
  what: An attention head compares each query with the keys and returns a weighted sum of the values. In the formula, d is the number of entries in a key. Large models work on tokens (words or parts of words) and run many heads in parallel. Different heads learn to look for different things.
  alternatives:
    - {name: Full attention, when: Any earlier word may matter.}
    - {name: Sliding window attention, when: "The input is long, and nearby words matter most."}
    - {name: Recurrent network, when: "Memory use must stay constant, and a summary of the earlier text is enough."}
  real_systems: GPT and Llama models use causal self-attention. BERT has no causal mask. The first Mistral 7B used a sliding window.
  show: [formula]
  at: source
  try:
    say: Give the model another text
    hint: Type any words. This toy model predicts well only if the last word also appears earlier.
    do: [do n1 read the cat sat on a mat and the cat]
  next:
    - {say: Backpropagation, hint: "How does training find the matrices?", lab: backpropagation}
    - {say: Tokenization & Embeddings, hint: "Where does each word's vector come from?", lab: tokenization-embeddings}

groups:
  - name: model
    protocol: attention
    count: 1
    settings:
      - text=my aunt zora made pie so we thank aunt
      - seed=28
      - learn=420
      - every_ms=1
      - slow_ms=2
      - check_every=1000 # Each check records all weights, which makes the recording large.

beats:
  - title: A word from far back
    watch: Which word comes next?
    show: [problem]
    until:
      - {event: attention.Guess step=420, as: trained, after: run}
    within_ms: 120000
    tell:
      - {of: trained, at: blank, say: "A language model predicts the next word. Here it needs a name that appeared much earlier."}
      - {at: arcs, show: [arcs], say: "The last word looks back and copies information from “zora”. This is [self-attention].", check: "{trained.after_share} > 0.5"}
    shot: {from: trained, to: trained, still: true}

  - title: Queries, keys and values
    show: [projections]
    do: do n1 look 9
    until:
      - event: attention.Look from=9
        as: look
        then: do n1 look 3
      - {event: attention.Look from=3, as: source}
    within_ms: 20000
    tell:
      - {of: source, at: projections, say: "Each word is represented by a vector. Three learned matrices turn each vector into a [query], a [key] and a [value]."}
      - {at: asks, show: [asks], say: "A query describes what a word is looking for: here, whatever followed “aunt”."}
      - {at: answers, show: [answers], say: "A key describes what a word offers. In this model, keys identify the previous word."}
      - {at: carries, show: [carries], say: "A value is the information that a word passes on."}
    shot: {from: source, to: source, still: true}

  - title: Compare the query with the keys
    show: [dot-product]
    tell:
      - {of: look, at: dot-product, say: "Multiply the query and a key entry by entry. The sum of the products is the [dot product]."}
      - {at: mismatch, show: [mismatch], say: "The key of “zora” resembles the query, so the sum is large. For “pie”, the products nearly cancel."}
      - {at: score, show: [score], say: "More entries tend to produce larger sums. To compensate for our 32 entries, we divide by √32 to get a score."}
    shot: {from: source, to: source, still: true}

  - title: A weighted sum
    show: [weighted-sum]
    tell:
      - {of: look, at: softmax, say: "[Softmax] exponentiates each score and divides by the total. The results are the [attention weights]."}
      - {at: values, show: [values], say: "The output is the sum of the values, each multiplied by its weight."}
      - {at: prediction, show: [prediction], say: "The value of “zora” dominates, so the model predicts that word.", check: "{look.after} > 0.9"}
    shot: {from: source, to: source, still: true}

  - title: The cost
    show: [cost]
    tell:
      - {of: short, at: cost, say: "Each word's query needs its own row of scores."}
      - {at: mask, show: [mask], say: "A [causal mask] hides later words, because the model must predict them. That leaves {short.matches} scores."}
    shot: {from: short, to: short, still: true}

exercises:
  - name: appended-word
    after_beat: 4
    situation: We append the predicted word, “zora”.
    ask: Which word will the new “zora” attend to most?
    choices: ["The first “zora”", "The “aunt” just before it", "The word “made”"]
    show: [appended, arcs]
    hide: [arcs]
    do: do n1 write 1
    until:
      - event: attention.Guess place=10
        as: short
        then: do n1 look 10
      - {event: attention.Look from=10, as: next}
    within_ms: 20000
    measure: field of=next name=most
    when: ["= 3", "= 9", "= 4"]
    prove: [next]
    found: The new “zora” attends to “made”
    wrong:
      - The key of the first “zora” says “I came after ‘aunt’”, which does not match the new query.
      - Being close is not enough. The key must match the query.
      - ""
    tell:
      - {of: short, at: arcs, say: "The new query asks what came after “zora”, and the key of “made” matches."}
    shot: {from: short, to: short, still: true}

  - name: twice-the-text
    after_beat: 5
    ask: How many scores do 20 words need?
    choices: ["110", "210", "400"]
    show: [cost, mask, doubled]
    hide: [doubled]
    do: do n1 read my aunt zora made pie so we thank aunt zora and then we ask aunt zora for some more pie
    until:
      - {event: attention.Guess place=20, as: long}
    within_ms: 20000
    measure: field of=long name=matches
    when: ["= 110", "= 210", "= 400"]
    prove: [long]
    found: "{long.matches} scores"
    wrong:
      - The new rows are also longer.
      - ""
      - The mask hides almost half of the square.
    tell:
      - {of: long, at: doubled, say: "Doubling the text almost quadruples the number of scores. The cost grows quadratically."}
      - {at: window, show: [window], say: "A [sliding window] scores only nearby words. It makes long texts cheaper, but here it misses “zora”."}
    shot: {from: long, to: long, still: true}

goals:
  - ask: Give the model a text of your own in which it predicts the next word with a probability above 50%.
    hint: "The last word must have occurred before. For example: orrery do n1 read the cat sat on a mat and the cat"
    until:
      - {event: attention.Text, as: goal_text, catch: ["goal_reader = node"]}
      - {event: attention.Guess node=$goal_reader after_share>0.5, as: goal_found}
  - ask: Train a model with two heads in each layer to 90% accuracy on repeated words.
    hint: "orrery set n1 heads=2 learn=1000"
    until:
      - {event: attention.Text heads=2, as: goal_heads, catch: ["goal_learner = node"]}
      - {event: attention.Step node=$goal_learner again>0.9, as: goal_learnt}

invariants:
  - text: Each word's attention weights add up to 1
    checker: attention
    invariant: shares
  - text: With the causal mask, no word attends to a later word
    checker: attention
    invariant: mask
  - text: Every attention weight follows from the query, the keys and their positions
    checker: attention
    invariant: formula
  - text: Every gradient matches its finite-difference estimate
    checker: attention
    invariant: gradient

flaws:
  - flaw: no-scaling
    title: Scores are not scaled
    text: The scores are not divided by √d. Softmax then gives almost all the weight to one arbitrary word, and training can barely change that.
    do: do n1 look 9
    refutes: attention/formula
    until:
      - event: attention.Look node=n1
  - flaw: no-mask
    title: The causal mask is missing
    text: Each word can see the words after it. Training accuracy looks perfect, but the model cannot generate text.
    do: do n1 look 4
    refutes: attention/mask
    until:
      - event: attention.Look node=n1
  - flaw: no-positions
    title: The positional encoding is missing
    text: The model cannot tell how far apart two words are, so the first layer cannot find the previous word.
    do: do n1 look 9
    refutes: attention/formula
    until:
      - event: attention.Look node=n1

figure:
  name: attention
  caption: Accuracy on repeated words, and the last layer's attention to the word that followed last time, while models with one and two layers train.

controls:
  - {kind: do, title: Predict, setting: guess}
  - {kind: do, title: Compute attention, setting: look}
  - {kind: do, title: Generate a word, setting: write}
  - {kind: do, title: Test on new texts, setting: test}
  - {kind: setting, title: Disabled layer, setting: cut, min: 0, max: 2, step: 1}
  - {kind: setting, title: Layers, setting: layers, min: 1, max: 2, step: 1}
  - {kind: setting, title: Heads, setting: heads, choices: ["1", "2", "4"]}
  - {kind: setting, title: Causal mask, setting: mask, choices: ["true", "false"]}
  - {kind: setting, title: Positional encoding, setting: positions, choices: ["true", "false"]}
  - {kind: setting, title: Score scale, setting: scale, min: 0, max: 2, step: 0.01}
  - {kind: setting, title: Temperature, setting: temperature, min: 0.1, max: 5, step: 0.1}
  - {kind: setting, title: Training steps, setting: learn, min: 0, max: 3000, step: 100}
  - {kind: restart, title: Restart}
