title: One token or many
promise: Find a word that one model reads as a single token and another model reads in pieces.

groups:
  - protocol: tokenization
    count: 1
    roles: [{name: the model, label: M}]
    settings: [list=$first, every_ms=10, text=This task uses only published vocabularies.]

controls:
  - {kind: command, title: Example, line: do n1 encode VALUE, choices: [because, gooseberries, addEventListener, Здравствуйте, "123", information, ␣Deutschland, ␣gracias]}
  - {kind: setting, title: Vocabulary, setting: list, choices: [r50k, cl100k, o200k]}

task:
  kind: cause
  variants:
    - "first=cl100k, newer=GPT-4, second=r50k, older=GPT-2, kind=source code, example=addEventListener"
    - "first=o200k, newer=GPT-4o, second=cl100k, older=GPT-4, kind=text in languages other than English, example=Здравствуйте"
  goal: >-
    Find a word that is one token in $newer's vocabulary ($first) but at least three tokens in $older's vocabulary ($second).
    Type a word or pick an example, and then switch the vocabulary.
  prepare:
    - do: do n1 encode gooseberries
      until: [{event: tokenization.Encoded}]
  conditions:
    - text: A word is one token in $first
      until: [{event: tokenization.Encoded list=$first count=1}]
      unless: order # Any command replaces the text.
      missing: Select $first. If the word has several tokens, try another word.
    - text: The same word is at least three tokens in $second
      until: [{event: tokenization.Encoded list=$second, as: split}]
      unless: order
      check: "{split.count} >= 3"
      missing: Select $second to test this word there.
      failed: The number of tokens in $second is only {split.count}. Try another word.
      found: It takes {split.count} tokens.
  hints:
    - A word becomes one token only if it is frequent in the tokenizer's training text. Common English words are single tokens in every vocabulary.
    - The vocabulary $first has many more tokens for $kind than $second has.
    - Select $first and tokenize “$example”. Then select $second.
  lesson: >-
    A vocabulary reflects the text from which its merges were learned. The same input can therefore take several times as many
    tokens in one model as in another, which makes it slower and more expensive to process.
  essential: 'encode'
  solution:
    steps:
      - {do: do n1 encode $example, wait_ms: 2000}
      - {do: set n1 list=$second}
  mistakes:
    - title: Trying a common English word
      steps: [{do: do n1 encode because, wait_ms: 2000}, {do: set n1 list=$second}]
    - title: Using a different word for each vocabulary
      steps: [{do: do n1 encode because, wait_ms: 2000}, {do: set n1 list=$second, wait_ms: 2000}, {do: do n1 encode gooseberries}]
