title: Training goes wrong
promise: Find out why a network learns badly even though its forward pass is correct.

groups:
  - name: suspect
    protocol: backpropagation
    count: 1
    roles: [{name: network A}]
    settings: [seed=$weights, "hidden=4,4", rate=0.3, by_hand=true, every_ms=100, check_every=5]
    flaws: $bug
  - name: reference
    protocol: backpropagation
    count: 1
    roles: [{name: network B}]
    settings: [seed=$weights, "hidden=4,4", rate=0.3, by_hand=true, every_ms=100, check_every=5]

controls:
  - {kind: command, title: Train both for 30 steps, line: do all update 30}
  - {kind: command, title: Check a gradient in layer 1, line: do all nudge 1 1 1}
  - {kind: command, title: Check a gradient in the output layer, line: do all nudge 3 1 1}
  - {kind: command, title: Learning rate, line: set all rate=VALUE, choices: ["0", "0.03", "0.3"]}

task:
  kind: diagnose
  variants:
    - "bug=wrong-transpose, invariant=gradient, weights=1"
    - "bug=never-cleared, invariant=gradient, weights=2"
    - "bug=zero-init, invariant=symmetry, weights=3"
  goal: >-
    The training code of $n1 has a bug, and $n2 is a correct one for comparison. Train them, check their gradients
    against finite differences, and identify the bug.
    Correct training starts from small random weights and clears the gradients before each step.
  prepare:
    - until: [{event: backpropagation.Network, count: 2, after: run}]
  conditions:
    - text: Training goes wrong in $n1
      violated: backpropagation/$invariant
      missing: The checker has found no error in the training of $n1 yet. Train it for more steps.
    - text: You check a gradient of $n1 with finite differences
      until: [{event: backpropagation.Nudge node=n1}]
      missing: The result of a check appears below the network.
  answer: $bug
  causes:
    - name: wrong-sign
      text: The update adds the gradient instead of subtracting it.
      symptom: With that bug, the gradients would be correct, but the loss would rise from the very first step.
    - name: never-cleared
      text: Each step adds its gradients to those of all earlier steps.
      symptom: With that bug, a single gradient check passes, but the gradients keep growing even when the learning rate is 0.
    - name: wrong-transpose
      text: Error signals are passed back through the wrong weights.
      symptom: With that bug, the gradient check passes in the output layer but fails in layer 1.
    - name: zero-init
      text: All weights start at zero.
      symptom: With that bug, the hidden layers get no gradient, so their neurons stay identical.
  hints:
    - Switch between $n1 and $n2 above the network. Compare their weights, their gradient checks and the chart “Gradient by layer”.
    - Check a gradient in layer 1 and in the output layer. Then train with a learning rate of 0, which should keep the gradients at about the same size.
    - >-
      Click “Train both for 30 steps” and then “Check a gradient in layer 1”. If the two numbers differ, the error signals pass through the wrong weights.
      If both are 0, the weights started at zero. If they agree but the gradients grow at a learning rate of 0, the gradients accumulate from one step to the next.
  lesson: >-
    A bug in training rarely causes a crash, and the loss may even keep falling. Finite differences test the backward pass,
    but you must also inspect the initial weights and the gradients that each update uses.
  solution:
    steps: [{do: do all update 30, wait_ms: 4000}, {do: do all nudge 1 1 1}]
  mistakes:
    - {title: Checking a gradient without training, steps: [{do: do all nudge 3 1 1}]}
    - {title: Blaming the wrong cause, steps: [{do: do all update 30, wait_ms: 4000}, {do: do all nudge 1 1 1}], cause: wrong-sign}
