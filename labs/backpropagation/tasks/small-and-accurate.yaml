title: Train a small network quickly
promise: Choose a network size and a learning rate that separate two classes within 200 steps.

groups:
  - protocol: backpropagation
    count: 1
    roles: [{name: the network, label: N}]
    settings: [seed=$weights, data=$data, hidden=$neurons, rate=$rate, batch=32, by_hand=true, burst=2, every_ms=50, check_every=20]

task:
  kind: tune
  variants:
    - "data=circles, weights=1, most=3, best=2"
    - "data=moons, weights=1, most=3, best=5"
    - "data=moons, weights=2, most=3, best=5"
  goal: >-
    Train a network with one hidden layer to classify at least 95% of the points correctly after 200 steps of gradient descent.
    Use at most $most hidden neurons.
  dials:
    - {name: neurons, title: Hidden neurons, start: 2, min: 1, max: 8, step: 1}
    - {name: rate, title: Learning rate, start: "0.1", choices: ["0.01", "0.05", "0.1", "0.2", "0.5", "1", "2", "5", "10", "20", "50", "100"]}
  prepare:
    - until: [{event: backpropagation.Network, after: run}]
  workload:
    - do: do n1 update 200
      until:
        - {event: backpropagation.Network, as: network, after: run}
        - {event: backpropagation.Step step=200, as: trained}
      within_ms: 10000
      failed: Training diverged, because the learning rate is too high.
  conditions:
    - text: The network classifies at least 95% of the points correctly
      check: "{trained.set_accuracy} >= 0.95"
      found: "The accuracy was {trained.set_accuracy as percent}, and the loss was {trained.set_loss}."
    - text: The network has at most $most hidden neurons
      check: "{network.sizes.1} <= $most"
      found: "The number of hidden neurons was {network.sizes.1}."
  hints:
    - Watch the loss curve. If it falls slowly and smoothly, the steps are too small. If it jumps up and down, they are too large.
    - Each hidden neuron contributes one straight edge to the decision boundary, so use as many as the task allows. A network this small tolerates a learning rate above 1.
    - Use $most hidden neurons and a learning rate of $best.
  lesson: >-
    A learning rate that is too low makes slow progress, and one that is too high overshoots the minimum.
    Extra neurons usually make training more forgiving, but each one adds work to every forward and backward pass.
  solution:
    settings: [neurons=$most, rate=$best]
  mistakes:
    - {title: Taking small steps, settings: [neurons=$most, rate=0.2]}
    - {title: Taking huge steps, settings: [neurons=$most, rate=100]}
    - {title: Adding more neurons, settings: [neurons=8, rate=2]}
