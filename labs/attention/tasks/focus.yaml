title: Focus without saturating
promise: Scale the scores so that attention favors the best match without ignoring the second best.

groups:
  - protocol: attention
    count: 1
    roles: [{name: the model, label: M}]
    settings: [text=my aunt zora made pie so we thank you, seed=$weights, layers=1, learn=0, scale=$scale, temperature=$temperature]

task:
  kind: tune
  # `top` and `next` are the positions of the two words, counted from 0.
  variants:
    - "weights=1, favorite=thank, top=7, rival=pie, next=4, high=60, low=12, best=0.5"
    - "weights=3, favorite=my, top=0, rival=so, next=5, high=60, low=11, best=0.27"
    - "weights=5, favorite=made, top=3, rival=my, next=0, high=70, low=13, best=0.8"
  goal: >-
    In this untrained model, the last word's query matches the key of “$favorite” best and the key of “$rival” second best.
    Give “$favorite” at least $high% of the attention while “$rival” keeps at least $low%.
    The scale multiplies the attention scores, and the temperature controls how random the model's choice of the next word is.
  dials:
    - {name: scale, title: Score scale (multiplies each dot product), start: 0.18, min: 0.01, max: 2.5, step: 0.01}
    - {name: temperature, title: Temperature (randomness of the next word), start: "1", choices: ["0.2", "1", "5"]}
  prepare:
    - until: [{event: attention.Text, after: run}]
  workload:
    - do: do n1 guess
      until: [{event: attention.Guess}]
    - do: do n1 look
      until: [{event: attention.Look, as: look}]
  conditions:
    - text: The word “$favorite” gets at least $high% of the attention
      check: "{look.shares.$top} >= 0.$high"
      found: "Its weight was {look.shares.$top as percent}."
    - text: The word “$rival” gets at least $low% of the attention
      check: "{look.shares.$next} >= 0.$low"
      found: "Its weight was {look.shares.$next as percent}."
  hints:
    - Softmax depends on the differences between the scores. Which setting changes those differences?
    - The temperature affects only the predicted word. Raise the scale until the first condition is just met.
    - Set the score scale to $best.
  lesson: >-
    Small scores spread attention evenly, while large scores saturate softmax, so that one word gets nearly all the weight and the gradients become tiny.
    You sharpened the attention by hand, but a real transformer fixes the scale at 1/√d, where d is the number of dimensions in a key, and relies on training to sharpen it.
  solution:
    settings: [scale=$best]
  mistakes:
    - {title: Lowering the temperature instead, settings: [temperature=0.2]}
    - {title: Saturating softmax, settings: [scale=1.5]}
