title: Make the gradient vanish
promise: Build a network whose first layer receives almost no gradient.

groups:
  - protocol: backpropagation
    count: 1
    roles: [{name: the network, label: N}]
    settings: [seed=$weights, data=$data, "hidden=6,6", activation=tanh, rate=0.3, every_ms=400, check_every=100000]

controls:
  - {kind: setting, title: Hidden layers, setting: hidden, choices: ["6", "6,6", "16,16", "6,6,6,6", "6,6,6,6,6", "6,6,6,6,6,6"]}
  - {kind: setting, title: Activation function, setting: activation, choices: [tanh, relu, sigmoid, linear]}
  - {kind: setting, title: Learning rate, setting: rate, choices: ["0.001", "0.03", "0.3", "1"]}

task:
  kind: cause
  variants:
    - "weights=2, data=moons, limit=0.001, ratio=1/1000"
    - "weights=3, data=circles, limit=0.002, ratio=1/500"
    - "weights=1, data=spirals, limit=0.005, ratio=1/200"
  goal: >-
    Change the network so that the first layer's gradient stays above zero but below $ratio of the output layer's gradient
    for five training steps. The chart “Gradient by layer” shows both gradients.
  prepare:
    - until: [{event: backpropagation.Step}]
  conditions:
    - text: The first layer's gradient falls below $ratio of the output layer's, but not to zero
      until: [{event: backpropagation.Step, as: latest}]
      unless: backpropagation.Network
      check: "{latest.fade} > 0 and {latest.fade} < $limit"
      missing: The network has not finished its next training step yet.
      failed: "The ratio of the two gradients is {latest.fade}. It must be between 0 and $limit."
      found: "The ratio of the two gradients fell to {latest.fade}."
    - text: The ratio stays in that range for five steps in a row
      until: [{event: backpropagation.Step fade>0 fade<$limit, count: 5}]
      unless: [backpropagation.Step fade>=$limit, backpropagation.Step fade<=0]
      missing: The ratio has not stayed between 0 and $limit for five steps yet.
  hints:
    - On its way back, the error signal is multiplied by a weight and an activation slope in every layer.
    - The slope of tanh and of ReLU can reach 1, but the slope of the sigmoid is at most 0.25. You need many small factors.
    - Select the sigmoid and six hidden layers (6,6,6,6,6,6), and wait for a few steps.
  lesson: >-
    The chain rule multiplies one slope per layer, so small slopes make the gradient shrink exponentially with depth.
    This is the vanishing gradient problem, and it is one reason why deep networks use ReLU instead of the sigmoid.
  essential: 'hidden=|activation=|rate='
  solution:
    steps: [{do: set n1 activation=sigmoid, wait_ms: 3000}, {do: "set n1 hidden=6,6,6,6,6,6"}]
  mistakes:
    - {title: Lowering the learning rate, steps: [{do: set n1 rate=0.001}]}
    - {title: Only adding layers, steps: [{do: "set n1 hidden=6,6,6,6,6,6"}]}
    - {title: Only switching to the sigmoid, steps: [{do: set n1 activation=sigmoid}]}
