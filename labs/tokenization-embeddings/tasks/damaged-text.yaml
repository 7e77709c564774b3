title: Damaged text
promise: Find out why some text does not survive a round trip through the tokenizer.

groups:
  - protocol: tokenization
    count: 1
    roles: [{name: the model, label: M}]
    settings: [list=cl100k, every_ms=10, text=This task uses only published vocabularies.]
    flaws: $bug

controls:
  - {kind: command, title: Example, line: do n1 encode VALUE, choices: [the cat sat on the mat, The King And I, we saw 12 ships, eat three gooseberries, thanks 👍, a small café]}

task:
  kind: diagnose
  variants: [bug=no-bytes, bug=spaces-only]
  goal: >-
    This tokenizer uses GPT-4's vocabulary, which is called cl100k. It handles everyday English, but users report that decoding the tokens does not always restore their text.
    Find an input whose tokens (the colored boxes) are wrong, and then identify the bug.
  prepare:
    - do: do n1 encode the cat sat on the mat
      until: [{event: tokenization.Encoded}]
  conditions:
    - text: Decoding the tokens does not restore the original text
      violated: tokenization/whole
      missing: Every text so far can be restored from its tokens.
  answer: $bug
  causes:
    - name: lowercase
      text: The text is converted to lowercase before it is tokenized.
      symptom: With that bug, “King” and “king” would get the same token ID.
    - name: no-bytes
      text: The base vocabulary has only ASCII characters instead of all 256 bytes.
      symptom: With that bug, rare English words are split correctly, but an emoji disappears, and so does any word that contains an accented letter.
    - name: drops-spaces
      text: The spaces between words are discarded.
      symptom: With that bug, no token would start with ␣, and the decoded words would run together.
    - name: spaces-only
      text: The tokenizer looks up whole words and never uses subwords.
      symptom: With that bug, every out-of-vocabulary word becomes “?”, even if it contains only English letters.
  hints:
    - Compare the colored boxes with the text that you entered. Which kinds of text would a quick test overlook?
    - Try a rare English word, and then try a text with an emoji.
    - Tokenize “eat three gooseberries” and “thanks 👍”. If “gooseberries” becomes “?”, the tokenizer never uses subwords. If only the emoji is lost, the base vocabulary lacks some bytes.
  lesson: >-
    Byte-level BPE can encode any text, because it falls back to subwords and finally to single bytes.
    A tokenizer that lacks either fallback passes tests on common words but loses information on real input.
  solution:
    steps: [{do: do n1 encode eat three gooseberries, wait_ms: 2000}, {do: do n1 encode thanks 👍}]
  mistakes:
    - {title: Trying only common words, steps: [{do: do n1 encode The King And I}]}
    - {title: Blaming the wrong cause, steps: [{do: do n1 encode thanks 👍}], cause: lowercase}
