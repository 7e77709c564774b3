title: Make two words indistinguishable
promise: Find out how a transformer distinguishes two copies of the same word.

groups:
  - protocol: attention
    count: 1
    roles: [{name: the model, label: M}]
    settings: [text=$text, seed=$weights, learn=0, slow_ms=10]

controls:
  - {kind: setting, title: Positional encoding, setting: positions, choices: ["true", "false"]}
  - {kind: setting, title: Causal mask, setting: mask, choices: ["true", "false"]}
  - {kind: setting, title: Disabled layer, setting: cut, choices: ["0", "1"]}
  - {kind: setting, title: Temperature, setting: temperature, choices: ["0.1", "1", "5"]}

task:
  kind: cause
  revision: 1
  # Each text has seven words. `looks` has a row of seven weights for each layer and query, so the rows of the last word
  # start at 42 and 91. The repeated word is the first and the fourth.
  variants:
    - "text=the dog bit the man last night, word=the, weights=1, rule=the causal mask on, key=mask, allowed=true, fix=cut=1, how=set “Disabled layer” to 1"
    - "text=my aunt met my uncle in town, word=my, weights=3, rule=both layers enabled, key=cut, allowed=0, fix=mask=false, how=set “Causal mask” to Off"
  chapters: [induction-heads]
  goal: >-
    The word “$word” occurs twice in this text. Make the last word give exactly the same attention weight to both occurrences,
    in each layer of this untrained model. Keep $rule.
  prepare:
    - do: do n1 guess
      until: [{event: attention.Guess}]
  conditions:
    - text: Both occurrences get the same weight in layer 1
      until: [{event: attention.Guess place=7, as: one}]
      unless: setting
      check: "{one.looks.42} = {one.looks.45}"
      missing: Change a setting.
      found: "They get {one.looks.42 as percent} and {one.looks.45 as percent}."
    - text: Both occurrences get the same weight in layer 2
      until: [{event: attention.Guess place=7, as: two}]
      unless: setting
      check: "{two.looks.91} = {two.looks.94}"
      missing: Change a setting.
      found: "They get {two.looks.91 as percent} and {two.looks.94 as percent}."
    - text: You keep $rule
      unless: setting settings.key=$key settings.value!=$allowed
      failed: This task must be solved with $rule. Start over to try again.
    - text: The text and the score scale do not change
      since: 1
      unless: [order verb=read, order verb=write, setting settings.key=text, setting settings.key=scale]
      failed: You changed the text or the scale. Use only the four menus.
  hints:
    - Both occurrences start with the same embedding, so something else must make their scores differ. The positional encoding tells attention how far apart two words are.
    - In layer 1, the causal mask lets the two occurrences collect information from different words. They therefore enter layer 2 with different vectors.
    - Set “Positional encoding” to Off, and $how.
  lesson: >-
    Attention itself ignores word order, because equal keys get equal scores wherever they are.
    A transformer learns about order from its positional encoding, and also from the causal mask, which shows each word a different part of the text.
  essential: 'positions=false'
  solution:
    steps: [{do: set n1 positions=false, wait_ms: 1000}, {do: set n1 $fix}]
  mistakes:
    - {title: Turning off only the positional encoding, steps: [{do: set n1 positions=false}]}
    - {title: Raising the temperature, steps: [{do: set n1 temperature=5}]}
    - {title: Turning off everything, steps: [{do: set n1 mask=false cut=1, wait_ms: 1000}, {do: set n1 positions=false}]}
    - title: Replacing the text with one repeated word
      steps: [{do: do n1 read a a a a a a a, wait_ms: 1000}, {do: set n1 positions=false}]
