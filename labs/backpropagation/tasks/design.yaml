title: Correct a network with one weight
promise: Use the chain rule to choose which weight to change, in which direction, and by how much.

groups:
  - protocol: backpropagation
    count: 1
    roles: [{name: the network, label: N}]
    settings: [seed=$weights, hidden=2, batch=1, points=20, grain=phase, every_ms=1, by_hand=true]

task:
  kind: tune
  goal: Change one weight, by at most 0.2, so that the loss falls by about $drop.
  design:
    # The numbers are those of the network with the seed `weights`. The rules below check them against the run.
    situations:
      - story: A spam filter has misjudged one message.
        answer: raise-c
        values: [weights=21, best=C, x=1.26, y=-0.31, slope1=0.24, slope2=0.99, out1=-0.92, out2=1.0, signal=-0.71, loss=1.237, drop=0.09]
      - story: A fruit sorter is unsure about one apple.
        answer: lower-d
        values: [weights=114, best=D, x=-0.25, y=0.91, slope1=0.97, slope2=0.94, out1=0.17, out2=0.9, signal=0.44, loss=0.58, drop=0.04]
      - story: A fraud detector has misjudged one payment.
        answer: raise-b
        values: [weights=10, best=B, x=0.09, y=0.63, slope1=0.83, slope2=0.68, out1=-1.41, out2=-0.68, signal=0.72, loss=1.289, drop=0.075]
      - story: A smoke alarm is unsure about one reading.
        answer: lower-a
        values: [weights=82, best=A, x=-0.65, y=0.15, slope1=1, slope2=0.95, out1=1.11, out2=-0.38, signal=-0.51, loss=0.711, drop=0.045]
      - story: A plant classifier has mislabeled one leaf.
        answer: raise-d
        values: [weights=44, best=D, x=0.19, y=0.54, slope1=0.91, slope2=0.79, out1=0.51, out2=-1.35, signal=0.68, loss=1.147, drop=0.055]
      - story: A rain forecaster is unsure about one day.
        answer: lower-c
        values: [weights=4, best=C, x=-0.48, y=-0.11, slope1=0.94, slope2=0.91, out1=-0.22, out2=1.19, signal=-0.43, loss=0.557, drop=0.02]
      - story: A quality checker is unsure about one part.
        answer: raise-a
        values: [weights=12, best=A, x=0.44, y=-0.17, slope1=0.98, slope2=0.65, out1=-1.14, out2=0.14, signal=0.48, loss=0.657, drop=0.03]
      - story: A step counter has misjudged one movement.
        answer: lower-b
        values: [weights=102, best=B, x=0, y=-0.56, slope1=0.86, slope2=0.66, out1=0.77, out2=-0.39, signal=-0.63, loss=0.986, drop=0.03]
    values:
      - highest=$($loss - 0.8 * $drop)
      - lowest=$($loss - 1.2 * $drop)
      - neuron=$(1 + ($weight = C or $weight = D))
      - input=$(1 + ($weight = B or $weight = D))
      - signal1=$(round(100 * $signal * $out1 * $slope1) / 100)
      - signal2=$(round(100 * $signal * $out2 * $slope2) / 100)
      - a=$(round(100 * $signal1 * $x) / 100)
      - b=$(round(100 * $signal1 * $y) / 100)
      - c=$(round(100 * $signal2 * $x) / 100)
      - d=$(round(100 * $signal2 * $y) / 100)
      - steepest=$(($best = A) * $a + ($best = B) * $b + ($best = C) * $c + ($best = D) * $d)
      - best_change=$(round(-100 * $drop / $steepest) / 100)
      - estimate=$(-1 * $change * (($weight = A) * $a + ($weight = B) * $b + ($weight = C) * $c + ($weight = D) * $d))
    facts:
      - The loss is **$loss**, and the output neuron’s error signal is **$signal**.
      - Weights A and C multiply the input **$x**, while B and D multiply **$y**.
      - A and B feed a neuron with the tanh slope **$slope1** and the outgoing weight **$out1**.
      - C and D feed a neuron with the tanh slope **$slope2** and the outgoing weight **$out2**.
    given: [{kind: picture, title: The network, to: ready, show: [edit]}]
    worked_solution:
      - The hidden neurons’ error signals are $signal × $out1 × $slope1 = $signal1 and $signal × $out2 × $slope2 = $signal2.
      - Multiplying by the inputs gives the gradients of A to D, which are $a, $b, $c and $d.
      - "**Weight $best** has the steepest gradient. It must move against that gradient, by -$drop ÷ $steepest = **$best_change**."
  dials:
    - {name: weight, title: Weight, start: A, choices: [A, B, C, D]}
    - {name: change, title: Change, start: 0, min: -0.2, max: 0.2, step: 0.01}
  prepare:
    - until: [{event: backpropagation.Network, after: run}]
    - do: do n1 back
      until: [{event: backpropagation.Loss, as: before}, {event: backpropagation.Layer layer=1 phase=gradient, as: ready}]
    - wait_ms: 10
  workload:
    - do: do n1 nudge 1 $neuron $input
      until: [{event: backpropagation.Nudge}]
    - do: [do n1 adjust 1 $neuron $input $change, do n1 forward]
      until: [{event: backpropagation.Loss, as: after}]
  conditions:
    - text: The change lowers the loss
      check: "{after.loss} < {before.loss}"
      rule: $estimate > 0
      borderline: abs($estimate) < 0.002
      found: The weight moved against its gradient.
      failed: The weight did not move against its gradient.
      headline: The loss did not fall.
      hint: Multiply the signs along the path from the output back to the input. If the gradient is positive, lower the weight.
      taught_by: step 3
      evidence: [{kind: picture, title: Your change to weight $weight, to: after, show: [edit, edited]}]
    - text: The loss falls to $highest or less
      check: "{after.loss} <= $highest"
      rule: $estimate >= 0.8 * $drop
      borderline: abs($estimate / $drop - 0.8) < 0.15
      found: The loss is now {after.loss}.
      headline: The loss is still too high.
      hint: A gradient is the error signal times the outgoing weight, the slope and the input. Which of the four is steepest?
      taught_by: step 5
      evidence:
        - kind: chart
          title: Is the step large enough?
          bars: [{label: Loss, value: "{after.loss}"}]
          limit: $highest
          limit_label: At most $highest
    - text: The loss stays above $lowest, because large steps disturb other examples
      check: "{after.loss} >= $lowest"
      rule: $estimate <= 1.2 * $drop
      borderline: abs($estimate / $drop - 1.2) < 0.2
      found: The step was small enough.
      failed: The loss fell to {after.loss}.
      headline: The step was larger than necessary.
      hint: The loss changes by about the gradient times your change.
      taught_by: step 2
      evidence:
        - kind: chart
          title: Is the step small enough?
          bars: [{label: Loss, value: "{after.loss}"}]
          limit: $lowest
          at_least: true
          limit_label: At least $lowest
  lesson: >-
    A weight’s gradient is the product of the slopes on its path to the loss. Its sign says which way to move the weight,
    and its size predicts the effect of a small step.
  solution:
    settings: [weight=$best, change=$best_change]
  mistakes:
    - {title: Moving along the gradient, settings: [weight=$best, change=$(-1 * $best_change)]}
    - {title: Raising the weight as far as possible, settings: [weight=$best, change=0.2]}
    - {title: Lowering the weight as far as possible, settings: [weight=$best, change=-0.2]}
    - {title: Copying the change in the loss, settings: [weight=$best, change=$(round(-100 * $drop) / 100)]}
