title: Aim an attention head
promise: Choose a query and a sliding window, so that a word attends to the words that it needs.

groups:
  - protocol: attention
    count: 1
    roles: [{name: the model, label: M}]
    settings: [text=$text, learn=0]

task:
  kind: tune
  goal: Choose the last word’s query and the size of the sliding window.
  design:
    # Each text has eight words. The words a, b and c have keys, and `needs` is a minimum weight in percent.
    situations:
      - story: A translator must work out who “she” is.
        answer: singular-person
        values: [text=last night zora gave friends dinner and she, x_means=person, y_means=plural,
          a=zora, a_at=3, a_x=2, a_y=0, b=friends, b_at=5, b_x=3, b_y=3, c=dinner, c_at=6, c_x=0, c_y=-2,
          a_needs=70, budget=34, best_x=4, best_y=-3, best_window=6]
      - story: A summarizer must link “they” to both a woman and her dog.
        answer: both-subjects
        values: [text=later that day lena walked rex and they, x_means=human, y_means=animal,
          a=lena, a_at=4, a_x=2, a_y=0, b=rex, b_at=6, b_x=0, b_y=3, c=day, c_at=3, c_x=-1, c_y=-1,
          a_needs=40, b_needs=40, budget=33, best_x=3, best_y=2, best_window=5]
      - story: A voice assistant must use the day that the speaker said last.
        answer: recent-twin
        values: [text=book monday no friday at noon that day, x_means=hour, y_means=time,
          a=friday, a_at=4, a_x=0, a_y=2, b=monday, b_at=2, b_x=0, b_y=2, c=noon, c_at=6, c_x=2, c_y=3,
          a_needs=80, best_x=-4, best_y=3, best_window=5]
      - story: A grammar checker must find the subject of “are”.
        answer: distant-subject
        values: [text=keys to the cabinet near the doors are, x_means=plural, y_means=place,
          a=keys, a_at=1, a_x=2, a_y=-1, b=doors, b_at=7, b_x=3, b_y=1, c=cabinet, c_at=4, c_x=-2, c_y=2,
          a_needs=80, best_x=2, best_y=-3, best_window=8]
      - story: A search engine needs two clues to tell which kind of bank this is.
        answer: two-clues
        values: [text=she paid to fish from the river bank, x_means=water, y_means=activity,
          a=river, a_at=7, a_x=3, a_y=0, b=fish, b_at=4, b_x=2, b_y=2, c=paid, c_at=2, c_x=0, c_y=3,
          a_needs=55, b_needs=25, budget=33, best_x=3, best_y=1, best_window=5]
      - story: A hotel wants the complaint that is not about money.
        answer: opposite
        values: [text=my room was dirty pricey but pretty overall, x_means=praise, y_means=money,
          a=dirty, a_at=4, a_x=-2, a_y=0, b=pricey, b_at=5, b_x=-3, b_y=2, c=pretty, c_at=7, c_x=2, c_y=0,
          a_needs=80, budget=33, best_x=-3, best_y=-4, best_window=5]
      - story: A recipe app must link “them” to both ingredients.
        answer: both-ingredients
        values: [text=put flour in bowls add milk mix them, x_means=solid, y_means=edible,
          a=flour, a_at=2, a_x=2, a_y=1, b=milk, b_at=6, b_x=-1, b_y=2, c=bowls, c_at=4, c_x=3, c_y=-1,
          a_needs=40, b_needs=40, budget=35, best_x=1, best_y=3, best_window=7]
      - story: A review classifier must read “bad” together with its negation.
        answer: negation
        values: [text=critics raved and it was not bad overall, x_means=negation, y_means=praise,
          a=bad, a_at=7, a_x=0, a_y=-2, b=not, b_at=6, b_x=3, b_y=0, c=raved, c_at=2, c_x=0, c_y=3,
          a_needs=55, b_needs=25, budget=26, best_x=1, best_y=-2, best_window=3]
    values:
      - b_needs=0
      - budget=0
      - keys=$a_at $a_x $a_y $b_at $b_x $b_y $c_at $c_x $c_y
      # The rules treat a word outside the window as one with a very low score.
      - a_score=$($x * $a_x + $y * $a_y - 100 * ($a_at + $window < 9))
      - b_score=$($x * $b_x + $y * $b_y - 100 * ($b_at + $window < 9))
      - c_score=$($x * $c_x + $y * $c_y - 100 * ($c_at + $window < 9))
      - sees_a=$($a_at + $window >= 9)
      - sees_b=$($b_at + $window >= 9)
      - a_lead=$($a_score - max(0, max($b_score, $c_score)))
      - b_lead=$($b_score - max(0, max($a_score, $c_score)))
      - least_lead=$(($a_needs > 50) + ($a_needs > 70))
    facts:
      - The text is “**$text**”.
      - We wrote the keys by hand. They are **$a ($a_x, $a_y)**, **$b ($b_x, $b_y)** and **$c ($c_x, $c_y)**, and all others are (0, 0).
      - Dot products are divided by √2 before the softmax. A dot product that is larger by 1 therefore earns about **twice** the weight.
      - Each word scores the words in its window, including itself. Full attention costs 1 + 2 + … + 8 = 36 scores.
    given: [{kind: picture, title: The vectors, note: "x: $x_means, y: $y_means", to: ready, show: [manual-head, plane]}]
    worked_solution:
      - {if: $b_needs = 0, say: "A long key can outscore an exact match, so the query must point toward “$a” and away from its rivals."}
      - {if: $b_needs = $a_needs, say: "Equal weights need equal dot products, and both must be well above the others."}
      - {if: $b_needs > 0 and $b_needs < $a_needs, say: "To get about twice the weight of “$b”, “$a” needs a dot product that is larger by 1."}
      - The query **($best_x, $best_y)** gives $($best_x * $a_x + $best_y * $a_y) for “$a”, $($best_x * $b_x + $best_y * $b_y) for “$b” and $($best_x * $c_x + $best_y * $c_y) for “$c”.
      - {if: $answer = recent-twin, say: "No query can separate identical keys, so the window must leave out “$b”."}
      - A window of **$best_window words** is the cheapest one that reaches far enough back.
  dials:
    - {name: x, title: "Query x ($x_means)", start: 0, min: -4, max: 4}
    - {name: y, title: "Query y ($y_means)", start: 0, min: -4, max: 4}
    - {name: window, title: Window, start: 8, min: 1, max: 8, unit: words}
  prepare:
    - until: [{event: attention.Text, after: run}]
    - do: do n1 attend 8 0 0 $keys
      until: [{event: attention.Attended, as: ready}]
    - wait_ms: 10
  workload:
    - do: do n1 attend $window $x $y $keys
      until: [{event: attention.Attended, as: result}]
  # A word can lose its weight to the window or to the query, so its requirement has one version for each.
  conditions:
    - if: not $sees_a
      text: “$a” gets at least $a_needs% of the attention
      check: "{result.weights.$($a_at - 1)} >= $($a_needs / 100)"
      rule: 0
      found: The word’s weight is {result.weights.$($a_at - 1) as percent}.
      headline: The window is too short to include “$a”.
      hint: No query can reach a word outside the window. Count back from the last word, which is part of the window too.
      taught_by: step 6
      evidence:
        - {kind: picture, title: The last word’s attention, to: result, show: [manual-head]}
        - kind: chart
          title: The weight of “$a”
          bars: [{label: Weight, value: "{result.weights.$($a_at - 1) as percent}"}]
          limit: $($a_needs / 100)
          at_least: true
          limit_label: At least $a_needs%
    - if: $sees_a
      text: “$a” gets at least $a_needs% of the attention
      check: "{result.weights.$($a_at - 1)} >= $($a_needs / 100)"
      rule: $a_lead >= $least_lead
      borderline: $a_lead >= $least_lead and $a_lead < $least_lead + 3
      found: The word’s weight is {result.weights.$($a_at - 1) as percent}.
      headline: The output carries too little of “$a”.
      hint: Which word competes with “$a”? A negative entry in the query penalizes a feature, and a longer query widens every gap.
      taught_by: step 3
      evidence:
        - {kind: picture, title: The vectors, note: "x: $x_means, y: $y_means", to: result, show: [manual-head, plane]}
        - {kind: picture, title: The last word’s attention, to: result, show: [manual-head]}
        - kind: chart
          title: The weight of “$a”
          bars: [{label: Weight, value: "{result.weights.$($a_at - 1) as percent}"}]
          limit: $($a_needs / 100)
          at_least: true
          limit_label: At least $a_needs%
    - if: $b_needs > 0 and not $sees_b
      text: “$b” gets at least $b_needs% of the attention
      check: "{result.weights.$($b_at - 1)} >= $($b_needs / 100)"
      rule: 0
      found: The word’s weight is {result.weights.$($b_at - 1) as percent}.
      headline: The window is too short to include “$b”.
      hint: No query can reach a word outside the window. Count back from the last word, which is part of the window too.
      taught_by: step 6
      evidence:
        - kind: chart
          title: The weight of “$b”
          bars: [{label: Weight, value: "{result.weights.$($b_at - 1) as percent}"}]
          limit: $($b_needs / 100)
          at_least: true
          limit_label: At least $b_needs%
    - if: $b_needs > 0 and $sees_b
      text: “$b” gets at least $b_needs% of the attention
      check: "{result.weights.$($b_at - 1)} >= $($b_needs / 100)"
      rule: $b_lead + $least_lead >= 0
      borderline: $b_lead + $least_lead >= 0 and $b_lead + $least_lead < 3
      found: The word’s weight is {result.weights.$($b_at - 1) as percent}.
      headline: The output carries too little of “$b”.
      hint: Two words share the attention only if their dot products are close. Express both dot products using x and y.
      taught_by: step 4
      evidence:
        - kind: chart
          title: The weight of “$b”
          bars: [{label: Weight, value: "{result.weights.$($b_at - 1) as percent}"}]
          limit: $($b_needs / 100)
          at_least: true
          limit_label: At least $b_needs%
    - if: $budget > 0
      text: The whole text fits a compute budget of $budget scores
      check: "{result.scores} <= $budget"
      rule: $window * (17 - $window) / 2 <= $budget
      found: This window needs {result.scores} scores.
      headline: The window needs more scores than the budget allows.
      hint: Count back from the last word to the earliest word that it needs. A larger window only adds work.
      taught_by: step 6
      evidence: [{kind: chart, title: Cost, bars: [{label: Scores, value: "{result.scores}"}], limit: $budget, limit_label: "Budget: $budget"}]
  lesson: >-
    A query’s direction decides which keys score highest, and its length decides how sharply the softmax favors them.
    A sliding window saves work, but no query can reach a word outside it.
  solution:
    settings: [x=$best_x, y=$best_y, window=$best_window]
  mistakes:
    - {title: Copying the word’s key, settings: [x=$a_x, y=$a_y, window=$best_window]}
    - {if: $answer = both-subjects or $answer = negation, title: Adding the two keys, settings: [x=$($a_x + $b_x), y=$($a_y + $b_y), window=$best_window]}
    - {title: Using the largest query, settings: [x=4, y=4, window=$best_window]}
    - {if: $best_window < 8, title: Using full attention, settings: [x=$best_x, y=$best_y, window=8]}
    - {title: Forgetting that the window includes the last word, settings: [x=$best_x, y=$best_y, window=$($best_window - 1)]}
