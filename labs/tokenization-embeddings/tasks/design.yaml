title: Size a vocabulary
promise: Count pairs as BPE does, to find the smallest vocabulary that keeps a word whole.

groups:
  - protocol: tokenization
    count: 1
    roles: [{name: the model, label: M}]
    # The period lets the first word start with a space, like the others.
    settings: [list=own, every_ms=10, text=. $text, "beside=$target,$second,$third,$unseen"]

task:
  kind: tune
  goal: Choose how many merges BPE learns, and predict how it then splits a new word.
  design:
    situations:
      - story: You are training a tiny tokenizer for the search box of a pet shop.
        answer: merges-3-tokens-5
        values: [target=cat, second=hat, third=car, n1=5, n2=3, n3=2, unseen=chart, fewest=3, length=5, split=␣c | h | a | r | t,
          text=cat cat cat cat cat hat hat hat car car,
          order=at (8) → ␣c (7) → ␣cat (5)]
      - story: You are training a tiny tokenizer for the search box of a café.
        answer: merges-5-tokens-2
        values: [target=tea, second=sea, third=ten, n1=4, n2=6, n3=3, unseen=seat, fewest=5, length=2, split=␣sea | t,
          text=tea tea tea tea sea sea sea sea sea sea ten ten ten,
          order=ea (10) → ␣t (7) → ␣s (6) → ␣sea (6) → ␣tea (4)]
      - story: You are training a tiny tokenizer for the search box of a hardware store.
        answer: merges-4-tokens-3
        values: [target=pin, second=pit, third=tin, n1=4, n2=5, n3=2, unseen=pints, fewest=4, length=3, split=␣pin | t | s,
          text=pin pin pin pin pit pit pit pit pit tin tin,
          order=␣p (9) → ␣pi (9) → ␣pit (5) → ␣pin (4)]
      - story: You are training a tiny tokenizer for the search box of a parking garage.
        answer: merges-5-tokens-6
        values: [target=low, second=row, third=lot, n1=4, n2=6, n3=3, unseen=slower, fewest=5, length=6, split=␣ | s | l | ow | e | r,
          text=low low low low row row row row row row lot lot lot,
          order=ow (10) → ␣l (7) → ␣r (6) → ␣row (6) → ␣low (4)]
      - story: You are training a tiny tokenizer for the search box of a toy store.
        answer: merges-7-tokens-2
        values: [target=car, second=cat, third=hat, n1=2, n2=5, n3=3, unseen=cart, fewest=7, length=2, split=␣car | t,
          text=car car cat cat cat cat cat hat hat hat,
          order=at (8) → ␣c (7) → ␣cat (5) → ␣h (3) → ␣hat (3) → ar (2) → ␣car (2)]
      - story: You are training a tiny tokenizer for the search box of a running club.
        answer: merges-3-tokens-4
        values: [target=sun, second=run, third=sum, n1=5, n2=3, n3=2, unseen=rung, fewest=3, length=4, split=␣ | r | un | g,
          text=sun sun sun sun sun run run run sum sum,
          order=un (8) → ␣s (7) → ␣sun (5)]
      - story: You are training a tiny tokenizer for the search box of an aquarium.
        answer: merges-7-tokens-4
        values: [target=net, second=new, third=pet, n1=2, n2=5, n3=3, unseen=newest, fewest=7, length=4, split=␣new | e | s | t,
          text=net net new new new new new pet pet pet,
          order=␣n (7) → ␣ne (7) → ␣new (5) → ␣p (3) → et (3) → ␣pet (3) → ␣net (2)]
      - story: You are training a tiny tokenizer for the search box of a hotel.
        answer: merges-3-tokens-2
        values: [target=bed, second=red, third=bet, n1=5, n2=3, n3=2, unseen=beds, fewest=3, length=2, split=␣bed | s,
          text=bed bed bed bed bed red red red bet bet,
          order=ed (8) → ␣b (7) → ␣bed (5)]
    facts:
      - The training text has **␣$target $n1 times**, **␣$second $n2 times** and **␣$third $n3 times**.
      - Each character, including the space (␣), starts as one token. The order of tied pairs does not change the answer.
    worked_solution:
      - Count each pair across all the words, merge the most frequent pair, and count again.
      - "The word is whole after **$fewest merges**, which create these tokens (with their counts): $order."
      - Applying them in order splits the new word into **$length tokens**, which are $split.
  dials:
    - {name: merges, title: Merges, start: 1, min: 1, max: 9}
    - {name: tokens, title: Tokens in the new word, start: 1, min: 1, max: 7}
  prepare:
    - until: [{event: tokenization.Text, after: run}]
  workload:
    - do: do n1 learn $merges
      until: [{event: tokenization.Ready, as: learned}]
      readings: [{as: early, measure: "count event='tokenization.Join beside=1 number<$merges'"}]
    - do: do n1 encode ␣$target
      until: [{event: tokenization.Encoded, as: kept}]
    - do: do n1 encode ␣$unseen
      until: [{event: tokenization.Encoded, as: new}]
  conditions:
    - text: The word ␣$target is one token
      check: "{kept.count} = 1"
      rule: $merges >= $fewest
      found: It takes {kept.count|token|tokens}.
      headline: The word ␣$target is still split.
      hint: BPE does not know which word you want. It first spends merges on any pair that is more frequent.
      taught_by: step 2
      evidence: [{kind: chart, title: The length of ␣$target, bars: [{label: Tokens, value: "{kept.count}"}], limit: 1, limit_label: One token}]
    - text: BPE stops as soon as that word is whole
      check: "{early} = 0"
      rule: $merges <= $fewest
      found: The vocabulary has {learned.pieces} tokens.
      failed: The word was whole before your last merge.
      headline: You asked for more merges than the word needs.
      hint: A pair that several words share is merged in all of them at once.
      taught_by: step 2
      evidence: [{kind: picture, title: The words after each merge, to: learned, show: [merge-table]}]
    - text: You predict how many tokens the new word ␣$unseen takes
      check: "{new.count} = $tokens"
      rule: $tokens = $length
      borderline: $merges != $fewest
      found: It takes {new.count|token|tokens}.
      headline: The new word was split differently than you predicted.
      hint: Apply only the learned merges, in their order. A token that starts with ␣ fits only at the start of a word.
      taught_by: step 3
      evidence: [{kind: chart, title: The length of ␣$unseen, bars: [{label: Tokens, value: "{new.count}"}], limit: $tokens, limit_label: Your prediction}]
  lesson: >-
    BPE spends its merges on the most frequent pairs, so a rare word needs a larger vocabulary to stay whole.
    A new word is built from whichever learned tokens fit it.
  solution:
    settings: [merges=$fewest, tokens=$length]
  mistakes:
    - {if: $fewest > 3, title: Counting only the word’s own pairs, settings: [merges=3, tokens=$length]}
    - {title: Learning every merge, settings: [merges=9, tokens=$length]}
    - {title: Expecting one unknown token, settings: [merges=$fewest, tokens=1]}
