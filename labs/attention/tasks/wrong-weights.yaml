title: Wrong attention weights
promise: Find out why a new implementation of attention disagrees with a correct one.

groups:
  - name: suspect
    protocol: attention
    count: 1
    roles: [{name: model A}]
    settings: [text=my aunt zora made pie so we thank aunt, seed=$weights, layers=1, learn=0, slow_ms=10]
    flaws: $bug
  - name: reference
    protocol: attention
    count: 1
    roles: [{name: model B}]
    settings: [text=my aunt zora made pie so we thank aunt, seed=$weights, layers=1, learn=0, slow_ms=10]

controls:
  - {kind: command, title: Text, line: do all read VALUE, choices: [my aunt zora made pie so we thank aunt, pie pie pie pie pie pie, the dog bit the man]}
  - {kind: command, title: Check the weights of the last word, line: do all look}

task:
  kind: diagnose
  variants: ["bug=no-mask, weights=1", "bug=no-positions, weights=3", "bug=no-scaling, weights=4"]
  chapters: [scaling]
  goal: >-
    $N1 and $n2 have the same untrained matrices, but the attention code of $n1 has a bug.
    Find a word whose attention weights are wrong, and then identify the bug.
  prepare:
    - do: do all guess
      until: [{event: attention.Guess, count: 2}]
  conditions:
    - text: A word's attention weights in $n1 fail the check
      violated: attention/formula
      missing: No check has failed yet. Select a query word to check its weights.
  answer: $bug
  causes:
    - name: no-scaling
      text: The dot products are not divided by √d.
      symptom: With that bug, both models favor the same word, but $n1 gives it far more weight.
    - name: no-softmax
      text: The weights are not divided by their total.
      symptom: With that bug, a word's attention weights would not add up to 100%.
    - name: no-mask
      text: The causal mask is missing.
      symptom: With that bug, the last word's weights are correct, but earlier words attend to the words after them.
    - name: no-positions
      text: The scores ignore the positions of the words.
      symptom: With that bug, all occurrences of the same word get exactly the same weight.
  hints:
    - Switch between $n1 and $n2 above the text, and compare their weights. Do not look only at the last word.
    - Select an early word as the query, and see which words it attends to. Then try a text that repeats one word.
    - >-
      Select the second word as the query in $n1. If it attends to later words, the mask is missing. Otherwise, choose “pie pie pie pie pie pie” from the Text menu and select the last word.
      Equal weights mean that positions are ignored, and much sharper weights than in $n2 mean that the scaling is missing.
  lesson: >-
    Broken attention still produces plausible weights that add up to 100%, so it needs tests that isolate each part.
    An early word tests the causal mask, a repeated word tests the positional encoding, and the sharpness of the weights tests the scaling.
  solution:
    steps: [{do: do all look 2}]
  mistakes:
    - {title: Checking only the correct model, steps: [{do: do n2 look 2}]}
    - {title: Blaming the wrong cause, steps: [{do: do all look 2}], cause: no-softmax}
