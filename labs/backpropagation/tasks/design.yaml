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
  goal: This training run failed. Find out why, and change only what is wrong.
  design:
    # After the first situation, two settings are wrong, so trying each button in turn repairs nothing.
    situations:
      - story: A deep network should detect faulty welds, but it gives every weld the same label.
        answer: vanishing
        values: [faults=1, data=circles, old_activation=sigmoid, old_layers=4, old_width=4, "hidden=4,4,4,4", old_rate=0.3, best_activation=tanh]
      - story: A small sensor must tell normal readings from abnormal ones, but it misses many.
        answer: narrow-and-overshooting
        values: [data=circles, old_activation=tanh, old_layers=2, old_width=2, "hidden=2,2", old_rate=10, budget=10, best_width=4, best_rate=0.3]
      - story: A fruit sorter improves with every update, but it never becomes accurate.
        answer: linear-and-slow
        values: [data=moons, old_activation=linear, old_layers=2, old_width=6, "hidden=6,6", old_rate=0.01, best_activation=tanh, best_rate=1]
      - story: A hearing aid must tell speech from noise. Its chip can compute only sigmoids.
        answer: deep-and-slow
        values: [data=xor, old_activation=sigmoid, old_layers=4, old_width=6, "hidden=6,6,6,6", old_rate=0.01, weights=1, best_layers=1, best_rate=1]
      - story: A thermostat must notice when two sensors disagree, and it has little memory.
        answer: narrow-and-linear
        values: [data=xor, old_activation=linear, old_layers=2, old_width=1, "hidden=1,1", old_rate=0.3, budget=6, best_activation=tanh, best_width=2]
      - story: A fraud detector is no better after training than it was before.
        answer: vanishing-and-slow
        values: [data=circles, old_activation=sigmoid, old_layers=3, old_width=4, "hidden=4,4,4", old_rate=0.01, best_activation=tanh, best_rate=0.3]
      - story: A spam filter is still improving when its training time runs out.
        answer: narrow-and-slow
        values: [data=circles, old_activation=tanh, old_layers=1, old_width=2, hidden=2, old_rate=0.01, budget=5, best_width=4, best_rate=1]
      - story: A smoke detector stopped learning after its first few updates.
        answer: narrow-and-overshooting
        values: [data=circles, old_activation=relu, old_layers=3, old_width=2, "hidden=2,2,2", old_rate=10, best_width=6, best_rate=1]
    values:
      - faults=2
      - weights=685868448 # This is the seed of the initial weights.
      - budget=0
      - best_activation=$old_activation
      - best_layers=$old_layers
      - best_width=$old_width
      - best_rate=$old_rate
      - reshaped=$($layers != $old_layers or $width != $old_width)
    facts:
      - The failed run had a depth of **$old_layers**, a width of **$old_width**, the **$old_activation** activation and a learning rate of **$old_rate**.
      - {if: $faults = 1, say: "**One setting** is wrong."}
      - {if: $faults = 2, say: "**Two settings** are wrong, and fixing one can reveal the other."}
      - {if: $data = circles, say: One class forms a ring around the other.}
      - {if: $data = moons, say: The classes form two interlocking arcs.}
      - {if: $data = xor, say: Each class fills two opposite corners.}
      - Each test trains a new network for 300 updates.
      - A sigmoid’s slope is at most ¼, and tanh’s is at most 1. ReLU’s slope is 1 for positive sums and 0 otherwise.
      - if: $answer = vanishing and $activation = sigmoid and $layers < $old_layers
        say: Fewer layers do pass back more gradient, but sigmoids still learn too slowly at this rate.
    invalid:
      - {if: $answer = deep-and-slow and $activation != sigmoid, say: This chip can compute only sigmoids. Change another setting.}
      - {if: $activation = linear and $rate = 10, say: "Nothing limits a linear layer’s output, so a rate of 10 can overflow at once. Try another change."}
    given:
      - {kind: picture, title: The neurons and their gradients, note: "Layer 1 got {failed.fade as percent} as much gradient as the output layer.", to: failed, show: [repair]}
      - {kind: picture, title: What the network learned, note: "The loss went from {failed.first_loss} to {failed.final_loss}, and jumped up {failed.rises|time|times}.", to: failed, show: [repair, outcome]}
    worked_solution:
      - if: $old_activation = sigmoid
        say: The gradient shrank on its way back, because the chain rule multiplied it by a slope of at most ¼ in every layer.
      - {if: $old_activation = sigmoid and $best_activation = tanh, say: "**Tanh** is up to four times as steep, so the first layer gets enough gradient to learn."}
      - {if: $best_layers < $old_layers, say: "With **one hidden layer**, the gradient passes through only one of those slopes."}
      - if: $best_width > $old_width
        say: Each neuron in the first layer draws one line, and later layers can only combine those lines. With **$best_width neurons per layer**, there are enough lines.
      - if: $best_rate < $old_rate
        say: The loss jumped up, so the updates overshot. A **learning rate of $best_rate** is small enough to descend, but large enough to finish in time.
      - if: $old_activation = linear
        say: The boundary stayed straight, because linear layers combine into one linear function. **Tanh** lets it bend.
      - if: $best_rate > $old_rate
        say: The loss never jumped, but it fell too slowly, so the steps were too small. A **learning rate of $best_rate** finishes in time.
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
      found: The network mislabels {trained.mistakes|point|points}, compared with {failed.mistakes} in the failed run.
      headline: The network still mislabels {trained.mistakes|point|points}.
      hint: Does the gradient reach the first layer? Does the loss jump, or fall too slowly? Can the first layer’s lines form the boundary that you need?
      taught_by: step 3
      evidence:
        - {kind: picture, title: The neurons and their gradients, note: "Layer 1 got {trained.fade as percent} as much gradient as the output layer.", from: begun, to: trained, show: [repair]}
        - {kind: picture, title: What the network learned, note: "The loss went from {trained.first_loss} to {trained.final_loss}, and jumped up {trained.rises|time|times}.", from: begun, to: trained, show: [repair, outcome]}
        - {kind: chart, title: Mistakes, bars: [{label: Before, value: "{failed.mistakes}"}, {label: Now, value: "{trained.mistakes}"}], limit: 10, limit_label: At most 10}
    - text: You change at most $faults of the settings
      check: "{changes} <= $faults"
      rule: ($activation != $old_activation) + ($layers != $old_layers) + ($width != $old_width) + ($rate != $old_rate) <= $faults
      found: You changed {changes|setting|settings}.
      headline: You changed too many settings, so the cause is still unknown.
      hint: Undo your changes one at a time, and see which of them the network needs.
      evidence: [{kind: chart, title: Your changes, bars: [{label: Settings, value: "{changes}"}], limit: $faults, limit_label: At most $faults}]
    - if: $budget > 0
      text: The device can store the outputs of $budget hidden neurons for the backward pass
      check: "{trained.neurons} <= $budget"
      rule: $layers * $width <= $budget
      found: The network has {trained.neurons|hidden neuron|hidden neurons}.
      headline: The backward pass needs more memory than the device has.
      hint: Backpropagation stores every neuron’s output. How few lines can separate the two classes?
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
    - {if: $best_rate != $old_rate, title: Fixing only the learning rate, settings: [rate=$best_rate]}
    - {title: Adding layers, settings: [activation=$old_activation, layers=4, width=$old_width, rate=$old_rate]}
    - {title: Using the widest layers, settings: [activation=$old_activation, layers=$old_layers, width=6, rate=$old_rate]}
    - {title: Taking the safest steps, settings: [activation=$old_activation, layers=$old_layers, width=$old_width, rate=0.01]}
    - {if: $old_activation != linear, title: Taking the largest steps, settings: [activation=$old_activation, layers=$old_layers, width=$old_width, rate=10]}
