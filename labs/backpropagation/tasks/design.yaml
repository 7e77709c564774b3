title: Repair a network
promise: Read the gradients and the loss of a failed training run, and fix its cause.

groups:
  - protocol: backpropagation
    count: 1
    roles: [{name: the network, label: N}]
    settings: [seed=$weights, data=$data, activation=$old_activation, "hidden=$hidden", rate=$old_rate,
      batch=16, burst=10, by_hand=true, every_ms=10, check_every=1000]

task:
  kind: tune
  goal: This training run failed. Find the cause, and change one setting to fix it.
  design:
    situations:
      - story: A deep network should detect faulty welds, but it gives every weld the same label.
        answer: vanishing
        values: [data=circles, old_activation=sigmoid, old_layers=4, old_width=4, "hidden=4,4,4,4", old_rate=0.3, best_activation=tanh]
      - story: A small sensor must tell normal readings from abnormal ones, but it misses many.
        answer: narrow
        values: [data=circles, old_activation=tanh, old_layers=2, old_width=2, "hidden=2,2", old_rate=0.3, budget=10, best_width=4]
      - story: A fraud detector was trained in a hurry, and its predictions are useless.
        answer: overshoot
        values: [data=moons, old_activation=tanh, old_layers=3, old_width=4, "hidden=4,4,4", old_rate=10, best_rate=1]
      - story: A team keeps adding layers to its fruit sorter, but the results never improve.
        answer: linear
        values: [data=moons, old_activation=linear, old_layers=3, old_width=6, "hidden=6,6,6", old_rate=0.3, best_activation=tanh]
      - story: A hearing aid must tell speech from noise. Its chip can compute only sigmoids.
        answer: deep
        values: [data=xor, old_activation=sigmoid, old_layers=4, old_width=6, "hidden=6,6,6,6", old_rate=1, weights=1, best_layers=1]
      - story: A spam filter improves with every update, but its training time runs out.
        answer: slow
        values: [data=moons, old_activation=relu, old_layers=2, old_width=6, "hidden=6,6", old_rate=0.01, best_rate=0.3]
      - story: A smoke detector stopped learning after its first few updates.
        answer: overshoot
        values: [data=circles, old_activation=relu, old_layers=3, old_width=6, "hidden=6,6,6", old_rate=10, best_rate=1]
      - story: A thermostat must notice when two sensors disagree, and it has little memory.
        answer: narrow
        values: [data=xor, old_activation=tanh, old_layers=2, old_width=1, "hidden=1,1", old_rate=0.3, budget=6, best_width=2]
    values:
      - weights=685868448 # This is the seed of the initial weights.
      - budget=0
      - best_activation=$old_activation
      - best_layers=$old_layers
      - best_width=$old_width
      - best_rate=$old_rate
      - reshaped=$($layers != $old_layers or $width != $old_width)
    facts:
      - The failed run used **$old_layers layers** of width **$old_width**, the **$old_activation** activation and a learning rate of **$old_rate**.
      - Each test trains a new network for 300 updates.
      - A sigmoid’s slope is at most ¼, and tanh’s is at most 1. ReLU’s slope is 1 for positive sums and 0 otherwise.
      - if: $answer = vanishing and $activation = sigmoid and $layers < $old_layers
        say: Fewer layers do pass back more gradient, but sigmoids still learn too slowly at this rate.
    invalid:
      - {if: $answer = deep and $activation != sigmoid, say: This chip can compute only sigmoids. Change another setting.}
      - {if: $activation = linear and $rate = 10, say: "Nothing limits a linear layer’s output, so a rate of 10 can overflow at once. Try another change."}
    given:
      - {kind: picture, title: The neurons and their gradients, to: failed, show: [repair]}
      - {kind: picture, title: What the network learned, to: failed, show: [repair, outcome]}
    worked_solution:
      - if: $answer = vanishing or $answer = deep
        say: The gradient shrank on its way back, because the chain rule multiplied it by a slope of at most ¼ in every layer.
      - {if: $answer = vanishing, say: "**Tanh** is up to four times as steep, so the first layer gets enough gradient to learn."}
      - {if: $answer = deep, say: "With **one hidden layer**, the gradient passes through only one of those slopes."}
      - if: $answer = narrow
        say: Each neuron in the first layer draws one line, and later layers can only combine those lines. **$best_width neurons per layer** draw enough lines and fit the memory.
      - if: $answer = overshoot
        say: The loss jumped up, so the updates overshot. A **learning rate of $best_rate** is small enough to descend, but large enough to finish in time.
      - if: $answer = linear
        say: The boundary stayed straight, because linear layers combine into one linear function. **Tanh** lets it bend.
      - if: $answer = slow
        say: Every layer got a gradient and the loss fell smoothly, so the steps were just too small. A **learning rate of $best_rate** finishes in time.
  dials:
    - {name: activation, title: Activation, start: $old_activation, choices: [linear, sigmoid, tanh, relu], labels: [Linear, Sigmoid, Tanh, ReLU]}
    - {name: layers, title: Hidden layers, start: $old_layers, choices: [1, 2, 3, 4]}
    - {name: width, title: Neurons per layer, start: $old_width, choices: [1, 2, 4, 6]}
    - {name: rate, title: Learning rate, start: $old_rate, choices: [0.01, 0.3, 1, 10]}
  prepare:
    - until: [{event: backpropagation.Network, after: run}]
    - do: do n1 train 300
      until: [{event: backpropagation.Trained, as: failed}]
    - wait_ms: 10
  workload:
    # Each changed setting gets one command, so that the run can count them.
    - {if: $activation != $old_activation, do: set n1 activation=$activation}
    - {if: $rate != $old_rate, do: set n1 rate=$rate}
    - {if: $layers != $old_layers and $width != $old_width, do: set n1 hidden=$width}
    - {if: $reshaped and $layers = 1, do: "set n1 hidden=$width"}
    - {if: $reshaped and $layers = 2, do: "set n1 hidden=$width,$width"}
    - {if: $reshaped and $layers = 3, do: "set n1 hidden=$width,$width,$width"}
    - {if: $reshaped and $layers = 4, do: "set n1 hidden=$width,$width,$width,$width"}
    - do: do n1 train 300
      until: [{event: order, as: begun}, {event: backpropagation.Trained, as: trained}]
      readings: [{as: changes, measure: count event='operator command.set', from: failed}]
  conditions:
    - text: The network mislabels at most 10 of the 200 points
      check: "{trained.mistakes} <= 10"
      found: It mislabels {trained.mistakes|point|points}, compared with {failed.mistakes} in the failed run.
      headline: The network still mislabels {trained.mistakes|point|points}.
      hint: Does the gradient reach the first layer? Does the loss jump, or fall too slowly? Can the first layer’s lines form the boundary that you need?
      taught_by: step 3
      evidence:
        - {kind: picture, title: The neurons and their gradients, from: begun, to: trained, show: [repair]}
        - {kind: picture, title: What the network learned, from: begun, to: trained, show: [repair, outcome]}
        - {kind: chart, title: Mistakes, bars: [{label: Before, value: "{failed.mistakes}"}, {label: Now, value: "{trained.mistakes}"}], limit: 10, limit_label: At most 10}
    - text: You change at most one setting, so that the test identifies the cause
      check: "{changes} <= 1"
      rule: ($activation != $old_activation) + ($layers != $old_layers) + ($width != $old_width) + ($rate != $old_rate) <= 1
      found: You changed {changes|setting|settings}.
      headline: You changed several settings, so the cause is still unknown.
      hint: Undo your changes one at a time, and see which one the network needs.
      evidence: [{kind: chart, title: Your changes, bars: [{label: Settings, value: "{changes}"}], limit: 1, limit_label: At most 1}]
    - if: $budget > 0
      text: The device can store the outputs of $budget hidden neurons for the backward pass
      check: "{trained.neurons} <= $budget"
      rule: $layers * $width <= $budget
      found: The network has {trained.neurons|hidden neuron|hidden neurons}.
      headline: The backward pass needs more memory than the device has.
      hint: Backpropagation stores every neuron’s output. How few lines can separate these colors?
      taught_by: step 4
      evidence: [{kind: chart, title: Memory, bars: [{label: Neurons, value: "{trained.neurons}"}], limit: $budget, limit_label: At most $budget}]
  lesson: >-
    Failed training runs can have the same accuracy and different causes.
    The gradients, the loss curve and the boundary tell you which setting to change.
  solution:
    settings: [activation=$best_activation, layers=$best_layers, width=$best_width, rate=$best_rate]
  mistakes:
    - {title: Copying the failed run, settings: [activation=$old_activation, layers=$old_layers, width=$old_width, rate=$old_rate]}
    - {title: Taking the middle of every range, settings: [activation=sigmoid, layers=2, width=4, rate=0.3]}
    - {title: Adding layers, settings: [activation=$old_activation, layers=4, width=$old_width, rate=$old_rate]}
    - {title: Using the widest layers, settings: [activation=$old_activation, layers=$old_layers, width=6, rate=$old_rate]}
    - {title: Taking the safest steps, settings: [activation=$old_activation, layers=$old_layers, width=$old_width, rate=0.01]}
    - {if: $answer != linear, title: Taking the largest steps, settings: [activation=$old_activation, layers=$old_layers, width=$old_width, rate=10]}
