# Share links from version 1.5.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: instant
  revision: 5
  intro: This small transformer knows no English, but it has learned to copy from earlier in a text.
  hint: Click a word or a cell to see its computation. Click the dashed word to append it. <s> is the start token.
  strip: hide
  groups:
    - name: model
      protocol: attention
      count: 1
      settings: [text=my aunt zora made pie so we thank aunt, start_token=true, seed=28, rate=0.008, learn=360, every_ms=1, check_every=1000]
      roles: [{name: the model, label: M}]
  show: [sandbox]
  prepare: {until: [{event: attention.Guess step=360, after: run}], within_ms: 60000}
  dials:
    - as: text
      input: true
      label: Text
      start: my aunt zora made pie so we thank aunt
      text: {max_length: 120, examples: [The cat sat on the, uno dos tres cuatro uno dos]}
    - as: disabled
      label: Disabled layer
      choices:
        - {label: "None", value: 0, do: "set n1 cut=0"}
        - {label: "Layer 1", value: 1, do: "set n1 cut=1"}
        - {label: "Layer 2", value: 2, do: "set n1 cut=2"}
  actions:
    - name: predict
      label: Predict
      same_as: do n1 explain
      explains: "{nodes_down} = 0"
      steps:
        do: do n1 explain $text
        until:
          - {event: attention.Text, as: input}
          - {event: attention.Guess, as: guess}
          - {event: attention.Copy, as: copy}
          - {event: attention.Look, as: look}
      readings: [{as: pies, measure: "count event='attention.Guess word=pie'", from: input}]
      row:
        - {if: "{disabled} = 0", say: "{guess.place} tokens, “… {look.word}”"}
        - "{guess.place} tokens, {disabled} off"
      found:
        - {if: "{copy.targets} = 0", say: "The model sees no earlier “{look.word}”, so it can only guess"}
        - {if: "{copy.correct} = 0 and {copy.targets} > 1", say: The model copied none of the candidates}
        - {if: "{copy.correct} = 0", say: "The model failed to copy “{copy.target}”"}
        - {if: "{disabled} = 0 and {copy.targets} > 1", say: "The model copied “{guess.word}”, one of {copy.targets} candidates"}
        - {if: "{disabled} = 0 and {copy.found} = 1", say: "The model looked back and copied “{guess.word}”"}
        - The model guessed “{guess.word}” by luck
      tell:
        - {of: guess, at: query, if: "{copy.dropped} > 0", say: "The context window holds 24 tokens, so the model dropped {copy.dropped|word|words} from the start."}
        - {of: guess, at: first-layer-cell, if: "{disabled} = 0 and {copy.target_link} >= 0.3", say: "In layer 1, each word reads the word before it. The [key] of “{copy.target}” then means “after {look.word}”."}
        - {of: guess, at: first-layer-cell, if: "{disabled} = 1", say: "Without layer 1, a [key] depends only on its own word and position, so layer 2 cannot search by the previous word."}
        - {of: look, at: softmax, if: "{disabled} = 0 and {copy.found} = 1 and {copy.targets} = 1", say: "In layer 2, the [query] matches “{look.most_word}” best, so that word's [value] gets the most weight."}
        - {of: look, at: softmax, if: "{disabled} = 0 and {copy.found} = 1 and {copy.targets} > 1", say: "Different words came after “{look.word}”, so their [keys] compete in the [softmax]. Their scores also depend on their positions."}
        - {of: look, at: softmax, if: "{disabled} < 2 and {copy.found} = 0 and {copy.distance} < 16", say: "[Softmax] must hand out all of the attention, so “{look.most_word}” gets the largest share even though it does not match."}
        - {of: look, at: softmax, if: "{disabled} < 2 and {copy.found} = 0 and {copy.distance} >= 16", say: "Scores also depend on position, and this model rarely had to look {copy.distance} words back during training."}
        - {of: look, at: softmax, if: "{disabled} = 2", say: "Without layer 2, nothing searches the [keys] for a word that came after “{look.word}”."}
        - {of: look, at: prediction, say: "The model gives “{guess.word}” a probability of {guess.share as percent}. It knows no English, so it can only copy."}
  results:
    - {title: Chance of a correct copy, value: "{copy.probability}", say: [{if: "{copy.targets} = 0", say: no match}, "{copy.probability as percent}"]}
    - {title: Query-key pairs, say: "{guess.matches}"}
  experiments:
    - name: steer
      title: Steer the prediction
      optional: true
      goal: Change the last word so that the model predicts “pie”.
      reached: "{pies} > 0 and {copy.correct} = 1 and {disabled} = 0"
      show_me: "text='my aunt zora made pie so we thank made'"
    - name: two-candidates
      title: Offer two words to copy
      goal: Write a text whose last word has already appeared twice, followed by a different word each time. Make the model copy one of those two words.
      reached: "{copy.targets} > 1 and {copy.found} = 1 and {copy.correct} = 1 and {disabled} = 0"
      show_me: text='my aunt zora and aunt lena made pie so we thank aunt'
    - name: mislead
      title: Make copying fail
      goal: Use a text in which the last word also occurs earlier, but make the model predict a word that never followed it.
      reached: "{copy.targets} > 0 and {copy.correct} = 0"
      show_me: disabled=1 text='my aunt zora and aunt lena made pie so we thank aunt'
